# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import hashlib
import json
from pathlib import Path

import pytest
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory import roles
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.mesos import DEFAULT, DISTRIBUTIONS
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.unresolved import Unresolved
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight import sources as preflight
from ansible_collections.aurora.cluster.plugins.plugin_utils._preflight.problems import Problems
from archive_files import make_archive
from deb_files import make_deb

GROUPS = {"aurora_cluster": ["a", "b"], "mesos_master": ["a"]}
KNOWN = roles.Known(
    roles={
        "mesos_master": roles.Role(
            name="mesos_master",
            shared_source={"mesos_master_package_source"},
            options={"mesos_master_install_method": {}, "mesos_master_tool_install_method": {}},
            defaults={
                "mesos_master_install_method": "package",
                "mesos_master_package_name": "mesos",
                "mesos_master_package_version": "1.11.0-1",
            },
        )
    },
    inventory={},
    flags={},
    typed={},
)


def problems_of(**variables):
    problems = Problems(GROUPS["aurora_cluster"])
    preflight.check_sources({"a": variables, "b": {}}, GROUPS, KNOWN, problems)
    return problems.lines()


def checksum_of(path: Path) -> str:
    return "sha256:" + hashlib.sha256(path.read_bytes()).hexdigest()


def test_a_source_that_is_not_known_yet():
    assert problems_of(mesos_master_package_source=Unresolved()) == []


def test_a_blank_at_the_end_of_a_path_is_seen():
    (line,) = problems_of(mesos_master_package_source={"directory": "/srv/packages "})
    assert "directory ('/srv/packages ') is not a directory" in line


def test_a_directory_of_packages(tmp_path):
    place = tmp_path / "packages"

    def lines(**more):
        return problems_of(mesos_master_package_source={"directory": str(place)}, **more)

    assert "is not a directory on the controller" in lines()[0]
    place.mkdir()
    make_deb(place / "other_1_all.deb", "other", "1")
    assert lines() == [
        f"host a: mesos_master_package_source.directory: {place} contains other but not mesos: add the mesos package, or change "
        "mesos_master_package_name"
    ]
    for number in range(10):
        make_deb(place / f"other{number}.deb", f"other{number}", "1")
    assert "contains 11 packages but not mesos: add the mesos package" in lines()[0]
    make_deb(place / "mesos_1.9.0-1_amd64.deb", "mesos", "1:1.9.0-1")
    assert "contains mesos 1:1.9.0-1 but not 1.11.0-1" in lines()[0]
    assert lines(mesos_master_package_version="1:1.9.*") == []
    make_deb(place / "whatever.deb", "mesos", "1.11.0-1")
    assert lines() == []


def test_the_source_of_all_components(tmp_path):
    (line,) = problems_of(aurora_cluster_packages={"directory": str(tmp_path)})
    assert line.endswith("contains no packages: build the packages with `ansible-playbook aurora.cluster.packages`")
    (line,) = problems_of(aurora_cluster_packages={"directory": "/no/such"}, aurora_cluster_provider="local")
    assert "`ansible-playbook aurora.cluster.provision`, and the packages with `ansible-playbook aurora" in line
    make_deb(tmp_path / "mesos.deb", "mesos", "1.11.0-1")
    assert problems_of(aurora_cluster_packages={"directory": str(tmp_path)}) == []
    (line,) = problems_of(aurora_cluster_packages={}, mesos_master_package_source={"directory": "/no/such"})
    assert "mesos_master_package_source.directory (/no/such)" in line


def test_what_a_package_says_counts_and_not_its_file_s_name(tmp_path):
    make_deb(tmp_path / "mesos_1.11.0-1_amd64.deb", "mesos-dev", "1.11.0-1")
    (line,) = problems_of(mesos_master_package_source={"directory": str(tmp_path)})
    assert "contains mesos-dev but not mesos" in line


def test_an_epoch_that_the_file_s_name_leaves_out(tmp_path):
    make_deb(tmp_path / "mesos_1.11.0-3_amd64.deb", "mesos", "1:1.11.0-3")
    source = {"directory": str(tmp_path)}
    assert problems_of(mesos_master_package_source=source, mesos_master_package_version="1:1.11.0-3") == []
    (line,) = problems_of(mesos_master_package_source=source, mesos_master_package_version="1.11.0-3")
    assert "contains mesos 1:1.11.0-3 but not 1.11.0-3" in line


