# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any, Literal

from .. import maas
from .._calls import Handle, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import KEEP

__dir__ = _module_dir(__name__)


BondMode = Literal["active-backup", "balance-rr", "balance-xor", "broadcast", "802.3ad", "balance-tlb", "balance-alb"]
"""The Linux bonding mode.

A newer server may return other values.

* `active-backup`: One member is active, and another takes over if it fails.
* `balance-rr`: Packets are sent over the members in round-robin order.
* `balance-xor`: A hash of the source and destination selects the member.
* `broadcast`: The bond sends every packet over all of its member interfaces.
* `802.3ad`: IEEE 802.3ad link aggregation (LACP). Requires switch support.
* `balance-tlb`: Outgoing traffic is balanced across the members by load.
* `balance-alb`: Outgoing and incoming traffic is balanced across the members by load.
"""


BridgeType = Literal["standard", "ovs"]
"""The implementation of a network bridge.

A newer server may return other values.

* `standard`: A standard Linux kernel bridge.
* `ovs`: An Open vSwitch bridge.
"""


InterfaceType = Literal["physical", "bond", "bridge", "vlan", "alias", "unknown"]
"""The type of a network interface.

A newer server may return other values.

* `physical`: A physical NIC port.
* `bond`: A bond of several interfaces.
* `bridge`: A network bridge.
* `vlan`: A tagged VLAN interface on top of another interface.
* `alias`: An alias of another interface.
* `unknown`: An interface that was observed on the network but is not modelled in MAAS.
"""


LinkMode = Literal["auto", "dhcp", "static", "link_up"]
"""How an interface is assigned an IP address on a subnet.

A newer server may return other values.

* `auto`: MAAS assigns a free IP address at deployment.
* `dhcp`: The interface gets its IP address through DHCP.
* `static`: The interface has a static IP address.
* `link_up`: The interface is brought up without an IP address.
"""


XmitHashPolicy = Literal["layer2", "layer2+3", "layer3+4", "encap2+3", "encap3+4"]
"""The transmit hash policy, which selects the bond member for a flow.

A newer server may return other values.

* `layer2`: Selects the bond member for a packet by hashing the MAC addresses.
* `layer2+3`: Selects the bond member for a packet by hashing the MAC and IP addresses.
* `layer3+4`: Selects the bond member for a packet by hashing the IP addresses and ports.
* `encap2+3`: Hashes the inner MAC and IP addresses of encapsulated traffic.
* `encap3+4`: Hashes the inner IP addresses and ports of encapsulated traffic.
"""


class DiscoveredAddress(Model):
    """An IP address that commissioning discovered on an interface."""

    __slots__ = ()

    @property
    def ip_address(self) -> str | None:
        """The IP address that MAAS discovered on the interface."""
        return self._get("ip_address")

    @property
    def subnet(self) -> maas.Subnet | None:
        """The subnet that contains the address."""
        return self._get("subnet")


