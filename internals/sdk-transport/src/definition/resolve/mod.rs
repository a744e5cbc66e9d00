//! Resolves names to keys, such as `node02` to a system ID or `edge-lab` to a UID.
//!
//! Text that does not have the form of an ID is looked up as a name before the request. It is sent as an ID only if no
//! name matches, and never if the lookup fails.
//!
//! Text that has the form of an ID is sent as one. If the server finds nothing, the text is looked up as a name. A match
//! is normally an error, because the ID of a deleted object may be the name of another. There are two exceptions, except
//! in a deletion: a hostname such as `master`, and the [tag](super::Record::tag) of an object such as a VLAN.

mod cache;
mod keys;
mod listing;
mod lookup;
mod target;

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

pub use self::cache::NameCache;
use self::keys::{
    class_of, handle_keys, has_key_format, key_text, looks_like_id, may_be_tag,
    requires_numeric_key, takes_names, visit_keys,
};
use self::listing::{PagesToRead, Parent, list_objects, object_names, select_keys};
pub use self::listing::{name_of, some_of};
use self::lookup::find_keys;
pub use self::lookup::{LookUp, Named, Unknown, ambiguous};
pub use self::target::{ResolvedId, Target};
use super::{
    arguments::CallArgs,
    block::{Api, Definition},
    request::to_parameter_text,
    schema::{Field, Type},
};
use crate::{Error, ErrorKind, Suggestion, message};

/// Where a key comes from. A handle keeps its object, whereas an argument is resolved again for each call.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Source {
    Handle,
    Argument,
}

impl Source {
    fn cached_key<A: Api>(self, client: &A, field: &Field, text: &str) -> Option<Value> {
        match self {
            Self::Handle => client.remembered().key(field.of.first()?().name, text),
            Self::Argument => None,
        }
    }

    /// Returns the key to use, which differs from `key` if a concurrent call on the handle has resolved the text first.
    fn remember<A: Api>(self, client: &A, field: &Field, text: &str, key: Value) -> Value {
        if let (Self::Handle, Some(record)) = (self, field.of.first()) {
            client
                .remembered()
                .remember(record().name, text, key.clone());
        }
        self.cached_key(client, field, text).unwrap_or(key)
    }
}

/// The values of one key field that need a lookup.
struct References {
    /// The argument that is, or contains, the key field.
    argument: &'static Field,
    field: &'static Field,
    source: Source,
    texts: Vec<String>,
}

impl References {
    /// Collects the keys for which `select` is true. A handle's keys come first, because they identify the parent.
    fn find(
        keys: &'static [Field],
        definition: &Definition,
        args: &mut CallArgs,
        select: &dyn Fn(&Field, &Value, Source) -> bool,
    ) -> Vec<Self> {
        let keys = keys.iter().map(|key| (key, Source::Handle));
        let arguments = definition.fields().map(|field| (field, Source::Argument));

        let mut found: Vec<Self> = Vec::new();
        for (argument, source) in keys.chain(arguments) {
            let Some(value) = args.values_mut().get_mut(argument.name) else {
                continue;
            };

            let first = found.len();
            visit_keys(argument, value, &mut |field, value| {
                let (Some(text), true) = (key_text(value), select(field, value, source)) else {
                    return;
                };
                let text = text.into_owned();
                match found[first..]
                    .iter_mut()
                    .find(|it| std::ptr::eq(it.field, field))
                {
                    Some(same) => same.texts.push(text),
                    None => found.push(Self {
                        argument,
                        field,
                        source,
                        texts: vec![text],
                    }),
                }
            });
        }

        for references in &mut found {
            references.texts = Vec::from_iter(BTreeSet::from_iter(references.texts.drain(..)));
        }
        found
    }

