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


class Device(Model):
    """A device: a node that gets a DNS name and IP addresses from MAAS but is not deployed by it."""

    __slots__ = ()

    @property
    def system_id(self) -> str:
        """The system ID: a permanent six-character identifier."""
        return self._get("system_id")

    @property
    def hostname(self) -> str:
        """The device's hostname, without the domain."""
        return self._get("hostname")

    @property
    def fqdn(self) -> str:
        """The device's fully qualified domain name."""
        return self._get("fqdn")

    @property
    def description(self) -> str:
        """A description of the device."""
        return self._get("description")

    @property
    def domain(self) -> maas.Domain | None:
        """The DNS domain of the device."""
        return self._get("domain")

    @property
    def owner(self) -> str | None:
        """The user who owns the device."""
        return self._get("owner")

    @property
    def owner_data(self) -> dict[str, str]:
        """The older name for `workload_annotations`. Has the same content."""
        return self._get("owner_data")

    @property
    def workload_annotations(self) -> dict[str, str]:
        """The key-value workload annotations that the device's owner has set."""
        return self._get("workload_annotations")

    @property
    def zone(self) -> maas.Zone | None:
        """The availability zone of the device."""
        return self._get("zone")

    @property
    def tag_names(self) -> list[str]:
        """The tags of the device."""
        return self._get("tag_names")

    @property
    def parent(self) -> maas.Reference | None:
        """The parent node. Deleting the parent also deletes the device."""
        return self._get("parent")

    @property
    def ip_addresses(self) -> list[str]:
        """The IP addresses of the device."""
        return self._get("ip_addresses")

    @property
    def address_ttl(self) -> int | None:
        """The TTL of the device's DNS records, in seconds. `None` means the domain's TTL."""
        return self._get("address_ttl")

    @property
    def interface_set(self) -> list[maas.Interface]:
        """The network interfaces of the device."""
        return self._get("interface_set")

    @property
    def node_type(self) -> int:
        """The node type. Always 1 for a device."""
        return self._get("node_type")

    @property
    def node_type_name(self) -> str:
        """The display name of the node type (`node_type`)."""
        return self._get("node_type_name")

    @property
    def resource_uri(self) -> str:
        """The API path of the device."""
        return self._get("resource_uri")


