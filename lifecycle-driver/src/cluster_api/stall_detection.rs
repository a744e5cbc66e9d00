//! Diagnoses why a rollout is stalled: the cause, its age and a remedy. No I/O.

use std::borrow::Cow;
use std::collections::BTreeMap;

use lifecycle_core::{Millis, arg, duration_text};
use sdk_transport::{Error, ErrorKind, Suggestion};

use super::object::Object;
use super::object::is_node_pool_object;
use super::observe::{Snapshot, flatten_message, pool_name};
use crate::Problem;

const MINUTE_MS: Millis = 60_000;
/// A step that usually takes minutes is reported after this time.
const SLOW_STEP_MS: Millis = 15 * MINUTE_MS;
/// Machines boot slowly, so a deployment is reported only after this time.
const SLOW_DEPLOYMENT_MS: Millis = 60 * MINUTE_MS;

const NO_MACHINE_HINT: &str = "add or release a matching machine, or lower the pool's requirements; the provider retries within 17 minutes";
const FAILED_MACHINE_HINT: &str = "repair the failed machine or move it to another resource pool; the provider may allocate it again";
const NO_SPARE_HINT: &str = "add or release a matching machine (the provider retries within 17 minutes), or set `rolling_update: contract_first`, which needs no spare";

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Stall {
    /// The display name of the affected pool or cluster.
    pub(super) subject: String,
    pub(super) reason: String,
    pub(super) help: Cow<'static, str>,
    pub(super) code: ErrorKind,
    pub(super) since_ms: Option<Millis>,
    /// Minimum age at which the stall is reported.
    after_ms: Millis,
    /// Whether waiting does harm and only the user can resolve the stall.
    pub(super) is_fatal: bool,
}

impl Stall {
    fn new(
        subject: impl Into<String>,
        reason: impl Into<String>,
        help: impl Into<Cow<'static, str>>,
    ) -> Self {
        Self {
            subject: subject.into(),
            reason: reason.into(),
            help: help.into(),
            code: ErrorKind::FailedState,
            since_ms: None,
            after_ms: 0,
            is_fatal: false,
        }
    }

    pub(super) fn caused_by(cluster: &str, cause: &Problem) -> Self {
        let subject = format!("cluster \"{cluster}\"");
        Self::new(subject, &cause.message, cause.hint.clone())
    }

    fn starting_at(mut self, since_ms: Option<Millis>) -> Self {
        self.since_ms = since_ms;
        self
    }

    fn warn_after(mut self, after_ms: Millis) -> Self {
        self.after_ms = after_ms;
        self
    }

    pub(super) fn age_ms(&self, now_ms: Millis) -> Millis {
        self.since_ms
            .map_or(0, |since_ms| (now_ms - since_ms).max(0))
    }

    /// Adds the cause and the remedy to an error.
    pub(super) fn explain(&self, error: Error) -> Error {
        let cause = format!("{} is stalled: {}", self.subject, self.reason);
        error.with_evidence("cause", cause).with_hint(&*self.help)
    }

    pub(super) fn to_warning(&self, now_ms: Millis) -> Problem {
        let age_ms = self.age_ms(now_ms);
        let seconds = u32::try_from(age_ms / 1000).unwrap_or(u32::MAX);
        let message = if age_ms < MINUTE_MS {
            format!("{} is stalled: {}", self.subject, self.reason)
        } else {
            let duration = duration_text(seconds);
            format!(
                "{} has been stalled for {duration}: {}",
                self.subject, self.reason
            )
        };
        let code = lifecycle_core::Code::NoSpare;
        let problem = Problem::new(code, "", message).hint(&*self.help);
        Problem {
            code: self.code.code().to_owned(),
            ..problem.with_arg(arg::SECONDS, seconds).into_warning()
        }
    }
}

