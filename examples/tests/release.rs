//! The Rust programs of the last release's manual. `make compatibility` selects them, and runs this test.

// A released program cannot follow new lints.
#![allow(warnings, missing_docs, clippy::all, clippy::pedantic)]
#![allow(clippy::restriction)]

#[path = "it/page_test.rs"]
mod page_test;

include!(env!("RELEASE_MODULES"));
