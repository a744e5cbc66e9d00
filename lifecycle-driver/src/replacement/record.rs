//! The record with which a repeated command resumes a replacement. Performs no I/O.

use std::collections::BTreeSet;
use std::fmt;

use lifecycle_core::Millis;
use lifecycle_core::spec::fingerprint;

use super::ReplaceOptions;
use crate::ObservedNode;

/// The start of the annotation's name. The rest is the request's key.
const ANNOTATION_PREFIX: &str = "palette-maas/replacing-";
/// The start of the name of the label that holds the record if Palette drops annotations.
pub(crate) const LABEL_PREFIX: &str = "palette-maas-replacing-";

/// The creation time of the cluster's newest node when the replacement began, on the back end's clock.
///
/// A successor can have the hostname and the machine of the node that it replaces, but it is always newer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Record(Millis);

impl Record {
    pub(super) fn for_nodes(nodes: &[ObservedNode]) -> Self {
        Self(
            nodes
                .iter()
                .filter_map(|node| node.created_ms)
                .max()
                .unwrap_or(0),
        )
    }

    pub(crate) fn parse(text: &str) -> Option<Self> {
        text.parse().ok().map(Self)
    }

    /// Whether a node is known to have existed when the replacement began.
    pub(super) fn covers(self, node: &ObservedNode) -> bool {
        node.created_ms
            .is_some_and(|created_ms| created_ms <= self.0)
    }
}

impl fmt::Display for Record {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// Identifies a request, so that each unfinished one has its own record. Only the reason for keeping out may differ.
pub(super) fn request_key(options: &ReplaceOptions) -> String {
    let nodes: BTreeSet<&str> = options.nodes.iter().map(|name| short_name(name)).collect();
    fingerprint(&(nodes, &options.pool, options.keep_out.is_some()))
}

/// MAAS displays a machine's name with its domain.
pub(super) fn short_name(name: &str) -> &str {
    name.split('.').next().unwrap_or(name)
}

pub(crate) fn annotation_name(key: &str) -> String {
    format!("{ANNOTATION_PREFIX}{key}")
}
