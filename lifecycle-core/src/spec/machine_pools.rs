//! The document of machine pools on MAAS, without Kubernetes and without Palette.

use super::cluster::{SCHEMA_VERSION, read_root, schema_version, this_version};
use super::reader::{Located, New, Read};
use super::repair::Repair;
use super::template::revision;
use super::tree::Node;
use crate::prelude::*;
use crate::{
    ClusterSpec, Code, Desired, Erase, Finding, OnDrainDeadline, Pct, PoolSpec, Rev, Severity,
    Strategy, validate,
};

/// Pools of machines as a user describes them: so many, with this image.
#[plain(Eq, New, Read)]
#[serde(deny_unknown_fields)]
pub struct PoolsDocument {
    /// Version of this shape: 1, also if it is left out.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = 1)))]
    #[serde(default = "this_version")]
    #[read(with = schema_version, new = SCHEMA_VERSION)]
    pub schema_version: u32,
    /// Whose the machines are; it is written on them in MAAS.
    #[cfg_attr(feature = "schema", schemars(regex(pattern = "^[a-z0-9-]{1,63}$")))]
    pub name: String,
    /// The pools.
    pub pools: Vec<MachinePool>,
    /// How many machines of all pools MAAS deploys at a time: as many as its network and its image servers bear.
    #[serde(default = "ten")]
    #[cfg_attr(feature = "schema", schemars(range(min = 1)))]
    pub max_concurrent_deploys: u32,
    /// `apply` does not begin if more machines in use would be lost: so many, or a share of those that there are, rounded down.
    pub max_lost: Option<Pct>,
    /// The Kubernetes cluster whose workers the machines are: their nodes are drained before they go. Their `user_data` has them join it.
    pub kubernetes: Option<KubernetesWorkers>,
}

/// A Kubernetes cluster whose workers machines are.
#[plain(Eq, New, Read)]
#[serde(deny_unknown_fields)]
pub struct KubernetesWorkers {
    /// A kubeconfig beside the document, with a token or a certificate.
    pub kubeconfig: String,
    /// Its context; absent: the current one.
    pub context: Option<String>,
}

/// A pool of machines.
#[plain(Eq, New, Read)]
#[serde(deny_unknown_fields)]
pub struct MachinePool {
    /// Name of the pool, unique in the document.
    #[cfg_attr(feature = "schema", schemars(regex(pattern = "^[a-z0-9-]{1,63}$")))]
    pub name: String,
    /// Number of machines. With `min_size` and `max_size` the pool begins with it, and `palette-maas pools scale` changes it from then on.
    pub size: u32,
    /// Fewest machines of a pool that can be scaled without its document. At least one: on it stands how many there are to be.
    #[cfg_attr(feature = "schema", schemars(range(min = 1)))]
    pub min_size: Option<u32>,
    /// Most machines of such a pool.
    pub max_size: Option<u32>,
    /// Which machines it takes.
    #[or_default]
    pub machines: MachineConditions,
    /// The image, such as `ubuntu/noble`. Machines with another one are replaced.
    pub image: String,
    /// What cloud-init gets: a file beside the document, or the text itself if it has several lines. Machines with another text are replaced.
    pub user_data: Option<String>,
    /// Whether machines run the image from memory: nothing of it is written to their disks. Needs at least 16 GiB, and MAAS 3.5.10, 3.6.3 or 3.7.1.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub in_memory: bool,
    /// Names or tags of MAAS's testing scripts that a machine has to pass before it is installed. One that fails is marked as broken, and another one is taken.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub tests: Vec<String>,
    /// How outdated machines are replaced: `expand_first`, `contract_first` or `custom` with `max_surge` and `max_unavailable`.
    #[or_default]
    pub rolling_update: Strategy,
    /// How many machines are replaced at a time.
    #[serde(default = "one")]
    #[cfg_attr(feature = "schema", schemars(range(min = 1)))]
    pub max_parallel: u32,
    /// Whether a replaced machine is installed anew itself, instead of another one taking its place. Needs `contract_first`, and an administrator's key.
    #[or_default]
    pub same_machine: bool,
    /// Disks whose content survives when the machine is installed anew, by the names that MAAS shows when the pool first takes the machine. Needs `same_machine`.
    #[or_default]
    pub keep_disks: Vec<String>,
    /// How MAAS erases the disks of a released machine.
    #[or_default]
    pub erase: Erase,
    /// When a deployed machine counts as ready; absent: at once.
    #[or_default]
    pub ready: ReadyCheck,
    /// What may be done with a machine in use that is silent, before it is replaced. Absent: nothing.
    pub repair: Option<Repair>,
    /// With `kubernetes`: seconds that the pods of a node get to leave it.
    #[serde(default = "quarter_of_an_hour")]
    pub drain_deadline_s: u32,
    /// What happens then: the machine waits, or its pods are deleted.
    #[or_default]
    pub on_drain_deadline: OnDrainDeadline,
}

