//! The desired state of machine pools: the document, and the deployment template of each pool.

use std::collections::BTreeMap;
use std::ops::{Deref, DerefMut};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use lifecycle_core::spec::tree::Positions;
use lifecycle_core::spec::{MachinePool, PoolsDocument, Repair, user_data};
use lifecycle_core::{ClusterSpec, Owner, Rev, Severity, WorldSource};
use maas_client::DeployOptions;
use sdk_transport::Error;
use serde_json::{Value, json};

use super::protection::settings::Settings;
use super::purpose::Purpose;
use super::store::annotations::pool_tag;
use super::store::member::Member;
use crate::Problem;
use crate::cluster_worker_access::ClusterManager;
use crate::document::{ReferencedFiles, read_checked_pools, read_file};
use crate::kubernetes::ApiServer;
use crate::problem::problems_to_input_error;

/// The `size` that the document gives each pool, by pool name, before any `scale` override.
pub(crate) type DocumentSizes = BTreeMap<String, u32>;

/// A machine pools document, with its source positions and the folder of the files that it refers to.
#[derive(Clone, Debug, PartialEq)]
pub struct PoolsFile {
    /// The parsed document.
    pub document: PoolsDocument,
    /// The line and column of each field.
    pub positions: Positions,
    /// Warnings from parsing the document.
    pub warnings: Vec<Problem>,
    /// The base of relative paths in the document.
    pub(crate) folder: PathBuf,
    /// The name of the document in errors.
    file_name: String,
    pub(crate) document_sizes: DocumentSizes,
}

impl PoolsFile {
    /// Reads a YAML or JSON file.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for an unreadable file, or with every problem.
    pub fn read(path: impl AsRef<Path>) -> Result<Self, Error> {
        let (text, file) = read_file(path.as_ref())?;
        Self::parse(&text, &file)
    }

    /// Parses YAML or JSON text. `file` is the name used in errors, and relative paths start at its folder.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) lists every problem with its line.
    pub fn parse(text: &str, file: &str) -> Result<Self, Error> {
        let (document, positions, warnings) =
            read_checked_pools(text).map_err(|error| error.in_file(file))?;
        Ok(Self {
            warnings: warnings.into_iter().map(Problem::from).collect(),
            ..Self::new(document, positions, file)
        })
    }

    /// Wraps a document that was read from `file` and may have been modified since.
    #[must_use]
    pub fn new(document: PoolsDocument, positions: Positions, file: &str) -> Self {
        let folder = Path::new(file).parent().map(PathBuf::from);
        Self {
            document,
            positions,
            warnings: Vec::new(),
            document_sizes: DocumentSizes::new(),
            folder: folder.unwrap_or_default(),
            file_name: file.to_owned(),
        }
    }

    pub(crate) fn file_name(&self) -> &str {
        &self.file_name
    }

    /// Returns each pool's user data by pool name, read from its file if necessary and normalized for cloud-init.
    pub(crate) fn user_data(&self) -> Result<BTreeMap<String, String>, Error> {
        let sources = self.document.pools.iter().enumerate();
        let sources = sources
            .filter_map(|(index, pool)| Some((index, pool.name.clone(), pool.user_data.as_ref()?)));
        let mut files = ReferencedFiles::relative_to(&self.folder);
        sources
            .map(|(index, pool, text)| {
                if is_inline_user_data(text) {
                    return Ok((pool, user_data(text)));
                }
                let read = files.read(text, &format!("`user_data` of pool \"{pool}\""));
                let read = read.map_err(|error| {
                    error.with_evidence("at", self.location(&format!("/pools/{index}/user_data")))
                })?;
                Ok((pool, user_data(&read)))
            })
            .collect()
    }

    /// Returns the canonical path of a pool's user data file, if it has one.
    pub(crate) fn user_data_path(&self, pool: &MachinePool) -> Option<PathBuf> {
        let path = pool
            .user_data
            .as_ref()
            .filter(|it| !is_inline_user_data(it))?;
        self.folder.join(path.trim()).canonicalize().ok()
    }

    /// Returns the document with the content of each `user_data` file in place of its path.
    pub(crate) fn with_inline_user_data(&self) -> Result<PoolsDocument, Error> {
        let (mut document, mut texts) = (self.document.clone(), self.user_data()?);
        for pool in &mut document.pools {
            pool.user_data = texts.remove(&pool.name);
        }
        Ok(document)
    }

