//! Verifies the release of machines whose cluster or node pool is deleted, across processes.
//!
//! Palette and Cluster API forget a machine together with its node. A deletion therefore first stores a
//! [`ReleaseRecord`], and a [`ReleaseTracker`] compares that record with MAAS.

mod record;
mod tracker;

pub(crate) use self::record::{
    NOT_VERIFIED, RELEASING_ANNOTATION, ReleaseRecord, record_not_removed_warning,
    record_not_saved_warning,
};
pub(crate) use self::tracker::ReleaseTracker;
