//! Client and per-call settings. In JavaScript, durations are in milliseconds and their names end in `Ms`.

use std::time::Duration;

use sdk_transport::{
    Error, Settings,
    definition::{Definition, Field, Options, Recorded, Type},
    input,
};
use serde::{
    Deserialize, Deserializer,
    de::{Error as _, IgnoredAny},
};
use serde_json::{Map, Value, json};

use crate::call::parse_json;
use crate::camel_case::to_camel_case;

/// The name of a client's setting in JavaScript: `connect_timeout` is `connectTimeoutMs`.
fn javascript_name(field: &Field) -> String {
    let mut name = to_camel_case(field.name);
    if matches!(field.kind.required().0, Type::Duration) {
        name.push_str("Ms");
    }
    name
}

/// Parses the client settings. `others` lists additional option names that the caller handles.
pub(crate) fn parse_client_settings(
    given: Map<String, Value>,
    others: &[&str],
) -> Result<Settings, Error> {
    let mut settings = Settings::default();
    let fields = Settings::record().fields;
    for (given, value) in given {
        if value.is_null() {
            continue;
        }
        let Some(field) = fields.iter().find(|field| javascript_name(field) == given) else {
            let names: Vec<_> = fields.iter().map(javascript_name).collect();
            let known = names
                .iter()
                .map(String::as_str)
                .chain(others.iter().copied());
            return Err(input::unknown(&given, &known.collect::<Vec<_>>()));
        };
        let value = match (field.kind.required().0, value.as_f64()) {
            (Type::Duration, Some(milliseconds)) => json!(milliseconds / 1000.0),
            _ => value,
        };
        settings.set(field.name, value).map_err(|error| {
            input::refused("", &given, &error.to_string(), input::Quoting::Never, &[])
        })?;
    }
    Ok(settings)
}

/// A duration that JavaScript passes as milliseconds.
struct Milliseconds(Duration);

impl<'de> Deserialize<'de> for Milliseconds {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let time = Duration::try_from_secs_f64(f64::deserialize(from)? / 1000.0);
        time.map(Self)
            .map_err(|_| D::Error::custom("expected a number of 0 or more"))
    }
}

/// Options that every API call accepts.
#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default, deny_unknown_fields)]
struct CallOptions {
    // The TypeScript layer removes this option. It is listed here so that errors can suggest it.
    #[serde(rename = "signal")]
    _signal: Option<IgnoredAny>,
    timeout_ms: Option<Milliseconds>,
}

/// Returns the per-attempt timeout from the call options.
pub(crate) fn parse_call_timeout(options: &str) -> Result<Option<Duration>, Error> {
    let options: Option<CallOptions> = parse_json(options)?;
    Ok(options
        .and_then(|options| options.timeout_ms)
        .map(|Milliseconds(time)| time))
}

/// Options for a call that polls until a state is reached.
#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", default, deny_unknown_fields)]
struct WaitOptions {
    #[serde(rename = "signal")]
    _signal: Option<IgnoredAny>,
    #[serde(rename = "onProgress")]
    _on_progress: Option<IgnoredAny>,
    timeout_ms: Option<Milliseconds>,
    min_delay_ms: Option<Milliseconds>,
    max_delay_ms: Option<Milliseconds>,
}

/// Returns the wait timeout and polling delays, under the argument names that the call definition uses.
pub(crate) fn parse_wait_options(
    options: &str,
) -> Result<impl Iterator<Item = (String, Value)>, Error> {
    let options: WaitOptions = parse_json::<Option<_>>(options)?.unwrap_or_default();
    let times = [
        ("timeout", options.timeout_ms),
        ("min_delay", options.min_delay_ms),
        ("max_delay", options.max_delay_ms),
    ];
    Ok(times.into_iter().filter_map(|(name, time)| {
        time.map(|Milliseconds(time)| (name.to_owned(), json!(time.as_secs_f64())))
    }))
}

/// Normalizes a name so that its `snake_case` and `camelCase` forms compare equal.
fn normalize_name(name: &str) -> String {
    name.replace('_', "").to_lowercase()
}

/// Converts the durations in a call's options, such as `free_timeout_ms`, to the seconds that the call definition uses.
pub(crate) fn convert_durations_to_seconds(
    definition: &Definition,
    given: &mut Map<String, Value>,
) -> Result<(), Error> {
    let is_duration = |field: &&Field| matches!(field.kind.required().0, Type::Duration);
    for Field { name, .. } in definition.fields().filter(is_duration) {
        let in_milliseconds = format!("{name}_ms");
        let is_misspelt = |given: &&String| {
            **given != in_milliseconds && normalize_name(given) == normalize_name(&in_milliseconds)
        };
        if let Some(misspelt) = given.keys().find(is_misspelt) {
            return Err(input::unknown(misspelt, &[in_milliseconds.as_str()]));
        }

        let refused = |what: String| {
            Error::invalid_input(what)
                .with_hint(format!("use `{in_milliseconds}`, which is in milliseconds"))
                .with_operation(definition.name)
        };

        if given.contains_key(*name) {
            return Err(refused(format!("unknown option `{name}`")));
        }
        if let Some(time) = given.remove(&in_milliseconds) {
            let Some(time) = time.as_f64().filter(|time| *time >= 0.0) else {
                return Err(refused(format!(
                    "`{in_milliseconds}` must be a number of 0 or more"
                )));
            };
            given.insert((*name).to_owned(), json!(time / 1000.0));
        }
    }
    Ok(())
}
