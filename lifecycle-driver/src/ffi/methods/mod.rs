//! The declaration of each driver method of Python and Node.js.
//!
//! `make generate` writes the methods, their options, types and documentation from it, and a call is checked against
//! it. In the documentation, a name in brackets is a method or a parameter, which each language spells its own way.

mod clusters;
mod model;
mod parameters;
mod pools;

pub use self::clusters::CLUSTER_METHODS;
pub use self::model::{Input, Kind, Method, Output, Signature};
pub use self::pools::POOL_METHODS;
pub use crate::command::{Command, Form, Parameter, Place, RunOption};
pub use crate::run_options::RUN_OPTIONS;

/// Returns whether the method called `name` changes nothing. An unknown name counts as a change.
#[must_use]
pub fn only_reads(name: &str) -> bool {
    let mut methods = CLUSTER_METHODS.iter().chain(POOL_METHODS);
    let method = methods.find(|method| method.name == name);
    method.is_some_and(|method| !matches!(method.kind, Kind::Operation | Kind::Change))
}
