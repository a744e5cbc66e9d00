//! Gateway installation. Each step checks the current state first, so an interrupted run can resume.

use std::fmt;
use std::ops::ControlFlow;
use std::path::Path;
use std::sync::Arc;

use call_definitions::data;
use lifecycle_core::duration_text;
use lifecycle_core::spec::tree::Positions;
use lifecycle_core::spec::{ClusterDocument, GatewayDocument};
use palette_client::{
    Gateway, GatewayAccountOptions, GatewayConfigOptions, GatewayHandle, ProfileOptions,
};
use sdk_transport::{Error, ErrorKind, Suggestion::Retry, message, write_escaped};

use super::bootstrap::BootstrapCluster;
use super::fixed_values::compare_fixed_values;
use super::network::{check_profile_supports, network_pack_overrides};
use super::preflight::{gateway_node_count, preflight_gateway};
use super::preview::propose_installation;
use super::registration::Registration;
use super::{
    MIN_DISK_GIB, gateway_context_or_error, gateway_maas_credentials,
    installed_gateway_to_cluster_document, to_cluster_document,
};
use crate::command::Command;
use crate::document::empty_value_errors;
use crate::gate::Consent;
use crate::gate::{Effect, Permit, Progress};
use crate::palette::commands::create::{
    awaited_gateway, fail_or_warn, wait_for_creation, wait_until_readable,
};
use crate::palette::commands::update::update_when_created;
use crate::palette::context::Context;
use crate::palette::execute::managed_settings::edit_record;
use crate::palette::execute::profiles::published_copy;
use crate::palette::observe::cluster::{fetch_cluster, find_gateway};
use crate::palette::observe::inventory::list_gateways;
use crate::palette::optional_routes::none_if_unavailable;
use crate::palette::plan::create_request::names_of_new_cluster;
use crate::palette::plan::placement::check_placements_of_new_cluster;
use crate::palette::store::managed_settings::RecordEdit;
use crate::palette::store::node_pool_spec::gb_to_gib;
use crate::palette::store::packs::published_packs;
use crate::palette::store::schedules::to_os_patch_policy;
use crate::plan::text::append_lines;
use crate::problem::{ignore_error_kinds, problems_to_error};
use crate::reconcile::on_heap;
use crate::reconcile::operation::HasWarnings;
use crate::reconcile::{Awaited, Reporter, Wait, poll_until};
use crate::{Change, Created, MAAS_UNCHECKED, Operation, Problem, Resource};

/// The result of installing or updating a gateway.
#[data(Eq)]
pub struct InstalledGateway {
    /// The gateway name.
    pub name: String,
    /// The gateway's UID in Palette.
    pub uid: String,
    /// The UID of the cluster that runs the gateway.
    pub cluster_uid: String,
    /// The UID of the gateway's cloud account.
    pub account_uid: String,
    /// The duration of the operation in seconds, on the driver's clock.
    pub duration_s: u32,
    /// The resources that the operation created.
    pub created: Created,
    /// The changes made to a gateway that was already installed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub changes: Vec<Change>,
    /// The warnings that the operation has reported, up to 100.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<Problem>,
}

impl HasWarnings for InstalledGateway {
    fn warnings_mut(&mut self) -> &mut Vec<Problem> {
        &mut self.warnings
    }
}

impl fmt::Display for InstalledGateway {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let time = duration_text(self.duration_s);
        write_escaped!(f, "gateway {} is running after {time}", self.name)?;
        append_lines(f, "  ", &self.changes)
    }
}

pub(crate) fn start_gateway_install(
    context: &Context,
    gateway: &GatewayDocument,
    positions: &Positions,
) -> Operation<InstalledGateway> {
    let context = context.for_operation();
    let consent = context.consent;
    let manifest = context.gateway_manifest.clone();
    let manifest = manifest.unwrap_or_else(|| super::DEFAULT_MANIFEST.into());
    let gateway = gateway.clone();
    let positions = positions.clone();
    let supervisor = context.supervise(Command::ApplyGateway, &gateway.name);
    Operation::start_keeping_warnings(supervisor, |report| async move {
        let empty_values = empty_value_errors(&gateway, &positions);
        if !empty_values.is_empty() {
            return Err(problems_to_error(&empty_values));
        }
        let context = gateway_context_or_error(&context, &gateway)?.for_tenant();
        on_heap(|| run_gateway_install(&context, &gateway, &positions, &manifest, consent, &report))
            .await
    })
}

