//! Packs: the layers of a cluster profile, and their values on a cluster.

use std::collections::BTreeMap;

use pack_values::{HelmScope, Values};
use sdk_transport::{
    Error, Pager,
    definition::{calls, model, open_enum, options},
};

use crate::{Metadata, Reference, Registry};

/// The source type of a pack. Mirrors `v1PackType`.
#[open_enum]
pub enum PackType {
    /// A pack in Palette's native format.
    Spectro = "spectro",
    /// A Helm chart.
    Helm = "helm",
    /// A set of raw Kubernetes manifests.
    Manifest = "manifest",
    /// A pack that is stored as an OCI artifact.
    Oci = "oci",
}

/// The layer of a cluster profile that a pack provides. Mirrors `v1PackLayer`.
#[open_enum]
pub enum PackLayer {
    /// The kernel layer.
    Kernel = "kernel",
    /// The operating system layer.
    Os = "os",
    /// The Kubernetes layer.
    Kubernetes = "k8s",
    /// The network (CNI) layer.
    Network = "cni",
    /// The storage (CSI) layer.
    Storage = "csi",
    /// An add-on on top of the infrastructure layers.
    AddOn = "addon",
}

/// A pack: one layer of a cluster profile, such as the OS, Kubernetes or an add-on. Mirrors `v1PackRef` and
/// `v1PackRefSummary`.
#[model]
pub struct Pack {
    /// The name of the pack, such as `kubernetes`.
    pub name: String,
    /// The profile layer that the pack provides, such as `os`, `k8s` or `cni`.
    pub layer: Option<PackLayer>,
    /// The pack type: a Palette pack, a Helm chart, a manifest or an OCI artifact.
    #[wire("type")]
    pub kind: Option<PackType>,
    /// The version of the pack.
    pub version: String,
    /// The version tag, such as `1.30.x`. A tag can point to newer versions over time.
    pub tag: String,
    /// The UID of the pack in its registry.
    pub pack_uid: String,
    /// The UID of the registry that provides the pack.
    pub registry_uid: String,
    /// The content digest of the pack.
    pub digest: String,
    /// The pack's values, as YAML.
    #[sensitive]
    pub values: String,
    /// Whether the pack is invalid and can no longer be used.
    pub is_invalid: bool,
    /// The reason why the pack is invalid.
    #[wire("inValidReason")]
    pub invalid_reason: String,
    /// The Kubernetes manifests attached to the pack.
    pub manifests: Vec<Reference>,
    /// The annotations of the pack.
    pub annotations: BTreeMap<String, String>,
    /// The URL of the pack's logo.
    pub logo: String,
    /// Named parameters that the registry needs for the pack.
    pub params: BTreeMap<String, String>,
    /// Presets: predefined sets of values for the pack.
    pub presets: Vec<PackPreset>,
    /// The schema of the pack's values.
    pub schema: Vec<PackField>,
    /// The address of the registry that provides the pack.
    pub server: String,
    /// The add-on category, such as `monitoring`.
    pub addon_type: String,
    /// The display name of the pack.
    pub display_name: String,
    /// The URL of the pack's logo.
    pub logo_url: String,
    /// The subcategory of an add-on pack.
    pub addon_sub_type: String,
    /// The cloud types that the pack supports, such as `maas` or `all`.
    pub cloud_types: Vec<String>,
    /// The end-of-life date of the pack.
    pub eol: String,
    /// The group that the pack belongs to.
    pub group: String,
    /// The pack's template, with its input and output parameters.
    pub template: Option<PackTemplate>,
}

impl Pack {
    /// Returns the version that the pack's tag stands for. A floating tag such as `1.33.x` does not show an upgrade.
    #[doc(hidden)]
    pub fn resolved_version(&self) -> &str {
        if self.version.is_empty() || self.kind == Some(PackType::Manifest) {
            self.requested_tag()
        } else {
            &self.version
        }
    }

    /// Returns the tag by which requests name the pack.
    #[doc(hidden)]
    pub fn requested_tag(&self) -> &str {
        if self.tag.is_empty() {
            &self.version
        } else {
            &self.tag
        }
    }

