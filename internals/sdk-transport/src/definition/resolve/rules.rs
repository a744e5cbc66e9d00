//! The rules for a key that is sent as it is, but could be the name of an object. Performs no I/O.
//!
//! Each such key has one [`KeyForm`], which decides what happens if the server finds nothing:
//!
//! | Form | Example | Looked up as a name | A match is used |
//! |---|---|---|---|
//! | `SentName` | A disk's name | Always | Always |
//! | `Hostname` | `master` | If the error can be about a node | Except in a deletion |
//! | `Tag` | A VLAN's VID | If the error can be about the key | Except in a deletion |
//! | `Number` | `"12"` | The same, if it was passed as text | Never |
//! | `Uid` | A cluster's UID | The same, if it is the call's subject | Never |
//!
//! A match that is not used is an error that gives the object's ID. The ID of a deleted object may be the name of
//! another, so a repeated call could otherwise act on a different object.

use serde_json::Value;

use super::keys::{is_sent_as_name, key_text, looks_like_id, may_be_tag};
use crate::Error;
use crate::definition::{
    block::{Api, Definition},
    request::to_parameter_text,
    schema::{Field, RecordOf, Type},
};

#[derive(Clone, Copy, PartialEq, Eq)]
enum KeyForm {
    /// A name that the server finds by itself. MAAS misses some, such as that of a logical volume or one with a slash.
    SentName,
    /// Has the form of a system ID.
    Hostname,
    /// A number that users know an object by, and that is not its ID.
    Tag,
    Number,
    Uid,
}

/// A key of one call.
pub(super) struct SentKey<'a> {
    definition: &'a Definition,
    field: &'a Field,
    form: KeyForm,
}

impl<'a> SentKey<'a> {
    /// Returns `None` for text that is resolved before the request, or that is the key itself, as a tag's name is.
    pub(super) fn classify<A: Api>(
        definition: &'a Definition,
        field: &'a Field,
        text: &str,
    ) -> Option<Self> {
        let form = match field.kind.element_type() {
            _ if is_sent_as_name(field, text) => KeyForm::SentName,
            _ if !looks_like_id::<A>(field, text) => return None,
            _ if A::reads_like_name(text) => KeyForm::Hostname,
            _ if may_be_tag(field, &text.into()) => KeyForm::Tag,
            Type::Text => KeyForm::Uid,
            _ => KeyForm::Number,
        };
        Some(Self {
            definition,
            field,
            form,
        })
    }

    /// Returns whether a not-found error may mean that the server has not found this key.
    pub(super) fn may_have_caused<A: Api>(&self, error: &Error) -> bool {
        let Self {
            definition, field, ..
        } = *self;
        let rest = path_after(definition, field);
        let is_blamed = |record: &RecordOf| error.message().contains(record().name);
        match self.form {
            KeyForm::SentName => true,
            // MAAS finds a disk and its machine in one query, and blames the disk for either.
            KeyForm::Hostname => {
                A::is_about_key(error) || is_invalid_choice(error) || rest.contains('{')
            }
            KeyForm::Tag | KeyForm::Number | KeyForm::Uid => {
                rest.is_empty() || acts_on_its_key(definition) || field.of.iter().any(is_blamed)
            }
        }
    }

    /// Returns whether the text has the form of an ID, but this call takes it as a name too.
    pub(super) fn is_usual_name(&self) -> bool {
        matches!(self.form, KeyForm::Hostname | KeyForm::Tag) && !is_deletion(self.definition)
    }

    /// Few names have the form of a UID. With any other key in the path, a not-found error is normally about that key.
    fn is_subject(&self) -> bool {
        let Self {
            definition, field, ..
        } = *self;
        let is_last_key = definition.operation.as_ref().is_none_or(|operation| {
            let path = operation.path.trim_end_matches('/');
            !path.contains('{') || path.ends_with(&format!("{{{}}}", field.name))
        });
        let is_list = matches!(field.kind.required().0, Type::List(_));
        !is_list && (is_last_key || acts_on_its_key(definition))
    }
}

/// Returns whether a key is looked up as a name if the server does not find it.
pub(super) fn may_also_be_name<A: Api>(
    client: &A,
    definition: &Definition,
    field: &Field,
    value: &Value,
) -> bool {
    let key = key_text(value).and_then(|text| SentKey::classify::<A>(definition, field, &text));
    key.is_some_and(|key| match key.form {
        KeyForm::SentName | KeyForm::Hostname | KeyForm::Tag => true,
        KeyForm::Number => value.is_string() || client.numbers_may_be_names(),
        KeyForm::Uid => key.is_subject(),
    })
}

/// Fails if the call must not use the object that has this `name`, and whose ID is `key`.
pub(super) fn reject_name_like_id<A: Api>(
    definition: &Definition,
    field: &Field,
    name: &str,
    key: &Value,
) -> Result<(), Error> {
    let key = to_parameter_text(key);
    let is_used = SentKey::classify::<A>(definition, field, name)
        .is_some_and(|sent| sent.form == KeyForm::SentName || sent.is_usual_name());
    if is_used || key == name {
        return Ok(());
    }

    let message = format!("no object has the ID \"{name}\", but one has that name");
    let verb = if is_deletion(definition) {
        "delete"
    } else {
        "use"
    };
    Err(Error::invalid_input(message)
        .with_operation(definition.name)
        .with_hint(format!("to {verb} that object, pass its ID `{key}`")))
}

pub(super) fn is_deletion(definition: &Definition) -> bool {
    definition.operation.as_ref().is_some_and(|operation| {
        operation.method == "DELETE" || operation.op.is_some_and(|op| op.starts_with("delete"))
    })
}

/// Returns whether the call is a deletion, or gets an object by one key even if its path continues, as in `/oci/{uid}/ecr`.
fn acts_on_its_key(definition: &Definition) -> bool {
    let has_one_key = definition
        .operation
        .as_ref()
        .is_some_and(|operation| operation.path.matches('{').count() == 1);
    is_deletion(definition)
        || definition.function == "get" && !definition.arguments.is_empty() && has_one_key
}

/// Returns whether the server rejected a form value because no object has that key.
pub(super) fn is_invalid_choice(error: &Error) -> bool {
    error.status() == Some(400) && error.message().contains("not one of the available choices")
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
