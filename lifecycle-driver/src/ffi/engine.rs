//! The engine's short calls by name, with their arguments in one JSON object.

use std::time::Duration;

use lifecycle_core::{
    ClusterSpec, ForceDeleteQuery, IsCancelled, Pct, Plan, PoolRole, Refusal, Role, RolloutOptions,
    Scenario, State, Strategy, WorldSource, arg, can_delete, can_delete_gateway, can_force_delete,
    can_resize_gateway, check_pool, running_world,
};
use sdk_transport::input::{self, Quoting};
use sdk_transport::{Error, ErrorKind};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

use super::documents::{DocumentArg, to_json};
use super::markdown::format_preview;
use super::methods::only_reads;
use super::sets::{order_documents, read_documents, to_set};
use crate::any::AnyDocument;
use crate::any::offline_preview::{plan_documents, to_world_source};
use crate::inventory::machine_from_maas;
use crate::maas_access::is_maas_configured;
use crate::problem::bad_argument_to_error;
use crate::set::plan_file::save_preview;
use crate::set::preview_change;
use crate::{ClusterPreview, ProfilePreview, pools::PoolsPreview};
use std::path::PathBuf;

/// The JSON names of the `#[sensitive]` fields of documents and options, for Python's `repr` and Node's `inspect`.
const SENSITIVE_FIELDS: [&str; 12] = [
    "append",
    "content",
    "default_value",
    "http_proxy",
    "https_proxy",
    "kubeadm_override",
    "parameters",
    "patch",
    "user_data",
    "user_data_secrets",
    "values",
    "variables",
];

/// Calls `plan_rollout`, `can_delete` or another of the engine's short calls, and returns its result as JSON.
///
/// # Errors
/// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) names the argument that is missing or invalid.
pub fn call_engine(
    name: &str,
    arguments: Map<String, Value>,
    is_cancelled: IsCancelled<'_>,
) -> Result<String, Error> {
    let args = Arguments(arguments);
    let plan = |scenario: Result<Scenario, Refusal>| {
        args.respond_with_plan(scenario.map(|scenario| scenario.plan(is_cancelled)))
    };

    match name {
        "plan_rollout" => plan(Scenario::rollout(
            args.required("size")?,
            &args.rollout_options()?,
        )),
        "plan_resize" => plan(Scenario::resize(
            args.required("size")?,
            args.required("to")?,
            &args.rollout_options()?,
        )),
        "plan_change" => {
            let spare_machines = args.optional("spare_machines")?;
            match (args.document("before")?, args.document("after")?) {
                (Source::Document(before), Source::Document(after)) => args.respond_with_plan(
                    plan_documents(Some(&before), &after, spare_machines, is_cancelled)?,
                ),
                (before, after) => plan(Scenario::change(
                    &before.into_world_source()?,
                    &after.into_world_source()?,
                    spare_machines,
                )),
            }
        }
        "plan_set_change" => to_json(&preview_change(
            &to_set(&args.required::<Vec<_>>("before")?)?,
            &to_set(&args.required::<Vec<_>>("after")?)?,
            args.optional("spare_machines")?,
            is_cancelled,
        )?),
        "check_offline" => {
            to_json(&to_set(&args.required::<Vec<_>>("documents")?)?.check_offline())
        }
        "read_documents" => read_documents(
            &args.required::<Vec<_>>("paths")?,
            crate::ReadOptions {
                recursive: args.optional("recursive")?.unwrap_or_default(),
                exclude: args.optional("exclude")?.unwrap_or_default(),
            },
        ),
        "sensitive_fields" => to_json(&SENSITIVE_FIELDS),
        "only_reads" => to_json(&only_reads(&args.required::<String>("name")?)),
        "is_maas_configured" => {
            let variables: std::collections::BTreeMap<String, String> =
                args.required("variables")?;
            to_json(&is_maas_configured(|name| variables.get(name).cloned()))
        }
        "kind_of" => to_json(&args.required::<DocumentArg>("document")?.detect_kind()),
        "order_documents" => order_documents(&args.required::<Vec<_>>("documents")?),
        "running_world" => {
            let spare_machines = args.optional("spare_machines")?.unwrap_or(0);
            args.respond(
                running_world(args.document("document")?.into_world_source()?)
                    .spare_machines(spare_machines)
                    .build(),
            )
        }
        "machine_from_maas" => {
            let machine: Value = args.required("machine")?;
            // The client's parser accepts missing fields, so it would take any object for a machine.
            if !machine["system_id"].is_string() {
                return Err(Error::invalid_input("`machine`: expected a MAAS machine")
                    .with_hint("pass one of the machines that the MAAS client lists"));
            }
            to_json(&machine_from_maas(&input::from_value(
                "machine",
                &machine,
                Quoting::Never,
            )?))
        }
        "can_delete" => args.respond(can_delete(args.required("state")?)),
        "can_force_delete" => {
            let query =
                ForceDeleteQuery::new(Duration::from_millis(args.required("deleting_for_ms")?))
                    .state(args.optional("state")?.unwrap_or(State::Deleting))
                    .role(args.optional("role")?.unwrap_or(Role::ProjectAdmin));
            args.respond(can_force_delete(query))
        }
        "can_delete_gateway" => args.respond(can_delete_gateway(args.required("clusters")?)),
        "can_resize_gateway" => args.respond(can_resize_gateway(
            args.required("size")?,
            args.required("to")?,
        )),
        "check_pool" => args.respond(check_pool(
            args.required("role")?,
            args.required("size")?,
            args.optional("strategy")?.unwrap_or_default(),
        )),
        "save_plan" => {
            let path: PathBuf = args.required("path")?;
            to_json(&save_preview(&args.required("preview")?, &path)?)
        }
        "to_markdown" => to_json(&format_preview(
            &args.required::<String>("kind")?,
            &args.required("preview")?,
        )?),
        "ClusterPreview.has_changes" => {
            to_json(&args.required::<ClusterPreview>("preview")?.has_changes())
        }
        "PoolsPreview.has_changes" => {
            to_json(&args.required::<PoolsPreview>("preview")?.has_changes())
        }
        "ProfilePreview.has_changes" => {
            to_json(&args.required::<ProfilePreview>("preview")?.has_changes())
        }
        _ => Err(Error::invalid_input(format!("unknown function {name}"))),
    }
}

