//! Looks up clusters, their cloud configurations and profiles by name, and explains names that exist only in another scope.

use std::pin::Pin;

use sdk_transport::{
    Error, ErrorKind,
    definition::{NameResolver, Named, ambiguous},
};

use crate::cluster_parts::require_cloud_config_uid;
use crate::{Client, ClusterFilter, ClusterProfileFilter, ClusterState, ClusterSummary};

impl Client {
    /// Adds to a deletion's not-found error the projects that do have an object with this name.
    ///
    /// The error stays [`NotFound`](ErrorKind::NotFound) only if a project is selected, because objects in different
    /// projects can share a name. The future is boxed because listing the projects is itself a call.
    pub(crate) fn explain_other_scope<'a>(
        &'a self,
        resolver: &'a NameResolver,
        error: Error,
    ) -> Pin<Box<dyn Future<Output = Error> + Send + 'a>> {
        Box::pin(async move {
            let Some(name) = resolver.unknown_name_to_delete() else {
                return error;
            };

            let all = self.tenant().projects().list().await.unwrap_or_default();
            let mut projects = Vec::new();
            for project in all {
                if resolver
                    .is_found_by(&self.project(project.metadata.uid))
                    .await
                {
                    projects.push(project.metadata.name);
                }
            }

            let is_in_project = self.project_name_or_uid().is_some();
            let (kind, place, hint) = match &*projects {
                [] if is_in_project && resolver.is_found_by(&self.tenant()).await => (
                    ErrorKind::Scope,
                    "the tenant scope".to_owned(),
                    "unset PALETTE_PROJECT, or use a client without a project",
                ),
                [] => return error,
                _ => (
                    if is_in_project {
                        ErrorKind::NotFound
                    } else {
                        ErrorKind::Scope
                    },
                    format!("project {}", projects.join(", ")),
                    "select that project with PALETTE_PROJECT or the client's `project` setting",
                ),
            };

            Error::new(
                kind,
                format!("\"{name}\" is not in the selected scope, but exists in {place}"),
            )
            .with_operation(error.operation().unwrap_or_default().to_owned())
            .with_hint(hint)
        })
    }

    /// Lists the clusters with exactly this name, excluding deleted and virtual clusters.
    async fn list_clusters_by_name(&self, name: &str) -> Result<Vec<ClusterSummary>, Error> {
        let filter = ClusterFilter::default()
            .name(name)
            .deleted(false)
            .nested(false);
        let found = self.clusters().list(&filter).collect_all().await?;
        let mut found = found.complete()?;
        found.retain(|cluster| {
            cluster.metadata.name == name && cluster.status.state != Some(ClusterState::Deleted)
        });
        Ok(found)
    }

    /// Returns the cluster with this name, if any. Fails if the name is ambiguous.
    pub(crate) async fn find_cluster_by_name(
        &self,
        name: &str,
    ) -> Result<Option<ClusterSummary>, Error> {
        let mut found = self.list_clusters_by_name(name).await?;
        if found.len() > 1 {
            let uids = found.iter().map(|cluster| &*cluster.metadata.uid);
            return Err(ambiguous("Cluster", name, uids).with_operation("cluster.find"));
        }
        Ok(found.pop())
    }

    /// Implements [`Api::look_up`](sdk_transport::definition::Api::look_up) for clusters.
    pub(crate) async fn resolve_cluster_names(
        &self,
        names: &[String],
    ) -> Result<Vec<Named>, Error> {
        let mut named = Vec::new();
        for name in names {
            let found = self.list_clusters_by_name(name).await?;
            named.extend(found.into_iter().map(|cluster| Named {
                name: name.clone(),
                key: cluster.metadata.uid.as_str().into(),
                exact: cluster.metadata.uid,
            }));
        }
        Ok(named)
    }

    /// Resolves the names of clusters to the UIDs of their cloud configurations.
    pub(crate) async fn resolve_cloud_config_names(
        &self,
        names: &[String],
    ) -> Result<Vec<Named>, Error> {
        let mut named = self.resolve_cluster_names(names).await?;
        for cluster in &mut named {
            let handle = self.cluster(&cluster.exact);
            cluster.key = require_cloud_config_uid(&handle.get().await?)?.into();
        }
        Ok(named)
    }

    /// Returns the UID of the cloud configuration, if `uid` is that of a cluster. Boxed because it makes a call.
    pub(crate) fn find_cloud_config_of_cluster<'a>(
        &'a self,
        uid: &'a str,
    ) -> Pin<Box<dyn Future<Output = Option<String>> + Send + 'a>> {
        Box::pin(async move {
            let cluster = self.cluster(uid).get().await.ok()?;
            Some(cluster.cloud_config_uid()?.to_owned())
        })
    }

    /// Resolves profile names to UIDs. A name is unique only with its version, as in `infra@1.0.0`.
    pub(crate) async fn resolve_profile_names(
        &self,
        names: &[String],
    ) -> Result<Vec<Named>, Error> {
        let mut named = Vec::new();
        for input in names {
            let (name, wanted) = match input.rsplit_once('@') {
                Some((name, version)) => (name, Some(version)),
                None => (input.as_str(), None),
            };

            let filter = ClusterProfileFilter::default().name(name);
            let found = self.cluster_profiles().list(&filter).collect_all().await?;
            for profile in found.complete()? {
                if profile.metadata.name != name {
                    continue;
                }
                for (uid, version) in profile.versions() {
                    if wanted.is_none_or(|wanted| wanted == version) {
                        named.push(Named {
                            name: input.clone(),
                            key: uid.into(),
                            exact: format!("{name}@{version}"),
                        });
                    }
                }
            }
        }

        named.sort_by(|a, b| a.exact.cmp(&b.exact));
        named.dedup_by(|a, b| a.key == b.key && a.name == b.name);
        Ok(named)
    }
}
