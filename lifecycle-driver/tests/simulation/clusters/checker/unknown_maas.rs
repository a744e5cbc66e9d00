//! Promise 2: neither missing MAAS credentials nor hidden machines switch off the protection of machines silently.

use std::collections::BTreeSet;

use testbed::palette::ClusterSummary;

use super::{Checker, Transition};
use crate::checks::Check;
use crate::clusters::steps::{Access, Command};
use crate::differences::entries;
use crate::exemptions::Exemption;
use crate::requests::Write;

fn pool_sizes(cluster: &ClusterSummary) -> Vec<(&String, u64)> {
    let pools = entries(&cluster.settings["pools"]);
    let sizes = pools.filter_map(|(name, pool)| Some((name, pool["size"].as_u64()?)));
    sizes.filter(|(_, size)| *size > 0).collect()
}

impl Checker {
    pub(crate) fn check_server(&self, process: usize, url: &str) {
        let lacks_maas = self
            .runs
            .get(&process)
            .is_some_and(|run| !run.access.has_maas());
        if lacks_maas && url.contains("/MAAS/api/") {
            self.trace
                .record(Check::UnknownMaas.fails(format_args!("#{process} requested {url}")));
        }
    }

    /// A run that has risked machines whose locks its API key cannot see must have said so, and never twice.
    pub(crate) fn check_warnings(&self, process: usize, warnings: &[String]) {
        let run = &self.runs[&process];
        if run.access != Access::OrdinaryUser || run.losses.count() == 0 {
            return;
        }

        let said = Vec::from_iter(warnings.iter().filter(|it| it.contains("W_MAAS_UNCHECKED")));
        let is_said_once = !said.is_empty() && BTreeSet::from_iter(&said).len() == said.len();
        let verdict = Check::UnknownMaas.requires(is_said_once, || {
            format!("#{process} ({}) warned with {said:?}", run.step)
        });
        self.trace.record(verdict.unless(
            matches!(run.command, Command::AcceptUpdates(_)),
            Exemption::ClientCall,
        ));
    }

    /// `transition` is absent if the write has created a cluster.
    pub(super) fn check_choice(&self, write: &Write, transition: Option<&Transition<'_>>) {
        let run = &self.runs[&write.process];
        if run.access.has_maas() {
            return;
        }

        let moves_machines = transition.is_none_or(|it| {
            let is_deletion = it.after.state == "Deleting" && it.before.state != "Deleting";
            is_deletion
                || !it.condemned().is_empty()
                || pool_sizes(it.before) != pool_sizes(it.after)
        });
        let verdict = Check::UnknownMaas
            .requires(!moves_machines || run.skips_maas(), || self.describe(write));
        self.trace.record(verdict.unless(
            matches!(run.command, Command::AcceptUpdates(_)),
            Exemption::ClientCall,
        ));
    }
}
