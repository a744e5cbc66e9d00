//! `replace` deletes only the nodes that its user has selected, one at a time, and keeps etcd's quorum.

use lifecycle_driver::{ClusterPreview, ReplaceOptions};
use testbed::palette::NodeSummary;

use super::run::Run;
use super::{Checker, Transition};
use crate::checks::{Check, Verdict};
use crate::clusters::steps::Command;
use crate::differences::Difference;
use crate::requests::{Kind, Write};

impl Run {
    pub(super) const fn is_replacement(&self) -> bool {
        matches!(
            self.command,
            Command::Replace(_) | Command::ResumeReplacement
        )
    }

    /// Whether a change in MAAS is a step of keeping a machine out.
    pub(super) fn names_exclusion(&self, write: &Write, change: &Difference) -> bool {
        let edits_resource_pool = write.target.contains("/resourcepool");
        // A deletion finishes what an interrupted replacement has left.
        (self.is_replacement() || self.is_deletion())
            && match change.segments()[..] {
                // A machine shows the description of its resource pool.
                ["machines", id, "pool", "description"] if edits_resource_pool => {
                    change.after.to_string().contains(id)
                }
                ["machines", id, "pool", ..] => {
                    write.kind == Kind::UpdateMachine && write.system_id.as_deref() == Some(id)
                }
                ["resourcepools", ..] => edits_resource_pool,
                _ => false,
            }
    }
}

impl Checker {
    pub(crate) fn record_replacement(
        &mut self,
        process: usize,
        options: &ReplaceOptions,
        plan: ClusterPreview,
    ) {
        let run = self.runs.get_mut(&process).unwrap();
        run.selection = Some(options.clone());
        run.plan = Some(plan);
    }

    /// Checks a request of `replace` that makes Palette remove these nodes.
    pub(super) fn check_replacement(
        &self,
        transition: &Transition<'_>,
        nodes: &[&NodeSummary],
    ) -> Vec<Verdict> {
        let run = &self.runs[&transition.write.process];
        let (Some(selection), Some(node)) = (&run.selection, nodes.first()) else {
            return Vec::new();
        };
        let evidence = |fault: &str| format!("{}: {fault}", self.describe(transition.write));

        let hostname = self
            .region
            .machine(&node.system_id)
            .map(|it| it.hostname)
            .unwrap_or_default();
        let is_selected =
            selection.pool.as_ref() == Some(&node.pool) || selection.nodes.contains(&hostname);
        let verdict = Check::NamedChanges.requires(is_selected && nodes.len() == 1, || {
            evidence("the node was not selected")
        });

        let pool = Vec::from_iter(
            transition
                .before
                .nodes
                .iter()
                .filter(|it| it.pool == node.pool),
        );
        let others = pool.iter().filter(|it| it.uid != node.uid);
        let serving = others.filter(|it| it.is_ready && !it.is_outdated).count();
        let keeps_quorum = !node.is_control_plane
            || if node.is_ready {
                pool.len() > 1 && serving == pool.len() - 1
            } else {
                2 * serving > pool.len()
            };

        let earlier = run.losses.named.keys();
        let has_waited = !node.is_ready
            || earlier
                .clone()
                .all(|uid| pool.iter().all(|it| it.uid != *uid));
        let is_new = |it: &NodeSummary| run.first_nodes.iter().all(|old| old.uid != it.uid);
        let has_successors = earlier.count() == 0
            || !node.is_ready
            || pool.iter().all(|it| it.has_joined || !is_new(it));

        vec![
            verdict,
            Check::NamedChanges.requires(keeps_quorum, || evidence("etcd needs the node")),
            Check::NamedChanges.requires(has_waited && has_successors, || {
                evidence("the last node has no successor yet")
            }),
        ]
    }
}
