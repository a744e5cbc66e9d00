# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from typing import Literal

from .. import palette
from .._model import Model, other_name


BillFormat = Literal["cyclonedx-json", "github-json", "spdx-json", "syft-json"]
"""The format of a software bill of materials. Mirrors `v1ClusterComplianceScanSyftDriverConfig.format`.

A newer server may know more of them.

* `cyclonedx-json`: CycloneDX.
* `github-json`: GitHub's.
* `spdx-json`: SPDX.
* `syft-json`: Syft's own.
"""


ScanScope = Literal["cluster", "namespace", "label-selector", "pod"]
"""What a software bill of materials is made of. Mirrors `v1ClusterComplianceScanSyftDriverConfig.scope`.

A newer server may know more of them.

* `cluster`: Of the whole cluster.
* `namespace`: Of one namespace.
* `label-selector`: Of the pods with these labels.
* `pod`: Of one pod.
"""


class ScanConfig(Model):
    """When a scan runs by itself. Mirrors `v1ComplianceScanConfig`."""

    __slots__ = ()

    @property
    def schedule(self) -> palette.Schedule | None:
        """When, in cron's syntax."""
        return self._get("schedule")


class ScanSchedule(Model):
    """Which scans run by themselves. Mirrors `v1ClusterComplianceScan`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> ScanScheduleSpec:
        """The kinds of scans."""
        return self._get("spec")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class ScanScheduleSpec(Model):
    """The kinds of scans that run by themselves. Mirrors `v1ClusterComplianceScanSpec`."""

    __slots__ = ()

    @property
    def cluster_uid(self) -> str:
        """The cluster's uid."""
        return self._get("cluster_uid")

    @property
    def scans(self) -> dict[str, ScheduledScan]:
        """Each kind: `kube-bench`, `kube-hunter`, `sonobuoy`."""
        return self._get("scans")


class ScheduledScan(Model):
    """A kind of scan that runs by itself. Mirrors `v1ComplianceScanDriverSpec`."""

    __slots__ = ()

    @property
    def config(self) -> ScanConfig | None:
        """The configuration."""
        return self._get("config")

    @property
    def is_cluster_config(self) -> bool:
        """Whether it is the cluster's own configuration."""
        return self._get("is_cluster_config")
