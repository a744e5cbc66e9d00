//! Finds the causes of failed deployments and stuck nodes, for a status that a user has asked for.

use futures_util::future::join_all;
use lifecycle_core::{MachineStatus, Timings, duration_text};
use maas_client::Client;
use sdk_transport::text::into_one_line;

use super::bmc::find_unreachable_bmc;
use super::machine_tracking::is_failed_status;
use super::{NodeFault, ObservedMachine, ObservedNode, Status};
use crate::inventory::events::{by_allocation, list_machine_events};

/// The number of failed machines, and of late nodes, whose cause is read. Each takes its own requests.
const MAX_DIAGNOSES: usize = 10;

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
        let late = status.nodes.iter().filter_map(|node| {
            let is_explained = faults.iter().any(|fault| fault.name == node.name);
            Some((
                node,
                overdue_age_s(&status, node, timings).filter(|_| !is_explained)?,
            ))
        });
        let causes = late
            .take(MAX_DIAGNOSES)
            .map(|(node, age_s)| explain_late_node(maas, &status, node, age_s));
        let causes: Vec<_> = causes.collect();
        faults.extend(join_all(causes).await);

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

/// Returns the age of a new node that nine in ten nodes would have joined by.
fn overdue_age_s(status: &Status, node: &ObservedNode, timings: &Timings) -> Option<u32> {
    let age_s = u32::try_from((status.at_ms - node.created_ms?) / 1000).ok()?;
    let usual_s = timings.allocate.p90_s + timings.deploy.p90_s + timings.join.p90_s;
    (age_s > usual_s && !node.ready && !node.has_joined() && !node.is_deleting()).then_some(age_s)
}

async fn explain_late_node(
    maas: Option<&Client>,
    status: &Status,
    node: &ObservedNode,
    age_s: u32,
) -> NodeFault {
    let mut machines = status.unreleased_machines();
    let cause = match machines.find(|machine| node.runs_on(&machine.system_id, &machine.hostname)) {
        Some(machine) if machine.status == MachineStatus::Deployed => {
            "MAAS has deployed its machine, so check cloud-init and the kubelet on it".to_owned()
        }
        Some(machine) => match find_last_error(maas, machine).await {
            Some(error) => format!(
                "its machine is {}, and has failed before: {error}",
                machine.label
            ),
            None => format!("its machine is {}", machine.label),
        },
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
    fault(
        &node.name,
        &node.pool,
        format!("not joined after {}: {cause}", duration_text(age_s)),
    )
}

/// A back end releases a machine that has failed, and may allocate it again.
async fn find_last_error(maas: Option<&Client>, machine: &ObservedMachine) -> Option<String> {
    let maas = maas?;
    let events = list_machine_events(maas, &machine.system_id).await.ok()?;
    let mut recent = by_allocation(&events).take(2).flatten();
    let error = recent.find(|event| matches!(&*event.level, "ERROR" | "CRITICAL"))?;
    Some(maas.redact(&error.to_string()))
}