/// When a deployed machine counts as ready.
#[plain(Eq, New, Read)]
#[serde(deny_unknown_fields)]
pub struct ReadyCheck {
    /// A TCP port that has to answer at one of the machine's addresses.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = 65535)))]
    pub port: Option<u32>,
    /// Seconds from its deployment. A new machine that takes longer is given back, and another one is tried.
    #[serde(default = "quarter_of_an_hour")]
    #[cfg_attr(feature = "schema", schemars(range(min = 1)))]
    pub within_s: u32,
    /// Seconds after which a machine in use that is no longer ready is replaced, or installed anew with `same_machine`. Absent: it is left as it is.
    #[cfg_attr(feature = "schema", schemars(range(min = 1)))]
    pub replace_after_s: Option<u32>,
}

impl Default for ReadyCheck {
    fn default() -> Self {
        Self {
            port: None,
            within_s: quarter_of_an_hour(),
            replace_after_s: None,
        }
    }
}

fn quarter_of_an_hour() -> u32 {
    900
}

fn one() -> u32 {
    1
}

fn ten() -> u32 {
    10
}

/// What a machine must be like; every condition can be left out.
#[plain(Eq, New, Read)]
#[serde(default, deny_unknown_fields)]
pub struct MachineConditions {
    /// MAAS resource pool; absent: MAAS's own, `default`. The empty text lets machines of all pools through.
    #[serde(default = "default_pool")]
    pub resource_pool: String,
    /// MAAS zones; empty: any. Machines are spread over them.
    #[or_default]
    pub availability_zones: Vec<String>,
    /// Least number of CPU cores.
    #[or_default]
    pub min_cpu: u32,
    /// Least memory in MiB.
    #[or_default]
    pub min_memory_mib: u32,
    /// Least size of the boot disk in GB (10⁹ bytes).
    #[or_default]
    pub min_disk_gb: u32,
    /// Architecture as MAAS writes it, such as `amd64/generic`; absent: any.
    pub arch: Option<String>,
    /// MAAS tags that a machine must have, all of them.
    #[or_default]
    pub tags: Vec<String>,
}

fn default_pool() -> String {
    "default".to_string()
}

impl Default for MachineConditions {
    fn default() -> Self {
        Self {
            resource_pool: default_pool(),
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
    /// On machines that meet these conditions.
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

impl PoolsDocument {
    /// Reads a document field by field.
    ///
    /// # Errors
    /// Everything that is wrong with the document's shape, in the order of the text.
    pub fn read(root: &Node) -> Result<Self, Vec<Located<Finding>>> {
        read_root(root)
    }

    /// What is wrong or risky about the document in itself, before MAAS is asked. The paths are pointers into the document; errors come first.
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
            let message = "with 0 no machine would ever be deployed";
            let finding = Finding::new(Code::Invalid, "/max_concurrent_deploys", message);
            findings.push(finding.hint("write at least 1, or leave it out"));
        }
        let pools = self.pools.iter().enumerate();
        findings.extend(pools.filter_map(|(index, pool)| pool.contradiction(index)));
        findings.sort_by_key(|finding| finding.severity != Severity::Error);
        findings
    }

    /// The revisions that machines of these pools may carry, each with the one that [`plan`](Self::plan) has for the same today.
    ///
    /// A revision is written on a machine in MAAS when it is made. Earlier releases took it from the text of `user_data` as it was spelled, so that
    /// there are several for one meaning. Whoever reads one off a machine looks it up here first; one that is not here stands for something else.
    ///
    /// ```
    /// use std::collections::BTreeMap;
    ///
    /// use lifecycle_core::spec::PoolsDocument;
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
        let revisions = pools.flat_map(|pool| pool.revisions(user_data.get(&pool.name)));
        revisions.collect()
    }

    /// What the engine plans with: a cluster without a control plane. `user_data` has the texts of the pools that have one, by their names.
    #[must_use]
    pub fn plan(&self, user_data: &BTreeMap<String, String>) -> ClusterSpec {
        let mut spec = ClusterSpec::new(self.name.clone());
        let pools = self.pools.iter();
        let pools = pools.map(|pool| pool.plan(user_data.get(&pool.name)));
        spec.workers = pools.collect();
        spec
    }

