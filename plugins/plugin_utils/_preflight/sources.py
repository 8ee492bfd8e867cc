# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Where programs come from: package sources and archives, and the files of them that are on the controller."""

from __future__ import annotations

import fnmatch
import functools
import os
import re
from collections import defaultdict

from ansible_collections.aurora.cluster.plugins.module_utils import _debs
from ansible_collections.aurora.cluster.plugins.module_utils._logins import hide_logins
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory import mesos
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.groups import (
    RELEASE,
    programs,
    released,
)
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.roles import Known, effective_value
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.unresolved import Unresolved
from ansible_collections.aurora.cluster.plugins.plugin_utils._packages import archives
from ansible_collections.aurora.cluster.plugins.plugin_utils._packages.deb_control import BadPackage, package_of
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.steps import quote_command

# Of <role>_package_source.
SOURCE_KEYS = {"url", "suites", "components", "signed_by", "directory", "deb", "checksum"}
# Of each file in <role>_files.
FILE_KEYS = {"content", "src", "owner", "group", "mode"}
INSTEAD_OF_RELEASE = [
    f"aurora_scheduler_{name}"
    for name in ("package_name", "package_version", "package_source", "archive_url", "archive_checksum")
]
SHA256 = re.compile(r"sha256:[0-9a-fA-F]{64}")


@functools.cache
def sha256(path):
    return f"sha256:{_debs.sha256(path)}"


@functools.cache
def incomplete(directory):
    """Say how a directory differs from the manifest that aurora.cluster.bundle wrote into it, "" where it has none."""
    try:
        listed = {os.path.join(directory, name): checksum for name, checksum in _debs.listed(directory).items()}
    except ValueError as error:
        return str(error)
    missing = [path for path in listed if not os.path.isfile(path)]
    changed = [
        path for path, checksum in listed.items() if path not in missing and sha256(path) != f"sha256:{checksum}"
    ]
    told = [
        f"{os.path.relpath(paths[0], directory)}{f' and {len(paths) - 1} more' if paths[1:] else ''} {what}"
        for paths, what in ((missing, "missing"), (changed, "changed"))
        if paths
    ]
    return ", ".join(told)


def check_files(hosts, groups, known, problems):
    """Files that a user has a role bring along: whole paths on the machine, each with a text or a file that is on the controller."""
    claims = {}
    for role in known.roles.values():
        variable = f"{role.name}_files"
        for host in groups.get(role.name, []) if variable in role.options else ():
            files = hosts[host].get(variable)
            for path, file in files.items() if isinstance(files, dict) else ():
                for text in brought_problems(path, file):
                    problems.add(f"{variable}: {path}: {text}", host)
                wanted = complete_file(file, role.name, hosts[host], known)
                first, claimed = claims.setdefault((host, os.path.normpath(str(path))), (variable, wanted))
                if first != variable and claimed != wanted:
                    problems.add(
                        f"{first} and {variable} would each rewrite {path}: use two paths, or the same entry with the same group",
                        host,
                    )


def complete_file(file: object, role: str, variables: dict, known: Known) -> object:
    """Return an entry of <role>_files with its default rights."""
    user = variables.get(f"{role}_user", known.defaults.get(f"{role}_user", "root"))
    rights = {"owner": "root", "group": variables.get(f"{role}_group", user), "mode": "0640"}
    return {**rights, **file} if isinstance(file, dict) else file


def brought_problems(path, file):
    if not str(path).startswith("/"):
        yield "the destination must be an absolute path"
    elif re.search(r"[\s\"'$%\\]", str(path)):
        yield "the destination is used in a systemd unit, so it cannot contain spaces, quotes, backslashes, $ or %: use a different path"
    if not isinstance(file, dict) or ("content" in file) == ("src" in file) or set(file) - FILE_KEYS:
        yield f"specify either content or src (the only other keys allowed are {', '.join(sorted(FILE_KEYS - {'content', 'src'}))})"
        return
    if not isinstance(file.get("content", ""), str):
        yield "content must be a string: put it in quotes, or convert it with the to_json filter"
    if not re.fullmatch(r"0?[0-7]{3}", str(file.get("mode", "0640"))) or not isinstance(file.get("mode", ""), str):
        yield 'mode must be an octal number in quotes, such as "0640"'
    source = os.path.expanduser(str(file.get("src", "/")))
    if not os.path.isabs(source):
        yield f"src ({source}) must be an absolute path; you can start it with {{{{ inventory_dir }}}}"
    elif "src" in file and not os.path.isfile(source):
        yield f"src ({visible(source)}) is not a file on the controller: copy the file there, or correct the path"
    elif str(file.get("mode", "0640"))[-1] in "4567" and holds_key(file.get("content"), source):
        yield f'the file contains a private key, but mode {file["mode"]} would make it world-readable: use "0640"'


