//! The machine pools document (`pools.yaml`), which needs only MAAS.

use super::SecretSource;
use super::cluster::{
    SCHEMA_VERSION, default_schema_version, read_document_root, read_schema_version,
};
use super::maintenance_window::{self, MaintenanceWindow};
use super::reader::{Located, New, Read};
use super::repair::Repair;
use super::template::revision;
use super::tree::Node;
use crate::prelude::*;
use crate::{
    ClusterSpec, Code, Desired, Erase, Finding, OnDrainDeadline, Pct, PoolSpec, Rev, Severity,
    Strategy, validate,
};

/// Desired configuration of one or more machine pools: the contents of `pools.yaml`.
///
/// A machine pool is a group of MAAS machines that run the same image. Applying the document allocates and deploys
/// missing machines, replaces outdated machines and releases surplus machines. It requires neither Palette nor
/// Kubernetes.
#[data(exhaustive, Eq, New, Read)]
#[serde(deny_unknown_fields)]
pub struct PoolsDocument {
    /// Version of the document format, which must be 1. Default: 1.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = 1)))]
    #[serde(default = "default_schema_version")]
    #[read(with = read_schema_version, new = SCHEMA_VERSION)]
    pub schema_version: u32,
    /// Name of this set of machine pools: 1 to 63 lowercase letters, digits and dashes. palette-maas records the name
    /// on each machine in MAAS, to identify the machines that belong to the document.
    #[cfg_attr(feature = "schema", schemars(regex(pattern = "^[a-z0-9-]{1,63}$")))]
    pub name: String,
    /// The machine pools to manage.
    pub pools: Vec<MachinePool>,
    /// Maximum number of machines that MAAS deploys at the same time, across all pools. Choose a number of simultaneous
    /// deployments that your network and image servers can handle. Default: 10.
    #[serde(default = "default_max_concurrent_deploys")]
    #[cfg_attr(feature = "schema", schemars(range(min = 1)))]
    pub max_concurrent_deploys: u32,
    /// Maximum number of in-use machines that one `apply` may release or redeploy. If the plan exceeds this limit,
    /// `apply` fails before it changes anything. The limit is a number, or a percentage of the current machines
    /// (rounded down). Default: no limit.
    pub max_lost: Option<Pct>,
    /// Kubernetes cluster in which the machines are worker nodes. If you set `kubernetes`, each node is drained before
    /// its machine is released or redeployed. Your `user_data` must join the machines to the cluster.
    pub kubernetes: Option<KubernetesWorkers>,
    /// Periods in which rolling updates, scale-downs and restarts may start to take a healthy machine out of service.
    /// Growth and the repair of unhealthy machines continue outside them. Default: any time.
    pub maintenance_windows: Option<Vec<MaintenanceWindow>>,
}

/// Connection to the Kubernetes cluster in which the machines of the pools are worker nodes.
#[data(exhaustive, Eq, New, Read)]
#[serde(deny_unknown_fields)]
pub struct KubernetesWorkers {
    /// Path to a kubeconfig file, relative to the document. The kubeconfig must authenticate with a token, a client
    /// certificate or an `exec` credential plugin.
    pub kubeconfig: String,
    /// Name of the kubeconfig context to use. Default: the current context.
    pub context: Option<String>,
}

