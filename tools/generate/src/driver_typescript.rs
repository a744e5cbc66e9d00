//! Generates the methods and the option types of the TypeScript drivers from their declaration.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_driver::ffi::methods::{
    CLUSTER_METHODS, Form, Input, Kind, Method, Output, POOL_METHODS, Parameter, Place, Signature,
};

use crate::GeneratedFile;
use crate::prose::{spell_names, tsdoc};

/// The module and the names of everything that a method can use, apart from the types of results.
const IMPORTS: [(&str, &str); 8] = [
    ("document-set", "DocumentSet,type SetPlan,setArgument"),
    (
        "documents",
        "ClusterDocument,type ClusterInput,GatewayDocument,type GatewayDocumentInput,PoolsDocument,ProfileDocument,\
         type ProfileDocumentInput,kindOf,targetOf,written",
    ),
    ("driver-base", "DriverBase,type Signature"),
    ("operation", "type Operation"),
    (
        "operation-options",
        "type ApprovedPlan,type OperationOptions",
    ),
    ("palette", "type Cluster,type ClusterSummary,type Gateway"),
    ("secret", "Secret"),
    ("words", "inWordsToo"),
];

pub(crate) fn generate_files() -> Vec<GeneratedFile> {
    let drivers = [
        ("driver", "Driver", CLUSTER_METHODS),
        ("pool", "PoolDriver", POOL_METHODS),
    ];
    let files = drivers.map(|(file, class, methods)| {
        GeneratedFile::new(
            format!("bindings-node/ts/{file}-methods.ts"),
            render_module(class, methods),
        )
    });
    files.into()
}

fn render_module(class: &str, methods: &[Method]) -> String {
    let methods = Vec::from_iter(methods.iter().filter(|it| it.kind != Kind::Internal));
    let mut body = String::new();
    for method in &methods {
        body.extend(
            method
                .signatures
                .iter()
                .filter_map(|it| render_options(method, it)),
        );
    }
    body += &format!(
        "\n/** The generated methods of `{class}`. */\nexport abstract class {class}Methods extends DriverBase {{"
    );
    body.extend(methods.iter().map(|method| render_method(method)));
    body += "}\n";

    let code = body
        .lines()
        .filter(|line| !line.trim_start().starts_with(['/', '*']));
    let code = code.flat_map(|line| line.split('\'').step_by(2));
    let words = code.flat_map(|code| code.split(|it: char| !it.is_alphanumeric()));
    let words: BTreeSet<&str> = words.collect();
    let outputs = methods.iter().flat_map(|method| method.signatures);
    let mut types = BTreeSet::from_iter(outputs.filter_map(|it| match it.output {
        Output::Data("Status") | Output::Map("Status") => Some("DriverStatus as Status"),
        Output::Data(name) | Output::List(name) | Output::Map(name) => Some(name),
        _ => None,
    }));
    types.extend([
        "ObservedNode",
        "PoolsDocument as PoolsFields",
        "Repair",
        "Resource",
        "Risk",
        "World",
    ]);
    let types = Vec::from_iter(types.iter().map(|name| format!("type {name}"))).join(",");

    let mut text =
        "// Made by `make generate` from the declaration of the driver's methods.\n\n".to_owned();
    for (module, names) in IMPORTS.into_iter().chain([("lifecycle-types", &*types)]) {
        let is_used = |name: &&str| words.contains(name.rsplit(' ').next().unwrap_or(name));
        let used = Vec::from_iter(names.split(',').filter(is_used));
        if !used.is_empty() {
            text += &format!("import {{ {} }} from './{module}.js';\n", used.join(", "));
        }
    }
    text + &body
}

fn to_camel_case(name: &str) -> String {
    let mut words = name.split('_');
    let first = words.next().unwrap_or_default().to_owned();
    words.fold(first, |name, word| name + &capitalize(word))
}

fn capitalize(word: &str) -> String {
    word[..1].to_uppercase() + &word[1..]
}

