//! Keeps a replaced node's machine from being allocated again.
//!
//! A cluster's provider releases even a Broken machine, and selects machines by resource pool. So the machine waits for
//! its release in a temporary resource pool, is marked Broken there, and then returns to its own. The description of the
//! temporary pool holds what a repeated command needs.

use std::collections::BTreeSet;

use lifecycle_core::{ClusterSpec, Code, Machine, MachineStatus};
use maas_client::{Client, CreateResourcePool, MachineUpdate, NodeStatus};
use sdk_transport::{Error, ErrorKind, Suggestion, message};
use serde::{Deserialize, Serialize};

use super::temporary_pool::{POOL_PREFIX, temporary_pool};
use crate::gate::Permit;
use crate::inventory::sent_constraints::machines_matching_sent_constraints;
use crate::inventory::visibility::USE_ADMINISTRATORS_KEY;
use crate::problem::{ignore_error_kinds, none_if_not_found};
use crate::warning_codes::{NOT_KEPT_OUT, RELEASE_UNVERIFIED};
use crate::{ObservedNode, Problem};

pub(super) fn not_kept_out_warning(hostname: &str, cause: &str) -> Problem {
    let message = format!("{hostname} is not kept out, because {cause}");
    let hint = message![
        "if it runs a node, replace that with ",
        Suggestion::Option("keep_out"),
        "; otherwise mark it Broken in MAAS"
    ];
    Problem::warning(NOT_KEPT_OUT, message).hint(hint)
}

/// Returns what the nodes lack for their machines to be kept out.
pub(super) fn check_prerequisites(
    nodes: &[&ObservedNode],
    spec: &ClusterSpec,
    machines: &[Machine],
    is_administrator: bool,
) -> Vec<Problem> {
    let option = || Suggestion::Option("keep_out");
    let mut problems = Vec::new();
    if !is_administrator {
        let message =
            "cannot keep a machine out: this MAAS API key cannot move it to another resource pool";
        let error = Error::new(ErrorKind::Forbidden, message);
        problems.push(Problem::from_error(
            &error.with_hint(USE_ADMINISTRATORS_KEY),
        ));
    }

    let mut taken = BTreeSet::new();
    for pool in spec.pools() {
        let name = &pool.id;
        // The successor of a leaving node may already have its machine.
        let needed = nodes
            .iter()
            .filter(|node| node.pool == *name && !node.is_deleting())
            .count();
        let matching = machines_matching_sent_constraints(pool, machines);
        let free = matching.filter(|machine| machine.status == MachineStatus::Ready);
        let found = free
            .filter(|machine| taken.insert(&machine.system_id))
            .take(needed)
            .count();

        if needed > 0 && pool.resource_pool.is_empty() {
            let message = format!(
                "cannot keep a machine out of pool \"{name}\": it allocates from every resource pool"
            );
            let hint = message![
                "set the pool's `machines.resource_pool`, or omit ",
                option()
            ];
            problems.push(Problem::new(Code::Unsupported, "", message).hint(hint));
        } else if found < needed {
            let message = format!(
                "not enough spare machines for pool \"{name}\": need {needed}, found {found}"
            );
            let hint = message![
                "add a matching machine, or omit ",
                option(),
                " to allow the same machine again"
            ];
            problems.push(Problem::new(Code::Capacity, "", message).hint(hint));
        }
    }
    problems
}

/// A machine in its temporary resource pool.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Exclusion {
    pub(super) system_id: String,
    pub(super) hostname: String,
    /// The UID of the cluster and the key of the request.
    pub(super) request: (String, String),
    /// The machine's own resource pool.
    pub(super) resource_pool: String,
    reason: String,
}

/// How far an exclusion has come.
pub(super) enum Outcome {
    /// MAAS is still releasing the machine, which has this status.
    Pending(String),
    MarkedBroken,
    /// The machine no longer exists.
    Deleted,
    /// The machine stays in the temporary resource pool, and has this status.
    Stuck(String),
}

impl Exclusion {
    /// Moves a machine to its temporary resource pool. Continues what an interrupted run has begun.
    pub(super) async fn begin(
        maas: &Client,
        system_id: &str,
        request: (String, String),
        reason: &str,
    ) -> Result<Self, Error> {
        let machine = maas.machine(system_id).get().await?;
        let own_pool = machine
            .pool
            .map_or_else(|| "default".to_owned(), |pool| pool.name);
        let earlier = Self::list_all(maas)
            .await?
            .into_iter()
            .find(|it| it.system_id == system_id);
        let is_moved = own_pool.starts_with(POOL_PREFIX);
        let exclusion = Self {
            system_id: system_id.to_owned(),
            hostname: machine.hostname,
            request,
            resource_pool: earlier
                .filter(|_| is_moved)
                .map_or(own_pool, |earlier| earlier.resource_pool),
            reason: reason.to_owned(),
        };

        let (pools, name) = (maas.resource_pools(), exclusion.temporary_pool());
        let description = serde_json::json!(exclusion).to_string();
        match none_if_not_found(pools.get(&*name).await)? {
            Some(pool) if pool.description == description => {}
            Some(pool) => {
                let update = maas_client::UpdateResourcePool::new().description(description);
                pools.update(pool.id, &update).await?;
            }
            None => {
                let options = CreateResourcePool::new().description(description);
                pools.create(&name, &options).await?;
            }
        }
        if !is_moved {
            maas.machine(system_id)
                .update(&MachineUpdate::new().pool(name))
                .await?;
        }
        Ok(exclusion)
    }