class Devices(Calls):
    """Manages devices, which get DNS names and IP addresses from MAAS but are not deployed by it."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        hostname: str | Sequence[str] = ANY,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] = ANY,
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
        not_system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] = ANY,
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
    ) -> List[Device]:
        """Lists the devices that match the filter.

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
        return self._client.invoke("Devices.list", {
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
        system_id: str | maas.Applied | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> Device:
        """Gets a device.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such device.
        """
        return self._client.invoke("Devices.get", {"system_id": system_id}, timeout)

    @checked
    def create(
        self,
        mac_addresses: str | Sequence[str],
        *,
        hostname: str | None = None,
        description: str | None = None,
        domain: str | maas.Domain | None = None,
        parent: str | maas.Applied | maas.Controller | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Device:
        """Registers a device with the given MAC addresses. You become its owner.

        Args:
            hostname: The name of the device. Default: a name generated by MAAS.
            description: A description of the device.
            domain: The name of the DNS domain.
            parent: The system ID of the parent node. Deleting the parent also deletes the device.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if another node has one of the MAC addresses.
        """
        return self._client.invoke("Devices.create", {
            "mac_addresses": mac_addresses,
            "hostname": hostname,
            "description": description,
            "domain": domain,
            "parent": parent,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        hostname: str | None = None,
        description: str | None = KEEP,
        domain: str | maas.Domain | None = None,
        parent: str | maas.Applied | maas.Controller | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | None = KEEP,
        zone: str | maas.Zone | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Device:
        """Updates a device. You must be its owner or an admin.

        Args:
            hostname: The device's hostname, without the domain.
            description: A description of the device. `None` clears it.
            domain: The name of the DNS domain.
            parent: The system ID of the parent node. Deleting the parent also deletes the device. MAAS can change the
                parent but cannot clear it. `None` clears it.
            zone: The name of the availability zone.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the device does not exist.
        """
        return self._client.invoke("Devices.update", {
            "system_id": system_id,
            "hostname": hostname,
            "description": description,
            "domain": domain,
            "parent": parent,
            "zone": zone,
            "extra": extra,
        }, timeout)

    @checked
    def delete(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> bool:
        """Deletes a device. Returns whether it existed. Requires the owner or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such device.
        """
        return self._client.invoke("Devices.delete", {"system_id": system_id}, timeout)

    @checked
    def details(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> bytes:
        """Gets the `lshw` and LLDP output for the device. The result is a BSON document with the fields `lshw` and
        `lldp`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such device.
        """
        return self._client.invoke("Devices.details", {"system_id": system_id}, timeout)

    @checked
    def power_parameters(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> Secret[dict[str, Any]]:
        """Gets the power parameters of a device. MAAS does not control the power of devices. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such device.
        """
        return self._client.invoke("Devices.power_parameters", {"system_id": system_id}, timeout)

    @checked
    def restore_default_configuration(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> Device:
        """Resets the device's interfaces and subnet links to their initial state. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such device.
        """
        return self._client.invoke("Devices.restore_default_configuration", {"system_id": system_id}, timeout)

    @checked
    def restore_networking_configuration(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> Device:
        """Resets the device's subnet links to their initial state. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such device.
        """
        return self._client.invoke("Devices.restore_networking_configuration", {"system_id": system_id}, timeout)

    @checked
    def set_owner_data(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        data: Mapping[str, str],
        *,
        timeout: float | timedelta | None = None,
    ) -> Device:
        """Sets workload annotations through the older API name. See `Devices.set_workload_annotations`. Requires the
        owner or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such device.
        """
        return self._client.invoke("Devices.set_owner_data", {"system_id": system_id, "data": data}, timeout)

    @checked
    def set_workload_annotations(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        annotations: Mapping[str, str],
        *,
        timeout: float | timedelta | None = None,
    ) -> Device:
        """Sets workload annotations on a device. Other annotations are kept, and an empty value removes a key. Requires
        the owner or an administrator. Requires version 3.0 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such device.
        """
        return self._client.invoke("Devices.set_workload_annotations", {
            "system_id": system_id,
            "annotations": annotations,
        }, timeout)

    @checked
    def is_registered(self, mac_address: str, *, timeout: float | timedelta | None = None) -> bool:
        """Checks whether a device has this MAC address.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Devices.is_registered", {"mac_address": mac_address}, timeout)

    @checked
    def set_zone(
        self,
        zone: str | maas.Zone,
        system_ids: str | maas.Applied | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Moves devices to an availability zone. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        self._client.invoke("Devices.set_zone", {"zone": zone, "system_ids": system_ids}, timeout)


class AsyncDevices(Calls):
    """Manages devices, which get DNS names and IP addresses from MAAS but are not deployed by it."""

    __slots__ = ()

    @checked
    async def list(
        self,
        *,
        hostname: str | Sequence[str] = ANY,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] = ANY,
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
        not_system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] = ANY,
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
    ) -> List[Device]:
        """Lists the devices that match the filter.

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
        return await self._client.invoke("Devices.list", {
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
        system_id: str | maas.Applied | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> Device:
        """Gets a device.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such device.
        """
        return await self._client.invoke("Devices.get", {"system_id": system_id}, timeout)

    @checked
    async def create(
        self,
        mac_addresses: str | Sequence[str],
        *,
        hostname: str | None = None,
        description: str | None = None,
        domain: str | maas.Domain | None = None,
        parent: str | maas.Applied | maas.Controller | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Device:
        """Registers a device with the given MAC addresses. You become its owner.

        Args:
            hostname: The name of the device. Default: a name generated by MAAS.
            description: A description of the device.
            domain: The name of the DNS domain.
            parent: The system ID of the parent node. Deleting the parent also deletes the device.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if another node has one of the MAC addresses.
        """
        return await self._client.invoke("Devices.create", {
            "mac_addresses": mac_addresses,
            "hostname": hostname,
            "description": description,
            "domain": domain,
            "parent": parent,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        hostname: str | None = None,
        description: str | None = KEEP,
        domain: str | maas.Domain | None = None,
        parent: str | maas.Applied | maas.Controller | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | None = KEEP,
        zone: str | maas.Zone | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Device:
        """Updates a device. You must be its owner or an admin.

        Args:
            hostname: The device's hostname, without the domain.
            description: A description of the device. `None` clears it.
            domain: The name of the DNS domain.
            parent: The system ID of the parent node. Deleting the parent also deletes the device. MAAS can change the
                parent but cannot clear it. `None` clears it.
            zone: The name of the availability zone.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the device does not exist.
        """
        return await self._client.invoke("Devices.update", {
            "system_id": system_id,
            "hostname": hostname,
            "description": description,
            "domain": domain,
            "parent": parent,
            "zone": zone,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> bool:
        """Deletes a device. Returns whether it existed. Requires the owner or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such device.
        """
        return await self._client.invoke("Devices.delete", {"system_id": system_id}, timeout)

    @checked
    async def details(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> bytes:
        """Gets the `lshw` and LLDP output for the device. The result is a BSON document with the fields `lshw` and
        `lldp`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such device.
        """
        return await self._client.invoke("Devices.details", {"system_id": system_id}, timeout)

    @checked
    async def power_parameters(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> Secret[dict[str, Any]]:
        """Gets the power parameters of a device. MAAS does not control the power of devices. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such device.
        """
        return await self._client.invoke("Devices.power_parameters", {"system_id": system_id}, timeout)

    @checked
    async def restore_default_configuration(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> Device:
        """Resets the device's interfaces and subnet links to their initial state. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such device.
        """
        return await self._client.invoke("Devices.restore_default_configuration", {"system_id": system_id}, timeout)

    @checked
    async def restore_networking_configuration(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> Device:
        """Resets the device's subnet links to their initial state. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such device.
        """
        return await self._client.invoke("Devices.restore_networking_configuration", {"system_id": system_id}, timeout)

    @checked
    async def set_owner_data(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        data: Mapping[str, str],
        *,
        timeout: float | timedelta | None = None,
    ) -> Device:
        """Sets workload annotations through the older API name. See `Devices.set_workload_annotations`. Requires the
        owner or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such device.
        """
        return await self._client.invoke("Devices.set_owner_data", {"system_id": system_id, "data": data}, timeout)

    @checked
    async def set_workload_annotations(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        annotations: Mapping[str, str],
        *,
        timeout: float | timedelta | None = None,
    ) -> Device:
        """Sets workload annotations on a device. Other annotations are kept, and an empty value removes a key. Requires
        the owner or an administrator. Requires version 3.0 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such device.
        """
        return await self._client.invoke("Devices.set_workload_annotations", {
            "system_id": system_id,
            "annotations": annotations,
        }, timeout)

    @checked
    async def is_registered(self, mac_address: str, *, timeout: float | timedelta | None = None) -> bool:
        """Checks whether a device has this MAC address.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Devices.is_registered", {"mac_address": mac_address}, timeout)

    @checked
    async def set_zone(
        self,
        zone: str | maas.Zone,
        system_ids: str | maas.Applied | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.DeployCheck | Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Moves devices to an availability zone. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        await self._client.invoke("Devices.set_zone", {"zone": zone, "system_ids": system_ids}, timeout)
