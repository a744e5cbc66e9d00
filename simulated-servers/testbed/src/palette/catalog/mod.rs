//! The packs of the built-in registry. Their values are written for the simulator, in the style of real packs.

use serde_json::{Value, json};

/// A pack of the catalogue.
pub(crate) struct CatalogEntry {
    pub(crate) name: &'static str,
    pub(crate) display: &'static str,
    pub(crate) layer: &'static str,
    /// The add-on category.
    pub(crate) addon: &'static str,
    /// The available versions, oldest first.
    pub(crate) tags: &'static [&'static str],
    /// `@version` stands for the version. A line that ends in `@since X` or `@before X` is only in those versions.
    values: &'static str,
}

/// The name of the registry that has the catalogue.
pub(crate) const REGISTRY_NAME: &str = "Public Repo";

/// Every pack of the registry; those without an add-on type are the core layers of a cluster on MAAS.
pub(crate) static CATALOGUE: [CatalogEntry; 12] = [
    CatalogEntry {
        name: "ubuntu-maas",
        display: "Ubuntu",
        layer: "os",
        addon: "",
        tags: &["22.04", "24.04"],
        values: include_str!("ubuntu-maas.yaml"),
    },
    CatalogEntry {
        name: "kubernetes",
        display: "Palette eXtended Kubernetes",
        layer: "k8s",
        addon: "",
        tags: &["1.31.12", "1.32.8", "1.33.4", "1.34.1"],
        values: include_str!("kubernetes.yaml"),
    },
    CatalogEntry {
        name: "cni-calico",
        display: "Calico",
        layer: "cni",
        addon: "",
        tags: &["3.29.4", "3.30.2"],
        values: include_str!("cni-calico.yaml"),
    },
    CatalogEntry {
        name: "cni-cilium-oss",
        display: "Cilium",
        layer: "cni",
        addon: "",
        tags: &["1.16.9", "1.17.6"],
        values: include_str!("cni-cilium-oss.yaml"),
    },
    CatalogEntry {
        name: "csi-rook-ceph-helm",
        display: "Rook Ceph",
        layer: "csi",
        addon: "",
        tags: &["1.16.8", "1.17.5"],
        values: include_str!("csi-rook-ceph-helm.yaml"),
    },
    CatalogEntry {
        name: "lb-metallb-helm",
        display: "MetalLB",
        layer: "addon",
        addon: "load balancer",
        tags: &["0.14.9", "0.15.2"],
        values: "pack:\n  namespace: metallb-system\ncharts:\n  metallb-full:\n    configuration:\n      ipaddresspools: {}\n",
    },
    CatalogEntry {
        name: "nginx",
        display: "Nginx",
        layer: "addon",
        addon: "ingress",
        tags: &["1.12.3", "1.13.1"],
        values: "pack:\n  namespace: nginx\ncharts:\n  ingress-nginx:\n    controller:\n      replicaCount: 2\n",
    },
    CatalogEntry {
        name: "prometheus-operator",
        display: "Prometheus - Grafana",
        layer: "addon",
        addon: "monitoring",
        tags: &["75.9.0"],
        values: "pack:\n  namespace: monitoring\ncharts:\n  kube-prometheus-stack:\n    grafana:\n      enabled: true\n",
    },
    CatalogEntry {
        name: "k8s-dashboard",
        display: "Kubernetes Dashboard",
        layer: "addon",
        addon: "monitoring",
        tags: &["7.13.0"],
        values: "pack:\n  namespace: kubernetes-dashboard\ncharts:\n  kubernetes-dashboard: {}\n",
    },
    CatalogEntry {
        name: "kubernetes-rke2",
        display: "RKE2",
        layer: "k8s",
        addon: "",
        tags: &["1.32.8"],
        values: "pack:\n  podCIDR: \"10.244.0.0/16\"\n  serviceClusterIpRange: \"10.96.0.0/12\"\n",
    },
    CatalogEntry {
        name: "edge-native-byoi",
        display: "BYOS Edge OS",
        layer: "os",
        addon: "",
        tags: &["2.1.0"],
        values: "pack:\n  content:\n    images: []\noptions:\n  system.uri: \"\"\n",
    },
    CatalogEntry {
        name: "edge-k3s",
        display: "Palette Optimized K3s",
        layer: "k8s",
        addon: "",
        tags: &["1.32.8", "1.33.4"],
        values: "cluster:\n  config: |\n    cluster-cidr: 100.64.0.0/18\n    service-cidr: 100.64.64.0/18\n",
    },
];

/// Returns the cloud types that a catalog pack supports.
pub(crate) fn supported_clouds(name: &str) -> &'static [&'static str] {
    match name {
        "edge-native-byoi" | "edge-k3s" => &["edge-native"],
        "ubuntu-maas" | "kubernetes" | "kubernetes-rke2" => &["maas"],
        _ => &["maas", "edge-native"],
    }
}

/// Returns the presets of a pack as `v1PackPreset`.
pub(crate) fn presets_json(pack: &str) -> Vec<Value> {
    let preset = |group: &str, name: &str, remove: &[&str], add: &str| json!({"group": group, "name": name, "displayName": name, "remove": remove, "add": add});
    match pack {
        "cni-cilium-oss" => vec![
            preset(
                "Routing",
                "tunnel-routing",
                &["charts.cilium.autoDirectNodeRoutes"],
                "charts: {cilium: {routingMode: tunnel}}",
            ),
            preset(
                "Routing",
                "native-routing",
                &[],
                "charts: {cilium: {routingMode: native, autoDirectNodeRoutes: true}}",
            ),
        ],
        "cni-calico" => vec![
            preset(
                "Encapsulation",
                "always",
                &[],
                "manifests: {calico: {encapsulationMode: Always}}",
            ),
            preset(
                "Encapsulation",
                "cross-subnet",
                &[],
                "manifests: {calico: {encapsulationMode: CrossSubnet}}",
            ),
        ],
        "kubernetes" => vec![preset(
            "Pods",
            "dense",
            &[],
            "kubeadmconfig: {kubeletExtraArgs: {max-pods: '250'}}",
        )],
        "nginx" => vec![preset(
            "Network",
            "host-network",
            &[],
            "charts: {ingress-nginx: {controller: {hostNetwork: true}}}",
        )],
        _ => Vec::new(),
    }
}

impl CatalogEntry {
    pub(crate) fn values_for_version(&self, tag: &str) -> String {
        let numbers = |version: &str| {
            version
                .split('.')
                .map(|part| part.parse::<u32>().ok())
                .collect::<Vec<_>>()
        };
        let lines = self.values.lines().filter_map(|line| {
            match (line.split_once(" @since "), line.split_once(" @before ")) {
                (Some((line, first)), _) => (numbers(tag) >= numbers(first)).then_some(line),
                (_, Some((line, end))) => (numbers(tag) < numbers(end)).then_some(line),
                _ => Some(line),
            }
        });
        lines
            .flat_map(|line| [line, "\n"])
            .collect::<String>()
            .replace("@version", tag)
    }
}
