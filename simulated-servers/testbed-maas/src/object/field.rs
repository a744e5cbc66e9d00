//! Field definitions for generic MAAS objects: how each form field is validated and stored.

use std::net::IpAddr;

use serde_json::{Value, json};
use url::{Host, Url};

use super::kind::Kind;
use crate::call::parse_checkbox;
use crate::state::State;

/// The definition of a form field.
pub(crate) struct Field {
    pub(crate) name: &'static str,
    pub(crate) form: FieldType,
    /// Whether the field must be set on creation and cannot be cleared.
    pub(crate) required: bool,
    /// The default value, as JSON.
    pub(crate) default: &'static str,
    /// How an empty value is interpreted.
    pub(crate) empty: EmptyValuePolicy,
    pub(crate) max_length: usize,
    /// Returns the validation errors for a value.
    pub(crate) validation_errors: fn(&str) -> Vec<String>,
    /// For a unique field, its label in the "already exists" message.
    pub(crate) unique: Option<&'static str>,
    /// Whether deleting the referenced object also deletes this object.
    pub(crate) cascade: bool,
}

/// The type of a field.
pub(crate) enum FieldType {
    Text,
    Flag,
    /// A nullable boolean. An unrecognized value is ignored.
    NullableFlag,
    Number {
        least: i64,
        most: i64,
    },
    /// A floating-point number.
    Ratio {
        least: f64,
        most: f64,
    },
    Choice(&'static [&'static str]),
    /// A choice that is kept as a number.
    Code(&'static [&'static str]),
    Address,
    Mac,
    /// A list of strings, given as repeated fields or separated by commas.
    List,
    Json,
    /// An embedded object, looked up by the given field. An empty field name tries all of the object's keys.
    Object(&'static Kind, &'static str),
}

/// How an empty value is interpreted.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum EmptyValuePolicy {
    /// Store an empty string.
    Text,
    /// Store null.
    Null,
    /// Keep the current value.
    Unchanged,
}

const REQUIRED_MESSAGE: &str = "This field is required.";
pub(crate) const INVALID_CHOICE: &str =
    "Select a valid choice. That choice is not one of the available choices.";

/// The error message for an unknown object, in a field that accepts names as well as IDs.
pub(crate) fn not_found_message(wanted: &str) -> String {
    if wanted.bytes().all(|digit| digit.is_ascii_digit()) {
        return format!("None found with id={wanted}.");
    }
    INVALID_CHOICE.to_owned()
}

impl Field {
    const fn new(
        name: &'static str,
        form: FieldType,
        default: &'static str,
        empty: EmptyValuePolicy,
    ) -> Self {
        Self {
            name,
            form,
            required: false,
            default,
            empty,
            max_length: usize::MAX,
            validation_errors: |_| Vec::new(),
            unique: None,
            cascade: false,
        }
    }

    pub(crate) const fn text(name: &'static str) -> Self {
        Self::new(name, FieldType::Text, "\"\"", EmptyValuePolicy::Text)
    }

    pub(crate) const fn flag(name: &'static str, default: bool) -> Self {
        let default = if default { "true" } else { "false" };
        Self::new(name, FieldType::Flag, default, EmptyValuePolicy::Text)
    }

    pub(crate) const fn number(name: &'static str, least: i64, most: i64) -> Self {
        Self::new(
            name,
            FieldType::Number { least, most },
            "null",
            EmptyValuePolicy::Unchanged,
        )
    }

    pub(crate) const fn of_type(name: &'static str, form: FieldType) -> Self {
        Self::new(name, form, "null", EmptyValuePolicy::Unchanged)
    }

    pub(crate) const fn list(name: &'static str) -> Self {
        Self::new(name, FieldType::List, "[]", EmptyValuePolicy::Text)
    }

    pub(crate) const fn object_reference(
        name: &'static str,
        kind: &'static Kind,
        key: &'static str,
    ) -> Self {
        Self::new(
            name,
            FieldType::Object(kind, key),
            "null",
            EmptyValuePolicy::Unchanged,
        )
    }

