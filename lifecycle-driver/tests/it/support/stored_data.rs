//! Loads the machines in `tests/fixtures/stored-data-*` into the simulator.

use std::collections::BTreeMap;

use jiff::Timestamp;
use lifecycle_driver::pools::{PoolDriver, PoolsDocument};
use maas_client::{CreateTag, MachineUpdate, UpdateTagNodes};
use serde::Deserialize;
use serde::de::DeserializeOwned;

use super::pools_fixture::{HOUR, PoolsFixture};
use super::simulated_time::{maas_client, maas_client_with_key, testbed_builder, watch_options};

/// The machines of the document `lab`, as a fixture has them.
#[derive(Deserialize)]
pub(crate) struct StoredPools {
    time: Timestamp,
    /// The last version of the document. It has one pool, `db`, which selects only these machines.
    pub(crate) document: String,
    tag_comments: BTreeMap<String, String>,
    pub(crate) machines: Vec<StoredMachine>,
}

#[derive(Deserialize)]
pub(crate) struct StoredMachine {
    pub(crate) hostname: String,
    system_id: String,
    serial: String,
    status: String,
    power_state: String,
    agent_name: String,
    distro_series: String,
    installation_id: Option<i64>,
    description: String,
    tags: Vec<String>,
    pub(crate) annotations: BTreeMap<String, String>,
    listed_disks: Vec<StoredDisk>,
}

#[derive(Debug, PartialEq, Deserialize)]
struct StoredDisk {
    id: i64,
    name: String,
    serial: Option<String>,
}

/// Reads the file `NAME.json` of commit fb5407d9.
pub(crate) fn read_stored_data<T: DeserializeOwned>(name: &str) -> T {
    read_data_stored_by("fb5407d9", name)
}

/// Reads the file `NAME.json` of a commit.
pub(crate) fn read_data_stored_by<T: DeserializeOwned>(commit: &str, name: &str) -> T {
    let fixtures = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/fixtures");
    let path = format!("{fixtures}/stored-data-{commit}/{name}.json");
    let text = std::fs::read_to_string(path).unwrap();
    serde_json::from_str(&text).unwrap()
}

impl StoredPools {
    pub(crate) fn read(name: &str) -> Self {
        read_stored_data(name)
    }

    pub(crate) fn document(&self) -> PoolsDocument {
        PoolsDocument::parse(&self.document, "pools.yaml").unwrap()
    }

    pub(crate) fn hostnames(&self) -> Vec<String> {
        self.machines.iter().map(|it| it.hostname.clone()).collect()
    }

    /// Starts a region with these machines, and with data on all of their disks. Its clock is paused at the time of the
    /// recording, and its request history is empty.
    pub(crate) async fn load(&self) -> PoolsFixture {
        let testbed = testbed_builder().machines(0).start_time(self.time - HOUR);
        let testbed = testbed.start().await.unwrap();
        let user = maas_client_with_key(&testbed, testbed.maas_user_api_key());
        let lab = PoolsFixture {
            maas: maas_client(&testbed),
            admin: PoolDriver::new(maas_client(&testbed)).watch(watch_options()),
            user: PoolDriver::new(user).watch(watch_options()),
            testbed,
        };
        for (name, comment) in &self.tag_comments {
            let options = CreateTag::new().comment(comment);
            lab.maas.tags().create(name, &options).await.unwrap();
        }
        // Repair incidents refer to installation IDs, which the simulator assigns in sequence.
        let mut machines = Vec::from_iter(&self.machines);
        machines.sort_by_key(|it| it.installation_id);
        for machine in &machines {
            machine.restore_disks_and_deploy(&lab).await;
        }
        lab.testbed.clock().advance(HOUR).await;
        for machine in &machines {
            machine.restore_records(&lab).await;
            machine.assert_restored(&lab).await;
        }
        lab.testbed.history().clear();
        lab
    }
}

impl StoredMachine {
    fn is_deployed(&self) -> bool {
        self.status == "Deployed"
    }

    async fn restore_disks_and_deploy(&self, lab: &PoolsFixture) {
        let (region, id) = (lab.testbed.region(), &self.system_id);
        region.set_serial(&self.hostname, &self.serial).unwrap();
        let machine = lab.maas.machine(id);
        for disk in machine.get().await.unwrap().physicalblockdevice_set {
            if !self.listed_disks.iter().any(|it| it.id == disk.id) {
                lab.maas.block_devices(id).delete(disk.id).await.unwrap();
            }
        }
        if self.is_deployed() {
            region.allocate(id, "admin", &self.agent_name).unwrap();
            region.deploy(id, &self.distro_series).unwrap();
        }
    }

    async fn restore_records(&self, lab: &PoolsFixture) {
        let (region, id) = (lab.testbed.region(), &self.system_id);
        region.fill_disks(&self.hostname).unwrap();
        let update = MachineUpdate::new().description(&*self.description);
        lab.maas.machine(id).update(&update).await.unwrap();
        for tag in &self.tags {
            let options = UpdateTagNodes::new().add([id.clone()]);
            lab.maas.tags().update_nodes(tag, &options).await.unwrap();
        }
        if self.is_deployed() {
            let annotations = self.annotations.iter();
            let annotations = annotations.map(|(key, value)| (&**key, &**value));
            region.annotate(id, annotations).unwrap();
            if self.power_state == "off" {
                region.set_power(id, false).unwrap();
            }
        }
    }

    /// Guards against changes to the simulator, which would make the stored data describe other machines or disks.
    async fn assert_restored(&self, lab: &PoolsFixture) {
        let now = lab.maas.machine(&self.system_id).get().await.unwrap();
        let disks = now.physicalblockdevice_set.iter().map(|it| StoredDisk {
            id: it.id,
            name: it.name.clone(),
            serial: it.serial.clone(),
        });
        assert_eq!(Vec::from_iter(disks), self.listed_disks);
        assert_eq!(
            (&now.hostname, &now.status_name),
            (&self.hostname, &self.status)
        );
        assert_eq!(now.power_state.to_string(), self.power_state);
        assert_eq!(now.workload_annotations, self.annotations);
        if self.is_deployed() {
            assert_eq!(now.current_installation_result_id, self.installation_id);
        }
    }
}
