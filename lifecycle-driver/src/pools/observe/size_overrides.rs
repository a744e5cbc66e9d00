//! Pool sizes that override the document. They are stored with the document's bounds, in an annotation on each member
//! and in a tag.

use std::borrow::Cow;

use lifecycle_core::spec;
use sdk_transport::Error;

use super::members::read_snapshot;
use super::snapshot::Snapshot;
use crate::plan::settings::{PlannedSettings, REMOVED, bounds_path};
use crate::pools::context::Context;
use crate::pools::context::document::{DocumentSizes, PoolsDocument};
use crate::pools::store::member::Member;
use crate::pools::store::settings_tags::Setting;
use crate::pools::store::sizes::{SizeOverrides, parse_size_overrides};

/// Reads the tag if the pools can be scaled, or could be before. `document_sizes` is empty if no pool has bounds.
pub(crate) async fn observe_sizes_tag(
    ctx: &Context,
    snapshot: &mut Snapshot,
    document_sizes: &DocumentSizes,
) -> Result<(), Error> {
    let has_annotation = |member: &Member| member.sizes.is_some();
    if !document_sizes.is_empty() || snapshot.member_machines().any(has_annotation) {
        let stored = Setting::Sizes.read(ctx, &snapshot.name).await?;
        snapshot.tagged_sizes = stored.map(|stored| stored.value);
    }
    Ok(())
}

/// Returns the most recent entry for each pool from the tag and the annotations of all members.
pub(crate) fn size_overrides(snapshot: &Snapshot) -> SizeOverrides {
    let tagged = snapshot.tagged_sizes.as_deref().map(parse_size_overrides);
    let annotated = snapshot
        .member_machines()
        .filter_map(|member| member.sizes.clone());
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

/// Returns the stored bounds that the document changes, for the saved plan.
pub(crate) fn changed_bounds(
    snapshot: &Snapshot,
    document: &spec::PoolsDocument,
) -> PlannedSettings {
    let describe = |(min, max): (u32, u32)| format!("{min} to {max}");
    let stored = size_overrides(snapshot);

    let mut settings = PlannedSettings::default();
    for pool in &document.pools {
        let earlier = stored.get(&pool.name).map(|entry| (entry.min, entry.max));
        if let Some(earlier) = earlier.filter(|earlier| pool.bounds() != Some(*earlier)) {
            let bounds = pool.bounds().map_or_else(|| REMOVED.to_owned(), describe);
            settings.change(bounds_path(&pool.name), describe(earlier), bounds);
        }
    }
    settings
}

/// Applies the stored sizes to a document, within its bounds. Returns whether any size has changed.
pub(crate) fn apply_size_overrides(
    snapshot: &Snapshot,
    document: &mut spec::PoolsDocument,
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
        let entry = entry.filter(|entry| entry.applies_to(document_size));
        let wanted = entry.and_then(|entry| entry.size);
        let size = wanted.unwrap_or(document_size).clamp(min, max);
        is_scaled |= size != pool.size;
        pool.size = size;
    }
    is_scaled
}

pub(crate) async fn load_size_overrides<'a>(
    ctx: &Context,
    file: Cow<'a, PoolsDocument>,
) -> Result<Cow<'a, PoolsDocument>, Error> {
    if file
        .document
        .pools
        .iter()
        .all(|pool| pool.bounds().is_none())
    {
        return Ok(file);
    }
    let mut snapshot = read_snapshot(ctx, &file.document.name).await?;
    let mut file = file.into_owned();
    // A file that has been loaded before already has the overrides in place of its sizes.
    if file.document_sizes.is_empty() {
        let pools = file.document.pools.iter();
        file.document_sizes = pools.map(|pool| (pool.name.clone(), pool.size)).collect();
    }
    observe_sizes_tag(ctx, &mut snapshot, &file.document_sizes).await?;
    apply_size_overrides(&snapshot, &mut file.document, &file.document_sizes);
    Ok(Cow::Owned(file))
}
