//! Which free machines a pool can take: not those that are reserved for another one, that MAAS would refuse to deploy, or that lack a disk which the
//! pool keeps. Its own outdated machines are checked, too: the engine gives none back that would have to return and cannot.
//!
//! The engine compares machines with a pool's conditions. What it cannot know is told to it in the same way: machines that a pool can use get a tag that the
//! pool asks for, as soon as there is one that it cannot use.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::{MachinePool, PoolsDocument};
use lifecycle_core::{Millis, Rev, World};
use maas_client::{DeployFacts, DeployOptions, Machine, NodeStatus, reserved_by};
use sdk_transport::Error;

use super::driver::PoolDriver;
use super::snapshot::Seen;
use super::state::BetweenPolls;
use super::sticky;
use super::sticky::disks::{Keeps, choose};
use super::store::annotations;
use super::store::annotations::{LEAVING, REMOVED, REVISION};
use super::template::deployment;
use super::unfit::USABLE_BY;

/// So long images and free addresses are taken for what they were.
const FACTS_FOR_MS: Millis = 300_000;

/// What stands in the way of deploying a machine only until it is given back.
const WHILE_IN_USE: [&str; 4] = ["status", "owner", "locked", "addresses"];

/// A pool, with what free machines are compared with.
struct Wanted<'a> {
    pool: &'a MachinePool,
    deployment: DeployOptions,
    /// The index of the first pool with that deployment.
    like: usize,
    /// The tag of its own machines.
    tag: String,
    /// What that tag says, if disks are kept.
    comment: Option<String>,
}

/// What MAAS says of deployments of a machine: many pools want the same one.
struct Deployable<'a> {
    machine: &'a Machine,
    /// The pool that is about to give it back, unless it is free.
    leaves: Option<&'a str>,
    facts: Option<&'a DeployFacts>,
    known: BTreeMap<usize, Option<String>>,
}

impl Deployable<'_> {
    /// Why MAAS would refuse it. That there is no such image at all is said elsewhere.
    fn refusal(&mut self, wanted: &Wanted<'_>) -> Option<String> {
        let facts = self.facts.filter(|it| it.has_image(&wanted.pool.image))?;
        let check = || {
            let check = facts.check(self.machine, &wanted.deployment);
            let passes = |code: &str| self.leaves.is_some() && WHILE_IN_USE.contains(&code);
            let problems = check.problems.into_iter();
            let fatal = problems.filter(|problem| problem.fatal && !passes(&problem.code));
            let fatal: Vec<String> = fatal.map(|problem| problem.message).collect();
            (!fatal.is_empty()).then(|| fatal.join("; "))
        };
        self.known.entry(wanted.like).or_insert_with(check).clone()
    }
}

impl Wanted<'_> {
    /// Why a machine is not for this pool once it is free.
    fn refusal(&self, deployable: &mut Deployable<'_>) -> Option<String> {
        let machine = deployable.machine;
        match deployable.leaves {
            // Its kept disks are looked at right before it goes.
            Some(pool) if pool == self.pool.name => return deployable.refusal(self),
            Some(_) => return None,
            None => {}
        }
        if let Some(other) = reserved_by(&machine.tag_names, &[&self.tag]) {
            return Some(format!("reserved for another pool by the tag {other}"));
        }
        if let Some(refusal) = deployable.refusal(self) {
            return Some(refusal);
        }
        let keeps = Keeps {
            tag: &self.tag,
            disks: &self.pool.keep_disks,
        };
        let error = choose(machine, keeps, self.comment.as_deref()?).err()?;
        Some(match error.hint() {
            Some(hint) => format!("{} ({hint})", error.message()),
            None => error.message().to_owned(),
        })
    }
}

