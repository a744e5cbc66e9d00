//! Builds one cluster's view from its spec and its observed state.
use crate::prelude::*;
use crate::{
    ClusterObs, ClusterSpec, Diagnostic, DiagnosticCode, DrainBy, Erase, Etcd, EtcdView, Finding,
    Machine, MachineStatus, Millis, Node, PendingAction, PoolRole, PoolSpec, RecordField, Verb,
    World, validate,
};

use crate::fleet::etcd::{EtcdState, NodeContext, member_node_name};
use crate::fleet::evidence::{CrossCheckCounts, ObservationSource};
use crate::fleet::index::is_free_status;
use crate::fleet::lookup::{SortedIdIndex, sort_deterministically};
use crate::fleet::node::NodeOverride;
use crate::fleet::phase::{derive_phase_and_health, find_node_override};
use crate::fleet::pool::{approved_target, set_revision_flags};
use crate::fleet::{
    Cluster, NodeView, OmittedNodes, Phase, Pool, WorldIndex, evidence, palette, returning,
};

/// Returns whether the machine has an owner and still has to be released: it is neither free nor out of service.
pub(crate) fn is_owned_and_unreleased(m: &Machine) -> bool {
    m.owner.is_some() && !m.status.is_gone() && !is_free_status(m.status)
}

/// Nodes, keyed by pool name.
type NodesByPool<'a> = BTreeMap<&'a str, Vec<NodeView<'a>>>;

/// The inputs for building one cluster's view.
pub(crate) struct ClusterBuilder<'f, 'a> {
    pub(crate) index: &'f WorldIndex<'a>,
    pub(crate) omitted: &'f OmittedNodes,
    pub(crate) spec: &'a ClusterSpec,
    pub(crate) is_pcg: bool,
    pub(crate) number: usize,
    pub(crate) obs: &'a ClusterObs,
    /// Whether the observed record belongs to an earlier cluster of this name.
    pub(crate) is_new: bool,
    /// The cluster's nodes, sorted by ID.
    pub(crate) nodes: Vec<&'a Node>,
    /// The cluster's machines, sorted by system ID.
    pub(crate) machines: Vec<&'a Machine>,
    /// Machines that an earlier cluster of this name orphaned.
    pub(crate) left: Vec<&'a Machine>,
    pub(crate) pending: Vec<&'a PendingAction>,
    /// Pools that have nodes but are no longer in the spec.
    pub(crate) extra: Vec<&'a PoolSpec>,
}

