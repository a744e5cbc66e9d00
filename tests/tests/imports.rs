//! Checks that the imports between the driver's modules contain no cycle, and follow the layers of each back end.

#![allow(clippy::unwrap_used)]

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::Path,
};

type Module = Vec<String>;

/// Collects the source of every module below a folder, without inline tests.
fn read_modules(folder: &Path, parent: &Module, modules: &mut BTreeMap<Module, String>) {
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_stem().unwrap().to_str().unwrap().to_owned();
        let module = match &*name {
            "lib" | "mod" => parent.clone(),
            _ => [&parent[..], &[name]].concat(),
        };
        if path.is_dir() {
            read_modules(&path, &module, modules);
        } else {
            let text = fs::read_to_string(&path).unwrap();
            let source = text.split("#[cfg(test)]\nmod tests").next().unwrap();
            modules.insert(module, source.to_owned());
        }
    }
}

/// Expands `a::{b, c::d}` into `a::b` and `a::c::d`.
fn expand_use_tree(tree: &str, parent: &str, paths: &mut Vec<String>) {
    let Some((head, rest)) = tree.split_once('{') else {
        let name = tree.split(" as ").next().unwrap().trim();
        return paths.push(format!("{parent}{name}"));
    };
    let parent = format!("{parent}{}", head.trim());
    let (mut depth, mut start) = (0, 0);
    let inner = rest.trim_end().strip_suffix('}').unwrap();
    for (at, character) in inner.char_indices().chain([(inner.len(), ',')]) {
        match character {
            '{' => depth += 1,
            '}' => depth -= 1,
            ',' if depth == 0 => {
                if !inner[start..at].trim().is_empty() {
                    expand_use_tree(&inner[start..at], &parent, paths);
                }
                start = at + 1;
            }
            _ => {}
        }
    }
}

/// Returns the paths that a module imports or, with `reexports`, the paths that it re-exports.
fn use_paths(text: &str, reexports: bool) -> Vec<String> {
    let mut paths = Vec::new();
    for (at, _) in text.match_indices("use ") {
        let line = text[..at].rsplit('\n').next().unwrap();
        let is_reexport = line.starts_with("pub") && line.ends_with(' ');
        if (reexports && is_reexport) || (!reexports && line.is_empty()) {
            expand_use_tree(text[at + 4..].split(';').next().unwrap(), "", &mut paths);
        }
    }
    paths
}

type Reexports = BTreeMap<(Module, String), (Module, String)>;

/// Resolves a path used in the module `from` to a module and an item name. Returns `None` for other crates.
fn resolve(
    modules: &BTreeMap<Module, String>,
    from: &Module,
    path: &str,
) -> Option<(Module, String)> {
    let mut parts = path.split("::").peekable();
    let mut target = match parts.peek()? {
        &"crate" => Module::new(),
        &"super" | &"self" => from.clone(),
        &first if modules.contains_key(&[&from[..], &[first.to_owned()]].concat()) => from.clone(),
        _ => return None,
    };
    for part in parts {
        let below = [&target[..], &[part.to_owned()]].concat();
        match part {
            "crate" | "self" => {}
            "super" => drop(target.pop()),
            _ if modules.contains_key(&below) => target = below,
            name => return Some((target, name.to_owned())),
        }
    }
    Some((target, String::new()))
}

fn assert_acyclic<'a>(
    module: &'a Module,
    imports: &'a BTreeMap<Module, BTreeSet<Module>>,
    stack: &mut Vec<&'a Module>,
    visited: &mut BTreeSet<&'a Module>,
) {
    if let Some(at) = stack.iter().position(|ancestor| *ancestor == module) {
        let cycle = stack[at..].iter().map(|module| module.join("::"));
        panic!("import cycle: {}", cycle.collect::<Vec<_>>().join(" → "));
    }
    if visited.contains(module) {
        return;
    }
    stack.push(module);
    for next in &imports[module] {
        assert_acyclic(next, imports, stack, visited);
    }
    stack.pop();
    visited.insert(module);
}

fn driver_modules() -> BTreeMap<Module, String> {
    let mut modules = BTreeMap::new();
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap();
    read_modules(
        &root.join("lifecycle-driver/src"),
        &Module::new(),
        &mut modules,
    );
    assert!(modules.len() > 100, "{}", modules.len());
    modules
}

