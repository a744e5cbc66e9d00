//! Generates the TypeScript clients: one file per resource, with its types and classes.

use std::collections::{BTreeMap, BTreeSet};

use sdk_transport::{
    ErrorKind, Settings,
    definition::{Choices, Definition, Field, Record, Recorded, Type},
};

use crate::{
    GeneratedFile,
    clients::{
        self, Class, Client, TranslatedDoc, file_for_module, has_distinct_api_names, translate_doc,
    },
    prose::tsdoc,
};

/// The calls and fields that have the model `Machine` in Rust, but can also hold a device or a controller.
const ANY_NODE_MEMBERS: [&str; 4] = ["DhcpSnippet.node", "Nodes.get", "Nodes.list", "Tags.nodes"];

const ANY_NODE_TYPE: &str = "
/** A machine, a device or a controller. */
export interface AnyNode extends Omit<Machine, 'pool'> {
  /** The resource pool, or `null` for a device or controller that is in none. */
  pool: Machine['pool'] | null;
}
";

/// The types that the package's non-generated code exports. `RUNTIME_VALUES` lists its classes and functions.
const RUNTIME_TYPES: &[&str] = &[
    "AnyCase",
    "CallOptions",
    "Endless",
    "List",
    "Many",
    "Pages",
    "Secret",
    "WaitOptions",
];
const RUNTIME_VALUES: &[&str] = &[
    "AnyClient",
    "BorrowCalls",
    "Calls",
    "definite",
    "definiteWithin",
    "deliberate",
    "key",
    "named",
];

/// Maximum line length of comments and signatures.
const MAX_LINE_WIDTH: usize = 112;

/// Returns the generated TypeScript files for all clients.
pub(crate) fn generate_files() -> Result<Vec<GeneratedFile>, String> {
    let mut all = vec![GeneratedFile::new(
        "bindings-node/ts/settings.ts",
        render_settings()?,
    )];
    for client in clients::all_clients() {
        let conflicts = clients::name_conflicts(&client);
        if !conflicts.is_empty() {
            return Err(conflicts.join("\n"));
        }

        let mut files = ResourceFiles(&client, BTreeMap::new());
        for choices in client.choices.values() {
            files
                .file_for_resource(file_for_module(choices.module))
                .write_enum(choices)?;
        }
        for record in client.records.values() {
            files
                .file_for_resource(file_for_module(record.module))
                .write_interface(record)?;
        }
        for (name, class) in &client.classes {
            match class.accessor {
                Some(_) => files
                    .file_for_resource(class.file)
                    .write_class(name, class)?,
                None => files
                    .file_for_resource("client")
                    .write_client_class(class)?,
            }
        }

        let header = format!(
            "// Made by `make generate` from the definitions in {}-client.\n\n",
            client.module
        );
        let path = |name| format!("bindings-node/ts/{}/{name}.ts", client.module);
        // The index omits the client class, because non-generated code extends it.
        let nouns = files.1.keys().filter(|name| **name != "client");
        let index: String = nouns
            .map(|name| format!("export * from './{name}.js';\n"))
            .collect();
        let types = RUNTIME_TYPES.join(", ");
        all.push(GeneratedFile::new(
            path("index"),
            format!("{header}export type {{ {types} }} from '../calls.js';\n{index}"),
        ));

        for (name, file) in &files.1 {
            let text = format!("{header}{}{}", file.render_imports(name), file.text);
            all.push(GeneratedFile::new(path(name), text));
        }
    }

    Ok(all)
}

/// Generates the `Settings` interface that all clients share. Durations are in milliseconds, as usual in JavaScript.
fn render_settings() -> Result<String, String> {
    let record = Settings::record();
    let mut text =
        "// Made by `make generate` from the settings that all clients share.\n\n".to_owned();
    text.push_str(&tsdoc(record.doc, ""));
    text.push_str("export interface Settings {\n");
    for field in record.fields {
        let (kind, unit, remark) = match field.kind.required().0 {
            Type::Duration => ("number", "Ms", " In milliseconds."),
            Type::Boolean => ("boolean", "", ""),
            Type::Count => ("number", "", ""),
            Type::Map(_) => ("Record<string, string>", "", ""),
            _ => ("string", "", ""),
        };
        let doc = translate_doc(field.doc, &|_| None)?.text;
        text.push_str(&tsdoc(&rewrap(&format!("{doc}{remark}")), "  "));
        text.push_str(&format!(
            "  {}{unit}?: {kind} | undefined;\n",
            to_camel_case(field.name)
        ));
    }
    Ok(text + "}\n")
}