    /// Compares the resolved versions, or the tags if a response omits a version.
    #[doc(hidden)]
    pub fn has_version_of(&self, other: &Self) -> bool {
        let is_unresolved = self.version.is_empty() || other.version.is_empty();
        self.resolved_version() == other.resolved_version()
            || (is_unresolved && self.tag == other.tag && !self.tag.is_empty())
    }

    /// Returns the part of these values that Palette passes to Helm.
    #[doc(hidden)]
    pub fn helm_scope(&self, values: &Values<'_>) -> HelmScope {
        // An OCI registry holds both charts and packs in Palette's format.
        let is_addon = self
            .layer
            .as_ref()
            .is_none_or(|layer| *layer == PackLayer::AddOn);
        let is_chart = match self.kind {
            Some(PackType::Helm) => true,
            Some(PackType::Oci) => is_addon && !values.has_key("manifests"),
            _ => false,
        };
        if is_chart && !values.has_key("charts") {
            HelmScope::WholePack
        } else {
            HelmScope::Charts
        }
    }
}

/// Cluster-specific values for one pack, which override the profile's values. Mirrors `v1PackValuesEntity`.
#[options(new = false)]
pub struct PackOptions {
    /// The pack's name.
    pub name: String,
    /// The version tag of the pack.
    pub tag: Option<String>,
    /// The pack type: a Palette pack, a Helm chart, a manifest or an OCI artifact.
    #[wire("type")]
    pub kind: Option<PackType>,
    /// The complete values of the pack, as YAML.
    #[sensitive]
    pub values: Option<String>,
    /// Manifests that override those in the profile.
    pub manifests: Vec<ManifestOptions>,
}

impl PackOptions {
    /// Creates options that set a pack's values to the given YAML.
    pub fn new(name: impl Into<String>, values: impl Into<String>) -> Self {
        Self::default().name(name).values(values)
    }
}

/// A manifest that is attached to a pack on one cluster. Mirrors `v1ManifestRefUpdateEntity`.
#[options]
pub struct ManifestOptions {
    /// The manifest's name.
    pub name: String,
    /// The UID of the manifest.
    pub uid: Option<String>,
    /// The manifest content, as YAML.
    #[sensitive]
    pub content: Option<String>,
}

/// A preset: a predefined set of values for a pack. Mirrors `v1PackPreset`.
#[model(key = "name")]
pub struct PackPreset {
    /// The values that the preset adds, as YAML.
    pub add: String,
    /// The display name of the preset.
    pub display_name: String,
    /// The preset group. Only one preset in each group can be selected.
    pub group: String,
    /// The name of the pack preset.
    pub name: String,
    /// The keys that the preset removes from the values.
    pub remove: Vec<String>,
}

/// The schema of one field in a pack's values. Mirrors `v1PackSchema`.
#[model(key = "name")]
pub struct PackField {
    /// The expected format of the pack field's value.
    pub format: String,
    /// Hints that help users fill in the field.
    pub hints: Vec<String>,
    /// The values that the pack field allows.
    pub list_options: Vec<String>,
    /// The name of the pack field.
    pub name: String,
    /// Whether the field is read-only.
    pub readonly: bool,
    /// A regular expression that the pack field's value must match.
    pub regex: String,
    /// Whether the pack field requires a value.
    pub required: bool,
    /// The data type of the pack field's value.
    #[wire("type")]
    pub kind: String,
}

/// A pack template, which lets you configure a pack through parameters instead of raw YAML. Mirrors `v1PackTemplate`.
#[model]
pub struct PackTemplate {
    /// The template's manifest, as YAML.
    pub manifest: String,
    /// The input and output parameters of the template.
    pub parameters: Option<PackParameters>,
    /// The pack's values, as YAML.
    #[sensitive]
    pub values: String,
}

/// The input and output parameters of a pack template. Mirrors `v1PackTemplateParameters`.
#[model]
pub struct PackParameters {
    /// The input parameters, which you can set.
    #[wire("inputParameters")]
    pub inputs: Vec<PackParameter>,
    /// The output parameters, which the pack provides.
    #[wire("outputParameters")]
    pub outputs: Vec<PackParameter>,
}

