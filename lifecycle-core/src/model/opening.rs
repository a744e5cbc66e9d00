//! Maintenance windows as the engine sees them: intervals of time, without calendars or time zones.

use crate::Millis;
use crate::prelude::*;

/// One occurrence of a maintenance window.
#[data(Copy, Eq)]
#[non_exhaustive]
pub struct Opening {
    /// When the window opens, in milliseconds since the Unix epoch.
    pub start_ms: Millis,
    /// When the window closes, in milliseconds since the Unix epoch. This time is outside the window.
    pub end_ms: Millis,
}

impl Opening {
    /// Returns the interval from `start_ms` up to, but excluding, `end_ms`.
    #[must_use]
    pub const fn new(start_ms: Millis, end_ms: Millis) -> Self {
        Self { start_ms, end_ms }
    }
}

/// How a plan fits into the maintenance windows, if every step takes its median time.
#[data(Default, Eq)]
#[non_exhaustive]
pub struct WindowSchedule {
    /// Number of windows in which machines are taken out of service.
    pub windows: u32,
    /// The first opening that the plan waits for, in milliseconds since the Unix epoch. Absent if the current window
    /// is enough.
    pub waits_until_ms: Option<Millis>,
    /// When the plan ends, in milliseconds since the Unix epoch.
    pub ends_ms: Millis,
    /// The schedule as text, such as `needs 3 windows; ends Sun 17 Jan, about 02:10 CET`.
    pub summary: String,
}
