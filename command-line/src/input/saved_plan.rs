//! Saved plans: the JSON or YAML output of `plan`, or of `--dry-run` in other commands.

use std::fs::{self, Permissions};
use std::path::{Path, PathBuf};

use clap::Args;
use lifecycle_driver::stepwise::text_is_saved_plan;
use lifecycle_driver::stored_file::{self, Readers};
use lifecycle_driver::{SavedPlan, SetPlan};
use sdk_transport::Error;
use serde::Serialize;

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
        self.read(|plan| plan.for_names(names))
    }

    /// Reads the file, and selects plans from it. Returns `None` without `--plan`.
    pub(crate) fn read(
        &self,
        select: impl FnOnce(&SetPlan) -> Result<Vec<SavedPlan>, Error>,
    ) -> Result<Option<Vec<SavedPlan>>, Error> {
        let Some(path) = &self.plan else {
            return Ok(None);
        };
        let hint = format!(
            "save a new plan with `{}`, or with `--dry-run -o json` for `delete` and `service`",
            command!("plan", "FILE", "--out", "plan.json")
        );
        let plans = read_file_or_stdin(path)
            .and_then(|(text, file)| select(&SetPlan::parse(&text, &file)?));
        plans.map(Some).map_err(|error| error.with_hint(hint))
    }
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
