//! The machine lifecycle in simulated time: status changes, allocation, deployment and timers.

use std::time::Duration;

use serde_json::{Map, Value};

use super::MachineChange;
use super::event::Level;
use super::image::Image;
use super::network::LinkMode;
use super::node::HardwareFault;
use super::object::address::format_iso8601;
use super::object::ranges::free_address;
use super::object::vm_host;
use super::reply::Reply;
use super::script_run::{COMMISSIONING, FAILED, INSTALLATION, PASSED, TESTING};
use super::state::{State, TimerAction};
use super::status::Status;
use super::storage::issues::DeploymentTarget;
use super::version::Version;

/// The options of a deployment.
#[derive(Clone, Debug, Default)]
pub(crate) struct DeployOptions {
    /// The image, such as `jammy`, `ubuntu/jammy`, `22.04` or `custom/golden`. Empty selects the region's default.
    pub(crate) series: String,
    pub(crate) hwe_kernel: String,
    pub(crate) ephemeral: bool,
    pub(crate) bridge: Option<Map<String, Value>>,
    pub(crate) comment: String,
    pub(crate) agent_name: Option<String>,
    pub(crate) hw_sync: bool,
    pub(crate) kernel_crash_dump: bool,
    /// The VM host types to register when the deployment finishes.
    pub(crate) vm_hosts: Vec<&'static str>,
}

/// The characters used in generated tokens.
const KEY_ALPHABET: &[u8] = b"abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789";

/// The number of attempts that MAAS makes at a power action.
const POWER_ATTEMPTS: u32 = 7;

/// How often a deployed machine reports its hardware, in seconds.
const HARDWARE_SYNC_INTERVAL_SECS: u64 = 900;

impl State {
    /// Moves a node to another status, and notifies all listeners if it is a machine.
    pub(crate) fn set_status(&mut self, at: usize, to: Status) {
        let node = &self.nodes[at];
        let from = node.status();
        // An aborted operation restores the previous status, even if the transition is not allowed.
        let is_allowed = from.can_transition_to(to) || to == from || to == node.previous;
        debug_assert!(is_allowed, "{from:?} cannot become {to:?}");
        self.force_status(at, to);
    }

    /// Sets the status even if MAAS does not allow the transition (`_set_status`).
    pub(crate) fn force_status(&mut self, at: usize, to: Status) {
        let node = &mut self.nodes[at];
        let from = node.status();
        node.status_generation += 1;
        if to == from {
            return;
        }

        node.set("status", to.code());
        if !from.is_testing_or_rescue() {
            node.previous = from;
        }

        if !node.is_machine() {
            return;
        }
        if matches!(to, Status::New | Status::Ready) {
            node.set("owner", Value::Null);
        }

        let mut description = format!("From '{}' to '{}'", from.label(), to.label());
        if to == Status::Allocated {
            description += &format!(" (to {})", node.owner().unwrap_or_default());
        }
        let change = MachineChange {
            system_id: node.system_id().to_owned(),
            from: from.label(),
            to: to.label(),
            at_ms: self.now.div_euclid(1000),
        };
        self.log_event(at, Level::Debug, "Node changed status", &description, None);
        // There may be no subscribers.
        self.changes.publish(change);
    }

    /// Returns a random duration around `median`.
    pub(crate) fn jittered_duration(&mut self, median: Duration) -> Duration {
        let deviation = self.timings.spread.clamp(0.0, 1.0) * (2.0 * self.rng.f64() - 1.0);
        median.mul_f64(1.0 + deviation)
    }

    /// Schedules `act` after a duration that varies around `median`.
    pub(crate) fn schedule_with_jitter(&mut self, at: usize, median: Duration, act: TimerAction) {
        let duration = self.jittered_duration(median);
        self.schedule(at, duration, act);
    }

    /// Allocates a Ready machine to a user.
    pub(crate) fn allocate(&mut self, at: usize, user: &str, agent_name: &str, comment: &str) {
        self.log_user_event(at, "User acquiring node", user, comment);
        self.nodes[at].set("owner", user);
        self.set_status(at, Status::Allocated);
        let machine = &mut self.nodes[at];
        machine.storage.acquire_file_systems();
        agent_name.clone_into(&mut machine.agent_name);
    }

