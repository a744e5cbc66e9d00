//! Sets the size of a pool within its document's bounds.

use std::collections::BTreeSet;

use sdk_transport::{Error, ErrorKind};

use super::status::check_pools_exist;
use crate::pools::context::Context;
use crate::pools::context::document::DocumentSizes;
use crate::pools::observe::members::read_members_and_log_other_owners;
use crate::pools::observe::size_overrides::{observe_sizes_tag, size_overrides};
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::store::annotate_machines;
use crate::pools::store::settings_tags::Setting;
use crate::pools::store::sizes::{SizeOverride, SizeOverrides, serialize_size_overrides};
use crate::pools::store::transitions;

const ADD_BOUNDS_HINT: &str =
    "add both fields to the pool, or change its `size`, then apply the document";

pub(crate) async fn scale_pool(
    ctx: &Context,
    name: &str,
    pool: Option<&str>,
    size: u32,
) -> Result<String, Error> {
    check_pools_exist(ctx, name).await?;
    write_size_override(ctx, name, pool, size).await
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
    let json = serialize_size_overrides(&sizes);
    let updates = transitions::set_sizes(&json);
    let is_tagged = Setting::Sizes.write(ctx, name, &json).await?;
    if annotate_machines(ctx, &targets, &updates).await? || is_tagged {
        return Ok(pool);
    }

    let message = format!("{failure}: no machine remains to store the size annotation");
    Err(Error::new(ErrorKind::StateConflict, message).with_hint("apply the document first"))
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
        .with_evidence(
            "available",
            pools.into_iter().collect::<Vec<_>>().join(", "),
        )
        .with_hint("pass the name of one of these pools")
}
