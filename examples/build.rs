//! Turns the Rust examples of each page of the manual, and of each front page of the reference, into tests, for `tests/it/guide.rs`.
//!
//! `make compatibility` compiles this file as a program and passes it a page, whose test it prints.

use std::collections::HashSet;
use std::error::Error;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

/// Example URLs, keys and file names, and their replacements in the tests.
const REPLACEMENTS: &[(&str, &str)] = &[
    (
        r#"maas::Client::builder("http://maas.example:5240/MAAS").api_key("consumer:token:secret".parse()?).build()?"#,
        "maas::Client::from_env()?",
    ),
    (
        r#"palette::Client::builder("https://api.spectrocloud.com").api_key("my-api-key").project("Default").build()?"#,
        "palette::Client::from_env()?",
    ),
    (
        r#""http://maas.example:5240/MAAS""#,
        "variable(\"MAAS_URL\")",
    ),
    (
        r#""https://api.spectrocloud.com""#,
        "variable(\"PALETTE_URL\")",
    ),
    (
        r#""consumer:token:secret""#,
        "variable(\"MAAS_API_KEY\").as_str()",
    ),
    (r#""my-api-key""#, "variable(\"PALETTE_API_KEY\")"),
    (r#""golden.tgz""#, r#"file("golden.tgz")"#),
    (r#""plan.json""#, r#"file("plan.json")"#),
    (r#""kubeconfig""#, r#"file("kubeconfig")"#),
    (
        r#""gateway-manifest.yaml""#,
        r#"file("gateway-manifest.yaml")"#,
    ),
];

/// Pages for contributors, whose Rust blocks are fragments of this repository's source.
const FRAGMENT_PAGES: &[&str] = &["adding-a-field", "adding-a-resource", "architecture"];

fn main() -> Result<(), Box<dyn Error>> {
    if let Some(page) = env::args_os().nth(1) {
        if let Some((_, test)) = page_test(Path::new(&page))? {
            print!("{test}");
        }
        return Ok(());
    }

    let mut pages = vec![PathBuf::from("../README.md")];
    find_pages(Path::new("../docs"), &mut pages)?;
    pages.sort();
    println!("cargo::rerun-if-changed=../README.md");
    println!("cargo::rerun-if-changed=../docs");
    let (mut tests, mut names) = (String::new(), Vec::new());
    for page in pages {
        if let Some((name, test)) = page_test(&page)? {
            tests += &test;
            names.push(name);
        }
    }
    tests += &front_page_tests()?;
    tests += &format!("const PAGES: &[&str] = &{names:?};\n");
    fs::write(Path::new(&env::var("OUT_DIR")?).join("guide.rs"), tests)?;
    Ok(())
}

/// Returns the name and the code of a page's test, if the page has examples to run.
fn page_test(page: &Path) -> io::Result<Option<(String, String)>> {
    let name = page.file_stem().unwrap_or_default().to_string_lossy();
    let program = join_page_examples(&fs::read_to_string(page)?);
    if program.is_empty() || FRAGMENT_PAGES.contains(&&*name) {
        return Ok(None);
    }

    let mut name = name.replace('-', "_").to_lowercase();
    if page.starts_with("../docs/reference") {
        name.insert_str(0, "reference_");
    }
    let test = format!("page!({name}, {{\n{program}}});\n");
    Ok(Some((name, test)))
}

/// Returns a test for each example on a front page that needs a server. Rustdoc only compiles those.
fn front_page_tests() -> io::Result<String> {
    let crates = ["maas-client", "palette-client", "lifecycle-driver"];
    let mut files = crates
        .map(|name| PathBuf::from(format!("../{name}/src/lib.rs")))
        .to_vec();
    for entry in fs::read_dir("../palette-maas/src")? {
        files.push(entry?.path());
    }

    let mut tests = String::new();
    for file in files {
        println!("cargo::rerun-if-changed={}", file.display());
        let name = file
            .to_string_lossy()
            .replace(|letter: char| !letter.is_alphanumeric(), "_");
        let name = name.trim_start_matches('_');

        let source = fs::read_to_string(&file)?;
        let lines = source.lines().filter_map(|line| line.strip_prefix("//! "));
        let visible: Vec<_> = lines.filter(|line| !line.starts_with("# ")).collect();
        for (index, example) in visible.join("\n").split("```no_run").enumerate().skip(1) {
            let program = join_page_examples(&format!("```rust{example}"));
            tests += &format!("page!({name}_{index}, {{\n{program}}});\n");
        }
    }
    Ok(tests)
}

fn find_pages(folder: &Path, pages: &mut Vec<PathBuf>) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.is_dir() {
            find_pages(&path, pages)?;
        } else if path.extension().is_some_and(|it| it == "md") {
            pages.push(path);
        }
    }
    Ok(())
}

/// Joins the examples of a page in reading order, and drops repeated imports.
fn join_page_examples(page: &str) -> String {
    let (mut program, mut imported) = (String::new(), HashSet::new());
    let mut lines = page.lines();
    while let Some(line) = lines.next() {
        let Some(attributes) = line.trim_start().strip_prefix("```rust") else {
            continue;
        };
        if attributes.contains(",ignore") {
            continue;
        }
        let indent = &line[..line.len() - line.trim_start().len()];
        let block: Vec<&str> = lines
            .by_ref()
            .take_while(|line| line.trim() != "```")
            .map(|line| line.strip_prefix(indent).unwrap_or(line))
            .filter(|line| !line.starts_with("use ") || imported.insert(*line))
            .collect();
        let block = block.join("\n");
        program += &if attributes.contains(",no_run") {
            format!("let _not_run = async {{\n{block}\nOk::<(), Box<dyn Error>>(())\n}};\n")
        } else {
            format!("{block}\n")
        };
    }
    for (original, replacement) in REPLACEMENTS {
        program = program.replace(original, replacement);
    }
    program
}
