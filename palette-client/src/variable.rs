//! Cluster profile variables and their values on clusters.

use sdk_transport::{
    Error,
    definition::{calls, model, open_enum, options},
};

use crate::{ClusterHandle, ClusterProfileHandle, Variable};

/// The data type of a profile variable. Mirrors `v1VariableFormat`.
#[open_enum]
pub enum VariableFormat {
    /// The variable holds a text string.
    Text = "string",
    /// The variable holds a number.
    Number = "number",
    /// The variable holds `true` or `false`.
    Boolean = "boolean",
    /// The variable holds an IPv4 address.
    Ipv4 = "ipv4",
    /// The variable holds an IPv4 CIDR.
    Ipv4Cidr = "ipv4cidr",
    /// The variable holds an IPv6 address.
    Ipv6 = "ipv6",
    /// The variable holds a version number.
    Version = "version",
    /// The variable holds base64-encoded data.
    Base64 = "base64",
}

/// The input control that the Palette console shows for a variable. Mirrors `v1VariableInputType`.
#[open_enum]
pub enum VariableInput {
    /// Users enter the variable's value in a single-line text field.
    Text = "text",
    /// Users select the variable's value from a dropdown list.
    Dropdown = "dropdown",
    /// Users enter the variable's value in a multi-line text field.
    Multiline = "multiline",
}

/// The definition of a cluster profile variable. Mirrors `v1Variable`.
#[model(key = "name")]
pub struct ProfileVariable {
    /// The default value of the variable.
    #[sensitive]
    pub default_value: String,
    /// A description of the variable.
    pub description: String,
    /// The display name of the variable.
    pub display_name: String,
    /// The expected format of the value.
    pub format: Option<VariableFormat>,
    /// Whether the variable is hidden in the Palette console.
    pub hidden: bool,
    /// Whether the value cannot be changed after it is set on a cluster.
    pub immutable: bool,
    /// The input control that the Palette console shows for the variable.
    pub input_type: Option<VariableInput>,
    /// Whether the value is sensitive. Palette masks sensitive values in responses.
    pub is_sensitive: bool,
    /// The name of the variable.
    pub name: String,
    /// The choices available for the variable.
    pub options: Vec<VariableChoice>,
    /// A regular expression that the value must match.
    pub regex: String,
    /// Whether the variable requires a value.
    pub required: bool,
}

/// One choice in a variable's dropdown list. Mirrors `v1VariableOption`.
#[model]
pub struct VariableChoice {
    /// Whether this is the default choice.
    #[wire("default")]
    pub is_default: bool,
    /// A description of this choice in the variable's dropdown list.
    pub description: String,
    /// The display name of the choice.
    pub label: String,
    /// The value that the variable takes if this choice is selected.
    #[sensitive]
    pub value: String,
}

/// The desired definition of a cluster profile variable. Mirrors `v1Variable`.
#[options]
pub struct VariableOptions {
    /// The default value of the variable.
    #[wire("defaultValue")]
    #[sensitive]
    pub default_value: Option<String>,
    /// A description of the variable.
    pub description: Option<String>,
    /// The display name of the variable.
    #[wire("displayName")]
    pub display_name: Option<String>,
    /// The expected format of the value.
    pub format: Option<VariableFormat>,
    /// Whether the variable is hidden in the Palette console.
    pub hidden: Option<bool>,
    /// Whether the value cannot be changed after it is set on a cluster.
    pub immutable: Option<bool>,
    /// The input control that the Palette console shows for the variable.
    #[wire("inputType")]
    pub input_type: Option<VariableInput>,
    /// Whether the value is sensitive. Palette masks sensitive values in responses.
    #[wire("isSensitive")]
    pub is_sensitive: Option<bool>,
    /// The name of the variable.
    pub name: String,
    /// The choices available for the variable.
    pub options: Vec<VariableChoiceOptions>,
    /// A regular expression that the value must match.
    pub regex: Option<String>,
    /// Whether the variable requires a value.
    pub required: Option<bool>,
}

/// One choice in a variable's dropdown list. Mirrors `v1VariableOption`.
#[options]
pub struct VariableChoiceOptions {
    /// Whether this is the default choice.
    #[wire("default")]
    pub is_default: Option<bool>,
    /// A description of this choice in the variable's dropdown list.
    pub description: Option<String>,
    /// The display name of the choice.
    pub label: Option<String>,
    /// The value that the variable takes if this choice is selected.
    #[sensitive]
    pub value: String,
}

