//! The key of a handle, which the handle's own code can read only as a resolved ID.

use std::{fmt, ops::Deref};

use serde_json::Map;

use super::keys::{has_key_format, looks_like_id};
use super::listing::Parent;
use super::source::{Source, find_keys_once};
use crate::definition::{
    arguments::{CallArgs, ToArg},
    block::{Api, Block, invoke},
    request::to_parameter_text,
    schema::Field,
};
use crate::{Error, Suggestion};

/// The name or ID that a handle was created with.
///
/// It has no `Display`, `Deref` or `PartialEq`, so a name cannot reach a comparison or a URL in place of an ID.
#[derive(Clone)]
pub struct Target<T> {
    given: T,
    class: &'static str,
    field: &'static Field,
}

/// The ID of a handle's object. Only a [`Target`] can create one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ResolvedId(String);

impl Deref for ResolvedId {
    type Target = str;

    fn deref(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for ResolvedId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self)
    }
}

impl<T: fmt::Debug> fmt::Debug for Target<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.given.fmt(f)
    }
}

impl<T: ToArg> Target<T> {
    /// Wraps the value of the block's key at `index`.
    pub fn new<A>(given: T, block: &'static Block<A>, index: usize) -> Self {
        Self {
            given,
            class: block.class,
            field: &block.keys[index],
        }
    }

    /// Returns the caller's value, for the code that `#[calls]` generates. A test forbids any other use.
    pub const fn unresolved(&self) -> &T {
        &self.given
    }
}

impl Target<String> {
    /// Returns the ID of the object. `client` must be the handle's own, which remembers the result.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) for a name that matches no object, or any error from the lookup.
    pub async fn resolve<A: Api>(&self, client: &A) -> Result<ResolvedId, Error> {
        let could_be_name =
            looks_like_id::<A>(self.field, &self.given) && A::reads_like_name(&self.given);
        if could_be_name && let Some(id) = self.look_up(client).await? {
            return Ok(id);
        }
        self.presume(client).await
    }

    /// Like [`Self::resolve`], but sends no request for text that has the form of an ID, even if it could be a name.
    /// Use it only for a request that is repeated if it finds nothing.
    ///
    /// # Errors
    /// The same errors as [`Self::resolve`].
    pub async fn presume<A: Api>(&self, client: &A) -> Result<ResolvedId, Error> {
        if !has_key_format::<A>(self.field, &self.given) {
            if let Some(id) = self.look_up(client).await? {
                return Ok(id);
            }
            // No name matches, so only the server can tell whether the text is an ID.
            let mut args = CallArgs::new();
            args.put(self.field.name, &self.given);
            Box::pin(invoke(client.clone(), &format!("{}.get", self.class), args)).await?;
        }

        let cached = Source::Handle.cached_key(client, self.field, &self.given);
        Ok(ResolvedId(cached.map_or_else(
            || self.given.clone(),
            |key| to_parameter_text(&key),
        )))
    }

    async fn look_up<A: Api>(&self, client: &A) -> Result<Option<ResolvedId>, Error> {
        let parent = Parent {
            class: self.class,
            keys: &Map::new(),
        };
        let names = std::slice::from_ref(&self.given);
        let found = Box::pin(find_keys_once(
            client,
            self.field,
            names,
            parent,
            Source::Handle,
        ))
        .await?;
        Ok(found
            .get(&self.given)
            .map(|key| ResolvedId(to_parameter_text(key))))
    }

    /// Returns a phrase for messages, such as `machine node02`.
    pub fn describe(&self) -> String {
        let kind = self
            .field
            .of
            .first()
            .map_or("object", |record| record().name);
        format!("{} {}", kind.to_lowercase(), self.given)
    }

    /// Returns a suggestion to make this call on the same object.
    pub fn suggest(&self, call: Suggestion) -> Suggestion {
        call.for_object(&self.given)
    }
}
