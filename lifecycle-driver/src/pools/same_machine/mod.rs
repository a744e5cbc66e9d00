//! `same_machine` pools, which redeploy their own machines.
//!
//! MAAS clears the annotations of a Ready machine, so a tag records which machines belong to the pool.

pub(super) mod preserved_disks;

use lifecycle_core::spec::PoolsDocument;
use lifecycle_core::{Code, Decision, Finding, MachineStatus, World};
use maas_client::{Machine, MachineFilter, NodeStatus, UpdateTagNodes};
use sdk_transport::{Error, ErrorKind};

use self::preserved_disks::{
    DiskSelection, cannot_deploy_error, copy_disk_lists_to_machines, format_disk_names,
    identify_preserved_disks, read_preserved_disks, save_disk_list_to_tag,
};
use super::context::Context;
use super::desired_state::{DesiredState, PoolsFile, PreservedDisks, Template};
use super::guarded_requests::ids_to_release;
use super::observe::read_snapshot;
use super::snapshot::Snapshot;
use super::store::annotations::{
    POOL_COMMENT, REMOVED, REVISION, adoption_tag, annotated_pool, pool_tag,
};
use super::store::{read_tag_comment, remove_from_tag, update_tag};
use crate::inventory::convert_machine_status;
use crate::problem::{Problem, ignore_error_kinds};

/// Reserves tagged machines for their pool, and restricts the pool to them if it has enough. With `prefer_free`, one
/// free tagged machine is enough. Also sets the document's limit on concurrent deployments.
pub(super) fn pin_tagged_machines(document: &PoolsDocument, world: &mut World, prefer_free: bool) {
    world.policy.max_concurrent_deploys = document.max_concurrent_deploys;
    let adopted = adoption_tag(&document.name);
    for pool in document.pools.iter().filter(|pool| pool.same_machine) {
        let tag = pool_tag(&document.name, &pool.name);
        let machines = world.observed.machines.iter_mut();
        let members = machines.filter(|it| {
            let is_member = it
                .owner
                .as_ref()
                .is_some_and(|owner| owner.pool.as_ref() == Some(&pool.name));
            // An adopted member gets the pool's tag only at its first release.
            let is_adopted = is_member && it.excluded.is_none() && it.tags.contains(&adopted);
            (is_adopted || it.tags.contains(&tag)) && !it.status.is_gone() && !it.locked
        });
        let members: Vec<_> = members.collect();
        let has_free = members
            .iter()
            .any(|it| it.status == MachineStatus::Ready && it.owner.is_none());
        if members.len() < pool.size as usize && !(prefer_free && has_free) {
            continue;
        }
        let reservation = Some(format!("pool \"{}\"", pool.name));
        for machine in members {
            machine.reservation.clone_from(&reservation);
        }
        let specs = world.desired.clusters.iter_mut();
        for spec in specs.flat_map(|cluster| &mut cluster.workers) {
            if spec.id == pool.name {
                spec.reservation.clone_from(&reservation);
            }
        }
    }
}

pub(super) fn is_member_being_released(
    document: &PoolsDocument,
    snapshot: &Snapshot,
    decision: &Decision,
) -> bool {
    let released = ids_to_release(&decision.actions);
    snapshot.members().any(|(machine, owner)| {
        let mut pools = document.pools.iter().filter(|pool| pool.same_machine);
        let is_returning = convert_machine_status(machine.status).is_returning()
            || released.contains(&*machine.system_id);
        is_returning && pools.any(|pool| owner.pool.as_ref() == Some(&pool.name))
    })
}

pub(super) async fn add_to_pool_tag(
    ctx: &Context,
    tag: &str,
    system_id: &str,
) -> Result<(), Error> {
    let options = UpdateTagNodes::new().add([system_id.to_owned()]);
    update_tag(ctx, tag, POOL_COMMENT, &options).await
}

/// Reserves an adopted member for its pool before its first release.
///
/// Its disks are recorded first, because MAAS still lists all of them. A tagged machine without a disk list could have
/// hidden disks, so a misspelled name in `keep_disks` would go unnoticed.
pub(super) async fn reserve_adopted_member(
    ctx: &Context,
    machine: &Machine,
    template: &Template,
) -> Result<(), Error> {
    let is_returning = template.size > 0 && !machine.workload_annotations.contains_key(REMOVED);
    let Some(tag) = template.pool_tag.as_ref().filter(|_| is_returning) else {
        return Ok(());
    };
    if let Some(preserved) = template.preserved_disks() {
        let selection = read_preserved_disks(ctx, machine, preserved).await?;
        let selection = selection
            .map_err(|error| cannot_deploy_error(ErrorKind::StateConflict, machine, &error))?;
        save_disk_list_to_tag(ctx, &selection.record).await?;
    }
    add_to_pool_tag(ctx, tag, &machine.system_id).await
}

pub(super) async fn untag_released_machines(
    ctx: &Context,
    desired: &DesiredState,
) -> Result<(), Error> {
    let templates = desired.templates.values();
    let tags: Vec<&String> = templates.filter_map(|it| it.pool_tag.as_ref()).collect();
    for tag in tags {
        let filter = MachineFilter::new()
            .status([NodeStatus::Ready])
            .tags([tag.clone()]);
        // MAAS rejects a filter by a tag that does not exist.
        let free = ignore_error_kinds(&[ErrorKind::BadRequest], ctx.list_machines(&filter).await)?;
        let free = free.iter().flatten();
        let free: Vec<String> = free.map(|machine| machine.system_id.clone()).collect();
        if !free.is_empty() {
            remove_from_tag(ctx, tag, free).await?;
        }
    }
    Ok(())
}

