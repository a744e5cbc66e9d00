use std::collections::BTreeSet;
use std::sync::Arc;

use lifecycle_core::{Code, Pct, arg};

use super::{Cause, Consent, Effect, PoolChange, Proposal, Repave, Target};
use crate::plan::operation_plan::OperationPlan;
use crate::plan::safety_limits::OperationLimits;
use crate::{
    APPROVAL_NEEDED, AffectedResource, Endpoints, IN_MAINTENANCE, PLAN_CHANGED, Problem, Purpose,
    ResourceKind, TOO_MANY_LOST,
};

const EVERYTHING_ALLOWED: Consent = Consent {
    ignores_blockers: true,
    approves_repave: true,
    ..Consent::NONE
};

fn machine(name: &str) -> Target {
    Target::of_member(AffectedResource {
        pool: Some("workers".to_owned()),
        ..AffectedResource::new(ResourceKind::Machine, name, name)
    })
}

/// Returns a change of the pool with the machines `a`, `b` and `c`.
fn workers(size: u32, cause: Option<Cause>) -> PoolChange<'static> {
    PoolChange {
        pool: "workers",
        nodes: ["a", "b", "c"].map(|name| (machine(name), cause)).into(),
        requested: 3,
        size,
        ..PoolChange::default()
    }
}

fn propose(change: &PoolChange<'_>) -> Proposal {
    let base = OperationPlan::new(Purpose::Apply, "edge", Endpoints::default(), String::new());
    let mut effect = Effect::new(base);
    effect.add_pool(change);

    let mut proposal = Proposal::new(effect);
    proposal.in_use = 3;
    proposal.repave = Some(Repave::default());
    proposal
}

fn refusal(proposal: Proposal, limits: &OperationLimits, consent: Consent) -> Option<String> {
    let error = proposal.admit(limits, consent).err()?;
    Some(error.code().to_owned())
}

fn names(names: &[&str]) -> BTreeSet<String> {
    names.iter().map(|&name| name.to_owned()).collect()
}

fn under_plan_of(change: &PoolChange<'_>) -> OperationLimits {
    OperationLimits {
        agreement: Some(Arc::new(propose(change).effect.to_plan())),
        ..OperationLimits::default()
    }
}

#[test]
fn every_candidate_of_a_scale_down_must_be_free_to_leave() {
    let refused = |removed_first: &[&str], size| {
        let mut proposal = propose(&PoolChange {
            removed_first: names(removed_first),
            ..workers(size, None)
        });
        proposal.protections.in_maintenance = names(&["a"]);
        refusal(proposal, &OperationLimits::default(), Consent::NONE)
    };

    assert_eq!(refused(&[], 2).as_deref(), Some(IN_MAINTENANCE));
    assert_eq!(refused(&["b"], 1).as_deref(), Some(IN_MAINTENANCE));
    assert_eq!(refused(&["b"], 2), None);
    assert_eq!(refused(&[], 4), None);
}

#[test]
fn ignoring_blockers_passes_a_shortage_and_no_safety_rule() {
    let replacement = || propose(&workers(3, Some(Cause::Replacement)));
    let unlimited = OperationLimits::default();
    let refused = |proposal| refusal(proposal, &unlimited, EVERYTHING_ALLOWED);

    let mut short = replacement();
    short.add_findings([Problem::new(Code::Capacity, "", "too few machines")]);
    assert!(!short.review(&unlimited).is_feasible());
    assert_eq!(refused(short), None);

    let mut in_maintenance = replacement();
    in_maintenance.protections.in_maintenance = names(&["b"]);
    assert_eq!(refused(in_maintenance).as_deref(), Some(IN_MAINTENANCE));

    let mut locked = replacement();
    locked.protections.locked = names(&["b"]);
    assert_eq!(refused(locked).as_deref(), Some("FORBIDDEN"));

    let mut reserved = replacement();
    let reservation = Problem::error("E_RESERVED", "reserved").with_arg(arg::POOL, "workers");
    reserved.protections.reservations.push(reservation);
    assert_eq!(refused(reserved).as_deref(), Some("E_RESERVED"));

    let mut limited = replacement();
    limited.max_lost = Some(Pct::Count(2));
    assert_eq!(refused(limited).as_deref(), Some(TOO_MANY_LOST));

    let planned = under_plan_of(&workers(3, None));
    let unplanned = refusal(replacement(), &planned, EVERYTHING_ALLOWED);
    assert_eq!(unplanned.as_deref(), Some(PLAN_CHANGED));

    let without_approval = Consent {
        approves_repave: false,
        ..EVERYTHING_ALLOWED
    };
    let unapproved = refusal(replacement(), &unlimited, without_approval);
    assert_eq!(unapproved.as_deref(), Some(APPROVAL_NEEDED));
}

#[test]
fn node_that_moves_to_another_zone_needs_approval_or_a_saved_plan() {
    let moved = || {
        let mut proposal = propose(&PoolChange {
            moved: 1,
            ..workers(2, None)
        });
        proposal.effect.add_pool(&PoolChange {
            pool: "workers",
            size: 1,
            ..PoolChange::default()
        });
        proposal
    };
    let planned = OperationLimits {
        agreement: Some(Arc::new(moved().effect.to_plan())),
        ..OperationLimits::default()
    };

    let unapproved = refusal(moved(), &OperationLimits::default(), Consent::NONE);
    assert_eq!(unapproved.as_deref(), Some(APPROVAL_NEEDED));
    assert_eq!(refusal(moved(), &planned, Consent::NONE), None);
    assert_eq!(moved().effect.count_lost(), 1);
}

#[test]
fn earlier_request_counts_as_a_loss_but_needs_no_approval_and_no_free_machine() {
    let mut proposal = propose(&workers(3, Some(Cause::EarlierRequest)));
    proposal.protections.in_maintenance = names(&["a"]);

    assert_eq!(proposal.effect.count_lost(), 3);
    assert_eq!(
        refusal(proposal, &OperationLimits::default(), Consent::NONE),
        None
    );
}

#[test]
fn only_an_exceeded_saved_plan_lets_machine_pools_finish_their_steps() {
    let planned = under_plan_of(&workers(3, None));
    let admitted = propose(&workers(0, None)).admit_to_finish(&planned);
    assert_eq!(admitted.unwrap().unplanned.len(), 3);

    let mut limited = propose(&workers(0, None));
    limited.max_lost = Some(Pct::Count(1));
    let error = limited.admit_to_finish(&planned).err().unwrap();
    assert_eq!(error.code(), TOO_MANY_LOST);
}
