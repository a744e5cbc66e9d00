# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import datetime
from typing import Literal

from .. import palette
from .._listing import module_dir as _module_dir
from .._model import Model, other_name

__dir__ = _module_dir(__name__)


MachineState = Literal["Pending", "Provisioning", "Provisioned", "Running", "Deleting", "Deleted", "Failed", "Unknown"]
"""The lifecycle state of a machine in Palette. Mirrors `v1CloudMachineStatus.instanceState`.

A newer server may return other values.

* `Pending`: The machine has been requested.
* `Provisioning`: The machine is being deployed.
* `Provisioned`: The machine has been deployed.
* `Running`: The machine has joined the cluster as a node.
* `Deleting`: The machine is being released.
* `Deleted`: The machine has been released.
* `Failed`: The machine has failed.
* `Unknown`: The state of the machine is unknown.
"""


class Machine(Model):
    """A machine in a node pool.

    Palette need not report the MAAS system ID. If `system_id` is absent, use the driver's `nodes`, or find the machine
    in MAAS by `spec.hostname`.

    Mirrors `v1MaasMachine`.
    """

    __slots__ = ()

    @property
    def api_version(self) -> str:
        """The API version of the resource's schema."""
        return self._get("api_version")

    @property
    def kind(self) -> str:
        """The resource kind, as reported by Palette."""
        return self._get("kind")

    @property
    def metadata(self) -> palette.Metadata:
        """The machine's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> MachineSpec:
        """The specification of the machine."""
        return self._get("spec")

    @property
    def status(self) -> MachineStatus:
        """The current status of the machine."""
        return self._get("status")

    @property
    def pool(self) -> str:
        """The name of the machine's node pool."""
        return self._get("pool")

    @other_name
    def state(self) -> MachineState | None:
        """The node's state, such as `Running`."""
        return self._get("state")

    @other_name
    def system_id(self) -> str | None:
        """The MAAS system ID, if Palette reports it. The driver's `nodes` also looks it up in MAAS."""
        return self._get("system_id")

    @other_name
    def health(self) -> str | None:
        """The health, such as `Healthy`, if Palette reports it."""
        return self._get("health")

    @other_name
    def tags(self) -> list[str]:
        """The tags, each as `key` or `key:value`."""
        return self._get("tags")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid

    @other_name
    def created_at(self) -> datetime | None:
        """The same as `metadata.creation_timestamp`."""
        return self.metadata.creation_timestamp


class MachineAddress(Model):
    """An IP address of a machine. Mirrors `v1MachineAddress`."""

    __slots__ = ()

    @property
    def address(self) -> str:
        """An IP address of the machine."""
        return self._get("address")

    @property
    def kind(self) -> str:
        """The address type: `InternalIP` or `ExternalIP`."""
        return self._get("kind")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class MachineHealth(Model):
    """A node's health. Mirrors `v1MachineHealth`."""

    __slots__ = ()

    @property
    def state(self) -> str:
        """The health state of the node, as a free-form string from Palette."""
        return self._get("state")

    @property
    def conditions(self) -> list[MachineHealthCondition]:
        """The Kubernetes conditions of the node."""
        return self._get("conditions")

    @property
    def last_heart_beat_timestamp(self) -> datetime | None:
        """When the node last sent a heartbeat."""
        return self._get("last_heart_beat_timestamp")


class MachineHealthCondition(Model):
    """A Kubernetes node condition. Mirrors `v1MachineHealthCondition`."""

    __slots__ = ()

    @property
    def kind(self) -> str:
        """The condition type, such as `DiskPressure`."""
        return self._get("kind")

    @property
    def status(self) -> str:
        """The status of the condition: `True`, `False` or `Unknown`."""
        return self._get("status")

    @property
    def reason(self) -> str:
        """A short machine-readable reason for the condition."""
        return self._get("reason")

    @property
    def message(self) -> str:
        """A human-readable message about the node's health condition."""
        return self._get("message")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class MachineNic(Model):
    """A network interface of a machine. Mirrors `v1MaasNic`."""

    __slots__ = ()

    @property
    def index(self) -> int:
        """The index of the machine's network interface."""
        return self._get("index")

    @property
    def private_ips(self) -> list[str]:
        """The private IP addresses of the interface."""
        return self._get("private_ips")

    @property
    def public_ip(self) -> str:
        """The public IP address of the interface."""
        return self._get("public_ip")


class MachineSpec(Model):
    """The hostname, zone and network interfaces of a machine. Mirrors `v1MaasMachineSpec`."""

    __slots__ = ()

    @property
    def hostname(self) -> str:
        """The MAAS hostname of the machine."""
        return self._get("hostname")

    @property
    def az(self) -> str:
        """The availability zone of the machine."""
        return self._get("az")

    @property
    def nics(self) -> list[MachineNic]:
        """The network interfaces of the machine."""
        return self._get("nics")

    @property
    def machine_metadata(self) -> palette.Metadata | None:
        """Metadata from the cloud provider, including when the machine was created."""
        return self._get("machine_metadata")


class MachineStatus(Model):
    """The status of a machine. Mirrors `v1CloudMachineStatus`."""

    __slots__ = ()

    @property
    def instance_state(self) -> MachineState | None:
        """The lifecycle state of the machine."""
        return self._get("instance_state")

    @property
    def instance_state_last_update(self) -> datetime | None:
        """When the lifecycle state last changed."""
        return self._get("instance_state_last_update")

    @property
    def ready(self) -> bool:
        """Whether the machine is ready."""
        return self._get("ready")

    @property
    def addresses(self) -> list[MachineAddress]:
        """The IP addresses of the machine."""
        return self._get("addresses")

    @property
    def health(self) -> MachineHealth | None:
        """The node's health."""
        return self._get("health")

    @property
    def maintenance_status(self) -> MaintenanceStatus | None:
        """The status of the most recent cordon or uncordon operation."""
        return self._get("maintenance_status")


class MaintenanceStatus(Model):
    """The status of a cordon or uncordon operation on a node. Mirrors `v1MachineMaintenanceStatus`."""

    __slots__ = ()

    @property
    def action(self) -> str:
        """The maintenance operation on the node: `cordon` or `uncordon`."""
        return self._get("action")

    @property
    def state(self) -> str:
        """The state of the operation: `Initiated`, `InProgress`, `Completed` or `Failed`."""
        return self._get("state")

    @property
    def message(self) -> str:
        """A human-readable message about the node's maintenance status."""
        return self._get("message")


class PoolMachines(Model):
    """The UIDs of the machines in one node pool. Mirrors `v1MachineUids`."""

    __slots__ = ()

    @property
    def uids(self) -> list[str]:
        """The UIDs of the machines in the node pool."""
        return self._get("uids")
