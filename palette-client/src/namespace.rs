//! Cluster namespaces and their resource quotas.

use sdk_transport::{
    Error, List,
    definition::{calls, model, options},
};

use crate::{
    ClusterHandle, Metadata, NamespaceOptions, Reference, ResourceStatus,
    feature::always_send_list, rbac::kept_fields, reading::require_found,
};

/// The resource quota for a namespace, or for all namespaces that match a pattern. Mirrors
/// `v1ClusterNamespaceResource`.
#[model(key = "metadata/uid")]
pub struct NamespaceLimits {
    /// The quota's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The resource quota and the namespaces that it applies to.
    pub spec: NamespaceSpec,
    /// Any errors from applying the quota.
    pub status: ResourceStatus,
}

impl NamespaceLimits {
    /// Returns the options that keep this namespace and its quota in [`ClusterHandle::replace_namespace_limits`].
    pub fn to_options(&self) -> NamespaceOptions {
        let mut options = NamespaceOptions::default()
            .name(&self.metadata.name)
            .is_regex(self.spec.is_regex);
        if let Some(resources) = &self.spec.resources {
            // Palette returns 0 for no limit, but accepts only positive values.
            options.cpu_cores = Some(resources.cpu_cores).filter(|cores| *cores > 0.0);
            options.memory_mib = Some(resources.memory_mib).filter(|mib| *mib > 0.0);
            options.gpu_limit = resources.gpu.as_ref().map(|gpu| gpu.limit);
            if let Some(gpu) = resources
                .gpu
                .as_ref()
                .filter(|gpu| !gpu.provider.is_empty())
            {
                options =
                    options.extra("spec/resourceAllocation/gpuConfig/provider", &*gpu.provider);
            }
        }

        let kept = kept_fields(&self.metadata, self.spec.related_object.as_ref());
        kept.into_iter()
            .fold(options, |options, (path, value)| options.extra(path, value))
    }
}

/// A resource quota and the namespaces that it applies to. Mirrors `v1ClusterNamespaceSpec`.
#[model]
pub struct NamespaceSpec {
    /// Whether the name is a regular expression.
    pub is_regex: bool,
    /// The resource that the namespace belongs to.
    pub related_object: Option<Reference>,
    /// The namespace's CPU, memory and GPU limits.
    #[wire("resourceAllocation")]
    pub resources: Option<NamespaceResources>,
}

/// The CPU, memory and GPU limits for a namespace. Mirrors `v1ClusterNamespaceResourceAllocation`.
#[model]
pub struct NamespaceResources {
    /// Maximum number of CPU cores that the namespace can use.
    pub cpu_cores: f64,
    /// The limit on the GPUs that the namespace can use.
    #[wire("gpuConfig")]
    pub gpu: Option<GpuLimit>,
    /// Maximum memory that the namespace can use, in MiB.
    #[wire("memoryMiB")]
    pub memory_mib: f64,
}

/// The GPU limit for a namespace. Mirrors `v1GpuConfig`.
#[model]
pub struct GpuLimit {
    /// Maximum number of GPUs. -1 means no limit.
    pub limit: i32,
    /// The vendor of the GPUs that the limit applies to.
    pub provider: String,
}

/// A namespace that exists on a cluster. Mirrors `v1ClusterNamespace`.
#[model(key = "namespace")]
pub struct Namespace {
    /// The name of the namespace.
    pub namespace: String,
    /// The number of persistent volume claims in the namespace.
    pub pvc_count: f64,
}

/// The resource quotas for all namespaces of a cluster. Mirrors `v1ClusterNamespaceResourcesUpdateEntity`.
#[options(finish = namespaces)]
pub struct NamespacesOptions {
    /// The complete list of namespace quotas. An empty list deletes all of these namespaces.
    pub namespaces: Vec<NamespaceOptions>,
}

always_send_list!(namespaces);

#[calls(noun = "namespace")]
impl ClusterHandle {
    /// Lists the namespaces on the cluster.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}/namespaces`.
    #[get(
        "/v1/spectroclusters/{uid}/namespaces",
        called = "list",
        answer = "namespaces"
    )]
    pub async fn namespaces(&self) -> Result<Vec<Namespace>, Error>;

    /// Lists the resource quotas of the cluster's namespaces.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}/config/namespaces`.
    #[get("/v1/spectroclusters/{uid}/config/namespaces", called = "limits")]
    pub async fn namespace_limits(&self) -> Result<List<NamespaceLimits>, Error>;

    /// Replaces all namespace quotas on the cluster. Namespaces that do not exist are created. Palette deletes each
    /// namespace that you omit, with everything in it.
    ///
    /// To keep a value, read it with [`ClusterHandle::namespace_limits`], and pass it back with your edits.
    ///
    /// Calls `PUT /v1/spectroclusters/{uid}/config/namespaces`.
    #[replaces]
    #[put(
        "/v1/spectroclusters/{uid}/config/namespaces",
        called = "replace_limits"
    )]
    pub async fn replace_namespace_limits(&self, options: &NamespacesOptions) -> Result<(), Error>;

    /// Deletes a namespace that Palette manages, with everything in it. The other namespaces and their quotas stay.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if Palette manages no namespace with this name.
    pub async fn delete_namespace(&self, name: &str) -> Result<(), Error> {
        let mut kept = self.namespace_limits().await?.complete()?;
        let index = kept.iter().position(|limits| limits.metadata.name == name);
        kept.remove(require_found(index, "namespace", name)?);

        let options = NamespacesOptions::default();
        let options = options.namespaces(kept.iter().map(NamespaceLimits::to_options));
        self.replace_namespace_limits(&options).await
    }

    /// Updates the resource quota of one namespace.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/spectroclusters/{uid}/config/namespaces/{namespaceUid}`.
    #[put(
        "/v1/spectroclusters/{uid}/config/namespaces/{namespace}",
        called = "update_limits"
    )]
    pub async fn update_namespace_limits(
        &self,
        #[of(NamespaceLimits)] namespace: &str,
        options: &NamespaceOptions,
    ) -> Result<(), Error>;
}
