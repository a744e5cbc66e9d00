//! Pack values and manifests that a document gives as the path of a file.

use std::path::Path;

use lifecycle_core::spec::ClusterDocument;
use sdk_transport::Error;

use super::referenced_files::ReferencedFiles;

pub(crate) fn is_manifest_path(content: &str) -> bool {
    !content.contains(['\n', ':'])
}

/// Values such as `{}` have no colon either.
pub(crate) fn is_values_path(values: &str) -> bool {
    is_manifest_path(values) && pack_values::check_syntax(values).is_err()
}

/// Returns values in a form that is not taken for a path.
pub(crate) fn as_inline_values(values: String) -> String {
    if is_values_path(&values) {
        values + "\n"
    } else {
        values
    }
}

pub(crate) fn folder_of(file: &str) -> &Path {
    Path::new(file).parent().unwrap_or(Path::new(""))
}

/// Replaces a path with the text of its file. Planning reports a missing file, unless Palette holds that very text.
pub(crate) fn inline_values(
    files: &mut ReferencedFiles<'_>,
    pack: &str,
    values: &mut String,
) -> Result<(), Error> {
    if is_values_path(values) && files.exists(values) {
        *values = as_inline_values(files.read(values, &format!("`values` of pack \"{pack}\""))?);
    }
    Ok(())
}

/// Reads the values files of a cluster. `file` is the path of the document.
pub(crate) fn with_inline_values(
    mut document: ClusterDocument,
    file: &str,
) -> Result<ClusterDocument, Error> {
    let mut files = ReferencedFiles::relative_to(folder_of(file));
    let addons = document
        .addon_profiles
        .iter_mut()
        .flat_map(|addon| &mut addon.packs);
    for pack in document
        .cluster_profile
        .iter_mut()
        .flat_map(|profile| &mut profile.packs)
        .chain(addons)
    {
        if let Some(values) = &mut pack.values {
            inline_values(&mut files, &pack.name, values)?;
        }
    }
    Ok(document)
}
