//! In which project of Palette a cluster is, or is to be.
//!
//! Without a project Palette shows the clusters of all, and creates one outside of them. A cluster is therefore looked for where the client works and outside
//! all projects, and a new one gets a project wherever there is one.

use futures_util::future::BoxFuture;
use palette_client::{ClusterFilter, ClusterState, ClusterSummary};
use sdk_transport::{Error, ErrorKind, List};

use super::cluster::ClusterMatch;
use super::context::Project;
use super::driver::Driver;
use super::inventory::list_gateways;
use crate::problem::tolerate;

/// The answer; an empty one if this key may not ask.
fn empty_if_forbidden<T>(response: Result<Vec<T>, Error>) -> Result<Vec<T>, Error> {
    let allowed = tolerate(&[ErrorKind::Forbidden, ErrorKind::Scope], response)?;
    Ok(allowed.unwrap_or_default())
}

impl Driver {
    /// The cluster of this name, and a driver that works where it is; if there is none, one that works where it is to be created.
    ///
    /// # Errors
    /// [`InvalidInput`](ErrorKind::InvalidInput) if there are several, and no project is named; those of the client.
    pub(crate) async fn located(&self, name: &str) -> Result<(Self, Option<ClusterMatch>), Error> {
        if self.palette.project_name_or_uid().is_some() {
            let mut found = at_most_one_cluster(list_clusters_by_name(&self.palette, name).await?)?;
            if found.is_none() {
                let mut outside = self.everywhere(name).await?;
                outside.retain(|cluster| project_uid_and_name(cluster).is_none());
                found = at_most_one_cluster(outside)?;
                if found.is_some() {
                    return Ok((self.outside(), found.map(ClusterMatch::from)));
                }
            }
            let driver = match found.as_ref().and_then(project_uid_and_name) {
                Some((_, name)) => self.working(Project::Named(name)),
                None => self.for_new().await?,
            };
            return Ok((driver, found.map(ClusterMatch::from)));
        }
        let found = at_most_one_cluster(self.everywhere(name).await?)?;
        let driver = match found.as_ref().map(project_uid_and_name) {
            Some(Some((uid, name))) => self.within(uid, name),
            Some(None) => self.outside(),
            None => self.for_new().await?,
        };
        Ok((driver, found.map(ClusterMatch::from)))
    }

    /// The driver that [`Driver::located`] finds, for a check, which says itself what is wrong with Palette.
    pub(crate) async fn for_check(&self, name: &str) -> Self {
        let located = self.located(name).await;
        located.map_or_else(|_| self.clone(), |(driver, _)| driver)
    }

    /// In which project the cluster of this name is: `in the project Default`. Nothing if Palette does not tell.
    ///
    /// # Errors
    /// As [`Driver::status`].
    pub fn place_of<'a>(
        &'a self,
        cluster: &'a str,
    ) -> BoxFuture<'a, Result<Option<String>, Error>> {
        Box::pin(async move {
            let (driver, _) = self.cluster_named(cluster).await?;
            Ok(driver.project.describe_scope())
        })
    }

    fn working(&self, project: Project) -> Self {
        Self {
            project,
            ..self.clone()
        }
    }

    fn within(&self, uid: String, name: String) -> Self {
        Self {
            palette: self.palette.project(uid),
            ..self.working(Project::Named(name))
        }
    }

    fn outside(&self) -> Self {
        Self {
            palette: self.palette.tenant(),
            ..self.working(Project::None)
        }
    }

    /// The clusters of this name in all projects and outside of them; none if this key may not ask.
    async fn everywhere(&self, name: &str) -> Result<Vec<ClusterSummary>, Error> {
        let found = list_clusters_by_name(&self.palette.tenant(), name).await;
        let mut found = empty_if_forbidden(found)?;
        if found
            .iter()
            .any(|cluster| project_uid_and_name(cluster).is_none())
        {
            // Those on which gateways run are nobody's clusters.
            let gateways = empty_if_forbidden(list_gateways(&self.palette).await)?;
            found.retain(|cluster| {
                let mut gateways = gateways.iter();
                !gateways.any(|it| it.spec.spectro_cluster_uid == cluster.metadata.uid)
            });
        }
        Ok(found)
    }

    /// Where a cluster is created: in the project that is named, or else in the only one that there is.
    pub(crate) async fn for_new(&self) -> Result<Self, Error> {
        if let Some(project) = self.palette.project_name_or_uid() {
            return Ok(self.working(Project::Named(self.name_of(project).await)));
        }
        let projects = self.palette.tenant().projects().list().await;
        let mut projects = empty_if_forbidden(projects.and_then(List::complete))?;
        Ok(match projects.len() {
            0 => self.clone(),
            1 => {
                let project = projects.remove(0).metadata;
                self.within(project.uid, project.name)
            }
            _ => {
                let names = projects.into_iter().map(|project| project.metadata.name);
                self.working(Project::Ambiguous(names.collect()))
            }
        })
    }

    /// The name of a project that is known by its name or uid.
    async fn name_of(&self, project: &str) -> String {
        let is_uid = project.len() == 24 && project.bytes().all(|it| it.is_ascii_hexdigit());
        if !is_uid {
            return project.to_owned();
        }
        let projects = self.palette.tenant().projects().list().await;
        let projects = projects.and_then(List::complete).unwrap_or_default();
        let mut projects = projects.into_iter().map(|project| project.metadata);
        let found = projects.find(|it| it.uid == project);
        found.map_or_else(|| project.to_owned(), |found| found.name)
    }
}

/// The only one of these clusters.
///
/// # Errors
/// [`InvalidInput`](ErrorKind::InvalidInput) if there are several, with where they are.
fn at_most_one_cluster(mut found: Vec<ClusterSummary>) -> Result<Option<ClusterSummary>, Error> {
    if found.len() < 2 {
        return Ok(found.pop());
    }
    let places = found.iter().map(|cluster| {
        let uid = &cluster.metadata.uid;
        match project_uid_and_name(cluster) {
            Some((_, project)) => format!("{uid} in the project {project}"),
            None => format!("{uid} outside all projects"),
        }
    });
    let places = places.collect::<Vec<_>>().join(", ");
    let name = &found[0].metadata.name;
    let message = format!("there are several clusters named {name}: {places}");
    let hint = "name the project that is meant: set PALETTE_PROJECT, or give it to the client as `project`; calls of the client take a uid, too";
    Err(Error::invalid_input(message).with_hint(hint))
}

/// The clusters of exactly this name that are not deleted, without those inside of others.
async fn list_clusters_by_name(
    palette: &palette_client::Client,
    name: &str,
) -> Result<Vec<ClusterSummary>, Error> {
    let filter = ClusterFilter::new().name(name).deleted(false).nested(false);
    let found = palette.clusters().list(&filter).collect_all().await?;
    let mut found = found.complete()?;
    found.retain(|cluster| {
        cluster.metadata.name == name && cluster.status.state != Some(ClusterState::Deleted)
    });
    Ok(found)
}

/// Uid and name of a cluster's project.
fn project_uid_and_name(cluster: &ClusterSummary) -> Option<(String, String)> {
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