/// A client's files, by resource name.
struct ResourceFiles<'a>(&'a Client, BTreeMap<&'static str, File<'a>>);

impl<'a> ResourceFiles<'a> {
    fn file_for_resource(&mut self, noun: &'static str) -> &mut File<'a> {
        let new = || File::new(self.0);
        self.1.entry(noun).or_insert_with(new)
    }
}

/// Whether a value comes from a server or from the caller.
#[derive(Clone, Copy, PartialEq)]
enum Direction {
    Response,
    Argument,
}

/// A file that is being generated, with its text and the names that it may need to import.
struct File<'a> {
    client: &'a Client,
    text: String,
    used: BTreeSet<String>,
}

impl<'a> File<'a> {
    fn new(client: &'a Client) -> Self {
        Self {
            client,
            text: String::new(),
            used: BTreeSet::new(),
        }
    }

    fn import_name(&mut self, name: &str) -> String {
        self.used.insert(name.to_owned());
        name.to_owned()
    }

    fn render_imports(&self, this: &str) -> String {
        let mut from: BTreeMap<String, Vec<&str>> = BTreeMap::new();
        for name in &self.used {
            let path = match defining_file(self.client, name) {
                Some(file) if file == this => continue,
                Some(file) => format!("./{file}.js"),
                None if name == "BorrowCalls" => "../borrow.js".to_owned(),
                None if name == "AnyClient" => "../client.js".to_owned(),
                None => "../calls.js".to_owned(),
            };
            from.entry(path).or_default().push(name);
        }

        let is_type =
            |name: &&str| !RUNTIME_VALUES.contains(name) && !self.client.classes.contains_key(name);
        let mut text = String::new();
        for (path, names) in from {
            // `import type` avoids loading the module at run time.
            let (all, each) = if names.iter().all(is_type) {
                ("type ", "")
            } else {
                ("", "type ")
            };
            let names: Vec<_> = names
                .iter()
                .map(|name| format!("{}{name}", if is_type(name) { each } else { "" }))
                .collect();
            let names = names.join(", ");
            text.push_str(&format!("import {all}{{ {names} }} from '{path}';\n"));
        }
        if !text.is_empty() {
            text.push('\n');
        }
        text
    }

    fn append_text(&mut self, text: impl AsRef<str>) {
        self.text.push_str(text.as_ref());
    }

    /// Converts rustdoc to a TSDoc comment and appends it.
    fn write_doc(&mut self, doc: &str, indent: &str) -> Result<(), String> {
        let TranslatedDoc { text, errors } =
            translate_doc(doc, &|target| link_name(self.client, target))?;
        let words = |text: &str| rewrap(&text.replace("`None`", "`null`").replace("::", "."));
        let errors = errors.map(|errors| format!("\n\n{}", words(&format!("@throws {errors}"))));
        self.append_text(tsdoc(&(words(&text) + &errors.unwrap_or_default()), indent));
        Ok(())
    }

    fn write_blank_line(&mut self) {
        if !self.text.is_empty() && !self.text.ends_with("{\n") {
            self.append_text("\n");
        }
    }

    fn write_enum(&mut self, choices: &Choices) -> Result<(), String> {
        self.write_blank_line();
        self.write_doc(
            &format!("{}\n\nA newer server may return other values.", choices.doc),
            "",
        )?;

        let name = choices.name;
        self.append_text(format!("export const {name} = {{\n"));
        for value in choices.values {
            self.write_doc(value.doc, "  ")?;
            self.append_text(format!(
                "  {}: {},\n",
                value.constant,
                string_literal(value.label)
            ));
        }
        self.append_text("} as const;\n");
        self.append_text(format!(
            "export type {name} = (typeof {name})[keyof typeof {name}];\n"
        ));

        if has_distinct_api_names(choices) {
            self.write_blank_line();
            let doc = format!(
                "A `{name}` as an argument: either its display name or its name in the API."
            );
            self.append_text(tsdoc(&doc, ""));
            self.append_text(format!("export type {name}Name =\n  | {name}"));
            for value in choices.values {
                self.append_text(format!(
                    "\n  | {}",
                    string_literal(clients::argument_name(choices, value))
                ));
            }
            self.append_text(";\n");
        }

        Ok(())
    }

