//! What the transport needs to know about Palette.

use std::sync::Arc;

use async_trait::async_trait;
use bytes::Bytes;
use http::{Request as HttpRequest, Response};
use sdk_transport::{Call, Clock, Error, Failure, Service};

use crate::{budget::RateLimiter, failure, request::Anonymous, session::Credentials};

/// Authenticates Palette requests and classifies their errors.
pub(super) struct PaletteService {
    pub(super) credentials: Arc<Credentials>,
    /// Length of the path before `/v1`.
    pub(super) base_path_len: usize,
    pub(super) rate_limiter: Option<RateLimiter>,
    pub(super) clock: Clock,
}

#[async_trait]
impl Service for PaletteService {
    // The default retries then take at least 11 seconds. The strictest limit is one profile export in ten seconds.
    fn rate_limit_backoff(&self) -> u32 {
        16
    }

    async fn authorize(&self, request: &mut HttpRequest<Bytes>) -> Result<(), Error> {
        if let Some(limiter) = &self.rate_limiter {
            let path = request
                .uri()
                .path()
                .get(self.base_path_len..)
                .unwrap_or_default();
            limiter.acquire(&self.clock, path).await;
        }
        if request.extensions().get::<Anonymous>().is_none() {
            let (name, value) = self.credentials.auth_header()?;
            request.headers_mut().insert(name, value);
        }
        Ok(())
    }

    fn failure(&self, call: &Call, response: &Response<Bytes>) -> Failure {
        failure::classify(call, response)
    }

    fn url_hint(&self) -> &'static str {
        "use the Palette URL without `/v1`, such as `https://api.spectrocloud.com`"
    }

    fn redirect_hint(&self, target: &str) -> String {
        match target.split_once("/v1/") {
            Some((origin, _)) if origin.starts_with("http") => {
                format!("set the Palette URL to `{origin}`")
            }
            _ => "check that the URL points to Palette and omits `/v1`, such as `https://api.spectrocloud.com`"
                .to_owned(),
        }
    }
}