pub(super) async fn remove_from_pool_tag(
    ctx: &Context,
    name: &str,
    machine: &Machine,
) -> Result<(), Error> {
    let tag = pool_tag(name, &annotated_pool(machine));
    if machine.tag_names.contains(&tag) {
        remove_from_tag(ctx, &tag, vec![machine.system_id.clone()]).await?;
    }
    Ok(())
}

/// Returns the tags of a document's pools, including pools whose machines are all free.
pub(super) async fn list_pool_tags(ctx: &Context, name: &str) -> Result<Vec<String>, Error> {
    let tags = ctx.maas.tags().list().await?.complete()?;
    let names = tags.into_iter().map(|it| it.name);
    let prefix = pool_tag(name, "");
    Ok(names
        .filter(|tag| tag.starts_with(&prefix) || *tag == adoption_tag(name))
        .collect())
}

/// Deletes the tags of deleted pools, and returns whether there were any.
pub(super) async fn delete_pool_tags(ctx: &Context, name: &str) -> Result<bool, Error> {
    let mut has_any = false;
    let mut tags = list_pool_tags(ctx, name).await?;
    if !tags.is_empty() {
        // Another user's machine pools of the same name depend on their tags.
        let foreign = read_snapshot(ctx, name, None).await?.foreign;
        tags.retain(|tag| !foreign.machines().any(|it| it.tag_names.contains(tag)));
    }
    for tag in tags {
        let deleted = match copy_disk_lists_to_machines(ctx, &tag).await {
            Ok(()) => ctx.maas.tags().delete(&tag).await.map(drop),
            failed => failed,
        };
        // Only an administrator could have created the tag.
        has_any |= ignore_error_kinds(&[ErrorKind::Forbidden], deleted)?.is_some();
    }
    Ok(has_any)
}

pub(super) fn reallocation_race_risk(document: &PoolsDocument) -> Option<Finding> {
    let mut pools = document.pools.iter().enumerate();
    let (index, pool) = pools.find(|(_, pool)| pool.same_machine)?;
    let name = &pool.name;
    let message = format!(
        "another MAAS user could allocate a machine in pool \"{name}\" while it is being redeployed"
    );
    let hint = "move these machines to a MAAS resource pool that no other user allocates from";
    let path = format!("/pools/{index}/same_machine");
    Some(Finding::new(Code::FreeForAMoment, path, message).hint(hint))
}

/// Warns about names that are assumed to be hidden disks. If such a name is a typo, the intended disk is wiped.
fn unknown_disks_warning(
    machine: &Machine,
    selection: &DiskSelection,
    path: &str,
) -> Option<Problem> {
    if selection.unknown.is_empty() {
        return None;
    }
    let disks = machine.physicalblockdevice_set.iter();
    let cleared =
        format_disk_names(disks.filter(|disk| selection.record.others.contains(&disk.id)));
    let (name, unknown) = (&*machine.hostname, selection.unknown.join(", "));
    let reason =
        format!("MAAS does not list {unknown} from `keep_disks`, and would wipe {cleared}");
    let warning = Problem::new(Code::NotFound, path, format!("{name}: {reason}"))
        .hint("if `keep_disks` has a typo, correct it before you apply");
    let warning = warning.into_warning().arg("machine", name);
    Some(warning.arg("reason", reason))
}

/// Checks the preserved disks of the outdated machines in `releases`. Returns an error if they cannot be identified,
/// and a warning if a name may be misspelled.
pub(super) async fn check_preserved_disks(
    ctx: &Context,
    file: &PoolsFile,
    snapshot: &Snapshot,
    releases: &[String],
) -> Result<Vec<Problem>, Error> {
    let document = &file.document;
    let spec = file.to_spec()?;
    let mut problems = Vec::new();
    for (index, pool) in document.pools.iter().enumerate() {
        let revision = spec.pool(&pool.name).map(|pool| &pool.revision);
        let is_replaced = |machine: &Machine| {
            releases.contains(&machine.hostname)
                && machine.workload_annotations.get(REVISION) != revision
        };
        let members = snapshot.pool_members(&pool.name);
        let own: Vec<&Machine> = members.filter(|machine| is_replaced(machine)).collect();
        if own.is_empty() || pool.keep_disks.is_empty() {
            continue;
        }
        let tag = pool_tag(&document.name, &pool.name);
        let preserved = PreservedDisks {
            tag: &tag,
            disks: &pool.keep_disks,
        };
        let comment = read_tag_comment(ctx, &tag).await?.unwrap_or_default();
        let path = format!("/pools/{index}/keep_disks");
        let lost = own.into_iter().filter_map(|it| {
            match identify_preserved_disks(it, preserved, &comment) {
                Ok(selection) => unknown_disks_warning(it, &selection, &path),
                Err(error) => {
                    let problem =
                        Problem::from_error(&cannot_deploy_error(error.kind(), it, &error));
                    let problem = problem.with_path(&path).arg("machine", &*it.hostname);
                    Some(problem.arg("reason", error.message()))
                }
            }
        });
        problems.extend(lost.map(|problem| problem.with_position(&file.positions)));
    }
    Ok(problems)
}

/// Checks that an outdated machine's preserved disks can be identified, immediately before its drain.
pub(super) async fn check_disks_identifiable(
    ctx: &Context,
    machine: &Machine,
    template: Option<&Template>,
) -> Result<(), Error> {
    let is_outdated = |template: &&Template| {
        machine.workload_annotations.get(REVISION) != Some(&template.revision)
    };
    let template = template.filter(is_outdated);
    let Some(preserved) = template.and_then(Template::preserved_disks) else {
        return Ok(());
    };
    let selection = read_preserved_disks(ctx, machine, preserved).await?;
    let blocked = |error| cannot_deploy_error(ErrorKind::StateConflict, machine, &error);
    selection.map(drop).map_err(blocked)
}
