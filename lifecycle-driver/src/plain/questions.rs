//! What can be asked by name.

use futures_util::future::BoxFuture;
use lifecycle_core::MachineSet;
use sdk_transport::Error;
use serde::Deserialize;
use serde_json::Value;

use super::documents::{Existing, Written};
use super::{json, named};
use crate::any::{AnyDriver, DocumentKind};
use crate::manifests::check;
use crate::palette::gateway::{GatewayAnswers, vendor_installers};
use crate::pools::{RepairOptions, ServiceOptions};
use crate::{Created, Driver};

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Asked {
    Check(Written),
    Preview(Written),
    PreviewDelete(Existing),
    Status(String),
    Describe(String),
    Kubeconfig(String),
    // Of clusters and gateways in Palette.
    Preflight(Written),
    PreviewUpdate(Written),
    Observe(Existing),
    ReadBack(Created),
    PreflightGateway(Written),
    PreviewDeleteGateway(String),
    GatewayQuestion(GatewayAnswers),
    VendorInstallers(Written),
    // Of servers.
    PreviewService(Existing, ServiceOptions, #[serde(default)] Vec<String>),
    PreviewRepair(Existing, RepairOptions),
    // Of pools of machines.
    List,
    Get(String),
    Remove(String, String),
    Readmit(String, String),
    BeginMaintenance(MachineSet),
    EndMaintenance(MachineSet),
    Pause(String),
    Resume(String),
    Scale(String, Option<String>, u32),
    CheckManifests(Written),
}

impl AnyDriver {
    /// Answers a question by its name, with what it is asked about:
    ///
    /// | Driver | Questions |
    /// |---|---|
    /// | any | `check` and `preview` of a document, `preview_delete` of a document or a name, `status` and `describe` of a name, `preview_service` and `preview_repair` of a document or a name with options |
    /// | of clusters | `kubeconfig` of a name |
    /// | through Palette | `preflight` and `preview_update` of a document, `observe` of a document or a name, `read_back` of a list of resources, and what is asked of gateways |
    /// | of pools | `list`, `get` of a name, `pause` and `resume` of a name, `scale` of a name, a pool or `null` and a size, `remove` and `readmit` of a name and a machine, `begin_maintenance` and `end_maintenance` of some machines, `check_manifests` of the document of a cluster |
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput), and those of the method of this name.
    pub fn ask<'a>(&'a self, name: &'a str, given: Value) -> BoxFuture<'a, Result<String, Error>> {
        Box::pin(async move {
            let asked = named(name, given)?;
            let called = format!("`{name}`");
            let (palette, pools) = (|| self.palette(&called), || self.pools(&called));
            match asked {
                Asked::Check(written) => {
                    let is_gateway = |name: &str| written.fields.get(name).is_some();
                    let document = match (self, DocumentKind::with_fields(is_gateway)) {
                        (Self::Clusters(_), DocumentKind::Gateway) => {
                            written.read(DocumentKind::Gateway)?
                        }
                        _ => written.read_for(self)?,
                    };
                    json(&self.check(&document).await?)
                }
                Asked::Preview(written) => json(&self.preview(&written.read_for(self)?).await?),
                Asked::PreviewDelete(Existing::Name(name)) => {
                    json(&self.preview_delete(&name, None).await?)
                }
                Asked::PreviewDelete(Existing::Document(written)) => {
                    let document = written.read_for(self)?;
                    json(
                        &self
                            .preview_delete(document.name(), Some(&document))
                            .await?,
                    )
                }
                Asked::Status(name) => json(&self.status(&name).await?),
                Asked::Describe(name) => match self {
                    Self::Pools(driver) => json(&driver.describe(&name).await?),
                    _ => json(&self.describe(&name).await?),
                },
                Asked::Kubeconfig(cluster) => json(&self.kubeconfig(&cluster).await?.expose()),
                Asked::Preflight(written) => {
                    let cluster = written.cluster()?;
                    json(&palette()?.preflight(&cluster, &cluster.positions).await)
                }
                Asked::PreviewUpdate(written) => {
                    json(&palette()?.preview_update(&written.cluster()?).await?)
                }
                Asked::Observe(Existing::Name(cluster)) => {
                    let document = self.describe(&cluster).await?;
                    json(&palette()?.observe(&document).await?)
                }
                Asked::Observe(Existing::Document(written)) => {
                    json(&palette()?.observe(&written.cluster()?.document).await?)
                }
                Asked::ReadBack(created) => json(&palette()?.read_back(&created).await?),
                Asked::PreflightGateway(written) => {
                    let (gateway, positions) = written.gateway()?;
                    json(&palette()?.preflight_gateway(&gateway, &positions).await)
                }
                Asked::PreviewDeleteGateway(gateway) => {
                    json(&palette()?.preview_delete_gateway(&gateway).await?)
                }
                Asked::GatewayQuestion(answers) => {
                    json(&palette()?.gateway_question(&answers).await?)
                }
                Asked::VendorInstallers(written) => {
                    let installers = vendor_installers(&written.gateway()?.0);
                    json(&installers.map(|installer| installer.to_string()))
                }
                Asked::List => json(&pools()?.list().await?),
                Asked::Get(name) => json(&pools()?.get(&name).await?),
                Asked::Remove(name, machine) => json(&pools()?.remove(&name, &machine).await?),
                Asked::Readmit(name, machine) => json(&pools()?.readmit(&name, &machine).await?),
                Asked::BeginMaintenance(set) => json(&pools()?.begin_maintenance(&set).await?),
                Asked::EndMaintenance(set) => json(&pools()?.end_maintenance(&set).await?),
                Asked::Pause(name) => json(&pools()?.pause(&name).await?),
                Asked::Resume(name) => json(&pools()?.resume(&name).await?),
                Asked::Scale(name, pool, size) => {
                    json(&pools()?.scale(&name, pool.as_deref(), size).await?)
                }
                Asked::PreviewService(whose, options, hooks) => {
                    // None of them is called, but what they could do counts.
                    let (servers, _questions, _answers) =
                        self.servers_of(&whose)?.asking(&hooks)?;
                    json(&servers.preview_service(&options).await?)
                }
                Asked::PreviewRepair(whose, options) => {
                    json(&self.servers_of(&whose)?.preview_repair(&options).await?)
                }
                Asked::CheckManifests(written) => {
                    let cluster = written.cluster()?;
                    json(&check(&pools()?.maas, &cluster, &cluster.positions).await)
                }
            }
        })
    }
}

impl Driver {
    /// Answers a question by its name: see [`AnyDriver::ask`].
    ///
    /// # Errors
    /// As there.
    pub fn ask<'a>(&'a self, name: &'a str, given: Value) -> BoxFuture<'a, Result<String, Error>> {
        let driver = AnyDriver::Clusters(Box::new(self.clone()));
        Box::pin(async move { driver.ask(name, given).await })
    }
}
