//! Packs of a cluster profile and their YAML values. Values are edited line by line where possible, to preserve
//! comments.

use ipnet::IpNet;
use lifecycle_core::Version;
use lifecycle_core::spec::{
    ClusterProfile as ProfileReference, NetworkDocument, PackOverride, pack_values,
};
use palette_client::{ClusterProfile, MASK, Pack, PackLayer, has_masked_value};
use serde_json::{Map, Value};

use super::values_diff::changed_paths;
use crate::document::{try_read_tree, write};

pub(crate) fn published_packs(profile: &ClusterProfile) -> &[Pack] {
    let published = profile.spec.published.as_ref();
    published.map_or(&[], |published| &published.packs)
}

/// Returns whether two texts have the same pack values. A masked password is unknown, so it matches any value.
pub(crate) fn same_pack_values(one: &str, other: &str) -> bool {
    // The normalization falls back to the text if it cannot read a macro.
    one == other
        || same_normalized_values(one, other, pack_values)
        || changed_paths(one, other).is_some_and(|paths| paths.is_empty())
}

pub(crate) fn same_normalized_values(
    one: &str,
    other: &str,
    normalize: fn(&str) -> String,
) -> bool {
    if !has_masked_value(one) && !has_masked_value(other) {
        return one == other || normalize(one) == normalize(other);
    }

    // Without quotes, YAML reads the mask as an alias.
    let parse = |text: &str| {
        parse_yaml_or_null(&text.replace(&format!(": {MASK}"), &format!(": '{MASK}'")))
    };
    let mut first = parse(one);
    let mut second = parse(other);
    if first.is_null() || second.is_null() {
        // Values with templates may not be valid YAML.
        let is_same = |(a, b): (&str, &str)| {
            a == b
                || ((has_masked_value(a) || has_masked_value(b))
                    && a.split(':').next() == b.split(':').next())
        };
        let one = one.trim_end().lines();
        let other = other.trim_end().lines();
        return one.clone().count() == other.clone().count() && one.zip(other).all(is_same);
    }

    copy_masks(&first, &mut second);
    copy_masks(&second, &mut first);
    normalize(&first.to_string()) == normalize(&second.to_string())
}

fn copy_masks(from: &Value, to: &mut Value) {
    match (from, to) {
        (Value::Object(from), Value::Object(to)) => {
            for (key, to) in to {
                copy_masks(from.get(key).unwrap_or(&Value::Null), to);
            }
        }
        (Value::Array(from), Value::Array(to)) => from
            .iter()
            .zip(to)
            .for_each(|(from, to)| copy_masks(from, to)),
        (from, to) if from == MASK => to.clone_from(from),
        _ => {}
    }
}

pub(crate) fn pack_uses_variable(values: &str, name: &str) -> bool {
    let mut references = values.split(".spectro.var.").skip(1);
    references.any(|rest| {
        let rest = rest.strip_prefix(name);
        rest.is_some_and(|rest| rest.trim_start().starts_with(['}', '|', ')']))
    })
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

/// Returns the version of the Kubernetes pack as Palette spells it, and its numbers if they can be read.
pub(crate) fn kubernetes_tag<'p>(
    packs: impl IntoIterator<Item = &'p Pack>,
) -> Option<(&'p str, Option<Version>)> {
    let pack = find_pack_by_layer(packs, &PackLayer::Kubernetes)?;
    let version = Version::from_tag(&pack.version).or_else(|| Version::from_tag(&pack.tag));
    Some((pack.resolved_version(), version))
}

/// Returns the document's override for a pack, or else the pack's values in the profile.
pub(crate) fn desired_pack_values<'a>(
    pack: &'a Pack,
    desired: Option<&'a ProfileReference>,
) -> &'a str {
    let mut overrides = desired.into_iter().flat_map(|desired| &desired.packs);
    let own = overrides.find(|own| own.name == pack.name);
    own.and_then(|own| own.values.as_ref())
        .unwrap_or(&pack.values)
}

/// Reads a range from pack values, where it may be a variable. A dual-stack range has two networks.
pub(crate) fn read_range(values: &str, key: &str, variables: &[(&str, &str)]) -> Vec<IpNet> {
    let tree = parse_yaml_or_null(values);
    // Values with an unquoted template are not valid YAML.
    let from_line = || {
        values
            .lines()
            .find_map(|line| line.trim_start().strip_prefix(key)?.strip_prefix(':'))
    };
    let text = tree["pack"][key]
        .as_str()
        .or_else(from_line)
        .unwrap_or_default();
    let variable = variables
        .iter()
        .find(|(name, _)| pack_uses_variable(text, name));
    let text = variable
        .map_or(text, |(_, value)| value)
        .split('#')
        .next()
        .unwrap_or_default();
    text.split([',', ' ', '"', '\''])
        .filter_map(|word| word.parse().ok())
        .collect()
}

