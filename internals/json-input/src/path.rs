//! The path of a value within a JSON document.

use alloc::{format, string::String, vec::Vec};
use core::fmt;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Segment {
    Index(usize),
    Key(String),
}

/// The path of a value. It is displayed as `items[3].size`, or as `.` for the whole document.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Path(pub(crate) Vec<Segment>);

impl Path {
    /// Returns the path as a JSON pointer, such as `/items/3/size`.
    #[must_use]
    pub fn to_pointer(&self) -> String {
        let tokens = self.0.iter().map(|segment| match segment {
            Segment::Index(index) => format!("/{index}"),
            Segment::Key(key) => format!("/{}", key.replace('~', "~0").replace('/', "~1")),
        });
        tokens.collect()
    }
}

impl fmt::Display for Path {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.0.is_empty() {
            return f.write_str(".");
        }

        for (position, segment) in self.0.iter().enumerate() {
            match segment {
                Segment::Index(index) => write!(f, "[{index}]")?,
                Segment::Key(key) if position == 0 => f.write_str(key)?,
                Segment::Key(key) => write!(f, ".{key}")?,
            }
        }
        Ok(())
    }
}
