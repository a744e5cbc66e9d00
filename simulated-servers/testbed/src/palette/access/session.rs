//! Authentication with API keys and expiring sessions.
//!
//! A session expires only when its lifetime has passed in both real and simulated time. A client may use either clock,
//! and the simulated clock can run a thousand times faster.

use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use http::HeaderMap;
use jiff::Timestamp;
use serde_json::{Value, json};

use super::tenant::ORGANIZATION_NAME;
use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult, Reply};
use crate::palette::state::{State, string_field};

/// All login sessions.
#[derive(Clone, Debug, Default)]
pub(crate) struct Sessions {
    all: Vec<Session>,
    /// Overrides the tenant's session lifetime, in seconds.
    pub(crate) lifetime_s: Option<i64>,
}

#[derive(Clone, Debug)]
struct Session {
    token: String,
    user: String,
    /// The expiry in simulated time, as stated in the token.
    expires_ms: i64,
    /// The expiry in real time, in Unix seconds.
    expires_s: i64,
}

fn unauthorized(why: &str) -> ApiError {
    ApiError::new(
        401,
        "UnAuthorizedAccess",
        format!("Unauthorized access: {why}"),
    )
}

impl State {
    /// Returns the user that a request's credentials authenticate.
    pub(crate) fn authenticate_user(&self, headers: &HeaderMap) -> Result<String, ApiError> {
        let header = |name| headers.get(name)?.to_str().ok();
        if let Some(token) = header("Authorization") {
            return self
                .find_valid_session(token)
                .map(|session| session.user.clone());
        }
        let key =
            header("ApiKey").ok_or_else(|| unauthorized("an API key or a session is needed"))?;
        self.user_of_key(key)
            .ok_or_else(|| unauthorized("the API key is not valid"))
    }

    fn find_valid_session(&self, token: &str) -> Result<&Session, ApiError> {
        let now_s = Timestamp::now().as_second();
        let found = self
            .sessions
            .all
            .iter()
            .find(|session| session.token == token);
        let found = found.ok_or_else(|| unauthorized("the session is not known"))?;
        if found.expires_s <= now_s && found.expires_ms <= self.now_ms {
            return Err(unauthorized("the session has expired"));
        }
        Ok(found)
    }

    fn user_of_key(&self, key: &str) -> Option<String> {
        if key == self.tenant.api_key {
            return Some(self.tenant.user_uid.clone());
        }
        let now_s = Timestamp::now().as_second();
        let is_valid = |stored: &&crate::palette::objects::object::Object| {
            let expiry = string_field(&stored.spec, "expiry").parse::<Timestamp>();
            let is_over = expiry.is_ok_and(|at| at.as_second() > 0 && at.as_second() <= now_s);
            stored.spec["key"] == key && stored.status["isActive"] != false && !is_over
        };
        let stored = self.objects_of_kind("apiKey").find(is_valid)?;
        Some(string_field(&stored.spec["user"], "uid").to_owned())
    }

    /// Expires all sessions.
    pub(crate) fn end_sessions(&mut self) {
        for session in &mut self.sessions.all {
            session.expires_ms = 0;
            session.expires_s = 0;
        }
    }

    fn begin_session(&mut self, user: String) -> Reply {
        let settings = format!("/v1/tenants/{}/authTokenSettings", self.tenant.uid);
        let minutes = self.document_or_default(&settings, "{}")["expiryTimeMinutes"]
            .as_i64()
            .unwrap_or(15);
        let lifetime_s = self.sessions.lifetime_s.unwrap_or(minutes * 60);
        let expires_s = Timestamp::now().as_second().saturating_add(lifetime_s);
        let expires_ms = self.now_ms.saturating_add(lifetime_s.saturating_mul(1000));
        let part = |value: Value| BASE64_URL_SAFE_NO_PAD.encode(value.to_string());
        let token = format!(
            "{}.{}.{}",
            part(json!({"alg": "HS256", "typ": "JWT"})),
            part(json!({"exp": expires_ms / 1000, "userUid": user, "tenantUid": self.tenant.uid})),
            self.references.random_string(43)
        );
        self.sessions.all.push(Session {
            token: token.clone(),
            user,
            expires_ms,
            expires_s,
        });
        Reply::ok(json!({"Authorization": token, "isMfa": false}))
    }
}

/// Handles `POST /v1/auth/authenticate`.
pub(crate) fn log_in(state: &mut State, call: &Call) -> HandlerResult {
    let org = string_field(&call.body, "org");
    let has_credentials = |user: &&crate::palette::objects::object::Object| {
        user.spec["emailId"] == call.body["emailId"]
            && user.spec["password"] == call.body["password"]
            && user.spec["password"].is_string()
    };
    let user = state.objects_of_kind("user").find(has_credentials);
    match user {
        Some(user) if org.is_empty() || org == ORGANIZATION_NAME => {
            let uid = user.uid.clone();
            Ok(state.begin_session(uid))
        }
        _ => Err(unauthorized(
            "e-mail address, password or organisation is wrong",
        )),
    }
}

/// Handles `POST /v1/auth/refresh` and `GET /v1/auth/refresh/{token}`.
pub(crate) fn refresh(state: &mut State, call: &Call) -> HandlerResult {
    let token = call.body["token"]
        .as_str()
        .unwrap_or_else(|| call.path_param("token"));
    let user = state.find_valid_session(token)?.user.clone();
    Ok(state.begin_session(user))
}

/// Handles `GET /v1/auth/org`.
pub(crate) fn get_organization(state: &State, call: &Call) -> HandlerResult {
    let name = call.query_param("orgName").unwrap_or(ORGANIZATION_NAME);
    if name != ORGANIZATION_NAME {
        return Err(ApiError::not_found("organization", name));
    }
    call.shaped_reply(state, &json!({"authType": "password", "orgName": name}))
}

/// Handles `GET /v1/auth/orgs`.
pub(crate) fn list_organizations(state: &State, call: &Call) -> HandlerResult {
    let ours = json!({"authType": "password", "name": ORGANIZATION_NAME});
    call.shaped_reply(state, &json!({"organizations": [ours]}))
}

/// `POST /v1/apiKeys`: only this response contains the key.
pub(crate) fn create_api_key(state: &mut State, call: &Call) -> HandlerResult {
    let user = match string_field(&call.body["spec"], "userUid") {
        "" => call.user.clone(),
        user => user.to_owned(),
    };
    let key = state.uids.random_string(44);
    let spec = json!({"key": key, "user": {"uid": user}, "expiry": call.body["spec"]["expiry"]});
    let uid = crate::palette::objects::object::store_new_object(state, "apiKey", call, spec)?;
    let mut reply = Reply::ok(json!({"apiKey": key, "uid": uid}));
    reply.status = 201;
    Ok(reply)
}
