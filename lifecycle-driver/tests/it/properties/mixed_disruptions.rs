//! `apply`, `repair` and `service` run at the same time, with slow hooks and kills. They must keep `max_parallel` and
//! lose no pod.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use lifecycle_driver::Operation;
use lifecycle_driver::pools::{RepairOptions, ServiceOptions};

use crate::support::case_runners::{assert_all_passed, run_in_parallel, seeded_random};
use crate::support::pools_fixture::HOUR;
use crate::support::workers_fixture::WorkersFixture;

const SIZE: u32 = 3;

/// Starts an operation after a random delay, and kills it after a random number of events. It may fail, because the
/// other operations can use up the limit.
async fn run_and_kill<T>(lab: &WorkersFixture, seed: u64, start: impl Fn() -> Operation<T>) {
    for round in 0..2 {
        for _ in 0..seeded_random((seed, round, "delay")) % 6 {
            lab.driver().status("lab").await.unwrap();
        }
        let mut operation = start();
        for _ in 0..seeded_random((seed, round, "events")) % 24 {
            if operation.next().await.is_none() {
                break;
            }
        }
    }
}

async fn run_mixed_operations(seed: u64) -> Result<(), String> {
    let lab = WorkersFixture::start(SIZE, "rolling_update: contract_first, repair: {}").await;
    lab.add_pods(false);
    // The check runs at the moment of each shutdown and release.
    let violations = Arc::new(Mutex::new(Vec::new()));
    let check_others = || {
        let (kubernetes, violations) = (lab.kubernetes.clone(), violations.clone());
        move |name: &str| {
            let state = kubernetes.state();
            let others = state.nodes.iter().filter(|(other, node)| {
                *other != name && node["status"]["conditions"][0]["status"] == "True"
            });
            if others.count() + 1 < SIZE as usize {
                violations
                    .lock()
                    .unwrap()
                    .push(format!("{name} went down while another machine was down"));
            }
        }
    };
    let hook_time = Duration::from_secs(60 * (seeded_random((seed, "hook")) % 8));
    let (region, check) = (lab.testbed.region(), check_others());
    let driver = lab
        .driver()
        .before_service(lab.slow_hook(hook_time, |_| {}))
        .before_release(lab.slow_hook(hook_time, check_others()))
        .shut_down(move |machine| {
            check(&machine.name);
            region.shut_down(&machine.name).unwrap();
            async { Ok(()) }
        });
    let (updated, restart) = (lab.edited(SIZE, "noble"), ServiceOptions::new());
    let request = RepairOptions::new().machines([&lab.names[(seed % 3) as usize]]);
    let hurried = driver
        .clone()
        .watch(crate::support::simulated_time::watch_options().timeout(HOUR));
    tokio::join!(
        run_and_kill(&lab, seed, || hurried.apply(&updated)),
        run_and_kill(&lab, seed + 1000, || hurried.service(&updated, &restart)),
        run_and_kill(&lab, seed + 2000, || hurried.repair(&updated, &request)),
    );

    // Repeating the commands finishes all work. An earlier one may fail while a later one still holds a machine.
    drop(driver.repair(&updated, &RepairOptions::new()).await);
    drop(driver.service(&updated, &restart).await);
    driver
        .apply(&updated)
        .await
        .map_err(|it| format!("apply: {it}"))?;
    driver
        .service(&updated, &restart)
        .await
        .map_err(|it| format!("service: {it}"))?;
    let mut problems = violations.lock().unwrap().clone();
    problems.extend(
        lab.kubernetes
            .state()
            .lost
            .iter()
            .map(|it| format!("lost {it}")),
    );
    problems.extend(
        lab.cordoned_nodes()
            .iter()
            .map(|it| format!("{it} stays cordoned")),
    );
    match problems.is_empty() {
        true => Ok(()),
        false => Err(problems.join("; ")),
    }
}

#[test]
fn concurrent_disruptions_keep_max_parallel_and_lose_no_pod() {
    let cases = if std::env::var_os("PROVE").is_some() {
        40
    } else {
        3
    };
    let seeds = Vec::from_iter(0..cases);
    let outcomes = run_in_parallel(&seeds, async |(): &mut (), seed| {
        (
            format!("seed {seed}"),
            Box::pin(run_mixed_operations(*seed)).await,
        )
    });
    assert_all_passed(outcomes);
}
