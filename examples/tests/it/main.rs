//! Tests of the example programs, built as one binary.

#![allow(clippy::unwrap_used, clippy::expect_used)]

mod cluster_lifecycle;
mod gateway_setup;
mod guide;
mod library;
mod maas_live;
mod page_test;
mod palette_live;

// The sample programs contain their own tests.
#[path = "../../rust/controller.rs"]
mod controller;
#[path = "../../rust/recorded_answers.rs"]
mod recorded_answers;
#[allow(dead_code)]
#[path = "../../rust/regions.rs"]
mod regions;
#[path = "../../rust/site_lifecycle.rs"]
mod site_lifecycle;
#[allow(dead_code)]
#[path = "../../rust/tool.rs"]
mod tool;
#[allow(dead_code)]
#[path = "../../rust/web_service.rs"]
mod web_service;

// Parse `palette-live` recordings with the same code as the project's recordings.
#[allow(dead_code, unreachable_pub)]
#[path = "../../../tests/tests/rollouts/change.rs"]
mod change;
#[allow(dead_code, unreachable_pub)]
#[path = "../../../tests/tests/rollouts/recording.rs"]
mod recording;
