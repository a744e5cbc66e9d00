# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Calls, checked
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import ANY
from .._pages import AsyncPages, Pages
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


AssignStrategy = Literal["all", "cluster"]
"""Whether a template variable has one shared value or a value per cluster. Mirrors
`v1ClusterTemplateVariable.assignStrategy`.

A newer server may return other values.

* `all`: All of the template's clusters use the same value for the variable.
* `cluster`: Each of the template's clusters has its own value for the variable.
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
"""A cloud type that Palette supports. Mirrors `v1CloudType`.

A newer server may return other values.

* `all`: Any cloud type.
* `aws`: Amazon Web Services.
* `azure`: Microsoft Azure.
* `gcp`: Google Cloud.
* `vsphere`: VMware vSphere.
* `maas`: Canonical MAAS.
* `nested`: Virtual clusters, which run inside a host cluster.
* `baremetal`: Bare-metal machines without a cloud provider.
* `eks`: Amazon Elastic Kubernetes Service (EKS).
* `aks`: Azure Kubernetes Service (AKS).
* `gke`: Google Kubernetes Engine (GKE).
* `edge`: Palette Edge hosts.
* `edge-native`: Edge hosts that run Palette's own agent.
* `apache-cloudstack`: Apache CloudStack.
* `generic`: Any other cloud.
"""


class ClusterTemplate(Model):
    """A cluster template: profiles and policies that are shared by many clusters. Mirrors `v1ClusterTemplate`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The cluster template's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> ClusterTemplateSpec:
        """The specification of the cluster template."""
        return self._get("spec")

    @property
    def status(self) -> ClusterTemplateStatus:
        """The current status of the cluster template."""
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


class ClusterTemplateSpec(Model):
    """The specification of a cluster template. Mirrors `v1ClusterTemplateSpec`."""

    __slots__ = ()

    @property
    def cloud_type(self) -> str:
        """The cloud type, such as `maas` or `all`."""
        return self._get("cloud_type")

    @property
    def clusters(self) -> dict[str, TemplateCluster]:
        """The clusters that use the template, keyed by UID."""
        return self._get("clusters")

    @property
    def policies(self) -> list[TemplatePolicy]:
        """The policies that are attached to the template."""
        return self._get("policies")

    @property
    def profiles(self) -> list[TemplateProfile]:
        """The cluster profiles in the template."""
        return self._get("profiles")


class ClusterTemplateStatus(Model):
    """The rollout status of a cluster template. Mirrors `v1ClusterTemplateStatus`."""

    __slots__ = ()

    @property
    def cluster_status_counts(self) -> TemplateProgress | None:
        """The template's clusters, grouped by rollout state."""
        return self._get("cluster_status_counts")

    @property
    def cluster_variables(self) -> TemplateVariables | None:
        """The number of variables with and without a value."""
        return self._get("cluster_variables")

    @property
    def maintenance(self) -> TemplateMaintenance | None:
        """The template's next maintenance window."""
        return self._get("maintenance")

    @property
    def state(self) -> str:
        """The rollout state: `Pending`, `Applied`, `Failed` or `PartiallyApplied`."""
        return self._get("state")


class ClusterTemplateSummary(Model):
    """A summary of a cluster template, as returned by list calls. Mirrors `v1ClusterTemplateSummary`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The cluster template's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> ClusterTemplateSummarySpec:
        """The specification of the cluster template."""
        return self._get("spec")

    @property
    def status(self) -> ClusterTemplateSummaryStatus:
        """The current status of the cluster template."""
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


class ClusterTemplateSummarySpec(Model):
    """The settings of a cluster template, as shown in a summary of the template. Mirrors `v1ClusterTemplateSummarySpec`."""

    __slots__ = ()

    @property
    def cloud_type(self) -> Cloud | None:
        """The cloud type, such as `maas` or `all`."""
        return self._get("cloud_type")

    @property
    def clusters(self) -> list[TemplateClusterName]:
        """The clusters that use the template."""
        return self._get("clusters")


class ClusterTemplateSummaryStatus(Model):
    """The rollout state and clusters in a template summary. Mirrors `v1ClusterTemplateSummaryStatus`."""

    __slots__ = ()

    @property
    def in_use_clusters(self) -> list[palette.Reference]:
        """The clusters that use the cluster template."""
        return self._get("in_use_clusters")

    @property
    def state(self) -> str:
        """The state of the cluster template, as a free-form string from Palette."""
        return self._get("state")


class ProfileClusterValues(TypedDict):
    """The per-cluster values for the variables of one profile. Mirrors `v1ClusterTemplateProfileVariablesGroup`."""

    uid: str | palette.AttachedProfile | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileTemplate | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | TemplateProfile
    """The UID of the cluster profile."""
    variables: NotRequired[Sequence[VariableClusterValues | Mapping[str, Any]]]
    """The variables of the profile."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class TemplateCluster(Model):
    """A cluster that uses a cluster template. Mirrors `v1ClusterTemplateSpcRef`."""

    __slots__ = ()

    @property
    def cluster_uid(self) -> str:
        """The UID of a cluster that uses the template."""
        return self._get("cluster_uid")

    @property
    def name(self) -> str:
        """The name of a cluster that uses the template."""
        return self._get("name")


