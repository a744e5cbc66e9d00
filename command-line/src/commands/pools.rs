//! Pools of machines on MAAS, without Palette.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::Stdio;

use clap::Args;
use lifecycle_core::MachineSet;
use lifecycle_driver::any::{AnyDocument, AnyDriver};
use lifecycle_driver::pools::{PoolDriver, PoolsSource};
use lifecycle_driver::{Look, NodeSeen};
use sdk_transport::{Clock, Error};
use serde::Serialize;
use serde_json::json;

use crate::args::{Machines, MaintenanceArguments, PoolsCommand};
use crate::commands::scale::pool_and_size;
use crate::input::documents::named;
use crate::output::progress::follow_into;
use crate::output::results::is_for_people;
use crate::output::run_report::Report;
use crate::output::shell;
use crate::output::watch::{Line, watch_lines};
use crate::session::{Session, Stop};

/// Commands for single machines of pools.
#[derive(Args, Clone, Debug, Default)]
pub(crate) struct Hooks {
    /// Of machine pools: run this before a machine that was in use is given back; it finds MACHINE_NAME, MACHINE_ADDRESSES, MACHINE_POOL and MACHINE_ID
    #[arg(long, value_name = "COMMAND")]
    pub(crate) before_release: Option<String>,
    /// Of machine pools: run this in the same way when a new machine is deployed
    #[arg(long, value_name = "COMMAND")]
    pub(crate) after_deploy: Option<String>,
}

/// The driver, which runs these commands for single machines if it is one of pools.
pub(crate) fn hooked(driver: AnyDriver, hooks: &Hooks) -> AnyDriver {
    let AnyDriver::Pools(mut pools) = driver else {
        return driver;
    };
    if let Some(command) = hooks.before_release.clone() {
        *pools = pools.before_release(move |machine| run_for(command.clone(), machine));
    }
    if let Some(command) = hooks.after_deploy.clone() {
        *pools = pools.after_deploy(move |machine| run_for(command.clone(), machine));
    }
    AnyDriver::Pools(pools)
}

/// The program of a hook command, for errors. Its arguments and variable assignments may contain secrets.
fn without_arguments(command: &str) -> String {
    let is_plain = |letter: char| letter.is_alphanumeric() || "/\\.:_-~".contains(letter);
    let command = command.trim();
    let program = command.split_whitespace().next().unwrap_or_default();
    match program.chars().all(is_plain) {
        true if program == command => program.to_owned(),
        true => format!("{program} …"),
        false => "…".to_owned(),
    }
}

/// Runs a command in a shell, which finds the machine in its environment.
pub(crate) async fn run_for(command: String, machine: NodeSeen) -> Result<(), Error> {
    let mut process = shell::running(&command);
    process
        .env("MACHINE_NAME", machine.name)
        .env("MACHINE_ADDRESSES", machine.addresses.join(" "))
        .env("MACHINE_POOL", machine.pool)
        .env("MACHINE_ID", machine.uid)
        .stdin(Stdio::null());
    let command = without_arguments(&command);
    let failed = |why: String| Err(Error::refused("E_HOOK_FAILED", why));
    match tokio::task::spawn_blocking(move || shell::status_and_last_errors(process)).await {
        Ok(Ok((status, _))) if status.success() => Ok(()),
        Ok(Ok((status, errors))) => {
            let said = String::from_utf8_lossy(&errors);
            let last = said.lines().next_back().unwrap_or_default();
            failed(format!("`{command}` ended with {status}: {last}"))
        }
        Ok(Err(error)) => failed(format!("`{command}` cannot be run: {error}")),
        Err(error) => failed(format!("`{command}`: {error}")),
    }
}

/// Keeps pools as described until Ctrl-C, also after their file has changed.
pub(crate) async fn watch(
    session: &Session,
    driver: &AnyDriver,
    document: &AnyDocument,
    mut report: Report,
) -> Result<(), Stop> {
    let file = PathBuf::from(&document.file);
    let source = if file.is_file() {
        PoolsSource::from(file)
    } else {
        document.pools()?.into()
    };
    let name = document.name().to_owned();
    if let Some(metrics) = session.metrics() {
        metrics.count(driver, &name);
    }
    let stays = move |event| {
        report.heard(event);
        let left =
            format!("{name}: its machines stay as they are, and `palette-maas apply` goes on");
        session.leaves(move || Some(left.clone()));
    };
    let keeping = driver.pools("`--watch`")?.keep(source);
    Ok(follow_into(session, keeping, stays).await?)
}

