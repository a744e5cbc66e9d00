//! `palette-maas pools`, and the watch mode of machine pools.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;

use lifecycle_core::MachineSet;
use lifecycle_driver::any::{AnyDocument, AnyDriver};
use lifecycle_driver::pools::{PoolDriver, PoolsSource};
use lifecycle_driver::{ObservedNode, Status};
use sdk_transport::{Clock, Error};
use serde::Serialize;
use serde_json::json;

use crate::args::{MachineSelector, MaintenanceArguments, PoolsCommand};
use crate::commands::adoption;
use crate::input::documents::parse_name_or_document_file_argument;
use crate::invocation::{ExitReason, Invocation};
use crate::output::apply_report::RunReport;
use crate::output::document_results::is_human_readable_format;
use crate::output::progress::describe_leftover_resources;
use crate::output::progress::run_with_progress_and_event_callback;
use crate::output::watch::{WatchLine, watch_list_until_stdout_closes};

/// Implements `apply --watch`: reconciles machine pools until Ctrl-C, and picks up changes to their file.
pub(crate) async fn reconcile_continuously(
    invocation: &Invocation,
    driver: &AnyDriver,
    document: &AnyDocument,
    mut report: RunReport,
) -> Result<(), ExitReason> {
    let file = PathBuf::from(&document.file);
    let source = if file.is_file() {
        PoolsSource::from(file)
    } else {
        document.pools()?.into()
    };
    let name = document.name().to_owned();
    if let Some(metrics) = invocation.metrics() {
        metrics.select_machines_to_count(driver, &name, Some(document));
    }
    let operation = driver.pools("`--watch`")?.reconcile(source);
    let remainder = Arc::new(operation.remainder_handle());
    let on_event = move |event| {
        report.record_event(0, event);
        let hint = format!(
            "The machines of \"{name}\" stay as they are. To resume, run `{}` again.",
            command!("apply")
        );
        let remainder = Arc::clone(&remainder);
        invocation.set_interrupt_message_callback(move || {
            Some(match describe_leftover_resources(&remainder()) {
                Some(cordons) => format!("{cordons}\n{hint}"),
                None => hint.clone(),
            })
        });
    };
    Ok(run_with_progress_and_event_callback(invocation, operation, on_event).await?)
}

pub(crate) async fn run(invocation: &Invocation, command: PoolsCommand) -> Result<(), ExitReason> {
    let maas = invocation.resolve_api_config()?.maas_client()?;
    let clock = maas.server_clock();
    let driver = PoolDriver::new(maas);

    match command {
        PoolsCommand::List { watch } => {
            list_pools(invocation, &driver, watch.then_some(&clock)).await?;
        }
        PoolsCommand::Adopt(arguments) => adoption::adopt(invocation, arguments).await?,
        PoolsCommand::Disown(arguments) => adoption::disown(invocation, &driver, arguments).await?,
        PoolsCommand::Remove { name, machine } => {
            let name = resolve_pools_document_name(&driver, &name).await?;
            driver.remove(&name, &machine).await?;
            log!(
                "Marked {machine} for removal from \"{name}\". The next `{}` will replace it.",
                command!("apply")
            );
        }
        PoolsCommand::Readmit { name, machine } => {
            let name = resolve_pools_document_name(&driver, &name).await?;
            driver.readmit(&name, &machine).await?;
            log!("Readmitted {machine}: the machine pools \"{name}\" can use it again.");
        }
        PoolsCommand::Scale { name, size, .. } => {
            let (pool, size) = size.parse(&["pools", "scale", &name])?;
            let name = resolve_pools_document_name(&driver, &name).await?;
            let pool = driver.scale(&name, pool.as_deref(), size).await?;
            log!("Set the size of pool \"{pool}\" in \"{name}\" to {size}.");
            log!(
                "It takes effect at the next `{}`, or within a minute if `apply --watch` is running.",
                command!("apply")
            );
        }
        PoolsCommand::Maintenance(MaintenanceArguments {
            machines,
            end,
            backend,
        }) => {
            let MachineSelector { machine, zone, tag } = machines;
            let zone = zone.map(MachineSet::Zone);
            let set = machine.map(MachineSet::Machine).or(zone);
            let Some(set) = set.or(tag.map(MachineSet::Tag)) else {
                return Err(Error::invalid_input("no machines were selected")
                    .with_hint("pass a hostname, `--zone` or `--tag`")
                    .into());
            };

            let names = match (invocation.find_cluster_api_driver(&backend)?, end) {
                (Some(clusters), false) => clusters.begin_maintenance(&set).await?,
                (Some(clusters), true) => clusters.end_maintenance(&set).await?,
                (None, false) => driver.begin_maintenance(&set).await?,
                (None, true) => driver.end_maintenance(&set).await?,
            };

            let label = if end {
                "Taken out of maintenance mode"
            } else {
                "In maintenance mode"
            };
            let names = if names.is_empty() {
                "none".to_owned()
            } else {
                names.join(", ")
            };
            log!("{label}: {names}");
        }
        PoolsCommand::Pause { name } => {
            let name = resolve_pools_document_name(&driver, &name).await?;
            driver.pause(&name).await?;
            log!(
                "Paused \"{name}\". To resume, run `{}`.",
                command!("pools", "resume", name)
            );
        }
        PoolsCommand::Resume { name } => {
            let name = resolve_pools_document_name(&driver, &name).await?;
            driver.resume(&name).await?;
            log!("Resumed \"{name}\".");
        }
    }
    Ok(())
}