class TemplateClusterName(Model):
    """The name and UID of a cluster that uses a template. Mirrors `v1ClusterTemplateSpectroClusterMeta`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of a cluster that uses the template."""
        return self._get("name")

    @property
    def project_uid(self) -> str:
        """The UID of the cluster's project."""
        return self._get("project_uid")

    @property
    def uid(self) -> str:
        """The UID of a cluster that uses the template."""
        return self._get("uid")


class TemplateClusterValue(Model):
    """The value of a variable on one cluster. Mirrors `v1ClusterVariableValue`."""

    __slots__ = ()

    @property
    def uid(self) -> str:
        """The UID of the cluster that the variable's value applies to."""
        return self._get("uid")

    @property
    def value(self) -> str:
        """The variable's value for this cluster."""
        return self._get("value")


class TemplateMaintenance(Model):
    """The next maintenance window of a cluster template. Mirrors `v1ClusterTemplateMaintenanceStatus`."""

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
    """A reference to a policy that is attached to a cluster template. Mirrors `v1PolicyRef`."""

    __slots__ = ()

    @property
    def kind(self) -> str:
        """The kind of policy, such as `maintenance`."""
        return self._get("kind")

    @property
    def uid(self) -> str:
        """The UID of the policy that the template uses."""
        return self._get("uid")


class TemplatePolicyOptions(TypedDict):
    """A reference to a policy to attach to a cluster template. Mirrors `v1PolicyRef`."""

    kind: NotRequired[str]
    """The kind of policy: `maintenance`."""
    uid: str | palette.MaintenancePolicy | palette.MaintenancePolicySummary | TemplatePolicy
    """The UID of the policy that the template uses."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class TemplateProfile(Model):
    """A cluster profile in a template, with its variable values. Mirrors `v1ClusterTemplateProfile`."""

    __slots__ = ()

    @property
    def uid(self) -> str:
        """The UID of the cluster profile."""
        return self._get("uid")

    @property
    def variables(self) -> list[TemplateVariable]:
        """The variables of the profile."""
        return self._get("variables")


class TemplateProfileOptions(TypedDict):
    """A cluster profile in a template, with its variable values. Mirrors `v1ClusterTemplateProfile`."""

    uid: str | palette.AttachedProfile | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileTemplate | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | TemplateProfile
    """The UID of the cluster profile."""
    variables: NotRequired[Sequence[TemplateVariableOptions | Mapping[str, Any]]]
    """The variables of the profile."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class TemplateProgress(Model):
    """The rollout progress of a cluster template. Mirrors `v1ClusterReconcileStatusCounts`."""

    __slots__ = ()

    @property
    def clusters(self) -> TemplateProgressClusters | None:
        """The template's clusters, grouped by rollout state."""
        return self._get("clusters")


class TemplateProgressClusters(Model):
    """The UIDs of a template's clusters, grouped by rollout state. Mirrors `v1ClusterReconcileStatusCounts.clusters`."""

    __slots__ = ()

    @property
    def applied(self) -> list[str]:
        """The UIDs of the clusters that the template has been applied to."""
        return self._get("applied")

    @property
    def failed(self) -> list[str]:
        """The UIDs of the clusters where applying the template failed."""
        return self._get("failed")

    @property
    def pending(self) -> list[str]:
        """The UIDs of the clusters that the template has not been applied to yet."""
        return self._get("pending")


