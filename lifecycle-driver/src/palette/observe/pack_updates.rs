//! Finds changed packs for which Palette still shows the status from before the change.

use std::collections::BTreeMap;

use jiff::Timestamp;
use lifecycle_core::Millis;
use palette_client::{Cluster, Pack, PackStatus};

/// An unchanged status is trusted after this time, because Palette may not renew it for every change.
pub(crate) const PACK_INSTALLATION_MS: Millis = 5 * 60_000;

/// The times in a pack's status. They are only compared with each other, because Palette has its own clock.
type StatusTimes = [Option<Timestamp>; 2];

struct TrackedPack {
    tag: String,
    values: String,
    times: StatusTimes,
    /// When the pack was seen to change, if its status has stayed the same since then.
    changed_ms: Option<Millis>,
}

/// The packs of one cluster, by the names of the profile and the pack.
#[derive(Default)]
pub(crate) struct PackUpdates(BTreeMap<(String, String), TrackedPack>);

impl PackUpdates {
    pub(crate) fn observe(&mut self, cluster: &Cluster, now_ms: Millis) {
        let earlier = std::mem::take(&mut self.0);
        for profile in &cluster.spec.profiles {
            for pack in &profile.packs {
                let mut statuses = cluster.status.iter().flat_map(|status| &status.packs);
                let status = statuses
                    .find(|status| status.profile_uid == profile.uid && status.name == pack.name);
                let key = (profile.name.clone(), pack.name.clone());
                let tracked = TrackedPack::new(pack, status, earlier.get(&key), now_ms);
                self.0.insert(key, tracked);
            }
        }
    }

    /// The values of a pack stay the same when one of its variables changes.
    pub(crate) fn record_changed_variables(&mut self, now_ms: Millis) {
        for pack in self
            .0
            .values_mut()
            .filter(|pack| pack.values.contains(".spectro.var."))
        {
            pack.changed_ms = Some(now_ms);
        }
    }

    pub(crate) fn has_stale_status(&self, now_ms: Millis) -> bool {
        let mut changes = self.0.values().filter_map(|pack| pack.changed_ms);
        changes.any(|changed_ms| now_ms - changed_ms < PACK_INSTALLATION_MS)
    }
}

impl TrackedPack {
    fn new(
        pack: &Pack,
        status: Option<&PackStatus>,
        earlier: Option<&Self>,
        now_ms: Millis,
    ) -> Self {
        let times = [
            status.and_then(|status| status.end_time),
            status.and_then(|status| status.condition.as_ref()?.last_transition_time),
        ];
        let stale = earlier.filter(|earlier| earlier.times == times);
        let changed_ms = stale.and_then(|earlier| {
            let has_changed = earlier.tag != pack.tag || earlier.values != pack.values;
            has_changed.then_some(now_ms).or(earlier.changed_ms)
        });
        Self {
            tag: pack.tag.clone(),
            values: pack.values.clone(),
            times,
            changed_ms,
        }
    }
}
