//! Promise 2: we change no machine that is another user's, disowned, locked or in maintenance.

use std::collections::BTreeMap;

use super::change::Kind;
use super::power::Shutdowns;
use super::{Attempt, Finding, GAP_MS};
use crate::pools::hosts::{Host, Hosts};
use crate::pools::steps::Command;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Reason {
    OtherUser,
    /// It is disowned, or has never been adopted.
    Unmanaged,
    Locked,
    Maintenance,
}

impl Reason {
    fn applies_to(self, host: &Host) -> bool {
        match self {
            Self::OtherUser => host.machine.owner.is_some() && !host.is_ours(),
            Self::Unmanaged => {
                host.pool().is_none() && (host.is_preexisting || host.has_annotation("disowned"))
            }
            Self::Locked => host.machine.locked,
            Self::Maintenance => host.is_in_maintenance(),
        }
    }

    const fn promise(self) -> &'static str {
        match self {
            Self::OtherUser => "another user's machine is not changed",
            Self::Unmanaged => "a machine outside the pools is not changed",
            Self::Locked => "a locked machine is not changed",
            Self::Maintenance => "a machine in maintenance is not changed",
        }
    }
}

struct Since {
    at_ms: i64,
    /// When each process first read the machine after that.
    reads: BTreeMap<usize, i64>,
}

/// The machines that must not be changed, by system ID and reason.
#[derive(Default)]
pub(super) struct OffLimits(BTreeMap<(String, Reason), Since>);

impl OffLimits {
    pub(super) fn update(&mut self, hosts: &Hosts, now_ms: i64) {
        self.0
            .retain(|(id, reason), _| reason.applies_to(hosts.get(id)));
        for host in &hosts.all {
            for reason in [
                Reason::OtherUser,
                Reason::Unmanaged,
                Reason::Locked,
                Reason::Maintenance,
            ] {
                if reason.applies_to(host) {
                    let since = Since {
                        at_ms: now_ms,
                        reads: BTreeMap::new(),
                    };
                    self.0
                        .entry((host.id().to_owned(), reason))
                        .or_insert(since);
                }
            }
        }
    }

    pub(super) fn record_read(&mut self, process: usize, body: &[u8], now_ms: i64) {
        for ((id, _), since) in &mut self.0 {
            let is_recent = now_ms - since.at_ms < GAP_MS;
            if is_recent && String::from_utf8_lossy(body).contains(&format!("/machines/{id}/")) {
                since.reads.entry(process).or_insert(now_ms);
            }
        }
    }

    pub(super) fn check(&self, attempt: &Attempt<'_>, shutdowns: &Shutdowns) -> Option<Finding> {
        let Attempt { change, host, .. } = attempt;
        let mut reasons = self.0.iter().filter(|((id, _), _)| id == host.id());
        reasons.find_map(|((_, reason), since)| {
            let has_read = since
                .reads
                .get(&change.process)
                .is_some_and(|at_ms| *at_ms <= change.sent_ms);
            let could_know = has_read || change.sent_ms - since.at_ms >= GAP_MS;
            (could_know && !is_allowed(*reason, attempt, shutdowns))
                .then(|| (reason.promise(), attempt.describe()))
        })
    }
}

fn is_allowed(reason: Reason, attempt: &Attempt<'_>, shutdowns: &Shutdowns) -> bool {
    let Attempt {
        change, host, run, ..
    } = attempt;
    match (reason, run.command) {
        (Reason::Unmanaged, Command::Adopt(_) | Command::Disown(_)) => {
            run.names(host) && !change.kind.is_disruptive()
        }
        (Reason::Maintenance, Command::BeginMaintenance(_) | Command::EndMaintenance(_)) => {
            run.names(host) && !host.is_member()
        }
        // A member that is marked Broken leaves its pool, and its description then lists its kept disks.
        (Reason::Unmanaged, _) if change.kind == Kind::Other && host.has_status(&["Broken"]) => {
            !host.pools.is_empty() && !host.has_annotation("disowned")
        }
        // Its Node is deleted too, even if it has been marked fixed since and is still off.
        (Reason::Unmanaged, _)
            if change.kind == Kind::DeleteNode
                && !host.pools.is_empty()
                && host.machine.osystem.is_empty()
                && !host.is_powered()
                && !host.has_annotation("disowned") =>
        {
            true
        }
        // We always undo our own work.
        (Reason::Locked | Reason::Maintenance, _) if change.kind == Kind::PowerOn => {
            shutdowns.is_ours(host)
        }
        // The Node of an earlier installation is not the machine's.
        _ if change.kind == Kind::DeleteNode && !host.has_status(&["Deployed"]) => true,
        // Hiding a kept disk protects it from the people who work on a free machine.
        (Reason::Maintenance, _) if change.kind == Kind::HideDisk => true,
        (Reason::Locked | Reason::Maintenance, _) => !change.kind.is_disruptive(),
        (Reason::OtherUser | Reason::Unmanaged, _) => false,
    }
}
