//! Environment variables that configure the simulated servers, and those that point other processes to them.

use std::path::PathBuf;
use std::sync::OnceLock;

use tempfile::TempDir;

use crate::{Testbed, TestbedError};

/// Returns whether the environment selects the strict rules for Palette.
pub(crate) fn is_strict() -> Result<bool, TestbedError> {
    let value = std::env::var_os("PALETTE_MAAS_SIMULATE_STRICT").unwrap_or_default();
    match &*value.to_string_lossy().to_lowercase() {
        "1" | "true" => Ok(true),
        "" | "0" | "false" => Ok(false),
        _ => Err(TestbedError::StrictVariable),
    }
}

/// The temporary directory for the files. It is created on first use and removed with the servers.
#[derive(Default)]
pub(crate) struct TempFiles(OnceLock<TempDir>);

impl Testbed {
    /// The variables that [`Testbed::environment`] points to the simulated servers.
    #[doc(hidden)]
    pub const SERVER_VARIABLES: [&'static str; 5] = [
        "MAAS_URL",
        "MAAS_API_KEY",
        "PALETTE_URL",
        "PALETTE_API_KEY",
        "PALETTE_PROJECT",
    ];

    /// The other variables that can select a server. [`Testbed::environment`] empties them.
    #[doc(hidden)]
    pub const CLEARED_VARIABLES: [&'static str; 4] = [
        "PALETTE_MAAS_PROFILE",
        "MAAS_API_URL",
        "SPECTROCLOUD_HOST",
        "SPECTROCLOUD_APIKEY",
    ];

    /// Returns the environment variables that point another process to these servers and their simulated clock.
    ///
    /// Every client that is created from the environment reads them. Variables that could select another MAAS or Palette,
    /// such as `PALETTE_MAAS_PROFILE`, are empty.
    ///
    /// ```
    /// # mod palette_maas { pub use ::testbed; }
    /// # #[tokio::main(flavor = "current_thread")]
    /// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
    /// use palette_maas::testbed::Testbed;
    ///
    /// let testbed = Testbed::builder().virtual_time(true).start().await?;
    /// let mut command = std::process::Command::new("my-program");
    /// command.envs(testbed.environment()?);
    /// # Ok(())
    /// # }
    /// ```
    ///
    /// With HTTPS, `SSL_CERT_FILE` points to the testbed's CA certificate. The process then trusts no other CA.
    ///
    /// # Errors
    /// [`TestbedError::Files`] if the clock file or the certificate file cannot be written.
    pub fn environment(&self) -> Result<Vec<(&'static str, String)>, TestbedError> {
        let values = [
            self.maas_url(),
            self.maas_api_key().to_owned(),
            self.palette_url(),
            self.palette_api_key(),
            self.palette().project_name().to_owned(),
        ];
        let mut variables = Vec::from_iter(Self::SERVER_VARIABLES.into_iter().zip(values));
        let (clock, certificate) = self
            .ensure_clock_and_ca_files()
            .map_err(TestbedError::Files)?;
        let text = |path: PathBuf| path.to_string_lossy().into_owned();
        variables.push(("PALETTE_MAAS_SIMULATED_CLOCK", text(clock)));
        variables.extend(certificate.map(|file| ("SSL_CERT_FILE", text(file))));
        variables.extend(Self::CLEARED_VARIABLES.map(|name| (name, String::new())));
        Ok(variables)
    }

    /// Returns the paths of the clock file and, with TLS, the CA certificate.
    fn ensure_clock_and_ca_files(&self) -> std::io::Result<(PathBuf, Option<PathBuf>)> {
        let folder = match self.files.0.get() {
            Some(folder) => folder,
            None => {
                let folder = tempfile::Builder::new()
                    .prefix("simulated-servers-")
                    .tempdir()?;
                self.clock().write_to(folder.path().join("clock.json"))?;
                if let Some(pem) = self.ca_pem() {
                    std::fs::write(folder.path().join("ca.pem"), pem)?;
                }
                self.files.0.get_or_init(|| folder)
            }
        };
        let certificate = self.ca_pem().map(|_| folder.path().join("ca.pem"));
        Ok((folder.path().join("clock.json"), certificate))
    }
}
