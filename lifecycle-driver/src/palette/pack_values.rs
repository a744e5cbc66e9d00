//! Values of packs: YAML text of which only single lines are changed, so that comments stay.

use lifecycle_core::spec::{ClusterDocument, NetworkDocument, PackOverride};
use palette_client::{ClusterProfile, PackLayer};
use serde_json::Value;

use super::part::pack::of_layer;
use crate::document::{read_tree, write};
use crate::palette::preflight::packs;

/// The address ranges by the names that Kubernetes packs have for them.
pub(crate) fn ranges(network: &NetworkDocument) -> Vec<(&'static str, String)> {
    let ranges = [
        ("podCIDR", network.pod_cidr),
        ("serviceClusterIpRange", network.service_cidr),
    ];
    ranges
        .into_iter()
        .filter_map(|(name, range)| Some((name, range?.to_string())))
        .collect()
}

/// The text with these values wherever it has others under their names.
pub(crate) fn with_values(text: &str, wanted: &[(&str, String)]) -> String {
    let mut lines: Vec<String> = Vec::new();
    for line in text.lines() {
        let (name, value) = line.split_once(':').unwrap_or((line, ""));
        let wanted = wanted.iter().find(|(known, _)| *known == name.trim_start());
        lines.push(match wanted {
            Some((_, wanted)) if value.trim().trim_matches(['"', '\'']) != wanted => {
                format!("{name}: \"{wanted}\"")
            }
            _ => line.to_owned(),
        });
    }
    lines.join("\n") + if text.ends_with('\n') { "\n" } else { "" }
}

/// Whether the text gives a value this name.
pub(crate) fn has(text: &str, name: &str) -> bool {
    text.lines()
        .filter_map(|line| line.split_once(':'))
        .any(|(known, _)| known.trim_start() == name)
}

/// Whether these values have their names wherever these stand, and somewhere at least.
fn says(text: &str, wanted: &[(&str, String)]) -> bool {
    let tree = read_tree(text).map(|tree| tree.to_json());
    let tree = tree.unwrap_or_default();
    wanted.iter().all(|(name, value)| {
        let mut found = Vec::new();
        named(&tree, name, &mut found);
        !found.is_empty() && found.iter().all(|it| it.as_str() == Some(value))
    })
}

/// All values with a name, at any depth.
fn named<'v>(value: &'v Value, name: &str, found: &mut Vec<&'v Value>) {
    match value {
        Value::Object(fields) => {
            found.extend(fields.get(name));
            fields.values().for_each(|it| named(it, name, found));
        }
        Value::Array(items) => items.iter().for_each(|it| named(it, name, found)),
        _ => {}
    }
}

/// The text with these values: line by line where it is written so, and otherwise written anew.
fn with(text: &str, wanted: &[(&str, String)]) -> String {
    let text = text.trim_start_matches('\u{feff}');
    let tree = read_tree(text).map(|tree| tree.to_json());
    let mut tree = tree.unwrap_or_default();
    let mut values = with_values(text, wanted);
    for (name, range) in wanted.iter().filter(|(name, _)| !has(text, name)) {
        let line = format!("pack:\n  {name}: \"{range}\"\n");
        match values.find("pack:\n") {
            Some(at) => values.replace_range(at..at + "pack:\n".len(), &line),
            None if tree.get("pack").is_none() => values.insert_str(0, &line),
            // It is there in another style.
            None => {}
        }
    }
    if says(&values, wanted) || tree.is_null() {
        return values;
    }
    for (name, value) in wanted {
        let mut found = Vec::new();
        named(&tree, name, &mut found);
        if !found.is_empty() {
            replace(&mut tree, name, value);
        } else if tree.is_object() {
            let pack = &mut tree["pack"];
            if pack.is_null() || pack.is_object() {
                pack[*name] = Value::from(value.as_str());
            }
        }
    }
    write(&tree).unwrap_or(values)
}

fn replace(value: &mut Value, name: &str, wanted: &str) {
    match value {
        Value::Object(fields) => {
            for (known, value) in fields {
                if known == name {
                    *value = Value::from(wanted);
                } else {
                    replace(value, name, wanted);
                }
            }
        }
        Value::Array(items) => items.iter_mut().for_each(|it| replace(it, name, wanted)),
        _ => {}
    }
}

/// The document with its address ranges in the values of the profile's Kubernetes pack, which is where nodes get them from.
pub(crate) fn with_ranges(document: &ClusterDocument, profile: &ClusterProfile) -> ClusterDocument {
    let mut document = document.clone();
    let kubernetes = of_layer(packs(profile), &PackLayer::Kubernetes);
    let (Some(pack), Some(wanted)) = (kubernetes, &mut document.cluster_profile) else {
        return document;
    };
    let own = wanted.packs.iter_mut().find(|own| own.name == pack.name);
    let now = own.as_ref().map_or(&pack.values, |own| &own.values);
    let ranges = ranges(&document.network);
    // However it is written.
    if says(now, &ranges) {
        return document;
    }
    let values = with(now, &ranges);
    match own {
        Some(own) => own.values = values,
        None => wanted.packs.push(PackOverride {
            name: pack.name.clone(),
            tag: None,
            values,
        }),
    }
    document
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_lines_that_say_otherwise_change() {
        let text = "pack:\n  # pods\n  podCIDR: \"10.1.0.0/16\"\n  other: 1\n";
        let wanted = [("podCIDR", "10.2.0.0/16".to_owned())];
        assert_eq!(
            with_values(text, &wanted),
            text.replace("10.1.0.0", "10.2.0.0")
        );
        for (written, is_as_before) in [
            ("\u{feff}pack:\r\n  podCIDR: 10.2.0.0/16 # pods\r\n", true),
            ("'pack': {'podCIDR': 10.2.0.0/16}", true),
            ("'pack': {'podCIDR': 10.1.0.0/16, a: 1}", false),
            ("'pack':\r\n  a: 1\r\n", false),
            ("pack:\r\n  a: 1\r\n", false),
            ("a: 1\n", false),
            ("", false),
        ] {
            assert_eq!(says(written, &wanted), is_as_before, "{written}");
            let now = with(written, &wanted);
            assert!(says(&now, &wanted), "{written} → {now}");
            assert_eq!(now.matches("pack").count(), 1, "{now}");
            assert_eq!(now.contains("a: 1"), written.contains("a: 1"), "{now}");
        }
        let same = "pack:\n  podCIDR: 10.2.0.0/16";
        assert_eq!(with_values(same, &wanted), same);
    }
}
