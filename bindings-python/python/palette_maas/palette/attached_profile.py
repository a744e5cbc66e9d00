# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .. import palette
from .._model import Model, other_name
from .._typing import NotRequired, TypedDict


class AttachedPack(Model):
    """A pack of an attached profile. Mirrors `v1ClusterProfilePacksEntity`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> palette.Pack:
        """The pack with its values."""
        return self._get("spec")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class AttachedProfile(Model):
    """A profile that is attached to a cluster, with the packs' values there. Mirrors `v1SpectroClusterProfile`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> AttachedProfileSpec:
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


class AttachedProfileSpec(Model):
    """What an attached profile consists of. Mirrors `v1SpectroClusterProfileSpec`."""

    __slots__ = ()

    @property
    def cloud_type(self) -> str:
        """The cloud."""
        return self._get("cloud_type")

    @property
    def kind(self) -> str:
        """What it is for."""
        return self._get("kind")

    @property
    def version(self) -> int:
        """Counts the changes."""
        return self._get("version")

    @property
    def packs(self) -> list[AttachedPack]:
        """The packs."""
        return self._get("packs")

    @property
    def related_object(self) -> palette.Reference | None:
        """What it belongs to."""
        return self._get("related_object")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class DefinedProfileOptions(TypedDict):
    """A profile with values of one's own. Mirrors `v1ClusterDefinitionProfileEntity`."""

    packs: NotRequired[Sequence[palette.PackOptions | Mapping[str, Any]]]
    """The packs whose values differ."""
    uid: str | AttachedProfile | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile
    """The profile's uid."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class PackUpdateOptions(TypedDict):
    """A pack as an update is to leave it. Mirrors `v1PackManifestUpdateEntity`."""

    layer: NotRequired[str]
    """The layer that it fills."""
    manifests: NotRequired[Sequence[palette.ManifestOptions | Mapping[str, Any]]]
    """The manifests."""
    name: str
    """The name."""
    registry_uid: NotRequired[str]
    """The registry's uid."""
    tag: NotRequired[str]
    """The version's tag, which may move, e.g. `1.30.x`."""
    kind: NotRequired[palette.PackType]
    """Where it comes from."""
    pack_uid: NotRequired[str]
    """The pack's uid in its registry."""
    values: NotRequired[str]
    """The values, in YAML."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class ProfileUpdateOptions(TypedDict):
    """The packs of one attached profile as an update is to leave them. Mirrors `v1ClusterProfileNotificationUpdateEntity`."""

    packs: NotRequired[Sequence[PackUpdateOptions | Mapping[str, Any]]]
    """The packs, from the lowest layer upwards."""
    uid: str
    """The profile's uid."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""
