//! Whose a machine is that a cluster holds or held, and whether MAAS has it back.

use lifecycle_core::MachineStatus;

use crate::Holder;
use crate::inventory::{is_being_released, is_free, is_in_use};

/// Of a machine that a cluster holds or held: whose it was, and whether it was on its way back.
#[derive(Default)]
pub(super) struct Held {
    pub(super) holder: Holder,
    status: MachineStatus,
    pub(super) returning: bool,
}

impl Held {
    /// Takes in what MAAS says now; whether it has the machine back. `lost`: it is somebody else's.
    pub(super) fn is_back(&mut self, lost: bool, status: MachineStatus) -> bool {
        // What is being deployed was let go of in between if it was deployed before.
        let taken_anew = self.status == MachineStatus::Deployed
            && matches!(status, MachineStatus::Allocated | MachineStatus::Deploying);
        self.status = status;
        self.returning |= taken_anew || lost || is_free(status) || is_being_released(status);
        // One on its way back that somebody uses is used by somebody else.
        is_free(status) || lost || (self.returning && is_in_use(status))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use MachineStatus::{Allocated, Deployed, Deploying, FailedReleasing, Ready, Releasing};

    #[test]
    fn a_machine_that_somebody_else_took_is_back_and_a_stuck_one_is_not() {
        for (story, back) in [
            (&[("a", Deployed), ("a", Releasing), ("", Ready)][..], true),
            (&[("a", Deployed), ("a", Releasing)], false),
            (
                &[("a", Deployed), ("a", Releasing), ("a", FailedReleasing)],
                false,
            ),
            (&[("a", Deployed), ("a", Releasing), ("a", Allocated)], true),
            (&[("a", Deployed), ("a", Deploying)], true),
            (&[("a", Deployed), ("b", Deployed)], true),
            (
                &[("a", Allocated), ("a", Deploying), ("a", Deployed)],
                false,
            ),
        ] {
            let (mut held, mut last) = (Held::default(), false);
            let none = BTreeMap::new();
            for (owner, status) in story {
                let lost = held.holder.conflicts_with(Some(owner), &none);
                held.holder
                    .merge(Holder::from_machine(Some(owner), &none, &[]));
                last = held.is_back(lost, *status);
            }
            assert_eq!(last, back, "{story:?}");
        }
    }
}
