//! Plain-text tables and value formatting for `Display` output.
use core::fmt;

use serde_json::Value;

use super::time::moment_text;
use crate::prelude::*;
use crate::{Args, clock_text};

/// Arguments ending in `_ms` that are durations. All others are timestamps.
const DURATION_ARG_NAMES: [&str; 5] = [
    "age_ms",
    "by_ms",
    "max_age_ms",
    "remaining_ms",
    "retry_after_ms",
];

/// A table whose columns are padded to their widest cell. The last cell of a row does not affect column widths.
#[derive(Default)]
pub(super) struct Table(Vec<Vec<String>>);

impl Table {
    pub(super) fn with_header(names: &[&str]) -> Self {
        let mut table = Self::default();
        table.add_row(names.iter().copied());
        table
    }

    pub(super) fn add_row<S: Into<String>>(&mut self, cells: impl IntoIterator<Item = S>) {
        self.0.push(cells.into_iter().map(Into::into).collect());
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns whether the table has no rows below its header.
    pub(super) fn has_only_header(&self) -> bool {
        self.0.len() < 2
    }
}

impl fmt::Display for Table {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let width = |text: &str| text.chars().count();
        let mut widths: Vec<usize> = Vec::new();
        for row in &self.0 {
            for (column, cell) in row.iter().take(row.len().saturating_sub(1)).enumerate() {
                if widths.len() <= column {
                    widths.push(0);
                }
                widths[column] = untrusted_text::column_width([widths[column], width(cell)]);
            }
        }
        for row in &self.0 {
            let mut line = String::new();
            for (column, cell) in row.iter().enumerate() {
                line.push_str(cell);
                let fill = widths
                    .get(column)
                    .map_or(0, |w| w.saturating_sub(width(cell)));
                line.extend(core::iter::repeat_n(' ', fill + 2));
            }
            untrusted_text::write_line!(f, "{}", line.trim_end())?;
        }
        Ok(())
    }
}

/// Formats arguments as text, such as `need 1, available 0, eta 2026-02-02 02:40:00 UTC`.
pub(super) fn args_text(args: &Args) -> String {
    let texts: Vec<String> = args
        .iter()
        .map(|(name, value)| {
            let short = name.strip_suffix("_ms").unwrap_or(name);
            format!("{short} {}", arg_text(name, value))
        })
        .collect();
    texts.join(", ")
}

/// Formats one argument. Its name determines whether a number is a timestamp or a duration.
fn arg_text(name: &str, value: &Value) -> String {
    let time = if DURATION_ARG_NAMES.contains(&name) {
        value.as_u64().map(clock_text)
    } else if name.ends_with("_ms") {
        value.as_i64().map(moment_text)
    } else {
        None
    };
    time.unwrap_or_else(|| value_text(value))
}

fn value_text(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Array(list) => {
            let texts: Vec<String> = list.iter().map(value_text).collect();
            format!("[{}]", texts.join(", "))
        }
        other => other.to_string(),
    }
}

/// Returns the serialized fields of a value, except for empty fields and those named in `said`.
pub(super) fn non_empty_fields_except(value: &impl serde::Serialize, excluded: &[&str]) -> Args {
    let Ok(Value::Object(map)) = serde_json::to_value(value) else {
        return Args::new();
    };
    map.into_iter()
        .filter(|(name, value)| !excluded.contains(&name.as_str()) && !is_empty_value(value))
        .collect()
}

fn is_empty_value(value: &Value) -> bool {
    match value {
        Value::Bool(flag) => !flag,
        Value::String(text) => text == "none",
        Value::Array(list) => list.is_empty(),
        Value::Object(map) => map.is_empty(),
        _ => false,
    }
}
