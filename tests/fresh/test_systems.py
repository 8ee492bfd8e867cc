# SPDX-License-Identifier: GPL-3.0-or-later
"""README's commands in minimal Debian systems, which tools/fresh.sh makes. The scripts run there, and stop at the first failure."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
SYSTEMS = [pytest.param(release, id=f"debian{release}") for release in ("12", "13")]

# This computer may be busy with other tests.
PATIENCE = """
mkdir -p inventory/group_vars/all
printf '%s_timeout: 600\\n' instances_local hello_world {zookeeper,mesos_master,mesos_slave,aurora_scheduler}_health \\
  >inventory/group_vars/all/patience.yml
"""

NOTHING_IS_LEFT = """
test -z "$(ss --no-header --listening --tcp --udp)"
test -z "$(find /etc/systemd/system /etc/rc?.d -name apt-cacher-ng.service -o -name 'S*apt-cacher-ng')"
test ! -e /var/lib/aurora-cluster
test ! -e /var/lib/aurora-cluster-installed
test ! -e "/sys/class/net/ac-$CLUSTER"
"""

UP = """
useradd --create-home ada
mv /root/cluster '/home/ada/my cluster'
cd '/home/ada/my cluster'
umask 077
export LANG=xx_YY.UTF-8 PIP_USER=true
chown --recursive ada: .
as_ada() { setpriv --reuid=ada --regid=ada --clear-groups "$@"; }
as_ada make up && exit 1
test ! -e .cache
make up
make status
make down
test -z "$(find . ! -user ada)"
as_ada rm -r .cache
"""

# The guide's command without make, with the newest ansible-core that pip has for this Python.
WITHOUT_MAKE = """
apt-get update -qq
apt-get install -qq --yes --no-install-recommends git python3-venv >/dev/null
python3 -m venv ~/ansible
. ~/ansible/bin/activate
pip install --quiet ansible-core
ansible-playbook site.yml && exit 1
eval "$(grep '^ansible-playbook aurora.cluster.provision ' docs/first-cluster.md)"
ansible-playbook aurora.cluster.destroy
"""

# Stands in for Ubuntu: apt knows no archive from Debian, and does not trust Debian's keys by default.
OTHER_SYSTEM = """
sed -i 's/^ID=.*/ID=ubuntu/' /usr/lib/os-release
sed -i 's|^deb |deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] |' /etc/apt/sources.list.d/*
rm /etc/apt/trusted.gpg.d/*
cat >/etc/apt/apt.conf.d/origin <<'END'
APT::Update::Pre-Invoke {"rm -f /var/lib/apt/lists/*InRelease";};
APT::Update::Post-Invoke {"sed -i 's/^Origin: Debian/Origin: Ubuntu/' /var/lib/apt/lists/*InRelease";};
END
make tools
apt-get install -qq --yes --no-install-recommends iptables >/dev/null
iptables -P FORWARD DROP
iptables -P INPUT DROP
iptables -A INPUT -i lo -j ACCEPT
iptables -A INPUT -m conntrack --ctstate ESTABLISHED -j ACCEPT
before=$(iptables -S)
PATH=$PWD/.cache/venv/bin:$PATH

ansible-playbook playbooks/provision.yml
test -z "$(apt-get indextargets 'Origin: Debian')"
tools/ssh.sh devtools1 apt-get update --error-on=any
tools/ssh.sh devtools1 apt-cache policy | grep 'o=Debian.*n=bookworm-security'
allowed=$(iptables -S)
ansible-playbook --check playbooks/destroy.yml
test "$(iptables -S)" = "$allowed"
iptables -D FORWARD 1
ansible-playbook --check playbooks/provision.yml
test "$(iptables -S FORWARD)" = "-P FORWARD DROP"
make down
test "$(iptables -S)" = "$before"
"""

# The user first learns what is missing. Root, with the capabilities of a plain container, installs it. Then the user builds again.
DEMO = """
useradd --create-home ada
cp --recursive /root/cluster /home/ada
chown --recursive ada: /home/ada
demo_as_ada() { setpriv --reuid=ada --regid=ada --clear-groups env HOME=/home/ada make --directory=/home/ada/cluster demo; }
confined() { setpriv --bounding-set=-all,+chown,+dac_override,+fowner,+fsetid,+kill,+setgid,+setuid --inh-caps=-all "$@"; }
demo_as_ada && exit 1
confined make up && exit 1
confined make demo
demo_as_ada
test -z "$(grep --no-messages -E 'java|mesos|python|aurora|thermos' /proc/[0-9]*/comm)"
test -z "$(find /tmp -maxdepth 1 -name 'aurora-demo-*')"
"""


def run_in_system(release: str, script: str) -> str:
    # The cgroups of machines are outside the system, so they must go after a failure too.
    start = f"export CLUSTER=fresh{release}; trap '[ ! -d /var/lib/aurora-cluster ] || make down' EXIT\n"
    command = [ROOT / "tools/fresh.sh", release, "-c", f"{start}trap 'echo \"failed: $BASH_COMMAND\"' ERR\n{script}"]
    lines = []
    with subprocess.Popen(
        command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
    ) as process:
        for line in process.stdout:
            print(line, end="", flush=True)
            lines.append(line)
    assert process.returncode == 0, "".join(lines[-30:])
    return "".join(lines)


@pytest.mark.parametrize("release", SYSTEMS)
def test_make_up(release):
    said = run_in_system(release, PATIENCE + UP + NOTHING_IS_LEFT)
    assert f"sudo make up CLUSTER=fresh{release}" in said
    assert "Hello World from " in said
    assert "firewall of this computer" not in said


@pytest.mark.parametrize("release", SYSTEMS)
def test_make_demo(release):
    said = run_in_system(release, DEMO)
    assert said.count("sudo apt-get install") == 1
    assert "To see a job run without machines" in said
    outputs = said.split("Its output:")[1:]
    assert ["Hello World" in output for output in outputs] == [True, True]


def test_plain_commands_without_make():
    said = run_in_system("13", PATIENCE + WITHOUT_MAKE + NOTHING_IS_LEFT)
    assert said.count("ansible-playbook aurora.cluster.provision`") == 1
    assert "Hello World from " in said


@pytest.mark.parametrize("release", SYSTEMS)
def test_make_unit_needs_no_compiler(release):
    said = run_in_system(release, "unset CLUSTER; make unit; test ! -e /usr/bin/gcc")
    assert "installing Python 3.15" in said


def test_other_system_with_a_firewall():
    said = run_in_system("12", PATIENCE + OTHER_SYSTEM + NOTHING_IS_LEFT)
    assert said.count("The firewall of this computer was changed") == 2
    assert said.count("The firewall of this computer would be changed") == 2
