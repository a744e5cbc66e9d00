//! Verifies OAuth 1.0 PLAINTEXT and HMAC-SHA1 signatures in real time, with the same checks and order as MAAS.

use std::collections::{BTreeMap, HashMap};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use ring::hmac;

use super::entitlements::Grant;
use super::reply::Reply;

/// Maximum age of a request's timestamp, in seconds. Any future timestamp is accepted.
const MAX_TIMESTAMP_AGE_SECS: i64 = 300;

/// A user who can sign requests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct User {
    pub(crate) name: String,
    /// Whether the user has admin permissions for the current request.
    pub(crate) admin: bool,
    /// `None` before MAAS 3.8.
    pub(crate) grants: Option<Vec<Grant>>,
}

/// A MAAS API key: consumer key, token key and token secret. The consumer secret is always empty.
#[derive(Clone, Debug)]
pub(crate) struct ApiKey {
    pub(crate) user: String,
    /// The display name of the key.
    pub(crate) name: String,
    pub(crate) consumer: String,
    pub(crate) token: String,
    pub(crate) secret: String,
}

impl ApiKey {
    /// MAAS's default name for a key.
    pub(crate) const DEFAULT_NAME: &str = "MAAS consumer";
}

/// Nonces seen, with the wall time at which each arrived.
#[derive(Clone, Debug, Default)]
pub(crate) struct Nonces(HashMap<(String, String, String), i64>);

impl Nonces {
    /// Returns whether the nonce is new for this consumer and token, and stores it until its timestamp expires.
    fn insert_if_new(&mut self, consumer: &str, token: &str, nonce: &str, now: i64) -> bool {
        if self.0.len() > 10_000 {
            self.0
                .retain(|_, seen| now - *seen <= 2 * MAX_TIMESTAMP_AGE_SECS);
        }
        self.0
            .insert(
                (consumer.to_owned(), token.to_owned(), nonce.to_owned()),
                now,
            )
            .is_none()
    }
}

/// The parts of a request that a signature covers.
pub(crate) struct SignedRequest<'r> {
    pub(crate) method: &'r str,
    /// The URL as the client sent it, without the query.
    pub(crate) url: String,
    pub(crate) query: &'r [(String, String)],
    /// The form fields of a POST request. With other methods, form fields are not signed.
    pub(crate) form: &'r [(String, String)],
}

/// Percent-encodes all characters except the unreserved ones.
fn percent_encode(text: &str) -> String {
    const ESCAPED_CHARACTERS: &AsciiSet = &NON_ALPHANUMERIC
        .remove(b'-')
        .remove(b'.')
        .remove(b'_')
        .remove(b'~');
    utf8_percent_encode(text, ESCAPED_CHARACTERS).to_string()
}

impl SignedRequest<'_> {
    /// Builds the HMAC signature base string, with one value per parameter.
    fn signature_base_string(&self, header: &HashMap<String, String>) -> String {
        // A repeated query parameter uses its first non-empty value. A repeated form field uses its last.
        let query = self
            .query
            .iter()
            .rev()
            .filter(|(_, value)| !value.is_empty());
        let form = self.form.iter().map(|(name, value)| (name, value));
        let all = form
            .chain(header)
            .chain(query.map(|(name, value)| (name, value)));
        let signed: BTreeMap<String, String> = all
            .filter(|(name, _)| *name != "oauth_signature")
            .map(|(name, value)| (percent_encode(name), percent_encode(value)))
            .collect();
        let parameters: Vec<String> = signed
            .iter()
            .map(|(name, value)| format!("{name}={value}"))
            .collect();
        let url = percent_encode(&self.url);
        let parameters = percent_encode(&parameters.join("&"));
        format!("{}&{url}&{parameters}", self.method)
    }
}