    fn write_interface(&mut self, record: &Record) -> Result<(), String> {
        self.write_blank_line();
        self.write_doc(record.doc, "")?;
        self.append_text(format!("export interface {} {{\n", record.name));

        let is_input = record.input.is_some();
        // An undefined filter is rejected, because it would match everything.
        let unset = match &record.input {
            Some(input) if !input.filter => " | undefined",
            _ => "",
        };
        for field in record.fields {
            if is_input && matches!(field.kind.required().0, Type::Duration) {
                self.write_duration_field(field, unset)?;
                continue;
            }
            self.write_doc(field.doc, "  ")?;
            let kind = match (is_input, field.kind) {
                (false, _) => {
                    let kind =
                        self.type_expression(&model_field_type(record, field), Direction::Response);
                    self.widen_to_any_node(&format!("{}.{}", record.name, field.name), kind)
                }
                (true, Type::Patch(_)) => format!("{} | null", self.argument_type(field)),
                (true, _) => self.argument_type(field),
            };
            let (mark, unset) = if is_input && is_optional(field) {
                ("?", unset)
            } else {
                ("", "")
            };
            self.append_text(format!("  {}{mark}: {kind}{unset};\n", field.name));
        }

        for property in clients::properties(record) {
            let kind = self.type_expression(&property.kind, Direction::Response);
            self.write_doc(
                &format!("{} This property is not enumerable.", property.doc),
                "  ",
            )?;
            // Calls accept any object with `metadata`, which a program may have written without these properties.
            let mark = if record.name == "Metadata" { "?" } else { "" };
            self.append_text(format!("  readonly {}{mark}: {kind};\n", property.name));
        }

        for (name, place, field) in clients::field_aliases(record) {
            let kind = self.type_expression(&field.kind, Direction::Response);
            let doc = format!("Alias of `{place}`. This property is not enumerable.");
            self.append_text(tsdoc(&doc, "  "));
            self.append_text(format!("  readonly {name}: {kind};\n"));
        }

        if is_input {
            self.write_doc(
                "Additional request values that this version has no field for, keyed by their path in the request.",
                "  ",
            )?;
            self.append_text("  extra?: Record<string, unknown>;\n");
        }

        self.append_text("}\n");
        if (self.client.module, record.name) == ("maas", "Machine") {
            self.append_text(ANY_NODE_TYPE);
        }
        Ok(())
    }

    /// Writes a duration field as `<name>_ms`, because JavaScript uses milliseconds.
    fn write_duration_field(&mut self, field: &Field, unset: &str) -> Result<(), String> {
        let doc = field.doc.replace("in seconds", "in milliseconds");
        self.write_doc(&doc.replace("`timeout`", "`timeoutMs`"), "  ")?;
        let name = field.name;
        self.append_text(format!("  {name}_ms?: number{unset};\n"));
        Ok(())
    }

    /// Returns the TypeScript type of an argument. A key argument also accepts the object that has the key.
    fn argument_type(&mut self, field: &Field) -> String {
        let (kind, _) = field.kind.required();
        // The first model is enough, because all accepted models have the key at the same path.
        let Some(record) = field.of.first() else {
            return self.type_expression(kind, Direction::Argument);
        };
        let place = record().key_for(kind);
        let part = place.split('/').next().unwrap_or(place);
        let mut object = format!("Pick<{}, '{part}'>", self.import_name(record().name));
        // Palette's summaries within other objects have no `metadata`.
        let models = clients::accepted_models(self.client, field).into_iter();
        for model in models.filter(|model| part == "metadata" && model.field_at(part).is_none()) {
            object += &format!(" | {}", self.import_name(model.name));
        }
        match kind {
            Type::List(element) => {
                let element = self.type_expression(element, Direction::Argument);
                format!("{}<{element} | {object}>", self.import_name("Many"))
            }
            one => format!(
                "{} | {object}",
                self.type_expression(one, Direction::Argument)
            ),
        }
    }

