# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from .. import maas
from .._calls import Handle, checked
from .._model import Model, other_name
from .._native import List


class Partition(Model):
    """A partition of a block device."""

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
    def device_id(self) -> int:
        """The block device's number."""
        return self._get("device_id")

    @property
    def kind(self) -> str:
        """Always `partition`."""
        return self._get("kind")

    @property
    def uuid(self) -> str | None:
        """The UUID."""
        return self._get("uuid")

    @property
    def path(self) -> str:
        """The path under `/dev`."""
        return self._get("path")

    @property
    def size(self) -> int:
        """The size, in bytes."""
        return self._get("size")

    @property
    def bootable(self) -> bool:
        """Whether it carries the boot flag."""
        return self._get("bootable")

    @property
    def filesystem(self) -> maas.Filesystem | None:
        """The filesystem on it."""
        return self._get("filesystem")

    @property
    def used_for(self) -> str:
        """What it is used for, in words."""
        return self._get("used_for")

    @property
    def tags(self) -> list[str]:
        """Tags."""
        return self._get("tags")

    @property
    def unchanged(self) -> bool:
        """Whether a call that changes it found it as asked, so that nothing was done."""
        return self._get("unchanged")

    @property
    def resource_uri(self) -> str:
        """Its path on the server; without a slash at the end."""
        return self._get("resource_uri")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class Partitions(Handle):
    """The partitions of a block device. They can be changed while the machine is Ready or Allocated."""

    __slots__ = ()

    _definition = "Partitions"

    @property
    def system_id(self) -> str:
        """The key of the `Machine`."""
        return self._keys["system_id"]

    @property
    def device(self) -> str:
        """The key of the `BlockDevice`."""
        return self._keys["device"]

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[Partition]:
        """All partitions of the device.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such device.
        """
        return self._client.invoke("Partitions.list", {"system_id": self.system_id, "device": self.device}, timeout)

    @checked
    def get(self, partition: int | Partition, *, timeout: float | timedelta | None = None) -> Partition:
        """One partition.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return self._client.invoke("Partitions.get", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
        }, timeout)

    @checked
    def create(
        self,
        *,
        size: int | None = None,
        uuid: str | None = None,
        bootable: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Partition:
        """Adds a partition. Needs an administrator.

        Args:
            size: The size, in bytes. Default: all that is left of the device.
            uuid: The UUID. Default: a new one.
            bootable: Whether it carries the boot flag.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if there is not so much room.
        """
        return self._client.invoke("Partitions.create", {
            "system_id": self.system_id,
            "device": self.device,
            "size": size,
            "uuid": uuid,
            "bootable": bootable,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, partition: int | Partition, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a partition. Answers whether there was one. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return self._client.invoke("Partitions.delete", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
        }, timeout)

    @checked
    def add_tag(self, partition: int | Partition, tag: str, *, timeout: float | timedelta | None = None) -> Partition:
        """Adds a tag. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return self._client.invoke("Partitions.add_tag", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
            "tag": tag,
        }, timeout)

    @checked
    def remove_tag(
        self,
        partition: int | Partition,
        tag: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> Partition:
        """Removes a tag. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return self._client.invoke("Partitions.remove_tag", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
            "tag": tag,
        }, timeout)

    @checked
    def format(
        self,
        partition: int | Partition,
        fstype: str,
        *,
        uuid: str | None = None,
        label: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Partition:
        """Puts a filesystem on the partition. Needs the owner or an administrator.

        Args:
            uuid: The UUID. Default: a new one.
            label: The label.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if it is a part of something.
        """
        return self._client.invoke("Partitions.format", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
            "fstype": fstype,
            "uuid": uuid,
            "label": label,
            "extra": extra,
        }, timeout)

    @checked
    def unformat(self, partition: int | Partition, *, timeout: float | timedelta | None = None) -> Partition:
        """Removes the filesystem. A partition without one is as asked already. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return self._client.invoke("Partitions.unformat", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
        }, timeout)

    @checked
    def mount(
        self,
        partition: int | Partition,
        mount_point: str,
        mount_options: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Partition:
        """Mounts the filesystem at a path, perhaps with options of `mount`. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if there is no filesystem, or something else is mounted there.
        """
        return self._client.invoke("Partitions.mount", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
            "mount_point": mount_point,
            "mount_options": mount_options,
        }, timeout)

    @checked
    def unmount(self, partition: int | Partition, *, timeout: float | timedelta | None = None) -> Partition:
        """Unmounts the filesystem. What is not mounted is as asked already. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return self._client.invoke("Partitions.unmount", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
        }, timeout)


class AsyncPartitions(Handle):
    """The partitions of a block device. They can be changed while the machine is Ready or Allocated."""

    __slots__ = ()

    _definition = "Partitions"

    @property
    def system_id(self) -> str:
        """The key of the `Machine`."""
        return self._keys["system_id"]

    @property
    def device(self) -> str:
        """The key of the `BlockDevice`."""
        return self._keys["device"]

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[Partition]:
        """All partitions of the device.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such device.
        """
        return await self._client.invoke("Partitions.list", {
            "system_id": self.system_id,
            "device": self.device,
        }, timeout)

    @checked
    async def get(self, partition: int | Partition, *, timeout: float | timedelta | None = None) -> Partition:
        """One partition.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return await self._client.invoke("Partitions.get", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
        }, timeout)

    @checked
    async def create(
        self,
        *,
        size: int | None = None,
        uuid: str | None = None,
        bootable: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Partition:
        """Adds a partition. Needs an administrator.

        Args:
            size: The size, in bytes. Default: all that is left of the device.
            uuid: The UUID. Default: a new one.
            bootable: Whether it carries the boot flag.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if there is not so much room.
        """
        return await self._client.invoke("Partitions.create", {
            "system_id": self.system_id,
            "device": self.device,
            "size": size,
            "uuid": uuid,
            "bootable": bootable,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, partition: int | Partition, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a partition. Answers whether there was one. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return await self._client.invoke("Partitions.delete", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
        }, timeout)

    @checked
    async def add_tag(
        self,
        partition: int | Partition,
        tag: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> Partition:
        """Adds a tag. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return await self._client.invoke("Partitions.add_tag", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
            "tag": tag,
        }, timeout)

    @checked
    async def remove_tag(
        self,
        partition: int | Partition,
        tag: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> Partition:
        """Removes a tag. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return await self._client.invoke("Partitions.remove_tag", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
            "tag": tag,
        }, timeout)

    @checked
    async def format(
        self,
        partition: int | Partition,
        fstype: str,
        *,
        uuid: str | None = None,
        label: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Partition:
        """Puts a filesystem on the partition. Needs the owner or an administrator.

        Args:
            uuid: The UUID. Default: a new one.
            label: The label.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if it is a part of something.
        """
        return await self._client.invoke("Partitions.format", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
            "fstype": fstype,
            "uuid": uuid,
            "label": label,
            "extra": extra,
        }, timeout)

    @checked
    async def unformat(self, partition: int | Partition, *, timeout: float | timedelta | None = None) -> Partition:
        """Removes the filesystem. A partition without one is as asked already. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return await self._client.invoke("Partitions.unformat", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
        }, timeout)

    @checked
    async def mount(
        self,
        partition: int | Partition,
        mount_point: str,
        mount_options: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Partition:
        """Mounts the filesystem at a path, perhaps with options of `mount`. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if there is no filesystem, or something else is mounted there.
        """
        return await self._client.invoke("Partitions.mount", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
            "mount_point": mount_point,
            "mount_options": mount_options,
        }, timeout)

    @checked
    async def unmount(self, partition: int | Partition, *, timeout: float | timedelta | None = None) -> Partition:
        """Unmounts the filesystem. What is not mounted is as asked already. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return await self._client.invoke("Partitions.unmount", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
        }, timeout)
