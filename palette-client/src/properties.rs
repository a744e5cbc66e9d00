//! The accessors that Python and Node.js offer as properties. They call the Rust methods, so all languages agree.

use jiff::Timestamp;
use sdk_transport::Error;
use sdk_transport::definition::{Described, Record, Type};
use serde::Deserialize;

use crate::{
    AttachedPack, AttachedProfile, CloudAccount, Cluster, ClusterOverview, ClusterProfile,
    ClusterProfileSummary, ClusterProfileTemplate, ClusterState, ClusterSummary, Gateway, Machine,
    MachineState, Metadata, Pack, PackLayer, PackVersion, ProfileName, ProfileSummary, Project,
};

/// A computed property of a model.
#[non_exhaustive]
pub struct Property {
    /// The name of the model.
    pub model: &'static str,
    /// The name of the property.
    pub name: &'static str,
    /// The documentation, in Markdown.
    pub doc: &'static str,
    /// The type of the value.
    pub kind: Type,
    compute: fn(&str) -> serde_json::Result<String>,
}

impl Property {
    /// Finds a property of a model.
    pub fn find(model: &str, name: &str) -> Option<&'static Self> {
        PROPERTIES
            .iter()
            .find(|it| it.model == model && it.name == name)
            .or((name == TAGS.name).then_some(&TAGS))
    }

    /// Returns the properties of a model.
    pub fn all_of(record: &Record) -> impl Iterator<Item = &'static Self> {
        let is_palette_model = record.module.starts_with("palette") && record.input.is_none();
        let has_tags = is_palette_model && record.field_at("metadata/labels").is_some();

        let own = PROPERTIES
            .iter()
            .filter(move |it| is_palette_model && it.model == record.name);
        own.chain(has_tags.then_some(&TAGS))
    }

    /// Computes the value as JSON text from the JSON text of the model.
    ///
    /// # Errors
    /// The text is not such a model.
    pub fn read(&self, model: &str) -> Result<String, Error> {
        (self.compute)(model).map_err(|error| {
            Error::decode(format!(
                "cannot read `{}` of an invalid {}",
                self.name, self.model
            ))
            .with_source(error)
        })
    }
}

#[derive(Deserialize)]
struct WithMetadata {
    metadata: Metadata,
}

/// The property of every model with [`Metadata`]. It decodes only that, because each decoder enlarges the packages.
pub static TAGS: Property = Property {
    model: "resource",
    name: "tags",
    doc: "The tags, each as `key` or `key:value`.",
    kind: <Vec<String> as Described>::TYPE,
    compute: |json| {
        let resource: WithMetadata = serde_json::from_str(json)?;
        serde_json::to_string(&resource.metadata.tags())
    },
};

macro_rules! properties {
    ($(#[doc = $doc:literal] $name:ident: $kind:ty = $($model:ident),+;)*) => {
        /// The computed properties of particular models.
        pub static PROPERTIES: &[Property] = &[$($(Property {
            model: stringify!($model),
            name: stringify!($name),
            doc: $doc.trim_ascii(),
            kind: <$kind as Described>::TYPE,
            compute: |json| serde_json::to_string(&serde_json::from_str::<$model>(json)?.$name()),
        },)+)*];
    };
}

properties! {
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
    /// The version of the Kubernetes pack, such as `1.33.4`, if there is such a pack.
    kubernetes_version: Option<String> =
        Cluster, ClusterSummary, ClusterOverview, ClusterProfile, ClusterProfileSummary, AttachedProfile;
}
