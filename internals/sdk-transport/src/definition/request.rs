//! Builds a request from a call's definition and arguments.

use std::{borrow::Cow, fmt};

use base64::{Engine, engine::general_purpose::STANDARD};
use jiff::Timestamp;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::{Map, Value};

use super::{
    arguments::CallArgs,
    block::{BytesAs, Definition, Operation},
    model::respell,
    reference::{KIND, objects_to_keys, replace_objects_in_fields, tagged_type_name, unmarked},
    schema::{Choices, Field, Input, Record, Type},
};
use crate::{Error, Secret, Suggestion, input, message, redact::gives_access};

/// The characters to escape in a path segment. Names such as `name:lab` stay readable.
const SEGMENT_ESCAPE_SET: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'.')
    .remove(b'_')
    .remove(b'~')
    .remove(b':')
    .remove(b'@');
const PATH_ESCAPE_SET: &AsciiSet = &SEGMENT_ESCAPE_SET.remove(b'/');

/// The contents of a request, before the base URL and the API's encoding are applied.
#[derive(Clone, Default)]
pub struct Request {
    /// The percent-encoded path of the request URL.
    pub path: String,
    /// The request's query parameters, excluding the MAAS `op` parameter.
    pub query: Vec<(String, String)>,
    /// The fields of the request body, or `None` if the call sends no body.
    pub body: Option<Map<String, Value>>,
    /// The binary arguments with their field names, or `None` if the call sends them as base64.
    pub files: Option<Vec<(&'static str, Vec<u8>)>>,
    /// Secrets in the request, such as passwords, which must be redacted if a response echoes them.
    pub secrets: Vec<Secret>,
    /// A potentially large secret that is redacted only from the response to this call.
    pub confidential: Option<Secret>,
}

/// The path of a value within the arguments.
pub(super) enum ArgPath<'a> {
    Root,
    Name(&'a Self, &'a str),
    Index(&'a Self, usize),
}

impl fmt::Display for ArgPath<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Root => Ok(()),
            Self::Name(Self::Root, name) => f.write_str(name),
            Self::Name(outer, name) => write!(f, "{outer}.{name}"),
            Self::Index(outer, index) => write!(f, "{outer}[{index}]"),
        }
    }
}

impl ArgPath<'_> {
    pub(super) fn invalid_argument_error(&self, what: impl fmt::Display) -> Error {
        Error::invalid_input(message![Suggestion::argument(self), format!(" {what}")])
    }

    fn wrong_type_error(&self, what: &str, value: &Value) -> Error {
        self.invalid_argument_error(format!("must be {what}, not {}", describe_value(value)))
    }
}

/// Describes the type of a value for an error message.
pub(super) fn describe_value(value: &Value) -> Cow<'_, str> {
    let what = match value {
        Value::Null => "null",
        Value::Bool(_) => "a boolean",
        Value::Number(number) if number.as_f64() < Some(0.0) => "a negative number",
        Value::Number(number) if number.is_f64() => "a decimal number",
        Value::Number(_) => "a number",
        Value::String(_) => "text",
        Value::Array(_) => "a list",
        Value::Object(object) => match tagged_type_name(object) {
            Some(kind) => return format!("an object of type {kind}").into(),
            None => "an object",
        },
    };
    what.into()
}

impl Definition {
    /// Whether an argument is optional, but keeps its position because required text follows it.
    pub fn is_leading_optional(&self, name: &str) -> bool {
        let mut rest = self
            .arguments
            .iter()
            .skip_while(|argument| argument.name != name);
        rest.next()
            .is_some_and(|argument| matches!(argument.kind, Type::Optional(_)))
            && rest.any(|later| matches!(later.kind, Type::Text))
    }