    fn type_expression(&mut self, kind: &Type, direction: Direction) -> String {
        let is_input = direction == Direction::Argument;
        match kind {
            Type::Nothing => "void".to_owned(),
            Type::Boolean => "boolean".to_owned(),
            Type::Integer | Type::Count | Type::Number | Type::Duration => "number".to_owned(),
            Type::Key if is_input => "number | string".to_owned(),
            Type::Time if is_input => "string | Date".to_owned(),
            Type::Secret if is_input => format!("string | {}", self.import_name("Secret")),
            Type::Bytes if is_input => "string | Uint8Array".to_owned(),
            Type::CommaList if is_input => format!("{}<string>", self.import_name("Many")),
            Type::Text | Type::Key | Type::Time | Type::Secret | Type::Bytes | Type::CommaList => {
                "string".to_owned()
            }
            Type::Secrets => "Record<string, unknown>".to_owned(),
            Type::Wait => self.import_name("WaitOptions"),
            Type::Optional(inner) | Type::Patch(inner) if is_input => {
                self.type_expression(inner, direction)
            }
            Type::Optional(inner) | Type::Patch(inner) => {
                format!("{} | null", self.type_expression(inner, direction))
            }
            Type::List(inner) if is_input => {
                let inner = self.type_expression(inner, direction);
                format!("{}<{inner}>", self.import_name("Many"))
            }
            Type::List(inner) => match self.type_expression(inner, direction) {
                inner if inner.contains(" | ") => format!("({inner})[]"),
                inner => format!("{inner}[]"),
            },
            Type::Elements(inner) => {
                let inner = self.type_expression(inner, direction);
                format!("{}<{inner}>", self.import_name("List"))
            }
            Type::Pages(inner) => {
                let inner = self.type_expression(inner, direction);
                format!("{}<{inner}>", self.import_name("Pages"))
            }
            Type::Map(inner) => {
                format!("Record<string, {}>", self.type_expression(inner, direction))
            }
            Type::Record(record) => match clients::shorthand_of(kind) {
                Some(reference) => format!(
                    "{} | {}",
                    self.import_name(record().name),
                    self.argument_type(reference)
                ),
                None => self.import_name(record().name),
            },
            Type::OneOf(records) => {
                let names: BTreeSet<_> = records.iter().map(|(_, record)| record().name).collect();
                let names: Vec<_> = names
                    .into_iter()
                    .map(|name| self.import_name(name))
                    .collect();
                names.join(" | ")
            }
            Type::Choice(choices) if is_input && has_distinct_api_names(choices()) => {
                self.import_name(&format!("{}Name", choices().name))
            }
            Type::Choice(choices) => self.import_name(choices().name),
            _ => "unknown".to_owned(),
        }
    }

    fn widen_to_any_node(&mut self, member: &str, kind: String) -> String {
        if self.client.module == "maas" && ANY_NODE_MEMBERS.contains(&member) {
            kind.replace("Machine", &self.import_name("AnyNode"))
        } else {
            kind
        }
    }

    fn write_class(&mut self, name: &str, class: &Class) -> Result<(), String> {
        self.write_blank_line();
        self.write_doc(class.doc, "")?;
        let base = self.import_name(match (self.client.module, name) {
            ("maas", "Machines") => "BorrowCalls",
            _ => "Calls",
        });
        self.append_text(format!("export class {name} extends {base} {{\n"));

        for key in class.keys {
            let kind = self.type_expression(&key.kind, Direction::Response);
            self.write_doc(&format!("The {}.", key.name.replace('_', " ")), "  ")?;
            self.append_text(format!("  declare readonly {}: {kind};\n", key.name));
        }
        for key in class.keys {
            let name = to_camel_case(key.name);
            if name != key.name {
                let kind = self.type_expression(&key.kind, Direction::Response);
                self.write_blank_line();
                self.append_text(tsdoc(&format!("Alias of `{}`.", key.name), "  "));
                self.append_text(format!(
                    "  get {name}(): {kind} {{\n    return this.{};\n  }}\n",
                    key.name
                ));
            }
        }

        for call in &class.calls {
            self.write_method(name, call)?;
        }
        self.append_text("}\n");
        Ok(())
    }

    /// Writes the client's base class, with the resource accessors and the top-level calls.
    fn write_client_class(&mut self, calls: &Class) -> Result<(), String> {
        let base = self.import_name("AnyClient");
        self.append_text(format!(
            "/** The client's API calls. */\nexport abstract class ClientCalls extends {base} {{\n"
        ));

        for (name, class) in &self.client.classes {
            let Some(accessor) = class.accessor else {
                continue;
            };
            self.write_blank_line();
            self.write_doc(class.doc, "  ")?;
            let name = self.import_name(name);

            let mut parameters = Vec::new();
            let mut keys = Vec::new();
            for field in class.keys {
                parameters.push(format!("{}: {}", field.name, self.argument_type(field)));
                let key = self.import_name("key");
                keys.push(format!(
                    "{0}: {key}(this, '{name}', '{0}', {0})",
                    field.name
                ));
            }

            let head = format_signature(&to_camel_case(accessor), &parameters);
            let (head, calls) = match keys.as_slice() {
                [] => (format!("get {head}"), format!("this._group({name})")),
                keys => (
                    head,
                    format!("new {name}(this._connection, {{ {} }})", keys.join(", ")),
                ),
            };
            self.append_text(format!("  {head}: {name} {{\n    return {calls};\n  }}\n"));
        }

        for call in &calls.calls {
            self.write_method("Client", call)?;
        }
        self.append_text("}\n");
        Ok(())
    }

