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
    Action, Admission, Alternative, Args, Change, ClusterMemory, ClusterObs, ClusterSpec, Code,
    Condition, ConditionCode, Decision, DeleteAction, DeployMode, Desired, Diagnostic,
    DiagnosticCode, Drain, DrainBy, DrainState, Eligibility, Erase, EraseRate, Etcd, EtcdMember,
    EtcdView, Exclusion, Explain, Finding, FleetStatus, ForceDelete, ForceDeleteQuery, Guard, Id,
    Limits, Machine, MachineMemory, MachineSet, MachineStatus, Maintenance, ManagedBy, MassFailure,
    MemberKind, Memory, Millis, NetSpec, NetworkInput, NetworkOwner, NetworkPlan, Node, NodeFacts,
    NodeMemory, Observed, OnDrainDeadline, OnNoSpare, Opening, Owner, OwnerRule, PackValueChange,
    PcgObs, PcgSpec, Pct, PendingAction, Plan, PlannedAllocation, Planner, Policy, PoolFigures,
    PoolMemory, PoolRole, PoolSpec, PoolStatus, Power, PreviewOptions, Progress, RecordField,
    Refusal, Repave, Request, Rev, Role, Rollout, RolloutMemory, RolloutOptions, Severity, State,
    Status, Step, StepTime, Strategy, Subnet, SubnetUse, Taint, Timings, Tri, Unblock, UnblockKind,
    ValueError, Verb, Verdict, Version, WindowSchedule, World, WorldBuilder, WorldSource, admit,
    can_delete, can_delete_gateway, can_force_delete, can_resize_gateway, check_pool, decide,
    decide_by, guard_holds, plan_change, plan_network, plan_resize, plan_rollout, preview, repair,
    running_world, spec, validate,
};
#[doc(inline)]
#[cfg(feature = "driver-api")]
pub use lifecycle_driver::refusal_to_error;
#[doc(inline)]
#[cfg(feature = "maas-api")]
pub use machine_conversion::machine_from_maas;