/// A group of MAAS machines that are deployed with the same image and user data.
#[data(exhaustive, Eq, New, Read)]
#[serde(deny_unknown_fields)]
pub struct MachinePool {
    /// Name of the pool: 1 to 63 lowercase letters, digits and dashes. The name must be unique in the document.
    #[cfg_attr(feature = "schema", schemars(regex(pattern = "^[a-z0-9-]{1,63}$")))]
    pub name: String,
    /// Number of machines in the pool. If `min_size` and `max_size` are set, a new `size` still applies. You can also
    /// resize the pool with `palette-maas pools scale`.
    pub size: u32,
    /// Minimum size to which `palette-maas pools scale` can scale the pool. If you set this field, also set `max_size`.
    /// The minimum must be at least 1, because palette-maas stores the pool's desired size on one of its machines in
    /// MAAS.
    #[cfg_attr(feature = "schema", schemars(range(min = 1)))]
    pub min_size: Option<u32>,
    /// Maximum size to which `palette-maas pools scale` can scale the pool. If you set this field, also set `min_size`.
    pub max_size: Option<u32>,
    /// Constraints for allocating MAAS machines. Default: any machine in the MAAS resource pool `default`.
    #[or_default]
    pub machines: MachineConditions,
    /// MAAS image to deploy, such as `ubuntu/noble`. Changing the image replaces the pool's machines.
    pub image: String,
    /// The machines' cloud-init user data: either a file path relative to the document, or inline multi-line text.
    /// Changing the user data's content replaces the pool's machines.
    #[sensitive]
    pub user_data: Option<String>,
    /// Secrets for the user data, by name, such as `{JOIN_TOKEN: {env: KUBEADM_TOKEN}}`. Each deployment reads them and
    /// replaces `${NAME}` in `user_data`. A `file` is relative to the document. A new value replaces no machine.
    /// Default: none.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    #[sensitive]
    pub user_data_secrets: BTreeMap<String, SecretSource>,
    /// Deploy the image to memory (ephemeral deployment) without writing to the disks. In-memory deployment requires at
    /// least 16 GiB of memory. The minimum MAAS version is 3.5.10, 3.6.3 or 3.7.1, depending on the release series.
    /// Default: `false`.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub in_memory: bool,
    /// Names or tags of MAAS testing scripts that a machine must pass before it is deployed. A machine that fails a
    /// test is marked Broken, and another machine is allocated instead. Default: none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub tests: Vec<String>,
    /// Strategy for replacing outdated machines: `expand_first`, `contract_first`, or `custom` with `max_surge` and
    /// `max_unavailable`. Default: `expand_first`.
    #[or_default]
    pub rolling_update: Strategy,
    /// Maximum number of machines that are replaced at the same time. Default: 1.
    #[serde(default = "default_max_parallel")]
    #[cfg_attr(feature = "schema", schemars(range(min = 1)))]
    pub max_parallel: u32,
    /// Redeploy an outdated machine instead of replacing it with a different machine. Redeploying the same machine
    /// requires `rolling_update: contract_first` and a MAAS admin API key. Default: `false`.
    #[or_default]
    pub same_machine: bool,
    /// Disks whose data is preserved when a machine is redeployed, such as `sdb`. Use the disk names that MAAS shows
    /// when the pool first keeps them. This field requires `same_machine: true`. Default: none.
    #[or_default]
    pub keep_disks: Vec<String>,
    /// How MAAS erases the disks when a machine is released: `none`, `quick` or `secure`. Default: `none`.
    #[or_default]
    pub erase: Erase,
    /// Readiness check for deployed machines. By default, a machine is ready as soon as it is deployed.
    #[or_default]
    pub ready: ReadyCheck,
    /// Repair steps to try on an unreachable machine before it is replaced. Default: no repair.
    pub repair: Option<Repair>,
    /// Time allowed for draining a node, in seconds. This field applies only if the document has a `kubernetes`
    /// section. Default: 900.
    #[serde(default = "default_ready_timeout_s")]
    pub drain_deadline_s: u32,
    /// Action to take if draining a node takes longer than `drain_deadline_s`: `wait` for the drain, or `force` the
    /// deletion of the remaining pods. Default: `wait`.
    #[or_default]
    pub on_drain_deadline: OnDrainDeadline,
}

/// Readiness check for the deployed machines of a pool.
#[data(exhaustive, Eq, New, Read)]
#[serde(deny_unknown_fields)]
pub struct ReadyCheck {
    /// TCP port that must accept connections, on any of a machine's IP addresses, before the machine counts as ready.
    /// Default: no port check.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = 65535)))]
    pub port: Option<u32>,
    /// Time that a new machine has to become ready after deployment, in seconds. A machine that is not ready in time is
    /// released, and another machine is deployed instead. Default: 900.
    #[serde(default = "default_ready_timeout_s")]
    #[cfg_attr(feature = "schema", schemars(range(min = 1)))]
    pub within_s: u32,
    /// Replace an in-use machine after it has failed the readiness check for this many seconds. With `same_machine`,
    /// the failing machine is redeployed instead of replaced. Default: never.
    #[cfg_attr(feature = "schema", schemars(range(min = 1)))]
    pub replace_after_s: Option<u32>,
}

