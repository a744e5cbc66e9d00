//! Resolves names to keys, such as `node02` to a system ID or `edge-lab` to a UID.
//!
//! A string is first sent as a key. If the server finds nothing, the string is looked up as a name. Two cases are
//! resolved before the request: a string where the server needs a number, and a string that the server would silently
//! ignore, such as a list element.
//!
//! A deletion never acts on a name that has the form of an ID, because the ID of a deleted object may be the name of
//! another. The name is still looked up, so that the call fails instead of reporting that the object does not exist.
//!
//! An object with a [tag](Record::tag), such as a VLAN, can also be identified by that number: `10`, or `fabric-1/10`.

use std::{
    borrow::Cow,
    collections::{BTreeMap, BTreeSet},
    fmt::Write,
    future::Future,
    pin::Pin,
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use serde_json::{Map, Value};

use super::{
    answer::Answer,
    arguments::CallArgs,
    block::{Api, Definition, find_block, invoke},
    reference::objects_to_keys,
    request::{ArgPath, to_parameter_text},
    schema::{Field, Record, RecordOf, Type},
};
use crate::{Error, ErrorKind, Suggestion, input, message};

/// Maximum time to spend listing existing names for an error hint.
const SUGGESTION_TIMEOUT: Duration = Duration::from_secs(5);

/// Paths of the fields that hold an object's name.
const NAME_FIELDS: [&str; 8] = [
    "/hostname",
    "/fqdn",
    "/name",
    "/metadata/name",
    "/username",
    "/cidr",
    "/ip",
    "/spec/email_id",
];

/// Object keys, indexed by object type and name.
type KeysByName = BTreeMap<(String, String), Value>;

/// A handle's cache of resolved names. The handle keeps referring to the same object, even if another object takes the
/// name later.
#[derive(Clone, Debug, Default)]
pub struct NameCache(Option<Arc<Mutex<KeysByName>>>);

impl NameCache {
    /// Creates a disabled cache, for an API without handles.
    pub(super) const fn disabled() -> Self {
        Self(None)
    }

    /// Creates an empty cache for a new handle. The client itself does not cache names.
    #[must_use]
    pub fn of_handle() -> Self {
        Self(Some(Arc::default()))
    }

    fn with_keys<T>(&self, visit: impl FnOnce(&mut KeysByName) -> T) -> Option<T> {
        let keys = self.0.as_ref()?;
        Some(visit(
            &mut keys.lock().unwrap_or_else(PoisonError::into_inner),
        ))
    }

    /// Returns the key that this name first resolved to.
    pub fn key(&self, kind: &str, name: &str) -> Option<Value> {
        self.with_keys(|keys| keys.get(&(kind.to_owned(), name.to_owned())).cloned())?
    }

    /// Caches the key for a name, unless the name is already cached.
    pub fn remember(&self, kind: &str, name: &str, key: Value) {
        self.with_keys(|keys| {
            keys.entry((kind.to_owned(), name.to_owned()))
                .or_insert(key);
        });
    }
}

/// An object that was found by its name.
#[derive(Clone, Debug)]
pub struct Named {
    /// The name that was looked up.
    pub name: String,
    /// The object's key, such as its system ID or UID.
    pub key: Value,
    /// An unambiguous identifier to suggest if several objects have this name.
    pub exact: String,
}

/// The future that [`Api::look_up`] returns.
pub type LookUp<'a> = Pin<Box<dyn Future<Output = Result<Vec<Named>, Error>> + Send + 'a>>;

/// A name that does not match any object.
pub struct Unknown {
    field: &'static Field,
    name: String,
    /// The call's key arguments, which identify the parent to list objects from.
    keys: Map<String, Value>,
}

/// When a name is looked up.
#[derive(Clone, Copy)]
enum LookupPhase<'a> {
    /// Before the request, because the server would reject or ignore the name.
    BeforeRequest,
    /// After the server has responded with this error because it found no such key.
    AfterNotFound(&'a Error),
}

/// Replaces names with keys in the arguments that must be resolved before the request is sent.
///
/// These are the names that the server would not report as unknown, and the names that the handle has cached. Returns
/// the names that match no object; they are sent unchanged.
///
/// # Errors
/// - [`NotFound`](ErrorKind::NotFound) if a name matches no object and the server accepts only a numeric ID.
/// - [`InvalidInput`](ErrorKind::InvalidInput) if a name matches several objects.
/// - Any error from the lookup.
pub async fn resolve<A: Api>(
    client: &A,
    definition: &'static Definition,
    args: &mut CallArgs,
) -> Result<Vec<Unknown>, Error> {
    reject_numeric_names(client, definition, args).await?;
    let unknown =
        replace_names_with_keys(client, definition, args, LookupPhase::BeforeRequest).await?;
    let unsendable = unknown
        .iter()
        .find(|unknown| requires_numeric_key(unknown.field));
    if let Some(unsendable) = unsendable {
        let error = unsendable.not_found_error().with_operation(definition.name);
        return Err(unsendable.add_similar_names_hint(client, error).await);
    }
    Ok(unknown)
}

/// Rejects a number in a field that takes a name. The hint names the object that has this ID.
async fn reject_numeric_names<A: Api>(
    client: &A,
    definition: &'static Definition,
    args: &CallArgs,
) -> Result<(), Error> {
    let mut found = None;
    for field in definition.fields() {
        if let Some(mut value) = args.values().get(field.name).cloned() {
            visit_keys(field, &mut value, &mut |field, value| {
                let takes_name = matches!(field.kind.element_type(), Type::Text);
                if takes_name && value.is_i64() && has_key_format::<A>(field, &value.to_string()) {
                    found = found.take().or_else(|| Some((field, value.clone())));
                }
            });
        }
    }
    let Some((field, number)) = found else {
        return Ok(());
    };
    let Some(record) = field.of.first().map(|record| record()) else {
        return Ok(());
    };
    // If listing fails, the type check still rejects the number, without a hint.
    let objects = list_objects(client, record, args.values(), PagesToRead::All)
        .await
        .unwrap_or_default();
    let same = objects
        .iter()
        .find(|object| object.get("id") == Some(&number));
    let Some(name) = same.and_then(|object| object_names(object).next()) else {
        return Ok(());
    };
    let message = message![
        Suggestion::argument(field.name),
        " must be a name, not a number"
    ];
    Err(Error::invalid_input(message)
        .with_operation(definition.name)
        .with_hint(format!(
            "use \"{name}\", the name of {} {number}",
            record.name
        )))
}

async fn replace_names_with_keys<A: Api>(
    client: &A,
    definition: &'static Definition,
    args: &mut CallArgs,
    phase: LookupPhase<'_>,
) -> Result<Vec<Unknown>, Error> {
    let keys = handle_keys::<A>(definition);
    let mut unknown = Vec::new();
    for field in keys.iter().chain(definition.fields()) {
        let Some(value) = args.values_mut().get_mut(field.name) else {
            continue;
        };
        let mut value = value.take();
        let mut wanted: Vec<(&'static Field, BTreeSet<String>)> = Vec::new();
        visit_keys(field, &mut value, &mut |field, value| {
            let name = name_to_resolve(client, field, value, phase).or_else(|| match phase {
                LookupPhase::BeforeRequest => None,
                LookupPhase::AfterNotFound(_) => {
                    id_to_check_as_name(client, definition, field, value)
                }
            });
            if let Some(name) = name {
                let mut same = wanted.iter_mut();
                match same.find(|(other, _)| std::ptr::eq(*other, field)) {
                    Some((_, names)) => _ = names.insert(name),
                    None => wanted.push((field, BTreeSet::from([name]))),
                }
            }
        });
        for (name_field, names) in wanted {
            let found = match find_keys(client, name_field, &names, args.values()).await {
                Ok(found) => found,
                // A deletion must fail if the lookup fails. Otherwise it could report an existing object as deleted.
                Err(error)
                    if is_deletion(definition)
                        && matches!(phase, LookupPhase::AfterNotFound(_)) =>
                {
                    if error.kind() != ErrorKind::NotFound {
                        return Err(error.with_operation(definition.name));
                    }
                    BTreeMap::new()
                }
                // The server may still accept the string as a key.
                Err(error)
                    if !requires_numeric_key(name_field)
                        && error.kind() != ErrorKind::InvalidInput =>
                {
                    BTreeMap::new()
                }
                Err(error) => return Err(error.with_operation(definition.name)),
            };
            for (name, key) in &found {
                reject_ambiguous_delete::<A>(definition, name_field, name, key)?;
            }
            visit_keys(field, &mut value, &mut |field, value| {
                let key = key_text(value).and_then(|name| found.get(&*name));
                if let (true, Some(key)) = (std::ptr::eq(field, name_field), key) {
                    *value = key.clone();
                }
            });
            let is_deleted_id =
                |name: &str| is_deletion(definition) && looks_like_id::<A>(name_field, name);
            let missing = names
                .into_iter()
                .filter(|name| !found.contains_key(name) && !is_deleted_id(name));
            unknown.extend(missing.map(|name| Unknown {
                field: name_field,
                name,
                keys: key_arguments(keys, args.values()),
            }));
        }
        args.values_mut().insert(field.name.to_owned(), value);
    }
    Ok(unknown)
}

fn is_deletion(definition: &Definition) -> bool {
    let operation = definition.operation.as_ref();
    operation.is_some_and(|operation| operation.method == "DELETE")
}

/// Returns whether the text has the form of an ID that the server generates, such as a number or a UID.
fn looks_like_id<A: Api>(field: &Field, text: &str) -> bool {
    match field.kind.element_type() {
        // Any text is a key if the object is identified by its name, as a tag is.
        Type::Text => has_key_format::<A>(field, text) && !has_key_format::<A>(field, ""),
        _ => text.trim().parse::<i64>().is_ok(),
    }
}

/// Returns the ID in a deletion, if the caller may have meant it as a name.
fn id_to_check_as_name<A: Api>(
    client: &A,
    definition: &Definition,
    field: &Field,
    value: &Value,
) -> Option<String> {
    let text = key_text(value).filter(|_| value.is_string() || client.numbers_may_be_names())?;
    let is_list = matches!(field.kind.required().0, Type::List(_));
    // Skip a key that resembles a name: every call already looks such a key up if the server does not find it.
    let is_checked = is_deletion(definition) && !is_list && !A::reads_like_name(&text);
    (is_checked && looks_like_id::<A>(field, &text)).then(|| text.into_owned())
}

/// Rejects deletion by a name that looks like a key. A repeated deletion could otherwise remove a different object.
fn reject_ambiguous_delete<A: Api>(
    definition: &Definition,
    field: &Field,
    name: &str,
    key: &Value,
) -> Result<(), Error> {
    if !is_deletion(definition)
        || !looks_like_id::<A>(field, name)
        || to_parameter_text(key) == name
    {
        return Ok(());
    }
    let message = format!("no object has the ID \"{name}\", but one has that name");
    Err(Error::invalid_input(message)
        .with_operation(definition.name)
        .with_hint(format!(
            "to delete that object, pass its ID `{}`",
            to_parameter_text(key)
        )))
}

/// A call whose arguments are resolved as names if the server does not find them as keys.
pub struct NameResolver {
    definition: &'static Definition,
    args: Option<CallArgs>,
    /// A copy of the arguments for a second request, if they may contain names.
    retry_args: Option<CallArgs>,
    unknown: Vec<Unknown>,
}

impl NameResolver {
    /// Prepares a call, and resolves the names that must be resolved before it is sent.
    ///
    /// # Errors
    /// The same errors as [`resolve`].
    pub async fn new<A: Api>(
        client: &A,
        definition: &'static Definition,
        mut args: CallArgs,
    ) -> Result<Self, Error> {
        let unknown = resolve(client, definition, &mut args).await?;
        let mut retry_args = None;
        for field in handle_keys::<A>(definition)
            .iter()
            .chain(definition.fields())
        {
            if let Some(mut value) = args.values().get(field.name).cloned() {
                visit_keys(field, &mut value, &mut |field, value| {
                    let may_be_name = value.as_str().is_some_and(|text| {
                        !has_key_format::<A>(field, text) || A::reads_like_name(text)
                    }) || may_be_tag(field, value)
                        || id_to_check_as_name(client, definition, field, value).is_some();
                    if may_be_name && retry_args.is_none() {
                        retry_args = Some(args.clone());
                    }
                });
            }
        }
        Ok(Self {
            definition,
            args: Some(args),
            retry_args,
            unknown,
        })
    }

    /// Takes the arguments for the next request.
    pub fn take(&mut self) -> CallArgs {
        self.args.take().unwrap_or_default()
    }

    /// Resolves names after the server found nothing, and returns whether to send the call again with the keys.
    ///
    /// # Errors
    /// The same errors as [`resolve`], and [`InvalidInput`](ErrorKind::InvalidInput) if a deletion could affect the
    /// wrong object.
    pub async fn is_named<A: Api, T>(
        &mut self,
        client: &A,
        answer: &Result<T, Error>,
    ) -> Result<bool, Error> {
        let Some(mut retry_args) = self.retry_args.take() else {
            return Ok(false);
        };
        let error = match answer {
            Ok(_) => {
                self.cache_accepted_keys(client, &retry_args);
                return Ok(false);
            }
            Err(error) if error.status() == Some(404) || is_invalid_choice(error) => error,
            Err(_) => return Ok(false),
        };
        let before = retry_args.values().clone();
        let unknown = replace_names_with_keys(
            client,
            self.definition,
            &mut retry_args,
            LookupPhase::AfterNotFound(error),
        )
        .await?;
        self.unknown.extend(unknown);
        let is_changed = *retry_args.values() != before;
        self.args = is_changed.then_some(retry_args);
        Ok(is_changed)
    }

    /// Caches the keys that the server accepted, so that the handle refers to the same object even after its deletion.
    fn cache_accepted_keys<A: Api>(&self, client: &A, args: &CallArgs) {
        for field in handle_keys::<A>(self.definition) {
            if let (Some(record), Some(key)) = (field.of.first(), args.text(field.name)) {
                client.remembered().remember(record().name, key, key.into());
            }
        }
    }

    /// Returns the name of a deletion's object, if the name matches no object.
    pub fn unknown_name_to_delete(&self) -> Option<&str> {
        let unknown = self
            .unknown
            .first()
            .filter(|_| is_deletion(self.definition))?;
        Some(&unknown.name)
    }

    /// Returns whether a client with another scope finds the first name that matches no object. Caches nothing.
    pub async fn is_found_by<A: Api>(&self, client: &A) -> bool {
        let Some(Unknown { field, name, keys }) = self.unknown.first() else {
            return false;
        };
        let Some(record) = field.of.first().map(|record| record()) else {
            return false;
        };
        let names = std::slice::from_ref(name);
        let found = match client.look_up(record, names) {
            Some(found) => found.await,
            None => find_in_list(client, field, record, names, keys).await,
        };
        found.is_ok_and(|found| !found.is_empty())
    }

    /// Adds the existing names, most similar first, to an error about a name that matches no object.
    pub async fn explained<A: Api>(&self, client: &A, error: Error) -> Error {
        let fields = error.fields();
        let matches_error = |unknown: &&Unknown| match is_invalid_choice(&error) {
            true => fields.contains_key(unknown.field.wire),
            false => error.kind() == ErrorKind::NotFound,
        };
        match self.unknown.iter().find(matches_error) {
            Some(unknown) => unknown.add_similar_names_hint(client, error).await,
            None => error,
        }
    }
}

/// Returns whether the server rejected a form value because no object has that key.
fn is_invalid_choice(error: &Error) -> bool {
    error.status() == Some(400) && error.message().contains("not one of the available choices")
}

impl Unknown {
    fn not_found_error(&self) -> Error {
        let kind = self
            .field
            .of
            .first()
            .map_or("object", |record| record().name);
        let message = format!("{kind} \"{}\" not found", self.name);
        Error::new(ErrorKind::NotFound, message)
    }

    async fn add_similar_names_hint<A: Api>(&self, client: &A, error: Error) -> Error {
        let mut names = BTreeSet::new();
        let similar = |record: &&RecordOf| client.names_similar(record());
        for record in self.field.of.iter().filter(similar) {
            // Use a timeout, because a large MAAS region takes minutes to list its machines.
            let list_objects = list_objects(client, record(), &self.keys, PagesToRead::All);
            let objects = tokio::time::timeout(SUGGESTION_TIMEOUT, list_objects).await;
            let objects = objects.ok().and_then(Result::ok).unwrap_or_default();
            let first = objects
                .iter()
                .filter_map(|object| object_names(object).next());
            names.extend(first.map(str::to_owned));
        }
        let names = input::sort_by_similarity(&self.name, names.iter().map(String::as_str));
        if names.is_empty() {
            return error;
        }
        error.with_hint(format!("use one of: {}", format_names(&names)))
    }
}

/// Formats the first ten names in quotes, and counts the rest.
fn format_names(names: &[&str]) -> String {
    let mut text = String::new();
    for (index, name) in names.iter().take(10).enumerate() {
        let _ = write!(text, "{}\"{name}\"", if index == 0 { "" } else { ", " });
    }
    if names.len() > 10 {
        let _ = write!(text, " and {} more", names.len() - 10);
    }
    text
}

/// Returns the arguments that are keys of the call.
fn key_arguments(keys: &[Field], args: &Map<String, Value>) -> Map<String, Value> {
    let keys = keys.iter().filter_map(|key| {
        let value = args.get(key.name)?;
        Some((key.name.to_owned(), value.clone()))
    });
    keys.collect()
}

/// Returns the key fields of the handle that the call belongs to, if any.
fn handle_keys<A: Api>(definition: &Definition) -> &'static [Field] {
    let path = definition
        .operation
        .as_ref()
        .map(|operation| operation.path);
    if path.is_some_and(|path| !path.contains('{')) {
        return &[];
    }
    // Constants have no stable address, so definitions are compared by value.
    let is_same = |other: &Definition| {
        other.name == definition.name
            && other.function == definition.function
            && other.arguments.len() == definition.arguments.len()
    };
    let mut blocks = A::BLOCKS.iter();
    let block = blocks.find(|block| block.calls.iter().any(|entry| is_same(&entry.definition)));
    let named = block.and_then(|block| find_block::<A>(block.class));
    named.map_or(&[], |block| block.keys)
}

/// Calls `visit` for each scalar in a key field, at any depth.
fn visit_keys(
    field: &'static Field,
    value: &mut Value,
    visit: &mut dyn FnMut(&'static Field, &mut Value),
) {
    let (kind, value) = (field.kind.required().0, value);
    match value {
        Value::Array(values) => values
            .iter_mut()
            .for_each(|value| visit_keys(field, value, visit)),
        value if !field.of.is_empty() => visit(field, value),
        Value::Object(object) => {
            if let Type::Record(record) = kind.element_type()
                && record().input.is_some()
            {
                for field in record().fields {
                    if let Some(value) = object.get_mut(field.name) {
                        visit_keys(field, value, visit);
                    }
                }
            }
        }
        _ => {}
    }
}

/// Returns whether the server accepts only a number for this field.
fn requires_numeric_key(field: &Field) -> bool {
    match field.kind.element_type() {
        Type::Integer | Type::Count => true,
        Type::Key => field
            .of
            .first()
            .is_some_and(|record| record().tag.is_some()),
        _ => false,
    }
}

/// Returns whether a number that matches no key could be a tag, such as a VLAN's VID.
fn may_be_tag(field: &Field, value: &Value) -> bool {
    let is_tagged = field.of.iter().any(|record| record().tag.is_some());
    is_tagged
        && matches!(field.kind.element_type(), Type::Integer | Type::Count)
        && key_text(value).is_some_and(|text| text.parse::<i64>().is_ok())
}

/// Returns a string or numeric key as text.
fn key_text(value: &Value) -> Option<Cow<'_, str>> {
    match value {
        Value::String(text) => Some(text.into()),
        Value::Number(number) => Some(number.to_string().into()),
        _ => None,
    }
}

/// Returns whether the text has the form of this field's key.
fn has_key_format<A: Api>(field: &Field, text: &str) -> bool {
    match field.kind.element_type() {
        _ if requires_numeric_key(field) => text.trim().parse::<i64>().is_ok(),
        Type::Text => {
            let key = field.of.first().and_then(|record| record().key);
            key.is_none_or(|key| A::is_key(key.rsplit('/').next().unwrap_or(key), text))
        }
        // For other field types, the server accepts a name as the key.
        _ => true,
    }
}

/// Returns the name in a key field, if it must be resolved in this phase.
fn name_to_resolve<A: Api>(
    client: &A,
    field: &Field,
    value: &Value,
    phase: LookupPhase<'_>,
) -> Option<String> {
    if matches!(phase, LookupPhase::AfterNotFound(_)) && may_be_tag(field, value) {
        return key_text(value).map(Cow::into_owned);
    }
    let text = value.as_str().filter(|text| !text.is_empty())?;
    let is_key = has_key_format::<A>(field, text);
    let is_list = matches!(field.kind.required().0, Type::List(_));
    let is_known = || {
        let record = field.of.first()?;
        client.remembered().key(record().name, text)
    };
    let is_wanted = match phase {
        LookupPhase::BeforeRequest => {
            let mut models = field.of.iter().map(|record| record().name);
            let is_unchecked = models.any(|name| A::RESOLVED_BEFORE_REQUEST.contains(&name));
            !is_key
                && (requires_numeric_key(field)
                    || is_unchecked
                    || is_list && A::PASSES_OVER_UNKNOWN)
                || is_known().is_some()
        }
        LookupPhase::AfterNotFound(error) => {
            !is_key || A::reads_like_name(text) && A::is_about_key(error)
        }
    };
    is_wanted.then(|| text.to_owned())
}

/// Resolves names to keys for a field. Names that match no object are omitted.
async fn find_keys<A: Api>(
    client: &A,
    field: &'static Field,
    names: &BTreeSet<String>,
    args: &Map<String, Value>,
) -> Result<BTreeMap<String, Value>, Error> {
    let mut found = BTreeMap::new();
    for record in field.of.iter().map(|record| record()) {
        let mut missing = Vec::new();
        for name in names {
            if found.contains_key(name) {
                continue;
            }
            match client.remembered().key(record.name, name) {
                Some(key) => _ = found.insert(name.clone(), key),
                None => missing.push(name.clone()),
            }
        }
        if missing.is_empty() {
            break;
        }
        let objects = match client.look_up(record, &missing) {
            Some(objects) => objects.await?,
            None => find_in_list(client, field, record, &missing, args).await?,
        };
        for name in missing {
            let matches: Vec<_> = objects
                .iter()
                .filter(|object| object.name == name)
                .collect();
            match *matches {
                [] => {}
                [one] => {
                    client
                        .remembered()
                        .remember(record.name, &name, one.key.clone());
                    found.insert(name, one.key.clone());
                }
                _ => {
                    let exact = matches.iter().map(|object| &*object.exact);
                    return Err(ambiguous(record.name, &name, exact));
                }
            }
        }
    }
    Ok(found)
}

/// Builds the error for a name that matches several objects. The error lists unambiguous alternatives.
pub fn ambiguous<'a>(kind: &str, name: &str, exact: impl Iterator<Item = &'a str>) -> Error {
    let exact: Vec<&str> = exact.collect();
    Error::invalid_input(format!("more than one {kind} is named \"{name}\""))
        .with_hint(format!("use one of: {}", format_names(&exact)))
}

