//! Converts weekly maintenance windows to the intervals that the engine compares.

use jiff::civil::Time;
use jiff::tz::{TimeZone, TimeZoneDatabase};
use jiff::{Timestamp, ToSpan};
use lifecycle_core::spec::{ClusterDocument, MaintenanceWindow, PoolsDocument};
use lifecycle_core::{Code, Finding, Millis, Opening, ms_of};

use crate::time_zone_hint::time_zone_hint;

/// A window lasts at most a week, and a drain can outlast it.
const PAST_DAYS: usize = 9;
/// A century is longer than any rollout that is worth planning.
const MAX_WEEKS: usize = 5200;

/// The maintenance windows of a valid document.
#[derive(Clone, Copy)]
pub(crate) struct Calendar<'a>(&'a [MaintenanceWindow]);

impl<'a> Calendar<'a> {
    pub(crate) fn of(document: &'a PoolsDocument) -> Option<Self> {
        document.maintenance_windows.as_deref().map(Self)
    }

    /// Returns the recent openings, and enough future ones to give each of `machines` a week. Overlaps are merged.
    pub(crate) fn openings(self, now_ms: Millis, machines: usize) -> Vec<Opening> {
        let days = PAST_DAYS + 7 * (machines.min(MAX_WEEKS) + 3);
        let mut openings: Vec<_> = self
            .0
            .iter()
            .filter_map(|window| occurrences(window, now_ms, days))
            .flatten()
            .collect();
        openings.sort_by_key(|opening| opening.start_ms);
        openings.dedup_by(|next, earlier| {
            let overlaps = next.start_ms <= earlier.end_ms;
            if overlaps {
                earlier.end_ms = earlier.end_ms.max(next.end_ms);
            }
            overlaps
        });
        openings
    }

    /// Formats a time in the zone of the first window, with a `strftime` format.
    pub(crate) fn format(self, at_ms: Millis, format: &str) -> String {
        let zone = self
            .0
            .first()
            .and_then(|window| find_zone(&window.time_zone))
            .unwrap_or(TimeZone::UTC);
        Timestamp::from_millisecond(at_ms)
            .unwrap_or_default()
            .to_zoned(zone)
            .strftime(format)
            .to_string()
    }

    /// Formats an opening, such as `Sat 16 Jan, 22:00 CET`.
    pub(crate) fn format_opening(self, at_ms: Millis) -> String {
        self.format(at_ms, "%a %-d %b, %H:%M %Z")
    }
}

fn occurrences(
    window: &MaintenanceWindow,
    now_ms: Millis,
    days: usize,
) -> Option<impl Iterator<Item = Opening>> {
    let zone = find_zone(&window.time_zone)?;
    let [hour, minute, second] = window.start_time()?;
    let time = Time::new(hour, minute, second, 0).ok()?;

    let today = zone
        .to_datetime(Timestamp::from_millisecond(now_ms).ok()?)
        .date();
    let is_open: [bool; 7] = std::array::from_fn(|day| window.opens_on(day));
    let dates = today
        .saturating_sub((PAST_DAYS as i32).days())
        .series(1.day())
        .take(days);
    let dates = dates.filter(move |date| {
        is_open[usize::from(date.weekday().to_monday_zero_offset().unsigned_abs())]
    });

    Some(dates.filter_map(move |date| {
        // A skipped time moves forward by the gap, and a repeated time means its first occurrence.
        let start_ms = zone
            .to_ambiguous_timestamp(date.to_datetime(time))
            .compatible()
            .ok()?
            .as_millisecond();
        Some(Opening::new(start_ms, start_ms + ms_of(window.duration_s)))
    }))
}

/// Prefers the system's rules, which may be newer than the bundled ones.
fn find_zone(name: &str) -> Option<TimeZone> {
    // Only bundled names are accepted, so that a document is valid on every host or on none.
    let bundled = TimeZoneDatabase::bundled()
        .get(name.trim())
        .ok()
        .filter(|zone| !zone.is_unknown())?;
    Some(TimeZone::get(name.trim()).unwrap_or(bundled))
}

fn unknown_zone(path: String, name: &str) -> Finding {
    let message = format!(
        "unknown time zone {:?}",
        sdk_transport::text::shorten(name.to_owned(), 80)
    );
    Finding::new(Code::Invalid, path, message).hint(time_zone_hint(name))
}

/// Validates a cluster document, including its time zone.
pub(crate) fn check_cluster(document: &ClusterDocument) -> Vec<Finding> {
    let unknown = document.time_zone.as_ref().and_then(|name| {
        let finding = unknown_zone("/time_zone".to_owned(), name);
        // Palette gets the name as it is written.
        let zone = TimeZoneDatabase::bundled().get(name.trim()).ok();
        match zone.as_ref().and_then(TimeZone::iana_name) {
            Some(known) if known == name => None,
            Some(known) => Some(finding.hint(format!("did you mean \"{known}\"?"))),
            None => Some(finding),
        }
    });
    unknown.into_iter().chain(document.check()).collect()
}

