//! Reads the Kubernetes Nodes of pool members, and matches them to machines.
//!
//! The driver annotates each Node with its pool and with the time when it cordoned the Node. Every tick compares these
//! annotations with MAAS, and corrects whatever an interrupted controller has left.

pub(crate) mod ambiguity;
pub(crate) mod ambiguous_match;
pub(crate) mod fence;
pub(crate) mod former_members;
pub(crate) mod local_volumes;
pub(crate) mod matching;
pub(crate) mod pods;
pub(crate) mod workers;

use std::collections::{BTreeMap, BTreeSet};

use futures_util::future::try_join_all;
use lifecycle_core::repair::Phase;
use lifecycle_core::spec::{MachinePool, PoolsDocument};
use lifecycle_core::{Millis, OnDrainDeadline, Owner, PoolSpec, Tri, ms_of};
use sdk_transport::{Error, ErrorKind};

use self::ambiguous_match::Ambiguity;
use self::matching::{Match, describe_identity, is_named_after, match_nodes};
use self::workers::{Worker, Workers};
use super::snapshot::Snapshot;
use crate::kubernetes::ApiServer;
use crate::kubernetes::conventions::is_control_plane;
use crate::kubernetes::core_v1::{Node, Pod};
use crate::kubernetes::drain::{PodRules, count_volumes_to_detach};
use crate::pools::context::error_codes::OTHER_CLUSTER;
use crate::pools::store::annotations::parse_owner;
use crate::pools::store::member::Member;
use crate::pools::store::node::cordon::Cordon;
use crate::pools::store::node::owner::node_path_of;
use crate::pools::store::ownership::{is_released, is_running};

/// Verbs and resources. Only a release deletes Nodes, and only `on_drain_deadline: force` deletes pods.
const REQUIRED_PERMISSIONS: [(&str, &str); 6] = [
    ("list", "nodes"),
    ("patch", "nodes"),
    ("delete", "nodes"),
    ("list", "pods"),
    ("create", "pods/eviction"),
    ("delete", "pods"),
];
pub(crate) const GRANT_HINT: &str =
    "bind a ClusterRole with these permissions to the kubeconfig's user";

fn find_pool_in_document<'d>(
    document: Option<&'d PoolsDocument>,
    owner: &Owner,
) -> Option<&'d MachinePool> {
    let mut pools = document.into_iter().flat_map(|document| &document.pools);
    pools.find(|pool| Some(&pool.name) == owner.pool.as_ref())
}

/// Returns the time that a drain may take. A pool that the document no longer lists has the default.
pub(crate) fn drain_deadline_ms(configured_s: Option<u32>) -> Millis {
    ms_of(configured_s.unwrap_or_else(|| PoolSpec::worker("", 0).drain_deadline_s))
}

pub(crate) fn forces_drain_after_timeout(document: Option<&PoolsDocument>, owner: &Owner) -> bool {
    find_pool_in_document(document, owner)
        .is_some_and(|pool| pool.on_drain_deadline == OnDrainDeadline::Force)
}

