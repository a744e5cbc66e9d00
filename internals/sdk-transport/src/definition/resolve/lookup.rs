//! Finds the objects that have given names, and explains the names that match no object or several.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::Write,
    future::Future,
    pin::Pin,
    time::Duration,
};

use serde_json::{Map, Value};

use super::listing::{
    PagesToRead, Parent, has_unlisted_names, is_listed_within_parent, list_objects, object_names,
    tag_names,
};
use crate::definition::{
    block::Api,
    reference::objects_to_keys,
    request::{ArgPath, to_parameter_text},
    schema::{Field, Record, RecordOf, Type},
};
use crate::{Error, ErrorKind, input};

/// Maximum time to spend listing existing names for an error hint.
const SUGGESTION_TIMEOUT: Duration = Duration::from_secs(5);

/// An object that was found by its name.
#[derive(Clone, Debug)]
pub struct Named {
    /// The name that was looked up.
    pub name: String,
    /// The object's key, such as its system ID or UID.
    pub key: Value,
    /// An unambiguous identifier to suggest if several objects have this name.
    pub exact: String,
}

/// The future that [`Api::look_up`] returns.
pub type LookUp<'a> = Pin<Box<dyn Future<Output = Result<Vec<Named>, Error>> + Send + 'a>>;

/// Resolves names to keys for a field. Names that match no object are omitted.
pub(super) async fn find_keys<A: Api>(
    client: &A,
    field: &'static Field,
    names: &[String],
    parent: Parent<'_>,
) -> Result<BTreeMap<String, Value>, Error> {
    let mut found = BTreeMap::new();
    let mut missing = names.to_vec();
    for record in field.of.iter().map(|record| record()) {
        missing.retain(|name| !found.contains_key(name));
        if missing.is_empty() {
            break;
        }

        let mut objects = find_named(client, field, record, &missing, parent).await?;
        if is_found_in_any_parent::<A>(field, record, parent) {
            let is_found = |name: &&String| objects.iter().any(|object| object.name == **name);
            let others: Vec<String> = missing
                .iter()
                .filter(|name| !is_found(name))
                .cloned()
                .collect();
            if !others.is_empty() {
                let everywhere = Parent {
                    class: "",
                    keys: &Map::new(),
                };
                objects.extend(find_named(client, field, record, &others, everywhere).await?);
            }
        }

        for name in &missing {
            let matches: Vec<_> = objects
                .iter()
                .filter(|object| object.name == *name)
                .collect();
            match *matches {
                [] => {}
                [one] => _ = found.insert(name.clone(), one.key.clone()),
                _ => {
                    let exact = matches.iter().map(|object| &*object.exact);
                    return Err(ambiguous(record.name, name, exact));
                }
            }
        }
    }
    Ok(found)
}

/// Returns whether a name that the call's parent lacks may be that of another parent's object, such as the VLAN of
/// another fabric. An ID is unique among all parents, whereas a tag is not.
fn is_found_in_any_parent<A: Api>(
    field: &Field,
    record: &'static Record,
    parent: Parent<'_>,
) -> bool {
    record.tag.is_some()
        && !matches!(field.kind.element_type(), Type::Key)
        && is_listed_within_parent::<A>(record, parent)
}

/// Finds objects by name, in the client's own way or else by listing all objects of the type.
async fn find_named<A: Api>(
    client: &A,
    field: &'static Field,
    record: &'static Record,
    names: &[String],
    parent: Parent<'_>,
) -> Result<Vec<Named>, Error> {
    if let Some(found) = client.look_up(record, names) {
        return found.await;
    }

    let objects = list_objects(client, record, parent, PagesToRead::All).await?;
    let place = ArgPath::Name(&ArgPath::Root, field.name);
    let key_of = |object: &Value| objects_to_keys(field.of, &field.kind, object.clone(), &place);

    let mut found = Vec::new();
    for name in names {
        let has_name = |object: &&Value| {
            object_names(object).any(|own_name| own_name == name)
                || tag_names(record, object).contains(name)
        };
        let has_key =
            |object: &&Value| key_of(object).is_ok_and(|key| to_parameter_text(&key) == *name);
        let mut matches: Vec<_> = objects.iter().filter(has_name).collect();
        // An object's ID cannot be taken over by giving it to another object as a name.
        if !matches.is_empty()
            && let Some(identified) = objects.iter().find(has_key)
        {
            matches = vec![identified];
        }

        for object in matches {
            let key = key_of(object)?;
            let tag = tag_names(record, object).into_iter().next();
            found.push(Named {
                name: name.clone(),
                exact: tag.unwrap_or_else(|| to_parameter_text(&key)),
                key,
            });
        }
    }
    Ok(found)
}

