//! Chooses an unused name for a new document, so that applying it cannot change existing resources.

use std::collections::BTreeMap;

use lifecycle_driver::pools::PoolDriver;
use palette_client::{ClusterFilter, Gateway};
use sdk_transport::{Error, Report};

use crate::args::DocumentKind;
use crate::context::api_clients::ApiConfig;

/// Names that are in use, each with a description for messages.
pub(crate) type ExistingNames = BTreeMap<String, String>;

/// Fetches the names that could conflict with `name` or its numbered variants.
pub(crate) async fn fetch_names_in_use(
    servers: &ApiConfig,
    kind: DocumentKind,
    name: &str,
) -> Result<ExistingNames, Error> {
    if kind == DocumentKind::Pools {
        return fetch_machine_pool_names_in_use(servers.maas_client()?, name).await;
    }
    if !servers.has_palette_url() {
        return Ok(ExistingNames::new());
    }

    let palette = servers.palette_client()?;
    if kind == DocumentKind::Profile {
        let profiles = palette
            .cluster_profiles()
            .names()
            .await?
            .complete()?
            .into_iter();
        return Ok(profiles
            .map(|profile| {
                (
                    profile.metadata.name.clone(),
                    format!(
                        "cluster profile \"{}\" already exists",
                        profile.metadata.name
                    ),
                )
            })
            .collect());
    }

    let filter = ClusterFilter::new().name_contains(name);
    let clusters = palette.clusters().list(&filter).collect_all().await?;
    let clusters = clusters.complete()?.into_iter().map(|cluster| {
        let project = cluster
            .spec
            .project_meta
            .filter(|project| !project.name.is_empty());
        let project = project.map_or_else(String::new, |project| {
            format!(" in project \"{}\"", project.name)
        });
        let name = cluster.metadata.name;
        let description = format!("cluster \"{name}\" already exists{project}");
        (name, description)
    });

    let gateways = palette.tenant().gateways().list().await?.complete()?;
    let gateways = gateways.into_iter().map(|Gateway { metadata, .. }| {
        let description = format!("gateway \"{}\" already exists", metadata.name);
        (metadata.name, description)
    });

    Ok(clusters.chain(gateways).collect())
}

async fn fetch_machine_pool_names_in_use(
    maas: maas_client::Client,
    name: &str,
) -> Result<ExistingNames, Error> {
    let mut existing = ExistingNames::new();
    for (found, snapshot) in PoolDriver::new(maas.clone()).list().await? {
        let machines = match snapshot.machines.len() {
            1 => "1 machine".to_owned(),
            count => format!("{count} machines"),
        };
        let mut description = format!("machine pools \"{found}\" already exist with {machines}");
        if found == name
            && let Some(machine) = snapshot.machines.first()
        {
            let machine = maas.machine(&machine.system_id).get().await?;
            let user = machine.owner.unwrap_or_default();
            // The annotation has the format `TIME HOST/PROCESS`.
            let controller = machine.workload_annotations.get("palette-maas.by");
            let host = controller.and_then(|value| value.split_once(' ')?.1.split_once('/'));
            let host = host.map_or_else(String::new, |(host, _)| format!(" from host {host}"));
            description = format!("{description}, allocated by MAAS user {user}{host}");
        }
        existing.insert(found, description);
    }
    Ok(existing)
}

/// Returns the given name, or else the default name, with a number appended if the default is in use.
///
/// # Errors
/// Fails if the given name is in use, except for a gateway.
pub(crate) fn choose_unused_name(
    kind: DocumentKind,
    given: Option<&str>,
    default_name: &str,
    existing: &ExistingNames,
) -> Result<String, Error> {
    let name = given.unwrap_or(default_name);
    let Some(description) = existing.get(name) else {
        return Ok(name.to_owned());
    };

    let mut others = (2..).map(|number| format!("{name}-{number}"));
    let free = others.find(|other| !existing.contains_key(other));
    let free = free.unwrap_or_default();
    match (given, kind) {
        (None, _) => {
            log!("Using the name \"{free}\", because {description}.");
            Ok(free)
        }
        // This is how a gateway that was installed by other means gets its document.
        (Some(_), DocumentKind::Gateway) => {
            let message = format!("{description}, and applying this document would change it");
            log_lines!("{}", Report::warning("", message));
            Ok(name.to_owned())
        }
        (Some(_), _) => {
            let hint = format!(
                "choose another name, such as \"{free}\", or export the existing document with `{}`",
                if kind == DocumentKind::Profile {
                    command!("describe", "profile", name)
                } else {
                    command!("describe", name)
                }
            );
            Err(Error::invalid_input(description.clone()).with_hint(hint))
        }
    }
}
