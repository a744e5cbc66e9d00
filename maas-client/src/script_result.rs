//! Results of scripts that ran on machines.

use bytes::Bytes;
use jiff::Timestamp;
use serde_json::{Map, Value};

use sdk_transport::{
    Error, List,
    definition::{Key, calls, model, open_enum, options},
};

use crate::{Controller, Device, HardwareType, Machine, Reference, ScriptStatus, form::CommaList};

/// The phase that a set of script results belongs to.
#[open_enum]
pub enum ResultType {
    /// Results of commissioning.
    #[default]
    Commissioning = (0, "commissioning", "Commissioning"),
    /// Results of installing the operating system.
    Installation = (1, "installation", "Installation"),
    /// Results of hardware tests.
    Testing = (2, "testing", "Testing"),
    /// Results of release scripts.
    Release = (3, "release", "Release"),
    /// Results of deployment scripts (MAAS 3.8 or newer).
    Deployment = (4, "deployment", "Deployment"),
}

/// The result of one script.
#[model(key = "id")]
pub struct ScriptResult {
    /// The ID of the script result.
    pub id: i64,
    /// The script's name.
    pub name: String,
    /// The status of the script run.
    pub status: ScriptStatus,
    /// The display name of the script status (`status`).
    pub status_name: String,
    /// The exit status of the script.
    pub exit_status: Option<i64>,
    /// When the script result was created.
    pub created: Option<Timestamp>,
    /// When the script result was last modified.
    pub updated: Option<Timestamp>,
    /// When the script started.
    pub started: Option<Timestamp>,
    /// When the script finished.
    pub ended: Option<Timestamp>,
    /// How long the script ran, as `H:MM:SS`.
    pub runtime: String,
    /// The script's estimated run time, as `H:MM:SS`.
    pub estimated_runtime: String,
    /// When the script started, as a Unix timestamp in seconds.
    pub starttime: Option<f64>,
    /// When the script finished, as a Unix timestamp in seconds.
    pub endtime: Option<f64>,
    /// The parameters that the script ran with, keyed by name.
    pub parameters: Map<String, Value>,
    /// The ID of the script that produced this result.
    pub script_id: Option<i64>,
    /// The ID of the script revision that ran.
    pub script_revision_id: Option<i64>,
    /// Whether a failure of this script is suppressed (ignored).
    pub suppressed: bool,
    /// The combined stdout and stderr, base64-encoded. Set only if output was requested.
    pub output: Option<String>,
    /// The standard output, base64-encoded. Set only if output was requested.
    pub stdout: Option<String>,
    /// The standard error output, base64-encoded. Set only if output was requested.
    pub stderr: Option<String>,
    /// The script's YAML results, base64-encoded. Set only if output was requested.
    pub result: Option<String>,
}

/// The results of scripts that ran together.
#[model(key = "id")]
pub struct ScriptSet {
    /// The ID of the script set.
    pub id: i64,
    /// The system ID of the machine.
    pub system_id: String,
    /// The phase that the scripts ran in, such as commissioning or testing.
    #[wire("type")]
    pub kind: ResultType,
    /// The display name of the script set's type (`kind`).
    pub type_name: String,
    /// The overall status, which is the worst status of any script in the set.
    pub status: ScriptStatus,
    /// The display name of the script status (`status`).
    pub status_name: String,
    /// When the first script in the set started.
    pub started: Option<Timestamp>,
    /// When the last script in the set finished.
    pub ended: Option<Timestamp>,
    /// How long the set of scripts ran, as `H:MM:SS`.
    pub runtime: String,
    /// When the machine last contacted MAAS during the run.
    pub last_ping: Option<Timestamp>,
    /// The result of each script in the set.
    pub results: Vec<ScriptResult>,
    /// The API path of the script set.
    pub resource_uri: String,
}

/// A filter for listing script results.
#[options(filter)]
pub struct ScriptResultFilter {
    /// Only results from this phase, such as commissioning or testing.
    #[wire("type")]
    pub kind: Option<ResultType>,
    /// Only results of scripts for this hardware category.
    pub hardware_type: Option<HardwareType>,
    /// Whether to include the scripts' output.
    pub include_output: Option<bool>,
    /// Only results that match these script names, script tags or device names, such as `sda`.
    pub filters: Option<CommaList>,
}

