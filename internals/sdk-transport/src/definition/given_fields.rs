//! Tells an omitted option from one that is `false` or empty.

/// The options that the caller has set, even if only to `false` or to an empty list or map.
#[derive(Clone, Debug, Default, Eq)]
pub struct GivenFields {
    names: Vec<&'static str>,
    has_all: bool,
}

impl GivenFields {
    /// For options that were filled from a stored object.
    pub const ALL: Self = Self {
        names: Vec::new(),
        has_all: true,
    };

    /// Records that the caller has set an option.
    pub fn insert(&mut self, name: &'static str) {
        self.names.push(name);
    }

    /// Returns whether the caller has set an option.
    #[must_use]
    pub fn contains(&self, name: &str) -> bool {
        self.has_all || self.names.contains(&name)
    }
}

/// Options with the same values are equal.
impl PartialEq for GivenFields {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}
