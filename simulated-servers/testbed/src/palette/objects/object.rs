//! Generic handlers for objects that Palette only stores and returns.
//!
//! The API specification defines the requests and responses, and a [`Kind`] defines the paths.

use serde_json::{Map, Value, json};

use super::kinds::KINDS;
use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult, Reply};
use crate::palette::state::{State, array_items, format_time, string_field};

/// A kind of stored object.
pub(crate) struct Kind {
    /// The kind's name in error messages.
    pub(crate) kind_name: &'static str,
    /// The paths for creating, listing and searching objects.
    pub(crate) lists: &'static [&'static str],
    /// The paths of a single object. Longer paths are its subresources.
    pub(crate) items: &'static [&'static str],
    /// The path parameter that identifies an object.
    pub(crate) key: &'static str,
    /// The path parameter that identifies the parent object, if any.
    pub(crate) parent: Option<&'static str>,
    /// Whether its objects always belong to the tenant, regardless of the request's scope.
    pub(crate) is_tenant_scoped: bool,
    /// Whether duplicate names are allowed.
    pub(crate) allows_duplicate_names: bool,
    /// Whether at most one object can exist.
    pub(crate) is_singleton: bool,
    /// Whether the client chooses the UID.
    pub(crate) has_client_uid: bool,
    /// Fields of `spec` that are never returned.
    pub(crate) secrets: &'static [&'static str],
    /// Validates an object and fills in derived fields.
    pub(crate) check: fn(&mut State, &Call, &mut Object) -> Result<(), ApiError>,
    /// Builds the object's `status` field.
    pub(crate) status: fn(&State, &Object) -> Value,
    /// Returns the names of the resources that use an object and prevent its deletion.
    pub(crate) users: fn(&State, &Object) -> Vec<String>,
}

/// A stored object.
#[derive(Clone, Debug)]
pub(crate) struct Object {
    pub(crate) kind_name: &'static str,
    /// The subtype from the path of the create request, such as `helm`.
    pub(crate) subtype: &'static str,
    pub(crate) uid: String,
    pub(crate) parent: String,
    /// The UID of the owning project, or `None` for tenant scope.
    pub(crate) project: Option<String>,
    pub(crate) metadata: Map<String, Value>,
    pub(crate) spec: Value,
    pub(crate) status: Value,
    pub(crate) created_ms: i64,
    pub(crate) modified_ms: i64,
    /// Whether it is part of the simulator's initial state.
    pub(crate) is_builtin: bool,
}

/// The placeholder for secrets in responses.
pub(crate) const SECRET_MASK: &str = "********";

impl Kind {
    /// Defines a kind that exists in both project and tenant scope.
    pub(crate) const fn new(
        kind_name: &'static str,
        lists: &'static [&'static str],
        items: &'static [&'static str],
    ) -> Self {
        Self {
            kind_name,
            lists,
            items,
            key: "uid",
            parent: None,
            is_tenant_scoped: false,
            allows_duplicate_names: false,
            is_singleton: false,
            has_client_uid: false,
            secrets: &[],
            check: |_, _, _| Ok(()),
            status: |_, object| object.status.clone(),
            users: |_, _| Vec::new(),
        }
    }

    /// Returns the subresource part of a path, or `None` if the path belongs to another kind.
    fn subresource_path<'t>(&self, template: &'t str) -> Option<&'t str> {
        let mut rest = self.items.iter().filter_map(|item| {
            let rest = template.strip_prefix(item)?;
            (rest.is_empty() || rest.starts_with('/')).then_some(rest)
        });
        rest.next()
    }
}

impl Object {
    /// Creates an object for the simulator's initial state.
    pub(crate) fn builtin(kind_name: &'static str, uid: String, name: &str, spec: Value) -> Self {
        let metadata = Map::from_iter([("name".to_owned(), name.into())]);
        Self {
            kind_name,
            subtype: "",
            uid,
            parent: String::new(),
            project: None,
            metadata,
            spec,
            status: json!({}),
            created_ms: 0,
            modified_ms: 0,
            is_builtin: true,
        }
    }

