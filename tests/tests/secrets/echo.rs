//! A mock transport that echoes each request in many response formats.

use std::{
    collections::VecDeque,
    sync::Mutex,
    sync::atomic::{AtomicUsize, Ordering},
};

use base64::{Engine, engine::general_purpose::STANDARD};
use bytes::Bytes;
use http::{HeaderValue, Response};
use sdk_transport::{BodyStream, Transport, TransportError, TransportErrorKind};
use serde_json::{Value, json};

/// A kind of response or transport failure.
#[derive(Clone, Debug)]
pub(crate) enum ResponseShape {
    /// An HTTP response with this status and body format.
    Http(u16, BodyFormat),
    /// The connection fails.
    Fails(TransportErrorKind),
    /// A 200 response whose body stream fails partway.
    BrokenBody,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum BodyFormat {
    Text,
    /// Text after this many padding bytes, so that it crosses a truncation limit.
    PaddedText(usize),
    JsonText,
    /// A MAAS form error (`{"field": ["…"]}`) with Python's escaping. The request is also echoed as a field name.
    MaasForm,
    /// A Palette error with Go's JSON escaping.
    PaletteError,
    /// Fields of wrong types within a list and an object.
    WrongTypes,
    TruncatedJson,
    Html,
    Base64(usize),
    Empty,
    /// A fixed body that does not echo the request.
    Fixed(&'static str),
}

/// Returns the given responses in order, and repeats the last one.
pub(crate) struct EchoTransport {
    shapes: Mutex<VecDeque<ResponseShape>>,
    /// Number of echoed requests that contained the marker.
    pub(crate) marked: AtomicUsize,
}

impl EchoTransport {
    pub(crate) fn new(shapes: impl Into<VecDeque<ResponseShape>>) -> Self {
        Self {
            shapes: Mutex::new(shapes.into()),
            marked: AtomicUsize::new(0),
        }
    }

    fn next_shape(&self) -> ResponseShape {
        let mut shapes = self.shapes.lock().unwrap();
        match shapes.len() {
            1 => shapes[0].clone(),
            _ => shapes.pop_front().unwrap(),
        }
    }
}

#[derive(Debug)]
struct ErrorCause(String);

impl std::fmt::Display for ErrorCause {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "cause: {}", self.0)
    }
}

impl std::error::Error for ErrorCause {}

#[async_trait::async_trait]
impl Transport for EchoTransport {
    async fn send(
        &self,
        request: http::Request<Bytes>,
    ) -> Result<Response<BodyStream>, TransportError> {
        // Auxiliary version and event requests do not consume a response from the sequence.
        let is_auxiliary = request.uri().path().ends_with("/version/")
            || request
                .uri()
                .query()
                .is_some_and(|query| query.contains("level=DEBUG"));
        if is_auxiliary && self.shapes.lock().unwrap().len() > 1 {
            let mut refused = Response::new(Box::pin(futures_util::stream::empty()) as BodyStream);
            *refused.status_mut() = http::StatusCode::FORBIDDEN;
            return Ok(refused);
        }
        let (told, values) = dump_request(&request);
        if told.contains(super::SECRET_MARKER) {
            self.marked.fetch_add(1, Ordering::Relaxed);
        }
        let broken =
            |kind| TransportError::new(kind, told.clone()).with_source(ErrorCause(told.clone()));
        let (status, pieces) = match self.next_shape() {
            ResponseShape::Fails(kind) => return Err(broken(kind)),
            ResponseShape::BrokenBody => (
                200,
                vec![
                    Ok(Bytes::from(format!("[\"{told}"))),
                    Err(broken(TransportErrorKind::Broken)),
                ],
            ),
            ResponseShape::Http(status, body) => (
                status,
                vec![Ok(Bytes::from(render_body(body, &told, &values)))],
            ),
        };
        let body: BodyStream = Box::pin(futures_util::stream::iter(pieces));
        let mut response = Response::new(body);
        *response.status_mut() = http::StatusCode::from_u16(status).unwrap();
        // Escape line breaks, which are invalid in headers.
        let line = json!(told).to_string();
        for name in [
            "location",
            "audituid",
            "x-echo",
            "set-cookie",
            "www-authenticate",
        ] {
            let value = HeaderValue::from_bytes(line.as_bytes()).unwrap();
            response.headers_mut().insert(name, value);
        }
        Ok(response)
    }
}

