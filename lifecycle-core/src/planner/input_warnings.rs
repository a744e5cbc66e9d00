//! Diagnostics for input that is valid, but probably incomplete.

use super::draft::DecisionDraft;
use crate::fleet::node::{NodeView, Phase};
use crate::fleet::phase::{creation_deadline, lacks_creation_time};
use crate::fleet::{Cluster, Fleet};
use crate::prelude::*;
use crate::validate::CHANGE_REVISION;
use crate::{Diagnostic, DiagnosticCode, DrainBy, MachineStatus, Memory, Node, Tri, Verb};

struct Fact {
    field: &'static str,
    hint: &'static str,
    is_missing: fn(&Fleet<'_>, &NodeView<'_>, &Node) -> bool,
}

const NODE_FACTS: [Fact; 7] = [
    Fact {
        field: "system_id",
        hint: "set the system ID of the node's machine, or the node is replaced",
        is_missing: |_, _, node| node.system_id.is_none(),
    },
    Fact {
        field: "owner",
        hint: "set `owner` on the node's machine, or the node is replaced",
        is_missing: |fleet, view, node| {
            let unmatched = node.system_id.as_deref().filter(|_| view.machine.is_none());
            unmatched
                .and_then(|id| fleet.index.machine(id))
                .is_some_and(|machine| {
                    let is_in_use = machine.status.is_allocated()
                        || matches!(
                            machine.status,
                            MachineStatus::Deploying | MachineStatus::Deployed
                        );
                    is_in_use && machine.owner.is_none()
                })
        },
    },
    Fact {
        field: "revision",
        hint: "store the revision of the `deploy` action, or the node is never updated",
        is_missing: |_, view, node| {
            node.revision.is_none()
                && (view.is_joined() || matches!(view.phase, Phase::Deploying | Phase::Joining))
                && !view.pending
        },
    },
    Fact {
        field: "created_ms",
        hint: "store the time of the allocation, or a new node has no deadline",
        is_missing: |fleet, view, _| lacks_creation_time(&fleet.index, view),
    },
    Fact {
        field: "joined_ms",
        hint: "store the value of each `record` action, and set `joined_ms` for the nodes of an existing cluster",
        is_missing: |fleet, view, node| {
            let has_registered = || {
                node.object
                    && view
                        .machine
                        .is_some_and(|machine| machine.status == MachineStatus::Deployed)
            };
            !view.is_joined()
                && has_registered()
                && fleet.index.now
                    > creation_deadline(&fleet.index, view.created_ms, Phase::Joining)
        },
    },
    Fact {
        field: "ready_since_ms",
        hint: "report when `ready` last changed, or a new node counts before `settle_s` has passed",
        is_missing: |fleet, view, node| {
            view.settled
                && !view.is_joined()
                && node.ready_since_ms.is_none()
                && fleet.index.policy.settle_s > 0
        },
    },
    Fact {
        field: "drain",
        hint: "report who drains the node; a cordon alone counts as an operator's maintenance",
        is_missing: |_, view, node| {
            node.cordoned
                && node.drain.by == DrainBy::None
                && !node.facts.cordoned_by_operator
                && !view.pending
        },
    },
];

pub(super) fn add_input_warnings(fleet: &Fleet<'_>, out: &mut DecisionDraft<'_>) {
    for cluster in fleet.clusters.iter().filter(|cluster| !cluster.is_palette) {
        for fact in &NODE_FACTS {
            let lacking = cluster.nodes().find(|view| {
                view.observed
                    .is_some_and(|node| (fact.is_missing)(fleet, view, node))
            });
            out.diagnostics.extend(
                lacking.map(|node| missing_fact(cluster.id, node.id, fact.field, fact.hint)),
            );
        }
        out.diagnostics.extend(missing_readiness(cluster));
        out.diagnostics.extend(ignored_versions(cluster));
    }

    let cycle = out
        .actions
        .iter()
        .find(|action| matches!(action.verb, Verb::PowerCycle { .. }));
    if let Some(action) = cycle
        && *fleet.index.memory == Memory::default()
    {
        let hint =
            "pass the memory of the previous decision, or every decision repeats the power cycle";
        out.diagnostics.push(missing_fact(
            action.cluster().unwrap_or_default(),
            action.node().unwrap_or_default(),
            "memory",
            hint,
        ));
    }
}

fn missing_fact(cluster: &str, node: &str, field: &str, hint: &str) -> Diagnostic {
    Diagnostic::new(
        DiagnosticCode::MissingFact,
        facts! {"cluster": cluster, "node": node, "field": field, "hint": hint},
    )
}

/// Kubernetes reports single nodes as unknown too.
fn missing_readiness(cluster: &Cluster<'_>) -> Option<Diagnostic> {
    let node = cluster.nodes().find(|node| node.is_joined())?;
    let hint = "report the Ready condition of each node; an unknown node counts as unhealthy";
    cluster
        .nodes()
        .all(|node| node.ready() == Tri::Unknown)
        .then(|| missing_fact(cluster.id, node.id, "ready", hint))
}

fn ignored_versions(cluster: &Cluster<'_>) -> impl Iterator<Item = Diagnostic> {
    cluster.pools.iter().filter_map(|pool| {
        let wanted = pool.target?.version?;
        let mut versions = pool
            .nodes
            .iter()
            .filter(|node| node.at_target)
            .filter_map(|node| node.observed?.k8s_version);
        versions.any(|version| version != wanted).then(|| {
            let pool = pool.spec.id.as_str();
            let args = facts! {"cluster": cluster.id, "pool": pool, "hint": CHANGE_REVISION};
            Diagnostic::new(DiagnosticCode::SameRevision, args)
        })
    })
}
