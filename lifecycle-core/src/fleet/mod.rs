//! An indexed view of the world for the rules: clusters and gateways with their pools, nodes, machines and etcd. Its
//! order does not depend on the order of the input.
//!
//! | Files | Contents |
//! |---|---|
//! | `cluster`, `pool`, `node`, `etcd` | The views and their derived counts |
//! | `phase`, `state`, `gateway`, `remediation`, `returning`, `palette` | Derived phases and states |
//! | `capacity`, `supply` | Machines and addresses that are or will become free |
//! | `evidence` | Detection of incomplete observations |
//! | `clock` | The monotonic clock for force deletes |
//! | `index`, `assembly`, `lookup` | Indexing and construction of the views |
pub(crate) mod assembly;
pub(crate) mod capacity;
pub(crate) mod clock;
pub(crate) mod cluster;
pub(crate) mod etcd;
pub(crate) mod evidence;
pub(crate) mod gateway;
pub(crate) mod index;
pub(crate) mod lookup;
pub(crate) mod node;
pub(crate) mod palette;
pub(crate) mod phase;
pub(crate) mod pool;
pub(crate) mod remediation;
pub(crate) mod returning;
pub(crate) mod state;
pub(crate) mod supply;

pub(crate) use cluster::Cluster;
pub(crate) use index::WorldIndex;
pub(crate) use node::{NodeView, Phase};
pub(crate) use pool::Pool;
pub(crate) use state::ClusterStates;

use crate::prelude::*;
use crate::{
    ClusterObs, ClusterSpec, Diagnostic, DiagnosticCode, Erase, Id, Machine, Node, PcgSpec,
    Planner, PoolSpec, World,
};

use crate::fleet::assembly::{ClusterBuilder, is_owned_and_unreleased};
use crate::fleet::index::report_duplicate_machines;
use crate::fleet::lookup::{SortedIdIndex, id_prefix, sort_deterministically};
use crate::fleet::supply::SupplyCache;

/// Specs that the engine synthesizes: gateways as clusters, and size-0 pools for nodes whose pool was removed.
pub(crate) struct SyntheticSpecs {
    gateways: Vec<ClusterSpec>,
    pools: Vec<(Id, PoolSpec)>,
    nothing: ClusterObs,
}

impl SyntheticSpecs {
    pub(crate) fn new(world: &World) -> Self {
        let gateways = world.desired.pcgs.iter().map(gateway_as_cluster).collect();
        let mut clusters: Vec<&ClusterSpec> = world.desired.clusters.iter().collect();
        clusters.stable_sort_by(|a, b| a.id.cmp(&b.id));
        let by_id = || clusters.chunk_by(|a, b| a.id == b.id);
        let ids = SortedIdIndex::new(by_id().map(|alike| alike[0].id.as_str()));

        // Each pool's name, after the index of its cluster in `ids`.
        let mut declared = Vec::new();
        for (at, alike) in by_id().enumerate() {
            let pools = alike.iter().flat_map(|cluster| cluster.pools());
            declared.extend(pools.map(|pool| (at, pool.id.as_str())));
        }
        declared.sort_unstable();

        let mut near = 0;
        let mut is_unknown = |cluster: &str, pool: &str| {
            let at = ids.find_with_hint(near, cluster);
            near = at.unwrap_or(near);
            at.is_some_and(|at| declared.binary_search(&(at, pool)).is_err())
        };

        // Adjacent nodes usually belong to the same pool.
        let is_alike = |a: &Node, b: &Node| a.pool == b.pool && a.cluster == b.cluster;
        let runs = world.observed.nodes.chunk_by(is_alike);
        let named = runs.map(|run| (run[0].cluster.as_str(), run[0].pool.as_str()));
        let unknown = named.filter(|(cluster, pool)| is_unknown(cluster, pool));
        let pools = unknown.collect::<BTreeSet<_>>().into_iter();
        let pools = pools.map(|(c, p)| (c.to_owned(), PoolSpec::worker(p, 0)));

        Self {
            gateways,
            pools: pools.collect(),
            nothing: ClusterObs::default(),
        }
    }
}

/// Converts a gateway to a cluster with only a control-plane pool.
pub(crate) fn gateway_as_cluster(g: &PcgSpec) -> ClusterSpec {
    let mut cluster = ClusterSpec::new(g.id.clone())
        .control_plane(g.pool.clone())
        .requested_ms(g.requested_ms)
        .network(g.network.clone());
    cluster.managed_by = g.managed_by;
    cluster.delete_requested_ms = g.delete_requested_ms;
    cluster.reuses_name = g.reuses_name;
    cluster
}

/// For previews of large pools: the number of equivalent nodes that a node stands for besides itself, by the system ID
/// of its machine. Rules must count nodes by [`node::NodeView::represented_node_count`].
pub(crate) type OmittedNodes = BTreeMap<String, u32>;

