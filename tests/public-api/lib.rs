//! Type-checks the recorded Rust API of earlier versions against the current `palette-maas` crate.
//!
//! A compile error in a record means that a change breaks existing programs. Fix the crate, not the record: see
//! `docs/compatibility.md`.

#![allow(
    warnings,
    clippy::all,
    missing_docs,
    reason = "the records are generated and never run"
)]

#[macro_use]
mod macros;

// This released struct is hidden, so no record has its shape.
constructible! { palette_maas::driver::OfflinePreview {} }

#[rustfmt::skip]
#[path = "../fixtures/api-c788ab80/rust/mod.rs"]
mod api_c788ab80;

#[rustfmt::skip]
#[path = "../fixtures/api-fb5407d9/rust/mod.rs"]
mod api_fb5407d9;

#[rustfmt::skip]
#[path = "../fixtures/api-fb5407d9/literals/mod.rs"]
mod api_fb5407d9_literals;

#[rustfmt::skip]
#[path = "../fixtures/api-795c9fb8/rust/mod.rs"]
mod api_795c9fb8;

#[rustfmt::skip]
#[path = "../fixtures/api-795c9fb8/literals/mod.rs"]
mod api_795c9fb8_literals;

#[rustfmt::skip]
#[path = "../fixtures/api-1ba6fa57/rust/mod.rs"]
mod api_1ba6fa57;

#[rustfmt::skip]
#[path = "../fixtures/api-1ba6fa57/literals/mod.rs"]
mod api_1ba6fa57_literals;

#[rustfmt::skip]
#[path = "../fixtures/api-57d45a7a/rust/mod.rs"]
mod api_57d45a7a;

#[rustfmt::skip]
#[path = "../fixtures/api-57d45a7a/literals/mod.rs"]
mod api_57d45a7a_literals;

#[rustfmt::skip]
#[path = "../fixtures/api-a4b558b9/rust/mod.rs"]
mod api_a4b558b9;

#[rustfmt::skip]
#[path = "../fixtures/api-a4b558b9/literals/mod.rs"]
mod api_a4b558b9_literals;

#[rustfmt::skip]
#[path = "../fixtures/api-01e37fc1/rust/mod.rs"]
mod api_01e37fc1;

#[rustfmt::skip]
#[path = "../fixtures/api-01e37fc1/literals/mod.rs"]
mod api_01e37fc1_literals;
