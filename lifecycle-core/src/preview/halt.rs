//! Converts the explanations of a halted simulation into blockers, each with a code and a hint.
use crate::admit::exclusion_counts;
use crate::model::{RESERVED_MISMATCH_HINT, SHORTAGE_HINT, shortage_message};
use crate::prelude::*;
use crate::{
    Args, Code, Condition, ConditionCode, Decision, Explain, Finding, SubjectPath, UnblockKind,
    Verdict, World,
};

/// Returns one blocker per cause, from the last decision's blocked explanations, or else from its waiting ones.
pub(super) fn collect_blockers(decision: &Decision, subject: Option<&str>) -> Vec<Finding> {
    let with_verdict = |verdict: Verdict| -> Vec<&Explain> {
        let of_subject = |explanation: &&Explain| {
            subject.is_none_or(|subject_id| explanation.path().is_within(subject_id))
        };
        let all = decision.explain.iter().filter(of_subject);
        all.filter(|explanation| explanation.verdict == verdict)
            .collect()
    };

    let mut why = with_verdict(Verdict::Blocked);
    if why.is_empty() {
        why = with_verdict(Verdict::Waiting);
    }

    // Clusters first, then pools, then nodes, because pools and nodes repeat the explanation of their parent.
    why.stable_sort_by_key(|explanation| explanation.path().depth());
    let mut causes: Vec<&Explain> = Vec::new();
    for explanation in why {
        let repeats = |known: &&Explain| {
            explanation.path().is_within(&known.subject)
                && (known.message == explanation.message
                    || (known.subject != explanation.subject
                        && known.rule == explanation.rule
                        && explanation.unblocks_when.starts_with(&known.unblocks_when)))
        };
        if !causes.iter().any(repeats) {
            causes.push(explanation);
        }
    }

    if causes.is_empty() {
        let message = "the preview stopped making progress before it reached the desired state";
        return vec![Finding::new(Code::Stuck, subject.unwrap_or(""), message).hint(DEFAULT_HINT)];
    }

    causes
        .into_iter()
        .map(|explanation| explanation_to_blocker(decision, explanation))
        .collect()
}

const DEFAULT_HINT: &str = "check the status of the nodes and their machines, then try again";

/// Completes a blocker that the simulation found, using the `world` from before the simulation.
///
/// A blocker about one machine gets its display name. A machine shortage gets the same message and arguments as at
/// admission.
pub(super) fn add_blocker_details(blocker: &mut Finding, world: &World) {
    if let Some(system_id) = blocker.args.read(arg::MACHINE) {
        let names = facts! {HOSTNAME: world.names().machine_name(system_id)};
        blocker.args.extend(names);
    }
    if matches!(blocker.code, Code::Capacity | Code::NoSpareSingleNode) {
        describe_shortage(blocker, world);
    }
}

fn describe_shortage(blocker: &mut Finding, world: &World) {
    let args = &blocker.args;
    let cluster = SubjectPath::parse(&blocker.path).cluster();
    let pools = world.desired.pools().filter(|(id, _)| *id == cluster);
    let mut pools: Vec<_> = pools.map(|(_, pool)| pool).collect();
    if let Some(name) = args.read(arg::POOL) {
        pools.retain(|pool| pool.id == name);
    }

    let (kind, name) = match pools[..] {
        [pool] => ("pool", pool.id.as_str()),
        _ => ("cluster", cluster),
    };

    // A pool that has started to grow reports only its next machines in `need`.
    match (
        args.read(arg::SIZE).zip(args.read(arg::LIVE)),
        args.read(arg::NEED).zip(args.read(arg::AVAILABLE)),
    ) {
        (Some((size, live)), _) if live < size => {
            blocker.message = shortage_message(kind, name, size, live);
        }
        (Some(_), Some((need, found))) => {
            blocker.message = shortage_message(kind, name, format!("{need} more"), found);
        }
        (None, Some((need, found))) => blocker.message = shortage_message(kind, name, need, found),
        (_, None) => {}
    }

    if let [pool] = pools[..] {
        blocker.args.extend(pool.requirement_args());
        blocker
            .args
            .set(arg::EXCLUDED_BY, exclusion_counts(pool, world));
    }
}

