//! Conversions between the documents that drivers take, and the plain documents of [`spec`].

use lifecycle_core::spec::{self, tree::Positions};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use serde_json::Value;

use super::GatewayFile;
use crate::any::AnyDocument;
use crate::pools::PoolsSource;
use crate::{ClusterFile, PoolsFile, ProfileFile};

impl From<spec::ClusterDocument> for ClusterFile {
    fn from(document: spec::ClusterDocument) -> Self {
        Self {
            document,
            positions: Positions::default(),
            warnings: Vec::new(),
        }
    }
}

impl From<spec::GatewayDocument> for GatewayFile {
    fn from(document: spec::GatewayDocument) -> Self {
        Self {
            document,
            positions: Positions::default(),
            warnings: Vec::new(),
        }
    }
}

impl From<spec::PoolsDocument> for PoolsSource {
    fn from(document: spec::PoolsDocument) -> Self {
        PoolsFile::from(document).into()
    }
}

macro_rules! conversions {
    ($($file:ty => $plain:ty),*) => {$(
        impl From<$plain> for AnyDocument {
            fn from(document: $plain) -> Self {
                <$file>::from(document).into()
            }
        }

        /// Relative paths in the result start at the current directory.
        impl From<$file> for $plain {
            fn from(file: $file) -> Self {
                file.document
            }
        }

        /// Writes the fields, without the file's positions and folder.
        impl Serialize for $file {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                self.document.serialize(serializer)
            }
        }

        /// Validates the document as `from_yaml` does. A document can name local files, so accept only trusted input.
        impl<'de> Deserialize<'de> for $file {
            fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                let text = Value::deserialize(deserializer)?.to_string();
                Self::from_yaml(&text).map_err(de::Error::custom)
            }
        }
    )*};
}

conversions!(
    ClusterFile => spec::ClusterDocument,
    GatewayFile => spec::GatewayDocument,
    PoolsFile => spec::PoolsDocument,
    ProfileFile => spec::ProfileDocument
);
