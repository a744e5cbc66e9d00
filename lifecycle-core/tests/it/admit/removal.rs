//! Admission of delete, abort and force delete: error messages and waiting periods.

use lifecycle_core::{ClusterMemory, ClusterObs, Code, ManagedBy, Millis, Request, Role, World};

use super::world::*;
use super::{accepted, code, refused, warned};

fn delete() -> Request {
    Request::Delete {
        id: "c1".into(),
        actor_role: Role::ProjectAdmin,
    }
}

fn abort() -> Request {
    Request::Abort {
        id: "c1".into(),
        actor_role: Role::ProjectAdmin,
    }
}

fn force() -> Request {
    Request::ForceDelete {
        id: "c1".into(),
        actor_role: Role::ProjectAdmin,
        reason: "machines are gone".into(),
    }
}

/// Returns a world `later` milliseconds after a deletion started at `NOW`.
fn deleting_for(later: Millis) -> World {
    let mut world = running();
    world.desired.clusters[0].delete_requested_ms = Some(NOW);
    world.memory.clusters.insert(
        "c1".into(),
        ClusterMemory {
            terminating_since_ms: Some(NOW),
            ..ClusterMemory::default()
        },
    );
    world.now_ms = NOW + later;
    world.observed.as_of_ms = world.now_ms;
    world
}

#[test]
fn abort_is_accepted_during_provisioning_and_delete_afterwards() {
    let refusal = refused(&provisioning(), &delete());
    assert_eq!(
        refusal.message,
        "cannot delete a cluster that is still being provisioned"
    );
    let refusal = refused(&running(), &abort());
    assert_eq!(
        refusal.message,
        "cannot abort a cluster that is already provisioned"
    );
    assert_eq!(refusal.args["state"], "running");
}

#[test]
fn a_force_delete_is_refused_until_fifteen_minutes_have_passed() {
    for (at, remaining_ms, remaining) in [
        (0, 900_000, "15m"),
        (899_000, 1_000, "1s"),
        (899_999, 1, "1s"),
        (1, 899_999, "15m"),
    ] {
        let refusal = refused(&deleting_for(at), &force());
        assert_eq!(refusal.code, Code::ForceTooEarly);
        assert_eq!(
            refusal.message,
            format!("cannot force delete cluster \"c1\" for another {remaining}")
        );
        assert_eq!(
            (&refusal.args["remaining_ms"], &refusal.args["remaining"]),
            (&remaining_ms.into(), &remaining.into())
        );
        assert_eq!(
            (refusal.retry_after_ms, &refusal.args["available_at_ms"]),
            (Some(remaining_ms), &(NOW + 900_000).into())
        );
    }
    let world = deleting_for(900_000);
    let admission = accepted(&world, &force());
    let stamp = admission.desired.clusters[0].force_delete.as_ref().unwrap();
    assert_eq!(
        (stamp.requested_ms, stamp.actor_role, stamp.reason.as_str()),
        (NOW + 900_000, Role::ProjectAdmin, "machines are gone")
    );
    assert_eq!(warned(&admission), [Code::Orphans]);
    let orphans = admission.warnings[0].args["machines"].as_array().unwrap();
    assert_eq!(orphans.len(), 5, "every machine of the cluster is named");
    assert!(admission.warnings[0].hint.contains("DNS"));
}

#[test]
fn setting_the_clock_back_does_not_extend_the_force_delete_wait() {
    // The clock had reached 14:00 and now reads 24 minutes earlier.
    let mut world = deleting_for(-600_000);
    world.memory.clock_hwm_ms = Some(NOW + 840_000);
    assert_eq!(refused(&world, &force()).args["remaining"], "1m");
    let mut world = deleting_for(900_000);
    world.memory.clock_hwm_ms = Some(NOW + 840_000);
    accepted(&world, &force());
}

#[test]
fn clock_jump_must_be_confirmed_by_server_time() {
    let mut world = deleting_for(0);
    world.memory.clock_hwm_ms = Some(NOW);
    world.now_ms = NOW + 30 * 3_600_000;
    assert_eq!(
        refused(&world, &force()).code,
        Code::ForceTooEarly,
        "as_of still is the start"
    );
    world.observed.as_of_ms = NOW + 900_000;
    accepted(&world, &force());
}

#[test]
fn deletion_start_in_the_future_counts_as_now() {
    let mut world = deleting_for(0);
    world
        .memory
        .clusters
        .get_mut("c1")
        .unwrap()
        .terminating_since_ms = Some(NOW + 48 * 3_600_000);
    assert_eq!(refused(&world, &force()).args["remaining"], "15m");
}

