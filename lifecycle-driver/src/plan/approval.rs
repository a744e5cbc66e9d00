//! Approval of node replacement. Performs no I/O.
//!
//! The driver keeps no state between calls, so an approved operation annotates the cluster before it changes anything.
//! A resumed operation finds the annotation and needs no second approval for the remaining nodes. The annotation is
//! removed when the cluster is up to date. An interrupted run leaves it behind, so it also says when the approval ends.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use lifecycle_core::{ClusterSpec, Millis};
use sdk_transport::{Error, Message, Suggestion, message, write_escaped};
use serde_json::json;

use super::format_count;
use super::settings::REMOVED;
use super::text::format_names;
use crate::{APPROVAL_NEEDED, ObservedNode, Problem};
use lifecycle_core::spec::fingerprint;

/// Separates the revision of a pool from the hash of its labels and taints.
const SETTINGS_SEPARATOR: char = '+';

/// Precedes the creation time of the newest node that an approval covers.
const END_PREFIX: char = '@';
/// Takes the place of that time while the change has yet to replace nodes that do not exist.
const OPEN_END: &str = "open";

/// Returns whether every node that a stored approval covers is gone, or `None` if the approval does not say.
pub(crate) fn has_approval_ended(annotation: &str, nodes: &[ObservedNode]) -> Option<bool> {
    let parts = annotation.split(' ');
    let end = parts
        .clone()
        .find_map(|part| part.strip_prefix(END_PREFIX))?;
    let Ok(newest_ms) = end.parse::<Millis>() else {
        return Some(false);
    };

    let pools: Vec<&str> = parts
        .filter_map(|part| Some(part.split_once('=')?.0))
        .collect();
    let is_covered = |node: &ObservedNode| {
        pools.contains(&&*node.pool) && node.created_ms.is_none_or(|ms| ms <= newest_ms)
    };
    Some(!nodes.iter().any(is_covered))
}

/// Returns an open approval with `newest_ms` as its end, and otherwise `None`.
///
/// It stays open while one of its pools is `waiting` for its turn, because that pool may still get new nodes.
pub(crate) fn limit_approval(
    annotation: &str,
    newest_ms: Millis,
    waiting: &BTreeSet<String>,
) -> Option<String> {
    let targets = annotation
        .strip_suffix(OPEN_END)?
        .strip_suffix(END_PREFIX)?;
    let mut pools = targets.split(' ').filter_map(|part| part.split_once('='));
    let is_waiting = pools.any(|(pool, _)| waiting.contains(pool));
    (!is_waiting).then(|| format!("{targets}{END_PREFIX}{newest_ms}"))
}

/// Returns the creation time of the newest node, on the clock of its back end.
pub(crate) fn newest_node_ms(nodes: &[ObservedNode]) -> Option<Millis> {
    nodes.iter().filter_map(|node| node.created_ms).max()
}

/// The target revision of each pool whose nodes are replaced, by pool name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ReplacementTargets(BTreeMap<String, String>);

impl ReplacementTargets {
    /// `profile` identifies the cluster profile, if there is one.
    pub(crate) fn new(
        wanted: &ClusterSpec,
        profile: Option<&str>,
        loses_nodes: impl Fn(&str) -> bool,
    ) -> Self {
        let pools = wanted.pools().filter(|pool| loses_nodes(&pool.id));
        let revisions = pools.map(|pool| {
            let parts = [Some(&*pool.revision), profile];
            let parts: Vec<&str> = parts.into_iter().flatten().collect();
            (pool.id.clone(), parts.join("-"))
        });
        Self(revisions.collect())
    }

