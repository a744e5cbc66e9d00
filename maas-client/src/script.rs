//! Commissioning, testing, release and deployment scripts.

use bytes::Bytes;
use jiff::Timestamp;
use serde_json::{Map, Value};

use sdk_transport::{
    Error, List,
    definition::{Key, calls, model, open_enum, options},
};

use crate::{UserData, form::CommaList};

/// The phase in which a script runs.
#[open_enum]
pub enum ScriptType {
    /// The script runs during commissioning.
    Commissioning = (0, "commissioning", "Commissioning script"),
    /// The script runs during hardware testing.
    #[default]
    Testing = (2, "testing", "Testing script"),
    /// Runs before a machine is released (MAAS 3.5 or newer).
    Release = (3, "release", "Release script"),
    /// The script runs during deployment (MAAS 3.8 or newer).
    Deployment = (4, "deployment", "Deployment script"),
}

/// The hardware category of a script or device.
#[open_enum]
pub enum HardwareType {
    /// The node as a whole, not one type of hardware.
    #[default]
    Node = (0, "node", "Node"),
    /// CPU hardware.
    Cpu = (1, "cpu", "CPU"),
    /// Memory (RAM) hardware.
    Memory = (2, "memory", "Memory"),
    /// Storage hardware, such as disks.
    Storage = (3, "storage", "Storage"),
    /// Network hardware, such as NICs.
    Network = (4, "network", "Network"),
    /// GPU hardware.
    Gpu = (5, "gpu", "GPU"),
}

/// Whether a script can run in parallel with other scripts.
#[open_enum(sends_number)]
pub enum ScriptParallel {
    /// The script never runs in parallel with other scripts.
    #[default]
    Disabled = (0, "disabled", "Disabled"),
    /// The script can run in parallel with instances of itself for other devices.
    Instance = (1, "instance", "Run along other instances of this script"),
    /// The script can run in parallel with any other script.
    Any = (2, "any", "Run along any other script."),
}

/// A revision of a script's content.
#[model(key = "id")]
pub struct ScriptRevision {
    /// The ID of this revision of the script.
    pub id: i64,
    /// The comment on this revision of the script.
    pub comment: Option<String>,
    /// When this revision of the script was created.
    pub created: Option<Timestamp>,
    /// The script content of this revision, base64-encoded. MAAS returns the content only if you set `include_script`.
    pub data: Option<String>,
}

/// A script that MAAS runs on machines, for example during commissioning or testing.
#[model(key = "name", names(CommissioningScript))]
pub struct Script {
    /// The ID of the script.
    pub id: i64,
    /// The unique name of the script.
    pub name: String,
    /// The display title of the script.
    pub title: String,
    /// A description of the script.
    pub description: String,
    /// The phase in which the script runs.
    #[wire("type")]
    pub kind: ScriptType,
    /// The display name of the script's type (`kind`).
    pub type_name: String,
    /// The hardware category that the script applies to.
    pub hardware_type: HardwareType,
    /// The display name of the hardware category (`hardware_type`).
    pub hardware_type_name: String,
    /// Tags that can be used to select the script.
    pub tags: Vec<String>,
    /// Whether the script can run in parallel with other scripts.
    pub parallel: ScriptParallel,
    /// The display name of `parallel`, which says whether the script can run alongside other scripts.
    pub parallel_name: String,
    /// The definitions of the results that the script reports, keyed by name.
    pub results: Value,
    /// The parameters that the script accepts, keyed by name.
    pub parameters: Map<String, Value>,
    /// The packages to install before the script runs, keyed by package source.
    pub packages: Map<String, Value>,
    /// The script's time limit, as `H:MM:SS`.
    pub timeout: String,
    /// Whether the script destroys data on the machine.
    pub destructive: bool,
    /// Whether the script is built into MAAS.
    pub default: bool,
    /// The hardware that the script applies to, as modalias strings or PCI or USB IDs.
    pub for_hardware: Vec<String>,
    /// Whether the script may reboot the machine.
    pub may_reboot: bool,
    /// Whether commissioning runs again after the script.
    pub recommission: bool,
    /// Whether the machine's network configuration is applied before the script runs.
    pub apply_configured_networking: bool,
    /// The revisions of the script, newest first.
    pub history: Vec<ScriptRevision>,
    /// The API path of the script, without a trailing slash.
    pub resource_uri: String,
}

/// A filter for listing scripts.
#[options(filter)]
pub struct ScriptFilter {
    /// Only scripts that run in this phase.
    #[wire("type")]
    pub kind: Option<ScriptType>,
    /// Only scripts for this hardware category.
    pub hardware_type: Option<HardwareType>,
    /// Whether to include the script content.
    pub include_script: Option<bool>,
    /// Only scripts with these names or tags.
    pub filters: Option<CommaList>,
}

/// Optional settings for a new script. Metadata embedded in the script's header takes precedence.
#[options]
pub struct CreateScript {
    /// The display title of the script.
    pub title: Option<String>,
    /// A description of the script.
    pub description: Option<String>,
    /// Tags that can be used to select the script.
    pub tags: Option<CommaList>,
    /// The phase in which the script runs.
    #[wire("type")]
    pub kind: Option<ScriptType>,
    /// The hardware category that the script applies to.
    pub hardware_type: Option<HardwareType>,
    /// Whether the script can run in parallel with other scripts.
    pub parallel: Option<ScriptParallel>,
    /// The script's time limit, in seconds.
    #[wire("timeout")]
    pub time_limit: Option<u32>,
    /// Whether the script destroys data on the machine.
    pub destructive: Option<bool>,
    /// A comment on this revision of the script.
    pub comment: Option<String>,
    /// The hardware that the script applies to, as modalias strings or PCI or USB IDs.
    pub for_hardware: Option<CommaList>,
    /// Whether the script may reboot the machine.
    pub may_reboot: Option<bool>,
    /// Whether commissioning runs again after the script.
    pub recommission: Option<bool>,
    /// Whether the machine's network configuration is applied before the script runs.
    pub apply_configured_networking: Option<bool>,
}

