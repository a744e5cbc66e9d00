//! Runs scheduled backups and scans, using cron expressions in UTC.

use jiff::{Timestamp, ToSpan, civil::DateTime, tz::TimeZone};
use serde_json::Value;

use super::cluster::Cluster;
use super::job::{Job, JobKind, SCAN_NAMES};
use crate::palette::state::{State, string_field};

/// The maximum value and the symbolic names of each cron field: minute, hour, day, month, weekday.
const CRON_FIELDS: [(i8, &str); 5] = [
    (59, ""),
    (23, ""),
    (31, ""),
    (12, "-janfebmaraprmayjunjulaugsepoctnovdec"),
    (7, "sunmontuewedthufrisat"),
];
/// Maximum number of days to search. An expression without a match, such as 30 February, never fires.
const MAX_SEARCH_DAYS: i32 = 1500;

/// Whether a cron field matches a value.
fn field_matches(field: &str, (most, names): (i8, &str), value: i8) -> bool {
    let number = |text: &str| {
        let word = text.to_lowercase();
        let named = if word.len() == 3 {
            names.find(&word)
        } else {
            None
        };
        let named = named.and_then(|at| i8::try_from(at.div_ceil(3)).ok());
        text.parse().ok().or(named)
    };
    field.split(',').any(|part| {
        let (range, step) = part.split_once('/').unwrap_or((part, "1"));
        let (first, last) = match range.split_once('-') {
            _ if range == "*" => (Some(0), Some(most)),
            Some((first, last)) => (number(first), number(last)),
            None if part.contains('/') => (number(range), Some(most)),
            None => (number(range), number(range)),
        };
        let (Some(first), Some(last), Ok(step)) = (first, last, step.parse::<i8>()) else {
            return false;
        };
        step > 0 && (first..=last).contains(&value) && (value - first) % step == 0
    })
}

/// Returns the first time after `after` that matches a cron expression in UTC, or `None` if there is no such time.
///
/// Simulated clusters use it to schedule backups and scans.
#[must_use]
pub fn next_run(expression: &str, after: Timestamp) -> Option<Timestamp> {
    let fields: Vec<&str> = expression.split_whitespace().collect();
    let [minutes, hours, days, months, weekdays] = fields[..] else {
        return None;
    };

    let after = after.to_zoned(TimeZone::UTC).datetime();
    let is_day = |at: DateTime| {
        let weekday = at.weekday().to_sunday_zero_offset();
        let by_day = field_matches(days, CRON_FIELDS[2], at.day());
        let by_weekday = field_matches(weekdays, CRON_FIELDS[4], weekday)
            || weekday == 0 && field_matches(weekdays, CRON_FIELDS[4], 7);
        let is_either = days != "*" && weekdays != "*";
        field_matches(months, CRON_FIELDS[3], at.month())
            && if is_either {
                by_day || by_weekday
            } else {
                by_day && by_weekday
            }
    };

    for day in 0..MAX_SEARCH_DAYS {
        let date = after.date().checked_add(day.days()).ok()?;
        if !is_day(date.at(0, 0, 0, 0)) {
            continue;
        }
        for hour in (0..24).filter(|hour| field_matches(hours, CRON_FIELDS[1], *hour)) {
            for minute in (0..60).filter(|minute| field_matches(minutes, CRON_FIELDS[0], *minute)) {
                let at = date.at(hour, minute, 0, 0);
                if at > after {
                    let at = at.to_zoned(TimeZone::UTC).ok()?;
                    return Some(at.timestamp());
                }
            }
        }
    }
    None
}

fn next_run_ms(expression: &str, after_ms: i64) -> Option<i64> {
    let after = Timestamp::from_millisecond(after_ms).ok()?;
    next_run(expression, after).map(Timestamp::as_millisecond)
}

impl Cluster {
    /// Returns the scheduled tasks with their cron expressions and settings.
    fn scheduled_tasks(&self) -> Vec<(JobKind, String, Value)> {
        let at = |config: &Value| string_field(&config["schedule"], "scheduledRunTime").to_owned();
        let backup = self
            .backup
            .iter()
            .map(|policy| (JobKind::Backup, at(policy), policy.clone()));
        let scans = SCAN_NAMES.iter().filter_map(|(task, name)| {
            let scan = self.scan.as_ref()?.get(*name)?;
            Some((*task, at(scan), Value::Null))
        });
        let all = backup.chain(scans);
        all.filter(|(_, expression, _)| !expression.is_empty())
            .collect()
    }

    /// Returns the time of the next scheduled job.
    pub(crate) fn next_scheduled_ms(&self) -> Option<i64> {
        let since_ms = self.scheduled_ms.or(self.provisioned_ms)?;
        let all = self.scheduled_tasks().into_iter();
        all.filter_map(|(_, expression, _)| next_run_ms(&expression, since_ms))
            .min()
    }
}

impl State {
    /// Starts the scheduled jobs that are due. Several missed runs start only one job.
    pub(crate) fn run_schedules(&mut self) {
        let now_ms = self.now_ms;
        for cluster in &mut self.clusters {
            if cluster.state() != "Running" {
                continue;
            }
            let Some(since_ms) = cluster.scheduled_ms.or(cluster.provisioned_ms) else {
                continue;
            };
            for (task, expression, config) in cluster.scheduled_tasks() {
                if next_run_ms(&expression, since_ms).is_none_or(|at| at > now_ms) {
                    continue;
                };
                let uid = self.uids.next();
                let job = Job {
                    task,
                    request_uid: uid.clone(),
                    uid,
                    config,
                    user: String::new(),
                    started_ms: now_ms,
                };
                cluster.start_job(now_ms, job);
            }
            cluster.scheduled_ms = Some(now_ms);
        }
    }
}
