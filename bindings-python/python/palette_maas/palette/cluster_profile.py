# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

import builtins
from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Calls, Handle, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import ANY
from .._pages import AsyncPages, Pages
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


FileFormat = Literal["yaml", "json"]
"""The file format for exporting or importing a profile.

A newer server may return other values.

* `yaml`: The YAML format.
* `json`: The JSON format.
"""


ProfileType = Literal["cluster", "infra", "add-on", "system"]
"""The type of a cluster profile. Mirrors `v1ProfileType`.

A newer server may return other values.

* `cluster`: A full profile, with infrastructure layers and add-ons.
* `infra`: An infrastructure profile, with the OS, Kubernetes, network and storage layers.
* `add-on`: A profile that adds applications or services to a cluster.
* `system`: A profile that Palette itself uses.
"""


Scope = Literal["system", "tenant", "project", "resource"]
"""The scope that a resource or role belongs to. Mirrors `v1Scope`.

A newer server may return other values.

* `system`: The scope that covers the whole Palette installation.
* `tenant`: The scope that covers the tenant and all of its projects.
* `project`: The scope that covers a single project.
* `resource`: The scope that covers individual resources.
"""


class BulkDeletion(Model):
    """The result of a bulk deletion. Mirrors `v1BulkDeleteResponse`."""

    __slots__ = ()

    @property
    def deleted_count(self) -> int:
        """The number of resources that were deleted."""
        return self._get("deleted_count")

    @property
    def failures(self) -> list[DeletionFailure]:
        """The resources that could not be deleted, with the reasons."""
        return self._get("failures")

    @property
    def is_succeeded(self) -> bool:
        """Whether the deletion succeeded."""
        return self._get("is_succeeded")

    @property
    def message(self) -> str:
        """A human-readable message about the result of the bulk deletion."""
        return self._get("message")


class ClusterProfile(Model):
    """One version of a cluster profile, the stack of packs that Palette installs on a cluster. Mirrors `v1ClusterProfile`."""

    __slots__ = ()

    @property
    def api_version(self) -> str:
        """The API version of the resource's schema."""
        return self._get("api_version")

    @property
    def kind(self) -> str:
        """The resource kind, as reported by Palette."""
        return self._get("kind")

    @property
    def metadata(self) -> palette.Metadata:
        """The cluster profile's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> ClusterProfileSpec:
        """The specification of the cluster profile."""
        return self._get("spec")

    @property
    def status(self) -> ClusterProfileStatus:
        """The profile's status, including the clusters that use it."""
        return self._get("status")

    @other_name
    def packs(self) -> list[palette.Pack]:
        """The profile's packs."""
        return self._get("packs")

    @other_name
    def has_unpublished_changes(self) -> bool:
        """Whether the draft differs from the published content, which is all that clusters get. In a list, a change of only pack values does not show."""
        return self._get("has_unpublished_changes")

    @other_name
    def kubernetes_version(self) -> str | None:
        """The version of the Kubernetes pack, such as `1.33.4`, if there is such a pack."""
        return self._get("kubernetes_version")

    @other_name
    def tags(self) -> list[str]:
        """The tags, each as `key` or `key:value`."""
        return self._get("tags")

    @other_name
    def version(self) -> str:
        """The same as `spec.version`."""
        return self.spec.version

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


class ClusterProfileSpec(Model):
    """The specification of a profile. Mirrors `v1ClusterProfileSpec`."""

    __slots__ = ()

    @property
    def version(self) -> str:
        """The profile's version, such as `1.2.0`."""
        return self._get("version")

    @property
    def versions(self) -> list[ClusterProfileVersion]:
        """All versions of the profile."""
        return self._get("versions")

    @property
    def published(self) -> ClusterProfileTemplate | None:
        """The published content, which clusters use."""
        return self._get("published")

    @property
    def draft(self) -> ClusterProfileTemplate | None:
        """The unpublished draft of the cluster profile."""
        return self._get("draft")


class ClusterProfileStatus(Model):
    """The status of a cluster profile, including where it is used. Mirrors `v1ClusterProfileStatus`."""

    __slots__ = ()

    @property
    def is_published(self) -> bool:
        """Whether the profile is published."""
        return self._get("is_published")

    @property
    def has_user_macros(self) -> bool:
        """Whether the pack values contain user-defined macros."""
        return self._get("has_user_macros")

    @property
    def in_use_clusters(self) -> list[palette.Reference]:
        """The clusters that use the cluster profile."""
        return self._get("in_use_clusters")

    @property
    def in_use_cluster_uids(self) -> list[str]:
        """The UIDs of the clusters that use the profile."""
        return self._get("in_use_cluster_uids")

    @property
    def fips(self) -> palette.ClusterFips | None:
        """The FIPS compliance of the cluster profile."""
        return self._get("fips")

    @property
    def in_use_cluster_templates(self) -> list[palette.Reference]:
        """The cluster templates that use the cluster profile."""
        return self._get("in_use_cluster_templates")

    @property
    def pack(self) -> ProfilePacks | None:
        """The number of deleted, deprecated and disabled packs in the profile."""
        return self._get("pack")


class ClusterProfileSummary(Model):
    """A summary of a profile, as returned by list calls. Mirrors `v1ClusterProfileSummary`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The cluster profile's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> ClusterProfileSpec:
        """The specification of the cluster profile."""
        return self._get("spec")

    @property
    def status(self) -> ClusterProfileStatus:
        """The profile's status, including the clusters that use it."""
        return self._get("status")

    @other_name
    def packs(self) -> list[palette.Pack]:
        """The profile's packs."""
        return self._get("packs")

    @other_name
    def has_unpublished_changes(self) -> bool:
        """Whether the draft differs from the published content, which is all that clusters get. In a list, a change of only pack values does not show."""
        return self._get("has_unpublished_changes")

    @other_name
    def kubernetes_version(self) -> str | None:
        """The version of the Kubernetes pack, such as `1.33.4`, if there is such a pack."""
        return self._get("kubernetes_version")

    @other_name
    def tags(self) -> list[str]:
        """The tags, each as `key` or `key:value`."""
        return self._get("tags")

    @other_name
    def version(self) -> str:
        """The same as `spec.version`."""
        return self.spec.version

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


