//! The documents and specs from which a world can be built, and the specs of a change between two of them.
use super::invalid_argument;
use crate::prelude::*;
use crate::spec::{ClusterDocument, PoolsDocument, rebuilds, ssh_key};
use crate::{ClusterSpec, ManagedBy, Policy, Refusal};

/// A description of a cluster or of machine pools. It converts from a reference to a document or to a [`ClusterSpec`].
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum WorldSource {
    /// A cluster document.
    Cluster(Box<ClusterDocument>),
    /// A machine pools document. Its `user_data` is compared as text, because the engine reads no files.
    Pools(Box<PoolsDocument>),
    /// A spec.
    Spec(Box<ClusterSpec>),
}

impl From<&ClusterDocument> for WorldSource {
    fn from(document: &ClusterDocument) -> Self {
        Self::Cluster(Box::new(document.clone()))
    }
}

impl From<&PoolsDocument> for WorldSource {
    fn from(document: &PoolsDocument) -> Self {
        Self::Pools(Box::new(document.clone()))
    }
}

impl From<&ClusterSpec> for WorldSource {
    fn from(spec: &ClusterSpec) -> Self {
        Self::Spec(Box::new(spec.clone()))
    }
}

impl WorldSource {
    pub(super) fn to_spec(&self) -> ClusterSpec {
        match self {
            Self::Cluster(document) => document.plan(),
            Self::Spec(spec) => (**spec).clone(),
            Self::Pools(document) => {
                let mut spec = document.plan(&user_data_by_pool(document));
                for (pool, written) in spec.workers.iter_mut().zip(&document.pools) {
                    pool.size = written
                        .bounds()
                        .map_or(pool.size, |(min, max)| pool.size.max(min).min(max));
                }
                spec
            }
        }
    }

    pub(super) fn policy(&self) -> Policy {
        match self {
            Self::Pools(document) => Policy {
                max_concurrent_deploys: document.max_concurrent_deploys,
                ..Policy::for_machine_pools(document.kubernetes.is_some())
            },
            Self::Cluster(_) | Self::Spec(_) => Policy::default(),
        }
    }
}

pub(super) fn user_data_by_pool(document: &PoolsDocument) -> BTreeMap<String, String> {
    let pools = document.pools.iter();
    pools
        .filter_map(|pool| Some((pool.name.clone(), pool.user_data.clone()?)))
        .collect()
}

/// Returns the specs before and after a change, and the assumptions behind them. A pool's revisions differ only if its
/// back end replaces its nodes.
pub(super) fn specs_before_and_after(
    before: &WorldSource,
    after: &WorldSource,
) -> Result<(ClusterSpec, ClusterSpec, Vec<String>), Refusal> {
    let mut old = before.to_spec();
    let mut new = after.to_spec();
    let hint = "pass two versions of the same document";
    let mut notes = Vec::new();

    match (before, after) {
        (WorldSource::Cluster(before), WorldSource::Cluster(after)) => {
            notes = align_cluster_specs((before, &mut old), (after, &mut new));
        }
        (WorldSource::Pools(_), WorldSource::Pools(after)) => {
            align_pools_specs(&mut old, (after, &mut new));
        }
        (WorldSource::Spec(_), WorldSource::Spec(_)) => {}
        _ => {
            return Err(invalid_argument(
                "after",
                "is a different kind of document than `before`",
                hint,
            ));
        }
    }

    if old.id != new.id {
        let problem = format!("is named {:?}, but `before` is named {:?}", new.id, old.id);
        return Err(invalid_argument("after", &problem, hint));
    }
    Ok((old, new, notes))
}

fn align_cluster_specs(
    (before, old): (&ClusterDocument, &mut ClusterSpec),
    (after, new): (&ClusterDocument, &mut ClusterSpec),
) -> Vec<String> {
    if after.managed_by == ManagedBy::ClusterApi {
        // Cluster API uses its own name for the control plane.
        if let Some(pool) = &mut old.control_plane {
            pool.id.clone_from(&after.control_plane.name);
        }

        // The driver upgrades through each minor version, and passes new CIDRs on.
        old.network = new.network.clone();
        for pool in old.control_plane.iter_mut().chain(&mut old.workers) {
            pool.k8s_version = after.kubernetes_version;
        }
    }

    // An autoscaled pool keeps its size within the new bounds.
    for (pool, written) in new.workers.iter_mut().zip(&after.workers) {
        if let Some(((min, max), current)) = written.bounds().zip(old.pool(&pool.id)) {
            pool.size = current.size.max(min).min(max);
        }
    }

    let rebuilds = rebuilds(before, &with_equivalent_lists_of(after, before));
    if after.managed_by.follows_cluster_api() {
        let pools = new.control_plane.iter_mut().chain(&mut new.workers);
        for (pool, rebuild) in pools.zip(&rebuilds) {
            if let Some(current) = old.pool(&pool.id) {
                let suffix = if rebuild.replaced { "-new" } else { "" };
                pool.revision = format!("{}{suffix}", current.revision);
                // `rebuilds` has already taken `skip_update` into account.
                pool.skip_update &= !rebuild.replaced;
            }
        }
    }

    let mut causes = rebuilds.iter().flat_map(|rebuild| &rebuild.because);
    let note = "Assumes that the change to `cluster_profile` affects the OS or Kubernetes pack. Other packs are updated without replacing nodes.";
    causes
        .any(|path| path.starts_with("/cluster_profile"))
        .then(|| note.to_owned())
        .into_iter()
        .collect()
}

/// Returns `after` with the text of `before` wherever a list means the same. `apply` does this for Cluster API, which
/// compares lists literally.
fn with_equivalent_lists_of(after: &ClusterDocument, before: &ClusterDocument) -> ClusterDocument {
    let keep = |new: &mut Vec<String>, old: &Vec<String>, normalize: fn(&str) -> String| {
        let set = |list: &[String]| {
            list.iter()
                .map(|entry| normalize(entry))
                .collect::<BTreeSet<_>>()
        };
        if set(new) == set(old) {
            new.clone_from(old);
        }
    };

    let mut after = after.clone();
    keep(&mut after.ssh_keys, &before.ssh_keys, ssh_key);
    keep(&mut after.ntp_servers, &before.ntp_servers, str::to_owned);
    keep(
        &mut after.control_plane.machines.tags,
        &before.control_plane.machines.tags,
        str::to_owned,
    );

    for pool in &mut after.workers {
        if let Some(old) = before.workers.iter().find(|old| old.name == pool.name) {
            keep(&mut pool.machines.tags, &old.machines.tags, str::to_owned);
            if after.managed_by == ManagedBy::ClusterApi {
                // Other zones add and remove MachineDeployments, and leave the remaining ones unchanged.
                pool.machines
                    .availability_zones
                    .clone_from(&old.machines.availability_zones);
            }
        }
    }

    after
}

fn align_pools_specs(old: &mut ClusterSpec, (after, new): (&PoolsDocument, &mut ClusterSpec)) {
    let equivalent = after.revisions(&user_data_by_pool(after));
    for current in &mut old.workers {
        let mut pools = new.workers.iter_mut().zip(&after.pools);
        let Some((pool, written)) = pools.find(|(pool, _)| pool.id == current.id) else {
            continue;
        };
        if let Some(revision) = equivalent.get(&current.revision) {
            current.revision.clone_from(revision);
        }
        if written.same_machine && current.size >= pool.size {
            pool.reservation = Some(format!("pool \"{}\"", pool.id));
            current.reservation.clone_from(&pool.reservation);
        }
    }
}
