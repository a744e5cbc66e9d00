//! Promise 7: settings and overrides that no operation named are unchanged.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::change::{Change, Kind};
use super::run::Run;
use super::{Checker, Finding, GAP_MS};
use crate::pools::document::{Document, Pool};
use crate::pools::hosts::{Host, Hosts};
use crate::pools::other_people::{OUT_OF_SERVICE, has_taint};
use crate::pools::steps::{Command, OtherAction};

/// The name of the tag, annotation, label and taint that other people add.
pub(crate) const OWN_KEY: &str = "storage-team";
pub(crate) const OWN_TEXT: &str = "rack-12";
/// The only pool that `scale` is called for.
const SCALED_POOL: &str = "web";

#[derive(Default)]
pub(super) struct Settings {
    /// When people cordoned each Node, by its UID.
    cordons: BTreeMap<String, i64>,
    /// The UIDs of the Nodes that people have tainted as out of service.
    taints: BTreeSet<String>,
    /// The machines that people have customized, by system ID.
    customized: BTreeSet<String>,
    /// The UIDs of their Nodes, each with the machine and its installation.
    customized_nodes: BTreeMap<String, (String, u32)>,
    /// Every size that `scale` has been called with.
    requested_sizes: BTreeSet<u64>,
    /// The size that the last `scale` has set, unless something may have cancelled it.
    scaled_size: Option<u64>,
    /// The size and bounds in the document that was last applied, unless another one may have been since.
    applied_size: Option<(u64, Option<(u64, u64)>)>,
    pub(super) paused_since_ms: Option<i64>,
    pub(super) may_be_paused: bool,
    /// When the last command that removes a pause ended.
    pub(super) unpaused_ms: i64,
}

fn uid(node: &Value) -> String {
    node["metadata"]["uid"].as_str().unwrap().to_owned()
}

impl Settings {
    /// Returns the sizes that a process may be using for a pool.
    pub(super) fn possible_sizes(&self, pool: Pool<'_>) -> BTreeSet<u64> {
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

    /// Returns the sizes that a pool may have at the end.
    pub(super) fn expected_sizes(&self, pool: Pool<'_>) -> BTreeSet<u64> {
        match self
            .scaled_size
            .zip(pool.bounds())
            .filter(|_| pool.name() == SCALED_POOL)
        {
            Some((size, (min, max))) => BTreeSet::from([size.clamp(min, max)]),
            None => self.possible_sizes(pool),
        }
    }

    pub(super) fn was_node_customized(&self, host: &Host) -> bool {
        self.customized_nodes
            .values()
            .any(|(id, installation)| id == host.id() && *installation == host.installation)
    }

    pub(super) fn record_edit(&mut self, before: &Document, after: &Document) {
        let sizes = |document: &Document| {
            document
                .pool(SCALED_POOL)
                .map(|it| (it.size(), it.bounds()))
        };
        if sizes(before) != sizes(after) {
            (self.scaled_size, self.applied_size) = (None, None);
        }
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
                self.scaled_size = Some(size.into());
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

    pub(super) fn record_other_action(
        &mut self,
        action: OtherAction,
        host: Option<&Host>,
        hosts: &Hosts,
        now_ms: i64,
    ) {
        let node = host.and_then(|it| hosts.node(it)).map(uid);
        match (action, host, node) {
            (OtherAction::Cordon(_), _, Some(node)) => drop(self.cordons.insert(node, now_ms)),
            (OtherAction::TaintOutOfService(_), _, Some(node)) => drop(self.taints.insert(node)),
            (OtherAction::Uncordon(_), _, Some(node)) => {
                self.cordons.remove(&node);
                self.taints.remove(&node);
            }
            (OtherAction::Customize(_), Some(host), node) => {
                self.customized.insert(host.id().to_owned());
                self.customized_nodes
                    .extend(node.map(|it| (it, (host.id().to_owned(), host.installation))));
            }
            // The machine leaves its pool, and its Node is deleted.
            (OtherAction::MarkBroken(_), _, Some(node)) => {
                drop(self.customized_nodes.remove(&node));
            }
            // It may be the only record of a pause or a size.
            (OtherAction::DeleteTag(_), ..) => {
                (self.paused_since_ms, self.scaled_size) = (None, None);
            }
            _ => {}
        }
    }

    /// Checks a machine and its Node after a write.
    pub(super) fn check_change(
        &mut self,
        change: &Change,
        before: &Host,
        hosts: &Hosts,
    ) -> Option<Finding> {
        let host = hosts.get(before.id());
        let lost = |what: &str| {
            format!(
                "#{} changed {what} of {} with {:?}",
                change.process,
                host.name(),
                change.kind
            )
        };
        let place = |it: &Host| {
            (
                it.machine.hostname.clone(),
                it.machine.zone.clone(),
                it.machine.pool.clone(),
            )
        };
        let has_annotation = |it: &Host| it.machine.annotations.contains_key(OWN_KEY);
        let has_tag = host.machine.tags.iter().any(|it| it == OWN_KEY);
        if place(host) != place(before) || self.customized.contains(host.id()) && !has_tag {
            return Some((
                "people's settings in MAAS stay",
                lost("the name, zone, resource pool or tags"),
            ));
        }
        if has_annotation(before) && !has_annotation(host) && !change.kind.takes_down() {
            return Some(("people's settings in MAAS stay", lost("an annotation")));
        }
        let node = hosts.node(host)?;
        let uid = uid(node);
        if change.kind == Kind::Cordon
            && self
                .cordons
                .get(&uid)
                .is_some_and(|at_ms| change.sent_ms - at_ms < GAP_MS)
        {
            // Both have cordoned the Node at the same moment.
            self.cordons.remove(&uid);
        }
        if self.cordons.contains_key(&uid) && node["spec"]["unschedulable"] != true {
            return Some(("people's cordons stay", lost("the cordon")));
        }
        let is_customized =
            node["metadata"]["labels"][OWN_KEY].is_string() && has_taint(node, OWN_KEY);
        let has_lost_any = self.customized_nodes.contains_key(&uid) && !is_customized
            || self.taints.contains(&uid) && !has_taint(node, OUT_OF_SERVICE);
        has_lost_any.then(|| ("people's labels and taints stay", lost("a label or taint")))
    }
}

impl Checker {
    pub(crate) fn check_description(&self, system_id: &str, description: &str) {
        if self.settings.customized.contains(system_id) && !description.contains(OWN_TEXT) {
            self.trace.violate(
                "people's settings in MAAS stay",
                format_args!("the description is {description:?}"),
            );
        }
    }
}
