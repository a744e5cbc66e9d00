//! Conversion of profile variables between documents and Palette.

use lifecycle_core::spec::VariableDefinition;
use palette_client::{
    ProfileVariable, VariableChoice, VariableChoiceOptions, VariableInput, VariableOptions,
};
use serde_json::{Value, json};

const DEFAULT_FORMAT: &str = "string";
/// The position of a variable in the console. Palette returns this field, although its specification lacks it.
const ORDER: &str = "order";

/// Removes the fields that have their default values, so that equivalent variables are equal.
fn normalize(mut variable: VariableDefinition) -> VariableDefinition {
    for text in [
        &mut variable.display_name,
        &mut variable.description,
        &mut variable.format,
        &mut variable.default_value,
        &mut variable.regex,
    ] {
        text.take_if(|text| text.is_empty());
    }
    variable.display_name.take_if(|name| *name == variable.name);
    variable.format.take_if(|format| format == DEFAULT_FORMAT);
    variable
        .option_labels
        .retain(|value, label| !label.is_empty() && label != value);
    variable
        .option_descriptions
        .retain(|_, description| !description.is_empty());
    variable.multiline &= variable.options.is_empty();
    variable
}

pub(super) fn sort_as_in_console(variables: &mut [ProfileVariable]) {
    variables.sort_by_key(|variable| variable.extra.get(ORDER).and_then(Value::as_i64));
}

/// Returns the part of a variable that a document can express.
pub(super) fn to_definition(stored: &ProfileVariable) -> VariableDefinition {
    let options = stored.options.iter();
    let variable = VariableDefinition::new(&stored.name)
        .display_name(&stored.display_name)
        .description(&stored.description)
        .format(
            stored
                .format
                .as_ref()
                .map(ToString::to_string)
                .unwrap_or_default(),
        )
        .default_value(&stored.default_value)
        .regex(&stored.regex)
        .options(options.clone().map(|option| &option.value))
        .option_labels(options.clone().map(|option| (&option.value, &option.label)))
        .option_descriptions(options.map(|option| (&option.value, &option.description)))
        .required(stored.required)
        .sensitive(stored.is_sensitive)
        .immutable(stored.immutable)
        .hidden(stored.hidden)
        .multiline(stored.input_type == Some(VariableInput::Multiline));
    normalize(variable)
}

/// Builds a document's variables. Every field that the document does not name keeps its value in `current`.
pub(super) fn build_variables(
    definitions: &[VariableDefinition],
    current: &[ProfileVariable],
) -> Vec<ProfileVariable> {
    let mut variables: Vec<_> = definitions
        .iter()
        .map(|definition| {
            build_variable(
                definition,
                current.iter().find(|stored| stored.name == definition.name),
            )
        })
        .collect();

    let is_rearranged = variables
        .iter()
        .map(|variable| &variable.name)
        .ne(current.iter().map(|variable| &variable.name));
    if is_rearranged
        && current
            .iter()
            .any(|variable| variable.extra.contains_key(ORDER))
    {
        for (index, variable) in variables.iter_mut().enumerate() {
            variable.extra.insert(ORDER.to_owned(), json!(index + 1));
        }
    }
    variables
}

fn build_variable(
    definition: &VariableDefinition,
    current: Option<&ProfileVariable>,
) -> ProfileVariable {
    let named = normalize(definition.clone());
    if let Some(current) = current.filter(|current| to_definition(current) == named) {
        return current.clone();
    }

    let mut variable = current.cloned().unwrap_or_default();
    variable.options = build_options(definition, &variable.options);
    set_default(&mut variable, named.default_value.unwrap_or_default());
    variable.input_type = Some(match (&*named.options, named.multiline) {
        ([], false) => VariableInput::Text,
        ([], true) => VariableInput::Multiline,
        _ => VariableInput::Dropdown,
    });

    variable.display_name = named.display_name.unwrap_or_else(|| named.name.clone());
    variable.name = named.name;
    variable.description = named.description.unwrap_or_default();
    variable.format = Some(named.format.as_deref().unwrap_or(DEFAULT_FORMAT).into());
    variable.regex = named.regex.unwrap_or_default();
    variable.required = named.required;
    variable.is_sensitive = named.sensitive;
    variable.immutable = named.immutable;
    variable.hidden = named.hidden;
    variable
}

fn build_options(
    definition: &VariableDefinition,
    current: &[VariableChoice],
) -> Vec<VariableChoice> {
    let options = definition.options.iter().map(|value| {
        let known = current.iter().find(|option| option.value == *value);
        let mut option = known.cloned().unwrap_or_default();
        option.value.clone_from(value);
        option.label.clone_from(
            definition
                .option_labels
                .get(value)
                .or(known.map(|option| &option.label))
                .unwrap_or(value),
        );
        if let Some(description) = definition.option_descriptions.get(value) {
            option.description.clone_from(description);
        }
        option
    });
    options.collect()
}

/// Palette names the default of a dropdown by its label, and also marks that option.
fn set_default(variable: &mut ProfileVariable, default: String) {
    // Without a default value, the mark alone selects the default.
    if variable.default_value.is_empty() && default.is_empty() {
        return;
    }

    let options = &mut variable.options;
    let by_label = options.iter().position(|option| option.label == default);
    let selected = by_label.or_else(|| options.iter().position(|option| option.value == default));
    variable.default_value = default;
    for (index, option) in options.iter_mut().enumerate() {
        option.is_default = Some(index) == selected && !variable.default_value.is_empty();
        if option.is_default && !option.label.is_empty() {
            variable.default_value.clone_from(&option.label);
        }
    }
}

pub(super) fn to_request(variable: &ProfileVariable) -> VariableOptions {
    let non_empty = |text: &String| Some(text.clone()).filter(|text| !text.is_empty());
    let options = variable.options.iter().map(|option| {
        let mut request = VariableChoiceOptions::new()
            .value(&option.value)
            .is_default(option.is_default);
        request.label = non_empty(&option.label);
        request.description = non_empty(&option.description);
        request.extra.extend(option.extra.clone());
        request
    });

    let mut request = VariableOptions::new()
        .name(&variable.name)
        .options(options)
        .required(variable.required)
        .is_sensitive(variable.is_sensitive)
        .immutable(variable.immutable)
        .hidden(variable.hidden);
    request.format = variable.format.clone();
    request.input_type = variable.input_type.clone();
    request.display_name = non_empty(&variable.display_name);
    request.description = non_empty(&variable.description);
    request.default_value = non_empty(&variable.default_value);
    request.regex = non_empty(&variable.regex);
    request.extra.extend(variable.extra.clone());
    request
}

/// Returns the fields of a variable that its definition alone does not reproduce.
pub(super) fn inexpressible_fields(stored: &ProfileVariable) -> Vec<String> {
    let rebuilt = build_variable(&to_definition(stored), None);
    let differences = crate::plan::diff::diff_fields(&json!(stored), &json!(rebuilt));
    let lost = differences
        .iter()
        .filter(|difference| ![json!(null), json!(""), json!(false)].contains(&difference.current));
    // The document has the order as that of its list.
    lost.map(crate::plan::diff::FieldDiff::name)
        .filter(|name| name.rsplit('/').next() != Some(ORDER))
        .collect()
}

/// Returns whether the document omits the default of a sensitive variable, as `describe` does.
pub(super) fn omits_secret_default(
    current: &VariableDefinition,
    desired: &VariableDefinition,
) -> bool {
    current.sensitive && current.default_value.is_some() && desired.default_value.is_none()
}
