//! Resolution of the Palette project of an existing or new cluster.
//!
//! Without a project, Palette lists the clusters of all projects and creates clusters at tenant scope. The driver
//! therefore searches the client's scope and the tenant scope, and creates clusters in a project whenever there is one.
//!
//! A project's deleted cluster hides a tenant cluster of the same name, so that a repeated command cannot reach it.

use lifecycle_core::spec::ClusterDocument;
use palette_client::{Client, ClusterFilter, ClusterSummary};
use sdk_transport::{Error, ErrorKind, List};

use super::cluster::{ClusterMatch, is_deleted_since_search};
use super::inventory::list_gateways;
use crate::denied_reads::{skipped_check_warning, split_denial};
use crate::palette::context::{Context, Project, SELECT_PROJECT_HINT};

/// Like [`find_cluster_and_project`], in the project that the document names.
pub(crate) async fn find_cluster_of_document(
    context: &Context,
    document: &ClusterDocument,
) -> Result<(Context, Option<ClusterMatch>), Error> {
    let context = context.in_project(document.project.as_deref());
    let mut others = OtherScopes::default();
    let (mut scoped, found) = locate_cluster(&context, &document.name, &mut others).await?;
    if found.is_none() && document.project.is_none() {
        scoped.namesake_projects = others.projects;
    }
    Ok((scoped, found))
}

/// Finds a cluster and returns a context for its project or, if there is no cluster, for creating it. Fails if the name
/// is ambiguous.
pub(crate) async fn find_cluster_and_project(
    context: &Context,
    name: &str,
) -> Result<(Context, Option<ClusterMatch>), Error> {
    locate_cluster(context, name, &mut OtherScopes::default()).await
}

/// The scopes that have a cluster of the name that the selected project lacks.
#[derive(Default)]
struct OtherScopes {
    projects: Vec<String>,
    has_hidden_tenant_cluster: bool,
    /// Set if no scope could be searched.
    denial: Option<Error>,
}

/// A listed cluster may be in another project, or may have been replaced by a new cluster of its name.
async fn locate_cluster(
    context: &Context,
    name: &str,
    others: &mut OtherScopes,
) -> Result<(Context, Option<ClusterMatch>), Error> {
    let (scoped, found) = search_scopes(context, name, others).await?;
    if let Some((listed, found)) = context.listed_uid.as_ref().zip(found.as_ref())
        && *listed != found.uid
    {
        let message =
            format!("cluster \"{name}\" is not the listed cluster, whose UID is {listed}");
        return Err(Error::new(ErrorKind::StateConflict, message)
            .with_evidence("UID of the cluster with this name", &found.uid)
            .with_hint("list the clusters again, in the project of the driver's Palette client"));
    }
    Ok((scoped, found))
}

async fn search_scopes(
    context: &Context,
    name: &str,
    others: &mut OtherScopes,
) -> Result<(Context, Option<ClusterMatch>), Error> {
    if context.palette.project_name_or_uid().is_some() {
        let mut found =
            reject_ambiguous_clusters(list_clusters_by_name(&context.palette, name).await?)?;
        if found.is_none() {
            // A user with only a project role has no cluster outside the project.
            let mut outside = search_all_projects(context, name)
                .await?
                .unwrap_or_default();
            others.projects.extend(
                outside
                    .iter()
                    .filter_map(project_uid_and_name)
                    .map(|(_, name)| name),
            );
            outside.retain(|cluster| project_uid_and_name(cluster).is_none());
            if !outside.is_empty() && has_deleted_cluster(&context.palette, name).await? {
                others.has_hidden_tenant_cluster = true;
                outside.clear();
            }

            found = reject_ambiguous_clusters(outside)?;
            if found.is_some() {
                return Ok((context.without_project(), found.map(ClusterMatch::from)));
            }
        }
        let scoped = match found.as_ref().and_then(project_uid_and_name) {
            Some((_, name)) => context.with_project(Project::Named(name)),
            None => select_project_for_new_cluster(context).await?,
        };
        return Ok((scoped, found.map(ClusterMatch::from)));
    }
    let found = match search_all_projects(context, name).await? {
        Ok(found) => reject_ambiguous_clusters(found)?,
        Err(denial) => return search_only_project(context, name, denial, others).await,
    };
    let scoped = match found.as_ref().map(project_uid_and_name) {
        Some(Some((uid, name))) => context.with_project_scope(uid, name),
        Some(None) => context.without_project(),
        None => select_project_for_new_cluster(context).await?,
    };
    Ok((scoped, found.map(ClusterMatch::from)))
}

