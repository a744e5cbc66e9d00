//! Parses the argument values of API commands, including `@FILE` and `env:NAME` references.

use std::ffi::OsString;

use bytes::Bytes;
use jiff::{SignedDuration, Span, SpanRelativeTo};
use lifecycle_core::spec::SecretSource;
use lifecycle_driver::document::{decode, read_tree};
use lifecycle_driver::gateway::read_secret;
use sdk_transport::definition::{Field, ToArg, Type};
use sdk_transport::file::{MAX_FILE_BYTES, read_at_most, read_stream};
use sdk_transport::redact::MASK;
use sdk_transport::{Error, input};
use serde_json::{Map, Value, json};

use crate::api::{file_arguments, node_pool_file};
use crate::input::argument_masking::mask_value_of_invalid_argument;

/// Maximum size of a file whose bytes are sent unchanged. Images are streamed and have no limit.
const MAX_CONTENT_BYTES: usize = 256 << 20;

/// Whether an argument can be given several times.
pub(crate) fn is_repeatable_argument(kind: &Type) -> bool {
    matches!(
        kind,
        Type::List(_) | Type::CommaList | Type::Map(_) | Type::Secrets
    )
}

/// Returns the value name for `--help`.
pub(crate) fn value_placeholder_for_help(field: &Field) -> String {
    match field.kind.required().0 {
        Type::Boolean => "true|false".to_owned(),
        _ if !field.of.is_empty() => field.name.to_uppercase(),
        Type::Integer | Type::Count | Type::Number => "NUMBER".to_owned(),
        Type::Duration | Type::Wait => "TIME".to_owned(),
        Type::Secret => format!("{} (env:NAME|@FILE)", field.name.to_uppercase()),
        Type::Bytes => "TEXT|@FILE".to_owned(),
        Type::Map(_) | Type::Secrets => "NAME=VALUE".to_owned(),
        Type::Json if field.written.is_some() => "TEXT|@FILE".to_owned(),
        Type::Json | Type::Record(_) | Type::OneOf(_) => "JSON|@FILE".to_owned(),
        Type::Text if file_arguments::argument_usually_comes_from_file(field) => {
            "TEXT|@FILE".to_owned()
        }
        _ => field.name.to_uppercase(),
    }
}

/// Converts the typed values of one argument to JSON.
pub(crate) fn parse_argument_values(field: &Field, texts: &[&str]) -> Result<Value, Error> {
    let kind = field.kind.required().0;
    let with_option_name = |error: Error| {
        let message = format!("--{}: {}", field.name.replace('_', "-"), error.message());
        let mut with_option_name = Error::invalid_input("").with_lines(message.lines());
        for (label, value) in error.evidence() {
            with_option_name = with_option_name.with_evidence(label, value.clone());
        }
        match error.hint() {
            Some(hint) => with_option_name.with_hint(hint),
            None => with_option_name,
        }
    };

    let accepts_file = file_arguments::argument_usually_comes_from_file(field);
    if accepts_file {
        texts
            .iter()
            .try_for_each(|text| file_arguments::reject_file_name_without_at_sign(text))
            .map_err(with_option_name)?;
    }

    // An object can be given by name where MAAS expects its numeric ID.
    let kind = match kind {
        Type::Integer | Type::Count if !field.of.is_empty() => &Type::Key,
        Type::List(Type::Integer | Type::Count) if !field.of.is_empty() => &Type::List(&Type::Key),
        kind => kind,
    };

    match kind {
        // Names and choices cannot contain commas.
        Type::List(element)
            if is_string_like_type(element)
                && texts
                    .iter()
                    .any(|text| is_comma_separated_list(field, text)) =>
        {
            let names = texts.iter().flat_map(|text| text.split(',')).map(str::trim);
            names
                .filter(|name| !name.is_empty())
                .map(|name| parse_value_as_type(element, name))
                .collect()
        }
        Type::List(element)
            if is_string_like_type(element)
                || matches!(element, Type::Integer | Type::Count)
                    && texts.iter().any(|text| text.starts_with('@')) =>
        {
            let names = texts
                .iter()
                .map(|text| read_names_from_argument_or_file(text));
            let names = names
                .collect::<Result<Vec<_>, _>>()
                .map(|names| names.concat());
            names.and_then(|names| {
                names
                    .iter()
                    .map(|name| parse_value_as_type(element, name))
                    .collect()
            })
        }
        Type::List(element) => parse_json_object_list(element, texts),
        Type::CommaList => texts
            .iter()
            .map(|text| read_names_from_argument_or_file(text))
            .collect::<Result<Vec<_>, _>>()
            .map(|names| json!(names.concat())),
        Type::Map(element) => parse_key_value_pairs(element, texts),
        Type::Secrets => parse_key_value_pairs(&Type::Secrets, texts),
        // The API parses this text itself, so `007` must not become 7.
        Type::Json if field.written.is_some() => texts
            .last()
            .map_or(Ok(Value::Null), |text| parse_text_or_bracketed_list(text)),
        // MAAS event levels are uppercase.
        Type::Text if field.name == "level" => Ok(json!(
            texts.last().copied().unwrap_or_default().to_uppercase()
        )),
        Type::Text if accepts_file => {
            read_text_from_argument_or_file(texts.last().copied().unwrap_or_default())
        }
        Type::Integer | Type::Count if field.name.ends_with("size") => {
            let text = texts.last().copied().unwrap_or_default();
            parse_byte_size(text)
                .map_or_else(|| parse_value_as_type(kind, text), |size| Ok(json!(size)))
        }
        Type::Integer | Type::Count if field.name.ends_with("_mib") => {
            let text = texts.last().copied().unwrap_or_default();
            parse_mebibytes(text)
                .map_or_else(|| parse_value_as_type(kind, text), |size| Ok(json!(size)))
        }
        kind => parse_value_as_type(kind, texts.last().copied().unwrap_or_default()),
    }
    .map_err(with_option_name)
}

