# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import datetime

from .. import palette
from .._model import Model, other_name


class Health(Model):
    """How a cluster or a gateway feels. Mirrors `v1SpectroClusterHealthStatus`."""

    __slots__ = ()

    @property
    def state(self) -> str:
        """`Healthy` or `UnHealthy`, in varying spelling; absent while it is being provisioned."""
        return self._get("state")

    @property
    def conditions(self) -> list[HealthCondition]:
        """What is wrong."""
        return self._get("conditions")

    @property
    def last_heart_beat_timestamp(self) -> datetime | None:
        """When its agent last reported."""
        return self._get("last_heart_beat_timestamp")

    @property
    def agent_version(self) -> str:
        """The agent's version."""
        return self._get("agent_version")


class HealthCondition(Model):
    """One thing that is wrong. Mirrors `v1SpectroClusterHealthCondition`."""

    __slots__ = ()

    @property
    def kind(self) -> str:
        """What it is about."""
        return self._get("kind")

    @property
    def message(self) -> str:
        """A sentence."""
        return self._get("message")

    @property
    def related_object(self) -> palette.Reference | None:
        """Whom it concerns."""
        return self._get("related_object")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind
