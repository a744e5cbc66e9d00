//! Kills `replace` at each of its writes, runs another command, and finishes what `status` then names.
//!
//! The outcome is judged by the nodes that the simulator had when the user selected them, and not by the driver's record.
//! Each write is followed by one of the commands in turn, or by every command with `PROVE=1`.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use lifecycle_driver::{Driver, RemainingWork, ReplaceOptions, WorkKind};
use proptest::strategy::Strategy;
use testbed::palette::NodeSummary;

use super::commands::Users;
use super::documents::{Subject, WORKERS};
use super::lab::Lab;
use super::steps::{self, Action, Apply, Command, Replace, Start};
use super::take_step;
use crate::checks::{Check, Scope};
use crate::edits::Field;
use crate::history::{History, Step, flow_style};
use crate::search::{HistoryOf, Scenario, run};
use crate::trace::Trace;

const TEMPORARY_POOL: &str = "palette-maas-replacing_";
const NOT_INTERRUPTED: &str = "the replacement has fewer writes";

const COMMANDS: [&str; 13] = [
    "inspect",
    "{apply: {approve: true}}",
    "{update: {field: workers/0/machines/min_cpu, to: 6}}",
    "{scale: 1}",
    "{scale: 3}",
    // In an autoscaled pool, these are the autoscaler's decisions.
    "{resize: 1}",
    "{resize: 3}",
    "service",
    "{repair: null}",
    "{power_off: 0}",
    "{replace: {node: 2}}",
    "{replace: {cancel: true}}",
    "delete",
];

/// What the users have asked for.
#[derive(Default)]
struct Truth {
    requests: Vec<ReplaceOptions>,
    /// The selected nodes, each with whether its machine is to be kept out.
    selected: Vec<(NodeSummary, bool)>,
    /// The number of nodes that their pools had at the first request.
    sizes: BTreeMap<String, usize>,
    /// The UIDs of the nodes that have been seen powered off.
    dead: BTreeSet<String>,
}

fn list_nodes(lab: &Lab) -> Vec<NodeSummary> {
    let cluster = lab.checker().cluster(Subject::Cluster);
    cluster.map(|it| it.nodes).unwrap_or_default()
}

fn list_parked_machines(lab: &Lab) -> BTreeSet<String> {
    let machines = lab.testbed.region().machines().into_iter();
    let parked = machines.filter(|it| it.pool.starts_with(TEMPORARY_POOL));
    parked.map(|it| it.system_id).collect()
}

/// Returns the UIDs of the nodes whose deletion has been requested.
fn list_deletions(lab: &Lab) -> Vec<String> {
    let requests = lab.testbed.history().requests().into_iter();
    let deletions = requests.filter(|it| it.method == "DELETE");
    Vec::from_iter(deletions.filter_map(|it| Some(it.path.split_once("/machines/")?.1.to_owned())))
}

async fn read_remaining_work(lab: &Lab) -> Vec<RemainingWork> {
    let driver = Driver::new(lab.maas.clone(), lab.palette.clone());
    let mut work = driver
        .status(Subject::Cluster.name())
        .await
        .unwrap()
        .remaining;
    work.retain(|it| it.command.is_some());
    work
}

async fn send(lab: &Lab, users: &mut Users, options: &ReplaceOptions) -> Option<bool> {
    lab.unfinished_exclusions
        .lock()
        .unwrap()
        .push(options.clone());
    let result = users.run(Command::ResumeReplacement).await;
    result.map(|it| it.is_ok())
}

impl Truth {
    /// Runs a new request. Returns `None` if it is killed.
    async fn request(&mut self, lab: &Lab, users: &mut Users, replace: Replace) -> Option<bool> {
        let nodes = list_nodes(lab);
        let region = lab.testbed.region();
        let names = Vec::from_iter(
            nodes
                .iter()
                .map(|it| region.machine(&it.system_id).unwrap().hostname),
        );
        let options = replace.to_options(&names, WORKERS);

        let outcome = send(lab, users, &options).await;
        if outcome != Some(false) {
            for (node, name) in nodes.iter().zip(&names) {
                if options.nodes.contains(name) || options.pool.as_ref() == Some(&node.pool) {
                    self.selected.retain(|(it, _)| it.uid != node.uid);
                    self.selected.push((node.clone(), replace.keep_out));
                    let size = nodes.iter().filter(|it| it.pool == node.pool).count();
                    self.sizes.entry(node.pool.clone()).or_insert(size);
                }
            }
            self.requests.push(options);
        }
        outcome
    }

