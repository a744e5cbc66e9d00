# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Calls, checked
from .._model import Model, other_name
from .._native import ANY
from .._pages import AsyncPages, Pages
from .._typing import NotRequired, TypedDict


PackLayer = Literal["kernel", "os", "k8s", "cni", "csi", "addon"]
"""The layer that a pack fills. Mirrors `v1PackLayer`.

A newer server may know more of them.

* `kernel`: Kernel.
* `os`: Operating system.
* `k8s`: Kubernetes.
* `cni`: Network.
* `csi`: Storage.
* `addon`: Anything above.
"""


PackType = Literal["spectro", "helm", "manifest", "oci"]
"""Where a pack comes from. Mirrors `v1PackType`.

A newer server may know more of them.

* `spectro`: A pack of Palette's own registries.
* `helm`: A Helm chart.
* `manifest`: Manifests.
* `oci`: An OCI artifact.
"""


class ManifestOptions(TypedDict):
    """A manifest of a pack on one cluster. Mirrors `v1ManifestRefUpdateEntity`."""

    name: str
    """The manifest's name."""
    uid: NotRequired[str]
    """Its uid."""
    content: NotRequired[str]
    """Its content, in YAML."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class Pack(Model):
    """A pack of a profile. Mirrors `v1PackRef` and `v1PackRefSummary`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name, e.g. `kubernetes`."""
        return self._get("name")

    @property
    def layer(self) -> PackLayer | None:
        """The layer that it fills."""
        return self._get("layer")

    @property
    def kind(self) -> PackType | None:
        """Where it comes from."""
        return self._get("kind")

    @property
    def version(self) -> str:
        """The version."""
        return self._get("version")

    @property
    def tag(self) -> str:
        """The version's tag, which may move, e.g. `1.30.x`."""
        return self._get("tag")

    @property
    def pack_uid(self) -> str:
        """The uid in its registry."""
        return self._get("pack_uid")

    @property
    def registry_uid(self) -> str:
        """The registry."""
        return self._get("registry_uid")

    @property
    def digest(self) -> str:
        """The digest."""
        return self._get("digest")

    @property
    def values(self) -> str:
        """The values, in YAML."""
        return self._get("values")

    @property
    def is_invalid(self) -> bool:
        """Whether it can no longer be used."""
        return self._get("is_invalid")

    @property
    def invalid_reason(self) -> str:
        """Why it can no longer be used."""
        return self._get("invalid_reason")

    @property
    def manifests(self) -> list[palette.Reference]:
        """The manifests that belong to it."""
        return self._get("manifests")

    @property
    def annotations(self) -> dict[str, str]:
        """Annotations."""
        return self._get("annotations")

    @property
    def logo(self) -> str:
        """The logo's address."""
        return self._get("logo")

    @property
    def params(self) -> dict[str, str]:
        """Values by name that the registry needs."""
        return self._get("params")

    @property
    def presets(self) -> list[PackPreset]:
        """Ready-made values."""
        return self._get("presets")

    @property
    def schema(self) -> list[PackField]:
        """The fields of its values."""
        return self._get("schema")

    @property
    def server(self) -> str:
        """The registry's address."""
        return self._get("server")

    @property
    def addon_type(self) -> str:
        """The add-on's kind."""
        return self._get("addon_type")

    @property
    def display_name(self) -> str:
        """The name for people."""
        return self._get("display_name")

    @property
    def logo_url(self) -> str:
        """The logo's address."""
        return self._get("logo_url")

    @property
    def addon_sub_type(self) -> str:
        """The add-on's kind, more closely."""
        return self._get("addon_sub_type")

    @property
    def cloud_types(self) -> list[str]:
        """The clouds, e.g. `maas` or `all`."""
        return self._get("cloud_types")

    @property
    def eol(self) -> str:
        """When its support ends."""
        return self._get("eol")

    @property
    def group(self) -> str:
        """The group."""
        return self._get("group")

    @property
    def template(self) -> PackTemplate | None:
        """What can be asked of it."""
        return self._get("template")

    @other_name
    def type(self) -> PackType | None:
        """The same as `kind`."""
        return self.kind


class PackDependency(Model):
    """A pack that another one needs. Mirrors `v1PackDependency`."""

    __slots__ = ()

    @property
    def layer(self) -> str:
        """The layer that it fills."""
        return self._get("layer")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def read_only(self) -> bool:
        """Whether it cannot be changed."""
        return self._get("read_only")


