//! Checks that machines fit a pool, and previews the `apply` that follows their adoption. Makes no writes.

use futures_util::future::BoxFuture;
use lifecycle_core::{Erase, arg};
use maas_client::rights::Right;
use sdk_transport::{Error, Suggestion, message};

use super::candidates::{check_holders, not_adoptable, select_machines};
use super::options::{AdoptOptions, AdoptionPreview};
use crate::Problem;
use crate::holders::provider_evidence::has_provider_mark;
use crate::inventory::machine_from_maas;
use crate::plan::text::format_names;
use crate::pools::commands::preflight::{
    check_cluster_access, resolve_images_and_sizes, undeclared_pools_error,
};
use crate::pools::commands::preview::{Alternatives, assess_with_options};
use crate::pools::context::Context;
use crate::pools::context::desired_state::{DesiredState, Template};
use crate::pools::context::document::PoolsDocument;
use crate::pools::context::error_codes::{ADOPTION_REPLACES, ADOPTION_UNVERIFIED};
use crate::pools::context::purpose::Purpose;
use crate::pools::observe::members::read_snapshot;
use crate::pools::observe::nodes::ambiguity::find_ambiguity;
use crate::pools::observe::nodes::workers::Workers;
use crate::pools::observe::pause::has_pause_tag;
use crate::pools::observe::ready_checks::{check_members, record_check_results};
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::observe::{Observer, Scope};
use crate::pools::plan::data_warnings::{Fate, find_data_at_risk, obstacle_warning};
use crate::pools::store::adoption::document_settings;
use crate::pools::store::annotations::{UNMATCHED_REVISION, pool_tag};
use crate::pools::store::member::Member;
use crate::pools::store::ownership::{RELEASE_STATUSES, runs_other_image};
use crate::pools::store::protection::Protection;
use crate::pools::store::protection::disk_list::DiskLists;
use crate::pools::store::protection::obstacles::{
    AfterRelease, Obstacle, has_unreported_hardware, list_vm_hosts,
};
use crate::pools::store::transitions;

pub(crate) struct AdoptionPlan {
    pub(crate) preview: AdoptionPreview,
    /// The machines to adopt, with the annotations that they will have.
    pub(crate) new_members: Vec<Member>,
    /// System IDs of the machines that need the adoption tag.
    pub(crate) untagged: Vec<String>,
    /// The Nodes of the members, including the new ones.
    pub(crate) workers: Option<Workers>,
}

