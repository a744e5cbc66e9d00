//! Maps operations to handlers. Other operations go to the generic object store, or fail with an error that names them.

use super::call::Call;
use super::reply::{ApiError, HandlerResult};
use crate::maas::Region;
use crate::palette::access::{audit, session, tenant, user};
use crate::palette::clusters::{
    cluster_call, cluster_feature, cluster_profile, cluster_search, cluster_setting, event, import,
    job, kubeconfig, machine, pool,
};
use crate::palette::controllers::repave;
use crate::palette::gateways::{account, gateway};
use crate::palette::objects::{
    app_profile, edge_host, object, virtual_cluster, virtual_machine, workspace,
};
use crate::palette::profiles::{pack, profile_call, profile_pack, registry};
use crate::palette::specification::spec;
use crate::palette::specification::spec::{Operation, Spec};
use crate::palette::state::State;

/// A handler function, grouped by the access that it needs.
enum Handler {
    Read(fn(&State, &Call) -> HandlerResult),
    Change(fn(&mut State, &Call) -> HandlerResult),
    /// Also needs the MAAS region.
    Maas(fn(&mut State, &Region, &Call) -> HandlerResult),
}
use Handler::{Change, Maas, Read};

/// A list of `operationId` values and their handler.
type RouteEntry = (&'static [&'static str], Handler);

static ROUTES: &[RouteEntry] = &[
    (&["v1AuditsList"], Read(audit::list)),
    (
        &["v1AuditsUidGet", "v1AuditsUidGetSysMsg"],
        Read(audit::get_record),
    ),
    (&["v1ProjectsUidDelete"], Change(tenant::delete_project)),
    (
        &["v1ProjectsUidValidate"],
        Read(tenant::list_active_resources),
    ),
    (&["v1ProjectsUidAlertUpdate"], Change(tenant::set_alert)),
    (
        &[
            "V1AwsS3Validate",
            "V1CloudsAwsCloudWatchValidate",
            "V1TenantUidDatasinksSplunkValidate",
        ],
        Read(tenant::accept_any_account),
    ),
    (
        &[
            "v1WorkspacesClusterRbacCreate",
            "v1WorkspacesUidClusterRbacUpdate",
            "v1WorkspacesUidClusterRbacDelete",
        ],
        Change(workspace::set_rbac),
    ),
    (&["v1WorkspaceOpsBackupGet"], Read(workspace::get_backup)),
    (
        &["v1WorkspaceOpsBackupCreate", "v1WorkspaceOpsBackupUpdate"],
        Change(workspace::set_backup),
    ),
    (&["v1ClusterProfilesUidPacksAdd"], Change(profile_pack::add)),
    (
        &["v1ClusterProfilesUidPacksNameUpdate"],
        Change(profile_pack::update),
    ),
    (
        &["v1ClusterProfilesUidPacksNameDelete"],
        Change(profile_pack::remove),
    ),
    (
        &["v1ClusterProfilesUidPacksNameManifestsAdd"],
        Change(profile_pack::add_manifest),
    ),
    (
        &[
            "v1ClusterProfilesUidPacksNameManifestsUidGet",
            "v1ClusterProfilesUidPacksNameManifestsUidUpdate",
            "v1ClusterProfilesUidPacksNameManifestsUidDelete",
        ],
        Change(profile_pack::handle_manifest_request),
    ),
    (
        &["v1ClusterProfilesUidPacksManifestsGet"],
        Read(profile_pack::list_profile_manifests),
    ),
    (
        &["v1SpectroClustersGetProfilesPacksManifests"],
        Read(profile_pack::list_cluster_manifests),
    ),
    (
        &[
            "v1SpectroClustersUidManifestsGet",
            "v1SpectroClustersUidPackManifestsUidGet",
        ],
        Read(profile_pack::get_attached_manifests),
    ),
    (
        &[
            "v1SpectroClustersValidatePacks",
            "v1SpectroClustersUidValidatePacks",
        ],
        Read(cluster_call::validate_packs),
    ),
    (
        &["v1ClusterNamespacesGet"],
        Read(cluster_setting::list_all_namespaces),
    ),
    (
        &["V1ClusterFeatureBackupLocationUidGet"],
        Read(cluster_feature::list_clusters_using_location),
    ),
    (
        &["v1SpectroClustersMetadata", "v1SpectroClustersMetadataGet"],
        Read(cluster_search::list_metadata),
    ),
    (
        &["v1SpectroClustersMetadataSearch"],
        Read(cluster_search::search_metadata),
    ),
    (
        &["v1SpectroClustersMetaGet"],
        Read(cluster_search::list_cluster_meta),
    ),
    (&["v1UsersInfoGet"], Read(tenant::who_am_i)),
    (&["V1HealthPing", "V1HealthReady"], Read(tenant::get_health)),
    (&["v1Authenticate"], Change(session::log_in)),
    (
        &["v1AuthRefresh", "v1AuthTokenRefresh"],
        Change(session::refresh),
    ),
    (&["v1AuthOrg"], Read(session::get_organization)),
    (&["V1AuthOrgs"], Read(session::list_organizations)),
    (&["v1ApiKeysCreate"], Change(session::create_api_key)),
    (&["v1PermissionsList"], Read(user::list_permissions)),
    (
        &["v1UsersProjectRoles", "v1TeamsProjectRoles"],
        Read(user::list_project_roles),
    ),
    (&["v1UsersUidRoles"], Read(user::list_tenant_roles)),
    (
        &["v1UsersWorkspaceGetRoles", "v1TeamsWorkspaceGetRoles"],
        Read(user::list_workspace_roles),
    ),
    // Gateways.
    (&["v1OverlordsList"], Read(gateway::list)),
    (&["v1DashboardPcgsSearchSummary"], Read(gateway::search)),
    (
        &["v1OverlordsPairingCode"],
        Change(gateway::create_pairing_code),
    ),
    (
        &["V1OverlordsMaasManifest"],
        Change(gateway::download_manifest),
    ),
    (&["V1OverlordsMigrate"], Change(gateway::migrate)),
    (&["v1OverlordsUidGet"], Read(gateway::get_gateway)),
    (&["v1OverlordsUidDelete"], Change(gateway::delete)),
    (
        &["v1OverlordsUidMetadataUpdate"],
        Change(gateway::update_metadata),
    ),
    (&["v1OverlordsUidReset"], Change(gateway::reset)),
    (
        &["v1OverlordsUidMaasAccountValidate"],
        Maas(gateway::validate_account),
    ),
    (
        &[
            "v1OverlordsUidMaasAccountCreate",
            "v1OverlordsUidMaasAccountUpdate",
        ],
        Maas(gateway::set_account),
    ),
    (
        &[
            "V1OverlordsUidMaasCloudConfigCreate",
            "V1OverlordsUidMaasCloudConfigUpdate",
        ],
        Change(gateway::set_cloud_config),
    ),
    (
        &["v1OverlordsUidMaasClusterProfile"],
        Read(gateway::get_cluster_profile),
    ),
    // Cloud accounts.
    (
        &["V1MaasAccountValidate"],
        Maas(account::validate_credentials),
    ),
    (&["v1CloudAccountsMaasList"], Read(account::list)),
    (&["v1CloudAccountsMaasCreate"], Maas(account::create)),
    (&["v1CloudAccountsMaasGet"], Read(account::get_account)),
    (&["v1CloudAccountsMaasUpdate"], Maas(account::update)),
    (&["v1CloudAccountsMaasPatch"], Maas(account::patch)),
    (&["v1CloudAccountsMaasDelete"], Change(account::delete)),
    (
        &["v1CloudAccountsListSummary"],
        Read(account::list_summaries),
    ),
    (
        &["v1DashboardCloudAccountsMetadata"],
        Read(account::list_metadata),
    ),
    (
        &[
            "v1MaasAccountsUidAzs",
            "v1MaasAccountsUidDomains",
            "v1MaasAccountsUidPools",
            "v1MaasAccountsUidSubnets",
            "v1MaasAccountsUidTags",
            "V1MaasZonesGet",
            "V1MaasDomainsGet",
            "V1MaasPoolsGet",
            "V1MaasSubnetsGet",
            "V1MaasTagsGet",
        ],
        Maas(account::list_maas_resources),
    ),
    // Profiles, packs and registries.
    (
        &["v1ClusterProfilesMetadata"],
        Read(profile_call::list_metadata),
    ),
    (
        &["v1ClusterProfilesFilterSummary"],
        Read(profile_call::search),
    ),
    (
        &["v1ClusterProfilesUidSummary"],
        Read(profile_call::get_summary),
    ),
    (
        &["v1ClusterProfilesCreate", "v1ClusterProfilesImport"],
        Change(profile_call::create),
    ),
    (
        &["v1ClusterProfilesImportFile"],
        Change(profile_call::import_file),
    ),
    (
        &["v1ClusterProfilesImportValidate"],
        Change(profile_call::validate_import),
    ),
    (
        &[
            "v1ClusterProfilesValidateNameVersion",
            "v1ClusterProfilesUidCloneValidate",
        ],
        Read(profile_call::validate_name),
    ),
    (
        &[
            "v1ClusterProfilesValidatePacks",
            "v1ClusterProfilesUidValidatePacks",
        ],
        Read(profile_call::validate_packs),
    ),
    (
        &["v1ClusterProfilesBulkDelete"],
        Change(profile_call::bulk_delete),
    ),
    (&["v1ClusterProfilesGet"], Read(profile_call::get_profile)),
    (&["v1ClusterProfilesUpdate"], Change(profile_call::update)),
    (&["v1ClusterProfilesDelete"], Change(profile_call::delete)),
    (
        &["v1ClusterProfilesUidClone"],
        Change(profile_call::clone_profile),
    ),
    (&["V1ClusterProfilesUidExport"], Read(profile_call::export)),
    (
        &["v1ClusterProfilesUidMetadataUpdate"],
        Change(profile_call::update_metadata),
    ),
    (&["v1ClusterProfilesPublish"], Change(profile_call::publish)),
    (
        &[
            "v1ClusterProfilesUidSpcDownload",
            "v1SpectroClustersSpcDownload",
        ],
        Read(profile_call::download),
    ),
    (
        &["v1ClusterProfilesUidPacksGet"],
        Read(profile_call::list_packs),
    ),
    (
        &["V1ClusterProfilesUidPacksNameGet"],
        Read(profile_call::read_pack),
    ),
    (
        &["v1ClusterProfilesUidPacksUidManifests"],
        Read(profile_call::list_pack_manifests),
    ),
    (
        &[
            "V1ClusterProfilesUidVariablesGet",
            "V1ClusterProfilesUidVariablesPut",
            "V1ClusterProfilesUidVariablesPatch",
            "V1ClusterProfilesUidVariablesDelete",
        ],
        Change(profile_call::handle_variables_request),
    ),
    (&["v1PacksSummaryList"], Read(pack::list)),
    (&["v1PacksSearch"], Read(pack::search)),
    (
        &["v1PacksNameRegistryUidList"],
        Read(pack::get_registry_pack),
    ),
    (&["v1PacksUid"], Read(pack::get_pack)),
    (&["v1PacksUidReadme"], Read(pack::get_readme)),
    (
        &[
            "V1RegistriesHelmValidate",
            "V1RegistriesPackValidate",
            "v1BasicOciRegistriesValidate",
            "v1EcrRegistriesValidate",
        ],
        Read(registry::validate),
    ),
    (
        &[
            "v1RegistriesHelmUidSync",
            "v1RegistriesPackUidSync",
            "v1BasicOciRegistriesUidSync",
            "v1EcrRegistriesUidSync",
        ],
        Change(registry::synchronise),
    ),
    (
        &[
            "v1RegistriesHelmUidSyncStatus",
            "v1RegistriesPackUidSyncStatus",
            "v1BasicOciRegistriesUidSyncStatus",
            "v1EcrRegistriesUidSyncStatus",
        ],
        Read(registry::get_sync_status),
    ),
    (&["v1RegistriesNameConfigGet"], Read(registry::get_config)),
    (&["v1DashboardEdgehostsSearch"], Read(edge_host::search)),
    (&["v1DashboardAppProfiles"], Read(app_profile::search)),
    (
        &[
            "v1AppProfilesUidTiersCreate",
            "v1AppProfilesUidTiersUidUpdate",
            "v1AppProfilesUidTiersUidDelete",
        ],
        Change(app_profile::change_tiers),
    ),
    (
        &["v1AppProfilesUidTiersUidManifestsUidGet"],
        Read(app_profile::get_tier_manifest),
    ),
    // Clusters.
    (
        &["v1SpectroClustersValidateName"],
        Read(cluster_call::validate_name),
    ),
    (
        &[
            "v1SpectroClustersMaasValidate",
            "v1SpectroClustersEdgeNativeValidate",
        ],
        Change(cluster_call::validate),
    ),
    (
        &["v1SpectroClustersMaasRate", "v1SpectroClustersUidRate"],
        Read(cluster_call::get_cost_rate),
    ),
    (
        &[
            "v1SpectroClustersMaasCreate",
            "v1SpectroClustersEdgeNativeCreate",
        ],
        Change(cluster_call::create),
    ),
    (
        &[
            "v1SpectroClustersMaasImport",
            "v1SpectroClustersGenericImport",
        ],
        Change(import::create),
    ),
    (
        &["v1SpectroClustersUidImportManifest"],
        Change(import::download_manifest),
    ),
    (
        &["v1SpectroClustersUidImportUpgradePatch"],
        Change(import::upgrade_to_full_permissions),
    ),
    (&["v1SpectroClustersGet"], Read(cluster_call::get_cluster)),
    (
        &["v1SpectroClustersUidStatus"],
        Read(cluster_call::get_status),
    ),
    (
        &["v1SpectroClustersUidStatusSpcApplyGet"],
        Read(cluster_call::get_profile_apply_status),
    ),
    (
        &["v1SpectroClustersUidStatusSpcApply"],
        Change(cluster_call::apply_deferred_profiles),
    ),
    (
        &["v1SpectroClustersUidMetadataUpdate"],
        Change(cluster_call::update_metadata),
    ),
    (&["v1SpectroClustersDelete"], Change(cluster_call::delete)),
    (
        &[
            "v1SpectroClustersSummaryUid",
            "v1SpectroClustersSummaryUidOverview",
        ],
        Read(cluster_call::get_overview),
    ),
    (
        &["v1SpectroClustersSearchFilterSummary"],
        Read(cluster_search::search),
    ),
    (
        &[
            "v1SpectroClustersSearchSchema",
            "v1SpectroClustersMetadataSearchSchema",
            "v1DashboardPcgSearchSchemaGet",
        ],
        Read(cluster_search::get_search_schema),
    ),
    (
        &["v1DashboardSpectroClustersRepaveList"],
        Read(cluster_search::list_by_repave_status),
    ),
    (
        &["v1SpectroClustersTagsGet"],
        Read(cluster_search::list_tags),
    ),
    // Profiles of a cluster.
    (
        &["v1SpectroClustersGetProfiles"],
        Read(cluster_profile::list),
    ),
    (
        &[
            "v1SpectroClustersUpdateProfiles",
            "v1SpectroClustersPatchProfiles",
        ],
        Change(cluster_profile::update),
    ),
    (
        &["v1SpectroClustersDeleteProfiles"],
        Change(cluster_profile::detach),
    ),
    (
        &["v1SpectroClustersGetProfileUpdates"],
        Read(cluster_profile::list_profile_updates),
    ),
    (
        &["v1SpectroClustersPacksRefUpdate"],
        Change(cluster_profile::apply_updates),
    ),
    (
        &["v1SpectroClustersUidVariablesGet"],
        Read(cluster_profile::list_variables),
    ),
    (
        &["v1SpectroClustersUidProfilesUidPacksConfigGet"],
        Read(cluster_profile::get_pack_config),
    ),
    (
        &["V1SpectroClustersTemplatesUidClustersUpgrade"],
        Change(cluster_profile::apply_template),
    ),
    (
        &["v1SpectroClustersUidVariablesPatch"],
        Change(cluster_profile::set_variables),
    ),
    (&["v1SpectroClustersUidRepaveGet"], Read(repave::get_status)),
    (
        &["v1SpectroClustersUidRepaveApproveUpdate"],
        Change(repave::approve),
    ),
    (
        &["v1SpectroClustersUidValidateRepave"],
        Read(repave::validate),
    ),
    (
        &["v1NotificationsList", "v1NotificationsObjTypeUidList"],
        Read(cluster_profile::list_notifications),
    ),
    (
        &["v1NotificationsUidAck", "v1NotificationsUidDone"],
        Change(cluster_profile::mark_notification),
    ),
    // Cluster settings.
    (
        &[
            "v1SpectroClustersUidClusterMetaAttributeUpdate",
            "V1ControlPlaneHealthCheckTimeoutUpdate",
            "V1HostClusterConfigUpdate",
            "v1SpectroClustersUidLifecycleConfigUpdate",
            "v1SpectroClustersUidOsPatchUpdate",
            "v1SpectroClustersUidTimezoneUpdate",
        ],
        Change(cluster_setting::patch_cluster_config),
    ),
    (
        &[
            "v1SpectroClustersUidConfigNamespacesGet",
            "v1SpectroClustersUidConfigRbacsGet",
        ],
        Read(cluster_setting::list_resources),
    ),
    (
        &[
            "v1SpectroClustersUidConfigNamespacesUpdate",
            "v1SpectroClustersUidConfigRbacsUpdate",
        ],
        Change(cluster_setting::replace_resources),
    ),
    (
        &[
            "v1SpectroClustersUidConfigNamespacesUidGet",
            "v1SpectroClustersUidConfigRbacsUidGet",
        ],
        Read(cluster_setting::get_resource),
    ),
    (
        &[
            "v1SpectroClustersUidConfigNamespacesUidUpdate",
            "v1SpectroClustersUidConfigRbacsUidUpdate",
        ],
        Change(cluster_setting::replace_resource),
    ),
    (
        &["v1SpectroClustersUidLocationPut"],
        Change(cluster_setting::set_location),
    ),
    (
        &["v1SpectroClustersUidUpgradeSettings"],
        Change(cluster_setting::set_agent_upgrade_lock),
    ),
    (
        &["v1SpectroClustersK8Certificate"],
        Read(cluster_setting::list_certificates),
    ),
    (
        &["v1SpectroClustersCertificatesRenew"],
        Change(cluster_setting::renew_certificates),
    ),
    (
        &[
            "v1SpectroClustersUidAdminKubeConfig",
            "v1SpectroClustersUidTokenKubeConfigGet",
            "v1SpectroClustersUidFrpKubeConfigGet",
            "v1SpectroClustersUidKubeConfig",
            "v1SpectroClustersUidKubeConfigClientGet",
        ],
        Read(kubeconfig::get_kubeconfig),
    ),
    // Day-2 operations.
    (
        &["v1ClusterFeatureBackupGet"],
        Read(cluster_feature::get_backup_policy),
    ),
    (
        &[
            "v1ClusterFeatureBackupCreate",
            "v1ClusterFeatureBackupUpdate",
        ],
        Change(cluster_feature::set_backup_policy),
    ),
    (
        &["v1ClusterFeatureBackupScheduleReset"],
        Change(cluster_feature::delete_backup_policy),
    ),
    (
        &["v1ClusterFeatureBackupOnDemandCreate"],
        Change(job::start_backup),
    ),
    (
        &["v1ClusterFeatureBackupDelete"],
        Change(job::delete_backup),
    ),
    (&["v1ClusterFeatureRestoreGet"], Read(job::list_restores)),
    (
        &["v1ClusterFeatureRestoreOnDemandCreate"],
        Change(job::start_restore),
    ),
    (
        &["v1ClusterFeatureComplianceScanGet"],
        Read(cluster_feature::get_scan_policy),
    ),
    (
        &[
            "v1ClusterFeatureComplianceScanCreate",
            "v1ClusterFeatureComplianceScanUpdate",
        ],
        Change(cluster_feature::set_scan_policy),
    ),
    (
        &["v1ClusterFeatureComplianceScanOnDemandCreate"],
        Change(job::start_scans),
    ),
    (
        &["v1ClusterFeatureComplianceScanLogsGet"],
        Read(job::list_scans),
    ),
    (
        &["v1ClusterFeatureComplianceScanLogDelete"],
        Change(job::delete_scan),
    ),
    (
        &[
            "v1ClusterFeatureKubeBenchLogGet",
            "v1ClusterFeatureKubeHunterLogGet",
            "v1ClusterFeatureSonobuoyLogGet",
            "v1ClusterFeatureSyftLogGet",
        ],
        Read(job::read_scan),
    ),
    (
        &[
            "v1SyftScanLogImageSBOMGet",
            "v1ClusterFeatureDriverLogDownload",
        ],
        Read(job::download_scan),
    ),
    (
        &["v1ClusterFeatureLogFetcherGet"],
        Read(job::get_log_collection),
    ),
    (
        &["v1ClusterFeatureLogFetcherCreate"],
        Change(job::start_log_collection),
    ),
    (
        &["v1ClusterFeatureLogFetcherLogDownload"],
        Read(job::download_logs),
    ),
    // Virtual clusters.
    (
        &["v1SpectroClustersVirtualCreate"],
        Change(virtual_cluster::create),
    ),
    (
        &["v1CloudConfigsVirtualGet"],
        Read(virtual_cluster::get_cloud_config),
    ),
    (
        &["v1CloudConfigsVirtualUidUpdate"],
        Change(virtual_cluster::resize),
    ),
    // Virtual machines.
    (&["v1SpectroClustersVMList"], Read(virtual_machine::list)),
    (
        &["v1SpectroClustersVMCreate"],
        Change(virtual_machine::create),
    ),
    (&["v1SpectroClustersVMGet"], Read(virtual_machine::get_vm)),
    (
        &["v1SpectroClustersVMClone"],
        Change(virtual_machine::clone_vm),
    ),
    (
        &[
            "v1SpectroClustersVMUpdate",
            "v1SpectroClustersVMDelete",
            "v1SpectroClustersVMStart",
            "v1SpectroClustersVMStop",
            "v1SpectroClustersVMPause",
            "v1SpectroClustersVMResume",
            "v1SpectroClustersVMRestart",
            "v1SpectroClustersVMMigrate",
            "v1SpectroClustersVMAddVolume",
            "v1SpectroClustersVMRemoveVolume",
        ],
        Change(virtual_machine::modify_or_delete_vm),
    ),
    // Machine pools and nodes.
    (
        &["v1CloudConfigsMaasGet", "v1CloudConfigsEdgeNativeGet"],
        Read(pool::get_cloud_config),
    ),
    (
        &[
            "v1CloudConfigsMaasUidClusterConfig",
            "v1CloudConfigsEdgeNativeUidClusterConfig",
        ],
        Change(pool::update_config),
    ),
    (
        &[
            "v1CloudConfigsMaasMachinePoolCreate",
            "v1CloudConfigsEdgeNativeMachinePoolCreate",
        ],
        Change(pool::create),
    ),
    (
        &[
            "v1CloudConfigsMaasMachinePoolUpdate",
            "v1CloudConfigsEdgeNativeMachinePoolUpdate",
        ],
        Change(pool::update),
    ),
    (
        &[
            "v1CloudConfigsMaasMachinePoolDelete",
            "v1CloudConfigsEdgeNativeMachinePoolDelete",
        ],
        Change(pool::delete),
    ),
    (
        &[
            "v1CloudConfigsMaasPoolMachinesList",
            "v1CloudConfigsEdgeNativePoolMachinesList",
        ],
        Read(machine::list),
    ),
    (
        &[
            "v1CloudConfigsMaasPoolMachinesUidGet",
            "v1CloudConfigsEdgeNativePoolMachinesUidGet",
        ],
        Read(machine::get_machine),
    ),
    (
        &[
            "v1CloudConfigsMaasPoolMachinesUidDelete",
            "v1CloudConfigsEdgeNativePoolMachinesUidDelete",
        ],
        Change(machine::replace_node),
    ),
    (
        &["v1CloudConfigsMachinePoolsMachineUidMaintenanceUpdate"],
        Change(machine::set_maintenance_mode),
    ),
    (
        &["v1CloudConfigsMachinePoolsMachineUidsGet"],
        Read(machine::list_machine_uids),
    ),
    (&["v1EventsComponentsList"], Read(event::list_all_events)),
    (
        &["v1EventsComponentsObjTypeUidList"],
        Read(event::list_object_events),
    ),
];

