//! Private cloud gateways, with their cloud accounts and IP pools.

pub(crate) mod account;
pub(crate) mod gateway;
pub(crate) mod ip_pool;
