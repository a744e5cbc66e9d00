//! Rack and region controllers.

use bytes::Bytes;
use sdk_transport::{
    Error, List, Observation, Patch, WaitOptions,
    definition::{IntoMany, Value, calls, model, options},
};

use crate::{
    Domain, HardwareInfo, Interface, MachineFilter, PowerOffOptions, PowerOnOptions,
    PowerParameters, PowerState, PowerType, ScriptStatus, Service, TestOptions, Zone,
    interface::mac_address, machine::SLOW_OPERATION_TIMEOUT,
};

/// A rack or region controller: a node that runs MAAS services.
#[model(key = "system_id", names(Controller))]
pub struct Controller {
    /// The controller's system ID, a permanent six-character identifier.
    pub system_id: String,
    /// The controller's hostname, without the domain.
    pub hostname: String,
    /// The controller's fully qualified domain name.
    pub fqdn: String,
    /// A description of the controller.
    pub description: String,
    /// The DNS domain of the controller.
    pub domain: Option<Domain>,
    /// The MAAS version that the controller runs.
    pub version: Option<String>,
    /// The services on the controller and their status. Rack controllers only.
    pub service_set: Vec<Service>,
    /// The hardware UUID reported by the firmware.
    pub hardware_uuid: Option<String>,
    /// Hardware details reported by the firmware, such as vendor, model and serial number.
    pub hardware_info: HardwareInfo,
    /// The type of the controller's most recent event.
    pub status_action: Option<String>,
    /// The availability zone of the controller.
    pub zone: Option<Zone>,
    /// The tags of the controller.
    pub tag_names: Vec<String>,
    /// The controller's CPU architecture, such as `amd64/generic`.
    pub architecture: Option<String>,
    /// The number of CPU cores in the controller.
    pub cpu_count: u32,
    /// The CPU speed, in MHz, or 0 if unknown.
    pub cpu_speed: u32,
    /// The controller's memory, in MiB.
    pub memory: u64,
    /// The swap size, in bytes. `None` means the default size.
    pub swap_size: Option<u64>,
    /// The operating system, such as `ubuntu`.
    pub osystem: String,
    /// The OS release, such as `jammy`.
    pub distro_series: String,
    /// The power driver, such as `ipmi` or `manual`. Empty if power control is not configured.
    pub power_type: String,
    /// The power state of the controller.
    pub power_state: PowerState,
    /// The IP addresses of the controller.
    pub ip_addresses: Vec<String>,
    /// The network interfaces of the controller.
    pub interface_set: Vec<Interface>,
    /// The ID of the most recent commissioning script set.
    pub current_commissioning_result_id: Option<i64>,
    /// The ID of the most recent installation script set.
    pub current_installation_result_id: Option<i64>,
    /// The ID of the most recent hardware test script set.
    pub current_testing_result_id: Option<i64>,
    /// The status of the commissioning scripts.
    pub commissioning_status: ScriptStatus,
    /// The display name of the status of the commissioning scripts (`commissioning_status`).
    pub commissioning_status_name: String,
    /// The overall status of the controller's hardware tests.
    pub testing_status: ScriptStatus,
    /// The display name of the status of the hardware tests (`testing_status`).
    pub testing_status_name: String,
    /// The status of the CPU tests.
    pub cpu_test_status: ScriptStatus,
    /// The display name of the status of the CPU tests (`cpu_test_status`).
    pub cpu_test_status_name: String,
    /// The status of the memory tests.
    pub memory_test_status: ScriptStatus,
    /// The display name of the status of the memory tests (`memory_test_status`).
    pub memory_test_status_name: String,
    /// The status of the network tests.
    pub network_test_status: ScriptStatus,
    /// The display name of the status of the network tests (`network_test_status`).
    pub network_test_status_name: String,
    /// The status of the storage tests.
    pub storage_test_status: ScriptStatus,
    /// The display name of the status of the storage tests (`storage_test_status`).
    pub storage_test_status_name: String,
    /// The status of the network interface tests.
    pub interface_test_status: ScriptStatus,
    /// The display name of the status of the interface tests (`interface_test_status`).
    pub interface_test_status_name: String,
    /// The status of the tests that are in no other category.
    pub other_test_status: ScriptStatus,
    /// The display name of the status of tests in no other category (`other_test_status`).
    pub other_test_status_name: String,
    /// The node type: 2 for a rack controller, 3 for a region controller, 4 for both.
    pub node_type: i64,
    /// The display name of the node type (`node_type`).
    pub node_type_name: String,
    /// The API path of the controller.
    pub resource_uri: String,
}

/// The fields to update on a controller.
#[options]
pub struct UpdateController {
    /// A description of the controller.
    pub description: Patch<String>,
    /// The name of the DNS domain. Rack controllers only.
    #[of(Domain)]
    pub domain: Option<String>,
    /// The name of the availability zone.
    #[of(Zone)]
    pub zone: Option<String>,
    /// The power driver, such as `ipmi`.
    pub power_type: Option<String>,
    /// The parameters of the power driver, such as the BMC address and credentials.
    pub power_parameters: Option<PowerParameters>,
    /// Whether to skip validation of the power parameters.
    pub power_parameters_skip_check: Option<bool>,
}

