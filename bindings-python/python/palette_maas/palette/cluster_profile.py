# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Calls, Handle, checked
from .._model import Model, other_name
from .._native import ANY, List
from .._pages import AsyncPages, Pages
from .._typing import NotRequired, TypedDict


FileFormat = Literal["yaml", "json"]
"""The format of a file.

A newer server may know more of them.

* `yaml`: YAML.
* `json`: JSON.
"""


ProfileType = Literal["cluster", "infra", "add-on", "system"]
"""What a profile is for. Mirrors `v1ProfileType`.

A newer server may know more of them.

* `cluster`: A whole cluster.
* `infra`: The layers below the add-ons.
* `add-on`: Add-ons.
* `system`: Palette's own.
"""


Scope = Literal["system", "tenant", "project", "resource"]
"""Whom something belongs to. Mirrors `v1Scope`.

A newer server may know more of them.

* `system`: To Palette itself.
* `tenant`: To the tenant.
* `project`: To a project.
* `resource`: To single resources.
"""


class BulkDeletion(Model):
    """What became of a deletion of several things. Mirrors `v1BulkDeleteResponse`."""

    __slots__ = ()

    @property
    def deleted_count(self) -> int:
        """How many were deleted."""
        return self._get("deleted_count")

    @property
    def failures(self) -> list[DeletionFailure]:
        """Those that were not, and why."""
        return self._get("failures")

    @property
    def is_succeeded(self) -> bool:
        """Whether it succeeded."""
        return self._get("is_succeeded")

    @property
    def message(self) -> str:
        """A sentence."""
        return self._get("message")


class ClusterProfile(Model):
    """A cluster profile of one version. Mirrors `v1ClusterProfile`."""

    __slots__ = ()

    @property
    def api_version(self) -> str:
        """The version of the resource's schema."""
        return self._get("api_version")

    @property
    def kind(self) -> str:
        """The kind of resource."""
        return self._get("kind")

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> ClusterProfileSpec:
        """What it consists of."""
        return self._get("spec")

    @property
    def status(self) -> ClusterProfileStatus:
        """Where it is in use."""
        return self._get("status")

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


class ClusterProfileSpec(Model):
    """What a profile consists of. Mirrors `v1ClusterProfileSpec`."""

    __slots__ = ()

    @property
    def version(self) -> str:
        """The profile's version, e.g. `1.2.0`."""
        return self._get("version")

    @property
    def versions(self) -> list[ClusterProfileVersion]:
        """All versions of the profile."""
        return self._get("versions")

    @property
    def published(self) -> ClusterProfileTemplate | None:
        """What clusters get."""
        return self._get("published")

    @property
    def draft(self) -> ClusterProfileTemplate | None:
        """What is being edited."""
        return self._get("draft")


class ClusterProfileStatus(Model):
    """Where a profile is in use. Mirrors `v1ClusterProfileStatus`."""

    __slots__ = ()

    @property
    def is_published(self) -> bool:
        """Whether it is published."""
        return self._get("is_published")

    @property
    def has_user_macros(self) -> bool:
        """Whether its values hold macros of the user."""
        return self._get("has_user_macros")

    @property
    def in_use_clusters(self) -> list[palette.Reference]:
        """The clusters that use it."""
        return self._get("in_use_clusters")

    @property
    def in_use_cluster_uids(self) -> list[str]:
        """The uids of the clusters that use it."""
        return self._get("in_use_cluster_uids")

    @property
    def fips(self) -> palette.ClusterFips | None:
        """Whether it follows FIPS."""
        return self._get("fips")

    @property
    def in_use_cluster_templates(self) -> list[palette.Reference]:
        """The cluster templates that use it."""
        return self._get("in_use_cluster_templates")

    @property
    def pack(self) -> ProfilePacks | None:
        """How its packs are."""
        return self._get("pack")


