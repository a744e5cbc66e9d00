//! The features that the MAAS version or the user's rights rule out.

use maas_client::compatibility::Feature;
use maas_client::rights::{Right, Rights};
use maas_client::{Client, MachineFilter, NodeStatus};
use sdk_transport::Error;

const NEEDS_OF_VERSION: [(Feature, &str); 3] = [
    (Feature::WorkloadAnnotations, "`service` and `repair`"),
    (Feature::MultiValueFilters, "machine pools"),
    (Feature::InMemoryDeployment, "`in_memory`"),
];

/// Each right, what it allows, and the features that need it.
const NEEDS_OF_USER: [(Right, &str, &str); 2] = [
    (
        Right::EditMachines,
        "edit machines",
        "hardware tests, `keep_disks` and maintenance of free machines",
    ),
    (
        Right::EditGlobalEntities,
        "edit tags and DNS",
        "`same_machine`, adoption, maintenance mode and Cluster API",
    ),
];

/// Returns lines that state the version, what the user may do, and which features that rules out.
///
/// # Errors
/// The error of a request.
pub async fn describe_maas_features(maas: &Client) -> Result<Vec<String>, Error> {
    let version = maas.server_version().await?;
    let user = maas.whoami().await?;
    let mut lines = vec![format!(
        "MAAS runs {version}, and the API key belongs to {}.",
        user.username
    )];

    for (feature, subject) in NEEDS_OF_VERSION {
        if !version.has(feature) {
            lines.push(format!(
                "  Not available: {subject} ({} is required)",
                feature.versions()
            ));
        }
    }

    let has_entitlements = version.has(Feature::Entitlements);
    let mut rights = Rights::of(maas, user).await?;
    for (right, action, features) in NEEDS_OF_USER {
        let source = if has_entitlements {
            right.entitlement()
        } else {
            "administrator"
        };
        let verdict = match rights.has(right).await? {
            Some(true) => "yes".to_owned(),
            None => format!("unknown; needed for {features}"),
            Some(false) if !has_entitlements => format!("no, which rules out {features}"),
            Some(false) => match permitted_resource_pools(maas, &mut rights, right)
                .await?
                .as_slice()
            {
                [] => format!("no, which rules out {features}"),
                pools => format!(
                    "only in {}, which rules out {features} in other resource pools",
                    pools.join(", ")
                ),
            },
        };
        lines.push(format!("  May {action} ({source}): {verdict}"));
    }

    if has_entitlements && rights.has(Right::EditMachines).await? != Some(true) {
        lines.push(
            "  May allocate machines (can_deploy_machines): unknown until the first allocation"
                .to_owned(),
        );
    }
    Ok(lines)
}

async fn permitted_resource_pools(
    maas: &Client,
    rights: &mut Rights,
    right: Right,
) -> Result<Vec<String>, Error> {
    let filter = MachineFilter::new().status([NodeStatus::Ready, NodeStatus::Deployed]);
    let mut names = Vec::new();
    for machine in maas.machines().list(&filter).await? {
        if !rights.lacks(right, Some(&machine)).await? {
            names.extend(machine.pool.map(|pool| pool.name));
        }
    }

    names.sort();
    names.dedup();
    Ok(names)
}
