# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Calls, checked
from .._model import Model, other_name
from .._native import ANY
from .._pages import AsyncPages, Pages
from .._typing import NotRequired, TypedDict


AssignStrategy = Literal["all", "cluster"]
"""How a variable of a template gets its value. Mirrors `v1ClusterTemplateVariable.assignStrategy`.

A newer server may know more of them.

* `all`: One value holds for all clusters.
* `cluster`: Each cluster has its own.
"""


Cloud = Literal[
    "all",
    "aws",
    "azure",
    "gcp",
    "vsphere",
    "maas",
    "nested",
    "baremetal",
    "eks",
    "aks",
    "gke",
    "edge",
    "edge-native",
    "apache-cloudstack",
    "generic",
]
"""A kind of cloud. Mirrors `v1CloudType`.

A newer server may know more of them.

* `all`: Any of them.
* `aws`: AWS.
* `azure`: Azure.
* `gcp`: Google Cloud.
* `vsphere`: VMware vSphere.
* `maas`: MAAS.
* `nested`: Virtual clusters.
* `baremetal`: Machines without a cloud.
* `eks`: Kubernetes by AWS.
* `aks`: Kubernetes by Azure.
* `gke`: Kubernetes by Google Cloud.
* `edge`: Edge.
* `edge-native`: Edge, with Palette's own agent.
* `apache-cloudstack`: Apache CloudStack.
* `generic`: Any other.
"""


class ClusterTemplate(Model):
    """A cluster template. Mirrors `v1ClusterTemplate`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> ClusterTemplateSpec:
        """What it consists of."""
        return self._get("spec")

    @property
    def status(self) -> ClusterTemplateStatus:
        """How it is."""
        return self._get("status")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class ClusterTemplateSpec(Model):
    """What a cluster template consists of. Mirrors `v1ClusterTemplateSpec`."""

    __slots__ = ()

    @property
    def cloud_type(self) -> str:
        """The cloud, e.g. `maas` or `all`."""
        return self._get("cloud_type")

    @property
    def clusters(self) -> dict[str, TemplateCluster]:
        """The clusters that follow it, by uid."""
        return self._get("clusters")

    @property
    def policies(self) -> list[TemplatePolicy]:
        """The policies."""
        return self._get("policies")

    @property
    def profiles(self) -> list[TemplateProfile]:
        """The profiles."""
        return self._get("profiles")


class ClusterTemplateStatus(Model):
    """How far the clusters follow a template. Mirrors `v1ClusterTemplateStatus`."""

    __slots__ = ()

    @property
    def cluster_status_counts(self) -> TemplateProgress | None:
        """The clusters by what was done."""
        return self._get("cluster_status_counts")

    @property
    def cluster_variables(self) -> TemplateVariables | None:
        """Whether all variables have values."""
        return self._get("cluster_variables")

    @property
    def maintenance(self) -> TemplateMaintenance | None:
        """When maintenance is next."""
        return self._get("maintenance")

    @property
    def state(self) -> str:
        """Where it is: `Pending`, `Applied`, `Failed` or `PartiallyApplied`."""
        return self._get("state")


class ClusterTemplateSummary(Model):
    """A cluster template in a list. Mirrors `v1ClusterTemplateSummary`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> ClusterTemplateSummarySpec:
        """What it consists of."""
        return self._get("spec")

    @property
    def status(self) -> ClusterTemplateSummaryStatus:
        """How it is."""
        return self._get("status")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class ClusterTemplateSummarySpec(Model):
    """What a listed template consists of. Mirrors `v1ClusterTemplateSummarySpec`."""

    __slots__ = ()

    @property
    def cloud_type(self) -> Cloud | None:
        """The cloud, e.g. `maas` or `all`."""
        return self._get("cloud_type")

    @property
    def clusters(self) -> list[TemplateClusterName]:
        """The clusters."""
        return self._get("clusters")


