//! The document of a running cluster, and its kubeconfig.

use futures_util::future::BoxFuture;
use lifecycle_core::ManagedBy;
use lifecycle_core::spec::tree::Positions;
use lifecycle_core::spec::{
    ClusterDocument, ClusterProfile as ProfileDocument, PackOverride, pack_values,
};
use palette_client::{ClusterProfile, ClusterProfileTemplate, Kubeconfig, NodePool};
use sdk_transport::{Error, ErrorKind};
use serde_json::{Value, json};

use super::cluster::{ClusterDetails, StoredCluster};
use super::diff::DiffSources;
use super::driver::Driver;
use super::inventory::{ProfileLookup, find_profile, list_gateways};
use super::sections::node_pool_spec::skeleton_pool;
use super::sections::packs::published_packs;
use super::sections::schedules::describe_schedules;
use super::sections::settings::current_cidrs;
use super::watch::ClusterWatch;
use crate::Problem;
use crate::document::cluster_of;
use crate::status::Look;

impl Driver {
    /// The document of a cluster that exists: applying it changes nothing. Write it to a file with [`document::write`](crate::document::write).
    ///
    /// Values of secret variables are not in it; the cluster keeps them.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound); those of the two clients.
    pub fn describe<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<ClusterDocument, Error>> {
        Box::pin(async move {
            let (driver, found) = self.cluster_named(name).await?;
            let uid = found.uid;
            let (stored, details, gateways) = tokio::try_join!(
                driver.stored(&uid),
                ClusterDetails::read(&driver.palette, &uid),
                list_gateways(&driver.palette),
            )?;
            if let Some(problem) = details.unreadable.first() {
                return Err(unreadable_field_error(problem));
            }
            let look = ClusterWatch::from_stored(&driver, name, &stored)
                .take_baseline()
                .await?;
            let attached = stored.infra_profile();
            let sources = DiffSources {
                stored: &stored,
                details: &details,
                gateways: &gateways,
                profile: None,
                locations: &[],
                look: &look,
            };
            let mut document = sources.describe(&skeleton_document(&stored, attached)?);
            document.description = document.description.filter(|text| !text.is_empty());
            document.network = current_cidrs(&sources);
            if let Some(attached) = attached {
                document.cluster_profile = Some(driver.profile_document(attached, &details).await?);
            }
            let mut fields = serde_json::to_value(&document).unwrap_or_default();
            fields["features"] = remove_empty_values(describe_schedules(&sources));
            Ok(cluster_of(&fields, &Positions::default())?)
        })
    }

