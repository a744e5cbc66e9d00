//! Maintenance policies, which define when a template's clusters can be updated.

use std::collections::BTreeMap;

use sdk_transport::{
    Error, Pager,
    definition::{calls, model, options},
};

use crate::Metadata;

/// A maintenance policy, which defines when a template's clusters can be updated. Mirrors `v1SpcPolicyEntity`.
#[model(key = "metadata/uid")]
pub struct MaintenancePolicy {
    /// The maintenance policy's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the maintenance policy.
    pub spec: MaintenancePolicySpec,
}

/// The maintenance windows of a policy. Mirrors `v1SpcPolicySpec`.
#[model]
pub struct MaintenancePolicySpec {
    /// The maintenance windows of the policy.
    #[wire("schedules")]
    pub windows: Vec<MaintenanceWindow>,
}

/// A recurring maintenance window during which clusters can be updated. Mirrors `v1Schedule`.
#[model(key = "name")]
pub struct MaintenanceWindow {
    /// The duration of the window, in hours.
    #[wire("durationHrs")]
    pub hours: u32,
    /// The name of the maintenance window.
    pub name: String,
    /// The start of the window, as a cron expression.
    #[wire("startCron")]
    pub start: String,
}

/// A summary of a maintenance policy, as returned by list calls. Mirrors `v1SpcPolicySummary`.
#[model(key = "metadata/uid", names(MaintenancePolicy))]
pub struct MaintenancePolicySummary {
    /// The maintenance policy's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the maintenance policy.
    pub spec: MaintenancePolicySummarySpec,
    /// The current status of the maintenance policy.
    pub status: MaintenancePolicySummaryStatus,
}

/// The policy kind in a maintenance policy summary. Mirrors `v1SpcPolicySummary.spec`.
#[model]
pub struct MaintenancePolicySummarySpec {
    /// The kind of policy, such as `maintenance`.
    pub kind: String,
}

/// The cluster templates that use a maintenance policy. Mirrors `v1SpcPolicyStatusSummary`.
#[model]
pub struct MaintenancePolicySummaryStatus {
    /// The cluster templates that use the maintenance policy.
    pub in_use_cluster_templates: Vec<TemplateUse>,
}

/// A cluster template that uses a maintenance policy. Mirrors `v1ObjectStateEntity`.
#[model(key = "uid", names(crate::ClusterTemplate))]
pub struct TemplateUse {
    /// The name of the cluster template.
    pub name: String,
    /// The state of the cluster template, as a free-form string from Palette.
    pub state: String,
    /// The UID of the cluster template.
    pub uid: String,
}

/// The desired configuration of a maintenance policy. Mirrors `v1SpcPolicyEntity`.
#[options(partial)]
pub struct MaintenancePolicyOptions {
    /// The annotations of the maintenance policy.
    #[wire("metadata/annotations")]
    pub annotations: BTreeMap<String, String>,
    /// The labels of the maintenance policy. The Palette console shows them as tags.
    #[wire("metadata/labels")]
    pub labels: BTreeMap<String, String>,
    /// The name of the maintenance policy.
    #[wire("metadata/name")]
    pub name: String,
    /// The maintenance windows of the policy.
    #[wire("spec/schedules")]
    pub windows: Vec<MaintenanceWindowOptions>,
}

/// A recurring maintenance window during which clusters can be updated. Mirrors `v1Schedule`.
#[options]
pub struct MaintenanceWindowOptions {
    /// The duration of the window, in hours.
    #[wire("durationHrs")]
    pub hours: u32,
    /// The name of the maintenance window.
    pub name: String,
    /// The start of the window, as a cron expression.
    #[wire("startCron")]
    pub start: String,
}

/// A filter for listing maintenance policies. Mirrors `v1SpcPolicyFilterSpec`.
#[options(filter)]
pub struct MaintenancePolicyFilter {
    /// Only maintenance policies with exactly this name.
    #[wire("filter/policyName/eq")]
    pub name: Option<String>,
    /// Only maintenance policies whose name contains this text.
    #[wire("filter/policyName/contains")]
    pub name_contains: Option<String>,
    /// Only maintenance policies that have one of these tags.
    #[wire("filter/tags/eq")]
    pub tags: Option<Vec<String>>,
}

/// Manages maintenance policies.
#[calls(maintenance_policies, noun = "maintenance_policy")]
impl MaintenancePolicies {
    /// Lists the maintenance policies, one page at a time.
    ///
    /// Calls `POST /v1/dashboard/spcPolicies`.
    #[post("/v1/dashboard/spcPolicies", reading)]
    pub fn list(&self, filter: &MaintenancePolicyFilter) -> Pager<MaintenancePolicySummary>;

    /// Gets a maintenance policy.
    ///
    /// Calls `GET /v1/spcPolicies/maintenance/{uid}`.
    #[get("/v1/spcPolicies/maintenance/{uid}")]
    pub async fn get(&self, #[of(MaintenancePolicy)] uid: &str)
    -> Result<MaintenancePolicy, Error>;

    /// Creates a maintenance policy and returns its UID.
    ///
    /// Calls `POST /v1/spcPolicies/maintenance`.
    #[post("/v1/spcPolicies/maintenance", answer = "uid")]
    pub async fn create(&self, options: &MaintenancePolicyOptions) -> Result<String, Error>;

    /// Updates a maintenance policy.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/spcPolicies/maintenance/{uid}`.
    #[put("/v1/spcPolicies/maintenance/{uid}")]
    pub async fn update(
        &self,
        #[of(MaintenancePolicy)] uid: &str,
        options: &MaintenancePolicyOptions,
    ) -> Result<(), Error>;

    /// Deletes a maintenance policy.
    ///
    /// Calls `DELETE /v1/spcPolicies/{uid}`.
    #[delete("/v1/spcPolicies/{uid}")]
    pub async fn delete(&self, #[of(MaintenancePolicy)] uid: &str) -> Result<(), Error>;
}
