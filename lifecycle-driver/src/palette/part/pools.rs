//! Node pools: what differs, and how it is sent.

pub(crate) use super::pool_shape::{
    PoolShape, future_bounds, gb_of_gib, gib_of_gb, in_order, of_document, of_palette, outline,
};

use lifecycle_core::spec::{ClusterDocument, ControlPlaneDocument, WorkerPoolDocument};
use lifecycle_core::{ClusterSpec, Code};
use palette_client::NodePoolOptions;
use sdk_transport::{Error, ErrorKind};

use super::call::Call;
use super::compared::Compared;
use super::pool_shape::{control_plane, described, held};
use super::sending::Sending;
use super::sources::Sources;
use crate::palette::changes::{Changes, Replaces, Step};
use crate::palette::clusters::Present;
use crate::palette::planned_update::PlannedUpdate;
use crate::plan::diff::{diff_fields, unescape_pointer};
use crate::plan::limits::Permit;
use crate::reconcile::operation::Reporter;
use crate::status::{Look, NodeSeen};
use crate::{Change, Driver, Edit, Problem};

pub(super) const OF_GATEWAYS: &[&str] = &["/control_plane/size", "/control_plane/machines"];

impl Present {
    /// The cluster as the engine plans with it, as far as Palette knows it.
    pub(crate) fn spec(&self) -> ClusterSpec {
        let mut spec = ClusterSpec::new(&self.name).managed_by_palette();
        for pool in self.pools.iter().map(of_palette) {
            if pool.is_control_plane {
                spec.control_plane = Some(pool.to_spec());
            } else {
                spec.workers.push(pool.to_spec());
            }
        }
        spec
    }
}

/// The pools as they are. What Palette does not hold of them has its default; one that is new stays as it is wanted.
pub(super) fn describe(sources: &Sources<'_>, now: &mut ClusterDocument) {
    let held = held(now);
    let present = &sources.present.pools;
    if let Some(there) = present.iter().find(|there| there.is_control_plane) {
        let found = described(there, &control_plane(&held.control_plane).document);
        now.control_plane = ControlPlaneDocument {
            name: found.document.name,
            size: found.document.size,
            machines: found.document.machines,
            on_vm_hosts: found.document.on_vm_hosts,
            rolling_update: found.document.rolling_update,
            labels: found.document.labels,
            taints: found.document.taints,
            allow_workloads: found.allow_workloads,
            ..held.control_plane
        };
    }
    for (pool, held) in now.workers.iter_mut().zip(&held.workers) {
        if let Some(there) = present.iter().find(|there| there.name == pool.name) {
            *pool = described(there, held).document;
        }
    }
}

/// The pools that skip updates, at present or from now on.
pub(super) fn compare_skipping(compared: &Compared<'_>, changes: &mut Changes) {
    compare_those(compared, true, changes);
}

/// All others.
pub(super) fn compare(compared: &Compared<'_>, changes: &mut Changes) {
    compare_those(compared, false, changes);
}

fn compare_those(compared: &Compared<'_>, are_skipping: bool, changes: &mut Changes) {
    let present = compared.sources.present;
    for (index, pool) in of_document(compared.document).into_iter().enumerate() {
        let place = match index {
            0 => "/control_plane/".to_owned(),
            _ => format!("/workers/{}/", index - 1),
        };
        let name = pool.name.clone();
        let mut pools = present.pools.iter();
        let now =
            pools.find(|now| now.name == name || (now.is_control_plane && pool.is_control_plane));
        let skips_now = now.is_some_and(|now| of_palette(now).skip_update);
        if (skips_now || pool.skip_update) != are_skipping {
            continue;
        }
        if let Some(now) = now.filter(|it| it.is_control_plane && pool.size < it.size) {
            let message = format!(
                "{name} has {} nodes, and Palette never makes a control plane smaller",
                now.size
            );
            let problem = Problem::new(Code::Unsupported, "/control_plane/size", message);
            let hint = "leave its size, or create another cluster";
            changes.problems.push(problem.hint(hint));
        }
        let Some(now) = now else {
            let size = pool.size;
            changes.steps.push(Step {
                call: Call::Pool(Box::new(pool)),
                change: Change::NewPool { pool: name, size },
                replaces: Replaces::Nothing,
                is_sure: true,
            });
            continue;
        };
        let fields = compared.fields.iter();
        let fields = fields.filter_map(|field| Some((field.path.strip_prefix(&place)?, field)));
        let fields = fields.map(|(field, differing)| {
            let field = field.strip_prefix("machines/").unwrap_or(field);
            format!(
                "{} {}",
                unescape_pointer(field),
                differing.describe_change()
            )
        });
        let mut fields: Vec<String> = fields.collect();
        if fields.is_empty() {
            continue;
        }
        let (going, unknown) = chosen(&pool, now.size, pool.size, compared.sources.look);
        if !going.is_empty() {
            let names: Vec<&str> = going.iter().map(|node| node.name.as_str()).collect();
            fields.push(format!("without {}", names.join(", ")));
        }
        if !unknown.is_empty() {
            let message = format!(
                "{name} has no node {}: Palette chooses which one goes",
                unknown.join(", ")
            );
            changes.warn(
                &format!("{place}remove_first"),
                message,
                "name nodes of this pool by their host names",
            );
        }
        let other_machines =
            compared.rebuilds(|rebuilt| rebuilt == name, &["/machines", "/on_vm_hosts"]);
        // Its nodes get what they have skipped, if there was anything.
        let look = compared.sources.look;
        let catches_up = skips_now && !pool.skip_update && may_lag(look, &name, present);
        let replaces_nodes = other_machines || catches_up;
        changes.steps.push(Step {
            call: Call::Pool(Box::new(pool)),
            change: Change::Pool {
                pool: name.clone(),
                fields,
                replaces_nodes,
            },
            replaces: match replaces_nodes {
                true => Replaces::Pool(name),
                false => Replaces::Nothing,
            },
            is_sure: other_machines,
        });
    }
}

