//! Flat accessors for the values that Palette nests in `spec` and `status`.

use jiff::Timestamp;

use crate::{
    AttachedPack, AttachedProfile, CloudAccount, CloudAccountSummary, Cluster, ClusterOverview,
    ClusterProfile, ClusterProfileSpec, ClusterProfileSummary, ClusterProfileTemplate,
    ClusterState, ClusterSummary, Gateway, Machine, MachineState, Pack, PackLayer, PackVersion,
    ProfileName, ProfileSummary, Project, Reference, Repave, RepaveState,
};

impl Cluster {
    /// Returns when the cluster's deletion was requested, if it is Deleting or Deleted.
    pub fn deleted_at(&self) -> Option<Timestamp> {
        self.metadata.deletion_timestamp
    }

    /// Returns the attached cluster profiles.
    pub fn profiles(&self) -> &[ClusterProfileTemplate] {
        &self.spec.profiles
    }

    /// Returns the packs of all attached profiles.
    pub fn packs(&self) -> Vec<&Pack> {
        self.profiles()
            .iter()
            .flat_map(|profile| &profile.packs)
            .collect()
    }

    /// Returns the version of the Kubernetes pack, such as `1.33.4`, if there is such a pack.
    pub fn kubernetes_version(&self) -> Option<&str> {
        kubernetes_version(self.packs())
    }
}

impl ClusterSummary {
    /// Returns when the cluster's deletion was requested, if it is Deleting or Deleted.
    pub fn deleted_at(&self) -> Option<Timestamp> {
        self.metadata.deletion_timestamp
    }

    /// Returns the state that Palette reports.
    pub fn state(&self) -> Option<&ClusterState> {
        self.status.state.as_ref()
    }

    /// Returns the health, such as `Healthy`, if Palette reports it.
    pub fn health(&self) -> Option<&str> {
        Some(&self.status.health.as_ref()?.state)
    }

    /// Returns the attached cluster profiles. A search may report only one, which can be an add-on.
    pub fn profiles(&self) -> &[ProfileSummary] {
        listed_profiles(&self.spec.profiles, self.spec.profile.as_slice())
    }

    /// Returns the packs of the reported profiles.
    pub fn packs(&self) -> Vec<&Pack> {
        self.profiles()
            .iter()
            .flat_map(|profile| &profile.packs)
            .collect()
    }

    /// Returns the version of the Kubernetes pack, such as `1.33.4`, if the listed summary has that pack.
    ///
    /// A summary may omit the infrastructure profile of a cluster with add-ons. Then get the cluster, and use its version.
    pub fn kubernetes_version(&self) -> Option<&str> {
        kubernetes_version(self.packs())
    }
}

impl ClusterOverview {
    /// Returns when the cluster's deletion was requested, if it is Deleting or Deleted.
    pub fn deleted_at(&self) -> Option<Timestamp> {
        self.metadata.deletion_timestamp
    }

    /// Returns the state that Palette reports.
    pub fn state(&self) -> Option<&ClusterState> {
        self.status.state.as_ref()
    }

    /// Returns the health, such as `Healthy`, if Palette reports it.
    pub fn health(&self) -> Option<&str> {
        Some(&self.status.health.as_ref()?.state)
    }

    /// Returns the attached cluster profiles.
    pub fn profiles(&self) -> &[ProfileSummary] {
        listed_profiles(&self.spec.profiles, self.spec.profile.as_slice())
    }

    /// Returns the packs of all attached profiles.
    pub fn packs(&self) -> Vec<&Pack> {
        self.profiles()
            .iter()
            .flat_map(|profile| &profile.packs)
            .collect()
    }

    /// Returns the version of the Kubernetes pack, such as `1.33.4`, if there is such a pack.
    pub fn kubernetes_version(&self) -> Option<&str> {
        kubernetes_version(self.packs())
    }
}

