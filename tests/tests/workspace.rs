//! Checks the workspace's dependency layering, minimum Rust version and lints.

#![allow(clippy::unwrap_used, clippy::expect_used)]

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use cargo_metadata::{DependencyKind, Metadata, MetadataCommand};

/// Allowed non-dev dependencies between workspace members. Add a new crate here and to the diagram in
/// `docs/development/architecture.md`.
const ALLOWED_DEPENDENCIES: &[(&str, &[&str])] = &[
    ("call-definitions", &[]),
    ("json-input", &[]),
    ("untrusted-text", &[]),
    ("user-data-checks", &[]),
    ("pack-values", &["untrusted-text"]),
    (
        "lifecycle-core",
        &[
            "call-definitions",
            "json-input",
            "untrusted-text",
            "user-data-checks",
        ],
    ),
    ("cluster-api", &["lifecycle-core"]),
    (
        "sdk-transport",
        &["call-definitions", "json-input", "untrusted-text"],
    ),
    ("maas-client", &["sdk-transport", "user-data-checks"]),
    ("palette-client", &["pack-values", "sdk-transport"]),
    (
        "lifecycle-driver",
        &[
            "call-definitions",
            "cluster-api",
            "json-input",
            "lifecycle-core",
            "maas-client",
            "machine-conversion",
            "pack-values",
            "palette-client",
            "response-output",
            "sdk-transport",
        ],
    ),
    (
        "command-line",
        &[
            "lifecycle-core",
            "lifecycle-driver",
            "maas-client",
            "palette-client",
            "response-output",
            "sdk-transport",
            "testbed",
        ],
    ),
    ("response-output", &["maas-client", "sdk-transport"]),
    ("machine-conversion", &["lifecycle-core", "maas-client"]),
    ("testbed-maas", &["untrusted-text"]),
    (
        "testbed",
        &["lifecycle-core", "testbed-maas", "untrusted-text"],
    ),
    (
        "palette-maas",
        &[
            "cluster-api",
            "lifecycle-core",
            "lifecycle-driver",
            "maas-client",
            "machine-conversion",
            "palette-client",
            "sdk-transport",
            "testbed",
        ],
    ),
    (
        "palette-maas-python",
        &[
            "command-line",
            "lifecycle-core",
            "lifecycle-driver",
            "maas-client",
            "palette-client",
            "sdk-transport",
            "testbed",
        ],
    ),
    (
        "palette-maas-node",
        &[
            "command-line",
            "lifecycle-core",
            "lifecycle-driver",
            "maas-client",
            "palette-client",
            "sdk-transport",
            "testbed",
        ],
    ),
    (
        "examples",
        &[
            "lifecycle-core",
            "lifecycle-driver",
            "maas-client",
            "palette-client",
            "palette-maas",
            "sdk-transport",
            "testbed",
        ],
    ),
    (
        "generate",
        &[
            "command-line",
            "lifecycle-core",
            "lifecycle-driver",
            "maas-client",
            "palette-client",
            "sdk-transport",
        ],
    ),
    ("palette-maas-tests", &[]),
];

/// Allowed dependencies of the engine. `call-definitions` is used only at compile time.
const ENGINE_DEPENDENCIES: &[&str] = &[
    "call-definitions",
    "json-input",
    "untrusted-text",
    "user-data-checks",
    "serde",
    "serde_json",
    "thiserror",
    "ipnet",
    "saphyr-parser",
    "schemars",
];

fn workspace_dir() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .parent()
        .unwrap()
        .to_owned()
}

fn workspace_metadata() -> Metadata {
    MetadataCommand::new()
        .manifest_path(workspace_dir().join("Cargo.toml"))
        .other_options(vec!["--locked".to_owned()])
        .exec()
        .unwrap()
}

#[test]
fn crates_depend_only_on_lower_layers() {
    let metadata = workspace_metadata();
    let dependencies: BTreeMap<_, _> = ALLOWED_DEPENDENCIES.iter().copied().collect();
    let members: BTreeSet<_> = metadata
        .workspace_packages()
        .iter()
        .map(|package| package.name.to_string())
        .collect();
    for package in metadata.workspace_packages() {
        let allowed = dependencies
            .get(package.name.as_str())
            .unwrap_or_else(|| panic!("{} is not in the drawing", package.name));
        for dependency in &package.dependencies {
            if !members.contains(&dependency.name) || dependency.kind == DependencyKind::Development
            {
                continue;
            }
            assert!(
                allowed.contains(&dependency.name.as_str()),
                "{} must not depend on {}",
                package.name,
                dependency.name
            );
        }
    }
}

