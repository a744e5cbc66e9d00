//! Admin actions on machines: commissioning, testing and rescue mode.

use std::sync::Arc;
use std::time::Duration;

use serde_json::Value;

use super::event::Level;
use super::fields::FormValidator;
use super::network::LinkMode;
use super::node::HardwareFault;
use super::power_failure::BMC_FAILED_EVENT;
use super::power_type;
use super::reply::Reply;
use super::script_run::{
    ABORTED, COMMISSIONING, DEFAULT_TEST, FAILED, INSTALLATION, PASSED, Script, TESTING,
    combined_status,
};
use super::state::{State, TimerAction};
use super::status::Status;
use super::storage::layout;

fn split_script_names(scripts: &str) -> impl Iterator<Item = &str> {
    scripts
        .split(',')
        .map(str::trim)
        .filter(|name| !name.is_empty())
}

/// The testing scripts selected for a run.
#[derive(Clone, Debug, Default)]
pub(crate) struct TestSelection {
    scripts: Vec<Arc<Script>>,
    /// The disks to test. `None` means all disks.
    disks: Option<Vec<u64>>,
}

/// Whether an operation can run without tests.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Testing {
    /// The name `none` selects no tests.
    Optional,
    Required,
}

impl TestSelection {
    /// The tests that MAAS runs by default.
    pub(crate) fn default_selection(state: &State) -> Self {
        let scripts = state.scripts().into_iter();
        Self {
            scripts: scripts
                .filter(|script| script.name == DEFAULT_TEST)
                .collect(),
            disks: None,
        }
    }

    /// Reads the tests that a form selects by name or tag.
    pub(crate) fn from_fields(
        state: &State,
        at: Option<usize>,
        fields: &mut FormValidator<'_>,
        testing: Testing,
    ) -> Self {
        let Some(wanted) = fields.form.get("testing_scripts").map(str::trim) else {
            return Self::default_selection(state);
        };
        if wanted.is_empty() {
            fields.reject_invalid_choice("testing_scripts", wanted);
        }

        let mut this = Self::default();
        let scripts = state.scripts();
        for name in split_script_names(wanted)
            .filter(|name| testing == Testing::Required || *name != "none")
        {
            let tests = scripts.iter().filter(|script| script.kind == TESTING);
            let found: Vec<_> = tests
                .filter(|script| script.matches_selector(name))
                .cloned()
                .collect();
            if found.is_empty() {
                fields.reject_invalid_choice("testing_scripts", name);
            }
            this.scripts.extend(found);
        }
        this.scripts.sort_unstable_by_key(|script| script.id);
        this.scripts.dedup_by_key(|script| script.id);

        for script in &this.scripts {
            let field = format!("{}_storage", script.name);
            let Some(wanted) = fields
                .trimmed_text(&field)
                .filter(|wanted| *wanted != "all")
            else {
                continue;
            };

            let disks = at
                .into_iter()
                .flat_map(|at| state.nodes[at].storage.disks());
            let is_match = |name: &str, path: &str, id: u64| {
                [name, path, &id.to_string(), &format!("/dev/{name}")].contains(&wanted)
            };
            let rendered = disks.map(|disk| (disk.id, disk.name.as_str(), disk.id_path()));
            let found: Vec<u64> = rendered
                .filter(|(id, name, path)| is_match(name, path, *id))
                .map(|(id, ..)| id)
                .collect();
            if found.is_empty() {
                fields.reject_invalid_choice(&field, wanted);
            }
            this.disks = Some(found);
        }

        this
    }
}

/// The first of these commissioning scripts that does not exist.
pub(crate) fn unknown_commissioning_script<'s>(state: &State, scripts: &'s str) -> Option<&'s str> {
    let known = state.scripts();
    split_script_names(scripts).find(|name| {
        !known
            .iter()
            .any(|script| script.kind == COMMISSIONING && script.matches_selector(name))
    })
}

/// The steps that commissioning skips.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct SkippedSteps {
    pub(crate) networking: bool,
    pub(crate) storage: bool,
    /// The machine stays powered on afterwards, so that a user can log in.
    pub(crate) power: bool,
}

