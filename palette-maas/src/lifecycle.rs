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

// Released building blocks, which the reference omits.
#[cfg_attr(not(api_record), doc(hidden))]
pub use lifecycle_core::{
    Args, CapacityReport, Change, ClusterMemory, Condition, ConditionCode, Constraint, DeployMode,
    DiagnosticCode, DrainBy, DrainState, Effect, EraseRate, Etcd, EtcdMember, EtcdView, Exclusion,
    Explain, FORCE_DELETE_AFTER_MS, FleetStatus, ForceDelete, Guard, Id, Limits, MachineMemory,
    MachineStatus, Maintenance, MassFailure, MemberKind, Millis, NetSpec, NetworkInput,
    NetworkOwner, NetworkPlan, NodeFacts, NodeMemory, Opening, OwnerRule, Pace, PackValueChange,
    PcgObs, PcgSpec, PendingAction, PlannedAllocation, Planner, PoolCapacity, PoolMemory,
    PoolStatus, Power, Progress, RecordField, Repave, Rev, Rollout, RolloutMemory, Simulation,
    Status, StepTime, Subnet, SubnetUse, Timings, Tri, Unblock, UnblockKind, Verdict,
    WindowSchedule, WorldBuilder, canonical_json, check_capacity, clock_text, cluster_pool_key,
    decide_by, duration_text, engine, is_id, model, moment_text, ms_of, plan_network, planner,
    read_json, repair, unknown_field, validate,
};

// Former names and other items that their own crate hides.
#[doc(hidden)]
pub use lifecycle_core::{
    IsCancelled, ObjectOnly, Scenario, SubjectPath, admit_json, arg, assume_machines, decide_json,
    from_str, from_str_and_display, is_same_name, plan_network_json, preview_cancellable,
    preview_json, preview_update, validate_json, zone_sizes,
};
