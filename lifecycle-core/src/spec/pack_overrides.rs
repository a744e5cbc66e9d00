//! The `values` and `patch` of a pack in a document.

use super::reader::{Fields, New, Read, Reader};
use super::tree::{Node, Value};
use crate::Code;
use crate::prelude::*;

/// A JSON object to merge into a pack's values. As in Helm, maps merge, lists replace, and null removes a key.
pub type Patch = serde_json::Value;

/// Overrides the values of one pack in the cluster profile. To change single values, use
/// [`ClusterProfile::patch`](super::ClusterProfile::patch).
#[data(Eq, New)]
#[serde(deny_unknown_fields)]
pub struct PackOverride {
    /// Name of the pack in the cluster profile.
    pub name: String,
    /// Version tag of the pack. Default: the version in the cluster profile.
    pub tag: Option<String>,
    /// YAML text that replaces the pack's `values.yaml`. Empty if the pack has only a patch.
    pub values: String,
}

/// Overrides the values of one pack in the cluster profile. Set `patch`, `values` or both.
// Programs build `PackOverride` with struct literals, so it cannot have the field `patch` itself.
#[data(Read)]
#[serde(deny_unknown_fields)]
#[read(check = require_values_or_patch)]
#[cfg_attr(feature = "schema", schemars(rename = "PackOverride"))]
pub(super) struct PackEntry {
    /// Name of the pack in the cluster profile.
    name: String,
    /// Version tag of the pack. Default: the version in the cluster profile.
    tag: Option<String>,
    /// YAML text that replaces the pack's whole `values.yaml`. Default: the profile's values.
    #[read(with = read_pack_values)]
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    values: Option<String>,
    /// Values to merge into the pack's values, as in Helm: maps merge, lists replace, and `null` removes a key. All other
    /// text stays as it is. After an upgrade, the patch applies to the new version's values.
    #[read(with = read_patch)]
    #[cfg_attr(feature = "schema", schemars(with = "Option<BTreeMap<String, Patch>>"))]
    patch: Option<Patch>,
}

impl PackEntry {
    pub(super) fn into_overrides_and_patches(
        entries: Vec<Self>,
    ) -> (Vec<PackOverride>, BTreeMap<String, Patch>) {
        let (mut packs, mut patches) = (Vec::new(), BTreeMap::new());
        for Self {
            name,
            tag,
            values,
            patch,
        } in entries
        {
            patches.extend(patch.map(|patch| (name.clone(), patch)));
            packs.push(PackOverride {
                name,
                tag,
                values: values.unwrap_or_default(),
            });
        }
        (packs, patches)
    }

    pub(super) fn from_overrides_and_patches(
        packs: Vec<PackOverride>,
        mut patches: BTreeMap<String, Patch>,
    ) -> Vec<Self> {
        let mut entries = Vec::new();
        for PackOverride { name, tag, values } in packs {
            let patch = patches.remove(&name);
            let values = Some(values).filter(|it| !it.is_empty() || patch.is_none());
            entries.push(Self {
                name,
                tag,
                values,
                patch,
            });
        }
        entries.extend(patches.into_iter().map(|(name, patch)| Self {
            name,
            tag: None,
            values: None,
            patch: Some(patch),
        }));
        entries
    }
}

fn require_values_or_patch(fields: &mut Fields<'_, '_>) {
    if !fields.has_field("values") {
        fields.mark_required("patch");
    }
}

/// Reads the entries of `packs`. Only the first entry of a pack counts, so a second one cannot be combined with a patch.
pub(super) fn read_pack_entries(
    node: &Node,
    path: &str,
    reader: &mut Reader,
) -> Option<Vec<PackEntry>> {
    let entries = Vec::<PackEntry>::read(node, path, reader)?;
    let is_repeated = |name: &str| entries.iter().filter(|it| it.name == name).count() > 1;
    match entries
        .iter()
        .find(|it| it.patch.is_some() && is_repeated(&it.name))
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
        let message = format!("`patch` must be a mapping, found {}", node.value.kind());
        reader.report(
            node.position,
            Code::Type,
            path,
            message,
            "indent the changed values below `patch:`, without `|`",
        );
        return None;
    }
    Patch::read(node, path, reader)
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
