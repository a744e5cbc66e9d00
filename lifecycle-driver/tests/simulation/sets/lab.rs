//! The environment of one history: Palette, a MAAS region, the user's directory, other people and the checker.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use bytes::Bytes;
use http::Response;
use lifecycle_driver::Driver;
use lifecycle_driver::any::AnyDocument;
use serde_json::Value;
use testbed::maas::MachineSummary;
use testbed::palette::Trouble;
use testbed::{InProcessServer, Testbed, Timings};

use super::checker::{Checker, OTHER_USER};
use super::commands::StoredPlan;
use super::directory::{apply_edit, first_directory, profile};
use super::steps::{Command, OtherAction, Start};
use crate::edits::Edit;
use crate::forgery::Forgery;
use crate::history::name_of;
use crate::network::{
    Call, DirectConnection, Failure, Network, START_TIME, Servers, palette_client, respond,
    start_servers,
};
use crate::requests::Write;
use crate::site::administrator;
use crate::spare_machines::gather_spare_machines;
use crate::trace::Trace;

const ERASE_SETTING: &str = "enable_disk_erasing_on_release";
const TROUBLE_SECONDS: u32 = 1800;

pub(super) struct Lab {
    pub(super) testbed: Testbed,
    pub(super) trace: Arc<Trace>,
    pub(super) network: Arc<Network>,
    pub(super) directory: Mutex<Value>,
    pub(super) saved_plan: Mutex<Option<StoredPlan>>,
    pub(super) forgery: Mutex<Option<Forgery<Command>>>,
    /// The clients of other people.
    maas: maas_client::Client,
    palette: palette_client::Client,
    checker: Mutex<Checker>,
    /// The system IDs of the nodes whose power was cut.
    powered_off: Mutex<BTreeSet<String>>,
    server: InProcessServer,
}

impl Lab {
    pub(super) async fn start(seed: u64, start: &Start, trace: Arc<Trace>) -> Arc<Self> {
        let mut timings = Timings::default();
        timings.deploy = Duration::from_secs(150);
        timings.release = Duration::from_secs(30);
        timings.erase = Duration::from_secs(900);
        timings.quick_erase = timings.erase;
        let testbed = start_servers(seed, timings, START_TIME).await;
        let connection = Arc::new(DirectConnection(testbed.in_process_server()));
        let maas = administrator(&testbed);

        gather_spare_machines(&testbed, &maas).await;
        keep_alike_machines(&testbed, start.machines.unwrap_or(usize::MAX));

        let mut directory = first_directory(testbed.palette().gateway_name());
        if start.erases {
            maas.configuration()
                .set(ERASE_SETTING, true.into())
                .await
                .unwrap();
            apply_edit(&mut directory, &Edit::new("omit/store", true.into()));
        }
        start
            .document
            .iter()
            .for_each(|edit| apply_edit(&mut directory, edit));
        Arc::new(Self {
            network: Arc::new(Network::new(trace.clone(), seed)),
            directory: Mutex::new(directory),
            saved_plan: Mutex::default(),
            forgery: Mutex::default(),
            powered_off: Mutex::default(),
            checker: Mutex::new(Checker::new(
                trace.clone(),
                testbed.region(),
                testbed.palette(),
            )),
            palette: palette_client(&testbed, connection),
            server: testbed.in_process_server(),
            testbed,
            trace,
            maas,
        })
    }

