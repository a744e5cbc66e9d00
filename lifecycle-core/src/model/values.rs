//! Small value types with custom JSON representations: [`Pct`], [`Tri`] and [`Version`].
use core::fmt;
use core::str::FromStr;

use serde::de::{self, Deserializer, Visitor};
use serde::{Deserialize, Serialize, Serializer};

use crate::prelude::*;

/// Error for a string that cannot be parsed as a [`Pct`], a [`Version`], an enum value or a cron schedule.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{text:?} is not {expected}")]
pub struct ValueError {
    /// The string that could not be parsed.
    pub text: String,
    /// Description of the expected format, with an example.
    pub expected: &'static str,
}

/// An absolute number (`5`) or a percentage of a pool's size (`"20%"`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Pct {
    /// An absolute number of nodes.
    Count(u32),
    /// A percentage of the pool's size.
    Percent(u32),
}

impl Pct {
    /// Returns the number of nodes for a pool of `size`, rounding a percentage up as for `max_surge`.
    #[must_use]
    pub fn up(self, size: u32) -> u32 {
        match self {
            Self::Count(n) => n,
            Self::Percent(p) => {
                u32::try_from((u64::from(p) * u64::from(size)).div_ceil(100)).unwrap_or(u32::MAX)
            }
        }
    }

    /// Returns the number of nodes for a pool of `size`, rounding a percentage down as for `max_unavailable`.
    #[must_use]
    pub fn down(self, size: u32) -> u32 {
        match self {
            Self::Count(n) => n,
            Self::Percent(p) => {
                u32::try_from(u64::from(p) * u64::from(size) / 100).unwrap_or(u32::MAX)
            }
        }
    }

    /// Returns whether the value is `0` or `0%`.
    #[must_use]
    pub const fn is_zero(self) -> bool {
        matches!(self, Self::Count(0) | Self::Percent(0))
    }
}

impl From<u32> for Pct {
    fn from(count: u32) -> Self {
        Self::Count(count)
    }
}

impl FromStr for Pct {
    type Err = ValueError;
    fn from_str(s: &str) -> Result<Self, ValueError> {
        let bad = || ValueError {
            text: s.to_owned(),
            expected: "a count such as 5 or a percentage such as \"20%\"",
        };
        match s.strip_suffix('%') {
            Some(p) => p.parse().map(Self::Percent).map_err(|_| bad()),
            None => s.parse().map(Self::Count).map_err(|_| bad()),
        }
    }
}

impl fmt::Display for Pct {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Count(n) => write!(f, "{n}"),
            Self::Percent(p) => write!(f, "{p}%"),
        }
    }
}

impl Serialize for Pct {
    fn serialize<S: Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Count(n) => s.serialize_u32(*n),
            Self::Percent(_) => s.collect_str(self),
        }
    }
}

impl<'de> Deserialize<'de> for Pct {
    fn deserialize<D: Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
        struct V;
        impl Visitor<'_> for V {
            type Value = Pct;
            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a count such as 5 or a percentage such as \"20%\"")
            }
            fn visit_u64<E: de::Error>(self, v: u64) -> Result<Pct, E> {
                u32::try_from(v)
                    .map(Pct::Count)
                    .map_err(|_| E::invalid_value(de::Unexpected::Unsigned(v), &self))
            }
            fn visit_i64<E: de::Error>(self, v: i64) -> Result<Pct, E> {
                u32::try_from(v)
                    .map(Pct::Count)
                    .map_err(|_| E::invalid_value(de::Unexpected::Signed(v), &self))
            }
            fn visit_str<E: de::Error>(self, v: &str) -> Result<Pct, E> {
                v.parse().map_err(E::custom)
            }
        }
        d.deserialize_any(V)
    }
}

/// A boolean that can also be unknown. In JSON it is `true`, `false` or `"unknown"`. A missing value, null or any other
/// string is unknown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Tri {
    /// The value is unknown. The engine never treats unknown as healthy or ready.
    #[default]
    Unknown,
    /// The value is known to be false.
    False,
    /// The value is known to be true.
    True,
}

impl Tri {
    /// Returns whether the value is known to be true.
    #[must_use]
    pub const fn is_true(self) -> bool {
        matches!(self, Self::True)
    }

    /// Returns whether the value is known to be false.
    #[must_use]
    pub const fn is_false(self) -> bool {
        matches!(self, Self::False)
    }
}

impl From<bool> for Tri {
    fn from(b: bool) -> Self {
        if b { Self::True } else { Self::False }
    }
}

