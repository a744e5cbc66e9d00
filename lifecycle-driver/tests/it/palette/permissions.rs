//! The manual's table of Palette permissions covers the requests that each command sends.

use std::collections::BTreeSet;

use crate::support::profiles_fixture::ProfilesFixture;

const MANUAL: &str = include_str!("../../../../docs/reference/environment.md");

/// Parts of a path, each with its resource in Palette's permission reference. The first match counts.
const RESOURCES: [(&str, &str); 12] = [
    ("/machines", "machine"),
    ("/cloudconfigs", "cloudconfig"),
    ("/spectrocluster", "cluster"),
    ("/notifications", "cluster"),
    ("/clusterprofiles", "clusterProfile"),
    ("/cloudaccounts", "cloudaccount"),
    ("/clouds/", "cloudaccount"),
    ("/overlords", "privateGateway"),
    ("/packs", "packRegistry"),
    ("/registries", "packRegistry"),
    ("/assets/locations", "location"),
    ("/projects", "project"),
];

/// Returns the command's row, with the rows that it refers to.
fn documented(command: &str) -> String {
    let rows = MANUAL
        .split_once("### Palette permissions")
        .unwrap()
        .1
        .lines();
    let mut rows = rows.filter_map(|row| row.split_once(" | "));
    let (_, row) = rows
        .find(|(commands, _)| commands.contains(command))
        .unwrap();
    let inherited = row
        .strip_prefix("Those of ")
        .map(|rest| rest.split([',', ' ']).next().unwrap());
    format!("{row} {}", inherited.map(documented).unwrap_or_default())
}

fn undocumented(lab: &ProfilesFixture, command: &str) -> BTreeSet<String> {
    let row = documented(&format!("`{command}`")) + &documented("Every command");
    let requests = lab.testbed.history().requests();
    lab.testbed.history().clear();
    assert!(!requests.is_empty());

    let mut missing = BTreeSet::new();
    // Every key may read its own user.
    for request in requests
        .iter()
        .filter(|it| it.path.starts_with("/v1/") && it.path != "/v1/users/info")
    {
        let resource = RESOURCES
            .iter()
            .find(|(part, _)| request.path.contains(part));
        let resource = resource.map_or(&*request.path, |(_, resource)| resource);
        let is_covered = match &*request.method {
            "PUT" | "PATCH" => row.contains(&format!("`{resource}.update`")),
            "DELETE" => row.contains(&format!("`{resource}.delete`")),
            _ => {
                row.contains(&format!("`{resource}`"))
                    || row.contains(&format!("`{resource}.list`"))
            }
        };
        missing.extend(
            (!is_covered).then(|| format!("{command}: {} {}", request.method, request.path)),
        );
    }
    missing
}

#[tokio::test]
async fn table_covers_the_requests_of_each_command() {
    let lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    lab.testbed.history().clear();

    lab.driver.status("shop").await.unwrap();
    let mut missing = undocumented(&lab, "status");
    lab.driver.describe("shop").await.unwrap();
    missing.extend(undocumented(&lab, "describe"));
    lab.plan().await;
    missing.extend(undocumented(&lab, "plan"));
    lab.driver.scale("shop", Some("workers"), 3).await.unwrap();
    missing.extend(undocumented(&lab, "scale"));
    lab.driver.delete("shop").await.unwrap();
    missing.extend(undocumented(&lab, "delete"));
    assert_eq!(missing, BTreeSet::new());
}
