//! The Palette requests that allocate or release machines or can delete data, and the saved plans that a [`Permit`]
//! requires.
#![expect(
    clippy::disallowed_methods,
    reason = "the only module that may send these requests"
)]

use std::sync::Arc;

use lifecycle_core::spec::ClusterDocument;
use palette_client::{
    CloudAccountHandle, CloudConfigHandle, ClusterHandle, ClusterOptions, Clusters,
    GatewayConfigOptions, GatewayHandle, MaasConfigOptions, NamespaceLimits, NamespaceOptions,
    NamespacesOptions, NodePoolHandle, NodePoolOptions, ProfileValuesOptions, ProfilesOptions,
    RbacsOptions,
};
use sdk_transport::Error;

use super::context::Context;
use super::diff::ClusterDiff;
use super::inventory::PaletteInventory;
use super::profiles::compare::ProfileComparison;
use super::profiles::settings::profile_settings;
use crate::plan::safety_limits::Permit;
use crate::plan::settings::{ADDED, PlannedSettings};
use crate::{AffectedResource, Purpose, Resource, ResourceKind, SavedPlan, Status};

macro_rules! requests {
    ($($name:ident = $handle:ident.$call:ident($($options:ident: $kind:ty)?) -> $response:ty;)*) => {
        impl Permit {
            $(pub(crate) async fn $name(self, to: &$handle $(, $options: $kind)?) -> Result<$response, Error> {
                to.$call($($options)?).await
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
    update_config = CloudConfigHandle.update(options: &MaasConfigOptions) -> ();
    create_pool = CloudConfigHandle.create_node_pool(options: &NodePoolOptions) -> String;
    update_pool = NodePoolHandle.update(options: &NodePoolOptions) -> ();
    delete_pool = NodePoolHandle.delete() -> ();
    delete_node = NodePoolHandle.delete_machine(uid: &str) -> ();
    delete_account = CloudAccountHandle.delete() -> ();
    install_gateway = GatewayHandle.create_config(options: &GatewayConfigOptions) -> String;
    update_gateway = GatewayHandle.update_config(options: &GatewayConfigOptions) -> ();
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
}

pub(crate) fn bind_saved_plan_to_cluster(context: &Context, cluster: &ClusterDocument) -> Context {
    let mut scoped = context.clone();
    let approved = scoped.limits.agreement.as_deref().cloned();
    let fingerprint = SavedPlan::for_apply(cluster, context.endpoints()).document;
    scoped.limits.agreement =
        approved.map(|approved| Arc::new(approved.with_document_hash(fingerprint)));
    scoped
}

pub(crate) fn saved_plan_for_create(context: &Context, document: &ClusterDocument) -> SavedPlan {
    let mut required = SavedPlan::for_apply(document, context.endpoints());
    for pool in document.plan().pools() {
        required.add_pool(&pool.id, [].into_iter(), |_| false, pool.size);
    }
    required.sort_and_compute_id()
}

/// Adds the profiles that the document's names resolved to, and the cloud account if it must be created.
pub(crate) fn saved_plan_for_new_cluster(
    context: &Context,
    document: &ClusterDocument,
    inventory: &PaletteInventory,
) -> SavedPlan {
    let mut settings = PlannedSettings::default();
    for resolved in inventory.profiles.iter().flat_map(|it| &it.resolved) {
        settings.extend(profile_settings(
            resolved,
            &ProfileComparison::new(resolved),
        ));
    }
    let account = document.cloud_account.as_ref().map(|it| &it.name);
    if let Some(name) = account.filter(|it| inventory.find_cloud_account(it).is_none()) {
        settings.set(format!("cloud_account/{name}"), ADDED);
    }

    let mut required = saved_plan_for_create(context, document);
    required.add_settings(settings);
    required.sort_and_compute_id()
}

pub(crate) fn saved_plan_for_update(
    context: &Context,
    document: &ClusterDocument,
    update: &ClusterDiff,
) -> SavedPlan {
    let mut required = SavedPlan::for_apply(document, context.endpoints());
    required.uid = Some(update.uid().to_owned());
    required.add_settings(update.changes.settings.clone());
    for pool in update.changes.removed_pools() {
        required.add_removed_nodes(update.status.pool(&pool));
    }
    for pool in update.target.pools() {
        let is_replaced = |_: &_| update.changes.may_replace_pool(&pool.id);
        required.add_pool(
            &pool.id,
            update.status.pool(&pool.id),
            is_replaced,
            pool.size,
        );
        if update.changes.replaced_twice.contains(&pool.id) {
            required.add_second_replacement(&pool.id, pool.size);
        }
    }
    required.sort_and_compute_id()
}

fn to_affected_resource(resource: &Resource) -> AffectedResource {
    AffectedResource::new(
        resource.kind,
        &resource.name,
        resource.uid.as_deref().unwrap_or_default(),
    )
}

pub(crate) fn saved_plan_for_leftover_cloud_accounts(
    context: &Context,
    name: &str,
    accounts: &[Resource],
) -> SavedPlan {
    let mut required = SavedPlan::new(Purpose::Delete, name, context.endpoints(), String::new());
    required.lost = accounts.iter().map(to_affected_resource).collect();
    required.sort_and_compute_id()
}

pub(crate) fn saved_plan_for_delete(
    context: &Context,
    name: &str,
    uid: &str,
    status: &Status,
    accounts: &[Resource],
) -> SavedPlan {
    let mut required = SavedPlan::for_delete(ResourceKind::Cluster, name, uid, context.endpoints());
    required
        .lost
        .extend(accounts.iter().map(to_affected_resource));
    required.add_removed_nodes(&status.nodes);
    required.sort_and_compute_id()
}

pub(crate) fn authorize_deletion(context: &Context, required: &SavedPlan) -> Result<Permit, Error> {
    let limits = &context.limits;
    limits.check(required, required.machines_lost(), None)?;
    limits.authorize_request(required, None)
}
