//! Saved plans: the JSON or YAML output of `plan`, or of `--dry-run` in other commands.

use std::fs::{self, Permissions};
use std::path::{Path, PathBuf};

use clap::Args;
use lifecycle_driver::SavedPlan;
use lifecycle_driver::document::read_tree;
use lifecycle_driver::stored_file::{self, Readers};
use sdk_transport::Error;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::help::APPROVAL_OPTIONS;
use crate::input::documents::read_file_or_stdin;

#[derive(Args, Debug, Default)]
pub(crate) struct PlanFileArgs {
    /// Run this saved plan without prompting; fail if more changes are needed
    #[arg(long, value_name = "FILE", help_heading = APPROVAL_OPTIONS)]
    plan: Option<PathBuf>,
}

impl PlanFileArgs {
    pub(crate) const fn has_plan_file(&self) -> bool {
        self.plan.is_some()
    }

    /// Reads one saved plan for each of `names`, in the same order. Returns `None` without `--plan`.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the file is not a plan for exactly these names.
    pub(crate) fn read_saved_plans(&self, names: &[&str]) -> Result<Option<Vec<SavedPlan>>, Error> {
        let Some(path) = &self.plan else {
            return Ok(None);
        };
        read_saved_plans(path, names).map(Some)
    }
}

pub(crate) fn text_is_saved_plan(text: &str) -> bool {
    let has_agreement = |plans: Value| {
        let first = plans.get(0).unwrap_or(&plans);
        first["agreement"].is_object()
    };
    text.contains("agreement") && read_tree(text).is_ok_and(|tree| has_agreement(tree.to_json()))
}

/// The file that `plan --out` writes.
pub(crate) struct PlanOutputFile {
    path: PathBuf,
    /// The permissions of the previous plan file.
    permissions: Option<Permissions>,
}

impl PlanOutputFile {
    /// Removes the previous plan, so that it cannot be applied if planning fails. A symbolic link to it stays.
    ///
    /// Fails if the file exists and is not a plan, because it may be the document.
    pub(crate) fn remove_previous_plan(path: &Path) -> Result<Self, Error> {
        let mut output = Self {
            path: path.to_owned(),
            permissions: None,
        };
        let previous = path.metadata().ok().filter(|previous| previous.len() > 0);
        let Some(previous) =
            previous.filter(|metadata| metadata.is_dir() || stored_file::is_regular(path))
        else {
            return Ok(output);
        };
        let (text, file) = read_file_or_stdin(path)?;
        if !text_is_saved_plan(&text) {
            let error =
                Error::invalid_input(format!("cannot overwrite {file}: it is not a saved plan"));
            return Err(error.with_hint("pass another file name to `--out`"));
        }
        let failed = |error| Error::invalid_input(format!("cannot replace {file}: {error}"));
        path.canonicalize()
            .and_then(fs::remove_file)
            .map_err(failed)?;
        output.permissions = Some(previous.permissions());
        Ok(output)
    }

    /// Writes the plans atomically.
    pub(crate) fn save(self, plans: &[impl Serialize]) -> Result<(), Error> {
        let file = self.path.display();
        let failed =
            |reason: String| Error::invalid_input(format!("cannot write {file}: {reason}"));
        let text = match plans {
            [plan] => serde_json::to_string_pretty(plan),
            plans => serde_json::to_string_pretty(plans),
        };
        let text = text.map_err(|error| failed(error.to_string()))? + "\n";
        let write = |readers| stored_file::replace(&self.path, text.as_bytes(), readers);
        let written = match self.permissions {
            Some(previous) => {
                write(Readers::Owner).and_then(|()| fs::set_permissions(&self.path, previous))
            }
            None => write(Readers::Usual),
        };
        written.map_err(|error| failed(error.to_string()))
    }
}

fn read_saved_plans(path: &Path, names: &[&str]) -> Result<Vec<SavedPlan>, Error> {
    let hint = format!(
        "save a new plan with `{}`, or with `--dry-run -o json` for `delete` and `service`",
        command!("plan", "FILE", "--out", "plan.json")
    );
    let (text, file) = read_file_or_stdin(path).map_err(|error| error.with_hint(&hint))?;
    let invalid_plan =
        |reason: String| Error::invalid_input(format!("{file}: {reason}")).with_hint(&hint);
    let tree = read_tree(&text).map_err(|error| error.in_file(&file))?;
    let plans = match tree.to_json() {
        Value::Array(plans) => plans,
        plan => vec![plan],
    };
    let mut agreements = Vec::new();
    for plan in plans {
        let name = plan["name"].as_str().unwrap_or("unknown").to_owned();
        if let Some(error) = plan["error"]["message"].as_str() {
            return Err(
                invalid_plan(format!("planning \"{name}\" failed")).with_evidence("cause", error)
            );
        }
        let blockers = plan["blockers"].as_array().into_iter().flatten();
        let mut blockers = blockers.filter_map(|blocker| blocker["message"].as_str());
        if let Some(reason) = blockers.next() {
            return Err(invalid_plan(format!("the plan for \"{name}\" is blocked"))
                .with_evidence("cause", reason));
        }
        let agreement = match &plan["agreement"] {
            Value::Null => return Err(invalid_plan("not a saved plan".to_owned())),
            agreement => SavedPlan::deserialize(agreement),
        };
        agreements
            .push(agreement.map_err(|error| invalid_plan(format!("not a saved plan: {error}")))?);
    }
    let planned: Vec<&str> = agreements
        .iter()
        .map(|agreement| &*agreement.name)
        .collect();
    if planned != names {
        let (planned, names) = (planned.join("\", \""), names.join("\", \""));
        return Err(invalid_plan(match &*names {
            "" => format!("the plan is for \"{planned}\", which does not exist"),
            _ if agreements.is_empty() => "the file contains no plan".to_owned(),
            names => format!("the plan is for \"{planned}\", not \"{names}\""),
        }));
    }
    Ok(agreements)
}