/// Checks only the source text. Compiling every feature combination takes minutes, so `make prove` does that.
#[test]
fn each_feature_reexports_its_optional_crate() {
    let metadata = workspace_metadata();
    let packages = metadata.workspace_packages();
    let whole = packages.iter().find(|it| it.name == "palette-maas");
    let source = fs::read_to_string(workspace_dir().join("palette-maas/src/lib.rs")).unwrap();
    let mut checked = 0;
    for (feature, brings) in &whole.unwrap().features {
        for name in brings.iter().filter_map(|it| it.strip_prefix("dep:")) {
            let name = name.replace('-', "_");
            let shown = format!("#[cfg(feature = \"{feature}\")]\npub use {name}");
            let module = feature.trim_end_matches("-api");
            let declared = format!("#[cfg(feature = \"{feature}\")]\npub mod {module};");
            let file = workspace_dir().join(format!("palette-maas/src/{module}.rs"));
            let export = match name.as_str() {
                "machine_conversion" => "pub use machine_conversion::machine_from_maas;".to_owned(),
                _ => format!("#[doc(inline)]\npub use {name}::{{"),
            };
            let has_module =
                source.contains(&declared) && fs::read_to_string(file).unwrap().contains(&export);
            assert!(
                source.contains(&shown) || has_module,
                "`{feature}` does not show {name}"
            );
            checked += 1;
        }
    }
    assert_eq!(checked, 7);
}

/// A glob would release every item that the other crate makes public for the CLI or a binding.
#[test]
fn palette_maas_has_no_glob_export() {
    let mut checked = 0;
    for file in rust_source_files(&workspace_dir().join("palette-maas/src")) {
        let text = fs::read_to_string(&file).unwrap();
        for rest in text.split("pub use ").skip(1) {
            let export = rest.split(';').next().unwrap();
            let name = file.display();
            assert!(
                !export.contains('*'),
                "{name}: list the names instead of `pub use {export}`"
            );
            checked += 1;
        }
    }
    assert!(checked > 10, "{checked} exports");
}

/// The only parts of the driver that may import a back end other than their own.
const CROSS_BACK_END_MODULES: &[&str] = &[
    // Checks the assumptions that the Palette back end makes.
    "doctor",
    "any",
    "set",
    "cluster_api/worker_machines.rs",
    "ffi",
    "lib.rs",
    "manifests.rs",
    "palette/driver.rs",
];

fn source_folder(package: &cargo_metadata::Package) -> PathBuf {
    let library = package.targets.iter().find(|target| target.is_lib());
    match library.and_then(|target| target.src_path.parent()) {
        Some(folder) => folder.into(),
        None => package.manifest_path.with_file_name("src").into(),
    }
}

fn rust_source_files(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).unwrap();
    let paths = entries.map(|entry| entry.unwrap().path());
    let each = paths.flat_map(|path| {
        if path.is_dir() {
            rust_source_files(&path)
        } else {
            vec![path]
        }
    });
    let is_source = |path: &PathBuf| path.extension().is_some_and(|it| it == "rs");
    each.filter(is_source).collect()
}

#[test]
fn driver_back_ends_do_not_import_each_other() {
    const BACK_ENDS: [&str; 3] = ["palette", "cluster_api", "pools"];
    let folder = workspace_dir().join("lifecycle-driver/src");
    let mut checked = 0;
    for file in rust_source_files(&folder) {
        let name = file.strip_prefix(&folder).unwrap();
        if CROSS_BACK_END_MODULES.iter().any(|it| name.starts_with(it)) {
            continue;
        }
        let text = fs::read_to_string(&file).unwrap();
        for other in BACK_ENDS.iter().filter(|it| !name.starts_with(it)) {
            let path = format!("crate::{other}::");
            assert!(!text.contains(&path), "{} uses {path}", name.display());
        }
        checked += 1;
    }
    assert!(checked > 50, "{checked} files");
}

#[test]
fn crates_with_tests_disabled_contain_no_unit_tests() {
    for package in workspace_metadata().workspace_packages() {
        let folder = source_folder(package);
        let mut targets = package.targets.iter();
        if targets.any(|it| it.test && it.src_path.starts_with(&folder)) {
            continue;
        }
        for file in rust_source_files(&folder) {
            let text = fs::read_to_string(&file).unwrap();
            let name = file.display();
            assert!(!text.contains("#[cfg(test)]"), "{name}: `test = false`");
        }
    }
}

#[test]
fn engine_has_no_io_dependencies() {
    let metadata = workspace_metadata();
    let core = metadata
        .workspace_packages()
        .into_iter()
        .find(|package| package.name == "lifecycle-core")
        .unwrap();
    for dependency in core
        .dependencies
        .iter()
        .filter(|dependency| dependency.kind == DependencyKind::Normal)
    {
        assert!(
            ENGINE_DEPENDENCIES.contains(&dependency.name.as_str()),
            "the engine must not use {}",
            dependency.name
        );
    }
}

#[test]
fn engine_only_build_has_few_dependencies() {
    let options = "tree --locked -p palette-maas --no-default-features --features lifecycle -e normal,build --prefix none";
    let tree = Command::new(env!("CARGO"))
        .args(options.split(' '))
        .current_dir(workspace_dir())
        .output()
        .unwrap();
    let tree = String::from_utf8(tree.stdout).unwrap();
    let crates: BTreeSet<_> = tree
        .lines()
        .map(|line| line.trim_end_matches(" (*)"))
        .collect();
    assert!((20..=40).contains(&crates.len()), "{crates:#?}");
}

