//! Results of scripts: `nodes/{system_id}/results/…` and `installation-results/`.

use base64::Engine as _;
use serde_json::{Map, Value, json};

use super::call::{Call, all_values, last_value};
use super::node::Node;
use super::node_view::script_status_name;
use super::reply::{HandlerResult, Reply};
use super::script_run::{
    ABORTED, COMMISSIONING, FAILED, HARDWARE_SCRIPT, INSTALLATION, PASSED, PENDING, RELEASE,
    SCRIPT_TYPES, ScriptResult, ScriptSet, TESTING, combined_status,
};
use super::state::State;
use super::{archive, resources};
use crate::clock::timestamp_from_micros;

/// Formats a timestamp as in RFC 2822.
pub(crate) fn format_rfc2822(micros: i64) -> String {
    timestamp_from_micros(micros)
        .strftime("%a, %d %b %Y %H:%M:%S +0000")
        .to_string()
}

/// The output of a script run.
fn script_output(node: &Node, result: &ScriptResult) -> String {
    match result.script.name.as_str() {
        _ if let Some(output) = &result.output => output.to_string(),
        HARDWARE_SCRIPT if result.status == PASSED => resources::hardware_script_output(node),
        _ if result.script.kind == INSTALLATION && result.status == FAILED => {
            format!("{}\n", node.text_field("error_description"))
        }
        _ => String::new(),
    }
}

fn base64(text: &str) -> String {
    base64::engine::general_purpose::STANDARD.encode(text)
}

fn exit_status(result: &ScriptResult) -> Option<i64> {
    match result.status {
        PASSED => Some(0),
        FAILED => Some(1),
        _ => None,
    }
}

/// The script's parameters with their values. An unresolved disk or interface is `all`.
fn script_parameters(node: &Node, result: &ScriptResult) -> Map<String, Value> {
    let mut parameters = result.script.parameters.clone();
    for parameter in parameters.values_mut() {
        let value = match parameter["type"].as_str() {
            Some("storage") => {
                let disk = result.disk.and_then(|id| node.storage.device(id));
                disk.map(|disk| {
                    let rendered = json!(node.storage_view().render_device(disk));
                    let fields = ["id", "name", "model", "serial", "id_path"];
                    let fields = fields.map(|field| (field.to_owned(), rendered[field].clone()));
                    Value::Object(fields.into_iter().collect())
                })
            }
            Some("interface") => {
                let interface = result.interface.and_then(|id| node.network.interface(id));
                interface.map(|own| {
                    let nic = &own.nic;
                    json!({
                        "id": own.id, "name": own.name, "mac_address": own.mac_address,
                        "vendor": nic.vendor, "product": nic.product,
                    })
                })
            }
            _ => continue,
        };
        parameter["value"] = value.unwrap_or_else(|| "all".into());
    }
    parameters
}

/// Estimates a script's runtime from an earlier run, or else from its timeout.
fn estimated_runtime(node: &Node, result: &ScriptResult) -> String {
    let mut earlier = node.results.iter().flat_map(|set| &set.results);
    let has_run = earlier.any(|other| {
        other.script.name == result.script.name
            && (other.disk == result.disk || other.disk.is_none())
            && other.status == PASSED
    });
    match result.script.timeout.as_str() {
        _ if has_run || result.ended.is_some() => "0:00:00".to_owned(),
        "" | "0:00:00" => "Unknown".to_owned(),
        timeout => timeout.to_owned(),
    }
}

fn result_json(node: &Node, set: &ScriptSet, result: &ScriptResult, with_output: bool) -> Value {
    let script = &result.script;
    #[allow(clippy::cast_precision_loss)]
    let seconds = |micros: i64| json!(micros as f64 / 1e6);
    let ended = result.ended.map(format_rfc2822);
    let time = result.ended.map_or_else(|| "".into(), seconds);
    let revision = if script.name == HARDWARE_SCRIPT {
        script.version
    } else {
        None
    };
    let mut json = json!({
        "id": result.id, "name": script.name, "status": result.status, "status_name": script_status_name(result.status),
        "created": format_rfc2822(set.created), "updated": format_rfc2822(result.updated), "exit_status": exit_status(result),
        "started": ended, "ended": ended, "starttime": time, "endtime": time,
        "runtime": if result.ended.is_some() { "0:00:00" } else { "" },
        "estimated_runtime": estimated_runtime(node, result), "parameters": script_parameters(node, result),
        "script_id": Some(script.id).filter(|id| *id > 0),
        "script_revision_id": revision, "suppressed": result.suppressed,
    });

    if with_output {
        let output = base64(&script_output(node, result));
        // The installation log has only combined output.
        let printed = if script.kind == INSTALLATION {
            ""
        } else {
            &output
        };
        for (field, text) in [
            ("output", &*output),
            ("stdout", printed),
            ("stderr", ""),
            ("result", ""),
        ] {
            json[field] = text.into();
        }
    }

    json
}

