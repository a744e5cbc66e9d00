//! Typed keys for the entries of [`Args`] that code reads back.
//!
//! Writers and readers share a key, so they agree on the entry's name and type. An entry that is only displayed or
//! serialized needs no key.
use core::marker::PhantomData;

use serde::Deserialize;
use serde_json::Value;

use super::json_name;
use crate::prelude::*;
use crate::{Args, Code, Constraint, Millis};

// Objects

/// Name of the pool.
pub const POOL: Key<Text> = Key::new("pool");
/// Name of the node.
pub const NODE: Key<Text> = Key::new("node");
/// The machine: its system ID if the engine wrote the argument, or its hostname if the driver did.
pub const MACHINE: Key<Text> = Key::new("machine");
/// Display name of the machine.
pub const HOSTNAME: Key<Text> = Key::new("hostname");
/// Image of the machine's pool.
pub const IMAGE: Key<Text> = Key::new("image");
/// Revision of the pool.
pub const REVISION: Key<Text> = Key::new("revision");
/// JSON pointer to the invalid input.
pub(crate) const PATH: Key<Text> = Key::new("path");
/// Name of the invalid argument of a call.
pub const ARGUMENT: Key<Text> = Key::new("argument");

// Causes and remedies

/// The error that a blocked explanation becomes in a preview. Explanations of actions use the name for other labels.
pub(crate) const CODE: Key<Code> = Key::new("code");
/// ID of the rule that blocks a change. The ID may be an error code.
pub const RULE: Key<Text> = Key::new("rule");
/// The cause that the engine found.
pub const WHY: Key<Text> = Key::new("why");
/// The cause without the machine's name, so that a plan can group similar problems.
pub const REASON: Key<Text> = Key::new("reason");
/// Why the pool cannot use a machine that meets its constraints.
pub const UNUSABLE_REASON: Key<Text> = Key::new("unusable_reason");
/// Marks an action that a preview counts as a fallback.
pub(crate) const ON_NO_SPARE: Key<Text> = Key::new("on_no_spare");
/// The task for an operator.
pub(crate) const DO: Key<Text> = Key::new("do");

// Times

/// When a wait ends.
pub(crate) const AT_MS: Key<Millis> = Key::new("at_ms");
/// When a wait is expected to end.
pub(crate) const ETA_MS: Key<Millis> = Key::new("eta_ms");
/// When the first matching machine is expected to become free.
pub(crate) const FIRST_ETA_MS: Key<Millis> = Key::new("first_eta_ms");
/// How long the problem lasts.
pub const SECONDS: Key<Count> = Key::new("seconds");

// Capacity

/// Desired number of nodes.
pub(crate) const SIZE: Key<Count> = Key::new("size");
/// Number of live nodes.
pub(crate) const LIVE: Key<Count> = Key::new("live");
/// Number of machines that a deletion has yet to release.
pub(crate) const LEFT: Key<Count> = Key::new("left");
/// Number of machines or IP addresses required.
pub(crate) const NEED: Key<Count> = Key::new("need");
/// Number of machines, IP addresses or nodes available.
pub(crate) const AVAILABLE: Key<Count> = Key::new("available");
/// Number of free machines that match, including machines assigned to other pools.
pub(crate) const FITTING: Key<Count> = Key::new("fitting");
/// Number of matching machines that are being released.
pub(crate) const RETURNING: Key<Count> = Key::new("returning");
/// Number of matching machines in quarantine.
pub(crate) const QUARANTINED: Key<Count> = Key::new("quarantined");
/// Number of machines that each constraint rules out.
pub const EXCLUDED_BY: Key<Exclusions> = Key::new("excluded_by");

// Requirements of a pool

/// Minimum number of CPUs.
pub(crate) const CPU: Key<Count> = Key::new("cpu");
/// Minimum memory.
pub(crate) const MEM_MIB: Key<Count> = Key::new("mem_mib");
/// Minimum disk size.
pub(crate) const DISK_GB: Key<Count> = Key::new("disk_gb");
/// MAAS resource pool. Empty for any.
pub const RESOURCE_POOL: Key<Text> = Key::new("resource_pool");
/// Availability zones.
pub(crate) const ZONES: Key<TextList> = Key::new("zones");
/// MAAS tags.
pub(crate) const TAGS: Key<TextList> = Key::new("tags");
/// CPU architecture.
pub(crate) const ARCH: Key<Text> = Key::new("arch");
/// Reservation that the machines must have.
pub(crate) const RESERVATION: Key<Text> = Key::new("reservation");