class ClusterTemplateSummaryStatus(Model):
    """How far the clusters follow a listed template. Mirrors `v1ClusterTemplateSummaryStatus`."""

    __slots__ = ()

    @property
    def in_use_clusters(self) -> list[palette.Reference]:
        """The clusters that use it."""
        return self._get("in_use_clusters")

    @property
    def state(self) -> str:
        """Where it is; a free word."""
        return self._get("state")


class ProfileClusterValues(TypedDict):
    """Values that clusters have of their own for one profile's variables. Mirrors `v1ClusterTemplateProfileVariablesGroup`."""

    uid: str | palette.AttachedProfile | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ProfileName | palette.ProfileSummary | TemplateProfile
    """The profile's uid."""
    variables: NotRequired[Sequence[VariableClusterValues | Mapping[str, Any]]]
    """The variables."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class TemplateCluster(Model):
    """A cluster that follows a template. Mirrors `v1ClusterTemplateSpcRef`."""

    __slots__ = ()

    @property
    def cluster_uid(self) -> str:
        """The cluster's uid."""
        return self._get("cluster_uid")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")


class TemplateClusterName(Model):
    """A cluster that follows a listed template. Mirrors `v1ClusterTemplateSpectroClusterMeta`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def project_uid(self) -> str:
        """The project's uid."""
        return self._get("project_uid")

    @property
    def uid(self) -> str:
        """The uid."""
        return self._get("uid")


class TemplateClusterValue(Model):
    """The value of a variable on one cluster. Mirrors `v1ClusterVariableValue`."""

    __slots__ = ()

    @property
    def uid(self) -> str:
        """The cluster's uid."""
        return self._get("uid")

    @property
    def value(self) -> str:
        """The value."""
        return self._get("value")


class TemplateMaintenance(Model):
    """When the clusters of a template are next changed. Mirrors `v1ClusterTemplateMaintenanceStatus`."""

    __slots__ = ()

    @property
    def next_window_end_time(self) -> datetime | None:
        """When the next maintenance window ends."""
        return self._get("next_window_end_time")

    @property
    def next_window_start_time(self) -> datetime | None:
        """When the next maintenance window begins."""
        return self._get("next_window_start_time")


class TemplatePolicy(Model):
    """A policy of a template. Mirrors `v1PolicyRef`."""

    __slots__ = ()

    @property
    def kind(self) -> str:
        """The kind of resource."""
        return self._get("kind")

    @property
    def uid(self) -> str:
        """The uid."""
        return self._get("uid")


class TemplatePolicyOptions(TypedDict):
    """A policy of a template. Mirrors `v1PolicyRef`."""

    kind: NotRequired[str]
    """The kind: `maintenance`."""
    uid: str | palette.MaintenancePolicy | palette.MaintenancePolicySummary | TemplatePolicy
    """The policy's uid."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class TemplateProfile(Model):
    """A profile of a template. Mirrors `v1ClusterTemplateProfile`."""

    __slots__ = ()

    @property
    def uid(self) -> str:
        """The uid."""
        return self._get("uid")

    @property
    def variables(self) -> list[TemplateVariable]:
        """The variables."""
        return self._get("variables")


class TemplateProfileOptions(TypedDict):
    """A profile of a template. Mirrors `v1ClusterTemplateProfile`."""

    uid: str | palette.AttachedProfile | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ProfileName | palette.ProfileSummary | TemplateProfile
    """The profile's uid."""
    variables: NotRequired[Sequence[TemplateVariableOptions | Mapping[str, Any]]]
    """The variables."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class TemplateProgress(Model):
    """How far the clusters follow a template. Mirrors `v1ClusterReconcileStatusCounts`."""

    __slots__ = ()

    @property
    def clusters(self) -> TemplateProgressClusters | None:
        """The clusters by what was done."""
        return self._get("clusters")


class TemplateProgressClusters(Model):
    """The uids of the clusters by what was done. Mirrors `v1ClusterReconcileStatusCounts.clusters`."""

    __slots__ = ()

    @property
    def applied(self) -> list[str]:
        """Where it is done."""
        return self._get("applied")

    @property
    def failed(self) -> list[str]:
        """Where it failed."""
        return self._get("failed")

    @property
    def pending(self) -> list[str]:
        """Where it is to be done."""
        return self._get("pending")


class TemplateValueOptions(TypedDict):
    """The value of a variable on one cluster. Mirrors `v1ClusterVariableValue`."""

    uid: str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | TemplateClusterName | palette.WorkspaceCluster
    """The cluster's uid."""
    value: str
    """The value."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class TemplateVariable(Model):
    """A variable of a template's profile. Mirrors `v1ClusterTemplateVariable`."""

    __slots__ = ()

    @property
    def assign_strategy(self) -> AssignStrategy | None:
        """Whether one value holds for all clusters, or each has its own."""
        return self._get("assign_strategy")

    @property
    def clusters(self) -> list[TemplateClusterValue]:
        """The value of each cluster."""
        return self._get("clusters")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def value(self) -> str:
        """The value."""
        return self._get("value")