    /// The same for Cluster API, to go on without Palette: with the image that the machines have and the version of Kubernetes, which in Palette are
    /// the profile's. It describes another cluster of this name; nothing is moved.
    ///
    /// # Errors
    /// As [`Driver::describe`].
    pub fn describe_for_cluster_api<'a>(
        &'a self,
        name: &'a str,
    ) -> BoxFuture<'a, Result<ClusterDocument, Error>> {
        Box::pin(async move {
            let mut document = self.describe(name).await?;
            document.managed_by = ManagedBy::ClusterApi;
            let (driver, found) = self.cluster_named(name).await?;
            let stored = driver.stored(&found.uid).await?;
            document.kubernetes_version = stored.kubernetes_version();
            let look = self.status(name).await?;
            if let Some(deployed) = look.unreleased_machines().next() {
                let machine = self.maas.machine(&deployed.system_id).get().await?;
                document.image = Some(match machine.distro_series {
                    series if series.contains('/') => series,
                    series => format!("{}/{series}", machine.osystem),
                });
            }
            Ok(document)
        })
    }

    /// A cluster as Palette and MAAS show it now: its state, nodes and machines.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound); those of the two clients.
    pub fn status<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<Look, Error>> {
        Box::pin(async move {
            let (driver, found) = self.cluster_named(name).await?;
            let stored = driver.stored(&found.uid).await?;
            ClusterWatch::from_stored(&driver, name, &stored)
                .take_baseline()
                .await
        })
    }

    /// The kubeconfig of a cluster, with the rights of an administrator. It prints as `***`.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) if there is no such cluster, or as long as it has no API server; those of the client.
    pub fn kubeconfig<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<Kubeconfig, Error>> {
        Box::pin(async move {
            let (driver, found) = self.cluster_named(name).await?;
            let kubeconfig = driver.palette.cluster(found.uid).admin_kubeconfig().await;
            kubeconfig.map_err(|error| match error.kind() {
                ErrorKind::NotFound if found.state != "Running" => {
                    let message = format!("{name} has no kubeconfig yet: it is {}", found.state);
                    Error::new(ErrorKind::NotFound, message).with_hint(
                        "Palette has one as soon as the API server answers; try again then",
                    )
                }
                _ => error,
            })
        })
    }

    /// The profile by name and version, or by uid where another one has the same; with everything that differs on the cluster.
    async fn profile_document(
        &self,
        attached: &ClusterProfileTemplate,
        details: &ClusterDetails,
    ) -> Result<ProfileDocument, Error> {
        let mut desired = ProfileDocument {
            name: Some(attached.name.clone()),
            version: Some(attached.profile_version.clone()).filter(|version| !version.is_empty()),
            ..ProfileDocument::default()
        };
        let found = find_profile(&self.palette, Some(&desired)).await?;
        let own = match found {
            ProfileLookup::Profile(found) if found.metadata.uid == attached.uid => *found,
            _ => {
                desired = ProfileDocument {
                    uid: Some(attached.uid.clone()),
                    ..ProfileDocument::default()
                };
                self.palette.cluster_profile(&attached.uid).get().await?
            }
        };
        desired.packs = pack_overrides(attached, &own);
        let set = details.variables.iter();
        desired.variables = set
            .filter(|variable| !variable.is_secret && variable.value != variable.default)
            .map(|variable| (variable.name.clone(), variable.value.clone()))
            .collect();
        Ok(desired)
    }
}

/// Packs with other values than the profile gives them.
fn pack_overrides(
    attached: &ClusterProfileTemplate,
    profile: &ClusterProfile,
) -> Vec<PackOverride> {
    let differing = attached.packs.iter().filter(|pack| {
        let own = published_packs(profile)
            .iter()
            .find(|own| own.name == pack.name);
        !pack.values.is_empty()
            && own.is_some_and(|own| pack_values(&own.values) != pack_values(&pack.values))
    });
    differing
        .map(|pack| PackOverride {
            name: pack.name.clone(),
            tag: None,
            values: pack.values.clone(),
        })
        .collect()
}

/// What a document has to say, for a description to complete.
fn skeleton_document(
    stored: &StoredCluster,
    attached: Option<&ClusterProfileTemplate>,
) -> Result<ClusterDocument, Error> {
    let (control_plane, workers): (Vec<&NodePool>, Vec<&NodePool>) =
        stored.pools.iter().partition(|pool| pool.is_control_plane);
    let pool = |pool: &&NodePool| skeleton_pool(pool);
    let fields = json!({
        "schema_version": 1, "name": stored.name, "domain": stored.config.domain,
        "cluster_profile": attached.map(|profile| json!({"uid": profile.uid})),
        "cloud_account": {"name": stored.account_name, "gateway": "gateway"},
        "control_plane": control_plane.first().map(pool), "workers": workers.iter().map(pool).collect::<Vec<_>>(),
    });
    Ok(cluster_of(&fields, &Positions::default())?)
}

/// Without what is empty.
fn remove_empty_values(value: Value) -> Value {
    match value {
        Value::Object(fields) => {
            let fields = fields
                .into_iter()
                .map(|(name, field)| (name, remove_empty_values(field)));
            let fields: serde_json::Map<_, _> =
                fields.filter(|(_, field)| !field.is_null()).collect();
            if fields.is_empty() {
                Value::Null
            } else {
                Value::Object(fields)
            }
        }
        Value::String(text) if text.is_empty() => Value::Null,
        Value::Array(items) if items.is_empty() => Value::Null,
        Value::Bool(false) => Value::Null,
        other => other,
    }
}

/// A document that lacks a part would take that part away from the cluster.
fn unreadable_field_error(problem: &Problem) -> Error {
    let message = format!("the cluster cannot be described: {}", problem.message);
    Error::refused(problem.code.clone(), message)
        .with_hint("use a key that may read all of the cluster")
}
