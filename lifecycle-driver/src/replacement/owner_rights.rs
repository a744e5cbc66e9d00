//! The rule that a machine is kept out only if its owner can still release it in the temporary resource pool.
//!
//! From MAAS 3.8.1, and with an external authorization service, an owner needs a right in the machine's current resource
//! pool. Without it, the cluster's provider retries the release indefinitely.

use std::collections::BTreeSet;

use maas_client::Client;
use maas_client::compatibility::Feature;
use sdk_transport::{Error, ErrorKind, Suggestion, message};

use crate::Problem;
use crate::inventory::list_machines_by_filter;
use crate::problem::ignore_error_kinds;
use crate::warning_codes::NOT_VERIFIED;

/// Either of these entitlements allows a release. Only a global one covers a resource pool that does not exist yet.
const ENTITLEMENTS: [&str; 2] = ["can_deploy_machines", "can_edit_machines"];

/// Returns an error for each owner who lacks the right, and a warning for each owner whose rights cannot be read.
pub(super) async fn check_owners(
    maas: &Client,
    system_ids: &[String],
) -> Result<Vec<Problem>, Error> {
    let filter = maas_client::MachineFilter::system_id;
    let machines = list_machines_by_filter(filter, system_ids, maas).await?;
    let mut owners: BTreeSet<String> = machines.into_iter().filter_map(|it| it.owner).collect();
    owners.remove(&maas.whoami().await?.username);

    let mut problems = Vec::new();
    for owner in owners {
        let known = Box::pin(may_release_everywhere(maas, &owner)).await;
        let unreadable = [ErrorKind::Forbidden, ErrorKind::NotFound];
        let hint = message![
            format!(
                "grant the global entitlement `{}` to a group of {owner}, or omit ",
                ENTITLEMENTS[0]
            ),
            Suggestion::Option("keep_out")
        ];
        match ignore_error_kinds(&unreadable, known)?.flatten() {
            Some(true) => {}
            Some(false) => {
                let message = format!(
                    "cannot keep a machine out: its owner {owner} could not release it in a temporary resource pool"
                );
                let error = Error::new(ErrorKind::Forbidden, message).with_hint(hint);
                problems.push(Problem::from_error(&error));
            }
            None => {
                let message = format!(
                    "not verified that the owner {owner} can release a machine in a temporary resource pool"
                );
                problems.push(Problem::warning(NOT_VERIFIED, message).hint(hint));
            }
        }
    }
    Ok(problems)
}

/// Returns `None` if an external service decides.
async fn may_release_everywhere(maas: &Client, owner: &str) -> Result<Option<bool>, Error> {
    if !maas.has_feature(Feature::Entitlements).await? {
        let user = maas.users().get(owner).await?;
        return Ok((user.is_local || user.is_superuser).then_some(true));
    }

    let groups = maas.groups();
    for group in groups.list().await?.complete()? {
        let members = groups.members(group.id).await?.complete()?;
        if members.iter().any(|member| member.username == owner) {
            let granted = groups.entitlements(group.id).await?.complete()?;
            let mut global = granted.iter().filter(|it| it.resource_type == "maas");
            if global.any(|it| ENTITLEMENTS.contains(&&*it.entitlement)) {
                return Ok(Some(true));
            }
        }
    }
    Ok(Some(false))
}
