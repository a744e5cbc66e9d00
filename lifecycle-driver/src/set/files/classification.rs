//! Decides from its top-level keys whether a file in a directory is meant to be a document. Performs no I/O.
//!
//! Skipping a document would hide its mistake, so a file is skipped only if it is clearly something else.

use std::path::Path;

use lifecycle_core::spec::tree::Node;
use sdk_transport::text::spelling::edit_distance;
use serde_json::{Map, Value};

use super::other_files::OtherFile;
use crate::document::{is_blank, read_trees, split_documents};

/// Top-level fields of documents that other tools rarely have.
const DISTINCTIVE_FIELDS: [&str; 13] = [
    "addon_profiles",
    "cloud_account",
    "cluster_profile",
    "control_plane",
    "maas",
    "machines",
    "maintenance_windows",
    "managed_by",
    "max_lost",
    "packs",
    "pools",
    "schema_version",
    "workers",
];

/// The other top-level fields of documents.
const COMMON_FIELDS: [&str; 33] = [
    "addons",
    "deletion_protection",
    "description",
    "domain",
    "features",
    "image",
    "image_registry",
    "kubernetes",
    "kubernetes_version",
    "machine_management",
    "max_concurrent_deploys",
    "name",
    "namespaces",
    "network",
    "node_affinity",
    "ntp_servers",
    "on_no_spare",
    "palette",
    "pause_agent_upgrades",
    "project",
    "proxy",
    "role_bindings",
    "scope",
    "size",
    "ssh_keys",
    "tags",
    "time_zone",
    "type",
    "ubuntu_pro_token",
    "update_order",
    "variables",
    "version",
    "vm_hosts",
];

const MACHINE_FIELDS: [&str; 10] = [
    "bcaches",
    "bonds",
    "bridges",
    "disks",
    "hostname",
    "interfaces",
    "power_type",
    "raids",
    "vlans",
    "volume_groups",
];

/// Fields of plans and results.
const OUTPUT_FIELDS: [&str; 3] = ["agreement", "blockers", "look"];

pub(super) const EMPTY: &str = "empty";
pub(super) const UNKNOWN: &str = "not a palette-maas document";
const REGION_SNAPSHOT: &str = "a region snapshot";

/// What a file is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum FileKind {
    /// It has at least one document, which may be invalid.
    Document,
    /// It may be a document with a mistake, or the file of another tool.
    Ambiguous,
    /// It has the fields of a document, but SOPS has encrypted their values.
    EncryptedDocument,
    /// It is what the description says, such as `a kustomization`.
    Other(&'static str),
}

pub(super) fn classify(text: &str, file: &str) -> FileKind {
    if is_blank(text) {
        return FileKind::Other(EMPTY);
    }
    if let Some(kind) = classify_start(text) {
        return kind;
    }

    let parts = split_documents(text).unwrap_or_else(|_| vec![text.into()]);
    let shapes: Vec<Shape> = parts.iter().flat_map(|part| Shape::read(part)).collect();
    if let Some(shape) = shapes.iter().find(|shape| shape.is_document()) {
        return if shape.has("sops") {
            FileKind::EncryptedDocument
        } else {
            FileKind::Document
        };
    }
    if let Some(other) = OtherFile::identify(text, file) {
        return FileKind::Other(other.description);
    }

    let kinds: Vec<FileKind> = shapes.iter().map(|shape| shape.classify(file)).collect();
    let mut doubtful = [FileKind::Document, FileKind::Ambiguous].into_iter();
    let doubtful = doubtful.find(|kind| kinds.contains(kind));
    let kind = doubtful.or(kinds.first().copied());
    kind.unwrap_or(FileKind::Other(EMPTY))
}

/// Recognizes a region snapshot, which can be too large to read, by its first bytes.
pub(super) fn classify_start(text: &str) -> Option<FileKind> {
    let rest = text.strip_prefix("{\"version\":")?;
    let (list, _) = rest.split_once(":[")?;
    list.ends_with("/\"")
        .then_some(FileKind::Other(REGION_SNAPSHOT))
}

/// The top-level keys of one YAML document, or of one item of a list.
struct Shape {
    keys: Vec<String>,
    /// Whether the text is a valid mapping, so that `keys` are complete.
    is_mapping: bool,
    /// Whether one of its values has the shape of a document, as after a wrong indentation.
    wraps_document: bool,
}

