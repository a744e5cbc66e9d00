//! Rules for which machines are members of the caller's machine pools.
//!
//! Any MAAS user can give their own machines the agent name and annotations of another user's pools. Those only claim
//! membership: a machine is a member if the caller's MAAS user also owns it.
//!
//! Allocation is the only lock that MAAS offers. Every later write is preceded by reading the machine again.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{Owner, arg};
use maas_client::compatibility::Feature;
use maas_client::{NodeStatus, PowerState};
use sdk_transport::{Error, ErrorKind, Suggestion, message};

use super::member::Member;
use crate::Problem;
use crate::gate::protections::reject_locked_machines;
use crate::pools::context::error_codes::{LEFT_ALONE, OTHER_USER};

/// The statuses during a release. MAAS clears the agent name when a release starts, and the annotations when it ends.
pub(crate) const RELEASE_STATUSES: [NodeStatus; 4] = [
    NodeStatus::Releasing,
    NodeStatus::DiskErasing,
    NodeStatus::FailedReleasing,
    NodeStatus::FailedDiskErasing,
];

/// The statuses in which a machine can have its installed system and its annotations, apart from those of a release.
pub(crate) const INSTALLED_STATUSES: [NodeStatus; 9] = [
    NodeStatus::Deployed,
    NodeStatus::Broken,
    NodeStatus::Testing,
    NodeStatus::FailedTesting,
    NodeStatus::RescueMode,
    NodeStatus::EnteringRescueMode,
    NodeStatus::FailedEnteringRescueMode,
    NodeStatus::ExitingRescueMode,
    NodeStatus::FailedExitingRescueMode,
];

/// The statuses of an allocated machine that has no installed system yet. A failed release restores them too.
pub(crate) const UNINSTALLED_STATUSES: [NodeStatus; 3] = [
    NodeStatus::Allocated,
    NodeStatus::Deploying,
    NodeStatus::FailedDeployment,
];

#[derive(Clone, Debug, Default)]
pub(crate) struct ForeignMachines {
    by_system_id: BTreeMap<String, Member>,
}

