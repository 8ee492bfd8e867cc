# SPDX-License-Identifier: GPL-3.0-or-later
"""Which machines share the value of the teams' variables. tests/layouts/test_growth.py counts the evaluations of real runs."""

from __future__ import annotations

import base64
import errno
import os
import resource
from types import SimpleNamespace

import pytest
from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import EncryptedString, VaultLib, VaultSecret, VaultSecretsContext
from ansible.plugins.loader import filter_loader, lookup_loader
from ansible.template import Templar, trust_as_template
from ansible.vars.hostvars import HostVarsVars
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory import shared
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.hostvars import plain, plain_in_turn
from ansible_collections.aurora.cluster.plugins.plugin_utils._inventory.reader import read
from ansible_collections.aurora.cluster.plugins.plugin_utils._roles.variables import RoleVariables
from ansible_collections.aurora.cluster.plugins.plugin_utils._runtime.ansible_private import Play
from ansible_collections.aurora.cluster.plugins.plugin_utils._security import run_mode
from ansible_collections.aurora.cluster.plugins.plugin_utils._security.secrets import Secrets

ROLES = "aurora_cluster_job_roles"
OURS = Play("1", str(shared.PLAYBOOKS / "site.yml"))
PASSWORD = "{{ lookup('aurora.cluster.password', 'shop') }}"
READERS = {
    "preflight": lambda raw, teams: plain_in_turn(raw, [ROLES], DataLoader(), "", teams)[ROLES],
    "hostvars": lambda raw, _teams: read(HostVarsVars(raw, DataLoader(), ""), ROLES),
    "a task": lambda raw, _teams: Templar(DataLoader(), raw).template(
        trust_as_template(f"{{{{ '{ROLES}' | aurora.cluster._read }}}}")
    ),
    "the second engine": lambda raw, _teams: plain(
        RoleVariables("mesos_slave", raw, Templar(DataLoader()))["__mesos_slave_declared"]
    ),
}
every_reader = pytest.mark.parametrize("reader", READERS)


@pytest.fixture
def run(monkeypatch, tmp_path):
    """A command with its play. `ask` returns the secret as each machine sees it, from the machines' own variables."""
    (temporary := tmp_path / "command").mkdir()
    monkeypatch.setattr(shared.constants, "DEFAULT_LOCAL_TMP", str(temporary))
    monkeypatch.delenv("CI", raising=False)
    state = SimpleNamespace(play=OURS, temporary=temporary, secrets=tmp_path / "secrets")
    monkeypatch.setattr(shared, "find_play", lambda: state.play)

    def ask(secret, machines=({}, {}, {}), reader="hostvars"):
        teams, found = {ROLES: []}, []
        for number, own in enumerate(machines):
            raw = {
                ROLES: {"shop": {"uid": 2001, "secrets": {"database": trust_as_template(secret)}}},
                "inventory_hostname": f"agent{number}",
                "aurora_cluster_secrets_directory": str(state.secrets),
                **own,
            }
            found.append(READERS[reader](raw, teams)["shop"]["secrets"]["database"])
        return found

    state.ask = ask
    return state


@every_reader
@pytest.mark.parametrize("count", [3, 30])
def test_two_machines_evaluate_for_all(run, tmp_path, reader, count):
    secret = f"{{{{ lookup('pipe', 'echo >>{tmp_path}/notes; echo hush # config') }}}}"
    assert run.ask(secret, [{"rack": number} for number in range(count)], reader) == ["hush"] * count
    assert (tmp_path / "notes").read_text() == "\n\n"


NEAR = {"near": trust_as_template("{{ far }}")}


