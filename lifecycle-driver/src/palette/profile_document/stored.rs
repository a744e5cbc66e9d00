//! Finds and reads the versions of a profile in Palette.

use std::collections::BTreeMap;

use lifecycle_core::Code;
use lifecycle_core::spec::{PackManifest, ProfileScope, VariableDefinition};
use palette_client::{
    COMPUTED_ANNOTATIONS, ClusterProfile, ClusterProfileFilter, Pack, ProfileVariable,
};
use sdk_transport::{Error, ErrorKind};

use super::file::ProfileSelector;
use super::variables::{sort_as_in_console, to_definition};
use crate::Problem;
use crate::inventory::forecast::Forecast;
use crate::palette::context::{Context, SELECT_PROJECT_HINT};
use crate::palette::observe::profiles::versions::list_versions;
use crate::palette::observe::project::select_project_for_new_cluster;
use crate::palette::store::stored_forms::STORED_FORMS_ANNOTATION;
use crate::plan::text::format_names;

/// The annotation that records what a document asked for.
pub(super) const RECORD_ANNOTATION: &str = "palette-maas/document";
/// These annotations describe one version, so a new version does not inherit them.
const VERSION_ANNOTATIONS: [&str; 5] = [
    "description",
    "isInValid",
    "inValidReason",
    RECORD_ANNOTATION,
    STORED_FORMS_ANNOTATION,
];

/// Everything that a request can set in a profile version.
#[derive(Default)]
pub(super) struct ProfileContent {
    /// The profile type, as Palette spells it.
    pub(super) kind: String,
    pub(super) cloud_type: String,
    pub(super) description: String,
    /// The annotations of users and other tools.
    pub(super) annotations: BTreeMap<String, String>,
    pub(super) labels: BTreeMap<String, String>,
    pub(super) packs: Vec<PackContent>,
    pub(super) variables: Vec<ProfileVariable>,
}

#[derive(Clone)]
pub(super) struct PackContent {
    pub(super) pack: Pack,
    pub(super) manifests: Vec<PackManifest>,
    /// The values in the registry. Empty if they were not read.
    pub(super) defaults: String,
}

impl ProfileContent {
    pub(super) fn definitions(&self) -> Vec<VariableDefinition> {
        self.variables.iter().map(to_definition).collect()
    }

    pub(super) fn pack(&self, name: &str) -> Option<&PackContent> {
        self.packs.iter().find(|content| content.pack.name == name)
    }
}

pub(super) struct StoredProfile {
    pub(super) profile: ClusterProfile,
    /// It has no packs if the version was never published.
    pub(super) content: ProfileContent,
}

impl StoredProfile {
    pub(super) async fn fetch(context: &Context, uid: &str) -> Result<Self, Error> {
        let handle = context.palette.cluster_profile(uid);
        let (profile, mut variables) = tokio::try_join!(handle.get(), handle.variables())?;
        sort_as_in_console(&mut variables);

        let spec = &profile.spec;
        let mut packs = Vec::new();
        for pack in spec.published.iter().flat_map(|published| &published.packs) {
            // Palette answers from the draft, which may lack the pack.
            let manifests =
                crate::problem::none_if_not_found(handle.published_manifests(pack).await)?
                    .into_iter()
                    .flatten();
            let manifests = manifests
                .map(|manifest| {
                    PackManifest::new(manifest.name, manifest.content.unwrap_or_default())
                })
                .collect();
            packs.push(PackContent {
                pack: pack.clone(),
                manifests,
                defaults: String::new(),
            });
        }

        let kind = spec
            .published
            .iter()
            .chain(&spec.draft)
            .find_map(|template| template.kind.as_ref());
        let mut annotations = profile.metadata.annotations.clone();
        annotations.retain(|name, _| {
            !COMPUTED_ANNOTATIONS
                .iter()
                .chain(&VERSION_ANNOTATIONS)
                .any(|known| known == name)
        });
        let content = ProfileContent {
            cloud_type: spec
                .published
                .as_ref()
                .map(|published| published.cloud_type.clone())
                .unwrap_or_default(),
            annotations,
            kind: kind.map(ToString::to_string).unwrap_or_default(),
            description: profile
                .metadata
                .annotations
                .get("description")
                .cloned()
                .unwrap_or_default(),
            labels: profile.metadata.labels.clone(),
            packs,
            variables,
        };
        Ok(Self { profile, content })
    }

