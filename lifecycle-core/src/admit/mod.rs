//! Admission: checks a request against the current state, and applies it to the desired state.

mod addresses;
mod approval;
mod capacity;
mod create;
mod gateway;
mod maintenance;
mod pause;
mod remove;
mod rollout;
mod update;

pub(crate) use capacity::exclusion_counts;
pub use capacity::{CapacityReport, PoolCapacity, check_capacity, check_capacity_by_zone};

use crate::fleet::clock::{self, ClockReading};
use crate::fleet::{Cluster, Fleet, SyntheticSpecs, state};
use crate::model::sanitize_for_display;
use crate::prelude::*;
use crate::validate::{check_count_limit, validate_with_policy};
use crate::{
    Admission, Args, ClusterSpec, Code, Desired, Finding, NetSpec, PcgSpec, Planner, Refusal,
    Request, Severity, State, World, clock_text, ms_of,
};

/// Validates a request against the current state, and returns the desired state with the request applied.
///
/// `world` is not modified. Store the returned `desired` only if the desired state has not changed since you read it.
/// Accepted requests are timestamped with a clock that never runs backwards (rule 3.7).
///
/// ```
/// # mod palette_maas { pub use lifecycle_core as lifecycle; }
/// use palette_maas::lifecycle::{ClusterSpec, Code, PoolSpec, Request, World, admit};
///
/// let world = World::new(1_770_000_000_000); // no machines
/// let cluster = ClusterSpec::new("prod").control_plane(PoolSpec::control_plane("cp", 3));
///
/// let refusal = admit(&Request::create(cluster.clone()), &world).unwrap_err();
/// assert_eq!(refusal.code, Code::Capacity);
/// assert_eq!(refusal.message, r#"not enough machines for pool "cp": need 3, found 0"#);
///
/// // Queue the cluster until machines are available.
/// let admission = admit(&Request::create_or_queue(cluster), &world)?;
/// assert_eq!(admission.desired.clusters[0].id, "prod");
/// assert_eq!(admission.warnings[0].code, Code::Capacity);
/// # Ok::<(), palette_maas::lifecycle::Refusal>(())
/// ```
///
/// # Errors
/// Returns a [`Refusal`] with a stable code and a hint. If waiting can help, it includes the time after which to retry.
pub fn admit(request: &Request, world: &World) -> Result<Admission, Refusal> {
    let synthetic = SyntheticSpecs::new(world);
    let fleet = Fleet::new(world, &synthetic, Planner::Engine);
    let judge = AdmissionContext {
        request,
        w: world,
        fleet: &fleet,
        clock: clock::read_monotonic_clock(world.now_ms, &world.memory),
    };

    match request {
        Request::Create {
            cluster,
            queue_if_short,
        } => judge.admit_create(cluster, *queue_if_short),
        Request::Update { cluster } => judge.admit_update(cluster),
        Request::Delete { id, .. } => judge.admit_delete(id),
        Request::Abort { id, .. } => judge.admit_abort(id),
        Request::ForceDelete {
            id,
            actor_role,
            reason,
        } => judge.admit_force_delete(id, *actor_role, reason),
        Request::Pause { id } => judge.admit_pause(id),
        Request::Resume { id, pool } => judge.admit_resume(id, pool.as_deref()),
        Request::ApproveRepave { id } => judge.admit_repave_approval(id),
        Request::RevertRepave { id } => judge.admit_repave_revert(id),
        Request::BeginMaintenance { machines } => judge.begin_maintenance(machines),
        Request::EndMaintenance { machines } => judge.end_maintenance(machines),
        Request::ConfirmOff { id, node } => judge.confirm_powered_off(id, node),
        Request::CreatePcg { pcg } => judge.create_gateway(pcg),
        Request::ResizePcg { id, size } => judge.resize_gateway(id, *size),
        Request::UpgradePcg {
            id,
            revision,
            k8s_version,
        } => judge.upgrade_gateway(id, revision, *k8s_version),
        Request::DeletePcg { id } => judge.delete_gateway(id),
    }
}

/// The request and the state that it is checked against.
struct AdmissionContext<'a> {
    request: &'a Request,
    w: &'a World,
    fleet: &'a Fleet<'a>,
    clock: ClockReading,
}

