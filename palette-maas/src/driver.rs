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

#[doc(inline)]
pub use lifecycle_driver::{
    APPROVAL_NEEDED, AffectedResource, AppliedCluster, AppliedProfile, ApplyOptions, Change, Check,
    CheckName, CheckOutcome, ClusterApiDriver, ClusterDocument, ClusterOrGateway, ClusterPreview,
    Created, DATA_LOSS, DELETION_PROTECTED, DeletedCluster, DeletedProfile, DeletionPreview,
    Difference, DocumentCheck, DocumentOutcome, DocumentPreview, DocumentRef, DocumentSet, Driver,
    Endpoints, Event, EventKind, Evidence, Figure, GatewayDocument, HIDDEN_MACHINE, HeldMachine,
    Holder, HolderKind, IN_MAINTENANCE, LEFTOVERS, Leftover, MAAS_NEEDED, MachineHolders,
    ManagementCluster, NO_DRAIN, NOT_STARTED, NodeFault, OTHER_REGION, ObservedCondition,
    ObservedMachine, ObservedNode, OfflinePreview, Operation, OperationUpdate, PLAN_CHANGED,
    Preflight, Problem, ProfileAction, ProfileChange, ProfileDocument, ProfilePreview,
    ProfileSelector, Purpose, REPLACEMENT, RESERVED_MACHINE, ReadOptions, Remainder, RemainingWork,
    RepairStatus, ReplaceOptions, ReplacedNodes, Resource, ResourceKind, Risk, RunOptions,
    SavedPlan, SetCheck, SetOptions, SetOutcome, SetPlan, SetPreview, Status, TOO_MANY_LOST,
    Unfinished, UnreadyPack, VM_HOST_IN_USE, WatchOptions, WorkKind, WorkState,
    any::{AnyDocument, DocumentKind},
    document, gateway, progress,
};