    /// Like [`Self::new`], for a back end that also replaces nodes to change their labels and taints.
    pub(crate) fn with_node_settings(
        wanted: &ClusterSpec,
        loses_nodes: impl Fn(&str) -> bool,
    ) -> Self {
        let pools = wanted.pools().filter(|pool| loses_nodes(&pool.id));
        let revisions = pools.map(|pool| {
            let settings = fingerprint(&pool.inplace_revision);
            (
                pool.id.clone(),
                format!("{}{SETTINGS_SEPARATOR}{settings}", pool.revision),
            )
        });
        Self(revisions.collect())
    }

    /// Adds the pools that are removed with their nodes.
    pub(crate) fn with_removals<'a>(mut self, pools: impl Iterator<Item = &'a str>) -> Self {
        self.0
            .extend(pools.map(|pool| (pool.to_owned(), REMOVED.to_owned())));
        self
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the stored approval. It ends once the pools have no node from `newest_ms` or earlier.
    pub(crate) fn to_annotation(&self, newest_ms: Option<Millis>) -> String {
        let end = newest_ms.map_or_else(|| OPEN_END.to_owned(), |ms| ms.to_string());
        format!("{self} {END_PREFIX}{end}")
    }

    pub(crate) fn is_approved_by(&self, annotation: Option<&str>) -> bool {
        let parts = annotation.unwrap_or_default().split(' ');
        let approved: BTreeMap<&str, &str> =
            parts.filter_map(|part| part.split_once('=')).collect();
        let is_approved = |(pool, revision): (&String, &String)| {
            // A stored approval can lack the hash of the labels and taints.
            let forms = [Some(&**revision), revision.split(SETTINGS_SEPARATOR).next()];
            approved
                .get(&**pool)
                .is_some_and(|value| forms.contains(&Some(*value)))
        };
        !self.is_empty() && self.0.iter().all(is_approved)
    }
}

/// The start of the annotation: `control-plane=0f3a9c21 workers=77b1e0d4`.
impl fmt::Display for ReplacementTargets {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let pools = self
            .0
            .iter()
            .map(|(pool, revision)| format!("{pool}={revision}"));
        write_escaped!(f, "{}", pools.collect::<Vec<_>>().join(" "))
    }
}

/// What an operation does about a replacement that is not approved.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ApprovalPolicy {
    /// Wait if Palette requires approval, and fail otherwise.
    WaitForPalette,
    Fail,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct ApprovalNeeds {
    pub(crate) replaces_nodes: bool,
    pub(crate) is_profile_change_only: bool,
    pub(crate) palette_requires_approval: bool,
}

impl ApprovalPolicy {
    pub(crate) const fn allows_change(self, needs: ApprovalNeeds) -> bool {
        match self {
            // Palette must hold the change for approval before it replaces the first node.
            Self::WaitForPalette => {
                !needs.replaces_nodes
                    || (needs.is_profile_change_only && needs.palette_requires_approval)
            }
            Self::Fail => !needs.replaces_nodes && !needs.palette_requires_approval,
        }
    }

    pub(crate) fn how_to_approve_hint(self) -> Message {
        match self {
            Self::WaitForPalette => {
                message![
                    "approve the replacement with ",
                    Suggestion::Option("approve_repave"),
                    "; Palette may not hold this kind of change for approval"
                ]
            }
            Self::Fail => {
                message![
                    "approve the replacement with ",
                    Suggestion::Option("approve_repave")
                ]
            }
        }
    }
}

pub(crate) fn describe_replacement(cluster: &str, nodes: &[String]) -> String {
    let count = format_count(nodes.len(), "node");
    let names = format_names(nodes);
    match nodes {
        [] => format!("{cluster}: replacing nodes"),
        _ => format!("{cluster}: replacing {count} ({names})"),
    }
}

pub(crate) fn approval_needed_error(cluster: &str, nodes: &[String], hint: Message) -> Error {
    let message = format!("replacing nodes of cluster \"{cluster}\" requires approval");
    Error::refused(APPROVAL_NEEDED, message)
        .with_evidence("nodes", format_names(nodes))
        .with_hint(hint)
        .with_details(json!({ "replaces": nodes }))
}

