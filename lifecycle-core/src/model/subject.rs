//! The `{cluster}/{pool}/{node}/{verb}` format of subjects, pool keys and action IDs.
use core::fmt;

use crate::prelude::*;

const SEPARATOR: char = '/';

/// A view of a subject, pool key or action ID. The path may end after any part.
///
/// Parts are returned as written, including an empty part and the `-` placeholder of an action ID.
///
/// ```
/// use lifecycle_core::SubjectPath;
///
/// for (text, depth, cluster, pool, node, verb, pool_key) in [
///     ("", 0, "", None, None, None, ""),
///     ("c", 0, "c", None, None, None, "c"),
///     ("c/w", 1, "c", Some("w"), None, None, "c/w"),
///     ("c/w/w-1", 2, "c", Some("w"), Some("w-1"), None, "c/w"),
///     ("c//m1", 2, "c", Some(""), Some("m1"), None, "c/"),
///     ("c/-/-/notify", 3, "c", Some("-"), Some("-"), Some("notify"), "c/-"),
///     ("c/w/a/b/drain", 4, "c", Some("w"), Some("a"), None, "c/w"),
/// ] {
///     let path = SubjectPath::parse(text);
///     assert_eq!((path.cluster(), path.pool(), path.node(), path.verb()), (cluster, pool, node, verb));
///     assert_eq!((path.depth(), path.pool_key()), (depth, pool_key));
///     assert_eq!(path.is_node(), depth == 2);
///     assert_eq!(path.to_string(), text);
/// }
/// ```
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SubjectPath<'a>(&'a str);

impl<'a> SubjectPath<'a> {
    /// Reads `text` as a path. Any text is valid, and the parts are found on demand.
    #[must_use]
    pub const fn parse(text: &'a str) -> Self {
        Self(text)
    }

    fn part(self, index: usize) -> Option<&'a str> {
        // In short text, a loop over the bytes is faster than `str::split`.
        let part_length = |text: &str| text.bytes().position(|byte| char::from(byte) == SEPARATOR);
        let mut rest = self.0;
        for _ in 0..index {
            rest = &rest[part_length(rest)? + 1..];
        }
        Some(&rest[..part_length(rest).unwrap_or(rest.len())])
    }

    /// Returns the name of the cluster or gateway.
    #[must_use]
    pub fn cluster(self) -> &'a str {
        self.part(0).unwrap_or_default()
    }

    /// Returns the name of the pool.
    #[must_use]
    pub fn pool(self) -> Option<&'a str> {
        self.part(1)
    }

    /// Returns the name of the node.
    #[must_use]
    pub fn node(self) -> Option<&'a str> {
        self.part(2)
    }

    /// Returns the verb, if the path has exactly the four parts of an action ID.
    #[must_use]
    pub fn verb(self) -> Option<&'a str> {
        if self.depth() == 3 {
            self.part(3)
        } else {
            None
        }
    }

    /// Returns the number of parts after the cluster.
    #[must_use]
    pub fn depth(self) -> usize {
        self.0.matches(SEPARATOR).count()
    }

    /// Returns whether the path ends with the node.
    #[must_use]
    pub fn is_node(self) -> bool {
        self.depth() == 2
    }

    /// Returns the path without anything that follows the pool.
    #[must_use]
    pub fn pool_key(self) -> &'a str {
        self.split_after_pool().map_or(self.0, |(key, _)| key)
    }

    /// Returns the cluster and the rest of the path. Reverses [`cluster_pool_key`](crate::cluster_pool_key), for both
    /// pool keys and node keys.
    pub(crate) fn split_after_cluster(self) -> Option<(&'a str, &'a str)> {
        self.0.split_once(SEPARATOR)
    }

    /// Returns the pool key and the rest of the path. Reverses [`node_subject`].
    pub(crate) fn split_after_pool(self) -> Option<(&'a str, &'a str)> {
        let (at, _) = self.0.match_indices(SEPARATOR).nth(1)?;
        Some((&self.0[..at], &self.0[at + 1..]))
    }

    /// Returns everything after the cluster.
    pub(crate) fn without_cluster(self) -> Option<&'a str> {
        self.split_after_cluster().map(|(_, rest)| rest)
    }

    /// Returns the path without trailing separators and dashes, such as `c1` for `c1/-/-/`.
    pub(crate) fn without_placeholders(self) -> &'a str {
        self.0.trim_end_matches([SEPARATOR, '-'])
    }

    /// Returns whether the path equals `parent` or is nested in it, as `c1/w/w-1` is in `c1`.
    pub(crate) fn is_within(self, parent: &str) -> bool {
        let rest = self.0.strip_prefix(parent);
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(SEPARATOR))
    }
}

impl fmt::Display for SubjectPath<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.0)
    }
}

/// Returns the subject of a node, such as `c1/cp/cp-1`.
pub(crate) fn node_subject(pool_key: &str, node: &str) -> String {
    [pool_key, "/", node].concat()
}
