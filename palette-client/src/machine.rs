//! The machines in a node pool, as Palette reports them.

use std::collections::BTreeMap;

use jiff::Timestamp;
use sdk_transport::{
    Error, Observation, Pager, WaitOptions,
    definition::{calls, model, open_enum, options},
};

use crate::{CloudConfigHandle, Metadata, NodePoolHandle};

/// The lifecycle state of a machine in Palette. Mirrors `v1CloudMachineStatus.instanceState`.
#[open_enum]
pub enum MachineState {
    /// The machine has been requested.
    Pending = "Pending",
    /// The machine is being deployed.
    Provisioning = "Provisioning",
    /// The machine has been deployed.
    Provisioned = "Provisioned",
    /// The machine has joined the cluster as a node.
    Running = "Running",
    /// The machine is being released.
    Deleting = "Deleting",
    /// The machine has been released.
    Deleted = "Deleted",
    /// The machine has failed.
    Failed = "Failed",
    /// The state of the machine is unknown.
    Unknown = "Unknown",
}

/// A machine in a node pool.
///
/// Palette need not report the MAAS system ID. If `system_id` is absent, use the driver's `nodes`, or find the machine
/// in MAAS by `spec.hostname`.
///
/// Mirrors `v1MaasMachine`.
#[model(key = "metadata/uid")]
pub struct Machine {
    /// The API version of the resource's schema.
    pub api_version: String,
    /// The resource kind, as reported by Palette.
    pub kind: String,
    /// The machine's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the machine.
    pub spec: MachineSpec,
    /// The current status of the machine.
    pub status: MachineStatus,
    /// The name of the machine's node pool.
    #[wire("-")]
    pub pool: String,
}

/// The hostname, zone and network interfaces of a machine. Mirrors `v1MaasMachineSpec`.
#[model]
pub struct MachineSpec {
    /// The MAAS hostname of the machine.
    pub hostname: String,
    /// The availability zone of the machine.
    pub az: String,
    /// The network interfaces of the machine.
    pub nics: Vec<MachineNic>,
    /// Metadata from the cloud provider, including when the machine was created.
    pub machine_metadata: Option<Metadata>,
}

/// A network interface of a machine. Mirrors `v1MaasNic`.
#[model]
pub struct MachineNic {
    /// The index of the machine's network interface.
    pub index: i32,
    /// The private IP addresses of the interface.
    #[wire("privateIPs")]
    pub private_ips: Vec<String>,
    /// The public IP address of the interface.
    pub public_ip: String,
}

/// The status of a machine. Mirrors `v1CloudMachineStatus`.
#[model]
pub struct MachineStatus {
    /// The lifecycle state of the machine.
    pub instance_state: Option<MachineState>,
    /// When the lifecycle state last changed.
    pub instance_state_last_update: Option<Timestamp>,
    /// Whether the machine is ready.
    pub ready: bool,
    /// The IP addresses of the machine.
    pub addresses: Vec<MachineAddress>,
    /// The node's health.
    pub health: Option<MachineHealth>,
    /// The status of the most recent cordon or uncordon operation.
    pub maintenance_status: Option<MaintenanceStatus>,
}

/// An IP address of a machine. Mirrors `v1MachineAddress`.
#[model]
pub struct MachineAddress {
    /// An IP address of the machine.
    pub address: String,
    /// The address type: `InternalIP` or `ExternalIP`.
    #[wire("type")]
    pub kind: String,
}

/// A node's health. Mirrors `v1MachineHealth`.
#[model]
pub struct MachineHealth {
    /// The health state of the node, as a free-form string from Palette.
    pub state: String,
    /// The Kubernetes conditions of the node.
    pub conditions: Vec<MachineHealthCondition>,
    /// When the node last sent a heartbeat.
    pub last_heart_beat_timestamp: Option<Timestamp>,
}

/// A Kubernetes node condition. Mirrors `v1MachineHealthCondition`.
#[model]
pub struct MachineHealthCondition {
    /// The condition type, such as `DiskPressure`.
    #[wire("type")]
    pub kind: String,
    /// The status of the condition: `True`, `False` or `Unknown`.
    pub status: String,
    /// A short machine-readable reason for the condition.
    pub reason: String,
    /// A human-readable message about the node's health condition.
    pub message: String,
}

/// The status of a cordon or uncordon operation on a node. Mirrors `v1MachineMaintenanceStatus`.
#[model]
pub struct MaintenanceStatus {
    /// The maintenance operation on the node: `cordon` or `uncordon`.
    pub action: String,
    /// The state of the operation: `Initiated`, `InProgress`, `Completed` or `Failed`.
    pub state: String,
    /// A human-readable message about the node's maintenance status.
    pub message: String,
}

/// Filter and sort options for listing machines.
#[options(filter)]
pub struct MachineFilter {
    /// A Palette filter expression, such as `status.instanceState=Running`. Join conditions with `AND` or `OR`, without
    /// spaces.
    #[wire("?filters")]
    pub filters: Option<String>,
    /// The sort order, such as `metadata.name=1`. Use `-1` for descending order.
    #[wire("?orderBy")]
    pub order_by: Option<String>,
    /// The fields to include in the response, such as `metadata.uid,spec.hostname`. Default: all fields.
    #[wire("?fields")]
    pub fields: Option<String>,
}

