//! Loading, validation and equivalence of documents.

mod equivalence;
mod loading;
mod typed_input;
