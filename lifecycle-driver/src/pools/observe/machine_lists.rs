//! The machine lists behind a snapshot, and the cache that limits how much of them a reconcile loop reads again.
//!
//! The lists are read sequentially, in the order in which a released machine passes through them: active members,
//! releasing members, free machines. Concurrent requests could miss the machine in every list.

use std::collections::BTreeSet;

use lifecycle_core::{ClusterSpec, Millis};
use maas_client::{Client, MachineFilter, NodeStatus, PowerState};
use sdk_transport::Error;

use super::member_search::{
    Ids, MemberSearch, ids_of, is_annotated_for, list_among, must_search_before_change,
};
use crate::inventory::cache::{EventCursor, merge_machines};
use crate::inventory::forecast::Listing;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::known_members::MemberSource;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::{
    RELEASE_STATUSES, is_modifiable_and_staying_in_pool, is_running,
};
use crate::pools::store::sizes::SizeOverrides;
use crate::pools::store::{list_members, parse_members};

/// Lists up to this length take MAAS less than a second, and are read whole while the pools are changing.
const SHORT_LIST: usize = 32;
/// The minimum time between two complete reads of a longer list.
const MIN_RELIST_MS: Millis = 10 * 60_000;
/// The members are read completely after this time, even if no drain is due.
const MAX_RELIST_MS: Millis = 30 * 60_000;

/// The machines that claim to be members of one document's pools, and the free machines in their resource pools.
#[derive(Clone, Default)]
pub(crate) struct MachineLists {
    pub(crate) at_ms: Millis,
    pub(crate) claimed: Vec<Member>,
    pub(crate) free: Vec<Member>,
}

impl MachineLists {
    /// Reads the members and, given a desired state, the free machines.
    pub(crate) async fn read(
        ctx: &Context,
        name: &str,
        desired: Option<&DesiredState>,
    ) -> Result<Self, Error> {
        let known = ctx.known_members.system_ids(name);
        let (at_ms, claimed) =
            Box::pin(MemberSearch::new(ctx, name, None).run(known.as_ref(), desired)).await?;
        let mut lists = Self {
            at_ms,
            claimed,
            free: Vec::new(),
        };
        lists.add_releasing_members(ctx, name, None).await?;
        ctx.known_members
            .add(name, ids_of(&lists.claimed), MemberSource::Read);

        if let Some(desired) = desired {
            lists.free = list_free_machines(ctx, &desired.spec).await?;
        }
        if ctx.forecast.is_enabled() {
            // A forecast can count a member that is being released as free.
            let members: Ids = ids_of(&lists.claimed).into_iter().collect();
            lists
                .free
                .retain(|machine| !members.contains(&machine.system_id));
        }
        Ok(lists)
    }

    async fn add_releasing_members(
        &mut self,
        ctx: &Context,
        name: &str,
        only: Option<&Ids>,
    ) -> Result<(), Error> {
        let releasing =
            list_among(ctx, MachineFilter::new().status(RELEASE_STATUSES), only).await?;
        self.claimed.extend(
            releasing
                .into_iter()
                .filter(|machine| is_annotated_for(machine, name)),
        );
        Ok(())
    }

    /// Returns the member that stores the engine's memory. Settings for the whole document are on it too.
    fn oldest_stable_member(&self) -> Option<&Member> {
        let stable = self.claimed.iter().filter(|machine| {
            is_modifiable_and_staying_in_pool(machine) && machine.disowned_by().is_none()
        });
        stable.min_by_key(|machine| (machine.created.at_ms(), &machine.system_id))
    }

    fn stored_sizes(&self) -> Option<SizeOverrides> {
        self.oldest_stable_member()?.sizes.clone()
    }
}

async fn list_free_machines(ctx: &Context, spec: &ClusterSpec) -> Result<Vec<Member>, Error> {
    let pools: BTreeSet<_> = spec
        .pools()
        .map(|pool| pool.resource_pool.clone())
        .collect();
    if let Some(mut machines) = ctx
        .forecast
        .list_resource_pools(&ctx.maas, &pools, Listing::Unheld)
        .await?
    {
        machines.retain(|machine| machine.status == NodeStatus::Ready);
        return parse_members(ctx, machines).await;
    }
    match free_machine_filter(spec) {
        Some(filter) => list_among(ctx, filter, None).await,
        None => Ok(Vec::new()),
    }
}

