//! Replaces the names in a call's arguments with keys, before the request is sent.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::keys::{
    class_of, handle_keys, has_key_format, key_text, requires_numeric_key, takes_names, visit_keys,
};
use super::listing::{PagesToRead, Parent, list_objects, object_names, select_keys};
use super::lookup::Unknown;
use super::rules::reject_name_like_id;
use super::source::{Source, find_keys_once};
use crate::definition::{
    arguments::CallArgs,
    block::{Api, Definition},
    request::ArgPath,
    schema::{Field, Type},
    shorthand::expand_references,
};
use crate::{Error, Suggestion, message};

/// The values of one key field that need a lookup.
pub(super) struct References {
    /// The argument that is, or contains, the key field.
    argument: &'static Field,
    pub(super) field: &'static Field,
    pub(super) source: Source,
    pub(super) texts: Vec<String>,
}

impl References {
    /// Collects the keys for which `select` is true. A handle's keys come first, because they identify the parent.
    pub(super) fn find(
        keys: &'static [Field],
        definition: &Definition,
        args: &mut CallArgs,
        select: &dyn Fn(&Field, &Value, Source) -> bool,
    ) -> Vec<Self> {
        let keys = keys.iter().map(|key| (key, Source::Handle));
        let arguments = definition.fields().map(|field| (field, Source::Argument));

        let mut found: Vec<Self> = Vec::new();
        for (argument, source) in keys.chain(arguments) {
            let Some(value) = args.values_mut().get_mut(argument.name) else {
                continue;
            };

            let first = found.len();
            visit_keys(argument, value, &mut |field, value| {
                let (Some(text), true) = (key_text(value), select(field, value, source)) else {
                    return;
                };
                let text = text.into_owned();
                match found[first..]
                    .iter_mut()
                    .find(|references| std::ptr::eq(references.field, field))
                {
                    Some(same) => same.texts.push(text),
                    None => found.push(Self {
                        argument,
                        field,
                        source,
                        texts: vec![text],
                    }),
                }
            });
        }

        for references in &mut found {
            references.texts = references
                .texts
                .drain(..)
                .collect::<BTreeSet<_>>()
                .into_iter()
                .collect::<Vec<_>>();
        }
        found
    }

    /// Replaces the names that were found with their keys, and returns the other names.
    pub(super) fn replace<A: Api>(
        &self,
        class: &'static str,
        args: &mut CallArgs,
        found: &BTreeMap<String, Value>,
    ) -> Vec<Unknown> {
        if let Some(value) = args.values_mut().get_mut(self.argument.name) {
            visit_keys(self.argument, value, &mut |field, value| {
                let key = key_text(value).and_then(|name| found.get(&*name));
                if let (true, Some(key)) = (std::ptr::eq(field, self.field), key) {
                    *value = key.clone();
                }
            });
        }

        let missing = self.texts.iter().filter(|name| !found.contains_key(*name));
        let unknown = missing.map(|name| Unknown {
            field: self.field,
            name: name.clone(),
            class,
            keys: select_keys(handle_keys::<A>(class), args.values()).unwrap_or_default(),
        });
        unknown.collect()
    }
}

/// Replaces the names in a call's arguments with keys. Returns the names that match no object; they are sent unchanged.
///
/// # Errors
/// - [`NotFound`](crate::ErrorKind::NotFound) if a name matches no object and the server accepts only a numeric ID.
/// - [`InvalidInput`](crate::ErrorKind::InvalidInput) if a name matches several objects.
/// - Any error from the lookup.
pub async fn resolve<A: Api>(
    client: &A,
    definition: &'static Definition,
    args: &mut CallArgs,
) -> Result<Vec<Unknown>, Error> {
    let class = class_of::<A>(definition);
    resolve_names(client, class, handle_keys::<A>(class), definition, args).await
}

/// Like [`resolve`], for a hand-written call. It skips the handle's keys, which are [`Target`](super::Target)s.
pub(in crate::definition) async fn resolve_arguments<A: Api>(
    client: &A,
    definition: &'static Definition,
    args: &mut CallArgs,
) -> Result<(), Error> {
    let resolved = resolve_names(client, class_of::<A>(definition), &[], definition, args);
    Box::pin(resolved).await.map(drop)
}

