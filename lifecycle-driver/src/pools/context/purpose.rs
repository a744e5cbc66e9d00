//! What an operation is for. It decides what is observed, which pools are in scope and which limits apply.

use lifecycle_core::spec::Repair;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// Reaches the document once. It finishes interrupted repairs, and starts none.
    Apply,
    /// Keeps applying the document, and repairs unhealthy machines.
    Watch,
    /// Releases all members, regardless of a pause and of the document's `max_lost`.
    Delete,
    /// Repairs unhealthy machines, and starts no rolling update.
    Repair {
        /// The policy for pools that have none in their document.
        default_policy: Option<Box<Repair>>,
        is_continuous: bool,
    },
    /// Restarts or tests machines.
    Service,
    /// Adds deployed machines to a pool.
    Adopt,
    /// Shows the members, and what a watch would do with them.
    Status,
}

impl Purpose {
    pub(crate) const fn is_deletion(&self) -> bool {
        matches!(self, Self::Delete)
    }

    pub(crate) const fn is_repair(&self) -> bool {
        matches!(self, Self::Repair { .. })
    }

    /// Whether the operation makes the pools match the document, including the protection that MAAS stores.
    pub(crate) const fn applies_document(&self) -> bool {
        matches!(self, Self::Apply | Self::Watch)
    }

    /// Whether the operation runs until it is stopped.
    pub(crate) const fn is_continuous(&self) -> bool {
        matches!(
            self,
            Self::Watch
                | Self::Repair {
                    is_continuous: true,
                    ..
                }
        )
    }
}
