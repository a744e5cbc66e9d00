//! A document of any kind: which kinds there are, how each is recognised and read, and who carries it out.

use lifecycle_core::ManagedBy;
use lifecycle_core::spec::tree::{Node, Positions, Value as Tree};
use lifecycle_core::spec::{ClusterDocument, GatewayDocument, PoolsDocument};
use sdk_transport::Error;
use serde::Serialize;
use serde_json::Value;

use crate::document::{
    cluster_of, gateway_of, pools_of, read_checked_cluster, read_checked_gateway,
    read_checked_pools, read_tree, split_documents,
};
use crate::pools::PoolsFile;
use crate::{ClusterFile, Problem};

/// Each kind with its type, in words, and how text and plain values become one.
macro_rules! kinds {
    ($($(#[$doc:meta])* $kind:ident = $document:ident, $words:literal, $checked:ident, $of_values:ident;)*) => {
        /// The kinds of documents.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        #[non_exhaustive]
        pub enum DocumentKind {
            $($(#[$doc])* $kind,)*
        }

        /// What a document says.
        #[derive(Clone, Debug, PartialEq, Serialize)]
        #[serde(untagged)]
        #[non_exhaustive]
        pub enum Described {
            $($(#[$doc])* $kind(Box<$document>),)*
        }

        impl DocumentKind {
            /// The kind whose type has this name in every language, such as `GatewayDocument`.
            ///
            /// # Errors
            /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if there is none.
            pub fn named(class: &str) -> Result<Self, Error> {
                match class {
                    $(stringify!($document) => Ok(Self::$kind),)*
                    _ => Err(Error::invalid_input(format!("there is no kind of document called {class}"))),
                }
            }
        }

        impl AnyDocument {
            /// Reads the text of a document of this kind. Mistakes are said to be in `file`.
            ///
            /// # Errors
            /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) with everything that is wrong, each with its place.
            pub fn parse_as(kind: DocumentKind, text: &str, file: &str) -> Result<Self, Error> {
                let (described, positions, warnings) = match kind {
                    $(DocumentKind::$kind => $checked(text).map(|(document, positions, warnings)| {
                        (Described::$kind(Box::new(document)), positions, warnings)
                    }),)*
                }.map_err(|error| error.in_file(file))?;
                let warnings = warnings.into_iter().map(Problem::from).collect();
                Ok(Self { described, positions, warnings, file: file.to_owned() })
            }

            /// A document of plain values. They were read from `text`, if that is given, and may have been changed since.
            ///
            /// # Errors
            /// As [`AnyDocument::parse_as`].
            pub fn of_values(kind: DocumentKind, values: &Value, text: Option<&str>, file: &str) -> Result<Self, Error> {
                let tree = text.map(read_tree).transpose()?;
                let positions = tree.as_ref().map(Positions::of).unwrap_or_default();
                let described = match kind {
                    $(DocumentKind::$kind => $of_values(values, &positions).map(|it| Described::$kind(Box::new(it))),)*
                }.map_err(|error| error.in_file(file))?;
                Ok(Self { described, positions, warnings: Vec::new(), file: file.to_owned() })
            }

            const fn describe_kind(&self) -> &'static str {
                match &self.described { $(Described::$kind(_) => $words,)* }
            }

            /// The name of what it describes.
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
    /// Pools of machines.
    Pools = PoolsDocument, "a document of machine pools", read_checked_pools, pools_of;
}

/// Fields of a gateway's document that a cluster's does not have.
const GATEWAY_FIELDS: [&str; 5] = [
    "maas",
    "machines",
    "image_registry",
    "ubuntu_pro_token",
    "machine_management",
];

impl DocumentKind {
    /// The kind of a document with these fields.
    pub(crate) fn detect(has: impl Fn(&str) -> bool) -> Self {
        if has("pools") {
            Self::Pools
        } else if !has("control_plane") && GATEWAY_FIELDS.into_iter().any(has) {
            Self::Gateway
        } else {
            Self::Cluster
        }
    }
}

/// A document of any kind, as it was read and perhaps changed since.
#[derive(Clone, Debug, PartialEq)]
pub struct AnyDocument {
    /// What it says.
    pub described: Described,
    /// Where each of its fields stands.
    pub positions: Positions,
    /// What should be known about the document as it was read.
    pub warnings: Vec<Problem>,
    /// Where it was read from. Files that it names lie beside that.
    pub file: String,
}

impl AnyDocument {
    /// Reads YAML or JSON text, of whichever kind it is.
    ///
    /// # Errors
    /// As [`AnyDocument::parse_as`].
    pub fn parse(text: &str, file: &str) -> Result<Self, Error> {
        let entries = match read_tree(text) {
            Ok(Node {
                value: Tree::Map(entries),
                ..
            }) => entries,
            // What is no document at all is named below.
            _ => Vec::new(),
        };
        let has = |name: &str| entries.iter().any(|entry| entry.key == name);
        Self::parse_as(DocumentKind::detect(has), text, file)
    }

    /// Reads each document of a text in which several stand, with `---` between them. Mistakes have their places in the whole text.
    #[must_use]
    pub fn parse_all(text: &str, file: &str) -> Vec<Result<Self, Error>> {
        match split_documents(text) {
            Ok(texts) => texts.iter().map(|text| Self::parse(text, file)).collect(),
            Err(error) => vec![Err(error.in_file(file).into())],
        }
    }

    /// Who carries it out: Palette or Cluster API, or this program itself where MAAS is enough.
    #[must_use]
    pub fn managed_by(&self) -> ManagedBy {
        match &self.described {
            Described::Pools(_) => ManagedBy::Engine,
            Described::Cluster(document) if document.managed_by == ManagedBy::ClusterApi => {
                ManagedBy::ClusterApi
            }
            Described::Cluster(_) | Described::Gateway(_) => ManagedBy::Palette,
        }
    }

    /// The cluster that it describes.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if it describes something else.
    pub fn cluster(&self) -> Result<ClusterFile, Error> {
        let Described::Cluster(document) = &self.described else {
            return Err(self.wrong_kind_error("cluster"));
        };
        Ok(ClusterFile {
            document: (**document).clone(),
            positions: self.positions.clone(),
            warnings: self.warnings.clone(),
        })
    }

    /// The gateway that it describes.
    ///
    /// # Errors
    /// As [`AnyDocument::cluster`].
    pub fn gateway(&self) -> Result<&GatewayDocument, Error> {
        match &self.described {
            Described::Gateway(document) => Ok(document),
            _ => Err(self.wrong_kind_error("gateway")),
        }
    }

    /// The pools that it describes.
    ///
    /// # Errors
    /// As [`AnyDocument::cluster`].
    pub fn pools(&self) -> Result<PoolsFile, Error> {
        let Described::Pools(document) = &self.described else {
            return Err(self.wrong_kind_error("document of machine pools"));
        };
        let (document, positions) = ((**document).clone(), self.positions.clone());
        Ok(PoolsFile::new(document, positions, &self.file))
    }

    fn wrong_kind_error(&self, wanted: &str) -> Error {
        let (name, kind) = (self.name(), self.describe_kind());
        Error::invalid_input(format!("{name} is {kind}, no {wanted}"))
    }
}
