//! Timestamps and durations as integers, and their formatting.
use crate::prelude::*;

/// Milliseconds since the Unix epoch.
pub type Millis = i64;

/// Minimum time from the start of a deletion or abort until a force delete is allowed: 15 minutes, in milliseconds.
pub const FORCE_DELETE_AFTER_MS: i64 = 900_000;

/// Converts seconds to milliseconds.
#[must_use]
pub const fn ms_of(seconds: u32) -> Millis {
    seconds as i64 * 1000
}

/// Converts milliseconds to seconds, rounding up so that a value over a limit never prints as equal to it.
pub(crate) const fn seconds_rounded_up(ms: Millis) -> i64 {
    ms.saturating_add(999) / 1000
}

/// Formats a duration in milliseconds to the second, such as `45s`, `15m` or `14m59s`.
///
/// Rounds up, so that a countdown shows `0s` only when it has ended.
#[must_use]
pub fn clock_text(ms: u64) -> String {
    let seconds = ms.div_ceil(1000);
    if seconds == 0 {
        return "0s".to_owned();
    }
    let parts = [
        (seconds / 3600, "h"),
        (seconds / 60 % 60, "m"),
        (seconds % 60, "s"),
    ];
    let parts = parts.into_iter().filter(|(count, _)| *count > 0);
    let parts: Vec<String> = parts
        .map(|(count, unit)| format!("{count}{unit}"))
        .collect();
    parts.concat()
}

/// Formats a duration in seconds, such as `45s`, `15m` or `1h51m`. From 2 minutes on, rounds to the nearest minute.
#[must_use]
pub fn duration_text(seconds: u32) -> String {
    let seconds = u64::from(seconds);
    let rounded = if seconds < 120 {
        seconds
    } else {
        (seconds + 30) / 60 * 60
    };
    clock_text(rounded * 1000)
}

/// Formats a timestamp for display, such as `2026-02-02 02:40:00 UTC`.
#[must_use]
pub fn moment_text(at: Millis) -> String {
    const DAYS_PER_ERA: i64 = 146_097;
    let seconds = at.div_euclid(1000);
    let days = seconds.div_euclid(86_400);
    let of_day = seconds.rem_euclid(86_400);
    // The Gregorian calendar repeats every 400 years; counted from 1 March of year 0 a leap day is the last of its year.
    let days = days + 719_468;
    let era = days.div_euclid(DAYS_PER_ERA);
    let of_era = days.rem_euclid(DAYS_PER_ERA);
    let year_of_era = (of_era - of_era / 1460 + of_era / 36_524 - of_era / 146_096) / 365;
    let of_year = of_era - (365 * year_of_era + year_of_era / 4 - year_of_era / 100);
    let from_march = (5 * of_year + 2) / 153;
    let day = of_year - (153 * from_march + 2) / 5 + 1;
    let month = if from_march < 10 {
        from_march + 3
    } else {
        from_march - 9
    };
    let year = era * 400 + year_of_era + i64::from(month <= 2);
    let hour = of_day / 3600;
    let minute = of_day % 3600 / 60;
    let second = of_day % 60;
    format!("{year:04}-{month:02}-{day:02} {hour:02}:{minute:02}:{second:02} UTC")
}
