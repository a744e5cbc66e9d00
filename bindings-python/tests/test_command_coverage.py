"""Each command of the CLI has a call in the Rust, Python and Node.js SDKs, or a stated reason."""

import re
import subprocess
import sys

import pytest
from test_operation_names import ROOT, node_operations, python_operations, rust_operations

from palette_maas.driver import Driver
from palette_maas.pools import PoolDriver

# The methods of the cluster driver and of the pool driver that do what a command does.
CLUSTER_CALLS = {
    "check": "check",
    "plan": "preview preview_delete",
    "apply": "apply",
    "scale": "scale preview_scale",
    "abort": "abort",
    "delete": "delete force_delete delete_profile",
    "status": "status nodes",
    "describe": "describe describe_gateway describe_profile",
    "kubeconfig": "kubeconfig",
    "service": "service preview_service",
    "repair": "repair preview_repair",
    "replace": "replace preview_replace",
    "gateway init": "gateway_wizard",
    "gateway status": "gateway_status",
    "gateway resize": "resize_gateway preview_resize_gateway",
    "gateway upgrade": "upgrade_gateway preview_upgrade_gateway",
    "gateway delete": "delete_gateway preview_delete_gateway",
}
POOL_CALLS = {
    "pools list": "list",
    "pools adopt": "adopt preview_adopt",
    "pools disown": "disown preview_disown",
    "pools remove": "remove",
    "pools readmit": "readmit",
    "pools scale": "scale",
    "pools maintenance": "begin_maintenance end_maintenance",
    "pools pause": "pause",
    "pools resume": "resume",
}
# The module that does what a command does, in Rust, Python and Node.js.
MODULES = {
    "manifests": ("cluster_api", "cluster_api.py", "cluster-api.ts"),
    "maas": ("maas", "maas", "maas.ts"),
    "palette": ("palette", "palette", "palette.ts"),
    "simulate": ("testbed", "testbed.py", "testbed.ts"),
}
REASONS = {
    "init": "writes a commented file for a person to edit; code builds a document from its fields",
    "inventory": "Ansible runs it as a process; code lists the machines with the MAAS client",
    "twin save": "writes a file once, which the simulator of every SDK then loads",
    "login": "prompts for keys; every SDK reads the saved login profiles",
    "logout": "belongs to `login`",
    "profiles": "belongs to `login`",
    "doctor": "a report for a person on the first day; code calls `check`",
    "completion": "serves only a shell",
}
GROUPS = ["gateway", "pools", "twin"]


def subcommands(*command):
    arguments = [sys.executable, "-m", "palette_maas", *command, "--help"]
    run = subprocess.run(arguments, capture_output=True, text=True, check=True)
    listing = re.split(r"^\w*\s?[Oo]ptions:", run.stdout, maxsplit=1, flags=re.MULTILINE)[0]
    names = re.findall(r"^  ([a-z-]+)  ", listing, re.MULTILINE)
    return {" ".join([*command, name]) for name in names if name != "help"}


def test_every_command_is_listed():
    commands = subcommands().difference(GROUPS).union(*map(subcommands, GROUPS))
    assert sorted(commands) == sorted([*CLUSTER_CALLS, *POOL_CALLS, *MODULES, *REASONS])


@pytest.mark.parametrize(
    ("calls", "driver", "rust", "node"),
    [
        (
            CLUSTER_CALLS,
            Driver,
            ["palette/driver.rs", "palette/profile_document/driver.rs", "driver_methods.rs"],
            "driver.ts",
        ),
        (POOL_CALLS, PoolDriver, ["pools/mod.rs"], "pools.ts"),
    ],
)
def test_every_language_has_the_calls(calls, driver, rust, node):
    needed = set(" ".join(calls.values()).split())
    assert needed - rust_operations(rust) == set()
    assert needed - python_operations(driver) == set()
    assert needed - node_operations(node, driver.__name__) == set()


@pytest.mark.parametrize(("rust", "python", "node"), MODULES.values())
def test_every_language_has_the_module(rust, python, node):
    assert re.search(rf"^pub (mod|use) .*\b{rust}\b", (ROOT / "palette-maas/src/lib.rs").read_text(), re.MULTILINE)
    assert (ROOT / "bindings-python/python/palette_maas" / python).exists()
    assert (ROOT / "bindings-node/ts" / node).exists()
