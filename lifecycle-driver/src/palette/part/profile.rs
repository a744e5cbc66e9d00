//! The cluster profile: its version, the values of its packs, its variables, and what these bring to the nodes.

use std::ops::ControlFlow;

use lifecycle_core::spec::{ClusterDocument, ClusterProfile as ProfileDocument, pack_values};
use lifecycle_core::{Millis, Version};
use palette_client::{ClusterProfile, Pack, PackLayer, RepaveReason};
use sdk_transport::{Error, ErrorKind};

use super::call::Call;
use super::compared::Compared;
use super::exchange::attached;
use super::pack::{of_layer, of_pack, of_values, version, wanted_values};
use super::sending::Sending;
use super::sources::Sources;
use super::variables::{is_in_nodes, variables};
use crate::Change;
use crate::palette::changes::{Changes, Replaces, Step};
use crate::palette::clusters::{Present, look_at};
use crate::palette::preflight::{packs, profile_misfits, runs_image};
use crate::reconcile::options::without_timeout;
use crate::reconcile::poll::poll_until;

/// So long after a change of the profile Palette may still find that it replaces nodes.
const ASKS_WITHIN_MS: Millis = 30_000;

/// Profile and Kubernetes stay as wanted: they are compared pack by pack. The image is the one that is wanted if the OS pack is known to bring it.
pub(super) fn describe(sources: &Sources<'_>, now: &mut ClusterDocument) {
    let os = of_layer(sources.profile.into_iter().flat_map(packs), &PackLayer::Os);
    now.image = now
        .image
        .take()
        .filter(|image| os.is_some_and(|os| runs_image(os, image)));
}

pub(super) fn compare(compared: &Compared<'_>, changes: &mut Changes) {
    let (sources, document) = (compared.sources, compared.document);
    let mut exchange = None;
    if let Some(profile) = sources.profile {
        changes.problems.extend(profile_misfits(document, profile));
        overrides(sources.present, document, profile, changes);
        exchange = difference(sources.present, document, profile);
        // An exchange is applied at once, and what was downloaded before it is dropped.
        if exchange.is_none() && sources.present.has_profile_for_later {
            let message = "somebody had a change of the cluster's profile downloaded to be applied later, and Palette waits for that";
            let hint = "apply it in Palette, or with `apply_changes()` of the cluster";
            changes.warn("/cluster_profile", message.to_owned(), hint);
        }
    }
    let variables = variables(compared, exchange.is_some(), changes);
    let in_nodes = variables.iter().any(|name| is_in_nodes(compared, name));
    let by_variable = match in_nodes {
        true => Replaces::Updated,
        false => Replaces::Nothing,
    };
    let variables = variables.iter().map(|name| format!("variable {name}"));
    let Some(mut exchange) = exchange else {
        changes.settings(Call::Variables, variables.collect(), by_variable);
        return;
    };
    // They go to Palette together with the profile.
    exchange.packs.extend(variables);
    let replaces = exchange.replaces.clone().max(by_variable);
    changes.steps.push(Step {
        call: Call::Profile,
        change: Change::Profile {
            from: exchange.from,
            to: exchange.to,
            packs: exchange.packs,
            replaces_nodes: replaces != Replaces::Nothing,
        },
        is_sure: replaces == exchange.replaces,
        replaces,
    });
}

/// What becomes of the profile that a cluster has.
struct Exchange {
    from: String,
    to: String,
    packs: Vec<String>,
    replaces: Replaces,
}

