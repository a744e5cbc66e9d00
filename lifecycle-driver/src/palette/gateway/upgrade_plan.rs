//! Plans the installation of the updates that Palette offers for a gateway. Makes no writes.

use std::collections::BTreeSet;

use lifecycle_core::spec::fingerprint;
use lifecycle_core::{Code, PoolSpec};
use palette_client::{ClusterProfileTemplate, Gateway};
use sdk_transport::{Error, message};

use crate::deletion::cluster_deleting_error;
use crate::gate::{Assessment, Cause, Effect, PoolChange, Progress, Proposal, Target};
use crate::maas_access::{MAAS_NEEDED, WITHOUT_MAAS, is_maas_outage};
use crate::palette::context::Context;
use crate::palette::observe::account_key::check_account_key;
use crate::palette::observe::cluster::fetch_cluster;
use crate::palette::observe::watch::poll_status_once;
use crate::palette::plan::goal::awaited_packs;
use crate::palette::plan::maintenance::read_protections;
use crate::palette::plan::pool_edit::{plan_pool_edit, plan_remaining_work};
use crate::palette::plan::sections::paused_cluster_problem;
use crate::palette::plan::update::blocked_plan_error;
use crate::palette::store::cluster::{ClusterState, StoredCluster};
use crate::palette::store::gateway_cluster::adapt_plan_to_gateway;
use crate::plan::operation_plan::OperationPlan;
use crate::plan::settings::CONTENT;
use crate::problem::plan_blocking_problems;
use crate::remaining::text::unfinished_upgrade_warnings;
use crate::remaining::{WorkKind, of_kind};
use crate::status::count;
use crate::{Change, ClusterPreview, Problem, Purpose, Status, Unfinished};

/// A gateway, and the updates that Palette offers for it.
pub(crate) struct GatewayUpgrade {
    pub(super) context: Context,
    pub(super) gateway: Gateway,
    /// Absent if Palette manages no nodes for the gateway.
    pub(super) cluster: Option<(StoredCluster, Status)>,
    offered: Vec<ClusterProfileTemplate>,
    /// A fingerprint of the changes to the packs, without their secrets.
    content: String,
}

impl GatewayUpgrade {
    pub(crate) async fn observe(context: &Context, name: &str) -> Result<Self, Error> {
        let context = context.for_tenant();
        let mut upgrade = Self {
            gateway: context.palette.gateways().find(name).await?,
            context,
            cluster: None,
            offered: Vec::new(),
            content: String::new(),
        };
        let uid = &upgrade.gateway.spec.spectro_cluster_uid;
        if uid.is_empty() {
            return Ok(upgrade);
        }

        let cluster = upgrade.context.palette.cluster(uid);
        upgrade.offered = cluster.profile_updates().await?.clone();
        if upgrade.has_updates() {
            // This also fails if one of the gateway's own pack values cannot be kept.
            upgrade.content = fingerprint(&cluster.describe_profile_updates().await?);
        }
        if !upgrade.gateway.spec.is_self_hosted {
            let stored = fetch_cluster(&upgrade.context, uid).await?;
            let status = poll_status_once(&upgrade.context, name, &stored).await?;
            upgrade.cluster = Some((stored, status));
        }
        Ok(upgrade)
    }

    pub(super) fn name(&self) -> &str {
        &self.gateway.metadata.name
    }

    pub(super) const fn has_updates(&self) -> bool {
        !self.offered.is_empty()
    }

    pub(super) fn profile_names(&self) -> BTreeSet<String> {
        let profiles = self.cluster.iter().flat_map(|(stored, _)| &stored.profiles);
        profiles.map(|profile| profile.name.clone()).collect()
    }

    fn is_in_progress(&self) -> bool {
        let is_replacing_nodes = self.cluster.as_ref().is_some_and(|(stored, status)| {
            let size: u32 = stored.pools.iter().map(|pool| pool.size).sum();
            count(status.nodes.iter()) > size
                || of_kind(&status.remaining, WorkKind::ReplaceNode)
                    .next()
                    .is_some()
                || awaited_packs(status, &self.profile_names())
                    .next()
                    .is_some()
        });
        self.gateway.is_upgrading() || (self.gateway.is_running() && is_replacing_nodes)
    }

    pub(crate) async fn assess(&self) -> Result<Assessment<ClusterPreview>, Error> {
        let context = &self.context;
        let mut base = OperationPlan::new(
            Purpose::Apply,
            self.name(),
            context.endpoints(),
            fingerprint(&"gateway upgrade"),
        );
        base.uid = Some(self.gateway.metadata.uid.clone());
        let mut proposal = Proposal::new(Effect::new(base));
        let mut preview = ClusterPreview::empty(self.name());

        if !self.has_updates() {
            proposal.progress = Progress::Idle;
            preview.unfinished = self.is_in_progress().then_some(Unfinished::Change);
            if let Some((stored, status)) = self.cluster.as_ref().filter(|_| self.is_in_progress())
            {
                preview.remaining.clone_from(&status.remaining);
                preview.warnings = unfinished_upgrade_warnings(&status.remaining);
                let (plan, shortages) =
                    Box::pin(plan_remaining_work(context, stored, true)).await?;
                preview.plan = plan;
                preview.warnings.extend(shortages);
            }
            return Ok(Assessment::of_cluster(preview, proposal, &context.limits));
        }

        preview.changes = self
            .offered
            .iter()
            .map(|offered| self.describe_update(offered))
            .collect();
        proposal
            .effect
            .settings
            .set(format!("cluster_profile/{CONTENT}"), &self.content);
        if let Some((stored, status)) = &self.cluster {
            add_replacements(&mut proposal.effect, stored, status);
            Box::pin(self.check_replacements(stored, status, &mut preview, &mut proposal)).await?;
        }
        Ok(Assessment::of_cluster(preview, proposal, &context.limits))
    }

