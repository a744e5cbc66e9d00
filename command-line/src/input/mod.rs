//! User input: documents, saved plans and checks of command-line arguments.

pub(crate) mod documents;
pub(crate) mod option_scope;
pub(crate) mod plan_file;
pub(crate) mod planned_gateways;
pub(crate) mod secret_arguments;
