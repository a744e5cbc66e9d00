//! Type metadata for the language bindings: types, fields, records and enums.

use std::{collections::BTreeMap, sync::OnceLock, time::Duration};

use jiff::Timestamp;
use serde::{Deserialize, Deserializer};
use serde_json::{Map, Value};

use super::field_names::FieldNames;
use crate::{List, Pager, Patch, Secret, WaitOptions};

/// A function that returns a record's metadata. Records can refer to each other, which constants cannot do.
pub type RecordOf = fn() -> &'static Record;

/// The type of a field, an argument or a result.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub enum Type {
    /// No value.
    Nothing,
    /// True or false.
    Boolean,
    /// An integer.
    Integer,
    /// A non-negative integer.
    Count,
    /// Any number.
    Number,
    /// A string.
    Text,
    /// An object's numeric ID or name.
    Key,
    /// A timestamp, as an RFC 3339 string.
    Time,
    /// A duration, in seconds.
    Duration,
    /// A secret string, which is never printed.
    Secret,
    /// A map in which some values are secret. In a form, it is sent as JSON text.
    Secrets,
    /// Text or binary data, which is sent as base64.
    Bytes,
    /// A list that is sent as one comma-separated string.
    CommaList,
    /// Any JSON value.
    Json,
    /// Options that control how a wait polls. See [`WaitOptions`].
    Wait,
    /// A value of the inner type, or no value.
    Optional(&'static Self),
    /// A field of an update: a value sets it, `null` clears it, and omitting it keeps the current value.
    Patch(&'static Self),
    /// A list of values of the inner type.
    List(&'static Self),
    /// A list that also reports the elements that could not be decoded. See [`List`].
    Elements(&'static Self),
    /// A paginated list. See [`Pager`].
    Pages(&'static Self),
    /// A map with string keys.
    Map(&'static Self),
    /// An object with the fields of the given record.
    Record(RecordOf),
    /// One of several records, selected by the object's `type` field. The last record is the fallback.
    OneOf(&'static [(&'static str, RecordOf)]),
    /// An enum with the given set of values.
    Choice(fn() -> &'static Choices),
}

impl Type {
    /// Returns the type inside any `Optional` or `Patch` wrapper, and whether there was such a wrapper.
    pub fn required(&self) -> (&Self, bool) {
        match self {
            Self::Optional(inner) | Self::Patch(inner) => (inner.required().0, true),
            other => (other, false),
        }
    }
}

impl Type {
    /// The element type of a list, or else the type itself.
    pub(crate) fn element_type(&self) -> &Self {
        match self {
            Self::Optional(inner)
            | Self::Patch(inner)
            | Self::List(inner)
            | Self::Elements(inner)
            | Self::Pages(inner) => inner.element_type(),
            other => other,
        }
    }

    pub(crate) fn is_object(&self) -> bool {
        matches!(
            self,
            Self::Record(_) | Self::OneOf(_) | Self::Map(_) | Self::Json
        )
    }

    /// Describes the type for error messages.
    pub(crate) fn describe(&self) -> &'static str {
        match self.required().0 {
            Self::Nothing => "nothing",
            Self::Boolean => "true or false",
            Self::Integer => "an integer",
            Self::Count => "a non-negative integer",
            Self::Number => "a number",
            Self::Text | Self::Secret => "text",
            Self::Key => "a number or a name",
            Self::Time => "a timestamp",
            Self::Duration | Self::Wait => "a non-negative duration",
            Self::Bytes => "text or bytes",
            Self::CommaList | Self::List(_) | Self::Elements(_) | Self::Pages(_) => "a list",
            Self::Map(_) | Self::Record(_) | Self::OneOf(_) | Self::Secrets => "an object",
            Self::Choice(_) => "a name",
            Self::Json | Self::Optional(_) | Self::Patch(_) => "a value",
        }
    }
}

/// A function that formats a value in a server-specific syntax, or returns an error message.
pub type Written = fn(&Value) -> Result<String, String>;

/// A field of a record, or an argument of a call.
pub struct Field {
    /// The field's name, which is the same in Rust, Python and Node.js.
    pub name: &'static str,
    /// The field's name or path in requests and responses.
    pub wire: &'static str,
    /// The field's documentation, in Markdown, including units.
    pub doc: &'static str,
    /// The type of the field's value.
    pub kind: Type,
    /// The record types that this field refers to by key. The field also accepts objects of these types. Empty if it is
    /// not a reference.
    pub of: &'static [RecordOf],
    /// A function that normalizes a string to the server's spelling before it is sent.
    pub spelt: Option<fn(&str) -> String>,
    /// A function that formats the value, if the server uses a special syntax for it.
    pub written: Option<Written>,
    /// The first server version that supports it.
    pub since: Option<&'static str>,
    /// The last server version that supports it.
    pub until: Option<&'static str>,
    /// Whether the value may grant access, so that a summary of the object must omit it.
    #[doc(hidden)]
    pub sensitive: bool,
}

impl Field {
    /// Whether the client handles this field itself: a filter that it applies, or a value that it adds to a response.
    #[doc(hidden)]
    pub fn is_local(&self) -> bool {
        self.wire == "-"
    }

    /// Creates a field of type `T` with default metadata. Generated code calls this because it compiles faster than a
    /// struct literal.
    pub const fn new<T: Described>(name: &'static str, doc: &'static str) -> Self {
        Self {
            name,
            wire: name,
            doc,
            kind: T::TYPE,
            of: &[],
            spelt: None,
            written: None,
            since: None,
            until: None,
            sensitive: false,
        }
    }
}

/// Metadata for a struct: a response model or the options of a call.
pub struct Record {
    /// The type's name, which is the same in Rust, Python and Node.js.
    pub name: &'static str,
    /// The Rust module that defines the type. The second path segment is the resource type.
    pub module: &'static str,
    /// The type's documentation, in Markdown.
    pub doc: &'static str,
    /// The record's fields, in declaration order.
    pub fields: &'static [Field],
    /// The path of the key field that other objects use to refer to this object.
    pub key: Option<&'static str>,
    /// Other record types that this object can be passed as, because it identifies the same resource. Summaries and
    /// overviews use this.
    pub names: &'static [RecordOf],
    /// Whether this record is a generic reference, which can be passed as any object type.
    pub names_any: bool,
    /// For an object that is numbered within a parent: the fields that hold the parent's name and that number.
    ///
    /// For example, a VLAN is identified by its fabric and its VLAN tag.
    pub tag: Option<(&'static str, &'static str)>,
    /// The field to fill if the server sends a string instead of the object. For options, the reference that may stand
    /// for the whole object.
    pub text: Option<&'static str>,
    /// Field aliases, each with the path that it refers to, such as `status/state`.
    pub also: &'static [(&'static str, &'static str)],
    /// How the record is sent, if it is the options struct of a call.
    pub input: Option<Input>,
    /// A lookup table of every name that a server may use for the fields.
    #[doc(hidden)]
    pub places: OnceLock<FieldNames>,
}

impl Record {
    /// Returns the field aliases for Python and JavaScript, each with its path.
    ///
    /// They are the aliases in [`also`](Self::also), `type` if the server uses that field name, and the flat
    /// names of a Palette object's metadata and state.
    pub fn other_names(&self) -> Vec<(&'static str, &'static str)> {
        let typed = self.fields.iter().find(|field| field.wire == "type");
        let flat_names = [
            ("name", "metadata/name"),
            ("uid", "metadata/uid"),
            ("created_at", "metadata/creation_timestamp"),
            ("state", "status/state"),
        ];

        let mut names = self.also.to_vec();
        names.extend(typed.map(|field| ("type", field.name)));
        names.extend(flat_names);
        names.retain(|(name, place)| {
            self.field_at(name).is_none() && self.field_at(place).is_some()
        });
        names
    }

    /// Returns the field at a path such as `metadata/name`, provided that none of its parents is optional.
    pub fn field_at(&self, place: &str) -> Option<&'static Field> {
        let (name, rest) = place.split_once('/').unwrap_or((place, ""));
        let field = self.fields.iter().find(|field| field.name == name)?;
        match field.kind {
            _ if rest.is_empty() => Some(field),
            Type::Record(record) => record().field_at(rest),
            _ => None,
        }
    }

    /// Returns the index of the field with this name. Accepts the wire name, or the field's own name in `snake_case` or
    /// `camelCase`.
    pub fn place(&self, name: &str) -> Option<usize> {
        let names = self
            .places
            .get_or_init(|| FieldNames::from_fields(self.fields));
        names.field_index(name)
    }
}

/// Describes how the options of a call are sent.
pub struct Input {
    /// Whether the options are a filter. A filter rejects `null` and empty strings, so that a missing value cannot
    /// match everything.
    pub filter: bool,
    /// A function that finalizes the request body, or reports invalid options.
    pub finish: Option<Finish>,
}

/// A function that finalizes the request body built from the options, or reports why the options are invalid.
pub type Finish =
    fn(given: &Map<String, Value>, body: &mut Map<String, Value>) -> Result<(), Problem>;

/// A validation error for one field of a call's options.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    pub(crate) field: String,
    pub(crate) what: String,
}

impl Problem {
    /// Creates a problem from a field name and the rest of the sentence, such as `size` and `is missing`.
    pub fn new(field: impl Into<String>, what: impl Into<String>) -> Self {
        Self {
            field: field.into(),
            what: what.into(),
        }
    }
}

/// The name, documentation and values of an enum.
pub struct Choices {
    /// The type's name in all languages.
    pub name: &'static str,
    /// The Rust module that defines the enum.
    pub module: &'static str,
    /// The type's documentation, in Markdown.
    pub doc: &'static str,
    /// The enum's values.
    pub values: &'static [Choice],
    /// The value to use if the server sends `null` for a required field.
    pub default: Option<&'static str>,
    /// Whether requests carry the number rather than the name.
    pub sends_number: bool,
}

/// One value of an enum.
pub struct Choice {
    /// The name of the value's constant, such as `FailedTesting`.
    pub constant: &'static str,
    /// The value's name in requests and responses.
    pub name: &'static str,
    /// The display label, which is also the value that all languages use.
    pub label: &'static str,
    /// The value's number in requests and responses, if it has one.
    pub number: Option<i64>,
    /// The documentation of the enum value.
    pub doc: &'static str,
}

impl Choices {
    /// Finds a value by name, label or constant, ignoring case and the separators `_`, `-` and space.
    pub fn find(&self, name: &str) -> Option<&'static Choice> {
        let letters = |text: &str| {
            text.chars()
                .map(|letter| match letter {
                    '-' | ' ' => '_',
                    other => other.to_ascii_lowercase(),
                })
                .collect::<String>()
        };
        let wanted = letters(name);
        let is_constant = |value: &&Choice| letters(value.constant) == wanted.replace('_', "");
        self.values
            .iter()
            .find(|value| letters(value.name) == wanted || letters(value.label) == wanted)
            .or_else(|| self.values.iter().find(is_constant))
    }

    /// Finds the enum value that has the given numeric code.
    pub fn numbered(&self, number: i64) -> Option<&'static Choice> {
        self.values
            .iter()
            .find(|value| value.number == Some(number))
    }
}

