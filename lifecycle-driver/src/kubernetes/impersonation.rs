//! As whom the user of a kubeconfig acts: `as`, `as-uid`, `as-groups` and `as-user-extra`, which go with each request as headers.

use http::{HeaderMap, HeaderName, HeaderValue};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use sdk_transport::Error;
use serde_json::Value;

use super::kubeconfig_files::Entry;

/// What a header's name cannot hold, and `%` itself.
const HEADER_NAME_ESCAPES: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'!')
    .remove(b'#')
    .remove(b'$')
    .remove(b'&')
    .remove(b'\'')
    .remove(b'*')
    .remove(b'+')
    .remove(b'-')
    .remove(b'.')
    .remove(b'^')
    .remove(b'_')
    .remove(b'`')
    .remove(b'|')
    .remove(b'~');

/// The headers that the API server reads the impersonated user from; none without `as`.
pub(super) fn impersonation_headers(user: Entry<'_>, user_name: &str) -> Result<HeaderMap, Error> {
    let refused = |field: &str, problem: &str| {
        let file = user.file();
        Error::invalid_input(format!(
            "`{field}` of the user {user_name} in {file} {problem}"
        ))
    };
    let mut headers = HeaderMap::new();
    let mut add = |field: &str, header: &str, value: &Value| {
        let value = value
            .as_str()
            .and_then(|it| HeaderValue::from_bytes(it.as_bytes()).ok());
        let header = HeaderName::try_from(header).ok();
        let (header, value) = header
            .zip(value)
            .ok_or_else(|| refused(field, "is no text of one line"))?;
        headers.append(header, value);
        Ok::<_, Error>(())
    };
    let given = |field: &str| user.value.get(field).filter(|value| !is_empty(value));
    if let Some(name) = given("as") {
        add("as", "impersonate-user", name)?;
    } else if let Some(field) = ["as-uid", "as-groups", "as-user-extra"]
        .into_iter()
        .find(|it| given(it).is_some())
    {
        return Err(refused(field, "needs `as`").with_hint("name the user to act as"));
    }
    if let Some(uid) = given("as-uid") {
        add("as-uid", "impersonate-uid", uid)?;
    }
    for group in given("as-groups")
        .and_then(Value::as_array)
        .into_iter()
        .flatten()
    {
        add("as-groups", "impersonate-group", group)?;
    }
    for (key, values) in given("as-user-extra")
        .and_then(Value::as_object)
        .into_iter()
        .flatten()
    {
        let header = format!(
            "impersonate-extra-{}",
            utf8_percent_encode(key, HEADER_NAME_ESCAPES)
        );
        for value in values.as_array().into_iter().flatten() {
            add("as-user-extra", &header, value)?;
        }
    }
    Ok(headers)
}

fn is_empty(value: &Value) -> bool {
    match value {
        Value::Null => true,
        Value::String(text) => text.is_empty(),
        Value::Array(items) => items.is_empty(),
        Value::Object(fields) => fields.is_empty(),
        _ => false,
    }
}
