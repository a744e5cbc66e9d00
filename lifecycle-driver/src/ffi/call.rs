//! A call from Python or Node.js as a value: its method, its target, its own arguments and its run options.

use lifecycle_core::MachineSet;
use sdk_transport::input::{self, Quoting};
use sdk_transport::{Error, Suggestion, message};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

use super::documents::{DocumentArg, default_kind};
use super::methods::{CLUSTER_METHODS, Input, Method, POOL_METHODS};
use super::sets::SetArg;
use super::target::{Resolved, Target};
use crate::any::{AnyDocument, AnyDriver, DocumentKind};
use crate::command::{Form, Parameter, Place};
use crate::pools::ServiceOptions;
use crate::{DocumentSet, RunOptions};

/// The JSON of a call.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Request {
    #[serde(default)]
    target: Value,
    /// The keys are spelled as in the caller's language, so that errors can quote them.
    #[serde(default)]
    arguments: Map<String, Value>,
    /// The hooks that the caller provides.
    #[serde(default)]
    hooks: Vec<String>,
}

struct Argument {
    parameter: &'static Parameter,
    spelling: String,
    value: Value,
}

pub(super) struct Call {
    pub(super) method: &'static Method,
    /// For a single target, it has the run options.
    pub(super) driver: AnyDriver,
    pub(super) options: RunOptions,
    pub(super) hooks: Vec<String>,
    /// Present if the target is a set.
    pub(super) set: Option<DocumentSet>,
    target: Value,
    own: Vec<Argument>,
}

impl Call {
    /// Fails for every argument that the method would ignore.
    pub(super) fn parse(driver: &AnyDriver, name: &str, request: &Value) -> Result<Self, Error> {
        let request: Request = input::from_value("", request, Quoting::Plain)?;
        let methods = match default_kind(driver) {
            DocumentKind::Pools => POOL_METHODS,
            _ => CLUSTER_METHODS,
        };
        let method = methods.iter().find(|method| method.name == name);
        let method = method.ok_or_else(|| unknown_method(name))?;

        let is_set = request.target.get("documents").is_some_and(Value::is_array);
        let input = if is_set {
            Input::Set
        } else {
            let kind = Target::deserialize(&request.target).map(|target| target.kind(driver));
            Input::of(
                kind.ok()
                    .and_then(Result::ok)
                    .unwrap_or(default_kind(driver)),
            )
        };
        let mut own = read_arguments(method, input, request.arguments)?;
        let options = RunOptions::read(is_set, |name| {
            let at = own.iter().position(|it| it.parameter.name == name)?;
            let argument = own.remove(at);
            Some((argument.spelling, argument.value))
        })?;

        let set = is_set.then(|| read_target::<SetArg>(method, &request.target)?.to_set());
        Ok(Self {
            method,
            driver: if is_set {
                driver.clone()
            } else {
                driver.with_options(&options)
            },
            options,
            hooks: request.hooks,
            set: set.transpose()?,
            target: request.target,
            own,
        })
    }

    pub(super) fn target_as<T: DeserializeOwned>(&self) -> Result<T, Error> {
        read_target(self.method, &self.target)
    }

    pub(super) fn target(&self) -> Result<Target, Error> {
        self.target_as()
    }

    /// Returns the target as a document that the driver can apply.
    pub(super) fn document(&self) -> Result<AnyDocument, Error> {
        let document: DocumentArg = self.target_as()?;
        document.parse_for_driver(&self.driver)
    }

    /// Resolves the target as a cluster for a cluster driver, and as machine pools for a pool driver.
    pub(super) fn resolve(&self) -> Result<Resolved, Error> {
        self.target()?.resolve(&self.driver)
    }

    /// Like [`Self::resolve`], for a change to nodes. The `max_lost` of a document applies, unless the caller has set one.
    pub(super) fn resolve_with_limit(&self) -> Result<Resolved, Error> {
        let mut resolved = self.resolve()?;
        let target = self.target()?;
        if target.has_field("max_lost")
            && let Some(document) = target.document(DocumentKind::Cluster)?
        {
            let limits = resolved.driver.limits_mut();
            limits.max_lost = limits.max_lost.or(document.cluster()?.max_lost);
        }
        Ok(resolved)
    }

    /// Returns the name of the target, and the Palette driver that finds it.
    pub(super) fn in_palette(&self, kind: DocumentKind) -> Result<(String, crate::Driver), Error> {
        let Resolved { name, driver } = self.target()?.resolve_as(kind, &self.driver)?;
        Ok((name, driver.palette(&self.quoted_name())?.clone()))
    }

    pub(super) fn quoted_name(&self) -> String {
        format!("`{}`", self.method.name)
    }

    /// Returns one argument, or the default of its type.
    pub(super) fn get<T: DeserializeOwned + Default>(&self, name: &str) -> Result<T, Error> {
        let argument = self.own.iter().find(|it| it.parameter.name == name);
        let value = argument.map(|it| input::from_value(&it.spelling, &it.value, Quoting::Plain));
        Ok(value.transpose()?.unwrap_or_default())
    }