/// A request's filters and output option for script results.
struct ResultFilter<'c> {
    filters: Vec<&'c str>,
    hardware_type: Option<u64>,
    with_output: bool,
}

impl<'c> ResultFilter<'c> {
    fn from_parameters(parameter: impl Fn(&str) -> Option<&'c str>) -> Result<Self, Reply> {
        let filters = parameter("filters").into_iter();
        let hardware_type = match parameter("hardware_type") {
            Some(name) => Some(parse_hardware_type(name)?),
            None => None,
        };
        Ok(Self {
            filters: filters.flat_map(|filters| filters.split(',')).collect(),
            hardware_type,
            // Any non-empty value enables the output, including "false".
            with_output: parameter("include_output").is_some_and(|text| !text.is_empty()),
        })
    }

    fn from_query(call: &'c Call) -> Result<Self, Reply> {
        Self::from_parameters(|name| last_value(&call.query, name))
    }

    fn includes(&self, result: &ScriptResult) -> bool {
        let script = &result.script;
        let matches_selector = |filter: &&str| {
            script.name == *filter
                || result.id.to_string() == *filter
                || script.tags.iter().any(|tag| tag == filter)
        };
        (self.filters.is_empty() || self.filters.iter().any(matches_selector))
            && self
                .hardware_type
                .is_none_or(|wanted| script.id > 0 && script.hardware_type == wanted)
    }

    /// Returns the matching results, sorted by script name.
    fn matching_results<'s>(&self, set: &'s ScriptSet) -> Vec<&'s ScriptResult> {
        let results = set.results.iter();
        let mut results: Vec<_> = results.filter(|result| self.includes(result)).collect();
        results.sort_unstable_by_key(|result| (&result.script.name, result.id));
        results
    }
}

fn parse_hardware_type(name: &str) -> Result<u64, Reply> {
    const HARDWARE_TYPE_NAMES: [&[&str]; 6] = [
        &["node", "machine", "controller", "other", "generic"],
        &["cpu", "processor"],
        &["memory", "ram"],
        &["storage", "disk", "ssd"],
        &["network", "net", "interface"],
        &["gpu", "graphics"],
    ];
    let refusal = match name.parse() {
        Ok(number) if number < HARDWARE_TYPE_NAMES.len() as u64 => return Ok(number),
        Ok(_) => "Invalid hardware type numeric value.",
        Err(_) => "Hardware type must be node, cpu, memory, storage, or gpu",
    };
    let name = name.to_ascii_lowercase();
    let number = (0..)
        .zip(HARDWARE_TYPE_NAMES)
        .find(|(_, names)| names.contains(&&*name));
    number
        .map(|(number, _)| number)
        .ok_or_else(|| Reply::error(400, refusal))
}

fn script_set_json(node: &Node, set: &ScriptSet, choice: &ResultFilter<'_>) -> Value {
    let id = set.id;
    let system_id = node.system_id();
    let status = combined_status(&set.results);
    let results = choice.matching_results(set).into_iter();
    let results = results.map(|result| result_json(node, set, result, choice.with_output));
    let ends = || set.results.iter().map(|result| result.ended);
    let started = ends().flatten().min();
    // The set has an end time only after all of its scripts have ended.
    let ended = ends().collect::<Option<Vec<_>>>();
    let ended = ended.and_then(|ends| ends.into_iter().max());
    let runtime = started.zip(ended).map(|(started, ended)| {
        let seconds = (ended - started) / 1_000_000;
        format!(
            "{}:{:02}:{:02}",
            seconds / 3600,
            seconds / 60 % 60,
            seconds % 60
        )
    });
    json!({
        "id": id, "system_id": system_id, "type": set.kind, "type_name": result_type_name(set), "status": status,
        "status_name": script_status_name(status), "started": started.map(format_rfc2822), "ended": ended.map(format_rfc2822),
        "runtime": runtime.unwrap_or_default(), "last_ping": set.last_ping.map(format_rfc2822), "results": results.collect::<Vec<_>>(),
        "resource_uri": format!("/MAAS/api/2.0/nodes/{system_id}/results/{id}/"),
    })
}

