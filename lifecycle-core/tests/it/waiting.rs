//! Explanations: states in which the searches once found an unexplained wait.
#![allow(clippy::unwrap_used)]

use crate::common::{T0, add_running_cluster, machine_mut, world_with_spares};
use lifecycle_core::{ClusterSpec, MachineStatus, PoolSpec, Power, Tri, decide};

/// The machine's expected release time has passed. That must not hide the later deadline.
#[test]
fn overdue_time_does_not_hide_a_later_deadline() {
    let mut w = world_with_spares(0);
    add_running_cluster(
        &mut w,
        ClusterSpec::new("c").control_plane(PoolSpec::control_plane("cp", 3)),
    );
    w.observed.clusters.get_mut("c").unwrap().update_started_ms = Some(T0);
    let m = machine_mut(&mut w, "c-cp-1");
    m.status = MachineStatus::Releasing;
    m.power = Power::Off;
    m.status_since_ms = Some(T0 - 60_000);
    let n = &mut w.observed.nodes[0];
    (n.object, n.ready) = (false, Tri::False);
    let etcd = w.observed.etcd.get_mut("c").unwrap();
    etcd.members.retain(|m| m.name != "cp-1");

    let d = decide(&w);
    assert!(d.actions.is_empty(), "{:?}", d.actions);
    assert_eq!(d.next_wakeup_ms, Some(T0 + 240_000), "{:?}", d.explain);
}
