//! The status that a cluster reports for its packs. While a pack is updated, it keeps its earlier status.

use serde_json::{Value, json};

use super::cluster::{ADD_ON_DEPLOY_MS, Cluster};
use crate::palette::profiles::pack::Pack;
use crate::palette::profiles::profile::Profile;
use crate::palette::state::State;
use crate::palette::state::format_time;
use crate::palette::trouble::Trouble;

const SLOW_INSTALLATION_MS: i64 = 4 * 60_000;

/// A requested change of a pack.
#[derive(Clone, Debug)]
pub(crate) struct PackUpdate {
    requested_ms: i64,
    /// `None` for a new pack.
    earlier_status: Option<Value>,
}

impl Cluster {
    /// Starts to install the packs of `profiles` that differ from those that the cluster has.
    pub(crate) fn record_pack_updates(&mut self, profiles: &[Profile], now_ms: i64) {
        for pack in profiles.iter().flat_map(|profile| &profile.packs) {
            let earlier = self.packs().find(|earlier| earlier.name == pack.name);
            if earlier != Some(pack) {
                let update = PackUpdate {
                    requested_ms: now_ms,
                    earlier_status: earlier.map(|earlier| self.pack_status_json(earlier, now_ms)),
                };
                self.pack_updates.insert(pack.name.clone(), update);
            }
        }
    }

    pub(crate) fn packs_json(&self, state: &State) -> Vec<Value> {
        if state.rules.omits_pack_status {
            return Vec::new();
        }
        let statuses = self.profiles.iter().flat_map(|profile| {
            profile.packs.iter().map(|pack| {
                let mut status = self.pack_status_json(pack, state.now_ms);
                status["profileUid"] = profile.uid.clone().into();
                status
            })
        });
        statuses.collect()
    }

    /// Returns the pack that an injected `FailedPack` fault affects, which is the last pack.
    pub(crate) fn failed_pack(&self, now_ms: i64) -> Option<&String> {
        let pack = self.packs().last()?;
        self.has_trouble(Trouble::FailedPack, now_ms)
            .then_some(&pack.name)
    }

    fn packs(&self) -> impl Iterator<Item = &Pack> {
        self.profiles.iter().flat_map(|profile| &profile.packs)
    }

    /// Returns the names of the packs whose installation has not ended.
    pub(crate) fn installing_packs(&self, now_ms: i64) -> Vec<String> {
        self.packs()
            .filter(|pack| self.installation_times_ms(pack, now_ms).1.is_none())
            .map(|pack| pack.name.clone())
            .collect()
    }

    /// Returns when the latest installation of a pack started, and when it ended if it has.
    fn installation_times_ms(&self, pack: &Pack, now_ms: i64) -> (i64, Option<i64>) {
        let update = self.pack_updates.get(&pack.name);
        let started_ms = update.map_or(self.created_ms, |update| update.requested_ms);
        let slow_since_ms = self.trouble_started_ms(Trouble::SlowPacks, started_ms);
        let duration_ms = match slow_since_ms {
            Some(since_ms) if since_ms < started_ms + ADD_ON_DEPLOY_MS => SLOW_INSTALLATION_MS,
            _ => ADD_ON_DEPLOY_MS,
        };
        let ended_ms = self
            .provisioned_ms
            .map(|provisioned_ms| provisioned_ms.max(started_ms) + duration_ms);
        (started_ms, ended_ms.filter(|ended_ms| *ended_ms <= now_ms))
    }

    fn pack_status_json(&self, pack: &Pack, now_ms: i64) -> Value {
        let update = self.pack_updates.get(&pack.name);
        let (started_ms, ended_ms) = self.installation_times_ms(pack, now_ms);
        if ended_ms.is_none()
            && let Some(status) = update.and_then(|update| update.earlier_status.clone())
        {
            return status;
        }

        let mut status = json!({
            "name": pack.name, "version": pack.tag, "type": "spectro", "manifests": [], "services": [],
            "startTime": format_time(started_ms),
        });
        status["condition"] = if self.failed_pack(now_ms) == Some(&pack.name) {
            let message = "the pack's pods are not ready: CrashLoopBackOff";
            json!({"type": "Error", "status": "True", "reason": "Failed", "message": message})
        } else if let Some(ended_ms) = ended_ms {
            status["endTime"] = format_time(ended_ms).into();
            json!({"type": "Ready", "status": "True", "reason": "Deployed", "message": ""})
        } else {
            json!({"type": "Ready", "status": "False", "reason": "Pending", "message": ""})
        };
        status
    }
}
