//! `palette-maas gateway`: configures, lists, upgrades and deletes private cloud gateways.

mod prompts;

use std::io::IsTerminal;
use std::path::Path;

use lifecycle_driver::document::write;
use palette_client::Gateway;
use sdk_transport::{Error, ErrorKind, WaitOptions};
use serde_json::json;

use crate::args::GatewayCommand;
use crate::commands::init::write_new_file;
use crate::output::confirm;
use crate::output::progress::run_with_progress;
use crate::output::results::is_human_readable;
use crate::output::watch::{WatchLine, watch_list};
use crate::session::{ExitReason, Session};
use prompts::prompt_for_reply;

pub(crate) async fn run(session: &Session, command: GatewayCommand) -> Result<(), ExitReason> {
    match command {
        GatewayCommand::Init { write } => init(session, &write).await,
        GatewayCommand::Status { watch } => status(session, watch).await,
        GatewayCommand::Upgrade { name, yes } => upgrade(session, &name, yes).await,
        GatewayCommand::Delete { name, yes } => delete(session, &name, yes).await,
    }
}

pub(crate) async fn delete(session: &Session, name: &str, yes: bool) -> Result<(), ExitReason> {
    if !yes {
        let question = "Delete the gateway {}, and give its machines back to MAAS?";
        confirm(&question.replace("{}", name)).await?;
    }
    let driver = session.servers()?.driver()?;
    let deleted = run_with_progress(session, driver.delete_gateway(name)).await?;
    session.output.print_value(name, &deleted)
}

async fn init(session: &Session, file: &Path) -> Result<(), ExitReason> {
    if !std::io::stdin().is_terminal() {
        let error = Error::invalid_input("there is no terminal to ask on");
        return Err(error
            .with_hint("`palette-maas init gateway` writes a document without questions")
            .into());
    }
    let driver = session.servers()?.driver()?;
    log!("An empty line takes what stands in brackets, `<` goes back.");
    let gateway = driver.guide_gateway(prompt_for_reply).await?;
    write_new_file(session, file, &format!("---\n{}", write(&gateway)?))?;
    log!("Next: palette-maas apply {}", file.display());
    Ok(())
}

pub(crate) async fn status(session: &Session, watch: bool) -> Result<(), ExitReason> {
    let palette = session.servers()?.palette()?.tenant();
    let gateways = async || palette.gateways().list().await?.complete();
    if watch {
        let lines = async || Ok(gateways().await?.iter().map(to_watch_line).collect());
        return watch_list(session, palette.clock(), lines).await;
    }
    let gateways = gateways().await?;
    if gateways.is_empty() && is_human_readable(session) {
        log!("There are no gateways. `palette-maas gateway init` begins with one.");
        return Ok(());
    }
    let columns = "NAME:.metadata.name,STATE:.status.state,CONNECTED:.status.is_active,READY:.status.is_ready,UID:.metadata.uid";
    let rows = gateways.iter().map(|gateway| json!(gateway));
    session.output.print_table(columns, rows.collect())
}

fn to_watch_line(gateway: &Gateway) -> WatchLine {
    let status = &gateway.status;
    let is = |is: bool| if is { "" } else { "not " };
    let state = format!(
        "{}, {}connected, {}ready",
        status.state,
        is(status.is_active),
        is(status.is_ready)
    );
    let (name, uid) = (&gateway.metadata.name, &gateway.metadata.uid);
    let value = json!({
        "name": name, "uid": uid, "state": status.state,
        "connected": status.is_active, "ready": status.is_ready,
    });
    WatchLine::new(name, state, &value)
}

async fn upgrade(session: &Session, name: &str, yes: bool) -> Result<(), ExitReason> {
    let palette = session.servers()?.palette()?.tenant();
    let gateway = palette.gateways().find(name).await?;
    let handle = palette.gateway(&gateway.metadata.uid);
    let updates = handle.updates().await?;
    if updates.is_empty() {
        log!("{name} is up to date.");
        return Ok(());
    }
    for update in &updates {
        let (name, version) = (&update.name, &update.profile_version);
        log!("{name} {version}");
    }
    if !yes {
        confirm("Install these? Palette may replace the gateway's nodes.").await?;
    }
    handle.apply_updates().await?;
    session.set_interrupt_report(|| Some("Palette goes on with the upgrade by itself".to_owned()));
    match handle.wait_running(&WaitOptions::default()).await {
        Ok(_) => {
            log!("{name} runs.");
            Ok(())
        }
        Err(error) if error.kind() == ErrorKind::Timeout => Err(error
            .with_hint("`palette-maas gateway status` shows how it goes")
            .into()),
        Err(error) => Err(error.into()),
    }
}
