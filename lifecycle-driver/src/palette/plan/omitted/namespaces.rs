//! The omitted namespaces and quotas. A namespace itself always stays, because Palette would delete its content.

use lifecycle_core::Code;
use lifecycle_core::spec::{ClusterDocument, CpuCores, NamespaceDocument};
use sdk_transport::{Suggestion, message};

use super::merge::{Merge, Section};
use crate::Problem;
use crate::palette::plan::sections::namespaces::export_namespaces;
use crate::palette::store::cluster::{ClusterDetails, StoredCluster};
use crate::palette::store::ownership::Omitted;

pub(super) fn complete(
    merge: &mut Merge<'_>,
    document: &mut ClusterDocument,
    cluster: Option<(&StoredCluster, &ClusterDetails)>,
) {
    let section = Section::root().field("namespaces");
    let current =
        cluster.and_then(|(stored, details)| export_namespaces(&details.namespaces, stored));
    let mut current = current.unwrap_or_default();
    let mut desired = document.namespaces.take().unwrap_or_default();

    for namespace in &mut desired {
        let field = section.field(&namespace.name);
        let index = current
            .iter()
            .position(|stored| stored.name == namespace.name);
        let stored =
            index.map_or_else(|| NamespaceDocument::new(""), |index| current.remove(index));
        merge.name(&field);
        complete_limits(merge, &field, namespace, &stored);
    }

    for stored in current {
        let field = section.field(&stored.name);
        let setting = Omitted::new(field.name.clone());
        if !merge.ownership.was_set(&setting) {
            merge.ownership.keep(setting, &mut merge.omissions);
            continue;
        }

        merge
            .problems
            .push(kept_namespace_warning(&document.name, &stored.name));
        let mut namespace = NamespaceDocument::new(&stored.name);
        complete_limits(merge, &field, &mut namespace, &stored);
        // The next run must still find the quota, if this one is interrupted.
        if namespace != NamespaceDocument::new(&stored.name) {
            merge.omissions.unremoved.insert(field.name);
            desired.push(namespace);
        }
    }
    document.namespaces = Some(desired).filter(|namespaces| !namespaces.is_empty());
}

fn complete_limits(
    merge: &mut Merge<'_>,
    section: &Section,
    desired: &mut NamespaceDocument,
    current: &NamespaceDocument,
) {
    if merge.resets(
        &section.field("cpu_cores"),
        desired.cpu_cores.is_some(),
        current.cpu_cores.is_some(),
    ) {
        desired.cpu_cores = CpuCores::new(0.0);
    }
    if merge.resets(
        &section.field("memory_mib"),
        desired.memory_mib.is_some(),
        current.memory_mib.is_some(),
    ) {
        desired.memory_mib = Some(0);
    }
    if merge.resets(
        &section.field("gpu_limit"),
        desired.gpu_limit.is_some(),
        current.gpu_limit.is_some(),
    ) {
        desired.gpu_limit = Some(-1);
    }
}

pub(crate) fn kept_namespace_warning(cluster: &str, namespace: &str) -> Problem {
    let message = format!("namespace \"{namespace}\" is not in the document, but `apply` keeps it");
    let delete = Suggestion::ClusterCall("delete_namespace").for_object(cluster);
    Problem::new(Code::NamespaceKept, "/namespaces", message).hint(message![
        "list it in `namespaces`, or delete it and everything in it with ",
        delete.for_object(namespace)
    ])
}