/// Builds the error for a name that matches several objects. The error lists unambiguous alternatives.
pub fn ambiguous<'a>(kind: &str, name: &str, exact: impl Iterator<Item = &'a str>) -> Error {
    let exact: Vec<&str> = exact.collect();
    Error::invalid_input(format!("more than one {kind} is named \"{name}\""))
        .with_hint(format!("use one of: {}", format_names(&exact)))
}

/// A name that does not match any object.
pub struct Unknown {
    pub(super) field: &'static Field,
    pub(super) name: String,
    pub(super) class: &'static str,
    pub(super) keys: Map<String, Value>,
}

impl Unknown {
    fn parent(&self) -> Parent<'_> {
        Parent {
            class: self.class,
            keys: &self.keys,
        }
    }

    pub(super) async fn is_found_by<A: Api>(&self, client: &A) -> bool {
        let Some(record) = self.field.of.first() else {
            return false;
        };
        let names = std::slice::from_ref(&self.name);
        let found = find_named(client, self.field, record(), names, self.parent()).await;
        found.is_ok_and(|found| !found.is_empty())
    }

    pub(super) fn not_found_error(&self) -> Error {
        let kind = self
            .field
            .of
            .first()
            .map_or("object", |record| record().name);
        let message = format!("{kind} \"{}\" not found", self.name);
        Error::new(ErrorKind::NotFound, message)
    }

    /// Returns an error if an object may have the name, although no lookup can find it.
    pub(super) fn unlisted_error<A: Api>(&self, client: &A) -> Option<Error> {
        let is_unlisted = |record: &RecordOf| {
            client.look_up(record(), &[]).is_none()
                && has_unlisted_names::<A>(record(), self.parent())
        };
        let record = self.field.of.first()?();
        self.field.of.iter().all(is_unlisted).then(|| {
            let name = &self.name;
            let kind = record.name;
            let message =
                format!("\"{name}\" is not an ID, and this call cannot find a {kind} by name");
            Error::invalid_input(message).with_hint("pass the object's ID")
        })
    }

    pub(super) async fn add_similar_names_hint<A: Api>(&self, client: &A, error: Error) -> Error {
        let mut names = BTreeSet::new();
        let similar = |record: &&RecordOf| client.names_similar(record());
        for record in self.field.of.iter().filter(similar) {
            // Use a timeout, because a large MAAS region takes minutes to list its machines.
            let list_objects = list_objects(client, record(), self.parent(), PagesToRead::All);
            let objects = tokio::time::timeout(SUGGESTION_TIMEOUT, list_objects).await;
            let objects = objects.ok().and_then(Result::ok).unwrap_or_default();
            let has_name = |object: &Value| {
                let key = record().key.and_then(|key| object[key].as_str());
                object_names(object)
                    .chain(key)
                    .any(|name| name == self.name)
            };
            // The object exists, so the server had another reason.
            if objects.iter().any(has_name) {
                return error;
            }

            let first = objects
                .iter()
                .filter_map(|object| object_names(object).next());
            names.extend(first.map(str::to_owned));
        }
        let names = input::sort_by_similarity(&self.name, names.iter().map(String::as_str));
        if names.is_empty() {
            return error;
        }
        error.with_hint(format!("use one of: {}", format_names(&names)))
    }
}

/// Formats the first ten names in quotes, and counts the rest.
fn format_names(names: &[&str]) -> String {
    let mut text = String::new();
    for (index, name) in names.iter().take(10).enumerate() {
        let _ = write!(text, "{}\"{name}\"", if index == 0 { "" } else { ", " });
    }
    if names.len() > 10 {
        let _ = write!(text, " and {} more", names.len() - 10);
    }
    text
}
