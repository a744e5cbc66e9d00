//! Promise 8: no healthy machine is taken out of service outside the maintenance windows.
//!
//! The rules of Berlin's time zone in 2026 are written out, so that the checker shares no calendar with the driver.

use serde_json::Value;

use super::run::Run;
use super::{Attempt, Checker};
use crate::checks::{Check, Verdict};
use crate::exemptions::Exemption;
use crate::pools::document::{Document, Pool};
use crate::pools::steps::Command;
use crate::requests::Kind;
use crate::sightings::GAP_MS;

const HOUR_MS: i64 = 3_600_000;
const DAY_MS: i64 = 24 * HOUR_MS;
/// 03:00 on 29 March and on 25 October, in local time. A skipped or repeated time has the earlier offset.
const SUMMER_TIME: std::ops::Range<i64> =
    20_541 * DAY_MS + 3 * HOUR_MS..20_751 * DAY_MS + 3 * HOUR_MS;

/// Returns when a window opens on a day, which is counted from 1 January 1970.
fn start_ms(window: &Value, day: i64) -> Option<i64> {
    let weekday = ["thu", "fri", "sat", "sun", "mon", "tue", "wed"][day as usize % 7];
    let opens = window["days"].as_array().is_none_or(|days| {
        days.iter()
            .any(|it| it.as_str().unwrap().to_lowercase().starts_with(weekday))
    });
    let (hour, minute) = window["start"].as_str().unwrap().split_once(':').unwrap();
    let local_ms = day * DAY_MS
        + hour.parse::<i64>().unwrap() * HOUR_MS
        + minute.parse::<i64>().unwrap() * 60_000;
    let offset_hours = if window["time_zone"] == "UTC" {
        0
    } else {
        1 + i64::from(SUMMER_TIME.contains(&local_ms))
    };
    opens.then_some(local_ms - offset_hours * HOUR_MS)
}

/// Whether a window was open at some time in this period.
fn was_open(document: &Document, from_ms: i64, to_ms: i64) -> bool {
    document.windows().is_none_or(|windows| {
        windows.iter().any(|window| {
            let mut starts = (-1..=1).filter_map(|day| start_ms(window, to_ms / DAY_MS + day));
            starts.any(|start_ms| {
                start_ms <= to_ms
                    && from_ms < start_ms + window["duration_s"].as_i64().unwrap() * 1000
            })
        })
    })
}

impl Checker {
    /// Whether the windows were closed at some time during a run.
    pub(super) fn has_met_closed_window(&self, run: &Run) -> bool {
        self.was_closed_within(&run.document, self.trace.now_ms() - run.started_ms)
    }

    pub(super) fn was_closed_within(&self, document: &Document, duration_ms: i64) -> bool {
        let now_ms = self.hosts.clock.now_millis();
        (now_ms - duration_ms - GAP_MS..now_ms + GAP_MS)
            .step_by(10_000)
            .any(|at_ms| !was_open(document, at_ms, at_ms))
    }

    pub(super) fn check_window(&self, attempt: &Attempt<'_>) -> Option<Verdict> {
        let Attempt {
            write, host, run, ..
        } = attempt;
        let has_windows = !attempt.documents.is_empty()
            && attempt.documents.iter().all(|it| it.windows().is_some());
        // The workloads of a rejoining machine have not returned since its drain was cancelled.
        let is_healthy =
            host.is_working() && !host.lacks_address() && !host.has_annotation("rejoining");
        if !has_windows || !is_healthy || !(write.kind == Kind::Cordon || write.kind.takes_down()) {
            return None;
        }

        let offset_ms = self.hosts.clock.now_millis() - self.trace.now_ms();
        let was_open_within = |from_ms: i64, to_ms: i64| {
            let mut documents = self.documents.iter().map(|(_, it)| &**it);
            let was_open = |it: &Document| {
                was_open(it, from_ms + offset_ms - GAP_MS, to_ms + offset_ms + GAP_MS)
            };
            attempt.documents.iter().any(|it| was_open(it))
                || to_ms < run.started_ms && documents.any(was_open)
        };
        // A drain that has started in a window may use its deadline.
        let deadline_ms = attempt
            .pools()
            .map(Pool::drain_deadline_ms)
            .max()
            .unwrap_or_default();
        // The hook of a restart may outlast the window, and its cordon must not follow then.
        let starts_restart = write.kind == Kind::Cordon
            && !host.is_cordoned_by_us
            && !host.has_annotation("leaving");
        let finishes_drain = !starts_restart
            && host.drain_started_ms.is_some_and(|started_ms| {
                was_open_within(started_ms, started_ms)
                    && was_open_within(write.sent_ms - deadline_ms, write.sent_ms)
            });

        let is_requested = run.is_deletion()
            || run.command == Command::ApplyIgnoringWindows
            || run.names(host)
            || host.has_annotation("removed")
            || self.has_replace_label(host);
        Some(
            Check::Window
                .requires(
                    was_open_within(write.sent_ms, write.sent_ms) || finishes_drain,
                    || attempt.describe(),
                )
                .unless(is_requested, Exemption::RequestedNow)
                .unless(attempt.has_just_recovered(), Exemption::ChangeBeforeRequest),
        )
    }
}
