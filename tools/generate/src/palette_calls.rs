//! The page that lists each Palette call with its request and scope, and whether the simulator implements it.

use std::error::Error;

use sdk_transport::definition::{Operation, Right};

use crate::maas_calls::{call_syntax, render_composed_calls};

const PAGE_HEADER: &str = "\
<!-- Written by `make generate` from the definitions of the calls. -->
# Palette API coverage

The table gives the Rust and Python name of each method of the Palette client. JavaScript uses camel case, such as
`addPack` for `add_pack`. Tests check every request and response against Palette's published API specification.

- **Scope** says whether a call applies to the tenant or to the client's project.
- **Simulated** marks the calls that the [simulator](../simulation.md) implements. These are the operations that public
  Palette clients use.

| Method | Request | Scope | Simulated |
|---|---|---|---|
";

const BINDING_CALLS: &[(&str, &str)] = &[
    ("call", "Sends a raw request to any endpoint."),
    ("project", "Returns a client for one project."),
    ("tenant", "Returns a client for the tenant."),
];

const NO_METHOD_SECTION: &str = "
## Operations without a method

Other Palette clients use these operations, but this client has no method for them.

| Request | Use instead |
|---|---|
";

/// The operations that public Palette clients use and the simulator implements.
const USED_OPERATIONS: &str =
    include_str!("../../../simulated-servers/testbed/spec/used-operations.txt");

/// The operations that public Palette clients use for features other than clusters on MAAS.
const NOT_SIMULATED: &str =
    include_str!("../../../simulated-servers/testbed/spec/not-simulated.txt");

const NOT_SIMULATED_SECTION: &str = "
## Not simulated

Public clients use these operations for features other than clusters on MAAS. The simulator rejects them with
`NotSimulated`.

";

const SINGLE_SIGN_ON_ALTERNATIVE: &str =
    "The Palette console or Terraform. Single sign-on is a one-time setup for a tenant.";

const EDGE_HOSTS_ALTERNATIVE: &str =
    "The Palette console or Terraform. This client manages only clusters on MAAS.";

const APPLICATIONS_ALTERNATIVE: &str = "The Palette console or Terraform. This client does not manage virtual clusters or their applications.";

/// Path prefixes of operations that have no client method, each with the recommended alternative.
const ALTERNATIVES_BY_PATH: &[(&str, &str)] = &[
    ("/v1/appDeployments", APPLICATIONS_ALTERNATIVE),
    ("/v1/appProfiles", APPLICATIONS_ALTERNATIVE),
    ("/v1/cloudconfigs/virtual", APPLICATIONS_ALTERNATIVE),
    ("/v1/dashboard/appProfiles", APPLICATIONS_ALTERNATIVE),
    ("/v1/cloudconfigs/edge-native", EDGE_HOSTS_ALTERNATIVE),
    ("/v1/dashboard/edgehosts", EDGE_HOSTS_ALTERNATIVE),
    ("/v1/edgehosts", EDGE_HOSTS_ALTERNATIVE),
    ("/v1/spectroclusters/edge-native", EDGE_HOSTS_ALTERNATIVE),
    ("/v1/spectroclusters/virtual", APPLICATIONS_ALTERNATIVE),
    (
        "/v1/spectroclusters/{uid}/vms",
        "`kubectl` or Terraform. Virtual machines are Kubernetes objects.",
    ),
    (
        "/v1/tenants/{tenantUid}/domains",
        SINGLE_SIGN_ON_ALTERNATIVE,
    ),
    (
        "/v1/tenants/{tenantUid}/oidc/config",
        SINGLE_SIGN_ON_ALTERNATIVE,
    ),
    (
        "/v1/tenants/{tenantUid}/saml/config",
        SINGLE_SIGN_ON_ALTERNATIVE,
    ),
    (
        "/v1/tenants/{tenantUid}/sso/auth/providers",
        SINGLE_SIGN_ON_ALTERNATIVE,
    ),
    (
        "/v1/overlords/vsphere/{uid}/pools",
        "`ip_pools`, which uses the equivalent path for MAAS.",
    ),
    (
        "/v1/users/assets/locations/s3/{uid}",
        "`backup_locations.delete`, which deletes any type of backup location.",
    ),
    (
        "/v1/users/assets/vsphere/dnsMappings",
        "Terraform. DNS mappings apply to vSphere networks; MAAS manages its own DNS.",
    ),
];

fn scope_label(operation: &Operation) -> &'static str {
    match operation.right {
        Right::Anybody => "none (no credentials required)",
        _ if operation.tenant => "tenant",
        _ => "project or tenant",
    }
}

/// Whether a call's path matches the published path. Arguments may be renamed, or replaced by constants.
fn path_matches(published: &str, path: &str) -> bool {
    let path = path.split('?').next().unwrap_or_default();
    let published = published.split('/');
    let path = path.split('/');
    published.clone().count() == path.clone().count()
        && published
            .zip(path)
            .all(|(published, part)| published == part || published.starts_with('{'))
}

pub(crate) fn render_page() -> Result<String, Box<dyn Error>> {
    let blocks = palette_client::CALLS;
    let mut used: Vec<_> = USED_OPERATIONS
        .lines()
        .filter_map(|line| line.split_once(' '))
        .filter(|(method, _)| *method != "#")
        .map(|(method, path)| (method, path, false))
        .collect();

    let mut lines = Vec::new();
    for block in blocks {
        for entry in block.calls {
            let call = &entry.definition;
            let Some(operation) = call.operation.as_ref() else {
                continue;
            };
            let mut simulated = "";
            for (method, path, typed) in &mut used {
                if *method == operation.method && path_matches(path, operation.path) {
                    *typed = true;
                    simulated = "yes";
                }
            }

            lines.push(format!(
                "| `{}` | `{} {}` | {} | {simulated} |\n",
                call_syntax(blocks, block, call),
                operation.method,
                operation.path,
                scope_label(operation),
            ));
        }
    }
    lines.sort();
    lines.dedup();

    let mut page = PAGE_HEADER.to_owned()
        + &lines.concat()
        + &render_composed_calls(blocks, &lines, BINDING_CALLS)
        + NO_METHOD_SECTION;
    for (method, path, _) in used.iter().filter(|(_, _, typed)| !typed) {
        let reason = ALTERNATIVES_BY_PATH
            .iter()
            .find(|(known, _)| path.starts_with(known))
            .ok_or_else(|| {
                format!(
                    "other clients use {method} {path}: add a call for it, or a reason to OTHERWISE"
                )
            })?;
        page += &format!("| `{method} {path}` | {} |\n", reason.1);
    }

    page += NOT_SIMULATED_SECTION;
    for line in NOT_SIMULATED.lines().filter(|line| !line.starts_with('#')) {
        page += &format!("- `{line}`\n");
    }
    Ok(page)
}
