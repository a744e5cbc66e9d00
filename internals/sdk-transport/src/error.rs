//! The SDK's error type, with stable codes that are the same in Rust, Python and Node.

use std::sync::Arc;
use std::{borrow::Cow, collections::BTreeMap, error::Error as StdError, fmt, time::Duration};

use serde_json::Value;

use crate::text::{OneLine, into_one_line};
use crate::{Message, Report, Suggestion};

/// Maximum size of the response body stored in an error, in bytes.
pub const MAX_STORED_BODY: usize = 64 * 1024;

/// Maximum size of an error response. A larger body is dropped, and the error reports only the status.
pub(crate) const MAX_ERROR_BODY: usize = 1 << 20;

macro_rules! kinds {
    ($($(#[$doc:meta])* $name:ident = $code:literal, $meaning:literal;)*) => {
        /// The category of an error. Each kind has a stable [code](ErrorKind::code).
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
        #[non_exhaustive]
        pub enum ErrorKind {
            $(#[doc = $meaning] $name,)*
        }

        impl ErrorKind {
            /// All error kinds, in the order of the error code reference.
            pub const ALL: &'static [Self] = &[$(Self::$name),*];

            /// Returns the stable error code, such as `NOT_FOUND`.
            pub const fn code(self) -> &'static str {
                match self { $(Self::$name => $code,)* }
            }

            /// Returns a one-sentence description for the error code reference.
            pub const fn meaning(self) -> &'static str {
                match self { $(Self::$name => $meaning,)* }
            }
        }
    };
}

kinds! {
    InvalidInput = "INVALID_INPUT", "An argument, option or document is invalid, such as a malformed API key or URL. No request was sent.";
    BadRequest = "BAD_REQUEST", "The server rejected a value (HTTP 400, 405, 413, 414, 415 or 422). `fields` names the invalid fields if the server reports them.";
    Unauthorized = "UNAUTHORIZED", "The server rejected the credentials (HTTP 401).";
    Forbidden = "FORBIDDEN", "The credentials lack permission for this action (HTTP 403), or the object is locked.";
    Scope = "SCOPE", "The object belongs to a different Palette scope (project or tenant) than the client.";
    NotFound = "NOT_FOUND", "The object does not exist, or is not visible with these credentials (HTTP 404).";
    AlreadyExists = "ALREADY_EXISTS", "An object with this name or key already exists.";
    Gone = "GONE", "The server no longer provides this endpoint (HTTP 410).";
    StateConflict = "STATE_CONFLICT", "The object's current state does not allow this action (HTTP 409).";
    NoMatchingMachine = "NO_MATCHING_MACHINE", "MAAS has no free machine that satisfies the constraints.";
    RateLimited = "RATE_LIMITED", "The server is still rate-limiting requests after all retries (HTTP 429).";
    Unavailable = "UNAVAILABLE", "The server is temporarily unavailable (HTTP 502 or 503), or a database conflict persisted after all retries.";
    ServerError = "SERVER_ERROR", "The server reported an internal error (HTTP 500 or another 5xx status).";
    OutcomeUnknown = "OUTCOME_UNKNOWN", "The request was interrupted and may or may not have taken effect. Check the current state before you retry.";
    Connect = "CONNECT", "The client could not resolve the server's hostname or connect to the server. No request was sent.";
    Tls = "TLS", "The TLS handshake failed, usually because the certificate is not trusted. No request was sent.";
    Transport = "TRANSPORT", "The connection failed while the client was waiting for or reading the response.";
    Redirected = "REDIRECTED", "The server responded with a redirect, which the client never follows. The message names the URL to configure.";
    ClockSkew = "CLOCK_SKEW", "The server rejected the request's timestamp, even after the client adjusted it to the server's clock.";
    ServerTooOld = "SERVER_TOO_OLD", "The server's version does not support this call or argument.";
    Decode = "DECODE", "The response does not have the expected format. The message gives the JSON path of the problem.";
    TooLarge = "TOO_LARGE", "The response exceeds a limit on its size, its number of elements or its number of pages.";
    Timeout = "TIMEOUT", "The request or wait timed out. For a wait, the message gives the last observed state.";
    FailedState = "FAILED_STATE", "The object that you are waiting for entered a failed state. The message gives the server's reason.";
    Cancelled = "CANCELLED", "The caller cancelled the call.";
    Refused = "REFUSED", "A lifecycle rule does not allow this request. The error's code gives the specific reason, such as `E_CAPACITY`.";
    Internal = "INTERNAL", "A bug in this library. Please report it.";
}

impl fmt::Display for ErrorKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.code())
    }
}