/// Finds objects by name by listing all objects of the type.
async fn find_in_list<A: Api>(
    client: &A,
    field: &'static Field,
    record: &'static Record,
    names: &[String],
    args: &Map<String, Value>,
) -> Result<Vec<Named>, Error> {
    let mut found = Vec::new();
    for object in list_objects(client, record, args, PagesToRead::All).await? {
        let tags = tag_names(record, &object);
        for name in names {
            if object_names(&object).any(|other| other == name) || tags.contains(name) {
                let place = ArgPath::Name(&ArgPath::Root, field.name);
                let key = objects_to_keys(field.of, &field.kind, object.clone(), &place)?;
                found.push(Named {
                    name: name.clone(),
                    exact: tags
                        .first()
                        .cloned()
                        .unwrap_or_else(|| to_parameter_text(&key)),
                    key,
                });
            }
        }
    }
    Ok(found)
}

/// Lists the objects that are valid for this record's key, limited to one request. `args` holds the keys of their
/// parents.
///
/// # Errors
/// Any error from the list call.
pub async fn some_of<A: Api>(
    client: &A,
    record: &'static Record,
    args: &Map<String, Value>,
) -> Result<Vec<Value>, Error> {
    list_objects(client, record, args, PagesToRead::First).await
}

/// Returns the human-readable name of an object.
pub fn name_of(object: &Value) -> Option<&str> {
    object_names(object).next()
}

