//! Comparison of namespaces and their quotas. No request omits a namespace, because Palette would delete it
//! with everything in it.

use lifecycle_core::Code;
use lifecycle_core::spec::{ClusterDocument, CpuCores, NamespaceDocument};
use palette_client::{ClusterOptions, NamespaceLimits, NamespaceOptions};
use serde_json::json;

use crate::Problem;
use crate::palette::plan::diff::{ChangeSet, FieldComparison, ReplacedNodes, UpdateRequest};
use crate::palette::store::cluster::{StoredCluster, has_other_owner};
use crate::plan::diff::{FieldDiff, diff_fields};
use crate::plan::pointer::escape_pointer;
use crate::plan::settings::ADDED;

/// Converts a namespace, with only the limits that it has.
fn to_document(namespace: &NamespaceLimits) -> NamespaceDocument {
    let mut document = NamespaceDocument::new(&namespace.metadata.name);
    if let Some(limits) = &namespace.spec.resources {
        document.cpu_cores = CpuCores::new(limits.cpu_cores).filter(|cores| cores.get() > 0.0);
        document.memory_mib = Some(limits.memory_mib.round() as u32).filter(|mib| *mib > 0);
        // Palette returns 0 for a namespace without a GPU quota.
        document.gpu_limit = limits
            .gpu
            .as_ref()
            .map(|gpu| gpu.limit)
            .filter(|limit| *limit > 0);
    }
    document
}

/// Returns the cluster's own namespaces, or `None` if it has none.
pub(crate) fn export_namespaces(
    namespaces: &[NamespaceLimits],
    stored: &StoredCluster,
) -> Option<Vec<NamespaceDocument>> {
    let own: Vec<_> = own_namespaces(namespaces, stored)
        .map(to_document)
        .collect();
    (!own.is_empty()).then_some(own)
}

fn own_namespaces<'a>(
    namespaces: &'a [NamespaceLimits],
    stored: &'a StoredCluster,
) -> impl Iterator<Item = &'a NamespaceLimits> {
    let namespaces = namespaces.iter();
    namespaces.filter(|namespace| !has_other_owner(namespace.spec.related_object.as_ref(), stored))
}

/// Returns the limits that the document sets and Palette has otherwise.
fn diff_limits(current: &NamespaceLimits, desired: &NamespaceDocument) -> Vec<FieldDiff> {
    let mut existing = to_document(current);
    let gpu = current
        .spec
        .resources
        .as_ref()
        .and_then(|limits| limits.gpu.as_ref());
    let is_unlimited = gpu.is_none_or(|gpu| gpu.limit == -1);
    existing.gpu_limit = gpu.map(|gpu| gpu.limit).filter(|_| !is_unlimited);

    let mut fields = diff_fields(&json!(existing), &json!(desired));
    fields.retain(|field| {
        let no_limit = if field.path == "/gpu_limit" { -1 } else { 0 };
        let has_no_limit = field.current.is_null() && field.desired == no_limit;
        !field.desired.is_null() && !has_no_limit
    });
    fields
}

/// Sets the limits that the document has, and keeps the others.
pub(crate) fn with_limits(
    mut options: NamespaceOptions,
    desired: &NamespaceDocument,
) -> NamespaceOptions {
    if let Some(cores) = desired.cpu_cores {
        options.cpu_cores = Some(cores.get()).filter(|cores| *cores > 0.0);
    }
    if let Some(mib) = desired.memory_mib {
        options.memory_mib = (mib > 0).then(|| mib.into());
    }
    if desired.gpu_limit.is_some() && options.gpu_limit.is_none() {
        options = options.extra("spec/resourceAllocation/gpuConfig/provider", "nvidia");
    }
    options.gpu_limit = desired.gpu_limit.or(options.gpu_limit);
    if options.cpu_cores.is_none() && options.memory_mib.is_none() && options.gpu_limit.is_none() {
        // The Terraform provider always sends this object, and expects to read it back.
        options = options.extra("spec/resourceAllocation", json!({}));
    }
    options
}

pub(crate) fn new_namespace(desired: &NamespaceDocument) -> NamespaceOptions {
    let options = NamespaceOptions::default().name(&desired.name);
    with_limits(options.is_regex(desired.is_pattern()), desired)
}

pub(crate) fn add_namespaces_to_request(document: &ClusterDocument, options: &mut ClusterOptions) {
    let namespaces = document.namespaces.iter().flatten();
    options.namespaces.extend(namespaces.map(new_namespace));
}

pub(crate) fn compare_namespaces(comparison: &FieldComparison<'_>, changes: &mut ChangeSet) {
    let Some(desired) = &comparison.document.namespaces else {
        return;
    };
    let stored = comparison.sources.stored;
    let existing = &comparison.sources.details.namespaces;

    let mut lines = Vec::new();
    let mut names = Vec::new();
    for (index, namespace) in desired.iter().enumerate() {
        let current = existing
            .iter()
            .find(|current| current.metadata.name == namespace.name);
        let own_lines = match current {
            Some(current) => compare_limits(index, current, namespace, stored, changes),
            None => vec![add_namespace(namespace, changes)],
        };
        if !own_lines.is_empty() {
            names.push(namespace.name.clone());
            lines.extend(own_lines);
        }
    }
    changes.add_settings_change(
        UpdateRequest::Namespaces(names),
        lines,
        ReplacedNodes::Nothing,
    );
}

fn setting_path(namespace: &NamespaceDocument) -> String {
    format!("namespaces/{}", escape_pointer(&namespace.name))
}

/// Returns the line for the plan.
fn add_namespace(namespace: &NamespaceDocument, changes: &mut ChangeSet) -> String {
    changes.settings.set(setting_path(namespace), ADDED);
    describe_new_namespace(namespace)
}

pub(crate) fn describe_new_namespace(namespace: &NamespaceDocument) -> String {
    let unlimited = json!(NamespaceDocument::new(&namespace.name));
    let mut line = format!("namespaces +{}", namespace.name);
    for field in diff_fields(&unlimited, &json!(namespace)) {
        line += &format!(", {} {}", field.name(), field.desired);
    }
    line
}

/// Returns the lines for the plan. `index` is the namespace's place in the document.
fn compare_limits(
    index: usize,
    current: &NamespaceLimits,
    desired: &NamespaceDocument,
    stored: &StoredCluster,
    changes: &mut ChangeSet,
) -> Vec<String> {
    let fields = diff_limits(current, desired);
    if !fields.is_empty() && has_other_owner(current.spec.related_object.as_ref(), stored) {
        let message = format!(
            "a workspace manages the quota of namespace \"{}\"",
            desired.name
        );
        let problem = Problem::new(Code::Unsupported, format!("/namespaces/{index}"), message);
        changes.problems.push(
            problem.hint("change the quota in the workspace, and remove it from the document"),
        );
        return Vec::new();
    }

    let mut lines = Vec::new();
    for mut field in fields {
        let line = format!(
            "namespaces/{}{} {}",
            desired.name,
            field.path,
            field.describe_change()
        );
        let setting = setting_path(desired) + &field.path;
        field.path = format!("/namespaces/{index}{}", field.path);
        if changes.add_field(stored, setting, &field) {
            lines.push(line);
        }
    }
    lines
}
