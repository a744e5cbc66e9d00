//! Handlers for machine operations: allocate, deploy, release, commission and repair.

use serde_json::{Map, Value, json};

use super::call::{Call, parse_checkbox};
use super::commissioning::{SkippedSteps, TestSelection, Testing, unknown_commissioning_script};
use super::entitlements::DEPLOY_MACHINES;
use super::fields::FormValidator;
use super::lifecycle::DeployOptions;
use super::machine_filter::{ConstraintPurpose, Constraints};
use super::node::Node;
use super::node_form::UNCONFIGURED_POWER_TYPE;
use super::node_ops::node_response;
use super::node_view::NodeView;
use super::object::virtual_machine::compose_for_allocation;
use super::object::vm_host;
use super::release::{Erasure, WIPE_SCRIPT};
use super::reply::{HandlerResult, Reply};
use super::script_run::RELEASE;
use super::state::State;
use super::status::Status;
use super::version::Version;

fn request_comment(call: &Call) -> &str {
    call.form.get("comment").unwrap_or_default()
}

/// Returns the bridge parameters if the request needs a bridge on every interface.
fn requested_bridge_params(call: &Call) -> Result<Option<Map<String, Value>>, Reply> {
    let kind = call.form.get("bridge_type").unwrap_or("standard");
    if !["standard", "ovs"].contains(&kind) {
        // MAAS does not substitute the placeholder.
        let message =
            "'%(value)s' is not a valid bridge_type.  It should be one of: 'standard', 'ovs'.";
        return Err(Reply::field_error("bridge_type", message));
    }
    let is_host = call.form_flag("install_kvm")? || call.form_flag("register_vmhost")?;
    let wanted = call.form_flag("bridge_all")?;
    let stp = call.form_flag("bridge_stp")?;
    let delay: u64 = match call.form.get("bridge_fd").map(str::parse) {
        None => 0,
        Some(Ok(delay)) => delay,
        Some(Err(_)) => {
            let message = "Invalid bridge_fd: Please enter an integer value";
            return Err(Reply::error(400, message));
        }
    };
    if !wanted && !is_host {
        return Ok(None);
    }

    let params = json!({ "bridge_type": kind, "bridge_stp": stp, "bridge_fd": delay });
    Ok(params.as_object().cloned())
}

/// Handles `op=allocate`: allocates the free machine with the lowest cost that meets the constraints.
pub(crate) fn allocate(state: &mut State, call: &Call) -> HandlerResult {
    let user = call.user()?.clone();
    let fields = state.version.read_filters(&call.form.fields)?;
    let constraints = Constraints::parse(state, &fields, ConstraintPurpose::Allocate)?;
    let dry_run = call.form_flag("dry_run")?;
    let bridge = requested_bridge_params(call)?;

    let cost = |at: usize| {
        state.nodes[at].number_field("cpu_count") + state.nodes[at].number_field("memory") / 1024.0
    };
    let chosen = (0..state.nodes.len())
        .filter(|at| {
            let node = &state.nodes[*at];
            node.status() == Status::Ready
                && node.is_visible_to(&user)
                && user.is_entitled(DEPLOY_MACHINES, node.pool)
                && constraints.matches(node)
        })
        .min_by(|a, b| cost(*a).total_cmp(&cost(*b)));
    let chosen = match call.form.get("system_id") {
        None if chosen.is_none() => compose_for_allocation(state, &call.form),
        _ => chosen,
    };
    let Some(at) = chosen else {
        return Err(Reply::error(
            409,
            &no_match_message(state.version, call, &constraints),
        ));
    };

    let mut by_type = constraints.constraints_by_type(&state.nodes[at]);
    if call.form_flag("verbose")? {
        let (disks, interfaces) = constraints.verbose_matches(&state.nodes);
        by_type["verbose_storage"] = disks;
        by_type["verbose_interfaces"] = interfaces;
    }

    if !dry_run {
        state.nodes[at].storage.check_acquirable()?;
        let agent_name = call.form.get("agent_name").unwrap_or_default();
        state.allocate(at, &user.name, agent_name, request_comment(call));
        if let Some(bridge) = &bridge {
            state.nodes[at]
                .network
                .bridge_all(bridge, &mut state.sequences);
        }
    }

    let mut answer = json!(state.node_view_at(at));
    answer["constraints_by_type"] = by_type;
    Ok(Reply::json(&answer))
}