fn free_machine_filter(spec: &ClusterSpec) -> Option<MachineFilter> {
    let pools: BTreeSet<_> = spec
        .pools()
        .map(|pool| pool.resource_pool.clone())
        .collect();
    let ready = MachineFilter::new().status([NodeStatus::Ready]);
    // An empty name means any resource pool.
    Some(if pools.first()?.is_empty() {
        ready
    } else {
        ready.pool(pools.into_iter().collect::<Vec<_>>())
    })
}

/// What the pools were doing at the last tick.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Activity {
    /// The last tick failed, or there was none.
    #[default]
    Unknown,
    AtRest,
    Changing,
    /// The pools cannot reach their desired state, for example because no machine is free.
    Blocked,
}

/// The lists of the last tick. Of a long list, a tick reads only the machines that are changing, have a new event or
/// have lost power.
///
/// Tags and annotations change without an event, so [`confirm`](Self::confirm) must precede every action.
#[derive(Default)]
pub(crate) struct MachineCache {
    lists: MachineLists,
    events: EventCursor,
    /// The machines to read again.
    changed: Ids,
    /// The machines that the last tick took from the cache.
    unconfirmed: Ids,
    activity: Activity,
    /// When the members were last read completely. `None` if they must be.
    members_listed_ms: Option<Millis>,
    /// The same for the free machines, with their filter.
    free_listed: Option<(Millis, MachineFilter)>,
}

impl MachineCache {
    /// Returns the system IDs in the new events, and remembers them for the next read.
    pub(crate) async fn poll_events(&mut self, maas: &Client) -> Result<Ids, Error> {
        if !self.events.is_started() && self.lists.at_ms != 0 {
            self.invalidate();
        }
        let changed = self.events.poll(maas).await?;
        self.changed.extend(changed.iter().cloned());
        Ok(changed)
    }

    /// Records the outcome of a tick. `changing` are the machines to read again at the next one.
    pub(crate) fn set_activity(
        &mut self,
        activity: Activity,
        changing: impl Iterator<Item = String>,
    ) {
        self.activity = activity;
        self.changed.extend(changing);
    }

    /// Makes the next read complete.
    pub(crate) fn invalidate(&mut self) {
        self.members_listed_ms = None;
        self.free_listed = None;
    }

    /// Makes the next read include these machines, which have changed without an event.
    pub(crate) fn mark_changed(&mut self, system_ids: impl Iterator<Item = String>) {
        self.changed.extend(system_ids);
    }

    /// Returns the current lists.
    pub(crate) async fn read(
        &mut self,
        ctx: &Context,
        desired: &DesiredState,
    ) -> Result<MachineLists, Error> {
        let activity = std::mem::take(&mut self.activity);
        let is_long = self.lists.claimed.len().max(self.lists.free.len()) > SHORT_LIST;
        let needs_poll = is_long || !self.events.is_started();
        let may_have_missed_events =
            needs_poll && (self.poll_events(&ctx.maas).await.is_err() || self.events.is_behind());
        if may_have_missed_events {
            self.invalidate();
        }

        self.unconfirmed.clear();
        let before = ids_of(&self.lists.claimed);
        let sizes = self.lists.stored_sizes();
        self.read_members(ctx, desired, activity).await?;
        // Scaling changes an annotation on every member.
        let is_scaled = self.lists.stored_sizes() != sizes;
        if !self.unconfirmed.is_empty()
            && (is_scaled
                || must_search_before_change(
                    ctx,
                    &desired.spec.id,
                    Some(desired),
                    &self.lists.claimed,
                ))
        {
            self.read_members(ctx, desired, Activity::Unknown).await?;
        }

        let members = ids_of(&self.lists.claimed);
        self.lists
            .free
            .retain(|machine| !members.contains(&machine.system_id));
        self.changed.extend(before.difference(&members).cloned());
        self.changed.retain(|id| !members.contains(id));

        match free_machine_filter(&desired.spec) {
            Some(filter) => {
                self.read_free_machines(ctx, filter, activity, members == before)
                    .await?;
            }
            None => self.lists.free.clear(),
        }

        Ok(self.lists.clone())
    }

