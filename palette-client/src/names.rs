//! Clusters and profiles by their names.

use sdk_transport::{
    Error,
    definition::{Named, ambiguous},
};

use crate::{Client, ClusterFilter, ClusterProfileFilter, ClusterState, ClusterSummary};

impl Client {
    /// The clusters of exactly this name that are not deleted, without those inside of others.
    async fn clusters_of_name(&self, name: &str) -> Result<Vec<ClusterSummary>, Error> {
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

    /// The one cluster of this name, if there is one.
    pub(crate) async fn cluster_called(&self, name: &str) -> Result<Option<ClusterSummary>, Error> {
        let mut found = self.clusters_of_name(name).await?;
        if found.len() > 1 {
            let uids = found.iter().map(|cluster| &*cluster.metadata.uid);
            return Err(ambiguous("Cluster", name, uids).with_operation("cluster.find"));
        }
        Ok(found.pop())
    }

    /// Implements [`Api::look_up`](sdk_transport::definition::Api::look_up) for clusters.
    pub(crate) async fn clusters_called(&self, names: &[String]) -> Result<Vec<Named>, Error> {
        let mut named = Vec::new();
        for name in names {
            let found = self.clusters_of_name(name).await?;
            named.extend(found.into_iter().map(|cluster| Named {
                name: name.clone(),
                key: cluster.metadata.uid.as_str().into(),
                exact: cluster.metadata.uid,
            }));
        }
        Ok(named)
    }

    /// The same of profiles, which are unique with their version: `infra@1.0.0`.
    pub(crate) async fn profiles_called(&self, names: &[String]) -> Result<Vec<Named>, Error> {
        let mut named = Vec::new();
        for given in names {
            let (name, wanted) = match given.rsplit_once('@') {
                Some((name, version)) => (name, Some(version)),
                None => (given.as_str(), None),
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
                            name: given.clone(),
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
