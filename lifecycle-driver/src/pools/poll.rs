//! One poll of pools. Whatever acts on machines after it is a method of [`Poll`], in the file of its subject.

use super::desired::PoolsGoal;
use super::driver::PoolDriver;
use super::snapshot::Seen;
use super::state::BetweenPolls;
use crate::reconcile::operation::Reporter;

/// What a poll has shown, with everything that it takes to act on it.
pub(super) struct Poll<'a> {
    pub(super) driver: &'a PoolDriver,
    pub(super) goal: &'a PoolsGoal,
    pub(super) seen: &'a Seen,
    pub(super) kept: &'a mut BetweenPolls,
    pub(super) report: &'a Reporter,
}

impl<'a> Poll<'a> {
    pub(super) fn new(
        driver: &'a PoolDriver,
        goal: &'a PoolsGoal,
        seen: &'a Seen,
        kept: &'a mut BetweenPolls,
        report: &'a Reporter,
    ) -> Self {
        Self {
            driver,
            goal,
            seen,
            kept,
            report,
        }
    }
}
