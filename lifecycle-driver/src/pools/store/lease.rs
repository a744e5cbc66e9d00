//! Other programs that work on the same pools, and other documents of the same name.

use lifecycle_core::{Millis, Owner, moment_text};
use maas_client::{Machine, NodeStatus};
use sdk_transport::Error;

use super::annotations::{BY, CREATED, DOCUMENT, LEAVING, REVISION, moment};
use crate::Problem;
use crate::pools::codes::{NOT_MENTIONED, OTHER_DOCUMENT, OTHER_PROGRAM};
use crate::pools::desired::PoolsGoal;
use crate::pools::driver::PoolDriver;
use crate::pools::file::PoolsFile;
use crate::pools::poll::Poll;
use crate::pools::program::Program;
use crate::pools::snapshot::{RETURNING, Seen};
use crate::pools::state::BetweenPolls;
use crate::reconcile::operation::Reporter;

/// What another program has left on a machine of the pools.
pub(in crate::pools) struct Trace {
    pub(in crate::pools) program: Program,
    /// Where it was found.
    pub(in crate::pools) hostname: String,
    pub(in crate::pools) at_ms: Millis,
    /// What it carries out; older programs do not tell.
    pub(in crate::pools) wanted: Option<String>,
    /// Whether the machine was made from something else than is described here.
    pub(in crate::pools) differs: bool,
}

impl Trace {
    fn on(machine: &Machine, owner: &Owner, goal: &PoolsGoal) -> Option<Self> {
        let notes = &machine.workload_annotations;
        let (created, leaving) = (moment(notes, CREATED), moment(notes, LEAVING));
        let template = goal.template_of(owner);
        // One that goes is made from something else, whoever lets it go.
        let made_of = notes.get(REVISION).filter(|_| leaving.is_none());
        let compared = template.zip(made_of);
        Some(Self {
            program: Program::read(notes.get(BY)?)?,
            hostname: machine.hostname.clone(),
            at_ms: created.max(leaving)?,
            wanted: notes.get(DOCUMENT).cloned(),
            differs: compared.is_some_and(|(template, made_of)| template.revision != *made_of),
        })
    }
}

impl BetweenPolls {
    /// Says once of each other program that it works on these pools, too. The one that began first gives way to one that wants something else.
    pub(in crate::pools) fn meet(
        &mut self,
        goal: &PoolsGoal,
        seen: &Seen,
        given_back: Vec<Trace>,
        report: &Reporter,
    ) -> Result<(), Error> {
        let own = self.program(report).clone();
        let name = &goal.spec.id;
        let ours = seen.ours();
        let traces = ours.filter_map(|(machine, owner)| Trace::on(machine, owner, goal));
        for trace in traces.chain(given_back) {
            if trace.program == own || trace.at_ms <= own.since_ms {
                continue;
            }
            let differs = match &trace.wanted {
                Some(wanted) => *wanted != goal.fingerprint,
                None => trace.differs,
            };
            let (place, hostname) = (&trace.program.place, &trace.hostname);
            let deletes = trace.wanted.as_deref() == Some(NOTHING);
            // Of two that begin at one moment a deletion counts as the later one; else any will do, if both agree on it.
            let is_later = (trace.program.since_ms, deletes, place)
                > (own.since_ms, goal.fingerprint == NOTHING, &own.place);
            if differs && is_later {
                self.is_given_back = deletes;
                let does = if self.is_given_back {
                    format!("gives the machines of {name} back")
                } else {
                    format!("applies another document named {name}")
                };
                let message = format!("{place} {does} (see {hostname})");
                return Err(Error::refused(OTHER_DOCUMENT, message)
                    .with_hint("apply one document only, or give one of them another name"));
            }
            if self.met.insert(place.clone()) {
                let message = format!("{place} works on {name}, too: both go on");
                report.warn(Problem::warning(OTHER_PROGRAM, message));
            }
        }
        Ok(())
    }
}

impl PoolDriver {
    /// Gives back what this operation has taken after another program had given all machines back: that one has ended, and nobody else looks for them.
    pub(in crate::pools) async fn leave_nothing(
        &self,
        goal: &PoolsGoal,
        kept: &mut BetweenPolls,
        report: &Reporter,
    ) -> Result<(), Error> {
        let seen = Seen::look(self, &goal.spec.id, None).await?;
        let own = kept.program(report).to_string();
        let mut poll = Poll::new(self, goal, &seen, kept, report);
        for (machine, _) in seen.ours() {
            let is_new = matches!(
                machine.status,
                NodeStatus::Allocated | NodeStatus::Deploying
            );
            let by = machine.workload_annotations.get(BY);
            if is_new && by == Some(&own) {
                poll.give_away(machine, None).await?;
            }
        }
        Ok(())
    }
}

/// Who got the machines that these pools have, for those who did not know that there are any: the first of them tells.
pub(in crate::pools) fn got_by(seen: &Seen) -> Option<String> {
    let notes = |machine: &Machine, key: &str| machine.workload_annotations.get(key).cloned();
    let created = |machine: &&Machine| moment(&machine.workload_annotations, CREATED);
    let stays = |machine: &&Machine| !RETURNING.contains(&machine.status);
    let held: Vec<&Machine> = seen.held_machines().filter(stays).collect();
    let first = held
        .iter()
        .copied()
        .min_by_key(|it| (created(it), it.system_id.clone()))?;
    let mut said = match &*held {
        [_] => format!("{} has a machine already", seen.name),
        all => format!("{} has {} machines already", seen.name, all.len()),
    };
    if let Some(owner) = &first.owner {
        said.push_str(&format!(", got by {owner}"));
    }
    let program = notes(first, BY).and_then(|text| Program::read(&text));
    let host = program.and_then(|it| Some(it.place.split_once('/')?.0.to_owned()));
    if let Some(host) = host.filter(|host| !host.is_empty()) {
        said.push_str(&format!(" from {host}"));
    }
    if let Some(at) = created(&first) {
        said.push_str(&format!(" at {}", moment_text(at)));
    }
    Some(said)
}

/// The fingerprint of a program that gives all machines back.
pub(in crate::pools) const NOTHING: &str = "none";

/// Pools in MAAS that the document does not mention: they may be those of another one with this name.
pub(in crate::pools) fn not_mentioned(file: &PoolsFile, seen: &Seen) -> Option<Problem> {
    let name = &file.document.name;
    let is_mentioned = |pool: &String| file.document.pools.iter().any(|it| it.name == *pool);
    let pools = seen.ours().filter_map(|(_, owner)| owner.pool.as_ref());
    let mut missing: Vec<&str> = pools
        .filter(|pool| !is_mentioned(pool))
        .map(|pool| &**pool)
        .collect();
    missing.sort_unstable();
    missing.dedup();
    if missing.is_empty() {
        return None;
    }
    let pools = missing.join(" and ");
    let message = format!("{name} has machines in {pools}, which this document does not mention");
    let hint = "if they are to go, write the pool with `size: 0`; if another document has this name, give one of them another";
    let error = Error::refused(NOT_MENTIONED, message).with_hint(hint);
    let mut problem = Problem::from_error(&error);
    problem.position = file.positions.locate("/pools");
    Some(problem)
}
