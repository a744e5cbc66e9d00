//! References to Palette profiles in a cluster document, with their pack values and variables.

use call_definitions::RedactedDebug;
use core::fmt;

use serde::{Deserialize, Serialize};

use super::pack_overrides::{PackEntry, PackFields, PackOverride, Patch, read_pack_entries};
use super::reader::{Fields, New, Read, Reader};
use super::tree::{Node, Value};
use crate::Code;
use crate::prelude::*;

/// Reference to a Palette cluster profile by name or UID, with optional overrides.
#[derive(Clone, RedactedDebug, Default, PartialEq, Eq, Serialize, Deserialize, New)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(!from, !into))]
#[serde(
    deny_unknown_fields,
    from = "SerializedProfile",
    into = "SerializedProfile"
)]
pub struct ClusterProfile {
    /// Name of the cluster profile. Identify the profile by either `name` or `uid`.
    pub name: Option<String>,
    /// UID of the cluster profile. Identify the profile by either `name` or `uid`.
    pub uid: Option<String>,
    /// Version of the cluster profile. You can set a version only if you identify the profile by `name`. Default: the
    /// highest published version that is not a pre-release.
    pub version: Option<String>,
    /// Scope in which to find the cluster profile by `name`. Default: the scope of the attached profile with this name,
    /// or else the first of `project`, `tenant` and `system` that has the profile.
    pub scope: Option<ProfileScope>,
    /// Pack values for this cluster, which override the values in the cluster profile. Default: none.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(with = "Vec<PackEntry>"))]
    pub packs: Vec<PackOverride>,
    /// The `patch` of each pack, keyed by pack name. In YAML and JSON, a patch is part of the pack's entry in `packs`.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(skip))]
    #[sensitive]
    pub patches: BTreeMap<String, Patch>,
    /// The `append` of each pack, keyed by pack name. In YAML and JSON, it is part of the pack's entry in `packs`.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(skip))]
    #[sensitive]
    pub appends: BTreeMap<String, Patch>,
    /// The `presets` of each pack, keyed by pack name. In YAML and JSON, they are part of the pack's entry in `packs`.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(skip))]
    pub presets: BTreeMap<String, Vec<String>>,
    /// Values for the profile's variables, keyed by variable name. Default: none.
    #[serde(default)]
    #[sensitive]
    pub variables: BTreeMap<String, String>,
    /// Profile variables whose values come from the environment, keyed by variable name. Each entry has the form
    /// `{env: REGISTRY_TOKEN, version: 2}`. Default: none.
    #[serde(default)]
    pub secret_variables: BTreeMap<String, SecretVariable>,
}

/// Palette add-on profile of a cluster, such as a load balancer or monitoring.
#[derive(Clone, RedactedDebug, PartialEq, Eq, Serialize, Deserialize, New)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(!from, !into))]
#[serde(
    deny_unknown_fields,
    from = "SerializedAddon",
    into = "SerializedAddon"
)]
pub struct AddonProfile {
    /// Name of the add-on profile.
    pub name: String,
    /// Version of the add-on profile. Default: the highest published version that is not a pre-release.
    pub version: Option<String>,
    /// Scope in which to find the add-on profile. Default: the scope of the attached profile with this name, or else
    /// the first of `project`, `tenant` and `system` that has the profile.
    pub scope: Option<ProfileScope>,
    /// Pack values for this cluster, which override the values in the add-on profile. Default: none.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(with = "Vec<PackEntry>"))]
    pub packs: Vec<PackOverride>,
    /// The `patch` of each pack, keyed by pack name. In YAML and JSON, a patch is part of the pack's entry in `packs`.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(skip))]
    #[sensitive]
    pub patches: BTreeMap<String, Patch>,
    /// The `append` of each pack, keyed by pack name. In YAML and JSON, it is part of the pack's entry in `packs`.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(skip))]
    #[sensitive]
    pub appends: BTreeMap<String, Patch>,
    /// The `presets` of each pack, keyed by pack name. In YAML and JSON, they are part of the pack's entry in `packs`.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(skip))]
    pub presets: BTreeMap<String, Vec<String>>,
    /// Values for the add-on profile's variables, keyed by variable name. Each value is a string, or a secret such as
    /// `{env: GRAFANA_PASSWORD, version: 2}`. Default: none.
    #[serde(default)]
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
        self.patches.insert(pack.into(), patch);
        self
    }

    /// Sets the list entries to add to a pack, such as `json!({"kubeadmconfig": {"preKubeadmCommands": ["sync"]}})`.
    #[must_use]
    pub fn append(mut self, pack: impl Into<String>, entries: Patch) -> Self {
        self.appends.insert(pack.into(), entries);
        self
    }

    /// Selects one more preset of a pack.
    #[must_use]
    pub fn preset(mut self, pack: impl Into<String>, preset: impl Into<String>) -> Self {
        self.presets
            .entry(pack.into())
            .or_default()
            .push(preset.into());
        self
    }
}

