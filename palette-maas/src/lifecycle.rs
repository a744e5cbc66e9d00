//! The engine, which plans rolling updates and checks Palette's rules without any I/O.
//!
//! ```
//! use palette_maas::lifecycle::{RolloutOptions, plan_rollout};
//!
//! let plan = plan_rollout(12, &RolloutOptions::new().control_plane_size(3))?;
//! assert!(plan.feasible);
//! println!("{plan}");
//! # Ok::<(), palette_maas::lifecycle::Refusal>(())
//! ```
//!
//! Each function answers one question, and [`spec`] has the types for building documents in code.
//!
//! To run the engine from your own controller, see the `lifecycle-core` crate. This module also exports its `World`,
//! `admit`, `decide` and `preview`, and their types.

#[doc(hidden)]
pub use lifecycle_core::*;
#[doc(inline)]
pub use lifecycle_core::{
    Alternative, Code, DeleteAction, Eligibility, Erase, Finding, ForceDeleteQuery, MachineSet,
    ManagedBy, OnDrainDeadline, OnNoSpare, Pct, Plan, PoolFigures, PoolRole, Refusal, Role,
    RolloutOptions, Severity, State, Step, Strategy, Taint, Version, can_delete,
    can_delete_gateway, can_force_delete, can_resize_gateway, check_pool, plan_change, plan_resize,
    plan_rollout, spec,
};
