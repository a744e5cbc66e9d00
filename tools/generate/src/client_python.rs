//! Generates the Python clients: one module per resource, with signatures, type annotations and docstrings.

use std::collections::{BTreeMap, BTreeSet};

use sdk_transport::definition::Api;
use sdk_transport::{
    ErrorKind, Settings,
    definition::{Choices, Definition, Field, Record, Recorded, Type},
};

use crate::{
    GeneratedFile,
    clients::{self, Class, Client, has_distinct_api_names},
    prose::docstring,
};

const FILE_HEADER: &str = "# Written by `make generate` from the definitions of the calls.\n";
const MAX_LINE_WIDTH: usize = 120;
const PACKAGE_DIR: &str = "bindings-python/python/palette_maas";

/// The documentation and settings that are specific to one Python package.
struct PackageInfo {
    /// The overview and example in the docstring of the blocking client.
    overview: &'static str,
    title: &'static str,
    client: &'static str,
    from_env: &'static str,
    /// Client-specific settings, each as name, type, default and documentation.
    settings: &'static [[&'static str; 4]],
}

const CLOCK_SETTING: [&str; 4] = [
    "clock",
    "Clock | None",
    "None",
    "The clock that waits and timeouts use. Pass the simulator's clock in tests.",
];

const MAAS_PACKAGE: PackageInfo = PackageInfo {
    overview: r#"Collections such as `client.machines` list and create objects. Handles such as `client.machine("node02")` act on one
object. `call()` sends a raw request to any endpoint. Use `AsyncClient` for asyncio.

```python
from palette_maas import maas

with maas.Client.from_env() as client:  # Reads MAAS_URL and MAAS_API_KEY.
    for machine in client.machines.list(status="Ready"):
        print(machine.hostname, machine.cpu_count)
```"#,
    title: "Clients for the Canonical MAAS API.",
    client: "MAAS. It takes a URL, such as `http://10.11.12.13:5240/MAAS`, and an API key of the form `consumer:token:secret`",
    from_env: "Creates a client from the environment variables `MAAS_URL` and `MAAS_API_KEY`.",
    settings: &[CLOCK_SETTING],
};

const PALETTE_PACKAGE: PackageInfo = PackageInfo {
    overview: r#"Collections such as `client.clusters` list and create objects. Handles such as `client.cluster("edge-lab")` act on
one object. Calls apply to a project or to the tenant; `project()` and `tenant()` change the scope. `call()` sends a
raw request to any endpoint. Use `AsyncClient` for asyncio.

```python
from palette_maas import palette

with palette.Client.from_env() as client:  # Reads PALETTE_URL, PALETTE_API_KEY and PALETTE_PROJECT.
    for profile in client.cluster_profiles.list():
        print(profile.metadata.name)
```"#,
    title: "Clients for the Spectro Cloud Palette API.",
    client: "Palette. It takes a URL, such as `https://api.spectrocloud.com`, and an API key",
    from_env: "Creates a client from the environment variables `PALETTE_URL`, `PALETTE_API_KEY` and, optionally, `PALETTE_PROJECT`.",
    settings: &[
        [
            "project",
            "str | Project | ProjectDetails | None",
            "None",
            "The project, or the name or UID of the project, that calls apply to. By default, calls apply to the tenant.",
        ],
        CLOCK_SETTING,
    ],
};

/// The models that inherit extra members from a class in the package's `_by_hand.py`.
const EXTENDED_MODELS: &[(&str, &str)] = &[
    ("maas", "Event"),
    ("maas", "EventPage"),
    ("palette", "NodePool"),
];

/// Enums that also get a class of constants for comparisons, each as enum name and class name.
const ENUM_CONSTANT_CLASSES: &[[&str; 2]] = &[["NodeStatus", "MachineStatus"]];

/// The members that every model inherits. Fields must not use these names.
const MODEL_MEMBERS: &[&str] = &[
    "extra",
    "from_dict",
    "from_json",
    "get",
    "items",
    "keys",
    "to_dict",
    "to_json",
];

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
        for (file, text) in package.render_modules()? {
            files.push(GeneratedFile::new(
                format!("{PACKAGE_DIR}/{}/{file}.py", client.module),
                text,
            ));
        }
    }
    Ok(files)
}

fn error_class_name(kind: ErrorKind) -> String {
    let name = format!("{kind:?}");
    let ending = if name.ends_with("Error") { "" } else { "Error" };
    name + ending
}

/// Generates `errors.py`, with one exception class per error kind.
fn render_errors_module() -> String {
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

/// The Python package for one API.
struct Package<'a> {
    client: &'a Client,
    info: &'a PackageInfo,
    /// The nested option types, which become `TypedDict` classes.
    dicts: BTreeSet<&'static str>,
    /// Maps each exported name to the file that defines it.
    files: BTreeMap<String, &'static str>,
}

/// A parameter of a method.
struct Parameter {
    name: &'static str,
    kind: String,
    default: Option<&'static str>,
    doc: String,
}

/// The source of a Python module, and the types that its annotations use.
struct Module {
    file: &'static str,
    body: String,
    types: String,
}

