//! Cluster templates: profiles and policies that are shared by many clusters.

use std::collections::BTreeMap;

use jiff::Timestamp;
use sdk_transport::{
    Error, Pager,
    definition::{calls, model, open_enum, options},
};

use crate::{
    Cluster, ClusterProfile, MaintenancePolicy, Metadata, Reference, feature::always_send_list,
};

/// A cloud type that Palette supports. Mirrors `v1CloudType`.
#[open_enum]
pub enum Cloud {
    /// Any cloud type.
    All = "all",
    /// Amazon Web Services.
    Aws = "aws",
    /// Microsoft Azure.
    Azure = "azure",
    /// Google Cloud.
    Gcp = "gcp",
    /// VMware vSphere.
    VSphere = "vsphere",
    /// Canonical MAAS.
    Maas = "maas",
    /// Virtual clusters, which run inside a host cluster.
    Nested = "nested",
    /// Bare-metal machines without a cloud provider.
    BareMetal = "baremetal",
    /// Amazon Elastic Kubernetes Service (EKS).
    Eks = "eks",
    /// Azure Kubernetes Service (AKS).
    Aks = "aks",
    /// Google Kubernetes Engine (GKE).
    Gke = "gke",
    /// Palette Edge hosts.
    Edge = "edge",
    /// Edge hosts that run Palette's own agent.
    EdgeNative = "edge-native",
    /// Apache CloudStack.
    CloudStack = "apache-cloudstack",
    /// Any other cloud.
    Generic = "generic",
}

/// A cluster template: profiles and policies that are shared by many clusters. Mirrors `v1ClusterTemplate`.
#[model(key = "metadata/uid")]
pub struct ClusterTemplate {
    /// The cluster template's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the cluster template.
    pub spec: ClusterTemplateSpec,
    /// The current status of the cluster template.
    pub status: ClusterTemplateStatus,
}

/// The specification of a cluster template. Mirrors `v1ClusterTemplateSpec`.
#[model]
pub struct ClusterTemplateSpec {
    /// The cloud type, such as `maas` or `all`.
    pub cloud_type: String,
    /// The clusters that use the template, keyed by UID.
    pub clusters: BTreeMap<String, TemplateCluster>,
    /// The policies that are attached to the template.
    pub policies: Vec<TemplatePolicy>,
    /// The cluster profiles in the template.
    pub profiles: Vec<TemplateProfile>,
}

/// A cluster that uses a cluster template. Mirrors `v1ClusterTemplateSpcRef`.
#[model]
pub struct TemplateCluster {
    /// The UID of a cluster that uses the template.
    pub cluster_uid: String,
    /// The name of a cluster that uses the template.
    pub name: String,
}

/// A reference to a policy that is attached to a cluster template. Mirrors `v1PolicyRef`.
#[model(key = "uid", names(MaintenancePolicy))]
pub struct TemplatePolicy {
    /// The kind of policy, such as `maintenance`.
    pub kind: String,
    /// The UID of the policy that the template uses.
    pub uid: String,
}

/// A cluster profile in a template, with its variable values. Mirrors `v1ClusterTemplateProfile`.
#[model(key = "uid", names(ClusterProfile))]
pub struct TemplateProfile {
    /// The UID of the cluster profile.
    pub uid: String,
    /// The variables of the profile.
    pub variables: Vec<TemplateVariable>,
}

/// Whether a template variable has one shared value or a value per cluster. Mirrors
/// `v1ClusterTemplateVariable.assignStrategy`.
#[open_enum]
pub enum AssignStrategy {
    /// All of the template's clusters use the same value for the variable.
    All = "all",
    /// Each of the template's clusters has its own value for the variable.
    Cluster = "cluster",
}

/// A profile variable in a cluster template. Mirrors `v1ClusterTemplateVariable`.
#[model(key = "name")]
pub struct TemplateVariable {
    /// Whether all clusters share one value or each cluster has its own.
    pub assign_strategy: Option<AssignStrategy>,
    /// The variable's value for each cluster.
    pub clusters: Vec<TemplateClusterValue>,
    /// The name of the variable.
    pub name: String,
    /// The value of the variable.
    #[sensitive]
    pub value: String,
}