/// An input or output parameter of a pack template. Mirrors `v1PackTemplateParameter`.
#[model(key = "name")]
pub struct PackParameter {
    /// A description of the parameter.
    pub description: String,
    /// The display name of the parameter.
    pub display_name: String,
    /// The expected format of the value.
    pub format: String,
    /// Whether the parameter is hidden in the Palette console.
    pub hidden: bool,
    /// The values that the pack parameter allows.
    pub list_options: Vec<String>,
    /// The name of the parameter.
    pub name: String,
    /// Whether the parameter is optional.
    pub optional: bool,
    /// The choices available for the parameter.
    pub options: BTreeMap<String, PackParameterChoice>,
    /// Whether the parameter is read-only.
    pub read_only: bool,
    /// A regular expression that the value must match.
    pub regex: String,
    /// The key in the pack's values that the parameter sets.
    pub target_key: String,
    /// The data type of the value.
    #[wire("type")]
    pub kind: String,
    /// The value of the parameter.
    pub value: String,
}

/// One choice for a pack template parameter. Mirrors `v1PackTemplateParameterOption`.
#[model]
pub struct PackParameterChoice {
    /// The packs that this choice depends on.
    pub dependencies: Vec<PackDependency>,
    /// A description of this choice for the pack parameter.
    pub description: String,
    /// The display name of the choice.
    pub label: String,
}

/// A pack that another pack depends on. Mirrors `v1PackDependency`.
#[model(key = "name")]
pub struct PackDependency {
    /// The profile layer that the pack provides, such as `os`, `k8s` or `cni`.
    pub layer: String,
    /// The name of the pack that is required as a dependency.
    pub name: String,
    /// Whether the dependency is read-only.
    pub read_only: bool,
}

/// One version of a pack in a registry. Mirrors `v1PackSummary`.
#[model(key = "metadata/uid")]
pub struct PackVersion {
    /// The API version of the resource's schema.
    pub api_version: String,
    /// The resource kind, as reported by Palette.
    pub kind: String,
    /// The pack version's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the pack version.
    pub spec: Pack,
}

/// A pack and the registries that provide it. Mirrors `v1PackMetadata`.
#[model]
pub struct PackFamily {
    /// The API version of the resource's schema.
    pub api_version: String,
    /// The resource kind, as reported by Palette.
    pub kind: String,
    /// The pack's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The pack's details and the registries that provide it.
    pub spec: PackFamilySpec,
}

/// The details of a pack and the registries that provide it. Mirrors `v1PackMetadataSpec`.
#[model]
pub struct PackFamilySpec {
    /// The subcategory of an add-on pack.
    pub addon_sub_type: String,
    /// The add-on category, such as `monitoring`.
    pub addon_type: String,
    /// The cloud types that the pack supports, such as `maas` or `all`.
    pub cloud_types: Vec<String>,
    /// The display name of the pack.
    pub display_name: String,
    /// The group that the pack belongs to.
    pub group: String,
    /// The profile layer that the pack provides, such as `os`, `k8s` or `cni`.
    pub layer: Option<PackLayer>,
    /// The name of the pack.
    pub name: String,
    /// The registries that provide the pack, each with its latest version.
    pub registries: Vec<PackInRegistry>,
    /// The pack type: a Palette pack, a Helm chart, a manifest or an OCI artifact.
    #[wire("type")]
    pub kind: Option<PackType>,
}

/// The latest version of a pack in one registry. Mirrors `v1RegistryPackMetadata`.
#[model(names(Registry))]
pub struct PackInRegistry {
    /// The annotations of the pack.
    pub annotations: BTreeMap<String, String>,
    /// The UID of the pack's latest version.
    pub latest_pack_uid: String,
    /// The latest version of the pack.
    pub latest_version: String,
    /// The URL of the pack's logo.
    pub logo_url: String,
    /// The name of the registry that provides the pack.
    pub name: String,
    /// The scope that owns the registry, such as `tenant` or `system`.
    pub scope: String,
    /// The UID of the registry that provides the pack.
    pub uid: String,
}

