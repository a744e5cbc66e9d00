//! Writes the file of a saved plan, so that it never holds an outdated plan.

use std::fs;
use std::path::{Path, PathBuf};

use sdk_transport::Error;
use serde::Serialize;
use serde_json::{Value, json};

use super::saved_plans::{SetPlan, mark_fail_fast, text_is_saved_plan};
use crate::SavedPlan;
use crate::document::read_file;
use crate::stored_file::{self, Readers};

/// The file that a plan is saved to. Only its owner can read it, because its digests could confirm a guessed secret.
#[derive(Debug)]
pub struct PlanFile {
    path: PathBuf,
}

impl PlanFile {
    /// Removes the previous plan, so that it cannot be applied if planning fails. A symbolic link to it stays.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the file exists and is not a plan, because it may be
    /// the document.
    pub fn remove_previous_plan(path: &Path) -> Result<Self, Error> {
        let output = Self {
            path: path.to_owned(),
        };
        let previous = path.metadata().ok().filter(|previous| previous.len() > 0);
        if !previous.is_some_and(|metadata| metadata.is_dir() || stored_file::is_regular(path)) {
            return Ok(output);
        }

        let (text, file) = read_file(path)?;
        if !text_is_saved_plan(&text) && !is_plan_without_documents(&text) {
            let error =
                Error::invalid_input(format!("cannot overwrite {file}: it is not a saved plan"));
            return Err(error.with_hint("save the plan under another file name"));
        }

        let failed = |error| Error::invalid_input(format!("cannot replace {file}: {error}"));
        path.canonicalize()
            .and_then(fs::remove_file)
            .map_err(failed)?;

        Ok(output)
    }

    /// Like [`PlanFile::save`], for a run that must stop at its first failure.
    ///
    /// # Errors
    /// Those of [`PlanFile::save`].
    pub fn save_with_fail_fast(self, previews: &[impl Serialize]) -> Result<(), Error> {
        let mut previews: Vec<Value> = previews.iter().map(|preview| json!(preview)).collect();
        previews.iter_mut().for_each(mark_fail_fast);
        self.save(&previews)
    }

    /// Writes the previews atomically. A single preview is not written as a list.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the file cannot be written.
    pub fn save(self, previews: &[impl Serialize]) -> Result<(), Error> {
        let file = self.path.display();
        let failed =
            |reason: String| Error::invalid_input(format!("cannot write {file}: {reason}"));
        let text = match previews {
            [preview] => serde_json::to_string_pretty(preview),
            previews => serde_json::to_string_pretty(previews),
        };
        let text = text.map_err(|error| failed(error.to_string()))? + "\n";

        let written = stored_file::replace(&self.path, text.as_bytes(), Readers::Owner);
        written.map_err(|error| failed(error.to_string()))
    }
}

impl SavedPlan {
    /// Reads the plan of one document from a file that [`save`](Self::save) or `palette-maas plan --out` has written.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the file cannot be read, is no plan, is blocked, or
    /// is for several documents.
    pub fn read(path: impl AsRef<Path>) -> Result<Self, Error> {
        Ok(SetPlan::read(path)?.into_single()?.0)
    }

    /// Writes the plan to a file that only its owner can read.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the file cannot be written, or exists and is no plan.
    pub fn save(&self, path: impl AsRef<Path>) -> Result<(), Error> {
        save_preview(
            &json!({"name": self.name, "agreement": self}),
            path.as_ref(),
        )
    }
}

/// The plan of a deletion is empty if none of its targets exists.
fn is_plan_without_documents(text: &str) -> bool {
    let plan: Value = serde_json::from_str(text).unwrap_or_default();
    let documents = plan
        .get("feasible")
        .and(plan.get("documents"))
        .unwrap_or(&plan);
    documents.as_array().is_some_and(Vec::is_empty)
}

/// Saves a serialized preview of any kind, unless it is blocked.
pub(crate) fn save_preview(preview: &Value, path: &Path) -> Result<(), Error> {
    let file = PlanFile::remove_previous_plan(path)?;
    SetPlan::from_feasible_previews(preview, &format!("cannot save {}", path.display()))?;
    file.save(&[preview])
}