/// The variable definitions of a profile. Mirrors `v1Variables`.
#[options]
pub struct VariablesOptions {
    /// The variables of the profile.
    pub variables: Vec<VariableOptions>,
}

/// The variables of one profile on a cluster. Mirrors `v1SpectroClusterVariables`.
#[model]
pub struct ClusterVariables {
    /// The UID of the cluster profile that defines the variables.
    pub profile_uid: String,
    /// The variables and their values on the cluster.
    pub variables: Vec<ClusterVariable>,
}

/// A variable of a profile with its value on a cluster. Mirrors `v1SpectroClusterVariableResponse`.
#[model(key = "name")]
pub struct ClusterVariable {
    /// The default value of the variable.
    #[sensitive]
    pub default_value: String,
    /// A description of the variable.
    pub description: String,
    /// The display name of the variable.
    pub display_name: String,
    /// The expected format of the value.
    pub format: Option<VariableFormat>,
    /// Whether the variable is hidden in the Palette console.
    pub hidden: bool,
    /// Whether the value cannot be changed after it is set on a cluster.
    pub immutable: bool,
    /// The input control that the Palette console shows for the variable.
    pub input_type: Option<VariableInput>,
    /// Whether the value is sensitive. Palette masks sensitive values in responses.
    pub is_sensitive: bool,
    /// The name of the variable.
    pub name: String,
    /// The choices available for the variable.
    pub options: Vec<VariableChoice>,
    /// A regular expression that the value must match.
    pub regex: String,
    /// Whether the variable requires a value.
    pub required: bool,
    /// The value on this cluster. Masked if the variable is sensitive.
    #[sensitive]
    pub value: String,
}

/// Values for the variables of one profile on a cluster. Mirrors `v1SpectroClusterVariableUpdateEntity`.
#[options]
pub struct ProfileValuesOptions {
    /// The UID of the cluster profile that defines the variables.
    #[wire("profileUid")]
    #[of(crate::AttachedProfile, crate::ClusterProfile)]
    pub profile_uid: String,
    /// The variables and the values to set.
    pub variables: Vec<Variable>,
}

#[calls(noun = "variable")]
impl ClusterHandle {
    /// Lists the variables of the cluster's profiles and their values.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}/variables`.
    #[get("/v1/spectroclusters/{uid}/variables", called = "list")]
    pub async fn variables(&self) -> Result<Vec<ClusterVariables>, Error>;

    /// Updates variable values on the cluster. Variables that you omit keep their values. This may repave nodes.
    ///
    /// Calls `PATCH /v1/spectroclusters/{uid}/variables`.
    #[patch("/v1/spectroclusters/{uid}/variables", called = "update")]
    pub async fn update_variables(
        &self,
        #[wire("")] profiles: &[ProfileValuesOptions],
    ) -> Result<(), Error>;
}

#[calls(noun = "profile_variable")]
impl ClusterProfileHandle {
    /// Lists the profile's variables.
    ///
    /// Calls `GET /v1/clusterprofiles/{uid}/variables`.
    #[get(
        "/v1/clusterprofiles/{uid}/variables",
        called = "list",
        answer = "variables"
    )]
    pub async fn variables(&self) -> Result<Vec<ProfileVariable>, Error>;

    /// Replaces all of the profile's variables.
    ///
    /// To keep a value, read it with [`ClusterProfileHandle::variables`], and pass it back with your edits.
    ///
    /// Calls `PUT /v1/clusterprofiles/{uid}/variables`.
    #[replaces]
    #[put("/v1/clusterprofiles/{uid}/variables", called = "replace")]
    pub async fn replace_variables(&self, options: &VariablesOptions) -> Result<(), Error>;

    /// Updates the profile's variables. Variables that do not exist yet are added.
    ///
    /// Calls `PATCH /v1/clusterprofiles/{uid}/variables`.
    #[patch("/v1/clusterprofiles/{uid}/variables", called = "update")]
    pub async fn update_variables(&self, options: &VariablesOptions) -> Result<(), Error>;

    /// Removes variables from the profile by name.
    ///
    /// Calls `DELETE /v1/clusterprofiles/{uid}/variables`.
    #[delete("/v1/clusterprofiles/{uid}/variables", called = "remove", body = "")]
    pub async fn remove_variables(
        &self,
        #[wire("variables")] names: &[String],
    ) -> Result<(), Error>;
}
