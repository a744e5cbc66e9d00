//! Follows one machine during a wait, with few requests, and notices if it changes hands between two polls.

use std::time::Duration;

use jiff::Timestamp;
use sdk_transport::{Error, ErrorKind};
use serde::de::IgnoredAny;

use super::{Machine, MachineFilter, MachineHandle, NodeStatus};
use crate::Client;
use crate::feed::FULL_POLL_INTERVAL;

/// A poll that begins this close to the timeout may be the last one.
const LAST_POLL_MARGIN: Duration = Duration::from_secs(1);

/// The result of a poll.
pub(super) struct Sighting {
    /// Absent if MAAS hides the machine, because it now belongs to another user.
    pub(super) machine: Option<Machine>,
    /// Whether the allocation that the wait first saw has ended, and another has begun.
    pub(super) is_reallocated: bool,
}

pub(super) struct MachineTracker<'a> {
    handle: &'a MachineHandle,
    /// The machine as it was last visible.
    last: Option<Machine>,
    /// When `last` was read, and the number of its latest status change at that time. Absent if it must be read again.
    read: Option<(Timestamp, i64)>,
    is_reallocated: bool,
    /// The clock's elapsed time from which every poll reads the machine, so that no timeout rests on an old copy.
    last_polls_from: Duration,
}

impl<'a> MachineTracker<'a> {
    pub(super) fn new(
        handle: &'a MachineHandle,
        earlier: Option<&Machine>,
        timeout: Duration,
    ) -> Self {
        let start = handle.client.clock().passed();
        Self {
            handle,
            last: earlier.cloned(),
            read: None,
            is_reallocated: false,
            last_polls_from: start.saturating_add(timeout.saturating_sub(LAST_POLL_MARGIN)),
        }
    }

    /// Reads the machine again only after a status change, or when the last copy is old.
    pub(super) async fn poll(&mut self) -> Result<Sighting, Error> {
        let client = &self.handle.client;
        let clock = client.clock();
        let system_id = self.handle.system_id.presume(client).await?;
        // Some users lack permission to read events.
        let change = client.last_status_change(&system_id).await.ok();
        let is_current = self
            .read
            .is_some_and(|(at, seen)| Some(seen) == change && clock.since(at) < FULL_POLL_INTERVAL);

        if !is_current || clock.passed() >= self.last_polls_from {
            self.read = None;
            let machine = match self.handle.get().await {
                Err(error) if error.kind() == ErrorKind::Forbidden && self.last.is_some() => {
                    if !is_hidden(client, &system_id).await {
                        return Err(error);
                    }
                    self.is_reallocated = true;
                    return Ok(Sighting {
                        machine: None,
                        is_reallocated: true,
                    });
                }
                machine => machine?,
            };
            self.is_reallocated |= self
                .last
                .as_ref()
                .is_some_and(|last| was_reallocated(last, &machine));
            self.last = Some(machine);
            self.read = Some((clock.now(), change.unwrap_or_default()));
        }

        Ok(Sighting {
            machine: self.last.clone(),
            is_reallocated: self.is_reallocated,
        })
    }
}

/// A refusal alone may mean that the API key has lost its access. MAAS also omits a hidden machine from a list.
async fn is_hidden(client: &Client, system_id: &str) -> bool {
    let filter = MachineFilter::new().system_id([system_id]);
    let listed = client.machines().list_as::<IgnoredAny>(&filter).await;
    listed.is_ok_and(|machines| machines.is_empty())
}

/// With the same owner, only a status that cannot follow the earlier one shows a new allocation.
fn was_reallocated(earlier: &Machine, now: &Machine) -> bool {
    use NodeStatus::{
        Allocated, Commissioning, Deployed, Deploying, DiskErasing, Releasing, Testing,
    };

    // The user who starts these owns the machine meanwhile, without an allocation.
    let is_under_test = |machine: &Machine| matches!(machine.status, Commissioning | Testing);
    let has_new_owner =
        earlier.owner.is_some() && now.owner.is_some() && earlier.owner != now.owner;
    let has_restarted = matches!(earlier.status, Deployed | DiskErasing | Releasing)
        && matches!(now.status, Allocated | Deploying);
    has_restarted || (has_new_owner && !is_under_test(earlier) && !is_under_test(now))
}
