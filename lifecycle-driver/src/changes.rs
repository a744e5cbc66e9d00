//! What differs between a cluster and its document, in the words of the document.

use std::fmt;

use call_definitions::plain;
use sdk_transport::write_escaped;
use sdk_transport::{Error, ErrorKind};

/// One difference.
#[plain(Eq)]
#[serde(tag = "kind")]
#[non_exhaustive]
#[cfg_attr(feature = "schema", schemars(rename = "ClusterChange"))]
pub enum Change {
    /// Another cluster profile, another version of it, or other pack values.
    Profile {
        /// The profile that is attached, by name and version.
        from: String,
        /// The profile that is wanted, by name and version.
        to: String,
        /// The packs that differ, by name and version or as `values of …`.
        packs: Vec<String>,
        /// Whether nodes are made from what differs: then they are replaced. Pools that skip updates keep theirs.
        replaces_nodes: bool,
    },
    /// A node pool.
    Pool {
        /// Its name.
        pool: String,
        /// What differs.
        fields: Vec<String>,
        /// Whether nodes are made from what differs: then those of this pool are replaced.
        replaces_nodes: bool,
    },
    /// A node pool that the cluster does not have yet.
    NewPool {
        /// Its name.
        pool: String,
        /// Its number of nodes.
        size: u32,
    },
    /// A node pool that the document no longer has. It goes when all that is new runs.
    RemovedPool {
        /// Its name.
        pool: String,
        /// Its number of nodes.
        size: u32,
    },
    /// Something that holds for the whole cluster: tags, SSH keys, a schedule.
    Settings {
        /// What differs.
        fields: Vec<String>,
        /// Whether nodes are made from what differs: then all of them are replaced.
        replaces_nodes: bool,
    },
}

impl Change {
    /// Whether it replaces nodes.
    #[must_use]
    pub const fn replaces_nodes(&self) -> bool {
        match self {
            Self::Profile { replaces_nodes, .. }
            | Self::Pool { replaces_nodes, .. }
            | Self::Settings { replaces_nodes, .. } => *replaces_nodes,
            Self::NewPool { .. } | Self::RemovedPool { .. } => false,
        }
    }
}

/// The error of an operation whose changes were sent and differ again: that is somebody else's will.
pub(crate) fn concurrent_change_error(cluster: &str, again: &[Change]) -> Error {
    let again: Vec<String> = again.iter().map(ToString::to_string).collect();
    let message = format!(
        "somebody else has changed {cluster} meanwhile; to be as described it needs: {}",
        again.join("; ")
    );
    Error::new(ErrorKind::StateConflict, message)
        .with_hint("apply the document again to have it so, or change the document")
}

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Profile {
                from, to, packs, ..
            } => write_escaped!(f, "profile {from} → {to}: {}", packs.join(", "))?,
            Self::Pool { pool, fields, .. } => {
                write_escaped!(f, "pool {pool}: {}", fields.join(", "))?;
            }
            Self::Settings { fields, .. } => write_escaped!(f, "{}", fields.join(", "))?,
            Self::NewPool { pool, size } => return write_escaped!(f, "new pool {pool} of {size}"),
            Self::RemovedPool { pool, size } => {
                return write_escaped!(f, "without the pool {pool} of {size}");
            }
        }
        f.write_str(if self.replaces_nodes() {
            " (replaces nodes)"
        } else {
            " (in place)"
        })
    }
}
