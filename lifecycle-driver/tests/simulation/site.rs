//! The MAAS version of a history, and the rights of the user who runs its commands.

use std::sync::Arc;

use maas_client::{Client, CreateGroup};
use serde::{Deserialize, Serialize};
use testbed::Testbed;

use crate::network::{DirectConnection, maas_client_with_key};

/// The user who runs the commands. The name stays the same in every role.
const USER: &str = "admin";
/// The user with whose API key other people administer MAAS.
const ADMINISTRATOR: &str = "user2";

/// The default is the site of the stored histories that name none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Site {
    pub(crate) maas: Version,
    pub(crate) role: Role,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Version {
    #[serde(rename = "3.4")]
    V3_4,
    #[serde(rename = "3.6")]
    V3_6,
    #[default]
    #[serde(rename = "3.7")]
    V3_7,
    #[serde(rename = "3.8")]
    V3_8,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Role {
    #[default]
    Administrator,
    User,
    /// A user who may also edit tags.
    TagEditor,
    /// A tag editor who may also edit the machines of each resource pool, but has no such right for the region.
    PoolAdministrator,
}

impl Site {
    /// Most histories have all rights, because a missing right stops many commands before their first request.
    pub(crate) fn draw(seed: u64) -> Self {
        use Role::{Administrator, PoolAdministrator, TagEditor, User};

        let mut numbers = fastrand::Rng::with_seed(seed);
        let maas = [Version::V3_4, Version::V3_7, Version::V3_8][usize::from(numbers.u8(..3))];
        let roles = match maas {
            Version::V3_8 => [
                Administrator,
                PoolAdministrator,
                PoolAdministrator,
                TagEditor,
                User,
            ],
            _ => [
                Administrator,
                Administrator,
                Administrator,
                Administrator,
                User,
            ],
        };
        let role = roles[usize::from(numbers.u8(..5))];
        // These two versions have the same rights, so they share their part of the histories.
        let maas = if maas == Version::V3_7 && numbers.bool() {
            Version::V3_6
        } else {
            maas
        };
        Self { maas, role }
    }

    /// Sets the version and the role, after an administrator has prepared the region.
    pub(crate) async fn apply_to(self, testbed: &Testbed) {
        let region = testbed.region();
        region
            .set_version(serde_json::json!(self.maas).as_str().unwrap())
            .unwrap();
        region.set_administrator(USER, self.role == Role::Administrator);
        if matches!(self.role, Role::Administrator | Role::User) {
            return;
        }

        let maas = administrator(testbed);
        let groups = maas.groups();
        let id = groups
            .create("operators", &CreateGroup::new())
            .await
            .unwrap()
            .id;
        groups.add_member(id, USER).await.unwrap();
        groups
            .add_entitlement(id, "maas", 0, "can_edit_global_entities")
            .await
            .unwrap();
        if self.role == Role::PoolAdministrator {
            for pool in maas.resource_pools().list().await.unwrap() {
                groups
                    .add_entitlement(id, "pool", pool.id, "can_edit_machines")
                    .await
                    .unwrap();
            }
        }
    }

    /// Whether an error names a right that the user lacks.
    pub(crate) fn lacks_right_named_in(self, text: &str) -> bool {
        let rights: &[&str] = match self.role {
            Role::Administrator | Role::PoolAdministrator => &[],
            Role::TagEditor => &["can_edit_machines"],
            Role::User => &[
                "can_edit_machines",
                "can_edit_global_entities",
                "requires a MAAS administrator",
            ],
        };
        rights.iter().any(|right| text.contains(right))
    }
}

/// Returns the client of other people, who may do anything.
pub(crate) fn administrator(testbed: &Testbed) -> Client {
    testbed.region().set_administrator(ADMINISTRATOR, true);
    let connection = Arc::new(DirectConnection(testbed.in_process_server()));
    maas_client_with_key(
        testbed,
        testbed.maas_url(),
        testbed::maas::USER2_KEY,
        connection,
    )
}

/// Follows the hint of an error about a missing right.
pub(crate) fn grant_all_rights(testbed: &Testbed) {
    testbed.region().set_administrator(USER, true);
}