/// Searches for a user who has selected no project, and may not search all of them.
async fn search_only_project(
    context: &Context,
    name: &str,
    denial: Error,
    others: &mut OtherScopes,
) -> Result<(Context, Option<ClusterMatch>), Error> {
    let scoped = select_project_for_new_cluster(context).await?;
    if scoped.palette.project_name_or_uid().is_none() {
        others.denial = Some(denial);
        return Ok((scoped, None));
    }
    let found = reject_ambiguous_clusters(list_clusters_by_name(&scoped.palette, name).await?)?;
    Ok((scoped, found.map(ClusterMatch::from)))
}

pub(crate) async fn find_cluster_or_fail(
    context: &Context,
    name: &str,
) -> Result<(Context, ClusterMatch), Error> {
    let mut others = OtherScopes::default();
    let (scoped, found) = locate_cluster(context, name, &mut others).await?;
    if let Some(denial) = others.denial {
        return Err(denial.with_hint(SELECT_PROJECT_HINT));
    }
    let found = found.ok_or_else(|| {
        let place = scoped.project.format_project_phrase();
        let place = place.map_or_else(String::new, |place| format!(" {place}"));
        let hint = if others.has_hidden_tenant_cluster {
            "the project's cluster is deleted; to act on the cluster of this name in the tenant scope, select no project"
        } else if others.projects.is_empty() {
            "check the cluster name and the Palette project"
        } else {
            SELECT_PROJECT_HINT
        };
        Error::new(
            ErrorKind::NotFound,
            format!("cluster \"{name}\" not found{place}"),
        )
        .with_evidence("projects with such a cluster", others.projects.join(", "))
        .with_hint(hint)
    })?;
    Ok((scoped, found))
}

/// Returns the context from [`find_cluster_and_project`], ignoring errors. Checks report Palette errors themselves.
pub(crate) async fn try_scope_to_cluster_project(context: &Context, name: &str) -> Context {
    let located = find_cluster_and_project(context, name).await;
    located.map_or_else(|_| context.clone(), |(scoped, _)| scoped)
}

pub(crate) async fn fetch_cluster_project_label(
    context: &Context,
    cluster: &str,
) -> Result<Option<String>, Error> {
    let (scoped, _) = find_cluster_or_fail(context, cluster).await?;
    Ok(scoped.project.format_project_phrase())
}

/// Lists the clusters with this name in every scope. The inner error is a denial.
async fn search_all_projects(
    context: &Context,
    name: &str,
) -> Result<Result<Vec<ClusterSummary>, Error>, Error> {
    let mut found =
        match split_denial(list_clusters_by_name(&context.palette.tenant(), name).await)? {
            Ok(found) => found,
            denied => return Ok(denied),
        };
    if found
        .iter()
        .any(|cluster| project_uid_and_name(cluster).is_none())
    {
        // Ignore the clusters that run gateways.
        let gateways =
            split_denial(list_gateways(&context.palette).await)?.unwrap_or_else(|denial| {
                let question = format!("whether cluster \"{name}\" runs a gateway");
                sdk_transport::warning::warn(
                    &skipped_check_warning(&question, &denial).to_string(),
                );
                Vec::new()
            });
        found.retain(|cluster| {
            let mut gateways = gateways.iter();
            !gateways.any(|gateway| gateway.spec.spectro_cluster_uid == cluster.metadata.uid)
        });
    }
    Ok(Ok(found))
}