#[test]
fn clients_do_not_depend_on_the_engine_testbed_bindings_or_openssl() {
    let metadata = workspace_metadata();
    let resolve = metadata.resolve.as_ref().unwrap();
    for name in ["maas-client", "palette-client"] {
        let package = metadata
            .workspace_packages()
            .into_iter()
            .find(|package| package.name == name)
            .unwrap();
        let mut reached = BTreeSet::new();
        let mut open = vec![package.id.clone()];
        while let Some(id) = open.pop() {
            if !reached.insert(id.clone()) {
                continue;
            }
            let node = resolve.nodes.iter().find(|node| node.id == id).unwrap();
            open.extend(
                node.deps
                    .iter()
                    .filter(|dep| {
                        dep.dep_kinds
                            .iter()
                            .any(|kind| kind.kind == DependencyKind::Normal)
                    })
                    .map(|dep| dep.pkg.clone()),
            );
        }
        for id in reached {
            let used = metadata[&id].name.as_str();
            assert!(
                ![
                    "pyo3",
                    "napi",
                    "lifecycle-core",
                    "testbed",
                    "testbed-maas",
                    "axum",
                    "openssl",
                    "openssl-sys",
                    "native-tls"
                ]
                .contains(&used),
                "{name} must not drag in {used}"
            );
        }
    }
}

/// A workspace build unifies the members' features, but a crate that is installed alone has only its own.
#[test]
fn crates_that_import_record_enable_its_feature() {
    for package in workspace_metadata().workspace_packages() {
        let names = |file: &PathBuf| {
            let text = fs::read_to_string(file).unwrap();
            let imports = text.split("\nuse sdk_transport::").skip(1);
            let mut imports = imports.filter_map(|import| import.split(';').next());
            imports.any(|import| {
                import
                    .split(|c: char| !c.is_alphanumeric() && c != '_')
                    .any(|it| it == "record")
            })
        };
        if !rust_source_files(&source_folder(package)).iter().any(names) {
            continue;
        }
        let mut dependencies = package.dependencies.iter();
        let asks = dependencies.any(|it| {
            it.name == "sdk-transport" && it.features.iter().any(|feature| feature == "record")
        });
        assert!(asks, "{}: features = [\"record\"]", package.name);
    }
}

#[test]
fn the_testbed_is_a_path_only_dev_dependency() {
    for package in workspace_metadata().workspace_packages() {
        for dependency in &package.dependencies {
            if dependency.kind == DependencyKind::Development
                && dependency.name == "testbed"
                && package.publish != Some(Vec::new())
            {
                assert_eq!(
                    dependency.req.to_string(),
                    "*",
                    "{} names a version of the testbed",
                    package.name
                );
            }
        }
    }
}

#[test]
fn tokio_parking_lot_feature_is_disabled_for_fork_safety() {
    let metadata = workspace_metadata();
    let tokio = &metadata
        .packages
        .iter()
        .find(|package| package.name == "tokio")
        .unwrap()
        .id;
    let resolved = metadata.resolve.as_ref().unwrap();
    let features = &resolved
        .nodes
        .iter()
        .find(|node| node.id == *tokio)
        .unwrap()
        .features;
    assert!(
        !features
            .iter()
            .any(|feature| feature.as_str() == "parking_lot"),
        "tokio's `parking_lot` (part of `full`) lists waiting threads in a table that a forked Python process inherits \
         without the threads: name the features instead"
    );
}

#[test]
fn every_dependency_builds_with_the_stated_rust_version() {
    let metadata = workspace_metadata();
    let floor = metadata.workspace_packages()[0]
        .rust_version
        .clone()
        .unwrap();
    for package in &metadata.packages {
        if let Some(needed) = &package.rust_version {
            assert!(
                *needed <= floor,
                "{} {} needs Rust {needed}, the workspace states {floor}",
                package.name,
                package.version
            );
        }
    }
}

#[test]
fn binding_lints_match_the_workspace_lints() {
    let read = |path: PathBuf| -> BTreeMap<String, String> {
        let mut section = String::new();
        let mut lints = BTreeMap::new();
        for line in std::fs::read_to_string(path).unwrap().lines() {
            let line = line.trim();
            if line.starts_with('[') {
                section = line.trim_matches(['[', ']']).replace("workspace.", "");
            } else if let Some((name, level)) = line.split_once('=')
                && section.starts_with("lints.")
                && !name.starts_with('#')
            {
                lints.insert(
                    format!("{section}.{}", name.trim()),
                    level.trim().to_owned(),
                );
            }
        }
        lints
    };
    let mut expected = read(workspace_dir().join("Cargo.toml"));
    assert_eq!(expected["lints.rust.unsafe_code"], "\"forbid\"");
    // The macros of pyo3 and napi generate `unsafe`, which is forbidden in all other crates.
    expected.insert("lints.rust.unsafe_code".to_owned(), "\"deny\"".to_owned());
    for binding in ["bindings-python", "bindings-node"] {
        let manifest = workspace_dir().join(binding).join("Cargo.toml");
        if manifest.exists() {
            assert_eq!(read(manifest), expected, "{binding}");
        }
    }
}
