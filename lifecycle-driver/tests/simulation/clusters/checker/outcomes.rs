//! Promises 5 and 6: a run does what its plan said, the cluster then matches its document, and nothing is leaked.

use lifecycle_driver::{APPROVAL_NEEDED, Change, ClusterPreview, PLAN_CHANGED, TOO_MANY_LOST};
use sdk_transport::Error;
use serde_json::Value;
use testbed::palette::ClusterSummary;

use super::run::Run;
use super::{Checker, Finding};
use crate::clusters::documents::{ACCOUNT, Subject, any_machine};

/// Whether Palette has nothing left to do for a cluster.
pub(super) fn is_settled(cluster: &ClusterSummary) -> bool {
    let pools = cluster.settings["pools"].as_object().unwrap();
    let size: u64 = pools.values().filter_map(|it| it["size"].as_u64()).sum();
    cluster.state == "Running"
        && cluster.nodes.len() as u64 == size
        && cluster
            .nodes
            .iter()
            .all(|it| it.is_ready && !it.is_outdated)
}

fn pools_of(document: &Value) -> impl Iterator<Item = &Value> {
    document["workers"]
        .as_array()
        .unwrap()
        .iter()
        .chain([&document["control_plane"]])
}

impl Checker {
    pub(super) fn check_run_against_plan(
        &self,
        run: &Run,
        result: &Result<(), Error>,
    ) -> Option<Finding> {
        let plan = run.plan.as_ref()?;
        if !self
            .trace
            .check_applies("the run follows its plan", !run.is_disturbed)
        {
            return None;
        }
        let code = result.as_ref().err().map(Error::code);
        let has_warned = |code| plan.warnings.iter().any(|it| it.code == code);
        let is_refused = !plan.feasible
            || plan.needs_approval && !run.is_approved()
            || has_warned(TOO_MANY_LOST);
        let outcome = format!(
            "{} sent {} writes and ended with {:?}",
            run.step,
            run.writes,
            result.as_ref().err().map(Error::to_string)
        );
        if is_refused || run.saved_plan.is_some() && code == Some(PLAN_CHANGED) {
            return (run.writes > 0 || code.is_none())
                .then_some(("a blocked plan changes nothing", outcome));
        }
        if let Some(code) = code {
            let has_warned_of_tag = outcome.contains("has the tag")
                && plan.warnings.iter().any(|it| it.path.ends_with("/tag"));
            // Almost every plan warns of an unsupported constraint, which predicts no failure.
            let is_expected = has_warned(code) && code != "E_UNSUPPORTED"
                || has_warned_of_tag
                || code == APPROVAL_NEEDED && run.resumes_approval && run.writes == 0;
            return (!is_expected).then_some(("a feasible plan succeeds", outcome));
        }
        let (agreement, cluster) = (plan.agreement.as_ref()?, self.cluster(run.subject())?);
        if !run.losses.are_within(agreement) {
            return Some(("a run removes only the planned nodes", outcome));
        }
        if !is_settled(&cluster) {
            return Some(("a run waits for its nodes", outcome));
        }
        // Promise 5: Palette does not say in advance whether changed pack values reach the workers.
        // The change may also revert values of an interrupted run that no worker has received.
        let may_keep_workers =
            (self.palette.rules().repaves_only_for_node_values || run.resumes_approval)
                && plan.changes.iter().all(|change| match change {
                    Change::Profile { from, to, .. } => from == to,
                    Change::Pool { replaces_nodes, .. }
                    | Change::Settings { replaces_nodes, .. } => !replaces_nodes,
                    _ => true,
                });
        // Nor does it say whether a pool has missed pack values while it skipped updates.
        let only_catches_up = |name: &str| {
            let mut replacing = plan.changes.iter().filter(|it| it.replaces_nodes());
            let stops_skipping = |change: &Change| {
                matches!(change, Change::Pool { pool, fields, .. }
                    if pool == name && fields.iter().any(|it| it.starts_with("skip_update")))
            };
            replacing.clone().any(stops_skipping)
                && replacing.all(|change| match change {
                    Change::Profile { from, to, .. } => from == to,
                    Change::Pool { pool, fields, .. } => {
                        pool != name || !fields.iter().any(|it| it.starts_with("machines"))
                    }
                    _ => false,
                })
        };
        let kept = plan.replaces.iter().find(|name| {
            let machine = self.region.machine_named(name);
            cluster.nodes.iter().any(|it| {
                (!may_keep_workers || it.is_control_plane)
                    && !only_catches_up(&it.pool)
                    && run.first_nodes.contains(&it.uid)
                    && machine
                        .as_ref()
                        .is_some_and(|machine| machine.system_id == it.system_id)
            })
        });
        kept.map(|name| {
            (
                "a run replaces every planned node",
                format!("{} kept {name}", run.step),
            )
        })
    }

    pub(crate) fn check_described_plan(&self, process: usize, plan: &ClusterPreview) {
        let promise = "the output of describe changes nothing";
        // A repave that another person has caused can have blockers of its own.
        let has_pending_repave = !plan.replaces.is_empty() && self.has_upgraded_profile;
        // So can a change that Palette has not finished.
        let is_held = plan.blockers.iter().all(|it| it.code == "E_IN_MAINTENANCE");
        // An interrupted run may have recorded an add-on that it never attached. Dropping that record changes no profile.
        let is_unchanged = plan.changes.iter().all(|it| {
            matches!(
                it,
                Change::AddonProfile {
                    from: None,
                    to: None,
                    ..
                }
            )
        });
        if self
            .trace
            .check_applies(promise, self.is_undisturbed(process))
            && !((plan.feasible || has_pending_repave || is_held) && is_unchanged)
        {
            self.trace.violate(promise, plan);
        }
    }

    pub(crate) fn check_last_plan_was_empty(&self) {
        match &self.last_plan {
            Some(plan) if plan.feasible && plan.changes.is_empty() && plan.replaces.is_empty() => {}
            Some(plan) => self.trace.violate("the plan after apply is empty", plan),
            None => self
                .trace
                .violate("apply converges", "Palette is still working"),
        }
    }

    pub(crate) fn check_blocker_exists(&self, error: &Error, document: &Value) {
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
        let is_other_cluster = fixed
            .iter()
            .any(|field| document.pointer(field) != self.created_with.pointer(field));
        let cluster = self.cluster(Subject::Cluster);
        let is_older = cluster.as_ref().is_some_and(|it| {
            it.settings["profiles"]["maas-infra"]["version"]
                != document["cluster_profile"]["version"]
        });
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
            "E_UNSUPPORTED" => is_other_cluster,
            "E_CP_CONTRACT_SINGLE" => {
                document["control_plane"]["rolling_update"] == "contract_first"
            }
            "E_POOL_DUPLICATE" => document["workers"][0]["name"] == document["workers"][1]["name"],
            "E_SURGE_AND_UNAVAILABLE_ZERO" => pools_of(document).any(|pool| {
                let custom = &pool["rolling_update"]["custom"];
                custom["max_surge"] == 0 && custom["max_unavailable"] == 0
            }),
            "E_DOWNGRADE" => is_older,
            "NOT_FOUND" | "E_NOT_FOUND" => lacks_addon,
            "E_INVALID" if lacks_addon => true,
            "E_INVALID" => document["update_order"][0]
                .as_str()
                .is_some_and(|name| pools_of(document).all(|it| it["name"] != name)),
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
        let list = |value: &Value| value.as_array().cloned().unwrap_or_default();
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