fn describe_unmet_constraints(message: &str) -> String {
    let resolved = message.split("resolved to \"").nth(1);
    let resolved = resolved.and_then(|rest| rest.split('"').next());
    let constraints = resolved.unwrap_or_default().split(' ');

    let mut with = Vec::new();
    let mut within = Vec::new();
    for (name, value) in constraints.filter_map(|constraint| constraint.split_once('=')) {
        let value = value.strip_suffix(".0").unwrap_or(value);
        match name {
            "cpu_count" if value == "1" => with.push("1 CPU".to_owned()),
            "cpu_count" => with.push(format!("{value} CPUs")),
            "mem" => with.push(format!("{value} MiB memory")),
            "tags" => with.push(format!("tag \"{value}\"")),
            "pool" => within.push(format!("resource pool \"{value}\"")),
            "zone" => within.push(format!("zone \"{value}\"")),
            _ => {}
        }
    }

    let with = match with.as_slice() {
        [] => String::new(),
        [one] => format!(" with {one}"),
        [first @ .., last] => format!(" with {} and {last}", first.join(", ")),
    };
    let within = match within.as_slice() {
        [] => String::new(),
        places => format!(" in {}", places.join(", ")),
    };
    format!("no machine{with} is available{within}")
}

fn extract_maas_error_text(message: &str) -> String {
    let text = message
        .split_once("message: ")
        .map_or(message, |parts| parts.1);
    let text = match serde_json::from_str::<BTreeMap<String, Vec<String>>>(text) {
        Ok(by_field) => by_field
            .into_values()
            .flatten()
            .collect::<Vec<_>>()
            .join("; "),
        Err(_) => flatten_message(text),
    };
    text.trim_end_matches('.').to_owned()
}

/// Detects a deployed machine that is off. The provider's `MachinePoweredOff` reason is unreliable: it appears during
/// deployment, and not for a machine that has run before.
fn detect_powered_off(machine: &Object, maas_machine: &Object, subject: &str) -> Option<Stall> {
    let is_on = maas_machine.0.pointer("/status/machinePowered") == Some(&true.into());
    if is_on || maas_machine.str_at("/status/machineState") != "Deployed" {
        return None;
    }
    let help = "check the machine's power configuration in MAAS; with power type `manual`, the node never becomes ready";
    let stall =
        Stall::new(subject, "a deployed machine is powered off", help).warn_after(2 * MINUTE_MS);
    Some(stall.starting_at(machine.condition("Ready")?.since_ms))
}

fn is_retry_restricted_to_failed_zone(machine: &Object, maas_machine: &Object) -> bool {
    let has_zone = |object: &Object| !object.str_at("/spec/failureDomain").is_empty();
    let had_machine = !maas_machine.str_at("/status/hostname").is_empty();
    had_machine && has_zone(maas_machine) && !has_zone(machine)
}

fn detect_deploy_stall(machine: &Object, maas_machine: &Object, subject: &str) -> Option<Stall> {
    let condition = maas_machine.condition("MachineDeployed")?;
    if condition.status == "True" {
        return None;
    }

    let reason = condition.reason;
    let message = condition.message;
    let maas_reason = || {
        format!(
            "MAAS returned an error: {}",
            extract_maas_error_text(message)
        )
    };

    let stall = if message.contains("No available machine matches") {
        let help = if is_retry_restricted_to_failed_zone(machine, maas_machine) {
            let delete = Suggestion::kubectl(["delete", "machine", machine.name()]);
            format!("run `{delete}` to try all zones; the provider retries only in the failed machine's zone").into()
        } else {
            Cow::from(NO_MACHINE_HINT)
        };
        Stall {
            code: ErrorKind::NoMatchingMachine,
            ..Stall::new(subject, describe_unmet_constraints(message), help)
        }
    } else if message.contains("distro_series") {
        Stall {
            is_fatal: true,
            ..Stall::new(
                subject,
                maas_reason(),
                "correct `image` or import the image into MAAS; until then, the provider keeps allocating and releasing machines",
            )
        }
    } else if message.contains("'Failed deployment' state") {
        let reason = "MAAS failed to deploy a machine, and the provider is retrying";
        Stall::new(subject, reason, FAILED_MACHINE_HINT)
    } else if !message.is_empty() {
        Stall::new(subject, maas_reason(), FAILED_MACHINE_HINT)
    } else {
        let hostname = match maas_machine.str_at("/status/hostname") {
            "" => "HOSTNAME",
            hostname => hostname,
        };
        let diagnose = Suggestion::call_on("machine(…)", "diagnose").for_object(hostname);
        let help = format!("check the machine's console, or read its MAAS events with {diagnose}");
        let reason = format!("a deployment has not finished (provider status {reason})");
        Stall::new(subject, reason, help).warn_after(SLOW_DEPLOYMENT_MS)
    };

    Some(stall.starting_at(condition.since_ms))
}

