# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import datetime
from typing import Literal

from .. import palette
from .._model import Model, other_name


RepaveState = Literal["Pending", "Approved", "Reverted"]
"""Where a repave is. Mirrors `v1ClusterRepaveState`.

A newer server may know more of them.

* `Pending`: It waits for approval.
* `Approved`: It was approved.
* `Reverted`: The change was undone.
"""


class PackDifference(Model):
    """How a pack differs. Mirrors `v1SpectroClusterPackDiff`."""

    __slots__ = ()

    @property
    def current(self) -> palette.Pack | None:
        """The pack as it is."""
        return self._get("current")

    @property
    def target(self) -> palette.Pack | None:
        """The pack as it is to be."""
        return self._get("target")

    @property
    def diff_config_keys(self) -> list[str]:
        """The keys that differ."""
        return self._get("diff_config_keys")


class Repave(Model):
    """A repave. Mirrors `v1SpectroClusterRepave`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> RepaveSpec:
        """Why it is needed."""
        return self._get("spec")

    @property
    def status(self) -> RepaveStatus:
        """Where it is."""
        return self._get("status")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class RepaveReason(Model):
    """One reason for a repave. Mirrors `v1SpectroClusterRepaveReason`."""

    __slots__ = ()

    @property
    def code(self) -> str:
        """One word."""
        return self._get("code")

    @property
    def message(self) -> str:
        """A sentence."""
        return self._get("message")

    @property
    def pack(self) -> PackDifference | None:
        """The pack that differs."""
        return self._get("pack")


class RepaveSpec(Model):
    """Why a repave is needed. Mirrors `v1SpectroClusterRepaveSpec`."""

    __slots__ = ()

    @property
    def reasons(self) -> list[RepaveReason]:
        """The reasons."""
        return self._get("reasons")

    @property
    def source(self) -> str:
        """Who caused it."""
        return self._get("source")

    @property
    def spectro_cluster_uid(self) -> str:
        """The cluster."""
        return self._get("spectro_cluster_uid")


class RepaveStatus(Model):
    """Where a repave is. Mirrors `v1SpectroClusterRepaveStatus`."""

    __slots__ = ()

    @property
    def state(self) -> RepaveState | None:
        """Where it is."""
        return self._get("state")

    @property
    def message(self) -> str:
        """A sentence."""
        return self._get("message")

    @property
    def repave_transition_time(self) -> datetime | None:
        """When that last changed."""
        return self._get("repave_transition_time")


class RepaveValidation(Model):
    """Whether a change would need a repave. Mirrors `v1SpectroClusterRepaveValidationResponse`."""

    __slots__ = ()

    @property
    def is_repave_required(self) -> bool:
        """Whether nodes would be replaced."""
        return self._get("is_repave_required")

    @property
    def reasons(self) -> list[RepaveReason]:
        """Why."""
        return self._get("reasons")
