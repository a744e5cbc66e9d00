//! `palette-maas status`: shows or watches clusters, gateways and machine pools.

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use jiff::Timestamp;
use lifecycle_core::ManagedBy;
use lifecycle_driver::PoolDriver;
use lifecycle_driver::any::{AnyDocument, AnyDriver};
use lifecycle_driver::progress::Detail;
use lifecycle_driver::{Status, is_update_unfinished};
use palette_client::{ClusterFilter, ClusterSummary};
use sdk_transport::Error;
use serde::Serialize;
use serde_json::json;

use crate::args::PoolsCommand;
use crate::commands::{gateway, machine_holders, pools};
use crate::context::driver_selection::BackendArgs;
use crate::input::documents::parse_name_or_document_file_argument;
use crate::invocation::{ExitReason, Invocation};
use crate::output::document_results::is_human_readable_format;
use crate::output::format::Format;
use crate::output::node_table;
use crate::output::watch::{
    WatchLine, print_events_until_stdout_closes, watch_list_until_stdout_closes,
};

#[derive(Args, Debug)]
pub(crate) struct StatusArguments {
    /// Name of a cluster or machine pools, or path of a document [default: list clusters and machine pools]
    #[arg(value_parser = NonEmptyStringValueParser::new())]
    name: Option<String>,
    /// List every allocated or deployed machine with the cluster, gateway or pool that holds it
    #[arg(long, conflicts_with_all = ["name", "watch"])]
    machines: bool,
    /// List only the machines that a deleted cluster left behind, with the command that releases each
    #[arg(long, conflicts_with_all = ["name", "watch"])]
    orphans: bool,
    /// Keep running, and print a line for each change
    #[arg(short, long, help_heading = "Watch options")]
    watch: bool,
    /// Also show cluster conditions and MAAS status changes
    #[arg(short, long, requires_all = ["watch", "name"], help_heading = "Watch options")]
    verbose: bool,
    #[command(flatten)]
    backend: BackendArgs,
}

pub(crate) async fn run(
    invocation: &Invocation,
    arguments: StatusArguments,
) -> Result<(), ExitReason> {
    let backend = &arguments.backend;
    if arguments.machines || arguments.orphans {
        return machine_holders::run(invocation, backend, arguments.orphans).await;
    }
    let Some(name) = arguments.name else {
        return list_clusters(invocation, backend, arguments.watch).await;
    };

    let (name, document) = parse_name_or_document_file_argument(&name)?;
    if !arguments.watch
        && document
            .as_ref()
            .is_some_and(|document| document.gateway().is_ok())
    {
        return gateway::print_gateway_status(invocation, false).await;
    }

    let status = async |driver: &AnyDriver| fetch_status(driver, &name, document.as_ref()).await;
    let named = (&*name, document.as_ref());
    let (driver, snapshot) = invocation
        .run_with_matching_driver(backend, named, status)
        .await?;

    if arguments.watch {
        let detail = if arguments.verbose {
            Detail::Verbose
        } else {
            Detail::AllStates
        };
        let events = driver.follow(&name, document.as_ref());
        return print_events_until_stdout_closes(invocation, events, detail).await;
    }

    match invocation.output.format {
        None | Some(Format::Table | Format::Wide) => {
            let text = node_table::render(&snapshot, &invocation.output.output_args)?;
            invocation.output.print_report(&text)
        }
        Some(format) if format.includes_all_fields() => {
            invocation.output.print_serialized(format, &snapshot)
        }
        Some(_) => invocation
            .output
            .print_table(&node_table::column_specs(&snapshot), snapshot.rows()),
    }
}

/// Fetches the nodes and machines of a cluster, a gateway or machine pools.
pub(crate) async fn fetch_status(
    driver: &AnyDriver,
    name: &str,
    document: Option<&AnyDocument>,
) -> Result<Status, Error> {
    let is_gateway = document.is_some_and(|document| document.gateway().is_ok());
    match (driver, document.map(AnyDocument::pools)) {
        (AnyDriver::Clusters(driver), _) if is_gateway => driver.gateway_status(name).await,
        (AnyDriver::Pools(driver), Some(Ok(file))) => driver.status_with_checks(&file).await,
        _ => driver.status(name).await,
    }
}

const COLUMNS: &str = "NAME:.name,STATE:.state,HEALTH:.health,NODES:.nodes,HEALTHY:.healthy_nodes,CREATED:.created,KUBERNETES:.kubernetes_version,+PROJECT:.project,+UID:.uid";

#[derive(Clone, PartialEq, Serialize)]
struct ClusterRow {
    name: String,
    uid: String,
    state: Option<String>,
    health: Option<String>,
    kubernetes_version: Option<String>,
    /// Whether nodes may still run an earlier version.
    update_unfinished: bool,
    nodes: u32,
    healthy_nodes: u32,
    created: Option<Timestamp>,
    /// Empty for a cluster in the tenant scope.
    project: String,
}