/// Whether a value such as `ready,deployed` is a list of several values.
fn is_comma_separated_list(field: &Field, text: &str) -> bool {
    let is_choice = matches!(field.kind.required().0, Type::List(Type::Choice(_)));
    (is_choice || !field.of.is_empty()) && text.contains(',') && !text.starts_with('@')
}

/// Parses a size such as `8G`, in MiB.
fn parse_mebibytes(text: &str) -> Option<u64> {
    let text = text.trim_end_matches(['B', 'b']).trim_end_matches('i');
    let unit = text.chars().last()?.to_ascii_uppercase();
    let power = "MGT".find(unit)?;
    let number: u64 = text[..text.len() - 1].trim().parse().ok()?;
    number.checked_mul(1024_u64.checked_pow(u32::try_from(power).ok()?)?)
}

/// Parses a size as MAAS does: `20G` is 20·10⁹ bytes.
fn parse_byte_size(text: &str) -> Option<u64> {
    let unit = text.chars().last()?.to_ascii_uppercase();
    let power = "KMGTPE".find(unit)? + 1;
    let number: u64 = text[..text.len() - 1].parse().ok()?;
    number.checked_mul(1000_u64.checked_pow(u32::try_from(power).ok()?)?)
}

fn is_string_like_type(kind: &Type) -> bool {
    matches!(kind.required().0, Type::Text | Type::Key | Type::Choice(_))
}

/// Returns one name, or the names on the lines of `@FILE`. `@-` reads standard input.
fn read_names_from_argument_or_file(text: &str) -> Result<Vec<String>, Error> {
    let Some(file) = text.strip_prefix('@') else {
        return Ok(vec![text.to_owned()]);
    };
    let text = decode(&read_file_with_size_limit(file, MAX_FILE_BYTES)?, file)?;
    let lines = text.lines().map(str::trim);
    let lines = lines.filter(|line| !line.is_empty() && !line.starts_with('#'));
    Ok(lines.map(str::to_owned).collect())
}

/// Parses a list of objects. Each value is one object or an array, as `describe -o json` prints it.
fn parse_json_object_list(element: &Type, texts: &[&str]) -> Result<Value, Error> {
    let mut values = Vec::new();
    for text in texts {
        match parse_value_as_type(element, text)? {
            Value::Array(several) => values.extend(several),
            value => values.push(value),
        }
    }
    Ok(values.into())
}

