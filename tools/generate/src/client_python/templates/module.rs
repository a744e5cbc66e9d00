//! One Python module, whose imports follow from the names that it uses.

use std::collections::BTreeSet;

use crate::client_python::package::Package;

pub(super) const FILE_HEADER: &str =
    "# Written by `make generate` from the definitions of the calls.\n";

/// The source of a Python module, and the types that its annotations use.
pub(super) struct Module {
    pub(super) file: &'static str,
    pub(super) body: String,
    pub(super) types: String,
}

impl Module {
    pub(super) fn new(file: &'static str) -> Self {
        Self {
            file,
            body: String::new(),
            types: String::new(),
        }
    }

    fn uses_type(&self, name: &str) -> bool {
        self.types
            .split(|letter: char| !letter.is_alphanumeric() && letter != '_')
            .any(|word| word == name)
    }
}

/// Formats a type as a Python annotation, for use inside a class that defines `members`.
///
/// Qualifies names from other files with the package, which imports each file on first use. Annotations can then be
/// resolved at run time without importing everything up front.
pub(super) fn qualify_annotation(
    package: &Package<'_>,
    kind: &str,
    members: &BTreeSet<&str>,
    module: &mut Module,
) -> String {
    const BUILT_IN: [&str; 7] = ["list", "dict", "str", "int", "bool", "bytes", "float"];
    module.types += &format!("{kind} ");
    let letter = |letter: char| letter.is_alphanumeric() || letter == '_';
    let mut text = String::new();
    for part in kind.split_inclusive(|other| !letter(other)) {
        let word = part.trim_end_matches(|other| !letter(other));
        let is_in_other_file = package
            .files
            .get(word)
            .is_some_and(|file| *file != module.file);
        if is_in_other_file {
            text += &format!("{}.", package.client.module);
            module.types += &format!("{} ", package.client.module);
        } else if BUILT_IN.contains(&word) && members.contains(word) {
            text += "builtins.";
            module.types += "builtins ";
        }
        text += part;
    }
    text
}

/// Returns the module's complete source, including its header and imports.
pub(super) fn render_module(package: &Package<'_>, module: &Module) -> String {
    let mut text = format!("{FILE_HEADER}\nfrom __future__ import annotations\n\n");
    let has = |name: &str| module.body.contains(name);
    if module.uses_type("builtins") {
        text += "import builtins\n";
    }

    // Annotations can be evaluated at run time, so their types are imported unconditionally.
    let mut import = |from: &str, names: &[(&str, bool)]| {
        let names: Vec<_> = names
            .iter()
            .filter(|(name, used)| {
                *used || module.uses_type(name.rsplit(' ').next().unwrap_or(name))
            })
            .map(|(name, _)| *name)
            .collect();
        if !names.is_empty() {
            text += &format!("from {from} import {}\n", names.join(", "));
        }
    };
    let named = |name| (name, false);
    let is_base = |name| {
        let uses = [
            format!("({name}"),
            format!("@{name}\n"),
            format!("@{name}("),
        ];
        (name, uses.iter().any(|part| has(part)))
    };

    import(
        "collections.abc",
        &["Callable", "Mapping", "Sequence"].map(named),
    );
    import("datetime", &["datetime", "timedelta"].map(named));
    import("os", &["PathLike"].map(named));
    import(
        "typing",
        &[
            named("Any"),
            ("Final", has(": Final = ")),
            ("Literal", has("= Literal[")),
        ],
    );

    import(
        "..",
        &[("_native", has("_native.")), named(package.client.module)],
    );
    import(
        ".._calls",
        &["Calls", "Handle", "checked", "decisive", "keyed"].map(is_base),
    );
    import(".._list", &[named("List")]);
    import(".._listing", &[("module_dir as _module_dir", true)]);
    let model = ("Model", has("(Model)") || has(", Model)"));
    import(".._model", &[model, is_base("other_name")]);
    import(
        ".._native",
        &[
            ("ANY", has("= ANY")),
            ("KEEP", has("= KEEP")),
            ("UNSET", has("= UNSET")),
            named("Secret"),
            named("TestbedClock as Clock"),
            named("WaitProgress"),
        ],
    );
    import(".._pages", &["AsyncPages", "Pages"].map(named));
    import(
        ".._typing",
        &[
            named("NotRequired"),
            named("Self"),
            ("TypedDict", has("(TypedDict")),
        ],
    );
    import(
        ".",
        &[("_borrow", has("_borrow.")), ("_by_hand", has("_by_hand."))],
    );

    let text = text.replacen("\nfrom .", "\n\nfrom .", 1);
    // Two blank lines precede the first definition.
    format!(
        "{}\n\n__dir__ = _module_dir(__name__)\n\n\n{}",
        text.trim_end(),
        module.body.trim_start()
    )
}