/// The value of a variable on one cluster. Mirrors `v1ClusterVariableValue`.
#[model]
pub struct TemplateClusterValue {
    /// The UID of the cluster that the variable's value applies to.
    pub uid: String,
    /// The variable's value for this cluster.
    #[sensitive]
    pub value: String,
}

/// The rollout status of a cluster template. Mirrors `v1ClusterTemplateStatus`.
#[model]
pub struct ClusterTemplateStatus {
    /// The template's clusters, grouped by rollout state.
    pub cluster_status_counts: Option<TemplateProgress>,
    /// The number of variables with and without a value.
    pub cluster_variables: Option<TemplateVariables>,
    /// The template's next maintenance window.
    pub maintenance: Option<TemplateMaintenance>,
    /// The rollout state: `Pending`, `Applied`, `Failed` or `PartiallyApplied`.
    pub state: String,
}

/// The rollout progress of a cluster template. Mirrors `v1ClusterReconcileStatusCounts`.
#[model]
pub struct TemplateProgress {
    /// The template's clusters, grouped by rollout state.
    pub clusters: Option<TemplateProgressClusters>,
}

/// The UIDs of a template's clusters, grouped by rollout state. Mirrors `v1ClusterReconcileStatusCounts.clusters`.
#[model]
pub struct TemplateProgressClusters {
    /// The UIDs of the clusters that the template has been applied to.
    pub applied: Vec<String>,
    /// The UIDs of the clusters where applying the template failed.
    pub failed: Vec<String>,
    /// The UIDs of the clusters that the template has not been applied to yet.
    pub pending: Vec<String>,
}

/// The number of template variables with and without a value. Mirrors `v1ClusterVariableStatus`.
#[model]
pub struct TemplateVariables {
    /// The number of variables that have a value.
    pub resolved: u32,
    /// The number of variables that have no value.
    #[wire("unResolved")]
    pub unresolved: u32,
}

/// The next maintenance window of a cluster template. Mirrors `v1ClusterTemplateMaintenanceStatus`.
#[model]
pub struct TemplateMaintenance {
    /// When the next maintenance window ends.
    pub next_window_end_time: Option<Timestamp>,
    /// When the next maintenance window begins.
    pub next_window_start_time: Option<Timestamp>,
}

/// A summary of a cluster template, as returned by list calls. Mirrors `v1ClusterTemplateSummary`.
#[model(key = "metadata/uid", names(ClusterTemplate))]
pub struct ClusterTemplateSummary {
    /// The cluster template's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the cluster template.
    pub spec: ClusterTemplateSummarySpec,
    /// The current status of the cluster template.
    pub status: ClusterTemplateSummaryStatus,
}

/// The settings of a cluster template, as shown in a summary of the template. Mirrors `v1ClusterTemplateSummarySpec`.
#[model]
pub struct ClusterTemplateSummarySpec {
    /// The cloud type, such as `maas` or `all`.
    pub cloud_type: Option<Cloud>,
    /// The clusters that use the template.
    pub clusters: Vec<TemplateClusterName>,
}

/// The name and UID of a cluster that uses a template. Mirrors `v1ClusterTemplateSpectroClusterMeta`.
#[model(key = "uid", names(Cluster))]
pub struct TemplateClusterName {
    /// The name of a cluster that uses the template.
    pub name: String,
    /// The UID of the cluster's project.
    pub project_uid: String,
    /// The UID of a cluster that uses the template.
    pub uid: String,
}

/// The rollout state and clusters in a template summary. Mirrors `v1ClusterTemplateSummaryStatus`.
#[model]
pub struct ClusterTemplateSummaryStatus {
    /// The clusters that use the cluster template.
    pub in_use_clusters: Vec<Reference>,
    /// The state of the cluster template, as a free-form string from Palette.
    pub state: String,
}

/// The desired configuration of a cluster template. Mirrors `v1ClusterTemplateEntity`.
#[options]
pub struct ClusterTemplateOptions {
    /// The annotations of the cluster template.
    #[wire("metadata/annotations")]
    pub annotations: BTreeMap<String, String>,
    /// The labels of the cluster template. The Palette console shows them as tags.
    #[wire("metadata/labels")]
    pub labels: BTreeMap<String, String>,
    /// The name of the cluster template.
    #[wire("metadata/name")]
    pub name: String,
    /// The cloud type, such as `maas`.
    #[wire("spec/cloudType")]
    pub cloud_type: Option<String>,
    /// The maintenance policies to attach to the template.
    #[wire("spec/policies")]
    pub policies: Vec<TemplatePolicyOptions>,
    /// The cluster profiles in the template.
    #[wire("spec/profiles")]
    pub profiles: Vec<TemplateProfileOptions>,
}

