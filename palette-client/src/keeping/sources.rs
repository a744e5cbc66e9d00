//! Where Palette returns the settings that each update would replace.

use sdk_transport::definition::Operation;

type Pairs = &'static [(&'static str, &'static str)];

pub(super) struct Source {
    method: &'static str,
    path: &'static str,
    read: Option<&'static str>,
    moves: Pairs,
    pub(super) list: &'static str,
    pub(super) nested: &'static str,
    pub(super) implied: Pairs,
    pub(super) derived: Pairs,
    pub(super) unreadable: Pairs,
}

impl Source {
    /// By default, a GET request with the same path returns each setting in the same place.
    const fn new(method: &'static str, path: &'static str) -> Self {
        Self {
            method,
            path,
            read: Some(path),
            moves: &[],
            list: "",
            nested: "",
            implied: &[],
            derived: &[],
            unreadable: &[],
        }
    }

    /// The path of the object, if the update has another.
    const fn read(mut self, value: &'static str) -> Self {
        self.read = Some(value);
        self
    }

    /// No request returns the object.
    const fn unread(mut self) -> Self {
        self.read = None;
        self
    }

    /// Prefixes of fields in the request, each with its prefix in the response.
    const fn moves(mut self, value: Pairs) -> Self {
        self.moves = value;
        self
    }

    /// The pointer to the list in the response, in which the last segment of the update's path is an item's UID.
    const fn item_of(mut self, value: &'static str) -> Self {
        self.list = value;
        self
    }

    /// An option whose own omitted options are kept too.
    const fn nested(mut self, value: &'static str) -> Self {
        self.nested = value;
        self
    }

    /// Options that count as given, each with the option that decides it.
    const fn implied(mut self, value: Pairs) -> Self {
        self.implied = value;
        self
    }

    /// Options, each with a further field of the request that is computed from it.
    const fn derived(mut self, value: Pairs) -> Self {
        self.derived = value;
        self
    }

    /// Options that cannot be read, each with the pointer to a sign that it is set. An empty one means that it may be.
    const fn unreadable(mut self, value: Pairs) -> Self {
        self.unreadable = value;
        self
    }

    pub(super) fn updates(&self, operation: &Operation) -> bool {
        self.method == operation.method && self.path == operation.path
    }

    pub(super) const fn read_path(&self) -> Option<&'static str> {
        self.read
    }

    /// Returns the pointer to a field of the request in the stored object.
    pub(super) fn locate(&self, wire: &str) -> String {
        let mut moves = self.moves.iter();
        let moved =
            moves.find_map(|(sent, stored)| Some(format!("/{stored}{}", wire.strip_prefix(sent)?)));
        moved.unwrap_or_else(|| format!("/{wire}"))
    }
}

