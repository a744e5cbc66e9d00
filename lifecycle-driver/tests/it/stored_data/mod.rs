//! The data in `tests/fixtures/stored-data-795c9fb8` keeps its meaning.

mod fence;
mod fixture;
mod profile_draft;
mod protection;
mod saved_plans;
mod service_claim;
