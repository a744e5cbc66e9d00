//! The machines of a node pool. Palette identifies them by hostname, without the MAAS system ID.

use lifecycle_core::Planner;
use serde_json::{Value, json};

use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult, Reply};
use crate::palette::controllers::node::{DRAIN_MS, Node};
use crate::palette::objects::object::task_state_name;
use crate::palette::rules::NodeDeletion;
use crate::palette::state::{State, format_time};

impl Node {
    /// Returns the `instanceState` that Palette reports for the node's machine.
    pub(crate) fn instance_state(&self) -> &'static str {
        if self.drain_started_ms.is_some()
            || self.revision.as_deref() == Some(Self::REPLACE_REVISION)
        {
            return "Deleting";
        }
        match self.machine_status.as_str() {
            "Ready" | "Allocated" => "Pending",
            "Deploying" => "Provisioning",
            "Deployed" if self.has_object && self.joined_ms.is_some() => "Running",
            "Deployed" => "Provisioned",
            "Releasing" | "Disk erasing" | "" => "Deleting",
            "Failed deployment" | "Releasing failed" | "Failed disk erasing" | "Broken" => "Failed",
            _ => "Unknown",
        }
    }

    /// Whether the node is in maintenance mode.
    pub(crate) fn is_in_maintenance(&self) -> bool {
        self.maintenance.is_some_and(|(is_on, _)| is_on)
    }

    /// Builds the JSON for Palette's `v1MachineMaintenanceStatus` schema.
    fn maintenance_json(&self, now_ms: i64) -> Value {
        let Some((is_on, since_ms)) = self.maintenance else {
            return json!({"action": "", "message": "", "state": ""});
        };
        let (action, duration_ms) = if is_on {
            ("cordon", DRAIN_MS)
        } else {
            ("uncordon", 10_000)
        };
        json!({"action": action, "message": "", "state": task_state_name(since_ms, duration_ms, now_ms)})
    }

    /// Builds the JSON for Palette's `v1MaasMachine` and `v1EdgeNativeMachine` schemas.
    fn to_json(&self, state: &State) -> Value {
        let health = match (self.has_object, self.is_ready()) {
            (_, true) => "Healthy",
            (true, false) => "UnHealthy",
            (false, false) => "Unknown",
        };
        let ready = json!({
            "type": "Ready", "status": if self.is_ready() { "True" } else { "False" }, "reason": "Kubelet", "message": "",
        });
        let addresses: Vec<Value> = self
            .addresses
            .iter()
            .map(|ip| json!({"address": ip, "type": "InternalIP"}))
            .collect();

        let cluster = state.cluster(&self.cluster).ok();
        let mut metadata = state.resource_metadata_json(
            cluster.and_then(|cluster| cluster.project.as_deref()),
            &self.hostname,
            &self.uid,
            self.created_ms,
            self.machine_status_since_ms,
        );
        if state.rules.names_pending_nodes {
            metadata["name"] = format!("{}-{}", self.pool, self.uid).into();
        }
        metadata["labels"] = json!({"machine-pool": self.pool});

        let mut machine = json!({
            "apiVersion": "cluster.spectrocloud.com/v1alpha1", "kind": "MaasMachine", "metadata": metadata,
            "spec": {
                "az": self.zone, "hostname": self.hostname, "edgeHostUid": self.system_id, "nics": [{"index": 0, "privateIPs": self.addresses, "publicIp": ""}],
                "machineMetadata": {"creationTimestamp": format_time(self.created_ms)},
            },
            "status": {
                "addresses": addresses, "health": {"state": health, "conditions": [ready], "lastHeartBeatTimestamp": state.formatted_now()},
                "instanceState": self.instance_state(), "instanceStateLastUpdate": format_time(self.machine_status_since_ms),
                "maintenanceStatus": self.maintenance_json(state.now_ms),
            },
        });
        if state.rules.omits_node_health {
            machine["status"]
                .as_object_mut()
                .map(|status| status.remove("health"));
        } else if !state.rules.omits_node_ready {
            machine["status"]["ready"] = self.is_ready().into();
        }
        machine
    }
}

/// The nodes of a pool that still have a machine.
fn nodes_in_pool<'s>(state: &'s State, call: &Call) -> Result<Vec<&'s Node>, ApiError> {
    let cluster = state.cluster_of_config(call.path_param("configUid"))?;
    let pool = call.path_param("machinePoolName");
    if !cluster.pools.iter().any(|known| known.name == pool) {
        return Err(ApiError::not_found("machinepool", pool));
    }
    let is_of_pool =
        |node: &&Node| node.cluster == cluster.uid && node.pool == pool && node.gone_ms.is_none();
    let nodes = state.nodes.iter().filter(is_of_pool);
    Ok(nodes.filter(|node| !node.is_unlisted).collect())
}

/// Handles `GET /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines`.
pub(crate) fn list(state: &State, call: &Call) -> HandlerResult {
    let nodes = nodes_in_pool(state, call)?;
    let mut machines: Vec<Value> = nodes.iter().map(|node| node.to_json(state)).collect();
    if !state.rules.lists_deleted_machines {
        return call.list_reply(state, machines);
    }

    let cluster = state.cluster_of_config(call.path_param("configUid"))?;
    let mut pools = cluster.listed_machines.borrow_mut();
    let listed = pools
        .entry(call.path_param("machinePoolName").to_owned())
        .or_default();
    let uids = nodes.iter().map(|node| node.uid.clone());
    listed.extend(uids.zip(machines.iter().cloned()));
    for (uid, machine) in listed {
        if nodes.iter().all(|node| node.uid != *uid) {
            machine["status"] = json!({"instanceState": "Deleted"});
            machines.push(machine.clone());
        }
    }
    call.list_reply(state, machines)
}

