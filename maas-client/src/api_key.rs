//! MAAS API keys.

use std::{collections::BTreeMap, fmt, str::FromStr};

use sdk_transport::{
    Error, ErrorKind, Secret,
    definition::{calls, model},
};
use serde::{Deserialize, Deserializer, de};

use crate::{Client, Fields};

/// A MAAS API key, made up of a consumer key, a token key and a token secret. Prints as `***`.
///
/// The MAAS web UI shows the key in the user's preferences as `consumer:token:secret`. You can also get it with
/// `maas apikey --username NAME`.
#[derive(Clone, PartialEq, Eq)]
pub struct ApiKey {
    pub(crate) consumer: Secret,
    pub(crate) token: Secret,
    pub(crate) secret: Secret,
}

impl ApiKey {
    /// Creates an API key from its three parts.
    ///
    /// # Errors
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput) if a part is empty or malformed. The error names the part but
    /// does not include its value.
    pub fn new(consumer: &str, token: &str, secret: &str) -> Result<Self, Error> {
        for (name, part) in [
            ("first part (consumer key)", consumer),
            ("second part (token key)", token),
            ("third part (token secret)", secret),
        ] {
            if part.is_empty() {
                return Err(malformed_key_error(format!(
                    "the {name} of the API key is empty"
                )));
            }
            if let Some(position) = part
                .bytes()
                .position(|byte| !byte.is_ascii_alphanumeric() && !b"-._~".contains(&byte))
            {
                return Err(malformed_key_error(format!(
                    "the {name} of the API key has an invalid character at position {}",
                    position + 1
                )));
            }
        }
        Ok(Self {
            consumer: consumer.into(),
            token: token.into(),
            secret: secret.into(),
        })
    }
}

fn malformed_key_error(message: String) -> Error {
    Error::invalid_input(message).with_hint(
        "copy the complete key from the MAAS web UI; its format is `consumer:token:secret`",
    )
}

/// Parses `consumer:token:secret`, ignoring surrounding whitespace.
impl FromStr for ApiKey {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self, Error> {
        let text = text.trim();
        if text.is_empty() {
            return Err(malformed_key_error("the API key is empty".to_owned()));
        }
        let parts: Vec<_> = text.split(':').collect();
        match parts[..] {
            [consumer, token, secret] => Self::new(consumer, token, secret),
            _ => Err(malformed_key_error(format!(
                "the API key has {} part{} instead of 3",
                parts.len(),
                if parts.len() == 1 { "" } else { "s" }
            ))),
        }
    }
}

impl<'de> Deserialize<'de> for ApiKey {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Secret::deserialize(deserializer)?
            .expose()
            .parse()
            .map_err(de::Error::custom)
    }
}

impl fmt::Debug for ApiKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(sdk_transport::redact::MASK)
    }
}

/// Formats a token response as `consumer:token:secret`. Returns `None` if a part is missing.
pub(crate) fn format_api_key(token: &BTreeMap<String, String>) -> Option<Secret> {
    let part = |name: &str| token.get(name).map(String::as_str);
    let consumer = part("consumer_key")?;
    let key = part("token_key")?;
    let secret = part("token_secret")?;
    Some(Secret::new(format!("{consumer}:{key}:{secret}")))
}

/// Whether the text has the format of a token key, alone or within a complete API key.
pub(crate) fn looks_like_token_key(text: &str) -> bool {
    let key = text.split(':').nth(1).unwrap_or(text);
    key.len() == 18 && key.bytes().all(|byte| byte.is_ascii_alphanumeric())
}

/// One of the current user's API keys, without the token secret.
#[model(key = "token_key")]
pub struct StoredApiKey {
    /// The name of the API key.
    pub name: String,
    /// The token key (the second part of the API key). Use it to rename or delete the key.
    pub token_key: String,
}