    /// Builds the request for these arguments.
    ///
    /// Returns `None` if a filter is an empty list. Such a filter matches nothing, so no request is needed.
    ///
    /// # Errors
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput), with the name of the unknown, missing or malformed argument.
    pub fn request(
        &self,
        operation: &Operation,
        given: CallArgs,
    ) -> Result<Option<Request>, Error> {
        let mut writer = RequestWriter::new(operation);
        self.write_request(operation, given, &mut writer)
            .map_err(|error| error.with_operation(self.name))?;
        match writer.empty {
            None => Ok(Some(writer.request)),
            Some(_) if self.returns_list() => Ok(None),
            Some(name) => Err(Error::invalid_input(message![
                Suggestion::argument(name),
                " is an empty list, which matches nothing"
            ])
            .with_hint("omit it to match any value")
            .with_operation(self.name)),
        }
    }

    fn returns_list(&self) -> bool {
        matches!(
            self.answer,
            Type::List(_) | Type::Elements(_) | Type::Pages(_)
        )
    }

    fn write_request(
        &self,
        operation: &Operation,
        given: CallArgs,
        writer: &mut RequestWriter,
    ) -> Result<(), Error> {
        writer.request.query.clone_from(&given.query);
        let mut given = given.into_values();
        let path = self.expand_path(operation.path, &mut given)?;
        writer.request.path = path;
        let in_path = |field: &&Field| {
            ["{", "{+"]
                .iter()
                .all(|brace| !operation.path.contains(&format!("{brace}{}}}", field.name)))
        };
        self.write_arguments(self.arguments.iter().filter(in_path), given, writer)
    }

    fn write_arguments(
        &self,
        arguments: impl Iterator<Item = &'static Field>,
        mut given: Map<String, Value>,
        writer: &mut RequestWriter,
    ) -> Result<(), Error> {
        let mut fields = vec![];
        let mut other_names = vec![];

        for argument in arguments {
            match as_options_record(&argument.kind) {
                Some((record, options)) => {
                    fields.extend(record.fields);
                    other_names.push("extra");
                    writer.write_options(record, options, &mut given)?;
                }
                None if matches!(argument.kind, Type::Wait) => {
                    for name in ["timeout", "min_delay", "max_delay"] {
                        other_names.push(name);
                        let place = ArgPath::Name(&ArgPath::Root, name);
                        match given.remove(name) {
                            None | Some(Value::Null | Value::Number(_)) => {}
                            Some(other) => return Err(place.wrong_type_error("a duration", &other)),
                        }
                    }
                }
                None => {
                    fields.push(argument);
                    writer.write_argument(argument, &mut given)?;
                }
            }
        }

        match given.keys().next() {
            Some(name) => Err(unknown_option(name, &fields, &other_names)),
            None => Ok(()),
        }
    }

    /// Replaces objects with their keys, for a call that has a custom implementation.
    ///
    /// # Errors
    /// Same as [`Definition::request`].
    pub(crate) fn replace_objects_with_keys(&self, given: &mut CallArgs) -> Result<(), Error> {
        replace_objects_in_fields(self.fields(), given.values_mut(), &ArgPath::Root)
    }

    /// Validates the arguments of a call that has a custom implementation.
    ///
    /// # Errors
    /// Same as [`Definition::request`].
    pub(crate) fn validate_arguments<'a>(
        &self,
        keys: impl Iterator<Item = &'a Field>,
        given: &CallArgs,
    ) -> Result<(), Error> {
        let mut given = given.values().clone();
        for key in keys {
            given.remove(key.name);
        }
        let mut writer = RequestWriter {
            request: Request::default(),
            in_query: false,
            prefix: "",
            empty: None,
            replaces: false,
        };
        self.write_arguments(self.arguments.iter(), given, &mut writer)
    }

    /// Fills `{name}` with an escaped argument and `{+name}` with one that may contain slashes.
    fn expand_path(&self, template: &str, given: &mut Map<String, Value>) -> Result<String, Error> {
        let mut path = String::new();
        let mut rest = template;
        while let Some((before, after)) = rest.split_once('{') {
            let (name, after) = after.split_once('}').unwrap_or((after, ""));
            let (name, set) = match name.strip_prefix('+') {
                Some(name) => (name, PATH_ESCAPE_SET),
                None => (name, SEGMENT_ESCAPE_SET),
            };

            let place = ArgPath::Name(&ArgPath::Root, name);
            let value = given
                .remove(name)
                .ok_or_else(|| place.invalid_argument_error("is required"))?;
            let argument = self.arguments.iter().find(|argument| argument.name == name);
            let value = match argument {
                Some(argument) => RequestWriter::encode_field_value(
                    argument,
                    value,
                    &place,
                    &mut Request::default(),
                )?,
                None => value,
            };

            let text = to_parameter_text(&value);
            // An empty argument would address the whole collection, and `.` or `..` would change the path.
            if text
                .split('/')
                .any(|segment| matches!(segment, "" | "." | ".."))
            {
                return Err(place
                    .invalid_argument_error(format!(
                        "is `{text}`, which is not valid in a URL path"
                    ))
                    .with_hint(format!(
                        "pass the {} of a single object",
                        name.replace('_', " ")
                    )));
            }

            path.push_str(before);
            path.extend(utf8_percent_encode(&text, set));
            rest = after;
        }

        path.push_str(rest);
        Ok(path)
    }
}