impl Default for ReadyCheck {
    fn default() -> Self {
        Self {
            port: None,
            within_s: default_ready_timeout_s(),
            replace_after_s: None,
        }
    }
}

fn default_ready_timeout_s() -> u32 {
    900
}

fn default_max_parallel() -> u32 {
    1
}

fn default_max_concurrent_deploys() -> u32 {
    10
}

/// Constraints that a MAAS machine must meet to be allocated to a machine pool. Every constraint is optional.
#[data(exhaustive, Eq, New, Read)]
#[serde(default, deny_unknown_fields)]
pub struct MachineConditions {
    /// MAAS resource pool to allocate machines from. An empty string allows machines from any resource pool. Default:
    /// `default`.
    #[serde(default = "default_resource_pool")]
    pub resource_pool: String,
    /// MAAS availability zones to spread the machines across. Default: any zone.
    #[or_default]
    pub availability_zones: Vec<String>,
    /// Minimum number of CPU cores that a machine must have. Default: no minimum.
    #[or_default]
    pub min_cpu: u32,
    /// Minimum memory that a machine must have, in MiB. Default: no minimum.
    #[or_default]
    pub min_memory_mib: u32,
    /// Minimum size of a machine's boot disk, in GB (10⁹ bytes). Default: no minimum.
    #[or_default]
    pub min_disk_gb: u32,
    /// CPU architecture that a machine must have, in MAAS notation, such as `amd64/generic`. Default: any architecture.
    pub arch: Option<String>,
    /// MAAS tags that a machine must have. A machine needs all of the listed tags. Default: none.
    #[or_default]
    pub tags: Vec<String>,
}

fn default_resource_pool() -> String {
    "default".to_string()
}

impl Default for MachineConditions {
    fn default() -> Self {
        Self {
            resource_pool: default_resource_pool(),
            availability_zones: Vec::new(),
            min_cpu: 0,
            min_memory_mib: 0,
            min_disk_gb: 0,
            arch: None,
            tags: Vec::new(),
        }
    }
}

impl PoolSpec {
    /// Sets all of the pool's machine constraints from `conditions`.
    #[must_use]
    pub fn machines(self, conditions: impl Into<MachineConditions>) -> Self {
        let conditions = conditions.into();
        Self {
            resource_pool: conditions.resource_pool,
            azs: conditions.availability_zones,
            min_cpu: conditions.min_cpu,
            min_mem_mib: conditions.min_memory_mib,
            min_disk_gb: conditions.min_disk_gb,
            arch: conditions.arch,
            tags: conditions.tags,
            ..self
        }
    }
}

/// # Examples
///
/// ```
/// # mod palette_maas { pub use lifecycle_core as lifecycle; }
/// use palette_maas::lifecycle::spec::{MachinePool, PoolsDocument};
///
/// let web = MachinePool::new("web", 3, "ubuntu/noble").max_parallel(2);
/// let pools = PoolsDocument::new("lab", vec![web]);
/// assert!(pools.check().is_empty());
/// ```
impl PoolsDocument {
    /// Parses a machine pools document from a tree of YAML or JSON values.
    ///
    /// # Errors
    /// Returns every unknown field, missing field, wrong type and malformed value, in source order.
    pub fn read(root: &Node) -> Result<Self, Vec<Located<Finding>>> {
        read_document_root(root)
    }

