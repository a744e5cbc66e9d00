//! Lookups by ID and grouping by cluster, with few string comparisons.
use core::cmp::Ordering;

use serde::Serialize;

use crate::prelude::*;

/// Sorts a list and breaks ties by JSON text, so that the input order never matters.
pub(crate) fn sort_deterministically<T: Serialize>(
    list: &mut [T],
    by: impl Fn(&T, &T) -> Ordering,
) {
    if list.is_sorted_by(|a, b| by(a, b).is_lt()) {
        return;
    }
    list.stable_sort_by(|a, b| by(a, b));
    for run in list.chunk_by_mut(|a, b| by(a, b).is_eq()) {
        run.sort_by_cached_key(|x| serde_json::to_string(x).unwrap_or_default());
    }
}

/// The first bytes of an ID, as an integer with the same ordering.
pub(crate) type IdPrefix = u128;

const ID_PREFIX_LEN: usize = size_of::<IdPrefix>();

pub(crate) fn id_prefix(id: &str) -> IdPrefix {
    let mut bytes = [0; ID_PREFIX_LEN];
    let len = id.len().min(ID_PREFIX_LEN);
    bytes[..len].copy_from_slice(&id.as_bytes()[..len]);
    IdPrefix::from_be_bytes(bytes)
}

/// A sorted index of unique IDs. MAAS system IDs and the machine names of a plan fit in an [`IdPrefix`], so their
/// lookup compares only integers.
pub(crate) struct SortedIdIndex<'a> {
    id_prefixes: Vec<IdPrefix>,
    ids: Vec<&'a str>,
}

impl<'a> SortedIdIndex<'a> {
    pub(crate) fn new(ascending: impl Iterator<Item = &'a str>) -> Self {
        Self::from_prefixes(ascending.map(|id| (id_prefix(id), id)))
    }

    /// Builds the index from IDs whose [`id_prefix`] is already computed.
    pub(crate) fn from_prefixes(ascending: impl Iterator<Item = (IdPrefix, &'a str)>) -> Self {
        let (id_prefixes, ids) = ascending.unzip();
        Self { id_prefixes, ids }
    }

    /// Returns the index of `id`.
    pub(crate) fn find(&self, id: &str) -> Option<usize> {
        let key = id_prefix(id);
        let from = self.id_prefixes.partition_point(|k| *k < key);
        if self.has_id_at(from, key, id) {
            return Some(from);
        }
        let len = self.id_prefixes[from..].partition_point(|k| *k == key);
        let alike = &self.ids[from..from + len];
        Some(from + alike.binary_search(&id).ok()?)
    }

    /// Like `find`, but tries index `at` first.
    pub(crate) fn find_with_hint(&self, at: usize, id: &str) -> Option<usize> {
        if self.has_id_at(at, id_prefix(id), id) {
            Some(at)
        } else {
            self.find(id)
        }
    }

    fn has_id_at(&self, at: usize, id_prefix: IdPrefix, id: &str) -> bool {
        let (Some(b), Some(known)) = (self.id_prefixes.get(at), self.ids.get(at)) else {
            return false;
        };
        *b == id_prefix && known.len() == id.len() && (id.len() <= ID_PREFIX_LEN || *known == id)
    }

    /// Groups the items by ID, preserving their order. Also returns the items that match no ID.
    pub(crate) fn group_by_id<'t, T>(
        &self,
        list: Vec<&'t T>,
        of: impl Fn(&T) -> &str,
    ) -> (Vec<Vec<&'t T>>, Vec<&'t T>) {
        // A plan has one cluster, and makes thousands of decisions.
        if let [only] = self.ids[..]
            && list.iter().all(|item| of(item) == only)
        {
            return (vec![list], Vec::new());
        }

        let mut sizes = vec![0; self.ids.len() + 1];
        let mut last = 0;
        let places: Vec<usize> = list
            .iter()
            .map(|x| {
                // Adjacent items usually have the same ID.
                let id = of(x);
                if self.ids.get(last).is_none_or(|known| *known != id) {
                    last = self.find_with_hint(last + 1, id).unwrap_or(self.ids.len());
                }
                sizes[last] += 1;
                last
            })
            .collect();

        let mut shares: Vec<Vec<&T>> = sizes.into_iter().map(Vec::with_capacity).collect();
        for (x, place) in list.into_iter().zip(places) {
            shares[place].push(x);
        }
        let unmatched = shares.pop().unwrap_or_default();
        (shares, unmatched)
    }
}
