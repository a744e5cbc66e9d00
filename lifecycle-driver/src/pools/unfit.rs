//! What is known of machines that pools do not take.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{Code, Millis};
use maas_client::DeployFacts;

use crate::Problem;

/// What is known of machines between two polls.
#[derive(Default)]
pub(super) struct Candidates {
    pub(super) facts: Option<(Millis, DeployFacts)>,
    /// The host names of machines that are not taken, by the reason.
    pub(super) unfit: BTreeMap<String, BTreeSet<String>>,
}

impl Candidates {
    /// Why machines are not taken, as sentences with their host names.
    pub(super) fn reasons(&self) -> impl Iterator<Item = String> {
        self.unfit.iter().map(|(why, hostnames)| {
            let mut names: Vec<&str> = hostnames.iter().map(|name| &**name).collect();
            let more = names.len().saturating_sub(MOST_NAMES);
            names.truncate(MOST_NAMES);
            match more {
                0 => format!("{}: {why}", names.join(", ")),
                more => format!("{} and {more} more: {why}", names.join(", ")),
            }
        })
    }

    /// Adds to a lack of machines which ones are not for the pools, and why.
    pub(super) fn explain(&self, blockers: &mut [Problem]) {
        let lacks = [Code::Capacity, Code::ContractWouldLoseCapacity].map(Code::as_str);
        for problem in &mut *blockers {
            if let Some(message) = without_tag(&problem.message) {
                problem.message = message;
                "change the document, or add a machine that the pool can use"
                    .clone_into(&mut problem.hint);
            }
        }
        let mut lacking = blockers.iter_mut();
        if let Some(problem) = lacking.find(|problem| lacks.contains(&&*problem.code)) {
            for reason in self.reasons() {
                problem.message = format!("{}; {reason}", problem.message);
            }
        }
    }
}

/// How the tag begins by which the engine is told which machines a pool can use. MAAS has no such tag.
pub(super) const USABLE_BY: &str = "usable-by-";

/// What the engine says of a pool's own machine that lacks this tag, for people; nothing for any other text.
pub(super) fn without_tag(text: &str) -> Option<String> {
    let (before, after) = text.split_once(&format!(", pool now needs {USABLE_BY}"))?;
    let (machine, _) = before.rsplit_once(" has ")?;
    let rest = after.find(',').map_or("", |end| &after[end..]);
    Some(format!("{machine} could not come back{rest}"))
}

/// So many host names stand in a sentence.
const MOST_NAMES: usize = 5;