const fn is_duration(parameter: &Parameter) -> bool {
    matches!(parameter.form, Form::Delay | Form::Age | Form::Timeout)
}

fn name_of(parameter: &Parameter) -> String {
    to_camel_case(parameter.name) + if is_duration(parameter) { "Ms" } else { "" }
}

fn is_last(method: &Method, signature: &Signature) -> bool {
    method
        .signatures
        .last()
        .is_some_and(|last| std::ptr::eq(last, signature))
}

/// Returns the parameters that are properties of the options, without the timeout, which every call has.
fn list_options(method: &Method, signature: &Signature) -> Vec<&'static Parameter> {
    let parameters = method.parameters(signature).into_iter();
    parameters
        .filter(|it| it.place != Place::Positional && it.form != Form::Timeout)
        .collect()
}

/// Returns a name such as `ApplyOptions` or `SetApplyOptions`.
fn options_type(method: &Method, signature: &Signature) -> String {
    let name = capitalize(&to_camel_case(method.name));
    if list_options(method, signature).is_empty() {
        "OperationOptions".to_owned()
    } else if is_last(method, signature) {
        format!("{name}Options")
    } else {
        format!("{:?}{name}Options", signature.inputs[0])
    }
}

fn render_options(method: &Method, signature: &Signature) -> Option<String> {
    let options = list_options(method, signature);
    let properties = options.iter().map(|parameter| {
        let unit = if is_duration(parameter) {
            " In milliseconds."
        } else {
            ""
        };
        let doc = tsdoc(&(spell_names(parameter.doc, to_camel_case) + unit), "  ");
        let (name, kind) = (
            name_of(parameter),
            parameter_type(parameter.form, signature),
        );
        match (parameter.place, parameter.form) {
            (Place::Required, _) => format!("{doc}  {name}: {kind};\n"),
            (_, Form::Limit | Form::Plan | Form::Decision) => format!("{doc}  {name}?: {kind};\n"),
            _ => format!("{doc}  {name}?: {kind} | undefined;\n"),
        }
    });

    let subject = match signature.inputs.first() {
        Some(Input::Set) => " for a set of documents".to_owned(),
        Some(input) if !is_last(method, signature) => format!(" for a {input:?}").to_lowercase(),
        _ => String::new(),
    };
    let (function, name) = (to_camel_case(method.name), options_type(method, signature));
    let head = format!(
        "/** The options of `{function}()`{subject}. */\nexport interface {name} extends OperationOptions"
    );
    (!options.is_empty()).then(|| format!("\n{head} {{\n{}}}\n", String::from_iter(properties)))
}

fn parameter_type(form: Form, signature: &Signature) -> &'static str {
    match form {
        Form::Flag => "boolean",
        Form::Count | Form::Delay | Form::Age | Form::Timeout => "number",
        Form::Text | Form::Decision | Form::Path => "string",
        Form::Names | Form::Selection => "readonly string[]",
        Form::NameOrNames | Form::NameOrSelection => "string | readonly string[]",
        Form::Risks => "readonly Risk[]",
        Form::Limit => "number | string",
        Form::Plan if signature.inputs == [Input::Set] => "SetPlan",
        Form::Plan => "ApprovedPlan",
        Form::ScriptParameters => "Record<string, Record<string, string>>",
        Form::Mapping => "Record<string, unknown>",
        Form::RepairPolicy => "Partial<Repair>",
        Form::Resources => "readonly Resource[]",
        Form::Hook => "((machine: ObservedNode) => unknown)",
    }
}

const fn input_type(input: Input) -> &'static str {
    match input {
        Input::Name | Input::Path => "string",
        Input::Set => "DocumentSet",
        Input::Cluster => "ClusterInput",
        Input::ListedCluster => "Cluster | ClusterSummary",
        Input::Gateway => "GatewayDocumentInput",
        Input::ListedGateway => "Gateway",
        Input::Profile => "ProfileDocumentInput",
        Input::Pools => "PoolsFields",
    }
}

