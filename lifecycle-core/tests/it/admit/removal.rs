//! Admission of delete, abort and force delete: error messages and waiting periods.

use lifecycle_core::{ClusterMemory, ClusterObs, Code, ManagedBy, Millis, Request, Role, World};

use super::world::*;
use super::{expect_admission, expect_refusal, refusal_code, warning_codes};

fn delete_request() -> Request {
    Request::Delete {
        id: "c1".into(),
        actor_role: Role::ProjectAdmin,
    }
}

fn abort_request() -> Request {
    Request::Abort {
        id: "c1".into(),
        actor_role: Role::ProjectAdmin,
    }
}

fn force_delete_request() -> Request {
    Request::ForceDelete {
        id: "c1".into(),
        actor_role: Role::ProjectAdmin,
        reason: "machines are gone".into(),
    }
}

/// Returns a world `later` milliseconds after a deletion started at `NOW`.
fn world_deleting_for(later: Millis) -> World {
    let mut world = running_world();
    world.desired.clusters[0].delete_requested_ms = Some(NOW);
    world.memory.clusters.insert(
        "c1".into(),
        literal!(ClusterMemory {
            terminating_since_ms: Some(NOW),
            ..ClusterMemory::default()
        }),
    );
    world.now_ms = NOW + later;
    world.observed.as_of_ms = world.now_ms;
    world
}

#[test]
fn abort_is_accepted_during_provisioning_and_delete_afterwards() {
    let refusal = expect_refusal(&provisioning_world(), &delete_request());
    assert_eq!(
        refusal.message,
        "cannot delete a cluster that is still being provisioned"
    );
    let refusal = expect_refusal(&running_world(), &abort_request());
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
        let refusal = expect_refusal(&world_deleting_for(at), &force_delete_request());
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
    let world = world_deleting_for(900_000);
    let admission = expect_admission(&world, &force_delete_request());
    let stamp = admission.desired.clusters[0].force_delete.as_ref().unwrap();
    assert_eq!(
        (stamp.requested_ms, stamp.actor_role, stamp.reason.as_str()),
        (NOW + 900_000, Role::ProjectAdmin, "machines are gone")
    );
    assert_eq!(warning_codes(&admission), [Code::Orphans]);
    let orphans = admission.warnings[0].args["machines"].as_array().unwrap();
    assert_eq!(orphans.len(), 5, "every machine of the cluster is named");
    assert!(admission.warnings[0].hint.contains("DNS"));
}

#[test]
fn setting_the_clock_back_does_not_extend_the_force_delete_wait() {
    // The clock had reached 14:00 and now reads 24 minutes earlier.
    let mut world = world_deleting_for(-600_000);
    world.memory.clock_hwm_ms = Some(NOW + 840_000);
    assert_eq!(
        expect_refusal(&world, &force_delete_request()).args["remaining"],
        "1m"
    );
    let mut world = world_deleting_for(900_000);
    world.memory.clock_hwm_ms = Some(NOW + 840_000);
    expect_admission(&world, &force_delete_request());
}

#[test]
fn clock_jump_must_be_confirmed_by_server_time() {
    let mut world = world_deleting_for(0);
    world.memory.clock_hwm_ms = Some(NOW);
    world.now_ms = NOW + 30 * 3_600_000;
    assert_eq!(
        expect_refusal(&world, &force_delete_request()).code,
        Code::ForceTooEarly,
        "as_of still is the start"
    );
    world.observed.as_of_ms = NOW + 900_000;
    expect_admission(&world, &force_delete_request());
}

#[test]
fn deletion_start_in_the_future_counts_as_now() {
    let mut world = world_deleting_for(0);
    world
        .memory
        .clusters
        .get_mut("c1")
        .unwrap()
        .terminating_since_ms = Some(NOW + 48 * 3_600_000);
    assert_eq!(
        expect_refusal(&world, &force_delete_request()).args["remaining"],
        "15m"
    );
}

#[test]
fn only_administrators_may_force_delete() {
    let request = Request::ForceDelete {
        id: "c1".into(),
        actor_role: Role::Other,
        reason: String::new(),
    };
    assert_eq!(
        refusal_code(&world_deleting_for(1_200_000), &request),
        Code::ForbiddenRole
    );
}

