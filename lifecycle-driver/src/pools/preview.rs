//! Previews and checks of a machine pools document.

use std::fmt;

use call_definitions::data;
use futures_util::future::BoxFuture;
use lifecycle_core::{
    Decision, Plan, PreviewOptions, Verdict, decide, duration_text, moment_text, preview,
};
use maas_client::Machine;
use sdk_transport::{Error, ErrorKind, Suggestion, write_escaped, write_line};

use super::context::Context;
use super::desired_state::PoolsFile;
use super::error_codes::LEFT_ALONE;
use super::execute::hardware_tests::test_duration_warning;
use super::guarded_requests::{
    add_allocations_to_saved_plan, add_members_to_saved_plan, ids_to_release, is_in_service,
};
use super::nodes::check_cluster_access;
use super::nodes::drain::{drain_permission_warnings, unmanaged_pods_warning};
use super::observe::{add_just_allocated_members, read_snapshot};
use super::planning_input::build_planning_input;
use super::preflight::{
    missing_images, resolve_images_and_sizes, undeclared_pools_error,
    unsupported_maas_feature_error,
};
use super::reconcile_state::ReconcileState;
use super::release_limit::plan_without_repairs;
use super::same_machine::{check_preserved_disks, pin_tagged_machines, reallocation_race_risk};
use super::snapshot::Snapshot;
use super::store::annotations::{BY, CREATED, parse_timestamp};
use super::store::lease::ControllerId;
use super::store::ownership::RELEASE_STATUSES;
use super::user_data::check_user_data;
use crate::plan::render::{
    Notice, Turnover, describe_actions, format_count, format_duration_estimate, format_n_of_total,
    format_names, write_notices,
};
use crate::preflight::failed_login_checks;
use crate::problem::problems_from_error;
use crate::status::count;
use crate::{Agreement, Check, CheckName, Preflight, Problem, Purpose};

const MAX_LISTED_STEPS: usize = 16;

/// The plan for applying a machine pools document.
#[data]
pub struct PoolsPreview {
    /// The name of the document.
    pub name: String,
    /// Whether the plan can be applied. If not, `blockers` has the reasons.
    pub feasible: bool,
    /// The hostnames of the machines that will be replaced or released.
    pub releases: Vec<String>,
    /// Describes who allocated the existing machines, from which host and when. Absent if there are none.
    pub got_by: Option<String>,
    /// The problems that prevent the plan from being applied.
    pub blockers: Vec<Problem>,
    /// Warnings, for example about machines that are skipped because they are locked or in maintenance.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub warnings: Vec<Problem>,
    /// The steps as text, each with its estimated start in seconds after the beginning.
    pub steps: Vec<(u32, String)>,
    /// The engine's detailed plan, with its risks.
    pub plan: Plan,
    /// The number of machines that are in use now.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub in_use: u32,
    /// The saved plan, which limits what a later `apply` may allocate and release. Absent if it is not feasible.
    pub agreement: Option<Agreement>,
}

impl PoolsPreview {
    pub(super) fn summary_line(&self) -> String {
        let name = &self.name;
        match (self.feasible, self.steps.is_empty()) {
            (false, _) => format!("{name} cannot be made like this"),
            (true, true) => format!("{name} is as described"),
            (true, false) => self.describe_machine_changes(&Turnover::from_plan(&self.plan)),
        }
    }

    fn describe_machine_changes(&self, turnover: &Turnover) -> String {
        let name = &self.name;
        let replaced = turnover.replaced().min(self.releases.len());
        let released = self.releases.len() - replaced;
        let share = |count| format_n_of_total(count, self.in_use, "machine");
        let mut parts = Vec::new();
        if replaced > 0 {
            let (machines, at_a_time) = (share(replaced), turnover.describe_parallelism());
            parts.push(format!("{machines} of {name} will be replaced{at_a_time}"));
        }
        if released > 0 {
            let machines = share(released);
            parts.push(format!("{machines} of {name} will be given back"));
        }
        match turnover.added() {
            0 if parts.is_empty() => parts.push(format!("No machine of {name} will be given back")),
            0 => {}
            added => parts.push(format!(
                "{name} will get {}",
                format_count(added, "machine")
            )),
        }
        parts.join("; ")
    }
}

