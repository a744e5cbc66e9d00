//! Applies documents to MAAS and Palette: reads the current state, gets a plan from the engine, runs it and reports
//! progress.
//!
//! ```no_run
//! # mod palette_maas { pub(crate) use {lifecycle_driver as driver}; }
//! # async fn example() -> Result<(), Box<dyn std::error::Error>> {
//! use palette_maas::driver::{ApplyOptions, ClusterDocument, Driver};
//!
//! // Palette stores this key in the cluster's cloud account.
//! let driver = Driver::from_env()?.maas_api_key("consumer:token:secret");
//! let cluster = ClusterDocument::read("cluster.yaml")?;
//! println!("{}", driver.preview(&cluster).await?);
//! println!("{}", driver.apply(&cluster, &ApplyOptions::new()).show_progress().await?);
//! # Ok(())
//! # }
//! ```
//!
//! Use [`pools::PoolDriver`] for machine pools without Palette, and [`ClusterApiDriver`] for clusters that Cluster API
//! manages.

pub mod any;
mod calendar;
mod cluster_api;
mod cluster_worker_access;
mod command;
mod deletion;
mod denied_reads;
#[doc(hidden)]
pub mod doctor;
pub mod document;
mod driver_methods;
mod enum_names;
#[doc(hidden)]
pub mod ffi;
mod gate;
mod guarded_requests;
mod holders;
mod inventory;
mod kubernetes;
mod maas_access;
pub mod manifests;
mod optional_argument;
mod palette;
mod plan;
pub mod pools;
mod preflight;
mod problem;
pub mod progress;
mod reconcile;
mod region;
mod releases;
mod remaining;
mod replacement;
mod run_context;
mod run_options;
mod set;
#[doc(hidden)]
pub mod simulated_host;
mod status;
pub mod stored_file;
mod time_zone_hint;
mod warning_codes;
mod with_options;

pub use self::cluster_api::{ClusterApiDriver, ManagementCluster};
pub use any::machine_holders;
pub use any::offline_preview::OfflinePreview;
pub use deletion::DELETION_PROTECTED;
pub use deletion::{DeletedCluster, DeletionPreview, LEFTOVERS, Leftover};
pub use document::{ClusterDocument, DocumentRef, GatewayDocument};
pub use gate::protections::IN_MAINTENANCE;
pub use gate::risks::{DATA_LOSS, NO_DRAIN, REPLACEMENT, Risk};
pub use gate::unchecked::HIDDEN_MACHINE;
pub use holders::{HeldMachine, HolderKind, MachineHolders};
pub use inventory::guests::VM_HOST_IN_USE;
pub use inventory::reservations::RESERVED_MACHINE;
pub use maas_access::{MAAS_NEEDED, is_maas_configured};
pub use palette::{
    AppliedProfile, ClusterOrGateway, DeletedProfile, Driver, ProfileAction, ProfileChange,
    ProfileDocument, ProfilePreview, ProfileSelector, gateway, select_pool_to_scale,
};
#[doc(hidden)]
pub use palette::{is_update_unfinished, list_feasible_zones};
pub use plan::diff::{Change, EDITS, Edit};
pub use plan::endpoints::Endpoints;
#[doc(hidden)]
pub use plan::line::{Line, LineKind};
pub use plan::loss_limit::TOO_MANY_LOST;
pub use plan::operation_plan::{AffectedResource, PLAN_CHANGED, Purpose};
pub use plan::preview::{APPROVAL_NEEDED, AppliedCluster, ClusterPreview, Unfinished};
pub use plan::saved_plan::SavedPlan;
#[doc(hidden)]
pub use plan::steps::timed_steps;
#[doc(hidden)]
pub use plan::{data::PlanData, render::PlanView};
pub use pools::{PoolDriver, PoolsDocument};
pub use preflight::{Check, CheckName, CheckOutcome, Preflight};
pub use problem::{Evidence, Problem, refusal_to_error};
#[doc(hidden)]
pub use reconcile::event::NodeEventState;
pub use reconcile::event::{Difference, Event, EventKind, Figure};
pub use reconcile::operation::Operation;
pub use reconcile::options::WatchOptions;
pub use reconcile::remainder::Remainder;
pub use reconcile::updates::OperationUpdate;
pub use region::OTHER_REGION;
pub use remaining::{RemainingWork, WorkKind, WorkState};
pub use replacement::{ReplaceOptions, ReplacedNodes};
pub use run_options::{ApplyOptions, RunOptions, SetOptions};
#[doc(hidden)]
pub use set::stepwise;
pub use set::{
    DocumentCheck, DocumentOutcome, DocumentPreview, DocumentSet, NOT_STARTED, ReadOptions,
    SetCheck, SetOutcome, SetPlan, SetPreview,
};
pub use status::created_resources::{Created, Holder, Resource, ResourceKind};
pub use status::{
    NodeFault, ObservedCondition, ObservedMachine, ObservedNode, RepairStatus, Status, UnreadyPack,
};
#[doc(hidden)]
pub use warning_codes::{MAAS_UNCHECKED, WARNING_CODES};
