//! Nodes of any type: machines, devices and controllers.

use bytes::Bytes;
use sdk_transport::{
    Error, List,
    definition::{IntoMany, calls, model},
};

use serde::de::DeserializeOwned;

use crate::{
    Controller, Device, Machine, MachineFilter, PowerParameters, Zone, interface::mac_address,
};

/// A service that runs on a controller.
#[model(key = "name")]
pub struct Service {
    /// The name of the service, such as `dhcpd`.
    pub name: String,
    /// The service status: `running`, `degraded`, `dead`, `off` or `unknown`.
    pub status: String,
    /// Details about the service status.
    pub status_info: String,
}

/// Manages nodes of any type: machines, devices and controllers. Fields that do not apply to a node's type are empty.
#[calls(nodes, noun = "node")]
impl Nodes {
    /// Lists the nodes that match the filter.
    #[get("nodes/")]
    pub async fn list(&self, filter: &MachineFilter) -> Result<List<Machine>, Error>;

    #[rust_only]
    #[get("nodes/", called = "list")]
    pub(crate) async fn list_as<T: DeserializeOwned + Send>(
        &self,
        filter: &MachineFilter,
    ) -> Result<List<T>, Error>;

    /// Gets a node.
    #[get("nodes/{system_id}/")]
    pub async fn get(
        &self,
        #[of(Machine, Device, Controller)] system_id: &str,
    ) -> Result<Machine, Error>;

    /// Deletes a node. Returns whether it existed.
    #[delete("nodes/{system_id}/", administrator)]
    pub async fn delete(
        &self,
        #[of(Machine, Device, Controller)] system_id: &str,
    ) -> Result<bool, Error>;

    /// Gets the `lshw` and LLDP output for the node. The result is a BSON document with the fields `lshw` and `lldp`.
    #[get("nodes/{system_id}/", op = "details")]
    pub async fn details(
        &self,
        #[of(Machine, Device, Controller)] system_id: &str,
    ) -> Result<Bytes, Error>;

    /// Gets the power parameters of a node, including passwords.
    #[get("nodes/{system_id}/", op = "power_parameters", administrator)]
    pub async fn power_parameters(
        &self,
        #[of(Machine, Device, Controller)] system_id: &str,
    ) -> Result<PowerParameters, Error>;

    /// Checks whether any node has this MAC address.
    #[get("nodes/", op = "is_registered", anonymous)]
    pub async fn is_registered(
        &self,
        #[spelt(mac_address)] mac_address: &str,
    ) -> Result<bool, Error>;

    /// Checks whether the node with this MAC address is being commissioned or deployed.
    #[get("nodes/", op = "is_action_in_progress", anonymous)]
    pub async fn is_action_in_progress(
        &self,
        #[spelt(mac_address)] mac_address: &str,
    ) -> Result<bool, Error>;

    /// Moves nodes to an availability zone.
    #[post("nodes/", op = "set_zone", administrator, idempotent)]
    pub async fn set_zone(
        &self,
        #[of(Zone)] zone: &str,
        #[wire("nodes")]
        #[of(Machine, Device, Controller)]
        system_ids: impl IntoMany<String>,
    ) -> Result<(), Error>;
}
