# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any, Literal

from .. import maas
from .._calls import Handle, checked
from .._model import Model, other_name
from .._native import List


BlockDeviceType = Literal["physical", "virtual"]
"""What a block device is.

A newer server may know more of them.

* `physical`: A disk.
* `virtual`: Made of others: a logical volume, a RAID, a bcache.
"""


class BlockDevice(Model):
    """A block device of a machine."""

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
        """The name, e.g. `sda`."""
        return self._get("name")

    @property
    def kind(self) -> BlockDeviceType:
        """What it is."""
        return self._get("kind")

    @property
    def uuid(self) -> str | None:
        """The UUID, if it is virtual."""
        return self._get("uuid")

    @property
    def path(self) -> str:
        """The path under `/dev`."""
        return self._get("path")

    @property
    def id_path(self) -> str | None:
        """A lasting path under `/dev`."""
        return self._get("id_path")

    @property
    def model(self) -> str | None:
        """The disk's model."""
        return self._get("model")

    @property
    def serial(self) -> str | None:
        """The disk's serial number."""
        return self._get("serial")

    @property
    def firmware_version(self) -> str | None:
        """The disk's firmware."""
        return self._get("firmware_version")

    @property
    def size(self) -> int:
        """The size, in bytes."""
        return self._get("size")

    @property
    def block_size(self) -> int:
        """The size of a block, in bytes."""
        return self._get("block_size")

    @property
    def available_size(self) -> int:
        """What is not used yet, in bytes."""
        return self._get("available_size")

    @property
    def used_size(self) -> int:
        """What is used, in bytes."""
        return self._get("used_size")

    @property
    def used_for(self) -> str:
        """What it is used for, in words."""
        return self._get("used_for")

    @property
    def tags(self) -> list[str]:
        """Tags, e.g. `ssd`, `rotary`."""
        return self._get("tags")

    @property
    def filesystem(self) -> maas.Filesystem | None:
        """The filesystem on it, if it has no partitions."""
        return self._get("filesystem")

    @property
    def partition_table_type(self) -> str | None:
        """`MBR`, `GPT` or none."""
        return self._get("partition_table_type")

    @property
    def partitions(self) -> list[maas.Partition]:
        """The partitions."""
        return self._get("partitions")

    @property
    def storage_pool(self) -> str | None:
        """The storage pool of the VM host that holds it."""
        return self._get("storage_pool")

    @property
    def numa_node(self) -> int | None:
        """The number of the NUMA node."""
        return self._get("numa_node")

    @property
    def unchanged(self) -> bool:
        """Whether a call that changes it found it as asked, so that nothing was done."""
        return self._get("unchanged")

    @property
    def resource_uri(self) -> str:
        """Its path on the server."""
        return self._get("resource_uri")

    @other_name
    def type(self) -> BlockDeviceType:
        """The same as `kind`."""
        return self.kind


