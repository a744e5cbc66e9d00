//! Properties that are checked over many generated cases.

mod concurrent_controllers;
mod document_edits;
mod offline_plans;
mod plan_agreement;
mod planned_settings;
mod pool_invariants;
mod saved_plan_clusters;
mod saved_plan_pools;
mod unrelated_settings;
