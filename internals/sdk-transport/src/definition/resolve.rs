//! Resolves names to keys, such as `node02` to a system ID or `edge-lab` to a UID.
//!
//! A string is first sent as a key. If the server finds nothing, the string is looked up as a name. Two cases are
//! resolved before the request: a string where the server needs a number, and list elements, which the server would
//! silently ignore.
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
    reference::keys,
    request::{Place, text},
    schema::{Field, Record, RecordOf, Type},
};
use crate::{Error, ErrorKind, input};

/// So long an error waits for the names that there are.
const PATIENCE: Duration = Duration::from_secs(5);

/// The fields by which people know an object.
const NAMES: [&str; 6] = [
    "/hostname",
    "/fqdn",
    "/name",
    "/metadata/name",
    "/username",
    "/cidr",
];

/// Keys by the type and the name of their objects.
type Keys = BTreeMap<(String, String), Value>;

/// A handle's cache of resolved names. The handle keeps referring to the same object, even if another object takes the
/// name later.
#[derive(Clone, Debug, Default)]
pub struct NameCache(Option<Arc<Mutex<Keys>>>);

impl NameCache {
    /// The memory of what has no handles.
    pub(super) const fn nothing() -> Self {
        Self(None)
    }

    /// Creates an empty cache for a new handle. The client itself does not cache names.
    #[must_use]
    pub fn of_handle() -> Self {
        Self(Some(Arc::default()))
    }

    fn with<T>(&self, act: impl FnOnce(&mut Keys) -> T) -> Option<T> {
        let keys = self.0.as_ref()?;
        Some(act(&mut keys
            .lock()
            .unwrap_or_else(PoisonError::into_inner)))
    }

    /// Returns the key that this name first resolved to.
    pub fn key(&self, kind: &str, name: &str) -> Option<Value> {
        self.with(|keys| keys.get(&(kind.to_owned(), name.to_owned())).cloned())?
    }

