"""The plans that version 0.1.0 saved are accepted, do what they showed, and allow nothing else."""

import json
from contextlib import contextmanager

import pytest
from stored_data import (
    FIXTURES,
    POLL_INTERVAL_S,
    agreements,
    checksum,
    document,
    document_path,
    fails_with,
    load,
    read,
    run_cli,
    start,
)

from palette_maas import maas
from palette_maas.driver import DocumentSet, Driver

SET = ["profile-base", "profile-web", "cluster", "pools"]
DELETED_SET = ["cluster", "profile-base", "profile-web"]
POOLS_SERVICE = {"tests": ["memtester"], "between": 600, "allow_power_cut": True}
CLUSTER_SERVICE = {"pools": ["workers"], "allow_power_cut": True}
REPLACEMENT = {"nodes": ["node21"], "keep_out": "failed DIMM"}


def document_set(names):
    return DocumentSet([document(name) for name in names])


def without_maas(site):
    return Driver(None, site.palette, without_maas=True, interval=POLL_INTERVAL_S)


def as_user(site):
    return Driver(maas.Client(site.bed.maas_url, site.bed.maas_user_api_key, clock=site.bed.clock), site.palette)


def preview_upgrade(site):
    site.bed.offer_gateway_upgrade()
    return site.driver.preview_upgrade_gateway("north")


PREVIEWS = {
    "set": lambda site: site.driver.preview(document_set(SET), fail_fast=True),
    "set-delete": lambda site: site.driver.preview_delete(document_set(DELETED_SET)),
    "pack-overrides": lambda site: site.driver.preview(document("cluster-edited"), prune=True),
    "empty-overrides": lambda site: site.driver.preview(document("cluster-empty-overrides")),
    "unchecked": lambda site: as_user(site).preview_delete("edge"),
    "without-maas": lambda site: without_maas(site).preview(document("cluster-small-ntp")),
    "service-cluster": lambda site: site.driver.preview_service("edge", allow=["replacement"], **CLUSTER_SERVICE),
    "replace": lambda site: site.driver.preview_replace("edge", **REPLACEMENT),
    "scale": lambda site: site.driver.preview_scale("edge", 1, "workers"),
    "gateway": lambda site: site.driver.preview(document("gateway-edited")),
    "gateway-upgrade": preview_upgrade,
    "gateway-resize": lambda site: site.driver.preview_resize_gateway("north", 3),
    "gateway-delete": lambda site: site.driver.preview_delete_gateway("north"),
    "pools": lambda site: site.pools.preview(document("pools-edited")),
    "pools-delete": lambda site: site.pools.preview_delete(document("pools")),
    "pools-service": lambda site: site.pools.preview_service(document("pools"), **POOLS_SERVICE),
}


@pytest.fixture
def load_plan(tmp_path):
    """Returns a context manager that yields the simulator that a plan was made for, and the plan's file."""

    @contextmanager
    def load_plan(name):
        stored = read(f"saved-plan-{name}")
        with load(stored["follows"]) if "follows" in stored else start() as site:
            yield site, site.move_plan(stored["plan"], tmp_path / "plan.json")

    return load_plan


def replaced(before, after):
    return {name for name, identity in before.items() if after.get(name) != identity}


def gateway_nodes(site):
    return {node.name: node.uid for node in site.driver.gateway_status("north").nodes}


def requested_machines(site, writes, operation):
    system_ids = [write["path"].split("/")[-2] for write in writes if write["query"] == f"op={operation}"]
    return [site.machine(system_id).hostname for system_id in system_ids]


def test_every_stored_plan_is_tested():
    assert {path.stem for path in FIXTURES.glob("saved-plan-*")} == {f"saved-plan-{name}" for name in PREVIEWS}


# A new plan refuses the documents of these two. The tests that apply them show that their digests are unchanged.
@pytest.mark.parametrize("name", [name for name in PREVIEWS if name not in {"set", "empty-overrides"}])
def test_new_plan_has_the_stored_digests_and_checksum(name, load_plan, tmp_path):
    with load_plan(name) as (site, plan):
        PREVIEWS[name](site).save(tmp_path / "new.json")

    stored, new = (agreements(json.loads(path.read_text("utf-8"))) for path in (plan, tmp_path / "new.json"))
    for stored_plan, new_plan in zip(stored, new, strict=True):
        # The checksum covers this field too.
        if "prune" in new_plan:
            assert new_plan.pop("prune") == (name == "pack-overrides")
            del stored_plan["id"], new_plan["id"]
        if name == "service-cluster":
            assert new_plan.pop("allow") == ["replacement"]
            del stored_plan["id"], new_plan["id"]
        # The key's evidence rules out the other protections.
        if name == "unchecked":
            assert new_plan["settings"].pop("unchecked") == "locks"
            del stored_plan["settings"]["unchecked"], stored_plan["id"], new_plan["id"]
    assert new == stored


