//! The size argument of a call. Arguments arrive by position, so an error must name this one itself.

use serde::de::Error;
use serde::{Deserialize, Deserializer};

pub(super) struct Size(pub(super) u32);

impl<'de> Deserialize<'de> for Size {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let size = u32::deserialize(deserializer).map(Self);
        size.map_err(|_| D::Error::custom("`size` must be a whole number of at least 0"))
    }
}
