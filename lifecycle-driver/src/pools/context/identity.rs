//! The MAAS user whose API key the driver uses.

use std::borrow::Borrow;
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, PoisonError};

use maas_client::{Client, Event, Machine};
use sdk_transport::Error;

/// Looks up the MAAS user of an API key. Clones share the cached username.
#[derive(Clone, Debug)]
pub(crate) struct Identity {
    maas: Client,
    cached: Arc<Mutex<Caller>>,
    /// The names of the MAAS files that the user did not have when they were last read.
    absent_files: Arc<Mutex<BTreeSet<String>>>,
}

impl Identity {
    pub(crate) fn new(maas: Client) -> Self {
        Self {
            maas,
            cached: Arc::default(),
            absent_files: Arc::default(),
        }
    }

    /// Returns the caller, for checking these machines.
    ///
    /// The cached username is used only if it owns all of them. Otherwise MAAS is asked again, because a user can be
    /// renamed during a watch.
    pub(crate) async fn resolve_caller(
        &self,
        machines: &[impl Borrow<Machine>],
    ) -> Result<Caller, Error> {
        let cached = self.cached_caller();
        if machines.iter().all(|machine| cached.owns(machine.borrow())) {
            return Ok(cached);
        }
        self.fetch_caller().await
    }

    pub(crate) async fn owns(&self, machine: &Machine) -> Result<bool, Error> {
        let caller = self.resolve_caller(std::slice::from_ref(machine)).await?;
        Ok(caller.owns(machine))
    }

    /// Whether the caller caused this event. Comments in other users' events must not be trusted.
    pub(crate) async fn is_event_author(&self, event: &Event) -> Result<bool, Error> {
        let is_author = |caller: Caller| caller.username.as_ref() == Some(&event.username);
        Ok(is_author(self.cached_caller()) || is_author(self.fetch_caller().await?))
    }

    pub(crate) async fn username(&self) -> Result<String, Error> {
        match self.cached_caller().username {
            Some(username) => Ok(username),
            None => Ok(self.fetch_caller().await?.username.unwrap_or_default()),
        }
    }

    /// Whether a file need not be read again. An administrator's commands create tags instead of files.
    pub(crate) fn is_file_absent(&self, filename: &str) -> bool {
        let absent = self
            .absent_files
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        self.cached_caller().is_superuser && absent.contains(filename)
    }

    pub(crate) fn record_file(&self, filename: String, exists: bool) {
        let mut absent = self
            .absent_files
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        if exists {
            absent.remove(&filename);
        } else {
            absent.insert(filename);
        }
    }

    fn cached_caller(&self) -> Caller {
        let cached = self.cached.lock();
        cached.unwrap_or_else(PoisonError::into_inner).clone()
    }

    async fn fetch_caller(&self) -> Result<Caller, Error> {
        let user = self.maas.whoami().await?;
        let caller = Caller {
            username: Some(user.username),
            is_superuser: user.is_superuser,
        };
        *self.cached.lock().unwrap_or_else(PoisonError::into_inner) = caller.clone();
        Ok(caller)
    }
}

/// The MAAS user whose API key the driver uses.
#[derive(Clone, Debug, Default)]
pub(crate) struct Caller {
    /// `None` until it has been looked up.
    username: Option<String>,
    is_superuser: bool,
}

impl Caller {
    /// Whether the caller owns this machine. Every membership decision uses this function.
    pub(crate) fn owns(&self, machine: &Machine) -> bool {
        machine.owner.is_some() && machine.owner == self.username
    }
}
