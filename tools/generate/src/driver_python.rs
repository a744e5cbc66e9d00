//! Generates the methods of the Python drivers from their declaration.

use std::collections::BTreeSet;

use lifecycle_driver::ffi::methods::{
    CLUSTER_METHODS, Form, Input, Kind, Method, Output, POOL_METHODS, Parameter, Place, Signature,
};

use crate::GeneratedFile;
use crate::prose::spell_names;
use crate::python_text::{bracketed_list, indented_docstring, rewrap, wrap_docstring_entry};

const PACKAGE_DIR: &str = "bindings-python/python/palette_maas";
const BODY: &str = "        ";

/// The module and the names of everything that a method can use, apart from the types of results.
const IMPORTS: [(&str, &str); 16] = [
    ("collections.abc", "Mapping Sequence"),
    ("datetime", "timedelta"),
    ("os", "PathLike fspath"),
    ("typing", "Any cast overload"),
    (".", "palette"),
    ("._arguments", "Agreed _milliseconds _name_list"),
    ("._calls", "checked"),
    ("._data", "given"),
    ("._document_set", "DocumentSet SetPlan _set_argument"),
    (
        "._documents",
        "ClusterDocument GatewayDocument PoolsDocument ProfileDocument _kind _target _written",
    ),
    ("._driver_base", "DriverBase"),
    ("._hooks", "Hook"),
    ("._mocking", "awaitable"),
    ("._native", "ANY Secret"),
    ("._operation", "Operation"),
    ("._world", "WorldDict"),
];

pub(crate) fn generate_files() -> Vec<GeneratedFile> {
    let drivers = [
        ("_driver_methods", "Driver", CLUSTER_METHODS),
        ("_pool_methods", "PoolDriver", POOL_METHODS),
    ];
    let files = drivers.map(|(file, class, methods)| {
        GeneratedFile::new(
            format!("{PACKAGE_DIR}/{file}.py"),
            render_module(class, methods),
        )
    });
    files.into()
}

fn render_module(class: &str, methods: &[Method]) -> String {
    let methods = Vec::from_iter(methods.iter().filter(|it| it.kind != Kind::Internal));
    let mut body = String::new();
    for (prefix, is_async) in [("", false), ("Async", true)] {
        body += &format!(
            "\n\nclass {prefix}{class}(DriverBase):\n    \"\"\"The generated methods of `{prefix}{class}`.\"\"\"\n\n    __slots__ = ()\n"
        );
        body.extend(methods.iter().map(|method| render_method(method, is_async)));
    }

    let code = body.split("\"\"\"").step_by(2);
    let words = code.flat_map(|code| code.split(|it: char| !it.is_alphanumeric() && it != '_'));
    let words: BTreeSet<&str> = words.collect();
    let outputs = methods.iter().flat_map(|method| method.signatures);
    let mut types = BTreeSet::from_iter(outputs.filter_map(|it| match it.output {
        Output::Data(name) | Output::List(name) | Output::Map(name) => Some(name),
        _ => None,
    }));
    types.extend(["Resource", "Risk", "World"]);
    let types = Vec::from_iter(types).join(" ");

    let mut text = "# Written by `make generate` from the declaration of the driver's methods.\n\
        # A document is a mapping too, so the overloads overlap.\n\
        # mypy: disable-error-code=\"overload-overlap\"\n\n\
        from __future__ import annotations\n\nimport builtins\n"
        .to_owned();
    for (module, names) in IMPORTS.into_iter().chain([(".lifecycle_types", &*types)]) {
        let used = names.split(' ').filter(|name| words.contains(name));
        let used = Vec::from_iter(used.map(|name| {
            if name == "Status" {
                "DriverStatus as Status"
            } else {
                name
            }
        }));
        if !used.is_empty() {
            text += &bracketed_list(&format!("from {module} import "), ["(", ")"], &used, "");
        }
    }
    text + &body
}