def test_a_file_in_the_directory_that_is_no_package(tmp_path):
    make_deb(tmp_path / "mesos.deb", "mesos", "1.11.0-1")
    (tmp_path / "page.deb").write_text("<html>404</html>")
    (line,) = problems_of(mesos_master_package_source={"directory": str(tmp_path)})
    assert (
        f"page.deb in {tmp_path} is not a Debian package (not an ar archive): download the file again, or remove it"
        in line
    )


def test_a_relative_place_is_refused():
    (line,) = problems_of(mesos_master_package_source={"directory": "packages"})
    assert "mesos_master_package_source.directory (packages) must be an absolute path" in line


def test_a_package_file_and_its_checksum(tmp_path):
    file = tmp_path / "mesos.deb"

    def lines(**source):
        return problems_of(mesos_master_package_source={"deb": str(file), **source})

    assert lines() == [
        f"host a: mesos_master_package_source.checksum is not set: specify the checksum of {file} as sha256:<checksum>"
    ]
    assert "expected 'sha256:' followed by 64 hexadecimal digits" in lines(checksum="md5:123")[0]
    assert "is not a file on the controller" in lines(checksum="sha256:" + "0" * 64)[0]
    make_deb(file, "mesos", "1.11.0-1")
    (line,) = lines(checksum="sha256:" + "0" * 64)
    assert line.startswith(
        f"host a: mesos_master_package_source.checksum does not match: {file} has checksum {checksum_of(file)}"
    )
    assert lines(checksum=checksum_of(file)) == []
    assert lines(checksum=checksum_of(file).upper().replace("SHA256", "sha256")) == []


@pytest.mark.parametrize(
    ("name", "version", "said"),
    [
        (
            "mesos",
            "1.9.0",
            " contains mesos 1.9.0, expected 1.11.0-1: change mesos_master_package_version, or specify a different file",
        ),
        (
            "mesos-dev",
            "1.11.0-1",
            " contains package mesos-dev, expected mesos: change mesos_master_package_name, or specify a different",
        ),
    ],
)
def test_a_package_file_of_another_package(tmp_path, name, version, said):
    file = make_deb(tmp_path / "mesos_1.11.0-1_amd64.deb", name, version)
    (line,) = problems_of(mesos_master_package_source={"deb": str(file), "checksum": checksum_of(file)})
    assert said in line


def test_a_package_file_that_is_no_package(tmp_path):
    file = tmp_path / "mesos.deb"
    file.write_text("<html>404</html>")
    (line,) = problems_of(mesos_master_package_source={"deb": str(file), "checksum": checksum_of(file)})
    assert line.endswith(f"{file} is not a Debian package (not an ar archive): specify a valid .deb file")


def test_a_url_is_checked_when_it_is_downloaded():
    source = {"deb": "https://example.org/mesos.deb"}
    assert len(problems_of(mesos_master_package_source=source)) == 1
    assert problems_of(mesos_master_package_source={**source, "checksum": "sha256:" + "0" * 64}) == []


def test_two_sources_at_once():
    (line,) = problems_of(mesos_master_package_source={"url": "https://example.org", "directory": "/x"})
    assert (
        "mesos_master_package_source must specify exactly one of url, directory or deb (found url and directory)"
        in line
    )
    (line,) = problems_of(mesos_master_package_source={"checksum": "sha256:0"})
    assert "must specify exactly one of url, directory or deb (found none)" in line


def test_an_archive(tmp_path):
    archive = {"mesos_master_install_method": "archive"}
    assert problems_of(**archive) == [
        "host a: mesos_master_archive_url is not set: specify a URL or a path on the controller"
    ]
    file = tmp_path / "mesos.tar.gz"
    make_archive(file, "sbin/mesos-master")
    archive["mesos_master_archive_url"] = str(file)
    assert "mesos_master_archive_checksum is not set" in problems_of(**archive)[0]
    assert problems_of(**archive, mesos_master_archive_checksum=checksum_of(file)) == []


