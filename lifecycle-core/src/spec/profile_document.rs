//! The cluster profile document (`profile.yaml`).

use core::fmt;

use super::ProfileScope;
use super::cluster::{
    SCHEMA_VERSION, default_schema_version, read_document_root, read_schema_version,
};
use super::pack_overrides::{Patch, read_append, read_pack_values, read_patch};
use super::reader::{Located, New, Read, Reader};
use super::tree::Node;
use crate::prelude::*;
use crate::{Code, Finding};

/// One version of a Palette cluster profile: the contents of `profile.yaml`.
///
/// A cluster profile is the stack of packs that Palette installs on a cluster.
#[data(Eq, New, Read)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ProfileDocument {
    /// Version of the document format, which must be 1. Default: 1.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = 1)))]
    #[serde(default = "default_schema_version")]
    #[read(with = read_schema_version, new = SCHEMA_VERSION)]
    pub schema_version: u32,
    /// Name of the cluster profile.
    pub name: String,
    /// Version of the cluster profile, such as `1.2.0`. Applying a new version leaves the other versions as they are.
    pub version: String,
    /// Scope that owns the profile. A `system` profile is read-only. Default: `project`.
    pub scope: Option<ProfileScope>,
    /// Name or UID of the Palette project of the profile. It overrides `PALETTE_PROJECT`, the login profile and
    /// the project of the driver's client. Default: their project.
    #[read(with = super::access::read_project)]
    pub project: Option<String>,
    /// The layers that the profile provides. Default: `cluster`.
    #[serde(default, rename = "type")]
    pub kind: ProfileType,
    /// Free-text description of the profile.
    pub description: Option<String>,
    /// Tags of the profile, each written as `key:value` or `key`. Default: none.
    #[or_default]
    pub tags: Vec<String>,
    /// The profile's packs, from the lowest layer to the highest.
    pub packs: Vec<ProfilePack>,
    /// Variables that each cluster can set. Pack values refer to one as `{{ .spectro.var.NAME }}`. Default: none.
    #[or_default]
    pub variables: Vec<VariableDefinition>,
}

/// The layers that a cluster profile provides.
#[data(Copy, Default, Eq)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum ProfileType {
    /// The OS, Kubernetes, network and storage layers, and any add-ons.
    #[default]
    Cluster,
    /// Only the OS, Kubernetes, network and storage layers.
    Infra,
    /// Add-ons, including additional network and storage packs.
    AddOn,
}

/// A pack of a cluster profile. Its UID, layer and default values come from its registry.
#[data(Eq, New, Read)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ProfilePack {
    /// Name of the pack in its registry, such as `cni-calico`.
    pub name: String,
    /// Version of the pack. Omit it for a pack of your own that consists only of `manifests`.
    pub version: Option<String>,
    /// Name or UID of the pack's registry. Default: the registry that the profile already uses for the pack, or the one
    /// that has this version.
    pub registry: Option<String>,
    /// YAML text that replaces the pack's whole `values.yaml`. A single line without a colon is the path of a file,
    /// relative to the document. Default: the values in the registry.
    #[read(with = read_pack_values)]
    #[sensitive]
    pub values: Option<String>,
    /// Names of the pack's presets to select, as in the Palette console. They apply before `patch`. Default: none.
    #[or_default]
    pub presets: Vec<String>,
    /// Values to merge into the pack's values, as in Helm: maps merge, lists replace, and `null` removes a key.
    #[read(with = read_patch)]
    #[cfg_attr(feature = "schema", schemars(with = "Option<BTreeMap<String, Patch>>"))]
    #[sensitive]
    pub patch: Option<Patch>,
    /// List entries to add after `patch`, in the same shape. An entry that the list already has is not added again.
    #[read(with = read_append)]
    #[cfg_attr(feature = "schema", schemars(with = "Option<BTreeMap<String, Patch>>"))]
    #[sensitive]
    pub append: Option<Patch>,
    /// Kubernetes manifests that Palette applies with the pack. Default: none.
    #[or_default]
    pub manifests: Vec<PackManifest>,
}

/// A Kubernetes manifest that is attached to a pack.
#[data(Eq, New, Read)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct PackManifest {
    /// Name of the manifest, which is unique in its pack.
    pub name: String,
    /// YAML text of the manifest. A single line without a colon is the path of a file, relative to the document.
    #[sensitive]
    pub content: String,
}