impl Serialize for Tri {
    fn serialize<S: Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::True => s.serialize_bool(true),
            Self::False => s.serialize_bool(false),
            Self::Unknown => s.serialize_str("unknown"),
        }
    }
}

impl<'de> Deserialize<'de> for Tri {
    fn deserialize<D: Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
        struct V;
        impl Visitor<'_> for V {
            type Value = Tri;
            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("true, false or \"unknown\"")
            }
            fn visit_bool<E>(self, v: bool) -> Result<Tri, E> {
                Ok(v.into())
            }
            fn visit_str<E>(self, _: &str) -> Result<Tri, E> {
                Ok(Tri::Unknown)
            }
            fn visit_unit<E>(self) -> Result<Tri, E> {
                Ok(Tri::Unknown)
            }
        }
        d.deserialize_any(V)
    }
}

/// A Kubernetes version, such as `1.33.4`. A leading `v` is accepted when parsing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// Major version number, such as 1 in `1.33.4`.
    pub major: u32,
    /// Minor version number. Version skew and upgrade steps are counted in minor versions.
    pub minor: u32,
    /// Patch version number, such as 4 in `1.33.4`.
    pub patch: u32,
}

impl Version {
    /// Creates a version from its major, minor and patch numbers.
    #[must_use]
    pub const fn new(major: u32, minor: u32, patch: u32) -> Self {
        Self {
            major,
            minor,
            patch,
        }
    }

    /// Deserializes an observed version, returning `None` instead of an error for an invalid string.
    pub(crate) fn deserialize_or_none<'de, D: Deserializer<'de>>(
        d: D,
    ) -> Result<Option<Self>, D::Error> {
        Ok(Option::<String>::deserialize(d)?.and_then(|s| s.parse().ok()))
    }
}

impl Version {
    /// Reads the Kubernetes version in a tag such as `1.27`, `1.27.x` or `v1.26.4-rke2r1`. An absent patch number is 0.
    #[must_use]
    pub fn from_tag(tag: &str) -> Option<Self> {
        let numbers = tag
            .strip_prefix('v')
            .unwrap_or(tag)
            .split(['-', '+', '_'])
            .next()?;
        let mut numbers = numbers.split('.').map(|number| number.parse().ok());
        let (major, minor) = (numbers.next()??, numbers.next()??);
        Some(Self::new(
            major,
            minor,
            numbers.next().flatten().unwrap_or(0),
        ))
    }
}

impl FromStr for Version {
    type Err = ValueError;
    fn from_str(s: &str) -> Result<Self, ValueError> {
        let bad = || ValueError {
            text: s.to_owned(),
            expected: "a version such as 1.33.4",
        };
        let mut parts = s.strip_prefix('v').unwrap_or(s).split('.');
        let mut next = || {
            parts
                .next()
                .filter(|p| p.bytes().all(|b| b.is_ascii_digit()))
                .and_then(|p| p.parse().ok())
        };
        match (next(), next(), next(), parts.next()) {
            (Some(major), Some(minor), Some(patch), None) => Ok(Self {
                major,
                minor,
                patch,
            }),
            _ => Err(bad()),
        }
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}.{}", self.major, self.minor, self.patch)
    }
}

impl Serialize for Version {
    fn serialize<S: Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
        s.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Version {
    fn deserialize<D: Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
        String::deserialize(d)?.parse().map_err(de::Error::custom)
    }
}

#[cfg(feature = "schema")]
mod schema {
    use alloc::borrow::Cow;

    use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};

    use super::{Pct, Tri, Version};

    impl JsonSchema for Pct {
        fn schema_name() -> Cow<'static, str> {
            "Pct".into()
        }
        fn json_schema(_: &mut SchemaGenerator) -> Schema {
            json_schema!({
                "description": "A count (5) or a percentage of a pool's size (\"20%\").",
                "oneOf": [{"type": "integer", "minimum": 0, "maximum": u32::MAX}, {"type": "string", "pattern": "^[0-9]+%?$"}],
            })
        }
    }

    impl JsonSchema for Tri {
        fn schema_name() -> Cow<'static, str> {
            "Tri".into()
        }
        fn json_schema(_: &mut SchemaGenerator) -> Schema {
            json_schema!({"description": "True, false or unknown.", "enum": [true, false, "unknown"]})
        }
    }

    impl JsonSchema for Version {
        fn schema_name() -> Cow<'static, str> {
            "Version".into()
        }
        fn json_schema(_: &mut SchemaGenerator) -> Schema {
            json_schema!({"description": "A Kubernetes version.", "type": "string", "pattern": "^v?[0-9]+\\.[0-9]+\\.[0-9]+$"})
        }
    }
}