/// Builds the error for an unknown option. Its hint has the names in the spelling of the caller's language.
fn unknown_option(name: &str, fields: &[&'static Field], other_names: &[&'static str]) -> Error {
    let names = fields.iter().map(|field| field.name);
    let known: Vec<_> = names.chain(other_names.iter().copied()).collect();
    // Also recognize the API's own field names, which users know from the vendor's tools.
    let aliases: Vec<_> = fields
        .iter()
        .map(|field| (field.wire, field.name))
        .collect();

    input::unknown_spelled(name, &known, &aliases, |name| {
        let is_duration = match fields.iter().find(|field| field.name == name) {
            Some(field) => matches!(field.kind.required().0, Type::Duration),
            None => name != "extra",
        };
        Suggestion::OptionName { name, is_duration }.into()
    })
}

/// Rejects a map for a list, such as a pool's `labels`, and names the option that takes one, such as `node_labels`.
fn check_for_sibling_map(
    record: &Record,
    field: &Field,
    value: Option<&Value>,
    place: &ArgPath<'_>,
) -> Result<(), Error> {
    let is_sibling = |other: &&Field| {
        matches!(other.kind, Type::Map(_)) && other.name.strip_suffix(field.name) == Some("node_")
    };
    if let Some(value) = value.filter(|value| value.is_object())
        && let Some(sibling) = record.fields.iter().find(is_sibling)
    {
        let name = Suggestion::OptionName {
            name: sibling.name,
            is_duration: false,
        };
        return Err(place.wrong_type_error("a list", value).with_hint(message![
            "for Kubernetes ",
            field.name,
            ", use `",
            name,
            "`"
        ]));
    }
    Ok(())
}

fn as_options_record(kind: &Type) -> Option<(&'static Record, &'static Input)> {
    match kind {
        Type::Record(record) => {
            let record = record();
            Some((record, record.input.as_ref()?))
        }
        _ => None,
    }
}

/// Formats a value for a path, a query or a form.
pub(super) fn to_parameter_text(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Null => String::new(),
        other => other.to_string(),
    }
}

/// Stores a value at `a/b/c` of an object (a JSON pointer without its first slash).
pub fn put(object: &mut Map<String, Value>, path: &str, value: Value) {
    let (key, rest) = path.split_once('/').unwrap_or((path, ""));
    let key = key.replace("~1", "/").replace("~0", "~");
    if rest.is_empty() {
        object.insert(key, value);
        return;
    }
    let place = object.entry(key).or_insert(Value::Null);
    if !place.is_object() {
        *place = Value::Object(Map::new());
    }
    if let Value::Object(inner) = place {
        put(inner, rest, value);
    }
}

struct RequestWriter {
    request: Request,
    in_query: bool,
    prefix: &'static str,
    /// The name of a list argument that is empty and so matches nothing.
    empty: Option<&'static str>,
    /// Whether the call replaces the stored values, so that an empty list clears them.
    replaces: bool,
}

impl RequestWriter {
    fn new(operation: &Operation) -> Self {
        let in_query = matches!(operation.method, "GET" | "DELETE") && operation.body.is_none();
        Self {
            request: Request {
                body: (!in_query).then(Map::new),
                files: (operation.bytes != BytesAs::Base64).then(Vec::new),
                ..Request::default()
            },
            in_query,
            prefix: operation.body.unwrap_or_default(),
            empty: None,
            replaces: operation.method == "PUT",
        }
    }