/// Validates a machine pools document, including its time zones.
pub(crate) fn check_document(document: &PoolsDocument) -> Vec<Finding> {
    let windows = document.maintenance_windows.iter().flatten().enumerate();
    let unknown = windows
        .filter(|(_, window)| find_zone(&window.time_zone).is_none())
        .map(|(index, window)| {
            let path = format!("/maintenance_windows/{index}/time_zone");
            unknown_zone(path, &window.time_zone)
        });

    unknown.chain(document.check()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn window(day: &str, start: &str, hours: u32) -> MaintenanceWindow {
        let mut window = MaintenanceWindow::new(start, hours * 3600, "Europe/Berlin");
        window.days = Some(vec![day.to_owned()]);
        window
    }

    /// Returns the window that is open at `now`, or else the next one, in UTC.
    fn next(windows: &[MaintenanceWindow], now: &str) -> String {
        let now_ms = now.parse::<Timestamp>().unwrap().as_millisecond();
        let opening = Calendar(windows)
            .openings(now_ms, 0)
            .into_iter()
            .find(|it| it.end_ms > now_ms)
            .unwrap();
        [opening.start_ms, opening.end_ms]
            .map(|it| {
                Timestamp::from_millisecond(it)
                    .unwrap()
                    .strftime("%d %H:%M")
                    .to_string()
            })
            .join(" to ")
    }

    #[test]
    fn start_that_daylight_saving_skips_moves_forward() {
        assert_eq!(
            next(&[window("sun", "02:30", 1)], "2027-03-27T00:00Z"),
            "28 01:30 to 28 02:30"
        );
    }

    #[test]
    fn start_that_daylight_saving_repeats_opens_once() {
        let windows = [window("sun", "02:30", 1)];
        assert_eq!(next(&windows, "2027-10-30T00:00Z"), "31 00:30 to 31 01:30");
        assert_eq!(next(&windows, "2027-10-31T01:30Z"), "07 01:30 to 07 02:30");
    }

    #[test]
    fn duration_is_elapsed_time_across_midnight_and_a_clock_change() {
        assert_eq!(
            next(&[window("sat", "22:00", 6)], "2027-03-28T02:59Z"),
            "27 21:00 to 28 03:00"
        );
    }

    #[test]
    fn no_start_time_loses_or_gains_a_window_at_a_clock_change() {
        let now_ms = "2027-01-10T00:00Z"
            .parse::<Timestamp>()
            .unwrap()
            .as_millisecond();

        // They change at 02:00, at midnight, and by half an hour.
        for zone in ["Europe/Berlin", "America/Santiago", "Australia/Lord_Howe"] {
            for minutes in (0..1440).step_by(15) {
                let daily = [MaintenanceWindow::new(
                    format!("{}:{:02}", minutes / 60, minutes % 60),
                    600,
                    zone,
                )];
                let openings = Calendar(&daily).openings(now_ms, 50);
                let hours = Vec::from_iter(
                    openings
                        .windows(2)
                        .map(|it| (it[1].start_ms - it[0].start_ms) as f64 / 3.6e6),
                );

                assert!(
                    hours.iter().all(|it| (23.0..=25.0).contains(it)),
                    "{daily:?}"
                );
                assert_eq!(
                    hours.iter().filter(|it| (**it - 24.0).abs() > 0.1).count(),
                    2,
                    "{daily:?}"
                );
            }
        }
    }

    #[test]
    fn overlapping_and_adjacent_windows_merge() {
        let windows = [
            window("sun", "04:00", 1),
            window("sat", "22:00", 6),
            window("sat", "23:00", 1),
        ];
        assert_eq!(next(&windows, "2027-01-15T00:00Z"), "16 21:00 to 17 04:00");
    }

    #[test]
    fn days_and_times_are_read_as_people_type_them() {
        for day in ["Saturday", "SAT", "sa", "Sat.", "saturdays", "sat-mon"] {
            for start in ["22:00", "22:00:00", "10pm", "10:00 PM"] {
                assert_eq!(
                    next(&[window(day, start, 1)], "2027-01-13T00:00Z"),
                    "16 21:00 to 16 22:00",
                    "{day} {start}"
                );
            }
        }
        assert_eq!(window("sat", "12am", 1).start_time(), Some([0; 3]));
        for start in [
            "24:00",
            "22",
            "22:5",
            "13pm",
            "22:60",
            "-1:00",
            "1:00:00:00",
            "",
        ] {
            assert_eq!(window("sat", start, 1).start_time(), None, "{start}");
        }
    }
}
