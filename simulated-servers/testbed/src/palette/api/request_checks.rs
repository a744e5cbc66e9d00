//! Checks that run before every handler: path, rate limit, authentication, permissions, scope and schema.

use bytes::Bytes;
use http::request::Parts;
use http::{HeaderMap, Response, header};
use serde_json::Value;

use super::call::Call;
use super::reply::{ApiError, Reply};
use super::route;
use super::value_checks;
use crate::maas::Form;
use crate::maas::Region;
use crate::palette::rules::GatewayReads;
use crate::palette::specification::spec;
use crate::palette::specification::spec::{Operation, RouteMatch, Spec};
use crate::palette::state::State;
use crate::palette::trouble::InjectedTrouble;

/// Handles one request. Returns the response, and whether the state may have changed.
pub(crate) fn handle_request(
    state: &mut State,
    region: &Region,
    parts: &Parts,
    body: &Bytes,
) -> (Response<Bytes>, bool) {
    let reference = state.references.next();
    let served = validate_request(state, parts, body).and_then(|call| {
        let reply = route::dispatch(state, region, &call)?;
        Ok((call, reply))
    });
    let (call, mut reply) = match served {
        Ok(served) => served,
        Err(api_error) => return (api_error.into_response(&format!("ref-{reference}")), false),
    };

    let named = ["uid", "configUid"].map(|name| call.path_param(name));
    let named = named.into_iter().find(|uid| !uid.is_empty());
    let resource = reply.created_uid().or(named).unwrap_or_default().to_owned();
    if call.operation.method != "GET" {
        state.add_audit_record(&call, &reference, &resource);
    }

    let injected = parts.extensions.get::<InjectedTrouble>();
    if let Some(InjectedTrouble { trouble, seconds }) = injected {
        state.inject_trouble(&resource, *trouble, *seconds);
    }
    if state.rules.null_lists {
        reply.replace_empty_lists_with_null();
    }

    let audit_uid = call
        .operation
        .has_audit_uid(reply.status)
        .then_some(reference.as_str());
    let has_changed = route::may_change_state(call.operation) || injected.is_some();
    (reply.into_response(audit_uid), has_changed)
}

const REMOVED_IN_4_10: [&str; 3] = [
    "v1AuthRefresh",
    "v1SpectroClustersUidKubeConfig",
    "v1UsersSummaryGet",
];

