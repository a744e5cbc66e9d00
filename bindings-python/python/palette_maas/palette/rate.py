# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from typing import Literal

from .. import palette
from .._listing import module_dir as _module_dir
from .._model import Model, other_name

__dir__ = _module_dir(__name__)


RatePeriod = Literal["hourly", "monthly", "yearly"]
"""The period that a cost estimate covers.

A newer server may return other values.

* `hourly`: Report costs per hour.
* `monthly`: Report costs per month.
* `yearly`: Report costs per year.
"""


class CloudInstanceType(Model):
    """A machine type of a cloud. Mirrors `v1InstanceType`."""

    __slots__ = ()

    @property
    def category(self) -> str:
        """The category of the machine type."""
        return self._get("category")

    @property
    def cost(self) -> InstanceCost | None:
        """The machine type's price for each operating system."""
        return self._get("cost")

    @property
    def cpu(self) -> float:
        """The number of CPU cores of the machine type."""
        return self._get("cpu")

    @property
    def gpu(self) -> float:
        """The number of GPUs of the machine type."""
        return self._get("gpu")

    @property
    def memory(self) -> float:
        """The memory of the machine type, in GiB."""
        return self._get("memory")

    @property
    def non_supported_zones(self) -> list[str]:
        """The zones in which the machine type is not available."""
        return self._get("non_supported_zones")

    @property
    def price(self) -> float:
        """The machine type's price per hour."""
        return self._get("price")

    @property
    def supported_architectures(self) -> list[str]:
        """The CPU architectures that the machine type supports."""
        return self._get("supported_architectures")

    @property
    def kind(self) -> str:
        """The name of the machine type."""
        return self._get("kind")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class CloudRate(Model):
    """The estimated cost of one machine. Mirrors `v1CloudRate`."""

    __slots__ = ()

    @property
    def compute(self) -> ComputeRate | None:
        """The compute cost of the machine."""
        return self._get("compute")

    @property
    def storage(self) -> list[StorageRate]:
        """The cost of each of the machine's disks."""
        return self._get("storage")

    @property
    def total(self) -> float:
        """The total compute and storage cost per hour."""
        return self._get("total")


class CloudResources(Model):
    """Machine and disk types with their prices. Mirrors `v1CloudResourceMetadata`."""

    __slots__ = ()

    @property
    def instance_types(self) -> dict[str, CloudInstanceType]:
        """The cloud's machine types, keyed by name."""
        return self._get("instance_types")

    @property
    def storage_types(self) -> dict[str, StorageType]:
        """The cloud's disk types, keyed by name."""
        return self._get("storage_types")


class ClusterRate(Model):
    """The estimated cost of a cluster. Mirrors `v1SpectroClusterRate`."""

    __slots__ = ()

    @property
    def node_pools(self) -> list[NodePoolRate]:
        """The estimated cost of each node pool."""
        return self._get("node_pools")

    @property
    def name(self) -> str:
        """The name of the cluster."""
        return self._get("name")

    @property
    def rate(self) -> palette.CloudCost:
        """The estimated cost of the whole cluster."""
        return self._get("rate")

    @property
    def resources(self) -> CloudResources | None:
        """The machine and disk prices that the estimate is based on."""
        return self._get("resources")


class ComputeRate(Model):
    """The price of a machine type. Mirrors `v1ComputeRate`."""

    __slots__ = ()

    @property
    def rate(self) -> float:
        """The compute price per hour."""
        return self._get("rate")

    @property
    def kind(self) -> str:
        """The machine type that the price applies to."""
        return self._get("kind")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class InstanceCost(Model):
    """The price of a machine type. Mirrors `v1InstanceCost`."""

    __slots__ = ()

    @property
    def prices(self) -> list[InstancePrice]:
        """The machine type's price for each operating system."""
        return self._get("prices")


class InstancePrice(Model):
    """The price of a machine type with one operating system. Mirrors `v1InstancePrice`."""

    __slots__ = ()

    @property
    def on_demand(self) -> float:
        """The machine type's on-demand price per hour."""
        return self._get("on_demand")

    @property
    def os(self) -> str:
        """The operating system that the price applies to."""
        return self._get("os")

    @property
    def spot(self) -> float:
        """The machine type's spot price per hour."""
        return self._get("spot")


class NodePoolRate(Model):
    """The estimated cost of a node pool. Mirrors `v1MachinePoolRate`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the node pool."""
        return self._get("name")

    @property
    def nodes(self) -> int:
        """The number of nodes in the pool."""
        return self._get("nodes")

    @property
    def rate(self) -> CloudRate | None:
        """The estimated cost of one node."""
        return self._get("rate")


class StorageCost(Model):
    """The price of a disk type. Mirrors `v1StorageCost`."""

    __slots__ = ()

    @property
    def discounted_usage(self) -> str:
        """The amount of usage that is free of charge."""
        return self._get("discounted_usage")

    @property
    def prices(self) -> list[StoragePrice]:
        """The price tiers, by amount used."""
        return self._get("prices")


class StoragePrice(Model):
    """One price tier of a disk type. Mirrors `v1StoragePrice`."""

    __slots__ = ()

    @property
    def limit(self) -> str:
        """The upper usage limit of this price tier."""
        return self._get("limit")

    @property
    def price(self) -> str:
        """The storage price in this pricing tier."""
        return self._get("price")


class StorageRate(Model):
    """The price of a disk type. Mirrors `v1StorageRate`."""

    __slots__ = ()

    @property
    def iops(self) -> float:
        """The I/O operations per second (IOPS) of the disk."""
        return self._get("iops")

    @property
    def rate(self) -> float:
        """The storage price per hour."""
        return self._get("rate")

    @property
    def size_gb(self) -> float:
        """The size of the disk, in GB."""
        return self._get("size_gb")

    @property
    def throughput(self) -> float:
        """The throughput of the disk."""
        return self._get("throughput")

    @property
    def kind(self) -> str:
        """The disk type that the price applies to."""
        return self._get("kind")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class StorageType(Model):
    """A disk type of a cloud. Mirrors `v1StorageType`."""

    __slots__ = ()

    @property
    def cost(self) -> StorageCost | None:
        """The cost of storage capacity."""
        return self._get("cost")

    @property
    def iops_cost(self) -> StorageCost | None:
        """The cost of I/O operations."""
        return self._get("iops_cost")

    @property
    def kind(self) -> str:
        """The kind of storage."""
        return self._get("kind")

    @property
    def name(self) -> str:
        """The name of the disk type."""
        return self._get("name")

    @property
    def throughput_cost(self) -> StorageCost | None:
        """The cost of disk throughput."""
        return self._get("throughput_cost")
