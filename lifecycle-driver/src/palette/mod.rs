//! The Palette back end: clusters and private cloud gateways that Palette manages.
//!
//! The cluster code has the layers of `pools`, and each imports only the earlier ones: `store`, `context`, `observe`,
//! `plan`, `execute` and `commands`. `gateway` and `profile_document` build on them, and `driver` has the public methods.

mod cluster_or_gateway;
mod commands;
mod context;
mod driver;
mod execute;
pub mod gateway;
mod observe;
mod optional_routes;
mod plan;
mod profile_document;
mod store;

pub use self::cluster_or_gateway::ClusterOrGateway;
pub use self::commands::list::is_update_unfinished;
pub use self::commands::scale::select_pool_to_scale;
pub(crate) use self::context::PlannedProfile;
pub(crate) use self::observe::nodes::to_observed_node;
pub(crate) use self::observe::profiles::versions::{parse_version, unwritten_version_warning};
pub(crate) use self::observe::project::project_uid_and_name;
pub(crate) use self::optional_routes::is_route_unavailable;
pub(crate) use self::plan::omitted::namespaces::kept_namespace_warning;
pub use self::plan::zones::list_feasible_zones;
pub(crate) use self::profile_document::plan_profile;
pub use self::profile_document::{
    AppliedProfile, DeletedProfile, ProfileAction, ProfileChange, ProfileDocument, ProfilePreview,
    ProfileSelector,
};
pub(crate) use self::store::profiles::ProfileEntry;
pub(crate) use self::store::stored_forms::StoredForms;

use self::context::Context;

/// Formats a count with a regular noun, such as `1 node` or `3 nodes`.
fn counted(count: usize, noun: &str) -> String {
    let plural = if count == 1 { "" } else { "s" };
    format!("{count} {noun}{plural}")
}

/// Checks, creates, updates and deletes Palette clusters on the machines of one MAAS region.
///
/// Describe the cluster in a document and read it with [`ClusterDocument`](crate::ClusterDocument). Then call
/// [`check`](Self::check) to validate it, [`preview`](Self::preview) to see the plan, and [`apply`](Self::apply) to
/// make the changes. Methods that make changes return an [`Operation`](crate::Operation).
///
/// The driver is cheap to clone, prints nothing, and is stateless: each call reads the current state from MAAS and
/// Palette.
///
/// ```
/// # mod palette_maas { pub(crate) use {lifecycle_driver as driver, maas_client as maas, palette_client as palette, sdk_transport::Error}; }
/// use palette_maas::driver::{ApplyOptions, ClusterDocument, Driver};
/// use palette_maas::{Error, maas, palette};
///
/// async fn create_cluster(maas: maas::Client, palette: palette::Client, maas_api_key: &str) -> Result<(), Error> {
///     // Palette stores this key in the cloud account that the driver creates.
///     let driver = Driver::new(maas, palette).maas_api_key(maas_api_key);
///     let cluster = ClusterDocument::read("cluster.yaml")?;
///     println!("{}", driver.preview(&cluster).await?);
///     println!("{}", driver.apply(&cluster, &ApplyOptions::new()).await?);
///     Ok(())
/// }
/// # #[tokio::main]
/// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
/// #     std::env::set_current_dir("../examples")?;
/// #     let bed = testbed::Testbed::builder().virtual_time(true).healthy(true).start().await?;
/// #     let (now, timer) = (bed.clock(), bed.clock());
/// #     let clock = sdk_transport::Clock::new(move || now.now(), move |duration| {
/// #         let timer = timer.clone();
/// #         async move { timer.sleep(duration).await }
/// #     });
/// #     let maas = maas_client::Client::builder(bed.maas_url()).api_key(bed.maas_api_key().parse()?);
/// #     let palette = palette_client::Client::builder(bed.palette_url()).api_key(bed.palette_api_key());
/// #     let palette = palette.project("Default").clock(clock.clone()).build()?;
/// #     let maas = maas.clock(clock).build()?;
/// #     Ok(create_cluster(maas, palette, bed.maas_api_key()).await?)
/// # }
/// ```
#[derive(Clone, Debug)]
pub struct Driver {
    pub(crate) context: Context,
}
