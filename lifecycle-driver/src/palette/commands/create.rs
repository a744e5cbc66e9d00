//! Cluster creation, including the cloud account.

use std::ops::ControlFlow;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Code, Plan, PreviewOptions, Request, admit, preview};
use palette_client::{CloudAccount, CloudAccountOptions, Cluster, Gateway};
use sdk_transport::{Error, ErrorKind, Suggestion};

use super::preflight::{fetch_maas_and_palette_inventories, run_preflight_checks};
use crate::gate::{Assessment, Consent, Permit, Proposal};
use crate::inventory::cluster_moves::predict_moves;
use crate::palette::context::Context;
use crate::palette::execute::deletion_protection::store_protection;
use crate::palette::execute::managed_settings::edit_record;
use crate::palette::execute::profiles::{confirm_records, published_copy};
use crate::palette::execute::reconciler::UpdateReconciler;
use crate::palette::execute::repave::Approval;
use crate::palette::execute::sections::send_agent_upgrades;
use crate::palette::observe::cluster::{find_cluster, find_gateway};
use crate::palette::observe::inventory::{PaletteInventory, list_cloud_accounts};
use crate::palette::plan::cloud_account::{find_mismatch, new_account_credentials};
use crate::palette::plan::create_request::{
    cluster_create_options, names_of_new_cluster, validate_new_cluster,
};
use crate::palette::plan::effects::{creation_effect, new_cluster_effect};
use crate::palette::plan::placement::check_placements_of_new_cluster;
use crate::palette::plan::profiles::compare::{ProfileComparison, all_value_changes};
use crate::palette::plan::sections::namespaces::describe_new_namespace;
use crate::palette::plan::sections::profile::addon_change;
use crate::palette::plan::sections::role_bindings::describe_new_grants;
use crate::palette::plan::update::{blocked_plan_error, locate, new_cluster_planning_input};
use crate::palette::store::cluster::is_palette_not_found_error;
use crate::palette::store::managed_settings::{ManagedSettings, RecordEdit};
use crate::palette::store::ownership::Ownership;
use crate::problem::{plan_blocking_problems, plan_rejection_to_error, problems_to_error};
use crate::reconcile::options::without_timeout;
use crate::reconcile::poll::poll_until;
use crate::reconcile::{Awaited, Reporter, Wait, is_transient, retry};
use crate::{
    Change, ClusterPreview, DocumentRef, EventKind, Preflight, Problem, Resource, ResourceKind,
    Status,
};

/// The label on a cloud account that the driver created. Its value is the cluster name, so deletion can find the
/// account.
pub(crate) const CREATED_FOR_LABEL: &str = "palette-maas-created-for";

pub(crate) struct CreationPlan {
    pub(crate) preflight: Preflight,
    /// Whether Palette has a cluster with the document's name. This is known even if MAAS is unreachable.
    pub(crate) has_existing_cluster: bool,
    /// The engine's rejection (if any), its plan and the Palette inventory. An error if MAAS or Palette could not be
    /// read.
    pub(crate) planned: Result<(Option<Error>, Plan, PaletteInventory), Error>,
}

impl CreationPlan {
    /// Returns the gateway to wait for, unless the creation would fail anyway.
    fn upgrading_gateway(&self, document: &ClusterDocument) -> Option<&Gateway> {
        if !self.preflight.ok {
            return None;
        }
        let (.., palette) = self.planned.as_ref().ok()?;
        palette
            .find_gateway(&document.cloud_account.as_ref()?.gateway)
            .filter(|gateway| gateway.is_upgrading())
    }

    /// Returns the gate's input, the engine's plan and the Palette inventory.
    fn propose(
        self,
        context: &Context,
        document: &ClusterDocument,
    ) -> Result<(Proposal, Plan, PaletteInventory), Error> {
        let (rejection, plan, palette) = self.planned?;
        let mut proposal = Proposal::new(new_cluster_effect(context, document, &palette));
        proposal.add_findings(self.preflight.problems().cloned());

        // The three sources describe the same faults, so only the first one that has any is reported.
        match rejection {
            _ if !proposal.blockers.is_empty() => {}
            Some(error) if error.code() != Code::Capacity.as_str() => proposal.reject(error),
            _ if proposal.has_blockers() => {}
            Some(shortage) => proposal.reject_unless_waived(shortage),
            None => {
                if let Some(error) = blocked_plan_error(&plan_blocking_problems(&plan)) {
                    proposal.reject_unless_waived(error);
                }
            }
        }
        Ok((proposal, plan, palette))
    }

