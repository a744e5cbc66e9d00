//! Generic list, read, create, update and delete handlers for MAAS objects.

pub(crate) mod address;
pub(crate) mod boot_resource;
pub(crate) mod boot_source;
pub(crate) mod commissioning_script;
pub(crate) mod credential;
pub(crate) mod dhcp_snippet;
pub(crate) mod discovery;
pub(crate) mod dns;
pub(crate) mod domain;
pub(crate) mod fabric;
pub(crate) mod field;
pub(crate) mod given_name;
pub(crate) mod history;
pub(crate) mod ip_range;
pub(crate) mod kind;
pub(crate) mod kinds;
pub(crate) mod legacy_network;
pub(crate) mod license_key;
pub(crate) mod metadata;
pub(crate) mod notification;
pub(crate) mod package_repository;
pub(crate) mod placement;
pub(crate) mod ranges;
pub(crate) mod reserved_ip;
pub(crate) mod script;
pub(crate) mod setting;
pub(crate) mod space;
pub(crate) mod store;
pub(crate) mod subnet;
pub(crate) mod tag;
pub(crate) mod user;
pub(crate) mod user_file;
pub(crate) mod virtual_machine;
pub(crate) mod vlan;
pub(crate) mod vm_host;

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::{Map, Value, json};

use self::kind::{Action, Handler, Kind, Permission, RenderContext};
use self::kinds::KINDS;
use super::call::{Call, all_values, last_value};
use super::reply::{HandlerResult, Reply};
use super::route::not_simulated;
use super::state::State;

/// The characters to percent-encode in a path.
const PATH_ENCODE_SET: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'.')
    .remove(b'_')
    .remove(b'~')
    .remove(b'/')
    .remove(b'!')
    .remove(b'$')
    .remove(b'&')
    .remove(b'\'')
    .remove(b'(')
    .remove(b')')
    .remove(b'*')
    .remove(b'+')
    .remove(b',')
    .remove(b';')
    .remove(b'=')
    .remove(b':')
    .remove(b'@');

/// An object that is being created or updated, with the submitted fields.
pub(crate) struct ObjectDraft<'c> {
    pub(crate) call: &'c Call,
    /// The submitted fields, including any that the handler added.
    pub(crate) fields: Vec<(String, String)>,
    /// The object before the update. `None` for a new object.
    pub(crate) old: Option<Value>,
    pub(crate) object: Value,
    /// Validation errors, keyed by field name.
    errors: Map<String, Value>,
    /// An error that MAAS detects only when it saves the object.
    deferred_error: Option<Reply>,
}

