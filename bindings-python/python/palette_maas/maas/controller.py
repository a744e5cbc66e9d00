# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any

from .. import maas
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model
from .._native import ANY, KEEP, Secret

__dir__ = _module_dir(__name__)


class Controller(Model):
    """A rack or region controller: a node that runs MAAS services."""

    __slots__ = ()

    @property
    def system_id(self) -> str:
        """The controller's system ID, a permanent six-character identifier."""
        return self._get("system_id")

    @property
    def hostname(self) -> str:
        """The controller's hostname, without the domain."""
        return self._get("hostname")

    @property
    def fqdn(self) -> str:
        """The controller's fully qualified domain name."""
        return self._get("fqdn")

    @property
    def description(self) -> str:
        """A description of the controller."""
        return self._get("description")

    @property
    def domain(self) -> maas.Domain | None:
        """The DNS domain of the controller."""
        return self._get("domain")

    @property
    def version(self) -> str | None:
        """The MAAS version that the controller runs."""
        return self._get("version")

    @property
    def service_set(self) -> list[maas.Service]:
        """The services on the controller and their status. Rack controllers only."""
        return self._get("service_set")

    @property
    def hardware_uuid(self) -> str | None:
        """The hardware UUID reported by the firmware."""
        return self._get("hardware_uuid")

    @property
    def hardware_info(self) -> maas.HardwareInfo:
        """Hardware details reported by the firmware, such as vendor, model and serial number."""
        return self._get("hardware_info")

    @property
    def status_action(self) -> str | None:
        """The type of the controller's most recent event."""
        return self._get("status_action")

    @property
    def zone(self) -> maas.Zone | None:
        """The availability zone of the controller."""
        return self._get("zone")

    @property
    def tag_names(self) -> list[str]:
        """The tags of the controller."""
        return self._get("tag_names")

    @property
    def architecture(self) -> str | None:
        """The controller's CPU architecture, such as `amd64/generic`."""
        return self._get("architecture")

    @property
    def cpu_count(self) -> int:
        """The number of CPU cores in the controller."""
        return self._get("cpu_count")

    @property
    def cpu_speed(self) -> int:
        """The CPU speed, in MHz, or 0 if unknown."""
        return self._get("cpu_speed")

    @property
    def memory(self) -> int:
        """The controller's memory, in MiB."""
        return self._get("memory")

    @property
    def swap_size(self) -> int | None:
        """The swap size, in bytes. `None` means the default size."""
        return self._get("swap_size")

    @property
    def osystem(self) -> str:
        """The operating system, such as `ubuntu`."""
        return self._get("osystem")

    @property
    def distro_series(self) -> str:
        """The OS release, such as `jammy`."""
        return self._get("distro_series")

    @property
    def power_type(self) -> str:
        """The power driver, such as `ipmi` or `manual`. Empty if power control is not configured."""
        return self._get("power_type")

    @property
    def power_state(self) -> maas.PowerState:
        """The power state of the controller."""
        return self._get("power_state")

    @property
    def ip_addresses(self) -> list[str]:
        """The IP addresses of the controller."""
        return self._get("ip_addresses")

    @property
    def interface_set(self) -> list[maas.Interface]:
        """The network interfaces of the controller."""
        return self._get("interface_set")

    @property
    def current_commissioning_result_id(self) -> int | None:
        """The ID of the most recent commissioning script set."""
        return self._get("current_commissioning_result_id")

    @property
    def current_installation_result_id(self) -> int | None:
        """The ID of the most recent installation script set."""
        return self._get("current_installation_result_id")

    @property
    def current_testing_result_id(self) -> int | None:
        """The ID of the most recent hardware test script set."""
        return self._get("current_testing_result_id")

    @property
    def commissioning_status(self) -> maas.ScriptStatus:
        """The status of the commissioning scripts."""
        return self._get("commissioning_status")

    @property
    def commissioning_status_name(self) -> str:
        """The display name of the status of the commissioning scripts (`commissioning_status`)."""
        return self._get("commissioning_status_name")

    @property
    def testing_status(self) -> maas.ScriptStatus:
        """The overall status of the controller's hardware tests."""
        return self._get("testing_status")

    @property
    def testing_status_name(self) -> str:
        """The display name of the status of the hardware tests (`testing_status`)."""
        return self._get("testing_status_name")

    @property
    def cpu_test_status(self) -> maas.ScriptStatus:
        """The status of the CPU tests."""
        return self._get("cpu_test_status")

    @property
    def cpu_test_status_name(self) -> str:
        """The display name of the status of the CPU tests (`cpu_test_status`)."""
        return self._get("cpu_test_status_name")

    @property
    def memory_test_status(self) -> maas.ScriptStatus:
        """The status of the memory tests."""
        return self._get("memory_test_status")

    @property
    def memory_test_status_name(self) -> str:
        """The display name of the status of the memory tests (`memory_test_status`)."""
        return self._get("memory_test_status_name")

    @property
    def network_test_status(self) -> maas.ScriptStatus:
        """The status of the network tests."""
        return self._get("network_test_status")

    @property
    def network_test_status_name(self) -> str:
        """The display name of the status of the network tests (`network_test_status`)."""
        return self._get("network_test_status_name")

    @property
    def storage_test_status(self) -> maas.ScriptStatus:
        """The status of the storage tests."""
        return self._get("storage_test_status")

    @property
    def storage_test_status_name(self) -> str:
        """The display name of the status of the storage tests (`storage_test_status`)."""
        return self._get("storage_test_status_name")

    @property
    def interface_test_status(self) -> maas.ScriptStatus:
        """The status of the network interface tests."""
        return self._get("interface_test_status")

    @property
    def interface_test_status_name(self) -> str:
        """The display name of the status of the interface tests (`interface_test_status`)."""
        return self._get("interface_test_status_name")

    @property
    def other_test_status(self) -> maas.ScriptStatus:
        """The status of the tests that are in no other category."""
        return self._get("other_test_status")

    @property
    def other_test_status_name(self) -> str:
        """The display name of the status of tests in no other category (`other_test_status`)."""
        return self._get("other_test_status_name")

    @property
    def node_type(self) -> int:
        """The node type: 2 for a rack controller, 3 for a region controller, 4 for both."""
        return self._get("node_type")

    @property
    def node_type_name(self) -> str:
        """The display name of the node type (`node_type`)."""
        return self._get("node_type_name")

    @property
    def resource_uri(self) -> str:
        """The API path of the controller."""
        return self._get("resource_uri")


