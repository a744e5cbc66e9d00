//! A document of pools in a file, with the texts that it names.

use std::collections::BTreeMap;
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use lifecycle_core::spec::tree::Positions;
use lifecycle_core::spec::{MachinePool, PoolsDocument, user_data};
use lifecycle_core::{ClusterSpec, Owner, Rev, Severity};
use maas_client::{DeployOptions, Machine};
use sdk_transport::Error;
use serde_json::{Value, json};

use super::store::annotations::pool_tag;
use crate::Problem;
use crate::cluster_manager::ClusterManager;
use crate::document::{ReferencedFiles, read_checked_pools, read_file};
use crate::kubernetes::ApiServer;

/// What a document says of its pools that can be scaled, by their names.
pub(super) type DocumentSizes = BTreeMap<String, u32>;

/// Pools of machines as a file describes them.
#[derive(Clone, Debug, PartialEq)]
pub struct PoolsFile {
    /// What it says.
    pub document: PoolsDocument,
    /// Where each of its fields stands.
    pub positions: Positions,
    /// What should be known about the document as it was read.
    pub warnings: Vec<Problem>,
    /// Where files lie that it names.
    pub(super) folder: PathBuf,
    /// What it said of pools that have another size now, because somebody has scaled them.
    pub(super) document_sizes: DocumentSizes,
}

/// A document that was written in code: files that it names are looked for in the current folder.
impl From<PoolsDocument> for PoolsFile {
    fn from(document: PoolsDocument) -> Self {
        Self::new(document, Positions::default(), "")
    }
}

impl PoolsFile {
    /// Reads a YAML or JSON file.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput): the file cannot be read, or every mistake of the document with its line.
    pub fn read(path: impl AsRef<Path>) -> Result<Self, Error> {
        let (text, file) = read_file(path.as_ref())?;
        Self::parse(&text, &file)
    }

    /// Reads YAML or JSON text; mistakes are said to be in `file`, and files that it names are looked for beside that.
    ///
    /// # Errors
    /// As [`PoolsFile::read`].
    pub fn parse(text: &str, file: &str) -> Result<Self, Error> {
        let (document, positions, warnings) =
            read_checked_pools(text).map_err(|error| error.in_file(file))?;
        Ok(Self {
            warnings: warnings.into_iter().map(Problem::from).collect(),
            ..Self::new(document, positions, file)
        })
    }

    /// A document that was read from `file` and may have been changed since.
    #[must_use]
    pub fn new(document: PoolsDocument, positions: Positions, file: &str) -> Self {
        Self {
            document,
            positions,
            warnings: Vec::new(),
            document_sizes: DocumentSizes::new(),
            folder: Path::new(file)
                .parent()
                .map(PathBuf::from)
                .unwrap_or_default(),
        }
    }

    /// What cloud-init gets, by pool, as it understands it: whatever editor has written it.
    pub(super) fn user_data(&self) -> Result<BTreeMap<String, String>, Error> {
        let given = self.document.pools.iter().filter_map(|pool| {
            let text = pool.user_data.as_ref()?;
            Some((pool.name.clone(), text))
        });
        let mut files = ReferencedFiles::in_folder(&self.folder);
        given
            .map(|(pool, text)| {
                if text.trim_end().contains('\n') || text.starts_with('#') && text.ends_with('\n') {
                    return Ok((pool, user_data(text)));
                }
                let read = files.read(text, &format!("user_data of {pool}"))?;
                Ok((pool, user_data(&read)))
            })
            .collect()
    }

    /// What is wrong with the document by now: it may have been changed since it was read.
    pub(super) fn check(&self) -> Result<(), Error> {
        let findings = self.document.check().into_iter();
        let errors = findings.filter(|finding| finding.severity == Severity::Error);
        let problems = errors.map(|finding| Problem {
            position: self.positions.locate(&finding.path),
            ..finding.into()
        });
        let problems: Vec<Problem> = problems.collect();
        if problems.is_empty() {
            return Ok(());
        }
        Err(Error::invalid_input("")
            .with_lines(&problems)
            .with_details(serde_json::json!({ "problems": problems })))
    }

    /// What the engine plans with.
    pub(super) fn to_spec(&self) -> Result<ClusterSpec, Error> {
        self.check()?;
        Ok(self.document.plan(&self.user_data()?))
    }
}

