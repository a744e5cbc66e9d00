//! [`Usage`]: what planning a document has learned that matters to the documents beside it.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{Machine, Plan, PoolSpec};

use crate::ObservedNode;

#[derive(Clone, Debug, Default)]
pub(crate) struct Usage {
    /// The pools as they were planned, if that adds to the document.
    pub(crate) pools: Option<Vec<PoolSpec>>,
    /// The pool of each of its machines, by system ID.
    pub(crate) machines: BTreeMap<String, String>,
    /// The profile versions and pack values that an existing cluster does not have yet.
    pub(crate) moves_to: BTreeSet<String>,
    /// The profile versions that a new cluster gets.
    pub(crate) created_with: BTreeSet<String>,
    /// The profile versions and pack values of a cluster that has failed or is still rolling out.
    pub(crate) unproven: BTreeSet<String>,
    /// The plan with the highest use of machines and addresses, if that is not the expected plan.
    pub(crate) peak_plan: Option<Box<Plan>>,
    /// The name of the cloud account that it creates.
    pub(crate) new_cloud_account: Option<String>,
}

impl Usage {
    /// `machines` identify the nodes that have only a hostname.
    pub(crate) fn of_nodes(nodes: &[ObservedNode], machines: &[Machine]) -> Self {
        let held = nodes.iter().filter_map(|node| {
            let mut machines = machines.iter();
            let machine =
                machines.find(|machine| node.runs_on(&machine.system_id, &machine.hostname));
            let system_id = machine.map(|machine| &machine.system_id);
            Some((
                system_id.or(node.system_id.as_ref())?.clone(),
                node.pool.clone(),
            ))
        });
        Self {
            machines: held.collect(),
            ..Self::default()
        }
    }
}
