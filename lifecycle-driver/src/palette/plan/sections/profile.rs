//! The profile sections of a document: their validation, their steps in an update, and pending repaves.

use lifecycle_core::spec::{ClusterDocument, ClusterProfile as ProfileReference, pack_values};
use lifecycle_core::{Code, Version};
use palette_client::{ClusterProfile, Pack, PackLayer, RepaveReason};
use sdk_transport::{ErrorKind, Message, Suggestion, message};

use crate::palette::plan::diff::{
    ChangeSet, ChangeStep, DiffSources, FieldComparison, PendingRepave, ReplacedNodes,
    UpdateRequest, nodes_replaced_by_pack_edit,
};
use crate::palette::plan::profiles::compare::ProfileComparison;
use crate::palette::plan::profiles::duplicates::takes_pack_from;
use crate::palette::plan::profiles::ranges::check_ranges_unchanged;
use crate::palette::plan::profiles::settings::profile_settings;
use crate::palette::store::cluster::StoredCluster;
use crate::palette::store::ownership::{Omissions, Omitted};
use crate::palette::store::packs::{
    desired_pack_values, find_pack_by_layer, os_pack_provides_image, published_packs,
    same_pack_values,
};
use crate::palette::store::profiles::{
    AttachedProfile, CLUSTER_PROFILE, ResolvedProfile, in_scope_of, profile_key,
};
use crate::plan::settings::REMOVED;
use crate::{Change, Problem};

/// The pack of Palette eXtended Kubernetes.
const PXK_PACK: &str = "kubernetes";

/// Keeps the desired image only if the OS pack provides it. The profile and Kubernetes version are compared per pack.
pub(crate) fn read_current_os_image(sources: &DiffSources<'_>, current: &mut ClusterDocument) {
    let packs = sources
        .profiles
        .cluster_profile()
        .into_iter()
        .flat_map(published_packs);
    let os = find_pack_by_layer(packs, &PackLayer::Os);
    let is_provided = |image: &String| os.is_some_and(|os| os_pack_provides_image(os, image));
    current.image = current.image.take().filter(is_provided);
}

/// Checks that a profile is published and suits its place in the document. `stored` is the existing cluster, if any.
pub(crate) fn validate_profile(
    document: &ClusterDocument,
    resolved: &ResolvedProfile,
    stored: Option<&StoredCluster>,
) -> Vec<Problem> {
    let packs = published_packs(&resolved.profile);
    let label = resolved.label();
    let reject = |reason: &str, hint: Message| {
        vec![
            Problem::new(
                Code::Invalid,
                &resolved.entry.path,
                format!("{label} {reason}"),
            )
            .hint(hint),
        ]
    };

    if packs.is_empty() {
        let hint = message![
            "publish the profile in the Palette UI, or with ",
            in_scope_of(
                &resolved.profile.metadata,
                Suggestion::call("publish").for_object(resolved.uid())
            )
        ];
        return reject("has no published packs", hint);
    }

    let cloud = resolved
        .profile
        .spec
        .published
        .as_ref()
        .map_or("", |published| &published.cloud_type);
    if !matches!(cloud, "" | "all" | "maas") && !resolved.is_attached() {
        return reject(
            &format!("is for cloud type \"{cloud}\", not for MAAS"),
            "use a profile with cloud type \"maas\"".into(),
        );
    }

    let pack = match (
        find_pack_by_layer(packs, &PackLayer::Kubernetes),
        resolved.entry.is_addon(),
    ) {
        (Some(pack), false) => pack,
        (None, true) => return Vec::new(),
        (Some(_), true) => {
            return reject(
                "has a Kubernetes pack",
                "use a full or infrastructure profile only as `cluster_profile`".into(),
            );
        }
        (None, false) => {
            return reject(
                "has no Kubernetes pack",
                "use a full or infrastructure profile, not an add-on profile".into(),
            );
        }
    };

    let mut problems: Vec<_> = check_lxd_support(document, pack, stored)
        .into_iter()
        .collect();
    if let (Some(desired), Ok(provided)) =
        (document.kubernetes_version, pack.version.parse::<Version>())
        && provided != desired
    {
        let message = format!("`kubernetes_version` is {desired}, but {label} has {provided}");
        let hint = format!(
            "set `kubernetes_version: \"{provided}\"`, or use another version of the profile"
        );
        problems.push(Problem::new(Code::Invalid, "/kubernetes_version", message).hint(hint));
    }

    problems
}