    /// Sets and removes workload annotations.
    pub(crate) fn annotate<'a>(
        &mut self,
        at: usize,
        annotations: impl IntoIterator<Item = (&'a str, &'a str)>,
    ) -> Result<(), Reply> {
        let machine = &mut self.nodes[at];
        if machine.owner().is_none() {
            return Err(Reply::error(
                409,
                "Cannot set workload annotation: it hasn't been acquired.",
            ));
        }
        for (key, value) in annotations {
            if value.is_empty() {
                machine.annotations.remove(key);
            } else {
                machine.annotations.insert(key.to_owned(), value.into());
            }
        }
        Ok(())
    }

    /// Starts a deployment. A Ready machine is allocated to the user first.
    pub(crate) fn deploy(
        &mut self,
        at: usize,
        user: &str,
        deployment: &DeployOptions,
    ) -> Result<(), Reply> {
        let status = self.nodes[at].status();
        if !matches!(status, Status::Ready | Status::Allocated) {
            return Err(Reply::error(
                409,
                &format!(
                    "Can't deploy a machine that is in the '{}' state",
                    status.label()
                ),
            ));
        }

        let node = &self.nodes[at];
        let architecture = node.text_field("architecture");
        let series = &deployment.series;
        let kernel = &deployment.hwe_kernel;
        let image = match node.text_field("hwe_kernel") {
            "" => self.select_image(
                architecture,
                series,
                kernel,
                node.text_field("min_hwe_kernel"),
            )?,
            // After an aborted deployment, the machine keeps its kernel, and a new kernel is accepted without
            // validation.
            own => Image {
                kernel: if kernel.is_empty() { own } else { kernel }.to_owned(),
                ..self.select_image(architecture, series, "", "")?
            },
        };

        let agent_name = deployment.agent_name.as_deref().unwrap_or_default();
        if agent_name.chars().count() > 255 {
            let count = agent_name.chars().count();
            let message = format!("Ensure this value has at most 255 characters (it has {count}).");
            return Err(Reply::model_field_error("agent_name", &message));
        }

        // A diskless machine is always deployed to memory.
        let ephemeral = deployment.ephemeral || node.storage.disks().next().is_none();
        self.check_deployable(at, ephemeral, &image.osystem, &image.series)?;
        self.check_bmc_reachable(at, ephemeral)?;

        let node = &self.nodes[at];
        if status == Status::Ready {
            node.storage.check_acquirable()?;
            self.allocate(at, user, agent_name, &deployment.comment);
        } else if let Some(agent_name) = &deployment.agent_name {
            self.nodes[at].agent_name.clone_from(agent_name);
        }
        if let Some(bridge) = &deployment.bridge {
            self.nodes[at]
                .network
                .bridge_all(bridge, &mut self.sequences);
        }

        let machine = &mut self.nodes[at];
        machine.set("osystem", image.osystem);
        machine.set("distro_series", image.series);
        machine.set("hwe_kernel", image.kernel);
        let least = machine.text_field("min_hwe_kernel").to_owned();
        machine.set("min_hwe_kernel", least);
        machine.set("ephemeral_deploy", ephemeral);
        machine.set("enable_hw_sync", deployment.hw_sync);
        machine.set(
            "sync_interval",
            deployment.hw_sync.then_some(HARDWARE_SYNC_INTERVAL_SECS),
        );
        machine.set("enable_kernel_crash_dump", deployment.kernel_crash_dump);
        machine.vm_hosts.clone_from(&deployment.vm_hosts);

        self.start_deployment(at, user, ephemeral, &deployment.comment)
    }

    /// Checks that the network and storage configuration allow the deployment.
    fn check_deployable(
        &self,
        at: usize,
        ephemeral: bool,
        system: &str,
        series: &str,
    ) -> Result<(), Reply> {
        let node = &self.nodes[at];
        if !node.network.has_usable_link() {
            return Err(Reply::model_field_error(
                "network",
                "Node must be configured to use a network",
            ));
        }
        let issues = node.storage.deployment_issues(&DeploymentTarget {
            system,
            series,
            is_arm64: node.text_field("architecture").starts_with("arm64/"),
            checks_efi: self.version >= Version::V3_8,
            in_use: node.is_in_use(),
        });
        if ephemeral || issues.is_empty() {
            return Ok(());
        }
        Err(Reply::model_field_errors("storage", &issues))
    }

    /// Checks that the machine has a power type and that a rack controller can reach its BMC.
    pub(crate) fn check_bmc_reachable(&mut self, at: usize, ephemeral: bool) -> Result<(), Reply> {
        let node = &self.nodes[at];
        if node.hardware_fault != HardwareFault::NoRack && !node.text_field("power_type").is_empty()
        {
            return Ok(());
        }
        let message = format!(
            "Error determining BMC task queue for machine {}",
            node.system_id()
        );
        if !ephemeral {
            // MAAS rolls the request back, but has consumed a script set ID.
            self.sequences.next("result");
        }
        Err(Reply::error(500, &message))
    }

    /// Checks that the subnet of each unassigned automatic link has a free address.
    fn check_addresses_available(&self, at: usize) -> Result<(), Reply> {
        let links = self.nodes[at].network.links();
        let mut subnets = links
            .filter(|link| link.mode == LinkMode::Auto && link.address.is_none())
            .filter_map(|link| link.subnet);
        let Some(full) = subnets.find(|subnet| free_address(self, *subnet).is_none()) else {
            return Ok(());
        };
        let cidr = self.subnet(full).and_then(|subnet| subnet["cidr"].as_str());
        let message = format!(
            "No more IPs available in subnet: {}.",
            cidr.unwrap_or_default()
        );
        Err(Reply::post_commit_error(503, &message))
    }

    /// Starts a deployment, for `op=deploy` and for `op=power_on` on an Allocated machine.
    pub(crate) fn start_deployment(
        &mut self,
        at: usize,
        user: &str,
        ephemeral: bool,
        comment: &str,
    ) -> Result<(), Reply> {
        let node = &self.nodes[at];
        self.check_deployable(
            at,
            ephemeral,
            node.text_field("osystem"),
            node.text_field("distro_series"),
        )?;
        self.check_bmc_reachable(at, ephemeral)?;

        self.log_user_event(at, "User starting deployment", user, comment);
        self.set_status(at, Status::Deploying);
        self.log_event(at, Level::Info, "Deploying", "", None);
        if !ephemeral {
            let result = self.start_scripts(at, INSTALLATION, |_| true, None);
            self.nodes[at].set("current_installation_result_id", result);
        }

        let mut started = self.check_addresses_available(at);
        // MAAS 3.5 powers the machine on before it responds. Later versions leave that to a workflow.
        if self.version == Version::V3_5 {
            started = started.and_then(|()| self.contact_bmc(at));
        }
        if let Err(refusal) = started {
            self.revert_failed_start(at, user);
            return Err(refusal);
        }

        let mut key = |length| self.sequences.random_string(KEY_ALPHABET, length);
        self.nodes[at].token = Some((key(18), key(18), key(32)));
        self.schedule(at, Duration::ZERO, TimerAction::AddressesAssigned);
        if self.nodes[at].hardware_fault == HardwareFault::PowerFails {
            self.schedule(
                at,
                self.timings.power * POWER_ATTEMPTS,
                TimerAction::PowerFailed,
            );
            return Ok(());
        }

        self.schedule_with_jitter(at, self.timings.power, TimerAction::PowerOn);
        let order = self.deploy_overrides.get(self.nodes[at].hostname());
        let lasts = order.and_then(|order| order.lasts);
        match lasts {
            Some(lasts) => self.schedule(at, lasts, TimerAction::DeploymentEnds),
            None => self.schedule_with_jitter(at, self.timings.deploy, TimerAction::DeploymentEnds),
        }
        Ok(())
    }

    fn finish_deployment(&mut self, at: usize) {
        // A test can make the deployment finish before the machine is powered on.
        self.wipe_disks(at);

        let hostname = self.nodes[at].hostname().to_owned();
        let ordered = self
            .deploy_overrides
            .get_mut(&hostname)
            .and_then(|order| order.fail.take());
        // MAAS answers the machine's request for its installer with an error, and waits until the deployment times out.
        let timeout = self.has_incomplete_image(&self.nodes[at]).then(|| {
            let minutes = self.setting("node_timeout");
            format!("Node operation 'Deploying' timed out after {minutes} minutes.")
        });
        if let (None, Some(reason)) = (&ordered, &timeout) {
            return self.fail_deployment_workflow(at, reason);
        }
        let reason = ordered.or_else(|| {
            (self.nodes[at].hardware_fault == HardwareFault::Fails).then(|| {
                "Installation failed (refer to the installation log for more information)."
                    .to_owned()
            })
        });
        if let Some(reason) = reason {
            self.mark_failed(at, Status::FailedDeployment, &reason);
            return;
        }

        let node = &self.nodes[at];
        let parts =
            ["osystem", "distro_series", "architecture"].map(|field| node.text_field(field));
        let image = format!("deployed {}", parts.join("/"));
        self.log_event(at, Level::Info, "Image Deployed", &image, None);

        vm_host::register_requested_hosts(self, at);
        self.resolve_pending_scripts(at, INSTALLATION, PASSED);
        self.set_status(at, Status::Deployed);
        self.log_event(at, Level::Info, "Deployed", "", None);
        self.schedule(at, self.timings.disk_boot, TimerAction::BootsFromDisk);
        self.record_hardware_sync(at);
    }

    /// Records a hardware sync and schedules the next.
    fn record_hardware_sync(&mut self, at: usize) {
        if !self.nodes[at].bool_field("enable_hw_sync") {
            return;
        }
        let interval = Duration::from_secs(HARDWARE_SYNC_INTERVAL_SECS);
        self.schedule(at, interval, TimerAction::HardwareSynced);
        let next = self.now + i64::try_from(interval.as_micros()).unwrap_or_default();
        self.nodes[at].set("last_sync", format_iso8601(self.now));
        self.nodes[at].set("next_sync", format_iso8601(next));
    }

    /// Fails a deployment that is in progress.
    pub(crate) fn fail_deployment(&mut self, at: usize, reason: &str) -> Result<(), Reply> {
        let status = self.nodes[at].status();
        if status != Status::Deploying {
            return Err(Reply::error(
                409,
                &format!("The machine is {}, not Deploying", status.label()),
            ));
        }
        self.mark_failed(at, Status::FailedDeployment, reason);
        Ok(())
    }

    /// Marks a machine and its pending scripts as failed.
    pub(crate) fn mark_failed(&mut self, at: usize, to: Status, reason: &str) {
        self.log_event(at, Level::Error, "Marking node failed", reason, None);
        for kind in [COMMISSIONING, TESTING, INSTALLATION] {
            self.resolve_pending_scripts(at, kind, FAILED);
        }
        self.set_status(at, to);
        self.nodes[at].set("error_description", reason);
    }

    /// Runs the action of a machine's timer.
    pub(crate) fn run_timer_action(&mut self, at: usize, act: TimerAction) {
        let works = self.nodes[at].hardware_fault != HardwareFault::PowerFails;
        match act {
            TimerAction::PowerOn | TimerAction::PowerOff if !works => {}
            TimerAction::PowerOn => {
                self.set_power(at, true);
                self.wipe_disks(at);
            }
            TimerAction::PowerOff => self.set_power(at, false),
            TimerAction::PowerQueried => self.query_power_periodically(at),
            TimerAction::TestSystemOff => self.power_off_test_system(at),
            TimerAction::BootsFromDisk => self.nodes[at].set("netboot", false),
            TimerAction::HardwareSynced => {
                self.nodes[at].discover_disks(&mut self.sequences);
                self.record_hardware_sync(at);
            }
            TimerAction::PowerFailed => self.handle_power_on_failure(at),
            TimerAction::AddressesAssigned => self.assign_addresses(at, LinkMode::Auto),
            TimerAction::DeploymentEnds => self.finish_deployment(at),
            TimerAction::ReleaseScriptsEnd => self.finish_release_scripts(at),
            TimerAction::ReleaseEnds => self.finish_release(at),
            TimerAction::ReleaseTimedOut => self.handle_release_timeout(at),
            TimerAction::CommissioningEnds => self.finish_commissioning(at),
            TimerAction::TestingEnds => self.finish_testing(at),
            TimerAction::AbortEnds => self.finish_abort(at),
            TimerAction::RescueModeEntered => {
                self.log_event(at, Level::Info, "Rescue mode", "", None);
                self.set_status(at, Status::RescueMode);
            }
            TimerAction::RescueModeLeft => self.finish_exiting_rescue_mode(at),
            TimerAction::Removed => {
                let node = self.nodes.remove(at);
                self.remember_deleted_machine(node);
            }
        }
    }

    /// Fails a release that timed out. The region caused this change, so it does not count as a leftover.
    fn handle_release_timeout(&mut self, at: usize) {
        self.mark_failed(
            at,
            Status::FailedReleasing,
            "Machine operation 'Releasing' timed out after 5 minutes.",
        );
        let machine = &mut self.nodes[at];
        machine.initial_state = Some((machine.status(), machine.owner().map(str::to_owned)));
    }

    /// Fails a deployment because the machine could not be powered on.
    fn handle_power_on_failure(&mut self, at: usize) {
        if self.nodes[at].status() == Status::Deploying {
            self.fail_deployment_workflow(
                at,
                "Power on for the node failed: simulated power failure",
            );
        }
    }

    /// Fails a deployment for which no installer has reported. MAAS 3.6 then changes the status, and nothing else.
    fn fail_deployment_workflow(&mut self, at: usize, reason: &str) {
        if self.version != Version::V3_6 {
            return self.mark_failed(at, Status::FailedDeployment, reason);
        }
        let logged = self.events.len();
        self.set_status(at, Status::FailedDeployment);
        self.events.truncate(logged);
    }

    /// Gives every link of this mode an address of its subnet.
    pub(crate) fn assign_addresses(&mut self, at: usize, mode: LinkMode) {
        let wanted = |link: &&super::network::Link| link.mode == mode && link.address.is_none();
        let links = self.nodes[at].network.links().filter(wanted);
        let links: Vec<(u64, u64)> = links
            .filter_map(|link| Some((link.id, link.subnet?)))
            .collect();
        for (id, subnet) in links {
            let address = free_address(self, subnet);
            self.nodes[at].network.set_address(id, address);
        }
    }
}