    /// Writes a method. Its parameters are the required arguments, an options object, and the common call options.
    fn write_method(&mut self, class: &str, call: &Definition) -> Result<(), String> {
        let mut parameters = Vec::new();
        let mut arguments = Vec::new();
        let mut kinds = Vec::new();
        let mut fields = Vec::new();
        let mut options = ("options", String::new(), "?");
        let mut last = ("call", "CallOptions");
        for argument in call.arguments {
            let name = argument.name;
            match argument.kind {
                Type::Wait => last = ("wait", "WaitOptions"),
                Type::Record(record) if let Some(input) = &record().input => {
                    kinds.push(self.import_name(record().name));

                    let mark = if record().fields.iter().all(is_optional) {
                        "?"
                    } else {
                        ""
                    };
                    let fields = record().fields.iter();
                    let filters: String = fields
                        .filter(|field| is_filter(&field.kind))
                        .map(|field| format!(", '{}'", field.name))
                        .collect();
                    let given = match (input.filter, filters.as_str()) {
                        (true, _) if call.function == "apply_each" => {
                            format!("{}({name})", self.import_name("deliberate"))
                        }
                        (true, _) => format!("{}({name})", self.import_name("definite")),
                        (false, "") => name.to_owned(),
                        _ => format!("{}({name}{filters})", self.import_name("definiteWithin")),
                    };
                    options = (name, given, mark);
                }
                Type::Optional(_) if call.is_leading_optional(name) => {
                    parameters.push(format!(
                        "{name}: {} | undefined",
                        self.argument_type(argument)
                    ));
                    arguments.push(name.to_owned());
                }
                Type::Optional(_) => {
                    // Disallow `undefined` for an object reference: without the reference, some calls apply to all
                    // objects.
                    let unset = if argument.of.is_empty() {
                        " | undefined"
                    } else {
                        ""
                    };
                    fields.push(format!("{name}?: {}{unset}", self.argument_type(argument)));
                }
                // Default to `{}`, so that callers can omit the argument if there are no fields.
                Type::Map(Type::Json) => {
                    let kind = match name {
                        // The description is a separate parameter, because its field names overlap with the call's
                        // options.
                        "description" => self.import_name("MachineDescription"),
                        _ => self.argument_type(argument),
                    };
                    parameters.push(format!("{name}: {kind} = {{}}"));
                    arguments.push(name.to_owned());
                }
                Type::List(Type::Record(record))
                    if record().fields.iter().any(has_snake_case_name) =>
                {
                    let kind = self.argument_type(argument);
                    let any_case = self.import_name("AnyCase");
                    parameters.push(format!(
                        "{name}: {kind} | Many<{any_case}<{}>>",
                        record().name
                    ));
                    arguments.push(name.to_owned());
                }
                _ if RESERVED_WORDS.contains(&name) => {
                    parameters.push(format!("{name}_: {}", self.argument_type(argument)));
                    arguments.push(format!("{name}: {name}_"));
                }
                _ => {
                    parameters.push(format!("{name}: {}", self.argument_type(argument)));
                    arguments.push(name.to_owned());
                }
            }
        }

        if !fields.is_empty() {
            kinds.push(format!("{{ {} }}", fields.join("; ")));
        }
        if !kinds.is_empty() && call.fields().any(has_snake_case_name) {
            kinds = vec![format!(
                "{}<{}>",
                self.import_name("AnyCase"),
                kinds.join(" & ")
            )];
        }

        let (name, mut given, mark) = options;
        let whole = single_object_type(&parameters, &kinds, call);
        let required = parameters.len();
        if !kinds.is_empty() {
            if last.0 == "call" {
                kinds.push(self.import_name(last.1));
            }
            parameters.push(format!("{name}{mark}: {}", kinds.join(" & ")));
        }

        if given.is_empty() {
            given = if kinds.is_empty() { "{}" } else { name }.to_owned();
        }
        // A paginated call returns no promise to reject, so its options are validated lazily, on iteration.
        if matches!(call.answer, Type::Pages(_)) {
            given = match given.as_str() {
                "{}" => "() => ({})".to_owned(),
                given => format!("() => {given}"),
            };
        }
        parameters.push(format!("{}?: {}", last.0, self.import_name(last.1)));

        let (kind, method) = match call.answer {
            _ if last.0 == "wait" => (
                self.type_expression(&call.answer, Direction::Response),
                "_wait",
            ),
            Type::Elements(_) => (
                self.type_expression(&call.answer, Direction::Response),
                "_list",
            ),
            Type::Pages(inner) if call.is_endless() => {
                let inner = self.type_expression(inner, Direction::Response);
                let (kind, method) = match call.function {
                    // This stream was released with the type `Pages`.
                    "follow_events" => ("Pages", "_events"),
                    _ => ("Endless", "_endless"),
                };
                (format!("{}<{inner}>", self.import_name(kind)), method)
            }
            Type::Pages(_) => (
                self.type_expression(&call.answer, Direction::Response),
                "_pages",
            ),
            Type::Bytes => ("Uint8Array".to_owned(), "_bytes"),
            Type::Secret => (self.import_name("Secret"), "_secret"),
            Type::Secrets => {
                let secret = self.import_name("Secret");
                (format!("{secret}<Record<string, unknown>>"), "_secret")
            }
            _ => (
                self.type_expression(&call.answer, Direction::Response),
                "_value",
            ),
        };
        let kind = self.widen_to_any_node(&format!("{class}.{}", call.function), kind);
        let (before, kind) = match call.answer {
            Type::Pages(_) => ("", kind),
            _ => ("async ", format!("Promise<{kind}>")),
        };

        let arguments = match arguments.as_slice() {
            [] => "{}".to_owned(),
            names => format!("{{ {} }}", names.join(", ")),
        };
        let arguments = match &whole {
            Some(_) if call.is_leading_optional(call.arguments[0].name) => {
                format!("{}({arguments}, 1)", self.import_name("named"))
            }
            Some(_) => format!("{}({arguments})", self.import_name("named")),
            None => arguments,
        };
        let keyword = match call.answer {
            Type::Nothing => "await",
            _ => "return",
        };

        self.write_blank_line();
        self.write_doc(call.doc, "  ")?;
        if let Some(whole) = whole {
            // The positional overload comes last, because mocking libraries use the last overload.
            let first = parameters[0].clone();
            self.import_name("CallOptions");
            let mut either = parameters.clone();
            either[0] = format!("{first} | {whole}");
            for later in either
                .iter_mut()
                .skip(1)
                .filter(|parameter| is_required(parameter))
            {
                *later = later.replacen(':', "?:", 1);
            }

            let in_one = match required {
                1 => either.clone(),
                _ => vec![format!("given: {whole}")],
            };
            for parameters in [&in_one, &parameters] {
                let head = format_signature(&to_camel_case(call.function), parameters);
                self.append_text(format!("  {head}: {kind};\n"));
            }
            parameters = either;
        }

        self.append_text(format!(
            "  {before}{}: {kind} {{\n    {keyword} this.{method}('{class}.{}', {arguments}, {given}, {});\n  }}\n",
            format_signature(&to_camel_case(call.function), &parameters),
            call.function,
            last.0,
        ));
        Ok(())
    }
}