    pub(crate) fn name(&self) -> &str {
        self.metadata
            .get("name")
            .and_then(Value::as_str)
            .unwrap_or_default()
    }

    pub(crate) fn scope(&self) -> &'static str {
        match (&self.project, self.spec["scope"] == "system") {
            (Some(_), _) => "project",
            (None, true) => "system",
            (None, false) => "tenant",
        }
    }

    /// Whether objects of this kind can belong to a project.
    pub(crate) fn belongs_to_projects(&self) -> bool {
        let kind = KINDS.iter().find(|kind| kind.kind_name == self.kind_name);
        kind.is_some_and(|kind| !kind.is_tenant_scoped)
    }

    /// Merges a request body into the object.
    fn merge_body(&mut self, body: &Value) {
        if let Some(name) = body["name"].as_str() {
            self.metadata.insert("name".to_owned(), name.into());
        }
        merge_fields(&mut self.metadata, &body["metadata"]);
        merge_objects(&mut self.spec, &body["spec"]);
    }

    /// Returns every field that any response can contain. The response schema selects from them.
    fn to_json(&self, state: &State, kind: &Kind) -> Value {
        let created_ms = self.created_ms.max(state.started_ms);
        let mut metadata = state.resource_metadata_json(
            self.project.as_deref(),
            self.name(),
            &self.uid,
            created_ms,
            self.modified_ms.max(created_ms),
        );
        state.add_labels_and_annotations(&mut metadata, &self.metadata);
        let mut spec = self.spec.clone();
        for secret in kind.secrets {
            if let Some(value) = spec.pointer_mut(secret).filter(|value| *value != "") {
                *value = SECRET_MASK.into();
            }
        }
        let scope = self.scope();
        let mut json = json!({
            "kind": self.subtype, "name": self.name(), "uid": self.uid, "projectUid": self.project, "scope": scope,
            "metadata": metadata, "specSummary": spec, "spec": spec, "status": (kind.status)(state, self),
        });
        // Some responses have the `spec` fields at the top level.
        for (name, value) in spec.as_object().into_iter().flatten() {
            if json[name].is_null() {
                json[name] = value.clone();
            }
        }
        json
    }
}

/// Copies the fields of `from` into the JSON object `into`.
pub(crate) fn merge_objects(into: &mut Value, from: &Value) {
    for (name, value) in from.as_object().into_iter().flatten() {
        into[name] = value.clone();
    }
}

/// Copies the fields of `from` into the map `into`.
pub(crate) fn merge_fields(into: &mut Map<String, Value>, from: &Value) {
    for (name, value) in from.as_object().into_iter().flatten() {
        into.insert(name.clone(), value.clone());
    }
}

/// Merges two lists. An item replaces the existing item with the same `key` field.
pub(crate) fn merge_lists_by_key(into: &mut Value, from: &[Value], key: &str) {
    let mut all = array_items(into).to_vec();
    for fresh in from {
        all.retain(|known| known[key] != fresh[key]);
        all.push(fresh.clone());
    }
    *into = all.into();
}

/// Whether a string matches `{eq, ne, contains, beginsWith, ignoreCase}`.
pub(crate) fn text_matches(condition: &Value, found: &str) -> bool {
    let fold = |text: &str| match condition["ignoreCase"].as_bool() {
        Some(true) => text.to_lowercase(),
        _ => text.to_owned(),
    };
    let found = fold(found);
    let holds = |operator: &str, compare: fn(&str, &str) -> bool| {
        condition[operator]
            .as_str()
            .is_none_or(|wanted| compare(&found, &fold(wanted)))
    };
    holds("eq", |found, wanted| found == wanted)
        && holds("ne", |found, wanted| found != wanted)
        && holds("contains", |found, wanted| found.contains(wanted))
        && holds("beginsWith", |found, wanted| found.starts_with(wanted))
}

