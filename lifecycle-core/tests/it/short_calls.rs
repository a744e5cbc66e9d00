//! The short calls give the vendor's rules, and agree with `preview` and `admit` on the equivalent world.

use std::time::Duration;

use lifecycle_core::{
    ClusterSpec, Code, DeleteAction, ManagedBy, PoolRole, PoolSpec, PreviewOptions, Request, Role,
    RolloutOptions, State, Strategy, admit, can_delete, can_delete_gateway, can_force_delete,
    can_resize_gateway, check_pool, plan_resize, plan_rollout, preview, running_world,
};
use proptest::prelude::*;

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn plans_agree_with_preview(
        size in 1..9_u32,
        to in prop::option::of(1..9_u32),
        strategy in prop::sample::select(&[Strategy::ExpandFirst, Strategy::ContractFirst][..]),
        backend in prop::sample::select(&[ManagedBy::Engine, ManagedBy::Palette, ManagedBy::ClusterApi][..]),
        spare_machines in 0..5_u32,
        max_parallel in 1..4_u32,
    ) {
        let options = RolloutOptions::new().strategy(strategy).backend(backend);
        let options = options.spare_machines(spare_machines).max_parallel(max_parallel);
        let cluster = |size, revision| {
            let pool = PoolSpec::worker("workers", size).revision(revision).strategy(strategy).max_parallel(max_parallel);
            literal!(ClusterSpec { managed_by: backend, ..ClusterSpec::new("example").worker(pool) })
        };
        let (mut plan, target) = match to {
            Some(to) => (plan_resize(size, to, &options).unwrap(), cluster(to, "r1")),
            None => (plan_rollout(size, &options).unwrap(), cluster(size, "r2")),
        };
        let world = running_world(&cluster(size, "r1")).spare_machines(spare_machines).build().unwrap();
        let expected = preview(&world, Some(&Request::update(target)), &PreviewOptions::default());
        // The short calls append their assumptions.
        plan.notes.truncate(expected.notes.len());
        prop_assert_eq!(plan, expected);
    }

    #[test]
    fn force_delete_agrees_with_admit(seconds in 0..1800_u32) {
        let cluster = ClusterSpec::new("prod").managed_by_palette().control_plane(PoolSpec::control_plane("cp", 3));
        let mut world = running_world(&cluster).build().unwrap();
        world.desired = admit(&Request::delete("prod", Role::ProjectAdmin), &world).unwrap().desired;
        let record = world.observed.clusters.get_mut("prod").unwrap();
        (record.state, record.deletion_started_ms) = (Some("Deleting".to_owned()), Some(world.now_ms));
        world.now_ms += i64::from(seconds) * 1000;
        let refusal = admit(&Request::force_delete("prod", Role::ProjectAdmin, "stuck"), &world).err();
        let force = can_force_delete(Duration::from_secs(seconds.into())).unwrap();
        prop_assert_eq!(force.allowed, seconds >= 900);
        prop_assert_eq!(force.code.map(|code| (code, force.retry_after_ms)), refusal.map(|it| (it.code, it.retry_after_ms)));
    }
}

#[test]
fn only_palette_cannot_shrink_a_control_plane() {
    for backend in [ManagedBy::Engine, ManagedBy::Palette, ManagedBy::ClusterApi] {
        let options = RolloutOptions::new()
            .role(PoolRole::ControlPlane)
            .backend(backend);
        let plan = plan_resize(3, 1, &options).unwrap();

        let codes = Vec::from_iter(plan.blockers.iter().map(|it| it.code));
        let expected = Vec::from_iter((backend == ManagedBy::Palette).then_some(Code::Unsupported));
        assert_eq!((plan.feasible, codes), (expected.is_empty(), expected));
    }
}

#[test]
fn strategies_trade_machines_for_availability() {
    for backend in [ManagedBy::Engine, ManagedBy::Palette, ManagedBy::ClusterApi] {
        let figures = |strategy| {
            let plan = plan_rollout(
                5,
                &RolloutOptions::new().backend(backend).strategy(strategy),
            )
            .unwrap();
            (
                plan.feasible,
                plan.total_peak_machines,
                plan.total_min_available,
            )
        };
        assert_eq!(figures(Strategy::ExpandFirst), (true, 6, 5), "{backend:?}");
        assert_eq!(
            figures(Strategy::ContractFirst),
            (true, 5, 4),
            "{backend:?}"
        );
    }
}

#[test]
fn contract_first_plan_says_why_it_uses_a_spare_machine() {
    let options = RolloutOptions::new()
        .strategy(Strategy::ContractFirst)
        .spare_machines(1);
    insta::assert_snapshot!(plan_rollout(2, &options).unwrap());
}

#[test]
fn provisioning_cluster_is_aborted_and_not_deleted() {
    let answer = |state| can_delete(state).map(|it| (it.allowed, it.action)).unwrap();
    assert_eq!(answer(State::Running), (true, Some(DeleteAction::Delete)));
    assert_eq!(
        answer(State::Provisioning),
        (false, Some(DeleteAction::Abort))
    );
}

#[test]
fn gateway_only_grows_and_outlives_its_clusters() {
    assert_eq!(
        [0, 2].map(|clusters| can_delete_gateway(clusters).unwrap().allowed),
        [true, false]
    );
    let resizes = [(1, 3), (3, 1), (1, 2), (1, u32::MAX)];
    assert_eq!(
        resizes.map(|(size, to)| can_resize_gateway(size, to).unwrap().allowed),
        [true, false, false, false]
    );
}

#[test]
fn control_plane_size_must_be_odd() {
    let code = |size| {
        check_pool(PoolRole::ControlPlane, size, Strategy::ExpandFirst)
            .unwrap()
            .code
    };
    assert_eq!(
        [0, 2, 3].map(code),
        [Some(Code::CpSizeZero), Some(Code::CpSizeEven), None]
    );
}

#[test]
fn errors_name_the_argument() {
    let options = RolloutOptions::new;
    for (argument, error) in [
        ("size", plan_rollout(u32::MAX, &options()).err()),
        (
            "to",
            plan_resize(3, 4, &options().role(PoolRole::ControlPlane)).err(),
        ),
        (
            "max_parallel",
            plan_rollout(3, &options().max_parallel(0)).err(),
        ),
        (
            "spare_machines",
            plan_rollout(3, &options().spare_machines(u32::MAX)).err(),
        ),
        ("size", can_resize_gateway(2, 3).err()),
        ("state", can_delete(State::Installing).err()),
    ] {
        let message = error.expect(argument).message;
        assert!(message.starts_with(&format!("`{argument}` ")), "{message}");
    }
}

#[test]
fn printed_plan_folds_repeated_steps_and_shows_no_placeholder_cluster() {
    for backend in [ManagedBy::Engine, ManagedBy::Palette] {
        for (role, size) in [
            (lifecycle_core::PoolRole::Worker, 100),
            (lifecycle_core::PoolRole::ControlPlane, 3),
        ] {
            let options = RolloutOptions::new()
                .backend(backend)
                .role(role)
                .strategy(Strategy::ContractFirst);
            let text = plan_rollout(size, &options).unwrap().to_string();
            assert!(
                text.lines().count() < 45 && !text.contains("example"),
                "{text}"
            );
        }
    }
    assert_eq!(
        can_delete_gateway(2).unwrap().reason,
        "the gateway is still used by 2 clusters"
    );
}