fn difference(
    present: &Present,
    document: &ClusterDocument,
    wanted: &ClusterProfile,
) -> Option<Exchange> {
    let to = format!("{} {}", wanted.metadata.name, wanted.spec.version);
    let packs = packs(wanted);
    let Some(now) = attached(present, wanted) else {
        let new = packs.iter();
        return Some(Exchange {
            from: "none".to_owned(),
            to,
            packs: new
                .map(|pack| format!("{} {}", pack.name, version(pack)))
                .collect(),
            replaces: packs.iter().map(of_pack).max().unwrap_or_default(),
        });
    };
    let mut differing = Vec::new();
    let mut replaces = Replaces::Nothing;
    for pack in packs {
        let values = wanted_values(pack, document.cluster_profile.as_ref());
        let (difference, nodes) = match now.packs.iter().find(|other| other.name == pack.name) {
            None => (
                format!("new {} {}", pack.name, version(pack)),
                of_pack(pack),
            ),
            Some(other) if version(other) != version(pack) => (
                format!("{} {} → {}", pack.name, version(other), version(pack)),
                of_pack(pack),
            ),
            // Some answers leave the values out: that says nothing.
            Some(other)
                if !other.values.is_empty()
                    && !values.is_empty()
                    && pack_values(&other.values) != pack_values(values) =>
            {
                let nodes = of_values(pack, &other.values, values);
                (format!("values of {}", pack.name), nodes)
            }
            Some(_) => continue,
        };
        differing.push(difference);
        replaces = replaces.max(nodes);
    }
    let is_gone = |other: &&Pack| !packs.iter().any(|pack| pack.name == other.name);
    for other in now.packs.iter().filter(is_gone) {
        differing.push(format!("without {}", other.name));
        replaces = replaces.max(of_pack(other));
    }
    if now.uid == wanted.metadata.uid && differing.is_empty() {
        return None;
    }
    Some(Exchange {
        from: format!("{} {}", now.name, now.profile_version),
        to,
        packs: differing,
        replaces,
    })
}

/// Overrides of packs that cannot be carried out or compared.
fn overrides(
    present: &Present,
    document: &ClusterDocument,
    profile: &ClusterProfile,
    changes: &mut Changes,
) {
    let packs = packs(profile);
    let now = attached(present, profile);
    let is_same = now.is_some_and(|now| now.uid == profile.metadata.uid);
    let overrides = document.cluster_profile.iter().flat_map(|p| &p.packs);
    for (index, over) in overrides.enumerate() {
        let place = format!("/cluster_profile/packs/{index}");
        let other = now.and_then(|now| now.packs.iter().find(|pack| pack.name == over.name));
        let theirs = packs.iter().find(|pack| pack.name == over.name);
        if let (Some(tag), Some(theirs)) = (&over.tag, theirs)
            && tag != version(theirs)
            && !(is_same && other.is_some_and(|other| tag == version(other)))
        {
            let message = format!(
                "the profile holds {} {}, the document says {tag}",
                over.name,
                version(theirs)
            );
            changes.refuse(&format!("{place}/tag"), &message);
        }
        if is_same && other.is_some_and(|other| other.values.is_empty()) {
            let message = format!(
                "Palette does not tell the values that {} has on the cluster, so that an edit is not seen",
                over.name
            );
            let hint = "compare them in Palette, at the cluster's profile";
            changes.warn(&format!("{place}/values"), message, hint);
        }
    }
}

/// Whether the document gives back to the cluster what it had before the change that waits for an approval, for these reasons.
pub(crate) fn takes_back(
    reasons: &[RepaveReason],
    wanted: Option<&ProfileDocument>,
    profile: Option<&ClusterProfile>,
) -> bool {
    let is_as_before = |reason: &RepaveReason| {
        let reason = reason.pack.as_ref();
        let before = reason.and_then(|pack| pack.current.as_ref());
        let after = reason.and_then(|pack| pack.target.as_ref());
        let mut packs = profile.into_iter().flat_map(packs);
        let Some((before, pack)) =
            before.and_then(|before| Some((before, packs.find(|pack| pack.name == before.name)?)))
        else {
            return false;
        };
        let values = wanted_values(pack, wanted);
        let is_by_variable = after
            .is_some_and(|after| version(before) == version(after) && !is_by_values(before, after));
        !is_by_variable
            && version(before) == version(pack)
            && pack_values(&before.values) == pack_values(values)
    };
    !reasons.is_empty() && reasons.iter().all(is_as_before)
}