/// Whether an object matches a search filter. A filter on a field that the object lacks matches everything.
fn matches_filter(object: &Value, filter: &Value) -> bool {
    let mut conditions = filter.as_object().into_iter().flatten();
    conditions.all(|(name, condition)| {
        let found = if name.ends_with("ame") {
            &object["metadata"]["name"]
        } else {
            &object["spec"][name.as_str()]
        };
        found
            .as_str()
            .is_none_or(|found| text_matches(condition, found))
    })
}

/// Handles an operation on stored objects. Returns `None` for other operations.
pub(crate) fn try_handle_object_request(state: &mut State, call: &Call) -> Option<HandlerResult> {
    let template = call.operation.template.as_str();
    let creates = call.operation.method == "POST" && call.operation.documents_status(201);
    match KINDS.iter().find(|kind| kind.lists.contains(&template)) {
        Some(kind) if creates => return Some(create(state, kind, call)),
        Some(kind) if !kind.is_singleton => return Some(list(state, kind, call)),
        _ => {}
    }
    let (kind, part) = KINDS
        .iter()
        .find_map(|kind| Some((kind, kind.subresource_path(template)?)))?;
    Some(handle_item(state, kind, part, call))
}

/// Whether [`try_handle_object_request`] handles this path template.
pub(crate) fn is_object_path(template: &str) -> bool {
    KINDS
        .iter()
        .any(|kind| kind.lists.contains(&template) || kind.subresource_path(template).is_some())
}

fn subtype_from_path(kind: &Kind, template: &str) -> &'static str {
    let words = ["helm", "pack", "basic", "ecr", "minio", "s3", "oci"];
    let of_kind =
        |word: &&&str| kind.lists.len() > 1 && template.split('/').any(|part| part == **word);
    words.iter().find(of_kind).copied().unwrap_or_default()
}

impl State {
    pub(crate) fn objects_of_kind<'s>(
        &'s self,
        kind_name: &'static str,
    ) -> impl Iterator<Item = &'s Object> + use<'s> {
        self.objects
            .iter()
            .filter(move |object| object.kind_name == kind_name)
    }
}

fn list(state: &State, kind: &Kind, call: &Call) -> HandlerResult {
    let fits = |object: &Value| {
        let name = call.query_param("name").filter(|name| !name.is_empty());
        matches_filter(object, &call.body["filter"])
            && name.is_none_or(|name| object["metadata"]["name"] == name)
    };
    let found = visible_objects(state, kind, call).into_iter().filter(fits);
    call.list_reply(state, found.collect())
}

/// Returns the API representation of a kind's objects in the request's scope.
pub(crate) fn visible_objects_of_kind(state: &State, kind_name: &str, call: &Call) -> Vec<Value> {
    let kind = KINDS.iter().find(|kind| kind.kind_name == kind_name);
    kind.map_or_else(Vec::new, |kind| visible_objects(state, kind, call))
}

fn visible_objects(state: &State, kind: &Kind, call: &Call) -> Vec<Value> {
    let template = call.operation.template.as_str();
    let subtype = subtype_from_path(kind, template);
    let parent = kind.parent.map_or("", |parent| call.path_param(parent));
    state
        .objects_of_kind(kind.kind_name)
        .filter(|object| object.parent == parent)
        .filter(|object| {
            kind.is_tenant_scoped || state.is_in_scope(call, object.project.as_deref(), true)
        })
        .filter(|object| {
            let is_oci = ["basic", "ecr"].contains(&object.subtype);
            subtype.is_empty() || object.subtype == subtype || subtype == "oci" && is_oci
        })
        .map(|object| object.to_json(state, kind))
        .collect()
}

