//! Promise 6: a named blocker exists, an applied cluster or gateway matches its document, and nothing is leaked.

use lifecycle_driver::TOO_MANY_LOST;
use sdk_transport::Error;
use serde_json::Value;
use testbed::palette::ClusterSummary;

use super::Checker;
use super::outcomes::is_settled;
use crate::clusters::documents::{ACCOUNT, Subject, any_machine};

/// Returns the node pools of a document. A gateway document has the fields of its only pool at the top level.
fn pools_of(document: &Value) -> impl Iterator<Item = &Value> {
    let workers = document["workers"].as_array().into_iter().flatten();
    workers.chain([document.get("control_plane").unwrap_or(document)])
}

pub(crate) fn control_plane_of(cluster: &ClusterSummary) -> &Value {
    let mut pools = cluster.settings["pools"].as_object().unwrap().values();
    pools
        .find(|it| it["config"]["isControlPlane"] == true)
        .unwrap()
}

fn list(value: &Value) -> Vec<Value> {
    value.as_array().cloned().unwrap_or_default()
}

impl Checker {
    pub(crate) fn check_last_plan_was_empty(&self) {
        match &self.last_plan {
            Some(plan) if plan.feasible && plan.changes.is_empty() && plan.replaces.is_empty() => {}
            Some(plan) => self.trace.violate("the plan after apply is empty", plan),
            None => self
                .trace
                .violate("apply converges", "Palette is still working"),
        }
    }

    pub(crate) fn check_blocker_exists(&self, subject: Subject, error: &Error, document: &Value) {
        let is_constrained = pools_of(document).any(|pool| pool["machines"] != any_machine());
        let is_short = self
            .region
            .machines()
            .iter()
            .filter(|it| it.status == "Ready" && it.pool == "default")
            .count()
            < 4;
        let fixed = [
            "/domain",
            "/network",
            "/cloud_account",
            "/control_plane/name",
            "/vm_hosts",
        ];
        let is_other_cluster = fixed.iter().any(|field| {
            document.pointer(field)
                != self
                    .created_with
                    .get(&subject)
                    .and_then(|it| it.pointer(field))
        });
        let cluster = self.cluster(subject);
        let is_older = cluster.as_ref().is_some_and(|it| {
            it.settings["profiles"]["maas-infra"]["version"]
                != document["cluster_profile"]["version"]
        });
        let size = document.get("control_plane").unwrap_or(document)["size"].as_u64();
        let shrinks_control_plane =
            cluster.is_some_and(|it| control_plane_of(&it)["size"].as_u64() > size);
        let has_proxy = !document["proxy"].is_null();
        let addon_version = document["addon_profiles"][0]["version"].as_str();
        let lacks_addon = addon_version
            .is_some_and(|it| self.palette.published_profiles()[format!("ingress@{it}")].is_null());
        let exists = match error.code() {
            TOO_MANY_LOST => !document["max_lost"].is_null(),
            "E_CAPACITY"
            | "E_NO_SPARE"
            | "E_NO_SPARE_SINGLE_NODE"
            | "E_CONTRACT_WOULD_LOSE_CAPACITY"
            | "E_AZ_NO_MACHINES" => is_constrained || is_short,
            "E_UNSUPPORTED" => {
                is_other_cluster
                    || shrinks_control_plane
                    || has_proxy && !self.palette.rules().gateways_have_proxy_values
            }
            "E_NO_PROXY" => {
                has_proxy && !list(&document["proxy"]["no_proxy"]).contains(&document["domain"])
            }
            "E_CP_CONTRACT_SINGLE" => {
                document["control_plane"]["rolling_update"] == "contract_first"
            }
            "E_POOL_DUPLICATE" => document["workers"][0]["name"] == document["workers"][1]["name"],
            "E_SURGE_AND_UNAVAILABLE_ZERO" => pools_of(document).any(|pool| {
                let custom = &pool["rolling_update"]["custom"];
                custom["max_surge"] == 0 && custom["max_unavailable"] == 0
            }),
            "E_DOWNGRADE" => is_older,
            "E_PCG_SHRINK" => shrinks_control_plane,
            "NOT_FOUND" | "E_NOT_FOUND" => lacks_addon,
            "E_INVALID" if lacks_addon => true,
            "E_INVALID" => list(&document["update_order"])
                .iter()
                .any(|name| pools_of(document).all(|it| it["name"] != *name)),
            _ => false,
        };
        self.trace.check_applies("a named blocker exists", true);
        if !exists {
            self.trace.violate(
                "a named blocker exists",
                format_args!("{}: {error}", error.code()),
            );
        }
    }

