//! How often each step took effect, and how often each check applied.

use std::collections::BTreeMap;
use std::fmt::{self, Display};

use crate::checks::Check;
use crate::exemptions::Exemption;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Counts {
    /// How often each kind of step was generated.
    pub(crate) generated: BTreeMap<String, u64>,
    pub(crate) effective: BTreeMap<String, u64>,
    /// The cases without an exemption.
    pub(crate) applied: BTreeMap<Check, u64>,
    pub(crate) exempted: BTreeMap<(Check, Exemption), u64>,
}

pub(crate) fn increment<K: Ord>(counts: &mut BTreeMap<K, u64>, key: K) {
    *counts.entry(key).or_default() += 1;
}

fn add_all<K: Ord + Clone>(counts: &mut BTreeMap<K, u64>, other: &BTreeMap<K, u64>) {
    for (key, count) in other {
        *counts.entry(key.clone()).or_default() += count;
    }
}

impl Counts {
    pub(crate) fn add(&mut self, other: &Self) {
        add_all(&mut self.generated, &other.generated);
        add_all(&mut self.effective, &other.effective);
        add_all(&mut self.applied, &other.applied);
        add_all(&mut self.exempted, &other.exempted);
    }

    pub(crate) fn times_applied(&self, check: Check) -> u64 {
        self.applied.get(&check).copied().unwrap_or_default()
    }

    pub(crate) fn times_effective(&self, step: &str) -> u64 {
        self.effective.get(step).copied().unwrap_or_default()
    }
}

impl Display for Counts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{:52} {:>9} {:>11}", "step", "generated", "took effect")?;
        for (step, generated) in &self.generated {
            let effective = self.times_effective(step);
            writeln!(f, "{step:52} {generated:>9} {effective:>11}")?;
        }

        writeln!(f, "\n{:52} {:>9} {:>11}", "check", "applied", "exempted")?;
        for (check, applied) in &self.applied {
            let exempted = self.exempted.iter().filter(|((it, _), _)| it == check);
            let total: u64 = exempted.clone().map(|(_, count)| count).sum();
            let (promise, title) = (check.promise(), check.title());
            write!(f, "{promise} {title:50} {applied:>9} {total:>11}")?;
            for ((_, exemption), count) in exempted {
                write!(f, "  {exemption:?} {count}")?;
            }
            writeln!(f)?;
        }

        Ok(())
    }
}