/// Shows the totals and the estimated time. Long lists of machines and steps are shown only with `{:#}`.
impl fmt::Display for PoolsPreview {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_escaped!(f, "{}", self.summary_line())?;
        if self.feasible {
            f.write_str(&format_duration_estimate(&self.plan))?;
        }
        writeln!(f)?;
        if self.feasible && !self.releases.is_empty() {
            let releases = format_names(&self.releases, f.alternate());
            write_line!(f, "  Machines that will be given back: {releases}")?;
            if let Some(hint) = Turnover::from_plan(&self.plan).parallelism_hint() {
                write_line!(f, "  {hint}")?;
            }
        }
        if let Some(got_by) = &self.got_by {
            write_line!(f, "  {got_by}")?;
        }
        write_notices(f, '✗', self.blockers.iter().map(Notice::from))?;
        write_notices(f, '!', self.warnings.iter().map(Notice::from))?;
        write_notices(f, '!', self.plan.risks.iter().map(Notice::from))?;
        if !self.feasible {
            return Ok(());
        }
        if self.steps.len() > MAX_LISTED_STEPS && !f.alternate() {
            return write_line!(f, "  {} {}", self.steps.len(), Suggestion::ShowSteps);
        }
        for (after, actions) in &self.steps {
            write_line!(f, "  after {:<10} {actions}", duration_text(*after))?;
        }
        Ok(())
    }
}

pub(super) fn preview_apply<'a>(
    ctx: &'a Context,
    file: &'a PoolsFile,
) -> BoxFuture<'a, Result<PoolsPreview, Error>> {
    preview_with_options(ctx, file, PreviewOptions::default())
}

pub(super) fn preview_with_options<'a>(
    ctx: &'a Context,
    file: &'a PoolsFile,
    options: PreviewOptions,
) -> BoxFuture<'a, Result<PoolsPreview, Error>> {
    Box::pin(async move {
        let file = &*resolve_images_and_sizes(ctx, file).await?;
        let spec = file.to_spec()?;
        let texts = file.user_data()?;
        let missing = missing_images(ctx, file).await?;
        let mut snapshot = read_snapshot(ctx, &spec.id, Some(&spec)).await?;
        add_just_allocated_members(ctx, &file.document, &mut snapshot).await?;
        let mut snapshot = snapshot.or_other_users_pools();
        let no_access = check_cluster_access(file, &mut snapshot).await?;
        let foreign = snapshot.other_owner_error();
        let unsupported = unsupported_maas_feature_error(ctx, &file.document).await?;
        let before = snapshot.to_status(None);
        let mut state = ReconcileState::default();
        let recovery = &mut state.recovery;
        let restoring = recovery.restore_annotations(ctx, &mut snapshot, &spec, false);
        restoring.await?;
        snapshot.unify_equivalent_revisions(&file.document.revisions(&texts));
        snapshot.mark_machines_with_wrong_image_outdated(&file.document);
        state.memory.load(&snapshot);
        let (document, candidates) = (&file.document, &mut state.candidates);
        candidates
            .load_deploy_requirements(ctx, document, &spec, &snapshot)
            .await?;
        let mut world = build_planning_input(&snapshot, ctx, spec, &state);
        // A pool with too few machines of its own will allocate others later.
        pin_tagged_machines(document, &mut world, false);
        state
            .candidates
            .hide_unusable_machines(document, &snapshot, &mut world);
        let mut plan = preview(&world, None, &options);
        let decision = decide(&world);
        let released = ids_to_release(plan.steps.iter().flat_map(|step| &step.actions));
        let machines = before.machines.iter();
        let machines = machines.filter(|it| released.contains(&*it.system_id));
        let mut releases: Vec<String> = machines.map(|it| it.hostname.clone()).collect();
        releases.sort();
        let document = file.document.fingerprint(&texts);
        let name = &file.document.name;
        let agreement = Agreement::new(Purpose::Apply, name, ctx.endpoints(), document);
        let is_released = |machine: &Machine| released.contains(&*machine.system_id);
        let agreement = add_members_to_saved_plan(agreement, &snapshot, is_released);
        let agreement = add_allocations_to_saved_plan(agreement, &plan);
        let mut warnings: Vec<Problem> = snapshot.unknown_pool_warnings().collect();
        warnings.extend(snapshot.other_user_warnings());
        warnings.extend(skipped_machine_warnings(&decision));
        warnings.extend(test_duration_warning(&file.document, &plan));
        let ignored = check_user_data(file, &texts, &plan, &world).into_iter();
        let (unusable, ignored): (Vec<Problem>, Vec<Problem>) =
            ignored.partition(Problem::is_error);
        let lost = check_preserved_disks(ctx, file, &snapshot, &releases).await?;
        let (lost, unknown_disks): (Vec<Problem>, Vec<Problem>) =
            lost.into_iter().partition(Problem::is_error);
        warnings.extend(ignored.into_iter().chain(unknown_disks));
        warnings.extend(unmanaged_pods_warning(&snapshot, &releases).await?);
        warnings.extend(drain_permission_warnings(&snapshot, &releases).await?);
        // An empty plan releases no machine, so it has no such risk.
        let risk = reallocation_race_risk(&file.document);
        plan.risks.extend(risk.filter(|_| !plan.steps.is_empty()));
        let hostnames = snapshot.machines.iter();
        let hostnames = hostnames.map(|it| (it.system_id.clone(), it.hostname.clone()));
        let members = snapshot.members();
        let nodes =
            members.filter_map(|(it, owner)| Some((owner.node.clone()?, it.hostname.clone())));
        let described = describe_actions(&plan, &hostnames.chain(nodes).collect());
        let start = plan.steps.first().map_or(0, |step| step.at_ms);
        let steps = described.steps.iter().map(|step| {
            let actions: Vec<&str> = step.actions.iter().map(|action| &*action.id).collect();
            let after = u32::try_from(step.at_ms.saturating_sub(start) / 1000);
            (after.unwrap_or(u32::MAX), actions.join(", "))
        });
        let blockers = plan.blockers.iter().cloned().map(Problem::from);
        let missing = missing.into_iter().chain(unsupported).chain(no_access);
        let missing = missing.chain(foreign).chain(unusable);
        let missing = missing.chain(undeclared_pools_error(file, &snapshot));
        let mut blockers: Vec<Problem> = missing.chain(lost).chain(blockers).collect();
        state.candidates.add_unusable_reasons(&mut blockers);
        let feasible = plan.feasible && blockers.is_empty();
        let in_use = count(snapshot.member_machines().filter(|it| is_in_service(it)));
        let limited = plan_without_repairs(&agreement, &snapshot);
        let max_lost = file.document.max_lost;
        warnings.extend(ctx.limits.limit_warning(Some(&limited), in_use, max_lost));
        Ok(PoolsPreview {
            name: file.document.name.clone(),
            feasible,
            in_use,
            agreement: feasible.then(|| agreement.sort_and_compute_id()),
            releases,
            got_by: describe_existing_machines(&snapshot),
            blockers,
            warnings,
            steps: steps.collect(),
            plan,
        })
    })
}

