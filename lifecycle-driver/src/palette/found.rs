//! What the two servers have of a cluster that exists, and how it is compared with a document.

use std::collections::BTreeSet;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{ClusterSpec, Machine, Subnet};
use palette_client::{ClusterProfile, Gateway, RepaveReason};
use sdk_transport::{Error, ErrorKind};

use super::changes::Changes;
use super::clusters::Present;
use super::facts::{BackupLocation, ProfileFound, gateways, locations, profile};
use super::going::Going;
use super::pack_values::with_ranges;
use super::part::details::Details;
use super::part::pools;
use super::part::sources::Sources;
use super::planned_update::PlannedUpdate;
use super::preflight::missing_profile;
use super::watch::Watch;
use crate::inventory::vm_hosts::Guests;
use crate::inventory::{MaasInventory, list_ids_in_maintenance};
use crate::preflight::maas::ignored_constraint_warnings;
use crate::status::Look;
use crate::status::engine_input::{EngineInput, current_spec};
use crate::{Driver, Problem};

/// What the two servers have of a cluster that exists, and of what its document names.
#[derive(Clone)]
pub(crate) struct Found {
    present: Present,
    details: Details,
    profile: Option<ClusterProfile>,
    /// That there is no such profile.
    missing: Option<Problem>,
    gateways: Vec<Gateway>,
    locations: Vec<BackupLocation>,
    machines: Vec<Machine>,
    subnets: Vec<Subnet>,
    look: Look,
    /// Why Palette asks whether nodes may be replaced, if it does.
    asked_because: Vec<RepaveReason>,
    /// The system ids of machines in maintenance.
    worked_on: BTreeSet<String>,
    guests: Guests,
}

impl Driver {
    /// The profile that a document names.
    pub(crate) async fn profile_of(
        &self,
        document: &ClusterDocument,
    ) -> Result<Option<ClusterProfile>, Error> {
        let found = profile(&self.palette, document.cluster_profile.as_ref()).await?;
        match or_missing(found, document) {
            (profile, None) => Ok(profile),
            (_, Some(it)) => Err(Error::new(ErrorKind::NotFound, it.message).with_hint(it.hint)),
        }
    }

    /// What Palette and MAAS have of a cluster, and of what its document names.
    pub(crate) async fn found(
        &self,
        document: &ClusterDocument,
        uid: &str,
    ) -> Result<Found, Error> {
        let (present, details, profile, maas, gateways, locations, worked_on) = tokio::try_join!(
            self.present(uid),
            Details::read(&self.palette, uid),
            profile(&self.palette, document.cluster_profile.as_ref()),
            MaasInventory::fetch(&self.maas, document),
            gateways(&self.palette),
            locations(&self.palette, document),
            list_ids_in_maintenance(&self.maas, &self.policy),
        )?;
        let look = Watch::of(self, &document.name, &present).before().await?;
        let asked_because = match look.repave_pending {
            true => self.palette.cluster(uid).repave().await?.spec.reasons,
            false => Vec::new(),
        };
        let held = look
            .unreleased_machines()
            .map(|machine| &*machine.system_id)
            .collect();
        let guests = Guests::list_on_hosts(&self.maas, &maas.vm_hosts, &held).await?;
        let (profile, missing) = or_missing(profile, document);
        Ok(Found {
            present,
            details,
            missing,
            profile,
            gateways,
            locations,
            machines: maas.machines?,
            subnets: maas.subnets?,
            look,
            asked_because,
            worked_on,
            guests,
        })
    }