/// Handles `GET /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines/{machineUid}`.
pub(crate) fn get_machine(state: &State, call: &Call) -> HandlerResult {
    let uid = call.path_param("machineUid");
    let found = nodes_in_pool(state, call)?
        .into_iter()
        .find(|node| node.uid == uid);
    let node = found.ok_or_else(|| ApiError::not_found("machine", uid))?;
    call.shaped_reply(state, &node.to_json(state))
}

/// Handles `GET /v1/cloudconfigs/{configUid}/machinePools/machineUids`.
pub(crate) fn list_machine_uids(state: &State, call: &Call) -> HandlerResult {
    let cluster = state.cluster_of_config(call.path_param("configUid"))?;
    let mut pools = serde_json::Map::new();
    for pool in &cluster.pools {
        let uids: Vec<&str> = state
            .nodes
            .iter()
            .filter(|node| {
                node.cluster == cluster.uid && node.pool == pool.name && node.gone_ms.is_none()
            })
            .map(|node| node.uid.as_str())
            .collect();
        pools.insert(pool.name.clone(), json!({"machineUids": uids}));
    }
    Ok(Reply::ok(json!({"machinePools": pools})))
}

/// Returns the index of the node that the request path refers to.
fn node_index(state: &State, call: &Call) -> Result<usize, ApiError> {
    let config = call.path_param("configUid");
    let cluster = state.cluster_of_config(config)?;
    cluster.ensure_updatable()?;
    let uid = call.path_param("machineUid");
    let is_match =
        |node: &Node| node.cluster == cluster.uid && node.uid == uid && node.gone_ms.is_none();
    let found = state.nodes.iter().position(is_match);
    found.ok_or_else(|| ApiError::not_found("machine", uid))
}

/// Handles
/// `PUT /v1/cloudconfigs/{cloudType}/{configUid}/machinePools/{machinePoolName}/machines/{machineUid}/maintenance`.
pub(crate) fn set_maintenance_mode(state: &mut State, call: &Call) -> HandlerResult {
    let cluster = state.cluster_of_config(call.path_param("configUid"))?;
    if call.path_param("cloudType") != cluster.cloud_type() {
        return Err(ApiError::not_found(
            "cloudconfig",
            call.path_param("configUid"),
        ));
    }
    let at = node_index(state, call)?;
    let now_ms = state.now_ms;
    let is_on = call.body["action"] == "cordon";
    let node = &mut state.nodes[at];
    if node.is_in_maintenance() != is_on {
        node.maintenance = Some((is_on, now_ms));
    }
    let what = if is_on { "entered" } else { "left" };
    let message = format!("node '{}' {what} maintenance mode", node.hostname);
    let uid = node.cluster.clone();
    state
        .cluster_mut(&uid)?
        .record_event(now_ms, "Normal", "MachineMaintenance", message);
    Ok(Reply::no_content())
}

/// Cluster API removes a deleted Machine's etcd member only while the other members are a majority.
fn can_leave(state: &State, node: &Node) -> bool {
    let nodes = state.nodes.iter();
    let members = nodes.filter(|other| {
        other.cluster == node.cluster && other.is_control_plane && other.gone_ms.is_none()
    });
    let voters = members
        .clone()
        .filter(|other| other.uid != node.uid && other.is_ready());
    !node.is_control_plane || voters.count() > members.count() / 2
}

/// `DELETE /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines/{machineUid}`: replaces the node.
pub(crate) fn replace_node(state: &mut State, call: &Call) -> HandlerResult {
    let at = node_index(state, call)?;
    let is_in_maas = state.cluster(&state.nodes[at].cluster)?.cloud_type() == "maas";
    match state.rules.node_deletion {
        NodeDeletion::Refuse if is_in_maas => {
            return Err(ApiError::new(
                405,
                "MethodNotAllowed",
                "Machines of this cloud type cannot be deleted",
            ));
        }
        NodeDeletion::Ignore if is_in_maas => return Ok(Reply::no_content()),
        NodeDeletion::Hide if is_in_maas => {
            state.nodes[at].is_unlisted = true;
            return Ok(Reply::no_content());
        }
        _ => {}
    }

    let leaves_at_once = state.planner == Planner::ClusterApi && can_leave(state, &state.nodes[at]);
    let node = &mut state.nodes[at];
    if leaves_at_once {
        node.is_cordoned = true;
        node.drain_started_ms.get_or_insert(state.now_ms);
    } else {
        node.revision = Some(Node::REPLACE_REVISION.to_owned());
    }
    let uid = state.nodes[at].cluster.clone();
    let now_ms = state.now_ms;
    let message = format!("node '{}' will be replaced", state.nodes[at].hostname);
    let cluster = state.cluster_mut(&uid)?;
    cluster.is_dormant = false;
    cluster.record_event(now_ms, "Normal", "MachineDeleting", message);
    Ok(Reply::no_content())
}
