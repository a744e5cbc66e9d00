//! Fixtures and documents for machine pool tests.

use std::collections::{BTreeMap, BTreeSet};
use std::pin::pin;
use std::time::Duration;

use lifecycle_driver::pools::{PoolDriver, PoolsDocument};
use lifecycle_driver::{Operation, WatchOptions};
use maas_client::{AllocateOptions, Client, Machine, MachineFilter, MachineUpdate, NodeStatus};

use testbed::{Testbed, Timings};

use crate::support::running_clock;
use crate::support::simulated_time::{
    maas_client, maas_client_with_key, testbed_builder, watch_options,
};

pub(crate) const HOUR: Duration = Duration::from_secs(3600);

/// Deployed machines by hostname, each with the ID of its installation, which changes when it is redeployed.
pub(crate) type Installations = BTreeMap<String, Option<i64>>;

pub(crate) struct PoolsFixture {
    pub(crate) testbed: Testbed,
    pub(crate) maas: Client,
    pub(crate) admin: PoolDriver,
    /// A driver with the API key of `user1`.
    pub(crate) user: PoolDriver,
}

/// The document `lab` with one pool, `web`. `fields` are added to the pool in YAML flow style.
pub(crate) fn lab_document(size: u32, series: &str, fields: &str) -> PoolsDocument {
    let text = format!(
        "schema_version: 1\nname: lab\npools:\n  - {{name: web, size: {size}, image: ubuntu/{series}, {fields}}}\n"
    );
    PoolsDocument::parse(&text, "pools.yaml").unwrap()
}

impl PoolsFixture {
    pub(crate) async fn start() -> Self {
        let testbed = testbed_builder().start().await.unwrap();
        let user = maas_client_with_key(&testbed, testbed.maas_user_api_key());
        Self {
            maas: maas_client(&testbed),
            admin: PoolDriver::new(maas_client(&testbed)).watch(watch_options()),
            user: PoolDriver::new(user).watch(watch_options()),
            testbed,
        }
    }

    /// Starts with a running clock, which `service` and `repair` need for their background timers. MAAS queries a BMC
    /// only on request, so a stale power state stays stale however busy the test host is.
    pub(crate) async fn start_running() -> Self {
        let mut timings = Timings::default();
        (timings.deploy, timings.power_query) = (Duration::from_secs(240), Duration::MAX);
        let builder = testbed_builder()
            .timings(timings)
            .paused(false)
            .speed(2000.0);
        let testbed = builder.start().await.unwrap();
        let (admin, maas) = driver_and_client_with_key(&testbed, testbed.maas_api_key());
        let (user, _) = driver_and_client_with_key(&testbed, testbed.maas_user_api_key());
        Self {
            testbed,
            maas,
            admin,
            user,
        }
    }

    /// The deployed machines that this MAAS user has annotated as members of any pool.
    pub(crate) async fn deployed_by(&self, owner: &str) -> Installations {
        let filter = MachineFilter::new().status([NodeStatus::Deployed]);
        let machines = self.maas.machines().list(&filter).await.unwrap();
        let members = machines.into_iter().filter(|machine| {
            machine.owner.as_deref() == Some(owner)
                && lifecycle_driver::pools::owner_of(machine).is_some()
        });
        members
            .map(|it| (it.hostname, it.current_installation_result_id))
            .collect()
    }

    /// The system ID of a machine.
    pub(crate) fn system_id(&self, hostname: &str) -> String {
        let machine = self.testbed.region().machine_named(hostname);
        machine.unwrap().system_id
    }

    /// Deploys machines outside any pool, in the default resource pool, with data on their disks.
    pub(crate) async fn deploy_by_hand(
        &self,
        count: usize,
        owner: &str,
        agent_name: &str,
    ) -> Vec<String> {
        let region = self.testbed.region();
        let free = MachineFilter::new()
            .status([NodeStatus::Ready])
            .pool(["pool-a"]);
        let free = self.maas.machines().list(&free).await.unwrap().into_iter();
        let mut hostnames = Vec::new();
        for machine in free
            .filter(|it| it.power_type != "manual" && it.block_devices().len() > 1)
            .take(count)
        {
            self.maas
                .machine(&machine.system_id)
                .update(&MachineUpdate::new().pool("default"))
                .await
                .unwrap();
            region
                .set_serial(&machine.hostname, &machine.system_id)
                .unwrap();
            region
                .allocate(&machine.system_id, owner, agent_name)
                .unwrap();
            region.deploy(&machine.system_id, "jammy").unwrap();
            hostnames.push(machine.hostname);
        }
        assert_eq!(hostnames.len(), count);
        self.testbed.clock().advance(HOUR).await;
        for hostname in &hostnames {
            region.fill_disks(hostname).unwrap();
        }
        hostnames.sort();
        hostnames
    }