impl TestSelection {
    /// Whether any test overwrites disks.
    pub(crate) fn are_destructive(&self) -> bool {
        self.scripts.iter().any(|script| script.is_destructive)
    }

    /// Whether any test needs the machine's configured networking.
    pub(crate) fn need_network(&self) -> bool {
        self.scripts.iter().any(|script| script.needs_network)
    }
}

impl State {
    fn queue_test_scripts(&mut self, at: usize, tests: &TestSelection) {
        if tests.scripts.is_empty() {
            // MAAS consumes a script set ID even without tests.
            self.sequences.next("result");
            return;
        }
        let is_wanted = |script: &Script| tests.scripts.iter().any(|test| test.id == script.id);
        let set = self.start_scripts(at, TESTING, is_wanted, tests.disks.as_deref());
        self.nodes[at].set("current_testing_result_id", set);
    }

    /// Starts commissioning, which rediscovers the network and storage configuration.
    pub(crate) fn commission(
        &mut self,
        at: usize,
        user: &str,
        tests: &TestSelection,
        skip: SkippedSteps,
    ) {
        self.log_user_event(at, "User starting node commissioning", user, "");
        self.log_event(at, Level::Info, "Commissioning", "", None);
        let commissioning = self.start_scripts(at, COMMISSIONING, |_| true, None);
        self.queue_test_scripts(at, tests);
        self.set_status(at, Status::Commissioning);
        let machine = &mut self.nodes[at];
        machine.set("owner", user);
        machine.set("current_commissioning_result_id", commissioning);
        machine.skipped = skip;
        if !skip.networking {
            machine.network.clear_links();
        }
        if !skip.storage {
            machine.storage.clear();
        }
        let lasts = self.jittered_duration(self.timings.commissioning);
        self.schedule(at, Duration::ZERO, TimerAction::PowerOn);
        self.schedule(at, lasts, TimerAction::CommissioningEnds);
    }

    pub(crate) fn finish_commissioning(&mut self, at: usize) {
        if self.nodes[at].hardware_fault == HardwareFault::Fails {
            self.finish_script_set(at, COMMISSIONING, FAILED);
            self.resolve_pending_scripts(at, TESTING, ABORTED);
            self.log_event(at, Level::Info, "Failed commissioning", "", None);
            self.set_status(at, Status::FailedCommissioning);
            self.nodes[at].set("owner", Value::Null);
            self.schedule(at, Duration::ZERO, TimerAction::PowerOff);
            return;
        }
        self.finish_script_set(at, COMMISSIONING, PASSED);
        self.discover_configuration(at);
        if !self.nodes[at].has_tests_left() {
            self.log_event(at, Level::Info, "Ready", "", None);
            self.set_status(at, Status::Ready);
            self.shut_down(at);
            return;
        }
        self.set_status(at, Status::Testing);
        self.wipe_tested_disks(at);
        let lasts = self.jittered_duration(self.timings.testing);
        self.schedule(at, lasts, TimerAction::TestingEnds);
    }

    /// Discovers the hardware and applies the default network and storage configuration.
    pub(crate) fn discover_configuration(&mut self, at: usize) {
        let had_disks = self.nodes[at].storage.disks().next().is_some();
        self.discover_hardware(at);
        if !self.nodes[at].skipped.networking {
            self.restore_network(at);
        }
        let node = &mut self.nodes[at];
        if !node.skipped.storage {
            node.discover_disks(&mut self.sequences);
            self.restore_storage(at);
        }
        if self.timings.has_racks && !had_disks {
            self.expand_disk_tests(at);
        }
    }

    /// Schedules a power-off, unless the machine must stay on for SSH.
    fn shut_down(&mut self, at: usize) {
        if !self.nodes[at].skipped.power {
            self.schedule(at, self.timings.shutdown, TimerAction::PowerOff);
        }
    }

    /// Powers a machine off after its tests. A deployed machine stays on for a moment, and MAAS learns later that it is
    /// off.
    fn shut_down_after_tests(&mut self, at: usize) {
        let node = &self.nodes[at];
        if node.previous == Status::Deployed && !node.skipped.power {
            self.schedule_test_system_power_off(at);
        } else {
            self.shut_down(at);
        }
    }

    /// Applies the default storage layout, as commissioning does.
    pub(crate) fn restore_storage(&mut self, at: usize) {
        let name = self.setting_text("default_storage_layout");
        layout::apply_default_layout(&mut self.nodes[at].storage, &name, &mut self.sequences);
    }

    /// Applies the default network configuration, as commissioning does.
    pub(crate) fn restore_network(&mut self, at: usize) {
        let subnets = self.subnets();
        let mode = LinkMode::from_name(&self.setting_text("default_boot_interface_link_type"));
        let network = &mut self.nodes[at].network;
        network.restore_commissioned_interfaces(
            mode.unwrap_or(LinkMode::Auto),
            &subnets,
            &mut self.sequences,
        );
        self.assign_addresses(at, LinkMode::Static);
    }

    /// Reverts an operation that failed to start. Restores the previous status, but keeps the owner.
    pub(crate) fn revert_failed_start(&mut self, at: usize, user: &str) {
        let node = &self.nodes[at];
        let from = node.status();
        let previous = node.previous;
        let owner = node.owner().map(str::to_owned);
        let description = format!(
            "({user}) - Aborting {} and reverting to {}. Unable to power control the node. Please check power credentials.",
            from.label().to_uppercase(),
            previous.label().to_uppercase()
        );
        self.log_event(at, Level::Warning, BMC_FAILED_EVENT, &description, None);
        self.set_status(at, previous);
        self.nodes[at].set("owner", owner);
        for kind in [COMMISSIONING, TESTING, INSTALLATION] {
            self.resolve_pending_scripts(at, kind, ABORTED);
        }
    }

    /// Starts testing. Afterwards, a machine that was on is restarted, and any other machine is powered off.
    pub(crate) fn begin_testing(&mut self, at: usize, user: &str, tests: &TestSelection) {
        self.nodes[at].was_on = self.nodes[at].is_reported_on();
        self.cut_power(at);
        self.queue_test_scripts(at, tests);
        self.log_user_event(at, "User starting node testing", user, "");
        self.log_event(at, Level::Info, "Testing", "", None);
        self.set_status(at, Status::Testing);
        if self.nodes[at].owner().is_none() {
            self.nodes[at].set("owner", user);
        }
        if self.nodes[at].power_action_error().is_none() {
            self.wipe_tested_disks(at);
        }
        let lasts = self.jittered_duration(self.timings.testing);
        self.schedule(at, Duration::ZERO, TimerAction::PowerOn);
        self.schedule(at, lasts, TimerAction::TestingEnds);
    }

    /// Finishes testing. If the tests pass, a healthy previous status is restored. Any other becomes Ready or New,
    /// without an owner.
    pub(crate) fn finish_testing(&mut self, at: usize) {
        self.finish_script_set(at, TESTING, PASSED);
        let tests = self.nodes[at].current_script_set(TESTING);
        if tests.is_some_and(|set| combined_status(&set.results) == FAILED) {
            self.log_event(at, Level::Error, "Failed testing", "", None);
            self.set_status(at, Status::FailedTesting);
            // The machine boots from the network and has no work to do, so it powers off.
            self.shut_down_after_tests(at);
            return;
        }
        let next = match self.nodes[at].previous {
            Status::FailedCommissioning => Status::New,
            same @ (Status::Ready | Status::Reserved | Status::Allocated | Status::Deployed) => {
                same
            }
            _ => Status::Ready,
        };
        self.set_status(at, next);
        if matches!(next, Status::Ready | Status::New) || !self.nodes[at].was_on {
            self.shut_down_after_tests(at);
        }
    }

    pub(crate) fn override_failed_testing(&mut self, at: usize, user: &str, comment: &str) {
        self.log_user_event(at, "User overrode 'Failed testing' status", user, comment);
        let is_deployed = !self.nodes[at].text_field("osystem").is_empty();
        let next = if is_deployed {
            Status::Deployed
        } else {
            Status::Ready
        };
        self.set_status(at, next);
        self.nodes[at].set("error_description", "");
    }

    /// Aborts the current operation. The status changes after the response.
    pub(crate) fn abort(&mut self, at: usize, user: &str, comment: &str) -> Result<(), Reply> {
        let status = self.nodes[at].status();
        let (kind, aborted_event) = match status {
            Status::Commissioning => ("User aborting node commissioning", "Aborted commissioning"),
            Status::Deploying => ("User aborting deployment", "Aborted deployment"),
            Status::DiskErasing => ("User aborting disk erase", "Aborted disk erasing"),
            Status::Testing => ("User aborting node testing", "Aborted testing"),
            _ => {
                let message = format!(
                    "Cannot abort in current state: node {} is in state {}.",
                    self.nodes[at].system_id(),
                    status.label()
                );
                return Err(Reply::error(409, &message));
            }
        };
        if status == Status::Commissioning {
            self.nodes[at].set("owner", Value::Null);
        }
        self.log_user_event(at, kind, user, comment);
        self.log_event(at, Level::Info, aborted_event, "", None);
        // Invalidate the timers of the aborted operation.
        self.nodes[at].status_generation += 1;
        self.schedule(at, Duration::ZERO, TimerAction::AbortEnds);
        Ok(())
    }

    /// Finishes an abort by powering the machine off first. Requested settings, such as the OS and addresses, are kept.
    pub(crate) fn finish_abort(&mut self, at: usize) {
        self.run_timer_action(at, TimerAction::PowerOff);
        let (scripts, next): (&[u64], Status) = match self.nodes[at].status() {
            Status::Deploying => (&[INSTALLATION], Status::Allocated),
            // The machine must be commissioned again, regardless of its previous status.
            Status::Commissioning => (&[COMMISSIONING, TESTING], Status::New),
            Status::Testing => match self.nodes[at].previous {
                Status::Commissioning => (&[TESTING], Status::Ready),
                previous => (&[TESTING], previous),
            },
            Status::DiskErasing => (&[], Status::FailedDiskErasing),
            _ => return,
        };
        for kind in scripts {
            self.resolve_pending_scripts(at, *kind, ABORTED);
        }
        self.set_status(at, next);
    }

    pub(crate) fn enter_rescue_mode(&mut self, at: usize, user: &str) {
        self.log_user_event(at, "User starting rescue mode", user, "");
        self.cut_power(at);
        self.set_status(at, Status::EnteringRescueMode);
        // The caller replaces any previous owner.
        self.nodes[at].set("owner", user);
        self.log_event(at, Level::Info, "Entering rescue mode", "", None);
        let lasts = self.jittered_duration(self.timings.rescue);
        self.schedule(at, Duration::ZERO, TimerAction::PowerOn);
        self.schedule(at, lasts, TimerAction::RescueModeEntered);
    }

    pub(crate) fn exit_rescue_mode(&mut self, at: usize, user: &str) -> Result<(), Reply> {
        let node = &self.nodes[at];
        let previous = node.previous;
        let is_manual = !power_type::is_queryable(node.text_field("power_type"));
        if is_manual && !Status::ExitingRescueMode.can_transition_to(previous) {
            return Err(self.invalid_transition_error(Status::ExitingRescueMode, previous));
        }
        self.log_user_event(at, "User stopping rescue mode", user, "");
        self.set_status(at, Status::ExitingRescueMode);
        if is_manual {
            // MAAS cannot query the power state, so it assumes that the power action succeeded.
            if previous != Status::Deployed {
                self.nodes[at].set("owner", Value::Null);
            }
            self.set_status(at, previous);
            return Ok(());
        }
        let lasts = self.jittered_duration(self.timings.rescue_exit);
        self.schedule(at, lasts, TimerAction::RescueModeLeft);
        Ok(())
    }

    /// Returns the error for an invalid transition. MAAS logs an event and rolls it back, which consumes an event ID.
    pub(crate) fn invalid_transition_error(&mut self, from: Status, to: Status) -> Reply {
        self.skip_event_id();
        let from = from.label();
        let to = to.label();
        Reply::error(409, &format!("Invalid transition: {from} -> {to}."))
    }

    pub(crate) fn finish_exiting_rescue_mode(&mut self, at: usize) {
        let previous = self.nodes[at].previous;
        self.log_event(at, Level::Info, "Exited rescue mode", "", None);
        self.set_status(at, previous);
        if previous != Status::Deployed {
            self.nodes[at].set("owner", Value::Null);
            self.schedule(at, Duration::ZERO, TimerAction::PowerOff);
        }
    }
}
