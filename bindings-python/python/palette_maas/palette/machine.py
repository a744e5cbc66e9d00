# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import datetime
from typing import Literal

from .. import palette
from .._model import Model, other_name


MachineState = Literal["Pending", "Provisioning", "Provisioned", "Running", "Deleting", "Deleted", "Failed", "Unknown"]
"""Where a machine is. Mirrors `v1CloudMachineStatus.instanceState`.

A newer server may know more of them.

* `Pending`: Asked for.
* `Provisioning`: Being deployed.
* `Provisioned`: Deployed.
* `Running`: A node of the cluster.
* `Deleting`: Being released.
* `Deleted`: Released.
* `Failed`: Failed.
* `Unknown`: Not known.
"""


class Machine(Model):
    """A machine of a node pool. Mirrors `v1MaasMachine`.

    It carries no system id of MAAS: the two are joined by `spec.hostname`.
    """

    __slots__ = ()

    @property
    def api_version(self) -> str:
        """The version of the resource's schema."""
        return self._get("api_version")

    @property
    def kind(self) -> str:
        """The kind of resource."""
        return self._get("kind")

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> MachineSpec:
        """What it is."""
        return self._get("spec")

    @property
    def status(self) -> MachineStatus:
        """How it is."""
        return self._get("status")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class MachineAddress(Model):
    """An address. Mirrors `v1MachineAddress`."""

    __slots__ = ()

    @property
    def address(self) -> str:
        """The address."""
        return self._get("address")

    @property
    def kind(self) -> str:
        """`InternalIP` or `ExternalIP`."""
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
        """A free word."""
        return self._get("state")

    @property
    def conditions(self) -> list[MachineHealthCondition]:
        """The node's conditions."""
        return self._get("conditions")

    @property
    def last_heart_beat_timestamp(self) -> datetime | None:
        """When it last reported."""
        return self._get("last_heart_beat_timestamp")


class MachineHealthCondition(Model):
    """A condition of a node. Mirrors `v1MachineHealthCondition`."""

    __slots__ = ()

    @property
    def kind(self) -> str:
        """What it is about, e.g. `DiskPressure`."""
        return self._get("kind")

    @property
    def status(self) -> str:
        """`True`, `False` or `Unknown`."""
        return self._get("status")

    @property
    def reason(self) -> str:
        """One word for why."""
        return self._get("reason")

    @property
    def message(self) -> str:
        """A sentence."""
        return self._get("message")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class MachineNic(Model):
    """A network interface. Mirrors `v1MaasNic`."""

    __slots__ = ()

    @property
    def index(self) -> int:
        """Its number."""
        return self._get("index")

    @property
    def private_ips(self) -> list[str]:
        """Private addresses."""
        return self._get("private_ips")

    @property
    def public_ip(self) -> str:
        """The public address."""
        return self._get("public_ip")


class MachineSpec(Model):
    """What a machine is. Mirrors `v1MaasMachineSpec`."""

    __slots__ = ()

    @property
    def hostname(self) -> str:
        """The host name, as in MAAS."""
        return self._get("hostname")

    @property
    def az(self) -> str:
        """The availability zone."""
        return self._get("az")

    @property
    def nics(self) -> list[MachineNic]:
        """The network interfaces."""
        return self._get("nics")

    @property
    def machine_metadata(self) -> palette.Metadata | None:
        """When it was created in the cloud."""
        return self._get("machine_metadata")


class MachineStatus(Model):
    """How a machine is. Mirrors `v1CloudMachineStatus`."""

    __slots__ = ()

    @property
    def instance_state(self) -> MachineState | None:
        """Where it is."""
        return self._get("instance_state")

    @property
    def instance_state_last_update(self) -> datetime | None:
        """When that last changed."""
        return self._get("instance_state_last_update")

    @property
    def ready(self) -> bool:
        """Whether it is ready."""
        return self._get("ready")

    @property
    def addresses(self) -> list[MachineAddress]:
        """Addresses."""
        return self._get("addresses")

    @property
    def health(self) -> MachineHealth | None:
        """The node's health."""
        return self._get("health")

    @property
    def maintenance_status(self) -> MaintenanceStatus | None:
        """Whether it is being drained."""
        return self._get("maintenance_status")


class MaintenanceStatus(Model):
    """Whether a node is being drained. Mirrors `v1MachineMaintenanceStatus`."""

    __slots__ = ()

    @property
    def action(self) -> str:
        """`cordon` or `uncordon`."""
        return self._get("action")

    @property
    def state(self) -> str:
        """`Initiated`, `InProgress`, `Completed` or `Failed`."""
        return self._get("state")

    @property
    def message(self) -> str:
        """A sentence."""
        return self._get("message")


class PoolMachines(Model):
    """The machines of a pool. Mirrors `v1MachineUids`."""

    __slots__ = ()

    @property
    def uids(self) -> list[str]:
        """The machines' uids."""
        return self._get("uids")
