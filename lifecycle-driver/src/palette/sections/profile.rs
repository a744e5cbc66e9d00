//! Comparison and update of the cluster profile: its version, pack values and variables.

use std::ops::ControlFlow;

use lifecycle_core::spec::{ClusterDocument, ClusterProfile as ProfileDocument, pack_values};
use lifecycle_core::{Code, Millis, Version};
use palette_client::{
    ApplyAction, Client, ClusterProfile, ClusterProfileTemplate, Pack, PackLayer, PackOptions,
    ProfileOptions, ProfileValuesOptions, ProfilesOptions, RepaveReason,
    Variable as VariableOptions,
};
use sdk_transport::{Error, ErrorKind, Suggestion, message};
use serde_json::Value;

use super::packs::{
    build_pack_override, describe_pack, desired_pack_values, find_pack_by_layer,
    os_pack_provides_image, pack_version, published_packs, validate_document_against_profile,
};
use crate::palette::diff::{
    ChangeSet, ChangeStep, ClusterDiff, DiffSources, FieldComparison, ReplacedNodes, UpdateRequest,
    UpdateSender, nodes_replaced_by_pack_edit, nodes_replaced_by_pack_version,
};
use crate::palette::stored_cluster::{
    ClusterState, StoredCluster, Variable, cluster_to_status, fetch_cluster,
    fetch_optional_cluster_field, string_or_empty,
};
use crate::plan::diff::escape_pointer;
use crate::problem::did_you_mean_hint;
use crate::reconcile::{poll_until, without_timeout};
use crate::{Change, Problem};

/// Palette may take this long after a profile change to request a repave.
const REPAVE_REQUEST_DELAY_MS: Millis = 30_000;

/// Keeps the desired image only if the OS pack provides it. The profile and Kubernetes version are compared per pack.
pub(crate) fn read_current_os_image(sources: &DiffSources<'_>, current: &mut ClusterDocument) {
    let packs = sources.profile.into_iter().flat_map(published_packs);
    let os = find_pack_by_layer(packs, &PackLayer::Os);
    let is_provided = |image: &String| os.is_some_and(|os| os_pack_provides_image(os, image));
    current.image = current.image.take().filter(is_provided);
}

pub(crate) fn add_profile_changes(comparison: &FieldComparison<'_>, changes: &mut ChangeSet) {
    let (sources, document) = (comparison.sources, comparison.document);
    let mut profile_diff = None;
    if let Some(profile) = sources.profile {
        changes
            .problems
            .extend(validate_document_against_profile(document, profile));
        check_pack_overrides(sources.stored, document, profile, changes);
        profile_diff = diff_profile_packs(sources.stored, document, profile);
        // A profile change is applied immediately, and discards a deferred change.
        if profile_diff.is_none() && sources.stored.has_deferred_profile_change {
            let message = "the cluster has a profile change that was downloaded but not applied";
            let hint = message![
                "apply the change in the Palette UI, or with ",
                Suggestion::ClusterCall("apply_changes")
            ];
            changes.add_warning("/cluster_profile", message.to_owned(), hint);
        }
    }
    let variables = changed_profile_variables(comparison, profile_diff.is_some(), changes);
    let in_nodes = variables
        .iter()
        .any(|name| variable_triggers_repave(comparison, name));
    let by_variable = match in_nodes {
        true => ReplacedNodes::Updated,
        false => ReplacedNodes::Nothing,
    };
    let variables = variables.iter().map(|name| format!("variable {name}"));
    let Some(mut profile_diff) = profile_diff else {
        changes.add_settings_change(UpdateRequest::Variables, variables.collect(), by_variable);
        return;
    };
    // Variables are sent in the same request as the profile.
    profile_diff.packs.extend(variables);
    let replaces = profile_diff.replaces.clone().max(by_variable);
    changes.steps.push(ChangeStep {
        request: UpdateRequest::Profile,
        change: Change::Profile {
            from: profile_diff.from,
            to: profile_diff.to,
            packs: profile_diff.packs,
            replaces_nodes: replaces != ReplacedNodes::Nothing,
        },
        is_certain: replaces == profile_diff.replaces,
        replaces,
    });
}