fn validate_request(state: &mut State, parts: &Parts, body: &Bytes) -> Result<Call, ApiError> {
    let method = parts.method.as_str();
    let path = parts.uri.path();
    let published = Spec::published();
    let found = published.route(method, path);
    let mut others = spec::unsimulated_operations();
    if !matches!(found, RouteMatch::Found(..))
        && let Some((_, template)) = others.find(|(known, template)| {
            *known == method && spec::match_path_template(template, path).is_some()
        })
    {
        return Err(route::not_simulated_error(method, template));
    }
    let (operation, values) = match found {
        RouteMatch::Found(operation, _)
            if state.rules.lacks_older_routes && REMOVED_IN_4_10.contains(&&*operation.id) =>
        {
            return Err(ApiError::router_error(
                404,
                format!("path {path} was not found"),
            ));
        }
        RouteMatch::Found(operation, values) => (operation, values),
        RouteMatch::OtherMethods(methods) => {
            let message = format!(
                "method {method} is not allowed, but [{}] are",
                methods.join(",")
            );
            return Err(ApiError::router_error(405, message));
        }
        RouteMatch::Unknown => {
            return Err(ApiError::router_error(
                404,
                format!("path {path} was not found"),
            ));
        }
    };

    if !state
        .limits
        .try_take_token(path, tokio::time::Instant::now())
    {
        return Err(ApiError::new(
            429,
            "TooManyRequests",
            "Too many requests, retry after a few moments",
        ));
    }

    let is_open = ["/v1/health/", "/v1/auth/"]
        .iter()
        .any(|open| path.starts_with(open));
    let user = if is_open {
        String::new()
    } else {
        state.authenticate_user(&parts.headers)?
    };

    let query: Vec<(String, String)> =
        url::form_urlencoded::parse(parts.uri.query().unwrap_or_default().as_bytes())
            .into_owned()
            .collect();
    let accepted = header_str(&parts.headers, "Accept").unwrap_or("*/*");
    let mut call = Call {
        operation,
        url: path.to_owned(),
        project: validate_project_header(state, operation, &parts.headers)?,
        user,
        path: values,
        query,
        accepts_files: accepted.contains("octet-stream") || accepted.contains("*/*"),
        body: Value::Null,
    };

    if !is_open {
        state.check_permission(&call)?;
    }
    check_scope(state, &call)?;

    call.body = parse_body(operation, parts, body)?;
    check_projects_exist(state, &call)?;
    if let Some(wrong) = operation
        .check_path(&call.path)
        .or_else(|| operation.check_query(&call.query))
    {
        return Err(ApiError::schema_violation(&wrong));
    }

    let wrong = published.check_body(operation, Some(&call.body).filter(|body| !body.is_null()));
    let ignores = state.rules.drops_unknown_fields;
    let mut wrong = wrong.iter();
    if let Some(wrong) = wrong.find(|wrong| !(ignores && wrong.is_unknown_field())) {
        return Err(ApiError::schema_violation(wrong));
    }
    match value_checks::find_invalid_value("", &call.body) {
        Some(wrong) => Err(ApiError::invalid(wrong)),
        None => Ok(call),
    }
}

fn header_str<'h>(headers: &'h HeaderMap, name: &str) -> Option<&'h str> {
    headers.get(name)?.to_str().ok()
}

/// Parses the body. An empty body becomes `null`, and a form becomes an object of strings.
fn parse_body(operation: &Operation, parts: &Parts, body: &Bytes) -> Result<Value, ApiError> {
    if body.is_empty() {
        return Ok(Value::Null);
    }
    let kind = header_str(&parts.headers, header::CONTENT_TYPE.as_str()).unwrap_or_default();
    if operation.takes_form() && kind.starts_with("multipart/form-data") {
        let form = Form::multipart(kind, body.clone())
            .ok_or_else(|| ApiError::router_error(400, "parsing the form failed"))?;
        let files = form.files.into_iter();
        let files = files.map(|(name, file)| (name, String::from_utf8_lossy(&file).into()));
        let fields = form
            .fields
            .into_iter()
            .map(|(name, value)| (name, value.into()));
        return Ok(Value::Object(fields.chain(files).collect()));
    }
    if !kind.starts_with("application/json") {
        return Err(ApiError::router_error(
            415,
            format!("unsupported media type '{kind}', only [application/json] are allowed"),
        ));
    }
    serde_json::from_slice(body)
        .map_err(|error| ApiError::router_error(400, format!("parsing body failed: {error}")))
}

/// Validates and returns the `ProjectUid` header, if present.
fn validate_project_header(
    state: &State,
    operation: &Operation,
    headers: &HeaderMap,
) -> Result<Option<String>, ApiError> {
    let Some(uid) = header_str(headers, "ProjectUid").filter(|uid| !uid.is_empty()) else {
        return Ok(None);
    };
    if !state
        .objects_of_kind("project")
        .any(|project| project.uid == uid)
    {
        let message = format!("Project with uid '{uid}' was not found in the tenant");
        return Err(ApiError::new(404, "ProjectNotFoundInTenant", message));
    }
    if operation.template.starts_with("/v1/filters") {
        let message = "This is a resource of the tenant: send no ProjectUid";
        return Err(ApiError::new(403, "ProjectUidIsNotEmpty", message));
    }
    Ok(Some(uid.to_owned()))
}