type AdmissionResult = Result<Admission, Refusal>;

impl<'a> AdmissionContext<'a> {
    /// Looks up a cluster by name. Fails if the name is unknown or belongs to a gateway.
    fn require_cluster(&self, id: &str) -> Result<&'a Cluster<'a>, Refusal> {
        let args = facts! {"id": sanitize_for_display(id)};
        match self.fleet.find_cluster(id) {
            Some(c) if !c.is_pcg => Ok(c),
            Some(_) => {
                let message = format!("\"{id}\" is a gateway, not a cluster");
                refuse(Code::NotFound, message, self.wrong_target_kind_hint(), args)
            }
            None => {
                let message = format!("cluster \"{}\" does not exist", sanitize_for_display(id));
                let hint = "check the name, or create the cluster first";
                refuse(Code::NotFound, message, hint, args)
            }
        }
    }

    /// Returns a hint with the right request for a user who confused a cluster and a gateway.
    const fn wrong_target_kind_hint(&self) -> &'static str {
        match self.request {
            Request::Delete { .. } | Request::Abort { .. } | Request::ForceDelete { .. } => {
                "use the `delete_pcg` request for a gateway"
            }
            Request::Update { .. } => "use the `upgrade_pcg` or `resize_pcg` request for a gateway",
            Request::DeletePcg { .. } => "use the `delete` request for a cluster",
            Request::ResizePcg { .. } | Request::UpgradePcg { .. } => {
                "use the `update` request for a cluster"
            }
            _ => "use the name of a cluster: gateways do not support this request",
        }
    }

    fn state(&self, cluster: &Cluster<'_>) -> State {
        state::derive_cluster_state(self.fleet, cluster)
    }

    /// Fails with `E_STALE_INPUT` if the machine list is unread or too old for capacity and address checks.
    fn check_observation_fresh(&self) -> Result<(), Refusal> {
        let age = self.fleet.index.observation_age_ms();
        let most = ms_of(self.w.policy.observation_max_age_s);
        if self.w.observed.unread.contains("machines") {
            return Err(stale_input_refusal(
                "cannot read the list of machines from MAAS",
            ));
        }
        if age <= most {
            return Ok(());
        }
        let text = |ms| clock_text(u64::try_from(ms).unwrap_or(0));
        let message = format!(
            "the observed state is {} old, and the limit is {}",
            text(age),
            text(most)
        );
        Err(stale_input_refusal(message).args(facts! {"age_ms": age, "max_age_ms": most}))
    }

    /// Returns an admission whose desired state has `change` applied.
    fn admit_with_change(&self, change: impl FnOnce(&mut Desired)) -> Admission {
        let mut desired = self.w.desired.clone();
        change(&mut desired);
        let warnings = Vec::new();
        Admission { desired, warnings }
    }

    /// Returns an admission with `change` applied to one cluster.
    fn admit_with_cluster_change(
        &self,
        id: &str,
        change: impl FnOnce(&mut ClusterSpec),
    ) -> Admission {
        self.admit_with_change(|desired| {
            let named = desired.clusters.iter_mut().filter(|c| c.id == id);
            if let Some(spec) = named.min_by_key(|c| c.requested_ms) {
                change(spec);
            }
        })
    }

    /// Returns an admission with `change` applied to one gateway.
    fn admit_with_gateway_change(&self, id: &str, change: impl FnOnce(&mut PcgSpec)) -> Admission {
        self.admit_with_change(|desired| {
            let named = desired.pcgs.iter_mut().filter(|g| g.id == id);
            if let Some(spec) = named.min_by_key(|g| g.requested_ms) {
                change(spec);
            }
        })
    }

    fn admit_unchanged(&self) -> AdmissionResult {
        Ok(self.admit_with_change(|_| {}))
    }

    /// Checks that the zones, subnets and IP addresses that `spec` newly requires exist. `path` is the spec's JSON
    /// pointer.
    fn check_zones_and_networks(
        &self,
        spec: &ClusterSpec,
        old: Option<&ClusterSpec>,
        desired: &Desired,
        path: &str,
        warnings: &mut Vec<Finding>,
    ) -> Result<(), Refusal> {
        self.check_observation_fresh()?;
        self.check_zones_exist(spec, old)?;
        self.check_subnets_exist(spec, old)?;
        let findings = self.check_ip_addresses(desired, path)?;
        for finding in findings {
            if !warnings.contains(&finding) {
                warnings.push(finding);
            }
        }
        Ok(())
    }

    /// Returns `desired` without the pools and networks of deleted clusters, which use no resources.
    fn without_deleted_resources(&self, desired: &Desired) -> Desired {
        let mut held = desired.clone();
        for cluster in &mut held.clusters {
            let state = self
                .fleet
                .find_cluster(&cluster.id)
                .map(|known| self.state(known));
            if state == Some(State::Deleted) {
                cluster.network = NetSpec::default();
                cluster.control_plane = None;
                cluster.workers.clear();
            }
        }
        held
    }

    /// Rejects any error that [`validate`](crate::validate()) finds under `path`, and returns the warnings for that path.
    fn validate_at_path(&self, desired: &Desired, path: &str) -> Result<Vec<Finding>, Refusal> {
        let mut findings =
            validate_with_policy(&self.without_deleted_resources(desired), &self.w.policy);
        findings.retain(|finding| finding.code == Code::Limit || is_under_path(finding, path));
        let machines = self.w.observed.machines.len() as u64;
        let most = self.w.policy.limits.machines;
        if let Some(error) = check_count_limit("machines", machines, most, "") {
            return Err(finding_to_refusal(error));
        }
        warnings_or_refusal(findings)
    }
}