fn check_lxd_support(
    document: &ClusterDocument,
    kubernetes: &Pack,
    stored: Option<&StoredCluster>,
) -> Option<Problem> {
    let uses_lxd = document.vm_hosts
        || document.control_plane.on_vm_hosts
        || document.workers.iter().any(|pool| pool.on_vm_hosts);
    if !uses_lxd || kubernetes.name == PXK_PACK {
        return None;
    }

    let message =
        "Palette supports LXD virtual machines only with Palette eXtended Kubernetes (PXK)";
    let problem = Problem::new(Code::Unsupported, CLUSTER_PROFILE, message)
        .with_evidence("Kubernetes pack", &kubernetes.name)
        .hint(format!(
            "use a profile with the pack \"{PXK_PACK}\", or remove `vm_hosts` and `on_vm_hosts`"
        ));

    // A cluster that already runs this way must stay manageable.
    let already_runs = stored.is_some_and(|stored| {
        (stored.config.enable_lxd_vm || stored.pools.iter().any(|pool| pool.use_lxd_vm))
            && stored.packs().any(|pack| pack.name == kubernetes.name)
    });
    Some(if already_runs {
        problem.into_warning()
    } else {
        problem
    })
}

pub(crate) fn add_profile_changes(comparison: &FieldComparison<'_>, changes: &mut ChangeSet) {
    let sources = comparison.sources;
    let document = comparison.document;
    for resolved in &sources.profiles.resolved {
        let mut profile = ProfileComparison::new(resolved);
        changes
            .problems
            .extend(validate_profile(document, resolved, Some(sources.stored)));
        changes.problems.append(&mut profile.problems);
        changes
            .omissions
            .extend(std::mem::take(&mut profile.omissions));
        changes
            .settings
            .extend(profile_settings(resolved, &profile));

        if resolved.entry.is_addon() {
            add_addon_step(resolved, profile, changes);
        } else {
            changes
                .problems
                .extend(check_ranges_unchanged(document, resolved, &profile.update));
            // No request may leave a pack in two profiles, so a profile is detached before another gets its packs.
            let detached = list_detached_profiles(sources, &mut changes.omissions).into_iter();
            let (before, after): (Vec<_>, Vec<_>) =
                detached.partition(|other| takes_pack_from(resolved, other));
            add_detach_steps(&before, changes);
            add_cluster_profile_step(resolved, profile, changes);
            add_detach_steps(&after, changes);
        }
    }

    if sources.stored.has_deferred_profile_change && document.cluster_profile.is_some() {
        check_deferred_change(&document.name, changes);
    }
}

fn add_cluster_profile_step(
    resolved: &ResolvedProfile,
    profile: ProfileComparison<'_>,
    changes: &mut ChangeSet,
) {
    let replaces = profile
        .replaced_by_variables()
        .max(profile.replaced_by_packs.clone());
    if !profile.update.needs_profile_request {
        return changes.add_settings_change(UpdateRequest::Variables, profile.details, replaces);
    }

    // Palette repaves only for some keys of a pack. A new version or variable needs approval whatever it answers.
    let is_values_only = !profile.changes_node_pack_versions()
        && profile.replaced_by_variables() == ReplacedNodes::Nothing;
    // Palette's response does not say whether the changed values reach the workers.
    let may_spare_workers = is_values_only && replaces > ReplacedNodes::ControlPlane;
    let is_certain = replaces == profile.replaced_by_packs && !may_spare_workers;
    let (replaces, is_certain) = match resolved.is_repave_required {
        Some(false) if is_values_only => (ReplacedNodes::Nothing, true),
        Some(false) => (replaces, false),
        Some(true) if replaces == ReplacedNodes::Nothing => (ReplacedNodes::Updated, false),
        _ => (replaces, is_certain),
    };

    let from = resolved
        .attached
        .as_ref()
        .map(|attached| format!("{} {}", attached.copy.name, attached.copy.profile_version));
    changes.steps.push(ChangeStep {
        request: UpdateRequest::Profile,
        change: Change::Profile {
            from: from.unwrap_or_else(|| "none".to_owned()),
            to: format!(
                "{} {}",
                resolved.profile.metadata.name, resolved.profile.spec.version
            ),
            packs: profile.details,
            replaces_nodes: replaces != ReplacedNodes::Nothing,
        },
        is_certain,
        replaces,
    });
}

