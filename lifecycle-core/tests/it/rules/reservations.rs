//! The machines that are reserved for a pool that redeploys its own.
use std::collections::BTreeSet;

use lifecycle_core::planner::reserve_own_machines;
use lifecycle_core::{MachineStatus, World};

use super::worker_world;
use crate::common::{machine_mut, pool_mut};

const MEMBERS: [&str; 3] = ["c-w-1", "c-w-2", "c-w-3"];

/// Returns three running members, the free machines `f1` to `f3`, and this desired size.
fn pool_of_size(size: u32) -> World {
    let mut world = worker_world(3, 3);
    pool_mut(&mut world, "c", "w").size = size;
    world
}

/// Returns the own machines that stay, and all machines that the pool may use. Both are sorted.
fn reserve(mut world: World, own: &[&str]) -> (Vec<String>, Vec<String>) {
    let own: BTreeSet<String> = own.iter().map(|&id| id.to_owned()).collect();
    let staying = reserve_own_machines(&mut world, "w", &own);

    let reservation = pool_mut(&mut world, "c", "w").reservation.clone();
    let machines = world.observed.machines.into_iter();
    let reserved = machines.filter(|machine| machine.reservation.is_some());
    let reserved = reserved.inspect(|machine| assert_eq!(machine.reservation, reservation));
    let reserved: BTreeSet<String> = reserved.map(|machine| machine.system_id).collect();
    assert_eq!(reservation.is_some(), !reserved.is_empty());
    (Vec::from_iter(staying), Vec::from_iter(reserved))
}

#[test]
fn pool_at_its_size_reserves_exactly_its_own_machines() {
    let (staying, reserved) = reserve(pool_of_size(3), &MEMBERS);
    assert_eq!(staying, MEMBERS);
    assert_eq!(reserved, MEMBERS);
}

#[test]
fn growing_pool_also_reserves_the_free_machines_that_it_needs() {
    for (size, added) in [(4, &["f1"][..]), (6, &["f1", "f2", "f3"])] {
        let (staying, reserved) = reserve(pool_of_size(size), &MEMBERS);
        assert_eq!(staying, MEMBERS);
        assert_eq!(reserved, [&MEMBERS[..], added].concat());
    }
}

#[test]
fn new_pool_and_shortage_reserve_nothing() {
    assert_eq!(reserve(pool_of_size(3), &[]), (vec![], vec![]));

    let (staying, reserved) = reserve(pool_of_size(7), &MEMBERS);
    assert_eq!(staying, MEMBERS);
    assert_eq!(reserved, [""; 0]);
}

#[test]
fn shortage_does_not_let_a_free_machine_displace_one_that_no_longer_fits() {
    let mut world = pool_of_size(7);
    machine_mut(&mut world, "c-w-1").resource_pool = "other".to_owned();
    assert_eq!(reserve(world, &MEMBERS).1.len(), 6);
}

#[test]
fn scale_down_gives_up_idle_machines_before_running_ones() {
    let own = [&MEMBERS[..], &["f1", "f2"]].concat();
    let reserved = |size| {
        let mut world = pool_of_size(size);
        machine_mut(&mut world, "f1").status = MachineStatus::Releasing;
        let (staying, reserved) = reserve(world, &own);
        assert_eq!(staying, reserved);
        reserved
    };

    assert_eq!(reserved(4), own[..4]);
    assert_eq!(reserved(3), MEMBERS);
    assert_eq!(reserved(1).len(), 1);
}

#[test]
fn scale_down_keeps_to_the_node_that_is_being_drained() {
    for (index, draining) in MEMBERS.into_iter().enumerate() {
        let mut world = pool_of_size(2);
        let node = &mut world.observed.nodes[index];
        node.cordoned = true;
        node.drain.started_ms = Some(world.now_ms);

        let (staying, _) = reserve(world, &MEMBERS);
        assert_eq!(staying.len(), 2);
        assert!(staying.iter().all(|id| id != draining), "{staying:?}");
    }
}

#[test]
fn skipped_member_that_must_leave_gets_no_replacement_yet() {
    let mut world = pool_of_size(3);
    assert_eq!(
        reserve(world.clone(), &MEMBERS[..2]).1,
        ["c-w-1", "c-w-2", "f1"]
    );

    machine_mut(&mut world, "c-w-3").locked = true;
    assert_eq!(reserve(world.clone(), &MEMBERS[..2]).1, MEMBERS[..2]);

    pool_mut(&mut world, "c", "w").size = 4;
    assert_eq!(reserve(world, &MEMBERS).1.len(), 4);
}