    /// Returns the name of the document, with the line and column of the field at `path` if they are known.
    fn location(&self, path: &str) -> String {
        match self.positions.locate(path) {
            Some(position) => format!("{}:{position}", self.file_name),
            None => self.file_name.clone(),
        }
    }

    /// Validates the document again, because the caller may have modified it after parsing.
    pub(crate) fn validate(&self) -> Result<(), Error> {
        let findings = crate::calendar::check_document(&self.document).into_iter();
        let errors = findings.filter(|finding| finding.severity == Severity::Error);
        let problems = errors.map(|finding| Problem {
            position: self.positions.locate(&finding.path),
            ..finding.into()
        });
        let problems: Vec<Problem> = problems.collect();
        if problems.is_empty() {
            return Ok(());
        }
        Err(problems_to_input_error(&problems))
    }

    pub(crate) fn to_spec(&self) -> Result<ClusterSpec, Error> {
        self.validate()?;
        Ok(self.document.plan(&self.user_data()?))
    }
}

impl Deref for PoolsFile {
    type Target = PoolsDocument;

    fn deref(&self) -> &PoolsDocument {
        &self.document
    }
}

impl DerefMut for PoolsFile {
    fn deref_mut(&mut self) -> &mut PoolsDocument {
        &mut self.document
    }
}

/// Reads the `user_data` files, so that plans compare their contents. If that fails, plans compare their paths.
impl From<&PoolsFile> for WorldSource {
    fn from(file: &PoolsFile) -> Self {
        file.with_inline_user_data()
            .as_ref()
            .unwrap_or(&file.document)
            .into()
    }
}

/// Whether the value of `user_data` is the content, and not the name of a file.
pub(crate) fn is_inline_user_data(text: &str) -> bool {
    text.trim_end().contains('\n') || text.starts_with('#') && text.ends_with('\n')
}

/// Wraps a document that was built in code. Its relative paths start at the current directory.
impl From<PoolsDocument> for PoolsFile {
    fn from(document: PoolsDocument) -> Self {
        Self::new(document, Positions::default(), "")
    }
}

#[derive(Clone)]
pub(crate) struct DesiredState {
    pub(crate) spec: ClusterSpec,
    /// Lets concurrent controllers check that they apply the same document.
    pub(crate) fingerprint: String,
    /// Maps equivalent revisions to the current one.
    pub(crate) revisions: BTreeMap<Rev, Rev>,
    /// Absent for a deletion, for a cluster's workers, and for a repair without a document.
    pub(crate) document: Option<PoolsDocument>,
    pub(crate) document_sizes: DocumentSizes,
    pub(crate) templates: BTreeMap<String, Template>,
    pub(crate) protection: Settings,
    /// The cluster that the machines join as workers.
    pub(crate) kubernetes: Option<ApiServer>,
    /// Present if Palette or Cluster API manages the machines.
    pub(crate) manager: Option<Arc<dyn ClusterManager>>,
    pub(crate) purpose: Purpose,
}

impl DesiredState {
    pub(crate) fn pool_template(&self, owner: &Owner) -> Option<&Template> {
        self.templates.get(owner.pool.as_ref()?)
    }

    /// Returns the policy under which the operation starts repair steps in a pool.
    pub(crate) fn repair_policy(&self, pool: &str) -> Option<&Repair> {
        let written = self.templates.get(pool).and_then(|it| it.repair.as_ref());
        match &self.purpose {
            Purpose::Apply | Purpose::Delete | Purpose::Service | Purpose::Adopt => None,
            Purpose::Watch | Purpose::Status => written,
            Purpose::Repair { default_policy, .. } => {
                written.or_else(|| self.spec.pool(pool).and(default_policy.as_deref()))
            }
        }
    }

    pub(crate) fn has_policy_for(&self, pool: &str) -> bool {
        self.repair_policy(pool).is_some()
    }

    /// Whether repairs also handle powered-off machines, which the engine would otherwise power on or replace.
    pub(crate) fn repairs_powered_off_machines(&self, pool: &str) -> bool {
        let powers_on = |it: &Repair| it.restart_after_s.or(it.power_cycle_after_s).is_some();
        self.repair_policy(pool)
            .is_some_and(|it| self.purpose.is_repair() || powers_on(it))
    }

