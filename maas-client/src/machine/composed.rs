//! Allocations for which MAAS could compose a VM. It does so if no free machine matches, and then ignores some options.

use sdk_transport::definition::{Options, ToArg};
use sdk_transport::{Error, ErrorKind, Suggestion, message};

use super::held::HeldMachines;
use super::{AllocateOptions, Machine, MachineFilter, Machines, NodeStatus, ReleaseOptions};
use crate::compatibility::Feature;

/// The constraints that MAAS does not apply when it composes a VM (`api/machines.py`).
const IGNORED_WHEN_COMPOSING: [&str; 12] = [
    "hostname",
    "min_cpu_speed_mhz",
    "pool",
    "not_pool",
    "not_zone",
    "subnets",
    "not_subnets",
    "fabrics",
    "not_fabrics",
    "fabric_classes",
    "not_fabric_classes",
    "devices",
];

fn no_match_error(message: impl Into<sdk_transport::Message>) -> Error {
    Error::new(ErrorKind::NoMatchingMachine, message)
        .with_operation("machine.allocate")
        .with_hint("relax the constraints, or add a matching machine")
}

impl Machines {
    /// Allocates a machine that meets every constraint.
    pub(super) async fn allocate_matching(
        &self,
        options: &AllocateOptions,
    ) -> Result<Machine, Error> {
        // MAAS composes nothing for a request that has system IDs.
        if options.system_id.is_some() {
            return self.allocate_unchecked(options).await;
        }
        if options.dry_run == Some(true) {
            return self.dry_run_among_free(options).await;
        }

        let machine = self.allocate_unchecked(options).await?;
        if machine.pod.is_none() || machine.current_commissioning_result_id.is_some() {
            return Ok(machine);
        }

        let held = HeldMachines::new(&self.client);
        held.add(&machine);
        let Some(missed) = held.finish(self.find_missed_constraint(&machine, options).await)?
        else {
            return Ok(machine);
        };
        // The release deletes the VM.
        let handle = self.client.machine(&machine.system_id);
        held.finish(handle.release(&ReleaseOptions::new()).await)?;
        held.remove(&machine);
        Err(no_match_error(message![
            "no free machine matches, and the VM that MAAS composed has missed ",
            Suggestion::argument(missed)
        ]))
    }

    async fn free_system_ids(&self) -> Result<Vec<String>, Error> {
        let ready = MachineFilter::new().status([NodeStatus::Ready]);
        let free = self.list(&ready).await?.complete()?.into_iter();
        let free = free.filter(|machine| machine.status == NodeStatus::Ready);
        Ok(free.map(|machine| machine.system_id).collect())
    }

    async fn dry_run_among_free(&self, options: &AllocateOptions) -> Result<Machine, Error> {
        let system_ids = self.free_system_ids().await?;

        let takes_several = self.client.has_feature(Feature::MultiValueFilters).await?;
        let per_request = if takes_several { usize::MAX } else { 1 };
        for candidates in system_ids.chunks(per_request) {
            let among = options.clone().system_id(candidates.to_vec());
            match self.allocate_unchecked(&among).await {
                Err(error) if error.kind() == ErrorKind::NoMatchingMachine => {}
                result => return result,
            }
        }
        Err(no_match_error("no free machine matches the constraints"))
    }

    async fn find_missed_constraint(
        &self,
        machine: &Machine,
        options: &AllocateOptions,
    ) -> Result<Option<&'static str>, Error> {
        let given = options.give().unwrap_or_default();
        for name in IGNORED_WHEN_COMPOSING {
            let Some(value) = given.get(name).filter(|value| !value.is_null()) else {
                continue;
            };
            let mut filter = MachineFilter::new().system_id([machine.system_id.clone()]);
            let is_met = match name {
                "hostname" => *value == machine.hostname || *value == machine.fqdn,
                "min_cpu_speed_mhz" => value.as_u64() <= Some(machine.cpu_speed.into()),
                // No list has a filter for fabric classes.
                _ => {
                    filter.set(name, value.clone()).unwrap_or_default()
                        && !self.list(&filter).await?.is_empty()
                }
            };
            if !is_met {
                return Ok(Some(name));
            }
        }
        Ok(None)
    }
}
