//! The parts of promise 6 that read the simulator: which blockers exist, and whether the pools match their document.

use sdk_transport::Error;

use super::Checker;
use crate::pools::hosts::Host;
use crate::pools::other_people::is_cordoned_or_tainted;

impl Checker {
    /// Whether a member is in a state that only a person can end.
    fn needs_a_person(&self, host: &Host) -> bool {
        let is_cordoned = self.hosts.node(host).is_some_and(is_cordoned_or_tainted);
        let is_vm_host = self
            .region
            .vm_hosts()
            .iter()
            .any(|it| it.system_id == host.id());
        let has_no_hardware = host.machine.cpu_count == 0;
        let is_off_for_good =
            !host.is_powered() && (host.has_manual_power() || host.machine.osystem.is_empty());
        host.machine.locked
            || host.is_in_maintenance()
            || host.has_annotation("service")
            || host.has_status(&["Failed testing"]) && !host.has_annotation("removed")
            || is_cordoned
            || is_vm_host
            || has_no_hardware
            || host
                .pool()
                .is_some_and(|pool| self.is_disk_hidden_from(host, pool))
            || is_off_for_good
            || host.has_lost_address(&self.hosts)
    }

    /// Whether an error names a disruption budget or a member that really needs a person.
    pub(super) fn names_an_obstacle(&self, error: &Error) -> bool {
        let text = error.to_string();
        let is_named = |host: &Host| text.contains(host.name()) && self.needs_a_person(host);
        self.hosts.cluster.min_available > 0
            && (text.contains("disruption budget") || text.contains("blocked by pdb"))
            || self.hosts.members().any(is_named)
    }

    fn may_lack_machines(&self) -> bool {
        let document = self.document();
        let is_constrained = document.pools().any(|pool| {
            pool.0["machines"]
                .as_object()
                .into_iter()
                .flatten()
                .any(|(_, it)| it != "")
                || pool.0["in_memory"] == true
        });
        let sizes = document.pools().map(|pool| {
            self.settings
                .possible_sizes(pool)
                .into_iter()
                .max()
                .unwrap()
        });
        // A machine that has been released may be excluded after a failure or a removal.
        let is_usable = |it: &&Host| {
            it.is_member() && !self.needs_a_person(it)
                || it.has_status(&["Ready"]) && it.tenure == 0 && !it.is_in_maintenance()
        };
        is_constrained
            || self.hosts.all.iter().filter(is_usable).count() as u64 <= sizes.sum::<u64>() + 1
    }

    pub(crate) fn check_blocker_exists(&self, error: &Error) {
        let (text, document) = (error.to_string(), self.document());
        let exists = match error.code() {
            "E_OUTSIDE_WINDOW" => self.was_closed_within(&document, 0),
            "E_PAUSED" => self.settings.may_be_paused,
            "E_NOT_MENTIONED" => self
                .hosts
                .all
                .iter()
                .filter_map(Host::pool)
                .any(|pool| document.pool(pool).is_none()),
            "E_UNSUPPORTED" => self.erasing_since_ms.is_some() && text.contains("erase"),
            "E_CAPACITY" | "E_NO_SPARE" => self.may_lack_machines(),
            "TOO_MANY_LOST" => !document.max_lost().is_null(),
            "TIMEOUT"
                if self
                    .hosts
                    .all
                    .iter()
                    .any(|it| it.is_erasing_and_named_in(&text)) =>
            {
                true
            }
            _ if text.contains("no matching machine is free") && self.may_lack_machines() => true,
            _ if text.contains("no progress") && self.names_an_obstacle(error) => true,
            _ if text.contains("suspended") => self.failure_ms.is_some(),
            _ => self.names_an_obstacle(error),
        };
        self.trace.check_applies("a named blocker exists", true);
        if !exists {
            self.trace.violate(
                "a named blocker exists",
                format_args!("{}: {error}", error.code()),
            );
        }
    }

    pub(crate) fn check_pools_match_document(&self) {
        let promise = "the pools match their document";
        for pool in self.document().pools() {
            let members = Vec::from_iter(
                self.hosts
                    .members()
                    .filter(|it| it.pool() == Some(pool.name())),
            );
            let sizes = self.settings.expected_sizes(pool);
            if !sizes.contains(&(members.len() as u64)) {
                let evidence = format!(
                    "{} has {} machines instead of {sizes:?}",
                    pool.name(),
                    members.len()
                );
                self.trace
                    .violate("a pool has the size that was last set", evidence);
            }
            for host in members {
                let series = &host.machine.distro_series;
                if !host.has_status(&["Deployed"])
                    || !host.is_powered()
                    || !series.is_empty() && series != pool.series()
                {
                    let state = format!(
                        "{}, {}, {series}",
                        host.machine.status, host.machine.power_state
                    );
                    self.trace
                        .violate(promise, format_args!("{} is {state}", host.name()));
                }
                if self.hosts.has_kubernetes()
                    && self.hosts.node(host).is_none_or(is_cordoned_or_tainted)
                {
                    self.trace.violate(
                        promise,
                        format_args!("{} has no schedulable node", host.name()),
                    );
                }
            }
        }
    }

    pub(crate) fn check_nothing_leaked(&self) {
        let is_leaked = |it: &&Host| it.is_ours() && !it.has_status(&["Broken"]);
        if let Some(host) = self.hosts.all.iter().find(is_leaked) {
            self.trace.violate(
                "no machine is leaked",
                format_args!("{} is {}", host.name(), host.machine.status),
            );
        }
        self.report(self.disks.check_survival(&self.hosts, &self.region));
    }
}
