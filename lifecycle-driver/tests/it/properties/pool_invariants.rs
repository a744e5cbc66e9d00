//! A rollout that is interrupted after each of its events keeps its limits, its disks and the order of its hooks.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};

use lifecycle_core::MachineSet;
use lifecycle_driver::ObservedNode;
use lifecycle_driver::pools::PoolsDocument;
use testbed::Testbed;
use testbed::maas::MachineChange;
use tokio::sync::broadcast::Receiver;

use crate::support::pools_fixture::{allocated_hostnames, start_region, storage_pool};

const SIZE: u32 = 4;
const PARALLEL: u32 = 2;

/// A `same_machine` pool that is redeployed two machines at a time and preserves one disk.
fn pool_document(text: &str) -> PoolsDocument {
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

#[tokio::test(start_paused = true)]
async fn interrupted_rollout_keeps_availability_and_preserved_disks() {
    let (testbed, driver, client) = start_region().await;
    // Models a load balancer, which must never send traffic to a machine that is being redeployed.
    let balanced = Arc::new(Mutex::new(BTreeSet::new()));
    let (joins, leaves) = (balanced.clone(), balanced.clone());
    let driver = driver
        .after_deploy(move |machine: ObservedNode| {
            joins.lock().unwrap().insert(machine.uid);
            async { Ok(()) }
        })
        .before_release(move |machine: ObservedNode| {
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
