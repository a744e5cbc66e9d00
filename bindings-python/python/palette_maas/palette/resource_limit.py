# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Literal

from .._listing import module_dir as _module_dir
from .._model import Model
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


LimitedResource = Literal[
    "user",
    "project",
    "apiKey",
    "team",
    "role",
    "cloudaccount",
    "clusterprofile",
    "workspace",
    "registry",
    "privategateway",
    "location",
    "certificate",
    "macro",
    "sshkey",
    "alert",
    "spectrocluster",
    "edgehost",
    "appprofile",
    "appdeployment",
    "edgetoken",
    "clustergroup",
    "filter",
    "systemadmin",
    "spcpolicy",
    "clustertemplate",
]
"""A kind of resource that a tenant limit applies to. Mirrors `v1ResourceLimitType`.

A newer server may return other values.

* `user`: The limit on the number of users.
* `project`: The limit on the number of projects.
* `apiKey`: The limit on the number of API keys.
* `team`: The limit on the number of teams.
* `role`: The limit on the number of roles.
* `cloudaccount`: The limit on the number of cloud accounts.
* `clusterprofile`: The limit on the number of cluster profiles.
* `workspace`: The limit on the number of workspaces.
* `registry`: The limit on the number of registries.
* `privategateway`: The limit on the number of private cloud gateways.
* `location`: The limit on the number of backup locations.
* `certificate`: The limit on the number of certificates.
* `macro`: The limit on the number of macros.
* `sshkey`: The limit on the number of SSH keys.
* `alert`: The limit on the number of alerts.
* `spectrocluster`: The limit on the number of clusters.
* `edgehost`: The limit on the number of edge hosts.
* `appprofile`: The limit on the number of application profiles.
* `appdeployment`: The limit on the number of application deployments.
* `edgetoken`: The limit on the number of registration tokens of edge hosts.
* `clustergroup`: The limit on the number of cluster groups.
* `filter`: The limit on the number of tag filters.
* `systemadmin`: The limit on the number of administrators of the installation.
* `spcpolicy`: The limit on the number of maintenance policies.
* `clustertemplate`: The limit on the number of cluster templates.
"""


class ResourceLimit(Model):
    """The tenant's limit for one kind of resource. Mirrors `v1TenantResourceLimit`."""

    __slots__ = ()

    @property
    def kind(self) -> LimitedResource | None:
        """The kind of resource that the limit applies to."""
        return self._get("kind")

    @property
    def label(self) -> str:
        """The display name of the resource kind."""
        return self._get("label")

    @property
    def limit(self) -> float:
        """Maximum number of resources of the type that `kind` names."""
        return self._get("limit")

    @property
    def max_limit(self) -> float:
        """The highest limit that can be set."""
        return self._get("max_limit")


class ResourceLimitOptions(TypedDict):
    """The desired limit for one kind of resource. Mirrors `v1TenantResourceLimitEntity`."""

    kind: LimitedResource
    """The kind of resource that the limit applies to."""
    limit: int
    """Maximum number of resources of the type that `kind` names."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""