fn find_handler(operation: &Operation) -> Option<&'static Handler> {
    let is_selected = |ids: &[&str]| ids.contains(&operation.id.as_str());
    let found = ROUTES.iter().find(|(ids, _)| is_selected(ids));
    found.map(|(_, run)| run)
}

/// Whether an operation may change state. Some reads do: downloading a manifest also applies it.
pub(crate) fn may_change_state(operation: &Operation) -> bool {
    find_handler(operation).map_or(operation.method != "GET", |run| !matches!(run, Read(_)))
}

/// Dispatches a validated request to its handler.
pub(crate) fn dispatch(state: &mut State, region: &Region, call: &Call) -> HandlerResult {
    match find_handler(call.operation) {
        Some(Read(run)) => run(state, call),
        Some(Change(run)) => run(state, call),
        Some(Maas(run)) => run(state, region, call),
        None => object::serve_document(state, call)
            .or_else(|| object::try_handle_object_request(state, call))
            .unwrap_or_else(|| {
                let operation = call.operation;
                Err(not_simulated_error(operation.method, &operation.template))
            }),
    }
}

/// An operation of Palette's published specification.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
#[non_exhaustive]
pub struct PublishedOperation {
    /// The HTTP method, such as `GET` or `POST`.
    pub method: &'static str,
    /// The operation's URL path, with its parameter names in braces.
    pub path: String,
    /// Whether the testbed simulates the operation. If not, a request fails with an error that names the operation.
    pub is_simulated: bool,
}

/// Returns the operations for MAAS clusters, and the other operations that the vendor's clients use.
pub(crate) fn operations() -> Vec<PublishedOperation> {
    let known = Spec::published().operations().iter();
    let known = known.map(|operation| PublishedOperation {
        method: operation.method,
        path: operation.template.clone(),
        is_simulated: find_handler(operation).is_some()
            || object::is_document_path(&operation.template)
            || object::is_object_path(&operation.template),
    });
    let others = spec::unsimulated_operations().map(|(method, path)| PublishedOperation {
        method,
        path: path.to_owned(),
        is_simulated: false,
    });
    known.chain(others).collect()
}

/// Uses status 400, because the vendor's clients retry a status above 500 for more than an hour.
pub(crate) fn not_simulated_error(method: &str, template: &str) -> ApiError {
    ApiError::new(
        400,
        "NotSimulated",
        format!(
            "{method} {template} is an operation of Palette, but the simulated Palette does not serve it"
        ),
    )
}