/// Parses repeated `NAME=VALUE` pairs, or one JSON or YAML object.
fn parse_key_value_pairs(element: &Type, texts: &[&str]) -> Result<Value, Error> {
    if let [text] = texts
        && text.starts_with(['{', '@'])
    {
        return resolve_secret_references(element, parse_json_or_yaml(text)?);
    }

    let pairs = texts.iter().map(|text| {
        let holds_secrets = matches!(element, Type::Secrets);
        // In `power_pass:a=b`, the `=` is part of the password.
        let pair = text
            .split_once('=')
            .filter(|(name, _)| !holds_secrets || !name.contains([':', ' ']));
        let (name, value) = pair.ok_or_else(|| {
            let shown = match mask_value_of_invalid_argument(text) {
                shown if holds_secrets && shown == *text => MASK.to_owned(),
                shown => shown,
            };
            Error::invalid_input(format!("expected NAME=VALUE, found `{shown}`"))
        })?;

        let value = match element {
            Type::Secrets if value.starts_with("env:") || value.starts_with('@') => {
                read_secret_from_env_or_file(value)?
            }
            Type::Secrets => json!(value),
            element => parse_value_as_type(element, value)?,
        };
        Ok::<_, Error>((name, value))
    });

    let mut object = Map::new();
    for pair in pairs {
        let (name, value) = pair?;
        if object.get(name).is_some_and(|earlier| *earlier != value) {
            return Err(Error::invalid_input(format!(
                "`{name}` is given twice, with different values"
            ))
            .with_hint("give it once; to send a list, pass `@FILE` with all the pairs as YAML"));
        }
        object.insert(name.to_owned(), value);
    }
    Ok(object.into())
}

fn parse_value_as_type(kind: &Type, text: &str) -> Result<Value, Error> {
    let number = || {
        serde_json::from_str::<Value>(text)
            .ok()
            .filter(Value::is_number)
            .ok_or_else(|| Error::invalid_input(format!("`{text}` is not a number")))
    };
    match kind.required().0 {
        Type::Boolean => match text.to_ascii_lowercase().as_str() {
            "true" | "yes" | "on" | "1" => Ok(json!(true)),
            "false" | "no" | "off" | "0" => Ok(json!(false)),
            _ => Err(Error::invalid_input(format!(
                "expected `true` or `false`, found `{text}`"
            ))),
        },
        Type::Integer | Type::Count | Type::Number => number(),
        Type::Key => Ok(number().unwrap_or_else(|_| json!(text))),
        Type::Duration => parse_seconds(text),
        Type::Wait if text.starts_with('{') => parse_json_or_yaml(text),
        Type::Wait => Ok(json!({ "timeout": parse_seconds(text)? })),
        Type::Secret => read_secret_from_env_or_file(text),
        Type::Bytes => match text.strip_prefix('@') {
            Some(file) => {
                let bytes = read_file_with_size_limit(file, MAX_CONTENT_BYTES)?;
                // Neither the kernel nor cloud-init recognizes a script that starts with a byte order mark.
                let text = bytes.strip_prefix(b"\xef\xbb\xbf");
                let text = text
                    .filter(|text| text.starts_with(b"#"))
                    .map(<[u8]>::to_vec);
                Ok(Bytes::from(text.unwrap_or(bytes))
                    .give()
                    .unwrap_or_default())
            }
            None => Ok(json!(text)),
        },
        Type::Json | Type::Record(_) | Type::OneOf(_) | Type::Map(_) => parse_json_or_yaml(text),
        _ => Ok(json!(text)),
    }
}

/// Returns the literal text, or the content of `@FILE`.
fn read_text_from_argument_or_file(text: &str) -> Result<Value, Error> {
    Ok(match text.strip_prefix('@') {
        Some(file) => {
            json!(
                decode(&read_file_with_size_limit(file, MAX_FILE_BYTES)?, file)?
                    .trim_end_matches('\n')
            )
        }
        None => json!(text),
    })
}

/// Like [`read_text_from_argument_or_file`], but `[a, b]` is a list.
fn parse_text_or_bracketed_list(text: &str) -> Result<Value, Error> {
    let list = Some(text).filter(|text| text.starts_with('[') && text.ends_with(']'));
    let list = list.and_then(|text| read_tree(text).ok()?.to_json().as_array().cloned());
    Ok(match list {
        Some(values) if values.len() > 1 => json!(values),
        _ => read_text_from_argument_or_file(text)?,
    })
}

/// Parses `90`, `30s`, `2h 15m` or `3d` as seconds.
fn parse_seconds(text: &str) -> Result<Value, Error> {
    if let Ok(seconds) = text.parse::<f64>() {
        return Ok(json!(seconds));
    }
    let duration = parse_duration(text).ok_or_else(|| {
        Error::invalid_input(format!("`{text}` is not a duration"))
            .with_hint("use a value such as `90s`, `30m` or `2h`")
    })?;
    Ok(json!(duration.as_secs_f64()))
}

