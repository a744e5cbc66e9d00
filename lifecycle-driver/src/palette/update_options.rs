//! How an update is carried out.

use call_definitions::Setters;
use serde::{Deserialize, Serialize};

use crate::ApplyOptions;
use crate::plan::approval::ApprovalPolicy;

/// How an update is carried out.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, Setters)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct UpdateOptions {
    /// Whether to approve that nodes are replaced, if Palette asks. Otherwise the update waits until somebody does.
    pub approve_repave: bool,
    /// Whether to begin although the plan has a blocker, such as too few machines: Palette then waits until it is gone.
    pub despite_blockers: bool,
    /// What to do where nobody has approved that nodes are replaced.
    #[serde(skip)]
    pub(crate) unapproved: ApprovalPolicy,
}

impl From<&ApplyOptions> for UpdateOptions {
    fn from(options: &ApplyOptions) -> Self {
        Self {
            approve_repave: options.approve_repave,
            despite_blockers: options.despite_blockers,
            unapproved: match options.wait_for_approval {
                true => ApprovalPolicy::WaitForPalette,
                false => ApprovalPolicy::Fail,
            },
        }
    }
}
