//! Palette's MAAS client. It uses the cloud account's API key, as a gateway would, but calls the region in process.

use bytes::Bytes;
use http::{Request, header};
use serde_json::Value;

use crate::maas::Region;
use crate::palette::api::reply::ApiError;

/// A MAAS endpoint and its API key.
pub(crate) struct RegionClient<'r> {
    region: &'r Region,
    /// The region's own URL.
    own_endpoint: String,
    endpoint: &'r str,
    api_key: &'r str,
    nonce: String,
}

impl<'r> RegionClient<'r> {
    /// Creates a client. `origin` is the testbed's base URL, and `nonce` must be an unused OAuth nonce.
    pub(crate) fn new(
        region: &'r Region,
        origin: &str,
        endpoint: &'r str,
        api_key: &'r str,
        nonce: String,
    ) -> Self {
        Self {
            region,
            own_endpoint: format!("{origin}/MAAS"),
            endpoint,
            api_key,
            nonce,
        }
    }

    /// Sends a GET request for a resource such as `zones/`.
    ///
    /// # Errors
    /// Fails if the endpoint is unreachable, the API key is rejected, or MAAS responds with an error.
    pub(crate) fn get(&self, resource: &str) -> Result<Value, ApiError> {
        let parts: Vec<&str> = self.api_key.split(':').collect();
        let [consumer, token, secret] = parts[..] else {
            return Err(invalid_account_error(
                "the API key is not of the form consumer_key:key:secret",
            ));
        };
        if self.endpoint.trim_end_matches('/') != self.own_endpoint {
            let reason = format!(
                "the gateway cannot reach the MAAS endpoint '{}'",
                self.endpoint
            );
            return Err(invalid_account_error(&reason));
        }

        let now = jiff::Timestamp::now().as_second();
        let authorization = format!(
            "OAuth oauth_version=\"1.0\", oauth_signature_method=\"PLAINTEXT\", oauth_consumer_key=\"{consumer}\", \
             oauth_token=\"{token}\", oauth_signature=\"%26{secret}\", oauth_nonce=\"{}\", oauth_timestamp=\"{now}\"",
            self.nonce
        );
        let request = Request::get(format!("/MAAS/api/2.0/{resource}"))
            .header(header::AUTHORIZATION, authorization)
            .header(header::HOST, "127.0.0.1")
            .body(())
            .map_err(|_| invalid_account_error("the API key contains invalid characters"))?;

        let answer = self.region.answer(&request.into_parts().0, &Bytes::new());
        match answer.status().as_u16() {
            200 => serde_json::from_slice(answer.body()).map_err(|error| {
                operation_failed_error(&format!("cannot decode the MAAS response: {error}"))
            }),
            401 => Err(invalid_account_error(
                "MAAS does not accept the API key (401)",
            )),
            status => Err(operation_failed_error(&format!(
                "MAAS returned HTTP {status} for {resource}"
            ))),
        }
    }

    /// Returns the name of the MAAS user who owns the API key.
    ///
    /// # Errors
    /// As [`get`](Self::get).
    pub(crate) fn fetch_username(&self) -> Result<String, ApiError> {
        let user = self.get("users/?op=whoami")?;
        Ok(user["username"].as_str().unwrap_or_default().to_owned())
    }
}

fn invalid_account_error(reason: &str) -> ApiError {
    ApiError::new(
        400,
        "InvalidCloudAccount",
        format!("Cloud account validation failed: {reason}"),
    )
}

fn operation_failed_error(reason: &str) -> ApiError {
    ApiError::new(500, "OperationFailed", reason)
}
