//! Types, fields, records and named values, as other languages need to know them.

use std::{
    borrow::Cow, collections::BTreeMap, fmt, marker::PhantomData, sync::OnceLock, time::Duration,
};

use jiff::Timestamp;
use serde::{Deserialize, Deserializer, de::Visitor};
use serde_json::{Map, Value};

use super::normal::UNSET_TIME;
use crate::{List, Pager, Patch, Secret, WaitOptions, lenient};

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
    /// Each name that a server may use for a field, sorted, with the field's index.
    #[doc(hidden)]
    pub places: OnceLock<Vec<(Cow<'static, str>, usize)>>,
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
        // By length first: most comparisons are then of numbers.
        let order = |a: &str, b: &str| a.len().cmp(&b.len()).then_with(|| a.cmp(b));
        let names = self.places.get_or_init(|| {
            let fields = self.fields.iter().enumerate();
            let mut names: Vec<_> = fields
                .flat_map(|(index, field)| {
                    let other = if field.wire == field.name {
                        Cow::Owned(camel(field.name))
                    } else {
                        Cow::Borrowed(field.wire)
                    };
                    [(field.name.into(), index), (other, index)]
                })
                .collect();
            names.sort_by(|(a, _), (b, _)| order(a, b));
            names.dedup_by(|(a, _), (b, _)| a == b);
            names
        });
        let found = names.binary_search_by(|(known, _)| order(known, name));
        found.ok().map(|at| names[at].1)
    }
}

/// `min_size` becomes `minSize`.
fn camel(name: &str) -> String {
    let mut after_a_word = false;
    name.chars()
        .filter_map(|letter| {
            let capital = std::mem::replace(&mut after_a_word, letter == '_');
            match letter {
                '_' => None,
                _ if capital => Some(letter.to_ascii_uppercase()),
                _ => Some(letter),
            }
        })
        .collect()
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
pub trait Described: Sized {
    /// What other languages need to know of it.
    const TYPE: Type;

    /// Reads what servers really send: `null` for empty, `42.0` or `"42"` for a whole number.
    ///
    /// # Errors
    /// What makes no sense for this type.
    fn read<'de, D: Deserializer<'de>>(from: D) -> Result<Self, D::Error>;

    /// The same where there may be nothing.
    ///
    /// # Errors
    /// As [`Described::read`].
    fn read_optional<'de, D: Deserializer<'de>>(from: D) -> Result<Option<Self>, D::Error> {
        struct Maybe<T>(PhantomData<T>);
        impl<'de, T: Described> Visitor<'de> for Maybe<T> {
            type Value = Option<T>;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a value or null")
            }

            fn visit_none<E>(self) -> Result<Self::Value, E> {
                Ok(None)
            }

            fn visit_unit<E>(self) -> Result<Self::Value, E> {
                Ok(None)
            }

            fn visit_some<D: Deserializer<'de>>(self, from: D) -> Result<Self::Value, D::Error> {
                T::read(from).map(Some)
            }
        }
        from.deserialize_option(Maybe(PhantomData))
    }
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

/// Reads through [`Described::read`].
pub struct Tolerant<T>(pub T);

impl<'de, T: Described> Deserialize<'de> for Tolerant<T> {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        T::read(from).map(Self)
    }
}

macro_rules! described {
    ($($rust:ty => $kind:expr, $read:path;)*) => {
        $(impl Described for $rust {
            const TYPE: Type = $kind;

            fn read<'de, D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
                $read(from)
            }
        })*
    };
}

described! {
    () => Type::Nothing, lenient::null_default;
    bool => Type::Boolean, lenient::null_default;
    String => Type::Text, lenient::null_default;
    Value => Type::Json, Value::deserialize;
    Map<String, Value> => Type::Map(&Type::Json), lenient::null_default;
    Secret => Type::Secret, lenient::null_default;
    Key => Type::Key, Key::deserialize;
}

impl Described for Duration {
    const TYPE: Type = Type::Duration;

    fn read<'de, D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let seconds = f64::deserialize(from)?;
        Self::try_from_secs_f64(seconds)
            .map_err(|_| serde::de::Error::custom("expected a time of 0 or more"))
    }
}

impl Described for f64 {
    const TYPE: Type = Type::Number;

    fn read<'de, D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        Ok(lenient::optional_number(from)?.unwrap_or_default())
    }

    fn read_optional<'de, D: Deserializer<'de>>(from: D) -> Result<Option<Self>, D::Error> {
        lenient::optional_number(from)
    }
}

/// A time that Go never set is none.
impl Described for Timestamp {
    const TYPE: Type = Type::Time;

