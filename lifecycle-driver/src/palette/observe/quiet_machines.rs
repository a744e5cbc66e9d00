//! Spares MAAS from listing every machine of a large cluster at every poll.
//!
//! A plan observes with a new instance, so every write, and the end of an update, still follows a complete read.

use std::collections::{BTreeMap, BTreeSet};

use maas_client::NodeStatus;

use crate::inventory::MachineSummary;
use crate::inventory::cache::EventCursor;
use crate::status::ObservedNode;

/// Up to this number of machines, a list is cheap, and one request is better than two.
const SMALL_CLUSTER: usize = 10;

#[derive(Default)]
pub(super) struct QuietMachines {
    /// The result of the last poll, if it succeeded and the cluster is large.
    machines: Vec<MachineSummary>,
    events: EventCursor,
    polls: usize,
}

impl QuietMachines {
    /// Returns the machines that need no read: they are at rest, and have had no event since the last poll.
    pub(super) async fn take(
        &mut self,
        maas: &maas_client::Client,
        nodes: &[&mut ObservedNode],
    ) -> Vec<MachineSummary> {
        let mut machines = std::mem::take(&mut self.machines);
        if machines.is_empty() {
            return Vec::new();
        }
        let changed = self.events.poll(maas).await.ok();
        let Some(changed) = changed.filter(|_| !self.events.is_behind()) else {
            return Vec::new();
        };

        // Some changes have no event, so each poll also reads one machine in turn.
        self.polls += 1;
        machines.remove(self.polls % machines.len());

        let unmatched = nodes.iter().filter(|node| node.system_id.is_none());
        let unmatched: BTreeSet<_> = unmatched
            .map(|node| node.name.to_ascii_lowercase())
            .collect();
        let by_system_id: BTreeMap<_, _> = nodes
            .iter()
            .filter_map(|node| Some((node.system_id.as_ref()?, node)))
            .collect();
        machines.retain(|machine| {
            let is_at_rest = match by_system_id.get(&machine.system_id) {
                Some(node) => {
                    machine.status == NodeStatus::Deployed && node.ready && !node.is_deleting()
                }
                None => {
                    machine.status == NodeStatus::Ready
                        && !unmatched.contains(&machine.hostname.to_ascii_lowercase())
                }
            };
            is_at_rest && !changed.contains(&machine.system_id)
        });
        machines
    }

    /// Stores the result of a poll. Large clusters are sorted, so that their order does not depend on what was read.
    pub(super) fn store(&mut self, machines: &mut [MachineSummary]) {
        if machines.len() > SMALL_CLUSTER {
            machines.sort_by(|one, other| one.hostname.cmp(&other.hostname));
            self.machines = machines.to_vec();
        }
    }
}
