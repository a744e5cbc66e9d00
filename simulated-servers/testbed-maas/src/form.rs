//! Parses the form fields and files in a request body, as Django does.

use base64::Engine;
use bytes::Bytes;
use futures_util::FutureExt;
use serde_json::Value;

use super::call::{all_values, last_value};
use super::reply::Reply;

/// The form fields and uploaded files of a request body.
#[derive(Clone, Debug, Default)]
pub struct Form {
    /// The names and values of the non-file fields, in request order.
    pub fields: Vec<(String, String)>,
    /// The field name and content of each uploaded file. A body that is not a form appears as one file with an empty
    /// name.
    pub files: Vec<(String, Bytes)>,
    /// The encoding of the request body.
    pub(crate) kind: FormKind,
}

/// The encoding of the request body.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum FormKind {
    /// The request has no content type.
    #[default]
    None,
    /// A URL-encoded or multipart form.
    Form,
    /// A JSON body. Create and update requests read it, but `op=` operations ignore it.
    Json,
    /// A content type that is not read as fields.
    Other,
}

impl Form {
    pub(crate) fn parse(content_type: Option<&str>, body: &Bytes) -> Result<Self, Reply> {
        let Some(content_type) = content_type else {
            return Ok(Self::default());
        };
        let essence = content_type
            .split(';')
            .next()
            .unwrap_or_default()
            .trim()
            .to_ascii_lowercase();
        match essence.as_str() {
            "application/x-www-form-urlencoded" => Ok(Self {
                fields: url::form_urlencoded::parse(body).into_owned().collect(),
                files: Vec::new(),
                kind: FormKind::Form,
            }),
            "multipart/form-data" => Self::multipart(content_type, body.clone())
                .ok_or_else(|| Reply::plain_text(400, "Bad Request")),
            "application/json" => Self::parse_json(body),
            _ => Ok(Self {
                files: vec![(String::new(), body.clone())],
                kind: FormKind::Other,
                ..Self::default()
            }),
        }
    }

    fn parse_json(body: &[u8]) -> Result<Self, Reply> {
        let Ok(Value::Object(object)) = serde_json::from_slice(body) else {
            return Err(Reply::plain_text(400, "Bad Request"));
        };
        let text = |value: Value| match value {
            Value::String(text) => text,
            other => other.to_string(),
        };
        let fields = object
            .into_iter()
            .flat_map(|(name, value)| match value {
                Value::Array(values) => values
                    .into_iter()
                    .map(|value| (name.clone(), text(value)))
                    .collect(),
                value => vec![(name, text(value))],
            })
            .collect();
        Ok(Self {
            fields,
            files: Vec::new(),
            kind: FormKind::Json,
        })
    }

    /// Parses a `multipart/form-data` body. Returns `None` if the body is not such a form.
    #[must_use]
    pub fn multipart(content_type: &str, body: Bytes) -> Option<Self> {
        let boundary = multer::parse_boundary(content_type).ok()?;
        // An empty form has an empty body, or only boundaries.
        let boundaries = String::from_utf8_lossy(&body).replace(&boundary, "");
        if boundaries.trim_matches(['-', '\r', '\n', ' ']).is_empty() {
            return Some(Self {
                kind: FormKind::Form,
                ..Self::default()
            });
        }

        let read = async move {
            let stream = futures_util::stream::iter([Ok::<_, std::convert::Infallible>(body)]);
            let mut parts = multer::Multipart::new(stream, boundary);
            let mut form = Self {
                kind: FormKind::Form,
                ..Self::default()
            };
            while let Some(part) = parts.next_field().await? {
                let name = part.name().unwrap_or_default().to_owned();
                let is_file = part.file_name().is_some();
                let is_base64 = is_base64(part.headers());
                let mut content = part.bytes().await?;
                if is_base64 {
                    content = decode_base64(&content);
                }
                if is_file {
                    form.files.push((name, content));
                } else {
                    let text = String::from_utf8_lossy(&content).into_owned();
                    form.fields.push((name, text));
                }
            }
            Ok::<_, multer::Error>(form)
        };

        // The whole body is in memory, so reading it never waits.
        read.now_or_never()?.ok()
    }

    /// Rejects an unsupported content type with an empty error object, as MAAS's forms do.
    pub(crate) fn check_content_type(&self) -> Result<(), Reply> {
        if self.kind == FormKind::Other {
            return Err(Reply::form_errors(&serde_json::json!({})));
        }
        Ok(())
    }

    /// The last value of a field, which overrides earlier values.
    pub(crate) fn get(&self, name: &str) -> Option<&str> {
        last_value(&self.fields, name)
    }

    /// Returns the last value of a required field, or 400 if it is missing.
    pub(crate) fn required_value(&self, name: &str) -> Result<&str, Reply> {
        self.get(name)
            .ok_or_else(|| Reply::error(400, &format!("No provided {name}!")))
    }

    /// All values of a field.
    pub(crate) fn get_all(&self, name: &str) -> Vec<&str> {
        all_values(&self.fields, name)
    }
}

/// Whether a multipart field is base64-encoded. Some clients encode every field, and Django decodes them.
fn is_base64(headers: &http::HeaderMap) -> bool {
    headers
        .get("content-transfer-encoding")
        .is_some_and(|encoding| encoding.as_bytes().eq_ignore_ascii_case(b"base64"))
}

/// Decodes line-wrapped base64. Invalid base64 is returned unchanged.
fn decode_base64(content: &Bytes) -> Bytes {
    let joined: Vec<u8> = content
        .iter()
        .copied()
        .filter(|byte| !byte.is_ascii_whitespace())
        .collect();
    base64::engine::general_purpose::STANDARD
        .decode(joined)
        .map_or_else(|_| content.clone(), Bytes::from)
}
