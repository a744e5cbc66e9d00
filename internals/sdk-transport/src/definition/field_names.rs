//! Fast lookup of a record's fields by name. Decoding a long list does millions of these lookups.

use std::borrow::Cow;

use super::Field;

/// A hash table from each name that a server may use for a field to the field's index. It is at most a quarter full.
pub struct FieldNames(Vec<Option<(Cow<'static, str>, usize)>>);

impl FieldNames {
    pub(super) fn from_fields(fields: &'static [Field]) -> Self {
        let size = (8 * fields.len()).next_power_of_two();
        let mut names = Self(vec![None; size]);
        for (index, field) in fields.iter().enumerate() {
            let other = if field.wire == field.name {
                Cow::Owned(to_camel_case(field.name))
            } else {
                Cow::Borrowed(field.wire)
            };
            for name in [field.name.into(), other] {
                let at = names.find_bucket(&name);
                names.0[at].get_or_insert((name, index));
            }
        }
        names
    }

    pub(super) fn field_index(&self, name: &str) -> Option<usize> {
        let (_, index) = self.0[self.find_bucket(name)].as_ref()?;
        Some(*index)
    }

    /// Returns the index of the hash table bucket that holds the name, or of the empty bucket to insert it in.
    fn find_bucket(&self, name: &str) -> usize {
        let letter = |at: usize| name.as_bytes().get(at).copied().map_or(0, usize::from);
        let length = name.len();
        let last = self.0.len() - 1;
        let letters = 131 * letter(0) + 17 * letter(length / 2) + letter(length.saturating_sub(1));
        let mut at = (letters + 37 * (length & last)) & last;
        while self.0[at].as_ref().is_some_and(|(known, _)| known != name) {
            at = (at + 1) & last;
        }
        at
    }
}

/// `min_size` becomes `minSize`.
fn to_camel_case(name: &str) -> String {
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
