# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets the tests' runs of Ansible share their work: packed modules, and the bytecode of modules, plugins and templates.

Without bytecode, a machine compiles Ansible's library again for each task, which is two fifths of what a small task costs.
This file relies on private parts of ansible-core. The scenario `cloudstack` deploys without it, as users do.
"""

from __future__ import annotations

import functools
import hashlib
import importlib
import marshal
import os
import shutil
import sys
import time
import zipfile
from importlib.util import MAGIC_NUMBER, source_hash
from pathlib import Path
from types import SimpleNamespace

import ansible
from ansible import constants as C
from ansible._internal._templating import _jinja_bits
from ansible.config.manager import ConfigManager
from ansible.executor import module_common
from ansible.module_utils._internal._datatag import AnsibleTagHelper
from ansible.parsing import dataloader
from ansible.release import __version__
from ansible.utils.collection_loader._collection_finder import _AnsibleCollectionPkgLoaderBase as PluginLoader

ROOT = Path(__file__).resolve().parents[2]
SOURCES = (ROOT / "plugins", Path(ansible.__file__).resolve().parent)
UNCHECKED = (1).to_bytes(4, "little")  # PEP 552: Python does not compare the bytecode with its source
DAY = 24 * 3600

compile_template = _jinja_bits.AnsibleEnvironment.compile
compile_plugin = PluginLoader.get_code
pack_module = module_common._find_module_utils
add_module = module_common._add_module_to_zip


@functools.cache
def place() -> Path:
    """Return the cache directory for this Python, this Ansible and the plugins as they are now."""
    state = hashlib.sha256(f"{sys.version} {__version__}".encode())
    for path in [Path(__file__), ROOT / "meta/runtime.yml", *sorted(ROOT.glob("plugins/module*/**/*.py"))]:
        state.update(bytes(path) + path.read_bytes())
    directory = ROOT / ".cache/ansible" / state.hexdigest()[:16]
    for name in ("code", "ansiballz_cache"):
        (directory / name).mkdir(parents=True, exist_ok=True)
    directory.touch()
    for other in directory.parent.iterdir():
        if other.stat().st_mtime < time.time() - DAY:
            shutil.rmtree(other, ignore_errors=True)
    return directory


def marshalled(key: object, make) -> bytes:
    """Return the code object that `make` returns, as bytes. Only the first caller with this key compiles it."""
    path = place() / "code" / hashlib.sha256(repr(key).encode(errors="surrogatepass")).hexdigest()
    if not path.exists():
        code = make()
        new = path.with_suffix(f".{os.getpid()}")
        new.write_bytes(marshal.dumps(code))
        new.rename(path)
    return path.read_bytes()


def compile_template_once(self, source, name=None, filename=None, raw=False, defer_init=False):
    make = functools.partial(compile_template, self, source, name, filename, raw, defer_init)
    if not isinstance(source, str) or raw:
        return make()
    context = _jinja_bits._TemplateCompileContext.current(optional=True)
    settings = [getattr(self, field) for field in _jinja_bits._TEMPLATE_OVERRIDE_FIELD_NAMES]
    key = (str(source), name, filename, defer_init, bool(context and context.escape_backslashes), settings)
    return marshal.loads(marshalled(key, make))  # noqa: S302 # our own file


def compile_plugin_once(self, fullname):
    make = functools.partial(compile_plugin, self, fullname)
    if not (source := self.get_source(fullname)):
        return make()
    return marshal.loads(marshalled((self.get_filename(fullname), source), make))  # noqa: S302 # our own file


def pack_module_once(**arguments):
    """Pack a module of this checkout or of Ansible into the shared directory. Ansible's cache knows a module only by its name."""
    if not any(map(Path(arguments["module_path"]).resolve().is_relative_to, SOURCES)):
        return pack_module(**arguments)
    own, C.DEFAULT_LOCAL_TMP = C.DEFAULT_LOCAL_TMP, str(place())
    try:
        return pack_module(**arguments)
    finally:
        C.DEFAULT_LOCAL_TMP = own


def add_module_and_bytecode(archive: zipfile.ZipFile, *arguments) -> None:
    """Add the module, and bytecode for each file of the archive. Another version of Python ignores the bytecode."""
    add_module(archive, *arguments)
    for name in archive.namelist():
        source = archive.read(name)
        code = marshalled((name, source), functools.partial(compile, source, name, "exec", dont_inherit=True))
        archive.writestr(f"{name}c", MAGIC_NUMBER + UNCHECKED + source_hash(source) + code)


def copied(data):
    """Return a copy of what a YAML file holds, as copy.deepcopy does in nine times the time."""
    if isinstance(data, dict):
        return AnsibleTagHelper.tag_copy(data, {name: copied(value) for name, value in data.items()})
    if isinstance(data, list):
        return AnsibleTagHelper.tag_copy(data, [copied(value) for value in data])
    return data


def read_settings() -> None:
    """Read the settings again, from this process's ansible.cfg and environment. Their definitions are kept, because parsing them is slow."""
    former = C.config
    ConfigManager._read_config_yaml_file = lambda _self, _path: former._base_defs
    importlib.reload(C)
    C.config._plugins = former._plugins


def keep() -> None:
    """Make this process use the cache."""
    place()
    PluginLoader.get_code = compile_plugin_once
    module_common._find_module_utils = pack_module_once
    module_common._add_module_to_zip = add_module_and_bytecode
    _jinja_bits.AnsibleEnvironment.compile = compile_template_once
    dataloader.copy = SimpleNamespace(deepcopy=copied)