fn object_names(object: &Value) -> impl Iterator<Item = &str> {
    let names = NAME_FIELDS
        .iter()
        .filter_map(|place| object.pointer(place)?.as_str());
    names.filter(|name| !name.is_empty())
}

/// Returns the other names of a tagged object, the unambiguous name first: `fabric-1/10`, `fabric-1/storage`, `10`.
fn tag_names(record: &Record, object: &Value) -> Vec<String> {
    let Some((parent, tag)) = record.tag else {
        return Vec::new();
    };
    let (parent, tag) = (
        to_parameter_text(&object[parent]),
        to_parameter_text(&object[tag]),
    );
    let names = object_names(object).map(|name| format!("{parent}/{name}"));
    let mut tags: Vec<String> = names.collect();
    tags.insert(0, format!("{parent}/{tag}"));
    tags.push(tag);
    tags
}

/// How many pages of a list to read.
#[derive(Clone, Copy, PartialEq, Eq)]
enum PagesToRead {
    First,
    All,
}

type ListFuture<'a> = Pin<Box<dyn Future<Output = Result<Vec<Value>, Error>> + Send + 'a>>;

/// Lists the objects that are valid for the record's key, or none if no call lists them.
///
/// The future is boxed because the list call resolves names too, which makes it recursive.
fn list_objects<'a, A: Api>(
    client: &'a A,
    record: &'static Record,
    args: &Map<String, Value>,
    pages: PagesToRead,
) -> ListFuture<'a> {
    let list = find_list_call::<A>(record, args);
    Box::pin(async move {
        let mut objects = Vec::new();
        let Some(ListCall { call, keys, part }) = list else {
            return Ok(objects);
        };
        let mut page_args = CallArgs::from(keys);
        loop {
            let answer = invoke(client.clone(), &call, page_args.clone()).await?;
            let Answer::Elements { items, next, .. } = answer else {
                return Ok(objects);
            };
            for item in items {
                let object = serde_json::from_str(&item);
                let mut object: Value = object.map_err(|error| Error::decode(error.to_string()))?;
                match part.map(|part| object[part].take()) {
                    Some(Value::Array(parts)) => objects.extend(parts),
                    Some(_) => {}
                    None => objects.push(object),
                }
            }
            match next {
                Some(page) if pages == PagesToRead::All => page_args.page = Some(page),
                _ => return Ok(objects),
            }
        }
    })
}

