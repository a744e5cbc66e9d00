//! From a document to what has to be applied, stage by stage, tried out before anything is changed.

use std::collections::{BTreeMap, BTreeSet};

use cluster_api::{Options, Refused, manifests};
use futures_util::future::{join_all, try_join_all};
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Positions;
use lifecycle_core::{Code, Version};
use sdk_transport::{Error, ErrorKind};
use serde_json::json;

use super::context::{CLUSTER_NAME, Context, MANAGER};
use super::diff::{Pair, catching_up, changes, in_words, replaced_owners};
use super::maintenance::check_machines_to_release;
use super::object::{
    CONFIG_MAP, KUBEADM_TEMPLATE, Kind, MAAS_CLUSTER, MACHINE_DEPLOYMENT, MACHINE_HEALTH_CHECK,
    MACHINE_TEMPLATE, Object, RESOURCE_SET, SECRET, is_control_plane, is_worker_pool, templates_of,
};
use super::observe::{ClusterState, Observed, observe_cluster, pool_of};
use super::preflight;
use super::stages::{Work, detour, first_to_go, is_capacity_problem, stages, steps};
use crate::inventory::list_images;
use crate::manifests::with_addons;
use crate::problem::problems_to_error;
use crate::reconcile::operation::Reporter;
use crate::status::count;
use crate::{Change, CheckName, DocumentRef, Preflight, Problem};

/// The objects of a document, marked with their cluster. What means the same as in one of the `earlier` ones stays as it is there.
fn objects_of(
    document: &ClusterDocument,
    namespace: &str,
    earlier: &[Object],
) -> Result<(Vec<Object>, Vec<Problem>), Refused> {
    let mut document = document.clone();
    // Manifests have no place for them: `apply` sees to all three.
    document.update_order.clear();
    document.max_lost = None;
    for pool in &mut document.workers {
        pool.remove_first.clear();
    }
    let earlier = earlier.iter().map(|object| object.0.clone());
    let options = Options::new().namespace(namespace).earlier(earlier);
    let written = manifests(&document, &options)?;
    let objects = written.objects.into_iter().map(|mut object| {
        object["metadata"]["labels"][CLUSTER_NAME] = json!(document.name);
        Object(object)
    });
    let warnings = written.warnings.into_iter().map(Problem::from);
    Ok((objects.collect(), warnings.collect()))
}