impl Module {
    fn new(file: &'static str) -> Self {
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

impl<'a> Package<'a> {
    fn new(client: &'a Client, info: &'a PackageInfo) -> Self {
        let mut dicts = BTreeSet::new();
        let calls = client.classes.values().flat_map(|class| &class.calls);
        let mut open: Vec<Type> = calls
            .flat_map(|call| clients::flattened_arguments(call))
            .map(|field| field.kind)
            .collect();
        while let Some(kind) = open.pop() {
            match kind {
                Type::Optional(inner)
                | Type::Patch(inner)
                | Type::List(inner)
                | Type::Map(inner) => open.push(*inner),
                Type::Record(record) => {
                    let record = record();
                    if record.input.is_some() && dicts.insert(record.name) {
                        open.extend(record.fields.iter().map(|field| field.kind));
                    }
                }
                _ => {}
            }
        }

        let mut files = BTreeMap::new();
        for choices in client.choices.values() {
            let file = clients::file_for_module(choices.module);
            files.insert(choices.name.to_owned(), file);
            if let Some([_, constants]) = ENUM_CONSTANT_CLASSES
                .iter()
                .find(|[of, _]| *of == choices.name)
            {
                files.insert((*constants).to_owned(), file);
            }
            if has_distinct_api_names(choices) {
                files.insert(format!("{}Name", choices.name), file);
            }
        }

        for record in client.records.values() {
            if record.input.is_none() || dicts.contains(record.name) {
                files.insert(
                    record.name.to_owned(),
                    clients::file_for_module(record.module),
                );
            }
        }

        for (name, class) in &client.classes {
            for is_async in [false, true] {
                files.insert(class_name(name, is_async), defining_module(class));
            }
        }

        Self {
            client,
            info,
            dicts,
            files,
        }
    }

    /// Returns the source of each module, by file name.
    fn render_modules(&self) -> Result<BTreeMap<String, String>, String> {
        let mut modules: BTreeMap<&str, Module> = BTreeMap::new();
        for choices in self.client.choices.values() {
            let file = clients::file_for_module(choices.module);
            let module = modules.entry(file).or_insert_with(|| Module::new(file));
            self.write_enum(choices, module)?;
        }

        for record in self.client.records.values() {
            let file = clients::file_for_module(record.module);
            let module = modules.entry(file).or_insert_with(|| Module::new(file));
            if record.input.is_none() {
                self.write_model(record, module)?;
            } else if self.dicts.contains(record.name) {
                self.write_typed_dict(record, module)?;
            }
        }

        for (name, class) in &self.client.classes {
            let file = defining_module(class);
            let module = modules.entry(file).or_insert_with(|| Module::new(file));
            for is_async in [false, true] {
                let name = class_name(name, is_async);
                if class.accessor.is_some() {
                    self.write_class(&name, class, is_async, module)?;
                } else {
                    self.write_client_class(&name, class, is_async, module)?;
                }
            }
        }

        let mut files: BTreeMap<String, String> = modules
            .into_iter()
            .map(|(file, module)| (file.to_owned(), self.render_module(&module)))
            .collect();
        files.insert("__init__".to_owned(), self.render_init_module());
        Ok(files)
    }

    /// Formats a type as a Python annotation, for use inside a class that defines `members`.
    ///
    /// Qualifies names from other files with the package, which imports each file on first use. Annotations can then be
    /// resolved at run time without importing everything up front.
    fn qualify_annotation(
        &self,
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
            let is_in_other_file = self
                .files
                .get(word)
                .is_some_and(|file| *file != module.file);
            if is_in_other_file {
                text += &format!("{}.", self.client.module);
                module.types += &format!("{} ", self.client.module);
            } else if BUILT_IN.contains(&word) && members.contains(word) {
                text += "builtins.";
                module.types += "builtins ";
            }
            text += part;
        }
        text
    }

    /// Returns the module's complete source, including its header and imports.
    fn render_module(&self, module: &Module) -> String {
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
            &[("_native", has("_native.")), named(self.client.module)],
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

    fn render_init_module(&self) -> String {
        let mut text = format!(
            "{FILE_HEADER}\"\"\"{}\n\n`Client` has blocking methods. `AsyncClient` has the same methods as coroutines.\n\"\"\"\n\nfrom typing import TYPE_CHECKING\n\n\
             from .. import errors\nfrom .._lazy import lazy\nfrom ..errors import *  # noqa: F403\n\nif TYPE_CHECKING:\n",
            self.info.title
        );

        let mut files: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        for (name, file) in &self.files {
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
        for name in self.files.keys() {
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

    /// Writes an enum's `Literal` type for responses, and a second type for arguments if they accept more names.
    fn write_enum(&self, choices: &Choices, module: &mut Module) -> Result<(), String> {
        let labels: Vec<_> = choices.values.iter().map(|value| value.label).collect();
        let mut doc = self.translate_doc(choices.doc)?.text;
        doc += "\n\nA newer server may return other values.\n";
        for value in choices.values {
            doc += &format!(
                "\n* `{}`: {}",
                value.label,
                self.translate_doc(value.doc)?.text
            );
        }

        module.body += "\n\n";
        module.body += &render_literal_alias(choices.name, &labels);
        module.body += &format!("{}\n", docstring(&doc, ""));

        if has_distinct_api_names(choices) {
            let name = format!("{}Name", choices.name);
            let all: BTreeSet<_> = choices
                .values
                .iter()
                .flat_map(|value| [value.label, clients::argument_name(choices, value)])
                .collect();
            module.body += "\n";
            module.body += &render_literal_alias(&name, &all.into_iter().collect::<Vec<_>>());
            module.body += &format!(
                "\"\"\"A `{}` as an argument: either its display name or its name in the API.\"\"\"\n",
                choices.name
            );
        }

        if let Some([_, constants]) = ENUM_CONSTANT_CLASSES
            .iter()
            .find(|[of, _]| *of == choices.name)
        {
            let first = choices.values.first().map_or("", |value| value.constant);
            module.body += &format!(
                "\n\nclass {constants}:\n    \"\"\"Every `{}` by name, such as `{constants}.{}`.\"\"\"\n\n    __slots__ = ()\n\n",
                choices.name,
                to_screaming_snake_case(first),
            );
            for value in choices.values {
                let name = to_screaming_snake_case(value.constant);
                module.body += &format!("    {name}: Final = \"{}\"\n", value.label);
            }
        }

        Ok(())
    }

    fn write_model(&self, record: &Record, module: &mut Module) -> Result<(), String> {
        let is_extended = EXTENDED_MODELS.contains(&(self.client.module, record.name));
        let base = if is_extended {
            format!("_by_hand.{}", record.name)
        } else {
            "Model".to_owned()
        };
        module.body += &format!(
            "\n\nclass {}({base}):\n    {}\n\n    __slots__ = ()\n",
            record.name,
            docstring(&self.translate_doc(record.doc)?.text, "    ")
        );

        let members: BTreeSet<_> = record.fields.iter().map(|field| field.name).collect();
        for field in record.fields {
            reject_reserved_name(record.name, field.name)?;
            if MODEL_MEMBERS.contains(&field.name) {
                return Err(format!("{}: every model has `{}`", record.name, field.name));
            }
            let kind = &self.result_type(&field.kind, false, true);
            let kind = self.qualify_annotation(kind, &members, module);
            module.body += &format!(
                "\n    @property\n    def {0}(self) -> {kind}:\n        {1}\n        return self._get(\"{0}\")\n",
                field.name,
                docstring(&self.translate_doc(field.doc)?.text, "        ")
            );
        }

        for property in clients::properties(record) {
            let kind = self.qualify_annotation(
                &self.result_type(&property.kind, false, true),
                &members,
                module,
            );
            let name = property.name;
            let doc = docstring(property.doc, "        ");
            module.body += &format!(
                "\n    @other_name\n    def {name}(self) -> {kind}:\n        {doc}\n        return self._get(\"{name}\")\n"
            );
        }

        for (name, place, field) in clients::field_aliases(record) {
            let kind = &self.result_type(&field.kind, false, true);
            let kind = self.qualify_annotation(kind, &members, module);
            module.body += &format!(
                "\n    @other_name\n    def {name}(self) -> {kind}:\n        \"\"\"The same as `{place}`.\"\"\"\n        return self.{place}\n"
            );
        }

        Ok(())
    }

    /// Writes the `TypedDict` for a nested option type.
    fn write_typed_dict(&self, record: &Record, module: &mut Module) -> Result<(), String> {
        module.body += &format!(
            "\n\nclass {}(TypedDict):\n    {}\n\n",
            record.name,
            docstring(&self.translate_doc(record.doc)?.text, "    ")
        );
        for field in record.fields {
            reject_reserved_name(record.name, field.name)?;
            let mut kind = self.argument_type(field);
            if !is_required(&field.kind) {
                kind = format!("NotRequired[{kind}]");
            }
            let kind = self.qualify_annotation(&kind, &BTreeSet::new(), module);
            module.body += &format!(
                "    {}: {kind}\n    {}\n",
                field.name,
                docstring(&self.translate_doc(field.doc)?.text, "    ")
            );
        }
        module.body += "    extra: NotRequired[Mapping[str, Any]]\n    \"\"\"Additional request values that this version has no field for, keyed by their path in the request.\"\"\"\n";
        module.types += "Mapping Any NotRequired ";
        Ok(())
    }

    fn write_class(
        &self,
        name: &str,
        class: &Class,
        is_async: bool,
        module: &mut Module,
    ) -> Result<(), String> {
        let base = match (self.client.module, name) {
            ("maas", "Machines") => "_borrow.Machines",
            ("maas", "AsyncMachines") => "_borrow.AsyncMachines",
            _ if class.keys.is_empty() => "Calls",
            _ => "Handle",
        };
        module.body += &format!(
            "\n\nclass {name}({base}):\n    {}\n\n    __slots__ = ()\n",
            docstring(&self.translate_doc(class.doc)?.text, "    ")
        );

        if !class.keys.is_empty() {
            let definition = name.trim_start_matches("Async");
            module.body += &format!("\n    _definition = \"{definition}\"\n");
        }
        for key in class.keys {
            module.body += &format!(
                "\n    @property\n    def {0}(self) -> str:\n        {1}\n        return self._keys[\"{0}\"]\n",
                key.name,
                docstring(&self.key_doc(key)?, "        ")
            );
        }

        self.write_methods(name, class, is_async, module)
    }

    fn key_doc(&self, key: &Field) -> Result<String, String> {
        let text = self.translate_doc(key.doc)?.text;
        Ok(match key.of {
            _ if !text.is_empty() => text,
            [record, ..] => format!("The identifier of the `{}`.", record().name),
            [] => "The object's identifier.".to_owned(),
        })
    }

    fn write_methods(
        &self,
        name: &str,
        class: &Class,
        is_async: bool,
        module: &mut Module,
    ) -> Result<(), String> {
        let members = class.calls.iter().map(|call| call.function).collect();
        for call in &class.calls {
            reject_reserved_name(name, call.function)?;
            self.write_method(name, class, call, is_async, &members, module)?;
        }
        Ok(())
    }

    fn write_method(
        &self,
        class_name: &str,
        class: &Class,
        call: &'static Definition,
        is_async: bool,
        members: &BTreeSet<&str>,
        module: &mut Module,
    ) -> Result<(), String> {
        let mut positional = Vec::new();
        let mut named = Vec::new();
        let mut waits = false;
        let mut fields = false;
        for argument in call.arguments {
            match argument.kind {
                Type::Record(record) if record().input.is_some() => {
                    let filter = record().input.as_ref().is_some_and(|input| input.filter);
                    let keeps_omitted = self.info.title.contains("Palette")
                        && (call.function.starts_with("update")
                            || call.function.starts_with("set_"));
                    for field in record().fields {
                        let mut parameter =
                            self.option_to_parameter(field, filter, keeps_omitted)?;
                        // This call needs a filter, which may be an explicit `ANY`.
                        if filter && call.function == "apply_each" {
                            parameter.default = parameter.default.map(|_| "UNSET");
                        }
                        named.push(parameter);
                    }
                    named.push(Parameter {
                        name: "extra",
                        kind: "Mapping[str, Any] | None".to_owned(),
                        default: Some("None"),
                        doc: "Additional request parameters that this version has no argument for."
                            .to_owned(),
                    });
                }
                Type::Wait => waits = true,
                // Free-form fields become `**fields` keyword arguments.
                Type::Json | Type::Map(_) if argument.name == "fields" => fields = true,
                _ => {
                    let mut kind = self.argument_type(argument);
                    let optional = argument.kind.required().1;
                    if optional {
                        kind += " | None";
                    }
                    positional.push(Parameter {
                        name: argument.name,
                        kind,
                        // Python allows no required parameter after an optional one, so the call reports its absence.
                        default: optional.then_some("None").or(positional
                            .last()
                            .and_then(|last: &Parameter| last.default)
                            .map(|_| "UNSET")),
                        doc: self.translate_doc(argument.doc)?.text,
                    });
                }
            }
        }

        let seconds = "float | timedelta | None";
        let mut time = |name, kind: &str, doc: &str| {
            named.push(Parameter {
                name,
                kind: kind.to_owned(),
                default: Some("None"),
                doc: doc.to_owned(),
            });
        };
        let mut end = ", timeout";
        if waits {
            time(
                "timeout",
                seconds,
                "Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated above.",
            );
            time(
                "min_delay",
                seconds,
                "Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default: 5.",
            );
            time(
                "max_delay",
                seconds,
                "Maximum delay between polls, in seconds. Default: 30.",
            );
            time(
                "on_progress",
                "Callable[[WaitProgress], object] | None",
                if is_async {
                    "Function or coroutine function to call after each poll. If it raises an exception, the wait ends."
                } else {
                    "Function to call after each poll. If it raises an exception, the wait ends."
                },
            );
            end = ", on_progress=on_progress";
        } else {
            time(
                "timeout",
                seconds,
                "Maximum time for each attempt, in seconds. Overrides the client's timeout.",
            );
        }

        let given = positional
            .iter()
            .chain(&named)
            .filter(|parameter| match parameter.name {
                "timeout" => waits,
                name => name != "on_progress",
            })
            .map(|parameter| format!("\"{0}\": {0}", parameter.name));
        let arguments: Vec<String> = class
            .keys
            .iter()
            .map(|key| format!("\"{0}\": self.{0}", key.name))
            .chain(given)
            .chain(fields.then(|| "\"fields\": fields".to_owned()))
            .collect();

        // List required parameters first. Reordering is safe because they are keyword-only.
        named.sort_by_key(|parameter| parameter.default.is_some());

        let pages = matches!(call.answer, Type::Pages(_));
        let coroutine = is_async && !pages;
        let return_type = self.result_type(&call.answer, is_async, false);

        let mut parameters = vec!["self".to_owned()];
        for (group, separator) in [(&positional, None), (&named, Some("*"))] {
            parameters.extend(separator.map(str::to_owned));
            for parameter in group {
                let Parameter {
                    name,
                    kind,
                    default,
                    ..
                } = parameter;
                reject_reserved_name(class_name, name)?;
                let kind = self.qualify_annotation(kind, members, module);
                parameters.push(match default {
                    Some(default) => format!("{name}: {kind} = {default}"),
                    None => format!("{name}: {kind}"),
                });
            }
        }
        if fields {
            parameters.insert(1 + positional.len(), "/".to_owned());
            parameters.push("**fields: Any".to_owned());
            module.types += "Any ";
        }

        let return_type = self.qualify_annotation(&return_type, members, module);
        let parameters: Vec<_> = parameters.iter().map(String::as_str).collect();
        let asynchronous = if coroutine { "async " } else { "" };
        let head = |parameters: &[&str]| {
            bracketed_list(
                &format!("    {asynchronous}def {}", call.function),
                ["(", &format!(") -> {return_type}:")],
                parameters,
                "    ",
            )
        };
        let definition = head(&parameters);

        let doc = self.method_doc(call, &positional, &named, fields)?;
        let wire = format!(
            "{}.{}",
            class_name.trim_start_matches("Async"),
            call.function
        );
        let returned = match (pages, coroutine, return_type.as_str()) {
            (true, ..) if is_async => "return AsyncPages(self._client, ",
            (true, ..) => "return Pages(self._client, ",
            (_, true, "None") => "await self._client.invoke(",
            (_, true, _) => "return await self._client.invoke(",
            (_, _, "None") => "self._client.invoke(",
            _ => "return self._client.invoke(",
        };

        let decorator = if fields { "" } else { "\n    @checked" };
        module.body += &format!("{decorator}\n{definition}        {doc}\n");
        let arguments: Vec<_> = arguments.iter().map(String::as_str).collect();
        module.body += &bracketed_list(
            &format!("        {returned}\"{wire}\", "),
            ["{", &format!("}}{end})")],
            &arguments,
            "        ",
        );
        Ok(())
    }

    /// Converts a call option to a keyword parameter.
    fn option_to_parameter(
        &self,
        field: &'static Field,
        filter: bool,
        keeps_omitted: bool,
    ) -> Result<Parameter, String> {
        let mut kind = self.argument_type(field);
        let mut doc = self.translate_doc(field.doc)?.text;
        let default = match field.kind {
            Type::Patch(_) => {
                // This released field has the type of a clearable one, but MAAS cannot clear it.
                if field.name != "forward_dns_servers" {
                    doc += " `None` clears it.";
                }
                kind += " | None";
                Some("KEEP")
            }
            Type::Optional(_) if filter => Some("ANY"),
            Type::Boolean if keeps_omitted => {
                kind += " | None";
                Some("None")
            }
            Type::Boolean => Some("False"),
            _ if is_required(&field.kind) => None,
            _ => {
                kind += " | None";
                Some("None")
            }
        };
        Ok(Parameter {
            name: field.name,
            kind,
            default,
            doc,
        })
    }

    fn method_doc(
        &self,
        call: &Definition,
        positional: &[Parameter],
        named: &[Parameter],
        fields: bool,
    ) -> Result<String, String> {
        let translated = self.translate_doc(call.doc)?;
        let mut doc = rewrap(&translated.text);
        let mut arguments = String::new();
        for parameter in positional.iter().chain(named) {
            if !parameter.doc.is_empty() {
                arguments +=
                    &wrap_docstring_entry(&format!("{}: {}", parameter.name, parameter.doc));
            }
        }
        if fields {
            arguments +=
                &wrap_docstring_entry("fields: The operation's parameters, as keyword arguments.");
        }
        if !arguments.is_empty() {
            doc += &format!("\n\nArgs:\n{}", arguments.trim_end());
        }
        let any = "The errors that any API call can return.";
        if let Some(errors) = translated.errors.filter(|errors| errors != any) {
            doc += &format!("\n\nRaises:\n{}", wrap_docstring_entry(&errors).trim_end());
        }
        Ok(indented_docstring(&doc, "        "))
    }

    /// Writes the `Client` or `AsyncClient` class.
    fn write_client_class(
        &self,
        name: &str,
        class: &Class,
        is_async: bool,
        module: &mut Module,
    ) -> Result<(), String> {
        let base = if is_async { "Awaited" } else { "Blocking" };
        let ways = if is_async {
            "Its methods are coroutines."
        } else {
            "Its methods are blocking."
        };
        let summary = format!("A client for {}. {ways}", self.info.client);
        let doc = if is_async {
            docstring(&summary, "    ")
        } else {
            indented_docstring(&format!("{summary}\n\n{}", self.info.overview), "    ")
        };
        module.body += &format!("\n\nclass {name}(_by_hand.{base}):\n    {doc}\n");

        let mut settings = Vec::new();
        for field in Settings::record().fields {
            let mut setting = self.option_to_parameter(field, false, false)?;
            if field.name.ends_with("_file") {
                setting.kind = setting.kind.replacen("str", "str | PathLike[str]", 1);
            }
            settings.push(setting);
        }
        let shared: Vec<_> = settings
            .iter()
            .map(|setting| format!("\"{0}\": {0}", setting.name))
            .collect();

        for &[name, kind, default, doc] in self.info.settings {
            settings.push(Parameter {
                name,
                kind: kind.to_owned(),
                default: Some(default),
                doc: doc.to_owned(),
            });
        }
        let own: Vec<_> = self
            .info
            .settings
            .iter()
            .rev()
            .skip(1)
            .map(|setting| format!(", {}", setting[0]))
            .rev()
            .collect();

        let mut parameters = Vec::new();
        let mut doc = String::new();
        for setting in &settings {
            let Parameter {
                name,
                kind,
                default,
                ..
            } = setting;
            let kind = self.qualify_annotation(kind, &BTreeSet::new(), module);
            parameters.push(format!("{name}: {kind} = {}", default.unwrap_or("None")));
            doc += &wrap_docstring_entry(&format!("{name}: {}", setting.doc));
        }

        let parameters: Vec<_> = parameters.iter().map(String::as_str).collect();
        let shared: Vec<_> = shared.iter().map(String::as_str).collect();
        let flag = if is_async { "True" } else { "False" };
        let native = |server: &str, before: &str, end: &str| {
            let own = own.concat();
            bracketed_list(
                &format!(
                    "        {before}_native.Client.{}({server}, ",
                    self.client.module
                ),
                ["{", &format!("}}, clock, {flag}{own}){end}")],
                &shared,
                "        ",
            )
        };
        let with = |first: &[&'static str]| [first, &parameters].concat();

        // The API key is optional because a user can log in with a password.
        let key = "api_key: str | Secret[str] | None = None";
        let project = if self
            .info
            .settings
            .iter()
            .any(|setting| setting[0] == "project")
        {
            (", \"project\"", "@decisive(\"project\")")
        } else {
            ("", "@checked")
        };
        module.body += &format!(
            "\n    @decisive(\"url\", \"api_key\"{}, unless=\"url\")\n{}        {}\n{}",
            project.0,
            bracketed_list(
                "    def __init__",
                ["(", ") -> None:"],
                &with(&["self", "url: str | None = None", key, "*"]),
                "    "
            ),
            indented_docstring(
                &format!(
                    "Creates a client without sending a request. If you omit the URL and the key, this is the same as `from_env`.\n\nArgs:\n{doc}\nRaises:\n    `InvalidInputError` if an argument is malformed."
                ),
                "        "
            ),
            native(
                "None if url is None and api_key is None else (url, api_key)",
                "super().__init__(",
                ")"
            ),
        );

        module.body += &format!(
            "\n    @classmethod\n    {}\n{}        {}\n{}",
            project.1,
            bracketed_list(
                "    def from_env",
                ["(", ") -> Self:"],
                &with(&["cls", "*"]),
                "    "
            ),
            indented_docstring(
                &format!(
                    "{} The keyword arguments are the same as the constructor's.",
                    self.info.from_env
                ),
                "        "
            ),
            native("None", "return cls._of(", ")"),
        );
        module.types += "Self ";

        self.write_methods(name, class, is_async, module)?;
        for (noun, class) in &self.client.classes {
            let Some(accessor) = class.accessor else {
                continue;
            };
            let noun =
                self.qualify_annotation(&class_name(noun, is_async), &BTreeSet::new(), module);
            let doc = docstring(&self.translate_doc(class.doc)?.text, "        ");
            if class.keys.is_empty() {
                module.body += &format!(
                    "\n    @property\n    def {accessor}(self) -> {noun}:\n        {doc}\n        return {noun}(self._client)\n"
                );
                continue;
            }

            let mut parameters = vec!["self".to_owned()];
            for key in class.keys {
                let kind =
                    self.qualify_annotation(&self.argument_type(key), &BTreeSet::new(), module);
                parameters.push(format!("{}: {kind}", key.name));
            }
            let parameters: Vec<_> = parameters.iter().map(String::as_str).collect();
            let keys: Vec<_> = class
                .keys
                .iter()
                .map(|key| format!("{0}={0}", key.name))
                .collect();

            let blocks = class.calls.iter();
            let calls: Vec<String> = blocks
                .map(|call| format!("\"{}\"", call.function))
                .collect();
            let calls: Vec<&str> = calls.iter().map(String::as_str).collect();
            module.body += &format!(
                "\n{}{}        {doc}\n        return {noun}(self._client, {})\n",
                bracketed_list("    @keyed", ["(", ")"], &calls, "    "),
                bracketed_list(
                    &format!("    def {accessor}"),
                    ["(", &format!(") -> {noun}:")],
                    &parameters,
                    "    "
                ),
                keys.join(", ")
            );
        }

        Ok(())
    }

    /// Returns the Python type of a result. Inside a model (`within`), secrets are masked strings.
    fn result_type(&self, kind: &Type, is_async: bool, within: bool) -> String {
        let inner = |kind: &Type| self.result_type(kind, is_async, within);
        match kind {
            Type::Nothing => "None".to_owned(),
            Type::Boolean => "bool".to_owned(),
            Type::Integer | Type::Count => "int".to_owned(),
            Type::Number | Type::Duration => "float".to_owned(),
            Type::Secret if !within => "Secret[str]".to_owned(),
            Type::Secrets if !within => "Secret[dict[str, Any]]".to_owned(),
            Type::Bytes if !within => "bytes".to_owned(),
            Type::Text | Type::Key | Type::CommaList | Type::Bytes | Type::Secret => {
                "str".to_owned()
            }
            Type::Secrets => "dict[str, str]".to_owned(),
            Type::Time => "datetime".to_owned(),
            Type::Optional(kind) | Type::Patch(kind) => format!("{} | None", inner(kind)),
            Type::List(kind) => format!("list[{}]", inner(kind)),
            Type::Elements(kind) => format!("List[{}]", inner(kind)),
            Type::Pages(kind) if is_async => format!("AsyncPages[{}]", inner(kind)),
            Type::Pages(kind) => format!("Pages[{}]", inner(kind)),
            Type::Map(kind) => format!("dict[str, {}]", inner(kind)),
            Type::Record(record) => record().name.to_owned(),
            Type::OneOf(records) => {
                let names: Vec<_> = records.iter().map(|(_, record)| record().name).collect();
                let mut unique = Vec::new();
                for name in names {
                    if !unique.contains(&name) {
                        unique.push(name);
                    }
                }
                unique.join(" | ")
            }
            Type::Choice(choices) => choices().name.to_owned(),
            _ => "Any".to_owned(),
        }
    }

    /// The type of an argument, without `None`.
    fn argument_type(&self, field: &Field) -> String {
        let (kind, list) = match field.kind.required().0 {
            Type::List(kind) => (kind.required().0, true),
            kind => (kind, false),
        };
        let mut one = self.input_type(kind);
        for model in clients::accepted_models(self.client, field) {
            one += &format!(" | {}", model.name);
        }
        if let Some(reference) = clients::shorthand_of(kind) {
            one += " | str";
            let models = clients::accepted_models(self.client, reference).into_iter();
            for model in models
                .filter(|model| !palette_client::Client::MODELS_WITH_SETTINGS.contains(&model.name))
            {
                one += &format!(" | {}", model.name);
            }
        }
        match (list, kind) {
            (false, _) => one,
            (true, Type::Record(_)) => format!("Sequence[{one}]"),
            (true, _) => format!("{one} | Sequence[{one}]"),
        }
    }

    fn input_type(&self, kind: &Type) -> String {
        match kind {
            Type::Key => "int | str".to_owned(),
            Type::Time => "datetime | str".to_owned(),
            Type::Duration => "float | timedelta".to_owned(),
            Type::Secret => "str | Secret[str]".to_owned(),
            Type::Secrets => "Mapping[str, Any]".to_owned(),
            Type::Bytes => "str | bytes".to_owned(),
            Type::CommaList => "str | Sequence[str]".to_owned(),
            Type::Map(kind) => format!("Mapping[str, {}]", self.input_type(kind)),
            Type::List(kind) => format!("Sequence[{}]", self.input_type(kind)),
            Type::Optional(kind) => format!("{} | None", self.input_type(kind)),
            Type::Choice(choices) if has_distinct_api_names(choices()) => {
                format!("{}Name", choices().name)
            }
            // Type checkers infer a `TypedDict` only from a dict literal, so also accept any mapping.
            Type::Record(record) if record().input.is_some() => {
                format!("{} | Mapping[str, Any]", record().name)
            }
            other => self.result_type(other, false, true),
        }
    }

    fn translate_doc(&self, doc: &str) -> Result<clients::TranslatedDoc, String> {
        let translated = clients::translate_doc(doc, &|target| self.link_name(target))?;
        Ok(clients::TranslatedDoc {
            text: self.translate_member_paths(&translated.text),
            errors: translated
                .errors
                .map(|errors| self.translate_member_paths(&errors)),
        })
    }

    /// Rewrites `Type::member` in code spans to Python syntax. An option field becomes a bare argument name.
    fn translate_member_paths(&self, text: &str) -> String {
        let mut parts: Vec<String> = text.split('`').map(str::to_owned).collect();
        for code in parts.iter_mut().skip(1).step_by(2) {
            if let Some((of, member)) = code.split_once("::") {
                let options = self
                    .client
                    .records
                    .get(of)
                    .is_some_and(|record| record.input.is_some());
                *code = if options {
                    member.to_owned()
                } else {
                    format!("{of}.{member}")
                };
            }
        }
        parts.join("`")
    }

    /// Returns the Python name of a rustdoc link target.
    fn link_name(&self, target: &str) -> Option<String> {
        if let Some(kind) = target.strip_prefix("ErrorKind::") {
            let kind = ErrorKind::ALL
                .iter()
                .find(|known| format!("{known:?}") == kind)?;
            return Some(format!("`{}`", error_class_name(*kind)));
        }
        let (of, member) = match target.split_once("::") {
            Some((of, member)) => (of, Some(member)),
            None => (target, None),
        };
        let class = self.client.classes.get(of);
        let record = self.client.records.get(of);
        let known = match member {
            None => class.is_some() || record.is_some() || self.client.choices.contains_key(of),
            Some(member) => {
                class.is_some_and(|class| class.calls.iter().any(|call| call.function == member))
                    || record.is_some_and(|record| {
                        record.fields.iter().any(|field| field.name == member)
                    })
                    || EXTENDED_MODELS.contains(&(self.client.module, of))
                    || target == "List::unreadable"
            }
        };
        known.then(|| match member {
            Some(member) => format!("`{of}.{member}`"),
            None => format!("`{of}`"),
        })
    }
}

/// `FailedTesting` becomes `FAILED_TESTING`.
fn to_screaming_snake_case(name: &str) -> String {
    let mut constant = String::new();
    for letter in name.chars() {
        if letter.is_uppercase() && !constant.is_empty() {
            constant.push('_');
        }
        constant.extend(letter.to_uppercase());
    }
    constant
}

fn class_name(name: &str, is_async: bool) -> String {
    let before = if is_async { "Async" } else { "" };
    format!("{before}{name}")
}

/// Returns the module that defines the class.
fn defining_module(class: &Class) -> &'static str {
    match class.accessor {
        Some(_) => class.file,
        None => "client",
    }
}

fn is_required(kind: &Type) -> bool {
    !matches!(
        kind,
        Type::Optional(_) | Type::Patch(_) | Type::List(_) | Type::Map(_) | Type::Boolean
    )
}

/// Fails if the name is reserved in the generated Python code.
fn reject_reserved_name(of: &str, name: &str) -> Result<(), String> {
    const RESERVED: &[&str] = &[
        "and", "as", "assert", "async", "await", "break", "class", "continue", "def", "del",
        "elif", "else", "except", "finally", "for", "from", "global", "if", "import", "in", "is",
        "lambda", "nonlocal", "not", "or", "pass", "raise", "return", "try", "while", "with",
        "yield", "self",
    ];
    // Annotations are qualified with the package names, so those must not be shadowed.
    if RESERVED.contains(&name) || ["maas", "palette"].contains(&name) {
        return Err(format!("{of}: `{name}` cannot be a name in Python"));
    }
    Ok(())
}

fn render_literal_alias(name: &str, values: &[&str]) -> String {
    let values: Vec<_> = values.iter().map(|value| format!("\"{value}\"")).collect();
    let values: Vec<_> = values.iter().map(String::as_str).collect();
    bracketed_list(&format!("{name} = Literal"), ["[", "]"], &values, "")
}

/// Formats a bracketed list on one line if it fits, or else with one item per line.
fn bracketed_list(before: &str, [open, close]: [&str; 2], parts: &[&str], indent: &str) -> String {
    let line = format!("{before}{open}{}{close}\n", parts.join(", "));
    if line.chars().count() <= MAX_LINE_WIDTH + 1 {
        return line;
    }
    let mut text = format!("{before}{open}\n");
    for part in parts {
        // Omit the trailing comma after `**fields`.
        let comma = if part.starts_with("**") { "" } else { "," };
        text += &format!("{indent}    {part}{comma}\n");
    }
    text + indent + close + "\n"
}

/// Rewraps paragraphs to fit a method's docstring. Lists, tables and headings are unchanged.
fn rewrap(text: &str) -> String {
    let paragraphs: Vec<_> = text
        .split("\n\n")
        .map(|paragraph| {
            if paragraph
                .lines()
                .any(|line| line.trim_start().starts_with(['*', '-', '|', '#']))
            {
                return paragraph.to_owned();
            }
            let mut lines = vec![String::new()];
            for word in paragraph.split_whitespace() {
                let length = |line: &String| line.chars().count();
                let last = lines.len() - 1;
                if length(&lines[last]) + word.chars().count() + 1 > MAX_LINE_WIDTH - 11 {
                    lines.push(word.to_owned());
                } else {
                    let space = if lines[last].is_empty() { "" } else { " " };
                    lines[last] += &format!("{space}{word}");
                }
            }
            lines.join("\n")
        })
        .collect();
    paragraphs.join("\n\n")
}

/// Wraps one entry of a docstring section, with a hanging indent.
fn wrap_docstring_entry(text: &str) -> String {
    let mut out = String::new();
    let mut line = "   ".to_owned();
    for word in text.split_whitespace() {
        if line.chars().count() + word.chars().count() + 1 > MAX_LINE_WIDTH - 8 {
            out += &format!("{line}\n");
            line = "       ".to_owned();
        }
        line += &format!(" {word}");
    }
    out + &line + "\n"
}

/// A docstring whose sections keep their own indentation.
fn indented_docstring(doc: &str, indent: &str) -> String {
    let doc = doc.replace('\\', "\\\\").replace("\"\"\"", "\\\"\\\"\\\"");
    let lines: Vec<_> = doc.trim().lines().collect();
    if let [line] = lines[..] {
        return format!("\"\"\"{line}\"\"\"");
    }
    let lines: Vec<_> = lines
        .iter()
        .enumerate()
        .map(|(at, line)| match (at, line.is_empty()) {
            (0, _) | (_, true) => (*line).to_owned(),
            _ => format!("{indent}{line}"),
        })
        .collect();
    format!("\"\"\"{}\n{indent}\"\"\"", lines.join("\n"))
}
