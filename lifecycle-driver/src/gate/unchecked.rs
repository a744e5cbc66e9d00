//! The warning that lists the checks for which the gate lacks facts from MAAS.
//!
//! The facts are missing if the driver has no MAAS, or if MAAS hides other users' machines from its API key.

use super::effect::Effect;
use super::protections::Protections;
use crate::inventory::visibility::USE_ADMINISTRATORS_KEY;
use crate::plan::operation_plan::OperationPlan;
use crate::warning_codes::MAAS_UNCHECKED;
use crate::{Problem, Purpose};

const OF_NODES: &str = "maintenance mode, locks, guest VMs";
const GUESTS: &str = "guest VMs";
const RESERVATIONS: &str = "reserved machines";

impl Protections {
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
        let mut checks = Vec::new();
        if risks_hidden_machine {
            checks.push(OF_NODES);
        } else if self.guests.are_unknown_on(&effect.system_ids_at_risk()) {
            checks.push(GUESTS);
        }
        if self.has_hidden_reservations && effect.allocates() {
            checks.push(RESERVATIONS);
        }
        (!checks.is_empty()).then(|| checks.join(", "))
    }
}

/// Returns the warning for a new cluster or gateway. A reserved machine keeps its owner until its release has ended.
pub(crate) fn hidden_reservations_warning() -> Problem {
    hidden_machines_warning(RESERVATIONS)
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
