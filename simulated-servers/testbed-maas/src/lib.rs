//! A simulated MAAS region, with its HTTP API and an in-process API for controlling its machines.
//!
//! The state is JSON recorded from a real MAAS 3.7.3 server, and it changes according to MAAS's rules. The simulator
//! does not use the client's models.

mod archive;
mod call;
mod clock;
mod clone;
mod commissioning;
mod copied_machines;
mod entitlements;
mod error;
mod event;
mod fields;
mod filter_value;
mod form;
mod groups;
mod hardware;
mod hardware_filter;
mod hostname;
mod image;
mod inspection;
mod leftover;
mod lifecycle;
mod mac_address;
mod machine_filter;
mod machine_ops;
mod network;
mod new_hardware;
mod node;
mod node_api;
mod node_device;
mod node_form;
mod node_list;
mod node_ops;
mod node_view;
mod oauth;
mod object;
mod power;
mod power_failure;
mod power_type;
mod recorded;
mod release;
mod reply;
mod resources;
mod route;
mod saved_region;
mod script_result;
mod script_run;
mod sequence;
mod snapshot;
mod state;
mod status;
mod storage;
mod summary;
mod timings;
mod version;
mod version_differences;

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use bytes::Bytes;
use http::Response;
use serde_json::{Map, Value};
use tokio::sync::broadcast;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

pub use self::archive::tar_gz;
pub use self::clock::{Notice, SimClock};
pub use self::error::TestbedError;
pub use self::form::Form;
pub use self::hardware::Disk;
pub use self::leftover::Leftover;
use self::lifecycle::DeployOptions;
use self::object::{virtual_machine, vm_host};
pub use self::power::PowerCut;
use self::release::Erasure;
use self::reply::Reply;
pub use self::saved_region::{SavedObject, SavedRegion};
#[doc(hidden)]
pub use self::snapshot::RegionSnapshot;
use self::state::{FailingTest, State};
pub use self::summary::{MachineSummary, VmHostSummary};
pub use self::timings::{Beginning, Timings};

/// The API key of the administrator `admin`.
pub const ADMIN_KEY: &str =
    "adminConsumerKey00:adminTokenKey00000:adminTokenSecret0000000000000000";
/// The API key of `user1`, who is not an administrator.
pub const USER1_KEY: &str =
    "user1ConsumerKey00:user1TokenKey00000:user1TokenSecret0000000000000000";
/// The API key of `user2`, who is not an administrator.
pub const USER2_KEY: &str =
    "user2ConsumerKey00:user2TokenKey00000:user2TokenSecret0000000000000000";

/// Maximum number of machines in a region. Each machine uses about 80 kB of memory after it has been listed.
pub const MOST_MACHINES: usize = 25_000;

fn check_machine_count(machines: usize) -> Result<(), TestbedError> {
    if machines > MOST_MACHINES {
        return Err(TestbedError::TooManyMachines(machines));
    }
    Ok(())
}

/// A status transition of a machine.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct MachineChange {
    /// The machine's system ID.
    pub system_id: String,
    /// The name of the previous status.
    pub from: &'static str,
    /// The name of the new status.
    pub to: &'static str,
    /// Simulated time in milliseconds since the Unix epoch.
    pub at_ms: i64,
}

/// An error from the simulated region, with the status and message that the MAAS API would return.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("MAAS returned HTTP {status}: {message}")]
#[non_exhaustive]
pub struct RegionError {
    /// The HTTP status that the MAAS API would return.
    pub status: u16,
    /// The error message that the MAAS API would return.
    pub message: String,
}

impl RegionError {
    /// Creates an error from an HTTP status and a message.
    #[must_use]
    pub fn new(status: u16, message: String) -> Self {
        Self { status, message }
    }
}

impl From<Reply> for RegionError {
    fn from(reply: Reply) -> Self {
        Self {
            status: reply.0.status().as_u16(),
            message: String::from_utf8_lossy(reply.0.body()).into_owned(),
        }
    }
}

/// Publishes machine status transitions to subscribers and background tasks.
#[derive(Clone)]
pub(crate) struct ChangePublisher {
    sender: broadcast::Sender<MachineChange>,
    notices: Arc<Mutex<Vec<Arc<Notice>>>>,
}

