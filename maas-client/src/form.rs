//! Query parameters and form fields.

use std::{collections::BTreeMap, fmt};

use sdk_transport::{
    definition::{Described, IntoMany, ToArg, Type, taken},
    redact::MASK,
};
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::{Map, Value};

/// Name-value pairs for a query string or a form. Repeat a name to send a list.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Fields(Vec<(String, String)>);

/// Shows only the names, because values may contain passwords or user data.
impl fmt::Debug for Fields {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names = self.0.iter().map(|(name, _)| (name, MASK));
        f.debug_map().entries(names).finish()
    }
}

impl Fields {
    /// Creates an empty set of fields.
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds a request field with the given name and value.
    #[must_use]
    pub fn with(mut self, name: impl Into<String>, value: impl Into<String>) -> Self {
        self.push(name, value);
        self
    }

    pub(crate) fn push(&mut self, name: impl Into<String>, value: impl Into<String>) {
        self.0.push((name.into(), value.into()));
    }

    /// Converts JSON values to form fields. A list repeats its name, an object becomes JSON text, and `null` clears.
    pub(crate) fn from_values(values: &Map<String, Value>) -> Self {
        let text = |value: &Value| match value {
            Value::String(text) => text.clone(),
            Value::Null => String::new(),
            other => other.to_string(),
        };
        let mut fields = Self::new();
        for (name, value) in values {
            match value {
                Value::Array(values) => {
                    for value in values {
                        fields.push(name, text(value));
                    }
                }
                one => fields.push(name, text(one)),
            }
        }
        fields
    }

    /// Appends other fields.
    pub(crate) fn concat(mut self, others: Self) -> Self {
        self.0.extend(others.0);
        self
    }

    /// Returns whether there are no fields.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the request fields as name-value pairs.
    pub fn pairs(&self) -> &[(String, String)] {
        &self.0
    }

    pub(crate) fn encode(&self) -> String {
        url::form_urlencoded::Serializer::new(String::new())
            .extend_pairs(&self.0)
            .finish()
    }
}

impl<N: Into<String>, V: Into<String>> FromIterator<(N, V)> for Fields {
    fn from_iter<I: IntoIterator<Item = (N, V)>>(pairs: I) -> Self {
        Self(
            pairs
                .into_iter()
                .map(|(name, value)| (name.into(), value.into()))
                .collect(),
        )
    }
}

/// Deserializes from an object whose values are strings, numbers, booleans or lists of these. A list repeats the name,
/// and `null` values are omitted.
impl<'de> Deserialize<'de> for Fields {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let given = BTreeMap::<String, Option<FieldValues>>::deserialize(deserializer)?;
        let mut fields = Self::new();
        for (name, values) in given {
            for FieldValue(value) in values.into_iter().flat_map(|values| values.0) {
                fields.push(&name, value);
            }
        }
        Ok(fields)
    }
}

struct FieldValues(Vec<FieldValue>);

impl<'de> Deserialize<'de> for FieldValues {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        one_or_many(deserializer).map(Self)
    }
}

struct FieldValue(String);

impl<'de> Deserialize<'de> for FieldValue {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Scalar;
        impl serde::de::Visitor<'_> for Scalar {
            type Value = FieldValue;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("text, a number or a boolean")
            }

            fn visit_str<E>(self, text: &str) -> Result<FieldValue, E> {
                Ok(FieldValue(text.to_owned()))
            }

            fn visit_bool<E>(self, value: bool) -> Result<FieldValue, E> {
                Ok(FieldValue(value.to_string()))
            }

            fn visit_i64<E>(self, number: i64) -> Result<FieldValue, E> {
                Ok(FieldValue(number.to_string()))
            }

            fn visit_u64<E>(self, number: u64) -> Result<FieldValue, E> {
                Ok(FieldValue(number.to_string()))
            }

            fn visit_f64<E>(self, number: f64) -> Result<FieldValue, E> {
                Ok(FieldValue(number.to_string()))
            }
        }

        deserializer.deserialize_any(Scalar)
    }
}

