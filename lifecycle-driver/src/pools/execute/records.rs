//! Keeps the records in MAAS up to date, so that another process, or one without the document, can take over.

use lifecycle_core::Millis;
use lifecycle_core::spec::PoolsDocument;
use maas_client::UpdateTagNodes;
use sdk_transport::{Error, ErrorKind};

use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::{Context, is_worth_retrying};
use crate::pools::observe::size_overrides::changed_bounds;
use crate::pools::observe::size_overrides::size_overrides;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::plan::memory::EngineMemory;
use crate::pools::store::annotations::{ADOPTION_COMMENT, adoption_tag};
use crate::pools::store::member::Member;
use crate::pools::store::ownership::is_modifiable_and_staying_in_pool;
use crate::pools::store::settings_tags::Setting;
use crate::pools::store::sizes::{SizeOverride, SizeOverrides, serialize_size_overrides};
use crate::pools::store::transitions;
use crate::pools::store::{annotate_if_owned, update_tag};
use crate::problem::ignore_error_kinds;

/// Writes the annotations that the observation has recovered from deployment comments.
pub(crate) async fn save_recovered_annotations(
    ctx: &Context,
    snapshot: &mut Snapshot,
) -> Result<(), Error> {
    for (machine, updates) in std::mem::take(&mut snapshot.recovered) {
        annotate_if_owned(ctx, &snapshot.name, &machine, updates).await?;
    }
    Ok(())
}

/// Restores the tag that finds adopted members, and stores the settings that commands without the document need.
/// Returns the system IDs of the machines that it changed.
pub(crate) async fn restore_member_records(
    ctx: &Context,
    snapshot: &Snapshot,
    document: &PoolsDocument,
) -> Result<Vec<String>, Error> {
    let tag = adoption_tag(&snapshot.name);
    let resumed_ms = snapshot.stored_times(|member| member.resumed).max();

    let mut changed = Vec::new();
    for pool in &document.pools {
        let members = snapshot.pool_members(&pool.name);
        for machine in members.filter(|member| is_modifiable_and_staying_in_pool(member)) {
            let is_adopted = machine.adopted.is_set();
            let needs_tag = is_adopted && !machine.has_adoption_tag(&snapshot.name);

            let mut updates = Vec::new();
            if machine.erase != pool.erase {
                updates.extend(transitions::set_erasure(pool.erase));
            }
            if document.kubernetes.is_some() && machine.joined.is_set() && !machine.is_worker {
                updates.extend(transitions::become_worker());
            }
            // Otherwise its old pause would apply again once the members that record the resumption have left.
            let is_outdated =
                |at_ms: &Millis| machine.paused.is_set() && machine.resumed.at_ms() < Some(*at_ms);
            if let Some(at_ms) = resumed_ms.filter(is_outdated) {
                updates.extend(transitions::copy_resumption(at_ms));
            }

            changed.extend((needs_tag || !updates.is_empty()).then(|| machine.system_id.clone()));
            if needs_tag {
                let options = UpdateTagNodes::new().add([machine.system_id.clone()]);
                let tagged = update_tag(ctx, &tag, ADOPTION_COMMENT, &options).await;
                // The tag only speeds up the search for the machine.
                ignore_error_kinds(&[ErrorKind::Forbidden], tagged)?;
            }
            if !updates.is_empty() {
                annotate_if_owned(ctx, &snapshot.name, machine, updates).await?;
            }
        }
    }

    Ok(changed)
}

/// Writes the engine's memory to the oldest stable member.
pub(crate) async fn save_memory(
    ctx: &Context,
    snapshot: &Snapshot,
    memory: &mut EngineMemory,
) -> Result<(), Error> {
    let Some((text, machine)) = memory
        .unsaved_text(snapshot)
        .zip(snapshot.oldest_modifiable_member())
    else {
        return Ok(());
    };

    let updates = transitions::set_memory(snapshot.at_ms, &text);
    match annotate_if_owned(ctx, &snapshot.name, machine, updates).await {
        Err(error) if !is_worth_retrying(&error) => return Err(error),
        Err(_) => {}
        Ok(()) => memory.mark_saved(text),
    }
    Ok(())
}

/// Whether former members are a reason to rewrite the member list.
#[derive(Clone, Copy, Debug)]
pub(crate) enum FormerMembers {
    Remove,
    Ignore,
}

/// Writes the system IDs of all machines to the oldest stable member.
pub(crate) async fn save_member_list(
    ctx: &Context,
    snapshot: &Snapshot,
    former: FormerMembers,
) -> Result<(), Error> {
    let is_outdated = |member: &&Member| match former {
        FormerMembers::Remove => member.listed_members != snapshot.claimed_ids,
        FormerMembers::Ignore => !member.listed_members.is_superset(&snapshot.claimed_ids),
    };
    let Some(machine) = snapshot.oldest_modifiable_member().filter(is_outdated) else {
        return Ok(());
    };

    let updates = transitions::set_member_list(&snapshot.claimed_ids);
    match annotate_if_owned(ctx, &snapshot.name, machine, updates).await {
        Err(error) if !is_worth_retrying(&error) => Err(error),
        // The list only spares later commands a search.
        _ => Ok(()),
    }
}

/// Writes the bounds and sizes to every stable member whose annotation is outdated.
pub(crate) async fn save_size_overrides(
    ctx: &Context,
    desired: &DesiredState,
    snapshot: &Snapshot,
) -> Result<(), Error> {
    if desired.purpose.is_deletion() {
        return Ok(());
    }
    let Some(document) = &desired.document else {
        return Ok(());
    };

    ctx.limits
        .check_settings(&changed_bounds(snapshot, document))?;

    let known = size_overrides(snapshot);
    let wanted = document.pools.iter().filter_map(|pool| {
        let (min, max) = pool.bounds()?;
        let document_size = desired.document_sizes.get(&pool.name).copied();
        let document_size = document_size.unwrap_or(pool.size);
        let known = known.get(&pool.name).copied();
        let known = known.filter(|entry| entry.applies_to(document_size));
        let unchanged = known.filter(|known| (known.min, known.max) == (min, max));
        let changed = SizeOverride {
            min,
            max,
            document_size,
            size: known.and_then(|known| known.size),
            at_ms: snapshot.at_ms,
        };
        Some((pool.name.clone(), unchanged.unwrap_or(changed)))
    });
    let wanted: SizeOverrides = wanted.collect();

    // If a user has deleted the tag, the sizes would be lost with the annotations of the last member.
    let needs_tag = wanted.values().any(|entry| entry.size.is_some())
        && snapshot
            .member_machines()
            .all(|member| member.leaving.is_set());
    let sizes = (!wanted.is_empty()).then(|| wanted.clone());
    let wanted = serialize_size_overrides(&wanted);
    let tagged = snapshot.tagged_sizes.as_deref().or(needs_tag.then_some(""));
    match tagged.filter(|tagged| *tagged != wanted) {
        Some(_) if wanted.is_empty() => {
            ignore_error_kinds(
                &[ErrorKind::Forbidden],
                Setting::Sizes.delete(ctx, &snapshot.name).await,
            )?;
        }
        Some(_) => drop(Setting::Sizes.write(ctx, &snapshot.name, &wanted).await?),
        None => {}
    }

    for machine in snapshot.modifiable_member_machines() {
        if machine.sizes != sizes {
            let updates = transitions::set_sizes(&wanted);
            match annotate_if_owned(ctx, &snapshot.name, machine, updates).await {
                Err(error) if !is_worth_retrying(&error) => return Err(error),
                _ => {}
            }
        }
    }

    Ok(())
}