    /// Validates the document without contacting MAAS, and returns errors followed by warnings. The path of each
    /// finding is a JSON pointer into the document.
    #[must_use]
    pub fn check(&self) -> Vec<Finding> {
        let mut findings = validate(&Desired {
            clusters: vec![self.plan(&BTreeMap::new())],
            ..Desired::default()
        });
        for finding in &mut findings {
            let path = finding.path.replacen("/clusters/0/workers", "/pools", 1);
            finding.path = path.replacen("/clusters/0/id", "/name", 1);
        }

        if self.max_concurrent_deploys == 0 {
            let message = "`max_concurrent_deploys` must be at least 1";
            let finding = Finding::new(Code::Invalid, "/max_concurrent_deploys", message);
            findings.push(finding.hint("set it to 1 or more, or remove it to use the default"));
        }

        let pools = self.pools.iter().enumerate();
        findings.extend(pools.filter_map(|(index, pool)| pool.first_field_error(index)));
        findings.extend(
            self.maintenance_windows
                .iter()
                .flat_map(|windows| maintenance_window::validate_windows(windows)),
        );

        for (index, pool) in self.pools.iter().enumerate() {
            if pool.repair.as_ref().is_some_and(|repair| repair.fence) && self.kubernetes.is_none()
            {
                let finding = Finding::new(
                    Code::Invalid,
                    format!("/pools/{index}/repair/fence"),
                    "`fence` requires a `kubernetes` section",
                );
                findings.push(finding.hint("add `kubernetes.kubeconfig`, or remove `fence`"));
            }
        }

        findings.stable_sort_by_key(|finding| finding.severity != Severity::Error);
        findings
    }

    /// Maps each revision that an up-to-date machine may have to the equivalent revision in [`plan`](Self::plan).
    ///
    /// A machine's revision is stored in MAAS when the machine is deployed. A stored revision may hash `user_data` byte
    /// for byte, so equivalent content can have several revisions. Look up a stored revision in this map before you
    /// compare it. A revision that is not in the map belongs to a different configuration.
    ///
    /// ```
    /// # mod palette_maas { pub use lifecycle_core as lifecycle; }
    /// use std::collections::BTreeMap;
    ///
    /// use palette_maas::lifecycle::spec::PoolsDocument;
    ///
    /// let document: PoolsDocument = serde_json::from_value(serde_json::json!({
    ///     "schema_version": 1, "name": "lab",
    ///     "pools": [{"name": "web", "size": 1, "image": "ubuntu/noble", "user_data": "cloud.yaml"}],
    /// }))?;
    /// let text = |text: &str| BTreeMap::from([("web".to_owned(), text.to_owned())]);
    /// let today = document.plan(&text("#cloud-config\npackages: [jq]\n")).workers[0].revision.clone();
    /// assert_eq!(document.revisions(&text("#cloud-config\r\npackages: [jq]"))[&today], today);
    /// # Ok::<(), serde_json::Error>(())
    /// ```
    #[must_use]
    pub fn revisions(&self, user_data: &BTreeMap<String, String>) -> BTreeMap<Rev, Rev> {
        let pools = self.pools.iter();
        let revisions =
            pools.flat_map(|pool| pool.equivalent_revision_pairs(user_data.get(&pool.name)));
        revisions.collect()
    }

    /// Converts the document to a [`ClusterSpec`] that has no control plane. `user_data` maps each pool's name to the
    /// content of its user data, if it has any.
    #[must_use]
    pub fn plan(&self, user_data: &BTreeMap<String, String>) -> ClusterSpec {
        let mut spec = ClusterSpec::new(self.name.clone());
        let pools = self.pools.iter();
        let pools = pools.map(|pool| pool.to_pool_spec(user_data.get(&pool.name)));
        spec.workers = pools.collect();
        spec
    }

    /// Returns a short hash of the desired state, which lets two processes check that they are applying equivalent
    /// documents.
    ///
    /// The hash depends on the content of the user data, not on its file path. Pass the same `user_data` as to
    /// [`PoolsDocument::plan`].
    #[must_use]
    pub fn fingerprint(&self, user_data: &BTreeMap<String, String>) -> String {
        let mut wanted = self.clone();
        wanted.kubernetes = None;
        wanted.max_lost = None;
        wanted.maintenance_windows = None;
        wanted.pools.stable_sort_by(|a, b| a.name.cmp(&b.name));

        for pool in &mut wanted.pools {
            pool.user_data = None;
            pool.user_data_secrets.clear();
            pool.repair = None;
            // Scaling a pool within its bounds does not count as a change to the document.
            if let Some((least, _)) = pool.bounds() {
                pool.size = least;
            }
            let machines = &mut pool.machines;
            for list in [
                &mut machines.availability_zones,
                &mut machines.tags,
                &mut pool.keep_disks,
                &mut pool.tests,
            ] {
                list.sort();
                list.dedup();
            }
        }

        let plan = wanted.plan(user_data);
        revision(&(wanted, plan))
    }
}