    pub(crate) const fn required(mut self) -> Self {
        self.required = true;
        self
    }

    pub(crate) const fn default(mut self, json: &'static str) -> Self {
        self.default = json;
        self
    }

    pub(crate) const fn when_empty(mut self, empty: EmptyValuePolicy) -> Self {
        self.empty = empty;
        self
    }

    pub(crate) const fn max_length(mut self, characters: usize) -> Self {
        self.max_length = characters;
        self
    }

    pub(crate) const fn with_validator(
        mut self,
        validation_errors: fn(&str) -> Vec<String>,
    ) -> Self {
        self.validation_errors = validation_errors;
        self
    }

    pub(crate) const fn unique(mut self, name: &'static str) -> Self {
        self.unique = Some(name);
        self
    }

    pub(crate) const fn cascade_on_delete(mut self) -> Self {
        self.cascade = true;
        self
    }

    pub(crate) fn default_value(&self) -> Value {
        serde_json::from_str(self.default).unwrap_or_default()
    }

    /// Parses the submitted values. Returns `None` to keep the current value, or `Err` with validation errors.
    pub(crate) fn parse_submitted(
        &self,
        state: &State,
        texts: &[&str],
    ) -> Result<Option<Value>, Vec<String>> {
        let last = texts.last().copied().unwrap_or_default();
        let text = last.trim();
        match &self.form {
            FieldType::Flag => {
                return Ok(Some(parse_checkbox(text).into()));
            }
            FieldType::NullableFlag => {
                return Ok(match text {
                    "true" | "True" | "1" => Some(true.into()),
                    "false" | "False" | "0" => Some(false.into()),
                    _ => None,
                });
            }
            FieldType::List => return Ok(Some(parse_list(texts).into())),
            _ => {}
        }

        if text.is_empty() {
            return match self.empty {
                _ if self.required => Err(vec![REQUIRED_MESSAGE.to_owned()]),
                EmptyValuePolicy::Text => Ok(Some("".into())),
                EmptyValuePolicy::Null => Ok(Some(Value::Null)),
                EmptyValuePolicy::Unchanged => Ok(None),
            };
        }

        let value = self.parse_value(state, text).map_err(|fault| vec![fault])?;
        let validation_errors = (self.validation_errors)(text);
        if validation_errors.is_empty() {
            Ok(Some(value))
        } else {
            Err(validation_errors)
        }
    }

    fn parse_value(&self, state: &State, text: &str) -> Result<Value, String> {
        let not_a_choice =
            || format!("Select a valid choice. {text} is not one of the available choices.");
        match &self.form {
            FieldType::Number { least, most } => {
                let number: i64 = text
                    .parse()
                    .map_err(|_| "Enter a whole number.".to_owned())?;
                check_in_range(number, *least, *most)?;
                Ok(number.into())
            }
            FieldType::Ratio { least, most } => {
                let number: f64 = text.parse().map_err(|_| "Enter a number.".to_owned())?;
                check_in_range(number, *least, *most)?;
                Ok(number.into())
            }
            FieldType::Choice(choices) => choices
                .contains(&text)
                .then(|| text.into())
                .ok_or_else(not_a_choice),
            FieldType::Code(choices) => choices
                .contains(&text)
                .then(|| text.parse::<i64>().unwrap_or_default().into())
                .ok_or_else(not_a_choice),
            FieldType::Address => text
                .parse::<IpAddr>()
                .map(|address| address.to_string().into())
                .map_err(|_| "Enter a valid IPv4 or IPv6 address.".to_owned()),
            FieldType::Mac => normalize_mac(text)
                .map(Value::from)
                .ok_or_else(|| format!("'{text}' is not a valid MAC address.")),
            FieldType::Json => {
                serde_json::from_str(text).map_err(|_| "Enter a valid JSON.".to_owned())
            }
            FieldType::Object(kind, key) => state
                .find_index_by(kind, key, text)
                .map(|at| super::render_embedded(state, kind, &state.objects_of(kind)[at]))
                .ok_or_else(|| {
                    if key.is_empty() {
                        not_found_message(text)
                    } else {
                        INVALID_CHOICE.to_owned()
                    }
                }),
            FieldType::Text | FieldType::Flag | FieldType::NullableFlag | FieldType::List => {
                let length = text.chars().count();
                if length > self.max_length {
                    return Err(format!(
                        "Ensure this value has at most {} characters (it has {length}).",
                        self.max_length
                    ));
                }
                Ok(text.into())
            }
        }
    }
}

