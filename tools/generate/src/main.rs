//! Writes the generated files: schemas, bindings, reference pages and expected test results.

mod cli;
mod client_python;
mod client_typescript;
mod clients;
mod documents;
mod driver_python;
mod driver_typescript;
mod engine_python;
mod engine_typescript;
mod enums_python;
mod error_codes;
mod field_support;
mod golden;
mod maas_calls;
mod markdown;
mod palette_calls;
mod prose;
mod python_text;
mod schemas;
mod shape;
mod situations;
mod type_families;

use std::{
    error::Error,
    fs,
    path::{Path, PathBuf},
    process::ExitCode,
};

/// A generated file: its path from the root of the repository, and its content.
struct GeneratedFile {
    path: String,
    text: String,
}

impl GeneratedFile {
    fn new(path: impl Into<String>, text: String) -> Self {
        Self {
            path: path.into(),
            text,
        }
    }
}

/// Returns every generated file. To add a kind of file, write a module and call it here.
fn generate_all_files(root: &Path) -> Result<Vec<GeneratedFile>, Box<dyn Error>> {
    let engine = schemas::engine_schemas();
    let schemas = [engine.clone(), schemas::driver_schemas()].concat();
    let mut all = vec![
        GeneratedFile::new(
            "bindings-python/python/palette_maas/lifecycle_types.py",
            engine_python::render_module(&schemas),
        ),
        GeneratedFile::new(
            "bindings-node/ts/lifecycle-types.ts",
            engine_typescript::render_module(&schemas),
        ),
        GeneratedFile::new(
            "docs/reference/error-codes.md",
            error_codes::render_page(root)?,
        ),
        GeneratedFile::new("docs/reference/maas-calls.md", maas_calls::render_page()),
        GeneratedFile::new(
            "docs/reference/palette-calls.md",
            palette_calls::render_page()?,
        ),
    ];

    all.extend(cli::generate_files()?);
    all.extend(documents::generate_files()?);
    all.extend(client_typescript::generate_files()?);
    all.extend(schemas::generate_files(&engine)?);
    all.extend(schemas::generate_package_copies(&engine)?);
    all.extend(client_python::generate_files()?);
    all.extend(driver_python::generate_files());
    all.extend(driver_typescript::generate_files());
    all.push(enums_python::generate_file(&schemas)?);
    all.extend(golden::generate_files(root)?);
    all.push(situations::generate_file(root)?);

    all.push(type_families::generate_file());
    all.sort_by(|a, b| a.path.cmp(&b.path));
    Ok(all)
}

/// Returns the files that are missing or out of date.
fn stale_files<'a>(root: &Path, outputs: &'a [GeneratedFile]) -> Vec<&'a GeneratedFile> {
    let is_current = |output: &GeneratedFile| {
        fs::read(root.join(&output.path)).is_ok_and(|had| had == output.text.as_bytes())
    };
    outputs.iter().filter(|o| !is_current(o)).collect()
}

fn write_stale_files(root: &Path) -> Result<(), Box<dyn Error>> {
    for GeneratedFile { path, text } in stale_files(root, &generate_all_files(root)?) {
        if let Some(folder) = root.join(path).parent() {
            fs::create_dir_all(folder).map_err(|e| format!("{path}: {e}"))?;
        }
        fs::write(root.join(path), text).map_err(|e| format!("{path}: {e}"))?;
        println!("{path}");
    }
    Ok(())
}

fn repository_root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn main() -> ExitCode {
    match write_stale_files(&repository_root()) {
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
        let outputs = generate_all_files(&repository_root()).unwrap();
        let stale: Vec<&str> = stale_files(&repository_root(), &outputs)
            .iter()
            .map(|o| &*o.path)
            .collect();
        assert!(stale.is_empty(), "run `make generate`: {stale:#?}");
    }
}
