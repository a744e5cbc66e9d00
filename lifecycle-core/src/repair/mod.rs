//! The repair state machine: decides how to restart, test, redeploy or replace unhealthy machines. A rolling restart
//! runs on it too, as a series of requests under a [`Policy::service_step`].
//!
//! [`decide`] is the only place where repair decisions are made. Previews, runs, status and metrics all use its
//! result. A *controller* repeats these steps:
//!
//! 1. Observe the machines of a pool, with the [`Incident`] that is stored for each.
//! 2. Call [`decide`].
//! 3. Store each changed incident, unless another controller has changed it since step 1.
//! 4. Execute each [`Action`] whose incident is stored, and pass its outcome to the next call.
//!
//! A controller may stop at any point, and several controllers may work on one pool. `docs/development/engine.md` lists the
//! invariants that hold regardless.
//!
//! ```
//! # mod palette_maas { pub use lifecycle_core as lifecycle; }
//! use palette_maas::lifecycle::repair::{Machine, Policy, Pool, State, Step, decide};
//! use palette_maas::lifecycle::spec::Repair;
//!
//! let unhealthy = Machine { health_failure: Some("port 22 is closed".into()), ..Machine::default() };
//! let policy = Policy { repair: Some(Repair::new().restart_after_s(600)), ..Policy::default() };
//! let decision = decide(&Pool { policy, machines: vec![unhealthy], ..Pool::default() });
//!
//! let machine = &decision.machines[0];
//! assert_eq!(machine.state, State::Unhealthy);
//! assert_eq!(machine.next.map(|next| (next.step, next.due_ms)), Some((Step::Restart, Some(600_000))));
//! ```

mod attempt;
mod blockers;
mod decision;
mod escalation;
mod fence;
mod incident;
mod input;
mod limits;
mod member;
mod retirement;
mod service;
mod timing;

pub use self::decision::{Action, Blocker, Decision, MachineDecision, NextStep, State, Step};
pub use self::escalation::first_preempted_step;
pub use self::fence::{Fence, FenceRecord};
pub use self::incident::{Attempt, Ending, Incident, Phase, Shutdown, Trigger};
pub use self::input::{
    ActionReport, Label, Machine, Membership, Outcome, Policy, Pool, Retirement, Tests,
};
pub use self::timing::{
    BOOT_GRACE_MS, BOOT_TIMEOUT_MS, CLAIM_SETTLE_MS, LEASE_MS, MAX_CHECK_GAP_MS,
    POWER_OFF_TIMEOUT_MS,
};
pub use crate::disruption::Availability;

use self::limits::Limits;
use crate::prelude::*;

/// Returns the state of each machine in a pool, the incident to store for it, and the action to execute.
#[must_use]
pub fn decide(pool: &Pool) -> Decision {
    let mut limits = Limits::new(pool);
    // Requests get a free slot first, then the machine that has been unhealthy for the longest time.
    let mut order: Vec<(usize, &Machine)> = pool.machines.iter().enumerate().collect();
    order.stable_sort_by_key(|(_, machine)| {
        let is_labelled = matches!(machine.label, Label::Restart | Label::Replace);
        let is_requested = is_labelled || machine.requested_ms.is_some();
        let since_ms = machine.incident.since_ms.unwrap_or(pool.now_ms);
        (!is_requested, since_ms, &machine.system_id)
    });

    let mut machines = vec![MachineDecision::default(); order.len()];
    for (index, machine) in order {
        let availability = limits.availability(machine);
        machines[index] = match machine.membership {
            // The release of a replaced machine needs a drain.
            Membership::Retiring(_) if pool.are_nodes_unknown => MachineDecision {
                system_id: machine.system_id.clone(),
                incident: machine.incident.clone(),
                ..MachineDecision::default()
            },
            Membership::Retiring(stage) => retirement::decide_retirement_step(pool, machine, stage),
            _ => member::decide_for_member(pool, machine, &mut limits),
        };
        machines[index].availability = availability;
        machines[index].removes_fence =
            !pool.are_nodes_unknown && fence::must_remove_taint(machine);
        machines[index].is_pending |= machines[index].removes_fence;

        if machine.is_out_of_scope {
            let decision = &mut machines[index];
            decision.incident = machine.incident.clone();
            decision.action = None;
            decision.is_pending = false;
            decision.next = None;
            decision.ended = None;
        }
    }

    Decision {
        machines,
        too_many_unhealthy: limits.into_too_many_unhealthy(),
    }
}
