//! OAuth 1.0 PLAINTEXT signing. Each attempt is signed again, with a timestamp that is corrected for clock skew.

use std::num::NonZeroU64;
use std::sync::atomic::{AtomicI64, Ordering};

use bytes::Bytes;
use http::{HeaderMap, HeaderValue, Request, Response, header};
use oauth1_request as oauth;
use sdk_transport::{
    Call, Clock, Error, ErrorKind, Failure, Retryability, Secret, Service, Suggestion, message,
};

use crate::pacing::Pacer;
use crate::{ApiKey, address, failure, request::Anonymous};

/// MAAS-specific request signing and error classification for the HTTP client.
#[derive(Debug)]
pub(crate) struct MaasService {
    key: Option<ApiKey>,
    clock: Clock,
    /// The number of seconds by which the MAAS clock is ahead of the local clock.
    skew: AtomicI64,
    pacer: Pacer,
}

impl MaasService {
    pub(crate) fn new(key: Option<ApiKey>, clock: Clock, pacer: Pacer) -> Self {
        Self {
            pacer,
            key,
            clock,
            skew: AtomicI64::new(0),
        }
    }

    fn now_unix_seconds(&self) -> i64 {
        self.clock.now().as_second()
    }

    /// Records and returns the clock skew, based on the server time in the response.
    fn update_skew(&self, response: &Response<Bytes>) -> Option<i64> {
        let text = String::from_utf8_lossy(response.body());
        let server = parse_server_time(&text).or_else(|| parse_date_header(response.headers()))?;
        let skew = server.saturating_sub(self.now_unix_seconds());
        self.skew.store(skew, Ordering::Relaxed);
        Some(skew)
    }
}

#[async_trait::async_trait]
impl Service for MaasService {
    async fn authorize(&self, request: &mut Request<Bytes>) -> Result<(), Error> {
        self.pacer.wait_for_turn().await;
        if request.extensions().get::<Anonymous>().is_some() {
            return Ok(());
        }
        let key = self.key.as_ref().ok_or_else(|| {
            Error::invalid_input("no MAAS API key is configured").with_hint(message![
                "set an API key in the format `consumer:token:secret`, or create one with ",
                Suggestion::LogIn
            ])
        })?;
        let timestamp = self
            .now_unix_seconds()
            .saturating_add(self.skew.load(Ordering::Relaxed));
        let value = authorization_header(key, timestamp);
        let mut value = HeaderValue::try_from(value).map_err(|_| {
            Error::new(
                ErrorKind::Internal,
                "the OAuth signature is not a valid header value",
            )
        })?;
        value.set_sensitive(true);
        request.headers_mut().insert(header::AUTHORIZATION, value);
        Ok(())
    }

    fn failure(&self, call: &Call, response: &Response<Bytes>) -> Failure {
        self.pacer.observe(response);
        // Newer MAAS versions respond with 400.
        let refused = matches!(response.status().as_u16(), 400 | 401);
        if refused && String::from_utf8_lossy(response.body()).contains("Expired timestamp") {
            let mut failure = Failure::new(
                ErrorKind::ClockSkew,
                "MAAS rejected the request's timestamp",
            );
            failure.keep_body = false;
            if let Some(skew) = self.update_skew(response) {
                failure.retry = Retryability::Mended;
                failure.hint = Some(format!(
                    "synchronize the clocks: this host and the MAAS server differ by {}s",
                    skew.unsigned_abs()
                ));
            }
            return failure;
        }
        failure::classify(call, response)
    }

    fn url_hint(&self) -> &'static str {
        failure::URL_HINT
    }

    fn redirect_hint(&self, target: &str) -> String {
        address::redirect_hint(target)
    }
}

/// Builds the `Authorization` header with a new nonce. MAAS API keys have no consumer secret.
fn authorization_header(key: &ApiKey, timestamp: i64) -> String {
    let [consumer, token, secret] = [&key.consumer, &key.token, &key.secret].map(Secret::expose);
    // The signing crate has no clock of its own, and would panic without a timestamp.
    let timestamp = u64::try_from(timestamp).ok().and_then(NonZeroU64::new);
    let credentials = oauth::Token::from_parts(consumer, "", token, secret);
    let mut builder = oauth::Builder::with_token(credentials, oauth::PLAINTEXT);
    builder.timestamp(timestamp.unwrap_or(NonZeroU64::MIN));
    // PLAINTEXT signs neither the method nor the URL.
    sign_with_accepted_nonce(|| builder.get("", &()))
}

