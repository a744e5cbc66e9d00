//! The accessors of Palette's models that Python and Node.js offer as properties.

use jiff::Timestamp;
use sdk_transport::definition::{Described, Property, Record};
use serde::Deserialize;

use crate::{
    AttachedPack, AttachedProfile, CloudAccount, Cluster, ClusterOverview, ClusterProfile,
    ClusterProfileSummary, ClusterProfileTemplate, ClusterState, ClusterSummary, Gateway, Machine,
    MachineState, Metadata, Pack, PackLayer, PackVersion, ProfileName, ProfileSummary, Project,
};
use crate::{Condition, Health};

/// Finds a property of a model.
pub fn find(model: &str, name: &str) -> Option<&'static Property> {
    PROPERTIES
        .iter()
        .find(|property| property.model == model && property.name == name)
        .or((name == TAGS.name).then_some(&TAGS))
}

/// Returns the properties of a model.
pub fn all_of(record: &Record) -> impl Iterator<Item = &'static Property> {
    let is_palette_model = record.module.starts_with("palette") && record.input.is_none();
    let has_tags = is_palette_model && record.field_at("metadata/labels").is_some();

    let own = PROPERTIES
        .iter()
        .filter(move |property| is_palette_model && property.model == record.name);
    own.chain(has_tags.then_some(&TAGS))
}

#[derive(Deserialize)]
struct WithMetadata {
    metadata: Metadata,
}

/// The property of every model with [`Metadata`]. It decodes only that, because each decoder enlarges the packages.
pub static TAGS: Property = Property::new(
    "resource",
    "tags",
    "The tags, each as `key` or `key:value`.",
    <Vec<String> as Described>::TYPE,
    |json| {
        let resource: WithMetadata = serde_json::from_str(json)?;
        serde_json::to_string(&resource.metadata.tags())
    },
);

sdk_transport::properties! {
    /// The cluster's state, such as `Running`.
    state: Option<ClusterState> = Cluster;
    /// The node's state, such as `Running`.
    state: Option<MachineState> = Machine;
    /// The MAAS system ID, if Palette reports it. The driver's `nodes` also looks it up in MAAS.
    system_id: Option<String> = Machine;
    /// When the resource was created. Palette usually omits this from this list, so use `get`.
    created_at: Option<Timestamp> = Project, ProfileName;
    /// The state that Palette reports.
    state: Option<String> = CloudAccount;
    /// The UID of the gateway that the resource belongs to.
    gateway_uid: Option<String> = CloudAccount, Metadata;
    /// The UID of the project that the resource belongs to.
    project_uid: Option<String> = Metadata;
    /// The labels as tags, each as `key` or `key:value`.
    tags: Vec<String> = Metadata;
    /// Whether Palette reports it as healthy.
    is_healthy: bool = Gateway, Health;
    /// Whether the gateway's state is `Running`.
    is_running: bool = Gateway;
    /// Whether the gateway is being upgraded. Palette queues new clusters until the upgrade ends.
    is_upgrading: bool = Gateway;
    /// Whether the cluster is both running and healthy.
    is_running_and_healthy: bool = ClusterOverview;
    /// Whether the status of the condition is `True`.
    is_true: bool = Condition;
    /// The conditions that track the cluster's provisioning.
    conditions: Vec<Condition> = Cluster;
    /// The UID of the cluster's cloud configuration.
    cloud_config_uid: Option<String> = Cluster;
    /// The version that the pack's tag stands for.
    resolved_version: String = Pack;
    /// The health, such as `Healthy`, if Palette reports it.
    health: Option<String> = ClusterSummary, ClusterOverview, Gateway, Machine;
    /// The version, such as `1.0.0`.
    version: String = ProfileName, PackVersion, AttachedPack;
    /// The tag that selects the version, such as `1.33.x`, or else the version.
    tag: String = AttachedPack;
    /// The pack's layer.
    layer: Option<PackLayer> = AttachedPack;
    /// The attached cluster profiles.
    profiles: Vec<ClusterProfileTemplate> = Cluster;
    /// The attached cluster profiles.
    profiles: Vec<ProfileSummary> = ClusterSummary, ClusterOverview;
    /// The packs of all attached profiles.
    packs: Vec<Pack> = Cluster, ClusterSummary, ClusterOverview;
    /// The profile's packs.
    packs: Vec<Pack> = ClusterProfile, ClusterProfileSummary, AttachedProfile;
    /// Whether the draft differs from the published content, which is all that clusters get. In a list, a change of only pack values does not show.
    has_unpublished_changes: bool = ClusterProfile, ClusterProfileSummary;
    /// The version of the Kubernetes pack, such as `1.33.4`, if there is such a pack.
    kubernetes_version: Option<String> =
        Cluster, ClusterOverview, ClusterProfile, ClusterProfileSummary, AttachedProfile;
    /// The version of the Kubernetes pack, such as `1.33.4`. A list may omit it for a cluster with add-ons: then get the cluster, and use its version.
    kubernetes_version: Option<String> = ClusterSummary;
}
