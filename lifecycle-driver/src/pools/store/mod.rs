//! The state of machine pools as MAAS stores it: in workload annotations, tags and event comments.

pub(super) mod annotations;
pub(super) mod lease;
pub(super) mod ownership;
pub(super) mod recovery;

use maas_client::{CreateTag, Event, EventFilter, Machine, MachineFilter, UpdateTagNodes};
use sdk_transport::{Error, ErrorKind};

use self::annotations::{NODE_ANNOTATION, PREFIX, agent_name};
use self::ownership::{RELEASE_STATUSES, is_same_node};
use super::context::Context;
use super::snapshot::Snapshot;
use crate::problem::{if_found, tolerate};

/// The machine as it is now, if it is still held for the same node as when it was seen: others use the same key of MAAS.
pub(super) async fn reload_if_owned(
    ctx: &Context,
    snapshot: &Snapshot,
    machine: &Machine,
) -> Result<Option<Machine>, Error> {
    let system_id = &machine.system_id;
    let now = if_found(ctx.maas.machine(system_id).get().await)?;
    let Some(now) = now.filter(|now| is_same_node(machine, now)) else {
        return Ok(None);
    };
    if !ctx.identity.owns(&now).await? {
        return Ok(None);
    }
    if now.workload_annotations.contains_key(NODE_ANNOTATION) {
        return Ok(Some(now));
    }
    // Nothing is written on it: only its agent name tells, which MAAS never shows.
    let filter = MachineFilter::new()
        .system_id([system_id.clone()])
        .agent_name([agent_name(&snapshot.name)]);
    let mut found = ctx.list_machines(&filter).await?.into_iter();
    Ok(found.find(|it| it.owner == now.owner))
}

/// Writes on a machine unless it has changed hands since it was seen. A locked one takes no notes, and is left as it is.
pub(super) async fn annotate_if_owned(
    ctx: &Context,
    snapshot: &Snapshot,
    machine: &Machine,
    marks: Vec<(&str, String)>,
) -> Result<(), Error> {
    match reload_if_owned(ctx, snapshot, machine).await? {
        Some(now) if !now.locked => ctx.annotate(&machine.system_id, marks).await,
        _ => Ok(()),
    }
}

/// Takes all notes of pools off a machine that leaves them without a release.
pub(super) async fn remove_annotations(ctx: &Context, machine: &Machine) -> Result<(), Error> {
    let keys = machine.workload_annotations.keys();
    let ours = keys.filter(|key| key.starts_with(PREFIX));
    let emptied = ours.map(|key| (&**key, String::new())).collect();
    ctx.annotate(&machine.system_id, emptied).await
}

/// Writes the same notes on these machines; whether one of them stays, so that others can read it.
pub(super) async fn annotate_all(
    ctx: &Context,
    machines: &[&Machine],
    marks: &[(&str, String)],
) -> Result<bool, Error> {
    let mut is_noted = false;
    for machine in machines {
        let marked = ctx.annotate(&machine.system_id, marks.to_vec()).await;
        // It may have been given back since.
        let is_marked = tolerate(&[ErrorKind::StateConflict], marked)?.is_some();
        is_noted |= is_marked && !RELEASE_STATUSES.contains(&machine.status);
    }
    Ok(is_noted)
}

/// Changes who has a tag, which is created if there is none.
pub(super) async fn update_tag(
    ctx: &Context,
    tag: &str,
    comment: &str,
    options: &UpdateTagNodes,
) -> Result<(), Error> {
    let tags = ctx.maas.tags();
    if if_found(tags.update_nodes(tag, options).await)?.is_none() {
        let created = tags.create(tag, &CreateTag::new().comment(comment)).await;
        tolerate(&[ErrorKind::AlreadyExists], created)?;
        tags.update_nodes(tag, options).await?;
    }
    Ok(())
}

/// These machines are not the pool's own any more.
pub(super) async fn remove_from_tag(
    ctx: &Context,
    tag: &str,
    system_ids: Vec<String>,
) -> Result<(), Error> {
    let options = UpdateTagNodes::new().remove(system_ids);
    let left = ctx.maas.tags().update_nodes(tag, &options).await;
    left.map(drop)
}

/// The comment of a tag, if there is one.
pub(super) async fn read_tag_comment(ctx: &Context, tag: &str) -> Result<Option<String>, Error> {
    let found = if_found(ctx.maas.tags().get(tag).await)?;
    Ok(found.map(|tag| tag.comment))
}

pub(super) const RELEASE_EVENT: &str = "User releasing node";
/// MAAS's types of the events in which the comments of these calls stand.
pub(super) const DEPLOYMENT_EVENT: &str = "User starting deployment";

/// The latest event of this type, if the caller caused it.
pub(super) async fn last_own_event(
    ctx: &Context,
    system_id: &str,
    kind: &str,
) -> Result<Option<Event>, Error> {
    let filter = EventFilter::new()
        .system_id([system_id.to_owned()])
        .level("DEBUG")
        .limit(1000);
    let mut events = ctx.maas.events().query(&filter).await?.events.into_iter();
    match events.find(|event| event.kind == kind) {
        Some(event) if ctx.identity.caused(&event).await? => Ok(Some(event)),
        _ => Ok(None),
    }
}
