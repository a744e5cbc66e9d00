//! Controller identities, and the leases that they hold on machines.

use std::collections::BTreeSet;
use std::fmt;
use std::hash::{BuildHasher, RandomState};
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, LazyLock, Mutex, PoisonError};

use lifecycle_core::Millis;
use lifecycle_core::repair::LEASE_MS;

use super::annotations::{BY, DOCUMENT, parse_event_comment};
use super::member::Member;
use crate::simulated_host;

pub(crate) const RENEW_INTERVAL_MS: Millis = LEASE_MS / 5;
pub(crate) const DELETION_FINGERPRINT: &str = "none";
/// The numbers of this process's running operations.
static ACTIVE: Mutex<BTreeSet<u32>> = Mutex::new(BTreeSet::new());

/// Identifies an operation that changes pools, by its start time and `host/process.operation`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ControllerId {
    pub(crate) since_ms: Millis,
    pub(crate) instance: String,
}

impl ControllerId {
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let (since, instance) = text.split_once(' ')?;
        Some(Self {
            since_ms: since.parse().ok()?,
            instance: instance.to_owned(),
        })
    }

    /// Whether this is a finished operation of the current process. For other processes, only lease expiry shows that.
    pub(crate) fn has_ended_locally(&self) -> bool {
        let Some((instance, number)) = self.instance.rsplit_once('.') else {
            return false;
        };
        let active = ACTIVE.lock().unwrap_or_else(PoisonError::into_inner);
        let is_active = number.parse().is_ok_and(|number| active.contains(&number));
        instance == unique_process_id() && !is_active
    }
}

/// A controller and the fingerprint of its document, as annotations and the comments of releases name them.
pub(crate) struct LeaseHolder {
    pub(crate) controller: ControllerId,
    /// Older versions do not write it.
    pub(crate) fingerprint: Option<String>,
}

impl LeaseHolder {
    pub(crate) fn from_event(description: &str) -> Option<Self> {
        Some(Self {
            controller: ControllerId::parse(&parse_event_comment(description, BY)?)?,
            fingerprint: parse_event_comment(description, DOCUMENT),
        })
    }

    pub(crate) fn to_annotations(&self) -> [(&'static str, String); 2] {
        [
            (BY, self.controller.to_string()),
            (DOCUMENT, self.fingerprint.clone().unwrap_or_default()),
        ]
    }
}

/// Keeps an operation in [`ACTIVE`] until it is dropped.
#[derive(Debug)]
struct Registration(u32);

impl Drop for Registration {
    fn drop(&mut self) {
        let mut active = ACTIVE.lock().unwrap_or_else(PoisonError::into_inner);
        active.remove(&self.0);
    }
}

#[derive(Clone, Debug)]
pub(crate) struct ActiveController {
    pub(crate) id: ControllerId,
    _registration: Arc<Registration>,
}

impl ActiveController {
    pub(crate) fn register(since_ms: Millis) -> Self {
        static NUMBER: AtomicU32 = AtomicU32::new(1);
        let number = NUMBER.fetch_add(1, Ordering::Relaxed);
        let mut active = ACTIVE.lock().unwrap_or_else(PoisonError::into_inner);
        active.insert(number);
        let instance = format!("{}.{number}", unique_process_id());
        Self {
            id: ControllerId { since_ms, instance },
            _registration: Arc::new(Registration(number)),
        }
    }
}

/// Returns the host, the process ID and a random number, because containers can share the first two.
fn unique_process_id() -> String {
    if let Some(name) = simulated_host::current().and_then(|host| host.process_name()) {
        return name;
    }
    static RANDOM: LazyLock<u64> =
        LazyLock::new(|| RandomState::new().hash_one(()) % 1_000_000_000);
    let file = std::fs::read_to_string("/etc/hostname").ok();
    let host = file.or_else(|| std::env::var("COMPUTERNAME").ok());
    let host = host.as_deref().map_or("unknown", str::trim);
    format!("{host}/{}.{}", std::process::id(), *RANDOM)
}

impl fmt::Display for ControllerId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.since_ms, self.instance)
    }
}

/// Whether the controller that last renewed a lease may still be running. A step that has failed has no holder.
pub(crate) fn is_lease_alive(holder: &str, renewed_ms: Millis, now_ms: Millis) -> bool {
    let has_ended = holder.is_empty()
        || ControllerId::parse(holder).is_some_and(|controller| controller.has_ended_locally());
    now_ms.saturating_sub(renewed_ms) < LEASE_MS && !has_ended
}

/// Returns the other controller that holds this machine's lease, and alone may release it or cancel its drain.
pub(crate) fn other_lease_holder(
    machine: &Member,
    own: &ControllerId,
    now: Millis,
) -> Option<ControllerId> {
    let since = machine.leaving.at_ms()?;
    let other = ControllerId::parse(machine.controller.as_ref()?)?;
    let renewed = machine
        .renewed
        .at_ms()
        .map_or(since, |renewed| renewed.max(since));
    let is_alive = now.saturating_sub(renewed) < LEASE_MS && !other.has_ended_locally();
    (other != *own && is_alive).then_some(other)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn other_process_with_same_hostname_and_pid_is_not_assumed_dead() {
        let own = ActiveController::register(0).id;
        assert!(own.has_ended_locally());
        let (process, _) = own.instance.rsplit_once('.').unwrap();
        let (host_and_id, random) = process.rsplit_once('.').unwrap();
        assert!(host_and_id.ends_with(&format!("/{}", std::process::id())));
        let instance = format!("{host_and_id}.1{random}.{}", u32::MAX);
        assert!(!ControllerId { instance, ..own }.has_ended_locally());
    }
}
