//! Lifecycle engine for bare-metal Kubernetes clusters: decides which machines to allocate, deploy, drain and release.
//!
//! ```
//! # mod palette_maas { pub use lifecycle_core as lifecycle; }
//! use palette_maas::lifecycle::{RolloutOptions, Strategy, plan_rollout};
//!
//! let plan = plan_rollout(5, &RolloutOptions::new().strategy(Strategy::ContractFirst))?;
//! assert_eq!((plan.total_peak_machines, plan.total_min_available), (5, 4));
//! # Ok::<(), palette_maas::lifecycle::Refusal>(())
//! ```
//!
//! [`plan_rollout`], [`plan_resize`], [`plan_change`], [`can_delete`], [`can_force_delete`], [`can_delete_gateway`],
//! [`can_resize_gateway`] and [`check_pool`] each answer one common question. For other questions, build a world with
//! [`running_world`], and call the functions below.
//!
//! The engine performs no I/O and uses no clock, randomness or floating point, so the same input always gives the same
//! output. Its input is a [`World`]: the desired state, the observed state, and the engine's memory from the previous
//! call. The *caller* (the driver, or your own code) observes MAAS and Kubernetes, and executes the actions that the
//! engine returns.
//!
//! | Function | Purpose |
//! |---|---|
//! | [`validate()`] | Checks a desired state without any observation. |
//! | [`admit()`] | Accepts or rejects a [`Request`], and returns the new desired state. |
//! | [`decide()`] | Returns a [`Decision`]: the actions to execute now, the reasons, and when to call again. |
//! | [`preview()`] | Simulates a request to its end, and returns a [`Plan`]. |
//!
//! ```
//! # mod palette_maas { pub use lifecycle_core as lifecycle; }
//! use palette_maas::lifecycle::*;
//!
//! // Observed state: five Ready machines.
//! let mut world = World::new(1_770_000_000_000);
//! for k in 1..=5 {
//!     let machine = Machine::ready(format!("m{k}"), "z1", 16, 65_536, 500);
//!     world.observed.machines.push(machine);
//! }
//! // Request a cluster with three control-plane nodes and two workers.
//! let cluster = ClusterSpec::new("prod")
//!     .control_plane(PoolSpec::control_plane("cp", 3))
//!     .worker(PoolSpec::worker("w", 2));
//! let request = Request::create(cluster);
//!
//! // Preview the steps and the estimated duration.
//! let plan = preview(&world, Some(&request), &PreviewOptions::default());
//! println!("{plan}");
//! assert!(plan.feasible && plan.duration_p50_s < 2 * 3600);
//!
//! // Accept the request and get the first actions. A real caller executes them, observes, and calls `decide` again.
//! world.desired = admit(&request, &world)?.desired;
//! let decision = decide(&world);
//! println!("{decision}");
//! assert_eq!(decision.actions[0].id, "prod/cp/cp-1/allocate");
//! assert_eq!(plan.steps[0].actions, decision.actions);
//! # Ok::<(), Refusal>(())
//! ```
//!
//! - [`model`] contains the input and output types.
//! - [`spec`] contains the documents: `cluster.yaml`, `pools.yaml` and `gateway.yaml`.
//! - [`repair`] contains the state machine that repairs unhealthy machines.
//! - [`planner`] contains the engine's rules and a model of Cluster API's rules. `docs/development/engine.md` explains each rule by
//!   its ID, such as `CP-12`, `W-e` or `3.5.2b`.
#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;
// The code that `call_definitions` generates refers to this crate by name.
extern crate self as lifecycle_core;

mod admit;
mod disruption;
mod enum_names;
mod fleet;
mod json;
pub mod model;
mod network;
mod object_only;
pub mod planner;
mod prelude;
mod preview;
pub mod repair;
mod scenario;
mod sorting;
pub mod spec;
mod validate;

pub use admit::{CapacityReport, PoolCapacity, admit, check_capacity, check_capacity_by_zone};
#[doc(hidden)]
pub use json::decide_from_text;
pub use json::{read_json, unknown_field};
pub use model::*;
pub use network::plan_network;
#[doc(hidden)]
pub use object_only::ObjectOnly;
pub use planner::{decide, decide_by, guard_holds};
pub use preview::{Effect, Pace, Simulation, preview};
#[doc(hidden)]
pub use preview::{IsCancelled, preview_cancellable, preview_update};
pub use scenario::eligibility::{
    DeleteAction, Eligibility, ForceDeleteQuery, can_delete, can_delete_gateway, can_force_delete,
    can_resize_gateway, check_pool,
};
pub use scenario::source::WorldSource;
pub use scenario::world::{WorldBuilder, assume_machines, assume_machines_of_nodes, running_world};
pub use scenario::{RolloutOptions, Scenario, plan_change, plan_resize, plan_rollout};
pub use validate::validate;

#[doc(hidden)]
pub use enum_names::is_same_name;

/// Compiles the README's example.
#[cfg(doctest)]
#[doc = include_str!("../README.md")]
struct Readme;
