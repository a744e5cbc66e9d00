//! Raw requests to endpoints that have no typed method.

use base64::{Engine, engine::general_purpose::STANDARD};
use maas_client::{AnyCall, Method};
use sdk_transport::{Error, ResponseLog};
use serde::{Deserialize, de::DeserializeOwned};
use serde_json::{Map, Value, json};

use crate::call::{JsonResult, parse_json, to_json_result};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Call {
    method: String,
    path: String,
    content: Option<Value>,
}

fn parse_raw_request<T: DeserializeOwned + Default>(
    arguments: Map<String, Value>,
) -> Result<(Method, String, T), Error> {
    let Call {
        method,
        path,
        content,
    } = parse_json(&Value::Object(arguments).to_string())?;
    let method = Method::from_bytes(method.to_uppercase().as_bytes())
        .map_err(|_| Error::invalid_input("`method` must be an HTTP method, such as GET"))?;
    let content = content.map(|content| parse_json(&content.to_string()));
    Ok((method, path, content.transpose()?.unwrap_or_default()))
}

/// Sends a raw MAAS request, and returns the response's status, headers and body.
pub(crate) async fn send_maas_request(
    client: &maas_client::Client,
    arguments: Map<String, Value>,
    log: &ResponseLog,
) -> JsonResult {
    let (method, path, content) = parse_raw_request::<AnyCall>(arguments)?;
    let (query, body) = content.into_parts()?;
    let response = client.call(method, &path, &query, body).await?;
    let head = log.last();
    to_json_result(&json!({
        "status": response.status().as_u16(),
        "headers": head.as_ref().map(|head| &head.headers),
        "attempts": head.as_ref().map_or(1, |head| head.attempts),
        // A JSON string cannot hold bytes that are not UTF-8.
        "body": STANDARD.encode(response.body()),
    }))
}

#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
struct Content {
    query: maas_client::Fields,
    body: Option<Value>,
}

/// Sends a raw Palette request, and returns the JSON response.
pub(crate) async fn send_palette_request(
    client: &palette_client::Client,
    arguments: Map<String, Value>,
) -> JsonResult {
    let (method, path, Content { query, body }) = parse_raw_request(arguments)?;
    let query: Vec<_> = query
        .pairs()
        .iter()
        .map(|(name, value)| (name.as_str(), value.as_str()))
        .collect();
    to_json_result(&client.call(method, &path, &query, body).await?)
}
