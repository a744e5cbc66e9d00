//! The outcome of an update for the users of the service: which machines get requests and can run pods.

use super::{Attempt, Checker};
use crate::checks::{Check, Verdict};
use crate::pools::host::Host;
use crate::pools::hosts::Hosts;
use crate::pools::other_people::is_cordoned_or_tainted;
use crate::pools::steps::Hook;
use crate::requests::{Kind, Write};

impl Attempt<'_> {
    fn serves(&self, hosts: &Hosts, host: &Host) -> bool {
        // A person may have removed our cordon.
        let has_our_cordon =
            host.is_cordoned_by_us && hosts.node(host).is_none_or(is_cordoned_or_tainted);
        let takes_pods = !host.repels_pods() && !has_our_cordon;
        !self.is_down(host) && !host.is_out_of_balancer && (takes_pods || !self.knows_kubernetes())
    }
}

impl Checker {
    /// Judges the first step that takes a machine out of service for its release.
    pub(super) fn check_serving(&self, attempt: &Attempt<'_>) -> Option<Verdict> {
        let Attempt { write, host, .. } = attempt;
        let is_departure = write.kind == Kind::Release
            || write.kind == Kind::Cordon && host.has_annotation("leaving");
        if !is_departure
            || !host.is_working()
            || !attempt.serves(&self.hosts, host)
            || self.is_repair(host)
        {
            return None;
        }
        let is_cordoned_successor = |it: &Host| {
            attempt.knows_kubernetes()
                && it.succeeds(host)
                && self.hosts.node(it).is_some_and(is_cordoned_or_tainted)
        };
        self.check_minimum(Check::Serving, attempt, |it| {
            !attempt.serves(&self.hosts, it) || is_cordoned_successor(it)
        })
    }

    pub(super) fn check_release_is_planned(&self, attempt: &Attempt<'_>) -> Option<Verdict> {
        let Attempt {
            write, host, run, ..
        } = attempt;
        let plan = run
            .expectation
            .as_ref()
            .filter(|_| run.is_apply() && self.has_no_outside_failure(write.process))?;
        if write.kind != Kind::Release || !host.is_working() {
            return None;
        }

        let planned = plan.releases.iter().filter(|id| *id == host.id()).count();
        let earlier = run
            .changed(Kind::Release)
            .filter(|it| it.id() == host.id() && it.is_working())
            .count();
        Some(Check::PlannedReleases.requires(earlier < planned, || {
            format!(
                "{} after {earlier} of {planned} planned releases",
                attempt.describe()
            )
        }))
    }

    pub(crate) fn remove_from_balancer(&mut self, process: usize, hook: Hook, system_id: &str) {
        let (run, host) = (&self.runs[&process], self.hosts.get(system_id));
        self.trace
            .log(format_args!("#{process} {hook:?} removes {}", host.name()));

        if hook == Hook::BeforeRelease {
            // For the service, the hook is as good as the release.
            let mut write = Write::shutdown(process, system_id, self.trace.now_ms());
            write.kind = Kind::Release;
            let attempt = Attempt {
                write: &write,
                run,
                host,
                documents: self.documents_of(run),
            };
            self.trace.record_all(self.check_serving(&attempt));
        }
        self.hosts.get_mut(system_id).is_out_of_balancer = true;
    }

    pub(crate) fn add_to_balancer(&mut self, process: usize, hook: Hook, system_id: &str) {
        let host = self.hosts.get_mut(system_id);
        self.trace
            .log(format_args!("#{process} {hook:?} adds {}", host.name()));
        (host.is_out_of_balancer, host.awaits_after_deploy) = (false, false);
    }

    /// Once the pools have converged, every hook that removed a member has been undone.
    pub(crate) fn check_members_are_in_balancer(&self) {
        let missing = self.hosts.members().find(|it| it.is_out_of_balancer);
        self.trace.record(
            Check::MatchesDocument
                .forbids(missing.map(|it| format!("{} is not in the load balancer", it.name()))),
        );
    }
}
