//! User input: documents, saved plans and checks of command-line arguments.

pub(crate) mod allowed_risks;
pub(crate) mod argument_masking;
pub(crate) mod deletion_operands;
pub(crate) mod documents;
pub(crate) mod inapplicable_options;
pub(crate) mod saved_plan;
pub(crate) mod schedule;
pub(crate) mod timeout;
