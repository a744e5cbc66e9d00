//! The engine's private sort, compared with the standard library's.

#[path = "../../src/sorting.rs"]
mod under_test;

use proptest::prelude::*;
use under_test::StableSort;

proptest! {
    #[test]
    fn shared_sort_keeps_the_order_of_equal_keys(mut items in any::<Vec<(u8, u16)>>()) {
        let mut expected = items.clone();
        expected.sort_by_key(|item| item.0 % 8);
        items.stable_sort_by_key(|item| item.0 % 8);
        prop_assert_eq!(items, expected);
    }
}
