//! The rules that every operation follows when it takes a machine out of service.

mod cordons;
mod drain_deadlines;
mod drains;
mod earlier_releases;
mod events;
mod fencing;
mod joining;
mod limits;
mod node_settings;
mod outages;
mod pauses;
mod races;
mod refusals;
mod reports;
mod successors;
mod timeouts;
mod windows;
