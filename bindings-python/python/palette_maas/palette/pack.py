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


PackLayer = Literal["kernel", "os", "k8s", "cni", "csi", "addon"]
"""The layer of a cluster profile that a pack provides. Mirrors `v1PackLayer`.

A newer server may return other values.

* `kernel`: The kernel layer.
* `os`: The operating system layer.
* `k8s`: The Kubernetes layer.
* `cni`: The network (CNI) layer.
* `csi`: The storage (CSI) layer.
* `addon`: An add-on on top of the infrastructure layers.
"""


PackType = Literal["spectro", "helm", "manifest", "oci"]
"""The source type of a pack. Mirrors `v1PackType`.

A newer server may return other values.

* `spectro`: A pack in Palette's native format.
* `helm`: A Helm chart.
* `manifest`: A set of raw Kubernetes manifests.
* `oci`: A pack that is stored as an OCI artifact.
"""


class ManifestOptions(TypedDict):
    """A manifest that is attached to a pack on one cluster. Mirrors `v1ManifestRefUpdateEntity`."""

    name: str
    """The manifest's name."""
    uid: NotRequired[str]
    """The UID of the manifest."""
    content: NotRequired[str]
    """The manifest content, as YAML."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class Pack(Model):
    """A pack: one layer of a cluster profile, such as the OS, Kubernetes or an add-on. Mirrors `v1PackRef` and
    `v1PackRefSummary`.
    """

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the pack, such as `kubernetes`."""
        return self._get("name")

    @property
    def layer(self) -> PackLayer | None:
        """The profile layer that the pack provides, such as `os`, `k8s` or `cni`."""
        return self._get("layer")

    @property
    def kind(self) -> PackType | None:
        """The pack type: a Palette pack, a Helm chart, a manifest or an OCI artifact."""
        return self._get("kind")

    @property
    def version(self) -> str:
        """The version of the pack."""
        return self._get("version")

    @property
    def tag(self) -> str:
        """The version tag, such as `1.30.x`. A tag can point to newer versions over time."""
        return self._get("tag")

    @property
    def pack_uid(self) -> str:
        """The UID of the pack in its registry."""
        return self._get("pack_uid")

    @property
    def registry_uid(self) -> str:
        """The UID of the registry that provides the pack."""
        return self._get("registry_uid")

    @property
    def digest(self) -> str:
        """The content digest of the pack."""
        return self._get("digest")

    @property
    def values(self) -> str:
        """The pack's values, as YAML."""
        return self._get("values")

    @property
    def is_invalid(self) -> bool:
        """Whether the pack is invalid and can no longer be used."""
        return self._get("is_invalid")

    @property
    def invalid_reason(self) -> str:
        """The reason why the pack is invalid."""
        return self._get("invalid_reason")

    @property
    def manifests(self) -> list[palette.Reference]:
        """The Kubernetes manifests attached to the pack."""
        return self._get("manifests")

    @property
    def annotations(self) -> dict[str, str]:
        """The annotations of the pack."""
        return self._get("annotations")

    @property
    def logo(self) -> str:
        """The URL of the pack's logo."""
        return self._get("logo")

    @property
    def params(self) -> dict[str, str]:
        """Named parameters that the registry needs for the pack."""
        return self._get("params")

    @property
    def presets(self) -> list[PackPreset]:
        """Presets: predefined sets of values for the pack."""
        return self._get("presets")

    @property
    def schema(self) -> list[PackField]:
        """The schema of the pack's values."""
        return self._get("schema")

    @property
    def server(self) -> str:
        """The address of the registry that provides the pack."""
        return self._get("server")

    @property
    def addon_type(self) -> str:
        """The add-on category, such as `monitoring`."""
        return self._get("addon_type")

    @property
    def display_name(self) -> str:
        """The display name of the pack."""
        return self._get("display_name")

    @property
    def logo_url(self) -> str:
        """The URL of the pack's logo."""
        return self._get("logo_url")

    @property
    def addon_sub_type(self) -> str:
        """The subcategory of an add-on pack."""
        return self._get("addon_sub_type")

    @property
    def cloud_types(self) -> list[str]:
        """The cloud types that the pack supports, such as `maas` or `all`."""
        return self._get("cloud_types")

    @property
    def eol(self) -> str:
        """The end-of-life date of the pack."""
        return self._get("eol")

    @property
    def group(self) -> str:
        """The group that the pack belongs to."""
        return self._get("group")

    @property
    def template(self) -> PackTemplate | None:
        """The pack's template, with its input and output parameters."""
        return self._get("template")

    @other_name
    def resolved_version(self) -> str:
        """The version that the pack's tag stands for."""
        return self._get("resolved_version")

    @other_name
    def type(self) -> PackType | None:
        """The same as `kind`."""
        return self.kind