def test_an_archive_with_another_layout(tmp_path):
    def lines(file, **more):
        return problems_of(
            mesos_master_install_method="archive",
            mesos_master_archive_url=str(file),
            mesos_master_archive_checksum=checksum_of(file),
            **more,
        )

    file = make_archive(tmp_path / "flat.tar.gz", "mesos-master")
    assert lines(file) == [
        f"host a: mesos_master_archive_url is {file}, which is missing sbin/mesos-master under its top-level directory: "
        "rebuild the archive with all required files, or set mesos_master_program"
    ]
    assert lines(file, mesos_master_program="/opt/mesos/mesos-master") == []
    (tmp_path / "page.tar").write_text("<html>404</html>")
    assert "which is not a tarball" in lines(tmp_path / "page.tar")[0]
    (tmp_path / "mesos.tar.zst").write_bytes(b"\x28\xb5\x2f\xfd and more")
    assert lines(tmp_path / "mesos.tar.zst") == []


def test_an_archive_that_was_built(tmp_path):
    wish = {"mesos_master_install_method": "archive", "aurora_cluster_builds": str(tmp_path)}
    (line,) = problems_of(**wish)
    assert f"aurora_cluster_builds ({tmp_path}) contains no mesos build: create one with aurora.cluster.build" in line
    file = make_archive(tmp_path / "1/mesos.tar.gz", "sbin/mesos-master")
    (tmp_path / "builds.json").write_text(
        json.dumps({"mesos": {"file": "1/mesos.tar.gz", "checksum": checksum_of(file)}})
    )
    assert problems_of(**wish) == []
    other = {"file": "1/mesos.tar.gz", "checksum": "sha256:" + "0" * 64}
    (tmp_path / "builds.json").write_text(json.dumps({"mesos": other}))
    assert "mesos_master_archive_checksum does not match" in problems_of(**wish)[0]


def test_a_role_may_have_more_than_one_source():
    (line,) = problems_of(mesos_master_tool_install_method="archive")
    assert line.startswith("host a: mesos_master_tool_archive_url is not set")


def test_a_bundle_that_is_not_whole(tmp_path):
    source = {"mesos_master_package_source": {"directory": str(tmp_path)}}
    files = [make_deb(tmp_path / f"{name}.deb", name, "1.11.0-1") for name in ("mesos", "libone", "libtwo")]
    manifest = tmp_path / "SHA256SUMS"
    manifest.write_text("".join(f"{checksum_of(file)[7:]}  {file.name}\n" for file in files))

    def lines():
        preflight.incomplete.cache_clear()
        preflight.sha256.cache_clear()
        return problems_of(**source)

    assert lines() == []
    files[0].write_text("cut off")
    assert "does not match its SHA256SUMS file (mesos.deb changed): copy the directory again" in lines()[0]
    files[1].unlink()
    files[2].unlink()
    (line,) = lines()
    assert "(libone.deb and 1 more missing, mesos.deb changed)" in line


def test_aurora_s_executor_is_needed_where_there_is_an_observer():
    known = roles.load_roles()
    without = {"mesos_slave": ["a"]}

    def prefixes(variables, groups):
        return [prefix for _host, _role, prefix in preflight.programs({"a": variables}, groups, known)]

    assert prefixes({}, without) == ["mesos_slave"]
    assert prefixes({"mesos_slave_observer": True}, without) == ["mesos_slave", "mesos_slave_executor"]
    assert "mesos_slave_executor" in prefixes({}, {**without, "aurora_scheduler": ["b"]})


MESOS = ("mesos_master", "mesos_slave", "aurora_scheduler_mesos")


@pytest.mark.parametrize(
    ("versions", "told"),
    [
        (("1.10.0-2", "1.10.0-2", "1.10.0-2"), ""),
        (("1.11.*", "1.11.0-3", "1.*-3"), ""),
        (("1.10.0-2", "1.11.*", "*"), "mesos_master_package_version: 1.10.0-2, mesos_slave_package_version: 1.11.*"),
        (
            ("1.10.*", "*", "1.11.*"),
            "aurora_scheduler_mesos_package_version: 1.11.*, mesos_master_package_version: 1.10.*",
        ),
    ],
)
def test_one_package_in_two_versions(versions, told):
    variables = {f"{prefix}_package_version": version for prefix, version in zip(MESOS, versions, strict=False)}
    groups = {name: ["a", "b"] for name in ("mesos_master", "mesos_slave", "aurora_scheduler")}
    for chosen in ("a", "b"):  # as --limit does
        problems = Problems("ab")
        preflight.check_versions({"a": variables, "b": {}}, groups, roles.load_roles(), [chosen], problems)
        line = f"host a: cannot install two versions of mesos ({told}): set these variables to the same value"
        assert problems.lines() == [line] * bool(told and chosen == "a")


