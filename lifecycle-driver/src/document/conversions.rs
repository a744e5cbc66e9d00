//! Conversions between the documents that drivers take, and the plain documents of [`spec`].

use std::ops::Deref;

use lifecycle_core::spec::{self, tree::Positions};
use sdk_transport::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de, ser};
use serde_json::Value;

use super::GatewayDocument;
use crate::any::AnyDocument;
use crate::{ClusterDocument, PoolsDocument, ProfileDocument};

impl From<spec::ClusterDocument> for ClusterDocument {
    fn from(document: spec::ClusterDocument) -> Self {
        Self {
            document,
            positions: Positions::default(),
            warnings: Vec::new(),
        }
    }
}

impl From<spec::GatewayDocument> for GatewayDocument {
    fn from(document: spec::GatewayDocument) -> Self {
        Self {
            document,
            positions: Positions::default(),
            warnings: Vec::new(),
        }
    }
}

macro_rules! conversions {
    ($($file:ty => $plain:ty, $inline_files:expr);*) => {$(
        impl From<$plain> for AnyDocument {
            fn from(document: $plain) -> Self {
                <$file>::from(document).into()
            }
        }

        /// Includes the content of user data, values and manifest files. If one cannot be read, the paths stay.
        impl From<$file> for $plain {
            fn from(file: $file) -> Self {
                $inline_files(&file).unwrap_or(file.document)
            }
        }

        /// Writes the fields, with the content of user data, values and manifest files in place of their paths.
        impl Serialize for $file {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                $inline_files(self).map_err(ser::Error::custom)?.serialize(serializer)
            }
        }

        /// Validates the document as `from_yaml` does. A document can name local files, so accept only trusted input.
        impl<'de> Deserialize<'de> for $file {
            fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                let values = Value::deserialize(deserializer)?;
                let mut file = Self::from_yaml(&values.to_string()).map_err(de::Error::custom)?;
                file.positions.forget_empty_keys_of(&values);
                Ok(file)
            }
        }
    )*};
}

/// A cluster has its values inline since it was parsed, and a gateway has none.
#[allow(
    clippy::unnecessary_wraps,
    reason = "it stands in for functions that read files"
)]
fn already_inline<T: Clone>(file: &impl Deref<Target = T>) -> Result<T, Error> {
    Ok(T::clone(file))
}

conversions! {
    ClusterDocument => spec::ClusterDocument, already_inline;
    GatewayDocument => spec::GatewayDocument, already_inline;
    PoolsDocument => spec::PoolsDocument, PoolsDocument::with_inline_user_data;
    ProfileDocument => spec::ProfileDocument, ProfileDocument::with_inline_files
}