/// A type that can be used in a model, an argument or a result.
pub trait Described {
    /// The type's metadata for the language bindings.
    const TYPE: Type;
}

/// An object's numeric ID or name, for parameters that accept either.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Key(String);

impl Key {
    /// Returns the key as it is sent in a request.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Returns the numeric ID, or `None` if the key is a name.
    pub fn number(&self) -> Option<i64> {
        self.0.parse().ok()
    }
}

macro_rules! keys {
    ($($rust:ty),*) => {
        $(impl From<$rust> for Key {
            fn from(key: $rust) -> Self {
                Self(key.to_string())
            }
        })*
    };
}

keys!(i64, &str, &String, String);

impl<'de> Deserialize<'de> for Key {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        match Value::deserialize(from)? {
            Value::String(name) => Ok(Self(name)),
            Value::Number(number) => Ok(Self(number.to_string())),
            _ => Err(serde::de::Error::custom("expected a number or a name")),
        }
    }
}

/// A struct that has [`Record`] metadata.
pub trait Recorded {
    /// Returns the struct's name, documentation and fields.
    fn record() -> &'static Record;
}

macro_rules! described {
    ($($rust:ty => $kind:expr,)*) => {
        $(impl Described for $rust {
            const TYPE: Type = $kind;
        })*
    };
}

described! {
    () => Type::Nothing,
    bool => Type::Boolean,
    i32 => Type::Integer,
    i64 => Type::Integer,
    u16 => Type::Count,
    u32 => Type::Count,
    u64 => Type::Count,
    f64 => Type::Number,
    String => Type::Text,
    Key => Type::Key,
    Timestamp => Type::Time,
    Duration => Type::Duration,
    Secret => Type::Secret,
    bytes::Bytes => Type::Bytes,
    Value => Type::Json,
    Map<String, Value> => Type::Map(&Type::Json),
    WaitOptions => Type::Wait,
}

macro_rules! containers {
    ($($rust:ty => $kind:ident,)*) => {
        $(impl<T: Described> Described for $rust {
            const TYPE: Type = Type::$kind(&T::TYPE);
        })*
    };
}

containers! {
    Option<T> => Optional,
    Patch<T> => Patch,
    Vec<T> => List,
    BTreeMap<String, T> => Map,
    List<T> => Elements,
    Pager<T> => Pages,
}

impl<T: Described> Described for Box<T> {
    const TYPE: Type = T::TYPE;
}
