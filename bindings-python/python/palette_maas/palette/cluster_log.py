# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from typing import Literal

from .. import palette
from .._model import Model, other_name


LogMode = Literal["cluster", "app"]
"""Whose logs are collected. Mirrors `v1ClusterLogFetcherRequest.mode`.

A newer server may know more of them.

* `cluster`: Those of the cluster.
* `app`: Those of applications.
"""


class LogRequest(Model):
    """Logs that were asked for. Mirrors `v1ClusterLogFetcher`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> LogRequestSpec:
        """What was collected."""
        return self._get("spec")

    @property
    def status(self) -> LogRequestStatus:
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


class LogRequestSpec(Model):
    """What logs were collected. Mirrors `v1ClusterLogFetcherSpec`."""

    __slots__ = ()

    @property
    def cluster_uid(self) -> str:
        """The cluster's uid."""
        return self._get("cluster_uid")

    @property
    def file(self) -> str:
        """The file."""
        return self._get("file")


class LogRequestStatus(Model):
    """Where a collection of logs is. Mirrors `v1ClusterLogFetcherStatus`."""

    __slots__ = ()

    @property
    def state(self) -> str:
        """Where it is; a free word."""
        return self._get("state")
