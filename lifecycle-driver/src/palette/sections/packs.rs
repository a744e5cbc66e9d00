//! Packs of a cluster profile and their YAML values. Values are edited line by line where possible, to preserve
//! comments.

use lifecycle_core::spec::{
    ClusterDocument, ClusterProfile as ProfileDocument, NetworkDocument, PackOverride,
};
use lifecycle_core::{Code, Version};
use palette_client::{ClusterProfile, Pack, PackLayer};
use sdk_transport::{Message, Suggestion, message};
use serde_json::{Map, Value};

use crate::document::{read_tree, write};
use crate::problem::{Problem, did_you_mean_hint};

pub(crate) fn published_packs(profile: &ClusterProfile) -> &[Pack] {
    let published = profile.spec.published.as_ref();
    published.map_or(&[], |published| &published.packs)
}

pub(crate) fn validate_document_against_profile(
    document: &ClusterDocument,
    profile: &ClusterProfile,
) -> Vec<Problem> {
    let packs = published_packs(profile);
    let overrides = document.cluster_profile.iter().flat_map(|p| &p.packs);
    let name = &profile.metadata.name;
    let mut problems = Vec::new();
    for (index, over) in overrides.enumerate() {
        if !packs.iter().any(|pack| pack.name == over.name) {
            let hint = did_you_mean_hint(&over.name, packs.iter().map(|pack| pack.name.as_str()));
            let message = format!("cluster profile \"{name}\" has no pack \"{}\"", over.name);
            let path = format!("/cluster_profile/packs/{index}/name");
            problems.push(Problem::new(Code::NotFound, path, message).hint(hint));
        }
    }
    let kubernetes = find_pack_by_layer(packs, &PackLayer::Kubernetes);
    let published = profile.spec.published.as_ref();
    let mut reject = |reason: &str, hint: Message| {
        let message = format!("cluster profile \"{name}\" {reason}");
        problems.push(Problem::new(Code::Invalid, "/cluster_profile", message).hint(hint));
    };
    match published.map_or("", |published| published.cloud_type.as_str()) {
        _ if packs.is_empty() => {
            let publish = Suggestion::call("publish");
            let hint = message!["publish the profile in the Palette UI, or with ", publish];
            reject("has no published packs", hint);
        }
        "" | "all" | "maas" if kubernetes.is_some() => {}
        "" | "all" | "maas" => reject(
            "has no Kubernetes pack",
            "use a full or infrastructure profile, not an add-on profile".into(),
        ),
        cloud => reject(
            &format!("is for cloud type \"{cloud}\", not for MAAS"),
            "use a profile with cloud type \"maas\"".into(),
        ),
    }
    if let (Some(desired), Some(pack)) = (document.kubernetes_version, kubernetes)
        && let Ok(provided) = pack.version.parse::<lifecycle_core::Version>()
        && provided != desired
    {
        let message = format!(
            "`kubernetes_version` is {desired}, but cluster profile \"{name}\" has {provided}"
        );
        let hint = format!(
            "set `kubernetes_version: \"{provided}\"`, or use another version of the profile"
        );
        problems.push(Problem::new(Code::Invalid, "/kubernetes_version", message).hint(hint));
    }
    problems
}

/// Returns true only if the OS pack is known to provide the image.
pub(crate) fn os_pack_provides_image(pack: &Pack, image: &str) -> bool {
    let release = ubuntu_release_of_image(image);
    release.is_some() && release == pack_ubuntu_release(pack)
}

pub(crate) fn ubuntu_release_of_image(image: &str) -> Option<&'static str> {
    match image {
        "ubuntu/focal" => Some("20.04"),
        "ubuntu/jammy" => Some("22.04"),
        "ubuntu/noble" => Some("24.04"),
        _ => None,
    }
}

pub(crate) fn pack_ubuntu_release(pack: &Pack) -> Option<&str> {
    if !pack.name.contains("ubuntu") {
        return None;
    }
    let version = if pack.version.is_empty() {
        &pack.tag
    } else {
        &pack.version
    };
    version
        .get(..5)
        .filter(|release| release.as_bytes().get(2) == Some(&b'.'))
}

