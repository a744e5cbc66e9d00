//! Finds the field in Palette or MAAS that keeps a cluster from reaching its goal. Performs no I/O.

use std::collections::BTreeMap;

use lifecycle_core::{MachineStatus, Timings, ms_of};
use palette_client::rollout::QUIET_MARGIN_MS;
use sdk_transport::{Suggestion, message};

use crate::cluster_worker_access::is_unhealthy;
use crate::deletion::awaited_release;
use crate::palette::observe::nodes::is_ready_and_staying;
use crate::palette::store::cluster::{describe_reported_faults, describe_unmet_conditions};
use crate::reconcile::Awaited;
use crate::remaining::{RemainingWork, WorkKind};
use crate::status::count;
use crate::status::dead_nodes::sick_node_hint;
use crate::{ObservedNode, Status};

pub(crate) const CHECK_PALETTE: &str = "check the cluster's events and its gateway in the Palette UI; Palette continues if you stop waiting";

/// What an operation expects of a cluster.
pub(crate) struct Expectation<'a> {
    pub(crate) cluster: &'a str,
    /// The minimum and maximum size of each awaited pool.
    pub(crate) sizes: BTreeMap<&'a str, (u32, u32)>,
    /// The first node of a removed pool that Palette still lists.
    pub(crate) removed: Option<&'a ObservedNode>,
    pub(crate) remaining: Vec<&'a RemainingWork>,
    pub(crate) timings: &'a Timings,
}

impl Expectation<'_> {
    /// Returns the first unmet part of the expectation, starting with those that hold up the others.
    pub(crate) fn find_awaited(&self, status: &Status) -> Awaited {
        let cluster = format!("cluster \"{}\"", self.cluster);
        if status.repave_pending {
            let hint = message![
                "approve the repave, which replaces nodes, in the Palette UI or with ",
                Suggestion::ClusterCall("approve_repave").for_object(self.cluster)
            ];
            return Awaited::new("status.repave.state", &cluster, "be Approved", hint);
        }

        let mut nodes = status.nodes.iter();
        let is_awaited = |node: &&ObservedNode| self.sizes.contains_key(&*node.pool);
        let unready = nodes.find(|node| is_awaited(node) && !is_ready_and_staying(node));
        if let Some(node) = unready {
            return awaited_node(self.cluster, node, status, self.timings);
        }
        if !status.is("Running") {
            return Awaited::new("status.state", &cluster, "be Running", CHECK_PALETTE)
                .with_evidence("state", status.describe())
                .with_evidence("conditions", describe_unmet_conditions(status));
        }

        let awaited = self.find_awaited_pool(status);
        awaited.unwrap_or_else(|| awaited_health(&cluster, status))
    }

    fn find_awaited_pool(&self, status: &Status) -> Option<Awaited> {
        let hint = "check that MAAS has a free machine for the pool, and read the cluster's events in the Palette UI";
        for (pool, (min, max)) in &self.sizes {
            let listed = count(status.pool(pool));
            if !(min..=max).contains(&&listed) {
                let goal = format!("number {}", listed.clamp(*min, *max));
                let awaited = Awaited::new("machines", &format!("pool \"{pool}\""), &goal, hint);
                let awaited = awaited.with_evidence("machines", listed.to_string());
                return Some(
                    awaited.with_evidence("Palette reports", describe_reported_faults(status)),
                );
            }
        }

        let mut open = self.remaining.iter().filter(|item| item.is_open());
        let outdated = open.find(|item| item.kind == WorkKind::ReplaceNode);
        let leaving = outdated.map(|item| &item.name);
        if let Some(name) = leaving.or(self.removed.map(|node| &node.name)) {
            let node = format!("the outdated node \"{name}\"");
            return Some(Awaited::new(
                "status.instanceState",
                &node,
                "be Deleted",
                hint,
            ));
        }

        let machines = self
            .remaining
            .iter()
            .filter(|item| item.kind != WorkKind::InstallPack);
        let item = machines.min_by_key(|item| !item.is_open())?;
        if item.kind == WorkKind::ReleaseMachine {
            let mut machines = status.machines.iter();
            let machine = machines.find(|machine| machine.system_id == item.id)?;
            return Some(awaited_release(&machine.hostname, &machine.label));
        }

        let minutes = QUIET_MARGIN_MS / 60_000;
        let goal = format!(
            "be replaced, or stay unchanged for the pool's repave interval plus {minutes} minutes"
        );
        let hint = if status.is_adding_nodes() {
            hint
        } else {
            "keep waiting"
        };
        Some(Awaited::new(
            "machines",
            &format!("pool \"{}\"", item.group),
            &goal,
            hint,
        ))
    }
}

fn awaited_node(cluster: &str, node: &ObservedNode, status: &Status, timings: &Timings) -> Awaited {
    if node.name.is_empty() {
        let object = format!("a new node of pool \"{}\"", node.pool);
        let zone = node.zone.as_ref();
        let zone = zone.map_or_else(String::new, |zone| format!(" in zone \"{zone}\""));
        let hint = format!("check that MAAS has a free machine for the pool{zone}");
        let faults = describe_reported_faults(status);
        return Awaited::new("spec.hostname", &object, "be set", hint)
            .needing_action(!faults.is_empty())
            .with_evidence("Palette reports", faults);
    }

    let object = format!("node \"{}\"", node.name);
    let mut machines = status.machines.iter();
    let machine = machines.find(|machine| node.runs_on(&machine.system_id, &machine.hostname));
    let awaited = if node.is_deleting() {
        let hint = if machine.is_some_and(|machine| machine.status != MachineStatus::Deployed) {
            "check the machine's BMC, because MAAS must power the machine off to release it"
        } else if machine.is_some() {
            "check whether a PodDisruptionBudget blocks the node's drain"
        } else {
            "check whether a PodDisruptionBudget blocks the node's drain, and whether MAAS reaches the machine's BMC"
        };
        Awaited::new("status.instanceState", &object, "be Deleted", hint)
    } else if status.unknown_machines.contains(&node.name) {
        // Palette shows nothing between a machine's allocation and its node's readiness.
        let usual_s = timings.deploy.p90_s.saturating_add(timings.join.p90_s);
        let usual_ms = if node.has_joined() { 0 } else { ms_of(usual_s) };
        let hint = "read the cluster's events in the Palette UI, or have a MAAS administrator check the machine";
        Awaited::new("status.ready", &object, "be true", hint).usually_within(usual_ms)
    } else if is_unhealthy(node) {
        let hint = sick_node_hint(cluster, node);
        Awaited::new("status.ready", &object, "be true", hint).needing_action(true)
    } else {
        let hint = message![
            "a deployment can take this long; to look for a fault, use ",
            Suggestion::call_on("machine(…)", "diagnose").for_object(&node.name)
        ];
        Awaited::new("status.ready", &object, "be true", hint)
    };

    awaited
        .with_evidence("state", &node.state)
        .with_evidence("MAAS status", machine.map_or("", |machine| &machine.label))
}

fn awaited_health(cluster: &str, status: &Status) -> Awaited {
    let awaited = match status.unready_packs.first() {
        Some(pack) if status.is_running_and_healthy() => {
            let object = format!("pack \"{}\" in {cluster}", pack.name);
            let hint = "check the pack's pods in the cluster, and its values in the document";
            Awaited::new("condition", &object, "be Ready", hint)
        }
        _ => Awaited::new("status.health.state", cluster, "be Healthy", CHECK_PALETTE),
    };
    awaited.with_evidence("state", status.describe())
}