fn result_type(method: &Method, output: Output) -> String {
    let kind = match output {
        Output::Data(name) | Output::Document(name) => name.to_owned(),
        Output::List(name) => format!("{name}[]"),
        Output::Map(name) => format!("Record<string, {name}>"),
        Output::World => "World".to_owned(),
        Output::Text => "string".to_owned(),
        Output::Texts => "string[]".to_owned(),
        Output::Secret => "Secret".to_owned(),
        Output::Nothing if method.kind == Kind::Operation => "null".to_owned(),
        Output::Nothing => "void".to_owned(),
    };
    let wrapper = if method.kind == Kind::Operation {
        "Operation"
    } else {
        "Promise"
    };
    format!("{wrapper}<{kind}>")
}

/// Returns the target and the positional parameters, with their types.
fn list_positional(method: &Method, signatures: &[&Signature]) -> Vec<String> {
    let inputs = signatures.iter().flat_map(|it| it.inputs);
    let mut seen = BTreeSet::new();
    let kinds = Vec::from_iter(
        inputs
            .map(|it| input_type(*it))
            .filter(|it| seen.insert(*it)),
    );
    let target = method
        .target
        .map(|name| format!("{name}: {}", kinds.join(" | ")));

    let positional = signatures.iter().take(1).flat_map(|signature| {
        let parameters = method.parameters(signature).into_iter();
        let parameters = parameters.filter(|it| it.place == Place::Positional);
        parameters.map(|it| format!("{}: {}", name_of(it), parameter_type(it.form, signature)))
    });
    target.into_iter().chain(positional).collect()
}

/// Returns the option that may also be passed as a string before the other options.
fn leading_option(method: &Method, signature: &Signature) -> Option<String> {
    let options = list_options(method, signature);
    options
        .into_iter()
        .find(|it| it.place == Place::Optional)
        .map(name_of)
}

/// Returns each signature, and then those with the same result together, because no single overload accepts a union.
fn list_overloads(method: &Method) -> Vec<Vec<&Signature>> {
    let mut by_result: BTreeMap<String, Vec<&Signature>> = BTreeMap::new();
    for signature in method.signatures {
        let result = result_type(method, signature.output);
        by_result.entry(result).or_default().push(signature);
    }
    let unions = by_result.into_values().filter(|same| same.len() > 1);
    let singles = method.signatures.iter().map(|signature| vec![signature]);
    singles.chain(unions).collect()
}

fn render_method(method: &Method) -> String {
    let name = to_camel_case(method.name);
    let doc = tsdoc(&spell_names(method.doc, to_camel_case), "  ");
    let mut text = "\n".to_owned();
    for signatures in list_overloads(method) {
        let positional = list_positional(method, &signatures);
        let signature = signatures[signatures.len() - 1];
        let (options, result) = (
            options_type(method, signature),
            result_type(method, signature.output),
        );
        let overload = |rest: &str| {
            let parameters = Vec::from_iter(positional.iter().map(String::as_str).chain([rest]));
            format!("{doc}  {name}({}): {result};\n", parameters.join(", "))
        };

        if let Some(leading) = leading_option(method, signature) {
            text += &overload(&format!(
                "{leading}: string | null | undefined, options?: {options}"
            ));
        }
        let is_required = list_options(method, signature)
            .iter()
            .any(|it| it.place == Place::Required);
        let mut rest = format!("options{}: {options}", if is_required { "" } else { "?" });
        if options != "OperationOptions" {
            rest += &format!(", overrides?: Partial<{options}>");
        }
        text += &overload(&rest);
    }

    let mut parameters = list_positional(method, &Vec::from_iter(method.signatures));
    parameters.push("...options: unknown[]".to_owned());
    let results = Vec::from_iter(
        method
            .signatures
            .iter()
            .map(|it| result_type(method, it.output)),
    );
    let (keyword, result) = match method.kind {
        Kind::Operation => ("", results.join(" | ")),
        _ => ("async ", "Promise<unknown>".to_owned()),
    };
    text + &format!(
        "  {keyword}{name}({}): {result} {{\n{}  }}\n",
        parameters.join(", "),
        render_body(method)
    )
}

