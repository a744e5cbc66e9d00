//! A cluster that exists, beside what a document wants of it.

use std::collections::BTreeMap;

use lifecycle_core::spec::ClusterProfile as ProfileDocument;
use lifecycle_core::{ClusterSpec, Severity, World};
use palette_client::ClusterProfile;

use super::changes::Changes;
use super::clusters::Present;
use super::facts::BackupLocation;
use super::part::details::Details;
use crate::Problem;
use crate::status::{Look, count};

/// A cluster that exists, beside what a document wants of it.
pub(crate) struct PlannedUpdate {
    pub(crate) world: World,
    pub(crate) present: Present,
    pub(crate) target: ClusterSpec,
    pub(crate) profile: Option<ClusterProfile>,
    /// What the document says of the profile, with its address ranges.
    pub(super) wanted: Option<ProfileDocument>,
    pub(crate) details: Details,
    /// Where backups can go.
    pub(crate) locations: Vec<BackupLocation>,
    pub(crate) changes: Changes,
    pub(crate) look: Look,
    /// The warning that Palette would give machines in maintenance back.
    pub(crate) would_go: Option<Problem>,
    /// Least and most nodes by pool.
    pub(crate) autoscaled: BTreeMap<String, (u32, u32)>,
}

impl PlannedUpdate {
    pub(crate) fn uid(&self) -> &str {
        &self.present.uid
    }

    /// How many of its nodes have a machine.
    pub(crate) fn in_use(&self) -> u32 {
        count(self.look.nodes.iter().filter(|node| !node.name.is_empty()))
    }

    /// Whether Palette is still creating it.
    pub(crate) fn is_being_created(&self) -> bool {
        let states = ["Pending", "Provisioning", "Importing"];
        states.iter().any(|state| self.look.is(state))
    }

    /// Why [`Driver::apply`](crate::Driver::apply) does not begin: somebody works on a machine that Palette would give back. What was begun Palette finishes, whoever waits for it.
    pub(crate) fn keeps_from_applying(&self) -> Option<Problem> {
        let problem = self.would_go.clone().filter(|_| !self.is_begun())?;
        Some(Problem {
            severity: Severity::Error,
            ..problem
        })
    }
}