impl ClusterProfile {
    /// Sets the patch of a pack. Pass a JSON object, such as `json!({"charts": {"cilium": {"debug": true}}})`.
    #[must_use]
    pub fn patch(mut self, pack: impl Into<String>, patch: Patch) -> Self {
        self.patches.insert(pack.into(), patch);
        self
    }

    /// Sets the list entries to add to a pack, such as `json!({"kubeadmconfig": {"preKubeadmCommands": ["sync"]}})`.
    #[must_use]
    pub fn append(mut self, pack: impl Into<String>, entries: Patch) -> Self {
        self.appends.insert(pack.into(), entries);
        self
    }

    /// Selects one more preset of a pack.
    #[must_use]
    pub fn preset(mut self, pack: impl Into<String>, preset: impl Into<String>) -> Self {
        self.presets
            .entry(pack.into())
            .or_default()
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
            patches: addon.patches,
            appends: addon.appends,
            presets: addon.presets,
            ..Self::default()
        };
        profile.with_mixed_variables(addon.variables)
    }
}

/// The order of the fields is part of stored revisions and saved plans.
#[data]
#[serde(deny_unknown_fields)]
struct SerializedProfile {
    name: Option<String>,
    uid: Option<String>,
    version: Option<String>,
    scope: Option<ProfileScope>,
    #[or_default]
    packs: Vec<PackEntry>,
    #[or_default]
    variables: BTreeMap<String, String>,
    #[or_default]
    secret_variables: BTreeMap<String, SecretVariable>,
}

#[data(Read)]
#[serde(deny_unknown_fields)]
struct SerializedAddon {
    name: String,
    version: Option<String>,
    scope: Option<ProfileScope>,
    #[or_default]
    #[read(with = read_pack_entries)]
    packs: Vec<PackEntry>,
    #[or_default]
    variables: BTreeMap<String, VariableValue>,
}

/// Converts between a profile and its serialized form, in which each pack has its patch.
macro_rules! serialized_as {
    ($profile:ident, $serialized:ident, [$($field:ident),*]) => {
        impl From<$serialized> for $profile {
            fn from(profile: $serialized) -> Self {
                let PackFields { packs, presets, patches, appends } = PackFields::from_entries(profile.packs);
                Self { packs, presets, patches, appends, $($field: profile.$field),* }
            }
        }

        impl From<$profile> for $serialized {
            fn from(profile: $profile) -> Self {
                let $profile { packs, presets, patches, appends, .. } = profile;
                let packs = PackFields { packs, presets, patches, appends }.into_entries();
                Self { packs, $($field: profile.$field),* }
            }
        }
    };
}

serialized_as!(
    ClusterProfile,
    SerializedProfile,
    [name, uid, version, scope, variables, secret_variables]
);
serialized_as!(
    AddonProfile,
    SerializedAddon,
    [name, version, scope, variables]
);

impl Read for AddonProfile {
    fn read(node: &Node, path: &str, reader: &mut Reader) -> Option<Self> {
        SerializedAddon::read(node, path, reader).map(Self::from)
    }
}

/// Also accepts secrets under `variables`, where an add-on profile has them.
impl Read for ClusterProfile {
    fn read(node: &Node, path: &str, reader: &mut Reader) -> Option<Self> {
        let mut fields = reader.fields(node, path)?;
        let profile = SerializedProfile {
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
        Some(Self::from(profile).with_mixed_variables(variables))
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
