//! Read-only queries for an existing cluster: its document, status and kubeconfig.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use cluster_api::document;
use futures_util::future::try_join_all;
use lifecycle_core::spec::ClusterDocument;
use palette_client::Kubeconfig;
use sdk_transport::warning::warn;
use sdk_transport::{Error, ErrorKind};
use serde_json::Value;

use super::addons::{AddonResult, list_with_addons};
use super::context::Context;
use super::object::{MAAS_CLUSTER, MACHINE_HEALTH_CHECK, SECRET, template_refs};
use super::observe::{
    observe_existing_cluster, read_cluster_status, read_existing_cluster_without_maas,
};
use super::stall_detection::find_rollout_stalls;
use crate::document::masked_secrets::{has_mask, mask, unmask, warn_of_masks};
use crate::problem::problems_to_error;
use crate::status::repairs::add_quarantined_workers;
use crate::{Problem, Status};

pub(super) async fn export_document(ctx: &Context, name: &str) -> Result<ClusterDocument, Error> {
    let (mut document, warnings) = export_document_and_warnings(ctx, name).await?;
    if !ctx.shows_secrets && mask(&mut document.addons)? {
        warn_of_masks();
    }
    for problem in warnings {
        warn(
            &problem
                .hint("applying the unchanged document keeps it")
                .to_string(),
        );
    }
    Ok(document)
}

/// Gives the masks in `addons` the values that the cluster has. The gate refuses any other mask.
pub(super) async fn unmask_addons(
    ctx: &Context,
    document: &ClusterDocument,
) -> Result<ClusterDocument, Error> {
    let mut document = document.clone();
    if has_mask(&document.addons) {
        let stored = Box::pin(export_document_and_warnings(ctx, &document.name)).await;
        if let Some((stored, _)) = crate::problem::none_if_not_found(stored)? {
            unmask(&mut document.addons, &stored.addons);
            // An edited manifest has no name, so only its position identifies it.
            for (addon, stored) in document.addons.iter_mut().zip(&stored.addons) {
                unmask(addon, stored);
            }
        }
    }
    Ok(document)
}

/// The warnings name the settings that a document cannot hold.
pub(super) async fn export_document_and_warnings(
    ctx: &Context,
    name: &str,
) -> Result<(ClusterDocument, Vec<Problem>), Error> {
    let (observed, cluster) = read_existing_cluster_without_maas(ctx, name).await?;
    let infrastructure = (
        cluster.str_at("/spec/infrastructureRef/name"),
        &MAAS_CLUSTER,
    );
    let named = observed.node_pool_objects().flat_map(template_refs);
    let named = named.chain([infrastructure]);
    let templates = try_join_all(named.map(|(name, kind)| ctx.get_object(kind, name)));
    let others = list_with_addons(ctx, &[&MACHINE_HEALTH_CHECK], name);
    let (templates, others) = tokio::try_join!(templates, others)?;

    let mut objects: Vec<Value> = Vec::new();
    let owners = observed.cluster.iter().chain(observed.node_pool_objects());
    let others = others
        .into_iter()
        .filter(|object| !object.is_credential_secret());
    let templates = templates.into_iter().flatten();
    for object in owners.cloned().chain(templates).chain(others) {
        if !objects.contains(&object.0) {
            objects.push(object.0);
        }
    }

    let described = document(&objects).map_err(|refused| {
        let problems: Vec<Problem> = refused.findings.into_iter().map(Problem::from).collect();
        problems_to_error(&problems)
    })?;
    let warnings = described.warnings.into_iter().map(Problem::from);
    Ok((described.document, warnings.collect()))
}

pub(super) async fn fetch_cluster_status(ctx: &Context, name: &str) -> Result<Status, Error> {
    let (observed, _) = observe_existing_cluster(ctx, name).await?;
    for stall in find_rollout_stalls(&observed) {
        warn(&stall.to_warning(observed.at_ms).to_string());
    }
    let mut status = read_cluster_status(ctx, &observed, &Status::default()).await?;
    add_quarantined_workers(&mut status, &ctx.maas).await?;

    if let Some(addons) = AddonResult::read(ctx, &observed).await {
        status.conditions.push(addons.to_condition());
        if let Some(warning) = addons.to_warning(name) {
            warn(&warning.to_string());
        }
    }
    let explained =
        crate::status::faults::explain(status, name, Some(&ctx.maas), &ctx.policy.timings);
    Ok(Box::pin(explained).await)
}

pub(super) async fn read_kubeconfig(ctx: &Context, name: &str) -> Result<Kubeconfig, Error> {
    let secret = ctx
        .get_object(&SECRET, &format!("{name}-kubeconfig"))
        .await?;
    let Some(secret) = secret else {
        read_existing_cluster_without_maas(ctx, name).await?;
        let message = format!("cluster \"{name}\" has no kubeconfig yet");
        return Err(Error::new(ErrorKind::NotFound, message)
            .with_hint("try again when the cluster has a control plane endpoint"));
    };
    let text = STANDARD.decode(secret.str_at("/data/value"));
    let text = text.ok().and_then(|bytes| String::from_utf8(bytes).ok());
    let text = text.filter(|text| !text.is_empty());
    let text = text.ok_or_else(|| {
        Error::decode(format!(
            "the Secret \"{name}-kubeconfig\" does not contain a valid kubeconfig"
        ))
    })?;
    Ok(Kubeconfig::new(text))
}
