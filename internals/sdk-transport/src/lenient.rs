//! Lenient deserializers for real server responses, which use `null` for empty values and `3221094400.0` for integers.
//!
//! Use them with `#[serde(default, deserialize_with = "…")]`.

use std::{fmt, marker::PhantomData};

use jiff::{Timestamp, fmt::rfc2822::DateTimeParser};
use serde::{
    Deserialize, Deserializer,
    de::{self, DeserializeOwned, DeserializeSeed, Visitor},
};

use crate::{Error, json_error, web_page};

/// Deserializes `null` as the default value, such as an empty list, map or string.
///
/// # Errors
/// Any error from deserializing `T`.
#[doc(hidden)]
pub fn null_default<'de, D, T>(deserializer: D) -> Result<T, D::Error>
where
    D: Deserializer<'de>,
    T: Deserialize<'de> + Default,
{
    Ok(Option::deserialize(deserializer)?.unwrap_or_default())
}

/// Deserializes an integer, also from a float without a fraction or from a string of digits. `null` and `""` become 0.
///
/// # Errors
/// Fails for any other input, or if the value is out of range for the type.
#[doc(hidden)]
pub fn integer<'de, D, T>(deserializer: D) -> Result<T, D::Error>
where
    D: Deserializer<'de>,
    T: TryFrom<i128> + Default,
{
    Ok(optional_integer(deserializer)?.unwrap_or_default())
}

/// Deserializes an optional integer with the rules of [`integer()`]. Returns `None` for `null` and `""`.
///
/// # Errors
/// As [`integer()`].
pub fn optional_integer<'de, D, T>(deserializer: D) -> Result<Option<T>, D::Error>
where
    D: Deserializer<'de>,
    T: TryFrom<i128>,
{
    struct IntegerVisitor;
    impl<'de> Visitor<'de> for IntegerVisitor {
        type Value = Option<i128>;

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("an integer")
        }

        fn visit_i64<E>(self, value: i64) -> Result<Self::Value, E> {
            Ok(Some(i128::from(value)))
        }

        fn visit_u64<E>(self, value: u64) -> Result<Self::Value, E> {
            Ok(Some(i128::from(value)))
        }

        fn visit_f64<E: de::Error>(self, value: f64) -> Result<Self::Value, E> {
            // Accept whole numbers up to about 2^63, for which the cast is exact.
            if value.fract() == 0.0 && value.abs() < 9.3e18 {
                Ok(Some(value as i128))
            } else {
                Err(E::invalid_value(de::Unexpected::Float(value), &self))
            }
        }

        fn visit_str<E: de::Error>(self, value: &str) -> Result<Self::Value, E> {
            if value.is_empty() {
                return Ok(None);
            }
            value
                .parse()
                .map(Some)
                .map_err(|_| E::invalid_value(de::Unexpected::Str(value), &self))
        }

        fn visit_map<A: de::MapAccess<'de>>(self, map: A) -> Result<Self::Value, A::Error> {
            let number = number_in_map(map, &self)?;
            self.visit_f64(number)
        }

        fn visit_unit<E>(self) -> Result<Self::Value, E> {
            Ok(None)
        }
    }

    deserializer
        .deserialize_any(IntegerVisitor)?
        .map(|value| {
            T::try_from(value).map_err(|_| de::Error::custom(format!("{value} is out of range")))
        })
        .transpose()
}

/// If any crate in the program turns on serde_json's `arbitrary_precision`, a float arrives as a map.
fn number_in_map<'de, A: de::MapAccess<'de>>(
    map: A,
    expected: &dyn de::Expected,
) -> Result<f64, A::Error> {
    let number = serde_json::Number::deserialize(de::value::MapAccessDeserializer::new(map));
    let number = number.ok().and_then(|number| number.as_f64());
    number.ok_or_else(|| de::Error::invalid_type(de::Unexpected::Map, expected))
}

/// Validates the whole input as UTF-8, which is faster than validating each string separately.
pub(crate) fn validate_utf8(json: &[u8]) -> serde_json::Result<&str> {
    str::from_utf8(json).map_err(|error| {
        // Prefer the serde_json error, which includes the line and column.
        let found = serde_json::from_slice::<serde_json::Value>(json).err();
        found.unwrap_or_else(|| de::Error::custom(error))
    })
}

/// Decodes a JSON body. The error names the JSON path.
///
/// # Errors
/// [`Decode`](crate::ErrorKind::Decode).
pub fn decode<T: DeserializeOwned>(body: &[u8]) -> Result<T, Error> {
    validate_utf8(body)
        .and_then(serde_json::from_str)
        .map_err(|error| body_decode_error(body, PhantomData::<T>, error))
}

/// The error for a response body that `seed` has failed to deserialize.
pub(crate) fn body_decode_error<'de>(
    body: &'de [u8],
    seed: impl DeserializeSeed<'de>,
    error: serde_json::Error,
) -> Error {
    if web_page::is_web_page(body) {
        return web_page::unexpected_page_error(body);
    }
    decode_error_at(&json_error::find_error_path(body, seed), error)
}

