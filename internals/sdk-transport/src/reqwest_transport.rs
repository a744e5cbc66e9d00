//! The network transport, built on reqwest and rustls. It follows no redirects.

use std::{error::Error as StdError, net::ToSocketAddrs, sync::Arc, time::Duration};

use ::url::Url;
use async_trait::async_trait;
use bytes::Bytes;
use futures_util::{StreamExt, TryStreamExt};

use reqwest::{dns, redirect};

pub use crate::Proxy;
use crate::{
    BodyStream, Error, ErrorKind, TlsOptions, Transport, TransportError, TransportErrorKind,
    per_process::PerProcess, route::ProxyServer,
};

/// The settings of a [`ReqwestTransport`].
#[derive(Clone, Debug)]
pub(crate) struct ReqwestOptions<'a> {
    pub(crate) origin: &'a Url,
    pub(crate) tls: &'a TlsOptions,
    pub(crate) proxy: Option<&'a ProxyServer>,
    pub(crate) connect_timeout: Duration,
    pub(crate) user_agent: &'a str,
}

/// The default transport, which sends requests over the network with reqwest.
#[derive(Clone, Debug)]
pub struct ReqwestTransport {
    pool: Arc<ConnectionPool>,
    /// Overrides the host in request URLs, because reqwest takes the TLS server name from the URL.
    server_name: Option<String>,
}

impl ReqwestTransport {
    pub(crate) fn new(options: &ReqwestOptions<'_>) -> Result<Self, Error> {
        let proxy = options
            .proxy
            .map(|proxy| parse_proxy(proxy.expose_url().as_str()))
            .transpose()?;

        let tls = options.tls;
        // Do not override the URL's host behind a proxy, because the proxy must connect to the real host.
        let server_name = if proxy.is_some() {
            None
        } else {
            tls.server_name.as_ref()
        };
        let resolver = server_name
            .zip(options.origin.host_str())
            .map(|(name, host)| {
                Arc::new(AliasResolver {
                    name: name.clone(),
                    host: host.trim_matches(['[', ']']).to_owned(),
                })
            });

        let mut pool = ConnectionPool {
            tls: tls.client_config(options.origin, proxy.is_some())?,
            proxy,
            resolver,
            connect_timeout: options.connect_timeout,
            user_agent: options.user_agent.to_owned(),
            client: PerProcess::default(),
        };
        let client = pool.build_client().map_err(|error| {
            Error::new(
                ErrorKind::Tls,
                format!("cannot create the HTTP client: {}", root_cause(&error)),
            )
            .with_source(error)
        })?;
        pool.client = PerProcess::new(Ok(client));
        Ok(Self {
            pool: Arc::new(pool),
            server_name: server_name.cloned(),
        })
    }
}

/// The connections of each process, and the settings with which a forked child opens its own.
struct ConnectionPool {
    tls: rustls::ClientConfig,
    proxy: Option<reqwest::Proxy>,
    resolver: Option<Arc<AliasResolver>>,
    connect_timeout: Duration,
    user_agent: String,
    client: PerProcess<reqwest::Result<reqwest::Client>>,
}

impl ConnectionPool {
    fn build_client(&self) -> reqwest::Result<reqwest::Client> {
        // A TLS session ticket is for one use, so processes must not share any.
        let mut tls = self.tls.clone();
        tls.resumption = rustls::client::Resumption::default();

        let mut builder = reqwest::Client::builder()
            .redirect(redirect::Policy::none())
            .connect_timeout(self.connect_timeout)
            .tcp_keepalive(Duration::from_secs(30))
            .user_agent(&self.user_agent)
            .tls_backend_preconfigured(tls);
        builder = match &self.proxy {
            Some(proxy) => builder.proxy(proxy.clone()),
            None => builder.no_proxy(),
        };
        if let Some(resolver) = &self.resolver {
            builder = builder.dns_resolver(Arc::clone(resolver));
        }
        builder.build()
    }

    fn client(&self) -> Result<&reqwest::Client, TransportError> {
        let client = self.client.get_or_init(|| self.build_client()).as_ref();
        client.map_err(|error| TransportError::new(TransportErrorKind::Refused, root_cause(error)))
    }
}

/// Omits the proxy, whose URL may contain a password.
impl std::fmt::Debug for ConnectionPool {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("ConnectionPool").finish_non_exhaustive()
    }
}

fn parse_proxy(url: &str) -> Result<reqwest::Proxy, Error> {
    // The URL may contain a password, so omit both the URL and reqwest's error message.
    reqwest::Proxy::all(url).map_err(|_| {
        Error::invalid_input("invalid proxy URL")
            .with_hint("use a URL such as `http://proxy.example.com:3128`")
    })
}

/// Resolves the expected server name to the host that was configured.
struct AliasResolver {
    name: String,
    host: String,
}

impl dns::Resolve for AliasResolver {
    fn resolve(&self, requested: dns::Name) -> dns::Resolving {
        let host = if requested.as_str() == self.name {
            self.host.clone()
        } else {
            requested.as_str().to_owned()
        };
        Box::pin(async move {
            let addresses =
                tokio::task::spawn_blocking(move || (host.as_str(), 0).to_socket_addrs()).await??;
            Ok(Box::new(addresses) as dns::Addrs)
        })
    }
}

#[async_trait]
impl Transport for ReqwestTransport {
    async fn send(
        &self,
        request: http::Request<Bytes>,
    ) -> Result<http::Response<BodyStream>, TransportError> {
        let mut request = to_reqwest(request)?;
        if let Some(name) = &self.server_name {
            let authority = request.url().authority().to_owned();
            if let Ok(host) = http::HeaderValue::from_str(&authority) {
                request.headers_mut().insert(http::header::HOST, host);
            }
            if request.url_mut().set_host(Some(name)).is_err() {
                return Err(TransportError::new(
                    TransportErrorKind::Refused,
                    "the TLS server name is not a valid hostname",
                ));
            }
        }

        execute(self.pool.client()?, request).await
    }
}

/// Your own client decides about redirects, proxies, TLS and the connection timeout.
#[async_trait]
impl Transport for reqwest::Client {
    async fn send(
        &self,
        request: http::Request<Bytes>,
    ) -> Result<http::Response<BodyStream>, TransportError> {
        execute(self, to_reqwest(request)?).await
    }
}

fn to_reqwest(request: http::Request<Bytes>) -> Result<reqwest::Request, TransportError> {
    reqwest::Request::try_from(request).map_err(|error| {
        TransportError::new(TransportErrorKind::Refused, "the request is malformed")
            .with_source(error.without_url())
    })
}

async fn execute(
    client: &reqwest::Client,
    request: reqwest::Request,
) -> Result<http::Response<BodyStream>, TransportError> {
    let response = client.execute(request).await.map_err(to_transport_error)?;
    let response: http::Response<reqwest::Body> = response.into();
    Ok(response.map(|body| -> BodyStream {
        use http_body_util::BodyExt;
        Box::pin(body.into_data_stream().map_err(to_transport_error).boxed())
    }))
}

fn to_transport_error(error: reqwest::Error) -> TransportError {
    // Omit the URL, which may contain a token.
    let error = error.without_url();
    let kind = if is_tls_error(&error) {
        TransportErrorKind::Tls
    } else if error.is_connect() {
        TransportErrorKind::Connect
    } else if error.is_builder() {
        TransportErrorKind::Refused
    } else {
        TransportErrorKind::Broken
    };
    TransportError::new(kind, root_cause(&error)).with_source(error)
}

fn is_tls_error(error: &(dyn StdError + 'static)) -> bool {
    if error.is::<rustls::Error>() {
        return true;
    }
    // `io::Error::source` skips the wrapped error, so check the wrapped error first.
    if let Some(io) = error.downcast_ref::<std::io::Error>()
        && let Some(inner) = io.get_ref()
        && is_tls_error(inner)
    {
        return true;
    }
    error.source().is_some_and(is_tls_error)
}

fn root_cause(error: &reqwest::Error) -> String {
    let mut cause: &dyn StdError = error;
    while let Some(source) = cause.source() {
        cause = source;
    }
    cause.to_string()
}
