//! Pool sizes that override the document. They are stored with the document's bounds, in an annotation on each member
//! and in a tag.

use std::borrow::Cow;
use std::collections::BTreeSet;

use lifecycle_core::spec::PoolsDocument;
use sdk_transport::{Error, ErrorKind};

use super::context::{Context, is_worth_retrying};
use super::desired_state::{DesiredState, DocumentSizes, PoolsFile};
use super::observe::{read_members_and_log_other_owners, read_snapshot};
use super::snapshot::Snapshot;
use super::store::annotations::SIZES;
use super::store::member::Member;
use super::store::settings_tags::Setting;
use super::store::sizes::{
    SizeOverride, SizeOverrides, parse_size_overrides, serialize_size_overrides,
};
use super::store::{annotate_if_owned, annotate_machines};
use crate::problem::ignore_error_kinds;

const ADD_BOUNDS_HINT: &str =
    "add both fields to the pool, or change its `size`, then apply the document";

/// Reads the tag if the pools can be scaled, or could be before. `document_sizes` is empty if no pool has bounds.
pub(crate) async fn observe_sizes_tag(
    ctx: &Context,
    snapshot: &mut Snapshot,
    document_sizes: &DocumentSizes,
) -> Result<(), Error> {
    let has_annotation = |it: &Member| it.sizes.is_some();
    if !document_sizes.is_empty() || snapshot.member_machines().any(has_annotation) {
        let stored = Setting::Sizes.read(ctx, &snapshot.name).await?;
        snapshot.tagged_sizes = stored.map(|it| it.value);
    }
    Ok(())
}

/// Returns the most recent entry for each pool from the tag and the annotations of all members.
fn size_overrides(snapshot: &Snapshot) -> SizeOverrides {
    let tagged = snapshot.tagged_sizes.as_deref().map(parse_size_overrides);
    let annotated = snapshot.member_machines().filter_map(|it| it.sizes.clone());
    let entries = tagged.into_iter().chain(annotated);

    let mut latest = SizeOverrides::new();
    for (pool, entry) in entries.flatten() {
        let known = latest.entry(pool).or_insert(entry);
        if entry.at_ms > known.at_ms {
            *known = entry;
        }
    }
    latest
}

pub(crate) fn pool_min_and_max_size(snapshot: &Snapshot, pool: &str) -> Option<(u32, u32)> {
    let entry = size_overrides(snapshot).remove(pool)?;
    Some((entry.min, entry.max))
}

/// Applies the stored sizes to a document, within its bounds. Returns whether any size has changed.
pub(crate) fn apply_size_overrides(
    snapshot: &Snapshot,
    document: &mut PoolsDocument,
    document_sizes: &DocumentSizes,
) -> bool {
    let sizes = size_overrides(snapshot);
    let mut is_scaled = false;
    for pool in &mut document.pools {
        let Some((min, max)) = pool.bounds() else {
            continue;
        };
        let document_size = document_sizes.get(&pool.name).copied().unwrap_or(pool.size);
        let entry = sizes.get(&pool.name);
        let entry = entry.filter(|entry| entry.document_size == document_size);
        let wanted = entry.and_then(|it| it.size);
        let size = wanted.unwrap_or(document_size).clamp(min, max);
        is_scaled |= size != pool.size;
        pool.size = size;
    }
    is_scaled
}

pub(crate) async fn write_size_override(
    ctx: &Context,
    name: &str,
    pool: Option<&str>,
    size: u32,
) -> Result<String, Error> {
    let mut snapshot = read_members_and_log_other_owners(ctx, name).await?;
    let failure = format!("cannot scale machine pools \"{name}\"");
    snapshot.check_owner(&failure)?;
    observe_sizes_tag(ctx, &mut snapshot, &DocumentSizes::new()).await?;
    let mut sizes = size_overrides(&snapshot);
    let pool = match pool {
        Some(pool) => pool.to_owned(),
        None => only_scalable_pool(name, &sizes)?,
    };
    let now = ctx.now_ms();
    match sizes.get_mut(&pool) {
        None => return Err(not_scalable_error(name, &pool, &snapshot)),
        Some(SizeOverride { min, max, .. }) if !(*min..=*max).contains(&size) => {
            let message = format!(
                "cannot scale pool \"{pool}\" to {size}: the allowed size is {min} to {max}"
            );
            let hint = "change `min_size` or `max_size` in the document, then apply it";
            return Err(Error::invalid_input(message).with_hint(hint));
        }
        Some(entry) => (entry.size, entry.at_ms) = (Some(size), now),
    }
    let targets = snapshot.annotatable_members(&failure)?;
    let updates = [(SIZES, serialize_size_overrides(&sizes))];
    let is_tagged = Setting::Sizes.write(ctx, name, &updates[0].1).await;
    let is_tagged = ignore_error_kinds(&[ErrorKind::Forbidden], is_tagged)? == Some(true);
    if annotate_machines(ctx, &targets, &updates).await? || is_tagged {
        return Ok(pool);
    }
    let message = format!("{failure}: no machine remains to store the size annotation");
    Err(Error::new(ErrorKind::StateConflict, message).with_hint("apply the document first"))
}

