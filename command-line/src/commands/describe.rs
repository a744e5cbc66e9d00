//! `palette-maas describe` and `palette-maas kubeconfig`.

use std::path::Path;

use lifecycle_driver::any::{AnyDriver, Described};
use lifecycle_driver::stored_file::{self, Readers};
use sdk_transport::Error;

use crate::context::driver_selection::BackendArgs;
use crate::input::documents::resolve_name_or_file;
use crate::output::format::Format;
use crate::session::{ExitReason, Session};

pub(crate) async fn describe(
    session: &Session,
    name: &str,
    backend: &BackendArgs,
) -> Result<(), ExitReason> {
    let (name, document) = resolve_name_or_file(name)?;
    let name = &*name;
    let describe = async |driver: &AnyDriver| {
        Ok(match driver {
            AnyDriver::Pools(driver) => Described::Pools(Box::new(driver.describe(name).await?)),
            driver => Described::Cluster(Box::new(driver.describe(name).await?)),
        })
    };
    let (_, described) = session
        .resolve_driver_and_run(backend, (name, document.as_ref()), describe)
        .await?;
    match session.output.format {
        None | Some(Format::Table) => session.output.print_serialized(Format::Yaml, &described),
        Some(Format::Name) => session.output.print_text(name),
        Some(format) => session.output.print_serialized(format, &described),
    }
}

pub(crate) async fn kubeconfig(
    session: &Session,
    name: &str,
    file: Option<&Path>,
    backend: &BackendArgs,
) -> Result<(), ExitReason> {
    let (name, document) = resolve_name_or_file(name)?;
    let driver = session.create_driver(backend, document.as_ref())?;
    let kubeconfig = driver.kubeconfig(&name).await?;
    let Some(file) = file else {
        return session.output.print_text(kubeconfig.expose());
    };
    let written = stored_file::replace(file, kubeconfig.expose().as_bytes(), Readers::Owner);
    written.map_err(|error| {
        Error::invalid_input(format!("cannot write {}: {error}", file.display()))
    })?;
    log!(
        "Wrote {}: `kubectl --kubeconfig {0}` takes it",
        file.display()
    );
    Ok(())
}