class TemplateVariableOptions(TypedDict):
    """A variable of a template's profile. Mirrors `v1ClusterTemplateVariable`."""

    assign_strategy: NotRequired[AssignStrategy]
    """Whether one value holds for all clusters, or each has its own."""
    clusters: NotRequired[Sequence[TemplateValueOptions | Mapping[str, Any]]]
    """The value of each cluster."""
    name: str
    """The name."""
    value: NotRequired[str]
    """The value."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class TemplateVariables(Model):
    """Whether the variables of a template have values. Mirrors `v1ClusterVariableStatus`."""

    __slots__ = ()

    @property
    def resolved(self) -> int:
        """How many have one."""
        return self._get("resolved")

    @property
    def unresolved(self) -> int:
        """How many have none."""
        return self._get("unresolved")


class VariableClusterValues(TypedDict):
    """Values that clusters have of their own for one variable. Mirrors `v1ClusterTemplateVariableClusterMapping`."""

    clusters: NotRequired[Sequence[TemplateValueOptions | Mapping[str, Any]]]
    """The value of each cluster."""
    name: str
    """The name."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class ClusterTemplates(Calls):
    """Cluster templates."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        name: str = ANY,
        name_contains: str = ANY,
        clouds: Cloud | Sequence[Cloud] = ANY,
        policy_uid: str = ANY,
        project_uid: str = ANY,
        tags: str | Sequence[str] = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Pages[ClusterTemplateSummary]:
        """All of them, page by page.

        Mirrors `POST /v1/dashboard/clusterTemplates`.

        Args:
            name: Exactly this name.
            name_contains: A part of the name.
            clouds: The clouds, e.g. `maas`.
            policy_uid: With this policy.
            project_uid: Of this project.
            tags: With one of these tags.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return Pages(self._client, "ClusterTemplates.list", {
            "name": name,
            "name_contains": name_contains,
            "clouds": clouds,
            "policy_uid": policy_uid,
            "project_uid": project_uid,
            "tags": tags,
            "extra": extra,
        }, timeout)

    @checked
    def get(
        self,
        uid: str | ClusterTemplate | ClusterTemplateSummary | palette.TemplateReference | palette.TemplateUse,
        *,
        timeout: float | timedelta | None = None,
    ) -> ClusterTemplate:
        """One template.

        Mirrors `GET /v1/clusterTemplates/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster template.
        """
        return self._client.invoke("ClusterTemplates.get", {"uid": uid}, timeout)

    @checked
    def create(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        cloud_type: str | None = None,
        policies: Sequence[TemplatePolicyOptions | Mapping[str, Any]] | None = None,
        profiles: Sequence[TemplateProfileOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a template and returns its uid.

        Mirrors `POST /v1/clusterTemplates`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            cloud_type: The cloud, e.g. `maas`.
            policies: The maintenance policies.
            profiles: The profiles.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("ClusterTemplates.create", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "cloud_type": cloud_type,
            "policies": policies,
            "profiles": profiles,
            "extra": extra,
        }, timeout)

    @checked
    def update_metadata(
        self,
        uid: str | ClusterTemplate | ClusterTemplateSummary | palette.TemplateReference | palette.TemplateUse,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a template's name, labels and annotations.

        Mirrors `PATCH /v1/clusterTemplates/{uid}/metadata`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster template.
        """
        self._client.invoke("ClusterTemplates.update_metadata", {
            "uid": uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "extra": extra,
        }, timeout)

    @checked
    def replace_policies(
        self,
        uid: str | ClusterTemplate | ClusterTemplateSummary | palette.TemplateReference | palette.TemplateUse,
        *,
        policies: Sequence[TemplatePolicyOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a template's maintenance policies.

        Mirrors `PATCH /v1/clusterTemplates/{uid}/policies`.

        Args:
            policies: The policies; none removes all.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster template.
        """
        self._client.invoke("ClusterTemplates.replace_policies", {
            "uid": uid,
            "policies": policies,
            "extra": extra,
        }, timeout)

    @checked
    def replace_profiles(
        self,
        uid: str | ClusterTemplate | ClusterTemplateSummary | palette.TemplateReference | palette.TemplateUse,
        *,
        profiles: Sequence[TemplateProfileOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a template's profiles; see `ClusterTemplates.upgrade`.

        Mirrors `PUT /v1/clusterTemplates/{uid}/profiles`.

        Args:
            profiles: The profiles; none removes all.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster template.
        """
        self._client.invoke("ClusterTemplates.replace_profiles", {
            "uid": uid,
            "profiles": profiles,
            "extra": extra,
        }, timeout)

    @checked
    def update_variables(
        self,
        uid: str | ClusterTemplate | ClusterTemplateSummary | palette.TemplateReference | palette.TemplateUse,
        profiles: Sequence[ProfileClusterValues | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Changes the values that clusters have of their own.

        Mirrors `PATCH /v1/clusterTemplates/{uid}/profiles/variables`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster template.
        """
        self._client.invoke("ClusterTemplates.update_variables", {"uid": uid, "profiles": profiles}, timeout)

    @checked
    def upgrade(
        self,
        uid: str | ClusterTemplate | ClusterTemplateSummary | palette.TemplateReference | palette.TemplateUse,
        clusters: str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | TemplateClusterName | palette.WorkspaceCluster | Sequence[str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | TemplateClusterName | palette.WorkspaceCluster],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Has clusters follow the template as it is now, without waiting for their maintenance window.

        Mirrors `PATCH /v1/spectroclusters/clusterTemplates/{uid}/clusters/upgrade`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster template.
        """
        self._client.invoke("ClusterTemplates.upgrade", {"uid": uid, "clusters": clusters}, timeout)

    @checked
    def delete(
        self,
        uid: str | ClusterTemplate | ClusterTemplateSummary | palette.TemplateReference | palette.TemplateUse,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Deletes a template. Its clusters stay as they are.

        Mirrors `DELETE /v1/clusterTemplates/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster template.
        """
        self._client.invoke("ClusterTemplates.delete", {"uid": uid}, timeout)


class AsyncClusterTemplates(Calls):
    """Cluster templates."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        name: str = ANY,
        name_contains: str = ANY,
        clouds: Cloud | Sequence[Cloud] = ANY,
        policy_uid: str = ANY,
        project_uid: str = ANY,
        tags: str | Sequence[str] = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> AsyncPages[ClusterTemplateSummary]:
        """All of them, page by page.

        Mirrors `POST /v1/dashboard/clusterTemplates`.

        Args:
            name: Exactly this name.
            name_contains: A part of the name.
            clouds: The clouds, e.g. `maas`.
            policy_uid: With this policy.
            project_uid: Of this project.
            tags: With one of these tags.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return AsyncPages(self._client, "ClusterTemplates.list", {
            "name": name,
            "name_contains": name_contains,
            "clouds": clouds,
            "policy_uid": policy_uid,
            "project_uid": project_uid,
            "tags": tags,
            "extra": extra,
        }, timeout)

    @checked
    async def get(
        self,
        uid: str | ClusterTemplate | ClusterTemplateSummary | palette.TemplateReference | palette.TemplateUse,
        *,
        timeout: float | timedelta | None = None,
    ) -> ClusterTemplate:
        """One template.

        Mirrors `GET /v1/clusterTemplates/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster template.
        """
        return await self._client.invoke("ClusterTemplates.get", {"uid": uid}, timeout)

    @checked
    async def create(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        cloud_type: str | None = None,
        policies: Sequence[TemplatePolicyOptions | Mapping[str, Any]] | None = None,
        profiles: Sequence[TemplateProfileOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a template and returns its uid.

        Mirrors `POST /v1/clusterTemplates`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            cloud_type: The cloud, e.g. `maas`.
            policies: The maintenance policies.
            profiles: The profiles.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("ClusterTemplates.create", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "cloud_type": cloud_type,
            "policies": policies,
            "profiles": profiles,
            "extra": extra,
        }, timeout)

    @checked
    async def update_metadata(
        self,
        uid: str | ClusterTemplate | ClusterTemplateSummary | palette.TemplateReference | palette.TemplateUse,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a template's name, labels and annotations.

        Mirrors `PATCH /v1/clusterTemplates/{uid}/metadata`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster template.
        """
        await self._client.invoke("ClusterTemplates.update_metadata", {
            "uid": uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "extra": extra,
        }, timeout)

    @checked
    async def replace_policies(
        self,
        uid: str | ClusterTemplate | ClusterTemplateSummary | palette.TemplateReference | palette.TemplateUse,
        *,
        policies: Sequence[TemplatePolicyOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a template's maintenance policies.

        Mirrors `PATCH /v1/clusterTemplates/{uid}/policies`.

        Args:
            policies: The policies; none removes all.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster template.
        """
        await self._client.invoke("ClusterTemplates.replace_policies", {
            "uid": uid,
            "policies": policies,
            "extra": extra,
        }, timeout)

    @checked
    async def replace_profiles(
        self,
        uid: str | ClusterTemplate | ClusterTemplateSummary | palette.TemplateReference | palette.TemplateUse,
        *,
        profiles: Sequence[TemplateProfileOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a template's profiles; see `ClusterTemplates.upgrade`.

        Mirrors `PUT /v1/clusterTemplates/{uid}/profiles`.

        Args:
            profiles: The profiles; none removes all.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster template.
        """
        await self._client.invoke("ClusterTemplates.replace_profiles", {
            "uid": uid,
            "profiles": profiles,
            "extra": extra,
        }, timeout)

    @checked
    async def update_variables(
        self,
        uid: str | ClusterTemplate | ClusterTemplateSummary | palette.TemplateReference | palette.TemplateUse,
        profiles: Sequence[ProfileClusterValues | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Changes the values that clusters have of their own.

        Mirrors `PATCH /v1/clusterTemplates/{uid}/profiles/variables`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster template.
        """
        await self._client.invoke("ClusterTemplates.update_variables", {"uid": uid, "profiles": profiles}, timeout)

    @checked
    async def upgrade(
        self,
        uid: str | ClusterTemplate | ClusterTemplateSummary | palette.TemplateReference | palette.TemplateUse,
        clusters: str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | TemplateClusterName | palette.WorkspaceCluster | Sequence[str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | TemplateClusterName | palette.WorkspaceCluster],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Has clusters follow the template as it is now, without waiting for their maintenance window.

        Mirrors `PATCH /v1/spectroclusters/clusterTemplates/{uid}/clusters/upgrade`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster template.
        """
        await self._client.invoke("ClusterTemplates.upgrade", {"uid": uid, "clusters": clusters}, timeout)

    @checked
    async def delete(
        self,
        uid: str | ClusterTemplate | ClusterTemplateSummary | palette.TemplateReference | palette.TemplateUse,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Deletes a template. Its clusters stay as they are.

        Mirrors `DELETE /v1/clusterTemplates/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster template.
        """
        await self._client.invoke("ClusterTemplates.delete", {"uid": uid}, timeout)
