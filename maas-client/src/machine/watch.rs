//! Watches machines for changes.

use std::{
    collections::{HashMap, HashSet},
    hash::{DefaultHasher, Hash, Hasher},
    time::Duration,
};

use jiff::Timestamp;
use sdk_transport::{
    Error, List, Page, Pager,
    definition::{calls, model, open_enum},
};

use super::{Machine, MachineFilter, Machines, batch::is_transient_error};
use crate::url_batches;
use crate::{Client, feed::FULL_POLL_INTERVAL};

/// The polling interval.
const POLL_INTERVAL: Duration = Duration::from_secs(5);
/// The number of polls without a change after which an empty page is returned, so that the caller can stop.
const MAX_IDLE_POLLS: u32 = 6;
/// How long transient errors are tolerated. A MAAS restart takes several minutes.
const MAX_OUTAGE: Duration = Duration::from_secs(15 * 60);

/// The kind of change that a watch reports.
#[open_enum]
pub enum ChangeKind {
    /// The machine matched the filter when the watch started.
    #[default]
    Present = "present",
    /// The machine has started to match the filter.
    Added = "added",
    /// The machine has changed since it was last reported.
    Changed = "changed",
    /// The machine no longer matches the filter, or was deleted.
    Removed = "removed",
}

/// A change to a machine, as reported by a watch.
#[model(key = "system_id")]
pub struct MachineChange {
    /// The kind of change that happened to the machine.
    pub kind: ChangeKind,
    /// The system ID of the machine.
    pub system_id: String,
    /// The last known hostname of the machine.
    pub hostname: String,
    /// The current state of the machine, or `None` if it was removed.
    pub machine: Option<Machine>,
}

/// A watcher's position in the feed of status changes. The default is before the first change.
#[derive(Clone, Debug, Default)]
pub(super) struct EventCursor {
    change: i64,
    full_poll: Timestamp,
}

/// The machines to read again.
pub(super) enum ChangedMachines {
    /// All machines, because some changes produce no event.
    All,
    /// The system IDs of the machines whose status changed.
    These(Vec<String>),
}

impl EventCursor {
    /// Returns the current position. Machines that are read afterwards are at least as recent.
    pub(super) async fn at_latest_event(client: &Client) -> Result<Self, Error> {
        let (change, _) = client.nodes_changed_since(i64::MAX).await?;
        Ok(Self {
            change,
            full_poll: client.clock().now(),
        })
    }

    /// Returns the changes since this position, and the position to store after reading them.
    pub(super) async fn next_changes(
        &self,
        client: &Client,
    ) -> Result<(ChangedMachines, Self), Error> {
        let (change, changed) = client.nodes_changed_since(self.change).await?;
        let is_due = client.clock().since(self.full_poll) >= FULL_POLL_INTERVAL;
        let full_poll = if is_due {
            client.clock().now()
        } else {
            self.full_poll
        };
        let changed = if is_due {
            ChangedMachines::All
        } else {
            ChangedMachines::These(changed)
        };
        Ok((changed, Self { change, full_poll }))
    }
}

/// The state of a watch between polls.
#[derive(Clone, Debug)]
pub(crate) struct WatchState {
    position: EventCursor,
    /// The machines that match the filter, each with its fingerprint and hostname.
    known: HashMap<String, (u64, String)>,
    /// The time of the last response.
    last_response_at: Timestamp,
}

fn fingerprint(machine: &Machine) -> u64 {
    let mut hasher = DefaultHasher::new();
    serde_json::to_string(machine)
        .unwrap_or_default()
        .hash(&mut hasher);
    hasher.finish()
}

impl WatchState {
    /// Compares machines with their last known state. A `requested` ID is absent from `machines` if it no longer
    /// matches the filter.
    fn detect_changes(
        &mut self,
        machines: List<Machine>,
        requested: &HashSet<String>,
    ) -> Vec<MachineChange> {
        let mut changes = Vec::new();
        // Do not report a machine as removed just because it could not be parsed.
        let mut gone = match machines.unreadable() {
            [] => requested.clone(),
            _ => HashSet::new(),
        };

        for machine in machines {
            gone.remove(&machine.system_id);
            let now = fingerprint(&machine);
            let seen = (now, machine.hostname.clone());
            let kind = match self.known.insert(machine.system_id.clone(), seen) {
                Some((before, _)) if before == now => continue,
                Some(_) => ChangeKind::Changed,
                None => ChangeKind::Added,
            };
            changes.push(MachineChange {
                kind,
                system_id: machine.system_id.clone(),
                hostname: machine.hostname.clone(),
                machine: Some(machine),
                ..MachineChange::default()
            });
        }

        for system_id in gone {
            if let Some((_, hostname)) = self.known.remove(&system_id) {
                changes.push(MachineChange {
                    kind: ChangeKind::Removed,
                    system_id,
                    hostname,
                    ..MachineChange::default()
                });
            }
        }
        changes
    }
}

