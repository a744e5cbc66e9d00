//! Previews and results for documents of any kind. Each is displayed and serialized like the value that it wraps.

use std::fmt;
use std::sync::LazyLock;

use lifecycle_core::Plan;
use serde::Serialize;

use crate::gateway::InstalledGateway;
use crate::pools::{AppliedPools, PoolsPreview, ReleasedPools};
use crate::{
    AppliedCluster, AppliedProfile, ClusterPreview, DeletedCluster, DeletedProfile, PlanView,
    Problem, ProfilePreview, SavedPlan,
};

macro_rules! define_wrapper_enum {
    ($(#[$doc:meta])* $name:ident { $($kind:ident: $description:literal,)* }) => {
        $(#[$doc])*
        #[derive(Clone, Debug, PartialEq, Serialize)]
        #[serde(untagged)]
        #[non_exhaustive]
        pub enum $name {
            $(#[doc = $description] $kind(Box<$kind>),)*
        }

        $(impl From<$kind> for $name {
            fn from(value: $kind) -> Self {
                Self::$kind(Box::new(value))
            }
        })*

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                match self { $(Self::$kind(value) => value.fmt(f),)* }
            }
        }

        impl $name {
            /// Returns the name of the cluster, gateway or machine pools.
            #[must_use]
            pub fn name(&self) -> &str {
                match self { $(Self::$kind(value) => &value.name,)* }
            }
        }
    };
}

define_wrapper_enum! {
    /// The changes that applying a document would make.
    AnyPreview {
        ClusterPreview: "The preview for a cluster or a gateway.",
        PoolsPreview: "The preview for machine pools.",
        ProfilePreview: "The preview for a cluster profile.",
    }
}

define_wrapper_enum! {
    /// The result of applying or deleting a document.
    AnyOutcome {
        AppliedCluster: "A cluster was applied.",
        AppliedPools: "Machine pools were applied.",
        InstalledGateway: "A gateway was applied.",
        DeletedCluster: "A cluster or a gateway was deleted.",
        ReleasedPools: "The machines of machine pools were released.",
        AppliedProfile: "A cluster profile was applied.",
        DeletedProfile: "A version of a cluster profile was deleted.",
    }
}

impl AnyPreview {
    /// Returns the plan as it is shown.
    #[doc(hidden)]
    #[must_use]
    pub fn view(&self, shows_all: bool) -> PlanView {
        match self {
            Self::ClusterPreview(preview) => preview.view(shows_all),
            Self::ProfilePreview(preview) => preview.view(shows_all),
            Self::PoolsPreview(preview) => preview.view(shows_all),
        }
    }

    /// Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one.
    #[must_use]
    pub fn to_markdown(&self) -> String {
        crate::plan::markdown::to_markdown(&[self.view(false)], &[])
    }

    /// Returns whether the document can be applied.
    #[must_use]
    pub fn feasible(&self) -> bool {
        match self {
            Self::ClusterPreview(preview) => preview.feasible,
            Self::ProfilePreview(preview) => preview.feasible,
            Self::PoolsPreview(preview) => preview.feasible,
        }
    }

    /// Returns whether `apply` has anything to do, including waiting for an earlier change.
    #[must_use]
    pub fn has_work(&self) -> bool {
        match self {
            Self::ClusterPreview(preview) => preview.has_work(),
            Self::ProfilePreview(preview) => preview.has_work(),
            Self::PoolsPreview(preview) => preview.has_work(),
        }
    }

    /// Returns whether the change replaces nodes or removes a pool, and still needs approval.
    #[must_use]
    pub fn needs_approval(&self) -> bool {
        matches!(self, Self::ClusterPreview(preview) if preview.needs_approval)
    }

    /// Returns the plan to save and approve, or `None` if the document cannot be applied.
    #[must_use]
    pub fn agreement(&self) -> Option<&SavedPlan> {
        match self {
            Self::ClusterPreview(preview) => preview.agreement.as_ref(),
            Self::ProfilePreview(preview) => preview.agreement.as_ref(),
            Self::PoolsPreview(preview) => preview.agreement.as_ref(),
        }
    }

    /// Returns the blockers and the warnings.
    pub(crate) fn problems(&self) -> impl Iterator<Item = &Problem> {
        match self {
            Self::ClusterPreview(preview) => preview.blockers.iter().chain(&preview.warnings),
            Self::ProfilePreview(preview) => preview.blockers.iter().chain(&preview.warnings),
            Self::PoolsPreview(preview) => preview.blockers.iter().chain(&preview.warnings),
        }
    }

    pub(crate) fn problems_mut(&mut self) -> (&mut Vec<Problem>, &mut Vec<Problem>) {
        match self {
            Self::ClusterPreview(preview) => (&mut preview.blockers, &mut preview.warnings),
            Self::ProfilePreview(preview) => (&mut preview.blockers, &mut preview.warnings),
            Self::PoolsPreview(preview) => (&mut preview.blockers, &mut preview.warnings),
        }
    }

    /// Returns the steps and risks of the change.
    #[must_use]
    pub fn plan(&self) -> &Plan {
        static NO_STEPS: LazyLock<Plan> = LazyLock::new(Plan::default);
        match self {
            Self::ClusterPreview(preview) => &preview.plan,
            Self::PoolsPreview(preview) => &preview.plan,
            Self::ProfilePreview(_) => &NO_STEPS,
        }
    }
}

impl AnyOutcome {
    /// Returns whether nothing remains that you must remove manually.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        !matches!(self, Self::DeletedCluster(deleted) if !deleted.leftovers.is_empty())
    }
}