    async fn check_status(&self, lab: &Lab) {
        let work = read_remaining_work(lab).await;
        let is_named = |kind, id: &str| work.iter().any(|it| it.kind == kind && it.id == id);
        for node in list_nodes(lab).iter().filter(|it| !it.is_outdated) {
            let is_selected = self.selected.iter().any(|(it, _)| it.uid == node.uid);
            let is_right = is_named(WorkKind::DeleteNode, &node.uid) == is_selected;
            let evidence = || format!("`status` is wrong about {node:?}: {work:?}");
            lab.trace
                .record(Check::NothingRemains.requires(is_right, evidence));
        }
        let mut parked = list_parked_machines(lab).into_iter();
        let omitted = parked.find(|id| !is_named(WorkKind::KeepMachineOut, id));
        let evidence = omitted.map(|id| format!("`status` omits machine {id}: {work:?}"));
        lab.trace.record(Check::NothingRemains.forbids(evidence));
    }

    fn check_deletions(&self, lab: &Lab) {
        let mut deletions = list_deletions(lab).into_iter();
        let unwanted = deletions.find(|uid| {
            !self.dead.contains(uid) && self.selected.iter().all(|(it, _)| it.uid != *uid)
        });
        let evidence = unwanted.map(|uid| format!("the working node {uid} was not selected"));
        lab.trace.record(Check::NamedChanges.forbids(evidence));

        let parked = list_parked_machines(lab).pop_first();
        let evidence =
            parked.map(|id| format!("machine {id} stays in its temporary resource pool"));
        lab.trace.record(Check::NothingLeaks.forbids(evidence));
    }

    fn check_finished(&self, lab: &Lab) {
        let nodes = list_nodes(lab);
        for (node, keeps_out) in &self.selected {
            let machine = lab.testbed.region().machine(&node.system_id).unwrap();
            let is_gone = nodes.iter().all(|it| it.uid != node.uid);
            lab.trace
                .record(Check::Converges.requires(is_gone, || format!("{node:?} stays")));

            // The cluster may have allocated the machine again while no run was active, which a warning then says.
            let is_too_late = lab
                .trace
                .has_logged(&format!("{} is not kept out", machine.hostname));
            let is_right = match keeps_out {
                true => machine.status == "Broken" || is_too_late,
                false => machine.status != "Broken",
            };
            let evidence = || format!("{} is {}", machine.hostname, machine.status);
            lab.trace
                .record(Check::Converges.requires(is_right, evidence));
        }

        let Some(cluster) = lab.checker().cluster(Subject::Cluster) else {
            return;
        };
        for (pool, first_size) in &self.sizes {
            let size = cluster.settings["pools"][pool]["size"].as_u64().unwrap() as usize;
            let joined = nodes.iter().filter(|it| it.pool == *pool && it.has_joined);
            let is_complete = joined.count() >= size.min(*first_size);
            let evidence = || format!("pool {pool} lacks a successor: {nodes:?}");
            lab.trace
                .record(Check::Converges.requires(is_complete, evidence));
        }
    }
}

struct InterruptedReplacement;

impl Scenario for InterruptedReplacement {
    type Start = Start;
    type Action = Action;

    const NAME: &str = "clusters";
    const SCOPE: Scope = Scope::Clusters;
    const COUNTS: (u64, u64) = (0, 0);

    fn starts() -> impl Strategy<Value = Start> {
        steps::starts()
    }

    fn steps() -> impl Strategy<Value = Vec<Step<Action>>> {
        steps::any_steps()
    }

    fn fields() -> Vec<Field> {
        Vec::new()
    }

