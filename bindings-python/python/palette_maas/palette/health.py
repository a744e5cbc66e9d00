# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import datetime

from .. import palette
from .._listing import module_dir as _module_dir
from .._model import Model, other_name

__dir__ = _module_dir(__name__)


class Health(Model):
    """The health of a cluster or gateway. Mirrors `v1SpectroClusterHealthStatus`."""

    __slots__ = ()

    @property
    def state(self) -> str:
        """The health state: `Healthy` or `UnHealthy`, in varying capitalization. Absent during provisioning."""
        return self._get("state")

    @property
    def conditions(self) -> list[HealthCondition]:
        """The problems that affect the cluster's health."""
        return self._get("conditions")

    @property
    def last_heart_beat_timestamp(self) -> datetime | None:
        """When the Palette agent last sent a heartbeat."""
        return self._get("last_heart_beat_timestamp")

    @property
    def agent_version(self) -> str:
        """The version of the Palette agent."""
        return self._get("agent_version")

    @other_name
    def is_healthy(self) -> bool:
        """Whether Palette reports it as healthy."""
        return self._get("is_healthy")


class HealthCondition(Model):
    """A problem that affects the health of a cluster or gateway. Mirrors `v1SpectroClusterHealthCondition`."""

    __slots__ = ()

    @property
    def kind(self) -> str:
        """The type of the health problem."""
        return self._get("kind")

    @property
    def message(self) -> str:
        """A human-readable description of the health problem."""
        return self._get("message")

    @property
    def related_object(self) -> palette.Reference | None:
        """The object that has the problem."""
        return self._get("related_object")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind
