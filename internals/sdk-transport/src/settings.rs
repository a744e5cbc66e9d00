//! Settings that all clients share, as Rust builder methods and as named settings for the language bindings.

use std::{collections::BTreeMap, time::Duration};

use crate::{
    ClientOptions, Error, Proxy, RetryPolicy, Secret, TlsOptions,
    definition::{CallArgs, Definition, Field, FromArg, Recorded, Type, options},
};

/// Client settings other than the URL and credentials.
#[options]
pub struct Settings {
    /// Timeout for one attempt, from sending the request to receiving the last byte. Default: 2 minutes. For a list,
    /// this is the maximum time without receiving data (default: 5 minutes), and the whole list can take six times as
    /// long.
    pub timeout: Option<Duration>,
    /// Timeout for establishing a connection. Default: 10 seconds.
    pub connect_timeout: Option<Duration>,
    /// Maximum number of attempts for one call, including the first. Default: 4.
    pub max_attempts: Option<u32>,
    /// Maximum number of concurrent requests. Default: 8.
    pub max_in_flight: Option<u32>,
    /// The application name to add to the `User-Agent` header, such as `provisioner/1.2`.
    pub application: Option<String>,
    /// Extra headers to send with every request, for example for tracing.
    pub headers: BTreeMap<String, String>,
    /// The URL of the proxy to use, instead of `HTTP_PROXY` and related variables. Loopback requests bypass the proxy.
    pub proxy: Option<String>,
    /// Do not use a proxy, even if the environment configures one.
    pub no_proxy: Option<bool>,
    /// Path of a PEM file with CA certificates to trust, in addition to the default CAs.
    pub ca_file: Option<String>,
    /// CA certificates to trust, as PEM text, in addition to the default CAs.
    pub ca_pem: Option<String>,
    /// Trust only the CAs in `ca_file` and `ca_pem`, not the default CAs.
    pub only_these_ca: Option<bool>,
    /// The client certificate and its private key for mutual TLS, in one PEM text.
    pub client_identity_pem: Option<Secret>,
    /// The name to verify in the server's certificate, instead of the host in the URL.
    pub server_name: Option<String>,
    /// Disable certificate verification. Anyone who can intercept the connection can then read the API key.
    pub danger_accept_any_certificate: Option<bool>,
}

/// A placeholder call definition, so that settings get the same validation as call options.
static SETTINGS_DEFINITION: Definition = Definition {
    name: "client",
    function: "new",
    doc: "",
    public: false,
    arguments: &[Field {
        name: "settings",
        wire: "settings",
        doc: "",
        kind: Type::Record(<Settings as Recorded>::record),
        of: &[],
        spelt: None,
        written: None,
        since: None,
        until: None,
        sensitive: false,
    }],
    answer: Type::Nothing,
    operation: None,
};

impl Settings {
    /// Parses settings that a language binding passed by name.
    ///
    /// # Errors
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput), with the name of the unknown or invalid setting.
    pub fn taken(mut given: CallArgs) -> Result<Self, Error> {
        SETTINGS_DEFINITION.validate_arguments(std::iter::empty(), &given)?;
        Self::take(&mut given, "settings")
    }

    /// Applies these settings to `options`. The TLS options are replaced; other options change only if they are set.
    ///
    /// # Errors
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput) if a file cannot be read or a header is malformed.
    pub fn apply(self, options: &mut ClientOptions) -> Result<(), Error> {
        let mut tls = TlsOptions::new();
        if let Some(path) = &self.ca_file {
            tls = tls.ca_file(path)?;
        }
        if let Some(pem) = self.ca_pem {
            tls = tls.ca_pem(pem);
        }
        if self.only_these_ca == Some(true) {
            tls = tls.only_these_ca();
        }
        if let Some(pem) = self.client_identity_pem {
            tls = tls.client_identity_pem(pem);
        }
        if let Some(name) = self.server_name {
            tls = tls.server_name(name);
        }
        if self.danger_accept_any_certificate == Some(true) {
            tls = tls.danger_accept_any_certificate();
        }
        options.tls = tls;

        if self.timeout.is_some() {
            options.timeout = self.timeout;
        }
        if let Some(time) = self.connect_timeout {
            options.connect_timeout = time;
        }

        if self.max_attempts == Some(0) {
            return Err(Error::invalid_input("`max_attempts` must be at least 1")
                .with_hint("set it to 1 to disable retries"));
        }
        if let Some(attempts) = self.max_attempts {
            options.retry = RetryPolicy::default().max_attempts(attempts);
        }

        if let Some(requests) = self.max_in_flight {
            options.max_in_flight = usize::try_from(requests).unwrap_or(usize::MAX);
        }
        if self.application.is_some() {
            options.application = self.application;
        }

        if let Some(url) = self.proxy {
            options.proxy = Proxy::Url(url);
        }
        if self.no_proxy == Some(true) {
            options.proxy = Proxy::None;
        }

        for (name, value) in &self.headers {
            options.add_header(name, value)?;
        }
        Ok(())
    }
}