/// The error type of the MAAS client, the Palette client and the drivers.
///
/// Match on [`kind`](Self::kind), or compare the stable [`code`](Self::code). If the lifecycle engine rejects a
/// request, the kind is [`ErrorKind::Refused`] and the code gives the reason, such as `E_CAPACITY`.
/// [`hint`](Self::hint) suggests a fix, and [`is_retryable`](Self::is_retryable) tells you whether a retry may succeed.
/// All secrets known to the client are redacted.
///
/// ```
/// # mod palette_maas { pub use sdk_transport::{Error, ErrorKind}; }
/// use palette_maas::{Error, ErrorKind};
///
/// fn describe(error: &Error) -> String {
///     match error.kind() {
///         ErrorKind::NoMatchingMachine => format!("no machine is available: {}", error.message()),
///         ErrorKind::OutcomeUnknown => "check the current state before you retry".to_owned(),
///         _ if error.is_retryable() => "try again later".to_owned(),
///         _ => error.to_string(),
///     }
/// }
///
/// let error = Error::new(ErrorKind::Unavailable, "MAAS is restarting").with_retryable(true);
/// assert_eq!(error.code(), "UNAVAILABLE");
/// assert_eq!(describe(&error), "try again later");
/// ```
#[derive(Clone)]
pub struct Error(Box<Inner>);

#[derive(Clone)]
struct Inner {
    kind: ErrorKind,
    code: Option<Cow<'static, str>>,
    message: Message,
    evidence: Vec<(String, Message)>,
    hint: Option<Message>,
    /// The problems that the error consists of, which a report shows instead of `message`.
    problems: Option<Report>,
    operation: Option<String>,
    server_code: Option<String>,
    reference: Option<String>,
    status: Option<u16>,
    attempts: u32,
    body: Option<String>,
    fields: BTreeMap<String, Vec<String>>,
    details: Option<Value>,
    detail_messages: Vec<Message>,
    retry_after: Option<Duration>,
    retryable: bool,
    /// Whether it concerns one item of a list that is otherwise readable.
    is_about_item: bool,
    source: Option<Arc<dyn StdError + Send + Sync>>,
}

impl Error {
    /// Creates an error. The message should be one sentence without a final period.
    ///
    /// Line breaks and control characters are escaped, because messages quote names and server responses.
    pub fn new(kind: ErrorKind, message: impl Into<Message>) -> Self {
        const MAX_QUOTING_BYTES: usize = 2000;

        // These kinds quote what the user has typed, which can be of any length.
        let message = match kind {
            ErrorKind::InvalidInput | ErrorKind::NotFound => {
                message.into().shortened(MAX_QUOTING_BYTES)
            }
            _ => message.into(),
        };

        Self(Box::new(Inner {
            kind,
            code: None,
            message: message.into_one_line(),
            evidence: Vec::new(),
            hint: None,
            problems: None,
            operation: None,
            server_code: None,
            reference: None,
            status: None,
            attempts: 0,
            body: None,
            fields: BTreeMap::new(),
            details: None,
            detail_messages: Vec::new(),
            retry_after: None,
            is_about_item: false,
            retryable: matches!(
                kind,
                ErrorKind::RateLimited
                    | ErrorKind::Unavailable
                    | ErrorKind::Connect
                    | ErrorKind::Transport
            ),
            source: None,
        }))
    }

    /// Creates an error of kind [`ErrorKind::InvalidInput`].
    pub fn invalid_input(message: impl Into<Message>) -> Self {
        Self::new(ErrorKind::InvalidInput, message)
    }

    /// Creates an error of kind [`ErrorKind::Decode`].
    pub fn decode(message: impl Into<Message>) -> Self {
        Self::new(ErrorKind::Decode, message)
    }

    /// Creates an [`ErrorKind::Refused`] error with the code of the lifecycle rule that rejected the request.
    pub fn refused(code: impl Into<Cow<'static, str>>, message: impl Into<Message>) -> Self {
        let mut error = Self::new(ErrorKind::Refused, message);
        error.0.code = Some(code.into());
        error
    }

    /// Replaces the message with several lines, such as one per finding. Line breaks within a line are escaped.
    #[must_use]
    pub fn with_lines(mut self, lines: impl IntoIterator<Item: fmt::Display>) -> Self {
        let lines = lines.into_iter().map(|line| OneLine(line).to_string());
        self.0.message = lines.collect::<Vec<_>>().join("\n").into();
        self
    }