class RackControllers(Calls):
    """Manages rack controllers, which provide DHCP, boot images and power control for machines."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        hostname: str | Sequence[str] = ANY,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] = ANY,
        mac_address: str | Sequence[str] = ANY,
        zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        not_zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        not_pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        tags: str | Sequence[str] = ANY,
        not_tags: str | Sequence[str] = ANY,
        status: maas.NodeStatusName | Sequence[maas.NodeStatusName] = ANY,
        owner: str | Sequence[str] = ANY,
        power_state: maas.PowerState | Sequence[maas.PowerState] = ANY,
        architecture: str | Sequence[str] = ANY,
        domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        agent_name: str | Sequence[str] = ANY,
        not_hostname: str | Sequence[str] = ANY,
        not_system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] = ANY,
        not_status: maas.NodeStatusName | Sequence[maas.NodeStatusName] = ANY,
        not_owner: str | Sequence[str] = ANY,
        not_domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        not_architecture: str | Sequence[str] = ANY,
        min_cpu: int = ANY,
        min_memory_mib: int = ANY,
        disk_constraints: Sequence[maas.DiskConstraint | Mapping[str, Any]] = ANY,
        interface_constraints: Sequence[maas.InterfaceConstraint | Mapping[str, Any]] = ANY,
        storage: str = ANY,
        interfaces: str = ANY,
        subnets: str | Sequence[str] = ANY,
        not_subnets: str | Sequence[str] = ANY,
        vlans: str | Sequence[str] = ANY,
        not_vlans: str | Sequence[str] = ANY,
        fabrics: str | Sequence[str] = ANY,
        not_fabrics: str | Sequence[str] = ANY,
        min_link_speed: int = ANY,
        devices: str | Sequence[str] = ANY,
        pod: str = ANY,
        not_pod: str = ANY,
        pod_type: str = ANY,
        not_pod_type: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[Controller]:
        """Lists the rack controllers that match the filter.

        Args:
            hostname: Only machines with one of these hostnames, without the domain. Case-sensitive.
            system_id: Only machines with one of these system IDs. One request can hold about 250 IDs.
            mac_address: Only machines that have an interface with one of these MAC addresses.
            zone: Only machines in one of these availability zones.
            not_zone: Excludes machines in these availability zones.
            pool: Only machines in one of these resource pools.
            not_pool: Excludes machines in these resource pools.
            tags: Only machines that have all of these tags.
            not_tags: Excludes machines that have any of these tags.
            status: Only machines with one of these statuses.
            owner: Only machines owned by one of these users. Requires version 3.3 or later.
            power_state: Only machines in one of these power states. Requires version 3.3 or later.
            architecture: Only machines with one of these architectures, such as `amd64` or `amd64/generic`.
            domain: Only machines in one of these DNS domains.
            agent_name: Only machines that were allocated with one of these agent names. MAAS clears the agent name as
                soon as a release starts.
            not_hostname: Excludes machines with these hostnames. Requires version 3.3 or later.
            not_system_id: Excludes machines with these system IDs. Requires version 3.3 or later.
            not_status: Excludes machines with these statuses. Requires version 3.3 or later.
            not_owner: Excludes machines owned by these users. Requires version 3.3 or later.
            not_domain: Excludes machines in these DNS domains. Requires version 3.3 or later.
            not_architecture: Excludes machines with these architectures. Requires version 3.3 or later.
            min_cpu: Minimum number of CPU cores that a machine must have.
            min_memory_mib: Minimum memory that a machine must have, in MiB.
            disk_constraints: Only machines with disks that satisfy these constraints.
            interface_constraints: Only machines with network interfaces that satisfy these constraints.
            storage: Disk constraints in MAAS syntax, such as `root:50(ssd),data:400`. An alternative to
                `disk_constraints`.
            interfaces: Interface constraints in MAAS syntax, such as `nic0:space=dmz`. An alternative to
                `interface_constraints`.
            subnets: Only machines connected to all of these subnets. Each value is an ID, `name:…`, `cidr:…`, `ip:…` or
                `space:…`.
            not_subnets: Excludes machines connected to any of these subnets.
            vlans: Only machines connected to one of these VLANs. Each value is a VID, `name:…`, `vid:…`, `space:…`,
                `fabric:…` or `id:…`.
            not_vlans: Excludes machines connected to any of these VLANs.
            fabrics: Only machines connected to a fabric with one of these names.
            not_fabrics: Excludes machines connected to any of these fabrics.
            min_link_speed: Minimum network link speed that a machine must have, in Mbit/s.
            devices: Only machines with matching PCI or USB devices, such as `vendor_id=8086,product_id=1521`. Requires
                version 3.0 or later.
            pod: Only machines on the VM host with this name. Supported up to version 3.8.
            not_pod: Excludes machines on the VM host with this name. Supported up to version 3.8.
            pod_type: Only machines on a VM host of this type: `lxd` or `virsh`. Supported up to version 3.8.
            not_pod_type: Excludes machines on VM hosts of this type. Supported up to version 3.8.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("RackControllers.list", {
            "hostname": hostname,
            "system_id": system_id,
            "mac_address": mac_address,
            "zone": zone,
            "not_zone": not_zone,
            "pool": pool,
            "not_pool": not_pool,
            "tags": tags,
            "not_tags": not_tags,
            "status": status,
            "owner": owner,
            "power_state": power_state,
            "architecture": architecture,
            "domain": domain,
            "agent_name": agent_name,
            "not_hostname": not_hostname,
            "not_system_id": not_system_id,
            "not_status": not_status,
            "not_owner": not_owner,
            "not_domain": not_domain,
            "not_architecture": not_architecture,
            "min_cpu": min_cpu,
            "min_memory_mib": min_memory_mib,
            "disk_constraints": disk_constraints,
            "interface_constraints": interface_constraints,
            "storage": storage,
            "interfaces": interfaces,
            "subnets": subnets,
            "not_subnets": not_subnets,
            "vlans": vlans,
            "not_vlans": not_vlans,
            "fabrics": fabrics,
            "not_fabrics": not_fabrics,
            "min_link_speed": min_link_speed,
            "devices": devices,
            "pod": pod,
            "not_pod": not_pod,
            "pod_type": pod_type,
            "not_pod_type": not_pod_type,
            "extra": extra,
        }, timeout)

    @checked
    def get(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> Controller:
        """Gets a rack controller.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such rack controller.
        """
        return self._client.invoke("RackControllers.get", {"system_id": system_id}, timeout)

    @checked
    def update(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        description: str | None = KEEP,
        domain: str | maas.Domain | None = None,
        zone: str | maas.Zone | None = None,
        power_type: str | None = None,
        power_parameters: Mapping[str, Any] | None = None,
        power_parameters_skip_check: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Controller:
        """Updates a rack controller. Requires an administrator.

        Args:
            description: A description of the controller. `None` clears it.
            domain: The name of the DNS domain. Rack controllers only.
            zone: The name of the availability zone.
            power_type: The power driver, such as `ipmi`.
            power_parameters: The parameters of the power driver, such as the BMC address and credentials.
            power_parameters_skip_check: Whether to skip validation of the power parameters.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such rack controller.
        """
        return self._client.invoke("RackControllers.update", {
            "system_id": system_id,
            "description": description,
            "domain": domain,
            "zone": zone,
            "power_type": power_type,
            "power_parameters": power_parameters,
            "power_parameters_skip_check": power_parameters_skip_check,
            "extra": extra,
        }, timeout)

    @checked
    def delete(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        force: bool | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> bool:
        """Removes a rack controller from MAAS. A controller that is still running registers again. Returns whether it
        existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the controller serves DHCP for a VLAN and `force` is not set.
        """
        return self._client.invoke("RackControllers.delete", {"system_id": system_id, "force": force}, timeout)

    @checked
    def details(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> bytes:
        """Gets the `lshw` and LLDP output for the rack controller. The result is a BSON document with the fields `lshw`
        and `lldp`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such rack controller.
        """
        return self._client.invoke("RackControllers.details", {"system_id": system_id}, timeout)

    @checked
    def power_parameters(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> Secret[dict[str, Any]]:
        """Gets the power parameters of a rack controller, including passwords. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such rack controller.
        """
        return self._client.invoke("RackControllers.power_parameters", {"system_id": system_id}, timeout)

    @checked
    def query_power_state(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> maas.PowerState:
        """Queries the BMC for the rack controller's power state.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `UnavailableError` if the BMC is unreachable.
        """
        return self._client.invoke("RackControllers.query_power_state", {"system_id": system_id}, timeout)

    @checked
    def power_on(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        user_data: str | bytes | None = None,
        user_data_base64: str | Secret[str] | None = None,
        comment: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Controller:
        """Powers on a rack controller. Requires an administrator.

        Args:
            user_data: The cloud-init user data, as plain text or bytes. Used if powering on deploys the machine.
            user_data_base64: The cloud-init user data, already base64-encoded. An alternative to `user_data`.
            comment: A comment for the event log.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such rack controller.
        """
        return self._client.invoke("RackControllers.power_on", {
            "system_id": system_id,
            "user_data": user_data,
            "user_data_base64": user_data_base64,
            "comment": comment,
            "extra": extra,
        }, timeout)

    @checked
    def power_off(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        stop_mode: str | None = None,
        comment: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Controller | None:
        """Powers off a rack controller. Returns `None` if MAAS took no power action. Requires an administrator.

        Args:
            stop_mode: How to power off: `hard` (the default) cuts the power, and `soft` asks the OS to shut down. Only
                the `ipmi` power type supports `soft`. For other power types, MAAS cuts the power.
            comment: A comment for the event log.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such rack controller.
        """
        return self._client.invoke("RackControllers.power_off", {
            "system_id": system_id,
            "stop_mode": stop_mode,
            "comment": comment,
            "extra": extra,
        }, timeout)

    @checked
    def test(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        wait: bool | None = None,
        enable_ssh: bool | None = None,
        testing_scripts: str | Sequence[str] | None = None,
        parameters: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Controller:
        """Starts hardware tests on a rack controller. Requires an administrator.

        Args:
            wait: Whether to wait until the tests have finished. To set your own timeout, call
                `MachineHandle.wait_tested` instead.
            enable_ssh: Whether to leave the machine powered on afterwards, with SSH access.
            testing_scripts: The names or tags of the tests to run. Default: the tests tagged `commissioning`.
            parameters: Script parameters. For example, the key `smartctl-validate_storage` sets the `storage` parameter
                of the `smartctl-validate` script.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such rack controller. `FailedStateError` if `wait` is set and a test fails.
        """
        return self._client.invoke("RackControllers.test", {
            "system_id": system_id,
            "wait": wait,
            "enable_ssh": enable_ssh,
            "testing_scripts": testing_scripts,
            "parameters": parameters,
            "extra": extra,
        }, timeout)

    @checked
    def override_failed_testing(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        comment: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Controller:
        """Overrides failed hardware tests so that the controller can be used. Requires an administrator.

        `comment` is added to the event log.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if no test has failed.
        """
        return self._client.invoke("RackControllers.override_failed_testing", {
            "system_id": system_id,
            "comment": comment,
        }, timeout)

    @checked
    def abort(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        comment: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Controller:
        """Aborts the hardware tests that are running on a rack controller. Requires an administrator.

        `comment` is added to the event log.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such rack controller.
        """
        return self._client.invoke("RackControllers.abort", {"system_id": system_id, "comment": comment}, timeout)

    @checked
    def list_boot_images(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> Any:
        """Lists the boot images that a rack controller reports. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `UnavailableError` if the rack controller is not connected.
        """
        return self._client.invoke("RackControllers.list_boot_images", {"system_id": system_id}, timeout)

    @checked
    def import_boot_images(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Starts syncing boot images from the region to a rack controller. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such rack controller.
        """
        self._client.invoke("RackControllers.import_boot_images", {"system_id": system_id}, timeout)

    @checked
    def import_all_boot_images(self, *, timeout: float | timedelta | None = None) -> None:
        """Starts syncing boot images from the region to all rack controllers. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        self._client.invoke("RackControllers.import_all_boot_images", {}, timeout)

    @checked
    def power_types(self, *, timeout: float | timedelta | None = None) -> List[maas.PowerType]:
        """Lists the supported power drivers and their parameters. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("RackControllers.power_types", {}, timeout)

    @checked
    def all_power_parameters(
        self,
        system_ids: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Secret[dict[str, Any]]:
        """Gets the power parameters of several rack controllers, including passwords. The result is keyed by system ID.
        Requires an administrator.

        `system_ids` limits the result to these nodes.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("RackControllers.all_power_parameters", {"system_ids": system_ids}, timeout)

    @checked
    def is_registered(self, mac_address: str, *, timeout: float | timedelta | None = None) -> bool:
        """Checks whether a rack controller has this MAC address.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("RackControllers.is_registered", {"mac_address": mac_address}, timeout)

    @checked
    def set_zone(
        self,
        zone: str | maas.Zone,
        system_ids: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Moves rack controllers to an availability zone. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        self._client.invoke("RackControllers.set_zone", {"zone": zone, "system_ids": system_ids}, timeout)


class AsyncRackControllers(Calls):
    """Manages rack controllers, which provide DHCP, boot images and power control for machines."""

    __slots__ = ()

    @checked
    async def list(
        self,
        *,
        hostname: str | Sequence[str] = ANY,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] = ANY,
        mac_address: str | Sequence[str] = ANY,
        zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        not_zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        not_pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        tags: str | Sequence[str] = ANY,
        not_tags: str | Sequence[str] = ANY,
        status: maas.NodeStatusName | Sequence[maas.NodeStatusName] = ANY,
        owner: str | Sequence[str] = ANY,
        power_state: maas.PowerState | Sequence[maas.PowerState] = ANY,
        architecture: str | Sequence[str] = ANY,
        domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        agent_name: str | Sequence[str] = ANY,
        not_hostname: str | Sequence[str] = ANY,
        not_system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] = ANY,
        not_status: maas.NodeStatusName | Sequence[maas.NodeStatusName] = ANY,
        not_owner: str | Sequence[str] = ANY,
        not_domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        not_architecture: str | Sequence[str] = ANY,
        min_cpu: int = ANY,
        min_memory_mib: int = ANY,
        disk_constraints: Sequence[maas.DiskConstraint | Mapping[str, Any]] = ANY,
        interface_constraints: Sequence[maas.InterfaceConstraint | Mapping[str, Any]] = ANY,
        storage: str = ANY,
        interfaces: str = ANY,
        subnets: str | Sequence[str] = ANY,
        not_subnets: str | Sequence[str] = ANY,
        vlans: str | Sequence[str] = ANY,
        not_vlans: str | Sequence[str] = ANY,
        fabrics: str | Sequence[str] = ANY,
        not_fabrics: str | Sequence[str] = ANY,
        min_link_speed: int = ANY,
        devices: str | Sequence[str] = ANY,
        pod: str = ANY,
        not_pod: str = ANY,
        pod_type: str = ANY,
        not_pod_type: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[Controller]:
        """Lists the rack controllers that match the filter.

        Args:
            hostname: Only machines with one of these hostnames, without the domain. Case-sensitive.
            system_id: Only machines with one of these system IDs. One request can hold about 250 IDs.
            mac_address: Only machines that have an interface with one of these MAC addresses.
            zone: Only machines in one of these availability zones.
            not_zone: Excludes machines in these availability zones.
            pool: Only machines in one of these resource pools.
            not_pool: Excludes machines in these resource pools.
            tags: Only machines that have all of these tags.
            not_tags: Excludes machines that have any of these tags.
            status: Only machines with one of these statuses.
            owner: Only machines owned by one of these users. Requires version 3.3 or later.
            power_state: Only machines in one of these power states. Requires version 3.3 or later.
            architecture: Only machines with one of these architectures, such as `amd64` or `amd64/generic`.
            domain: Only machines in one of these DNS domains.
            agent_name: Only machines that were allocated with one of these agent names. MAAS clears the agent name as
                soon as a release starts.
            not_hostname: Excludes machines with these hostnames. Requires version 3.3 or later.
            not_system_id: Excludes machines with these system IDs. Requires version 3.3 or later.
            not_status: Excludes machines with these statuses. Requires version 3.3 or later.
            not_owner: Excludes machines owned by these users. Requires version 3.3 or later.
            not_domain: Excludes machines in these DNS domains. Requires version 3.3 or later.
            not_architecture: Excludes machines with these architectures. Requires version 3.3 or later.
            min_cpu: Minimum number of CPU cores that a machine must have.
            min_memory_mib: Minimum memory that a machine must have, in MiB.
            disk_constraints: Only machines with disks that satisfy these constraints.
            interface_constraints: Only machines with network interfaces that satisfy these constraints.
            storage: Disk constraints in MAAS syntax, such as `root:50(ssd),data:400`. An alternative to
                `disk_constraints`.
            interfaces: Interface constraints in MAAS syntax, such as `nic0:space=dmz`. An alternative to
                `interface_constraints`.
            subnets: Only machines connected to all of these subnets. Each value is an ID, `name:…`, `cidr:…`, `ip:…` or
                `space:…`.
            not_subnets: Excludes machines connected to any of these subnets.
            vlans: Only machines connected to one of these VLANs. Each value is a VID, `name:…`, `vid:…`, `space:…`,
                `fabric:…` or `id:…`.
            not_vlans: Excludes machines connected to any of these VLANs.
            fabrics: Only machines connected to a fabric with one of these names.
            not_fabrics: Excludes machines connected to any of these fabrics.
            min_link_speed: Minimum network link speed that a machine must have, in Mbit/s.
            devices: Only machines with matching PCI or USB devices, such as `vendor_id=8086,product_id=1521`. Requires
                version 3.0 or later.
            pod: Only machines on the VM host with this name. Supported up to version 3.8.
            not_pod: Excludes machines on the VM host with this name. Supported up to version 3.8.
            pod_type: Only machines on a VM host of this type: `lxd` or `virsh`. Supported up to version 3.8.
            not_pod_type: Excludes machines on VM hosts of this type. Supported up to version 3.8.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("RackControllers.list", {
            "hostname": hostname,
            "system_id": system_id,
            "mac_address": mac_address,
            "zone": zone,
            "not_zone": not_zone,
            "pool": pool,
            "not_pool": not_pool,
            "tags": tags,
            "not_tags": not_tags,
            "status": status,
            "owner": owner,
            "power_state": power_state,
            "architecture": architecture,
            "domain": domain,
            "agent_name": agent_name,
            "not_hostname": not_hostname,
            "not_system_id": not_system_id,
            "not_status": not_status,
            "not_owner": not_owner,
            "not_domain": not_domain,
            "not_architecture": not_architecture,
            "min_cpu": min_cpu,
            "min_memory_mib": min_memory_mib,
            "disk_constraints": disk_constraints,
            "interface_constraints": interface_constraints,
            "storage": storage,
            "interfaces": interfaces,
            "subnets": subnets,
            "not_subnets": not_subnets,
            "vlans": vlans,
            "not_vlans": not_vlans,
            "fabrics": fabrics,
            "not_fabrics": not_fabrics,
            "min_link_speed": min_link_speed,
            "devices": devices,
            "pod": pod,
            "not_pod": not_pod,
            "pod_type": pod_type,
            "not_pod_type": not_pod_type,
            "extra": extra,
        }, timeout)

    @checked
    async def get(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> Controller:
        """Gets a rack controller.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such rack controller.
        """
        return await self._client.invoke("RackControllers.get", {"system_id": system_id}, timeout)

    @checked
    async def update(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        description: str | None = KEEP,
        domain: str | maas.Domain | None = None,
        zone: str | maas.Zone | None = None,
        power_type: str | None = None,
        power_parameters: Mapping[str, Any] | None = None,
        power_parameters_skip_check: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Controller:
        """Updates a rack controller. Requires an administrator.

        Args:
            description: A description of the controller. `None` clears it.
            domain: The name of the DNS domain. Rack controllers only.
            zone: The name of the availability zone.
            power_type: The power driver, such as `ipmi`.
            power_parameters: The parameters of the power driver, such as the BMC address and credentials.
            power_parameters_skip_check: Whether to skip validation of the power parameters.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such rack controller.
        """
        return await self._client.invoke("RackControllers.update", {
            "system_id": system_id,
            "description": description,
            "domain": domain,
            "zone": zone,
            "power_type": power_type,
            "power_parameters": power_parameters,
            "power_parameters_skip_check": power_parameters_skip_check,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        force: bool | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> bool:
        """Removes a rack controller from MAAS. A controller that is still running registers again. Returns whether it
        existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the controller serves DHCP for a VLAN and `force` is not set.
        """
        return await self._client.invoke("RackControllers.delete", {"system_id": system_id, "force": force}, timeout)

    @checked
    async def details(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> bytes:
        """Gets the `lshw` and LLDP output for the rack controller. The result is a BSON document with the fields `lshw`
        and `lldp`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such rack controller.
        """
        return await self._client.invoke("RackControllers.details", {"system_id": system_id}, timeout)

    @checked
    async def power_parameters(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> Secret[dict[str, Any]]:
        """Gets the power parameters of a rack controller, including passwords. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such rack controller.
        """
        return await self._client.invoke("RackControllers.power_parameters", {"system_id": system_id}, timeout)

    @checked
    async def query_power_state(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> maas.PowerState:
        """Queries the BMC for the rack controller's power state.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `UnavailableError` if the BMC is unreachable.
        """
        return await self._client.invoke("RackControllers.query_power_state", {"system_id": system_id}, timeout)

    @checked
    async def power_on(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        user_data: str | bytes | None = None,
        user_data_base64: str | Secret[str] | None = None,
        comment: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Controller:
        """Powers on a rack controller. Requires an administrator.

        Args:
            user_data: The cloud-init user data, as plain text or bytes. Used if powering on deploys the machine.
            user_data_base64: The cloud-init user data, already base64-encoded. An alternative to `user_data`.
            comment: A comment for the event log.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such rack controller.
        """
        return await self._client.invoke("RackControllers.power_on", {
            "system_id": system_id,
            "user_data": user_data,
            "user_data_base64": user_data_base64,
            "comment": comment,
            "extra": extra,
        }, timeout)

    @checked
    async def power_off(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        stop_mode: str | None = None,
        comment: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Controller | None:
        """Powers off a rack controller. Returns `None` if MAAS took no power action. Requires an administrator.

        Args:
            stop_mode: How to power off: `hard` (the default) cuts the power, and `soft` asks the OS to shut down. Only
                the `ipmi` power type supports `soft`. For other power types, MAAS cuts the power.
            comment: A comment for the event log.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such rack controller.
        """
        return await self._client.invoke("RackControllers.power_off", {
            "system_id": system_id,
            "stop_mode": stop_mode,
            "comment": comment,
            "extra": extra,
        }, timeout)

    @checked
    async def test(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        wait: bool | None = None,
        enable_ssh: bool | None = None,
        testing_scripts: str | Sequence[str] | None = None,
        parameters: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Controller:
        """Starts hardware tests on a rack controller. Requires an administrator.

        Args:
            wait: Whether to wait until the tests have finished. To set your own timeout, call
                `MachineHandle.wait_tested` instead.
            enable_ssh: Whether to leave the machine powered on afterwards, with SSH access.
            testing_scripts: The names or tags of the tests to run. Default: the tests tagged `commissioning`.
            parameters: Script parameters. For example, the key `smartctl-validate_storage` sets the `storage` parameter
                of the `smartctl-validate` script.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such rack controller. `FailedStateError` if `wait` is set and a test fails.
        """
        return await self._client.invoke("RackControllers.test", {
            "system_id": system_id,
            "wait": wait,
            "enable_ssh": enable_ssh,
            "testing_scripts": testing_scripts,
            "parameters": parameters,
            "extra": extra,
        }, timeout)

    @checked
    async def override_failed_testing(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        comment: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Controller:
        """Overrides failed hardware tests so that the controller can be used. Requires an administrator.

        `comment` is added to the event log.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if no test has failed.
        """
        return await self._client.invoke("RackControllers.override_failed_testing", {
            "system_id": system_id,
            "comment": comment,
        }, timeout)

    @checked
    async def abort(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        comment: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Controller:
        """Aborts the hardware tests that are running on a rack controller. Requires an administrator.

        `comment` is added to the event log.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such rack controller.
        """
        return await self._client.invoke("RackControllers.abort", {"system_id": system_id, "comment": comment}, timeout)

    @checked
    async def list_boot_images(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> Any:
        """Lists the boot images that a rack controller reports. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `UnavailableError` if the rack controller is not connected.
        """
        return await self._client.invoke("RackControllers.list_boot_images", {"system_id": system_id}, timeout)

    @checked
    async def import_boot_images(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Starts syncing boot images from the region to a rack controller. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such rack controller.
        """
        await self._client.invoke("RackControllers.import_boot_images", {"system_id": system_id}, timeout)

    @checked
    async def import_all_boot_images(self, *, timeout: float | timedelta | None = None) -> None:
        """Starts syncing boot images from the region to all rack controllers. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        await self._client.invoke("RackControllers.import_all_boot_images", {}, timeout)

    @checked
    async def power_types(self, *, timeout: float | timedelta | None = None) -> List[maas.PowerType]:
        """Lists the supported power drivers and their parameters. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("RackControllers.power_types", {}, timeout)

    @checked
    async def all_power_parameters(
        self,
        system_ids: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Secret[dict[str, Any]]:
        """Gets the power parameters of several rack controllers, including passwords. The result is keyed by system ID.
        Requires an administrator.

        `system_ids` limits the result to these nodes.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("RackControllers.all_power_parameters", {"system_ids": system_ids}, timeout)

    @checked
    async def is_registered(self, mac_address: str, *, timeout: float | timedelta | None = None) -> bool:
        """Checks whether a rack controller has this MAC address.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("RackControllers.is_registered", {"mac_address": mac_address}, timeout)

    @checked
    async def set_zone(
        self,
        zone: str | maas.Zone,
        system_ids: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Moves rack controllers to an availability zone. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        await self._client.invoke("RackControllers.set_zone", {"zone": zone, "system_ids": system_ids}, timeout)


class RegionControllers(Calls):
    """Manages region controllers, which serve the MAAS API and maintain its database."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        hostname: str | Sequence[str] = ANY,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] = ANY,
        mac_address: str | Sequence[str] = ANY,
        zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        not_zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        not_pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        tags: str | Sequence[str] = ANY,
        not_tags: str | Sequence[str] = ANY,
        status: maas.NodeStatusName | Sequence[maas.NodeStatusName] = ANY,
        owner: str | Sequence[str] = ANY,
        power_state: maas.PowerState | Sequence[maas.PowerState] = ANY,
        architecture: str | Sequence[str] = ANY,
        domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        agent_name: str | Sequence[str] = ANY,
        not_hostname: str | Sequence[str] = ANY,
        not_system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] = ANY,
        not_status: maas.NodeStatusName | Sequence[maas.NodeStatusName] = ANY,
        not_owner: str | Sequence[str] = ANY,
        not_domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        not_architecture: str | Sequence[str] = ANY,
        min_cpu: int = ANY,
        min_memory_mib: int = ANY,
        disk_constraints: Sequence[maas.DiskConstraint | Mapping[str, Any]] = ANY,
        interface_constraints: Sequence[maas.InterfaceConstraint | Mapping[str, Any]] = ANY,
        storage: str = ANY,
        interfaces: str = ANY,
        subnets: str | Sequence[str] = ANY,
        not_subnets: str | Sequence[str] = ANY,
        vlans: str | Sequence[str] = ANY,
        not_vlans: str | Sequence[str] = ANY,
        fabrics: str | Sequence[str] = ANY,
        not_fabrics: str | Sequence[str] = ANY,
        min_link_speed: int = ANY,
        devices: str | Sequence[str] = ANY,
        pod: str = ANY,
        not_pod: str = ANY,
        pod_type: str = ANY,
        not_pod_type: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[Controller]:
        """Lists the region controllers that match the filter.

        Args:
            hostname: Only machines with one of these hostnames, without the domain. Case-sensitive.
            system_id: Only machines with one of these system IDs. One request can hold about 250 IDs.
            mac_address: Only machines that have an interface with one of these MAC addresses.
            zone: Only machines in one of these availability zones.
            not_zone: Excludes machines in these availability zones.
            pool: Only machines in one of these resource pools.
            not_pool: Excludes machines in these resource pools.
            tags: Only machines that have all of these tags.
            not_tags: Excludes machines that have any of these tags.
            status: Only machines with one of these statuses.
            owner: Only machines owned by one of these users. Requires version 3.3 or later.
            power_state: Only machines in one of these power states. Requires version 3.3 or later.
            architecture: Only machines with one of these architectures, such as `amd64` or `amd64/generic`.
            domain: Only machines in one of these DNS domains.
            agent_name: Only machines that were allocated with one of these agent names. MAAS clears the agent name as
                soon as a release starts.
            not_hostname: Excludes machines with these hostnames. Requires version 3.3 or later.
            not_system_id: Excludes machines with these system IDs. Requires version 3.3 or later.
            not_status: Excludes machines with these statuses. Requires version 3.3 or later.
            not_owner: Excludes machines owned by these users. Requires version 3.3 or later.
            not_domain: Excludes machines in these DNS domains. Requires version 3.3 or later.
            not_architecture: Excludes machines with these architectures. Requires version 3.3 or later.
            min_cpu: Minimum number of CPU cores that a machine must have.
            min_memory_mib: Minimum memory that a machine must have, in MiB.
            disk_constraints: Only machines with disks that satisfy these constraints.
            interface_constraints: Only machines with network interfaces that satisfy these constraints.
            storage: Disk constraints in MAAS syntax, such as `root:50(ssd),data:400`. An alternative to
                `disk_constraints`.
            interfaces: Interface constraints in MAAS syntax, such as `nic0:space=dmz`. An alternative to
                `interface_constraints`.
            subnets: Only machines connected to all of these subnets. Each value is an ID, `name:…`, `cidr:…`, `ip:…` or
                `space:…`.
            not_subnets: Excludes machines connected to any of these subnets.
            vlans: Only machines connected to one of these VLANs. Each value is a VID, `name:…`, `vid:…`, `space:…`,
                `fabric:…` or `id:…`.
            not_vlans: Excludes machines connected to any of these VLANs.
            fabrics: Only machines connected to a fabric with one of these names.
            not_fabrics: Excludes machines connected to any of these fabrics.
            min_link_speed: Minimum network link speed that a machine must have, in Mbit/s.
            devices: Only machines with matching PCI or USB devices, such as `vendor_id=8086,product_id=1521`. Requires
                version 3.0 or later.
            pod: Only machines on the VM host with this name. Supported up to version 3.8.
            not_pod: Excludes machines on the VM host with this name. Supported up to version 3.8.
            pod_type: Only machines on a VM host of this type: `lxd` or `virsh`. Supported up to version 3.8.
            not_pod_type: Excludes machines on VM hosts of this type. Supported up to version 3.8.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("RegionControllers.list", {
            "hostname": hostname,
            "system_id": system_id,
            "mac_address": mac_address,
            "zone": zone,
            "not_zone": not_zone,
            "pool": pool,
            "not_pool": not_pool,
            "tags": tags,
            "not_tags": not_tags,
            "status": status,
            "owner": owner,
            "power_state": power_state,
            "architecture": architecture,
            "domain": domain,
            "agent_name": agent_name,
            "not_hostname": not_hostname,
            "not_system_id": not_system_id,
            "not_status": not_status,
            "not_owner": not_owner,
            "not_domain": not_domain,
            "not_architecture": not_architecture,
            "min_cpu": min_cpu,
            "min_memory_mib": min_memory_mib,
            "disk_constraints": disk_constraints,
            "interface_constraints": interface_constraints,
            "storage": storage,
            "interfaces": interfaces,
            "subnets": subnets,
            "not_subnets": not_subnets,
            "vlans": vlans,
            "not_vlans": not_vlans,
            "fabrics": fabrics,
            "not_fabrics": not_fabrics,
            "min_link_speed": min_link_speed,
            "devices": devices,
            "pod": pod,
            "not_pod": not_pod,
            "pod_type": pod_type,
            "not_pod_type": not_pod_type,
            "extra": extra,
        }, timeout)

    @checked
    def get(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> Controller:
        """Gets a region controller.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such region controller.
        """
        return self._client.invoke("RegionControllers.get", {"system_id": system_id}, timeout)

    @checked
    def update(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        description: str | None = KEEP,
        domain: str | maas.Domain | None = None,
        zone: str | maas.Zone | None = None,
        power_type: str | None = None,
        power_parameters: Mapping[str, Any] | None = None,
        power_parameters_skip_check: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Controller:
        """Updates a region controller. Requires an administrator.

        Args:
            description: A description of the controller. `None` clears it.
            domain: The name of the DNS domain. Rack controllers only.
            zone: The name of the availability zone.
            power_type: The power driver, such as `ipmi`.
            power_parameters: The parameters of the power driver, such as the BMC address and credentials.
            power_parameters_skip_check: Whether to skip validation of the power parameters.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such region controller.
        """
        return self._client.invoke("RegionControllers.update", {
            "system_id": system_id,
            "description": description,
            "domain": domain,
            "zone": zone,
            "power_type": power_type,
            "power_parameters": power_parameters,
            "power_parameters_skip_check": power_parameters_skip_check,
            "extra": extra,
        }, timeout)

    @checked
    def delete(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        force: bool | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> bool:
        """Removes a region controller from MAAS. A controller that is still running registers again. Returns whether it
        existed. Requires an administrator.

        With `force`, MAAS also deletes a VM host on the controller.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such region controller.
        """
        return self._client.invoke("RegionControllers.delete", {"system_id": system_id, "force": force}, timeout)

    @checked
    def details(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> bytes:
        """Gets the `lshw` and LLDP output for the region controller. The result is a BSON document with the fields
        `lshw` and `lldp`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such region controller.
        """
        return self._client.invoke("RegionControllers.details", {"system_id": system_id}, timeout)

    @checked
    def power_parameters(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> Secret[dict[str, Any]]:
        """Gets the power parameters of a region controller, including passwords. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such region controller.
        """
        return self._client.invoke("RegionControllers.power_parameters", {"system_id": system_id}, timeout)

    @checked
    def is_registered(self, mac_address: str, *, timeout: float | timedelta | None = None) -> bool:
        """Checks whether a region controller has this MAC address.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("RegionControllers.is_registered", {"mac_address": mac_address}, timeout)

    @checked
    def set_zone(
        self,
        zone: str | maas.Zone,
        system_ids: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Moves region controllers to an availability zone. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        self._client.invoke("RegionControllers.set_zone", {"zone": zone, "system_ids": system_ids}, timeout)


class AsyncRegionControllers(Calls):
    """Manages region controllers, which serve the MAAS API and maintain its database."""

    __slots__ = ()

    @checked
    async def list(
        self,
        *,
        hostname: str | Sequence[str] = ANY,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] = ANY,
        mac_address: str | Sequence[str] = ANY,
        zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        not_zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        not_pool: str | maas.ResourcePool | Sequence[str | maas.ResourcePool] = ANY,
        tags: str | Sequence[str] = ANY,
        not_tags: str | Sequence[str] = ANY,
        status: maas.NodeStatusName | Sequence[maas.NodeStatusName] = ANY,
        owner: str | Sequence[str] = ANY,
        power_state: maas.PowerState | Sequence[maas.PowerState] = ANY,
        architecture: str | Sequence[str] = ANY,
        domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        agent_name: str | Sequence[str] = ANY,
        not_hostname: str | Sequence[str] = ANY,
        not_system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] = ANY,
        not_status: maas.NodeStatusName | Sequence[maas.NodeStatusName] = ANY,
        not_owner: str | Sequence[str] = ANY,
        not_domain: str | maas.Domain | Sequence[str | maas.Domain] = ANY,
        not_architecture: str | Sequence[str] = ANY,
        min_cpu: int = ANY,
        min_memory_mib: int = ANY,
        disk_constraints: Sequence[maas.DiskConstraint | Mapping[str, Any]] = ANY,
        interface_constraints: Sequence[maas.InterfaceConstraint | Mapping[str, Any]] = ANY,
        storage: str = ANY,
        interfaces: str = ANY,
        subnets: str | Sequence[str] = ANY,
        not_subnets: str | Sequence[str] = ANY,
        vlans: str | Sequence[str] = ANY,
        not_vlans: str | Sequence[str] = ANY,
        fabrics: str | Sequence[str] = ANY,
        not_fabrics: str | Sequence[str] = ANY,
        min_link_speed: int = ANY,
        devices: str | Sequence[str] = ANY,
        pod: str = ANY,
        not_pod: str = ANY,
        pod_type: str = ANY,
        not_pod_type: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[Controller]:
        """Lists the region controllers that match the filter.

        Args:
            hostname: Only machines with one of these hostnames, without the domain. Case-sensitive.
            system_id: Only machines with one of these system IDs. One request can hold about 250 IDs.
            mac_address: Only machines that have an interface with one of these MAC addresses.
            zone: Only machines in one of these availability zones.
            not_zone: Excludes machines in these availability zones.
            pool: Only machines in one of these resource pools.
            not_pool: Excludes machines in these resource pools.
            tags: Only machines that have all of these tags.
            not_tags: Excludes machines that have any of these tags.
            status: Only machines with one of these statuses.
            owner: Only machines owned by one of these users. Requires version 3.3 or later.
            power_state: Only machines in one of these power states. Requires version 3.3 or later.
            architecture: Only machines with one of these architectures, such as `amd64` or `amd64/generic`.
            domain: Only machines in one of these DNS domains.
            agent_name: Only machines that were allocated with one of these agent names. MAAS clears the agent name as
                soon as a release starts.
            not_hostname: Excludes machines with these hostnames. Requires version 3.3 or later.
            not_system_id: Excludes machines with these system IDs. Requires version 3.3 or later.
            not_status: Excludes machines with these statuses. Requires version 3.3 or later.
            not_owner: Excludes machines owned by these users. Requires version 3.3 or later.
            not_domain: Excludes machines in these DNS domains. Requires version 3.3 or later.
            not_architecture: Excludes machines with these architectures. Requires version 3.3 or later.
            min_cpu: Minimum number of CPU cores that a machine must have.
            min_memory_mib: Minimum memory that a machine must have, in MiB.
            disk_constraints: Only machines with disks that satisfy these constraints.
            interface_constraints: Only machines with network interfaces that satisfy these constraints.
            storage: Disk constraints in MAAS syntax, such as `root:50(ssd),data:400`. An alternative to
                `disk_constraints`.
            interfaces: Interface constraints in MAAS syntax, such as `nic0:space=dmz`. An alternative to
                `interface_constraints`.
            subnets: Only machines connected to all of these subnets. Each value is an ID, `name:…`, `cidr:…`, `ip:…` or
                `space:…`.
            not_subnets: Excludes machines connected to any of these subnets.
            vlans: Only machines connected to one of these VLANs. Each value is a VID, `name:…`, `vid:…`, `space:…`,
                `fabric:…` or `id:…`.
            not_vlans: Excludes machines connected to any of these VLANs.
            fabrics: Only machines connected to a fabric with one of these names.
            not_fabrics: Excludes machines connected to any of these fabrics.
            min_link_speed: Minimum network link speed that a machine must have, in Mbit/s.
            devices: Only machines with matching PCI or USB devices, such as `vendor_id=8086,product_id=1521`. Requires
                version 3.0 or later.
            pod: Only machines on the VM host with this name. Supported up to version 3.8.
            not_pod: Excludes machines on the VM host with this name. Supported up to version 3.8.
            pod_type: Only machines on a VM host of this type: `lxd` or `virsh`. Supported up to version 3.8.
            not_pod_type: Excludes machines on VM hosts of this type. Supported up to version 3.8.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("RegionControllers.list", {
            "hostname": hostname,
            "system_id": system_id,
            "mac_address": mac_address,
            "zone": zone,
            "not_zone": not_zone,
            "pool": pool,
            "not_pool": not_pool,
            "tags": tags,
            "not_tags": not_tags,
            "status": status,
            "owner": owner,
            "power_state": power_state,
            "architecture": architecture,
            "domain": domain,
            "agent_name": agent_name,
            "not_hostname": not_hostname,
            "not_system_id": not_system_id,
            "not_status": not_status,
            "not_owner": not_owner,
            "not_domain": not_domain,
            "not_architecture": not_architecture,
            "min_cpu": min_cpu,
            "min_memory_mib": min_memory_mib,
            "disk_constraints": disk_constraints,
            "interface_constraints": interface_constraints,
            "storage": storage,
            "interfaces": interfaces,
            "subnets": subnets,
            "not_subnets": not_subnets,
            "vlans": vlans,
            "not_vlans": not_vlans,
            "fabrics": fabrics,
            "not_fabrics": not_fabrics,
            "min_link_speed": min_link_speed,
            "devices": devices,
            "pod": pod,
            "not_pod": not_pod,
            "pod_type": pod_type,
            "not_pod_type": not_pod_type,
            "extra": extra,
        }, timeout)

    @checked
    async def get(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> Controller:
        """Gets a region controller.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such region controller.
        """
        return await self._client.invoke("RegionControllers.get", {"system_id": system_id}, timeout)

    @checked
    async def update(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        description: str | None = KEEP,
        domain: str | maas.Domain | None = None,
        zone: str | maas.Zone | None = None,
        power_type: str | None = None,
        power_parameters: Mapping[str, Any] | None = None,
        power_parameters_skip_check: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Controller:
        """Updates a region controller. Requires an administrator.

        Args:
            description: A description of the controller. `None` clears it.
            domain: The name of the DNS domain. Rack controllers only.
            zone: The name of the availability zone.
            power_type: The power driver, such as `ipmi`.
            power_parameters: The parameters of the power driver, such as the BMC address and credentials.
            power_parameters_skip_check: Whether to skip validation of the power parameters.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such region controller.
        """
        return await self._client.invoke("RegionControllers.update", {
            "system_id": system_id,
            "description": description,
            "domain": domain,
            "zone": zone,
            "power_type": power_type,
            "power_parameters": power_parameters,
            "power_parameters_skip_check": power_parameters_skip_check,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        force: bool | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> bool:
        """Removes a region controller from MAAS. A controller that is still running registers again. Returns whether it
        existed. Requires an administrator.

        With `force`, MAAS also deletes a VM host on the controller.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such region controller.
        """
        return await self._client.invoke("RegionControllers.delete", {"system_id": system_id, "force": force}, timeout)

    @checked
    async def details(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> bytes:
        """Gets the `lshw` and LLDP output for the region controller. The result is a BSON document with the fields
        `lshw` and `lldp`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such region controller.
        """
        return await self._client.invoke("RegionControllers.details", {"system_id": system_id}, timeout)

    @checked
    async def power_parameters(
        self,
        system_id: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> Secret[dict[str, Any]]:
        """Gets the power parameters of a region controller, including passwords. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such region controller.
        """
        return await self._client.invoke("RegionControllers.power_parameters", {"system_id": system_id}, timeout)

    @checked
    async def is_registered(self, mac_address: str, *, timeout: float | timedelta | None = None) -> bool:
        """Checks whether a region controller has this MAC address.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("RegionControllers.is_registered", {"mac_address": mac_address}, timeout)

    @checked
    async def set_zone(
        self,
        zone: str | maas.Zone,
        system_ids: str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Moves region controllers to an availability zone. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        await self._client.invoke("RegionControllers.set_zone", {"zone": zone, "system_ids": system_ids}, timeout)
