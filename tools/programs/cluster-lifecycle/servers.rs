//! Connections to the MAAS and Palette in the environment variables, or to a local testbed.

use std::sync::Arc;
use std::time::Duration;

use lifecycle_driver::Driver;
use maas_client::ApiKey;
use palette_maas::simulated_clock;
use sdk_transport::{Clock, Error, Redactor, Secret};
use testbed::Testbed;

use crate::dry_run::DryRunTransport;
use crate::interrupt::Interrupt;
use crate::{Arguments, ExitReason};

const APPLICATION: &str = concat!("cluster-lifecycle/", env!("CARGO_PKG_VERSION"));

/// URLs and API keys of MAAS and Palette.
#[derive(Clone, Debug)]
pub(crate) struct ConnectionSettings {
    pub(crate) maas_url: String,
    pub(crate) palette_url: String,
    pub(crate) project: Option<String>,
    maas_api_key: Secret,
    palette_api_key: Secret,
}

impl ConnectionSettings {
    /// Reads the URLs and API keys from the environment. Returns `None` if none of the four variables is set.
    ///
    /// # Errors
    ///
    /// Names the variables that are missing or invalid.
    pub(crate) fn from_env() -> Result<Option<Self>, String> {
        let first = |names: &[&str]| {
            names.iter().find_map(|name| {
                std::env::var(name)
                    .ok()
                    .filter(|value| !value.trim().is_empty())
            })
        };
        let host = |url: String| {
            if url.contains("://") {
                url
            } else {
                format!("https://{}", url.trim())
            }
        };

        let maas_url = first(&["MAAS_URL", "MAAS_API_URL"]);
        let maas_api_key = first(&["MAAS_API_KEY"]);
        let palette_url = first(&["PALETTE_URL", "SPECTROCLOUD_HOST"]).map(host);
        let palette_api_key = first(&["PALETTE_API_KEY", "SPECTROCLOUD_APIKEY"]);

        let missing: Vec<&str> = [
            ("MAAS_URL", maas_url.is_none()),
            ("MAAS_API_KEY", maas_api_key.is_none()),
            ("PALETTE_URL", palette_url.is_none()),
            ("PALETTE_API_KEY", palette_api_key.is_none()),
        ]
        .into_iter()
        .filter_map(|(name, is_missing)| is_missing.then_some(name))
        .collect();
        match (maas_url, maas_api_key, palette_url, palette_api_key) {
            (Some(maas_url), Some(maas_api_key), Some(palette_url), Some(palette_api_key)) => {
                let addresses = Self {
                    maas_url: maas_url.trim().to_owned(),
                    palette_url,
                    project: first(&["PALETTE_PROJECT"]),
                    maas_api_key: maas_api_key.trim().into(),
                    palette_api_key: palette_api_key.trim().into(),
                };
                addresses.validate()?;
                Ok(Some(addresses))
            }
            _ if missing.len() == 4 => Ok(None),
            _ => Err(format!(
                "missing environment variables: {}; set all four to use a real MAAS and Palette, or none to use the simulator",
                missing.join(", ")
            )),
        }
    }

    /// Validates the URLs and keys by building clients, without sending a request.
    fn validate(&self) -> Result<(), String> {
        let named = |names: &[&str], error: &Error| {
            let name = names
                .iter()
                .find(|name| std::env::var(name).is_ok_and(|value| !value.trim().is_empty()))
                .copied()
                .unwrap_or_default();
            let hint = error
                .hint()
                .map(|hint| format!("; {hint}"))
                .unwrap_or_default();
            format!("{name}: {}{hint}", error.message())
        };

        let key: ApiKey = self
            .maas_api_key
            .expose()
            .parse()
            .map_err(|error| named(&["MAAS_API_KEY"], &error))?;
        maas_client::Client::builder(&self.maas_url)
            .api_key(key)
            .build()
            .map_err(|error| named(&["MAAS_URL", "MAAS_API_URL"], &error))?;

        palette_client::Client::builder(&self.palette_url)
            .api_key("placeholder")
            .build()
            .map_err(|error| named(&["PALETTE_URL", "SPECTROCLOUD_HOST"], &error))?;
        self.palette_client_builder(&Clock::system(), false)
            .build()
            .map_err(|error| named(&["PALETTE_API_KEY", "SPECTROCLOUD_APIKEY"], &error))?;
        Ok(())
    }

    fn palette_client_builder(
        &self,
        clock: &Clock,
        simulated: bool,
    ) -> palette_client::ClientBuilder {
        let mut builder = palette_client::Client::builder(&self.palette_url)
            .api_key(self.palette_api_key.clone())
            .application(APPLICATION)
            .clock(clock.clone());
        if let Some(project) = &self.project {
            builder = builder.project(project);
        }
        // Rate limits are measured in server time, which runs faster in the simulator.
        if simulated {
            builder.no_rate_limits()
        } else {
            builder
        }
    }

    /// Returns the clock of `palette-maas simulate`, if that is where the environment points.
    fn clock_of_local_simulator(&self) -> Result<Option<Clock>, Error> {
        match url::Url::parse(&self.maas_url) {
            Ok(url) => sdk_transport::simulated_clock(&url, |name| std::env::var(name).ok()),
            Err(_) => Ok(None),
        }
    }

