//! What a plan does with the machines of each pool: how many are replaced, at a time too, how many come and how many go.

use std::collections::BTreeMap;

use lifecycle_core::{DeployMode, Millis, Plan, Verb};

/// What a plan does with the nodes of a pool.
#[derive(Default)]
struct PoolTurnover {
    released: usize,
    deployed: usize,
    /// So many at the same moment.
    released_at_once: usize,
    deployed_at_once: usize,
    is_control_plane: bool,
}

impl PoolTurnover {
    fn replaced(&self) -> usize {
        self.released.min(self.deployed)
    }

    fn parallelism(&self) -> usize {
        self.released_at_once.min(self.deployed_at_once)
    }
}

/// What a plan does with machines, by the pools' names.
pub(crate) struct Turnover(BTreeMap<String, PoolTurnover>);

impl Turnover {
    pub(crate) fn from_plan(plan: &Plan) -> Self {
        let mut pools: BTreeMap<String, PoolTurnover> = BTreeMap::new();
        let mut moments: BTreeMap<(&str, &str, Millis), usize> = BTreeMap::new();
        for step in &plan.steps {
            for action in &step.actions {
                let verb = action.verb.name();
                let Some(pool) = action.pool() else { continue };
                if !["release", "deploy"].contains(&verb) {
                    continue;
                }
                let at_once = moments.entry((pool, verb, step.at_ms)).or_default();
                *at_once += 1;
                let turnover = pools.entry(pool.to_owned()).or_default();
                if let Verb::Deploy { mode, .. } = &action.verb {
                    turnover.deployed += 1;
                    turnover.deployed_at_once = turnover.deployed_at_once.max(*at_once);
                    turnover.is_control_plane |= *mode != DeployMode::JoinWorker;
                } else {
                    turnover.released += 1;
                    turnover.released_at_once = turnover.released_at_once.max(*at_once);
                }
            }
        }
        Self(pools)
    }

    /// Machines in whose place others come.
    pub(crate) fn replaced(&self) -> usize {
        self.0.values().map(PoolTurnover::replaced).sum()
    }

    /// Machines that come in nobody's place.
    pub(crate) fn added(&self) -> usize {
        let pools = self.0.values();
        pools.map(|pool| pool.deployed - pool.replaced()).sum()
    }

    /// Pools that get smaller or go, each with how many machines it loses for good.
    pub(crate) fn shrinking_pools(&self) -> impl Iterator<Item = (&str, usize)> {
        let pools = self.0.iter();
        let pools = pools.map(|(name, pool)| (&**name, pool.released - pool.replaced()));
        pools.filter(|(_, lost)| *lost > 0)
    }

    /// `, 1 at a time`; empty where no more than one is replaced.
    pub(crate) fn describe_parallelism(&self) -> String {
        let pools = self.0.values().filter(|pool| pool.replaced() > 0);
        let counts: Vec<usize> = pools.map(PoolTurnover::parallelism).collect();
        let most = counts.iter().max().copied().unwrap_or(0);
        match &*counts {
            _ if self.replaced() < 2 => String::new(),
            [_] => format!(", {most} at a time"),
            all if all.iter().all(|count| *count == most) => {
                format!(", {most} at a time in each pool")
            }
            _ => format!(", up to {most} at a time in each pool"),
        }
    }

    /// Which field lets more machines be replaced at a time, where several are replaced one at a time.
    pub(crate) fn parallelism_hint(&self) -> Option<&'static str> {
        let is_slow = |pool: &PoolTurnover| {
            pool.replaced() > 1 && pool.parallelism() == 1 && !pool.is_control_plane
        };
        let hint = "`max_parallel` of a pool sets how many are replaced at a time";
        self.0.values().any(is_slow).then_some(hint)
    }
}

/// Whether a plan has an action of this name, such as `deploy`, for a pool.
pub(crate) fn has_action(plan: &Plan, verb: &str, pool: &str) -> bool {
    let mut actions = plan.steps.iter().flat_map(|step| &step.actions);
    actions.any(|action| action.verb.name() == verb && action.pool() == Some(pool))
}
