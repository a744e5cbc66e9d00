"""Machine pools and machines that version 0.1.0 deployed, or left in the middle of a change."""

from datetime import timedelta

import pytest
from stored_data import POLL_INTERVAL_S, document, fails_with, load

from palette_maas.pools import PoolDriver

HOUR_S = 3600


def hooked_driver(site, hook):
    """Returns a driver with one hook, and the time of the hook's first call for each hostname."""
    calls = {}

    def record(node):
        calls.setdefault(node.name, site.bed.clock.now())

    return PoolDriver(site.maas, interval=POLL_INTERVAL_S, **{hook: record}), calls


def test_unchanged_document_replaces_no_machine():
    with load("running-pools") as site:
        before = site.members()
        assert not site.pools.preview(document("pools")).has_changes

        site.pools.apply(document("pools")).result()
        assert site.members() == before and len(before) == 2


def test_deletion_by_name_erases_as_the_document_said():
    with load("running-pools") as site:
        site.bed.fill_disks("node21")
        site.pools.delete("lab").result()
        assert [disk["survived"] for disk in site.bed.disks("node21")] == [False, False]


@pytest.mark.parametrize("deleted_tags", [[], ["palette-maas-paused_lab", "palette-maas-sizes_lab"]])
def test_pause_and_size_stay_in_effect(deleted_tags):
    with load("pools-scaled-and-paused") as site:
        for tag in deleted_tags:
            site.send({"request": f"DELETE /MAAS/api/2.0/tags/{tag}/"})
        with fails_with("E_PAUSED"):
            site.pools.apply(document("pools")).result()
        assert len(site.members()) == 2

        site.pools.resume("lab")
        site.pools.apply(document("pools")).result()
        assert len(site.members()) == 3


def test_suspended_update_waits_until_it_is_resumed():
    with load("pools-suspended-update") as site:
        before = site.members()
        with site.record_writes() as writes, fails_with("E_FROZEN"):
            site.pools.apply(document("pools-edited")).result()
        assert "op=allocate" not in [write["query"] for write in writes]
        assert site.members() == before

        site.pools.resume("lab")
        assert site.pools.preview(document("pools-edited")).feasible


@pytest.mark.parametrize(
    ("recording", "is_allocated"), [("pools-removed-machine", False), ("pools-readmitted-machine", True)]
)
def test_removed_machine_is_avoided_until_it_is_readmitted(recording, is_allocated):
    with load(recording) as site:
        site.pools.scale("lab", 3)
        site.pools.apply(document("pools")).result()

        members = site.members()
        assert len(members) == 3 and ("node21" in members) == is_allocated


def test_interrupted_release_continues_after_its_lease():
    with load("pools-interrupted-release") as site:
        lease_end = site.bed.clock.now() + timedelta(minutes=5)
        driver, calls = hooked_driver(site, "before_release")
        driver.apply(document("pools-shrunk")).result()

        assert (list(calls), list(site.members())) == (["node22"], ["node21"])
        assert calls["node22"] >= lease_end


def test_cancelled_release_runs_after_deploy_again():
    with load("pools-cancelled-release") as site:
        before = site.members()
        driver, calls = hooked_driver(site, "after_deploy")
        driver.apply(document("pools")).result()

        assert (list(calls), site.members()) == (["node22"], before)


def test_reserved_address_is_freed_with_its_machine():
    with load("pools-reserved-address") as site:
        assert "10.10.0.252" in [address["ip"] for address in site.get("/MAAS/api/2.0/ipaddresses/")]
        site.maas.machine("node21").override_failed_testing()
        site.pools.delete("lab").result()
        assert "10.10.0.252" not in [address["ip"] for address in site.get("/MAAS/api/2.0/ipaddresses/")]


@pytest.mark.parametrize("recording", ["pools-interrupted-retirement", "pools-retirement-allocated"])
def test_interrupted_repair_marks_the_replaced_machine_broken(recording):
    with load(recording) as site:
        site.pools.repair(document("pools-repaired")).result()
        assert site.machine("node21").status_name == "Broken"


def test_machine_with_exposed_disks_stays_allocated():
    with load("pools-exposed-disks") as site:
        with fails_with("FORBIDDEN") as caught:
            site.pools.apply(document("pools-kept-disks")).result()

        assert "node21" in caught.value.message
        assert site.machine("node21").status_name == "Allocated"


def test_interrupted_maintenance_can_be_ended():
    with load("interrupted-maintenance") as site:
        site.pools.end_maintenance("node23")
        site.bed.clock.advance(HOUR_S)

        machine = site.machine("node23")
        assert machine.status_name == "Ready" and "maintenance" not in machine.tag_names


def test_batch_deployment_is_adoptable_unless_it_has_your_agent_name():
    with load("batch-deployment") as site:
        assert site.pools.preview_adopt(document("pools"), "web", ["node21"]).blockers == []
        blockers = site.pools.preview_adopt(document("pools"), "web", ["node22"]).blockers
        assert [blocker.code for blocker in blockers] == ["E_NOT_ADOPTABLE"]
