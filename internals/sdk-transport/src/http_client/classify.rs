//! Converts a failed attempt to an error, and decides whether it can be retried.

use std::{borrow::Cow, time::Duration};

use bytes::Bytes;
use http::{HeaderMap, Response, StatusCode, header};

use super::{Call, HttpClient, Retryability, sending::FailedAttempt, tls_hints::tls_hint};
use crate::{
    Clock, Error, ErrorKind, Outcome, TransportError, TransportErrorKind, message,
    route::ProxyServer, web_page,
};

impl HttpClient {
    /// Returns the error unchanged, or only its redacted message if the error or its causes contain a secret.
    fn without_secrets(&self, error: TransportError) -> TransportError {
        let mut full_text = format!("{error:?}");
        let mut cause: Option<&dyn std::error::Error> = Some(&error);
        while let Some(error) = cause {
            full_text.push_str(&format!("\n{error}"));
            cause = error.source();
        }
        match self.redactor.clean(&full_text) {
            Cow::Borrowed(_) => error,
            Cow::Owned(_) => {
                let text = self.redactor.clean(&error.to_string()).into_owned();
                TransportError::new(error.kind(), text)
            }
        }
    }

    pub(super) fn classify_body_error(&self, error: TransportError) -> FailedAttempt {
        let error = self.without_secrets(error);
        FailedAttempt {
            error: Error::new(
                ErrorKind::Transport,
                format!("the connection closed before the response was complete: {error}"),
            )
            .with_source(error),
            outcome: Outcome::Unknown { retry_after: None },
            corrected: false,
            status: None,
        }
    }

    pub(super) fn classify_transport_error(&self, error: TransportError) -> FailedAttempt {
        let origin = self.shared.origin.origin().ascii_serialization();
        let error = self.without_secrets(error);
        let text = error.to_string();
        if let Some(proxy) = self.proxy()
            && error.kind() == TransportErrorKind::Connect
        {
            return self.classify_proxy_error(proxy, error);
        }

        let unknown = Outcome::Unknown { retry_after: None };

        let (kind, message, hint, outcome) = match error.kind() {
            TransportErrorKind::Connect => (
                ErrorKind::Connect,
                format!("cannot connect to {origin}: {text}"),
                Some("check the URL and proxy settings, and that the server is running".into()),
                Outcome::NotCarriedOut { retry_after: None },
            ),
            TransportErrorKind::Tls => (
                ErrorKind::Tls,
                format!("the TLS handshake with {origin} failed: {text}"),
                Some(tls_hint(
                    &text,
                    &self.shared.options.tls,
                    self.shared.has_own_ca,
                )),
                Outcome::Final,
            ),
            TransportErrorKind::Broken => (
                ErrorKind::Transport,
                format!("the connection to {origin} was lost: {text}"),
                (self.shared.origin.scheme() == "http" && is_non_http_response(&text))
                    .then(|| TLS_HINT.into()),
                unknown,
            ),
            TransportErrorKind::Refused => (ErrorKind::InvalidInput, text, None, Outcome::Final),
        };

        let mut reported = Error::new(kind, message).with_source(error);
        if let Some(hint) = hint {
            reported = reported.with_hint(hint);
        }
        FailedAttempt {
            error: reported,
            outcome,
            corrected: false,
            status: None,
        }
    }

    /// Behind a proxy, the client never connects to the server itself.
    fn classify_proxy_error(&self, proxy: &ProxyServer, error: TransportError) -> FailedAttempt {
        let origin = &self.shared.origin;
        let text = error.to_string();
        let server = origin.origin().ascii_serialization();
        let message = match &*text {
            "tunnel error: proxy authorization required" => return proxy_login_failure(proxy),
            "tunnel error: unsuccessful" => {
                format!("the proxy {proxy} refused or failed to open a tunnel to {server}")
            }
            _ => format!("cannot connect through the proxy {proxy}: {text}"),
        };

        let error = Error::new(ErrorKind::Connect, message)
            .with_source(error)
            .with_hint(proxy.bypass_hint(origin));
        FailedAttempt {
            outcome: Outcome::NotCarriedOut { retry_after: None },
            ..FailedAttempt::non_retryable(error)
        }
    }

