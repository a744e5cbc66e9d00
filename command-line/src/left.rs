//! What an operation leaves that is stopped, with the commands that go on with it or remove it.

use lifecycle_driver::{Left, Resource, ResourceKind};
use sdk_transport::text::into_one_line;

/// A line for each thing, and one for what the servers go on with; nothing if nothing is left.
pub(crate) fn in_commands(left: &Left) -> Option<String> {
    let there = left.created.resources().iter();
    let there = there.map(|resource| format!("{resource}: {}", way_on(resource)));
    let lines: Vec<String> = there
        .chain(left.goes_on.clone())
        .map(into_one_line)
        .collect();
    (!lines.is_empty()).then(|| lines.join("\n"))
}

fn way_on(resource: &Resource) -> String {
    let Resource { name, uid, .. } = resource;
    let through = match resource.namespace {
        Some(_) => " --through cluster-api",
        None => "",
    };
    match (resource.kind, uid) {
        (ResourceKind::Cluster, Some(_)) => {
            format!("`palette-maas delete {name}{through}` gives it back with its machines")
        }
        (ResourceKind::Cluster, None) => {
            format!("`palette-maas status {name}{through}` says whether it is there")
        }
        (ResourceKind::CloudAccount, _) => format!(
            "`palette-maas palette cloud-accounts delete {name}` removes it, once no cluster uses it"
        ),
        (ResourceKind::Gateway, _) => {
            format!("`palette-maas gateway delete {name}` removes it, once no cluster needs it")
        }
        _ => resource.how_to_remove(),
    }
}