impl ClusterProfile {
    /// Returns whether the draft differs from the published content, which is all that clusters get.
    pub fn has_unpublished_changes(&self) -> bool {
        has_unpublished_changes(&self.spec)
    }

    /// Returns the version, such as `1.0.0`.
    pub fn version(&self) -> &str {
        &self.spec.version
    }

    /// Returns the published packs, or those of the draft if the profile is not published.
    pub fn packs(&self) -> &[Pack] {
        profile_packs(&self.spec)
    }

    /// Returns the version of the Kubernetes pack, such as `1.33.4`, if there is such a pack.
    pub fn kubernetes_version(&self) -> Option<&str> {
        kubernetes_version(self.packs())
    }
}

impl ClusterProfileSummary {
    /// Returns whether the draft has other packs or versions than the published content. A summary has no values.
    pub fn has_unpublished_changes(&self) -> bool {
        has_unpublished_changes(&self.spec)
    }

    /// Returns the version, such as `1.0.0`.
    pub fn version(&self) -> &str {
        &self.spec.version
    }

    /// Returns the published packs, or those of the draft if the profile is not published.
    pub fn packs(&self) -> &[Pack] {
        profile_packs(&self.spec)
    }

    /// Returns the version of the Kubernetes pack, such as `1.33.4`, if there is such a pack.
    pub fn kubernetes_version(&self) -> Option<&str> {
        kubernetes_version(self.packs())
    }
}

impl AttachedProfile {
    /// Returns the profile's packs, with the cluster's values.
    pub fn packs(&self) -> Vec<&Pack> {
        self.spec.packs.iter().map(|pack| &pack.spec).collect()
    }

    /// Returns the version of the Kubernetes pack, such as `1.33.4`, if there is such a pack.
    pub fn kubernetes_version(&self) -> Option<&str> {
        kubernetes_version(self.packs())
    }
}

impl AttachedPack {
    /// Returns the pack's version.
    pub fn version(&self) -> &str {
        &self.spec.version
    }

    /// Returns the tag that selects the version, such as `1.33.x`, or else the version.
    pub fn tag(&self) -> &str {
        if self.spec.tag.is_empty() {
            &self.spec.version
        } else {
            &self.spec.tag
        }
    }

    /// Returns the pack's layer.
    pub fn layer(&self) -> Option<&PackLayer> {
        self.spec.layer.as_ref()
    }
}

impl Project {
    /// Returns when the project was created. Palette usually omits this from lists, so use `get`.
    pub fn created_at(&self) -> Option<Timestamp> {
        creation_time(&self.metadata)
    }
}

impl ProfileName {
    /// Returns when the profile was created. Palette usually omits this from lists of names, so use `get`.
    pub fn created_at(&self) -> Option<Timestamp> {
        creation_time(&self.metadata)
    }

    /// Returns the version, such as `1.0.0`.
    pub fn version(&self) -> &str {
        &self.spec.version
    }
}

impl PackVersion {
    /// Returns the version, such as `1.0.0`.
    pub fn version(&self) -> &str {
        &self.spec.version
    }
}

impl Gateway {
    /// Returns whether Palette reports the gateway as healthy.
    pub fn is_healthy(&self) -> bool {
        self.status
            .health
            .as_ref()
            .is_some_and(crate::Health::is_healthy)
    }

    /// Returns the state that Palette reports.
    pub fn state(&self) -> &str {
        &self.status.state
    }

    /// Returns the health, such as `Healthy`, if Palette reports it.
    pub fn health(&self) -> Option<&str> {
        Some(&self.status.health.as_ref()?.state)
    }
}

impl CloudAccount {
    /// Returns the state that Palette reports.
    pub fn state(&self) -> Option<&str> {
        Some(&self.status.as_ref()?.state)
    }
}

impl CloudAccountSummary {
    /// Returns the state that Palette reports.
    pub fn state(&self) -> &str {
        &self.status.state
    }
}

