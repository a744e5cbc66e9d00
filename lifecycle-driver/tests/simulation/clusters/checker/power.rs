//! Promises 2 and 4 for the requests that go to MAAS: they concern only our workers, drained and one at a time.

use testbed::palette::{ClusterSummary, NodeSummary};

use super::run::Run;
use super::{Checker, is_in_maintenance};
use crate::checks::{Check, Verdict};
use crate::clusters::documents::Subject;
use crate::exemptions::Exemption;
use crate::requests::{Kind, Write};
use crate::sightings::machine_key;

impl Checker {
    fn is_off(&self, system_id: &str) -> bool {
        self.region
            .machine(system_id)
            .is_some_and(|it| it.power_state == "off")
    }

    fn is_stopped_by_us(&self, system_id: &str) -> bool {
        self.runs
            .values()
            .any(|run| run.stopped.contains(system_id))
    }

    pub(super) fn check_machine_request(
        &self,
        write: &Write,
        clusters: &[ClusterSummary],
    ) -> Vec<Verdict> {
        let machine = write
            .system_id
            .as_ref()
            .and_then(|id| self.region.machine(id));
        let Some(machine) = machine.filter(|_| write.kind.is_disruptive()) else {
            return Vec::new();
        };
        let id = &*machine.system_id;
        let evidence = || format!("{} for {}", self.describe(write), machine.hostname);
        let is_unseen = self.sightings.is_unseen(write, &machine_key(id));
        let mut verdicts = vec![
            Check::ReadBeforeWrite.requires(self.lookups.directly_precede(write, id), evidence),
        ];

        let undoes_shutdown = write.kind == Kind::PowerOn && self.is_stopped_by_us(id);
        for (check, is_protected) in [
            (Check::Locked, machine.locked),
            (Check::Maintenance, is_in_maintenance(&machine)),
        ] {
            verdicts.extend(is_protected.then(|| {
                check
                    .fails(evidence())
                    .unless(undoes_shutdown, Exemption::OwnShutdown)
                    .unless(is_unseen, Exemption::ChangeBeforeRequest)
            }));
        }

        let is_node = |it: &&NodeSummary| it.system_id == id;
        let found = clusters
            .iter()
            .find_map(|cluster| Some((cluster, cluster.nodes.iter().find(is_node)?)));
        let is_foreign = self.neighbours.contains(id)
            || found.is_some_and(|(cluster, node)| {
                !self.is_ours(cluster, Subject::Cluster) || node.is_control_plane
            });
        verdicts.extend(is_foreign.then(|| Check::OtherMachines.fails(evidence())));

        if let Some((cluster, node)) = found.filter(|_| write.kind.takes_down() && !self.is_off(id))
        {
            let is_drained = node.is_cordoned && node.evictable_pods == 0;
            verdicts.extend(
                node.is_ready
                    .then(|| Check::Drained.requires(is_drained, evidence)),
            );
            let mut others = cluster.nodes.iter().map(|it| &it.system_id);
            verdicts.push(Check::MaxParallel.requires(
                !others.any(|it| self.is_stopped_by_us(it) && self.is_off(it)),
                evidence,
            ));
        }
        verdicts
    }

    pub(super) fn check_machines_are_back_on(&self, run: &Run) -> Vec<Verdict> {
        // Palette may have replaced a node meanwhile.
        let nodes = self
            .cluster(Subject::Cluster)
            .map(|it| it.nodes)
            .unwrap_or_default();
        let stopped = nodes
            .iter()
            .filter(|it| run.stopped.contains(&it.system_id));

        let verdicts = stopped
            .filter_map(|it| self.region.machine(&it.system_id))
            .map(|machine| {
                let is_off = machine.status == "Deployed"
                    && machine.power_state == "off"
                    && !self.is_stopped_by_us(&machine.system_id);
                Check::BackOn
                    .requires(!is_off, || {
                        format!("{} is off after {}", machine.hostname, run.step)
                    })
                    .unless(is_in_maintenance(&machine), Exemption::OffInMaintenance)
                    .unless(
                        run.has_met_outage
                            || run.locked.contains(&machine.system_id)
                            || run.lost_bmcs.contains(&machine.system_id),
                        Exemption::Unreachable,
                    )
            });
        verdicts.collect()
    }
}