fn render_method(method: &Method, is_async: bool) -> String {
    let is_operation = method.kind == Kind::Operation;
    let keyword = if is_async && !is_operation {
        "async def"
    } else {
        "def"
    };
    let head = |inputs: &[&Signature], result: &str| {
        let parameters = list_parameters(method, inputs);
        let parameters = Vec::from_iter(parameters.iter().map(String::as_str));
        let result = if is_operation {
            format!("Operation[{result}]")
        } else {
            result.to_owned()
        };
        let start = format!("    {keyword} {}", method.name);
        bracketed_list(
            &start,
            ["(", &format!(") -> {result}:")],
            &parameters,
            "    ",
        )
    };

    let all = Vec::from_iter(method.signatures);
    let mut text = String::new();
    let mut result = String::new();
    for (at, signature) in all.iter().enumerate() {
        result = result_type(signature.output);
        if all.len() > 1 {
            let head = head(&all[at..=at], &result);
            text += &format!("\n    @overload\n{} ...\n", head.trim_end());
            "Any".clone_into(&mut result);
        }
    }

    let mark = if is_async && is_operation {
        "    @awaitable\n"
    } else {
        ""
    };
    let doc = indented_docstring(&render_doc(method), BODY);
    text + &format!(
        "\n{mark}    @checked\n{}{BODY}{doc}\n{}",
        head(&all, &result),
        render_body(method, is_async)
    )
}

/// Returns each parameter of these signatures once.
fn merge(method: &Method, signatures: &[&Signature]) -> Vec<&'static Parameter> {
    let mut names = BTreeSet::new();
    let parameters = signatures.iter().flat_map(|it| method.parameters(it));
    parameters.filter(|it| names.insert(it.name)).collect()
}

fn list_parameters(method: &Method, signatures: &[&Signature]) -> Vec<String> {
    let is_set = |signature: &&Signature| signature.inputs == [Input::Set];
    let inputs = Vec::from_iter(signatures.iter().flat_map(|it| it.inputs));
    let mut kinds = Vec::new();
    for kind in inputs.iter().map(|input| input_type(**input)) {
        if !kinds.contains(&kind) {
            kinds.push(kind);
        }
    }

    // A dict can be a document of any kind, so the last signature has the options of all of them.
    let mut sources = signatures.to_vec();
    let last = method.signatures.last();
    if signatures
        .iter()
        .any(|it| last.is_some_and(|last| std::ptr::eq(*it, last)))
    {
        kinds.extend(
            kinds
                .iter()
                .any(|it| it.ends_with("Document"))
                .then_some("Mapping[str, Any]"),
        );
        sources.extend(method.signatures.iter().filter(|it| !is_set(it)));
    }
    let plan = match (sources.iter().any(is_set), sources.iter().all(is_set)) {
        (_, true) => "SetPlan",
        (true, _) => "Agreed | SetPlan",
        _ => "Agreed",
    };

    let mut parameters = vec!["self".to_owned()];
    parameters.extend(
        method
            .target
            .map(|name| format!("{name}: {}", kinds.join(" | "))),
    );
    for parameter in merge(method, &sources) {
        let is_keyword = matches!(parameter.place, Place::Required | Place::Named);
        if is_keyword && !parameters.contains(&"*".to_owned()) {
            parameters.push("*".to_owned());
        }
        let (kind, default) = type_and_default(parameter.form, plan);
        let name = parameter.name;
        parameters.push(match (parameter.place, default) {
            (Place::Positional | Place::Required, _) => format!("{name}: {kind}"),
            (_, "None") => format!("{name}: {kind} | None = None"),
            _ => format!("{name}: {kind} = {default}"),
        });
    }
    parameters
}

