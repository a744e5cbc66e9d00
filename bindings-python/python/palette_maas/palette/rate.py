# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from typing import Literal

from .. import palette
from .._model import Model, other_name


RatePeriod = Literal["hourly", "monthly", "yearly"]
"""How long a price is asked for.

A newer server may know more of them.

* `hourly`: An hour.
* `monthly`: A month.
* `yearly`: A year.
"""


class CloudInstanceType(Model):
    """A machine type of a cloud. Mirrors `v1InstanceType`."""

    __slots__ = ()

    @property
    def category(self) -> str:
        """The category."""
        return self._get("category")

    @property
    def cost(self) -> InstanceCost | None:
        """The price by operating system."""
        return self._get("cost")

    @property
    def cpu(self) -> float:
        """CPU cores."""
        return self._get("cpu")

    @property
    def gpu(self) -> float:
        """GPUs."""
        return self._get("gpu")

    @property
    def memory(self) -> float:
        """Memory, in GiB."""
        return self._get("memory")

    @property
    def non_supported_zones(self) -> list[str]:
        """The zones that lack it."""
        return self._get("non_supported_zones")

    @property
    def price(self) -> float:
        """The price per hour."""
        return self._get("price")

    @property
    def supported_architectures(self) -> list[str]:
        """The architectures."""
        return self._get("supported_architectures")

    @property
    def kind(self) -> str:
        """The kind."""
        return self._get("kind")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class CloudRate(Model):
    """What a machine costs. Mirrors `v1CloudRate`."""

    __slots__ = ()

    @property
    def compute(self) -> ComputeRate | None:
        """The machine."""
        return self._get("compute")

    @property
    def storage(self) -> list[StorageRate]:
        """Its disks."""
        return self._get("storage")

    @property
    def total(self) -> float:
        """All together, per hour."""
        return self._get("total")


class CloudResources(Model):
    """Machine and disk types with their prices. Mirrors `v1CloudResourceMetadata`."""

    __slots__ = ()

    @property
    def instance_types(self) -> dict[str, CloudInstanceType]:
        """The machine types by name."""
        return self._get("instance_types")

    @property
    def storage_types(self) -> dict[str, StorageType]:
        """The disk types by name."""
        return self._get("storage_types")


class ClusterRate(Model):
    """What a cluster costs. Mirrors `v1SpectroClusterRate`."""

    __slots__ = ()

    @property
    def node_pools(self) -> list[NodePoolRate]:
        """What each node pool costs."""
        return self._get("node_pools")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def rate(self) -> palette.CloudCost:
        """What the whole costs."""
        return self._get("rate")

    @property
    def resources(self) -> CloudResources | None:
        """The prices that were used."""
        return self._get("resources")


class ComputeRate(Model):
    """The price of a machine type. Mirrors `v1ComputeRate`."""

    __slots__ = ()

    @property
    def rate(self) -> float:
        """The price per hour."""
        return self._get("rate")

    @property
    def kind(self) -> str:
        """The kind."""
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
        """The price by operating system."""
        return self._get("prices")


class InstancePrice(Model):
    """The price of a machine type with one operating system. Mirrors `v1InstancePrice`."""

    __slots__ = ()

    @property
    def on_demand(self) -> float:
        """The price on demand, per hour."""
        return self._get("on_demand")

    @property
    def os(self) -> str:
        """The operating system."""
        return self._get("os")

    @property
    def spot(self) -> float:
        """The price on the spot market, per hour."""
        return self._get("spot")


class NodePoolRate(Model):
    """What a node pool costs. Mirrors `v1MachinePoolRate`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def nodes(self) -> int:
        """The number of nodes."""
        return self._get("nodes")

    @property
    def rate(self) -> CloudRate | None:
        """What one node costs."""
        return self._get("rate")


class StorageCost(Model):
    """The price of a disk type. Mirrors `v1StorageCost`."""

    __slots__ = ()

    @property
    def discounted_usage(self) -> str:
        """What is free."""
        return self._get("discounted_usage")

    @property
    def prices(self) -> list[StoragePrice]:
        """The price by the amount."""
        return self._get("prices")


class StoragePrice(Model):
    """The price of a disk type up to an amount. Mirrors `v1StoragePrice`."""

    __slots__ = ()

    @property
    def limit(self) -> str:
        """The amount up to which it holds."""
        return self._get("limit")

    @property
    def price(self) -> str:
        """The price."""
        return self._get("price")


class StorageRate(Model):
    """The price of a disk type. Mirrors `v1StorageRate`."""

    __slots__ = ()

    @property
    def iops(self) -> float:
        """Operations per second."""
        return self._get("iops")

    @property
    def rate(self) -> float:
        """The price per hour."""
        return self._get("rate")

    @property
    def size_gb(self) -> float:
        """The size, in GB."""
        return self._get("size_gb")

    @property
    def throughput(self) -> float:
        """The throughput."""
        return self._get("throughput")

    @property
    def kind(self) -> str:
        """The kind."""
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
        """The cost."""
        return self._get("cost")

    @property
    def iops_cost(self) -> StorageCost | None:
        """The cost of operations."""
        return self._get("iops_cost")

    @property
    def kind(self) -> str:
        """The kind of resource."""
        return self._get("kind")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def throughput_cost(self) -> StorageCost | None:
        """The cost of throughput."""
        return self._get("throughput_cost")
