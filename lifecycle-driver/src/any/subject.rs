//! What a document or an object describes, which decides the driver that may act on it.
//!
//! A cluster in Palette, a cluster in Cluster API, a gateway and machine pools can all have the same name.

use lifecycle_core::ManagedBy;
use sdk_transport::Error;

use super::document::{AnyDocument, Described, DocumentKind};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Subject {
    pub(crate) kind: DocumentKind,
    /// `None` for a cluster that either cluster driver can manage.
    back_end: Option<ManagedBy>,
}

impl Subject {
    pub(crate) const PALETTE_CLUSTER: Self = Self {
        kind: DocumentKind::Cluster,
        back_end: Some(ManagedBy::Palette),
    };

    pub(crate) const fn of_kind(kind: DocumentKind) -> Self {
        let back_end = match kind {
            DocumentKind::Cluster => None,
            DocumentKind::Gateway | DocumentKind::Profile => Some(ManagedBy::Palette),
            DocumentKind::Pools => Some(ManagedBy::Engine),
        };
        Self { kind, back_end }
    }

    /// The Cluster API driver also applies a document without `managed_by`, but only if the document has an image.
    pub(crate) const fn of_cluster(names_cluster_api: bool, has_image: bool) -> Self {
        match (names_cluster_api, has_image) {
            (true, _) => Self {
                kind: DocumentKind::Cluster,
                back_end: Some(ManagedBy::ClusterApi),
            },
            (false, true) => Self::of_kind(DocumentKind::Cluster),
            (false, false) => Self::PALETTE_CLUSTER,
        }
    }

    pub(crate) fn of_document(document: &AnyDocument) -> Self {
        match &document.described {
            Described::Cluster(cluster) => Self::of_cluster(
                cluster.managed_by == ManagedBy::ClusterApi,
                cluster.image.is_some(),
            ),
            _ => Self::of_kind(document.kind()),
        }
    }

    /// Fails with `InvalidInput` unless a driver for `back_end` manages this subject.
    pub(crate) fn check_managed_by(self, back_end: ManagedBy, name: &str) -> Result<(), Error> {
        if self
            .back_end
            .map_or(back_end != ManagedBy::Engine, |own| own == back_end)
        {
            return Ok(());
        }

        let described = match (self.kind, self.back_end) {
            (DocumentKind::Cluster, Some(ManagedBy::Palette)) => "a Palette cluster",
            (DocumentKind::Cluster, Some(ManagedBy::ClusterApi)) => "a Cluster API cluster",
            (kind, _) => kind.describe(),
        };
        let hint = match self.back_end {
            Some(ManagedBy::Engine) => "use a `PoolDriver`",
            Some(ManagedBy::ClusterApi) => "use a driver for Cluster API",
            Some(ManagedBy::Palette) | None => "use a driver with a Palette client",
        };
        let message = format!("this driver cannot manage \"{name}\", which describes {described}");
        Err(Error::invalid_input(message).with_hint(hint))
    }
}
