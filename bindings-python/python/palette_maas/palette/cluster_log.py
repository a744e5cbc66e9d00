# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import datetime
from typing import Literal

from .. import palette
from .._listing import module_dir as _module_dir
from .._model import Model, other_name

__dir__ = _module_dir(__name__)


LogMode = Literal["cluster", "app"]
"""The kind of logs to collect. Mirrors `v1ClusterLogFetcherRequest.mode`.

A newer server may return other values.

* `cluster`: Collect cluster logs.
* `app`: Collect application logs.
"""


class LogRequest(Model):
    """A request to collect a cluster's logs. Mirrors `v1ClusterLogFetcher`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The log request's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> LogRequestSpec:
        """The cluster and the collected log file."""
        return self._get("spec")

    @property
    def status(self) -> LogRequestStatus:
        """The current status of the log request."""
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
    def state(self) -> str:
        """The same as `status.state`."""
        return self.status.state


class LogRequestSpec(Model):
    """The cluster and log file of a log collection request. Mirrors `v1ClusterLogFetcherSpec`."""

    __slots__ = ()

    @property
    def cluster_uid(self) -> str:
        """The UID of the cluster whose logs are collected."""
        return self._get("cluster_uid")

    @property
    def file(self) -> str:
        """The collected log file."""
        return self._get("file")


class LogRequestStatus(Model):
    """The status of a log collection request. Mirrors `v1ClusterLogFetcherStatus`."""

    __slots__ = ()

    @property
    def state(self) -> str:
        """The state of the log request, as a free-form string from Palette."""
        return self._get("state")
