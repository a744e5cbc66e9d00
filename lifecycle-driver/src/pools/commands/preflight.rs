//! Checks that run before any change: MAAS settings, images and test scripts.

use std::borrow::Cow;
use std::collections::BTreeSet;

use lifecycle_core::Erase;
use lifecycle_core::spec;
use lifecycle_core::spec::MachinePool;
use maas_client::compatibility::Feature;
use sdk_transport::{Error, ErrorKind};

use super::rights::check_rights;
use super::service::test_scripts::check_repair_tests;
use crate::Problem;
use crate::inventory::region_erasure::ERASE_ON_RELEASE_SETTING;
use crate::inventory::{self, images::list_images};
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::document::PoolsDocument;
use crate::pools::context::error_codes::{NOT_MENTIONED, NOT_SERVICED};
use crate::pools::context::purpose::Purpose;
use crate::pools::observe::Observer;
use crate::pools::observe::hardware_tests::{
    list_test_scripts, unknown_test_error, unknown_test_names,
};
use crate::pools::observe::members::read_snapshot;
use crate::pools::observe::nodes::{AfterDrain, find_missing_permissions};
use crate::pools::observe::pause::{check_may_start, observe_pause_tag};
use crate::pools::observe::size_overrides::load_size_overrides;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::store::protection::erasure::{erase_conflict_error, region_erases_disks};
use crate::problem::problems_to_error;

/// The settings that `erase: secure` requires if the region erases every released machine.
const SECURE_ERASE_SETTINGS: [(&str, bool); 2] = [
    ("disk_erase_with_secure_erase", true),
    ("disk_erase_with_quick_erase", false),
];

/// Checks that the region supports the document and that the pools are not paused, unless they are being
/// deleted. Returns the members.
pub(crate) async fn check_preconditions(
    ctx: &Context,
    file: &PoolsDocument,
    purpose: &Purpose,
) -> Result<Snapshot, Error> {
    let name = &file.document.name;
    check_maas_support(ctx, &file.document).await?;
    let mut snapshot = read_snapshot(ctx, name).await?;
    if !purpose.is_deletion() {
        check_rights(ctx, &file.document, &snapshot).await?;
        observe_pause_tag(ctx, &mut snapshot).await?;
        check_may_start(&snapshot)?;
    }
    Ok(snapshot)
}

/// Returns the document with the image names that MAAS uses and the sizes that `scale` has set.
pub(crate) async fn resolve_images_and_sizes<'a>(
    ctx: &Context,
    file: &'a PoolsDocument,
) -> Result<Cow<'a, PoolsDocument>, Error> {
    ctx.require_pools_support().await?;
    load_size_overrides(ctx, resolve_image_names(ctx, file).await?).await
}

/// Replaces release numbers with the names that MAAS reports for machines, such as `jammy` for `22.04`.
async fn resolve_image_names<'a>(
    ctx: &Context,
    file: &'a PoolsDocument,
) -> Result<Cow<'a, PoolsDocument>, Error> {
    let is_number = |pool: &MachinePool| {
        let release = pool.image.rsplit('/').next().unwrap_or_default();
        release.starts_with(|first: char| first.is_ascii_digit())
    };
    if !file.document.pools.iter().any(is_number) {
        return Ok(Cow::Borrowed(file));
    }
    let known = list_images(&ctx.maas, &[]).await?.available;
    let mut file = file.clone();
    let pools = file.document.pools.iter_mut();
    for pool in pools.filter(|pool| is_number(pool)) {
        if let Some(image) = known.iter().find(|image| image.has_name(&pool.image)) {
            pool.image.clone_from(&image.name);
        }
    }
    Ok(Cow::Owned(file))
}

