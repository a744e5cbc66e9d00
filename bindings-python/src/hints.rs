//! Hints for the methods and arguments that a class does not have.

use palette_client::{guesses, replacing};
use pyo3::prelude::*;
use sdk_transport::definition::{Definition, find, method_hints};
use sdk_transport::input;

use crate::error::to_py_err;

/// The asyncio classes share the definitions of the blocking ones.
pub(crate) fn blocking_name(name: &str) -> &str {
    name.strip_prefix("Async").unwrap_or(name)
}

/// Raises an error for an unknown argument of a method, such as `Machines.allocate`.
///
/// The error suggests the closest valid name. It also recognizes the parameter names of the MAAS and Palette APIs.
#[pyfunction]
#[pyo3(signature = (name, known, method=""))]
pub(crate) fn unknown(name: &str, known: &Bound<'_, PyAny>, method: &str) -> PyResult<()> {
    let method = blocking_name(method);
    let maas = find::<maas_client::Client>(method).map(|(_, call)| &call.definition);
    let palette = find::<palette_client::Client>(method).map(|(_, call)| &call.definition);

    let operation = match (&palette, method.split_once('.')) {
        (Ok(call), _) => call.name.to_owned(),
        (_, Some((class, function))) if class.ends_with("Driver") => format!("driver.{function}"),
        _ => String::new(),
    };
    guesses::reject_option(&operation, name).map_err(|error| to_py_err(&error))?;

    let known: Vec<String> = known.extract()?;
    let known: Vec<&str> = known.iter().map(String::as_str).collect();
    let fields = maas.into_iter().chain(palette).flat_map(Definition::fields);
    let others: Vec<_> = fields.map(|field| (field.wire, field.name)).collect();
    Err(to_py_err(&input::unknown_among(name, &known, &others)))
}

/// Returns what to use instead of a method that users commonly guess on a Palette class or a driver.
#[pyfunction]
pub(crate) fn advice_for_method(class_name: &str, name: &str) -> Option<String> {
    Some(guesses::for_method(blocking_name(class_name), name)?.to_string())
}

/// Returns what to tell a caller who has omitted an argument, if the Palette method replaces a whole object.
#[pyfunction]
pub(crate) fn replacement_hint(method: &str) -> Option<String> {
    Some(replacing::hint(blocking_name(method))?.to_string())
}

/// Returns the harmless name that is most like `name`, if any is close enough.
#[pyfunction]
pub(crate) fn suggest_by_spelling(
    name: &str,
    known: &Bound<'_, PyAny>,
) -> PyResult<Option<String>> {
    let known: Vec<String> = known.extract()?;
    let known: Vec<&str> = known.iter().map(String::as_str).collect();
    Ok(method_hints::suggest_by_spelling(name, &known).map(str::to_owned))
}