class Interface(Model):
    """A network interface of a machine."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the interface."""
        return self._get("id")

    @property
    def system_id(self) -> str:
        """The system ID of the machine."""
        return self._get("system_id")

    @property
    def name(self) -> str:
        """The name of the interface, such as `eth0`."""
        return self._get("name")

    @property
    def kind(self) -> InterfaceType:
        """The interface type, such as physical, bond, bridge or VLAN."""
        return self._get("kind")

    @property
    def mac_address(self) -> str | None:
        """The MAC address of the interface."""
        return self._get("mac_address")

    @property
    def vlan(self) -> maas.Vlan | None:
        """The VLAN of the interface. `None` if the interface is disconnected."""
        return self._get("vlan")

    @property
    def parents(self) -> list[str]:
        """The names of the parent interfaces, such as the members of a bond."""
        return self._get("parents")

    @property
    def children(self) -> list[str]:
        """The names of the interfaces that are built on this one."""
        return self._get("children")

    @property
    def tags(self) -> list[str]:
        """The tags of the interface."""
        return self._get("tags")

    @property
    def enabled(self) -> bool:
        """Whether the interface is enabled."""
        return self._get("enabled")

    @property
    def links(self) -> list[Link]:
        """The subnet links (IP configuration) of the interface."""
        return self._get("links")

    @property
    def params(self) -> dict[str, Any]:
        """Type-specific parameters, such as `mtu`, `bond_mode` or `bridge_stp`."""
        return self._get("params")

    @property
    def discovered(self) -> list[DiscoveredAddress]:
        """The IP addresses that commissioning discovered."""
        return self._get("discovered")

    @property
    def effective_mtu(self) -> int:
        """The interface's effective MTU, in bytes."""
        return self._get("effective_mtu")

    @property
    def vendor(self) -> str | None:
        """The NIC vendor."""
        return self._get("vendor")

    @property
    def product(self) -> str | None:
        """The NIC model."""
        return self._get("product")

    @property
    def firmware_version(self) -> str | None:
        """The NIC firmware version."""
        return self._get("firmware_version")

    @property
    def link_connected(self) -> bool:
        """Whether the NIC has a link (a cable is connected)."""
        return self._get("link_connected")

    @property
    def interface_speed(self) -> int:
        """The maximum speed of the NIC, in Mbit/s, or 0 if unknown."""
        return self._get("interface_speed")

    @property
    def link_speed(self) -> int:
        """The negotiated link speed, in Mbit/s, or 0 if unknown."""
        return self._get("link_speed")

    @property
    def numa_node(self) -> int | None:
        """The index of the NUMA node that the interface is attached to."""
        return self._get("numa_node")

    @property
    def sriov_max_vf(self) -> int:
        """The maximum number of SR-IOV virtual functions that the NIC supports."""
        return self._get("sriov_max_vf")

    @property
    def resource_uri(self) -> str:
        """The API path of the interface."""
        return self._get("resource_uri")

    @other_name
    def type(self) -> InterfaceType:
        """The same as `kind`."""
        return self.kind


class Link(Model):
    """A link between an interface and a subnet, with its IP configuration."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of this link between the interface and a subnet."""
        return self._get("id")

    @property
    def mode(self) -> LinkMode:
        """How the interface is assigned an IP address on the subnet."""
        return self._get("mode")

    @property
    def ip_address(self) -> str | None:
        """The IP address of the link, if one is assigned."""
        return self._get("ip_address")

    @property
    def subnet(self) -> maas.Subnet | None:
        """The linked subnet. May be absent if the mode is `link_up`."""
        return self._get("subnet")


