//! Promise 8: no healthy machine is taken out of service outside the maintenance windows.
//!
//! The rules of Berlin's time zone in 2026 are written out, so that the checker shares no calendar with the driver.

use serde_json::Value;

use super::change::Kind;
use super::run::Run;
use super::{Attempt, Checker, Finding, GAP_MS};
use crate::pools::document::Document;
use crate::pools::steps::Command;

const HOUR_MS: i64 = 3_600_000;
const DAY_MS: i64 = 24 * HOUR_MS;
/// 03:00 on 29 March and on 25 October, in local time. A skipped or repeated time has the earlier offset.
const SUMMER_TIME: std::ops::Range<i64> =
    20_541 * DAY_MS + 3 * HOUR_MS..20_751 * DAY_MS + 3 * HOUR_MS;
const DEFAULT_DRAIN_DEADLINE_S: i64 = 900;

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

    pub(super) fn check_window(&self, attempt: &Attempt<'_>) -> Option<Finding> {
        let Attempt {
            change, host, run, ..
        } = attempt;
        let is_cordon = change.kind == Kind::Cordon
            && host.is_in_use()
            && host.is_serving()
            && !host.machine.osystem.is_empty();
        let has_windows = !attempt.documents.is_empty()
            && attempt.documents.iter().all(|it| it.windows().is_some());
        if !has_windows || !(is_cordon || attempt.takes_down_working_member()) {
            return None;
        }
        let is_requested = run.is_deletion()
            || run.command == Command::ApplyIgnoringWindows
            || run.names(host)
            || host.has_annotation("removed")
// Its release has started already, and only needs to be finished.
|| host.has_status(&["Releasing failed", "Failed disk erasing"]);
        // Its workloads have not returned since its drain was cancelled, or since its boot.
        let is_unavailable = self.shutdowns.has_been_unhealthy(host)
            || host.has_annotation("rejoining")
            || change.sent_ms - host.up_since_ms < 3 * GAP_MS;
        if !self
            .trace
            .check_applies("maintenance windows", !is_requested && !is_unavailable)
        {
            return None;
        }
        let starts_drain = is_cordon
            && run.disturbances.is_empty()
            && run
                .changed(Kind::Annotate)
                .any(|it| it.id() == host.id() && !it.has_annotation("leaving"));
        let deadlines = attempt.pools().map(|it| {
            it.0["drain_deadline_s"]
                .as_i64()
                .unwrap_or(DEFAULT_DRAIN_DEADLINE_S)
        });
        let overrun_ms = if starts_drain {
            0
        } else {
            deadlines.max().unwrap_or(DEFAULT_DRAIN_DEADLINE_S) * 1000
        };
        let sent_ms = self.hosts.clock.now_millis() - (self.trace.now_ms() - change.sent_ms);
        let is_allowed = attempt
            .documents
            .iter()
            .any(|it| was_open(it, sent_ms - overrun_ms - GAP_MS, sent_ms + GAP_MS));
        (!is_allowed).then(|| ("a closed window holds", attempt.describe()))
    }
}
