//! Reads the Kubernetes Nodes of pool members, and matches them to machines.
//!
//! The driver annotates each Node with its pool and with the time when it cordoned the Node. Every tick compares these
//! annotations with MAAS, and corrects whatever an interrupted controller has left.

pub(super) mod drain;
pub(super) mod workers;

use std::collections::BTreeMap;
use std::net::IpAddr;

use futures_util::future::try_join_all;
use lifecycle_core::spec::{MachinePool, PoolsDocument};
use lifecycle_core::{OnDrainDeadline, Owner, Tri, ms_of};
use maas_client::Machine;
use sdk_transport::{Error, ErrorKind};

use self::workers::{Worker, Workers};
use super::auto_ips::addresses_of;
use super::desired_state::{PoolsFile, load_kubernetes_client};
use super::error_codes::OTHER_CLUSTER;
use super::snapshot::Snapshot;
use super::store::annotations::{
    JOINED, LEAVING, NODE_ANNOTATION, REMOVED, parse_owner, parse_timestamp,
};
use super::store::ownership::is_running;
use crate::Problem;
use crate::inventory::convert_machine_status;
use crate::kubernetes::ApiServer;
use crate::kubernetes::core_v1::{Node, Pod};
use crate::kubernetes::drain::{PodRules, count_volumes_to_detach};

/// Verbs and resources. The last entry is needed only for `on_drain_deadline: force`.
const REQUIRED_PERMISSIONS: [(&str, &str); 6] = [
    ("list", "nodes"),
    ("patch", "nodes"),
    ("delete", "nodes"),
    ("list", "pods"),
    ("create", "pods/eviction"),
    ("delete", "pods"),
];
pub(super) const GRANT_HINT: &str =
    "bind a ClusterRole with these permissions to the kubeconfig's user";

const CONTROL_PLANE_LABELS: [&str; 2] = [
    "node-role.kubernetes.io/control-plane",
    "node-role.kubernetes.io/master",
];
/// The prefix of a provider ID such as `maas:///default/p77gwg`.
const PROVIDER_ID_PREFIX: &str = "maas://";

fn find_pool_in_document<'d>(
    document: Option<&'d PoolsDocument>,
    owner: &Owner,
) -> Option<&'d MachinePool> {
    let mut pools = document.into_iter().flat_map(|it| &it.pools);
    pools.find(|pool| Some(&pool.name) == owner.pool.as_ref())
}

pub(super) fn forces_drain_after_timeout(document: Option<&PoolsDocument>, owner: &Owner) -> bool {
    find_pool_in_document(document, owner)
        .is_some_and(|pool| pool.on_drain_deadline == OnDrainDeadline::Force)
}

pub(super) async fn read_worker_nodes(
    api: &ApiServer,
    snapshot: &Snapshot,
    document: Option<&PoolsDocument>,
) -> Result<Workers, Error> {
    let matched = NodeMatches::new(&snapshot.machines, api.list_nodes().await?);
    matched.check_cluster_identity(snapshot, &api.file)?;
    let NodeMatches {
        by_machine: mut found,
        others,
    } = matched;
    let mut member_nodes = Vec::new();
    for (machine, owner) in snapshot.members() {
        let Some(node) = found.remove(&machine.system_id) else {
            continue;
        };
        let labels = &node.metadata.labels;
        let mut roles = CONTROL_PLANE_LABELS.iter();
        if roles.any(|label| labels.contains_key(*label)) {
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
            let since = parse_timestamp(&machine.workload_annotations, LEAVING);
            let is_leaving =
                since.is_some() && !convert_machine_status(machine.status).is_returning();
            let pods = match is_leaving {
                true => api.list_pods_on_node(&node).await?,
                false => Vec::new(),
            };
            // An unreachable kubelet never confirms that a pod has terminated.
            let awaits_termination =
                node.is_ready() != Tri::Unknown && !forces_drain_after_timeout(document, owner);
            let rules = PodRules::default();
            let (pods, staying): (Vec<Pod>, Vec<Pod>) = pods
                .into_iter()
                .partition(|pod| rules.blocks_drain(pod, awaits_termination, snapshot.at_ms));
            let pool = find_pool_in_document(document, owner);
            let deadline_ms = pool.map_or(0, |pool| ms_of(pool.drain_deadline_s));
            let is_expired = since.is_none_or(|since| snapshot.at_ms - since >= deadline_ms);
            let worker = Worker {
                id: owner.node.clone().unwrap_or_default(),
                volumes: if is_expired {
                    0
                } else {
                    count_volumes_to_detach(api, &node, &staying).await?
                },
                node,
                is_leaving,
                pods,
                rules,
            };
            Ok::<_, Error>((machine.system_id.clone(), worker))
        });
    let by_machine = try_join_all(workers).await?.into_iter().collect();
    let free = found.into_iter().map(|(id, node)| (Some(id), node));
    let others = others.into_iter().map(|node| (None, node));
    let left_over = free.chain(others).filter_map(|(system_id, node)| {
        let owner = parse_owner(&node.metadata.annotations)?;
        let annotation = node.metadata.annotations.get(NODE_ANNOTATION);
        // A replaced machine keeps its Node until it is released, because its pods may still be running.
        let unreleased = snapshot.retiring.values().map(|it| &it.machine);
        let mut foreign = snapshot.foreign.machines().chain(unreleased);
        let is_member = owner.cluster == snapshot.name
            && !snapshot.disowned_nodes.contains(annotation?)
            && !foreign.any(|it| it.workload_annotations.get(NODE_ANNOTATION) == annotation);
        // A Ready Node without a known machine runs on a machine that has a new owner.
        let is_expired = system_id.is_some() || !node.is_ready().is_true();
        let mut engine_node = lifecycle_core::Node::new(&owner.cluster, owner.pool?, owner.node?);
        engine_node.system_id = system_id;
        engine_node.ready = node.is_ready();
        (is_member && is_expired).then_some((engine_node, node))
    });
    Ok(Workers {
        api: api.clone(),
        by_machine,
        left_over: left_over.collect(),
    })
}

