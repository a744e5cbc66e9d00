//! References to Palette profiles in a cluster document, with their pack values and variables.

use core::fmt;

use super::pack_overrides::{PackOverride, Patch, pack_entry, read_pack_entries};
use super::reader::{Fields, New, Read, Reader};
use super::tree::{Node, Value};
use crate::Code;
use crate::prelude::*;

/// The `version` of a profile that follows the highest published version.
pub const LATEST_VERSION: &str = "latest";

/// Reference to a Palette cluster profile by name or UID, with optional overrides.
// The JSON form is part of stored revisions and saved plans.
#[data(exhaustive, Default, Eq, New)]
#[serde(deny_unknown_fields)]
pub struct ClusterProfile {
    /// Name of the cluster profile. Identify the profile by either `name` or `uid`.
    pub name: Option<String>,
    /// UID of the cluster profile. Identify the profile by either `name` or `uid`.
    pub uid: Option<String>,
    /// Version of the cluster profile, or `latest` for the highest published version that is not a pre-release. It needs
    /// `name`. Default: the attached version, or `latest` for a new cluster and in a run that applies the profile's
    /// document too.
    pub version: Option<String>,
    /// Scope in which to find the cluster profile by `name`. Default: the scope of the attached profile with this name,
    /// or else the first of `project`, `tenant` and `system` that has the profile.
    pub scope: Option<ProfileScope>,
    /// Pack values for this cluster, which override the values in the cluster profile. Default: none.
    #[or_default]
    pub packs: Vec<PackOverride>,
    /// Values for the profile's variables, keyed by variable name. Default: none.
    #[or_default]
    #[sensitive]
    pub variables: BTreeMap<String, String>,
    /// Profile variables whose values come from the environment, keyed by variable name. Each entry has the form
    /// `{env: REGISTRY_TOKEN, version: 2}`. Default: none.
    #[or_default]
    pub secret_variables: BTreeMap<String, SecretVariable>,
}

/// Palette add-on profile of a cluster, such as a load balancer or monitoring.
// The JSON form is part of stored revisions and saved plans.
#[data(exhaustive, Eq, New, Read)]
#[serde(deny_unknown_fields)]
pub struct AddonProfile {
    /// Name of the add-on profile.
    pub name: String,
    /// Version of the add-on profile, or `latest` for the highest published version that is not a pre-release. Default:
    /// the attached version, or `latest` if none is attached and in a run that applies the profile's document too.
    pub version: Option<String>,
    /// Scope in which to find the add-on profile. Default: the scope of the attached profile with this name, or else
    /// the first of `project`, `tenant` and `system` that has the profile.
    pub scope: Option<ProfileScope>,
    /// Pack values for this cluster, which override the values in the add-on profile. Default: none.
    #[or_default]
    #[read(with = read_pack_entries)]
    pub packs: Vec<PackOverride>,
    /// Values for the add-on profile's variables, keyed by variable name. Each value is a string, or a secret such as
    /// `{env: GRAFANA_PASSWORD, version: 2}`. Default: none.
    #[or_default]
    #[sensitive]
    pub variables: BTreeMap<String, VariableValue>,
}

/// Level at which a Palette profile is defined.
#[data(Copy, Eq, PartialOrd, Ord, Read)]
pub enum ProfileScope {
    /// The profile belongs to the cluster's project.
    Project,
    /// The tenant shares the profile with all of its projects.
    Tenant,
    /// Palette provides the profile to all tenants.
    System,
}

/// Value of a variable in an add-on profile.
#[data(Eq)]
#[serde(untagged)]
pub enum VariableValue {
    /// A value that is written in the document.
    Text(String),
    /// A value that comes from the environment.
    Secret(SecretVariable),
}

/// Profile variable whose value comes from the environment, and is never printed or stored.
#[data(exhaustive, Eq, New, Read)]
#[serde(deny_unknown_fields)]
pub struct SecretVariable {
    /// Name of the environment variable that holds the value.
    #[read(with = read_env_variable_name)]
    pub env: String,
    /// Change this number to send a new value. Palette does not return secrets, so `apply` cannot compare them.
    /// Default: 1.
    #[serde(default = "first_version")]
    pub version: u32,
}

const fn first_version() -> u32 {
    1
}

impl fmt::Display for ProfileScope {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Project => "project",
            Self::Tenant => "tenant",
            Self::System => "system",
        })
    }
}

impl From<&str> for VariableValue {
    fn from(text: &str) -> Self {
        Self::Text(text.to_owned())
    }
}

impl From<String> for VariableValue {
    fn from(text: String) -> Self {
        Self::Text(text)
    }
}

impl From<SecretVariable> for VariableValue {
    fn from(secret: SecretVariable) -> Self {
        Self::Secret(secret)
    }
}

impl AddonProfile {
    /// Sets the patch of a pack. Pass a JSON object, such as `json!({"charts": {"cilium": {"debug": true}}})`.
    #[must_use]
    pub fn patch(mut self, pack: impl Into<String>, patch: Patch) -> Self {
        pack_entry(&mut self.packs, pack.into()).patch = Some(patch);
        self
    }

    /// Sets the list entries to add to a pack, such as `json!({"kubeadmconfig": {"preKubeadmCommands": ["sync"]}})`.
    #[must_use]
    pub fn append(mut self, pack: impl Into<String>, entries: Patch) -> Self {
        pack_entry(&mut self.packs, pack.into()).append = Some(entries);
        self
    }

