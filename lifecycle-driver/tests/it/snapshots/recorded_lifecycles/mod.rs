//! Snapshots of whole lifecycles, including faults and rejections: previews, events, results, requests and stored
//! state.
//!
//! Set `INSTA_UPDATE=always` to rewrite the snapshots, and review them with `git diff`.

mod cluster_api;
mod machine_pools;
mod palette;
mod transcript;

use std::time::Duration;

use insta::assert_snapshot;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::{EventKind, WatchOptions};

use crate::support::case_runners::run_in_parallel;
use crate::support::sample_documents::example_cluster;
use crate::support::simulated_time::watch_options;

/// One node in each pool.
fn small_cluster() -> ClusterDocument {
    let (mut small, _) = example_cluster();
    small.control_plane.size = 1;
    small.workers[0].size = 1;
    small
}

/// Polls rarely, so that a lifecycle takes only a few seconds.
fn slow_polling() -> WatchOptions {
    watch_options().interval(Duration::from_secs(120))
}

/// The system ID of a machine that starts deploying.
fn match_deploying(event: &EventKind) -> Option<String> {
    match event {
        EventKind::Machine { system_id, to, .. } if to == "Deploying" => Some(system_id.clone()),
        _ => None,
    }
}

/// Matches a step event whose message starts with `prefix`.
fn match_step(event: &EventKind, prefix: &str) -> Option<()> {
    let is_step = matches!(event, EventKind::Step { message } if message.starts_with(prefix));
    is_step.then_some(())
}

#[test]
fn lifecycle_transcripts_match_the_snapshots() {
    let names = ["palette", "cluster-api", "machine-pools"];
    let lifecycles = run_in_parallel(&names, async |(): &mut (), name| match *name {
        "palette" => palette::record_lifecycle().await,
        "cluster-api" => cluster_api::record_lifecycle().await,
        _ => machine_pools::record_lifecycle().await,
    });
    for (name, life) in names.iter().zip(lifecycles) {
        assert_snapshot!(*name, life);
    }
}