/// Returns the signing key, `Ok(None)` if OAuth parameters are missing, or an error response if they are invalid.
pub(crate) fn verify_signature<'k>(
    authorization: Option<&str>,
    signed: &SignedRequest<'_>,
    keys: &'k [ApiKey],
    nonces: &mut Nonces,
    now: i64,
) -> Result<Option<&'k ApiKey>, Reply> {
    let from_header = authorization.map(header_parameters);
    let parameters = match from_header {
        Some(parameters) if has_required_params(&parameters) => {
            // MAAS detects the scheme in any case, but parses only `OAuth`.
            if !authorization.is_some_and(|value| value.starts_with("OAuth ")) {
                return Err(Reply::error(
                    500,
                    "'NoneType' object has no attribute 'verify_request'",
                ));
            }
            parameters
        }
        _ => {
            let parameters: HashMap<String, String> = signed.query.iter().cloned().collect();
            if !has_required_params(&parameters) {
                return Ok(None);
            }
            parameters
        }
    };
    let parameter = |name: &str| parameters.get(name).map_or("", String::as_str);
    let reject = |reason: String| Err(Reply::oauth_error(&format!("'{reason}'")));

    if parameters
        .get("oauth_version")
        .is_some_and(|version| version != "1.0")
    {
        return reject(format!(
            "OAuth version {} not supported.",
            parameter("oauth_version")
        ));
    }

    let consumer = parameter("oauth_consumer_key");
    let token = parameter("oauth_token");
    if !keys.iter().any(|key| key.consumer == consumer) {
        return Err(Reply::oauth_error("Invalid API key."));
    }
    let Some(key) = keys
        .iter()
        .find(|key| key.consumer == consumer && key.token == token)
    else {
        return reject(format!("Invalid access token: {token}"));
    };

    let method = parameter("oauth_signature_method");
    if !["PLAINTEXT", "HMAC-SHA1"].contains(&method) {
        return reject(format!(
            "Signature method {method} not supported try one of the following: PLAINTEXT, HMAC-SHA1"
        ));
    }

    let Ok(timestamp) = parameter("oauth_timestamp").parse::<i64>() else {
        let given = parameter("oauth_timestamp");
        return Err(Reply::error(
            500,
            &format!("invalid literal for int() with base 10: '{given}'"),
        ));
    };
    if now - timestamp > MAX_TIMESTAMP_AGE_SECS {
        return reject(format!(
            "Expired timestamp: given {timestamp} and now {now} has a greater difference than threshold {MAX_TIMESTAMP_AGE_SECS}"
        ));
    }
    let nonce = parameter("oauth_nonce");
    if !nonces.insert_if_new(consumer, token, nonce, now) {
        return reject(format!("Nonce already used: {nonce}"));
    }

    let secrets = format!("&{}", percent_encode(&key.secret));
    let (text, signature) = if method == "PLAINTEXT" {
        (secrets.clone(), secrets)
    } else {
        let text = signed.signature_base_string(&parameters);
        let secrets = hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, secrets.as_bytes());
        let signature = STANDARD.encode(hmac::sign(&secrets, text.as_bytes()));
        (text, signature)
    };
    if parameter("oauth_signature") == signature {
        return Ok(Some(key));
    }
    reject(format!(
        "Invalid signature. Expected signature base string: {text}"
    ))
}

const REQUIRED_PARAMS: [&str; 6] = [
    "oauth_consumer_key",
    "oauth_token",
    "oauth_signature",
    "oauth_signature_method",
    "oauth_timestamp",
    "oauth_nonce",
];

fn has_required_params(parameters: &HashMap<String, String>) -> bool {
    REQUIRED_PARAMS
        .iter()
        .all(|name| parameters.contains_key(*name))
}

/// Parses an `OAuth a="b", c="d"` header into names and unquoted values, omitting `realm`.
fn header_parameters(header: &str) -> HashMap<String, String> {
    let parameters = header
        .split_once(' ')
        .map_or("", |(_, parameters)| parameters);
    parameters
        .split(',')
        .map(str::trim)
        .filter(|part| !part.contains("realm"))
        .filter_map(|part| part.split_once('='))
        .map(|(name, value)| {
            let value = percent_decode_str(value.trim_matches('"'))
                .decode_utf8_lossy()
                .into_owned();
            (name.to_owned(), value)
        })
        .collect()
}
