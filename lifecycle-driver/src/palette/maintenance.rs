//! Machines in maintenance. Palette knows of none: it may take the free ones, and gives those back whose nodes go.

use std::collections::BTreeSet;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Code, Machine, MachineStatus};
use sdk_transport::Error;

use super::Driver;
use super::changes::Changes;
use super::clusters::Present;
use super::part::pools;
use crate::Problem;
use crate::look::Look;
use crate::maintenance::{in_maintenance, refusal};
use crate::preflight::maas::pool_paths;

impl Driver {
    /// Whether nobody works on a machine of a cluster, before all of them are given back.
    ///
    /// # Errors
    /// [`Refused`](ErrorKind::Refused) with their host names.
    pub(super) async fn check_maintenance(&self, look: &Look, then: &str) -> Result<(), Error> {
        // Palette goes on with a deletion, whoever refuses to wait for it.
        if look.deletion_started_ms.is_some() || look.abort_started_ms.is_some() {
            return Ok(());
        }
        let worked_on = in_maintenance(&self.maas, &self.policy).await?;
        let held = look.held().filter(|it| worked_on.contains(&it.system_id));
        refusal(held.map(|machine| &*machine.hostname).collect(), then)
    }

    /// Warns of free machines in maintenance that Palette may take for the pools of a document.
    pub(super) fn may_be_taken(
        &self,
        document: &ClusterDocument,
        machines: &[Machine],
    ) -> Vec<Problem> {
        let tag = &self.policy.maintenance_tag;
        let is_free = |machine: &&Machine| machine.status == MachineStatus::Ready;
        let worked_on = machines.iter().filter(is_free);
        let worked_on: Vec<&Machine> = worked_on.filter(|it| it.tags.contains(tag)).collect();
        let plan = document.plan();
        let pools = pool_paths(&plan).into_iter().filter_map(|(path, pool)| {
            // Palette asks MAAS for neither.
            let mut asked = pool.clone();
            (asked.min_disk_gb, asked.arch) = (0, None);
            let fitting = worked_on.iter().filter(|machine| machine.fits(&asked));
            let names: Vec<&str> = fitting.map(|machine| &*machine.hostname).collect();
            let first = names.first()?;
            let message = format!(
                "pool {} may get {}, though in maintenance: Palette chooses among all free machines",
                pool.id,
                names.join(" or ")
            );
            let hint = format!(
                "`palette-maas maas machine mark-broken {first}` keeps it from everybody until `mark-fixed`"
            );
            let place = format!("{path}/machines");
            let problem = Problem::new(Code::WouldWait, place, message).hint(hint);
            Some(problem.arg("pool", pool.id.clone()))
        });
        pools.collect()
    }
}

/// Warns of machines in maintenance whose nodes an update replaces or removes, or may remove.
pub(super) fn would_go(
    changes: &Changes,
    present: &Present,
    document: &ClusterDocument,
    look: &Look,
    worked_on: &BTreeSet<String>,
) -> Option<Problem> {
    let removed = changes.removed();
    let may_go = |pool: &str, hostname: &str| {
        if changes.replaces(pool) || removed.iter().any(|it| it == pool) {
            return true;
        }
        let now = present.pools.iter().find(|it| it.name == pool);
        let wanted = document.workers.iter().find(|it| it.name == pool);
        let both = now.zip(wanted);
        both.is_some_and(|(now, wanted)| pools::may_go(wanted, now.size, hostname))
    };
    let machines = look.held().filter(|it| worked_on.contains(&it.system_id));
    let going = machines.filter(|machine| may_go(&machine.pool, &machine.hostname));
    let hostnames = going.map(|machine| &*machine.hostname).collect();
    let refusal = refusal(hostnames, "Palette would replace it or give it back");
    Some(Problem::of_error(&refusal.err()?).into_warning())
}
