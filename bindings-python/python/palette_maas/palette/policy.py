# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any, Literal

from .. import palette
from .._listing import module_dir as _module_dir
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


ClusterResourceMode = Literal["Always", "Auto", "Never"]
"""Which cluster-scoped resources a backup includes. Mirrors `v1IncludeClusterResourceMode`.

A newer server may return other values.

* `Always`: Include all cluster-scoped Kubernetes resources.
* `Auto`: Include only the cluster-scoped resources that the selected namespaces refer to.
* `Never`: Include no cluster-scoped Kubernetes resources.
"""


class BackupPolicy(TypedDict):
    """The schedule, content and location of a cluster's backups. Mirrors `v1ClusterBackupConfig`."""

    prefix: NotRequired[str]
    """The prefix for backup names."""
    name: NotRequired[str]
    """The backup's name."""
    location_uid: str | palette.BackupLocation
    """The UID of the backup location."""
    location_name: NotRequired[str]
    """The name of the backup location."""
    location_kind: NotRequired[str]
    """The type of the backup location, such as `s3` or `minio`."""
    schedule: NotRequired[str]
    """The schedule, as a cron expression."""
    keep_hours: NotRequired[int]
    """The retention period of the backups, in hours."""
    include_all_disks: NotRequired[bool]
    """Whether the backup includes persistent volumes. Default: the existing policy's value, or true."""
    cluster_resources: NotRequired[ClusterResourceMode]
    """Which cluster-scoped resources the backup includes."""
    namespaces: NotRequired[str | Sequence[str]]
    """The namespaces to back up. Empty means all namespaces."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class OsPatchPolicy(TypedDict):
    """The OS patching schedule for the nodes. Mirrors `v1OsPatchConfig`."""

    on_boot: NotRequired[bool]
    """Whether to patch a node when it first boots."""
    reboot_if_required: NotRequired[bool]
    """Whether to reboot a node if a patch requires it."""
    schedule: NotRequired[str]
    """The schedule, as a cron expression."""
    once_after: NotRequired[datetime | str]
    """The time after which to run a one-time patch."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class ScanPolicy(TypedDict):
    """The schedules of a cluster's compliance scans, as cron expressions. Mirrors `v1ClusterComplianceScheduleConfig`."""

    kube_bench: NotRequired[str]
    """The cron schedule for kube-bench, the CIS configuration security scan."""
    kube_hunter: NotRequired[str]
    """The cron schedule for kube-hunter, the penetration test."""
    sonobuoy: NotRequired[str]
    """The cron schedule for the Sonobuoy conformance test, which takes up to two hours."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""
