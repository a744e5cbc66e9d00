//! Stable sorts that share one copy of the sorting algorithm.
//!
//! The standard library compiles its stable sort, about 4 KiB, again for every closure.

use alloc::vec::Vec;
use core::cmp::Ordering;

/// Replacements for `sort_by` and `sort_by_key`, with the same results.
pub(crate) trait StableSort<T> {
    fn stable_sort_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

    fn stable_sort_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.stable_sort_by(|a, b| key(a).cmp(&key(b)));
    }
}

impl<T> StableSort<T> for [T] {
    fn stable_sort_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        for (a, b) in swaps_that_sort(self.len(), &|a, b| compare(&self[a], &self[b])) {
            self.swap(a, b);
        }
    }
}

/// Returns the swaps that sort a slice of this length. `compare` takes indices into the unsorted slice.
fn swaps_that_sort(len: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<(usize, usize)> {
    let mut swaps = Vec::new();
    if (1..len).all(|index| compare(index - 1, index).is_le()) {
        return swaps;
    }

    let mut sources: Vec<_> = (0..len).collect();
    sources.sort_by(|a, b| compare(*a, *b));

    // Follow each cycle of the permutation. A finished position becomes its own source.
    for start in 0..len {
        let mut position = start;
        loop {
            let source = core::mem::replace(&mut sources[position], position);
            if source == start {
                break;
            }
            swaps.push((position, source));
            position = source;
        }
    }
    swaps
}
