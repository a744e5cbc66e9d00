//! The calls and options that users commonly guess, and what to use instead. Python, Node.js and the CLI share this table.

use sdk_transport::definition::{Record, method_hints};
use sdk_transport::{Error, ErrorKind, Message, Suggestion, input};

use crate::Client;

/// What a user has guessed.
#[derive(Clone, Copy, Debug)]
pub enum Subject {
    /// A method of a resource type, of `client` or of `driver`, or a field of a model.
    Member(&'static str),
    /// An option of these operations. `driver` stands for all of its methods.
    Option(&'static [&'static str]),
}

use Subject::{Member, Option as OptionOf};

const POOL_CALLS: &[&str] = &[
    "cluster.add_node_pool",
    "cluster.update_node_pool",
    "cloud_config.create_node_pool",
    "node_pool.update",
];
const NODE_CHANGES: &[&str] = &[
    "cluster.add_node_pool",
    "cluster.delete_node_pool",
    "cluster.scale_node_pool",
    "cluster.update_node_pool",
    "cluster.update_profiles",
    "node_pool.resize",
    "repave.approve",
];

/// Each row has the subject, the guessed names and the advice. In the advice, `{resource.call}` is a call, and `{name}`
/// an option.
#[rustfmt::skip]
pub const GUESSES: &[(Subject, &str, &str)] = &[
    (Member("client"), "profiles profile", "use {cluster_profiles.list} or {cluster_profile(…).get}"),
    (Member("client"), "pcg pcgs overlords private_cloud_gateways", "use {gateways.list} or {gateway(…).get}"),
    (Member("client"), "account accounts", "use {cloud_accounts.list} or {cloud_account(…).get}"),
    (Member("client"), "node_pools machine_pools nodes machines", "use {cluster(…).node_pools} or {cluster(…).nodes}"),
    (Member("client"), "create_cluster", "use {clusters.create}, or {driver.apply} with a document"),
    (Member("client"), "list_clusters get_cluster", "use {clusters.list} or {clusters.get}"),
    (Member("client"), "with_project in_project use_project", "use {.project} to get a client for one project"),
    (Member("client"), "delete delete_project", "use {projects.delete} for a project, or the `delete` of a handle"),
    (Member("client"), "me", "use {.whoami}"),

    (Member("cluster"), "abort cancel abort_provisioning cancel_provisioning", "{cluster(…).delete} aborts a cluster that is provisioning, and deletes any other; {driver.abort} refuses a running cluster"),
    (Member("cluster"), "destroy", "use {cluster(…).delete}"),
    (Member("cluster"), "upgrade upgrade_kubernetes upgrade_profile set_profile set_profiles update_profile change_profile set_version set_kubernetes_version", "use {cluster(…).update_profiles} with the profile NAME@NEW, then {cluster(…).approve_repave} and {cluster(…).wait_nodes}"),
    (Member("cluster"), "add_profile attach_profile attach_profiles add_addon", "use {cluster(…).update_profiles}, which keeps the other profiles"),
    (Member("cluster"), "detach_profile detach_profiles remove_profile", "use {cluster(…).remove_profiles}"),
    (Member("cluster"), "status get_status health is_healthy is_ready", "use {cluster(…).state} for the state, {cluster(…).overview} for the health, or {driver.status} for both and the nodes"),
    (Member("cluster"), "describe details info refresh", "use {cluster(…).get}, or {driver.describe} for a document"),
    (Member("cluster"), "scale resize resize_node_pool resize_pool scale_pool scale_workers set_size", "use {cluster(…).scale_node_pool}"),
    (Member("cluster"), "create_node_pool create_pool add_pool add_worker_pool add_machine_pool", "use {cluster(…).add_node_pool}"),
    (Member("cluster"), "update_pool edit_node_pool update_machine_pool set_strategy set_update_strategy set_taints set_node_labels set_autoscaling", "use {cluster(…).update_node_pool}"),
    (Member("cluster"), "remove_node_pool remove_pool delete_pool", "use {cluster(…).delete_node_pool}"),
    (Member("cluster"), "node_pool get_node_pool pool pools machine_pools", "use {cluster(…).node_pools}, or {node_pool(…).get} with the cluster and the pool's name"),
    (Member("cluster"), "machines", "use {cluster(…).nodes}"),
    (Member("cluster"), "wait wait_ready wait_running wait_healthy wait_for_running wait_until_running wait_until_ready wait_provisioned", "use {cluster(…).wait_running_and_healthy} after a creation, or {cluster(…).wait_nodes} after a change"),
    (Member("cluster"), "wait_for_nodes wait_nodes_ready wait_node_pool wait_repave wait_scaled wait_updated wait_upgraded", "use {cluster(…).wait_nodes}"),
    (Member("cluster"), "backup backup_now create_backup", "use {cluster(…).back_up}"),
    (Member("cluster"), "schedule_backup schedule_backups set_backup_schedule backup_policy", "use {cluster(…).set_backup_policy} to set the schedule, or {cluster(…).backups} to read it"),
    (Member("cluster"), "schedule_scan schedule_scans set_scan_schedule scan_policy", "use {cluster(…).set_scan_policy} to set the schedule, or {cluster(…).scan_schedule} to read it"),
    (Member("cluster"), "patch_os schedule_os_patch set_os_patching set_os_patch_schedule", "use {cluster(…).set_os_patch_policy}"),
    (Member("cluster"), "patch_now patch_os_now", "use {cluster(…).set_os_patch_policy} with {once_after}"),
    (Member("cluster"), "add_tag add_tags set_labels", "use {cluster(…).set_tags} with the complete list of tags"),
    (Member("cluster"), "set_ssh_keys set_ntp_servers", "use {cloud_config(…).set_ssh_keys} or {cloud_config(…).set_ntp_servers}, which replace all nodes"),
    (Member("cluster"), "cordon cordon_node drain drain_node uncordon uncordon_node", "use {node_pool(…).cordon_machine} or {node_pool(…).uncordon_machine}"),
    (Member("cluster"), "software_bill", "use {cluster(…).sbom}"),
    (Member("cluster"), "pause resume unpause", "use {cluster(…).set_paused}"),

    (Member("node_pool"), "scale set_size", "use {node_pool(…).resize}"),
    (Member("node_pool"), "edit patch set_strategy set_update_strategy set_taints set_labels set_autoscaling", "use {cluster(…).update_node_pool}"),
    (Member("node_pool"), "nodes", "use {node_pool(…).machines}"),
    (Member("node_pool"), "wait wait_nodes wait_ready", "use {cluster(…).wait_nodes}"),
    (Member("NodePool"), "zones", "the field is `azs`"),
    (Member("NodePool"), "node_labels", "the field is `additional_labels`"),
    (Member("NodePool"), "min_cpu min_memory_mib min_disk_gib", "that field is in `instance_type`"),

    (Member("gateway"), "scale set_size grow", "use {gateway(…).resize}"),
    (Member("gateway"), "upgrade update", "use {gateway(…).updates} to review an upgrade, and {gateway(…).apply_updates} to start it"),
    (Member("gateway"), "status state health", "use {gateway(…).get}, and read its `state`"),
    (Member("gateway"), "validate validate_credentials", "use {gateway(…).validate_account}"),
    (Member("gateway"), "create install deploy", "use {driver.apply} with a gateway document, or start with {gateways.pairing_code}"),
    (Member("gateway"), "size nodes node_pools wait_nodes", "use {cluster(…).nodes} or {cluster(…).wait_nodes} in the tenant scope, on the cluster in the gateway's `spec.spectro_cluster_uid`"),

    (Member("cloud_account"), "rotate_key set_key set_api_key update_key", "use {cloud_account(…).replace_key}"),
    (Member("cloud_account"), "test verify", "use {gateway(…).validate_account}"),
    (Member("cluster_profile"), "clone new_version create_version", "use {cluster_profile(…).copy} with the same `name` and a new `version`"),
    (Member("cluster_profile"), "versions", "use {cluster_profile(…).get}, and read its `spec.versions`"),
    (Member("cluster_profile"), "set_pack set_pack_values set_values", "use {cluster_profile(…).update_pack}, then {cluster_profile(…).publish}"),

    (Member("driver"), "plan diff preview_update", "use {driver.preview}"),
    (Member("driver"), "validate preflight preflight_gateway", "use {driver.check}"),
    (Member("driver"), "create update install_gateway", "use {driver.apply}"),
    (Member("driver"), "watch", "use {driver.reconcile}"),
    (Member("driver"), "guide_gateway", "use {driver.gateway_wizard}"),
    (Member("driver"), "upgrade resize create_cluster update_cluster", "edit the document, and use {driver.apply}"),

    (OptionOf(&["cluster.delete"]), "force", "use {cluster(…).force_delete}, once the cluster has been deleting for 15 minutes"),
    (OptionOf(&["cluster.delete"]), "wait", "follow this call with {cluster(…).wait_deleted}"),
    (OptionOf(&["gateway.delete"]), "force", "delete the gateway's clusters first, or move them with {gateways.migrate}"),
    (OptionOf(&["cluster.create"]), "wait", "follow this call with {cluster(…).wait_running_and_healthy}"),
    (OptionOf(&["cluster.create", "cluster.validate"]), "profile cluster_profile cluster_profiles profile_uid", "use {profiles}, a list of profiles or of `NAME@VERSION`"),
    (OptionOf(&["cluster.create", "cluster.validate"]), "control_plane workers worker_pools pools machine_pools", "use {node_pools}, and set {control_plane} in one of them"),
    (OptionOf(&["cluster.create", "cluster.validate"]), "tags", "use {labels}, in which the tag `env:prod` is `env` with the value `prod`"),
    (OptionOf(&["cluster.create", "cluster.validate"]), "description", "set `description` in {annotations}"),
    (OptionOf(NODE_CHANGES), "wait", "follow this call with {cluster(…).wait_nodes}"),
    (OptionOf(POOL_CALLS), "strategy rolling_update", "use {update_strategy}"),
    (OptionOf(POOL_CALLS), "count replicas", "use {size}"),
    (OptionOf(POOL_CALLS), "autoscaling autoscale", "use {min_size} and {max_size}; in an update, a maximum of 0 turns autoscaling off"),
    (OptionOf(&["cluster.set_os_patch_policy"]), "now", "use {once_after}"),
    (OptionOf(&["cluster.update_node_pool"]), "labels", "use {node_labels} with the complete set of labels"),
    (OptionOf(&["cloud_account.validate"]), "gateway gateway_uid", "to validate through a gateway, use {gateway(…).validate_account}"),
    (OptionOf(&["driver"]), "on_progress on_event progress", "call {.show_progress} on the operation, or iterate over its events"),
    (OptionOf(&["driver"]), "agreed", "use {plan}"),
    (OptionOf(&["driver.apply"]), "despite_blockers", "use {ignore_blockers}"),
    (OptionOf(&["driver.apply", "driver.delete"]), "dry_run", "use {driver.preview} or {driver.preview_delete}"),
    (OptionOf(&["driver.apply"]), "force yes approve auto_approve", "use {approve_repave} to replace nodes, or {ignore_blockers} to start despite a blocker"),
    (OptionOf(&["driver.delete"]), "force", "use {driver.force_delete}, once the cluster has been deleting for 15 minutes"),
];

