# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any, Literal

from .. import maas
from .._calls import Handle, checked
from .._model import Model, other_name
from .._native import KEEP, List


BondMode = Literal["active-backup", "balance-rr", "balance-xor", "broadcast", "802.3ad", "balance-tlb", "balance-alb"]
"""How a bond uses its cards.

A newer server may know more of them.

* `active-backup`: One card sends at a time; the next takes over when it fails.
* `balance-rr`: Packets go over the cards in turn.
* `balance-xor`: The ends of a connection choose the card.
* `broadcast`: Everything goes over every card.
* `802.3ad`: LACP: the switch takes part.
* `balance-tlb`: What is sent is spread by load.
* `balance-alb`: What is sent and received is spread by load.
"""


BridgeType = Literal["standard", "ovs"]
"""What makes a bridge.

A newer server may know more of them.

* `standard`: The kernel.
* `ovs`: Open vSwitch.
"""


InterfaceType = Literal["physical", "bond", "bridge", "vlan", "alias", "unknown"]
"""What an interface is.

A newer server may know more of them.

* `physical`: A network card's port.
* `bond`: Several ports as one.
* `bridge`: A bridge.
* `vlan`: A VLAN on another interface.
* `alias`: A second name of another interface.
* `unknown`: Seen on the network, not modelled.
"""


LinkMode = Literal["auto", "dhcp", "static", "link_up"]
"""How an interface gets its address on a subnet.

A newer server may know more of them.

* `auto`: A free address, given at deployment.
* `dhcp`: By DHCP.
* `static`: A fixed address.
* `link_up`: None: the interface is only brought up.
"""


XmitHashPolicy = Literal["layer2", "layer2+3", "layer3+4", "encap2+3", "encap3+4"]
"""What chooses the card for a connection in a bond.

A newer server may know more of them.

* `layer2`: The MAC addresses.
* `layer2+3`: MAC and IP addresses.
* `layer3+4`: IP addresses and ports.
* `encap2+3`: The inner MAC and IP addresses of tunnels.
* `encap3+4`: The inner IP addresses and ports of tunnels.
"""


class DiscoveredAddress(Model):
    """An address that commissioning found on an interface."""

    __slots__ = ()

    @property
    def ip_address(self) -> str | None:
        """The address."""
        return self._get("ip_address")

    @property
    def subnet(self) -> maas.Subnet | None:
        """The subnet it belongs to."""
        return self._get("subnet")


class Interface(Model):
    """A network interface of a machine."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The number."""
        return self._get("id")

    @property
    def system_id(self) -> str:
        """The machine's system id."""
        return self._get("system_id")

    @property
    def name(self) -> str:
        """The name, e.g. `eth0`."""
        return self._get("name")

    @property
    def kind(self) -> InterfaceType:
        """What it is."""
        return self._get("kind")

    @property
    def mac_address(self) -> str | None:
        """The MAC address."""
        return self._get("mac_address")

    @property
    def vlan(self) -> maas.Vlan | None:
        """The VLAN; `None` when disconnected."""
        return self._get("vlan")

    @property
    def parents(self) -> list[str]:
        """The names of the interfaces that it is made of."""
        return self._get("parents")

    @property
    def children(self) -> list[str]:
        """The names of the interfaces made of it."""
        return self._get("children")

    @property
    def tags(self) -> list[str]:
        """Tags."""
        return self._get("tags")

    @property
    def enabled(self) -> bool:
        """Whether it is in use."""
        return self._get("enabled")

    @property
    def links(self) -> list[Link]:
        """Its connections to subnets."""
        return self._get("links")

    @property
    def params(self) -> dict[str, Any]:
        """Parameters of bonds, bridges and others, e.g. `mtu`, `bond_mode`, `bridge_stp`."""
        return self._get("params")

    @property
    def discovered(self) -> list[DiscoveredAddress]:
        """The addresses that commissioning found."""
        return self._get("discovered")

    @property
    def effective_mtu(self) -> int:
        """The largest packet, in bytes."""
        return self._get("effective_mtu")

    @property
    def vendor(self) -> str | None:
        """The card's maker."""
        return self._get("vendor")

    @property
    def product(self) -> str | None:
        """The card's model."""
        return self._get("product")

    @property
    def firmware_version(self) -> str | None:
        """The card's firmware."""
        return self._get("firmware_version")

    @property
    def link_connected(self) -> bool:
        """Whether a cable is plugged in."""
        return self._get("link_connected")

    @property
    def interface_speed(self) -> int:
        """The card's speed, in Mbit/s; 0 if unknown."""
        return self._get("interface_speed")

    @property
    def link_speed(self) -> int:
        """The speed of the connection, in Mbit/s; 0 if unknown."""
        return self._get("link_speed")

    @property
    def numa_node(self) -> int | None:
        """The number of the NUMA node."""
        return self._get("numa_node")

    @property
    def sriov_max_vf(self) -> int:
        """How many virtual functions the card offers."""
        return self._get("sriov_max_vf")

    @property
    def resource_uri(self) -> str:
        """Its path on the server."""
        return self._get("resource_uri")

    @other_name
    def type(self) -> InterfaceType:
        """The same as `kind`."""
        return self.kind


