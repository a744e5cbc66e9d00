//! Checks that `docs/development/engine.md` documents every engine rule, and links to its code.

#![allow(clippy::unwrap_used)]

use std::{
    collections::BTreeSet,
    fs,
    path::{Path, PathBuf},
};

fn workspace_root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .parent()
        .unwrap()
        .to_owned()
}

fn read_engine_docs() -> String {
    fs::read_to_string(workspace_root().join("docs/development/engine.md")).unwrap()
}

/// Returns whether the text is a rule ID, such as `CP-1`.
fn is_rule_id(text: &str) -> bool {
    let numbered = |rest: &str| !rest.is_empty() && rest.bytes().all(|b| b.is_ascii_digit());
    let section = |rest: &str| {
        let rest = rest.trim_end_matches(['a', 'b', 'c']);
        rest.split('.').all(numbered)
    };
    ["CP-", "M-"]
        .iter()
        .any(|group| text.strip_prefix(group).is_some_and(numbered))
        || matches!(
            text.strip_prefix("W-"),
            Some("a" | "b" | "c" | "d" | "e" | "f" | "g")
        )
        || text.strip_prefix("3.").is_some_and(section)
        || ["KCP-", "MD-", "MS-"]
            .iter()
            .any(|group| text.starts_with(group))
}

/// Returns the rule IDs that the engine's explanations can cite.
fn engine_rule_ids() -> BTreeSet<String> {
    let source =
        fs::read_to_string(workspace_root().join("lifecycle-core/src/planner/rule.rs")).unwrap();
    let literals = source.split('"').filter(|text| is_rule_id(text));
    let rules: BTreeSet<String> = literals.map(ToOwned::to_owned).collect();
    assert!(rules.len() > 40, "{rules:?}");
    rules
}

#[test]
fn engine_docs_cover_every_rule_and_invariant() {
    let page = read_engine_docs();
    let mut named = engine_rule_ids();
    named.extend((1..=13).map(|k| format!("CP-{k}")));
    for (group, last) in [("Q", 5), ("A", 4), ("M", 4), ("L", 7), ("D", 5), ("X", 1)] {
        named.extend((1..=last).map(|k| format!("I-{group}{k}")));
    }
    let missing: Vec<&String> = named
        .iter()
        .filter(|name| !page.contains(&format!("**{name}**")))
        .collect();
    assert!(
        missing.is_empty(),
        "docs/development/engine.md lacks {missing:?}"
    );
}

#[test]
fn engine_docs_link_to_existing_files() {
    let page = read_engine_docs();
    let links = page.split("](../../").skip(1);
    for link in links.map(|rest| rest.split([')', '#']).next().unwrap()) {
        assert!(
            workspace_root().join(link).exists(),
            "docs/development/engine.md names {link}"
        );
    }
}

#[test]
fn engine_module_tables_list_every_file() {
    for part in ["fleet", "planner", "planner/engine"] {
        let folder = workspace_root().join("lifecycle-core/src").join(part);
        let text = fs::read_to_string(folder.join("mod.rs")).unwrap();
        for entry in fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            let name = path.file_stem().unwrap().to_str().unwrap().to_owned();
            assert!(
                name == "mod" || text.contains(&format!("`{name}`")),
                "{name} is not in the table of {part}/mod.rs"
            );
        }
    }
}
