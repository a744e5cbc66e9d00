//! The Palette requests that allocate or release machines or can delete data. Each needs a [`Permit`].
#![expect(
    clippy::disallowed_methods,
    reason = "the only module that may send these requests"
)]

use http::Method;
use palette_client::{
    COMPUTED_ANNOTATIONS, Client, CloudAccountHandle, CloudConfigHandle, ClusterHandle,
    ClusterOptions, Clusters, Gateway, GatewayConfigOptions, GatewayHandle, MaasConfigOptions,
    NamespaceLimits, NamespaceOptions, NamespacesOptions, NodePoolHandle, NodePoolOptions,
    OsPatchPolicy, ProfileValuesOptions, ProfilesOptions, RbacsOptions,
};
use sdk_transport::Error;
use serde_json::json;

use crate::gate::Permit;
use crate::releases::{RELEASING_ANNOTATION, ReleaseRecord};

macro_rules! requests {
    ($($name:ident = $handle:ident.$call:ident($($options:ident: $kind:ty),*) -> $response:ty;)*) => {
        impl Permit {
            $(pub(crate) async fn $name(self, to: &$handle $(, $options: $kind)*) -> Result<$response, Error> {
                to.$call($($options),*).await
            })*
        }
    };
}

requests! {
    create_cluster = Clusters.create(options: &ClusterOptions) -> String;
    delete_cluster = ClusterHandle.delete() -> ();
    force_delete_cluster = ClusterHandle.force_delete() -> ();
    approve_repave = ClusterHandle.approve_repave() -> ();
    update_profiles = ClusterHandle.update_profiles(options: &ProfilesOptions) -> ();
    remove_profiles = ClusterHandle.remove_profiles(uids: &[String]) -> ();
    update_variables = ClusterHandle.update_variables(profiles: &[ProfileValuesOptions]) -> ();
    set_os_patch_policy = ClusterHandle.set_os_patch_policy(options: &OsPatchPolicy) -> ();
    update_config = CloudConfigHandle.update(options: &MaasConfigOptions) -> ();
    create_pool = CloudConfigHandle.create_node_pool(options: &NodePoolOptions) -> String;
    update_pool = NodePoolHandle.update(options: &NodePoolOptions) -> ();
    delete_pool = NodePoolHandle.delete() -> ();
    delete_node = NodePoolHandle.delete_machine(uid: &str) -> ();
    delete_account = CloudAccountHandle.delete() -> ();
    install_gateway = GatewayHandle.create_config(options: &GatewayConfigOptions) -> String;
    update_gateway_pool = NodePoolHandle.update_in_gateway(cluster_uid: &str, options: &NodePoolOptions) -> ();
    upgrade_gateway = GatewayHandle.apply_updates() -> u32;
    reset_gateway = GatewayHandle.reset() -> ();
    delete_gateway = GatewayHandle.delete() -> ();
    replace_role_bindings = ClusterHandle.replace_rbacs(options: &RbacsOptions) -> ();
}

impl Permit {
    /// Adds or updates namespaces. The request repeats every other namespace, because Palette deletes those it omits.
    pub(crate) async fn upsert_namespaces(
        self,
        cluster: &ClusterHandle,
        existing: &[NamespaceLimits],
        changed: Vec<NamespaceOptions>,
    ) -> Result<(), Error> {
        let mut namespaces: Vec<_> = existing.iter().map(NamespaceLimits::to_options).collect();
        for namespace in changed {
            match namespaces
                .iter_mut()
                .find(|kept| kept.name == namespace.name)
            {
                Some(kept) => *kept = namespace,
                None => namespaces.push(namespace),
            }
        }
        let options = NamespacesOptions::default().namespaces(namespaces);
        cluster.replace_namespace_limits(&options).await
    }

    /// Sets or removes the record on a cloud account. Unlike an update, the patch does not need the account's API key.
    pub(crate) async fn record_on_account(
        self,
        palette: &Client,
        uid: &str,
        record: Option<&ReleaseRecord>,
    ) -> Result<(), Error> {
        let key = RELEASING_ANNOTATION.replace('/', "~1");
        let pointer = format!("/metadata/annotations/{key}");
        let operation = match record {
            Some(record) => json!({"op": "add", "path": pointer, "value": record.to_json()}),
            None => json!({"op": "remove", "path": pointer}),
        };
        let path = format!("/v1/cloudaccounts/maas/{uid}");
        let sent = palette.call(Method::PATCH, &path, &[], Some(json!([operation])));
        sent.await.map(drop)
    }

    /// Sets the record on a gateway. The request repeats the other metadata, because Palette replaces all of it.
    pub(crate) async fn record_on_gateway(
        self,
        tenant: &Client,
        gateway: &Gateway,
        record: &ReleaseRecord,
    ) -> Result<(), Error> {
        let metadata = &gateway.metadata;
        let mut annotations = metadata.annotations.clone();
        annotations.retain(|name, _| !COMPUTED_ANNOTATIONS.contains(&name.as_str()));
        annotations.insert(RELEASING_ANNOTATION.to_owned(), record.to_json());

        let body = json!({
            "metadata": {"name": metadata.name, "labels": metadata.labels, "annotations": annotations},
        });
        let path = format!("/v1/overlords/{}/metadata", metadata.uid);
        let sent = tenant.call(Method::PUT, &path, &[], Some(body));
        sent.await.map(drop)
    }
}
