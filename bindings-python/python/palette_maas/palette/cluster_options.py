# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Literal

from .. import palette
from .._listing import module_dir as _module_dir
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


BindingType = Literal["RoleBinding", "ClusterRoleBinding"]
"""The kind of a Kubernetes role binding. Mirrors `v1ClusterRbacBinding.type`.

A newer server may return other values.

* `RoleBinding`: Grants the role within one namespace.
* `ClusterRoleBinding`: Grants the role across the whole cluster.
"""


DeploymentType = Literal["hypershift", "openshift"]
"""The role of a cluster in a HyperShift deployment. Mirrors `v1ClusterDeploymentType`.

A newer server may return other values.

* `hypershift`: The cluster hosts the control planes of other clusters.
* `openshift`: The cluster's control plane is hosted on another cluster.
"""


HostEndpointType = Literal["Ingress", "LoadBalancer"]
"""How virtual clusters are exposed on their host cluster. Mirrors `v1HostClusterEndpoint.type`.

A newer server may return other values.

* `Ingress`: The host cluster exposes its virtual clusters through an ingress.
* `LoadBalancer`: The host cluster exposes its virtual clusters through a load balancer.
"""


RoleKind = Literal["Role", "ClusterRole"]
"""The kind of a Kubernetes role. Mirrors `v1ClusterRoleRef.kind`.

A newer server may return other values.

* `Role`: A Kubernetes Role, which applies in one namespace.
* `ClusterRole`: A Kubernetes ClusterRole, which is not tied to a namespace.
"""


SubjectType = Literal["User", "Group", "ServiceAccount"]
"""The kind of subject in a Kubernetes role binding. Mirrors `v1ClusterRbacSubjects.type`.

A newer server may return other values.

* `User`: A Kubernetes user.
* `Group`: A Kubernetes group.
* `ServiceAccount`: A Kubernetes service account.
"""


class HostClusterOptions(TypedDict):
    """The settings for hosting virtual clusters on a cluster. Mirrors `v1HostClusterConfig`."""

    enabled: NotRequired[bool]
    """Whether the cluster can host virtual clusters."""
    endpoint_type: NotRequired[HostEndpointType]
    """How virtual clusters are exposed: through an ingress or a load balancer."""
    ingress_host: NotRequired[str]
    """The hostname of the ingress that exposes the virtual clusters."""
    ingress_port: NotRequired[int]
    """The port of the ingress that exposes the virtual clusters."""
    external_ips: NotRequired[str | Sequence[str]]
    """The external IP addresses of the load balancer."""
    external_traffic_policy: NotRequired[str]
    """The external traffic policy of the load balancer."""
    source_ranges: NotRequired[str | Sequence[str]]
    """The source CIDRs that are allowed to reach the load balancer."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class HyperShiftOptions(TypedDict):
    """The OpenShift or HyperShift settings of a cluster. Mirrors `v1HyperShiftConfig`."""

    deployment_type: NotRequired[DeploymentType]
    """The cluster's role: a HyperShift host or a hosted OpenShift cluster."""
    host_cluster_uid: NotRequired[str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | palette.WorkspaceCluster]
    """The UID of the cluster that hosts the control plane. Required for `openshift`."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class Location(TypedDict):
    """The geographic location of a cluster. Mirrors `v1ClusterLocation`."""

    country_code: NotRequired[str]
    """The code of the country where the cluster is located."""
    country_name: NotRequired[str]
    """The name of the country where the cluster is located."""
    region_code: NotRequired[str]
    """The code of the geographic region where the cluster is located."""
    region_name: NotRequired[str]
    """The name of the geographic region where the cluster is located."""
    latitude: NotRequired[float]
    """The latitude of the cluster's location, in degrees."""
    longitude: NotRequired[float]
    """The longitude of the cluster's location, in degrees."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class NamespaceOptions(TypedDict):
    """The resource quota for a namespace. Mirrors `v1ClusterNamespaceResourceInputEntity`."""

    name: str
    """The namespace name, or a regular expression if `is_regex` is set."""
    is_regex: NotRequired[bool]
    """Whether the namespace's name is a regular expression."""
    cpu_cores: NotRequired[float]
    """Maximum number of CPU cores that the namespace can use."""
    memory_mib: NotRequired[float]
    """Maximum memory that the namespace can use, in MiB."""
    gpu_limit: NotRequired[int]
    """Maximum number of GPUs that the namespace can use. -1 means no limit."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class RbacOptions(TypedDict):
    """A named set of Kubernetes role bindings. Mirrors `v1ClusterRbacInputEntity`."""

    name: NotRequired[str]
    """The name of the set of role bindings."""
    bindings: NotRequired[Sequence[RoleBindingOptions | Mapping[str, Any]]]
    """The role bindings in the set."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class RoleBindingOptions(TypedDict):
    """A Kubernetes role binding, which grants a role to subjects. Mirrors `v1ClusterRbacBinding`."""

    kind: NotRequired[BindingType]
    """The kind of binding: `RoleBinding` or `ClusterRoleBinding`."""
    namespace: NotRequired[str]
    """The namespace that a `RoleBinding` applies to."""
    role_kind: NotRequired[RoleKind]
    """The kind of role: `Role` or `ClusterRole`."""
    role_name: NotRequired[str]
    """The name of the Kubernetes role to grant."""
    subjects: NotRequired[Sequence[SubjectOptions | Mapping[str, Any]]]
    """The users, groups and service accounts that are granted the role."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class SubjectOptions(TypedDict):
    """A subject of a role binding: a user, group or service account. Mirrors `v1ClusterRbacSubjects`."""

    kind: NotRequired[SubjectType]
    """The kind of subject: user, group or service account."""
    name: NotRequired[str]
    """The name of the user, group or service account."""
    namespace: NotRequired[str]
    """The namespace of the service account."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""