/// A variable of a cluster profile.
#[data(Eq, New, Read)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct VariableDefinition {
    /// Name of the variable.
    pub name: String,
    /// Label in the Palette UI. Default: the variable's name.
    pub display_name: Option<String>,
    /// Free-text description of the variable.
    pub description: Option<String>,
    /// Format of the value: `string`, `number`, `boolean`, `ipv4`, `ipv4cidr`, `ipv6`, `version` or `base64`. Default:
    /// `string`.
    #[read(with = read_variable_format)]
    pub format: Option<String>,
    /// Value for clusters that set none. With `options`, it is the label or the value of one option.
    #[sensitive]
    pub default_value: Option<String>,
    /// Regular expression that the value must match.
    pub regex: Option<String>,
    /// The only values that a cluster may choose. Default: any value.
    #[or_default]
    pub options: Vec<String>,
    /// The label of each option, keyed by its value. Clusters choose an option by its label. Default: the label that the
    /// profile already has, or else the value.
    #[or_default]
    pub option_labels: BTreeMap<String, String>,
    /// The description of each option, keyed by its value. Default: the description that the profile already has.
    #[or_default]
    pub option_descriptions: BTreeMap<String, String>,
    /// Whether every cluster needs a value.
    #[or_default]
    pub required: bool,
    /// Whether Palette masks the value.
    #[or_default]
    pub sensitive: bool,
    /// Whether a cluster's value is fixed once it is set.
    #[or_default]
    pub immutable: bool,
    /// Whether the Palette UI hides the variable.
    #[or_default]
    pub hidden: bool,
    /// Whether the value can have several lines.
    #[or_default]
    pub multiline: bool,
}

fn read_variable_format(node: &Node, path: &str, reader: &mut Reader) -> Option<String> {
    let formats = [
        "string", "number", "boolean", "ipv4", "ipv4cidr", "ipv6", "version", "base64",
    ];
    reader.one_of(
        node,
        path,
        &formats.map(|format| (format, format.to_owned())),
    )
}

impl ProfileType {
    /// Returns the name that documents and Palette use.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Cluster => "cluster",
            Self::Infra => "infra",
            Self::AddOn => "add-on",
        }
    }
}

impl fmt::Display for ProfileType {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl Read for ProfileType {
    fn read(node: &Node, path: &str, reader: &mut Reader) -> Option<Self> {
        reader.one_of(
            node,
            path,
            &[Self::Cluster, Self::Infra, Self::AddOn].map(|kind| (kind.as_str(), kind)),
        )
    }
}

impl ProfileDocument {
    /// Parses the document from a tree of values.
    ///
    /// # Errors
    /// Every unknown, missing and invalid field.
    pub fn read(root: &Node) -> Result<Self, Vec<Located<Finding>>> {
        read_document_root(root)
    }

    /// Validates the document without contacting Palette. The path of each finding is a JSON pointer into the document.
    #[must_use]
    pub fn check(&self) -> Vec<Finding> {
        let lengths = [
            ("name", self.name.trim().len()),
            ("version", self.version.trim().len()),
            ("packs", self.packs.len()),
        ];
        let empty = lengths.into_iter().filter(|(_, length)| *length == 0);
        let mut findings: Vec<_> = empty
            .map(|(field, _)| {
                Finding::new(
                    Code::Required,
                    format!("/{field}"),
                    format!("`{field}` is empty"),
                )
                .hint(format!("add a value after `{field}:`"))
            })
            .collect();

        findings.extend(duplicate_name_findings(
            "/packs",
            self.packs.iter().map(|pack| &pack.name),
        ));
        findings.extend(duplicate_name_findings(
            "/variables",
            self.variables.iter().map(|variable| &variable.name),
        ));

        for (index, pack) in self.packs.iter().enumerate() {
            let path = format!("/packs/{index}");
            findings.extend(duplicate_name_findings(
                &format!("{path}/manifests"),
                pack.manifests.iter().map(|manifest| &manifest.name),
            ));
            let is_registry_pack = pack.manifests.is_empty() || pack.registry.is_some();
            if is_registry_pack && pack.version.is_none() {
                let message = format!("pack \"{}\" has no `version`", pack.name);
                findings.push(Finding::new(Code::Required, path, message).hint("add `version:`"));
            }
        }

        for (index, variable) in self.variables.iter().enumerate() {
            for (field, texts) in [
                ("option_labels", &variable.option_labels),
                ("option_descriptions", &variable.option_descriptions),
            ] {
                if texts
                    .keys()
                    .any(|option| !variable.options.contains(option))
                {
                    let message = format!("`{field}` has a key that is not in `options`");
                    let finding = Finding::new(
                        Code::Invalid,
                        format!("/variables/{index}/{field}"),
                        message,
                    );
                    findings.push(finding.hint("use the values in `options` as keys"));
                }
            }
        }
        findings
    }
}

fn duplicate_name_findings<'a>(
    list: &str,
    names: impl Iterator<Item = &'a String>,
) -> Vec<Finding> {
    let mut seen = BTreeSet::new();
    let repeated = names.enumerate().filter(|(_, name)| !seen.insert(*name));
    repeated
        .map(|(index, name)| {
            Finding::new(
                Code::DuplicateField,
                format!("{list}/{index}/name"),
                format!("\"{name}\" is listed twice"),
            )
            .hint("remove or rename one of the two")
        })
        .collect()
}
