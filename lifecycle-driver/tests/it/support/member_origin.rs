//! Runs a test of machine pools twice: with members that the pool deployed, and with members that it adopted.

use std::cell::Cell;
use std::collections::BTreeMap;

use lifecycle_core::Verb;
use lifecycle_driver::pools::{AdoptOptions, PoolDriver, PoolsDocument};
use testbed::Testbed;
use testbed::maas::MachineSummary;

use crate::support::pools_fixture::HOUR;

thread_local! {
    static ADOPTS: Cell<bool> = const { Cell::new(false) };
}

/// Repeats the named tests in a module `adopted`, in which [`create_pools`] adopts the machines.
macro_rules! repeat_with_adopted_members {
    ($($test:ident),+ $(,)?) => {
        mod adopted {
            $(
                #[test]
                fn $test() {
                    crate::support::member_origin::with_adopted_members(super::$test);
                }
            )+
        }
    };
}
pub(crate) use repeat_with_adopted_members;

pub(crate) fn with_adopted_members(test: fn()) {
    ADOPTS.set(true);
    test();
    ADOPTS.set(false);
}

pub(crate) fn adopts_members() -> bool {
    ADOPTS.get()
}

/// Creates a document's pools. A repeated test deploys the planned machines by hand and adopts them.
pub(crate) async fn create_pools(testbed: &Testbed, driver: &PoolDriver, file: &PoolsDocument) {
    if adopts_members() {
        Box::pin(adopt_planned_machines(testbed, driver, file)).await;
    }
    driver.apply(file).await.unwrap();
}

async fn adopt_planned_machines(testbed: &Testbed, driver: &PoolDriver, file: &PoolsDocument) {
    let region = testbed.region();
    let mut by_pool: BTreeMap<String, Vec<String>> = BTreeMap::new();
    let mut missing = file.clone();
    let mut unusable = Vec::new();
    // The recorded inventory has machines that fail to deploy, or lack power control. They stay allocated until the
    // end, so that the next plan omits them.
    while missing.pools.iter().any(|pool| pool.size > 0) {
        let preview = driver.preview(&missing).await.unwrap();
        assert!(preview.feasible, "{preview}");
        let mut started = Vec::new();
        for action in preview.plan.steps.iter().flat_map(|step| &step.actions) {
            if let Verb::Deploy { system_id, .. } = &action.verb {
                let index = file
                    .pools
                    .iter()
                    .position(|it| Some(&*it.name) == action.pool());
                let index = index.unwrap();
                region.allocate(system_id, "admin", "").unwrap();
                let series = file.pools[index].image.rsplit('/').next().unwrap();
                region.deploy(system_id, series).unwrap();
                started.push((index, system_id));
            }
        }
        testbed.clock().advance(HOUR).await;
        for (index, system_id) in started {
            let machine = region.machine(system_id).unwrap();
            if machine.status == "Deployed" && machine.power_state == "on" {
                let pool = &mut missing.document.pools[index];
                pool.size -= 1;
                (pool.min_size, pool.max_size) = (None, None);
                by_pool
                    .entry(pool.name.clone())
                    .or_default()
                    .push(system_id.clone());
            } else {
                unusable.push(system_id.clone());
            }
        }
    }
    for system_id in &unusable {
        region.release(system_id, false).unwrap();
    }
    testbed.clock().advance(HOUR).await;
    for (pool, machines) in by_pool {
        let options = AdoptOptions::new().pool(pool).machines(machines);
        driver.adopt(file, &options).await.unwrap();
    }
}

/// Whether the simulator shows this machine as allocated by, or adopted into, the document `lab`.
pub(crate) fn is_lab_member(machine: &MachineSummary) -> bool {
    let has = |key: &str| machine.annotations.contains_key(key);
    let is_in_use = ["Deployed", "Testing", "Failed testing"].contains(&&*machine.status);
    machine.agent_name == "palette-maas.lab"
        || has("palette-maas.adopted") && is_in_use && !has("palette-maas.retiring")
}