    pub(super) fn checker(&self) -> MutexGuard<'_, Checker> {
        self.checker.lock().unwrap()
    }

    pub(super) fn edit(&self, edit: &Edit) {
        self.trace.came_up("edit");
        let mut directory = self.directory.lock().unwrap();
        let before = directory.clone();
        apply_edit(&mut directory, edit);
        if *directory != before {
            self.trace.took_effect("edit");
        }
    }

    /// Returns whether the action found a target.
    pub(super) async fn act(&self, action: OtherAction) -> bool {
        self.trace.came_up(&name_of(&action));
        let before = self.checker().clusters();
        let took_effect = self.try_action(action).await.is_some();
        if took_effect {
            self.trace.took_effect(&name_of(&action));
            self.checker().record_other_action(&before);
        }
        took_effect
    }

    async fn try_action(&self, action: OtherAction) -> Option<()> {
        let region = self.testbed.region();
        match action {
            OtherAction::Allocate(index) => {
                let machine = self.pick(index, |it| {
                    it.status == "Ready" && !self.checker().has_kept_disk(it)
                })?;
                region
                    .allocate(&machine.system_id, OTHER_USER, OTHER_USER)
                    .ok()
                    .map(drop)
            }
            OtherAction::Release(index) => {
                let machine = self.pick(index, |it| it.agent_name == OTHER_USER)?;
                region.release(&machine.system_id, false).ok().map(drop)
            }
            OtherAction::Lock(index) => {
                let machine = self.pick(index, |it| !it.locked && self.checker().is_in_use(it))?;
                self.maas
                    .machine(&machine.system_id)
                    .lock(None)
                    .await
                    .ok()
                    .map(drop)
            }
            OtherAction::Unlock(index) => {
                let machine = self.pick(index, |it| it.locked)?;
                self.maas
                    .machine(&machine.system_id)
                    .unlock(None)
                    .await
                    .ok()
                    .map(drop)
            }
            OtherAction::ApproveRepave => {
                let clusters = self.checker().clusters();
                let pending = clusters.iter().find(|it| it.is_repave_pending)?;
                self.palette
                    .cluster(&pending.uid)
                    .approve_repave()
                    .await
                    .ok()
            }
            OtherAction::SlowPacks(index) => self.inject(index, Trouble::SlowPacks),
            OtherAction::FailPack(index) => self.inject(index, Trouble::FailedPack),
            OtherAction::FailDeployments(index) => self.inject(index, Trouble::FailedDeployments),
            OtherAction::PowerOff(index) | OtherAction::PowerOn(index) => {
                let turns_on = matches!(action, OtherAction::PowerOn(_));
                let machine = self.pick(index, |machine| {
                    self.checker().is_joined_node(machine)
                        && self
                            .powered_off
                            .lock()
                            .unwrap()
                            .contains(&machine.system_id)
                            == turns_on
                })?;
                let mut powered_off = self.powered_off.lock().unwrap();
                if !powered_off.remove(&machine.system_id) {
                    powered_off.insert(machine.system_id);
                }
                self.checker().record_trouble(TROUBLE_SECONDS);
                region.press_power_button(&machine.hostname, turns_on).ok()
            }
            OtherAction::PublishProfile => {
                let document =
                    AnyDocument::parse(&profile("9.0.0", "1.33.4").to_string(), "profile").unwrap();
                let driver = Driver::new(self.maas.clone(), self.palette.clone());
                driver
                    .apply_profile(&document.profile().unwrap())
                    .await
                    .ok()
                    .map(drop)
            }
        }
    }

    fn inject(&self, index: usize, trouble: Trouble) -> Option<()> {
        let mut checker = self.checker();
        let clusters = checker.clusters();
        let cluster = &clusters[index.checked_rem(clusters.len())?];
        self.testbed
            .palette()
            .inject(&cluster.uid, trouble, TROUBLE_SECONDS.into());
        checker.record_trouble(TROUBLE_SECONDS);
        Some(())
    }

    pub(super) async fn stop_erasing(&self) {
        self.maas
            .configuration()
            .set(ERASE_SETTING, false.into())
            .await
            .unwrap();
    }

    /// Returns the machine with this index among those that match. The index wraps around.
    fn pick(
        &self,
        index: usize,
        matches: impl Fn(&MachineSummary) -> bool,
    ) -> Option<MachineSummary> {
        let mut machines = self.testbed.region().machines();
        machines.retain(matches);
        let index = index.checked_rem(machines.len())?;
        Some(machines.swap_remove(index))
    }
}

/// Leaves `count` free machines that fit every document, so that all documents compete for each of them.
fn keep_alike_machines(testbed: &Testbed, count: usize) {
    let region = testbed.region();
    let has_data_disk =
        |machine: &MachineSummary| region.disks(&machine.hostname).unwrap().len() > 1;
    let free = region
        .machines()
        .into_iter()
        .filter(|it| it.status == "Ready");
    let (alike, others): (Vec<_>, Vec<_>) =
        free.partition(|it| it.architecture.starts_with("amd64") && has_data_disk(it));

    for machine in alike.iter().skip(count).chain(&others) {
        region.remove(&machine.system_id).unwrap();
    }
}

impl Servers for Lab {
    fn serve(&self, call: Call) -> Response<Bytes> {
        if !call.is_write() {
            return respond(&self.server, call.request);
        }

        let write = Write::of(&call);
        let mut response = Response::default();
        self.checker().check_write(&write, || {
            response = respond(&self.server, call.request);
            let (process, status) = (write.process, response.status());
            self.trace.log(format_args!(
                "#{process} {} → {}",
                write.target,
                status.as_u16()
            ));
            status.is_success()
        });
        response
    }

    fn disturb(&self, _: usize, _: Failure) {
        self.checker().record_interference();
    }
}