class PackFamily(Model):
    """A pack with the registries that have it. Mirrors `v1PackMetadata`."""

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
    def spec(self) -> PackFamilySpec:
        """What it is, and where it is to be had."""
        return self._get("spec")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class PackFamilySpec(Model):
    """What a pack is, and where it is to be had. Mirrors `v1PackMetadataSpec`."""

    __slots__ = ()

    @property
    def addon_sub_type(self) -> str:
        """The add-on's kind, more closely."""
        return self._get("addon_sub_type")

    @property
    def addon_type(self) -> str:
        """The add-on's kind."""
        return self._get("addon_type")

    @property
    def cloud_types(self) -> list[str]:
        """The clouds, e.g. `maas` or `all`."""
        return self._get("cloud_types")

    @property
    def display_name(self) -> str:
        """The name for people."""
        return self._get("display_name")

    @property
    def group(self) -> str:
        """The group."""
        return self._get("group")

    @property
    def layer(self) -> PackLayer | None:
        """The layer that it fills."""
        return self._get("layer")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def registries(self) -> list[PackInRegistry]:
        """The registries that have it, with the newest version."""
        return self._get("registries")

    @property
    def kind(self) -> PackType | None:
        """Where it comes from."""
        return self._get("kind")

    @other_name
    def type(self) -> PackType | None:
        """The same as `kind`."""
        return self.kind


class PackField(Model):
    """A field of a pack's values. Mirrors `v1PackSchema`."""

    __slots__ = ()

    @property
    def format(self) -> str:
        """The format."""
        return self._get("format")

    @property
    def hints(self) -> list[str]:
        """Hints for people."""
        return self._get("hints")

    @property
    def list_options(self) -> list[str]:
        """The values to choose from."""
        return self._get("list_options")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def readonly(self) -> bool:
        """Whether it cannot be changed."""
        return self._get("readonly")

    @property
    def regex(self) -> str:
        """What the value must match."""
        return self._get("regex")

    @property
    def required(self) -> bool:
        """Whether a value is required."""
        return self._get("required")

    @property
    def kind(self) -> str:
        """What kind of value it is."""
        return self._get("kind")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class PackInRegistry(Model):
    """A pack in one registry. Mirrors `v1RegistryPackMetadata`."""

    __slots__ = ()

    @property
    def annotations(self) -> dict[str, str]:
        """The annotations."""
        return self._get("annotations")

    @property
    def latest_pack_uid(self) -> str:
        """The uid of the newest version."""
        return self._get("latest_pack_uid")

    @property
    def latest_version(self) -> str:
        """The newest version."""
        return self._get("latest_version")

    @property
    def logo_url(self) -> str:
        """The logo's address."""
        return self._get("logo_url")

    @property
    def name(self) -> str:
        """The registry's name."""
        return self._get("name")

    @property
    def scope(self) -> str:
        """Whom it belongs to."""
        return self._get("scope")

    @property
    def uid(self) -> str:
        """The registry's uid."""
        return self._get("uid")


