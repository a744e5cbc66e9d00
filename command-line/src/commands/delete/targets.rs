//! Resolves the operands of `delete` to resources and their drivers.

use std::path::{Path, PathBuf};

use lifecycle_driver::any::{AnyDriver, AnyOutcome, DocumentKind as Kind};
use lifecycle_driver::pools::PoolDriver;
use lifecycle_driver::stepwise::DeletionTarget;
use lifecycle_driver::{ProfileSelector, Status};
use sdk_transport::Error;

use super::{DeleteArguments, to_document_result};
use crate::args::DocumentKind;
use crate::commands::gateway::resolve_gateway_name;
use crate::commands::hooks::{HookArgs, add_shell_hooks_to_pool_driver};
use crate::commands::status::fetch_status;
use crate::context::api_clients;
use crate::input::deletion_operands::{
    RequestedDeletion, leading_kind_word, read_leading_kind, read_requested_deletions,
};
use crate::input::documents::is_resource_name_not_file_path;
use crate::input::inapplicable_options::{self, OptionScope};
use crate::invocation::Invocation;
use crate::output::document_results::{DocumentResult, Shape};

/// If any target cannot be identified, returns a failure for every target, so that a typo deletes nothing.
pub(super) async fn reject_unresolved_targets(
    invocation: &Invocation,
    arguments: &DeleteArguments,
    found: &[(DeletionTarget, Result<Status, Error>)],
    skips_missing: bool,
) -> Option<Vec<DocumentResult<AnyOutcome>>> {
    let mut errors = Vec::new();
    for (resource, status) in found {
        errors.push(match check_exists(resource, status).await {
            Err(error) if !is_gone(&error) => Some(error),
            Err(error) if !skips_missing => {
                Some(arguments.explain_missing(invocation, resource, error).await)
            }
            _ => None,
        });
    }

    let ((culprit, _), cause) = found
        .iter()
        .zip(&errors)
        .find_map(|(target, error)| Some((target, error.as_ref()?)))?;
    let hint = if !is_gone(cause) {
        "fix that error, or remove that target from the command"
    } else if culprit.document.is_some() {
        "add `--ignore-not-found` to skip the documents that have nothing to delete"
    } else {
        "correct that name, or add `--ignore-not-found` to skip it"
    };

    let failures = found.iter().zip(errors).map(|((resource, _), error)| {
        to_document_result(
            resource,
            Err(error.unwrap_or_else(|| {
                let message = format!(
                    "\"{}\" was not deleted, because \"{}\" could not be resolved",
                    resource.name, culprit.name
                );
                Error::invalid_input(message).with_hint(hint)
            })),
        )
    });
    Some(failures.collect())
}

pub(super) fn is_gone(error: &Error) -> bool {
    api_clients::is_palette_object_not_found_error(error)
}

fn pool_driver(invocation: &Invocation) -> Result<PoolDriver, Error> {
    Ok(lifecycle_driver::pools::for_one_command(&PoolDriver::new(
        invocation.resolve_api_config()?.maas_client()?,
    )))
}

impl DeleteArguments {
    /// Reads the operands, and checks that the options apply to them.
    pub(super) async fn requested_deletions(
        &self,
        invocation: &Invocation,
    ) -> Result<Vec<RequestedDeletion>, Error> {
        let mut kind = None;
        if let Some(word) = leading_kind_word(&self.name, &self.filename_args) {
            let status = async |driver: &AnyDriver| driver.status(word).await;
            let is_name = match invocation
                .run_with_matching_driver(&self.backend, (word, None), status)
                .await
            {
                Err(error) if is_gone(&error) => false,
                found => found.map(|_| true)?,
            };
            kind = read_leading_kind(word, is_name, &self.name[1..])?;
        }
        let operands = &self.name[usize::from(kind.is_some())..];
        let requested = read_requested_deletions(kind, operands, &self.filename_args)?;

        let given = [
            (
                "--before-release",
                self.before_release.is_some(),
                OptionScope::Pools,
            ),
            ("--force", self.force.is_some(), OptionScope::Clusters),
            self.backend.first_given_backend_flag(),
        ];
        let kinds: Vec<_> = requested
            .iter()
            .map(|operand| operand.kind.unwrap_or(DocumentKind::Cluster))
            .collect();
        inapplicable_options::reject_options_of_other_kinds(&given, &kinds)?;
        if self.force.is_some() && kinds.iter().any(|kind| *kind != DocumentKind::Cluster) {
            let error = Error::invalid_input("`--force` applies only to clusters");
            return Err(error.with_hint(
                "delete gateways and machine pools in a separate command, without `--force`",
            ));
        }
        Ok(requested)
    }

