# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from .. import palette
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


class AttachedPack(Model):
    """A pack of an attached profile. Mirrors `v1ClusterProfilePacksEntity`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The attached pack's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> palette.Pack:
        """The pack and its values."""
        return self._get("spec")

    @other_name
    def version(self) -> str:
        """The version, such as `1.0.0`."""
        return self._get("version")

    @other_name
    def tag(self) -> str:
        """The tag that selects the version, such as `1.33.x`, or else the version."""
        return self._get("tag")

    @other_name
    def layer(self) -> palette.PackLayer | None:
        """The pack's layer."""
        return self._get("layer")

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


class AttachedProfile(Model):
    """A cluster profile that is attached to a cluster, with that cluster's pack values. Mirrors `v1SpectroClusterProfile`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The attached profile's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> AttachedProfileSpec:
        """The specification of the attached profile."""
        return self._get("spec")

    @property
    def profile_version(self) -> str:
        """The profile's version, such as `1.1.0`. Empty for the profile of a cluster group."""
        return self._get("profile_version")

    @other_name
    def packs(self) -> list[palette.Pack]:
        """The profile's packs."""
        return self._get("packs")

    @other_name
    def kubernetes_version(self) -> str | None:
        """The version of the Kubernetes pack, such as `1.33.4`, if there is such a pack."""
        return self._get("kubernetes_version")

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


class AttachedProfileSpec(Model):
    """The specification of an attached profile. Mirrors `v1SpectroClusterProfileSpec`."""

    __slots__ = ()

    @property
    def cloud_type(self) -> str:
        """The cloud type, such as `maas`."""
        return self._get("cloud_type")

    @property
    def kind(self) -> str:
        """The profile type, such as `cluster`, `infra` or `add-on`."""
        return self._get("kind")

    @property
    def version(self) -> int:
        """A revision counter. For the profile's version, such as `1.1.0`, see `AttachedProfile.profile_version`."""
        return self._get("version")

    @property
    def packs(self) -> list[AttachedPack]:
        """The packs in the profile."""
        return self._get("packs")

    @property
    def related_object(self) -> palette.Reference | None:
        """The resource that the attached profile belongs to."""
        return self._get("related_object")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class DefinedProfileOptions(TypedDict):
    """A cluster profile with custom pack values. Mirrors `v1ClusterDefinitionProfileEntity`."""

    packs: NotRequired[Sequence[palette.PackOptions | Mapping[str, Any]]]
    """The packs whose values override the profile's."""
    uid: str | AttachedProfile | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileTemplate | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile
    """The UID of the cluster profile."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class PackUpdateOptions(TypedDict):
    """The desired state of a pack after an update. Mirrors `v1PackManifestUpdateEntity`."""

    layer: NotRequired[str]
    """The profile layer that the pack provides, such as `os`, `k8s` or `cni`."""
    manifests: NotRequired[Sequence[palette.ManifestOptions | Mapping[str, Any]]]
    """The Kubernetes manifests attached to the pack."""
    name: str
    """The name of the pack."""
    registry_uid: NotRequired[str | palette.BasicOciRegistry | palette.EcrRegistry | palette.HelmRegistry | palette.HelmRegistrySummary | palette.OciRegistry | palette.PackInRegistry | palette.PackRegistry | palette.PackRegistrySummary | palette.Registry]
    """The UID of the registry that provides the pack."""
    tag: NotRequired[str]
    """The version tag, such as `1.30.x`. A tag can point to newer versions over time."""
    kind: NotRequired[palette.PackType]
    """The pack type: a Palette pack, a Helm chart, a manifest or an OCI artifact."""
    pack_uid: NotRequired[str]
    """The pack's UID in its registry."""
    values: NotRequired[str]
    """The pack's values, as YAML."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class ProfileUpdateOptions(TypedDict):
    """The desired packs of one attached profile after an update. Mirrors `v1ClusterProfileNotificationUpdateEntity`."""

    packs: NotRequired[Sequence[PackUpdateOptions | Mapping[str, Any]]]
    """The packs in the profile, ordered from the lowest layer to the highest."""
    uid: str | AttachedProfile | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileTemplate | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile
    """The UID of the cluster profile."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""