    fn read<'de, D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        moment(&String::deserialize(from)?)
    }

    fn read_optional<'de, D: Deserializer<'de>>(from: D) -> Result<Option<Self>, D::Error> {
        match Option::<String>::deserialize(from)? {
            Some(text) if !text.is_empty() && !text.starts_with(UNSET_TIME) => {
                moment(&text).map(Some)
            }
            _ => Ok(None),
        }
    }
}

fn moment<E: serde::de::Error>(text: &str) -> Result<Timestamp, E> {
    lenient::time(text).ok_or_else(|| E::invalid_value(serde::de::Unexpected::Str(text), &"a time"))
}

macro_rules! integers {
    ($($rust:ty => $kind:expr,)*) => {
        $(impl Described for $rust {
            const TYPE: Type = $kind;

            fn read<'de, D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
                lenient::integer(from)
            }

            fn read_optional<'de, D: Deserializer<'de>>(from: D) -> Result<Option<Self>, D::Error> {
                lenient::optional_integer(from)
            }
        })*
    };
}

integers! {
    i32 => Type::Integer,
    i64 => Type::Integer,
    u16 => Type::Count,
    u32 => Type::Count,
    u64 => Type::Count,
}

impl<T: Described> Described for Option<T> {
    const TYPE: Type = Type::Optional(&T::TYPE);

    fn read<'de, D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        T::read_optional(from)
    }
}

impl<T: Described> Described for Patch<T> {
    const TYPE: Type = Type::Patch(&T::TYPE);

    fn read<'de, D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        Ok(T::read_optional(from)?.map_or(Self::Clear, Self::Set))
    }
}

impl<T: Described> Described for Box<T> {
    const TYPE: Type = T::TYPE;

    fn read<'de, D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        T::read(from).map(Self::new)
    }
}

/// `null` in the place of a list is an empty one; `null` among its elements is left out.
impl<T: Described> Described for Vec<T> {
    const TYPE: Type = Type::List(&T::TYPE);

    fn read<'de, D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let elements: Option<Vec<Option<Tolerant<T>>>> = Option::deserialize(from)?;
        let mut elements: Self = elements
            .into_iter()
            .flatten()
            .flatten()
            .map(|element| element.0)
            .collect();
        // Thousands of machines hold many short lists; what growing set aside would be a third of their memory.
        elements.shrink_to_fit();
        Ok(elements)
    }
}

/// `null` and `""` in the place of a map are an empty one.
impl<T: Described> Described for BTreeMap<String, T> {
    const TYPE: Type = Type::Map(&T::TYPE);

    fn read<'de, D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        struct Pairs<T>(PhantomData<T>);
        impl<'de, T: Described> Visitor<'de> for Pairs<T> {
            type Value = BTreeMap<String, T>;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("an object")
            }

            fn visit_unit<E>(self) -> Result<Self::Value, E> {
                Ok(BTreeMap::new())
            }

            fn visit_str<E: serde::de::Error>(self, text: &str) -> Result<Self::Value, E> {
                if text.is_empty() {
                    Ok(BTreeMap::new())
                } else {
                    Err(E::invalid_type(serde::de::Unexpected::Str(text), &self))
                }
            }

            fn visit_map<A: serde::de::MapAccess<'de>>(
                self,
                mut map: A,
            ) -> Result<Self::Value, A::Error> {
                let mut pairs = BTreeMap::new();
                while let Some((name, Tolerant(value))) = map.next_entry()? {
                    pairs.insert(name, value);
                }
                Ok(pairs)
            }
        }
        from.deserialize_any(Pairs(PhantomData))
    }
}

/// It is taken out of what was given, never out of text.
impl Described for WaitOptions {
    const TYPE: Type = Type::Wait;

    fn read<'de, D: Deserializer<'de>>(_: D) -> Result<Self, D::Error> {
        Err(serde::de::Error::custom("how to wait is no field"))
    }
}

/// An answer that is no JSON.
impl Described for bytes::Bytes {
    const TYPE: Type = Type::Bytes;

    fn read<'de, D: Deserializer<'de>>(_: D) -> Result<Self, D::Error> {
        Err(serde::de::Error::custom("bytes are no field"))
    }
}

/// What only answers hold; it is never read as a field.
macro_rules! answers_only {
    ($($rust:ident => $kind:ident),*) => {
        $(impl<T: Described> Described for $rust<T> {
            const TYPE: Type = Type::$kind(&T::TYPE);

            fn read<'de, D: Deserializer<'de>>(_: D) -> Result<Self, D::Error> {
                Err(serde::de::Error::custom("a list of answers is no field"))
            }
        })*
    };
}

answers_only!(List => Elements, Pager => Pages);
