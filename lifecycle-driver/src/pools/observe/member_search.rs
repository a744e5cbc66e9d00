//! Finds the machines of one document, and decides when that takes a search of the region.
//!
//! An agent name or an adoption tag finds most members. The others are read by system ID, from an earlier read or from the
//! member list that a run stores. A search lists other people's machines, because a member can move
//! to any zone or resource pool.

use std::collections::BTreeSet;

use lifecycle_core::Millis;
use maas_client::MachineFilter;
use sdk_transport::{Error, ErrorKind};

use super::revision::has_desired_revision;
use crate::inventory::cache::restrict_filter;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::known_members::MemberSource;
use crate::pools::store::annotations::{adoption_tag, agent_name};
use crate::pools::store::list_members;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::{
    INSTALLED_STATUSES, RELEASE_STATUSES, UNINSTALLED_STATUSES, has_left_pool,
};
use crate::problem::ignore_error_kinds;

pub(crate) type Ids = BTreeSet<String>;

pub(crate) fn ids_of(machines: &[Member]) -> Ids {
    machines
        .iter()
        .map(|machine| machine.system_id.clone())
        .collect()
}

/// Lists the machines that match a filter and, if given, one of the system IDs.
pub(crate) async fn list_among(
    ctx: &Context,
    filter: MachineFilter,
    only: Option<&Ids>,
) -> Result<Vec<Member>, Error> {
    let mut machines = Vec::new();
    for request in restrict_filter(filter, only) {
        machines.extend(list_members(ctx, &request).await?);
    }
    Ok(machines)
}

pub(crate) fn is_annotated_for(machine: &Member, name: &str) -> bool {
    machine
        .assignment
        .as_ref()
        .is_some_and(|owner| owner.cluster == name)
}

/// Whether the command may allocate or release a machine, and has not searched the region yet.
pub(crate) fn must_search_before_change(
    ctx: &Context,
    name: &str,
    desired: Option<&DesiredState>,
    claimed: &[Member],
) -> bool {
    !ctx.known_members.has_searched(name)
        && (ctx.requires_search
            || desired.is_some_and(|desired| !are_pools_complete(desired, claimed)))
}

fn are_pools_complete(desired: &DesiredState, claimed: &[Member]) -> bool {
    let members = claimed
        .iter()
        .filter(|member| !has_left_pool(member) && member.disowned_by().is_none());
    let is_staying = |member: &Member| {
        has_desired_revision(member, desired)
            && !member.leaving.is_set()
            && !member.removed.is_set()
    };
    let size_of_pool = |pool: &str| {
        members
            .clone()
            .filter(|member| member.pool_name() == pool)
            .count()
    };

    members.clone().all(is_staying)
        && desired
            .spec
            .pools()
            .all(|pool| size_of_pool(&pool.id) == pool.size as usize)
}

/// One read of the machines that have the agent name or the annotations of a document, and are not being released.
pub(crate) struct MemberSearch<'a> {
    ctx: &'a Context,
    name: &'a str,
    /// The only machines to read.
    only: Option<&'a Ids>,
    claimed: Vec<Member>,
    found: Ids,
}

impl<'a> MemberSearch<'a> {
    pub(crate) fn new(ctx: &'a Context, name: &'a str, only: Option<&'a Ids>) -> Self {
        Self {
            ctx,
            name,
            only,
            claimed: Vec::new(),
            found: Ids::new(),
        }
    }

