//! Reads a cluster's objects and derives its state from their conditions.

use std::collections::{BTreeMap, BTreeSet};

use cluster_api::{APPROVED_ANNOTATION, POOL_LABEL};
use lifecycle_core::{Millis, Version};
use maas_client::MachineFilter;
use sdk_transport::{Error, ErrorKind};

use super::context::{CLUSTER_NAME_LABEL, Context};
use super::object::{
    CLUSTER, CONTROL_PLANE, CONTROL_PLANE_TEMPLATE_REF, MAAS_MACHINE, MACHINE, MACHINE_DEPLOYMENT,
    Object, ObjectKey, WORKER_TEMPLATE_REF, is_control_plane, is_worker_pool,
};
use super::object::{MACHINE_SET, template_refs};
use crate::inventory::{
    convert_machine_status, is_being_released, is_free, is_in_use, list_machines_by_filter,
};
use crate::problem::ignore_error_kinds;
use crate::region::ReportedCluster;
use crate::releases::{RELEASING_ANNOTATION, ReleaseRecord, ReleaseTracker};
use crate::remaining::{Facts, RemainingWork, WorkState, derive_remaining_work};
use crate::status::hidden_machines::find_hidden_machines;
use crate::status::repairs::add_cluster_repairs;
use crate::status::{ObservedCondition, ObservedMachine, ObservedNode, Status};

pub(super) const DEPLOYMENT_LABEL: &str = "cluster.x-k8s.io/deployment-name";
/// The annotation that names the template from which an object was created.
pub(super) const CLONED_FROM: &str = "cluster.x-k8s.io/cloned-from-name";

/// The time within which a new control plane adds its next node, once the previous one is ready.
const NEXT_NODE_DELAY_MS: Millis = 60_000;

const SET_LABEL: &str = "cluster.x-k8s.io/set-name";