/// All clusters and gateways, indexed for the rules.
pub(crate) struct Fleet<'a> {
    pub(crate) index: WorldIndex<'a>,
    /// Clusters and gateways, sorted by ID.
    pub(crate) clusters: Vec<Cluster<'a>>,
    pub(crate) ids: SortedIdIndex<'a>,
    /// One representative for each kind of pool. Pools of one kind have the same machine constraints.
    pub(crate) kinds: Vec<&'a PoolSpec>,
    pub(crate) supply: SupplyCache,
    pub(crate) diagnostics: Vec<Diagnostic>,
}

fn owning_cluster_id(m: &Machine) -> &str {
    m.owner.as_ref().map_or("", |o| &o.cluster)
}

/// Assigns each pool its number and kind, and returns one pool of each kind.
fn assign_pool_numbers_and_kinds<'a>(clusters: &mut [Cluster<'a>]) -> Vec<&'a PoolSpec> {
    let mut known = BTreeMap::new();
    let mut kinds = Vec::new();
    let pools = clusters.iter_mut().flat_map(|cluster| &mut cluster.pools);
    for (number, pool) in pools.enumerate() {
        pool.number = number;
        // Boxed, because a map node with eleven such keys is slow to allocate.
        let key = Box::new(pool.spec.constraints_key());
        pool.kind = *known.entry(key).or_insert_with(|| {
            kinds.push(pool.spec);
            kinds.len() - 1
        });
    }
    kinds
}

impl<'a> Fleet<'a> {
    pub(crate) fn new(world: &'a World, synthetic: &'a SyntheticSpecs, planner: Planner) -> Self {
        Self::with_omitted_nodes(world, synthetic, planner, &OmittedNodes::new())
    }

    pub(crate) fn with_omitted_nodes(
        world: &'a World,
        synthetic: &'a SyntheticSpecs,
        planner: Planner,
        omitted: &OmittedNodes,
    ) -> Self {
        let snapshot = WorldIndex::new(world, planner);
        let mut diagnostics = report_duplicate_machines(&snapshot, world);
        let specs = sorted_unique_specs(world, synthetic, &mut diagnostics);
        let ids = SortedIdIndex::new(specs.iter().map(|(c, _)| c.id.as_str()));

        let observed: Vec<&Node> = world.observed.nodes.iter().collect();
        let (mut nodes, _) = ids.group_by_id(observed, |n| &n.cluster);
        let mut owned = snapshot.in_input_order.clone();
        owned.retain(|m| m.owner.is_some());
        let (mut machines, mut of_unknown_clusters) = ids.group_by_id(owned, owning_cluster_id);
        for own in &mut machines {
            if !own.is_sorted_by_key(|m| &m.system_id) {
                own.sort_by_cached_key(|m| (id_prefix(&m.system_id), &m.system_id));
            }
        }

        let mut pending: BTreeMap<&str, Vec<&crate::PendingAction>> = BTreeMap::new();
        for p in snapshot.pending.iter().copied() {
            let cluster = p.action.cluster().unwrap_or("");
            pending.entry(cluster).or_default().push(p);
        }

        let mut extra: BTreeMap<&str, Vec<&PoolSpec>> = BTreeMap::new();
        for (cluster, pool) in &synthetic.pools {
            extra.entry(cluster).or_default().push(pool);
            let args = facts! {"cluster": cluster.as_str(), "pool": pool.id.as_str()};
            diagnostics.push(Diagnostic::new(DiagnosticCode::UnknownPool, args));
        }

        let mut clusters = Vec::with_capacity(specs.len());
        for (number, (spec, is_pcg)) in specs.into_iter().enumerate() {
            let id = spec.id.as_str();
            let record = world
                .observed
                .clusters
                .get(id)
                .unwrap_or(&synthetic.nothing);
            let is_new = belongs_to_earlier_cluster(record, spec);

            let mut own = core::mem::take(&mut nodes[number]);
            let mut machines = core::mem::take(&mut machines[number]);
            let mut left = Vec::new();
            if !record.orphans.is_empty() {
                let was_left = |id: &String| record.orphans.contains(id);
                own.retain(|n| !n.system_id.as_ref().is_some_and(was_left));
                let mine = machines.extract_if(.., |m| was_left(&m.system_id));
                left = mine.filter(|m| is_owned_and_unreleased(m)).collect();
            }
            sort_and_deduplicate(&mut own, id, &mut diagnostics);

            let parts = ClusterBuilder {
                index: &snapshot,
                omitted,
                spec,
                is_pcg,
                number,
                obs: if is_new { &synthetic.nothing } else { record },
                is_new,
                nodes: own,
                machines,
                left,
                pending: pending.remove(id).unwrap_or_default(),
                extra: extra.remove(id).unwrap_or_default(),
            };
            clusters.push(parts.build_cluster(&mut diagnostics));
        }

        of_unknown_clusters.stable_sort_by_key(|m| (owning_cluster_id(m), &m.system_id));
        for m in of_unknown_clusters
            .into_iter()
            .filter(|m| is_owned_and_unreleased(m))
        {
            let args = facts! {"cluster": owning_cluster_id(m), "system_id": m.system_id.as_str()};
            diagnostics.push(Diagnostic::new(DiagnosticCode::Unmanaged, args));
        }

        let kinds = assign_pool_numbers_and_kinds(&mut clusters);
        Self {
            supply: SupplyCache::new(&clusters),
            index: snapshot,
            ids,
            clusters,
            kinds,
            diagnostics,
        }
    }

