//! The machines that no operation may take down or allocate: those in maintenance, locked or reserved.

use std::collections::BTreeSet;

use lifecycle_core::arg;
use sdk_transport::{Error, ErrorKind, Suggestion, message};

use super::effect::Cause;
use super::effect::{Effect, Target};
use crate::inventory::guests::Guests;
use crate::{Problem, Purpose, ResourceKind, Status};

/// The error code for an operation that is rejected because machines are in maintenance.
pub const IN_MAINTENANCE: &str = "E_IN_MAINTENANCE";

/// What MAAS says about the machines that an operation could affect.
#[derive(Clone, Debug, Default)]
pub(crate) struct Protections {
    /// System IDs.
    pub(crate) in_maintenance: BTreeSet<String>,
    /// Whether the tag for maintenance mode exists, so that a hidden machine can have it.
    pub(crate) has_maintenance_tag: bool,
    /// System IDs.
    pub(crate) locked: BTreeSet<String>,
    /// An error for each node pool whose constraints match a machine that is reserved or in maintenance,
    /// with the argument [`arg::POOL`].
    pub(crate) reservations: Vec<Problem>,
    /// Whether MAAS may hide further reserved machines from the API key.
    pub(crate) has_hidden_reservations: bool,
    pub(crate) guests: Guests,
    /// The names of the nodes whose machines are unknown, so that any of them may be protected.
    pub(crate) unknown: BTreeSet<String>,
}

impl Protections {
    /// `in_maintenance` is absent if MAAS has no tag for maintenance mode.
    pub(crate) fn new(in_maintenance: Option<BTreeSet<String>>, status: &Status) -> Self {
        let locked = status.machines.iter().filter(|machine| machine.locked);
        Self {
            has_maintenance_tag: in_maintenance.is_some(),
            in_maintenance: in_maintenance.unwrap_or_default(),
            locked: locked.map(|machine| machine.system_id.clone()).collect(),
            unknown: status.unknown_machines.iter().cloned().collect(),
            ..Self::default()
        }
    }

    /// Returns an error for each rule that the effect breaks.
    pub(crate) fn check(&self, effect: &Effect) -> Vec<Problem> {
        let deletion = describe_refused_deletion(effect);
        let mut problems = Vec::new();

        let in_maintenance = machines_at_risk(effect, &self.in_maintenance);
        let consequence = deletion
            .as_deref()
            .unwrap_or("this change may release machines that are in maintenance");
        let hostnames = in_maintenance.map(|(hostname, _)| hostname).collect();
        if let Err(error) = reject_machines_in_maintenance(hostnames, consequence) {
            problems.push(Problem::from_error(&error));
        }

        let locked = machines_at_risk(effect, &self.locked);
        let failure = deletion
            .as_deref()
            .unwrap_or("cannot replace or remove nodes");
        if let Err(error) = reject_locked_machines(locked, failure) {
            problems.push(Problem::from_error(&error));
        }

        if effect
            .own_takedowns()
            .any(|takedown| takedown.chosen.is_some() && takedown.cause == Cause::Removal)
        {
            let alternative =
                "; in a worker pool, you can also name the nodes to remove in `remove_first`";
            for problem in &mut problems {
                let hint = message![problem.to_message(&problem.hint), alternative];
                *problem = problem.clone().hint(hint);
            }
        }

        let is_allocating = |problem: &&Problem| {
            let pool = problem.args.read(arg::POOL);
            pool.is_some_and(|pool| effect.allocates_for(pool))
        };
        problems.extend(self.reservations.iter().filter(is_allocating).cloned());
        problems
    }
}

impl Guests {
    /// Checks the machines that an effect may take down. In a cluster with `vm_hosts`, a successor takes the guests over.
    pub(crate) fn check_effect(&self, effect: &Effect, has_vm_hosts: bool) -> Option<Problem> {
        let leaving = effect
            .own_takedowns()
            .filter(|takedown| !(has_vm_hosts && takedown.has_successors))
            .flat_map(|takedown| &takedown.machines)
            .filter_map(|machine| machine.system_id.as_deref());
        self.check_vm_host_removal(leaving, effect.system_ids_at_risk())
    }
}

/// Returns the hostname and the system ID of each machine in `system_ids` that the effect may take down.
fn machines_at_risk<'a>(
    effect: &'a Effect,
    system_ids: &'a BTreeSet<String>,
) -> impl Iterator<Item = (&'a str, &'a str)> {
    let select = |machine: &'a Target| {
        let system_id = system_ids.get(machine.system_id.as_ref()?)?;
        Some((machine.hostname.as_str(), system_id.as_str()))
    };
    effect.machines_at_risk().filter_map(select)
}

/// Returns the first clause of an error that stops a deletion, or `None` for any other operation.
fn describe_refused_deletion(effect: &Effect) -> Option<String> {
    let plan = &effect.base;
    if plan.purpose != Purpose::Delete {
        return None;
    }

    Some(match plan.lost.first().map(|resource| resource.kind) {
        Some(ResourceKind::Gateway) => format!("gateway \"{}\" cannot be deleted", plan.name),
        Some(_) => format!("cluster \"{}\" cannot be deleted", plan.name),
        None => "cannot delete the machine pools".to_owned(),
    })
}

/// Fails with [`IN_MAINTENANCE`] unless `hostnames` is empty. `consequence` says what cannot be done.
pub(crate) fn reject_machines_in_maintenance(
    mut hostnames: Vec<&str>,
    consequence: &str,
) -> Result<(), Error> {
    hostnames.sort_unstable();
    if hostnames.is_empty() {
        return Ok(());
    }
    let end = Suggestion::command(["pools", "maintenance", "NODE", "--end"]);
    let hint = format!(
        "when the maintenance is finished, remove the MAAS tag `maintenance` or run `{end}`"
    );
    Err(Error::refused(IN_MAINTENANCE, consequence)
        .with_evidence("in maintenance", hostnames.join(", "))
        .with_hint(hint))
}

/// Fails with `Forbidden` unless `machines` is empty. Each is a hostname and a system ID.
pub(crate) fn reject_locked_machines<'a>(
    machines: impl IntoIterator<Item = (&'a str, &'a str)>,
    failure: &str,
) -> Result<(), Error> {
    let (hostnames, system_ids): (Vec<&str>, Vec<&str>) = machines.into_iter().unzip();
    let are = match hostnames.len() {
        0 => return Ok(()),
        1 => "is",
        _ => "are",
    };

    let message = format!("{failure}: {} {are} locked in MAAS", hostnames.join(", "));
    let mut hint = message!["unlock with "];
    for (index, system_id) in system_ids.iter().enumerate() {
        let unlock = Suggestion::maas("machine", format!("unlock {system_id}"));
        hint = message![hint, if index == 0 { "`" } else { ", `" }, unlock, "`"];
    }
    Err(Error::new(ErrorKind::Forbidden, message).with_hint(hint))
}