impl<'a> ClusterBuilder<'_, 'a> {
    pub(crate) fn build_cluster(mut self, diagnostics: &mut Vec<Diagnostic>) -> Cluster<'a> {
        let snapshot = self.index;
        let spec = self.spec;
        let workers = self.sorted_worker_specs();
        let mut finder = NodeMachineMatcher::new(&self);
        let mut views = finder.build_node_views(&self, &workers);
        let listed = finder.listed;
        diagnostics.append(&mut finder.diagnostics);

        let cp_id = spec.control_plane.as_ref().map(|p| p.id.as_str());
        let cp = cp_id.and_then(|id| views.get(id));
        let etcd_view = snapshot.observed.etcd.get(spec.id.as_str());
        let (doubts, is_confirmed) = if self.is_palette() {
            (Vec::new(), false)
        } else {
            let known = [
                (ObservationSource::Machines, listed),
                (
                    ObservationSource::Nodes,
                    self.cross_check_node_list(&views, etcd_view),
                ),
                (
                    ObservationSource::Etcd,
                    cross_check_etcd_members(cp, etcd_view),
                ),
            ];
            evidence::find_untrusted_sources(snapshot, spec, known)
        };

        let etcd = if cp_id.is_some() {
            let cp_joined = cp.is_some_and(|nodes| nodes.iter().any(NodeView::is_joined));
            let is_believed = doubts.iter().all(|d| d.source != ObservationSource::Etcd);
            let etcd_view = if is_believed { etcd_view } else { None };
            let has = |nodes: &Vec<NodeView<'_>>, id: &str| {
                nodes.binary_search_by(|view| view.id.cmp(id)).is_ok()
            };
            let is_node = |id: &str| views.values().any(|nodes| has(nodes, id));
            EtcdState::new(snapshot, spec.etcd, self.obs, etcd_view, cp_joined, is_node)
        } else {
            EtcdState::NONE
        };

        let pools = self.build_pools(workers, &etcd, &mut views);
        let others = views.values().flatten();
        let unplanned = others.filter_map(NodeView::system_id).collect();

        let recorded = |p: &&PendingAction| match p.action.verb {
            Verb::Record {
                field: RecordField::ProvisionedMs,
                value,
                ..
            } => Some(value),
            _ => None,
        };
        let provisioned_ms = self.obs.provisioned_ms;
        let provisioned_ms = provisioned_ms.or_else(|| self.pending.iter().find_map(recorded));

        // Each observed node has its own machine, whose owner names that node.
        let nodes = pools.iter().flat_map(|p| &p.nodes);
        let theirs = nodes.filter_map(|view| view.observed.and(view.machine));
        let all_used = theirs.filter(|m| is_owned_and_unreleased(m)).count() == self.machines.len();
        let left_over: &[&Machine] = if all_used { &[] } else { &self.machines };
        let left_over = left_over.iter().chain(&self.left);
        let owners = left_over.filter_map(|m| m.owner.as_ref()?.node.as_deref());
        let called = self.pending.iter().filter_map(|p| p.action.node());
        let named = owners.chain(called).collect();

        if !all_used {
            self.machines.retain(|m| is_owned_and_unreleased(m));
        }
        Cluster {
            number: self.number,
            id: &spec.id,
            spec,
            is_pcg: self.is_pcg,
            record: self.obs,
            etcd,
            pools,
            all_used,
            unplanned,
            named,
            has_pending: !self.pending.is_empty(),
            is_new: self.is_new,
            doubts,
            is_confirmed,
            provisioned_ms,
            invalid: first_spec_error(spec, self.is_pcg, snapshot.world),
            is_palette: self.is_palette(),
            machines: self.machines,
            left: self.left,
        }
    }

    fn is_palette(&self) -> bool {
        self.spec.managed_by.follows_cluster_api()
    }

    /// Returns the declared and the removed worker pools, sorted by name. Each name occurs once.
    fn sorted_worker_specs(&self) -> Vec<&'a PoolSpec> {
        let spec = self.spec;
        let cp_id = spec.control_plane.as_ref().map(|p| p.id.as_str());
        let workers = spec.workers.iter().chain(self.extra.iter().copied());
        let mut specs: Vec<&PoolSpec> = workers.collect();
        sort_deterministically(&mut specs, |a, b| a.id.cmp(&b.id));
        specs.dedup_by(|a, b| a.id == b.id);
        specs.retain(|p| Some(p.id.as_str()) != cp_id);
        specs
    }

    /// Builds the pools: the control plane first, then the workers by name.
    fn build_pools(
        &self,
        workers: Vec<&'a PoolSpec>,
        etcd: &EtcdState<'a>,
        views: &mut NodesByPool<'a>,
    ) -> Vec<Pool<'a>> {
        let index = self.index;
        let spec = self.spec;
        let cp_id = spec.control_plane.as_ref().map(|p| p.id.as_str());

        let mut returning: BTreeMap<Option<&str>, Vec<&Machine>> = BTreeMap::new();
        // Both lists contain the cluster's returning machines, so search the shorter one.
        let has_fewer_machines = self.machines.len() <= index.returning.len();
        let candidates = if has_fewer_machines {
            &self.machines
        } else {
            &index.returning
        };
        let is_own = |machine: &Machine| {
            let by_id = |own: &&Machine| own.system_id.cmp(&machine.system_id);
            has_fewer_machines || self.machines.binary_search_by(by_id).is_ok()
        };
        for machine in candidates
            .iter()
            .filter(|machine| machine.status.is_returning() && is_own(machine))
        {
            returning
                .entry(
                    machine
                        .owner
                        .as_ref()
                        .and_then(|owner| owner.pool.as_deref()),
                )
                .or_default()
                .push(machine);
        }

        let all = spec.control_plane.iter().chain(workers);
        let pool = |pool: &'a PoolSpec| {
            let is_cp = pool.role == PoolRole::ControlPlane && Some(pool.id.as_str()) == cp_id;
            let target = approved_target(spec, pool);
            let context: NodeContext<'a> = NodeContext {
                cluster: &spec.id,
                pool,
                is_cp,
                etcd: spec.etcd,
                view: etcd.view,
            };

            let mut nodes = views.remove(pool.id.as_str()).unwrap_or_default();
            for node in &mut nodes {
                if is_cp && spec.etcd == Etcd::Stacked {
                    node.member = etcd.member_of(node.id);
                }
                if self.is_palette() {
                    palette::derive_palette_node_phase(self.obs, pool, target, node);
                } else {
                    derive_phase_and_health(index, &context, node);
                    set_revision_flags(node, pool, target);
                }
            }

            let back = nodes.iter().filter(|node| node.phase == Phase::Returning);
            let known: BTreeSet<&str> = back.filter_map(NodeView::system_id).collect();
            let is_stray = |m: &&&Machine| {
                !known.contains(m.system_id.as_str())
                    && !returning::is_release_stuck(index, m, pool.erase)
            };
            let stray = to_u32(
                returning
                    .get(&Some(&*pool.id))
                    .into_iter()
                    .flatten()
                    .filter(is_stray)
                    .count(),
            );
            Pool::new(index, &context, target, nodes, stray)
        };

        all.map(pool).collect()
    }

    /// Counts the cluster's deployed machines, and those without a node. If no nodes are listed, healthy etcd members
    /// count too.
    fn cross_check_node_list(
        &self,
        views: &NodesByPool<'_>,
        etcd: Option<&EtcdView>,
    ) -> CrossCheckCounts {
        let nodes = || views.values().flatten();
        let is_empty = nodes().all(|node| node.observed.is_none());
        let works = |m: &&crate::EtcdMember| m.healthy.is_true();
        let members = etcd.map_or(0, |e| e.members.iter().filter(works).count());
        if is_empty && members > self.machines.len() {
            return CrossCheckCounts {
                all: members,
                missing: members,
                is_empty,
            };
        }

        let used = nodes().filter(|node| node.observed.is_some() && node.machine.is_some());
        if used.count() == self.machines.len() {
            return CrossCheckCounts::default();
        }

        let on: BTreeSet<&str> = nodes().filter_map(NodeView::system_id).collect();
        let on_nodes = |m: &Machine| on.contains(m.system_id.as_str());
        let mut known = evidence::count_machines_without_nodes(&self.machines, on_nodes, is_empty);
        known.all += nodes().map(|node| to_usize(node.omitted)).sum::<usize>();
        known
    }
}