/// Passes the gate for the installation. The update of an installed gateway passes it separately.
///
/// Returns the existing gateway, and the bootstrap cluster for a new one.
async fn admit_installation(
    context: &Context,
    document: &GatewayDocument,
    positions: &Positions,
    consent: Consent,
    report: &Reporter,
) -> Result<(Option<Gateway>, Option<BootstrapCluster>, Permit), Error> {
    let found = match find_gateway(&context.palette, &document.name).await? {
        None => Box::pin(find_unnamed_gateway(context, &document.name)).await?,
        found => found,
    };
    let size = match &found {
        Some(found) => gateway_node_count(context, found).await?,
        None => 0,
    };

    let mut findings = Vec::new();
    if size != document.size {
        let preflight = Box::pin(preflight_gateway(context, document, positions)).await;
        findings.extend(preflight.problems().cloned());
    }
    if size > 0 {
        // The update of the gateway's cluster says what it cannot check.
        findings.retain(|problem| problem.code != MAAS_UNCHECKED);
    }
    for warning in findings.iter().filter(|problem| !problem.is_error()) {
        report.warn(warning.clone());
    }

    let bootstrap = match found {
        Some(_) => Ok(None),
        None => BootstrapCluster::from_context(context),
    };
    let usable = bootstrap.as_ref().ok().and_then(Option::as_ref);
    let mut proposal = propose_installation(context, document, usable);
    proposal.add_findings(findings);
    let is_installed = found
        .as_ref()
        .is_some_and(|gateway| !gateway.spec.spectro_cluster_uid.is_empty());
    let permit = if is_installed {
        proposal.progress = Progress::Idle;
        proposal.admit(&context.limits, consent)?
    } else {
        context.admit(proposal, consent, report)?
    };
    Ok((found, bootstrap?, permit))
}

/// Returns a context whose saved plan is for the cluster document that was derived from the gateway's.
fn bind_saved_plan_to_cluster(context: &Context, cluster: &ClusterDocument) -> Context {
    let mut scoped = context.clone();
    if let Some(approved) = &mut scoped.limits.agreement {
        let effect = Effect::for_cluster(cluster, context.endpoints(), None);
        Arc::make_mut(approved).document = effect.base.document;
    }
    scoped
}

/// Finds a gateway whose installation was interrupted after it got its account, and before it got that account's name.
async fn find_unnamed_gateway(context: &Context, name: &str) -> Result<Option<Gateway>, Error> {
    for gateway in list_gateways(&context.palette).await? {
        let spec = &gateway.spec;
        if spec.cloud_account_uid.is_empty()
            || !spec.spectro_cluster_uid.is_empty()
            || spec.is_self_hosted
        {
            continue;
        }
        let account = context
            .palette
            .cloud_account(&spec.cloud_account_uid)
            .get()
            .await;
        if none_if_unavailable(account)?.is_some_and(|account| account.metadata.name == name) {
            return Ok(Some(gateway));
        }
    }
    Ok(None)
}

