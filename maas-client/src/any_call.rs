//! A raw API request as plain data, for the language bindings and for configuration.

use sdk_transport::{Error, Suggestion, message};
use serde::Deserialize;

use crate::{Body, Fields, UserData};

/// The query and body for [`Client::call`](crate::Client::call), deserialized from JSON.
///
/// Example: `{"query": {"op": "…"}, "form": {"name": "gpu", "tag": ["a", "b"]}}`.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct AnyCall {
    /// The query parameters to send with the request.
    pub query: Option<Fields>,
    /// The form fields to send as the request body. Almost all MAAS operations take a form.
    pub form: Option<Fields>,
    /// A raw request body, as text or bytes. Cannot be combined with `form`.
    pub body: Option<UserData>,
    /// The content type of `body`. Default: `application/octet-stream`.
    pub content_type: Option<String>,
}

impl AnyCall {
    /// Splits the request into its query parameters and its body.
    ///
    /// # Errors
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput) if both `form` and `body` are set.
    pub fn into_parts(self) -> Result<(Fields, Option<Body>), Error> {
        let body = match (self.form, self.body, self.content_type) {
            (None, None, None) => None,
            (Some(form), None, None) => Some(Body::Form(form)),
            (None, Some(body), content_type) => Some(Body::Raw {
                content_type: content_type.unwrap_or_else(|| "application/octet-stream".to_owned()),
                bytes: body.expose().to_vec().into(),
            }),
            (Some(_), _, _) => {
                return Err(Error::invalid_input(message![
                    "`form` cannot be combined with `body` or ",
                    Suggestion::argument("content_type")
                ]));
            }
            (None, None, Some(_)) => {
                return Err(Error::invalid_input(message![
                    Suggestion::argument("content_type"),
                    " requires `body`"
                ]));
            }
        };
        Ok((self.query.unwrap_or_default(), body))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse_call_parts(json: &str) -> Result<(Fields, Option<Body>), Error> {
        serde_json::from_str::<AnyCall>(json).unwrap().into_parts()
    }

    #[test]
    fn raw_call_accepts_either_form_or_body() {
        assert_eq!(parse_call_parts("{}").unwrap(), (Fields::new(), None));
        assert_eq!(
            parse_call_parts(r#"{"query": {"op": "x"}, "form": {"a": [1, "b"]}}"#).unwrap(),
            (
                Fields::new().with("op", "x"),
                Some(Body::Form(Fields::new().with("a", "1").with("a", "b")))
            )
        );

        let raw = |content_type: &str| Body::Raw {
            content_type: content_type.to_owned(),
            bytes: "x".into(),
        };
        assert_eq!(
            parse_call_parts(r#"{"body": "x"}"#).unwrap().1,
            Some(raw("application/octet-stream"))
        );
        assert_eq!(
            parse_call_parts(r#"{"body": {"base64": "eA=="}, "content_type": "text/plain"}"#)
                .unwrap()
                .1,
            Some(raw("text/plain"))
        );

        for wrong in [
            r#"{"form": {}, "body": "x"}"#,
            r#"{"form": {}, "content_type": "text/plain"}"#,
            r#"{"content_type": "text/plain"}"#,
        ] {
            assert!(parse_call_parts(wrong).is_err(), "{wrong}");
        }
    }
}
