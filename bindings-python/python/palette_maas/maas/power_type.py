# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from typing import Any

from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


class PowerType(Model):
    """A power driver that MAAS uses to power nodes on and off, such as `ipmi` or `redfish`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the power type."""
        return self._get("name")

    @property
    def description(self) -> str:
        """A human-readable description of the power driver."""
        return self._get("description")

    @property
    def driver_type(self) -> str:
        """The driver type: `power`, or `pod` for a VM host driver."""
        return self._get("driver_type")

    @property
    def fields(self) -> list[PowerTypeField]:
        """The parameters that the power driver accepts."""
        return self._get("fields")

    @property
    def missing_packages(self) -> list[str]:
        """Packages that the driver needs but that are not installed on the rack controller."""
        return self._get("missing_packages")

    @property
    def chassis(self) -> bool:
        """Whether one BMC of this type controls several nodes."""
        return self._get("chassis")

    @property
    def can_probe(self) -> bool:
        """Whether the driver can discover the nodes behind a BMC."""
        return self._get("can_probe")

    @property
    def queryable(self) -> bool:
        """Whether the driver can query a node's power state."""
        return self._get("queryable")

    @property
    def defaults(self) -> dict[str, Any]:
        """The default settings for VM hosts of this type."""
        return self._get("defaults")


class PowerTypeField(Model):
    """A parameter of a power driver."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the parameter, such as `power_address`."""
        return self._get("name")

    @property
    def label(self) -> str:
        """The human-readable label of the parameter."""
        return self._get("label")

    @property
    def required(self) -> bool:
        """Whether the power type requires this parameter."""
        return self._get("required")

    @property
    def field_type(self) -> str:
        """The data type of the parameter, such as `string`, `password` or `choice`."""
        return self._get("field_type")

    @property
    def choices(self) -> list[list[str]]:
        """The allowed values, each paired with its label."""
        return self._get("choices")

    @property
    def default(self) -> Any:
        """The default value of the parameter."""
        return self._get("default")

    @property
    def scope(self) -> str:
        """Whether the parameter is shared by all nodes on a BMC (`bmc`) or is specific to one node (`node`)."""
        return self._get("scope")

    @property
    def secret(self) -> bool:
        """Whether the parameter is a secret, such as a password."""
        return self._get("secret")