#[calls(noun = "machine")]
impl NodePoolHandle {
    /// Lists the machines in the node pool, one page at a time.
    ///
    /// Calls `GET /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines`.
    #[get(
        "/v1/cloudconfigs/maas/{cloud_config_uid}/machinePools/{pool}/machines",
        called = "list"
    )]
    pub fn machines(&self, filter: &MachineFilter) -> Pager<Machine>;

    /// Gets a machine in the node pool.
    ///
    /// Calls `GET /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines/{machineUid}`.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the machine does not exist.
    pub async fn machine(&self, #[of(Machine)] uid: &str) -> Result<Machine, Error> {
        let mut machine = self.fetch_machine(uid).await?;
        machine.pool = self.pool.resolve(&self.client).await?.to_string();
        Ok(machine)
    }

    #[get(
        "/v1/cloudconfigs/maas/{cloud_config_uid}/machinePools/{pool}/machines/{uid}",
        called = "get"
    )]
    async fn fetch_machine(&self, #[of(Machine)] uid: &str) -> Result<Machine, Error>;

    /// Deletes one machine from the node pool. The pool size does not change, so Palette replaces the machine unless
    /// you scale the pool down first.
    ///
    /// Calls `DELETE /v1/cloudconfigs/maas/{configUid}/machinePools/{machinePoolName}/machines/{machineUid}`.
    #[delete(
        "/v1/cloudconfigs/maas/{cloud_config_uid}/machinePools/{pool}/machines/{uid}",
        called = "delete"
    )]
    pub async fn delete_machine(&self, #[of(Machine)] uid: &str) -> Result<(), Error>;

    /// Cordons a machine, which also drains its pods. Use [`NodePoolHandle::wait_maintenance`] to wait for the result.
    pub async fn cordon_machine(&self, #[of(Machine)] uid: &str) -> Result<(), Error> {
        self.maintain(uid, MaintenanceAction::Cordon).await
    }

    /// Uncordons a machine so that pods can be scheduled on it again. Use [`NodePoolHandle::wait_maintenance`] to wait
    /// for the result.
    pub async fn uncordon_machine(&self, #[of(Machine)] uid: &str) -> Result<(), Error> {
        self.maintain(uid, MaintenanceAction::Uncordon).await
    }

    #[put(
        "/v1/cloudconfigs/maas/{cloud_config_uid}/machinePools/{pool}/machines/{uid}/maintenance",
        called = "maintain"
    )]
    async fn maintain(&self, uid: &str, action: MaintenanceAction) -> Result<(), Error>;

    /// Waits until a cordon or uncordon operation has finished. This does not wait for evicted pods to start on other
    /// nodes. See [`NodePoolHandle::cordon_machine`] and [`NodePoolHandle::uncordon_machine`].
    ///
    /// # Errors
    /// [`FailedState`](crate::ErrorKind::FailedState), with the reason from Palette, if the operation fails.
    /// [`Timeout`](crate::ErrorKind::Timeout) if the wait times out. [`Cancelled`](crate::ErrorKind::Cancelled) if it
    /// is cancelled.
    pub async fn wait_maintenance(
        &self,
        #[of(Machine)] uid: &str,
        options: &WaitOptions,
    ) -> Result<Machine, Error> {
        let poll = || async {
            let machine = self.machine(uid).await?;
            let status = machine
                .status
                .maintenance_status
                .clone()
                .unwrap_or_default();
            let state = format!("{} {}", status.action, status.state);
            Ok(match status.state.as_str() {
                "Completed" => Observation::Reached(machine),
                "Failed" => Observation::Failed {
                    state,
                    reason: status.message,
                },
                _ => Observation::Pending { state },
            })
        };
        let subject = format!("maintenance of machine {uid}");
        self.client.waiter(options, subject).wait(poll).await
    }
}

/// A maintenance operation on a node. Mirrors `v1MachineMaintenance.action`.
#[open_enum]
pub enum MaintenanceAction {
    /// Cordon the node and drain its pods.
    Cordon = "cordon",
    /// Allow pods to be scheduled on the node again.
    Uncordon = "uncordon",
}

/// The UIDs of the machines in one node pool. Mirrors `v1MachineUids`.
#[model]
pub struct PoolMachines {
    /// The UIDs of the machines in the node pool.
    #[wire("machineUids")]
    pub uids: Vec<String>,
}

#[calls(noun = "machine", part = "cluster_machine")]
impl CloudConfigHandle {
    /// Lists the UIDs of all machines in the cluster, grouped by node pool.
    ///
    /// Calls `GET /v1/cloudconfigs/{configUid}/machinePools/machineUids`.
    #[get(
        "/v1/cloudconfigs/{uid}/machinePools/machineUids",
        called = "uids",
        answer = "machinePools"
    )]
    pub async fn machine_uids(&self) -> Result<BTreeMap<String, PoolMachines>, Error>;
}