/// `nodes` are all that the change replaces or removes with their pool.
pub(crate) fn removal_approval_needed_error(
    cluster: &str,
    pools: &[&str],
    nodes: &[String],
) -> Error {
    let noun = if pools.len() == 1 { "pool" } else { "pools" };
    let message = format!(
        "removing {noun} \"{}\" of cluster \"{cluster}\" requires approval",
        pools.join("\", \"")
    );
    let hint = message![
        "list the pool in `workers` again, or approve its removal with ",
        Suggestion::Option("approve_repave")
    ];
    Error::refused(APPROVAL_NEEDED, message)
        .with_evidence("nodes", format_names(nodes))
        .with_hint(hint)
        .with_details(json!({ "replaces": nodes }))
}

/// Returns the warning for an approval annotation that could not be written or removed. The change continues.
pub(crate) fn approval_not_saved_warning(consequence: &str, error: &Error) -> Problem {
    let mut problem = Problem::from_error(error).into_warning();
    let cause = std::mem::replace(&mut problem.message, consequence.to_owned());
    problem.with_evidence("cause", cause)
}

pub(crate) const APPROVAL_NOT_SAVED: &str =
    "cannot save the approval on the cluster, so an interrupted run will need approval again";
pub(crate) const APPROVAL_NOT_CLEARED: &str =
    "cannot remove the approval annotation from the cluster; the next apply will remove it";

#[cfg(test)]
mod tests {
    use lifecycle_core::PoolSpec;

    use super::*;

    fn cluster_spec_for_test(workers: &str) -> ClusterSpec {
        let mut spec = ClusterSpec::new("edge-lab");
        spec.control_plane = Some(PoolSpec::control_plane("control-plane", 3).revision("cp"));
        spec.workers = vec![PoolSpec::worker("workers", 2).revision(workers)];
        spec
    }

    #[test]
    fn unapproved_node_replacement_is_submitted_only_if_palette_will_hold_it_for_approval() {
        let needs =
            |replaces_nodes, is_profile_change_only, palette_requires_approval| ApprovalNeeds {
                replaces_nodes,
                is_profile_change_only,
                palette_requires_approval,
            };

        for (change, needs, waits, ends) in [
            ("a larger pool", needs(false, true, false), true, true),
            ("another Kubernetes", needs(true, true, true), true, false),
            ("an SSH key", needs(true, false, false), false, false),
            ("both", needs(true, false, true), false, false),
            (
                "what only Palette knows",
                needs(false, true, true),
                true,
                false,
            ),
        ] {
            assert_eq!(
                ApprovalPolicy::WaitForPalette.allows_change(needs),
                waits,
                "{change}"
            );
            assert_eq!(ApprovalPolicy::Fail.allows_change(needs), ends, "{change}");
        }
    }

    #[test]
    fn saved_approval_covers_only_the_pool_revisions_that_were_approved() {
        let all = |spec: &ClusterSpec| ReplacementTargets::new(spec, Some("profile-1"), |_| true);
        let annotation = all(&cluster_spec_for_test("a")).to_string();
        assert_eq!(annotation, "control-plane=cp-profile-1 workers=a-profile-1");
        let remaining =
            ReplacementTargets::new(&cluster_spec_for_test("a"), Some("profile-1"), |pool| {
                pool == "workers"
            });
        assert!(remaining.is_approved_by(Some(&annotation)));
        let of_another_version =
            ReplacementTargets::new(&cluster_spec_for_test("a"), Some("profile-2"), |_| true);
        for other in [all(&cluster_spec_for_test("b")), of_another_version] {
            assert!(!other.is_approved_by(Some(&annotation)));
        }
        assert!(!remaining.is_approved_by(None));
        let nothing = ReplacementTargets::new(&cluster_spec_for_test("a"), None, |_| false);
        assert!(!nothing.is_approved_by(Some(&annotation)));
    }
}
