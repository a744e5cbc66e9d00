//! Common imports and helpers that replace the `std` prelude in this `no_std` crate.
#[allow(unused_imports)]
pub(crate) use alloc::{
    borrow::ToOwned,
    boxed::Box,
    collections::{BTreeMap, BTreeSet},
    format,
    string::{String, ToString},
    vec,
    vec::Vec,
};
pub(crate) use call_definitions::data;

pub(crate) use crate::model::arg;
pub(crate) use crate::sorting::StableSort;

/// Converts a number to `u32`, returning `u32::MAX` if it is out of range.
pub(crate) fn to_u32(n: impl TryInto<u32>) -> u32 {
    n.try_into().unwrap_or(u32::MAX)
}

/// Converts a count to `usize`, saturating on overflow.
pub(crate) fn to_usize(n: u32) -> usize {
    usize::try_from(n).unwrap_or(usize::MAX)
}

/// Escapes a name for use in a JSON pointer.
pub(crate) fn escape_pointer_token(name: &str) -> String {
    name.replace('~', "~0").replace('/', "~1")
}

/// Builds an `Args` map, as in `facts! {NEED: 1, "zone": "z1"}`. A name without quotes is a typed key from [`arg`].
macro_rules! facts {
    (@set $map:ident, $key:ident, $v:expr) => {
        $map.set($crate::model::arg::$key, $v)
    };
    (@set $map:ident, $name:literal, $v:expr) => {
        $map.insert($name, serde_json::Value::from($v))
    };
    ($($k:tt : $v:expr),* $(,)?) => {{
        #[allow(unused_mut)]
        let mut map = $crate::Args::with_capacity(<[&str]>::len(&[$(stringify!($k)),*]));
        $($crate::prelude::facts!(@set map, $k, $v);)*
        map
    }};
}
#[allow(unused_imports)]
pub(crate) use facts;
