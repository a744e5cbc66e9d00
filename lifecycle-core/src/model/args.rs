//! Named JSON values that accompany findings, conditions and explanations.
use alloc::borrow::Cow;
use core::fmt;

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;

use crate::prelude::*;

/// A map of named JSON values, sorted by name. It holds the details of a finding, condition or explanation.
///
/// The map is stored as a sorted list. A decision can contain thousands of maps with one to four entries each, and a
/// list needs a tenth of the memory of a tree.
///
/// ```
/// # mod palette_maas { pub use lifecycle_core as lifecycle; }
/// use palette_maas::lifecycle::Args;
///
/// let args: Args = serde_json::from_str(r#"{"pool": "w", "need": 2}"#)?;
/// assert_eq!(args["need"], 2);
/// assert_eq!(args.get("zone"), None);
/// # Ok::<(), serde_json::Error>(())
/// ```
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Args(Vec<(Cow<'static, str>, Value)>);

impl Args {
    /// Creates an empty map of named arguments.
    #[must_use]
    pub const fn new() -> Self {
        Self(Vec::new())
    }

    pub(crate) fn with_capacity(n: usize) -> Self {
        Self(Vec::with_capacity(n))
    }

    fn search_by_name(&self, name: &str) -> Result<usize, usize> {
        self.0.binary_search_by(|(known, _)| (**known).cmp(name))
    }

    /// Returns the value for `name`, if there is one.
    #[must_use]
    pub fn get(&self, name: &str) -> Option<&Value> {
        self.search_by_name(name).ok().map(|at| &self.0[at].1)
    }

    /// Returns whether the map has a value for `name`.
    #[must_use]
    pub fn contains_key(&self, name: &str) -> bool {
        self.search_by_name(name).is_ok()
    }

    /// Sets the value for `name`, replacing any existing value.
    pub fn insert(&mut self, name: impl Into<Cow<'static, str>>, value: Value) {
        let name = name.into();
        match self.search_by_name(&name) {
            Ok(at) => self.0[at].1 = value,
            Err(at) => self.0.insert(at, (name, value)),
        }
    }

    /// Removes and returns the value for `name`.
    pub fn remove(&mut self, name: &str) -> Option<Value> {
        self.search_by_name(name).ok().map(|at| self.0.remove(at).1)
    }

    /// Returns whether the map is empty.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the number of named arguments.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.0.len()
    }

    /// Iterates over the named arguments, sorted by name.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &Value)> {
        self.0.iter().map(|(name, value)| (&**name, value))
    }

    /// Iterates over the argument names in sorted order.
    pub fn keys(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(|(name, _)| &**name)
    }
}

impl core::ops::Index<&str> for Args {
    type Output = Value;

    /// Returns the value for `name`, or `null` if there is none, like `serde_json`.
    fn index(&self, name: &str) -> &Value {
        self.get(name).unwrap_or(&Value::Null)
    }
}

impl Extend<(String, Value)> for Args {
    fn extend<I: IntoIterator<Item = (String, Value)>>(&mut self, more: I) {
        for (name, value) in more {
            self.insert(name, value);
        }
    }
}

impl FromIterator<(String, Value)> for Args {
    fn from_iter<I: IntoIterator<Item = (String, Value)>>(all: I) -> Self {
        let mut args = Self::new();
        args.extend(all);
        args
    }
}

impl IntoIterator for Args {
    type Item = (String, Value);
    type IntoIter = alloc::vec::IntoIter<Self::Item>;

    fn into_iter(self) -> Self::IntoIter {
        let owned = self.0.into_iter().map(|(name, v)| (name.into_owned(), v));
        owned.collect::<Vec<_>>().into_iter()
    }
}

impl fmt::Debug for Args {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

impl Serialize for Args {
    fn serialize<S: Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
        s.collect_map(self.iter())
    }
}

impl<'de> Deserialize<'de> for Args {
    fn deserialize<D: Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
        let all = BTreeMap::<String, Value>::deserialize(d)?;
        Ok(all.into_iter().collect())
    }
}

#[cfg(feature = "schema")]
impl schemars::JsonSchema for Args {
    fn schema_name() -> Cow<'static, str> {
        "Args".into()
    }

    fn inline_schema() -> bool {
        true
    }

    fn json_schema(generator: &mut schemars::SchemaGenerator) -> schemars::Schema {
        BTreeMap::<String, Value>::json_schema(generator)
    }
}
