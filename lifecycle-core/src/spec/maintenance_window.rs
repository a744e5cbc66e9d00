//! Weekly maintenance windows, as a machine pools document describes them.

use super::reader::{New, Read, Reader};
use super::tree::{Node, Value};
use crate::prelude::*;
use crate::{Code, Finding, sanitize_for_display};

const DAYS: [&str; 7] = [
    "monday",
    "tuesday",
    "wednesday",
    "thursday",
    "friday",
    "saturday",
    "sunday",
];
const WEEK_S: u32 = 7 * 86_400;

/// A weekly period in which palette-maas may start to take healthy machines out of service.
#[data(Eq, New, Read)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct MaintenanceWindow {
    /// Days on which the window opens, such as `sat`, `Saturday` or `mon-fri`. Default: every day.
    #[read(with = read_days)]
    #[cfg_attr(feature = "schema", schemars(extend("type" = ["array", "string", "null"])))]
    pub days: Option<Vec<String>>,
    /// Local time at which the window opens, such as `22:00` or `10pm`.
    pub start: String,
    /// How long the window stays open, in seconds of elapsed time. It may extend past midnight. Maximum: one week.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = 604_800)))]
    pub duration_s: u32,
    /// IANA time zone of `days` and `start`, such as `Europe/Berlin` or `UTC`.
    pub time_zone: String,
}

impl MaintenanceWindow {
    /// Returns whether the window opens on a day of the week. Monday is 0.
    #[doc(hidden)]
    #[must_use]
    pub fn opens_on(&self, day: usize) -> bool {
        let contains = |(first, last)| (day + 7 - first) % 7 <= (last + 7 - first) % 7;
        self.days.as_ref().is_none_or(|days| {
            days.iter()
                .filter_map(|text| parse_days(text))
                .any(contains)
        })
    }

    /// Returns the hour, minute and second of `start`, or `None` if it is no time of day.
    #[doc(hidden)]
    #[must_use]
    pub fn start_time(&self) -> Option<[i8; 3]> {
        let text = self.start.trim().to_lowercase();
        let half = [("am", 0), ("pm", 12)]
            .into_iter()
            .find_map(|(suffix, hours)| Some((text.strip_suffix(suffix)?.trim_end(), hours)));
        let parts: Vec<_> = half
            .map_or(&*text, |(digits, _)| digits)
            .split(':')
            .collect();
        let mut time = [0; 3];
        for (index, part) in parts.iter().enumerate() {
            let is_number =
                part.bytes().all(|byte| byte.is_ascii_digit()) && (index == 0 || part.len() == 2);
            *time.get_mut(index)? = part
                .parse()
                .ok()
                .filter(|number| is_number && *number < 60)?;
        }
        time[0] = match half {
            Some((_, hours)) if (1..=12).contains(&time[0]) => time[0] % 12 + hours,
            None if time[0] < 24 && parts.len() > 1 => time[0],
            _ => return None,
        };
        Some(time)
    }
}

/// Also accepts the list without its brackets, such as `mon-fri` or `sat, sun`.
fn read_days(node: &Node, path: &str, reader: &mut Reader) -> Option<Vec<String>> {
    match &node.value {
        Value::String(text) => Some(text.split(',').map(|day| day.trim().to_owned()).collect()),
        _ => Vec::read(node, path, reader),
    }
}

/// Parses a day or a range of days, and returns the first and the last.
fn parse_days(text: &str) -> Option<(usize, usize)> {
    let day = |name: &str| {
        let name = name.trim().trim_end_matches('.').to_lowercase();
        DAYS.iter().position(|day| {
            name.len() >= 2 && day.starts_with(&name) || name.strip_suffix('s') == Some(day)
        })
    };
    let (first, last) = text.split_once(['-', '–']).unwrap_or((text, text));
    day(first).zip(day(last))
}

/// Validates everything except the time zones, which only the driver knows.
pub(super) fn validate_windows(windows: &[MaintenanceWindow]) -> Vec<Finding> {
    let mut findings = Vec::new();
    if windows.is_empty() {
        let message = "`maintenance_windows` is empty, so no machine could ever be updated";
        let hint = "add a window, or remove the field to allow updates at any time";
        findings.push(Finding::new(Code::Invalid, "/maintenance_windows", message).hint(hint));
    }

    for (index, window) in windows.iter().enumerate() {
        let mut report = |field: &str, message: &str, hint: &str| {
            findings.push(
                Finding::new(
                    Code::Invalid,
                    format!("/maintenance_windows/{index}/{field}"),
                    message,
                )
                .hint(hint),
            );
        };

        if window.days.as_ref().is_some_and(Vec::is_empty) {
            report(
                "days",
                "`days` is empty",
                "add a day, or remove `days` to open the window every day",
            );
        }
        for (position, day) in window.days.iter().flatten().enumerate() {
            if parse_days(day).is_none() {
                let message = format!("\"{}\" is not a day of the week", sanitize_for_display(day));
                report(
                    &format!("days/{position}"),
                    &message,
                    "use an English name such as `sat`, or a range such as `mon-fri`",
                );
            }
        }

        if window.start_time().is_none() {
            let message = format!(
                "\"{}\" is not a time of day",
                sanitize_for_display(&window.start)
            );
            report("start", &message, "use a time from `00:00` to `23:59`");
        }

        if !(1..=WEEK_S).contains(&window.duration_s) {
            let message = format!("`duration_s` must be between 1 and {WEEK_S} (one week)");
            report(
                "duration_s",
                &message,
                "give the length in seconds, such as 21600 for six hours",
            );
        }
    }

    findings
}