/// MAAS drops each parameter that contains `realm`, and treats a request without a nonce as anonymous. About one random
/// nonce in 130 million contains it.
fn sign_with_accepted_nonce(mut sign: impl FnMut() -> String) -> String {
    loop {
        let header = sign();
        let is_dropped = header
            .split(',')
            .any(|parameter| parameter.contains("oauth_nonce=") && parameter.contains("realm"));
        if !is_dropped {
            return header;
        }
    }
}

/// The server's time in `Expired timestamp: given 1795340910 and now 1795341310 has …`.
fn parse_server_time(text: &str) -> Option<i64> {
    let (_, after) = text.split_once(" now ")?;
    let digits: String = after.chars().take_while(char::is_ascii_digit).collect();
    digits.parse().ok()
}

fn parse_date_header(headers: &HeaderMap) -> Option<i64> {
    let text = headers.get(header::DATE)?.to_str().ok()?;
    Some(
        jiff::fmt::rfc2822::parse(text)
            .ok()?
            .timestamp()
            .as_second(),
    )
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use percent_encoding::percent_decode_str;
    use proptest::prelude::*;

    use super::*;

    /// Parses the header according to RFC 5849, independently of the signing library.
    fn parse_oauth_header(header: &str) -> BTreeMap<String, String> {
        header
            .strip_prefix("OAuth ")
            .unwrap()
            .split(',')
            .map(|pair| {
                let (name, value) = pair.trim().split_once('=').unwrap();
                let value = value.strip_prefix('"').unwrap().strip_suffix('"').unwrap();
                let value = percent_decode_str(value)
                    .decode_utf8()
                    .unwrap()
                    .into_owned();
                (name.to_owned(), value)
            })
            .collect()
    }

    proptest! {
        #[test]
        fn authorization_header_contains_key_and_timestamp(
            consumer in "[A-Za-z0-9._~-]{1,20}", token in "[A-Za-z0-9._~-]{1,20}", secret in "[A-Za-z0-9._~-]{1,40}",
            timestamp in 1_i64..4_000_000_000,
        ) {
            let key = ApiKey::new(&consumer, &token, &secret).unwrap();
            let mut parameters = parse_oauth_header(&authorization_header(&key, timestamp));
            let nonce = parameters.remove("oauth_nonce").unwrap();
            prop_assert!(nonce.len() >= 8);
            let expected = [
                ("oauth_consumer_key", consumer),
                ("oauth_token", token),
                ("oauth_signature_method", "PLAINTEXT".to_owned()),
                ("oauth_signature", format!("&{secret}")),
                ("oauth_timestamp", timestamp.to_string()),
            ];
            prop_assert_eq!(parameters, expected.map(|(name, value)| (name.to_owned(), value)).into());
        }
    }

    #[test]
    fn nonces_are_unique() {
        let key = ApiKey::new("consumer", "token", "secret").unwrap();
        let nonces: std::collections::BTreeSet<_> = (0..1000)
            .map(|_| parse_oauth_header(&authorization_header(&key, 7))["oauth_nonce"].clone())
            .collect();
        assert_eq!(nonces.len(), 1000);
    }

    #[test]
    fn nonce_that_maas_would_drop_is_replaced() {
        let mut headers = ["aZrealm0_3kQ", "aZq7Lm20_3kQ"]
            .into_iter()
            .map(|nonce| format!(r#"OAuth oauth_nonce="{nonce}",oauth_token="realm""#));
        let header = sign_with_accepted_nonce(|| headers.next().unwrap());
        assert_eq!(parse_oauth_header(&header)["oauth_nonce"], "aZq7Lm20_3kQ");
    }

    #[test]
    fn non_positive_timestamp_is_clamped_to_one() {
        let key = ApiKey::new("consumer", "token", "secret").unwrap();
        for timestamp in [0, -1, i64::MIN] {
            assert_eq!(
                parse_oauth_header(&authorization_header(&key, timestamp))["oauth_timestamp"],
                "1"
            );
        }
    }

    #[test]
    fn server_time_is_parsed_from_body_and_date_header() {
        let text = "Authorization Error: 'Expired timestamp: given 1795340910 and now 1795341310 has a greater difference than threshold 300'";
        assert_eq!(parse_server_time(text), Some(1_795_341_310));
        let mut headers = HeaderMap::new();
        headers.insert(
            header::DATE,
            "Sun, 22 Nov 2026 09:55:10 GMT".parse().unwrap(),
        );
        assert_eq!(parse_date_header(&headers), Some(1_795_341_310));
    }
}
