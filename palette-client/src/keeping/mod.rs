//! Lets an update keep the settings that its caller omits, although Palette's request replaces the whole object.

mod sources;

use http::Method;
use jiff::Timestamp;
use sdk_transport::definition::{Definition, Field, Operation, Options, Request, ToArg, Type, put};
use sdk_transport::{Error, ErrorKind, Suggestion, message};
use serde_json::{Map, Value};

use self::sources::{SOURCES, Source};
use crate::cluster_settings::COMPUTED_ANNOTATIONS;
use crate::{Client, MASK, has_masked_value};

/// Returns the name of a field with Palette's mask, which a request would store as the value.
pub(crate) fn find_mask<'a>(name: &'a str, value: &'a Value) -> Option<&'a str> {
    match value {
        Value::String(text) => (text == MASK || has_masked_value(text)).then_some(name),
        Value::Array(items) => items
            .iter()
            .find_map(|item| find_mask(item["name"].as_str().unwrap_or(name), item)),
        Value::Object(fields) => fields.iter().find_map(|(key, value)| match &**key {
            "value" | "values" => find_mask(name, value),
            key => find_mask(key, value),
        }),
        _ => None,
    }
}

/// Returns `stored`, with the options that the caller has set.
pub(crate) fn overlay<T: Options + ToArg>(mut stored: T, given: &T) -> Result<T, Error> {
    let mut extra = stored.give().unwrap_or_default()["extra"].take();
    let Some(Value::Object(given)) = given.give() else {
        return Ok(stored);
    };
    for (name, value) in given {
        let value = match (&*name, value, extra.as_object_mut()) {
            ("extra", Value::Object(more), Some(extra)) => {
                extra.extend(more);
                extra.clone().into()
            }
            // Rust's options have no other value for a required text that is unset.
            (_, value, _)
                if value == ""
                    && T::record()
                        .fields
                        .iter()
                        .any(|it| it.name == name && matches!(it.kind, Type::Text)) =>
            {
                continue;
            }
            (_, value, _) => value,
        };
        stored
            .set(&name, value)
            .map_err(|error| Error::invalid_input(format!("`{name}`: {error}")))?;
    }
    Ok(stored)
}

fn cannot_keep_error(option: &str, cause: &str) -> Error {
    let option = || Suggestion::argument(option);
    Error::invalid_input(message![
        "cannot keep ",
        option(),
        format!(", because {cause}")
    ])
    .with_hint(message!["pass ", option(), " too"])
}

fn is_empty(value: &Value) -> bool {
    match value {
        Value::Array(items) => items.is_empty(),
        Value::Object(fields) => fields.is_empty(),
        value => value.is_null() || value == "",
    }
}

fn without_computed(wire: &str, mut value: Value) -> Value {
    if let Some(annotations) = value
        .as_object_mut()
        .filter(|_| wire.ends_with("annotations"))
    {
        annotations.retain(|name, _| !COMPUTED_ANNOTATIONS.contains(&name.as_str()));
    }
    value
}

/// Removes a field. An empty schedule goes too, with the scan that it belongs to.
fn remove(body: &mut Map<String, Value>, wire: &str) {
    let Some((first, rest)) = wire.split_once('/') else {
        body.remove(wire);
        return;
    };
    if let Some(Value::Object(inner)) = body.get_mut(first) {
        remove(inner, rest);
        if inner.is_empty() && rest.contains("scheduledRunTime") {
            body.remove(first);
        }
    }
}

/// Fills the placeholders of `template` with the segments that the request has in the same places.
fn fill(template: &str, path: &str) -> String {
    let segments = template.split('/').zip(path.split('/'));
    let segments = segments.map(|(own, sent)| if own.starts_with('{') { sent } else { own });
    segments.collect::<Vec<_>>().join("/")
}

/// The request of an update, and the stored object that it would replace.
struct Merge<'a> {
    source: &'a Source,
    stored: &'a Value,
    now: Timestamp,
}