fn result_type_name(set: &ScriptSet) -> &'static str {
    let kind = SCRIPT_TYPES.iter().find(|(kind, ..)| *kind == set.kind);
    kind.map_or("", |(_, name, _)| name)
}

/// Parses a result type from its code or name.
fn parse_result_type(wanted: &str) -> Result<u64, Reply> {
    match wanted {
        "test" | "testing" => Ok(TESTING),
        "commission" | "commissioning" => Ok(COMMISSIONING),
        "install" | "installation" => Ok(INSTALLATION),
        "release" => Ok(RELEASE),
        _ => match wanted.parse() {
            Ok(number @ 0..=RELEASE) => Ok(number),
            Ok(_) => Err(Reply::error(400, "Invalid result type numeric value.")),
            Err(_) => Err(Reply::error(400, "Invalid result type name")),
        },
    }
}

pub(crate) fn list(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &state.nodes[at];
    let wanted = last_value(&call.query, "type")
        .map(parse_result_type)
        .transpose()?;
    let choice = ResultFilter::from_query(call)?;
    let sets = node.results.iter();
    let mut sets: Vec<_> = sets
        .filter(|set| wanted.is_none_or(|kind| set.kind == kind))
        .collect();
    sets.sort_unstable_by_key(|set| (set.kind, set.id));
    let sets = sets
        .into_iter()
        .map(|set| script_set_json(node, set, &choice));
    Ok(Reply::json(&sets.collect::<Vec<_>>()))
}

/// Returns the index of the script set in the path, given by ID or as `current-<type>`.
fn find_script_set_index(node: &Node, call: &Call) -> Result<usize, Reply> {
    let named = call.path_argument(1);
    let current = SCRIPT_TYPES.iter().find(|(kind, name, _)| {
        *kind != RELEASE && named.strip_prefix("current-") == Some(&*name.to_ascii_lowercase())
    });
    let id = match current {
        Some((kind, ..)) => {
            let set = node.current_script_set(*kind).map(|set| set.id);
            set.ok_or_else(|| {
                let named = named.replace('-', " ");
                let message = format!("No {named} script set exists for this node.");
                Reply::error(400, &message)
            })?
        }
        None => named.parse().map_err(|_| {
            let message = format!(
                "Unknown id \"{named}\" must be current-commissioning, current-testing, current-installation, or the id number of a specific result."
            );
            Reply::error(400, &message)
        })?,
    };
    let place = node.results.iter().position(|set| set.id == id);
    place.ok_or_else(|| Reply::not_found("ScriptSet"))
}

pub(crate) fn read(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &state.nodes[at];
    let set = &node.results[find_script_set_index(node, call)?];
    Ok(Reply::json(&script_set_json(
        node,
        set,
        &ResultFilter::from_query(call)?,
    )))
}

pub(crate) fn update(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let place = find_script_set_index(&state.nodes[at], call)?;
    let choice = ResultFilter::from_parameters(|name| call.form.get(name))?;
    let suppressed = call.form_flag("suppressed")?;
    let now = state.now;
    let node = &mut state.nodes[at];
    if call.form.get("suppressed").is_some() {
        let results = node.results[place].results.iter_mut();
        for result in results.filter(|result| choice.includes(result)) {
            result.suppressed = suppressed;
            result.updated = now;
        }
    }
    Ok(Reply::json(&script_set_json(
        node,
        &node.results[place],
        &choice,
    )))
}

/// Deletes a script set, except the current commissioning or installation set. An earlier testing set replaces the
/// current one.
pub(crate) fn delete(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &state.nodes[at];
    let place = find_script_set_index(node, call)?;
    let set = &node.results[place];
    let is_current = node.current_script_set(set.kind).map(|own| own.id) == Some(set.id);
    if is_current && set.kind != TESTING {
        let kind = result_type_name(set).to_ascii_lowercase();
        let fqdn = state.fqdn(node);
        let message = format!("Unable to delete the current {kind} script set for node: {fqdn}");
        return Err(Reply::error(400, &message));
    }
    let node = &mut state.nodes[at];
    node.results.remove(place);
    if is_current {
        let mut earlier = node.results.iter().rev();
        let earlier = earlier.find(|set| set.kind == TESTING).map(|set| set.id);
        node.set("current_testing_result_id", earlier);
    }
    Ok(Reply::deleted())
}