    fn write_parameter(&mut self, wire: &str, value: Value) {
        let in_query = wire.strip_prefix('?');
        if in_query.is_none() && !self.in_query {
            let body = self.request.body.get_or_insert_default();
            match self.prefix {
                "" => put(body, wire, value),
                prefix => put(body, &format!("{prefix}/{wire}"), value),
            }
            return;
        }
        let name = in_query.unwrap_or(wire);
        match value {
            Value::Array(values) => {
                let values = values
                    .iter()
                    .map(|value| (name.to_owned(), to_parameter_text(value)));
                self.request.query.extend(values);
            }
            one => self
                .request
                .query
                .push((name.to_owned(), to_parameter_text(&one))),
        }
    }

    fn write_argument(
        &mut self,
        argument: &'static Field,
        given: &mut Map<String, Value>,
    ) -> Result<(), Error> {
        let place = ArgPath::Name(&ArgPath::Root, argument.name);
        let (_, optional) = argument.kind.required();
        match given.remove(argument.name) {
            None | Some(Value::Null) if optional => Ok(()),
            None => Err(place.invalid_argument_error("is required")),
            Some(value) if is_file(argument, &self.request) => {
                add_file(argument, &value, &place, &mut self.request)
            }
            Some(value) => {
                // The list acts as a filter: without it, the call applies to all objects.
                let is_list = matches!(argument.kind.required().0, Type::List(_));
                let is_filter = optional && is_list && !argument.of.is_empty();
                if is_filter {
                    check_filter(&argument.kind, Some(&value), &place)?;
                }

                let value = Self::encode_field_value(argument, value, &place, &mut self.request)?;
                if value.as_array().is_some_and(Vec::is_empty) && !self.replaces {
                    self.empty.get_or_insert(argument.name);
                }

                // Each map entry is sent as a separate field.
                match (argument.kind, value) {
                    (Type::Map(_), Value::Object(pairs)) => {
                        for (name, value) in pairs {
                            self.write_parameter(&name, value);
                        }
                    }
                    (_, value) => self.write_parameter(argument.wire, value),
                }
                Ok(())
            }
        }
    }

    /// Writes the options of a call, which are passed alongside its other arguments.
    fn write_options(
        &mut self,
        record: &'static Record,
        options: &'static Input,
        given: &mut Map<String, Value>,
    ) -> Result<(), Error> {
        let original_args = given.clone();
        let extra = given.remove("extra");

        for field in record.fields {
            let value = given.remove(field.name);
            let place = ArgPath::Name(&ArgPath::Root, field.name);
            if options.filter {
                check_filter(&field.kind, value.as_ref(), &place)?;
                // An empty exclusion list filters nothing.
                if value
                    .as_ref()
                    .and_then(Value::as_array)
                    .is_some_and(Vec::is_empty)
                    && !field.name.starts_with("not_")
                {
                    self.empty.get_or_insert(field.name);
                    continue;
                }
            }

            check_for_sibling_map(record, field, value.as_ref(), &place)?;
            match Self::encode_option(field, value, &place, &mut self.request)? {
                // The wire name `*` sends each map entry as a separate field.
                Some(Value::Object(pairs)) if field.wire == "*" => {
                    for (name, value) in pairs {
                        self.write_parameter(&name, value);
                    }
                }
                Some(value) if !field.is_local() => self.write_parameter(field.wire, value),
                _ => {}
            }
        }

        if let Some(finish) = options.finish {
            let body = self.request.body.get_or_insert_default();
            finish(&original_args, body).map_err(|problem| {
                ArgPath::Name(&ArgPath::Root, &problem.field).invalid_argument_error(problem.what)
            })?;
        }

        match extra {
            None | Some(Value::Null) => {}
            Some(Value::Object(extra)) => {
                for (wire, value) in extra {
                    self.write_parameter(&wire, value);
                }
            }
            Some(other) => {
                return Err(
                    ArgPath::Name(&ArgPath::Root, "extra").wrong_type_error("an object", &other)
                );
            }
        }
        Ok(())
    }