impl Merge<'_> {
    fn stored_at(&self, wire: &str) -> Option<&Value> {
        let value = self.stored.pointer(&self.source.locate(wire))?;
        // A patch that was due in the past would run again.
        let is_past = wire.ends_with("/onDemandPatchAfter")
            && value.as_str().and_then(|time| time.parse().ok()) <= Some(self.now);
        (!is_empty(value) && !is_past).then_some(value)
    }

    fn keep(
        &self,
        fields: &[Field],
        given: &Map<String, Value>,
        prefix: &str,
        body: &mut Map<String, Value>,
    ) -> Result<(), Error> {
        let source = self.source;
        let is_given = |name: &str| given.get(name).is_some_and(|value| !value.is_null());
        for field in fields.iter().filter(|field| !field.is_local()) {
            let wire = format!("{prefix}{}", field.wire);
            if let (Type::Record(record), Some(Value::Object(nested))) =
                (field.kind, given.get(field.name))
                && source.nested == field.name
            {
                self.keep(record().fields, nested, &format!("{wire}/"), body)?;
            }

            // The request replaces the object, so an absent field clears the setting.
            if matches!(field.kind, Type::Optional(Type::Text))
                && given.get(field.name).is_some_and(|value| value == "")
            {
                remove(body, &wire);
            }

            let mut implied = source.implied.iter();
            if is_given(field.name) || implied.any(|(name, by)| *name == field.name && is_given(by))
            {
                continue;
            }
            if let Some((_, evidence)) = source
                .unreadable
                .iter()
                .find(|(name, _)| *name == field.name)
            {
                if evidence.is_empty()
                    || self
                        .stored
                        .pointer(evidence)
                        .is_some_and(|it| !is_empty(it))
                {
                    return Err(cannot_keep_error(
                        field.name,
                        "Palette does not return it in the form that it accepts",
                    ));
                }
                continue;
            }

            let derived = source
                .derived
                .iter()
                .filter(|(name, _)| *name == field.name);
            for wire in derived.map(|(_, wire)| *wire).chain([&*wire]) {
                let Some(value) = self.stored_at(wire) else {
                    continue;
                };
                if find_mask("", value).is_some() {
                    return Err(cannot_keep_error(field.name, "Palette masks its value"));
                }
                put(body, wire, without_computed(wire, value.clone()));
            }
        }
        Ok(())
    }

    /// Keeps the labels and annotations of an object whose options have no field for them.
    fn keep_metadata(&self, definition: &Definition, body: &mut Map<String, Value>) {
        let Some(Value::Object(metadata)) = body.get_mut("metadata") else {
            return;
        };
        for name in ["annotations", "labels"] {
            let wire = format!("metadata/{name}");
            let is_option = definition
                .fields()
                .any(|field| field.wire == wire || field.wire == name);
            let stored = self.stored_at(&wire).filter(|_| !is_option).cloned();
            if let Some(Value::Object(mut kept)) =
                stored.map(|stored| without_computed(&wire, stored))
            {
                kept.extend(
                    metadata
                        .get(name)
                        .and_then(Value::as_object)
                        .cloned()
                        .unwrap_or_default(),
                );
                metadata.extend((!kept.is_empty()).then(|| (name.to_owned(), kept.into())));
            }
        }
    }
}

impl Client {
    /// Adds the stored value of each omitted option to the request of an update. Other requests stay as they are.
    pub(crate) async fn keep_omitted(
        &self,
        definition: &Definition,
        operation: &Operation,
        given: &Map<String, Value>,
        request: &mut Request,
    ) -> Result<(), Error> {
        let source = SOURCES.iter().find(|source| source.updates(operation));
        let (Some(source), Some(body)) = (source, &mut request.body) else {
            return Ok(());
        };
        let Some(stored) = self.read_stored(source, operation, &request.path).await? else {
            return Ok(());
        };

        let merge = Merge {
            source,
            stored: &stored,
            now: self.clock().now(),
        };
        let prefix = operation
            .body
            .map_or_else(String::new, |body| format!("{body}/"));
        for argument in definition.arguments {
            if let Type::Record(record) = argument.kind {
                merge.keep(record().fields, given, &prefix, body)?;
            }
        }

        merge.keep_metadata(definition, body);

        // These are the caller's values too.
        for (wire, value) in given
            .get("extra")
            .and_then(Value::as_object)
            .into_iter()
            .flatten()
        {
            put(body, &format!("{prefix}{wire}"), value.clone());
        }
        Ok(())
    }

    /// Returns `None` if there is no such object, which the update then reports or creates.
    async fn read_stored(
        &self,
        source: &Source,
        operation: &Operation,
        path: &str,
    ) -> Result<Option<Value>, Error> {
        let Some(template) = source.read_path() else {
            return Ok(Some(Value::Null));
        };
        let client = if operation.tenant {
            self.tenant()
        } else {
            self.clone()
        };
        let read = client
            .without_response_logs()
            .call(Method::GET, &fill(template, path), &[], None)
            .await;
        let mut stored = match read {
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(None),
            read => read?,
        };
        if source.list.is_empty() {
            return Ok(Some(stored));
        }

        let uid = path.rsplit('/').next().unwrap_or_default();
        let items = stored
            .pointer_mut(source.list)
            .and_then(Value::as_array_mut);
        let item = items
            .into_iter()
            .flatten()
            .find(|item| item["metadata"]["uid"] == uid || item["uid"] == uid);
        Ok(item.map(Value::take))
    }
}