    /// Replaces the names that were found with their keys, and returns the other names.
    fn replace<A: Api>(
        &self,
        class: &'static str,
        args: &mut CallArgs,
        found: &BTreeMap<String, Value>,
    ) -> Vec<Unknown> {
        if let Some(value) = args.values_mut().get_mut(self.argument.name) {
            visit_keys(self.argument, value, &mut |field, value| {
                let key = key_text(value).and_then(|name| found.get(&*name));
                if let (true, Some(key)) = (std::ptr::eq(field, self.field), key) {
                    *value = key.clone();
                }
            });
        }

        let missing = self.texts.iter().filter(|name| !found.contains_key(*name));
        let unknown = missing.map(|name| Unknown {
            field: self.field,
            name: name.clone(),
            class,
            keys: select_keys(handle_keys::<A>(class), args.values()).unwrap_or_default(),
        });
        unknown.collect()
    }
}

/// Like [`find_keys`], but a handle looks its name up only once.
async fn find_keys_once<A: Api>(
    client: &A,
    field: &'static Field,
    names: &[String],
    parent: Parent<'_>,
    source: Source,
) -> Result<BTreeMap<String, Value>, Error> {
    if let [name] = names
        && let Some(key) = source.cached_key(client, field, name)
    {
        return Ok(BTreeMap::from([(name.clone(), key)]));
    }

    let mut found = match find_keys(client, field, names, parent).await {
        // Without a list there are no names. The call itself reports a missing parent.
        Err(error) if error.kind() == ErrorKind::NotFound && !requires_numeric_key(field) => {
            BTreeMap::new()
        }
        found => found?,
    };
    for (name, key) in &mut found {
        *key = source.remember(client, field, name, key.take());
    }
    Ok(found)
}

/// Replaces the names in a call's arguments with keys. Returns the names that match no object; they are sent unchanged.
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
    let class = class_of::<A>(definition);
    resolve_names(client, class, handle_keys::<A>(class), definition, args).await
}

/// Like [`resolve`], for a hand-written call. It skips the handle's keys, which are [`Target`]s.
pub(super) async fn resolve_arguments<A: Api>(
    client: &A,
    definition: &'static Definition,
    args: &mut CallArgs,
) -> Result<(), Error> {
    let resolved = resolve_names(client, class_of::<A>(definition), &[], definition, args);
    Box::pin(resolved).await.map(drop)
}

/// Resolves the typed arguments of a hand-written call, which `put` adds. Returns `None` if no name was replaced.
///
/// # Errors
/// The same errors as [`resolve`].
pub async fn resolve_typed_arguments<A: Api>(
    client: &A,
    definition: &'static Definition,
    put: &(dyn Fn(&mut CallArgs) + Sync),
) -> Result<Option<CallArgs>, Error> {
    if !definition.fields().any(takes_names::<A>) {
        return Ok(None);
    }

    let mut args = CallArgs::new();
    put(&mut args);
    let given = args.values().clone();
    resolve_arguments(client, definition, &mut args).await?;
    Ok((*args.values() != given).then_some(args))
}

