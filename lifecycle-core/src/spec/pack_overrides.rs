//! The `values`, `presets`, `patch` and `append` of a pack in a document.

use super::reader::{Fields, New, Read, Reader, field_name_from_path};
use super::tree::{Node, Value};
use crate::Code;
use crate::prelude::*;

/// A JSON object to merge into a pack's values. As in Helm, maps merge, lists replace, and null removes a key.
pub type Patch = serde_json::Value;

/// Overrides the values of one pack in the cluster profile. Set at least one of `patch`, `append`, `presets` and `values`.
// The JSON form is part of stored revisions and saved plans.
#[data(exhaustive, Eq, New, Read)]
#[serde(deny_unknown_fields)]
#[read(check = require_an_override)]
pub struct PackOverride {
    /// Name of the pack in the cluster profile.
    pub name: String,
    /// Version tag of the pack. Default: the version in the cluster profile.
    pub tag: Option<String>,
    /// YAML text that replaces the pack's whole `values.yaml`. A single line without a colon is the path of a file,
    /// relative to the document. Default: the profile's values.
    #[read(with = read_pack_values)]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    #[sensitive]
    pub values: Option<String>,
    /// Names of the pack's presets to select, as in the Palette console. They apply before `patch`. Default: none.
    #[or_default]
    pub presets: Vec<String>,
    /// Values to merge into the pack's values, as in Helm: maps merge, lists replace, and `null` removes a key. All other
    /// text stays as it is. After an upgrade, the patch applies to the new version's values.
    #[read(with = read_patch)]
    #[cfg_attr(feature = "schema", schemars(with = "Option<BTreeMap<String, Patch>>"))]
    #[sensitive]
    pub patch: Option<Patch>,
    /// List entries to add after `patch`, in the same shape. An entry that the list already has is not added again.
    #[read(with = read_append)]
    #[cfg_attr(feature = "schema", schemars(with = "Option<BTreeMap<String, Patch>>"))]
    #[sensitive]
    pub append: Option<Patch>,
}

impl PackOverride {
    fn has_edits(&self) -> bool {
        self.patch.is_some() || self.append.is_some() || !self.presets.is_empty()
    }

    /// Omits empty `values` beside an edit. Both forms edit the profile's values, and must have the same digest.
    pub(super) fn omit_empty_values(&mut self) {
        if self.has_edits() {
            self.values.take_if(|values| values.is_empty());
        }
    }
}

/// Returns the entry of a pack, which is added if it is missing.
pub(super) fn pack_entry(packs: &mut Vec<PackOverride>, name: String) -> &mut PackOverride {
    let found = packs.iter().position(|pack| pack.name == name);
    let index = found.unwrap_or_else(|| {
        packs.push(PackOverride::new(name));
        packs.len() - 1
    });
    &mut packs[index]
}

fn require_an_override(fields: &mut Fields<'_, '_>) {
    if !["values", "presets", "append"]
        .iter()
        .any(|field| fields.has_field(field))
    {
        fields.mark_required("patch");
    }
}

/// Reads the entries of `packs`. Only the first entry of a pack counts, so a second one cannot be combined with a patch.
pub(super) fn read_pack_entries(
    node: &Node,
    path: &str,
    reader: &mut Reader,
) -> Option<Vec<PackOverride>> {
    let mut entries = Vec::<PackOverride>::read(node, path, reader)?;
    entries.iter_mut().for_each(PackOverride::omit_empty_values);
    let is_repeated = |name: &str| entries.iter().filter(|entry| entry.name == name).count() > 1;
    match entries
        .iter()
        .find(|entry| entry.has_edits() && is_repeated(&entry.name))
    {
        Some(entry) => reader.report_invalid_value(
            node,
            path,
            &format!("lists \"{}\" twice", entry.name),
            "merge the two entries",
        ),
        None => Some(entries),
    }
}

/// Reads pack values as a string, which preserves their comments and key order.
pub(super) fn read_pack_values(node: &Node, path: &str, reader: &mut Reader) -> Option<String> {
    let Value::String(text) = &node.value else {
        let message = format!("`values` must be a string, found {}", node.value.kind());
        let hint = "use `patch` to change single values, or write `values: |` and indent the pack's YAML below it";
        reader.report(node.position, Code::Type, path, message, hint);
        return None;
    };
    Some(text.clone())
}

pub(super) fn read_patch(node: &Node, path: &str, reader: &mut Reader) -> Option<Patch> {
    if !matches!(node.value, Value::Map(_)) {
        let message = format!(
            "{} must be a mapping, found {}",
            field_name_from_path(path),
            node.value.kind()
        );
        reader.report(
            node.position,
            Code::Type,
            path,
            message,
            format!(
                "indent the changed values below `{}:`, without `|`",
                path.rsplit('/').next()?
            ),
        );
        return None;
    }
    Patch::read(node, path, reader)
}

pub(super) fn read_append(node: &Node, path: &str, reader: &mut Reader) -> Option<Patch> {
    let additions = read_patch(node, path, reader)?;
    match first_scalar(node) {
        // The message omits the key, which may be a mistyped password.
        Some(scalar) => reader.report_invalid_value(
            scalar,
            path,
            "has a value that is not a list",
            "write the new entries as a list, or set the value in `patch`",
        ),
        None => Some(additions),
    }
}

/// Returns the first scalar that is not in a list.
fn first_scalar(node: &Node) -> Option<&Node> {
    match &node.value {
        Value::Map(entries) => entries.iter().find_map(|entry| first_scalar(&entry.value)),
        Value::List(_) => None,
        _ => Some(node),
    }
}

impl Read for Patch {
    fn read(node: &Node, path: &str, reader: &mut Reader) -> Option<Self> {
        match &node.value {
            Value::Map(_) => {
                BTreeMap::<String, Self>::read(node, path, reader).map(Self::from_iter)
            }
            Value::List(_) => Vec::<Self>::read(node, path, reader).map(Self::Array),
            _ => Some(node.to_json()),
        }
    }
}
