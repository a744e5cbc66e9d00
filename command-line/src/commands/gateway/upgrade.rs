//! `palette-maas gateway upgrade`: installs the available updates of a gateway.

use clap::Args;
use lifecycle_driver::ApplyOptions;
use lifecycle_driver::any::AnyPreview;

use super::resize::build_gateway_view;
use crate::input::timeout::TimeoutArgs;
use crate::invocation::{ExitReason, Invocation};
use crate::output::plan_text::log_plan;
use crate::output::plans::fail_if_maas_is_needed;
use crate::output::progress::run_with_progress;
use crate::output::prompt_for_confirmation;

#[derive(Args, Debug)]
pub(crate) struct UpgradeArguments {
    /// Name of the gateway
    name: String,
    /// Show the changes without installing them
    #[arg(long)]
    dry_run: bool,
    /// Skip the confirmation prompt
    #[arg(short, long)]
    yes: bool,
    /// Start even if no spare machine is free and the upgrade must wait. Safety checks still apply
    #[arg(long)]
    ignore_blockers: bool,
    #[command(flatten)]
    wait: TimeoutArgs,
}

pub(super) async fn run(
    invocation: &Invocation,
    arguments: UpgradeArguments,
) -> Result<(), ExitReason> {
    let name = &arguments.name;
    let config = invocation.resolve_api_config()?;
    let palette = config.palette_client()?.tenant();
    let gateway = palette.gateways().find(name).await?;
    let updates = match &*gateway.spec.spectro_cluster_uid {
        "" => Vec::new(),
        cluster => palette.cluster(cluster).describe_profile_updates().await?,
    };
    let has_updates = !updates.is_empty();
    if has_updates {
        show_updates(invocation, &arguments, updates)?;
    }

    let mut driver = arguments.wait.limit_palette(config.palette_driver()?);
    let preview = AnyPreview::from(driver.preview_upgrade_gateway(name).await?);
    if has_updates {
        log_plan(&build_gateway_view(invocation, &driver, &preview)?);
    } else {
        log_state(name, preview.has_work());
    }
    if !preview.feasible() && !arguments.ignore_blockers {
        return Err(ExitReason::Exit(1));
    }
    if arguments.dry_run || !preview.has_work() {
        return Ok(());
    }

    if has_updates && !arguments.yes {
        fail_if_maas_is_needed(&preview)?;
        prompt_for_confirmation("Upgrade the gateway? Palette may replace the gateway's nodes.")
            .await?;
    }
    if let Some(plan) = preview.agreement() {
        driver = driver.plan(plan);
    }

    let options = ApplyOptions::new().ignore_blockers(arguments.ignore_blockers);
    run_with_progress(invocation, driver.upgrade_gateway(name, &options)).await?;
    log!("Gateway \"{name}\" is running.");
    Ok(())
}

/// The updates are the result of a dry run, so it prints them in the selected output format.
fn show_updates(
    invocation: &Invocation,
    arguments: &UpgradeArguments,
    updates: Vec<String>,
) -> Result<(), ExitReason> {
    log!("Available updates for gateway \"{}\":", arguments.name);
    if arguments.dry_run {
        return invocation.output.print_lines(updates.into_iter());
    }
    for line in &updates {
        log!("  {line}");
    }
    Ok(())
}

fn log_state(name: &str, is_upgrading: bool) {
    let state = if is_upgrading {
        "being upgraded"
    } else {
        "up to date"
    };
    log!("Gateway \"{name}\" is {state}.");
}