/// Returns the whole request as text, both raw and decoded, and separately only its decoded values.
fn dump_request(request: &http::Request<Bytes>) -> (String, String) {
    let mut told = format!("{} {}", request.method(), request.uri());
    let mut values = String::new();
    for (name, value) in request.headers() {
        let value = String::from_utf8_lossy(value.as_bytes());
        told.push_str(&format!("\n{name}: {value}"));
        values.push_str(&format!("{value}\n"));
    }
    let body = String::from_utf8_lossy(request.body());
    told.push_str(&format!("\n{body}\n"));
    let mut fields: Vec<(String, String)> = Vec::new();
    let mut unpack = |text: &str| {
        fields.extend(url::form_urlencoded::parse(text.as_bytes()).into_owned());
    };
    unpack(request.uri().query().unwrap_or_default());
    match serde_json::from_str(&body) {
        Ok(value) => collect_strings(&value, &mut values),
        Err(_) => unpack(&body),
    }
    for (_, value) in fields {
        match serde_json::from_str(&value) {
            Ok(json) => collect_strings(&json, &mut values),
            Err(_) => values.push_str(&format!("{value}\n")),
        }
        if let Ok(bytes) = STANDARD.decode(&value) {
            values.push_str(&String::from_utf8_lossy(&bytes));
        }
    }
    told.push_str(&values);
    (told, values)
}

fn collect_strings(value: &Value, told: &mut String) {
    match value {
        Value::String(text) => told.push_str(&format!("{text}\n")),
        Value::Array(items) => items.iter().for_each(|item| collect_strings(item, told)),
        Value::Object(fields) => fields
            .values()
            .for_each(|field| collect_strings(field, told)),
        _ => {}
    }
}

fn escape_unicode(json: &str, escape: impl Fn(char) -> bool) -> String {
    let mut text = String::with_capacity(json.len());
    for c in json.chars() {
        if escape(c) {
            text += &format!("\\u{:04x}", u32::from(c));
        } else {
            text.push(c);
        }
    }
    text
}

fn render_body(body: BodyFormat, told: &str, values: &str) -> String {
    match body {
        BodyFormat::Text => told.to_owned(),
        BodyFormat::PaddedText(before) => format!("{}{told}", "x".repeat(before)),
        BodyFormat::JsonText => json!(told).to_string(),
        BodyFormat::MaasForm => {
            let form = json!({"field": [told, {"inner": told}], told: [told], "__all__": told});
            escape_unicode(&form.to_string(), |c| !c.is_ascii())
        }
        BodyFormat::PaletteError => {
            let error =
                json!({"code": told, "message": told, "ref": told, "details": {"told": told}});
            escape_unicode(&error.to_string(), |c| "<>&".contains(c))
        }
        BodyFormat::WrongTypes => {
            json!([told, {"items": told, "id": told, "system_id": [told], "status": told,
            "metadata": told, "spec": told, "interface_set": told, told: told}])
            .to_string()
        }
        BodyFormat::TruncatedJson => format!("{{\"a\": {}, \"b\": \"", json!(told)),
        BodyFormat::Html => {
            let escaped = told
                .replace('&', "&amp;")
                .replace('<', "&lt;")
                .replace('>', "&gt;")
                .replace('"', "&quot;")
                .replace('\'', "&#x27;");
            format!("<html><head><title>{escaped}</title></head><body>{escaped}</body></html>")
        }
        BodyFormat::Base64(before) => {
            let json = json!({"x".repeat(before + 1): values}).to_string();
            format!(
                "{}\n{}",
                STANDARD.encode(format!("{}{values}", "-".repeat(before))),
                STANDARD.encode(json)
            )
        }
        BodyFormat::Empty => String::new(),
        BodyFormat::Fixed(text) => text.to_owned(),
    }
}

/// Returns all failure responses to test.
pub(crate) fn failure_shapes() -> Vec<ResponseShape> {
    let bodies = [
        BodyFormat::Text,
        BodyFormat::PaddedText(90),
        BodyFormat::PaddedText(480),
        BodyFormat::JsonText,
        BodyFormat::MaasForm,
        BodyFormat::PaletteError,
        BodyFormat::Html,
        BodyFormat::Base64(0),
        BodyFormat::Base64(1),
        BodyFormat::Base64(2),
        BodyFormat::Empty,
    ];
    // Cross the size limit for stored response bodies.
    let mut shapes = vec![ResponseShape::Http(
        400,
        BodyFormat::PaddedText(64 * 1024 - 30),
    )];
    for body in bodies {
        shapes.extend([302, 400, 500].map(|status| ResponseShape::Http(status, body)));
    }
    for status in [
        300, 301, 303, 307, 308, 401, 403, 404, 405, 408, 409, 410, 413, 414, 415, 422, 429, 501,
        502, 503, 504, 599,
    ] {
        shapes.extend(
            [
                BodyFormat::Text,
                BodyFormat::MaasForm,
                BodyFormat::PaletteError,
            ]
            .map(|body| ResponseShape::Http(status, body)),
        );
    }
    for body in [
        BodyFormat::Text,
        BodyFormat::JsonText,
        BodyFormat::WrongTypes,
        BodyFormat::TruncatedJson,
        BodyFormat::Html,
    ] {
        shapes.push(ResponseShape::Http(200, body));
    }
    shapes.extend(
        [
            TransportErrorKind::Connect,
            TransportErrorKind::Tls,
            TransportErrorKind::Broken,
            TransportErrorKind::Refused,
        ]
        .map(ResponseShape::Fails),
    );
    shapes.push(ResponseShape::BrokenBody);
    shapes
}