async fn run_gateway_install(
    context: &Context,
    document: &GatewayDocument,
    positions: &Positions,
    manifest: &Path,
    consent: Consent,
    report: &Reporter,
) -> Result<InstalledGateway, Error> {
    let name = &document.name;
    report.report_step(format!("{name} (gateway): reading current state"));
    let (found, bootstrap, permit) =
        on_heap(|| admit_installation(context, document, positions, consent, report)).await?;

    let mut gateway = match found {
        Some(gateway) => {
            let uid = Some(gateway.metadata.uid.clone());
            report.report_reused_resource(Resource::gateway(&document.name, uid));
            gateway
        }
        None => {
            let registration = Registration {
                context,
                name,
                file: manifest,
                bootstrap: bootstrap.as_ref(),
                report,
            };
            let gateway = Box::pin(registration.run()).await?;
            let uid = Some(gateway.metadata.uid.clone());
            report.add_created_resource(Resource::gateway(&gateway.metadata.name, uid));
            gateway
        }
    };

    let mut handle = context.palette.gateway(&gateway.metadata.uid);
    if gateway.spec.cloud_account_uid.is_empty() {
        report
            .announce_step(format!("{name} (cloud account): creating"))
            .await;
        let maas = document.maas.as_ref();
        let options = GatewayAccountOptions::new()
            .credentials(gateway_maas_credentials(context, document)?)
            .name(&document.name)
            .share_with_projects(maas.is_some_and(|maas| maas.share_with_projects));
        let own = gateway.metadata.name;
        let own_uid = gateway.metadata.uid;
        match on_heap(|| create_gateway_account(&handle, &options)).await {
            Err(error) if error.kind() == ErrorKind::AlreadyExists => {
                let other = find_gateway(&context.palette, &document.name).await?;
                gateway = other.ok_or(error)?;
                // A concurrent installation created the account first, so a second registration is redundant.
                if gateway.metadata.uid != own_uid {
                    permit.delete_gateway(&handle).await?;
                    report.mark_resource_removed(&Resource::gateway(&own, Some(own_uid)));
                }
                let uid = Some(gateway.metadata.uid.clone());
                report.report_reused_resource(Resource::gateway(&document.name, uid));
                handle = context.palette.gateway(&gateway.metadata.uid);
            }
            created => {
                let uid = Some(created?);
                report.add_created_resource(Resource::cloud_account(&document.name, uid));
                gateway = handle.get().await?;
            }
        }
    }

    // Plans find a gateway by its name, which Palette need not take from the account.
    if gateway.metadata.name != *name {
        report
            .announce_step(format!("{name} (gateway): setting its name"))
            .await;
        handle.rename(name).await?;
    }

    let creates_cluster = gateway.spec.spectro_cluster_uid.is_empty();
    if creates_cluster {
        if context.maas.is_unknown() {
            let cluster = to_cluster_document(document);
            let account = &gateway.spec.cloud_account_uid;
            let problems =
                on_heap(|| check_placements_of_new_cluster(context, &cluster, account)).await;
            fail_or_warn(problems, (&cluster, positions).into(), report)?;
        }

        let profile = handle.cluster_profile().await?;
        let problems = check_profile_supports(document, published_packs(&profile));
        if problems.iter().any(Problem::is_error) {
            return Err(problems_to_error(&problems));
        }
        problems
            .into_iter()
            .for_each(|problem| report.warn(problem));

        let packs = network_pack_overrides(&context.palette, document, published_packs(&profile))?;
        let copy = published_copy(&profile);

        report
            .announce_step(format!("{name} (gateway): creating its cluster"))
            .await;
        let profile = ProfileOptions::new(&profile.metadata.uid).packs(packs);
        let config = gateway_config(document, profile);
        let result = permit.install_gateway(&handle, &config).await;
        report.set_resume_hint(format!(
            "Palette is still installing gateway \"{name}\"; repeat {Retry} to wait for it"
        ));

        gateway = handle.get().await?;
        // Ignore the error if a concurrent installation has just created the cluster.
        if gateway.spec.spectro_cluster_uid.is_empty() {
            ignore_error_kinds(&[ErrorKind::AlreadyExists], result)?;
            gateway = Box::pin(wait_for_cluster_uid(context, &handle, name, report)).await?;
        }

        let cluster_uid = &gateway.spec.spectro_cluster_uid;
        wait_until_readable(context, cluster_uid).await;
        context
            .palette
            .cluster(cluster_uid)
            .store_baselines(&[copy])
            .await?;
    }

    let cluster_uid = &gateway.spec.spectro_cluster_uid;
    let mut stored = on_heap(|| fetch_cluster(context, cluster_uid)).await?;
    let (context, warnings) = &on_heap(|| compare_fixed_values(context, document, &stored)).await;
    for warning in warnings {
        report.warn(warning.clone().with_position(positions));
    }

    let installed_tags = stored
        .pools
        .last()
        .map(|pool| pool.tags.clone())
        .unwrap_or_default();
    let mut cluster = installed_gateway_to_cluster_document(document, stored.pools.pop());
    if creates_cluster {
        // The installation request has no tags. Adding them replaces nodes, which this run's plan has not shown.
        cluster.control_plane.machines.tags = installed_tags;
        let mut names = names_of_new_cluster(&cluster, None);
        names.extend(context.gateway_values.ids());
        edit_record(
            &context.palette.cluster(cluster_uid),
            None,
            &RecordEdit::entering(names),
            report,
        )
        .await?;

        let ignores_blockers = consent.ignores_blockers;
        on_heap(|| {
            wait_for_creation(
                context,
                &cluster,
                cluster_uid,
                ignores_blockers,
                permit,
                report,
            )
        })
        .await
        .map(|(status, _)| status)?;
    }

    cluster.control_plane.size = document.size;
    let scoped = bind_saved_plan_to_cluster(context, &cluster);
    let source = (&cluster, positions).into();
    let updated =
        on_heap(|| update_when_created(&scoped, source, cluster_uid, consent, report)).await?;

    let gateway = Box::pin(wait_until_gateway_running(context, &handle, name, report)).await?;
    Ok(InstalledGateway {
        warnings: Vec::new(),
        name: gateway.metadata.name,
        uid: gateway.metadata.uid,
        cluster_uid: gateway.spec.spectro_cluster_uid,
        account_uid: gateway.spec.cloud_account_uid,
        duration_s: report.duration_s(),
        created: report.created(),
        changes: updated.changes,
    })
}

