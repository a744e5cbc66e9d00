//! The options of the calls for a set of documents.

use std::path::PathBuf;

use call_definitions::Setters;
use lifecycle_core::Pct;

use super::request::RunRequest;
use super::saved_plans::SetPlan;
use crate::{PoolDriver, Risk};

/// Options for previewing, applying and deleting a [`DocumentSet`](crate::DocumentSet).
#[derive(Clone, Debug, Default, Setters)]
#[non_exhaustive]
#[allow(clippy::struct_excessive_bools, reason = "independent options")]
pub struct SetOptions {
    /// The plan that the run must not exceed. It also approves the replacements that it lists.
    pub plan: Option<SetPlan>,
    /// The maximum number or percentage of in-use machines that all documents together may release or redeploy.
    /// Overrides the limits of the driver and the documents. A deletion ignores it.
    pub max_lost: Option<Pct>,
    /// Approve replacing the nodes of clusters and gateways.
    pub approve_repave: bool,
    /// Wait for approval in Palette. See [`ApplyOptions::wait_for_approval`](crate::ApplyOptions::wait_for_approval).
    pub wait_for_approval: bool,
    /// Start although the plan of a cluster or gateway has a blocker that Palette can wait for.
    pub ignore_blockers: bool,
    /// The harms that the run may do although it would refuse them. A saved plan remembers them.
    pub allow: Vec<Risk>,
    /// Ignore the `maintenance_windows` of machine pools.
    pub ignore_windows: bool,
    /// Where to save the manifest that registers a new gateway. Default: `gateway-manifest.yaml`.
    pub manifest: Option<PathBuf>,
    /// The maximum number of documents that run at once. A document starts only if the free machines and addresses
    /// cover the peaks of all running documents. Default: 1.
    pub concurrency: Option<u32>,
    /// Start no document after a failure; those that have not started end with `NOT_STARTED`.  A cluster or machine
    /// pool fails after three successive failed attempts to add a node.
    pub fail_fast: bool,
    /// The driver for machine pools, such as one with hooks. Its `max_lost` limits only the machine pools.
    /// Default: a driver with the same MAAS client.
    pub pool_driver: Option<PoolDriver>,
}

impl SetOptions {
    pub(super) fn to_request(&self) -> RunRequest {
        // Every field is named, so that a new option cannot be forgotten here.
        let Self {
            plan,
            max_lost,
            approve_repave,
            wait_for_approval,
            ignore_blockers,
            allow,
            ignore_windows,
            manifest,
            concurrency,
            fail_fast,
            pool_driver,
        } = self.clone();
        RunRequest {
            set_plan: plan,
            max_lost,
            approve_repave,
            wait_for_approval,
            ignore_blockers,
            allow,
            ignore_windows,
            manifest,
            concurrency,
            fail_fast,
            pool_driver,
            ..RunRequest::default()
        }
    }
}