pub(crate) fn pack_version(pack: &Pack) -> &str {
    if pack.tag.is_empty() {
        &pack.version
    } else {
        &pack.tag
    }
}

pub(crate) fn find_pack_by_layer<'p>(
    packs: impl IntoIterator<Item = &'p Pack>,
    layer: &PackLayer,
) -> Option<&'p Pack> {
    let mut packs = packs.into_iter();
    packs.find(|pack| pack.layer.as_ref() == Some(layer))
}

pub(crate) fn kubernetes_version<'p>(packs: impl IntoIterator<Item = &'p Pack>) -> Option<Version> {
    let pack = find_pack_by_layer(packs, &PackLayer::Kubernetes)?;
    pack.version.parse().ok().or_else(|| pack.tag.parse().ok())
}

/// Returns the document's override for a pack, or else the pack's values in the profile.
pub(crate) fn desired_pack_values<'a>(
    pack: &'a Pack,
    desired: Option<&'a ProfileDocument>,
) -> &'a str {
    let mut overrides = desired.into_iter().flat_map(|desired| &desired.packs);
    let own = overrides.find(|own| own.name == pack.name);
    own.map_or(&pack.values, |own| &own.values)
}

pub(crate) fn cidr_pack_values(network: &NetworkDocument) -> Vec<(&'static str, String)> {
    let ranges = [
        ("podCIDR", network.pod_cidr),
        ("serviceClusterIpRange", network.service_cidr),
    ];
    ranges
        .into_iter()
        .filter_map(|(name, range)| Some((name, range?.to_string())))
        .collect()
}

pub(crate) fn replace_yaml_value_lines(text: &str, desired: &[(&str, String)]) -> String {
    let mut lines: Vec<String> = Vec::new();
    for line in text.lines() {
        let (name, value) = line.split_once(':').unwrap_or((line, ""));
        let desired = desired
            .iter()
            .find(|(known, _)| *known == name.trim_start());
        lines.push(match desired {
            Some((_, desired)) if value.trim().trim_matches(['"', '\'']) != desired => {
                format!("{name}: \"{desired}\"")
            }
            _ => line.to_owned(),
        });
    }
    lines.join("\n") + if text.ends_with('\n') { "\n" } else { "" }
}

pub(crate) fn has_yaml_key_line(text: &str, name: &str) -> bool {
    text.lines()
        .filter_map(|line| line.split_once(':'))
        .any(|(known, _)| known.trim_start() == name)
}

pub(crate) fn parse_yaml_or_null(text: &str) -> Value {
    read_tree(text).map_or(Value::Null, |tree| tree.to_json())
}

/// Returns whether each key occurs at least once, and always with the desired value.
fn yaml_has_values(text: &str, desired: &[(&str, String)]) -> bool {
    let tree = parse_yaml_or_null(text);
    desired.iter().all(|(name, value)| {
        let found = find_nested_values_by_key(&tree, name);
        !found.is_empty() && found.iter().all(|it| it.as_str() == Some(value))
    })
}

fn find_nested_values_by_key<'v>(value: &'v Value, name: &str) -> Vec<&'v Value> {
    let fields = value.as_object().into_iter().flat_map(Map::values);
    let children = fields.chain(value.as_array().into_iter().flatten());
    let nested = children.flat_map(|child| find_nested_values_by_key(child, name));
    value.get(name).into_iter().chain(nested).collect()
}

