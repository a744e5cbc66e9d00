//! The tags of a document's pools.

use sdk_transport::{Error, ErrorKind};

use super::hiding::{exposed_disks_warning, finish_releases, hide_listed_disks};
use crate::Problem;
use crate::pools::context::Context;
use crate::pools::context::protection_settings::Settings;
use crate::pools::observe::members::read_snapshot;
use crate::pools::store::annotations::{adoption_tag, pool_tag};
use crate::pools::store::protection::disk_list::{DiskList, DiskLists, write_description};
use crate::pools::store::read_member;
use crate::pools::store::settings_tags::Setting;
use crate::problem::{ignore_error_kinds, none_if_not_found};
use crate::reconcile::Reporter;
use crate::reconcile::denials::is_maas_denial;

/// Returns the tags of a document's pools, including pools whose machines are all free.
pub(crate) async fn list_pool_tags(ctx: &Context, name: &str) -> Result<Vec<String>, Error> {
    let tags = ctx.maas.tags().list().await?.complete()?;
    let names = tags.into_iter().map(|tag| tag.name);
    let prefix = pool_tag(name, "");
    Ok(names
        .filter(|tag| tag.starts_with(&prefix) || *tag == adoption_tag(name))
        .collect())
}

/// Hides the kept disks that an interrupted run has left visible, whatever the document says now.
pub(crate) async fn hide_disks_of_released_machines(
    ctx: &Context,
    name: &str,
) -> Result<(), Error> {
    let prefix = pool_tag(name, "");
    for tag in list_pool_tags(ctx, name).await? {
        if let Some(pool) = tag.strip_prefix(&prefix) {
            // Only an administrator's pools keep disks.
            ignore_error_kinds(
                &[ErrorKind::Forbidden],
                hide_listed_disks(ctx, name, pool).await,
            )?;
        }
    }
    Ok(())
}

/// Deletes the tags of deleted pools, and returns whether there were any.
pub(crate) async fn delete_pool_tags(
    ctx: &Context,
    settings: &Settings,
    report: &Reporter,
) -> Result<bool, Error> {
    let name = &settings.name;
    let mut has_any = false;
    let mut tags = list_pool_tags(ctx, name).await?;
    if !tags.is_empty() {
        // Another user's machine pools of the same name depend on their tags.
        let foreign = read_snapshot(ctx, name).await?.foreign;
        tags.retain(|tag| !foreign.machines().any(|machine| machine.has_pool_tag(tag)));
    }

    for tag in tags {
        let deleted = async {
            if let Some(pool) = tag.strip_prefix(&pool_tag(name, "")) {
                for warning in move_lists_to_machines(ctx, pool, settings).await? {
                    report.warn(warning);
                }
            }
            ctx.maas.tags().delete(&tag).await
        };
        match deleted.await {
            Ok(_) => has_any = true,
            // Only an administrator could have created the tag.
            Err(error) if is_maas_denial(&error) => {}
            Err(error) => return Err(error),
        }
    }

    for setting in Setting::ALL {
        has_any |= ignore_error_kinds(&[ErrorKind::Forbidden], setting.delete(ctx, name).await)?
            == Some(true);
    }
    Ok(has_any)
}

/// Hides the kept disks of a deleted pool, and copies its disk lists to the machines' descriptions. Returns warnings
/// about disks that could not be hidden.
async fn move_lists_to_machines(
    ctx: &Context,
    pool: &str,
    settings: &Settings,
) -> Result<Vec<Problem>, Error> {
    let tag = pool_tag(&settings.name, pool);
    let mut lists = DiskLists::default();
    lists.read(ctx, &tag).await?;

    let finished = finish_releases(ctx, pool, settings, &lists, |_| false).await?;
    let mut warnings = finished.warnings;

    lists.read(ctx, &tag).await?;
    for list in lists.of_tag(&tag).filter(|list| list.names_disks()) {
        let Some(machine) = none_if_not_found(read_member(ctx, &list.machine).await)? else {
            continue;
        };

        if machine.has_pool_tag(&tag) {
            warnings.extend(exposed_disks_warning(&machine, list));
        }

        let is_someone_elses = machine.owner.is_some() && !ctx.identity.owns(&machine).await?;
        if machine.locked || is_someone_elses || machine.disowned_by().is_some() {
            continue;
        }

        let list = DiskList {
            leaving: false,
            ..list.clone()
        };
        write_description(ctx, &machine, &tag, Some(list)).await?;
    }

    Ok(warnings)
}