fn create(state: &mut State, kind: &Kind, call: &Call) -> HandlerResult {
    let uid = match string_field(&call.body["metadata"], "uid") {
        uid if kind.has_client_uid && !uid.is_empty() => uid.to_owned(),
        _ => state.uids.next(),
    };
    let mut object = Object {
        subtype: subtype_from_path(kind, &call.operation.template),
        parent: kind
            .parent
            .map_or("", |parent| call.path_param(parent))
            .to_owned(),
        project: if kind.is_tenant_scoped {
            None
        } else {
            call.project.clone()
        },
        created_ms: state.now_ms,
        modified_ms: state.now_ms,
        is_builtin: false,
        ..Object::builtin(kind.kind_name, uid.clone(), "", json!({}))
    };
    object.merge_body(&call.body);
    if kind.is_singleton && state.objects_of_kind(kind.kind_name).next().is_some() {
        let message = format!("A {} already exists", kind.kind_name);
        return Err(ApiError::new(409, "SinkAlreadyExists", message));
    }
    validate_object(state, kind, call, &mut object)?;
    state.objects.push(object);
    Ok(Reply::created(&uid))
}

/// Stores an object that a dedicated handler has created.
pub(crate) fn store_new_object(
    state: &mut State,
    kind_name: &'static str,
    call: &Call,
    spec: Value,
) -> Result<String, ApiError> {
    let mut object = Object {
        created_ms: state.now_ms,
        modified_ms: state.now_ms,
        is_builtin: false,
        ..Object::builtin(kind_name, state.uids.next(), "", spec)
    };
    object.merge_body(&json!({"metadata": call.body["metadata"]}));
    if let Some(kind) = KINDS.iter().find(|kind| kind.kind_name == kind_name) {
        validate_object(state, kind, call, &mut object)?;
    }
    let uid = object.uid.clone();
    state.objects.push(object);
    Ok(uid)
}

fn validate_object(
    state: &mut State,
    kind: &Kind,
    call: &Call,
    object: &mut Object,
) -> Result<(), ApiError> {
    if object.name().is_empty() && !kind.allows_duplicate_names {
        return Err(ApiError::invalid("metadata.name: is required"));
    }
    let is_taken = |other: &Object| {
        other.uid != object.uid
            && other.name() == object.name()
            && (&other.parent, &other.project) == (&object.parent, &object.project)
    };
    if !kind.allows_duplicate_names && state.objects_of_kind(kind.kind_name).any(is_taken) {
        let message = format!(
            "{} with name '{}' already exists",
            kind.kind_name,
            object.name()
        );
        return Err(ApiError::new(409, "ResourceAlreadyExists", message));
    }
    (kind.check)(state, call, object)
}

fn handle_item(state: &mut State, kind: &Kind, part: &str, call: &Call) -> HandlerResult {
    let uid = call.path_param(kind.key);
    let method = call.operation.method;
    let place = state
        .objects
        .iter()
        .position(|object| {
            // The path for one registry type does not find registries of another type.
            let is_kind = !["/basic", "/ecr"].contains(&part) || part[1..] == *object.subtype;
            object.kind_name == kind.kind_name && (object.uid == uid || uid.is_empty()) && is_kind
        })
        .ok_or_else(|| ApiError::not_found(kind.kind_name, uid))?;

    let mut object = state.objects[place].clone();
    match (method, part) {
        ("GET", _) => return call.shaped_reply(state, &object.to_json(state, kind)),
        ("DELETE", "" | "/basic" | "/ecr") => {
            let users = (kind.users)(state, &object);
            if !users.is_empty() {
                return Err(ApiError::in_use(kind.kind_name, object.name(), &users));
            }
            state.objects.remove(place);
            let path = &call.url;
            state.documents.retain(|key, _| !key.starts_with(path));
            return Ok(Reply::no_content());
        }
        ("DELETE", _) => return Err(ApiError::not_found(kind.kind_name, part)),
        ("PUT", "" | "/basic" | "/ecr") | (_, "/metadata") => object.merge_body(&call.body),
        // Subresources update a field of the object's `spec`, metadata or status.
        (_, "/default") => {
            for other in state
                .objects
                .iter_mut()
                .filter(|other| other.kind_name == kind.kind_name)
            {
                other.spec["isDefault"] = (other.uid == uid).into();
            }
            return Ok(Reply::no_content());
        }
        (_, "/meta") => {
            let metadata = call.body.get("metadata").unwrap_or(&call.body);
            object.metadata = metadata.as_object().cloned().unwrap_or_default();
        }
        (_, _) if call.body["isActive"].is_boolean() => {
            merge_objects(&mut object.status, &call.body);
        }
        _ => merge_objects(&mut object.spec, &call.body),
    }

    validate_object(state, kind, call, &mut object)?;
    object.modified_ms = state.now_ms;
    state.objects[place] = object;
    Ok(Reply::no_content())
}