    pub(crate) fn assess(
        self,
        context: &Context,
        document: &ClusterDocument,
    ) -> Result<Assessment<ClusterPreview>, Error> {
        let problems = self.preflight.problems();
        let warnings = problems.filter(|problem| !problem.is_error()).cloned();
        let warnings = warnings.collect();
        let (proposal, mut plan, palette) = self.propose(context, document)?;
        plan.pack_values = palette.profiles.as_ref().map(all_value_changes).ok();

        let profiles = palette
            .profiles
            .iter()
            .flat_map(|profiles| &profiles.resolved);
        let addons = profiles.filter(|resolved| resolved.entry.is_addon());
        let changes = addons
            .map(|resolved| addon_change(resolved, ProfileComparison::new(resolved)))
            .chain(access_change(document))
            .collect();

        let preview = ClusterPreview {
            is_new: true,
            changes,
            warnings,
            plan,
            ..ClusterPreview::empty(&document.name)
        };
        let mut assessed = Assessment::of_cluster(preview, proposal, &context.limits);
        let account = document
            .cloud_account
            .as_ref()
            .map(|account| account.name.clone());
        let resolved = palette
            .profiles
            .iter()
            .flat_map(|profiles| &profiles.resolved);
        assessed.usage.created_with = resolved
            .map(crate::palette::plan::usage::name_version)
            .collect();
        assessed.usage.new_cloud_account =
            account.filter(|name| palette.find_cloud_account(name).is_none());
        Ok(assessed)
    }
}

/// Lists the namespaces and roles of a new cluster, because they give people access.
fn access_change(document: &ClusterDocument) -> Option<Change> {
    let namespaces = document
        .namespaces
        .iter()
        .flatten()
        .map(describe_new_namespace);
    let fields: Vec<String> = namespaces.chain(describe_new_grants(document)).collect();
    (!fields.is_empty()).then_some(Change::Settings {
        fields,
        replaces_nodes: false,
    })
}

/// Runs the preflight checks and the engine. Previews and creation share the result.
pub(crate) async fn plan_creation(context: &Context, source: DocumentRef<'_>) -> CreationPlan {
    let document = source.document;
    let (maas, palette) = fetch_maas_and_palette_inventories(context, document).await;
    let preflight = run_preflight_checks(context, source, &maas, &palette).await;
    let has_existing_cluster = matches!(&palette, Ok(it) if matches!(it.cluster, Ok(Some(_))));
    let planned = maas.and_then(|maas| {
        let palette = palette?;
        let world = new_cluster_planning_input(context, document, maas, &palette)?;
        if matches!(palette.cluster, Ok(None)) {
            let required = creation_effect(context, document).to_plan();
            let moves = || predict_moves(document, &required, &[], &world.observed.machines);
            context.forecast.propose(moves);
        }

        let request = Request::create(document.plan());
        let refusal = match admit(&request, &world).err() {
            // The engine reports only its first objection, and a shortage can be ignored.
            Some(shortage) if shortage.code == Code::Capacity => {
                let queued = admit(&Request::create_or_queue(document.plan()), &world);
                queued.err().or(Some(shortage))
            }
            refusal => refusal,
        };
        let rejection = refusal.map(plan_rejection_to_error);
        let plan = preview(
            &world,
            Some(&request),
            &PreviewOptions::sized_for(&world, Some(&request)),
        );
        Ok((rejection, plan, palette))
    });
    CreationPlan {
        preflight,
        has_existing_cluster,
        planned,
    }
}

