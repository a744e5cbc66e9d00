//! What an operation on pools keeps between two polls.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{ClusterObs, ClusterSpec, Decision, Memory, Millis, Verdict};
use maas_client::Machine;
use sdk_transport::Error;

use super::guard::Unagreed;
use super::hooks::HookRuns;
use super::losses::Losses;
use super::nodes::HeldUp;
use super::program::{OwnProgram, Program};
use super::repair::Repairs;
use super::snapshot::Seen;
use super::store::annotations::{BY, DOCUMENT};
use super::store::ownership::Origin;
use super::unfit::{Candidates, without_tag};
use super::unready::Unready;
use super::unreturned::Unreturned;
use crate::Problem;
use crate::reconcile::operation::Reporter;
use crate::status::{Look, count};

/// So long a program may take to write on a machine that it has allocated it.
const JUST_TAKEN_MS: Millis = 120_000;

/// Machines by their system ids and host names.
pub(super) type Hosts = Vec<(String, String)>;

/// What one operation keeps between two polls. Losing it is safe.
#[derive(Default)]
pub(super) struct BetweenPolls {
    pub(super) memory: Memory,
    pub(super) record: ClusterObs,
    pub(super) candidates: Candidates,
    /// Deployed machines that are not ready, by system id.
    pub(super) unready: BTreeMap<String, Unready>,
    pub(super) hooks: HookRuns,
    pub(super) repairs: Repairs,
    /// Workers whose pods cannot leave now, by system id.
    pub(super) held_up: BTreeMap<String, HeldUp>,
    /// The uids of the pods that each cordoned worker had first, by system id.
    pub(super) draining: BTreeMap<String, BTreeSet<String>>,
    /// What is noted in MAAS of the memory.
    pub(super) noted: String,
    /// The newest event of MAAS that was read.
    pub(super) newest: Option<i64>,
    program: Option<OwnProgram>,
    /// That of the goal.
    pub(super) fingerprint: String,
    /// Machines that were mended, by system id: MAAS finds them by that only.
    pub(super) mended: Option<Vec<String>>,
    /// Allocated machines on which nobody has written yet whose they are, by system id, and since when they are seen.
    just_taken: BTreeMap<String, Millis>,
    /// Machines that this operation has given back itself.
    pub(super) given_back: BTreeSet<String>,
    /// Machines whose deployment was looked up already.
    pub(super) looked_up: BTreeSet<String>,
    /// What they were deployed as.
    pub(super) origins: BTreeMap<String, Origin>,
    /// A server of a pool whose machines stay the same ones is about to be Ready.
    pub(super) awaits_server: bool,
    pub(super) is_endless: bool,
    /// What was warned of already.
    pub(super) warned: BTreeSet<String>,
    /// How often MAAS refused to deploy a machine, by system id.
    pub(super) refusals: BTreeMap<String, u32>,
    /// Machines that were given back and are still there, by system id.
    pub(super) unreturned: BTreeMap<String, Unreturned>,
    /// Whether another program gives all machines back.
    pub(super) is_given_back: bool,
    /// Other programs that were seen at work.
    pub(super) met: BTreeSet<String>,
    /// What would be needed beyond what somebody has agreed to.
    pub(super) unagreed: Unagreed,
    /// The fingerprint of the document whose plan has passed the check against `max_lost`.
    pub(super) within_limit: Option<String>,
    /// The machines that the current change has lost.
    pub(super) losses: Losses,
    /// Why a repair has not replaced a machine at the last poll.
    pub(super) unusable_user_data: Option<Error>,
    /// Whether the caller has owned a member at any poll. Other users' machines cannot block the operation after that.
    pub(super) has_had_members: bool,
    /// The machines that there were before the first poll.
    pub(super) there: Hosts,
    /// How many machines are ready and made as described.
    pub(super) done: u32,
    /// What the last poll showed.
    pub(super) before: Look,
}

impl BetweenPolls {
    /// How many machines are ready, and how many there are to be; of pools that are given back, how many are.
    pub(super) fn progress(&self, spec: &ClusterSpec) -> (u8, u32, u32) {
        let look = &self.before;
        if spec.delete_requested_ms.is_some() {
            let left = count(look.machines.iter());
            let total = count(self.given_back.iter()) + left;
            return share(total - left, total);
        }
        let total = spec.pools().map(|pool| pool.size).sum();
        share(self.done.min(total), total)
    }

    /// Why actions of the last decision were held back.
    pub(super) fn take_refusal(&mut self) -> Option<Error> {
        let user_data = self.unusable_user_data.take();
        self.losses.take_refusal().or(user_data)
    }

    /// Tells others that work on the same pools since when this operation does.
    pub(super) fn began(&mut self, since_ms: Millis) {
        self.program = Some(OwnProgram::begin(since_ms));
    }

    /// Who this is, for others that work on the same pools.
    pub(super) fn program(&mut self, report: &Reporter) -> &Program {
        let began = || OwnProgram::begin(report.now_ms());
        &self.program.get_or_insert_with(began).program
    }

