//! Password login, as an alternative to an API key.

use std::sync::{PoisonError, RwLock};

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use http::{HeaderName, HeaderValue, header};
use jiff::{SignedDuration, Timestamp};
use sdk_transport::slots::SharedCache;
use sdk_transport::{
    Error, ErrorKind, Secret, Suggestion,
    definition::{calls, model},
    message,
};
use serde_json::Value;

use crate::failure::is_unknown_route;
use crate::{Client, client::API_KEY_HEADER};

/// The session lifetime if the token has no expiry.
const DEFAULT_LIFETIME: SignedDuration = SignedDuration::from_mins(15);

/// The session token that a login returns. Mirrors `v1UserToken`.
#[model]
pub struct SessionToken {
    /// The token that authenticates later requests.
    #[wire("Authorization")]
    pub token: Option<Secret>,
    /// Whether multi-factor authentication is required.
    pub is_mfa: bool,
    /// Whether the user must register a passkey: `required`, `grace` or `none`.
    pub mfa_enrollment: Option<String>,
}

/// The credentials that authenticate calls.
#[derive(Default)]
pub(crate) struct Credentials {
    key: Option<HeaderValue>,
    token: RwLock<Option<Token>>,
    /// Kept to begin a new session if the token cannot be refreshed.
    log_in: RwLock<Option<LoginCredentials>>,
    /// Held during a login or a renewal, so that concurrent calls share one.
    renewal: SharedCache<()>,
}

#[derive(Clone)]
struct LoginCredentials {
    email: String,
    password: Secret,
    organization: Option<String>,
}

#[derive(Clone)]
struct Token {
    secret: Secret,
    header: HeaderValue,
    /// The time at which two thirds of the token's lifetime have passed, which leaves enough time to renew it.
    renew_at: Timestamp,
}

impl Token {
    fn new(secret: Secret, now: Timestamp) -> Result<Self, Error> {
        let mut header = HeaderValue::try_from(secret.expose())
            .map_err(|_| Error::decode("the session token is not a valid HTTP header value"))?;
        header.set_sensitive(true);
        let lifetime = jwt_expiry(secret.expose())
            .map_or(DEFAULT_LIFETIME, |expiry| expiry.duration_since(now));
        Ok(Self {
            secret,
            header,
            renew_at: now.saturating_add(lifetime * 2 / 3).unwrap_or(now),
        })
    }
}

/// Returns the expiry time of a JSON Web Token.
fn jwt_expiry(token: &str) -> Option<Timestamp> {
    let claims = URL_SAFE_NO_PAD.decode(token.split('.').nth(1)?).ok()?;
    let claims: Value = serde_json::from_slice(&claims).ok()?;
    Timestamp::from_second(claims["exp"].as_i64()?).ok()
}

impl Credentials {
    pub(crate) fn from_api_key(key: HeaderValue) -> Self {
        Self {
            key: Some(key),
            ..Self::default()
        }
    }

    fn token(&self) -> Option<Token> {
        let token = self.token.read().unwrap_or_else(PoisonError::into_inner);
        token.clone()
    }

    fn set_token(&self, token: Token) {
        *self.token.write().unwrap_or_else(PoisonError::into_inner) = Some(token);
    }

    /// Returns the authentication header: the session token if logged in, otherwise the API key.
    pub(crate) fn auth_header(&self) -> Result<(HeaderName, HeaderValue), Error> {
        if let Some(token) = self.token() {
            return Ok((header::AUTHORIZATION, token.header));
        }
        let key = self.key.clone().ok_or_else(|| {
            Error::new(ErrorKind::Unauthorized, "no Palette API key is configured").with_hint(
                message![
                    "set an API key (create one in Palette under My API Keys), or log in with ",
                    Suggestion::LogIn
                ],
            )
        })?;
        Ok((API_KEY_HEADER, key))
    }
}

#[calls(noun = "session")]
impl Client {
    /// Logs in with an email address and password. The client and its clones then use the session, which is renewed
    /// automatically before it expires.
    ///
    /// Pass `organization` if the email address belongs to several organizations.
    ///
    /// # Errors
    /// [`Unauthorized`](ErrorKind::Unauthorized) if the password is wrong or multi-factor authentication is required.
    pub async fn log_in(
        &self,
        email: &str,
        password: &Secret,
        organization: Option<&str>,
    ) -> Result<(), Error> {
        let log_in = LoginCredentials {
            email: email.to_owned(),
            password: password.clone(),
            organization: organization.map(str::to_owned),
        };
        let renewal = Box::pin(async {
            self.credentials
                .set_token(self.begin_session(&log_in).await?);
            *self
                .credentials
                .log_in
                .write()
                .unwrap_or_else(PoisonError::into_inner) = Some(log_in);
            Ok(())
        });
        self.credentials.renewal.in_turn(renewal).await
    }

