# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .. import maas
from .._listing import module_dir as _module_dir
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


class DiskConstraint(TypedDict):
    """A storage constraint: a disk that a machine must have to match."""

    label: NotRequired[str]
    """A label that identifies the matching disk in the allocation response."""
    min_size_gb: float
    """Minimum disk size, in GB (10⁹ bytes)."""
    tags: NotRequired[str | Sequence[str]]
    """Tags that the disk must have, such as `ssd`. All must match."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class InterfaceConstraint(TypedDict):
    """An interface constraint: a network interface that a machine must have to match."""

    label: str
    """A label that identifies the matching interface in the allocation response."""
    name: NotRequired[str]
    """The name that the interface must have, such as `eth0`."""
    space: NotRequired[str | maas.Space]
    """The name of the space that the interface must be connected to."""
    fabric: NotRequired[str | maas.Fabric]
    """The name of the fabric that the interface must be on."""
    fabric_class: NotRequired[str]
    """The class of the fabric that the interface must be on."""
    subnet: NotRequired[str | maas.Subnet]
    """The ID or CIDR of the subnet that the interface must be on."""
    subnet_cidr: NotRequired[str]
    """The CIDR of the subnet that the interface must be on, such as `10.10.0.0/24`."""
    ip: NotRequired[str]
    """An IP address that the interface must have."""
    vid: NotRequired[int]
    """The 802.1Q VLAN ID (VID) that the interface must be on."""
    mode: NotRequired[maas.LinkMode]
    """Set to `unconfigured` to match an interface with no IP address. MAAS supports no other mode here."""
    tag: NotRequired[str]
    """A tag that the interface must have."""
    min_link_speed: NotRequired[int]
    """Minimum link speed of the interface, in Mbit/s."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""
