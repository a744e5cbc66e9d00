//! Pool changes that the tests apply and preview.

use std::collections::BTreeMap;

use lifecycle_core::{Pct, Strategy};

use crate::recording::{CONTROL_PLANE, Start};

/// The desired state of a pool.
#[derive(Clone, Debug, PartialEq)]
pub struct PoolTarget {
    pub size: u32,
    /// Whether the machine template changes, which replaces the nodes.
    pub replaces_nodes: bool,
    pub strategy: Strategy,
}

/// Desired pool states, by pool name.
pub type PoolChanges = BTreeMap<String, PoolTarget>;

/// Returns a change that keeps every pool as it is.
pub fn no_change(start: &Start) -> PoolChanges {
    let target = |size| PoolTarget {
        size,
        replaces_nodes: false,
        strategy: Strategy::ExpandFirst,
    };
    let pools = start
        .sizes()
        .map(|(pool, size)| (pool.to_owned(), target(size)));
    pools.collect()
}

/// Returns the pool changes of the named recording.
pub fn recorded_change(file: &str, start: &Start) -> PoolChanges {
    let mut change = no_change(start);
    let mut pool = |name: &str, size: Option<u32>, replaces_nodes: bool| {
        let pool = change.get_mut(name).unwrap();
        (pool.size, pool.replaces_nodes) = (size.unwrap_or(pool.size), replaces_nodes);
    };
    match file {
        "01-create" => {
            pool(CONTROL_PLANE, Some(3), false);
            pool("workers", Some(2), false);
        }
        "02-workers-up" => pool("workers", Some(4), false),
        "03-workers-down" | "17-chosen-worker" => pool("workers", Some(2), false),
        "04-workers-surge" | "05-workers-no-surge" | "10-no-spare" | "12-failed-deployment" => {
            pool("workers", None, true);
        }
        "07-control-plane-surge" => pool(CONTROL_PLANE, None, true),
        "09-upgrade" => {
            pool(CONTROL_PLANE, None, true);
            pool("workers", None, true);
        }
        "11-two-pools" => {
            pool("east", None, true);
            pool("west", None, true);
        }
        "13-control-plane-up" => pool(CONTROL_PLANE, Some(3), false),
        "15-in-place" | "16-delete" => {}
        _ => panic!("what does {file} change?"),
    }
    if file == "05-workers-no-surge" {
        change.get_mut("workers").unwrap().strategy = Strategy::ContractFirst;
    }
    change
}

/// A seeded pseudo-random number generator.
pub struct SeededRng(pub u64);

impl SeededRng {
    /// Returns a random number below `limit`.
    fn next_below(&mut self, limit: u32) -> u32 {
        let mixed = self.0.wrapping_mul(6_364_136_223_846_793_005);
        self.0 = mixed.wrapping_add(1_442_695_040_888_963_407);
        u32::try_from(self.0 >> 33).unwrap() % limit
    }

    /// Picks random sizes, templates and strategies. In Palette, a control plane cannot shrink or use a custom
    /// strategy.
    pub fn random_change(&mut self, start: &Start) -> PoolChanges {
        let mut change = no_change(start);
        for (name, pool) in &mut change {
            pool.replaces_nodes = self.next_below(2) == 0;
            let is_control_plane = name == CONTROL_PLANE;
            pool.size = if is_control_plane {
                pool.size.max([1, 3][self.next_below(2) as usize])
            } else {
                1 + self.next_below(5)
            };
            let count = |rng: &mut Self| Pct::Count(rng.next_below(3));
            pool.strategy = match self.next_below(3) {
                0 if pool.size >= 3 || !is_control_plane => Strategy::ContractFirst,
                1 if !is_control_plane => match (count(self), count(self)) {
                    (Pct::Count(0), Pct::Count(0)) => Strategy::ExpandFirst,
                    (max_surge, max_unavailable) => Strategy::Custom {
                        max_surge,
                        max_unavailable,
                    },
                },
                _ => Strategy::ExpandFirst,
            };
        }
        change
    }
}