struct ProfileDiff {
    from: String,
    to: String,
    packs: Vec<String>,
    replaces: ReplacedNodes,
}

fn diff_profile_packs(
    stored: &StoredCluster,
    document: &ClusterDocument,
    desired: &ClusterProfile,
) -> Option<ProfileDiff> {
    let to = format!("{} {}", desired.metadata.name, desired.spec.version);
    let packs = published_packs(desired);
    let Some(current) = find_attached_profile(stored, desired) else {
        let replaces = packs.iter().map(nodes_replaced_by_pack_version).max();
        return Some(ProfileDiff {
            from: "none".to_owned(),
            to,
            packs: packs.iter().map(describe_pack).collect(),
            replaces: replaces.unwrap_or_default(),
        });
    };
    let mut differing = Vec::new();
    let mut replaces = ReplacedNodes::Nothing;
    for pack in packs {
        let values = desired_pack_values(pack, document.cluster_profile.as_ref());
        let mut nodes = nodes_replaced_by_pack_version(pack);
        let difference = match current.packs.iter().find(|other| other.name == pack.name) {
            None => format!("add {}", describe_pack(pack)),
            Some(other) if pack_version(other) != pack_version(pack) => {
                format!("{} → {}", describe_pack(other), pack_version(pack))
            }
            // Some responses omit the values, which is not a difference.
            Some(other)
                if !other.values.is_empty()
                    && !values.is_empty()
                    && pack_values(&other.values) != pack_values(values) =>
            {
                nodes = nodes_replaced_by_pack_edit(pack, &other.values, values);
                format!("{} values", pack.name)
            }
            Some(_) => continue,
        };
        differing.push(difference);
        replaces = replaces.max(nodes);
    }
    let is_gone = |other: &&Pack| !packs.iter().any(|pack| pack.name == other.name);
    for other in current.packs.iter().filter(is_gone) {
        differing.push(format!("remove {}", other.name));
        replaces = replaces.max(nodes_replaced_by_pack_version(other));
    }
    if current.uid == desired.metadata.uid && differing.is_empty() {
        return None;
    }
    Some(ProfileDiff {
        from: format!("{} {}", current.name, current.profile_version),
        to,
        packs: differing,
        replaces,
    })
}

fn check_pack_overrides(
    stored: &StoredCluster,
    document: &ClusterDocument,
    profile: &ClusterProfile,
    changes: &mut ChangeSet,
) {
    let packs = published_packs(profile);
    let current = find_attached_profile(stored, profile);
    let is_same = current.is_some_and(|current| current.uid == profile.metadata.uid);
    let overrides = document.cluster_profile.iter().flat_map(|p| &p.packs);
    for (index, over) in overrides.enumerate() {
        let path = format!("/cluster_profile/packs/{index}");
        let other =
            current.and_then(|current| current.packs.iter().find(|pack| pack.name == over.name));
        let published = packs.iter().find(|pack| pack.name == over.name);
        if let (Some(tag), Some(published)) = (&over.tag, published)
            && tag != pack_version(published)
            && !(is_same && other.is_some_and(|other| tag == pack_version(other)))
        {
            let message = format!(
                "the document sets pack \"{}\" to {tag}, but the profile has {}",
                over.name,
                pack_version(published)
            );
            changes.reject_change(&format!("{path}/tag"), &message);
        }
        if is_same && other.is_some_and(|other| other.values.is_empty()) {
            let message = format!(
                "Palette does not return the values of pack \"{}\", so changes to them are not detected",
                over.name
            );
            let hint = "compare the values in the cluster's profile in the Palette UI";
            changes.add_warning(&format!("{path}/values"), message, hint);
        }
    }
}

pub(crate) fn document_reverts_pending_repave(
    reasons: &[RepaveReason],
    desired: Option<&ProfileDocument>,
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
            pack_version(before) == pack_version(after)
                && !packs_differ_only_in_values(before, after)
        });
        !is_by_variable
            && pack_version(before) == pack_version(pack)
            && pack_values(&before.values) == pack_values(values)
    };
    !reasons.is_empty() && reasons.iter().all(is_reverted)
}