    /// Adds a fact that supports the message, which [`report`](Self::report) shows as the line `label: value`.
    ///
    /// An empty value is ignored.
    #[must_use]
    pub fn with_evidence(mut self, label: impl Into<String>, value: impl Into<Message>) -> Self {
        let label = into_one_line(label.into());
        let value = value.into().into_one_line();
        if !value.as_str().is_empty() {
            self.0.evidence.push((label, value));
        }
        self
    }

    /// Sets the problems that the error consists of. [`report`](Self::report) shows them instead of the message.
    #[must_use]
    pub fn with_reports(mut self, reports: impl IntoIterator<Item = Report>) -> Self {
        self.0.problems = Report::merge_unique(reports);
        self
    }

    /// Names the file that the line numbers in [`report`](Self::report) refer to, unless they already have one.
    #[must_use]
    pub fn in_file(mut self, file: &str) -> Self {
        self.0.problems = self
            .0
            .problems
            .take()
            .map(|problems| problems.in_file(file));
        self
    }

    /// Sets a suggestion for fixing the problem.
    #[must_use]
    pub fn with_hint(mut self, hint: impl Into<Message>) -> Self {
        self.0.hint = Some(hint.into().into_one_line());
        self
    }

    /// Sets the operation name, such as `machine.deploy`, unless it is already set.
    #[must_use]
    pub fn with_operation(mut self, operation: impl Into<String>) -> Self {
        self.0
            .operation
            .get_or_insert_with(|| into_one_line(operation.into()));
        self
    }

    /// Sets the error code that the server returned.
    #[must_use]
    pub fn with_server_code(mut self, code: Option<String>) -> Self {
        self.0.server_code = code;
        self
    }

    /// Sets the server's reference ID for the response, such as an audit ID or the `ref` field of an error.
    #[must_use]
    pub fn with_reference(mut self, reference: Option<String>) -> Self {
        self.0.reference = reference;
        self
    }

    /// Sets the HTTP status code of the response that caused the error.
    #[must_use]
    pub fn with_status(mut self, status: u16) -> Self {
        self.0.status = Some(status);
        self
    }

    /// Sets how many times the request was attempted.
    #[must_use]
    pub fn with_attempts(mut self, attempts: u32) -> Self {
        self.0.attempts = attempts;
        self
    }

    /// Sets the response body, which must already be redacted. It is truncated to [`MAX_STORED_BODY`] bytes.
    #[must_use]
    pub fn with_body(mut self, mut body: String) -> Self {
        if body.len() > MAX_STORED_BODY {
            let mut end = MAX_STORED_BODY;
            while !body.is_char_boundary(end) {
                end -= 1;
            }
            body.truncate(end);
        }
        self.0.body = Some(body);
        self
    }

    /// Sets the validation messages for the rejected input fields, keyed by field name.
    #[must_use]
    pub fn with_fields(mut self, fields: BTreeMap<String, Vec<String>>) -> Self {
        self.0.fields = fields;
        self
    }

    /// Sets structured data about the error, such as the values that caused a refusal.
    #[must_use]
    pub fn with_details(mut self, details: Value) -> Self {
        self.0.details = Some(details);
        self
    }

    /// Adds the code of the lifecycle rule behind a refusal, as evidence and as `rule` in the details.
    #[doc(hidden)]
    #[must_use]
    pub fn with_rule(self, code: &str) -> Self {
        let mut details = self
            .details()
            .and_then(Value::as_object)
            .cloned()
            .unwrap_or_default();
        details.insert("rule".to_owned(), code.into());
        self.with_evidence("rule", code)
            .with_details(details.into())
    }

    /// Sets the messages in the details that contain suggestions, which JSON cannot hold.
    #[doc(hidden)]
    #[must_use]
    pub fn with_detail_messages(mut self, messages: Vec<Message>) -> Self {
        self.0.detail_messages = messages;
        self
    }

    /// Returns the messages that [`with_detail_messages`](Self::with_detail_messages) set.
    #[doc(hidden)]
    pub fn detail_messages(&self) -> &[Message] {
        &self.0.detail_messages
    }

    /// Sets how long to wait before retrying.
    #[must_use]
    pub fn with_retry_after(mut self, after: Option<Duration>) -> Self {
        self.0.retry_after = after;
        self
    }

    /// Sets whether retrying the same call later may succeed.
    #[must_use]
    pub fn with_retryable(mut self, retryable: bool) -> Self {
        self.0.retryable = retryable;
        self
    }

