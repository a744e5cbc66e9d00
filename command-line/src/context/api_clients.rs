//! Creates the MAAS and Palette clients from environment variables or a stored profile.

use std::sync::{Arc, OnceLock};

use lifecycle_driver::{Driver, MAAS_NEEDED, is_maas_configured};
use sdk_transport::{Error, ErrorKind, Suggestion};

use crate::args::GlobalArgs;
use crate::context::login_profiles::{DEFAULT, Profiles, Variables, WITHOUT_MAAS};

/// The application name for the `User-Agent` header.
const APPLICATION: &str = concat!("palette-maas/", env!("CARGO_PKG_VERSION"));

/// Environment variables that name a file with additional CA certificates.
const CA_VARIABLES: &[&str] = &["SSL_CERT_FILE"];

/// The environment variables for endpoints and credentials.
pub(crate) const VARIABLES: [&str; 5] = [
    "MAAS_URL",
    "MAAS_API_KEY",
    "PALETTE_URL",
    "PALETTE_API_KEY",
    "PALETTE_PROJECT",
];

/// Alternative variable names that other tools use.
const VARIABLE_ALIASES: [&str; 3] = ["MAAS_API_URL", "SPECTROCLOUD_HOST", "SPECTROCLOUD_APIKEY"];

/// The Palette project of a command, unless a login profile selects it. `--project` sets it at the start, and
/// PALETTE_PROJECT sets it when the command first connects to Palette.
pub(crate) type SelectedProject = Arc<OnceLock<String>>;

/// The endpoints and credentials of MAAS and Palette. `stored` is `None` if they come from the environment.
pub(crate) struct ApiConfig {
    stored: Option<Variables>,
    /// The name of the login profile that `stored` was read from.
    profile: Option<String>,
    project: SelectedProject,
    without_maas: bool,
    in_tenant: bool,
    clients: SharedClients,
}

/// The clients that have been built. Documents that use the same clients share connections and rate limits.
#[derive(Default)]
struct SharedClients {
    maas: OnceLock<maas_client::Client>,
    palette: OnceLock<palette_client::Client>,
}

impl ApiConfig {
    /// Uses the given profile, or else the environment, or else the default profile.
    pub(crate) fn from_profile_or_env(profile: Option<&str>) -> Result<Self, Error> {
        let names = VARIABLES.iter().chain(&VARIABLE_ALIASES);
        let is_in_environment = names.clone().any(|name| non_empty_env_var(name).is_some());
        let stored = match profile {
            Some(name) => Some(Profiles::read()?.get_or_error(name)?),
            None if is_in_environment => None,
            None => {
                reject_empty_env_variables(names)?;
                let stored = Profiles::read()?.get(DEFAULT)?;
                Some(stored.ok_or_else(|| {
                    Error::invalid_input("no MAAS or Palette connection is configured")
.with_evidence("not set", "MAAS_URL, MAAS_API_KEY, PALETTE_URL, PALETTE_API_KEY")
.with_hint("set these variables or run `palette-maas login`; to try without hardware, run `palette-maas simulate`")
                })?)
            }
        };
        let profile = stored
            .as_ref()
            .map(|_| profile.unwrap_or(DEFAULT).to_owned());
        Ok(Self {
            stored,
            profile,
            project: SelectedProject::default(),
            without_maas: false,
            in_tenant: false,
            clients: SharedClients::default(),
        })
    }

    pub(crate) fn with_project(self, project: SelectedProject) -> Self {
        Self { project, ..self }
    }

    pub(crate) fn with_flags(self, flags: &GlobalArgs) -> Self {
        let stored = self
            .stored
            .as_ref()
            .and_then(|stored| stored.get(WITHOUT_MAAS));
        Self {
            without_maas: flags.without_maas || stored.is_some_and(|value| value == "true"),
            in_tenant: flags.in_tenant,
            ..self
        }
    }

    pub(crate) fn from_profile_variables(variables: Variables) -> Self {
        Self {
            stored: Some(variables),
            profile: None,
            project: SelectedProject::default(),
            without_maas: false,
            in_tenant: false,
            clients: SharedClients::default(),
        }
    }

    /// Returns a variable even if it is empty, so that the client rejects it and does not fall back to an alias.
    fn read_variable_from_profile_or_env(&self, name: &str) -> Option<String> {
        let value = match &self.stored {
            _ if name == "PALETTE_PROJECT" && self.in_tenant => None,
            _ if name == "PALETTE_PROJECT" && self.project.get().is_some() => {
                self.project.get().cloned()
            }
            Some(stored) if VARIABLES.contains(&name) => stored.get(name).cloned(),
            _ => std::env::var(name).ok(),
        };
        // Some editors start a key file with a byte order mark.
        value.map(|value| value.trim_start_matches('\u{feff}').to_owned())
    }

    /// Whether commands use only Palette, by choice or because nothing of MAAS is configured.
    pub(crate) fn lacks_maas(&self) -> bool {
        self.without_maas
            || !is_maas_configured(|name| self.read_variable_from_profile_or_env(name))
    }

    /// Whether a MAAS URL is configured, and not skipped.
    pub(crate) fn has_maas_url(&self) -> bool {
        !self.without_maas
            && ["MAAS_URL", "MAAS_API_URL"].iter().any(|name| {
                self.read_variable_from_profile_or_env(name)
                    .is_some_and(|value| is_non_blank(&value))
            })
    }

    /// Whether a Palette URL is configured.
    pub(crate) fn has_palette_url(&self) -> bool {
        ["PALETTE_URL", "SPECTROCLOUD_HOST"].iter().any(|name| {
            self.read_variable_from_profile_or_env(name)
                .is_some_and(|value| is_non_blank(&value))
        })
    }