class PackDependency(Model):
    """A pack that another pack depends on. Mirrors `v1PackDependency`."""

    __slots__ = ()

    @property
    def layer(self) -> str:
        """The profile layer that the pack provides, such as `os`, `k8s` or `cni`."""
        return self._get("layer")

    @property
    def name(self) -> str:
        """The name of the pack that is required as a dependency."""
        return self._get("name")

    @property
    def read_only(self) -> bool:
        """Whether the dependency is read-only."""
        return self._get("read_only")


class PackFamily(Model):
    """A pack and the registries that provide it. Mirrors `v1PackMetadata`."""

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
        """The pack's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> PackFamilySpec:
        """The pack's details and the registries that provide it."""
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


class PackFamilySpec(Model):
    """The details of a pack and the registries that provide it. Mirrors `v1PackMetadataSpec`."""

    __slots__ = ()

    @property
    def addon_sub_type(self) -> str:
        """The subcategory of an add-on pack."""
        return self._get("addon_sub_type")

    @property
    def addon_type(self) -> str:
        """The add-on category, such as `monitoring`."""
        return self._get("addon_type")

    @property
    def cloud_types(self) -> list[str]:
        """The cloud types that the pack supports, such as `maas` or `all`."""
        return self._get("cloud_types")

    @property
    def display_name(self) -> str:
        """The display name of the pack."""
        return self._get("display_name")

    @property
    def group(self) -> str:
        """The group that the pack belongs to."""
        return self._get("group")

    @property
    def layer(self) -> PackLayer | None:
        """The profile layer that the pack provides, such as `os`, `k8s` or `cni`."""
        return self._get("layer")

    @property
    def name(self) -> str:
        """The name of the pack."""
        return self._get("name")

    @property
    def registries(self) -> list[PackInRegistry]:
        """The registries that provide the pack, each with its latest version."""
        return self._get("registries")

    @property
    def kind(self) -> PackType | None:
        """The pack type: a Palette pack, a Helm chart, a manifest or an OCI artifact."""
        return self._get("kind")

    @other_name
    def type(self) -> PackType | None:
        """The same as `kind`."""
        return self.kind


class PackField(Model):
    """The schema of one field in a pack's values. Mirrors `v1PackSchema`."""

    __slots__ = ()

    @property
    def format(self) -> str:
        """The expected format of the pack field's value."""
        return self._get("format")

    @property
    def hints(self) -> list[str]:
        """Hints that help users fill in the field."""
        return self._get("hints")

    @property
    def list_options(self) -> list[str]:
        """The values that the pack field allows."""
        return self._get("list_options")

    @property
    def name(self) -> str:
        """The name of the pack field."""
        return self._get("name")

    @property
    def readonly(self) -> bool:
        """Whether the field is read-only."""
        return self._get("readonly")

    @property
    def regex(self) -> str:
        """A regular expression that the pack field's value must match."""
        return self._get("regex")

    @property
    def required(self) -> bool:
        """Whether the pack field requires a value."""
        return self._get("required")

    @property
    def kind(self) -> str:
        """The data type of the pack field's value."""
        return self._get("kind")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class PackInRegistry(Model):
    """The latest version of a pack in one registry. Mirrors `v1RegistryPackMetadata`."""

    __slots__ = ()

    @property
    def annotations(self) -> dict[str, str]:
        """The annotations of the pack."""
        return self._get("annotations")

    @property
    def latest_pack_uid(self) -> str:
        """The UID of the pack's latest version."""
        return self._get("latest_pack_uid")

    @property
    def latest_version(self) -> str:
        """The latest version of the pack."""
        return self._get("latest_version")

    @property
    def logo_url(self) -> str:
        """The URL of the pack's logo."""
        return self._get("logo_url")

    @property
    def name(self) -> str:
        """The name of the registry that provides the pack."""
        return self._get("name")

    @property
    def scope(self) -> str:
        """The scope that owns the registry, such as `tenant` or `system`."""
        return self._get("scope")

    @property
    def uid(self) -> str:
        """The UID of the registry that provides the pack."""
        return self._get("uid")


