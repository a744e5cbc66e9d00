//! Snapshot tests of whole lifecycles on every back end.

mod event_order;
mod recorded_lifecycles;