class ClusterProfileTemplate(Model):
    """The content of a cluster profile: its type and its packs. Mirrors `v1ClusterProfileTemplate`."""

    __slots__ = ()

    @property
    def uid(self) -> str:
        """The UID of the profile."""
        return self._get("uid")

    @property
    def name(self) -> str:
        """The name of the profile."""
        return self._get("name")

    @property
    def cloud_type(self) -> str:
        """The cloud type, such as `maas` or `all`."""
        return self._get("cloud_type")

    @property
    def kind(self) -> ProfileType | None:
        """The profile type, such as `cluster`, `infra` or `add-on`."""
        return self._get("kind")

    @property
    def packs(self) -> list[palette.Pack]:
        """The packs in the profile, ordered from the lowest layer to the highest."""
        return self._get("packs")

    @property
    def profile_version(self) -> str:
        """The profile's version."""
        return self._get("profile_version")

    @property
    def version(self) -> int:
        """A revision counter. For the profile's version, such as `1.1.0`, see `profile_version`."""
        return self._get("version")

    @property
    def related_object(self) -> palette.Reference | None:
        """The resource that this copy of the profile belongs to."""
        return self._get("related_object")

    @property
    def pack_server_refs(self) -> list[palette.Reference]:
        """The registries that provide the profile's packs."""
        return self._get("pack_server_refs")

    @property
    def pack_server_secret(self) -> str | None:
        """The secret for accessing the pack registries."""
        return self._get("pack_server_secret")

    @other_name
    def type(self) -> ProfileType | None:
        """The same as `kind`."""
        return self.kind


class ClusterProfileVersion(Model):
    """The version number and UID of one profile version. Mirrors `v1ClusterProfileVersion`."""

    __slots__ = ()

    @property
    def uid(self) -> str:
        """The UID of this version of the profile."""
        return self._get("uid")

    @property
    def version(self) -> str:
        """The profile version, such as `1.2.0`."""
        return self._get("version")


class DeletionFailure(Model):
    """A resource that a bulk deletion could not delete. Mirrors `v1BulkDeleteFailure`."""

    __slots__ = ()

    @property
    def message(self) -> str:
        """The reason why the resource was not deleted."""
        return self._get("message")

    @property
    def name(self) -> str:
        """The name of the resource that could not be deleted."""
        return self._get("name")

    @property
    def uid(self) -> str:
        """The UID of the resource that could not be deleted."""
        return self._get("uid")


class Manifest(Model):
    """A Kubernetes manifest that is attached to a pack. Mirrors `v1ManifestEntity`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The manifest's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> ManifestSpec:
        """The specification of the manifest."""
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


class ManifestContent(Model):
    """The content of a manifest. Mirrors `v1ManifestData`."""

    __slots__ = ()

    @property
    def content(self) -> str:
        """The manifest content, as YAML."""
        return self._get("content")

    @property
    def digest(self) -> str:
        """The digest of the manifest content."""
        return self._get("digest")


class ManifestSpec(Model):
    """The draft and published content of a manifest. Mirrors `v1ManifestSpec`."""

    __slots__ = ()

    @property
    def draft(self) -> ManifestContent | None:
        """The unpublished draft of the manifest."""
        return self._get("draft")

    @property
    def published(self) -> ManifestContent | None:
        """The published content, which clusters use."""
        return self._get("published")


class NewManifestOptions(TypedDict):
    """A Kubernetes manifest to attach to a new pack. Mirrors `v1ManifestInputEntity`."""

    content: str
    """The manifest content, as YAML."""
    name: str
    """The name of the manifest."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class ProfileName(Model):
    """The name, UID and version of a cluster profile. Mirrors `v1ClusterProfileMetadata`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Reference:
        """The profile's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> ProfileNameSpec:
        """The version and cloud type of the profile."""
        return self._get("spec")

    @other_name
    def created_at(self) -> datetime | None:
        """When the resource was created. Palette usually omits this from this list, so use `get`."""
        return self._get("created_at")

    @other_name
    def version(self) -> str:
        """The version, such as `1.0.0`."""
        return self._get("version")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class ProfileNameSpec(Model):
    """The version and cloud type of a profile. Mirrors `v1ClusterProfileMetadata.spec`."""

    __slots__ = ()

    @property
    def cloud_type(self) -> str:
        """The cloud type, such as `maas` or `all`."""
        return self._get("cloud_type")

    @property
    def version(self) -> str:
        """The version of the profile."""
        return self._get("version")