/// Sets values line by line if possible, and otherwise serializes the YAML again.
fn set_pack_values(text: &str, desired: &[(&str, String)]) -> String {
    let text = text.trim_start_matches('\u{feff}');
    let mut tree = parse_yaml_or_null(text);
    let mut values = replace_yaml_value_lines(text, desired);
    for (name, range) in desired
        .iter()
        .filter(|(name, _)| !has_yaml_key_line(text, name))
    {
        let line = format!("pack:\n  {name}: \"{range}\"\n");
        match values.find("pack:\n") {
            Some(at) => values.replace_range(at..at + "pack:\n".len(), &line),
            None if tree.get("pack").is_none() => values.insert_str(0, &line),
            // The `pack` key exists in another YAML style.
            None => {}
        }
    }
    if yaml_has_values(&values, desired) || tree.is_null() {
        return values;
    }
    for (name, value) in desired {
        if !find_nested_values_by_key(&tree, name).is_empty() {
            replace_nested_values_by_key(&mut tree, name, value);
        } else if tree.is_object() {
            let pack = &mut tree["pack"];
            if pack.is_null() || pack.is_object() {
                pack[*name] = Value::from(value.as_str());
            }
        }
    }
    write(&tree).unwrap_or(values)
}

fn replace_nested_values_by_key(value: &mut Value, name: &str, desired: &str) {
    match value {
        Value::Object(fields) => {
            for (known, value) in fields {
                if known == name {
                    *value = Value::from(desired);
                } else {
                    replace_nested_values_by_key(value, name, desired);
                }
            }
        }
        Value::Array(items) => items
            .iter_mut()
            .for_each(|it| replace_nested_values_by_key(it, name, desired)),
        _ => {}
    }
}

/// Copies the document's CIDRs into an override of the Kubernetes pack, which is where nodes read them.
pub(crate) fn add_cidrs_to_pack_overrides(
    document: &ClusterDocument,
    profile: &ClusterProfile,
) -> ClusterDocument {
    let mut document = document.clone();
    let kubernetes = find_pack_by_layer(published_packs(profile), &PackLayer::Kubernetes);
    let (Some(pack), Some(desired)) = (kubernetes, &mut document.cluster_profile) else {
        return document;
    };
    let own = desired.packs.iter_mut().find(|own| own.name == pack.name);
    let current = own.as_ref().map_or(&pack.values, |own| &own.values);
    let ranges = cidr_pack_values(&document.network);
    // Keep the existing text if it already has these values, in any style.
    if yaml_has_values(current, &ranges) {
        return document;
    }
    let values = set_pack_values(current, &ranges);
    match own {
        Some(own) => own.values = values,
        None => desired.packs.push(build_pack_override(pack, values)),
    }
    document
}

pub(crate) fn describe_pack(pack: &Pack) -> String {
    format!("{} {}", pack.name, pack_version(pack))
}

pub(crate) fn build_pack_override(pack: &Pack, values: String) -> PackOverride {
    PackOverride {
        name: pack.name.clone(),
        tag: None,
        values,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn setting_pack_values_preserves_unrelated_yaml() {
        let text = "pack:\n  # pods\n  podCIDR: \"10.1.0.0/16\"\n  other: 1\n";
        let desired = [("podCIDR", "10.2.0.0/16".to_owned())];
        assert_eq!(
            replace_yaml_value_lines(text, &desired),
            text.replace("10.1.0.0", "10.2.0.0")
        );
        for (yaml, is_unchanged) in [
            ("\u{feff}pack:\r\n  podCIDR: 10.2.0.0/16 # pods\r\n", true),
            ("'pack': {'podCIDR': 10.2.0.0/16}", true),
            ("'pack': {'podCIDR': 10.1.0.0/16, a: 1}", false),
            ("'pack':\r\n  a: 1\r\n", false),
            ("pack:\r\n  a: 1\r\n", false),
            ("a: 1\n", false),
            ("", false),
        ] {
            assert_eq!(yaml_has_values(yaml, &desired), is_unchanged, "{yaml}");
            let current = set_pack_values(yaml, &desired);
            assert!(yaml_has_values(&current, &desired), "{yaml} → {current}");
            assert_eq!(current.matches("pack").count(), 1, "{current}");
            assert_eq!(current.contains("a: 1"), yaml.contains("a: 1"), "{current}");
        }
        let same = "pack:\n  podCIDR: 10.2.0.0/16";
        assert_eq!(replace_yaml_value_lines(same, &desired), same);
    }
}
