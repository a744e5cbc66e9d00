//! Invariants of machine pools under interruptions and injected faults.
//!
//! The checks use the simulator's status changes and are independent of the engine. A few seeds run by default, and 100
//! with `PROVE=1`.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use lifecycle_core::MachineSet;
use lifecycle_driver::NodeSeen;
use lifecycle_driver::pools::{PoolDriver, PoolsFile};
use sdk_transport::Error;
use testbed::maas::MachineChange;
use testbed::{Fault, FaultKind, SimClock, Testbed};
use tokio::sync::broadcast::Receiver;
use tokio::task::JoinSet;

use crate::support::fault_injection::{fail_next_deploy, inject_fault};
use crate::support::pools_fixture::{
    allocated_hostnames, driver_and_client, start_region, storage_pool,
};

const SIZE: u32 = 4;
const PARALLEL: u32 = 2;

/// A `same_machine` pool that is redeployed two machines at a time and preserves one disk.
fn pool_document(text: &str) -> PoolsFile {
    let mut file = storage_pool(SIZE, text);
    let pool = &mut file.document.pools[0];
    pool.max_parallel = PARALLEL;
    pool.same_machine = true;
    pool.keep_disks = vec!["sdb".to_owned()];
    file
}

/// Tracks the status changes of machines, and checks the availability limits.
struct AvailabilityMonitor {
    changes: Receiver<MachineChange>,
    status: BTreeMap<String, &'static str>,
    /// Whether the pool has been fully deployed once. The limits apply from then on.
    is_complete: bool,
}

impl AvailabilityMonitor {
    fn new(testbed: &Testbed) -> Self {
        Self {
            changes: testbed.region().subscribe(),
            status: BTreeMap::new(),
            is_complete: false,
        }
    }

    /// Checks and returns the status changes since the last call.
    fn check(&mut self) -> Vec<MachineChange> {
        let mut all = Vec::new();
        while let Ok(change) = self.changes.try_recv() {
            self.status.insert(change.system_id.clone(), change.to);
            all.push(change);
            let count = |status: &str| {
                let those = self.status.values().filter(|it| **it == status);
                u32::try_from(those.count()).unwrap()
            };
            let (deployed, deploying) = (count("Deployed"), count("Deploying"));
            self.is_complete |= deployed == SIZE;
            if self.is_complete {
                assert!(deployed >= SIZE - PARALLEL, "{:?}", self.status);
                assert!(deploying <= PARALLEL, "{:?}", self.status);
            }
        }
        all
    }
}

