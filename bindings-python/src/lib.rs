//! The native module of the Python package `palette-maas`.
//!
//! API methods and models are not defined here. `make generate` writes their Python code from the clients' definitions.
//!
//! - [`client`], [`pages`]: dispatch API calls by name.
//! - [`model`], [`places`], [`list`], [`secret`]: expose responses as Python objects.
//! - [`arguments`], [`data`], [`expansion`]: convert plain values between Python and Rust.
//! - [`call`], [`runtime`]: handle blocking and asyncio calls, cancellation and forks.
//! - [`error`], [`hints`], [`logging`], [`response`]: report errors, hints, logs and response metadata.
//! - [`lifecycle`], [`driver`], [`testbed`]: bind the engine, the driver and the simulator.

mod arguments;
mod call;
mod client;
mod data;
mod driver;
mod error;
mod expansion;
mod hints;
mod lifecycle;
mod list;
mod logging;
mod model;
mod operation;
mod pages;
mod places;
mod plain_data;
mod response;
mod runtime;
mod secret;
mod test_isolation;
mod testbed;
mod user_code;

use std::ffi::OsString;

use pyo3::prelude::*;

/// Runs the `palette-maas` CLI and returns its exit code. `program` is the command that relaunches the CLI.
#[pyfunction]
fn run_command(py: Python<'_>, program: Vec<OsString>, arguments: Vec<OsString>) -> u8 {
    py.detach(|| command_line::run(program, arguments))
}

/// The native extension module of `palette_maas`.
#[pymodule(gil_used = false)]
fn _native(module: &Bound<'_, PyModule>) -> PyResult<()> {
    module.add("__version__", env!("CARGO_PKG_VERSION"))?;
    module.add("ANY", data::Unsaid("ANY"))?;
    module.add("KEEP", data::Unsaid("KEEP"))?;
    module.add("UNSET", data::Unsaid("UNSET"))?;

    lifecycle::register(module)?;
    testbed::register(module)?;

    module.add_class::<client::Client>()?;
    module.add_class::<pages::Pages>()?;
    module.add_class::<model::Model>()?;
    module.add_class::<secret::Secret>()?;
    module.add_class::<call::AwaitedCall>()?;
    module.add_class::<call::WaitProgress>()?;
    module.add_class::<response::Response>()?;
    module.add_class::<response::ResponseLog>()?;
    module.add_class::<response::ResponseMeta>()?;
    module.add_class::<driver::Driver>()?;
    module.add_class::<operation::Operation>()?;

    module.add_function(wrap_pyfunction!(run_command, module)?)?;
    module.add_function(wrap_pyfunction!(driver::document_text, module)?)?;
    module.add_function(wrap_pyfunction!(expansion::check_expansion, module)?)?;
    module.add_function(wrap_pyfunction!(driver::read_document, module)?)?;
    module.add_function(wrap_pyfunction!(driver::write_document, module)?)?;
    module.add_function(wrap_pyfunction!(driver::cluster_api, module)?)?;
    module.add_function(wrap_pyfunction!(driver::in_words, module)?)?;
    module.add_function(wrap_pyfunction!(hints::unknown, module)?)?;
    module.add_function(wrap_pyfunction!(hints::advice_for_method, module)?)?;
    module.add_function(wrap_pyfunction!(hints::replacement_hint, module)?)?;
    module.add_function(wrap_pyfunction!(hints::suggest_by_spelling, module)?)?;
    module.add_function(wrap_pyfunction!(model::node_pool_options, module)?)?;

    let end_visits = wrap_pyfunction!(runtime::end_visits, module)?;
    let at_exit = module.py().import("atexit")?;
    at_exit.call_method1("register", (end_visits,))?;

    // The Python modules define the public names.
    module.dict().del_item("__all__")
}
