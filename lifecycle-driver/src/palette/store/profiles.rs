//! The cluster profile and the add-on profiles of a cluster.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::{
    ClusterDocument, ClusterProfile as ProfileReference, LATEST_VERSION, ProfileScope,
};
use palette_client::{
    ClusterProfile, ClusterProfileTemplate, Metadata, Pack, PackOptions, ProfileType,
};
use sdk_transport::{Secret, Suggestion};

use super::cluster::Variable;
use super::ownership::{Omitted, Ownership};
use super::packs::published_packs;
use super::profile_annotation::ProfileRecord;
use crate::Problem;
use crate::plan::pointer::escape_pointer;

pub(crate) const CLUSTER_PROFILE: &str = "/cluster_profile";

/// The `cluster_profile` of a document, or one of its `addon_profiles`.
#[derive(Clone, Debug)]
pub(crate) struct ProfileEntry {
    /// The JSON pointer of the entry.
    pub(crate) path: String,
    /// It has no `version` if that is `latest`.
    pub(crate) desired: ProfileReference,
    pub(crate) follows_latest: bool,
}

impl ProfileEntry {
    fn new(path: String, mut desired: ProfileReference) -> Self {
        let latest = desired.version.take_if(|version| version == LATEST_VERSION);
        Self {
            path,
            desired,
            follows_latest: latest.is_some(),
        }
    }

    pub(crate) fn list(document: &ClusterDocument) -> Vec<Self> {
        let main = document.cluster_profile.clone();
        let main = main.map(|desired| Self::new(CLUSTER_PROFILE.to_owned(), desired));
        let addons = document.addon_profiles.iter().enumerate();
        let addons = addons.map(|(index, addon)| {
            Self::new(format!("/addon_profiles/{index}"), addon.clone().into())
        });
        main.into_iter().chain(addons).collect()
    }

    pub(crate) fn is_addon(&self) -> bool {
        self.path != CLUSTER_PROFILE
    }

    pub(crate) fn noun(&self) -> &'static str {
        if self.is_addon() {
            "add-on profile"
        } else {
            "cluster profile"
        }
    }

    /// Returns the name of the field that holds secret variables.
    pub(crate) fn secrets_field(&self) -> &'static str {
        if self.is_addon() {
            "variables"
        } else {
            "secret_variables"
        }
    }

    pub(crate) fn variable_path(&self, name: &str) -> String {
        let is_secret = self.desired.secret_variables.contains_key(name);
        let field = if is_secret {
            self.secrets_field()
        } else {
            "variables"
        };
        format!("{}/{field}/{}", self.path, escape_pointer(name))
    }
}

/// A profile that is attached to a cluster.
#[derive(Clone, Debug)]
pub(crate) struct AttachedProfile {
    pub(crate) cluster_uid: String,
    pub(crate) cluster_name: String,
    /// The cluster's copy, which includes the cluster's own pack values and manifests.
    pub(crate) copy: ClusterProfileTemplate,
    /// The profile as it is published now.
    pub(crate) source: ClusterProfile,
    /// Whether the profile was edited in place, and the cluster has not accepted that update.
    pub(crate) has_pending_update: bool,
    /// The cluster's values for the profile's variables. `None` if they cannot be read.
    pub(crate) variables: Option<Vec<Variable>>,
    /// What earlier documents applied to the profile.
    pub(crate) applied: ProfileRecord,
}

impl AttachedProfile {
    pub(crate) fn is_addon(&self) -> bool {
        !matches!(
            self.copy.kind,
            Some(ProfileType::Cluster | ProfileType::Infra)
        )
    }

    pub(crate) fn scope(&self) -> ProfileScope {
        scope_of(&self.source.metadata)
    }

    /// Returns the profile's name in the record of managed settings.
    pub(crate) fn managed_name(&self) -> String {
        managed_name(self.is_addon(), &self.source)
    }

    pub(crate) fn omitted_pack(&self, pack: &str) -> Omitted {
        self.omitted(&pack_path(pack), self.applied.packs.contains(pack))
    }

    pub(crate) fn omitted_variable(&self, name: &str) -> Omitted {
        let setting = self.omitted(&variable_path(name), self.applied.variables.contains(name));
        if self.applied.secrets.contains_key(name) {
            setting.known_as_set(true)
        } else {
            setting
        }
    }

    /// Release 0.1.0 recorded the packs and variables of add-on profiles only.
    fn omitted(&self, path: &str, is_recorded: bool) -> Omitted {
        let setting = Omitted::new(format!("{}/{path}", self.managed_name()));
        if self.is_addon() {
            setting.known_as_set(is_recorded)
        } else {
            setting.prunable_if(true)
        }
    }

    pub(crate) fn pack(&self, name: &str) -> Option<&Pack> {
        self.copy.packs.iter().find(|pack| pack.name == name)
    }

    pub(crate) fn source_pack(&self, name: &str) -> Option<&Pack> {
        published_packs(&self.source)
            .iter()
            .find(|pack| pack.name == name)
    }

    /// Returns whether the cluster overrides a pack's values. Palette masks both sides alike.
    pub(crate) fn overrides(&self, pack: &Pack) -> bool {
        use lifecycle_core::spec::pack_values;
        let differs = |source: &Pack| {
            source.values != pack.values && pack_values(&source.values) != pack_values(&pack.values)
        };
        !pack.values.is_empty() && self.source_pack(&pack.name).is_some_and(differs)
    }
}