    /// Allocates every free machine, and returns their system IDs.
    pub(crate) async fn allocate_all_spares(&self) -> Vec<String> {
        let mut spares = Vec::new();
        while let Ok(machine) = self.maas.machines().allocate(&AllocateOptions::new()).await {
            spares.push(machine.system_id);
        }
        spares
    }

    pub(crate) fn release_machines(&self, system_ids: &[String]) {
        for system_id in system_ids {
            self.testbed.region().release(system_id, false).unwrap();
        }
    }

    /// Runs an operation until it ends or this much simulated time has passed. Returns its events, one per line.
    pub(crate) async fn run_for<T>(&self, operation: &mut Operation<T>, time: Duration) -> String {
        let clock = self.testbed.clock();
        let mut deadline = pin!(clock.sleep(time));
        let mut events = String::new();
        loop {
            tokio::select! {
                biased;
                () = &mut deadline => return events,
                event = operation.next() => match event {
                    Some(event) => events += &format!("{event}\n"),
                    None => return events,
                },
            }
        }
    }

    /// How many requests with this `op` MAAS has received since the history was last cleared.
    pub(crate) fn count_requests(&self, op: &str) -> usize {
        let requests = self.testbed.history().requests().into_iter();
        requests.filter(|it| it.query == format!("op={op}")).count()
    }
}

pub(crate) async fn start_region() -> (Testbed, PoolDriver, Client) {
    let testbed = Testbed::builder().speed(3000.0).start().await.unwrap();
    let (driver, client) = driver_and_client(&testbed);
    (testbed, driver, client)
}

pub(crate) fn driver_and_client(testbed: &Testbed) -> (PoolDriver, Client) {
    driver_and_client_with_key(testbed, testbed.maas_api_key())
}

/// A driver and client that use this MAAS API key.
pub(crate) fn driver_and_client_with_key(testbed: &Testbed, key: &str) -> (PoolDriver, Client) {
    let client = running_clock::maas_client(testbed, key);
    let watch = WatchOptions::new().interval(Duration::from_secs(100));
    (PoolDriver::new(client.clone()).watch(watch), client)
}

pub(crate) fn storage_pool(storage: u32, user_data: &str) -> PoolsDocument {
    let text = format!(
        "schema_version: 1\nname: lab\npools:\n  - name: storage\n    size: {storage}\n    machines: {{resource_pool: pool-a}}\n    \
         image: ubuntu/jammy\n    rolling_update: contract_first\n    user_data: |\n      #cloud-config\n      {user_data}\n"
    );
    PoolsDocument::parse(&text, "pools.yaml").unwrap()
}

/// The machines that the document `lab` has allocated or adopted, sorted by hostname.
pub(crate) async fn allocated_machines(client: &Client) -> Vec<Machine> {
    let allocated = MachineFilter::new().agent_name(["palette-maas.lab".to_owned()]);
    let mut machines = client
        .machines()
        .list(&allocated)
        .await
        .unwrap()
        .into_items();
    let tagged = client.tags().machines("palette-maas-adopted_lab").await;
    let tagged = tagged.into_iter().flat_map(sdk_transport::List::into_items);
    machines.extend(tagged.filter(|it| {
        it.workload_annotations.contains_key("palette-maas.adopted") && !it.osystem.is_empty()
    }));
    machines.sort_by(|a, b| a.hostname.cmp(&b.hostname));
    machines
}

pub(crate) async fn allocated_hostnames(client: &Client) -> BTreeSet<String> {
    let machines = allocated_machines(client).await.into_iter();
    machines.map(|machine| machine.hostname).collect()
}

/// A `same_machine` pool in the resource pool `store`, with `text` as its cloud-config, that preserves `disk`.
pub(crate) fn disk_preserving_pool(size: u32, text: &str, disk: &str) -> PoolsDocument {
    let mut file = storage_pool(size, text);
    let pool = &mut file.document.pools[0];
    pool.same_machine = true;
    pool.keep_disks = vec![disk.to_owned()];
    pool.machines.resource_pool = "store".to_owned();
    file
}

/// Creates the resource pool `store`, and moves `count` free machines with power control into it.
pub(crate) async fn create_store_resource_pool(client: &Client, count: usize) -> Vec<Machine> {
    client
        .resource_pools()
        .create("store", &Default::default())
        .await
        .unwrap();
    let free = MachineFilter::new()
        .status([NodeStatus::Ready])
        .pool(["pool-a"]);
    let free = client.machines().list(&free).await.unwrap();
    let mut free: Vec<Machine> = free.into_items();
    free.retain(|machine| machine.power_type != "manual");
    free.truncate(count);
    for machine in &free {
        let options = MachineUpdate::new().pool("store");
        let machine = client.machine(&machine.system_id);
        machine.update(&options).await.unwrap();
    }
    free
}