#[calls(noun = "machine", part = "watch")]
impl Machines {
    /// Watches the machines that match the filter. Yields the current machines first, and then every change,
    /// indefinitely.
    ///
    /// Status changes appear after about 5 seconds, and other changes within 2 minutes. The load on MAAS is low
    /// regardless of the number of machines. The watch survives a restart of the region controller.
    ///
    /// # Errors
    /// Yields an error from [`Machines::list`] in place of an item, which ends the watch. If MAAS is unreachable, the
    /// watch retries for 15 minutes first.
    #[paged_by(next_watch_page)]
    pub fn watch(&self, filter: &MachineFilter) -> Pager<MachineChange> {
        let machines = self.clone();
        let filter = filter.clone();
        Pager::new(move |page| {
            let machines = machines.clone();
            let filter = filter.clone();
            async move {
                let polling = Box::pin(machines.next_watch_page(&filter, page));
                machines.client.clock().hold_while_polled(polling).await
            }
        })
        .endless()
    }
}

impl Machines {
    /// Returns the next page of changes for the watch that the `page` token identifies.
    async fn next_watch_page(
        &self,
        filter: &MachineFilter,
        page: Option<String>,
    ) -> Result<Page<MachineChange>, Error> {
        let watched = page.and_then(|name| self.client.take_watch(&name));
        let (changes, watched) = match watched {
            None => self.start_watch(filter).await?,
            Some(mut watched) => {
                let mut polls = 0;
                loop {
                    let clock = self.client.clock();
                    let changes = match self.poll_changes(filter, &mut watched).await {
                        Err(error)
                            if is_transient_error(&error)
                                && clock.since(watched.last_response_at) < MAX_OUTAGE =>
                        {
                            Vec::new()
                        }
                        seen => {
                            watched.last_response_at = clock.now();
                            seen?
                        }
                    };

                    polls += 1;
                    if !changes.is_empty() || polls == MAX_IDLE_POLLS {
                        break (changes, watched);
                    }
                    self.client.clock().sleep(POLL_INTERVAL).await;
                }
            }
        };

        Ok(Page {
            items: changes.into_iter().map(Ok).collect(),
            next: Some(self.client.store_watch(watched)),
        })
    }

    async fn start_watch(
        &self,
        filter: &MachineFilter,
    ) -> Result<(Vec<MachineChange>, WatchState), Error> {
        // Read the event position before listing, so that a concurrent change may be duplicated but is never missed.
        let mut watched = WatchState {
            position: EventCursor::at_latest_event(&self.client).await?,
            known: HashMap::new(),
            last_response_at: self.client.clock().now(),
        };
        let machines = self.list(filter).await?;
        let mut changes = watched.detect_changes(machines, &HashSet::new());
        for change in &mut changes {
            change.kind = ChangeKind::Present;
        }
        Ok((changes, watched))
    }

    async fn poll_changes(
        &self,
        filter: &MachineFilter,
        watched: &mut WatchState,
    ) -> Result<Vec<MachineChange>, Error> {
        let (changed, position) = watched.position.next_changes(&self.client).await?;
        let changes = match changed {
            ChangedMachines::All => {
                let known = watched.known.keys().cloned().collect();
                watched.detect_changes(self.list(filter).await?, &known)
            }
            ChangedMachines::These(changed) => {
                let mut changes = Vec::new();
                for ids in url_batches(&changed) {
                    let some = filter.clone().restrict_to_ids(ids);
                    let ids = some.system_id.iter().flatten().cloned().collect();
                    changes.extend(watched.detect_changes(self.list(&some).await?, &ids));
                }
                changes
            }
        };
        watched.position = position;
        Ok(changes)
    }
}

impl MachineFilter {
    /// Restricts the filter to these machines.
    pub(super) fn restrict_to_ids(mut self, system_ids: &[String]) -> Self {
        // Keep the filter's own restriction to specific machines.
        let wanted = self.system_id.take();
        let is_wanted = |id: &&String| wanted.as_ref().is_none_or(|wanted| wanted.contains(id));
        self.system_id = Some(system_ids.iter().filter(is_wanted).cloned().collect());
        self
    }
}