def test_two_archives_in_one_directory(tmp_path):
    (tmp_path / "builds.json").write_text(json.dumps({"mesos": {"file": "x", "checksum": "sha256:" + "b" * 64}}))
    variables = {f"{prefix}_install_method": "archive" for prefix in MESOS} | {"aurora_cluster_builds": str(tmp_path)}
    groups = {"mesos_master": ["a"], "mesos_slave": ["a"]}

    def lines(**more):
        problems = Problems("ab")
        preflight.check_versions({"a": {**variables, **more}}, groups, roles.load_roles(), ["a"], problems)
        return problems.lines()

    assert lines() == lines(mesos_master_archive_checksum="sha256:" + "B" * 64) == []
    (line,) = lines(mesos_master_archive_checksum="sha256:" + "0" * 64)
    assert line.startswith(
        "host a: cannot install two versions of /opt/mesos (mesos_master_archive_checksum: sha256:000"
    )
    assert lines(mesos_master_archive_checksum="sha256:" + "0" * 64, mesos_master_archive_directory="/opt/master") == []


@pytest.mark.parametrize(
    ("source", "said"),
    [
        (
            {"url": "repo.example.org/debian"},
            "url (repo.example.org/debian) has no scheme: use a full URL, such as https://repo.",
        ),
        (
            {"url": "https://x", "suites": ["bookworm"]},
            "suites (bookworm) cannot be used without components: a named suite such as bookworm requires",
        ),
        (
            {"url": "https://x", "components": ["main"]},
            "suites (./) cannot be used with components: a named suite such as bookworm requires",
        ),
    ],
)
def test_a_repository_that_apt_does_not_take(source, said):
    (line,) = problems_of(mesos_master_package_source=source)
    assert said in line


@pytest.mark.parametrize("more", [{}, {"suites": ["./"]}, {"suites": ["bookworm"], "components": ["main"]}])
def test_a_repository(more):
    assert problems_of(mesos_master_package_source={"url": "https://x", **more}) == []


KEY = "-----BEGIN PRIVATE KEY-----\nMII\n-----END PRIVATE KEY-----\n"


@pytest.mark.parametrize(
    ("path", "file", "said"),
    [
        ("/etc/x", {"content": "a", "mode": "0600"}, None),
        ("/etc/x", {"src": __file__}, None),
        ("/etc/x", "a", "specify either content or src"),
        ("/etc/x", {"contents": "a"}, "specify either content or src"),
        ("/etc/x", {"content": "a", "src": __file__}, "specify either content or src"),
        ("/etc/x", {"src": "/no/such/file"}, "src (/no/such/file) is not a file on the controller"),
        ("/etc/x", {"src": "acls.json"}, "src (acls.json) must be an absolute path"),
        ("/etc/x", {"content": "a", "mode": 640}, "mode must be an octal number in quotes"),
        ("x", {"content": "a"}, "the destination must be an absolute path"),
        ("/etc/a b", {"content": "a"}, "the destination is used in a systemd unit, so it cannot contain spaces"),
        ("/etc/%h", {"content": "a"}, "the destination is used in a systemd unit, so it cannot contain spaces"),
        (
            "/etc/x",
            {"content": KEY, "mode": "0644"},
            "the file contains a private key, but mode 0644 would make it world-readable",
        ),
        ("/etc/x", {"content": KEY, "mode": "0640"}, None),
        ("/etc/x", {"content": KEY}, None),
        ("/etc/x", {"src": __file__, "mode": "0604"}, "the file contains a private key"),
        (
            "/etc/x",
            {"content": {"principal": "ops"}},
            "content must be a string: put it in quotes, or convert it with the to_json filter",
        ),
    ],
)
def test_a_file_that_a_role_is_to_bring(path, file, said):
    problems = Problems(GROUPS["aurora_cluster"])
    preflight.check_files({"a": {"mesos_master_files": {path: file}}}, GROUPS, roles.load_roles(), problems)
    assert [line.startswith(f"host a: mesos_master_files: {path}: {said}") for line in problems.lines()] == [
        True
    ] * bool(said)