    /// Whether the operation covers a pool. A repair skips the pools that have no policy. A machine without a pool may be
    /// a replacement that an interrupted repair allocated.
    pub(crate) fn is_pool_in_scope(&self, pool: Option<&String>) -> bool {
        match pool {
            _ if !self.purpose.is_repair() => true,
            Some(pool) => self.has_policy_for(pool),
            None => self.spec.pools().any(|it| self.has_policy_for(&it.id)),
        }
    }

    pub(crate) fn from_cluster_spec(spec: ClusterSpec, purpose: Purpose) -> Self {
        Self {
            protection: Settings::without_document(&spec.id),
            spec,
            fingerprint: String::new(),
            revisions: BTreeMap::new(),
            document: None,
            document_sizes: DocumentSizes::new(),
            templates: BTreeMap::new(),
            kubernetes: None,
            manager: None,
            purpose,
        }
    }

    pub(crate) fn from_file(file: &PoolsFile, purpose: Purpose) -> Result<Self, Error> {
        file.validate()?;
        let texts = file.user_data()?;
        let spec = file.document.plan(&texts);
        let pools = file.document.pools.iter().map(|pool| {
            let planned = spec.pool(&pool.name);
            let tag = || pool_tag(&spec.id, &pool.name);
            let template = Template {
                pool: pool.clone(),
                user_data: texts.get(&pool.name).cloned(),
                revision: planned.map_or_else(String::new, |it| it.revision.clone()),
                pool_tag: pool.same_machine.then(tag),
            };
            (pool.name.clone(), template)
        });
        Ok(Self {
            templates: pools.collect(),
            protection: Settings {
                replaces_stored: purpose.applies_document(),
                ..Settings::from_document(&file.document)
            },
            document: Some(file.document.clone()),
            document_sizes: file.document_sizes.clone(),
            kubernetes: load_kubernetes_client(file)?,
            manager: None,
            purpose,
            fingerprint: file.document.fingerprint(&texts),
            revisions: file.document.revisions(&texts),
            spec,
        })
    }
}

pub(crate) fn load_kubernetes_client(file: &PoolsFile) -> Result<Option<ApiServer>, Error> {
    let Some(kubernetes) = &file.document.kubernetes else {
        return Ok(None);
    };
    let path = file.folder.join(&kubernetes.kubeconfig);
    ApiServer::from_kubeconfig(&path, kubernetes.context.as_deref()).map(Some)
}

/// A pool of the document, with the derived values that a deployment needs.
#[derive(Clone)]
pub(crate) struct Template {
    pub(crate) pool: MachinePool,
    /// The content, not the file name.
    pub(crate) user_data: Option<String>,
    pub(crate) revision: String,
    /// The tag that reserves machines for a `same_machine` pool.
    pub(crate) pool_tag: Option<String>,
}

impl Template {
    pub(crate) fn deploy_options(&self) -> DeployOptions {
        match &self.user_data {
            Some(text) => deploy_options(self).user_data(text.as_str()),
            None => deploy_options(self),
        }
    }

    /// Returns the tests that an allocated machine must pass. A returning member has passed them before.
    pub(crate) fn required_tests(&self, machine: &Member) -> &[String] {
        let is_returning = |tag: &String| machine.has_pool_tag(tag);
        match self.pool_tag.as_ref().is_some_and(is_returning) {
            true => &[],
            false => &self.tests,
        }
    }
}

impl Deref for Template {
    type Target = MachinePool;

    fn deref(&self) -> &MachinePool {
        &self.pool
    }
}

/// Returns a pool's deployment options without user data. Free machines are validated against these options.
pub(crate) fn deploy_options(pool: &MachinePool) -> DeployOptions {
    let mut options = DeployOptions::new().distro_series(&pool.image);
    if pool.in_memory {
        options = options.ephemeral(true);
    }
    options
}

/// The inverse of [`deploy_options`]: returns the pool fields that can be read from a deployed machine.
pub(crate) fn pool_fields_from_machine(machine: &Member) -> Value {
    json!({
        "image": format!("{}/{}", machine.osystem, machine.distro_series),
        "in_memory": machine.ephemeral_deploy,
    })
}
