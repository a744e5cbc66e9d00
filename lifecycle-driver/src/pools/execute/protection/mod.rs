//! The writes that keep the machines and disks of `same_machine` pools.

pub(crate) mod checks;
pub(crate) mod exposed;
pub(crate) mod hiding;
pub(crate) mod tags;

use lifecycle_core::ClusterSpec;
use sdk_transport::{Error, ErrorKind};

use self::hiding::finish_releases;
use crate::Problem;
use crate::Risk;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::observe::protections::Protections;
use crate::pools::observe::protections::may_release_member;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::plan::harms::formerly_kept_disks_at_risk;
use crate::pools::store::annotations::pool_tag;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::RELEASE_STATUSES;
use crate::pools::store::protection::writes::store_protection;

/// Stores the members' protection. Returns the system IDs of the machines that it changed.
pub(crate) async fn save_protections(
    protections: &mut Protections,
    ctx: &Context,
    desired: &DesiredState,
    snapshot: &Snapshot,
) -> Result<Vec<String>, Error> {
    ctx.limits
        .check_settings(&protections.changed_settings(snapshot))?;

    // The stored list is the only evidence for refusing an update that wipes these disks.
    let may_lose_data = ctx.limits.allowed_risks().contains(&Risk::DataLoss);
    let is_held = |member: &Member| {
        formerly_kept_disks_at_risk(protections, member).is_some()
            && desired
                .spec
                .pool(member.pool_name())
                .is_some_and(|pool| may_release_member(pool, desired, snapshot))
    };
    let mut members: Vec<_> = snapshot.member_machines().collect();
    members.retain(|member| may_lose_data || !is_held(member));

    let stored = async {
        for member in &members {
            protections
                .erasure
                .store_changes(ctx, member, &protections.settings)
                .await?;
        }

        store_protection(ctx, &members, &protections.settings, &mut protections.lists).await
    };
    stored.await.map_err(|error| match error.kind() {
            ErrorKind::Forbidden => error.with_hint(
                "changes to `same_machine` and `keep_disks` require an administrator's right to edit tags; grant it to this MAAS user",
            ),
            _ => error,
        })
}

/// Hides the kept disks of released machines, and untags the machines that no pool wants back. Returns the system
/// IDs of those machines, and warnings about disks that could not be hidden.
pub(crate) async fn finish_all_releases(
    protections: &Protections,
    ctx: &Context,
    spec: &ClusterSpec,
    snapshot: &mut Snapshot,
) -> Result<(Vec<String>, Vec<Problem>), Error> {
    let mut changed = Vec::new();
    let mut warnings = Vec::new();
    for pool in spec
        .pools()
        .filter(|pool| protections.tagged_pools.contains(&pool.id))
    {
        let settings = &protections.settings;
        let members = snapshot.pool_members(&pool.id);
        let in_place = members.filter(|member| {
            !member.leaving.is_set()
                && !member.removed.is_set()
                && !RELEASE_STATUSES.contains(&member.status)
        });
        let has_room = in_place.count() < pool.size as usize;
        // Another controller may have released a member since the snapshot, in order to redeploy it.
        let may_return = |member: &Member| {
            snapshot.owners.contains_key(&member.system_id)
                || has_room && protections.of(member, &pool.id).stays
        };

        let finished =
            finish_releases(ctx, &pool.id, settings, &protections.lists, may_return).await?;
        let tag = pool_tag(&settings.name, &pool.id);
        for system_id in &finished.untagged {
            snapshot.update_machine(system_id, |member| member.without_pool_tag(&tag));
        }
        changed.extend(finished.untagged);
        warnings.extend(finished.warnings);
    }

    Ok((changed, warnings))
}
