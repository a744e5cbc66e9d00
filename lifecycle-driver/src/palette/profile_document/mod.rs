//! Cluster profiles as documents. A document describes one version of a profile.
//!
//! `stored` reads a version from Palette, `desired` builds it from the document and the registries, and `compare` finds
//! the differences. `validate` checks a version before it is written, and `record` tells an edit of the document from a
//! change by Palette. `plan` combines them for `check`, `preview` and `apply`.

mod apply;
mod compare;
mod delete;
mod describe;
mod desired;
mod driver;
mod file;
mod plan;
mod record;
mod requests;
mod results;
mod stored;
mod validate;
mod variables;

pub use self::file::{ProfileDocument, ProfileSelector};
pub(crate) use self::plan::plan_profile;
pub use self::results::{
    AppliedProfile, DeletedProfile, ProfileAction, ProfileChange, ProfilePreview,
};