/// Minimum memory for in-memory deployment, as required by the Cluster API MAAS provider.
pub(super) const IN_MEMORY_DEPLOY_MIN_MIB: u32 = 16_384;

/// Returns the variants of a text that editors may produce: LF or CRLF, with or without a byte order mark, and with up
/// to three trailing line breaks.
fn line_ending_and_bom_variants(text: &str) -> Vec<String> {
    const MAX_BLANK_LINES: usize = 3;
    let meant = super::user_data(text);
    let lines: Vec<&str> = meant.lines().collect();
    let mut spellings = vec![text.to_owned()];
    for line_end in ["\n", "\r\n"] {
        let mut spelling = lines.join(line_end);
        for _ in 0..=MAX_BLANK_LINES {
            spellings.push(format!("\u{feff}{spelling}"));
            spellings.push(spelling.clone());
            spelling.push_str(line_end);
        }
    }
    spellings
}

impl MachinePool {
    /// Returns the first invalid value or conflicting combination of fields.
    fn first_field_error(&self, index: usize) -> Option<Finding> {
        let is_wrong = |port: u32| !(1..=65535).contains(&port);
        let keeps = !self.keep_disks.is_empty();

        let (field, message, hint) = if self.ready.port.is_some_and(is_wrong) {
            ("ready/port", "`port` must be between 1 and 65535", "")
        } else if self.same_machine && self.rolling_update != Strategy::ContractFirst {
            let message = "`same_machine` requires Contract First, because a machine must leave the pool to be redeployed";
            let hint = "set `rolling_update: contract_first`";
            ("rolling_update", message, hint)
        } else if keeps && !self.same_machine {
            let message = "`keep_disks` requires `same_machine`";
            (
                "keep_disks",
                message,
                "set `same_machine: true` and `rolling_update: contract_first`",
            )
        } else if keeps && self.in_memory {
            let message = "`keep_disks` cannot be combined with `in_memory`, which does not write to the disks";
            ("keep_disks", message, "remove `keep_disks`")
        } else if let Some((message, hint)) = self.secrets_error() {
            ("user_data_secrets", message, hint)
        } else if let Some(found) = self.size_bounds_error() {
            found
        } else if keeps && self.erase != Erase::None {
            let message = "`erase` cannot be combined with `keep_disks`";
            ("erase", message, "remove `erase` or `keep_disks`")
        } else {
            let repair = self.repair.as_ref()?;
            let mut finding = repair.first_field_error(self.ready.replace_after_s)?;
            finding.path = format!("/pools/{index}/{}", finding.path);
            return Some(finding);
        };

        let path = format!("/pools/{index}/{field}");
        Some(Finding::new(Code::Invalid, path, message).hint(hint))
    }

    /// Returns `(min_size, max_size)` if both are set, which means that the pool can be scaled without editing the
    /// document.
    #[must_use]
    pub fn bounds(&self) -> Option<(u32, u32)> {
        self.min_size.zip(self.max_size)
    }

    /// Replaces the placeholders in the pool's user data with a plain word, for a check that cannot read the secrets.
    #[doc(hidden)]
    #[must_use]
    pub fn insert_stand_ins(&self, user_data: &str) -> String {
        let names = self.user_data_secrets.keys();
        names.fold(user_data.to_owned(), |text, name| {
            text.replace(&format!("${{{name}}}"), "secret")
        })
    }

