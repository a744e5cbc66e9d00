//! The warning that lists what the plan of a cluster or gateway could not check without MAAS.

use crate::warning_codes::MAAS_UNCHECKED;
use crate::{Problem, Purpose, SavedPlan};

impl SavedPlan {
    pub(crate) fn unchecked_warning(&self) -> Option<Problem> {
        if !self.place.lacks_maas() {
            return None;
        }

        let others = match self.purpose {
            Purpose::Delete if self.deletes_cluster() => {
                "disk erasure, release of the machines, leftover DNS names"
            }
            Purpose::Delete => return None,
            _ => "reserved machines, free machines and addresses, domain, image",
        };
        let warning = Problem::warning(MAAS_UNCHECKED, "the checks that need MAAS were skipped")
            .with_evidence(
                "not checked",
                format!("maintenance mode, locks, guest VMs, {others}"),
            )
            .hint("check these in MAAS, or ask its administrator");
        Some(warning)
    }
}
