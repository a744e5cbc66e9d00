//! `palette-maas manifests`: converts a cluster document to Cluster API manifests, and back.

use lifecycle_core::spec;
use lifecycle_core::spec::tree::Positions;
use lifecycle_driver::ClusterDocument;
use lifecycle_driver::manifests::{Manifests, Options, check, document_of, objects_of};
use lifecycle_driver::{Driver, ManagementCluster};
use sdk_transport::Error;
use serde_json::json;

use crate::args::ManifestsArguments;
use crate::input::documents::{
    log_validation_problems, parse_name_or_document_file_argument, read_file_or_stdin,
};
use crate::invocation::{ExitReason, Invocation};
use crate::output::format::Format;

pub(crate) async fn run(
    invocation: &Invocation,
    arguments: ManifestsArguments,
) -> Result<(), ExitReason> {
    if arguments.read {
        return convert_manifests_to_document(invocation, &arguments);
    }

    let file = arguments.file.display().to_string();
    let (name, document) = parse_name_or_document_file_argument(&file)?;
    let cluster = match &document {
        Some(document) => document.cluster().map_err(|error| {
            error.with_hint("pass a cluster document: only clusters can be converted to manifests")
        })?,
        None => {
            let driver = invocation.resolve_api_config()?.palette_driver()?;
            ClusterDocument {
                document: driver.describe_for_cluster_api(&name).await?,
                positions: Positions::default(),
                warnings: Vec::new(),
            }
        }
    };

    let mut options = Options::new();
    options.namespace = arguments.namespace;
    if let Some(earlier) = &arguments.earlier {
        let (text, file) = read_file_or_stdin(earlier)?;
        options = options.earlier(objects_of(&text, &file)?);
    }
    let manifests = Manifests::of(&cluster, &cluster.positions, &file, &options);
    let manifests = manifests
        .map_err(|error| missing_cluster_api_fields_error(&cluster, &file).unwrap_or(error))?;
    log_validation_problems(&file, manifests.warnings.iter().cloned());

    if arguments.check {
        let maas = invocation.resolve_api_config()?.maas_client()?;
        let mut found = check(&maas, &cluster, &cluster.positions).await;
        if !found.is_ok() && exists(&cluster.name, options.namespace, maas).await {
            found = found.for_existing_cluster();
        }

        log_lines!("{}", found.to_string().trim_end());
        if !found.is_ok() {
            return Err(ExitReason::Exit(1));
        }
    }

    match invocation.output.format {
        None | Some(Format::Table | Format::Yaml) => invocation.output.print_text(&manifests.yaml),
        Some(Format::Name) => invocation.output.print_text(&cluster.name),
        // kubectl expects several JSON objects in a `List`.
        Some(format) => {
            let list = json!({"apiVersion": "v1", "kind": "List", "items": manifests.objects});
            invocation.output.print_serialized(format, &list)
        }
    }
}

/// Returns one error for all fields that Cluster API needs and that Palette would take from the cluster profile.
fn missing_cluster_api_fields_error(cluster: &spec::ClusterDocument, file: &str) -> Option<Error> {
    let has_image = cluster
        .image
        .as_ref()
        .is_some_and(|image| !image.is_empty());
    if has_image && cluster.kubernetes_version.is_some() {
        return None;
    }
    let fields = [
        (
            has_image,
            "`image`, a MAAS image with containerd, kubelet and kubeadm, such as `image: custom/u-2204-0-k-1335-0`",
        ),
        (
            cluster.kubernetes_version.is_some(),
            "`kubernetes_version`, the version in the image, such as `kubernetes_version: \"1.33.5\"`",
        ),
        (
            !cluster.addons.is_empty(),
            "`addons`, unless you install a network plugin yourself, such as `addons: [calico.yaml]`",
        ),
    ];
    let error = Error::invalid_input(format!("{file} lacks fields that Cluster API requires"));
    let missing = fields.into_iter().filter(|(is_set, _)| !is_set);
    let error = missing.fold(error, |error, (_, field)| {
        error.with_evidence("missing", field)
    });
    Some(error.with_hint("add these fields to the document"))
}

fn convert_manifests_to_document(
    invocation: &Invocation,
    arguments: &ManifestsArguments,
) -> Result<(), ExitReason> {
    let (text, file) = read_file_or_stdin(&arguments.file)?;
    let (document, warnings) = document_of(&text, &file)?;
    log_validation_problems(&file, warnings.into_iter());
    let format = invocation
        .output
        .format
        .filter(|format| *format != Format::Table);
    invocation
        .output
        .print_serialized(format.unwrap_or(Format::Yaml), &document)
}

/// Whether the management cluster that `kubectl` would use has this cluster.
async fn exists(name: &str, namespace: Option<String>, maas: maas_client::Client) -> bool {
    let mut management = ManagementCluster::new();
    management.namespace = namespace;
    match Driver::cluster_api(management, maas) {
        Ok(driver) => driver.status(name).await.is_ok(),
        Err(_) => false,
    }
}
