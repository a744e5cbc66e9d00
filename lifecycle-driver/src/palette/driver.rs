//! The driver and its settings.

use lifecycle_core::{Millis, Policy};
use palette_client::{CloudAccount, MaasCredentials};
use sdk_transport::{Clock, Error, Secret};

use super::context::Project;
use crate::WatchOptions;
use crate::plan::limits::{OperationLimits, limit_setters};

/// Checks, creates, updates and deletes Palette clusters on the machines of one MAAS region.
///
/// Describe the cluster in a document and read it with [`ClusterFile`](crate::ClusterFile). Then call
/// [`check`](Self::check) to validate it, [`preview`](Self::preview) to see the plan, and [`apply`](Self::apply) to
/// make the changes. Methods that make changes return an [`Operation`](crate::Operation).
///
/// The driver is cheap to clone, prints nothing, and is stateless: each call reads the current state from MAAS and
/// Palette.
///
/// ```
/// # mod palette_maas { pub(crate) use {lifecycle_driver as driver, maas_client as maas, palette_client as palette, sdk_transport::Error}; }
/// use palette_maas::driver::{ApplyOptions, ClusterFile, Driver};
/// use palette_maas::{Error, maas, palette};
///
/// async fn create_cluster(maas: maas::Client, palette: palette::Client, maas_api_key: &str) -> Result<(), Error> {
///     // Palette stores this key in the cloud account that the driver creates.
///     let driver = Driver::new(maas, palette).account_api_key(maas_api_key);
///     let cluster = ClusterFile::read("cluster.yaml")?;
///     println!("{}", driver.preview(&cluster).await?);
///     println!("{}", driver.apply(&cluster, &ApplyOptions::new()).await?);
///     Ok(())
/// }
/// # #[tokio::main]
/// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
/// #     std::env::set_current_dir("../examples")?;
/// #     let bed = testbed::Testbed::builder().speed(2000.0).healthy(true).start().await?;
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
    pub(crate) maas: maas_client::Client,
    pub(crate) palette: palette_client::Client,
    pub(crate) project: Project,
    pub(crate) clock: Clock,
    pub(crate) account: Option<(String, Secret)>,
    pub(crate) policy: Policy,
    pub(crate) watch: WatchOptions,
    pub(crate) limits: OperationLimits,
}

impl Driver {
    /// A driver over a client of MAAS and a client of Palette whose scope is the project to work in; the client needs to name none if there is only one.
    /// Its clock is that of the client of MAAS.
    #[must_use]
    pub fn new(maas: maas_client::Client, palette: palette_client::Client) -> Self {
        Self {
            clock: maas.clock().clone(),
            maas,
            palette,
            project: Project::default(),
            account: None,
            policy: Policy::default(),
            watch: WatchOptions::default(),
            limits: OperationLimits::default(),
        }
    }

    /// How Palette's gateway is to reach MAAS, for cloud accounts that have to be created. The endpoint is MAAS's address as the gateway
    /// sees it.
    #[must_use]
    pub fn account_credentials(
        mut self,
        endpoint: impl Into<String>,
        api_key: impl Into<Secret>,
    ) -> Self {
        self.account = Some((endpoint.into(), api_key.into()));
        self
    }

    /// The same for a gateway that sees MAAS at the address that this driver uses.
    #[must_use]
    pub fn account_api_key(self, api_key: impl Into<Secret>) -> Self {
        let endpoint = self.maas_address();
        self.account_credentials(endpoint, api_key)
    }

    /// Sets limits, tolerances and step times.
    #[must_use]
    pub fn policy(mut self, policy: Policy) -> Self {
        self.policy = policy;
        self
    }

    /// Sets how operations are watched.
    #[must_use]
    pub fn watch(mut self, options: WatchOptions) -> Self {
        self.watch = options;
        self
    }

    limit_setters!();

    pub(crate) fn now_ms(&self) -> Millis {
        self.clock.now().as_millisecond()
    }

    /// MAAS's own address as this driver knows it.
    pub(crate) fn maas_address(&self) -> String {
        let base = self.maas.base_url().as_str().trim_end_matches('/');
        base.trim_end_matches("/api/2.0").to_owned()
    }

    pub(crate) fn maas_credentials(&self) -> Result<MaasCredentials, Error> {
        match &self.account {
            Some((endpoint, key)) => Ok(MaasCredentials::new(endpoint.clone(), key.clone())),
            None => Err(Error::invalid_input("the cloud account has to be created, and how the gateway reaches MAAS is not known")
                .with_hint("give the driver the API key with which the gateway is to reach MAAS, or create the account in Palette")),
        }
    }

    /// In what an account differs from the one that would be created: its gateway or its MAAS.
    pub(crate) fn account_mismatch(
        &self,
        account: &CloudAccount,
        gateway_uid: &str,
    ) -> Option<(&'static str, String)> {
        let endpoint = match &self.account {
            Some((endpoint, _)) => endpoint.clone(),
            None => self.maas.base_url().to_string(),
        };
        let theirs = &account.spec.api_endpoint;
        if normalize_maas_endpoint(theirs) != normalize_maas_endpoint(&endpoint) {
            return Some(("MAAS", theirs.clone()));
        }
        match account.gateway_uid() {
            Some(uid) if uid == gateway_uid => None,
            Some(uid) => Some(("gateway", uid.to_owned())),
            None => Some(("gateway", "none".to_owned())),
        }
    }
}

/// Two ways to write one endpoint are one endpoint.
fn normalize_maas_endpoint(endpoint: &str) -> String {
    let endpoint = endpoint.trim().trim_end_matches('/');
    let root = endpoint.strip_suffix("/api/2.0").unwrap_or(endpoint);
    root.trim_end_matches('/').to_ascii_lowercase()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equivalent_maas_endpoints_normalize_to_the_same_url() {
        for text in [
            "http://h:5240/MAAS",
            "http://H:5240/MAAS/",
            "http://h:5240/MAAS/api/2.0/",
        ] {
            assert_eq!(normalize_maas_endpoint(text), "http://h:5240/maas");
        }
        assert_ne!(
            normalize_maas_endpoint("http://h:5240/MAAS"),
            normalize_maas_endpoint("http://h:5241/MAAS")
        );
    }
}
