//! What a user may do from MAAS 3.8 on, when groups grant entitlements (`auth/local.py` and the OpenFGA model).

use serde::Serialize;

use super::oauth::User;
use super::object::user::USER;
use super::reply::Reply;
use super::state::State;
use super::version::Version;
use crate::Region;

pub(crate) const EDIT_MACHINES: &str = "can_edit_machines";
pub(crate) const DEPLOY_MACHINES: &str = "can_deploy_machines";
pub(crate) const VIEW_MACHINES: &str = "can_view_machines";

/// An entitlement for the whole region (`maas`) or for one resource pool (`pool`).
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct Grant {
    pub(crate) resource_type: String,
    pub(crate) resource_id: u64,
    pub(crate) entitlement: String,
}

impl Grant {
    pub(crate) fn global(entitlement: &str) -> Self {
        Self {
            resource_type: "maas".to_owned(),
            resource_id: 0,
            entitlement: entitlement.to_owned(),
        }
    }

    /// The right to edit includes every other right to the same objects.
    pub(crate) fn includes(&self, entitlement: &str, pool: Option<u64>) -> bool {
        let applies = self.resource_type == "maas" || pool == Some(self.resource_id);
        let edited = self.entitlement.strip_prefix("can_edit");
        applies
            && (self.entitlement == entitlement
                || edited.is_some_and(|objects| entitlement.ends_with(objects)))
    }
}

impl User {
    /// Returns whether the user has an entitlement for a resource pool, or else for the whole region.
    pub(crate) fn is_entitled(&self, entitlement: &str, pool: Option<u64>) -> bool {
        match &self.grants {
            Some(grants) => grants.iter().any(|grant| grant.includes(entitlement, pool)),
            None => self.admin || entitlement == DEPLOY_MACHINES,
        }
    }
}

/// Returns the entitlement that a request needs wherever MAAS 3.7 requires an administrator.
fn entitlement_for(path: &str, method: &str) -> &'static str {
    match path.split('/').next().unwrap_or_default() {
        "machines" | "nodes" | "devices" | "pods" | "vm-hosts" | "vm-clusters" | "resourcepool"
        | "resourcepools" => EDIT_MACHINES,
        "rackcontrollers" | "regioncontrollers" => "can_edit_controllers",
        "groups" if method == "GET" => "can_view_identities",
        "groups" | "users" => "can_edit_identities",
        "maas" => "can_edit_configurations",
        "notifications" => "can_edit_notifications",
        "boot-resources" | "boot-sources" => "can_edit_boot_entities",
        "license-key" | "license-keys" => "can_edit_license_keys",
        _ => "can_edit_global_entities",
    }
}

impl State {
    /// Adds a user's entitlements, and decides whether they make the user an administrator for this request.
    pub(crate) fn entitle(
        &mut self,
        mut user: User,
        path: &str,
        method: &str,
        arguments: &[String],
    ) -> User {
        if self.version < Version::V3_8 {
            return user;
        }

        let users = self.objects_of(&USER).iter();
        let users = users.filter_map(|user| {
            Some((
                user["username"].as_str()?.to_owned(),
                user["is_superuser"] == true,
            ))
        });
        self.groups.sync_users(users.collect());

        let node = arguments.first().and_then(|id| self.node_index(id));
        let pool = node.and_then(|index| self.nodes[index].pool);
        user.grants = Some(self.groups.grants_of(&user.name));
        user.admin = user.is_entitled(entitlement_for(path, method), pool);
        user
    }

    /// Names the missing entitlement in a denial that concerns the whole region.
    pub(crate) fn explain_denial(&self, path: &str, method: &str, reply: Reply) -> Reply {
        let is_global = reply.0.status() == 403
            && (path.starts_with("tags/") || reply.0.body() == Reply::admin_only().0.body());
        if self.version < Version::V3_8 || !is_global {
            return reply;
        }

        let entitlement = entitlement_for(path, method);
        let message = format!(
            "User does not have permission to perform this operation. The user should have permission '{entitlement}'"
        );
        Reply::error(403, &message)
    }
}

impl Region {
    /// Promotes or demotes a user, as the web UI does. The user also moves to the matching default group.
    #[doc(hidden)]
    pub fn set_administrator(&self, username: &str, is_administrator: bool) {
        let mut state = self.state();
        for user in state
            .objects_of_mut(&USER)
            .iter_mut()
            .filter(|user| user["username"] == username)
        {
            user["is_superuser"] = is_administrator.into();
        }
        state.groups.remove_user(username);
    }
}
