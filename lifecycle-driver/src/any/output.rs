//! What calls for documents of any kind answer. Each value prints, and becomes JSON, as the one that it holds.

use std::fmt;

use lifecycle_core::Plan;
use serde::Serialize;

use crate::gateway::InstalledGateway;
use crate::pools::{AppliedPools, PoolsPreview, ReleasedPools};
use crate::{Agreement, AppliedCluster, ClusterPreview, DeletedCluster};

macro_rules! one_of {
    ($(#[$doc:meta])* $name:ident { $($kind:ident: $about:literal,)* }) => {
        $(#[$doc])*
        #[derive(Clone, Debug, PartialEq, Serialize)]
        #[serde(untagged)]
        #[non_exhaustive]
        pub enum $name {
            $(#[doc = $about] $kind(Box<$kind>),)*
        }

        $(impl From<$kind> for $name {
            fn from(answer: $kind) -> Self {
                Self::$kind(Box::new(answer))
            }
        })*

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                match self { $(Self::$kind(answer) => answer.fmt(f),)* }
            }
        }

        impl $name {
            /// The name of what the document describes.
            #[must_use]
            pub fn name(&self) -> &str {
                match self { $(Self::$kind(answer) => &answer.name,)* }
            }
        }
    };
}

one_of! {
    /// What applying a document would do.
    AnyPreview {
        ClusterPreview: "With a cluster.",
        PoolsPreview: "With pools of machines.",
    }
}

one_of! {
    /// What an operation has done.
    AnyOutcome {
        AppliedCluster: "A cluster is as described.",
        AppliedPools: "Pools of machines are as described.",
        InstalledGateway: "A gateway is as described.",
        DeletedCluster: "A cluster or a gateway is deleted.",
        ReleasedPools: "The machines of pools were given back.",
    }
}

impl AnyPreview {
    /// Whether it can be carried out.
    #[must_use]
    pub fn feasible(&self) -> bool {
        match self {
            Self::ClusterPreview(preview) => preview.feasible,
            Self::PoolsPreview(preview) => preview.feasible,
        }
    }

    /// Whether anything is left to do, also if it is only waited for.
    #[must_use]
    pub fn has_work(&self) -> bool {
        match self {
            Self::ClusterPreview(preview) => preview.has_work(),
            Self::PoolsPreview(preview) => !preview.steps.is_empty(),
        }
    }

    /// Whether nodes are replaced that nobody has approved yet.
    #[must_use]
    pub fn needs_approval(&self) -> bool {
        matches!(self, Self::ClusterPreview(preview) if preview.needs_approval)
    }

    /// What may be taken and lost, to agree to; absent if it cannot be carried out.
    #[must_use]
    pub fn agreement(&self) -> Option<&Agreement> {
        match self {
            Self::ClusterPreview(preview) => preview.agreement.as_ref(),
            Self::PoolsPreview(preview) => preview.agreement.as_ref(),
        }
    }

    /// Step by step, with its risks.
    #[must_use]
    pub fn plan(&self) -> &Plan {
        match self {
            Self::ClusterPreview(preview) => &preview.plan,
            Self::PoolsPreview(preview) => &preview.plan,
        }
    }
}

impl AnyOutcome {
    /// Whether nothing is left over that has to be removed by hand.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        !matches!(self, Self::DeletedCluster(deleted) if !deleted.leftovers.is_empty())
    }
}
