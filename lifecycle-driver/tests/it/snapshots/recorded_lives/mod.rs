//! Whole lives of clusters and of machine pools, with faults and refusals: what is previewed, reported, answered, sent and stored is as recorded under
//! `snapshots`. With `INSTA_UPDATE=always` in the environment the records are written anew, and `git diff` shows what has changed.

mod cluster_api;
mod machine_pools;
mod palette;
mod record;

use std::time::Duration;

use insta::assert_snapshot;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::{EventKind, WatchOptions};

use crate::support::cases::side_by_side;
use crate::support::documents::document;
use crate::support::simulated_time::watch;

/// One node in each pool.
fn small() -> ClusterDocument {
    let (mut small, _) = document();
    small.control_plane.size = 1;
    small.workers[0].size = 1;
    small
}

/// Polls are seldom, so that a life takes few seconds.
fn seldom() -> WatchOptions {
    watch().interval(Duration::from_secs(120))
}

/// The id of a machine that begins to be deployed.
fn deploying(event: &EventKind) -> Option<String> {
    match event {
        EventKind::Machine { system_id, to, .. } if to == "Deploying" => Some(system_id.clone()),
        _ => None,
    }
}

/// Whether a step begins like this.
fn is_step(event: &EventKind, beginning: &str) -> Option<()> {
    let is_step = matches!(event, EventKind::Step { message } if message.starts_with(beginning));
    is_step.then_some(())
}

#[test]
fn lives_are_as_recorded() {
    let names = ["palette", "cluster-api", "machine-pools"];
    let lives = side_by_side(&names, async |(): &mut (), name| match *name {
        "palette" => palette::life().await,
        "cluster-api" => cluster_api::life().await,
        _ => machine_pools::life().await,
    });
    for (name, life) in names.iter().zip(lives) {
        assert_snapshot!(*name, life);
    }
}