    async fn run(history: &HistoryOf<Self>, trace: Arc<Trace>) {
        let lab = Lab::start(history.seed, &history.start, trace.clone()).await;
        let mut users = Users::new(lab.clone());
        users
            .run(Command::Apply(Apply::default()))
            .await
            .unwrap()
            .unwrap();

        let mut truth = Truth::default();
        for step in &history.steps {
            trace.log(format_args!("STEP {}", flow_style(step)));
            match step.action {
                Action::Command(Command::Replace(replace)) if replace.cancel => {
                    let deletions = list_deletions(&lab);
                    users.run(Command::Replace(replace)).await.unwrap().unwrap();
                    assert_eq!(list_deletions(&lab), deletions);
                    assert_eq!(read_remaining_work(&lab).await, []);
                    return truth.check_deletions(&lab);
                }
                Action::Command(Command::Replace(replace)) => {
                    let is_first = truth.requests.is_empty();
                    if let (Some(is_done), true) =
                        (truth.request(&lab, &mut users, replace).await, is_first)
                    {
                        assert!(is_done);
                        trace.log(NOT_INTERRUPTED);
                    }
                    lab.network.heal();
                }
                _ => take_step(&lab, &mut users, &step.action).await,
            }
            users.processes.wait(step.then).await;
            users.processes.result().await;

            let region = lab.testbed.region();
            let is_off = |id: &str| region.machine(id).is_some_and(|it| it.power_state == "off");
            let dead = list_nodes(&lab)
                .into_iter()
                .filter(|it| it.has_joined && is_off(&it.system_id));
            truth.dead.extend(dead.map(|it| it.uid));
            if lab.checker().cluster(Subject::Cluster).is_some() {
                truth.check_status(&lab).await;
            }
        }

        if lab.checker().cluster(Subject::Cluster).is_some()
            && !read_remaining_work(&lab).await.is_empty()
        {
            assert_eq!(send(&lab, &mut users, &truth.requests[0]).await, Some(true));
            assert_eq!(read_remaining_work(&lab).await, []);
        }
        truth.check_deletions(&lab);
        truth.check_finished(&lab);
    }
}

/// `before` has the steps before the request.
fn interrupt_at_each_write(start: &str, before: &str, request: &str) {
    let is_complete = std::env::var_os("PROVE").is_some();
    let mut commands = COMMANDS.iter().cycle().skip(start.len() + request.len());
    for write in 1.. {
        // The first write is the record. Without it, nothing has begun.
        for fault in [
            format!("crash_after_write: {write}"),
            format!("crash_before_write: {}", write + 1),
        ] {
            let turns = if is_complete { COMMANDS.len() } else { 1 };
            for command in commands.by_ref().take(turns) {
                let pause = if write % 2 == 0 { 1 } else { 3600 };
                let history = format!(
                    "start: {start}\nsteps: [{before} {{do: {{{fault}}}}}, \
                     {{do: {{replace: {request}}}, then: {{seconds: {pause}}}}}, {{do: {command}}}]"
                );
                let outcome = run::<InterruptedReplacement>(&History::parse(&history));
                let log = outcome.log.join("\n");
                assert_eq!(outcome.violations, [], "{history}\n{log}");
                if log.contains(NOT_INTERRUPTED) {
                    return assert!(write > 1, "{log}");
                }
            }
        }
    }
}

#[test]
fn pool_is_replaced_after_a_crash_at_any_write() {
    interrupt_at_each_write("{}", "", "{}");
}

#[test]
fn machines_are_kept_out_after_a_crash_at_any_write() {
    interrupt_at_each_write("{}", "", "{keep_out: true}");
}

#[test]
fn member_is_replaced_after_a_crash_at_any_write() {
    let start = "{document: [{field: control_plane/size, to: 3}]}";
    interrupt_at_each_write(start, "", "{node: 0}");
}

#[test]
fn autoscaled_pool_is_replaced_after_a_crash_at_any_write() {
    let start = "{document: [{field: workers/0/min_size, to: 1}], rules: [{field: autoscaled_size_stays, to: true}]}";
    interrupt_at_each_write(start, "", "{}");
}

#[test]
fn dead_nodes_are_kept_out_beside_a_health_check_after_a_crash_at_any_write() {
    let start =
        r#"{document: [{field: workers/0/health_check_override, to: "maxUnhealthy: 100%\n"}]}"#;
    let before =
        "{do: {power_off: 0}, then: {seconds: 120}}, {do: {power_off: 0}, then: {seconds: 120}},";
    interrupt_at_each_write(start, before, "{keep_out: true}");
}
