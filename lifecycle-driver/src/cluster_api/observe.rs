//! A cluster as its objects show it at one moment, read off their conditions. Pure.

use std::collections::{BTreeMap, BTreeSet};

use cluster_api::APPROVED_ANNOTATION;
use lifecycle_core::Millis;
use maas_client::MachineFilter;
use sdk_transport::{Error, ErrorKind};

use super::context::Context;
use super::object::{
    CLUSTER, CONTROL_PLANE, MAAS_MACHINE, MACHINE, MACHINE_DEPLOYMENT, MACHINES_OF_CONTROL_PLANE,
    MACHINES_OF_WORKERS, Object, is_control_plane,
};
use crate::inventory::{is_being_released, is_free, is_in_use, list_machines_by, to_engine_status};
use crate::status::{ConditionSeen, Look, MachineSeen, NodeSeen};

/// The label with a machine's pool in the document.
pub(super) const POOL: &str = "palette-maas/pool";
/// Cluster API's label with the MachineDeployment of a machine.
pub(super) const DEPLOYMENT: &str = "cluster.x-k8s.io/deployment-name";
/// Cluster API's annotation with the template that something was made from.
pub(super) const CLONED_FROM: &str = "cluster.x-k8s.io/cloned-from-name";

/// The questions about a whole cluster whose answers are reported as they change.
const MILESTONES: [&str; 4] = [
    "InfrastructureReady",
    "ControlPlaneInitialized",
    "ControlPlaneAvailable",
    "WorkersAvailable",
];

/// The lifecycle state of a cluster.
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

/// The objects of a cluster.
#[derive(Clone, Debug, Default)]
pub(super) struct Observed {
    /// The management cluster's time.
    pub(super) at_ms: Millis,
    /// Absent once it is gone.
    pub(super) cluster: Option<Object>,
    pub(super) control_plane: Option<Object>,
    pub(super) deployments: Vec<Object>,
    pub(super) machines: Vec<Object>,
    pub(super) maas_machines: Vec<Object>,
}

/// Whether an object that owns machines has what it wants, by its own account.
fn is_content(owner: &Object) -> bool {
    let count = |name: &str| owner.number(&format!("/status/{name}")).unwrap_or(0);
    let wanted = owner.size();
    let is_moving = ["RollingOut", "ScalingUp", "ScalingDown"]
        .iter()
        .any(|condition| {
            owner.is(condition) && !(is_on_delete(owner) && *condition == "RollingOut")
        });
    owner.is_observed()
        && !is_moving
        && owner.leaving_since_ms().is_none()
        && count("replicas") == wanted
        && count("availableReplicas") == wanted
        && (is_on_delete(owner) || count("upToDateReplicas") == wanted)
}

/// Whether machines stay as they are until somebody deletes them.
pub(super) fn is_on_delete(owner: &Object) -> bool {
    owner.text("/spec/rollout/strategy/type") == "OnDelete"
}

/// The pool of a machine, or of what makes machines.
pub(super) fn pool_of(object: &Object) -> &str {
    let of_control_plane = object
        .label("cluster.x-k8s.io/control-plane")
        .or(is_control_plane(object).then_some(""))
        .map(|_| "control-plane");
    let known = object.label(POOL).or(of_control_plane);
    known
        .or_else(|| object.label(DEPLOYMENT))
        .unwrap_or_else(|| object.name())
}

/// The name of a machine's MachineDeployment or control plane.
fn owners_of(machine: &Object) -> impl Iterator<Item = &str> {
    let labels = [DEPLOYMENT, "cluster.x-k8s.io/control-plane-name"];
    labels.into_iter().filter_map(|label| machine.label(label))
}

/// The lines of a condition's message as one.
pub(super) fn in_one_line(message: &str) -> String {
    let lines = message
        .lines()
        .map(|line| line.trim().trim_start_matches("* "));
    let mut text = String::new();
    for line in lines.filter(|line| !line.is_empty()) {
        if !text.is_empty() {
            text.push_str(if text.ends_with(':') { " " } else { "; " });
        }
        text.push_str(line);
    }
    text
}

