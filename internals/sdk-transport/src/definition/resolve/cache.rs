//! The keys that a handle's names have resolved to.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex, PoisonError},
};

use serde_json::Value;

/// Object keys, indexed by object type and name.
type KeysByName = BTreeMap<(String, String), Value>;

/// A handle's cache of resolved names. The handle keeps referring to the same object, even if another object takes the
/// name later.
#[derive(Clone, Debug, Default)]
pub struct NameCache(Option<Arc<Mutex<KeysByName>>>);

impl NameCache {
    /// Creates a disabled cache, for an API without handles.
    pub(crate) const fn disabled() -> Self {
        Self(None)
    }

    /// Creates an empty cache for a new handle. The client itself does not cache names.
    #[must_use]
    pub fn of_handle() -> Self {
        Self(Some(Arc::default()))
    }

    /// Returns whether this cache belongs to a handle.
    #[doc(hidden)]
    pub const fn is_enabled(&self) -> bool {
        self.0.is_some()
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
