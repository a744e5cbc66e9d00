//! A secret string type, and redaction of known secrets from text.

use std::{
    borrow::Cow,
    fmt,
    sync::{Arc, PoisonError, RwLock},
};

use memchr::memmem::Finder;
use secrecy::{ExposeSecret, SecretString};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use untrusted_text::secret_names::{Secrecy, classify, names_credential};

use crate::error::MAX_ERROR_BODY;

/// The text that replaces a secret in output.
pub const MASK: &str = "***";

/// A secret string that prints and serializes as `***`. Call [`Secret::expose`] to read it.
#[derive(Clone)]
pub struct Secret(SecretString);

impl Secret {
    /// Wraps a string as a secret, so that it is hidden when printed.
    pub fn new(secret: impl Into<String>) -> Self {
        Self(SecretString::from(secret.into()))
    }

    /// Returns the secret in plain text. Do not log or store the result.
    pub fn expose(&self) -> &str {
        self.0.expose_secret()
    }
}

/// Returns an empty secret, which means that no secret is set.
impl Default for Secret {
    fn default() -> Self {
        Self::new("")
    }
}

impl From<String> for Secret {
    fn from(secret: String) -> Self {
        Self::new(secret)
    }
}

impl From<&str> for Secret {
    fn from(secret: &str) -> Self {
        Self::new(secret)
    }
}

impl PartialEq for Secret {
    fn eq(&self, other: &Self) -> bool {
        self.expose() == other.expose()
    }
}

impl Eq for Secret {}

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(MASK)
    }
}

impl fmt::Display for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(MASK)
    }
}

impl Serialize for Secret {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(MASK)
    }
}

impl<'de> Deserialize<'de> for Secret {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        // serde's error for a non-string value would quote it.
        String::deserialize(deserializer)
            .map(Self::new)
            .map_err(|_| serde::de::Error::custom("expected a string"))
    }
}

/// Returns whether a parameter with this name is a credential, such as `power_pass`.
///
/// Addresses and usernames do not count, because they also appear in harmless text.
pub fn gives_access(name: &str) -> bool {
    classify(name) >= Secrecy::Possible
}

/// Returns whether the last word of a name marks its value as a secret, as in `power_pass`, `--api-key` or `fw.pw`.
pub fn names_secret(name: &str) -> bool {
    names_credential(name)
}

/// Stands for a credential inside a printed text, such as pack values. No request may contain it.
///
/// It is a plain word in YAML, JSON and forms. Asterisks would not do, because default values use them as placeholders.
#[doc(hidden)]
pub const TEXT_MASK: &str = "MASKED-BY-PALETTE-MAAS";

/// Minimum length of a secret to redact, in bytes. Redacting shorter strings would make text unreadable.
pub const SHORTEST_SECRET: usize = 4;

/// A prefix of this many bytes also counts as the secret, because servers truncate what they quote.
const PREFIX_LEN: usize = 16;

/// Redacts a client's secrets from text.
///
/// It finds them in plain, percent-encoded, JSON-escaped, HTML-escaped and base64 form. A long secret is recognized by
/// its beginning. Clones share the same set of secrets.
#[derive(Clone, Default)]
pub struct Redactor {
    needles: Arc<RwLock<Vec<SecretPattern>>>,
    /// Secrets that are not shared with the redactor that this redactor was derived from.
    own: Arc<[SecretPattern]>,
}

/// One encoding of a secret, with its precompiled searchers.
#[derive(Clone)]
struct SecretPattern {
    text: String,
    whole: Finder<'static>,
    /// Finds the prefix of a long secret.
    prefix: Option<Finder<'static>>,
}

impl SecretPattern {
    fn new(text: String) -> Self {
        let finder = |part: &str| Finder::new(part).into_owned();
        let prefix = if text.len() >= 2 * PREFIX_LEN {
            text.char_indices().find(|&(at, _)| at >= PREFIX_LEN)
        } else {
            None
        };
        Self {
            whole: finder(&text),
            prefix: prefix.map(|(end, _)| finder(&text[..end])),
            text,
        }
    }
}

impl Redactor {
    /// Creates a redactor with no secrets.
    pub fn new() -> Self {
        Self::default()
    }

    /// Registers a secret to redact. Secrets shorter than [`SHORTEST_SECRET`] bytes are ignored.
    pub fn learn(&self, secret: &str) {
        let mut needles = self.needles.write().unwrap_or_else(PoisonError::into_inner);
        for form in secret_encodings(secret) {
            if needles.iter().all(|known| known.text != form) {
                needles.push(SecretPattern::new(form));
            }
        }
        // Sort longest first, because one secret may contain another.
        needles.sort_by_key(|needle| std::cmp::Reverse(needle.text.len()));
    }

