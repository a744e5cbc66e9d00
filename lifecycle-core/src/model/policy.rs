//! Configurable limits, timeouts and step durations of the engine.
use crate::Erase;
use crate::prelude::*;

/// Limits, timeouts and step durations that apply to all clusters. Every field has a default.
#[data(Eq)]
#[serde(default, deny_unknown_fields)]
pub struct Policy {
    /// Maximum age of an observation that the engine acts on, in seconds. Default: 600.
    pub observation_max_age_s: u32,
    /// Maximum age of an etcd observation, in seconds. After this, the state of etcd counts as unknown. Default: 120.
    pub etcd_view_max_age_s: u32,
    /// Time that a new node must stay Ready before it counts as joined, in seconds. Default: 60.
    pub settle_s: u32,
    /// Time that a node may be unhealthy before the engine power-cycles or replaces it, in seconds. Default: 300.
    pub grace_s: u32,
    /// Maximum time to drain an unhealthy node, in seconds. Default: 60.
    pub bad_drain_s: u32,
    /// Time to wait after a cancelled drain before the next planned drain in that pool, in seconds. Default: 600.
    pub cancel_hold_s: u32,
    /// Maximum number of worker pools per cluster that are updated at the same time. Default: 1.
    pub max_pools_rolling: u32,
    /// How the MAAS region erases every released machine. Only time estimates use this. Default: `none`.
    #[or_default]
    pub region_erase: Erase,
    /// Maximum number of clusters that are provisioned at the same time. Default: 5.
    pub max_concurrent_provisions: u32,
    /// Maximum number of machines that are deployed at the same time, across all clusters. Default: 10.
    pub max_concurrent_deploys: u32,
    /// Number of failed new nodes after which a rolling update is suspended. Default: 2.
    pub failure_limit: u32,
    /// Time for which the engine avoids allocating a machine after its first failure, in seconds. The time doubles with
    /// each further failure. Default: 1800.
    pub quarantine_base_s: u32,
    /// Maximum time for which the engine avoids allocating a machine that failed, in seconds. Default: 86400.
    pub quarantine_max_s: u32,
    /// Number of failures within 24 hours after which the engine suggests marking a machine as broken. Default: 3.
    pub suggest_broken_after: u32,
    /// MAAS tag that marks a machine as in maintenance. The engine skips such machines and their nodes.
    /// Default: `maintenance`.
    pub maintenance_tag: String,
    /// Automatically power on, power-cycle and replace unhealthy nodes. Default: `true`.
    pub remediation: bool,
    /// Delay cluster creations and deletions while their gateway is being resized. Default: `true`.
    pub queue_while_resizing: bool,
    /// Whether a machine keeps its IP address until its release has finished. Default: `false`.
    pub lease_held_while_returning: bool,
    /// Whether a paused cluster gets no action except the cancellation of drains. Otherwise its machines are still
    /// powered on, and failed new nodes are still released. Default: `false`.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    pub strict_pause: bool,
    /// Maximum numbers of clusters, nodes and machines.
    pub limits: Limits,
    /// Expected durations and deadlines of steps such as deploying and draining.
    pub timings: Timings,
}

impl Policy {
    /// Returns the policy for machine pools. Without Kubernetes, a machine is ready as soon as it is deployed, and there is
    /// nothing to drain.
    #[doc(hidden)]
    #[must_use]
    pub fn for_machine_pools(has_kubernetes: bool) -> Self {
        let instant = |step: StepTime| StepTime::new(0, 0, step.deadline_s);
        let mut timings = Timings::default();
        timings.settle = instant(timings.settle);
        if !has_kubernetes {
            timings.join = instant(timings.join);
            timings.drain = instant(timings.drain);
        }
        Self {
            settle_s: 0,
            timings,
            ..Self::default()
        }
    }
}

impl Default for Policy {
    fn default() -> Self {
        Self {
            observation_max_age_s: 600,
            etcd_view_max_age_s: 120,
            settle_s: 60,
            grace_s: 300,
            bad_drain_s: 60,
            cancel_hold_s: 600,
            max_pools_rolling: 1,
            region_erase: Erase::None,
            max_concurrent_provisions: 5,
            max_concurrent_deploys: 10,
            failure_limit: 2,
            quarantine_base_s: 1800,
            quarantine_max_s: 86_400,
            suggest_broken_after: 3,
            maintenance_tag: "maintenance".to_owned(),
            remediation: true,
            queue_while_resizing: true,
            lease_held_while_returning: false,
            strict_pause: false,
            limits: Limits::default(),
            timings: Timings::default(),
        }
    }
}