/// Returns the UID of the new cluster, and the permit of the operation.
pub(crate) async fn submit_new_cluster(
    context: &Context,
    source: DocumentRef<'_>,
    ignores_blockers: bool,
    report: &Reporter,
) -> Result<(String, Permit), Error> {
    report.report_step(format!(
        "{} (cluster): running preflight checks",
        source.name()
    ));
    let document = source.document;
    let mut creation = plan_creation(context, source).await;
    if let Some(gateway) = creation.upgrading_gateway(document) {
        wait_for_gateway_upgrade(context, gateway, report).await?;
        creation = plan_creation(context, source).await;
    }
    for problem in creation
        .preflight
        .problems()
        .filter(|problem| !problem.is_error())
    {
        report.warn(problem.clone());
    }

    // A run of several documents must be able to recognize an outage.
    if creation
        .planned
        .as_ref()
        .is_err_and(|error| context.limits.opening_plan.is_none() || !is_transient(error))
    {
        // The preflight check explains better why a server cannot be read.
        creation.preflight.clone().into_result()?;
    }
    let (proposal, plan, mut palette) = creation.propose(context, document)?;
    let consent = Consent {
        ignores_blockers,
        ..Consent::NONE
    };
    let permit = context.admit(proposal, consent, report)?;
    report.set_eta(plan.duration_p50_s);
    let account = ensure_cloud_account(context, document, &palette, permit, report).await?;

    if !palette
        .accounts
        .iter()
        .flatten()
        .any(|known| known.metadata.uid == account)
    {
        if context.maas.is_unknown() {
            let problems = check_placements_of_new_cluster(context, document, &account).await;
            fail_or_warn(problems, source, report)?;
        }

        // Palette may have needed the new account to validate the cluster.
        let problems = Box::pin(validate_new_cluster(
            context,
            document,
            Some(&account),
            &palette,
        ))
        .await;
        if problems.iter().any(Problem::is_error) {
            return Err(problems_to_error(&problems));
        }
    }

    let result = send_create_cluster(context, document, &account, &palette, permit, report).await;
    if !matches!(&result, Err(error) if error.kind() == ErrorKind::NotFound) {
        return Ok((result?, permit));
    }
    let accounts = list_cloud_accounts(&context.palette).await?;
    if accounts.iter().any(|known| known.metadata.uid == account) {
        return Ok((result?, permit));
    }
    // The account was deleted together with another cluster that used it.
    palette.accounts = Ok(accounts);
    let effect = new_cluster_effect(context, document, &palette);
    context.limits.check_request(&effect, None)?;
    let account = ensure_cloud_account(context, document, &palette, permit, report).await?;

    let uid = send_create_cluster(context, document, &account, &palette, permit, report).await?;
    Ok((uid, permit))
}

/// Fails if any problem is an error, and otherwise reports the warnings.
pub(crate) fn fail_or_warn(
    problems: Vec<Problem>,
    source: DocumentRef<'_>,
    report: &Reporter,
) -> Result<(), Error> {
    let problems = problems.into_iter().map(|problem| locate(problem, source));
    let (errors, warnings): (Vec<_>, Vec<_>) = problems.partition(Problem::is_error);
    if !errors.is_empty() {
        return Err(problems_to_error(&errors));
    }
    for warning in warnings {
        report.warn(warning);
    }
    Ok(())
}

/// Describes the wait for a gateway to run.
pub(crate) fn awaited_gateway(name: &str, state: &str) -> Awaited {
    let hint =
        "check the gateway's events in the Palette UI; Palette continues if you stop waiting";
    Awaited::new(
        "status.state",
        &format!("gateway \"{name}\""),
        "be Running",
        hint,
    )
    .with_evidence("state", state)
}

/// Palette would queue the cluster itself, but an upgrading gateway cannot validate a cloud account.
async fn wait_for_gateway_upgrade(
    context: &Context,
    gateway: &Gateway,
    report: &Reporter,
) -> Result<(), Error> {
    let name = &gateway.metadata.name;
    let check = async || {
        Ok(
            if !context
                .palette
                .gateway(&gateway.metadata.uid)
                .get()
                .await?
                .is_upgrading()
            {
                ControlFlow::Break(Ok(()))
            } else if report.is_timed_out(&context.watch) {
                let error = Error::new(
                    ErrorKind::Timeout,
                    format!("timed out waiting for the upgrade of gateway \"{name}\""),
                );
                ControlFlow::Break(Err(error.with_hint(
                    "nothing was created; apply the document again after the upgrade",
                )))
            } else {
                let line = format!("{name} (gateway): waiting for its upgrade to finish");
                ControlFlow::Continue(Wait::new(line, awaited_gateway(name, "Upgrading")))
            },
        )
    };

    poll_until(
        &context.clock,
        &without_timeout(&context.watch),
        report,
        check,
    )
    .await?
}

