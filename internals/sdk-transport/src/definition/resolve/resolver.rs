//! Follows a call through its response, and looks IDs up as names if the server does not find them.

use serde_json::Value;

use super::keys::{class_of, handle_keys, is_sent_as_name, key_text, looks_like_id, may_be_tag};
use super::listing::Parent;
use super::lookup::{Unknown, find_keys};
use super::names::{References, resolve_names};
use super::source::Source;
use crate::definition::{
    arguments::CallArgs,
    block::{Api, Definition},
    request::to_parameter_text,
    schema::{Field, RecordOf, Type},
};
use crate::{Error, ErrorKind};

fn is_deletion(definition: &Definition) -> bool {
    definition.operation.as_ref().is_some_and(|operation| {
        operation.method == "DELETE" || operation.op.is_some_and(|op| op.starts_with("delete"))
    })
}

/// Returns the part of the call's path that follows a key. It is empty for the last key, and for a key in the body.
fn path_after<'a>(definition: &'a Definition, field: &Field) -> &'a str {
    let path = definition
        .operation
        .as_ref()
        .map_or("", |operation| operation.path);
    let path = path.split('?').next().unwrap_or(path);
    let rest = [
        format!("{{{}}}", field.name),
        format!("{{+{}}}", field.name),
    ]
    .iter()
    .find_map(|placeholder| Some(path.split_once(placeholder.as_str())?.1));
    rest.unwrap_or_default().trim_matches('/')
}

/// Whether the call gets an object by one key, even if its path continues, as in `/oci/{uid}/ecr`.
fn is_only_key_of_get(definition: &Definition) -> bool {
    let has_one_key = definition
        .operation
        .as_ref()
        .is_some_and(|operation| operation.path.matches('{').count() == 1);
    definition.function == "get" && !definition.arguments.is_empty() && has_one_key
}

/// Returns whether a key that is sent unchanged is looked up as a name, if the server does not find it.
fn may_also_be_name<A: Api>(
    client: &A,
    definition: &Definition,
    field: &Field,
    value: &Value,
) -> bool {
    let Some(text) = key_text(value) else {
        return false;
    };
    // MAAS does not find every name that it lists, such as that of a logical volume or one with a slash.
    if is_sent_as_name(field, &text) {
        return true;
    }
    if !looks_like_id::<A>(field, &text) {
        return false;
    }
    if is_usual_name::<A>(field, &text) {
        return true;
    }
    if !matches!(field.kind.element_type(), Type::Text) {
        return value.is_string() || client.numbers_may_be_names();
    }

    // Few names have the form of a UID. With any other key in the path, a not-found error is normally about that key.
    let is_subject = definition.operation.as_ref().is_none_or(|operation| {
        let path = operation.path.trim_end_matches('/');
        !path.contains('{') || path.ends_with(&format!("{{{}}}", field.name))
    });
    let is_list = matches!(field.kind.required().0, Type::List(_));
    !is_list && (is_deletion(definition) || is_subject || is_only_key_of_get(definition))
}

/// Returns whether a not-found error may mean that the server has not found this key.
fn may_concern_key<A: Api>(
    definition: &Definition,
    field: &Field,
    text: &str,
    error: &Error,
) -> bool {
    let rest = path_after(definition, field);
    if A::reads_like_name(text) {
        // MAAS finds a disk and its machine in one query, and blames the disk for either.
        return A::is_about_key(error) || is_invalid_choice(error) || rest.contains('{');
    }

    let is_blamed = |record: &RecordOf| error.message().contains(record().name);
    rest.is_empty()
        || is_only_key_of_get(definition)
        || is_deletion(definition)
        || is_sent_as_name(field, text)
        || field.of.iter().any(is_blamed)
}

/// Returns whether users ordinarily identify an object by such text, although it has the form of an ID.
fn is_usual_name<A: Api>(field: &Field, text: &str) -> bool {
    A::reads_like_name(text) || may_be_tag(field, &text.into())
}

/// Rejects a name that looks like an ID. A repeated call could otherwise act on a different object.
pub(super) fn reject_name_like_id<A: Api>(
    definition: &Definition,
    field: &Field,
    name: &str,
    key: &Value,
) -> Result<(), Error> {
    let key = to_parameter_text(key);
    let is_deletion = is_deletion(definition);
    let is_plain_name = is_sent_as_name(field, name);
    if key == name || is_plain_name || is_usual_name::<A>(field, name) && !is_deletion {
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
    /// The same errors as [`resolve`](super::resolve).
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
    /// The same errors as [`resolve`](super::resolve), and [`InvalidInput`](ErrorKind::InvalidInput) if the call
    /// could affect the wrong object.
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
        let is_missing =
            A::is_about_key(error) || is_invalid_choice(error) || error.status() == Some(404);
        let (Some((unconfirmed, mut args)), true) = (self.unconfirmed.take(), is_missing) else {
            return Ok(false);
        };

        let definition = self.definition;
        let class = self.class;
        let mut is_changed = false;
        for mut ids in unconfirmed {
            ids.texts
                .retain(|text| may_concern_key::<A>(definition, ids.field, text, error));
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
            unknown.retain(|missing| {
                is_usual_name::<A>(missing.field, &missing.name) && !is_deletion(definition)
            });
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
        let matches_error = |unknown: &&Unknown| {
            if is_invalid_choice(&error) {
                fields.contains_key(unknown.field.wire)
            } else {
                error.kind() == ErrorKind::NotFound
            }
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
