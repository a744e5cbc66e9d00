//! Finds the packs that Palette is installing, and those for which it still shows the status from before a change.

use std::collections::BTreeMap;

use lifecycle_core::Millis;
use lifecycle_core::spec::fingerprint;
use palette_client::{Cluster, ClusterState, Pack, PackStatus, ProfileType};

use crate::palette::store::rollout_record::{PackRecord, RolloutRecord};
use crate::plan::text::format_names;
use crate::remaining::{UnfinishedPack, WorkState};
use crate::warning_codes::NOT_VERIFIED;
use crate::{Problem, Status};

/// An unchanged status is trusted after this time, because Palette may not renew it for every change.
pub(crate) const PACK_INSTALLATION_MS: Millis = 5 * 60_000;

struct TrackedPack {
    current: PackRecord,
    is_addon: bool,
    uses_variables: bool,
    /// Whether the pack is known to have changed.
    is_changed: bool,
    /// When the pack changed, if its status has stayed the same since then.
    stale_since_ms: Option<Millis>,
    /// When Palette began to install it, on the driver's clock.
    started_ms: Option<Millis>,
    /// Whether it was installed or changed under this watch, and Palette reports no status for it.
    is_unreported: bool,
}

/// The packs of one cluster, by the names of the profile and the pack.
#[derive(Default)]
pub(crate) struct PackUpdates {
    packs: BTreeMap<(String, String), TrackedPack>,
    /// When Palette last applied a profile change, on its own clock, if that is recent and no pack has reacted to it.
    pub(crate) unanswered_ms: Option<Millis>,
    /// The same time on the driver's clock, unless the record says which packs that change concerns.
    unexplained_ms: Option<Millis>,
}

impl PackUpdates {
    /// Compares each pack with the previous poll, or else with the record. `offset_ms` converts Palette's times.
    pub(crate) fn observe(
        &mut self,
        cluster: &Cluster,
        record: &RolloutRecord,
        (now_ms, offset_ms): (Millis, Millis),
    ) {
        let to_local = |time_ms: Millis| (time_ms + offset_ms).min(now_ms);

        let is_recent = |applied_ms: &Millis| now_ms - to_local(*applied_ms) < PACK_INSTALLATION_MS;
        self.unanswered_ms = find_unanswered_change(cluster).filter(is_recent);
        let unexplained = self
            .unanswered_ms
            .filter(|ms| !explains_change(record, *ms));
        self.unexplained_ms = unexplained.map(to_local);

        let is_running = cluster.state() == Some(&ClusterState::Running);
        let earlier = std::mem::take(&mut self.packs);
        for profile in &cluster.spec.profiles {
            for pack in &profile.packs {
                let mut statuses = cluster.status.iter().flat_map(|status| &status.packs);
                let status = statuses
                    .find(|status| status.profile_uid == profile.uid && status.name == pack.name);
                let is_infra = matches!(
                    profile.kind,
                    Some(ProfileType::Cluster | ProfileType::Infra)
                );
                let mut tracked = TrackedPack::new(pack, status, !is_infra);
                let started = status.and_then(|status| status.start_time);
                tracked.started_ms = started.map(|time| to_local(time.as_millisecond()));

                let key = (profile.name.clone(), pack.name.clone());
                let recorded = record.packs.get(&profile.name);
                let recorded = recorded.and_then(|packs| packs.get(&pack.name));
                if let Some(earlier) = earlier.get(&key) {
                    tracked.compare_with(&earlier.current, now_ms);
                    tracked.is_changed |= earlier.is_changed;
                    if tracked.current == earlier.current {
                        tracked.stale_since_ms = earlier.stale_since_ms;
                    }
                } else if let Some((recorded, changed_ms)) = recorded.zip(record.changed_ms) {
                    tracked.compare_with(recorded, to_local(changed_ms));
                }

                let is_new = match earlier.get(&key) {
                    Some(earlier) => earlier.is_unreported,
                    None => !is_infra && (!earlier.is_empty() || !is_running),
                };
                tracked.is_unreported = status.is_none() && (is_new || tracked.is_changed);
                self.packs.insert(key, tracked);
            }
        }
    }

    /// Returns the warning about the new and changed packs for which Palette reports no status.
    pub(crate) fn unreported_warning(&self) -> Option<Problem> {
        let packs = self.packs.iter().filter(|(_, pack)| pack.is_unreported);
        let names: Vec<String> = packs.map(|((_, name), _)| name.clone()).collect();
        let message = "not verified that the packs without a status in Palette are installed";
        (!names.is_empty()).then(|| {
            Problem::warning(NOT_VERIFIED, message)
                .with_evidence("packs", format_names(&names))
                .hint("check their pods with kubectl")
        })
    }

