//! The fields that ask for something which a back end cannot do. `apply` refuses to give them a new value.
//!
//! A field that only checks read, such as `max_parallel`, is not among them.

use serde_json::Value;

use super::template::revision;
use super::{ClusterDocument, GatewayDocument, MachineRequirements, WorkerPoolDocument};
use crate::ManagedBy::{ClusterApi, Palette};
use crate::prelude::*;
use crate::{Code, Finding, ManagedBy};

/// Stands for the control plane and for each worker pool in the path of a field.
const POOL: &str = "POOL";

/// A field that a back end ignores.
#[derive(Debug)]
pub struct IgnoredField {
    /// The JSON pointer of the field. `POOL` stands for any pool.
    pub path: &'static str,
    /// What the back end does instead.
    pub reason: &'static str,
    /// How to get the effect.
    pub remedy: &'static str,
}

const fn field(path: &'static str, reason: &'static str, remedy: &'static str) -> IgnoredField {
    IgnoredField {
        path,
        reason,
        remedy,
    }
}

const ERASE_REMEDY: &str = "turn on `enable_disk_erasing_on_release` in the MAAS settings";
const SPREAD_REMEDY: &str =
    "create a MAAS zone for each failure domain, and list it in `availability_zones`";
const DRAIN_REASON: &str = "Palette uses its own drain settings";
const DRAIN_REMEDY: &str = "protect workloads with PodDisruptionBudgets";
const OVERRIDE_REASON: &str = "only Palette merges overrides";

const ON_PALETTE: &[IgnoredField] = &[
    field(
        "/addons",
        "Palette installs only packs",
        "use `addon_profiles`",
    ),
    field("POOL/drain_deadline_s", DRAIN_REASON, DRAIN_REMEDY),
    field("POOL/on_drain_deadline", DRAIN_REASON, DRAIN_REMEDY),
    field(
        "POOL/erase",
        "Palette releases machines with the erasure settings of MAAS",
        ERASE_REMEDY,
    ),
    field(
        "POOL/machines/spread_by",
        "Palette spreads nodes only across zones",
        SPREAD_REMEDY,
    ),
    field(
        "POOL/max_unhealthy",
        "Palette uses its own limit for replacing unhealthy nodes",
        "set `maxUnhealthy` in `health_check_override`",
    ),
];

const ON_CLUSTER_API: &[IgnoredField] = &[
    field(
        "/features/backup_policy",
        "Cluster API runs no backups",
        "install Velero through `addons`",
    ),
    field(
        "/features/machine_management",
        "Cluster API does not patch running nodes",
        "set `image` to a newer image",
    ),
    field(
        "/features/scan_policy",
        "Cluster API runs no compliance scans",
        "run kube-bench or Sonobuoy as a CronJob",
    ),
    field(
        "/namespaces",
        "Cluster API creates no namespaces or quotas",
        "list their manifests in `addons`",
    ),
    field(
        "/pause_agent_upgrades",
        "Cluster API installs no Palette agent",
        "manage the cluster with Palette",
    ),
    field(
        "/role_bindings",
        "Cluster API creates no role bindings",
        "list their manifests in `addons`",
    ),
    field(
        "/time_zone",
        "Cluster API schedules no maintenance",
        "set the nodes' time zone in the image",
    ),
    field(
        "POOL/annotations",
        "only Palette sets annotations on nodes",
        "use `labels`",
    ),
    field(
        "POOL/erase",
        "the MAAS provider releases machines with the erasure settings of MAAS",
        ERASE_REMEDY,
    ),
    field(
        "POOL/health_check_override",
        OVERRIDE_REASON,
        "use `max_unhealthy`",
    ),
    field(
        "POOL/kubeadm_override",
        OVERRIDE_REASON,
        "edit the KubeadmConfigTemplate in the output of `manifests`",
    ),
    field(
        "POOL/machines/spread_by",
        "Cluster API spreads nodes only across zones",
        SPREAD_REMEDY,
    ),
];

const INSTALLER_REASON: &str = "Palette's API has no such setting for a gateway";
const INSTALLER_REMEDY: &str = "install the gateway with Spectro Cloud's installer";

/// The fields of a gateway document that an installation through Palette's API ignores.
pub const IGNORED_GATEWAY_FIELDS: &[IgnoredField] = &[
    field("/image_registry", INSTALLER_REASON, INSTALLER_REMEDY),
    field(
        "/machines/spread_by",
        "Palette spreads nodes only across zones",
        SPREAD_REMEDY,
    ),
    field("/proxy/ca_certificate", INSTALLER_REASON, INSTALLER_REMEDY),
    field("/ubuntu_pro_token", INSTALLER_REASON, INSTALLER_REMEDY),
];

