//! Promise 7 for the settings that outlive a request: cordons, labels, a pause, and the size that `scale` set.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::run::Run;
use super::{Attempt, Checker, POLL_MS};
use crate::checks::{Check, Verdict};
use crate::exemptions::Exemption;
use crate::pools::document::{Document, Pool, pool_tag};
use crate::pools::host::Host;
use crate::pools::hosts::Hosts;
use crate::pools::other_people::AUTOSCALER;
use crate::pools::steps::{Command, OtherAction};
use crate::region_state::OWN_KEY;
use crate::requests::{Kind, Write};

/// The only pool that `scale` is called for.
const SCALED_POOL: &str = "web";

#[derive(Default)]
pub(super) struct Settings {
    /// The UIDs of the Nodes that people have cordoned.
    cordons: BTreeSet<String>,
    /// Those that they have tainted as out of service.
    tainted: BTreeSet<String>,
    /// Those that have their annotation for the autoscaler.
    annotated: BTreeSet<String>,
    /// The machines that people have customized, by system ID.
    customized: BTreeSet<String>,
    /// The pool and the installation of each reserved machine that we have released with their annotation.
    released_with_annotation: BTreeMap<String, (String, u32)>,
    /// Every size that `scale` has been called with.
    requested_sizes: BTreeSet<u64>,
    /// The size that the last `scale` has set and its time, unless something may have cancelled it.
    scaled_size: Option<(u64, i64)>,
    /// The size and bounds in the document that was last applied, unless another one may have been since.
    applied_size: Option<(u64, Option<(u64, u64)>)>,
    pub(super) paused_since_ms: Option<i64>,
    pub(super) may_be_paused: bool,
    /// The tags that people have deleted, and no command has created again.
    pub(super) deleted_tags: BTreeSet<String>,
    /// When the last command that removes a pause ended.
    pub(super) unpaused_ms: i64,
}

pub(super) fn uid(node: &Value) -> String {
    node["metadata"]["uid"].as_str().unwrap().to_owned()
}

impl Settings {
    /// Returns the sizes that a process may be using for a pool at this time.
    pub(super) fn possible_sizes(&self, pool: Pool<'_>, now_ms: i64) -> BTreeSet<u64> {
        let is_seen = self
            .scaled_size
            .is_some_and(|(_, at_ms)| now_ms - at_ms > POLL_MS);
        if let Some(size) = self.scaled_size(pool).filter(|_| is_seen) {
            return BTreeSet::from([size]);
        }

        let Some((min, max)) = pool.bounds() else {
            return BTreeSet::from([pool.size()]);
        };
        let requested = self
            .requested_sizes
            .iter()
            .copied()
            .filter(|_| pool.name() == SCALED_POOL);
        requested
            .chain([pool.size()])
            .map(|size| size.clamp(min, max))
            .collect()
    }

    /// Returns the size that `scale` has set for a pool, if it must still hold.
    pub(super) fn scaled_size(&self, pool: Pool<'_>) -> Option<u64> {
        let is_scaled =
            pool.name() == SCALED_POOL && self.applied_size == Some((pool.size(), pool.bounds()));
        let ((size, _), (min, max)) = self.scaled_size.zip(pool.bounds())?;
        is_scaled.then(|| size.clamp(min, max))
    }

    pub(super) fn autoscaler_annotation(&self, node: &Value) -> Value {
        self.annotated
            .contains(&uid(node))
            .then_some("false")
            .into()
    }

    /// The annotation that a new Node gets back is the user's, so a later restart must restore it too.
    pub(super) fn record_restored_annotation(&mut self, before: &Value, after: &Value) {
        let value = |node: &Value| node["metadata"]["annotations"][AUTOSCALER].clone();
        if value(before).is_null() && value(after) == "false" {
            self.annotated.insert(uid(after));
        }
    }

    pub(super) fn was_customized(&self, host: &Host) -> bool {
        self.customized.contains(host.id())
    }

