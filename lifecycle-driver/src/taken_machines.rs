//! The machines that an operation has taken and that MAAS does not have back: whoever stops it has to know of them.

use std::collections::BTreeSet;

use crate::Resource;
use crate::look::{Look, MachineSeen};
use crate::operation::Reporter;

#[derive(Default)]
pub(crate) struct AllocationTracker {
    /// The system ids of those that the cluster had before. The operation answers for them only if it said so itself.
    initial_machines: BTreeSet<String>,
}

impl AllocationTracker {
    /// Begins with what there is before anything is done.
    pub(crate) fn new(before: &Look) -> Self {
        let machines = before.machines.iter();
        Self {
            initial_machines: machines.map(|it| it.system_id.clone()).collect(),
        }
    }

    /// Notes what has become of the machines.
    pub(crate) fn record(
        &self,
        look: &Look,
        resource_of: impl Fn(&MachineSeen) -> Resource,
        report: &Reporter,
    ) {
        for machine in &look.machines {
            let resource = resource_of(machine);
            report.update_created(|created| {
                if machine.back {
                    created.remove(&resource);
                } else if !self.initial_machines.contains(&machine.system_id)
                    || created.contains(&resource)
                {
                    created.put(resource);
                }
            });
        }
    }
}
