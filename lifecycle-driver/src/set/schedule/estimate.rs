//! Estimates the time of a run by playing its schedule through with the planned duration of each document.

use std::collections::BTreeSet;

use super::{Capacity, Footprint, Schedule, ScheduleOptions};

/// The estimated time of a run in which documents may overlap.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RunEstimate {
    /// The median and the 90th percentile, in seconds.
    pub(crate) duration_s: [u32; 2],
    /// The largest number of documents that run at once.
    pub(crate) most_at_once: u32,
}

impl RunEstimate {
    pub(crate) fn new(
        footprints: &[Footprint],
        options: ScheduleOptions,
        capacity: &Capacity,
    ) -> Self {
        let [median, slow] = [0, 1].map(|percentile| {
            let schedule = Schedule::new(footprints.to_vec(), options);
            play(schedule, capacity.clone(), percentile)
        });
        Self {
            duration_s: [median.duration_s, slow.duration_s],
            most_at_once: median.most_at_once,
        }
    }
}

struct Played {
    duration_s: u32,
    most_at_once: u32,
}

fn play(mut schedule: Schedule, mut capacity: Capacity, percentile: usize) -> Played {
    let mut played = Played {
        duration_s: 0,
        most_at_once: 0,
    };
    // The end and the position of each running document.
    let mut ends = BTreeSet::new();

    loop {
        let round = schedule.advance(Some(&capacity));
        let mut has_freed_slot = false;
        for index in round.started {
            let footprint = schedule.footprint(index).clone();
            let end_s = played
                .duration_s
                .saturating_add(footprint.duration_s[percentile]);
            ends.insert((end_s, index));
            if footprint.is_idle {
                schedule.record_wait(index, footprint);
                has_freed_slot = true;
            }
        }
        if has_freed_slot {
            continue;
        }

        let busy = ends
            .iter()
            .filter(|(_, index)| !schedule.footprint(*index).is_idle);
        played.most_at_once = played.most_at_once.max(crate::status::count(busy));
        let Some((end_s, index)) = ends.pop_first() else {
            return played;
        };
        played.duration_s = end_s;
        capacity.settle(schedule.footprint(index));
        schedule.record_end(index, true);
    }
}
