//! A typed, async client for the parts of the Spectro Cloud Palette API that bare-metal MAAS clusters need.
//!
//! Start with [`Client`]. This example creates a cloud account and a cluster, and waits until the cluster is healthy:
//!
//! ```no_run
//! # mod palette_maas { pub use palette_client as palette; }
//! use std::time::Duration;
//!
//! use palette_maas::palette::{
//!     Client, CloudAccountOptions, ClusterOptions, MaasCredentials, NodePoolOptions, ProfileOptions, WaitOptions,
//! };
//!
//! # async fn run() -> Result<(), palette_client::Error> {
//! let palette = Client::builder("https://api.spectrocloud.com")
//!     .api_key("my-api-key")
//!     .project("Default")
//!     .build()?;
//! let gateway = palette.gateways().find("maas-gateway").await?;
//!
//! let maas = MaasCredentials::new("http://maas.example:5240/MAAS", "consumer:token:secret");
//! palette.gateway(&gateway.metadata.uid).validate_account(&maas).await?;
//! let account = palette
//!     .cloud_accounts()
//!     .create(&CloudAccountOptions::new("lab", &gateway.metadata.uid, maas))
//!     .await?;
//!
//! let profile = palette.cluster_profiles().get("maas-infra@1.0.0").await?;
//! let uid = palette
//!     .clusters()
//!     .create(
//!         &ClusterOptions::new("c1", account, "lab.test")
//!             .tags(["env:test"])
//!             .profiles([ProfileOptions::new(profile.uid())])
//!             .node_pools([
//!                 NodePoolOptions::control_plane_pool("control-plane", 1, "default").min_cpu(4),
//!                 NodePoolOptions::worker_pool("workers", 2, "default").min_cpu(4),
//!             ]),
//!     )
//!     .await?;
//! let options = WaitOptions::new()
//!     .timeout(Duration::from_secs(7200))
//!     .on_progress(|progress| println!("{}", progress.state));
//! palette.cluster(&uid).wait_running_and_healthy(&options).await?;
//! # Ok(())
//! # }
//! ```
//!
//! # Find a call
//!
//! Each name is a method of [`Client`], and links to its calls. A plural returns a *collection*, which lists and creates
//! objects. The singular of that name returns a *handle*, which acts on one object.
//!
//! | To | Use |
//! |---|---|
//! | List, create, update, back up and delete clusters | [`clusters`](Clusters), [`cluster`](ClusterHandle) |
//! | Change node pools and list their nodes | [`cluster`](ClusterHandle::update_node_pool), [`cloud_config`](CloudConfigHandle), [`node_pool`](NodePoolHandle) |
//! | Connect Palette to MAAS | [`gateways`](Gateways), [`gateway`](GatewayHandle), [`cloud_accounts`](CloudAccounts), [`cloud_account`](CloudAccountHandle), [`ip_pools`](IpPools) |
//! | Choose what a cluster installs | [`cluster_profiles`](ClusterProfiles), [`cluster_profile`](ClusterProfileHandle), [`packs`](Packs), [`project_macros`](ProjectMacros), [`tenant_macros`](TenantMacros) |
//! | Manage registries | [`registries`](Registries), [`pack_registries`](PackRegistries), [`helm_registries`](HelmRegistries), [`oci_registries`](OciRegistries), [`basic_oci_registries`](BasicOciRegistries), [`ecr_registries`](EcrRegistries) |
//! | Manage many clusters together | [`cluster_templates`](ClusterTemplates), [`maintenance_policies`](MaintenancePolicies), [`cluster_groups`](ClusterGroups), [`workspaces`](Workspaces) |
//! | Manage access | [`projects`](Projects), [`users`](Users), [`teams`](Teams), [`roles`](Roles), [`tag_filters`](TagFilters), [`api_keys`](ApiKeys), [`ssh_keys`](SshKeys) |
//! | Administer the tenant | [`tenant_settings`](TenantSettings), [`backup_locations`](BackupLocations), [`notifications`](Notifications), [`data_sinks`](DataSinks), [`splunk_sinks`](SplunkSinks) |
//!
//! # Behaviour common to all calls
//!
//! * **Resources** each have their own models, input types and calls. [`CALLS`] describes all calls as data.
//! * **Models** hold responses and are parsed leniently. Unknown fields are kept in `extra`, unknown enum values become
//!   `Other`, `null` becomes an empty value, and an unset timestamp is `None`.
//! * **Inputs** (`…Options`, `…Filter`, `…Policy`) use this library's field names and are translated to the API's. Use
//!   `extra` for fields that the library does not have.
//! * **Scope** is fixed for each client. Use [`Client::project`] or [`Client::tenant`] to get a client with another
//!   scope.
//! * **Rate limits** are respected: the client throttles requests to stay under Palette's published limits.