    /// Encodes one option. Returns `None` if the option adds no field to the request.
    fn encode_option(
        field: &'static Field,
        value: Option<Value>,
        place: &ArgPath<'_>,
        request: &mut Request,
    ) -> Result<Option<Value>, Error> {
        let value = match (value, field.kind) {
            (Some(Value::Null), Type::Patch(_)) => return Ok(Some(Value::Null)),
            (None | Some(Value::Null), Type::Boolean) => return Ok(Some(false.into())),
            (
                None | Some(Value::Null),
                Type::Optional(_) | Type::Patch(_) | Type::List(_) | Type::Map(_),
            ) => {
                return Ok(None);
            }
            (None | Some(Value::Null), _) => {
                return Err(place.invalid_argument_error("is required"));
            }
            (Some(value), _) => value,
        };

        if is_file(field, request) {
            return add_file(field, &value, place, request).map(|()| None);
        }

        let value = Self::encode_field_value(field, value, place, request)?;
        match (&value, field.kind) {
            // A field with a custom encoder may give the empty string a meaning.
            (Value::String(text), Type::Text | Type::Secret)
                if text.is_empty() && field.written.is_none() =>
            {
                Err(place.invalid_argument_error("must not be empty"))
            }
            (Value::Array(values), Type::List(_)) if values.is_empty() => Ok(None),
            (Value::Object(pairs), Type::Map(_)) if pairs.is_empty() => Ok(None),
            _ => Ok(Some(value)),
        }
    }

    /// Encodes a value for the request: objects become keys, names use the API's spelling, and bytes become base64.
    fn encode_field_value(
        field: &Field,
        value: Value,
        place: &ArgPath<'_>,
        request: &mut Request,
    ) -> Result<Value, Error> {
        let value = if field.of.is_empty() {
            value
        } else {
            objects_to_keys(field.of, &field.kind, value, place)?
        };
        let value = encode_as_type(&field.kind, respell(field, value), place, request)?;
        Ok(match (field.written, field.spelt) {
            (Some(write), _) => write(&value)
                .map_err(|what| place.invalid_argument_error(what))?
                .into(),
            (None, Some(spell)) => apply_spelling(spell, value),
            (None, None) => value,
        })
    }
}

/// Rejects an empty filter value. Treating it as "any" would match more than the caller intended.
fn check_filter(kind: &Type, value: Option<&Value>, place: &ArgPath<'_>) -> Result<(), Error> {
    let is_list = matches!(kind.required().0, Type::List(_) | Type::CommaList);
    match value {
        Some(Value::Null) => {
            Err(place.invalid_argument_error("is null; omit it or pass `ANY` to match any value"))
        }
        Some(Value::String(text)) if text.trim().is_empty() => {
            Err(place.invalid_argument_error("is empty; omit it to match any value"))
        }
        // The APIs ignore an empty string, and split values at commas.
        Some(value) if is_list && has_blank_item(value) => Err(place
            .invalid_argument_error(
                "contains an empty string, which would match more than intended",
            )
            .with_hint("check for an unset variable, or omit the filter to match any value")),
        _ => Ok(()),
    }
}

/// Returns whether a list or a comma-separated string contains a blank item.
fn has_blank_item(value: &Value) -> bool {
    match value {
        Value::Array(values) => values.iter().any(has_blank_item),
        Value::String(text) => text.split(',').any(|part| part.trim().is_empty()),
        _ => false,
    }
}

fn is_file(field: &Field, request: &Request) -> bool {
    request.files.is_some() && matches!(field.kind.required().0, Type::Bytes)
}

fn add_file(
    field: &'static Field,
    value: &Value,
    place: &ArgPath<'_>,
    request: &mut Request,
) -> Result<(), Error> {
    let content = match (value, value.get("base64").and_then(Value::as_str)) {
        (Value::String(text), _) => text.clone().into_bytes(),
        (_, Some(encoded)) => STANDARD
            .decode(encoded)
            .map_err(|_| place.invalid_argument_error("is not valid base64"))?,
        _ => return Err(place.wrong_type_error("text or bytes", value)),
    };
    request
        .files
        .get_or_insert_default()
        .push((field.wire, content));
    Ok(())
}

fn apply_spelling(spell: fn(&str) -> String, value: Value) -> Value {
    match value {
        Value::String(text) => spell(&text).into(),
        Value::Array(values) => values
            .into_iter()
            .map(|value| apply_spelling(spell, value))
            .collect(),
        other => other,
    }
}

