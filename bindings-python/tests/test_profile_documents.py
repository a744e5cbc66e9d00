"""Cluster profile documents and pack patches."""

from pathlib import Path

import pytest
from polling import RARE_POLLS

import palette_maas
from palette_maas import palette, testbed
from palette_maas.driver import ClusterDocument, Driver, PackOverride, ProfileDocument

EXAMPLES = Path(__file__).parents[2] / "examples"


@pytest.fixture
def driver():
    with testbed.start(virtual_time=True, healthy=True) as servers, testbed.environment(servers):
        yield Driver.from_env(maas_api_key=servers.maas_api_key, **RARE_POLLS)


def test_profile_document_is_applied_described_and_deleted(driver):
    profile = ProfileDocument.read(EXAMPLES / "profile.yaml")
    assert driver.check(profile).ok
    preview = driver.preview(profile)
    assert "charts.cilium.hubble.enabled: false → true" in str(preview)
    assert driver.apply(profile, plan=preview).result().is_new
    assert driver.describe_profile("base").packs[2].patch == profile.packs[2].patch
    assert driver.preview(dict(driver.describe(profile))).changes == []
    with pytest.raises(palette_maas.InvalidInputError, match="describes a cluster profile, not a cluster"):
        driver.abort(profile)
    deleted = driver.delete(profile, plan=driver.preview_delete(profile)).result()
    assert str(deleted) == "cluster profile base 1.0.0 was deleted"


def test_patch_keeps_none_and_values_stays_a_string(driver):
    cluster = ClusterDocument.read(EXAMPLES / "cluster.yaml")
    assert cluster.cluster_profile.packs[0].values_ == ""
    cluster.cluster_profile.packs = [PackOverride(name="cni-calico", patch={"pack": {"content": None}})]
    driver.apply(cluster).result()
    assert driver.describe(cluster.name, patches=True).cluster_profile.packs == cluster.cluster_profile.packs
    assert "vethMtu" in driver.describe(cluster.name).cluster_profile.packs[0].values_


def test_client_publishes_a_new_version_with_its_defaults(driver):
    client = palette.Client.from_env()
    profile = client.cluster_profile(client.cluster_profile("maas-infra@1.1.0").copy(name="base"))
    patch = {"kubeadmconfig": {"scheduler": None}}
    profile.update_pack("kubernetes", tag="1.34.1", patch=patch)
    profile.publish()
    pack = driver.describe_profile("project/base@1.1.0").packs[1]
    assert (pack.version, pack.patch) == ("1.34.1", patch)