class PackOptions(TypedDict):
    """The values of one pack on one cluster, in place of the profile's. Mirrors `v1PackValuesEntity`."""

    name: str
    """The pack's name."""
    tag: NotRequired[str]
    """The version's tag."""
    kind: NotRequired[PackType]
    """Where it comes from."""
    values: NotRequired[str]
    """The whole values, in YAML."""
    manifests: NotRequired[Sequence[ManifestOptions | Mapping[str, Any]]]
    """Manifests in place of the profile's."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class PackParameter(Model):
    """Something that can be set in a pack. Mirrors `v1PackTemplateParameter`."""

    __slots__ = ()

    @property
    def description(self) -> str:
        """What it is, for people."""
        return self._get("description")

    @property
    def display_name(self) -> str:
        """The name for people."""
        return self._get("display_name")

    @property
    def format(self) -> str:
        """The format."""
        return self._get("format")

    @property
    def hidden(self) -> bool:
        """Whether people do not see it."""
        return self._get("hidden")

    @property
    def list_options(self) -> list[str]:
        """The values to choose from."""
        return self._get("list_options")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def optional(self) -> bool:
        """Whether it may be left out."""
        return self._get("optional")

    @property
    def options(self) -> dict[str, PackParameterChoice]:
        """What to choose from."""
        return self._get("options")

    @property
    def read_only(self) -> bool:
        """Whether it cannot be changed."""
        return self._get("read_only")

    @property
    def regex(self) -> str:
        """What the value must match."""
        return self._get("regex")

    @property
    def target_key(self) -> str:
        """The key that it sets."""
        return self._get("target_key")

    @property
    def kind(self) -> str:
        """What kind of value it is."""
        return self._get("kind")

    @property
    def value(self) -> str:
        """The value."""
        return self._get("value")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class PackParameterChoice(Model):
    """A value to choose for something that can be set in a pack. Mirrors `v1PackTemplateParameterOption`."""

    __slots__ = ()

    @property
    def dependencies(self) -> list[PackDependency]:
        """The packs that it needs."""
        return self._get("dependencies")

    @property
    def description(self) -> str:
        """What it is, for people."""
        return self._get("description")

    @property
    def label(self) -> str:
        """The name for people."""
        return self._get("label")


class PackParameters(Model):
    """What can be set in a pack, and what it tells. Mirrors `v1PackTemplateParameters`."""

    __slots__ = ()

    @property
    def inputs(self) -> list[PackParameter]:
        """What can be set."""
        return self._get("inputs")

    @property
    def outputs(self) -> list[PackParameter]:
        """What it tells."""
        return self._get("outputs")


class PackPreset(Model):
    """Ready-made values of a pack. Mirrors `v1PackPreset`."""

    __slots__ = ()

    @property
    def add(self) -> str:
        """The values that it sets, in YAML."""
        return self._get("add")

    @property
    def display_name(self) -> str:
        """The name for people."""
        return self._get("display_name")

    @property
    def group(self) -> str:
        """The group; one of each can be chosen."""
        return self._get("group")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def remove(self) -> list[str]:
        """The keys that it removes."""
        return self._get("remove")


class PackReference(Model):
    """A pack that another one needs. Mirrors `v1PackDependencyMeta`."""

    __slots__ = ()

    @property
    def display_name(self) -> str:
        """The name for people."""
        return self._get("display_name")

    @property
    def logo_url(self) -> str:
        """The logo's address."""
        return self._get("logo_url")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def registry_uid(self) -> str:
        """The registry's uid."""
        return self._get("registry_uid")

    @property
    def uid(self) -> str:
        """The uid."""
        return self._get("uid")

    @property
    def version(self) -> str:
        """The version."""
        return self._get("version")


class PackTag(Model):
    """A version of a pack. Mirrors `v1PackTags`."""

    __slots__ = ()

    @property
    def group(self) -> str:
        """The group."""
        return self._get("group")

    @property
    def pack_uid(self) -> str:
        """The pack's uid."""
        return self._get("pack_uid")

    @property
    def parent_tags(self) -> list[str]:
        """The tags of the versions below which it stands."""
        return self._get("parent_tags")

    @property
    def tag(self) -> str:
        """The tag."""
        return self._get("tag")

    @property
    def version(self) -> str:
        """The version."""
        return self._get("version")


class PackTemplate(Model):
    """What can be asked of a pack without its values being written by hand. Mirrors `v1PackTemplate`."""

    __slots__ = ()

    @property
    def manifest(self) -> str:
        """The manifest, in YAML."""
        return self._get("manifest")

    @property
    def parameters(self) -> PackParameters | None:
        """What can be asked of it."""
        return self._get("parameters")

    @property
    def values(self) -> str:
        """The values, in YAML."""
        return self._get("values")


class PackValues(Model):
    """The values of one version of a pack. Mirrors `v1PackUidValues`."""

    __slots__ = ()

    @property
    def annotations(self) -> dict[str, str]:
        """The annotations."""
        return self._get("annotations")

    @property
    def dependencies(self) -> list[PackReference]:
        """The packs that it needs."""
        return self._get("dependencies")

    @property
    def pack_uid(self) -> str:
        """The pack's uid."""
        return self._get("pack_uid")

    @property
    def presets(self) -> list[PackPreset]:
        """Ready-made values."""
        return self._get("presets")

    @property
    def readme(self) -> str:
        """What it is, in Markdown."""
        return self._get("readme")

    @property
    def schema(self) -> list[PackField]:
        """The fields of the values."""
        return self._get("schema")

    @property
    def template(self) -> PackTemplate | None:
        """What it consists of."""
        return self._get("template")

    @property
    def values(self) -> str:
        """The values, in YAML."""
        return self._get("values")


