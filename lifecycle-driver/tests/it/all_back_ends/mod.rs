//! Features that more than one back end shares.

mod check;
mod maintenance;
mod vm_hosts;