class PackOptions(TypedDict):
    """Cluster-specific values for one pack, which override the profile's values. Mirrors `v1PackValuesEntity`."""

    name: str
    """The pack's name."""
    tag: NotRequired[str]
    """The version tag of the pack."""
    kind: NotRequired[PackType]
    """The pack type: a Palette pack, a Helm chart, a manifest or an OCI artifact."""
    values: NotRequired[str]
    """The complete values of the pack, as YAML."""
    manifests: NotRequired[Sequence[ManifestOptions | Mapping[str, Any]]]
    """Manifests that override those in the profile."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class PackParameter(Model):
    """An input or output parameter of a pack template. Mirrors `v1PackTemplateParameter`."""

    __slots__ = ()

    @property
    def description(self) -> str:
        """A description of the parameter."""
        return self._get("description")

    @property
    def display_name(self) -> str:
        """The display name of the parameter."""
        return self._get("display_name")

    @property
    def format(self) -> str:
        """The expected format of the value."""
        return self._get("format")

    @property
    def hidden(self) -> bool:
        """Whether the parameter is hidden in the Palette console."""
        return self._get("hidden")

    @property
    def list_options(self) -> list[str]:
        """The values that the pack parameter allows."""
        return self._get("list_options")

    @property
    def name(self) -> str:
        """The name of the parameter."""
        return self._get("name")

    @property
    def optional(self) -> bool:
        """Whether the parameter is optional."""
        return self._get("optional")

    @property
    def options(self) -> dict[str, PackParameterChoice]:
        """The choices available for the parameter."""
        return self._get("options")

    @property
    def read_only(self) -> bool:
        """Whether the parameter is read-only."""
        return self._get("read_only")

    @property
    def regex(self) -> str:
        """A regular expression that the value must match."""
        return self._get("regex")

    @property
    def target_key(self) -> str:
        """The key in the pack's values that the parameter sets."""
        return self._get("target_key")

    @property
    def kind(self) -> str:
        """The data type of the value."""
        return self._get("kind")

    @property
    def value(self) -> str:
        """The value of the parameter."""
        return self._get("value")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class PackParameterChoice(Model):
    """One choice for a pack template parameter. Mirrors `v1PackTemplateParameterOption`."""

    __slots__ = ()

    @property
    def dependencies(self) -> list[PackDependency]:
        """The packs that this choice depends on."""
        return self._get("dependencies")

    @property
    def description(self) -> str:
        """A description of this choice for the pack parameter."""
        return self._get("description")

    @property
    def label(self) -> str:
        """The display name of the choice."""
        return self._get("label")


class PackParameters(Model):
    """The input and output parameters of a pack template. Mirrors `v1PackTemplateParameters`."""

    __slots__ = ()

    @property
    def inputs(self) -> list[PackParameter]:
        """The input parameters, which you can set."""
        return self._get("inputs")

    @property
    def outputs(self) -> list[PackParameter]:
        """The output parameters, which the pack provides."""
        return self._get("outputs")


class PackPreset(Model):
    """A preset: a predefined set of values for a pack. Mirrors `v1PackPreset`."""

    __slots__ = ()

    @property
    def add(self) -> str:
        """The values that the preset adds, as YAML."""
        return self._get("add")

    @property
    def display_name(self) -> str:
        """The display name of the preset."""
        return self._get("display_name")

    @property
    def group(self) -> str:
        """The preset group. Only one preset in each group can be selected."""
        return self._get("group")

    @property
    def name(self) -> str:
        """The name of the pack preset."""
        return self._get("name")

    @property
    def remove(self) -> list[str]:
        """The keys that the preset removes from the values."""
        return self._get("remove")


class PackReference(Model):
    """A pack that another pack depends on. Mirrors `v1PackDependencyMeta`."""

    __slots__ = ()

    @property
    def display_name(self) -> str:
        """The display name of the pack."""
        return self._get("display_name")

    @property
    def logo_url(self) -> str:
        """The URL of the pack's logo."""
        return self._get("logo_url")

    @property
    def name(self) -> str:
        """The name of the pack."""
        return self._get("name")

    @property
    def registry_uid(self) -> str:
        """The UID of the registry that provides the pack."""
        return self._get("registry_uid")

    @property
    def uid(self) -> str:
        """The UID of the pack."""
        return self._get("uid")

    @property
    def version(self) -> str:
        """The version of the pack."""
        return self._get("version")


class PackTag(Model):
    """A version tag of a pack. Mirrors `v1PackTags`."""

    __slots__ = ()

    @property
    def group(self) -> str:
        """The group that the pack belongs to."""
        return self._get("group")

    @property
    def pack_uid(self) -> str:
        """The UID of the pack version that the tag refers to."""
        return self._get("pack_uid")

    @property
    def parent_tags(self) -> list[str]:
        """The broader tags that include this version, such as `1.30.x`."""
        return self._get("parent_tags")

    @property
    def tag(self) -> str:
        """The pack's version tag."""
        return self._get("tag")

    @property
    def version(self) -> str:
        """The pack version that the tag refers to."""
        return self._get("version")