/// A document's entry and the Palette profile that it selects.
#[derive(Clone, Debug)]
pub(crate) struct ResolvedProfile {
    /// The content of the manifests, if the profile is about to be attached and they can be read.
    pub(crate) manifests: Option<Vec<String>>,
    /// Its pack overrides include the patches, the overrides that the cluster keeps and, for the cluster profile, the
    /// document's CIDRs.
    pub(crate) entry: ProfileEntry,
    /// The packs that the document lists.
    pub(crate) named_packs: BTreeSet<String>,
    /// The packs with an override that no document manages.
    pub(crate) kept_packs: BTreeSet<String>,
    /// The digest of the desired values of each listed pack whose passwords Palette masks.
    pub(crate) password_digests: BTreeMap<String, u32>,
    pub(crate) ownership: Ownership,
    /// The problems of the entry's `values` and patches.
    pub(crate) value_problems: Vec<Problem>,
    /// Whether the profile is only planned, and does not exist in Palette yet.
    pub(crate) is_planned: bool,
    pub(crate) assumes_secrets: bool,
    /// Palette's answer to whether the update replaces nodes. `None` if it was not asked.
    pub(crate) is_repave_required: Option<bool>,
    /// The selected profile. If `skips_pending_update` is set, its packs are those of the cluster's copy.
    pub(crate) profile: ClusterProfile,
    pub(crate) skips_pending_update: bool,
    /// The overrides that the document no longer has, if `skips_pending_update` hides them from the comparison.
    pub(crate) removed_overrides: Vec<String>,
    /// The variables that the selected profile defines. `None` if they cannot be read.
    pub(crate) definitions: Option<Vec<Variable>>,
    /// The attached profile that this entry configures or replaces.
    pub(crate) attached: Option<AttachedProfile>,
    /// The secret variables that are set in the environment.
    pub(crate) secrets: BTreeMap<String, Secret>,
}

impl ResolvedProfile {
    pub(crate) fn lacks_secret(&self) -> bool {
        self.secrets.len() < self.entry.desired.secret_variables.len()
    }

    pub(crate) fn uid(&self) -> &str {
        &self.profile.metadata.uid
    }

    /// Returns the profile's name in the record of managed settings.
    pub(crate) fn managed_name(&self) -> String {
        managed_name(self.entry.is_addon(), &self.profile)
    }

    /// Returns whether the selected version is the one that is attached.
    pub(crate) fn is_attached(&self) -> bool {
        self.attached
            .as_ref()
            .is_some_and(|attached| attached.copy.uid == self.uid())
    }

    /// Returns text such as `add-on profile "metallb"`.
    pub(crate) fn label(&self) -> String {
        format!("{} \"{}\"", self.entry.noun(), self.profile.metadata.name)
    }
}

/// The profiles of a document and of its cluster.
#[derive(Clone, Debug, Default)]
pub(crate) struct ObservedProfiles {
    pub(crate) resolved: Vec<ResolvedProfile>,
    /// The attached profiles that the document does not name.
    pub(crate) unlisted: Vec<AttachedProfile>,
    /// An error for each entry that selects no profile.
    pub(crate) missing: Vec<Problem>,
}

impl ObservedProfiles {
    pub(crate) fn at(&self, path: &str) -> Option<&ResolvedProfile> {
        self.resolved
            .iter()
            .find(|resolved| resolved.entry.path == path)
    }

    pub(crate) fn cluster_profile(&self) -> Option<&ClusterProfile> {
        self.at(CLUSTER_PROFILE).map(|resolved| &resolved.profile)
    }

    pub(crate) fn attached(&self) -> impl Iterator<Item = &AttachedProfile> {
        let listed = self
            .resolved
            .iter()
            .filter_map(|resolved| resolved.attached.as_ref());
        listed.chain(&self.unlisted)
    }
}

/// The values that make one profile match its entry.
///
/// A profile request replaces the cluster's copy of the profile, so it must repeat everything that is to stay. A
/// variables request contains only the changed variables.
#[derive(Clone, Debug, Default)]
pub(crate) struct ProfileUpdate {
    pub(crate) needs_profile_request: bool,
    /// All packs of the profile.
    pub(crate) packs: Vec<PackOptions>,
    /// Whether a request needs `packs`. Without them, the cluster gets the profile's values.
    pub(crate) names_packs: bool,
    /// The values of the variables that are not secret.
    pub(crate) variables: BTreeMap<String, String>,
    /// The names of the changed variables, including secrets.
    pub(crate) changed_variables: BTreeSet<String>,
}

pub(crate) fn scope_of(metadata: &Metadata) -> ProfileScope {
    match metadata.annotations.get("scope").map(String::as_str) {
        Some("system") => ProfileScope::System,
        Some("project") => ProfileScope::Project,
        None if metadata.project_uid().is_some() => ProfileScope::Project,
        _ => ProfileScope::Tenant,
    }
}

/// Identifies a profile in all of its versions, such as `tenant/metallb`.
pub(crate) fn profile_key(profile: &ClusterProfile) -> String {
    format!("{}/{}", scope_of(&profile.metadata), profile.metadata.name)
}

fn managed_name(is_addon: bool, profile: &ClusterProfile) -> String {
    if is_addon {
        format!("addon_profiles/{}", profile_key(profile))
    } else {
        "cluster_profile".to_owned()
    }
}

pub(crate) fn pack_path(name: &str) -> String {
    format!("packs/{}", escape_pointer(name))
}

pub(crate) fn variable_path(name: &str) -> String {
    format!("variables/{}", escape_pointer(name))
}

/// A project sees the objects that its tenant shares, but cannot change them.
pub(crate) fn in_scope_of(owner: &Metadata, call: Suggestion) -> Suggestion {
    if scope_of(owner) == ProfileScope::Tenant {
        call.in_tenant()
    } else {
        call
    }
}
