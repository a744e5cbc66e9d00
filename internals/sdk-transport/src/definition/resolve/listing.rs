//! Lists the objects that a name can refer to.

use std::{future::Future, pin::Pin};

use serde_json::{Map, Value};

use super::keys::handle_keys;
use crate::Error;
use crate::definition::{
    answer::Answer,
    arguments::CallArgs,
    block::{Api, Definition, invoke},
    request::to_parameter_text,
    schema::{Field, Record, Type},
};

/// Paths of the fields that hold an object's name.
const NAME_FIELDS: [&str; 9] = [
    "/hostname",
    "/fqdn",
    "/name",
    "/metadata/name",
    "/username",
    "/cidr",
    "/ip",
    "/spec/email_id",
    "/spec/hostname",
];

/// The call in which a name appears. Its keys identify the parent to list objects from.
#[derive(Clone, Copy)]
pub(super) struct Parent<'a> {
    pub(super) class: &'static str,
    pub(super) keys: &'a Map<String, Value>,
}

/// Lists the objects that are valid for this record's key, limited to one request. `args` holds the keys of their
/// parents.
///
/// # Errors
/// Any error from the list call.
pub async fn some_of<A: Api>(
    client: &A,
    record: &'static Record,
    args: &Map<String, Value>,
) -> Result<Vec<Value>, Error> {
    let parent = Parent {
        class: "",
        keys: args,
    };
    list_objects(client, record, parent, PagesToRead::First).await
}

/// Returns the human-readable name of an object.
pub fn name_of(object: &Value) -> Option<&str> {
    object_names(object).next()
}

pub(super) fn object_names(object: &Value) -> impl Iterator<Item = &str> {
    let names = NAME_FIELDS
        .iter()
        .filter_map(|place| object.pointer(place)?.as_str());
    // MAAS shows a partition's name only in its path.
    let path = object["path"].as_str().unwrap_or_default();
    let names = names.chain(path.strip_prefix("/dev/disk/by-dname/"));
    names.filter(|name| !name.is_empty())
}

/// Returns the other names of a tagged object, the unambiguous name first: `fabric-1/10`, `fabric-1/storage`, `10`.
pub(super) fn tag_names(record: &Record, object: &Value) -> Vec<String> {
    let Some((parent, tag)) = record.tag else {
        return Vec::new();
    };
    let parent = to_parameter_text(&object[parent]);
    let tag = to_parameter_text(&object[tag]);
    let names = object_names(object).map(|name| format!("{parent}/{name}"));
    let mut tags: Vec<String> = names.collect();
    tags.insert(0, format!("{parent}/{tag}"));
    tags.push(tag);
    tags
}

/// How many pages of a list to read.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PagesToRead {
    First,
    All,
}

type ListFuture<'a> = Pin<Box<dyn Future<Output = Result<Vec<Value>, Error>> + Send + 'a>>;

/// Lists the objects that are valid for the record's key, or none if no call lists them.
///
/// The future is boxed because the list call resolves names too, which makes it recursive.
pub(super) fn list_objects<'a, A: Api>(
    client: &'a A,
    record: &'static Record,
    parent: Parent<'_>,
    pages: PagesToRead,
) -> ListFuture<'a> {
    let list = ListCall::find::<A>(record, parent);
    Box::pin(async move {
        let mut objects = Vec::new();
        let Some(ListCall { call, keys, part }) = list else {
            return Ok(objects);
        };

        let mut page_args = CallArgs::from(keys);
        loop {
            let answer = invoke(client.clone(), &call, page_args.clone()).await?;
            let (items, next) = match answer {
                Answer::Elements { items, next, .. } => (format!("[{}]", items.join(",")), next),
                Answer::Value(items) => (items, None),
            };
            let items: Vec<Value> =
                serde_json::from_str(&items).map_err(|error| Error::decode(error.to_string()))?;

            for mut object in items {
                match part.map(|part| object[part].take()) {
                    Some(Value::Array(parts)) => objects.extend(parts),
                    Some(_) => {}
                    None => objects.push(object),
                }
            }

            match next {
                Some(page) if pages == PagesToRead::All => page_args.page = Some(page),
                _ => return Ok(objects),
            }
        }
    })
}