def test_set_plan_creates_its_documents(load_plan):
    with load_plan("set") as (site, plan):
        site.driver.apply(document_set(SET), plan=plan).result()

        assert (len(site.nodes("shop")), len(site.members())) == (3, 2)
        assert not site.driver.preview(document_set(SET)).has_changes


def test_set_plan_deletes_its_documents_from_the_cli(load_plan):
    with load_plan("set-delete") as (site, plan):
        deletion = run_cli("delete", *map(document_path, DELETED_SET), "--plan", plan)

        assert deletion.returncode == 0, deletion.stderr
        assert site.bed.leftovers() == []


def test_plan_changes_pack_overrides_and_replaces_no_other_node(load_plan):
    with load_plan("pack-overrides") as (site, plan):
        before = site.nodes("shop")
        update = run_cli("apply", document_path("cluster-edited"), "--plan", plan)

        assert update.returncode == 0, update.stderr
        # The plan also allows node21, but the simulator keeps nodes after an edit of `kubeadm_override`.
        assert replaced(before, site.nodes("shop")) == {"node01"}
        assert not site.driver.preview(document("cluster-edited")).has_changes


@pytest.mark.parametrize(
    ("field", "value"),
    [("tag", None), ("values", "pack: {}"), ("presets", []), ("patch", {"pack": {"a": 1}}), ("append", None)],
)
def test_plan_is_bound_to_each_field_of_a_pack_override(load_plan, field, value):
    edited = document("cluster-edited").to_dict()
    edited["cluster_profile"]["packs"][1][field] = value

    with load_plan("pack-overrides") as (site, plan), site.record_writes() as writes:
        with fails_with("INVALID_INPUT") as caught:
            site.driver.apply(edited, plan=plan).result()
        assert "plan" in caught.value.message
    assert writes == []


def test_plan_does_not_overwrite_a_pack_value_that_has_changed_since(load_plan):
    other = document("cluster")
    other.cluster_profile.packs[1].patch["charts"]["cilium"]["MTU"] = 7000

    with load_plan("pack-overrides") as (site, plan):
        site.driver.apply(other).result()
        with site.record_writes() as writes, fails_with("PLAN_CHANGED") as caught:
            site.driver.apply(document("cluster-edited"), plan=plan).result()

    assert "charts.cilium.MTU" in str(caught.value)
    assert writes == []


def test_plan_does_not_allow_a_setting_that_it_omits(load_plan):
    other = document("cluster")
    other.time_zone = "Europe/Paris"

    with load_plan("pack-overrides") as (site, plan):
        site.driver.apply(other).result()
        with site.record_writes() as writes, fails_with("PLAN_CHANGED") as caught:
            site.driver.apply(document("cluster-edited"), plan=plan).result()

    assert "time_zone" in str(caught.value)
    assert writes == []


@pytest.mark.parametrize("field", ["settings", "earlier_values"])
def test_checksum_covers_the_settings(load_plan, field):
    with load_plan("scale") as (site, plan):
        edited = json.loads(plan.read_text("utf-8"))
        agreement = edited["agreement"]
        agreement[field]["description"] = agreement[field]["pools/workers/size"]
        assert agreement["id"] != checksum(agreement)

        with fails_with("INVALID_INPUT"):
            site.driver.scale("edge", 1, "workers", plan=edited).result()
        assert len(site.nodes("edge")) == 4


def test_plan_with_empty_overrides_creates_its_cluster(load_plan):
    with load_plan("empty-overrides") as (site, plan):
        site.driver.apply(document("cluster-empty-overrides"), plan=plan).result()
        assert len(site.nodes("edge")) == 1


@pytest.mark.parametrize("driver_of", [as_user, lambda site: site.driver], ids=["user", "admin"])
def test_deletion_plan_with_skipped_checks_deletes_its_cluster(load_plan, driver_of):
    with load_plan("unchecked") as (site, plan):
        driver_of(site).delete("edge", plan=plan).result()

        site.bed.clock.advance(3600)
        assert site.bed.leftovers() == []