/// Adds the Nodes of the document's cluster to a snapshot. Returns a blocker for missing rights or a wrong cluster.
pub(super) async fn check_cluster_access(
    file: &PoolsFile,
    snapshot: &mut Snapshot,
) -> Result<Option<Problem>, Error> {
    let Some(api) = load_kubernetes_client(file)? else {
        return Ok(None);
    };
    let document = &file.document;
    let mut pools = document.pools.iter();
    let deletes = pools.any(|pool| pool.on_drain_deadline == OnDrainDeadline::Force);
    let required = &REQUIRED_PERMISSIONS[..REQUIRED_PERMISSIONS.len() - usize::from(!deletes)];
    let checks = required.iter();
    let checks = checks.map(|(verb, resource)| api.is_allowed(verb, resource));
    let results = required.iter().zip(try_join_all(checks).await?);
    let missing = results.filter(|(_, allowed)| !allowed);
    let missing = Vec::from_iter(missing.map(|((verb, resource), _)| format!("{verb} {resource}")));
    let error = if missing.is_empty() {
        match read_worker_nodes(&api, snapshot, Some(document)).await {
            Err(error) if error.kind() == ErrorKind::Refused => error,
            workers => {
                snapshot.workers = Some(workers?);
                return Ok(None);
            }
        }
    } else {
        Error::new(
            ErrorKind::Forbidden,
            "the Kubernetes user lacks required permissions",
        )
        .with_evidence("kubeconfig", &api.file)
        .with_evidence("missing", missing.join(", "))
        .with_hint(GRANT_HINT)
    };
    let problem = Problem::from_error(&error).with_path("/kubernetes/kubeconfig");
    Ok(Some(problem.with_position(&file.positions)))
}

/// Returns the system ID in a Node's provider ID. IDs of other providers are ignored.
fn system_id_from_provider_id(node: &Node) -> Option<&str> {
    let path = node.spec.provider_id.strip_prefix(PROVIDER_ID_PREFIX)?;
    path.rsplit('/').next().filter(|id| !id.is_empty())
}

fn node_addresses(node: &Node) -> Vec<IpAddr> {
    let addresses = node.status.addresses.iter();
    addresses.filter_map(|it| it.address.parse().ok()).collect()
}

fn is_node_named_after_machine(node: &Node, machine: &Machine) -> bool {
    [&machine.hostname, &machine.fqdn].contains(&&node.metadata.name)
}

fn describe_node_identity(node: &Node) -> String {
    let provider_id = &node.spec.provider_id;
    if provider_id.starts_with(PROVIDER_ID_PREFIX) {
        return format!("provider ID {provider_id}");
    }
    let addresses: Vec<String> = node_addresses(node).iter().map(IpAddr::to_string).collect();
    format!("addresses {}", addresses.join(", "))
}