    pub(super) fn record_release(&mut self, run: &Run, before: &Host) {
        let Some(pool) = before.pool() else { return };
        let may_return = before.machine.tags.contains(&pool_tag(pool))
            && !before.has_annotation("removed")
            && !run.is_deletion();
        if may_return && before.machine.annotations.contains_key(OWN_KEY) {
            let released = (pool.to_owned(), before.installation);
            self.released_with_annotation
                .insert(before.id().to_owned(), released);
        }
    }

    /// An edit of `size` overrides the scaled size. An edit of the bounds does so only if they exclude it.
    pub(super) fn record_edit(&mut self, before: &Document, after: &Document) {
        let [before, after] =
            [before, after].map(|it| it.pool(SCALED_POOL).map(|it| (it.size(), it.bounds())));
        if before == after {
            return;
        }

        let survives = |(scaled, _): &(u64, i64)| match (before, after) {
            (Some((old, _)), Some((new, Some((min, max))))) => {
                old == new && (min..=max).contains(scaled)
            }
            _ => false,
        };
        self.scaled_size = self.scaled_size.filter(survives);
        self.applied_size = self.scaled_size.and(after);
    }

    pub(super) fn record_start(&mut self, run: &Run) {
        match run.command {
            Command::Scale(size) => {
                self.requested_sizes.insert(size.into());
                self.scaled_size = None;
            }
            Command::Pause => self.may_be_paused = true,
            Command::Resume => self.paused_since_ms = None,
            Command::Delete | Command::DeleteByName => {
                (self.scaled_size, self.paused_since_ms) = (None, None);
            }
            // Its document may have another size.
            _ if run.saved_plan.is_some() => (self.scaled_size, self.applied_size) = (None, None),
            _ => {}
        }
    }

    pub(super) fn record_success<'r>(
        &mut self,
        run: &Run,
        mut others: impl Iterator<Item = &'r Run>,
        now_ms: i64,
    ) {
        let is_alone = !run.disturbances.contains(&super::run::Disturbance::Command);
        match run.command {
            Command::Pause
                if run.started_ms >= self.unpaused_ms
                    && !others.any(|it| it.is_deletion() || it.command == Command::Resume) =>
            {
                self.paused_since_ms.get_or_insert(now_ms);
            }
            Command::Resume if is_alone => self.may_be_paused = false,
            // `scale` overrides the size that was last applied.
            Command::Scale(size)
                if is_alone
                    && self.applied_size
                        == run
                            .document
                            .pool(SCALED_POOL)
                            .map(|it| (it.size(), it.bounds())) =>
            {
                self.scaled_size = Some((size.into(), now_ms));
            }
            _ if run.is_apply() && is_alone => {
                self.applied_size = run
                    .document
                    .pool(SCALED_POOL)
                    .map(|it| (it.size(), it.bounds()));
            }
            _ => {}
        }
    }

    pub(super) fn record_other_action(&mut self, action: OtherAction, host: &Host, hosts: &Hosts) {
        match (action, hosts.node(host).map(uid)) {
            (OtherAction::Cordon(_), Some(node)) => drop(self.cordons.insert(node)),
            (OtherAction::TaintOutOfService(_), Some(node)) => drop(self.tainted.insert(node)),
            (OtherAction::Uncordon(_), Some(node)) => {
                self.cordons.remove(&node);
                self.tainted.remove(&node);
            }
            (OtherAction::Customize(_), _) => {
                self.customized.insert(host.id().to_owned());
                let annotated = hosts
                    .node(host)
                    .filter(|it| it["metadata"]["annotations"][AUTOSCALER] == "false");
                self.annotated.extend(annotated.map(uid));
            }
            (OtherAction::Label(_) | OtherAction::Taint(_), _) => {
                self.customized.insert(host.id().to_owned());
            }
            _ => {}
        }
    }
}

