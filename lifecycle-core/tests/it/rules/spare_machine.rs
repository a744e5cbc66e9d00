//! A preview skips the simulation with one more machine if no decision could have used it.
use lifecycle_core::{Change, ClusterSpec, Machine, OnNoSpare, PoolSpec, PreviewOptions, preview};

use super::expect::{with, workers};
use super::{start_rollout, worker_world};
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::world_with_spares;

/// Only a preview with this many machines takes the shortcut.
const LARGE: u32 = 24;

#[test]
fn alternative_with_one_more_spare_equals_the_plan_with_that_machine() {
    let mut worlds = Vec::new();
    for free in 0..3 {
        for strategy in [EXPAND, CONTRACT] {
            for on_no_spare in [OnNoSpare::Wait, OnNoSpare::FallbackContract] {
                worlds.push(with(&worker_world(LARGE, free), |world| {
                    start_rollout(world, "w", strategy);
                    world.observed.nodes[3..]
                        .iter_mut()
                        .for_each(|node| node.revision = Some("r2".into()));
                    (workers(world).max_parallel, workers(world).on_no_spare) = (2, on_no_spare);
                }));
            }
        }
        let new = ClusterSpec::new("c").worker(PoolSpec::worker("w", LARGE + 1));
        worlds.push(with(&world_with_spares(LARGE + free), |world| {
            world.desired.clusters.push(new);
        }));
    }

    let options = literal!(PreviewOptions {
        alternatives: true,
        ..PreviewOptions::default()
    });
    for (index, world) in worlds.iter().enumerate() {
        let alternatives = preview(world, None, &options).alternatives;
        let told = alternatives
            .iter()
            .find(|alternative| alternative.change == Change::OneMoreSpare)
            .unwrap();

        let spare = Machine::ready("one-more-spare", "z1", 16, 65_536, 500);
        let plan = preview(
            &with(world, |world| world.observed.machines.push(spare)),
            None,
            &options,
        );
        assert_eq!(
            (told.feasible, told.duration_p50_s),
            (plan.feasible, plan.duration_p50_s),
            "world {index}"
        );
    }
}