    /// Returns the shape of the output for this many requested deletions.
    pub(super) fn output_shape(&self, count: usize) -> Shape {
        let has_kind = leading_kind_word(&self.name, &self.filename_args).is_some();
        let names = &self.name[usize::from(has_kind)..];
        let files = &self.filename_args.filename;
        if count > 1 {
            return Shape::List;
        }
        // A resource can have the name of a directory.
        if files.is_empty()
            && names
                .iter()
                .all(|name| is_resource_name_not_file_path(name))
        {
            return Shape::OneOrList;
        }
        let files = files.iter().map(PathBuf::as_path);
        Shape::of_operands(names.iter().map(Path::new).chain(files))
    }

    /// If a resource of another kind has the name of a missing target, says how to delete that resource.
    pub(super) async fn explain_missing(
        &self,
        invocation: &Invocation,
        target: &DeletionTarget,
        error: Error,
    ) -> Error {
        let (_, has_backend, _) = self.backend.first_given_backend_flag();
        if has_backend || target.document.is_some() {
            return error;
        }

        let name = &target.name;
        let exists = async |kind: DocumentKind| {
            let servers = invocation.resolve_api_config()?;
            match kind {
                DocumentKind::Pools => pool_driver(invocation)?.check_name(name).await,
                DocumentKind::Gateway => servers
                    .palette_client()?
                    .gateways()
                    .find(name)
                    .await
                    .map(drop),
                DocumentKind::Profile => servers
                    .palette_driver()?
                    .preview_delete_profile(&**name)
                    .await
                    .map(drop),
                DocumentKind::Cluster => servers.palette_driver()?.place_of(name).await.map(drop),
            }
        };

        let own = DocumentKind::from(target.kind);
        for kind in [
            DocumentKind::Pools,
            DocumentKind::Gateway,
            DocumentKind::Cluster,
            DocumentKind::Profile,
        ] {
            if kind == own || exists(kind).await.is_err() {
                continue;
            }

            let noun_phrase = kind.noun_phrase();
            let is_not = own.noun_phrase();
            let delete = command!("delete", kind.word(), name);
            return Error::invalid_input(format!(
                "\"{name}\" is the name of {noun_phrase}, not of {is_not}"
            ))
            .with_hint(format!("to delete {noun_phrase}, run `{delete}`"));
        }
        error
    }