/// Resolves the typed arguments of a hand-written call, which `put` adds. Returns `None` if no name was replaced.
///
/// # Errors
/// The same errors as [`resolve`].
pub async fn resolve_typed_arguments<A: Api>(
    client: &A,
    definition: &'static Definition,
    put: &(dyn Fn(&mut CallArgs) + Sync),
) -> Result<Option<CallArgs>, Error> {
    if !definition.fields().any(takes_names::<A>) {
        return Ok(None);
    }

    let mut args = CallArgs::new();
    put(&mut args);
    let given = args.values().clone();
    resolve_arguments(client, definition, &mut args).await?;
    Ok((*args.values() != given).then_some(args))
}

pub(super) async fn resolve_names<A: Api>(
    client: &A,
    class: &'static str,
    keys: &'static [Field],
    definition: &'static Definition,
    args: &mut CallArgs,
) -> Result<Vec<Unknown>, Error> {
    expand_references::<A>(definition.fields(), args.values_mut(), &ArgPath::Root)
        .map_err(|error| error.with_operation(definition.name))?;
    reject_numeric_names(client, class, definition, args).await?;
    Box::pin(convert_numeric_text(client, class, keys, definition, args)).await?;

    let names = References::find(keys, definition, args, &|field, value, source| {
        value.as_str().is_some_and(|text| {
            let is_name = !text.trim().is_empty() && !has_key_format::<A>(field, text);
            is_name || source.cached_key(client, field, text).is_some()
        })
    });
    let mut unknown = Vec::new();
    for names in names {
        let parent = Parent {
            class,
            keys: args.values(),
        };
        let found = find_keys_once(client, names.field, &names.texts, parent, names.source).await;
        let found = found.map_err(|error| error.with_operation(definition.name))?;
        unknown.extend(names.replace::<A>(class, args, &found));
    }

    let unsendable = unknown
        .iter()
        .find(|unknown| requires_numeric_key(unknown.field));
    if let Some(unsendable) = unsendable {
        let error = unsendable.not_found_error().with_operation(definition.name);
        return Err(unsendable.add_similar_names_hint(client, error).await);
    }
    Ok(unknown)
}

/// Converts text such as `"12"` to a number in a field that takes a numeric ID, unless it is only an object's name.
async fn convert_numeric_text<A: Api>(
    client: &A,
    class: &'static str,
    keys: &'static [Field],
    definition: &'static Definition,
    args: &mut CallArgs,
) -> Result<(), Error> {
    let number_of = |text: &str| text.parse::<i64>().ok();
    let all = References::find(keys, definition, args, &|field, value, _| {
        matches!(field.kind.element_type(), Type::Integer | Type::Count)
            && value.as_str().and_then(number_of).is_some()
    });

    for ids in all {
        let parent = Parent {
            class,
            keys: args.values(),
        };
        let found = find_keys_once(client, ids.field, &ids.texts, parent, ids.source).await;
        let mut found = found.map_err(|error| error.with_operation(definition.name))?;
        for (name, key) in &found {
            reject_name_like_id::<A>(definition, ids.field, name, key)?;
        }

        for text in &ids.texts {
            found
                .entry(text.clone())
                .or_insert_with(|| number_of(text).into());
        }
        ids.replace::<A>(class, args, &found);
    }
    Ok(())
}

/// Rejects a number in a field that takes a name. The hint names the object that has this ID.
async fn reject_numeric_names<A: Api>(
    client: &A,
    class: &'static str,
    definition: &'static Definition,
    args: &CallArgs,
) -> Result<(), Error> {
    let mut found = None;
    for field in definition.fields() {
        if let Some(mut value) = args.values().get(field.name).cloned() {
            visit_keys(field, &mut value, &mut |field, value| {
                let takes_name = matches!(field.kind.element_type(), Type::Text);
                if takes_name && value.is_i64() && has_key_format::<A>(field, &value.to_string()) {
                    found = found.take().or_else(|| Some((field, value.clone())));
                }
            });
        }
    }
    let Some((field, number)) = found else {
        return Ok(());
    };
    let Some(record) = field.of.first().map(|record| record()) else {
        return Ok(());
    };

    let parent = Parent {
        class,
        keys: args.values(),
    };
    // If listing fails, the type check still rejects the number, without a hint.
    let objects = list_objects(client, record, parent, PagesToRead::All)
        .await
        .unwrap_or_default();
    let same = objects
        .iter()
        .find(|object| object.get("id") == Some(&number));
    let Some(name) = same.and_then(|object| object_names(object).next()) else {
        return Ok(());
    };

    let message = message![
        Suggestion::argument(field.name),
        " must be a name, not a number"
    ];
    Err(Error::invalid_input(message)
        .with_operation(definition.name)
        .with_hint(format!(
            "use \"{name}\", the name of {} {number}",
            record.name
        )))
}