fn no_match_message(version: Version, call: &Call, constraints: &Constraints) -> String {
    if version > Version::V3_2
        && let Some(system_id) = call.form.get("system_id")
    {
        return format!("No machine with system ID {system_id} available.");
    }
    if constraints.resolved.is_empty() {
        return "No machine available.".to_owned();
    }
    let mut given: Vec<(&str, Vec<String>)> = Vec::new();
    for (name, value) in &call.form.fields {
        let value = python_repr(value);
        match given.iter_mut().find(|(known, _)| known == name) {
            Some((_, values)) => values.push(value),
            None => given.push((name, vec![value])),
        }
    }
    let given: Vec<String> = given
        .into_iter()
        .map(|(name, values)| format!("({}, [{}])", python_repr(name), values.join(", ")))
        .collect();
    format!(
        "No available machine matches constraints: [{}] (resolved to \"{}\")",
        given.join(", "),
        constraints.resolved
    )
}

/// Quotes a string as Python's `repr` does.
fn python_repr(text: &str) -> String {
    if text.contains('\'') && !text.contains('"') {
        format!("\"{text}\"")
    } else {
        format!("'{}'", text.replace('\\', "\\\\").replace('\'', "\\'"))
    }
}

pub(crate) fn deploy(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let user = call.user()?.clone();
    let mut vm_hosts = Vec::new();
    for (flag, kind) in [("install_kvm", "virsh"), ("register_vmhost", "lxd")] {
        if call.form_flag(flag)? {
            vm_hosts.push(kind);
        }
    }
    let is_host = !vm_hosts.is_empty();
    let ephemeral = call.form_flag("ephemeral_deploy")?;

    if is_host && !user.admin {
        // The typo is in MAAS's message.
        return Err(Reply::error(403, "Only administratros can deploy VM hosts"));
    }
    if call.form_flag("install_rackd")? {
        let message =
            "Deploying a machine as a rackd has been disabled and it's not supported anymore.";
        return Err(Reply::error(400, message));
    }
    if is_host && ephemeral {
        return Err(Reply::error(
            400,
            "A machine can not be a VM host if it is deployed to memory.",
        ));
    }

    let text = |name: &str| call.form.get(name).unwrap_or_default().to_owned();
    let deployment = DeployOptions {
        series: text("distro_series"),
        hwe_kernel: text("hwe_kernel"),
        ephemeral,
        bridge: requested_bridge_params(call)?,
        comment: text("comment"),
        agent_name: call.form.get("agent_name").map(str::to_owned),
        hw_sync: call.form_flag("enable_hw_sync")?,
        kernel_crash_dump: call.form_flag("enable_kernel_crash_dump")?,
        vm_hosts,
    };
    state.deploy(at, &user.name, &deployment)?;
    node_response(state, at)
}

/// Reads a checkbox field. Any non-empty value except "false" is true.
fn is_checkbox_set(call: &Call, name: &str) -> bool {
    let text = call.form.get(name).map(str::to_ascii_lowercase);
    text.is_some_and(|text| parse_checkbox(&text))
}

/// Returns how the request asks for the disks to be erased. Either method implies `erase` (`ReleaseForm.clean`).
fn requested_erasure(call: &Call, scripts: &[&str]) -> Erasure {
    if is_checkbox_set(call, "quick_erase") || is_checkbox_set(call, "secure_erase") {
        Erasure::Quick
    } else if is_checkbox_set(call, "erase") || scripts.contains(&WIPE_SCRIPT) {
        Erasure::Full
    } else {
        Erasure::None
    }
}

/// A method does not imply `erase`, and a setting supplies an omitted `quick_erase` (`release_or_erase`).
fn erasure_up_to_3_4(state: &State, call: &Call) -> Result<Erasure, Reply> {
    if !call.form_flag("erase")? {
        return Ok(Erasure::None);
    }

    let is_quick = match call.form.get("quick_erase") {
        Some(_) => call.form_flag("quick_erase")?,
        None => state.setting("disk_erase_with_quick_erase") == true,
    };
    Ok(if is_quick || call.form_flag("secure_erase")? {
        Erasure::Quick
    } else {
        Erasure::Full
    })
}

/// Validates and returns the requested release scripts, as names or tags.
fn requested_release_scripts<'c>(state: &State, call: &'c Call) -> Result<Vec<&'c str>, Reply> {
    let mut fields = FormValidator::new(&call.form)?;
    let wanted = call.form.get("scripts").unwrap_or_default();
    let wanted = wanted
        .split(',')
        .filter(|name| !name.is_empty() && *name != "none");
    let wanted: Vec<&str> = wanted.collect();
    let known = state.scripts();
    for name in &wanted {
        if !known
            .iter()
            .any(|script| script.kind == RELEASE && script.matches_selector(name))
        {
            fields.reject_invalid_choice("scripts", name);
        }
    }
    fields.finish()?;
    Ok(wanted)
}