    pub(super) fn uid(&self) -> &str {
        &self.profile.metadata.uid
    }

    pub(super) fn is_published(&self) -> bool {
        !self.content.packs.is_empty()
    }

    /// Drops the clusters that an earlier document of the set deletes from those that use the version.
    pub(super) fn forget_deleted_clusters(&mut self, forecast: &Forecast) {
        let status = &mut self.profile.status;
        status
            .in_use_clusters
            .retain(|cluster| !forecast.is_cluster_deleted(&cluster.uid));
        status
            .in_use_cluster_uids
            .retain(|uid| !forecast.is_cluster_deleted(uid));
    }

    /// Returns the error for editing or deleting this version while it is in use.
    pub(super) fn in_use_problem(&self, verb: &str) -> Option<Problem> {
        let ClusterProfile {
            metadata,
            spec,
            status,
            ..
        } = &self.profile;

        let references = status
            .in_use_clusters
            .iter()
            .chain(&status.in_use_cluster_templates);
        let mut users: Vec<_> = references.map(|reference| reference.name.clone()).collect();
        if users.is_empty() {
            users.clone_from(&status.in_use_cluster_uids);
        }

        let message = format!(
            "cannot {verb} version {} of cluster profile \"{}\", because it is in use",
            spec.version, metadata.name
        );
        let problem = Problem::new(Code::Unsupported, "", message)
            .with_evidence("used by", format_names(&users));
        let hint = match verb {
            "delete" => "first delete these clusters, or move them to another version",
            _ => "raise `version` to publish a new version, and move the clusters to it",
        };
        (!users.is_empty()).then(|| problem.hint(hint))
    }
}

/// The versions of one profile, and the context of its scope.
pub(super) struct ProfileVersions {
    pub(super) context: Context,
    /// Each version with its UID, the highest first.
    pub(super) versions: Vec<(String, String)>,
}

impl ProfileVersions {
    /// Without a scope, the narrowest scope that has the profile counts.
    pub(super) async fn fetch(
        context: &Context,
        selector: &ProfileSelector,
    ) -> Result<Self, Error> {
        let context = &context.in_project(selector.project.as_deref());
        let context = match selector.scope {
            Some(ProfileScope::Tenant | ProfileScope::System) => context.without_project(),
            _ => select_project_for_new_cluster(context).await?,
        };

        let has_project = context.palette.project_name_or_uid().is_some();
        if selector.scope == Some(ProfileScope::Project) && !has_project {
            let error = Error::new(ErrorKind::Scope, "no Palette project is selected")
                .with_hint(SELECT_PROJECT_HINT);
            return Err(context.project.ambiguity_error().unwrap_or(error));
        }

        let pages = context
            .palette
            .cluster_profiles()
            .list(&ClusterProfileFilter::new().name(&selector.name));
        let all = pages.collect_all().await?.complete()?;
        let mut listed = list_versions(&all, &selector.name);
        listed.retain(|version| has_project || version.scope != ProfileScope::Project);

        let scope = selector
            .scope
            .or(listed.first().map(|version| version.scope));
        let versions = listed
            .iter()
            .filter(|version| Some(version.scope) == scope)
            .map(|version| (version.text.to_owned(), version.uid.to_owned()))
            .collect();
        Ok(Self { context, versions })
    }

    pub(super) fn list(&self) -> String {
        format_names(
            &self
                .versions
                .iter()
                .map(|(version, _)| version.clone())
                .collect::<Vec<_>>(),
        )
    }

    /// Reads the highest version that matches.
    pub(super) async fn find(
        &self,
        matches: impl Fn(&str) -> bool,
    ) -> Result<Option<StoredProfile>, Error> {
        match self.versions.iter().find(|(version, _)| matches(version)) {
            Some((_, uid)) => StoredProfile::fetch(&self.context, uid).await.map(Some),
            None => Ok(None),
        }
    }

    /// Reads the selected version, or the highest if the selector has none.
    pub(super) async fn require(&self, selector: &ProfileSelector) -> Result<StoredProfile, Error> {
        self.find(|candidate| selector.version.as_ref().is_none_or(|version| version == candidate)).await?.ok_or_else(|| {
            Error::new(ErrorKind::NotFound, format!("cluster profile \"{selector}\" not found"))
                .with_evidence("versions", self.list())
                .with_hint("check the name, the version and the Palette project; write a tenant's profile as `tenant/NAME@VERSION`")
        })
    }
}
