"""The rules that hold for the whole package, each checked against every declaration."""

import enum
import importlib
import inspect
import pkgutil
import subprocess
import sys
import typing
from pathlib import Path

import pytest
from polling import RARE_POLLS

import palette_maas
from palette_maas import driver, enums, errors, lifecycle, lifecycle_types, maas, palette, pools, testbed

ROOT = Path(__file__).parents[2]
NAMES = [it.name for it in pkgutil.walk_packages(palette_maas.__path__, "palette_maas.") if "._" not in it.name]
MODULES = [palette_maas, *map(importlib.import_module, NAMES)]


def members(module):
    return [getattr(module, name) for name in dir(module)]


def classes(*modules):
    return [it for module in modules for it in members(module) if inspect.isclass(it)]


def methods(owner):
    return {name: it for name, it in inspect.getmembers(owner, inspect.isfunction) if not name.startswith("_")}


def parts(hint):
    return [typing.get_origin(hint) or hint, *(it for inner in typing.get_args(hint) for it in parts(inner))]


def field_types(model, name):
    return parts(typing.get_type_hints(getattr(model, name).fget)["return"]) if hasattr(model, name) else []


def test_every_palette_resource_has_the_flat_values():
    resources = [it for it in classes(palette) if hasattr(it, "metadata")]
    assert len(resources) > 50

    metadata = {"name": "n", "uid": "u", "creationTimestamp": "2026-01-02T03:04:05Z", "labels": {"env": "prod"}}
    for model in resources:
        resource = model.from_dict({"metadata": metadata, "status": {"state": "Pending"}})
        assert (resource.name, resource.uid, resource.created_at.year) == ("n", "u", 2026), model
        if hasattr(resource.metadata, "labels"):
            assert resource.tags == ["env:prod"], model
        if any(hasattr(it, "state") for it in field_types(model, "status")):
            assert resource.state == "Pending", model


def test_every_version_that_is_a_counter_leads_to_the_profile_version():
    counters = [it for it in classes(palette) if hasattr(it, "from_dict") and int in field_types(it, "version")]
    assert counters
    assert all("profile_version" in it.version.__doc__ for it in counters)


def test_every_call_with_credentials_also_takes_them_directly():
    calls = [inspect.signature(it).parameters for owner in classes(palette) for it in methods(owner).values()]
    calls = [it for it in calls if "MaasCredentials" in str(it.get("credentials"))]
    assert calls
    assert all({"endpoint", "api_key"} <= it.keys() and it["credentials"].default is None for it in calls)


def test_every_result_has_to_dict():
    owners = [lifecycle, *classes(maas, palette), driver.Driver, pools.PoolDriver]
    hints = [typing.get_type_hints(it).get("return") for owner in owners for it in methods(owner).values()]
    results = {
        it for hint in hints for it in parts(hint) if inspect.isclass(it) and it.__module__.startswith("palette_maas")
    }
    containers = {palette_maas.List, palette_maas.Pages, palette_maas.AsyncPages, palette_maas.Secret, driver.Operation}
    # Handles are not results, and a `TypedDict` is a plain dict that serves as the input of another call.
    results = {it for it in results - containers if not hasattr(it, "_client") and not hasattr(it, "__total__")}

    assert len(results) > 150
    assert [it for it in results if not hasattr(it, "to_dict")] == []
    assert type(lifecycle.plan_rollout(1).to_dict()["steps"][0]) is dict


def test_every_set_of_values_has_a_string_enum():
    assert all(issubclass(it, str) and issubclass(it, enum.Enum) for it in classes(enums))
    sets = [set(it) for it in classes(enums)]
    for module in (maas, palette, lifecycle_types):
        # `NodeStatusName` and the like only add the API's spellings for arguments.
        for name in (
            it for it in dir(module) if not (it.endswith("Name") and hasattr(module, it.removesuffix("Name")))
        ):
            alias = getattr(module, name)
            values = {it for it in parts(alias) if isinstance(it, str)}
            assert len(values) < 2 or any(values <= it for it in sets), name


def test_enum_members_behave_as_their_strings_and_aliases_keep_their_meaning():
    state = enums.ClusterState.DELETING
    assert (state, str(state), f"{state:>9}", {"Deleting": 1}[state]) == ("Deleting", "Deleting", " Deleting", 1)
    assert palette.ClusterState.DELETING is state
    assert "Deleting" in typing.get_args(palette.ClusterState)
    assert lifecycle.plan_rollout(5, strategy=enums.RolloutStrategy.CONTRACT_FIRST).total_peak_machines == 5
    assert lifecycle.can_delete(enums.ClusterState.PROVISIONING).action == enums.DeleteAction.ABORT


