# SPDX-License-Identifier: GPL-3.0-or-later
"""What one run of Ansible has worked out is kept for the next: packed modules and compiled templates. Their sources stay as they are while tests run."""

from __future__ import annotations

import hashlib
import marshal
import os
from pathlib import Path
from types import SimpleNamespace

from ansible import constants as C
from ansible._internal._templating import _jinja_bits
from ansible.module_utils._internal._datatag import AnsibleTagHelper
from ansible.parsing import dataloader

compile_template = _jinja_bits.AnsibleEnvironment.compile


def copied(data):
    """Return a copy of what a YAML file holds, as copy.deepcopy does in nine times the time."""
    if isinstance(data, dict):
        return AnsibleTagHelper.tag_copy(data, {name: copied(value) for name, value in data.items()})
    if isinstance(data, list):
        return AnsibleTagHelper.tag_copy(data, [copied(value) for value in data])
    return data


def keep(place: Path) -> None:
    """Have this process keep its work in a directory, and take from there what is known."""
    templates, modules = place / "templates", place / "modules"
    for directory in (templates, modules):
        directory.mkdir(parents=True, exist_ok=True)
    Path(C.DEFAULT_LOCAL_TMP, "ansiballz_cache").symlink_to(modules)

    def compile_once(self, source, name=None, filename=None, raw=False, defer_init=False):
        if not isinstance(source, str) or raw:
            return compile_template(self, source, name, filename, raw, defer_init)
        context = _jinja_bits._TemplateCompileContext.current(optional=True)
        settings = [getattr(self, field) for field in _jinja_bits._TEMPLATE_OVERRIDE_FIELD_NAMES]
        key = repr((str(source), name, filename, defer_init, bool(context and context.escape_backslashes), settings))
        path = templates / hashlib.sha256(key.encode(errors="surrogatepass")).hexdigest()
        if path.exists():
            return marshal.loads(path.read_bytes())  # noqa: S302 # written below
        code = compile_template(self, source, name, filename, raw, defer_init)
        new = path.with_suffix(f".{os.getpid()}")
        new.write_bytes(marshal.dumps(code))
        new.rename(path)
        return code

    _jinja_bits.AnsibleEnvironment.compile = compile_once
    dataloader.copy = SimpleNamespace(deepcopy=copied)