/// Rejects a request whose path or body refers to a project that does not exist.
fn check_projects_exist(state: &State, call: &Call) -> Result<(), ApiError> {
    let in_path = call
        .url
        .starts_with("/v1/projects/")
        .then(|| call.path_param("uid"));
    let roles = crate::palette::state::array_items(&call.body["projects"]).iter();
    let targets = roles
        .chain([&call.body["metadata"]["target"]])
        .map(|target| &target["projectUid"]);
    let in_body = targets.chain(crate::palette::state::array_items(
        &call.body["projectUids"],
    ));
    let mut uids = in_body.filter_map(Value::as_str).chain(in_path);
    let exists = |uid: &str| {
        state
            .objects_of_kind("project")
            .any(|project| project.uid == uid)
    };
    match uids.find(|uid| !uid.is_empty() && !exists(uid)) {
        Some(uid) => Err(ApiError::not_found("project", uid)),
        None => Ok(()),
    }
}

/// Rejects access to a project's resources from other scopes, and changes to tenant resources from a project.
fn check_scope(state: &State, call: &Call) -> Result<(), ApiError> {
    // Clients call these endpoints without a project, even for project resources.
    let is_anywhere = ["/v1/events/", "/v1/notifications/", "/v1/projects/"]
        .iter()
        .any(|path| call.url.starts_with(path));
    if is_anywhere {
        return Ok(());
    }

    let permission = crate::palette::access::user::required_permission(call, state.rules);
    let reads_gateways = permission == "privateGateway.get";
    if reads_gateways {
        check_gateway_read_scope(state.rules.gateway_reads, call)?;
    }

    // Cloning a profile leaves the original unchanged.
    let is_read = call.operation.method == "GET"
        || reads_gateways
        || call
            .operation
            .template
            .starts_with("/v1/clusterprofiles/{uid}/clone");
    for uid in call.path.values() {
        match (state.owning_project(uid), call.project.as_deref()) {
            (Some(Some(owner)), Some(requested)) if owner != requested => {
                let kind_name = permission.split('.').next().unwrap_or_default();
                return Err(ApiError::not_found(kind_name, uid));
            }
            (Some(Some(_)), None) => {
                let message = format!(
                    "Operation '{permission}' is forbidden for this user in the tenant scope"
                );
                return Err(ApiError::new(
                    state.rules.scope,
                    "OperationForbidden",
                    message,
                ));
            }
            (Some(None), Some(_)) if !is_read => {
                let message =
                    format!("'{uid}' belongs to the tenant and cannot be changed from a project");
                return Err(ApiError::forbidden_by_rule("ResourceAccessDenied", message));
            }
            _ => {}
        }
    }
    Ok(())
}

fn check_gateway_read_scope(rule: GatewayReads, call: &Call) -> Result<(), ApiError> {
    // The installer reads this profile as a tenant administrator.
    if call.url.ends_with("/clusterprofile") {
        return Ok(());
    }
    match (rule, &call.project) {
        (GatewayReads::Project, None) | (GatewayReads::Tenant, Some(_)) => {
            let message = "Operation 'privateGateway.get' is forbidden in this scope";
            Err(ApiError::new(403, "OperationForbidden", message))
        }
        _ => Ok(()),
    }
}

impl Reply {
    /// Returns the UID of the created resource.
    fn created_uid(&self) -> Option<&str> {
        self.json_body()?["uid"].as_str()
    }

    /// Replaces empty lists with `null`, as some Go servers do.
    fn replace_empty_lists_with_null(&mut self) {
        fn nullify_empty_lists(value: &mut Value) {
            match value {
                Value::Array(items) if items.is_empty() => *value = Value::Null,
                Value::Array(items) => items.iter_mut().for_each(nullify_empty_lists),
                Value::Object(fields) => fields.values_mut().for_each(nullify_empty_lists),
                _ => {}
            }
        }
        if let Some(body) = self.json_body_mut() {
            nullify_empty_lists(body);
        }
    }
}