class ClusterProfileSummary(Model):
    """A profile in a list. Mirrors `v1ClusterProfileSummary`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> ClusterProfileSpec:
        """What it consists of."""
        return self._get("spec")

    @property
    def status(self) -> ClusterProfileStatus:
        """Where it is in use."""
        return self._get("status")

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


class ClusterProfileTemplate(Model):
    """The packs of a profile. Mirrors `v1ClusterProfileTemplate`."""

    __slots__ = ()

    @property
    def uid(self) -> str:
        """The uid."""
        return self._get("uid")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def cloud_type(self) -> str:
        """The cloud, e.g. `maas` or `all`."""
        return self._get("cloud_type")

    @property
    def kind(self) -> ProfileType | None:
        """What it is for."""
        return self._get("kind")

    @property
    def packs(self) -> list[palette.Pack]:
        """The packs, from the lowest layer upwards."""
        return self._get("packs")

    @property
    def profile_version(self) -> str:
        """The profile's version."""
        return self._get("profile_version")

    @property
    def version(self) -> int:
        """Counts the changes."""
        return self._get("version")

    @property
    def related_object(self) -> palette.Reference | None:
        """What the copy belongs to."""
        return self._get("related_object")

    @property
    def pack_server_refs(self) -> list[palette.Reference]:
        """The registries of its packs."""
        return self._get("pack_server_refs")

    @property
    def pack_server_secret(self) -> str | None:
        """What opens the registries."""
        return self._get("pack_server_secret")

    @other_name
    def type(self) -> ProfileType | None:
        """The same as `kind`."""
        return self.kind


class ClusterProfileVersion(Model):
    """A version of a profile and its uid. Mirrors `v1ClusterProfileVersion`."""

    __slots__ = ()

    @property
    def uid(self) -> str:
        """The uid of the profile in that version."""
        return self._get("uid")

    @property
    def version(self) -> str:
        """The version."""
        return self._get("version")


class DeletionFailure(Model):
    """Something that was not deleted. Mirrors `v1BulkDeleteFailure`."""

    __slots__ = ()

    @property
    def message(self) -> str:
        """Why not."""
        return self._get("message")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def uid(self) -> str:
        """The uid."""
        return self._get("uid")