    /// Which program takes a machine or lets it go, and what it carries out.
    pub(super) fn signature(&mut self, report: &Reporter) -> [(&'static str, String); 2] {
        let by = self.program(report).to_string();
        [(BY, by), (DOCUMENT, self.fingerprint.clone())]
    }

    /// Whether another program may be about to write on this machine whose it is.
    pub(super) fn is_just_taken(&self, system_id: &str, now: Millis) -> bool {
        let since = self.just_taken.get(system_id);
        since.is_none_or(|since| now.saturating_sub(*since) < JUST_TAKEN_MS)
    }

    /// Machines that were there at the last poll and are gone, although this operation has not given them back: system ids and host names.
    pub(super) fn take_gone(&mut self, seen: &Seen) -> Hosts {
        let before = self.before.machines.iter();
        let before = before.map(|it| (it.system_id.clone(), it.hostname.clone()));
        let mut others = std::mem::take(&mut self.there);
        others.extend(before);
        others.retain(|(id, _)| !seen.owners.contains_key(id));
        others.retain(|(id, _)| !self.given_back.remove(id));
        others
    }

    pub(super) fn see_just_taken(&mut self, seen: &Seen) {
        let known = std::mem::take(&mut self.just_taken);
        let nameless = seen.ours().filter(|(_, owner)| owner.node.is_none());
        let since = nameless.map(|(machine, _)| {
            let id = machine.system_id.clone();
            let since = known.get(&id).copied().unwrap_or(seen.at_ms);
            (id, since)
        });
        self.just_taken = since.collect();
    }

    /// Whether something is waited for that ends by itself.
    pub(super) fn is_waiting(&self, now: Millis) -> bool {
        let mut unready = self.unready.values();
        let mut just_taken = self.just_taken.keys();
        unready.any(|it| !it.is_late(now))
            || just_taken.any(|id| self.is_just_taken(id, now))
            || self.hooks.is_waiting(now)
            || self.returns_later(now)
            || self.repairs.is_at_work()
            || !self.is_endless && self.repairs.is_waiting()
    }

    /// Whether a machine that has failed will be tried again within a day.
    pub(super) fn is_left_alone(&self, now: Millis) -> bool {
        let mut left_alone = self.memory.machines.values();
        let soon = now..now.saturating_add(86_400_000);
        left_alone.any(|it| it.quarantined_until_ms.is_some_and(|at| soon.contains(&at)))
    }

    /// Whether a drain was taken back a short time ago: the engine waits before it begins another.
    pub(super) fn holds_off(&self, now: Millis, hold_off: Millis) -> bool {
        let mut cancelled = self
            .memory
            .pools
            .values()
            .filter_map(|it| it.last_cancel_ms);
        cancelled.any(|at| now - at < hold_off)
    }

    /// What the engine waits for, and which machines do not fit.
    pub(super) fn reasons(&self, decision: &Decision) -> Vec<String> {
        let said = decision.explain.iter();
        let waits = said.filter(|it| it.verdict != Verdict::Did);
        let waits = waits.map(|it| format!("{}: {}", it.subject, it.message));
        let waits = waits.map(|text| without_tag(&text).unwrap_or(text));
        let waits = self.unreturned().chain(waits);
        waits.chain(self.candidates.reasons()).collect()
    }

    /// Whether a machine is to be given back now, or again.
    pub(super) fn may_return(&self, system_id: &str, now: Millis) -> bool {
        let tried = self.unreturned.get(system_id);
        tried.is_none_or(|it| it.is_due(self.is_endless, now))
    }

    /// Whether one that MAAS has refused is tried again soon.
    pub(super) fn returns_later(&self, now: Millis) -> bool {
        self.unreturned.values().any(|it| it.returns_later(now))
    }

    /// Notes that a machine was given back, or why MAAS has not taken it. The latter is reported once.
    pub(super) fn was_given_back(
        &mut self,
        machine: &Machine,
        refusal: Option<&Error>,
        report: &Reporter,
    ) {
        let (id, now) = (machine.system_id.clone(), report.now_ms());
        let tried = self.unreturned.entry(id);
        let tried = tried.or_insert_with(|| Unreturned::new(machine, now));
        tried.again(machine, refusal, now);
        if let Some(error) = refusal {
            let mut problem = Problem::from_error(error);
            problem.message = format!(
                "{} is not given back yet: {}",
                machine.hostname, problem.message
            );
            self.warn(problem, report);
        }
    }

    /// What MAAS says of machines that it does not take back.
    pub(super) fn unreturned(&self) -> impl Iterator<Item = String> {
        self.unreturned.values().filter_map(Unreturned::refusal)
    }

    /// Tells a problem once.
    pub(super) fn warn(&mut self, problem: Problem, report: &Reporter) {
        if self.warned.insert(problem.message.clone()) {
            report.warn(problem);
        }
    }

    /// Says something once; whether it was new.
    pub(super) fn tell_once(&mut self, words: String, report: &Reporter) -> bool {
        let is_new = self.warned.insert(words.clone());
        if is_new {
            report.step(words);
        }
        is_new
    }

    /// For an operation that does not end: what exists because of it is no news.
    pub(super) fn endless(repairs: Repairs) -> Self {
        Self {
            is_endless: true,
            repairs,
            ..Self::default()
        }
    }

    pub(super) fn repairing(repairs: Repairs) -> Self {
        Self {
            repairs,
            ..Self::default()
        }
    }

    /// Another document is carried out from now on.
    pub(super) fn begin_anew(&mut self) {
        self.program = None;
        self.warned.clear();
    }
}

/// As progress: percent, what is done, and how much there is.
pub(super) fn share(done: u32, total: u32) -> (u8, u32, u32) {
    let percent = done.saturating_mul(100) / total.max(1);
    (u8::try_from(percent).unwrap_or(100), done, total)
}
