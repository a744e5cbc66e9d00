//! Resizes a worker pool by applying the cluster's own document with a new size.
//!
//! A separate patch would take `replicas` from the field manager of `apply`, which would then conflict.

use lifecycle_core::spec::ClusterDocument;
use sdk_transport::Error;

use super::context::Context;
use super::describe::export_document_and_warnings;
use super::preview::assess_apply;
use super::reconciler::apply_document;
use crate::command::Command;
use crate::{AppliedCluster, ClusterPreview, Operation, select_pool_to_scale};

async fn resized_document(
    ctx: &Context,
    cluster: &str,
    pool: Option<&str>,
    size: u32,
) -> Result<ClusterDocument, Error> {
    // Applying the document keeps the settings that the warnings name.
    let (mut document, _) = Box::pin(export_document_and_warnings(ctx, cluster)).await?;
    let pools = document.workers.iter();
    let pools: Vec<_> = pools
        .map(|pool| (&*pool.name, pool.bounds().is_some()))
        .collect();
    let selected = select_pool_to_scale(cluster, &pools, pool)?;

    if let Some(pool) = document
        .workers
        .iter_mut()
        .find(|pool| pool.name == selected)
    {
        pool.size = size;
    }
    Ok(document)
}

pub(super) async fn preview_scale(
    ctx: &Context,
    cluster: &str,
    pool: Option<&str>,
    size: u32,
) -> Result<ClusterPreview, Error> {
    let document = resized_document(ctx, cluster, pool, size).await?;
    Ok(assess_apply(ctx, (&document).into()).await?.preview)
}

pub(super) fn start_scale(
    ctx: &Context,
    cluster: &str,
    pool: Option<&str>,
    size: u32,
) -> Operation<AppliedCluster> {
    let mut ctx = ctx.clone();
    ctx.limits.versions.enable();
    let cluster = cluster.to_owned();
    let pool = pool.map(str::to_owned);
    let supervisor = ctx.supervise(Command::Scale, &cluster);
    Operation::start(supervisor, move |report| async move {
        let document = resized_document(&ctx, &cluster, pool.as_deref(), size).await?;
        apply_document(&ctx, (&document).into(), &report).await
    })
}