impl ObjectDraft<'_> {
    /// Returns the submitted value of a field.
    pub(crate) fn submitted_value(&self, field: &str) -> Option<&str> {
        last_value(&self.fields, field)
    }

    /// Overrides the submitted value of a field.
    pub(crate) fn set_submitted(&mut self, field: &str, text: &str) {
        self.fields.retain(|(name, _)| name != field);
        self.fields.push((field.to_owned(), text.to_owned()));
    }

    pub(crate) fn is_new(&self) -> bool {
        self.old.is_none()
    }

    pub(crate) fn is_invalid(&self, field: &str) -> bool {
        self.errors.contains_key(field)
    }

    pub(crate) fn reject(&mut self, field: &str, message: &str) {
        let messages = self
            .errors
            .entry(field.to_owned())
            .or_insert_with(|| json!([]));
        if let Some(messages) = messages.as_array_mut() {
            messages.push(message.into());
        }
    }

    /// Rejects the whole object. MAAS checks a new child object only on save, which gives a model error instead of a
    /// form error.
    pub(crate) fn reject_on_save(&mut self, message: &str) {
        if self.is_new() {
            self.deferred_error = Some(Reply::model_error(message));
        } else {
            self.reject("__all__", message);
        }
    }

    /// Sets an error that is returned only if all other validation passes.
    pub(crate) fn reject_after_validation(&mut self, refusal: Reply) {
        self.deferred_error = Some(refusal);
    }

    pub(crate) fn text_field(&self, field: &str) -> &str {
        self.object[field].as_str().unwrap_or_default()
    }

    /// Whether `object` is not the object being edited.
    pub(crate) fn is_other_object(&self, object: &Value) -> bool {
        self.old
            .as_ref()
            .is_none_or(|old| old["resource_uri"] != object["resource_uri"])
    }

    fn read_fields(&mut self, state: &State, kind: &Kind) {
        for field in kind.fields {
            let submitted_value = all_values(&self.fields, field.name);
            let value = match (submitted_value.as_slice(), &self.old) {
                ([], Some(_)) => continue,
                ([], None) if field.required => field.parse_submitted(state, &[]),
                ([], None) => Ok(None),
                (texts, _) => field.parse_submitted(state, texts),
            };
            match value {
                Ok(Some(value)) => self.object[field.name] = value,
                Ok(None) if self.is_new() => self.object[field.name] = field.default_value(),
                Ok(None) => {}
                Err(messages) => messages
                    .iter()
                    .for_each(|message| self.reject(field.name, message)),
            }
        }
    }

    fn check_unique(&mut self, state: &State, kind: &Kind) {
        for field in kind.fields {
            let name = match field.unique {
                Some(name) if !self.is_invalid(field.name) => name,
                _ => continue,
            };
            let value = &self.object[field.name];
            let taken = |other: &Value| other[field.name] == *value && self.is_other_object(other);
            let is_set = !value.is_null() && *value != "";
            if is_set && state.objects_of(kind).iter().any(taken) {
                let message = format!("{} with this {name} already exists.", kind.title);
                self.reject(field.name, &message);
            }
        }
    }
}

/// Handles a request for generic objects.
pub(crate) fn dispatch(
    state: &mut State,
    call: &Call,
    path: &str,
    method: &str,
    op: Option<&str>,
) -> HandlerResult {
    // `pods/` is the legacy name of `vm-hosts/`.
    let path = &path.replace("pods/", "vm-hosts/");
    let of_kind = |kind: &&&Kind| kind.list == path || kind.items.contains(&path.as_str());
    let Some(kind) = KINDS.iter().find(of_kind) else {
        return Err(not_simulated(path, method, op));
    };

    let of_one = kind.list != path;
    let operation = kind.operations.iter().find(|operation| {
        operation.method == method
            && operation.name == op
            && matches!(operation.run, Handler::All(_)) != of_one
    });
    if let Some(operation) = operation {
        return match operation.run {
            Handler::All(run) | Handler::Named(run) => {
                authorize_before_lookup(call, operation.guard)?;
                run(state, call)
            }
            Handler::One(run) => {
                let at = find_authorized(state, kind, call, operation.guard)?;
                run(state, call, at)
            }
        };
    }

    match (method, op) {
        ("GET", None) if of_one => read(state, kind, call),
        ("GET", None) => list(state, kind, call),
        ("POST", None) => create(state, kind, call),
        ("PUT", None) => update(state, kind, call),
        ("DELETE", None) => delete(state, kind, call),
        _ => Err(not_simulated(path, method, op)),
    }
}

/// Checks the permissions that apply before the object lookup.
fn authorize_before_lookup(call: &Call, guard: Permission) -> Result<(), Reply> {
    let admin = call.user.as_ref().is_some_and(|user| user.admin);
    match guard {
        Permission::Admin if !admin => Err(Reply::admin_only()),
        Permission::AdminNoMessage if !admin => Err(Reply::forbidden()),
        Permission::Restricted if !admin => {
            Err(Reply::error(403, "User is not allowed access to this API."))
        }
        _ => Ok(()),
    }
}