/// Returns whether the value is a serialized secret, which would overwrite the real one.
fn is_masked(value: &Value) -> bool {
    match value {
        Value::Object(values) => values.values().any(is_masked),
        value => value == crate::redact::MASK,
    }
}

fn encode_as_type(
    kind: &Type,
    value: Value,
    place: &ArgPath<'_>,
    request: &mut Request,
) -> Result<Value, Error> {
    let refused = match (kind, value) {
        (Type::Optional(inner) | Type::Patch(inner), value) => {
            return encode_as_type(inner, value, place, request);
        }
        (Type::Record(record), value) => return encode_record(record(), value, place, request),
        (Type::Choice(choices), value) => return encode_enum_value(choices(), &value, place),
        (Type::Json | Type::Nothing | Type::Wait | Type::OneOf(_), value) => {
            return Ok(unmarked(value));
        }
        (Type::Boolean, value @ Value::Bool(_))
        | (Type::Number, value @ Value::Number(_))
        | (Type::Text | Type::CommaList, value @ Value::String(_)) => return Ok(value),
        (Type::Integer, Value::Number(number)) if !number.is_f64() => return Ok(number.into()),
        (Type::Count, Value::Number(number)) if number.is_u64() => return Ok(number.into()),
        (Type::Integer | Type::Count, Value::Number(number)) if number.is_f64() => {
            match number.as_f64().and_then(super::normalize::to_integer) {
                Some(integer) => return encode_as_type(kind, integer.into(), place, request),
                None => number.into(),
            }
        }
        (Type::Duration, Value::Number(seconds)) if seconds.as_f64() >= Some(0.0) => {
            return Ok(seconds.into());
        }
        (Type::Key, value @ (Value::String(_) | Value::Number(_))) => {
            return Ok(to_parameter_text(&value).into());
        }
        (Type::Time, Value::String(text)) => {
            return match text.parse::<Timestamp>() {
                Ok(time) => Ok(format!("{time:.3}").into()),
                Err(_) => Err(place
                    .invalid_argument_error("is not a timestamp such as `2026-01-31T12:00:00Z`")),
            };
        }
        (Type::Secret | Type::Secrets, value) if is_masked(&value) => {
            return Err(place
                .invalid_argument_error("has the mask `***` in place of a secret")
                .with_hint(
                    "a secret is masked when it is serialized or printed; pass its exposed value",
                ));
        }
        (Type::Secret, Value::String(text)) => {
            request.secrets.push(Secret::new(text.as_str()));
            return Ok(text.into());
        }
        (Type::Secrets, Value::Object(values)) => {
            for (name, value) in &values {
                if gives_access(name) {
                    request
                        .secrets
                        .push(Secret::new(self::to_parameter_text(value)));
                }
            }
            return Ok(Value::Object(values).to_string().into());
        }
        (Type::Bytes, value) => match encode_base64(&value, place, request)? {
            Some(encoded) => return Ok(encoded.into()),
            None => value,
        },
        (Type::CommaList, Value::Array(values)) => {
            if let Some(index) = values.iter().position(Value::is_null) {
                return Err(ArgPath::Index(place, index).wrong_type_error("text", &Value::Null));
            }
            let texts: Vec<_> = values.iter().map(to_parameter_text).collect();
            return Ok(texts.join(",").into());
        }
        (Type::List(inner) | Type::Elements(inner) | Type::Pages(inner), Value::Array(values)) => {
            return values
                .into_iter()
                .enumerate()
                .map(|(index, value)| {
                    encode_as_type(inner, value, &ArgPath::Index(place, index), request)
                })
                .collect();
        }
        // Accept a single value in place of a list.
        (Type::List(inner), one) if !one.is_null() && (!one.is_object() || inner.is_object()) => {
            return Ok(Value::Array(vec![encode_as_type(
                inner, one, place, request,
            )?]));
        }
        (Type::Map(inner), Value::Object(pairs)) => {
            let pairs = pairs.into_iter().map(|(name, value)| {
                let value = encode_as_type(inner, value, &ArgPath::Name(place, &name), request)?;
                Ok((name, value))
            });
            return pairs
                .collect::<Result<Map<_, _>, Error>>()
                .map(Value::Object);
        }
        (_, refused) => refused,
    };
    Err(place.wrong_type_error(kind.describe(), &refused))
}

