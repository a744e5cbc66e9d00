//! Yes-or-no questions about deletions, gateways and pools.
use core::fmt;
use core::time::Duration;

use untrusted_text::OneLine;

use super::world::{NOW_MS, running_cluster_record, world_with_gateway};
use super::{PLACEHOLDER_CLUSTER_NAME, RolloutOptions, hide_placeholder, invalid_argument};
use crate::model::{count_with_noun, json_name};
use crate::prelude::*;
use crate::{
    ClusterObs, ClusterSpec, Code, Desired, Limits, ManagedBy, Millis, PcgSpec, PoolRole, PoolSpec,
    Refusal, Request, Role, Severity, State, Strategy, World, admit, validate,
};

/// Whether an operation or a configuration is allowed, and why.
#[data(Eq)]
#[non_exhaustive]
pub struct Eligibility {
    /// Whether the rules allow it.
    pub allowed: bool,
    /// The error code, such as `E_FORCE_TOO_EARLY`. Absent if it is allowed.
    pub code: Option<Code>,
    /// Why it is allowed or not.
    pub reason: String,
    /// What to do instead. Empty if it is allowed.
    pub hint: String,
    /// The time until it becomes allowed, in milliseconds. Absent if waiting does not help.
    pub retry_after_ms: Option<u64>,
    /// The operation that removes a cluster in this state. Only `can_delete` sets it.
    pub action: Option<DeleteAction>,
}

/// The operation that removes a cluster.
#[data(Copy, Eq)]
pub enum DeleteAction {
    /// Delete the cluster.
    Delete,
    /// Abort the cluster's provisioning.
    Abort,
}

impl Eligibility {
    /// Returns `reason`, under the name that errors and warnings use.
    #[must_use]
    pub fn message(&self) -> &str {
        &self.reason
    }

    /// Returns the time until the operation becomes allowed, or `None` if waiting does not help.
    #[must_use]
    pub fn retry_after(&self) -> Option<Duration> {
        self.retry_after_ms.map(Duration::from_millis)
    }

    fn new<T>(result: Result<T, Refusal>, reason_if_allowed: &str) -> Self {
        let allowed = Self {
            allowed: true,
            code: None,
            reason: reason_if_allowed.to_owned(),
            hint: String::new(),
            retry_after_ms: None,
            action: None,
        };
        result.err().map_or(allowed, |refusal| Self {
            allowed: false,
            code: Some(refusal.code),
            reason: hide_placeholder(&refusal.message),
            hint: refusal.hint,
            retry_after_ms: refusal.retry_after_ms,
            action: None,
        })
    }
}

impl fmt::Display for Eligibility {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let reason = OneLine(&self.reason);
        let hint = OneLine(&self.hint);
        match self.code {
            None => write!(f, "allowed: {reason}"),
            Some(code) => write!(f, "not allowed: {reason} [{code}]\n  hint: {hint}"),
        }
    }
}

/// The input of [`can_force_delete`]. A [`Duration`] converts to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[must_use]
pub struct ForceDeleteQuery {
    deleting_for: Duration,
    state: State,
    role: Role,
}

impl ForceDeleteQuery {
    /// Asks about a cluster that has been deleting for this long, as a project admin.
    pub const fn new(deleting_for: Duration) -> Self {
        Self {
            deleting_for,
            state: State::Deleting,
            role: Role::ProjectAdmin,
        }
    }

    /// Sets the cluster's state.
    pub const fn state(self, state: State) -> Self {
        Self { state, ..self }
    }

    /// Sets the Palette role of the user.
    pub const fn role(self, role: Role) -> Self {
        Self { role, ..self }
    }
}

impl From<Duration> for ForceDeleteQuery {
    fn from(deleting_for: Duration) -> Self {
        Self::new(deleting_for)
    }
}

/// Returns whether a cluster in this state can be deleted. `action` says whether to delete it or to abort it.
///
/// [`State::from_palette`] converts the state that Palette reports.
///
/// # Errors
/// Fails for a state that only gateways have.
pub fn can_delete(state: State) -> Result<Eligibility, Refusal> {
    let world = world_with_cluster_state(state, Duration::ZERO)?;
    let deletion = admit(
        &Request::delete(PLACEHOLDER_CLUSTER_NAME, Role::ProjectAdmin),
        &world,
    );
    let action = match admit(
        &Request::abort(PLACEHOLDER_CLUSTER_NAME, Role::ProjectAdmin),
        &world,
    ) {
        Ok(_) => DeleteAction::Abort,
        Err(_) => DeleteAction::Delete,
    };
    let reason = match &deletion {
        Ok(admission) if admission.desired == world.desired => {
            "the deletion has already been requested, so repeating it changes nothing"
        }
        _ => "the cluster is not being provisioned",
    };
    Ok(Eligibility {
        action: Some(action),
        ..Eligibility::new(deletion, reason)
    })
}