pub(crate) async fn load_size_overrides<'a>(
    ctx: &Context,
    file: Cow<'a, PoolsFile>,
) -> Result<Cow<'a, PoolsFile>, Error> {
    if file.document.pools.iter().all(|it| it.bounds().is_none()) {
        return Ok(file);
    }
    let mut snapshot = read_snapshot(ctx, &file.document.name, None).await?;
    let mut file = file.into_owned();
    // A file that has been loaded before already has the overrides in place of its sizes.
    if file.document_sizes.is_empty() {
        let pools = file.document.pools.iter();
        file.document_sizes = pools.map(|it| (it.name.clone(), it.size)).collect();
    }
    observe_sizes_tag(ctx, &mut snapshot, &file.document_sizes).await?;
    apply_size_overrides(&snapshot, &mut file.document, &file.document_sizes);
    Ok(Cow::Owned(file))
}

/// Writes the bounds and sizes to every stable member whose annotation is outdated.
pub(crate) async fn save_size_overrides(
    ctx: &Context,
    desired: &DesiredState,
    snapshot: &Snapshot,
) -> Result<(), Error> {
    let Some(document) = desired
        .document
        .as_ref()
        .filter(|_| !desired.purpose.is_deletion())
    else {
        return Ok(());
    };
    let known = size_overrides(snapshot);
    let wanted = document.pools.iter().filter_map(|pool| {
        let (min, max) = pool.bounds()?;
        let document_size = desired.document_sizes.get(&pool.name).copied();
        let document_size = document_size.unwrap_or(pool.size);
        let known = known.get(&pool.name).copied();
        let known = known.filter(|entry| entry.document_size == document_size);
        let unchanged = known.filter(|it| (it.min, it.max) == (min, max));
        let changed = SizeOverride {
            min,
            max,
            document_size,
            size: known.and_then(|it| it.size),
            at_ms: snapshot.at_ms,
        };
        Some((pool.name.clone(), unchanged.unwrap_or(changed)))
    });
    let wanted: SizeOverrides = wanted.collect();
    // If a user has deleted the tag, the sizes would be lost with the annotations of the last member.
    let needs_tag = wanted.values().any(|it| it.size.is_some())
        && snapshot.member_machines().all(|it| it.leaving.is_set());
    let sizes = (!wanted.is_empty()).then(|| wanted.clone());
    let wanted = serialize_size_overrides(&wanted);
    let tagged = snapshot.tagged_sizes.as_deref().or(needs_tag.then_some(""));
    match tagged.filter(|it| *it != wanted) {
        Some(_) if wanted.is_empty() => drop(Setting::Sizes.delete(ctx, &snapshot.name).await?),
        Some(_) => drop(ignore_error_kinds(
            &[ErrorKind::Forbidden],
            Setting::Sizes.write(ctx, &snapshot.name, &wanted).await,
        )?),
        None => {}
    }
    for machine in snapshot.modifiable_member_machines() {
        if machine.sizes != sizes {
            let updates = vec![(SIZES, wanted.clone())];
            match annotate_if_owned(ctx, snapshot, machine, updates).await {
                Err(error) if !is_worth_retrying(&error) => return Err(error),
                _ => {}
            }
        }
    }
    Ok(())
}

fn only_scalable_pool(name: &str, sizes: &SizeOverrides) -> Result<String, Error> {
    let names: Vec<&str> = sizes.keys().map(|pool| &**pool).collect();
    match &*names {
        [only] => Ok((*only).to_owned()),
        [] => {
            let message = format!("no pool in \"{name}\" has `min_size` and `max_size`");
            Err(Error::invalid_input(message).with_hint(ADD_BOUNDS_HINT))
        }
        several => {
            let message = format!("more than one pool in \"{name}\" can be scaled");
            Err(Error::invalid_input(message)
                .with_evidence("available", several.join(", "))
                .with_hint("specify the pool to scale"))
        }
    }
}

fn not_scalable_error(name: &str, pool: &str, snapshot: &Snapshot) -> Error {
    let owners = snapshot.members().map(|(_, owner)| owner);
    let pools: BTreeSet<&str> = owners.filter_map(|owner| owner.pool.as_deref()).collect();
    if pools.contains(pool) {
        let message = format!("cannot scale pool \"{pool}\": it has no `min_size` and `max_size`");
        return Error::invalid_input(message).with_hint(ADD_BOUNDS_HINT);
    }
    let message = format!("pool \"{pool}\" not found in \"{name}\"");
    Error::new(ErrorKind::NotFound, message)
        .with_evidence("available", Vec::from_iter(pools).join(", "))
        .with_hint("pass the name of one of these pools")
}
