//! Manages machine pools on MAAS, without Palette.
//!
//! Describe the pools in a [`PoolsDocument`], and apply it with a [`PoolDriver`]. All state is stored in MAAS, so any
//! process can resume an operation.

#[doc(inline)]
pub use lifecycle_driver::pools::{
    AdoptOptions, AdoptedMachines, AdoptionPreview, AppliedPools, CODES, DisownPreview,
    DisownedMachines, OUTSIDE_WINDOW, PoolDriver, PoolsDocument, PoolsPreview, PoolsSource,
    ReleasedPools, RepairOptions, RepairPreview, RepairedMachines, ServiceOptions, ServicePreview,
    ServiceTargets, ServicedPools, UnhealthyMachine, WAITING_FOR_WINDOW,
};