/// Returns the type for passing required arguments and options in one object, such as `create({ cidr, vlan })`. Returns
/// `None` if the call does not support that form.
fn single_object_type(
    parameters: &[String],
    kinds: &[String],
    call: &Definition,
) -> Option<String> {
    let is_plain = |field: &&Field| {
        let is_word = matches!(field.kind, Type::Text | Type::Choice(_))
            || call.is_leading_optional(field.name);
        field.of.is_empty() && (is_word || matches!(field.kind, Type::Integer | Type::Count))
    };
    call.arguments.first().filter(is_plain)?;
    let is_named = parameters
        .iter()
        .all(|parameter| !parameter.contains(" = "));
    let parameters = parameters.join("; ");
    let parameters = match call.arguments.first() {
        Some(first) if call.is_leading_optional(first.name) => parameters.replacen(':', "?:", 1),
        _ => parameters,
    };
    let options = kinds.join(" & ");
    let required = if call.fields().any(has_snake_case_name) {
        format!("AnyCase<{{ {parameters} }}>")
    } else {
        format!("{{ {parameters} }}")
    };
    (is_named && !kinds.is_empty()).then(|| format!("({required} & {options} & CallOptions)"))
}

/// Returns whether an option, or an option within it, has another spelling in camel case.
fn has_snake_case_name(field: &Field) -> bool {
    let kind = match field.kind.required().0 {
        Type::List(element) => element,
        kind => kind,
    };
    field.name.contains('_')
        || match kind {
            Type::Record(record) => record().fields.iter().any(has_snake_case_name),
            Type::Duration => true,
            _ => false,
        }
}

/// Returns whether a parameter declaration lacks the `?` marker.
fn is_required(parameter: &str) -> bool {
    let name = parameter.split(':').next();
    !name.is_some_and(|name| name.ends_with('?'))
}

/// The JavaScript reserved words that could occur as resource or option names.
const RESERVED_WORDS: &[&str] = &[
    "case",
    "class",
    "default",
    "delete",
    "enum",
    "export",
    "function",
    "import",
    "interface",
    "new",
    "package",
    "private",
    "protected",
    "public",
    "static",
    "switch",
    "with",
];

/// Formats a method's name and parameters, with one parameter per line if they are too long.
fn format_signature(name: &str, parameters: &[String]) -> String {
    let line = parameters.join(", ");
    if line.len() < MAX_LINE_WIDTH {
        return format!("{name}({line})");
    }
    format!("{name}(\n    {},\n  )", parameters.join(",\n    "))
}

/// Returns whether the type is a filter struct.
fn is_filter(kind: &Type) -> bool {
    match kind.required().0 {
        Type::Record(record) => record().input.as_ref().is_some_and(|input| input.filter),
        _ => false,
    }
}

/// Returns the type of a model field. Every machine has a zone, pool and domain, although they are optional in Rust.
fn model_field_type(record: &Record, field: &Field) -> Type {
    let is_always_there =
        record.name == "Machine" && ["zone", "pool", "domain"].contains(&field.name);
    match field.kind {
        Type::Optional(inner) if is_always_there => *inner,
        kind => kind,
    }
}

/// Returns whether callers can omit the option.
fn is_optional(field: &Field) -> bool {
    matches!(
        field.kind,
        Type::Optional(_) | Type::Patch(_) | Type::List(_) | Type::Map(_) | Type::Boolean
    )
}

/// The file that defines a name.
fn defining_file(client: &Client, name: &str) -> Option<&'static str> {
    let name = if name == "AnyNode" { "Machine" } else { name };
    let class = client.classes.get(name).map(|class| class.file);
    let record = client
        .records
        .get(name)
        .map(|record| file_for_module(record.module));
    let choices = client
        .choices
        .get(name.strip_suffix("Name").unwrap_or(name));
    let choices = choices.map(|choices| file_for_module(choices.module));
    class.or(record).or(choices)
}

fn string_literal(text: &str) -> String {
    format!("'{}'", text.replace('\\', "\\\\").replace('\'', "\\'"))
}

fn to_camel_case(name: &str) -> String {
    let mut camel = String::new();
    for (index, part) in name.split('_').enumerate() {
        let (first, rest) = part.split_at(usize::from(index > 0).min(part.len()));
        camel.push_str(&first.to_uppercase());
        camel.push_str(rest);
    }
    camel
}