    /// Unregisters an expired secret, so that a long-running process does not accumulate thousands of them.
    pub fn forget(&self, secret: &str) {
        let old = secret_encodings(secret);
        let mut needles = self.needles.write().unwrap_or_else(PoisonError::into_inner);
        needles.retain(|known| !old.contains(&known.text));
    }

    /// Returns a redactor that also redacts this secret, without affecting existing clones. Use it for large secrets
    /// that belong to one call.
    #[must_use]
    pub fn knowing(&self, secret: &str) -> Self {
        Self {
            needles: Arc::clone(&self.needles),
            own: self
                .own
                .iter()
                .cloned()
                .chain(secret_encodings(secret).into_iter().map(SecretPattern::new))
                .collect(),
        }
    }

    /// Returns the text with every known secret replaced by `***`.
    pub fn clean<'a>(&self, text: &'a str) -> Cow<'a, str> {
        let needles = self.needles.read().unwrap_or_else(PoisonError::into_inner);
        let known = || self.own.iter().chain(needles.iter());
        let mut cleaned = Cow::Borrowed(text);
        // Mask complete matches before prefixes, because two encodings may share a prefix.
        for needle in known() {
            if needle.whole.find(cleaned.as_bytes()).is_some() {
                cleaned = Cow::Owned(cleaned.replace(&needle.text, MASK));
            }
        }
        for needle in known() {
            if let Some(without) = mask_truncated(&cleaned, needle) {
                cleaned = Cow::Owned(without);
            }
        }
        cleaned
    }
}

/// Masks truncated occurrences of a long secret. Returns `None` if there are none.
fn mask_truncated(text: &str, needle: &SecretPattern) -> Option<String> {
    let prefix = needle.prefix.as_ref()?;
    let mut cleaned = String::new();
    let mut rest = text;
    while let Some(at) = prefix.find(rest.as_bytes()) {
        let same: usize = rest[at..]
            .chars()
            .zip(needle.text.chars())
            .take_while(|(found, known)| found == known)
            .map(|(found, _)| found.len_utf8())
            .sum();
        cleaned.push_str(&rest[..at]);
        cleaned.push_str(MASK);
        rest = &rest[at + same..];
    }
    if cleaned.is_empty() {
        return None;
    }
    cleaned.push_str(rest);
    Some(cleaned)
}

/// Maximum length in bytes of a secret that is also matched double-escaped, such as JSON inside a form field.
const MAX_DOUBLE_ESCAPED_LEN: usize = 1024;

/// The encodings in which a secret can appear in a response.
fn secret_encodings(secret: &str) -> Vec<String> {
    if secret.len() < SHORTEST_SECRET {
        return Vec::new();
    }
    // Error responses are read only up to this length, and the beginning of a long secret is enough to find it.
    let end = (0..=secret.len().min(MAX_ERROR_BODY)).rfind(|&end| secret.is_char_boundary(end));
    let mut once = escaped_forms(&secret[..end.unwrap_or_default()]);
    once.sort_unstable();
    once.dedup();
    let mut forms: Vec<String> = once
        .iter()
        .flat_map(|form| base64_forms(form.as_bytes()))
        .collect();
    if secret.len() <= MAX_DOUBLE_ESCAPED_LEN {
        forms.extend(once.iter().flat_map(|form| escaped_forms(form)));
    } else {
        forms.extend(once);
    }
    forms.sort_by(|a, b| b.len().cmp(&a.len()).then_with(|| a.cmp(b)));
    forms.dedup();
    forms
}

/// Returns the text unchanged and with each common type of escaping.
fn escaped_forms(text: &str) -> Vec<String> {
    let form: String = form_urlencoded::byte_serialize(text.as_bytes()).collect();
    let json = serde_json::Value::from(text).to_string();
    let json = &json[1..json.len() - 1];
    let html = text
        .replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;")
        .replace('"', "&quot;");
    vec![
        text.to_owned(),
        // The escaping that error messages use.
        crate::text::one_line(text).into_owned(),
        form.replace('+', "%20"),
        form,
        json.to_owned(),
        // Python's JSON encoder escapes non-ASCII characters, and Go's escapes HTML characters.
        unicode_escaped(json, |character| !character.is_ascii()),
        unicode_escaped(json, |character| "<>&".contains(character)),
        html.replace('\'', "&#x27;"),
        html.replace('\'', "&#39;"),
    ]
}

