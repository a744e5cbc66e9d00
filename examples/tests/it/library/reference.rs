//! The reference leads to every collection, and has a page for every item that the manual imports.

use std::collections::BTreeSet;
use std::fs::read_to_string;

use palette_maas::maas::definition::Block;
use palette_maas::{maas, palette};

const MODULES: [&str; 3] = ["driver", "lifecycle", "pools"];

fn identifiers(code: &str) -> BTreeSet<String> {
    code.split(|letter: char| !letter.is_alphanumeric() && letter != '_')
        .map(str::to_owned)
        .collect()
}

/// Returns the names that a module documents.
fn documented_names(module: &str) -> BTreeSet<String> {
    let source = read_to_string(format!("../palette-maas/src/{module}.rs")).unwrap();
    let lists = source.split("#[doc(inline)]").skip(1);
    let lists = lists.map(|rest| rest.split(';').next().unwrap());
    lists.flat_map(identifiers).collect()
}

#[test]
fn front_pages_list_every_collection_and_handle() {
    fn check<C>(folder: &str, blocks: &[&Block<C>]) {
        let page = read_to_string(format!("../{folder}/src/lib.rs")).unwrap();
        for link in blocks
            .iter()
            .filter_map(|block| Some(format!("[`{}`]({})", block.accessor?, block.class)))
        {
            assert!(
                page.contains(&link),
                "add {link} to the table in {folder}/src/lib.rs"
            );
        }
    }
    check("maas-client", maas::CALLS);
    check("palette-client", palette::CALLS);
}

#[test]
fn every_export_has_a_page() {
    for module in MODULES {
        let source = read_to_string(format!("../palette-maas/src/{module}.rs")).unwrap();
        let documented = source.matches("#[doc(inline)]").count();
        assert_eq!(source.matches("\npub use ").count(), documented, "{module}");
    }
}

#[test]
fn every_import_of_the_manual_has_a_page() {
    let examples = concat!(
        include_str!(concat!(env!("OUT_DIR"), "/guide.rs")),
        include_str!("../../../../palette-maas/README.md")
    );
    for module in MODULES {
        let documented = documented_names(module);
        for path in examples.split(&format!("{module}::")).skip(1) {
            let names = match path.strip_prefix('{') {
                Some(group) => group.split('}').next(),
                None => path.split([':', ';', ',', '(', '}', '`', ' ']).next(),
            };
            for name in identifiers(names.unwrap()) {
                assert!(
                    name == "self" || documented.contains(&name),
                    "{module}::{name} has no page"
                );
            }
        }
    }
}

#[test]
fn every_documented_type_has_a_family() {
    let mut classified = identifiers(include_str!("families.rs"));
    classified.extend(["ClusterOrGateway", "Operation"].map(str::to_owned)); // A trait and a future.

    for name in MODULES.into_iter().flat_map(documented_names) {
        let is_type = name.starts_with(char::is_uppercase) && name.contains(char::is_lowercase);
        assert!(
            !is_type || classified.contains(&name),
            "add {name} to families.rs"
        );
    }
}