    /// Returns the time of the read, and the machines. `known` are those of an earlier read. `desired` is given if the
    /// caller may allocate or release machines.
    pub(crate) async fn run(
        mut self,
        known: Option<&Ids>,
        desired: Option<&DesiredState>,
    ) -> Result<(Millis, Vec<Member>), Error> {
        let Self {
            ctx, name, only, ..
        } = self;

        ctx.require_pools_support().await?;
        let at_ms = self.read_by_agent_name_and_tag().await?;

        let listed = match known {
            Some(_) => None,
            None => self.stored_member_list().await?,
        };
        let mut adopted = ctx.adopted.system_ids(name);
        adopted.extend(listed.iter().flatten().cloned());
        if let Some(expected) = known.or(listed.as_ref()) {
            self.read_without_agent_name(Some(&self.missing(expected)))
                .await?;
        }
        let lost_adopted = self.missing(&adopted);
        self.read_with_other_agent_name(Some(&lost_adopted)).await?;

        // A member that was read by its system ID can have a later list.
        let is_unsure =
            known.is_none() && (listed.is_none() || self.stored_member_list().await? != listed);
        let precedes_change =
            only.is_none() && must_search_before_change(ctx, name, desired, &self.claimed);
        if is_unsure || precedes_change {
            self.read_without_agent_name(None).await?;
            if precedes_change || ctx.adopted.is_search_due(name, at_ms) {
                self.read_with_other_agent_name(None).await?;
                ctx.adopted.mark_searched(name, at_ms);
            }
        }

        let adopted = self.claimed.iter().filter(|member| member.adopted.is_set());
        ctx.adopted.update(
            name,
            adopted.map(|member| member.system_id.clone()).collect(),
            &lost_adopted,
        );
        if only.is_none() {
            let source = if is_unsure || precedes_change {
                MemberSource::Search
            } else {
                MemberSource::Read
            };
            ctx.known_members.add(name, self.found, source);
        }
        Ok((at_ms, self.claimed))
    }

    async fn read_by_agent_name_and_tag(&mut self) -> Result<Millis, Error> {
        let Self {
            ctx, name, only, ..
        } = *self;

        let started = ctx.clock.uncorrected();
        self.claimed = list_among(
            ctx,
            MachineFilter::new().agent_name([agent_name(name)]),
            only,
        )
        .await?;
        self.found = ids_of(&self.claimed);
        // The first response reveals the skew of the local clock.
        let at_ms = ctx.clock.correct_skew(started).as_millisecond();

        let tagged = list_among(ctx, MachineFilter::new().tags([adoption_tag(name)]), only).await;
        // MAAS rejects a filter by a tag that does not exist.
        self.add(ignore_error_kinds(&[ErrorKind::BadRequest], tagged)?.unwrap_or_default());
        Ok(at_ms)
    }

    /// Returns the union of the lists on the caller's machines, unless it omits one of those machines.
    async fn stored_member_list(&self) -> Result<Option<Ids>, Error> {
        let caller = self.ctx.identity.resolve_caller(&self.claimed).await?;
        let mut own = self.claimed.iter().filter(|member| caller.owns(member));
        let listed: Ids = own
            .clone()
            .flat_map(|member| &member.listed_members)
            .cloned()
            .collect();

        let is_current = !listed.is_empty() && own.all(|member| listed.contains(&member.system_id));
        Ok(is_current.then_some(listed))
    }

    /// A machine loses its agent name when it is marked Broken, and when its release fails.
    async fn read_without_agent_name(&mut self, among: Option<&Ids>) -> Result<(), Error> {
        let held = [&INSTALLED_STATUSES[..], &UNINSTALLED_STATUSES].concat();
        // The typed filter rejects an empty string, which could be an unset variable.
        let filter = MachineFilter::new().status(held).extra("agent_name", "");

        self.add(list_among(self.ctx, filter, among).await?);
        Ok(())
    }

    /// Deploying a member also changes its agent name, so another tool's agent name counts only after an adoption.
    async fn read_with_other_agent_name(&mut self, among: Option<&Ids>) -> Result<(), Error> {
        let mut filter = MachineFilter::new().status(INSTALLED_STATUSES);
        if among.is_none() {
            let mut excluded = vec![String::new()];
            // All documents of a set share the response to an identical request.
            excluded.extend((!self.ctx.forecast.is_enabled()).then(|| agent_name(self.name)));
            filter = filter.extra("not_agent_name", excluded);
        }

        let mut machines = list_among(self.ctx, filter, among).await?;
        machines.retain(|member| member.adopted.is_set());
        self.add(machines);
        Ok(())
    }

    fn missing(&self, expected: &Ids) -> Ids {
        let is_requested = |id: &&String| self.only.is_none_or(|only| only.contains(*id));
        expected
            .difference(&self.found)
            .filter(is_requested)
            .cloned()
            .collect()
    }

    fn add(&mut self, machines: Vec<Member>) {
        self.claimed.extend(machines.into_iter().filter(|member| {
            (is_annotated_for(member, self.name) || member.disowned_by() == Some(self.name))
                && !RELEASE_STATUSES.contains(&member.status)
                && self.found.insert(member.system_id.clone())
        }));
    }
}