pub(crate) fn release(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let user = call.user()?.name.clone();
    let scripts = requested_release_scripts(state, call)?;
    let erasure = if state.version > Version::V3_4 {
        requested_erasure(call, &scripts)
    } else {
        erasure_up_to_3_4(state, call)?
    };
    if state.nodes[at].status().is_releasable() {
        vm_host::delete_hosts_on(state, at, is_checkbox_set(call, "force"))?;
    }
    state.release(at, &user, erasure, &scripts, request_comment(call))?;
    node_response(state, at)
}

/// Resolves the `machines` field to node indexes. Fails if any system ID is unknown.
fn selected_machines(state: &State, call: &Call) -> Result<Vec<usize>, Reply> {
    let ids = call.form.get_all("machines");
    let unknown: Vec<&str> = ids
        .iter()
        .copied()
        .filter(|id| state.node_index(id).is_none())
        .collect();
    if !unknown.is_empty() {
        let message = format!("Unknown machine(s): {}.", unknown.join(", "));
        return Err(Reply::error(400, &message));
    }
    Ok(ids.iter().filter_map(|id| state.node_index(id)).collect())
}

/// Fails with 403 if the user lacks permission for any of the machines.
fn check_permission(
    state: &State,
    chosen: &[usize],
    act: &str,
    permits: impl Fn(&Node) -> bool,
) -> Result<(), Reply> {
    let nodes = chosen.iter().map(|at| &state.nodes[*at]);
    let refused: Vec<&str> = nodes
        .filter(|node| !permits(node))
        .map(Node::system_id)
        .collect();
    if refused.is_empty() {
        return Ok(());
    }
    let refused = refused.join(", ");
    let message = format!(
        "You don't have the required permission to {act} the following machine(s): {refused}."
    );
    Err(Reply::error(403, &message))
}

/// Handles `machines/?op=release`, which releases either all of the given machines or none.
pub(crate) fn release_many(state: &mut State, call: &Call) -> HandlerResult {
    let user = call.user()?.clone();
    let mut chosen = selected_machines(state, call)?;
    chosen.sort_unstable_by(|a, b| b.cmp(a));
    chosen.dedup();
    check_permission(state, &chosen, "release", |node| {
        !node.bool_field("locked") && node.is_editable_by(&user)
    })?;

    let wrong: Vec<String> = chosen
        .iter()
        .map(|at| &state.nodes[*at])
        .filter(|node| node.status() != Status::Ready && !node.status().is_releasable())
        .map(|node| format!("{} ('{}')", node.system_id(), node.status().label()))
        .collect();
    if !wrong.is_empty() {
        let wrong = wrong.join(", ");
        let message = format!("Machine(s) cannot be released in their current state: {wrong}.");
        return Err(Reply::error(409, &message));
    }

    let mut released = Vec::new();
    let mut outcome = Ok(());
    for at in chosen {
        if state.nodes[at].status() != Status::Ready {
            // MAAS commits all releases before the first power action can fail.
            outcome = outcome.and(state.release(
                at,
                &user.name,
                Erasure::None,
                &[],
                request_comment(call),
            ));
            released.push(state.nodes[at].system_id().to_owned());
        }
    }
    outcome.map(|()| Reply::json(&released))
}

/// Any user who can see the machine may lock it, even if it is already locked.
pub(crate) fn lock(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let user = call.user()?.name.clone();
    let node = &state.nodes[at];
    if node.bool_field("locked") {
        return Err(Reply::error(409, "Machine is already locked"));
    }
    if !matches!(node.status(), Status::Deployed | Status::Deploying) {
        state.skip_event_id();
        let message = "Can't lock, node is not deployed or deploying";
        return Err(Reply::error(409, message));
    }
    state.log_user_event(at, "User locking node", &user, request_comment(call));
    state.nodes[at].set("locked", true);
    node_response(state, at)
}

pub(crate) fn unlock(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let user = call.user()?.name.clone();
    if !state.nodes[at].bool_field("locked") {
        return Err(Reply::error(409, "Machine is not locked"));
    }
    state.log_user_event(at, "User unlocking node", &user, request_comment(call));
    state.nodes[at].set("locked", false);
    node_response(state, at)
}

/// Only the owner can mark a machine Broken. Admins are not exempt.
pub(crate) fn mark_broken(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let user = call.user()?.name.clone();
    if state.nodes[at].owner() != Some(&user) {
        return Err(Reply::forbidden());
    }
    // `error_description` is the legacy name of `comment`.
    let submitted_value = ["comment", "error_description"].map(|field| call.form.get(field));
    let reason = submitted_value
        .into_iter()
        .flatten()
        .find(|text| !text.is_empty());
    state.mark_broken(at, &user, reason.unwrap_or_default())?;
    node_response(state, at)
}

