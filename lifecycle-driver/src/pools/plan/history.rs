//! What a plan knows besides the snapshot.

use std::collections::{BTreeMap, BTreeSet};

use super::candidate_machines::Candidates;
use super::memory::EngineMemory;
use super::release_limit::ReleaseLimiter;
use super::repairs::RepairPlan;
use super::saved_plan::SavedPlanDrift;
use crate::Status;
use crate::pools::context::hook_runs::HookRuns;
use crate::pools::observe::Observer;
use crate::pools::observe::nodes::workers::DrainBlocker;

/// A read-only view of what the operation has read and done so far. A preview has done nothing.
#[derive(Clone, Copy)]
pub(crate) struct History<'a> {
    pub(crate) observer: &'a Observer,
    pub(crate) memory: &'a EngineMemory,
    pub(crate) candidates: &'a Candidates,
    pub(crate) hooks: &'a HookRuns,
    /// By system ID.
    pub(crate) blocked_drains: &'a BTreeMap<String, DrainBlocker>,
    pub(crate) address_conflicts: &'a BTreeSet<String>,
    pub(crate) limiter: &'a ReleaseLimiter,
    pub(crate) drift: &'a SavedPlanDrift,
    pub(crate) last_status: &'a Status,
    /// Whether the operation is waiting for something other than a repair that ends without intervention.
    pub(crate) has_pending_work: bool,
}

/// The time for which the engine plans.
#[derive(Clone, Copy)]
pub(crate) enum Horizon<'a> {
    /// This tick, which also executes these repair decisions.
    Tick(&'a RepairPlan),
    /// When a run can start: the pools have been resumed, and pending steps have ended.
    Preview,
}
