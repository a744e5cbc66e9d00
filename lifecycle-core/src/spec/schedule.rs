//! Cron schedules.

use core::fmt;
use core::str::FromStr;

use serde::{Deserialize, Serialize};

use super::reader::{Read, Reader, read_from_str};
use super::tree::Node;
use crate::ValueError;
use crate::prelude::*;

/// A cron expression with five fields: minute, hour, day of the month, month and day of the week.
///
/// Like Palette, it accepts numbers, `*`, lists (`1,15`), ranges (`1-5`), steps (`*/15`) and English month and day
/// names (`jan`, `mon`).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Schedule(String);

/// Minimum value, maximum value and value names of each cron field.
const CRON_FIELD_BOUNDS: [(u32, u32, &[&str]); 5] = [
    (0, 59, &[]),
    (0, 23, &[]),
    (1, 31, &[]),
    (
        1,
        12,
        &[
            "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec",
        ],
    ),
    (0, 7, &["sun", "mon", "tue", "wed", "thu", "fri", "sat"]),
];

impl Schedule {
    /// Wraps a schedule that a server has accepted, whatever its syntax.
    #[doc(hidden)]
    #[must_use]
    pub const fn from_server(text: String) -> Self {
        Self(text)
    }

    /// Returns the cron expression as a string.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

fn parse_cron_value(text: &str, (least, greatest, names): (u32, u32, &[&str])) -> Option<u32> {
    if let Some((value, _)) = (least..)
        .zip(names)
        .find(|(_, name)| name.eq_ignore_ascii_case(text))
    {
        return Some(value);
    }

    let is_number = !text.is_empty() && text.len() <= 2 && text.bytes().all(|b| b.is_ascii_digit());
    if !is_number {
        return None;
    }
    text.parse().ok().filter(|n| (least..=greatest).contains(n))
}

fn is_valid_cron_field(text: &str, bounds: (u32, u32, &[&str])) -> bool {
    text.split(',').all(|part| {
        let (range, step) = part
            .split_once('/')
            .map_or((part, None), |(range, step)| (range, Some(step)));
        let range_holds = range == "*"
            || match range.split_once('-') {
                Some((from, to)) => parse_cron_value(from, bounds)
                    .zip(parse_cron_value(to, bounds))
                    .is_some_and(|(from, to)| from <= to),
                None => parse_cron_value(range, bounds).is_some(),
            };
        range_holds && step.is_none_or(|s| parse_cron_value(s, (1, bounds.1.max(1), &[])).is_some())
    })
}

impl FromStr for Schedule {
    type Err = ValueError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let fields: Vec<&str> = text.split_whitespace().collect();
        let mut all = fields.iter().zip(CRON_FIELD_BOUNDS);
        if fields.len() == CRON_FIELD_BOUNDS.len()
            && all.all(|(field, bounds)| is_valid_cron_field(field, bounds))
        {
            Ok(Self(fields.join(" ")))
        } else {
            Err(ValueError {
                text: text.to_owned(),
                expected: "a cron expression with five fields, such as \"0 3 * * 0\"",
            })
        }
    }
}

impl TryFrom<String> for Schedule {
    type Error = ValueError;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        text.parse()
    }
}

impl From<Schedule> for String {
    fn from(schedule: Schedule) -> Self {
        schedule.0
    }
}

impl fmt::Display for Schedule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl Read for Schedule {
    fn read(node: &Node, path: &str, reader: &mut Reader) -> Option<Self> {
        let hint = "use five fields (minute, hour, day of month, month, day of week), such as \"0 3 * * 0\"";
        read_from_str(node, path, reader, "a valid cron expression", hint)
    }
}

#[cfg(feature = "schema")]
impl schemars::JsonSchema for Schedule {
    fn schema_name() -> alloc::borrow::Cow<'static, str> {
        "Schedule".into()
    }

    fn json_schema(_: &mut schemars::SchemaGenerator) -> schemars::Schema {
        schemars::json_schema!({
            "description": "A cron expression of five fields: minute, hour, day of the month, month, day of the week.",
            "type": "string",
            "pattern": "^\\S+(\\s+\\S+){4}$",
            "examples": ["0 3 * * 0"],
        })
    }
}
