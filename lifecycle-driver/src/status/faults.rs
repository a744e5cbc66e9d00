//! Finds the causes of failed deployments and stuck nodes, for a status that a user has asked for.

use futures_util::future::join_all;
use lifecycle_core::{MachineStatus, Millis, Timings, duration_text};
use maas_client::{Client, EventFilter};
use sdk_transport::text::into_one_line;

use super::bmc::find_unreachable_bmc;
use super::machine_tracking::is_failed_status;
use super::node_attempts::FAILURE_EVENT;
use super::{NodeFault, ObservedMachine, ObservedNode, Status};
use crate::inventory::events::{by_allocation, list_machine_events};

/// The number of failed machines, and of new nodes, whose cause is read. Each takes its own requests.
const MAX_DIAGNOSES: usize = 10;

/// The time in which a back end notices a failed deployment, releases the machine and allocates another.
const RETRY_WITHIN_MS: Millis = 15 * 60_000;

/// Gives a status its name and its faults. A cause that cannot be read fails nothing.
pub(crate) async fn explain(
    mut status: Status,
    name: &str,
    maas: Option<&Client>,
    timings: &Timings,
) -> Status {
    let failed = status
        .unreleased_machines()
        .filter(|machine| is_failed_status(machine.status));
    let diagnoses = failed
        .take(MAX_DIAGNOSES)
        .map(|machine| diagnose(maas, machine));
    let mut faults = join_all(diagnoses).await;

    if !status.is_machine_pools {
        let joining = status.nodes.iter().filter(|node| {
            let is_explained = faults.iter().any(|fault| fault.name == node.name);
            !node.ready && !node.has_joined() && !node.is_deleting() && !is_explained
        });
        let causes = joining
            .take(MAX_DIAGNOSES)
            .map(|node| explain_new_node(maas, &status, node, timings));
        let causes: Vec<_> = causes.collect();
        faults.extend(join_all(causes).await.into_iter().flatten());

        if let Some(maas) = maas
            && let Some(problem) = find_unreachable_bmc(maas, &status).await
        {
            faults.push(fault(
                "",
                "",
                format!("{}; {}", problem.message, problem.hint),
            ));
        }
    }

    status.name = Some(name.to_owned());
    status.faults = faults;
    status
}

fn fault(name: &str, pool: &str, cause: String) -> NodeFault {
    NodeFault {
        name: name.to_owned(),
        pool: pool.to_owned(),
        cause: into_one_line(cause),
    }
}

async fn diagnose(maas: Option<&Client>, machine: &ObservedMachine) -> NodeFault {
    let cause = match maas {
        Some(maas) => match maas.machine(&machine.system_id).diagnose().await {
            Ok(diagnosis) => diagnosis.to_string(),
            Err(error) => format!(
                "{}; cannot read the cause from MAAS: {}",
                machine.label,
                error.message()
            ),
        },
        None => machine.label.clone(),
    };
    fault(&machine.hostname, &machine.pool, cause)
}

async fn explain_new_node(
    maas: Option<&Client>,
    status: &Status,
    node: &ObservedNode,
    timings: &Timings,
) -> Option<NodeFault> {
    let mut machines = status.unreleased_machines();
    let machine = machines.find(|machine| node.runs_on(&machine.system_id, &machine.hostname));
    if let Some((maas, machine)) = maas
        .zip(machine)
        .filter(|(_, it)| it.status != MachineStatus::Deployed)
        && let Some(failure) = find_preceding_failure(maas, machine).await
    {
        let cause = format!("allocated right after a deployment failed on {failure}");
        return Some(fault(&node.name, &node.pool, cause));
    }

    // Nine in ten nodes have joined after this time.
    let usual_s = timings.allocate.p90_s + timings.deploy.p90_s + timings.join.p90_s;
    let age_s = u32::try_from((status.at_ms - node.created_ms?) / 1000).ok();
    let age = duration_text(age_s.filter(|age_s| *age_s > usual_s)?);
    let cause = match machine {
        Some(machine) if machine.status == MachineStatus::Deployed => {
            "MAAS has deployed its machine, so check cloud-init and the kubelet on it".to_owned()
        }
        Some(machine) => format!("its machine is {}", machine.label),
        None => {
            let unmet = status
                .conditions
                .iter()
                .filter(|it| it.status == "False" && !it.message.is_empty());
            let messages: Vec<&str> = unmet.map(|condition| &*condition.message).collect();
            match &*messages {
                [] => "no cause is reported".to_owned(),
                messages => messages.join("; "),
            }
        }
    };
    Some(fault(
        &node.name,
        &node.pool,
        format!("not joined after {age}: {cause}"),
    ))
}

/// A back end releases a machine that has failed, and allocates another. Only the times of MAAS's events link the two.
async fn find_preceding_failure(maas: &Client, machine: &ObservedMachine) -> Option<String> {
    let own = list_machine_events(maas, &machine.system_id).await.ok()?;
    let allocation = by_allocation(&own).next()?.last()?;
    let earliest_ms = allocation.created?.as_millisecond() - RETRY_WITHIN_MS;

    let filter = EventFilter::new()
        .level("ERROR")
        .before(allocation.id)
        .limit(20);
    let errors = maas.events().query(&filter).await.ok()?.events;
    let failure = errors.iter().find(|event| event.kind == FAILURE_EVENT)?;
    (failure.created?.as_millisecond() >= earliest_ms).then(|| {
        format!(
            "{}: {}",
            failure.hostname,
            maas.redact(&failure.description)
        )
    })
}