/// The name of an entry whose value has the type `T`.
#[derive(Clone, Copy, Debug)]
pub struct Key<T> {
    name: &'static str,
    value_type: PhantomData<T>,
}

impl<T> Key<T> {
    const fn new(name: &'static str) -> Self {
        Self {
            name,
            value_type: PhantomData,
        }
    }
}

impl Args {
    /// Returns the value for `key`, or `None` if the value is absent or has another type.
    #[doc(hidden)]
    #[must_use]
    pub fn read<T: ArgType>(&self, key: Key<T>) -> Option<T::Read<'_>> {
        T::from_json(self.json(key)?)
    }

    /// Returns the serialized value for `key`, whatever its type.
    #[doc(hidden)]
    #[must_use]
    pub fn json<T: ArgType>(&self, key: Key<T>) -> Option<&Value> {
        self.get(key.name)
    }

    /// Returns whether the map has a value for `key`.
    #[doc(hidden)]
    #[must_use]
    pub fn has<T: ArgType>(&self, key: Key<T>) -> bool {
        self.contains_key(key.name)
    }

    /// Sets the value for `key`, replacing any existing value.
    #[doc(hidden)]
    pub fn set<T: ArgType>(&mut self, key: Key<T>, value: impl IntoArg<T>) {
        self.insert(key.name, value.into_json());
    }

    /// Copies the value for `key`, if `other` has one.
    pub(crate) fn copy_from<T: ArgType>(&mut self, other: &Self, key: Key<T>) {
        if let Some(value) = other.json(key) {
            self.insert(key.name, value.clone());
        }
    }
}

/// The type of an entry.
pub trait ArgType: Copy {
    /// The value that a reader gets.
    type Read<'a>;

    /// Converts a serialized value, or returns `None` if the value has another type.
    fn from_json(value: &Value) -> Option<Self::Read<'_>>;
}

/// A value that can be written to an entry of the type `T`.
pub trait IntoArg<T> {
    /// Returns the serialized value.
    fn into_json(self) -> Value;
}

/// Implements `IntoArg` for values that `serde_json` converts directly.
macro_rules! written_from {
    ($arg_type:ty: $($value:ty),*) => {$(
        impl IntoArg<$arg_type> for $value {
            fn into_json(self) -> Value {
                Value::from(self)
            }
        }
    )*};
}

written_from!(Text: &str, String);
written_from!(TextList: Vec<&str>, Vec<String>);
written_from!(Count: u32, usize, i32, i64);
written_from!(Millis: Millis);

/// A string.
#[derive(Clone, Copy, Debug)]
pub enum Text {}

impl ArgType for Text {
    type Read<'a> = &'a str;

    fn from_json(value: &Value) -> Option<Self::Read<'_>> {
        value.as_str()
    }
}

/// A list of strings.
#[derive(Clone, Copy, Debug)]
pub enum TextList {}

impl ArgType for TextList {
    type Read<'a> = Vec<&'a str>;

    fn from_json(value: &Value) -> Option<Self::Read<'_>> {
        Some(value.as_array()?.iter().filter_map(Value::as_str).collect())
    }
}

/// A non-negative integer.
#[derive(Clone, Copy, Debug)]
pub enum Count {}

impl ArgType for Count {
    type Read<'a> = u64;

    fn from_json(value: &Value) -> Option<Self::Read<'_>> {
        value.as_u64()
    }
}

impl ArgType for Millis {
    type Read<'a> = Self;

    fn from_json(value: &Value) -> Option<Self::Read<'_>> {
        value.as_i64()
    }
}

impl ArgType for Code {
    type Read<'a> = Self;

    fn from_json(value: &Value) -> Option<Self::Read<'_>> {
        Self::parse(value.as_str()?)
    }
}

impl IntoArg<Self> for Code {
    fn into_json(self) -> Value {
        self.as_str().into()
    }
}

/// A number of machines for each constraint.
#[derive(Clone, Copy, Debug)]
pub enum Exclusions {}

impl ArgType for Exclusions {
    type Read<'a> = BTreeMap<Constraint, u32>;

    fn from_json(value: &Value) -> Option<Self::Read<'_>> {
        BTreeMap::<Constraint, u32>::deserialize(value).ok()
    }
}

impl IntoArg<Exclusions> for BTreeMap<Constraint, u32> {
    fn into_json(self) -> Value {
        let entries = self
            .into_iter()
            .map(|(constraint, count)| (json_name(&constraint), Value::from(count)));
        Value::Object(entries.collect())
    }
}