class Manifest(Model):
    """A manifest of a pack. Mirrors `v1ManifestEntity`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> ManifestSpec:
        """What it consists of."""
        return self._get("spec")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class ManifestContent(Model):
    """The content of a manifest. Mirrors `v1ManifestData`."""

    __slots__ = ()

    @property
    def content(self) -> str:
        """The content, in YAML."""
        return self._get("content")

    @property
    def digest(self) -> str:
        """The digest."""
        return self._get("digest")


class ManifestSpec(Model):
    """What a manifest holds. Mirrors `v1ManifestSpec`."""

    __slots__ = ()

    @property
    def draft(self) -> ManifestContent | None:
        """What is being edited."""
        return self._get("draft")

    @property
    def published(self) -> ManifestContent | None:
        """What clusters get."""
        return self._get("published")


class NewManifestOptions(TypedDict):
    """A manifest of a new pack. Mirrors `v1ManifestInputEntity`."""

    content: str
    """The content, in YAML."""
    name: str
    """The name."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class ProfileName(Model):
    """The name of a profile in one version. Mirrors `v1ClusterProfileMetadata`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Reference:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> ProfileNameSpec:
        """Which version, and for which cloud."""
        return self._get("spec")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class ProfileNameSpec(Model):
    """Which version of a profile, and for which cloud. Mirrors `v1ClusterProfileMetadata.spec`."""

    __slots__ = ()

    @property
    def cloud_type(self) -> str:
        """The cloud, e.g. `maas` or `all`."""
        return self._get("cloud_type")

    @property
    def version(self) -> str:
        """The version."""
        return self._get("version")


class ProfileOptions(TypedDict):
    """A profile on a cluster, with the cluster's own values. Mirrors `v1SpectroClusterProfileEntity`."""

    uid: str | palette.AttachedProfile | ClusterProfile | ClusterProfileSummary | ProfileName | palette.ProfileSummary | palette.TemplateProfile
    """The profile's uid."""
    replaces: NotRequired[str]
    """The uid of the attached profile that this one replaces: its former version. Without it an update adds the
    profile a second time.
    """
    packs: NotRequired[Sequence[palette.PackOptions | Mapping[str, Any]]]
    """Packs whose values differ from the profile's."""
    variables: NotRequired[Sequence[Variable | Mapping[str, Any]]]
    """The profile's variables."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class ProfilePackOptions(TypedDict):
    """A pack of a new profile. Either its uid says which one, or registry, name and tag do. Mirrors `v1PackManifestEntity`."""

    layer: NotRequired[str]
    """The layer that it fills."""
    manifests: NotRequired[Sequence[NewManifestOptions | Mapping[str, Any]]]
    """The manifests."""
    name: str
    """The name, e.g. `kubernetes`."""
    registry_uid: NotRequired[str]
    """The registry's uid."""
    tag: NotRequired[str]
    """The version's tag, which may move, e.g. `1.30.x`."""
    kind: NotRequired[palette.PackType]
    """Where it comes from."""
    pack_uid: NotRequired[str]
    """The uid in its registry."""
    values: NotRequired[str]
    """The values, in YAML. By default those of the registry."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class ProfilePacks(Model):
    """How many packs of a profile are past their time. Mirrors `v1ClusterProfilePackSummary`."""

    __slots__ = ()

    @property
    def deleted(self) -> float:
        """Packs that were deleted from their registry."""
        return self._get("deleted")

    @property
    def deprecated(self) -> float:
        """Packs that are deprecated."""
        return self._get("deprecated")

    @property
    def disabled(self) -> float:
        """Packs that are disabled."""
        return self._get("disabled")


class Variable(TypedDict):
    """A variable of a profile. Mirrors `v1SpectroClusterVariable`."""

    name: str
    """The name."""
    value: NotRequired[str]
    """The value on this cluster."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class ClusterProfileHandle(Handle):
    """One cluster profile, by its uid."""

    __slots__ = ()

    _definition = "ClusterProfileHandle"

    @property
    def uid(self) -> str:
        """The key of the `ClusterProfile`."""
        return self._keys["uid"]

    @checked
    def get(self, *, timeout: float | timedelta | None = None) -> ClusterProfile:
        """The profile with its packs.

        Mirrors `GET /v1/clusterprofiles/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return self._client.invoke("ClusterProfileHandle.get", {"uid": self.uid}, timeout)

    @checked
    def summary(self, *, timeout: float | timedelta | None = None) -> ClusterProfileSummary:
        """The profile as lists show it.

        Mirrors `GET /v1/dashboard/clusterprofiles/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Replaces the profile's packs and version; see `ClusterProfileHandle.publish`.

        Mirrors `PUT /v1/clusterprofiles/{uid}`.

        Args:
            name: The name.
            annotations: Annotations, among them `description`.
            labels: Labels; the console shows them as tags.
            packs: The packs, from the lowest layer upwards.
            kind: What it is for.
            version: The version, e.g. `1.2.0`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Replaces name, labels, annotations and version.

        Mirrors `PATCH /v1/clusterprofiles/{uid}/metadata`.

        Args:
            name: The name.
            annotations: Annotations, among them `description`.
            labels: Labels; the console shows them as tags.
            version: The version, e.g. `1.2.0`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Publishes the draft: clusters that use the profile are notified of an update.

        Mirrors `PATCH /v1/clusterprofiles/{uid}/publish`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        self._client.invoke("ClusterProfileHandle.publish", {"uid": self.uid}, timeout)

    @checked
    def delete(self, *, timeout: float | timedelta | None = None) -> None:
        """Deletes the profile.

        Mirrors `DELETE /v1/clusterprofiles/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` while clusters use it, and as any call.
        """
        self._client.invoke("ClusterProfileHandle.delete", {"uid": self.uid}, timeout)

    @checked
    def copy(
        self,
        *,
        name: str,
        scope: Scope,
        project_uid: str | None = None,
        version: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Makes a copy and returns its uid.

        Mirrors `POST /v1/clusterprofiles/{uid}/clone`.

        Args:
            name: The name.
            scope: Whom it is to belong to. By default a project.
            project_uid: The project that gets it. By default the one of the call.
            version: The version. By default that of the original.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster profile.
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
        """The profile as a file, for `ClusterProfiles.import_file`. The server allows one in ten seconds.

        Mirrors `GET /v1/clusterprofiles/{uid}/export`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return self._client.invoke("ClusterProfileHandle.export", {"uid": self.uid, "format": format}, timeout)

    @checked
    def download(self, *, timeout: float | timedelta | None = None) -> bytes:
        """The profile as an archive (`tar.gz`) of its packs. The server allows one in ten seconds.

        Mirrors `GET /v1/clusterprofiles/{uid}/spc/download`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return self._client.invoke("ClusterProfileHandle.download", {"uid": self.uid}, timeout)

    @checked
    def packs(self, *, timeout: float | timedelta | None = None) -> List[palette.AttachedPack]:
        """The packs with their values.

        Mirrors `GET /v1/clusterprofiles/{uid}/packs`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        registry_uid: str | None = None,
        tag: str | None = None,
        kind: palette.PackType | None = None,
        pack_uid: str | None = None,
        values: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Adds a pack to the draft and returns its uid.

        Mirrors `POST /v1/clusterprofiles/{uid}/packs`.

        Args:
            name: The name, e.g. `kubernetes`.
            layer: The layer that it fills.
            manifests: The manifests.
            registry_uid: The registry's uid.
            tag: The version's tag, which may move, e.g. `1.30.x`.
            kind: Where it comes from.
            pack_uid: The uid in its registry.
            values: The values, in YAML. By default those of the registry.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster profile.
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
    def remove_pack(self, pack: str, *, timeout: float | timedelta | None = None) -> None:
        """Removes a pack from the draft.

        Mirrors `DELETE /v1/clusterprofiles/{uid}/packs/{packName}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        self._client.invoke("ClusterProfileHandle.remove_pack", {"uid": self.uid, "pack": pack}, timeout)

    @checked
    def manifests(self, pack: str, *, timeout: float | timedelta | None = None) -> List[Manifest]:
        """The manifests of a pack.

        Mirrors `GET /v1/clusterprofiles/{uid}/packs/{packName}/manifests`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return self._client.invoke("ClusterProfileHandle.manifests", {"uid": self.uid, "pack": pack}, timeout)

    @checked
    def variables(self, *, timeout: float | timedelta | None = None) -> list[palette.ProfileVariable]:
        """The profile's variables.

        Mirrors `GET /v1/clusterprofiles/{uid}/variables`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Makes these the profile's only variables.

        Mirrors `PUT /v1/clusterprofiles/{uid}/variables`.

        Args:
            variables: The variables.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Adds variables, or changes those that are there.

        Mirrors `PATCH /v1/clusterprofiles/{uid}/variables`.

        Args:
            variables: The variables.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Removes variables by their names.

        Mirrors `DELETE /v1/clusterprofiles/{uid}/variables`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such profile variable.
        """
        self._client.invoke("ClusterProfileHandle.remove_variables", {"uid": self.uid, "names": names}, timeout)


class AsyncClusterProfileHandle(Handle):
    """One cluster profile, by its uid."""

    __slots__ = ()

    _definition = "ClusterProfileHandle"

    @property
    def uid(self) -> str:
        """The key of the `ClusterProfile`."""
        return self._keys["uid"]

    @checked
    async def get(self, *, timeout: float | timedelta | None = None) -> ClusterProfile:
        """The profile with its packs.

        Mirrors `GET /v1/clusterprofiles/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return await self._client.invoke("ClusterProfileHandle.get", {"uid": self.uid}, timeout)

    @checked
    async def summary(self, *, timeout: float | timedelta | None = None) -> ClusterProfileSummary:
        """The profile as lists show it.

        Mirrors `GET /v1/dashboard/clusterprofiles/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Replaces the profile's packs and version; see `ClusterProfileHandle.publish`.

        Mirrors `PUT /v1/clusterprofiles/{uid}`.

        Args:
            name: The name.
            annotations: Annotations, among them `description`.
            labels: Labels; the console shows them as tags.
            packs: The packs, from the lowest layer upwards.
            kind: What it is for.
            version: The version, e.g. `1.2.0`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Replaces name, labels, annotations and version.

        Mirrors `PATCH /v1/clusterprofiles/{uid}/metadata`.

        Args:
            name: The name.
            annotations: Annotations, among them `description`.
            labels: Labels; the console shows them as tags.
            version: The version, e.g. `1.2.0`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Publishes the draft: clusters that use the profile are notified of an update.

        Mirrors `PATCH /v1/clusterprofiles/{uid}/publish`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        await self._client.invoke("ClusterProfileHandle.publish", {"uid": self.uid}, timeout)

    @checked
    async def delete(self, *, timeout: float | timedelta | None = None) -> None:
        """Deletes the profile.

        Mirrors `DELETE /v1/clusterprofiles/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` while clusters use it, and as any call.
        """
        await self._client.invoke("ClusterProfileHandle.delete", {"uid": self.uid}, timeout)

    @checked
    async def copy(
        self,
        *,
        name: str,
        scope: Scope,
        project_uid: str | None = None,
        version: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Makes a copy and returns its uid.

        Mirrors `POST /v1/clusterprofiles/{uid}/clone`.

        Args:
            name: The name.
            scope: Whom it is to belong to. By default a project.
            project_uid: The project that gets it. By default the one of the call.
            version: The version. By default that of the original.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster profile.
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
        """The profile as a file, for `ClusterProfiles.import_file`. The server allows one in ten seconds.

        Mirrors `GET /v1/clusterprofiles/{uid}/export`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return await self._client.invoke("ClusterProfileHandle.export", {"uid": self.uid, "format": format}, timeout)

    @checked
    async def download(self, *, timeout: float | timedelta | None = None) -> bytes:
        """The profile as an archive (`tar.gz`) of its packs. The server allows one in ten seconds.

        Mirrors `GET /v1/clusterprofiles/{uid}/spc/download`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return await self._client.invoke("ClusterProfileHandle.download", {"uid": self.uid}, timeout)

    @checked
    async def packs(self, *, timeout: float | timedelta | None = None) -> List[palette.AttachedPack]:
        """The packs with their values.

        Mirrors `GET /v1/clusterprofiles/{uid}/packs`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        registry_uid: str | None = None,
        tag: str | None = None,
        kind: palette.PackType | None = None,
        pack_uid: str | None = None,
        values: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Adds a pack to the draft and returns its uid.

        Mirrors `POST /v1/clusterprofiles/{uid}/packs`.

        Args:
            name: The name, e.g. `kubernetes`.
            layer: The layer that it fills.
            manifests: The manifests.
            registry_uid: The registry's uid.
            tag: The version's tag, which may move, e.g. `1.30.x`.
            kind: Where it comes from.
            pack_uid: The uid in its registry.
            values: The values, in YAML. By default those of the registry.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster profile.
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
    async def remove_pack(self, pack: str, *, timeout: float | timedelta | None = None) -> None:
        """Removes a pack from the draft.

        Mirrors `DELETE /v1/clusterprofiles/{uid}/packs/{packName}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        await self._client.invoke("ClusterProfileHandle.remove_pack", {"uid": self.uid, "pack": pack}, timeout)

    @checked
    async def manifests(self, pack: str, *, timeout: float | timedelta | None = None) -> List[Manifest]:
        """The manifests of a pack.

        Mirrors `GET /v1/clusterprofiles/{uid}/packs/{packName}/manifests`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return await self._client.invoke("ClusterProfileHandle.manifests", {"uid": self.uid, "pack": pack}, timeout)

    @checked
    async def variables(self, *, timeout: float | timedelta | None = None) -> list[palette.ProfileVariable]:
        """The profile's variables.

        Mirrors `GET /v1/clusterprofiles/{uid}/variables`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Makes these the profile's only variables.

        Mirrors `PUT /v1/clusterprofiles/{uid}/variables`.

        Args:
            variables: The variables.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Adds variables, or changes those that are there.

        Mirrors `PATCH /v1/clusterprofiles/{uid}/variables`.

        Args:
            variables: The variables.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Removes variables by their names.

        Mirrors `DELETE /v1/clusterprofiles/{uid}/variables`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such profile variable.
        """
        await self._client.invoke("ClusterProfileHandle.remove_variables", {"uid": self.uid, "names": names}, timeout)


class ClusterProfiles(Calls):
    """Cluster profiles."""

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
        """The profiles, page by page.

        Mirrors `POST /v1/dashboard/clusterprofiles`.

        Args:
            name: Exactly this name.
            name_contains: A part of the name.
            version: Exactly this version.
            clouds: The clouds, e.g. `maas`.
            kinds: What they are for.
            tags: With one of these tags.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        uid: str | palette.AttachedProfile | ClusterProfile | ClusterProfileSummary | ProfileName | palette.ProfileSummary | palette.TemplateProfile,
        *,
        timeout: float | timedelta | None = None,
    ) -> ClusterProfile:
        """One profile with its packs, by its uid or its name with its version: `infra@1.0.0`.

        Mirrors `GET /v1/clusterprofiles/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return self._client.invoke("ClusterProfiles.get", {"uid": uid}, timeout)

    @checked
    def names(self, *, timeout: float | timedelta | None = None) -> List[ProfileName]:
        """The names and versions of all profiles, which is all that a look-up needs.

        Mirrors `GET /v1/dashboard/clusterprofiles/metadata`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("ClusterProfiles.names", {}, timeout)

    @checked
    def validate_name(self, name: str, version: str | None = None, *, timeout: float | timedelta | None = None) -> None:
        """Asks whether a new profile may have this name and version.

        Mirrors `GET /v1/clusterprofiles/validate/name`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """Creates a profile and returns its uid. Clusters can have it once it is published.

        Mirrors `POST /v1/clusterprofiles`.

        Args:
            name: The name; unique together with the version.
            cloud_type: The cloud, e.g. `maas`, or `all`.
            annotations: Annotations, among them `description`.
            labels: Labels; the console shows them as tags.
            packs: The packs, from the lowest layer upwards.
            kind: What it is for. By default a whole cluster.
            variables: The variables.
            version: The version, e.g. `1.2.0`. By default `1.0.0`.
            publish: Whether clusters can have it at once.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
    def import_file(
        self,
        file: str | bytes,
        format: FileFormat | None = None,
        publish: bool | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a profile of what `ClusterProfileHandle.export` wrote, and returns its uid.

        Mirrors `POST /v1/clusterprofiles/import/file`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("ClusterProfiles.import_file", {
            "file": file,
            "format": format,
            "publish": publish,
        }, timeout)

    @checked
    def validate_import(self, profile: Any, *, timeout: float | timedelta | None = None) -> Any:
        """Checks the content of an exported file and answers it as it would be imported.

        Mirrors `POST /v1/clusterprofiles/import/validate`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("ClusterProfiles.validate_import", {"profile": profile}, timeout)

    @checked
    def delete_many(
        self,
        uids: str | palette.AttachedProfile | ClusterProfile | ClusterProfileSummary | ProfileName | palette.ProfileSummary | palette.TemplateProfile | Sequence[str | palette.AttachedProfile | ClusterProfile | ClusterProfileSummary | ProfileName | palette.ProfileSummary | palette.TemplateProfile],
        *,
        timeout: float | timedelta | None = None,
    ) -> BulkDeletion:
        """Deletes several profiles. Those that clusters use stay, and are named.

        Mirrors `DELETE /v1/clusterprofiles/bulk`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """The profile with exactly this name and, if given, this version; without one, any version of it.

        A list shows one version of a profile and names the others, so that the version's own uid is taken from
        there.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is none that this key may see.
        """
        return self._client.invoke("ClusterProfiles.find", {"name": name, "version": version}, timeout)


class AsyncClusterProfiles(Calls):
    """Cluster profiles."""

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
        """The profiles, page by page.

        Mirrors `POST /v1/dashboard/clusterprofiles`.

        Args:
            name: Exactly this name.
            name_contains: A part of the name.
            version: Exactly this version.
            clouds: The clouds, e.g. `maas`.
            kinds: What they are for.
            tags: With one of these tags.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        uid: str | palette.AttachedProfile | ClusterProfile | ClusterProfileSummary | ProfileName | palette.ProfileSummary | palette.TemplateProfile,
        *,
        timeout: float | timedelta | None = None,
    ) -> ClusterProfile:
        """One profile with its packs, by its uid or its name with its version: `infra@1.0.0`.

        Mirrors `GET /v1/clusterprofiles/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cluster profile.
        """
        return await self._client.invoke("ClusterProfiles.get", {"uid": uid}, timeout)

    @checked
    async def names(self, *, timeout: float | timedelta | None = None) -> List[ProfileName]:
        """The names and versions of all profiles, which is all that a look-up needs.

        Mirrors `GET /v1/dashboard/clusterprofiles/metadata`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """Asks whether a new profile may have this name and version.

        Mirrors `GET /v1/clusterprofiles/validate/name`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """Creates a profile and returns its uid. Clusters can have it once it is published.

        Mirrors `POST /v1/clusterprofiles`.

        Args:
            name: The name; unique together with the version.
            cloud_type: The cloud, e.g. `maas`, or `all`.
            annotations: Annotations, among them `description`.
            labels: Labels; the console shows them as tags.
            packs: The packs, from the lowest layer upwards.
            kind: What it is for. By default a whole cluster.
            variables: The variables.
            version: The version, e.g. `1.2.0`. By default `1.0.0`.
            publish: Whether clusters can have it at once.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
    async def import_file(
        self,
        file: str | bytes,
        format: FileFormat | None = None,
        publish: bool | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a profile of what `ClusterProfileHandle.export` wrote, and returns its uid.

        Mirrors `POST /v1/clusterprofiles/import/file`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("ClusterProfiles.import_file", {
            "file": file,
            "format": format,
            "publish": publish,
        }, timeout)

    @checked
    async def validate_import(self, profile: Any, *, timeout: float | timedelta | None = None) -> Any:
        """Checks the content of an exported file and answers it as it would be imported.

        Mirrors `POST /v1/clusterprofiles/import/validate`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("ClusterProfiles.validate_import", {"profile": profile}, timeout)

    @checked
    async def delete_many(
        self,
        uids: str | palette.AttachedProfile | ClusterProfile | ClusterProfileSummary | ProfileName | palette.ProfileSummary | palette.TemplateProfile | Sequence[str | palette.AttachedProfile | ClusterProfile | ClusterProfileSummary | ProfileName | palette.ProfileSummary | palette.TemplateProfile],
        *,
        timeout: float | timedelta | None = None,
    ) -> BulkDeletion:
        """Deletes several profiles. Those that clusters use stay, and are named.

        Mirrors `DELETE /v1/clusterprofiles/bulk`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """The profile with exactly this name and, if given, this version; without one, any version of it.

        A list shows one version of a profile and names the others, so that the version's own uid is taken from
        there.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is none that this key may see.
        """
        return await self._client.invoke("ClusterProfiles.find", {"name": name, "version": version}, timeout)