#[test]
fn only_administrators_may_force_delete() {
    let request = Request::ForceDelete {
        id: "c1".into(),
        actor_role: Role::Other,
        reason: String::new(),
    };
    assert_eq!(
        code(&deleting_for(1_200_000), &request),
        Code::ForbiddenRole
    );
}

#[test]
fn aborting_cluster_has_the_same_force_delete_wait() {
    let mut world = aborting();
    assert_eq!(refused(&world, &force()).args["remaining"], "14m");
    world.now_ms += 840_000;
    world.observed.as_of_ms = world.now_ms;
    accepted(&world, &force());
}

#[test]
fn extreme_timestamp_does_not_allow_early_force_delete() {
    let mut world = deleting_for(0);
    let end = Millis::MAX;
    (world.now_ms, world.observed.as_of_ms) = (end, end);
    world.desired.clusters[0].delete_requested_ms = Some(end);
    world.memory.clusters.clear();
    assert_eq!(code(&world, &force()), Code::ForceTooEarly);
    let forced = lifecycle_core::ForceDelete {
        requested_ms: end,
        actor_role: Role::TenantAdmin,
        reason: String::new(),
    };
    world.desired.clusters[0].force_delete = Some(forced);
    let ends = |a: &lifecycle_core::Action| a.id.ends_with("finish_deleted");
    assert!(!lifecycle_core::decide(&world).actions.iter().any(ends));
}

#[test]
fn palette_cluster_uses_the_state_reported_by_palette() {
    let mut world = running();
    world.desired.clusters[0].managed_by = ManagedBy::Palette;
    let mut says = |state: &str, aborted: bool| {
        let seen = ClusterObs {
            state: Some(state.into()),
            deletion_started_ms: (state == "Deleting" && !aborted).then_some(NOW - 1_000_000),
            abort_started_ms: aborted.then_some(NOW - 1_000_000),
            provisioned_ms: (state == "Running").then_some(NOW - 6_000_000),
            ..ClusterObs::default()
        };
        world.observed.clusters.insert("c1".into(), seen);
        world.clone()
    };
    assert_eq!(
        code(&says("Provisioning", false), &delete()),
        Code::DeleteNotProvisioned
    );
    assert_eq!(
        code(&says("Importing", false), &delete()),
        Code::DeleteNotProvisioned
    );
    assert_eq!(
        code(&says("Running", false), &abort()),
        Code::AbortAlreadyProvisioned
    );
    assert_eq!(code(&says("Deleting", false), &abort()), Code::Terminating);
    accepted(&says("Deleting", false), &force());
    accepted(&says("Deleting", true), &abort());
    accepted(&says("Deleting", true), &force());
}

#[test]
fn a_queued_cluster_is_aborted_at_once() {
    let admission = accepted(&pending(), &abort());
    assert_eq!(admission.desired.clusters[0].abort_requested_ms, Some(NOW));
}

#[test]
fn delete_takes_effect_after_the_clock_is_set_back() {
    let mut world = running();
    let complete = world.observed.clusters["c1"].provisioned_ms.unwrap();
    world.now_ms = complete - 60_000;
    let desired = accepted(&world, &delete()).desired;
    assert_eq!(desired.clusters[0].delete_requested_ms, Some(complete));
    let decision = lifecycle_core::decide(&World { desired, ..world });
    assert_eq!(
        decision.status.clusters["c1"].state,
        lifecycle_core::State::Deleting
    );
}

#[test]
fn premature_force_delete_is_replaced_by_a_new_request() {
    let mut world = deleting_for(900_000);
    let early = lifecycle_core::ForceDelete {
        requested_ms: NOW + 1,
        actor_role: Role::TenantAdmin,
        reason: "too early".into(),
    };
    world.desired.clusters[0].force_delete = Some(early);
    let desired = accepted(&world, &force()).desired;
    let stamp = desired.clusters[0].force_delete.clone().unwrap();
    assert_eq!(
        (stamp.requested_ms, stamp.reason.as_str()),
        (NOW + 900_000, "machines are gone")
    );
    // A force delete that is already in effect is not changed.
    world.desired = desired;
    world.now_ms += 1000;
    let again = accepted(&world, &force()).desired;
    assert_eq!(again.clusters[0].force_delete, Some(stamp));
}
