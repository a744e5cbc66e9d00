//! Operations that change pools, as they know each other.

use std::collections::BTreeSet;
use std::fmt;
use std::hash::{BuildHasher, RandomState};
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, LazyLock, Mutex, PoisonError};

use lifecycle_core::Millis;

/// An operation that changes pools: since when, and where it runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Program {
    pub(super) since_ms: Millis,
    pub(super) place: String,
}

/// Operations of this process that are at work.
static AT_WORK: Mutex<BTreeSet<u32>> = Mutex::new(BTreeSet::new());

/// Keeps an operation among those at work until it is dropped.
#[derive(Debug)]
struct AtWork(u32);

impl Drop for AtWork {
    fn drop(&mut self) {
        let mut at_work = AT_WORK.lock().unwrap_or_else(PoisonError::into_inner);
        at_work.remove(&self.0);
    }
}

/// This operation, for as long as it works.
#[derive(Clone, Debug)]
pub(super) struct OwnProgram {
    pub(super) program: Program,
    _at_work: Arc<AtWork>,
}

/// Host and process. Containers may have both in common, so that each process also draws a number.
fn process() -> String {
    static DRAWN: LazyLock<u64> = LazyLock::new(|| RandomState::new().hash_one(()) % 1_000_000_000);
    let file = std::fs::read_to_string("/etc/hostname").ok();
    let host = file.or_else(|| std::env::var("COMPUTERNAME").ok());
    let host = host.as_deref().map_or("unknown", str::trim);
    format!("{host}/{}.{}", std::process::id(), *DRAWN)
}

impl OwnProgram {
    pub(super) fn begin(since_ms: Millis) -> Self {
        static NUMBER: AtomicU32 = AtomicU32::new(1);
        let number = NUMBER.fetch_add(1, Ordering::Relaxed);
        let mut at_work = AT_WORK.lock().unwrap_or_else(PoisonError::into_inner);
        at_work.insert(number);
        let place = format!("{}.{number}", process());
        Self {
            program: Program { since_ms, place },
            _at_work: Arc::new(AtWork(number)),
        }
    }
}

impl Program {
    pub(super) fn read(text: &str) -> Option<Self> {
        let (since, place) = text.split_once(' ')?;
        Some(Self {
            since_ms: since.parse().ok()?,
            place: place.to_owned(),
        })
    }

    /// Whether it surely does nothing any more. Of other processes only time tells.
    pub(super) fn has_ended(&self) -> bool {
        let Some((place, number)) = self.place.rsplit_once('.') else {
            return false;
        };
        let at_work = AT_WORK.lock().unwrap_or_else(PoisonError::into_inner);
        let is_at_work = number.parse().is_ok_and(|number| at_work.contains(&number));
        place == process() && !is_at_work
    }
}

/// As it is written on machines.
impl fmt::Display for Program {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.since_ms, self.place)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_container_with_the_same_host_name_and_process_id_has_not_ended() {
        let own = OwnProgram::begin(0).program;
        assert!(own.has_ended());
        let (process, _) = own.place.rsplit_once('.').unwrap();
        let (host_and_id, drawn) = process.rsplit_once('.').unwrap();
        assert!(host_and_id.ends_with(&format!("/{}", std::process::id())));
        let place = format!("{host_and_id}.1{drawn}.{}", u32::MAX);
        assert!(!Program { place, ..own }.has_ended());
    }
}