/// Manages rack controllers, which provide DHCP, boot images and power control for machines.
#[calls(rack_controllers, noun = "rack_controller")]
impl RackControllers {
    /// Lists the rack controllers that match the filter.
    #[get("rackcontrollers/")]
    pub async fn list(&self, filter: &MachineFilter) -> Result<List<Controller>, Error>;

    /// Gets a rack controller.
    #[get("rackcontrollers/{system_id}/")]
    pub async fn get(&self, #[of(Controller)] system_id: &str) -> Result<Controller, Error>;

    /// Updates a rack controller.
    #[put("rackcontrollers/{system_id}/", administrator)]
    pub async fn update(
        &self,
        #[of(Controller)] system_id: &str,
        options: &UpdateController,
    ) -> Result<Controller, Error>;

    /// Removes a rack controller from MAAS. A controller that is still running registers again. Returns whether it
    /// existed.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the controller serves DHCP for a VLAN and `force` is not set.
    #[delete("rackcontrollers/{system_id}/", administrator)]
    pub async fn delete(
        &self,
        #[of(Controller)] system_id: &str,
        force: Option<bool>,
    ) -> Result<bool, Error>;

    /// Gets the `lshw` and LLDP output for the rack controller. The result is a BSON document with the fields `lshw`
    /// and `lldp`.
    #[get("rackcontrollers/{system_id}/", op = "details")]
    pub async fn details(&self, #[of(Controller)] system_id: &str) -> Result<Bytes, Error>;

    /// Gets the power parameters of a rack controller, including passwords.
    #[get("rackcontrollers/{system_id}/", op = "power_parameters", administrator)]
    pub async fn power_parameters(
        &self,
        #[of(Controller)] system_id: &str,
    ) -> Result<PowerParameters, Error>;

    /// Queries the BMC for the rack controller's power state.
    ///
    /// # Errors
    /// [`Unavailable`](crate::ErrorKind::Unavailable) if the BMC is unreachable.
    #[get(
        "rackcontrollers/{system_id}/",
        op = "query_power_state",
        answer = "state"
    )]
    pub async fn query_power_state(
        &self,
        #[of(Controller)] system_id: &str,
    ) -> Result<PowerState, Error>;

    /// Powers on a rack controller.
    #[post("rackcontrollers/{system_id}/", op = "power_on", administrator)]
    pub async fn power_on(
        &self,
        #[of(Controller)] system_id: &str,
        options: &PowerOnOptions,
    ) -> Result<Controller, Error>;

    /// Powers off a rack controller. Returns `None` if MAAS took no power action.
    #[post("rackcontrollers/{system_id}/", op = "power_off", administrator)]
    pub async fn power_off(
        &self,
        #[of(Controller)] system_id: &str,
        options: &PowerOffOptions,
    ) -> Result<Option<Controller>, Error>;

    /// Starts hardware tests on a rack controller.
    /// Requires an administrator.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if there is no such rack controller.
    /// [`FailedState`](crate::ErrorKind::FailedState) if `wait` is set and a test fails.
    pub async fn test(
        &self,
        #[of(Controller)] system_id: &str,
        options: &TestOptions,
    ) -> Result<Controller, Error> {
        let begin = TestOptions {
            wait: None,
            ..options.clone()
        };
        let begun = self.begin_tests(system_id, &begin).await?;
        if options.wait != Some(true) {
            return Ok(begun);
        }

        let poll = || async { self.get(&begun.system_id).await.map(observe_tests) };
        let wait = WaitOptions::new().timeout(SLOW_OPERATION_TIMEOUT);
        let waiter = self
            .client
            .waiter(&wait, format!("the tests of {}", begun.hostname));
        let tested = waiter.wait(poll).await;
        tested.map_err(|error| error.with_operation("rack_controller.test"))
    }

