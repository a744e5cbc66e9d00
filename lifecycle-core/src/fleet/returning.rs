//! Lifecycle states for releases (rule 3.4): when a machine is expected to be free, and when its release counts as
//! stuck.
use crate::{Erase, Machine, MachineStatus, Millis, ms_of, total_p50_s};

use crate::fleet::WorldIndex;

/// Returns the time at which the machine's release began, or the current time if it has not begun.
pub(crate) fn release_start_ms(index: &WorldIndex<'_>, m: &Machine) -> Millis {
    if !m.status.is_returning() {
        return index.now;
    }
    let remembered = || index.machine_memory(m)?.returning_since_ms;
    m.status_since_ms.or_else(remembered).unwrap_or(index.now)
}

pub(crate) fn total_disk_gb(m: &Machine) -> u32 {
    m.disk_gb.iter().fold(0, |a, b| a.saturating_add(*b))
}

/// Estimates when the machine is free, from the median release and erase durations.
pub(crate) fn estimate_release_end_ms(index: &WorldIndex<'_>, m: &Machine, erase: Erase) -> Millis {
    let t = &index.policy.timings;
    let s = total_p50_s(&[t.release, t.erase(erase, total_disk_gb(m))]);
    release_start_ms(index, m).saturating_add(ms_of(s))
}

/// Returns when to check the machine next: its estimated end, or its deadline if that estimate has passed.
pub(crate) fn next_release_check_ms(index: &WorldIndex<'_>, m: &Machine, erase: Erase) -> Millis {
    let eta = estimate_release_end_ms(index, m, erase);
    if eta > index.now {
        eta
    } else {
        release_deadline_ms(index, m, erase)
    }
}

/// Returns the time at which the release counts as stuck.
pub(crate) fn release_deadline_ms(index: &WorldIndex<'_>, m: &Machine, erase: Erase) -> Millis {
    let t = &index.policy.timings;
    let mut s = t.release.deadline_s;
    if m.status == MachineStatus::DiskErasing {
        let erase = erase.max(Erase::Quick);
        s = s.saturating_add(t.erase(erase, total_disk_gb(m)).deadline_s);
    }
    release_start_ms(index, m).saturating_add(ms_of(s))
}

/// Returns whether MAAS reports that the release or erase failed.
pub(crate) const fn has_release_failed(m: &Machine) -> bool {
    use MachineStatus::{FailedDiskErasing, FailedReleasing};
    matches!(m.status, FailedReleasing | FailedDiskErasing)
}

/// Returns whether the release has failed, is overdue, or was stuck before. A retry does not clear this state.
pub(crate) fn is_release_stuck(index: &WorldIndex<'_>, m: &Machine, erase: Erase) -> bool {
    let was = || index.machine_memory(m).is_some_and(|k| k.stuck);
    has_release_failed(m)
        || (m.status.is_returning() && (was() || index.now >= release_deadline_ms(index, m, erase)))
}

/// Returns the time of the next release retry: after 1, 2, 4 and up to 60 minutes.
pub(crate) fn next_release_retry_ms(index: &WorldIndex<'_>, m: &Machine) -> Millis {
    let tried = index
        .machine_memory(m)
        .and_then(|k| Some((k.tried_ms?, k.tries)));
    match tried {
        None => release_start_ms(index, m).saturating_add(60_000),
        Some((at, tries)) => retry_time_ms(at, tries),
    }
}

/// Returns `at` plus a back-off that starts at 1 minute and doubles with each try, up to 60 minutes.
pub(crate) fn retry_time_ms(at: Millis, tries: u32) -> Millis {
    at.saturating_add(ms_of(60 * (1_u32 << tries.min(6)).min(60)))
}
