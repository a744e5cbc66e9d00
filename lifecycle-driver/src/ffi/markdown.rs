//! Formats a preview of any type as Markdown for the bindings.

use sdk_transport::Error;
use sdk_transport::input::{self, Quoting};
use serde_json::Value;

use crate::pools::{AdoptionPreview, DisownPreview, PoolsPreview, RepairPreview, ServicePreview};
use crate::{ClusterPreview, DeletionPreview, OfflinePreview, ProfilePreview, SetPreview};

/// `kind` is the name of the preview's type.
pub(super) fn format_preview(kind: &str, preview: &Value) -> Result<String, Error> {
    macro_rules! format_one_of {
        ($($kind:ident),*) => {
            match kind {
                $(stringify!($kind) => Ok(input::from_value::<$kind>("preview", preview, Quoting::Never)?.to_markdown()),)*
                _ => Err(Error::invalid_input(format!("cannot format {kind} as Markdown"))),
            }
        };
    }

    format_one_of!(
        AdoptionPreview,
        ClusterPreview,
        DeletionPreview,
        DisownPreview,
        OfflinePreview,
        PoolsPreview,
        ProfilePreview,
        RepairPreview,
        ServicePreview,
        SetPreview
    )
}
