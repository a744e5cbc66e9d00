//! Conversion of profile variables between documents and Palette.

use lifecycle_core::spec::VariableDefinition;
use palette_client::{ProfileVariable, VariableChoiceOptions, VariableInput, VariableOptions};

const DEFAULT_FORMAT: &str = "string";

/// Removes the fields that have their default values, so that equivalent variables are equal.
pub(super) fn normalize(mut variable: VariableDefinition) -> VariableDefinition {
    for text in [
        &mut variable.display_name,
        &mut variable.description,
        &mut variable.format,
        &mut variable.default_value,
        &mut variable.regex,
    ] {
        text.take_if(|it| it.is_empty());
    }
    variable.display_name.take_if(|it| *it == variable.name);
    variable.format.take_if(|it| it == DEFAULT_FORMAT);
    variable.multiline &= variable.options.is_empty();
    variable
}

pub(super) fn from_palette(stored: ProfileVariable) -> VariableDefinition {
    let variable = VariableDefinition::new(stored.name)
        .display_name(stored.display_name)
        .description(stored.description)
        .format(stored.format.map(|it| it.to_string()).unwrap_or_default())
        .default_value(stored.default_value)
        .regex(stored.regex)
        .options(stored.options.into_iter().map(|it| it.value))
        .required(stored.required)
        .sensitive(stored.is_sensitive)
        .immutable(stored.immutable)
        .hidden(stored.hidden)
        .multiline(stored.input_type == Some(VariableInput::Multiline));
    normalize(variable)
}

pub(super) fn to_request(variable: &VariableDefinition) -> VariableOptions {
    let choice = |value: &String| {
        VariableChoiceOptions::new()
            .value(value)
            .label(value)
            .is_default(variable.default_value.as_ref() == Some(value))
    };

    let mut request = VariableOptions::new()
        .name(&variable.name)
        .display_name(variable.display_name.as_ref().unwrap_or(&variable.name))
        .format(variable.format.as_deref().unwrap_or(DEFAULT_FORMAT))
        .input_type(match (&*variable.options, variable.multiline) {
            ([], false) => VariableInput::Text,
            ([], true) => VariableInput::Multiline,
            _ => VariableInput::Dropdown,
        })
        .options(variable.options.iter().map(choice))
        .required(variable.required)
        .is_sensitive(variable.sensitive)
        .immutable(variable.immutable)
        .hidden(variable.hidden);
    request.description.clone_from(&variable.description);
    request.default_value.clone_from(&variable.default_value);
    request.regex.clone_from(&variable.regex);
    request
}

/// Returns the fields that the plan of a cluster reads.
pub(super) fn to_planned(variable: &VariableDefinition) -> ProfileVariable {
    let mut planned = ProfileVariable::default();
    planned.name.clone_from(&variable.name);
    planned.default_value = variable.default_value.clone().unwrap_or_default();
    (planned.required, planned.is_sensitive, planned.immutable) =
        (variable.required, variable.sensitive, variable.immutable);
    planned
}

/// Returns whether the document omits the default of a sensitive variable, as `describe` does.
pub(super) fn omits_secret_default(
    current: &VariableDefinition,
    desired: &VariableDefinition,
) -> bool {
    current.sensitive && current.default_value.is_some() && desired.default_value.is_none()
}