impl PoolDriver {
    /// Has the engine choose only among machines that the pools can take, and prefer a pool's own ones, `now` or later.
    ///
    /// # Errors
    /// Those of the client.
    pub(super) async fn choose_candidates(
        &self,
        document: &PoolsDocument,
        seen: &Seen,
        world: &mut World,
        kept: &mut BetweenPolls,
        now: bool,
    ) -> Result<(), Error> {
        sticky::bind(document, world, now);
        let is_free = |machine: &&Machine| {
            machine.status == NodeStatus::Ready && !seen.owners.contains_key(&machine.system_id)
        };
        let free = seen.machines.iter().filter(is_free);
        let free = free.map(|machine| (machine, None));
        let outdated = seen.ours().filter_map(|(machine, owner)| {
            let pool = owner.pool.as_deref()?;
            let noted = machine.workload_annotations.get(REVISION);
            let goes = machine.status == NodeStatus::Deployed && noted != revision(pool, world);
            goes.then_some((machine, Some(pool)))
        });
        let machines: Vec<(&Machine, Option<&str>)> = free.chain(outdated).collect();
        // At rest nothing more is asked.
        let is_short = document.pools.iter().any(|pool| lacks(pool, seen, world));
        let facts = &mut kept.candidates.facts;
        let is_old = |(at_ms, _): &(Millis, _)| seen.at_ms - at_ms > FACTS_FOR_MS;
        if is_short && !machines.is_empty() && facts.as_ref().is_none_or(is_old) {
            let all: Vec<&Machine> = machines.iter().map(|(machine, _)| *machine).collect();
            let now = DeployFacts::gather(&self.maas, all).await?;
            *facts = Some((seen.at_ms, now));
        }
        let mut wanted: Vec<Wanted<'_>> = Vec::with_capacity(document.pools.len());
        for pool in &document.pools {
            let tag = annotations::pool_tag(&document.name, &pool.name);
            let comment = if is_short && !pool.keep_disks.is_empty() {
                Some(self.comment_of(&tag).await?.unwrap_or_default())
            } else {
                None
            };
            let deployment = deployment(pool);
            let like = wanted
                .iter()
                .take_while(|it| it.deployment != deployment)
                .count();
            wanted.push(Wanted {
                pool,
                deployment,
                like,
                tag,
                comment,
            });
        }
        let facts = facts.as_ref().map(|(_, facts)| facts);
        let machines = machines.into_iter().map(|(machine, leaves)| {
            let deployable = Deployable {
                machine,
                leaves,
                facts,
                known: BTreeMap::new(),
            };
            (&*machine.system_id, deployable)
        });
        kept.candidates.unfit = leave_out(&wanted, machines.collect(), world);
        Ok(())
    }
}

/// What machines of a pool are to be made from.
fn revision<'a>(pool: &str, world: &'a World) -> Option<&'a Rev> {
    let mut specs = world.desired.clusters.iter();
    specs.find_map(|spec| Some(&spec.pool(pool)?.revision))
}

/// Whether a pool may need another machine now.
fn lacks(pool: &MachinePool, seen: &Seen, world: &World) -> bool {
    let revision = revision(&pool.name, world);
    let is_settled = |machine: &Machine| {
        let marks = &machine.workload_annotations;
        machine.status == NodeStatus::Deployed
            && marks.get(REVISION) == revision
            && !marks.contains_key(LEAVING)
            && !marks.contains_key(REMOVED)
            && !seen.unready.contains_key(&machine.system_id)
    };
    let own = seen
        .ours()
        .filter(|(machine, owner)| owner.pool.as_ref() == Some(&pool.name) && is_settled(machine));
    own.count() < pool.size as usize
}

/// Has the engine leave out machines that a pool cannot use. Their host names, by the reason.
fn leave_out(
    wanted: &[Wanted<'_>],
    mut machines: BTreeMap<&str, Deployable<'_>>,
    world: &mut World,
) -> BTreeMap<String, BTreeSet<String>> {
    let mut reasons: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    let mut refused: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for observed in &world.observed.machines {
        let Some(mut deployable) = machines.remove(&*observed.system_id) else {
            continue;
        };
        let machine = deployable.machine;
        let specs = world.desired.clusters.iter().flat_map(|it| &it.workers);
        let fitting = wanted.iter().zip(specs);
        for (wanted, _) in fitting.filter(|(_, spec)| observed.fits(spec)) {
            if let Some(why) = wanted.refusal(&mut deployable) {
                let hostnames = reasons.entry(why).or_default();
                hostnames.insert(machine.hostname.clone());
                let of_pool = refused.entry(&*wanted.pool.name).or_default();
                of_pool.insert(&*machine.system_id);
            }
        }
    }
    // Pools that ask for the same are planned as one: they keep asking for the same.
    let mut alike: BTreeMap<BTreeSet<&str>, Vec<&str>> = BTreeMap::new();
    for (pool, machines) in refused {
        alike.entry(machines).or_default().push(pool);
    }
    for (refused, pools) in alike {
        let tag = format!("{USABLE_BY}{}", pools.join("-"));
        for machine in &mut world.observed.machines {
            if !refused.contains(&*machine.system_id) {
                machine.tags.push(tag.clone());
            }
        }
        let specs = world.desired.clusters.iter_mut();
        for spec in specs.flat_map(|it| &mut it.workers) {
            if pools.contains(&&*spec.id) {
                spec.tags.push(tag.clone());
            }
        }
    }
    reasons
}