/// Rewraps paragraphs, because translating names changes the line lengths.
fn rewrap(text: &str) -> String {
    let paragraphs = text.split("\n\n").map(|paragraph| {
        if paragraph
            .lines()
            .any(|line| line.starts_with(['*', '-', '|', ' ']))
        {
            return paragraph.to_owned();
        }
        let mut filled = String::new();
        let mut length = 0;
        for word in paragraph.split_whitespace() {
            if length > 0 {
                let fits = length + word.len() < MAX_LINE_WIDTH;
                filled.push(if fits { ' ' } else { '\n' });
                length = if fits { length + 1 } else { 0 };
            }
            filled.push_str(word);
            length += word.len();
        }
        filled
    });
    paragraphs.collect::<Vec<_>>().join("\n\n")
}

/// Returns the JavaScript name of a rustdoc link target.
fn link_name(client: &Client, target: &str) -> Option<String> {
    let is_runtime_type = |name| RUNTIME_TYPES.contains(&name) || name == "Client";
    let Some((owner, member)) = target.rsplit_once("::") else {
        let known = is_runtime_type(target) || defining_file(client, target).is_some();
        return known.then(|| format!("`{target}`"));
    };

    let owner = owner.rsplit("::").next().unwrap_or(owner);
    if owner == "ErrorKind" {
        let mut kinds = ErrorKind::ALL.iter();
        let kind = kinds.find(|kind| format!("{kind:?}") == member)?;
        return Some(format!("`{}`", kind.code()));
    }

    let is_call = |class: &Class| class.calls.iter().any(|call| call.function == member);
    if is_runtime_type(owner) || client.classes.get(owner).is_some_and(is_call) {
        return Some(format!("`{owner}.{}`", to_camel_case(member)));
    }

    if let Some(record) = client.records.get(owner) {
        let mut fields = record.fields.iter();
        return fields
            .any(|field| field.name == member)
            .then(|| format!("`{owner}.{member}`"));
    }

    let letters = |text: &str| text.replace(['_', ' ', '-'], "").to_lowercase();
    let mut values = client.choices.get(owner)?.values.iter();
    let value = values.find(|value| {
        [value.name, value.label]
            .map(letters)
            .contains(&letters(member))
    })?;
    Some(format!("`{}`", string_literal(value.label)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn generated_file_text(path: &str) -> String {
        let mut files = generate_files().unwrap().into_iter();
        files.find(|file| file.path.ends_with(path)).unwrap().text
    }

    #[test]
    fn methods_take_required_arguments_then_options_then_call_options() {
        let machine = generated_file_text("maas/machine.ts");
        for line in [
            "async find(hostname: string, call?: CallOptions): Promise<Machine> {",
            "async lock(options?: { comment?: string | undefined } & CallOptions, call?: CallOptions): Promise<Machine> {",
            "async waitStatus(status: NodeStatusName, wait?: WaitOptions): Promise<Machine> {",
            "return this._list('Machines.list', {}, definite(filter), call);",
        ] {
            assert!(machine.contains(line), "{line}");
        }
        let clusters = generated_file_text("palette/cluster.ts");
        let create = "async create(options: AnyCase<ClusterOptions> & CallOptions, call?: CallOptions): Promise<string> {";
        assert!(clusters.contains(create), "a cluster needs a name");
    }

    #[test]
    fn generated_typescript_contains_no_rust_syntax() {
        for GeneratedFile { path, text } in generate_files().unwrap() {
            for rust in ["::", "`None`", "`Some", "[`", "Option<", "`Option`", "Vec<"] {
                assert!(!text.contains(rust), "{path}: {rust}");
            }
        }
    }

    #[test]
    fn every_error_kind_has_a_class() {
        let classes = include_str!("../../../bindings-node/ts/error.ts");
        for kind in ErrorKind::ALL {
            assert!(
                classes.contains(&format!("  {}: ", kind.code())),
                "{kind:?}"
            );
        }
    }

    #[test]
    fn rewrap_joins_paragraph_lines_and_preserves_lists() {
        assert_eq!(rewrap("a\nb\n\n* c\n* d"), "a b\n\n* c\n* d");
    }
}
