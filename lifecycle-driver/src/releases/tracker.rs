//! Decides from MAAS whether each recorded machine still has the allocation that its node had.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{MachineStatus, Millis};
use maas_client::Client;
use sdk_transport::Error;

use super::record::{RecordedMachine, ReleaseRecord, nodes_by_machine};
use crate::Holder;
use crate::inventory::events::{last_event_id, list_released_since};
use crate::inventory::visibility::user_sees_all_machines;
use crate::inventory::{MachineSummary, is_being_released, is_free};
use crate::status::{ObservedMachine, ObservedNode, Status};

/// While a machine keeps its status, its events are read again at this interval.
const RECHECK_AFTER_MS: Millis = 10 * 60_000;

#[derive(Default)]
pub(crate) struct ReleaseTracker {
    record: ReleaseRecord,
    /// Whether this process has recorded machines itself.
    has_recorded: bool,
    /// The UIDs of all nodes that were ever in the record, so that a later poll does not restore a dropped entry.
    known_nodes: BTreeSet<String>,
    /// The holder of each machine in the last poll, and whether the machine is a VM. Keyed by system ID.
    listed: BTreeMap<String, (Holder, bool)>,
    /// The recorded machines that this process has seen in MAAS while they had their nodes.
    witnessed: BTreeSet<String>,
    released: BTreeSet<String>,
    /// The last search of each machine's events that found no release.
    checks: BTreeMap<String, EventCheck>,
}

struct EventCheck {
    /// The MAAS status at that time.
    label: String,
    at_ms: Millis,
    is_conclusive: bool,
}

impl ReleaseTracker {
    pub(crate) const fn record(&self) -> &ReleaseRecord {
        &self.record
    }

    /// Returns whether a record was found or made.
    pub(crate) fn is_used(&self) -> bool {
        !self.known_nodes.is_empty() || self.record != ReleaseRecord::default()
    }

    /// Adds a stored record. Returns whether it has added a machine.
    pub(crate) fn adopt(&mut self, stored: Option<ReleaseRecord>) -> bool {
        let Some(stored) = stored else {
            return false;
        };
        let record = &mut self.record;
        record.deleted_cluster = record.deleted_cluster.take().or(stored.deleted_cluster);
        record.deleting_since_ms = record.deleting_since_ms.or(stored.deleting_since_ms);
        // A record that Palette has dropped is still in this process.
        record.is_partial |= stored.is_partial && !self.has_recorded;

        let before = record.machines.len();
        for machine in stored.machines {
            if self.known_nodes.insert(machine.node.clone()) {
                record.machines.push(machine);
            }
        }
        record.machines.len() > before
    }

    /// Records the machines of these nodes from the last poll. Returns whether the record has changed.
    pub(crate) async fn record_nodes(
        &mut self,
        maas: Option<&Client>,
        mut nodes: Vec<&ObservedNode>,
    ) -> bool {
        self.has_recorded = true;
        let recorded = self.record.machines.iter();
        let recorded: BTreeSet<&str> = recorded.map(|machine| &*machine.node).collect();
        nodes.retain(|node| !node.name.is_empty() && !recorded.contains(&*node.uid));
        if nodes.is_empty() {
            return false;
        }

        let last_event = match maas {
            Some(maas) => last_event_id(maas).await.ok(),
            None => None,
        };
        for node in nodes {
            let listed = node.system_id.as_ref().and_then(|id| self.listed.get(id));
            let (holder, is_vm) = listed.cloned().unwrap_or_default();
            let machine = RecordedMachine {
                hostname: node.name.clone(),
                system_id: node.system_id.clone(),
                pool: node.pool.clone(),
                node: node.uid.clone(),
                holder,
                is_vm,
                // MAAS also hides the events of a hidden machine, so an earlier release could follow this event.
                last_event: last_event.filter(|_| listed.is_some()),
            };
            if listed.is_some() {
                self.witnessed.insert(machine.key().to_owned());
            }
            self.known_nodes.insert(node.uid.clone());
            self.record.machines.push(machine);
        }
        true
    }

    /// Marks the record as that of a cluster's deletion. Returns whether the record has changed.
    ///
    /// `may_lack_nodes` counts only if no earlier run of the deletion has recorded the machines.
    pub(crate) fn record_deletion(&mut self, cluster_uid: &str, may_lack_nodes: bool) -> bool {
        if self.record.deleted_cluster.as_deref() == Some(cluster_uid) {
            return false;
        }
        self.record.deleted_cluster = Some(cluster_uid.to_owned());
        self.record.is_partial |= may_lack_nodes;
        true
    }

    pub(crate) const fn record_deleting_since(&mut self, palette_ms: Millis) {
        self.record.deleting_since_ms = Some(palette_ms);
    }

    /// Takes the machines that a poll has read. `cluster_ids` are the values by which an annotation names the cluster.
    pub(crate) fn observe_holders(&mut self, machines: &[MachineSummary], cluster_ids: &[&str]) {
        let recorded = self.record.machines.iter();
        let recorded: BTreeMap<_, _> = recorded.map(|it| (it.key(), &it.holder)).collect();
        let none = BTreeMap::new();

        self.listed.clear();
        for machine in machines {
            let owner = machine.owner.as_deref();
            let annotations = machine.workload_annotations.as_ref().unwrap_or(&none);
            let before = recorded.get(&*machine.system_id);
            if before.is_some_and(|holder| holder.has_owner_changed(owner, annotations)) {
                self.released.insert(machine.system_id.clone());
            }

            let holder = Holder::from_machine(owner, annotations, cluster_ids);
            let entry = (holder, machine.pod.is_some());
            self.listed.insert(machine.system_id.clone(), entry);
        }
    }

