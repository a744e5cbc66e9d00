# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any, Literal

from .. import maas
from .._calls import Handle, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model
from .._native import ANY

__dir__ = _module_dir(__name__)


Bus = Literal["PCIE", "USB"]
"""The bus that a device is attached to.

A newer server may return other values.

* `PCIE`: The PCI Express bus.
* `USB`: The USB bus.
"""

BusName = Literal["PCIE", "USB", "pcie", "usb"]
"""A `Bus` as an argument: either its display name or its name in the API."""


class NodeDevice(Model):
    """A PCI or USB device in a node."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the PCI or USB device."""
        return self._get("id")

    @property
    def system_id(self) -> str:
        """The system ID of the node."""
        return self._get("system_id")

    @property
    def bus(self) -> Bus:
        """The bus that the device is attached to."""
        return self._get("bus")

    @property
    def bus_name(self) -> str:
        """The display name of the device's bus type (`bus`)."""
        return self._get("bus_name")

    @property
    def hardware_type(self) -> maas.HardwareType:
        """The hardware category of the device, such as storage, network or GPU."""
        return self._get("hardware_type")

    @property
    def hardware_type_name(self) -> str:
        """The display name of the hardware category (`hardware_type`)."""
        return self._get("hardware_type_name")

    @property
    def vendor_id(self) -> str:
        """The device's vendor ID, in hexadecimal."""
        return self._get("vendor_id")

    @property
    def product_id(self) -> str:
        """The device's product ID, in hexadecimal."""
        return self._get("product_id")

    @property
    def vendor_name(self) -> str:
        """The name of the device's vendor."""
        return self._get("vendor_name")

    @property
    def product_name(self) -> str:
        """The device's product name."""
        return self._get("product_name")

    @property
    def commissioning_driver(self) -> str:
        """The kernel driver that the device used during commissioning."""
        return self._get("commissioning_driver")

    @property
    def bus_number(self) -> int:
        """The number of the PCI or USB bus that the device is on."""
        return self._get("bus_number")

    @property
    def device_number(self) -> int:
        """The device number on the bus."""
        return self._get("device_number")

    @property
    def pci_address(self) -> str | None:
        """The device's PCI address."""
        return self._get("pci_address")

    @property
    def numa_node(self) -> int | None:
        """The index of the NUMA node that the device is attached to."""
        return self._get("numa_node")

    @property
    def physical_interface(self) -> maas.Interface | None:
        """The corresponding network interface, if the device is a NIC."""
        return self._get("physical_interface")

    @property
    def physical_blockdevice(self) -> maas.BlockDevice | None:
        """The corresponding block device, if the device is a disk."""
        return self._get("physical_blockdevice")

    @property
    def resource_uri(self) -> str:
        """The API path of the device."""
        return self._get("resource_uri")


class NodeDevices(Handle):
    """Manages the PCI and USB devices of a node. Identify a device by ID or by bus address, such as `1:0` or
    `0000:01:00.0`.
    """

    __slots__ = ()

    _definition = "NodeDevices"

    @property
    def system_id(self) -> str:
        """The identifier of the `Machine`."""
        return self._keys["system_id"]

    @checked
    def list(
        self,
        *,
        bus: BusName = ANY,
        hardware_type: maas.HardwareTypeName = ANY,
        vendor_id: str = ANY,
        product_id: str = ANY,
        vendor_name: str = ANY,
        product_name: str = ANY,
        commissioning_driver: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[NodeDevice]:
        """Lists the devices that match the filter. Requires version 3.0 or later.

        Args:
            bus: Only devices on this type of bus: PCIe or USB.
            hardware_type: Only devices in this hardware category.
            vendor_id: Only devices with this vendor ID, in hexadecimal.
            product_id: Only devices with this product ID, in hexadecimal.
            vendor_name: Only devices with this vendor name.
            product_name: Only devices with this product name.
            commissioning_driver: Only devices that used this kernel driver during commissioning.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such node device.
        """
        return self._client.invoke("NodeDevices.list", {
            "system_id": self.system_id,
            "bus": bus,
            "hardware_type": hardware_type,
            "vendor_id": vendor_id,
            "product_id": product_id,
            "vendor_name": vendor_name,
            "product_name": product_name,
            "commissioning_driver": commissioning_driver,
            "extra": extra,
        }, timeout)

    @checked
    def get(self, device: int | str | NodeDevice, *, timeout: float | timedelta | None = None) -> NodeDevice:
        """Gets a PCI or USB device of the node. Requires version 3.0 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such node device.
        """
        return self._client.invoke("NodeDevices.get", {"system_id": self.system_id, "device": device}, timeout)

    @checked
    def delete(self, device: int | str | NodeDevice, *, timeout: float | timedelta | None = None) -> bool:
        """Removes a PCI or USB device from the node's record. Returns whether it existed. Requires an administrator.
        Requires version 3.0 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such node device.
        """
        return self._client.invoke("NodeDevices.delete", {"system_id": self.system_id, "device": device}, timeout)


class AsyncNodeDevices(Handle):
    """Manages the PCI and USB devices of a node. Identify a device by ID or by bus address, such as `1:0` or
    `0000:01:00.0`.
    """

    __slots__ = ()

    _definition = "NodeDevices"

    @property
    def system_id(self) -> str:
        """The identifier of the `Machine`."""
        return self._keys["system_id"]

    @checked
    async def list(
        self,
        *,
        bus: BusName = ANY,
        hardware_type: maas.HardwareTypeName = ANY,
        vendor_id: str = ANY,
        product_id: str = ANY,
        vendor_name: str = ANY,
        product_name: str = ANY,
        commissioning_driver: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[NodeDevice]:
        """Lists the devices that match the filter. Requires version 3.0 or later.

        Args:
            bus: Only devices on this type of bus: PCIe or USB.
            hardware_type: Only devices in this hardware category.
            vendor_id: Only devices with this vendor ID, in hexadecimal.
            product_id: Only devices with this product ID, in hexadecimal.
            vendor_name: Only devices with this vendor name.
            product_name: Only devices with this product name.
            commissioning_driver: Only devices that used this kernel driver during commissioning.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such node device.
        """
        return await self._client.invoke("NodeDevices.list", {
            "system_id": self.system_id,
            "bus": bus,
            "hardware_type": hardware_type,
            "vendor_id": vendor_id,
            "product_id": product_id,
            "vendor_name": vendor_name,
            "product_name": product_name,
            "commissioning_driver": commissioning_driver,
            "extra": extra,
        }, timeout)

    @checked
    async def get(self, device: int | str | NodeDevice, *, timeout: float | timedelta | None = None) -> NodeDevice:
        """Gets a PCI or USB device of the node. Requires version 3.0 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such node device.
        """
        return await self._client.invoke("NodeDevices.get", {"system_id": self.system_id, "device": device}, timeout)

    @checked
    async def delete(self, device: int | str | NodeDevice, *, timeout: float | timedelta | None = None) -> bool:
        """Removes a PCI or USB device from the node's record. Returns whether it existed. Requires an administrator.
        Requires version 3.0 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such node device.
        """
        return await self._client.invoke("NodeDevices.delete", {"system_id": self.system_id, "device": device}, timeout)