    /// Selects the driver of a resource and fetches its status.
    pub(super) async fn resolve_deletion_target(
        &self,
        invocation: &Invocation,
        requested: RequestedDeletion,
    ) -> Result<(DeletionTarget, Result<Status, Error>), Error> {
        let RequestedDeletion {
            mut name,
            kind,
            document,
        } = requested;
        let backend = &self.backend;
        let named_kind = match kind {
            _ if self.force.is_some() => Some(DocumentKind::Cluster),
            Some(DocumentKind::Profile) => kind,
            _ if document.is_some() => None,
            // With `--yes`, a name must not fall back to machine pools of the same name. Without it, the user sees the
            // machines before confirming.
            None if self.yes && invocation.resolve_api_config()?.has_palette_url() => {
                Some(DocumentKind::Cluster)
            }
            kind => kind,
        };

        let mut profile = None;
        let status =
            async |driver: &AnyDriver| fetch_status(driver, &name, document.as_ref()).await;
        let (driver, snapshot) = match named_kind {
            Some(DocumentKind::Cluster) => {
                let driver = invocation.create_driver(backend, document.as_ref())?;
                if self.force.is_some() {
                    driver.palette("`--force`")?;
                }
                let snapshot = status(&driver).await;
                (driver, snapshot)
            }
            Some(DocumentKind::Gateway) => {
                let servers = invocation.resolve_api_config()?;
                name = resolve_gateway_name(&servers.palette_client()?, &name).await?;
                let driver = servers.palette_driver()?;
                let snapshot = driver.gateway_status(&name).await;
                (AnyDriver::Clusters(Box::new(driver)), snapshot)
            }
            Some(DocumentKind::Profile) => {
                let driver = invocation.resolve_api_config()?.palette_driver()?;
                let selector = match &document {
                    Some(document) => (&document.profile()?).into(),
                    None => ProfileSelector::from(&*name),
                };
                let preview = driver
                    .preview_delete_profile(profile.insert(selector).clone())
                    .await;
                if let Ok(preview) = &preview {
                    name.clone_from(&preview.name);
                }
                (
                    AnyDriver::Clusters(Box::new(driver)),
                    preview.map(|_| Status::default()),
                )
            }
            Some(DocumentKind::Pools) => {
                let driver = pool_driver(invocation)?;
                let snapshot = match driver.check_name(&name).await {
                    Ok(()) => driver.status(&name).await,
                    Err(error) => Err(error),
                };
                (AnyDriver::Pools(Box::new(driver)), snapshot)
            }
            None => match invocation
                .run_with_matching_driver(backend, (&name, document.as_ref()), status)
                .await
            {
                Ok((driver, snapshot)) => (driver, Ok(snapshot)),
                Err(error) => {
                    let driver = match invocation
                        .create_driver_for_existing_resource(backend, document.as_ref())
                    {
                        // Without Palette, a name can only refer to machine pools.
                        Err(_) if is_gone(&error) => {
                            AnyDriver::Pools(Box::new(pool_driver(invocation)?))
                        }
                        Err(_) if document.is_none() => return Err(error),
                        driver => driver?,
                    };
                    (driver, Err(error))
                }
            },
        };

        let hooks = HookArgs {
            before_release: self.before_release.clone(),
            after_deploy: None,
        };
        let kind = match (&driver, kind) {
            (AnyDriver::Pools(_), _) => Kind::Pools,
            (_, Some(DocumentKind::Gateway)) => Kind::Gateway,
            (_, Some(DocumentKind::Profile)) => Kind::Profile,
            _ => Kind::Cluster,
        };
        // The plans are made before a saved plan is bound, and need its consent too.
        let remembered = self.plan.read(|plan| Ok(plan.allowed_risks(&name)))?;
        let driver = driver
            .allow(self.allow.risks())
            .allow(remembered.unwrap_or_default());
        let resource = DeletionTarget {
            name,
            kind,
            document,
            profile,
            driver: add_shell_hooks_to_pool_driver(self.wait.limit(driver), &hooks),
        };
        Ok((resource, snapshot))
    }
}

/// Fails unless the name identifies one resource, or what an interrupted deletion left of it.
async fn check_exists(
    target: &DeletionTarget,
    status: &Result<Status, Error>,
) -> Result<(), Error> {
    match (&target.driver, status) {
        // A document has a status even if its pools do not exist.
        (AnyDriver::Pools(driver), _) => driver.check_name(&target.name).await,
        (_, Ok(_)) => Ok(()),
        // The status of a new cluster may be unreadable, although the cluster can be deleted.
        (_, Err(_)) => target.preview().await.map(drop),
    }
}