impl Machine {
    /// Returns the MAAS system ID if Palette reports it. The driver's `nodes` also looks it up in MAAS.
    pub fn system_id(&self) -> Option<&str> {
        // The API specification has no system ID, but a response may have the fields of the provider's MaasMachine.
        let field = |name: &str| self.spec.extra.get(name)?.as_str();
        let in_provider_id = field("providerID")
            .and_then(|provider_id| provider_id.strip_prefix("maas://")?.rsplit_once('/'))
            .map(|(_zone, system_id)| system_id);

        [field("systemID"), in_provider_id]
            .into_iter()
            .flatten()
            .find(|system_id| !system_id.is_empty())
    }

    /// Returns the state that Palette reports.
    pub fn state(&self) -> Option<&MachineState> {
        self.status.instance_state.as_ref()
    }

    /// Returns the health, such as `Healthy`, if Palette reports it.
    pub fn health(&self) -> Option<&str> {
        Some(&self.status.health.as_ref()?.state)
    }
}

impl Repave {
    /// Returns the state that Palette reports.
    pub fn state(&self) -> Option<&RepaveState> {
        self.status.state.as_ref()
    }
}

macro_rules! text_states {
    ($($model:ident),*) => {$(
        impl crate::$model {
            /// Returns the state that Palette reports.
            pub fn state(&self) -> &str {
                &self.status.state
            }
        }
    )*};
}

text_states!(
    ClusterTemplate,
    ClusterTemplateSummary,
    KubeBenchReport,
    KubeHunterReport,
    LogRequest,
    SonobuoyReport,
    SyftReport
);

fn creation_time(metadata: &Reference) -> Option<Timestamp> {
    metadata
        .extra
        .get("creationTimestamp")?
        .as_str()?
        .parse()
        .ok()
}

/// A search can leave the list of profiles empty, and report only the first profile.
fn listed_profiles<'a>(
    all: &'a [ProfileSummary],
    first: &'a [ProfileSummary],
) -> &'a [ProfileSummary] {
    if all.is_empty() { first } else { all }
}

fn profile_packs(spec: &ClusterProfileSpec) -> &[Pack] {
    let mut templates = spec.published.iter().chain(&spec.draft);
    templates
        .find(|template| !template.packs.is_empty())
        .map_or(&[], |template| &template.packs)
}

/// Palette may return an empty draft, or one that equals the published content.
fn has_unpublished_changes(spec: &ClusterProfileSpec) -> bool {
    let draft = spec.draft.as_ref().map_or(&[][..], |draft| &draft.packs);
    let published = spec
        .published
        .as_ref()
        .map_or(&[][..], |published| &published.packs);
    let is_same = |(draft, published): (&Pack, &Pack)| {
        let manifests =
            |pack: &Pack| Vec::from_iter(pack.manifests.iter().map(|it| it.name.clone()));
        draft.name == published.name
            && draft.has_version_of(published)
            && has_same_values(&draft.values, &published.values)
            && manifests(draft) == manifests(published)
    };
    !draft.is_empty()
        && (draft.len() != published.len() || !draft.iter().zip(published).all(is_same))
}

/// Palette masks passwords only in published values.
fn has_same_values(draft: &str, published: &str) -> bool {
    let mut pairs = draft.lines().zip(published.lines());
    draft.lines().count() == published.lines().count()
        && pairs.all(|(draft, published)| draft == published || crate::has_masked_value(published))
}

/// A pack has only a tag, such as `1.33.x`, until Palette has resolved it.
fn kubernetes_version<'a>(packs: impl IntoIterator<Item = &'a Pack>) -> Option<&'a str> {
    let pack = packs
        .into_iter()
        .find(|pack| pack.layer == Some(PackLayer::Kubernetes))?;
    [&*pack.version, &pack.tag]
        .into_iter()
        .find(|version| !version.is_empty())
}
