//! Integration tests of the driver, built as one binary.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::disallowed_methods)]

mod all_back_ends;
mod cluster_api;
mod document;
mod palette;
mod pools;
mod properties;
mod sets;
mod snapshots;
mod stored_data;
mod support;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
