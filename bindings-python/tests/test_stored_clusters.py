"""Palette clusters and gateways that version 0.1.0 created, or left in the middle of a change."""

import json

import pytest
from stored_data import document, fails_with, load, read, run_cli, start

HOUR_S = 3600

pytestmark = pytest.mark.filterwarnings("ignore:the document includes `kubeadm_override`")


def assert_up_to_date(site, source):
    preview = site.driver.preview(source)
    assert preview.feasible and not preview.has_changes, preview
    # The first run writes the record of managed settings.
    with site.record_writes() as first:
        assert not site.driver.apply(source).result().changes
    assert all(write["path"].endswith("/metadata") for write in first), first
    with site.record_writes() as second:
        site.driver.apply(source).result()
    assert second == []


def own_keys(site, resource):
    return set(site.state()[resource]) - {"uid"}


def allocate_again(site, hostname):
    """Waits until Palette has released a machine, and deploys it for another purpose."""
    site.bed.clock.advance(HOUR_S)
    machine = site.maas.machines.allocate(hostname=hostname)
    site.maas.machine(machine).deploy(wait=True)


@pytest.mark.parametrize(
    ("recording", "name"),
    [
        ("running-cluster", "cluster"),
        ("running-cluster", "profile-base"),
        ("running-cluster", "profile-web"),
        ("running-small-cluster", "cluster-small"),
        ("skipped-update", "cluster-small-skipping"),
        ("stored-as", "cluster-small-addon"),
        ("stored-as-profile", "profile-web"),
        ("dropped-annotations", "cluster-small-addon"),
    ],
)
def test_unchanged_document_changes_nothing(recording, name):
    with load(recording) as site:
        assert_up_to_date(site, document(name))


def test_unchanged_gateway_document_changes_nothing():
    with load("running-gateway") as site:
        assert_up_to_date(site, site.gateway_document())


def test_described_cluster_changes_nothing():
    with load("running-cluster") as site:
        described = site.driver.describe("shop", patches=True)

        assert described.cluster_profile.secret_variables == document("cluster").cluster_profile.secret_variables
        assert_up_to_date(site, described)


def test_addon_profile_and_roles_that_the_document_drops_are_removed():
    edited = document("cluster")
    edited.addon_profiles, edited.role_bindings = [], edited.role_bindings[:1]

    with load("running-cluster") as site:
        before = site.nodes("shop")
        site.driver.apply(edited).result()

        described = site.driver.describe("shop")
        assert (described.addon_profiles, described.role_bindings) == ([], edited.role_bindings)
        assert site.nodes("shop") == before


def test_profile_update_is_merged_with_the_stored_baseline():
    patch = '{"charts": {"ingress-nginx": {"controller": {"host": "updated.lab.test"}}}}'

    with load("running-cluster") as site:
        for command in (
            ["cluster-profile", "update-pack", "web@2.1.0", "nginx", "--patch", patch, "--tenant"],
            ["cluster-profile", "publish", "web@2.1.0", "--tenant"],
            ["cluster", "apply-profile-updates", "shop"],
        ):
            result = run_cli("palette", *command)
            assert result.returncode == 0, result.stderr

        (addon,) = site.driver.describe("shop").addon_profiles
        (values,) = [pack["values"] for pack in addon.packs if pack.name == "nginx"]
    assert "updated.lab.test" in values and "replicaCount: 3" in values


@pytest.mark.parametrize("name", ["base", "web"])
def test_profile_document_keeps_its_digests(name):
    def digests(site):
        return site.palette.cluster_profile(name).get().metadata.annotations["palette-maas/document"]

    with load("running-cluster") as site:
        stored = digests(site)
    with start() as site:
        site.driver.apply(document(f"profile-{name}")).result()
        assert json.loads(digests(site)) == json.loads(stored)


def test_profile_in_use_tells_an_edit_from_a_change_in_the_registry():
    with load("running-cluster") as site:
        site.send({"request": "PUT /_testbed/palette", "json": {"rules": {"repushes_packs": True}}})
        edited = document("profile-base")
        assert site.driver.preview(edited).feasible

        edited.packs[1].append = None
        assert [blocker.code for blocker in site.driver.preview(edited).blockers] == ["E_UNSUPPORTED"]


def test_deletion_removes_the_account_that_was_created_for_the_cluster():
    with load("running-small-cluster") as site:
        site.driver.delete("edge").result()
        assert site.bed.leftovers() == []


