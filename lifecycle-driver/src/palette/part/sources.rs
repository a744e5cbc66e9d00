//! What is compared with a document.

use palette_client::{ClusterProfile, Gateway};

use super::details::Details;
use crate::palette::clusters::Present;
use crate::palette::facts::BackupLocation;
use crate::status::Look;

/// What the two servers hold of a cluster, and of what its document names.
pub(crate) struct Sources<'a> {
    pub(crate) present: &'a Present,
    pub(crate) details: &'a Details,
    pub(crate) gateways: &'a [Gateway],
    /// The one that the document names.
    pub(crate) profile: Option<&'a ClusterProfile>,
    /// Where backups can go.
    pub(crate) locations: &'a [BackupLocation],
    pub(crate) look: &'a Look,
}