mod accessors;
mod alert;
mod api_key;
mod attached_profile;
mod aws;
mod backup;
mod backup_location;
mod budget;
mod certificate;
mod client;
mod cloud_account;
mod cloud_config;
mod cluster;
mod cluster_group;
mod cluster_import;
mod cluster_log;
mod cluster_options;
mod cluster_overview;
mod cluster_parts;
mod cluster_profile;
mod cluster_settings;
mod cluster_template;
mod cluster_validation;
mod cluster_wait;
mod cursor;
mod data_sink;
mod developer_credit;
mod drafts;
mod ecr_registry;
mod event;
mod failure;
mod feature;
mod fips;
mod gateway;
mod gateway_pool;
#[doc(hidden)]
pub mod guesses;
mod health;
mod helm_registry;
mod ip_pool;
mod keeping;
mod kubeconfig;
mod lifecycle_rules;
mod local_fields;
mod login_banner;
mod maas_properties;
mod machine;
mod macros;
mod maintenance_policy;
mod metadata;
mod names;
mod namespace;
mod node_pool;
mod node_pool_update;
mod node_wait;
mod notification;
mod oci_registry;
mod organization;
mod pack;
mod pack_lookup;
mod pack_registry;
mod password_policy;
mod policy;
mod profile_update;
mod project;
#[doc(hidden)]
pub mod properties;
mod rate;
mod rbac;
mod reading;
mod registry;
mod repave;
#[doc(hidden)]
pub mod replacing;
mod request;
mod resource_limit;
mod role;
#[doc(hidden)]
pub mod rollout;
mod scan;
mod scan_report;
mod search_results;
mod session;
mod splunk_sink;
mod ssh_key;
mod tag_filter;
mod team;
mod tenant;
mod user;
mod variable;
mod workspace;
mod workspace_backup;
mod workspace_role;

// Pass this transport to `ClientBuilder::transport` to test without sockets.
pub use sdk_transport::RecordedTransport;