/// Returns the name in a machine pool document, or checks that machine pools with this name exist.
async fn resolve_pools_document_name(driver: &PoolDriver, name: &str) -> Result<String, Error> {
    match parse_name_or_document_file_argument(name)? {
        (_, Some(document)) => Ok(document.pools()?.document.name),
        (name, None) => {
            driver.check_name(&name).await?;
            Ok(name)
        }
    }
}

/// Lists all pools that have machines. With a clock in `watch`, also prints later changes.
async fn list_pools(
    invocation: &Invocation,
    driver: &PoolDriver,
    watch: Option<&Clock>,
) -> Result<(), ExitReason> {
    let all = async || read_pool_rows(driver).await;
    if let Some(clock) = watch {
        let lines = async || {
            Ok(all()
                .await?
                .iter()
                .map(PoolRow::format_for_watch_output)
                .collect())
        };
        return watch_list_until_stdout_closes(invocation, clock, lines).await;
    }
    let all = all().await?;
    if all.is_empty() && is_human_readable_format(invocation) {
        log!(
            "No machine pools found. To get started, run `{}`.",
            command!("init", "pools")
        );
        return Ok(());
    }
    print_pool_table(invocation, &all)
}

pub(super) async fn read_pool_rows(driver: &PoolDriver) -> Result<Vec<PoolRow>, Error> {
    let all = driver.list().await?;
    Ok(all
        .iter()
        .flat_map(|(name, status)| build_pool_table_rows(name, status))
        .collect())
}

pub(super) fn print_pool_table(invocation: &Invocation, all: &[PoolRow]) -> Result<(), ExitReason> {
    let columns = "NAME:.name,POOL:.pool,MACHINES:.machines,STATE:.state,+READY:.ready";
    invocation
        .output
        .print_table(columns, all.iter().map(|row| json!(row)).collect())
}

#[derive(Serialize)]
pub(super) struct PoolRow {
    name: String,
    pool: String,
    machines: usize,
    ready: usize,
    state: String,
}

impl PoolRow {
    fn format_for_watch_output(&self) -> WatchLine {
        let Self {
            name, pool, state, ..
        } = self;
        WatchLine::new(&format!("{name}/{pool}"), state.clone(), self)
    }
}

fn build_pool_table_rows(name: &str, snapshot: &Status) -> Vec<PoolRow> {
    let mut pools: BTreeMap<&str, Vec<&ObservedNode>> = BTreeMap::new();
    for node in &snapshot.nodes {
        pools.entry(&node.pool).or_default().push(node);
    }
    // A pool may have nothing left but a stuck machine.
    for repair in &snapshot.repairs {
        pools.entry(&repair.pool).or_default();
    }

    let rows = pools.into_iter().map(|(pool, nodes)| {
        let repairs = || snapshot.repairs.iter().filter(|repair| repair.pool == pool);
        let healthy = || {
            nodes
                .iter()
                .filter(|node| repairs().all(|repair| repair.name != node.name))
        };
        let ready = healthy().filter(|node| node.ready).count();
        let unready = healthy()
            .filter(|node| !node.ready)
            .map(|node| node.state.clone());
        let cordoned = healthy().filter(|node| node.ready && node.cordoned).count();
        let cordoned = std::iter::repeat_n("out of service".to_owned(), cordoned);
        let in_service = ready - cordoned.len();

        let mut states: BTreeMap<String, usize> = BTreeMap::new();
        let in_repair = repairs().map(|repair| repair.state.to_string());
        for state in unready.chain(cordoned).chain(in_repair) {
            *states.entry(state).or_default() += 1;
        }
        let states = states
            .into_iter()
            .map(|(state, count)| format!("{count} {state}"));

        let ready_text = (in_service > 0).then(|| format!("{in_service} ready"));
        let paused = snapshot.is("Paused").then(|| "paused".to_owned());
        let suspended = snapshot
            .conditions
            .iter()
            .any(|condition| {
                condition.name == lifecycle_driver::Status::UPDATE_SUSPENDED
                    && condition.reason == pool
            })
            .then(|| "update suspended".to_owned());
        let state = paused
            .into_iter()
            .chain(suspended)
            .chain(ready_text)
            .chain(states);
        PoolRow {
            name: name.to_owned(),
            pool: pool.to_owned(),
            machines: nodes.len(),
            ready,
            state: state.collect::<Vec<_>>().join(", "),
        }
    });
    rows.collect()
}