class ProfileOptions(TypedDict):
    """A profile to attach to a cluster, with cluster-specific values. Mirrors `v1SpectroClusterProfileEntity`."""

    uid: str | palette.AttachedProfile | ClusterProfile | ClusterProfileSummary | ClusterProfileTemplate | ClusterProfileVersion | ProfileName | palette.ProfileSummary | palette.TemplateProfile
    """The profile, its UID or `name@version`."""
    replaces: NotRequired[str | palette.AttachedProfile | ClusterProfile | ClusterProfileSummary | ClusterProfileTemplate | ClusterProfileVersion | ProfileName | palette.ProfileSummary | palette.TemplateProfile]
    """The UID of the attached profile version that this one replaces. Default: the attached version of the same
    profile, if there is one.
    """
    packs: NotRequired[Sequence[palette.PackOptions | Mapping[str, Any]]]
    """The packs whose values override the profile's."""
    variables: NotRequired[Sequence[Variable | Mapping[str, Any]]]
    """The values for the profile's variables."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class ProfilePackOptions(TypedDict):
    """A pack in a new profile. Identify it either by UID or by registry, name and tag. Mirrors `v1PackManifestEntity`."""

    layer: NotRequired[str]
    """The profile layer that the pack provides, such as `os`, `k8s` or `cni`."""
    manifests: NotRequired[Sequence[NewManifestOptions | Mapping[str, Any]]]
    """The Kubernetes manifests attached to the pack."""
    name: str
    """The name of the pack, such as `kubernetes`."""
    registry_uid: NotRequired[str | palette.BasicOciRegistry | palette.EcrRegistry | palette.HelmRegistry | palette.HelmRegistrySummary | palette.OciRegistry | palette.PackInRegistry | palette.PackRegistry | palette.PackRegistrySummary | palette.Registry]
    """The UID of the registry that provides the pack."""
    tag: NotRequired[str]
    """The version tag, such as `1.30.x`. A tag can point to newer versions over time."""
    kind: NotRequired[palette.PackType]
    """The pack type: a Palette pack, a Helm chart, a manifest or an OCI artifact."""
    pack_uid: NotRequired[str]
    """The UID of the pack in its registry."""
    values: NotRequired[str]
    """The pack's values, as YAML. Default: the values from the registry."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class ProfilePacks(Model):
    """The number of deleted, deprecated and disabled packs in a profile. Mirrors `v1ClusterProfilePackSummary`."""

    __slots__ = ()

    @property
    def deleted(self) -> float:
        """The number of packs that were deleted from their registry."""
        return self._get("deleted")

    @property
    def deprecated(self) -> float:
        """The number of deprecated packs in the profile."""
        return self._get("deprecated")

    @property
    def disabled(self) -> float:
        """The number of disabled packs in the profile."""
        return self._get("disabled")


