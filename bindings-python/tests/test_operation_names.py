"""The drivers have the same operations in Rust, Python and Node."""

import re
from pathlib import Path

import pytest

from palette_maas.driver import AsyncDriver, Driver
from palette_maas.pools import AsyncPoolDriver, PoolDriver

ROOT = Path(__file__).parents[2]

# The operations that only some languages have, and why.
DIFFERENCES = {
    "Driver": [
        ("rust", "gateway_question", "the other languages call it from `gateway_wizard`"),
        ("rust", "check_profile preview_profile apply_profile preview_delete_profile", "the other languages pass a profile document to the usual calls"),
        ("rust", "describe_with_patches", "the other languages pass `patches` to `describe`"),
        ("rust", "workers", "the other languages pass hooks to `service` and `repair`"),
        (
            "rust",
            "preview_abort follow follow_gateway describe_for_cluster_api profile_options place_of describe_plan has_nodes_in_region",
            "building blocks of CLI commands",
        ),
    ],
    "PoolDriver": [
        ("rust", "follow check_name status_with_checks servers_around", "building blocks of CLI commands"),
    ],
}
CONSTRUCTORS = {"constructor", "from_env", "cluster_api", "for_gateway"}


def rust_operations(files):
    text = "".join((ROOT / "lifecycle-driver/src" / file).read_text() for file in files)
    return set(re.findall(r"pub (?:async )?fn (\w+)(?:<[^(]*>)?\(\s*&(?:'a )?self", text))


def python_operations(driver):
    return {name for name in dir(driver) if not name.startswith("_")}


def node_operations(file, name):
    generated = "pool-methods.ts" if name == "PoolDriver" else "driver-methods.ts"
    text = "".join((ROOT / "bindings-node/ts" / it).read_text() for it in [file, generated])
    body = "".join(re.findall(rf"^export (?:abstract )?class {name}(?:Methods)? .*?^}}", text, re.MULTILINE | re.DOTALL))
    return {re.sub("(?=[A-Z])", "_", method).lower() for method in re.findall(r"^  (?:async )?(\w+)\(", body, re.MULTILINE)}


@pytest.mark.parametrize(
    ("driver", "async_driver", "rust", "node"),
    [(Driver, AsyncDriver, ["palette/driver.rs", "palette/profile_document/driver.rs", "driver_methods.rs"], "driver.ts"), (PoolDriver, AsyncPoolDriver, ["pools/mod.rs"], "pools.ts")],
)
def test_operations_differ_only_as_listed(driver, async_driver, rust, node):
    assert python_operations(driver) == python_operations(async_driver)
    operations = {"rust": rust_operations(rust), "python": python_operations(driver), "node": node_operations(node, driver.__name__)}
    partial = set.union(*operations.values()) - set.intersection(*operations.values()) - CONSTRUCTORS
    found = {name: " ".join(language for language in operations if name in operations[language]) for name in partial}
    assert found == {name: languages for languages, names, _ in DIFFERENCES[driver.__name__] for name in names.split()}