    /// Names the proxy in an error that the proxy may have caused.
    pub(super) fn with_proxy_evidence(&self, error: Error) -> Error {
        let Some(proxy) = self.proxy() else {
            return error;
        };
        let may_be_cause = match error.status() {
            Some(status) => {
                matches!(status, 300..=399 | 403 | 500..)
                    && proxy.can_respond_for(&self.shared.origin)
            }
            None => matches!(
                error.kind(),
                ErrorKind::Timeout | ErrorKind::Tls | ErrorKind::Transport
            ),
        };
        if may_be_cause {
            error.with_evidence("proxy", proxy.to_string())
        } else {
            error
        }
    }

    pub(super) fn classify_response(
        &self,
        call: &Call,
        response: &Response<Bytes>,
    ) -> FailedAttempt {
        let shared = &*self.shared;
        let status = response.status();
        let clean = |text: &str| self.redactor.clean(text).into_owned();

        let proxy = self
            .proxy()
            .filter(|proxy| proxy.can_respond_for(&shared.origin));
        if let Some(proxy) = proxy
            && status == StatusCode::PROXY_AUTHENTICATION_REQUIRED
        {
            return proxy_login_failure(proxy);
        }

        if status.is_redirection() {
            let target = response
                .headers()
                .get(header::LOCATION)
                .map(|value| clean(&String::from_utf8_lossy(value.as_bytes())));
            let target = target.as_deref().unwrap_or("an unspecified location");
            return FailedAttempt {
                error: Error::new(
                    ErrorKind::Redirected,
                    format!("the server redirects to {target}"),
                )
                .with_status(status.as_u16())
                .with_hint(clean(&shared.service.redirect_hint(target))),
                outcome: Outcome::Final,
                corrected: false,
                status: Some(status),
            };
        }

        // Redact before parsing. Parsing truncates the text, and a truncated secret would not be recognized.
        let body = clean(&String::from_utf8_lossy(response.body()));
        let mut redacted = Response::new(Bytes::from(body));
        *redacted.status_mut() = status;
        redacted.headers_mut().clone_from(response.headers());
        let mut failure = shared.service.failure(call, &redacted);
        if status == StatusCode::BAD_REQUEST && requires_tls(redacted.body()) {
            failure.hint = Some(TLS_HINT.to_owned());
        }
        if let Some(proxy) = proxy
            && is_proxy_page(&redacted)
        {
            let title = web_page::title(&String::from_utf8_lossy(redacted.body()))
                .map(|title| format!(": {title}"));
            failure.message = format!(
                "the proxy returned {status} instead of a response from the API{}",
                title.unwrap_or_default()
            );
            failure.hint = Some(proxy.bypass_hint(&shared.origin));
        }

        let retry_after = parse_retry_after(response.headers(), &shared.options.wall_clock);
        let outcome = match failure.retry {
            Retryability::Never | Retryability::Mended => Outcome::Final,
            Retryability::NotCarriedOut => Outcome::NotCarriedOut { retry_after },
            Retryability::Unknown => Outcome::Unknown { retry_after },
        };

        let fields = failure
            .fields
            .into_iter()
            .map(|(field, messages)| {
                (
                    clean(&field),
                    messages.iter().map(|message| clean(message)).collect(),
                )
            })
            .collect();
        let mut error = Error::new(failure.kind, clean(&failure.message).trim_end())
            .with_status(status.as_u16())
            .with_server_code(failure.server_code.as_deref().map(clean))
            .with_reference(failure.reference.as_deref().map(clean))
            .with_fields(fields)
            .with_retry_after(retry_after)
            .with_retryable(!matches!(
                failure.retry,
                Retryability::Never | Retryability::Mended
            ));
        if let Some(hint) = failure.hint {
            error = error.with_hint(clean(&hint));
        } else if failure.kind == ErrorKind::Unavailable {
            error = error.with_hint(unavailable_hint(failure.retry));
        }
        if failure.keep_body {
            error = error.with_body(String::from_utf8_lossy(redacted.body()).into_owned());
        }

        FailedAttempt {
            error,
            outcome,
            corrected: failure.retry == Retryability::Mended,
            status: Some(status),
        }
    }
}