def holds_key(content, source):
    """Tell whether a text, or else a file, has a private key as PEM."""
    if content is not None:
        return "PRIVATE KEY-----" in str(content)
    with open(source, "rb") as stream:
        return b"PRIVATE KEY-----" in stream.read()


def check_sources(hosts, groups, known, problems):
    """Packages and archives: named in full, and where they are on the controller, there and as they should be."""
    for host, role, prefix in programs(hosts, groups, known):
        shared = f"{prefix}_package_source" in role.shared_source
        try:
            for text in source_problems(hosts[host], known.defaults, prefix, shared):
                problems.add(text, host)
        except OSError as error:
            problems.add(
                f"cannot read the {prefix} installation source {error.filename} ({error.strerror}): check its permissions",
                host,
            )


def check_versions(hosts, groups, known, chosen, problems):
    """A machine has one version of a package, and one archive in a directory, whichever of its components bring it.

    `chosen` are the machines that the run is about: a version on the command line, behind --limit, need not fit others.
    """
    found, chosen = defaultdict(dict), set(chosen)
    for host, _role, prefix in programs(hosts, groups, known):
        if host in chosen:
            what, variable, version = wanted_version(hosts[host], known.defaults, prefix)
            if isinstance(what, str) and isinstance(version, str) and version:
                found[host, what][variable] = version
    for (host, what), versions in found.items():
        told = [
            f"{variable}: {version}"
            for variable, version in versions.items()
            if not all(fit_together(version, other) for other in versions.values())
        ]
        if told:
            problems.add(
                f"cannot install two versions of {what} ({', '.join(told)}): set these variables to the same value",
                host,
            )


def wanted_version(variables, defaults, prefix):
    """Return a program's package or directory, the variable that says which version is wanted, and the version."""

    def effective(name):
        return effective_value(variables, defaults, f"{prefix}_{name}")

    if released(variables, prefix):
        return defaults["aurora_scheduler_package_name"], RELEASE, variables[RELEASE]
    if effective("install_method") == "package":
        return effective("package_name"), f"{prefix}_package_version", effective("package_version")
    if effective("install_method") != "archive":
        return None, "", None
    checksum, builds = effective("archive_checksum"), variables.get("aurora_cluster_builds")
    if not checksum and isinstance(builds, str):
        checksum = archives.built(builds, archives.product_of(prefix), "checksum")
    return effective("archive_directory"), f"{prefix}_archive_checksum", checksum


def release_problems(variables):
    """Yield what else the inventory names as the scheduler. The package itself is looked at when it is downloaded (playbooks/plays/download_scheduler.yml)."""
    others = [name for name in INSTEAD_OF_RELEASE if variables.get(name)]
    if variables.get("aurora_scheduler_install_method", "package") != "package":
        others.insert(0, "aurora_scheduler_install_method")
    if others:
        yield (
            f"{RELEASE} ({variables[RELEASE]}) conflicts with {', '.join(others)}, which {'selects' if len(others) == 1 else 'select'} "
            f"a different scheduler or source: unset either {RELEASE} or the other {'variable' if len(others) == 1 else 'variables'}"
        )


def fit_together(one, other):
    """Whether a version can be what two variables ask for: the same, or a pattern as 1.11.* and one that it fits."""
    one, other = one.lower(), other.lower()
    heads = one.partition("*")[0], other.partition("*")[0]
    if "*" in one and "*" in other:
        return heads[0].startswith(heads[1]) or heads[1].startswith(heads[0])
    return fnmatch.fnmatchcase(one, other) or fnmatch.fnmatchcase(other, one)