fn find_advice(name: &str, is_subject: impl Fn(Subject) -> bool) -> Option<Message> {
    // Node.js has camel case, and the CLI dashes.
    let letters = |name: &str| name.replace(['_', '-'], "").to_lowercase();
    let name = letters(name);
    let mut rows = GUESSES.iter().filter(|(subject, ..)| is_subject(*subject));
    let row = rows.find(|(_, names, _)| names.split(' ').any(|guess| letters(guess) == name));
    row.map(|(.., advice)| render_advice(advice))
}

fn for_member(owner: &str, name: &str) -> Option<Message> {
    find_advice(name, |subject| matches!(subject, Member(of) if of == owner))
}

/// Returns the advice for a method that a class, such as `ClusterHandle`, `Client` or `Driver`, does not have.
pub fn for_method(class: &str, name: &str) -> Option<Message> {
    let noun = method_hints::noun_of_class::<Client>(class);
    for_member(noun.unwrap_or(&class.to_lowercase()), name)
}

/// Returns the advice for an attribute that a model does not have.
pub fn for_attribute(model: &'static Record, name: &str) -> Option<Message> {
    let handle = method_hints::handles_of::<Client>(model).next();
    for_member(model.name, name).or_else(|| for_member(handle?.noun, name))
}

/// Returns the advice for an option that an operation, such as `cluster.delete` or `driver.apply`, does not have.
pub fn for_option(operation: &str, name: &str) -> Option<Message> {
    let owner = operation.split('.').next().unwrap_or_default();
    let is_listed = |calls: &[&str]| calls.contains(&operation) || calls.contains(&owner);
    find_advice(
        name,
        |subject| matches!(subject, OptionOf(calls) if is_listed(calls)),
    )
}

