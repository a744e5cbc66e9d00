//! Clusters, gateways and pools as they are, and each change from there on.

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use jiff::Timestamp;
use lifecycle_core::ManagedBy;
use lifecycle_driver::Look;
use lifecycle_driver::any::{AnyDocument, AnyDriver};
use palette_client::{ClusterFilter, ClusterSummary};
use sdk_transport::Error;
use serde::Serialize;
use serde_json::json;

use crate::args::PoolsCommand;
use crate::commands::{gateway, pools};
use crate::context::backend::Through;
use crate::input::documents::named;
use crate::output::format::Format;
use crate::output::node_table::Nodes;
use crate::output::results::is_for_people;
use crate::output::watch::{Line, watch_lines, watch_one};
use crate::session::{Session, Stop};

#[derive(Args, Debug)]
pub(crate) struct StatusArguments {
    /// The cluster or the machine pools, or the document of anything
    #[arg(value_parser = NonEmptyStringValueParser::new())]
    name: Option<String>,
    /// Write a line for each change as it happens, until Ctrl-C or until it is gone
    #[arg(short, long)]
    watch: bool,
    #[command(flatten)]
    through: Through,
}

pub(crate) async fn run(session: &Session, arguments: StatusArguments) -> Result<(), Stop> {
    let through = &arguments.through;
    let Some(name) = arguments.name else {
        return all(session, through, arguments.watch).await;
    };
    let (name, document) = named(&name)?;
    if !arguments.watch && document.as_ref().is_some_and(|it| it.gateway().is_ok()) {
        return gateway::status(session, false).await;
    }
    let status = async |driver: &AnyDriver| status_of(driver, &name, document.as_ref()).await;
    let named = (&*name, document.as_ref());
    let (driver, look) = session.named(through, named, status).await?;
    if arguments.watch {
        return watch_one(session, driver.follow(&name, document.as_ref())).await;
    }
    let nodes = Nodes::of(&driver, &name, &look);
    match session.output.format {
        None | Some(Format::Table | Format::Wide) => {
            let text = nodes.text(&session.output.writing)?;
            session.output.text(&text)
        }
        Some(format) if format.is_data() => session.output.data(format, &look),
        Some(_) => session.output.list(nodes.columns, nodes.rows),
    }
}

/// The nodes and machines of what has this name.
pub(crate) async fn status_of(
    driver: &AnyDriver,
    name: &str,
    document: Option<&AnyDocument>,
) -> Result<Look, Error> {
    match driver {
        AnyDriver::Clusters(driver) if document.is_some_and(|it| it.gateway().is_ok()) => {
            driver.gateway_status(name).await
        }
        driver => driver.status(name).await,
    }
}

const COLUMNS: &str = "NAME:.name,STATE:.state,HEALTH:.health,NODES:.nodes,HEALTHY:.healthy_nodes,CREATED:.created,+PROJECT:.project,+UID:.uid";

/// A cluster in a list.
#[derive(Clone, PartialEq, Serialize)]
struct Row {
    name: String,
    uid: String,
    state: Option<String>,
    health: Option<String>,
    nodes: u32,
    healthy_nodes: u32,
    created: Option<Timestamp>,
    /// Empty outside all projects.
    project: String,
}

async fn all(session: &Session, through: &Through, watch: bool) -> Result<(), Stop> {
    if through.managed_by(None) == ManagedBy::ClusterApi {
        let message = "with Cluster API `status` shows one cluster at a time";
        let hint = "`kubectl get clusters --all-namespaces` lists all of them";
        return Err(Error::invalid_input(message).with_hint(hint).into());
    }
    let servers = session.servers()?;
    if !servers.has_palette() && through.through.is_none() {
        return pools::run(session, PoolsCommand::List { watch }).await;
    }
    let palette = servers.palette()?;
    let clusters = async || {
        let clusters = palette.clusters().list(&ClusterFilter::default());
        let clusters = clusters.collect_all().await?.complete()?;
        Ok::<Vec<Row>, Error>(clusters.iter().map(Row::of).collect())
    };
    if watch {
        let lines = async || Ok(clusters().await?.iter().map(Row::line).collect());
        return watch_lines(session, palette.clock(), lines).await;
    }
    let rows: Vec<Row> = clusters().await?;
    if rows.is_empty() && is_for_people(session) {
        say!("There are no clusters.");
        return Ok(());
    }
    session
        .output
        .list(COLUMNS, rows.iter().map(|row| json!(row)).collect())
}

impl Row {
    fn of(cluster: &ClusterSummary) -> Self {
        let (spec, status) = (&cluster.spec, &cluster.status);
        let pools = spec.cloud_config.iter().flat_map(|it| &it.node_pools);
        let (nodes, healthy_nodes) = pools.fold((0, 0), |(size, healthy), pool| {
            (size + pool.size, healthy + pool.healthy)
        });
        Self {
            name: cluster.metadata.name.clone(),
            uid: cluster.metadata.uid.clone(),
            state: status.state.as_ref().map(|it| it.as_str().to_owned()),
            health: status.health.as_ref().map(|it| it.state.clone()),
            nodes,
            healthy_nodes,
            created: cluster.metadata.creation_timestamp,
            project: spec.project_meta.clone().unwrap_or_default().name,
        }
    }

    fn line(&self) -> Line {
        let state = self.state.as_deref().unwrap_or("unknown");
        let health = self.health.iter().map(|health| format!(", {health}"));
        let health: String = health.collect();
        let nodes = format!("{} of {} nodes are healthy", self.healthy_nodes, self.nodes);
        Line::new(&self.name, format!("{state}{health}, {nodes}"), self)
    }
}
