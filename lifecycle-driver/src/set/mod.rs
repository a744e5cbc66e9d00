//! Sets of documents: one plan, one verdict and one run for a whole directory.
//!
//! | Module | Job |
//! |---|---|
//! | `documents`, `files` | The documents, in the order in which they are applied |
//! | `planner`, `shortages`, `deletion` | Checks and previews each document against what the earlier ones leave |
//! | `planned_set`, `verdict` | The verdict before the first write |
//! | `footprints`, `shared_clusters`, `survey` | What each document uses, and what is free |
//! | `schedule` | Decides which documents may start |
//! | `run` | The runner of the SDKs and the CLI |
//! | `offline`, `offline_estimate`, `followed_profiles` | The change between two sets, without any server |
//! | `saved_plans`, `results` | The plans and results of the public methods |
//! | `calls`, `drivers`, `event_forwarder` | The public methods, for a set with one driver |

mod calls;
mod deletion;
mod documents;
mod drivers;
mod event_forwarder;
mod files;
mod followed_profiles;
mod footprints;
mod offline;
mod offline_check;
mod offline_estimate;
pub(crate) mod plan_file;
mod planned_set;
mod planner;
mod results;
mod run;
pub(crate) mod saved_plans;
mod schedule;
mod shared_clusters;
mod shortages;
mod survey;
mod verdict;

pub(crate) use self::calls::pool_driver_like;
pub use self::documents::DocumentSet;
pub(crate) use self::documents::identity;
pub use self::files::ReadOptions;
pub(crate) use self::files::names_relative_file;
pub(crate) use self::offline::preview_change;
pub use self::results::{
    DocumentCheck, DocumentOutcome, DocumentPreview, SetCheck, SetOutcome, SetPreview,
};
pub use self::saved_plans::SetPlan;
pub use self::verdict::NOT_STARTED;

/// The parts of the public methods, for a front end that prompts between them and has a driver for each document.
pub mod stepwise {
    pub use super::deletion::{DeletionTarget, is_missing, preview_deletions};
    pub use super::files::{ReadNote, SetReader};
    pub use super::offline::{Versions, pair_versions, preview_versions};
    pub use super::offline_check::check_offline;
    pub use super::offline_estimate::estimate_offline;
    pub use super::plan_file::PlanFile;
    pub use super::planned_set::{PlannedSet, plan_members};
    pub use super::planner::{SetMember, check_members};
    pub use super::run::{
        ApplyApproval, ApplyReviewer, ApplyRun, DeletionApproval, DeletionReviewer, DeletionRun,
        RunObserver, RunState,
    };
    pub use super::saved_plans::{ReviewedPlan, text_is_saved_plan};
    pub use super::schedule::{RunEstimate, ScheduleOptions};
    pub use super::verdict::has_succeeded;
}
