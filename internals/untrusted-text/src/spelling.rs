//! The edit distance behind every "did you mean" hint. The engine needs it without `std`, which rules out `strsim`.
//!
//! The cost is the product of both lengths, so limit the length of a user's text first.

use alloc::{vec, vec::Vec};

/// Edit distance in which swapping two neighbours counts as one edit (optimal string alignment).
#[must_use]
pub fn edit_distance(one: &str, other: &str) -> usize {
    let a: Vec<char> = one.chars().collect();
    let b: Vec<char> = other.chars().collect();

    let mut before: Vec<usize> = Vec::new();
    let mut row: Vec<usize> = (0..=b.len()).collect();
    for i in 1..=a.len() {
        let mut next = vec![i; b.len() + 1];
        for j in 1..=b.len() {
            let change = row[j - 1] + usize::from(a[i - 1] != b[j - 1]);
            next[j] = change.min(row[j] + 1).min(next[j - 1] + 1);
            let is_transposition = i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1];
            if is_transposition {
                next[j] = next[j].min(before[j - 2] + 1);
            }
        }
        before = row;
        row = next;
    }
    row[b.len()]
}

/// Returns 1 for equal texts, and 0 if every character needs an edit.
#[must_use]
pub fn similarity(one: &str, other: &str) -> f64 {
    let length = one.chars().count().max(other.chars().count()).max(1);
    1.0 - edit_distance(one, other) as f64 / length as f64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_kind_of_typo_is_one_edit() {
        for typo in ["zne", "zonne", "zöne", "znoe"] {
            assert_eq!(edit_distance(typo, "zone"), 1, "{typo}");
        }
        assert_eq!(edit_distance("", "zone"), 4);
        assert!(similarity("", "") > similarity("znoe", "zone"));
    }
}
