//! What a cluster waits for that does not come by itself: since when, why, and what would help. Pure.

use std::borrow::Cow;
use std::collections::BTreeMap;

use lifecycle_core::{Millis, duration_text};
use sdk_transport::ErrorKind;

use super::object::Object;
use super::observe::{ClusterState, Observed, in_one_line, pool_of};
use crate::Problem;

const MINUTE_MS: Millis = 60_000;
/// Steps that usually take minutes are worth a word after this time.
const USUAL_MS: Millis = 15 * MINUTE_MS;
/// Servers need long to start: until then nobody is bothered with a deployment.
const DEPLOYMENT_MS: Millis = 60 * MINUTE_MS;

const LESS: &str = "give such a machine free in MAAS or add one, or ask for less in the document; it then goes on by itself, at the latest after 17 minutes";
const SPARE: &str = "give such a machine free in MAAS or add one, and it goes on by itself after 17 minutes at the latest; `rolling_update: contract_first` needs no spare one";

/// One reason for waiting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Wait {
    /// The pool or the machine that waits, for people.
    pub(super) subject: String,
    pub(super) reason: String,
    pub(super) help: Cow<'static, str>,
    pub(super) code: ErrorKind,
    pub(super) since_ms: Option<Millis>,
    /// How old it is before it is reported.
    after_ms: Millis,
    /// Whether waiting does harm, and nobody but the user can end it.
    pub(super) is_hopeless: bool,
}

impl Wait {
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
            is_hopeless: false,
        }
    }

    fn since(mut self, since_ms: Option<Millis>) -> Self {
        self.since_ms = since_ms;
        self
    }

    fn after(mut self, after_ms: Millis) -> Self {
        self.after_ms = after_ms;
        self
    }

    pub(super) fn age_ms(&self, now_ms: Millis) -> Millis {
        self.since_ms
            .map_or(0, |since_ms| (now_ms - since_ms).max(0))
    }

    /// As a warning: how long, why, and what would help.
    pub(super) fn problem(&self, now_ms: Millis) -> Problem {
        let age_ms = self.age_ms(now_ms);
        let seconds = u32::try_from(age_ms / 1000).unwrap_or(u32::MAX);
        let message = if age_ms < MINUTE_MS {
            format!("{} waits: {}", self.subject, self.reason)
        } else {
            let duration = duration_text(seconds);
            format!("{} waits for {duration}: {}", self.subject, self.reason)
        };
        let code = lifecycle_core::Code::NoSpare;
        let problem = Problem::new(code, "", message).hint(&*self.help);
        Problem {
            code: self.code.code().to_owned(),
            ..problem.arg("seconds", seconds).into_warning()
        }
    }
}