    /// Sets the underlying error.
    #[must_use]
    pub fn with_source(mut self, source: impl Into<Box<dyn StdError + Send + Sync>>) -> Self {
        self.0.source = Some(Arc::from(source.into()));
        self
    }

    /// Returns the category of the error.
    pub fn kind(&self) -> ErrorKind {
        self.0.kind
    }

    /// Returns the stable error code, such as `NOT_FOUND`. A [`Refused`](ErrorKind::Refused) error has a specific code,
    /// such as `E_CAPACITY`.
    pub fn code(&self) -> &str {
        self.0.code.as_deref().unwrap_or_else(|| self.0.kind.code())
    }

    /// Returns the description of the problem, without the code or the operation name.
    pub fn message(&self) -> &str {
        self.0.message.as_str()
    }

    /// Returns the message with its suggestions. Use it instead of [`message`](Self::message) to build another error.
    pub fn typed_message(&self) -> &Message {
        &self.0.message
    }

    /// Returns the labels and values of the facts that support the message.
    pub fn evidence(&self) -> &[(String, Message)] {
        &self.0.evidence
    }

    /// Returns the error on separate lines, for a person to read. `Display` gives one line, for logs.
    pub fn report(&self) -> Report {
        let inner = &*self.0;
        if let Some(problems) = &inner.problems {
            return problems
                .clone()
                .with_context(&inner.evidence, inner.hint.as_ref());
        }
        let mut report = Report::error(self.code(), inner.message.clone());
        for (label, value) in &inner.evidence {
            report = report.with_evidence(label, value.clone());
        }
        let status = inner.status.map(|status| format!("HTTP {status}"));
        let attempts = (inner.attempts > 1).then(|| format!("{} attempts", inner.attempts));
        let request = [inner.operation.clone(), status, attempts];
        let request: Vec<String> = request.into_iter().flatten().collect();
        report
            .with_evidence("operation", request.join(", "))
            .with_hint(inner.hint.clone().unwrap_or_default())
    }

    /// Returns a suggestion for fixing the problem.
    pub fn hint(&self) -> Option<&str> {
        self.0.hint.as_ref().map(Message::as_str)
    }

    /// Returns the hint with its typed suggestions. Use it instead of [`hint`](Self::hint) to build another error.
    pub fn hint_message(&self) -> Option<&Message> {
        self.0.hint.as_ref()
    }

    /// Returns the calls, options and other actions that the message and the hint refer to.
    pub fn suggestions(&self) -> impl Iterator<Item = &Suggestion> {
        let hint = self.0.hint.iter().flat_map(Message::suggestions);
        let evidence = self
            .0
            .evidence
            .iter()
            .flat_map(|(_, message)| message.suggestions());
        self.0.message.suggestions().chain(evidence).chain(hint)
    }

    /// Returns the name of the operation that failed, such as `machine.deploy`.
    pub fn operation(&self) -> Option<&str> {
        self.0.operation.as_deref()
    }

    /// Returns the error code in the server's response, such as Palette's `ResourceNotFound`.
    pub fn server_code(&self) -> Option<&str> {
        self.0.server_code.as_deref()
    }

    /// Returns the server's reference ID for the response. Include it when you contact the server's operators.
    pub fn reference(&self) -> Option<&str> {
        self.0.reference.as_deref()
    }

    /// Returns the HTTP status code, if the server responded.
    pub fn status(&self) -> Option<u16> {
        self.0.status
    }

    /// Returns the number of attempts made, or 0 if no request was sent.
    pub fn attempts(&self) -> u32 {
        self.0.attempts
    }

    /// Returns the response body with secrets redacted, limited to [`MAX_STORED_BODY`] bytes.
    pub fn body(&self) -> Option<&str> {
        self.0.body.as_deref()
    }

    /// Returns the validation messages for the input fields that the server rejected, keyed by field name.
    pub fn fields(&self) -> &BTreeMap<String, Vec<String>> {
        &self.0.fields
    }

    /// Returns structured data about the error, such as the values that caused a refusal.
    pub fn details(&self) -> Option<&Value> {
        self.0.details.as_ref()
    }

    /// Returns how long to wait before retrying, if that is known.
    pub fn retry_after(&self) -> Option<Duration> {
        self.0.retry_after
    }

    /// Marks a decoding error as that of a single item.
    pub(crate) fn about_item(mut self) -> Self {
        self.0.is_about_item = self.kind() == ErrorKind::Decode;
        self
    }

