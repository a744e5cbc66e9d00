//! How an API server is told who asks, and how it says what went wrong.

use std::collections::BTreeMap;

use async_trait::async_trait;
use bytes::Bytes;
use http::{HeaderValue, Request, Response, header};
use sdk_transport::{Call, Error, ErrorKind, Failure, Retryability, Service};
use serde::Deserialize;

use super::credentials::Authenticator;

/// The reason of a refused eviction.
pub(crate) const DISRUPTION_BUDGET: &str = "DisruptionBudget";

/// How the API server says what went wrong.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Status {
    message: String,
    reason: String,
    details: StatusDetails,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct StatusDetails {
    causes: Vec<Cause>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Cause {
    reason: String,
    message: String,
    /// The field that is meant, if it is one.
    field: String,
}

#[async_trait]
impl Service for Authenticator {
    async fn authorize(&self, request: &mut Request<Bytes>) -> Result<(), Error> {
        let headers = request.headers_mut();
        headers.extend(self.user.impersonation.clone());
        let Some(issued) = self.current_credentials().await? else {
            return Ok(());
        };
        if issued.certificate.is_some() {
            // A connection that stays open would go on with this certificate when there is a new one.
            headers.insert(header::CONNECTION, HeaderValue::from_static("close"));
        }
        if !issued.token.expose().is_empty() {
            let token = format!("Bearer {}", issued.token.expose());
            let mut token = HeaderValue::try_from(token).map_err(|_| {
                Error::invalid_input(format!("the token of {} is no token", self.user.file))
            })?;
            token.set_sensitive(true);
            headers.insert(header::AUTHORIZATION, token);
        }
        Ok(())
    }

    fn failure(&self, _: &Call, response: &Response<Bytes>) -> Failure {
        let number = response.status().as_u16();
        let status: Status = serde_json::from_slice(response.body()).unwrap_or_default();
        let causes = status.details.causes;
        if let Some(cause) = causes.iter().find(|it| it.reason == DISRUPTION_BUDGET) {
            let mut failure = Failure::new(ErrorKind::StateConflict, &cause.message);
            failure.server_code = Some(cause.reason.clone());
            return failure;
        }
        let mut fields: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for cause in causes.into_iter().filter(|it| !it.field.is_empty()) {
            fields.entry(cause.field).or_default().push(cause.message);
        }
        let (kind, retry) = match number {
            401 if self.invalidate() => (ErrorKind::Unauthorized, Retryability::Mended),
            401 => (ErrorKind::Unauthorized, Retryability::Never),
            403 => (ErrorKind::Forbidden, Retryability::Never),
            404 => (ErrorKind::NotFound, Retryability::Never),
            409 => (ErrorKind::StateConflict, Retryability::Never),
            // A list that has changed too much since its first page.
            410 => (ErrorKind::Unavailable, Retryability::Never),
            429 => (ErrorKind::RateLimited, Retryability::NotCarriedOut),
            502..=504 => (ErrorKind::Unavailable, Retryability::Unknown),
            500.. => (ErrorKind::ServerError, Retryability::Never),
            _ => (ErrorKind::BadRequest, Retryability::Never),
        };
        let message = if status.message.is_empty() {
            format!("the API server answered {number}")
        } else {
            status.message
        };
        let mut failure = Failure::new(kind, message);
        failure.retry = retry;
        failure.fields = fields;
        failure.server_code = Some(status.reason).filter(|reason| !reason.is_empty());
        if kind == ErrorKind::Unauthorized {
            let file = &self.user.file;
            failure.hint = Some(match retry {
                Retryability::Mended => format!("log in again with the program that {file} names"),
                _ => format!(
                    "the credentials in {file} have expired or were withdrawn: write a new one"
                ),
            });
        }
        failure
    }

    fn url_hint(&self) -> &'static str {
        "check `server` in the kubeconfig"
    }
}
