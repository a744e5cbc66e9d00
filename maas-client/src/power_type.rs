//! Power drivers (power types).

use serde_json::{Map, Value};

use sdk_transport::definition::model;

/// A parameter of a power driver.
#[model(key = "name")]
pub struct PowerTypeField {
    /// The name of the parameter, such as `power_address`.
    pub name: String,
    /// The human-readable label of the parameter.
    pub label: String,
    /// Whether the power type requires this parameter.
    pub required: bool,
    /// The data type of the parameter, such as `string`, `password` or `choice`.
    pub field_type: String,
    /// The allowed values, each paired with its label.
    pub choices: Vec<Vec<String>>,
    /// The default value of the parameter.
    pub default: Value,
    /// Whether the parameter is shared by all nodes on a BMC (`bmc`) or is specific to one node (`node`).
    pub scope: String,
    /// Whether the parameter is a secret, such as a password.
    pub secret: bool,
}

/// A power driver that MAAS uses to power nodes on and off, such as `ipmi` or `redfish`.
#[model(key = "name")]
pub struct PowerType {
    /// The name of the power type.
    pub name: String,
    /// A human-readable description of the power driver.
    pub description: String,
    /// The driver type: `power`, or `pod` for a VM host driver.
    pub driver_type: String,
    /// The parameters that the power driver accepts.
    pub fields: Vec<PowerTypeField>,
    /// Packages that the driver needs but that are not installed on the rack controller.
    pub missing_packages: Vec<String>,
    /// Whether one BMC of this type controls several nodes.
    pub chassis: bool,
    /// Whether the driver can discover the nodes behind a BMC.
    pub can_probe: bool,
    /// Whether the driver can query a node's power state.
    pub queryable: bool,
    /// The default settings for VM hosts of this type.
    pub defaults: Map<String, Value>,
}
