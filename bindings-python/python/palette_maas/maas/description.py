# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .. import maas
from .._listing import module_dir as _module_dir
from .._model import Model
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


class Applied(Model):
    """The result of applying a description to one machine."""

    __slots__ = ()

    @property
    def system_id(self) -> str:
        """The system ID of the machine."""
        return self._get("system_id")

    @property
    def hostname(self) -> str:
        """The hostname of the machine that the description was applied to."""
        return self._get("hostname")

    @property
    def steps(self) -> list[str]:
        """The steps that were run, in order. Empty if the machine was up to date."""
        return self._get("steps")

    @property
    def code(self) -> str | None:
        """The error code, if applying the description failed."""
        return self._get("code")

    @property
    def message(self) -> str | None:
        """The error message, if the operation failed for this machine."""
        return self._get("message")


class BcacheDescription(TypedDict):
    """The desired state of a bcache: a slow backing device cached by a fast device."""

    name: str
    """The name of the bcache, such as `bcache0`."""
    backing_device: str
    """The name of the backing device (the slow device)."""
    cache_device: str
    """The name of the cache device (the fast device). Several bcaches can share it."""
    cache_mode: NotRequired[maas.CacheMode]
    """The bcache write policy: `writeback`, `writethrough` or `writearound`."""
    filesystem: NotRequired[FilesystemDescription | Mapping[str, Any]]
    """The filesystem on the bcache."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class BondDescription(TypedDict):
    """The desired state of a network bond."""

    name: str
    """The name of the bond, such as `bond0`."""
    parents: NotRequired[str | Sequence[str]]
    """The names of the interfaces to bond. If omitted, an existing bond keeps its members."""
    mode: NotRequired[maas.BondMode]
    """The Linux bonding mode of the bond."""
    mtu: NotRequired[int]
    """The bond's MTU, in bytes."""
    links: NotRequired[Sequence[LinkDescription | Mapping[str, Any]]]
    """The subnet links (IP configuration) of the interface."""
    xmit_hash_policy: NotRequired[maas.XmitHashPolicy]
    """The transmit hash policy, which selects the bond member for a flow."""
    lacp_rate: NotRequired[str]
    """The LACP packet rate: `slow` or `fast`."""
    miimon: NotRequired[int]
    """How often the bond checks the links of its members, in milliseconds."""
    updelay: NotRequired[int]
    """The delay before a member is enabled after its link recovers, in milliseconds."""
    downdelay: NotRequired[int]
    """The delay before a member is disabled after its link fails, in milliseconds."""
    num_grat_arp: NotRequired[int]
    """The number of gratuitous ARP messages to send after a failover. Maximum: 255."""
    mac_address: NotRequired[str]
    """The MAC address of the bond. Default: that of a member."""
    tags: NotRequired[str | Sequence[str]]
    """The interface's complete list of tags."""
    accept_ra: NotRequired[bool]
    """Whether to accept IPv6 router advertisements."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class BridgeDescription(TypedDict):
    """The desired state of a network bridge."""

    name: str
    """The name of the bridge, such as `br0`."""
    parent: str
    """The name of the parent interface."""
    kind: NotRequired[maas.BridgeType]
    """The bridge type: a standard Linux bridge or Open vSwitch."""
    mtu: NotRequired[int]
    """The bridge's MTU, in bytes."""
    links: NotRequired[Sequence[LinkDescription | Mapping[str, Any]]]
    """The subnet links (IP configuration) of the interface."""
    stp: NotRequired[bool]
    """Whether to enable the Spanning Tree Protocol (STP)."""
    fd: NotRequired[int]
    """The forward delay, in seconds."""
    mac_address: NotRequired[str]
    """The MAC address of the bridge. Default: that of its parent."""
    tags: NotRequired[str | Sequence[str]]
    """The interface's complete list of tags."""
    accept_ra: NotRequired[bool]
    """Whether to accept IPv6 router advertisements."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class Difference(Model):
    """One difference between a machine and its description."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the setting, storage device or interface that differs."""
        return self._get("name")

    @property
    def present(self) -> str | None:
        """The current value, or `None` if the item does not exist."""
        return self._get("present")

    @property
    def wanted(self) -> str | None:
        """The desired value, or `None` if the item should be removed."""
        return self._get("wanted")

    @property
    def steps(self) -> list[str]:
        """The steps that resolve the difference, in order."""
        return self._get("steps")

    @property
    def wiped_disks(self) -> list[str]:
        """For a storage difference, the disks that the next deployment wipes the start of. This includes every disk that
        MAAS knows, even if the description omits it.
        """
        return self._get("wiped_disks")

    @property
    def found_by_name(self) -> list[str]:
        """For a storage difference, the disks that are matched only by name, each with a stable identifier to use instead.
        Disk names can change at the next commissioning.
        """
        return self._get("found_by_name")