impl Checker {
    /// Whether a person has put the machine into maintenance, or has cordoned or tainted its Node.
    pub(super) fn is_held_by_a_person(&self, host: &Host) -> bool {
        let is_held = |node: String| {
            self.settings.cordons.contains(&node) || self.settings.tainted.contains(&node)
        };
        host.is_in_maintenance() || self.hosts.node(host).map(uid).is_some_and(is_held)
    }

    /// The members have a copy of the pause and the size, until the last of them leaves.
    pub(super) fn forget_unrecorded_settings(&mut self) {
        // A run carries them over a redeployment.
        if self.runs.values().any(Run::is_apply) {
            return;
        }
        let is_deleted = |prefix: &str| {
            self.settings
                .deleted_tags
                .iter()
                .any(|it| it.starts_with(prefix))
        };
        let (lacks_pause_tag, lacks_size_tag) = (
            is_deleted("palette-maas-paused"),
            is_deleted("palette-maas-sizes"),
        );
        let has_copy = |key: &str| {
            let mut members = self.hosts.members();
            members
                .any(|it| it.has_annotation(key) && it.is_in_use() && !it.has_annotation("leaving"))
        };
        let exempt = |check: Check| {
            self.trace
                .record(check.holds().unless(true, Exemption::DeletedRecord));
        };

        if lacks_pause_tag && !has_copy("paused") && self.settings.paused_since_ms.take().is_some()
        {
            exempt(Check::Pause);
        }
        if lacks_size_tag && !has_copy("sizes") && self.settings.scaled_size.take().is_some() {
            exempt(Check::ScaledSize);
        }
    }

    /// If a person and a command cordon a Node at the same moment, the cordon is the command's.
    pub(super) fn record_cordon(&mut self, write: &Write, host: &Host) {
        let is_simultaneous = write.kind == Kind::Cordon && self.is_node_unseen(write, host);
        if let Some(node) = self.hosts.node(host).filter(|_| is_simultaneous)
            && self.settings.cordons.remove(&uid(node))
        {
            self.trace.record(
                Check::UsersCordons
                    .holds()
                    .unless(true, Exemption::ChangeBeforeRequest),
            );
        }
    }

    /// A machine that returns to its pool has its annotation back before it is deployed, whichever run released it.
    pub(super) fn check_annotation_returns(&self, attempt: &Attempt<'_>) -> Option<Verdict> {
        let Attempt { write, host, .. } = attempt;
        let (pool, installation) = self.settings.released_with_annotation.get(host.id())?;
        let returns = write.kind == Kind::Deploy
            && host.pool() == Some(pool)
            && host.installation == *installation
            && !host.has_annotation("new")
            && host.machine.tags.contains(&pool_tag(pool));
        returns.then(|| {
            Check::LabelsReturn.requires(host.machine.annotations.contains_key(OWN_KEY), || {
                attempt.describe()
            })
        })
    }

    pub(super) fn check_only_named_machine_is_serviced(attempt: &Attempt<'_>) -> Option<Verdict> {
        let Attempt {
            write, host, run, ..
        } = attempt;
        let is_restart = matches!(run.command, Command::Service(_)) && write.kind.takes_down();
        let target = run.target.as_deref().filter(|_| is_restart)?;
        Some(Check::NamedChanges.requires(host.id() == target, || attempt.describe()))
    }

    pub(super) fn check_cordon_stays(&self, attempt: &Attempt<'_>) -> Option<Verdict> {
        let Attempt { write, host, .. } = attempt;
        let node = self.hosts.node(host).filter(|_| write.object.is_some())?;
        self.settings.cordons.contains(&uid(node)).then(|| {
            Check::UsersCordons
                .requires(write.kind != Kind::Uncordon, || attempt.describe())
                .unless(
                    self.is_node_unseen(write, host),
                    Exemption::ChangeBeforeRequest,
                )
        })
    }
}
