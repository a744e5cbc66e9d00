//! Recent changes, and which processes can have seen them.
//!
//! Each change has a key that names one machine, Node or setting, so that it excuses only the requests that it
//! concerns.

use std::collections::BTreeMap;

use crate::requests::Write;

/// The longest time from a read to the request that depends on it.
pub(crate) const GAP_MS: i64 = 15_000;
/// The author of changes by people, hardware and kubelets. Processes are numbered from 1.
pub(crate) const OUTSIDE: usize = 0;

struct Sighting {
    at_ms: i64,
    /// When each process first read the object after the change.
    reads: BTreeMap<usize, i64>,
}

#[derive(Default)]
pub(crate) struct Sightings {
    /// The last change of each object by each author.
    changes: BTreeMap<(String, usize), Sighting>,
    /// When each process started. It has no excuse for overlooking an earlier change.
    started_ms: BTreeMap<usize, i64>,
}

/// Returns the text that identifies a machine in a URL or a response.
pub(crate) fn machine_key(system_id: &str) -> String {
    format!("/machines/{system_id}/")
}

/// Returns the key of a machine's real power state, which only its BMC knows.
pub(crate) fn power_key(system_id: &str) -> String {
    machine_key(system_id) + "?op=query_power_state"
}

/// Returns the key of a machine's last release by a command.
pub(crate) fn release_key(system_id: &str) -> String {
    machine_key(system_id) + "?op=release"
}

impl Sightings {
    pub(crate) fn record_start(&mut self, process: usize, now_ms: i64) {
        self.started_ms.insert(process, now_ms);
    }

    pub(crate) fn record_change(&mut self, key: String, author: usize, at_ms: i64) {
        let reads = BTreeMap::new();
        self.changes
            .insert((key, author), Sighting { at_ms, reads });
    }

    /// Records a read of the objects whose key ends the URL or occurs in the response.
    pub(crate) fn record_read(&mut self, process: usize, url: &str, response: &[u8], now_ms: i64) {
        for ((key, _), sighting) in &mut self.changes {
            let is_recent = now_ms - sighting.at_ms < GAP_MS && now_ms > sighting.at_ms;
            if is_recent && (url.ends_with(key) || String::from_utf8_lossy(response).contains(key))
            {
                sighting.reads.entry(process).or_insert(now_ms);
            }
        }
    }

    fn recent<'a>(&'a self, write: &'a Write) -> impl Iterator<Item = (&'a str, &'a Sighting)> {
        let changes = self.changes.iter().filter(|((_, author), sighting)| {
            *author != write.process
                && sighting.at_ms > self.started_ms[&write.process]
                && write.sent_ms - sighting.at_ms < GAP_MS
        });
        changes.map(|((key, _), sighting)| (&**key, sighting))
    }

    /// Whether someone else has changed an object with such a key just before the write.
    pub(crate) fn any_is_recent(&self, write: &Write, matches: impl Fn(&str) -> bool) -> bool {
        self.recent(write).any(|(key, _)| matches(key))
    }

    /// Whether someone else has changed the object just before the write, and after the process last read it.
    pub(crate) fn is_unseen(&self, write: &Write, key: &str) -> bool {
        self.recent(write).any(|(changed, sighting)| {
            let read_ms = sighting.reads.get(&write.process);
            changed == key && read_ms.is_none_or(|at_ms| *at_ms > write.sent_ms)
        })
    }
}

/// When each process has read each machine on its own, by process and system ID.
#[derive(Default)]
pub(crate) struct Lookups(BTreeMap<(usize, String), Vec<i64>>);

impl Lookups {
    /// A few requests may lie between a read and the request that it guards.
    const DIRECTLY_MS: i64 = 2000;

    pub(crate) fn record(&mut self, process: usize, system_id: &str, now_ms: i64) {
        let times = self.0.entry((process, system_id.to_owned())).or_default();
        times.push(now_ms);
    }

    pub(crate) fn directly_precede(&self, write: &Write, system_id: &str) -> bool {
        let times = self.0.get(&(write.process, system_id.to_owned()));
        let period = write.sent_ms - Self::DIRECTLY_MS..=write.sent_ms;
        times.is_some_and(|times| times.iter().rev().any(|it| period.contains(it)))
    }
}