/// Whether nodes of a pool may have an older version than the control plane, whose nodes each update replaces: some of these are newer then.
fn may_lag(look: &Look, pool: &str, present: &Present) -> bool {
    let control_plane = present.pools.iter().find(|pool| pool.is_control_plane);
    let created = |pool: &str| {
        let nodes = look.pool(pool).map(|node| node.created_ms);
        nodes.collect::<Option<Vec<_>>>()
    };
    let updated = control_plane.and_then(|pool| created(&pool.name));
    let (Some(updated), Some(nodes)) = (updated, created(pool)) else {
        return true;
    };
    let newest = updated.into_iter().max();
    nodes.into_iter().any(|created| Some(created) < newest)
}

/// The nodes that the document lets go first, as many as the pool loses; and names that are no nodes of it, if more have to go.
fn chosen<'a>(
    wanted: &'a WorkerPoolDocument,
    from: u32,
    to: u32,
    look: &'a Look,
) -> (Vec<&'a NodeSeen>, Vec<&'a str>) {
    let most = usize::try_from(from.saturating_sub(to)).unwrap_or(usize::MAX);
    let (mut going, mut unknown) = (Vec::new(), Vec::new());
    for name in &wanted.remove_first {
        if going.len() == most {
            return (going, Vec::new());
        }
        // MAAS shows a machine with its domain.
        let host = name.split('.').next().unwrap_or_default();
        match look.pool(&wanted.name).find(|node| node.name == host) {
            Some(node) => going.push(node),
            None => unknown.push(name.as_str()),
        }
    }
    (going, unknown)
}

/// Whether a node of this name may go with those that the pool loses: Palette chooses them unless enough others are named.
pub(crate) fn may_go(wanted: &WorkerPoolDocument, from: u32, hostname: &str) -> bool {
    let surplus = from.saturating_sub(wanted.size) as usize;
    // MAAS shows a machine with its domain.
    let named = wanted.remove_first.iter().take(surplus);
    let mut named = named.filter_map(|name| name.split('.').next());
    surplus > wanted.remove_first.len() || named.any(|name| name == hostname)
}

/// The pools that the document no longer has.
pub(super) fn compare_removed(compared: &Compared<'_>, changes: &mut Changes) {
    let workers = compared.sources.present.pools.iter();
    for now in workers.filter(|now| !now.is_control_plane) {
        let mut wanted = compared.document.workers.iter();
        if wanted.all(|pool| pool.name != now.name) {
            changes.steps.push(Step {
                call: Call::RemovePool,
                change: Change::RemovedPool {
                    pool: now.name.clone(),
                    size: now.size,
                },
                replaces: Replaces::Nothing,
                is_sure: true,
            });
        }
    }
}

/// What a document says of pools and Palette does not hold: nothing of the cluster will show it.
pub(crate) fn unheld(document: &ClusterDocument) -> Vec<Problem> {
    let mut held = held(document);
    held.addons.clear();
    let json = |document| serde_json::to_value(document).unwrap_or_default();
    diff_fields(&json(&held), &json(document))
        .iter()
        .filter_map(|field| match Edit::of(&field.path) {
            Some(Edit::OnlyRead(why)) => Some(field.no_effect_warning(why)),
            _ => None,
        })
        .collect()
}

