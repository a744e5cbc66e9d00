//! Tests of output formats, hints and masking.

mod hinted_commands;
mod hints;
mod secret_masking;
mod stdout_errors;
mod table;
mod untrusted_text;
