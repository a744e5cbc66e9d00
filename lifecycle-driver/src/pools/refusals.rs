//! Machines that MAAS refuses to deploy: they are given back, and others are taken.

use lifecycle_core::Verb;
use sdk_transport::{Error, ErrorKind};

use super::state::BetweenPolls;

/// After so many refusals that could pass an allocated machine is given back.
const MOST_REFUSALS: u32 = 3;

/// Whether MAAS says that it cannot deploy a machine as it is, such as one without a root filesystem or a locked one. Another machine may do.
pub(super) fn is_refused_machine(verb: &Verb, error: &Error) -> bool {
    matches!(verb, Verb::Deploy { .. }) && is_final(error)
}

fn is_final(error: &Error) -> bool {
    matches!(error.kind(), ErrorKind::BadRequest | ErrorKind::Forbidden)
}

impl BetweenPolls {
    /// Counts a refusal to deploy a machine.
    pub(super) fn refused(&mut self, system_id: &str, error: &Error) {
        let refusals = self.refusals.entry(system_id.to_owned()).or_default();
        *refusals = if is_final(error) {
            MOST_REFUSALS
        } else {
            refusals.saturating_add(1)
        };
    }

    /// Whether MAAS will not deploy this machine.
    pub(super) fn is_refused(&self, system_id: &str) -> bool {
        let refusals = self.refusals.get(system_id);
        refusals.is_some_and(|refusals| *refusals >= MOST_REFUSALS)
    }
}