pub(super) async fn send(sending: &Sending<'_>, pool: &PoolShape) -> Result<(), Error> {
    let (present, palette) = (&sending.planned_update.present, &sending.driver.palette);
    let name = &pool.name;
    let Some(now) = present.pools.iter().find(|now| now.name == *name) else {
        sending.begin(format!("creating the pool {name}")).await;
        let config = palette.cloud_config(&present.config_uid);
        let options = pool.to_options(NodePoolOptions::default());
        return match sending.permit.create_pool(&config, &options).await {
            Err(error) if error.kind() == ErrorKind::OutcomeUnknown => {
                let pools = config.node_pools().await?;
                let is_there = pools.iter().any(|there| there.name == *name);
                if is_there { Ok(()) } else { Err(error) }
            }
            created => created.map(drop),
        };
    };
    sending.begin(format!("changing the pool {name}")).await;
    let handle = palette.node_pool(&present.config_uid, name);
    let mut pool = pool.clone();
    if let Some(bounds) = future_bounds(&pool, now) {
        // The autoscaler may have been at work since the cluster was looked at.
        pool.size = within(bounds, handle.get().await?.size);
    }
    // A PUT of the whole pool: repeating it does no harm, so the client has done that already.
    let mut options = pool.to_options(now.to_options());
    // Another order of the same would replace the nodes.
    options.zones = in_order(&now.azs, &options.zones);
    options.tags = in_order(&now.tags, &options.tags);
    // Cluster API counts a node that is being deleted among those that a smaller pool loses.
    for node in chosen(&pool, now.size, pool.size, &sending.planned_update.look).0 {
        match sending.permit.delete_node(&handle, &node.uid).await {
            Err(error) if error.kind() != ErrorKind::NotFound => return Err(error),
            _ => {}
        }
    }
    sending.permit.update_pool(&handle, &options).await
}

/// Removes pools that nothing needs any more.
pub(crate) async fn remove(
    driver: &Driver,
    planned_update: &PlannedUpdate,
    permit: Permit,
    report: &Reporter,
) -> Result<(), Error> {
    let config_uid = &planned_update.present.config_uid;
    for pool in &planned_update.changes.removed() {
        report.announce(format!("removing the pool {pool}")).await;
        let pool = driver.palette.node_pool(config_uid, pool);
        permit.delete_pool(&pool).await?;
    }
    Ok(())
}

/// The document with its autoscaled pools at the size that they have: an edit of another field must not set it back. What the document says
/// otherwise is told.
pub(crate) fn autoscaled(
    document: &ClusterDocument,
    present: &Present,
) -> (ClusterDocument, Vec<Problem>) {
    let mut scaled = document.clone();
    let mut told = Vec::new();
    for (index, pool) in scaled.workers.iter_mut().enumerate() {
        let Some(now) = present.pools.iter().find(|now| now.name == pool.name) else {
            continue;
        };
        let Some(bounds) = future_bounds(pool, now) else {
            continue;
        };
        let wanted = std::mem::replace(&mut pool.size, within(bounds, now.size));
        if wanted == pool.size && pool.bounds().is_some() {
            continue;
        }
        let message = format!(
            "size {wanted} changes nothing: pool {} has {} nodes, and the autoscaler decides between {} and {}",
            pool.name, now.size, bounds.0, bounds.1
        );
        told.push(
            Problem::new(Code::Unsupported, format!("/workers/{index}/size"), message)
                .hint("change min_size and max_size, or end autoscaling of this pool in Palette")
                .into_warning(),
        );
    }
    (scaled, told)
}

fn within((least, most): (u32, u32), size: u32) -> u32 {
    size.max(least).min(most)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// An autoscaled pool may lose fewer nodes than the size in its document says.
    #[test]
    fn no_more_nodes_go_than_the_pool_loses() {
        let text = include_str!("../../../../examples/cluster.yaml");
        let (mut document, _) = crate::document::read_cluster(text).unwrap();
        let wanted = &mut document.workers[0];
        let names = ["node01", "node02", "node03", "node04"];
        (wanted.size, wanted.remove_first) = (1, names.map(str::to_owned).into());
        let node = |name: &str| NodeSeen {
            name: name.to_owned(),
            pool: wanted.name.clone(),
            ..NodeSeen::default()
        };
        let look = Look {
            nodes: names.map(node).into(),
            ..Look::default()
        };
        let (going, unknown) = chosen(wanted, 4, 3, &look);
        let going: Vec<&str> = going.iter().map(|node| node.name.as_str()).collect();
        assert_eq!((going, unknown), (vec!["node01"], vec![]));
    }

    /// Some versions of Palette send the last one only, so whoever writes a document chooses which that is.
    #[test]
    fn tags_keep_the_order_of_the_document() {
        let text = include_str!("../../../../examples/cluster.yaml");
        let (mut document, _) = crate::document::read_cluster(text).unwrap();
        document.workers[0].machines.tags = vec!["ssd".into(), "gpu".into()];
        let pool = &of_document(&document)[1];
        let sent = pool.to_options(NodePoolOptions::default());
        assert_eq!(sent.tags, ["ssd", "gpu"]);
    }
}