    /// Returns whether one item of a list could not be decoded. The other items are not affected.
    pub fn is_unreadable_item(&self) -> bool {
        self.0.is_about_item
    }

    /// Returns whether a whole response could not be decoded, as when a proxy shows a maintenance page.
    #[doc(hidden)]
    pub fn is_unreadable_response(&self) -> bool {
        self.kind() == ErrorKind::Decode && !self.is_unreadable_item() && self.operation().is_some()
    }

    /// Returns whether retrying the same call later may succeed. Always false for [`ErrorKind::OutcomeUnknown`].
    pub fn is_retryable(&self) -> bool {
        self.0.retryable
    }
}

/// Writes the error on one line. The alternate form, `{:#}`, puts each piece of evidence and the hint on its own line.
impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let inner = &*self.0;
        write!(f, "{}: ", self.code())?;
        if let Some(operation) = &inner.operation {
            write!(f, "{operation}: ")?;
        }
        write!(f, "{}", inner.message)?;
        match (inner.status, inner.attempts) {
            (Some(status), attempts) if attempts > 1 => {
                write!(f, " (HTTP {status}, {attempts} attempts)")?;
            }
            (Some(status), _) => write!(f, " (HTTP {status})")?,
            (None, attempts) if attempts > 1 => write!(f, " ({attempts} attempts)")?,
            (None, _) => {}
        }
        let (separator, hint_label) = if f.alternate() {
            ("\n  ", "hint: ")
        } else {
            ("; ", "")
        };
        for (label, value) in &inner.evidence {
            write!(f, "{separator}{label}: {value}")?;
        }
        if let Some(hint) = &inner.hint {
            write!(f, "{separator}{hint_label}{hint}")?;
        }
        Ok(())
    }
}

impl fmt::Debug for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Use the readable form, because `unwrap` and a failing `main` print errors with `Debug`.
        write!(f, "{self:#}")
    }
}

impl StdError for Error {
    fn source(&self) -> Option<&(dyn StdError + 'static)> {
        self.0
            .source
            .as_deref()
            .map(|source| source as &(dyn StdError + 'static))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn codes_are_unique_screaming_snake_names_with_a_meaning() {
        let codes: BTreeSet<_> = ErrorKind::ALL.iter().map(|kind| kind.code()).collect();
        assert_eq!(codes.len(), ErrorKind::ALL.len());
        for kind in ErrorKind::ALL {
            assert!(
                kind.code()
                    .bytes()
                    .all(|byte| byte.is_ascii_uppercase() || byte == b'_')
            );
            assert!(kind.meaning().ends_with('.'), "{kind}");
        }
    }

    #[test]
    fn display_reads_as_one_line() {
        let error = Error::new(ErrorKind::StateConflict, "the machine is Deployed")
            .with_operation("machine.deploy")
            .with_status(409)
            .with_attempts(3)
            .with_hint("release it first");
        assert_eq!(
            error.to_string(),
            "STATE_CONFLICT: machine.deploy: the machine is Deployed (HTTP 409, 3 attempts); release it first"
        );
    }

    #[test]
    fn alternate_form_and_debug_put_evidence_and_hint_on_their_own_lines() {
        let error = Error::new(ErrorKind::NotFound, "no such zone")
            .with_status(404)
            .with_evidence("zone", "attic")
            .with_hint("create it");
        let expected = "NOT_FOUND: no such zone (HTTP 404)\n  zone: attic\n  hint: create it";
        assert_eq!(format!("{error:#}"), expected);
        assert_eq!(format!("{error:?}"), expected);
    }

    #[test]
    fn line_breaks_in_untrusted_text_are_escaped() {
        let error = Error::decode("a\nb").with_hint("c\u{1b}[2K\rd");
        assert_eq!(error.to_string(), r"DECODE: a\nb; c\u{1b}[2K\rd");
        let error = Error::decode("").with_lines(["a\nb", "c"]);
        assert_eq!(error.message(), "a\\nb\nc");
    }

    #[test]
    fn long_body_is_truncated_at_a_char_boundary() {
        let error = Error::decode("x").with_body("é".repeat(MAX_STORED_BODY));
        let body = error.body().unwrap();
        assert!(body.len() <= MAX_STORED_BODY && body.ends_with('é'));
    }

    #[test]
    fn refused_error_reports_its_specific_code() {
        let error = Error::refused("E_FORCE_TOO_EARLY", "force delete is available in 00:01");
        assert_eq!(error.code(), "E_FORCE_TOO_EARLY");
        assert_eq!(error.kind(), ErrorKind::Refused);
    }
}