@every_reader
@pytest.mark.parametrize(
    ("secret", "common", "last"),
    [
        ("{{ 'own' if inventory_hostname == 'agent3' else 'same' }}", {}, {}),
        ("{{ far | default('same') }}", {}, {"far": "own"}),
        ("{{ near }}", {**NEAR, "far": "same"}, {"far": "own"}),
        ("{{ {'a': {'b': 1}} and far }}", {"far": "same"}, {"far": "own"}),
        ("{{ lookup('vars', 'f' ~ 'ar') }}", {"far": "same"}, {"far": "own"}),
        ("{{ lookup('ansible.builtin.vars', name) }}", {"name": "far", "far": "same"}, {"far": "own"}),
        ("{{ lookup(plugin, 'f' ~ 'ar') }}", {"plugin": "vars", "far": "same"}, {"far": "own"}),
        ("{{ hostvars.core.far }}", {"hostvars": {"core": {"far": "same"}}}, {"hostvars": {"core": {"far": "own"}}}),
        ("same", {}, {ROLES: {"shop": {"uid": 2001, "secrets": {"database": "own"}}}}),
    ],
)
def test_a_machine_keeps_its_own_value(run, reader, secret, common, last):
    machines = [common, common, common, {**common, **last}, common]
    assert run.ask(secret, machines, reader) == ["same", "same", "same", "own", "same"]


def test_what_a_lookup_reads_by_itself_counts(run, tmp_path):
    machines = []
    for name in ("same", "same", "own"):
        (tmp_path / name).mkdir(exist_ok=True)
        (tmp_path / name / "secret").write_text(name)
        machines.append({"ansible_search_path": [str(tmp_path / name)]})
    assert run.ask("{{ lookup('file', 'secret') }}", machines) == ["same", "same", "own"]
    (tmp_path / "secret.j2").write_text("{{ far }}")
    machines = [{"far": name} for name in ("same", "same", "own")]
    assert run.ask(f"{{{{ lookup('template', '{tmp_path}/secret.j2') }}}}", machines) == ["same", "same", "own"]


USERS_LOOKUP = """
from ansible.plugins.lookup import LookupBase

class LookupModule(LookupBase):
    def run(self, terms, variables=None, **options):
        return [variables["far"]]
"""


@every_reader
def test_a_users_lookup_may_read_any_variable(run, tmp_path, reader):
    (tmp_path / "merged.py").write_text(USERS_LOOKUP)
    lookup_loader.add_directory(str(tmp_path))
    machines = [{"far": name} for name in ("same", "same", "own")]
    assert run.ask("{{ lookup('merged') }}", machines, reader) == ["same", "same", "own"]


USERS_FILTER = """
from jinja2 import pass_context

class FilterModule:
    def filters(self):
        return {"by_rack": pass_context(lambda context, _value: context["far"])}
"""


@pytest.mark.parametrize("secret", ["{{ 1 | by_rack }}", "{{ [1] | map('by_rack') | first }}"])
def test_a_users_filter_may_read_any_variable(run, tmp_path, monkeypatch, secret):
    (tmp_path / "racks.py").write_text(USERS_FILTER)
    monkeypatch.setattr(filter_loader, "_extra_dirs", [str(tmp_path)])
    filter_loader._clear_caches()
    machines = [{"far": name} for name in ("same", "same", "own")]
    assert run.ask(secret, machines) == ["same", "same", "own"]


def test_builtin_filters_are_shared(run, tmp_path):
    secret = f"{{{{ [lookup('pipe', 'echo >>{tmp_path}/notes; echo a')] | select('string') | map('upper') | first }}}}"
    assert run.ask(secret, [{}] * 4) == ["A"] * 4
    assert (tmp_path / "notes").read_text() == "\n\n"


@pytest.mark.parametrize(
    "secret",
    [
        "{{ ['a', 'b'] | select('==', 'a') | first }}",
        "{{ [{'n': 'a'}] | rejectattr('n', '!=', 'a') | map(attribute='n') | first }}",
        "{{ 'a' if true else [] | aurora.cluster.agent_names({}) }}",
        "{{ 'a' if true else 1 | not_here.at_all.thing }}",
    ],
)
def test_a_name_that_ansibles_loaders_reject_is_no_error(run, secret):
    assert run.ask(secret) == ["a"] * 3


