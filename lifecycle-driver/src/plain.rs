//! The driver for callers without Rust's types: questions and operations by their names, with JSON in and out.

use sdk_transport::{Error, ErrorKind};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

mod documents;
mod manifests;
mod operations;
mod questions;
mod words;

pub use crate::any::AnyDriver;
pub use documents::{read_document, write_document};
#[doc(hidden)]
pub use format_value as in_words;
pub use manifests::cluster_api;
pub use operations::Limits;
pub use words::{WORDED, format_value};

/// `{"name": arguments}`: which variant is meant, and what with.
fn parse_request<T: DeserializeOwned>(name: &str, given: Value) -> Result<T, Error> {
    let named = Value::Object([(name.to_owned(), given)].into_iter().collect());
    serde_json::from_value(named).map_err(|error| Error::invalid_input(format!("{name}: {error}")))
}

fn to_json<T: Serialize>(value: &T) -> Result<String, Error> {
    serde_json::to_string(value).map_err(|error| Error::new(ErrorKind::Internal, error.to_string()))
}