fn packs_differ_only_in_values(before: &Pack, after: &Pack) -> bool {
    pack_version(before) == pack_version(after)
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
    (
        replaces.max().unwrap_or(ReplacedNodes::Updated),
        kubernetes.and_then(|pack| pack_version(pack).parse().ok()),
    )
}

pub(crate) async fn send_profile_update(sender: &UpdateSender<'_>) -> Result<(), Error> {
    let diff = sender.diff;
    let (Some(options), Some(profile)) = (desired_profile_request(diff), &diff.profile) else {
        return Ok(());
    };
    let (name, version) = (&profile.metadata.name, &profile.spec.version);
    sender
        .announce_update(&format!("the cluster profile to {name} {version}"))
        .await;
    let cluster = sender.cluster();
    match sender.permit.update_profiles(&cluster, &options).await {
        Err(error) if error.kind() == ErrorKind::OutcomeUnknown => {
            let stored = fetch_cluster(sender.context, diff.uid()).await?;
            let mut attached = stored.profiles.iter();
            if !attached.any(|attached| attached.uid == profile.metadata.uid) {
                return Err(error
                    .with_evidence("current state", "the cluster does not have the new profile")
                    .with_hint("apply the document again"));
            }
        }
        sent => sent?,
    }
    wait_until_agent_has_profile(sender).await
}

/// Waits until the cluster's agent has the change and Palette has requested any repave. Until then the cluster appears
/// up to date. Returns early if a repave is pending or the cluster is not running.
async fn wait_until_agent_has_profile(sender: &UpdateSender<'_>) -> Result<(), Error> {
    let (context, report) = (sender.context, sender.report);
    let (name, start_ms) = (&sender.document.name, context.now_ms());
    let mut steps = sender.diff.changes.steps.iter();
    let replaces_nodes = steps.any(|step| {
        step.request == UpdateRequest::Profile && step.replaces != ReplacedNodes::Nothing
    });
    let check = async || {
        let cluster = sender.cluster().get().await?;
        let waited_ms = context.now_ms().saturating_sub(start_ms);
        let may_request_repave = replaces_nodes && waited_ms < REPAVE_REQUEST_DELAY_MS;
        let status = cluster.status.as_ref();
        let apply = status.and_then(|status| status.spc_apply.as_ref());
        let look = cluster_to_status(&cluster, start_ms);
        let is_downloaded = apply.is_none_or(|apply| apply.can_be_applied);
        if ClusterState::from_status(&look) != ClusterState::Running
            || look.repave_pending
            || (is_downloaded && !may_request_repave)
        {
            return Ok(ControlFlow::Break(Ok(())));
        }
        if report.is_timed_out(&context.watch) {
            let message =
                format!("timed out waiting for cluster \"{name}\" to download the profile change");
            let hint = "check in Palette that the cluster's agent is connected, then apply the document again";
            let error = Error::new(ErrorKind::Timeout, message).with_hint(hint);
            return Ok(ControlFlow::Break(Err(error)));
        }
        let message = format!(
            "{name} (cluster): waiting for the Palette agent to download the profile change"
        );
        Ok(ControlFlow::Continue(message))
    };
    let options = without_timeout(&context.watch);
    poll_until(&context.clock, &options, report, check).await?
}

fn find_attached_profile<'a>(
    stored: &'a StoredCluster,
    desired: &ClusterProfile,
) -> Option<&'a ClusterProfileTemplate> {
    let profiles = || stored.profiles.iter();
    let same = profiles().find(|profile| profile.uid == desired.metadata.uid);
    same.or_else(|| profiles().find(|profile| profile.name == desired.metadata.name))
        .or_else(|| stored.infra_profile())
}

