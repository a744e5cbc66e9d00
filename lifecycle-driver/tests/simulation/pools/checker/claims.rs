//! Promise 6: a successful run or an empty plan leaves no machine to release, and no `after_deploy` hook to run.

use lifecycle_driver::pools::PoolsPreview;

use super::Checker;
use super::run::Run;
use crate::checks::{Check, Verdict};
use crate::pools::host::Host;
use crate::remaining_work::{discloses, stays_allocated};
use crate::requests::Kind;

impl Run {
    /// Whether the machine had its owner and its installation when the command started, or has got it from the command.
    fn answers_for(&self, host: &Host) -> bool {
        let mut deployed = self.changed(Kind::Deploy);
        self.first_installations.get(host.id()) == Some(&(host.tenure, host.installation))
            || deployed.any(|it| it.id() == host.id() && it.installation + 1 == host.installation)
    }

    fn find_remaining_work(&self, host: &Host, text: &str) -> Option<String> {
        let (pool, name) = (host.pool()?, host.name());
        // The result of a deletion names a machine only to say that the machine has been released.
        let must_be_released =
            self.is_deletion() || self.document.pool(pool).is_none() && !discloses(text, name);
        // A repair releases a machine before it marks the machine Broken, but MAAS still shows an owner.
        let is_allocated = stays_allocated(&host.machine) && !host.has_status(&["Broken"]);
        if must_be_released && is_allocated {
            return Some(format!("{name} is still allocated"));
        }

        (host.is_member() && host.awaits_after_deploy)
            .then(|| format!("{name} awaits after_deploy"))
    }
}

impl Checker {
    pub(crate) fn record_report(&mut self, process: usize, report: String) {
        self.runs.get_mut(&process).unwrap().report = report;
    }

    pub(super) fn check_success(&self, run: &Run) -> Option<Verdict> {
        (run.is_apply() || run.is_deletion()).then(|| self.check_claim(run, "result", &run.report))
    }

    pub(crate) fn check_plan_shows_remaining_work(&self, process: usize, plan: &PoolsPreview) {
        if !plan.has_changes() {
            let verdict = self.check_claim(&self.runs[&process], "plan", &plan.to_string());
            self.trace.record(verdict);
        }
    }

    fn check_claim(&self, run: &Run, kind: &str, text: &str) -> Verdict {
        let hosts = self.hosts.all.iter().filter(|it| run.answers_for(it));
        let remaining = Vec::from_iter(hosts.filter_map(|it| run.find_remaining_work(it, text)));
        Check::NothingRemains.requires(remaining.is_empty(), || {
            let (step, work) = (&run.step, remaining.join(", "));
            format!("the {kind} of {step} says that nothing remains, but {work}")
        })
    }
}
