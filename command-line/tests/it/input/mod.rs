//! Tests of documents, saved plans and other input files.

mod advice;
mod documents;
mod encodings;
mod file_io;
mod mistyped_names;
mod saved_plan;