async fn resolve_names<A: Api>(
    client: &A,
    class: &'static str,
    keys: &'static [Field],
    definition: &'static Definition,
    args: &mut CallArgs,
) -> Result<Vec<Unknown>, Error> {
    reject_numeric_names(client, class, definition, args).await?;

    let names = References::find(keys, definition, args, &|field, value, source| {
        value.as_str().is_some_and(|text| {
            let is_name = !text.trim().is_empty() && !has_key_format::<A>(field, text);
            is_name || source.cached_key(client, field, text).is_some()
        })
    });
    let mut unknown = Vec::new();
    for names in names {
        let parent = Parent {
            class,
            keys: args.values(),
        };
        let found = find_keys_once(client, names.field, &names.texts, parent, names.source).await;
        let found = found.map_err(|error| error.with_operation(definition.name))?;
        unknown.extend(names.replace::<A>(class, args, &found));
    }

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
    class: &'static str,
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

    let parent = Parent {
        class,
        keys: args.values(),
    };
    // If listing fails, the type check still rejects the number, without a hint.
    let objects = list_objects(client, record, parent, PagesToRead::All)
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

fn is_deletion(definition: &Definition) -> bool {
    definition.operation.as_ref().is_some_and(|operation| {
        operation.method == "DELETE" || operation.op.is_some_and(|op| op.starts_with("delete"))
    })
}

/// Returns whether a key that has the form of an ID is looked up as a name, if the server does not find it.
fn may_also_be_name<A: Api>(
    client: &A,
    definition: &Definition,
    field: &Field,
    value: &Value,
) -> bool {
    let Some(text) = key_text(value).filter(|text| looks_like_id::<A>(field, text)) else {
        return false;
    };
    if is_usual_name::<A>(field, &text) {
        return true;
    }

    // In a path that continues after the key, a not-found error is normally about a part of the object.
    let has_subpath = definition.operation.as_ref().is_some_and(|operation| {
        let path = operation.path.trim_end_matches('/');
        path.contains('{') && !path.ends_with(&format!("{{{}}}", field.name))
    });
    let is_list = matches!(field.kind.required().0, Type::List(_));
    let is_text = value.is_string() || client.numbers_may_be_names();
    is_text && !is_list && (is_deletion(definition) || !has_subpath)
}

/// Returns whether users ordinarily identify an object by such text, although it has the form of an ID.
fn is_usual_name<A: Api>(field: &Field, text: &str) -> bool {
    A::reads_like_name(text) || may_be_tag(field, &text.into())
}

/// Rejects a name that looks like an ID. A repeated call could otherwise act on a different object.
fn reject_name_like_id<A: Api>(
    definition: &Definition,
    field: &Field,
    name: &str,
    key: &Value,
) -> Result<(), Error> {
    let (key, is_deletion) = (to_parameter_text(key), is_deletion(definition));
    if key == name || is_usual_name::<A>(field, name) && !is_deletion {
        return Ok(());
    }

    let message = format!("no object has the ID \"{name}\", but one has that name");
    let verb = if is_deletion { "delete" } else { "use" };
    Err(Error::invalid_input(message)
        .with_operation(definition.name)
        .with_hint(format!("to {verb} that object, pass its ID `{key}`")))
}

/// A call whose names are resolved, and whose IDs are looked up as names if the server does not find them.
pub struct NameResolver {
    definition: &'static Definition,
    class: &'static str,
    args: Option<CallArgs>,
    /// The IDs that may be names, with a copy of the arguments for a second request.
    unconfirmed: Option<(Vec<References>, CallArgs)>,
    /// The handle's keys that a successful response shows to be IDs.
    handle_ids: Vec<References>,
    unknown: Vec<Unknown>,
}

impl NameResolver {
    /// Prepares a call, and resolves its names.
    ///
    /// # Errors
    /// The same errors as [`resolve`].
    pub async fn new<A: Api>(
        client: &A,
        definition: &'static Definition,
        mut args: CallArgs,
    ) -> Result<Self, Error> {
        let class = class_of::<A>(definition);
        let keys = handle_keys::<A>(class);
        let ids = References::find(keys, definition, &mut args, &|field, value, source| {
            let cached = key_text(value).and_then(|text| source.cached_key(client, field, &text));
            cached.is_none() && may_also_be_name(client, definition, field, value)
        });
        // A list can be empty instead of failing, so only `get` confirms text that does not look like an ID.
        let handle_ids = References::find(keys, definition, &mut args, &|field, value, source| {
            let is_confirmed =
                |text| looks_like_id::<A>(field, text) || definition.function == "get";
            source == Source::Handle && value.as_str().is_some_and(is_confirmed)
        });

        let unknown = resolve_names(client, class, keys, definition, &mut args).await?;
        Ok(Self {
            definition,
            class,
            unconfirmed: (!ids.is_empty()).then(|| (ids, args.clone())),
            args: Some(args),
            handle_ids,
            unknown,
        })
    }

    /// Takes the arguments for the next request.
    pub fn take(&mut self) -> CallArgs {
        self.args.take().unwrap_or_default()
    }

    /// Looks IDs up as names after the server found nothing, and returns whether to send the call again.
    ///
    /// # Errors
    /// The same errors as [`resolve`], and [`InvalidInput`](ErrorKind::InvalidInput) if the call could affect the
    /// wrong object.
    pub async fn is_named<A: Api, T>(
        &mut self,
        client: &A,
        answer: &Result<T, Error>,
    ) -> Result<bool, Error> {
        match answer {
            Ok(_) => {
                self.remember_handle_ids(client);
                Ok(false)
            }
            Err(error) => Box::pin(self.look_up_ids(client, error)).await,
        }
    }

    /// Makes the handle refer to the same object from now on, even after its deletion.
    fn remember_handle_ids<A: Api>(&self, client: &A) {
        for ids in &self.handle_ids {
            for id in &ids.texts {
                ids.source
                    .remember(client, ids.field, id, id.as_str().into());
            }
        }
    }

    async fn look_up_ids<A: Api>(&mut self, client: &A, error: &Error) -> Result<bool, Error> {
        let is_about_key = A::is_about_key(error) || is_invalid_choice(error);
        let is_missing = is_about_key || error.status() == Some(404);
        let (Some((unconfirmed, mut args)), true) = (self.unconfirmed.take(), is_missing) else {
            return Ok(false);
        };

        let (definition, class) = (self.definition, self.class);
        let mut is_changed = false;
        for mut ids in unconfirmed {
            ids.texts
                .retain(|text| is_about_key || !A::reads_like_name(text));
            let parent = Parent {
                class,
                keys: args.values(),
            };
            let mut found = match find_keys(client, ids.field, &ids.texts, parent).await {
                Ok(found) => found,
                Err(error) if error.kind() == ErrorKind::NotFound => continue,
                // A deletion could otherwise report an existing object as deleted.
                Err(error)
                    if is_deletion(definition) || error.kind() == ErrorKind::InvalidInput =>
                {
                    return Err(error.with_operation(definition.name));
                }
                Err(_) => continue,
            };

            for (name, key) in &mut found {
                reject_name_like_id::<A>(definition, ids.field, name, key)?;
                *key = ids.source.remember(client, ids.field, name, key.take());
                is_changed |= to_parameter_text(key) != *name;
            }

            let mut unknown = ids.replace::<A>(class, &mut args, &found);
            unknown.retain(|it| is_usual_name::<A>(it.field, &it.name) && !is_deletion(definition));
            self.unknown.extend(unknown);
        }

        self.args = is_changed.then_some(args);
        Ok(is_changed)
    }

    /// Returns the name of a deletion's object, if the name matches no object.
    pub fn unknown_name_to_delete(&self) -> Option<&str> {
        let unknown = self.unknown.first()?;
        is_deletion(self.definition).then_some(unknown.name.as_str())
    }

    /// Returns whether a client with another scope finds the first name that matches no object. Caches nothing.
    pub async fn is_found_by<A: Api>(&self, client: &A) -> bool {
        match self.unknown.first() {
            Some(unknown) => unknown.is_found_by(client).await,
            None => false,
        }
    }

    /// Adds the existing names, most similar first, to an error about a name that matches no object. If the names
    /// cannot be listed, the error says so instead of "not found".
    pub async fn explained<A: Api>(&self, client: &A, error: Error) -> Error {
        let fields = error.fields();
        let matches_error = |unknown: &&Unknown| match is_invalid_choice(&error) {
            true => fields.contains_key(unknown.field.wire),
            false => error.kind() == ErrorKind::NotFound,
        };
        let Some(unknown) = self.unknown.iter().find(matches_error) else {
            return error;
        };

        match unknown.unlisted_error(client) {
            Some(unlisted) => unlisted.with_operation(self.definition.name),
            None => unknown.add_similar_names_hint(client, error).await,
        }
    }
}

/// Returns whether the server rejected a form value because no object has that key.
fn is_invalid_choice(error: &Error) -> bool {
    error.status() == Some(400) && error.message().contains("not one of the available choices")
}