fn proxy_login_failure(proxy: &ProxyServer) -> FailedAttempt {
    let (fault, hint) = match proxy.expose_url().username() {
        "" => (
            "requires a login",
            "add `USER:PASSWORD@` before the host in the proxy's URL",
        ),
        _ => (
            "rejected the login",
            "check the user and the password in the proxy's URL; the proxy must allow basic authentication",
        ),
    };
    let error = Error::new(ErrorKind::Connect, format!("the proxy {proxy} {fault}"));
    FailedAttempt::non_retryable(error.with_retryable(false).with_hint(hint))
}

/// Returns whether a response is one with which a proxy refuses a request, or reports that it cannot deliver it.
fn is_proxy_page(response: &Response<Bytes>) -> bool {
    let is_page = response.body().is_empty() || web_page::is_web_page(response.body());
    is_page && matches!(response.status().as_u16(), 403 | 502..=504)
}

/// Builds the error for a request that the server may or may not have executed.
pub(super) fn outcome_unknown_error(error: Error, attempts: u32) -> Error {
    let mut unknown = Error::new(
        ErrorKind::OutcomeUnknown,
        format!(
            "the request may or may not have taken effect: {}",
            error.message()
        ),
    )
    .with_attempts(attempts)
    .with_hint(match error.hint_message() {
        Some(hint) => message![hint.clone(), "; check the current state before you retry"],
        None => "check the current state before you retry".into(),
    });
    for (label, value) in error.evidence() {
        unknown = unknown.with_evidence(label, value.clone());
    }
    if let Some(operation) = error.operation() {
        unknown = unknown.with_operation(operation);
    }
    if let Some(status) = error.status() {
        unknown = unknown.with_status(status);
    }
    unknown.with_source(error)
}

fn unavailable_hint(retry: Retryability) -> &'static str {
    match retry {
        Retryability::NotCarriedOut | Retryability::Unknown => {
            "wait for the server to become available, then try again"
        }
        Retryability::Never | Retryability::Mended => {
            "look for the cause in the server's log; in MAAS, also check that a rack controller is connected"
        }
    }
}

const TLS_HINT: &str = "use `https://` in the URL, because this port expects TLS";

/// Returns whether a plain HTTP request failed because the response was not HTTP, such as a TLS alert.
fn is_non_http_response(error: &str) -> bool {
    error.contains("invalid HTTP version parsed")
}

/// Returns whether the body is the response of nginx or a Go server to plain HTTP on a TLS port.
fn requires_tls(body: &[u8]) -> bool {
    let text = String::from_utf8_lossy(body);
    text.contains("plain HTTP request was sent to HTTPS port")
        || text.contains("HTTP request to an HTTPS server")
}

/// Reads `Retry-After`: seconds or an HTTP date.
fn parse_retry_after(headers: &HeaderMap, clock: &Clock) -> Option<Duration> {
    let text = headers.get(header::RETRY_AFTER)?.to_str().ok()?.trim();
    if let Ok(seconds) = text.parse() {
        return Some(Duration::from_secs(seconds));
    }
    let at = jiff::fmt::rfc2822::parse(text).ok()?.timestamp();
    Some(Duration::try_from(at.duration_since(clock.now())).unwrap_or_default())
}