fn detect_unreachable_api_server(cluster: &Object, subject: &str) -> Option<Stall> {
    let condition = cluster.condition("InfrastructureReady")?;
    if condition.status == "True" || cluster.is_deleting() {
        return None;
    }
    // The provider lists `APIServerAvailable` even before a control plane machine exists.
    let lines = condition.message.lines();
    let (unreachable, reasons): (Vec<_>, Vec<_>) =
        lines.partition(|line| line.contains("APIServerAvailable"));
    let reasons = flatten_message(&reasons.join("\n"));
    let stall = if !reasons.is_empty() {
        let help =
            "check that the provider has a MAAS admin's API key, and that `domain` exists in MAAS";
        Stall::new(subject, reasons, help)
    } else if !unreachable.is_empty() && cluster.is_condition_true("ControlPlaneInitialized") {
        let help = "check that the control plane machines are running, and that the management cluster can resolve MAAS DNS names";
        Stall::new(subject, describe_unreachable_endpoint(cluster), help)
    } else {
        return None;
    };
    Some(stall.starting_at(condition.since_ms).warn_after(MINUTE_MS))
}

fn describe_unreachable_endpoint(cluster: &Object) -> String {
    let port = cluster
        .number_at("/spec/controlPlaneEndpoint/port")
        .unwrap_or(6443);
    match cluster.str_at("/spec/controlPlaneEndpoint/host") {
        "" => "its API server is unreachable".to_owned(),
        host => format!("its API server is unreachable at {host}:{port}"),
    }
}

/// Until the API server has responded, Cluster API cannot tell a failed node from one that it cannot reach.
fn detect_silent_first_node(cluster: &Object, machine: &Object) -> Option<Stall> {
    let deployed = machine
        .condition("InfrastructureReady")
        .filter(|condition| condition.status == "True")?;
    let help = "check that the management cluster and the machine can resolve that name through MAAS DNS, and can reach its port; \
                if they can, read /var/log/cloud-init-output.log on the machine";

    let stall = Stall::new(
        format!("cluster \"{}\"", cluster.name()),
        describe_unreachable_endpoint(cluster),
        help,
    );
    Some(
        stall
            .starting_at(deployed.since_ms)
            .warn_after(SLOW_STEP_MS),
    )
}

fn detect_unready_node(machine: &Object, subject: &str) -> Option<Stall> {
    let condition = machine.condition("NodeHealthy")?;
    if condition.status == "True" {
        return None;
    }
    let message = flatten_message(condition.message);
    let lower = message.to_lowercase();
    let stall = if lower.contains("networkpluginnotready") || lower.contains("cni plugin") {
        let help = "install a CNI plugin: list its manifest in `addons`, or apply it with the cluster's kubeconfig";
        Stall::new(subject, "a node has no CNI plugin", help)
    } else {
        let help = "check /var/log/cloud-init-output.log on the machine; the image needs containerd, and kubelet and kubeadm for this Kubernetes version";
        Stall::new(subject, message, help).warn_after(SLOW_STEP_MS)
    };
    Some(stall.starting_at(condition.since_ms))
}

fn detect_stalled_deletion(machine: &Object, subject: &str) -> Option<Stall> {
    let since_ms = machine.deleted_at_ms()?;
    let condition = machine.condition("Deleting")?;
    let help = match condition.reason {
        "DrainingNode" => {
            "move these pods or relax their PodDisruptionBudget, or set `on_drain_deadline: force` to limit the wait"
        }
        reason if reason.contains("Hook") => {
            "check the controller that added the deletion hook; it must remove its annotation from the Machine"
        }
        _ => "check the logs of the Cluster API and MAAS provider controllers",
    };
    let stall = Stall::new(subject, flatten_message(condition.message), help);
    let has_message = !condition.message.is_empty();
    has_message.then(|| stall.starting_at(Some(since_ms)).warn_after(5 * MINUTE_MS))
}

