//! Routes requests to handlers, following MAAS's rules for paths, trailing slashes, operations, methods and
//! authentication.

use std::sync::LazyLock;

use bytes::Bytes;
use http::header;
use jiff::Timestamp;
use serde::Deserialize;

use super::call::{Call, last_value};
use super::form::{Form, FormKind};
use super::object::credential;
use super::reply::{HandlerResult, Reply};
use super::state::State;
use super::{event, groups, node_api, oauth, object, script_result, version};

const API_BASE_PATH: &str = "/MAAS/api/2.0/";
/// The request size limits of the nginx reverse proxy.
const MAX_REQUEST_LINE_BYTES: usize = 8 * 1024;
const BODY_LIMIT: usize = 10 * 1024 * 1024;

/// An endpoint from MAAS's API description.
#[derive(Clone, Debug, Deserialize)]
pub(crate) struct Endpoint {
    pub(crate) resource: String,
    pub(crate) handler: String,
    pub(crate) login: bool,
    pub(crate) path: String,
    pub(crate) params: Vec<String>,
    pub(crate) method: String,
    pub(crate) op: Option<String>,
    pub(crate) restful: bool,
    pub(crate) action: String,
}

/// All endpoints of MAAS 3.7.3.
pub(crate) static ENDPOINTS: LazyLock<Vec<Endpoint>> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../inventory/endpoints.json")).unwrap_or_default()
});

/// The API collections that contain nodes.
const NODE_COLLECTIONS: [&str; 5] = [
    "nodes/",
    "machines/",
    "devices/",
    "rackcontrollers/",
    "regioncontrollers/",
];

/// Alternative paths that the API description omits.
const PATH_ALIASES: [(&str, &str); 3] = [
    (
        "/MAAS/api/2.0/vlans/{vlan_id}/",
        "/MAAS/api/2.0/fabrics/{fabric_id}/vlans/{vid}/",
    ),
    (
        "/MAAS/api/2.0/nodes/{system_id}/blockdevices/{device_id}/partitions/{id}",
        "/MAAS/api/2.0/nodes/{system_id}/blockdevices/{device_id}/partition/{id}",
    ),
    (
        "/MAAS/api/2.0/nodes/{system_id}/volume-groups/{id}/",
        "/MAAS/api/2.0/nodes/{system_id}/volume-group/{id}/",
    ),
];

/// Endpoints that the API description omits.
const UNLISTED_ENDPOINTS: [(&str, &str, Option<&str>); 2] = [
    (
        "PUT",
        "/MAAS/api/2.0/boot-resources/{id}/upload/{file_id}/",
        None,
    ),
    ("GET", "/MAAS/api/2.0/images-sync-progress/", None),
];

/// All routes: described endpoints, aliases and unlisted endpoints.
static ROUTES: LazyLock<Vec<Endpoint>> = LazyLock::new(|| {
    let unlisted = UNLISTED_ENDPOINTS
        .iter()
        .chain(&groups::ENDPOINTS)
        .map(|(method, path, op)| Endpoint {
            resource: String::new(),
            handler: String::new(),
            login: true,
            path: (*path).to_owned(),
            params: Vec::new(),
            method: (*method).to_owned(),
            op: op.map(str::to_owned),
            restful: true,
            action: String::new(),
        });
    let aliases = PATH_ALIASES.iter().flat_map(|(alias, path)| {
        ENDPOINTS
            .iter()
            .filter(|endpoint| endpoint.path == *path)
            .map(|endpoint| Endpoint {
                path: (*alias).to_owned(),
                ..endpoint.clone()
            })
    });
    ENDPOINTS
        .iter()
        .cloned()
        .chain(aliases)
        .chain(unlisted)
        .collect()
});

/// Handles a request under `/MAAS`.
pub(crate) fn handle_request(
    state: &mut State,
    parts: &http::request::Parts,
    body: &Bytes,
) -> Reply {
    let method = parts.method.as_str();
    let target = parts.uri.path();
    let raw_query = parts.uri.query().unwrap_or_default();
    if method.len() + target.len() + raw_query.len() > MAX_REQUEST_LINE_BYTES {
        return Reply::nginx_error(414, "414 Request-URI Too Large");
    }
    if body.len() > BODY_LIMIT {
        return Reply::nginx_error(413, "413 Request Entity Too Large");
    }
    let path = collapse_slashes(target);
    let Some(rest) = path.strip_prefix(API_BASE_PATH) else {
        return if path == "/MAAS/accounts/authenticate/" {
            log_in(state, parts, body).unwrap_or_else(|refusal| refusal)
        } else {
            handle_non_api_path(&path)
        };
    };
    if rest == "describe/" {
        return version::describe_api(&request_origin(&parts.headers));
    }
    handle_api_request(state, parts, body, &path, raw_query).unwrap_or_else(|refusal| refusal)
}

