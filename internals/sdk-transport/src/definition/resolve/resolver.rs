//! Follows a call through its response, and looks IDs up as names if the server does not find them.

use super::keys::{class_of, handle_keys, key_text, looks_like_id};
use super::listing::Parent;
use super::lookup::{Unknown, find_keys};
use super::names::{References, resolve_names};
use super::rules::{
    SentKey, is_deletion, is_invalid_choice, may_also_be_name, reject_name_like_id,
};
use super::source::Source;
use crate::definition::{
    arguments::CallArgs,
    block::{Api, Definition},
    request::to_parameter_text,
};
use crate::{Error, ErrorKind};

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

    /// Takes in the result of a request, and returns whether to send the call again with the arguments from
    /// [`take`](Self::take). If the server found nothing, this sends requests that look IDs up as names.
    ///
    /// # Errors
    /// The same errors as [`resolve`](super::resolve), and [`InvalidInput`](ErrorKind::InvalidInput) if the call
    /// could affect the wrong object.
    pub async fn prepare_retry<A: Api, T>(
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
            let field = ids.field;
            let classify = |text: &str| SentKey::classify::<A>(definition, field, text);
            ids.texts
                .retain(|text| classify(text).is_some_and(|key| key.may_have_caused::<A>(error)));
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
            unknown
                .retain(|missing| classify(&missing.name).is_some_and(|key| key.is_usual_name()));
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
