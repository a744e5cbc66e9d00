//! Finds the machines that a repair has replaced and that are not marked Broken yet.
//!
//! A release removes a machine's annotations, so the intent to mark it Broken is stored elsewhere. For machine pools,
//! it is in the comments of the release and of the allocation that follows. The Cluster API provider writes no comment,
//! so its machines are quarantined in a separate MAAS resource pool, which also prevents their reallocation.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::Millis;
use lifecycle_core::repair::Retirement;
use maas_client::{Event, EventFilter, MachineFilter, NodeStatus};
use sdk_transport::Error;

use crate::inventory::events::{ALLOCATION_EVENT, DEPLOYMENT_EVENT, list_machine_events};
use crate::pools::context::Context;
use crate::pools::observe::snapshot::{Retiring, Snapshot};
use crate::pools::store::member::Member;
use crate::pools::store::quarantine::is_quarantined;
use crate::pools::store::retirement::Intent;
use crate::pools::store::{RELEASE_EVENTS, list_members, read_member};
use crate::problem::none_if_not_found;
use crate::status::repairs::QUARANTINE_PREFIX;

/// The type of the event that ends a retirement. MAAS logs "User marking node broken" even if that request fails.
const FIXED_EVENT: &str = "User marking node fixed";
const DAY_MS: Millis = 86_400_000;
const SEARCH_INTERVAL_MS: Millis = 3_600_000;

#[derive(Default)]
pub(crate) struct Retirements {
    /// The machines that are being replaced or may need marking, by system ID.
    tracked: BTreeMap<String, Intent>,
    /// When to look again for machines that other processes have left unfinished.
    next_search_ms: Millis,
}

impl Retirements {
    /// Moves all retiring machines to [`Snapshot::retiring`], so that no pool allocates them.
    pub(crate) async fn observe(
        &mut self,
        ctx: &Context,
        snapshot: &mut Snapshot,
        is_managed: bool,
    ) -> Result<(), Error> {
        if snapshot.at_ms >= self.next_search_ms {
            let mut found = if is_managed {
                list_quarantined_machines(ctx, &snapshot.name).await?
            } else {
                list_machines_to_mark_broken(ctx, EventFilter::new().limit(1000)).await?
            };
            found.retain(|_, intent| intent.document == snapshot.name);
            found.append(&mut self.tracked);
            self.tracked = found;
            self.next_search_ms = snapshot.at_ms + SEARCH_INTERVAL_MS;
        }

        let retiring = snapshot.retiring.values().map(|retiring| &retiring.machine);
        for machine in snapshot.member_machines().chain(retiring) {
            if machine.broken_reason.is_some() {
                let intent = Intent::from_annotations(machine, &snapshot.name);
                self.tracked.insert(machine.system_id.clone(), intent);
            } else if !is_quarantined(machine)
                && !snapshot.retiring.contains_key(&machine.system_id)
            {
                self.untrack_machine(&machine.system_id);
            }
        }

        for (id, intent) in self.tracked.clone() {
            let found = match snapshot.member(&id) {
                // The provider has allocated the machine again, because its pool names no resource pool.
                Some((machine, _)) if is_managed && machine.repair.attempt.is_none() => {
                    Some((machine.clone(), Retirement::TakenByOther))
                }
                None if !snapshot.retiring.contains_key(&id) => {
                    read_mark_broken_progress(ctx, &id).await?
                }
                _ => continue,
            };

            let has_work = |(machine, stage): &(Member, _)| {
                *stage != Retirement::Finished || is_quarantined(machine)
            };
            let Some((machine, stage)) = found.filter(has_work) else {
                self.untrack_machine(&id);
                continue;
            };

            snapshot.remove_machine(&id);
            let retiring = Retiring {
                machine,
                pool: intent.pool,
                reason: intent.reason,
                stage,
            };
            snapshot.retiring.insert(id, retiring);
        }

        Ok(())
    }

    /// Returns whether a free machine is about to be marked Broken, by the repair of any document. If so, this
    /// operation takes over the marking.
    pub(crate) async fn track_if_due_to_be_marked_broken(
        &mut self,
        ctx: &Context,
        system_id: &str,
    ) -> Result<bool, Error> {
        let filter = EventFilter::new()
            .system_id([system_id.to_owned()])
            .limit(20);
        let found = list_machines_to_mark_broken(ctx, filter).await?;
        if found.is_empty() {
            return Ok(false);
        }
        let progress = read_mark_broken_progress(ctx, system_id).await?;
        let is_free = matches!(progress, Some((_, Retirement::Free)));
        if is_free {
            self.tracked.extend(found);
        }
        Ok(is_free)
    }