pub use alert::{AlertChannelOptions, AlertChannelType, AlertOptions};
pub use api_key::{ApiKey, ApiKeyOptions, ApiKeySpec, ApiKeyStatus, ApiKeyUser, ApiKeys};
pub use attached_profile::{
    AttachedPack, AttachedProfile, AttachedProfileSpec, ClusterDefinitionOptions,
    DefinedProfileOptions, PackUpdateOptions, PackUpdatesOptions, ProfileUpdateOptions,
};
pub use aws::{
    AwsAccount, AwsCredentialType, AwsCredentials, AwsPartition, AwsPodIdentity, AwsRole,
    AwsSecretCloud, AwsSecretCloudOptions, AwsSecretTls,
};
pub use backup::{
    Backup, BackupConfig, BackupContent, BackupLocationReference, BackupRequest, BackupStatus,
    Backups, BackupsSpec, BackupsStatus, Restore, RestoreOptions, RestoreReference, RestoreResult,
    Restores, RestoresSpec, RestoresStatus,
};
pub use backup_location::{
    BackupLocation, BackupLocationFilter, BackupLocationSpec, BackupLocations, Bucket,
    BucketCheckOptions, BucketLocation, BucketLocationOptions, BucketLocationSpec, StorageKind,
};
pub use certificate::{Certificate, CertificateAuthority, NodeCertificates};
pub use client::{Client, ClientBuilder};
pub use cloud_account::{
    CloudAccount, CloudAccountFilter, CloudAccountHandle, CloudAccountOptions, CloudAccountSpec,
    CloudAccountStatus, CloudAccountSummary, CloudAccountSummaryFilter, CloudAccountSummarySpec,
    CloudAccounts, MaasCredentials,
};
pub use cloud_config::{
    CloudConfig, CloudConfigHandle, CloudConfigSpec, CloudConfigStatus, MaasConfig,
    MaasConfigOptions, NodeImage,
};
pub use cluster::{
    AddOnService, ApiEndpoint, ApplyAction, ApplyStatus, Cluster, ClusterHandle,
    ClusterProfileStatusSummary, ClusterSpec, ClusterState, ClusterStatus, ClusterType, Clusters,
    LoadBalancerService, PackManifestStatus, PackStatus, RepaveSummary, ServicePort,
    TemplateReference, Upgrade,
};
pub use cluster_group::{
    ClusterGroup, ClusterGroupConfig, ClusterGroupHost, ClusterGroupHostOptions,
    ClusterGroupLimits, ClusterGroupName, ClusterGroupOptions, ClusterGroupProfilesOptions,
    ClusterGroupSpec, ClusterGroupStatus, ClusterGroupSummary, ClusterGroupSummarySpec,
    ClusterGroupType, ClusterGroups, KubernetesDistribution, UpdateClusterGroup,
};
pub use cluster_import::{ImportMode, ImportOptions};
pub use cluster_log::{LogMode, LogOptions, LogRequest, LogRequestSpec, LogRequestStatus};
pub use cluster_options::{
    BindingType, ClusterFilter, ClusterOptions, DeploymentType, HostClusterOptions,
    HostEndpointType, HyperShiftOptions, Location, NamespaceOptions, ProfilesOptions, RbacOptions,
    RoleBindingOptions, RoleKind, SubjectOptions, SubjectType,
};
pub use cluster_overview::{
    CloudConfigSummary, CloudCost, ClusterCoordinates, ClusterFips, ClusterImport, ClusterMetrics,
    ClusterOverview, ClusterOverviewSpec, ClusterOverviewStatus, ClusterSettingsSummary,
    ClusterSummary, ClusterSummarySpec, ClusterSummaryStatus, FipsMode, HostClusterSummary,
    KubeMeta, LifecycleStatus, NodePoolSummary, ProfileSummary, ResourceCost, ResourceMetrics,
    VirtualClusters,
};
pub use cluster_parts::ClusterUpdate;
pub use cluster_profile::{
    BulkDeletion, ClusterProfile, ClusterProfileFilter, ClusterProfileHandle,
    ClusterProfileMetadataOptions, ClusterProfileOptions, ClusterProfileSpec, ClusterProfileStatus,
    ClusterProfileSummary, ClusterProfileTemplate, ClusterProfileVersion, ClusterProfiles,
    CopyProfileOptions, DeletionFailure, FileFormat, Manifest, ManifestContent, ManifestSpec,
    NewManifestOptions, ProfileName, ProfileNameSpec, ProfileOptions, ProfilePackOptions,
    ProfilePacks, ProfileType, Scope, UpdateClusterProfile, UpdatePackOptions, Variable,
};
#[doc(hidden)]
pub use cluster_settings::COMPUTED_ANNOTATIONS;
pub use cluster_settings::{
    ClusterConfig, ClusterLocation, ClusterMetadataOptions, ClusterResources, ClusterSettings,
    ComponentUpgrades, Coordinates, HostClusterConfig, HostClusterEndpoint,
    HostClusterEndpointConfig, HybridCluster, HybridConfig, HyperShift, Ingress, LifecycleConfig,
    LoadBalancer, MachineHealthConfig, MachineManagement, OsPatchConfig,
};
pub use cluster_template::{
    AssignStrategy, Cloud, ClusterTemplate, ClusterTemplateFilter, ClusterTemplateOptions,
    ClusterTemplateSpec, ClusterTemplateStatus, ClusterTemplateSummary, ClusterTemplateSummarySpec,
    ClusterTemplateSummaryStatus, ClusterTemplates, ProfileClusterValues, TemplateCluster,
    TemplateClusterName, TemplateClusterValue, TemplateMaintenance, TemplateMetadataOptions,
    TemplatePoliciesOptions, TemplatePolicy, TemplatePolicyOptions, TemplateProfile,
    TemplateProfileOptions, TemplateProfilesOptions, TemplateProgress, TemplateProgressClusters,
    TemplateValueOptions, TemplateVariable, TemplateVariableOptions, TemplateVariables,
    VariableClusterValues,
};
pub use cluster_validation::{
    ClusterProblem, ClusterValidation, ConstraintError, ConstraintResult, ConstraintResults,
    ProfileValidation,
};
pub use data_sink::{
    AuditSink, AuditSinkType, CloudWatch, CloudWatchOptions, DataSink, DataSinkOptions,
    DataSinkSpec, DataSinks,
};
pub use developer_credit::{DeveloperCredit, DeveloperCreditOptions};
pub use ecr_registry::{
    EcrRegistries, EcrRegistry, EcrRegistryCheck, EcrRegistryOptions, EcrRegistrySpec,
};
pub use event::{Event, EventFilter, EventSource};
pub use feature::{Actor, Schedule};
pub use fips::{FipsOptions, FipsSettings, NonFipsMode, NonFipsSetting};
pub use gateway::{
    Gateway, GatewayAccountOptions, GatewayConfigOptions, GatewayFilter, GatewayHandle,
    GatewaySpec, GatewayStatus, Gateways, PendingNotifications, SelfHostedGateway,
    SelfHostedGatewayOptions, UpdateGatewayAccount,
};
#[doc(hidden)]
pub use gateway_pool::find_setting_that_would_be_lost;
pub use health::{Health, HealthCondition};
pub use helm_registry::{
    HelmChartOptions, HelmRegistries, HelmRegistry, HelmRegistryCheck, HelmRegistryOptions,
    HelmRegistrySpec, HelmRegistryStatus, HelmRegistrySummary, HelmRegistrySummarySpec,
    RegistryFilter, RegistryScope, RegistrySummaryStatus, UpdateHelmRegistry,
};
pub use ip_pool::{IpPool, IpPoolOptions, IpPoolSpec, IpPoolStatus, IpPools, IpRange, NameServers};
pub use kubeconfig::Kubeconfig;
pub use login_banner::{LoginBanner, LoginBannerOptions};
pub use maas_properties::{MaasDomain, MaasResourcePool, MaasSubnet, MaasTag, MaasVlan, MaasZone};
pub use machine::{
    Machine, MachineAddress, MachineFilter, MachineHealth, MachineHealthCondition, MachineNic,
    MachineSpec, MachineState, MachineStatus, MaintenanceAction, MaintenanceStatus, PoolMachines,
};
pub use macros::{Macro, MacroOptions, ProjectMacros, TenantMacros};
pub use maintenance_policy::{
    MaintenancePolicies, MaintenancePolicy, MaintenancePolicyFilter, MaintenancePolicyOptions,
    MaintenancePolicySpec, MaintenancePolicySummary, MaintenancePolicySummarySpec,
    MaintenancePolicySummaryStatus, MaintenanceWindow, MaintenanceWindowOptions, TemplateUse,
};
pub use metadata::{
    Condition, GATEWAY_ANNOTATION, Metadata, MetadataOptions, Reference, TAG_VALUE, check_tags,
    labels_from_tags,
};
pub use namespace::{
    GpuLimit, Namespace, NamespaceLimits, NamespaceResources, NamespaceSpec, NamespacesOptions,
};
pub use node_pool::{
    Architecture, InstanceType, NetworkAddresses, NodePool, NodePoolHandle, NodePoolNetwork,
    NodePoolNetworkOptions, NodePoolOptions, NodePoolProperties, SkipKubernetesUpgrade, Taint,
    TaintEffect, TaintOptions, UpdateStrategy, UpdateStrategyType,
};
pub use node_pool_update::NodePoolUpdate;
pub use notification::{
    Notification, NotificationAction, NotificationActionType, NotificationFilter,
    NotificationSearch, NotificationSource, NotificationType, Notifications,
};
pub use oci_registry::{
    BasicOciRegistries, BasicOciRegistry, BasicOciRegistryCheck, BasicOciRegistryOptions,
    BasicOciRegistrySpec, OciContent, OciRegistries, OciRegistry, OciRegistryStatus,
    OciRegistrySummarySpec,
};
pub use organization::{LogInMethods, Organization, SsoProvider};
pub use pack::{
    MASK, ManifestOptions, Pack, PackDependency, PackFamily, PackFamilySpec, PackField, PackFilter,
    PackInRegistry, PackLayer, PackOptions, PackParameter, PackParameterChoice, PackParameters,
    PackPreset, PackReference, PackSearch, PackTag, PackTemplate, PackType, PackValues,
    PackVersion, PackVersionFilter, PackVersions, Packs, has_masked_value,
};
#[doc(hidden)]
pub use pack_lookup::MANIFEST_PACK_UID;
pub use pack_registry::{
    PackRegistries, PackRegistry, PackRegistrySpec, PackRegistryStatus, PackRegistrySummary,
    PackRegistrySummarySpec,
};
pub use password_policy::{PasswordPolicy, PasswordPolicyOptions};
pub use policy::{BackupPolicy, ClusterResourceMode, OsPatchPolicy, ScanPolicy};
#[doc(hidden)]
pub use profile_update::UpdateNotices;
pub use project::{
    Alert, AlertChannel, AlertRequest, AlertStatus, DeleteProjectOptions, Project, ProjectCleanUp,
    ProjectDetails, ProjectOptions, ProjectSpec, ProjectStatus, Projects, TeamRoles,
    TeamRolesOptions, UserRolesInProject, UserRolesOptions,
};
pub use rate::{
    CloudInstanceType, CloudRate, CloudResources, ClusterRate, ClusterRateOptions, ComputeRate,
    InstanceCost, InstancePrice, NodePoolRate, RatePeriod, StorageCost, StoragePrice, StorageRate,
    StorageType,
};
pub use rbac::{
    Rbac, RbacSpec, RbacsOptions, ResourceError, ResourceStatus, RoleBinding, RoleReference,
    Subject,
};
pub use registry::{
    Registries, Registry, RegistryAuth, RegistryAuthOptions, RegistryAuthType, RegistrySync,
    RegistryTls,
};
pub use repave::{
    PackDifference, Repave, RepaveCheck, RepaveReason, RepaveSpec, RepaveState, RepaveStatus,
    RepaveValidation,
};
pub use resource_limit::{LimitedResource, ResourceLimit, ResourceLimitOptions};
pub use role::{
    Permission, ProjectRoles, ProjectRolesOptions, ResourceRoles, ResourceRolesOptions, Role,
    RoleFilter, RoleOptions, RoleOrigin, RoleSpec, RoleStatus, Roles, RolesInProject,
};
pub use scan::{
    BillFormat, ScanConfig, ScanOptions, ScanSchedule, ScanScheduleSpec, ScanScope, ScheduledScan,
};
pub use scan_report::{
    KubeBenchFinding, KubeBenchNode, KubeBenchReport, KubeBenchStatus, KubeHunterCounts,
    KubeHunterFinding, KubeHunterNode, KubeHunterReport, KubeHunterStatus, ScanReportSpec,
    ScanReports, ScanTime, SonobuoyFinding, SonobuoyPlugin, SonobuoyReport, SonobuoyStatus,
    SyftContext, SyftCounts, SyftImage, SyftImageContext, SyftPackage, SyftReport, SyftStatus,
    SyftVulnerability,
};
pub use sdk_transport::{
    BodyStream, ChangeLog, Clock, Error, ErrorKind, Limits, List, Pager, ResponseLog, RetryPolicy,
    Secret, TlsOptions, Transport, TransportError, TransportErrorKind, WaitOptions, WaitProgress,
    call::Call, definition,
};
pub use session::SessionToken;
pub use splunk_sink::{
    DeliveryStatus, SinkDelivery, SplunkOptions, SplunkSink, SplunkSinkOptions, SplunkSinkSpec,
    SplunkSinkStatus, SplunkSinks, SplunkTls,
};
pub use ssh_key::{SshKey, SshKeyFilter, SshKeyOptions, SshKeySpec, SshKeys};
pub use tag_filter::{
    Conjunction, TagCondition, TagConditionOptions, TagConditions, TagFilter, TagFilterOptions,
    TagFilterSpec, TagFilterSummary, TagFilterSummarySpec, TagFilters, TagOperator,
};
pub use team::{Team, TeamFilter, TeamOptions, TeamSpec, Teams};
pub use tenant::{
    AutomaticRoleBinding, ProjectClusterSettings, RemediationOptions, RemediationSettings,
    TenantClusterSettings, TenantSettings,
};
pub use user::{
    UpdateUser, User, UserAccount, UserAccountSpec, UserAccountStatus, UserFilter, UserOptions,
    UserRoles, UserSearch, UserSummary, UserSummarySpec, Users,
};
pub use variable::{
    ClusterVariable, ClusterVariables, ProfileValuesOptions, ProfileVariable, VariableChoice,
    VariableChoiceOptions, VariableFormat, VariableInput, VariableOptions, VariablesOptions,
};
pub use workspace::{
    AllocatedResource, UpdateWorkspace, Workspace, WorkspaceCluster, WorkspaceClusterLimits,
    WorkspaceClusterOptions, WorkspaceClusterResources, WorkspaceError, WorkspaceImages,
    WorkspaceNamespace, WorkspaceNamespaceOptions, WorkspaceNamespaceResources,
    WorkspaceNamespaceUsage, WorkspaceOptions, WorkspacePolicies, WorkspaceQuota, WorkspaceSpec,
    WorkspaceStatus, WorkspaceSummary, WorkspaceSummaryQuota, WorkspaceSummaryResources,
    WorkspaceSummarySpec, WorkspaceSummaryStatus, WorkspaceUsage, Workspaces,
};
pub use workspace_backup::{
    WorkspaceBackupConfig, WorkspaceBackupContent, WorkspaceBackupPolicy, WorkspaceBackupRequest,
    WorkspaceBackupResult, WorkspaceBackupState, WorkspaceBackups, WorkspaceBackupsSpec,
    WorkspaceBackupsStatus, WorkspaceClusterBackup,
};
pub use workspace_role::{
    ProjectWorkspaceRoles, RolesInWorkspace, WorkspaceRoles, WorkspaceRolesOptions,
};

