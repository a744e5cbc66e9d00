//! The state of machine pools as MAAS stores it: in workload annotations, tags and event comments.

pub(crate) mod addresses;
pub(crate) mod adoption;
pub(crate) mod annotations;
pub(crate) mod drain_pause;
pub(crate) mod incident;
pub(crate) mod lease;
pub(crate) mod machine_queries;
pub(crate) mod member;
pub(crate) mod node;
pub(crate) mod ownership;
pub(crate) mod protection;
pub(crate) mod quarantine;
pub(crate) mod repair_history;
pub(crate) mod retirement;
pub(crate) mod service_annotation;
pub(crate) mod settings_tags;
pub(crate) mod sizes;
pub(crate) mod snapshot_text;
pub(crate) mod transitions;
pub(crate) mod user_annotations;

use std::sync::Arc;

use maas_client::{CreateTag, Event, Machine, MachineFilter, UpdateTagNodes};
use sdk_transport::{Error, ErrorKind};

use self::annotations::{PREFIX, agent_name};
use self::member::Member;
use self::ownership::{RELEASE_STATUSES, is_same_allocation};
use super::context::Context;
use crate::inventory::events::list_machine_events;
use crate::inventory::visibility::sees_all_machines;
use crate::problem::{ignore_error_kinds, none_if_not_found};
use crate::reconcile::denials::is_maas_denial;

/// The types of the MAAS events that contain the comment of a release, without and with disk erasing.
pub(crate) const RELEASE_EVENTS: [&str; 2] = ["User releasing node", "User erasing disk"];

pub(crate) async fn read_member(ctx: &Context, system_id: &str) -> Result<Member, Error> {
    let version = ctx.maas.server_version().await?;
    Ok(Member::parse(
        ctx.maas.machine(system_id).get().await?,
        version,
    ))
}

pub(crate) async fn list_members(
    ctx: &Context,
    filter: &MachineFilter,
) -> Result<Vec<Member>, Error> {
    let machines = ctx.forecast.list(&ctx.maas, filter).await?;
    parse_members(ctx, machines).await
}

pub(crate) async fn parse_members(
    ctx: &Context,
    machines: Vec<impl Into<Arc<Machine>>>,
) -> Result<Vec<Member>, Error> {
    let version = ctx.maas.server_version().await?;
    Ok(machines
        .into_iter()
        .map(|machine| Member::parse(machine, version))
        .collect())
}

/// Reads a machine again, and returns it if it is still the same allocation. Other processes may share the API key.
pub(crate) async fn reload_if_owned(
    ctx: &Context,
    name: &str,
    machine: &Member,
) -> Result<Option<Member>, Error> {
    let system_id = &machine.system_id;
    let now = ignore_error_kinds(
        &[ErrorKind::NotFound, ErrorKind::Forbidden],
        read_member(ctx, system_id).await,
    )?;
    let Some(now) = now.filter(|now| is_same_allocation(machine, now)) else {
        return Ok(None);
    };
    if now.disowned_by().is_some() || !ctx.identity.owns(&now).await? {
        return Ok(None);
    }
    if now.node_path.is_some() {
        return Ok(Some(now));
    }
    // Without annotations only the agent name identifies the pools. MAAS filters by it but never returns it.
    let filter = MachineFilter::new()
        .system_id([system_id.clone()])
        .agent_name([agent_name(name)]);
    let mut found = list_members(ctx, &filter).await?.into_iter();
    Ok(found.find(|machine| machine.owner == now.owner))
}

/// Whether a request failed because another process had changed the machine since the snapshot.
pub(crate) async fn is_lost_race(ctx: &Context, machine: &Member, error: &Error) -> bool {
    use ErrorKind::{Forbidden, NoMatchingMachine, NotFound, StateConflict};
    if !matches!(
        error.kind(),
        Forbidden | NoMatchingMachine | NotFound | StateConflict
    ) {
        return false;
    }
    if error.kind() == Forbidden && !is_maas_denial(error) {
        return false;
    }

    match read_member(ctx, &machine.system_id).await {
        Ok(now) if error.kind() == Forbidden => now.locked || now.owner != machine.owner,
        Ok(now) => now.status != machine.status || !is_same_allocation(machine, &now),
        // Only an administrator can read a machine that another user has allocated.
        Err(error) => error.kind() == Forbidden,
    }
}

