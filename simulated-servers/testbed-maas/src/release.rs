//! Releasing a machine, and marking it Broken or fixed, as in `models/node.py` of MAAS 3.7.3.

use std::time::Duration;

use serde_json::Value;

use super::event::Level;
use super::node::{Kind, Node};
use super::power_type;
use super::reply::Reply;
use super::script_run::{COMMISSIONING, PASSED, PENDING, RELEASE, Script, combined_status};
use super::state::{State, TimerAction};
use super::status::Status;
use super::version::Version;

/// The script that erases the disks.
pub(crate) const WIPE_SCRIPT: &str = "wipe-disks";

/// How disks are erased before a release.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Erasure {
    None,
    Quick,
    Full,
}

impl Node {
    /// Whether the latest release has yet to finish the script that erases the disks.
    pub(crate) fn has_pending_wipe(&self) -> bool {
        let latest = self.results.iter().rfind(|set| set.kind == RELEASE);
        let mut results = latest.into_iter().flat_map(|set| &set.results);
        results.any(|result| result.script.name == WIPE_SCRIPT && result.status == PENDING)
    }
}

impl State {
    /// Returns how the region erases every released machine, which overrides the request.
    pub(crate) fn erasure_required_by_region(&self) -> Erasure {
        if self.setting("enable_disk_erasing_on_release") != true {
            Erasure::None
        } else if self.setting("disk_erase_with_quick_erase") == true {
            Erasure::Quick
        } else {
            Erasure::Full
        }
    }

    /// Starts a release (`start_releasing`). Has no effect on a Ready or Releasing machine.
    pub(crate) fn release(
        &mut self,
        at: usize,
        user: &str,
        requested: Erasure,
        scripts: &[&str],
        comment: &str,
    ) -> Result<(), Reply> {
        let status = self.nodes[at].status();
        if matches!(status, Status::Ready | Status::Releasing) {
            return Ok(());
        }
        if !status.is_releasable() {
            let label = status.label();
            let message = format!("Machine cannot be released in its current state ('{label}').");
            return Err(Reply::error(409, &message));
        }

        let (erasure, lists_wipe_twice) = match self.erasure_required_by_region() {
            Erasure::None => (requested, false),
            _ if self.version <= Version::V3_4 && requested != Erasure::None => (requested, false),
            forced => (forced, requested != Erasure::None),
        };
        let is_wanted = |script: &Script| match &*script.name {
            WIPE_SCRIPT => erasure != Erasure::None,
            _ => scripts.iter().any(|name| script.matches_selector(name)),
        };
        let runs_others = self.scripts().iter().any(|script| {
            script.kind == RELEASE && script.name != WIPE_SCRIPT && is_wanted(script)
        });

        if erasure == Erasure::None && !runs_others {
            self.log_user_event(at, "User releasing node", user, comment);
            return self.release_without_scripts(at);
        }

        self.start_scripts(at, RELEASE, is_wanted, None);
        // MAAS shows Disk erasing only if the list of scripts has exactly one entry.
        let (event, running, failed) = if runs_others || lists_wipe_twice {
            (
                "User releasing node",
                Status::Releasing,
                Status::FailedReleasing,
            )
        } else {
            (
                "User erasing disk",
                Status::DiskErasing,
                Status::FailedDiskErasing,
            )
        };
        self.log_user_event(at, event, user, comment);
        self.set_status(at, running);

        if let Err(power_error) = self.contact_bmc(at) {
            // `_start_bmc_unavailable` tries to restore the old status. If that fails too, its error is the response.
            let error = if running.can_transition_to(status) {
                self.revert_failed_start(at, user);
                power_error
            } else {
                self.skip_event_id();
                let from = running.label();
                let to = status.label();
                Reply::post_commit_error(409, &format!("Invalid transition: {from} -> {to}."))
            };
            self.force_status(at, failed);
            return Err(error);
        }

        self.schedule_with_jitter(at, self.timings.power, TimerAction::PowerOn);
        let lasts = match erasure {
            Erasure::None => self.timings.release,
            Erasure::Quick => self.timings.quick_erase,
            Erasure::Full => self.timings.erase,
        };
        self.schedule_with_jitter(at, lasts, TimerAction::ReleaseScriptsEnd);
        Ok(())
    }

    /// Returns the error of a release that has already failed at the BMC, and would fail there again.
    pub(crate) fn repeated_release_error(&self, at: usize, requested: Erasure) -> Option<Reply> {
        let node = &self.nodes[at];
        let has_failed = node.status().is_releasable()
            && matches!(node.previous, Status::Releasing | Status::DiskErasing);
        let erases =
            requested != Erasure::None || self.erasure_required_by_region() != Erasure::None;
        let needs_bmc = erases || node.text_field("power_state") != "off";
        if !has_failed || !needs_bmc {
            return None;
        }

        let (status, message) = node.power_action_error()?;
        Some(Reply::post_commit_error(status, &message))
    }

    /// Continues a release after its scripts have run (`_processMessage` in `metadataserver/api_twisted.py`).
    pub(crate) fn finish_release_scripts(&mut self, at: usize) {
        self.wipe_disks(at);
        self.finish_script_set(at, RELEASE, PASSED);
        if self.nodes[at].status() == Status::DiskErasing {
            self.log_event(at, Level::Info, "Disks erased", "", None);
        } else {
            let text = "Release scripts executed successfully.";
            self.log_event(at, Level::Info, text, "", None);
        }
        self.log_event(at, Level::Debug, "User releasing node", "", None);
        // No request waits for the result. If the BMC has failed in the meantime, the machine keeps its status.
        let _power_error = self.release_without_scripts(at);
    }