/// Adjusts pack overrides for sending. Equivalent values keep the cluster's text, so that no nodes are replaced. A
/// removed override is reset to the profile's values, because omitting the pack could leave it unchanged.
fn normalize_pack_overrides(
    stored: &StoredCluster,
    desired: &ProfileDocument,
    profile: &ClusterProfile,
) -> ProfileDocument {
    let mut desired = desired.clone();
    let Some(current) = find_attached_profile(stored, profile)
        .filter(|current| current.uid == profile.metadata.uid)
    else {
        return desired;
    };
    for over in &mut desired.packs {
        let same = current.packs.iter().find(|other| {
            other.name == over.name && pack_values(&other.values) == pack_values(&over.values)
        });
        if let Some(same) = same {
            over.values.clone_from(&same.values);
        }
    }
    for pack in published_packs(profile) {
        let other = current.packs.iter().find(|other| other.name == pack.name);
        if other.is_some_and(|other| pack_values(&other.values) != pack_values(&pack.values))
            && !desired.packs.iter().any(|over| over.name == pack.name)
        {
            let unchanged = build_pack_override(pack, pack.values.clone());
            desired.packs.push(unchanged);
        }
    }
    desired
}

pub(crate) fn to_profile_request(desired: &ProfileDocument, uid: &str) -> ProfileOptions {
    let packs = desired.packs.iter().map(|pack| {
        let mut options = PackOptions::new(&pack.name, &pack.values);
        options.tag.clone_from(&pack.tag);
        options
    });
    let variables = desired
        .variables
        .iter()
        .map(|(name, value)| VariableOptions::default().name(name).value(value));
    ProfileOptions::new(uid).packs(packs).variables(variables)
}

pub(crate) fn profile_swap_request(
    desired: &ProfileDocument,
    profile: Option<&ClusterProfile>,
    attached: Option<&str>,
) -> ProfilesOptions {
    let uid = profile.map_or("", |profile| profile.metadata.uid.as_str());
    let mut options = to_profile_request(desired, uid);
    for pack in &mut options.packs {
        // Palette's own clients also identify a pack by tag and type.
        let mut published = profile.into_iter().flat_map(published_packs);
        if let Some(published) = published.find(|published| published.name == pack.name) {
            pack.tag = Some(pack_version(published).to_owned()).filter(|tag| !tag.is_empty());
            pack.kind.clone_from(&published.kind);
        }
    }
    let options = match attached.filter(|attached| *attached != uid && !attached.is_empty()) {
        Some(attached) => options.replaces(attached),
        None => options,
    };
    ProfilesOptions::new(options)
        .apply(ApplyAction::Now)
        .resolve_notification(true)
}

pub(crate) fn desired_profile_request(diff: &ClusterDiff) -> Option<ProfilesOptions> {
    let (desired, profile) = (diff.desired.as_ref()?, diff.profile.as_ref()?);
    let attached = find_attached_profile(&diff.stored, profile).map(|current| current.uid.as_str());
    let desired = normalize_pack_overrides(&diff.stored, desired, profile);
    Some(profile_swap_request(&desired, Some(profile), attached))
}

const VARIABLES: &str = "/cluster_profile/variables";

/// Returns the cluster's variables, or a warning if they are unreadable.
pub(crate) async fn fetch_profile_variables(
    palette: &Client,
    uid: &str,
) -> Result<(Vec<Variable>, Vec<Problem>), Error> {
    let path = format!("/v1/spectroclusters/{uid}/variables");
    let profiles = match fetch_optional_cluster_field(palette, VARIABLES, &path).await? {
        Ok(profiles) => profiles,
        Err(problem) => return Ok((Vec::new(), vec![problem])),
    };
    let profiles = profiles.as_array().into_iter().flatten();
    let variables = profiles.flat_map(|profile| {
        let variables = profile["variables"].as_array().into_iter().flatten();
        variables.map(|variable| (&profile["profileUid"], variable))
    });
    let variables = variables.map(|(profile_uid, variable): (&Value, &Value)| Variable {
        name: string_or_empty(&variable["name"]),
        value: string_or_empty(&variable["value"]),
        default: string_or_empty(&variable["defaultValue"]),
        profile_uid: string_or_empty(profile_uid),
        is_secret: variable["isSensitive"] == true,
    });
    Ok((variables.collect(), Vec::new()))
}