pub(crate) async fn read_worker_nodes(
    api: &ApiServer,
    snapshot: &Snapshot,
    document: Option<&PoolsDocument>,
) -> Result<Workers, Error> {
    let matched = NodeMatches::new(snapshot, api.list_nodes().await?);
    matched.check_cluster_identity(snapshot, &api.file)?;
    let NodeMatches {
        by_machine: mut found,
        ambiguous,
        others,
        ..
    } = matched;

    let mut member_nodes = Vec::new();
    for (machine, owner) in snapshot.members() {
        let Some(node) = found.remove(&machine.system_id) else {
            continue;
        };

        if is_control_plane(&node) {
            let message = format!(
                "{} is a control plane node, but machine pools support only worker nodes",
                machine.hostname
            );
            let hint =
                "manage the control plane with Palette or Cluster API, which protect etcd quorum";
            return Err(Error::refused("E_UNSUPPORTED", message).with_hint(hint));
        }
        member_nodes.push((machine, owner, node));
    }

    let workers = member_nodes
        .into_iter()
        .map(|(machine, owner, node)| async move {
            let since = machine.drain_started_ms();
            let is_leaving = since.is_some() && !is_released(machine);
            let pods = if is_leaving {
                api.list_pods_on_node(&node).await?
            } else {
                Vec::new()
            };

            // An unreachable kubelet never confirms that a pod has terminated.
            let awaits_termination =
                node.is_ready() != Tri::Unknown && !forces_drain_after_timeout(document, owner);
            let rules = PodRules::default();
            let (pods, staying): (Vec<Pod>, Vec<Pod>) = pods
                .into_iter()
                .partition(|pod| rules.blocks_drain(pod, awaits_termination, snapshot.at_ms));

            let pool = find_pool_in_document(document, owner);
            let deadline_ms = drain_deadline_ms(pool.map(|pool| pool.drain_deadline_s));
            let is_expired = since.is_none_or(|since| snapshot.at_ms - since >= deadline_ms);

            let worker = Worker {
                id: owner.node.clone().unwrap_or_default(),
                volumes: if is_expired {
                    0
                } else {
                    count_volumes_to_detach(api, &node, &staying).await?
                },
                cordon: Cordon::find(&node, machine, snapshot.at_ms),
                node,
                is_leaving,
                pods,
                rules,
            };
            Ok::<_, Error>((machine.system_id.clone(), worker))
        });
    let by_machine = try_join_all(workers).await?.into_iter().collect();

    // A machine that was renamed registers a new Node when it is redeployed.
    let is_redeployed = |machine: &Member| !machine.joined.is_set();
    let free = found.into_iter().map(|(id, node)| (Some(id), node));
    let others = others.into_iter().map(|node| (None, node));
    // The engine deletes a Node by this name, so the name must not also select a member's Node.
    let mut names: BTreeSet<_> = snapshot
        .owners
        .values()
        .filter_map(|owner| owner.node.clone())
        .collect();

    let left_over = free.chain(others).filter_map(|(system_id, node)| {
        let owner = parse_owner(&node.metadata.annotations)?;
        let annotation = node_path_of(&node);
        // A replaced machine keeps its Node until it is released, because its pods may still be running.
        let unreleased = snapshot.retiring.values().map(|retiring| &retiring.machine);
        let mut foreign = snapshot.foreign.machines().chain(unreleased);
        let is_member = owner.cluster == snapshot.name
            && !snapshot.disowned_nodes.contains(annotation?)
            && !foreign.any(|machine| machine.node_path.as_ref() == annotation);
        // A Ready Node without a known machine runs on a machine that has a new owner.
        let is_expired = system_id.is_some() || !node.is_ready().is_true();

        let mut engine_node = lifecycle_core::Node::new(&owner.cluster, owner.pool?, owner.node?);
        let is_from_earlier_deployment = system_id.is_none()
            && node.is_ready() == Tri::Unknown
            && snapshot
                .machine_for_node(&engine_node.id)
                .is_some_and(is_redeployed);
        if is_from_earlier_deployment {
            engine_node.id = format!("{}-{}", engine_node.id, node.metadata.name);
        }
        engine_node.system_id = system_id;
        engine_node.ready = node.is_ready();

        let is_left_over = is_member && is_expired && names.insert(engine_node.id.clone());
        is_left_over.then_some((engine_node, node))
    });

    Ok(Workers {
        api: api.clone(),
        by_machine,
        ambiguous,
        left_over: left_over.collect(),
    })
}

/// What an operation does with a Node after draining it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AfterDrain {
    DeleteNode,
    KeepNode,
}

/// Returns an error that lists the permissions for a drain which the Kubernetes user lacks.
pub(crate) async fn find_missing_permissions(
    api: &ApiServer,
    document: Option<&PoolsDocument>,
    after: AfterDrain,
) -> Result<Option<Error>, Error> {
    let mut pools = document.into_iter().flat_map(|document| &document.pools);
    let deletes_pods = pools.any(|pool| pool.on_drain_deadline == OnDrainDeadline::Force);
    let required = REQUIRED_PERMISSIONS
        .into_iter()
        .filter(|permission| match *permission {
            ("delete", "nodes") => after == AfterDrain::DeleteNode,
            ("delete", "pods") => deletes_pods,
            _ => true,
        });

    let checks = required.map(async |(verb, resource)| {
        let is_allowed = api.is_allowed(verb, resource).await?;
        Ok::<_, Error>((!is_allowed).then(|| format!("{verb} {resource}")))
    });
    let missing: Vec<_> = try_join_all(checks.collect::<Vec<_>>())
        .await?
        .into_iter()
        .flatten()
        .collect();

    let message = "the Kubernetes user lacks required permissions";
    Ok((!missing.is_empty()).then(|| {
        Error::new(ErrorKind::Forbidden, message)
            .with_evidence("kubeconfig", &api.file)
            .with_evidence("missing", missing.join(", "))
            .with_hint(GRANT_HINT)
    }))
}

