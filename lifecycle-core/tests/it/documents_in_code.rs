//! Documents built in Rust equal the documents parsed from the corresponding JSON.

use lifecycle_core::{
    OnDrainDeadline, Pct, Strategy,
    spec::{
        BackupPolicy, CloudAccount, ClusterDocument, ClusterProfile, ControlPlaneDocument,
        Features, GatewayDocument, MaasAccess, MachineConditions, MachinePool, MachineRequirements,
        NetworkDocument, PackOverride, PoolsDocument, Proxy, ReadyCheck, SecretSource,
        WorkerPoolDocument,
    },
};
use serde_json::json;

fn machine_requirements() -> MachineRequirements {
    MachineRequirements::new("prod", 8, 32_768)
}

#[test]
fn built_cluster_document_matches_json() {
    let workers = WorkerPoolDocument::new("workers", 3, machine_requirements().tags(["ssd"]))
        .max_size(5)
        .max_unhealthy(Pct::Count(1))
        .labels([("role", "worker")]);
    let cluster = ClusterDocument::new(
        "edge",
        "maas",
        ControlPlaneDocument::new(3, machine_requirements().availability_zones(["az1", "az2"])),
    )
    .workers([workers])
    .kubernetes_version("1.33.4".parse().unwrap())
    .cluster_profile(
        ClusterProfile::new()
            .name("maas-infra")
            .packs([PackOverride::new("cni-calico")
                .values("mtu: 9000\n")
                .tag("3.30.2")]),
    )
    .cloud_account(CloudAccount::new("maas", "gateway"))
    .network(NetworkDocument::new().pod_cidr("10.20.0.0/16".parse().unwrap()))
    .features(Features::new().backup_policy(BackupPolicy::new(
        "s3",
        "0 3 * * 0".parse().unwrap(),
        720,
    )));
    let json = json!({
        "schema_version": 1, "name": "edge", "domain": "maas", "kubernetes_version": "1.33.4",
        "cluster_profile": {
            "name": "maas-infra",
            "packs": [{"name": "cni-calico", "tag": "3.30.2", "values": "mtu: 9000\n"}],
        },
        "cloud_account": {"name": "maas", "gateway": "gateway"},
        "network": {"pod_cidr": "10.20.0.0/16"},
        "features": {"backup_policy": {"location": "s3", "schedule": "0 3 * * 0", "ttl_hours": 720}},
        "control_plane": {
            "size": 3,
            "machines": {
                "resource_pool": "prod", "min_cpu": 8, "min_memory_mib": 32768,
                "availability_zones": ["az1", "az2"],
            },
        },
        "workers": [{
            "name": "workers", "size": 3, "max_size": 5, "max_unhealthy": 1, "labels": {"role": "worker"},
            "machines": {"resource_pool": "prod", "min_cpu": 8, "min_memory_mib": 32768, "tags": ["ssd"]},
        }],
    });
    assert_eq!(
        cluster,
        serde_json::from_value::<ClusterDocument>(json).unwrap()
    );
}

#[test]
fn built_gateway_document_matches_json() {
    let key = SecretSource::Env("MAAS_API_KEY".to_owned());
    let gateway =
        GatewayDocument::new("gateway", "maas", 1, machine_requirements().min_disk_gb(65))
            .maas(MaasAccess::new("http://10.11.12.13:5240/MAAS", key).share_with_projects(true))
            .proxy(Proxy::new("http://p:1", "http://p:1").no_proxy([".maas"]))
            .ntp_servers(["10.0.0.1"]);
    let json = json!({
        "schema_version": 1, "name": "gateway", "domain": "maas", "size": 1,
        "maas": {
            "url": "http://10.11.12.13:5240/MAAS", "api_key": {"env": "MAAS_API_KEY"},
            "share_with_projects": true,
        },
        "proxy": {"http_proxy": "http://p:1", "https_proxy": "http://p:1", "no_proxy": [".maas"]},
        "ntp_servers": ["10.0.0.1"],
        "machines": {
            "resource_pool": "prod", "min_cpu": 8, "min_memory_mib": 32768, "min_disk_gb": 65,
        },
    });
    assert_eq!(
        gateway,
        serde_json::from_value::<GatewayDocument>(json).unwrap()
    );
}

#[test]
fn built_pools_document_matches_json() {
    let web = MachinePool::new("web", 2, "ubuntu/noble")
        .machines(MachineConditions::new().min_cpu(4).arch("amd64/generic"))
        .rolling_update(Strategy::ContractFirst)
        .on_drain_deadline(OnDrainDeadline::default())
        .ready(ReadyCheck::new().port(443));
    let pools = PoolsDocument::new("lab", vec![web]).max_concurrent_deploys(4);
    let json = json!({
        "schema_version": 1, "name": "lab", "max_concurrent_deploys": 4,
        "pools": [{
            "name": "web", "size": 2, "image": "ubuntu/noble", "rolling_update": "contract_first",
            "machines": {"min_cpu": 4, "arch": "amd64/generic"}, "ready": {"port": 443},
        }],
    });
    assert_eq!(
        pools,
        serde_json::from_value::<PoolsDocument>(json).unwrap()
    );
}