pub(crate) fn plan_adoption<'a>(
    ctx: &'a Context,
    written: &'a PoolsDocument,
    options: &'a AdoptOptions,
) -> BoxFuture<'a, Result<AdoptionPlan, Error>> {
    Box::pin(async move {
        check_selection_and_rights(ctx, options).await?;
        let file = &*resolve_images_and_sizes(ctx, written).await?;
        let desired = &DesiredState::from_file(file, Purpose::Adopt)?;
        let pool = TargetPool::find(desired, options.pool.as_deref())?;

        let mut snapshot = read_snapshot(ctx, &file.name).await?;
        snapshot.check_owner("cannot adopt machines into these pools")?;

        let (selected, skipped) = select_machines(ctx, options).await?;
        let (members, others): (Vec<_>, Vec<_>) = selected.into_iter().partition(|machine| {
            snapshot.member(&machine.system_id).is_some()
                && machine.pool_name() == pool.template.name
        });
        let (mut new_members, mut blockers) = check_holders(ctx, others, options).await?;

        let is_paused = has_pause_tag(ctx, &file.name).await?;
        for machine in &mut new_members {
            pool.annotate(machine, &snapshot, is_paused);
        }

        let outlook = pool.protect(ctx, &mut new_members).await?;
        let (unprotected, outlook): (Vec<_>, Vec<_>) =
            outlook.into_iter().partition(Problem::is_error);

        snapshot.add_annotated_members(&new_members);
        blockers.extend(undeclared_pools_error(file, &snapshot));
        let mut observer = Observer::new(Scope::Members);
        blockers
            .extend(check_cluster_access(ctx, file, desired, &mut observer, &mut snapshot).await?);
        blockers.extend(missing_node_errors(&new_members, &snapshot));
        blockers.extend(unprotected);

        let hostnames = |machines: &[Member]| {
            machines
                .iter()
                .map(|machine| machine.hostname.clone())
                .collect()
        };
        let mut preview = AdoptionPreview {
            name: file.name.clone(),
            pool: pool.template.name.clone(),
            feasible: false,
            machines: hostnames(&new_members),
            already_members: hostnames(&members),
            notes: new_members
                .first()
                .map(|_| pool.user_data_note().to_owned())
                .into_iter()
                .collect(),
            blockers,
            warnings: new_members
                .iter()
                .flat_map(unverified_warnings)
                .chain(outlook)
                .chain(skipped)
                .collect(),
            next_apply: None,
        };

        if preview.blockers.is_empty() {
            let results = check_members(ctx, desired, &snapshot).await;
            record_check_results(desired, &mut snapshot, results);
            let next = assess_with_options(
                ctx,
                written,
                &Purpose::Apply,
                Alternatives::Skip,
                &new_members,
            )
            .await?
            .preview;
            for (problem, fix) in pool.replacements(&new_members, &snapshot, &next.releases) {
                if options.allow_replacement || new_members.is_empty() {
                    preview.warnings.push(problem.into_warning());
                } else {
                    preview.blockers.push(problem.hint(message![
                        fix,
                        ", or accept this with ",
                        Suggestion::Option("allow_replacement")
                    ]));
                }
            }

            let is_new = |problem: &&Problem| {
                preview
                    .warnings
                    .iter()
                    .all(|other| other.message != problem.message)
            };
            let blockers: Vec<_> = next.blockers.iter().filter(is_new).cloned().collect();
            preview
                .warnings
                .extend(blockers.into_iter().map(Problem::into_warning));
            preview.next_apply = Some(next);
        }
        preview.feasible = preview.blockers.is_empty();

        let untagged = members
            .iter()
            .chain(&new_members)
            .filter(|member| member.adopted.is_set() && !member.has_adoption_tag(&file.name));
        Ok(AdoptionPlan {
            preview,
            untagged: untagged.map(|member| member.system_id.clone()).collect(),
            new_members,
            workers: snapshot.workers,
        })
    })
}

async fn check_selection_and_rights(ctx: &Context, options: &AdoptOptions) -> Result<(), Error> {
    let has_filter =
        !options.tags.is_empty() || options.zone.is_some() || options.resource_pool.is_some();
    if options.machines.as_ref().is_some_and(Vec::is_empty) {
        let message = "no machines were selected, because `machines` is an empty list";
        return Err(Error::invalid_input(message).with_hint(
            "name the machines, or omit `machines` to select them by tag, zone or resource pool",
        ));
    }
    if options.machines.is_none() && !has_filter {
        return Err(Error::invalid_input("no machines were selected")
            .with_hint("name the machines, or select them by tag, zone or resource pool"));
    }
    // An adoption tags the machines.
    ctx.require_right(Right::EditGlobalEntities, "adoption", &[])
        .await
}

fn unverified_warnings(machine: &Member) -> impl Iterator<Item = Problem> {
    let doubts = [
        (
            machine.distro_series.is_empty(),
            "MAAS does not know its image",
            "check that it runs the pool's image",
        ),
        (
            machine.cpu_count == 0,
            "MAAS does not know its hardware",
            "check that it meets the pool's constraints",
        ),
        (
            has_provider_mark(machine),
            if machine.swap_size == Some(0) {
                "its swap size is 0, as on a cluster node"
            } else {
                "it is named like the VM of a cluster node"
            },
            "check that no Palette or Cluster API cluster uses it",
        ),
    ];

    doubts
        .into_iter()
        .filter(|(applies, ..)| *applies)
        .map(|(_, reason, hint)| {
            let warning = Problem::warning(
                ADOPTION_UNVERIFIED,
                format!("{}: {reason}", machine.hostname),
            );
            warning
                .hint(hint)
                .with_arg(arg::MACHINE, &*machine.hostname)
                .with_arg(arg::REASON, reason)
        })
}

