//! The reasons why a member must not be released. Plans, runs and repairs all use [`Obstacle`].

use std::collections::BTreeSet;

use lifecycle_core::arg;
use maas_client::{HiddenDisks, ScriptStatus};
use sdk_transport::{Error, ErrorKind, Suggestion, message};

use super::disks::explain_failure;
use super::{Protection, is_new};
use crate::Problem;
use crate::denied_reads::{is_denial, skipped_check_warning};
use crate::pools::context::Context;
use crate::pools::context::error_codes::NOT_RELEASABLE;
use crate::pools::store::member::Member;

/// What a pool expects to do with a machine after releasing it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AfterRelease {
    /// The pool deploys the machine again.
    Redeploy,
    /// The machine leaves the pool.
    Leave,
}

impl AfterRelease {
    pub(crate) const fn redeploy_if(must_return: bool) -> Self {
        if must_return {
            Self::Redeploy
        } else {
            Self::Leave
        }
    }
}

#[derive(Debug)]
pub(crate) enum Obstacle {
    /// MAAS refuses to release a VM host.
    VmHost,
    /// MAAS would release the machine to New, where its pool cannot allocate it.
    UnreportedHardware,
    /// MAAS would delete the VM with its disks, or release it to New. The API does not show which.
    UncommissionedVm,
    /// The kept disks could not be hidden after the release.
    UnidentifiedDisks(Error),
    /// The release would erase disks that another pool keeps.
    DisksOfOtherPool(HiddenDisks),
}

impl Obstacle {
    pub(crate) fn find(
        machine: &Member,
        protection: &Protection,
        is_vm_host: bool,
        after: AfterRelease,
    ) -> Option<Self> {
        if is_vm_host {
            return Some(Self::VmHost);
        }
        Self::find_except_vm_host(machine, protection, after)
    }

    /// Like [`Self::find`], but does not check whether the machine is a VM host.
    pub(crate) fn find_except_vm_host(
        machine: &Member,
        protection: &Protection,
        after: AfterRelease,
    ) -> Option<Self> {
        let is_redeployed = after == AfterRelease::Redeploy && protection.stays;
        let has_kept_disks = !protection.keep_disks.is_empty() && !is_new(machine);
        if let Some(disks) = protection.endangered_disks() {
            Some(Self::DisksOfOtherPool(disks.clone()))
        } else if is_uncommissioned_vm(machine) && (is_redeployed || has_kept_disks) {
            Some(Self::UncommissionedVm)
        } else if is_redeployed && has_unreported_hardware(machine) {
            Some(Self::UnreportedHardware)
        } else if !has_kept_disks {
            None
        } else {
            let identified = protection.identify_disks(machine);
            identified.err().map(Self::UnidentifiedDisks)
        }
    }

    /// Completes the sentence "The machine is …".
    pub(crate) const fn describe(&self) -> &'static str {
        match self {
            Self::VmHost => "a VM host, which MAAS does not release",
            Self::UnreportedHardware => "not commissioned, so MAAS would release it to New",
            Self::UncommissionedVm => {
                "a VM that was never commissioned, so MAAS would delete it or release it to New"
            }
            Self::DisksOfOtherPool(_) => {
                "kept, because its release would erase a disk that another pool keeps"
            }
            Self::UnidentifiedDisks(_) => {
                "kept, because the disks in `keep_disks` cannot be protected"
            }
        }
    }

    pub(crate) fn to_error(&self, machine: &Member) -> Error {
        let name = &machine.hostname;
        let disown = Suggestion::call_on("driver", "disown");
        match self {
            Self::VmHost => {
                let message = format!("cannot release {name}: it is a VM host");
                Error::refused(NOT_RELEASABLE, message).with_hint(message![
                    "move its virtual machines and delete the VM host in MAAS, or take the machine out of its pool with ",
                    disown
                ])
            }
            Self::UnreportedHardware => {
                let message = format!("cannot redeploy {name}: MAAS has not commissioned it");
                let cause = "MAAS would release it to New, where the pool cannot allocate it";
                Error::refused(NOT_RELEASABLE, message)
                    .with_evidence("cause", cause)
                    .with_hint(message![
                        "take the machine out of its pool with ",
                        disown,
                        ", then release and commission it"
                    ])
            }
            Self::UncommissionedVm => {
                let message =
                    format!("cannot release {name}: it is a VM that MAAS has not commissioned");
                let cause = "MAAS deletes a VM that it composed for an allocation, with all its disks, and releases any other such VM to New";
                Error::refused(NOT_RELEASABLE, message)
                    .with_evidence("cause", cause)
                    .with_hint(message![
                        "take the VM out of its pool with ",
                        disown,
                        ", then copy its data to a commissioned machine"
                    ])
            }
            Self::DisksOfOtherPool(disks) => disks.release_error(machine),
            Self::UnidentifiedDisks(cause) => {
                explain_failure(cause.kind(), &format!("cannot release {name}"), cause)
            }
        }
    }

    pub(crate) fn to_problem(&self, machine: &Member) -> Problem {
        let reason = match self {
            Self::UnidentifiedDisks(cause) => cause.message(),
            _ => self.describe(),
        };
        let problem = Problem::from_error(&self.to_error(machine));
        problem
            .with_arg(arg::MACHINE, &*machine.hostname)
            .with_arg(arg::REASON, reason)
    }
}

/// Whether MAAS knows the machine only as a running server that was enlisted with `deployed=true`.
///
/// MAAS makes a released machine Ready only if its commissioning scripts have passed (`_finalize_release` in
/// `models/node.py`).
pub(crate) fn has_unreported_hardware(machine: &Member) -> bool {
    match machine.commissioning_status {
        ScriptStatus::Passed => false,
        ScriptStatus::Unknown => machine.cpu_count == 0,
        _ => true,
    }
}

/// Whether MAAS composed the machine for an allocation, or with `skip_commissioning`.
pub(crate) fn is_uncommissioned_vm(machine: &Member) -> bool {
    machine.pod.is_some() && matches!(machine.commissioning_status, ScriptStatus::Unknown)
}

/// The machines that are VM hosts.
#[derive(Default)]
pub(crate) struct VmHosts {
    pub(crate) system_ids: BTreeSet<String>,
    /// The warning for a user who may not list them.
    pub(crate) skipped_check: Option<Problem>,
}

pub(crate) async fn list_vm_hosts(ctx: &Context) -> Result<VmHosts, Error> {
    let mut found = VmHosts::default();
    match ctx.maas.without_removal_warnings().vm_hosts().list().await {
        // Newer MAAS versions have removed VM hosts.
        Err(error) if error.kind() == ErrorKind::Gone => {}
        Err(denial) if is_denial(&denial) => {
            let question = "whether the machines are VM hosts with running guests";
            found.skipped_check = Some(skipped_check_warning(question, &denial));
        }
        hosts => {
            let hosts = hosts?.complete()?.into_iter();
            found
                .system_ids
                .extend(hosts.filter_map(|host| host.host?.system_id));
        }
    }
    Ok(found)
}