    #[post(
        "rackcontrollers/{system_id}/",
        op = "test",
        administrator,
        called = "test"
    )]
    async fn begin_tests(
        &self,
        #[of(Controller)] system_id: &str,
        options: &TestOptions,
    ) -> Result<Controller, Error>;

    /// Overrides failed hardware tests so that the controller can be used.
    ///
    /// `comment` is added to the event log.
    ///
    /// # Errors
    /// [`StateConflict`](crate::ErrorKind::StateConflict) if no test has failed.
    #[post(
        "rackcontrollers/{system_id}/",
        op = "override_failed_testing",
        administrator
    )]
    pub async fn override_failed_testing(
        &self,
        #[of(Controller)] system_id: &str,
        comment: Option<&str>,
    ) -> Result<Controller, Error>;

    /// Aborts the hardware tests that are running on a rack controller.
    ///
    /// `comment` is added to the event log.
    #[post("rackcontrollers/{system_id}/", op = "abort", administrator)]
    pub async fn abort(
        &self,
        #[of(Controller)] system_id: &str,
        comment: Option<&str>,
    ) -> Result<Controller, Error>;

    /// Lists the boot images that a rack controller reports.
    ///
    /// # Errors
    /// [`Unavailable`](crate::ErrorKind::Unavailable) if the rack controller is not connected.
    #[get("rackcontrollers/{system_id}/", op = "list_boot_images", administrator)]
    pub async fn list_boot_images(&self, #[of(Controller)] system_id: &str)
    -> Result<Value, Error>;

    /// Starts syncing boot images from the region to a rack controller.
    #[post(
        "rackcontrollers/{system_id}/",
        op = "import_boot_images",
        administrator,
        idempotent
    )]
    pub async fn import_boot_images(&self, #[of(Controller)] system_id: &str) -> Result<(), Error>;

    /// Starts syncing boot images from the region to all rack controllers.
    #[post(
        "rackcontrollers/",
        op = "import_boot_images",
        administrator,
        idempotent
    )]
    pub async fn import_all_boot_images(&self) -> Result<(), Error>;

    /// Lists the supported power drivers and their parameters.
    #[get("rackcontrollers/", op = "describe_power_types", administrator)]
    pub async fn power_types(&self) -> Result<List<PowerType>, Error>;

    /// Gets the power parameters of several rack controllers, including passwords. The result is keyed by system ID.
    ///
    /// `system_ids` limits the result to these nodes.
    #[get("rackcontrollers/", op = "power_parameters", administrator)]
    pub async fn all_power_parameters(
        &self,
        #[wire("id")]
        #[of(Controller)]
        system_ids: Option<Vec<String>>,
    ) -> Result<PowerParameters, Error>;

    /// Checks whether a rack controller has this MAC address.
    #[get("rackcontrollers/", op = "is_registered")]
    pub async fn is_registered(
        &self,
        #[spelt(mac_address)] mac_address: &str,
    ) -> Result<bool, Error>;

    /// Moves rack controllers to an availability zone.
    #[post("rackcontrollers/", op = "set_zone", administrator, idempotent)]
    pub async fn set_zone(
        &self,
        #[of(Zone)] zone: &str,
        #[wire("nodes")]
        #[of(Controller)]
        system_ids: impl IntoMany<String>,
    ) -> Result<(), Error>;
}

/// Manages region controllers, which serve the MAAS API and maintain its database.
#[calls(region_controllers, noun = "region_controller")]
impl RegionControllers {
    /// Lists the region controllers that match the filter.
    #[get("regioncontrollers/")]
    pub async fn list(&self, filter: &MachineFilter) -> Result<List<Controller>, Error>;

    /// Gets a region controller.
    #[get("regioncontrollers/{system_id}/")]
    pub async fn get(&self, #[of(Controller)] system_id: &str) -> Result<Controller, Error>;

    /// Updates a region controller.
    #[put("regioncontrollers/{system_id}/", administrator)]
    pub async fn update(
        &self,
        #[of(Controller)] system_id: &str,
        options: &UpdateController,
    ) -> Result<Controller, Error>;

    /// Removes a region controller from MAAS. A controller that is still running registers again. Returns whether it
    /// existed.
    ///
    /// With `force`, MAAS also deletes a VM host on the controller.
    #[delete("regioncontrollers/{system_id}/", administrator)]
    pub async fn delete(
        &self,
        #[of(Controller)] system_id: &str,
        force: Option<bool>,
    ) -> Result<bool, Error>;

    /// Gets the `lshw` and LLDP output for the region controller. The result is a BSON document with the fields `lshw`
    /// and `lldp`.
    #[get("regioncontrollers/{system_id}/", op = "details")]
    pub async fn details(&self, #[of(Controller)] system_id: &str) -> Result<Bytes, Error>;

    /// Gets the power parameters of a region controller, including passwords.
    #[get(
        "regioncontrollers/{system_id}/",
        op = "power_parameters",
        administrator
    )]
    pub async fn power_parameters(
        &self,
        #[of(Controller)] system_id: &str,
    ) -> Result<PowerParameters, Error>;

    /// Checks whether a region controller has this MAC address.
    #[get("regioncontrollers/", op = "is_registered")]
    pub async fn is_registered(
        &self,
        #[spelt(mac_address)] mac_address: &str,
    ) -> Result<bool, Error>;

    /// Moves region controllers to an availability zone.
    #[post("regioncontrollers/", op = "set_zone", administrator, idempotent)]
    pub async fn set_zone(
        &self,
        #[of(Zone)] zone: &str,
        #[wire("nodes")]
        #[of(Controller)]
        system_ids: impl IntoMany<String>,
    ) -> Result<(), Error>;
}

/// MAAS reports no node status for a controller, so the status of its tests decides.
fn observe_tests(controller: Controller) -> Observation<Controller> {
    let status = controller.testing_status;
    let state = status.label().to_owned();
    match status {
        ScriptStatus::Pending
        | ScriptStatus::Running
        | ScriptStatus::Installing
        | ScriptStatus::ApplyingNetconf => Observation::Pending { state },
        _ if status.is_failed() || status == ScriptStatus::Aborted => Observation::Failed {
            state,
            reason: String::new(),
        },
        _ => Observation::Reached(controller),
    }
}