/// Returns whether a finding's path is nested under `path`.
fn is_under_path(finding: &Finding, path: &str) -> bool {
    let rest = finding.path.strip_prefix(path);
    rest.is_some_and(|rest| rest.starts_with('/'))
}

/// Returns the first error as a refusal, or else the warnings.
fn warnings_or_refusal(findings: Vec<Finding>) -> Result<Vec<Finding>, Refusal> {
    let mut errors = findings.iter().filter(|f| f.severity == Severity::Error);
    match errors.next() {
        Some(error) => Err(finding_to_refusal(error.clone())),
        None => Ok(findings),
    }
}

/// Returns a refusal with a message, hint and arguments.
fn refuse<T>(
    code: Code,
    message: impl Into<String>,
    hint: impl Into<String>,
    args: Args,
) -> Result<T, Refusal> {
    Err(Refusal::new(code, message).hint(hint).args(args))
}

fn finding_to_refusal(finding: Finding) -> Refusal {
    let refusal = Refusal::new(finding.code, finding.message);
    let mut refusal = refusal.hint(finding.hint).args(finding.args);
    if !finding.path.is_empty() {
        refusal.args.set(arg::PATH, finding.path);
    }
    refusal
}

fn stale_input_refusal(message: impl Into<String>) -> Refusal {
    Refusal::new(Code::StaleInput, message)
        .hint("refresh the observed state from MAAS and Palette, then try again")
}

/// Returns the refusal for a cluster or gateway that is deleting, aborting or deleted.
fn refusal_if_terminating(id: &str, state: State) -> Option<Refusal> {
    let wait = "wait until the deletion finishes; a force delete is allowed after 15 minutes";
    let again = "create the cluster again";
    let (code, state_text, hint) = match state {
        State::Deleting => (Code::Terminating, "being deleted", wait),
        State::Aborting => (Code::Terminating, "being aborted", wait),
        State::Deleted => (Code::Deleted, "deleted", again),
        _ => return None,
    };
    let refusal = Refusal::new(code, format!("cluster \"{id}\" is {state_text}"));
    Some(refusal.hint(hint).arg("id", id))
}

/// Returns a state's name for messages.
fn state_name(state: State) -> String {
    format!("{state:?}")
}

/// Joins the first ten names, as in `a, b, c and 4 more`.
fn join_truncated(names: &[String]) -> String {
    const MAX_NAMES: usize = 10;
    match names.len().checked_sub(MAX_NAMES) {
        None | Some(0) => names.join(", "),
        Some(more) => format!("{} and {more} more", names[..MAX_NAMES].join(", ")),
    }
}