impl ForeignMachines {
    pub(crate) fn insert(&mut self, machine: Member) {
        if machine.owner.is_some() {
            self.by_system_id.insert(machine.system_id.clone(), machine);
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.by_system_id.is_empty()
    }

    pub(crate) fn machines(&self) -> impl Iterator<Item = &Member> {
        self.by_system_id.values()
    }

    fn hostnames_by_owner(&self) -> BTreeMap<&str, Vec<&str>> {
        let mut by_owner: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        for machine in self.machines() {
            let owner = machine.owner.as_deref().unwrap_or_default();
            by_owner.entry(owner).or_default().push(&machine.hostname);
        }
        by_owner
            .values_mut()
            .for_each(|names| names.sort_unstable());
        by_owner
    }

    /// One warning per owner. Its message does not change with the machines, so a watch reports it once.
    pub(crate) fn warnings(&self, name: &str) -> Vec<Problem> {
        let warnings = self
            .hostnames_by_owner()
            .into_iter()
            .map(|(owner, hostnames)| {
                let message = format!(
                    "ignoring machines owned by {owner} that are annotated as members of \"{name}\""
                );
                Problem::warning(OTHER_USER, message)
                    .with_evidence("machines", hostnames.join(", "))
                    .hint(format!(
                        "ask {owner} to use another name for their machine pools"
                    ))
            });
        warnings.collect()
    }

    /// The error for a caller who owns none of the machines. `failure` says what cannot be done.
    pub(crate) fn forbidden_error(&self, failure: &str) -> Error {
        let by_owner = self.hostnames_by_owner();
        let owners = by_owner.keys().copied().collect::<Vec<_>>().join(" or ");
        let message = format!("{failure}: the machines belong to another MAAS user");
        let mut error = Error::new(ErrorKind::Forbidden, message);
        for (owner, hostnames) in by_owner {
            error = error.with_evidence(format!("owned by {owner}"), hostnames.join(", "));
        }
        error.with_hint(format!("use the API key of {owners}"))
    }
}

/// Whether MAAS cleared the owner of a Deployed machine when it was marked Broken. No user can annotate it or power it on.
pub(crate) fn has_lost_owner(machine: &Member) -> bool {
    machine.status == NodeStatus::Deployed && machine.owner.is_none()
}

/// The error for a machine that [`has_lost_owner`]. `failure` says what cannot be done.
pub(crate) fn lost_owner_error(machine: &Member, failure: &str) -> Error {
    let release = Suggestion::maas("machine", format!("release {}", machine.system_id));
    let cause = format!(
        "the machine was marked Broken and then fixed, and only {} keeps its owner",
        Feature::BrokenMachineKeepsOwner.versions()
    );
    Error::new(
        ErrorKind::StateConflict,
        format!("{failure}: it is Deployed, but has no owner in MAAS"),
    )
    .with_evidence("cause", cause)
    .with_hint(message![
        "copy the data that you need from its disks, then free it with `",
        release,
        "`"
    ])
}

pub(crate) fn lost_owner_warning(machine: &Member) -> Problem {
    let error = lost_owner_error(
        machine,
        &format!("skipping former member {}", machine.hostname),
    );
    let mut warning = Problem::from_error(&error).into_warning();
    LEFT_ALONE.clone_into(&mut warning.code);
    warning.with_arg(arg::MACHINE, &*machine.hostname)
}

pub(crate) fn is_running(machine: &Member) -> bool {
    machine.status == NodeStatus::Deployed && machine.power_state != PowerState::Off
}

/// Whether MAAS is releasing the machine or has released it. After a failed release, the machine may still be running.
pub(crate) fn is_released(machine: &Member) -> bool {
    matches!(
        machine.status,
        NodeStatus::Releasing | NodeStatus::DiskErasing | NodeStatus::Ready
    )
}

/// Returns why a power-on would start an installation that no pool has asked for.
///
/// A Deployed machine boots from its disk even if MAAS has no record of its OS, which follows `deployed=true`,
/// `mark_fixed` and a failed release. Only a machine that runs from memory is installed at each boot (`get_boot_purpose`
/// and `_start` in `models/node.py`).
pub(crate) fn power_on_obstacle(machine: &Member) -> Option<&'static str> {
    if machine.status == NodeStatus::Allocated {
        Some("powering on an Allocated machine would deploy it")
    } else if machine.runs_from_memory() && machine.osystem.is_empty() {
        Some("powering it on would install an OS in memory, but MAAS has no record of which one")
    } else {
        None
    }
}

/// Whether MAAS failed to release a departing machine. If it cannot power the machine off, it restores the status
/// Deployed but not the operating system. A machine that was marked fixed has lost its installation as well.
pub(crate) fn has_failed_release(machine: &Member) -> bool {
    // These versions forget the installation in a release too, but a machine that they mark fixed is no member. Only an
    // adopted machine can then lack an OS for another reason.
    let cannot_be_fixed = !machine.maas_version.has(Feature::BrokenMachineKeepsOwner);
    let was_installed = machine.current_installation_result_id.is_some()
        || cannot_be_fixed && !machine.adopted.is_set();
    let is_restored = machine.status == NodeStatus::Deployed
        && machine.osystem.is_empty()
        && was_installed
        && machine.leaving.is_set();
    is_restored
        || matches!(
            machine.status,
            NodeStatus::FailedReleasing | NodeStatus::FailedDiskErasing
        )
}

/// Whether a machine has left its pool although MAAS still holds it: a repair has requested its release, or the
/// release of a removed machine has failed.
pub(crate) fn is_retiring(machine: &Member) -> bool {
    machine.retiring_from.is_some()
        || machine.broken_reason.is_some() && RELEASE_STATUSES.contains(&machine.status)
        || machine.removed.is_set() && has_failed_release(machine)
}

/// Whether a member must not count as available until its `after_deploy` hook has run again.
pub(crate) fn is_rejoining(machine: &Member) -> bool {
    machine.has_cancelled_release && !machine.leaving.is_set() && !machine.locked
}

/// Whether two reads of a machine show the same allocation. It may have been released and allocated again in between.
pub(crate) fn is_same_allocation(before: &Member, now: &Member) -> bool {
    before.node_path == now.node_path && before.created == now.created && before.owner == now.owner
}

