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
from .._native import ANY, Secret

__dir__ = _module_dir(__name__)


class Service(Model):
    """A service that runs on a controller."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the service, such as `dhcpd`."""
        return self._get("name")

    @property
    def status(self) -> str:
        """The service status: `running`, `degraded`, `dead`, `off` or `unknown`."""
        return self._get("status")

    @property
    def status_info(self) -> str:
        """Details about the service status."""
        return self._get("status_info")


class Nodes(Calls):
    """Manages nodes of any type: machines, devices and controllers. Fields that do not apply to a node's type are empty."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        hostname: str | Sequence[str] = ANY,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] = ANY,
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
        not_system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] = ANY,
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
    ) -> List[maas.Machine]:
        """Lists the nodes that match the filter.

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
        return self._client.invoke("Nodes.list", {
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
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> maas.Machine:
        """Gets a node.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such node.
        """
        return self._client.invoke("Nodes.get", {"system_id": system_id}, timeout)

    @checked
    def delete(
        self,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> bool:
        """Deletes a node. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such node.
        """
        return self._client.invoke("Nodes.delete", {"system_id": system_id}, timeout)

    @checked
    def details(
        self,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> bytes:
        """Gets the `lshw` and LLDP output for the node. The result is a BSON document with the fields `lshw` and
        `lldp`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such node.
        """
        return self._client.invoke("Nodes.details", {"system_id": system_id}, timeout)

    @checked
    def power_parameters(
        self,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> Secret[dict[str, Any]]:
        """Gets the power parameters of a node, including passwords. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such node.
        """
        return self._client.invoke("Nodes.power_parameters", {"system_id": system_id}, timeout)

    @checked
    def is_registered(self, mac_address: str, *, timeout: float | timedelta | None = None) -> bool:
        """Checks whether any node has this MAC address.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Nodes.is_registered", {"mac_address": mac_address}, timeout)

    @checked
    def is_action_in_progress(self, mac_address: str, *, timeout: float | timedelta | None = None) -> bool:
        """Checks whether the node with this MAC address is being commissioned or deployed.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Nodes.is_action_in_progress", {"mac_address": mac_address}, timeout)

    @checked
    def set_zone(
        self,
        zone: str | maas.Zone,
        system_ids: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Moves nodes to an availability zone. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        self._client.invoke("Nodes.set_zone", {"zone": zone, "system_ids": system_ids}, timeout)


class AsyncNodes(Calls):
    """Manages nodes of any type: machines, devices and controllers. Fields that do not apply to a node's type are empty."""

    __slots__ = ()

    @checked
    async def list(
        self,
        *,
        hostname: str | Sequence[str] = ANY,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] = ANY,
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
        not_system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] = ANY,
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
    ) -> List[maas.Machine]:
        """Lists the nodes that match the filter.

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
        return await self._client.invoke("Nodes.list", {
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
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> maas.Machine:
        """Gets a node.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such node.
        """
        return await self._client.invoke("Nodes.get", {"system_id": system_id}, timeout)

    @checked
    async def delete(
        self,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> bool:
        """Deletes a node. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such node.
        """
        return await self._client.invoke("Nodes.delete", {"system_id": system_id}, timeout)

    @checked
    async def details(
        self,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> bytes:
        """Gets the `lshw` and LLDP output for the node. The result is a BSON document with the fields `lshw` and
        `lldp`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such node.
        """
        return await self._client.invoke("Nodes.details", {"system_id": system_id}, timeout)

    @checked
    async def power_parameters(
        self,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        *,
        timeout: float | timedelta | None = None,
    ) -> Secret[dict[str, Any]]:
        """Gets the power parameters of a node, including passwords. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such node.
        """
        return await self._client.invoke("Nodes.power_parameters", {"system_id": system_id}, timeout)

    @checked
    async def is_registered(self, mac_address: str, *, timeout: float | timedelta | None = None) -> bool:
        """Checks whether any node has this MAC address.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Nodes.is_registered", {"mac_address": mac_address}, timeout)

    @checked
    async def is_action_in_progress(self, mac_address: str, *, timeout: float | timedelta | None = None) -> bool:
        """Checks whether the node with this MAC address is being commissioned or deployed.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Nodes.is_action_in_progress", {"mac_address": mac_address}, timeout)

    @checked
    async def set_zone(
        self,
        zone: str | maas.Zone,
        system_ids: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Moves nodes to an availability zone. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        await self._client.invoke("Nodes.set_zone", {"zone": zone, "system_ids": system_ids}, timeout)