    fn describe_update(&self, offered: &ClusterProfileTemplate) -> Change {
        let mut attached = self.cluster.iter().flat_map(|(stored, _)| &stored.profiles);
        let attached = attached
            .find(|profile| profile.uid == offered.uid)
            .unwrap_or(offered);

        let packs = offered.packs.iter().filter_map(|pack| {
            let name = &pack.name;
            let version = pack.resolved_version();
            match attached.packs.iter().find(|current| current.name == *name) {
                Some(current) if current.has_version_of(pack) => None,
                Some(current) => Some(format!("{name} {} → {version}", current.resolved_version())),
                None => Some(format!("{name} {version}")),
            }
        });
        Change::Profile {
            from: format!("{} {}", attached.name, attached.profile_version),
            to: format!("{} {}", offered.name, offered.profile_version),
            packs: packs.collect(),
            replaces_nodes: self.cluster.is_some(),
        }
    }

    /// Adds the engine's plan, and everything that could stop the replacement of the nodes.
    async fn check_replacements(
        &self,
        stored: &StoredCluster,
        status: &Status,
        preview: &mut ClusterPreview,
        proposal: &mut Proposal,
    ) -> Result<(), Error> {
        let context = &self.context;
        if let Err(error) = check_installed(self.name(), status) {
            proposal.reject(error);
            return Ok(());
        }

        let effect = &proposal.effect;
        proposal.protections = read_protections(context, effect, status).await?;
        let guests = &proposal.protections.guests;
        proposal.blockers.extend(guests.check_effect(effect, false));
        proposal.blockers.extend(paused_cluster_problem(stored));
        proposal.in_use = status.count_machines_in_use();

        let upgrade = |pool: &mut PoolSpec| "upgraded".clone_into(&mut pool.revision);
        preview.plan = plan_pool_edit(context, stored, upgrade, proposal).await?;
        adapt_plan_to_gateway(&mut preview.plan);
        let mut problems = plan_blocking_problems(&preview.plan);
        problems.extend(check_account_key(context, &stored.account).await);

        // The paths would refer to a document.
        let problems = problems.into_iter().map(|problem| problem.with_path(""));
        let (blockers, warnings): (Vec<_>, Vec<_>) = problems.partition(Problem::is_error);
        preview.warnings = warnings;
        if let Some(error) = blocked_plan_error(&blockers) {
            proposal.reject_unless_waived(error);
        }
        Ok(())
    }
}

/// Plans without MAAS if it is unreachable, because the offered updates are of interest anyway.
pub(crate) async fn preview_gateway_upgrade(
    context: &Context,
    name: &str,
) -> Result<ClusterPreview, Error> {
    let outage = match Box::pin(observe_and_preview(context, name)).await {
        Err(error) if is_maas_outage(&error) => error,
        preview => return preview,
    };

    let mut context = context.clone();
    context.maas.is_skipped = true;
    let mut preview = Box::pin(observe_and_preview(&context, name)).await?;
    let warning = Problem::warning(MAAS_NEEDED, "MAAS is configured, but unreachable")
        .with_evidence("cause", outage.message())
        .hint(message![
            "before you upgrade the gateway, restore the connection or skip MAAS with ",
            WITHOUT_MAAS
        ]);
    preview.warnings.push(warning);
    Ok(preview)
}

async fn observe_and_preview(context: &Context, name: &str) -> Result<ClusterPreview, Error> {
    let upgrade = GatewayUpgrade::observe(context, name).await?;
    Ok(upgrade.assess().await?.preview)
}

/// Palette does not say whether an update of a gateway keeps its nodes, so every node counts as replaced.
fn add_replacements(effect: &mut Effect, stored: &StoredCluster, status: &Status) {
    for pool in &stored.pools {
        let nodes = Target::of_nodes(status.pool(&pool.name), &status.machines).into_iter();
        effect.add_pool(&PoolChange {
            pool: &pool.name,
            nodes: nodes.map(|node| (node, Some(Cause::Replacement))).collect(),
            requested: pool.size,
            size: pool.size,
            ..PoolChange::default()
        });
    }
}

fn check_installed(name: &str, status: &Status) -> Result<(), Error> {
    match ClusterState::from_status(status) {
        ClusterState::Creating => {
            let message =
                format!("cannot upgrade gateway \"{name}\" while Palette is still installing it");
            Err(
                Error::refused(Code::UpdateWhileProvisioning.as_str(), message)
                    .with_hint("wait until the gateway is running"),
            )
        }
        ClusterState::Deleting | ClusterState::Deleted => Err(cluster_deleting_error(name)),
        ClusterState::Running | ClusterState::Error | ClusterState::Other => Ok(()),
    }
}