class DiskDescription(TypedDict):
    """The desired state of a disk, and the selectors that identify it.

    With selectors such as `serial` or `min_size`, the first matching disk that no other entry uses is chosen. Without
    selectors, the disk is matched by `name`, which can change at the next commissioning. If both `partitions` and
    `filesystem` are omitted, the disk keeps its layout.
    """

    name: str
    """The name that other entries in the description use to refer to this disk."""
    identity: NotRequired[str]
    """The stable disk identity that `describe` writes. Ignored on a machine that has none of the disks identified this
    way.
    """
    model: NotRequired[str]
    """Selects a disk of this model."""
    serial: NotRequired[str]
    """Matches the disk with this serial number. Exactly one disk must have it."""
    id_path: NotRequired[str]
    """Matches the disk with this persistent path, such as `/dev/disk/by-id/wwn-0x5000c5003d66`, or with this file name
    in that directory. Exactly one disk must have it.
    """
    min_size: NotRequired[int]
    """Minimum disk size, in bytes."""
    max_size: NotRequired[int]
    """Maximum disk size, in bytes."""
    tags: NotRequired[str | Sequence[str]]
    """Tags that the disk must have, such as `ssd`. All must match."""
    boot: NotRequired[bool]
    """Whether the disk is the machine's boot disk."""
    partitions: NotRequired[Sequence[PartitionDescription | Mapping[str, Any]]]
    """The disk's partitions, in order from the first. Additional existing partitions are kept. If they cannot be kept,
    the description is rejected.
    """
    filesystem: NotRequired[FilesystemDescription | Mapping[str, Any]]
    """The filesystem on the whole disk, if it has no partitions."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class FilesystemDescription(TypedDict):
    """The desired filesystem and mount point. For an existing filesystem, omitted fields keep their values and an empty
    string clears a field.
    """

    fstype: str
    """The filesystem type, such as `ext4`, `xfs`, `fat32` or `swap`."""
    label: NotRequired[str]
    """The filesystem label."""
    mount_point: NotRequired[str]
    """The path at which to mount the filesystem."""
    mount_options: NotRequired[str]
    """The mount options, as in `/etc/fstab`."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class InterfaceDescription(TypedDict):
    """The desired state of a physical network interface, and the selectors that identify it.

    With selectors such as `mac_address`, the first matching interface that no other entry uses is chosen. Without
    selectors, the interface is matched by `name`.
    """

    name: str
    """The name that other entries in the description use to refer to this interface."""
    mac_address: NotRequired[str]
    """Selects the interface that has this MAC address."""
    min_link_speed: NotRequired[int]
    """Minimum link speed of the interface, in Mbit/s."""
    vlan: NotRequired[int | maas.Vlan]
    """The interface's VLAN. Default: the VLAN of its first subnet.

    A number is first looked up as a MAAS VLAN ID (the VLAN's `id`). If no VLAN has that ID, the number is a VID
    (802.1Q tag): of a VLAN in the interface's fabric, or else of the only VLAN in the region with that VID.
    """
    mtu: NotRequired[int]
    """The interface's MTU, in bytes."""
    links: NotRequired[Sequence[LinkDescription | Mapping[str, Any]]]
    """The complete list of the interface's subnet links. An empty list changes nothing. To remove all addresses, give
    one link with the mode `link_up`.
    """
    fabric: NotRequired[str]
    """The name of the interface's fabric. `vlan` is then a VID in this fabric. Default VID: 0, the untagged VLAN."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class LinkDescription(TypedDict):
    """The desired IP configuration of an interface on one subnet."""

    mode: maas.LinkMode
    """How the interface is assigned an IP address on the subnet."""
    subnet: NotRequired[str | maas.Subnet]
    """The ID, CIDR or name of the subnet to link the interface to."""
    ip_address: NotRequired[str]
    """The IP address to assign, if the link's mode is static."""
    default_gateway: NotRequired[bool]
    """Whether the subnet's gateway becomes the machine's default gateway for its IP family."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class PartitionDescription(TypedDict):
    """The desired state of a partition. Refer to the first partition of the disk `root` as `root-part1`."""

    size: NotRequired[int]
    """The partition size, in bytes. A file may give it as `500M`. Default: the remaining space on the disk."""
    bootable: NotRequired[bool]
    """Whether the partition has the boot flag."""
    filesystem: NotRequired[FilesystemDescription | Mapping[str, Any]]
    """The filesystem on the partition. If omitted, the existing filesystem is kept."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class Planned(Model):
    """The changes that applying a description would make to one machine."""

    __slots__ = ()

    @property
    def system_id(self) -> str:
        """The system ID of the machine."""
        return self._get("system_id")

    @property
    def hostname(self) -> str:
        """The hostname of the machine that the plan is for."""
        return self._get("hostname")

    @property
    def differences(self) -> list[Difference]:
        """The differences from the description. Empty if the machine is up to date."""
        return self._get("differences")

    @property
    def code(self) -> str | None:
        """The error code, if the description cannot be applied to this machine."""
        return self._get("code")

    @property
    def message(self) -> str | None:
        """The error message, if the description cannot be applied to this machine."""
        return self._get("message")


