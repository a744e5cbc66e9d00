//! The desired state of machine pools: the document, and the deployment template of each pool.

use std::collections::BTreeMap;
use std::ops::Deref;
use std::sync::Arc;

use lifecycle_core::spec;
use lifecycle_core::spec::{MachinePool, Repair};
use lifecycle_core::{ClusterSpec, Owner, Rev};
use maas_client::{DeployOptions, Machine};
use sdk_transport::Error;
use serde_json::{Value, json};

use super::document::{DocumentSizes, PoolsDocument};
use super::protection_settings::Settings;
use super::purpose::Purpose;
use super::user_data_secrets::{FinalUserData, UserDataSecrets};
use crate::cluster_worker_access::ClusterManager;
use crate::kubernetes::ApiServer;

#[derive(Clone)]
pub(crate) struct DesiredState {
    pub(crate) spec: ClusterSpec,
    /// Lets concurrent controllers check that they apply the same document.
    pub(crate) fingerprint: String,
    /// Maps equivalent revisions to the current one.
    pub(crate) revisions: BTreeMap<Rev, Rev>,
    /// Absent for a deletion, for a cluster's workers, and for a repair without a document.
    pub(crate) document: Option<spec::PoolsDocument>,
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
        let written = self
            .templates
            .get(pool)
            .and_then(|template| template.repair.as_ref());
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
        let powers_on = |policy: &Repair| {
            policy
                .restart_after_s
                .or(policy.power_cycle_after_s)
                .is_some()
        };
        self.repair_policy(pool)
            .is_some_and(|policy| self.purpose.is_repair() || powers_on(policy))
    }

    /// Whether the operation covers a pool. A repair skips the pools that have no policy. A machine without a pool may be
    /// a replacement that an interrupted repair allocated.
    pub(crate) fn is_pool_in_scope(&self, pool: Option<&String>) -> bool {
        match pool {
            _ if !self.purpose.is_repair() => true,
            Some(pool) => self.has_policy_for(pool),
            None => self.spec.pools().any(|pool| self.has_policy_for(&pool.id)),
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

    pub(crate) fn from_file(file: &PoolsDocument, purpose: Purpose) -> Result<Self, Error> {
        file.validate()?;
        let texts = file.user_data()?;
        let spec = file.document.plan(&texts);

        let pools = file.document.pools.iter().map(|pool| {
            let planned = spec.pool(&pool.name);

            let template = Template {
                pool: pool.clone(),
                user_data: texts.get(&pool.name).cloned(),
                secrets: UserDataSecrets::new(pool, &file.folder),
                revision: planned.map_or_else(String::new, |planned| planned.revision.clone()),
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

pub(crate) fn load_kubernetes_client(file: &PoolsDocument) -> Result<Option<ApiServer>, Error> {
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
    pub(crate) secrets: UserDataSecrets,
    pub(crate) revision: String,
}

impl Template {
    /// Reads the secrets of the user data, which may have changed since the last deployment.
    ///
    /// From then on, the client masks them in everything that MAAS says.
    pub(crate) fn read_deploy_options(
        &self,
        maas: &maas_client::Client,
    ) -> Result<DeployOptions, Error> {
        let Some(text) = &self.user_data else {
            return Ok(deploy_options(self));
        };
        let text = self.secrets.insert_into(text, |secret| maas.mask(secret))?;
        Ok(deploy_options(self).user_data(text.as_str()))
    }

    pub(crate) fn read_final_user_data(&self) -> Option<FinalUserData> {
        Some(FinalUserData::new(
            self,
            &self.secrets,
            self.user_data.as_ref()?,
        ))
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
pub(crate) fn pool_fields_from_machine(machine: &Machine) -> Value {
    json!({
        "image": format!("{}/{}", machine.osystem, machine.distro_series),
        "in_memory": machine.ephemeral_deploy,
    })
}