    /// Caches the key for a name, unless the name is already cached.
    pub fn remember(&self, kind: &str, name: &str, key: Value) {
        self.with(|keys| {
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
    /// The keys of the call, which say where such objects are.
    keys: Map<String, Value>,
}

/// When a name is looked up.
#[derive(Clone, Copy)]
enum When<'a> {
    /// Before the call: the server could not take it, or would pass over it.
    First,
    /// After the server has found nothing, with its answer.
    Missing(&'a Error),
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
    given: &mut CallArgs,
) -> Result<Vec<Unknown>, Error> {
    refuse_numbers(client, definition, given).await?;
    let unknown = replace(client, definition, given, When::First).await?;
    let unsendable = unknown.iter().find(|unknown| is_number(unknown.field));
    if let Some(unsendable) = unsendable {
        let error = unsendable.error().with_operation(definition.name);
        return Err(unsendable.explain(client, error).await);
    }
    Ok(unknown)
}

/// Refuses a number where a name is wanted, and says whose number it is.
async fn refuse_numbers<A: Api>(
    client: &A,
    definition: &'static Definition,
    given: &CallArgs,
) -> Result<(), Error> {
    let mut found = None;
    for field in definition.fields() {
        if let Some(mut value) = given.values().get(field.name).cloned() {
            each(field, &mut value, &mut |field, value| {
                let takes_name = matches!(field.kind.element(), Type::Text);
                if takes_name && value.is_i64() && is_key::<A>(field, &value.to_string()) {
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
    // Without the list, the type alone is refused.
    let objects = listed(client, record, given.values(), Pages::All)
        .await
        .unwrap_or_default();
    let same = objects
        .iter()
        .find(|object| object.get("id") == Some(&number));
    let Some(name) = same.and_then(|object| names_of(object).next()) else {
        return Ok(());
    };
    let message = format!("`{}` is a number: text is expected", field.name);
    Err(Error::invalid_input(message)
        .with_operation(definition.name)
        .with_hint(format!("{} {number} is called `{name}`", record.name)))
}

async fn replace<A: Api>(
    client: &A,
    definition: &'static Definition,
    given: &mut CallArgs,
    when: When<'_>,
) -> Result<Vec<Unknown>, Error> {
    let keys = keys_of::<A>(definition);
    let mut unknown = Vec::new();
    for field in keys.iter().chain(definition.fields()) {
        let Some(value) = given.values_mut().get_mut(field.name) else {
            continue;
        };
        let mut value = value.take();
        let mut wanted: Vec<(&'static Field, BTreeSet<String>)> = Vec::new();
        each(field, &mut value, &mut |field, value| {
            if let Some(name) = name(client, field, value, when) {
                let mut same = wanted.iter_mut();
                match same.find(|(other, _)| std::ptr::eq(*other, field)) {
                    Some((_, names)) => _ = names.insert(name),
                    None => wanted.push((field, BTreeSet::from([name]))),
                }
            }
        });
        for (wanting, names) in wanted {
            let found = match find(client, wanting, &names, given.values()).await {
                Ok(found) => found,
                // The server may know the text all the same.
                Err(error) if !is_number(wanting) && error.kind() != ErrorKind::InvalidInput => {
                    BTreeMap::new()
                }
                Err(error) => return Err(error.with_operation(definition.name)),
            };
            for (name, key) in &found {
                refuse_other::<A>(definition, wanting, name, key)?;
            }
            each(field, &mut value, &mut |field, value| {
                let key = typed(value).and_then(|name| found.get(&*name));
                if let (true, Some(key)) = (std::ptr::eq(field, wanting), key) {
                    *value = key.clone();
                }
            });
            let missing = names.into_iter().filter(|name| !found.contains_key(name));
            unknown.extend(missing.map(|name| Unknown {
                field: wanting,
                name,
                keys: whole(keys, given.values()),
            }));
        }
        given.values_mut().insert(field.name.to_owned(), value);
    }
    Ok(unknown)
}

/// Refuses to delete an object whose name could be the key of one that is gone: a deletion may be repeated.
fn refuse_other<A: Api>(
    definition: &Definition,
    field: &Field,
    name: &str,
    key: &Value,
) -> Result<(), Error> {
    let operation = definition.operation.as_ref();
    let deletes = operation.is_some_and(|operation| operation.method == "DELETE");
    if !deletes || is_number(field) || !is_key::<A>(field, name) || key == name {
        return Ok(());
    }
    let message = format!("there is no `{name}`, but something else is called so");
    Err(Error::invalid_input(message)
        .with_operation(definition.name)
        .with_hint(format!("to delete that, give `{}`", text(key))))
}

/// A call whose arguments are resolved as names if the server does not find them as keys.
pub struct NameResolver {
    definition: &'static Definition,
    given: Option<CallArgs>,
    /// The same once more, if there may be names in it.
    again: Option<CallArgs>,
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
        mut given: CallArgs,
    ) -> Result<Self, Error> {
        let unknown = resolve(client, definition, &mut given).await?;
        let mut again = None;
        for field in keys_of::<A>(definition).iter().chain(definition.fields()) {
            if let Some(mut value) = given.values().get(field.name).cloned() {
                each(field, &mut value, &mut |field, value| {
                    let may_be_name = value
                        .as_str()
                        .is_some_and(|text| !is_key::<A>(field, text) || A::reads_like_name(text))
                        || may_be_tag(field, value);
                    if may_be_name && again.is_none() {
                        again = Some(given.clone());
                    }
                });
            }
        }
        Ok(Self {
            definition,
            given: Some(given),
            again,
            unknown,
        })
    }

    /// Takes the arguments for the next request.
    pub fn take(&mut self) -> CallArgs {
        self.given.take().unwrap_or_default()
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
        let Some(mut again) = self.again.take() else {
            return Ok(false);
        };
        let error = match answer {
            Ok(_) => {
                self.remember(client, &again);
                return Ok(false);
            }
            Err(error) if error.status() == Some(404) || is_no_choice(error) => error,
            Err(_) => return Ok(false),
        };
        let before = again.values().clone();
        let unknown = replace(client, self.definition, &mut again, When::Missing(error)).await?;
        self.unknown.extend(unknown);
        let is_changed = *again.values() != before;
        self.given = is_changed.then_some(again);
        Ok(is_changed)
    }

    /// What was found is the object that the handle is about, also when it is gone.
    fn remember<A: Api>(&self, client: &A, given: &CallArgs) {
        for field in keys_of::<A>(self.definition) {
            if let (Some(record), Some(key)) = (field.of.first(), given.text(field.name)) {
                client.remembered().remember(record().name, key, key.into());
            }
        }
    }

    /// Adds the existing names, most similar first, to an error about a name that matches no object.
    pub async fn explained<A: Api>(&self, client: &A, error: Error) -> Error {
        let fields = error.fields();
        let is_meant = |unknown: &&Unknown| match is_no_choice(&error) {
            true => fields.contains_key(unknown.field.wire),
            false => error.kind() == ErrorKind::NotFound,
        };
        match self.unknown.iter().find(is_meant) {
            Some(unknown) => unknown.explain(client, error).await,
            None => error,
        }
    }
}

/// Whether the server knows no object of this key among the values that it was sent.
fn is_no_choice(error: &Error) -> bool {
    error.status() == Some(400) && error.message().contains("not one of the available choices")
}

impl Unknown {
    fn error(&self) -> Error {
        let kind = self
            .field
            .of
            .first()
            .map_or("object", |record| record().name);
        let message = format!("no {kind} is called `{}`", self.name);
        Error::new(ErrorKind::NotFound, message)
    }

    async fn explain<A: Api>(&self, client: &A, error: Error) -> Error {
        let mut names = BTreeSet::new();
        let similar = |record: &&RecordOf| client.names_similar(record());
        for record in self.field.of.iter().filter(similar) {
            // A large region takes minutes to list its machines.
            let listed = listed(client, record(), &self.keys, Pages::All);
            let objects = tokio::time::timeout(PATIENCE, listed).await;
            let objects = objects.ok().and_then(Result::ok).unwrap_or_default();
            let first = objects.iter().filter_map(|object| names_of(object).next());
            names.extend(first.map(str::to_owned));
        }
        let names = input::by_likeness(&self.name, names.iter().map(String::as_str));
        if names.is_empty() {
            return error;
        }
        error.with_hint(format!("there are {}", quoted(&names)))
    }
}

/// The first ten in quotes.
fn quoted(names: &[&str]) -> String {
    let mut text = String::new();
    for (index, name) in names.iter().take(10).enumerate() {
        let _ = write!(text, "{}`{name}`", if index == 0 { "" } else { ", " });
    }
    if names.len() > 10 {
        let _ = write!(text, " and {} more", names.len() - 10);
    }
    text
}

/// The arguments that are keys of the call.
fn whole(keys: &[Field], given: &Map<String, Value>) -> Map<String, Value> {
    let keys = keys.iter().filter_map(|key| {
        let value = given.get(key.name)?;
        Some((key.name.to_owned(), value.clone()))
    });
    keys.collect()
}

/// The keys of the object that the call is about, if it is one of a handle.
fn keys_of<A: Api>(definition: &Definition) -> &'static [Field] {
    let path = definition
        .operation
        .as_ref()
        .map(|operation| operation.path);
    if path.is_some_and(|path| !path.contains('{')) {
        return &[];
    }
    // A constant has no address of its own.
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

/// Calls `act` with each single value in the place of a key, at any depth.
fn each(field: &'static Field, value: &mut Value, act: &mut dyn FnMut(&'static Field, &mut Value)) {
    let (kind, value) = (field.kind.required().0, value);
    match value {
        Value::Array(values) => values.iter_mut().for_each(|value| each(field, value, act)),
        value if !field.of.is_empty() => act(field, value),
        Value::Object(object) => {
            if let Type::Record(record) = kind.element()
                && record().input.is_some()
            {
                for field in record().fields {
                    if let Some(value) = object.get_mut(field.name) {
                        each(field, value, act);
                    }
                }
            }
        }
        _ => {}
    }
}

/// Whether the server takes nothing but a number.
fn is_number(field: &Field) -> bool {
    match field.kind.element() {
        Type::Integer | Type::Count => true,
        Type::Key => field
            .of
            .first()
            .is_some_and(|record| record().tag.is_some()),
        _ => false,
    }
}

/// Whether a number, which is the key of nothing, can be the tag of a part.
fn may_be_tag(field: &Field, value: &Value) -> bool {
    let is_tagged = field.of.iter().any(|record| record().tag.is_some());
    is_tagged
        && matches!(field.kind.element(), Type::Integer | Type::Count)
        && typed(value).is_some_and(|text| text.parse::<i64>().is_ok())
}

/// A key as it was typed.
fn typed(value: &Value) -> Option<Cow<'_, str>> {
    match value {
        Value::String(text) => Some(text.into()),
        Value::Number(number) => Some(number.to_string().into()),
        _ => None,
    }
}

/// Whether this text can be the key that the field takes.
fn is_key<A: Api>(field: &Field, text: &str) -> bool {
    match field.kind.element() {
        _ if is_number(field) => text.trim().parse::<i64>().is_ok(),
        Type::Text => {
            let key = field.of.first().and_then(|record| record().key);
            key.is_none_or(|key| A::is_key(key.rsplit('/').next().unwrap_or(key), text))
        }
        // The server takes names, too.
        _ => true,
    }
}

/// The name in the place of a key, if it is to be looked up now.
fn name<A: Api>(client: &A, field: &Field, value: &Value, when: When<'_>) -> Option<String> {
    if matches!(when, When::Missing(_)) && may_be_tag(field, value) {
        return typed(value).map(Cow::into_owned);
    }
    let text = value.as_str().filter(|text| !text.is_empty())?;
    let is_key = is_key::<A>(field, text);
    let is_list = matches!(field.kind.required().0, Type::List(_));
    let is_known = || {
        let record = field.of.first()?;
        client.remembered().key(record().name, text)
    };
    let is_wanted = match when {
        When::First => {
            !is_key && (is_number(field) || is_list && A::PASSES_OVER_UNKNOWN)
                || is_known().is_some()
        }
        When::Missing(error) => !is_key || A::reads_like_name(text) && A::is_about_key(error),
    };
    is_wanted.then(|| text.to_owned())
}

/// The keys that a field takes, by the names of their objects.
async fn find<A: Api>(
    client: &A,
    field: &'static Field,
    names: &BTreeSet<String>,
    given: &Map<String, Value>,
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
            None => among_all(client, field, record, &missing, given).await?,
        };
        for name in missing {
            let called: Vec<_> = objects
                .iter()
                .filter(|object| object.name == name)
                .collect();
            match *called {
                [] => {}
                [one] => {
                    client
                        .remembered()
                        .remember(record.name, &name, one.key.clone());
                    found.insert(name, one.key.clone());
                }
                _ => {
                    let exact = called.iter().map(|object| &*object.exact);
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
    Error::invalid_input(format!("more than one {kind} is called `{name}`"))
        .with_hint(format!("give one of {}", quoted(&exact)))
}

/// The objects of these names, found in the list of all.
async fn among_all<A: Api>(
    client: &A,
    field: &'static Field,
    record: &'static Record,
    names: &[String],
    given: &Map<String, Value>,
) -> Result<Vec<Named>, Error> {
    let mut found = Vec::new();
    for object in listed(client, record, given, Pages::All).await? {
        let tags = tags_of(record, &object);
        for name in names {
            if names_of(&object).any(|other| other == name) || tags.contains(name) {
                let place = Place::Name(&Place::Root, field.name);
                let key = keys(field.of, &field.kind, object.clone(), &place)?;
                found.push(Named {
                    name: name.clone(),
                    exact: tags.first().cloned().unwrap_or_else(|| text(&key)),
                    key,
                });
            }
        }
    }
    Ok(found)
}

/// Lists the objects that are valid for this record's key, limited to one request. `given` holds the keys of their
/// parents.
///
/// # Errors
/// Any error from the list call.
pub async fn some_of<A: Api>(
    client: &A,
    record: &'static Record,
    given: &Map<String, Value>,
) -> Result<Vec<Value>, Error> {
    listed(client, record, given, Pages::First).await
}

/// Returns the human-readable name of an object.
pub fn name_of(object: &Value) -> Option<&str> {
    names_of(object).next()
}

fn names_of(object: &Value) -> impl Iterator<Item = &str> {
    let names = NAMES
        .iter()
        .filter_map(|place| object.pointer(place)?.as_str());
    names.filter(|name| !name.is_empty())
}

/// What a part with a tag is called beside its name, the exact one first: `fabric-1/10`, `fabric-1/storage`, `10`.
fn tags_of(record: &Record, object: &Value) -> Vec<String> {
    let Some((whole, tag)) = record.tag else {
        return Vec::new();
    };
    let (whole, tag) = (text(&object[whole]), text(&object[tag]));
    let names = names_of(object).map(|name| format!("{whole}/{name}"));
    let mut tags: Vec<String> = names.collect();
    tags.insert(0, format!("{whole}/{tag}"));
    tags.push(tag);
    tags
}

/// How much of a list is read.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Pages {
    First,
    All,
}

type Listed<'a> = Pin<Box<dyn Future<Output = Result<Vec<Value>, Error>> + Send + 'a>>;

/// All objects that can be given in the place of the record's key; none if no call lists them. Boxed, because the list is a call as well.
fn listed<'a, A: Api>(
    client: &'a A,
    record: &'static Record,
    given: &Map<String, Value>,
    pages: Pages,
) -> Listed<'a> {
    let list = list_of::<A>(record, given);
    Box::pin(async move {
        let mut objects = Vec::new();
        let Some(List { call, keys, part }) = list else {
            return Ok(objects);
        };
        let mut asked = CallArgs::from(keys);
        loop {
            let answer = invoke(client.clone(), &call, asked.clone()).await?;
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
                Some(page) if pages == Pages::All => asked.page = Some(page),
                _ => return Ok(objects),
            }
        }
    })
}

/// A call that lists objects.
struct List {
    call: String,
    /// The keys that it needs.
    keys: Map<String, Value>,
    /// The field in which they stand, if they are parts of what is listed.
    part: Option<&'static str>,
}

/// The call that lists such objects: parts with a tag stand within their wholes, if none of these is given.
fn list_of<A: Api>(record: &'static Record, given: &Map<String, Value>) -> Option<List> {
    let (mut others, mut wholes) = (None, None);
    for block in A::BLOCKS {
        let keys = find_block::<A>(block.class).map_or(&[][..], |block| block.keys);
        let keys = keys
            .iter()
            .map(|key| Some((key.name.to_owned(), given.get(key.name)?.clone())));
        let Some(keys) = keys.collect::<Option<Map<_, _>>>() else {
            continue;
        };
        let mut calls = block.calls.iter().map(|entry| &entry.definition);
        let list = calls.find(|call| call.public && call.function == "list");
        let Some(Type::Record(element)) = list.map(|call| call.answer.element()) else {
            continue;
        };
        let call = |part| List {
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
        if let (true, None, Some(part)) = (record.tag.is_some(), &wholes, part) {
            wholes = Some(call(Some(part.name)));
        }
    }
    others.or(wholes)
}
