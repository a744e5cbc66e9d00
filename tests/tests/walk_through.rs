//! Checks that the code samples in `docs/development/adding-a-resource.md` match the source.

#![allow(clippy::unwrap_used)]

use std::path::Path;

#[test]
fn walkthrough_code_samples_match_the_source() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let read = |path: &str| std::fs::read_to_string(root.join(path)).unwrap();
    let page = read("docs/development/adding-a-resource.md");
    let source = read("maas-client/src/zone.rs");
    let blocks: Vec<_> = page
        .split("```rust\n")
        .skip(1)
        .map(|block| block.split("```").next().unwrap())
        .collect();
    assert!(blocks.len() >= 4, "{}", blocks.len());
    for block in blocks {
        assert!(source.contains(block), "not in the tree:\n{block}");
    }
}
