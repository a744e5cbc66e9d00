//! Writes the clients, the collections and the handles, with their methods.

use std::collections::BTreeSet;

use sdk_transport::Settings;
use sdk_transport::definition::{Definition, Recorded, Type};

use super::module::{Module, qualify_annotation};
use crate::client_python::method::Method;
use crate::client_python::package::{Package, Parameter, class_name, reject_reserved_name};
use crate::clients::Class;
use crate::prose::docstring;
use crate::python_text::{bracketed_list, indented_docstring, wrap_docstring_entry};

pub(super) fn write_class(
    package: &Package<'_>,
    name: &str,
    class: &Class,
    is_async: bool,
    module: &mut Module,
) -> Result<(), String> {
    let base = match (package.client.module, name) {
        ("maas", "Machines") => "_borrow.Machines",
        ("maas", "AsyncMachines") => "_borrow.AsyncMachines",
        _ if class.keys.is_empty() => "Calls",
        _ => "Handle",
    };
    module.body += &format!(
        "\n\nclass {name}({base}):\n    {}\n\n    __slots__ = ()\n",
        docstring(&package.translate_doc(class.doc)?.text, "    ")
    );

    if !class.keys.is_empty() {
        let definition = name.trim_start_matches("Async");
        module.body += &format!("\n    _definition = \"{definition}\"\n");
    }
    for key in class.keys {
        module.body += &format!(
            "\n    @property\n    def {0}(self) -> str:\n        {1}\n        return self._keys[\"{0}\"]\n",
            key.name,
            docstring(&package.key_doc(key)?, "        ")
        );
    }

    write_methods(package, name, class, is_async, module)
}

fn write_methods(
    package: &Package<'_>,
    name: &str,
    class: &Class,
    is_async: bool,
    module: &mut Module,
) -> Result<(), String> {
    let members = class.calls.iter().map(|call| call.function).collect();
    for call in &class.calls {
        reject_reserved_name(name, call.function)?;
        write_method(package, name, class, call, is_async, &members, module)?;
    }
    Ok(())
}

fn write_method(
    package: &Package<'_>,
    class_name: &str,
    class: &Class,
    call: &'static Definition,
    is_async: bool,
    members: &BTreeSet<&str>,
    module: &mut Module,
) -> Result<(), String> {
    let method = Method::new(package, call, is_async)?;
    let (positional, fields) = (&method.positional, method.takes_fields);
    let keys = class
        .keys
        .iter()
        .map(|key| format!("\"{0}\": self.{0}", key.name));
    let sent = method.sent.iter().map(|name| format!("\"{name}\": {name}"));
    let arguments: Vec<String> = keys.chain(sent).collect();
    let end = if method.waits {
        ", on_progress=on_progress"
    } else {
        ", timeout"
    };

    let pages = matches!(call.answer, Type::Pages(_));
    let coroutine = is_async && !pages;
    let return_type = package.result_type(&call.answer, is_async, false);

    let mut parameters = vec!["self".to_owned()];
    for (group, separator) in [(positional, None), (&method.named, Some("*"))] {
        parameters.extend(separator.map(str::to_owned));
        for parameter in group {
            let Parameter {
                name,
                kind,
                default,
                ..
            } = parameter;
            reject_reserved_name(class_name, name)?;
            let kind = qualify_annotation(package, kind, members, module);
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

    let return_type = qualify_annotation(package, &return_type, members, module);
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

    let doc = indented_docstring(&method.doc, "        ");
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

/// Writes the `Client` or `AsyncClient` class.
pub(super) fn write_client_class(
    package: &Package<'_>,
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
    let summary = format!("A client for {}. {ways}", package.info.client);
    let doc = if is_async {
        docstring(&summary, "    ")
    } else {
        indented_docstring(&format!("{summary}\n\n{}", package.info.overview), "    ")
    };
    module.body += &format!("\n\nclass {name}(_by_hand.{base}):\n    {doc}\n");

    let mut settings = Vec::new();
    for field in Settings::record().fields {
        let mut setting = package.option_to_parameter(field, false, false)?;
        if field.name.ends_with("_file") {
            setting.kind = setting.kind.replacen("str", "str | PathLike[str]", 1);
        }
        settings.push(setting);
    }
    let shared: Vec<_> = settings
        .iter()
        .map(|setting| format!("\"{0}\": {0}", setting.name))
        .collect();

    for &[name, kind, default, doc] in package.info.settings {
        settings.push(Parameter {
            name,
            kind: kind.to_owned(),
            default: Some(default),
            doc: doc.to_owned(),
        });
    }
    let own: Vec<_> = package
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
        let kind = qualify_annotation(package, kind, &BTreeSet::new(), module);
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
                package.client.module
            ),
            ["{", &format!("}}, clock, {flag}{own}){end}")],
            &shared,
            "        ",
        )
    };
    let with = |first: &[&'static str]| [first, &parameters].concat();

    // The API key is optional because a user can log in with a password.
    let key = "api_key: str | Secret[str] | None = None";
    let project = if package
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
                package.info.from_env
            ),
            "        "
        ),
        native("None", "return cls._of(", ")"),
    );
    module.types += "Self ";

    write_methods(package, name, class, is_async, module)?;
    for (noun, class) in &package.client.classes {
        let Some(accessor) = class.accessor else {
            continue;
        };
        let noun = qualify_annotation(
            package,
            &class_name(noun, is_async),
            &BTreeSet::new(),
            module,
        );
        let doc = docstring(&package.translate_doc(class.doc)?.text, "        ");
        if class.keys.is_empty() {
            module.body += &format!(
                "\n    @property\n    def {accessor}(self) -> {noun}:\n        {doc}\n        return {noun}(self._client)\n"
            );
            continue;
        }

        let mut parameters = vec!["self".to_owned()];
        for key in class.keys {
            let kind = qualify_annotation(
                package,
                &package.argument_type(key),
                &BTreeSet::new(),
                module,
            );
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