pub(crate) fn mark_fixed(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let user = call.user()?.name.clone();
    if state.nodes[at].status() != Status::Broken {
        state.skip_event_id();
        return Err(Reply::error(
            409,
            "Can't mark a non-broken node as 'Ready'.",
        ));
    }
    state.mark_fixed(at, &user, request_comment(call));
    node_response(state, at)
}

/// The statuses in which users may commission a machine, and those in which they may test it (`node_action.py`).
const COMMISSIONABLE_STATUSES: &[Status] = &[
    Status::New,
    Status::FailedCommissioning,
    Status::Ready,
    Status::Broken,
];
const TESTABLE_STATUSES: &[Status] = &[
    Status::FailedCommissioning,
    Status::New,
    Status::Ready,
    Status::Reserved,
    Status::Allocated,
    Status::FailedDeployment,
    Status::Deployed,
    Status::Missing,
    Status::Retired,
    Status::Broken,
    Status::RescueMode,
    Status::FailedReleasing,
    Status::FailedDiskErasing,
    Status::FailedEnteringRescueMode,
    Status::FailedExitingRescueMode,
    Status::FailedTesting,
];

/// Rejects an action if the status does not allow it, or if the node lacks a required NIC.
fn check_action_available(
    state: &State,
    at: usize,
    act: &str,
    when: &[Status],
) -> Result<(), Reply> {
    let node = &state.nodes[at];
    let has_nics = !node.network.interfaces.is_empty();
    let can_discover_nics =
        when == COMMISSIONABLE_STATUSES && node.text_field("power_type") == "ipmi";
    let is_status_allowed = !node.is_machine() || when.contains(&node.status());
    if is_status_allowed && (has_nics || can_discover_nics) {
        return Ok(());
    }
    let message = format!("{act} is not available because of the current state of the node.");
    Err(Reply::field_error("__all__", &message))
}

pub(crate) fn commission(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let user = call.user()?.name.clone();
    check_action_available(state, at, "Commission", COMMISSIONABLE_STATUSES)?;
    if state.nodes[at].text_field("power_type").is_empty() {
        return Err(Reply::error(500, UNCONFIGURED_POWER_TYPE));
    }
    let mut fields = FormValidator::new(&call.form)?;
    if let Some(bad) = unknown_commissioning_script(
        state,
        fields
            .trimmed_text("commissioning_scripts")
            .unwrap_or_default(),
    ) {
        fields.reject_invalid_choice("commissioning_scripts", bad);
    }
    let tests = TestSelection::from_fields(state, Some(at), &mut fields, Testing::Optional);
    fields.finish()?;
    let skip = SkippedSteps {
        networking: is_checkbox_set(call, "skip_networking"),
        storage: is_checkbox_set(call, "skip_storage"),
        power: is_checkbox_set(call, "enable_ssh"),
    };
    state.commission(at, &user, &tests, skip);
    contact_bmc_or_revert(state, at, &user)
}

/// Contacts the BMC after the status change is committed. On failure, reverts the status but keeps the owner.
fn contact_bmc_or_revert(state: &mut State, at: usize, user: &str) -> HandlerResult {
    if let Err(error) = state.contact_bmc(at) {
        state.revert_failed_start(at, user);
        return Err(error);
    }
    node_response(state, at)
}

pub(crate) fn test_machine(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let user = call.user()?.name.clone();
    check_action_available(state, at, "Test", TESTABLE_STATUSES)?;
    let mut fields = FormValidator::new(&call.form)?;
    let tests = TestSelection::from_fields(state, Some(at), &mut fields, Testing::Required);
    fields.finish()?;
    let node = &state.nodes[at];
    if node.is_machine() && node.text_field("power_type").is_empty() {
        return Err(Reply::error(500, UNCONFIGURED_POWER_TYPE));
    }
    if tests.are_destructive() && node.is_deployed() {
        let message = "Destructive tests may only be run on undeployed machines.";
        return Err(Reply::field_error("testing_scripts", message));
    }
    if tests.are_destructive() && node.previous == Status::Deployed {
        let message = "Unable to run destructive test while deployed!";
        return Err(Reply::field_error("__all__", message));
    }
    state.check_no_power_action(at, "cycle")?;
    state.nodes[at].skipped.power = is_checkbox_set(call, "enable_ssh");
    state.begin_testing(at, &user, &tests);
    let answer = contact_bmc_or_revert(state, at, &user);
    if answer.is_err() && tests.need_network() {
        // MAAS releases the addresses that it would have claimed for the scripts, even if a running system uses them.
        state.nodes[at].network.undo_allocation();
    }
    answer
}