/// A reference to a policy to attach to a cluster template. Mirrors `v1PolicyRef`.
#[options(reference = "uid")]
pub struct TemplatePolicyOptions {
    /// The kind of policy: `maintenance`.
    pub kind: Option<String>,
    /// The UID of the policy that the template uses.
    #[of(MaintenancePolicy)]
    pub uid: String,
}

/// A cluster profile in a template, with its variable values. Mirrors `v1ClusterTemplateProfile`.
#[options(reference = "uid")]
pub struct TemplateProfileOptions {
    /// The UID of the cluster profile.
    #[of(ClusterProfile)]
    pub uid: String,
    /// The variables of the profile.
    pub variables: Vec<TemplateVariableOptions>,
}

/// A profile variable in a cluster template. Mirrors `v1ClusterTemplateVariable`.
#[options]
pub struct TemplateVariableOptions {
    /// Whether all clusters share one value or each cluster has its own.
    #[wire("assignStrategy")]
    pub assign_strategy: Option<AssignStrategy>,
    /// The variable's value for each cluster.
    pub clusters: Vec<TemplateValueOptions>,
    /// The name of the variable.
    pub name: String,
    /// The value of the variable.
    #[sensitive]
    pub value: Option<String>,
}

/// The value of a variable on one cluster. Mirrors `v1ClusterVariableValue`.
#[options]
pub struct TemplateValueOptions {
    /// The UID of the cluster that the variable's value applies to.
    #[of(Cluster)]
    pub uid: String,
    /// The variable's value for this cluster.
    #[sensitive]
    pub value: String,
}

/// The name, labels and annotations of a cluster template. Mirrors `v1ObjectMetaInputEntitySchema`.
#[options(partial)]
pub struct TemplateMetadataOptions {
    /// The annotations of the cluster template.
    #[wire("metadata/annotations")]
    pub annotations: BTreeMap<String, String>,
    /// The labels of the cluster template. The Palette console shows them as tags.
    #[wire("metadata/labels")]
    pub labels: BTreeMap<String, String>,
    /// The name of the cluster template.
    #[wire("metadata/name")]
    pub name: String,
}

/// The maintenance policies of a template. Mirrors `v1ClusterTemplatePoliciesUpdateEntity`.
#[options(finish = policies)]
pub struct TemplatePoliciesOptions {
    /// The complete list of policies. An empty list removes all policies.
    pub policies: Vec<TemplatePolicyOptions>,
}

always_send_list!(policies);

always_send_list!(profiles);

/// The profiles of a template. Mirrors `v1ClusterTemplateProfilesUpdateEntity`.
#[options(finish = profiles)]
pub struct TemplateProfilesOptions {
    /// The complete list of profiles. An empty list removes all profiles.
    pub profiles: Vec<TemplateProfileOptions>,
}

always_send_list!(variables);

/// The per-cluster values for the variables of one profile. Mirrors `v1ClusterTemplateProfileVariablesGroup`.
#[options(finish = variables)]
pub struct ProfileClusterValues {
    /// The UID of the cluster profile.
    #[of(ClusterProfile)]
    pub uid: String,
    /// The variables of the profile.
    pub variables: Vec<VariableClusterValues>,
}

always_send_list!(clusters);

/// The per-cluster values for one variable. Mirrors `v1ClusterTemplateVariableClusterMapping`.
#[options(finish = clusters)]
pub struct VariableClusterValues {
    /// The variable's value for each cluster.
    pub clusters: Vec<TemplateValueOptions>,
    /// The name of the variable.
    pub name: String,
}