/// Singleton documents by path template, with their defaults. A subpath addresses one field of a document.
const SINGLETON_DOCUMENTS: [(&str, &str); 26] = [
    (
        "/v1/tenants/{tenantUid}/authTokenSettings",
        r#"{"expiryTimeMinutes": 15}"#,
    ),
    ("/v1/tenants/{tenantUid}/domains", r#"{"domains": []}"#),
    ("/v1/tenants/{tenantUid}/loginBanner", "{}"),
    ("/v1/tenants/{tenantUid}/macros", "{}"),
    (
        "/v1/tenants/{tenantUid}/oidc/config",
        r#"{"issuerTls": {}, "requiredClaims": {}, "userInfo": {"useUserInfo": false}}"#,
    ),
    (
        "/v1/tenants/{tenantUid}/password/policy",
        DEFAULT_PASSWORD_POLICY,
    ),
    (
        "/v1/tenants/{tenantUid}/preferences/clusterGroup",
        r#"{"hideSystemClusterGroups": false}"#,
    ),
    (
        "/v1/tenants/{tenantUid}/preferences/clusterRbacSettings",
        r#"{"automaticClusterRoleBinding": "none"}"#,
    ),
    (
        "/v1/tenants/{tenantUid}/preferences/clusterSettings",
        DEFAULT_REMEDIATION,
    ),
    (
        "/v1/tenants/{tenantUid}/preferences/developerCredit",
        r#"{"cpu": 12, "memoryGiB": 16, "storageGiB": 20, "virtualClustersLimit": 2}"#,
    ),
    (
        "/v1/tenants/{tenantUid}/preferences/fips",
        DEFAULT_FIPS_SETTINGS,
    ),
    (
        "/v1/tenants/{tenantUid}/resourceLimits",
        DEFAULT_RESOURCE_LIMITS,
    ),
    (
        "/v1/tenants/{tenantUid}/saml/config",
        r#"{"attributes": []}"#,
    ),
    (
        "/v1/tenants/{tenantUid}/sso/auth/providers",
        r#"{"ssoLogins": []}"#,
    ),
    ("/v1/projects/{uid}/macros", "{}"),
    (
        "/v1/projects/{uid}/preferences/clusterSettings",
        DEFAULT_REMEDIATION,
    ),
    (
        "/v1/spectroclusters/upgrade/settings",
        r#"{"spectroComponents": "unlock"}"#,
    ),
    ("/v1/system/config/maas/image", "{}"),
    ("/v1/users/{uid}/roles", "{}"),
    ("/v1/users/{uid}/projects", "{}"),
    ("/v1/users/{uid}/resourceRoles", "{}"),
    ("/v1/teams/{uid}/roles", "{}"),
    ("/v1/teams/{uid}/projects", "{}"),
    ("/v1/teams/{uid}/resourceRoles", "{}"),
    ("/v1/workspaces/users/{userUid}/roles", "{}"),
    ("/v1/workspaces/teams/{teamUid}/roles", "{}"),
];
const DEFAULT_REMEDIATION: &str =
    r#"{"nodesAutoRemediationSetting": {"disableNodesAutoRemediation": false, "isEnabled": true}}"#;

/// The values that the vendor's Terraform provider sets when it resets a setting.
const DEFAULT_PASSWORD_POLICY: &str = r#"{
    "expiryDurationInDays": 999, "firstReminderInDays": 5, "isRegex": false, "minLength": 6,
    "minNumOfBlockLetters": 1, "minNumOfDigits": 1, "minNumOfSmallLetters": 1, "minNumOfSpecialCharacters": 1
}"#;
const DEFAULT_FIPS_SETTINGS: &str = r#"{
    "fipsClusterFeatureConfig": {"mode": "nonFipsDisabled"}, "fipsClusterImportConfig": {"mode": "nonFipsDisabled"},
    "fipsPackConfig": {"mode": "nonFipsDisabled"}
}"#;
const DEFAULT_RESOURCE_LIMITS: &str = r#"{"resources": [
    {"kind": "alert", "limit": 100}, {"kind": "apiKey", "limit": 20}, {"kind": "appdeployment", "limit": 100},
    {"kind": "appprofile", "limit": 100}, {"kind": "certificate", "limit": 20},
    {"kind": "cloudaccount", "limit": 200}, {"kind": "clustergroup", "limit": 100},
    {"kind": "clusterprofile", "limit": 200}, {"kind": "edgehost", "limit": 200},
    {"kind": "edgetoken", "limit": 200}, {"kind": "filter", "limit": 100}, {"kind": "location", "limit": 100},
    {"kind": "macro", "limit": 200}, {"kind": "privategateway", "limit": 50}, {"kind": "project", "limit": 50},
    {"kind": "registry", "limit": 50}, {"kind": "role", "limit": 400}, {"kind": "spectrocluster", "limit": 1000},
    {"kind": "sshkey", "limit": 300}, {"kind": "team", "limit": 100}, {"kind": "user", "limit": 300},
    {"kind": "workspace", "limit": 50}
]}"#;