/// Returns an error at each resource pool that does not exist, if that is why MAAS has rejected a list of machines.
/// Otherwise returns `error`.
pub(crate) async fn blame_unknown_resource_pools(
    ctx: &Context,
    file: &PoolsDocument,
    error: Error,
) -> Error {
    if error.kind() != ErrorKind::BadRequest {
        return error;
    }
    let Ok(existing) = ctx.maas.resource_pools().list().await else {
        return error;
    };
    let names: Vec<&str> = existing.iter().map(|pool| pool.name.as_str()).collect();

    let mut problems = Vec::new();
    for (index, pool) in file.document.pools.iter().enumerate() {
        let wanted = pool.machines.resource_pool.as_str();
        if wanted.is_empty() || names.contains(&wanted) {
            continue;
        }

        let path = format!("/pools/{index}/machines/resource_pool");
        let message = format!("resource pool \"{wanted}\" does not exist in MAAS");
        let problem = Problem::new(lifecycle_core::Code::NotFound, path, message)
            .with_evidence("available", names.join(", "))
            .hint("set `resource_pool` to one of these, or create the resource pool in MAAS");
        problems.push(problem.with_position(&file.positions));
    }

    if problems.is_empty() {
        error
    } else {
        problems_to_error(&problems).in_file(file.file_name())
    }
}

/// Checks that MAAS supports a document's settings.
///
/// # Errors
/// [`Refused`](ErrorKind::Refused) for an unsupported setting.
pub(crate) async fn check_maas_support(
    ctx: &Context,
    document: &spec::PoolsDocument,
) -> Result<(), Error> {
    check_erase_settings(ctx, document).await?;
    check_ephemeral_deploy(ctx, document).await?;
    check_test_scripts(ctx, document).await?;
    check_repair_tests(ctx, document).await
}

/// Runs [`check_maas_support`] for a preview, which reports its error as a blocker.
pub(crate) async fn unsupported_maas_feature_error(
    ctx: &Context,
    file: &PoolsDocument,
) -> Result<Option<Problem>, Error> {
    match check_maas_support(ctx, &file.document).await {
        Err(error) if matches!(error.kind(), ErrorKind::Refused | ErrorKind::Forbidden) => {
            let problem = Problem::from_error(&error);
            Ok(Some(match find_unknown_test(&file.document, &error) {
                Some(path) => problem.with_path(path).with_position(&file.positions),
                None => problem,
            }))
        }
        checked => checked.map(|()| None),
    }
}

/// Returns the path of the test script that `error` reports as unknown.
fn find_unknown_test(document: &spec::PoolsDocument, error: &Error) -> Option<String> {
    let is_reported = |test: &String| unknown_test_error(test).message() == error.message();
    document.pools.iter().enumerate().find_map(|(index, pool)| {
        if let Some(position) = pool.tests.iter().position(is_reported) {
            return Some(format!("/pools/{index}/tests/{position}"));
        }
        let position = pool.repair.as_ref()?.tests.iter().position(is_reported)?;
        Some(format!("/pools/{index}/repair/tests/{position}"))
    })
}

async fn check_ephemeral_deploy(
    ctx: &Context,
    document: &spec::PoolsDocument,
) -> Result<(), Error> {
    let Some(pool) = document.pools.iter().find(|pool| pool.in_memory) else {
        return Ok(());
    };
    inventory::check_in_memory_support(&ctx.maas.version().await?.version, &pool.name)
}

/// Checks that the region's erase settings are compatible with `keep_disks` and `erase: secure`.
async fn check_erase_settings(ctx: &Context, document: &spec::PoolsDocument) -> Result<(), Error> {
    let pools = || document.pools.iter();
    let preserving = pools().find(|pool| !pool.keep_disks.is_empty());
    let secure = pools().find(|pool| pool.erase == Erase::Secure);
    if preserving.or(secure).is_none() || !region_erases_disks(ctx).await? {
        return Ok(());
    }

    // The region erases the disks of every released machine.
    if let Some(pool) = preserving {
        return Err(erase_conflict_error(&pool.name));
    }

    if !ctx
        .maas
        .has_feature(Feature::RegionOverridesErasure)
        .await?
    {
        return Ok(());
    }
    let Some(pool) = secure else {
        return Ok(());
    };

    for (setting, needed) in SECURE_ERASE_SETTINGS {
        if ctx.maas.configuration().get(setting).await? != needed {
            let name = &pool.name;
            let message = format!("MAAS settings override `erase: secure` of pool \"{name}\"");
            let cause = format!(
                "`{ERASE_ON_RELEASE_SETTING}` is true and `{setting}` is {}",
                !needed
            );
            return Err(Error::refused("E_UNSUPPORTED", message)
                .with_evidence("cause", cause)
                .with_hint(format!("set `{setting}` to {needed} in MAAS")));
        }
    }

    Ok(())
}