    pub(crate) fn track_machine(&mut self, system_id: &str, intent: Intent) {
        self.tracked.insert(system_id.to_owned(), intent);
    }

    pub(crate) fn untrack_machine(&mut self, system_id: &str) {
        self.tracked.remove(system_id);
    }
}

fn event_changes_allocation(event: &Event) -> bool {
    let kind = &*event.kind;
    RELEASE_EVENTS.contains(&kind)
        || [ALLOCATION_EVENT, DEPLOYMENT_EVENT, FIXED_EVENT].contains(&kind)
}

/// Returns the machines for which the caller's latest request carried an intent.
async fn list_machines_to_mark_broken(
    ctx: &Context,
    filter: EventFilter,
) -> Result<BTreeMap<String, Intent>, Error> {
    let filter = filter.level("DEBUG").owner(ctx.identity.username().await?);
    let events = ctx.maas.events().query(&filter).await?.events;
    let mut machines = BTreeSet::new();
    let latest = events
        .iter()
        .filter(|event| event_changes_allocation(event) && machines.insert(&event.node));
    Ok(latest
        .filter_map(|event| Some((event.node.clone(), Intent::from_event(event)?)))
        .collect())
}

/// Reads a replaced machine, and what has happened to it since the intent was stored.
async fn read_mark_broken_progress(
    ctx: &Context,
    system_id: &str,
) -> Result<Option<(Member, Retirement)>, Error> {
    let Some(machine) = none_if_not_found(read_member(ctx, system_id).await)? else {
        return Ok(None);
    };
    if machine.status == NodeStatus::Broken {
        return Ok(Some((machine, Retirement::Finished)));
    }

    let mut events = list_machine_events(&ctx.maas, system_id).await?;
    let caller = ctx.identity.username().await?;
    events.retain(event_changes_allocation);

    let intent = events
        .iter()
        .position(|event| event.username == caller && Intent::from_event(event).is_some());
    let is_reserved = intent == Some(0) && events[0].kind == ALLOCATION_EVENT;
    // Without a comment, the quarantine or this process's memory holds the intent.
    let later: &[Event] = match intent {
        Some(at) if !is_quarantined(&machine) => &events[..at],
        _ => &[],
    };
    let allocation = later.iter().rfind(|event| event.kind == ALLOCATION_EVENT);
    let is_recent = |event: &Event| {
        event
            .created
            .is_none_or(|at| ctx.now_ms() - at.as_millisecond() < DAY_MS)
    };
    let is_fixed = later.iter().any(|event| event.kind == FIXED_EVENT);
    let is_replaced = is_quarantined(&machine) || machine.retiring_from.is_some();

    let stage = match machine.status {
        _ if is_fixed || allocation.is_some_and(|event| !is_recent(event)) => Retirement::Finished,
        _ if allocation.is_some() => Retirement::TakenByOther,
        NodeStatus::Ready => Retirement::Free,
        NodeStatus::Allocated if is_reserved => Retirement::Reserved,
        NodeStatus::Allocated | NodeStatus::Deploying => Retirement::TakenByOther,
        _ if is_replaced => Retiring::release_stage_from_status(&machine),
        _ => Retirement::Finished,
    };
    Ok(Some((machine, stage)))
}

async fn list_quarantined_machines(
    ctx: &Context,
    cluster: &str,
) -> Result<BTreeMap<String, Intent>, Error> {
    let pools = ctx.maas.resource_pools().list().await?.complete()?;
    let mut pools: Vec<String> = pools.into_iter().map(|pool| pool.name).collect();
    pools.retain(|name| name.starts_with(QUARANTINE_PREFIX));
    if pools.is_empty() {
        return Ok(BTreeMap::new());
    }
    let machines = list_members(ctx, &MachineFilter::new().pool(pools)).await?;
    Ok(machines
        .iter()
        .map(|machine| {
            (
                machine.system_id.clone(),
                Intent::from_annotations(machine, cluster),
            )
        })
        .collect())
}