/// What is to become of some pools.
#[derive(Clone)]
pub(super) struct DesiredState {
    pub(super) spec: ClusterSpec,
    /// What other programs compare with what they carry out.
    pub(super) fingerprint: String,
    /// Those that stand for the same as one of today's.
    pub(super) revisions: BTreeMap<Rev, Rev>,
    /// Nothing describes pools that are given back.
    pub(super) document: Option<PoolsDocument>,
    /// What it said of pools that were scaled.
    pub(super) document_sizes: DocumentSizes,
    pub(super) templates: BTreeMap<String, Template>,
    /// The cluster whose workers the machines are.
    pub(super) kubernetes: Option<ApiServer>,
    /// Who keeps the machines, if they are those of a cluster that others carry out.
    pub(super) manager: Option<Arc<dyn ClusterManager>>,
}

impl DesiredState {
    /// What the machines are made from that belong to the same pool as this one.
    pub(super) fn template_for(&self, owner: &Owner) -> Option<&Template> {
        self.templates.get(owner.pool.as_ref()?)
    }

    /// Machines that no document describes here.
    pub(super) fn without_document(spec: ClusterSpec) -> Self {
        Self {
            spec,
            fingerprint: String::new(),
            revisions: BTreeMap::new(),
            document: None,
            document_sizes: DocumentSizes::new(),
            templates: BTreeMap::new(),
            kubernetes: None,
            manager: None,
        }
    }

    /// Pools as a document describes them.
    pub(super) fn from_file(file: &PoolsFile) -> Result<Self, Error> {
        file.check()?;
        let texts = file.user_data()?;
        let spec = file.document.plan(&texts);
        let pools = file.document.pools.iter().map(|pool| {
            let planned = spec.pool(&pool.name);
            let tag = || pool_tag(&spec.id, &pool.name);
            let template = Template {
                pool: pool.clone(),
                user_data: texts.get(&pool.name).cloned(),
                revision: planned.map_or_else(String::new, |it| it.revision.clone()),
                sticky_tag: pool.same_machine.then(tag),
            };
            (pool.name.clone(), template)
        });
        Ok(Self {
            templates: pools.collect(),
            document: Some(file.document.clone()),
            document_sizes: file.document_sizes.clone(),
            kubernetes: load_api_server(file)?,
            manager: None,
            fingerprint: file.document.fingerprint(&texts),
            revisions: file.document.revisions(&texts),
            spec,
        })
    }
}

/// The API server that a document names.
pub(super) fn load_api_server(file: &PoolsFile) -> Result<Option<ApiServer>, Error> {
    let Some(kubernetes) = &file.document.kubernetes else {
        return Ok(None);
    };
    let path = file.folder.join(&kubernetes.kubeconfig);
    ApiServer::from_kubeconfig(&path, kubernetes.context.as_deref()).map(Some)
}

/// A pool of the document, with what machines need that it does not say itself.
#[derive(Clone)]
pub(super) struct Template {
    pub(super) pool: MachinePool,
    /// The text, not the name of its file.
    pub(super) user_data: Option<String>,
    pub(super) revision: String,
    /// The tag of the pool's own machines, if they stay the same.
    pub(super) sticky_tag: Option<String>,
}

impl Deref for Template {
    type Target = MachinePool;

    fn deref(&self) -> &MachinePool {
        &self.pool
    }
}

impl Template {
    pub(super) fn deploy_options(&self) -> DeployOptions {
        match &self.user_data {
            Some(text) => deploy_options(self).user_data(text.as_str()),
            None => deploy_options(self),
        }
    }

    /// What the pool keeps on its machines, if anything.
    pub(super) fn preserved_disks(&self) -> Option<PreservedDisks<'_>> {
        let tag = self.sticky_tag.as_deref()?;
        let disks = &*self.keep_disks;
        (!disks.is_empty()).then_some(PreservedDisks { tag, disks })
    }

    /// The tests that an allocated machine has to pass. One that comes back to its pool has done so before.
    pub(super) fn tests_for(&self, machine: &Machine) -> &[String] {
        let is_back = |tag: &String| machine.tag_names.contains(tag);
        if self.sticky_tag.as_ref().is_some_and(is_back) {
            &[]
        } else {
            &self.tests
        }
    }
}

/// What MAAS is told of a pool. Free machines are checked against the same.
pub(super) fn deploy_options(pool: &MachinePool) -> DeployOptions {
    let mut options = DeployOptions::new().distro_series(&pool.image);
    if pool.in_memory {
        options = options.ephemeral(true);
    }
    options
}

/// The way back from [`deployment`]: the fields of a pool, as far as a machine shows them.
pub(super) fn deployed_fields(machine: &Machine) -> Value {
    json!({
        "image": format!("{}/{}", machine.osystem, machine.distro_series),
        "in_memory": machine.ephemeral_deploy,
    })
}

/// What a pool keeps on its machines.
#[derive(Clone, Copy)]
pub(super) struct PreservedDisks<'a> {
    /// The tag of the pool's own machines.
    pub(super) tag: &'a str,
    /// The disks as the document names them.
    pub(super) disks: &'a [String],
}