def test_plan_without_maas_replaces_all_nodes(load_plan):
    with load_plan("without-maas") as (site, plan):
        before = site.nodes("edge")
        without_maas(site).apply(document("cluster-small-ntp"), plan=plan).result()

        assert replaced(before, site.nodes("edge")) == set(before)
        assert site.driver.describe("edge").ntp_servers == ["ntp.lab.test"]


def test_service_plan_restarts_the_workers_that_it_names(load_plan):
    with load_plan("service-cluster") as (site, plan):
        with fails_with("E_REPLACEMENT"):
            site.driver.service("edge", plan=plan, **CLUSTER_SERVICE).result()
        with site.record_writes() as writes:
            site.driver.service("edge", plan=plan, allow=["replacement"], **CLUSTER_SERVICE).result()
        assert requested_machines(site, writes, "power_off") == ["node21", "node22"]


def test_replacement_plan_keeps_its_machine_out(load_plan):
    with load_plan("replace") as (site, plan):
        before = site.nodes("edge")
        site.driver.replace("edge", plan=plan, **REPLACEMENT).result()

        assert replaced(before, site.nodes("edge")) == {"node21"}
        assert site.machine("node21").status_name == "Broken"


def test_scale_plan_removes_one_worker(load_plan):
    with load_plan("scale") as (site, plan):
        site.driver.scale("edge", 1, "workers", plan=plan).result()
        assert sorted(node.pool for node in site.driver.nodes("edge")) == ["control-plane", "extra", "workers"]


@pytest.mark.filterwarnings("ignore:the document omits the proxy's password")
def test_gateway_plan_changes_the_ntp_servers(load_plan):
    with load_plan("gateway") as (site, plan):
        before = gateway_nodes(site)
        site.driver.apply(document("gateway-edited"), plan=plan).result()

        assert replaced(before, gateway_nodes(site)) == {"node02"}
        assert site.driver.describe_gateway("north").ntp_servers == ["time.lab.test"]


def test_upgrade_plan_replaces_the_gateway_node_and_keeps_its_overrides(load_plan):
    with load_plan("gateway-upgrade") as (site, plan):
        before = gateway_nodes(site)
        site.bed.offer_gateway_upgrade()
        site.driver.upgrade_gateway("north", plan=plan).result()

        assert replaced(before, gateway_nodes(site)) == {"node02"}
        assert not site.driver.preview(site.gateway_document()).has_changes


def test_resize_plan_adds_two_gateway_nodes(load_plan):
    with load_plan("gateway-resize") as (site, plan):
        before = gateway_nodes(site)
        site.driver.resize_gateway("north", 3, plan=plan).result()

        after = gateway_nodes(site)
        assert (len(after), replaced(before, after)) == (3, set())


def test_deletion_plan_removes_the_gateway(load_plan):
    with load_plan("gateway-delete") as (site, plan):
        site.driver.delete_gateway("north", plan=plan).result()
        assert site.bed.leftovers() == []


def test_pools_plan_deploys_the_machines_that_it_prefers(load_plan):
    with load_plan("pools") as (site, plan):
        site.pools.apply(document("pools-edited"), plan=plan).result()

        images = {name: site.machine(name).distro_series for name in site.members()}
        assert images == {"node22": "noble", "node23": "noble"}


def test_pools_plan_is_bound_to_the_size_of_a_scalable_pool(load_plan):
    smaller = document("pools-edited")
    smaller.pools[0].size = 1

    with load_plan("pools") as (site, plan), site.record_writes() as writes, fails_with("INVALID_INPUT"):
        site.pools.apply(smaller, plan=plan).result()
    assert writes == []


def test_pools_deletion_plan_erases_the_disks(load_plan):
    with load_plan("pools-delete") as (site, plan):
        site.bed.fill_disks("node21")
        site.pools.delete(document("pools"), plan=plan).result()

        assert site.members() == {}
        assert [disk["survived"] for disk in site.bed.disks("node21")] == [False, False]


def test_pools_service_plan_tests_the_machines_that_it_names(load_plan):
    with load_plan("pools-service") as (site, plan):
        with site.record_writes() as writes:
            site.pools.service(document("pools"), plan=plan, **POOLS_SERVICE).result()
        assert requested_machines(site, writes, "test") == ["node21", "node22"]