    /// Validates `user_data_secrets`. Returns the message and hint of the error.
    fn secrets_error(&self) -> Option<(&'static str, &'static str)> {
        let is_name = |name: &str| {
            !name.is_empty()
                && name
                    .bytes()
                    .all(|byte| byte.is_ascii_alphanumeric() || byte == b'_')
        };
        self.user_data_secrets.iter().find_map(|(name, source)| {
            if self.user_data.is_none() {
                Some((
                    "`user_data_secrets` requires `user_data`",
                    "add `user_data`, or remove `user_data_secrets`",
                ))
            } else if !is_name(name) {
                Some((
                    "the name of a secret may have only letters, digits and `_`",
                    "use a name such as `JOIN_TOKEN`",
                ))
            } else {
                (*source == SecretSource::Prompt).then_some((
                    "a deployment cannot prompt for a secret",
                    "use `{env: NAME}` or `{file: PATH}`",
                ))
            }
        })
    }

    /// Validates `min_size` and `max_size`. Returns the field, message and hint of the error.
    fn size_bounds_error(&self) -> Option<(&'static str, &'static str, &'static str)> {
        match (self.min_size, self.max_size) {
            (None, None) => None,
            (Some(_), None) => Some((
                "min_size",
                "`min_size` requires `max_size`",
                "add `max_size`",
            )),
            (None, Some(_)) => Some((
                "max_size",
                "`max_size` requires `min_size`",
                "add `min_size`",
            )),
            (Some(0), _) => {
                let message = "`min_size` must be at least 1, because the pool's size is stored on one of its machines";
                Some(("min_size", message, "set `min_size` to 1 or more"))
            }
            (Some(least), Some(most)) => (least > most).then_some((
                "max_size",
                "`max_size` is less than `min_size`",
                "set `max_size` to at least `min_size`",
            )),
        }
    }

    /// Returns the hash of the pool's image, user data and `in_memory` setting.
    fn revision_hash(&self, user_data: Option<&String>) -> Rev {
        let meant = user_data.map(|text| super::user_data(text));
        self.revision_for_image(&self.image, meant.as_ref())
    }

    /// Returns the revision for the given image name and user data.
    fn revision_for_image(&self, image: &str, text: Option<&String>) -> Rev {
        let mut parts = vec![Some(image), text.map(String::as_str)];
        // Stored revisions lack the following fields, so they are hashed only if set. Otherwise every deployed machine would become
        // outdated.
        if self.in_memory {
            parts.push(Some("in_memory"));
        }
        revision(&parts)
    }

    /// Returns the equivalent names of the image, with and without the operating system prefix.
    pub(super) fn equivalent_image_names(&self) -> Vec<String> {
        let image = &self.image;
        let others = match image.split_once('/') {
            Some((_, release)) => vec![release.to_owned()],
            None => ["ubuntu", "custom"]
                .map(|system| format!("{system}/{image}"))
                .to_vec(),
        };
        [vec![image.clone()], others].concat()
    }

    /// Returns every equivalent revision, paired with the current revision.
    pub(super) fn equivalent_revision_pairs(&self, user_data: Option<&String>) -> Vec<(Rev, Rev)> {
        let today = self.revision_hash(user_data);
        let mut texts: Vec<Option<String>> = vec![user_data.map(|text| super::user_data(text))];
        let spellings = user_data.map_or_else(Vec::new, |text| line_ending_and_bom_variants(text));
        texts.extend(spellings.into_iter().map(Some));
        let images = self.equivalent_image_names();
        let all = images.iter().flat_map(|image| {
            texts
                .iter()
                .map(|text| self.revision_for_image(image, text.as_ref()))
        });
        all.map(|revision| (revision, today.clone())).collect()
    }

    fn to_pool_spec(&self, user_data: Option<&String>) -> PoolSpec {
        let mut machines = self.machines.clone();
        if self.in_memory {
            machines.min_memory_mib = machines.min_memory_mib.max(IN_MEMORY_DEPLOY_MIN_MIB);
        }
        PoolSpec {
            revision: self.revision_hash(user_data),
            strategy: self.rolling_update,
            max_parallel: self.max_parallel,
            erase: self.erase,
            // The driver handles the deadline: it deletes the pods and lets them terminate before it releases the
            // machine.
            drain_deadline_s: self.drain_deadline_s,
            min_cpu: self.machines.min_cpu.max(1),
            ..PoolSpec::worker(&*self.name, self.size).machines(machines)
        }
    }
}