async fn list_clusters(
    invocation: &Invocation,
    backend: &BackendArgs,
    watch: bool,
) -> Result<(), ExitReason> {
    if backend.select_backend(None) == ManagedBy::ClusterApi {
        let message = "`status` requires a cluster name with Cluster API";
        let list = sdk_transport::Suggestion::kubectl(["get", "clusters", "--all-namespaces"]);
        let hint = format!("run `{list}` to list the clusters");
        return Err(Error::invalid_input(message).with_hint(hint).into());
    }

    let servers = invocation.resolve_api_config()?;
    if !servers.has_palette_url() && backend.kind.is_none() {
        return pools::run(invocation, PoolsCommand::List { watch }).await;
    }

    let palette = servers.palette_client()?;
    let clusters = async || {
        let clusters = palette.clusters().list(&ClusterFilter::default());
        let clusters = clusters.collect_all().await?.complete()?;
        let mut rows = Vec::new();
        for cluster in &clusters {
            // A cluster that cannot be read must not hide the others.
            let is_unfinished = is_update_unfinished(&palette, cluster).await;
            let mut row = ClusterRow::new(cluster, is_unfinished.unwrap_or(false));
            if row.kubernetes_version.is_none() && cluster.spec.profiles.is_empty() {
                row.kubernetes_version = read_kubernetes_version(&palette, cluster).await;
            }
            rows.push(row);
        }
        Ok::<_, Error>(rows)
    };

    if watch {
        let lines = async || {
            Ok(clusters()
                .await?
                .iter()
                .map(ClusterRow::format_for_watch_output)
                .collect())
        };
        return watch_list_until_stdout_closes(invocation, palette.clock(), lines).await;
    }

    let mut rows: Vec<ClusterRow> = clusters().await?;
    let output = &invocation.output;
    let is_for_people = is_human_readable_format(invocation);
    for row in rows
        .iter_mut()
        .filter(|row| is_for_people && row.update_unfinished)
    {
        row.kubernetes_version
            .get_or_insert_default()
            .push_str(" (update unfinished)");
    }
    if !rows.is_empty() || !is_for_people {
        output.print_table(COLUMNS, rows.iter().map(|row| json!(row)).collect())?;
    }

    // Scripts expect one kind of row, and `--sort-by` names a column of the clusters.
    let allows_pool_rows =
        is_for_people && !output.output_args.no_headers && output.output_args.sort_by.is_none();
    let mut pools = Vec::new();
    if allows_pool_rows && backend.kind.is_none() && servers.has_maas_url() {
        match async { pools::read_pool_rows(&PoolDriver::new(servers.maas_client()?)).await }.await
        {
            Ok(rows) => pools = rows,
            Err(error) => log!("warning: cannot list machine pools: {}", error.message()),
        }
    }

    match (rows.is_empty(), pools.is_empty()) {
        (true, true) if is_for_people => log!("No clusters found."),
        (_, true) => {}
        (is_first, false) => {
            output.print_text(if is_first {
                "Machine pools:"
            } else {
                "\nMachine pools:"
            })?;
            pools::print_pool_table(invocation, &pools)?;
        }
    }
    Ok(())
}

/// A summary may name only an add-on profile, but the cluster itself has all of its profiles.
async fn read_kubernetes_version(
    palette: &palette_client::Client,
    summary: &ClusterSummary,
) -> Option<String> {
    let project = summary.metadata.project_uid();
    let palette = project.map_or_else(|| palette.clone(), |uid| palette.project(uid));
    let cluster = palette.cluster(&summary.metadata.uid).get().await.ok()?;
    cluster.kubernetes_version().map(str::to_owned)
}

impl ClusterRow {
    fn new(cluster: &ClusterSummary, update_unfinished: bool) -> Self {
        let spec = &cluster.spec;
        let status = &cluster.status;
        let pools = spec
            .cloud_config
            .iter()
            .flat_map(|config| &config.node_pools);
        let (nodes, healthy_nodes) = pools.fold((0, 0), |(size, healthy), pool| {
            (size + pool.size, healthy + pool.healthy)
        });
        Self {
            name: cluster.metadata.name.clone(),
            uid: cluster.metadata.uid.clone(),
            state: status.state.as_ref().map(|state| state.as_str().to_owned()),
            health: cluster.health().map(str::to_owned),
            kubernetes_version: cluster.kubernetes_version().map(str::to_owned),
            nodes,
            healthy_nodes,
            update_unfinished,
            created: cluster.metadata.creation_timestamp,
            project: spec.project_meta.clone().unwrap_or_default().name,
        }
    }

    fn format_for_watch_output(&self) -> WatchLine {
        let state = self.state.as_deref().unwrap_or("unknown");
        let health = self.health.iter().map(|health| format!(", {health}"));
        let health: String = health.collect();
        let nodes = format!("{}/{} nodes healthy", self.healthy_nodes, self.nodes);
        let update = if self.update_unfinished {
            ", update unfinished"
        } else {
            ""
        };
        WatchLine::new(
            &self.name,
            format!("{state}{health}, {nodes}{update}"),
            self,
        )
    }
}