pub(crate) fn addon_change(resolved: &ResolvedProfile, profile: ProfileComparison<'_>) -> Change {
    let from = resolved
        .attached
        .as_ref()
        .map(|attached| attached.copy.profile_version.clone());
    Change::AddonProfile {
        name: resolved.profile.metadata.name.clone(),
        to: if profile.update.needs_profile_request {
            Some(resolved.profile.spec.version.clone())
        } else {
            from.clone()
        },
        from,
        details: profile.details,
    }
}

fn add_addon_step(
    resolved: &ResolvedProfile,
    profile: ProfileComparison<'_>,
    changes: &mut ChangeSet,
) {
    let path = resolved.entry.path.clone();
    let request = if profile.update.needs_profile_request {
        UpdateRequest::AddonProfile(path)
    } else if profile.details.is_empty() {
        return;
    } else {
        UpdateRequest::AddonVariables(path)
    };
    changes.add_in_place(request, addon_change(resolved, profile));
}

/// Returns the add-on profiles that an earlier document has listed, and this one omits.
fn list_detached_profiles<'a>(
    sources: &DiffSources<'a>,
    omissions: &mut Omissions,
) -> Vec<&'a AttachedProfile> {
    let profiles = sources.profiles;
    // An entry that selects no profile may mean any of them.
    if !profiles.missing.is_empty() {
        omissions.unread.push("addon_profiles/".to_owned());
        return Vec::new();
    }

    let listed = profiles
        .resolved
        .iter()
        .map(|resolved| profile_key(&resolved.profile));
    let listed: Vec<String> = listed.collect();
    let unlisted = profiles.unlisted.iter();
    let omitted = unlisted
        .filter(|attached| attached.is_addon() && !listed.contains(&profile_key(&attached.source)));
    let detached = omitted.filter(|attached| {
        let setting = Omitted::new(attached.managed_name()).known_as_set(attached.applied.attached);
        sources.ownership.decide(setting, omissions)
    });
    detached.collect()
}

fn add_detach_steps(profiles: &[&AttachedProfile], changes: &mut ChangeSet) {
    for attached in profiles {
        let AttachedProfile { copy, source, .. } = attached;
        let change = Change::AddonProfile {
            name: source.metadata.name.clone(),
            from: Some(copy.profile_version.clone()),
            to: None,
            details: copy
                .packs
                .iter()
                .map(|pack| format!("remove {}", pack.name))
                .collect(),
        };
        changes
            .settings
            .change(attached.managed_name(), &copy.profile_version, REMOVED);
        changes.add_in_place(UpdateRequest::DetachProfile(profile_key(source)), change);
    }
}

/// Reports a profile change that was saved with "apply later". The next profile request supersedes that change.
fn check_deferred_change(cluster: &str, changes: &mut ChangeSet) {
    let has_step = |is_match: fn(&UpdateRequest) -> bool| {
        changes.steps.iter().any(|step| is_match(&step.request))
    };
    let hint = message![
        "apply the change in the Palette UI, or with ",
        Suggestion::ClusterCall("apply_changes").for_object(cluster)
    ];
    let problem = |start: &str| {
        let message = format!("{start} a profile change that was downloaded but not applied");
        Problem::new(Code::Unsupported, CLUSTER_PROFILE, message).hint(hint)
    };

    let problem = if has_step(|request| *request == UpdateRequest::Profile) {
        problem("this update supersedes").into_warning()
    } else if has_step(|request| {
        matches!(
            request,
            UpdateRequest::AddonProfile(_) | UpdateRequest::DetachProfile(_)
        )
    }) {
        problem("changing an add-on profile would supersede")
    } else {
        problem("the cluster has").into_warning()
    };
    changes.problems.push(problem);
}

