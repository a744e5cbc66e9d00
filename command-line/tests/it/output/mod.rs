//! Tests of output formats, hints and masking.

mod hints;
mod secret_masking;
mod stdout_errors;
mod table;
mod untrusted_text;