/// Finds the document for a path. Returns its template, its default content and the subpath.
fn find_document_for_path(template: &str) -> Option<(&'static str, &'static str, &str)> {
    SINGLETON_DOCUMENTS.iter().find_map(|(document, first)| {
        let rest = template.strip_prefix(document)?;
        (rest.is_empty() || rest.starts_with('/')).then_some((*document, *first, rest))
    })
}

/// Whether tenant and projects each have a document of their own at the same path.
fn is_per_scope(template: &str) -> bool {
    template == "/v1/spectroclusters/upgrade/settings"
}

/// Whether [`serve_document`] handles this path template.
pub(crate) fn is_document_path(template: &str) -> bool {
    find_document_for_path(template).is_some()
}

/// Handles an operation on a singleton document. Returns `None` for other operations.
pub(crate) fn serve_document(state: &mut State, call: &Call) -> Option<HandlerResult> {
    let (_, first, below) = find_document_for_path(&call.operation.template)?;
    let parts = below.split('/').skip(1).count();
    let mut key = call
        .url
        .rsplitn(parts + 1, '/')
        .last()
        .unwrap_or_default()
        .to_owned();
    // If the path has no scope, the document belongs to the request's project.
    if let Some(project) = &call.project
        && is_per_scope(&call.operation.template)
    {
        key.push_str(&format!("?project={project}"));
    }
    Some(handle_document_request(state, call, &key, first, below))
}

impl State {
    /// Returns the stored document, or parses `first` as its default.
    pub(crate) fn document_or_default(&self, path: &str, first: &str) -> Value {
        let known = self.documents.get(path).cloned();
        known.unwrap_or_else(|| serde_json::from_str(first).unwrap_or_default())
    }
}

