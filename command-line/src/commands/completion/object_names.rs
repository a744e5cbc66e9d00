//! Fetches object names from MAAS and Palette for shell completion.

use std::time::Duration;

use clap_complete::engine::CompletionCandidate;
use sdk_transport::Error;
use sdk_transport::definition::{Api, RecordOf, Recorded, Type, name_of, some_of};
use serde_json::{Map, Value};
use tokio::time::Instant;

use crate::context::api_clients::ApiConfig;
use crate::output::columns;
use crate::output::table::format_json_as_cell;

/// Maximum time that completion waits for the APIs. Process startup adds to the delay.
pub(super) const LOOKUP_TIMEOUT: Duration = Duration::from_millis(1500);

/// The workload annotation that records pool membership, such as `lab/workers/3`.
const NODE_ANNOTATION: &str = "palette-maas.node";

/// Settings that are derived from the words before the cursor.
pub(super) struct CompletionContext {
    pub(super) deadline: Instant,
    pub(super) profile: Option<String>,
    /// The arguments that identify the parent object, such as the machine of an interface.
    pub(super) keys: Map<String, Value>,
    /// Whether the command uses Cluster API, in which case Palette is not queried.
    pub(super) uses_cluster_api: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ApiScope {
    Maas,
    Palette,
    /// Palette, outside any project.
    Tenant,
}

/// A type of object that can be listed.
#[derive(Clone, Copy)]
pub(super) struct ObjectKind {
    server: ApiScope,
    kind: RecordOf,
    /// The path of the field that identifies an object without a name.
    key: &'static str,
}

impl ObjectKind {
    pub(super) fn new<T: Recorded>(server: ApiScope) -> Self {
        Self::for_api_argument(server, T::record, &Type::Text)
    }

    /// Returns the kind of object that an argument of type `key_type` refers to.
    pub(super) fn for_api_argument(server: ApiScope, kind: RecordOf, key_type: &Type) -> Self {
        Self {
            server,
            kind,
            key: kind().key_for(key_type),
        }
    }

    /// Returns the object names, each with a short description.
    pub(super) fn fetch_name_completions(
        self,
        context: &CompletionContext,
    ) -> Vec<CompletionCandidate> {
        let columns = columns::default_columns(&Type::Record(self.kind)).unwrap_or_default();
        let help = |object: &Value| {
            let detail_columns = columns
                .iter()
                .filter(|column| !["NAME", "ID"].contains(&&*column.title));
            let cells =
                detail_columns.flat_map(|column| column.path.find(object).into_iter().take(1));
            let cells = cells.filter(|cell| !cell.is_object() && !cell.is_array());
            let cells = cells
                .map(format_json_as_cell)
                .filter(|cell| !cell.is_empty());
            cells.take(2).collect::<Vec<_>>().join(", ")
        };

        let listed = self.fetch_objects_ignoring_errors(context);
        let named = listed.iter().filter_map(|object| {
            let key = || {
                object
                    .pointer(&format!("/{}", self.key))
                    .map(format_json_as_cell)
            };
            let name = name_of(object).map(str::to_owned).or_else(key)?;
            // MAAS expects the prefix `custom/` for uploaded images.
            let is_uploaded = object.get("kind").is_some_and(|kind| kind == "Uploaded");
            let name = if is_uploaded && !name.contains('/') {
                format!("custom/{name}")
            } else {
                name
            };
            Some(CompletionCandidate::new(name).help(Some(help(object).into())))
        });

        let mut named: Vec<CompletionCandidate> = named.collect();
        named.dedup_by(|one, other| one.get_value() == other.get_value());
        named
    }

    /// Returns the names of the machine pool documents that own the listed machines.
    pub(super) fn machine_pool_names(self, context: &CompletionContext) -> Vec<String> {
        let machines = self.fetch_objects_ignoring_errors(context);
        let members = machines.iter().filter_map(|machine| {
            let member = machine
                .get("workload_annotations")?
                .get(NODE_ANNOTATION)?
                .as_str()?;
            Some(member.split('/').next()?.to_owned())
        });
        let mut names: Vec<String> = members.collect();
        names.sort();
        names.dedup();
        names
    }

    /// Lists the objects with one request. Returns nothing after an error or a timeout.
    fn fetch_objects_ignoring_errors(self, context: &CompletionContext) -> Vec<Value> {
        if context.uses_cluster_api && self.server != ApiScope::Maas {
            return Vec::new();
        }
        let listed = async {
            let servers = ApiConfig::from_profile_or_env(context.profile.as_deref())?;
            match self.server {
                ApiScope::Maas => self.fetch_objects(&servers.maas_client()?, context).await,
                ApiScope::Palette => {
                    self.fetch_objects(&servers.palette_client()?, context)
                        .await
                }
                ApiScope::Tenant => {
                    self.fetch_objects(&servers.palette_client()?.tenant(), context)
                        .await
                }
            }
        };
        let listed = tokio::task::block_in_place(|| {
            let runtime = tokio::runtime::Handle::current();
            runtime.block_on(async { tokio::time::timeout_at(context.deadline, listed).await })
        });
        listed.ok().and_then(Result::ok).unwrap_or_default()
    }

    async fn fetch_objects<A: Api>(
        self,
        client: &A,
        context: &CompletionContext,
    ) -> Result<Vec<Value>, Error> {
        some_of(client, (self.kind)(), &context.keys).await
    }
}

/// The contexts of the kubeconfig that `kubectl` uses.
pub(super) fn kubeconfig_contexts() -> Vec<String> {
    lifecycle_driver::ManagementCluster::new().context_names()
}
