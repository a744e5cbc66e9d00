//! The requests by which Palette takes machines or gives them back. Nobody makes one without a [`Permit`].
#![expect(clippy::disallowed_methods, reason = "everybody else has to pass here")]

use palette_client::{
    CloudAccountHandle, CloudConfigHandle, ClusterHandle, ClusterOptions, Clusters,
    GatewayConfigOptions, GatewayHandle, MaasConfigOptions, NodePoolHandle, NodePoolOptions,
    ProfileValuesOptions, ProfilesOptions,
};
use sdk_transport::Error;

use crate::plan::limits::Permit;

/// Each request with what it is sent to and what it takes.
macro_rules! requests {
    ($($name:ident = $handle:ident.$call:ident($($options:ident: $kind:ty)?) -> $answer:ty;)*) => {
        impl Permit {
            $(pub(crate) async fn $name(self, to: &$handle $(, $options: $kind)?) -> Result<$answer, Error> {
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
    update_variables = ClusterHandle.update_variables(profiles: &[ProfileValuesOptions]) -> ();
    update_config = CloudConfigHandle.update(options: &MaasConfigOptions) -> ();
    create_pool = CloudConfigHandle.create_node_pool(options: &NodePoolOptions) -> String;
    update_pool = NodePoolHandle.update(options: &NodePoolOptions) -> ();
    delete_pool = NodePoolHandle.delete() -> ();
    delete_node = NodePoolHandle.delete_machine(uid: &str) -> ();
    delete_account = CloudAccountHandle.delete() -> ();
    install_gateway = GatewayHandle.create_config(options: &GatewayConfigOptions) -> String;
    reset_gateway = GatewayHandle.reset() -> ();
    delete_gateway = GatewayHandle.delete() -> ();
}
