//! The requests that add and change node pools.

use std::ops::ControlFlow;

use palette_client::{NodePoolHandle, NodePoolOptions};
use sdk_transport::{Error, ErrorKind};

use super::sender::UpdateSender;
use crate::ObservedNode;
use crate::palette::observe::nodes::list_pool_nodes;
use crate::palette::plan::sections::node_pools::{clamp_pool_size, select_nodes_to_remove};
use crate::palette::store::gateway_cluster::is_gateway_cluster;
use crate::palette::store::node_pool_spec::{
    NodePoolSpec, desired_autoscaling_bounds, keep_order_if_same_items,
};
use crate::problem::none_if_not_found;
use crate::reconcile::{Wait, poll_until};
use crate::replacement::deletion::{
    LEAVE_WITHIN_MS, has_begun_to_leave, is_refusal, node_stays_error,
};

pub(crate) async fn upsert_pool(
    sender: &UpdateSender<'_>,
    pool: &NodePoolSpec,
) -> Result<(), Error> {
    let stored = &sender.diff.stored;
    let palette = &sender.context.palette;
    let name = &pool.name;
    let Some(current) = stored.pool(name) else {
        sender
            .announce_step(format!("{name} (pool): creating"))
            .await?;
        let config = palette.cloud_config(&stored.config_uid);
        let options = pool.to_palette_request(NodePoolOptions::default());
        return match sender.permit.create_pool(&config, &options).await {
            Err(error) if error.kind() == ErrorKind::OutcomeUnknown => {
                let pools = config.node_pools().await?;
                let exists = pools.iter().any(|actual| actual.name == *name);
                if exists { Ok(()) } else { Err(error) }
            }
            created => created.map(drop),
        };
    };

    sender
        .announce_step(format!("{name} (pool): updating"))
        .await?;
    let handle = palette.node_pool(&stored.config_uid, name);
    // An empty pool needs no choice of nodes, and Palette may reject its size.
    let (removed, _) = select_nodes_to_remove(pool, current.size, pool.size, &sender.diff.status);
    let removed = if pool.size == 0 { Vec::new() } else { removed };
    let mut pool = pool.clone();
    if let Some(bounds) = desired_autoscaling_bounds(&pool, current) {
        // The request repeats the stored size, which may have changed, and need not be the number of nodes.
        pool.size = clamp_pool_size(bounds, handle.get().await?.size);
    }

    // This PUT of the whole pool is idempotent, so the client retries it.
    let mut options = pool.to_palette_request(current.to_options());
    // Reordering the same items would replace the nodes.
    options.zones = keep_order_if_same_items(&current.azs, &options.zones);
    options.tags = keep_order_if_same_items(&current.tags, &options.tags);

    // Cluster API counts a node that is being deleted toward the scale-down.
    for node in removed {
        Box::pin(delete_node(sender, &handle, node)).await?;
    }
    if is_gateway_cluster(sender.document) {
        return Box::pin(
            sender
                .permit
                .update_gateway_pool(&handle, &stored.uid, &options),
        )
        .await;
    }
    sender.permit.update_pool(&handle, &options).await
}

/// Deletes a node, and waits until it has begun to leave. Otherwise the scale-down would remove another node.
async fn delete_node(
    sender: &UpdateSender<'_>,
    pool: &NodePoolHandle,
    node: &ObservedNode,
) -> Result<(), Error> {
    let context = sender.context;
    let stays =
        |refusal| node_stays_error(&node.name, refusal).with_evidence("pool size", "not changed");
    match none_if_not_found(sender.permit.delete_node(pool, &node.uid).await) {
        Err(error) if is_refusal(&error) => return Err(stays(Some(&error))),
        sent => sent?,
    };

    let sent_ms = context.now_ms();
    let poll = || async {
        let nodes = list_pool_nodes(pool.clone(), &node.pool).await?;
        if has_begun_to_leave(&node.uid, &nodes) {
            return Ok(ControlFlow::Break(()));
        }
        if context.now_ms() - sent_ms >= LEAVE_WITHIN_MS {
            return Err(stays(None));
        }
        let line = format!(
            "{} ({}): waiting for it to begin to leave",
            node.name, node.pool
        );
        Ok(ControlFlow::Continue(Wait::explained(line)))
    };
    poll_until(&context.clock, &context.watch, sender.report, poll).await
}