async fn ensure_cloud_account(
    context: &Context,
    document: &ClusterDocument,
    inventory: &PaletteInventory,
    _: Permit,
    report: &Reporter,
) -> Result<String, Error> {
    let desired = document
        .cloud_account
        .as_ref()
        .ok_or_else(|| Error::invalid_input("`cloud_account` is required"))?;

    let reused = |account: &CloudAccount| {
        let uid = account.metadata.uid.clone();
        report.report_reused_resource(Resource::cloud_account(&desired.name, Some(uid.clone())));
        Ok(uid)
    };
    if let Some(account) = inventory.find_cloud_account(&desired.name) {
        return reused(account);
    }

    let gateway = inventory.find_gateway(&desired.gateway).ok_or_else(|| {
        Error::invalid_input(format!("gateway \"{}\" not found", desired.gateway))
    })?;
    let credentials = new_account_credentials(context, desired)?;
    let options = CloudAccountOptions::new(&desired.name, &gateway.metadata.uid, credentials)
        .labels([(CREATED_FOR_LABEL, document.name.as_str())]);
    let resource = Resource::cloud_account(&desired.name, None);

    report
        .announce_step(format!("{} (cloud account): creating", desired.name))
        .await;
    report.add_pending_resource(&resource);
    let outcome = context.palette.cloud_accounts().create(&options).await;

    if matches!(&outcome, Err(error) if error.kind() == ErrorKind::AlreadyExists) {
        // A concurrent cluster creation may have created the same account.
        let accounts = list_cloud_accounts(&context.palette).await?;
        let same = accounts
            .into_iter()
            .find(|account| account.metadata.name == desired.name);
        if let Some(account) = same
            && Box::pin(find_mismatch(context, desired, &account, gateway, &[]))
                .await
                .is_none()
        {
            report.forget_uncreated_resource(&resource);
            return reused(&account);
        }
    }

    let uid = recover_uid_if_response_lost(context, outcome, &resource, report).await?;
    report.add_created_resource(Resource::cloud_account(&desired.name, Some(uid.clone())));
    Ok(uid)
}

async fn send_create_cluster(
    context: &Context,
    document: &ClusterDocument,
    account_uid: &str,
    inventory: &PaletteInventory,
    permit: Permit,
    report: &Reporter,
) -> Result<String, Error> {
    let name = &document.name;
    let mut options = cluster_create_options(
        document,
        account_uid,
        inventory,
        &Ownership::new(None, &context.limits),
    );
    let profiles = inventory
        .profiles
        .iter()
        .flat_map(|profiles| &profiles.resolved);
    let copies: Vec<_> = profiles
        .map(|resolved| published_copy(&resolved.profile))
        .collect();
    options
        .annotations
        .extend(context.palette.baselines_annotation(&copies).await?);

    let clusters = context.palette.clusters();
    let resource = Resource::cluster(name, None);
    report
        .announce_step(format!("{name} (cluster): creating"))
        .await;
    report.add_pending_resource(&resource);
    let outcome = permit.create_cluster(&clusters, &options).await;
    let uid = recover_uid_if_response_lost(context, outcome, &resource, report).await?;

    report.add_created_resource(Resource::cluster(name, Some(uid.clone())));
    report.set_resume_hint(format!(
        "Palette is still creating cluster \"{name}\"; run {} with the same document to wait for it",
        Suggestion::Apply
    ));

    let created = wait_until_readable(context, &uid).await.unwrap_or_default();
    let record = ManagedSettings::read(&created.metadata.annotations, &created.metadata.labels);
    let names = RecordEdit::entering(names_of_new_cluster(
        document,
        inventory.profiles.as_ref().ok(),
    ));
    edit_record(
        &context.palette.cluster(&uid),
        record.as_ref(),
        &names,
        report,
    )
    .await?;
    // The create request has no field for this setting.
    send_agent_upgrades(
        &context.palette.cluster(&uid),
        document.pause_agent_upgrades,
    )
    .await?;
    if let Ok(profiles) = &inventory.profiles {
        confirm_records(&context.palette.cluster(&uid), &created, profiles).await?;
    }
    Ok(uid)
}