/// Decodes element `index` of the list at `path` in the response.
///
/// # Errors
/// [`Decode`](crate::ErrorKind::Decode), with the element's path.
pub fn decode_element<T: DeserializeOwned>(
    path: &str,
    index: usize,
    element: &[u8],
) -> Result<T, Error> {
    validate_utf8(element)
        .and_then(serde_json::from_str)
        .map_err(|error| element_decode_error(path, index, element, PhantomData::<T>, error))
}

/// The error for a list element that `seed` has failed to deserialize.
pub(crate) fn element_decode_error<'de>(
    path: &str,
    index: usize,
    element: &'de [u8],
    seed: impl DeserializeSeed<'de>,
    error: serde_json::Error,
) -> Error {
    let place = match json_error::find_error_path(element, seed).as_str() {
        "." => format!("{path}[{index}]"),
        inner if inner.starts_with('[') => format!("{path}[{index}]{inner}"),
        inner => format!("{path}[{index}].{inner}"),
    };
    decode_error_at(&place, error)
}

fn decode_error_at(place: &str, error: serde_json::Error) -> Error {
    let reason = json_error::error_reason(&error);
    Error::decode(format!("cannot parse the response at {place}: {reason}")).with_source(error)
}

/// Deserializes a number, also from a string. Returns `None` for `null` and `""`.
///
/// # Errors
/// Fails for any other input.
pub fn optional_number<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Option<f64>, D::Error> {
    struct FloatVisitor;
    impl<'de> Visitor<'de> for FloatVisitor {
        type Value = Option<f64>;

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("a number")
        }

        fn visit_f64<E>(self, value: f64) -> Result<Self::Value, E> {
            Ok(Some(value))
        }

        #[allow(
            clippy::cast_precision_loss,
            reason = "the value is a floating-point number, so it is inexact anyway"
        )]
        fn visit_i64<E>(self, value: i64) -> Result<Self::Value, E> {
            Ok(Some(value as f64))
        }

        #[allow(
            clippy::cast_precision_loss,
            reason = "the value is a floating-point number, so it is inexact anyway"
        )]
        fn visit_u64<E>(self, value: u64) -> Result<Self::Value, E> {
            Ok(Some(value as f64))
        }

        fn visit_str<E: de::Error>(self, text: &str) -> Result<Self::Value, E> {
            if text.is_empty() {
                return Ok(None);
            }
            text.parse()
                .map(Some)
                .map_err(|_| E::invalid_value(de::Unexpected::Str(text), &self))
        }

        fn visit_map<A: de::MapAccess<'de>>(self, map: A) -> Result<Self::Value, A::Error> {
            let number = number_in_map(map, &self)?;
            self.visit_f64(number)
        }

        fn visit_unit<E>(self) -> Result<Self::Value, E> {
            Ok(None)
        }
    }

    deserializer.deserialize_any(FloatVisitor)
}

/// Parses a timestamp in RFC 3339 or email header format (`Sun, 22 Nov. 2026 09:34:35`). The default time zone is UTC.
pub fn time(text: &str) -> Option<Timestamp> {
    static RFC_2822: DateTimeParser = DateTimeParser::new();
    text.parse()
        .or_else(|_| format!("{text}Z").parse())
        .or_else(|_| {
            let text = text.replace('.', "");
            RFC_2822
                .parse_timestamp(&text)
                .or_else(|_| RFC_2822.parse_timestamp(format!("{text} +0000")))
        })
        .ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Debug, Deserialize)]
    struct Sample {
        #[serde(default, deserialize_with = "integer")]
        size: u64,
        #[serde(default, deserialize_with = "null_default")]
        tags: Vec<String>,
    }

    #[test]
    fn floats_strings_and_nulls_are_read() {
        for (json, size) in [
            (r#"{"size":3221094400.0,"tags":null}"#, 3_221_094_400),
            (r#"{"size":"42"}"#, 42),
            (r#"{"size":null}"#, 0),
            (r#"{"size":18446744073709551615}"#, u64::MAX),
        ] {
            let sample: Sample = decode(json.as_bytes()).unwrap();
            assert_eq!(sample.size, size);
            assert!(sample.tags.is_empty());
        }
    }

    #[test]
    fn invalid_integer_error_includes_its_path() {
        let error = decode_element::<Sample>("items", 3, br#"{"size":1.5}"#).unwrap_err();
        assert!(error.message().contains("items[3].size"), "{error}");
        let error = decode::<Vec<Sample>>(br#"[{"size":-1}]"#).unwrap_err();
        assert!(error.message().contains("[0].size"), "{error}");
    }

    #[test]
    fn timestamps_parse_in_all_supported_formats() {
        let expected = "2026-11-22T09:34:35Z".parse().ok();
        for text in [
            "2026-11-22T09:34:35Z",
            "2026-11-22T10:34:35+01:00",
            "2026-11-22T09:34:35.000",
            "Sun, 22 Nov. 2026 09:34:35",
            "Sun, 22 Nov 2026 09:34:35 +0000",
        ] {
            assert_eq!(time(text), expected, "{text}");
        }
        for text in ["", "yesterday", "2026-11-22"] {
            assert_eq!(time(text), None, "{text}");
        }
    }
}