    /// The cluster as it is, beside what the document wants.
    pub(crate) fn beside(&self, found: Found, document: &ClusterDocument) -> PlannedUpdate {
        let (present, look, profile) = (found.present, found.look, found.profile);
        let sources = Sources {
            present: &present,
            details: &found.details,
            gateways: &found.gateways,
            profile: profile.as_ref(),
            locations: &found.locations,
            look: &look,
        };
        let (mut scaled, told) = pools::autoscaled(document, &present);
        if let Some(profile) = &profile {
            scaled = with_ranges(&scaled, profile);
        }
        let mut changes = Changes::between(&sources, &scaled);
        changes.problems.extend(found.missing);
        changes.problems.extend(told);
        if look.repave_pending {
            let wanted = scaled.cluster_profile.as_ref();
            changes.wait_for(&found.asked_because, wanted, profile.as_ref());
        }
        let named = document.cluster_profile.as_ref();
        changes.no_way_back(&present, named, profile.as_ref());
        let going = Going::of(&changes, &present, &scaled, &look);
        let would_go = going.in_maintenance(&found.worked_on);
        changes
            .problems
            .extend(going.with_guests(&found.guests, &scaled));
        let mut loose = ignored_constraint_warnings(document, &found.machines);
        loose.extend(self.may_be_taken(document, &found.machines));
        loose.retain(|problem| {
            let of = problem.args.get("pool").and_then(serde_json::Value::as_str);
            changes.pools().any(|pool| Some(pool) == of)
        });
        changes.problems.extend(loose);
        let mut target = scaled.plan();
        for pool in &mut target.workers {
            // Other versions are skipped, other machines are not. Which it is has been settled.
            pool.skip_update &= !changes.replaces(&pool.id);
        }
        let spec = as_it_is(&changes, &present, &target);
        // Of the others no address is used.
        let mut subnets = found.subnets;
        subnets.retain(|subnet| Some(&subnet.id) == spec.network.subnet.as_ref());
        let world = self.world(EngineInput {
            spec: Some(&spec),
            look: Some(&look),
            machines: Some(found.machines),
            subnets,
            gateways: &found.gateways,
        });
        let bounds = scaled.workers.iter().filter_map(|pool| {
            let now = present.pools.iter().find(|now| now.name == pool.name);
            let bounds = match now {
                Some(now) => pools::future_bounds(pool, now),
                None => pool.bounds(),
            }?;
            Some((pool.name.clone(), bounds))
        });
        changes.problems.extend(would_go.clone());
        PlannedUpdate {
            would_go,
            autoscaled: bounds.collect(),
            world,
            present,
            target,
            profile,
            wanted: scaled.cluster_profile,
            details: found.details,
            locations: found.locations,
            changes,
            look,
        }
    }
}

/// The profile that a document names, or what to say if there is no such profile.
fn or_missing(
    found: ProfileFound,
    document: &ClusterDocument,
) -> (Option<ClusterProfile>, Option<Problem>) {
    match found {
        ProfileFound::Profile(profile) => (Some(*profile), None),
        ProfileFound::NotNamed => (None, None),
        missing => {
            let wanted = document.cluster_profile.clone().unwrap_or_default();
            let mut problem = missing_profile(&wanted, &missing);
            // As the client says it.
            ErrorKind::NotFound.code().clone_into(&mut problem.code);
            (None, Some(problem))
        }
    }
}

/// The cluster as Palette has it at present, as the engine sees it.
fn as_it_is(changes: &Changes, present: &Present, target: &ClusterSpec) -> ClusterSpec {
    let kubernetes = changes
        .approved_version
        .or_else(|| present.kubernetes_version());
    let workers = present.pools.iter().filter(|now| !now.is_control_plane);
    let workers = workers
        .map(|now| pools::of_palette(now).to_spec())
        .collect();
    let is_replaced = |pool: &str| changes.replaces(pool);
    current_spec(target, workers, is_replaced, |pool| {
        if let Some(now) = present.pools.iter().find(|now| now.name == pool.id) {
            let before = pool.clone();
            pools::of_palette(now).overlay(pool);
            if (&before.labels, &before.taints, before.allow_workloads)
                != (&pool.labels, &pool.taints, pool.allow_workloads)
            {
                pool.inplace_revision = Some("present".to_owned());
            }
        }
        if pool.k8s_version.is_some() && kubernetes.is_some() {
            pool.k8s_version = kubernetes;
        }
    })
}
