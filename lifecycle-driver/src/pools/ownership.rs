//! Which machines the caller may manage.
//!
//! Any MAAS user can give their own machines the agent name and annotations of another user's machine pools. Those only claim membership:
//! a machine is a member if the caller's MAAS user also owns it.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use maas_client::{Client, Event, Machine};
use sdk_transport::{Error, ErrorKind};

use super::codes::OTHER_USER;
use crate::Problem;

/// Looks up the MAAS user of an API key. Clones share the cached username.
#[derive(Clone, Debug)]
pub(super) struct Identity {
    maas: Client,
    cached: Arc<Mutex<Caller>>,
}

/// The MAAS user whose API key the driver uses.
#[derive(Clone, Debug, Default)]
pub(super) struct Caller {
    /// `None` until it has been looked up.
    username: Option<String>,
}

impl Caller {
    /// Whether the caller owns this machine. Every membership decision uses this function.
    pub(super) fn owns(&self, machine: &Machine) -> bool {
        machine.owner.is_some() && machine.owner == self.username
    }
}

impl Identity {
    pub(super) fn new(maas: Client) -> Self {
        Self {
            maas,
            cached: Arc::default(),
        }
    }

    /// Returns the caller, for checking these machines.
    ///
    /// The cached username is used only if it owns all of them. Otherwise MAAS is asked again, because a user can be renamed during a watch.
    pub(super) async fn caller(&self, machines: &[Machine]) -> Result<Caller, Error> {
        let cached = self.cached();
        if machines.iter().all(|machine| cached.owns(machine)) {
            return Ok(cached);
        }
        self.look_up().await
    }

    /// Whether the caller owns this machine.
    pub(super) async fn owns(&self, machine: &Machine) -> Result<bool, Error> {
        let caller = self.caller(std::slice::from_ref(machine)).await?;
        Ok(caller.owns(machine))
    }

    /// Whether the caller caused this event. Comments in other users' events must not be trusted.
    pub(super) async fn caused(&self, event: &Event) -> Result<bool, Error> {
        let is_author = |caller: Caller| caller.username.as_ref() == Some(&event.username);
        Ok(is_author(self.cached()) || is_author(self.look_up().await?))
    }

    fn cached(&self) -> Caller {
        let cached = self.cached.lock();
        cached.unwrap_or_else(PoisonError::into_inner).clone()
    }

    async fn look_up(&self) -> Result<Caller, Error> {
        let username = Some(self.maas.whoami().await?.username);
        let caller = Caller { username };
        *self.cached.lock().unwrap_or_else(PoisonError::into_inner) = caller.clone();
        Ok(caller)
    }
}

/// Machines that claim membership but belong to other MAAS users.
#[derive(Clone, Debug, Default)]
pub(super) struct ForeignMachines {
    by_system_id: BTreeMap<String, Machine>,
}

impl ForeignMachines {
    pub(super) fn insert(&mut self, machine: Machine) {
        if machine.owner.is_some() {
            self.by_system_id.insert(machine.system_id.clone(), machine);
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.by_system_id.is_empty()
    }

    pub(super) fn machines(&self) -> impl Iterator<Item = &Machine> {
        self.by_system_id.values()
    }

    /// The sorted hostnames, by owner.
    fn by_owner(&self) -> BTreeMap<&str, Vec<&str>> {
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
    pub(super) fn warnings(&self, name: &str) -> Vec<Problem> {
        let warnings = self.by_owner().into_iter().map(|(owner, hostnames)| {
            let message = format!(
                "ignoring machines of the MAAS user {owner} that are annotated as members of {name}"
            );
            let hint = format!(
                "this API key does not manage {}; ask {owner} to use another name for their machine pools",
                hostnames.join(", ")
            );
            Problem::warning(OTHER_USER, message).hint(hint)
        });
        warnings.collect()
    }

    /// The error for a caller who owns none of the machines. `consequence` says what is not done.
    pub(super) fn refusal(&self, consequence: &str) -> Error {
        let (mut reasons, mut hints) = (Vec::new(), Vec::new());
        for (owner, hostnames) in self.by_owner() {
            let verb = match hostnames.len() {
                1 => "belongs",
                _ => "belong",
            };
            reasons.push(format!(
                "{} {verb} to {owner} in MAAS",
                hostnames.join(", ")
            ));
            hints.push(format!("use the API key of {owner}"));
        }
        let message = format!("{}: {consequence}", reasons.join(", and "));
        Error::new(ErrorKind::Forbidden, message).with_hint(hints.join(", or "))
    }
}