/// Returns the pack values for the document's ranges. A dual-stack range in `text` keeps its other address family.
pub(crate) fn cidr_pack_values(
    network: &NetworkDocument,
    text: &str,
    variables: &[(&str, &str)],
) -> Vec<(&'static str, String)> {
    let ranges = [
        ("podCIDR", network.pod_cidr),
        ("serviceClusterIpRange", network.service_cidr),
    ];
    let values = ranges.into_iter().filter_map(|(key, desired)| {
        let desired = desired?;
        let replace = |range: IpNet| {
            if is_same_family(range, desired) {
                desired
            } else {
                range
            }
        };
        Some(match *read_range(text, key, variables) {
            [first, second] if !is_same_family(first, second) => {
                (key, format!("{},{}", replace(first), replace(second)))
            }
            _ => (key, desired.to_string()),
        })
    });
    values.collect()
}

pub(crate) const fn is_same_family(one: IpNet, other: IpNet) -> bool {
    matches!(one, IpNet::V4(_)) == matches!(other, IpNet::V4(_))
}

pub(crate) fn replace_yaml_value_lines(text: &str, desired: &[(&str, String)]) -> String {
    let mut lines: Vec<String> = Vec::new();
    for line in text.lines() {
        let (name, value) = line.split_once(':').unwrap_or((line, ""));
        let desired = desired
            .iter()
            .find(|(known, _)| *known == name.trim_start());
        lines.push(match desired {
            Some((_, desired))
                if value
                    .split(" #")
                    .next()
                    .unwrap_or_default()
                    .trim()
                    .trim_matches(['"', '\''])
                    != desired =>
            {
                format!("{name}: {}", Value::from(desired.as_str()))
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
    try_read_tree(text).map_or(Value::Null, |tree| tree.to_json())
}

/// Returns whether each key occurs at least once, and always with the desired value.
fn yaml_has_values(text: &str, desired: &[(&str, String)]) -> bool {
    let tree = parse_yaml_or_null(text);
    desired.iter().all(|(name, value)| {
        let found = find_nested_values_by_key(&tree, name);
        !found.is_empty() && found.iter().all(|leaf| leaf.as_str() == Some(value))
    })
}

pub(crate) fn find_nested_values_by_key<'v>(value: &'v Value, name: &str) -> Vec<&'v Value> {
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
            .for_each(|item| replace_nested_values_by_key(item, name, desired)),
        _ => {}
    }
}

/// Copies the document's CIDRs into an override of the Kubernetes pack, which is where nodes read them.
///
/// `running` is the cluster's copy of the profile. Returns whether its ranges lack an address family that the pack has.
pub(crate) fn add_cidrs_to_pack_overrides(
    desired: &mut ProfileReference,
    network: &NetworkDocument,
    profile: &ClusterProfile,
    running: Option<&[Pack]>,
    variables: &[(&str, &str)],
) -> bool {
    let Some(pack) = find_pack_by_layer(published_packs(profile), &PackLayer::Kubernetes) else {
        return false;
    };
    let own = desired.packs.iter_mut().find(|own| own.name == pack.name);
    let current = own
        .as_ref()
        .and_then(|own| own.values.as_ref())
        .unwrap_or(&pack.values);

    // A running cluster can neither gain nor lose an address family.
    let running = running.and_then(|packs| find_pack_by_layer(packs, &PackLayer::Kubernetes));
    let running = running
        .map(|pack| &pack.values)
        .filter(|values| !values.is_empty());
    let ranges = cidr_pack_values(network, running.unwrap_or(current), variables);
    let offered = cidr_pack_values(network, current, variables);
    let lacks_family = ranges
        .iter()
        .zip(&offered)
        .any(|((_, own), (_, offered))| offered.contains(',') && !own.contains(','));

    // Keep the existing text if it already has these values, in any style.
    if !yaml_has_values(current, &ranges) {
        let values = set_pack_values(current, &ranges);
        match own {
            Some(own) => own.values = Some(values),
            None => desired
                .packs
                .push(PackOverride::new(&pack.name).values(values)),
        }
    }
    lacks_family
}

pub(crate) fn describe_pack(pack: &Pack) -> String {
    // A pack that has only manifests has no version.
    let text = format!("{} {}", pack.name, pack.resolved_version());
    text.trim_end().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn variable_reference_must_match_the_whole_name() {
        for (values, is_used) in [
            ("a: {{.spectro.var.region}}", true),
            ("a: \"{{ .spectro.var.region }}\"", true),
            ("a: {{.spectro.var.region | quote}}", true),
            ("a: {{.spectro.var.region_two}}", false),
            ("region: 1", false),
        ] {
            assert_eq!(pack_uses_variable(values, "region"), is_used, "{values}");
        }
    }

    #[test]
    fn mask_hides_only_its_own_value() {
        for (masked, desired, is_same) in [
            (
                "a: 1\npassword: '********'",
                "{password: sesame, a: 1}",
                true,
            ),
            ("a: 1\npassword: ********", "a: 1\npassword: sesame", true),
            (
                "a: 1\npassword: '********'",
                "a: 2\npassword: sesame",
                false,
            ),
            ("a: 1\npassword: '********'", "a: 1", false),
            (
                "users: [{password: '********'}]",
                "users: [{password: 7}]",
                true,
            ),
            (
                "a: {{.x}}-1\npassword: '********'",
                "a: {{.x}}-1\npassword: b",
                true,
            ),
            (
                "a: {{.x}}-1\npassword: '********'",
                "a: {{.x}}-2\npassword: b",
                false,
            ),
        ] {
            assert_eq!(
                same_pack_values(masked, desired),
                is_same,
                "{masked} / {desired}"
            );
        }
    }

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
