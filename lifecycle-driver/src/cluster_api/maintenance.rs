//! What stands against giving a server back. Cluster API knows neither of maintenance nor of the guests of a VM host.

use std::collections::BTreeSet;

use lifecycle_core::spec::ClusterDocument;
use sdk_transport::Error;

use super::ClusterApiDriver;
use super::observed::{Observed, pool_of};
use super::stages::Work;
use crate::inventory::vm_hosts::Guests;
use crate::inventory::{IN_MAINTENANCE, list_ids_in_maintenance, reject_machines_in_maintenance};
use crate::status::count;
use crate::{Change, Problem};

impl ClusterApiDriver {
    /// Whether nobody works on one of these machines, which are about to be given back; `then` is what cannot be otherwise.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) with their host names; those of the client.
    pub(super) async fn check_maintenance(
        &self,
        seen: &Observed,
        system_ids: &BTreeSet<&str>,
        then: &str,
    ) -> Result<(), Error> {
        if system_ids.is_empty() {
            return Ok(());
        }
        let worked_on = list_ids_in_maintenance(&self.maas, &self.policy).await?;
        let machines = seen.maas_machines.iter().filter(|machine| {
            let id = machine.text("/spec/systemID");
            system_ids.contains(id) && worked_on.contains(id)
        });
        let hostnames = machines.map(|machine| machine.text("/status/hostname"));
        reject_machines_in_maintenance(hostnames.collect(), then)
    }

    /// What is to be said of the servers that would go with a change, or might: somebody works on one, or virtual machines run on it.
    ///
    /// # Errors
    /// Those of the client.
    pub(super) async fn of_servers_that_go(
        &self,
        document: &ClusterDocument,
        work: &Work,
    ) -> Result<Vec<Problem>, Error> {
        let seen = &work.seen;
        let shrinking = shrinking(document, work);
        let (mut going, mut leaving) = (BTreeSet::new(), BTreeSet::new());
        for machine in &seen.machines {
            let is_named = work.leaving.iter().any(|it| it.machine == machine.name());
            let leaves = is_named || shrinking.contains(pool_of(machine));
            let goes = leaves || work.replaces(&seen.node(machine));
            let id = seen.maas_machine(machine).filter(|_| goes);
            let id = id.map(|of_maas| of_maas.text("/spec/systemID"));
            going.extend(id);
            leaving.extend(id.filter(|_| leaves || !document.vm_hosts));
        }
        let then = "Cluster API would give it back";
        let worked_on = match self.check_maintenance(seen, &going, then).await {
            Err(error) if error.code() == IN_MAINTENANCE => Some(Problem::from_error(&error)),
            checked => checked.map(|()| None)?,
        };
        let guests = Guests::list(&self.maas, &going).await?;
        let guests = guests.check_change(leaving, going);
        Ok(worked_on.into_iter().chain(guests).collect())
    }
}

/// The pools from which Cluster API removes machines of its own choice: those that go, and those that get smaller by more than the document names.
fn shrinking<'w>(document: &'w ClusterDocument, work: &'w Work) -> BTreeSet<&'w str> {
    let removed = work.changes.iter().filter_map(|change| match change {
        Change::RemovedPool { pool, .. } => Some(&**pool),
        _ => None,
    });
    let smaller = document.workers.iter().filter(|pool| {
        let now = work.seen.deployments.iter();
        let now = now.filter(|it| pool_of(it) == pool.name);
        let now: u32 = now.filter_map(|it| it.number("/spec/replicas")).sum();
        let named = work.leaving.iter().filter(|it| it.pool == pool.name);
        // Where an autoscaler decides, the size is where the pool began.
        pool.max_size.is_none() && now.saturating_sub(pool.size) > count(named)
    });
    removed.chain(smaller.map(|pool| &*pool.name)).collect()
}