class BlockDevices(Handle):
    """The block devices of a node. One is named by its number or its name. They can be changed while the machine is Ready or
    Allocated.
    """

    __slots__ = ()

    _definition = "BlockDevices"

    @property
    def system_id(self) -> str:
        """The key of the `Machine`."""
        return self._keys["system_id"]

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[BlockDevice]:
        """All block devices of the node.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return self._client.invoke("BlockDevices.list", {"system_id": self.system_id}, timeout)

    @checked
    def get(self, device: int | str | BlockDevice, *, timeout: float | timedelta | None = None) -> BlockDevice:
        """One block device.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return self._client.invoke("BlockDevices.get", {"system_id": self.system_id, "device": device}, timeout)

    @checked
    def create(
        self,
        name: str,
        size: int,
        block_size: int,
        *,
        model: str | None = None,
        serial: str | None = None,
        id_path: str | None = None,
        numa_node: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Adds a disk that commissioning did not find; sizes are in bytes. Needs an administrator.

        Args:
            model: The disk's model.
            serial: The disk's serial number.
            id_path: A lasting path under `/dev`, if there are no model and serial number.
            numa_node: The number of the NUMA node.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return self._client.invoke("BlockDevices.create", {
            "system_id": self.system_id,
            "name": name,
            "size": size,
            "block_size": block_size,
            "model": model,
            "serial": serial,
            "id_path": id_path,
            "numa_node": numa_node,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        device: int | str | BlockDevice,
        *,
        name: str | None = None,
        model: str | None = None,
        serial: str | None = None,
        id_path: str | None = None,
        size: int | None = None,
        block_size: int | None = None,
        numa_node: int | None = None,
        uuid: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Changes a block device. Needs an administrator.

        Args:
            name: A new name.
            model: The disk's model.
            serial: The disk's serial number.
            id_path: A lasting path under `/dev`.
            size: The size, in bytes.
            block_size: The size of a block, in bytes.
            numa_node: The number of the NUMA node.
            uuid: The UUID, if it is virtual.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return self._client.invoke("BlockDevices.update", {
            "system_id": self.system_id,
            "device": device,
            "name": name,
            "model": model,
            "serial": serial,
            "id_path": id_path,
            "size": size,
            "block_size": block_size,
            "numa_node": numa_node,
            "uuid": uuid,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, device: int | str | BlockDevice, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a block device. Answers whether there was one. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return self._client.invoke("BlockDevices.delete", {"system_id": self.system_id, "device": device}, timeout)

    @checked
    def add_tag(
        self,
        device: int | str | BlockDevice,
        tag: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Adds a tag, by which allocations can ask for the device. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return self._client.invoke("BlockDevices.add_tag", {
            "system_id": self.system_id,
            "device": device,
            "tag": tag,
        }, timeout)

    @checked
    def remove_tag(
        self,
        device: int | str | BlockDevice,
        tag: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Removes a tag. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return self._client.invoke("BlockDevices.remove_tag", {
            "system_id": self.system_id,
            "device": device,
            "tag": tag,
        }, timeout)

    @checked
    def format(
        self,
        device: int | str | BlockDevice,
        fstype: str,
        *,
        uuid: str | None = None,
        label: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Puts a filesystem on the whole device. Needs the owner or an administrator.

        Args:
            uuid: The UUID. Default: a new one.
            label: The label.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if it has partitions or is a part of something.
        """
        return self._client.invoke("BlockDevices.format", {
            "system_id": self.system_id,
            "device": device,
            "fstype": fstype,
            "uuid": uuid,
            "label": label,
            "extra": extra,
        }, timeout)

    @checked
    def unformat(self, device: int | str | BlockDevice, *, timeout: float | timedelta | None = None) -> BlockDevice:
        """Removes the filesystem. A device without one is as asked already. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return self._client.invoke("BlockDevices.unformat", {"system_id": self.system_id, "device": device}, timeout)

    @checked
    def mount(
        self,
        device: int | str | BlockDevice,
        mount_point: str,
        mount_options: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Mounts the filesystem at a path, perhaps with options of `mount`. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if there is no filesystem, or something else is mounted there.
        """
        return self._client.invoke("BlockDevices.mount", {
            "system_id": self.system_id,
            "device": device,
            "mount_point": mount_point,
            "mount_options": mount_options,
        }, timeout)

    @checked
    def unmount(self, device: int | str | BlockDevice, *, timeout: float | timedelta | None = None) -> BlockDevice:
        """Unmounts the filesystem. What is not mounted is as asked already. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return self._client.invoke("BlockDevices.unmount", {"system_id": self.system_id, "device": device}, timeout)

    @checked
    def set_boot_disk(self, device: int | str | BlockDevice, *, timeout: float | timedelta | None = None) -> None:
        """Lets the machine boot from this disk. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        self._client.invoke("BlockDevices.set_boot_disk", {"system_id": self.system_id, "device": device}, timeout)


class AsyncBlockDevices(Handle):
    """The block devices of a node. One is named by its number or its name. They can be changed while the machine is Ready or
    Allocated.
    """

    __slots__ = ()

    _definition = "BlockDevices"

    @property
    def system_id(self) -> str:
        """The key of the `Machine`."""
        return self._keys["system_id"]

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[BlockDevice]:
        """All block devices of the node.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return await self._client.invoke("BlockDevices.list", {"system_id": self.system_id}, timeout)

    @checked
    async def get(self, device: int | str | BlockDevice, *, timeout: float | timedelta | None = None) -> BlockDevice:
        """One block device.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return await self._client.invoke("BlockDevices.get", {"system_id": self.system_id, "device": device}, timeout)

    @checked
    async def create(
        self,
        name: str,
        size: int,
        block_size: int,
        *,
        model: str | None = None,
        serial: str | None = None,
        id_path: str | None = None,
        numa_node: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Adds a disk that commissioning did not find; sizes are in bytes. Needs an administrator.

        Args:
            model: The disk's model.
            serial: The disk's serial number.
            id_path: A lasting path under `/dev`, if there are no model and serial number.
            numa_node: The number of the NUMA node.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return await self._client.invoke("BlockDevices.create", {
            "system_id": self.system_id,
            "name": name,
            "size": size,
            "block_size": block_size,
            "model": model,
            "serial": serial,
            "id_path": id_path,
            "numa_node": numa_node,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        device: int | str | BlockDevice,
        *,
        name: str | None = None,
        model: str | None = None,
        serial: str | None = None,
        id_path: str | None = None,
        size: int | None = None,
        block_size: int | None = None,
        numa_node: int | None = None,
        uuid: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Changes a block device. Needs an administrator.

        Args:
            name: A new name.
            model: The disk's model.
            serial: The disk's serial number.
            id_path: A lasting path under `/dev`.
            size: The size, in bytes.
            block_size: The size of a block, in bytes.
            numa_node: The number of the NUMA node.
            uuid: The UUID, if it is virtual.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return await self._client.invoke("BlockDevices.update", {
            "system_id": self.system_id,
            "device": device,
            "name": name,
            "model": model,
            "serial": serial,
            "id_path": id_path,
            "size": size,
            "block_size": block_size,
            "numa_node": numa_node,
            "uuid": uuid,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, device: int | str | BlockDevice, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a block device. Answers whether there was one. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return await self._client.invoke("BlockDevices.delete", {
            "system_id": self.system_id,
            "device": device,
        }, timeout)

    @checked
    async def add_tag(
        self,
        device: int | str | BlockDevice,
        tag: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Adds a tag, by which allocations can ask for the device. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return await self._client.invoke("BlockDevices.add_tag", {
            "system_id": self.system_id,
            "device": device,
            "tag": tag,
        }, timeout)

    @checked
    async def remove_tag(
        self,
        device: int | str | BlockDevice,
        tag: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Removes a tag. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return await self._client.invoke("BlockDevices.remove_tag", {
            "system_id": self.system_id,
            "device": device,
            "tag": tag,
        }, timeout)

    @checked
    async def format(
        self,
        device: int | str | BlockDevice,
        fstype: str,
        *,
        uuid: str | None = None,
        label: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Puts a filesystem on the whole device. Needs the owner or an administrator.

        Args:
            uuid: The UUID. Default: a new one.
            label: The label.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if it has partitions or is a part of something.
        """
        return await self._client.invoke("BlockDevices.format", {
            "system_id": self.system_id,
            "device": device,
            "fstype": fstype,
            "uuid": uuid,
            "label": label,
            "extra": extra,
        }, timeout)

    @checked
    async def unformat(
        self,
        device: int | str | BlockDevice,
        *,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Removes the filesystem. A device without one is as asked already. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return await self._client.invoke("BlockDevices.unformat", {
            "system_id": self.system_id,
            "device": device,
        }, timeout)

    @checked
    async def mount(
        self,
        device: int | str | BlockDevice,
        mount_point: str,
        mount_options: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Mounts the filesystem at a path, perhaps with options of `mount`. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if there is no filesystem, or something else is mounted there.
        """
        return await self._client.invoke("BlockDevices.mount", {
            "system_id": self.system_id,
            "device": device,
            "mount_point": mount_point,
            "mount_options": mount_options,
        }, timeout)

    @checked
    async def unmount(
        self,
        device: int | str | BlockDevice,
        *,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Unmounts the filesystem. What is not mounted is as asked already. Needs the owner or an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return await self._client.invoke("BlockDevices.unmount", {
            "system_id": self.system_id,
            "device": device,
        }, timeout)

    @checked
    async def set_boot_disk(self, device: int | str | BlockDevice, *, timeout: float | timedelta | None = None) -> None:
        """Lets the machine boot from this disk. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        await self._client.invoke("BlockDevices.set_boot_disk", {
            "system_id": self.system_id,
            "device": device,
        }, timeout)
