//! Sets of documents: one plan, one verdict and one run.

mod canaries;
mod concurrency;
mod deletion;
mod fixture;
mod inventory;
mod limits;
mod load;
mod log;
mod opening_plan;
mod reading;
mod saved_plans;
mod upgrades;
mod verdict;
