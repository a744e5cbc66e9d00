//! The values of a gateway document that only its installation can send.

use lifecycle_core::spec::GatewayDocument;
use lifecycle_core::spec::ignored_fields::{IgnoredValue, ignored_gateway_values};
use serde_json::{Value, json};

use super::installed_account::check_installed_account;
use super::network::check_installed_proxy;
use crate::Problem;
use crate::palette::context::Context;
use crate::palette::store::cluster::StoredCluster;
use crate::palette::store::gateway_cluster::GatewayValues;

const ACCOUNT: (&str, &str) = (
    "`apply` does not change the gateway's cloud account",
    "update the account in Palette first",
);

/// The pointer of each field, why `apply` cannot change it, and how to do that.
const FIXED_FIELDS: [(&str, (&str, &str)); 4] = [
    ("/maas/preferred_subnets", ACCOUNT),
    ("/maas/share_with_projects", ACCOUNT),
    ("/maas/url", ACCOUNT),
    (
        "/proxy",
        (
            "the proxy cannot be set after the installation",
            "install a new gateway",
        ),
    ),
];

/// Returns the context for updating an installed gateway, and a warning for each value that the gateway lacks.
pub(super) async fn compare_fixed_values(
    context: &Context,
    document: &GatewayDocument,
    stored: &StoredCluster,
) -> (Context, Vec<Problem>) {
    let mut warnings = Vec::from_iter(check_installed_proxy(document, stored));
    warnings.extend(
        Box::pin(check_installed_account(
            context,
            document,
            &stored.account.uid,
        ))
        .await,
    );

    let mut values = GatewayValues {
        ignored: ignored_gateway_values(document),
        installed: Vec::new(),
    };
    let fields = json!(document);
    for (pointer, (reason, remedy)) in FIXED_FIELDS {
        let field = fields.pointer(pointer);
        let value = IgnoredValue::new(pointer, field.unwrap_or(&Value::Null), reason, remedy);
        if warnings.iter().any(|warning| warning.path == pointer) {
            // An omitted field asks for nothing, so the warning is enough.
            if field.is_some() || document.written_defaults.contains(pointer) {
                values.ignored.push(value);
            }
        } else if field.is_some() {
            values.installed.push(value);
        }
    }

    let scoped = Context {
        gateway_values: values,
        ..context.clone()
    };
    (scoped, warnings)
}