@pytest.mark.parametrize("recording", ["interrupted-replace", "dropped-annotations-replace"])
def test_interrupted_replacement_resumes_and_keeps_the_machines_out(recording):
    with load(recording) as site:
        staying = {name: uid for name, uid in site.nodes("edge").items() if name != "node22"}
        assert site.machine("node22").pool.name.startswith("palette-maas-replacing_")

        # The record stands for the approval, and protects the successor of node21.
        result = site.driver.replace("edge", pool="workers", keep_out="failed DIMM").result()

        nodes = site.nodes("edge")
        assert result.kept_out == ["node22"]
        assert len(nodes) == 4 and staying.items() < nodes.items()
        for machine in map(site.machine, ["node21", "node22"]):
            assert (machine.status_name, machine.pool.name) == ("Broken", "pool-a")
        assert not [pool for pool in site.maas.resource_pools.list() if pool.name.startswith("palette-maas")]
        assert not [key for key in own_keys(site, "cluster edge") if "replacing" in key]


def test_interrupted_rollout_names_its_nodes_and_resumes():
    with load("interrupted-rollout") as site:
        before = site.nodes("edge")
        remaining = site.driver.preview(document("cluster-small-ntp")).remaining
        assert {(it.kind, it.state, it.id) for it in remaining} == {
            ("replace_node", "open", uid) for uid in before.values()
        }

        site.driver.apply(document("cluster-small-ntp")).result()
        after = site.nodes("edge")
        assert len(after) == 4 and set(after.values()).isdisjoint(before.values())
        assert own_keys(site, "cluster edge") == {"palette-maas/managed"}


def test_interrupted_change_of_pack_overrides_needs_no_second_approval():
    with load("interrupted-pack-update") as site:
        before = site.nodes("shop")
        site.driver.apply(document("cluster-edited")).result()

        assert {name for name, _ in before.items() - site.nodes("shop").items()} == {"node01"}
        assert_up_to_date(site, document("cluster-edited"))


def test_pool_that_skipped_an_update_is_replaced_once_it_stops_skipping():
    edited = document("cluster-small-skipping")
    edited.workers[1].skip_update = False

    with load("skipped-update") as site:
        before = site.nodes("edge")
        with fails_with("APPROVAL_NEEDED"):
            site.driver.apply(edited).result()

        site.driver.apply(edited, approve_repave=True).result()
        assert {name for name, _ in before.items() - site.nodes("edge").items()} == {"node11"}


def test_pool_that_another_client_stops_skipping_is_awaited():
    (update,) = [it for it in read("skipped-update")["requests"] if it["request"].endswith("/machinePools/extra")]
    update["json"]["poolConfig"]["skipK8sUpgrade"] = "disabled"

    with load("skipped-update") as site:
        assert site.driver.status("edge").remaining == []
        site.bed.clock.advance(24 * HOUR_S)
        site.send(update)
        assert [(it.kind, it.name) for it in site.driver.status("edge").remaining] == [("replace_node", "node11")]


def test_interrupted_pool_removal_waits_for_the_recorded_machine():
    with load("interrupted-pool-removal") as site:
        source = document("cluster-small-without-pool")
        remaining = site.driver.preview(source).remaining
        assert [(it.kind, it.name) for it in remaining] == [("release_machine", "node11")]

        site.driver.apply(source).result()
        assert site.machine("node11").status_name in ("Releasing", "Ready")
        assert own_keys(site, "cluster edge") == {"palette-maas/managed"}


def test_pool_removal_with_only_a_label_is_not_verified():
    with load("dropped-annotations-pool-removal") as site:
        site.bed.clock.advance(HOUR_S)
        result = site.driver.apply(document("cluster-small-addon-without-pool")).result()

        assert "W_RELEASE_UNVERIFIED" in [warning.code for warning in result.warnings]
        assert "palette-maas-releasing" not in own_keys(site, "cluster edge")


def test_interrupted_deletion_verifies_the_recorded_machines():
    with load("interrupted-deletion") as site:
        allocate_again(site, "node21")
        result = site.driver.delete(document("cluster-small")).result()

        assert {machine.hostname for machine in result.machines} >= {"node01", "node11", "node22"}
        assert result.leftovers == []
        assert "account maas-edge" not in site.state()
        assert site.machine("node21").status_name == "Deployed"


def test_interrupted_gateway_deletion_verifies_the_recorded_machine():
    with load("interrupted-gateway-deletion") as site:
        site.bed.clock.advance(HOUR_S)
        result = site.driver.delete_gateway("north").result()

        assert [machine.hostname for machine in result.machines] == ["node02"]
        assert site.bed.leftovers() == []