/// Checks that the scripts in `tests` exist, and that they do not erase preserved disks.
async fn check_test_scripts(ctx: &Context, document: &spec::PoolsDocument) -> Result<(), Error> {
    let tests = |pool: &&MachinePool| !pool.tests.is_empty();
    for pool in document.pools.iter().filter(tests) {
        let scripts = list_test_scripts(ctx, &pool.tests).await?;
        if let Some(test) = unknown_test_names(&pool.tests, &scripts).next() {
            return Err(unknown_test_error(test).with_evidence("pool", &pool.name));
        }
        if !pool.keep_disks.is_empty()
            && let Some(script) = scripts.iter().find(|script| script.destructive)
        {
            let message = format!(
                "test script \"{}\" would erase the disks in `keep_disks` of pool \"{}\"",
                script.name, pool.name
            );
            return Err(Error::refused(NOT_SERVICED, message)
                .with_hint("remove the script from `tests`, or remove `keep_disks`"));
        }
    }
    Ok(())
}

/// Reports pools with members that the document lacks. They may belong to another document with the same name.
pub(crate) fn undeclared_pools_error(file: &PoolsDocument, snapshot: &Snapshot) -> Option<Problem> {
    let is_listed = |pool: &str| {
        file.document
            .pools
            .iter()
            .any(|template| template.name == pool)
    };
    let hint = "to release their machines, list these pools with `size: 0`; if they belong to another document, change `name`";
    let mut problem =
        Problem::from_error(&unlisted_pools_error(snapshot, is_listed)?.with_hint(hint));
    problem.position = file.positions.locate("/pools");
    Some(problem)
}

pub(crate) fn unlisted_pools_error(
    snapshot: &Snapshot,
    is_listed: impl Fn(&str) -> bool,
) -> Option<Error> {
    let name = &snapshot.name;
    let pools = snapshot
        .members()
        .filter_map(|(_, owner)| owner.pool.as_ref());
    let missing: BTreeSet<_> = pools.filter(|pool| !is_listed(pool)).cloned().collect();
    if missing.is_empty() {
        return None;
    }
    let message = format!("the document omits pools of \"{name}\" that still have machines");
    Some(
        Error::refused(NOT_MENTIONED, message)
            .with_evidence("pools", Vec::from_iter(missing).join(", ")),
    )
}

/// Adds the Nodes of the document's cluster to a snapshot. Returns a blocker for missing rights or a wrong cluster.
pub(crate) async fn check_cluster_access(
    ctx: &Context,
    file: &PoolsDocument,
    desired: &DesiredState,
    observer: &mut Observer,
    snapshot: &mut Snapshot,
) -> Result<Option<Problem>, Error> {
    let Some(api) = &desired.kubernetes else {
        return Ok(None);
    };

    let error = match find_missing_permissions(api, Some(file), AfterDrain::DeleteNode).await? {
        Some(error) => error,
        None => match observer.read_nodes(ctx, desired, snapshot).await {
            Err(error) if error.kind() == ErrorKind::Refused => error,
            result => {
                return result
                    .and_then(|()| snapshot.require_nodes())
                    .map(|()| None);
            }
        },
    };
    let problem = Problem::from_error(&error).with_path("/kubernetes/kubeconfig");
    Ok(Some(problem.with_position(&file.positions)))
}
