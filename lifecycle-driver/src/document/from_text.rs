//! Standard conversions between documents and text.

use std::str::FromStr;

use lifecycle_core::spec::WrittenDefaults;
use sdk_transport::Error;

use super::GatewayDocument;
use crate::any::AnyDocument;
use crate::{ClusterDocument, PoolsDocument, ProfileDocument};

macro_rules! from_text {
    ($($document:ty),*) => {$(
        impl $document {
            /// Parses YAML or JSON text. Paths in it are relative to the current directory.
            ///
            /// # Errors
            /// See [`parse`](Self::parse).
            pub fn from_yaml(text: &str) -> Result<Self, Error> {
                Self::parse(text, "document")
            }
        }

        impl FromStr for $document {
            type Err = Error;

            fn from_str(text: &str) -> Result<Self, Error> {
                Self::from_yaml(text)
            }
        }
    )*};
}

from_text!(
    AnyDocument,
    ClusterDocument,
    GatewayDocument,
    PoolsDocument,
    ProfileDocument
);

macro_rules! to_yaml {
    ($($document:ty: $($defaults:ident)?),*) => {$(
        impl $document {
            /// Formats the document as YAML, without the comments of its source.
            ///
            /// # Errors
            /// See [`write`](super::write).
            pub fn to_yaml(&self) -> Result<String, Error> {
                let defaults = None$(.or(Some(&self.document.$defaults)))?;
                super::write_with_defaults(&self.document, defaults.unwrap_or(&WrittenDefaults::default()))
            }
        }
    )*};
}

to_yaml!(ClusterDocument: written_defaults, GatewayDocument: written_defaults, PoolsDocument:, ProfileDocument:);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_parsed_and_errors_name_their_line() {
        let text = "name: lab\npools: [{name: web, size: 2, image: ubuntu/jammy}]";
        assert_eq!(
            text.parse::<PoolsDocument>().unwrap().document.pools[0].size,
            2
        );
        let error = PoolsDocument::from_yaml(&text.replace("size", "sise")).unwrap_err();
        assert!(error.to_string().contains("document:2:"), "{error}");
    }
}
