//! The servers that a command talks to.

use lifecycle_driver::Driver;
use sdk_transport::{Error, ErrorKind};

use crate::context::profiles::{DEFAULT, Profiles, Variables};

/// What this program calls itself.
const APPLICATION: &str = concat!("palette-maas/", env!("CARGO_PKG_VERSION"));

/// Names a file with certificates of authorities that the system does not know.
const CA_VARIABLES: &[&str] = &["SSL_CERT_FILE"];

/// The variables that name servers.
pub(crate) const VARIABLES: [&str; 5] = [
    "MAAS_URL",
    "MAAS_API_KEY",
    "PALETTE_URL",
    "PALETTE_API_KEY",
    "PALETTE_PROJECT",
];

/// Other names of these variables, which other programs use.
const VARIABLE_ALIASES: [&str; 3] = ["MAAS_API_URL", "SPECTROCLOUD_HOST", "SPECTROCLOUD_APIKEY"];

/// Where addresses and keys come from: variables of the environment, or those that were stored.
pub(crate) struct ApiServers {
    stored: Option<Variables>,
}

impl ApiServers {
    /// Those of this profile; without one those of the environment, else those that were stored without a name.
    pub(crate) fn resolve(profile: Option<&str>) -> Result<Self, Error> {
        let names = VARIABLES.iter().chain(&VARIABLE_ALIASES);
        let is_in_environment = names.clone().any(|name| non_empty_var(name).is_some());
        let stored = match profile {
            Some(name) => Some(Profiles::read()?.require(name)?),
            None if is_in_environment => None,
            None => {
                reject_empty_variables(names)?;
                let stored = Profiles::read()?.get(DEFAULT)?;
                Some(stored.ok_or_else(|| {
                    Error::invalid_input("no servers are known").with_hint(
                        "`palette-maas login` stores them, the variables MAAS_URL, MAAS_API_KEY, PALETTE_URL and PALETTE_API_KEY name them, and `palette-maas simulate` starts simulated ones",
                    )
                })?)
            }
        };
        Ok(Self { stored })
    }

    /// Those of these variables.
    pub(crate) fn from_variables(variables: Variables) -> Self {
        Self {
            stored: Some(variables),
        }
    }

    /// Also one that is set and empty: a client refuses it rather than take another one in its place.
    fn variable(&self, name: &str) -> Option<String> {
        let value = match &self.stored {
            Some(stored) if VARIABLES.contains(&name) => stored.get(name).cloned(),
            _ => std::env::var(name).ok(),
        };
        // A key that was read from a file of some editors begins with a byte order mark.
        value.map(|value| value.trim_start_matches('\u{feff}').to_owned())
    }

    /// Whether MAAS is among them.
    pub(crate) fn has_maas(&self) -> bool {
        ["MAAS_URL", "MAAS_API_URL"].iter().any(|name| {
            self.variable(name)
                .is_some_and(|value| is_non_blank(&value))
        })
    }

    /// Whether Palette is among them.
    pub(crate) fn has_palette(&self) -> bool {
        ["PALETTE_URL", "SPECTROCLOUD_HOST"].iter().any(|name| {
            self.variable(name)
                .is_some_and(|value| is_non_blank(&value))
        })
    }

    pub(crate) fn maas(&self) -> Result<maas_client::Client, Error> {
        let client = maas_client::ClientBuilder::from_vars(|name| self.variable(name))?
            .application(APPLICATION)
            .ca_variables(CA_VARIABLES)
            .build()?;
        Ok(client.for_people())
    }

    pub(crate) fn palette(&self) -> Result<palette_client::Client, Error> {
        palette_client::ClientBuilder::from_vars(|name| self.variable(name))?
            .application(APPLICATION)
            .ca_variables(CA_VARIABLES)
            .build()
    }

    /// A driver, whose cloud accounts get the same key of MAAS.
    pub(crate) fn driver(&self) -> Result<Driver, Error> {
        let driver = Driver::new(self.maas()?, self.palette()?);
        let key = self
            .variable("MAAS_API_KEY")
            .filter(|key| is_non_blank(key));
        Ok(match key {
            Some(key) => driver.account_api_key(key.trim().to_owned()),
            None => driver,
        })
    }
}

/// Refuses variables that are set and empty: they were to name servers, and the stored ones are others.
fn reject_empty_variables<'a>(names: impl Iterator<Item = &'a &'a str>) -> Result<(), Error> {
    let empty = names.filter(|name| std::env::var_os(name).is_some());
    let empty: Vec<&str> = empty.copied().collect();
    let Some(name) = empty.first() else {
        return Ok(());
    };
    let message = format!("the variable {name} is set and empty: no server is named");
    let all = empty.join(" ");
    Err(Error::invalid_input(message).with_hint(format!(
        "`palette-maas simulate` leaves it so if it fails: start it again, give the variables their values, or `unset {all}` to use the stored servers"
    )))
}

/// Whether a server says that there is no such object. Whatever else answers at a wrong URL has no object either.
pub(crate) fn is_missing_object(error: &Error, is_maas: bool) -> bool {
    if is_maas {
        return maas_client::is_gone(error);
    }
    // Palette has words for it, and routers the number of the status.
    let code = error.server_code();
    let is_from_palette = code.is_some_and(|code| code.parse::<u16>().is_err());
    error.kind() == ErrorKind::NotFound && (error.status().is_none() || is_from_palette)
}

/// A variable that is set and not empty.
pub(crate) fn non_empty_var(name: &str) -> Option<String> {
    std::env::var(name).ok().filter(|value| is_non_blank(value))
}

fn is_non_blank(value: &str) -> bool {
    !value.trim().is_empty()
}
