//! The MAAS version.

use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

use sdk_transport::{
    Error, ErrorKind, Suggestion,
    definition::{Definition, Limit, calls, model},
    warning::warn,
};
use serde_json::{Map, Value};

use crate::Client;

/// The version and capabilities of a MAAS server.
#[model]
pub struct Version {
    /// The MAAS version, such as `3.7.3`.
    pub version: String,
    /// Additional version information, such as the build.
    pub subversion: String,
    /// The names of the capabilities that this MAAS server supports.
    pub capabilities: Vec<String>,
}

impl Version {
    /// Returns the major and minor version, such as `(3, 7)`, or `None` if the version cannot be parsed.
    pub fn major_minor(&self) -> Option<(u32, u32)> {
        major_minor(&self.version)
    }
}

fn major_minor(text: &str) -> Option<(u32, u32)> {
    let mut numbers = text.split(|c: char| !c.is_ascii_digit());
    Some((numbers.next()?.parse().ok()?, numbers.next()?.parse().ok()?))
}

/// Filters for which older MAAS versions use only the last of several values.
const SINGLE_VALUE_FILTERS: &[&str] = &["architecture", "pool", "status", "zone"];

/// The first MAAS version that accepts several values for these filters.
const MULTI_VALUE_MIN_VERSION: &str = "3.3";

/// Returns the first of the `SINGLE_VALUE_FILTERS` to which the call passes several values.
pub(crate) fn find_multi_value_filter(
    call: &Definition,
    given: &Map<String, Value>,
) -> Option<&'static str> {
    if !matches!(call.name, "machine.list" | "machine.allocate") {
        return None;
    }
    let is_several = |name: &&&str| {
        let values = given.get(**name).and_then(Value::as_array);
        values.is_some_and(|values| values.len() > 1)
    };
    // A list has always accepted several system IDs.
    let of_allocation = (call.name == "machine.allocate").then_some(&"system_id");
    SINGLE_VALUE_FILTERS
        .iter()
        .chain(of_allocation)
        .find(is_several)
        .copied()
}

/// Rejects several values for a filter if MAAS would use only one.
pub(crate) fn check_multi_value_support(name: &str, server: (u32, u32)) -> Result<(), Error> {
    if major_minor(MULTI_VALUE_MIN_VERSION) <= Some(server) {
        return Ok(());
    }
    let (major, minor) = server;
    let message = format!(
        "passing several values for {} requires MAAS {MULTI_VALUE_MIN_VERSION} or later, but the server runs {major}.{minor}",
        Suggestion::argument(name)
    );
    Err(Error::new(ErrorKind::ServerTooOld, message).with_hint("make one call for each value"))
}

/// Rejects calls and arguments that this MAAS version does not support. MAAS would fail obscurely or ignore them.
pub(crate) fn check_version_support(limits: &[Limit], server: (u32, u32)) -> Result<(), Error> {
    let (major, minor) = server;
    for limit in limits {
        let what = match limit.argument {
            Some(argument) => Suggestion::argument(argument).to_string(),
            None => "this call".to_owned(),
        };
        if let Some(since) = limit
            .since
            .filter(|since| major_minor(since) > Some(server))
        {
            let message = format!(
                "{what} requires MAAS {since} or later, but the server runs {major}.{minor}"
            );
            return Err(Error::new(ErrorKind::ServerTooOld, message));
        }
        if let Some(until) = limit
            .until
            .filter(|until| major_minor(until) < Some(server))
        {
            let message = format!(
                "{what} was removed after MAAS {until}, and the server runs {major}.{minor}"
            );
            return Err(Error::new(ErrorKind::Gone, message));
        }
    }
    Ok(())
}

/// The warnings that have already been emitted.
static EMITTED_WARNINGS: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());

/// Warns once about each call or argument that the next MAAS version removes.
pub(crate) fn warn_of_upcoming_removal(call: &str, limits: &[Limit], server: (u32, u32)) {
    for limit in limits {
        let Some(until) = limit
            .until
            .filter(|until| major_minor(until) == Some(server))
        else {
            continue;
        };
        let what = match limit.argument {
            Some(argument) => format!("{} of `{call}`", Suggestion::argument(argument)),
            None => format!("`{call}`"),
        };
        let mut warned = EMITTED_WARNINGS
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        if warned.insert(what.clone()) {
            warn(&format!(
                "{what} is not available after MAAS {until}, and will stop working when you upgrade MAAS"
            ));
        }
    }
}

#[calls(noun = "version")]
impl Client {
    /// Gets the MAAS version. The request is anonymous, so it works even with an invalid API key.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) or [`Redirected`](crate::ErrorKind::Redirected) if the URL does not
    /// point to a MAAS API.
    #[get("version/", anonymous, called = "get")]
    pub async fn version(&self) -> Result<Version, Error>;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn major_and_minor_are_parsed_from_version() {
        let of = |text: &str| {
            Version {
                version: text.into(),
                ..Version::default()
            }
            .major_minor()
        };
        assert_eq!(of("3.7.3"), Some((3, 7)));
        assert_eq!(of("3.8.0~alpha1"), Some((3, 8)));
        assert_eq!(of("nightly"), None);
    }
}