class TemplateValueOptions(TypedDict):
    """The value of a variable on one cluster. Mirrors `v1ClusterVariableValue`."""

    uid: str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | TemplateClusterName | palette.WorkspaceCluster
    """The UID of the cluster that the variable's value applies to."""
    value: str
    """The variable's value for this cluster."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class TemplateVariable(Model):
    """A profile variable in a cluster template. Mirrors `v1ClusterTemplateVariable`."""

    __slots__ = ()

    @property
    def assign_strategy(self) -> AssignStrategy | None:
        """Whether all clusters share one value or each cluster has its own."""
        return self._get("assign_strategy")

    @property
    def clusters(self) -> list[TemplateClusterValue]:
        """The variable's value for each cluster."""
        return self._get("clusters")

    @property
    def name(self) -> str:
        """The name of the variable."""
        return self._get("name")

    @property
    def value(self) -> str:
        """The value of the variable."""
        return self._get("value")


class TemplateVariableOptions(TypedDict):
    """A profile variable in a cluster template. Mirrors `v1ClusterTemplateVariable`."""

    assign_strategy: NotRequired[AssignStrategy]
    """Whether all clusters share one value or each cluster has its own."""
    clusters: NotRequired[Sequence[TemplateValueOptions | Mapping[str, Any]]]
    """The variable's value for each cluster."""
    name: str
    """The name of the variable."""
    value: NotRequired[str]
    """The value of the variable."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class TemplateVariables(Model):
    """The number of template variables with and without a value. Mirrors `v1ClusterVariableStatus`."""

    __slots__ = ()

    @property
    def resolved(self) -> int:
        """The number of variables that have a value."""
        return self._get("resolved")

    @property
    def unresolved(self) -> int:
        """The number of variables that have no value."""
        return self._get("unresolved")


class VariableClusterValues(TypedDict):
    """The per-cluster values for one variable. Mirrors `v1ClusterTemplateVariableClusterMapping`."""

    clusters: NotRequired[Sequence[TemplateValueOptions | Mapping[str, Any]]]
    """The variable's value for each cluster."""
    name: str
    """The name of the variable."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class ClusterTemplates(Calls):
    """Manages cluster templates."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        name: str = ANY,
        name_contains: str = ANY,
        clouds: Cloud | Sequence[Cloud] = ANY,
        policy_uid: str | palette.MaintenancePolicy | palette.MaintenancePolicySummary | TemplatePolicy = ANY,
        project_uid: str | palette.Project | palette.ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles = ANY,
        tags: str | Sequence[str] = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Pages[ClusterTemplateSummary]:
        """Lists the cluster templates, one page at a time.

        Calls `POST /v1/dashboard/clusterTemplates`.

        Args:
            name: Only cluster templates with exactly this name.
            name_contains: Only cluster templates whose name contains this text.
            clouds: Only cluster templates for these cloud types, such as `maas`.
            policy_uid: Only templates that use the policy with this UID.
            project_uid: Only templates in the project with this UID.
            tags: Only cluster templates that have one of these tags.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Gets a cluster template.

        Calls `GET /v1/clusterTemplates/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        policies: Sequence[TemplatePolicyOptions | Mapping[str, Any] | str | palette.MaintenancePolicy | palette.MaintenancePolicySummary | TemplatePolicy] | None = None,
        profiles: Sequence[TemplateProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | TemplateProfile] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a cluster template and returns its UID.

        Calls `POST /v1/clusterTemplates`.

        Args:
            name: The name of the cluster template.
            annotations: The annotations of the cluster template.
            labels: The labels of the cluster template. The Palette console shows them as tags.
            cloud_type: The cloud type, such as `maas`.
            policies: The maintenance policies to attach to the template.
            profiles: The cluster profiles in the template.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Updates a template's name, labels and annotations.

        The settings that you omit keep their values.

        Calls `PATCH /v1/clusterTemplates/{uid}/metadata`.

        Args:
            name: The name of the cluster template.
            annotations: The annotations of the cluster template.
            labels: The labels of the cluster template. The Palette console shows them as tags.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        policies: Sequence[TemplatePolicyOptions | Mapping[str, Any] | str | palette.MaintenancePolicy | palette.MaintenancePolicySummary | TemplatePolicy] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a template's maintenance policies.

        To keep a value, read it with `ClusterTemplates.get`, and pass it back with your edits.

        Calls `PATCH /v1/clusterTemplates/{uid}/policies`.

        Args:
            policies: The complete list of policies. An empty list removes all policies.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        profiles: Sequence[TemplateProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | TemplateProfile] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a template's profiles. Use `ClusterTemplates.upgrade` to roll out the change immediately.

        To keep a value, read it with `ClusterTemplates.get`, and pass it back with your edits.

        Calls `PUT /v1/clusterTemplates/{uid}/profiles`.

        Args:
            profiles: The complete list of profiles. An empty list removes all profiles.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Updates the per-cluster values of a template's variables.

        Calls `PATCH /v1/clusterTemplates/{uid}/profiles/variables`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Rolls out the current template to clusters without waiting for their maintenance window.

        Calls `PATCH /v1/spectroclusters/clusterTemplates/{uid}/clusters/upgrade`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Deletes a cluster template. Its clusters are not changed.

        Calls `DELETE /v1/clusterTemplates/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster template.
        """
        self._client.invoke("ClusterTemplates.delete", {"uid": uid}, timeout)