impl Observed {
    /// The control plane, then the worker pools.
    pub(super) fn owners(&self) -> impl Iterator<Item = &Object> {
        self.control_plane.iter().chain(&self.deployments)
    }

    /// Whether the control plane is as it was asked for.
    pub(super) fn is_control_plane_settled(&self) -> bool {
        self.control_plane
            .as_ref()
            .is_some_and(|it| self.is_settled_pool(it))
    }

    /// Whether machines of the control plane are being replaced, or will be.
    pub(super) fn replaces_control_plane(&self) -> bool {
        let outdated = self.outdated();
        let Some(control_plane) = &self.control_plane else {
            return false;
        };
        let mut nodes = self.nodes().into_iter();
        nodes.any(|node| node.pool == pool_of(control_plane) && outdated.contains(&node.name))
    }

    /// Whether a pool is as it was asked for. Counts lag behind a change, so each machine is held against the pool, too.
    fn is_settled_pool(&self, owner: &Object) -> bool {
        let owned_by = |machine: &&Object| owners_of(machine).any(|name| name == owner.name());
        let (version, template) = match is_control_plane(owner) {
            true => ("/spec/version", MACHINES_OF_CONTROL_PLANE),
            false => ("/spec/template/spec/version", MACHINES_OF_WORKERS),
        };
        let (version, template) = (owner.text(version), owner.text(template));
        let is_as_wanted = |machine: &Object| {
            let of_maas = self.maas_machine(machine);
            machine.text("/spec/version") == version
                && of_maas.and_then(|it| it.annotation(CLONED_FROM)) == Some(template)
        };
        let mut machines = self.machines.iter().filter(owned_by);
        is_content(owner) && (is_on_delete(owner) || machines.all(is_as_wanted))
    }

    /// Whether everything is as it was asked for, and works.
    pub(super) fn is_settled(&self) -> bool {
        let cluster = self.cluster.as_ref();
        cluster.is_some_and(|cluster| cluster.is_observed() && cluster.is("Available"))
            && self.is_control_plane_settled()
            && self.deployments.iter().all(|it| self.is_settled_pool(it))
    }

    /// One word, as Palette has them for its clusters.
    pub(super) fn state(&self) -> ClusterState {
        let Some(cluster) = &self.cluster else {
            return ClusterState::Deleted;
        };
        let replaces =
            |machine: &Object| machine.leaving_since_ms().is_some() || machine.is_outdated();
        if cluster.leaving_since_ms().is_some() {
            ClusterState::Deleting
        } else if self.is_settled() {
            ClusterState::Running
        } else if self.machines.iter().any(replaces) {
            ClusterState::Updating
        } else {
            ClusterState::Provisioning
        }
    }

    /// Absent before there is a control plane, and once the cluster is being deleted.
    pub(super) fn health(&self) -> Option<String> {
        let cluster = self.cluster.as_ref()?;
        let is_initialized = cluster.is("ControlPlaneInitialized");
        let counts = is_initialized && cluster.leaving_since_ms().is_none();
        let health = if cluster.is("Available") {
            "Healthy"
        } else {
            "Unhealthy"
        };
        counts.then(|| health.to_owned())
    }

    pub(super) fn conditions(&self) -> Vec<ConditionSeen> {
        // What is being deleted says only that it goes.
        let cluster = self.cluster.as_ref();
        let Some(cluster) = cluster.filter(|it| it.leaving_since_ms().is_none()) else {
            return Vec::new();
        };
        let seen = MILESTONES.iter().filter_map(|name| {
            let condition = cluster.condition(name)?;
            Some(ConditionSeen {
                name: (*name).to_owned(),
                status: condition.status.to_owned(),
                reason: condition.reason.to_owned(),
                message: match condition.message {
                    "" => condition.reason.to_owned(),
                    message => in_one_line(message),
                },
            })
        });
        seen.collect()
    }

    fn machine(&self, uid: &str) -> Option<&Object> {
        self.machines.iter().find(|it| it.uid() == uid)
    }

    /// What the provider has made of a machine.
    pub(super) fn maas_machine(&self, machine: &Object) -> Option<&Object> {
        let name = machine.text("/spec/infrastructureRef/name");
        self.maas_machines.iter().find(|it| it.name() == name)
    }