    /// Returns a redactor that removes the API keys from output.
    fn redactor(&self) -> Redactor {
        let redactor = Redactor::new();
        let key = self.maas_api_key.expose();
        for secret in key.split(':').chain([key, self.palette_api_key.expose()]) {
            redactor.learn(secret);
        }
        redactor
    }

    fn from_testbed(testbed: &Testbed) -> Self {
        Self {
            maas_url: testbed.maas_url(),
            palette_url: testbed.palette_url(),
            project: Some(testbed.palette().project_name().to_owned()),
            maas_api_key: testbed.maas_api_key().into(),
            palette_api_key: testbed.palette_api_key().into(),
        }
    }
}

/// The MAAS and Palette clients, and the driver that uses them.
pub(crate) struct Servers {
    pub(crate) addresses: ConnectionSettings,
    pub(crate) testbed: Option<Testbed>,
    /// Simulated seconds per real second, or `None` for virtual time.
    pub(crate) speed: Option<f64>,
    pub(crate) clock: Clock,
    pub(crate) maas: maas_client::Client,
    pub(crate) palette: palette_client::Client,
    pub(crate) driver: Driver,
    /// Whether to prompt for approval: true for real APIs without `--yes`.
    pub(crate) should_prompt: bool,
    /// The transport that records write requests during a dry run.
    pub(crate) dry_run: Option<Arc<DryRunTransport>>,
    pub(crate) interrupt: Interrupt,
}

/// Normalizes the MAAS URL to the form that a cloud account uses: `http://10.11.12.13:5240/MAAS`.
fn cloud_account_endpoint(maas: &maas_client::Client) -> String {
    let base = maas.base_url().as_str().trim_end_matches('/');
    base.strip_suffix("/api/2.0").unwrap_or(base).to_owned()
}

impl Servers {
    /// Creates clients for `addresses`, or starts a testbed if there are none.
    ///
    /// # Errors
    ///
    /// Fails if an argument, URL or key is invalid, or if the testbed cannot start.
    pub(crate) async fn connect_or_simulate(
        addresses: Option<ConnectionSettings>,
        arguments: &Arguments,
        interrupt: Interrupt,
    ) -> Result<Self, ExitReason> {
        if addresses.is_some() && arguments.speed.is_some() {
            return Err(ExitReason::Usage(
                "--speed applies only to the simulator".to_owned(),
            ));
        }

        let speed = arguments.speed;
        let testbed = match &addresses {
            Some(_) => None,
            None => Some(
                Testbed::builder()
                    .healthy(true)
                    .speed(speed.unwrap_or(1.0))
                    .virtual_time(speed.is_none())
                    .start()
                    .await
                    .map_err(|error| {
                        ExitReason::Failed(Error::invalid_input(format!(
                            "cannot start the simulator: {error}"
                        )))
                    })?,
            ),
        };

        let addresses = match (addresses, &testbed) {
            (Some(addresses), _) => addresses,
            (None, Some(testbed)) => ConnectionSettings::from_testbed(testbed),
            (None, None) => {
                return Err(ExitReason::Usage(
                    "MAAS and Palette are not configured".to_owned(),
                ));
            }
        };

        let simulated = match &testbed {
            Some(testbed) => Some(simulated_clock(testbed)),
            None => addresses.clock_of_local_simulator()?,
        };
        let clock = simulated.unwrap_or_else(Clock::system);

        let key: ApiKey = addresses.maas_api_key.expose().parse()?;
        let maas = maas_client::Client::builder(&addresses.maas_url)
            .api_key(key)
            .application(APPLICATION)
            .clock(clock.clone())
            .build()?;

        let mut palette = addresses
            .palette_client_builder(&clock, testbed.is_some())
            .build()?;
        let mut dry_run = None;
        if arguments.dry_run {
            // Only Palette requests are intercepted, because the driver never writes to MAAS directly.
            let held = Arc::new(DryRunTransport::new(palette, addresses.redactor()));
            palette = addresses
                .palette_client_builder(&clock, testbed.is_some())
                .shared_transport(held.clone())
                .build()?;
            dry_run = Some(held);
        }

        let driver = Driver::new(maas.clone(), palette.clone())
            .account_credentials(
                cloud_account_endpoint(&maas),
                addresses.maas_api_key.clone(),
            )
            .interval(Duration::from_secs(20));
        Ok(Self {
            addresses,
            should_prompt: testbed.is_none() && !arguments.yes,
            testbed,
            speed,
            clock,
            maas,
            palette,
            driver,
            dry_run,
            interrupt,
        })
    }

    /// Milliseconds since the epoch on the servers' clock.
    pub(crate) fn now_ms(&self) -> i64 {
        self.clock.now().as_millisecond()
    }

    /// Stops the testbed, if one was started.
    pub(crate) async fn stop_testbed(self) {
        if let Some(testbed) = self.testbed {
            testbed.stop().await;
        }
    }
}