enum Source {
    Spec(Box<ClusterSpec>),
    Document(Box<AnyDocument>),
}

impl Source {
    fn into_world_source(self) -> Result<WorldSource, Error> {
        match self {
            Self::Spec(spec) => Ok(WorldSource::Spec(spec)),
            Self::Document(document) => to_world_source(&document),
        }
    }
}

/// Named arguments, in `snake_case` or `camelCase`. Errors use the caller's spelling.
struct Arguments(Map<String, Value>);

impl Arguments {
    fn find(&self, name: &str) -> Option<(&String, &Value)> {
        let letters = |name: &str| name.replace('_', "").to_lowercase();
        self.0.iter().find(|(key, _)| letters(key) == letters(name))
    }

    fn respond<T: Serialize>(&self, result: Result<T, Refusal>) -> Result<String, Error> {
        to_json(&result.map_err(|refusal| self.refusal_to_error(refusal))?)
    }

    fn respond_with_plan(&self, result: Result<Plan, Refusal>) -> Result<String, Error> {
        let plan = result.map_err(|refusal| self.refusal_to_error(refusal))?;
        plan.to_json_text()
            .map_err(|error| Error::new(ErrorKind::Internal, error.to_string()))
    }

    fn refusal_to_error(&self, refusal: Refusal) -> Error {
        let name = refusal.args.read(arg::ARGUMENT).unwrap_or_default();
        match self.find(name).filter(|(key, _)| *key != name) {
            Some((key, _)) => bad_argument_to_error(refusal).with_evidence("option", key),
            None => bad_argument_to_error(refusal),
        }
    }

    fn optional<T: DeserializeOwned>(&self, name: &str) -> Result<Option<T>, Error> {
        let Some((key, value)) = self.find(name) else {
            return Ok(None);
        };
        if name == "state" {
            return input::from_value(key, &to_engine_state(value), Quoting::Plain);
        }
        input::from_value(key, value, Quoting::Plain)
    }

    fn required<T: DeserializeOwned>(&self, name: &str) -> Result<T, Error> {
        self.optional(name)?
            .ok_or_else(|| Error::invalid_input(format!("`{name}` is required")))
    }

    fn rollout_options(&self) -> Result<RolloutOptions, Error> {
        let mut options = RolloutOptions::new();
        options.role = self.optional("role")?.unwrap_or(options.role);
        options.strategy = self.optional("strategy")?.unwrap_or_default();
        options.spare_machines = self.optional("spare_machines")?;
        options.max_parallel = self.optional("max_parallel")?;
        options.zones = self.optional("zones")?.unwrap_or_default();
        options.backend = self.optional("backend")?.unwrap_or_default();
        options.on_no_spare = self.optional("on_no_spare")?.unwrap_or_default();
        options.erase = self.optional("erase")?.unwrap_or_default();
        match self
            .find("control_plane")
            .and_then(|(_, value)| value.as_bool())
        {
            Some(true) => options.role = PoolRole::ControlPlane,
            Some(false) => {}
            None => options.control_plane_size = self.optional("control_plane")?,
        }

        let surge = self.optional("max_surge")?;
        let unavailable = self.optional("max_unavailable")?;
        if surge.is_some() || unavailable.is_some() {
            if options.strategy != Strategy::default() {
                return Err(Error::invalid_input(
                    "limits for surge and unavailable nodes cannot be combined with `strategy`",
                )
                .with_hint("omit `strategy`"));
            }
            options.strategy = Strategy::Custom {
                max_surge: surge.unwrap_or(Pct::Count(0)),
                max_unavailable: unavailable.unwrap_or(Pct::Count(0)),
            };
        }

        Ok(options)
    }

    fn document(&self, name: &str) -> Result<Source, Error> {
        let mut document: DocumentArg = self.required(name)?;
        // Only a spec has an `id`.
        if document.fields.get("id").is_some() {
            let spec: ClusterSpec = input::from_value(name, &document.fields, Quoting::Plain)?;
            return Ok(Source::Spec(Box::new(spec)));
        }
        if document
            .fields
            .get(lifecycle_core::spec::SOURCE_FILE_FIELD)
            .is_none()
        {
            document.file.get_or_insert_with(|| name.to_owned());
        }
        let kind = document.detect_kind();
        Ok(Source::Document(Box::new(document.parse_as_kind(kind)?)))
    }
}

/// Accepts a state as the engine or Palette writes it, or a cluster that the Palette client has returned.
fn to_engine_state(value: &Value) -> Value {
    let value = value.pointer("/status/state").unwrap_or(value);
    let Some(text) = value.as_str() else {
        return value.clone();
    };
    // `status` capitalizes the engine's other states too.
    State::from_palette(text).map_or_else(
        || text.to_lowercase().into(),
        |state| serde_json::json!(state),
    )
}
