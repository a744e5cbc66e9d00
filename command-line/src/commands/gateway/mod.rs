//! `palette-maas gateway`: configures, lists, resizes, upgrades and deletes private cloud gateways.

mod prompts;
pub(crate) mod resize;
pub(crate) mod upgrade;

use std::io::IsTerminal;
use std::path::Path;

use lifecycle_driver::DeletionPreview;
use lifecycle_driver::any::AnyDriver;
use lifecycle_driver::document::write;
use lifecycle_driver::stored_file::Readers;
use palette_client::Gateway;
use sdk_transport::{Error, ErrorKind};
use serde_json::json;

use crate::args::GatewayCommand;
use crate::commands::init::write_new_file;
use crate::commands::plan::set_target;
use crate::context::driver_selection::BackendArgs;
use crate::input::timeout::TimeoutArgs;
use crate::invocation::{ExitReason, Invocation};
use crate::output::document_results::is_human_readable_format;
use crate::output::plan_text::log_plan;
use crate::output::plans::shows_all;
use crate::output::progress::run_with_progress;
use crate::output::prompt_for_confirmation;
use crate::output::watch::{WatchLine, watch_list_until_stdout_closes};
use prompts::prompt_for_wizard_answer;

pub(crate) async fn run(
    invocation: &Invocation,
    command: GatewayCommand,
) -> Result<(), ExitReason> {
    match command {
        GatewayCommand::Init { write } => run_init_wizard(invocation, &write).await,
        GatewayCommand::Status { watch } => print_gateway_status(invocation, watch).await,
        GatewayCommand::Upgrade(arguments) => upgrade::run(invocation, arguments).await,
        GatewayCommand::Resize(arguments) => resize::run(invocation, arguments).await,
        GatewayCommand::Delete { name, yes, wait } => {
            delete_gateway(invocation, &name, yes, wait).await
        }
    }
}

async fn delete_gateway(
    invocation: &Invocation,
    name: &str,
    yes: bool,
    wait: TimeoutArgs,
) -> Result<(), ExitReason> {
    let config = invocation.resolve_api_config()?;
    let driver = wait.limit_palette(config.palette_driver()?);
    let name = &resolve_gateway_name(&config.palette_client()?, name).await?;
    // If the preview fails or is blocked, the deletion itself reports why.
    let preview = driver.preview_delete_gateway(name).await.ok();
    if let Some(preview) = preview.filter(DeletionPreview::feasible) {
        let mut view = preview.view(shows_all(invocation));
        let any_driver = AnyDriver::Clusters(Box::new(driver.clone()));
        set_target(
            &mut view,
            invocation,
            &BackendArgs::default(),
            &any_driver,
            None,
        )?;
        log_plan(&view);
    }
    if !yes {
        let prompt = format!("Delete gateway \"{name}\" and release its machines?");
        prompt_for_confirmation(&prompt).await?;
    }
    let deletion = driver
        .delete_gateway(name)
        .or_else(lifecycle_driver::DeletedCluster::from_error);
    let deleted = run_with_progress(invocation, deletion).await?;
    invocation.output.print_value(name, &deleted)?;
    if deleted.leftovers.is_empty() {
        Ok(())
    } else {
        Err(ExitReason::Exit(1))
    }
}

/// Returns the name of the gateway with this name or UID, or the text itself if there is none.
pub(super) async fn resolve_gateway_name(
    palette: &palette_client::Client,
    name_or_uid: &str,
) -> Result<String, Error> {
    let tenant = palette.tenant();
    let gateways = tenant.gateways();
    match gateways.find(name_or_uid).await {
        Err(error) if error.kind() == ErrorKind::NotFound => {
            let gateway = gateways.get(name_or_uid).await;
            Ok(gateway.map_or_else(|_| name_or_uid.to_owned(), |gateway| gateway.metadata.name))
        }
        gateway => Ok(gateway?.metadata.name),
    }
}

async fn run_init_wizard(invocation: &Invocation, file: &Path) -> Result<(), ExitReason> {
    if !std::io::stdin().is_terminal() {
        let error = Error::invalid_input(
            "`gateway init` is interactive, but standard input is not a terminal",
        );
        return Err(error
            .with_hint(format!(
                "run `{}` to write a document without prompts",
                command!("init", "gateway")
            ))
            .into());
    }
    let driver = invocation.resolve_api_config()?.palette_driver()?;
    log!("Press Enter to accept the default in brackets, or type `<` to go back.");
    let gateway = driver.gateway_wizard(prompt_for_wizard_answer).await?;
    write_new_file(
        invocation,
        file,
        &format!("---\n{}", write(&gateway)?),
        Readers::Usual,
    )?;
    log!(
        "To install the gateway, run `{}`.",
        command!("apply", file.to_string_lossy())
    );
    Ok(())
}

pub(crate) async fn print_gateway_status(
    invocation: &Invocation,
    watch: bool,
) -> Result<(), ExitReason> {
    let palette = invocation.resolve_api_config()?.palette_client()?.tenant();
    let gateways = async || palette.gateways().list().await?.complete();

    if watch {
        let lines = async || {
            Ok(gateways()
                .await?
                .iter()
                .map(format_gateway_for_watch_output)
                .collect())
        };
        return watch_list_until_stdout_closes(invocation, palette.clock(), lines).await;
    }

    let gateways = gateways().await?;
    if gateways.is_empty() && is_human_readable_format(invocation) {
        log!(
            "No gateways found. To configure one, run `{}`.",
            command!("gateway", "init")
        );
        return Ok(());
    }

    let columns = "NAME:.metadata.name,STATE:.status.state,CONNECTED:.status.is_active,READY:.status.is_ready,UID:.metadata.uid,UPGRADE:.upgrade";
    let mut rows = Vec::new();
    for gateway in &gateways {
        let mut row = json!(gateway);
        row["upgrade"] = json!(
            match palette.gateway(&gateway.metadata.uid).updates().await {
                Ok(updates) if updates.is_empty() => "none",
                Ok(_) => "available",
                Err(_) => "unknown",
            }
        );
        rows.push(row);
    }
    invocation.output.print_table(columns, rows)
}

fn format_gateway_for_watch_output(gateway: &Gateway) -> WatchLine {
    let status = &gateway.status;
    let negation_unless = |holds: bool| if holds { "" } else { "not " };
    let state = format!(
        "{}, {}connected, {}ready",
        status.state,
        negation_unless(status.is_active),
        negation_unless(status.is_ready)
    );
    let name = &gateway.metadata.name;
    let uid = &gateway.metadata.uid;
    let value = json!({
        "name": name, "uid": uid, "state": status.state,
        "connected": status.is_active, "ready": status.is_ready,
    });
    WatchLine::new(name, state, &value)
}