/// Returns the fields of a cluster document that a back end ignores.
#[must_use]
pub const fn ignored_fields(by: ManagedBy) -> &'static [IgnoredField] {
    match by {
        Palette => ON_PALETTE,
        ClusterApi => ON_CLUSTER_API,
        ManagedBy::Engine => &[],
    }
}

/// A value other than the default, which a document gives to an ignored field.
#[derive(Clone, Debug)]
pub struct IgnoredValue {
    /// The JSON pointer into the document.
    pub pointer: String,
    /// The name of the pool that has the field.
    pub pool: Option<String>,
    /// Identifies the field and its value in a record, without showing the value.
    pub id: String,
    /// What the back end does instead.
    pub reason: String,
    /// How to get the effect.
    pub remedy: String,
}

impl IgnoredValue {
    /// Describes the value of a field outside any pool.
    #[must_use]
    pub fn new(pointer: &str, value: &Value, reason: &str, remedy: &str) -> Self {
        Self {
            pointer: pointer.to_owned(),
            pool: None,
            id: format!("ignored{pointer}/{:.8}", revision(value)),
            reason: reason.to_owned(),
            remedy: remedy.to_owned(),
        }
    }

    /// Returns whether the field matters each time that a machine of its pool is released.
    #[must_use]
    pub fn concerns_releases(&self) -> bool {
        self.pointer.ends_with("/erase")
    }

    /// Returns the error with which `apply` refuses the value.
    #[must_use]
    pub fn to_finding(&self) -> Finding {
        let message = match &self.pool {
            Some(pool) => format!("`{}` of pool \"{pool}\" has no effect", self.field_name()),
            None => format!("`{}` has no effect", self.field_name()),
        };
        let message = format!("{message}: {}", self.reason);
        Finding::new(Code::Unsupported, &self.pointer, message).hint(format!(
            "remove the field or undo its edit; to get its effect, {}",
            self.remedy
        ))
    }

    fn field_name(&self) -> String {
        match self.pool {
            Some(_) => self
                .pointer
                .rsplit('/')
                .next()
                .unwrap_or_default()
                .to_owned(),
            None => self.pointer.trim_start_matches('/').replace('/', "."),
        }
    }
}

/// Returns the value of a field, unless it asks for nothing.
fn set_value<'a>(fields: &'a Value, defaults: &Value, pointer: &str) -> Option<&'a Value> {
    let is_empty = |value: &Value| match value {
        Value::Bool(is_set) => !is_set,
        Value::String(text) => text.trim().is_empty(),
        Value::Array(items) => items.is_empty(),
        Value::Object(entries) => entries.is_empty(),
        _ => false,
    };
    fields
        .pointer(pointer)
        .filter(|value| !is_empty(value) && defaults.pointer(pointer) != Some(value))
}

fn values_outside_pools(fields: &Value, ignored: &[IgnoredField]) -> Vec<IgnoredValue> {
    let values = ignored.iter().filter_map(|field| {
        let value = set_value(fields, &Value::Null, field.path)?;
        Some(IgnoredValue::new(
            field.path,
            value,
            field.reason,
            field.remedy,
        ))
    });
    values.collect()
}

/// Returns the values of a cluster document that a back end would ignore.
#[must_use]
pub fn ignored_cluster_values(document: &ClusterDocument, by: ManagedBy) -> Vec<IgnoredValue> {
    let fields = serde_json::to_value(document).unwrap_or_default();
    let mut values = values_outside_pools(&fields, ignored_fields(by));

    let defaults = WorkerPoolDocument::new("", 0, MachineRequirements::new("", 0, 0));
    let defaults = serde_json::to_value(defaults).unwrap_or_default();
    let workers = document.workers.iter().enumerate();
    let workers = workers.map(|(index, pool)| (format!("/workers/{index}"), &pool.name));
    let control_plane = ("/control_plane".to_owned(), &document.control_plane.name);
    for (place, name) in core::iter::once(control_plane).chain(workers) {
        let pool = fields.pointer(&place).unwrap_or(&Value::Null);
        values.extend(ignored_fields(by).iter().filter_map(|field| {
            let pointer = field.path.strip_prefix(POOL)?;
            let value = set_value(pool, &defaults, pointer)?;
            Some(IgnoredValue {
                pointer: format!("{place}{pointer}"),
                pool: Some(name.clone()),
                ..IgnoredValue::new(
                    &format!("/pools/{name}{pointer}"),
                    value,
                    field.reason,
                    field.remedy,
                )
            })
        }));
    }
    values
}

/// Returns the values of a gateway document that an installation would ignore.
#[must_use]
pub fn ignored_gateway_values(document: &GatewayDocument) -> Vec<IgnoredValue> {
    let fields = serde_json::to_value(document).unwrap_or_default();
    values_outside_pools(&fields, IGNORED_GATEWAY_FIELDS)
}