/// The Nodes of a cluster, sorted by what is known about their machines.
#[derive(Default)]
struct NodeMatches {
    /// The Nodes of members and free machines, by system ID.
    by_machine: BTreeMap<String, Node>,
    /// The members whose Node is uncertain, by system ID.
    ambiguous: BTreeMap<String, Ambiguity>,
    /// Nodes that must not be changed: their match is ambiguous, or their machine is in use outside the pools.
    protected: Vec<Node>,
    /// Nodes without a known machine.
    others: Vec<Node>,
}

impl NodeMatches {
    fn new(snapshot: &Snapshot, nodes: Vec<Node>) -> Self {
        let retiring = snapshot.retiring.values().map(|retiring| &retiring.machine);
        let outside = snapshot.foreign.machines().chain(retiring);
        let outside = outside.chain(snapshot.unassigned.values());
        let machines: Vec<_> = snapshot.machines().iter().chain(outside).collect();

        let mut matched = Self::default();
        let mut hosts = BTreeMap::new();
        let mut protected = BTreeSet::new();
        for (system_id, found) in match_nodes(&machines, &nodes) {
            match found {
                Match::Node(position) if snapshot.machine(&system_id).is_some() => {
                    hosts.insert(position, system_id);
                }
                Match::Node(position) => drop(protected.insert(position)),
                Match::Ambiguous(positions) => {
                    if let Some((machine, _)) = snapshot.member(&system_id) {
                        let candidates: Vec<_> =
                            positions.iter().map(|position| &nodes[*position]).collect();
                        let ambiguity = Ambiguity::new(machine, &candidates);
                        matched.ambiguous.insert(system_id, ambiguity);
                    }
                    protected.extend(positions);
                }
            }
        }

        for (position, node) in nodes.into_iter().enumerate() {
            match hosts.remove(&position) {
                Some(system_id) => drop(matched.by_machine.insert(system_id, node)),
                None if protected.contains(&position) => matched.protected.push(node),
                None => matched.others.push(node),
            }
        }

        matched
    }

    /// Checks that the kubeconfig points to the cluster that the members have joined.
    ///
    /// # Errors
    /// [`Refused`](ErrorKind::Refused) if a Node with a member's name runs on another machine, or no member has a Node.
    fn check_cluster_identity(&self, snapshot: &Snapshot, kubeconfig: &str) -> Result<(), Error> {
        let has_joined = |member: &&Member| {
            let is_leaving = member.leaving.is_set() || member.removed.is_set();
            // A machine whose Node is missing registers one only after its boot.
            let is_registering =
                member.incident.attempt.as_ref().is_some_and(|attempt| {
                    matches!(attempt.phase, Phase::PoweringOn | Phase::Booting)
                });
            is_running(member) && member.joined.is_set() && !is_leaving && !is_registering
        };
        let joined: Vec<&Member> = snapshot.member_machines().filter(has_joined).collect();

        let lacks_node = |member: &&&Member| {
            !self.by_machine.contains_key(&member.system_id)
                && !self.ambiguous.contains_key(&member.system_id)
        };
        let missing: Vec<&&Member> = joined.iter().filter(lacks_node).collect();

        let mismatch = missing.iter().find_map(|machine| {
            let mut others = self.others.iter().chain(&self.protected);
            let node = others.find(|node| is_named_after(node, machine))?;
            let name = &node.metadata.name;
            let identity = describe_identity(node);
            let hostname = &machine.hostname;
            let id = &machine.system_id;
            Some(format!(
                "node {name} has {identity} and does not run on machine {hostname} ({id})"
            ))
        });

        let has_member_node = snapshot
            .member_machines()
            .any(|member| self.by_machine.contains_key(&member.system_id));
        let are_all_missing = !joined.is_empty() && missing.len() == joined.len();
        let cause = match mismatch {
            Some(cause) => cause,
            None if are_all_missing && !has_member_node => {
                let names: Vec<&str> = joined.iter().map(|member| &*member.hostname).collect();
                format!("the cluster has no node for {}", names.join(", "))
            }
            None => return Ok(()),
        };

        let name = &snapshot.name;
        let message =
            format!("the kubeconfig does not point to the cluster of machine pools \"{name}\"");
        let note = "nodes are matched by provider ID (maas:///ZONE/SYSTEM_ID), system UUID, name and IP address, in that order";
        Err(Error::refused(OTHER_CLUSTER, message)
            .with_evidence("kubeconfig", kubeconfig)
            .with_evidence("cause", cause)
            .with_evidence("note", note)
            .with_hint("select the right cluster with `kubernetes.context` in the document"))
    }
}

pub(crate) fn is_kubernetes_error(error: &Error) -> bool {
    error
        .operation()
        .is_some_and(|operation| operation.starts_with("kubernetes."))
}