    /// The outdated machines of these MachineDeployments.
    pub(super) fn outdated_of(&self, owners: &BTreeSet<String>) -> Vec<&Object> {
        let machines = self.machines.iter().filter(|it| it.is_outdated());
        let of_owner = |it: &&Object| {
            it.label(DEPLOYMENT)
                .is_some_and(|name| owners.contains(name))
        };
        machines.filter(of_owner).collect()
    }

    /// Whether a node belongs to one of these MachineDeployments or control planes.
    pub(super) fn is_of(&self, uid: &str, owners: &BTreeSet<String>) -> bool {
        let mut names = self.machine(uid).into_iter().flat_map(owners_of);
        names.any(|name| owners.contains(name))
    }

    /// Whether a node has a machine in MAAS.
    pub(super) fn has_machine(&self, uid: &str) -> bool {
        let of_maas = self.machine(uid).and_then(|it| self.maas_machine(it));
        of_maas.is_some_and(|it| !it.text("/spec/systemID").is_empty())
    }

    /// Which replacement of machines is approved, if the operation that had the approval has not come to its end.
    pub(super) fn approved(&self) -> Option<&str> {
        self.cluster.as_ref()?.annotation(APPROVED_ANNOTATION)
    }

    /// The machines in MAAS, each with its pool.
    pub(super) fn system_ids(&self) -> impl Iterator<Item = (String, String)> {
        let taken = self.maas_machines.iter();
        let ids = taken.map(|it| (it.text("/spec/systemID").to_owned(), pool_of(it).to_owned()));
        ids.filter(|(id, _)| !id.is_empty())
    }

    /// Its machines as nodes. Those without a name in MAAS have that of their object.
    pub(super) fn nodes(&self) -> Vec<NodeSeen> {
        self.machines.iter().map(|it| self.node(it)).collect()
    }

    pub(super) fn node(&self, machine: &Object) -> NodeSeen {
        let of_maas = self.maas_machine(machine);
        let of_maas_text = |pointer: &str| of_maas.map_or("", |it| it.text(pointer));
        let is_ready = machine.is("Ready") && machine.leaving_since_ms().is_none();
        let has_machine = !of_maas_text("/spec/systemID").is_empty();
        // The provider remembers the name of a machine that it has given back.
        let hostname = has_machine.then(|| of_maas_text("/status/hostname"));
        let names = [machine.text("/status/nodeRef/name")].into_iter();
        let mut names = names.chain(hostname).filter(|name| !name.is_empty());
        let zone = [
            of_maas_text("/spec/failureDomain"),
            machine.text("/spec/failureDomain"),
        ];
        let mut zone = zone.into_iter().filter(|zone| !zone.is_empty());
        let listed = machine.0.pointer("/status/addresses");
        let listed = listed.and_then(|it| it.as_array()).into_iter().flatten();
        // The provider lists each address twice, as an internal one and as an external one.
        let mut addresses: Vec<String> = Vec::new();
        for it in listed.filter(|it| it["type"].as_str().is_some_and(|kind| kind.ends_with("IP"))) {
            let address = it["address"].as_str().unwrap_or_default();
            if !addresses.iter().any(|known| known == address) {
                addresses.push(address.to_owned());
            }
        }
        let state = if machine.leaving_since_ms().is_some() {
            "Deleting"
        } else if is_ready {
            "Running"
        } else if !machine.text("/status/nodeRef/name").is_empty() {
            "NotReady"
        } else if machine.is("InfrastructureReady") {
            "Joining"
        } else if !has_machine {
            "Waiting"
        } else {
            "Deploying"
        };
        NodeSeen {
            name: names.next().unwrap_or(machine.name()).to_owned(),
            uid: machine.uid().to_owned(),
            pool: pool_of(machine).to_owned(),
            zone: zone.next().map(str::to_owned),
            state: state.to_owned(),
            ready: is_ready,
            cordoned: false,
            created_ms: machine.created_ms(),
            addresses,
        }
    }

