//! Palette's API specification, against which requests and responses are validated.

pub(crate) mod description;
pub(crate) mod schema;
pub(crate) mod spec;
pub(crate) mod swagger;