    /// Sets `back` for each recorded machine that has left its node. Call [`Self::observe_holders`] first.
    ///
    /// A machine that may belong to another user by now is removed from `status`, so that nothing waits for it.
    ///
    /// # Errors
    /// MAAS is temporarily unavailable.
    pub(crate) async fn judge(&mut self, maas: &Client, status: &mut Status) -> Result<(), Error> {
        if self.record.machines.is_empty() {
            return Ok(());
        }

        let departed = self.list_departed(status);
        self.search_events(maas, &departed, status).await?;
        self.add_deleted_machines(maas, &departed, status).await?;

        let departed: BTreeSet<&str> = departed.iter().map(RecordedMachine::key).collect();
        status.machines.retain_mut(|machine| {
            let id = &machine.system_id;
            if !departed.contains(&**id) {
                return true;
            }

            if self.released.contains(id) {
                machine.back = true;
            } else if self.checks.get(id).is_some_and(|check| check.is_conclusive) {
                machine.back = false;
            } else {
                // The back end has followed a witnessed machine from poll to poll.
                return self.witnessed.contains(id);
            }
            true
        });
        Ok(())
    }

    /// Makes the next poll read the events of every unreleased machine.
    pub(crate) fn expire_checks(&mut self) {
        self.checks.clear();
    }

    /// Returns the record without the machines that are known to be released.
    pub(crate) fn unreleased(&self) -> ReleaseRecord {
        let mut record = self.record.clone();
        let machines = &mut record.machines;
        machines.retain(|machine| !self.released.contains(machine.key()));
        record
    }

    /// Returns the recorded machines without a node. Forgets those that the cluster has allocated for another node.
    fn list_departed(&mut self, status: &Status) -> Vec<RecordedMachine> {
        let nodes = nodes_by_machine(status);
        let mut departed = Vec::new();
        self.record.machines.retain(|machine| {
            let id = machine.key();
            let Some(node) = nodes.get(id) else {
                departed.push(machine.clone());
                return true;
            };

            let has_same_node = node.uid == machine.node;
            if !has_same_node {
                self.released.remove(id);
                self.checks.remove(id);
            } else if self.listed.contains_key(id) {
                self.witnessed.insert(id.to_owned());
            }
            has_same_node
        });
        departed
    }

    /// Looks for a release that no poll has seen. The next user of a machine can have the same MAAS account.
    async fn search_events(
        &mut self,
        maas: &Client,
        departed: &[RecordedMachine],
        status: &Status,
    ) -> Result<(), Error> {
        let last_events = departed.iter().map(|it| (it.key(), it.last_event));
        let last_events: BTreeMap<_, _> = last_events.collect();

        let mut due = Vec::new();
        let mut since = BTreeMap::new();
        for machine in &status.machines {
            let id = &machine.system_id;
            let Some(last_event) = last_events.get(&**id) else {
                continue;
            };
            if is_free(machine.status) {
                self.released.insert(id.clone());
            } else if let Some(last_event) = last_event
                && self.needs_check(machine, status.at_ms)
            {
                since.insert(id.clone(), *last_event);
                due.push(machine);
            }
        }

        let found = match list_released_since(maas, &since).await {
            Err(error) if error.is_retryable() => return Err(error),
            found => found.ok().flatten(),
        };
        for machine in due {
            let check = EventCheck {
                label: machine.label.clone(),
                at_ms: status.at_ms,
                is_conclusive: found.is_some(),
            };
            self.checks.insert(machine.system_id.clone(), check);
        }
        self.released.extend(found.into_iter().flatten());
        Ok(())
    }

    fn needs_check(&self, machine: &ObservedMachine, now_ms: Millis) -> bool {
        let id = &machine.system_id;
        let is_releasing = is_being_released(machine.status);
        if self.released.contains(id) || (is_releasing && self.witnessed.contains(id)) {
            return false;
        }
        self.checks.get(id).is_none_or(|check| {
            let is_old = now_ms - check.at_ms >= RECHECK_AFTER_MS;
            check.label != machine.label || (is_old && !is_releasing)
        })
    }

    /// A virtual machine is deleted instead of released. But MAAS also hides the machines of other users.
    async fn add_deleted_machines(
        &mut self,
        maas: &Client,
        departed: &[RecordedMachine],
        status: &mut Status,
    ) -> Result<(), Error> {
        let mut caller: Option<(String, bool)> = None;
        for machine in departed {
            let id = machine.key();
            if self.listed.contains_key(id) {
                continue;
            }
            if self.witnessed.contains(id) {
                self.released.insert(id.to_owned());
                continue;
            }

            if machine.is_vm && !self.released.contains(id) {
                let (username, sees_all) = match &caller {
                    Some(known) => known,
                    None => {
                        let user = maas.whoami().await?;
                        let sees_all = user_sees_all_machines(maas, &user).await?;
                        caller.insert((user.username, sees_all))
                    }
                };
                if *sees_all || machine.holder.owner.as_ref() == Some(username) {
                    self.released.insert(id.to_owned());
                }
            }
            if self.released.contains(id) {
                status.machines.push(ObservedMachine {
                    back: true,
                    since_ms: status.at_ms,
                    ..machine.to_observed(MachineStatus::Unknown, "Deleted")
                });
            }
        }
        Ok(())
    }
}
