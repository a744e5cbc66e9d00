//! A reader's position in the event log, whose IDs become visible out of order.
//!
//! MAAS assigns an ID when a transaction writes an event, and shows the event when that transaction commits. A reader
//! that continues after the highest ID would skip the late events. Each read therefore starts before the recent gaps.
//! A gap that is open at the first read stays unknown, until the reader's next complete read of the machines.

use std::collections::{BTreeMap, BTreeSet};

use jiff::{SignedDuration, Timestamp};

use crate::{Event, EventFilter};

/// How long a gap is read again. Most gaps stay: they are rolled back, or belong to audit events or hidden machines.
const MAX_COMMIT_DELAY: SignedDuration = SignedDuration::from_secs(60);
/// The largest page that MAAS allows.
const PAGE_SIZE: u16 = 1000;

/// The events that a reader has seen. The default has read nothing yet.
#[doc(hidden)]
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct EventPosition {
    newest: Option<i64>,
    /// The ID before each recent gap, with the time at which the gap was found.
    gaps: BTreeMap<i64, Timestamp>,
    /// The IDs after the oldest gap that are no longer new.
    seen: BTreeSet<i64>,
}

impl EventPosition {
    /// Returns whether a page has been read.
    #[must_use]
    pub const fn is_started(&self) -> bool {
        self.newest.is_some()
    }

    /// Returns the filter for the next page.
    #[must_use]
    pub fn filter(&self) -> EventFilter {
        let filter = EventFilter::new().level("DEBUG");
        match self.last_settled_id() {
            Some(id) => filter.after(id).limit(PAGE_SIZE.into()),
            None => filter.limit(1),
        }
    }

    /// Returns whether more events may follow this page.
    #[must_use]
    pub fn is_full(page: &[Event]) -> bool {
        page.len() >= PAGE_SIZE.into()
    }

    /// Takes a page that was requested at `read_at`, and returns its new events. The first page has none.
    pub fn advance(&mut self, mut page: Vec<Event>, read_at: Timestamp) -> Vec<Event> {
        let is_full = Self::is_full(&page);
        let settled = self.last_settled_id();
        page.retain(|event| Some(event.id) > settled && self.seen.insert(event.id));
        page.sort_by_key(|event| event.id);

        for event in &page {
            if let Some(newest) = self.newest.filter(|newest| event.id - 1 > *newest) {
                self.gaps.insert(newest, read_at);
            }
            self.newest = self.newest.max(Some(event.id));
        }
        self.newest.get_or_insert(0);

        // Reading a full page again would never reach the later events.
        self.gaps
            .retain(|_, found_at| !is_full && read_at.duration_since(*found_at) < MAX_COMMIT_DELAY);
        let still_open = self.last_settled_id();
        self.seen.retain(|id| Some(*id) > still_open);

        if settled.is_some() { page } else { Vec::new() }
    }

    fn last_settled_id(&self) -> Option<i64> {
        self.gaps.keys().next().copied().or(self.newest)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(
        position: &mut EventPosition,
        second: i64,
        visible: impl IntoIterator<Item = i64>,
    ) -> Vec<i64> {
        let after = position.filter().after;
        let ids = visible
            .into_iter()
            .filter(|id| Some(*id) > after)
            .take(PAGE_SIZE.into());
        let page = ids
            .map(|id| Event {
                id,
                ..Event::default()
            })
            .collect();
        let new = position.advance(page, Timestamp::from_second(second).unwrap());
        new.iter().map(|event| event.id).collect()
    }

    /// The IDs are those of a recording of MAAS 3.6.5.
    #[test]
    fn late_events_are_reported_once() {
        let mut position = EventPosition::default();
        assert_eq!(read(&mut position, 0, [49, 51]), [0; 0]);
        assert_eq!(
            read(&mut position, 4, [49, 50, 51, 52, 53, 56]),
            [50, 52, 53, 56]
        );
        assert_eq!(read(&mut position, 8, 49..=57), [54, 55, 57]);
        assert_eq!(read(&mut position, 70, 49..=57), [0; 0]);
        assert_eq!(position.filter().after, Some(57));
    }

    #[test]
    fn gap_before_a_full_page_does_not_stop_the_reader() {
        let mut position = EventPosition::default();
        read(&mut position, 0, [1]);
        assert_eq!(read(&mut position, 1, 3..1500).len(), 1000);
        assert_eq!(read(&mut position, 1, 3..1500).len(), 497);
    }
}
