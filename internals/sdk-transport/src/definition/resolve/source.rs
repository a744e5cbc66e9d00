//! The source of a key, which determines whether its lookup is cached.

use std::collections::BTreeMap;

use serde_json::Value;

use super::keys::requires_numeric_key;
use super::listing::Parent;
use super::lookup::find_keys;
use crate::definition::{block::Api, schema::Field};
use crate::{Error, ErrorKind};

/// Where a key comes from. A handle keeps its object, whereas an argument is resolved again for each call.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Source {
    Handle,
    Argument,
}

impl Source {
    pub(super) fn cached_key<A: Api>(self, client: &A, field: &Field, text: &str) -> Option<Value> {
        match self {
            Self::Handle => client.remembered().key(field.of.first()?().name, text),
            Self::Argument => None,
        }
    }

    /// Returns the key to use, which differs from `key` if a concurrent call on the handle has resolved the text first.
    pub(super) fn remember<A: Api>(
        self,
        client: &A,
        field: &Field,
        text: &str,
        key: Value,
    ) -> Value {
        if let (Self::Handle, Some(record)) = (self, field.of.first()) {
            client
                .remembered()
                .remember(record().name, text, key.clone());
        }
        self.cached_key(client, field, text).unwrap_or(key)
    }
}

/// Like [`find_keys`], but a handle looks its name up only once.
pub(super) async fn find_keys_once<A: Api>(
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

    // Listing the parent's objects must not bind the handle to a parent such as `master`, which a deletion rejects.
    let lookup_client = client.without_cached_names();
    let mut found = match find_keys(&lookup_client, field, names, parent).await {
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
