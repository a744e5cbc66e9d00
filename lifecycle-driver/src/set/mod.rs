//! Sets of documents: one plan, one verdict and one run for a whole directory.
//!
//! | Module | Job |
//! |---|---|
//! | `documents`, `reader`, `other_files` | The documents, in the order in which they are applied |
//! | `planner` | Checks and previews each document against what the earlier ones leave |
//! | `verdict`, `run`, `deletion` | The verdict before the first write, and the operations that follow it |
//! | `offline` | The change between two sets, without any server |
//! | `options`, `saved_plans`, `results` | The arguments and results of the public methods |
//! | `calls`, `drivers` | The public methods, for a set with one driver |

mod calls;
mod deletion;
mod documents;
mod drivers;
mod followed_profiles;
mod offline;
mod options;
mod other_files;
pub(crate) mod plan_file;
mod planner;
mod reader;
mod results;
mod run;
mod saved_plans;
mod verdict;

pub(crate) use self::calls::pool_driver_like;
pub use self::documents::DocumentSet;
pub(crate) use self::documents::identity;
pub(crate) use self::offline::preview_change;
pub use self::options::SetOptions;
pub use self::results::{
    DocumentCheck, DocumentOutcome, DocumentPreview, SetCheck, SetOutcome, SetPreview,
};
pub use self::saved_plans::SetPlan;
pub use self::verdict::NOT_STARTED;

/// The parts of the public methods, for a front end that prompts between them and has a driver for each document.
pub mod stepwise {
    pub use super::deletion::{
        DeletionTarget, is_missing, preview_deletions, refuse_blocked_deletions,
    };
    pub use super::offline::{Versions, pair_versions, preview_versions};
    pub use super::plan_file::PlanFile;
    pub use super::planner::{SetMember, check_members, preview_members};
    pub use super::reader::SetReader;
    pub use super::run::{SetRun, SetStep};
    pub use super::saved_plans::{ReviewedPlan, text_is_saved_plan};
}
