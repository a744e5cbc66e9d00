//! Which machines MAAS shows to an API key. An ordinary user sees only the free machines and their own.
//!
//! MAAS omits the other machines from its lists, so a missing machine is deleted only for a key that sees all.

use maas_client::rights::{Right, Rights};
use maas_client::{Client, User};
use sdk_transport::Error;

pub(crate) const USE_ADMINISTRATORS_KEY: &str =
    "use the API key of a MAAS administrator, which sees the machines of all users";

/// Returns whether MAAS is known to list every machine for this key.
pub(crate) async fn sees_all_machines(maas: &Client) -> Result<bool, Error> {
    user_sees_all_machines(maas, &maas.whoami().await?).await
}

/// Like [`sees_all_machines`], for a caller that has read the key's user.
pub(crate) async fn user_sees_all_machines(maas: &Client, user: &User) -> Result<bool, Error> {
    if user.is_superuser {
        return Ok(true);
    }
    // From MAAS 3.8 on, a group can grant this right, which includes the right to view.
    let mut rights = Box::pin(Rights::of(maas, user.clone())).await?;
    Ok(Box::pin(rights.has(Right::EditMachines)).await? == Some(true))
}
