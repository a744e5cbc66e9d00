//! Runs every Rust example in the manual against the simulator. `build.rs` collects the examples.

use crate::page_test::*;

include!(concat!(env!("OUT_DIR"), "/guide.rs"));

#[test]
fn the_main_pages_have_examples() {
    for page in ["clusters", "machines"] {
        assert!(PAGES.contains(&page), "{page}.md has no Rust example");
    }
}
