//! Entry points for the Python and Node bindings: queries and operations by name, with JSON arguments and results.

mod argument;
mod call;
mod documents;
mod engine;
mod markdown;
pub mod methods;
mod operations;
mod queries;
mod sets;
mod target;

use futures_util::future::BoxFuture;
use lifecycle_core::{Eligibility, Finding, Plan};
use sdk_transport::Error;
use serde_json::Value;

use self::call::Call;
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
    SetOutcome, SetPreview, Status as DriverStatus,
};

pub use self::documents::{cluster_api, read_document, write_document};
pub use self::engine::call_engine;
pub use self::methods::only_reads;
pub use crate::any::AnyDriver;
pub use crate::plan::run_cancellable;

impl AnyDriver {
    /// Starts an operation of [`methods`]. `call` is `{"target": …, "arguments": {…}, "hooks": […]}`.
    ///
    /// The operation sends the caller a request for each call of a hook that `hooks` names.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for an unknown name, invalid arguments or an invalid
    /// document.
    pub fn start(&self, name: &str, call: &Value) -> Result<HookedOperation, Error> {
        operations::start_operation(Call::parse(self, name, call)?)
    }

    /// Runs any other method of [`methods`], and returns its result as JSON.
    ///
    /// # Errors
    /// Those of [`Self::start`], and those of the method.
    pub fn ask<'a>(&'a self, name: &'a str, call: Value) -> BoxFuture<'a, Result<String, Error>> {
        Box::pin(async move { queries::run_query(Call::parse(self, name, &call)?).await })
    }
}

/// Runs the query `kubeconfig`, and keeps its result secret.
///
/// # Errors
/// Those of [`AnyDriver::ask`].
pub async fn read_kubeconfig(
    driver: &AnyDriver,
    call: Value,
) -> Result<palette_client::Kubeconfig, Error> {
    queries::read_kubeconfig(&Call::parse(driver, "kubeconfig", &call)?).await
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
    DriverStatus,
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