    #[post("/v1/auth/authenticate?setCookie=false", anonymous, tenant, reading)]
    async fn authenticate(
        &self,
        #[wire("emailId")] email: &str,
        password: &Secret,
        #[wire("org")] organization: Option<&str>,
    ) -> Result<SessionToken, Error>;

    #[post("/v1/auth/refresh", anonymous, tenant, reading, called = "refresh")]
    async fn refresh_by_body(&self, token: &Secret) -> Result<SessionToken, Error>;

    #[get(
        "/v1/auth/refresh/{token}?setCookie=false",
        anonymous,
        tenant,
        called = "refresh"
    )]
    async fn refresh_by_url(&self, token: &str) -> Result<SessionToken, Error>;
}

impl Client {
    /// Only a Palette older than 4.10 gets the token in a URL.
    async fn refresh(&self, token: &str) -> Result<SessionToken, Error> {
        match self.refresh_by_body(&Secret::new(token)).await {
            Err(error) if is_unknown_route(&error) => self.refresh_by_url(token).await,
            result => result,
        }
    }

    async fn begin_session(&self, log_in: &LoginCredentials) -> Result<Token, Error> {
        let organization = log_in.organization.as_deref();
        let response = self
            .authenticate(&log_in.email, &log_in.password, organization)
            .await?;
        self.token_from_response(response)
    }

    fn token_from_response(&self, response: SessionToken) -> Result<Token, Error> {
        // Until the user has registered a passkey, such a session can do nothing else.
        if response.is_mfa || response.mfa_enrollment.as_deref() == Some("required") {
            return Err(Error::new(
                ErrorKind::Unauthorized,
                "cannot log in with a password: the account requires multi-factor authentication",
            )
            .with_hint("use an API key"));
        }
        let secret = response
            .token
            .filter(|token| !token.expose().is_empty())
            .ok_or_else(|| Error::decode("the login response contains no token"))?;
        self.redact(&secret);
        Token::new(secret, self.now())
    }

    /// Returns the token to send, and renews it first if it is about to expire or was rejected.
    pub(crate) async fn ensure_fresh_token(
        &self,
        rejected_token: Option<&HeaderValue>,
    ) -> Result<Option<HeaderValue>, Error> {
        let fresh = || {
            let token = self.credentials.token()?;
            let is_fresh = Some(&token.header) != rejected_token && self.now() < token.renew_at;
            is_fresh.then_some(token.header)
        };

        let Some(old) = self.credentials.token() else {
            return Ok(None);
        };
        if let Some(token) = fresh() {
            return Ok(Some(token));
        }

        let renewal = Box::pin(async {
            // Another call may have renewed it meanwhile.
            if let Some(token) = fresh() {
                return Ok(Some(token));
            }

            let refreshed = match rejected_token {
                None => self
                    .refresh(old.secret.expose())
                    .await
                    .and_then(|response| self.token_from_response(response))
                    .ok(),
                Some(_) => None,
            };
            let log_in = self
                .credentials
                .log_in
                .read()
                .unwrap_or_else(PoisonError::into_inner)
                .clone();
            let token = match (refreshed, log_in.as_ref()) {
                (Some(token), _) => token,
                (None, Some(log_in)) => self.begin_session(log_in).await?,
                (None, None) => old,
            };

            let header = token.header.clone();
            self.credentials.set_token(token);
            Ok(Some(header))
        });
        self.credentials.renewal.in_turn(renewal).await
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn token_is_due_for_renewal_after_two_thirds_of_its_lifetime() {
        let now = Timestamp::from_second(1_800_000_000).unwrap();
        let claims = URL_SAFE_NO_PAD.encode(r#"{"exp":1800000300}"#);
        for (token, renewed_after) in [(format!("x.{claims}.y"), 200), ("opaque".to_owned(), 600)] {
            let token = Token::new(Secret::new(token), now).unwrap();
            assert_eq!(token.renew_at.duration_since(now).as_secs(), renewed_after);
        }
    }
}