/// Annotates a machine unless it is locked, or has been reallocated since the snapshot.
pub(crate) async fn annotate_if_owned(
    ctx: &Context,
    name: &str,
    machine: &Member,
    updates: Vec<(&str, String)>,
) -> Result<(), Error> {
    match reload_if_owned(ctx, name, machine).await? {
        Some(now) if !now.locked => ctx.annotate_machine(&machine.system_id, updates).await,
        _ => Ok(()),
    }
}

pub(crate) async fn remove_annotations(
    ctx: &Context,
    machine: &Member,
    kept: &[&str],
) -> Result<(), Error> {
    let keys = machine.workload_annotations.keys();
    let own_keys = keys.filter(|key| key.starts_with(PREFIX) && !kept.contains(&key.as_str()));
    let emptied = own_keys.map(|key| (&**key, String::new())).collect();
    ctx.annotate_machine(&machine.system_id, emptied).await
}

/// Annotates several machines. Returns whether at least one of them will keep the annotations.
pub(crate) async fn annotate_machines(
    ctx: &Context,
    machines: &[&Member],
    updates: &[(&str, String)],
) -> Result<bool, Error> {
    let mut is_stored = false;
    for machine in machines {
        let result = ctx
            .annotate_machine(&machine.system_id, updates.to_vec())
            .await;
        // The machine may have been released since the snapshot.
        let is_written = ignore_error_kinds(&[ErrorKind::StateConflict], result)?.is_some();
        is_stored |= is_written && !RELEASE_STATUSES.contains(&machine.status);
    }
    Ok(is_stored)
}

/// Adds machines to a tag or removes them. Creates the tag if it does not exist.
pub(crate) async fn update_tag(
    ctx: &Context,
    tag: &str,
    comment: &str,
    options: &UpdateTagNodes,
) -> Result<(), Error> {
    let tags = ctx.maas.tags();
    if none_if_not_found(tags.update_nodes(tag, options).await)?.is_none() {
        let created = tags.create(tag, &CreateTag::new().comment(comment)).await;
        ignore_error_kinds(&[ErrorKind::AlreadyExists], created)?;
        tags.update_nodes(tag, options).await?;
    }
    Ok(())
}

pub(crate) async fn remove_from_tag(
    ctx: &Context,
    tag: &str,
    system_ids: Vec<String>,
) -> Result<(), Error> {
    let options = UpdateTagNodes::new().remove(system_ids);
    let updated = ctx.maas.tags().update_nodes(tag, &options).await;
    updated.map(drop)
}

pub(crate) async fn read_tag_comment(ctx: &Context, tag: &str) -> Result<Option<String>, Error> {
    let found = none_if_not_found(ctx.maas.tags().get(tag).await)?;
    Ok(found.map(|tag| tag.comment))
}

pub(crate) async fn last_event_by_current_user(
    ctx: &Context,
    system_id: &str,
    kinds: &[&str],
) -> Result<Option<Event>, Error> {
    let mut events = list_machine_events(&ctx.maas, system_id).await?.into_iter();
    // After erasing the disks, MAAS logs a second release without a description.
    match events.find(|event| kinds.contains(&&*event.kind) && !event.description.is_empty()) {
        Some(event) if ctx.identity.is_event_author(&event).await? => Ok(Some(event)),
        _ => Ok(None),
    }
}

/// Deletes a tag that no machine has. Only a key that sees all machines can tell, because MAAS filters the tag's list.
pub(crate) async fn delete_tag_if_unused(ctx: &Context, tag: &str) -> Result<(), Error> {
    let tagged = none_if_not_found(ctx.maas.tags().machines(tag).await)?;
    if let Some(machines) = tagged
        && machines.complete()?.is_empty()
        && sees_all_machines(&ctx.maas).await?
    {
        ctx.maas.tags().delete(tag).await?;
    }
    Ok(())
}
