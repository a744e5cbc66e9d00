//! What the machines in MAAS add to a plan: why they are replaced, and which steps need a person.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::change_rules::{Deployment, replacement_causes};
use lifecycle_core::spec::{MachinePool, PoolsDocument};
use lifecycle_core::{Code, Erase, Finding, Plan, Verb, arg};
use maas_client::NodeStatus;

use crate::Problem;
use crate::plan::steps::plan_has_action;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::error_codes::{ERASING, TESTED_FIRST};
use crate::pools::observe::nodes::ambiguous_match::Ambiguity;
use crate::pools::observe::power::has_power_control;
use crate::pools::observe::revision::effective_revision;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::store::annotations::UNMATCHED_REVISION;
use crate::pools::store::member::Member;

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
        let Some(pool) = document.pools.iter().find(|pool| pool.name == figures.name) else {
            continue;
        };

        let deployments = by_pool.get(&Some(&*pool.name)).into_iter().flatten();
        let (unknown, known): (Vec<&Deployment>, Vec<_>) = deployments
            .copied()
            .partition(|deployment| deployment.image.is_empty());
        let causes_of = |deployments: Vec<&Deployment>| {
            let each = deployments.into_iter();
            each.flat_map(|deployment| {
                replacement_causes(pool, user_data.get(&pool.name), deployment)
            })
            .collect::<BTreeSet<_>>()
        };

        // A machine whose OS MAAS has forgotten yields only a list of candidates, which the other machines may settle.
        let mut causes = causes_of(known);
        let mut candidates = causes_of(unknown);
        candidates.retain(|candidate| !causes.iter().any(|cause| candidate.contains(cause)));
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
        .filter(|member| effective_revision(member, desired).is_some())
        .map(|member| (member.system_id.clone(), to_deployment(member)))
        .collect()
}

fn to_deployment(machine: &Member) -> Deployment {
    Deployment {
        revision: machine
            .revision
            .clone()
            .filter(|revision| !revision.is_empty() && revision != UNMATCHED_REVISION),
        image: match &*machine.osystem {
            "" => String::new(),
            system => format!("{system}/{}", machine.distro_series),
        },
        in_memory: machine.runs_from_memory(),
        zone: machine
            .zone
            .as_ref()
            .map(|zone| zone.name.clone())
            .unwrap_or_default(),
    }
}

/// Returns a warning for each step that needs a person at the machine.
pub(crate) fn manual_power_warnings(plan: &Plan, snapshot: &Snapshot) -> Vec<Problem> {
    let manual = snapshot
        .machines()
        .iter()
        .filter(|machine| !has_power_control(machine));
    let manual: BTreeMap<_, _> = manual
        .map(|machine| (&*machine.system_id, &*machine.hostname))
        .collect();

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
            Some(
                warning
                    .with_arg(arg::MACHINE, hostname)
                    .with_arg(arg::REASON, task),
            )
        });
    steps.collect()
}

/// Returns a warning for each member whose disks are being erased. That can take hours, and is no step of the plan.
pub(crate) fn erasing_warnings(snapshot: &Snapshot) -> impl Iterator<Item = Problem> {
    let erasing = snapshot
        .member_machines()
        .filter(|machine| machine.status == NodeStatus::DiskErasing);
    erasing.map(|machine| {
        let hostname = &*machine.hostname;
        Problem::warning(ERASING, format!("the run waits until MAAS has erased the disks of {hostname}"))
            .hint("if the erasure makes no progress, check that the machine has booted, or abort it in MAAS")
            .with_arg(arg::MACHINE, hostname)
    })
}

pub(crate) fn test_duration_warning(document: &PoolsDocument, plan: &Plan) -> Option<Problem> {
    let mut pools = document.pools.iter().enumerate();
    let allocates = |verb: &Verb| matches!(verb, Verb::Allocate { .. });
    let is_tested =
        |pool: &MachinePool| !pool.tests.is_empty() && plan_has_action(plan, allocates, &pool.name);
    let (index, pool) = pools.find(|(_, pool)| is_tested(pool))?;
    let message = "the time estimate does not include the hardware tests of new machines";
    let warning =
        Problem::warning(TESTED_FIRST, message).with_evidence("tests", pool.tests.join(", "));
    Some(warning.with_path(format!("/pools/{index}/tests")))
}

/// Lets a plan run that only ambiguous machines keep from finishing, so that they block no other machine.
///
/// The operation then fails once it has made the other changes.
pub(crate) fn allow_partial_plan(snapshot: &Snapshot, plan: &mut Plan) {
    let ambiguous = snapshot
        .workers
        .iter()
        .flat_map(|workers| workers.ambiguous.values());
    let states: Vec<_> = ambiguous.map(Ambiguity::state).collect();
    let is_ambiguity = |blocker: &Finding| {
        let why = blocker.args.read(arg::WHY);
        states.iter().any(|state| why == Some(state.as_str()))
    };
    let mut actions = plan.steps.iter().flat_map(|step| &step.actions);
    let has_other_changes = actions.any(|action| {
        use Verb::{DeleteNodeObject, Deploy, PowerOn, Release};
        matches!(
            action.verb,
            Deploy { .. } | PowerOn { .. } | Release { .. } | DeleteNodeObject { .. }
        )
    });
    if has_other_changes && !plan.blockers.is_empty() && plan.blockers.iter().all(is_ambiguity) {
        plan.blockers.clear();
        plan.feasible = true;
    }
}