/// The scheme, host and port that the client used, even if the region is behind a proxy.
fn request_origin(headers: &http::HeaderMap) -> String {
    let text = |name: &str| headers.get(name).and_then(|value| value.to_str().ok());
    let scheme = text("x-forwarded-proto").unwrap_or("http");
    let host = text("x-forwarded-host").or_else(|| text("host"));
    format!("{scheme}://{}", host.unwrap_or_default())
}

/// `POST /MAAS/accounts/authenticate/`: exchanges a username and password for an API key.
fn log_in(state: &mut State, parts: &http::request::Parts, body: &Bytes) -> HandlerResult {
    if parts.method != http::Method::POST {
        return Err(Reply::method_not_allowed("POST"));
    }
    let content_type = parts.headers.get(header::CONTENT_TYPE);
    let form = Form::parse(content_type.and_then(|value| value.to_str().ok()), body)?;
    credential::log_in(state, &form)
}

fn handle_non_api_path(path: &str) -> Reply {
    if path == "/MAAS/api/version/" {
        return Reply::non_api_text("text/plain", "2.0");
    }
    if path.starts_with("/MAAS/api/1.0/") {
        return Reply::gone("The 1.0 API is no longer available. Please use API version 2.0.");
    }
    Reply::redirect_to_ui(path)
}

fn handle_api_request(
    state: &mut State,
    parts: &http::request::Parts,
    body: &Bytes,
    path: &str,
    raw_query: &str,
) -> HandlerResult {
    let method = parts.method.as_str();
    let (endpoint_path, path_op) = split_op(path);
    let (template, arguments) =
        find_route(&endpoint_path).ok_or_else(|| Reply::unknown_endpoint(path))?;
    let short = template.strip_prefix(API_BASE_PATH).unwrap_or(template);
    if !state.version.has_path(short) {
        return Err(Reply::unknown_endpoint(path));
    }
    let query: Vec<(String, String)> = url::form_urlencoded::parse(raw_query.as_bytes())
        .into_owned()
        .collect();

    let authorization = parts
        .headers
        .get(header::AUTHORIZATION)
        .and_then(|value| value.to_str().ok());
    let content_type = parts
        .headers
        .get(header::CONTENT_TYPE)
        .and_then(|value| value.to_str().ok());
    let form = match method {
        "POST" | "PUT" => Form::parse(content_type, body),
        _ => Ok(Form::default()),
    };

    let signed = oauth::SignedRequest {
        method,
        url: format!("{}{path}", request_origin(&parts.headers)),
        query: &query,
        form: match &form {
            Ok(form) if method == "POST" && form.kind == FormKind::Form => &form.fields,
            _ => &[],
        },
    };
    let key = oauth::verify_signature(
        authorization,
        &signed,
        &state.keys,
        &mut state.nonces,
        Timestamp::now().as_second(),
    )?
    .map(|key| key.user.clone());
    let user = key.and_then(|name| state.user(&name));
    let user = user.map(|user| state.entitle(user, short, method, &arguments));

    let of_path = || ROUTES.iter().filter(|endpoint| endpoint.path == template);
    let has_anonymous = of_path().any(|endpoint| !endpoint.login);
    let login = of_path().any(|endpoint| endpoint.login) && user.is_some();
    if user.is_none() && !has_anonymous {
        return Err(Reply::login_needed());
    }
    let allowed = |wanted: &str| {
        of_path().any(|endpoint| endpoint.login == login && endpoint.method == wanted)
    };
    if !allowed(method) {
        let methods = ["GET", "POST", "PUT", "DELETE"]
            .into_iter()
            .filter(|method| allowed(method));
        return Err(Reply::method_not_allowed(
            &methods.collect::<Vec<_>>().join(", "),
        ));
    }

    let mut form = form?;
    let op = path_op
        .or_else(|| last_value(&query, "op").map(str::to_owned))
        .or_else(|| {
            let in_form = form.kind == FormKind::Form && method == "POST";
            in_form.then(|| form.get("op").map(str::to_owned)).flatten()
        });
    let op = op.filter(|op| !op.is_empty());
    let known = of_path()
        .any(|endpoint| endpoint.login == login && endpoint.method == method && endpoint.op == op);
    if !known || !state.version.has_operation(op.as_deref()) {
        let op = op.as_deref().unwrap_or("None");
        return Err(Reply::error(
            400,
            &format!("Unrecognised signature: method={method} op={op}"),
        ));
    }

    if op.is_some() && form.kind == FormKind::Json {
        // Operations read only form data, so they ignore a JSON body.
        if op.as_deref() == Some("allocate") {
            return Err(Reply::error(500, "'dict' object has no attribute 'lists'"));
        }
        form.fields.clear();
    }

    let call = Call {
        arguments,
        query,
        form,
        user,
    };
    state.version.reject_removed_features(&call, short)?;
    match dispatch(state, &call, short, method, op.as_deref()) {
        Ok(reply) => apply_format_and_callback(state.version.adapt_response(short, reply), &call),
        Err(reply) => Err(state.explain_denial(short, method, state.version.adapt_error(reply))),
    }
}