pub(crate) fn override_failed_testing(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let user = call.user()?.name.clone();
    if state.nodes[at].status() != Status::FailedTesting {
        state.skip_event_id();
        let message = "Unable to override node status. Node is not in 'Failed testing' status.";
        return Err(Reply::error(409, message));
    }
    state.override_failed_testing(at, &user, request_comment(call));
    node_response(state, at)
}

/// `op=abort` responds before the status changes.
pub(crate) fn abort(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let user = call.user()?.name.clone();
    state.abort(at, &user, request_comment(call))?;
    node_response(state, at)
}

fn check_transition(state: &mut State, at: usize, next: Status) -> Result<(), Reply> {
    let status = state.nodes[at].status();
    if status.can_transition_to(next) {
        Ok(())
    } else {
        Err(state.invalid_transition_error(status, next))
    }
}

pub(crate) fn rescue_mode(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let user = call.user()?.name.clone();
    check_transition(state, at, Status::EnteringRescueMode)?;
    state.enter_rescue_mode(at, &user);
    node_response(state, at)
}

pub(crate) fn exit_rescue_mode(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let user = call.user()?.name.clone();
    check_transition(state, at, Status::ExitingRescueMode)?;
    state.exit_rescue_mode(at, &user)?;
    node_response(state, at)
}

/// Responds with the credentials of the machine's agent, or null if the machine was never deployed.
pub(crate) fn get_token(state: &mut State, _call: &Call, at: usize) -> HandlerResult {
    let token = state.nodes[at].token.as_ref().map(|(consumer, token, secret)| {
        json!({ "consumer_key": consumer, "token_key": token, "token_secret": secret })
    });
    Ok(Reply::json(&token))
}

pub(crate) fn get_curtin_config(state: &mut State, _call: &Call, at: usize) -> HandlerResult {
    let node = &state.nodes[at];
    if !matches!(
        node.status(),
        Status::Deploying | Status::Deployed | Status::FailedDeployment
    ) {
        let message = format!("Machine {} is not in a deployment state.", node.hostname());
        return Err(Reply::error(400, &message));
    }
    let kernel = node.text_field("hwe_kernel");
    let config = format!(
        "install:\n  log_file: /tmp/install.log\nkernel:\n  mapping: {{}}\n  package: linux-{kernel}\npower_state:\n  mode: reboot\n"
    );
    Ok(Reply::with_content_type("text/plain", config.into()))
}

/// Handles `op=accept`, which commissions enlisted machines.
pub(crate) fn accept(state: &mut State, call: &Call) -> HandlerResult {
    let Some(user) = call.user.clone() else {
        let message = "You must be logged in to accept machines.";
        return Err(Reply::error(401, message));
    };
    let chosen = selected_machines(state, call)?;
    check_permission(state, &chosen, "accept", |_| user.admin)?;
    // A machine that is already accepted is unchanged.
    let is_invalid =
        |status: Status| !matches!(status, Status::New | Status::Ready | Status::Commissioning);
    let mut nodes = chosen.iter().map(|at| &state.nodes[*at]);
    if let Some(node) = nodes.find(|node| is_invalid(node.status())) {
        let id = node.system_id();
        let status = node.status().label();
        let message = format!("Cannot accept node enlistment: node {id} is in state {status}.");
        return Err(Reply::error(409, &message));
    }
    commission_new_machines(state, &user.name, &chosen)
}

pub(crate) fn accept_all(state: &mut State, call: &Call) -> HandlerResult {
    let user = call.require_admin()?.name.clone();
    let machines = (0..state.nodes.len()).filter(|at| state.nodes[*at].is_machine());
    let machines: Vec<usize> = machines.collect();
    commission_new_machines(state, &user, &machines)
}

fn commission_new_machines(state: &mut State, user: &str, chosen: &[usize]) -> HandlerResult {
    let is_new = |at: &&usize| state.nodes[**at].status() == Status::New;
    let new: Vec<usize> = chosen.iter().filter(is_new).copied().collect();
    if new
        .iter()
        .any(|at| state.nodes[*at].text_field("power_type").is_empty())
    {
        return Err(Reply::error(500, UNCONFIGURED_POWER_TYPE));
    }
    let tests = TestSelection::default_selection(state);
    for at in &new {
        state.commission(*at, user, &tests, SkippedSteps::default());
    }
    let accepted: Vec<NodeView<'_>> = new.iter().map(|at| state.node_view_at(*at)).collect();
    Ok(Reply::json(&accepted))
}