/// Matches nodes to machines, with at most one node per machine.
struct NodeMachineMatcher<'p, 'a> {
    index: &'p WorldIndex<'a>,
    spec: &'a ClusterSpec,
    is_palette: bool,
    machines: &'p [&'a Machine],
    ids: SortedIdIndex<'a>,
    claimed: Vec<bool>,
    claimed_beside: BTreeSet<&'a str>,
    /// Index at which to look first. Consecutive nodes usually have consecutive machines.
    next: usize,
    /// Counts of the nodes whose machines MAAS should list.
    listed: CrossCheckCounts,
    /// Number of timestamps in the future, and the largest offset.
    future: (u32, Millis),
    diagnostics: Vec<Diagnostic>,
}

impl<'p, 'a> NodeMachineMatcher<'p, 'a> {
    fn new(parts: &'p ClusterBuilder<'_, 'a>) -> Self {
        let machines = &parts.machines;
        Self {
            index: parts.index,
            spec: parts.spec,
            is_palette: parts.is_palette(),
            ids: SortedIdIndex::new(machines.iter().map(|m| m.system_id.as_str())),
            claimed: vec![false; machines.len()],
            machines,
            claimed_beside: BTreeSet::new(),
            next: 0,
            listed: CrossCheckCounts::default(),
            future: (0, 0),
            diagnostics: Vec::new(),
        }
    }

    /// Returns the nodes by pool, adjusted for pending actions and including nodes whose allocation is pending.
    fn build_node_views(
        &mut self,
        parts: &ClusterBuilder<'_, 'a>,
        sorted_workers: &[&PoolSpec],
    ) -> NodesByPool<'a> {
        let nodes = &parts.nodes;
        let mut pending_of: BTreeMap<&str, Vec<&PendingAction>> = BTreeMap::new();
        for &p in &parts.pending {
            if let Some(node) = p.action.node() {
                pending_of.entry(node).or_default().push(p);
            }
        }

