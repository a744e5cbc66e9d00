//! Tests of output formats, hints and masking.

mod hints;
mod secrets;
mod table;
mod untrusted_text;