fn missing_node_errors(machines: &[Member], snapshot: &Snapshot) -> Vec<Problem> {
    let lacks_node = |member: &&Member| {
        snapshot
            .workers
            .as_ref()
            .is_some_and(|workers| !workers.has_node(&member.system_id))
    };
    machines
        .iter()
        .filter(lacks_node)
        .map(|member| {
            if let Some(ambiguity) = find_ambiguity(snapshot, &member.system_id) {
                return not_adoptable(member, &ambiguity.reason(), ambiguity.hint());
            }
            not_adoptable(
                member,
                "it is not a node of the document's Kubernetes cluster",
                "join it to the cluster first",
            )
        })
        .collect()
}

/// The pool that adopts the machines.
struct TargetPool<'a> {
    desired: &'a DesiredState,
    template: &'a Template,
}

impl<'a> TargetPool<'a> {
    fn find(desired: &'a DesiredState, name: Option<&str>) -> Result<Self, Error> {
        let templates = &desired.templates;
        let template = match name {
            Some(name) => templates
                .get(name)
                .ok_or_else(|| format!("pool \"{name}\" is not in the document")),
            None => match templates.values().next() {
                Some(only) if templates.len() == 1 => Ok(only),
                _ => Err("the document has several pools".to_owned()),
            },
        };
        template
            .map(|template| Self { desired, template })
            .map_err(|message| {
                Error::invalid_input(message)
                    .with_evidence(
                        "available",
                        templates.keys().cloned().collect::<Vec<_>>().join(", "),
                    )
                    .with_hint(message!["choose one with ", Suggestion::Option("pool")])
            })
    }