    /// Like [`Self::begin`], for a machine whose node has already gone.
    ///
    /// Returns `Ok(None)` if the machine is out of service, and the cause if it is too late to keep it out.
    pub(super) async fn catch_up(
        maas: &Client,
        system_id: &str,
        request: (String, String),
        reason: &str,
        earlier: Option<&Self>,
    ) -> Result<Result<Option<Self>, String>, Error> {
        let Some(machine) = none_if_not_found(maas.machine(system_id).get().await)? else {
            return Ok(Ok(earlier.cloned()));
        };
        let is_parked = machine
            .pool
            .is_some_and(|it| it.name == temporary_pool(system_id));
        match machine.status {
            _ if is_parked && earlier.is_some() => Ok(Ok(earlier.cloned())),
            NodeStatus::Broken => Ok(Ok(earlier.cloned())),
            NodeStatus::Allocated | NodeStatus::Deploying | NodeStatus::Deployed => {
                if let Some(earlier) = earlier {
                    earlier.end(maas).await?;
                }
                Ok(Err(format!("it is {} again", machine.status_name)))
            }
            _ => Ok(Ok(Some(
                Self::begin(maas, system_id, request, reason).await?,
            ))),
        }
    }

    /// Lists the exclusions that the requests for a cluster have left.
    pub(super) async fn list_for_cluster(maas: &Client, uid: &str) -> Result<Vec<Self>, Error> {
        let mut exclusions = Self::list_all(maas).await?;
        exclusions.retain(|exclusion| exclusion.request.0 == uid);
        Ok(exclusions)
    }

    async fn list_all(maas: &Client) -> Result<Vec<Self>, Error> {
        let pools = maas.resource_pools().list().await?.complete()?;
        let temporary = pools
            .iter()
            .filter(|pool| pool.name.starts_with(POOL_PREFIX));
        Ok(temporary
            .filter_map(|pool| serde_json::from_str(&pool.description).ok())
            .collect())
    }

    fn temporary_pool(&self) -> String {
        temporary_pool(&self.system_id)
    }

    pub(super) fn describe_place(&self) -> String {
        format!(
            "{} stays in resource pool \"{}\"",
            self.hostname,
            self.temporary_pool()
        )
    }

    /// Marks the machine Broken and returns it to its resource pool, if MAAS has released it.
    pub(super) async fn try_finish(&self, maas: &Client, permit: Permit) -> Result<Outcome, Error> {
        let handle = maas.machine(&self.system_id);
        let user = maas.whoami().await?.username;
        let Some(mut machine) = none_if_not_found(handle.get().await)? else {
            self.end(maas).await?;
            return Ok(Outcome::Deleted);
        };
        if machine.status == NodeStatus::Ready {
            // Another user may be faster.
            let reserved = permit.reserve_released_machine(maas, &self.system_id).await;
            ignore_error_kinds(&[ErrorKind::NoMatchingMachine], reserved)?;
            machine = handle.get().await?;
        }

        let is_ours = machine.owner.as_ref().is_none_or(|owner| *owner == user);
        match machine.status {
            NodeStatus::Allocated if is_ours => {
                permit
                    .mark_reserved_machine_broken(&handle, &self.reason)
                    .await?;
            }
            NodeStatus::Broken if is_ours => {}
            NodeStatus::Releasing | NodeStatus::DiskErasing => {
                return Ok(Outcome::Pending(machine.status_name));
            }
            _ => return Ok(Outcome::Stuck(machine.status_name)),
        }
        self.end(maas).await?;
        Ok(Outcome::MarkedBroken)
    }

    /// Returns the machine to its resource pool, unless a user has moved it elsewhere, and deletes the temporary one.
    pub(super) async fn end(&self, maas: &Client) -> Result<(), Error> {
        let (handle, name) = (maas.machine(&self.system_id), self.temporary_pool());
        let machine = none_if_not_found(handle.get().await)?;
        if machine
            .and_then(|machine| machine.pool)
            .is_some_and(|pool| pool.name == name)
        {
            handle
                .update(&MachineUpdate::new().pool(&*self.resource_pool))
                .await?;
        }

        let pools = maas.resource_pools();
        if let Some(pool) = none_if_not_found(pools.get(&*name).await)? {
            pools.delete(pool.id).await?;
        }
        Ok(())
    }

    pub(super) fn stuck_warning(&self, status: &str) -> Problem {
        let place = self.describe_place();
        let message = format!("{place} and is not marked Broken, because it is not free");
        Problem::warning(RELEASE_UNVERIFIED, message).with_evidence("MAAS status", status)
    }
}