/// A call that lists objects.
struct ListCall {
    call: String,
    /// The key arguments that the call needs.
    keys: Map<String, Value>,
    /// The field that holds the objects, if they are nested in the listed parents.
    part: Option<&'static str>,
}

impl ListCall {
    fn find<A: Api>(record: &'static Record, parent: Parent<'_>) -> Option<Self> {
        find_parts_call::<A>(record, parent).or_else(|| find_list_call::<A>(record, parent.keys))
    }
}

/// Returns whether only the objects of the call's parent are listed.
pub(super) fn is_listed_within_parent<A: Api>(record: &'static Record, parent: Parent<'_>) -> bool {
    ListCall::find::<A>(record, parent).is_some_and(|list| !list.keys.is_empty())
}

/// Returns whether objects of this type have names that no call lists.
pub(super) fn has_unlisted_names<A: Api>(record: &'static Record, parent: Parent<'_>) -> bool {
    let is_named = |field: &Field| matches!(field.name, "name" | "metadata");
    record.fields.iter().any(is_named) && ListCall::find::<A>(record, parent).is_none()
}

/// Finds the call that lists objects of this type. If no parent is specified, the objects are read from the list of
/// their parents.
fn find_list_call<A: Api>(record: &'static Record, args: &Map<String, Value>) -> Option<ListCall> {
    let mut others = None;
    let mut via_parent = None;
    for block in A::BLOCKS {
        let Some(keys) = select_keys(handle_keys::<A>(block.class), args) else {
            continue;
        };
        let mut calls = block.calls.iter().map(|entry| &entry.definition);
        let list = calls.find(|call| call.public && call.function == "list");
        let Some(Type::Record(element)) = list.map(|call| call.answer.element_type()) else {
            continue;
        };

        let call = |part| ListCall {
            call: format!("{}.list", block.class),
            keys,
            part,
        };
        if element().name == record.name {
            return Some(call(None));
        }
        if others.is_none() && record.takes(element()) {
            others = Some(call(None));
            continue;
        }

        let holds = |field: &&Field| {
            let kind = field.kind.required().0;
            matches!(kind, Type::List(Type::Record(part)) if part().name == record.name)
        };
        let part = element().fields.iter().find(holds);
        if let (None, Some(part)) = (&via_parent, part) {
            via_parent = Some(call(Some(part.name)));
        }
    }

    others.or(via_parent)
}

/// Finds the call with which a handle lists its own parts of this type, such as the machines of a node pool.
fn find_parts_call<A: Api>(record: &'static Record, parent: Parent<'_>) -> Option<ListCall> {
    let keys = handle_keys::<A>(parent.class);
    let is_own_type = |key: &Field| key.of.iter().any(|of| of().name == record.name);
    if keys.is_empty() || keys.iter().any(is_own_type) {
        return None;
    }

    let lists_parts = |call: &&Definition| {
        matches!(
            call.answer,
            Type::List(_) | Type::Elements(_) | Type::Pages(_)
        ) && matches!(call.answer.element_type(), Type::Record(element) if element().name == record.name)
            && call
                .operation
                .as_ref()
                .is_some_and(|operation| operation.reads)
            && call
                .arguments
                .iter()
                .all(|argument| matches!(argument.kind, Type::Record(_) | Type::Optional(_)))
    };
    let blocks = A::BLOCKS.iter().filter(|block| block.class == parent.class);
    let mut calls = blocks
        .flat_map(|block| block.calls)
        .map(|entry| &entry.definition);
    Some(ListCall {
        call: format!("{}.{}", parent.class, calls.find(lists_parts)?.function),
        keys: select_keys(keys, parent.keys)?,
        part: None,
    })
}

/// Returns the arguments that are these keys, unless a key is missing.
pub(super) fn select_keys(keys: &[Field], args: &Map<String, Value>) -> Option<Map<String, Value>> {
    let entry = |key: &Field| {
        let value = args.get(key.name).filter(|value| !value.is_null())?;
        Some((key.name.to_owned(), value.clone()))
    };
    keys.iter().map(entry).collect()
}