fn machine_addresses(machine: &Machine) -> Vec<IpAddr> {
    let addresses = addresses_of(machine).into_iter();
    addresses.filter_map(|it| it.parse().ok()).collect()
}

struct NodeMatches {
    by_machine: BTreeMap<String, Node>,
    others: Vec<Node>,
}

impl NodeMatches {
    /// Matches by MAAS provider ID, otherwise by IP address, and by name only if one side has no address.
    fn new(machines: &[Machine], nodes: Vec<Node>) -> Self {
        let mut matched = Self {
            by_machine: BTreeMap::new(),
            others: Vec::new(),
        };
        let mut unmatched = Vec::new();
        for node in nodes {
            let Some(id) = system_id_from_provider_id(&node).map(str::to_owned) else {
                unmatched.push(node);
                continue;
            };
            let earlier = matched.by_machine.get(&id);
            let is_known = machines.iter().any(|it| it.system_id == id);
            // A renamed machine can have two Nodes.
            if is_known && earlier.is_none_or(|it| !it.is_ready().is_true()) {
                let earlier = matched.by_machine.insert(id, node);
                matched.others.extend(earlier);
            } else {
                matched.others.push(node);
            }
        }
        matched.match_nodes_to_machines_by(machines, &mut unmatched, |machine, node| {
            let known = machine_addresses(machine);
            node_addresses(node).iter().any(|it| known.contains(it))
        });
        matched.match_nodes_to_machines_by(machines, &mut unmatched, |machine, node| {
            let has_none = node_addresses(node).is_empty() || machine_addresses(machine).is_empty();
            has_none && is_node_named_after_machine(node, machine)
        });
        matched.others.append(&mut unmatched);
        matched
    }

    fn match_nodes_to_machines_by(
        &mut self,
        machines: &[Machine],
        nodes: &mut Vec<Node>,
        is_on: impl Fn(&Machine, &Node) -> bool,
    ) {
        for machine in machines {
            if !self.by_machine.contains_key(&machine.system_id)
                && let Some(index) = nodes.iter().position(|node| is_on(machine, node))
            {
                let node = nodes.swap_remove(index);
                self.by_machine.insert(machine.system_id.clone(), node);
            }
        }
    }

    /// Checks that the kubeconfig points to the cluster that the members have joined.
    ///
    /// # Errors
    /// [`Refused`](ErrorKind::Refused) if a Node with a member's name runs on another machine, or no member has a Node.
    fn check_cluster_identity(&self, snapshot: &Snapshot, kubeconfig: &str) -> Result<(), Error> {
        let has_joined = |it: &&Machine| {
            let annotations = &it.workload_annotations;
            let is_leaving = annotations.contains_key(LEAVING) || annotations.contains_key(REMOVED);
            is_running(it) && annotations.contains_key(JOINED) && !is_leaving
        };
        let joined: Vec<&Machine> = snapshot.member_machines().filter(has_joined).collect();
        let lacks_node = |it: &&&Machine| !self.by_machine.contains_key(&it.system_id);
        let missing: Vec<&&Machine> = joined.iter().filter(lacks_node).collect();
        let mismatch = missing.iter().find_map(|machine| {
            let mut others = self.others.iter();
            let node = others.find(|node| is_node_named_after_machine(node, machine))?;
            let (name, identity) = (&node.metadata.name, describe_node_identity(node));
            let (hostname, id) = (&machine.hostname, &machine.system_id);
            Some(format!(
                "node {name} has {identity} and does not run on machine {hostname} ({id})"
            ))
        });
        let cause = match mismatch {
            Some(cause) => cause,
            None if !joined.is_empty() && missing.len() == joined.len() => {
                let names: Vec<&str> = joined.iter().map(|it| &*it.hostname).collect();
                format!("the cluster has no node for {}", names.join(", "))
            }
            None => return Ok(()),
        };
        let name = &snapshot.name;
        let message =
            format!("the kubeconfig does not point to the cluster of machine pools \"{name}\"");
        let note = "nodes are matched by provider ID (maas:///ZONE/SYSTEM_ID), then by IP address";
        Err(Error::refused(OTHER_CLUSTER, message)
            .with_evidence("kubeconfig", kubeconfig)
            .with_evidence("cause", cause)
            .with_evidence("note", note)
            .with_hint("select the right cluster with `kubernetes.context` in the document"))
    }
}
