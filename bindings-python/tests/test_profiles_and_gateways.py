"""Add-on profiles and gateway documents in the driver, and projects by name."""

import json

import palette_maas
import pytest
from polling import RARE_POLLS
from palette_maas import palette, testbed
from palette_maas.driver import AddonProfile, ClusterDocument, Driver, GatewayDocument, SecretVariable

MACHINES = {"resource_pool": "default", "min_cpu": 4, "min_memory_mib": 8192}
CLUSTER = {
    "name": "shop",
    "domain": "maas",
    "cluster_profile": {"name": "maas-infra"},
    "cloud_account": {"name": "maas", "gateway": "maas-gateway"},
    "control_plane": {"size": 1, "machines": MACHINES},
}


@pytest.fixture
def driver():
    with testbed.start(virtual_time=True, healthy=True) as servers, testbed.environment(servers):
        yield Driver.from_env(maas_api_key=servers.maas_api_key, **RARE_POLLS)


def test_addon_profile_with_a_secret_round_trips_through_describe(driver, monkeypatch):
    palette.Client.from_env().cluster_profiles.create(
        name="web",
        kind="add-on",
        cloud_type="all",
        packs=[{"name": "nginx", "tag": "1.13.1"}],
        variables=[{"name": "host"}, {"name": "token", "is_sensitive": True}],
        publish=True,
    )
    monkeypatch.setenv("WEB_TOKEN", "open sesame")
    document = ClusterDocument.from_dict(CLUSTER)
    document.addon_profiles.append(AddonProfile(name="web", variables={"host": "shop.test", "token": SecretVariable(env="WEB_TOKEN")}))
    driver.apply(document).result()
    described = driver.describe("shop")
    variables = described.addon_profiles[0].variables
    assert (variables["host"], variables["token"].env) == ("shop.test", "WEB_TOKEN")
    assert driver.preview(described).changes == []


def test_secret_in_the_cluster_profile_leaves_variables_as_strings():
    profile = {"name": "base", "variables": {"region": "west", "token": {"env": "TOKEN"}}}
    document = ClusterDocument.parse(json.dumps({**CLUSTER, "cluster_profile": profile}))
    assert document.cluster_profile.variables == {"region": "west"}
    assert ClusterDocument.parse(document.to_yaml()).cluster_profile.secret_variables["token"].env == "TOKEN"


def test_apply_installs_and_grows_a_gateway(driver, tmp_path):
    gateway = GatewayDocument.from_dict({"name": "pcg", "size": 1, "domain": "maas", "machines": {**MACHINES, "min_disk_gb": 65}})
    assert driver.preview(gateway).is_new
    installed = driver.apply(gateway, manifest=tmp_path / "manifest.yaml").result()
    assert str(installed).startswith("gateway pcg is running")
    gateway.size = 3
    assert "E_NAME_TAKEN" not in str(driver.preview(gateway))
    growing = driver.apply(gateway)
    assert not [event for event in growing if event.kind == "node" and event.state == "Gone"]
    assert growing.result().changes[0].fields == ["size 1 → 3"]


@pytest.mark.usefixtures("driver")
def test_project_name_works_in_paths_and_bodies():
    client = palette.Client.from_env()
    uid = client.projects.find("Default").metadata.uid
    client.projects.set_remediation("Default", is_disabled=True)
    settings = client.call("GET", f"/v1/projects/{uid}/preferences/clusterSettings")
    assert settings["nodesAutoRemediationSetting"]["disableNodesAutoRemediation"]
    profile = client.tenant().cluster_profile("maas-infra@1.0.0")
    copy = profile.copy(name="copy", scope="project", project_uid="Default")
    assert client.cluster_profile(copy).get().metadata.annotations["projectUid"] == uid
    with pytest.raises(palette_maas.NotFoundError):
        client.projects.set_remediation("nowhere", is_disabled=True)
    with pytest.raises(palette_maas.NotFoundError):
        profile.copy(name="other", scope="project", project_uid="nowhere")


@pytest.mark.usefixtures("driver")
def test_imported_profile_may_contain_surrogate_pairs():
    client = palette.Client.from_env()
    profile = json.loads(client.cluster_profile("maas-infra@1.0.0").export())
    profile["spec"]["template"]["packs"][0]["values"] += "# \U0001f680\n"
    uid = client.cluster_profiles.import_file(json.dumps(profile).encode(), publish=True)
    assert "\U0001f680" in client.cluster_profile(uid).get().spec.published.packs[0].values
