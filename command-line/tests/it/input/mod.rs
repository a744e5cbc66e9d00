//! Tests of documents, saved plans and other input files.

mod advice;
mod documents;
mod file_io;
mod saved_plan;
