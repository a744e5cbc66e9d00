//! What Palette's responses show about a rolling update. Performs no I/O.
//!
//! [`ClusterHandle::wait_nodes`](crate::ClusterHandle::wait_nodes) and the driver's remaining work share these rules.
//! They can change in any release.

#![allow(missing_docs, reason = "only the driver uses this module")]

mod quiet_period;
mod timeline;

pub use self::quiet_period::{MAX_DEPLOYMENT_MS, PoolActivity, QUIET_MARGIN_MS, find_quiet_pools};
pub use self::timeline::{DatedNode, Timeline, node_condition_name};
use crate::{Machine, MachineState, NodePool};

/// A time or a duration in milliseconds.
type Millis = i64;

/// Returns whether Palette reports the machine's node as ready, or `None` if it reports neither `ready` nor `health`.
pub fn reported_readiness(machine: &Machine) -> Option<bool> {
    let status = &machine.status;
    if status.ready || status.instance_state != Some(MachineState::Running) {
        return Some(status.ready);
    }
    let health = status.health.as_ref().map(|health| &health.state);
    let health = health.filter(|state| !state.is_empty())?;
    Some(health.eq_ignore_ascii_case("Healthy"))
}

/// Returns the minimum and maximum size. Without autoscaling, Palette has both missing, zero or equal to the size.
pub fn autoscaling_bounds(pool: &NodePool) -> Option<(u32, u32)> {
    let max = pool.max_size.filter(|max| *max > 0)?;
    let bounds = (pool.min_size.unwrap_or(0), max);
    Some(bounds).filter(|bounds| *bounds != (pool.size, pool.size))
}

/// Returns how many of `listed` nodes are above the pool's size or bounds, which is negative if nodes are missing.
pub fn count_surplus(pool: &NodePool, listed: usize) -> i64 {
    let (min, max) = autoscaling_bounds(pool).unwrap_or((pool.size, pool.size));
    let listed = u32::try_from(listed).unwrap_or(u32::MAX);
    i64::from(listed) - i64::from(listed.max(min).min(max))
}
