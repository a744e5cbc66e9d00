//! Reads the zones and resource pools of MAAS through a cloud account, for a driver without MAAS.

use sdk_transport::Error;

use crate::inventory::MaasInventory;
use crate::palette::context::Context;

/// The names that exist in MAAS. An error is the reason why a list is unreadable.
#[derive(Clone, Debug)]
pub(crate) struct KnownPlacements {
    pub(crate) zones: Result<Vec<String>, String>,
    pub(crate) resource_pools: Result<Vec<String>, String>,
}

impl KnownPlacements {
    pub(crate) fn from_inventory(inventory: &MaasInventory) -> Self {
        let copy = |list: &Result<Vec<String>, Error>| {
            list.as_ref()
                .cloned()
                .map_err(|error| error.message().to_owned())
        };
        Self {
            zones: copy(&inventory.zones),
            resource_pools: copy(&inventory.pools),
        }
    }

    /// Queries MAAS through the account's gateway, as the Palette UI does.
    pub(crate) async fn read_through_account(context: &Context, account_uid: &str) -> Self {
        let account = context.palette.cloud_account(account_uid);
        let zones = async {
            let zones = account.zones().await?.complete()?;
            Ok(zones.into_iter().map(|zone| zone.name).collect())
        };
        let resource_pools = async {
            let pools = account.resource_pools().await?.complete()?;
            Ok(pools.into_iter().map(|pool| pool.name).collect())
        };

        let (zones, resource_pools) = tokio::join!(Box::pin(zones), Box::pin(resource_pools));
        Self {
            zones: reject_empty_list(zones),
            resource_pools: reject_empty_list(resource_pools),
        }
    }
}

/// MAAS always has a default zone and a default resource pool, so an empty list proves nothing.
fn reject_empty_list(list: Result<Vec<String>, Error>) -> Result<Vec<String>, String> {
    match list {
        Ok(names) if names.is_empty() => Err("Palette returned an empty list".to_owned()),
        list => list.map_err(|error| error.message().to_owned()),
    }
}