/// Defines the methods that all client builders share. The builder must have an `options` field of type
/// [`ClientOptions`].
#[doc(hidden)]
#[macro_export]
macro_rules! shared_settings {
    () => {
        /// The application name to add to the `User-Agent` header, such as `provisioner/1.2`.
        #[must_use]
        pub fn application(mut self, name: impl Into<String>) -> Self {
            self.options.application = Some(name.into());
            self
        }

        /// Sets the programming language in the `User-Agent` header. For use by the language bindings.
        #[must_use]
        pub fn language(mut self, name: impl Into<String>) -> Self {
            self.options.language = name.into();
            self
        }

        /// Timeout for one attempt, from sending the request to receiving the last byte. Default: 2 minutes. For a
        /// list, this is the maximum time without receiving data (default: 5 minutes), and the whole list can take six
        /// times as long.
        #[must_use]
        pub fn timeout(mut self, timeout: ::std::time::Duration) -> Self {
            self.options.timeout = Some(timeout);
            self
        }

        /// Timeout for establishing a connection. Default: 10 seconds.
        #[must_use]
        pub fn connect_timeout(mut self, timeout: ::std::time::Duration) -> Self {
            self.options.connect_timeout = timeout;
            self
        }

        /// Sets the retry policy. Default: 4 attempts within 90 seconds.
        #[must_use]
        pub fn retry(mut self, policy: $crate::RetryPolicy) -> Self {
            self.options.retry = policy;
            self
        }

        /// Sets the size limits for responses.
        #[must_use]
        pub fn limits(mut self, limits: $crate::Limits) -> Self {
            self.options.limits = limits;
            self
        }

        /// Sets the clock used for polling and waiting. Signatures, retries and rate limits still use real time.
        #[must_use]
        pub fn clock(mut self, clock: $crate::Clock) -> Self {
            self.options.clock = clock;
            self
        }

        /// Sets the clock used for signatures, retries and rate limits. For use in tests.
        #[must_use]
        pub fn wall_clock(mut self, clock: $crate::Clock) -> Self {
            self.options.wall_clock = clock;
            self
        }

        /// Sets the TLS options: trusted CAs and the client certificate.
        #[must_use]
        pub fn tls(mut self, tls: $crate::TlsOptions) -> Self {
            self.options.tls = tls;
            self
        }

        /// Trusts the CA certificates in this PEM file, in addition to the default CAs.
        ///
        /// # Errors
        /// [`InvalidInput`](ErrorKind::InvalidInput) if the file cannot be read.
        pub fn ca_file(
            mut self,
            path: impl AsRef<::std::path::Path>,
        ) -> Result<Self, $crate::Error> {
            self.options.tls = self.options.tls.ca_file(path)?;
            Ok(self)
        }

        /// Trusts the CA bundle that one of these environment variables points to, in addition to the default CAs.
        ///
        /// The language bindings use it to honor variables such as Python's `REQUESTS_CA_BUNDLE`.
        #[must_use]
        pub fn ca_variables(mut self, names: &'static [&'static str]) -> Self {
            self.options.tls = self.options.tls.ca_variables(names);
            self
        }

        /// Sets the proxy URL, such as `http://proxy.example.com:3128` or `socks5h://localhost:1080`.
        ///
        /// By default, the client uses `HTTP_PROXY`, `HTTPS_PROXY` and `NO_PROXY`. Loopback requests always bypass the
        /// proxy.
        #[must_use]
        pub fn proxy(mut self, url: impl Into<String>) -> Self {
            self.options.proxy = $crate::Proxy::Url(url.into());
            self
        }

        /// Do not use a proxy, even if the environment configures one.
        #[must_use]
        pub fn no_proxy(mut self) -> Self {
            self.options.proxy = $crate::Proxy::None;
            self
        }

        /// Maximum number of concurrent requests, across all clones of the client. Default: 8.
        #[must_use]
        pub fn max_in_flight(mut self, requests: usize) -> Self {
            self.options.max_in_flight = requests;
            self
        }

        /// Adds a header to every request, for example for tracing.
        ///
        /// # Errors
        /// [`InvalidInput`](ErrorKind::InvalidInput) if the header is malformed, or if the client sets this header
        /// itself.
        pub fn header(mut self, name: &str, value: &str) -> Result<Self, $crate::Error> {
            self.options.add_header(name, value)?;
            Ok(self)
        }

        /// Applies settings that a language binding passed by name.
        ///
        /// # Errors
        /// [`InvalidInput`](ErrorKind::InvalidInput) if a file cannot be read or a header is malformed.
        pub fn settings(mut self, settings: $crate::Settings) -> Result<Self, $crate::Error> {
            settings.apply(&mut self.options)?;
            Ok(self)
        }

        /// Sends requests through a custom transport instead of the default one, such as your own `reqwest::Client` or a
        /// [`RecordedTransport`](crate::RecordedTransport).
        ///
        /// Redirects, proxies, TLS and the connection timeout are then yours to configure, and this builder's settings for them
        /// have no effect. **Turn redirects off**, so that the API key cannot reach another host. The client still signs,
        /// retries, limits and times out its requests.
        #[must_use]
        pub fn transport(self, transport: impl $crate::Transport) -> Self {
            self.shared_transport(::std::sync::Arc::new(transport))
        }

        /// Wraps the transport, for example to count requests. `wrap` receives the transport that the client would otherwise
        /// use, so all settings still apply. The wrapper sees each attempt, with its credentials.
        #[must_use]
        pub fn wrap_transport<T: $crate::Transport>(
            mut self,
            wrap: impl Fn(::std::sync::Arc<dyn $crate::Transport>) -> T + Send + Sync + 'static,
        ) -> Self {
            use ::std::sync::Arc;
            let wrappers = &mut self.options.transport_wrappers;
            wrappers.push(Arc::new(move |inner| Arc::new(wrap(inner))));
            self
        }

        /// Like `transport`, but takes a shared transport, so that you can inspect it afterward.
        #[must_use]
        pub fn shared_transport(
            mut self,
            transport: ::std::sync::Arc<dyn $crate::Transport>,
        ) -> Self {
            self.options.transport = Some(transport);
            self
        }
    };
}
