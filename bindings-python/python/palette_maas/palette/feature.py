# Written by `make generate` from the definitions of the calls.

from __future__ import annotations


from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


class Actor(Model):
    """The user or system component that requested an operation. Mirrors `v1ClusterFeatureActor`."""

    __slots__ = ()

    @property
    def actor_type(self) -> str:
        """The type of actor that started the operation: `user` or `system`."""
        return self._get("actor_type")

    @property
    def uid(self) -> str:
        """The UID of the user or service that started the operation."""
        return self._get("uid")


class Schedule(Model):
    """The schedule of a recurring backup or scan. Mirrors `v1ClusterFeatureSchedule`."""

    __slots__ = ()

    @property
    def cron(self) -> str:
        """The schedule, as a cron expression."""
        return self._get("cron")