    /// Releases a machine and powers it off (`Node.release`).
    fn release_without_scripts(&mut self, at: usize) -> Result<(), Reply> {
        let old_status = self.nodes[at].status();
        self.clear_deployment(at);
        self.power_off_after_release(at, old_status)?;
        if self.waits_for_power_off(at) {
            self.schedule_with_jitter(at, self.timings.release, TimerAction::ReleaseEnds);
        }
        Ok(())
    }

    /// Whether a release must wait until the BMC reports that the machine is off.
    fn waits_for_power_off(&self, at: usize) -> bool {
        let node = &self.nodes[at];
        node.text_field("power_state") != "off"
            && power_type::is_queryable(node.text_field("power_type"))
    }

    /// Makes the changes that `_release` commits before it contacts the BMC.
    ///
    /// The machine keeps `error_description` and `ephemeral_deploy`. It also keeps its owner and workload annotations
    /// while it waits for the power to go off.
    fn clear_deployment(&mut self, at: usize) {
        self.nodes[at].storage.release_file_systems();
        self.set_status(at, Status::Releasing);
        self.log_event(at, Level::Info, "Releasing", "", None);
        // Child devices, such as containers, are deleted with the deployment.
        let system_id = self.nodes[at].system_id();
        let devices = self.nodes.iter().enumerate().filter(|(_, node)| {
            node.kind == Kind::Device && node.own.get("parent").is_some_and(|own| own == system_id)
        });
        let devices: Vec<usize> = devices.map(|(at, _)| at).collect();
        for device in devices {
            self.schedule(device, Duration::ZERO, TimerAction::Removed);
        }
        let machine = &mut self.nodes[at];
        if self.version <= Version::V3_4 {
            machine.set("ephemeral_deploy", false);
        }
        if self.version <= Version::V3_5 {
            machine.set("current_installation_result_id", Value::Null);
        }
        machine.agent_name.clear();
        machine.vm_hosts.clear();
        machine.token = None;
        machine.set("netboot", true);
        machine.set("osystem", "");
        machine.set("distro_series", "");
        machine.set("hwe_kernel", Value::Null);
        machine.set("enable_hw_sync", false);
        for field in ["sync_interval", "last_sync", "next_sync"] {
            machine.set(field, Value::Null);
        }
        if !self.waits_for_power_off(at) {
            self.finish_release(at);
        }
    }

    /// Powers a machine off after `_release`. If that fails, MAAS restores the status and nothing else.
    fn power_off_after_release(&mut self, at: usize, old_status: Status) -> Result<(), Reply> {
        let node = &self.nodes[at];
        if node.text_field("power_state") == "off" || !node.has_power_control() {
            return Ok(());
        }
        if let Err(error) = self.contact_bmc(at) {
            self.force_status(at, old_status);
            return Err(error);
        }
        self.schedule(at, Duration::ZERO, TimerAction::PowerOff);
        Ok(())
    }

    /// Frees the machine, and removes its owner and workload annotations (`_finalize_release`).
    pub(crate) fn finish_release(&mut self, at: usize) {
        if self.nodes[at].is_dynamic {
            self.schedule(at, Duration::ZERO, TimerAction::Removed);
            return;
        }
        let node = &mut self.nodes[at];
        node.network.undo_allocation();
        let is_known = match node.current_script_set(COMMISSIONING) {
            Some(set) => combined_status(&set.results) == PASSED,
            // A machine that a test has added as Ready has no script results, but counts as commissioned.
            None => node.own.get("pod").is_none_or(serde_json::Value::is_null),
        };
        // A machine whose hardware is not known has to be commissioned.
        let next = if is_known { Status::Ready } else { Status::New };
        self.set_status(at, next);
        self.log_event(at, Level::Info, "Released", "", None);
        self.nodes[at].annotations.clear();
    }

    /// Marks a machine Broken (`mark_broken`), without running release scripts or erasing disks.
    ///
    /// Only a machine in a releasable status is released and powered off.
    pub(crate) fn mark_broken(
        &mut self,
        at: usize,
        user: &str,
        comment: &str,
    ) -> Result<(), Reply> {
        self.log_user_event(at, "User marking node broken", user, comment);
        let old_status = self.nodes[at].status();
        self.nodes[at].set("error_description", comment);
        if self.version <= Version::V3_5 {
            self.nodes[at].set("owner", Value::Null);
        }
        if !old_status.is_releasable() {
            self.set_status(at, Status::Broken);
            return Ok(());
        }
        self.clear_deployment(at);
        self.set_status(at, Status::Broken);
        // MAAS stores the status from the start of the request, not the intermediate ones (`pre_save_update_status`).
        self.nodes[at].previous = old_status;
        self.power_off_after_release(at, old_status)
    }

    /// Makes a Broken machine Deployed if that was its previous status, and otherwise Ready (`mark_fixed`).
    pub(crate) fn mark_fixed(&mut self, at: usize, user: &str, comment: &str) {
        self.log_user_event(at, "User marking node fixed", user, comment);
        let next = match self.nodes[at].previous {
            Status::Deployed => Status::Deployed,
            _ => Status::Ready,
        };
        self.set_status(at, next);
        let machine = &mut self.nodes[at];
        for field in ["error_description", "osystem", "distro_series"] {
            machine.set(field, "");
        }
        for field in ["hwe_kernel", "current_installation_result_id"] {
            machine.set(field, Value::Null);
        }
    }
}
