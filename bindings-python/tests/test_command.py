"""The command `palette-maas` as pip installs it, and Ansible with its inventory."""

import json
import os
import re
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from palette_maas import testbed

COMMAND = [sys.executable, "-m", "palette_maas"]


def run(*arguments, **options):
    return subprocess.run([*COMMAND, *arguments], capture_output=True, text=True, timeout=60, **options)


def test_it_is_the_same_command():
    assert run("--version").stdout.startswith("palette-maas ")
    wrong = run("stauts")
    assert wrong.returncode == 1
    assert "hint: try `status`" in wrong.stderr


def test_servers_in_the_background_start_and_stop():
    started = run("simulate", "--background", "--virtual-time")
    assert started.returncode == 0, started.stderr
    exports = [line.removeprefix("export ") for line in started.stdout.splitlines() if line.startswith("export ")]
    servers = {name: value.strip("'") for name, value in (line.split("=", 1) for line in exports)}
    environment = os.environ | servers
    try:
        assert "node01" in run("maas", "machines", "list", env=environment).stdout
    finally:
        assert run("simulate", "--stop", env=environment).returncode == 0
    assert run("maas", "machines", "list", env=environment).returncode == 1


def test_ctrl_c_ends_it():
    with testbed.start(speed=0.001) as servers, testbed.environment(servers):
        simulation = subprocess.Popen([*COMMAND, "simulate"], stdout=subprocess.PIPE, text=True)
        assert simulation.stdout.readline().startswith("export MAAS_URL=")
        simulation.send_signal(signal.SIGINT)
        assert simulation.wait(timeout=20) == 130


def ansible_environment(folder):
    """Keeps Ansible's modules out of the account's home folder, and out of the clone, whose path may have a space."""
    return os.environ | {"ANSIBLE_PYTHON_INTERPRETER": os.path.realpath(sys.executable), "ANSIBLE_REMOTE_TMP": str(folder / "remote")}


@pytest.mark.long
def test_ansible_reads_the_inventory(tmp_path):
    script = tmp_path / "machines.sh"
    script.write_text(f'#!/bin/sh\nexec "{sys.executable}" -m palette_maas inventory "$@"\n')
    script.chmod(0o700)
    ansible = os.path.join(os.path.dirname(sys.executable), "ansible")
    with testbed.start() as servers, testbed.environment(servers):
        listed = subprocess.run(
            [f"{ansible}-inventory", "-i", script, "--list"], capture_output=True, text=True, timeout=60
        )
        assert listed.returncode == 0, listed.stderr
        inventory = json.loads(listed.stdout)
        assert "static-deployed" in inventory["pool_pool_a"]["hosts"]
        assert inventory["_meta"]["hostvars"]["static-deployed"]["ansible_host"] == "10.10.0.57"
        pinged = subprocess.run(
            [ansible, "all", "-i", script, "-m", "ping", "-c", "local"],
            env=ansible_environment(tmp_path),
            capture_output=True,
            text=True,
            timeout=120,
        )
        assert pinged.returncode == 0, pinged.stdout + pinged.stderr
        assert "static-deployed | SUCCESS" in pinged.stdout


@pytest.mark.long
def test_ansible_does_not_evaluate_annotations(tmp_path):
    pools, pool = "{{ 6 * 7 }}", "#jinja2:variable_start_string:'<',variable_end_string:'>'\n< 6 * 7 >"
    script = tmp_path / "machines.sh"
    script.write_text(f'#!/bin/sh\nexec "{sys.executable}" -m palette_maas inventory --status Allocated "$@"\n')
    script.chmod(0o700)
    ansible = [os.path.join(os.path.dirname(sys.executable), "ansible"), "node01", "-c", "local"]
    show = ["-m", "debug", "-a", json.dumps({"msg": "{{ machine_pools }} and {{ machine_pool }}"})]
    with testbed.start() as servers, testbed.environment(servers):
        assert run("maas", "machines", "allocate", "--hostname", "node01").returncode == 0
        annotation = f"palette-maas.node={pools}/{pool}/1"
        assert run("maas", "machine", "set-workload-annotations", "node01", annotation).returncode == 0
        inventories = [["-i", script]]
        for extension in ("json", "yaml"):
            variables = tmp_path / f"host.{extension}"
            variables.write_text(run("inventory", "--status", "Allocated", "--host", "node01", "-o", extension).stdout)
            inventories.append(["-i", "node01,", "-e", f"@{variables}"])
        for inventory in inventories:
            shown = subprocess.run([*ansible, *inventory, *show], capture_output=True, text=True, timeout=60)
            assert json.dumps(f"{pools} and {pool}") in shown.stdout, (inventory, shown.stdout, shown.stderr)


@pytest.mark.long
def test_the_playbook_reports_changed_when_something_changes(tmp_path):
    page = (Path(__file__).parents[2] / "docs/guide/ansible.md").read_text()
    files = {"palette-maas": f'#!/bin/sh\nexec "{sys.executable}" -m palette_maas "$@"\n'}
    files["machines.sh"] = '#!/bin/sh\nexec palette-maas inventory "$@"\n'
    files["zz.constructed.yaml"], files["site.yaml"] = re.findall(r"^```yaml\n(.*?)^```$", page, re.M | re.S)
    # Machines that came with the first play are known to the second.
    files["site.yaml"] += """
- hosts: cluster_lab:&image_ubuntu_noble
  gather_facts: false
  tasks: [{ansible.builtin.debug: {var: node_pool}}]
"""
    (tmp_path / "inventory").mkdir()
    for name, text in files.items():
        file = tmp_path / ("inventory" if name in ("machines.sh", "zz.constructed.yaml") else "") / name
        file.write_text(text)
        file.chmod(0o600 if name.endswith(".yaml") else 0o700)

    with testbed.start(virtual_time=True, healthy=True) as servers, testbed.environment(servers):
        environment = ansible_environment(tmp_path) | {"PATH": f"{tmp_path}:{os.environ['PATH']}"}
        options = {"cwd": tmp_path, "env": environment, "capture_output": True, "text": True, "timeout": 120}
        assert run("init", "cluster", "lab", cwd=tmp_path).returncode == 0
        playbook = [f"{os.path.dirname(sys.executable)}/ansible-playbook", "-i", "inventory", "site.yaml"]
        for arguments, changed, nodes in [(["--check"], 1, 0), ([], 1, 2), ([], 0, 2), (["--check"], 0, 2)]:
            played = subprocess.run([*playbook, *arguments], **options)
            assert played.returncode == 0, played.stdout + played.stderr
            assert re.search(rf"^localhost .*changed={changed} ", played.stdout, re.M), played.stdout
            assert played.stdout.count('"node_pool": ') == nodes, played.stdout
