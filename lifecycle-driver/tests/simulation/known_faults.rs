//! Expected failures: faults of the product that an open issue will fix.
//!
//! A known fault breaks a promise, so it is not an exemption. The search counts it and continues. Its history in
//! `histories/*/expected/` must still show it, so the fix has to remove the fault from this file.

use serde::Deserialize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum KnownFault {
    /// Issue 107. While a profile update is pending, `apply` cannot tell that an override has left the document.
    PendingUpdateHidesRemovedOverride,
}