/// What has to be done, with everything that is known to stand in the way. Changes nothing.
///
/// # Errors
/// A management cluster or a MAAS that cannot be asked, and [`Refused`](ErrorKind::Refused) with all that is wrong in the document.
pub(super) async fn plan_changes(
    context: &Context,
    written: DocumentRef<'_>,
    report: Option<&Reporter>,
) -> Result<Work, Error> {
    let (document, positions) = written.into_owned();
    // Whoever has read the document from a file has read its addons, too.
    let document = with_addons(&document, "")?;
    let name = &document.name;
    let refused = |refused: Refused| {
        let problems = refused.findings.into_iter().map(Problem::from);
        problems_to_error(&located(problems.collect(), &positions))
    };
    let (_, mut warnings) = objects_of(&document, &context.namespace, &[]).map_err(refused)?;
    context.check_kinds().await?;
    let (seen, preflight, images) = tokio::join!(
        observe_cluster(context, name),
        preflight::check(&context.maas, &document, &positions),
        list_images(&context.maas),
    );
    let (seen, images) = (seen?, images?);
    let images: Vec<String> = images.into_iter().map(|image| image.name).collect();
    if seen.state() == ClusterState::Deleting {
        return Err(crate::deletion::being_deleted_error(name));
    }
    let earlier = fetch_machine_config(context, &seen).await?;
    let (objects, _) = objects_of(&document, &context.namespace, &earlier).map_err(refused)?;
    let (mut blockers, more): (Vec<Problem>, Vec<Problem>) =
        in_maas(&preflight, seen.cluster.is_none()).partition(Problem::is_error);
    warnings.extend(more);
    blockers.extend(check_name_conflict(context, &seen, &objects, name));
    let version = seen.control_plane.as_ref();
    let version = version.and_then(|it| it.text("/spec/version").parse::<Version>().ok());
    let steps = steps(&document, version, &images).unwrap_or_else(|problem| {
        blockers.push(*problem);
        vec![document.clone()]
    });
    let mut each = Vec::with_capacity(steps.len());
    for step in &steps {
        let (objects, _) = objects_of(step, &context.namespace, &earlier).map_err(refused)?;
        each.push((step, objects));
    }
    let others = list_related_objects(context, &seen).await?;
    let surplus = surplus(&objects, &others, &mut warnings);
    let (leaving, unknown) = first_to_go(&document, &objects, &seen);
    warnings.extend(unknown);
    let mut answer = Work {
        seen,
        leaving,
        surplus,
        warnings: located(warnings, &positions),
        detour: detour(&steps).map(|it| it.located(&positions)),
        versions_between: count(steps.iter()) - 1,
        blockers: located(blockers, &positions),
        ..Work::default()
    };
    if answer.blockers.iter().all(is_capacity_problem) {
        // The API server would refuse more than one minor version at a time.
        let first = each.first().map_or(&[][..], |(_, objects)| objects);
        let tried = objects.iter().map(|object| {
            let first = first.iter().find(|it| is_control_plane(it));
            first.filter(|_| is_control_plane(object)).unwrap_or(object)
        });
        let pairs = dry_run_objects(context, tried, &mut answer, report).await?;
        let known: Vec<Object> = each.iter().flat_map(|(_, it)| it.clone()).collect();
        let templates = fetch_templates(context, &pairs, &known).await?;
        answer.changes = changes(&pairs, &answer.surplus, &templates);
        answer.replaced_owners = replaced_owners(&pairs, &answer.surplus, &templates);
        let outdated = answer.seen.outdated_of(&catching_up(&pairs));
        let pools: BTreeSet<&str> = outdated.iter().copied().map(pool_of).collect();
        for change in &mut answer.changes {
            if let Change::Pool {
                pool,
                replaces_nodes,
                ..
            } = change
            {
                *replaces_nodes |= pools.contains(&**pool);
            }
        }
        answer.catching_up = outdated.iter().map(|it| it.uid().to_owned()).collect();
        let cluster = answer.seen.cluster.iter().cloned();
        let others = others
            .into_iter()
            .filter(|it| !is_worker_pool(it) && !it.is_key());
        let now: Vec<Object> = cluster.chain(earlier).chain(others).collect();
        in_words(&mut answer.changes, &now, &objects);
        let differing = pairs.iter().filter(|pair| pair.differs());
        answer.differing = differing.map(|pair| pair.after.key()).collect();
        for it in &answer.leaving {
            it.tell(&mut answer.changes);
        }
    }
    for problem in check_machines_to_release(context, &document, &answer).await? {
        match problem.is_error() {
            true => answer.blockers.push(problem),
            false => answer.warnings.push(problem),
        }
    }
    answer.stages = stages(each, &answer);
    if !answer.takes_machines() {
        let unfit = Code::MachineUnfit.as_str();
        answer.warnings.retain(|warning| warning.code != unfit);
    }
    Ok(answer)
}

/// The objects of a cluster that say what its machines are made from.
async fn fetch_machine_config(context: &Context, seen: &Observed) -> Result<Vec<Object>, Error> {
    let Some(cluster) = &seen.cluster else {
        return Ok(Vec::new());
    };
    let templates = [&MACHINE_TEMPLATE, &KUBEADM_TEMPLATE];
    let mut objects = context.all_of(&templates, cluster.name()).await?;
    // Templates that `kubectl` has applied do not carry the cluster's name.
    let infrastructure = cluster.text("/spec/infrastructureRef/name");
    let named = seen.owners().flat_map(templates_of);
    let named: BTreeSet<(&str, &Kind)> = named
        .chain([(infrastructure, &MAAS_CLUSTER)])
        .filter(|(name, _)| !name.is_empty())
        .filter(|(name, _)| objects.iter().all(|it| it.name() != *name))
        .collect();
    let named = named
        .into_iter()
        .map(|(name, kind)| context.get(kind, name));
    let named = try_join_all(named).await?;
    objects.extend(named.into_iter().flatten());
    objects.extend(seen.owners().cloned());
    Ok(objects)
}

/// Why the name is not free: a cluster that was made otherwise would lose its control plane.
fn check_name_conflict(
    context: &Context,
    seen: &Observed,
    objects: &[Object],
    name: &str,
) -> Option<Problem> {
    let there = seen.cluster.as_ref()?;
    let wanted = objects.iter().find(|it| it.kind() == "Cluster")?;
    let references = ["/spec/controlPlaneRef", "/spec/infrastructureRef"];
    let differs = references.iter().any(|reference| {
        let places = ["name", "kind"].map(|part| format!("{reference}/{part}"));
        let is_set = !there.text(&places[0]).is_empty();
        is_set && places.iter().any(|it| there.text(it) != wanted.text(it))
    });
    let message = format!(
        "the namespace {} has another cluster named {name}, which was not made from such a document",
        context.namespace
    );
    differs.then(|| {
        Problem::new(Code::NameTaken, "/name", message)
            .hint("choose another name, or another namespace")
    })
}