fn handle_document_request(
    state: &mut State,
    call: &Call,
    key: &str,
    first: &str,
    below: &str,
) -> HandlerResult {
    let mut document = state.document_or_default(key, first);
    let below = below.trim_start_matches('/');
    let given = call.body.as_object().into_iter().flatten();

    match call.operation.method {
        "GET" => {
            if let Some(secret) = document
                .get_mut("clientSecret")
                .filter(|secret| **secret != "")
            {
                *secret = SECRET_MASK.into();
            }
            return call.shaped_reply(state, &document);
        }
        // Change a single role binding in the list.
        "POST" | "PATCH" | "DELETE" if key.ends_with("/resourceRoles") => {
            let uid = match call.path_param("resourceRoleUid") {
                "" => state.uids.next(),
                uid => uid.to_owned(),
            };
            let known = array_items(&document["resourceRoles"]);
            if !below.is_empty() && !known.iter().any(|role| role["uid"] == uid.as_str()) {
                return Err(ApiError::not_found("resourceRole", &uid));
            }
            let mut all: Vec<Value> = known.to_vec();
            all.retain(|role| role["uid"] != uid.as_str());
            if call.operation.method != "DELETE" {
                let mut role = call.body.clone();
                role["uid"] = uid.into();
                all.push(role);
            }
            document["resourceRoles"] = all.into();
        }
        "DELETE" => {
            for (name, value) in given {
                let gone: Vec<&str> = array_items(value)
                    .iter()
                    .map(|item| string_field(item, "name"))
                    .collect();
                let mut all = array_items(&document[name]).to_vec();
                all.retain(|known| !gone.contains(&string_field(known, "name")));
                document[name] = all.into();
            }
        }
        "PUT" if below.is_empty() => document = call.body.clone(),
        // `POST` replaces the document, except that macros are merged.
        "POST" if !key.ends_with("/macros") => document = call.body.clone(),
        "PUT" => document[below] = call.body.clone(),
        _ => {
            for (name, value) in given {
                match value {
                    Value::Array(fresh) if name == "resources" => {
                        merge_lists_by_key(&mut document[name], fresh, "kind");
                    }
                    Value::Array(fresh) => merge_lists_by_key(&mut document[name], fresh, "name"),
                    value => document[name] = value.clone(),
                }
            }
        }
    }

    state.documents.insert(key.to_owned(), document);
    Ok(Reply::no_content())
}

/// Returns the state of a long-running task, as the Palette console names it.
pub(crate) fn task_state_name(started_ms: i64, duration_ms: i64, now_ms: i64) -> &'static str {
    match now_ms - started_ms {
        passed if passed >= duration_ms => "Completed",
        passed if passed >= 5_000 => "InProgress",
        _ => "Initiated",
    }
}

/// Whether Palette syncs a registry's contents. It skips private Helm registries, and OCI registries without
/// `isSyncSupported`.
pub(crate) fn supports_sync(registry: &Object) -> bool {
    match registry.subtype {
        "basic" | "ecr" => registry.spec["isSyncSupported"] == true,
        "helm" => registry.spec["isPrivate"] != true,
        _ => true,
    }
}

/// `v1RegistrySyncStatus` of a registry.
pub(crate) fn sync_status(state: &State, registry: &Object) -> Value {
    let since_ms = registry.modified_ms;
    let is_supported = supports_sync(registry);
    let is_done = task_state_name(since_ms, 60_000, state.now_ms) == "Completed";
    let (status, message) = if is_done {
        ("Success", "the registry is synchronised")
    } else {
        ("InProgress", "the registry is being synchronised")
    };
    let mut json = json!({
        "isSyncSupported": is_supported, "status": status, "message": message, "lastRunTime": format_time(since_ms),
    });
    if is_done {
        json["lastSyncedTime"] = format_time(since_ms + 60_000).into();
    }
    json
}