/// The fields to update on a script.
#[options]
pub struct UpdateScript {
    /// The new content. The previous content stays in the revision history.
    #[sensitive]
    pub script: Option<String>,
    /// The display title of the script.
    pub title: Option<String>,
    /// A description of the script.
    pub description: Option<String>,
    /// Tags that can be used to select the script.
    pub tags: Option<CommaList>,
    /// The phase in which the script runs.
    #[wire("type")]
    pub kind: Option<ScriptType>,
    /// The hardware category that the script applies to.
    pub hardware_type: Option<HardwareType>,
    /// Whether the script can run in parallel with other scripts.
    pub parallel: Option<ScriptParallel>,
    /// The script's time limit, in seconds.
    #[wire("timeout")]
    pub time_limit: Option<u32>,
    /// Whether the script destroys data on the machine.
    pub destructive: Option<bool>,
    /// A comment on the new revision of the script.
    pub comment: Option<String>,
    /// The hardware that the script applies to, as modalias strings or PCI or USB IDs.
    pub for_hardware: Option<CommaList>,
    /// Whether the script may reboot the machine.
    pub may_reboot: Option<bool>,
    /// Whether commissioning runs again after the script.
    pub recommission: Option<bool>,
    /// Whether the machine's network configuration is applied before the script runs.
    pub apply_configured_networking: Option<bool>,
}

/// Manages the scripts that run during commissioning, testing and release.
#[calls(scripts, noun = "script")]
impl Scripts {
    /// Lists the scripts that match the filter.
    #[get("scripts/")]
    pub async fn list(&self, filter: &ScriptFilter) -> Result<List<Script>, Error>;

    /// Gets a script. Set `include_script` to include the content of its revisions.
    #[get("scripts/{script}")]
    pub async fn get(
        &self,
        #[of(Script)] script: &str,
        include_script: Option<bool>,
    ) -> Result<Script, Error>;

    /// Creates a script with the content `script`. If its embedded metadata has a name, omit `name`, or leave it empty in Rust.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the name is in use or the content is not a valid script.
    #[post("scripts/", administrator)]
    pub async fn create(
        &self,
        #[omissible] name: &str,
        script: &str,
        options: &CreateScript,
    ) -> Result<Script, Error>;

    /// Updates a script.
    #[put("scripts/{name}", administrator)]
    pub async fn update(
        &self,
        #[of(Script)] name: &str,
        options: &UpdateScript,
    ) -> Result<Script, Error>;

    /// Deletes a script. Returns whether it existed.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the script is built into MAAS.
    #[delete("scripts/{script}", administrator)]
    pub async fn delete(&self, #[of(Script)] script: &str) -> Result<bool, Error>;

    /// Downloads the content of a script or of one of its revisions.
    ///
    /// `revision` selects an earlier revision.
    #[get("scripts/{script}", op = "download")]
    pub async fn download(
        &self,
        #[of(Script)] script: &str,
        #[of(ScriptRevision)] revision: Option<i64>,
    ) -> Result<Bytes, Error>;

    /// Reverts a script to an earlier revision. `to` is a revision ID, or a negative number of steps such as `-1`.
    #[post("scripts/{script}", op = "revert", administrator)]
    pub async fn revert(
        &self,
        #[of(Script)] script: &str,
        #[of(ScriptRevision)] to: impl Into<Key>,
    ) -> Result<Script, Error>;

    /// Adds a tag to a script.
    #[post("scripts/{script}", op = "add_tag", administrator, idempotent)]
    pub async fn add_tag(&self, #[of(Script)] script: &str, tag: &str) -> Result<Script, Error>;

    /// Removes a tag from a script.
    #[post("scripts/{script}", op = "remove_tag", administrator, idempotent)]
    pub async fn remove_tag(&self, #[of(Script)] script: &str, tag: &str) -> Result<Script, Error>;
}

/// A commissioning script in the legacy format used before MAAS 2.3.
#[model(key = "name", names(Script))]
pub struct CommissioningScript {
    /// The name of the commissioning script.
    pub name: String,
    /// The script content, base64-encoded.
    pub content: String,
    /// A deprecation notice that names the API to use instead.
    pub deprecated: String,
    /// The API path of the commissioning script, without a trailing slash.
    pub resource_uri: String,
}

/// Manages commissioning scripts through the legacy API from before MAAS 2.3. Use [`Scripts`] instead.
#[calls(commissioning_scripts, noun = "commissioning_script")]
impl CommissioningScripts {
    /// Lists the names of all commissioning scripts.
    #[get("commissioning-scripts/", administrator)]
    pub async fn list(&self) -> Result<Vec<String>, Error>;

    /// Gets the content of a commissioning script.
    #[get("commissioning-scripts/{script}", administrator)]
    pub async fn get(&self, #[of(Script)] script: &str) -> Result<Bytes, Error>;

    /// Creates a commissioning script.
    #[post("commissioning-scripts/", files, administrator)]
    pub async fn create(&self, name: &str, content: UserData)
    -> Result<CommissioningScript, Error>;

    /// Replaces the content of a commissioning script.
    #[put("commissioning-scripts/{script}", files, administrator)]
    pub async fn update(&self, #[of(Script)] script: &str, content: UserData) -> Result<(), Error>;

    /// Deletes a commissioning script. Returns whether it existed.
    #[delete("commissioning-scripts/{script}", administrator)]
    pub async fn delete(&self, #[of(Script)] script: &str) -> Result<bool, Error>;
}
