//! Code that the demo and the live tests share.

mod table;

pub use table::{end, table};

/// Runs the README's Rust examples as doctests, in the folder that has `cluster.yaml`.
#[cfg(doctest)]
#[doc = include_str!("../../palette-maas/README.md")]
struct Readme;
