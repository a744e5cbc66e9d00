//! Entry points for the Python and Node bindings: queries and operations by name, with JSON arguments and results.

mod documents;
mod operations;
mod queries;

use lifecycle_core::{Finding, Plan};
use sdk_transport::{Error, ErrorKind};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::manifests::Manifests;
use crate::palette::gateway::InstalledGateway;
use crate::pools::{
    AppliedPools, PoolsPreview, ReleasedPools, RepairPreview, RepairedServers, ServicePreview,
    ServicedPools,
};
use crate::{
    AppliedCluster, Change as ClusterChange, ClusterPreview, CreatedCluster, DeletedCluster,
    DeletionPreview, Difference, Event, Leftover, Preflight, Problem, Resource, UpdatePreview,
    UpdatedCluster,
};

pub use self::documents::{cluster_api, read_document, write_document};
pub use self::operations::Limits;
pub(crate) use self::operations::start_without_hooks;
pub use crate::any::AnyDriver;

#[doc(hidden)]
pub use format_value as in_words;

/// Deserializes `{name: arguments}` into the enum variant called `name`.
fn parse_request<T: DeserializeOwned>(name: &str, given: Value) -> Result<T, Error> {
    let named = Value::Object([(name.to_owned(), given)].into_iter().collect());
    serde_json::from_value(named).map_err(|error| Error::invalid_input(format!("{name}: {error}")))
}

fn to_json<T: Serialize>(value: &T) -> Result<String, Error> {
    serde_json::to_string(value).map_err(|error| Error::new(ErrorKind::Internal, error.to_string()))
}

/// Defines the types that the bindings print with their Rust `Display` text.
macro_rules! worded {
    ($($kind:ident),*) => {
        /// The names of the types that [`format_value`] can format.
        pub const WORDED: &[&str] = &[$(stringify!($kind)),*];

        /// Returns the `Display` text of a value of the type `kind`, or `None` if that type is not in [`WORDED`].
        ///
        /// # Errors
        /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the value is not of that type.
        pub fn format_value(kind: &str, value: Value) -> Result<Option<String>, Error> {
            let words = match kind {
                $(stringify!($kind) => serde_json::from_value::<$kind>(value).map(|value| value.to_string()),)*
                _ => return Ok(None),
            };
            words.map(Some).map_err(|error| Error::invalid_input(format!("no {kind}: {error}")))
        }
    };
}

worded![
    AppliedCluster,
    AppliedPools,
    ClusterChange,
    ClusterPreview,
    CreatedCluster,
    DeletedCluster,
    DeletionPreview,
    Difference,
    Event,
    Finding,
    InstalledGateway,
    Leftover,
    Manifests,
    Plan,
    PoolsPreview,
    Preflight,
    Problem,
    ReleasedPools,
    RepairPreview,
    RepairedServers,
    Resource,
    ServicePreview,
    ServicedPools,
    UpdatePreview,
    UpdatedCluster
];
