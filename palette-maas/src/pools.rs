//! Manages machine pools on MAAS, without Palette.
//!
//! Describe the pools in a [`PoolsDocument`], and apply it with a [`PoolDriver`]. All state is stored in MAAS, so any
//! process can resume an operation.
//!
//! The `lifecycle-driver` crate documents the building blocks of the CLI, which this module also exports.

#[doc(hidden)]
pub use lifecycle_driver::pools::*;
#[doc(inline)]
pub use lifecycle_driver::pools::{
    AdoptOptions, AdoptedMachines, AdoptionPreview, AppliedPools, DisownPreview, DisownedMachines,
    OUTSIDE_WINDOW, PoolDriver, PoolsDocument, PoolsPreview, PoolsSource, ReleasedPools,
    RepairOptions, RepairPreview, RepairedMachines, ServiceOptions, ServicePreview, ServiceTargets,
    ServicedPools, UnhealthyMachine, WAITING_FOR_WINDOW,
};