/// Cluster conditions whose changes become events.
const REPORTED_CONDITIONS: [&str; 4] = [
    "InfrastructureReady",
    "ControlPlaneInitialized",
    "ControlPlaneAvailable",
    "WorkersAvailable",
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ClusterState {
    Provisioning,
    Running,
    Updating,
    Deleting,
    Deleted,
}

impl ClusterState {
    /// Returns the name that Palette uses for this state.
    pub(super) const fn as_str(self) -> &'static str {
        match self {
            Self::Provisioning => "Provisioning",
            Self::Running => "Running",
            Self::Updating => "Updating",
            Self::Deleting => "Deleting",
            Self::Deleted => "Deleted",
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Snapshot {
    /// The management cluster's time.
    pub(super) at_ms: Millis,
    pub(super) cluster: Option<Object>,
    pub(super) control_plane: Option<Object>,
    pub(super) deployments: Vec<Object>,
    /// Empty if the user may not list them.
    pub(super) machine_sets: Vec<Object>,
    pub(super) machines: Vec<Object>,
    pub(super) maas_machines: Vec<Object>,
}

fn pool_status_is_rolled_out(owner: &Object) -> bool {
    let count = |name: &str| owner.number_at(&format!("/status/{name}")).unwrap_or(0);
    let wanted = owner.desired_replicas();
    let is_rolling_out = owner.is_condition_true("RollingOut") && !has_on_delete_strategy(owner);
    let is_changing = is_rolling_out
        || owner.is_condition_true("ScalingUp")
        || owner.is_condition_true("ScalingDown");
    owner.status_reflects_latest_spec()
        && !is_changing
        && !owner.is_deleting()
        && count("replicas") == wanted
        && count("availableReplicas") == wanted
        && (has_on_delete_strategy(owner) || count("upToDateReplicas") == wanted)
}

/// Returns whether a pool has the `OnDelete` strategy, which keeps outdated machines until they are deleted.
pub(super) fn has_on_delete_strategy(owner: &Object) -> bool {
    owner.str_at("/spec/rollout/strategy/type") == "OnDelete"
}

pub(super) fn pool_name(object: &Object) -> &str {
    let is_member = object.label("cluster.x-k8s.io/control-plane").is_some();
    let control_plane = (is_member || is_control_plane(object)).then_some("control-plane");
    if let Some(pool) = object.label(POOL_LABEL).or(control_plane) {
        return pool;
    }

    // `describe` names a pool that another tool has created after its MachineDeployment, without the cluster's name.
    let own_name = is_worker_pool(object).then(|| object.name());
    let Some(deployment) = own_name.or(object.label(DEPLOYMENT_LABEL)) else {
        return object.name();
    };
    let cluster = object.label(CLUSTER_NAME_LABEL);
    let cluster = cluster.unwrap_or(object.str_at("/spec/clusterName"));
    let rest = deployment.strip_prefix(cluster);
    rest.and_then(|rest| rest.strip_prefix('-'))
        .unwrap_or(deployment)
}

/// Returns the Kubernetes version of a Machine, or the one that an owner gives to its Machines.
pub(super) fn machine_version(object: &Object) -> Option<Version> {
    let pointer = if is_worker_pool(object) {
        "/spec/template/spec/version"
    } else {
        "/spec/version"
    };
    Version::from_tag(object.str_at(pointer))
}

pub(super) fn is_owned_by(machine: &Object, (kind, name): &ObjectKey) -> bool {
    let label = if kind == CONTROL_PLANE.name() {
        "cluster.x-k8s.io/control-plane-name"
    } else {
        DEPLOYMENT_LABEL
    };
    machine.label(label) == Some(name)
}

pub(super) fn flatten_message(message: &str) -> String {
    let lines = message.lines().map(str::trim);
    let lines = lines.map(|line| line.trim_start_matches("* "));
    let mut text = String::new();
    for line in lines.filter(|line| !line.is_empty()) {
        if !text.is_empty() {
            text.push_str(if text.ends_with(':') { " " } else { "; " });
        }
        text.push_str(line);
    }
    text
}

impl Snapshot {
    /// Whether the cluster's API server has ever responded.
    pub(super) fn is_initialized(&self) -> bool {
        self.cluster
            .as_ref()
            .is_some_and(|cluster| cluster.is_condition_true("ControlPlaneInitialized"))
    }

    /// Returns the control plane, then the MachineDeployments.
    pub(super) fn node_pool_objects(&self) -> impl Iterator<Item = &Object> {
        self.control_plane.iter().chain(&self.deployments)
    }

    pub(super) fn owner(&self, key: &ObjectKey) -> Option<&Object> {
        let mut owners = self.node_pool_objects();
        owners.find(|owner| owner.kind() == key.0 && owner.name() == key.1)
    }

    pub(super) fn machines_of<'a>(
        &'a self,
        owner: &'a ObjectKey,
    ) -> impl Iterator<Item = &'a Object> {
        self.machines
            .iter()
            .filter(|machine| is_owned_by(machine, owner))
    }

    /// Returns whether a Machine has an older Kubernetes version than its owner requests.
    pub(super) fn has_older_version(&self, machine: &Object) -> bool {
        let mut owners = self.node_pool_objects();
        let owner = owners.find(|owner| is_owned_by(machine, &owner.kind_and_name()));
        let versions = machine_version(machine).zip(owner.and_then(machine_version));
        versions.is_some_and(|(current, requested)| current < requested)
    }

    /// Returns the oldest version that the control plane's Machines run, or the requested one if it has none.
    pub(super) fn kubernetes_version(&self) -> Option<Version> {
        let control_plane = self.control_plane.as_ref()?;
        let key = control_plane.kind_and_name();
        let oldest = self.machines_of(&key).filter_map(machine_version).min();
        oldest.or_else(|| machine_version(control_plane))
    }

    fn is_control_plane_rolled_out(&self) -> bool {
        let control_plane = self.control_plane.as_ref();
        control_plane.is_some_and(|pool| self.is_pool_updated(pool))
    }

    pub(super) fn is_control_plane_outdated(&self) -> bool {
        let outdated = self.outdated_nodes();
        let Some(control_plane) = &self.control_plane else {
            return false;
        };
        let mut nodes = self.nodes().into_iter();
        nodes.any(|node| node.pool == pool_name(control_plane) && outdated.contains(&node.name))
    }

    /// Replica counts lag behind a change, so this also compares each machine with its pool.
    pub(super) fn is_pool_updated(&self, owner: &Object) -> bool {
        let key = owner.kind_and_name();
        let is_current = |machine: &Object| {
            self.maas_machine(machine).is_some() && !self.must_be_replaced(machine, owner)
        };
        pool_status_is_rolled_out(owner)
            && (has_on_delete_strategy(owner) || self.machines_of(&key).all(is_current))
    }

    /// Returns whether Cluster API replaces a machine, even if its conditions do not show that yet.
    fn must_be_replaced(&self, machine: &Object, owner: &Object) -> bool {
        let (version, template) = if is_control_plane(owner) {
            ("/spec/version", CONTROL_PLANE_TEMPLATE_REF)
        } else {
            ("/spec/template/spec/version", WORKER_TEMPLATE_REF)
        };
        let has_other_template =
            |object: &Object| object.annotation(CLONED_FROM) != Some(owner.str_at(template));
        let set = self.machine_set_of(machine);

        let differs = machine.is_machine_outdated()
            || set.is_some_and(|set| template_refs(set).ne(template_refs(owner)))
            || machine.str_at("/spec/version") != owner.str_at(version)
            || self.maas_machine(machine).is_some_and(has_other_template);
        differs && !has_on_delete_strategy(owner)
    }

    /// Cluster API reports each machine's version, so no node is unknown.
    pub(super) fn facts(&self) -> Facts {
        let mut facts = Facts::default();
        for owner in self.node_pool_objects() {
            let key = owner.kind_and_name();
            let machines = self.machines_of(&key);
            let outdated = machines.filter(|machine| self.must_be_replaced(machine, owner));
            let uids = outdated.map(|machine| (machine.uid().to_owned(), WorkState::Open));
            facts.outdated.extend(uids);
        }
        facts
    }

    fn machine_set_of(&self, machine: &Object) -> Option<&Object> {
        let name = machine.label(SET_LABEL)?;
        self.machine_sets.iter().find(|set| set.name() == name)
    }

    /// Returns whether a scale-down removes this Machine first if it is marked for deletion.
    ///
    /// The mark counts only within a MachineSet. With `OnDelete`, the outdated sets shrink before the current one. During
    /// a rolling update, all sets shrink in proportion.
    pub(super) fn can_be_removed_first(&self, machine: &Object) -> bool {
        let mut deployments = self.deployments.iter();
        let Some(owner) = deployments.find(|owner| is_owned_by(machine, &owner.kind_and_name()))
        else {
            return true;
        };

        let key = owner.kind_and_name();
        let is_in_other_set = |other: &&Object| {
            other.label(SET_LABEL) != machine.label(SET_LABEL)
                || other.is_machine_outdated() != machine.is_machine_outdated()
        };
        let mut others = self
            .machines_of(&key)
            .filter(|other| !other.is_deleting())
            .filter(is_in_other_set);
        let goes_earlier = has_on_delete_strategy(owner) && machine.is_machine_outdated();
        others.all(|other| goes_earlier && !other.is_machine_outdated())
    }

    pub(super) fn is_rollout_complete(&self) -> bool {
        let cluster = self.cluster.as_ref();
        cluster.is_some_and(|cluster| {
            cluster.status_reflects_latest_spec() && cluster.is_condition_true("Available")
        }) && self.is_control_plane_rolled_out()
            && self
                .deployments
                .iter()
                .all(|deployment| self.is_pool_updated(deployment))
    }

    pub(super) fn state(&self) -> ClusterState {
        let Some(cluster) = &self.cluster else {
            return ClusterState::Deleted;
        };
        if cluster.is_deleting() {
            ClusterState::Deleting
        } else if self.is_rollout_complete() {
            ClusterState::Running
        } else if !self.is_replacing_machines() && self.is_being_created(cluster) {
            ClusterState::Provisioning
        } else {
            ClusterState::Updating
        }
    }

    pub(super) fn is_replacing_machines(&self) -> bool {
        let mut machines = self.machines.iter();
        machines.any(|machine| machine.is_deleting() || machine.is_machine_outdated())
    }

    /// Cluster API does not record that a cluster has once been complete, so this reads the times of its conditions.
    fn is_being_created(&self, cluster: &Object) -> bool {
        let initialized = cluster.condition("ControlPlaneInitialized");
        let Some(initialized) = initialized.filter(|condition| condition.status == "True") else {
            return true;
        };

        let was_never_available = cluster.condition("Available").is_some_and(|available| {
            let times = available.since_ms.zip(initialized.since_ms);
            available.status != "True"
                && times.is_some_and(|(since, initialized)| since <= initialized)
        });
        was_never_available || self.is_adding_first_control_plane_nodes()
    }

    /// A cluster can be available before its control plane has all its nodes, which join one directly after another.
    fn is_adding_first_control_plane_nodes(&self) -> bool {
        let control_plane = self.control_plane.as_ref();
        let unchanged =
            control_plane.filter(|owner| owner.number_at("/metadata/generation") == Some(1));
        let Some(key) = unchanged.map(Object::kind_and_name) else {
            return false;
        };

        let (ready, joining): (Vec<&Object>, Vec<&Object>) = self
            .machines_of(&key)
            .partition(|machine| machine.is_condition_true("Ready"));
        let ready_times = ready
            .iter()
            .filter_map(|machine| machine.condition("Ready")?.since_ms);
        let created_times = joining.iter().filter_map(|machine| machine.created_ms());
        let times = ready_times.max().zip(created_times.max());
        times.is_some_and(|(ready, created)| (created - ready).abs() <= NEXT_NODE_DELAY_MS)
    }

    /// Returns `None` before the control plane is initialized and during deletion.
    pub(super) fn health(&self) -> Option<String> {
        let cluster = self.cluster.as_ref()?;
        let is_initialized = cluster.is_condition_true("ControlPlaneInitialized");
        let counts = is_initialized && !cluster.is_deleting();
        let is_available = cluster.is_condition_true("Available");
        let health = if is_available { "Healthy" } else { "Unhealthy" };
        counts.then(|| health.to_owned())
    }

    pub(super) fn conditions(&self) -> Vec<ObservedCondition> {
        // During deletion, the conditions report nothing but the deletion.
        let cluster = self.cluster.as_ref();
        let Some(cluster) = cluster.filter(|cluster| !cluster.is_deleting()) else {
            return Vec::new();
        };
        let conditions = REPORTED_CONDITIONS.iter().filter_map(|name| {
            let condition = cluster.condition(name)?;
            Some(ObservedCondition {
                name: (*name).to_owned(),
                status: condition.status.to_owned(),
                reason: condition.reason.to_owned(),
                message: match condition.message {
                    "" => condition.reason.to_owned(),
                    message => flatten_message(message),
                },
            })
        });
        conditions.collect()
    }

    pub(super) fn machine(&self, uid: &str) -> Option<&Object> {
        self.machines.iter().find(|machine| machine.uid() == uid)
    }

    pub(super) fn maas_machine(&self, machine: &Object) -> Option<&Object> {
        let name = machine.str_at("/spec/infrastructureRef/name");
        self.maas_machines
            .iter()
            .find(|machine| machine.name() == name)
    }

    pub(super) fn outdated_machines(&self, owners: &BTreeSet<String>) -> Vec<&Object> {
        let machines = self
            .machines
            .iter()
            .filter(|machine| machine.is_machine_outdated());
        let is_owned = |machine: &&Object| {
            machine
                .label(DEPLOYMENT_LABEL)
                .is_some_and(|name| owners.contains(name))
        };
        machines.filter(is_owned).collect()
    }

    /// Gives the control plane its new pool name. That is only a label, whose change replaces no machine.
    pub(super) fn rename_control_plane(&mut self, name: &str) {
        let Some(old) = self
            .control_plane
            .as_ref()
            .map(|control_plane| pool_name(control_plane).to_owned())
            .filter(|old| old != name)
        else {
            return;
        };
        for object in self
            .control_plane
            .iter_mut()
            .chain(&mut self.machines)
            .filter(|object| pool_name(object) == old)
        {
            object.0["metadata"]["labels"][POOL_LABEL] = name.into();
        }
    }

    /// Returns the zone of a worker's MachineDeployment, which is empty if that has none.
    pub(super) fn deployment_zone(&self, uid: &str) -> Option<&str> {
        let name = self.machine(uid)?.label(DEPLOYMENT_LABEL)?;
        let deployment = self
            .deployments
            .iter()
            .find(|deployment| deployment.name() == name)?;
        Some(deployment.str_at("/spec/template/spec/failureDomain"))
    }

    pub(super) fn has_maas_machine(&self, uid: &str) -> bool {
        let maas_machine = self
            .machine(uid)
            .and_then(|machine| self.maas_machine(machine));
        maas_machine.is_some_and(|object| !object.str_at("/spec/systemID").is_empty())
    }

    /// Returns the replacement that an unfinished operation had approval for.
    pub(super) fn approval_annotation(&self) -> Option<&str> {
        self.cluster.as_ref()?.annotation(APPROVED_ANNOTATION)
    }

    /// Returns the machines whose release an unfinished operation had yet to verify.
    pub(super) fn release_record(&self) -> Option<ReleaseRecord> {
        ReleaseRecord::parse(self.cluster.as_ref()?.annotation(RELEASING_ANNOTATION))
    }

    /// Returns the Machines as nodes. A node without a hostname has the name of its Machine.
    pub(super) fn nodes(&self) -> Vec<ObservedNode> {
        self.machines
            .iter()
            .map(|object| self.to_node(object))
            .collect()
    }

    pub(super) fn to_node(&self, machine: &Object) -> ObservedNode {
        let maas_machine = self.maas_machine(machine);
        let maas_text = |pointer: &str| maas_machine.map_or("", |object| object.str_at(pointer));
        let is_ready = machine.is_condition_true("Ready") && !machine.is_deleting();
        let has_machine = !maas_text("/spec/systemID").is_empty();

        // The provider keeps the hostname of a machine that it has released.
        let hostname = has_machine.then(|| maas_text("/status/hostname"));
        let names = [machine.str_at("/status/nodeRef/name")].into_iter();
        let mut names = names.chain(hostname).filter(|name| !name.is_empty());

        let pointer = "/spec/failureDomain";
        let zone = [maas_text(pointer), machine.str_at(pointer)];
        let mut zone = zone.into_iter().filter(|zone| !zone.is_empty());

        let listed = machine.0.pointer("/status/addresses");
        let listed = listed
            .and_then(|addresses| addresses.as_array())
            .into_iter()
            .flatten();
        // The provider lists each address twice, as an internal one and as an external one.
        let mut addresses: Vec<String> = Vec::new();
        for it in listed.filter(|address| {
            address["type"]
                .as_str()
                .is_some_and(|kind| kind.ends_with("IP"))
        }) {
            let address = it["address"].as_str().unwrap_or_default();
            if !addresses.iter().any(|known| known == address) {
                addresses.push(address.to_owned());
            }
        }

        let state = if machine.is_deleting() {
            "Deleting"
        } else if is_ready {
            "Running"
        } else if !machine.str_at("/status/nodeRef/name").is_empty() {
            "NotReady"
        } else if machine.is_condition_true("InfrastructureReady") {
            "Joining"
        } else if !has_machine {
            "Waiting"
        } else {
            "Deploying"
        };

        ObservedNode {
            name: names.next().unwrap_or(machine.name()).to_owned(),
            uid: machine.uid().to_owned(),
            system_id: has_machine.then(|| maas_text("/spec/systemID").to_owned()),
            pool: pool_name(machine).to_owned(),
            zone: zone.next().map(str::to_owned),
            state: state.to_owned(),
            ready: is_ready,
            cordoned: false,
            created_ms: machine.created_ms(),
            addresses,
        }
    }

    pub(super) fn outdated_nodes(&self) -> BTreeSet<String> {
        let outdated = self.facts().outdated;
        let machines = self.machines.iter();
        let machines = machines.filter(|machine| outdated.contains_key(machine.uid()));
        machines.map(|machine| self.to_node(machine).name).collect()
    }

    pub(super) fn desired_replicas(&self) -> u32 {
        self.node_pool_objects().map(Object::desired_replicas).sum()
    }

    /// Returns whether a machine matches its pool and has this Kubernetes version. An empty version matches any.
    pub(super) fn is_machine_up_to_date(&self, uid: &str, version: &str) -> bool {
        self.machine(uid).is_some_and(|machine| {
            let is_outdated = machine.is_machine_outdated()
                || (!version.is_empty() && machine.str_at("/spec/version") != version);
            !machine.is_deleting() && !is_outdated
        })
    }

    fn derive_remaining(&self, status: &Status) -> Vec<RemainingWork> {
        let mut work = derive_remaining_work(status, &self.facts());
        work.extend(self.replacements().list_work(status));
        work
    }

    /// Returns the status, without the MAAS machines.
    pub(super) fn to_status(&self, at_ms: Millis) -> Status {
        let leaving = self.cluster.as_ref().and_then(Object::deleted_at_ms);
        let mut status = Status {
            at_ms,
            state: Some(self.state().as_str().to_owned()),
            health: self.health(),
            kubernetes_version: self.kubernetes_version().map(|version| version.to_string()),
            conditions: self.conditions(),
            deletion_started_ms: leaving,
            nodes: self.nodes(),
            ..Status::default()
        };
        status.remaining = self.derive_remaining(&status);
        status
    }

    #[cfg(test)]
    pub(super) fn from_fixture(text: &str) -> Self {
        let snapshot: serde_json::Value = serde_json::from_str(text).unwrap();
        let at: jiff::Timestamp = snapshot["at"].as_str().unwrap().parse().unwrap();
        let mut observed = Self {
            at_ms: at.as_millisecond(),
            ..Self::default()
        };
        for object in snapshot["objects"].as_array().unwrap() {
            let object = Object(object.clone());
            match object.kind() {
                "Cluster" => observed.cluster = Some(object),
                "KubeadmControlPlane" => observed.control_plane = Some(object),
                "MachineDeployment" => observed.deployments.push(object),
                "MachineSet" => observed.machine_sets.push(object),
                "Machine" => observed.machines.push(object),
                "MaasMachine" => observed.maas_machines.push(object),
                _ => {}
            }
        }
        observed
    }

    pub(super) fn nodes_with_maas_machine(&self) -> Vec<ObservedNode> {
        let mut nodes = self.nodes();
        nodes.retain(|node| self.has_maas_machine(&node.uid));
        nodes
    }

    pub(super) fn find_by_system_id(&self, system_id: &str) -> Option<(&Object, &Object)> {
        let machines = self.machines.iter();
        let mut pairs = machines.filter_map(|machine| Some((machine, self.maas_machine(machine)?)));
        pairs.find(|(_, maas_machine)| maas_machine.str_at("/spec/systemID") == system_id)
    }
}

/// Reads the cluster's objects, and fails if its machines are in another MAAS region.
pub(super) async fn observe_cluster(ctx: &Context, name: &str) -> Result<Snapshot, Error> {
    let observed = read_objects(ctx, name).await?;
    check_region(ctx, &observed).await?;
    Ok(observed)
}

async fn check_region(ctx: &Context, observed: &Snapshot) -> Result<(), Error> {
    let Some(cluster) = &observed.cluster else {
        return Ok(());
    };
    let reported = ReportedCluster {
        uid: cluster.uid(),
        name: cluster.name(),
        api_host: cluster.str_at("/spec/controlPlaneEndpoint/host"),
        nodes: &observed.nodes_with_maas_machine(),
    };
    ctx.local_clusters.check(&ctx.maas, &reported).await
}

async fn read_objects(ctx: &Context, name: &str) -> Result<Snapshot, Error> {
    let list_machine_sets = async {
        let sets = ctx.list_cluster_objects(&MACHINE_SET, name).await;
        Ok(ignore_error_kinds(&[ErrorKind::Forbidden], sets)?.unwrap_or_default())
    };
    let ((cluster, at_ms), control_planes, deployments, machine_sets, machines, maas_machines) = tokio::try_join!(
        ctx.get_with_server_time(&CLUSTER, name),
        ctx.list_cluster_objects(&CONTROL_PLANE, name),
        ctx.list_cluster_objects(&MACHINE_DEPLOYMENT, name),
        list_machine_sets,
        ctx.list_cluster_objects(&MACHINE, name),
        ctx.list_cluster_objects(&MAAS_MACHINE, name),
    )?;
    Ok(Snapshot {
        at_ms: at_ms.unwrap_or_else(|| ctx.now_ms()),
        cluster,
        control_plane: control_planes.into_iter().next(),
        deployments,
        machine_sets,
        machines,
        maas_machines,
    })
}

/// Returns the status with the MAAS machines. Machines in `before` stay listed, so that their release is reported.
pub(super) async fn read_cluster_status(
    ctx: &Context,
    observed: &Snapshot,
    before: &Status,
) -> Result<Status, Error> {
    read_tracked_status(ctx, observed, before, &mut ReleaseTracker::default()).await
}

/// Like [`read_cluster_status`]. The machines that `releases` or the Cluster has recorded are listed too.
pub(super) async fn read_tracked_status(
    ctx: &Context,
    observed: &Snapshot,
    before: &Status,
    releases: &mut ReleaseTracker,
) -> Result<Status, Error> {
    releases.adopt(observed.release_record());
    let at_ms = ctx.now_ms();
    let to_entry = |machine: &Object| {
        (
            machine.str_at("/spec/systemID").into(),
            pool_name(machine).into(),
        )
    };
    let mut allocated: BTreeMap<String, String> =
        observed.maas_machines.iter().map(to_entry).collect();
    allocated.retain(|system_id, _| !system_id.is_empty());

    let earlier = before.machines.iter();
    let earlier = earlier.map(|machine| (machine.system_id.clone(), machine.pool.clone()));
    let recorded = releases.record().machines.iter();
    let recorded = recorded.filter_map(|it| Some((it.system_id.clone()?, it.pool.clone())));
    let pools: BTreeMap<_, _> = recorded.chain(earlier).chain(allocated.clone()).collect();
    let ids: Vec<String> = pools.keys().cloned().collect();
    let machines = list_machines_by_filter(MachineFilter::system_id, &ids, &ctx.maas).await?;

    let mut status = observed.to_status(at_ms);
    // A creation that has been seen lasts until the cluster runs.
    let was_being_created = [ClusterState::Deleted, ClusterState::Provisioning]
        .iter()
        .any(|state| before.state.as_deref() == Some(state.as_str()));
    if was_being_created
        && observed.state() == ClusterState::Updating
        && !observed.is_replacing_machines()
    {
        status.state = Some(ClusterState::Provisioning.as_str().to_owned());
    }

    add_cluster_repairs(&mut status, &machines);
    releases.observe_holders(&machines, &[]);
    let machines = machines.into_iter().map(|machine| {
        let status = convert_machine_status(machine.status);
        let is_allocated = allocated.contains_key(&machine.system_id);
        // If the provider no longer has the machine and it is in use, another user has allocated it. For a
        // recorded machine, the tracker replaces this assumption with evidence.
        let is_released =
            !is_allocated && !is_being_released(status) && (is_free(status) || is_in_use(status));
        let pool = pools.get(&machine.system_id).cloned().unwrap_or_default();
        ObservedMachine::from_summary(machine, pool, is_released, (before, at_ms))
    });
    status.machines = machines.collect();
    let allocated = status.nodes.iter().filter(|node| node.system_id.is_some());
    status.unknown_machines = find_hidden_machines(&ctx.maas, allocated, &status, before).await?;
    Box::pin(releases.judge(&ctx.maas, &mut status)).await?;
    status.remaining = observed.derive_remaining(&status);
    Ok(status)
}

pub(super) async fn observe_existing_cluster(
    ctx: &Context,
    name: &str,
) -> Result<(Snapshot, Object), Error> {
    let (observed, cluster) = read_existing_cluster_without_maas(ctx, name).await?;
    check_region(ctx, &observed).await?;
    Ok((observed, cluster))
}

/// Skips the check of the region, for operations that never contact MAAS.
pub(super) async fn read_existing_cluster_without_maas(
    ctx: &Context,
    name: &str,
) -> Result<(Snapshot, Object), Error> {
    ctx.check_cluster_api_crds().await?;
    let observed = read_objects(ctx, name).await?;
    if let Some(cluster) = observed.cluster.clone() {
        return Ok((observed, cluster));
    }
    let namespace = &ctx.namespace;
    let message = format!("cluster \"{name}\" not found in namespace \"{namespace}\"");
    let list = sdk_transport::Suggestion::kubectl(["get", "clusters", "--all-namespaces"]);
    Err(Error::new(ErrorKind::NotFound, message)
        .with_hint(format!("run `{list}` to find its name and namespace")))
}

#[cfg(test)]
pub(super) mod snapshots {
    //! Recorded cluster objects. See `tests/fixtures/cluster-api/ORIGIN.md`.

    macro_rules! snapshot {
        ($name:literal) => {
            crate::cluster_api::observe::Snapshot::from_fixture(include_str!(concat!(
                "../../../tests/fixtures/cluster-api/",
                $name,
                ".json"
            )))
        };
    }

    pub(in crate::cluster_api) use snapshot;
}

#[cfg(test)]
mod tests {
    use super::snapshots::snapshot;
    use super::*;

    #[test]
    fn cluster_state_is_derived_from_status_conditions_not_the_phase_field() {
        for (observed, state, is_settled) in [
            (snapshot!("creating"), "Provisioning", false),
            (snapshot!("created"), "Running", true),
            (snapshot!("provider-deploying"), "Provisioning", false),
            // A running cluster has got a new pool, or is replacing a node that has gone.
            (snapshot!("no-machine-fits"), "Updating", false),
            (snapshot!("image-missing"), "Updating", false),
            (snapshot!("provider-bound-to-a-zone"), "Updating", false),
            (snapshot!("rolling"), "Updating", false),
            (snapshot!("upgrading"), "Updating", false),
            (snapshot!("upgraded"), "Running", true),
            (snapshot!("deleting"), "Deleting", false),
            (snapshot!("deleting-control-plane"), "Deleting", false),
        ] {
            assert_eq!(observed.state().as_str(), state);
            assert_eq!(observed.is_rollout_complete(), is_settled);
        }
    }

    #[test]
    fn kubernetes_version_is_the_oldest_that_the_control_plane_runs() {
        let version = |observed: &Snapshot| observed.kubernetes_version().unwrap();
        let upgrading = snapshot!("upgrading");
        let requested = machine_version(upgrading.control_plane.as_ref().unwrap()).unwrap();
        assert_eq!(version(&upgrading), version(&snapshot!("created")));
        assert!(version(&upgrading) < requested);
        assert_eq!(version(&snapshot!("upgraded")), requested);
    }

    #[test]
    fn address_listed_as_internal_and_external_is_deduplicated() {
        let nodes = snapshot!("provider-power-unknown").nodes();
        let node = nodes.iter().find(|node| node.name == "node18").unwrap();
        assert_eq!(node.addresses, ["10.10.0.251"]);
    }

    #[test]
    fn nodes_of_pools_with_the_on_delete_strategy_are_not_outdated() {
        let mut observed = snapshot!("rolling");
        let outdated = Vec::from_iter(observed.outdated_nodes());
        assert_eq!(outdated, ["node02", "node11"]);
        let strategy = &mut observed.deployments[0].0["spec"]["rollout"]["strategy"];
        *strategy = serde_json::json!({"type": "OnDelete"});
        assert!(observed.outdated_nodes().is_empty());
    }

    #[test]
    fn node_drops_the_hostname_of_its_released_maas_machine() {
        let observed = snapshot!("provider-bound-to-a-zone");
        let nodes = observed.nodes();
        let node = (&*nodes[0].name, &*nodes[0].state);
        assert_eq!(node, ("edge-workers-5467t-dkgq9", "Waiting"));
        assert!(!observed.has_maas_machine(&nodes[0].uid));
    }

    #[test]
    fn status_changes_are_reported_as_events() {
        let statuses = [
            snapshot!("creating").to_status(0),
            snapshot!("created").to_status(0),
            snapshot!("rolling").to_status(0),
        ];
        let mut before = Status::default();
        let mut reported = Vec::new();
        for status in statuses {
            reported.extend(status.changes(&before).iter().map(ToString::to_string));
            reported.push("---".to_owned());
            before = status;
        }
        insta::assert_snapshot!(reported.join("\n"));
    }
}
