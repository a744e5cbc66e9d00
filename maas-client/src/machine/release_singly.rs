//! A release of several machines with options that the bulk release of MAAS does not read.

use std::collections::BTreeSet;

use futures_util::future::join_all;
use sdk_transport::{Error, ErrorKind};
use serde_json::json;

use super::{Machine, Machines, NodeStatus, ReleaseOptions};
use crate::ignored_options::by_state::check_erasure;

/// The statuses from which MAAS starts a release.
const RELEASABLE_STATUSES: &[NodeStatus] = &[
    NodeStatus::Allocated,
    NodeStatus::Reserved,
    NodeStatus::Broken,
    NodeStatus::Deploying,
    NodeStatus::Deployed,
    NodeStatus::FailedDeployment,
    NodeStatus::FailedDiskErasing,
    NodeStatus::FailedReleasing,
];

/// Whether the options need more than the bulk release, which reads only `comment`.
pub(super) fn is_required(options: &ReleaseOptions) -> bool {
    let ReleaseOptions {
        comment: _,
        wait: _,
        erase,
        secure_erase,
        quick_erase,
        force,
        scripts,
        extra,
    } = options;
    let has_flag = [*erase, *secure_erase, *quick_erase, *force].contains(&Some(true));
    let has_scripts = scripts
        .as_ref()
        .is_some_and(|names| !names.to_string().is_empty());
    has_flag || has_scripts || !extra.is_empty()
}

/// Checks all machines, and then starts each release. Returns the system IDs of the machines that were not Ready.
pub(super) async fn release(
    api: &Machines,
    names: &[String],
    options: &ReleaseOptions,
) -> Result<Vec<String>, Error> {
    let machines = get_distinct(api, names).await?;
    check_releasable(&machines)?;

    let begin = ReleaseOptions {
        wait: None,
        ..options.clone()
    };
    let erases = [options.erase, options.quick_erase, options.secure_erase].contains(&Some(true));
    if erases {
        machines.iter().try_for_each(check_erasure)?;
    }

    let client = api.client.trusting_state();
    let mut released: Vec<&Machine> = Vec::new();
    for machine in machines.iter().filter(|it| it.status != NodeStatus::Ready) {
        let handle = client.machine(&machine.system_id);
        if let Err(error) = handle.release(&begin).await {
            return Err(with_progress(error, machine, &released));
        }
        released.push(machine);
    }
    Ok(system_ids(&released))
}

/// Gets each machine once. Unlike a list, these requests tell another user's machine from an unknown machine.
async fn get_distinct(api: &Machines, names: &[String]) -> Result<Vec<Machine>, Error> {
    let requests: Vec<_> = names.iter().map(|name| api.get(name)).collect();
    let responses = join_all(requests).await;

    let mut machines = Vec::new();
    let mut unknown = Vec::new();
    for (name, response) in names.iter().zip(responses) {
        match response {
            Ok(machine) => machines.push(machine),
            Err(error) if error.kind() == ErrorKind::NotFound => unknown.push(name.as_str()),
            Err(error) => return Err(error.with_evidence("machine", name.clone())),
        }
    }
    if !unknown.is_empty() {
        let message = format!("cannot release {}: not found", unknown.join(", "));
        return Err(Error::new(ErrorKind::BadRequest, message));
    }

    let mut seen = BTreeSet::new();
    machines.retain(|machine| seen.insert(machine.system_id.clone()));
    Ok(machines)
}

/// Applies the checks of the bulk release, with its error kinds.
fn check_releasable(machines: &[Machine]) -> Result<(), Error> {
    let mut locked = Vec::new();
    let mut conflicting = Vec::new();
    for machine in machines {
        let status = machine.status;
        if machine.locked {
            locked.push(format!("{} is locked", machine.hostname));
        } else if status != NodeStatus::Ready && !RELEASABLE_STATUSES.contains(&status) {
            conflicting.push(format!("{} is {}", machine.hostname, status.label()));
        }
    }

    for (kind, problems) in [
        (ErrorKind::Forbidden, locked),
        (ErrorKind::StateConflict, conflicting),
    ] {
        if !problems.is_empty() {
            let message = format!("no machine was released: {}", problems.join(", "));
            return Err(Error::new(kind, message));
        }
    }
    Ok(())
}

fn with_progress(error: Error, failed: &Machine, released: &[&Machine]) -> Error {
    let error = error
        .with_evidence("machine", failed.hostname.clone())
        .with_details(json!({ "failed": failed.system_id, "released": system_ids(released) }));
    if released.is_empty() {
        return error;
    }

    let hostnames: Vec<_> = released
        .iter()
        .map(|machine| machine.hostname.as_str())
        .collect();
    error
        .with_evidence("already released", hostnames.join(", "))
        .with_retryable(false)
}

fn system_ids(machines: &[&Machine]) -> Vec<String> {
    machines
        .iter()
        .map(|machine| machine.system_id.clone())
        .collect()
}