/// Returns whether a cluster that has been deleting for this long can be force deleted.
///
/// ```
/// # mod palette_maas { pub use lifecycle_core as lifecycle; }
/// use std::time::Duration;
///
/// let force = palette_maas::lifecycle::can_force_delete(Duration::from_secs(10 * 60))?;
/// assert!(!force.allowed);
/// assert_eq!(force.retry_after(), Some(Duration::from_secs(5 * 60)));
/// # Ok::<(), palette_maas::lifecycle::Refusal>(())
/// ```
///
/// # Errors
/// Fails for a state that only gateways have.
pub fn can_force_delete(query: impl Into<ForceDeleteQuery>) -> Result<Eligibility, Refusal> {
    let query = query.into();
    let world = world_with_cluster_state(query.state, query.deleting_for)?;
    let admission = admit(
        &Request::force_delete(PLACEHOLDER_CLUSTER_NAME, query.role, ""),
        &world,
    );
    Ok(Eligibility::new(
        admission,
        "the waiting period is over; any remaining machines stay allocated in MAAS",
    ))
}

/// Returns whether a gateway that this many clusters use can be deleted.
///
/// # Errors
/// Fails if `clusters` exceeds the engine's limit.
pub fn can_delete_gateway(clusters: u32) -> Result<Eligibility, Refusal> {
    let limit = Limits::default().clusters;
    if clusters > limit {
        return Err(invalid_argument(
            "clusters",
            &format!("must be at most {limit}"),
            "use a smaller number",
        ));
    }

    let mut world = world_with_gateway(1, 0);
    for id in (1..=clusters).map(|number| format!("cluster-{number}")) {
        world
            .desired
            .clusters
            .push(ClusterSpec::new(&id).managed_by_palette().pcg("gateway"));
        world
            .observed
            .clusters
            .insert(id, running_cluster_record(ManagedBy::Palette));
    }

    let admission = admit(&Request::delete_pcg("gateway"), &world).map_err(|refusal| Refusal {
        message: format!(
            "the gateway is still used by {}",
            count_with_noun(clusters, "cluster", "clusters")
        ),
        ..refusal
    });
    Ok(Eligibility::new(admission, "no cluster uses the gateway"))
}

/// Returns whether a healthy gateway of `size` nodes can be resized to `to` nodes, given enough free machines.
///
/// # Errors
/// Fails if no gateway can have `size` nodes.
pub fn can_resize_gateway(size: u32, to: u32) -> Result<Eligibility, Refusal> {
    let check_size = |size| {
        let pcgs = vec![PcgSpec::new(
            "gateway",
            PoolSpec::control_plane("gateway", size),
        )];
        reject_invalid_desired(&Desired {
            pcgs,
            ..Desired::default()
        })
    };
    check_size(size).map_err(|error| {
        invalid_argument(
            "size",
            &format!("is invalid: {}", error.message),
            &error.hint,
        )
    })?;
    let world = world_with_gateway(size, check_size(to).map_or(0, |()| to));
    Ok(Eligibility::new(
        admit(&Request::resize_pcg("gateway", to), &world),
        "the new size is supported, and no node is removed",
    ))
}

/// Returns whether Palette's rules allow a pool with this role, size and rolling update strategy.
///
/// # Errors
/// Fails if `size` exceeds the engine's limit.
pub fn check_pool(role: PoolRole, size: u32, strategy: Strategy) -> Result<Eligibility, Refusal> {
    super::check_machine_count("size", size)?;
    let options = RolloutOptions::new()
        .role(role)
        .strategy(strategy)
        .backend(ManagedBy::Palette);
    let clusters = vec![options.to_spec(size, "r1")];
    Ok(Eligibility::new(
        reject_invalid_desired(&Desired {
            clusters,
            ..Desired::default()
        }),
        "the size and the strategy are valid for this role",
    ))
}

fn reject_invalid_desired(desired: &Desired) -> Result<(), Refusal> {
    let error = validate(desired)
        .into_iter()
        .find(|finding| finding.severity == Severity::Error);
    error.map_or(Ok(()), |error| {
        Err(Refusal::new(error.code, error.message).hint(error.hint))
    })
}

/// Builds the world of a Palette cluster that has been in `state` for `duration`.
fn world_with_cluster_state(state: State, duration: Duration) -> Result<World, Refusal> {
    if matches!(
        state,
        State::Installing | State::Upgrading | State::Resizing
    ) {
        let problem = format!("is \"{}\", which only a gateway can be", json_name(&state));
        return Err(invalid_argument(
            "state",
            &problem,
            "use the state of a cluster, such as \"provisioning\" or \"running\"",
        ));
    }

    let since_ms =
        NOW_MS.saturating_sub(Millis::try_from(duration.as_millis()).unwrap_or(Millis::MAX));
    let record = ClusterObs {
        // Palette reports an abort as a deletion.
        state: Some(json_name(&if state.is_terminating() {
            State::Deleting
        } else {
            state
        })),
        deletion_started_ms: (state == State::Deleting).then_some(since_ms),
        abort_started_ms: (state == State::Aborting).then_some(since_ms),
        ..ClusterObs::default()
    };

    let mut world = World::new(NOW_MS);
    world
        .desired
        .clusters
        .push(ClusterSpec::new(PLACEHOLDER_CLUSTER_NAME).managed_by_palette());
    world
        .observed
        .clusters
        .insert(PLACEHOLDER_CLUSTER_NAME.to_owned(), record);
    Ok(world)
}