class PackTemplate(Model):
    """A pack template, which lets you configure a pack through parameters instead of raw YAML. Mirrors `v1PackTemplate`."""

    __slots__ = ()

    @property
    def manifest(self) -> str:
        """The template's manifest, as YAML."""
        return self._get("manifest")

    @property
    def parameters(self) -> PackParameters | None:
        """The input and output parameters of the template."""
        return self._get("parameters")

    @property
    def values(self) -> str:
        """The pack's values, as YAML."""
        return self._get("values")


class PackValues(Model):
    """The values of one version of a pack. Mirrors `v1PackUidValues`."""

    __slots__ = ()

    @property
    def annotations(self) -> dict[str, str]:
        """The annotations of the pack."""
        return self._get("annotations")

    @property
    def dependencies(self) -> list[PackReference]:
        """The packs that this version depends on."""
        return self._get("dependencies")

    @property
    def pack_uid(self) -> str:
        """The UID of the pack."""
        return self._get("pack_uid")

    @property
    def presets(self) -> list[PackPreset]:
        """Presets: predefined sets of values for the pack."""
        return self._get("presets")

    @property
    def readme(self) -> str:
        """The pack's README, in Markdown."""
        return self._get("readme")

    @property
    def schema(self) -> list[PackField]:
        """The schema of the pack's values."""
        return self._get("schema")

    @property
    def template(self) -> PackTemplate | None:
        """The pack's template, with its input and output parameters."""
        return self._get("template")

    @property
    def values(self) -> str:
        """The pack's values, as YAML."""
        return self._get("values")


class PackVersion(Model):
    """One version of a pack in a registry. Mirrors `v1PackSummary`."""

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
        """The pack version's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> Pack:
        """The specification of the pack version."""
        return self._get("spec")

    @other_name
    def version(self) -> str:
        """The version, such as `1.0.0`."""
        return self._get("version")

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


class PackVersions(Model):
    """All versions of a pack in a registry, with their values. Mirrors `v1PackTagEntity`."""

    __slots__ = ()

    @property
    def addon_sub_type(self) -> str:
        """The subcategory of an add-on pack."""
        return self._get("addon_sub_type")

    @property
    def addon_type(self) -> str:
        """The add-on category, such as `monitoring`."""
        return self._get("addon_type")

    @property
    def cloud_types(self) -> list[str]:
        """The cloud types that the pack supports, such as `maas` or `all`."""
        return self._get("cloud_types")

    @property
    def display_name(self) -> str:
        """The display name of the pack."""
        return self._get("display_name")

    @property
    def layer(self) -> PackLayer | None:
        """The profile layer that the pack provides, such as `os`, `k8s` or `cni`."""
        return self._get("layer")

    @property
    def logo_url(self) -> str:
        """The URL of the pack's logo."""
        return self._get("logo_url")

    @property
    def name(self) -> str:
        """The name of the pack."""
        return self._get("name")

    @property
    def pack_values(self) -> list[PackValues]:
        """The values of each version of the pack."""
        return self._get("pack_values")

    @property
    def registry_uid(self) -> str:
        """The UID of the registry that provides the pack."""
        return self._get("registry_uid")

    @property
    def tags(self) -> list[PackTag]:
        """The available versions of the pack."""
        return self._get("tags")