fn explanation_to_blocker(decision: &Decision, explanation: &Explain) -> Finding {
    let cluster = explanation.path().cluster();
    let status = decision.status.clusters.get(cluster);
    let condition = status
        .or_else(|| decision.status.pcgs.get(cluster))
        .and_then(|cluster_status| {
            find_matching_condition(&cluster_status.conditions, &explanation.facts)
        });

    let mut until = explanation.unblocks_when.iter();
    let needs_approval = until.any(|unblock| unblock.kind == UnblockKind::Approval);
    let code = explanation
        .facts
        .read(arg::CODE)
        .or_else(|| Code::parse(&explanation.rule));
    let code = code.unwrap_or_else(|| match condition {
        _ if needs_approval => Code::RepaveNotApproved,
        Some(condition) => condition_error_code(condition),
        None => Code::Stuck,
    });

    let finding = Finding::new(
        code,
        explanation.subject.clone(),
        explanation.message.clone(),
    );
    let finding = finding
        .hint(blocker_hint(code, explanation))
        .args(explanation.facts.clone());
    let mut finding = finding.with_arg(arg::RULE, explanation.rule.as_str());
    if let Some(pool) = explanation.path().pool() {
        finding = finding.with_arg(arg::POOL, pool);
    }
    finding
}

/// Finds the condition that matches an explanation: one with the same facts, or else one without arguments.
fn find_matching_condition(all: &[Condition], facts: &Args) -> Option<ConditionCode> {
    let same = |condition: &&Condition| {
        !condition.args.is_empty() && condition.args.keys().all(|key| facts.contains_key(key))
    };
    let bare = |condition: &&Condition| {
        condition.args.is_empty() && condition.code != ConditionCode::Degraded
    };
    let found = all.iter().find(same).or_else(|| all.iter().find(bare));
    found.map(|condition| condition.code)
}

const fn condition_error_code(condition: ConditionCode) -> Code {
    match condition {
        ConditionCode::CapacityShort => Code::Capacity,
        ConditionCode::RepavePendingApproval => Code::RepaveNotApproved,
        ConditionCode::ObservationStale => Code::StaleInput,
        ConditionCode::BlockedByPcg | ConditionCode::QueuedBehindPcg => Code::PcgUnhealthy,
        ConditionCode::Paused => Code::Paused,
        ConditionCode::Frozen => Code::Frozen,
        ConditionCode::QuorumLost => Code::QuorumLost,
        _ => Code::Stuck,
    }
}

/// Returns the hint that tells the user how to resolve a blocker.
fn blocker_hint(code: Code, explanation: &Explain) -> String {
    let mut tasks = explanation.unblocks_when.iter();
    let is_reserved = tasks.any(|task| task.args.read(arg::DO) == Some(RESERVED_MISMATCH_HINT));
    let known = match code {
        Code::Capacity => SHORTAGE_HINT,
        Code::NoSpareSingleNode => "add a matching machine",
        Code::ContractWouldLoseCapacity if is_reserved => RESERVED_MISMATCH_HINT,
        Code::ContractWouldLoseCapacity if explanation.facts.has(arg::UNUSABLE_REASON) => {
            "add a machine that the pool can use"
        }
        Code::ContractWouldLoseCapacity => {
            "add a machine that meets the pool's new requirements, or lower them"
        }
        Code::IpShort => "free IP addresses in the subnet, or use a larger subnet",
        Code::RepaveNotApproved => "approve the repave, or revert the change",
        Code::PcgUnhealthy => "repair the gateway first",
        Code::StaleInput => "refresh the observed state from MAAS and Palette, then try again",
        Code::Paused => "resume the cluster",
        _ => "",
    };
    if !known.is_empty() {
        return known.to_owned();
    }

    let operator = |kind| kind == UnblockKind::Operator;
    let mut todo = explanation
        .unblocks_when
        .iter()
        .filter(|unblock| operator(unblock.kind));
    if let Some(todo) = todo.find_map(|unblock| unblock.args.read(arg::DO)) {
        return todo.to_owned();
    }

    let kind = explanation
        .unblocks_when
        .first()
        .map(|unblock| unblock.kind);
    match kind {
        Some(UnblockKind::Etcd) => "check the health of the etcd members",
        Some(UnblockKind::ControlPlane) => "wait until the control plane is up to date and healthy",
        Some(UnblockKind::Gateway) => "repair the gateway first",
        Some(UnblockKind::Machine) => "check the machine in MAAS, or add a matching machine",
        Some(UnblockKind::Node) => "repair the node",
        _ => DEFAULT_HINT,
    }
    .to_owned()
}
