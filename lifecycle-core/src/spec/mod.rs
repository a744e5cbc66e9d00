//! Documents: the types behind `cluster.yaml`, `pools.yaml`, `gateway.yaml` and `profile.yaml`.
//!
//! [`ClusterDocument`], [`PoolsDocument`] and [`GatewayDocument`] each have three main methods:
//!
//! - `read` parses the document from a [`tree`] of values, and reports every mistake with its line and column. The
//!   driver builds that tree from YAML text.
//! - `check` validates the document without contacting MAAS or Palette.
//! - `plan` converts the document to the engine's input, such as a [`ClusterSpec`](crate::ClusterSpec).
//!
//! You can also build a document in code. `new` takes the required fields, and each field has a setter:
//!
//! ```
//! # mod palette_maas { pub use lifecycle_core as lifecycle; }
//! use palette_maas::lifecycle::spec::{ClusterDocument, ControlPlaneDocument, MachineRequirements, WorkerPoolDocument};
//!
//! let machines = MachineRequirements::new("default", 4, 8192);
//! let cluster = ClusterDocument::new("edge", "maas", ControlPlaneDocument::new(3, machines.clone()))
//!     .workers([WorkerPoolDocument::new("workers", 3, machines.tags(["ssd"]))])
//!     .kubernetes_version("1.33.4".parse()?);
//! assert_eq!(cluster.workers[0].machines.tags, ["ssd"]);
//! # Ok::<(), palette_maas::lifecycle::ValueError>(())
//! ```
//!
//! Documents never contain secrets. The MAAS and Palette URLs and API keys come from the environment of the process
//! that applies the document. A gateway needs its own credentials, so its document says where to read them from
//! ([`SecretSource`]).

mod access;
#[doc(hidden)]
pub mod change_rules;
mod cluster;
mod features;
mod fields;
mod gateway;
#[doc(hidden)]
pub mod ignored_fields;
mod machine_pools;
mod maintenance_window;
mod namespace;
mod network;
mod normalize;
mod pack_overrides;
mod partial_validation;
mod plan;
mod pool;
mod pool_overrides;
mod profile_document;
mod profiles;
pub(crate) mod reader;
mod rebuilds;
mod repair;
mod role_binding;
mod schedule;
mod secret;
mod template;
mod terraform_fields;
pub mod tree;
mod written_defaults;

pub use crate::model::{Erase, OnDrainDeadline, OnNoSpare, Strategy, Taint};
pub use access::{ImageRegistry, MaasAccess, PaletteAccess, Proxy};
pub use cluster::{CloudAccount, ClusterDocument};
pub use features::{BackupPolicy, Features, IncludeClusterResources, OsPatching, Scan, ScanPolicy};
#[doc(hidden)]
pub use fields::EditEffect;
pub use fields::{CLUSTER_FIELDS, Edit, Field, POOLS_FIELDS, Replaces};
pub use gateway::GatewayDocument;
pub use machine_pools::{
    KubernetesWorkers, MachineConditions, MachinePool, PoolsDocument, ReadyCheck,
};
pub use maintenance_window::MaintenanceWindow;
pub use namespace::{CpuCores, NamespaceDocument};
pub use network::NetworkDocument;
pub use normalize::{is_synchronised, pack_values, ssh_key, user_data, worker_pack_values};
pub use pack_overrides::{PackOverride, Patch};
#[doc(hidden)]
pub use partial_validation::validate_parsable_fields;
pub(crate) use plan::subnet_name;
pub use plan::{document_path, subnet_id};
pub use pool::{
    Arch, ControlPlaneDocument, MachineRequirements, VIRTUAL_DISK_GB, WorkerPoolDocument,
    reserved_for,
};
pub use profile_document::{
    PackManifest, ProfileDocument, ProfilePack, ProfileType, VariableDefinition,
};
pub use profiles::{
    AddonProfile, ClusterProfile, LATEST_VERSION, ProfileScope, SecretVariable, VariableValue,
};
pub use reader::Located;
pub(crate) use reader::closest_known_name;
pub use rebuilds::{Rebuild, rebuilds};
pub use repair::{Repair, RepairStep, TRIED_AGAIN_AFTER_MS, label_of};
pub use role_binding::{BindingSubject, BindingSubjectKind, BoundRoleKind, RoleBindingDocument};
pub use schedule::Schedule;
pub use secret::SecretSource;
pub use template::revision as fingerprint;
pub use written_defaults::WrittenDefaults;

/// Accepts `master` as an input alias for `control_plane`.
fn canonical_name<'a>(path: &str, name: &'a str) -> &'a str {
    if path.is_empty() && name == "master" {
        "control_plane"
    } else {
        name
    }
}

/// The field in which Python and Node.js keep the path of a document that names other files. The reader skips it.
#[doc(hidden)]
pub const SOURCE_FILE_FIELD: &str = "$file";
