//! Builds a Palette client from code or from environment variables.

use std::{fmt, sync::Arc};

use http::HeaderValue;
use sdk_transport::{
    ClientOptions, Error, HttpClient, Redactor, Secret, definition::NameCache, url::parse_base,
};

use super::service::PaletteService;
use super::{Client, ProjectScope, Scope};
use crate::{budget::RateLimiter, session::Credentials};

/// A builder for a Palette [`Client`].
///
/// ```
/// # mod palette_maas { pub use palette_client as palette; }
/// # fn main() -> Result<(), palette_client::Error> {
/// use std::time::Duration;
///
/// let palette = palette_maas::palette::Client::builder("https://api.spectrocloud.com")
///     .api_key("my-api-key")
///     .project("Default")
///     .timeout(Duration::from_secs(30))
///     .build()?;
/// # Ok(())
/// # }
/// ```
#[derive(Clone)]
pub struct ClientBuilder {
    pub(super) url: String,
    pub(super) api_key: Option<Secret>,
    pub(super) project: Option<String>,
    pub(super) rate_limits: bool,
    pub(super) options: ClientOptions,
}

impl ClientBuilder {
    /// Creates a builder from `PALETTE_URL`, `PALETTE_API_KEY` and the optional `PALETTE_PROJECT` (a name or UID).
    ///
    /// `SPECTROCLOUD_HOST` and `SPECTROCLOUD_APIKEY` are accepted as aliases. A host without a scheme uses `https://`.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if a required variable is missing. The error names the variable.
    pub fn from_env() -> Result<Self, Error> {
        Self::from_vars(sdk_transport::environment::text)
    }

    /// Creates a builder from the same variables as [`ClientBuilder::from_env`], but reads them through `var` instead
    /// of the process environment.
    ///
    /// # Errors
    /// The same errors as [`ClientBuilder::from_env`].
    pub fn from_vars(var: impl Fn(&str) -> Option<String>) -> Result<Self, Error> {
        // An empty variable was probably meant to select another server, so do not fall back to its alias.
        let is_absent = |name: &str| var(name).is_none();
        let var = |name: &str| var(name).filter(|value| !value.trim().is_empty());

        let alias_of = |name: &str, alias: &str| {
            let value = var(alias)?;
            is_absent(name).then_some(value)
        };

        let host = || {
            let host = alias_of("PALETTE_URL", "SPECTROCLOUD_HOST");
            host.map(|host| {
                if host.contains("://") {
                    host
                } else {
                    format!("https://{}", host.trim())
                }
            })
        };
        let url = var("PALETTE_URL").or_else(host);
        let fallback_key = || alias_of("PALETTE_API_KEY", "SPECTROCLOUD_APIKEY");
        let key = var("PALETTE_API_KEY").or_else(fallback_key);

        match (url, key) {
            (Some(url), Some(key)) => {
                // A malformed address is reported when the client is built.
                let clock = match parse_base(&url) {
                    Ok(base) => sdk_transport::simulated_clock(&base, var)?,
                    Err(_) => None,
                };
                let mut builder = Client::builder(url).api_key(key);
                builder.project = var("PALETTE_PROJECT");
                Ok(match clock {
                    // The simulator has no rate limit.
                    Some(clock) => builder.clock(clock).no_rate_limits(),
                    None => builder,
                })
            }
            (url, key) => {
                let missing: Vec<_> = [
                    url.is_none().then_some("PALETTE_URL"),
                    key.is_none().then_some("PALETTE_API_KEY"),
                ]
                .into_iter()
                .flatten()
                .collect();
                Err(Error::invalid_input(format!(
                    "missing from the environment: {}",
                    missing.join(" and ")
                ))
                .with_hint(
                    "set PALETTE_URL (such as `https://api.spectrocloud.com`) and PALETTE_API_KEY",
                ))
            }
        }
    }

    /// Sets the API key, which is sent in the `ApiKey` header. Without a key, call [`Client::log_in`] before any other
    /// call.
    #[must_use]
    pub fn api_key(mut self, key: impl Into<Secret>) -> Self {
        self.api_key = Some(key.into());
        self
    }

    /// Scopes the client to a project, given by name or UID. See [`Client::project`]. Default: tenant scope.
    #[must_use]
    pub fn project(mut self, name_or_uid: impl Into<String>) -> Self {
        self.project = Some(name_or_uid.into());
        self
    }

    sdk_transport::shared_settings!();

    /// Disables client-side throttling to Palette's published rate limits. Use it for installations that have no rate
    /// limits.
    #[must_use]
    pub fn no_rate_limits(mut self) -> Self {
        self.rate_limits = false;
        self
    }

    /// Builds the client. Does not send a request.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if an option is malformed; the error names the option.
    /// [`Tls`](sdk_transport::ErrorKind::Tls) if the certificates cannot be loaded.
    pub fn build(self) -> Result<Client, Error> {
        for name in ["ApiKey", "Authorization", "ProjectUid"] {
            if self.options.headers.contains_key(name) {
                return Err(Error::invalid_input(format!(
                    "cannot override the `{name}` header, which the client sets"
                )));
            }
        }

        let mut base = parse_base(&self.url)?;
        // API paths already start with `/v1`, so remove it from the base URL.
        if let Some(prefix) = base.path().strip_suffix("v1/") {
            let prefix = prefix.to_owned();
            base.set_path(&prefix);
        }

        let credentials = match &self.api_key {
            Some(key) => Credentials::from_api_key(api_key_header(key)?),
            None => Credentials::default(),
        };
        let credentials = Arc::new(credentials);

        if self.project.as_deref().is_some_and(str::is_empty) {
            return Err(Error::invalid_input("the project name is empty"));
        }

        let redactor = Redactor::new();
        if let Some(key) = &self.api_key {
            redactor.learn(key.expose());
        }
        let service = PaletteService {
            credentials: Arc::clone(&credentials),
            base_path_len: base.path().trim_end_matches('/').len(),
            rate_limiter: self.rate_limits.then(RateLimiter::default),
            clock: self.options.clock.for_delays(&self.options.wall_clock),
        };
        let http = HttpClient::new(Arc::new(service), &base, redactor, self.options)?;

        Ok(Client {
            former_project: None,
            http,
            base: Arc::new(base),
            credentials,
            name_cache: NameCache::default(),
            sends_whole_objects: false,
            only_project: Some(Arc::default()),
            scope: match self.project {
                Some(project) => Scope::Project(Arc::new(ProjectScope::new(project))),
                None => Scope::Tenant,
            },
        })
    }
}

/// Omits the URL, which has not been validated yet and may contain a password.
impl fmt::Debug for ClientBuilder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ClientBuilder")
            .field("api_key", &self.api_key)
            .field("project", &self.project)
            .field("options", &self.options)
            .finish_non_exhaustive()
    }
}

fn api_key_header(key: &Secret) -> Result<HeaderValue, Error> {
    let text = key.expose().trim();
    if text.is_empty() {
        return Err(Error::invalid_input("the API key is empty"));
    }
    if !text.bytes().all(|byte| byte.is_ascii_graphic()) {
        return Err(Error::invalid_input(
            "the API key contains whitespace or non-ASCII characters; copy it again from Palette",
        ));
    }
    let mut header = HeaderValue::try_from(text).map_err(|_| {
        Error::invalid_input("the API key contains characters that are not valid in an HTTP header")
    })?;
    header.set_sensitive(true);
    Ok(header)
}
