//! Features that more than one back end shares.

mod maintenance;
mod preflight;
mod vm_hosts;
