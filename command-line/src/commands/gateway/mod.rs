//! Private cloud gateways: asked for, installed, upgraded and deleted.

mod prompts;

use std::io::IsTerminal;
use std::path::Path;

use lifecycle_driver::document::write;
use palette_client::Gateway;
use sdk_transport::{Error, ErrorKind, WaitOptions};
use serde_json::json;

use crate::args::GatewayCommand;
use crate::commands::init::save;
use crate::output::confirm;
use crate::output::progress::follow;
use crate::output::results::is_for_people;
use crate::output::watch::{Line, watch_lines};
use crate::session::{Session, Stop};
use prompts::ask;

pub(crate) async fn run(session: &Session, command: GatewayCommand) -> Result<(), Stop> {
    match command {
        GatewayCommand::Init { write } => init(session, &write).await,
        GatewayCommand::Status { watch } => status(session, watch).await,
        GatewayCommand::Upgrade { name, yes } => upgrade(session, &name, yes).await,
        GatewayCommand::Delete { name, yes } => delete(session, &name, yes).await,
    }
}

pub(crate) async fn delete(session: &Session, name: &str, yes: bool) -> Result<(), Stop> {
    if !yes {
        let question = "Delete the gateway {}, and give its machines back to MAAS?";
        confirm(&question.replace("{}", name)).await?;
    }
    let driver = session.servers()?.driver()?;
    let deleted = follow(session, driver.delete_gateway(name)).await?;
    session.output.value(name, &deleted)
}

async fn init(session: &Session, file: &Path) -> Result<(), Stop> {
    if !std::io::stdin().is_terminal() {
        let error = Error::invalid_input("there is no terminal to ask on");
        return Err(error
            .with_hint("`palette-maas init gateway` writes a document without questions")
            .into());
    }
    let driver = session.servers()?.driver()?;
    say!("An empty line takes what stands in brackets, `<` goes back.");
    let gateway = driver.guide_gateway(ask).await?;
    save(session, file, &format!("---\n{}", write(&gateway)?))?;
    say!("Next: palette-maas apply {}", file.display());
    Ok(())
}

pub(crate) async fn status(session: &Session, watch: bool) -> Result<(), Stop> {
    let palette = session.servers()?.palette()?.tenant();
    let gateways = async || palette.gateways().list().await?.complete();
    if watch {
        let lines = async || Ok(gateways().await?.iter().map(line_of).collect());
        return watch_lines(session, palette.clock(), lines).await;
    }
    let gateways = gateways().await?;
    if gateways.is_empty() && is_for_people(session) {
        say!("There are no gateways. `palette-maas gateway init` begins with one.");
        return Ok(());
    }
    let columns = "NAME:.metadata.name,STATE:.status.state,CONNECTED:.status.is_active,READY:.status.is_ready,UID:.metadata.uid";
    let rows = gateways.iter().map(|gateway| json!(gateway));
    session.output.list(columns, rows.collect())
}

fn line_of(gateway: &Gateway) -> Line {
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
    Line::new(name, state, &value)
}

async fn upgrade(session: &Session, name: &str, yes: bool) -> Result<(), Stop> {
    let palette = session.servers()?.palette()?.tenant();
    let gateway = palette.gateways().find(name).await?;
    let handle = palette.gateway(&gateway.metadata.uid);
    let updates = handle.updates().await?;
    if updates.is_empty() {
        say!("{name} is up to date.");
        return Ok(());
    }
    for update in &updates {
        let (name, version) = (&update.name, &update.profile_version);
        say!("{name} {version}");
    }
    if !yes {
        confirm("Install these? Palette may replace the gateway's nodes.").await?;
    }
    handle.apply_updates().await?;
    session.leaves(|| Some("Palette goes on with the upgrade by itself".to_owned()));
    match handle.wait_running(&WaitOptions::default()).await {
        Ok(_) => {
            say!("{name} runs.");
            Ok(())
        }
        Err(error) if error.kind() == ErrorKind::Timeout => Err(error
            .with_hint("`palette-maas gateway status` shows how it goes")
            .into()),
        Err(error) => Err(error.into()),
    }
}