const fn input_type(input: Input) -> &'static str {
    match input {
        Input::Name => "str",
        Input::Path => "str | PathLike[str]",
        Input::Set => "DocumentSet",
        Input::Cluster => "ClusterDocument",
        Input::ListedCluster => "palette.Cluster | palette.ClusterSummary",
        Input::Gateway => "GatewayDocument",
        Input::ListedGateway => "palette.Gateway",
        Input::Profile => "ProfileDocument",
        Input::Pools => "PoolsDocument",
    }
}

const fn type_and_default(form: Form, plan: &'static str) -> (&'static str, &'static str) {
    match form {
        Form::Flag => ("bool", "False"),
        Form::Count => ("int", "1"),
        Form::Text | Form::Decision => ("str", "None"),
        Form::Path => ("str | PathLike[str]", "None"),
        Form::Names => ("Sequence[str]", "()"),
        Form::Selection => ("Sequence[str]", "ANY"),
        Form::NameOrNames => ("str | Sequence[str]", "()"),
        Form::NameOrSelection => ("str | Sequence[str]", "ANY"),
        Form::Risks => ("Sequence[Risk]", "()"),
        Form::Limit => ("int | str", "ANY"),
        Form::Plan => (plan, "ANY"),
        Form::Delay => ("float | timedelta", "0"),
        Form::Age | Form::Timeout => ("float | timedelta", "None"),
        Form::ScriptParameters => ("Mapping[str, Mapping[str, str]]", "None"),
        Form::Mapping | Form::RepairPolicy => ("Mapping[str, Any]", "None"),
        Form::Resources => ("Sequence[Resource | Mapping[str, Any]]", "()"),
        Form::Hook => ("Hook", "None"),
    }
}

/// A driver has a method `list`, which hides the built-in type from its annotations.
fn result_type(output: Output) -> String {
    match output {
        Output::Data(name) | Output::Document(name) => name.to_owned(),
        Output::List(name) => format!("builtins.list[{name}]"),
        Output::Map(name) => format!("dict[str, {name}]"),
        Output::World => "World".to_owned(),
        Output::Text => "str".to_owned(),
        Output::Texts => "builtins.list[str]".to_owned(),
        Output::Secret => "Secret[str]".to_owned(),
        Output::Nothing => "None".to_owned(),
    }
}

fn render_doc(method: &Method) -> String {
    let plain = |doc| spell_names(doc, str::to_owned);
    let parameters = merge(method, &Vec::from_iter(method.signatures));
    let entries = parameters.iter().map(|parameter| {
        let doc = match parameter.form {
            Form::Timeout if method.kind != Kind::Operation => {
                "Maximum duration of the call.".to_owned()
            }
            _ => plain(parameter.doc),
        };
        let is_duration = matches!(parameter.form, Form::Delay | Form::Age | Form::Timeout);
        let unit = if is_duration {
            " In seconds, or a `timedelta`."
        } else {
            ""
        };
        wrap_docstring_entry(&format!("{}: {doc}{unit}", parameter.name))
    });
    format!(
        "{}\n\nArgs:\n{}",
        rewrap(&plain(method.doc)),
        String::from_iter(entries)
    )
}

/// Returns the expression that converts an argument for the native module.
fn convert(parameter: &Parameter) -> String {
    let name = parameter.name;
    match parameter.form {
        Form::Names | Form::Selection | Form::Risks => format!("_name_list(\"{name}\", {name})"),
        Form::NameOrNames | Form::NameOrSelection => {
            format!("{name} if isinstance({name}, str) else _name_list(\"{name}\", {name})")
        }
        Form::Path => format!("None if {name} is None else fspath({name})"),
        Form::Delay => format!("_milliseconds(\"{name}\", {name}) if {name} else None"),
        Form::Age | Form::Timeout => {
            format!("None if {name} is None else _milliseconds(\"{name}\", {name})")
        }
        _ => name.to_owned(),
    }
}