    const fn user_data_note(&self) -> &'static str {
        match self.template.user_data {
            Some(_) => {
                "Assumes that the machines were deployed with the pool's user data. Changing `user_data` will replace them."
            }
            None => {
                "Assumes that the machines were deployed without user data. Adding `user_data` will replace them."
            }
        }
    }

    /// Describes how a machine differs from one that the pool would deploy.
    fn mismatch(&self, machine: &Member) -> Option<String> {
        let image = &self.template.image;
        let os = &machine.osystem;
        let has_other_os = image
            .split_once('/')
            .is_some_and(|(wanted, _)| !os.is_empty() && wanted != os);
        if has_other_os || runs_other_image(machine, image) {
            return Some(format!(
                "runs {os}/{}, but the pool's image is {image}",
                machine.distro_series
            ));
        }

        if machine.runs_from_memory() != self.template.in_memory {
            return Some(format!(
                "was not deployed with `in_memory: {}`",
                self.template.in_memory
            ));
        }

        let spec = self.desired.spec.pool(&self.template.name)?;
        let mut observed = machine_from_maas(machine);
        // A machine that was enlisted as deployed has no hardware in MAAS until it reports it.
        if observed.cpu == 0 {
            observed.cpu = spec.min_cpu;
        }
        if observed.mem_mib == 0 {
            observed.mem_mib = spec.min_mem_mib;
        }
        if observed.disk_gb.is_empty() {
            observed.disk_gb.push(spec.min_disk_gb);
        }
        observed.unmet_constraint(spec)
    }

    /// Adds the annotations of a member that has just become ready.
    fn annotate(&self, machine: &mut Member, snapshot: &Snapshot, is_paused: bool) {
        let pool = &self.template.name;
        let revision = self
            .mismatch(machine)
            .map_or(&*self.template.revision, |_| UNMATCHED_REVISION);

        let node_path = transitions::node_path(&snapshot.name, pool, &machine.system_id);
        let mut updates = transitions::adopt(machine, node_path, revision, snapshot.at_ms);
        if is_paused {
            updates.extend(transitions::pause(snapshot.at_ms));
        }
        if self.desired.kubernetes.is_some() {
            updates.extend(transitions::become_worker());
        }
        if self.template.erase != Erase::None {
            updates.extend(transitions::set_erasure(self.template.erase));
        }
        updates.extend(document_settings(
            &snapshot.member_machines().collect::<Vec<_>>(),
        ));

        *machine = machine.with_annotations(updates);
    }

    /// Adds each machine's protection to its annotations. Returns warnings about what the first update would do to the
    /// machines, and an error for each machine that lacks a disk to keep.
    async fn protect(&self, ctx: &Context, machines: &mut [Member]) -> Result<Vec<Problem>, Error> {
        let mut lists = DiskLists::default();
        if self.template.same_machine {
            lists
                .read(ctx, &pool_tag(&self.desired.spec.id, &self.template.name))
                .await?;
        }
        let vm_hosts = list_vm_hosts(ctx).await?;

        let mut problems = Vec::from_iter(vm_hosts.skipped_check);
        for machine in machines {
            let settings = &self.desired.protection;
            let protection = Protection::derive(machine, &self.template.name, settings, &lists);
            let is_vm_host = vm_hosts.system_ids.contains(&machine.system_id);
            let obstacle = Obstacle::find(machine, &protection, is_vm_host, AfterRelease::Redeploy);

            match (protection.identify_disks(machine), obstacle) {
                (Err(error), _) if !has_unreported_hardware(machine) => {
                    let hint = error.hint_message().cloned().unwrap_or_default();
                    let problem = not_adoptable(machine, error.message(), hint);
                    let evidence = error.evidence().iter();
                    problems.push(evidence.fold(problem, |problem, (label, value)| {
                        problem.with_evidence(label, value.clone())
                    }));
                }
                (_, obstacle) => {
                    problems.extend(obstacle.map(|obstacle| obstacle_warning(machine, &obstacle)));
                }
            }

            let fate = if protection.stays {
                Fate::Redeployed
            } else {
                Fate::Released
            };
            let user_data = self.template.user_data.as_deref().unwrap_or_default();
            let found = find_data_at_risk(machine, &protection, fate, user_data);
            problems.extend(found.into_iter().map(|risk| risk.warning));

            if protection.same_machine {
                *machine =
                    machine.with_annotations([protection.to_disk_list(machine).to_annotation()]);
            }
        }

        Ok(problems)
    }

    /// Returns the reasons why the next `apply` would release a machine, each with a way to avoid that. They also hold
    /// if that `apply` is blocked for now, and therefore plans no release.
    fn replacements(
        &self,
        machines: &[Member],
        snapshot: &Snapshot,
        planned: &[String],
    ) -> Vec<(Problem, &'static str)> {
        let problem = |what: String| {
            Problem::from_error(&Error::refused(
                ADOPTION_REPLACES,
                format!("the next `apply` would {what}"),
            ))
        };

        let replaces_unready =
            self.template.ready.replace_after_s.is_some() || self.template.repair.is_some();
        let mut found: Vec<_> = machines
            .iter()
            .filter_map(|machine| {
                let (verb, reason, fix) = match self.mismatch(machine) {
                    Some(reason) => ("replace", reason, "change the pool to match"),
                    None if !replaces_unready => return None,
                    None => (
                        "repair or replace",
                        format!("is unhealthy ({})", snapshot.health_failure(machine)?),
                        "fix the machine first",
                    ),
                };
                let name = &*machine.hostname;
                Some((
                    problem(format!("{verb} {name}: it {reason}"))
                        .with_arg(arg::MACHINE, name)
                        .with_arg(arg::REASON, reason),
                    fix,
                ))
            })
            .collect();

        let name = &self.template.name;
        let size = self.template.size;
        let is_staying = |member: &&Member| {
            !member.removed.is_set() && !RELEASE_STATUSES.contains(&member.status)
        };
        let count = snapshot.pool_members(name).filter(is_staying).count();
        if count > size as usize {
            found.push((
                problem(format!(
                    "release machines: pool \"{name}\" would have {count}, but its `size` is {size}"
                )),
                "raise `size`",
            ));
        }

        if found.is_empty() && !planned.is_empty() {
            found.push((
                problem(format!("release or redeploy {}", format_names(planned))),
                "apply or revert the document's other changes first",
            ));
        }

        found
    }
}