    /// If one of `variables` is missing, names the login profile that lacks it, or adds a hint to the client's error.
    fn explain_missing_credentials(
        &self,
        error: Error,
        product: &str,
        variables: [&str; 2],
    ) -> Error {
        let is_missing = |name: &&str| {
            !self
                .read_variable_from_profile_or_env(name)
                .is_some_and(|value| is_non_blank(&value))
        };
        let missing: Vec<&str> = variables.into_iter().filter(is_missing).collect();
        if missing.is_empty() {
            return error;
        }

        let Some(profile) = &self.profile else {
            return match error.hint() {
                Some(_) => error,
                None => error.with_hint(format!(
                    "set {}, or run `palette-maas login`",
                    missing.join(" and ")
                )),
            };
        };
        Error::invalid_input(format!(
            "login profile \"{profile}\" has no {product} credentials"
        ))
        .with_evidence("missing from the profile", missing.join(", "))
        .with_hint(format!(
            "add them with `{}`",
            Suggestion::command(["login", "--profile", profile])
        ))
    }

    pub(crate) fn maas_client(&self) -> Result<maas_client::Client, Error> {
        let reason = "this command or document works directly on the machines in MAAS";
        if self.without_maas {
            let error = Error::refused(MAAS_NEEDED, "cannot continue without MAAS")
                .with_evidence("reason", reason);
            return Err(error.with_hint(
                "provide the MAAS URL and API key, and omit `--without-maas` here and in `login`",
            ));
        }
        let has_only_palette = self.lacks_maas() && self.has_palette_url();
        self.configured_maas_client().map_err(|error| {
            if has_only_palette {
                error.with_evidence("reason", reason)
            } else {
                error
            }
        })
    }

    fn configured_maas_client(&self) -> Result<maas_client::Client, Error> {
        if let Some(client) = self.clients.maas.get() {
            return Ok(client.clone());
        }

        let client = maas_client::ClientBuilder::from_vars(|name| {
            self.read_variable_from_profile_or_env(name)
        })
        .map_err(|error| {
            self.explain_missing_credentials(error, "MAAS", ["MAAS_URL", "MAAS_API_KEY"])
        })?
        .application(APPLICATION)
        .ca_variables(CA_VARIABLES)
        .build()?;
        Ok(self
            .clients
            .maas
            .get_or_init(|| client.for_people())
            .clone())
    }

    pub(crate) fn palette_client(&self) -> Result<palette_client::Client, Error> {
        if let Some(client) = self.clients.palette.get() {
            return Ok(client.clone());
        }

        if let (None, Some(project)) = (&self.stored, non_empty_env_var("PALETTE_PROJECT")) {
            self.project.get_or_init(|| project);
        }
        let client = palette_client::ClientBuilder::from_vars(|name| {
            self.read_variable_from_profile_or_env(name)
        })
        .map_err(|error| {
            self.explain_missing_credentials(error, "Palette", ["PALETTE_URL", "PALETTE_API_KEY"])
        })?
        .application(APPLICATION)
        .ca_variables(CA_VARIABLES)
        .build()?;
        Ok(self.clients.palette.get_or_init(|| client).clone())
    }

    pub(crate) fn palette_driver_without_key(&self) -> Result<Driver, Error> {
        let driver = match self.configured_maas_client() {
            Err(_) if self.lacks_maas() => Driver::from_palette(self.palette_client()?),
            maas => Driver::new(maas?, self.palette_client()?),
        };
        Ok(driver.without_maas(self.without_maas))
    }

    /// Creates a Palette driver, which uses the configured MAAS API key for new cloud accounts.
    pub(crate) fn palette_driver(&self) -> Result<Driver, Error> {
        let driver = self.palette_driver_without_key()?;
        let key = self
            .read_variable_from_profile_or_env("MAAS_API_KEY")
            .filter(|key| is_non_blank(key));
        Ok(match key {
            Some(key) => driver.maas_api_key(key.trim().to_owned()),
            None => driver,
        })
    }
}

/// Rejects variables that are set but empty. Falling back to the default profile could target the wrong servers.
fn reject_empty_env_variables<'a>(names: impl Iterator<Item = &'a &'a str>) -> Result<(), Error> {
    let empty = names.filter(|name| std::env::var_os(name).is_some());
    let empty: Vec<&str> = empty.copied().collect();
    let Some(name) = empty.first() else {
        return Ok(());
    };
    let message = format!("environment variable {name} is set but empty");
    let all = empty.join(" ");
    Err(Error::invalid_input(message)
        .with_evidence(
            "note",
            "a failed `palette-maas simulate` leaves these variables empty",
        )
        .with_hint(format!(
            "set a value, or run `unset {all}` to use the default login profile"
        )))
}

/// Whether the API itself reports that an object does not exist, as opposed to a 404 from a wrong URL.
pub(crate) fn is_object_not_found_error(error: &Error, is_maas: bool) -> bool {
    if is_maas {
        maas_client::is_gone(error)
    } else {
        is_palette_object_not_found_error(error)
    }
}

/// Like [`is_object_not_found_error`], for an error that is not from MAAS.
pub(crate) fn is_palette_object_not_found_error(error: &Error) -> bool {
    // Palette's error codes are words, whereas routers repeat the HTTP status.
    let code = error.server_code();
    let is_from_palette = code.is_some_and(|code| code.parse::<u16>().is_err());
    error.kind() == ErrorKind::NotFound && (error.status().is_none() || is_from_palette)
}

/// Returns an environment variable unless it is unset or blank.
pub(crate) fn non_empty_env_var(name: &str) -> Option<String> {
    std::env::var(name).ok().filter(|value| is_non_blank(value))
}

fn is_non_blank(value: &str) -> bool {
    !value.trim().is_empty()
}
