//! Maintenance windows in plans, errors and the status. The disruption rule of the engine enforces them.

use std::collections::BTreeSet;

use lifecycle_core::{Millis, Opening, Plan, Verb, WindowSchedule, ms_of};
use sdk_transport::{Error, Suggestion, message};
use serde_json::json;

use crate::calendar::Calendar;
use crate::plan::format_count;
use crate::pools::context::error_codes::OUTSIDE_WINDOW;
use crate::status::count;
use crate::{ObservedCondition, Problem, Status};

/// The status condition that is `True` while work waits for a maintenance window.
pub const WAITING_FOR_WINDOW: &str = "WaitingForWindow";

const HALF_YEAR_MS: Millis = 182 * 86_400_000;

/// The maintenance window that work is waiting for.
#[derive(Clone)]
pub(crate) struct AwaitedWindow {
    pub(crate) opens_ms: Millis,
    /// The opening in the window's time zone.
    text: String,
}

impl AwaitedWindow {
    pub(crate) fn new(calendar: Option<Calendar<'_>>, opens_ms: Option<Millis>) -> Option<Self> {
        let (calendar, opens_ms) = calendar.zip(opens_ms)?;
        Some(Self {
            opens_ms,
            text: calendar.format_opening(opens_ms),
        })
    }

    pub(crate) fn describe(&self) -> String {
        format!("the next maintenance window opens {}", self.text)
    }

    pub(crate) fn add_to_status(&self, status: &mut Status) {
        status.next_window_ms = Some(self.opens_ms);
        status.conditions.push(condition(
            "True",
            format!("work is waiting: {}", self.describe()),
        ));
    }

    /// Returns the error that ends a one-shot run.
    pub(crate) fn to_error(&self, name: &str) -> Error {
        Error::refused(
            OUTSIDE_WINDOW,
            format!("the remaining work on \"{name}\" must wait for a maintenance window"),
        )
        .with_evidence("next window", &self.text)
        .with_details(json!({"next_window_ms": self.opens_ms}))
        .with_hint(message![
            "repeat ",
            Suggestion::Retry,
            " during the window, or use ",
            Suggestion::Option("ignore_windows")
        ])
    }

    /// Returns the warning for a plan that a one-shot run is not expected to finish.
    pub(crate) fn to_warning(&self) -> Problem {
        Problem::warning(
            OUTSIDE_WINDOW,
            "a single run stops while the maintenance window is closed",
        )
        .with_evidence("next window", &self.text)
        .hint(message![
            "run it again in each window, or use ",
            Suggestion::Option("ignore_windows")
        ])
    }
}

/// Returns the condition that tells the reader of a watch's events that a wait has ended.
pub(crate) fn end_of_wait() -> ObservedCondition {
    condition(
        "False",
        "no work is waiting for a maintenance window".to_owned(),
    )
}

fn condition(status: &str, message: String) -> ObservedCondition {
    ObservedCondition {
        name: WAITING_FOR_WINDOW.to_owned(),
        status: status.to_owned(),
        reason: String::new(),
        message,
    }
}

/// Returns how a plan that begins at `now_ms` uses the windows. The times of its steps begin at `origin_ms`.
pub(crate) fn schedule_of_plan(
    calendar: Calendar<'_>,
    openings: &[Opening],
    plan: &Plan,
    origin_ms: Millis,
    now_ms: Millis,
) -> Option<WindowSchedule> {
    let drains = plan.steps.iter().filter(|step| {
        plan.feasible
            && step
                .actions
                .iter()
                .any(|action| matches!(action.verb, Verb::Drain { .. }))
    });
    let used = drains.filter_map(|step| {
        let at_ms = step.at_ms - origin_ms + now_ms;
        first_unfinished(openings, at_ms).filter(|opening| opening.start_ms <= at_ms)
    });

    to_schedule(
        calendar,
        &used.map(|opening| opening.start_ms).collect(),
        now_ms,
        now_ms + ms_of(plan.duration_p50_s),
    )
}

/// Returns how a rolling restart uses the windows, if each of its rounds takes `round_s`.
pub(crate) fn schedule_of_rounds(
    calendar: Calendar<'_>,
    rounds: usize,
    round_s: u32,
    now_ms: Millis,
) -> Option<WindowSchedule> {
    let openings = calendar.openings(now_ms, rounds);
    let mut used = BTreeSet::new();
    let mut at_ms = now_ms;
    for _ in 0..rounds {
        let opening = first_unfinished(&openings, at_ms)?;
        used.insert(opening.start_ms);
        at_ms = at_ms.max(opening.start_ms) + ms_of(round_s);
    }
    to_schedule(calendar, &used, now_ms, at_ms)
}

fn first_unfinished(openings: &[Opening], at_ms: Millis) -> Option<&Opening> {
    openings.get(openings.partition_point(|opening| opening.end_ms <= at_ms))
}

/// `used` holds the start of each window that is needed.
fn to_schedule(
    calendar: Calendar<'_>,
    used: &BTreeSet<Millis>,
    now_ms: Millis,
    ends_ms: Millis,
) -> Option<WindowSchedule> {
    used.first()?;
    let year = if ends_ms - now_ms > HALF_YEAR_MS {
        " %Y"
    } else {
        ""
    };
    let end = calendar.format(ends_ms, &format!("%a %-d %b{year}, about %H:%M %Z"));
    let mut schedule = WindowSchedule::default();
    schedule.windows = count(used.iter());
    schedule.waits_until_ms = used.iter().copied().find(|start_ms| *start_ms > now_ms);
    schedule.ends_ms = ends_ms;
    schedule.summary = format!("needs {}; ends {end}", format_count(used.len(), "window"));
    Some(schedule)
}