/// Applies the `format` and `callback` query parameters, which all endpoints accept.
fn apply_format_and_callback(reply: Reply, call: &Call) -> HandlerResult {
    if let Some(format) = last_value(&call.query, "format").filter(|format| *format != "json") {
        return Err(Reply::plain_text(
            400,
            &format!("Invalid output format specified '{format}'."),
        ));
    }
    Ok(match last_value(&call.query, "callback") {
        Some(callback) if !callback.is_empty() => reply.with_jsonp_callback(callback),
        _ => reply,
    })
}

fn dispatch(
    state: &mut State,
    call: &Call,
    path: &str,
    method: &str,
    op: Option<&str>,
) -> HandlerResult {
    match (path, method, op) {
        ("version/", "GET", None) => version::read(state, call),
        ("events/", "GET", Some("query")) => event::query_events(state, call),
        ("installation-results/" | "commissioning-results/", "GET", None) => {
            script_result::list_legacy_results(state, call)
        }
        ("groups/" | "groups/{id}/", ..) => groups::dispatch(state, call, method, op),
        ("subnets/{id}/", "DELETE", None) => {
            object::subnet::check_unused(state, call)?;
            object::dispatch(state, call, path, method, op)
        }
        _ if NODE_COLLECTIONS
            .iter()
            .any(|family| path.starts_with(family)) =>
        {
            node_api::dispatch(state, call, path, method, op)
        }
        _ => object::dispatch(state, call, path, method, op),
    }
}

/// 501 for a MAAS endpoint that the simulator does not implement.
pub(crate) fn not_simulated(path: &str, method: &str, op: Option<&str>) -> Reply {
    Reply::not_simulated(method, &format!("{API_BASE_PATH}{path}"), op)
}

/// Splits a path such as `machines/op-allocate` into `machines/` and the operation `allocate`.
fn split_op(path: &str) -> (String, Option<String>) {
    if let Some((base, last)) = path.rsplit_once('/')
        && let Some(op) = last.strip_prefix("op-")
    {
        let base = if find_route(base).is_some() {
            base.to_owned()
        } else {
            format!("{base}/")
        };
        return (base, Some(op.to_owned()));
    }
    (path.to_owned(), None)
}

/// Returns the template that matches a path, and the values of its placeholders.
fn find_route(path: &str) -> Option<(&'static str, Vec<String>)> {
    /// Each route has the prefix before its first placeholder, which rules out most routes without parsing the path.
    static TEMPLATES: LazyLock<Vec<(&str, &str)>> = LazyLock::new(|| {
        let mut templates: Vec<&str> = ROUTES.iter().map(|route| &*route.path).collect();
        templates.dedup();
        let beginning = |template: &'static str| template.split('{').next().unwrap_or_default();
        templates
            .into_iter()
            .map(|template| (beginning(template), template))
            .collect()
    });
    let near = TEMPLATES
        .iter()
        .filter(|(beginning, _)| path.starts_with(beginning));
    let fitting =
        near.filter_map(|(_, template)| Some((*template, match_template(template, path)?)));
    // Prefer a template without placeholders, so that `scripts/` does not match a script with an empty name.
    fitting.min_by_key(|(_, arguments)| arguments.len())
}

fn match_template(template: &str, path: &str) -> Option<Vec<String>> {
    // CIDRs and file names contain slashes.
    for greedy in ["/MAAS/api/2.0/subnets/", "/MAAS/api/2.0/files/"] {
        if template
            .strip_prefix(greedy)
            .is_some_and(|rest| rest.starts_with('{'))
        {
            let inner = path.strip_prefix(greedy)?.strip_suffix('/')?;
            return (!inner.is_empty()).then(|| vec![percent_decode(inner)]);
        }
    }
    let wanted: Vec<&str> = template.split('/').collect();
    let given: Vec<&str> = path.split('/').collect();
    if wanted.len() != given.len() {
        return None;
    }
    let mut arguments = Vec::new();
    for (wanted, given) in wanted.into_iter().zip(given) {
        if wanted.starts_with('{') {
            if given.is_empty() {
                return None;
            }
            arguments.push(percent_decode(given));
        } else if wanted != given {
            return None;
        }
    }
    Some(arguments)
}

fn percent_decode(part: &str) -> String {
    percent_encoding::percent_decode_str(part)
        .decode_utf8_lossy()
        .into_owned()
}

fn collapse_slashes(path: &str) -> String {
    let mut collapsed = String::with_capacity(path.len());
    for c in path.chars() {
        if c != '/' || !collapsed.ends_with('/') {
            collapsed.push(c);
        }
    }
    collapsed
}
