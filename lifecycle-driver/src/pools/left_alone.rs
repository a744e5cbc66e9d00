//! Machines that stay as they are although the document describes others: locked ones, and those that somebody works on.

use lifecycle_core::{Decision, Verdict};

use super::codes::LEFT_ALONE;
use crate::Problem;

/// One warning for each of them, out of what the engine says of a decision.
pub(super) fn left_alone(decision: &Decision) -> Vec<Problem> {
    let said = decision.explain.iter().filter(|said| {
        said.verdict == Verdict::Blocked
            && said.facts.contains_key("why")
            && said.subject.split('/').count() == 3
    });
    let warnings = said.map(|said| {
        let unblock = said.unblocks_when.first().map(ToString::to_string);
        Problem::warning(LEFT_ALONE, &said.message).hint(unblock.unwrap_or_default())
    });
    warnings.collect()
}