pub(crate) async fn run(session: &Session, command: PoolsCommand) -> Result<(), Stop> {
    let maas = session.servers()?.maas()?;
    let clock = maas.server_clock();
    let driver = PoolDriver::new(maas);
    match command {
        PoolsCommand::List { watch } => list(session, &driver, watch.then_some(&clock)).await?,
        PoolsCommand::Remove { name, machine } => {
            let name = name_of(&driver, &name).await?;
            driver.remove(&name, &machine).await?;
            say!("The next `palette-maas apply` of {name} gets another machine for {machine}.");
        }
        PoolsCommand::Readmit { name, machine } => {
            let name = name_of(&driver, &name).await?;
            driver.readmit(&name, &machine).await?;
            say!("{name} can take {machine} again.");
        }
        PoolsCommand::Scale { name, wanted, .. } => {
            let (pool, size) = pool_and_size(&wanted, "pools scale lab workers 5")?;
            let name = name_of(&driver, &name).await?;
            let pool = driver.scale(&name, pool.as_deref(), size).await?;
            say!(
                "{pool} of {name} gets {size} machines with the next `palette-maas apply`, or within a minute where `--watch` keeps it."
            );
        }
        PoolsCommand::Maintenance(MaintenanceArguments { machines, end }) => {
            let Machines { machine, zone, tag } = machines;
            let zone = zone.map(MachineSet::Zone);
            let set = machine.map(MachineSet::Machine).or(zone);
            let Some(set) = set.or(tag.map(MachineSet::Tag)) else {
                return Err(Error::invalid_input("no machine is named").into());
            };
            let (names, what) = if end {
                (driver.end_maintenance(&set).await?, "Out of maintenance")
            } else {
                (driver.begin_maintenance(&set).await?, "Left alone")
            };
            let names = if names.is_empty() {
                "none".to_owned()
            } else {
                names.join(", ")
            };
            say!("{what}: {names}");
        }
        PoolsCommand::Pause { name } => {
            let name = name_of(&driver, &name).await?;
            driver.pause(&name).await?;
            say!("Nobody changes {name} until `palette-maas pools resume {name}`.");
        }
        PoolsCommand::Resume { name } => {
            let name = name_of(&driver, &name).await?;
            driver.resume(&name).await?;
            say!("{name} can be changed again.");
        }
    }
    Ok(())
}

/// The name of pools that there are, or that in their document.
async fn name_of(driver: &PoolDriver, name: &str) -> Result<String, Error> {
    match named(name)? {
        (_, Some(document)) => Ok(document.pools()?.document.name),
        (name, None) => {
            driver.check_name(&name).await?;
            Ok(name)
        }
    }
}

/// Shows all pools that machines belong to.
/// With a clock also each change from there on.
async fn list(session: &Session, driver: &PoolDriver, watch: Option<&Clock>) -> Result<(), Stop> {
    let all = async || {
        let all = driver.list().await?;
        let rows = all.iter().flat_map(|(name, look)| rows(name, look));
        Ok::<Vec<Row>, Error>(rows.collect())
    };
    if let Some(clock) = watch {
        let lines = async || Ok(all().await?.iter().map(Row::line).collect());
        return watch_lines(session, clock, lines).await;
    }
    let all = all().await?;
    if all.is_empty() && is_for_people(session) {
        say!("No machine belongs to a pool. `palette-maas init pools` begins with one.");
        return Ok(());
    }
    let columns = "NAME:.name,POOL:.pool,MACHINES:.machines,STATE:.state,+READY:.ready";
    session
        .output
        .list(columns, all.iter().map(|row| json!(row)).collect())
}

/// A pool in a list.
#[derive(Serialize)]
struct Row {
    name: String,
    pool: String,
    machines: usize,
    ready: usize,
    state: String,
}

impl Row {
    fn line(&self) -> Line {
        let Self {
            name, pool, state, ..
        } = self;
        Line::new(&format!("{name}/{pool}"), state.clone(), self)
    }
}

fn rows(name: &str, look: &Look) -> Vec<Row> {
    let mut pools: BTreeMap<&str, Vec<&NodeSeen>> = BTreeMap::new();
    for node in &look.nodes {
        pools.entry(&node.pool).or_default().push(node);
    }
    let rows = pools.into_iter().map(|(pool, nodes)| {
        let ready = nodes.iter().filter(|node| node.ready).count();
        let mut states: BTreeMap<&str, usize> = BTreeMap::new();
        for node in nodes.iter().filter(|node| !node.ready) {
            *states.entry(&node.state).or_default() += 1;
        }
        let states = states
            .into_iter()
            .map(|(state, count)| format!("{count} {state}"));
        let ready_in_words = (ready > 0).then(|| format!("{ready} ready"));
        let paused = look.is("Paused").then(|| "paused".to_owned());
        let state = paused.into_iter().chain(ready_in_words).chain(states);
        Row {
            name: name.to_owned(),
            pool: pool.to_owned(),
            machines: nodes.len(),
            ready,
            state: state.collect::<Vec<_>>().join(", "),
        }
    });
    rows.collect()
}

#[cfg(test)]
mod tests {
    use super::without_arguments;

    #[test]
    fn hook_errors_omit_arguments_and_variables() {
        for (command, shown) in [
            ("./drain.sh", "./drain.sh"),
            ("curl -u admin:hunter2 localhost", "curl …"),
            ("TOKEN=hunter2 ./drain.sh", "…"),
        ] {
            assert_eq!(without_arguments(command), shown);
        }
    }
}
