//! Which machines MAAS shows to an API key, and what the key can still rule out about the others.
//!
//! An ordinary user sees only the free machines and their own. MAAS omits the others from its lists, also from the list
//! of a tag, so an empty list proves nothing. Every key sees the names of all tags.

use std::collections::BTreeSet;

use lifecycle_core::ClusterSpec;
use maas_client::rights::{Right, Rights};
use maas_client::{Client, MachineFilter, User, reserved_by};
use sdk_transport::{Error, ErrorKind};
use serde::Deserialize;

use crate::problem::ignore_error_kinds;

pub(crate) const USE_ADMINISTRATORS_KEY: &str =
    "use the API key of a MAAS administrator, which sees the machines of all users";

/// Returns whether MAAS is known to list every machine for this key.
pub(crate) async fn sees_all_machines(maas: &Client) -> Result<bool, Error> {
    user_sees_all_machines(maas, &maas.whoami().await?).await
}

/// Like [`sees_all_machines`], for a caller that has read the key's user.
pub(crate) async fn user_sees_all_machines(maas: &Client, user: &User) -> Result<bool, Error> {
    // From MAAS 3.8 on, only a group grants this right, which includes the right to view. `is_superuser` grants nothing.
    let mut rights = Box::pin(Rights::of(maas, user.clone())).await?;
    Ok(Box::pin(rights.has(Right::EditMachines)).await? == Some(true))
}

#[derive(Deserialize)]
struct Ownership {
    owner: Option<String>,
}

/// Returns whether a machine that a pool has reserved may be hidden from a key that does not see all machines.
///
/// Such a machine keeps its owner until its release has ended, and is then free for a moment.
pub(crate) async fn may_hide_reserved_machines(
    maas: &Client,
    spec: &ClusterSpec,
) -> Result<bool, Error> {
    let tags = ignore_error_kinds(&[ErrorKind::Forbidden], maas.tags().list().await)?;
    if let Some(tags) = tags {
        let names: Vec<String> = tags.complete()?.into_iter().map(|tag| tag.name).collect();
        if reserved_by(&names, &[]).is_none() {
            return Ok(false);
        }
    }

    // A key that sees another user's machine, as with `can_view_machines`, sees that machine's whole resource pool.
    let user = maas.whoami().await?.username;
    let resource_pools: BTreeSet<&String> = spec.pools().map(|pool| &pool.resource_pool).collect();
    for name in resource_pools {
        let filter = MachineFilter::new().pool([name.clone()]);
        let listed = maas.machines().list_as::<Ownership>(&filter).await;
        // MAAS rejects the name of an unknown resource pool.
        let listed = ignore_error_kinds(&[ErrorKind::BadRequest], listed)?;
        let mut owners = listed.iter().flatten().flat_map(|machine| &machine.owner);
        if owners.all(|owner| *owner == user) {
            return Ok(true);
        }
    }
    Ok(false)
}