@pytest.mark.parametrize(
    ("beside", "named"),
    [
        ({}, ""),
        ({"aurora_scheduler_install_method": "package", "aurora_scheduler_archive_url": ""}, ""),
        ({"aurora_scheduler_package_version": "0.22.0"}, "aurora_scheduler_package_version, which selects"),
        ({"aurora_scheduler_package_source": {"directory": "/srv"}}, "aurora_scheduler_package_source, which selects"),
        (
            {"aurora_scheduler_install_method": "archive", "aurora_scheduler_archive_url": "/srv/x.tar"},
            "aurora_scheduler_install_method, aurora_scheduler_archive_url, which select ",
        ),
    ],
)
def test_a_release_stands_alone(beside, named):
    known, problems = roles.load_roles(), Problems(["a"])
    variables = {"aurora_scheduler_release": "0.25.0", "aurora_scheduler_mesos_install_method": "none", **beside}
    preflight.check_sources({"a": variables}, {"aurora_scheduler": ["a"]}, known, problems)
    told = problems.lines()
    assert [named in line for line in told] == ([True] if named else []), told


@pytest.mark.parametrize(
    ("variables", "package"),
    [
        ({}, f"mesos={DISTRIBUTIONS[DEFAULT].version}"),
        ({"aurora_cluster_mesos_distribution": "clusterd"}, "aventer-mesos=1.11.0-0.9.0*"),
        (
            {"aurora_cluster_mesos_distribution": "clusterd", "mesos_master_package_version": "1.11.1"},
            "aventer-mesos=1.11.1",
        ),
    ],
)
def test_the_package_follows_the_distribution_of_mesos(variables, package):
    defaults = roles.load_roles().defaults
    name, _variable, version = preflight.wanted_version(variables, defaults, "mesos_master")
    assert f"{name}={version}" == package


def test_each_distribution_has_a_source_that_is_looked_into(tmp_path):
    """The scheduler's library comes from this collection's packages, whatever Mesos the others run."""
    known = roles.load_roles()
    groups = {"aurora_cluster": ["a"], "mesos_master": ["a"], "aurora_scheduler": ["a"]}
    ours, theirs = tmp_path / "ours", tmp_path / "theirs"
    ours.mkdir()
    theirs.mkdir()
    make_deb(ours / "aurora-scheduler.deb", "aurora-scheduler", known.defaults["aurora_scheduler_package_version"])
    make_deb(theirs / "mesos.deb", "mesos", "1.11.0-3")
    variables = {
        "aurora_cluster_mesos_distribution": "clusterd",
        "aurora_cluster_packages": {"directory": str(ours)},
        "aurora_cluster_mesos_packages": {"directory": str(theirs)},
    }
    problems = Problems(["a"])
    preflight.check_sources({"a": variables}, groups, known, problems)
    assert sorted(line.partition(": add the ")[0] for line in problems.lines()) == [
        f"host a: aurora_cluster_mesos_packages.directory: {theirs} contains mesos but not aventer-mesos",
        f"host a: aurora_cluster_packages.directory: {ours} contains aurora-scheduler but not mesos-java",
    ]


def test_a_directory_with_an_earlier_revision_of_mesos(tmp_path):
    make_deb(tmp_path / "mesos.deb", "mesos", "1.11.0-3")
    source = {"directory": str(tmp_path)}
    assert problems_of(aurora_cluster_packages=source, mesos_master_package_version="1.11.0-3") == []
    (line,) = problems_of(aurora_cluster_packages=source, mesos_master_package_version=DISTRIBUTIONS[DEFAULT].version)
    assert line.endswith("add that version (aurora.cluster.packages builds it), or change mesos_master_package_version")


@pytest.mark.parametrize(("rights", "errors"), [({}, 1), ({"group": "adm"}, 0)])
def test_two_roles_of_a_machine_must_agree_on_a_file(rights, errors):
    files = {"/etc/x": {"content": "a", **rights}}
    hosts, problems = {"a": {"zookeeper_files": files, "mesos_master_files": files}}, Problems()
    preflight.check_files(hosts, {"zookeeper": ["a"], "mesos_master": ["a"]}, roles.load_roles(), problems)
    assert ["would each rewrite /etc/x" in line for line in problems.lines()] == [True] * errors
