//! Saved plans: the JSON or YAML output of `plan`, or of `--dry-run` in other commands.

use std::path::PathBuf;
use std::sync::OnceLock;

use clap::Args;
use lifecycle_driver::stepwise::PlanFile;
use lifecycle_driver::{SavedPlan, SetPlan};
use sdk_transport::Error;

use crate::help::APPROVAL_OPTIONS;
use crate::input::documents::read_file_or_stdin;

#[derive(Args, Debug, Default)]
pub(crate) struct PlanFileArgs {
    /// Run this saved plan without prompting; fail if more changes are needed
    #[arg(long, value_name = "FILE", help_heading = APPROVAL_OPTIONS)]
    plan: Option<PathBuf>,
    /// Standard input can be read only once.
    #[arg(skip)]
    parsed: OnceLock<Result<SetPlan, Error>>,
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
    pub(crate) fn read<T>(
        &self,
        select: impl FnOnce(&SetPlan) -> Result<T, Error>,
    ) -> Result<Option<T>, Error> {
        let Some(path) = &self.plan else {
            return Ok(None);
        };
        let hint = format!(
            "save a new plan with `{}`, or with `--out` in `delete` and `service`",
            command!("plan", "FILE", "--out", "plan.json")
        );
        let read =
            || read_file_or_stdin(path).and_then(|(text, file)| SetPlan::parse(&text, &file));
        let plans = self
            .parsed
            .get_or_init(read)
            .as_ref()
            .map_err(Error::clone)
            .and_then(select);
        plans.map(Some).map_err(|error| error.with_hint(hint))
    }
}

/// The option with which `delete` and `service` save their plan.
#[derive(Args, Debug, Default)]
pub(crate) struct PlanOutputArgs {
    /// Save the plan to FILE for --plan, and change nothing; implies --dry-run
    #[arg(long, value_name = "FILE", conflicts_with = "plan", help_heading = APPROVAL_OPTIONS)]
    out: Option<PathBuf>,
}

impl PlanOutputArgs {
    /// Removes the previous plan from the file. Returns `None` without `--out`.
    pub(crate) fn prepare(&self) -> Result<Option<PlanFile>, Error> {
        self.out
            .as_deref()
            .map(PlanFile::remove_previous_plan)
            .transpose()
    }
}
