//! Estimates the clock skew between this host and a server from the `Date` response header.

use std::sync::atomic::{AtomicI64, Ordering};

use http::{HeaderMap, header};
use jiff::{SignedDuration, Timestamp, fmt::rfc2822::DateTimeParser};

/// The `Date` header has a resolution of one second.
const RESOLUTION_MS: i64 = 1000;

/// The offset from local time to server time, in milliseconds. It is 0 until a response proves that the clocks differ.
#[derive(Debug, Default)]
pub(super) struct ServerTime(AtomicI64);

impl ServerTime {
    /// Updates the offset from a response, whose `Date` lies between the local send and receive times.
    pub(super) fn update_offset(&self, headers: &HeaderMap, sent: Timestamp, received: Timestamp) {
        static DATE_PARSER: DateTimeParser = DateTimeParser::new();
        // The `Date` of a cached response is stale.
        if headers.contains_key(header::AGE) {
            return;
        }
        let date = headers
            .get(header::DATE)
            .and_then(|value| value.to_str().ok());
        let Some(date) = date.and_then(|text| DATE_PARSER.parse_timestamp(text).ok()) else {
            return;
        };
        let date = date.as_millisecond();
        let least = date.saturating_sub(received.as_millisecond());
        let most = date.saturating_sub(sent.as_millisecond()) + RESOLUTION_MS;
        if least <= most {
            let known = self.0.load(Ordering::Relaxed);
            self.0.store(known.clamp(least, most), Ordering::Relaxed);
        }
    }

    /// Converts a local timestamp to server time.
    pub(super) fn to_server_time(&self, local: Timestamp) -> Timestamp {
        let ahead = SignedDuration::from_millis(self.0.load(Ordering::Relaxed));
        local.saturating_add(ahead).unwrap_or(local)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn date_header(date: &str) -> HeaderMap {
        HeaderMap::from_iter([(header::DATE, date.parse().unwrap())])
    }

    #[test]
    fn clock_is_corrected_only_if_the_skew_is_certain() {
        let time = ServerTime::default();
        let sent: Timestamp = "2026-03-01T10:00:00.9Z".parse().unwrap();
        let received: Timestamp = "2026-03-01T10:00:02.1Z".parse().unwrap();
        time.update_offset(
            &date_header("Sun, 01 Mar 2026 10:00:01 GMT"),
            sent,
            received,
        );
        assert_eq!(time.to_server_time(received), received);
        time.update_offset(&date_header("not a date"), sent, received);
        assert_eq!(time.to_server_time(received), received);

        time.update_offset(
            &date_header("Sun, 01 Mar 2026 11:00:01 GMT"),
            sent,
            received,
        );
        let ahead = time.to_server_time(received).duration_since(received);
        assert_eq!(ahead.as_secs(), 3598);
        // A consistent response does not change the offset, so times stay in order.
        time.update_offset(
            &date_header("Sun, 01 Mar 2026 11:00:00 GMT"),
            sent,
            received,
        );
        assert_eq!(
            time.to_server_time(received).duration_since(received),
            ahead
        );
    }
}