class AsyncClusterTemplates(Calls):
    """Manages cluster templates."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        name: str = ANY,
        name_contains: str = ANY,
        clouds: Cloud | Sequence[Cloud] = ANY,
        policy_uid: str | palette.MaintenancePolicy | palette.MaintenancePolicySummary | TemplatePolicy = ANY,
        project_uid: str | palette.Project | palette.ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles = ANY,
        tags: str | Sequence[str] = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> AsyncPages[ClusterTemplateSummary]:
        """Lists the cluster templates, one page at a time.

        Calls `POST /v1/dashboard/clusterTemplates`.

        Args:
            name: Only cluster templates with exactly this name.
            name_contains: Only cluster templates whose name contains this text.
            clouds: Only cluster templates for these cloud types, such as `maas`.
            policy_uid: Only templates that use the policy with this UID.
            project_uid: Only templates in the project with this UID.
            tags: Only cluster templates that have one of these tags.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Gets a cluster template.

        Calls `GET /v1/clusterTemplates/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        policies: Sequence[TemplatePolicyOptions | Mapping[str, Any] | str | palette.MaintenancePolicy | palette.MaintenancePolicySummary | TemplatePolicy] | None = None,
        profiles: Sequence[TemplateProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | TemplateProfile] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a cluster template and returns its UID.

        Calls `POST /v1/clusterTemplates`.

        Args:
            name: The name of the cluster template.
            annotations: The annotations of the cluster template.
            labels: The labels of the cluster template. The Palette console shows them as tags.
            cloud_type: The cloud type, such as `maas`.
            policies: The maintenance policies to attach to the template.
            profiles: The cluster profiles in the template.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Updates a template's name, labels and annotations.

        The settings that you omit keep their values.

        Calls `PATCH /v1/clusterTemplates/{uid}/metadata`.

        Args:
            name: The name of the cluster template.
            annotations: The annotations of the cluster template.
            labels: The labels of the cluster template. The Palette console shows them as tags.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        policies: Sequence[TemplatePolicyOptions | Mapping[str, Any] | str | palette.MaintenancePolicy | palette.MaintenancePolicySummary | TemplatePolicy] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a template's maintenance policies.

        To keep a value, read it with `ClusterTemplates.get`, and pass it back with your edits.

        Calls `PATCH /v1/clusterTemplates/{uid}/policies`.

        Args:
            policies: The complete list of policies. An empty list removes all policies.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        profiles: Sequence[TemplateProfileOptions | Mapping[str, Any] | str | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | TemplateProfile] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a template's profiles. Use `ClusterTemplates.upgrade` to roll out the change immediately.

        To keep a value, read it with `ClusterTemplates.get`, and pass it back with your edits.

        Calls `PUT /v1/clusterTemplates/{uid}/profiles`.

        Args:
            profiles: The complete list of profiles. An empty list removes all profiles.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Updates the per-cluster values of a template's variables.

        Calls `PATCH /v1/clusterTemplates/{uid}/profiles/variables`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Rolls out the current template to clusters without waiting for their maintenance window.

        Calls `PATCH /v1/spectroclusters/clusterTemplates/{uid}/clusters/upgrade`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Deletes a cluster template. Its clusters are not changed.

        Calls `DELETE /v1/clusterTemplates/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster template.
        """
        await self._client.invoke("ClusterTemplates.delete", {"uid": uid}, timeout)