        let mut views = NodesByPool::new();
        // Adjacent nodes usually belong to the same pool, so look the pool up once for each run.
        for run in nodes.chunk_by(|a, b| a.pool == b.pool) {
            let name = &run[0].pool;
            let control_plane = self.spec.control_plane.as_ref().filter(|p| p.id == *name);
            let spec = control_plane.or_else(|| {
                let at = sorted_workers.binary_search_by_key(&name, |p| &p.id).ok()?;
                Some(sorted_workers[at])
            });
            let (size, erase) = spec.map_or((0, Erase::None), |p| (p.size, p.erase));
            let room = to_usize(size).min(nodes.len());
            let of_pool = views.entry(name.as_str());
            let of_pool = of_pool.or_insert_with(|| Vec::with_capacity(room));
            for n in run {
                let pending = pending_of.get(n.id.as_str());
                let mut view =
                    self.build_node_view(n, erase, pending.map(Vec::as_slice).unwrap_or_default());
                view.omitted = view
                    .system_id()
                    .and_then(|id| parts.omitted.get(id))
                    .copied()
                    .unwrap_or(0);
                self.listed.all += to_usize(view.omitted);
                of_pool.push(view);
            }
        }

        for p in &parts.pending {
            if let Verb::Allocate {
                node, system_id, ..
            } = &p.action.verb
                && nodes.binary_search_by(|n| n.id.cmp(node)).is_err()
            {
                let planned = NodeView {
                    id: node,
                    machine: self.index.machine(system_id),
                    created_ms: p.issued_ms,
                    pending: true,
                    ..NodeView::default()
                };
                let of_pool = views.entry(p.action.pool().unwrap_or("")).or_default();
                let at = of_pool.partition_point(|view| view.id < planned.id);
                of_pool.insert(at, planned);
            }
        }

        // A cluster that has started provisioning has machines, so an empty machine list is incomplete.
        let is_begun = parts.obs.initialized || parts.obs.provisioned_ms.is_some();
        if self.index.machines.is_empty() && is_begun {
            self.listed.is_empty = true;
            self.listed.missing = self.listed.missing.max(1);
        }

        if self.future.0 > 0 {
            let id = self.spec.id.as_str();
            let (moments, by_ms) = self.future;
            let args = facts! {"cluster": id, "moments": moments, "by_ms": by_ms};
            let future = Diagnostic::new(DiagnosticCode::TimeInFuture, args);
            self.diagnostics.push(future);
        }

