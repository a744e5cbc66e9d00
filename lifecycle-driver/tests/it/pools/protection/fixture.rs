//! A pool whose members have data on the disk `sdb`.

use std::ops::Deref;

use lifecycle_driver::pools::{AdoptOptions, PoolDriver, PoolsDocument};
use maas_client::{CreateMachine, Machine, MachineHandle, MachineUpdate, RESERVING_TAG};

use crate::support::member_origin::create_pools;
use crate::support::pools_fixture::{HOUR, PoolsFixture, lab_document};
use crate::support::simulated_time::{maas_client, watch_options};

pub(super) const TAG: &str = "palette-maas_lab_web";
pub(super) const KEEP: &str =
    "rolling_update: contract_first, same_machine: true, keep_disks: [sdb]";

pub(super) struct DataPool {
    lab: PoolsFixture,
    /// The hostnames of the first members, sorted.
    pub(super) hosts: Vec<String>,
}

impl Deref for DataPool {
    type Target = PoolsFixture;

    fn deref(&self) -> &PoolsFixture {
        &self.lab
    }
}

/// The document `lab`, in a resource pool with many spare machines.
pub(super) fn document(size: u32, series: &str, fields: &str) -> PoolsDocument {
    lab_document(
        size,
        series,
        &format!("machines: {{resource_pool: pool-a}}, {fields}"),
    )
}

impl DataPool {
    pub(super) async fn empty() -> Self {
        let lab = PoolsFixture::start().await;
        // The tests need power control.
        for machine in lab.maas.machines().list(&Default::default()).await.unwrap() {
            if machine.power_type == "manual" && machine.owner.is_none() {
                let update = MachineUpdate::new().pool("default");
                let handle = lab.maas.machine(&machine.system_id);
                handle.update(&update).await.unwrap();
            }
        }
        let hosts = Vec::new();
        Self { lab, hosts }
    }

    pub(super) async fn start(size: u32, fields: &str) -> Self {
        let mut pool = Self::empty().await;
        create_pools(&pool.testbed, &pool.admin, &document(size, "jammy", fields)).await;
        pool.hosts = pool.members().await;
        for host in &pool.hosts {
            pool.testbed.region().fill_disks(host).unwrap();
        }
        pool
    }

    /// A driver that shares no state with any other, like a new process.
    pub(super) fn new_driver(&self) -> PoolDriver {
        PoolDriver::new(maas_client(&self.testbed)).watch(watch_options())
    }

    pub(super) async fn members(&self) -> Vec<String> {
        let nodes = self.new_driver().status("lab").await.unwrap().nodes;
        let mut names = Vec::from_iter(nodes.into_iter().map(|it| it.name));
        names.sort();
        names
    }

    pub(super) fn handle(&self, host: &str) -> MachineHandle {
        self.maas.machine(self.system_id(host))
    }

    pub(super) async fn machine(&self, host: &str) -> Machine {
        self.handle(host).get().await.unwrap()
    }

    pub(super) async fn set_region_erases(&self, erases: bool) {
        let settings = self.maas.configuration();
        let set = settings.set("enable_disk_erasing_on_release", erases.into());
        set.await.unwrap();
    }

    pub(super) fn has_data(&self, host: &str) -> bool {
        let disks = self.testbed.region().disks(host).unwrap();
        disks.iter().any(|it| it.name == "sdb" && it.survived)
    }

    pub(super) async fn assert_updated_in_place(&self, hosts: &[String]) {
        for host in hosts {
            assert_eq!(self.machine(host).await.distro_series, "noble", "{host}");
            assert!(self.has_data(host), "{host}");
        }
    }

    /// Deploys a machine that has left the pool, as another user would, and checks that its data survives.
    pub(super) async fn assert_data_survives_next_deployment(&self, host: &str) {
        let machine = self.machine(host).await;
        assert_eq!(machine.status_name, "Ready", "{host}");
        assert!(
            !machine
                .tag_names
                .iter()
                .any(|it| it.starts_with(RESERVING_TAG)),
            "{:?}",
            machine.tag_names
        );
        let region = self.testbed.region();
        region.allocate(&machine.system_id, "user1", "").unwrap();
        region.deploy(&machine.system_id, "jammy").unwrap();
        self.testbed.clock().advance(HOUR).await;
        assert_eq!(self.machine(host).await.status_name, "Deployed");
        assert!(self.has_data(host), "{host}");
    }

    /// Enlists a running server with `deployed=true`, so that MAAS knows neither its hardware nor its OS.
    pub(super) async fn enlist_running_server(&self, hostname: &str) {
        let options = CreateMachine::new().hostname(hostname).deployed(true);
        let power = serde_json::json!({"power_address": "127.0.0.9"});
        let power: maas_client::PowerParameters = serde_json::from_value(power).unwrap();
        let options = options.power_type("ipmi").power_parameters(power);
        let machines = self.maas.machines();
        let created = machines.create("amd64/generic", ["52:54:00:aa:00:01"], &options);
        let handle = self.maas.machine(created.await.unwrap().system_id);
        handle
            .update(&MachineUpdate::new().pool("pool-a"))
            .await
            .unwrap();
        handle.power_on(&Default::default()).await.unwrap();
        self.testbed.clock().advance(HOUR).await;
    }

    /// Deploys a Ready machine outside any pool.
    pub(super) async fn deploy(&self, host: &str, agent_name: &str) {
        let (region, system_id) = (self.testbed.region(), self.system_id(host));
        region.allocate(&system_id, "admin", agent_name).unwrap();
        region.deploy(&system_id, "jammy").unwrap();
        self.testbed.clock().advance(HOUR).await;
        region.fill_disks(host).unwrap();
    }
}

pub(super) fn named(host: &str) -> AdoptOptions {
    AdoptOptions::new().machines([host])
}

#[track_caller]
pub(super) fn assert_contains(text: impl std::fmt::Display, part: &str) {
    let text = text.to_string();
    assert!(text.contains(part), "no {part:?} in:\n{text}");
}
