//! Comparison of an operation's planned figures with those that were observed.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{MachineStatus, Millis, Plan, Verb, cluster_pool_key};

use crate::inventory::is_free;
use crate::status::{Status, count};
use crate::{Difference, Figure};

/// The measurable figures of an operation, either planned or observed.
#[derive(Clone, Debug, Default)]
struct Figures {
    /// The duration in seconds.
    duration_s: u32,
    /// The maximum number of machines allocated at once, by `"cluster/pool"`.
    peak_machines: BTreeMap<String, u32>,
    /// The minimum number of available nodes, by `"cluster/pool"`.
    min_available: BTreeMap<String, u32>,
    /// The number of new nodes, by `"cluster/pool"`.
    new_nodes: BTreeMap<String, u32>,
}

impl Figures {
    fn pool_counts(&self) -> [(Figure, &BTreeMap<String, u32>); 3] {
        [
            (Figure::PeakMachines, &self.peak_machines),
            (Figure::MinAvailable, &self.min_available),
            (Figure::NewNodes, &self.new_nodes),
        ]
    }
}

#[derive(Clone, Debug)]
pub(crate) struct FiguresRecorder {
    cluster: String,
    started_ms: Millis,
    known_node_uids: BTreeSet<String>,
    /// The number of available nodes in each pool that had a sick node at the start.
    available_at_start: BTreeMap<String, u32>,
    figures: Figures,
}

impl FiguresRecorder {
    /// `before` is the status before the first change.
    pub(crate) fn new(cluster: &str, before: &Status) -> Self {
        let sick = before.nodes.iter().filter(|node| node.is_sick());
        Self {
            cluster: cluster.to_owned(),
            started_ms: before.at_ms,
            known_node_uids: before.nodes.iter().map(|node| node.uid.clone()).collect(),
            available_at_start: sick
                .map(|node| {
                    (
                        cluster_pool_key(cluster, &node.pool),
                        count_available(before, &node.pool),
                    )
                })
                .collect(),
            figures: Figures::default(),
        }
    }

    pub(crate) fn record_machine_counts(&mut self, status: &Status) {
        let node_pools = status.nodes.iter().map(|node| node.pool.as_str());
        let machine_pools = status.machines.iter().map(|machine| machine.pool.as_str());
        let pools: BTreeSet<&str> = node_pools.chain(machine_pools).collect();

        let figures = &mut self.figures;
        for pool in pools {
            let key = cluster_pool_key(&self.cluster, pool);
            let machines = status
                .machines
                .iter()
                .filter(|machine| machine.pool == pool);
            let allocated = count(machines.filter(|machine| is_machine_allocated(machine.status)));
            let peak = figures.peak_machines.entry(key.clone()).or_default();
            *peak = allocated.max(*peak);

            let available = count_available(status, pool);
            let least = figures.min_available.entry(key.clone());
            let least = least.or_insert(available);
            *least = available.min(*least);

            for node in status.pool(pool) {
                if self.known_node_uids.insert(node.uid.clone()) {
                    *figures.new_nodes.entry(key.clone()).or_default() += 1;
                }
            }
        }

        figures.duration_s =
            u32::try_from(status.at_ms.saturating_sub(self.started_ms) / 1000).unwrap_or(0);
    }

    pub(crate) fn compare_with_plan(&self, plan: &Plan) -> Vec<Difference> {
        let planned = planned_counts_and_duration(plan);
        let observed = &self.figures;

        let mut differences = Vec::new();
        let figures = std::iter::zip(planned.pool_counts(), observed.pool_counts());
        for ((figure, planned), (_, observed)) in figures {
            // The plan has no figures for pools that it does not change.
            for (subject, &planned) in planned {
                let observed = observed.get(subject).copied().unwrap_or(0);
                let was_so_before = figure == Figure::MinAvailable
                    && self.available_at_start.get(subject) == Some(&observed);
                if planned != observed && !was_so_before {
                    differences.push(Difference {
                        figure,
                        subject: subject.clone(),
                        planned,
                        observed,
                    });
                }
            }
        }

        if observed.duration_s > plan.duration_p90_s
            || observed.duration_s < plan.duration_p50_s / 2
        {
            differences.push(Difference {
                figure: Figure::Duration,
                subject: String::new(),
                planned: plan.duration_p50_s,
                observed: observed.duration_s,
            });
        }

        differences
    }
}

fn count_available(status: &Status, pool: &str) -> u32 {
    let running = status.pool(pool).filter(|node| node.state == "Running");
    count(running.filter(|node| node.ready && !node.cordoned))
}

fn is_machine_allocated(status: MachineStatus) -> bool {
    !is_free(status) && !status.is_gone()
}

fn planned_counts_and_duration(plan: &Plan) -> Figures {
    let mut new_nodes: BTreeMap<String, u32> = BTreeMap::new();
    for action in plan.steps.iter().flat_map(|step| &step.actions) {
        let path = action.path();
        if let Verb::Deploy { .. } = action.verb
            && path.node().is_some()
        {
            *new_nodes.entry(path.pool_key().to_owned()).or_default() += 1;
        }
    }
    Figures {
        duration_s: plan.duration_p50_s,
        peak_machines: plan.peak_machines.clone(),
        min_available: plan.min_available.clone(),
        new_nodes,
    }
}