class PackVersion(Model):
    """One version of a pack in a registry. Mirrors `v1PackSummary`."""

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
    def spec(self) -> Pack:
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


class PackVersions(Model):
    """All versions of a pack in a registry, with their values. Mirrors `v1PackTagEntity`."""

    __slots__ = ()

    @property
    def addon_sub_type(self) -> str:
        """The add-on's kind, more closely."""
        return self._get("addon_sub_type")

    @property
    def addon_type(self) -> str:
        """The add-on's kind."""
        return self._get("addon_type")

    @property
    def cloud_types(self) -> list[str]:
        """The clouds, e.g. `maas` or `all`."""
        return self._get("cloud_types")

    @property
    def display_name(self) -> str:
        """The name for people."""
        return self._get("display_name")

    @property
    def layer(self) -> PackLayer | None:
        """The layer that it fills."""
        return self._get("layer")

    @property
    def logo_url(self) -> str:
        """The logo's address."""
        return self._get("logo_url")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def pack_values(self) -> list[PackValues]:
        """The versions with their values."""
        return self._get("pack_values")

    @property
    def registry_uid(self) -> str:
        """The registry's uid."""
        return self._get("registry_uid")

    @property
    def tags(self) -> list[PackTag]:
        """The versions."""
        return self._get("tags")