    /// Returns all of the method's own arguments as the Rust type that has them as fields.
    pub(super) fn own_options<T: DeserializeOwned>(&self) -> Result<T, Error> {
        let mut fields = Map::new();
        for Argument {
            parameter, value, ..
        } in &self.own
        {
            let name = parameter.name;
            if matches!(parameter.form, Form::Delay | Form::Age) {
                let seconds = self.get::<u64>(name)? / 1000;
                fields.insert(format!("{name}_s"), seconds.into());
            } else {
                fields.insert(name.to_owned(), value.clone());
            }
        }
        input::from_value("", &fields.into(), Quoting::Plain)
    }

    /// The digests in the saved plans of Python and Node.js include the default of `max_parallel`.
    pub(super) fn service_options(&self) -> Result<ServiceOptions, Error> {
        let mut options: ServiceOptions = self.own_options()?;
        options.max_parallel.get_or_insert(1);
        Ok(options)
    }

    pub(super) fn machine_set(&self) -> Result<MachineSet, Error> {
        if self.own.len() == 1 {
            return self.own_options();
        }
        let [zone, tag] = ["zone", "tag"].map(Suggestion::Option);
        let message = message!["pass exactly one of a hostname, ", zone, " and ", tag];
        Err(Error::invalid_input(message))
    }
}

pub(super) fn unknown_method(name: &str) -> Error {
    Error::invalid_input(format!("this driver has no method `{name}`"))
}

fn read_target<T: DeserializeOwned>(method: &Method, target: &Value) -> Result<T, Error> {
    input::from_value(method.target.unwrap_or_default(), target, Quoting::Plain)
}

/// Returns the arguments that differ from their defaults.
fn read_arguments(
    method: &Method,
    input: Input,
    given: Map<String, Value>,
) -> Result<Vec<Argument>, Error> {
    let signature = method.select(input);
    let signature = signature.ok_or_else(|| unknown_method(method.name))?;
    let taken = method.parameters(signature);
    let all = method
        .signatures
        .iter()
        .flat_map(|it| method.parameters(it));
    let all: Vec<&'static Parameter> = all.collect();

    let mut arguments = Vec::new();
    for (spelling, value) in given {
        let Some(&parameter) = all.iter().find(|it| is_spelling_of(&spelling, it)) else {
            let names = Vec::from_iter(taken.iter().map(|it| it.name));
            return Err(input::unknown(&spelling, &names));
        };
        if is_default(parameter, &value) {
            continue;
        }
        if taken.iter().all(|it| it.name != parameter.name) {
            let message = format!("`{spelling}` has no effect on this kind of document");
            let other = || Error::invalid_input(message).with_hint("omit it");
            let command = signature.command;
            return Err(command.map_or_else(other, |it| it.reject(parameter.name)));
        }
        let value = check_form(parameter.form, &spelling, value)?;
        arguments.push(Argument {
            parameter,
            spelling,
            value,
        });
    }

    let mut required = taken.iter().filter(|it| is_required(it));
    match required.find(|it| arguments.iter().all(|own| own.parameter.name != it.name)) {
        Some(missing) => Err(Error::invalid_input(format!(
            "`{}` is missing",
            missing.name
        ))),
        None => Ok(arguments),
    }
}

const fn is_required(parameter: &Parameter) -> bool {
    matches!(parameter.place, Place::Positional | Place::Required)
}

/// JavaScript writes `older_than` as `olderThanMs`.
fn is_spelling_of(spelling: &str, parameter: &Parameter) -> bool {
    let spelling = spelling.strip_suffix("Ms").unwrap_or(spelling);
    let letters = |name: &str| name.replace('_', "").to_lowercase();
    letters(spelling) == letters(parameter.name)
}

fn is_default(parameter: &Parameter, value: &Value) -> bool {
    match parameter.form {
        _ if is_required(parameter) => false,
        Form::Limit | Form::Plan | Form::Selection | Form::NameOrSelection => false,
        _ if value.is_null() => true,
        Form::Flag => *value == false,
        Form::Count => *value == 1,
        Form::Risks => value.as_array().is_some_and(Vec::is_empty),
        _ => false,
    }
}

/// Checks the simple forms here, where the error can quote the caller's name for the argument.
fn check_form(form: Form, name: &str, value: Value) -> Result<Value, Error> {
    let is_name = value.is_string();
    let read_names = || input::from_value::<Vec<String>>(name, &value, Quoting::Plain);
    match form {
        Form::NameOrNames | Form::NameOrSelection if is_name => return Ok(vec![value].into()),
        Form::Names | Form::Selection | Form::NameOrNames | Form::NameOrSelection => {
            read_names()?;
        }
        Form::Flag => {
            input::from_value::<bool>(name, &value, Quoting::Plain)?;
        }
        Form::Text | Form::Decision => {
            input::from_value::<String>(name, &value, Quoting::Plain)?;
        }
        Form::Count if u32::deserialize(&value).is_err() => {
            let message = format!("`{name}` must be a whole number of at least 0");
            return Err(Error::invalid_input(message));
        }
        _ => {}
    }
    Ok(value)
}