/// `op=download`: the output of the scripts in one archive, or as text.
pub(crate) fn download(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &state.nodes[at];
    let set = &node.results[find_script_set_index(node, call)?];
    let choice = ResultFilter::from_query(call)?;
    let file_type = last_value(&call.query, "filetype").unwrap_or("txt");
    let is_text = file_type == "txt";
    let printed = last_value(&call.query, "output").unwrap_or("combined");
    let endings: &[&str] = match printed {
        "combined" => &[""],
        "stdout" => &[".out"],
        "stderr" => &[".err"],
        "result" => &[".yaml"],
        "all" => &["", ".out", ".err", ".yaml"],
        _ => &[],
    };

    let mut files: Vec<(String, String)> = Vec::new();
    for result in choice.matching_results(set) {
        let disk = result.disk.and_then(|id| node.storage.device(id));
        let disk = disk.map(|disk| {
            if is_text {
                format!(" - /dev/{}", disk.name)
            } else {
                format!("-{}", disk.name)
            }
        });
        for ending in endings {
            let title = format!(
                "{}{ending}{}",
                result.script.name,
                disk.as_deref().unwrap_or_default()
            );
            let is_printed = ["", ".out"].contains(ending);
            files.push((
                title,
                if is_printed {
                    script_output(node, result)
                } else {
                    String::new()
                },
            ));
        }
    }

    let text = |text: String| Ok(Reply::with_content_type("application/binary", text.into()));
    match (file_type, files.as_slice()) {
        // A single file has no heading, so that it can be piped.
        ("txt", [(_, content)]) => text(content.clone()),
        ("txt", files) => {
            let texts = files.iter().map(|(title, content)| {
                let dashes = "-".repeat(78_usize.saturating_sub(title.len()) / 2);
                format!("{dashes} {title} {dashes}\n{content}\n")
            });
            text(texts.collect())
        }
        ("tar.xz", files) => {
            let kind = result_type_name(set).to_ascii_lowercase();
            let folder = format!("{}-{kind}-{}", node.hostname(), set.id);
            let files = files.iter();
            let files =
                files.map(|(title, content)| (format!("{folder}/{title}"), content.as_bytes()));
            let archive = archive::tar_xz(files);
            Ok(Reply::with_content_type(
                "application/x-tar",
                archive.into(),
            ))
        }
        _ => {
            let message = format!("Unknown filetype \"{file_type}\" must be txt or tar.xz");
            Err(Reply::error(400, &message))
        }
    }
}

/// `installation-results/` and `commissioning-results/`: the finished results of the current sets, in the legacy
/// format.
pub(crate) fn list_legacy_results(state: &State, call: &Call) -> HandlerResult {
    let user = call.user()?;
    let ids = all_values(&call.query, "system_id");
    let names = all_values(&call.query, "name");
    let wanted = last_value(&call.query, "result_type");

    let mut found = Vec::new();
    for node in state.nodes.iter().filter(|node| node.is_visible_to(user)) {
        let system_id = node.system_id();
        if !ids.is_empty() && !ids.contains(&system_id) {
            continue;
        }
        let sets = SCRIPT_TYPES
            .iter()
            .filter_map(|(kind, ..)| node.current_script_set(*kind));
        for set in sets.filter(|set| wanted.is_none_or(|kind| set.kind.to_string() == kind)) {
            for result in &set.results {
                let name = result.script.name.as_str();
                let is_over = result.status != PENDING && result.status <= ABORTED;
                if is_over && (names.is_empty() || names.contains(&name)) {
                    let at = |micros: i64| {
                        timestamp_from_micros(micros)
                            .strftime("%Y-%m-%dT%H:%M:%S.%3fZ")
                            .to_string()
                    };
                    found.push(json!({
                        "id": result.id, "name": name, "node": { "system_id": system_id }, "data": base64(&script_output(node, result)),
                        "script_result": exit_status(result), "result_type": set.kind,
                        "created": at(set.created), "updated": at(result.updated),
                        "resource_uri": "/MAAS/api/2.0/commissioning-scripts/",
                    }));
                }
            }
        }
    }

    Ok(Reply::json(&found))
}
