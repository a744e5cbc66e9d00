//! Whether it is approved that nodes are replaced. Pure.
//!
//! The approval is the user's. As the driver keeps nothing between calls, an approved operation notes it on the cluster before it changes anything: whoever
//! goes on after an interruption finds it there, and needs no second one for the nodes that are left. The note goes when the cluster is as described.

use std::collections::BTreeMap;
use std::fmt;

use lifecycle_core::ClusterSpec;
use sdk_transport::Error;
use sdk_transport::write_escaped;
use serde_json::json;

use crate::{APPROVAL_NEEDED, Problem};

/// What the nodes of pools are replaced by: the pools' names, each with a name for what its nodes are made from.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Replacement(BTreeMap<String, String>);

impl Replacement {
    /// Of those pools of `wanted` that lose nodes. `profile` is the cluster profile that brings the packs, if there is one.
    pub(crate) fn of(
        wanted: &ClusterSpec,
        profile: Option<&str>,
        loses_nodes: impl Fn(&str) -> bool,
    ) -> Self {
        let pools = wanted.pools().filter(|pool| loses_nodes(&pool.id));
        let made_from = pools.map(|pool| {
            let parts = [Some(&*pool.revision), profile];
            let parts: Vec<&str> = parts.into_iter().flatten().collect();
            (pool.id.clone(), parts.join("-"))
        });
        Self(made_from.collect())
    }

    /// Whether no node is replaced.
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether the note on a cluster approves all of it.
    pub(crate) fn is_approved_by(&self, note: Option<&str>) -> bool {
        let parts = note.unwrap_or_default().split(' ');
        let approved: BTreeMap<&str, &str> = parts.filter_map(|it| it.split_once('=')).collect();
        let mut pools = self.0.iter();
        !self.is_empty() && pools.all(|(pool, by)| approved.get(&**pool) == Some(&&**by))
    }
}

/// As a note: `control-plane=0f3a9c21 workers=77b1e0d4`.
impl fmt::Display for Replacement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let pools = self.0.iter().map(|(pool, by)| format!("{pool}={by}"));
        write_escaped!(f, "{}", pools.collect::<Vec<_>>().join(" "))
    }
}

/// What becomes of an operation that would replace nodes although nobody has approved it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Unapproved {
    /// It goes on. Where Palette asks, it waits for the answer.
    #[default]
    GoesOn,
    /// It waits for the answer where Palette asks, and ends where Palette would not.
    WaitsForPalette,
    /// It ends.
    Ends,
}

/// Who would be asked about a change.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Asks {
    pub(crate) replaces_nodes: bool,
    /// Whether all that replaces nodes is a change of the cluster profile.
    pub(crate) is_about_profile: bool,
    pub(crate) palette_asks: bool,
}

impl Unapproved {
    /// Whether an operation may send the change.
    pub(crate) const fn may_begin(self, asks: Asks) -> bool {
        match self {
            Self::GoesOn => true,
            // Somebody answers before the first node goes.
            Self::WaitsForPalette => {
                !asks.replaces_nodes || (asks.is_about_profile && asks.palette_asks)
            }
            Self::Ends => !asks.replaces_nodes && !asks.palette_asks,
        }
    }

    /// What to do if it may not.
    pub(crate) const fn hint(self) -> &'static str {
        match self {
            Self::WaitsForPalette => {
                "approve it with `approve_repave`: Palette asks nobody about this change, so there is no answer to wait for"
            }
            Self::GoesOn | Self::Ends => "approve it with `approve_repave`",
        }
    }
}

/// `2 nodes of edge-lab are replaced: node01, node02`.
pub(crate) fn in_words(cluster: &str, nodes: &[String]) -> String {
    match nodes {
        [] => format!("nodes of {cluster} are replaced"),
        [node] => format!("1 node of {cluster} is replaced: {node}"),
        nodes => {
            let (count, names) = (nodes.len(), nodes.join(", "));
            format!("{count} nodes of {cluster} are replaced: {names}")
        }
    }
}

/// The error of an operation that would replace these nodes although nobody has approved it.
pub(crate) fn needed(cluster: &str, nodes: &[String], hint: &str) -> Error {
    let message = format!("nobody has approved that {}", in_words(cluster, nodes));
    Error::refused(APPROVAL_NEEDED, message)
        .with_hint(hint)
        .with_details(json!({ "replaces": nodes }))
}

/// What to say if the note could not be written or taken away: the change itself goes on.
pub(crate) fn not_noted(consequence: &str, error: &Error) -> Problem {
    let mut problem = Problem::of_error(error).into_warning();
    problem.message = format!("{consequence}: {}", problem.message);
    problem
}

/// After [`not_noted`]: somebody has to approve the rest again.
pub(crate) const ASKS_AGAIN: &str =
    "the approval was not noted on the cluster: after an interruption it is needed again";
/// After [`not_noted`]: the same change could be repeated without an approval.
pub(crate) const STILL_APPROVED: &str =
    "the approval is still noted on the cluster; the next call takes it away";

#[cfg(test)]
mod tests {
    use lifecycle_core::PoolSpec;

    use super::*;

    fn spec(workers: &str) -> ClusterSpec {
        let mut spec = ClusterSpec::new("edge-lab");
        spec.control_plane = Some(PoolSpec::control_plane("control-plane", 3).revision("cp"));
        spec.workers = vec![PoolSpec::worker("workers", 2).revision(workers)];
        spec
    }

    #[test]
    fn nobody_waits_for_an_answer_where_nobody_is_asked() {
        let asks = |replaces_nodes, is_about_profile, palette_asks| Asks {
            replaces_nodes,
            is_about_profile,
            palette_asks,
        };
        for (change, asks, waits, ends) in [
            ("a larger pool", asks(false, true, false), true, true),
            ("another Kubernetes", asks(true, true, true), true, false),
            ("an SSH key", asks(true, false, false), false, false),
            ("both", asks(true, false, true), false, false),
            (
                "what only Palette knows",
                asks(false, true, true),
                true,
                false,
            ),
        ] {
            assert_eq!(
                Unapproved::WaitsForPalette.may_begin(asks),
                waits,
                "{change}"
            );
            assert_eq!(Unapproved::Ends.may_begin(asks), ends, "{change}");
            assert!(Unapproved::GoesOn.may_begin(asks), "{change}");
        }
    }

    #[test]
    fn what_is_left_of_an_approved_replacement_is_approved_and_nothing_else() {
        let all = |spec: &ClusterSpec| Replacement::of(spec, Some("profile-1"), |_| true);
        let note = all(&spec("a")).to_string();
        assert_eq!(note, "control-plane=cp-profile-1 workers=a-profile-1");
        let left = Replacement::of(&spec("a"), Some("profile-1"), |pool| pool == "workers");
        assert!(left.is_approved_by(Some(&note)));
        let of_another_version = Replacement::of(&spec("a"), Some("profile-2"), |_| true);
        for other in [all(&spec("b")), of_another_version] {
            assert!(!other.is_approved_by(Some(&note)));
        }
        assert!(!left.is_approved_by(None));
        let nothing = Replacement::of(&spec("a"), None, |_| false);
        assert!(!nothing.is_approved_by(Some(&note)));
    }
}
