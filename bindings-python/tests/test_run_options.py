"""Each option of `apply` has the same effect on one document and on a set, and an empty selection selects nothing."""

import inspect
from datetime import timedelta
from pathlib import Path

import pytest
from driver_methods import DOCUMENTS
from polling import RARE_POLLS
from run_options import APPROVED, CLUSTER, CLUSTER_CASES, POOLS, TOO_LARGE, UPGRADE

from palette_maas import Error, InvalidInputError, maas, palette, testbed
from palette_maas.driver import ClusterDocument, DocumentSet, Driver, GatewayDocument
from palette_maas.pools import PoolDriver, PoolsDocument

TESTED_BELOW = {"allow", "plan", "fail_fast", "ignore_windows", "manifest", "bootstrap_kubeconfig", "prune"}


@pytest.fixture
def driver(bed, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with testbed.environment(bed):
        yield Driver.from_env(maas_api_key=bed.maas_api_key, interval=600, timeout=3 * 3600)


@pytest.fixture(params=["document", "set"])
def wrap(request):
    def to_argument(fields, kind=ClusterDocument):
        document = kind.from_dict(fields)
        return DocumentSet([document]) if request.param == "set" else document

    return to_argument


def outcome(driver, argument, **options):
    try:
        driver.apply(argument, **options).result()
    except Error as error:
        return error.code
    return "ok"


def test_every_option_has_a_case():
    options = {name for kind in (Driver, PoolDriver) for name in list(inspect.signature(kind.apply).parameters)[2:]}
    # One document keeps every limit on concurrent documents.
    assert options == {*CLUSTER_CASES, *TESTED_BELOW, "concurrency"}


@pytest.mark.parametrize("option", CLUSTER_CASES)
def test_option_of_a_cluster(driver, wrap, option):
    fields, options, expected = CLUSTER_CASES[option]
    driver.apply(CLUSTER).result()
    assert outcome(driver, wrap(fields), **options) == expected


def test_plan_approves_or_raises_its_blocker(driver, wrap):
    driver.apply(CLUSTER).result()
    for fields, expected in [(TOO_LARGE, "E_CAPACITY"), (UPGRADE, "ok")]:
        assert outcome(driver, wrap(fields), plan=driver.preview(wrap(fields))) == expected


@pytest.mark.parametrize("option", ["agreed", "despite_blockers"])
@pytest.mark.parametrize("value", [True, None])
def test_unknown_option_fails_before_any_request(bed, driver, wrap, option, value):
    pool_driver = PoolDriver.from_env()
    cluster, pools = wrap(CLUSTER), wrap(POOLS, PoolsDocument)
    for method, argument in [
        (driver.apply, cluster),
        (driver.delete, cluster),
        (driver.service, "lab"),
        (driver.delete_gateway, "lab"),
        (driver.delete_profile, "lab@1.0.0"),
        (pool_driver.apply, pools),
        (pool_driver.delete, pools),
        (pool_driver.destroy, POOLS),
        (pool_driver.service, POOLS),
    ]:
        with pytest.raises(InvalidInputError, match=f"`{option}`"):
            method(argument, **{option: value}).result()
    assert bed.history() == []


def test_prune(driver, wrap):
    driver.apply(CLUSTER).result()
    palette.Client.from_env().cluster(CLUSTER["name"]).set_tags(["env:lab"])
    assert driver.preview(CLUSTER).not_managed == ["tags/env"]
    assert [driver.preview(wrap(CLUSTER), prune=it).has_changes for it in (False, True)] == [False, True]
    for prune, tags in [(False, ["env:lab"]), (True, [])]:
        assert outcome(driver, wrap(CLUSTER), prune=prune) == "ok"
        assert driver.describe(CLUSTER["name"]).tags == tags


def test_only_a_written_default_names_its_setting(driver, tmp_path):
    omitting = CLUSTER | {"control_plane": {key: CLUSTER["control_plane"][key] for key in ("size", "machines")}}
    driver.apply(omitting).result()
    palette.Client.from_env().cluster(CLUSTER["name"]).update_node_pool("control-plane", workers_on_control_plane=True)

    for written, has_changes in [({}, False), ({"allow_workloads": None}, False), ({"allow_workloads": False}, True)]:
        fields = omitting | {"control_plane": omitting["control_plane"] | written}
        (tmp_path / "cluster.yaml").write_text(ClusterDocument.from_dict(fields).to_yaml())
        for document in (fields, ClusterDocument.from_dict(fields), ClusterDocument.read(tmp_path / "cluster.yaml")):
            assert driver.preview(document).has_changes == has_changes, written


def test_blocked_difference_is_a_change(driver, wrap):
    driver.apply(CLUSTER).result()
    assert not driver.preview(wrap(CLUSTER)).has_changes
    assert driver.preview(wrap(CLUSTER | {"cluster_profile": {"name": "maas-infra", "version": "9.0.0"}})).has_changes


@pytest.mark.parametrize("is_saved", [False, True])
def test_fail_fast(bed, driver, wrap, is_saved):
    driver.apply(CLUSTER).result()
    plan = driver.preview(DocumentSet([ClusterDocument.from_dict(UPGRADE)]), fail_fast=True)
    bed.inject_fault(method="PATCH", path="*/profiles*", kind="trouble", trouble="failed_deployments", count=1)
    options = {"plan": plan} if is_saved else APPROVED | {"fail_fast": True}
    assert outcome(driver, wrap(UPGRADE), **options) == "FAILED_STATE"


def test_options_of_a_gateway(driver, wrap):
    gateway = wrap(DOCUMENTS["gateway"], GatewayDocument)
    with pytest.raises(Error, match="no-such-kubeconfig"):
        driver.apply(gateway, bootstrap_kubeconfig="no-such-kubeconfig").result()
    with driver.apply(gateway, manifest="own.yaml") as operation:
        assert any(Path("own.yaml").exists() for _event in operation)
        operation.result()


def test_options_of_machine_pools(bed, client, wrap):
    driver = PoolDriver(client, **RARE_POLLS)
    driver.apply(POOLS).result()
    window = {"start": f"{bed.clock.now() + timedelta(hours=12):%H:%M}", "duration_s": 60, "time_zone": "UTC"}
    pools = [POOLS["pools"][0] | {"image": "ubuntu/noble"}]
    document = wrap(POOLS | {"maintenance_windows": [window], "pools": pools}, PoolsDocument)
    assert outcome(driver, document, max_lost=0) == "TOO_MANY_LOST"
    assert outcome(driver, document) == "E_OUTSIDE_WINDOW"
    assert outcome(driver, document, ignore_windows=True, timeout=60) == "TIMEOUT"
    assert outcome(driver, document, ignore_windows=True) == "ok"


@pytest.mark.parametrize("empty", [[], ()])
def test_empty_selection_selects_nothing(client, empty):
    driver = PoolDriver(client, **RARE_POLLS)
    driver.apply(POOLS).result()
    assert len(driver.preview_service(POOLS, allow_power_cut=True).machines) == 1
    for selection in ({"machines": empty}, {"pools": empty}):
        preview = driver.preview_service(POOLS, allow_power_cut=True, **selection)
        assert (preview.machines, [it.code for it in preview.warnings]) == ([], ["W_NOTHING_SELECTED"])
        service = driver.service(POOLS, allow_power_cut=True, **selection)
        assert [event.problem.code for event in service if event.kind == "warning"] == ["W_NOTHING_SELECTED"]
        assert service.result().machines == []
    assert driver.repair(POOLS, machines=empty).result().machines == []
    for adopt in (driver.preview_adopt, driver.adopt):
        with pytest.raises(Error, match="no machines were selected"):
            adopt(POOLS, machines=empty)
    with pytest.raises(Error, match="INVALID_INPUT"):
        driver.disown(POOLS, empty)


@pytest.mark.parametrize("empty", [[], ()])
def test_empty_list_beside_a_filter_adopts_nothing(client, empty):
    machine = client.machines.allocate(pool="default", zone="zone-a")
    client.machine(machine).deploy(distro_series="jammy", wait=True)
    client.tags.create("storage")
    client.machine(machine).add_tag("storage")
    driver = PoolDriver(client)

    for selection in ({"tags": ["storage"]}, {"zone": "zone-a"}, {"resource_pool": "default"}):
        assert machine.hostname in str(driver.preview_adopt(POOLS, **selection))
        for adopt in (driver.preview_adopt, driver.adopt):
            with pytest.raises(InvalidInputError, match="no machines were selected"):
                adopt(POOLS, machines=empty, **selection)
    assert driver.list() == {}
    assert driver.adopt(POOLS, tags=["storage"]).machines == [machine.hostname]


def test_empty_selection_of_a_clusters_workers_warns_too(driver):
    workers = [{"name": "web", "size": 1, "machines": CLUSTER["control_plane"]["machines"]}]
    driver.apply(CLUSTER | {"workers": workers}).result()
    service = driver.service("lab", machines=[], allow_power_cut=True)
    assert "W_NOTHING_SELECTED" in [event.problem.code for event in service if event.kind == "warning"]
    assert service.result().machines == []


@pytest.mark.parametrize("method", ["service", "preview_service", "repair", "preview_repair", "adopt", "preview_adopt"])
def test_none_is_no_selection(client, method):
    with pytest.raises(Error, match="`machines`: expected a list of names, not None"):
        getattr(PoolDriver(client), method)(POOLS, machines=None)


def test_plan_of_a_stalled_upgrade_names_the_spare_and_the_nodes(client, driver):
    node = driver.apply(CLUSTER).result().look.nodes[0].name
    upgrade = driver.apply(UPGRADE, approve_repave=True, timeout=1200)
    next(event for event in upgrade if "approving the repave" in str(event))
    for machine in client.machines.list(status="Ready", pool="default"):
        client.machines.allocate(hostname=machine.hostname)
    with pytest.raises(Error, match="TIMEOUT"):
        upgrade.result()

    plan = str(driver.preview(UPGRADE))
    assert "waits for a spare machine" in plan
    assert f"still to replace: {node}" in plan


def test_fail_fast_ends_the_growth_of_a_pool_that_no_machine_joins(driver, wrap):
    pools = PoolDriver(maas.Client.from_env(), is_ready=lambda _: False, interval=600, timeout=12 * 3600)
    with pytest.raises(Error, match="3 successive attempts to add a node to pool"):
        pools.apply(wrap(POOLS, PoolsDocument), fail_fast=True).result()


@pytest.mark.usefixtures("driver")
def test_allow_lifts_only_its_own_risk(wrap):
    def pools(**fields):
        pool = {"name": "db", "size": 1, "image": "ubuntu/jammy", "machines": {"resource_pool": "pool-a"}}
        pool |= {"rolling_update": "contract_first", "same_machine": True}
        return wrap({"name": "lab", "pools": [pool | fields]}, PoolsDocument)

    pool_driver = PoolDriver.from_env(**RARE_POLLS)
    pool_driver.apply(pools(same_machine=False)).result()
    pool_driver.apply(pools(keep_disks=["sdb"])).result()
    for risks, expected in [([], "E_DATA_LOSS"), (["no_drain"], "E_DATA_LOSS"), (["data_loss"], "ok")]:
        assert outcome(pool_driver, pools(image="ubuntu/noble"), allow=risks) == expected