        views
    }

    fn build_node_view(
        &mut self,
        n: &'a Node,
        erase: Erase,
        pending: &[&PendingAction],
    ) -> NodeView<'a> {
        let index = self.index;
        let moments = [
            Some(n.created_ms),
            n.joined_ms,
            n.ready_since_ms,
            n.drain.started_ms,
        ];
        for at in moments.into_iter().flatten().filter(|at| *at > index.now) {
            let by = at.saturating_sub(index.now);
            self.future = (self.future.0.saturating_add(1), self.future.1.max(by));
        }

        let machine = self.match_machine(n);
        let mut node = NodeView {
            id: &n.id,
            observed: Some(n),
            machine,
            created_ms: n.created_ms,
            joined_ms: n.joined_ms,
            drain_ms: (n.drain.by == DrainBy::Engine)
                .then(|| n.drain.started_ms.unwrap_or(index.now)),
            is_maintenance_requested: machine.is_some_and(|m| index.is_maintenance_requested(m)),
            is_off: !n.ready.is_true() && self.spec.confirmed_off.contains(&n.id),
            pending: !pending.is_empty(),
            phase: Phase::Gone,
            ..NodeView::default()
        };

        for p in pending {
            match &p.action.verb {
                Verb::Record {
                    field: RecordField::JoinedMs,
                    value,
                    ..
                } => node.joined_ms = node.joined_ms.or(Some(*value)),
                Verb::Deploy { .. } => node.deploys = true,
                Verb::Drain { .. } => node.drain_ms = node.drain_ms.or(Some(p.issued_ms)),
                _ => {}
            }
        }

        node.left_alone = find_node_override(index, self.spec, &node)
            .or_else(|| self.protect_misplaced_node(n, machine));
        if node.is_taken_out_of_service() {
            node.drain_ms = None;
        }
        if let Some(m) = machine {
            node.pending |= index.is_releasing(m);
            node.stuck = m.status.is_returning() && returning::is_release_stuck(index, m, erase);
        }

        node
    }

    /// Returns the node's machine if it exists, belongs to this node, and is claimed by no other node.
    fn match_machine(&mut self, n: &'a Node) -> Option<&'a Machine> {
        let index = self.index;
        let id = n.system_id.as_deref()?;
        let at = self.ids.find_with_hint(self.next, id);
        self.next = at.map_or(self.next, |at| at + 1);
        let machine = at.map(|at| self.machines[at]).or_else(|| index.machine(id));

        self.listed.all += 1;
        self.listed.missing += usize::from(machine.is_none());

        let m = machine.filter(|m| !m.status.is_gone())?;
        let of_it = match (&m.owner, at) {
            (Some(o), Some(_)) => {
                let is_its = o.node.as_ref().is_none_or(|id| *id == n.id)
                    && o.pool.as_ref().is_none_or(|id| *id == n.pool);
                is_its && !is_free_status(m.status)
            }
            (Some(_), None) => false,
            (None, _) => m.status.is_returning() || self.is_palette,
        };
        if !of_it {
            return None;
        }

        let is_first = match at {
            Some(at) => !core::mem::replace(&mut self.claimed[at], true),
            None => self.claimed_beside.insert(id),
        };
        if !is_first {
            self.report_inconsistency(DiagnosticCode::MachineOwnedTwice, n, id);
        }
        is_first.then_some(m)
    }

    fn report_inconsistency(&mut self, code: DiagnosticCode, n: &Node, system_id: &str) {
        let args = facts! {"system_id": system_id, "node": format!("{}/{}", n.cluster, n.id)};
        let doubt = Diagnostic::new(code, args);
        if !self.diagnostics.contains(&doubt) {
            self.diagnostics.push(doubt);
        }
    }

    /// Protects a Ready node whose machine MAAS does not list, or lists with a different owner.
    fn protect_misplaced_node(
        &mut self,
        n: &Node,
        machine: Option<&Machine>,
    ) -> Option<NodeOverride<'a>> {
        let reports = n.object && n.ready.is_true() && n.joined_ms.is_some();
        if machine.is_some() || self.is_palette || !reports {
            return None;
        }

        const fn unknown_machine_override(why: &'static str) -> NodeOverride<'static> {
            NodeOverride::in_service(why, "find out which machine runs the node")
        }

        let id = n.system_id.as_deref().unwrap_or("");
        match self.index.machine(id) {
            None => {
                if !self.index.observed.unread.contains("machines") {
                    self.report_inconsistency(DiagnosticCode::MachineNotListed, n, id);
                }
                Some(unknown_machine_override(
                    "on a machine that MAAS does not list",
                ))
            }
            Some(m) if is_owned_and_unreleased(m) => {
                self.report_inconsistency(DiagnosticCode::MachineOwnedTwice, n, id);
                Some(unknown_machine_override(
                    "on a machine that is allocated to another owner in MAAS",
                ))
            }
            Some(_) => None,
        }
    }
}

/// Counts the deployed control-plane nodes, and those that etcd does not list. If only drained nodes are missing, they
/// have left etcd.
fn cross_check_etcd_members(
    cp: Option<&Vec<NodeView<'_>>>,
    etcd_view: Option<&EtcdView>,
) -> CrossCheckCounts {
    let (Some(cp), Some(etcd_view)) = (cp, etcd_view) else {
        return CrossCheckCounts::default();
    };
    let runs = |m: &Machine| m.status == MachineStatus::Deployed;
    let works = |node: &&NodeView<'_>| node.is_joined() && node.machine.is_some_and(runs);
    let is_listed = |node: &NodeView<'_>| {
        etcd_view
            .members
            .iter()
            .any(|m| member_node_name(m) == Some(node.id))
    };
    let lacking = || cp.iter().filter(works).filter(|node| !is_listed(node));
    let have_left = lacking().all(|node| node.engine_drain().is_some());
    CrossCheckCounts {
        all: cp.iter().filter(works).count(),
        missing: if have_left { 0 } else { lacking().count() },
        is_empty: false,
    }
}

/// Rule 3.1: returns the first error in a cluster's spec.
pub(crate) fn first_spec_error(
    spec: &crate::ClusterSpec,
    is_pcg: bool,
    world: &World,
) -> Option<Finding> {
    let nodes = desired_node_count(spec);
    let most = world.policy.limits.nodes;
    validate::check_schema_version(&world.desired)
        .or_else(|| validate::check_count_limit("nodes", nodes.into(), most, ""))
        .or_else(|| validate::first_error(spec, is_pcg))
}

/// The sum of a cluster's pool sizes.
pub(crate) fn desired_node_count(spec: &crate::ClusterSpec) -> u32 {
    spec.pools().fold(0, |sum, p| sum.saturating_add(p.size))
}
