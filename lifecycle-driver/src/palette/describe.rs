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

use super::clusters::Present;
use super::facts::{ProfileFound, gateways, profile};
use super::part::details::Details;
use super::part::sources::Sources;
use super::part::{features, network, pools};
use super::preflight::packs;
use super::watch::Watch;
use crate::document::cluster_of;
use crate::status::Look;
use crate::{Driver, Problem};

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
            let (present, details, gateways) = tokio::try_join!(
                driver.present(&uid),
                Details::read(&driver.palette, &uid),
                gateways(&driver.palette),
            )?;
            if let Some(problem) = details.unread.first() {
                return Err(unread(problem));
            }
            let look = Watch::of(&driver, name, &present).before().await?;
            let attached = present.infra_profile();
            let sources = Sources {
                present: &present,
                details: &details,
                gateways: &gateways,
                profile: None,
                locations: &[],
                look: &look,
            };
            let mut document = sources.describe(&outline(&present, attached)?);
            document.description = document.description.filter(|text| !text.is_empty());
            document.network = network::ranges(&sources);
            if let Some(attached) = attached {
                document.cluster_profile = Some(driver.profile_document(attached, &details).await?);
            }
            let mut fields = serde_json::to_value(&document).unwrap_or_default();
            fields["features"] = said(features::describe(&sources));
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
            let present = driver.present(&found.uid).await?;
            document.kubernetes_version = present.kubernetes_version();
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
            let present = driver.present(&found.uid).await?;
            Watch::of(&driver, name, &present).before().await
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
        details: &Details,
    ) -> Result<ProfileDocument, Error> {
        let mut wanted = ProfileDocument {
            name: Some(attached.name.clone()),
            version: Some(attached.profile_version.clone()).filter(|version| !version.is_empty()),
            ..ProfileDocument::default()
        };
        let found = profile(&self.palette, Some(&wanted)).await?;
        let own = match found {
            ProfileFound::Profile(found) if found.metadata.uid == attached.uid => *found,
            _ => {
                wanted = ProfileDocument {
                    uid: Some(attached.uid.clone()),
                    ..ProfileDocument::default()
                };
                self.palette.cluster_profile(&attached.uid).get().await?
            }
        };
        wanted.packs = overrides(attached, &own);
        let set = details.variables.iter();
        wanted.variables = set
            .filter(|variable| !variable.is_secret && variable.value != variable.default)
            .map(|variable| (variable.name.clone(), variable.value.clone()))
            .collect();
        Ok(wanted)
    }
}

/// Packs with other values than the profile gives them.
fn overrides(attached: &ClusterProfileTemplate, profile: &ClusterProfile) -> Vec<PackOverride> {
    let differing = attached.packs.iter().filter(|pack| {
        let own = packs(profile).iter().find(|own| own.name == pack.name);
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
fn outline(
    present: &Present,
    attached: Option<&ClusterProfileTemplate>,
) -> Result<ClusterDocument, Error> {
    let (control_plane, workers): (Vec<&NodePool>, Vec<&NodePool>) =
        present.pools.iter().partition(|pool| pool.is_control_plane);
    let pool = |pool: &&NodePool| pools::outline(pool);
    let fields = json!({
        "schema_version": 1, "name": present.name, "domain": present.config.domain,
        "cluster_profile": attached.map(|profile| json!({"uid": profile.uid})),
        "cloud_account": {"name": present.account_name, "gateway": "gateway"},
        "control_plane": control_plane.first().map(pool), "workers": workers.iter().map(pool).collect::<Vec<_>>(),
    });
    Ok(cluster_of(&fields, &Positions::default())?)
}

/// Without what is empty.
fn said(value: Value) -> Value {
    match value {
        Value::Object(fields) => {
            let fields = fields.into_iter().map(|(name, field)| (name, said(field)));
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
fn unread(problem: &Problem) -> Error {
    let message = format!("the cluster cannot be described: {}", problem.message);
    Error::refused(problem.code.clone(), message)
        .with_hint("use a key that may read all of the cluster")
}