impl Shape {
    fn read(text: &str) -> Vec<Self> {
        let Ok(trees) = read_trees(text) else {
            return vec![Self::guess(text)];
        };

        let values = trees
            .iter()
            .map(Node::to_json)
            .flat_map(|value| match value {
                Value::Array(items) => items,
                value => vec![value],
            });
        let shapes = values.filter_map(|value| match value {
            Value::Object(fields) => Some(Self::of_mapping(&fields)),
            Value::Null => None,
            _ => Some(Self::guess(text)),
        });
        shapes.collect()
    }

    fn of_mapping(fields: &Map<String, Value>) -> Self {
        let shape = |fields: &Map<String, Value>| Self {
            keys: fields.keys().map(|key| normalize(key)).collect(),
            is_mapping: true,
            wraps_document: false,
        };
        let mut inner = fields.values().filter_map(Value::as_object);
        Self {
            wraps_document: inner.any(|fields| shape(fields).is_document()),
            ..shape(fields)
        }
    }

    /// Takes the keys of the least indented lines, for text that cannot be parsed.
    fn guess(text: &str) -> Self {
        let entries = text.lines().filter_map(|line| {
            let (key, _) = line.trim_start().split_once(':')?;
            let key = key.trim_matches(['{', '"', '\'', ' ']);
            let is_key = key
                .chars()
                .all(|character| character.is_alphanumeric() || "_-".contains(character));
            is_key.then(|| (line.len() - line.trim_start().len(), normalize(key)))
        });
        let entries: Vec<(usize, String)> = entries.collect();

        let top_level = entries.iter().map(|(indent, _)| *indent).min();
        let entries = entries
            .into_iter()
            .filter(|(indent, _)| Some(*indent) == top_level);
        Self {
            keys: entries.map(|(_, key)| key).collect(),
            is_mapping: false,
            wraps_document: false,
        }
    }

    fn has(&self, field: &str) -> bool {
        self.keys.contains(&normalize(field))
    }

    fn count_resembling(&self, fields: &[&str]) -> usize {
        let resembles = |key: &&String| {
            let mut fields = fields.iter();
            fields.any(|field| edit_distance(key, &normalize(field)) <= 1)
        };
        self.keys.iter().filter(resembles).count()
    }

    fn has_name(&self) -> bool {
        self.count_resembling(&["name"]) > 0
    }

    /// Returns whether it has so much of a document that no other evidence counts. A saved plan has a name too.
    fn is_document(&self) -> bool {
        let distinctive = self.count_resembling(&DISTINCTIVE_FIELDS);
        let is_output = OUTPUT_FIELDS.into_iter().any(|key| self.has(key));
        distinctive + usize::from(self.has_name()) >= 2 && !is_output
    }

    /// Classifies a shape for which [`Self::is_document`] is false.
    fn classify(&self, file: &str) -> FileKind {
        if let Some(description) = self.identify() {
            return FileKind::Other(description);
        }

        let distinctive = self.count_resembling(&DISTINCTIVE_FIELDS);
        let known = distinctive + self.count_resembling(&COMMON_FIELDS);
        let is_mostly_known = known * 2 > self.keys.len();
        match identify_by_name(file) {
            Some(_) if distinctive > 0 && is_mostly_known => FileKind::Ambiguous,
            Some(description) => FileKind::Other(description),
            None if self.has_name() && known >= self.keys.len() => FileKind::Document,
            None if self.has_name() || distinctive > 0 || is_mostly_known => FileKind::Ambiguous,
            None if self.is_mapping && !self.wraps_document => FileKind::Other(UNKNOWN),
            None => FileKind::Ambiguous,
        }
    }

    fn identify(&self) -> Option<&'static str> {
        let has_any = |keys: &[&str]| keys.iter().any(|key| self.has(key));
        Some(if self.has("sops") {
            "a SOPS file"
        } else if self.has("apiVersion") && self.has("kind") {
            "a Kubernetes manifest"
        } else if self.has("machines/") {
            REGION_SNAPSHOT
        } else if has_any(&OUTPUT_FIELDS) {
            "the output of a command"
        } else if self.has("jobs") {
            "a CI workflow"
        } else if self.has("hosts") && has_any(&["tasks", "roles"]) {
            "an Ansible playbook"
        } else if has_any(&MACHINE_FIELDS) && !self.has_name() && !self.has("pools") {
            "a machine description"
        } else {
            return None;
        })
    }
}

/// Makes `control_plane`, `controlPlane` and `control-plane` equal.
fn normalize(key: &str) -> String {
    key.to_lowercase().replace(['_', '-'], "")
}

