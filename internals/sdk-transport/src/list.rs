//! A list result that also reports the elements that could not be decoded.

use std::ops::{Deref, DerefMut};

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::Error;

/// The elements of a list response, plus one error for each element that could not be decoded.
///
/// It dereferences to a slice of the decoded elements. Call [`List::complete`] to fail if any element is missing.
/// Serialization and comparison cover only the decoded elements.
#[derive(Clone, Debug)]
pub struct List<T> {
    items: Vec<T>,
    unreadable: Vec<Error>,
}

impl<T> List<T> {
    /// Creates a list from the decoded elements and the errors of the elements that could not be decoded.
    pub fn new(items: Vec<T>, unreadable: Vec<Error>) -> Self {
        Self { items, unreadable }
    }

    /// Adds a decoded element, or records the error for an element that could not be decoded.
    fn push(&mut self, element: Result<T, Error>) {
        match element {
            Ok(item) => self.items.push(item),
            Err(error) => self.unreadable.push(error),
        }
    }

    /// Returns one [`Decode`](crate::ErrorKind::Decode) error, with its JSON path, for each element that could not be
    /// decoded.
    pub fn unreadable(&self) -> &[Error] {
        &self.unreadable
    }

    pub(crate) fn take_unreadable(&mut self) -> Vec<Error> {
        std::mem::take(&mut self.unreadable)
    }

    /// Returns the elements, provided that all of them were decoded.
    ///
    /// # Errors
    /// The first error in [`List::unreadable`].
    pub fn complete(self) -> Result<Vec<T>, Error> {
        match self.unreadable.into_iter().next() {
            Some(error) => Err(error),
            None => Ok(self.items),
        }
    }

    /// Returns the decoded elements and discards the errors.
    pub fn into_items(self) -> Vec<T> {
        self.items
    }
}

impl<T> Default for List<T> {
    fn default() -> Self {
        Self::new(Vec::new(), Vec::new())
    }
}

impl<T> Deref for List<T> {
    type Target = [T];

    fn deref(&self) -> &[T] {
        &self.items
    }
}

impl<T> DerefMut for List<T> {
    fn deref_mut(&mut self) -> &mut [T] {
        &mut self.items
    }
}

impl<T: PartialEq> PartialEq for List<T> {
    fn eq(&self, other: &Self) -> bool {
        self.items == other.items
    }
}

impl<T> From<Vec<T>> for List<T> {
    fn from(items: Vec<T>) -> Self {
        Self::new(items, Vec::new())
    }
}

impl<T> From<List<T>> for Vec<T> {
    fn from(list: List<T>) -> Self {
        list.items
    }
}

impl<T: Serialize> Serialize for List<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.items.serialize(serializer)
    }
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for List<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Vec::deserialize(deserializer).map(Self::from)
    }
}

impl<'a, T> IntoIterator for &'a mut List<T> {
    type Item = &'a mut T;
    type IntoIter = std::slice::IterMut<'a, T>;

    fn into_iter(self) -> Self::IntoIter {
        self.items.iter_mut()
    }
}

impl<T> IntoIterator for List<T> {
    type Item = T;
    type IntoIter = std::vec::IntoIter<T>;

    fn into_iter(self) -> Self::IntoIter {
        self.items.into_iter()
    }
}

impl<'a, T> IntoIterator for &'a List<T> {
    type Item = &'a T;
    type IntoIter = std::slice::Iter<'a, T>;

    fn into_iter(self) -> Self::IntoIter {
        self.items.iter()
    }
}

impl<T> FromIterator<Result<T, Error>> for List<T> {
    fn from_iter<I: IntoIterator<Item = Result<T, Error>>>(results: I) -> Self {
        let mut list = Self::default();
        for result in results {
            list.push(result);
        }
        list
    }
}