def source_problems(variables, defaults, prefix, shared=False):
    """Yield what is wrong with one of a role's sources, whose variables begin with the prefix.

    Where no package source is set, `shared` says whether the one of all components takes its place.
    """

    def effective(name):
        return effective_value(variables, defaults, f"{prefix}_{name}")

    if released(variables, prefix):
        yield from release_problems(variables)
        return
    method = effective("install_method")
    if method == "package":
        name = f"{prefix}_package_source"
        if shared and name not in variables:
            name = mesos.source_variable(prefix, variables)
        source = variables.get(name, effective("package_source"))
        problems = package_problems(name, source, effective, prefix, advise_build(name, variables))
        yield from (hide_logins(problem, source) for problem in problems)
    elif method == "archive":
        url = effective("archive_url")
        yield from (hide_logins(problem, url) for problem in archive_problems(variables, effective, prefix))


def advise_build(name: str, variables: dict) -> str:
    """Return the commands that fill the directory of this source, or nothing if only the user can fill it."""
    if name != "aurora_cluster_packages":
        return ""
    build = quote_command("packages")
    if variables.get("aurora_cluster_provider"):
        return f"create the machines with {quote_command('provision')}, and the packages with {build}"
    return f"build the packages with {build}"


def archive_problems(variables, effective, prefix):
    name = f"{prefix}_archive_url"
    url, checksum = effective("archive_url"), effective("archive_checksum")
    directory, product = variables.get("aurora_cluster_builds"), archives.product_of(prefix)
    if isinstance(directory, Unresolved):
        return
    if not url and directory and product:
        url, checksum = (archives.built(directory, product, part) for part in ("url", "checksum"))
        if not url:
            yield (
                f"{name} is not set, and aurora_cluster_builds ({directory}) contains no {product} build: create one with "
                f"aurora.cluster.build, or set {name} to a URL or a path on the controller"
            )
            return
    problems = list(file_problems(name, url, f"{prefix}_archive_checksum", checksum))
    yield from problems
    if not problems and isinstance(url, str) and "://" not in url and not isinstance(checksum, Unresolved):
        problem = archives.layout_problem(os.path.expanduser(url), [prefix], variables)
        if problem:
            yield f"{name} is {problem}"


def package_problems(name, source, effective, prefix, advice=""):
    if not isinstance(source, dict) or not source:
        return
    if set(source) - SOURCE_KEYS:  # said with the types
        return
    kinds = [kind for kind in ("url", "directory", "deb") if source.get(kind)]
    if len(kinds) != 1:
        yield f"{name} must specify exactly one of url, directory or deb (found {' and '.join(kinds) or 'none'})"
        return
    if "url" in kinds:
        yield from repository_problems(name, source)
    package, version = effective("package_name"), effective("package_version")
    version = version if isinstance(version, str) and version else "*"
    if "directory" in kinds:
        yield from directory_problems(f"{name}.directory", source["directory"], package, version, prefix, advice)
    elif "deb" in kinds:
        problems = list(file_problems(f"{name}.deb", source["deb"], f"{name}.checksum", source.get("checksum")))
        yield from problems or deb_problems(f"{name}.deb", source["deb"], package, version, prefix)


def repository_problems(name, source):
    """A repository is named as apt does: its address with a scheme, and components unless its suites are paths (sources.list(5))."""
    if not re.match(r"[a-z+]+:(/|[^@]*$)", str(source["url"])):
        yield f"{name}.url ({source['url']}) has no scheme: use a full URL, such as https://{source['url']}"
    suites = source.get("suites") or ["./"]
    if isinstance(suites, list) and all(str(suite).endswith("/") for suite in suites) == bool(source.get("components")):
        yield (
            f"{name}: suites ({', '.join(map(str, suites))}) cannot be used {'with' if source.get('components') else 'without'} components: "
            "a named suite such as bookworm requires components (for example, main), while a path such as ./ must not have any"
        )


