# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import datetime

from .._model import Model, other_name


class Condition(Model):
    """One step of provisioning or one statement about an object. Mirrors `v1ClusterCondition`.

    A condition that is false may still become true: Palette tries for ever.
    """

    __slots__ = ()

    @property
    def kind(self) -> str:
        """What it is about, e.g. `ControlPlaneNodeAdditionDone`."""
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

    @property
    def last_probe_time(self) -> datetime | None:
        """When it was last looked at."""
        return self._get("last_probe_time")

    @property
    def last_transition_time(self) -> datetime | None:
        """When its status last changed."""
        return self._get("last_transition_time")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class Metadata(Model):
    """Metadata of a stored resource. Mirrors `v1ObjectMeta`."""

    __slots__ = ()

    @property
    def uid(self) -> str:
        """Unique in space and time."""
        return self._get("uid")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def labels(self) -> dict[str, str]:
        """Labels; the console shows them as tags."""
        return self._get("labels")

    @property
    def annotations(self) -> dict[str, str]:
        """Annotations: scope, project, owner, permissions, gateway."""
        return self._get("annotations")

    @property
    def creation_timestamp(self) -> datetime | None:
        """When it was created."""
        return self._get("creation_timestamp")

    @property
    def deletion_timestamp(self) -> datetime | None:
        """When its deletion was asked for."""
        return self._get("deletion_timestamp")

    @property
    def last_modified_timestamp(self) -> datetime | None:
        """When it last changed."""
        return self._get("last_modified_timestamp")


class Reference(Model):
    """A reference to another resource. Mirrors `v1ObjectReference`, `v1ObjectEntity` and the like."""

    __slots__ = ()

    @property
    def uid(self) -> str:
        """The uid."""
        return self._get("uid")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def kind(self) -> str:
        """What it is, e.g. `spectrocluster`."""
        return self._get("kind")
