//! `palette-maas gateway upgrade`: installs the available updates of a gateway.

use std::sync::Once;
use std::time::Duration;

use clap::Args;
use lifecycle_core::Code;
use sdk_transport::{ErrorKind, Report, WaitOptions};

use crate::commands::service_machines::parse_timeout;
use crate::invocation::{ExitReason, Invocation};
use crate::output::prompt_for_confirmation;

/// The time after which the command says what it is waiting for.
const NOTICE_AFTER_MINUTES: u64 = 15;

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
    /// Stop waiting after TIME, such as 90m. The upgrade continues [default: 1h]
    #[arg(long, value_name = "TIME", value_parser = parse_timeout)]
    timeout: Option<Duration>,
}

pub(super) async fn run(
    invocation: &Invocation,
    arguments: UpgradeArguments,
) -> Result<(), ExitReason> {
    let name = &arguments.name;
    let palette = invocation.resolve_api_config()?.palette_client()?.tenant();
    let gateway = palette.gateways().find(name).await?;
    let handle = palette.gateway(&gateway.metadata.uid);
    let updates = match &*gateway.spec.spectro_cluster_uid {
        "" => Vec::new(),
        cluster => palette.cluster(cluster).describe_profile_updates().await?,
    };
    if !updates.is_empty() {
        log!("Available updates for gateway \"{name}\":");
        if arguments.dry_run {
            return invocation.output.print_lines(updates.into_iter());
        }
        for line in &updates {
            log!("  {line}");
        }

        if !arguments.yes {
            prompt_for_confirmation(
                "Upgrade the gateway? Palette may replace the gateway's nodes.",
            )
            .await?;
        }
        handle.apply_updates().await?;
    } else if gateway.is_upgrading() {
        log!("Gateway \"{name}\" is being upgraded.");
        if arguments.dry_run {
            return Ok(());
        }
    } else {
        log!("Gateway \"{name}\" is up to date.");
        return Ok(());
    }

    invocation.set_interrupt_message_callback(|| {
        Some("Palette continues the upgrade in the background".to_owned())
    });
    match handle.wait_running(&wait_options(&arguments)).await {
        Ok(_) => {
            log!("Gateway \"{name}\" is running.");
            Ok(())
        }
        Err(error) if error.kind() == ErrorKind::Timeout => {
            Err(error.with_hint(follow_hint()).into())
        }
        Err(error) => Err(error.into()),
    }
}

fn follow_hint() -> String {
    format!(
        "run `{}` to follow the upgrade",
        command!("gateway", "status", "--watch")
    )
}

fn wait_options(arguments: &UpgradeArguments) -> WaitOptions {
    let message = format!(
        "after {NOTICE_AFTER_MINUTES} minutes, still waiting for `status.state` of gateway \"{}\" to be Running",
        arguments.name
    );
    let hint = format!(
        "the upgrade continues if you stop waiting; {}",
        follow_hint()
    );
    let notice = Once::new();

    let mut options = WaitOptions::new().on_progress(move |progress| {
        if progress.elapsed.as_secs() >= NOTICE_AFTER_MINUTES * 60 {
            let warning = Report::warning(Code::NoProgress.as_str(), &message);
            let warning = warning
                .with_evidence("state", &progress.state)
                .with_hint(&hint);
            notice.call_once(|| log_lines!("{warning}"));
        }
    });
    options.timeout = arguments.timeout;
    options
}
