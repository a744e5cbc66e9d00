//! Palette rejects a request that leaves one pack in two profiles of a cluster (`DuplicateClusterPacksForbidden`).

use std::collections::BTreeSet;

use lifecycle_core::Code;
use palette_client::{Pack, PackType};

use crate::Problem;
use crate::palette::plan::diff::{ChangeSet, UpdateRequest};
use crate::palette::store::packs::{desired_pack_values, published_packs};
use crate::palette::store::profiles::{
    AttachedProfile, ObservedProfiles, ResolvedProfile, profile_key,
};

/// With this value, a cluster can have a pack several times.
const ALIAS_KEY: &str = "spectrocloud.com/display-name:";

/// Returns the name by which Palette tells the packs of a cluster apart.
fn instance_name(pack: &Pack, values: &str) -> Option<String> {
    let alias = values
        .lines()
        .find_map(|line| line.trim_start().strip_prefix(ALIAS_KEY));
    let name = alias.map_or(&*pack.name, |alias| alias.trim().trim_matches(['"', '\'']));
    (pack.kind != Some(PackType::Manifest)).then(|| name.to_owned())
}

fn current_packs(attached: &AttachedProfile) -> BTreeSet<String> {
    let packs = attached.copy.packs.iter();
    packs
        .filter_map(|pack| instance_name(pack, &pack.values))
        .collect()
}

fn desired_packs(resolved: &ResolvedProfile) -> BTreeSet<String> {
    let desired = Some(&resolved.entry.desired);
    let packs = published_packs(&resolved.profile).iter();
    packs
        .filter_map(|pack| instance_name(pack, desired_pack_values(pack, desired)))
        .collect()
}

fn gained_packs(resolved: &ResolvedProfile) -> BTreeSet<String> {
    let current = resolved.attached.as_ref().map(current_packs);
    &desired_packs(resolved) - &current.unwrap_or_default()
}

/// Returns whether a profile gets a pack that `other` has now.
pub(crate) fn takes_pack_from(resolved: &ResolvedProfile, other: &AttachedProfile) -> bool {
    !gained_packs(resolved).is_disjoint(&current_packs(other))
}

/// Returns the profile at `path`, followed by those that its request must update too because they give up a pack to it.
pub(crate) fn profiles_of_request<'a>(
    profiles: &'a ObservedProfiles,
    path: &str,
) -> Vec<&'a ResolvedProfile> {
    let mut group = Vec::from_iter(profiles.at(path));
    let mut next = 0;
    while let Some(taker) = group.get(next).copied() {
        for giver in &profiles.resolved {
            let is_new = group
                .iter()
                .all(|known| known.entry.path != giver.entry.path);
            if is_new
                && giver
                    .attached
                    .iter()
                    .any(|attached| takes_pack_from(taker, attached))
            {
                group.push(giver);
            }
        }
        next += 1;
    }
    group
}

/// Returns whether the profile gets a pack that another profile of the cluster has now.
pub(crate) fn takes_any_pack(profiles: &ObservedProfiles, resolved: &ResolvedProfile) -> bool {
    profiles
        .attached()
        .any(|other| takes_pack_from(resolved, other))
}

/// Returns an error for each pack that the document adds to a second profile.
pub(crate) fn check_duplicate_packs(
    profiles: &ObservedProfiles,
    changes: &ChangeSet,
) -> Vec<Problem> {
    let staying = profiles.unlisted.iter().filter(|attached| {
        let detachment = UpdateRequest::DetachProfile(profile_key(&attached.source));
        changes.steps.iter().all(|step| step.request != detachment)
    });
    let listed = profiles.resolved.iter();
    let listed = listed.map(|resolved| (&resolved.profile.metadata.name, desired_packs(resolved)));
    let unlisted = staying.map(|attached| (&attached.copy.name, current_packs(attached)));
    let all: Vec<_> = listed.chain(unlisted).collect();

    let mut reported = BTreeSet::new();
    let mut problems = Vec::new();
    for (index, resolved) in profiles.resolved.iter().enumerate() {
        for pack in gained_packs(resolved) {
            let mut others = all.iter().enumerate();
            let other = others.find(|(at, (_, packs))| *at != index && packs.contains(&pack));
            if let Some((_, (other, _))) = other
                && reported.insert(pack.clone())
            {
                let message = format!(
                    "pack \"{pack}\" is in {} and in profile \"{other}\", which Palette rejects",
                    resolved.label()
                );
                let problem = Problem::new(Code::DuplicateField, &resolved.entry.path, message);
                problems.push(problem.hint("use a version of one profile that lacks the pack"));
            }
        }
    }
    problems
}
