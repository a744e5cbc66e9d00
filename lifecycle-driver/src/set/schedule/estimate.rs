//! Estimates the time of a run by playing its schedule through with the planned duration of each document.

use std::collections::BTreeSet;

use super::footprint::count_fitting;
use super::{Capacity, Footprint, Schedule, ScheduleOptions};
use crate::status::canary::CANARY_WATCH_S;

/// The estimated time of a run in which documents may overlap.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunEstimate {
    /// The median and the 90th percentile, in seconds.
    pub(crate) duration_s: [u32; 2],
    /// The largest number of documents that run at once.
    pub(crate) most_at_once: Option<u32>,
    /// The documents that others wait for.
    pub(crate) canaries: Vec<String>,
    /// The median time until each document starts.
    pub(crate) starts_s: Vec<u32>,
}

impl RunEstimate {
    pub(crate) fn new(
        footprints: &[Footprint],
        options: ScheduleOptions,
        capacity: &Capacity,
    ) -> Self {
        let schedule = Schedule::new(footprints.to_vec(), options);
        let [median, slow] =
            [0, 1].map(|percentile| play(schedule.clone(), capacity.clone(), percentile));
        let canaries = footprints
            .iter()
            .enumerate()
            .filter(|(index, _)| schedule.is_canary(*index));
        Self {
            duration_s: [median.duration_s, slow.duration_s],
            most_at_once: options.is_concurrent().then_some(median.most_at_once),
            canaries: canaries
                .map(|(_, footprint)| footprint.name.clone())
                .collect(),
            starts_s: median.starts_s,
        }
    }

    /// Returns the expected time until the document at `index` starts, in seconds.
    #[must_use]
    pub fn start_s(&self, index: usize) -> Option<u32> {
        self.starts_s.get(index).copied()
    }
}

struct Played {
    duration_s: u32,
    most_at_once: u32,
    starts_s: Vec<u32>,
}

fn play(mut schedule: Schedule, mut capacity: Capacity, percentile: usize) -> Played {
    let mut played = Played {
        duration_s: 0,
        most_at_once: 0,
        starts_s: vec![0; schedule.pending().count()],
    };
    // The end and the position of each running document.
    let mut ends = BTreeSet::new();
    // When the last machine of each finished document has been erased.
    let mut erasures = Vec::new();

    loop {
        let round = schedule.advance(Some(&capacity));
        let mut has_freed_slot = false;
        for index in round.started {
            let footprint = schedule.footprint(index).clone();
            let start_s =
                first_free_machine_s(&footprint, &capacity, &mut erasures, played.duration_s);
            let watch_s = if schedule.is_canary(index) {
                CANARY_WATCH_S
            } else {
                0
            };
            let end_s = start_s
                .saturating_add(footprint.duration_s[percentile])
                .saturating_add(watch_s);
            played.starts_s[index] = start_s;
            ends.insert((end_s, index));
            if footprint.is_idle {
                schedule.record_wait(index, footprint);
                has_freed_slot = true;
            }
        }
        if has_freed_slot {
            continue;
        }

        let busy = u32::try_from(schedule.queue.running_count()).unwrap_or(u32::MAX);
        played.most_at_once = played.most_at_once.max(busy);
        let Some((end_s, index)) = ends.pop_first() else {
            return played;
        };
        played.duration_s = end_s;
        erasures.push(end_s.saturating_add(schedule.footprint(index).erasure_s[percentile]));
        capacity.settle(schedule.footprint(index));
        schedule.record_end(index, true);
    }
}

/// Returns when a document can start. It waits for an erasure if no other machine is free.
fn first_free_machine_s(
    footprint: &Footprint,
    capacity: &Capacity,
    erasures: &mut Vec<u32>,
    now_s: u32,
) -> u32 {
    erasures.retain(|end_s| *end_s > now_s);
    let must_wait = || {
        let mut needs = footprint.needs.iter();
        needs.any(|need| count_fitting(&capacity.free, &need.required) as usize <= erasures.len())
    };
    erasures
        .iter()
        .min()
        .filter(|_| must_wait())
        .copied()
        .unwrap_or(now_s)
}