/// Checks permissions, and returns the index of the object in the path.
fn find_authorized(
    state: &State,
    kind: &Kind,
    call: &Call,
    needed: Permission,
) -> Result<usize, Reply> {
    authorize_before_lookup(call, needed)?;
    let at = state.resolve_path(kind, &call.arguments)?;
    if needed == Permission::AdminAfterLookup {
        authorize_before_lookup(call, Permission::AdminNoMessage)?;
    }
    Ok(at)
}

fn permission_to_read(kind: &Kind) -> Permission {
    match kind.change {
        Permission::Restricted => Permission::Restricted,
        _ => Permission::AnyUser,
    }
}

/// Renders an object without its internal fields.
pub(crate) fn render_object(
    state: &State,
    kind: &Kind,
    object: &Value,
    render_context: RenderContext,
) -> Value {
    let mut object = object.clone();
    (kind.render)(state, &mut object, render_context);
    remove_internal_fields(&mut object);
    object
}

/// Renders an object for embedding in another object.
pub(crate) fn render_embedded(state: &State, kind: &Kind, object: &Value) -> Value {
    render_object(state, kind, object, RenderContext::Embedded)
}

fn remove_internal_fields(value: &mut Value) {
    match value {
        Value::Object(fields) => {
            fields.retain(|name, _| !name.starts_with("__") || name == "__incomplete__");
            fields.retain(|name, _| name.starts_with("__") || !name.starts_with('_'));
            fields.values_mut().for_each(remove_internal_fields);
        }
        Value::Array(values) => values.iter_mut().for_each(remove_internal_fields),
        _ => {}
    }
}

/// All objects of a kind that the caller may see, in MAAS's order.
pub(crate) fn visible_objects<'s>(
    state: &'s State,
    kind: &Kind,
    call: &Call,
) -> Result<Vec<&'s Value>, Reply> {
    let user = call.user()?;
    let mut objects: Vec<&Value> = state
        .objects_of(kind)
        .iter()
        .filter(|object| (kind.permits)(state, user, object, Action::List).is_ok())
        .collect();
    if let (Some((parent, field)), Some(id)) = (kind.within, call.arguments.first()) {
        let parent =
            &state.objects_of(parent)[state.resolve_path(parent, std::slice::from_ref(id))?];
        objects.retain(|object| object[field] == parent["id"]);
    }
    if let Some(order) = kind.order {
        objects.sort_by_key(|object| object[order].as_str());
    }
    Ok(objects)
}

fn list(state: &State, kind: &Kind, call: &Call) -> HandlerResult {
    authorize_before_lookup(call, permission_to_read(kind))?;
    Ok(list_response(
        state,
        kind,
        &visible_objects(state, kind, call)?,
    ))
}

/// Responds with a list of objects.
pub(crate) fn list_response(state: &State, kind: &Kind, objects: &[&Value]) -> Reply {
    let objects: Vec<Value> = objects
        .iter()
        .map(|object| render_object(state, kind, object, RenderContext::InList))
        .collect();
    Reply::json(&objects)
}

fn read(state: &State, kind: &Kind, call: &Call) -> HandlerResult {
    let at = find_authorized(state, kind, call, permission_to_read(kind))?;
    let object = &state.objects_of(kind)[at];
    (kind.permits)(state, call.user()?, object, Action::Read)?;
    Ok(object_response(state, kind, at, RenderContext::Detail))
}

/// Responds with the object at this index.
pub(crate) fn object_response(
    state: &State,
    kind: &Kind,
    at: usize,
    render_context: RenderContext,
) -> Reply {
    Reply::json(&render_object(
        state,
        kind,
        &state.objects_of(kind)[at],
        render_context,
    ))
}

fn create(state: &mut State, kind: &Kind, call: &Call) -> HandlerResult {
    let at = create_from_fields(state, kind, call, call.form.fields.clone())?;
    let object = render_object(
        state,
        kind,
        &state.objects_of(kind)[at],
        RenderContext::Saved,
    );
    Ok(Reply::json_with_status(kind.created, &object))
}

