//! What the machines in MAAS add to a plan: why they are replaced, and which steps need a person.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::PoolsDocument;
use lifecycle_core::spec::change_rules::{Deployment, replacement_causes};
use lifecycle_core::{Code, Erase, Plan, Verb};
use maas_client::NodeStatus;

use super::desired_state::DesiredState;
use super::error_codes::ERASING;
use super::power::has_power_control;
use super::revision::effective_revision;
use super::snapshot::Snapshot;
use super::store::annotations::UNMATCHED_REVISION;
use super::store::member::Member;
use crate::Problem;

/// Names the settings that make the released members outdated. `user_data` has each pool's text.
pub(crate) fn add_replacement_causes(
    plan: &mut Plan,
    document: &PoolsDocument,
    user_data: &BTreeMap<String, String>,
    deployments: &BTreeMap<String, Deployment>,
) {
    let mut by_pool: BTreeMap<_, BTreeSet<&Deployment>> = BTreeMap::new();
    for action in plan.steps.iter().flat_map(|step| &step.actions) {
        if let Verb::Release { system_id, .. } = &action.verb {
            by_pool
                .entry(action.pool())
                .or_default()
                .extend(deployments.get(system_id));
        }
    }
    for figures in &mut plan.pools {
        let Some(pool) = document.pools.iter().find(|it| it.name == figures.name) else {
            continue;
        };
        let deployments = by_pool.get(&Some(&*pool.name)).into_iter().flatten();
        let (unknown, known): (Vec<&Deployment>, Vec<_>) =
            deployments.copied().partition(|it| it.image.is_empty());
        let causes_of = |deployments: Vec<&Deployment>| {
            let each = deployments.into_iter();
            BTreeSet::from_iter(
                each.flat_map(|it| replacement_causes(pool, user_data.get(&pool.name), it)),
            )
        };

        // A machine whose OS MAAS has forgotten yields only a list of candidates, which the other machines may settle.
        let mut causes = causes_of(known);
        let mut candidates = causes_of(unknown);
        candidates.retain(|it| !causes.iter().any(|cause| it.contains(cause)));
        causes.extend(candidates);
        figures.replaced_because =
            (!causes.is_empty()).then(|| causes.into_iter().map(str::to_owned).collect());
    }
}

/// Returns how each member was deployed, by system ID.
pub(crate) fn read_deployments(
    desired: &DesiredState,
    snapshot: &Snapshot,
) -> BTreeMap<String, Deployment> {
    snapshot
        .member_machines()
        .filter(|it| effective_revision(it, desired).is_some())
        .map(|it| (it.system_id.clone(), to_deployment(it)))
        .collect()
}

fn to_deployment(machine: &Member) -> Deployment {
    Deployment {
        revision: machine
            .revision
            .clone()
            .filter(|it| !it.is_empty() && it != UNMATCHED_REVISION),
        image: match &*machine.osystem {
            "" => String::new(),
            system => format!("{system}/{}", machine.distro_series),
        },
        in_memory: machine.ephemeral_deploy,
        zone: machine
            .zone
            .as_ref()
            .map(|it| it.name.clone())
            .unwrap_or_default(),
    }
}

/// Returns a warning for each step that needs a person at the machine.
pub(crate) fn manual_power_warnings(plan: &Plan, snapshot: &Snapshot) -> Vec<Problem> {
    let manual = snapshot
        .machines()
        .iter()
        .filter(|it| !has_power_control(it));
    let manual = BTreeMap::from_iter(manual.map(|it| (&*it.system_id, &*it.hostname)));
    let steps = plan
        .steps
        .iter()
        .flat_map(|step| &step.actions)
        .filter_map(|action| {
            let task = match action.verb {
                Verb::Deploy { .. } => "power it on when its deployment begins",
                Verb::Release {
                    erase: Erase::None, ..
                } => "power it off after its release",
                Verb::Release { .. } => {
                    "restart it when it is released, so that MAAS can erase its disks"
                }
                _ => return None,
            };
            let hostname = *manual.get(action.verb.system_id()?)?;
            let message = format!("MAAS cannot power {hostname}: you must {task}");
            let warning = Problem::new(Code::ManualPower, "", message)
                .hint("to automate this step, configure the machine's BMC in MAAS");
            Some(warning.arg("machine", hostname).arg("reason", task))
        });
    steps.collect()
}

/// Returns a warning for each member whose disks are being erased. That can take hours, and is no step of the plan.
pub(crate) fn erasing_warnings(snapshot: &Snapshot) -> impl Iterator<Item = Problem> {
    let erasing = snapshot
        .member_machines()
        .filter(|it| it.status == NodeStatus::DiskErasing);
    erasing.map(|machine| {
        let hostname = &*machine.hostname;
        Problem::warning(ERASING, format!("the run waits until MAAS has erased the disks of {hostname}"))
            .hint("if the erasure makes no progress, check that the machine has booted, or abort it in MAAS")
            .arg("machine", hostname)
    })
}