/// Returns the UID of the new account. After a lost response, the gateway shows whether the request arrived.
async fn create_gateway_account(
    gateway: &GatewayHandle,
    options: &GatewayAccountOptions,
) -> Result<String, Error> {
    match gateway.create_account(options).await {
        Err(error) if error.kind() == ErrorKind::OutcomeUnknown => {
            let uid = gateway.get().await?.spec.cloud_account_uid;
            if uid.is_empty() {
                Err(error
                    .with_evidence("current state", "the gateway has no cloud account yet")
                    .with_hint(message!["repeat ", Retry, " to resume"]))
            } else {
                Ok(uid)
            }
        }
        Err(error) if error.kind() == ErrorKind::BadRequest && error.hint().is_none() => Err(error
            .with_hint(message![
                "set `maas.url` to the URL at which the gateway reaches MAAS, \
                 check `maas.api_key`, and repeat ",
                Retry
            ])),
        created => created,
    }
}

async fn wait_for_cluster_uid(
    context: &Context,
    handle: &GatewayHandle,
    name: &str,
    report: &Reporter,
) -> Result<Gateway, Error> {
    let poll = async || {
        let gateway = handle.get().await?;
        if !gateway.spec.spectro_cluster_uid.is_empty() {
            return Ok(ControlFlow::Break(gateway));
        }
        let line = format!("{name} (gateway): waiting for Palette to create its cluster");
        let hint = "check the gateway in the Palette UI; Palette continues if you stop waiting";
        let awaited = Awaited::new(
            "spec.spectroClusterUid",
            &format!("gateway \"{name}\""),
            "be set",
            hint,
        );
        Ok(ControlFlow::Continue(Wait::new(line, awaited)))
    };
    poll_until(&context.clock, &context.watch, report, poll).await
}

pub(super) async fn wait_until_gateway_running(
    context: &Context,
    handle: &GatewayHandle,
    name: &str,
    report: &Reporter,
) -> Result<Gateway, Error> {
    let poll = async || {
        let gateway = handle.get().await?;
        if gateway.is_running() {
            return Ok(ControlFlow::Break(gateway));
        }
        let line = format!("{name} (gateway): waiting until it is running");
        let awaited = awaited_gateway(name, &gateway.status.state);
        Ok(ControlFlow::Continue(Wait::new(line, awaited)))
    };
    poll_until(&context.clock, &context.watch, report, poll).await
}

fn gateway_config(document: &GatewayDocument, profile: ProfileOptions) -> GatewayConfigOptions {
    let machines = &document.machines;
    let mut options = GatewayConfigOptions::new()
        .domain(&document.domain)
        .size(document.size)
        .ntp_servers(&document.ntp_servers)
        .ssh_keys(&document.ssh_keys)
        .profiles([profile])
        .zones(&machines.availability_zones)
        .min_cpu(machines.min_cpu)
        .min_memory_mib(machines.min_memory_mib)
        .min_disk_gib(gb_to_gib(machines.min_disk_gb).max(MIN_DISK_GIB))
        .resource_pool(&machines.resource_pool);
    if let Some(patching) = &document.machine_management {
        let patching = to_os_patch_policy(patching);
        options.settings =
            Some(palette_client::ClusterSettings::default().os_patch_policy(patching));
    }
    options
}