    pub(crate) fn check_cluster_matches(&self, document: &Value) {
        let promise = "the cluster matches its document";
        let cluster = self.cluster(Subject::Cluster).unwrap();
        let settings = &cluster.settings;

        let is_equal = is_settled(&cluster)
            && settings["pools"].as_object().unwrap().len() == pools_of(document).count()
            && settings["profiles"]["maas-infra"]["version"]
                == document["cluster_profile"]["version"]
            && list(&settings["cloud"]["sshKeys"]) == list(&document["ssh_keys"])
            && list(&settings["cloud"]["ntpServers"]) == list(&document["ntp_servers"]);
        if !is_equal {
            self.trace.violate(promise, format_args!("{cluster:?}"));
        }
        let patched =
            document["cluster_profile"]["packs"][0]["patch"]["manifests"]["calico"].as_object();
        let values = settings["profiles"]["maas-infra"]["packs"]["cni-calico"]["values"]
            .as_str()
            .unwrap();
        if patched
            .into_iter()
            .flatten()
            .any(|(key, value)| !values.contains(&format!("{key}: {}", value.as_str().unwrap())))
        {
            self.trace.violate(promise, values);
        }
        for pool in list(&document["workers"]) {
            let stored = &settings["pools"][pool["name"].as_str().unwrap()];
            // A document without bounds leaves autoscaling on.
            let is_autoscaled = stored["config"]["minSize"] != stored["config"]["maxSize"];
            let has_size = stored["size"] == pool["size"] || is_autoscaled;
            if !has_size || stored["cloud"]["instanceType"]["minCPU"] != pool["machines"]["min_cpu"]
            {
                self.trace.violate(promise, stored);
            }
        }
    }

    pub(crate) fn check_gateway_matches(&self, document: &Value) {
        let promise = "the gateway matches its document";
        let gateway = self.cluster(Subject::Gateway).unwrap();
        let (cloud, pool) = (&gateway.settings["cloud"], control_plane_of(&gateway));
        let machines = &document["machines"];
        let is_equal = is_settled(&gateway)
            && pool["size"] == document["size"]
            && pool["cloud"]["instanceType"]["minCPU"] == machines["min_cpu"]
            && pool["cloud"]["resourcePool"] == machines["resource_pool"]
            && list(&pool["cloud"]["tags"]) == list(&machines["tags"])
            && cloud["domain"] == document["domain"]
            && list(&cloud["sshKeys"]) == list(&document["ssh_keys"])
            && list(&cloud["ntpServers"]) == list(&document["ntp_servers"]);
        self.trace.check_applies(promise, true);
        if !is_equal {
            self.trace.violate(promise, format_args!("{gateway:?}"));
        }
    }

    pub(crate) fn check_nothing_leaked(&self) {
        let is_ours = |name: &String| {
            [ACCOUNT, Subject::Cluster.name(), Subject::Gateway.name()].contains(&&**name)
        };
        let clusters = self.palette.clusters().into_iter().map(|it| it.name);
        let mut leaked = Vec::from_iter(
            clusters
                .chain(self.palette.account_and_gateway_names())
                .filter(is_ours),
        );
        let machines = self
            .region
            .machines()
            .into_iter()
            .filter(|it| it.owner.is_some() && !self.has_forced_deletion);
        leaked.extend(
            machines
                .filter(|it| !self.first_allocated.contains(&it.system_id))
                .map(|it| it.hostname),
        );
        if !leaked.is_empty() {
            self.trace.violate("nothing is leaked", leaked.join(", "));
        }
    }
}
