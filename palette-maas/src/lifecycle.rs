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
//! To run the engine from your own controller, pass a [`World`] to [`admit()`], [`decide`] and [`preview()`].

#[doc(hidden)]
pub use lifecycle_core::*;
#[doc(inline)]
pub use lifecycle_core::{
    Action, Admission, Alternative, ClusterObs, ClusterSpec, Code, Decision, DeleteAction, Desired,
    Diagnostic, Drain, Eligibility, Erase, Finding, ForceDeleteQuery, Machine, MachineSet,
    ManagedBy, Memory, Node, Observed, OnDrainDeadline, OnNoSpare, Owner, Pct, Plan, Policy,
    PoolFigures, PoolRole, PoolSpec, PreviewOptions, Refusal, Request, Role, RolloutOptions,
    Severity, State, Step, Strategy, Taint, ValueError, Verb, Version, World, WorldSource, admit,
    can_delete, can_delete_gateway, can_force_delete, can_resize_gateway, check_pool, decide,
    guard_holds, plan_change, plan_resize, plan_rollout, preview, running_world, spec,
};
#[doc(inline)]
#[cfg(feature = "driver-api")]
pub use lifecycle_driver::refusal_to_error;
#[doc(inline)]
#[cfg(feature = "maas-api")]
pub use machine_conversion::machine_from_maas;
