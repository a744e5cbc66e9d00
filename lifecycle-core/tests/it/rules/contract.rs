//! Contract First: a pool goes below its size only if the replacement can be created now.
use lifecycle_core::{PoolMemory, RolloutMemory};

use super::{control_plane_world, is_drain, start_rollout};
use crate::common::T0;
use crate::common::trace::first_step;

use lifecycle_core::{ClusterSpec, PoolSpec, Strategy};

/// Returns whether a provisioning control plane drops below its size. Its new revision failed twice, most recently
/// `failed_s` seconds ago. A replacement machine is available.
fn drops_below_size(failed_s: i64) -> bool {
    let mut w = control_plane_world(3, 1);
    start_rollout(&mut w, "cp", Strategy::ContractFirst);
    let c: &mut ClusterSpec = &mut w.desired.clusters[0];
    c.workers.push(PoolSpec::worker("w", 1));
    c.workers[0].min_cpu = 64;
    w.observed.clusters.get_mut("c").unwrap().provisioned_ms = None;
    let rollout = literal!(RolloutMemory {
        revision: "r2".into(),
        started_ms: T0 - 3_600_000,
        last_progress_ms: T0,
        failures: 2,
        failed_ms: Some(T0 - failed_s * 1000),
        ..RolloutMemory::default()
    });
    let memory = literal!(PoolMemory {
        rollout: Some(rollout),
        ..PoolMemory::default()
    });
    w.memory.pools.insert("c/cp".into(), memory);
    first_step(w).actions().any(|(_, a)| is_drain(a))
}

#[test]
fn drain_waits_until_replacement_can_be_created() {
    assert!(
        !drops_below_size(299),
        "the revision is not tried again yet"
    );
    assert!(drops_below_size(300));
}
