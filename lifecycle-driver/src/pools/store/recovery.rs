//! Notes on machines that a program could not write any more, or that somebody took away.

use jiff::Timestamp;
use lifecycle_core::ClusterSpec;
use maas_client::{Event, EventFilter, Machine};
use sdk_transport::Error;

use super::annotations;
use super::annotations::{BY, CREATED, DOCUMENT, NODE_ANNOTATION, REVISION};
use super::lease::Trace;
use super::ownership::{Origin, commented, is_in_use, node_name};
use crate::Problem;
use crate::pools::codes::UNCLEAR_MACHINE;
use crate::pools::driver::PoolDriver;
use crate::pools::program::Program;
use crate::pools::snapshot::Seen;
use crate::pools::state::BetweenPolls;

/// MAAS's types of the events in which the comments of these calls stand.
const DEPLOYMENT: &str = "User starting deployment";
pub(in crate::pools) const RELEASE: &str = "User releasing node";

/// What has to be written on a machine so that its notes are whole again.
fn lost(
    machine: &Machine,
    origin: Option<&Origin>,
    name: &str,
    spec: &ClusterSpec,
) -> Vec<(&'static str, String)> {
    let notes = &machine.workload_annotations;
    let own = format!("{name}/");
    let origin = origin.filter(|it| it.node.starts_with(&own));
    let mut found = Vec::new();
    if !notes.contains_key(NODE_ANNOTATION) {
        // Its agent name says that it belongs to these pools. If there is one only, that is it; if all are given back, any will do.
        let pools = &spec.workers;
        let is_clear = pools.len() == 1 || pools.iter().all(|pool| pool.size == 0);
        let only = pools.first().filter(|_| is_clear).map(|pool| {
            let node = node_name(&pool.id, &machine.system_id);
            format!("{name}/{}/{node}", pool.id)
        });
        let node = origin.map(|it| it.node.clone()).or(only);
        found.extend(node.map(|node| (NODE_ANNOTATION, node)));
    }
    if !notes.contains_key(REVISION) {
        found.extend(origin.map(|it| (REVISION, it.revision.clone())));
    }
    found
}

impl PoolDriver {
    /// Completes the notes of machines in use, from the comments of their deployments, and sets those aside of which nobody knows the pool. They are
    /// written in MAAS as well if `writes`.
    pub(in crate::pools) async fn complete_notes(
        &self,
        seen: &mut Seen,
        spec: &ClusterSpec,
        kept: &mut BetweenPolls,
        writes: bool,
    ) -> Result<(), Error> {
        let is_incomplete = |machine: &Machine| {
            let notes = &machine.workload_annotations;
            is_in_use(machine)
                && !(notes.contains_key(NODE_ANNOTATION) && notes.contains_key(REVISION))
        };
        let incomplete = seen.held_machines().filter(|it| is_incomplete(it));
        let incomplete: Vec<Machine> = incomplete.cloned().collect();
        for machine in incomplete {
            let id = &machine.system_id;
            if !kept.looked_up.contains(id) {
                let origin = self.origin(id).await?;
                kept.looked_up.insert(id.clone());
                kept.origins.extend(origin.map(|it| (id.clone(), it)));
            }
            let found = lost(&machine, kept.origins.get(id), &seen.name, spec);
            if found.is_empty() {
                continue;
            }
            if writes {
                self.write(seen, &machine, found.clone()).await?;
            }
            seen.complete(id, found);
        }
        seen.set_unclear_aside();
        Ok(())
    }

    /// What a machine was deployed as, if a program of this kind did it.
    async fn origin(&self, system_id: &str) -> Result<Option<Origin>, Error> {
        let last = self.last_event(system_id, DEPLOYMENT).await?;
        Ok(last.and_then(|event| Origin::read(&event.description)))
    }

    /// Which other programs have given machines of the pools back since the last poll: of those that are Ready again nothing else tells.
    pub(in crate::pools) async fn given_back_by_others(
        &self,
        seen: &Seen,
        kept: &mut BetweenPolls,
    ) -> Result<Vec<Trace>, Error> {
        let mut traces = Vec::new();
        for (id, hostname) in kept.take_gone(seen) {
            let Some(event) = self.last_event(&id, RELEASE).await? else {
                continue;
            };
            let by = commented(&event.description, BY);
            let Some(program) = by.and_then(|by| Program::read(&by)) else {
                continue;
            };
            traces.push(Trace {
                program,
                hostname,
                at_ms: event.created.map_or(seen.at_ms, Timestamp::as_millisecond),
                wanted: commented(&event.description, DOCUMENT),
                differs: false,
            });
        }
        Ok(traces)
    }

    /// The latest event of this type, if the caller caused it.
    pub(in crate::pools) async fn last_event(
        &self,
        system_id: &str,
        kind: &str,
    ) -> Result<Option<Event>, Error> {
        let filter = EventFilter::new()
            .system_id([system_id.to_owned()])
            .level("DEBUG")
            .limit(1000);
        let mut events = self.maas.events().query(&filter).await?.events.into_iter();
        match events.find(|event| event.kind == kind) {
            Some(event) if self.identity.caused(&event).await? => Ok(Some(event)),
            _ => Ok(None),
        }
    }
}

impl Seen {
    fn complete(&mut self, system_id: &str, found: Vec<(&'static str, String)>) {
        let mut machines = self.machines.iter_mut();
        let Some(machine) = machines.find(|it| it.system_id == system_id) else {
            return;
        };
        let notes = &mut machine.workload_annotations;
        notes.extend(
            found
                .into_iter()
                .map(|(key, value)| (key.to_owned(), value)),
        );
        notes
            .entry(CREATED.to_owned())
            .or_insert_with(|| self.at_ms.to_string());
        if let Some(owner) = annotations::owner(notes) {
            self.owners.insert(system_id.to_owned(), owner);
        }
    }

    /// What to say of machines whose pool nobody knows.
    pub(in crate::pools) fn unclear(&self) -> impl Iterator<Item = Problem> {
        self.unclear.values().map(|machine| {
            let (name, hostname, id) = (&self.name, &machine.hostname, &machine.system_id);
            let message = format!(
                "{hostname} is in use and was taken for {name}, but nothing says for which pool: it is left as it is"
            );
            let hint = format!(
                "to keep it, write its pool on it: `maas <profile> machine set-workload-annotations {id} {NODE_ANNOTATION}={name}/POOL/{hostname}`; \
                 if nobody needs it, `maas <profile> machine release {id}`"
            );
            Problem::warning(UNCLEAR_MACHINE, message).hint(hint)
        })
    }
}