fn variable_triggers_repave(comparison: &FieldComparison<'_>, name: &str) -> bool {
    let desired = comparison.document.cluster_profile.as_ref();
    let profile = comparison.sources.profile;
    let packs = profile.into_iter().flat_map(published_packs);
    let mut packs =
        packs.filter(|pack| nodes_replaced_by_pack_version(pack) != ReplacedNodes::Nothing);
    packs.any(|pack| pack_uses_variable(desired_pack_values(pack, desired), name))
}

fn pack_uses_variable(values: &str, name: &str) -> bool {
    let mut references = values.split(".spectro.var.").skip(1);
    references.any(|rest| {
        let rest = rest.strip_prefix(name);
        rest.is_some_and(|rest| rest.trim_start().starts_with(['}', '|', ')']))
    })
}

/// Returns the names of the variables that differ. Their values may be secret, and are never reported.
fn changed_profile_variables(
    comparison: &FieldComparison<'_>,
    has_new_profile: bool,
    changes: &mut ChangeSet,
) -> Vec<String> {
    let details = comparison.sources.details;
    let desired = comparison.document.cluster_profile.as_ref();
    let Some(desired) = desired.filter(|_| !details.is_field_unreadable(VARIABLES)) else {
        return Vec::new();
    };
    let desired = &desired.variables;
    let variables = &details.variables;
    let mut differing: Vec<String> = Vec::new();
    for (name, value) in desired {
        match variables.iter().find(|current| current.name == *name) {
            Some(current) if current.is_secret => {
                let message = format!(
                    "profile variable \"{name}\" is sensitive, so changes to its value are not detected"
                );
                let hint = "change the value in the cluster's profile in the Palette UI";
                changes.add_warning(VARIABLES, message, hint);
            }
            Some(current) if current.value == *value => {}
            None if !has_new_profile => {
                let message = format!("the cluster profile has no variable \"{name}\"");
                let known = variables.iter().map(|current| current.name.as_str());
                let hint = did_you_mean_hint(name, known);
                let path = format!("{VARIABLES}/{}", escape_pointer(name));
                let problem = Problem::new(Code::NotFound, path, message).hint(hint);
                changes.problems.push(problem);
            }
            _ => differing.push(name.clone()),
        }
    }
    let omitted = details.variables.iter().filter(|current| {
        current.value != current.default
            && !current.is_secret
            && !desired.contains_key(&current.name)
    });
    differing.extend(omitted.map(|current| current.name.clone()));
    differing
}

pub(crate) async fn send_profile_variables(sender: &UpdateSender<'_>) -> Result<(), Error> {
    sender.announce_update("profile variables").await;
    let profile = sender.document.cluster_profile.as_ref();
    let desired = profile.map(|profile| &profile.variables);
    let mut profiles: Vec<ProfileValuesOptions> = Vec::new();
    for variable in &sender.diff.details.variables {
        let value = desired.and_then(|desired| desired.get(&variable.name));
        // A secret that the document omits keeps its value.
        let value = match value {
            Some(value) => value,
            None if variable.is_secret => continue,
            None => &variable.default,
        };
        // Palette rejects an immutable variable even if its value is unchanged.
        if *value == variable.value {
            continue;
        }
        let value = VariableOptions::default().name(&variable.name).value(value);
        match profiles
            .iter_mut()
            .find(|profile| profile.profile_uid == variable.profile_uid)
        {
            Some(profile) => profile.variables.push(value),
            None => profiles.push(
                ProfileValuesOptions::new()
                    .profile_uid(&variable.profile_uid)
                    .variables([value]),
            ),
        }
    }
    sender
        .permit
        .update_variables(&sender.cluster(), &profiles)
        .await
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn variable_reference_must_match_the_whole_name() {
        for (values, is_used) in [
            ("a: {{.spectro.var.region}}", true),
            ("a: \"{{ .spectro.var.region }}\"", true),
            ("a: {{.spectro.var.region | quote}}", true),
            ("a: {{.spectro.var.region_two}}", false),
            ("region: 1", false),
        ] {
            assert_eq!(pack_uses_variable(values, "region"), is_used, "{values}");
        }
    }
}