/// Returns the modules that each module imports from.
fn driver_imports() -> BTreeMap<Module, BTreeSet<Module>> {
    let modules = driver_modules();
    let mut reexports = Reexports::new();
    for (module, text) in &modules {
        for path in use_paths(text, true) {
            let name = path.rsplit("::").next().unwrap().to_owned();
            if let Some(target) = resolve(&modules, module, &path) {
                reexports.insert((module.clone(), name), target);
            }
        }
    }
    let mut imports = BTreeMap::new();
    for (module, text) in &modules {
        let paths = use_paths(text, false);
        let targets = paths.iter().filter_map(|path| {
            let mut target = resolve(&modules, module, path)?;
            while let Some(next) = reexports.get(&target).filter(|next| **next != target) {
                target = next.clone();
            }
            (target.0 != *module).then_some(target.0)
        });
        imports.insert(module.clone(), targets.collect::<BTreeSet<_>>());
    }
    assert!(imports.values().map(BTreeSet::len).sum::<usize>() > 400);
    imports
}

#[test]
fn driver_modules_have_no_import_cycle() {
    let (imports, mut visited) = (driver_imports(), BTreeSet::new());
    for module in imports.keys() {
        assert_acyclic(module, &imports, &mut Vec::new(), &mut visited);
    }
}

/// The folders of `pools`, from the lowest to the highest.
const POOL_LAYERS: [&str; 6] = ["context", "store", "observe", "plan", "execute", "commands"];

/// Returns the position of a module in [`POOL_LAYERS`]. `pools/mod.rs` is above all of them.
fn pool_layer(module: &Module) -> Option<usize> {
    match &module[..] {
        [root] if root == "pools" => Some(POOL_LAYERS.len()),
        [root, folder, ..] if root == "pools" => {
            let position = POOL_LAYERS.iter().position(|it| it == folder);
            Some(position.unwrap_or_else(|| panic!("pools/{folder} belongs to no phase")))
        }
        _ => None,
    }
}

#[test]
fn lower_phases_of_pools_do_not_import_higher_ones() {
    for (module, imports) in driver_imports() {
        let Some(layer) = pool_layer(&module) else {
            continue;
        };
        for import in imports {
            assert!(
                pool_layer(&import) <= Some(layer),
                "{} imports {}",
                module.join("::"),
                import.join("::")
            );
        }
    }
}

#[test]
fn lower_layers_of_palette_do_not_import_higher_ones() {
    const LAYERS: [&str; 7] = [
        "optional_routes",
        "store",
        "context",
        "observe",
        "plan",
        "execute",
        "commands",
    ];
    let layer = |module: &Module| match &module[..] {
        [root, folder, ..] if root == "palette" => Some(
            LAYERS
                .iter()
                .position(|layer| layer == folder)
                .unwrap_or(LAYERS.len()),
        ),
        _ => None,
    };

    for (module, imports) in driver_imports() {
        if layer(&module).is_some() {
            let higher = imports.iter().find(|import| layer(import) > layer(&module));
            assert_eq!(higher, None, "imported by {module:?}");
        }
    }
}

/// Fails if a module in one of these folders of `pools` has one of the words.
fn assert_folders_lack(folders: &[&str], words: &[&str]) {
    let mut checked = 0;
    for (module, text) in driver_modules() {
        let folder = pool_layer(&module).and_then(|it| POOL_LAYERS.get(it));
        if folder.is_some_and(|it| folders.contains(it)) && module.last().unwrap() != "tests" {
            let mut own = text.split(|it: char| !it.is_alphanumeric() && it != '_');
            assert_eq!(
                own.find(|it| words.contains(it)),
                None,
                "in {}",
                module.join("::")
            );
            checked += 1;
        }
    }
    assert!(checked > 10, "{checked}");
}

#[test]
fn only_the_store_reads_annotations_and_tags() {
    let others = Vec::from_iter(POOL_LAYERS.into_iter().filter(|it| *it != "store"));
    assert_folders_lack(
        &others,
        &["workload_annotations", "tag_names", "repair_incident"],
    );
}

#[test]
fn observation_calls_no_write_of_the_store() {
    assert_folders_lack(
        &["observe"],
        &[
            "annotate_machine",
            "annotate_machines",
            "annotate_if_owned",
            "update_tag",
            "remove_from_tag",
            "save_list",
            "patch_node",
        ],
    );
}

#[test]
fn plan_phase_sends_no_request_and_edits_no_member() {
    assert_folders_lack(&["plan"], &["async", "update_machine", "with_annotations"]);
}
