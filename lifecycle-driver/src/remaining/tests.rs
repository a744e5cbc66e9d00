use lifecycle_core::Millis;

use super::*;

const MINUTE_MS: Millis = 60_000;

fn activity(node_changed_min: Millis, pause_min: Millis) -> PoolActivity {
    PoolActivity {
        changed_ms: 0,
        node_changed_ms: node_changed_min * MINUTE_MS,
        pause_ms: pause_min * MINUTE_MS,
        ..PoolActivity::default()
    }
}

/// Returns the first minute at which the only node of pool `a` no longer remains.
fn first_met_minute(state: WorkState, pools: &[(&str, PoolActivity)]) -> Option<Millis> {
    let facts = Facts {
        outdated: [("1".to_owned(), state)].into(),
        pools: pools
            .iter()
            .map(|(name, pool)| ((*name).to_owned(), *pool))
            .collect(),
        ..Facts::default()
    };
    (0..2000).find(|minute| {
        let status = Status {
            at_ms: minute * MINUTE_MS,
            nodes: vec![ObservedNode {
                uid: "1".to_owned(),
                pool: "a".to_owned(),
                ..ObservedNode::default()
            }],
            ..Status::default()
        };
        derive_remaining_work(&status, &facts).is_empty()
    })
}

#[test]
fn open_node_remains_however_long_its_pool_is_quiet() {
    assert_eq!(
        first_met_minute(WorkState::Open, &[("a", activity(0, 0))]),
        None
    );
}

#[test]
fn unknown_node_is_awaited_for_the_pause_and_the_margin_after_the_later_of_both_changes() {
    let busy = PoolActivity {
        is_busy: true,
        ..activity(0, 0)
    };
    for (pool, expected) in [
        (activity(-500, 0), Some(10)),
        (activity(-500, 30), Some(40)),
        (activity(25, 30), Some(65)),
        (busy, None),
    ] {
        assert_eq!(
            first_met_minute(WorkState::Unknown, &[("a", pool)]),
            expected,
            "{pool:?}"
        );
    }
    assert_eq!(first_met_minute(WorkState::Unknown, &[]), None);
}

#[test]
fn workers_wait_for_a_pool_that_has_begun_but_the_control_plane_does_not() {
    let workers = activity(-500, 0);
    let control_plane = PoolActivity {
        is_control_plane: true,
        ..workers
    };
    let autoscaled = PoolActivity {
        may_be_autoscaling: true,
        is_busy: true,
        ..activity(100, 0)
    };
    for (own, other, expected) in [
        (workers, activity(100, 30), 140),
        (workers, activity(-500, 30), 10),
        (workers, autoscaled, 10),
        (control_plane, activity(100, 30), 10),
    ] {
        let pools = [("a", own), ("b", other)];
        assert_eq!(
            first_met_minute(WorkState::Unknown, &pools),
            Some(expected),
            "{pools:?}"
        );
    }
}

#[test]
fn autoscaler_that_never_rests_delays_the_end_only_by_one_replacement() {
    let pool = PoolActivity {
        may_be_autoscaling: true,
        is_busy: true,
        ..activity(1000, 30)
    };
    assert_eq!(
        first_met_minute(WorkState::Unknown, &[("a", pool)]),
        Some(100)
    );
}

#[test]
fn machine_without_a_node_remains_until_it_is_released_or_being_erased() {
    for (status, back, has_node, remains) in [
        (MachineStatus::Deployed, false, false, true),
        (MachineStatus::FailedReleasing, false, false, true),
        (MachineStatus::Deployed, false, true, false),
        (MachineStatus::Deployed, true, false, false),
        (MachineStatus::DiskErasing, false, false, false),
    ] {
        let machine = ObservedMachine {
            system_id: "abc123".to_owned(),
            hostname: "node01".to_owned(),
            status,
            back,
            ..ObservedMachine::default()
        };
        let node = has_node.then(|| ObservedNode {
            system_id: Some("abc123".to_owned()),
            ..ObservedNode::default()
        });
        let observed = Status {
            machines: vec![machine],
            nodes: node.into_iter().collect(),
            ..Status::default()
        };
        let work = derive_remaining_work(&observed, &Facts::default());
        assert_eq!(work.len(), usize::from(remains), "{observed:?}");
    }
}