    /// Returns the clusters and gateways that match the predicate, in request order.
    pub(crate) fn clusters_in_request_order(
        &self,
        is_meant: impl Fn(&Cluster<'a>) -> bool,
    ) -> Vec<&Cluster<'a>> {
        let mut list: Vec<_> = self.clusters.iter().filter(|c| is_meant(c)).collect();
        list.stable_sort_by_key(|c| (c.spec.requested_ms, c.id));
        list
    }

    pub(crate) fn pool_count(&self) -> usize {
        self.clusters.iter().map(|c| c.pools.len()).sum()
    }

    pub(crate) fn find_cluster(&self, id: &str) -> Option<&Cluster<'a>> {
        self.ids.find(id).map(|i| &self.clusters[i])
    }

    /// Returns the spec of the pool that owns the machine.
    pub(crate) fn pool_of(&self, m: &Machine) -> Option<&'a PoolSpec> {
        let owner = m.owner.as_ref()?;
        let cluster = self.find_cluster(&owner.cluster)?;
        let name = owner.pool.as_deref()?;

        // The sorted views are faster to search, but also have synthetic specs of size 0 for the removed pools.
        let workers = cluster.spec.workers.as_ptr_range();
        let is_declared =
            |pool: &&PoolSpec| pool.size > 0 || workers.contains(&core::ptr::from_ref(*pool));
        let indexed = cluster.pool(name).map(|pool| pool.spec).filter(is_declared);
        indexed.or_else(|| cluster.spec.pool(name))
    }

    /// Returns the erase mode of the machine's pool.
    pub(crate) fn erase_mode_of(&self, m: &Machine) -> Erase {
        self.pool_of(m).map(|p| p.erase).unwrap_or_default()
    }
}

/// Returns the specs sorted by ID. Among duplicates, keeps the earliest request and then the smallest JSON text.
fn sorted_unique_specs<'a>(
    world: &'a World,
    synthetic: &'a SyntheticSpecs,
    diagnostics: &mut Vec<Diagnostic>,
) -> Vec<(&'a ClusterSpec, bool)> {
    let clusters = world.desired.clusters.iter().map(|c| (c, false));
    let gateways = synthetic.gateways.iter().map(|g| (g, true));
    let mut specs: Vec<(&ClusterSpec, bool)> = clusters.chain(gateways).collect();
    specs.stable_sort_by(|(a, a_pcg), (b, b_pcg)| {
        (&a.id, a.requested_ms, a_pcg).cmp(&(&b.id, b.requested_ms, b_pcg))
    });
    for run in specs.chunk_by_mut(|a, b| a.0.id == b.0.id) {
        run.sort_by_cached_key(|(cluster, is_pcg)| {
            let json = serde_json::to_string(cluster).unwrap_or_default();
            (cluster.requested_ms, *is_pcg, json)
        });
    }
    specs.dedup_by(|b, a| {
        a.0.id == b.0.id && report_duplicate("cluster", b.0.id.clone(), diagnostics)
    });
    specs
}

/// Sorts nodes by ID. Among duplicates, keeps the oldest.
fn sort_and_deduplicate(nodes: &mut Vec<&Node>, cluster: &str, diagnostics: &mut Vec<Diagnostic>) {
    if !nodes.is_sorted_by(|a, b| a.id < b.id) {
        sort_deterministically(nodes, |a, b| {
            (&a.id, a.created_ms).cmp(&(&b.id, b.created_ms))
        });
        let name = |n: &Node| format!("{cluster}/{}", n.id);
        nodes.dedup_by(|b, a| a.id == b.id && report_duplicate("node", name(b), diagnostics));
    }
}

fn report_duplicate(kind: &str, id: String, diagnostics: &mut Vec<Diagnostic>) -> bool {
    let args = facts! {"kind": kind, "id": id};
    diagnostics.push(Diagnostic::new(DiagnosticCode::DuplicateId, args));
    true
}

/// Returns whether the record belongs to an earlier, deleted cluster of this name.
fn belongs_to_earlier_cluster(record: &ClusterObs, spec: &ClusterSpec) -> bool {
    let moments = [
        record.requested_ms,
        record.provisioned_ms,
        record.deletion_started_ms,
        record.abort_started_ms,
    ];
    let is_ending = spec.delete_requested_ms.is_some() || spec.abort_requested_ms.is_some();
    let last = moments.into_iter().max().flatten();
    let is_older = last.is_some_and(|t| t < spec.requested_ms);
    let is_begun = record.requested_ms == Some(spec.requested_ms);
    record.is_deleted() && !is_ending && !is_begun && (is_older || spec.reuses_name)
}