    /// The names of the nodes that are being replaced, or will be.
    pub(super) fn outdated(&self) -> BTreeSet<String> {
        let is_replaced = |machine: &&Object| {
            let mut owners = self.owners();
            let owner = owners.find(|owner| pool_of(owner) == pool_of(machine));
            machine.is_outdated() && !owner.is_some_and(is_on_delete)
        };
        let outdated = self.machines.iter().filter(is_replaced);
        outdated.map(|machine| self.node(machine).name).collect()
    }

    /// How many machines are wanted in all.
    pub(super) fn wanted(&self) -> u32 {
        self.owners().map(Object::size).sum()
    }

    /// Whether a machine is what its pool asks for, and has this version of Kubernetes.
    pub(super) fn is_current(&self, uid: &str, version: &str) -> bool {
        self.machine(uid).is_some_and(|machine| {
            let is_outdated = machine.is_outdated()
                || (!version.is_empty() && machine.text("/spec/version") != version);
            machine.leaving_since_ms().is_none() && !is_outdated
        })
    }

    /// All of it for people, but for what MAAS knows of the machines.
    pub(super) fn look(&self, at_ms: Millis) -> Look {
        let leaving = self.cluster.as_ref().and_then(Object::leaving_since_ms);
        Look {
            at_ms,
            state: Some(self.state().as_str().to_owned()),
            health: self.health(),
            conditions: self.conditions(),
            deletion_started_ms: leaving,
            nodes: self.nodes(),
            ..Look::default()
        }
    }

    /// Objects as a list has them, each in its place. For snapshots that were written down.
    #[cfg(test)]
    pub(super) fn of_snapshot(text: &str) -> Self {
        let snapshot: serde_json::Value = serde_json::from_str(text).unwrap();
        let at: jiff::Timestamp = snapshot["at"].as_str().unwrap().parse().unwrap();
        let mut seen = Self {
            at_ms: at.as_millisecond(),
            ..Self::default()
        };
        for object in snapshot["objects"].as_array().unwrap() {
            let object = Object(object.clone());
            match object.kind() {
                "Cluster" => seen.cluster = Some(object),
                "KubeadmControlPlane" => seen.control_plane = Some(object),
                "MachineDeployment" => seen.deployments.push(object),
                "Machine" => seen.machines.push(object),
                "MaasMachine" => seen.maas_machines.push(object),
                _ => {}
            }
        }
        seen
    }

    /// The nodes that have a machine.
    pub(super) fn in_use(&self) -> Vec<NodeSeen> {
        let mut nodes = self.nodes();
        nodes.retain(|node| self.has_machine(&node.uid));
        nodes
    }

    /// The Machine and the MaasMachine of a server.
    pub(super) fn find_by_system_id(&self, system_id: &str) -> Option<(&Object, &Object)> {
        let machines = self.machines.iter();
        let mut pairs = machines.filter_map(|it| Some((it, self.maas_machine(it)?)));
        pairs.find(|(_, of_maas)| of_maas.text("/spec/systemID") == system_id)
    }
}

/// The objects of a cluster as they are now.
pub(super) async fn observe_cluster(context: &Context, name: &str) -> Result<Observed, Error> {
    let ((cluster, at_ms), control_planes, deployments, machines, maas_machines) = tokio::try_join!(
        context.timed(&CLUSTER, name),
        context.of_cluster(&CONTROL_PLANE, name),
        context.of_cluster(&MACHINE_DEPLOYMENT, name),
        context.of_cluster(&MACHINE, name),
        context.of_cluster(&MAAS_MACHINE, name),
    )?;
    Ok(Observed {
        at_ms: at_ms.unwrap_or_else(|| context.now_ms()),
        cluster,
        control_plane: control_planes.into_iter().next(),
        deployments,
        machines,
        maas_machines,
    })
}

