//! The wording of plans, progress events and errors of machine pools.

use lifecycle_core::Pct;
use lifecycle_driver::{Event, EventKind, Operation, TOO_MANY_LOST};
use maas_client::{MachineFilter, NodeStatus};

use crate::support::pools_fixture::{PoolsFixture, lab_document};

const SAME_MACHINE: &str = "same_machine: true, rolling_update: contract_first";

/// Runs an operation that must succeed, and returns its events.
async fn collect_events<T>(mut operation: Operation<T>) -> Vec<Event> {
    let mut events = Vec::new();
    while let Some(event) = operation.next().await {
        events.push(event);
    }
    operation.finish().await.unwrap();
    events
}

#[tokio::test]
async fn pool_without_kubernetes_mentions_no_drain() {
    let fixture = PoolsFixture::start().await;
    fixture
        .admin
        .apply(&lab_document(2, "jammy", ""))
        .await
        .unwrap();
    let file = lab_document(1, "noble", "");
    let preview = format!("{:#}", fixture.admin.preview(&file).await.unwrap());
    assert!(
        preview.contains("release") && !preview.contains("drain"),
        "{preview}"
    );
    for event in collect_events(fixture.admin.apply(&file)).await {
        assert!(!event.kind.to_string().contains("drain"), "{event}");
    }
}

#[tokio::test]
async fn redeployed_member_is_not_reported_as_released_or_removed() {
    let fixture = PoolsFixture::start().await;
    fixture
        .admin
        .apply(&lab_document(1, "jammy", SAME_MACHINE))
        .await
        .unwrap();
    let (name, _) = fixture.deployed_by("admin").await.pop_first().unwrap();
    let file = lab_document(1, "noble", SAME_MACHINE);
    let preview = fixture.admin.preview(&file).await.unwrap().to_string();
    assert!(
        preview.contains(&format!("redeploy {name}")) && !preview.contains("release"),
        "{preview}"
    );
    assert!(!format!("{:#}", fixture.admin.preview(&file).await.unwrap()).contains("usable-by-"));

    let is_detail = |events: &[Event], state: &str| -> Vec<bool> {
        let text = format!("{name} (web): {state}");
        let matching = events.iter().filter(|event| event.kind.to_string() == text);
        matching.map(|event| event.is_detail).collect()
    };
    let events = collect_events(fixture.admin.apply(&file)).await;
    assert_eq!(
        is_detail(&events, "starting redeployment").len(),
        1,
        "{events:#?}"
    );
    assert!(is_detail(&events, "releasing").is_empty(), "{events:#?}");
    assert_eq!(is_detail(&events, "removed"), [true], "{events:#?}");

    // A machine that leaves its pool is reported as removed.
    let events = collect_events(fixture.admin.delete("lab")).await;
    assert_eq!(is_detail(&events, "removed"), [false], "{events:#?}");
}

#[tokio::test]
async fn deletion_progress_counts_the_released_machines() {
    let fixture = PoolsFixture::start().await;
    fixture
        .admin
        .apply(&lab_document(3, "jammy", ""))
        .await
        .unwrap();
    let mut events = collect_events(fixture.admin.delete("lab")).await;
    events.retain(|event| matches!(event.kind, EventKind::Progress { .. }));
    assert!(
        events
            .iter()
            .all(|event| event.kind.to_string().ends_with(" of 3)")),
        "{events:#?}"
    );
    assert_eq!(
        events.last().unwrap().kind.to_string(),
        "progress: 100% (3 of 3)"
    );
}