fn render_target(method: &Method) -> String {
    let Some(name) = method.target else {
        return "None".to_owned();
    };
    let takes = |input| {
        method
            .signatures
            .iter()
            .any(|it| it.inputs.contains(&input))
    };
    let single = if takes(Input::Name) {
        "_target"
    } else {
        "_written"
    };
    if takes(Input::Set) {
        format!("_set_argument({name}) if isinstance({name}, DocumentSet) else {single}({name})")
    } else if takes(Input::Path) {
        format!("_written({name}) if isinstance({name}, Mapping) else fspath({name})")
    } else {
        format!("{single}({name})")
    }
}

/// Returns the expression for the type of the result, which can depend on the kind of the target.
fn render_result_class(method: &Method) -> String {
    let class = |signature: &Signature| match signature.output {
        Output::Nothing => "type(None)".to_owned(),
        output => result_type(output),
    };
    let (Some((last, others)), Some(target)) = (method.signatures.split_last(), method.target)
    else {
        return String::from_iter(method.signatures.iter().map(class));
    };

    let others = others.iter().filter(|it| it.output != last.output);
    let branches = others.map(|it| match it.inputs[0] {
        Input::Set => format!("{} if isinstance({target}, DocumentSet) else ", class(it)),
        kind => format!(
            "{} if _kind({target}) == \"{}\" else ",
            class(it),
            format!("{kind:?}").to_lowercase()
        ),
    });
    String::from_iter(branches) + &class(last)
}

fn render_body(method: &Method, is_async: bool) -> String {
    let runs_as_operation = matches!(method.kind, Kind::Operation | Kind::HookedPreview);
    let (hooks, sent): (Vec<_>, Vec<_>) = merge(method, &Vec::from_iter(method.signatures))
        .into_iter()
        .filter(|it| it.form != Form::Timeout || runs_as_operation)
        .partition(|it| it.form == Form::Hook);
    let dict = |name: &str, parameters: &[&Parameter]| {
        let entries = Vec::from_iter(
            parameters
                .iter()
                .map(|it| format!("\"{}\": {}", it.name, convert(it))),
        );
        let entries = Vec::from_iter(entries.iter().map(String::as_str));
        bracketed_list(
            &format!("{BODY}{name}: dict[str, object] = "),
            ["{", "}"],
            &entries,
            BODY,
        )
    };

    let mut text = format!(
        "{BODY}target = {}\n{}",
        render_target(method),
        dict("arguments", &sent)
    );
    let mut call = format!("\"{}\", target, arguments", method.name);
    let mut class = render_result_class(method);
    if method.signatures.len() > 1 {
        text += &format!("{BODY}kind: type[Any] = {class}\n");
        "kind".clone_into(&mut class);
    }
    call += &format!(", {}", if runs_as_operation { &class } else { "timeout" });
    if !hooks.is_empty() {
        text += &dict("hooks", &hooks);
        call += ", hooks";
    }

    let wait = if is_async { "await " } else { "" };
    let answer = format!("{wait}self._ask({call})");
    let output = method
        .signatures
        .last()
        .map_or(Output::Nothing, |it| it.output);
    let statement = match (method.kind, output) {
        (Kind::Operation, _) => format!("return self._begin({call})"),
        (Kind::HookedPreview, _) if is_async => format!("return await self._begin({call})"),
        (Kind::HookedPreview, _) => format!("return self._begin({call}).result()"),
        (_, Output::Nothing) => answer,
        (_, Output::Document(_)) if method.signatures.len() > 1 => {
            format!("return kind._shaped({answer})")
        }
        (_, Output::Document(_)) => format!("return cast({class}, {class}._shaped({answer}))"),
        (_, Output::World) => format!("return cast(World, WorldDict({answer}))"),
        (_, Output::Text | Output::Texts) => format!("return cast(\"{class}\", {answer})"),
        (_, Output::Secret) => {
            format!(
                "return cast(\"{class}\", {wait}self._native.kubeconfig({{\"target\": target, \"arguments\": arguments}}, timeout))"
            )
        }
        _ => format!("return given({class}, {answer})"),
    };
    format!("{text}{BODY}{statement}\n")
}