/// All versions of a pack in a registry, with their values. Mirrors `v1PackTagEntity`.
#[model]
pub struct PackVersions {
    /// The subcategory of an add-on pack.
    pub addon_sub_type: String,
    /// The add-on category, such as `monitoring`.
    pub addon_type: String,
    /// The cloud types that the pack supports, such as `maas` or `all`.
    pub cloud_types: Vec<String>,
    /// The display name of the pack.
    pub display_name: String,
    /// The profile layer that the pack provides, such as `os`, `k8s` or `cni`.
    pub layer: Option<PackLayer>,
    /// The URL of the pack's logo.
    pub logo_url: String,
    /// The name of the pack.
    pub name: String,
    /// The values of each version of the pack.
    pub pack_values: Vec<PackValues>,
    /// The UID of the registry that provides the pack.
    pub registry_uid: String,
    /// The available versions of the pack.
    pub tags: Vec<PackTag>,
}

/// A version tag of a pack. Mirrors `v1PackTags`.
#[model]
pub struct PackTag {
    /// The group that the pack belongs to.
    pub group: String,
    /// The UID of the pack version that the tag refers to.
    pub pack_uid: String,
    /// The broader tags that include this version, such as `1.30.x`.
    pub parent_tags: Vec<String>,
    /// The pack's version tag.
    pub tag: String,
    /// The pack version that the tag refers to.
    pub version: String,
}

/// The values of one version of a pack. Mirrors `v1PackUidValues`.
#[model]
pub struct PackValues {
    /// The annotations of the pack.
    pub annotations: BTreeMap<String, String>,
    /// The packs that this version depends on.
    pub dependencies: Vec<PackReference>,
    /// The UID of the pack.
    pub pack_uid: String,
    /// Presets: predefined sets of values for the pack.
    pub presets: Vec<PackPreset>,
    /// The pack's README, in Markdown.
    pub readme: String,
    /// The schema of the pack's values.
    pub schema: Vec<PackField>,
    /// The pack's template, with its input and output parameters.
    pub template: Option<PackTemplate>,
    /// The pack's values, as YAML.
    #[sensitive]
    pub values: String,
}

/// A pack that another pack depends on. Mirrors `v1PackDependencyMeta`.
#[model]
pub struct PackReference {
    /// The display name of the pack.
    pub display_name: String,
    /// The URL of the pack's logo.
    pub logo_url: String,
    /// The name of the pack.
    pub name: String,
    /// The UID of the registry that provides the pack.
    pub registry_uid: String,
    /// The UID of the pack.
    pub uid: String,
    /// The version of the pack.
    pub version: String,
}

/// Filter and sort options for listing packs.
#[options(filter)]
pub struct PackFilter {
    /// A Palette filter expression, such as `spec.name=kubernetesANDspec.cloudTypes_in_maas,all`. Join conditions with
    /// `AND` or `OR`, without spaces.
    #[wire("?filters")]
    pub filters: Option<String>,
    /// The sort order, such as `metadata.name=1`. Use `-1` for descending order.
    #[wire("?orderBy")]
    pub order_by: Option<String>,
    /// The fields to include in the response. Default: all fields.
    #[wire("?fields")]
    pub fields: Option<String>,
}

/// A filter for searching packs. Mirrors `v1PackFilterSpec`.
#[options(filter)]
pub struct PackSearch {
    /// Only packs with exactly this name.
    #[wire("filter/name/eq")]
    pub name: Option<String>,
    /// Only packs whose name contains this text.
    #[wire("filter/name/contains")]
    pub name_contains: Option<String>,
    /// Only packs whose display name contains this text.
    #[wire("filter/displayName/contains")]
    pub display_name_contains: Option<String>,
    /// Only packs for these layers.
    #[wire("filter/layer")]
    pub layers: Option<Vec<PackLayer>>,
    /// Only packs of these types, such as Helm charts.
    #[wire("filter/type")]
    pub kinds: Option<Vec<PackType>>,
    /// Only packs for these cloud types, such as `maas`.
    #[wire("filter/environment")]
    pub clouds: Option<Vec<String>>,
    /// Only packs in the registries with these UIDs.
    #[wire("filter/registryUid")]
    #[of(crate::Registry)]
    pub registry_uids: Option<Vec<String>>,
    /// Only add-ons in these categories, such as `monitoring`.
    #[wire("filter/addOnType")]
    pub addon_types: Option<Vec<String>>,
    /// Only add-ons in these subcategories.
    #[wire("filter/addOnSubType")]
    pub addon_sub_types: Option<Vec<String>>,
    /// Only packs in these states, such as `deprecated`.
    #[wire("filter/state")]
    pub states: Option<Vec<String>>,
    /// Only packs from these sources, such as `spectrocloud` or `community`.
    #[wire("filter/source")]
    pub sources: Option<Vec<String>>,
    /// Whether to list only FIPS-compliant (true) or only non-compliant (false) packs.
    #[wire("filter/isFips")]
    pub is_fips: Option<bool>,
}