/// Has the API server and the controllers judge the objects, and says what would become of them.
async fn dry_run_objects<'o>(
    context: &Context,
    objects: impl Iterator<Item = &'o Object>,
    work: &mut Work,
    report: Option<&Reporter>,
) -> Result<Vec<Pair>, Error> {
    let outcomes = objects.map(|object| async move {
        let before = context.get(Kind::of(object)?, object.name()).await?;
        let after = context.put_patiently(object, None, report).await;
        Ok::<_, Error>((object, before, after))
    });
    let mut pairs = Vec::new();
    for outcome in join_all(outcomes).await {
        let (object, before, after) = outcome?;
        let after = match after {
            Ok(after) => after,
            // The namespace is made later.
            Err(error) if error.kind() == ErrorKind::NotFound && before.is_none() => object.clone(),
            Err(error)
                if matches!(
                    error.kind(),
                    ErrorKind::BadRequest
                        | ErrorKind::StateConflict
                        | ErrorKind::Forbidden
                        | ErrorKind::ServerError
                ) =>
            {
                work.blockers.push(Problem::from_error(&error));
                continue;
            }
            Err(error) => return Err(error),
        };
        pairs.push(Pair { before, after });
    }
    Ok(pairs)
}

/// The templates that machines are made from now, and those that they would be made from.
async fn fetch_templates(
    context: &Context,
    pairs: &[Pair],
    wanted: &[Object],
) -> Result<BTreeMap<String, Object>, Error> {
    let used = pairs.iter().filter_map(|pair| pair.before.as_ref());
    let used = used.flat_map(templates_of);
    let wanted_names: BTreeSet<&str> = wanted.iter().map(Object::name).collect();
    let unknown = used.filter(|(name, _)| !wanted_names.contains(name));
    let found = unknown.map(|(name, kind)| context.get(kind, name));
    let found = try_join_all(found).await?;
    let all = found.into_iter().flatten().chain(wanted.iter().cloned());
    Ok(all.map(|it| (it.name().to_owned(), it)).collect())
}

/// What else belongs to a cluster: its pools, what watches them, and its addons.
async fn list_related_objects(context: &Context, seen: &Observed) -> Result<Vec<Object>, Error> {
    let Some(cluster) = &seen.cluster else {
        return Ok(Vec::new());
    };
    let kinds = [
        &MACHINE_DEPLOYMENT,
        &MACHINE_HEALTH_CHECK,
        &RESOURCE_SET,
        &CONFIG_MAP,
        &SECRET,
    ];
    context.all_of(&kinds, cluster.name()).await
}

/// What an earlier document had and this one has not. Pools of others stay, and are mentioned.
fn surplus(wanted: &[Object], others: &[Object], warnings: &mut Vec<Problem>) -> Vec<Object> {
    let found = others.iter().cloned();
    let is_wanted = |object: &Object| wanted.iter().any(|it| it.key() == object.key());
    let (ours, of_others): (Vec<Object>, Vec<Object>) = found
        .filter(|object| !is_wanted(object) && object.leaving_since_ms().is_none())
        .partition(|object| object.managers().contains(&MANAGER));
    for pool in of_others.iter().filter(|it| is_worker_pool(it)) {
        let message = format!(
            "{} belongs to the cluster and not to the document: it stays as it is",
            pool.name()
        );
        let problem = Problem::new(Code::LeftOut, "/workers", message);
        warnings.push(problem.hint("it was made by others, who can change or remove it"));
    }
    ours
}

/// What MAAS lacks. The machines of a cluster that exists are its own already: what it waits for is told as it goes.
fn in_maas(preflight: &Preflight, is_new: bool) -> impl Iterator<Item = Problem> {
    let checks = preflight.checks.iter();
    let checks = checks.filter(|check| check.name != CheckName::Document);
    checks.flat_map(move |check| {
        let problems = check.problems.iter().filter(move |problem| {
            let is_unfit = problem.code == Code::MachineUnfit.as_str();
            is_new || check.name != CheckName::Machines || is_unfit
        });
        problems.cloned().map(|problem| {
            // The provider has a key of its own.
            let is_about_key =
                check.name == CheckName::MaasKey && problem.code == Code::ForbiddenRole.as_str();
            match is_about_key {
                true => problem.into_warning(),
                false => problem,
            }
        })
    })
}

fn located(problems: Vec<Problem>, positions: &Positions) -> Vec<Problem> {
    let problems = problems.into_iter();
    problems.map(|problem| problem.located(positions)).collect()
}
