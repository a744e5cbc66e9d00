//! Fault injection that fails the test if the fault never fires.
//!
//! Without this check, a changed URL would turn a test of error handling into an ordinary success test.

use std::thread;

use testbed::maas::MachineChange;
use testbed::{Fault, Faults, Testbed};
use tokio::sync::broadcast::Receiver;
use tokio::sync::broadcast::error::TryRecvError;

/// An active request fault. Dropping the guard removes the fault, and panics if it never fired.
#[must_use = "dropping the guard removes the fault"]
pub(crate) struct FaultGuard {
    faults: Faults,
    id: u64,
}

pub(crate) fn inject_fault(testbed: &Testbed, fault: Fault) -> FaultGuard {
    let faults = testbed.faults();
    let id = faults.inject(fault);
    FaultGuard { faults, id }
}

impl Drop for FaultGuard {
    fn drop(&mut self) {
        if thread::panicking() {
            return;
        }
        let mut active = self.faults.list().into_iter();
        let injected = active.find(|fault| fault.id == self.id).unwrap();
        self.faults.cancel(self.id);
        assert!(injected.happened > 0, "the fault never fired: {injected:?}");
    }
}

/// A scheduled deployment failure. Dropping the guard panics if the machine never reached `Failed deployment`.
#[must_use = "dropping the guard checks that the deployment has failed"]
pub(crate) struct DeployFailureGuard {
    changes: Receiver<MachineChange>,
    system_id: String,
}

pub(crate) fn fail_next_deploy(testbed: &Testbed, hostname: &str) -> DeployFailureGuard {
    let region = testbed.region();
    region.fail_next_deploy(hostname, "a cable was loose");
    DeployFailureGuard {
        changes: region.subscribe(),
        system_id: region.machine_named(hostname).unwrap().system_id,
    }
}

impl Drop for DeployFailureGuard {
    fn drop(&mut self) {
        while !thread::panicking() {
            match self.changes.try_recv() {
                Ok(change)
                    if change.system_id == self.system_id && change.to == "Failed deployment" =>
                {
                    return;
                }
                Ok(_) | Err(TryRecvError::Lagged(_)) => {}
                Err(error) => panic!("no deployment of {} failed: {error}", self.system_id),
            }
        }
    }
}

/// Answers every matching request as Palette does for a missing permission.
pub(crate) fn forbid(method: &str, path: &str) -> Fault {
    let body =
        serde_json::json!({"code": "AccessDenied", "message": "the user lacks the permission"});
    let response = testbed::FaultKind::Status {
        status: 403,
        retry_after: None,
        body: Some(body.to_string()),
    };
    Fault::new(method, path, response).times(1000)
}