class Interfaces(Handle):
    """Manages the network interfaces of a node. Identify an interface by ID or name.

    Admins can change a machine's interfaces while it is New, Ready, Allocated, Broken or Failed testing. The owner of a
    device can also change that device's interfaces.
    """

    __slots__ = ()

    _definition = "Interfaces"

    @property
    def system_id(self) -> str:
        """The identifier of the `Machine`."""
        return self._keys["system_id"]

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[Interface]:
        """Lists all interfaces of the node.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such interface.
        """
        return self._client.invoke("Interfaces.list", {"system_id": self.system_id}, timeout)

    @checked
    def get(self, interface: int | str | Interface, *, timeout: float | timedelta | None = None) -> Interface:
        """Gets an interface.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such interface.
        """
        return self._client.invoke("Interfaces.get", {"system_id": self.system_id, "interface": interface}, timeout)

    @checked
    def create_physical(
        self,
        mac_address: str,
        *,
        name: str | None = None,
        vlan: int | maas.Vlan | None = None,
        tags: str | Sequence[str] | None = None,
        mtu: int | None = None,
        accept_ra: bool | None = None,
        enabled: bool | None = None,
        numa_node: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Interface:
        """Adds a physical interface that commissioning did not detect. Requires an administrator.

        Args:
            name: The interface name. Default: `eth` followed by a number.
            vlan: The MAAS ID of the VLAN. If omitted, the interface is disconnected.
            tags: The tags of the interface.
            mtu: The interface's MTU, in bytes.
            accept_ra: Whether to accept IPv6 router advertisements.
            enabled: Whether the interface is enabled. Default: true.
            numa_node: The index of the NUMA node that the interface is attached to.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if another interface has this MAC address.
        """
        return self._client.invoke("Interfaces.create_physical", {
            "system_id": self.system_id,
            "mac_address": mac_address,
            "name": name,
            "vlan": vlan,
            "tags": tags,
            "mtu": mtu,
            "accept_ra": accept_ra,
            "enabled": enabled,
            "numa_node": numa_node,
            "extra": extra,
        }, timeout)

    @checked
    def create_bond(
        self,
        name: str,
        parents: int | Interface | Sequence[int | Interface],
        *,
        mac_address: str | None = None,
        vlan: int | maas.Vlan | None = None,
        tags: str | Sequence[str] | None = None,
        mtu: int | None = None,
        accept_ra: bool | None = None,
        bond_mode: BondMode | None = None,
        bond_miimon: int | None = None,
        bond_downdelay: int | None = None,
        bond_updelay: int | None = None,
        bond_lacp_rate: str | None = None,
        bond_xmit_hash_policy: XmitHashPolicy | None = None,
        bond_num_grat_arp: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Interface:
        """Creates a bond from several interfaces. Requires an administrator.

        Args:
            mac_address: The MAC address of the bond. Default: the MAC address of its first member.
            vlan: The MAAS ID of the VLAN. Default: the VLAN of the members, which must all be on the same VLAN.
            tags: The tags of the bond.
            mtu: The bond's MTU, in bytes.
            accept_ra: Whether to accept IPv6 router advertisements.
            bond_mode: The Linux bonding mode of the bond.
            bond_miimon: How often the bond checks the links of its members, in milliseconds. Default: 100.
            bond_downdelay: The delay before a bond member is disabled after its link fails, in milliseconds.
            bond_updelay: The delay before a bond member is enabled after its link recovers, in milliseconds.
            bond_lacp_rate: The LACP packet rate: `slow` (every 30 seconds) or `fast` (every second, the default).
            bond_xmit_hash_policy: The transmit hash policy, which selects the bond member for a flow.
            bond_num_grat_arp: The number of gratuitous ARP messages to send after a failover. Default: 1.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the interfaces are on different VLANs, or one is already in a bond.
        """
        return self._client.invoke("Interfaces.create_bond", {
            "system_id": self.system_id,
            "name": name,
            "parents": parents,
            "mac_address": mac_address,
            "vlan": vlan,
            "tags": tags,
            "mtu": mtu,
            "accept_ra": accept_ra,
            "bond_mode": bond_mode,
            "bond_miimon": bond_miimon,
            "bond_downdelay": bond_downdelay,
            "bond_updelay": bond_updelay,
            "bond_lacp_rate": bond_lacp_rate,
            "bond_xmit_hash_policy": bond_xmit_hash_policy,
            "bond_num_grat_arp": bond_num_grat_arp,
            "extra": extra,
        }, timeout)

    @checked
    def create_bridge(
        self,
        parent: int | Interface,
        *,
        name: str | None = None,
        mac_address: str | None = None,
        vlan: int | maas.Vlan | None = None,
        tags: str | Sequence[str] | None = None,
        mtu: int | None = None,
        accept_ra: bool | None = None,
        bridge_type: BridgeType | None = None,
        bridge_stp: bool | None = None,
        bridge_fd: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Interface:
        """Creates a bridge on an interface. Requires an administrator.

        Args:
            name: The name of the bridge. Required by MAAS.
            mac_address: The MAC address of the bridge. Default: the MAC address of the parent interface.
            vlan: The MAAS ID of the VLAN. Default: the VLAN of the parent interface.
            tags: The tags of the bridge.
            mtu: The bridge's MTU, in bytes.
            accept_ra: Whether to accept IPv6 router advertisements.
            bridge_type: The bridge type: a standard Linux bridge or Open vSwitch.
            bridge_stp: Whether to enable the Spanning Tree Protocol (STP) on the bridge.
            bridge_fd: The bridge forward delay, in seconds. Default: 15.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such interface.
        """
        return self._client.invoke("Interfaces.create_bridge", {
            "system_id": self.system_id,
            "parent": parent,
            "name": name,
            "mac_address": mac_address,
            "vlan": vlan,
            "tags": tags,
            "mtu": mtu,
            "accept_ra": accept_ra,
            "bridge_type": bridge_type,
            "bridge_stp": bridge_stp,
            "bridge_fd": bridge_fd,
            "extra": extra,
        }, timeout)

    @checked
    def create_vlan(
        self,
        parent: int | Interface,
        vlan: int | maas.Vlan,
        *,
        tags: str | Sequence[str] | None = None,
        mtu: int | None = None,
        accept_ra: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Interface:
        """Creates a tagged VLAN interface on a parent interface. Requires an administrator.

        Args:
            tags: The tags of the VLAN interface.
            mtu: The VLAN interface's MTU, in bytes.
            accept_ra: Whether to accept IPv6 router advertisements.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the VLAN is untagged or the VLAN interface already exists.
        """
        return self._client.invoke("Interfaces.create_vlan", {
            "system_id": self.system_id,
            "parent": parent,
            "vlan": vlan,
            "tags": tags,
            "mtu": mtu,
            "accept_ra": accept_ra,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        interface: int | str | Interface,
        *,
        name: str | None = None,
        mac_address: str | None = None,
        vlan: int | maas.Vlan | None = KEEP,
        tags: str | Sequence[str] | None = KEEP,
        mtu: int | None = KEEP,
        accept_ra: bool | None = None,
        parents: int | Interface | Sequence[int | Interface] | None = None,
        parent: int | Interface | None = None,
        bond_mode: BondMode | None = None,
        bond_miimon: int | None = None,
        bond_downdelay: int | None = None,
        bond_updelay: int | None = None,
        bond_lacp_rate: str | None = None,
        bond_xmit_hash_policy: XmitHashPolicy | None = None,
        bond_num_grat_arp: int | None = None,
        bridge_type: BridgeType | None = None,
        bridge_stp: bool | None = None,
        bridge_fd: int | None = None,
        enabled: bool | None = None,
        numa_node: int | None = None,
        link_connected: bool | None = None,
        interface_speed: int | None = None,
        link_speed: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Interface:
        """Updates an interface. Requires the owner or an administrator.

        Args:
            name: The new name of the interface.
            mac_address: The MAC address of the interface.
            vlan: The MAAS ID of the VLAN. Clear it to disconnect the interface. `None` clears it.
            tags: The tags of the interface. `None` clears it.
            mtu: The interface's MTU, in bytes. `None` clears it.
            accept_ra: Whether to accept IPv6 router advertisements.
            parents: The IDs of a bond's member interfaces. In MAAS 3.8 or newer, this can also be the parent of a
                bridge.
            parent: The ID of the parent interface of a bridge or VLAN interface.
            bond_mode: The Linux bonding mode of the bond.
            bond_miimon: The link monitoring interval of a bond, in milliseconds.
            bond_downdelay: The delay before a bond member is disabled after its link fails, in milliseconds.
            bond_updelay: The delay before a bond member is enabled after its link recovers, in milliseconds.
            bond_lacp_rate: The LACP packet rate: `slow` or `fast`.
            bond_xmit_hash_policy: The transmit hash policy, which selects the bond member for a flow.
            bond_num_grat_arp: The number of gratuitous ARP messages that a bond sends after a failover.
            bridge_type: The bridge type: a standard Linux bridge or Open vSwitch.
            bridge_stp: Whether to enable the Spanning Tree Protocol (STP) on a bridge.
            bridge_fd: A bridge's forward delay, in seconds.
            enabled: Whether a physical interface is enabled.
            numa_node: The index of the NUMA node that a physical interface is attached to.
            link_connected: Whether the NIC has a link (a cable is connected).
            interface_speed: The maximum speed of the NIC, in Mbit/s.
            link_speed: The negotiated link speed, in Mbit/s.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such interface. `InvalidInputError` if MAAS would ignore a change. On a
                Deployed machine, only the name, MAC address, link state and speeds can change. On a controller, only
                the VLAN, link state and speeds can change.
        """
        return self._client.invoke("Interfaces.update", {
            "system_id": self.system_id,
            "interface": interface,
            "name": name,
            "mac_address": mac_address,
            "vlan": vlan,
            "tags": tags,
            "mtu": mtu,
            "accept_ra": accept_ra,
            "parents": parents,
            "parent": parent,
            "bond_mode": bond_mode,
            "bond_miimon": bond_miimon,
            "bond_downdelay": bond_downdelay,
            "bond_updelay": bond_updelay,
            "bond_lacp_rate": bond_lacp_rate,
            "bond_xmit_hash_policy": bond_xmit_hash_policy,
            "bond_num_grat_arp": bond_num_grat_arp,
            "bridge_type": bridge_type,
            "bridge_stp": bridge_stp,
            "bridge_fd": bridge_fd,
            "enabled": enabled,
            "numa_node": numa_node,
            "link_connected": link_connected,
            "interface_speed": interface_speed,
            "link_speed": link_speed,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, interface: int | str | Interface, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes an interface. Returns whether it existed. Requires the owner or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such interface.
        """
        return self._client.invoke("Interfaces.delete", {"system_id": self.system_id, "interface": interface}, timeout)

    @checked
    def link_subnet(
        self,
        interface: int | str | Interface,
        mode: LinkMode,
        *,
        subnet: int | maas.Subnet | None = None,
        ip_address: str | None = None,
        force: bool | None = None,
        default_gateway: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Interface:
        """Links an interface to a subnet. Requires the owner or an administrator.

        Args:
            subnet: The ID of the subnet to link the interface to.
            ip_address: The IP address, for `LinkMode.Static`. Default: a free address in the subnet.
            force: Whether to create the link even if it conflicts with existing links on the interface.
            default_gateway: Whether to use the subnet's gateway as the machine's default gateway.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if the IP address is in use. `BadRequestError` if it is outside the subnet.
        """
        return self._client.invoke("Interfaces.link_subnet", {
            "system_id": self.system_id,
            "interface": interface,
            "mode": mode,
            "subnet": subnet,
            "ip_address": ip_address,
            "force": force,
            "default_gateway": default_gateway,
            "extra": extra,
        }, timeout)

    @checked
    def unlink_subnet(
        self,
        interface: int | str | Interface,
        link: int | Link,
        *,
        timeout: float | timedelta | None = None,
    ) -> Interface:
        """Removes a subnet link from an interface. Identify the link by its ID. Requires the owner or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the interface has no such link.
        """
        return self._client.invoke("Interfaces.unlink_subnet", {
            "system_id": self.system_id,
            "interface": interface,
            "link": link,
        }, timeout)

    @checked
    def disconnect(self, interface: int | str | Interface, *, timeout: float | timedelta | None = None) -> Interface:
        """Disconnects an interface from its VLAN. Also removes all of its subnet links. Requires the owner or an
        administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such interface.
        """
        return self._client.invoke("Interfaces.disconnect", {
            "system_id": self.system_id,
            "interface": interface,
        }, timeout)

    @checked
    def set_default_gateway(
        self,
        interface: int | str | Interface,
        link: int | Link | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Interface:
        """Sets the machine's default gateway to the gateway of an interface's subnet. Pass `link` if the interface has
        several links. Requires the owner or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the subnet has no gateway.
        """
        return self._client.invoke("Interfaces.set_default_gateway", {
            "system_id": self.system_id,
            "interface": interface,
            "link": link,
        }, timeout)

    @checked
    def add_tag(
        self,
        interface: int | str | Interface,
        tag: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> Interface:
        """Adds a tag to an interface. Interface constraints can match the tag during allocation. Requires the owner or
        an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such interface.
        """
        return self._client.invoke("Interfaces.add_tag", {
            "system_id": self.system_id,
            "interface": interface,
            "tag": tag,
        }, timeout)

    @checked
    def remove_tag(
        self,
        interface: int | str | Interface,
        tag: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> Interface:
        """Removes a tag from an interface. Requires the owner or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such interface.
        """
        return self._client.invoke("Interfaces.remove_tag", {
            "system_id": self.system_id,
            "interface": interface,
            "tag": tag,
        }, timeout)


class AsyncInterfaces(Handle):
    """Manages the network interfaces of a node. Identify an interface by ID or name.

    Admins can change a machine's interfaces while it is New, Ready, Allocated, Broken or Failed testing. The owner of a
    device can also change that device's interfaces.
    """

    __slots__ = ()

    _definition = "Interfaces"

    @property
    def system_id(self) -> str:
        """The identifier of the `Machine`."""
        return self._keys["system_id"]

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[Interface]:
        """Lists all interfaces of the node.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such interface.
        """
        return await self._client.invoke("Interfaces.list", {"system_id": self.system_id}, timeout)

    @checked
    async def get(self, interface: int | str | Interface, *, timeout: float | timedelta | None = None) -> Interface:
        """Gets an interface.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such interface.
        """
        return await self._client.invoke("Interfaces.get", {
            "system_id": self.system_id,
            "interface": interface,
        }, timeout)

    @checked
    async def create_physical(
        self,
        mac_address: str,
        *,
        name: str | None = None,
        vlan: int | maas.Vlan | None = None,
        tags: str | Sequence[str] | None = None,
        mtu: int | None = None,
        accept_ra: bool | None = None,
        enabled: bool | None = None,
        numa_node: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Interface:
        """Adds a physical interface that commissioning did not detect. Requires an administrator.

        Args:
            name: The interface name. Default: `eth` followed by a number.
            vlan: The MAAS ID of the VLAN. If omitted, the interface is disconnected.
            tags: The tags of the interface.
            mtu: The interface's MTU, in bytes.
            accept_ra: Whether to accept IPv6 router advertisements.
            enabled: Whether the interface is enabled. Default: true.
            numa_node: The index of the NUMA node that the interface is attached to.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if another interface has this MAC address.
        """
        return await self._client.invoke("Interfaces.create_physical", {
            "system_id": self.system_id,
            "mac_address": mac_address,
            "name": name,
            "vlan": vlan,
            "tags": tags,
            "mtu": mtu,
            "accept_ra": accept_ra,
            "enabled": enabled,
            "numa_node": numa_node,
            "extra": extra,
        }, timeout)

    @checked
    async def create_bond(
        self,
        name: str,
        parents: int | Interface | Sequence[int | Interface],
        *,
        mac_address: str | None = None,
        vlan: int | maas.Vlan | None = None,
        tags: str | Sequence[str] | None = None,
        mtu: int | None = None,
        accept_ra: bool | None = None,
        bond_mode: BondMode | None = None,
        bond_miimon: int | None = None,
        bond_downdelay: int | None = None,
        bond_updelay: int | None = None,
        bond_lacp_rate: str | None = None,
        bond_xmit_hash_policy: XmitHashPolicy | None = None,
        bond_num_grat_arp: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Interface:
        """Creates a bond from several interfaces. Requires an administrator.

        Args:
            mac_address: The MAC address of the bond. Default: the MAC address of its first member.
            vlan: The MAAS ID of the VLAN. Default: the VLAN of the members, which must all be on the same VLAN.
            tags: The tags of the bond.
            mtu: The bond's MTU, in bytes.
            accept_ra: Whether to accept IPv6 router advertisements.
            bond_mode: The Linux bonding mode of the bond.
            bond_miimon: How often the bond checks the links of its members, in milliseconds. Default: 100.
            bond_downdelay: The delay before a bond member is disabled after its link fails, in milliseconds.
            bond_updelay: The delay before a bond member is enabled after its link recovers, in milliseconds.
            bond_lacp_rate: The LACP packet rate: `slow` (every 30 seconds) or `fast` (every second, the default).
            bond_xmit_hash_policy: The transmit hash policy, which selects the bond member for a flow.
            bond_num_grat_arp: The number of gratuitous ARP messages to send after a failover. Default: 1.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the interfaces are on different VLANs, or one is already in a bond.
        """
        return await self._client.invoke("Interfaces.create_bond", {
            "system_id": self.system_id,
            "name": name,
            "parents": parents,
            "mac_address": mac_address,
            "vlan": vlan,
            "tags": tags,
            "mtu": mtu,
            "accept_ra": accept_ra,
            "bond_mode": bond_mode,
            "bond_miimon": bond_miimon,
            "bond_downdelay": bond_downdelay,
            "bond_updelay": bond_updelay,
            "bond_lacp_rate": bond_lacp_rate,
            "bond_xmit_hash_policy": bond_xmit_hash_policy,
            "bond_num_grat_arp": bond_num_grat_arp,
            "extra": extra,
        }, timeout)

    @checked
    async def create_bridge(
        self,
        parent: int | Interface,
        *,
        name: str | None = None,
        mac_address: str | None = None,
        vlan: int | maas.Vlan | None = None,
        tags: str | Sequence[str] | None = None,
        mtu: int | None = None,
        accept_ra: bool | None = None,
        bridge_type: BridgeType | None = None,
        bridge_stp: bool | None = None,
        bridge_fd: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Interface:
        """Creates a bridge on an interface. Requires an administrator.

        Args:
            name: The name of the bridge. Required by MAAS.
            mac_address: The MAC address of the bridge. Default: the MAC address of the parent interface.
            vlan: The MAAS ID of the VLAN. Default: the VLAN of the parent interface.
            tags: The tags of the bridge.
            mtu: The bridge's MTU, in bytes.
            accept_ra: Whether to accept IPv6 router advertisements.
            bridge_type: The bridge type: a standard Linux bridge or Open vSwitch.
            bridge_stp: Whether to enable the Spanning Tree Protocol (STP) on the bridge.
            bridge_fd: The bridge forward delay, in seconds. Default: 15.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such interface.
        """
        return await self._client.invoke("Interfaces.create_bridge", {
            "system_id": self.system_id,
            "parent": parent,
            "name": name,
            "mac_address": mac_address,
            "vlan": vlan,
            "tags": tags,
            "mtu": mtu,
            "accept_ra": accept_ra,
            "bridge_type": bridge_type,
            "bridge_stp": bridge_stp,
            "bridge_fd": bridge_fd,
            "extra": extra,
        }, timeout)

    @checked
    async def create_vlan(
        self,
        parent: int | Interface,
        vlan: int | maas.Vlan,
        *,
        tags: str | Sequence[str] | None = None,
        mtu: int | None = None,
        accept_ra: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Interface:
        """Creates a tagged VLAN interface on a parent interface. Requires an administrator.

        Args:
            tags: The tags of the VLAN interface.
            mtu: The VLAN interface's MTU, in bytes.
            accept_ra: Whether to accept IPv6 router advertisements.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the VLAN is untagged or the VLAN interface already exists.
        """
        return await self._client.invoke("Interfaces.create_vlan", {
            "system_id": self.system_id,
            "parent": parent,
            "vlan": vlan,
            "tags": tags,
            "mtu": mtu,
            "accept_ra": accept_ra,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        interface: int | str | Interface,
        *,
        name: str | None = None,
        mac_address: str | None = None,
        vlan: int | maas.Vlan | None = KEEP,
        tags: str | Sequence[str] | None = KEEP,
        mtu: int | None = KEEP,
        accept_ra: bool | None = None,
        parents: int | Interface | Sequence[int | Interface] | None = None,
        parent: int | Interface | None = None,
        bond_mode: BondMode | None = None,
        bond_miimon: int | None = None,
        bond_downdelay: int | None = None,
        bond_updelay: int | None = None,
        bond_lacp_rate: str | None = None,
        bond_xmit_hash_policy: XmitHashPolicy | None = None,
        bond_num_grat_arp: int | None = None,
        bridge_type: BridgeType | None = None,
        bridge_stp: bool | None = None,
        bridge_fd: int | None = None,
        enabled: bool | None = None,
        numa_node: int | None = None,
        link_connected: bool | None = None,
        interface_speed: int | None = None,
        link_speed: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Interface:
        """Updates an interface. Requires the owner or an administrator.

        Args:
            name: The new name of the interface.
            mac_address: The MAC address of the interface.
            vlan: The MAAS ID of the VLAN. Clear it to disconnect the interface. `None` clears it.
            tags: The tags of the interface. `None` clears it.
            mtu: The interface's MTU, in bytes. `None` clears it.
            accept_ra: Whether to accept IPv6 router advertisements.
            parents: The IDs of a bond's member interfaces. In MAAS 3.8 or newer, this can also be the parent of a
                bridge.
            parent: The ID of the parent interface of a bridge or VLAN interface.
            bond_mode: The Linux bonding mode of the bond.
            bond_miimon: The link monitoring interval of a bond, in milliseconds.
            bond_downdelay: The delay before a bond member is disabled after its link fails, in milliseconds.
            bond_updelay: The delay before a bond member is enabled after its link recovers, in milliseconds.
            bond_lacp_rate: The LACP packet rate: `slow` or `fast`.
            bond_xmit_hash_policy: The transmit hash policy, which selects the bond member for a flow.
            bond_num_grat_arp: The number of gratuitous ARP messages that a bond sends after a failover.
            bridge_type: The bridge type: a standard Linux bridge or Open vSwitch.
            bridge_stp: Whether to enable the Spanning Tree Protocol (STP) on a bridge.
            bridge_fd: A bridge's forward delay, in seconds.
            enabled: Whether a physical interface is enabled.
            numa_node: The index of the NUMA node that a physical interface is attached to.
            link_connected: Whether the NIC has a link (a cable is connected).
            interface_speed: The maximum speed of the NIC, in Mbit/s.
            link_speed: The negotiated link speed, in Mbit/s.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such interface. `InvalidInputError` if MAAS would ignore a change. On a
                Deployed machine, only the name, MAC address, link state and speeds can change. On a controller, only
                the VLAN, link state and speeds can change.
        """
        return await self._client.invoke("Interfaces.update", {
            "system_id": self.system_id,
            "interface": interface,
            "name": name,
            "mac_address": mac_address,
            "vlan": vlan,
            "tags": tags,
            "mtu": mtu,
            "accept_ra": accept_ra,
            "parents": parents,
            "parent": parent,
            "bond_mode": bond_mode,
            "bond_miimon": bond_miimon,
            "bond_downdelay": bond_downdelay,
            "bond_updelay": bond_updelay,
            "bond_lacp_rate": bond_lacp_rate,
            "bond_xmit_hash_policy": bond_xmit_hash_policy,
            "bond_num_grat_arp": bond_num_grat_arp,
            "bridge_type": bridge_type,
            "bridge_stp": bridge_stp,
            "bridge_fd": bridge_fd,
            "enabled": enabled,
            "numa_node": numa_node,
            "link_connected": link_connected,
            "interface_speed": interface_speed,
            "link_speed": link_speed,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, interface: int | str | Interface, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes an interface. Returns whether it existed. Requires the owner or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such interface.
        """
        return await self._client.invoke("Interfaces.delete", {
            "system_id": self.system_id,
            "interface": interface,
        }, timeout)

    @checked
    async def link_subnet(
        self,
        interface: int | str | Interface,
        mode: LinkMode,
        *,
        subnet: int | maas.Subnet | None = None,
        ip_address: str | None = None,
        force: bool | None = None,
        default_gateway: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Interface:
        """Links an interface to a subnet. Requires the owner or an administrator.

        Args:
            subnet: The ID of the subnet to link the interface to.
            ip_address: The IP address, for `LinkMode.Static`. Default: a free address in the subnet.
            force: Whether to create the link even if it conflicts with existing links on the interface.
            default_gateway: Whether to use the subnet's gateway as the machine's default gateway.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if the IP address is in use. `BadRequestError` if it is outside the subnet.
        """
        return await self._client.invoke("Interfaces.link_subnet", {
            "system_id": self.system_id,
            "interface": interface,
            "mode": mode,
            "subnet": subnet,
            "ip_address": ip_address,
            "force": force,
            "default_gateway": default_gateway,
            "extra": extra,
        }, timeout)

    @checked
    async def unlink_subnet(
        self,
        interface: int | str | Interface,
        link: int | Link,
        *,
        timeout: float | timedelta | None = None,
    ) -> Interface:
        """Removes a subnet link from an interface. Identify the link by its ID. Requires the owner or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the interface has no such link.
        """
        return await self._client.invoke("Interfaces.unlink_subnet", {
            "system_id": self.system_id,
            "interface": interface,
            "link": link,
        }, timeout)

    @checked
    async def disconnect(
        self,
        interface: int | str | Interface,
        *,
        timeout: float | timedelta | None = None,
    ) -> Interface:
        """Disconnects an interface from its VLAN. Also removes all of its subnet links. Requires the owner or an
        administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such interface.
        """
        return await self._client.invoke("Interfaces.disconnect", {
            "system_id": self.system_id,
            "interface": interface,
        }, timeout)

    @checked
    async def set_default_gateway(
        self,
        interface: int | str | Interface,
        link: int | Link | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Interface:
        """Sets the machine's default gateway to the gateway of an interface's subnet. Pass `link` if the interface has
        several links. Requires the owner or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the subnet has no gateway.
        """
        return await self._client.invoke("Interfaces.set_default_gateway", {
            "system_id": self.system_id,
            "interface": interface,
            "link": link,
        }, timeout)

    @checked
    async def add_tag(
        self,
        interface: int | str | Interface,
        tag: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> Interface:
        """Adds a tag to an interface. Interface constraints can match the tag during allocation. Requires the owner or
        an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such interface.
        """
        return await self._client.invoke("Interfaces.add_tag", {
            "system_id": self.system_id,
            "interface": interface,
            "tag": tag,
        }, timeout)

    @checked
    async def remove_tag(
        self,
        interface: int | str | Interface,
        tag: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> Interface:
        """Removes a tag from an interface. Requires the owner or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such interface.
        """
        return await self._client.invoke("Interfaces.remove_tag", {
            "system_id": self.system_id,
            "interface": interface,
            "tag": tag,
        }, timeout)
