//! Bounds how far shared references expand when an argument is converted. `expansion.ts` does the same for Node.js.
//!
//! `yaml.safe_load` turns aliases into shared lists, so a text of 500 bytes can stand for a billion values.

use std::cell::Cell;
use std::collections::HashMap;

use pyo3::prelude::*;
use pyo3::types::{PyBytes, PyDict, PyList, PyString, PyTuple};
use sdk_transport::Error;

use crate::error::to_py_err;

/// Maximum nesting depth of user input. The limit also catches cyclic values.
pub(crate) const MAX_DEPTH: usize = 100;
/// The number of values to which every argument may expand.
const FREE_VALUES: usize = 1_000_000;
/// The further values that it may have for each value that is in memory.
const MAX_GROWTH: usize = 20;
/// A string counts as one more value for each of these characters.
const CHARACTERS_PER_VALUE: usize = 64;

/// Whether [`check_expansion`] covers the contents of this value.
pub(crate) fn is_builtin_container(value: &Bound<'_, PyAny>) -> bool {
    value.is_instance_of::<PyDict>()
        || value.is_instance_of::<PyList>()
        || value.is_instance_of::<PyTuple>()
}

/// Raises `InvalidInputError` if a value would be far larger with its shared references expanded. Expands nothing.
#[pyfunction]
pub(crate) fn check_expansion(value: &Bound<'_, PyAny>) -> PyResult<()> {
    let mut sizes = Sizes::default();
    if sizes.measure(value, 0) <= FREE_VALUES + MAX_GROWTH * sizes.stored {
        return Ok(());
    }

    let message = format!(
        "the argument's shared references, such as YAML aliases, expand to more than a million values and \
         {MAX_GROWTH} times its size"
    );
    let error = Error::invalid_input(message).with_hint("remove the nested aliases");
    Err(to_py_err(&error))
}

/// Calls [`check_expansion`] once a conversion has passed the free values, which few arguments do.
pub(crate) struct DeferredCheck<'a, 'py> {
    value: &'a Bound<'py, PyAny>,
    is_done: Cell<bool>,
}

impl<'a, 'py> DeferredCheck<'a, 'py> {
    pub(crate) const fn new(value: &'a Bound<'py, PyAny>) -> Self {
        let is_done = Cell::new(false);
        Self { value, is_done }
    }

    /// Adds a part of the value to the number of `converted` values.
    pub(crate) fn count(&self, part: &Bound<'_, PyAny>, converted: &Cell<usize>) -> PyResult<()> {
        converted.set(converted.get() + 1 + text_size(part));
        if converted.get() > FREE_VALUES && !self.is_done.replace(true) {
            check_expansion(self.value)?;
        }
        Ok(())
    }
}

/// Returns the further values that a long string counts as.
fn text_size(value: &Bound<'_, PyAny>) -> usize {
    let is_text = value.is_instance_of::<PyString>() || value.is_instance_of::<PyBytes>();
    let length = is_text.then(|| value.len().ok()).flatten();
    length.unwrap_or_default() / CHARACTERS_PER_VALUE
}

#[derive(Default)]
struct Sizes {
    /// The expanded size of each container and long string, by its address. The argument keeps them alive.
    expanded: HashMap<usize, usize>,
    /// The number of values in memory, where each reference counts once.
    stored: usize,
}

impl Sizes {
    /// Returns the number of values that this one expands to.
    fn measure(&mut self, value: &Bound<'_, PyAny>, depth: usize) -> usize {
        self.stored += 1;
        let text_size = text_size(value);
        // The conversion reports a value that is too deep.
        if text_size == 0 && (!is_builtin_container(value) || depth > MAX_DEPTH) {
            return 1;
        }

        let address = value.as_ptr() as usize;
        if let Some(size) = self.expanded.get(&address) {
            return *size;
        }
        // The conversion also reports a value that contains itself.
        self.expanded.insert(address, 1);
        self.stored += text_size;

        let mut size = 1 + text_size;
        let mut add = |part: Bound<'_, PyAny>| {
            size = size.saturating_add(self.measure(&part, depth + 1));
        };
        if let Ok(dict) = value.cast::<PyDict>() {
            dict.iter().for_each(|(_, part)| add(part));
        } else if let Ok(list) = value.cast::<PyList>() {
            list.iter().for_each(add);
        } else if let Ok(tuple) = value.cast::<PyTuple>() {
            tuple.iter().for_each(add);
        }
        self.expanded.insert(address, size);
        size
    }
}
