//! Writes the generated files: schemas, bindings, reference pages and expected test results.

mod cli;
mod client_python;
mod client_typescript;
mod clients;
mod documents;
mod engine_python;
mod engine_typescript;
mod error_codes;
mod field_support;
mod golden;
mod maas_calls;
mod markdown;
mod palette_calls;
mod prose;
mod schemas;
mod shape;
mod situations;

use std::{
    error::Error,
    fs,
    path::{Path, PathBuf},
    process::ExitCode,
};

/// A generated file: its path from the root of the repository, and its content.
struct Output {
    path: String,
    text: String,
}

impl Output {
    fn new(path: impl Into<String>, text: String) -> Self {
        Self {
            path: path.into(),
            text,
        }
    }
}

/// Returns every generated file. To add a kind of file, write a module and call it here.
fn outputs(root: &Path) -> Result<Vec<Output>, Box<dyn Error>> {
    let engine = schemas::engine();
    let schemas = [engine.clone(), schemas::driver()].concat();
    let mut all = vec![
        Output::new(
            "bindings-python/python/palette_maas/lifecycle_types.py",
            engine_python::module(&schemas),
        ),
        Output::new(
            "bindings-node/ts/lifecycle-types.ts",
            engine_typescript::module(&schemas),
        ),
        Output::new("docs/reference/error-codes.md", error_codes::page(root)?),
        Output::new("docs/reference/maas-calls.md", maas_calls::page()),
        Output::new("docs/reference/palette-calls.md", palette_calls::page()?),
    ];
    all.extend(cli::files()?);
    all.extend(documents::files()?);
    all.extend(client_typescript::files()?);
    all.extend(schemas::files(&engine)?);
    all.extend(schemas::shipped(&engine)?);
    all.extend(client_python::files()?);
    all.extend(golden::files(root)?);
    all.push(situations::file(root)?);
    all.sort_by(|a, b| a.path.cmp(&b.path));
    Ok(all)
}

/// Returns the files that are missing or out of date.
fn stale<'a>(root: &Path, outputs: &'a [Output]) -> Vec<&'a Output> {
    let is_current = |output: &Output| {
        fs::read(root.join(&output.path)).is_ok_and(|had| had == output.text.as_bytes())
    };
    outputs.iter().filter(|o| !is_current(o)).collect()
}

fn write(root: &Path) -> Result<(), Box<dyn Error>> {
    for Output { path, text } in stale(root, &outputs(root)?) {
        if let Some(folder) = root.join(path).parent() {
            fs::create_dir_all(folder).map_err(|e| format!("{path}: {e}"))?;
        }
        fs::write(root.join(path), text).map_err(|e| format!("{path}: {e}"))?;
        println!("{path}");
    }
    Ok(())
}

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn main() -> ExitCode {
    match write(&root()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{error}");
            ExitCode::FAILURE
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn generated_files_are_up_to_date() {
        let outputs = outputs(&root()).unwrap();
        let stale: Vec<&str> = stale(&root(), &outputs).iter().map(|o| &*o.path).collect();
        assert!(stale.is_empty(), "run `make generate`: {stale:#?}");
    }
}
