//! Checks that `THIRD-PARTY.txt` lists every bundled dependency.

#![allow(clippy::unwrap_used)]

use std::{collections::BTreeSet, fs, path::Path, process::Command};

/// Returns `name version` for each registry dependency of the workspace on the target platform.
fn registry_dependencies(root: &Path, target: &str) -> BTreeSet<String> {
    let arguments = "tree --workspace --locked --edges normal --prefix none --format {p} --target";
    let output = Command::new(env!("CARGO"))
        .args(arguments.split(' '))
        .arg(target)
        .current_dir(root)
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
    let text = String::from_utf8(output.stdout).unwrap();
    let lines = text.lines().filter(|line| !line.contains('/'));
    let crates = lines.filter_map(|line| {
        let (name, rest) = line.split_once(" v")?;
        Some(format!("{name} {}", rest.split(' ').next()?))
    });
    crates.collect()
}

#[test]
fn third_party_notices_list_every_dependency() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let read = |path: &str| fs::read_to_string(root.join(path)).unwrap();
    let notices = read("THIRD-PARTY.txt");
    let named: BTreeSet<String> = notices
        .lines()
        .filter_map(|line| line.strip_prefix("  "))
        .map(|line| line.splitn(3, ' ').take(2).collect::<Vec<_>>().join(" "))
        .collect();
    let settings = read("tools/packages/licences.toml");
    let (_, targets) = settings.split_once("targets = [").unwrap();
    let targets = targets.split(']').next().unwrap().split('"').skip(1);
    let missing: BTreeSet<String> = targets
        .step_by(2)
        .flat_map(|target| registry_dependencies(&root, target))
        .filter(|library| !named.contains(library))
        .collect();
    assert!(
        missing.is_empty(),
        "THIRD-PARTY.txt lacks {missing:?}; run `make licences` to regenerate it"
    );
}