/// Maximum numbers of clusters, nodes and machines that the engine accepts.
#[data(Eq)]
#[serde(default, deny_unknown_fields)]
pub struct Limits {
    /// Maximum number of clusters and gateways. Default: 20000.
    pub clusters: u32,
    /// Maximum total number of nodes. Default: 200000.
    pub nodes: u32,
    /// Maximum number of observed machines. Default: 200000.
    pub machines: u32,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            clusters: 20_000,
            nodes: 200_000,
            machines: 200_000,
        }
    }
}

/// Expected duration and deadline of one step, such as deploying a machine.
#[data(Copy, Eq)]
#[serde(deny_unknown_fields)]
pub struct StepTime {
    /// Median duration of the step, in seconds.
    pub p50_s: u32,
    /// 90th-percentile duration of the step, in seconds.
    pub p90_s: u32,
    /// Time after which the step counts as failed, in seconds.
    pub deadline_s: u32,
}

impl StepTime {
    const fn new(p50_s: u32, p90_s: u32, deadline_s: u32) -> Self {
        Self {
            p50_s,
            p90_s,
            deadline_s,
        }
    }
}

/// Returns the sum of the median durations of these steps.
pub(crate) fn total_p50_s(steps: &[StepTime]) -> u32 {
    steps.iter().fold(0, |s, t| s.saturating_add(t.p50_s))
}

/// Disk throughput that is used to estimate how long a full erase takes.
#[data(Copy, Eq)]
#[serde(deny_unknown_fields)]
pub struct EraseRate {
    /// Median speed of erasing a disk, in MB/s.
    pub p50_mb_s: u32,
    /// Speed that 90% of disk erasures reach or exceed, in MB/s.
    pub p90_mb_s: u32,
    /// Minimum deadline for an erase, in seconds. The deadline is the larger of this value and the 90th-percentile
    /// duration.
    pub deadline_min_s: u32,
}

/// Expected durations and deadlines of each step, for estimates and timeouts. You can replace the defaults with your
/// own measurements.
#[data(Eq)]
#[serde(default, deny_unknown_fields)]
pub struct Timings {
    /// Time to allocate a machine.
    pub allocate: StepTime,
    /// Time to deploy a machine. The default deadline is longer than MAAS's own 30-minute timeout.
    pub deploy: StepTime,
    /// Time from the end of a deployment until the node registers with Kubernetes.
    pub join: StepTime,
    /// Time from registration until the node has been Ready for `settle_s`. For a control-plane node, this includes
    /// promoting its etcd learner.
    pub settle: StepTime,
    /// Time to drain a node.
    pub drain: StepTime,
    /// Time to transfer etcd leadership and remove an etcd member.
    pub remove: StepTime,
    /// Time to release a machine, excluding disk erasure.
    pub release: StepTime,
    /// Time for a quick disk erase.
    pub quick_erase: StepTime,
    /// Throughput of a secure (full) disk erase.
    pub secure_erase: EraseRate,
    /// Time from powering on or power-cycling a machine until its node is Ready again.
    pub power: StepTime,
}

impl Default for Timings {
    fn default() -> Self {
        Self {
            allocate: StepTime::new(10, 30, 120),
            deploy: StepTime::new(900, 1800, 2100),
            join: StepTime::new(120, 300, 1200),
            settle: StepTime::new(60, 180, 900),
            drain: StepTime::new(180, 600, 900),
            remove: StepTime::new(10, 30, 120),
            release: StepTime::new(60, 180, 300),
            quick_erase: StepTime::new(120, 300, 1800),
            secure_erase: EraseRate {
                p50_mb_s: 150,
                p90_mb_s: 100,
                deadline_min_s: 14_400,
            },
            power: StepTime::new(300, 600, 900),
        }
    }
}

impl Timings {
    /// Returns the median time from allocating a machine until its node has settled.
    pub(crate) fn creation_p50_s(&self) -> u32 {
        total_p50_s(&[self.allocate, self.deploy, self.join, self.settle])
    }

    /// Estimates the time to erase a machine whose disks total `total_gb` GB. Returns zero durations for
    /// [`Erase::None`].
    #[must_use]
    pub fn erase(&self, erase: Erase, total_gb: u32) -> StepTime {
        match erase {
            Erase::None => StepTime::new(0, 0, 0),
            Erase::Quick => self.quick_erase,
            Erase::Secure => {
                let of = self.secure_erase;
                let at = |rate: u32| to_u32(u64::from(total_gb) * 1000 / u64::from(rate.max(1)));
                let p90_s = at(of.p90_mb_s);
                StepTime::new(at(of.p50_mb_s), p90_s, p90_s.max(of.deadline_min_s))
            }
        }
    }
}
