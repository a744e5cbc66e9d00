# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import datetime
from typing import Literal

from .. import palette
from .._listing import module_dir as _module_dir
from .._model import Model, other_name

__dir__ = _module_dir(__name__)


BillFormat = Literal["cyclonedx-json", "github-json", "spdx-json", "syft-json"]
"""The format of a software bill of materials (SBOM). Mirrors `v1ClusterComplianceScanSyftDriverConfig.format`.

A newer server may return other values.

* `cyclonedx-json`: The CycloneDX JSON format.
* `github-json`: The GitHub JSON format.
* `spdx-json`: The SPDX JSON format.
* `syft-json`: Syft's native JSON format.
"""


ScanScope = Literal["cluster", "namespace", "label-selector", "pod"]
"""The part of a cluster that an SBOM scan covers. Mirrors `v1ClusterComplianceScanSyftDriverConfig.scope`.

A newer server may return other values.

* `cluster`: Scan the whole cluster.
* `namespace`: Scan one namespace.
* `label-selector`: Scan the pods that match a label selector.
* `pod`: Scan one pod.
"""


class ScanConfig(Model):
    """The schedule of a compliance scan. Mirrors `v1ComplianceScanConfig`."""

    __slots__ = ()

    @property
    def schedule(self) -> palette.Schedule | None:
        """The schedule, as a cron expression."""
        return self._get("schedule")


class ScanSchedule(Model):
    """The scheduled compliance scans of a cluster. Mirrors `v1ClusterComplianceScan`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The scan schedule's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> ScanScheduleSpec:
        """The schedule for each type of scan."""
        return self._get("spec")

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


class ScanScheduleSpec(Model):
    """The schedule for each type of compliance scan on a cluster. Mirrors `v1ClusterComplianceScanSpec`."""

    __slots__ = ()

    @property
    def cluster_uid(self) -> str:
        """The UID of the cluster to scan."""
        return self._get("cluster_uid")

    @property
    def scans(self) -> dict[str, ScheduledScan]:
        """The scheduled scans, keyed by type: `kube-bench`, `kube-hunter` or `sonobuoy`."""
        return self._get("scans")


class ScheduledScan(Model):
    """One scheduled type of compliance scan. Mirrors `v1ComplianceScanDriverSpec`."""

    __slots__ = ()

    @property
    def config(self) -> ScanConfig | None:
        """The schedule of the scan."""
        return self._get("config")

    @property
    def is_cluster_config(self) -> bool:
        """Whether the schedule is configured on the cluster itself."""
        return self._get("is_cluster_config")