pub(crate) fn document_reverts_pending_repave(
    reasons: &[RepaveReason],
    desired: Option<&ProfileReference>,
    profile: Option<&ClusterProfile>,
) -> bool {
    let is_reverted = |reason: &RepaveReason| {
        let reason = reason.pack.as_ref();
        let before = reason.and_then(|pack| pack.current.as_ref());
        let after = reason.and_then(|pack| pack.target.as_ref());
        let mut packs = profile.into_iter().flat_map(published_packs);
        let Some((before, pack)) =
            before.and_then(|before| Some((before, packs.find(|pack| pack.name == before.name)?)))
        else {
            return false;
        };

        let values = desired_pack_values(pack, desired);
        let is_by_variable = after.is_some_and(|after| {
            before.has_version_of(after) && !packs_differ_only_in_values(before, after)
        });
        !is_by_variable && before.has_version_of(pack) && same_pack_values(&before.values, values)
    };

    !reasons.is_empty() && reasons.iter().all(is_reverted)
}

fn packs_differ_only_in_values(before: &Pack, after: &Pack) -> bool {
    before.has_version_of(after)
        && before.values != after.values
        && pack_values(&before.values) != pack_values(&after.values)
}

/// Returns the nodes that the pending repave replaces, and the Kubernetes version that they run until then.
pub(crate) fn pending_repave_nodes(reasons: &[RepaveReason]) -> (ReplacedNodes, Option<Version>) {
    let packs = reasons.iter().filter_map(|reason| reason.pack.as_ref());
    let replaces = packs
        .clone()
        .map(|pack| match (&pack.current, &pack.target) {
            (Some(before), Some(after)) if packs_differ_only_in_values(before, after) => {
                nodes_replaced_by_pack_edit(after, &before.values, &after.values)
            }
            _ => ReplacedNodes::Updated,
        });
    let before = packs.filter_map(|pack| pack.current.as_ref());
    let kubernetes = find_pack_by_layer(before, &PackLayer::Kubernetes);
    // A reason without a pack can be a change of SSH keys, which no pool skips.
    let others = reasons.iter().filter(|reason| reason.pack.is_none());
    let replaces = replaces.chain(others.map(|_| ReplacedNodes::All));
    (
        replaces.max().unwrap_or(ReplacedNodes::Updated),
        kubernetes.and_then(|pack| Version::from_tag(pack.resolved_version())),
    )
}

/// Names the repave that awaits approval, and says what that means for this run.
pub(crate) fn pending_repave_warning(
    cluster: &str,
    reasons: &[RepaveReason],
    repave: &PendingRepave,
) -> Problem {
    let packs = reasons.iter().filter_map(|reason| {
        let Some(pack) = &reason.pack else {
            return Some(reason.message.clone()).filter(|message| !message.is_empty());
        };
        Some(match (&pack.current, &pack.target) {
            (Some(old), Some(new)) if old.has_version_of(new) => format!("{} values", old.name),
            (Some(old), Some(new)) => format!(
                "{} {} → {}",
                old.name,
                old.resolved_version(),
                new.resolved_version()
            ),
            (old, new) => old.as_ref().or(new.as_ref())?.name.clone(),
        })
    });

    let problem = if *repave == PendingRepave::Reverted {
        let message = "a repave is pending, so Palette may refuse to revert the cluster profile";
        Problem::warning(ErrorKind::StateConflict.code(), message).hint(message![
            "if Palette refuses, the only way forward is to approve the repave, which replaces nodes: use the Palette UI or ",
            Suggestion::ClusterCall("approve_repave").for_object(cluster)
        ])
    } else {
        Problem::warning(
            crate::APPROVAL_NEEDED,
            "a repave is pending, and must be approved before any other change",
        )
        .hint("review the pending changes, because approving this update approves them too")
    };
    let problem = problem.with_evidence("pending", packs.collect::<Vec<_>>().join(", "));
    if *repave == PendingRepave::AwaitsApproval(ReplacedNodes::All) {
        let scope = "unknown, so the plan lists all nodes; Palette may replace fewer";
        return problem.with_evidence("scope", scope);
    }
    problem
}