class RaidDescription(TypedDict):
    """The desired state of a software RAID."""

    name: str
    """The name of the RAID, such as `md0`."""
    level: maas.RaidLevel
    """The RAID level of the array."""
    devices: NotRequired[str | Sequence[str]]
    """The names of the member disks and partitions. If omitted, an existing RAID keeps its members."""
    spare_devices: NotRequired[str | Sequence[str]]
    """The names of the spare disks and partitions."""
    filesystem: NotRequired[FilesystemDescription | Mapping[str, Any]]
    """The filesystem on the RAID."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class VlanDescription(TypedDict):
    """The desired state of a tagged VLAN interface. Refer to it by the name that MAAS assigns, such as `bond0.10`."""

    parent: str
    """The name of the parent interface."""
    vlan: int | maas.Vlan
    """The VLAN to tag traffic for.

    A number is first looked up as a MAAS VLAN ID (the VLAN's `id`). If no VLAN has that ID, the number is a VID
    (802.1Q tag): of a VLAN in the interface's fabric, or else of the only VLAN in the region with that VID.
    """
    mtu: NotRequired[int]
    """The VLAN interface's MTU, in bytes."""
    links: NotRequired[Sequence[LinkDescription | Mapping[str, Any]]]
    """The subnet links (IP configuration) of the interface."""
    tags: NotRequired[str | Sequence[str]]
    """The interface's complete list of tags."""
    accept_ra: NotRequired[bool]
    """Whether to accept IPv6 router advertisements."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class VolumeDescription(TypedDict):
    """The desired state of an LVM logical volume. Refer to the volume `root` in the group `vg0` as `vg0-root`."""

    name: str
    """The name of the logical volume."""
    size: NotRequired[int]
    """The volume size, in bytes. A file may give it as `20G`. Default: the present size, or the remaining space in the
    volume group if the volume is new or fills the group.
    """
    filesystem: NotRequired[FilesystemDescription | Mapping[str, Any]]
    """The filesystem on the logical volume."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class VolumeGroupDescription(TypedDict):
    """The desired state of an LVM volume group."""

    name: str
    """The name of the volume group."""
    devices: NotRequired[str | Sequence[str]]
    """The names of the disks, partitions and RAIDs to use as physical volumes. If omitted, an existing group keeps them."""
    volumes: NotRequired[Sequence[VolumeDescription | Mapping[str, Any]]]
    """The logical volumes in the group."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""