#[test]
fn aborting_cluster_has_the_same_force_delete_wait() {
    let mut world = aborting_world();
    assert_eq!(
        expect_refusal(&world, &force_delete_request()).args["remaining"],
        "14m"
    );
    world.now_ms += 840_000;
    world.observed.as_of_ms = world.now_ms;
    expect_admission(&world, &force_delete_request());
}

#[test]
fn extreme_timestamp_does_not_allow_early_force_delete() {
    let mut world = world_deleting_for(0);
    let end = Millis::MAX;
    (world.now_ms, world.observed.as_of_ms) = (end, end);
    world.desired.clusters[0].delete_requested_ms = Some(end);
    world.memory.clusters.clear();
    assert_eq!(
        refusal_code(&world, &force_delete_request()),
        Code::ForceTooEarly
    );
    let forced = lifecycle_core::ForceDelete::new(end, Role::TenantAdmin, String::new());
    world.desired.clusters[0].force_delete = Some(forced);
    let ends = |a: &lifecycle_core::Action| a.id.ends_with("finish_deleted");
    assert!(!lifecycle_core::decide(&world).actions.iter().any(ends));
}

#[test]
fn palette_cluster_uses_the_state_reported_by_palette() {
    let mut world = running_world();
    world.desired.clusters[0].managed_by = ManagedBy::Palette;
    let mut says = |state: &str, aborted: bool| {
        let seen = literal!(ClusterObs {
            state: Some(state.into()),
            deletion_started_ms: (state == "Deleting" && !aborted).then_some(NOW - 1_000_000),
            abort_started_ms: aborted.then_some(NOW - 1_000_000),
            provisioned_ms: (state == "Running").then_some(NOW - 6_000_000),
            ..ClusterObs::default()
        });
        world.observed.clusters.insert("c1".into(), seen);
        world.clone()
    };
    assert_eq!(
        refusal_code(&says("Provisioning", false), &delete_request()),
        Code::DeleteNotProvisioned
    );
    assert_eq!(
        refusal_code(&says("Importing", false), &delete_request()),
        Code::DeleteNotProvisioned
    );
    assert_eq!(
        refusal_code(&says("Running", false), &abort_request()),
        Code::AbortAlreadyProvisioned
    );
    assert_eq!(
        refusal_code(&says("Deleting", false), &abort_request()),
        Code::Terminating
    );
    expect_admission(&says("Deleting", false), &force_delete_request());
    expect_admission(&says("Deleting", true), &abort_request());
    expect_admission(&says("Deleting", true), &force_delete_request());
}

#[test]
fn a_queued_cluster_is_aborted_at_once() {
    let admission = expect_admission(&pending_world(), &abort_request());
    assert_eq!(admission.desired.clusters[0].abort_requested_ms, Some(NOW));
}

#[test]
fn delete_takes_effect_after_the_clock_is_set_back() {
    let mut world = running_world();
    let complete = world.observed.clusters["c1"].provisioned_ms.unwrap();
    world.now_ms = complete - 60_000;
    let desired = expect_admission(&world, &delete_request()).desired;
    assert_eq!(desired.clusters[0].delete_requested_ms, Some(complete));
    let decision = lifecycle_core::decide(&literal!(World { desired, ..world }));
    assert_eq!(
        decision.status.clusters["c1"].state,
        lifecycle_core::State::Deleting
    );
}

#[test]
fn premature_force_delete_is_replaced_by_a_new_request() {
    let mut world = world_deleting_for(900_000);
    let early = lifecycle_core::ForceDelete::new(NOW + 1, Role::TenantAdmin, "too early");
    world.desired.clusters[0].force_delete = Some(early);
    let desired = expect_admission(&world, &force_delete_request()).desired;
    let stamp = desired.clusters[0].force_delete.clone().unwrap();
    assert_eq!(
        (stamp.requested_ms, stamp.reason.as_str()),
        (NOW + 900_000, "machines are gone")
    );
    // A force delete that is already in effect is not changed.
    world.desired = desired;
    world.now_ms += 1000;
    let again = expect_admission(&world, &force_delete_request()).desired;
    assert_eq!(again.clusters[0].force_delete, Some(stamp));
}
