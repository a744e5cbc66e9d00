//! Checks that the imports between the driver's modules contain no cycle.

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
        if line.is_empty() != reexports && (line.is_empty() || line.starts_with("pub")) {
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

#[test]
fn driver_modules_have_no_import_cycle() {
    let mut modules = BTreeMap::new();
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap();
    read_modules(
        &root.join("lifecycle-driver/src"),
        &Module::new(),
        &mut modules,
    );
    assert!(modules.len() > 100, "{}", modules.len());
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
    let mut visited = BTreeSet::new();
    for module in modules.keys() {
        assert_acyclic(module, &imports, &mut Vec::new(), &mut visited);
    }
}
