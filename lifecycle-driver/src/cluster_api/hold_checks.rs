//! What the controllers do once a hold of maintenance mode is set or removed.

use std::collections::BTreeSet;

use lifecycle_core::Code;
use maas_client::NodeStatus;
use sdk_transport::Error;
use sdk_transport::warning::warn;

use super::context::Context;
use super::holds::{SKIP_REMEDIATION, is_held_for_maintenance};
use super::object::Object;
use super::observe::Snapshot;
use crate::gate::protections::IN_MAINTENANCE;
use crate::problem::Problem;

/// Fails for a held machine that is not Deployed. The provider would deploy it again, or release and forget it.
pub(super) async fn check_can_end_maintenance(
    ctx: &Context,
    observed: &Snapshot,
    system_ids: &BTreeSet<String>,
) -> Result<(), Error> {
    for system_id in system_ids {
        let Some((machine, maas_machine)) = observed.find_by_system_id(system_id) else {
            continue;
        };
        // The hold also delays the release that a deletion has asked for.
        if machine.is_deleting() || !is_held_for_maintenance(maas_machine) {
            continue;
        }

        let current = ctx.maas.machine(system_id).get().await?;
        if current.status != NodeStatus::Deployed {
            let message = format!(
                "cannot end maintenance mode of {}: its status is {}, so Cluster API would replace it",
                current.hostname, current.status_name
            );
            let hint = format!(
                "return the machine to Deployed, for example by exiting rescue mode; to replace it, delete Machine {} first",
                machine.name()
            );
            return Err(Error::refused(IN_MAINTENANCE, message).with_hint(hint));
        }
    }
    Ok(())
}

/// A health check does not count held machines, and rounds its percentage of the others down.
pub(super) fn warn_of_suspended_remediation(
    checks: &[Object],
    machines: &[Object],
    held: &[&Object],
) {
    let is_held = |machine: &Object| {
        machine.annotation(SKIP_REMEDIATION).is_some()
            || held.iter().any(|it| it.name() == machine.name())
    };

    for check in checks {
        let limit = check.str_at("/spec/remediation/triggerIf/unhealthyLessThanOrEqualTo");
        let Some(percent) = limit
            .strip_suffix('%')
            .and_then(|it| it.parse::<usize>().ok())
        else {
            continue;
        };
        let targets = Vec::from_iter(machines.iter().filter(|it| is_selected(check, it)));
        let remaining = targets.iter().filter(|it| !is_held(it)).count();

        let is_affected = held.iter().any(|it| is_selected(check, it));
        if is_affected
            && remaining > 0
            && percent * remaining < 100
            && percent * targets.len() >= 100
        {
            let message = format!(
                "MachineHealthCheck {} replaces no node during the maintenance, because {limit} of the other {remaining} rounds down to 0",
                check.name()
            );
            let warning = Problem::new(Code::LeftOut, "", message)
                .hint("set the pool's `max_unhealthy` to a number of nodes, such as 1");
            warn(&warning.to_string());
        }
    }
}

fn is_selected(check: &Object, machine: &Object) -> bool {
    let labels = check.0["spec"]["selector"]["matchLabels"].as_object();
    labels.is_some_and(|labels| {
        labels
            .iter()
            .all(|(key, value)| machine.label(key) == value.as_str())
    })
}
