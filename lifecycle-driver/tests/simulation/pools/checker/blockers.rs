//! Promise 6: the blocker that an error names exists.

use sdk_transport::Error;

use super::Checker;
use crate::checks::{Check, Verdict};
use crate::pools::document::Document;
use crate::pools::host::{Holder, Host};
use crate::pools::other_people::is_cordoned_or_tainted;
use crate::site::Version;

impl Checker {
    /// Whether a member is in a state that only a person can end.
    pub(super) fn needs_a_person(&self, host: &Host) -> bool {
        let is_cordoned = self.hosts.node(host).is_some_and(is_cordoned_or_tainted);
        let is_vm_host = self
            .region
            .vm_hosts()
            .iter()
            .any(|it| it.system_id == host.id());
        let is_off_for_good =
            !host.is_powered() && (host.has_manual_power() || host.machine.osystem.is_empty());
        host.machine.locked
            || host.is_in_maintenance()
            || host.has_annotation("service")
            || host.has_status(&["Failed testing"]) && !host.has_annotation("removed")
            || is_cordoned
            || is_vm_host
            || host.is_uncommissioned()
            || host
                .pool()
                .is_some_and(|pool| self.is_disk_hidden_from(host, pool))
            || is_off_for_good
            || host.has_lost_address(&self.hosts)
    }

    pub(super) fn names_a_member_that_needs_a_person(&self, text: &str) -> bool {
        self.hosts
            .members()
            .any(|it| text.contains(it.name()) && self.needs_a_person(it))
    }

    pub(super) fn names_a_blocking_budget(&self, text: &str) -> bool {
        self.hosts.cluster.min_available > 0
            && (text.contains("disruption budget") || text.contains("blocked by pdb"))
    }

    pub(crate) fn check_blocker_exists(&self, document: &Document, error: &Error) -> Verdict {
        let text = error.to_string();
        let is_erasing = self
            .hosts
            .all
            .iter()
            .any(|it| it.is_erasing_and_named_in(&text));
        let exists = match error.code() {
            "E_OUTSIDE_WINDOW" => self.was_closed_within(document, 0),
            "E_DATA_LOSS" => self.hosts.members().any(|it| {
                let has_data = it.has_annotation("protection") || it.has_annotation("adopted");
                has_data && text.contains(it.name())
            }),
            "E_NO_DRAIN" => {
                !document.has_kubernetes()
                    && self.hosts.members().any(|it| it.has_annotation("worker"))
            }
            "E_PAUSED" => self.settings.may_be_paused,
            "E_NOT_MENTIONED" => self
                .hosts
                .all
                .iter()
                .filter_map(Host::pool)
                .any(|pool| document.pool(pool).is_none()),
            "FORBIDDEN" if self.trace.site.lacks_right_named_in(&text) => true,
            "E_UNSUPPORTED" if text.contains("`in_memory`") => {
                self.trace.site.maas == Version::V3_4
            }
            "E_UNSUPPORTED" => self.erases_on_release && text.contains("erase"),
            "E_CAPACITY" | "E_NO_SPARE" => self.may_lack_machines(document),
            "E_CONTRACT_WOULD_LOSE_CAPACITY" => {
                let no_longer_fits = |it: &Host| {
                    it.pool()
                        .and_then(|name| document.pool(name))
                        .is_some_and(|pool| !pool.accepts(it))
                };
                self.hosts
                    .members()
                    .any(|it| text.contains(it.name()) && no_longer_fits(it))
            }
            "TOO_MANY_LOST" => !document.max_lost().is_null(),
            "TIMEOUT" if is_erasing => true,
            "E_NOT_SERVICED" if text.contains("would erase the disks in `keep_disks`") => document
                .pools()
                .any(|it| it.has_destructive_test() && !it.kept_disks().is_empty()),
            // While our pools have no machine, their name is taken by the other user's.
            _ if text.contains("belong to another MAAS user") => {
                let has_copies =
                    |it: &Host| it.holder == Holder::OtherUser && it.has_annotation("node");
                self.hosts.all.iter().any(has_copies) && self.hosts.members().next().is_none()
            }
            _ if text.contains("no matching machine is free")
                && self.may_lack_machines(document) =>
            {
                true
            }
            _ if text.contains("suspended") && self.setback_ms.is_some() => true,
            _ => {
                self.names_a_blocking_budget(&text)
                    || self.names_a_member_that_needs_a_person(&text)
            }
        };
        Check::BlockerExists.requires(exists, || format!("{}: {error}", error.code()))
    }
}