    async fn read_members(
        &mut self,
        ctx: &Context,
        desired: &DesiredState,
        activity: Activity,
    ) -> Result<(), Error> {
        let name = &desired.spec.id;
        let max_age_ms = match activity {
            Activity::Changing => MAX_RELIST_MS,
            Activity::Blocked => MIN_RELIST_MS,
            // Only a complete read shows an operator's request, such as the removal of a machine.
            Activity::AtRest | Activity::Unknown => 0,
        };
        let is_recent = self
            .members_listed_ms
            .is_some_and(|at| (0..max_age_ms).contains(&(ctx.now_ms() - at)));

        self.changed.extend(
            self.lists
                .oldest_stable_member()
                .map(|machine| machine.system_id.clone()),
        );
        let is_partial = is_recent && self.lists.claimed.len() > SHORT_LIST;
        if is_partial {
            Box::pin(self.mark_powered_off_members(ctx)).await?;
        }
        let only = is_partial.then_some(&self.changed);

        let known = ids_of(&self.lists.claimed);
        let found_by_command = ctx.known_members.system_ids(name);
        let earlier = match self.lists.at_ms {
            0 => found_by_command.as_ref(),
            _ => Some(&known),
        };
        let (at_ms, claimed) =
            Box::pin(MemberSearch::new(ctx, name, only).run(earlier, Some(desired))).await?;
        let mut fresh = MachineLists {
            at_ms,
            claimed,
            free: Vec::new(),
        };

        let missing = only.unwrap_or(&known) - &ids_of(&fresh.claimed);
        let is_restricted = only.is_some() || activity == Activity::AtRest;
        fresh
            .add_releasing_members(ctx, name, is_restricted.then_some(&missing))
            .await?;

        merge_machines(&mut self.lists.claimed, only, fresh.claimed);
        ctx.known_members
            .add(name, ids_of(&self.lists.claimed), MemberSource::Read);
        self.lists.at_ms = fresh.at_ms;
        self.unconfirmed = only.map(|read| &known - read).unwrap_or_default();
        if only.is_none() {
            self.members_listed_ms = Some(fresh.at_ms);
        }
        Ok(())
    }

    /// MAAS logs no event when its own poll finds a machine off. Every limit on disruptions depends on that state.
    async fn mark_powered_off_members(&mut self, ctx: &Context) -> Result<(), Error> {
        let running = self.lists.claimed.iter().filter(|it| is_running(it));
        let running: Ids = running.map(|it| it.system_id.clone()).collect();
        let filter = MachineFilter::new().power_state([PowerState::Off]);
        let listed = list_among(ctx, filter, Some(&(&running - &self.changed))).await?;
        let off = listed.into_iter().filter(|machine| !is_running(machine));
        self.changed.extend(off.map(|it| it.system_id.clone()));
        Ok(())
    }

    async fn read_free_machines(
        &mut self,
        ctx: &Context,
        filter: MachineFilter,
        activity: Activity,
        has_same_members: bool,
    ) -> Result<(), Error> {
        let listed = self
            .free_listed
            .as_ref()
            .filter(|(_, listed)| *listed == filter);
        let age_ms = listed.map(|(at_ms, _)| self.lists.at_ms - at_ms);
        if age_ms.is_some() && activity == Activity::AtRest && has_same_members {
            self.unconfirmed.extend(ids_of(&self.lists.free));
            return Ok(());
        }

        let is_recent =
            age_ms.is_some_and(|age_ms| activity == Activity::Changing || age_ms < MIN_RELIST_MS);
        let only = (is_recent && self.lists.free.len() > SHORT_LIST).then_some(&self.changed);
        let response = list_among(ctx, filter.clone(), only).await?;
        merge_machines(&mut self.lists.free, only, response);

        match only {
            Some(read) => self.unconfirmed.extend(&ids_of(&self.lists.free) - read),
            None => self.free_listed = Some((self.lists.at_ms, filter)),
        }
        self.changed.clear();
        Ok(())
    }

    /// Returns whether an action may rely on the last read of this machine. If not, the next read is up to date.
    pub(crate) async fn confirm(&mut self, ctx: &Context, system_id: &str) -> Result<bool, Error> {
        if !self.unconfirmed.contains(system_id) {
            return Ok(true);
        }
        self.changed.insert(system_id.to_owned());
        let now = list_members(ctx, &MachineFilter::new().system_id([system_id])).await?;
        let mut cached = self.lists.claimed.iter().chain(&self.lists.free);
        Ok(cached.find(|machine| machine.system_id == system_id) == now.first())
    }

    /// Returns whether the members were read recently enough to take one out of service. If not, the next read is
    /// complete. Whether a drain is safe depends on all members, so this is the best time for that read.
    pub(crate) fn confirm_availability(&mut self) -> bool {
        self.members_listed_ms = self
            .members_listed_ms
            .filter(|at_ms| self.lists.at_ms - at_ms < MIN_RELIST_MS);
        self.members_listed_ms.is_some()
    }
}