class Packs(Calls):
    """The packs of all registries."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        filters: str = ANY,
        order_by: str = ANY,
        fields: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Pages[PackVersion]:
        """Every version of every pack with its values, page by page.

        Mirrors `GET /v1/packs`.

        Args:
            filters: A condition like `spec.name=kubernetesANDspec.cloudTypes_in_maas,all`; `AND` and `OR` stand without
                blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            fields: The fields to answer. All by default.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return Pages(self._client, "Packs.list", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    def search(
        self,
        *,
        name: str = ANY,
        name_contains: str = ANY,
        display_name_contains: str = ANY,
        layers: PackLayer | Sequence[PackLayer] = ANY,
        kinds: PackType | Sequence[PackType] = ANY,
        clouds: str | Sequence[str] = ANY,
        registry_uids: str | Sequence[str] = ANY,
        addon_types: str | Sequence[str] = ANY,
        addon_sub_types: str | Sequence[str] = ANY,
        states: str | Sequence[str] = ANY,
        sources: str | Sequence[str] = ANY,
        is_fips: bool = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Pages[PackFamily]:
        """The packs with the registries that have them, page by page.

        Mirrors `POST /v1/packs/search`.

        Args:
            name: Exactly this name.
            name_contains: A part of the name.
            display_name_contains: A part of the name for people.
            layers: The layers that they fill.
            kinds: Where they come from.
            clouds: The clouds, e.g. `maas`.
            registry_uids: The registries' uids.
            addon_types: The add-ons' kinds, e.g. `monitoring`.
            addon_sub_types: The add-ons' kinds, more closely.
            states: The states, e.g. `deprecated`.
            sources: Who made them, e.g. `spectrocloud` or `community`.
            is_fips: Those that follow FIPS, or the others.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return Pages(self._client, "Packs.search", {
            "name": name,
            "name_contains": name_contains,
            "display_name_contains": display_name_contains,
            "layers": layers,
            "kinds": kinds,
            "clouds": clouds,
            "registry_uids": registry_uids,
            "addon_types": addon_types,
            "addon_sub_types": addon_sub_types,
            "states": states,
            "sources": sources,
            "is_fips": is_fips,
            "extra": extra,
        }, timeout)

    @checked
    def get(self, uid: str | PackVersion, *, timeout: float | timedelta | None = None) -> PackVersions:
        """One version of a pack with its values, by the uid of that version.

        Mirrors `GET /v1/packs/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such pack.
        """
        return self._client.invoke("Packs.get", {"uid": uid}, timeout)

    @checked
    def readme(self, uid: str | PackVersion, *, timeout: float | timedelta | None = None) -> str:
        """What a pack is, in Markdown, by the uid of a version.

        Mirrors `GET /v1/packs/{uid}/readme`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such pack.
        """
        return self._client.invoke("Packs.readme", {"uid": uid}, timeout)

    @checked
    def versions(
        self,
        name: str,
        registry_uid: str | palette.BasicOciRegistry | palette.EcrRegistry | palette.HelmRegistry | palette.HelmRegistrySummary | palette.OciRegistry | PackInRegistry | palette.PackRegistry | palette.PackRegistrySummary | palette.Registry,
        *,
        cloud: str = ANY,
        layer: PackLayer = ANY,
        states: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> PackVersions:
        """All versions of a pack in one registry, with their values.

        Mirrors `GET /v1/packs/{packName}/registries/{registryUid}`.

        Args:
            cloud: The cloud, e.g. `maas`.
            layer: The layer.
            states: The states, with commas.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such pack.
        """
        return self._client.invoke("Packs.versions", {
            "name": name,
            "registry_uid": registry_uid,
            "cloud": cloud,
            "layer": layer,
            "states": states,
            "extra": extra,
        }, timeout)


class AsyncPacks(Calls):
    """The packs of all registries."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        filters: str = ANY,
        order_by: str = ANY,
        fields: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> AsyncPages[PackVersion]:
        """Every version of every pack with its values, page by page.

        Mirrors `GET /v1/packs`.

        Args:
            filters: A condition like `spec.name=kubernetesANDspec.cloudTypes_in_maas,all`; `AND` and `OR` stand without
                blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            fields: The fields to answer. All by default.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return AsyncPages(self._client, "Packs.list", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    def search(
        self,
        *,
        name: str = ANY,
        name_contains: str = ANY,
        display_name_contains: str = ANY,
        layers: PackLayer | Sequence[PackLayer] = ANY,
        kinds: PackType | Sequence[PackType] = ANY,
        clouds: str | Sequence[str] = ANY,
        registry_uids: str | Sequence[str] = ANY,
        addon_types: str | Sequence[str] = ANY,
        addon_sub_types: str | Sequence[str] = ANY,
        states: str | Sequence[str] = ANY,
        sources: str | Sequence[str] = ANY,
        is_fips: bool = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> AsyncPages[PackFamily]:
        """The packs with the registries that have them, page by page.

        Mirrors `POST /v1/packs/search`.

        Args:
            name: Exactly this name.
            name_contains: A part of the name.
            display_name_contains: A part of the name for people.
            layers: The layers that they fill.
            kinds: Where they come from.
            clouds: The clouds, e.g. `maas`.
            registry_uids: The registries' uids.
            addon_types: The add-ons' kinds, e.g. `monitoring`.
            addon_sub_types: The add-ons' kinds, more closely.
            states: The states, e.g. `deprecated`.
            sources: Who made them, e.g. `spectrocloud` or `community`.
            is_fips: Those that follow FIPS, or the others.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return AsyncPages(self._client, "Packs.search", {
            "name": name,
            "name_contains": name_contains,
            "display_name_contains": display_name_contains,
            "layers": layers,
            "kinds": kinds,
            "clouds": clouds,
            "registry_uids": registry_uids,
            "addon_types": addon_types,
            "addon_sub_types": addon_sub_types,
            "states": states,
            "sources": sources,
            "is_fips": is_fips,
            "extra": extra,
        }, timeout)

    @checked
    async def get(self, uid: str | PackVersion, *, timeout: float | timedelta | None = None) -> PackVersions:
        """One version of a pack with its values, by the uid of that version.

        Mirrors `GET /v1/packs/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such pack.
        """
        return await self._client.invoke("Packs.get", {"uid": uid}, timeout)

    @checked
    async def readme(self, uid: str | PackVersion, *, timeout: float | timedelta | None = None) -> str:
        """What a pack is, in Markdown, by the uid of a version.

        Mirrors `GET /v1/packs/{uid}/readme`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such pack.
        """
        return await self._client.invoke("Packs.readme", {"uid": uid}, timeout)

    @checked
    async def versions(
        self,
        name: str,
        registry_uid: str | palette.BasicOciRegistry | palette.EcrRegistry | palette.HelmRegistry | palette.HelmRegistrySummary | palette.OciRegistry | PackInRegistry | palette.PackRegistry | palette.PackRegistrySummary | palette.Registry,
        *,
        cloud: str = ANY,
        layer: PackLayer = ANY,
        states: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> PackVersions:
        """All versions of a pack in one registry, with their values.

        Mirrors `GET /v1/packs/{packName}/registries/{registryUid}`.

        Args:
            cloud: The cloud, e.g. `maas`.
            layer: The layer.
            states: The states, with commas.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such pack.
        """
        return await self._client.invoke("Packs.versions", {
            "name": name,
            "registry_uid": registry_uid,
            "cloud": cloud,
            "layer": layer,
            "states": states,
            "extra": extra,
        }, timeout)