/// Returns the pauses of the cluster and its pools, during which Cluster API changes no node.
pub(super) fn find_pauses(observed: &Snapshot) -> Vec<Stall> {
    const ANNOTATION: &str = "cluster.x-k8s.io/paused";

    let objects = observed.cluster.iter().chain(observed.node_pool_objects());
    let pauses = objects.filter_map(|object| {
        let kind = object.kind().to_lowercase();
        let name = object.name();
        let resume = if object.0.pointer("/spec/paused") == Some(&true.into()) {
            Suggestion::kubectl([
                "patch",
                &kind,
                name,
                "--type=merge",
                "-p",
                r#"{"spec":{"paused":false}}"#,
            ])
        } else {
            object.annotation(ANNOTATION)?;
            Suggestion::kubectl(["annotate", &kind, name, &format!("{ANNOTATION}-")])
        };
        let subject = if is_node_pool_object(object) {
            format!("pool \"{}\"", pool_name(object))
        } else {
            format!("cluster \"{name}\"")
        };
        Some(Stall::new(
            &subject,
            "it is paused",
            format!("resume it with `{resume}`"),
        ))
    });
    pauses.collect()
}

/// Returns each cause once for each pool, oldest first.
pub(super) fn find_rollout_stalls(observed: &Snapshot) -> Vec<Stall> {
    let mut stalls: Vec<Stall> = Vec::new();
    let Some(cluster) = &observed.cluster else {
        return stalls;
    };

    let name = cluster.name();
    let subject = format!("cluster \"{name}\"");
    stalls.extend(find_pauses(observed));
    stalls.extend(detect_unreachable_api_server(cluster, &subject));

    for machine in &observed.machines {
        let subject = format!("pool \"{}\"", pool_name(machine));
        let stall = if machine.is_deleting() {
            detect_stalled_deletion(machine, &subject)
        } else if machine.is_condition_true("Ready") {
            None
        } else {
            let maas_machine = observed.maas_machine(machine);
            let stall = maas_machine.and_then(|object| {
                let power_stall = detect_powered_off(machine, object, &subject);
                power_stall.or_else(|| detect_deploy_stall(machine, object, &subject))
            });
            stall.or_else(|| {
                if observed.is_initialized() {
                    detect_unready_node(machine, &subject)
                } else {
                    detect_silent_first_node(cluster, machine)
                }
            })
        };

        let Some(stall) = stall else { continue };
        let is_same = |earlier: &&mut Stall| {
            earlier.subject == stall.subject && earlier.reason == stall.reason
        };
        match stalls.iter_mut().find(is_same) {
            Some(known) => known.since_ms = known.since_ms.min(stall.since_ms),
            None => stalls.push(stall),
        }
    }

    if observed.is_replacing_machines() && !cluster.is_deleting() {
        // A rolling update needs the extra machine only temporarily.
        let short = stalls
            .iter_mut()
            .filter(|stall| stall.help == NO_MACHINE_HINT);
        short.for_each(|stall| stall.help = NO_SPARE_HINT.into());
    }

    stalls.retain(|stall| stall.age_ms(observed.at_ms) >= stall.after_ms);
    stalls.sort_by_key(|stall| stall.since_ms);
    stalls
}

#[cfg(test)]
mod tests {
    use super::super::observe::snapshots::snapshot;
    use super::*;

    fn stall_warnings(observed: &Snapshot) -> Vec<String> {
        let stalls = find_rollout_stalls(observed).into_iter();
        stalls
            .map(|stall| stall.to_warning(observed.at_ms).message)
            .collect()
    }

    #[test]
    fn maas_errors_are_summarized_in_stall_warnings() {
        let expected = r#"pool "large" is stalled: no machine with 1000 CPUs and 4096 MiB memory is available in resource pool "default""#;
        assert_eq!(stall_warnings(&snapshot!("no-machine-fits")), [expected]);
        let mut later = snapshot!("no-machine-fits");
        later.at_ms += 25 * MINUTE_MS;
        assert!(stall_warnings(&later)[0].contains("has been stalled for 25m: no machine with"));
        let observed = snapshot!("image-missing");
        assert!(stall_warnings(&observed)[0].contains("'nope' is not a valid distro_series"));
        assert!(find_rollout_stalls(&observed)[0].is_fatal);
    }