    /// Selects one more preset of a pack.
    #[must_use]
    pub fn preset(mut self, pack: impl Into<String>, preset: impl Into<String>) -> Self {
        pack_entry(&mut self.packs, pack.into())
            .presets
            .push(preset.into());
        self
    }
}

impl ClusterProfile {
    /// Sets the patch of a pack. Pass a JSON object, such as `json!({"charts": {"cilium": {"debug": true}}})`.
    #[must_use]
    pub fn patch(mut self, pack: impl Into<String>, patch: Patch) -> Self {
        pack_entry(&mut self.packs, pack.into()).patch = Some(patch);
        self
    }

    /// Sets the list entries to add to a pack, such as `json!({"kubeadmconfig": {"preKubeadmCommands": ["sync"]}})`.
    #[must_use]
    pub fn append(mut self, pack: impl Into<String>, entries: Patch) -> Self {
        pack_entry(&mut self.packs, pack.into()).append = Some(entries);
        self
    }

    /// Selects one more preset of a pack.
    #[must_use]
    pub fn preset(mut self, pack: impl Into<String>, preset: impl Into<String>) -> Self {
        pack_entry(&mut self.packs, pack.into())
            .presets
            .push(preset.into());
        self
    }

    /// Sorts variables into `variables` and `secret_variables`.
    fn with_mixed_variables(mut self, variables: BTreeMap<String, VariableValue>) -> Self {
        for (name, value) in variables {
            match value {
                VariableValue::Text(text) => drop(self.variables.insert(name, text)),
                VariableValue::Secret(secret) => drop(self.secret_variables.insert(name, secret)),
            }
        }
        self
    }
}

impl From<AddonProfile> for ClusterProfile {
    fn from(addon: AddonProfile) -> Self {
        let profile = Self {
            name: Some(addon.name),
            version: addon.version,
            scope: addon.scope,
            packs: addon.packs,
            ..Self::default()
        };
        profile.with_mixed_variables(addon.variables)
    }
}

/// Also accepts secrets under `variables`, where an add-on profile has them.
impl Read for ClusterProfile {
    fn read(node: &Node, path: &str, reader: &mut Reader) -> Option<Self> {
        let mut fields = reader.fields(node, path)?;
        let profile = Self {
            name: fields.optional("name", Read::read),
            uid: fields.optional("uid", Read::read),
            version: fields.optional("version", Read::read),
            scope: fields.optional("scope", Read::read),
            packs: fields
                .optional("packs", read_pack_entries)
                .unwrap_or_default(),
            variables: BTreeMap::new(),
            secret_variables: fields
                .optional("secret_variables", Read::read)
                .unwrap_or_default(),
        };

        let variables: BTreeMap<String, VariableValue> =
            fields.optional("variables", Read::read).unwrap_or_default();
        for name in variables
            .keys()
            .filter(|name| profile.secret_variables.contains_key(*name))
        {
            let message = format!("has \"{name}\" in both `variables` and `secret_variables`");
            fields.report(Code::DuplicateField, &message, "remove one of the two");
        }

        check_name_or_uid(&mut fields);
        fields.finish();
        Some(profile.with_mixed_variables(variables))
    }
}

impl Read for VariableValue {
    fn read(node: &Node, path: &str, reader: &mut Reader) -> Option<Self> {
        match node.value {
            Value::Map(_) => SecretVariable::read(node, path, reader).map(Self::Secret),
            _ => String::read(node, path, reader).map(Self::Text),
        }
    }
}

/// Reads the add-on profiles, and rejects two entries that could mean the same profile.
pub(super) fn read_addon_profiles(
    node: &Node,
    path: &str,
    reader: &mut Reader,
) -> Option<Vec<AddonProfile>> {
    let profiles = Vec::<AddonProfile>::read(node, path, reader)?;
    for (index, profile) in profiles.iter().enumerate() {
        let is_same = |other: &AddonProfile| {
            other.name == profile.name && other.scope.zip(profile.scope).is_none_or(|(a, b)| a == b)
        };
        if profiles[..index].iter().any(is_same) {
            let problem = format!("lists \"{}\" twice", profile.name);
            return reader.report_invalid_value(
                node,
                path,
                &problem,
                "list each add-on profile only once",
            );
        }
    }
    Some(profiles)
}

fn read_env_variable_name(node: &Node, path: &str, reader: &mut Reader) -> Option<String> {
    let name = String::read(node, path, reader)?;
    if !name.is_empty()
        && name
            .chars()
            .all(|letter| letter.is_ascii_alphanumeric() || letter == '_')
    {
        return Some(name);
    }
    // The message omits the value, which may be the secret itself.
    let hint = "use a name such as GRAFANA_PASSWORD, without `$`";
    reader.report_invalid_value(
        node,
        path,
        "is not the name of an environment variable",
        hint,
    )
}

fn check_name_or_uid(f: &mut Fields<'_, '_>) {
    let (code, message, hint) = match (f.has_field("name"), f.has_field("uid")) {
        (false, false) => (
            Code::Required,
            "must have a `name` or a `uid`",
            "add `name:`",
        ),
        (true, true) => (
            Code::Invalid,
            "must not have both a `name` and a `uid`",
            "remove `name` or `uid`",
        ),
        (false, true) if f.has_field("version") => (
            Code::Invalid,
            "must not have both a `uid` and a `version`",
            "remove `version`: the UID already identifies one version",
        ),
        (false, true) if f.has_field("scope") => (
            Code::Invalid,
            "must not have both a `uid` and a `scope`",
            "remove `scope`: the UID already identifies one profile",
        ),
        _ => return,
    };

    f.report(code, message, hint);
}
