//! Generates a doc example for each `#[calls]` struct that has none.

use quote::ToTokens;
use syn::{FnArg, Ident, Signature, Type};

use crate::fields;

/// A call that is suitable for an example because all its arguments have defaults.
pub(crate) struct Example {
    name: String,
    /// The argument expressions. `options` lists the types that they need imported.
    arguments: Vec<String>,
    options: Vec<String>,
    output: Type,
}

impl Example {
    /// Returns `None` if the call is generic or has a required argument.
    pub(crate) fn from_signature(signature: &Signature, output: &Type) -> Option<Self> {
        let mut example = Self {
            name: signature.ident.to_string(),
            arguments: Vec::new(),
            options: Vec::new(),
            output: output.clone(),
        };
        if !signature.generics.params.is_empty() {
            return None;
        }

        for argument in &signature.inputs {
            let FnArg::Typed(argument) = argument else {
                continue;
            };
            match &*argument.ty {
                Type::Reference(reference) => {
                    let Type::Path(options) = &*reference.elem else {
                        return None;
                    };
                    let options = options.path.segments.last()?.ident.to_string();
                    if options == "str" {
                        return None;
                    }
                    example.arguments.push(format!("&{options}::new()"));
                    example.options.push(options);
                }
                kind => {
                    fields::type_argument_of(kind, "Option")?;
                    example.arguments.push("None".to_owned());
                }
            }
        }
        Some(example)
    }

    /// Ranks the call as an example. The lowest rank is preferred: `list`, then `get`, then any other call.
    pub(crate) fn preference_rank(&self) -> usize {
        let best = ["list", "get"];
        let rank = best.iter().position(|name| *name == self.name);
        rank.unwrap_or(best.len())
    }

    /// Renders the example as a doctest, with one variable for each key of the struct.
    pub(crate) fn render_doctest(
        &self,
        accessor: &Ident,
        keys: &[(&Ident, &Type)],
        noun: &str,
    ) -> String {
        let library = std::env::var("CARGO_CRATE_NAME").unwrap_or_default();
        let client = library.trim_end_matches("_client");
        let given: String = keys
            .iter()
            .map(
                |(name, kind)| match kind.to_token_stream().to_string().as_str() {
                    "String" | "Key" => format!(", {name}: &str"),
                    kind => format!(", {name}: {kind}"),
                },
            )
            .collect();

        let names: Vec<_> = keys.iter().map(|(name, _)| name.to_string()).collect();
        let call = format!(
            "{client}.{accessor}({}).{}({})",
            names.join(", "),
            self.name,
            self.arguments.join(", ")
        );

        let each = |list: &str| {
            format!("for {noun} in {list}.await? {{\n    println!(\"{{{noun}:?}}\");\n}}")
        };
        let is_list = ["List", "Vec"]
            .iter()
            .any(|kind| fields::type_argument_of(&self.output, kind).is_some());
        let shown = if is_list {
            each(&call)
        } else if fields::type_argument_of(&self.output, "Pager").is_some() {
            each(&format!("{call}.collect_all()"))
        } else {
            format!("println!(\"{{:?}}\", {call}.await?);")
        };

        let imports: String = self
            .options
            .iter()
            .map(|options| format!("# mod palette_maas {{ pub use {library} as {client}; }}\nuse palette_maas::{client}::{options};\n\n"))
            .collect();
        format!(
            "\n```no_run\n# async fn example({client}: {library}::Client{given}) -> Result<(), {library}::Error> {{\n\
             {imports}{shown}\n# Ok(())\n# }}\n```"
        )
    }
}
