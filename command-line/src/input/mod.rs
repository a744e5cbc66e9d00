//! User input: documents, saved plans and checks of command-line arguments.

pub(crate) mod documents;
pub(crate) mod gateway_dependencies;
pub(crate) mod inapplicable_options;
pub(crate) mod saved_plan;
pub(crate) mod secret_arguments;
