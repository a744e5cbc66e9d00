//! Types, fields, records and named values, as other languages need to know them.

use std::{collections::BTreeMap, sync::OnceLock, time::Duration};

use jiff::Timestamp;
use serde::{Deserialize, Deserializer};
use serde_json::{Map, Value};

use super::field_names::FieldNames;
use crate::{List, Pager, Patch, Secret, WaitOptions};

/// Leads to a description. Records may hold each other, which constants cannot.
pub type RecordOf = fn() -> &'static Record;

/// What kind of value stands in a field, an argument or an answer.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub enum Type {
    /// No value.
    Nothing,
    /// True or false.
    Boolean,
    /// A whole number.
    Integer,
    /// A whole number of 0 or more.
    Count,
    /// Any number.
    Number,
    /// Text.
    Text,
    /// The number or the name of an object.
    Key,
    /// A moment, as text in RFC 3339.
    Time,
    /// A length of time, in seconds.
    Duration,
    /// Text that is never printed.
    Secret,
    /// Names with values of which some are secret. A form takes them as JSON text.
    Secrets,
    /// Text or bytes; sent in base64.
    Bytes,
    /// A list that is sent as one text with commas.
    CommaList,
    /// Anything that JSON can hold.
    Json,
    /// How long and how often to poll; see [`WaitOptions`].
    Wait,
    /// A value or nothing.
    Optional(&'static Self),
    /// A value to store, `null` to remove the stored one, or nothing to keep it.
    Patch(&'static Self),
    /// A list.
    List(&'static Self),
    /// A list that also says which of its elements could not be read; see [`List`].
    Elements(&'static Self),
    /// A list that pages by itself; see [`Pager`].
    Pages(&'static Self),
    /// Values by name.
    Map(&'static Self),
    /// An object with these fields.
    Record(RecordOf),
    /// One of these records: the first whose text stands in the object's `type`, else the last.
    OneOf(&'static [(&'static str, RecordOf)]),
    /// One of these named values.
    Choice(fn() -> &'static Choices),
}

impl Type {
    /// The type without `Optional` and `Patch`, and whether there was one of them.
    pub fn required(&self) -> (&Self, bool) {
        match self {
            Self::Optional(inner) | Self::Patch(inner) => (inner.required().0, true),
            other => (other, false),
        }
    }
}

impl Type {
    /// The type of a single value: that of a list's elements, or the type itself.
    pub(crate) fn element(&self) -> &Self {
        match self {
            Self::Optional(inner)
            | Self::Patch(inner)
            | Self::List(inner)
            | Self::Elements(inner)
            | Self::Pages(inner) => inner.element(),
            other => other,
        }
    }

    pub(crate) fn is_object(&self) -> bool {
        matches!(
            self,
            Self::Record(_) | Self::OneOf(_) | Self::Map(_) | Self::Json
        )
    }

    /// What is expected, for people.
    pub(crate) fn in_words(&self) -> &'static str {
        match self.required().0 {
            Self::Nothing => "nothing",
            Self::Boolean => "true or false",
            Self::Integer => "a whole number",
            Self::Count => "a whole number of 0 or more",
            Self::Number => "a number",
            Self::Text | Self::Secret => "text",
            Self::Key => "a number or a name",
            Self::Time => "a time",
            Self::Duration | Self::Wait => "a time of 0 or more seconds",
            Self::Bytes => "text or bytes",
            Self::CommaList | Self::List(_) | Self::Elements(_) | Self::Pages(_) => "a list",
            Self::Map(_) | Self::Record(_) | Self::OneOf(_) | Self::Secrets => "an object",
            Self::Choice(_) => "a name",
            Self::Json | Self::Optional(_) | Self::Patch(_) => "a value",
        }
    }
}

/// Makes text of a value in a grammar of the server's own, or says what is wrong.
pub type Written = fn(&Value) -> Result<String, String>;

/// A field of a record, or an argument of a call.
pub struct Field {
    /// The name in every language.
    pub name: &'static str,
    /// The name or place on the wire.
    pub wire: &'static str,
    /// What it is, with units; Markdown.
    pub doc: &'static str,
    /// What it holds.
    pub kind: Type,
    /// The records whose keys it takes; then it takes such objects as well. Empty if it takes no key.
    pub of: &'static [RecordOf],
    /// Puts text into the server's spelling before it is sent.
    pub spelt: Option<fn(&str) -> String>,
    /// How its value is written, where the server has a grammar of its own.
    pub written: Option<Written>,
    /// The first version that knows it.
    pub since: Option<&'static str>,
    /// The last version that knows it.
    pub until: Option<&'static str>,
}

impl Field {
    /// A field of this type of which nothing else is said. Generated code says so in one call, which compiles sooner than all fields would.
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
        }
    }
}

/// What a server sends or a call takes: named fields.
pub struct Record {
    /// The name of the type in every language.
    pub name: &'static str,
    /// The Rust module that defines it, whose second part is the noun.
    pub module: &'static str,
    /// What it is; Markdown.
    pub doc: &'static str,
    /// The fields in their order.
    pub fields: &'static [Field],
    /// The place of the key by which others refer to such an object.
    pub key: Option<&'static str>,
    /// The records in whose place such an object can be given, because it names the same thing: a summary, an overview.
    pub names: &'static [RecordOf],
    /// Whether it can be given in the place of any object, because it is a mere reference.
    pub names_any: bool,
    /// Of a part that has a number within its whole: the fields with the name of the whole, and with that number. A VLAN is known by its fabric
    /// and its tag.
    pub tag: Option<(&'static str, &'static str)>,
    /// The field that is meant where a server sends text in the object's place.
    pub text: Option<&'static str>,
    /// Other names under which people look for a field, each with its place, such as `status/state`.
    pub also: &'static [(&'static str, &'static str)],
    /// How it is sent, if it is what a call takes.
    pub input: Option<Input>,
    /// Each name that a server may use for a field.
    #[doc(hidden)]
    pub places: OnceLock<FieldNames>,
}

impl Record {
    /// The other names of fields in Python and JavaScript, with their places: those in [`also`](Self::also), `type` where the server calls a field so, and
    /// `name` and `uid` of the object's metadata.
    pub fn other_names(&self) -> Vec<(&'static str, &'static str)> {
        let typed = self.fields.iter().find(|field| field.wire == "type");
        let of_metadata = [("name", "metadata/name"), ("uid", "metadata/uid")];
        let mut names = self.also.to_vec();
        names.extend(typed.map(|field| ("type", field.name)));
        names.extend(of_metadata);
        names.retain(|(name, place)| {
            self.field_at(name).is_none() && self.field_at(place).is_some()
        });
        names
    }

    /// The field at a place such as `metadata/name`, if all that lies above it is always there.
    pub fn field_at(&self, place: &str) -> Option<&'static Field> {
        let (name, rest) = place.split_once('/').unwrap_or((place, ""));
        let field = self.fields.iter().find(|field| field.name == name)?;
        match field.kind {
            _ if rest.is_empty() => Some(field),
            Type::Record(record) => record().field_at(rest),
            _ => None,
        }
    }

    /// The index of the field that a server means by a name: its place on the wire, or its own name in either case.
    pub fn place(&self, name: &str) -> Option<usize> {
        let names = self.places.get_or_init(|| FieldNames::of(self.fields));
        names.index(name)
    }
}

