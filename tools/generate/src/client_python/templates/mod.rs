//! Writes the source of a package's modules.

mod classes;
mod module;
mod types;

use std::collections::BTreeMap;

use sdk_transport::ErrorKind;

use self::classes::{write_class, write_client_class};
use self::module::{FILE_HEADER, Module, render_module};
use self::types::{write_enum, write_model, write_typed_dict};
use super::package::{Package, class_name, defining_module, error_class_name};
use crate::clients;
use crate::prose::docstring;
use crate::python_text::{MAX_LINE_WIDTH, bracketed_list};

/// Returns the source of each module, by file name.
pub(super) fn render_modules(package: &Package<'_>) -> Result<BTreeMap<String, String>, String> {
    let mut modules: BTreeMap<&str, Module> = BTreeMap::new();
    for choices in package.client.choices.values() {
        let file = clients::file_for_module(choices.module);
        let module = modules.entry(file).or_insert_with(|| Module::new(file));
        write_enum(package, choices, module)?;
    }

    for record in package.client.records.values() {
        let file = clients::file_for_module(record.module);
        let module = modules.entry(file).or_insert_with(|| Module::new(file));
        if record.input.is_none() {
            write_model(package, record, module)?;
        } else if package.dicts.contains(record.name) {
            write_typed_dict(package, record, module)?;
        }
    }

    for (name, class) in &package.client.classes {
        let file = defining_module(class);
        let module = modules.entry(file).or_insert_with(|| Module::new(file));
        for is_async in [false, true] {
            let name = class_name(name, is_async);
            if class.accessor.is_some() {
                write_class(package, &name, class, is_async, module)?;
            } else {
                write_client_class(package, &name, class, is_async, module)?;
            }
        }
    }

    let mut files: BTreeMap<String, String> = modules
        .into_iter()
        .map(|(file, module)| (file.to_owned(), render_module(package, &module)))
        .collect();
    files.insert("__init__".to_owned(), render_init_module(package));
    Ok(files)
}

fn render_init_module(package: &Package<'_>) -> String {
    let mut text = format!(
        "{FILE_HEADER}\"\"\"{}\n\n`Client` has blocking methods. `AsyncClient` has the same methods as coroutines.\n\"\"\"\n\nfrom typing import TYPE_CHECKING\n\n\
             from .. import errors\nfrom .._lazy import lazy\nfrom ..errors import *  # noqa: F403\n\nif TYPE_CHECKING:\n",
        package.info.title
    );

    let mut files: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for (name, file) in &package.files {
        files.entry(file).or_default().push(name);
    }
    for (file, names) in &files {
        let line = format!("    from .{file} import {}\n", names.join(", "));
        text += &if line.len() <= MAX_LINE_WIDTH {
            line
        } else {
            bracketed_list(
                &format!("    from .{file} import "),
                ["(", ")"],
                names,
                "    ",
            )
        };
    }

    text += "\n__all__ = [\n";
    for name in package.files.keys() {
        text += &format!("    \"{name}\",\n");
    }

    text += "]\n__all__ += errors.__all__\n\nif not TYPE_CHECKING:\n    # Each submodule is imported when one of its names is first used.\n    __getattr__, __dir__ = lazy(\n        __name__,\n        {\n";
    for (file, names) in &files {
        let names: Vec<_> = names.iter().map(|name| format!("\"{name}\"")).collect();
        let names: Vec<_> = names.iter().map(String::as_str).collect();
        let line = bracketed_list(
            &format!("            \"{file}\": "),
            ["[", "]"],
            &names,
            "            ",
        );
        text += &format!("{},\n", line.trim_end());
    }
    text + "        },\n    )\n"
}

/// Generates `errors.py`, with one exception class per error kind.
pub(super) fn render_errors_module() -> String {
    let mut text = format!(
        "{FILE_HEADER}\"\"\"One exception class for each kind of error. All are subclasses of `Error`.\"\"\"\n\nimport builtins\n\nfrom ._error import Error\nfrom ._listing import module_dir\n\n__all__ = [\n"
    );

    let mut names: Vec<_> = ErrorKind::ALL
        .iter()
        .map(|kind| error_class_name(*kind))
        .collect();
    names.push("Error".to_owned());
    names.sort();
    for name in names {
        text += &format!("    \"{name}\",\n");
    }
    text += "]\n__dir__ = module_dir(__name__)\n";

    for &kind in ErrorKind::ALL {
        // Also inherit from the matching built-in exception, so that generic handlers catch the error.
        let also = match kind {
            ErrorKind::Timeout => ", builtins.TimeoutError",
            ErrorKind::Connect => ", builtins.ConnectionError",
            ErrorKind::InvalidInput => ", builtins.ValueError",
            _ => "",
        };
        text += &format!(
            "\n\nclass {}(Error{also}):\n    {}\n\n    code = \"{}\"\n",
            error_class_name(kind),
            docstring(kind.meaning(), "    "),
            kind.code()
        );
    }
    text
}