/// Creates an object from the given fields, and returns its index.
pub(crate) fn create_from_fields(
    state: &mut State,
    kind: &Kind,
    call: &Call,
    fields: Vec<(String, String)>,
) -> Result<usize, Reply> {
    authorize_before_lookup(call, kind.create)?;
    let mut object: Value = serde_json::from_str(kind.fixed).unwrap_or_else(|_| json!({}));
    if let (Some((parent, field)), Some(id)) = (kind.within, call.arguments.first()) {
        let parent =
            &state.objects_of(parent)[state.resolve_path(parent, std::slice::from_ref(id))?];
        object[field] = parent["id"].clone();
    }
    if kind.create == Permission::AdminAfterLookup {
        authorize_before_lookup(call, Permission::AdminNoMessage)?;
    }

    call.form.check_content_type()?;
    let mut draft = ObjectDraft {
        call,
        fields,
        old: None,
        object,
        errors: Map::new(),
        deferred_error: None,
    };
    validate_draft(state, kind, &mut draft)?;

    let mut object = draft.object;
    if kind.numbered {
        object["id"] = state.allocate_id(kind.store).into();
    }
    object["resource_uri"] = kind.uri(&object).into();
    state.objects_of_mut(kind).push(object.clone());
    (kind.saved)(state, None, &object);
    Ok(state.objects_of(kind).len() - 1)
}

/// Parses and validates a draft, and reports all errors together.
fn validate_draft(state: &State, kind: &Kind, draft: &mut ObjectDraft) -> Result<(), Reply> {
    (kind.prepare)(state, draft)?;
    draft.read_fields(state, kind);
    (kind.check)(state, draft);
    draft.check_unique(state, kind);
    if !draft.errors.is_empty() {
        let errors = std::mem::take(&mut draft.errors);
        return Err(Reply::form_errors(&Value::Object(errors)));
    }
    draft.deferred_error.take().map_or(Ok(()), Err)
}

fn update(state: &mut State, kind: &Kind, call: &Call) -> HandlerResult {
    let at = find_authorized(state, kind, call, kind.change)?;
    update_from_fields(state, kind, call, at, call.form.fields.clone())
}

/// Updates the object at this index from the given fields.
pub(crate) fn update_from_fields(
    state: &mut State,
    kind: &Kind,
    call: &Call,
    at: usize,
    fields: Vec<(String, String)>,
) -> HandlerResult {
    let old = state.objects_of(kind)[at].clone();
    (kind.permits)(state, call.user()?, &old, Action::Update)?;
    call.form.check_content_type()?;
    let mut draft = ObjectDraft {
        call,
        fields,
        object: old.clone(),
        old: Some(old),
        errors: Map::new(),
        deferred_error: None,
    };
    validate_draft(state, kind, &mut draft)?;
    state.replace_object(kind, at, draft.object);
    Ok(object_response(state, kind, at, RenderContext::Saved))
}

fn delete(state: &mut State, kind: &Kind, call: &Call) -> HandlerResult {
    let at = match find_authorized(state, kind, call, kind.change) {
        Err(refusal) if kind.idempotent_delete && refusal.0.status() == 404 => {
            return Ok(Reply::deleted());
        }
        found => found?,
    };
    let object = state.objects_of(kind)[at].clone();
    (kind.permits)(state, call.user()?, &object, Action::Delete)?;
    state.delete(kind, &object)?;
    Ok(Reply::deleted())
}

/// Replaces the placeholders in a path with an object's fields.
pub(crate) fn expand_path(path: &str, object: &Value) -> String {
    let mut uri = "/MAAS/api/2.0/".to_owned();
    let mut rest = path;
    while let Some((before, inner)) = rest.split_once('{') {
        let (name, after) = inner.split_once('}').unwrap_or((inner, ""));
        let text = match &object[name] {
            Value::String(text) => utf8_percent_encode(text, PATH_ENCODE_SET).to_string(),
            other => other.to_string(),
        };
        uri = uri + before + &text;
        rest = after;
    }
    uri + rest
}
