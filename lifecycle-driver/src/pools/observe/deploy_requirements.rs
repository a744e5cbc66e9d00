//! What MAAS requires of the machines that the pools may have to deploy.

use std::collections::BTreeSet;

use lifecycle_core::Millis;
use lifecycle_core::spec::MachinePool;
use maas_client::{DeployFacts, Machine, NodeStatus};
use sdk_transport::Error;

use super::deploy_checks::DeployChecks;
use super::deploy_obstacles::{DeployObstacles, find_missing_images, find_unusable_secrets};
use super::hardware_tests::list_test_scripts;
use super::revision::has_desired_revision;
use super::snapshot::Snapshot;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::store::member::Member;
use crate::problem::Problem;

const FACTS_TTL_MS: Millis = 300_000;

#[derive(Default)]
pub(crate) struct DeployRequirements {
    pub(crate) checks: Option<DeployChecks>,
    /// The pools whose `tests` include a script that erases disks.
    pub(crate) destructively_tested: BTreeSet<String>,
    missing_images: DeployObstacles,
    images_read_ms: Option<Millis>,
    unusable_secrets: DeployObstacles,
}

impl DeployRequirements {
    /// Makes no request unless a pool may need another machine.
    pub(crate) async fn observe(
        &mut self,
        ctx: &Context,
        desired: &DesiredState,
        snapshot: &Snapshot,
    ) -> Result<(), Error> {
        let Some(document) = &desired.document else {
            return Ok(());
        };

        let machines = candidate_machines(desired, snapshot);
        let is_short = document
            .pools
            .iter()
            .any(|pool| pool_needs_machine(pool, snapshot, desired));
        let is_stale = |checks: &DeployChecks| snapshot.at_ms - checks.read_ms > FACTS_TTL_MS;
        if is_short && !machines.is_empty() && self.checks.as_ref().is_none_or(is_stale) {
            for pool in &document.pools {
                if list_test_scripts(ctx, &pool.tests)
                    .await?
                    .iter()
                    .any(|script| script.destructive)
                {
                    self.destructively_tested.insert(pool.name.clone());
                } else {
                    self.destructively_tested.remove(&pool.name);
                }
            }

            let all: Vec<&Machine> = machines
                .iter()
                .map(|(machine, _)| machine.as_machine())
                .collect();
            let mut facts = DeployFacts::gather(&ctx.maas, all).await?;
            let images: Vec<&str> = document.pools.iter().map(|pool| &*pool.image).collect();
            facts.verify_images(&ctx.maas, &images).await?;
            self.checks = Some(DeployChecks::new(snapshot.at_ms, facts));
        }

        self.unusable_secrets = find_unusable_secrets(ctx, desired);
        let checks = self.checks.as_ref().filter(|checks| !is_stale(checks));
        let images: BTreeSet<&str> = document.pools.iter().map(|pool| &*pool.image).collect();
        let are_images_stale = self
            .images_read_ms
            .is_none_or(|at_ms| snapshot.at_ms - at_ms > FACTS_TTL_MS);
        if checks.is_some_and(|checks| images.iter().all(|image| checks.has_image(image))) {
            self.missing_images.clear();
        } else if is_short && are_images_stale {
            self.missing_images = find_missing_images(ctx, desired).await?;
            self.images_read_ms = Some(snapshot.at_ms);
        }
        Ok(())
    }

    /// Returns what prevents a deployment in the pool.
    pub(crate) fn obstacle(&self, pool: &str) -> Option<&Problem> {
        let mut obstacles = self.missing_images.iter().chain(&self.unusable_secrets);
        obstacles
            .find(|(name, _)| name == pool)
            .map(|(_, problem)| problem)
    }
}

/// Returns the free machines, and the members that may be released, each with the pool that it would leave.
pub(crate) fn candidate_machines<'a>(
    desired: &DesiredState,
    snapshot: &'a Snapshot,
) -> Vec<(&'a Member, Option<&'a str>)> {
    let free = snapshot.machines().iter().filter(|machine| {
        machine.status == NodeStatus::Ready && !snapshot.owners.contains_key(&machine.system_id)
    });

    let shrinking: BTreeSet<&str> = desired
        .spec
        .pools()
        .filter(|pool| snapshot.pool_members(&pool.id).count() > pool.size as usize)
        .map(|pool| pool.id.as_str())
        .collect();
    let leaving = snapshot.members().filter_map(|(machine, owner)| {
        let pool = owner.pool.as_deref()?;
        let may_leave = !has_desired_revision(machine, desired)
            || machine.removed.is_set()
            || shrinking.contains(pool);
        (machine.status == NodeStatus::Deployed && may_leave).then_some((machine, Some(pool)))
    });

    let free = free.map(|machine| (machine, None));
    free.chain(leaving).collect()
}

fn pool_needs_machine(pool: &MachinePool, snapshot: &Snapshot, desired: &DesiredState) -> bool {
    let is_settled = |machine: &Member| {
        machine.status == NodeStatus::Deployed
            && has_desired_revision(machine, desired)
            && !machine.leaving.is_set()
            && !machine.removed.is_set()
            && !snapshot.unready.contains_key(&machine.system_id)
    };
    let members = snapshot.pool_members(&pool.name);
    members.filter(|machine| is_settled(machine)).count() < pool.size as usize
}
