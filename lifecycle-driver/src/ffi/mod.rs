//! Entry points for the Python and Node bindings: queries and operations by name, with JSON arguments and results.

mod argument;
mod documents;
mod engine;
mod markdown;
mod operations;
mod queries;
mod sets;
mod size;
mod target;

use futures_util::future::BoxFuture;
use lifecycle_core::{Eligibility, Finding, Plan};
use sdk_transport::Error;
use serde_json::Value;

use crate::manifests::Manifests;
use crate::palette::gateway::InstalledGateway;
use crate::pools::{
    AdoptedMachines, AdoptionPreview, AppliedPools, DisownPreview, DisownedMachines,
    HookedOperation, PoolsPreview, ReleasedPools, RepairPreview, RepairedMachines, ServicePreview,
    ServicedPools,
};
use crate::{
    AppliedCluster, AppliedProfile, Change as ClusterChange, ClusterPreview, DeletedCluster,
    DeletedProfile, DeletionPreview, Difference, Event, HeldMachine, Leftover, MachineHolders,
    OfflinePreview, Preflight, Problem, ProfilePreview, ReplacedNodes, Resource, SetCheck,
    SetOutcome, SetPreview,
};

pub use self::documents::{cluster_api, read_document, write_document};
pub use self::engine::call_engine;
pub use self::queries::only_reads;
pub use crate::any::AnyDriver;
pub use crate::plan::run_cancellable;
pub use crate::set::RunRequest;

impl AnyDriver {
    /// Applies the timeout and limits of one operation.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if `plan` is not a saved plan, or is the preview of
    /// an infeasible change.
    pub fn limited(self, limits: &RunRequest) -> Result<Self, Error> {
        limits.bind_single(self)
    }

    /// Starts the operation called `name` with JSON arguments.
    ///
    /// Every driver has `apply` (document, options), `delete` (name or document), and `service` and `repair` (name or
    /// document, options). Palette also has `abort`, `delete_gateway`, `upgrade_gateway`, `force_delete`
    /// and `resize_gateway` (name, size). Both cluster drivers have
    /// `replace` (name, options) and `scale` (name, pool, size).
    /// Machine pools also have `reconcile` (document or path).
    ///
    /// `apply` and `delete` also take a set of documents, as `{"documents": […], "options": {…}}`.
    ///
    /// Operations on machine pools, `service` and `repair` send the caller a request for each hook named in `hooks`.
    /// For that reason, `preview_repair` is available as an operation too.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for an unknown name, invalid arguments or an invalid
    /// document.
    pub fn start(
        &self,
        name: &str,
        given: Value,
        hooks: &[String],
    ) -> Result<HookedOperation, Error> {
        if sets::is_set(&given) {
            sets::start_operation(self, name, given, hooks)
        } else {
            operations::start_operation(self, name, given, hooks)
        }
    }

    /// Runs the query called `name` with JSON arguments, and returns its result as JSON.
    ///
    /// | Driver | Queries | Arguments |
    /// |---|---|---|
    /// | any | `check`, `preview` | document |
    /// | any | `check`, `preview`, `preview_delete` | `{"documents": […]}` |
    /// | any | `status`, `describe` | name |
    /// | any | `preview_delete` | name or document |
    /// | any | `preview_service`, `preview_repair` | name or document, options |
    /// | Palette, Cluster API | `kubeconfig` | name |
    /// | Palette, Cluster API | `preview_replace` | name, options |
    /// | Palette | `vendor_installers` | document |
    /// | Palette | `observe` | name or document |
    /// | Palette, Cluster API | `preview_scale` | name, pool or `null`, size |
    /// | Palette | `preview_resize_gateway` | name, size |
    /// | Palette | `gateway_status`, `describe_gateway` | name |
    /// | Palette | `read_back` | list of resources |
    /// | Palette | `preview_delete_gateway`, `preview_upgrade_gateway`, `describe_with_patches`, `describe_profile` | name |
    /// | Palette | `gateway_question` | answers so far |
    /// | any | `machine_holders` | none |
    /// | machine pools | `list` | none |
    /// | machine pools | `adopt`, `preview_adopt` | document, options |
    /// | machine pools | `disown`, `preview_disown` | name, machines |
    /// | machine pools | `get`, `pause`, `resume` | name |
    /// | machine pools | `scale` | name, pool or `null`, size |
    /// | machine pools | `remove`, `readmit` | name, machine |
    /// | any | `begin_maintenance`, `end_maintenance` | set of machines |
    /// | machine pools | `status_of_document` | document |
    /// | machine pools | `check_manifests` | cluster document |
    ///
    /// To pass the options of a run, such as `prune` or `allow`, wrap the arguments: `{"run_options": {…}, "arguments": …}`.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for an unknown name or invalid arguments, and the
    /// errors of the method with that name.
    pub fn ask<'a>(
        &'a self,
        name: &'a str,
        mut given: Value,
    ) -> BoxFuture<'a, Result<String, Error>> {
        if let Some(options) = given.get_mut("run_options").map(Value::take) {
            return Box::pin(async move {
                let request: RunRequest = json_input::from_value(&options)
                    .map_err(|error| Error::invalid_input(error.message))?;
                let driver = self.clone().limited(&request)?;
                driver.ask(name, given["arguments"].take()).await
            });
        }

        if sets::is_set(&given) {
            Box::pin(sets::run_query(self, name, given))
        } else {
            Box::pin(queries::run_query(self, name, given))
        }
    }
}

/// Runs the query `kubeconfig`, and keeps its result secret.
///
/// # Errors
/// Those of [`AnyDriver::ask`].
pub async fn read_kubeconfig(
    driver: &AnyDriver,
    cluster: Value,
) -> Result<palette_client::Kubeconfig, Error> {
    let target =
        json_input::from_value(&cluster).map_err(|error| Error::invalid_input(error.message))?;
    queries::read_kubeconfig(driver, &target).await
}

/// Defines the types that the bindings print with their Rust `Display` text.
macro_rules! displayable_types {
    ($($kind:ident),*) => {
        /// The names of the types that [`format_value`] can format.
        pub const WORDED: &[&str] = &[$(stringify!($kind)),*];

        /// Returns the `Display` text of a value of the type `kind`, or `None` if that type is not in [`WORDED`].
        ///
        /// # Errors
        /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the value is not of that type.
        pub fn format_value(kind: &str, value: Value) -> Result<Option<String>, Error> {
            let text = match kind {
                $(stringify!($kind) => json_input::from_value::<$kind>(&value).map(|value| value.to_string()),)*
                _ => return Ok(None),
            };
            text.map(Some).map_err(|error| Error::invalid_input(format!("invalid {kind}: {}", error.message)))
        }
    };
}

displayable_types![
    AdoptedMachines,
    AdoptionPreview,
    AppliedCluster,
    AppliedPools,
    AppliedProfile,
    ClusterChange,
    ClusterPreview,
    DeletedCluster,
    DeletedProfile,
    DeletionPreview,
    Difference,
    DisownPreview,
    DisownedMachines,
    Eligibility,
    Event,
    Finding,
    HeldMachine,
    InstalledGateway,
    Leftover,
    MachineHolders,
    Manifests,
    OfflinePreview,
    Plan,
    PoolsPreview,
    Preflight,
    Problem,
    ProfilePreview,
    ReleasedPools,
    RepairPreview,
    RepairedMachines,
    ReplacedNodes,
    Resource,
    ServicePreview,
    ServicedPools,
    SetCheck,
    SetOutcome,
    SetPreview
];
