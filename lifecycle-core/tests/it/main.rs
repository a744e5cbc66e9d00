//! The engine's integration tests, built as one binary.

#![allow(clippy::unwrap_used, clippy::expect_used)]

extern crate alloc;

#[macro_use]
#[path = "../common/mod.rs"]
mod common;

mod admit;
mod cluster_api;
mod display;
mod documents;
mod documents_in_code;
mod error_paths;
mod fields;
mod fleets;
mod golden;
mod hostile;
mod hostile_json;
mod json_entry;
mod json_text;
mod large_pools;
mod laws;
mod member_zones;
mod message_text;
mod model;
mod network;
mod omitted_facts;
mod own_controller;
mod preview_verbs;
mod rebuilds;
mod rules;
mod scenarios;
mod schemas;
mod search;
mod short_calls;
mod situations;
mod sorting;
mod specified;
mod stored_revisions;
mod update_order;
mod validate;
mod validation_hints;
mod waiting;
mod zones;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