/// A new cluster may be unknown to the first reads, which must not count as its deletion. The next read reports errors.
pub(crate) async fn wait_until_readable(context: &Context, uid: &str) -> Option<Box<Cluster>> {
    let cluster = context.palette.cluster(uid);
    let is_missing = |read: &Result<_, Error>| read.as_ref().is_err_and(is_palette_not_found_error);
    let read = || async { Box::pin(cluster.get()).await.map(Box::new) };
    retry(&context.clock, &context.watch, None, is_missing, read)
        .await
        .ok()
}

/// Returns the UID from a create response. If the response was lost, searches for the resource by name.
async fn recover_uid_if_response_lost(
    context: &Context,
    outcome: Result<String, Error>,
    resource: &Resource,
    report: &Reporter,
) -> Result<String, Error> {
    let error = match outcome {
        Ok(uid) => return Ok(uid),
        Err(error) if error.kind() == ErrorKind::OutcomeUnknown => error,
        Err(error) => {
            report.forget_uncreated_resource(resource);
            return Err(error);
        }
    };

    let Resource { kind, name, .. } = resource;
    report.emit(EventKind::LookFailed {
        code: error.code().to_owned(),
        message: format!(
            "no response to the create request; checking whether {kind} \"{name}\" exists"
        ),
    });

    // Palette may still be processing the request.
    let should_retry = |found: &Result<Option<String>, Error>| match found {
        Ok(found) => found.is_none(),
        Err(error) => error.is_retryable(),
    };
    let find = || find_resource_uid(context, resource);
    match retry(&context.clock, &context.watch, None, should_retry, find).await {
        Ok(Some(uid)) => return Ok(uid),
        Err(error) if !error.is_retryable() => return Err(error),
        _ => {}
    }

    let status = format!("{kind} \"{name}\" does not exist yet, but Palette may still create it");
    Err(error
        .with_evidence("current state", status)
        .with_hint("wait a few minutes, then apply the document again"))
}

pub(crate) async fn find_resource_uid(
    context: &Context,
    resource: &Resource,
) -> Result<Option<String>, Error> {
    let palette = &context.palette;
    let name = &resource.name;
    Ok(match resource.kind {
        ResourceKind::Cluster => find_cluster(palette, name).await?.map(|found| found.uid),
        ResourceKind::CloudAccount => {
            let mut accounts = list_cloud_accounts(palette).await?.into_iter();
            let found = accounts.find(|account| account.metadata.name == *name);
            found.map(|account| account.metadata.uid)
        }
        ResourceKind::Gateway => {
            let found = find_gateway(palette, name).await?;
            found.map(|gateway| gateway.metadata.uid)
        }
        ResourceKind::Machine
        | ResourceKind::DnsName
        | ResourceKind::Object
        | ResourceKind::ClusterProfile => resource.uid.clone(),
    })
}

pub(crate) async fn wait_for_creation(
    context: &Context,
    document: &ClusterDocument,
    uid: &str,
    ignores_blockers: bool,
    permit: Permit,
    report: &Reporter,
) -> Result<(Status, Vec<Problem>), Error> {
    let approval = Approval::for_creation(ignores_blockers);
    // A creation that fails must remain deletable.
    let mut unprotected = Box::new(document.clone());
    unprotected.deletion_protection = false;
    let mut reconciler =
        UpdateReconciler::for_creation(context, (&*unprotected).into(), uid, approval, permit);
    reconciler.run(report).await?;
    reconciler.watch.fail_if_packs_failed()?;
    if document.deletion_protection {
        let step = format!("{} (cluster): protecting it from deletion", document.name);
        report.announce_step(step).await;
        Box::pin(store_protection(context, uid, true)).await?;
    }

    let unreported = reconciler.watch.rollout.packs.unreported_warning();
    if let Some(warning) = &unreported {
        report.warn(warning.clone());
    }
    let warnings = unreported.into_iter().chain(reconciler.concurrent_change);
    Ok((reconciler.watch.last, warnings.collect()))
}