/// Asserts that the preserved disks still hold their data.
async fn assert_disks_preserved(testbed: &Testbed, machines: &BTreeSet<String>) {
    for machine in machines {
        let disks = testbed.region().disks(machine).unwrap();
        let preserved = disks.iter().find(|disk| disk.name == "sdb").unwrap();
        assert!(preserved.survived, "{machine}: {disks:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn interrupted_rollout_keeps_availability_and_preserved_disks() {
    let (testbed, driver, client) = start_region().await;
    // Models a load balancer, which must never send traffic to a machine that is being redeployed.
    let balanced = Arc::new(Mutex::new(BTreeSet::new()));
    let (joins, leaves) = (balanced.clone(), balanced.clone());
    let driver = driver
        .after_deploy(move |machine: NodeSeen| {
            joins.lock().unwrap().insert(machine.uid);
            async { Ok(()) }
        })
        .before_release(move |machine: NodeSeen| {
            leaves.lock().unwrap().remove(&machine.uid);
            async { Ok(()) }
        });
    let mut monitor = AvailabilityMonitor::new(&testbed);
    driver.apply(&pool_document("a: 1")).await.unwrap();
    let first = allocated_hostnames(&client).await;
    for machine in &first {
        testbed.region().fill_disks(machine).unwrap();
    }
    let mut names = first.iter();
    let (removed, alone) = (names.next().unwrap(), names.next().unwrap());
    driver.remove("lab", removed).await.unwrap();
    let alone = MachineSet::Machine(alone.clone());
    driver.begin_maintenance(&alone).await.unwrap();

    let mut runs = 0;
    for text in ["a: 2", "a: 3"] {
        // Each run starts without state, and is interrupted one event later than the previous run.
        for events in 1.. {
            runs += 1;
            let mut operation = driver.apply(&pool_document(text));
            let mut count = 0;
            while count < events && operation.next().await.is_some() {
                count += 1;
                for change in monitor.check() {
                    let is_served = balanced.lock().unwrap().contains(&change.system_id);
                    assert!(!is_served || change.from != "Deployed", "{change:?}");
                }
            }
            if count < events {
                operation.finish().await.unwrap();
                break;
            }
        }
        driver.end_maintenance(&alone).await.unwrap();
    }
    assert!(runs > 20, "{runs}");
    let last = allocated_hostnames(&client).await;
    assert!(
        last.len() == SIZE as usize && !last.contains(removed),
        "{last:?}"
    );
    assert_disks_preserved(&testbed, &first).await;
    driver.delete("lab").await.unwrap();
    assert!(balanced.lock().unwrap().is_empty());
    assert!(testbed.leftovers().is_empty(), "{:?}", testbed.leftovers());
}

/// Applies until it succeeds, resuming a suspended rollout after each error. Each entry of `stops` kills one run after
/// that many simulated seconds, even during a request.
async fn apply_until_done(
    driver: &PoolDriver,
    file: &PoolsFile,
    monitor: &mut AvailabilityMonitor,
    clock: &SimClock,
    stops: &mut Vec<u64>,
) {
    let mut errors: Vec<Error> = Vec::new();
    while errors.len() < 50 {
        let mut operation = driver.apply(file);
        let stop = stops.pop();
        let ended = async {
            while operation.next().await.is_some() {
                monitor.check();
            }
            operation.finish().await
        };
        let ended = match stop {
            None => Some(ended.await),
            Some(after) => tokio::select! {
                ended = ended => Some(ended),
                () = clock.sleep(Duration::from_secs(after)) => None,
            },
        };
        match ended {
            Some(Ok(_)) => return,
            Some(Err(error)) => errors.push(error),
            None => continue,
        }
        let _ = driver.resume("lab").await;
    }
    let errors: Vec<String> = errors.iter().map(ToString::to_string).collect();
    panic!("{errors:#?}");
}

async fn run_with_random_faults(seed: u64) {
    let testbed = Testbed::builder().speed(3000.0).seed(seed).start();
    let testbed = testbed.await.unwrap();
    let (driver, client) = driver_and_client(&testbed);
    let mut monitor = AvailabilityMonitor::new(&testbed);
    driver.apply(&pool_document("a: 1")).await.unwrap();
    let first = allocated_hostnames(&client).await;
    for machine in &first {
        testbed.region().fill_disks(machine).unwrap();
    }
    let busy = FaultKind::Status {
        status: 503,
        retry_after: None,
        body: None,
    };
    let unavailable = inject_fault(&testbed, Fault::new("*", "*", busy).probability(0.1));
    // MAAS processes the request, but the response is lost.
    let lost = Fault::new("*", "*", FaultKind::Refuse).deed_done();
    let lost = inject_fault(&testbed, lost.probability(0.05));
    let unlucky = first
        .iter()
        .nth(usize::try_from(seed).unwrap() % first.len());
    let _failure = fail_next_deploy(&testbed, unlucky.unwrap());
    // Odd seeds also kill the controller.
    let stop = |number: u64| (number * 7919 + seed * 104_729) % 600;
    let mut stops: Vec<u64> = (0..seed % 2 * 40).map(stop).collect();
    let clock = testbed.clock();
    apply_until_done(
        &driver,
        &pool_document("a: 2"),
        &mut monitor,
        &clock,
        &mut stops,
    )
    .await;
    drop((unavailable, lost));
    assert_eq!(allocated_hostnames(&client).await, first, "seed {seed}");
    assert_disks_preserved(&testbed, &first).await;
    driver.delete("lab").await.unwrap();
    assert!(
        testbed.leftovers().is_empty(),
        "seed {seed}: {:?}",
        testbed.leftovers()
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn rollout_under_random_faults_keeps_availability_and_preserved_disks() {
    let seeds = if std::env::var_os("PROVE").is_some() {
        100
    } else {
        4
    };
    let mut storms = JoinSet::new();
    for seed in 0..seeds {
        if storms.len() == 6 {
            storms.join_next().await.unwrap().unwrap();
        }
        storms.spawn(run_with_random_faults(seed));
    }
    while let Some(storm) = storms.join_next().await {
        storm.unwrap();
    }
}