impl Default for ChangePublisher {
    fn default() -> Self {
        Self {
            sender: broadcast::Sender::new(4096),
            notices: Arc::default(),
        }
    }
}

impl ChangePublisher {
    pub(crate) fn publish(&self, change: MachineChange) {
        // There may be no subscribers.
        let _listeners = self.sender.send(change);
        self.notify();
    }

    /// Wakes all background tasks that watch the machines.
    pub(crate) fn notify(&self) {
        for notice in self.lock_notices().iter() {
            notice.give();
        }
    }

    fn lock_notices(&self) -> MutexGuard<'_, Vec<Arc<Notice>>> {
        self.notices.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// A simulated MAAS region. Clones share the same state.
#[derive(Clone)]
pub struct Region {
    inner: Arc<RegionInner>,
}

struct RegionInner {
    clock: SimClock,
    beginning: Beginning,
    state: Mutex<State>,
    changes: ChangePublisher,
    rescheduled: Arc<Notice>,
}

impl std::fmt::Debug for Region {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Region")
            .field("clock", &self.inner.clock)
            .finish_non_exhaustive()
    }
}

impl Region {
    /// Creates a simulated MAAS region from the simulator's built-in inventory and the settings in `beginning`.
    ///
    /// # Errors
    /// [`TestbedError`] if an extra object's path is not a MAAS list endpoint, or if there are too many machines.
    pub fn new(clock: SimClock, beginning: Beginning) -> Result<Self, TestbedError> {
        let saved = beginning.region.list("machines/").map_or(0, <[_]>::len);
        check_machine_count(saved.max(beginning.machines))?;
        let changes = ChangePublisher::default();
        let rescheduled = Arc::new(Notice::new(clock.clone()));
        let state = State::from_inventory(
            clock.now_micros(),
            beginning.clone(),
            changes.clone(),
            Arc::clone(&rescheduled),
        )?;
        Ok(Self {
            inner: Arc::new(RegionInner {
                clock,
                beginning,
                state: Mutex::new(state),
                changes,
                rescheduled,
            }),
        })
    }

    /// Starts a background task that fires timers between requests, so that subscribers see changes on time.
    pub fn run_timers(&self, tasks: &TaskTracker, stop: &CancellationToken) {
        let region = self.clone();
        let stop = stop.clone();
        tasks.spawn(async move {
            let mut held = None;
            loop {
                let clock_guards = region.inner.rescheduled.take();
                let due = region.state().next_timer_deadline();
                drop(held.replace(due.map(|due| region.inner.clock.hold_at_micros(due))));
                drop(clock_guards);
                let timer = async {
                    match due {
                        Some(due) => region.inner.clock.timer_at_micros(due).await,
                        None => std::future::pending().await,
                    }
                };
                tokio::select! {
                    () = stop.cancelled() => return,
                    () = region.inner.rescheduled.given() => {}
                    () = timer => {}
                }
            }
        });
    }

    /// Resets the region to its initial state.
    pub fn reset(&self) {
        let inner = &self.inner;
        let fresh = State::from_inventory(
            inner.clock.now_micros(),
            inner.beginning.clone(),
            inner.changes.clone(),
            Arc::clone(&inner.rescheduled),
        );
        // This cannot fail, because `new` loaded the same inventory.
        if let Ok(mut fresh) = fresh {
            let mut state = inner.state.lock().unwrap_or_else(PoisonError::into_inner);
            fresh.initial_version = state.initial_version;
            fresh.set_version(state.initial_version);
            *state = fresh;
            drop(state);
            inner.rescheduled.give();
        }
    }

    /// Handles an HTTP request for a path under `/MAAS/`.
    ///
    /// If the request powers off a running machine without a shutdown, the response has a [`PowerCut`] extension.
    #[must_use]
    pub fn answer(&self, parts: &http::request::Parts, body: &Bytes) -> Response<Bytes> {
        let mut state = self.state();
        let mut response = *route::handle_request(&mut state, parts, body).0;
        if let Some(cut) = state.power_cut.take() {
            response.extensions_mut().insert(cut);
        }
        response
    }

    /// Returns the number of machines in all API responses so far. A real region spends about 25 ms on each.
    #[must_use]
    pub fn serialized_machines(&self) -> u64 {
        self.state().serialized_nodes.get()
    }