/// A filter for listing the versions of a pack.
#[options(filter)]
pub struct PackVersionFilter {
    /// Only versions for this cloud type, such as `maas`.
    #[wire("?cloudType")]
    pub cloud: Option<String>,
    /// Only pack versions for this profile layer.
    #[wire("?layer")]
    pub layer: Option<PackLayer>,
    /// Only versions in these states, separated by commas.
    #[wire("?states")]
    pub states: Option<String>,
}

/// Searches and reads the packs in all registries.
#[calls(packs, noun = "pack")]
impl Packs {
    /// Lists every version of every pack with its values, one page at a time.
    ///
    /// Calls `GET /v1/packs`.
    #[get("/v1/packs")]
    pub fn list(&self, filter: &PackFilter) -> Pager<PackVersion>;

    /// Searches for packs and the registries that provide them, one page at a time.
    ///
    /// Calls `POST /v1/packs/search`.
    #[post("/v1/packs/search", reading)]
    pub fn search(&self, filter: &PackSearch) -> Pager<PackFamily>;

    /// Gets one version of a pack, including its values. Pass the UID of that version.
    ///
    /// Calls `GET /v1/packs/{uid}`.
    #[get("/v1/packs/{uid}")]
    pub async fn get(&self, #[of(PackVersion)] uid: &str) -> Result<PackVersions, Error>;

    /// Gets a pack's README, in Markdown. Pass the UID of a pack version.
    ///
    /// Calls `GET /v1/packs/{uid}/readme`.
    #[get("/v1/packs/{uid}/readme", answer = "readme")]
    pub async fn readme(&self, #[of(PackVersion)] uid: &str) -> Result<String, Error>;

    /// Gets all versions of a pack in one registry, including their values.
    ///
    /// Calls `GET /v1/packs/{packName}/registries/{registryUid}`.
    #[get("/v1/packs/{name}/registries/{registry_uid}")]
    pub async fn versions(
        &self,
        name: &str,
        #[of(Registry)] registry_uid: &str,
        filter: &PackVersionFilter,
    ) -> Result<PackVersions, Error>;
}

/// The text that Palette returns in place of a password or a sensitive variable.
pub const MASK: &str = "********";

/// Returns whether a pack's YAML values contain [`MASK`] as a value. Do not send such values back to Palette.
pub fn has_masked_value(values: &str) -> bool {
    let mut lines = values
        .lines()
        .filter(|line| !line.trim_start().starts_with('#'));
    let has_mask = |line: &str| {
        let mut masks = line.match_indices(MASK);
        masks.any(|(at, _)| is_whole_value(&line[..at], &line[at + MASK.len()..]))
    };
    values.contains(MASK) && lines.any(has_mask)
}

/// Whether the text between these parts of a line is a value, and not the decoration of a banner.
fn is_whole_value(before: &str, after: &str) -> bool {
    let key = before.trim_end_matches([' ', '"', '\'']);
    let starts = key.is_empty() || key.ends_with([':', '-', '=', '[', ',']);
    let rest = after.trim_start();
    let ends = rest.is_empty() || rest.starts_with(['"', '\'', ',', ']', '}', '#']);
    starts && (ends || before.ends_with('=') && after.starts_with(' '))
}

#[cfg(test)]
mod tests {
    use super::has_masked_value;

    #[test]
    fn only_a_whole_value_is_a_mask() {
        for masked in [
            "password: ********",
            "password: '********' # set by the operator",
            "users: [{name: eve, password: \"********\"}]",
            "tokens:\n  - ********\r\n",
            "key: |\n  ********\n",
            "command: run --token=******** --verbose",
        ] {
            assert!(has_masked_value(masked), "{masked}");
        }
        for text in [
            "banner: \"******** Authorized use only ********\"",
            "motd: |\n  ******** Welcome ********\n  ****************\n",
            "# password: ********",
        ] {
            assert!(!has_masked_value(text), "{text}");
        }
    }
}
