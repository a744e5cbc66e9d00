//! The native module of the npm package `palette-maas`.
//!
//! This crate is private to the package; users see the TypeScript layer in `ts/`. Arguments and results are passed as
//! JSON text. V8 parses JSON faster than a native module can build objects, and all languages share one definition of
//! each model and options struct.

mod any_call;
mod call;
mod camel_case;
mod client;
pub mod command;
pub mod driver;
pub mod hints;
pub mod lifecycle;
pub mod objects;
mod settings;
mod testbed;
