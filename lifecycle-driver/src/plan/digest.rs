//! The digests that bind a saved plan to text that may contain secrets. Performs no I/O.
//!
//! Each digest has a key that only the servers know. Somebody who has the plan and the repository therefore cannot test
//! a guessed secret against it.

use std::collections::BTreeMap;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

use lifecycle_core::spec::fingerprint;
use lifecycle_core::{Plan, Verb, arg};
use sdk_transport::Error;
use sdk_transport::slots::SharedCache;
use serde::Serialize;
use serde_json::Value;

/// Identifies the document or request that a plan was made for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct DocumentDigest {
    pub(super) content: String,
    /// The fingerprint of the `size` of each machine pool that can be scaled, which `content` omits.
    pub(super) sizes: Option<String>,
    /// Whether `content` and the plan's other digests have a key.
    pub(crate) is_keyed: bool,
}

impl From<String> for DocumentDigest {
    fn from(content: String) -> Self {
        Self {
            content,
            ..Self::default()
        }
    }
}

impl DocumentDigest {
    pub(crate) fn add_key(&mut self, key: &DigestKey) {
        self.content = key.digest(&self.content);
        self.is_keyed = true;
    }

    /// `sizes` is empty if the document has no pool that can be scaled.
    pub(crate) fn bind_sizes(&mut self, sizes: &BTreeMap<String, u32>) {
        self.sizes = (!sizes.is_empty()).then(|| fingerprint(sizes));
    }

    /// Returns whether `wanted` is the same document. A digest without `sizes` does not bind them.
    pub(super) fn accepts(&self, wanted: &Self) -> bool {
        (&self.content, self.is_keyed) == (&wanted.content, wanted.is_keyed)
            && (self.sizes.is_none() || self.sizes == wanted.sizes)
    }
}

/// A random identifier that the servers show to every user, and that no plan contains.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct DigestKey(String);

impl fmt::Debug for DigestKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("DigestKey")
    }
}

impl DigestKey {
    /// Returns `None` if the server has not reported the identifier.
    pub(crate) fn new(uid: &str) -> Option<Self> {
        (!uid.is_empty()).then(|| Self(uid.to_owned()))
    }

    pub(super) fn digest(&self, text: &str) -> String {
        keyed_digest(&self.0, text)
    }

    /// Replaces the revisions in a plan that is shown, because they are unkeyed hashes of pack values.
    pub(crate) fn hide_revisions(&self, plan: &mut Plan) {
        for step in &mut plan.steps {
            for action in &mut step.actions {
                if let Verb::Deploy { revision, .. } = &mut action.verb {
                    *revision = self.digest(revision);
                }
            }
            for reason in &mut step.why {
                if let Some(revision) = reason.facts.json(arg::REVISION).map(Value::to_string) {
                    reason
                        .facts
                        .set(arg::REVISION, self.digest(&revision).as_str());
                }
            }
        }
    }
}

/// The key of a driver and its clones, which is read once.
#[derive(Clone, Debug, Default)]
pub(crate) struct CachedKey(Arc<SharedCache<Option<Option<DigestKey>>>>);

impl CachedKey {
    pub(crate) async fn get_or_read(
        &self,
        read: impl Future<Output = Result<Option<DigestKey>, Error>>,
    ) -> Result<Option<DigestKey>, Error> {
        self.0.get_or_read(read).await
    }
}

/// Returns a fingerprint of a document that is the same for every kind of line end in its text and its files.
pub(crate) fn fingerprint_without_line_ends(document: &impl Serialize) -> String {
    let mut value = serde_json::to_value(document).unwrap_or_default();
    normalize_line_ends(&mut value);
    fingerprint(&value)
}

pub(crate) fn normalize_line_ends(value: &mut Value) {
    match value {
        Value::String(text) => *text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n"),
        Value::Array(items) => items.iter_mut().for_each(normalize_line_ends),
        Value::Object(fields) => fields.values_mut().for_each(normalize_line_ends),
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}

#[expect(
    deprecated,
    reason = "the suggested `DefaultHasher` has no key, and may change between releases of Rust"
)]
pub(crate) fn keyed_digest(key: &str, text: &str) -> String {
    let hash = |keys: [u64; 2], text: &str| {
        let mut hasher = std::hash::SipHasher::new_with_keys(keys[0], keys[1]);
        text.bytes().for_each(|byte| byte.hash(&mut hasher));
        hasher.finish()
    };
    let keys = [hash([0, 0], key), hash([0, 1], key)];
    format!("{:016x}", hash(keys, text))
}

/// Like [`keyed_digest`], for the canonical JSON of a value.
pub(crate) fn keyed_json_digest(key: &str, value: &impl serde::Serialize) -> String {
    keyed_digest(
        key,
        &lifecycle_core::canonical_json(value).unwrap_or_default(),
    )
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn digest_depends_on_the_key_and_the_text() {
        let digest = keyed_digest("uid", "password: a");

        assert_eq!(digest, keyed_digest("uid", "password: a"));
        assert_ne!(digest, keyed_digest("other", "password: a"));
        assert_ne!(digest, keyed_digest("uid", "password: b"));
    }

    #[test]
    fn fingerprint_ignores_line_ends_and_nothing_else() {
        let of =
            |values: &str| fingerprint_without_line_ends(&json!({"packs": [{"values": values}]}));

        assert_eq!(of("a: 1\nb: 2\n"), of("\u{feff}a: 1\r\nb: 2\r\n"));
        assert_ne!(of("a: 1\nb: 2\n"), of("a: 1 b: 2\n"));
    }
}
