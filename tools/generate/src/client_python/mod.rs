//! Generates the Python clients: one module per resource, with signatures, type annotations and docstrings.
//!
//! `package` and `method` model the Python API. The modules in `templates` turn that model into source.

mod method;
mod package;
mod special_cases;
mod templates;

use self::package::Package;
use self::special_cases::{MAAS_PACKAGE, PALETTE_PACKAGE};
use self::templates::{render_errors_module, render_modules};
use crate::{GeneratedFile, clients};

const PACKAGE_DIR: &str = "bindings-python/python/palette_maas";

pub(crate) fn generate_files() -> Result<Vec<GeneratedFile>, String> {
    let mut files = vec![GeneratedFile::new(
        format!("{PACKAGE_DIR}/errors.py"),
        render_errors_module(),
    )];
    for client in clients::all_clients() {
        let conflicts = clients::name_conflicts(&client);
        if !conflicts.is_empty() {
            return Err(conflicts.join("\n"));
        }
        let info = match client.module {
            "maas" => &MAAS_PACKAGE,
            _ => &PALETTE_PACKAGE,
        };
        let package = Package::new(&client, info);
        for (file, text) in render_modules(&package)? {
            files.push(GeneratedFile::new(
                format!("{PACKAGE_DIR}/{}/{file}.py", client.module),
                text,
            ));
        }
    }
    Ok(files)
}
