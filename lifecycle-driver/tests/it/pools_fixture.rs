//! Machine pools on simulated time, with an administrator and an ordinary MAAS user.

use std::collections::BTreeMap;
use std::pin::pin;
use std::time::Duration;

use lifecycle_driver::Operation;
use lifecycle_driver::pools::{PoolDriver, PoolsFile};
use maas_client::{AllocateOptions, Client, MachineFilter, NodeStatus};
use testbed::{Testbed, Timings};

use crate::machine_pools::driver_with;
use crate::simulated_time::{builder, maas, maas_with_key, watch};

pub(crate) const HOUR: Duration = Duration::from_secs(3600);

/// Deployed machines by hostname, each with the ID of its installation, which changes when it is redeployed.
pub(crate) type Installations = BTreeMap<String, Option<i64>>;

pub(crate) struct Fixture {
    pub(crate) testbed: Testbed,
    pub(crate) maas: Client,
    pub(crate) admin: PoolDriver,
    /// A driver with the API key of `user1`.
    pub(crate) user: PoolDriver,
}

/// The document `lab` with one pool, `web`. `fields` are added to the pool in YAML flow style.
pub(crate) fn lab(size: u32, series: &str, fields: &str) -> PoolsFile {
    let text = format!(
        "schema_version: 1\nname: lab\npools:\n  - {{name: web, size: {size}, image: ubuntu/{series}, {fields}}}\n"
    );
    PoolsFile::parse(&text, "pools.yaml").unwrap()
}

impl Fixture {
    pub(crate) async fn start() -> Self {
        let testbed = builder().start().await.unwrap();
        let user = maas_with_key(&testbed, testbed.maas_user_api_key());
        Self {
            maas: maas(&testbed),
            admin: PoolDriver::new(maas(&testbed)).watch(watch()),
            user: PoolDriver::new(user).watch(watch()),
            testbed,
        }
    }

    /// The same on a running clock, which `service` and `repair` need for their background timers. MAAS queries a BMC only on request, so a
    /// stale power state stays stale however busy the test machine is.
    pub(crate) async fn start_running() -> Self {
        let mut timings = Timings::default();
        (timings.deploy, timings.power_query) = (Duration::from_secs(240), Duration::MAX);
        let builder = builder().timings(timings).paused(false).speed(2000.0);
        let testbed = builder.start().await.unwrap();
        let (admin, maas) = driver_with(&testbed, testbed.maas_api_key());
        let (user, _) = driver_with(&testbed, testbed.maas_user_api_key());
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
    pub(crate) fn id(&self, hostname: &str) -> String {
        let machine = self.testbed.region().machine_named(hostname);
        machine.unwrap().system_id
    }

    /// Allocates every free machine, and returns their system IDs.
    pub(crate) async fn allocate_all_spares(&self) -> Vec<String> {
        let mut spares = Vec::new();
        while let Ok(machine) = self.maas.machines().allocate(&AllocateOptions::new()).await {
            spares.push(machine.system_id);
        }
        spares
    }

    pub(crate) fn free(&self, system_ids: &[String]) {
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
    pub(crate) fn requests(&self, op: &str) -> usize {
        let requests = self.testbed.history().requests().into_iter();
        requests.filter(|it| it.query == format!("op={op}")).count()
    }
}

/// Reads events until one contains this text, and returns it. The announced step has not been taken yet.
pub(crate) async fn pause_at<T>(operation: &mut Operation<T>, text: &str) -> String {
    while let Some(event) = operation.next().await {
        if event.to_string().contains(text) {
            return event.to_string();
        }
    }
    panic!("no event contains {text:?}")
}
