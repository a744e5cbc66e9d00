//! Fixture for profile tests. It changes Palette with raw requests, as the UI or another tool would.

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Node;
use lifecycle_driver::{AppliedCluster, ApplyOptions, Driver};
use palette_client::Client;
use sdk_transport::Error;
use serde_json::{Value, json};
use testbed::{Testbed, TestbedBuilder};

use super::request_history::write_summaries;
use super::simulated_time::{palette_client, palette_driver, testbed_builder};

pub(crate) const RANGES: &str =
    "pack:\n  podCIDR: 10.244.0.0/16\n  serviceClusterIpRange: 10.96.0.0/12\n";

/// The whole values of the simulator's Kubernetes 1.32 pack, followed by `more`.
pub(crate) fn whole_kubernetes_values(more: &str) -> String {
    let catalog =
        include_str!("../../../../simulated-servers/testbed/src/palette/catalog/kubernetes.yaml");
    let lines = catalog
        .split_inclusive('\n')
        .filter(|line| !line.contains("@since"));
    lines.collect::<String>().replace(" @before 1.33", "") + more
}

pub(crate) fn infra_packs(kubernetes_values: &str) -> Value {
    json!([
        {"name": "ubuntu-maas", "tag": "22.04"},
        {"name": "kubernetes", "tag": "1.32.8", "values": kubernetes_values},
        {"name": "cni-calico", "tag": "3.30.2"},
        {"name": "csi-rook-ceph-helm", "tag": "1.17.5"},
    ])
}

pub(crate) fn nginx(tag: &str) -> Value {
    json!([{"name": "nginx", "tag": tag, "values": "replicas: 1\n"}])
}

pub(crate) async fn call(palette: &Client, method: &str, path: &str, body: Value) -> Value {
    let body = Some(body).filter(|body| !body.is_null());
    palette
        .call(method.parse().unwrap(), path, &[], body)
        .await
        .unwrap()
}

/// Creates a draft of `name@version` with the variables `region` and `tier`, and the sensitive variable `token`.
pub(crate) async fn draft_profile(palette: &Client, profile: &str, packs: Value) -> String {
    let (name, version) = profile.split_once('@').unwrap();
    let (kind, cloud) = if packs[0]["name"] == "ubuntu-maas" {
        ("cluster", "maas")
    } else {
        ("add-on", "all")
    };
    let variables = json!([{"name": "region", "defaultValue": "north"}, {"name": "tier"}, {"name": "token", "isSensitive": true}]);
    let template = json!({"type": kind, "cloudType": cloud, "packs": packs});
    let body = json!({"metadata": {"name": name}, "spec": {"version": version, "variables": variables, "template": template}});
    call(palette, "POST", "/v1/clusterprofiles", body).await["uid"]
        .as_str()
        .unwrap()
        .to_owned()
}

pub(crate) async fn publish_profile(palette: &Client, profile: &str, packs: Value) -> String {
    let uid = draft_profile(palette, profile, packs).await;
    palette.cluster_profile(&uid).publish().await.unwrap();
    uid
}

/// Publishes the profiles and variables that the edits of the example document refer to.
pub(crate) async fn publish_example_profiles(testbed: &Testbed) {
    let project = palette_client(testbed);
    for (_, uid) in testbed.palette().profile_versions() {
        let variables =
            json!({"variables": [{"name": "region"}, {"name": "token", "isSensitive": true}]});
        call(
            &project.tenant(),
            "PATCH",
            &format!("/v1/clusterprofiles/{uid}/variables"),
            variables,
        )
        .await;
    }
    publish_profile(&project.tenant(), "ingress@1.0.0", nginx("1.13.1")).await;
}

/// An entry of `addon_profiles` that sets every field to a valid value.
pub(crate) fn example_addon(tag: &str) -> Value {
    json!([{
        "name": "ingress", "version": "1.0.0", "scope": "tenant", "variables": {"region": "east"},
        "packs": [{"name": "nginx", "tag": tag, "values": "replicas: 3\n"}],
    }])
}

pub(crate) struct ProfilesFixture {
    pub(crate) testbed: Testbed,
    pub(crate) driver: Driver,
    pub(crate) palette: Client,
    /// The document of the cluster `shop`, which tests edit.
    pub(crate) fields: Value,
}

impl ProfilesFixture {
    pub(crate) async fn start() -> Self {
        Self::start_with(testbed_builder().machines(30)).await
    }

    pub(crate) async fn start_with(builder: TestbedBuilder) -> Self {
        let testbed = builder.start().await.unwrap();
        let machines = json!({"resource_pool": "default", "min_cpu": 2, "min_memory_mib": 4096});
        let fields = json!({
            "name": "shop", "domain": "lab.test",
            "cluster_profile": {"name": "maas-infra", "version": "1.0.0"},
            "cloud_account": {"name": "maas-lab", "gateway": "maas-gateway"},
            "control_plane": {"size": 1, "machines": machines},
            "workers": [{"name": "workers", "size": 1, "machines": machines}],
        });
        Self {
            driver: palette_driver(&testbed),
            palette: palette_client(&testbed),
            testbed,
            fields,
        }
    }

    pub(crate) fn document(&self) -> ClusterDocument {
        ClusterDocument::read(&Node::from_json(&self.fields)).unwrap()
    }

    /// Applies the document. Afterwards, the request history contains only this run.
    pub(crate) async fn apply(&self) -> Result<AppliedCluster, Error> {
        self.apply_with(ApplyOptions::new()).await
    }

    pub(crate) async fn apply_with(&self, options: ApplyOptions) -> Result<AppliedCluster, Error> {
        self.testbed.history().clear();
        self.driver.apply(&self.document(), &options).await
    }