pub(crate) async fn select_project_for_new_cluster(context: &Context) -> Result<Context, Error> {
    if let Some(project) = context.palette.project_name_or_uid() {
        return Ok(
            context.with_project(Project::Named(project_uid_to_name(context, project).await))
        );
    }
    let projects = context.palette.tenant().projects().list().await;
    let mut projects = split_denial(projects.and_then(List::complete))?.unwrap_or_default();
    Ok(match projects.len() {
        0 => context.clone(),
        1 => {
            let project = projects.remove(0).metadata;
            context.with_project_scope(project.uid, project.name)
        }
        _ => {
            let names = projects.into_iter().map(|project| project.metadata.name);
            context.with_project(Project::Ambiguous(names.collect()))
        }
    })
}

async fn project_uid_to_name(context: &Context, project: &str) -> String {
    let is_uid = project.len() == 24 && project.bytes().all(|byte| byte.is_ascii_hexdigit());
    if !is_uid {
        return project.to_owned();
    }
    let projects = context.palette.tenant().projects().list().await;
    let projects = projects.and_then(List::complete).unwrap_or_default();
    let mut projects = projects.into_iter().map(|project| project.metadata);
    let found = projects.find(|known| known.uid == project);
    found.map_or_else(|| project.to_owned(), |found| found.name)
}

fn reject_ambiguous_clusters(
    mut found: Vec<ClusterSummary>,
) -> Result<Option<ClusterSummary>, Error> {
    if found.len() < 2 {
        return Ok(found.pop());
    }
    let places = found.iter().map(|cluster| {
        let uid = &cluster.metadata.uid;
        match project_uid_and_name(cluster) {
            Some((_, project)) => format!("{uid} in project \"{project}\""),
            None => format!("{uid} at tenant scope"),
        }
    });
    let places = places.collect::<Vec<_>>().join(", ");
    let name = &found[0].metadata.name;
    let message = format!("{} clusters are named \"{name}\"", found.len());
    let error = Error::invalid_input(message).with_evidence("found", places);
    Err(error.with_hint(SELECT_PROJECT_HINT))
}

/// Matches the exact name, and ignores deleted and nested clusters.
async fn list_clusters_by_name(palette: &Client, name: &str) -> Result<Vec<ClusterSummary>, Error> {
    let filter = ClusterFilter::new().name(name).deleted(false).nested(false);
    let found = palette.clusters().list(&filter).collect_all().await?;
    let mut found = found.complete()?;
    found.retain(|cluster| {
        cluster.metadata.name == name
            && cluster.status.state != Some(palette_client::ClusterState::Deleted)
    });

    let mut existing = Vec::new();
    for cluster in found {
        if !is_deleted_since_search(palette, &cluster).await {
            existing.push(cluster);
        }
    }
    Ok(existing)
}

pub(crate) async fn has_deleted_cluster(palette: &Client, name: &str) -> Result<bool, Error> {
    // Palette may report the state Deleted before it marks the record as deleted.
    for is_marked in [false, true] {
        let filter = ClusterFilter::new()
            .name(name)
            .deleted(is_marked)
            .nested(false);
        let found = palette
            .clusters()
            .list(&filter)
            .collect_all()
            .await?
            .complete()?;
        if found.iter().any(|cluster| cluster.metadata.name == name) {
            return Ok(true);
        }
    }
    Ok(false)
}

pub(crate) fn project_uid_and_name(cluster: &ClusterSummary) -> Option<(String, String)> {
    let project = cluster.spec.project_meta.clone().unwrap_or_default();
    let uid = cluster
        .metadata
        .project_uid()
        .map_or(project.uid, str::to_owned);
    let name = if project.name.is_empty() {
        &uid
    } else {
        &project.name
    };
    (!uid.is_empty()).then(|| (uid.clone(), name.clone()))
}