fn unicode_escaped(json: &str, escape: impl Fn(char) -> bool) -> String {
    let mut escaped = String::new();
    for character in json.chars() {
        if escape(character) {
            for unit in character.encode_utf16(&mut [0; 2]) {
                escaped.push_str(&format!("\\u{unit:04x}"));
            }
        } else {
            escaped.push(character);
        }
    }
    escaped
}

/// Returns the base64 forms of a secret, both standalone and embedded in longer data, with and without
/// percent-encoding.
fn base64_forms(bytes: &[u8]) -> Vec<String> {
    use base64::{Engine, engine::general_purpose::STANDARD_NO_PAD};
    let mut forms = vec![STANDARD_NO_PAD.encode(bytes)];
    // Base64 at byte offsets 0, 1 and 2, without the characters that depend on neighbouring bytes.
    for (before, shared) in [(0, 0), (1, 2), (2, 3)] {
        let mut longer = vec![0; before];
        longer.extend_from_slice(bytes);
        let whole = longer.len() * 8 / 6;
        if whole - shared >= 8 {
            forms.push(STANDARD_NO_PAD.encode(&longer)[shared..whole].to_owned());
        }
    }
    let encoded: Vec<String> = forms
        .iter()
        .map(|form| form.replace('+', "%2B").replace('/', "%2F"))
        .collect();
    forms.extend(encoded);
    forms
}

impl fmt::Debug for Redactor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Redactor")
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_secret_prints_as_stars() {
        let secret = Secret::from("hunter2");
        assert_eq!(format!("{secret} {secret:?}"), "*** ***");
        assert_eq!(serde_json::to_string(&secret).unwrap(), "\"***\"");
        assert_eq!(secret.expose(), "hunter2");
    }

    #[test]
    fn json_and_html_escaped_secrets_are_redacted() {
        let redactor = Redactor::new();
        redactor.learn("pä<ss>&'\"wörd+/=");
        for shown in [
            r#"p\u00e4<ss>&'\"w\u00f6rd+/="#,
            r#"pä\u003css\u003e\u0026'\"wörd+/="#,
            "pä&lt;ss&gt;&amp;&#x27;&quot;wörd+/=",
            "pä&lt;ss&gt;&amp;&#39;&quot;wörd+/=",
        ] {
            assert_eq!(redactor.clean(&format!("a {shown} z")), "a *** z");
        }
    }

    #[test]
    fn truncated_long_secret_is_redacted() {
        let redactor = Redactor::new().knowing(&"abcdefgh".repeat(9));
        assert_eq!(redactor.clean("x abcdefghabcdefghabc… y"), "x ***… y");
        assert_eq!(redactor.clean("x abcdefgh y"), "x abcdefgh y");
    }

    #[test]
    fn base64_secret_is_redacted_at_any_offset() {
        use base64::{Engine, engine::general_purpose::STANDARD};
        let redactor = Redactor::new();
        redactor.learn("correct horse battery");
        for before in ["", "a", "ab", "abc"] {
            let text = STANDARD.encode(format!("{before}correct horse battery!?"));
            let cleaned = redactor.clean(&text);
            assert!(cleaned.contains(MASK) && cleaned.len() < 14, "{cleaned}");
        }
    }

    #[test]
    fn per_call_secret_is_not_added_to_the_shared_redactor() {
        let shared = Redactor::new();
        let own = shared.knowing("hunter2");
        shared.learn("tiger");
        assert_eq!(own.clean("hunter2 tiger"), "*** ***");
        assert_eq!(shared.clean("hunter2 tiger"), "hunter2 ***");
    }

    proptest! {
        #[test]
        fn known_secret_is_always_redacted(secret in "[ -~]{4,20}", before in "[ -~]{0,9}", after in "[ -~]{0,9}") {
            let redactor = Redactor::new();
            redactor.learn(&secret);
            let json = serde_json::to_string(&secret).unwrap();
            let form: String = form_urlencoded::byte_serialize(secret.as_bytes()).collect();
            for shown in [secret.as_str(), json.as_str(), form.as_str()] {
                let text = format!("{before}{shown}{after}");
                let cleaned = redactor.clean(&text);
                prop_assert!(!cleaned.contains(secret.as_str()) || MASK.contains(secret.as_str()), "{}", cleaned);
            }
        }
    }
}