fn check_in_range<N: Copy + PartialOrd + std::fmt::Display>(
    number: N,
    least: N,
    most: N,
) -> Result<(), String> {
    if number < least {
        return Err(format!(
            "Ensure this value is greater than or equal to {least}."
        ));
    }
    if number > most {
        return Err(format!(
            "Ensure this value is less than or equal to {most}."
        ));
    }
    Ok(())
}

fn parse_list(texts: &[&str]) -> Vec<Value> {
    let parts: Vec<&str> = texts
        .iter()
        .flat_map(|text| text.split(','))
        .map(str::trim)
        .collect();
    match parts.as_slice() {
        ["" | "None" | "[]"] => Vec::new(),
        parts => parts.iter().map(|part| json!(part)).collect(),
    }
}

/// A MAC address as it is stored: six pairs of lower-case digits with colons between them.
pub(crate) fn normalize_mac(text: &str) -> Option<String> {
    let separator = text.chars().find(|c| ":-.".contains(*c))?;
    let parts: Vec<&str> = text.split(separator).collect();
    let width = match parts.len() {
        6 => 2,
        3 => 4,
        _ => return None,
    };
    let is_part = |part: &&str| {
        !part.is_empty() && part.len() <= width && part.chars().all(|c| c.is_ascii_hexdigit())
    };
    if !parts.iter().all(is_part) {
        return None;
    }
    let digits: String = parts
        .iter()
        .map(|part| format!("{part:0>width$}").to_ascii_lowercase())
        .collect();
    let pairs: Vec<&str> = (0..6)
        .filter_map(|pair| digits.get(2 * pair..2 * pair + 2))
        .collect();
    Some(pairs.join(":"))
}

/// Validates the name of a zone, pool or similar object. Allows Unicode letters, digits, spaces, dashes and
/// underscores, but no leading space or dash.
pub(crate) fn object_name_errors(text: &str) -> Vec<String> {
    let is_word = |c: char| c.is_alphanumeric() || c == '_';
    let is_valid =
        text.chars().all(|c| is_word(c) || " -".contains(c)) && text.starts_with(is_word);
    error_unless(is_valid, "Enter a valid value.")
}

/// Validates a URL with an optional scheme. The host must be an IP address, `localhost` or a qualified name.
pub(crate) fn url_errors(text: &str) -> Vec<String> {
    let whole = if text.contains("://") {
        text.to_owned()
    } else {
        format!("http://{text}")
    };
    let url = Url::parse(&whole).ok();
    let url = url.filter(|url| ["http", "https", "ftp", "ftps"].contains(&url.scheme()));
    let has_domain = |name: &str| {
        let top = name.trim_end_matches('.').rsplit_once('.');
        name == "localhost"
            || top.is_some_and(|(_, top)| top.len() > 1 && top.contains(char::is_alphabetic))
    };
    let is_valid = match url.as_ref().and_then(Url::host) {
        Some(Host::Domain(name)) => has_domain(name),
        address => address.is_some(),
    };
    error_unless(is_valid, "Enter a valid URL.")
}

/// Returns `message` as the only error if the check failed.
pub(crate) fn error_unless(is_valid: bool, message: &str) -> Vec<String> {
    if is_valid {
        Vec::new()
    } else {
        vec![message.to_owned()]
    }
}
