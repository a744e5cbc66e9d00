//! `palette-maas gateway upgrade`: installs the available updates of a gateway.

use std::fmt;

use clap::Args;
use lifecycle_driver::any::AnyPreview;
use lifecycle_driver::{AppliedCluster, ApplyOptions, Driver, Operation, SavedPlan};
use sdk_transport::Error;
use serde::Serialize;

use super::resize::build_gateway_view;
use crate::commands::review::{ApprovalArgs, Change, Review, review_and_run};
use crate::input::timeout::TimeoutArgs;
use crate::invocation::{ExitReason, Invocation};
use crate::output::document_results::is_human_readable_format;

#[derive(Args, Debug)]
pub(crate) struct UpgradeArguments {
    /// Name of the gateway
    name: String,
    #[command(flatten)]
    approval: ApprovalArgs,
    /// Start even if no spare machine is free and the upgrade must wait. Safety checks still apply
    #[arg(long)]
    ignore_blockers: bool,
    #[command(flatten)]
    wait: TimeoutArgs,
}

#[derive(Serialize)]
struct UpgradePreview {
    #[serde(flatten)]
    preview: AnyPreview,
    /// The packs and values that change.
    updates: Vec<String>,
}

impl fmt::Display for UpgradePreview {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.preview.fmt(f)
    }
}

struct Upgrade<'a> {
    invocation: &'a Invocation,
    arguments: &'a UpgradeArguments,
    driver: Driver,
}

impl Change for Upgrade<'_> {
    type Preview = UpgradePreview;
    type Outcome = AppliedCluster;

    const NEEDS_PLAN: bool = true;

    async fn preview(&self) -> Result<UpgradePreview, Error> {
        let name = &self.arguments.name;
        let palette = self
            .invocation
            .resolve_api_config()?
            .palette_client()?
            .tenant();
        let gateway = palette.gateways().find(name).await?;
        let updates = match &*gateway.spec.spectro_cluster_uid {
            "" => Vec::new(),
            cluster => palette.cluster(cluster).describe_profile_updates().await?,
        };
        let preview = self.driver.preview_upgrade_gateway(name).await?.into();
        Ok(UpgradePreview { preview, updates })
    }

    fn review(&self, upgrade: &UpgradePreview) -> Result<Review, Error> {
        let has_updates = !upgrade.updates.is_empty();
        if has_updates && !self.prints_updates() {
            log!("Available updates for gateway \"{}\":", self.arguments.name);
            upgrade.updates.iter().for_each(|line| log!("  {line}"));
        }

        let view = build_gateway_view(self.invocation, &self.driver, &upgrade.preview)?;
        let prompt = "Upgrade the gateway? Palette may replace the gateway's nodes.";
        let mut review = Review::of(&upgrade.preview, view, has_updates.then_some(prompt));
        review.is_feasible |= self.arguments.ignore_blockers;
        Ok(review)
    }

    fn start(&self, plan: Option<&SavedPlan>) -> Result<Operation<AppliedCluster>, Error> {
        let options = ApplyOptions::new().ignore_blockers(self.arguments.ignore_blockers);
        let driver = plan.into_iter().fold(self.driver.clone(), Driver::plan);
        Ok(driver.upgrade_gateway(&self.arguments.name, &options))
    }
}

impl Upgrade<'_> {
    /// The updates are a part of a dry run's result.
    fn prints_updates(&self) -> bool {
        self.arguments.approval.dry_run && is_human_readable_format(self.invocation)
    }
}

pub(super) async fn run(
    invocation: &Invocation,
    arguments: UpgradeArguments,
) -> Result<(), ExitReason> {
    let (name, output) = (&arguments.name, &invocation.output);
    let is_text = is_human_readable_format(invocation);
    let driver = invocation.resolve_api_config()?.palette_driver()?;
    let upgrade = Upgrade {
        invocation,
        arguments: &arguments,
        driver: arguments.wait.limit_palette(driver),
    };

    let planned = upgrade.preview().await?;
    if planned.updates.is_empty() && planned.preview.feasible() {
        if !planned.preview.has_work() {
            log!("Gateway \"{name}\" is up to date.");
            return if is_text {
                Ok(())
            } else {
                output.print_value(name, &planned)
            };
        }
        log!("Gateway \"{name}\" is being upgraded.");
    } else if upgrade.prints_updates() {
        log!("Available updates for gateway \"{name}\":");
        output.print_lines(planned.updates.iter().cloned())?;
    }

    match review_and_run(invocation, arguments.approval, &upgrade, planned).await? {
        Some(upgraded) if !is_text => output.print_value(name, &upgraded)?,
        Some(_) => log!("Gateway \"{name}\" is running."),
        None => {}
    }
    Ok(())
}
