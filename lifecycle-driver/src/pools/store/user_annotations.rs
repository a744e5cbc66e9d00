//! The workload annotations that users gave a member, which a `same_machine` redeployment restores.
//!
//! MAAS clears them at a release, so the comment of the release carries them. The event log keeps that comment for ever,
//! so it has no value that may be secret.

use std::collections::BTreeMap;

use sdk_transport::Error;
use sdk_transport::text::secret_names::{Secrecy, classify};

use super::RELEASE_EVENTS;
use super::annotations::{PREFIX, parse_event_comment};
use super::member::Member;
use crate::inventory::events::{DEPLOYMENT_EVENT, list_machine_events};
use crate::pools::context::Context;

/// The key in the comment of a release.
const USER_ANNOTATIONS: &str = "palette-maas.annotations";
const MAX_PLAIN_VALUE_CHARS: usize = 200;
/// A longer run of letters and digits may be a token.
const MAX_PLAIN_WORD_CHARS: usize = 15;

#[derive(Clone, Default, PartialEq, Eq)]
pub(crate) struct UserAnnotations(BTreeMap<String, String>);

impl UserAnnotations {
    pub(crate) fn of(machine: &Member) -> Self {
        let mut annotations = machine.workload_annotations.clone();
        annotations.retain(|key, _| !key.starts_with(PREFIX));
        Self(annotations)
    }

    /// Returns the keys of the annotations that the comment of a release omits.
    pub(crate) fn possibly_secret_keys(&self) -> Vec<&str> {
        let secrets = self
            .0
            .iter()
            .filter(|(key, value)| may_be_secret(key, value));
        secrets.map(|(key, _)| key.as_str()).collect()
    }

    pub(crate) fn to_comment_entry(&self) -> Option<(&'static str, String)> {
        let mut plain = self.0.clone();
        plain.retain(|key, value| !may_be_secret(key, value));
        if plain.is_empty() {
            return None;
        }

        // In a comment, `@` stands for a space.
        let json = serde_json::to_string(&plain).ok()?.replace('@', "\\u0040");
        Some((USER_ANNOTATIONS, json))
    }

    /// Reads the annotations from the caller's releases since the last deployment.
    pub(crate) async fn read(ctx: &Context, system_id: &str) -> Result<Self, Error> {
        let events = list_machine_events(&ctx.maas, system_id).await?;
        for event in events
            .iter()
            .take_while(|event| event.kind != DEPLOYMENT_EVENT)
        {
            if RELEASE_EVENTS.contains(&&*event.kind)
                && let Some(json) = parse_event_comment(&event.description, USER_ANNOTATIONS)
                && ctx.identity.is_event_author(event).await?
            {
                return Ok(Self(serde_json::from_str(&json).unwrap_or_default()));
            }
        }
        Ok(Self::default())
    }

    /// Adds the annotations of `other` whose keys are missing here.
    pub(crate) fn or(mut self, mut other: Self) -> Self {
        other.0.append(&mut self.0);
        other
    }

    pub(crate) fn to_updates(&self) -> impl Iterator<Item = (&str, String)> {
        self.0
            .iter()
            .map(|(key, value)| (key.as_str(), value.clone()))
    }
}

/// Only short, plain text under an ordinary key counts as harmless.
pub(super) fn may_be_secret(key: &str, value: &str) -> bool {
    let has_secret_key = classify(key) >= Secrecy::Possible;

    let is_plain =
        |character: char| character.is_alphanumeric() || " -_.,:/@()#'".contains(character);
    let has_token = value
        .split(|character: char| !character.is_alphanumeric() && character != '_')
        .any(|word| word.chars().count() > MAX_PLAIN_WORD_CHARS);
    let has_credentials = value.contains(':') && value.contains('@');
    let is_uuid = value.len() >= 32
        && value
            .chars()
            .all(|character| character.is_ascii_hexdigit() || character == '-');

    has_secret_key
        || has_token
        || has_credentials
        || is_uuid
        || value.chars().count() > MAX_PLAIN_VALUE_CHARS
        || !value.chars().all(is_plain)
}

#[cfg(test)]
mod tests {
    use super::super::annotations::encode_event_comment;
    use super::*;

    #[test]
    fn only_plain_values_under_ordinary_keys_are_harmless() {
        for (key, value, is_secret) in [
            ("team", "databases", false),
            ("contact", "Storage on call (oncall@example.com)", false),
            ("runbook", "https://wiki.example.com/db/restore", false),
            ("DB_PASSWORD", "tulip", true),
            ("token-of-agent", "abc", true),
            ("dsn", "postgres://app:tulip@db/shop", true),
            ("hook", "https://example.com/notify?signature=a", true),
            ("agent", "ghp_4f9Qk2LmXw81ZrT0", true),
            ("licence", "3f2a9c1e-77d0-4b19-9e42-0c5d6a7b8e01", true),
            ("note", "two\nlines", true),
        ] {
            assert_eq!(may_be_secret(key, value), is_secret, "{key}");
        }
    }

    #[test]
    fn comment_keeps_spaces_and_at_signs_and_omits_secrets() {
        let pairs = [("contact", "on call db@example.com"), ("password", "tulip")];
        let annotations =
            UserAnnotations(pairs.map(|(key, value)| (key.into(), value.into())).into());

        let comment = encode_event_comment(&[annotations.to_comment_entry().unwrap()]);
        let json = parse_event_comment(&format!("(admin) - {comment}"), USER_ANNOTATIONS).unwrap();
        let read: serde_json::Value = serde_json::from_str(&json).unwrap();
        assert_eq!(
            read,
            serde_json::json!({"contact": "on call db@example.com"})
        );
    }
}