#[tokio::test]
async fn capacity_error_names_the_default_resource_pool_and_counts_machines_outside_it() {
    let fixture = PoolsFixture::start().await;
    let ready = MachineFilter::new().status([NodeStatus::Ready]);
    let ready = fixture.maas.machines().list(&ready).await.unwrap();
    let outside = ready
        .iter()
        .filter(|it| it.pool.as_ref().unwrap().name != "default")
        .count();
    let error = fixture
        .admin
        .apply(&lab_document(200, "jammy", ""))
        .await
        .unwrap_err();
    let report = error.report().to_string();
    assert_eq!(error.code(), "E_CAPACITY", "{report}");
    assert!(report.contains(r#"resource pool "default""#), "{report}");
    assert!(
        report.contains(&format!(" {outside} in another resource pool")),
        "{report}"
    );
    assert!(!report.contains("usable-by-"), "{report}");
}

#[tokio::test]
async fn capacity_error_of_a_same_machine_pool_does_not_name_internal_tags() {
    let fixture = PoolsFixture::start().await;
    let fields = format!("{SAME_MACHINE}, keep_disks: [sdz]");
    let error = fixture
        .admin
        .apply(&lab_document(1, "jammy", &fields))
        .await
        .unwrap_err();
    let report = error.report().to_string();
    assert_eq!(error.code(), "E_CAPACITY", "{report}");
    assert!(
        report.contains("sdz") && !report.contains("usable-by-"),
        "{report}"
    );
}

#[tokio::test]
async fn base64_user_data_is_accepted_once_it_is_decoded_as_hinted() {
    let fixture = PoolsFixture::start().await;
    let mut file = lab_document(1, "jammy", "");
    file.document.pools[0].user_data =
        Some("I2Nsb3VkLWNvbmZpZwpwYWNr\nYWdlczogW2pxXQo=\n".to_owned());
    let preview = fixture.admin.preview(&file).await.unwrap().to_string();
    assert!(
        preview.contains("pass the decoded text") && !preview.contains("user_data_base64"),
        "{preview}"
    );

    file.document.pools[0].user_data = Some("#cloud-config\npackages: [jq]\n".to_owned());
    let preview = fixture.admin.preview(&file).await.unwrap();
    assert!(preview.feasible && preview.warnings.is_empty(), "{preview}");
}

#[tokio::test]
async fn error_for_a_missing_user_data_file_names_the_document() {
    let fixture = PoolsFixture::start().await;
    let file = lab_document(1, "jammy", "user_data: missing/web.yaml");
    let error = fixture.admin.apply(&file).await.unwrap_err();
    let report = error.report().to_string();
    assert!(
        report.contains("web.yaml") && report.contains("\n  at: pools.yaml:4:"),
        "{report}"
    );
}

#[tokio::test]
async fn only_the_final_event_of_a_watch_is_marked_up_to_date() {
    let fixture = PoolsFixture::start().await;
    let mut watch = fixture.admin.reconcile(lab_document(1, "jammy", ""));
    loop {
        let event = watch.next().await.unwrap();
        assert_eq!(
            event.up_to_date,
            event.kind.to_string().contains("all is as described"),
            "{event}"
        );
        if event.up_to_date {
            break;
        }
    }
    assert_eq!(fixture.deployed_by("admin").await.len(), 1);
}

#[tokio::test]
async fn raising_max_lost_as_hinted_allows_the_change() {
    let fixture = PoolsFixture::start().await;
    fixture
        .admin
        .apply(&lab_document(2, "jammy", ""))
        .await
        .unwrap();
    let mut file = lab_document(2, "noble", "");
    file.document.max_lost = Some(Pct::Count(1));
    let error = fixture.admin.apply(&file).await.unwrap_err();
    assert_eq!(error.code(), TOO_MANY_LOST, "{error}");
    assert!(
        error
            .hint()
            .unwrap()
            .contains("raise `max_lost` in the document"),
        "{error}"
    );

    file.document.max_lost = Some(Pct::Count(2));
    fixture.admin.apply(&file).await.unwrap();
}

#[tokio::test]
async fn raising_max_parallel_as_hinted_replaces_several_machines_at_once() {
    let fixture = PoolsFixture::start().await;
    fixture
        .admin
        .apply(&lab_document(8, "jammy", ""))
        .await
        .unwrap();
    let slow = fixture
        .admin
        .preview(&lab_document(8, "noble", ""))
        .await
        .unwrap();
    assert!(
        slow.to_string().contains("raise the pool's `max_parallel`"),
        "{slow}"
    );

    let fast = fixture
        .admin
        .preview(&lab_document(8, "noble", "max_parallel: 4"))
        .await
        .unwrap();
    let text = fast.to_string();
    assert!(
        text.contains("4 at a time") && !text.contains("`max_parallel`"),
        "{text}"
    );
    assert!(fast.plan.duration_p50_s < slow.plan.duration_p50_s);
}

#[tokio::test]
async fn plan_of_a_same_machine_pool_does_not_suggest_expand_first() {
    let fixture = PoolsFixture::start().await;
    let file = lab_document(2, "jammy", SAME_MACHINE);
    fixture.admin.apply(&file).await.unwrap();
    let file = lab_document(2, "noble", SAME_MACHINE);
    let preview = fixture.admin.preview(&file).await.unwrap().to_string();
    assert!(
        preview.contains("W_BELOW_SIZE") && !preview.contains("Expand First"),
        "{preview}"
    );
}

#[tokio::test]
async fn allowing_any_resource_pool_as_hinted_resolves_a_shortage() {
    let fixture = PoolsFixture::start().await;
    let field = r#"resource_pool: """#;
    let file = lab_document(30, "jammy", "");
    let preview = fixture.admin.preview(&file).await.unwrap().to_string();
    assert!(preview.contains(field), "{preview}");

    let file = lab_document(30, "jammy", &format!("machines: {{{field}}}"));
    let preview = fixture.admin.preview(&file).await.unwrap();
    assert!(preview.feasible, "{preview}");
}