    #[test]
    fn hint_explains_that_a_failed_deployment_is_retried_only_in_the_same_zone() {
        let mut observed = snapshot!("provider-bound-to-a-zone");
        let stalls = find_rollout_stalls(&observed);
        let reason = &stalls[0].reason;
        assert!(reason.ends_with(r#"resource pool "pool-a", zone "zone-a""#));
        let help = "run `kubectl delete machine edge-workers-5467t-dkgq9` to try all zones";
        assert!(stalls[0].help.starts_with(help), "{stalls:?}");
        // The hint does not apply if the pool itself requires this zone.
        observed.machines[0].0["spec"]["failureDomain"] = "zone-a".into();
        assert_eq!(find_rollout_stalls(&observed)[0].help, NO_MACHINE_HINT);
    }

    #[test]
    fn normal_deployment_is_not_a_stall() {
        let mut observed = snapshot!("provider-deploying");
        observed.at_ms += 20 * MINUTE_MS;
        assert_eq!(stall_warnings(&observed), [""; 0]);
        // The provider polled during boot, and polls again only after five minutes.
        for condition in machine_deployed_conditions(&mut observed) {
            condition["reason"] = "MachinePoweredOff".into();
        }
        assert_eq!(stall_warnings(&observed), [""; 0]);
    }

    #[test]
    fn failed_deployment_is_reported() {
        let mut observed = snapshot!("provider-deploying");
        for condition in machine_deployed_conditions(&mut observed) {
            condition["reason"] = "MachineDeployFailed".into();
            condition["message"] = "failed to deploy MaasMachine instance: Unable to deploy machine: status: 409, message: Can't deploy a machine that is in the 'Failed deployment' state".into();
        }
        let warnings = stall_warnings(&observed);
        let expected = "MAAS failed to deploy a machine, and the provider is retrying";
        assert!(warnings[0].ends_with(expected), "{warnings:?}");
    }

    fn machine_deployed_conditions(
        observed: &mut Snapshot,
    ) -> impl Iterator<Item = &mut serde_json::Value> {
        let machines = observed.maas_machines.iter_mut();
        let all = machines.filter_map(|it| it.0.pointer_mut("/status/conditions")?.as_array_mut());
        all.flatten().filter(|it| it["type"] == "MachineDeployed")
    }

    #[test]
    fn stalls_caused_by_power_or_permission_problems_are_reported() {
        let observed = snapshot!("provider-power-unknown");
        let expected =
            r#"pool "workers" has been stalled for 14m: a deployed machine is powered off"#;
        assert_eq!(stall_warnings(&observed), [expected]);
        let mut observed = snapshot!("provider-no-administrator");
        observed.at_ms += MINUTE_MS;
        let warnings = stall_warnings(&observed);
        let expected = "This method is reserved for admin users";
        assert!(warnings[0].contains(expected), "{warnings:?}");
        assert!(!warnings[0].contains("APIServerAvailable"), "{warnings:?}");
    }

    #[test]
    fn unreachable_api_server_is_reported() {
        let mut observed = snapshot!("provider-deploying");
        observed.at_ms += 5 * MINUTE_MS;
        let cluster = observed.cluster.as_mut().unwrap();
        for condition in cluster.0["status"]["conditions"].as_array_mut().unwrap() {
            if condition["type"] == "ControlPlaneInitialized" {
                condition["status"] = "True".into();
            }
        }
        assert!(
            stall_warnings(&observed)[0]
                .contains("its API server is unreachable at fail-bb65e8.lab.test:6443")
        );
    }

    #[test]
    fn slow_step_is_reported_only_after_threshold() {
        for observed in [
            snapshot!("creating"),
            snapshot!("created"),
            snapshot!("rolling"),
            snapshot!("upgrading"),
            snapshot!("deleting"),
        ] {
            assert_eq!(stall_warnings(&observed), [""; 0]);
        }
        let mut late = snapshot!("creating");
        late.at_ms += 2 * SLOW_DEPLOYMENT_MS;
        let warnings = stall_warnings(&late);
        let expected = r#"pool "control-plane" has been stalled for 2h: a deployment has not finished (provider status MachineDeploying)"#;
        assert!(warnings[0].starts_with(expected), "{warnings:?}");
    }
}