/// Parses `30s`, `2h 15m` or `3d`. A day has 24 hours.
pub(crate) fn parse_duration(text: &str) -> Option<SignedDuration> {
    let span: Span = text.parse().ok()?;
    span.to_duration(SpanRelativeTo::days_are_24_hours()).ok()
}

/// Reads a secret from `env:NAME` or `@FILE`. Literals are rejected, because other users can see arguments in the
/// process list.
fn read_secret_from_env_or_file(text: &str) -> Result<Value, Error> {
    let source = if let Some(name) = text.strip_prefix("env:") {
        SecretSource::Env(name.to_owned())
    } else if let Some(file) = text.strip_prefix('@') {
        SecretSource::File(file.to_owned())
    } else {
        return Err(Error::invalid_input(
            "secrets are not accepted on the command line, where other users can see them",
        )
        .with_hint("pass `env:NAME` to read an environment variable, or `@FILE` to read a file"));
    };
    Ok(json!(read_secret("the secret", &source)?.expose()))
}

fn read_file_with_size_limit(file: &str, limit: usize) -> Result<Vec<u8>, Error> {
    let read = match file {
        "-" => read_stream(std::io::stdin(), limit),
        file => read_at_most(file, limit),
    };
    read.map_err(|error| Error::invalid_input(format!("cannot read {file}: {error}")))
}

/// Converts `name@=FILE` to an option value: the file's content for a text argument, and `@FILE` otherwise.
pub(crate) fn convert_file_argument_to_option_value(
    field: &Field,
    file: &str,
) -> Result<OsString, Error> {
    let kind = field.kind.required().0;
    let is_text = is_string_like_type(kind) && !is_repeatable_argument(kind);
    Ok(if is_text {
        let text = decode(&read_file_with_size_limit(file, MAX_FILE_BYTES)?, file)?;
        text.trim_end_matches('\n').into()
    } else {
        format!("@{file}").into()
    })
}

/// Reads the options in a JSON or YAML file. Null values are skipped.
pub(crate) fn read_options_file(
    file: &str,
    arguments: &[(&'static Field, bool)],
) -> Result<Map<String, Value>, Error> {
    let file = file.strip_prefix('@').unwrap_or(file);
    let Value::Object(options) = parse_json_or_yaml(&format!("@{file}"))? else {
        return Err(Error::invalid_input(format!(
            "{file} must contain a mapping of option names to values"
        )));
    };
    let is_printed_pool = node_pool_file::is_printed_pool(&options, arguments);
    let mut options = node_pool_file::to_options(options, arguments)
        .map_err(|error| error.with_evidence("file", file))?;

    let mut given = Map::new();
    if is_printed_pool {
        // Fields that a newer Palette has added go back to it.
        given.extend(options.remove_entry("extra"));
    }
    // `extra` holds the fields that this version does not know, and is usually empty.
    let is_set =
        |name: &str, value: &Value| !value.is_null() && (name != "extra" || *value != json!({}));
    for (name, value) in options
        .into_iter()
        .filter(|(name, value)| is_set(name, value))
    {
        let mut fields = arguments.iter().map(|(field, _)| field);
        let Some(field) = fields.find(|field| field.name == name || field.wire == name) else {
            let known: Vec<_> = arguments.iter().map(|(field, _)| field.name).collect();
            let unknown = input::unknown(&name, &known);
            let message = format!("{file}: {}", unknown.message());
            return Err(Error::invalid_input(message).with_hint(unknown.hint().unwrap_or_default()));
        };
        given.insert(
            field.name.to_owned(),
            resolve_secret_references(&field.kind, value)?,
        );
    }
    Ok(given)
}

/// Reads the environment variables that a mapping of power parameters names.
fn resolve_secret_references(kind: &Type, value: Value) -> Result<Value, Error> {
    if !matches!(kind.required().0, Type::Secrets) || !value.is_object() {
        return Ok(value);
    }
    let mut parameters: maas_client::PowerParameters =
        serde_json::from_value(value).map_err(|error| Error::invalid_input(error.to_string()))?;
    parameters.resolve_references()?;
    Ok(parameters.expose_all().clone().into())
}

/// Parses inline JSON or YAML, or the content of `@FILE`.
fn parse_json_or_yaml(text: &str) -> Result<Value, Error> {
    let Some(file) = text.strip_prefix('@') else {
        return Ok(read_tree(text)?.to_json());
    };
    let text = decode(&read_file_with_size_limit(file, MAX_FILE_BYTES)?, file)?;
    let tree = read_tree(&text).map_err(|error| error.in_file(file))?;
    Ok(tree.to_json())
}
