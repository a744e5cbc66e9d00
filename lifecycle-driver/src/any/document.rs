//! Documents of any kind: detection, parsing and conversion to the typed documents.

use lifecycle_core::ManagedBy;
use lifecycle_core::spec;
use lifecycle_core::spec::tree::{Node, Positions, Value as Tree};
use sdk_transport::Error;
use sdk_transport::text::into_one_line;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::document::pack_files::with_inline_values;
use crate::document::{
    GatewayDocument, cluster_of, gateway_of, pools_of, profile_of, read_checked_cluster,
    read_checked_gateway, read_checked_pools, read_checked_profile, read_tree, split_documents,
};
use crate::{ClusterDocument, PoolsDocument, Problem, ProfileDocument};

/// Defines the document kinds. Each entry has a type, a name for messages, a parser for text and one for JSON values.
macro_rules! kinds {
    ($($(#[$doc:meta])* $kind:ident = $document:ident, $description:literal, $checked:ident, $of_values:ident;)*) => {
        /// The kind of a document: cluster, gateway, machine pools or cluster profile.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
        #[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
        #[serde(rename_all = "snake_case")]
        #[non_exhaustive]
        pub enum DocumentKind {
            $($(#[$doc])* $kind,)*
        }

        /// The content of a document.
        #[derive(Clone, Debug, PartialEq, Serialize)]
        #[serde(untagged)]
        #[non_exhaustive]
        pub enum Described {
            $($(#[$doc])* $kind(Box<spec::$document>),)*
        }

        impl DocumentKind {
            /// Returns the kind as a sentence names it, such as `a cluster`.
            pub(crate) const fn describe(self) -> &'static str {
                match self { $(Self::$kind => $description,)* }
            }

            /// Returns the kind for the name of a document type, such as `GatewayDocument`.
            ///
            /// # Errors
            /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for an unknown name.
            pub fn named(class: &str) -> Result<Self, Error> {
                match class {
                    $(stringify!($document) => Ok(Self::$kind),)*
                    _ => Err(Error::invalid_input(format!("unknown document type \"{class}\""))),
                }
            }
        }

        impl AnyDocument {
            /// Parses and validates a document of the given kind. `file` names the source in errors.
            ///
            /// # Errors
            /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) with every problem and its position.
            pub fn parse_as(kind: DocumentKind, text: &str, file: &str) -> Result<Self, Error> {
                let (described, positions, warnings) = match kind {
                    $(DocumentKind::$kind => $checked(text).map(|(document, positions, warnings)| {
                        (Described::$kind(Box::new(document)), positions, warnings)
                    }),)*
                }.map_err(|error| error.in_file(file))?;
                let warnings = warnings.into_iter().map(Problem::from).collect();
                Ok(Self { described, positions, warnings, file: file.to_owned() })
            }

            /// Builds a document from JSON values. If the values were parsed from `text`, errors have positions in that
            /// text, even if the values were edited since.
            ///
            /// # Errors
            /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) with every invalid field.
            pub fn of_values(kind: DocumentKind, values: &Value, text: Option<&str>, file: &str) -> Result<Self, Error> {
                let tree = text.map(read_tree).transpose()?;
                let mut positions = tree.as_ref().map(Positions::of).unwrap_or_default();
                positions.forget_empty_keys_of(values);
                let described = match kind {
                    $(DocumentKind::$kind => $of_values(values, &positions).map(|it| Described::$kind(Box::new(it))),)*
                }.map_err(|error| error.in_file(file))?;
                Ok(Self { described, positions, warnings: Vec::new(), file: file.to_owned() })
            }

            /// Returns the kind of the document.
            #[must_use]
            pub const fn kind(&self) -> DocumentKind {
                match &self.described { $(Described::$kind(_) => DocumentKind::$kind,)* }
            }

            /// Returns the name of the cluster, gateway, machine pools or cluster profile.
            #[must_use]
            pub fn name(&self) -> &str {
                match &self.described { $(Described::$kind(document) => &document.name,)* }
            }
        }
    };
}

kinds! {
    /// A cluster.
    Cluster = ClusterDocument, "a cluster", read_checked_cluster, cluster_of;
    /// A private cloud gateway.
    Gateway = GatewayDocument, "a gateway", read_checked_gateway, gateway_of;
    /// Machine pools.
    Pools = PoolsDocument, "machine pools", read_checked_pools, pools_of;
    /// One version of a cluster profile.
    Profile = ProfileDocument, "a cluster profile", read_checked_profile, profile_of;
}

const GATEWAY_FIELDS: [&str; 5] = [
    "maas",
    "machines",
    "image_registry",
    "ubuntu_pro_token",
    "machine_management",
];

impl DocumentKind {
    /// Returns the kind as a heading names it, such as `Cluster profile`.
    #[doc(hidden)]
    #[must_use]
    pub const fn title(self) -> &'static str {
        match self {
            Self::Cluster => "Cluster",
            Self::Gateway => "Gateway",
            Self::Pools => "Machine pools",
            Self::Profile => "Cluster profile",
        }
    }

    pub(crate) fn detect_from_keys(has: impl Fn(&str) -> bool) -> Self {
        let is_profile = ["packs", "version"].into_iter().any(&has)
            && !["control_plane", "master", "cluster_profile", "domain"]
                .into_iter()
                .any(&has);
        // The parser then suggests the right key.
        let has_mistyped_pools =
            ["pool", "Pools", "machine_pools"].into_iter().any(&has) && !has("control_plane");
        if has("pools") || has_mistyped_pools {
            Self::Pools
        } else if !has("control_plane") && GATEWAY_FIELDS.into_iter().any(has) {
            Self::Gateway
        } else if is_profile {
            Self::Profile
        } else {
            Self::Cluster
        }
    }
}

/// A parsed document of any kind, which you can edit before you apply it.
#[derive(Clone, Debug, PartialEq)]
pub struct AnyDocument {
    /// The content of the document.
    pub described: Described,
    /// The line and column of each field.
    pub positions: Positions,
    /// Warnings from parsing and validation.
    pub warnings: Vec<Problem>,
    /// The path of the source file. Files that the document refers to are relative to it.
    pub file: String,
}

impl AnyDocument {
    /// Parses and validates YAML or JSON text, and detects its kind. `file` names the source in errors.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) with every problem and its position.
    pub fn parse(text: &str, file: &str) -> Result<Self, Error> {
        let entries = match read_tree(text) {
            Ok(Node {
                value: Tree::Map(entries),
                ..
            }) => entries,
            // `parse_as` reports the error.
            _ => Vec::new(),
        };
        let has = |name: &str| entries.iter().any(|entry| entry.key == name);
        Self::parse_as(DocumentKind::detect_from_keys(has), text, file)
    }

    /// Parses each document of a YAML stream, separated by `---`. Positions in errors refer to the whole text.
    #[must_use]
    pub fn parse_all(text: &str, file: &str) -> Vec<Result<Self, Error>> {
        match split_documents(text) {
            Ok(texts) => texts.iter().map(|text| Self::parse(text, file)).collect(),
            Err(error) => vec![Err(error.in_file(file).into())],
        }
    }

    /// Returns the back end that applies the document: Palette, Cluster API or, for machine pools, the engine.
    #[must_use]
    pub fn managed_by(&self) -> ManagedBy {
        match &self.described {
            Described::Pools(_) => ManagedBy::Engine,
            Described::Cluster(document) if document.managed_by == ManagedBy::ClusterApi => {
                ManagedBy::ClusterApi
            }
            Described::Cluster(_) | Described::Gateway(_) | Described::Profile(_) => {
                ManagedBy::Palette
            }
        }
    }

    /// Returns the Palette project that the document names.
    #[must_use]
    pub fn project(&self) -> Option<&str> {
        match &self.described {
            Described::Cluster(document) => document.project.as_deref(),
            Described::Gateway(document) => document.project.as_deref(),
            Described::Profile(document) => document.project.as_deref(),
            Described::Pools(_) => None,
        }
    }

    /// Returns the document as a cluster, with the text of each values file in place of its path.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for another kind of document.
    pub fn cluster(&self) -> Result<ClusterDocument, Error> {
        let Described::Cluster(document) = &self.described else {
            return Err(self.wrong_kind_error("a cluster"));
        };
        Ok(ClusterDocument {
            document: with_inline_values((**document).clone(), &self.file)?,
            positions: self.positions.clone(),
            warnings: self.warnings.clone(),
        })
    }

    /// Returns the document as a gateway.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for another kind of document.
    pub fn gateway(&self) -> Result<&spec::GatewayDocument, Error> {
        match &self.described {
            Described::Gateway(document) => Ok(document),
            _ => Err(self.wrong_kind_error("a gateway")),
        }
    }

    /// Returns the document as machine pools.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for another kind of document.
    pub fn pools(&self) -> Result<PoolsDocument, Error> {
        let Described::Pools(document) = &self.described else {
            return Err(self.wrong_kind_error("machine pools"));
        };
        let document = (**document).clone();
        let positions = self.positions.clone();
        Ok(PoolsDocument::new(document, positions, &self.file))
    }

    /// Returns the document as a cluster profile.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for another kind of document.
    pub fn profile(&self) -> Result<ProfileDocument, Error> {
        let Described::Profile(document) = &self.described else {
            return Err(self.wrong_kind_error("a cluster profile"));
        };
        Ok(ProfileDocument {
            document: (**document).clone(),
            positions: self.positions.clone(),
            file: self.file.clone(),
        })
    }

    /// Returns the file, kind and name, such as `site/web.yaml: machine pools web`.
    #[doc(hidden)]
    #[must_use]
    pub fn heading(&self) -> String {
        format_heading(&self.file, self.kind(), self.name())
    }

    pub(crate) const fn is_profile(&self) -> bool {
        matches!(self.described, Described::Profile(_))
    }

    fn wrong_kind_error(&self, wanted: &str) -> Error {
        let name = self.name();
        let kind = self.kind().describe();
        Error::invalid_input(format!(
            "document \"{name}\" describes {kind}, not {wanted}"
        ))
    }
}

pub(crate) fn format_heading(file: &str, kind: DocumentKind, name: &str) -> String {
    into_one_line(format!("{file}: {} {name}", kind.title().to_lowercase()))
}

/// The name in errors of a document that does not record its file.
pub(crate) const UNNAMED_FILE: &str = "document";

fn file_or_unnamed(file: &str) -> String {
    if file.is_empty() { UNNAMED_FILE } else { file }.to_owned()
}

impl From<ClusterDocument> for AnyDocument {
    fn from(cluster: ClusterDocument) -> Self {
        Self {
            described: Described::Cluster(Box::new(cluster.document)),
            positions: cluster.positions,
            warnings: cluster.warnings,
            file: UNNAMED_FILE.to_owned(),
        }
    }
}

impl From<GatewayDocument> for AnyDocument {
    fn from(gateway: GatewayDocument) -> Self {
        Self {
            described: Described::Gateway(Box::new(gateway.document)),
            positions: gateway.positions,
            warnings: gateway.warnings,
            file: UNNAMED_FILE.to_owned(),
        }
    }
}

impl From<PoolsDocument> for AnyDocument {
    fn from(pools: PoolsDocument) -> Self {
        Self {
            file: file_or_unnamed(pools.file_name()),
            described: Described::Pools(Box::new(pools.document)),
            positions: pools.positions,
            warnings: pools.warnings,
        }
    }
}

impl From<ProfileDocument> for AnyDocument {
    fn from(profile: ProfileDocument) -> Self {
        Self {
            described: Described::Profile(Box::new(profile.document)),
            positions: profile.positions,
            warnings: Vec::new(),
            file: file_or_unnamed(&profile.file),
        }
    }
}