class Variable(TypedDict):
    """The value of a profile variable on a cluster. Mirrors `v1SpectroClusterVariable`."""

    name: str
    """The name of the profile variable."""
    value: NotRequired[str]
    """The value of the variable on this cluster."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class ClusterProfileHandle(Handle):
    """Operates on one cluster profile, identified by UID or as `name@version`."""

    __slots__ = ()

    _definition = "ClusterProfileHandle"

    @property
    def uid(self) -> str:
        """The identifier of the `ClusterProfile`."""
        return self._keys["uid"]

    @checked
    def get(self, *, timeout: float | timedelta | None = None) -> ClusterProfile:
        """Gets the profile, including its packs.

        Calls `GET /v1/clusterprofiles/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return self._client.invoke("ClusterProfileHandle.get", {"uid": self.uid}, timeout)

    @checked
    def summary(self, *, timeout: float | timedelta | None = None) -> ClusterProfileSummary:
        """Gets a summary of the profile.

        Calls `GET /v1/dashboard/clusterprofiles/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return self._client.invoke("ClusterProfileHandle.summary", {"uid": self.uid}, timeout)

    @checked
    def update(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        packs: Sequence[palette.PackUpdateOptions | Mapping[str, Any]] | None = None,
        kind: ProfileType | None = None,
        version: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the profile's packs and version. Call `ClusterProfileHandle.publish` to make the changes available to
        clusters.

        The settings that you omit keep their values.

        Calls `PUT /v1/clusterprofiles/{uid}`.

        Args:
            name: The name of the cluster profile.
            annotations: The annotations of the cluster profile. The `description` annotation holds its description.
            labels: The labels of the cluster profile. The Palette console shows them as tags.
            packs: The packs in the profile, ordered from the lowest layer to the highest.
            kind: The profile type, such as `cluster`, `infra` or `add-on`.
            version: The version of the cluster profile, such as `1.2.0`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        self._client.invoke("ClusterProfileHandle.update", {
            "uid": self.uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "packs": packs,
            "kind": kind,
            "version": version,
            "extra": extra,
        }, timeout)

    @checked
    def update_metadata(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        version: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the profile's name, labels, annotations and version.

        The settings that you omit keep their values.

        Calls `PATCH /v1/clusterprofiles/{uid}/metadata`.

        Args:
            name: The name of the profile.
            annotations: The annotations of the profile. The `description` annotation holds its description.
            labels: The labels of the profile. The Palette console shows them as tags.
            version: The version of the profile, such as `1.2.0`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        self._client.invoke("ClusterProfileHandle.update_metadata", {
            "uid": self.uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "version": version,
            "extra": extra,
        }, timeout)

    @checked
    def publish(self, *, timeout: float | timedelta | None = None) -> None:
        """Publishes the profile's draft. Clusters that use the profile get an update notification.

        Calls `PATCH /v1/clusterprofiles/{uid}/publish`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        self._client.invoke("ClusterProfileHandle.publish", {"uid": self.uid}, timeout)

    @checked
    def delete(self, *, timeout: float | timedelta | None = None) -> None:
        """Deletes the profile. The driver's `delete_profile` also names the clusters that use it, and follows a saved
        plan.

        Calls `DELETE /v1/clusterprofiles/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if clusters still use the profile.
        """
        self._client.invoke("ClusterProfileHandle.delete", {"uid": self.uid}, timeout)

    @checked
    def copy(
        self,
        *,
        name: str,
        project_uid: str | palette.Project | palette.ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles | None = None,
        scope: Scope | None = None,
        version: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Clones the profile and returns the UID of the copy.

        Calls `POST /v1/clusterprofiles/{uid}/clone`.

        Args:
            name: The name of the new profile.
            project_uid: The UID of the project to clone the profile into. Default: the client's project.
            scope: The scope that owns the new profile. Default: project.
            version: The version of the new profile. Default: the version of the original.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("ClusterProfileHandle.copy", {
            "uid": self.uid,
            "name": name,
            "project_uid": project_uid,
            "scope": scope,
            "version": version,
            "extra": extra,
        }, timeout)

    @checked
    def export(self, format: FileFormat | None = None, *, timeout: float | timedelta | None = None) -> bytes:
        """Exports the profile as a file for `ClusterProfiles.import_file`. Palette allows one export every 10 seconds.

        `format` is the format of the file.

        Calls `GET /v1/clusterprofiles/{uid}/export`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return self._client.invoke("ClusterProfileHandle.export", {"uid": self.uid, "format": format}, timeout)

    @checked
    def download(self, *, timeout: float | timedelta | None = None) -> bytes:
        """Downloads the profile's packs as a `tar.gz` archive. Palette allows one download every 10 seconds.

        Calls `GET /v1/clusterprofiles/{uid}/spc/download`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return self._client.invoke("ClusterProfileHandle.download", {"uid": self.uid}, timeout)

    @checked
    def packs(self, *, timeout: float | timedelta | None = None) -> List[palette.AttachedPack]:
        """Lists the profile's packs and their values.

        Calls `GET /v1/clusterprofiles/{uid}/packs`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return self._client.invoke("ClusterProfileHandle.packs", {"uid": self.uid}, timeout)

    @checked
    def add_pack(
        self,
        *,
        name: str,
        layer: str | None = None,
        manifests: Sequence[NewManifestOptions | Mapping[str, Any]] | None = None,
        registry_uid: str | palette.BasicOciRegistry | palette.EcrRegistry | palette.HelmRegistry | palette.HelmRegistrySummary | palette.OciRegistry | palette.PackInRegistry | palette.PackRegistry | palette.PackRegistrySummary | palette.Registry | None = None,
        tag: str | None = None,
        kind: palette.PackType | None = None,
        pack_uid: str | None = None,
        values: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Adds a pack to the draft and returns its UID.

        Calls `POST /v1/clusterprofiles/{uid}/packs`.

        Args:
            name: The name of the pack, such as `kubernetes`.
            layer: The profile layer that the pack provides, such as `os`, `k8s` or `cni`.
            manifests: The Kubernetes manifests attached to the pack.
            registry_uid: The UID of the registry that provides the pack.
            tag: The version tag, such as `1.30.x`. A tag can point to newer versions over time.
            kind: The pack type: a Palette pack, a Helm chart, a manifest or an OCI artifact.
            pack_uid: The UID of the pack in its registry.
            values: The pack's values, as YAML. Default: the values from the registry.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("ClusterProfileHandle.add_pack", {
            "uid": self.uid,
            "layer": layer,
            "manifests": manifests,
            "name": name,
            "registry_uid": registry_uid,
            "tag": tag,
            "kind": kind,
            "pack_uid": pack_uid,
            "values": values,
            "extra": extra,
        }, timeout)

    @checked
    def update_pack(
        self,
        pack: str,
        *,
        tag: str | None = None,
        values: str | None = None,
        patch: Any | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Changes the version or the values of one pack in the draft. The other packs and all manifests stay. Call
        `ClusterProfileHandle.publish` to make the change available to clusters.

        Calls `PUT /v1/clusterprofiles/{uid}/packs/{packName}`.

        Args:
            tag: The new version of the pack, such as `1.33.4`. Default: the current version.
            values: The complete values of the pack, as YAML. Default: the version's values from the registry, with the
                profile's changes to them.
            patch: An object to merge into the values: maps merge, lists replace, and null removes a key.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the pack or its version does not exist. `StateConflictError` if the profile and the new
                version change the same value.
        """
        self._client.invoke("ClusterProfileHandle.update_pack", {
            "uid": self.uid,
            "pack": pack,
            "tag": tag,
            "values": values,
            "patch": patch,
            "extra": extra,
        }, timeout)

    @checked
    def remove_pack(self, pack: str, *, timeout: float | timedelta | None = None) -> None:
        """Removes a pack from the draft.

        Calls `DELETE /v1/clusterprofiles/{uid}/packs/{packName}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        self._client.invoke("ClusterProfileHandle.remove_pack", {"uid": self.uid, "pack": pack}, timeout)

    @checked
    def manifests(self, pack: str, *, timeout: float | timedelta | None = None) -> List[Manifest]:
        """Lists the manifests that are attached to a pack.

        Calls `GET /v1/clusterprofiles/{uid}/packs/{packName}/manifests`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return self._client.invoke("ClusterProfileHandle.manifests", {"uid": self.uid, "pack": pack}, timeout)

    @checked
    def variables(self, *, timeout: float | timedelta | None = None) -> list[palette.ProfileVariable]:
        """Lists the profile's variables.

        Calls `GET /v1/clusterprofiles/{uid}/variables`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such profile variable.
        """
        return self._client.invoke("ClusterProfileHandle.variables", {"uid": self.uid}, timeout)

    @checked
    def replace_variables(
        self,
        *,
        variables: Sequence[palette.VariableOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces all of the profile's variables.

        To keep a value, read it with `ClusterProfileHandle.variables`, and pass it back with your edits.

        Calls `PUT /v1/clusterprofiles/{uid}/variables`.

        Args:
            variables: The variables of the profile.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such profile variable.
        """
        self._client.invoke("ClusterProfileHandle.replace_variables", {
            "uid": self.uid,
            "variables": variables,
            "extra": extra,
        }, timeout)

    @checked
    def update_variables(
        self,
        *,
        variables: Sequence[palette.VariableOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the profile's variables. Variables that do not exist yet are added.

        Calls `PATCH /v1/clusterprofiles/{uid}/variables`.

        Args:
            variables: The variables of the profile.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such profile variable.
        """
        self._client.invoke("ClusterProfileHandle.update_variables", {
            "uid": self.uid,
            "variables": variables,
            "extra": extra,
        }, timeout)

    @checked
    def remove_variables(self, names: str | Sequence[str], *, timeout: float | timedelta | None = None) -> None:
        """Removes variables from the profile by name.

        Calls `DELETE /v1/clusterprofiles/{uid}/variables`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such profile variable.
        """
        self._client.invoke("ClusterProfileHandle.remove_variables", {"uid": self.uid, "names": names}, timeout)


class AsyncClusterProfileHandle(Handle):
    """Operates on one cluster profile, identified by UID or as `name@version`."""

    __slots__ = ()

    _definition = "ClusterProfileHandle"

    @property
    def uid(self) -> str:
        """The identifier of the `ClusterProfile`."""
        return self._keys["uid"]

    @checked
    async def get(self, *, timeout: float | timedelta | None = None) -> ClusterProfile:
        """Gets the profile, including its packs.

        Calls `GET /v1/clusterprofiles/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return await self._client.invoke("ClusterProfileHandle.get", {"uid": self.uid}, timeout)

    @checked
    async def summary(self, *, timeout: float | timedelta | None = None) -> ClusterProfileSummary:
        """Gets a summary of the profile.

        Calls `GET /v1/dashboard/clusterprofiles/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return await self._client.invoke("ClusterProfileHandle.summary", {"uid": self.uid}, timeout)

    @checked
    async def update(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        packs: Sequence[palette.PackUpdateOptions | Mapping[str, Any]] | None = None,
        kind: ProfileType | None = None,
        version: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the profile's packs and version. Call `ClusterProfileHandle.publish` to make the changes available to
        clusters.

        The settings that you omit keep their values.

        Calls `PUT /v1/clusterprofiles/{uid}`.

        Args:
            name: The name of the cluster profile.
            annotations: The annotations of the cluster profile. The `description` annotation holds its description.
            labels: The labels of the cluster profile. The Palette console shows them as tags.
            packs: The packs in the profile, ordered from the lowest layer to the highest.
            kind: The profile type, such as `cluster`, `infra` or `add-on`.
            version: The version of the cluster profile, such as `1.2.0`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        await self._client.invoke("ClusterProfileHandle.update", {
            "uid": self.uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "packs": packs,
            "kind": kind,
            "version": version,
            "extra": extra,
        }, timeout)

    @checked
    async def update_metadata(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        version: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the profile's name, labels, annotations and version.

        The settings that you omit keep their values.

        Calls `PATCH /v1/clusterprofiles/{uid}/metadata`.

        Args:
            name: The name of the profile.
            annotations: The annotations of the profile. The `description` annotation holds its description.
            labels: The labels of the profile. The Palette console shows them as tags.
            version: The version of the profile, such as `1.2.0`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        await self._client.invoke("ClusterProfileHandle.update_metadata", {
            "uid": self.uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "version": version,
            "extra": extra,
        }, timeout)

    @checked
    async def publish(self, *, timeout: float | timedelta | None = None) -> None:
        """Publishes the profile's draft. Clusters that use the profile get an update notification.

        Calls `PATCH /v1/clusterprofiles/{uid}/publish`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        await self._client.invoke("ClusterProfileHandle.publish", {"uid": self.uid}, timeout)

    @checked
    async def delete(self, *, timeout: float | timedelta | None = None) -> None:
        """Deletes the profile. The driver's `delete_profile` also names the clusters that use it, and follows a saved
        plan.

        Calls `DELETE /v1/clusterprofiles/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if clusters still use the profile.
        """
        await self._client.invoke("ClusterProfileHandle.delete", {"uid": self.uid}, timeout)

    @checked
    async def copy(
        self,
        *,
        name: str,
        project_uid: str | palette.Project | palette.ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles | None = None,
        scope: Scope | None = None,
        version: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Clones the profile and returns the UID of the copy.

        Calls `POST /v1/clusterprofiles/{uid}/clone`.

        Args:
            name: The name of the new profile.
            project_uid: The UID of the project to clone the profile into. Default: the client's project.
            scope: The scope that owns the new profile. Default: project.
            version: The version of the new profile. Default: the version of the original.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("ClusterProfileHandle.copy", {
            "uid": self.uid,
            "name": name,
            "project_uid": project_uid,
            "scope": scope,
            "version": version,
            "extra": extra,
        }, timeout)

    @checked
    async def export(self, format: FileFormat | None = None, *, timeout: float | timedelta | None = None) -> bytes:
        """Exports the profile as a file for `ClusterProfiles.import_file`. Palette allows one export every 10 seconds.

        `format` is the format of the file.

        Calls `GET /v1/clusterprofiles/{uid}/export`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return await self._client.invoke("ClusterProfileHandle.export", {"uid": self.uid, "format": format}, timeout)

    @checked
    async def download(self, *, timeout: float | timedelta | None = None) -> bytes:
        """Downloads the profile's packs as a `tar.gz` archive. Palette allows one download every 10 seconds.

        Calls `GET /v1/clusterprofiles/{uid}/spc/download`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return await self._client.invoke("ClusterProfileHandle.download", {"uid": self.uid}, timeout)

    @checked
    async def packs(self, *, timeout: float | timedelta | None = None) -> List[palette.AttachedPack]:
        """Lists the profile's packs and their values.

        Calls `GET /v1/clusterprofiles/{uid}/packs`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return await self._client.invoke("ClusterProfileHandle.packs", {"uid": self.uid}, timeout)

    @checked
    async def add_pack(
        self,
        *,
        name: str,
        layer: str | None = None,
        manifests: Sequence[NewManifestOptions | Mapping[str, Any]] | None = None,
        registry_uid: str | palette.BasicOciRegistry | palette.EcrRegistry | palette.HelmRegistry | palette.HelmRegistrySummary | palette.OciRegistry | palette.PackInRegistry | palette.PackRegistry | palette.PackRegistrySummary | palette.Registry | None = None,
        tag: str | None = None,
        kind: palette.PackType | None = None,
        pack_uid: str | None = None,
        values: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Adds a pack to the draft and returns its UID.

        Calls `POST /v1/clusterprofiles/{uid}/packs`.

        Args:
            name: The name of the pack, such as `kubernetes`.
            layer: The profile layer that the pack provides, such as `os`, `k8s` or `cni`.
            manifests: The Kubernetes manifests attached to the pack.
            registry_uid: The UID of the registry that provides the pack.
            tag: The version tag, such as `1.30.x`. A tag can point to newer versions over time.
            kind: The pack type: a Palette pack, a Helm chart, a manifest or an OCI artifact.
            pack_uid: The UID of the pack in its registry.
            values: The pack's values, as YAML. Default: the values from the registry.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("ClusterProfileHandle.add_pack", {
            "uid": self.uid,
            "layer": layer,
            "manifests": manifests,
            "name": name,
            "registry_uid": registry_uid,
            "tag": tag,
            "kind": kind,
            "pack_uid": pack_uid,
            "values": values,
            "extra": extra,
        }, timeout)

    @checked
    async def update_pack(
        self,
        pack: str,
        *,
        tag: str | None = None,
        values: str | None = None,
        patch: Any | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Changes the version or the values of one pack in the draft. The other packs and all manifests stay. Call
        `ClusterProfileHandle.publish` to make the change available to clusters.

        Calls `PUT /v1/clusterprofiles/{uid}/packs/{packName}`.

        Args:
            tag: The new version of the pack, such as `1.33.4`. Default: the current version.
            values: The complete values of the pack, as YAML. Default: the version's values from the registry, with the
                profile's changes to them.
            patch: An object to merge into the values: maps merge, lists replace, and null removes a key.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the pack or its version does not exist. `StateConflictError` if the profile and the new
                version change the same value.
        """
        await self._client.invoke("ClusterProfileHandle.update_pack", {
            "uid": self.uid,
            "pack": pack,
            "tag": tag,
            "values": values,
            "patch": patch,
            "extra": extra,
        }, timeout)

    @checked
    async def remove_pack(self, pack: str, *, timeout: float | timedelta | None = None) -> None:
        """Removes a pack from the draft.

        Calls `DELETE /v1/clusterprofiles/{uid}/packs/{packName}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        await self._client.invoke("ClusterProfileHandle.remove_pack", {"uid": self.uid, "pack": pack}, timeout)

    @checked
    async def manifests(self, pack: str, *, timeout: float | timedelta | None = None) -> List[Manifest]:
        """Lists the manifests that are attached to a pack.

        Calls `GET /v1/clusterprofiles/{uid}/packs/{packName}/manifests`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return await self._client.invoke("ClusterProfileHandle.manifests", {"uid": self.uid, "pack": pack}, timeout)

    @checked
    async def variables(self, *, timeout: float | timedelta | None = None) -> list[palette.ProfileVariable]:
        """Lists the profile's variables.

        Calls `GET /v1/clusterprofiles/{uid}/variables`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such profile variable.
        """
        return await self._client.invoke("ClusterProfileHandle.variables", {"uid": self.uid}, timeout)

    @checked
    async def replace_variables(
        self,
        *,
        variables: Sequence[palette.VariableOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces all of the profile's variables.

        To keep a value, read it with `ClusterProfileHandle.variables`, and pass it back with your edits.

        Calls `PUT /v1/clusterprofiles/{uid}/variables`.

        Args:
            variables: The variables of the profile.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such profile variable.
        """
        await self._client.invoke("ClusterProfileHandle.replace_variables", {
            "uid": self.uid,
            "variables": variables,
            "extra": extra,
        }, timeout)

    @checked
    async def update_variables(
        self,
        *,
        variables: Sequence[palette.VariableOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the profile's variables. Variables that do not exist yet are added.

        Calls `PATCH /v1/clusterprofiles/{uid}/variables`.

        Args:
            variables: The variables of the profile.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such profile variable.
        """
        await self._client.invoke("ClusterProfileHandle.update_variables", {
            "uid": self.uid,
            "variables": variables,
            "extra": extra,
        }, timeout)

    @checked
    async def remove_variables(self, names: str | Sequence[str], *, timeout: float | timedelta | None = None) -> None:
        """Removes variables from the profile by name.

        Calls `DELETE /v1/clusterprofiles/{uid}/variables`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such profile variable.
        """
        await self._client.invoke("ClusterProfileHandle.remove_variables", {"uid": self.uid, "names": names}, timeout)


class ClusterProfiles(Calls):
    """Lists, creates, imports and deletes cluster profiles."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        name: str = ANY,
        name_contains: str = ANY,
        version: str = ANY,
        clouds: str | Sequence[str] = ANY,
        kinds: ProfileType | Sequence[ProfileType] = ANY,
        tags: str | Sequence[str] = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Pages[ClusterProfileSummary]:
        """Lists the profiles that match the filter, one page at a time.

        Calls `POST /v1/dashboard/clusterprofiles`.

        Args:
            name: Only cluster profiles with exactly this name.
            name_contains: Only cluster profiles whose name contains this text.
            version: Only profiles with exactly this version.
            clouds: Only cluster profiles for these cloud types, such as `maas`.
            kinds: Only profiles of these types.
            tags: Only cluster profiles that have one of these tags.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return Pages(self._client, "ClusterProfiles.list", {
            "name": name,
            "name_contains": name_contains,
            "version": version,
            "clouds": clouds,
            "kinds": kinds,
            "tags": tags,
            "extra": extra,
        }, timeout)

    @checked
    def get(
        self,
        uid: str | palette.AttachedProfile | ClusterProfile | ClusterProfileSummary | ClusterProfileTemplate | ClusterProfileVersion | ProfileName | palette.ProfileSummary | palette.TemplateProfile,
        *,
        timeout: float | timedelta | None = None,
    ) -> ClusterProfile:
        """Gets a profile and its packs by UID, or by name and version such as `infra@1.0.0`.

        Calls `GET /v1/clusterprofiles/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return self._client.invoke("ClusterProfiles.get", {"uid": uid}, timeout)

    @checked
    def names(self, *, timeout: float | timedelta | None = None) -> List[ProfileName]:
        """Lists only the names, UIDs and versions of all profiles.

        Calls `GET /v1/dashboard/clusterprofiles/metadata`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("ClusterProfiles.names", {}, timeout)

    @checked
    def validate_name(self, name: str, version: str | None = None, *, timeout: float | timedelta | None = None) -> None:
        """Checks whether a name and version are available for a new profile.

        `version` selects one version of the profile.

        Calls `GET /v1/clusterprofiles/validate/name`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        self._client.invoke("ClusterProfiles.validate_name", {"name": name, "version": version}, timeout)

    @checked
    def create(
        self,
        *,
        name: str,
        cloud_type: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        packs: Sequence[ProfilePackOptions | Mapping[str, Any]] | None = None,
        kind: ProfileType | None = None,
        variables: Sequence[palette.VariableOptions | Mapping[str, Any]] | None = None,
        version: str | None = None,
        publish: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a profile and returns its UID. Clusters can use the profile after it is published.

        Calls `POST /v1/clusterprofiles`.

        Args:
            name: The name of the profile. The combination of name and version must be unique.
            cloud_type: The cloud type, such as `maas` or `all`.
            annotations: The annotations of the cluster profile. The `description` annotation holds its description.
            labels: The labels of the cluster profile. The Palette console shows them as tags.
            packs: The packs in the profile, ordered from the lowest layer to the highest.
            kind: The profile type. Default: a full cluster profile.
            variables: The variables of the profile.
            version: The profile version, such as `1.2.0`. Default: `1.0.0`.
            publish: Whether to publish the profile immediately so that clusters can use it.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("ClusterProfiles.create", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "cloud_type": cloud_type,
            "packs": packs,
            "kind": kind,
            "variables": variables,
            "version": version,
            "publish": publish,
            "extra": extra,
        }, timeout)

    @checked
    def validate(
        self,
        *,
        name: str,
        cloud_type: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        packs: Sequence[ProfilePackOptions | Mapping[str, Any]] | None = None,
        kind: ProfileType | None = None,
        variables: Sequence[palette.VariableOptions | Mapping[str, Any]] | None = None,
        version: str | None = None,
        publish: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[palette.ClusterProblem]:
        """Validates the packs of a new profile, including their dependencies. Returns the problems, and creates
        nothing.

        Calls `POST /v1/clusterprofiles/validate/packs`.

        Args:
            name: The name of the profile. The combination of name and version must be unique.
            cloud_type: The cloud type, such as `maas` or `all`.
            annotations: The annotations of the cluster profile. The `description` annotation holds its description.
            labels: The labels of the cluster profile. The Palette console shows them as tags.
            packs: The packs in the profile, ordered from the lowest layer to the highest.
            kind: The profile type. Default: a full cluster profile.
            variables: The variables of the profile.
            version: The profile version, such as `1.2.0`. Default: `1.0.0`.
            publish: Whether to publish the profile immediately so that clusters can use it.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("ClusterProfiles.validate", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "cloud_type": cloud_type,
            "packs": packs,
            "kind": kind,
            "variables": variables,
            "version": version,
            "publish": publish,
            "extra": extra,
        }, timeout)

    @checked
    def import_file(
        self,
        file: str | bytes,
        format: FileFormat | None = None,
        publish: bool | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Imports a profile from a file and returns its UID. Use `ClusterProfileHandle.export` to create the file.

        With `publish`, the imported profile is published.

        `format` is the format of the file.

        Calls `POST /v1/clusterprofiles/import/file`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("ClusterProfiles.import_file", {
            "file": file,
            "format": format,
            "publish": publish,
        }, timeout)

    @checked
    def validate_import(self, profile: Any, *, timeout: float | timedelta | None = None) -> Any:
        """Validates an exported profile and returns it as it would be imported.

        Calls `POST /v1/clusterprofiles/import/validate`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("ClusterProfiles.validate_import", {"profile": profile}, timeout)

    @checked
    def delete_many(
        self,
        uids: str | palette.AttachedProfile | ClusterProfile | ClusterProfileSummary | ClusterProfileTemplate | ClusterProfileVersion | ProfileName | palette.ProfileSummary | palette.TemplateProfile | Sequence[str | palette.AttachedProfile | ClusterProfile | ClusterProfileSummary | ClusterProfileTemplate | ClusterProfileVersion | ProfileName | palette.ProfileSummary | palette.TemplateProfile],
        *,
        timeout: float | timedelta | None = None,
    ) -> BulkDeletion:
        """Deletes several profiles. Profiles that clusters still use are kept and listed in the result.

        Calls `DELETE /v1/clusterprofiles/bulk`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("ClusterProfiles.delete_many", {"uids": uids}, timeout)

    @checked
    def find(
        self,
        name: str,
        version: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> ClusterProfile:
        """Finds a profile by exact name and, optionally, version. Without a version, returns any version of the
        profile.

        `version` selects one version of the profile.

        A list entry shows one version and references the others, so this call resolves the UID of the requested
        version.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if your API key cannot see a cluster profile with this name.
        """
        return self._client.invoke("ClusterProfiles.find", {"name": name, "version": version}, timeout)


class AsyncClusterProfiles(Calls):
    """Lists, creates, imports and deletes cluster profiles."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        name: str = ANY,
        name_contains: str = ANY,
        version: str = ANY,
        clouds: str | Sequence[str] = ANY,
        kinds: ProfileType | Sequence[ProfileType] = ANY,
        tags: str | Sequence[str] = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> AsyncPages[ClusterProfileSummary]:
        """Lists the profiles that match the filter, one page at a time.

        Calls `POST /v1/dashboard/clusterprofiles`.

        Args:
            name: Only cluster profiles with exactly this name.
            name_contains: Only cluster profiles whose name contains this text.
            version: Only profiles with exactly this version.
            clouds: Only cluster profiles for these cloud types, such as `maas`.
            kinds: Only profiles of these types.
            tags: Only cluster profiles that have one of these tags.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return AsyncPages(self._client, "ClusterProfiles.list", {
            "name": name,
            "name_contains": name_contains,
            "version": version,
            "clouds": clouds,
            "kinds": kinds,
            "tags": tags,
            "extra": extra,
        }, timeout)

    @checked
    async def get(
        self,
        uid: str | palette.AttachedProfile | ClusterProfile | ClusterProfileSummary | ClusterProfileTemplate | ClusterProfileVersion | ProfileName | palette.ProfileSummary | palette.TemplateProfile,
        *,
        timeout: float | timedelta | None = None,
    ) -> ClusterProfile:
        """Gets a profile and its packs by UID, or by name and version such as `infra@1.0.0`.

        Calls `GET /v1/clusterprofiles/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return await self._client.invoke("ClusterProfiles.get", {"uid": uid}, timeout)

    @checked
    async def names(self, *, timeout: float | timedelta | None = None) -> List[ProfileName]:
        """Lists only the names, UIDs and versions of all profiles.

        Calls `GET /v1/dashboard/clusterprofiles/metadata`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("ClusterProfiles.names", {}, timeout)

    @checked
    async def validate_name(
        self,
        name: str,
        version: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Checks whether a name and version are available for a new profile.

        `version` selects one version of the profile.

        Calls `GET /v1/clusterprofiles/validate/name`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        await self._client.invoke("ClusterProfiles.validate_name", {"name": name, "version": version}, timeout)

    @checked
    async def create(
        self,
        *,
        name: str,
        cloud_type: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        packs: Sequence[ProfilePackOptions | Mapping[str, Any]] | None = None,
        kind: ProfileType | None = None,
        variables: Sequence[palette.VariableOptions | Mapping[str, Any]] | None = None,
        version: str | None = None,
        publish: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a profile and returns its UID. Clusters can use the profile after it is published.

        Calls `POST /v1/clusterprofiles`.

        Args:
            name: The name of the profile. The combination of name and version must be unique.
            cloud_type: The cloud type, such as `maas` or `all`.
            annotations: The annotations of the cluster profile. The `description` annotation holds its description.
            labels: The labels of the cluster profile. The Palette console shows them as tags.
            packs: The packs in the profile, ordered from the lowest layer to the highest.
            kind: The profile type. Default: a full cluster profile.
            variables: The variables of the profile.
            version: The profile version, such as `1.2.0`. Default: `1.0.0`.
            publish: Whether to publish the profile immediately so that clusters can use it.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("ClusterProfiles.create", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "cloud_type": cloud_type,
            "packs": packs,
            "kind": kind,
            "variables": variables,
            "version": version,
            "publish": publish,
            "extra": extra,
        }, timeout)

    @checked
    async def validate(
        self,
        *,
        name: str,
        cloud_type: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        packs: Sequence[ProfilePackOptions | Mapping[str, Any]] | None = None,
        kind: ProfileType | None = None,
        variables: Sequence[palette.VariableOptions | Mapping[str, Any]] | None = None,
        version: str | None = None,
        publish: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[palette.ClusterProblem]:
        """Validates the packs of a new profile, including their dependencies. Returns the problems, and creates
        nothing.

        Calls `POST /v1/clusterprofiles/validate/packs`.

        Args:
            name: The name of the profile. The combination of name and version must be unique.
            cloud_type: The cloud type, such as `maas` or `all`.
            annotations: The annotations of the cluster profile. The `description` annotation holds its description.
            labels: The labels of the cluster profile. The Palette console shows them as tags.
            packs: The packs in the profile, ordered from the lowest layer to the highest.
            kind: The profile type. Default: a full cluster profile.
            variables: The variables of the profile.
            version: The profile version, such as `1.2.0`. Default: `1.0.0`.
            publish: Whether to publish the profile immediately so that clusters can use it.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("ClusterProfiles.validate", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "cloud_type": cloud_type,
            "packs": packs,
            "kind": kind,
            "variables": variables,
            "version": version,
            "publish": publish,
            "extra": extra,
        }, timeout)

    @checked
    async def import_file(
        self,
        file: str | bytes,
        format: FileFormat | None = None,
        publish: bool | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Imports a profile from a file and returns its UID. Use `ClusterProfileHandle.export` to create the file.

        With `publish`, the imported profile is published.

        `format` is the format of the file.

        Calls `POST /v1/clusterprofiles/import/file`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("ClusterProfiles.import_file", {
            "file": file,
            "format": format,
            "publish": publish,
        }, timeout)

    @checked
    async def validate_import(self, profile: Any, *, timeout: float | timedelta | None = None) -> Any:
        """Validates an exported profile and returns it as it would be imported.

        Calls `POST /v1/clusterprofiles/import/validate`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("ClusterProfiles.validate_import", {"profile": profile}, timeout)

    @checked
    async def delete_many(
        self,
        uids: str | palette.AttachedProfile | ClusterProfile | ClusterProfileSummary | ClusterProfileTemplate | ClusterProfileVersion | ProfileName | palette.ProfileSummary | palette.TemplateProfile | Sequence[str | palette.AttachedProfile | ClusterProfile | ClusterProfileSummary | ClusterProfileTemplate | ClusterProfileVersion | ProfileName | palette.ProfileSummary | palette.TemplateProfile],
        *,
        timeout: float | timedelta | None = None,
    ) -> BulkDeletion:
        """Deletes several profiles. Profiles that clusters still use are kept and listed in the result.

        Calls `DELETE /v1/clusterprofiles/bulk`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("ClusterProfiles.delete_many", {"uids": uids}, timeout)

    @checked
    async def find(
        self,
        name: str,
        version: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> ClusterProfile:
        """Finds a profile by exact name and, optionally, version. Without a version, returns any version of the
        profile.

        `version` selects one version of the profile.

        A list entry shows one version and references the others, so this call resolves the UID of the requested
        version.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if your API key cannot see a cluster profile with this name.
        """
        return await self._client.invoke("ClusterProfiles.find", {"name": name, "version": version}, timeout)
