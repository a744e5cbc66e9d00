//! The preview of applying a gateway document, and the gate's input for an installation.

use lifecycle_core::spec::tree::Positions;
use lifecycle_core::spec::{GatewayDocument, fingerprint};
use sdk_transport::Error;

use super::bootstrap::BootstrapCluster;
use super::fixed_values::compare_fixed_values;
use super::preflight::preflight_gateway;
use super::{
    context_for_gateway, installed_gateway_to_cluster_document, to_cluster_document,
    unset_key_warning,
};
use crate::document::empty_value_errors;
use crate::gate::{Assessment, Proposal};
use crate::palette::commands::preview::assess_existing_cluster;
use crate::palette::context::Context;
use crate::palette::observe::cluster::{fetch_cluster, find_gateway};
use crate::palette::plan::effects::creation_effect;
use crate::palette::store::gateway_cluster::adapt_problem_to_gateway;
use crate::problem::problems_to_error;
use crate::reconcile::on_heap;
use crate::{ClusterPreview, MAAS_UNCHECKED, Preflight, Problem, Unfinished};

/// Returns the proposal to install a gateway. `bootstrap` is set if the installation registers it through that cluster.
pub(super) fn propose_installation(
    context: &Context,
    gateway: &GatewayDocument,
    bootstrap: Option<&BootstrapCluster>,
) -> Proposal {
    let mut effect = creation_effect(context, &to_cluster_document(gateway));
    effect.base.document = fingerprint(gateway).into();
    if let Some(bootstrap) = bootstrap {
        effect.settings = bootstrap.planned_settings();
    }
    Proposal::new(effect)
}

pub(crate) async fn assess_gateway(
    context: &Context,
    gateway: &GatewayDocument,
    positions: &Positions,
) -> Result<Assessment<ClusterPreview>, Error> {
    let name = &gateway.name;
    let empty_values = empty_value_errors(gateway, positions);
    if !empty_values.is_empty() {
        return Ok(Assessment::rejected(name, problems_to_error(&empty_values)));
    }
    let scoped = match context_for_gateway(context, gateway) {
        Ok(scoped) => scoped.for_tenant(),
        Err(problem) => {
            let error = problems_to_error(&[problem.with_position(positions)]);
            return Ok(Assessment::rejected(name, error));
        }
    };

    let found = find_gateway(&scoped.palette, name).await?;
    let cluster_uid = found.as_ref().map(|found| &*found.spec.spectro_cluster_uid);
    let (mut assessed, size) = match cluster_uid.filter(|uid| !uid.is_empty()) {
        Some(uid) => on_heap(|| assess_installed_gateway(&scoped, gateway, positions, uid)).await?,
        None => {
            // The preflight check reports an unusable bootstrap cluster.
            let bootstrap = BootstrapCluster::from_context(context).unwrap_or_default();
            let bootstrap = bootstrap.filter(|_| found.is_none());
            let proposal = propose_installation(&scoped, gateway, bootstrap.as_ref());
            let preview = ClusterPreview::empty(name);
            (Assessment::of_cluster(preview, proposal, &scoped.limits), 0)
        }
    };

    if size != gateway.size {
        let preflight = Box::pin(preflight_gateway(&scoped, gateway, positions)).await;
        assessed = add_preflight(assessed, &preflight, &scoped);
    }

    let preview = &mut assessed.preview;
    let warning = unset_key_warning(context, gateway);
    preview
        .warnings
        .extend(warning.map(|it| it.with_position(positions)));
    preview.is_new = found.is_none();
    if found.is_some_and(|found| !found.is_running()) {
        if size == 0 {
            preview.unfinished = Some(Unfinished::Creation);
        } else if preview.changes.is_empty() {
            preview.unfinished.get_or_insert(Unfinished::Change);
        }
    }
    Ok(assessed)
}

/// Also returns the current number of nodes.
async fn assess_installed_gateway(
    context: &Context,
    gateway: &GatewayDocument,
    positions: &Positions,
    cluster_uid: &str,
) -> Result<(Assessment<ClusterPreview>, u32), Error> {
    let mut stored = fetch_cluster(context, cluster_uid).await?;
    let size = stored.pools.iter().map(|pool| pool.size).sum();
    let (context, mut warnings) = compare_fixed_values(context, gateway, &stored).await;
    let mut cluster = installed_gateway_to_cluster_document(gateway, stored.pools.pop());
    cluster.control_plane.size = gateway.size;
    let source = (&cluster, positions).into();
    let mut assessed = on_heap(|| assess_existing_cluster(&context, source, cluster_uid)).await?;

    // A saved plan is bound to the document that the user wrote.
    let Assessment {
        preview, proposal, ..
    } = &mut assessed;
    proposal.effect.base.document = fingerprint(gateway).into();
    if preview.feasible {
        preview.agreement = Some(proposal.effect.to_saved_plan());
    }

    warnings.retain(|warning| {
        preview
            .blockers
            .iter()
            .all(|blocker| blocker.path != warning.path)
    });
    preview.warnings.extend(
        warnings
            .into_iter()
            .map(|warning| warning.with_position(positions)),
    );
    let problems = preview.blockers.iter_mut().chain(&mut preview.warnings);
    problems.for_each(adapt_problem_to_gateway);
    Ok((assessed, size))
}

/// Adds the findings about the nodes that the gateway gains.
fn add_preflight(
    assessed: Assessment<ClusterPreview>,
    preflight: &Preflight,
    context: &Context,
) -> Assessment<ClusterPreview> {
    let Assessment {
        mut preview,
        mut proposal,
        usage,
    } = assessed;

    let is_new_warning = |new: &&Problem| {
        let is_same = |known: &Problem| known.code == new.code && known.path == new.path;
        let may_repeat = new.path.is_empty() && new.code != MAAS_UNCHECKED;
        !new.is_error() && (may_repeat || !preview.warnings.iter().any(is_same))
    };
    let warnings: Vec<Problem> = preflight
        .problems()
        .filter(is_new_warning)
        .cloned()
        .collect();
    preview.warnings.extend(warnings);
    if preflight.ok {
        return Assessment {
            preview,
            proposal,
            usage,
        };
    }

    // The run stops at a failed preflight check, before it reaches the update, which would repeat the findings.
    let update_blockers = std::mem::take(&mut proposal.blockers);
    proposal.waivable.clear();
    proposal.protections.reservations.clear();
    proposal.add_findings(preflight.problems().cloned());
    if proposal.blockers.is_empty() {
        proposal.blockers = update_blockers;
    }

    preview.blockers = proposal.review(&context.limits).blockers;
    preview.feasible = false;
    preview.agreement = None;
    Assessment {
        preview,
        proposal,
        usage,
    }
}
