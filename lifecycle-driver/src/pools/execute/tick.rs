//! What every write of one tick can read.

use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::observe::snapshot::Snapshot;
use crate::reconcile::Reporter;

#[derive(Clone, Copy)]
pub(crate) struct Tick<'a> {
    pub(crate) ctx: &'a Context,
    pub(crate) desired: &'a DesiredState,
    pub(crate) snapshot: &'a Snapshot,
    pub(crate) report: &'a Reporter,
}

impl<'a> Tick<'a> {
    pub(crate) fn new(
        ctx: &'a Context,
        desired: &'a DesiredState,
        snapshot: &'a Snapshot,
        report: &'a Reporter,
    ) -> Self {
        Self {
            ctx,
            desired,
            snapshot,
            report,
        }
    }
}