pub(super) const SOURCES: &[Source] = &[
    Source::new("PUT", "/v1/spectroclusters/{uid}/features/backup").moves(&[("", "spec/config/")]),
    Source::new("PUT", "/v1/spectroclusters/{uid}/features/complianceScan").moves(&[
        ("kubeBench/", "spec/driverSpec/kube-bench/config/"),
        ("kubeHunter/", "spec/driverSpec/kube-hunter/config/"),
        ("sonobuoy/", "spec/driverSpec/sonobuoy/config/"),
    ]),
    Source::new("PATCH", "/v1/spectroclusters/{uid}/metadata").read("/v1/spectroclusters/{uid}"),
    Source::new("PUT", "/v1/spectroclusters/{uid}/location")
        .read("/v1/spectroclusters/{uid}")
        .moves(&[("", "status/")]),
    Source::new("PATCH", "/v1/spectroclusters/{uid}/clusterConfig/osPatch")
        .read("/v1/spectroclusters/{uid}")
        .moves(&[("", "spec/clusterConfig/machineManagementConfig/")]),
    Source::new(
        "PATCH",
        "/v1/spectroclusters/{uid}/clusterConfig/hostCluster",
    )
    .read("/v1/spectroclusters/{uid}")
    .moves(&[("", "spec/clusterConfig/")]),
    Source::new(
        "PUT",
        "/v1/spectroclusters/{uid}/config/namespaces/{namespace}",
    ),
    Source::new("PUT", "/v1/spectroclusters/{uid}/config/rbacs/{rbac}"),
    Source::new("PUT", "/v1/cloudaccounts/maas/{uid}").implied(&[
        ("credentials", "api_key"),
        ("endpoint", "credentials"),
        ("api_key", "credentials"),
        ("preferred_subnets", "credentials"),
    ]),
    Source::new("PUT", "/v1/cloudconfigs/maas/{uid}/clusterConfig")
        .read("/v1/cloudconfigs/maas/{uid}")
        .moves(&[("", "spec/")]),
    Source::new("PUT", "/v1/clustergroups/{uid}/hostCluster")
        .read("/v1/clustergroups/{uid}")
        .moves(&[("", "spec/")])
        .derived(&[("hosts", "clusterRefs")]),
    Source::new("PUT", "/v1/clustergroups/{uid}/meta")
        .read("/v1/clustergroups/{uid}")
        .moves(&[("", "metadata/")]),
    Source::new("PUT", "/v1/clusterprofiles/{uid}")
        .moves(&[("spec/template/", "spec/published/")])
        .unreadable(&[("packs", "")]),
    Source::new("PATCH", "/v1/clusterprofiles/{uid}/metadata").read("/v1/clusterprofiles/{uid}"),
    Source::new("PATCH", "/v1/clusterTemplates/{uid}/metadata").read("/v1/clusterTemplates/{uid}"),
    Source::new("PUT", "/v1/overlords/maas/{uid}/account")
        .unread()
        .implied(&[
            ("credentials", "api_key"),
            ("endpoint", "credentials"),
            ("api_key", "credentials"),
            ("preferred_subnets", "credentials"),
        ])
        .unreadable(&[("preferred_subnets", ""), ("share_with_projects", "")]),
    Source::new("PUT", "/v1/overlords/maas/{gateway_uid}/pools/{uid}")
        .read("/v1/overlords/maas/{gateway_uid}/pools")
        .item_of("/items"),
    Source::new("PUT", "/v1/projects/{uid}").unreadable(&[("logo_uid", "/spec/logoUrl")]),
    Source::new(
        "PUT",
        "/v1/projects/{uid}/preferences/clusterSettings/nodesAutoRemediationSetting",
    )
    .read("/v1/projects/{uid}/preferences/clusterSettings")
    .moves(&[("", "nodesAutoRemediationSetting/")]),
    Source::new(
        "PUT",
        "/v1/tenants/{tenant_uid}/preferences/clusterSettings/nodesAutoRemediationSetting",
    )
    .read("/v1/tenants/{tenant_uid}/preferences/clusterSettings")
    .moves(&[("", "nodesAutoRemediationSetting/")]),
    Source::new("PUT", "/v1/filters/tag/{uid}"),
    Source::new("PUT", "/v1/registries/helm/{uid}"),
    Source::new("PUT", "/v1/registries/oci/{uid}/basic"),
    Source::new("PUT", "/v1/registries/oci/{uid}/ecr"),
    Source::new("PUT", "/v1/roles/{uid}"),
    Source::new("PUT", "/v1/spcPolicies/maintenance/{uid}"),
    Source::new("PUT", "/v1/teams/{uid}"),
    Source::new("PUT", "/v1/tenants/{tenant_uid}/preferences/fips"),
    Source::new("PUT", "/v1/users/{uid}"),
    Source::new("PUT", "/v1/users/assets/locations/minio/{uid}"),
    Source::new("PUT", "/v1/users/assets/locations/s3/{uid}"),
    Source::new("PATCH", "/v1/teams/{uid}/resourceRoles/{resource_roles}")
        .unread()
        .unreadable(&[("filter_uids", ""), ("project_uids", ""), ("roles", "")]),
    Source::new("PUT", "/v1/tenants/{tenant_uid}/loginBanner")
        .implied(&[("is_enabled", "message")]),
    Source::new("POST", "/v1/tenants/{tenant_uid}/password/policy")
        .derived(&[("regex", "isRegex")]),
    Source::new("PUT", "/v1/workspaces/{uid}/backup")
        .moves(&[("", "spec/config/")])
        .nested("backup")
        .implied(&[("all_clusters", "clusters")]),
    Source::new("PUT", "/v1/workspaces/{uid}/clusterNamespaces")
        .read("/v1/workspaces/{uid}")
        .moves(&[("", "spec/")]),
    Source::new("PUT", "/v1/workspaces/{uid}/clusterRbacs/{rbac}")
        .read("/v1/workspaces/{uid}")
        .item_of("/spec/clusterRbacs"),
    Source::new("PUT", "/v1/workspaces/{uid}/meta")
        .read("/v1/workspaces/{uid}")
        .moves(&[("", "metadata/")]),
];