pub(super) async fn check_document(ctx: &Context, file: &PoolsFile) -> Preflight {
    let checks = match preview_apply(ctx, file).await {
        Ok(preview) => {
            let got_by = preview.got_by.iter().map(|got_by| format!("; {got_by}"));
            let headline = preview.summary_line() + &got_by.collect::<String>();
            let mut problems = preview.blockers;
            problems.extend(preview.warnings);
            vec![Check::new(CheckName::Plan, headline, problems)]
        }
        Err(error) if error.kind() == ErrorKind::InvalidInput => {
            let problems = problems_from_error(&error);
            vec![Check::new(CheckName::Document, "cannot be used", problems)]
        }
        Err(error) => failed_login_checks(CheckName::MaasServer, CheckName::MaasKey, &error),
    };
    Preflight::from_checks(checks, None)
}

/// Returns a warning for each outdated machine that the engine skips because it is locked or in maintenance.
pub(super) fn skipped_machine_warnings(decision: &Decision) -> Vec<Problem> {
    let skipped = decision.explain.iter().filter(|entry| {
        entry.verdict == Verdict::Blocked
            && entry.facts.contains_key("why")
            && entry.subject.split('/').count() == 3
    });
    let warnings = skipped.map(|entry| {
        let unblock = entry.unblocks_when.first().map(ToString::to_string);
        Problem::warning(LEFT_ALONE, &entry.message).hint(unblock.unwrap_or_default())
    });
    warnings.collect()
}

/// Describes who allocated the oldest member, in case the user does not know that pools with this name exist.
fn describe_existing_machines(snapshot: &Snapshot) -> Option<String> {
    let annotation = |machine: &Machine, key: &str| machine.workload_annotations.get(key).cloned();
    let created = |machine: &&Machine| parse_timestamp(&machine.workload_annotations, CREATED);
    let is_staying = |machine: &&Machine| !RELEASE_STATUSES.contains(&machine.status);
    let members: Vec<&Machine> = snapshot.member_machines().filter(is_staying).collect();
    let age = |machine: &&Machine| (created(machine), machine.system_id.clone());
    let first = members.iter().copied().min_by_key(age)?;
    let mut text = match &*members {
        [_] => format!("{} has a machine already", snapshot.name),
        all => format!("{} has {} machines already", snapshot.name, all.len()),
    };
    if let Some(owner) = &first.owner {
        text.push_str(&format!(", got by {owner}"));
    }
    let controller = annotation(first, BY).and_then(|text| ControllerId::parse(&text));
    let host = controller.and_then(|it| Some(it.instance.split_once('/')?.0.to_owned()));
    if let Some(host) = host.filter(|host| !host.is_empty()) {
        text.push_str(&format!(" from {host}"));
    }
    if let Some(at) = created(&first) {
        text.push_str(&format!(" at {}", moment_text(at)));
    }
    Some(text)
}

