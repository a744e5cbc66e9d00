//! How the profile of a cluster is exchanged.

use lifecycle_core::spec::ClusterProfile as ProfileDocument;
use lifecycle_core::spec::{PackOverride, pack_values};
use palette_client::Variable as VariableOptions;
use palette_client::{
    ApplyAction, ClusterProfile, ClusterProfileTemplate, PackOptions, ProfileOptions,
    ProfilesOptions,
};

use super::pack::version;
use crate::palette::clusters::Present;
use crate::palette::planned_update::PlannedUpdate;
use crate::palette::preflight::packs;

/// The attached profile that this one would replace.
pub(crate) fn attached<'a>(
    present: &'a Present,
    wanted: &ClusterProfile,
) -> Option<&'a ClusterProfileTemplate> {
    let profiles = || present.profiles.iter();
    let same = profiles().find(|profile| profile.uid == wanted.metadata.uid);
    same.or_else(|| profiles().find(|profile| profile.name == wanted.metadata.name))
        .or_else(|| present.infra_profile())
}

/// The wanted profile as it is sent to a cluster. Values that mean the same as those on the cluster keep their spelling, so that nothing is replaced for
/// it. Packs that have others there than the profile get the profile's: where an override was taken away, leaving the pack out could leave them as they are.
pub(super) fn with_own_values(
    present: &Present,
    wanted: &ProfileDocument,
    profile: &ClusterProfile,
) -> ProfileDocument {
    let mut wanted = wanted.clone();
    let Some(now) = attached(present, profile).filter(|now| now.uid == profile.metadata.uid) else {
        return wanted;
    };
    for over in &mut wanted.packs {
        let same = now.packs.iter().find(|other| {
            other.name == over.name && pack_values(&other.values) == pack_values(&over.values)
        });
        if let Some(same) = same {
            over.values.clone_from(&same.values);
        }
    }
    for pack in packs(profile) {
        let other = now.packs.iter().find(|other| other.name == pack.name);
        if other.is_some_and(|other| pack_values(&other.values) != pack_values(&pack.values))
            && !wanted.packs.iter().any(|over| over.name == pack.name)
        {
            wanted.packs.push(PackOverride {
                name: pack.name.clone(),
                tag: None,
                values: pack.values.clone(),
            });
        }
    }
    wanted
}

/// A profile with the document's pack overrides and variables.
pub(crate) fn options(wanted: &ProfileDocument, uid: &str) -> ProfileOptions {
    let packs = wanted.packs.iter().map(|pack| {
        let options = PackOptions::new(&pack.name, &pack.values);
        match &pack.tag {
            Some(tag) => options.tag(tag),
            None => options,
        }
    });
    let variables = wanted
        .variables
        .iter()
        .map(|(name, value)| VariableOptions::default().name(name).value(value));
    ProfileOptions::new(uid).packs(packs).variables(variables)
}

/// The exchange of an attached profile for this one, or for other values of the same.
pub(crate) fn exchange(
    wanted: &ProfileDocument,
    profile: Option<&ClusterProfile>,
    attached: Option<&str>,
) -> ProfilesOptions {
    let uid = profile.map_or("", |profile| profile.metadata.uid.as_str());
    let mut options = options(wanted, uid);
    for pack in &mut options.packs {
        // Palette's own clients name the pack by these, too.
        let mut theirs = profile.into_iter().flat_map(packs);
        if let Some(theirs) = theirs.find(|theirs| theirs.name == pack.name) {
            pack.tag = Some(version(theirs).to_owned()).filter(|tag| !tag.is_empty());
            pack.kind.clone_from(&theirs.kind);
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

impl PlannedUpdate {
    /// The wanted profile as Palette takes it; none if the document names none.
    pub(crate) fn profiles(&self) -> Option<ProfilesOptions> {
        let (wanted, profile) = (self.wanted.as_ref()?, self.profile.as_ref()?);
        let attached = attached(&self.present, profile).map(|now| now.uid.as_str());
        let wanted = with_own_values(&self.present, wanted, profile);
        Some(exchange(&wanted, Some(profile), attached))
    }
}