/// Whether the machine has or is about to have an installed system that a release would destroy.
pub(crate) fn is_in_use(machine: &Member) -> bool {
    !matches!(
        machine.status,
        NodeStatus::Ready | NodeStatus::Allocated | NodeStatus::FailedDeployment
    )
}

/// Whether a deployed machine runs a different image, which can happen if controllers with different documents deploy
/// it at once. MAAS does not know the image of a machine that was marked fixed.
pub(crate) fn runs_other_image(machine: &Member, image: &str) -> bool {
    let series = image.rsplit('/').next().unwrap_or(image);
    let found = &machine.distro_series;
    machine.status == NodeStatus::Deployed && !found.is_empty() && found != series
}

/// Returns the engine's name for a machine's node. It is unique even with concurrent controllers.
pub(crate) fn node_name(pool: &str, system_id: &str) -> String {
    format!("{pool}-{system_id}")
}

/// Returns the system ID in a [`node_name`].
pub(crate) fn system_id_in_node_name<'a>(pool: &str, node: &'a str) -> Option<&'a str> {
    let id = node.strip_prefix(&node_name(pool, ""))?;
    id.chars().all(char::is_alphanumeric).then_some(id)
}

/// Renames nodes to which two controllers gave the same name. The machine that was allocated first keeps it.
pub(crate) fn deduplicate_node_names(machines: &[Member], owners: &mut BTreeMap<String, Owner>) {
    let mut order: Vec<&Member> = machines.iter().collect();
    order.sort_by_key(|machine| {
        let since = machine.created.at_ms();
        (since, &machine.system_id)
    });
    let mut names = BTreeSet::new();
    for machine in order {
        if let Some(owner) = owners.get_mut(&machine.system_id)
            && let (Some(pool), Some(node)) = (&owner.pool, &mut owner.node)
            && !names.insert(node.clone())
        {
            *node = node_name(pool, &machine.system_id);
            names.insert(node.clone());
        }
    }
}

/// Returns the annotated owner, or an owner without a pool if the machine has only the agent name.
pub(crate) fn annotated_owner(name: &str, machine: &Member) -> Owner {
    machine.assignment.clone().unwrap_or_else(|| Owner {
        cluster: name.to_owned(),
        pool: None,
        node: None,
    })
}

/// Whether a machine is no member, whatever its agent name, tags and annotations say.
///
/// A Broken machine may keep all of these. It becomes a member again if MAAS restores the status Deployed when it is
/// marked fixed.
pub(crate) fn has_left_pool(machine: &Member) -> bool {
    matches!(
        machine.status,
        NodeStatus::New | NodeStatus::Ready | NodeStatus::Broken
    )
}

pub(crate) fn is_modifiable_and_staying_in_pool(machine: &Member) -> bool {
    let is_allocated = matches!(
        machine.status,
        NodeStatus::Allocated | NodeStatus::Deploying | NodeStatus::Deployed
    );
    is_allocated && !machine.locked && !machine.leaving.is_set() && !machine.removed.is_set()
}

/// Checks that none of these machines is locked.
///
/// # Errors
/// [`Forbidden`](ErrorKind::Forbidden) names the locked machines. `failure` says what cannot be done.
pub(crate) fn check_unlocked<'a>(
    machines: impl IntoIterator<Item = &'a Member>,
    failure: &str,
) -> Result<(), Error> {
    let locked = machines.into_iter().filter(|machine| machine.locked);
    let locked = locked.map(|machine| (&*machine.hostname, &*machine.system_id));
    reject_locked_machines(locked, failure)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn lock_error_lists_only_the_locked_machines() {
        let machines = [("node01", false), ("node02", true)].map(|(hostname, locked)| {
            let id = format!("id-of-{hostname}");
            let fields = json!({"system_id": id, "hostname": hostname, "locked": locked});
            Member::parse(
                serde_json::from_value::<maas_client::Machine>(fields).unwrap(),
                Default::default(),
            )
        });
        let error = check_unlocked(&machines, "cannot pause").unwrap_err();
        assert_eq!(error.message(), "cannot pause: node02 is locked in MAAS");
        assert_eq!(
            error.hint().unwrap(),
            "unlock with `maas <profile> machine unlock id-of-node02`"
        );
        assert!(check_unlocked(&machines[..1], "").is_ok());
    }
}
