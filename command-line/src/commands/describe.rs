//! `palette-maas describe` and `palette-maas kubeconfig`.

use std::path::Path;

use lifecycle_driver::any::{AnyDriver, Described};
use lifecycle_driver::stored_file::{self, Readers};
use sdk_transport::Error;

use crate::context::driver_selection::BackendArgs;
use crate::input::documents::parse_name_or_document_file_argument;
use crate::invocation::{ExitReason, Invocation};
use crate::output::format::Format;

pub(crate) async fn run_describe_command(
    invocation: &Invocation,
    name: &str,
    backend: &BackendArgs,
) -> Result<(), ExitReason> {
    let (name, document) = parse_name_or_document_file_argument(name)?;
    let name = &*name;
    let describe = async |driver: &AnyDriver| {
        Ok(match driver {
            AnyDriver::Pools(driver) => Described::Pools(Box::new(driver.describe(name).await?)),
            driver => Described::Cluster(Box::new(driver.describe(name).await?)),
        })
    };
    let (_, described) = invocation
        .run_with_matching_driver(backend, (name, document.as_ref()), describe)
        .await?;
    match invocation.output.format {
        None | Some(Format::Table) => invocation.output.print_serialized(Format::Yaml, &described),
        Some(Format::Name) => invocation.output.print_text(name),
        Some(format) => invocation.output.print_serialized(format, &described),
    }
}

pub(crate) async fn run_kubeconfig_command(
    invocation: &Invocation,
    name: &str,
    file: Option<&Path>,
    backend: &BackendArgs,
) -> Result<(), ExitReason> {
    let (name, document) = parse_name_or_document_file_argument(name)?;
    let driver = invocation.create_driver(backend, document.as_ref())?;
    let kubeconfig = driver.kubeconfig(&name).await?;
    let Some(file) = file else {
        return invocation.output.print_text(kubeconfig.expose());
    };
    let written = stored_file::replace(file, kubeconfig.expose().as_bytes(), Readers::Owner);
    written.map_err(|error| {
        Error::invalid_input(format!("cannot write {}: {error}", file.display()))
    })?;
    log!(
        "Wrote {0}. Use it with `kubectl --kubeconfig {0}`.",
        file.display()
    );
    Ok(())
}