class Packs(Calls):
    """Searches and reads the packs in all registries."""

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
        """Lists every version of every pack with its values, one page at a time.

        Calls `GET /v1/packs`.

        Args:
            filters: A Palette filter expression, such as `spec.name=kubernetesANDspec.cloudTypes_in_maas,all`. Join
                conditions with `AND` or `OR`, without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            fields: The fields to include in the response. Default: all fields.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        registry_uids: str | palette.BasicOciRegistry | palette.EcrRegistry | palette.HelmRegistry | palette.HelmRegistrySummary | palette.OciRegistry | PackInRegistry | palette.PackRegistry | palette.PackRegistrySummary | palette.Registry | Sequence[str | palette.BasicOciRegistry | palette.EcrRegistry | palette.HelmRegistry | palette.HelmRegistrySummary | palette.OciRegistry | PackInRegistry | palette.PackRegistry | palette.PackRegistrySummary | palette.Registry] = ANY,
        addon_types: str | Sequence[str] = ANY,
        addon_sub_types: str | Sequence[str] = ANY,
        states: str | Sequence[str] = ANY,
        sources: str | Sequence[str] = ANY,
        is_fips: bool = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Pages[PackFamily]:
        """Searches for packs and the registries that provide them, one page at a time.

        Calls `POST /v1/packs/search`.

        Args:
            name: Only packs with exactly this name.
            name_contains: Only packs whose name contains this text.
            display_name_contains: Only packs whose display name contains this text.
            layers: Only packs for these layers.
            kinds: Only packs of these types, such as Helm charts.
            clouds: Only packs for these cloud types, such as `maas`.
            registry_uids: Only packs in the registries with these UIDs.
            addon_types: Only add-ons in these categories, such as `monitoring`.
            addon_sub_types: Only add-ons in these subcategories.
            states: Only packs in these states, such as `deprecated`.
            sources: Only packs from these sources, such as `spectrocloud` or `community`.
            is_fips: Whether to list only FIPS-compliant (true) or only non-compliant (false) packs.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Gets one version of a pack, including its values. Pass the UID of that version.

        Calls `GET /v1/packs/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such pack.
        """
        return self._client.invoke("Packs.get", {"uid": uid}, timeout)

    @checked
    def readme(self, uid: str | PackVersion, *, timeout: float | timedelta | None = None) -> str:
        """Gets a pack's README, in Markdown. Pass the UID of a pack version.

        Calls `GET /v1/packs/{uid}/readme`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets all versions of a pack in one registry, including their values.

        Calls `GET /v1/packs/{packName}/registries/{registryUid}`.

        Args:
            cloud: Only versions for this cloud type, such as `maas`.
            layer: Only pack versions for this profile layer.
            states: Only versions in these states, separated by commas.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
    """Searches and reads the packs in all registries."""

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
        """Lists every version of every pack with its values, one page at a time.

        Calls `GET /v1/packs`.

        Args:
            filters: A Palette filter expression, such as `spec.name=kubernetesANDspec.cloudTypes_in_maas,all`. Join
                conditions with `AND` or `OR`, without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            fields: The fields to include in the response. Default: all fields.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        registry_uids: str | palette.BasicOciRegistry | palette.EcrRegistry | palette.HelmRegistry | palette.HelmRegistrySummary | palette.OciRegistry | PackInRegistry | palette.PackRegistry | palette.PackRegistrySummary | palette.Registry | Sequence[str | palette.BasicOciRegistry | palette.EcrRegistry | palette.HelmRegistry | palette.HelmRegistrySummary | palette.OciRegistry | PackInRegistry | palette.PackRegistry | palette.PackRegistrySummary | palette.Registry] = ANY,
        addon_types: str | Sequence[str] = ANY,
        addon_sub_types: str | Sequence[str] = ANY,
        states: str | Sequence[str] = ANY,
        sources: str | Sequence[str] = ANY,
        is_fips: bool = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> AsyncPages[PackFamily]:
        """Searches for packs and the registries that provide them, one page at a time.

        Calls `POST /v1/packs/search`.

        Args:
            name: Only packs with exactly this name.
            name_contains: Only packs whose name contains this text.
            display_name_contains: Only packs whose display name contains this text.
            layers: Only packs for these layers.
            kinds: Only packs of these types, such as Helm charts.
            clouds: Only packs for these cloud types, such as `maas`.
            registry_uids: Only packs in the registries with these UIDs.
            addon_types: Only add-ons in these categories, such as `monitoring`.
            addon_sub_types: Only add-ons in these subcategories.
            states: Only packs in these states, such as `deprecated`.
            sources: Only packs from these sources, such as `spectrocloud` or `community`.
            is_fips: Whether to list only FIPS-compliant (true) or only non-compliant (false) packs.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Gets one version of a pack, including its values. Pass the UID of that version.

        Calls `GET /v1/packs/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such pack.
        """
        return await self._client.invoke("Packs.get", {"uid": uid}, timeout)

    @checked
    async def readme(self, uid: str | PackVersion, *, timeout: float | timedelta | None = None) -> str:
        """Gets a pack's README, in Markdown. Pass the UID of a pack version.

        Calls `GET /v1/packs/{uid}/readme`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets all versions of a pack in one registry, including their values.

        Calls `GET /v1/packs/{packName}/registries/{registryUid}`.

        Args:
            cloud: Only versions for this cloud type, such as `maas`.
            layer: Only pack versions for this profile layer.
            states: Only versions in these states, separated by commas.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
