//! Machines in maintenance. Palette knows of none: it may take the free ones, and gives those back whose nodes go.

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Code, Machine, MachineStatus};
use sdk_transport::Error;

use super::Driver;
use crate::Problem;
use crate::inventory::{list_ids_in_maintenance, reject_machines_in_maintenance};
use crate::preflight::maas::pool_paths;
use crate::status::Look;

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
        let worked_on = list_ids_in_maintenance(&self.maas, &self.policy).await?;
        let held = look
            .unreleased_machines()
            .filter(|it| worked_on.contains(&it.system_id));
        reject_machines_in_maintenance(held.map(|machine| &*machine.hostname).collect(), then)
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
