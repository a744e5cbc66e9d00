//! Cluster profiles as documents. A document describes one version of a profile.
//!
//! `stored` reads a version from Palette, `desired` builds it from the document and the registries, and `compare` finds
//! the differences. `plan` combines the three for `check`, `preview` and `apply`.

mod apply;
mod compare;
mod delete;
mod describe;
mod desired;
mod driver;
mod file;
mod plan;
mod results;
mod stored;
mod variables;

pub use self::file::{ProfileFile, ProfileSelector};
pub(crate) use self::plan::plan_profile;
pub use self::results::{
    AppliedProfile, DeletedProfile, ProfileAction, ProfileChange, ProfilePreview,
};