/// Selects which script results of a script set to return.
#[options(filter)]
pub struct ScriptResultParts {
    /// Only results of scripts for this hardware category.
    pub hardware_type: Option<HardwareType>,
    /// Whether to include the scripts' output.
    pub include_output: Option<bool>,
    /// Only results that match these script names, script tags or device names, such as `sda`.
    pub filters: Option<CommaList>,
}

/// Selects which script output to download, and in which format.
#[options(filter)]
pub struct DownloadResult {
    /// Only results of scripts for this hardware category.
    pub hardware_type: Option<HardwareType>,
    /// Only results that match these script names, script tags or device names, such as `sda`.
    pub filters: Option<CommaList>,
    /// The output to download: `combined` (the default), `stdout`, `stderr`, `result` or `all`.
    pub output: Option<String>,
    /// The download format: `txt` (the default) or `tar.xz`.
    pub filetype: Option<String>,
}

/// Selects script results and sets whether their failures are suppressed.
#[options]
pub struct UpdateScriptResult {
    /// Whether to suppress (ignore) failures of the selected scripts.
    pub suppressed: Option<bool>,
    /// Only results of scripts for this hardware category.
    pub hardware_type: Option<HardwareType>,
    /// Whether to include the scripts' output in the response.
    pub include_output: Option<bool>,
    /// Only results that match these script names, script tags or device names, such as `sda`.
    pub filters: Option<CommaList>,
}

/// Manages the script results of a node. Identify a script set by ID, or as `current-commissioning`, `current-testing`
/// or `current-installation`.
#[calls(script_results(#[of(Machine, Device, Controller)] system_id), noun = "script_result")]
impl ScriptResults {
    /// Lists the script sets that match the filter, newest first.
    #[get("nodes/{system_id}/results/")]
    pub async fn list(&self, filter: &ScriptResultFilter) -> Result<List<ScriptSet>, Error>;

    /// Gets a set of script results.
    #[get("nodes/{system_id}/results/{result}/")]
    pub async fn get(
        &self,
        #[of(ScriptSet)] result: impl Into<Key>,
        parts: &ScriptResultParts,
    ) -> Result<ScriptSet, Error>;

    /// Sets whether failed script results are suppressed.
    #[put("nodes/{system_id}/results/{result}/", administrator)]
    pub async fn update(
        &self,
        #[of(ScriptSet)] result: impl Into<Key>,
        options: &UpdateScriptResult,
    ) -> Result<ScriptSet, Error>;

    /// Deletes a set of script results. Returns whether it existed.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if it is the node's current script set.
    #[delete("nodes/{system_id}/results/{result}/", administrator)]
    pub async fn delete(&self, #[of(ScriptSet)] result: impl Into<Key>) -> Result<bool, Error>;

    /// Downloads script output as text or as an archive.
    #[get("nodes/{system_id}/results/{result}/", op = "download")]
    pub async fn download(
        &self,
        #[of(ScriptSet)] result: impl Into<Key>,
        options: &DownloadResult,
    ) -> Result<Bytes, Error>;
}

/// A script result in the legacy format used before MAAS 2.3.
#[model(key = "id")]
pub struct NodeResult {
    /// The ID of the script result.
    pub id: i64,
    /// The script's name.
    pub name: String,
    /// The exit status of the script.
    pub script_result: i64,
    /// The phase that the script ran in: 0 for commissioning, 1 for installation, 2 for testing.
    pub result_type: i64,
    /// The node that the script ran on.
    pub node: Option<Reference>,
    /// The script's output, base64-encoded.
    pub data: String,
    /// When the script result was created.
    pub created: Option<Timestamp>,
    /// When the result was last modified.
    pub updated: Option<Timestamp>,
    /// The API path of the result.
    pub resource_uri: String,
}

/// A filter for listing script results.
#[options(filter)]
pub struct NodeResultFilter {
    /// Only results for nodes with these system IDs.
    #[of(Machine, Device, Controller)]
    pub system_id: Option<Vec<String>>,
    /// Only results of scripts with these names.
    pub name: Option<Vec<String>>,
    /// Only results from this phase: 0 for commissioning, 1 for installation, 2 for testing.
    pub result_type: Option<i64>,
}

/// Reads script results through the legacy API from before MAAS 2.3. Use [`ScriptResults`] instead.
#[calls(node_results, noun = "node_result")]
impl NodeResults {
    /// Lists the results of commissioning and other scripts.
    #[get("installation-results/")]
    pub async fn list(&self, filter: &NodeResultFilter) -> Result<List<NodeResult>, Error>;
}
