//! The table of stored object types, with the rules that the API specification does not cover.

use serde_json::{Value, json};

use super::object::{Kind, Object, sync_status};
use super::{app_profile, edge_host, virtual_cluster};
use crate::palette::api::reply::ApiError;
use crate::palette::state::{State, array_items, string_field};

pub(crate) static KINDS: &[Kind] = &[
    Kind {
        is_tenant_scoped: true,
        check: |_, call, object| {
            // Spectro Cloud's Terraform provider clears these by omitting them.
            if call.operation.method == "PUT" && call.operation.template == "/v1/projects/{uid}" {
                let sent = &call.body["metadata"];
                object.metadata.retain(|name, _| {
                    !["labels", "annotations"].contains(&&**name) || !sent[name].is_null()
                });
            }
            // Requests set `logoUid`, but responses have `logoUrl`.
            object.spec["logoUrl"] = call.body["spec"]["logoUid"].clone();
            Ok(())
        },
        status: |_, _| json!({"isDisabled": false, "status": {"isDisabled": false}}),
        users: |state, project| {
            let clusters = state.clusters.iter().filter(|cluster| {
                !cluster.is_deleted() && cluster.project.as_deref() == Some(&project.uid)
            });
            clusters.map(|cluster| cluster.name.clone()).collect()
        },
        ..Kind::new(
            "project",
            &[
                "/v1/projects",
                "/v1/dashboard/projects/metadata",
                "/v1/dashboard/projects",
            ],
            &["/v1/projects/{uid}"],
        )
    },
    Kind {
        key: "poolUid",
        parent: Some("uid"),
        is_tenant_scoped: true,
        check: crate::palette::gateways::ip_pool::validate_range,
        status: crate::palette::gateways::ip_pool::pool_status_json,
        users: crate::palette::gateways::ip_pool::cluster_names_using_pool,
        ..Kind::new(
            "ippool",
            &[
                "/v1/overlords/maas/{uid}/pools",
                "/v1/overlords/vsphere/{uid}/pools",
            ],
            &[
                "/v1/overlords/maas/{uid}/pools/{poolUid}",
                "/v1/overlords/vsphere/{uid}/pools/{poolUid}",
            ],
        )
    },
    Kind {
        is_tenant_scoped: true,
        check: |state, _, map| {
            let gateway = string_field(&map.spec, "privateGatewayUid");
            state.gateway(gateway).map(drop)
        },
        ..Kind::new(
            "vspherednsmapping",
            &["/v1/users/assets/vsphere/dnsMappings"],
            &["/v1/users/assets/vsphere/dnsMappings/{uid}"],
        )
    },
    Kind::new(
        "sshkey",
        &["/v1/users/assets/sshkeys"],
        &["/v1/users/assets/sshkeys/{uid}"],
    ),
    Kind {
        secrets: &[
            "/config/credentials/secretKey",
            "/config/credentials/secretToken",
        ],
        check: |_, _, object| {
            let storage = object.subtype;
            object.spec["storage"] = storage.into();
            object.spec["type"] = storage.into();
            Ok(())
        },
        users: |state, location| {
            let uses = |backup: &Value| backup["backupLocationUid"] == location.uid.as_str();
            let clusters = state
                .clusters
                .iter()
                .filter(|cluster| !cluster.is_deleted());
            clusters
                .filter(|cluster| cluster.backup.as_ref().is_some_and(uses))
                .map(|cluster| cluster.name.clone())
                .collect()
        },
        ..Kind::new(
            "location",
            &[
                "/v1/users/assets/locations",
                "/v1/users/assets/locations/minio",
                "/v1/users/assets/locations/s3",
            ],
            &[
                "/v1/users/assets/locations/minio/{uid}",
                "/v1/users/assets/locations/s3/{uid}",
                "/v1/users/assets/locations/{type}/{uid}",
                "/v1/users/assets/locations/{uid}",
            ],
        )
    },
    Kind {
        is_tenant_scoped: true,
        secrets: &["/auth/password", "/auth/token", "/credentials/secretKey"],
        check: |_, _, registry| {
            registry.spec["registryType"] = registry.subtype.into();
            Ok(())
        },
        status: |state, registry| {
            let sync = sync_status(state, registry);
            json!({"sync": sync, "syncStatus": sync, "helmSyncStatus": sync, "packSyncStatus": sync})
        },
        users: |state, registry| {
            let profiles = state.profiles.iter();
            let uses = |profile: &&crate::palette::profiles::profile::Profile| {
                profile
                    .packs
                    .iter()
                    .any(|pack| pack.registry_uid == registry.uid)
            };
            profiles
                .filter(uses)
                .map(|profile| profile.name.clone())
                .collect()
        },
        ..Kind::new(
            "registry",
            &[
                "/v1/registries/helm",
                "/v1/registries/helm/summary",
                "/v1/registries/pack",
                "/v1/registries/pack/summary",
                "/v1/registries/oci/basic",
                "/v1/registries/oci/ecr",
                "/v1/registries/oci/summary",
                "/v1/registries/metadata",
            ],
            &[
                "/v1/registries/helm/{uid}",
                "/v1/registries/pack/{uid}",
                "/v1/registries/oci/{uid}",
                "/v1/registries/{uid}",
            ],
        )
    },
    Kind {
        allows_duplicate_names: true,
        check: app_profile::normalize_tiers,
        ..Kind::new(
            "appprofile",
            &["/v1/appProfiles"],
            &["/v1/appProfiles/{uid}"],
        )
    },
    Kind {
        check: virtual_cluster::check_application,
        ..Kind::new(
            "appdeployment",
            &["/v1/appDeployments", "/v1/appDeployments/clusterGroup"],
            &["/v1/appDeployments/{uid}"],
        )
    },
    Kind {
        has_client_uid: true,
        check: edge_host::complete_registration,
        status: edge_host::host_status_json,
        users: edge_host::cluster_names_using_host,
        ..Kind::new("edgehost", &["/v1/edgehosts"], &["/v1/edgehosts/{uid}"])
    },
    Kind {
        is_tenant_scoped: true,
        check: |state, _, token| {
            if token.spec["token"].is_null() {
                token.spec["token"] = state.uids.random_string(32).into();
                token.status = json!({"isActive": true});
            }
            token.spec["defaultProject"] = token.spec["defaultProjectUid"].clone();
            Ok(())
        },
        ..Kind::new(
            "edgetoken",
            &["/v1/edgehosts/tokens"],
            &["/v1/edgehosts/tokens/{uid}"],
        )
    },
    Kind {
        is_tenant_scoped: true,
        ..Kind::new(
            "filter",
            &["/v1/filters", "/v1/filters/tag"],
            &["/v1/filters/tag/{uid}"],
        )
    },
    Kind {
        check: |state, _, template| {
            for profile in array_items(&template.spec["profiles"]) {
                state.profile(string_field(profile, "uid"))?;
            }
            for policy in array_items(&template.spec["policies"]) {
                let uid = string_field(policy, "uid");
                if !state
                    .objects_of_kind("policy")
                    .any(|known| known.uid == uid)
                {
                    return Err(ApiError::not_found("policy", uid));
                }
            }
            Ok(())
        },
        status: |state, template| {
            let clusters = clusters_using_template(state, template);
            json!({"state": "Applied", "inUseClusters": clusters})
        },
        users: |state, template| {
            let clusters = clusters_using_template(state, template);
            clusters
                .iter()
                .map(|cluster| string_field(cluster, "name").to_owned())
                .collect()
        },
        ..Kind::new(
            "clusterTemplate",
            &[
                "/v1/clusterTemplates",
                "/v1/dashboard/clusterTemplates",
                "/v1/dashboard/clusterTemplates/metadata",
            ],
            &["/v1/clusterTemplates/{uid}"],
        )
    },
    Kind {
        users: |state, policy| {
            let uses = |template: &&Object| {
                let policies = array_items(&template.spec["policies"]);
                policies
                    .iter()
                    .any(|used| used["uid"] == policy.uid.as_str())
            };
            let templates = state.objects_of_kind("clusterTemplate").filter(uses);
            templates
                .map(|template| template.name().to_owned())
                .collect()
        },
        ..Kind::new(
            "policy",
            &["/v1/spcPolicies/maintenance", "/v1/dashboard/spcPolicies"],
            &["/v1/spcPolicies/maintenance/{uid}", "/v1/spcPolicies/{uid}"],
        )
    },
    Kind {
        check: super::workspace::normalize_workspace,
        ..Kind::new(
            "workspace",
            &["/v1/workspaces", "/v1/dashboard/workspaces"],
            &["/v1/workspaces/{uid}"],
        )
    },
    Kind {
        check: |state, _, group| {
            let mut templates = Vec::new();
            for profile in array_items(&group.spec["profiles"]) {
                templates.push(state.profile(string_field(profile, "uid"))?.template_json());
            }
            // List responses show the same data under other field names.
            let hosts = array_items(&group.spec["clusterRefs"]).iter();
            let hosts: Vec<Value> = hosts.map(|host| host["clusterUid"].clone()).collect();
            group.spec["hostClustersCount"] = hosts.len().into();
            group.spec["hostClusters"] = hosts.into();
            group.spec["clusterProfileTemplates"] = templates.into();
            for name in ["endpointType", "kubernetesDistroType"] {
                group.spec[name] = group.spec["clustersConfig"][name].clone();
            }
            group.spec["scope"] = if group.project.is_some() {
                "project"
            } else {
                "tenant"
            }
            .into();
            Ok(())
        },
        status: |_, _| json!({"isActive": true}),
        ..Kind::new(
            "clustergroup",
            &[
                "/v1/clustergroups",
                "/v1/clustergroups/hostCluster",
                "/v1/clustergroups/hostCluster/metadata",
            ],
            &["/v1/clustergroups/{uid}"],
        )
    },
    Kind {
        is_tenant_scoped: true,
        is_singleton: true,
        secrets: &["/auditDataSinks/0/cloudWatch/credentials/secretKey"],
        ..Kind::new(
            "datasink",
            &["/v1/tenants/{tenantUid}/assets/dataSinks"],
            &["/v1/tenants/{tenantUid}/assets/dataSinks"],
        )
    },
    Kind {
        is_tenant_scoped: true,
        is_singleton: true,
        secrets: &["/token"],
        ..Kind::new(
            "splunksink",
            &["/v1/tenants/{tenantUid}/datasinks/splunk"],
            &["/v1/tenants/{tenantUid}/datasinks/splunk/{uid}"],
        )
    },
    Kind {
        is_tenant_scoped: true,
        check: |_, _, role| {
            if role.is_builtin {
                Err(ApiError::new(
                    500,
                    "OperationForbidden",
                    format!(
                        "role '{}' belongs to the system and cannot be changed",
                        role.name()
                    ),
                ))
            } else {
                Ok(())
            }
        },
        status: |_, _| json!({"isEnabled": true}),
        ..Kind::new("role", &["/v1/roles"], &["/v1/roles/{uid}"])
    },
    Kind {
        is_tenant_scoped: true,
        ..Kind::new("team", &["/v1/teams"], &["/v1/teams/{uid}"])
    },
    Kind {
        is_tenant_scoped: true,
        allows_duplicate_names: true,
        check: crate::palette::access::user::validate_user,
        status: |_, user| json!({"isActive": user.is_builtin, "activationLink": ""}),
        ..Kind::new(
            "user",
            &["/v1/users", "/v1/users/summary", "/v2/users/summary"],
            &["/v1/users/{uid}"],
        )
    },
    Kind {
        is_tenant_scoped: true,
        allows_duplicate_names: true,
        secrets: &["/key"],
        ..Kind::new("apiKey", &["/v1/apiKeys"], &["/v1/apiKeys/{uid}"])
    },
];

fn clusters_using_template(state: &State, template: &Object) -> Vec<Value> {
    let clusters = state.clusters.iter().filter(|cluster| {
        !cluster.is_deleted() && cluster.template_uid.as_deref() == Some(&template.uid)
    });
    clusters
        .map(|cluster| json!({"name": cluster.name, "uid": cluster.uid}))
        .collect()
}
