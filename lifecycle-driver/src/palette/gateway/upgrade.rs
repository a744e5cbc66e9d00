//! The `upgrade_gateway` operation: accepts a gateway's updates, and waits until Palette has rolled them out.

use std::ops::ControlFlow;

use sdk_transport::{Error, ErrorKind, Suggestion::Retry};
use tokio::sync::Mutex;

use super::install::wait_until_gateway_running;
use super::upgrade_plan::GatewayUpgrade;
use crate::command::Command;
use crate::gate::{Assessment, Consent, Permit};
use crate::palette::commands::update::build_apply_result;
use crate::palette::context::Context;
use crate::palette::execute::rollout_record::{finish_rollout, store_record};
use crate::palette::observe::cluster::fetch_cluster;
use crate::palette::observe::nodes::is_ready_and_staying;
use crate::palette::observe::watch::ClusterWatch;
use crate::palette::plan::goal::{UpdateGoal, awaited_packs};
use crate::palette::plan::rollout_record::record_for_gateway_upgrade;
use crate::plan::approval::describe_replacement;
use crate::reconcile::{Reporter, Wait, poll_until, without_timeout};
use crate::warning_codes::UNFINISHED_UPGRADE;
use crate::{AppliedCluster, Operation, Problem, Status};

pub(crate) fn start_gateway_upgrade(
    context: &Context,
    name: &str,
    consent: Consent,
) -> Operation<AppliedCluster> {
    let context = context.clone();
    let name = name.to_owned();
    let supervisor = context.supervise(Command::UpgradeGateway, &name);
    Operation::start(supervisor, move |report| async move {
        report.report_step(format!("{name} (gateway): reading current state"));
        let upgrade = Box::pin(GatewayUpgrade::observe(&context, &name)).await?;
        run_upgrade(&upgrade, consent, &report).await
    })
}

async fn run_upgrade(
    upgrade: &GatewayUpgrade,
    consent: Consent,
    report: &Reporter,
) -> Result<AppliedCluster, Error> {
    let context = &upgrade.context;
    let name = upgrade.name();
    let uid = &upgrade.gateway.metadata.uid;
    let Assessment {
        mut preview,
        proposal,
        ..
    } = upgrade.assess().await?;
    let permit = proposal.admit(&context.limits, consent)?;

    let waived = std::mem::take(&mut preview.blockers);
    preview
        .warnings
        .extend(waived.into_iter().map(Problem::into_warning));
    for warning in &preview.warnings {
        report.warn(warning.clone());
    }

    let mut status = upgrade
        .cluster
        .as_ref()
        .map(|(_, status)| status.clone())
        .unwrap_or_default();
    if preview.has_work() {
        let mut watch = upgrade
            .cluster
            .as_ref()
            .map(|(stored, _)| ClusterWatch::for_cluster(context, name, stored));
        if let Some(watch) = &mut watch {
            watch.poll_initial_status().await?;
        }
        if preview.plan.duration_p50_s > 0 {
            report.set_eta(preview.plan.duration_p50_s);
        }
        if !preview.replaces.is_empty() {
            report.report_step(describe_replacement(name, &preview.replaces));
        }
        accept_updates(upgrade, watch.as_mut(), permit, report).await?;

        if let Some(watch) = &mut watch {
            status = Box::pin(wait_for_nodes(upgrade, watch, report)).await?;
            let kept = finish_rollout(watch, report).await;
            preview
                .warnings
                .retain(|warning| warning.code != UNFINISHED_UPGRADE);
            preview.warnings.extend(kept);
        }
        Box::pin(wait_until_gateway_running(
            context,
            &context.palette.gateway(uid),
            name,
            report,
        ))
        .await?;
    }

    Ok(AppliedCluster {
        is_new: false,
        changes: preview.changes,
        warnings: preview.warnings,
        duration_s: report.duration_s(),
        ..build_apply_result(name, uid.clone(), status)
    })
}

/// After a lost response, the remaining updates show whether the request has arrived.
async fn accept_updates(
    upgrade: &GatewayUpgrade,
    watch: Option<&mut ClusterWatch<'_>>,
    permit: Permit,
    report: &Reporter,
) -> Result<(), Error> {
    let name = upgrade.name();
    let hint =
        format!("Palette continues to upgrade gateway \"{name}\"; repeat {Retry} to wait for it");
    if !upgrade.has_updates() {
        report.set_resume_hint(hint);
        return Ok(());
    }

    report
        .announce_step(format!("{name} (gateway): starting the upgrade"))
        .await;
    report.set_resume_hint(hint);
    if let Some((watch, (stored, _))) = watch.zip(upgrade.cluster.as_ref()) {
        let record = record_for_gateway_upgrade(&watch.rollout, stored, &watch.last);
        store_record(&watch.cluster_handle(), &record, report).await;
        watch.rollout.announce(record);
    }

    let gateway = upgrade
        .context
        .palette
        .gateway(&upgrade.gateway.metadata.uid);
    match Box::pin(permit.upgrade_gateway(&gateway)).await {
        Err(error)
            if error.kind() == ErrorKind::OutcomeUnknown && gateway.updates().await?.is_empty() =>
        {
            Ok(())
        }
        accepted => accepted.map(drop),
    }
}

async fn wait_for_nodes(
    upgrade: &GatewayUpgrade,
    watch: &mut ClusterWatch<'_>,
    report: &Reporter,
) -> Result<Status, Error> {
    let context = &upgrade.context;
    let name = upgrade.name();
    let mut goal = UpdateGoal::new(&watch.last);
    if let Some((stored, _)) = &upgrade.cluster {
        goal.set_pool_sizes(&stored.to_cluster_spec());
    }
    let profiles = upgrade.profile_names();
    let state = Mutex::new((watch, goal, Default::default()));

    let poll = || async {
        let (watch, goal, reported) = &mut *state.lock().await;
        let mut status = watch.poll(Some(report)).await?;
        watch.fail_if_ended(&status)?;
        watch.fail_if_readiness_is_unknown()?;

        // Another user may resize the gateway meanwhile, so the sizes are read whenever the nodes are at rest.
        if status.nodes.iter().all(is_ready_and_staying) {
            let stored = fetch_cluster(context, &watch.uid).await?;
            goal.set_pool_sizes(&stored.to_cluster_spec());
            watch.update_settings(&stored);
            status = watch.last.clone();
        }
        goal.track_node_changes(&status);
        let (percent, done, total) = goal.progress(&status, &context.policy.timings);
        if goal.is_reached(&status) && awaited_packs(&status, &profiles).next().is_none() {
            report.report_progress(reported, (100, total, total));
            return Ok(ControlFlow::Break(Ok(status)));
        }
        report.report_progress(reported, (percent, done, total));

        let awaited = goal
            .awaited(name, &status, &context.policy.timings)
            .caused_by(watch.stall_cause.as_ref());
        if report.is_timed_out(&context.watch) {
            return Ok(ControlFlow::Break(Err(watch.timeout_error(&awaited))));
        }
        let line = format!("{name} (gateway): waiting for the upgrade to finish");
        Ok(ControlFlow::Continue(Wait::new(line, awaited)))
    };
    poll_until(
        &context.clock,
        &without_timeout(&context.watch),
        report,
        poll,
    )
    .await?
}