fn encode_record(
    record: &'static Record,
    value: Value,
    place: &ArgPath<'_>,
    request: &mut Request,
) -> Result<Value, Error> {
    let Value::Object(mut given) = value else {
        let names = Vec::from_iter(record.fields.iter().map(|field| field.name));
        let error = place.wrong_type_error("an object", &value);
        return Err(error.with_hint(format!("its fields are {}", names.join(", "))));
    };

    given.remove(KIND);
    let original_args = given.clone();
    let extra = given.remove("extra");
    let is_filter = record.input.as_ref().is_some_and(|input| input.filter);

    let mut body = Map::new();
    for field in record.fields {
        let value = given.remove(field.name);
        let at = ArgPath::Name(place, field.name);
        if is_filter {
            check_filter(&field.kind, value.as_ref(), &at)?;
        }
        check_for_sibling_map(record, field, value.as_ref(), &at)?;
        if let Some(value) = RequestWriter::encode_option(field, value, &at, request)? {
            put(&mut body, field.wire, value);
        }
    }

    if let Some(name) = given.keys().next() {
        let unknown = unknown_option(name, &Vec::from_iter(record.fields), &[]);
        let error = Error::invalid_input(message![
            Suggestion::argument(place),
            format!(": {}", unknown.message())
        ]);
        return Err(match unknown.hint_message() {
            Some(hint) => error.with_hint(hint.clone()),
            None => error,
        });
    }

    if let Some(finish) = record.input.as_ref().and_then(|input| input.finish) {
        finish(&original_args, &mut body).map_err(|problem| {
            ArgPath::Name(place, &problem.field).invalid_argument_error(problem.what)
        })?;
    }
    if let Some(Value::Object(extra)) = extra {
        for (path, value) in extra {
            put(&mut body, &path, value);
        }
    }
    Ok(Value::Object(body))
}

/// Returns the base64 encoding of a string or of a `{"base64": "…"}` object, or `None` for any other value.
fn encode_base64(
    value: &Value,
    place: &ArgPath<'_>,
    request: &mut Request,
) -> Result<Option<String>, Error> {
    let (plain, encoded) = match (value, value.get("base64").and_then(Value::as_str)) {
        (Value::String(text), _) => (text.clone(), STANDARD.encode(text)),
        (_, Some(encoded)) => {
            let plain = STANDARD.decode(encoded).map_err(|_| {
                place.invalid_argument_error(
                    "is not valid base64; pass text or bytes, which the client encodes for you",
                )
            })?;
            let plain = String::from_utf8_lossy(&plain).into_owned();
            (plain, encoded.to_owned())
        }
        _ => return Ok(None),
    };
    request.confidential = Some(Secret::new(plain));
    Ok(Some(encoded))
}

fn encode_enum_value(
    choices: &Choices,
    value: &Value,
    place: &ArgPath<'_>,
) -> Result<Value, Error> {
    let found = match value {
        Value::String(name) => choices.find(name),
        Value::Number(number) => number.as_i64().and_then(|number| choices.numbered(number)),
        _ => None,
    };
    let Some(found) = found else {
        let known: Vec<_> = choices.values.iter().map(|value| value.name).collect();
        let Value::String(name) = value else {
            return Err(place.wrong_type_error("a name", value));
        };

        let error = input::unknown(name, &known);
        let hint = error.hint().unwrap_or_default();
        let is_near_miss = input::suggest_name(name, &known, &[]).is_some();
        // Pass unknown names through for newer servers, unless the name looks like a typo of a known name.
        if choices.values.iter().all(|value| value.number.is_none()) && !is_near_miss {
            return Ok(name.as_str().into());
        }

        // A value that resembles no known name may be a misplaced secret, so do not quote it.
        let message = if is_near_miss {
            message![
                Suggestion::argument(place),
                format!(": unknown value `{}`", crate::text::without_value(name))
            ]
        } else {
            message![Suggestion::argument(place), " has an unknown value"]
        };
        return Err(Error::invalid_input(message).with_hint(hint));
    };

    Ok(match found.number {
        Some(number) if choices.sends_number => number.into(),
        _ => found.name.into(),
    })
}
