//! A simulated region with a paused clock, and a driver whose ready check the test controls.

use std::borrow::BorrowMut;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use lifecycle_core::spec::Repair;
use lifecycle_driver::Operation;
use lifecycle_driver::pools::{PoolDriver, PoolsDocument, RepairOptions, RepairedMachines};
use maas_client::{Client, Machine};
use testbed::Testbed;
use testbed::maas::MachineSummary;

use crate::support::event_collection::{format_events, run_with_events};
use crate::support::member_origin::{adopts_members, create_pools, is_lab_member};
use crate::support::pools_fixture::{HOUR, storage_pool};
use crate::support::request_history::write_requests;
use crate::support::shared_set_up::start_after;
use crate::support::simulated_time::{maas_client, run_until, testbed_builder, watch_options};

pub(super) const MINUTE: Duration = Duration::from_secs(60);

/// Unreachable machines by hostname, each with the boot count at which it recovers.
type Outages = Arc<Mutex<BTreeMap<String, u32>>>;

pub(super) struct RepairFixture {
    pub(super) testbed: Testbed,
    pub(super) driver: PoolDriver,
    pub(super) client: Client,
    outages: Outages,
}

pub(super) fn pool_with_repair_policy(
    size: u32,
    repair: Repair,
    replace_after_s: Option<u32>,
) -> PoolsDocument {
    let mut file = storage_pool(size, "a: 1");
    let pool = &mut file.document.pools[0];
    pool.repair = Some(repair);
    pool.ready.replace_after_s = replace_after_s;
    file
}

pub(super) fn restart_then_power_cycle() -> Repair {
    Repair::new().restart_after_s(600).power_cycle_after_s(3600)
}

impl RepairFixture {
    pub(super) async fn start() -> Self {
        Self::on(testbed_builder().machines(0).start().await.unwrap())
    }

    pub(super) fn on(testbed: Testbed) -> Self {
        let client = maas_client(&testbed);
        let (driver, outages) = (PoolDriver::new(client.clone()), Outages::default());
        let mut fixture = Self {
            testbed,
            driver,
            client,
            outages,
        };
        fixture.driver = fixture.new_driver();
        fixture
    }

    /// Starts with a deployed pool of four machines, and returns the hostname of one that has power control.
    pub(super) async fn start_with_pool(
        repair: Repair,
        replace_after_s: Option<u32>,
    ) -> (Self, PoolsDocument, String) {
        let file = pool_with_repair_policy(4, repair, replace_after_s);
        let inputs = (&file.document, adopts_members());
        let testbed = start_after(testbed_builder().machines(0), inputs, async |testbed| {
            let driver = PoolDriver::new(maas_client(testbed)).watch(watch_options());
            create_pools(testbed, &driver, &file).await;
        });
        let lab = Self::on(testbed.await);
        let name = lab.hostnames().remove(1);
        (lab, file, name)
    }

    pub(super) fn new_driver(&self) -> PoolDriver {
        self.with_ready_check(
            PoolDriver::new(maas_client(&self.testbed)).watch(watch_options().timeout(24 * HOUR)),
        )
    }

    pub(super) fn with_ready_check(&self, driver: PoolDriver) -> PoolDriver {
        let (outages, region) = (self.outages.clone(), self.testbed.region());
        driver.is_ready(move |machine| {
            let starts = region.machine_named(&machine.name).unwrap().starts;
            let needed = outages.lock().unwrap().get(&machine.name).copied();
            async move { Ok(needed.is_none_or(|needed| starts >= needed)) }
        })
    }

    /// Sorted hostnames of the pool's machines that have power control.
    pub(super) fn hostnames(&self) -> Vec<String> {
        let machines = self.testbed.region().machines().into_iter();
        let members = machines.filter(|it| is_lab_member(it) && it.power_state != "unknown");
        let mut names: Vec<String> = members.map(|it| it.hostname).collect();
        names.sort();
        names
    }

    /// The hostname of a member that MAAS can only stop by cutting its power.
    pub(super) async fn hostname_without_ipmi(&self) -> String {
        for name in self.hostnames() {
            if self.details(&name).await.power_type != "ipmi" {
                return name;
            }
        }
        panic!("all members have IPMI");
    }

    pub(super) fn machine(&self, hostname: &str) -> MachineSummary {
        self.testbed.region().machine_named(hostname).unwrap()
    }

    pub(super) async fn details(&self, hostname: &str) -> Machine {
        self.client
            .machine(&self.machine(hostname).system_id)
            .get()
            .await
            .unwrap()
    }

    /// Fails the machine's ready check until it has booted `more_starts` times.
    pub(super) fn make_unreachable(&self, hostname: &str, more_starts: u32) {
        let needed = self.machine(hostname).starts + more_starts;
        self.outages
            .lock()
            .unwrap()
            .insert(hostname.to_owned(), needed);
    }

    pub(super) fn make_reachable(&self, hostname: &str) {
        self.make_unreachable(hostname, 0);
    }

    pub(super) fn was_ever_unreachable(&self, hostname: &str) -> bool {
        self.outages.lock().unwrap().contains_key(hostname)
    }

    pub(super) fn power_off(&self, hostname: &str) {
        self.testbed
            .region()
            .set_power(&self.machine(hostname).system_id, false)
            .unwrap();
    }

    /// The queries of the requests that allocated, deployed, released or powered a machine.
    pub(super) fn machine_operations(&self) -> Vec<String> {
        let sent = write_requests(&self.testbed)
            .into_iter()
            .map(|request| request.query);
        sent.filter(|query| query.contains("op=") && !query.contains("annotations"))
            .collect()
    }

    /// The step that a preview names for a machine.
    pub(super) async fn next_step(&self, file: &PoolsDocument, hostname: &str) -> Option<String> {
        let preview = self
            .driver
            .preview_repair(file, &RepairOptions::new())
            .await
            .unwrap();
        let mut machines = preview.machines.into_iter();
        machines
            .find(|machine| machine.name == hostname)
            .unwrap()
            .next
    }

    /// Runs a one-shot repair that must succeed, and returns its result and events.
    pub(super) async fn repair(&self, file: &PoolsDocument) -> (RepairedMachines, String) {
        let (repaired, events) =
            run_with_events(self.driver.repair(file, &RepairOptions::new())).await;
        let log = format_events(&events);
        (
            repaired.unwrap_or_else(|error| panic!("{error}\n{log}")),
            log,
        )
    }

    /// Polls an operation until it ends or this much simulated time has passed. Returns its events, one per line.
    pub(super) async fn run_for<T>(
        &self,
        mut operation: impl BorrowMut<Operation<T>>,
        time: Duration,
    ) -> String {
        self.run_until(operation.borrow_mut(), time, || false).await
    }

    /// Runs a watch until `condition` holds, which must happen within 12 hours.
    pub(super) async fn watch_until(
        &self,
        file: &PoolsDocument,
        condition: impl Fn() -> bool,
    ) -> String {
        let log = self
            .run_until(
                &mut self.driver.reconcile(file.clone()),
                12 * HOUR,
                &condition,
            )
            .await;
        assert!(condition(), "{log}");
        log
    }

    /// Checks `condition` whenever the operation wakes up, so the operation stops between two requests.
    pub(super) async fn run_until<T>(
        &self,
        operation: &mut Operation<T>,
        time: Duration,
        condition: impl Fn() -> bool,
    ) -> String {
        run_until(&self.testbed, operation, time, condition).await
    }
}