#[calls(noun = "api_key", part = "log_in")]
impl Client {
    /// Logs in with a username and password, and returns an API key as `consumer:token:secret`.
    ///
    /// `name` labels the key in the user's preferences. If a key with that name already exists, MAAS returns that key.
    ///
    /// # Errors
    /// [`Unauthorized`](ErrorKind::Unauthorized) if the username or password is wrong.
    /// [`NotFound`](ErrorKind::NotFound) if MAAS uses an external identity provider.
    pub async fn log_in(
        &self,
        username: &str,
        password: &Secret,
        name: Option<&str>,
    ) -> Result<Secret, Error> {
        self.register_secret(password);
        let form = Fields::new()
            .with("username", username)
            .with("password", password.expose())
            .with("consumer", name.unwrap_or("palette-maas"));
        let answer = self.send_login_request(form).await;

        let explained = |error: Error| {
            let error = error.with_operation("api_key.log_in");
            match error.status() {
                Some(400 | 401 | 403) => Error::new(
                    ErrorKind::Unauthorized,
                    "MAAS rejected the username or password",
                )
                .with_operation("api_key.log_in"),
                _ => error,
            }
        };
        let token: BTreeMap<String, String> =
            serde_json::from_slice(&answer.map_err(explained)?).unwrap_or_default();

        let key = format_api_key(&token).ok_or_else(|| {
            Error::decode("the MAAS response does not contain a complete API key")
                .with_operation("api_key.log_in")
        })?;
        self.register_secret(&key);
        Ok(key)
    }
}

/// Manages the current user's API keys.
#[calls(api_keys, noun = "api_key")]
impl ApiKeys {
    /// Lists your API keys, without their secrets.
    pub async fn list(&self) -> Result<Vec<StoredApiKey>, Error> {
        let stored = |mut key: BTreeMap<String, String>| {
            let whole = key.remove("token").unwrap_or_default();
            self.client
                .register_secret(&Secret::new(whole.rsplit(':').next().unwrap_or_default()));
            StoredApiKey {
                name: key.remove("name").unwrap_or_default(),
                token_key: whole.split(':').nth(1).unwrap_or_default().to_owned(),
                ..StoredApiKey::default()
            }
        };
        Ok(self.read_all().await?.into_iter().map(stored).collect())
    }

    #[get("account/", op = "list_authorisation_tokens", called = "list")]
    async fn read_all(&self) -> Result<Vec<BTreeMap<String, String>>, Error>;

    /// Creates an API key and returns it as `consumer:token:secret`. You can pass the result to the client builder.
    ///
    /// `name` labels the key.
    pub async fn create(&self, name: Option<&str>) -> Result<Secret, Error> {
        let token = self.make(name).await?;
        format_api_key(&token).ok_or_else(|| {
            Error::decode("the MAAS response does not contain a complete API key")
                .with_operation("api_key.create")
        })
    }

    #[post("account/", op = "create_authorisation_token", called = "create")]
    async fn make(&self, name: Option<&str>) -> Result<BTreeMap<String, String>, Error>;

    /// Renames an API key.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if you have no API key with this name or token key.
    #[post("account/", op = "update_token_name", idempotent)]
    pub async fn rename(
        &self,
        #[wire("token")]
        #[of(StoredApiKey)]
        token_key: &str,
        name: &str,
    ) -> Result<(), Error>;

    /// Deletes an API key. MAAS rejects any further requests that use it.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if you have no API key with this name or token key.
    #[post("account/", op = "delete_authorisation_token", idempotent)]
    pub async fn delete(&self, #[of(StoredApiKey)] token_key: &str) -> Result<(), Error>;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn api_key_parsing_trims_whitespace() {
        let key: ApiKey = " abc:def:ghi\r\n".parse().unwrap();
        assert_eq!(key, ApiKey::new("abc", "def", "ghi").unwrap());
        assert_eq!(format!("{key:?}"), "***");
    }

    #[test]
    fn malformed_key_errors_are_specific_and_omit_the_key() {
        let mut messages = Vec::new();
        for text in [
            "",
            "qqq",
            "qqq:rrr",
            "qqq:rrr:sss:ttt",
            ":rrr:sss",
            "qqq::sss",
            "qqq:rrr:",
            "q q:rrr:sss",
            "qqq:rrr:s\"s",
        ] {
            let error = text.parse::<ApiKey>().unwrap_err();
            assert_eq!(error.code(), "INVALID_INPUT");
            let shown = format!("{error} {error:?}");
            for secret in ["qqq", "rrr", "sss", "ttt", "q q", "s\"s"] {
                assert!(!shown.contains(secret), "{shown}");
            }
            messages.push(error.message().to_owned());
        }
        let count = messages.len();
        messages.sort();
        messages.dedup();
        assert_eq!(messages.len(), count, "{messages:?}");
    }
}