/// Returns what the hand-written code needs to know of a signature.
fn describe_signature(method: &Method, signature: &Signature) -> String {
    let options = list_options(method, signature)
        .into_iter()
        .map(|parameter| {
            let form = match parameter.form {
                Form::Hook => "hook",
                Form::Limit | Form::Plan => "limit",
                Form::Decision => "decision",
                _ => "value",
            };
            format!("{}: '{form}'", name_of(parameter))
        });
    let result = match signature.output {
        Output::Data(name) | Output::List(name) | Output::Document(name) => name,
        Output::World => "World",
        _ => "null",
    };
    let mut fields = format!(
        "result: '{result}', options: {{ {} }}",
        Vec::from_iter(options).join(", ")
    );
    fields.extend(leading_option(method, signature).map(|name| format!(", leading: '{name}'")));
    fields.extend(
        (!is_last(method, signature))
            .then(|| format!(", kind: '{:?}'", signature.inputs[0]).to_lowercase()),
    );
    format!("      {{ {fields} }},\n")
}

fn render_body(method: &Method) -> String {
    let takes = |input| {
        method
            .signatures
            .iter()
            .any(|it| it.inputs.contains(&input))
    };
    let single = if takes(Input::Name) {
        "targetOf"
    } else {
        "written"
    };
    let (target, kind) = match method.target {
        None => ("null".to_owned(), "undefined".to_owned()),
        Some(name) => {
            let target = if takes(Input::Set) {
                format!("{name} instanceof DocumentSet ? setArgument({name}) : {single}({name})")
            } else if takes(Input::Path) {
                format!("typeof {name} === 'string' ? {name} : written({name})")
            } else {
                format!("{single}({name})")
            };
            let kind = match (takes(Input::Set), method.signatures.len()) {
                (_, 1) => "undefined".to_owned(),
                (true, 2) => format!("{name} instanceof DocumentSet ? 'set' : undefined"),
                (true, _) => format!("{name} instanceof DocumentSet ? 'set' : kindOf({name})"),
                (false, _) => format!("kindOf({name})"),
            };
            (target, kind)
        }
    };

    let signatures = String::from_iter(
        method
            .signatures
            .iter()
            .map(|it| describe_signature(method, it)),
    );
    let positional = method
        .signatures
        .iter()
        .take(1)
        .flat_map(|it| method.parameters(it));
    let positional = positional
        .filter(|it| it.place == Place::Positional)
        .map(name_of);
    let name = method.name;
    let mut text = format!(
        "    const signatures: Signature[] = [\n{signatures}    ];\n    const kind = {kind};\n    \
         const call = {{ name: '{name}', signatures, kind, target: () => ({target}), positional: {{ {} }}, options }};\n",
        Vec::from_iter(positional).join(", ")
    );

    let wrap = |signature: &Signature| match signature.output {
        Output::Document(class @ ("ClusterDocument" | "GatewayDocument")) => {
            format!("{class}._of(await this._ask(call))")
        }
        Output::Document(class) => format!("new {class}(await this._ask(call))"),
        Output::Secret => "new Secret(await this._ask<string>(call))".to_owned(),
        Output::Map(name) => format!(
            "Object.fromEntries(Object.entries(await this._ask<object>(call)).map(([key, it]) => [key, inWordsToo('{name}', it)]))"
        ),
        Output::Nothing => "void (await this._ask(call))".to_owned(),
        _ => "this._ask(call)".to_owned(),
    };
    if matches!(method.kind, Kind::Operation | Kind::HookedPreview) {
        return text + "    return this._begin<never>(call);\n";
    }
    let Some((last, others)) = method.signatures.split_last() else {
        return text;
    };
    for signature in others.iter().filter(|it| wrap(it) != wrap(last)) {
        let kind = format!("{:?}", signature.inputs[0]).to_lowercase();
        text += &format!("    if (kind === '{kind}') return {};\n", wrap(signature));
    }
    text + &format!("    return {};\n", wrap(last))
}
