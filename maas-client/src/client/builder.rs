//! Builds a MAAS client from code or from environment variables.

use std::{fmt, sync::Arc};

use sdk_transport::{ClientOptions, Error, HttpClient, Redactor, definition::NameCache};

use super::Client;
use crate::pacing::Pacer;
use crate::{ApiKey, address::parse_api_base_url, auth::MaasService};

/// A builder for a MAAS [`Client`].
///
/// ```
/// # mod palette_maas { pub use maas_client as maas; }
/// # fn main() -> Result<(), maas_client::Error> {
/// use std::time::Duration;
///
/// let maas = palette_maas::maas::Client::builder("http://10.11.12.13:5240/MAAS")
///     .api_key("consumer:token:secret".parse()?)
///     .application("provisioner/1.2")
///     .timeout(Duration::from_secs(30))
///     .build()?;
/// # Ok(())
/// # }
/// ```
#[derive(Clone)]
#[must_use]
pub struct ClientBuilder {
    pub(super) url: String,
    pub(super) key: Option<ApiKey>,
    pub(super) options: ClientOptions,
}

impl ClientBuilder {
    /// Creates a builder with the URL and API key from the environment. See [`Client::from_env`].
    ///
    /// # Errors
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput) if a variable is missing or malformed. The error names the
    /// variable.
    pub fn from_env() -> Result<Self, Error> {
        Self::from_vars(sdk_transport::environment::text)
    }

    /// Creates a builder from the same variables as [`ClientBuilder::from_env`], but reads them through `lookup`
    /// instead of the process environment.
    ///
    /// # Errors
    /// The same errors as [`ClientBuilder::from_env`].
    pub fn from_vars(lookup: impl Fn(&str) -> Option<String>) -> Result<Self, Error> {
        let read = |name: &'static str| {
            lookup(name)
                .filter(|value| !value.trim().is_empty())
                .map(|value| (name, value))
        };

        // An empty `MAAS_URL` was probably meant to select another server, so do not fall back to `MAAS_API_URL`.
        let second = || {
            let url = read("MAAS_API_URL")?;
            lookup("MAAS_URL").is_none().then_some(url)
        };
        let url = read("MAAS_URL").or_else(second);
        let key = read("MAAS_API_KEY");

        let missing: Vec<_> = [("MAAS_URL", url.is_none()), ("MAAS_API_KEY", key.is_none())]
            .into_iter()
            .filter_map(|(name, missing)| missing.then_some(name))
            .collect();
        let (Some((url_name, url)), Some((key_name, key))) = (url, key) else {
            let are = if missing.len() == 1 { "is" } else { "are" };
            return Err(Error::invalid_input(format!(
                "{} {are} not set",
                missing.join(" and ")
            )));
        };

        let named = |name: &str, error: Error| {
            let message = format!("{name}: {}", error.message());
            let renamed = Error::invalid_input(message);
            match error.hint() {
                Some(hint) => renamed.with_hint(hint),
                None => renamed,
            }
        };
        let base = parse_api_base_url(&url).map_err(|error| named(url_name, error))?;
        let key = key.parse().map_err(|error| named(key_name, error))?;

        let builder = Client::builder(url).api_key(key);
        Ok(match sdk_transport::simulated_clock(&base, lookup)? {
            Some(clock) => builder.clock(clock),
            None => builder,
        })
    }

    /// Sets the API key. Use `.parse()?` to convert a string. Without a key, only anonymous calls such as
    /// [`Client::log_in`] work.
    pub fn api_key(mut self, key: ApiKey) -> Self {
        self.key = Some(key);
        self
    }

    sdk_transport::shared_settings!();

    /// Builds the client. Does not send a request.
    ///
    /// # Errors
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput) if the URL is malformed or the options are invalid.
    pub fn build(self) -> Result<Client, Error> {
        let base = parse_api_base_url(&self.url)?;
        let redactor = Redactor::new();
        if let Some(key) = &self.key {
            for part in [&key.secret, &key.token, &key.consumer] {
                redactor.learn(part.expose());
            }
        }
        let wall_clock = self.options.wall_clock.clone();
        let pacer = Pacer::new(self.options.clock.for_delays(&wall_clock));
        let service = Arc::new(MaasService::new(self.key, wall_clock, pacer));
        let http = HttpClient::new(service, &base, redactor, self.options)?;
        Ok(Client {
            http,
            base: Arc::new(base),
            version: Arc::default(),
            feed: Arc::default(),
            watches: Arc::default(),
            no_match_cache: Arc::default(),
            reserved_tags: Arc::default(),
            remembered: NameCache::default(),
            for_people: false,
            warns_of_removals: true,
            trusts_state: false,
        })
    }
}

/// Omits the URL, which has not been validated yet and may contain a password.
impl fmt::Debug for ClientBuilder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ClientBuilder")
            .field("key", &self.key)
            .field("options", &self.options)
            .finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn client_from_vars(pairs: &[(&str, &str)]) -> Result<Client, Error> {
        let lookup = |name: &str| {
            pairs
                .iter()
                .find(|(key, _)| *key == name)
                .map(|(_, value)| (*value).to_owned())
        };
        ClientBuilder::from_vars(lookup)?.build()
    }

    #[test]
    fn url_is_read_from_either_environment_variable() {
        for name in ["MAAS_URL", "MAAS_API_URL"] {
            let client = client_from_vars(&[
                (name, "http://h:5240/MAAS"),
                ("MAAS_API_KEY", "aaaa:bbbb:cccc\n"),
            ])
            .unwrap();
            assert_eq!(client.base_url().as_str(), "http://h:5240/MAAS/api/2.0/");
        }
    }

    #[test]
    fn error_names_missing_or_malformed_variable() {
        for (pairs, part) in [
            (
                &[("MAAS_URL", "http://h/MAAS")][..],
                "MAAS_API_KEY is not set",
            ),
            (&[("MAAS_API_KEY", "aaaa:bbbb:cccc")], "MAAS_URL is not set"),
            (
                &[("MAAS_URL", " ")],
                "MAAS_URL and MAAS_API_KEY are not set",
            ),
            (
                &[("MAAS_URL", "h:5240"), ("MAAS_API_KEY", "a:b:c")],
                "MAAS_URL: ",
            ),
            (
                &[("MAAS_API_URL", "ftp://h"), ("MAAS_API_KEY", "a:b:c")],
                "MAAS_API_URL: ",
            ),
            (
                &[("MAAS_URL", "http://h"), ("MAAS_API_KEY", "a:b")],
                "MAAS_API_KEY: the API key has 2 parts",
            ),
        ] {
            let error = client_from_vars(pairs).unwrap_err();
            assert!(error.message().contains(part), "{error}");
        }
    }
}