/// How the options of a call are sent.
pub struct Input {
    /// Whether it selects objects. Then nothing may stand in place of a value by mistake: `null` and empty text are refused.
    pub filter: bool,
    /// Completes the body, or says what is wrong.
    pub finish: Option<Finish>,
}

/// Completes the body of a request that was made of these options, or says what is wrong with them.
pub type Finish =
    fn(given: &Map<String, Value>, body: &mut Map<String, Value>) -> Result<(), Problem>;

/// What is wrong with options, and at which of their fields.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    pub(crate) field: String,
    pub(crate) what: String,
}

impl Problem {
    /// A sentence that begins with the field: `size` `is missing`.
    pub fn new(field: impl Into<String>, what: impl Into<String>) -> Self {
        Self {
            field: field.into(),
            what: what.into(),
        }
    }
}

/// A type with a fixed set of names.
pub struct Choices {
    /// The name of the type in every language.
    pub name: &'static str,
    /// The Rust module that defines it.
    pub module: &'static str,
    /// What it is; Markdown.
    pub doc: &'static str,
    /// The values.
    pub values: &'static [Choice],
    /// What `null` means where there is always a value.
    pub default: Option<&'static str>,
    /// Whether requests carry the number rather than the name.
    pub sends_number: bool,
}

/// One named value.
pub struct Choice {
    /// The name of its constant, e.g. `FailedTesting`.
    pub constant: &'static str,
    /// The name on the wire.
    pub name: &'static str,
    /// What people see; it is the value in every language.
    pub label: &'static str,
    /// The number on the wire, if there is one.
    pub number: Option<i64>,
    /// What it means.
    pub doc: &'static str,
}

impl Choices {
    /// The value of this name or label. Case does not matter, nor `_`, `-` or a space between words.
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
        self.values
            .iter()
            .find(|value| letters(value.name) == wanted || letters(value.label) == wanted)
    }

    /// The value of this number.
    pub fn numbered(&self, number: i64) -> Option<&'static Choice> {
        self.values
            .iter()
            .find(|value| value.number == Some(number))
    }
}

/// A type that stands in a model, an argument or an answer.
pub trait Described {
    /// What other languages need to know of it.
    const TYPE: Type;
}

/// The number or the name of an object, where a server takes either.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Key(String);

impl Key {
    /// As it stands in a request.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// The number, if it is one.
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

/// A struct that is described.
pub trait Recorded {
    /// Its description.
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