@pytest.mark.parametrize("module", MODULES, ids=lambda it: it.__name__)
def test_dir_shows_no_import(module):
    for name in dir(module):
        value = getattr(module, name)
        if inspect.ismodule(value):
            assert value.__name__.startswith(module.__name__)
        elif inspect.isclass(value) and value is not str and not typing.get_origin(value):
            assert value.__module__.startswith("palette_maas"), name
            assert value.__name__.endswith(name), name
        assert not isinstance(value, typing.TypeVar)


def test_overlapping_methods_point_to_the_taught_one():
    for method in (palette.ClusterHandle.summary, palette.ClusterHandle.overview):
        assert "`ClusterHandle.get`" in method.__doc__
    for handle in (palette.ClusterHandle, palette.GatewayHandle, palette.ClusterProfileHandle):
        assert "driver's" in handle.delete.__doc__.split("\n\n")[0]


def test_lists_filter_by_name_state_and_tags_and_leftovers_have_commands(bed):
    document = driver.ClusterDocument.read(ROOT / "examples/cluster.yaml")
    document.tags = ["env:prod", "gpu"]
    with testbed.environment(bed):
        clusters = driver.Driver.from_env(maas_api_key=bed.maas_api_key, **RARE_POLLS)
        client = palette.Client.from_env()
        clusters.apply(document).result()
        client.cloud_accounts.create(
            name="NORTH",
            gateway_uid="maas-gateway",
            labels={"site": "n"},
            endpoint=bed.maas_url,
            api_key=bed.maas_api_key,
        )

        for collection in (client.clusters, client.cluster_profiles, client.gateways, client.cloud_accounts):
            for resource in collection.list():
                for name in (it for it in ("name", "state", "tags") if hasattr(resource, it)):
                    assert list(collection.list(**{name: "no-such-value"})) == []
                    if value := getattr(resource, name):
                        assert resource.uid in [it.uid for it in collection.list(**{name: value})]
        assert list(client.clusters.list(tags=["gpu", "env:dev"])) == []
        assert list(client.cloud_accounts.list(tags=["site:n", "gpu"])) == []

        handle = client.cluster(document.name)
        assert {it.name: it.pool for it in handle.nodes()} == {it.name: it.pool for it in clusters.nodes(document)}
        assert handle.profiles()[0].profile_version == document.cluster_profile.version
        assert handle.get().deleted_at is None

        (leftover,) = clusters.delete(document).result().dns_names
        subprocess.run([sys.executable, "-m", "palette_maas", *leftover.command.split()[1:]], check=True)
        assert leftover.resource.name not in [it.fqdn for it in maas.Client.from_env().dns_resources.list()]
        (deleted,) = client.clusters.list(state=enums.ClusterState.DELETED)
        assert deleted.deleted_at > deleted.created_at


def test_cloud_account_needs_an_endpoint_and_a_key():
    with pytest.raises(errors.InvalidInputError, match="`api_key` is required"):
        palette.Client("http://127.0.0.1:1", "key").cloud_accounts.create(name="lab", endpoint="http://127.0.0.1:1")


def test_rollout_includes_a_control_plane():
    whole, workers = lifecycle.plan_rollout(12, control_plane=3), lifecycle.plan_rollout(12)
    assert whole.feasible
    assert whole.total_min_available == 15
    assert whole.duration > workers.duration
    with pytest.raises(errors.InvalidInputError, match="`control_plane`"):
        lifecycle.plan_rollout(12, control_plane=2)


def test_machine_has_its_serial_number(bed, client):
    bed.set_serial("node02", "SN-1")
    assert client.machines.find("node02").serial_number == "SN-1"


def test_gateway_check_reads_the_bootstrap_kubeconfig(bed, tmp_path):
    gateway = {
        "name": "pcg",
        "size": 1,
        "domain": "maas",
        "machines": {"resource_pool": "default", "min_cpu": 4, "min_memory_mib": 8192},
    }
    missing = tmp_path / "missing.kubeconfig"
    with testbed.environment(bed):
        assert missing.name in str(driver.Driver.from_env(bootstrap_kubeconfig=missing).check(gateway))
        with pytest.raises(errors.Error, match=missing.name):
            driver.Driver.from_env(maas_api_key=bed.maas_api_key).apply(gateway, bootstrap_kubeconfig=missing).result()
