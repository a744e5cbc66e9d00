//! The `max_unhealthy` of a small pool. Cluster API rounds a percentage down, and replaces no node at zero.

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Code, Finding, Pct};

/// On a MachineHealthCheck, the percentage that its limit of one node stands for.
pub(crate) const LIMIT_ANNOTATION: &str = "palette-maas/max-unhealthy";
const DEFAULT_PERCENT: u64 = 40;

/// The limit of one pool.
pub(crate) struct HealthLimit {
    pub(crate) max_unhealthy: Pct,
    /// The minimum and maximum number of nodes.
    pub(crate) sizes: (u32, u32),
}

impl HealthLimit {
    /// Returns the percentage, if it rounds to zero nodes at a size that the pool can have.
    fn percent_that_rounds_to_zero(&self) -> Option<u64> {
        let (Pct::Percent(percent @ 1..), (min, 1..)) = (self.max_unhealthy, self.sizes) else {
            return None;
        };
        Some(u64::from(percent)).filter(|limit| limit * u64::from(min.max(1)) < 100)
    }

    /// Returns whether one node replaces the default. That must not lower the limit of a pool that can grow.
    pub(crate) fn is_raised_to_one(&self) -> bool {
        self.percent_that_rounds_to_zero() == Some(DEFAULT_PERCENT)
            && DEFAULT_PERCENT * u64::from(self.sizes.1) / 100 <= 1
    }

    fn warning(&self, path: &str, pool: &str) -> Option<Finding> {
        let percent = self.percent_that_rounds_to_zero()?;
        let message = format!(
            "`max_unhealthy: {percent}%` rounds down to 0 while pool \"{pool}\" has fewer than {} nodes, so no unhealthy node is replaced",
            100_u64.div_ceil(percent)
        );
        let finding = Finding::new(Code::LeftOut, format!("{path}/max_unhealthy"), message);
        (!self.is_raised_to_one())
            .then(|| finding.hint("set `max_unhealthy` to a number of nodes, such as 1"))
    }
}

pub(crate) fn check_health_limits(document: &ClusterDocument, findings: &mut Vec<Finding>) {
    let pool = &document.control_plane;
    let limit = HealthLimit {
        max_unhealthy: pool.max_unhealthy,
        sizes: (pool.size, pool.size),
    };
    findings.extend(limit.warning("/control_plane", &pool.name));

    for (index, pool) in document.workers.iter().enumerate() {
        let limit = HealthLimit {
            max_unhealthy: pool.max_unhealthy,
            sizes: pool.bounds().unwrap_or((pool.size, pool.size)),
        };
        findings.extend(limit.warning(&format!("/workers/{index}"), &pool.name));
    }
}
