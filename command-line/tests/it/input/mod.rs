//! Tests of documents, saved plans and other input files.

mod documents;
mod file_limits;
mod plan_file;