/// A list that is sent as a single comma-separated field.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct CommaList(Vec<String>);

impl<'de> Deserialize<'de> for CommaList {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        one_or_many(deserializer).map(Self)
    }
}

impl<I: IntoMany<String>> From<I> for CommaList {
    fn from(items: I) -> Self {
        Self(items.into_many())
    }
}

impl fmt::Display for CommaList {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.join(","))
    }
}

impl Described for CommaList {
    const TYPE: Type = Type::CommaList;
}

impl ToArg for CommaList {
    fn give(&self) -> Option<Value> {
        self.0.give()
    }
}

taken!(CommaList);

/// Joins a list with spaces, for fields from which MAAS reads several values. Other values are unchanged.
pub(crate) fn join_with_spaces(given: &Value) -> Result<String, String> {
    Ok(match given {
        Value::Array(values) => {
            let texts = values
                .iter()
                .map(join_with_spaces)
                .collect::<Result<Vec<_>, _>>()?;
            texts.join(" ")
        }
        Value::String(text) => text.clone(),
        Value::Null => String::new(),
        other => other.to_string(),
    })
}

/// Joins addresses with spaces. MAAS would treat a comma-separated list as one address.
pub(crate) fn join_addresses(given: &Value) -> Result<String, String> {
    Ok(join_with_spaces(given)?.replace(',', " "))
}

/// Deserializes a list, or a single value as a list of one.
pub(crate) fn one_or_many<'de, D, T>(deserializer: D) -> Result<Vec<T>, D::Error>
where
    D: Deserializer<'de>,
    T: Deserialize<'de>,
{
    struct OneOrMany<T>(std::marker::PhantomData<T>);
    impl<'de, T: Deserialize<'de>> serde::de::Visitor<'de> for OneOrMany<T> {
        type Value = Vec<T>;

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("a value or a list")
        }

        fn visit_unit<E>(self) -> Result<Self::Value, E> {
            Ok(Vec::new())
        }

        fn visit_str<E: serde::de::Error>(self, text: &str) -> Result<Self::Value, E> {
            T::deserialize(serde::de::value::StrDeserializer::new(text)).map(|one| vec![one])
        }

        fn visit_bool<E: serde::de::Error>(self, value: bool) -> Result<Self::Value, E> {
            T::deserialize(serde::de::value::BoolDeserializer::new(value)).map(|one| vec![one])
        }

        fn visit_i64<E: serde::de::Error>(self, number: i64) -> Result<Self::Value, E> {
            T::deserialize(serde::de::value::I64Deserializer::new(number)).map(|one| vec![one])
        }

        fn visit_f64<E: serde::de::Error>(self, number: f64) -> Result<Self::Value, E> {
            T::deserialize(serde::de::value::F64Deserializer::new(number)).map(|one| vec![one])
        }

        fn visit_u64<E: serde::de::Error>(self, number: u64) -> Result<Self::Value, E> {
            T::deserialize(serde::de::value::U64Deserializer::new(number)).map(|one| vec![one])
        }

        fn visit_seq<A: serde::de::SeqAccess<'de>>(self, list: A) -> Result<Self::Value, A::Error> {
            Vec::deserialize(serde::de::value::SeqAccessDeserializer::new(list))
        }
    }

    deserializer.deserialize_any(OneOrMany(std::marker::PhantomData))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fields_are_read_from_an_object() {
        let json = r#"{"a":["x",1,true],"b":1.5,"c":null,"d":[],"e":""}"#;
        let read: Fields = serde_json::from_str(json).unwrap();
        assert_eq!(read.encode(), "a=x&a=1&a=true&b=1.5&e=");
        for wrong in [r#"{"a":{}}"#, r#"{"a":[[1]]}"#, r#"["a"]"#, r#""a=1""#] {
            assert!(serde_json::from_str::<Fields>(wrong).is_err(), "{wrong}");
        }
    }
}
