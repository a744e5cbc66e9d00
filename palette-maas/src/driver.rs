//! Creates, updates and deletes clusters, gateways and cluster profiles, with a plan and safety checks.
//!
//! A *document* describes what you want: a [`ClusterDocument`], a [`GatewayDocument`], a [`ProfileDocument`], or a
//! [`DocumentSet`] of several. [`Driver`] applies documents through Palette, and [`ClusterApiDriver`] through Cluster API.
//!
//! To build a document in code, use [`lifecycle::spec`](crate::lifecycle::spec), whose types `describe` also returns. Each
//! converts with `into` to the type of the same name here, and to an [`AnyDocument`] for a set of several kinds.
//!
//! ```no_run
//! # async fn example() -> Result<(), palette_maas::Error> {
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
//! The `lifecycle-driver` crate documents the building blocks of the CLI, some of which this module also exports.

#[doc(inline)]
pub use lifecycle_driver::{
    APPROVAL_NEEDED, AffectedResource, AppliedCluster, AppliedProfile, ApplyOptions, Change, Check,
    CheckName, CheckOutcome, ClusterApiDriver, ClusterDocument, ClusterOrGateway, ClusterPreview,
    Created, DeletedCluster, DeletedProfile, DeletionPreview, DocumentCheck, DocumentOutcome,
    DocumentPreview, DocumentSet, Driver, Endpoints, Event, EventKind, Evidence, GatewayDocument,
    HeldMachine, HolderKind, IN_MAINTENANCE, Leftover, MAAS_NEEDED, MachineHolders,
    ManagementCluster, NOT_STARTED, OTHER_REGION, ObservedCondition, ObservedMachine, ObservedNode,
    Operation, OperationUpdate, PLAN_CHANGED, Preflight, Problem, ProfileAction, ProfileChange,
    ProfileDocument, ProfilePreview, ProfileSelector, Purpose, RESERVED_MACHINE, ReadOptions,
    Remainder, RemainingWork, RepairStatus, ReplaceOptions, ReplacedNodes, Resource, ResourceKind,
    SavedPlan, SetCheck, SetOptions, SetOutcome, SetPlan, SetPreview, Status, TOO_MANY_LOST,
    Unfinished, UnreadyPack, VM_HOST_IN_USE, WatchOptions, WorkKind, WorkState,
    any::{AnyDocument, DocumentKind},
    document, gateway, progress,
};

// Released building blocks, which the reference omits.
#[cfg_attr(not(api_record), doc(hidden))]
pub use lifecycle_driver::{
    ClusterFile, Comparison, CreatedCluster, Difference, DocumentRef, EDITS, Edit, Figure, Figures,
    Holder, OfflinePreview, PoolDriver, PoolsDocument, PoolsFile, ProfileFile, UpdateOptions,
    UpdatePreview, UpdatedCluster, any, machine_holders, manifests, refusal_to_error, stored_file,
};

// The module of `lifecycle_driver` would export every name that it gains.
#[cfg_attr(not(api_record), doc(hidden))]
pub use crate::pools;

// Former names and other items that their own crate hides.
#[doc(hidden)]
pub use lifecycle_driver::{
    Agreement, ConditionSeen, Left, Line, LineKind, Look, Lost, MAAS_UNCHECKED, MachineSeen,
    NodeEventState, NodeSeen, Place, PlanView, WARNING_CODES, Written, doctor, ffi,
    is_maas_configured, list_feasible_zones, plain, select_pool_to_scale, simulated_host, stepwise,
    timed_steps,
};