class Link(Model):
    """An interface's connection to a subnet."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The number."""
        return self._get("id")

    @property
    def mode(self) -> LinkMode:
        """How the address is got."""
        return self._get("mode")

    @property
    def ip_address(self) -> str | None:
        """The address, if there is one."""
        return self._get("ip_address")

    @property
    def subnet(self) -> maas.Subnet | None:
        """The subnet, unless the interface is only brought up."""
        return self._get("subnet")


class Interfaces(Handle):
    """The interfaces of a node. One is named by its number or its name. They can be changed while the machine is New, Ready,
    Allocated, Broken or after a failed test: by administrators. Those of a device are its owner's, too.
    """

    __slots__ = ()

    _definition = "Interfaces"

    @property
    def system_id(self) -> str:
        """The key of the `Machine`."""
        return self._keys["system_id"]

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[Interface]:
        """All interfaces of the node.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such interface.
        """
        return self._client.invoke("Interfaces.list", {"system_id": self.system_id}, timeout)

    @checked
    def get(self, interface: int | str | Interface, *, timeout: float | timedelta | None = None) -> Interface:
        """One interface.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Adds a card that commissioning did not find. Needs an administrator.

        Args:
            name: The name. Default: `eth` and a number.
            vlan: The number of the VLAN; without one, it is disconnected.
            tags: Tags.
            mtu: The largest packet, in bytes.
            accept_ra: Whether it takes IPv6 router advertisements.
            enabled: Whether it is in use. Default true.
            numa_node: The number of the NUMA node.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Makes one interface of several cards. Needs an administrator.

        Args:
            mac_address: The MAC address. Default: that of the first card.
            vlan: The number of the VLAN. Default: that of the cards, which must be on the same.
            tags: Tags.
            mtu: The largest packet, in bytes.
            accept_ra: Whether it takes IPv6 router advertisements.
            bond_mode: How it uses its cards.
            bond_miimon: How often the cards are looked at, in milliseconds. Default 100.
            bond_downdelay: How long a card is waited for after it failed, in milliseconds.
            bond_updelay: How long a card is waited for after it came back, in milliseconds.
            bond_lacp_rate: How often LACP speaks: `slow` (the default, every 30 s) or `fast` (every second).
            bond_xmit_hash_policy: What chooses the card for a connection.
            bond_num_grat_arp: How often the neighbours are notified after a change. Default 1.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if they are not on the same VLAN, or one has a bond already.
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
        """Puts a bridge on an interface. Needs an administrator.

        Args:
            name: The name. MAAS refuses a bridge without one.
            mac_address: The MAC address. Default: that of the interface below.
            vlan: The number of the VLAN. Default: that of the interface below.
            tags: Tags.
            mtu: The largest packet, in bytes.
            accept_ra: Whether it takes IPv6 router advertisements.
            bridge_type: What makes it.
            bridge_stp: Whether it runs the spanning tree protocol.
            bridge_fd: The forward delay, in seconds. Default 15.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Puts a tagged VLAN on an interface. Needs an administrator.

        Args:
            tags: Tags.
            mtu: The largest packet, in bytes.
            accept_ra: Whether it takes IPv6 router advertisements.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if the VLAN is untagged, or is there already.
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
        """Changes an interface. Needs the owner or an administrator.

        Args:
            name: A new name.
            mac_address: The MAC address.
            vlan: The number of the VLAN; cleared, it is disconnected. `None` clears it.
            tags: Tags. `None` clears it.
            mtu: The largest packet, in bytes. `None` clears it.
            accept_ra: Whether it takes IPv6 router advertisements.
            parents: The numbers of a bond's cards, and from 3.8 on of what is below a bridge.
            parent: The number of the interface below a bridge or VLAN.
            bond_mode: How a bond uses its cards.
            bond_miimon: How often a bond's cards are looked at, in milliseconds.
            bond_downdelay: How long a card is waited for after it failed, in milliseconds.
            bond_updelay: How long a card is waited for after it came back, in milliseconds.
            bond_lacp_rate: How often LACP speaks: `slow` or `fast`.
            bond_xmit_hash_policy: What chooses the card for a connection.
            bond_num_grat_arp: How often the neighbours are notified after a change of a bond.
            bridge_type: What makes a bridge.
            bridge_stp: Whether a bridge runs the spanning tree protocol.
            bridge_fd: A bridge's forward delay, in seconds.
            enabled: Whether a card is in use.
            numa_node: The number of a card's NUMA node.
            link_connected: Whether a cable is plugged in.
            interface_speed: The card's speed, in Mbit/s.
            link_speed: The speed of the connection, in Mbit/s.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such interface.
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
        """Deletes an interface. Answers whether there was one. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Connects an interface to a subnet. Needs the owner or an administrator.

        Args:
            subnet: The subnet, by number.
            ip_address: The address, for `LinkMode.Static`. Default: a free one.
            force: Whether to link although other links are there that this one cannot stand beside.
            default_gateway: Whether the subnet's gateway becomes the machine's.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `AlreadyExistsError` if the address is taken, `BadRequestError` if it is not in the subnet.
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
        """Ends a connection, by the number of the link. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Ends all connections and takes the interface off its VLAN. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Makes the gateway of an interface's subnet the machine's; `link` chooses between several. Needs the owner or
        an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if there is no gateway.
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
        """Adds a tag, by which allocations can ask for the interface. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Removes a tag. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such interface.
        """
        return self._client.invoke("Interfaces.remove_tag", {
            "system_id": self.system_id,
            "interface": interface,
            "tag": tag,
        }, timeout)


class AsyncInterfaces(Handle):
    """The interfaces of a node. One is named by its number or its name. They can be changed while the machine is New, Ready,
    Allocated, Broken or after a failed test: by administrators. Those of a device are its owner's, too.
    """

    __slots__ = ()

    _definition = "Interfaces"

    @property
    def system_id(self) -> str:
        """The key of the `Machine`."""
        return self._keys["system_id"]

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[Interface]:
        """All interfaces of the node.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such interface.
        """
        return await self._client.invoke("Interfaces.list", {"system_id": self.system_id}, timeout)

    @checked
    async def get(self, interface: int | str | Interface, *, timeout: float | timedelta | None = None) -> Interface:
        """One interface.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Adds a card that commissioning did not find. Needs an administrator.

        Args:
            name: The name. Default: `eth` and a number.
            vlan: The number of the VLAN; without one, it is disconnected.
            tags: Tags.
            mtu: The largest packet, in bytes.
            accept_ra: Whether it takes IPv6 router advertisements.
            enabled: Whether it is in use. Default true.
            numa_node: The number of the NUMA node.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Makes one interface of several cards. Needs an administrator.

        Args:
            mac_address: The MAC address. Default: that of the first card.
            vlan: The number of the VLAN. Default: that of the cards, which must be on the same.
            tags: Tags.
            mtu: The largest packet, in bytes.
            accept_ra: Whether it takes IPv6 router advertisements.
            bond_mode: How it uses its cards.
            bond_miimon: How often the cards are looked at, in milliseconds. Default 100.
            bond_downdelay: How long a card is waited for after it failed, in milliseconds.
            bond_updelay: How long a card is waited for after it came back, in milliseconds.
            bond_lacp_rate: How often LACP speaks: `slow` (the default, every 30 s) or `fast` (every second).
            bond_xmit_hash_policy: What chooses the card for a connection.
            bond_num_grat_arp: How often the neighbours are notified after a change. Default 1.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if they are not on the same VLAN, or one has a bond already.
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
        """Puts a bridge on an interface. Needs an administrator.

        Args:
            name: The name. MAAS refuses a bridge without one.
            mac_address: The MAC address. Default: that of the interface below.
            vlan: The number of the VLAN. Default: that of the interface below.
            tags: Tags.
            mtu: The largest packet, in bytes.
            accept_ra: Whether it takes IPv6 router advertisements.
            bridge_type: What makes it.
            bridge_stp: Whether it runs the spanning tree protocol.
            bridge_fd: The forward delay, in seconds. Default 15.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Puts a tagged VLAN on an interface. Needs an administrator.

        Args:
            tags: Tags.
            mtu: The largest packet, in bytes.
            accept_ra: Whether it takes IPv6 router advertisements.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if the VLAN is untagged, or is there already.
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
        """Changes an interface. Needs the owner or an administrator.

        Args:
            name: A new name.
            mac_address: The MAC address.
            vlan: The number of the VLAN; cleared, it is disconnected. `None` clears it.
            tags: Tags. `None` clears it.
            mtu: The largest packet, in bytes. `None` clears it.
            accept_ra: Whether it takes IPv6 router advertisements.
            parents: The numbers of a bond's cards, and from 3.8 on of what is below a bridge.
            parent: The number of the interface below a bridge or VLAN.
            bond_mode: How a bond uses its cards.
            bond_miimon: How often a bond's cards are looked at, in milliseconds.
            bond_downdelay: How long a card is waited for after it failed, in milliseconds.
            bond_updelay: How long a card is waited for after it came back, in milliseconds.
            bond_lacp_rate: How often LACP speaks: `slow` or `fast`.
            bond_xmit_hash_policy: What chooses the card for a connection.
            bond_num_grat_arp: How often the neighbours are notified after a change of a bond.
            bridge_type: What makes a bridge.
            bridge_stp: Whether a bridge runs the spanning tree protocol.
            bridge_fd: A bridge's forward delay, in seconds.
            enabled: Whether a card is in use.
            numa_node: The number of a card's NUMA node.
            link_connected: Whether a cable is plugged in.
            interface_speed: The card's speed, in Mbit/s.
            link_speed: The speed of the connection, in Mbit/s.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such interface.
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
        """Deletes an interface. Answers whether there was one. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Connects an interface to a subnet. Needs the owner or an administrator.

        Args:
            subnet: The subnet, by number.
            ip_address: The address, for `LinkMode.Static`. Default: a free one.
            force: Whether to link although other links are there that this one cannot stand beside.
            default_gateway: Whether the subnet's gateway becomes the machine's.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `AlreadyExistsError` if the address is taken, `BadRequestError` if it is not in the subnet.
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
        """Ends a connection, by the number of the link. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Ends all connections and takes the interface off its VLAN. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Makes the gateway of an interface's subnet the machine's; `link` chooses between several. Needs the owner or
        an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if there is no gateway.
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
        """Adds a tag, by which allocations can ask for the interface. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Removes a tag. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such interface.
        """
        return await self._client.invoke("Interfaces.remove_tag", {
            "system_id": self.system_id,
            "interface": interface,
            "tag": tag,
        }, timeout)