def test_a_full_disk_leaves_no_half_list(run):
    limits = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (50, limits[1]))
    try:
        with pytest.raises(OSError, match=os.strerror(errno.EFBIG)):
            run.ask("{{ 'same' }}")
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, limits)
    assert run.ask("{{ 'same' }}") == ["same"] * 3


def test_a_brought_file_is_shared(run, tmp_path):
    secret = f"{{{{ lookup('aurora.cluster.brought_file', '{tmp_path}/key') }}}}"
    (tmp_path / "key").write_text("first")
    run.ask(secret)
    (tmp_path / "key").unlink()
    assert run.ask(secret) == ["first"] * 3


@every_reader
def test_a_random_value_stays_different_so_that_preflight_refuses_it(run, reader):
    assert len(set(run.ask("{{ lookup('password', '/dev/null') }}", [{}] * 4, reader))) == 4


@every_reader
def test_two_clusters_have_their_own_passwords(run, tmp_path, reader):
    other = {"aurora_cluster_secrets_directory": str(tmp_path / "other")}
    one, two = (run.secrets / "shop", tmp_path / "other/shop")
    found = run.ask(PASSWORD, [{}, {}, other, other, {}, other], reader)
    assert found == [path.read_text() for path in (one, one, two, two, one, two)]
    assert found[0] != found[2]


def test_values_from_a_vault(run, monkeypatch):
    password = VaultSecret(b"password of the vault")
    context = SimpleNamespace(secrets=[("default", password)])
    monkeypatch.setattr(VaultSecretsContext, "current", lambda **_options: context)

    def hide(text, secret=password):
        return EncryptedString(ciphertext=VaultLib().encrypt(text, secret).decode())

    same = {"near": hide("same")}
    assert run.ask("{{ near }}", [same, same, same, {"near": hide("own")}]) == ["same", "same", "same", "own"]
    with pytest.raises(AnsibleError):
        run.ask("{{ near }}", [{"near": hide("same", VaultSecret(b"another password"))}])


def test_an_undefined_password_fails_on_each_machine(run):
    run.ask("{{ far }}", [{"far": "same"}] * 3)
    for _machine in range(3):
        with pytest.raises(AnsibleError, match="'far' is undefined"):
            run.ask("{{ far }}", [{}])


def test_the_next_play_and_a_users_play_evaluate_again(run):
    run.ask(PASSWORD)
    for play in (OURS._replace(identity="2"), Play("1", "/srv/own/site.yml"), Play("1", "/srv/own/site.yml")):
        run.play = play
        (run.secrets / "shop").write_text(changed := os.urandom(8).hex())
        assert run.ask(PASSWORD) == [changed] * 3


def test_a_stand_in_does_not_outlive_its_time(run):
    with run_mode.use_stand_ins():
        pretended = run.ask(PASSWORD)
    assert run.ask(PASSWORD) == [(run.secrets / "shop").read_text()] * 3 != pretended


def test_a_rotation_ends_the_sharing(run):
    secret = "{{ lookup('aurora.cluster.secrets', directory=aurora_cluster_secrets_directory).operator }}"
    before = run.ask(secret)
    Secrets(str(run.secrets)).replace_passwords(["operator"], "kept", lambda _name: True)
    assert run.ask(secret) == [(run.secrets / "operator").read_text()] * 3 != before


def test_no_file_of_the_command_shows_a_secret(run):
    [password] = set(run.ask(PASSWORD))
    [file] = [file for file in run.temporary.glob("shared-secrets/*") if file.stat().st_size]
    assert password.encode() not in file.read_bytes() + base64.urlsafe_b64decode(file.read_bytes())
    assert password.encode() in shared.Fernet(shared.KEY).decrypt(file.read_bytes())
