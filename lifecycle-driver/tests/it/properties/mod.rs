//! Properties that are checked over many generated cases.

mod concurrent_controllers;
mod every_edit;
mod pool_invariants;
mod saved_plan_clusters;
mod saved_plan_pools;
