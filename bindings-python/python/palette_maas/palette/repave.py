# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import datetime
from typing import Literal

from .. import palette
from .._listing import module_dir as _module_dir
from .._model import Model, other_name

__dir__ = _module_dir(__name__)


RepaveState = Literal["Pending", "Approved", "Reverted"]
"""The approval state of a repave. Mirrors `v1ClusterRepaveState`.

A newer server may return other values.

* `Pending`: The repave is waiting for approval.
* `Approved`: The repave was approved.
* `Reverted`: The change that required the repave was reverted.
"""


class PackDifference(Model):
    """The difference between the current and target configuration of a pack. Mirrors `v1SpectroClusterPackDiff`."""

    __slots__ = ()

    @property
    def current(self) -> palette.Pack | None:
        """The pack before the change that causes the repave."""
        return self._get("current")

    @property
    def target(self) -> palette.Pack | None:
        """The pack after the change that causes the repave."""
        return self._get("target")

    @property
    def diff_config_keys(self) -> list[str]:
        """The keys of the pack values that the change modifies."""
        return self._get("diff_config_keys")


class Repave(Model):
    """A repave: a rolling replacement of a cluster's nodes that is caused by a configuration change. Mirrors
    `v1SpectroClusterRepave`.
    """

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The repave's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> RepaveSpec:
        """The cause of the repave."""
        return self._get("spec")

    @property
    def status(self) -> RepaveStatus:
        """The current status of the repave."""
        return self._get("status")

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

    @other_name
    def state(self) -> RepaveState | None:
        """The same as `status.state`."""
        return self.status.state


class RepaveReason(Model):
    """One reason for a repave. Mirrors `v1SpectroClusterRepaveReason`."""

    __slots__ = ()

    @property
    def code(self) -> str:
        """A short machine-readable code for the reason."""
        return self._get("code")

    @property
    def message(self) -> str:
        """A human-readable reason for the repave."""
        return self._get("message")

    @property
    def pack(self) -> PackDifference | None:
        """The pack change that requires the repave."""
        return self._get("pack")


class RepaveSpec(Model):
    """The cause of a repave. Mirrors `v1SpectroClusterRepaveSpec`."""

    __slots__ = ()

    @property
    def reasons(self) -> list[RepaveReason]:
        """The reasons why the repave is required."""
        return self._get("reasons")

    @property
    def source(self) -> str:
        """The source of the change that requires the repave."""
        return self._get("source")

    @property
    def spectro_cluster_uid(self) -> str:
        """The UID of the cluster to repave."""
        return self._get("spectro_cluster_uid")


class RepaveStatus(Model):
    """The status of a repave. Mirrors `v1SpectroClusterRepaveStatus`."""

    __slots__ = ()

    @property
    def state(self) -> RepaveState | None:
        """The approval state of the repave."""
        return self._get("state")

    @property
    def message(self) -> str:
        """A human-readable message about the repave's status."""
        return self._get("message")

    @property
    def repave_transition_time(self) -> datetime | None:
        """When the state of the repave last changed."""
        return self._get("repave_transition_time")


class RepaveValidation(Model):
    """The result of checking whether a change requires a repave. Mirrors `v1SpectroClusterRepaveValidationResponse`."""

    __slots__ = ()

    @property
    def is_repave_required(self) -> bool:
        """Whether the change would replace nodes."""
        return self._get("is_repave_required")

    @property
    def reasons(self) -> list[RepaveReason]:
        """The reasons why a repave is required."""
        return self._get("reasons")