/// What MAAS was asked for when it had no machine, in words.
fn no_machine(message: &str) -> String {
    let resolved = message.split("resolved to \"").nth(1);
    let resolved = resolved.and_then(|rest| rest.split('"').next());
    let conditions = resolved.unwrap_or_default().split(' ');
    let (mut with, mut within) = (Vec::new(), Vec::new());
    for (name, value) in conditions.filter_map(|condition| condition.split_once('=')) {
        let value = value.strip_suffix(".0").unwrap_or(value);
        match name {
            "cpu_count" => with.push(format!("{value} CPUs")),
            "mem" => with.push(format!("{value} MiB")),
            "tags" => with.push(format!("the tag {value}")),
            "pool" => within.push(format!("resource pool {value}")),
            "zone" => within.push(format!("zone {value}")),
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
    format!("no machine{with} is free{within}")
}

/// MAAS's own words in what the provider says, without the steps that led there.
fn words_of_maas(message: &str) -> String {
    let words = message.split_once("message: ").map_or(message, |it| it.1);
    let words = match serde_json::from_str::<BTreeMap<String, Vec<String>>>(words) {
        Ok(by_field) => by_field
            .into_values()
            .flatten()
            .collect::<Vec<_>>()
            .join("; "),
        Err(_) => in_one_line(words),
    };
    words.trim_end_matches('.').to_owned()
}

/// A machine that should run and does not, by its state in MAAS: the provider says `MachinePoweredOff` of one that is being deployed, and nothing of one
/// that has run before.
fn of_power(machine: &Object, of_maas: &Object, subject: &str) -> Option<Wait> {
    let is_on = of_maas.0.pointer("/status/machinePowered") == Some(&true.into());
    if is_on || of_maas.text("/status/machineState") != "Deployed" {
        return None;
    }
    let help = "the provider tries to switch it on every minute; one whose power MAAS cannot tell (type `manual`) never gets ready";
    let wait = Wait::new(subject, "its machine is off", help).after(2 * MINUTE_MS);
    Some(wait.since(machine.condition("Ready")?.since_ms))
}

/// Whether the provider asks for one zone only because it had a machine there that failed.
fn is_bound_to_zone(machine: &Object, of_maas: &Object) -> bool {
    let has_zone = |object: &Object| !object.text("/spec/failureDomain").is_empty();
    let had_machine = !of_maas.text("/status/hostname").is_empty();
    had_machine && has_zone(of_maas) && !has_zone(machine)
}

/// Why there is no machine, or none that works, as the provider says.
fn of_infrastructure(machine: &Object, of_maas: &Object, subject: &str) -> Option<Wait> {
    let condition = of_maas.condition("MachineDeployed")?;
    if condition.status == "True" {
        return None;
    }
    let (reason, message) = (condition.reason, condition.message);
    let said = || format!("MAAS says: {}", words_of_maas(message));
    let wait = if message.contains("No available machine matches") {
        let help = if is_bound_to_zone(machine, of_maas) {
            let name = machine.name();
            format!("the provider stays in the zone of a machine that failed: `kubectl delete machine {name}` has it look in every zone").into()
        } else {
            Cow::from(LESS)
        };
        Wait {
            code: ErrorKind::NoMatchingMachine,
            ..Wait::new(subject, no_machine(message), help)
        }
    } else if message.contains("distro_series") {
        Wait {
            is_hopeless: true,
            ..Wait::new(
                subject,
                said(),
                "correct `image`, or import it into MAAS: until then a machine is taken and given back again and again",
            )
        }
    } else if message.contains("'Failed deployment' state") {
        let help = "its events in MAAS say why; repair it or take it out of the resource pool: the provider may choose it again";
        let reason = "MAAS could not deploy its machine; the provider takes another one";
        Wait::new(subject, reason, help)
    } else if !message.is_empty() {
        let help = "repair the machine that failed, or take it out of the resource pool: the provider may choose it again";
        Wait::new(subject, said(), help)
    } else {
        let help = "MAAS shows the machine's events and its console; `palette-maas maas machine diagnose ID` reads them";
        let reason = format!("the provider has got as far as {reason}");
        Wait::new(subject, reason, help).after(DEPLOYMENT_MS)
    };
    Some(wait.since(condition.since_ms))
}

/// Why nobody reaches the cluster's API server by its name.
fn of_endpoint(cluster: &Object) -> Option<Wait> {
    let condition = cluster.condition("InfrastructureReady")?;
    if condition.status == "True" || cluster.leaving_since_ms().is_some() {
        return None;
    }
    // The API server's silence is among the provider's reasons, also before there is a machine for it.
    let (silence, reasons): (Vec<&str>, Vec<&str>) = condition
        .message
        .lines()
        .partition(|line| line.contains("APIServerAvailable"));
    let reasons = in_one_line(&reasons.join("\n"));
    let wait = if !reasons.is_empty() {
        let help = "the provider needs the API key of an administrator of MAAS, and the domain has to exist";
        Wait::new(cluster.name(), reasons, help)
    } else if !silence.is_empty() && cluster.is("ControlPlaneInitialized") {
        let help = "the machines of the control plane have to run, and the management cluster has to resolve MAAS's names";
        Wait::new(cluster.name(), "its API server does not answer", help)
    } else {
        return None;
    };
    Some(wait.since(condition.since_ms).after(MINUTE_MS))
}

/// Why a machine that runs is no node, or one that is not ready.
fn of_node(machine: &Object, subject: &str) -> Option<Wait> {
    let condition = machine.condition("NodeHealthy")?;
    if condition.status == "True" {
        return None;
    }
    let message = in_one_line(condition.message);
    let lower = message.to_lowercase();
    let wait = if lower.contains("networkpluginnotready") || lower.contains("cni plugin") {
        let help = "install a network plugin: name its manifest in `addons`, or apply it with the cluster's kubeconfig";
        Wait::new(subject, "its node has no network plugin", help)
    } else {
        let help = "the image must contain containerd, kubelet and kubeadm of this version; /var/log/cloud-init-output.log on the machine says how joining went";
        Wait::new(subject, message, help).after(USUAL_MS)
    };
    Some(wait.since(condition.since_ms))
}

fn of_leaving(machine: &Object, subject: &str) -> Option<Wait> {
    let since_ms = machine.leaving_since_ms()?;
    let condition = machine.condition("Deleting")?;
    let help = match condition.reason {
        "DrainingNode" => {
            "move these pods or loosen their disruption budget; `on_drain_deadline: force` limits the time"
        }
        reason if reason.contains("Hook") => {
            "whoever has set the hook has to take it away: it is an annotation of the Machine"
        }
        _ => "the controllers of Cluster API and MAAS have to answer; their logs say more",
    };
    let wait = Wait::new(subject, in_one_line(condition.message), help);
    let has_said = !condition.message.is_empty();
    has_said.then(|| wait.since(Some(since_ms)).after(5 * MINUTE_MS))
}

/// Everything that does not move, each reason once for each pool, the oldest first.
pub(super) fn find_stalls(seen: &Observed) -> Vec<Wait> {
    let mut waits: Vec<Wait> = Vec::new();
    let Some(cluster) = &seen.cluster else {
        return waits;
    };
    if cluster.0.pointer("/spec/paused") == Some(&true.into()) {
        let help = "`kubectl patch cluster NAME --type=merge -p '{\"spec\":{\"paused\":false}}'` has the controllers go on";
        waits.push(Wait::new(cluster.name(), "the cluster is paused", help));
    }
    waits.extend(of_endpoint(cluster));
    for machine in &seen.machines {
        let subject = format!("pool {}", pool_of(machine));
        let wait = if machine.leaving_since_ms().is_some() {
            of_leaving(machine, &subject)
        } else if machine.is("Ready") {
            None
        } else {
            let of_maas = seen.maas_machine(machine);
            let wait = of_maas.and_then(|it| {
                let of_power = of_power(machine, it, &subject);
                of_power.or_else(|| of_infrastructure(machine, it, &subject))
            });
            wait.or_else(|| of_node(machine, &subject))
        };
        let Some(wait) = wait else { continue };
        let is_same = |it: &&mut Wait| it.subject == wait.subject && it.reason == wait.reason;
        match waits.iter_mut().find(is_same) {
            Some(known) => known.since_ms = known.since_ms.min(wait.since_ms),
            None => waits.push(wait),
        }
    }
    if seen.state() == ClusterState::Updating {
        // Then a machine more is needed only for a while.
        let short = waits.iter_mut().filter(|wait| wait.help == LESS);
        short.for_each(|wait| wait.help = SPARE.into());
    }
    waits.retain(|wait| wait.age_ms(seen.at_ms) >= wait.after_ms);
    waits.sort_by_key(|wait| wait.since_ms);
    waits
}

#[cfg(test)]
mod tests {
    use super::super::observe::snapshots::snapshot;
    use super::*;

    fn told(seen: &Observed) -> Vec<String> {
        let waits = find_stalls(seen).into_iter();
        waits.map(|wait| wait.problem(seen.at_ms).message).collect()
    }

    #[test]
    fn the_cause_that_maas_gives_is_told_in_words() {
        assert_eq!(
            told(&snapshot!("no-machine-fits")),
            [
                "pool large waits: no machine with 1000 CPUs and 4096 MiB is free in resource pool default"
            ]
        );
        let mut later = snapshot!("no-machine-fits");
        later.at_ms += 25 * MINUTE_MS;
        assert!(told(&later)[0].starts_with("pool large waits for 25 min: no machine with"));
        let seen = snapshot!("image-missing");
        assert!(told(&seen)[0].contains("'nope' is not a valid distro_series"));
        assert!(find_stalls(&seen)[0].is_hopeless);
    }

    #[test]
    fn a_machine_that_failed_binds_the_provider_to_its_zone() {
        let mut seen = snapshot!("provider-bound-to-a-zone");
        let waits = find_stalls(&seen);
        assert!(
            waits[0]
                .reason
                .ends_with("resource pool pool-a, zone zone-a")
        );
        let help = "`kubectl delete machine edge-workers-5467t-dkgq9` has it look in every zone";
        assert!(waits[0].help.ends_with(help), "{waits:?}");
        // A pool that is to be in this zone does not get around it.
        seen.machines[0].0["spec"]["failureDomain"] = "zone-a".into();
        assert_eq!(find_stalls(&seen)[0].help, LESS);
    }

    #[test]
    fn what_the_real_provider_says_of_an_ordinary_deployment_is_no_reason_for_waiting() {
        let mut seen = snapshot!("provider-deploying");
        seen.at_ms += 20 * MINUTE_MS;
        assert_eq!(told(&seen), [""; 0]);
        // It looked while the machine started, and looks again only after five minutes.
        for condition in conditions(&mut seen) {
            condition["reason"] = "MachinePoweredOff".into();
        }
        assert_eq!(told(&seen), [""; 0]);
    }

    #[test]
    fn a_machine_that_maas_could_not_deploy_is_named_as_such() {
        let mut seen = snapshot!("provider-deploying");
        for condition in conditions(&mut seen) {
            condition["reason"] = "MachineDeployFailed".into();
            condition["message"] = "failed to deploy MaasMachine instance: Unable to deploy machine: status: 409, message: Can't deploy a machine that is in the 'Failed deployment' state".into();
        }
        let told = told(&seen);
        assert!(
            told[0].ends_with("MAAS could not deploy its machine; the provider takes another one"),
            "{told:?}"
        );
    }

    fn conditions(seen: &mut Observed) -> impl Iterator<Item = &mut serde_json::Value> {
        let machines = seen.maas_machines.iter_mut();
        let all = machines.filter_map(|it| it.0.pointer_mut("/status/conditions")?.as_array_mut());
        all.flatten().filter(|it| it["type"] == "MachineDeployed")
    }

    #[test]
    fn what_keeps_the_real_provider_is_told_in_maas_words() {
        let seen = snapshot!("provider-power-unknown");
        assert_eq!(
            told(&seen),
            ["pool workers waits for 14 min: its machine is off"]
        );
        let mut seen = snapshot!("provider-no-administrator");
        seen.at_ms += MINUTE_MS;
        let told = told(&seen);
        assert!(
            told[0].contains("This method is reserved for admin users"),
            "{told:?}"
        );
        assert!(!told[0].contains("APIServerAvailable"), "{told:?}");
    }

    #[test]
    fn an_api_server_that_fell_silent_is_mentioned() {
        let mut seen = snapshot!("provider-deploying");
        seen.at_ms += 5 * MINUTE_MS;
        let cluster = seen.cluster.as_mut().unwrap();
        for condition in cluster.0["status"]["conditions"].as_array_mut().unwrap() {
            if condition["type"] == "ControlPlaneInitialized" {
                condition["status"] = "True".into();
            }
        }
        assert!(told(&seen)[0].ends_with("its API server does not answer"));
    }

    #[test]
    fn what_moves_is_not_mentioned_until_it_takes_too_long() {
        for seen in [
            snapshot!("creating"),
            snapshot!("created"),
            snapshot!("rolling"),
            snapshot!("upgrading"),
            snapshot!("deleting"),
        ] {
            assert_eq!(told(&seen), [""; 0]);
        }
        let mut late = snapshot!("creating");
        late.at_ms += 2 * DEPLOYMENT_MS;
        let told = told(&late);
        assert!(
            told[0].starts_with("pool control-plane waits for 2 h 0 min: the provider has got as far as MachineDeploying"),
            "{told:?}"
        );
    }
}