    /// Logs events in local time, as a Debian installation does before MAAS 3.6.
    #[doc(hidden)]
    pub fn set_utc_offset(&self, hours: i8) {
        self.state().utc_offset = i64::from(hours) * 3_600_000_000;
    }

    /// Returns whether the API key belongs to a user of this region.
    #[must_use]
    pub fn accepts(&self, api_key: &str) -> bool {
        let state = self.state();
        let mut parts = api_key.split(':');
        let consumer = parts.next();
        let token = parts.next();
        let secret = parts.next();
        state.keys.iter().any(|key| {
            (Some(&*key.consumer), Some(&*key.token), Some(&*key.secret))
                == (consumer, token, secret)
        })
    }

    /// Locks the state and fires all due timers.
    fn state(&self) -> MutexGuard<'_, State> {
        let mut state = self
            .inner
            .state
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        // Read under the lock, so that time never runs backwards between two callers.
        let now = self.inner.clock.now_micros();
        state.fire_due_timers(now);
        state
    }

    fn with_machine<T>(
        &self,
        system_id: &str,
        act: impl FnOnce(&mut State, usize) -> Result<T, Reply>,
    ) -> Result<T, RegionError> {
        let mut state = self.state();
        let at = state
            .node_index(system_id)
            .ok_or_else(|| Reply::not_found("Machine"))?;
        Ok(act(&mut state, at)?)
    }

    /// Returns a summary of every simulated machine.
    #[must_use]
    pub fn machines(&self) -> Vec<MachineSummary> {
        self.machines_that(|_, _| true)
    }

    /// Returns the machines that match a predicate on their system ID and workload annotations.
    pub fn machines_that(
        &self,
        is_wanted: impl Fn(&str, &Map<String, Value>) -> bool,
    ) -> Vec<MachineSummary> {
        let state = self.state();
        let machines = state.nodes.iter().filter(|node| node.is_machine());
        machines
            .filter(|node| is_wanted(node.system_id(), &node.annotations))
            .map(|node| state.summary(node))
            .collect()
    }

    /// Returns the machine with this system ID.
    #[must_use]
    pub fn machine(&self, system_id: &str) -> Option<MachineSummary> {
        let state = self.state();
        let node = &state.nodes[state.node_index(system_id)?];
        node.is_machine().then(|| state.summary(node))
    }

    /// Returns the machine with this hostname.
    #[must_use]
    pub fn machine_named(&self, hostname: &str) -> Option<MachineSummary> {
        let state = self.state();
        let mut machines = state.nodes.iter().filter(|node| node.is_machine());
        let node = machines.find(|node| node.hostname() == hostname);
        node.map(|node| state.summary(node))
    }

    /// Subscribes to machine status transitions. A subscriber that lags by 4,096 transitions loses the oldest.
    #[must_use]
    pub fn subscribe(&self) -> broadcast::Receiver<MachineChange> {
        self.inner.changes.sender.subscribe()
    }

    /// Wakes a background task on every status transition, and whenever a deployed machine is powered on or off.
    pub fn tell_of_changes(&self, notice: Arc<Notice>) {
        self.inner.changes.lock_notices().push(notice);
    }

    /// Allocates a Ready machine to `owner` (a user of the region, such as `admin`), as `op=allocate` does.
    ///
    /// # Errors
    /// [`RegionError`] with MAAS's own status and text if the machine is not free.
    pub fn allocate(
        &self,
        system_id: &str,
        owner: &str,
        agent_name: &str,
    ) -> Result<MachineSummary, RegionError> {
        self.with_machine(system_id, |state, at| {
            if state.nodes[at].status() != status::Status::Ready {
                return Err(Reply::error(
                    409,
                    &format!("No machine with system ID {system_id} available."),
                ));
            }
            state.nodes[at].storage.check_acquirable()?;
            state.allocate(at, owner, agent_name, "");
            Ok(state.summary(&state.nodes[at]))
        })
    }

    /// Returns a summary of every simulated VM host.
    #[must_use]
    pub fn vm_hosts(&self) -> Vec<VmHostSummary> {
        vm_host::summaries(&self.state())
    }

    /// Composes a virtual machine on a VM host, with the given workload annotations.
    ///
    /// The machine is commissioned immediately, and is deleted when it is released.
    ///
    /// # Errors
    /// [`RegionError`] if the VM host does not have enough free resources.
    pub fn compose(
        &self,
        vm_host: u64,
        wanted: &[(&str, String)],
        annotations: &[(&str, &str)],
    ) -> Result<MachineSummary, RegionError> {
        let mut state = self.state();
        let at = virtual_machine::compose_on_host(&mut state, vm_host, wanted)?;
        let node = &mut state.nodes[at];
        let annotations = annotations.iter();
        let annotations = annotations.map(|(key, value)| ((*key).to_owned(), (*value).into()));
        node.annotations.extend(annotations);
        Ok(state.summary(&state.nodes[at]))
    }

    /// Deletes a machine immediately.
    ///
    /// # Errors
    /// [`RegionError`] if there is no such machine.
    pub fn remove(&self, system_id: &str) -> Result<(), RegionError> {
        self.with_machine(system_id, |state, at| {
            state.nodes.remove(at);
            Ok(())
        })
    }

    /// Registers a deployed machine as an LXD VM host.
    ///
    /// # Errors
    /// [`RegionError`] if there is no such machine.
    pub fn make_vm_host(&self, system_id: &str, name: &str) -> Result<(), RegionError> {
        self.with_machine(system_id, |state, at| {
            vm_host::register_machine_as_host(state, at, "lxd", name);
            Ok(())
        })
    }

    /// Deletes the VM hosts that run on a machine, together with their virtual machines.
    ///
    /// # Errors
    /// [`RegionError`] if there is no such machine.
    pub fn end_vm_host(&self, system_id: &str) -> Result<(), RegionError> {
        self.with_machine(system_id, |state, at| {
            vm_host::delete_hosts_on(state, at, true)
        })
    }

    /// Sets workload annotations on an owned machine. An empty value removes the annotation.
    ///
    /// The annotations are cleared when the machine returns to Ready.
    ///
    /// # Errors
    /// [`RegionError`] if the machine has no owner.
    pub fn annotate<'a>(
        &self,
        system_id: &str,
        annotations: impl IntoIterator<Item = (&'a str, &'a str)>,
    ) -> Result<MachineSummary, RegionError> {
        self.with_machine(system_id, |state, at| {
            state.annotate(at, annotations)?;
            Ok(state.summary(&state.nodes[at]))
        })
    }

    /// Starts deploying an allocated machine. An empty `distro_series` selects the region's default.
    ///
    /// # Errors
    /// [`RegionError`] if the machine's status does not allow it, the series is unknown, or no IP address is free.
    pub fn deploy(
        &self,
        system_id: &str,
        distro_series: &str,
    ) -> Result<MachineSummary, RegionError> {
        self.with_machine(system_id, |state, at| {
            let owner = state.nodes[at].owner().unwrap_or("admin").to_owned();
            let deployment = DeployOptions {
                series: distro_series.to_owned(),
                ..DeployOptions::default()
            };
            state.deploy(at, &owner, &deployment)?;
            Ok(state.summary(&state.nodes[at]))
        })
    }

    /// Sets a machine's swap size to 0, as the Cluster API provider does before each deployment.
    ///
    /// # Errors
    /// [`RegionError`] if there is no such machine.
    pub fn disable_swap(&self, system_id: &str) -> Result<(), RegionError> {
        self.with_machine(system_id, |state, at| {
            state.nodes[at].set("swap_size", 0);
            Ok(())
        })
    }

    /// Starts releasing a machine.
    ///
    /// With `erase`, the disks get a quick erase first, unless the region's settings require another method.
    ///
    /// # Errors
    /// [`RegionError`] if the machine's status does not allow it, or if its BMC fails.
    pub fn release(&self, system_id: &str, erase: bool) -> Result<MachineSummary, RegionError> {
        self.release_with_erasure(
            system_id,
            if erase { Erasure::Quick } else { Erasure::None },
        )
    }

    /// Starts releasing a machine, and fully erases all of its disks first.
    ///
    /// # Errors
    /// [`RegionError`] if the machine's status does not allow it, or if its BMC fails.
    pub fn release_erased(&self, system_id: &str) -> Result<MachineSummary, RegionError> {
        self.release_with_erasure(system_id, Erasure::Full)
    }

    fn release_with_erasure(
        &self,
        system_id: &str,
        erasure: Erasure,
    ) -> Result<MachineSummary, RegionError> {
        self.with_machine(system_id, |state, at| {
            let node = &mut state.nodes[at];
            // Recorded machines never change state, but Palette's first gateway runs on one of them and releases it.
            if node.hardware_fault == node::HardwareFault::Frozen {
                node.hardware_fault = node::HardwareFault::None;
            }
            let owner = node.owner().unwrap_or("admin").to_owned();
            // A failed release wakes the simulated Palette, which retries at once. The retry must not wake it again.
            if let Some(error) = state.repeated_release_error(at, erasure) {
                return Err(error);
            }
            state.release(at, &owner, erasure, &[], "")?;
            Ok(state.summary(&state.nodes[at]))
        })
    }

    /// Powers a machine on or off, and updates the power state that MAAS stores at once. See also
    /// [`Region::press_power_button`].
    ///
    /// # Errors
    /// [`RegionError`] if there is no such machine.
    pub fn set_power(&self, system_id: &str, on: bool) -> Result<MachineSummary, RegionError> {
        self.with_machine(system_id, |state, at| {
            state.nodes[at].set("power_state", if on { "on" } else { "off" });
            state.nodes[at].bmc.unreported = None;
            state.record_power_change(at, on);
            Ok(state.summary(&state.nodes[at]))
        })
    }

    /// Makes a deployment that is in progress fail immediately with the given reason.
    ///
    /// # Errors
    /// [`RegionError`] if the machine is not Deploying.
    pub fn fail_deployment(
        &self,
        system_id: &str,
        reason: &str,
    ) -> Result<MachineSummary, RegionError> {
        self.with_machine(system_id, |state, at| {
            state.fail_deployment(at, reason)?;
            Ok(state.summary(&state.nodes[at]))
        })
    }

    /// Makes the machine's next deployment fail with the given reason.
    pub fn fail_next_deploy(&self, hostname: &str, reason: &str) {
        let mut state = self.state();
        let hostname = state.hostname_of(hostname);
        state.deploy_overrides.entry(hostname).or_default().fail = Some(reason.to_owned());
    }

    /// Reverts [`Region::fail_next_deploy`], which otherwise outlasts a deployment that is aborted.
    #[doc(hidden)]
    pub fn pass_next_deploy(&self, hostname: &str) {
        let mut state = self.state();
        let hostname = state.hostname_of(hostname);
        state.deploy_overrides.entry(hostname).or_default().fail = None;
    }

    /// Makes a testing script fail on the machine, with `output` as the end of its output.
    ///
    /// The script fails `times` times, or until you call [`Region::pass_tests`].
    pub fn fail_test(&self, hostname: &str, script: &str, output: &str, times: Option<u32>) {
        let mut state = self.state();
        let hostname = state.hostname_of(hostname);
        let failing = state.failing_tests.entry(hostname).or_default();
        failing.retain(|test| test.script != script);
        failing.push(FailingTest {
            script: script.to_owned(),
            output: output.into(),
            times,
        });
    }

    /// Makes all testing scripts pass again on the machine.
    pub fn pass_tests(&self, hostname: &str) {
        let mut state = self.state();
        let hostname = state.hostname_of(hostname);
        state.failing_tests.remove(&hostname);
    }

    /// Sets the duration of the machine's future deployments, in simulated time.
    pub fn slow_deploy(&self, hostname: &str, lasts: Duration) {
        let mut state = self.state();
        let hostname = state.hostname_of(hostname);
        state.deploy_overrides.entry(hostname).or_default().lasts = Some(lasts);
    }

    /// Points a DNS name in one of the region's domains to these addresses, as Palette does for a cluster's API server.
    ///
    /// The DNS name remains after its last address is removed.
    ///
    /// # Errors
    /// [`RegionError`] if the region does not have the domain.
    pub fn name_addresses(&self, fqdn: &str, addresses: &[String]) -> Result<(), RegionError> {
        object::dns::set_addresses(&mut self.state(), fqdn, addresses)?;
        Ok(())
    }

    /// Lists the machines that are not in their initial status, and the objects that were created but not deleted.
    ///
    /// The DNS names of cluster API servers are omitted, because Palette never deletes them.
    #[must_use]
    pub fn leftovers(&self) -> Vec<Leftover> {
        self.state().leftovers()
    }
}
