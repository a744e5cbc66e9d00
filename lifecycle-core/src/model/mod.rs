//! Input and output types of the engine.
//!
//! All types serialize to JSON with snake_case field names and integer numbers. A field's suffix gives its unit:
//!
//! | Suffix | Unit |
//! |---|---|
//! | `_ms` | milliseconds, counted from the Unix epoch for timestamps (`i64`) |
//! | `_s` | seconds (`u32`) |
//! | `_mib` | MiB |
//! | `_gb` | GB (10⁹ bytes) |
//!
//! Unknown fields are rejected in user input ([`Desired`], [`Request`], [`Policy`]) and ignored in the observed state.
//!
//! In input types and in [`Memory`], you can omit a field that has its default value, and [`canonical_json`] omits it.
//! Output types include every field that has a value, including empty lists. A [`Guard`] includes only the
//! preconditions that are set.
mod action;
#[doc(hidden)]
pub mod arg;
mod args;
mod canonical;
mod decision;
mod desired;
mod display_names;
mod finding;
mod ids;
mod machine;
mod machine_status;
mod memory;
mod network;
mod node_facts;
mod observed;
mod opening;
mod plan;
mod plan_text;
mod policy;
mod request;
mod shortage;
mod subject;
mod table;
mod text;
mod time;
mod values;
mod world;
mod zones;

pub use action::{
    Action, DeployMode, Guard, MemberKind, OwnerRule, PendingAction, RecordField, Verb,
};
pub use args::Args;
pub use canonical::canonical_json;
pub use decision::{
    Condition, ConditionCode, Decision, Diagnostic, DiagnosticCode, Explain, FleetStatus,
    PoolStatus, Progress, Rollout, State, Status, Unblock, UnblockKind, Verdict,
};
pub use desired::{
    ClusterSpec, Desired, Erase, Etcd, ForceDelete, MachineSet, ManagedBy, OnDrainDeadline,
    OnNoSpare, PcgSpec, PoolRole, PoolSpec, Repave, Role, Strategy, Taint,
};
pub(crate) use desired::{FailureDomain, default_max_unhealthy};
pub(crate) use display_names::DisplayNames;
pub(crate) use finding::Findings;
pub use finding::{Admission, Code, Finding, Refusal, Severity};
pub(crate) use ids::sanitize_for_display;
pub use ids::{Id, Rev, cluster_pool_key, is_id};
pub use machine::{Constraint, Exclusion, Machine, Owner, PlannedAllocation};
pub use machine_status::{MachineStatus, Power};
pub use memory::{
    ClusterMemory, MachineMemory, MassFailure, Memory, NodeMemory, PoolMemory, RolloutMemory,
};
pub use network::{NetSpec, NetworkInput, NetworkOwner, NetworkPlan, Subnet, SubnetUse};
pub use node_facts::NodeFacts;
pub(crate) use observed::is_deleted;
pub use observed::{
    ClusterObs, Drain, DrainBy, DrainState, EtcdMember, EtcdView, Maintenance, Node, Observed,
    PcgObs,
};
pub use opening::{Opening, WindowSchedule};
pub use plan::{
    Alternative, Change, PackValueChange, Plan, Planner, PoolFigures, PreviewOptions, Step,
};
pub(crate) use policy::total_p50_s;
pub use policy::{EraseRate, Limits, Policy, StepTime, Timings};
pub use request::Request;
pub(crate) use shortage::{RESERVED_MISMATCH_HINT, SHORTAGE_HINT, shortage_message};
#[doc(hidden)]
pub use subject::SubjectPath;
pub(crate) use subject::node_subject;
pub(crate) use text::{count_with_noun, json_name};
pub(crate) use time::seconds_rounded_up;
pub use time::{FORCE_DELETE_AFTER_MS, Millis, clock_text, duration_text, moment_text, ms_of};
pub use values::{Pct, Tri, ValueError, Version};
pub use world::World;
pub use zones::zone_sizes;

/// Default helpers for serde: `default = "defaults::num::<1>"` and the matching skip.
pub(crate) mod defaults {
    pub(crate) const fn default_u32<const N: u32>() -> u32 {
        N
    }
    pub(crate) const fn default_u8<const N: u8>() -> u8 {
        N
    }
    pub(crate) const fn default_true() -> bool {
        true
    }
    #[allow(clippy::trivially_copy_pass_by_ref)]
    pub(crate) const fn equals_u32<const N: u32>(v: &u32) -> bool {
        *v == N
    }
    #[allow(clippy::trivially_copy_pass_by_ref)]
    pub(crate) const fn equals_u8<const N: u8>(v: &u8) -> bool {
        *v == N
    }
    #[allow(clippy::trivially_copy_pass_by_ref)]
    pub(crate) const fn equals_true(v: &bool) -> bool {
        *v
    }
    pub(crate) fn is_default<T: Default + PartialEq>(v: &T) -> bool {
        *v == T::default()
    }
}
