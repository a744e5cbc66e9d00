//! Keeps other users' machines out of the groups of the caller's machine pools.

use lifecycle_driver::pools::{self, PoolDriver};
use maas_client::{Client, Machine};
use sdk_transport::Error;
use sdk_transport::warning::warn;

/// Removes the pool annotations from machines that the driver does not count as members, so that no playbook for a pool
/// runs on them.
pub(super) async fn strip_pool_annotations_from_non_members(
    maas: &Client,
    machines: &mut [Machine],
) -> Result<(), Error> {
    if machines
        .iter()
        .all(|machine| pools::owner_of(machine).is_none())
    {
        return Ok(());
    }

    let caller = Some(maas.whoami().await?.username);
    let claims = machines
        .iter_mut()
        .filter(|machine| machine.owner != caller);
    let claims = claims.filter_map(|machine| Some((pools::owner_of(machine)?.cluster, machine)));
    let claims: Vec<(String, &mut Machine)> = claims.collect();
    if claims.is_empty() {
        return Ok(());
    }

    let known = PoolDriver::new(maas.clone()).list().await?;
    for (name, machine) in claims {
        let members = known.get(&name).map(|pools| &pools.nodes);
        if members.is_some_and(|nodes| nodes.iter().all(|node| node.uid != machine.system_id)) {
            let owner = machine.owner.as_deref().unwrap_or("another user");
            warn(&format!(
                "omitting {} from the groups of machine pools \"{name}\": it belongs to {owner} in MAAS",
                machine.hostname
            ));
            machine.workload_annotations.clear();
        }
    }
    Ok(())
}