#[cfg(test)]
mod tests {
    use lifecycle_core::{Action, DeployMode, Erase, Step, Verb};
    use serde_json::json;

    use super::*;

    fn build_preview_step(number: u32, actions: Vec<Action>) -> Step {
        Step {
            at_ms: i64::from(number) * 60_000,
            actions,
            why: Vec::new(),
        }
    }

    /// Returns the preview of a rolling update that replaces every machine.
    fn rolling_update_preview(machines: u32, at_a_time: u32) -> PoolsPreview {
        let of_pool = |number: u32, verb| Action::new("lab", "workers", &number.to_string(), verb);
        let deploy = |number: u32| {
            let verb = Verb::Deploy {
                node: number.to_string(),
                system_id: String::new(),
                revision: "new".to_owned(),
                mode: DeployMode::JoinWorker,
            };
            of_pool(machines + number, verb)
        };
        let release = |number: u32| {
            let verb = Verb::Release {
                system_id: number.to_string(),
                erase: Erase::default(),
            };
            of_pool(number, verb)
        };
        let rounds = (0..machines).step_by(at_a_time as usize);
        let steps = rounds.flat_map(|first| {
            let numbers = first..first + at_a_time;
            [
                build_preview_step(2 * first, numbers.clone().map(deploy).collect()),
                build_preview_step(2 * first + 1, numbers.map(release).collect()),
            ]
        });
        let plan = Plan {
            feasible: true,
            steps: steps.collect(),
            duration_p50_s: 290_940,
            duration_p90_s: 602_820,
            ..Plan::default()
        };
        let names = (0..machines).map(|number| format!("node{number:03}"));
        let names: Vec<String> = names.collect();
        let alike = |name: &String| {
            let message = format!("{name} is locked and stays as it is");
            Problem::from_error(&Error::refused("LEFT_ALONE", message)).into_warning()
        };
        let preview = json!({
            "name": "lab",
            "feasible": true,
            "releases": names,
            "blockers": [],
            "warnings": names.iter().map(alike).collect::<Vec<_>>(),
            "steps": plan.steps.iter().map(|_| (0, "…")).collect::<Vec<_>>(),
            "plan": plan,
            "in_use": machines,
        });
        serde_json::from_value(preview).unwrap()
    }

    #[test]
    fn preview_of_300_machines_truncates_its_lists() {
        let preview = rolling_update_preview(300, 1);
        let ten = &preview.releases[..10].join(", ");
        let others = &preview.warnings[1..11];
        let others = others
            .iter()
            .map(|it| it.message.split(' ').next().unwrap());
        let others: Vec<&str> = others.collect();
        let expected = format!(
            "300 of 300 machines of lab will be replaced, 1 at a time; it takes about 81 h, rarely more than 167 h
  Machines that will be given back: {ten} and 290 more
  `max_parallel` of a pool sets how many are replaced at a time
  ! LEFT_ALONE: node000 is locked and stays as it is; the same for 299 others: {} and 289 more
  600 steps, which are in `steps`
",
            others.join(", ")
        );
        assert_eq!(preview.to_string(), expected);
        let whole = format!("{preview:#}");
        assert_eq!(whole.lines().count(), 3 + 300 + 600);
        assert!(whole.contains("node298, node299\n"), "{whole}");
    }

    #[test]
    fn max_parallel_hint_appears_only_for_serial_replacement() {
        for (machines, at_a_time, expected) in [
            (1, 1, "1 of 1 machine of lab will be replaced; "),
            (
                2,
                1,
                "2 of 2 machines of lab will be replaced, 1 at a time; ",
            ),
            (
                20,
                5,
                "20 of 20 machines of lab will be replaced, 5 at a time; ",
            ),
        ] {
            let text = rolling_update_preview(machines, at_a_time).to_string();
            assert!(text.starts_with(expected), "{text}");
            assert_eq!(
                text.contains("`max_parallel`"),
                (machines, at_a_time) == (2, 1)
            );
        }
    }
}
