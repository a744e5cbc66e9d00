//! Manages machine pools on MAAS, without Palette.
//!
//! Describe the pools in a [`PoolsDocument`], and apply it with a [`PoolDriver`]. All state is stored in MAAS, so any
//! process can resume an operation.
//!
//! The `lifecycle-driver` crate documents the building blocks of the CLI, some of which this module also exports.

#[doc(inline)]
pub use lifecycle_driver::pools::{
    AdoptOptions, AdoptedMachines, AdoptionPreview, AppliedPools, DisownPreview, DisownedMachines,
    OUTSIDE_WINDOW, PoolDriver, PoolsDocument, PoolsPreview, PoolsSource, ReleasedPools,
    RepairOptions, RepairPreview, RepairedMachines, ServiceOptions, ServicePreview, ServiceTargets,
    ServicedPools, UnhealthyMachine, WAITING_FOR_WINDOW,
};

// Released building blocks, which the reference omits.
#[cfg_attr(not(api_record), doc(hidden))]
pub use lifecycle_driver::pools::{
    CODES, HookReplies, HookRequest, HookedOperation, OperationItem, PoolsFile, addresses_of,
    agent_name_of, owner_of, rename_annotations, snapshot_annotations,
};

// Former names and other items that their own crate hides.
#[doc(hidden)]
pub use lifecycle_driver::pools::{
    Answers, Asking, InterruptedWork, Question, RepairedServers, Servers, SilentServer, Told,
    adoptable_machines, for_one_command, rename_notes, restore_after_failed_plan,
};