    /// A short text that only documents have which want the same: programs tell by it whether they carry out one document. Where the files lie that a
    /// document names does not matter, only what is in them; `user_data` is the same as for [`PoolsDocument::plan`].
    #[must_use]
    pub fn fingerprint(&self, user_data: &BTreeMap<String, String>) -> String {
        let mut wanted = self.clone();
        (wanted.kubernetes, wanted.max_lost) = (None, None);
        wanted.pools.sort_by(|a, b| a.name.cmp(&b.name));
        for pool in &mut wanted.pools {
            (pool.user_data, pool.repair) = (None, None);
            // What it was scaled to is no other document.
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

/// What a machine needs at least to run from memory, by the MAAS provider of Cluster API.
pub(super) const MEMORY_TO_RUN_FROM_MIB: u32 = 16_384;

/// How editors spell a text: its own spelling, and each with line ends and a byte order mark as they write them. None ends it with more blank lines.
fn spellings(text: &str) -> Vec<String> {
    const MOST_BLANK_LINES: usize = 3;
    let meant = super::user_data(text);
    let lines: Vec<&str> = meant.lines().collect();
    let mut spellings = vec![text.to_owned()];
    for line_end in ["\n", "\r\n"] {
        let mut spelling = lines.join(line_end);
        for _ in 0..=MOST_BLANK_LINES {
            spellings.push(format!("\u{feff}{spelling}"));
            spellings.push(spelling.clone());
            spelling.push_str(line_end);
        }
    }
    spellings
}

impl MachinePool {
    /// What cannot be had, or not together.
    fn contradiction(&self, index: usize) -> Option<Finding> {
        let is_wrong = |port: u32| !(1..=65535).contains(&port);
        let keeps = !self.keep_disks.is_empty();
        let (field, message, hint) = if self.ready.port.is_some_and(is_wrong) {
            ("ready/port", "a port is between 1 and 65535", "")
        } else if self.same_machine && self.rolling_update != Strategy::ContractFirst {
            let message = "a machine that is installed anew itself has to go first";
            let hint = "write `rolling_update: contract_first`";
            ("rolling_update", message, hint)
        } else if keeps && !self.same_machine {
            let message = "disks are kept only where the same machine comes back";
            ("keep_disks", message, "write `same_machine: true`")
        } else if keeps && self.in_memory {
            let message = "nothing is written to the disks of machines that run from memory";
            ("keep_disks", message, "leave it out")
        } else if let Some(found) = self.wrong_bounds() {
            found
        } else if keeps && self.erase != Erase::None {
            let message = "disks that are erased cannot be kept";
            ("erase", message, "leave `erase` or `keep_disks` out")
        } else {
            let repair = self.repair.as_ref()?;
            let mut finding = repair.contradiction(self.ready.replace_after_s)?;
            finding.path = format!("/pools/{index}/{}", finding.path);
            return Some(finding);
        };
        let path = format!("/pools/{index}/{field}");
        Some(Finding::new(Code::Invalid, path, message).hint(hint))
    }

    /// Fewest and most machines, if the pool can be scaled without its document.
    #[must_use]
    pub fn bounds(&self) -> Option<(u32, u32)> {
        self.min_size.zip(self.max_size)
    }

    /// What is wrong with them: the field, why, and what to do.
    fn wrong_bounds(&self) -> Option<(&'static str, &'static str, &'static str)> {
        match (self.min_size, self.max_size) {
            (None, None) => None,
            (Some(_), None) => Some(("min_size", "it needs max_size, too", "add `max_size`")),
            (None, Some(_)) => Some(("max_size", "it needs min_size, too", "add `min_size`")),
            (Some(0), _) => {
                let message = "how many machines there are to be is noted on one of them";
                Some(("min_size", message, "write at least 1"))
            }
            (Some(least), Some(most)) => (least > most).then_some((
                "max_size",
                "it is less than min_size",
                "swap the two numbers",
            )),
        }
    }

    /// What its machines are made from.
    fn revision(&self, user_data: Option<&String>) -> Rev {
        let meant = user_data.map(|text| super::user_data(text));
        self.revision_of(&self.image, meant.as_ref())
    }

    /// The same for another spelling of image and text.
    fn revision_of(&self, image: &str, text: Option<&String>) -> Rev {
        let mut parts = vec![Some(image), text.map(String::as_str)];
        // Every further field counts only where it is set: otherwise all machines in use would be outdated.
        if self.in_memory {
            parts.push(Some("in_memory"));
        }
        revision(&parts)
    }

    /// The image as MAAS takes it: its system can be left out.
    fn image_names(&self) -> Vec<String> {
        let image = &self.image;
        let others = match image.split_once('/') {
            Some((_, release)) => vec![release.to_owned()],
            None => ["ubuntu", "custom"]
                .map(|system| format!("{system}/{image}"))
                .to_vec(),
        };
        [vec![image.clone()], others].concat()
    }

    /// Every revision that stands for the same, with today's.
    fn revisions(&self, user_data: Option<&String>) -> Vec<(Rev, Rev)> {
        let today = self.revision(user_data);
        let mut texts: Vec<Option<String>> = vec![user_data.map(|text| super::user_data(text))];
        let spellings = user_data.map_or_else(Vec::new, |text| spellings(text));
        texts.extend(spellings.into_iter().map(Some));
        let images = self.image_names();
        let all = images.iter().flat_map(|image| {
            texts
                .iter()
                .map(|text| self.revision_of(image, text.as_ref()))
        });
        all.map(|revision| (revision, today.clone())).collect()
    }

    fn plan(&self, user_data: Option<&String>) -> PoolSpec {
        let mut machines = self.machines.clone();
        if self.in_memory {
            machines.min_memory_mib = machines.min_memory_mib.max(MEMORY_TO_RUN_FROM_MIB);
        }
        PoolSpec {
            revision: self.revision(user_data),
            strategy: self.rolling_update,
            max_parallel: self.max_parallel,
            erase: self.erase,
            // What happens then is up to the driver: it deletes pods, and gives them time to end before the machine goes.
            drain_deadline_s: self.drain_deadline_s,
            min_cpu: self.machines.min_cpu.max(1),
            ..PoolSpec::worker(&*self.name, self.size).machines(machines)
        }
    }
}
