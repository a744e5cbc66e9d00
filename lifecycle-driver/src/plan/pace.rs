//! The number of nodes that a plan replaces at once in each pool.

use std::collections::BTreeMap;

use lifecycle_core::{DeployMode, Plan, Verb};

/// The largest numbers of releases and of deployments that begin at the same time in one pool.
#[derive(Default)]
pub(crate) struct Pace {
    releases: usize,
    deployments: usize,
    /// Whether the deployed nodes are workers.
    pub(crate) has_workers: bool,
}

impl Pace {
    /// Reads the plan once, however many pools it has.
    pub(crate) fn of_pools(plan: &Plan) -> BTreeMap<&str, Self> {
        let mut paces: BTreeMap<&str, Self> = BTreeMap::new();
        for steps in plan.steps.chunk_by(|one, next| one.at_ms == next.at_ms) {
            let mut instant: BTreeMap<&str, Self> = BTreeMap::new();
            for action in steps.iter().flat_map(|step| &step.actions) {
                let pace = instant.entry(action.pool().unwrap_or_default());
                pace.or_default().count(&action.verb);
            }

            for (pool, now) in instant {
                let pace = paces.entry(pool).or_default();
                pace.releases = pace.releases.max(now.releases);
                pace.deployments = pace.deployments.max(now.deployments);
                pace.has_workers |= now.has_workers;
            }
        }
        paces
    }

    fn count(&mut self, verb: &Verb) {
        match verb {
            Verb::Release { .. } => self.releases += 1,
            Verb::Deploy { mode, .. } => {
                self.deployments += 1;
                self.has_workers |= *mode == DeployMode::JoinWorker;
            }
            _ => {}
        }
    }

    pub(crate) fn replaced_at_once(&self) -> usize {
        self.releases.min(self.deployments)
    }
}
