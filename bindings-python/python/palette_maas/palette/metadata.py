# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import datetime

from .._listing import module_dir as _module_dir
from .._model import Model, other_name

__dir__ = _module_dir(__name__)


class Condition(Model):
    """A status condition of a resource, such as one provisioning step.

    A false condition can still become true, because Palette retries indefinitely.

    Mirrors `v1ClusterCondition`.
    """

    __slots__ = ()

    @property
    def kind(self) -> str:
        """The condition type, such as `ControlPlaneNodeAdditionDone`."""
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
        """A human-readable message about the status condition."""
        return self._get("message")

    @property
    def last_probe_time(self) -> datetime | None:
        """When the condition was last checked."""
        return self._get("last_probe_time")

    @property
    def last_transition_time(self) -> datetime | None:
        """When the status of the condition last changed."""
        return self._get("last_transition_time")

    @other_name
    def is_true(self) -> bool:
        """Whether the status of the condition is `True`."""
        return self._get("is_true")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class Metadata(Model):
    """The metadata of a Palette resource: its name, UID, labels, annotations and timestamps. Mirrors `v1ObjectMeta`."""

    __slots__ = ()

    @property
    def uid(self) -> str:
        """The unique identifier of the resource."""
        return self._get("uid")

    @property
    def name(self) -> str:
        """The name of the resource."""
        return self._get("name")

    @property
    def labels(self) -> dict[str, str]:
        """The labels of the resource. The Palette console shows them as tags."""
        return self._get("labels")

    @property
    def annotations(self) -> dict[str, str]:
        """The annotations of the resource, which record its scope, project, owner, permissions and gateway."""
        return self._get("annotations")

    @property
    def creation_timestamp(self) -> datetime | None:
        """When the resource was created."""
        return self._get("creation_timestamp")

    @property
    def deletion_timestamp(self) -> datetime | None:
        """When deletion of the resource was requested."""
        return self._get("deletion_timestamp")

    @property
    def last_modified_timestamp(self) -> datetime | None:
        """When the resource was last modified."""
        return self._get("last_modified_timestamp")

    @other_name
    def gateway_uid(self) -> str | None:
        """The UID of the gateway that the resource belongs to."""
        return self._get("gateway_uid")

    @other_name
    def project_uid(self) -> str | None:
        """The UID of the project that the resource belongs to."""
        return self._get("project_uid")

    @other_name
    def tags(self) -> list[str]:
        """The labels as tags, each as `key` or `key:value`."""
        return self._get("tags")


class Reference(Model):
    """A reference to another resource. Mirrors `v1ObjectReference`, `v1ObjectEntity` and the like."""

    __slots__ = ()

    @property
    def uid(self) -> str:
        """The UID of the referenced object."""
        return self._get("uid")

    @property
    def name(self) -> str:
        """The name of the referenced object."""
        return self._get("name")

    @property
    def kind(self) -> str:
        """The kind of the referenced resource, such as `spectrocluster`."""
        return self._get("kind")
