//! The data in `tests/fixtures/stored-data-795c9fb8` and `stored-data-1ba6fa57` keeps its meaning.

mod fence;
mod fixture;
mod gateway_bootstrap;
mod member_list;
mod planned_settings;
mod profile_draft;
mod protection;
mod saved_plans;
mod service_claim;