/// A call that lists objects.
struct ListCall {
    call: String,
    /// The key arguments that the call needs.
    keys: Map<String, Value>,
    /// The field that holds the objects, if they are nested in the listed parents.
    part: Option<&'static str>,
}

/// Finds the call that lists objects of this type. If no parent is specified, tagged objects are read from the list of
/// their parents.
fn find_list_call<A: Api>(record: &'static Record, args: &Map<String, Value>) -> Option<ListCall> {
    let (mut others, mut via_parent) = (None, None);
    for block in A::BLOCKS {
        let keys = find_block::<A>(block.class).map_or(&[][..], |block| block.keys);
        let keys = keys
            .iter()
            .map(|key| Some((key.name.to_owned(), args.get(key.name)?.clone())));
        let Some(keys) = keys.collect::<Option<Map<_, _>>>() else {
            continue;
        };
        let mut calls = block.calls.iter().map(|entry| &entry.definition);
        let list = calls.find(|call| call.public && call.function == "list");
        let Some(Type::Record(element)) = list.map(|call| call.answer.element_type()) else {
            continue;
        };
        let call = |part| ListCall {
            call: format!("{}.list", block.class),
            keys,
            part,
        };
        if element().name == record.name {
            return Some(call(None));
        }
        if others.is_none() && record.takes(element()) {
            others = Some(call(None));
            continue;
        }
        let holds = |field: &&Field| {
            let kind = field.kind.required().0;
            matches!(kind, Type::List(Type::Record(part)) if part().name == record.name)
        };
        let part = element().fields.iter().find(holds);
        if let (true, None, Some(part)) = (record.tag.is_some(), &via_parent, part) {
            via_parent = Some(call(Some(part.name)));
        }
    }
    others.or(via_parent)
}
