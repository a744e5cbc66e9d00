//! Reading a set, and planning between two sets without a server.

use std::fs;

use lifecycle_driver::any::AnyDocument;
use lifecycle_driver::{DocumentSet, ReadOptions};

use super::fixture::{blocker_codes, cluster, gateway, pools, profile, to_set};
use crate::support::profiles_fixture::assert_contains;
use crate::support::sample_documents::EXAMPLE;

#[test]
fn directory_is_read_in_the_order_of_its_dependencies() {
    let folder = tempfile::tempdir().unwrap();
    let write = |name: &str, text: String| fs::write(folder.path().join(name), text).unwrap();
    fs::create_dir(folder.path().join("more")).unwrap();
    write(
        "a.yaml",
        format!("{}\n---\n{}", pools("web", 1, "jammy"), cluster(1)),
    );
    write("b.json", gateway().to_string());
    write("more/c.yml", profile("1.0.0", "1.32.8").to_string());
    write(
        "user-data.yaml",
        "#cloud-config\npackages: [jq]\n".to_owned(),
    );
    let names =
        |set: DocumentSet| Vec::from_iter(set.documents().iter().map(AnyDocument::name)).join(" ");

    assert_eq!(
        names(DocumentSet::read([folder.path()]).unwrap()),
        "north shop web"
    );
    assert_eq!(
        names(DocumentSet::read_recursive([folder.path()]).unwrap()),
        "base north shop web"
    );

    write("d.yaml", pools("web", 2, "noble").to_string());
    let error = DocumentSet::read([folder.path()]).unwrap_err();
    assert_contains(
        error,
        &[
            "duplicate document for machine pools \"web\"",
            "d.yaml:1",
            "a.yaml:1",
        ],
    );
}

#[test]
fn offline_plan_shares_the_spare_machines_and_lists_removed_documents() {
    let before = to_set(&[
        pools("one", 1, "jammy"),
        pools("two", 1, "jammy"),
        pools("old", 1, "jammy"),
    ]);
    let after = to_set(&[pools("one", 2, "jammy"), pools("two", 2, "jammy")]);

    let enough = after.plan_change_from(&before, Some(2)).unwrap();
    let removed = enough
        .documents
        .iter()
        .map(|it| it.offline.as_ref().unwrap().is_removed);
    assert_eq!(
        (enough.feasible, Vec::from_iter(removed)),
        (true, vec![false, false, true])
    );
    assert!(
        enough.saved_plan().is_err(),
        "an offline plan names no machines"
    );

    let scarce = after.plan_change_from(&before, Some(1)).unwrap();
    assert_eq!(blocker_codes(&scarce), [("two", "E_CAPACITY")]);
    assert!(!before.plan_change_from(&before, None).unwrap().has_changes);
}

#[test]
fn offline_plan_warns_of_missing_spares_only_if_their_number_is_given() {
    let upgraded = EXAMPLE
        .replace("version: 1.0.0", "version: 1.1.0")
        .replace("1.32.8", "1.33.4");
    let [before, after] = [EXAMPLE, &upgraded]
        .map(|text| DocumentSet::new(AnyDocument::parse(text, "cluster.yaml")).unwrap());
    let warns = |spares| {
        after
            .plan_change_from(&before, spares)
            .unwrap()
            .to_string()
            .contains("_NO_SPARE")
    };

    assert_eq!((warns(None), warns(Some(0))), (false, true));
}

#[test]
fn files_of_other_tools_are_skipped_but_a_mistake_is_not() {
    let folder = tempfile::tempdir().unwrap();
    let write = |name: &str, text: &str| fs::write(folder.path().join(name), text).unwrap();
    let read = |options: &ReadOptions| DocumentSet::read_with([folder.path()], options);

    let mut web = pools("web", 1, "jammy");
    web["pools"][0]["user_data"] = "first-boot.yaml".into();
    write("web.json", &web.to_string());
    write("first-boot.yaml", "name: not-a-document\n");
    write("deletion.json", "");
    write("kustomization.yaml", "resources: [app.yaml]\n");
    write("values.yaml", "replicaCount: 2\n");
    assert_eq!(read(&ReadOptions::new()).unwrap().documents().len(), 1);

    write("typo.yaml", "name: db\npool: [{name: main, size: 1}]\n");
    assert_contains(
        read(&ReadOptions::new()).unwrap_err().report(),
        &["typo.yaml"],
    );
    let without_typo = ReadOptions::new().exclude(["typo.*"]);
    assert_eq!(read(&without_typo).unwrap().documents().len(), 1);
}