/// The calls that clear the values which they omit, as `Class.function`.
#[doc(hidden)]
pub const REPLACING_CALLS: &[&[&str]] = &[
    CloudAccountHandle::REPLACING_CALLS,
    ClusterGroups::REPLACING_CALLS,
    ClusterHandle::REPLACING_NAMESPACE_CALLS,
    ClusterHandle::REPLACING_PROFILE_CALLS,
    ClusterHandle::REPLACING_RBAC_CALLS,
    ClusterProfileHandle::REPLACING_PROFILE_VARIABLE_CALLS,
    ClusterTemplates::REPLACING_CALLS,
    ProjectMacros::REPLACING_CALLS,
    Projects::REPLACING_ALERT_CALLS,
    Teams::REPLACING_CALLS,
    Teams::REPLACING_WORKSPACE_ROLE_CALLS,
    TenantMacros::REPLACING_CALLS,
    Users::REPLACING_CALLS,
    Users::REPLACING_WORKSPACE_ROLE_CALLS,
];

/// The definitions of all calls, grouped by resource. The language bindings, reference pages and tests are generated
/// from them.
pub const CALLS: &[&definition::Block<Client>] = &[
    ApiKeys::CALLS,
    BackupLocations::CALLS,
    BasicOciRegistries::CALLS,
    Client::CLOUDWATCH_CALLS,
    Client::LOG_DOWNLOAD_CALLS,
    Client::ORGANIZATION_CALLS,
    Client::SESSION_CALLS,
    Client::USER_CALLS,
    CloudAccountHandle::CALLS,
    CloudAccountHandle::PROPERTIES_CALLS,
    CloudAccounts::CALLS,
    CloudConfigHandle::CALLS,
    CloudConfigHandle::CLUSTER_MACHINE_CALLS,
    ClusterGroups::CALLS,
    ClusterHandle::BACKUP_CALLS,
    ClusterHandle::CALLS,
    ClusterHandle::CERTIFICATE_CALLS,
    ClusterHandle::CLUSTER_CALLS,
    ClusterHandle::CLUSTER_IMPORT_CALLS,
    ClusterHandle::CLUSTER_NOTIFICATION_CALLS,
    ClusterHandle::CLUSTER_SETTINGS_CALLS,
    ClusterHandle::EVENT_CALLS,
    ClusterHandle::KUBECONFIG_CALLS,
    ClusterHandle::LOG_CALLS,
    ClusterHandle::NAMESPACE_CALLS,
    ClusterHandle::NODE_POOL_UPDATE_CALLS,
    ClusterHandle::NODE_WAIT_CALLS,
    ClusterHandle::PARTS_CALLS,
    ClusterHandle::PROFILE_CALLS,
    ClusterHandle::RBAC_CALLS,
    ClusterHandle::REPAVE_CALLS,
    ClusterHandle::SCAN_CALLS,
    ClusterHandle::VARIABLE_CALLS,
    ClusterProfileHandle::CALLS,
    ClusterProfileHandle::PROFILE_VARIABLE_CALLS,
    ClusterProfiles::CALLS,
    ClusterTemplates::CALLS,
    Clusters::CALLS,
    Clusters::DEFINITION_CALLS,
    Clusters::IMPORT_CALLS,
    Clusters::SETTINGS_CALLS,
    DataSinks::CALLS,
    EcrRegistries::CALLS,
    GatewayHandle::CALLS,
    GatewayHandle::POOL_CALLS,
    Gateways::CALLS,
    HelmRegistries::CALLS,
    IpPools::CALLS,
    MaintenancePolicies::CALLS,
    NodePoolHandle::CALLS,
    NodePoolHandle::MACHINE_CALLS,
    Notifications::CALLS,
    OciRegistries::CALLS,
    PackRegistries::CALLS,
    Packs::CALLS,
    ProjectMacros::CALLS,
    Projects::ALERT_CALLS,
    Projects::CALLS,
    Registries::CALLS,
    Roles::CALLS,
    SplunkSinks::CALLS,
    SshKeys::CALLS,
    TagFilters::CALLS,
    Teams::CALLS,
    Teams::WORKSPACE_ROLE_CALLS,
    TenantMacros::CALLS,
    TenantSettings::CALLS,
    TenantSettings::DEVELOPER_CREDIT_CALLS,
    TenantSettings::FIPS_CALLS,
    TenantSettings::LOGIN_BANNER_CALLS,
    TenantSettings::PASSWORD_POLICY_CALLS,
    TenantSettings::RESOURCE_LIMIT_CALLS,
    Users::CALLS,
    Users::WORKSPACE_ROLE_CALLS,
    Workspaces::BACKUP_CALLS,
    Workspaces::CALLS,
];

/// Compiles the README's example.
#[cfg(doctest)]
#[doc = include_str!("../README.md")]
struct Readme;
#[doc(hidden)]
pub use drafts::invoke_and_warn;