    /// Checks that `apply` only records what the document names, and then has nothing to write.
    pub(crate) async fn assert_only_recorded(&self) {
        assert_eq!(self.apply().await.unwrap().changes, []);
        let writes = write_summaries(&self.testbed);
        assert!(
            writes.iter().all(|it| it.ends_with("/metadata")),
            "{writes:?}"
        );
        self.assert_up_to_date().await;
    }

    /// Makes the cluster's present settings those of another client.
    pub(crate) async fn forget_managed_settings(&self) {
        let cluster = self.palette.cluster("shop");
        cluster
            .set_own_annotation("palette-maas/managed", Some("[]"))
            .await
            .unwrap();
    }

    pub(crate) async fn assert_up_to_date(&self) {
        assert_eq!(self.apply().await.unwrap().changes, []);
        assert_eq!(write_summaries(&self.testbed), [""; 0]);
    }

    /// Checks that `apply` fails with this text before any write.
    pub(crate) async fn assert_refused(&self, text: &str) {
        let error = self.apply().await.unwrap_err().to_string();
        assert!(error.contains(text), "{error}");
        assert_eq!(write_summaries(&self.testbed), [""; 0]);
    }

    pub(crate) async fn publish(&self, profile: &str, packs: Value) -> String {
        publish_profile(&self.palette, profile, packs).await
    }

    /// Edits a published profile without a new version, which leaves its clusters with a pending update.
    pub(crate) async fn edit_in_place(&self, uid: &str, packs: Value) {
        let profile = self.palette.cluster_profile(uid);
        let name = profile.get().await.unwrap().metadata.name;
        let body = json!({"metadata": {"name": name}, "spec": {"template": {"packs": packs}}});
        call(
            &self.palette,
            "PUT",
            &format!("/v1/clusterprofiles/{uid}"),
            body,
        )
        .await;
        profile.publish().await.unwrap();
    }

    /// Sends a request to a path below the cluster.
    pub(crate) async fn call(&self, method: &str, path: &str, body: Value) -> Value {
        let uid = self
            .palette
            .clusters()
            .find("shop")
            .await
            .unwrap()
            .metadata
            .uid;
        call(
            &self.palette,
            method,
            &format!("/v1/spectroclusters/{uid}{path}"),
            body,
        )
        .await
    }

    /// Switches on some of the simulator's rules.
    pub(crate) fn set_rules(&self, rules: Value) {
        self.testbed
            .palette()
            .set_rules(serde_json::from_value(rules).unwrap());
    }

    pub(crate) async fn plan(&self) -> String {
        self.driver
            .preview(&self.document())
            .await
            .unwrap()
            .to_string()
    }

    /// Returns the unmasked values that a cluster or a gateway has for a pack.
    pub(crate) fn pack_values(&self, cluster: &str, pack: &str) -> String {
        let cluster = self
            .testbed
            .palette()
            .clusters()
            .into_iter()
            .find(|it| it.name == cluster)
            .unwrap();
        let mut profiles = cluster.settings["profiles"].as_object().unwrap().values();
        profiles
            .find_map(|it| it["packs"][pack]["values"].as_str())
            .unwrap()
            .to_owned()
    }

    pub(crate) async fn attach(&self, profile: Value) {
        self.call("PATCH", "/profiles", json!({"profiles": [profile]}))
            .await;
    }

    /// Returns everything about the cluster's profiles, keyed by the names of profiles, packs and variables.
    pub(crate) async fn profiles(&self) -> Value {
        let items = |list: &Value| list.as_array().cloned().unwrap_or_default();
        let name = |item: &Value| item["name"].as_str().unwrap().to_owned();
        let by_name = |list: &Value, field: &str| {
            Value::from_iter(items(list).iter().map(|it| (name(it), it[field].clone())))
        };
        let variables = items(&self.call("GET", "/variables", Value::Null).await);
        let updates = items(&self.call("GET", "/profileUpdates", Value::Null).await["profiles"]);
        let profiles = self
            .call("GET", "/profiles/packs/manifests", Value::Null)
            .await;
        let profiles = items(&profiles["profiles"]).into_iter().map(|profile| {
            let uid = &profile["metadata"]["uid"];
            let packs = items(&profile["spec"]["packs"]).into_iter().map(|pack| {
                let pack = &pack["spec"];
                let manifests = by_name(&pack["manifests"], "content");
                (name(pack), json!({"tag": pack["version"], "values": pack["values"], "manifests": manifests}))
            });
            let own = variables.iter().find(|it| it["profileUid"] == *uid).unwrap();
            let state = json!({
                "uid": uid, "packs": Value::from_iter(packs), "variables": by_name(&own["variables"], "value"),
                "has_update": updates.iter().any(|it| it["uid"] == *uid),
            });
            (name(&profile["metadata"]), state)
        });
        profiles.collect()
    }
}

#[track_caller]
pub(crate) fn assert_contains(text: impl std::fmt::Display, parts: &[&str]) {
    let text = text.to_string();
    for part in parts {
        assert!(text.contains(part), "`{part}` is missing from:\n{text}");
    }
}

/// Returns the document of a gateway called `north`, with these additional fields.
pub(crate) fn gateway_with(mut fields: Value) -> lifecycle_core::spec::GatewayDocument {
    (fields["name"], fields["domain"], fields["size"]) =
        ("north".into(), "lab.test".into(), 1.into());
    fields["machines"] = json!({"resource_pool": "default", "min_cpu": 4, "min_memory_mib": 8192, "min_disk_gb": 65});
    serde_json::from_value(fields).unwrap()
}