    pub(crate) const fn has_unexplained_change(&self) -> bool {
        self.unexplained_ms.is_some()
    }

    /// The values of a pack stay the same when one of its variables changes.
    pub(crate) fn record_changed_variables(&mut self, now_ms: Millis) {
        for pack in self.packs.values_mut().filter(|pack| pack.uses_variables) {
            pack.is_changed = true;
            pack.stale_since_ms = Some(now_ms);
        }
    }

    /// Returns the packs of a profile as the record keeps them before a change.
    pub(crate) fn to_record(
        &self,
        profile: &str,
        changes_variables: bool,
    ) -> BTreeMap<String, PackRecord> {
        let packs = self.packs.iter().filter(|((owner, _), _)| owner == profile);
        let packs = packs.map(|((_, name), pack)| {
            let mut record = pack.current.clone();
            if pack.stale_since_ms.is_some() || (changes_variables && pack.uses_variables) {
                record.content.clear();
            }
            (name.clone(), record)
        });
        packs.collect()
    }

    /// Returns the packs that are not known to be installed. A pack that has failed is no work, but a failure.
    ///
    /// Palette's own tools wait only for add-ons, so a pack of the cluster profile counts only if it has changed or just begun.
    pub(crate) fn find_unfinished(
        &self,
        status: &Status,
    ) -> BTreeMap<(String, String), UnfinishedPack> {
        let is_recent = |changed_ms| status.at_ms - changed_ms < PACK_INSTALLATION_MS;
        let stale = self.packs.iter().filter_map(|(key, pack)| {
            let changed_ms = pack.stale_since_ms.max(self.unexplained_ms)?;
            let facts = UnfinishedPack {
                state: WorkState::Unknown,
                since_ms: Some(changed_ms),
            };
            is_recent(changed_ms).then(|| (key.clone(), facts))
        });

        let installing = status.unready_packs.iter().filter(|pack| !pack.failed);
        let installing = installing.filter_map(|pack| {
            let key = (pack.profile.clone(), pack.name.clone());
            let tracked = self.packs.get(&key)?;
            let counts =
                tracked.is_addon || tracked.is_changed || tracked.started_ms.is_some_and(is_recent);
            counts.then_some((
                key,
                UnfinishedPack {
                    state: WorkState::Open,
                    since_ms: tracked.started_ms,
                },
            ))
        });
        installing.chain(stale).collect()
    }
}

/// Returns whether the record says which packs the profile change at this time concerns.
fn explains_change(record: &RolloutRecord, applied_ms: Millis) -> bool {
    let is_own = |changed_ms: Millis| applied_ms - changed_ms < PACK_INSTALLATION_MS;
    let lists_packs = !record.packs.is_empty() && !record.follows_unknown_packs;
    record.applied_ms == Some(applied_ms) || (lists_packs && record.changed_ms.is_some_and(is_own))
}

/// Returns when Palette last applied a profile change, unless the installation of a pack has begun since.
fn find_unanswered_change(cluster: &Cluster) -> Option<Millis> {
    let status = cluster.status.as_ref()?;
    let applied = status.spc_apply.as_ref()?.patch_applied_time?;
    let mut times = status
        .packs
        .iter()
        .filter_map(|pack| pack.start_time.or(pack.end_time));
    times
        .all(|time| time < applied)
        .then(|| applied.as_millisecond())
}

impl TrackedPack {
    fn new(pack: &Pack, status: Option<&PackStatus>, is_addon: bool) -> Self {
        // The times are only compared with each other, because Palette has its own clock.
        let times = [
            status.and_then(|status| status.end_time),
            status.and_then(|status| status.condition.as_ref()?.last_transition_time),
        ];
        Self {
            current: PackRecord {
                content: fingerprint(&(&pack.tag, &pack.values)),
                status: fingerprint(&times),
            },
            is_addon,
            uses_variables: pack.values.contains(".spectro.var."),
            is_changed: false,
            stale_since_ms: None,
            started_ms: None,
            is_unreported: false,
        }
    }

    fn compare_with(&mut self, earlier: &PackRecord, changed_ms: Millis) {
        self.is_changed = self.current.content != earlier.content;
        let is_stale = self.is_changed && self.current.status == earlier.status;
        self.stale_since_ms = is_stale.then_some(changed_ms);
    }
}
