//! Reports the machines that a call has allocated, if the call fails or its future is dropped.

use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use sdk_transport::Error;
use serde_json::{Value, json};

use super::{Diagnosis, Machine};
use crate::Client;

/// The machines that one call holds. Dropping it before the call has reported them logs a warning.
pub(super) struct HeldMachines {
    client: Client,
    /// By system ID.
    hostnames: Mutex<BTreeMap<String, String>>,
}

impl HeldMachines {
    pub(super) fn new(client: &Client) -> Self {
        Self {
            client: client.clone(),
            hostnames: Mutex::default(),
        }
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<String, String>> {
        self.hostnames
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
    }

    fn take(&self) -> BTreeMap<String, String> {
        std::mem::take(&mut self.lock())
    }

    pub(super) fn add(&self, machine: &Machine) {
        self.client.track_pending_cleanup(machine);
        self.lock()
            .insert(machine.system_id.clone(), machine.hostname.clone());
    }

    pub(super) fn remove(&self, machine: &Machine) {
        self.client.clear_pending_cleanup(machine);
        self.lock().remove(&machine.system_id);
    }

    /// Makes the caller responsible for the machines.
    pub(super) fn hand_over(&self) {
        self.lock().clear();
    }

    /// Ends the call. The details of its error list the machines under `allocated`.
    pub(super) fn finish<T>(&self, result: Result<T, Error>) -> Result<T, Error> {
        let machines = self.take().into_iter();
        result.map_err(|error| {
            let details = error.details().and_then(Value::as_object);
            let mut details = details.cloned().unwrap_or_default();
            let machines =
                machines.map(|(id, hostname)| json!({"system_id": id, "hostname": hostname}));
            details.insert("allocated".to_owned(), machines.collect());
            error.with_details(Value::Object(details))
        })
    }

    /// Ends a call whose error details are a list of its attempts. Each attempt says whether it is still `allocated`.
    pub(super) fn finish_attempts(&self, mut attempts: Vec<Diagnosis>, error: Error) -> Error {
        let held = self.take();
        for (system_id, hostname) in held.clone() {
            if attempts
                .iter()
                .all(|attempt| attempt.system_id != system_id)
            {
                let reason = error.message().to_owned();
                attempts.push(Diagnosis {
                    system_id,
                    hostname,
                    reason,
                    ..Diagnosis::default()
                });
            }
        }
        if attempts.is_empty() {
            return error;
        }

        let entries = attempts.iter().map(|attempt| {
            let mut entry = json!(attempt);
            entry["allocated"] = held.contains_key(&attempt.system_id).into();
            entry
        });
        error.with_details(entries.collect::<Value>())
    }
}

impl Drop for HeldMachines {
    fn drop(&mut self) {
        let machines: Vec<_> = self
            .take()
            .iter()
            .map(|(id, hostname)| format!("{hostname} ({id})"))
            .collect();
        if !machines.is_empty() {
            sdk_transport::warning::log(&format!(
                "the call was dropped; release these machines if you do not need them: {}",
                machines.join(", ")
            ));
        }
    }
}
