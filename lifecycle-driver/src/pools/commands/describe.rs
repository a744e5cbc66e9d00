//! Reconstructs a document from the members of existing pools.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::tree::Positions;
use lifecycle_core::spec::{MachinePool, PoolsDocument};
use lifecycle_core::{Owner, Rev};
use sdk_transport::warning::warn;
use sdk_transport::{Error, ErrorKind};
use serde_json::{Value, json};

use super::status::check_pools_exist;
use crate::document::pools_of;
use crate::pools::context::Context;
use crate::pools::context::desired_state::pool_fields_from_machine;
use crate::pools::context::protection_settings::Settings;
use crate::pools::observe::members::read_members_and_log_other_owners;
use crate::pools::observe::size_overrides::pool_min_and_max_size;
use crate::pools::store::annotations::pool_tag;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::RELEASE_STATUSES;
use crate::pools::store::protection::Protection;
use crate::pools::store::protection::disk_list::DiskLists;

pub(crate) async fn export_document(ctx: &Context, name: &str) -> Result<PoolsDocument, Error> {
    let snapshot = read_members_and_log_other_owners(ctx, name)
        .await?
        .or_other_users_pools();

    let mut pools: BTreeMap<&str, Vec<&Member>> = BTreeMap::new();
    for (machine, Owner { pool, .. }) in snapshot.members() {
        let is_staying = !machine.leaving.is_set() && !RELEASE_STATUSES.contains(&machine.status);
        if is_staying && let Some(pool) = pool.as_deref() {
            pools.entry(pool).or_default().push(machine);
        }
    }

    if pools.is_empty() {
        check_pools_exist(ctx, name).await?;
        let message = format!("cannot export \"{name}\": no machine remains in its pools");
        return Err(Error::new(ErrorKind::StateConflict, message));
    }

    let mut fields = Vec::new();
    for (pool, machines) in &pools {
        let disks = preserved_disk_names(ctx, name, pool, machines).await?;
        let mut entry = infer_pool_fields(pool, machines, disks);
        if let Some((min, max)) = pool_min_and_max_size(&snapshot, pool) {
            entry["min_size"] = min.into();
            entry["max_size"] = max.into();
        }
        fields.push(entry);
    }

    let fields = json!({"schema_version": 1, "name": name, "pools": fields});
    let mut document = pools_of(&fields, &Positions::default())?;
    for (pool, machines) in document.pools.iter_mut().zip(pools.values()) {
        match_pool_spec_to_deployed_machine(pool, machines[0]);
    }

    warn(
        "the document omits settings that MAAS does not store: add any machine constraints, tests, ready checks, rolling update settings, limits and `kubernetes` that you need",
    );
    Ok(document)
}

/// Returns a pool's `keep_disks`, or `None` if it is not a `same_machine` pool.
async fn preserved_disk_names(
    ctx: &Context,
    name: &str,
    pool: &str,
    machines: &[&Member],
) -> Result<Option<Vec<String>>, Error> {
    let settings = Settings::without_document(name);
    let mut lists = DiskLists::default();
    if machines
        .iter()
        .any(|member| Protection::is_possible(member, pool, &settings))
    {
        lists.read(ctx, &pool_tag(name, pool)).await?;
    }
    let protections = machines
        .iter()
        .map(|member| Protection::derive(member, pool, &settings, &lists));
    let protections: Vec<_> = protections
        .filter(|protection| protection.same_machine)
        .collect();
    let disks: BTreeSet<_> = protections
        .iter()
        .flat_map(|protection| protection.keep_disks.clone())
        .collect();
    Ok((!protections.is_empty()).then(|| disks.into_iter().collect()))
}

/// Reconstructs a pool's fields from its machines. `preserved` is present for a `same_machine` pool.
fn infer_pool_fields(name: &str, machines: &[&Member], preserved: Option<Vec<String>>) -> Value {
    let mut fields = pool_fields_from_machine(machines[0]);
    fields["name"] = name.into();
    fields["size"] = machines.len().into();
    fields["erase"] = json!(machines[0].erase);
    if let Some(pool) = &machines[0].pool {
        fields["machines"] = json!({"resource_pool": pool.name});
    }
    if let Some(disks) = preserved {
        fields["rolling_update"] = json!("contract_first");
        fields["same_machine"] = true.into();
        fields["keep_disks"] = disks.into();
    }
    fields
}

/// Adjusts the image's spelling or adds a `user_data` file, so that the machine does not become outdated.
fn match_pool_spec_to_deployed_machine(pool: &mut MachinePool, machine: &Member) {
    let annotated = machine.revision.as_ref();
    let found = pool.image.clone();
    for image in [&found, &machine.distro_series] {
        pool.image.clone_from(image);
        if annotated == Some(&revision_without_user_data(pool)) {
            return;
        }
    }
    pool.image = found;
    let name = &pool.name;
    let file = format!("{name}-user-data.yaml");
    warn(&format!(
        "cannot recover the `user_data` of pool \"{name}\": save the original as {file} next to the document, because different content replaces the machines"
    ));
    pool.user_data = Some(file);
}

fn revision_without_user_data(pool: &MachinePool) -> Rev {
    let document = PoolsDocument::new("", vec![pool.clone()]);
    document.plan(&BTreeMap::new()).workers[0].revision.clone()
}