fn identify_by_name(file: &str) -> Option<&'static str> {
    let stem = Path::new(file).file_stem()?.to_str()?;
    Some(match stem {
        "kustomization" => "a kustomization",
        "renovate" => "a configuration of Renovate",
        "Chart" => "the metadata of a Helm chart",
        "package" | "package-lock" => "a file of npm",
        "compose" | "docker-compose" => "a Compose file",
        _ if stem.split(['-', '_', '.']).any(|word| word == "values") => "a file of Helm values",
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_of_other_tools_are_skipped() {
        for (file, text, description) in [
            ("old.yaml", "# name: old\n---\n", "empty"),
            ("deletion.json", "", "empty"),
            (
                "kustomization.yaml",
                "resources: [a.yaml]",
                "a kustomization",
            ),
            (
                "values-prod.yaml",
                "name: a\nimage: {tag: b}",
                "a file of Helm values",
            ),
            (
                "nginx.yaml",
                "replicaCount: 2\nimage: {tag: b}",
                "not a palette-maas document",
            ),
            ("key.yaml", "token: ENC[a]\nsops: {mac: b}", "a SOPS file"),
            (
                "renovate.json",
                r#"{"extends": ["a"], "description": "b"}"#,
                "a configuration of Renovate",
            ),
            (
                "package.json",
                r#"{"name": "a", "version": "1.0.0"}"#,
                "a file of npm",
            ),
            (
                "node12.yaml",
                "hostname: node12\npool: default\ndomain: maas",
                "a machine description",
            ),
            (
                "region.json",
                "{\"version\":1,\n\"domains/\":[\n",
                REGION_SNAPSHOT,
            ),
            (
                "region.json",
                r#"{ "version": 1, "machines/": [] }"#,
                REGION_SNAPSHOT,
            ),
            ("ci.yaml", "name: CI\non: push\njobs: {}", "a CI workflow"),
            (
                "site.yaml",
                "- {name: a, hosts: all, tasks: []}",
                "an Ansible playbook",
            ),
            (
                "pod.yaml",
                "apiVersion: v1\nkind: Pod\n{{- if .Values.a }}\n",
                "a Kubernetes manifest",
            ),
            (
                "init.yaml",
                "## template: jinja\n#cloud-config\nruncmd: [{{ a }}",
                "cloud-init user data",
            ),
            (
                "deletion.json",
                r#"{"name": "a", "machines": [], "blockers": []}"#,
                "the output of a command",
            ),
        ] {
            assert_eq!(classify(text, file), FileKind::Other(description), "{text}");
        }
    }

    #[test]
    fn document_with_a_mistake_is_not_skipped_under_any_file_name() {
        for text in [
            "name: lab\npools: []",
            "nmae: lab\npools: []",
            "name: lab\npool: []",
            "Name: shop\ncontrolPlane: {}",
            "name: lab\npools: [\n",
            "name: lab\npools:\n\t- name: web",
            "- name: lab\n  pools: []",
            "apiVersion: v1\nkind: Pools\nname: lab\npools: []",
            "#cloud-config\nname: lab\npools: []",
            "{\n  \"name\": \"lab\"\n  \"pools\": []\n}",
            "<<<<<<< HEAD\nname: lab\n=======\nname: lib\n>>>>>>> main\npools: []",
            "apiVersion: v1\nkind: Pod\n---\nname: lab\npools: []",
        ] {
            for file in ["lab.yaml", "values.yaml", "kustomization.yaml"] {
                assert_eq!(classify(text, file), FileKind::Document, "{file}: {text}");
            }
        }
    }

    #[test]
    fn file_that_could_be_either_is_ambiguous() {
        for text in [
            "pools: []",
            "name: web\nreplicas: 2",
            "domain: a\nsize: 1",
            "just text",
            "[a, b",
            "spec:\n  name: lab\n  pools: []",
        ] {
            assert_eq!(classify(text, "a.yaml"), FileKind::Ambiguous, "{text}");
        }
    }

    #[test]
    fn every_field_of_a_document_is_known() {
        let schemas = Path::new(env!("CARGO_MANIFEST_DIR")).join("../lifecycle-core/schemas");
        for kind in ["cluster", "gateway", "pools", "profile"] {
            let text = std::fs::read_to_string(schemas.join(format!("{kind}-document.json")));
            let schema: Value = serde_json::from_str(&text.unwrap()).unwrap();
            for field in schema["properties"].as_object().unwrap().keys() {
                let is_known =
                    DISTINCTIVE_FIELDS.contains(&&**field) || COMMON_FIELDS.contains(&&**field);
                assert!(is_known || field.starts_with('$'), "{kind}: {field}");
            }
        }
    }
}
