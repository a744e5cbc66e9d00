//! A running cluster: its document, its state, and its kubeconfig.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use cluster_api::document;
use futures_util::future::{BoxFuture, try_join_all};
use lifecycle_core::spec::ClusterDocument;
use palette_client::Kubeconfig;
use sdk_transport::warning::warn;
use sdk_transport::{Error, ErrorKind};
use serde_json::Value;

use super::ClusterApiDriver;
use super::object::{
    CONFIG_MAP, MAAS_CLUSTER, MACHINE_HEALTH_CHECK, Object, RESOURCE_SET, SECRET, templates_of,
};
use super::observe::Observed;
use crate::Problem;
use crate::problem::problems_to_error;
use crate::status::Look;

impl ClusterApiDriver {
    /// A cluster that exists: all of its objects, and the `Cluster` among them.
    pub(super) async fn existing(&self, name: &str) -> Result<(Observed, Object), Error> {
        self.check_kinds().await?;
        let seen = self.observe(name).await?;
        if let Some(cluster) = seen.cluster.clone() {
            return Ok((seen, cluster));
        }
        let message = format!(
            "there is no cluster named {name} in the namespace {}",
            self.namespace
        );
        Err(Error::new(ErrorKind::NotFound, message)
            .with_hint("`kubectl get clusters --all-namespaces` lists all of them"))
    }

    /// The document of a cluster that exists: applying it changes nothing.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound); [`Refused`](ErrorKind::Refused) for a cluster that a document cannot describe; those of the client.
    pub fn describe<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<ClusterDocument, Error>> {
        Box::pin(async move {
            let (seen, cluster) = self.existing(name).await?;
            let infrastructure = (cluster.text("/spec/infrastructureRef/name"), &MAAS_CLUSTER);
            let named = seen.owners().flat_map(templates_of).chain([infrastructure]);
            let templates = try_join_all(named.map(|(name, kind)| self.get(kind, name)));
            let others = [&MACHINE_HEALTH_CHECK, &RESOURCE_SET, &CONFIG_MAP, &SECRET];
            let (templates, others) = tokio::try_join!(templates, self.all_of(&others, name))?;
            let mut objects: Vec<Value> = Vec::new();
            let owners = seen.cluster.iter().chain(seen.owners()).cloned();
            let others = others.into_iter().filter(|it| !it.is_key());
            for object in owners.chain(templates.into_iter().flatten()).chain(others) {
                if !objects.contains(&object.0) {
                    objects.push(object.0);
                }
            }
            let described = document(&objects).map_err(|refused| {
                let problems: Vec<Problem> =
                    refused.findings.into_iter().map(Problem::from).collect();
                problems_to_error(&problems)
            })?;
            Ok(described.document)
        })
    }

    /// A cluster as the management cluster and MAAS show it now: its state, nodes and machines. What it waits for is a warning.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound); those of the two clients.
    pub fn status<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<Look, Error>> {
        Box::pin(async move {
            let (seen, _) = self.existing(name).await?;
            for wait in seen.waits() {
                warn(&wait.problem(seen.at_ms).to_string());
            }
            self.look(&seen, &Look::default()).await
        })
    }

    /// The kubeconfig of a cluster, with the rights of an administrator. It prints as `***`.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound) if there is no such cluster, or as long as it has none; those of the client.
    pub fn kubeconfig<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<Kubeconfig, Error>> {
        Box::pin(async move {
            let secret = self.get(&SECRET, &format!("{name}-kubeconfig")).await?;
            let Some(secret) = secret else {
                self.existing(name).await?;
                let message = format!("{name} has no kubeconfig yet");
                return Err(Error::new(ErrorKind::NotFound, message).with_hint(
                    "Cluster API writes it as soon as the address of the API server is known",
                ));
            };
            let text = STANDARD.decode(secret.text("/data/value"));
            let text = text.ok().and_then(|bytes| String::from_utf8(bytes).ok());
            let text = text.filter(|text| !text.is_empty());
            let text =
                text.ok_or_else(|| Error::decode(format!("the kubeconfig of {name} is no text")))?;
            Ok(Kubeconfig::new(text))
        })
    }
}
