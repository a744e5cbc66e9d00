//! Checks of a change against the machines in maintenance.

use std::collections::BTreeSet;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Code, Machine, MachineStatus, arg};
use sdk_transport::{Error, Suggestion, message};

use crate::gate::{Effect, Protections};
use crate::inventory::guests::Guests;
use crate::inventory::system_ids_in_maintenance;
use crate::palette::context::Context;
use crate::preflight::constraints::machines_matching_sent_constraints;
use crate::preflight::resources::pools_with_paths;
use crate::{Problem, Status};

/// Reads which machines of a cluster are protected. Sends no request if the effect takes no machine down.
pub(crate) async fn read_protections(
    context: &Context,
    effect: &Effect,
    status: &Status,
) -> Result<Protections, Error> {
    if effect.machines_at_risk().next().is_none() {
        return Ok(Protections::default());
    }
    let hosts = effect.system_ids_at_risk();
    let guests = context
        .maas
        .read(|maas| Guests::list_on_machines(maas, &hosts));
    let (in_maintenance, guests) = tokio::try_join!(read_maintenance(context), guests)?;
    Ok(Protections {
        guests: guests.unwrap_or_default(),
        ..Protections::new(in_maintenance, status)
    })
}

/// Returns the system IDs of the machines that are known to be in maintenance.
pub(crate) async fn read_maintenance(context: &Context) -> Result<BTreeSet<String>, Error> {
    let read = context
        .maas
        .read(|maas| system_ids_in_maintenance(maas, &context.policy));
    Ok(read.await?.unwrap_or_default())
}

pub(crate) fn warn_if_maintenance_machines_allocatable(
    context: &Context,
    document: &ClusterDocument,
    machines: &[Machine],
) -> Vec<Problem> {
    let tag = &context.policy.maintenance_tag;
    let is_free_and_tagged =
        |machine: &&Machine| machine.status == MachineStatus::Ready && machine.tags.contains(tag);

    let plan = document.plan();
    let pools = pools_with_paths(&plan)
        .into_iter()
        .filter_map(|(path, pool)| {
            let fitting =
                machines_matching_sent_constraints(pool, machines).filter(is_free_and_tagged);
            let names: Vec<&str> = fitting.map(|machine| &*machine.hostname).collect();
            if names.is_empty() {
                return None;
            }

            let message = format!(
                "Palette may allocate a machine that is in maintenance to pool \"{}\"",
                pool.id
            );
            let hint = message![
                "prevent the allocation by marking each machine as broken, as in ",
                Suggestion::call_on("machine", "mark_broken").for_object(names[0])
            ];
            let place = format!("{path}/machines");
            let problem = Problem::new(Code::WouldWait, place, message)
                .with_evidence("in maintenance", names.join(", "))
                .hint(hint);
            Some(problem.with_arg(arg::POOL, pool.id.clone()))
        });

    pools.collect()
}