/// Whether two packs differ by what is written in their values, and not by a version or a variable.
fn is_by_values(before: &Pack, after: &Pack) -> bool {
    version(before) == version(after) && pack_values(&before.values) != pack_values(&after.values)
}

/// Whose nodes the change replaces that waits for an approval, for these reasons; and the version of Kubernetes that nodes have until then.
pub(crate) fn waiting(reasons: &[RepaveReason]) -> (Replaces, Option<Version>) {
    let packs = reasons.iter().filter_map(|reason| reason.pack.as_ref());
    let replaces = packs
        .clone()
        .map(|pack| match (&pack.current, &pack.target) {
            (Some(before), Some(after)) if is_by_values(before, after) => {
                of_values(after, &before.values, &after.values)
            }
            _ => Replaces::Updated,
        });
    let before = packs.filter_map(|pack| pack.current.as_ref());
    let kubernetes = of_layer(before, &PackLayer::Kubernetes);
    (
        replaces.max().unwrap_or(Replaces::Updated),
        kubernetes.and_then(|pack| version(pack).parse().ok()),
    )
}

pub(super) async fn send(sending: &Sending<'_>) -> Result<(), Error> {
    let planned_update = sending.planned_update;
    let (Some(options), Some(profile)) = (planned_update.profiles(), &planned_update.profile)
    else {
        return Ok(());
    };
    let (name, version) = (&profile.metadata.name, &profile.spec.version);
    sending
        .begin(format!("changing the profile to {name} {version}"))
        .await;
    let cluster = sending.cluster();
    match sending.permit.update_profiles(&cluster, &options).await {
        Err(error) if error.kind() == ErrorKind::OutcomeUnknown => {
            let present = sending.driver.present(planned_update.uid()).await?;
            let mut attached = present.profiles.iter();
            if !attached.any(|attached| attached.uid == profile.metadata.uid) {
                return Err(
                    error.with_hint("the cluster does not show the change; repeat the update")
                );
            }
        }
        sent => sent?,
    }
    downloaded(sending).await
}

/// Waits until the cluster's agent has what was changed, and Palette asks for an approval if it replaces nodes: before that, the cluster looks as if nothing
/// were to be done. What waits for an approval, or a cluster that does not run, is left to whoever watches it.
async fn downloaded(sending: &Sending<'_>) -> Result<(), Error> {
    let (driver, report) = (sending.driver, sending.report);
    let (name, start_ms) = (&sending.document.name, driver.now_ms());
    let mut steps = sending.planned_update.changes.steps.iter();
    let replaces_nodes =
        steps.any(|step| step.call == Call::Profile && step.replaces != Replaces::Nothing);
    let look = async || {
        let cluster = sending.cluster().get().await?;
        let waited_ms = driver.now_ms().saturating_sub(start_ms);
        let may_ask = replaces_nodes && waited_ms < ASKS_WITHIN_MS;
        let status = cluster.status.as_ref();
        let apply = status.and_then(|status| status.spc_apply.as_ref());
        let look = look_at(&cluster, start_ms);
        let has_it = apply.is_none_or(|apply| apply.can_be_applied);
        if !look.is("Running") || look.repave_pending || (has_it && !may_ask) {
            return Ok(ControlFlow::Break(Ok(())));
        }
        if report.is_timed_out(&driver.watch) {
            let message = format!("the agent of {name} does not have the change");
            let error = Error::new(ErrorKind::Timeout, message).with_hint(
                "look in Palette whether the cluster still reports; Palette goes on by itself: repeat the call to wait for it",
            );
            return Ok(ControlFlow::Break(Err(error)));
        }
        let waits = format!("waiting until the agent of {name} has the change");
        Ok(ControlFlow::Continue(waits))
    };
    poll_until(&driver.clock, &without_timeout(&driver.watch), report, look).await?
}