def visible(path):
    """Return a path, in quotes if a blank at one of its ends would not be seen otherwise."""
    return repr(str(path)) if str(path) != str(path).strip() else path


def directory_problems(variable, directory, package, version, prefix, advice=""):
    path = os.path.expanduser(str(directory))
    if not os.path.isabs(path):
        yield f"{variable} ({visible(directory)}) must be an absolute path; you can start it with {{{{ inventory_dir }}}}"
        return
    if not os.path.isdir(path):
        yield f"{variable} ({visible(path)}) is not a directory on the controller: {advice or 'create it'}, or specify the directory that contains the packages"
        return
    difference = incomplete(path)
    if difference:
        yield (
            f"{variable}: {path} does not match its {_debs.MANIFEST} file ({difference}): copy the directory again, or complete it "
            "by running aurora.cluster.bundle with network access"
        )
        return
    if not isinstance(package, str):
        return
    held = defaultdict(list)
    for file in sorted(os.listdir(path)):
        if file.lower().endswith(".deb"):
            try:
                found = package_of(os.path.join(path, file))
            except BadPackage as error:
                yield f"{variable}: {file} in {path} is not a Debian package ({error}): download the file again, or remove it"
                continue
            if found is None:  # it cannot be read here, so nothing can be said of what is missing
                return
            held[found.name].append(found.version)
    if advice and not held:
        yield f"{variable}: {path} contains no packages: {advice}"
    elif package not in held:
        names = ", ".join(sorted(held)) if len(held) <= 10 else f"{len(held)} packages"
        there = f"{names} but not {package}" if held else "no packages"
        yield f"{variable}: {path} contains {there}: add the {package} package, or change {prefix}_package_name"
    elif not any(fnmatch.fnmatchcase(one, version) for one in held[package]):
        embedded = version == mesos.DISTRIBUTIONS[mesos.DEFAULT].version
        yield (
            f"{variable}: {path} contains {package} {', '.join(held[package])} but not {version}: "
            f"add that version{' (aurora.cluster.packages builds it)' if embedded else ''}, or change {prefix}_package_version"
        )


def deb_problems(variable, place, package, version, prefix):
    """Yield what is wrong with a package file on the controller, beside its checksum; a URL is looked at by the machines."""
    if "://" in str(place) or not isinstance(package, str):
        return
    try:
        found = package_of(os.path.expanduser(str(place)))
    except BadPackage as error:
        yield f"{variable}: {place} is not a Debian package ({error}): specify a valid .deb file"
        return
    if found is None:
        return
    if found.name != package:
        yield f"{variable}: {place} contains package {found.name}, expected {package}: change {prefix}_package_name, or specify a different file"
    elif not fnmatch.fnmatchcase(found.version, version):
        yield (
            f"{variable}: {place} contains {found.name} {found.version}, expected {version}: change {prefix}_package_version, or specify "
            "a different file"
        )


def file_problems(variable, place, checksum_variable, checksum):
    """Yield what is wrong with one file, a path on the controller or a URL, and its checksum."""
    if isinstance(place, Unresolved) or isinstance(checksum, Unresolved):
        return
    if not place:
        yield f"{variable} is not set: specify a URL or a path on the controller"
        return
    if not checksum:
        yield f"{checksum_variable} is not set: specify the checksum of {place} as sha256:<checksum>"
        return
    if not SHA256.fullmatch(str(checksum)):
        yield f"{checksum_variable} ({checksum}) is invalid: expected 'sha256:' followed by 64 hexadecimal digits"
        return
    if "://" in str(place):
        return
    path = os.path.expanduser(str(place))
    if not os.path.isabs(path):
        yield f"{variable} ({visible(place)}) must be an absolute path; you can start it with {{{{ inventory_dir }}}}"
    elif not os.path.isfile(path):
        yield f"{variable} ({visible(path)}) is not a file on the controller: copy the file there, or correct the path"
    elif sha256(path) != str(checksum).lower():
        yield (
            f"{checksum_variable} does not match: {path} has checksum {sha256(path)}, expected {checksum}: "
            "download the file again, or update the checksum if the file is correct"
        )
