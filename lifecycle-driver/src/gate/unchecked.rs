//! The rules for the protections about which the gate lacks facts from MAAS.
//!
//! The facts are missing if the driver has no MAAS, or if MAAS hides other users' machines from its API key. The gate
//! refuses unless the key's own evidence rules a protection out. A lock needs none, because MAAS enforces it.

use sdk_transport::message;

use super::effect::{Effect, Target};
use super::protections::Protections;
use crate::inventory::visibility::USE_ADMINISTRATORS_KEY;
use crate::maas_access::WITHOUT_MAAS;
use crate::plan::operation_plan::OperationPlan;
use crate::plan::text::format_names;
use crate::warning_codes::MAAS_UNCHECKED;
use crate::{Problem, Purpose};

const OF_NODES: &str = "maintenance mode, locks, guest VMs";
const GUESTS: &str = "guest VMs";
const LOCKS: &str = "locks";

/// The error code for a change that could affect a protected machine which MAAS hides from the API key.
pub const HIDDEN_MACHINE: &str = "E_HIDDEN_MACHINE";

/// Returns the error for an allocation that could get a hidden machine which a pool has reserved.
pub(crate) fn hidden_reservations_error(can_skip_maas: bool) -> Problem {
    let message = "cannot check that no reserved machine is allocated, because MAAS hides machines from this API key";
    let cause = "a machine pool with `same_machine` reserves machines in this region";
    hidden_machine_error(message.to_owned(), can_skip_maas).with_evidence("cause", cause)
}

fn hidden_machine_error(message: String, can_skip_maas: bool) -> Problem {
    let problem = Problem::error(HIDDEN_MACHINE, message);
    if can_skip_maas {
        problem.hint(message![
            USE_ADMINISTRATORS_KEY,
            ", or skip the checks with ",
            WITHOUT_MAAS
        ])
    } else {
        problem.hint(USE_ADMINISTRATORS_KEY)
    }
}

impl Protections {
    /// Returns an error for each protection that a hidden machine may have, and that the effect would break.
    pub(super) fn check_hidden(&self, effect: &Effect) -> Vec<Problem> {
        let place = &effect.base.place;
        if place.lacks_maas() {
            return Vec::new();
        }

        let can_skip_maas = place.palette.is_some();
        let refuse = |subject: &str, cause: &str, may_have: &dyn Fn(&Target) -> bool| {
            let machines = effect.machines_at_risk().filter(|it| may_have(it));
            let mut names: Vec<String> = machines.map(|it| it.hostname.clone()).collect();
            names.sort();
            let message =
                format!("cannot check {subject}, because MAAS hides machines from this API key");
            (!names.is_empty()).then(|| {
                hidden_machine_error(message, can_skip_maas)
                    .with_evidence("machines", format_names(&names))
                    .with_evidence("cause", cause)
            })
        };

        let maintenance = refuse(
            "maintenance mode",
            "the MAAS tag `maintenance` exists, and may be on a hidden machine",
            &|it| self.has_maintenance_tag && self.unknown.contains(&it.resource.name),
        );
        let guests = refuse(
            "for guest VMs",
            "these machines may host VMs of other users",
            &|it| {
                self.guests
                    .may_be_hidden_on(&it.resource.name, it.system_id.as_ref())
            },
        );
        let reservations = (self.has_hidden_reservations && effect.allocates())
            .then(|| hidden_reservations_error(can_skip_maas));
        [maintenance, guests, reservations]
            .into_iter()
            .flatten()
            .collect()
    }

    /// Returns the warning about the checks that this effect needs, and that cannot be made.
    pub(crate) fn unchecked_warning(&self, effect: &Effect) -> Option<Problem> {
        let hidden = || Some(hidden_machines_warning(&self.list_unchecked(effect)?));
        effect.base.unchecked_warning().or_else(hidden)
    }

    /// Returns the warning for `check`, which also tells a user who changes nothing what the API key cannot see.
    pub(super) fn hidden_nodes_warning(&self) -> Option<Problem> {
        (!self.unknown.is_empty()).then(|| hidden_machines_warning(OF_NODES))
    }

    /// Lists the checks that hidden machines prevent.
    pub(crate) fn list_unchecked(&self, effect: &Effect) -> Option<String> {
        if effect.base.place.lacks_maas() {
            return None;
        }

        let mut at_risk = effect.machines_at_risk();
        let risks_hidden_machine = at_risk.any(|it| self.unknown.contains(&it.resource.name));
        if risks_hidden_machine {
            return Some(LOCKS.to_owned());
        }
        let are_guests_unknown = self.guests.are_unknown_on(&effect.system_ids_at_risk());
        are_guests_unknown.then(|| GUESTS.to_owned())
    }
}

fn hidden_machines_warning(checks: &str) -> Problem {
    let message = "some checks were skipped, because MAAS hides machines from this API key";
    Problem::warning(MAAS_UNCHECKED, message)
        .with_evidence("not checked", checks)
        .hint(USE_ADMINISTRATORS_KEY)
}

impl OperationPlan {
    pub(crate) fn unchecked_warning(&self) -> Option<Problem> {
        if !self.place.lacks_maas() {
            return Some(hidden_machines_warning(self.unchecked.as_ref()?));
        }

        let others = match self.purpose {
            Purpose::Delete if self.deletes_cluster() => {
                "disk erasure, release of the machines, leftover DNS names"
            }
            Purpose::Delete => return None,
            _ => "reserved machines, free machines and addresses, domain, image",
        };
        let warning = Problem::warning(MAAS_UNCHECKED, "the checks that need MAAS were skipped")
            .with_evidence("not checked", format!("{OF_NODES}, {others}"))
            .hint("check these in MAAS, or ask its administrator");
        Some(warning)
    }
}
