//! Fixtures, fake API servers and helpers that the tests share.

pub(crate) mod cases;
pub(crate) mod documents;
pub(crate) mod events;
pub(crate) mod fake_kubernetes;
pub(crate) mod fake_management_cluster;
pub(crate) mod faults;
pub(crate) mod palette;
pub(crate) mod pools;
pub(crate) mod real_management_cluster;
pub(crate) mod requests;
pub(crate) mod scaled_time;
pub(crate) mod simulated_time;
