//! The accessors that Python and Node.js offer as properties. They call the Rust methods, so all languages agree.

use sdk_transport::Error;
use sdk_transport::definition::{Described, Type};

use crate::{
    AttachedPack, AttachedProfile, CloudAccount, CloudAccountSummary, Cluster, ClusterOverview,
    ClusterProfile, ClusterProfileSummary, ClusterProfileTemplate, ClusterState, ClusterSummary,
    Gateway, Machine, MachineState, Pack, PackLayer, PackVersion, ProfileName, ProfileSummary,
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

macro_rules! properties {
    ($(#[doc = $doc:literal] $name:ident: $kind:ty = $($model:ident),+;)*) => {
        /// All computed properties.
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
    /// The state that Palette reports.
    state: String = Gateway, CloudAccountSummary;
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
    /// The tags, each as `key` or `key:value`.
    tags: Vec<String> = Cluster, ClusterSummary, ClusterOverview, ClusterProfile, ClusterProfileSummary;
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