/// The same for people, with the machines as MAAS shows them. Those of the look before are followed until MAAS has them back.
pub(super) async fn read_status(
    context: &Context,
    seen: &Observed,
    before: &Look,
) -> Result<Look, Error> {
    let at_ms = context.now_ms();
    let taken: BTreeMap<String, String> = seen.system_ids().collect();
    let earlier = before.machines.iter();
    let earlier = earlier.map(|it| (it.system_id.clone(), it.pool.clone()));
    let pools: BTreeMap<String, String> = earlier.chain(taken.clone()).collect();
    let ids: Vec<String> = pools.keys().cloned().collect();
    let machines = list_machines_by(MachineFilter::system_id, &ids, &context.maas).await?;
    let machines = machines.into_iter().map(|machine| {
        let status = to_engine_status(machine.status);
        let is_taken = taken.contains_key(&machine.system_id);
        // What the provider has let go of and somebody uses is used by somebody else.
        let back =
            !is_taken && !is_being_released(status) && (is_free(status) || is_in_use(status));
        let pool = pools.get(&machine.system_id).cloned().unwrap_or_default();
        MachineSeen::from_summary(machine, pool, back, (before, at_ms))
    });
    let machines = machines.collect();
    Ok(Look {
        machines,
        ..seen.look(at_ms)
    })
}

/// A cluster that exists: all of its objects, and the `Cluster` among them.
pub(super) async fn observe_existing(
    context: &Context,
    name: &str,
) -> Result<(Observed, Object), Error> {
    context.check_kinds().await?;
    let seen = observe_cluster(context, name).await?;
    if let Some(cluster) = seen.cluster.clone() {
        return Ok((seen, cluster));
    }
    let message = format!(
        "there is no cluster named {name} in the namespace {}",
        context.namespace
    );
    Err(Error::new(ErrorKind::NotFound, message)
        .with_hint("`kubectl get clusters --all-namespaces` lists all of them"))
}

#[cfg(test)]
pub(super) mod snapshots {
    //! Clusters as the controllers of Cluster API show them: `tests/fixtures/cluster-api/ORIGIN.md` says where they come from.

    macro_rules! snapshot {
        ($name:literal) => {
            crate::cluster_api::observe::Observed::of_snapshot(include_str!(concat!(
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
    fn the_state_is_read_off_conditions_and_not_off_phases() {
        for (seen, state, is_settled) in [
            (snapshot!("creating"), "Provisioning", false),
            (snapshot!("created"), "Running", true),
            (snapshot!("no-machine-fits"), "Provisioning", false),
            (snapshot!("image-missing"), "Provisioning", false),
            (snapshot!("rolling"), "Updating", false),
            (snapshot!("upgrading"), "Updating", false),
            (snapshot!("upgraded"), "Running", true),
            (snapshot!("deleting"), "Deleting", false),
            (snapshot!("deleting-control-plane"), "Deleting", false),
        ] {
            assert_eq!(seen.state().as_str(), state);
            assert_eq!(seen.is_settled(), is_settled);
        }
    }

    #[test]
    fn an_address_that_the_provider_lists_as_internal_and_external_counts_once() {
        let nodes = snapshot!("provider-power-unknown").nodes();
        let node = nodes.iter().find(|node| node.name == "node18").unwrap();
        assert_eq!(node.addresses, ["10.10.0.251"]);
    }

    #[test]
    fn a_pool_replaces_what_it_has_outdated_unless_somebody_is_to_delete_it() {
        let mut seen = snapshot!("rolling");
        assert_eq!(
            seen.outdated().into_iter().collect::<Vec<_>>(),
            ["node02", "node11"]
        );
        let strategy = &mut seen.deployments[0].0["spec"]["rollout"]["strategy"];
        *strategy = serde_json::json!({"type": "OnDelete"});
        assert!(seen.outdated().is_empty());
    }

    #[test]
    fn a_machine_that_was_given_back_gives_no_node_its_name() {
        let seen = snapshot!("provider-bound-to-a-zone");
        let nodes = seen.nodes();
        let node = (&*nodes[0].name, &*nodes[0].state);
        assert_eq!(node, ("edge-workers-5467t-dkgq9", "Waiting"));
        assert!(!seen.has_machine(&nodes[0].uid));
    }

    #[test]
    fn events_tell_what_became_of_a_cluster() {
        let looks = [
            snapshot!("creating").look(0),
            snapshot!("created").look(0),
            snapshot!("rolling").look(0),
        ];
        let mut before = Look::default();
        let mut told = Vec::new();
        for look in looks {
            told.extend(look.changes(&before).iter().map(ToString::to_string));
            told.push("---".to_owned());
            before = look;
        }
        insta::assert_snapshot!(told.join("\n"));
    }
}