/// Fails with the advice if an option is a known guess.
///
/// # Errors
/// [`InvalidInput`](crate::ErrorKind::InvalidInput) for a guess.
pub fn reject_option(operation: &str, name: &str) -> Result<(), Error> {
    for_option(operation, name).map_or(Ok(()), |advice| {
        Err(input::unknown(name, &[]).with_hint(advice))
    })
}

/// The likely cause of an error of Palette whose own message does not name it: the operation, the kind and the advice.
#[rustfmt::skip]
const CAUSES: [(&str, ErrorKind, &str); 2] = [
    ("node_pool.delete", ErrorKind::NotFound, "list the cluster's pools with {cluster(…).node_pools}"),
    ("repave.get", ErrorKind::NotFound, "a cluster has a repave only after a change that replaces nodes and needs approval"),
];

/// Adds the advice for an error that a guess commonly causes.
pub(crate) fn explain(error: Error) -> Error {
    let mut causes = CAUSES.iter().filter(|_| error.status().is_some());
    match causes
        .find(|(operation, kind, _)| error.operation() == Some(operation) && error.kind() == *kind)
    {
        Some((.., advice)) => error.with_hint(render_advice(advice)),
        None => error,
    }
}

/// Turns the placeholders of an advice into suggestions. Braces that start with a quote are JSON, and stay.
pub fn render_advice(advice: &'static str) -> Message {
    let mut parts = advice.split('{');
    let start = Message::from(parts.next().unwrap_or_default());
    parts.fold(start, |message, part| match part.split_once('}') {
        Some((placeholder, rest)) if !placeholder.starts_with('"') => {
            let suggestion = match placeholder.split_once('.') {
                Some(("", method)) => Suggestion::call(method),
                Some((resource, method)) => Suggestion::call_on(resource, method),
                None => Suggestion::Option(placeholder),
            };
            message.append(suggestion).append(rest)
        }
        _ => message.append("{").append(part),
    })
}
