//! The model of a Python method: its parameters, its documentation and the arguments that it sends.

use sdk_transport::definition::{Definition, Field, Record, Type};

use super::package::{Package, Parameter};
use super::special_cases::NEED_A_FILTER;
use crate::python_text::{rewrap, wrap_docstring_entry};

#[derive(Default)]
pub(super) struct Method {
    pub(super) positional: Vec<Parameter>,
    /// The keyword-only parameters, the required ones first.
    pub(super) named: Vec<Parameter>,
    /// The names of the parameters that are sent as the call's arguments.
    pub(super) sent: Vec<&'static str>,
    /// Whether it polls until something has happened.
    pub(super) waits: bool,
    /// Whether it takes free-form `**fields`.
    pub(super) takes_fields: bool,
    pub(super) doc: String,
}

impl Method {
    pub(super) fn new(
        package: &Package<'_>,
        call: &Definition,
        is_async: bool,
    ) -> Result<Self, String> {
        let mut method = Self::default();
        for argument in call.arguments {
            match argument.kind {
                Type::Record(record) if record().input.is_some() => {
                    method.add_options(package, call, record())?;
                }
                Type::Wait => method.waits = true,
                Type::Json | Type::Map(_) if argument.name == "fields" => {
                    method.takes_fields = true;
                }
                _ => method.add_positional(package, argument)?,
            }
        }
        method.add_time_limits(is_async);

        let names = method
            .positional
            .iter()
            .chain(&method.named)
            .map(|it| it.name);
        let is_sent = |name: &&str| *name != "on_progress" && (*name != "timeout" || method.waits);
        let fields = method.takes_fields.then_some("fields");
        method.sent = names.filter(is_sent).chain(fields).collect();

        method
            .named
            .sort_by_key(|parameter| parameter.default.is_some());
        method.doc = method.to_doc(package, call)?;
        Ok(method)
    }

    fn add_options(
        &mut self,
        package: &Package<'_>,
        call: &Definition,
        record: &'static Record,
    ) -> Result<(), String> {
        let is_filter = record.input.as_ref().is_some_and(|input| input.filter);
        let is_update = call.function.starts_with("update") || call.function.starts_with("set_");
        let keeps_omitted = is_update && package.client.module == "palette";
        for field in record.fields {
            let mut parameter = package.option_to_parameter(field, is_filter, keeps_omitted)?;
            if is_filter && NEED_A_FILTER.contains(&call.function) {
                parameter.default = parameter.default.map(|_| "UNSET");
            }
            self.named.push(parameter);
        }
        let doc = "Additional request parameters that this version has no argument for.";
        self.add_optional("extra", "Mapping[str, Any] | None", doc);
        Ok(())
    }

    fn add_positional(&mut self, package: &Package<'_>, argument: &Field) -> Result<(), String> {
        let is_optional = argument.kind.required().1;
        // Python allows no required parameter after an optional one, so the call reports its absence.
        let follows_optional = self
            .positional
            .last()
            .is_some_and(|last| last.default.is_some());
        self.positional.push(Parameter {
            name: argument.name,
            kind: package.argument_type(argument) + if is_optional { " | None" } else { "" },
            default: is_optional
                .then_some("None")
                .or(follows_optional.then_some("UNSET")),
            doc: package.translate_doc(argument.doc)?.text,
        });
        Ok(())
    }

    fn add_time_limits(&mut self, is_async: bool) {
        const SECONDS: &str = "float | timedelta | None";
        if !self.waits {
            let doc = "Maximum time for each attempt, in seconds. Overrides the client's timeout.";
            return self.add_optional("timeout", SECONDS, doc);
        }

        let doc = "Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated above.";
        self.add_optional("timeout", SECONDS, doc);
        let doc = "Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default: 5.";
        self.add_optional("min_delay", SECONDS, doc);
        let doc = "Maximum delay between polls, in seconds. Default: 30.";
        self.add_optional("max_delay", SECONDS, doc);

        let callable = if is_async {
            "Function or coroutine function"
        } else {
            "Function"
        };
        let doc = format!(
            "{callable} to call after each poll. If it raises an exception, the wait ends."
        );
        self.add_optional(
            "on_progress",
            "Callable[[WaitProgress], object] | None",
            &doc,
        );
    }

    fn add_optional(&mut self, name: &'static str, kind: &str, doc: &str) {
        self.named.push(Parameter {
            name,
            kind: kind.to_owned(),
            default: Some("None"),
            doc: doc.to_owned(),
        });
    }

    fn to_doc(&self, package: &Package<'_>, call: &Definition) -> Result<String, String> {
        let translated = package.translate_doc(call.doc)?;
        let mut doc = rewrap(&translated.text);

        let documented = self
            .positional
            .iter()
            .chain(&self.named)
            .filter(|it| !it.doc.is_empty());
        let fields = "fields: The operation's parameters, as keyword arguments.";
        let entries = documented.map(|it| format!("{}: {}", it.name, it.doc));
        let entries = entries.chain(self.takes_fields.then(|| fields.to_owned()));
        let arguments: String = entries.map(|entry| wrap_docstring_entry(&entry)).collect();
        if !arguments.is_empty() {
            doc += &format!("\n\nArgs:\n{}", arguments.trim_end());
        }

        let any = "The errors that any API call can return.";
        if let Some(errors) = translated.errors.filter(|errors| errors != any) {
            doc += &format!("\n\nRaises:\n{}", wrap_docstring_entry(&errors).trim_end());
        }
        Ok(doc)
    }
}
