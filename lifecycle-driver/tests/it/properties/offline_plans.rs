//! An offline plan has the same replacements as a plan against a simulated cluster in that state.

use std::collections::BTreeMap;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Plan, Verb, plan_change};
use lifecycle_driver::ApplyOptions;
use proptest::prelude::*;

use crate::support::case_runners::check_async_property;
use crate::support::pools_fixture::{PoolsFixture, lab_document};
use crate::support::sample_documents::example_cluster;
use crate::support::simulated_time::{palette_driver, testbed_builder};

/// Returns the numbers of deployments and releases in each pool.
fn turnover(plan: &Plan) -> BTreeMap<(&str, &str), usize> {
    assert!(plan.feasible, "{plan}");
    let mut counts = BTreeMap::new();
    for action in plan.steps.iter().flat_map(|step| &step.actions) {
        let verb = match action.verb {
            Verb::Deploy { .. } => "deploy",
            Verb::Release { .. } => "release",
            _ => continue,
        };
        *counts.entry((action.pool().unwrap(), verb)).or_default() += 1;
    }
    counts
}

#[test]
fn offline_plan_of_machine_pools_matches_the_online_plan() {
    const FIELDS: &[&str] = &[
        "",
        "max_parallel: 2",
        "rolling_update: contract_first",
        r##"user_data: "#cloud-config\n{}\n""##,
        "machines: {min_cpu: 1}",
        "erase: quick",
    ];
    let pool = || {
        (
            1..5_u32,
            prop::sample::select(&["jammy", "noble"][..]),
            prop::sample::select(FIELDS),
        )
    };
    check_async_property(
        4,
        (pool(), prop::collection::vec(pool(), 10)),
        async |(before, changes)| {
            let driver = PoolsFixture::start().await;
            let before = lab_document(before.0, before.1, before.2);
            driver.admin.apply(&before).await.unwrap();
            for change in changes {
                let after = lab_document(change.0, change.1, change.2);
                let online = driver.admin.preview(&after).await.unwrap().plan;
                assert_eq!(
                    turnover(&plan_change(&before, &after, None).unwrap()),
                    turnover(&online),
                    "{change:?}"
                );
            }
        },
    );
}

#[test]
fn offline_plan_of_a_cluster_matches_the_online_plan() {
    const EDITS: [fn(&mut ClusterDocument); 8] = [
        |it| it.workers[0].size = 1,
        |it| it.workers[0].size = 3,
        |it| it.workers[0].machines.min_cpu -= 1,
        |it| it.control_plane.machines.min_cpu -= 1,
        |it| it.ntp_servers.push("ntp2.lab.test".to_owned()),
        |it| it.tags.push("site:west".to_owned()),
        |it| it.workers[0].name = "renamed".to_owned(),
        |it| it.cluster_profile.as_mut().unwrap().version = Some("1.1.0".to_owned()),
    ];
    let changes = prop::collection::vec(prop::collection::btree_set(0..EDITS.len(), 1..3), 20);
    check_async_property(1, changes, async |changes| {
        let testbed = testbed_builder().machines(120).start().await.unwrap();
        let (driver, mut before) = (palette_driver(&testbed), example_cluster().0);
        before.kubernetes_version = None;
        driver.apply(&before, &ApplyOptions::new()).await.unwrap();
        for edits in changes {
            let mut after = before.clone();
            edits.iter().for_each(|edit| EDITS[*edit](&mut after));
            let online = driver.preview(&after).await.unwrap().plan;
            assert_eq!(
                turnover(&plan_change(&before, &after, None).unwrap()),
                turnover(&online),
                "{edits:?}"
            );
        }
    });
}