/// A filter for listing cluster templates. Mirrors `v1ClusterTemplatesFilterSpec`.
#[options(filter)]
pub struct ClusterTemplateFilter {
    /// Only cluster templates with exactly this name.
    #[wire("filter/clusterTemplateName/eq")]
    pub name: Option<String>,
    /// Only cluster templates whose name contains this text.
    #[wire("filter/clusterTemplateName/contains")]
    pub name_contains: Option<String>,
    /// Only cluster templates for these cloud types, such as `maas`.
    #[wire("filter/cloudType")]
    pub clouds: Option<Vec<Cloud>>,
    /// Only templates that use the policy with this UID.
    #[wire("filter/policyUid/eq")]
    #[of(crate::MaintenancePolicy)]
    pub policy_uid: Option<String>,
    /// Only templates in the project with this UID.
    #[of(crate::Project)]
    #[wire("filter/projectUid/eq")]
    pub project_uid: Option<String>,
    /// Only cluster templates that have one of these tags.
    #[wire("filter/tags/eq")]
    pub tags: Option<Vec<String>>,
}

/// Manages cluster templates.
#[calls(cluster_templates, noun = "cluster_template")]
impl ClusterTemplates {
    /// Lists the cluster templates, one page at a time.
    ///
    /// Calls `POST /v1/dashboard/clusterTemplates`.
    #[post("/v1/dashboard/clusterTemplates", reading)]
    pub fn list(&self, filter: &ClusterTemplateFilter) -> Pager<ClusterTemplateSummary>;

    /// Gets a cluster template.
    ///
    /// Calls `GET /v1/clusterTemplates/{uid}`.
    #[get("/v1/clusterTemplates/{uid}")]
    pub async fn get(&self, #[of(ClusterTemplate)] uid: &str) -> Result<ClusterTemplate, Error>;

    /// Creates a cluster template and returns its UID.
    ///
    /// Calls `POST /v1/clusterTemplates`.
    #[post("/v1/clusterTemplates", answer = "uid")]
    pub async fn create(&self, options: &ClusterTemplateOptions) -> Result<String, Error>;

    /// Updates a template's name, labels and annotations.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PATCH /v1/clusterTemplates/{uid}/metadata`.
    #[patch("/v1/clusterTemplates/{uid}/metadata")]
    pub async fn update_metadata(
        &self,
        #[of(ClusterTemplate)] uid: &str,
        options: &TemplateMetadataOptions,
    ) -> Result<(), Error>;

    /// Replaces a template's maintenance policies.
    ///
    /// To keep a value, read it with [`ClusterTemplates::get`], and pass it back with your edits.
    ///
    /// Calls `PATCH /v1/clusterTemplates/{uid}/policies`.
    #[replaces]
    #[patch("/v1/clusterTemplates/{uid}/policies")]
    pub async fn replace_policies(
        &self,
        #[of(ClusterTemplate)] uid: &str,
        options: &TemplatePoliciesOptions,
    ) -> Result<(), Error>;

    /// Replaces a template's profiles. Use [`ClusterTemplates::upgrade`] to roll out the change immediately.
    ///
    /// To keep a value, read it with [`ClusterTemplates::get`], and pass it back with your edits.
    ///
    /// Calls `PUT /v1/clusterTemplates/{uid}/profiles`.
    #[replaces]
    #[put("/v1/clusterTemplates/{uid}/profiles")]
    pub async fn replace_profiles(
        &self,
        #[of(ClusterTemplate)] uid: &str,
        options: &TemplateProfilesOptions,
    ) -> Result<(), Error>;

    /// Updates the per-cluster values of a template's variables.
    ///
    /// Calls `PATCH /v1/clusterTemplates/{uid}/profiles/variables`.
    #[patch("/v1/clusterTemplates/{uid}/profiles/variables")]
    pub async fn update_variables(
        &self,
        #[of(ClusterTemplate)] uid: &str,
        profiles: &[ProfileClusterValues],
    ) -> Result<(), Error>;

    /// Rolls out the current template to clusters without waiting for their maintenance window.
    ///
    /// Calls `PATCH /v1/spectroclusters/clusterTemplates/{uid}/clusters/upgrade`.
    #[patch("/v1/spectroclusters/clusterTemplates/{uid}/clusters/upgrade")]
    pub async fn upgrade(
        &self,
        #[of(ClusterTemplate)] uid: &str,
        #[of(Cluster)]
        #[wire("clusterUids")]
        clusters: &[String],
    ) -> Result<(), Error>;

    /// Deletes a cluster template. Its clusters are not changed.
    ///
    /// Calls `DELETE /v1/clusterTemplates/{uid}`.
    #[delete("/v1/clusterTemplates/{uid}")]
    pub async fn delete(&self, #[of(ClusterTemplate)] uid: &str) -> Result<(), Error>;
}
