//! Locates a model's fields in its JSON text.

use std::ops::Range;

use pyo3::PyResult;
use sdk_transport::definition::Record;
use serde_json::value::RawValue;

use crate::model::decode_error;

/// The byte ranges of a model's fields, found lazily.
///
/// Short fields come first in the text. Reading a machine's name therefore scans a few hundred bytes instead of many
/// thousands.
#[derive(Default)]
pub(crate) struct FieldRanges {
    /// Byte ranges by field index. The range is empty for fields that have not been scanned yet.
    ranges: Box<[(u32, u32)]>,
    /// The byte offset of the next field to scan.
    next: usize,
}

impl FieldRanges {
    /// Returns the byte range of a field's value. The model's text contains every field of the record.
    pub(crate) fn find_field_range(
        &mut self,
        text: &str,
        record: &Record,
        wanted: usize,
    ) -> PyResult<Range<usize>> {
        if self.ranges.is_empty() {
            self.ranges = vec![(0, 0); record.fields.len()].into();
        }
        while self.ranges[wanted] == (0, 0) {
            // Skip the brace or comma before the name, and the colon after it.
            let name = json_value_range(text, self.next + 1)?;
            let field = json_value_range(text, name.end + 1)?;
            self.next = field.end;
            // The name of a field needs no escaping.
            if let Some(place) = record.place(&text[name.start + 1..name.end - 1]) {
                let short = |at: usize| u32::try_from(at).unwrap_or_default();
                self.ranges[place] = (short(field.start), short(field.end));
            }
        }
        let (start, end) = self.ranges[wanted];
        Ok(start as usize..end as usize)
    }
}

/// Returns the byte range of the JSON value that begins at `start`.
fn json_value_range(text: &str, start: usize) -> PyResult<Range<usize>> {
    let rest = text.get(start..).unwrap_or_default();
    let mut values = serde_json::Deserializer::from_str(rest).into_iter::<&RawValue>();
    match values.next() {
        Some(Ok(_)) => Ok(start..start + values.byte_offset()),
        Some(Err(error)) => Err(decode_error(error)),
        None => Err(decode_error(serde::de::Error::custom("a field is missing"))),
    }
}
