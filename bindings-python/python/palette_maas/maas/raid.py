# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any, Literal

from .. import maas
from .._calls import Handle, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


RaidLevel = Literal["raid-0", "raid-1", "raid-5", "raid-6", "raid-10"]
"""A RAID level.

A newer server may return other values.

* `raid-0`: Striping without redundancy. Requires at least 2 devices.
* `raid-1`: Mirroring. Requires at least 2 devices.
* `raid-5`: Single parity, which tolerates one failed device. Requires at least 3 devices.
* `raid-6`: Double parity, which tolerates two failed devices. Requires at least 4 devices.
* `raid-10`: Striping across mirrors. Requires at least 3 devices.
"""


class Raid(Model):
    """A software RAID."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the RAID."""
        return self._get("id")

    @property
    def system_id(self) -> str:
        """The system ID of the machine."""
        return self._get("system_id")

    @property
    def uuid(self) -> str | None:
        """The UUID of the RAID."""
        return self._get("uuid")

    @property
    def name(self) -> str:
        """The name of the RAID."""
        return self._get("name")

    @property
    def level(self) -> RaidLevel:
        """The RAID level of the array."""
        return self._get("level")

    @property
    def devices(self) -> list[maas.Partition | maas.BlockDevice]:
        """The block devices and partitions that make up the RAID."""
        return self._get("devices")

    @property
    def spare_devices(self) -> list[maas.Partition | maas.BlockDevice]:
        """The spare devices of the RAID."""
        return self._get("spare_devices")

    @property
    def size(self) -> int:
        """The size of the RAID, in bytes."""
        return self._get("size")

    @property
    def human_size(self) -> str:
        """The size of the RAID, as human-readable text."""
        return self._get("human_size")

    @property
    def virtual_device(self) -> maas.BlockDevice | None:
        """The virtual block device that the RAID provides."""
        return self._get("virtual_device")

    @property
    def incomplete(self) -> bool | None:
        """Whether MAAS returned only some of this object's fields."""
        return self._get("incomplete")

    @property
    def resource_uri(self) -> str | None:
        """The API path of the RAID."""
        return self._get("resource_uri")


