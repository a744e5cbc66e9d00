//! `palette-maas describe` and `palette-maas kubeconfig`.

use std::path::Path;

use lifecycle_driver::ProfileSelector;
use lifecycle_driver::any::{AnyDocument, AnyDriver, Described};
use lifecycle_driver::stored_file::{self, Readers};
use sdk_transport::Error;

use crate::args::DocumentKind;
use crate::context::driver_selection::BackendArgs;
use crate::input::deletion_operands::split_kind_and_name;
use crate::input::documents::{parse_name_or_document_file_argument, read_name_or_document};
use crate::input::inapplicable_options::{OptionScope, reject_options_of_other_kinds};
use crate::invocation::{ExitReason, Invocation};
use crate::output::format::Format;

/// How a document is written.
#[derive(Clone, Copy)]
pub(crate) struct Form {
    pub(crate) patches: bool,
    pub(crate) show_secrets: bool,
}

pub(crate) async fn run_describe_command(
    invocation: &Invocation,
    operand: &str,
    form: Form,
    backend: &BackendArgs,
) -> Result<(), ExitReason> {
    let (name, described) = fetch_document(invocation, operand, form, backend).await?;
    let name = &name;
    match invocation.output.format {
        None | Some(Format::Table) => invocation.output.print_serialized(Format::Yaml, &described),
        Some(Format::Name) => invocation.output.print_text(name),
        Some(format) => invocation.output.print_serialized(format, &described),
    }
}

async fn fetch_document(
    invocation: &Invocation,
    operand: &str,
    form: Form,
    backend: &BackendArgs,
) -> Result<(String, Described), Error> {
    let Form {
        patches,
        show_secrets,
    } = form;
    let describe_profile = async |selector: ProfileSelector| {
        reject_options_of_other_kinds(
            &[backend.first_given_backend_flag()],
            &[DocumentKind::Profile],
        )?;
        let profile = invocation
            .resolve_api_config()?
            .palette_driver()?
            .show_secrets(show_secrets)
            .describe_profile(selector)
            .await?
            .document;
        Ok((profile.name.clone(), Described::Profile(Box::new(profile))))
    };

    let describe_gateway = async |name: &str, document: Option<&AnyDocument>| {
        let flags = [
            backend.first_given_backend_flag(),
            ("--patches", patches, OptionScope::Clusters),
        ];
        reject_options_of_other_kinds(&flags, &[DocumentKind::Gateway])?;
        let driver = invocation.resolve_api_config()?.palette_driver()?;
        let driver = match document {
            Some(document) => driver.for_gateway(document.gateway()?)?,
            None => driver,
        };
        let gateway = driver.describe_gateway(name).await?;
        Ok((gateway.name.clone(), Described::Gateway(Box::new(gateway))))
    };

    match split_kind_and_name(operand) {
        Some((DocumentKind::Profile, name)) => return describe_profile(name.into()).await,
        Some((DocumentKind::Gateway, name)) => return describe_gateway(name, None).await,
        _ => {}
    }
    let (name, document) = read_name_or_document(operand)?;
    if let Some(profile) = document
        .as_ref()
        .and_then(|document| document.profile().ok())
    {
        return describe_profile((&profile).into()).await;
    }

    if document
        .as_ref()
        .is_some_and(|document| document.gateway().is_ok())
    {
        return describe_gateway(&name, document.as_ref()).await;
    }

    let describe = async |driver: &AnyDriver| {
        Ok(match &driver.clone().show_secrets(show_secrets) {
            driver if patches => Described::Cluster(Box::new(
                driver
                    .palette("`--patches`")?
                    .describe_with_patches(&name)
                    .await?,
            )),
            AnyDriver::Pools(driver) => Described::Pools(Box::new(driver.describe(&name).await?)),
            driver => Described::Cluster(Box::new(driver.describe(&name).await?)),
        })
    };
    let (_, described) = invocation
        .run_with_matching_driver(backend, (&name, document.as_ref()), describe)
        .await?;
    Ok((name, described))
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