class Raids(Handle):
    """Manages the software RAIDs of a node. The machine must be Ready or Allocated to change them."""

    __slots__ = ()

    _definition = "Raids"

    @property
    def system_id(self) -> str:
        """The identifier of the `Machine`."""
        return self._keys["system_id"]

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[Raid]:
        """Lists all RAIDs of the node.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such raid.
        """
        return self._client.invoke("Raids.list", {"system_id": self.system_id}, timeout)

    @checked
    def get(self, raid: int | Raid, *, timeout: float | timedelta | None = None) -> Raid:
        """Gets a RAID.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such raid.
        """
        return self._client.invoke("Raids.get", {"system_id": self.system_id, "raid": raid}, timeout)

    @checked
    def create(
        self,
        level: RaidLevel,
        *,
        name: str | None = None,
        uuid: str | None = None,
        block_devices: int | maas.BlockDevice | Sequence[int | maas.BlockDevice] | None = None,
        partitions: int | maas.Partition | Sequence[int | maas.Partition] | None = None,
        spare_devices: int | maas.BlockDevice | Sequence[int | maas.BlockDevice] | None = None,
        spare_partitions: int | maas.Partition | Sequence[int | maas.Partition] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Raid:
        """Creates a RAID from block devices and partitions. You can then format and mount its `virtual_device` like a
        disk. Requires an administrator.

        Args:
            name: The name of the RAID. Required when you create one.
            uuid: The UUID of the RAID. Default: a generated UUID.
            block_devices: The IDs of the block devices to include in the RAID.
            partitions: The IDs of the partitions to include in the RAID.
            spare_devices: The IDs of the block devices to use as spares.
            spare_partitions: The IDs of the partitions to use as spares.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if there are too few devices or one is already in use.
        """
        return self._client.invoke("Raids.create", {
            "system_id": self.system_id,
            "level": level,
            "name": name,
            "uuid": uuid,
            "block_devices": block_devices,
            "partitions": partitions,
            "spare_devices": spare_devices,
            "spare_partitions": spare_partitions,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        raid: int | Raid,
        *,
        name: str | None = None,
        uuid: str | None = None,
        add_block_devices: int | maas.BlockDevice | Sequence[int | maas.BlockDevice] | None = None,
        remove_block_devices: int | maas.BlockDevice | Sequence[int | maas.BlockDevice] | None = None,
        add_spare_devices: int | maas.BlockDevice | Sequence[int | maas.BlockDevice] | None = None,
        remove_spare_devices: int | maas.BlockDevice | Sequence[int | maas.BlockDevice] | None = None,
        add_partitions: int | maas.Partition | Sequence[int | maas.Partition] | None = None,
        remove_partitions: int | maas.Partition | Sequence[int | maas.Partition] | None = None,
        add_spare_partitions: int | maas.Partition | Sequence[int | maas.Partition] | None = None,
        remove_spare_partitions: int | maas.Partition | Sequence[int | maas.Partition] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Raid:
        """Updates a RAID. Requires an administrator.

        Args:
            name: The new name of the RAID.
            uuid: The UUID of the RAID.
            add_block_devices: The IDs of the block devices to add to the RAID.
            remove_block_devices: The IDs of the block devices to remove from the RAID.
            add_spare_devices: The IDs of the block devices to add as spares.
            remove_spare_devices: The IDs of the spare block devices to remove.
            add_partitions: The IDs of the partitions to add to the RAID.
            remove_partitions: The IDs of the partitions to remove from the RAID.
            add_spare_partitions: The IDs of the partitions to add as spares.
            remove_spare_partitions: The IDs of the spare partitions to remove from the RAID.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such raid.
        """
        return self._client.invoke("Raids.update", {
            "system_id": self.system_id,
            "raid": raid,
            "name": name,
            "uuid": uuid,
            "add_block_devices": add_block_devices,
            "remove_block_devices": remove_block_devices,
            "add_spare_devices": add_spare_devices,
            "remove_spare_devices": remove_spare_devices,
            "add_partitions": add_partitions,
            "remove_partitions": remove_partitions,
            "add_spare_partitions": add_spare_partitions,
            "remove_spare_partitions": remove_spare_partitions,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, raid: int | Raid, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a RAID. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such raid.
        """
        return self._client.invoke("Raids.delete", {"system_id": self.system_id, "raid": raid}, timeout)


class AsyncRaids(Handle):
    """Manages the software RAIDs of a node. The machine must be Ready or Allocated to change them."""

    __slots__ = ()

    _definition = "Raids"

    @property
    def system_id(self) -> str:
        """The identifier of the `Machine`."""
        return self._keys["system_id"]

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[Raid]:
        """Lists all RAIDs of the node.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such raid.
        """
        return await self._client.invoke("Raids.list", {"system_id": self.system_id}, timeout)

    @checked
    async def get(self, raid: int | Raid, *, timeout: float | timedelta | None = None) -> Raid:
        """Gets a RAID.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such raid.
        """
        return await self._client.invoke("Raids.get", {"system_id": self.system_id, "raid": raid}, timeout)

    @checked
    async def create(
        self,
        level: RaidLevel,
        *,
        name: str | None = None,
        uuid: str | None = None,
        block_devices: int | maas.BlockDevice | Sequence[int | maas.BlockDevice] | None = None,
        partitions: int | maas.Partition | Sequence[int | maas.Partition] | None = None,
        spare_devices: int | maas.BlockDevice | Sequence[int | maas.BlockDevice] | None = None,
        spare_partitions: int | maas.Partition | Sequence[int | maas.Partition] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Raid:
        """Creates a RAID from block devices and partitions. You can then format and mount its `virtual_device` like a
        disk. Requires an administrator.

        Args:
            name: The name of the RAID. Required when you create one.
            uuid: The UUID of the RAID. Default: a generated UUID.
            block_devices: The IDs of the block devices to include in the RAID.
            partitions: The IDs of the partitions to include in the RAID.
            spare_devices: The IDs of the block devices to use as spares.
            spare_partitions: The IDs of the partitions to use as spares.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if there are too few devices or one is already in use.
        """
        return await self._client.invoke("Raids.create", {
            "system_id": self.system_id,
            "level": level,
            "name": name,
            "uuid": uuid,
            "block_devices": block_devices,
            "partitions": partitions,
            "spare_devices": spare_devices,
            "spare_partitions": spare_partitions,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        raid: int | Raid,
        *,
        name: str | None = None,
        uuid: str | None = None,
        add_block_devices: int | maas.BlockDevice | Sequence[int | maas.BlockDevice] | None = None,
        remove_block_devices: int | maas.BlockDevice | Sequence[int | maas.BlockDevice] | None = None,
        add_spare_devices: int | maas.BlockDevice | Sequence[int | maas.BlockDevice] | None = None,
        remove_spare_devices: int | maas.BlockDevice | Sequence[int | maas.BlockDevice] | None = None,
        add_partitions: int | maas.Partition | Sequence[int | maas.Partition] | None = None,
        remove_partitions: int | maas.Partition | Sequence[int | maas.Partition] | None = None,
        add_spare_partitions: int | maas.Partition | Sequence[int | maas.Partition] | None = None,
        remove_spare_partitions: int | maas.Partition | Sequence[int | maas.Partition] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Raid:
        """Updates a RAID. Requires an administrator.

        Args:
            name: The new name of the RAID.
            uuid: The UUID of the RAID.
            add_block_devices: The IDs of the block devices to add to the RAID.
            remove_block_devices: The IDs of the block devices to remove from the RAID.
            add_spare_devices: The IDs of the block devices to add as spares.
            remove_spare_devices: The IDs of the spare block devices to remove.
            add_partitions: The IDs of the partitions to add to the RAID.
            remove_partitions: The IDs of the partitions to remove from the RAID.
            add_spare_partitions: The IDs of the partitions to add as spares.
            remove_spare_partitions: The IDs of the spare partitions to remove from the RAID.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such raid.
        """
        return await self._client.invoke("Raids.update", {
            "system_id": self.system_id,
            "raid": raid,
            "name": name,
            "uuid": uuid,
            "add_block_devices": add_block_devices,
            "remove_block_devices": remove_block_devices,
            "add_spare_devices": add_spare_devices,
            "remove_spare_devices": remove_spare_devices,
            "add_partitions": add_partitions,
            "remove_partitions": remove_partitions,
            "add_spare_partitions": add_spare_partitions,
            "remove_spare_partitions": remove_spare_partitions,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, raid: int | Raid, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a RAID. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such raid.
        """
        return await self._client.invoke("Raids.delete", {"system_id": self.system_id, "raid": raid}, timeout)
