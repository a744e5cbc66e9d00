//! Tests the client against a simulated MAAS region.

#![allow(clippy::unwrap_used)]

use crate::in_process_transport::InProcessTransport;
use std::{collections::BTreeMap, time::Duration};

use maas_client::{
    AllocateOptions, Client, Clock, CreateResourcePool, CreateSubnet, CreateZone, DeployOptions,
    ErrorKind, MachineFilter, MachineUpdate, NodeStatus, Patch, ReleaseOptions, RetryPolicy,
    UpdateResourcePool, UpdateSubnet, UpdateZone, WaitOptions,
};
use testbed::{Fault, FaultKind, Testbed};

async fn start_testbed() -> (Testbed, Client) {
    let testbed = Testbed::builder()
        .speed(2000.0)
        .seed(1)
        .start()
        .await
        .unwrap();
    let client = client_with_key(&testbed, testbed.maas_api_key());
    (testbed, client)
}

fn client_with_key(testbed: &Testbed, key: &str) -> Client {
    let (now, sleep) = (testbed.clock(), testbed.clock());
    Client::builder(testbed.maas_url())
        .transport(InProcessTransport::new(testbed))
        .api_key(key.parse().unwrap())
        .clock(Clock::new(
            move || now.now(),
            move |duration| {
                let sleep = sleep.clone();
                async move { sleep.sleep(duration).await }
            },
        ))
        .retry(RetryPolicy::default().base_delay(Duration::from_millis(5)))
        .build()
        .unwrap()
}

#[tokio::test(start_paused = true)]
async fn a_machine_is_allocated_deployed_and_released() {
    let (testbed, maas) = start_testbed().await;
    assert_eq!(maas.version().await.unwrap().major_minor(), Some((3, 7)));
    assert!(maas.whoami().await.unwrap().is_superuser);

    let free = MachineFilter::new()
        .pool("default")
        .status(NodeStatus::Ready)
        .min_cpu(4);
    let before = maas.machines().list(&free).await.unwrap();
    assert!(!before.is_empty() && before.unreadable().is_empty());
    assert!(
        before
            .iter()
            .all(|machine| machine.cpu_count >= 4 && machine.status == NodeStatus::Ready)
    );

    let wanted = AllocateOptions::new()
        .pool("default")
        .min_cpu(4)
        .agent_name("c1");
    let machine = maas.machines().allocate(&wanted).await.unwrap();
    assert_eq!(
        (machine.status, machine.owner.as_deref()),
        (NodeStatus::Allocated, Some("admin"))
    );
    let mine = maas
        .machines()
        .list(&MachineFilter::new().agent_name("c1"))
        .await
        .unwrap();
    assert_eq!(mine.len(), 1);

    let handle = maas.machine(&machine.system_id);
    let notes = BTreeMap::from([("palette-maas.cluster".to_owned(), "c1".to_owned())]);
    let noted = handle.set_workload_annotations(&notes).await.unwrap();
    assert_eq!(noted.workload_annotations, notes);

    let deploying = handle
        .deploy(
            &DeployOptions::new()
                .distro_series("jammy")
                .user_data("#cloud-config"),
        )
        .await
        .unwrap();
    assert_eq!(deploying.status, NodeStatus::Deploying);
    let again = handle.deploy(&DeployOptions::new()).await.unwrap_err();
    assert_eq!(again.kind(), ErrorKind::StateConflict);
    let deployed = handle.wait_deployed(&WaitOptions::new()).await.unwrap();
    assert_eq!(
        (deployed.status, deployed.distro_series.as_str()),
        (NodeStatus::Deployed, "jammy")
    );

    handle.lock(None).await.unwrap();
    let locked = handle.release(&ReleaseOptions::new()).await.unwrap_err();
    assert_eq!(locked.kind(), ErrorKind::Forbidden);
    assert!(locked.hint().unwrap().contains("locked"));
    handle.unlock(None).await.unwrap();

    handle.release(&ReleaseOptions::new()).await.unwrap();
    let ready = handle
        .wait_released(&WaitOptions::new())
        .await
        .unwrap()
        .unwrap();
    assert_eq!((ready.status, ready.owner), (NodeStatus::Ready, None));
    assert!(ready.workload_annotations.is_empty());
    handle.release(&ReleaseOptions::new()).await.unwrap();
    assert!(testbed.leftovers().is_empty(), "{:?}", testbed.leftovers());
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_failed_deployment_ends_the_wait_with_a_reason() {
    let (testbed, maas) = start_testbed().await;
    let machine = maas.machines().find("node22").await.unwrap();
    let handle = maas.machine(&machine.system_id);
    handle.deploy(&DeployOptions::new()).await.unwrap();
    let error = handle.wait_deployed(&WaitOptions::new()).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::FailedState);
    assert!(error.message().contains("Failed deployment"), "{error}");
    assert!(!error.to_string().contains("reported no reason"), "{error}");
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn wait_fails_when_deployment_is_aborted() {
    let (testbed, maas) = start_testbed().await;
    let machine = maas
        .machines()
        .allocate(&AllocateOptions::new().pool("default"))
        .await
        .unwrap();
    let handle = maas.machine(&machine.system_id);
    handle.deploy(&DeployOptions::new()).await.unwrap();
    let options = WaitOptions::new();
    let (end, _) = tokio::join!(handle.wait_deployed(&options), async {
        testbed.clock().sleep(Duration::from_secs(100)).await;
        handle.abort(Some("changed my mind")).await.unwrap();
    });
    let error = end.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::FailedState);
    assert!(error.message().contains("Allocated"), "{error}");
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn unmatched_constraints_and_missing_objects_have_specific_error_kinds() {
    let (testbed, maas) = start_testbed().await;
    let error = maas
        .machines()
        .allocate(&AllocateOptions::new().min_cpu(1000))
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NoMatchingMachine);
    let error = maas
        .machines()
        .allocate(&AllocateOptions::new().system_id("zzzzzz"))
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NoMatchingMachine);
    let error = maas
        .machines()
        .list(&MachineFilter::new().zone("nope"))
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::BadRequest);
    assert!(error.fields().contains_key("zone"), "{error}");
    let error = maas.machines().find("node99").await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NotFound);
    let error = maas.machine("zzzzzz").get().await.unwrap_err();
    assert_eq!(
        (error.kind(), error.operation()),
        (ErrorKind::NotFound, Some("machine.get"))
    );
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn invalid_api_key_error_names_the_wrong_part() {
    let (testbed, _) = start_testbed().await;
    let key = testbed.maas_api_key();
    let parts: Vec<_> = key.split(':').collect();
    for (key, part) in [
        (
            format!("wrongConsumer0:{}:{}", parts[1], parts[2]),
            "first part",
        ),
        (
            format!("{}:wrongToken000:{}", parts[0], parts[2]),
            "second part",
        ),
        (
            format!("{}:{}:wrongSecret000", parts[0], parts[1]),
            "third part",
        ),
    ] {
        let error = client_with_key(&testbed, &key).whoami().await.unwrap_err();
        assert_eq!(error.kind(), ErrorKind::Unauthorized);
        assert!(error.message().contains(part), "{error}");
        assert!(!format!("{error:?}").contains(parts[2]));
    }
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn allocation_with_lost_response_is_found_by_agent_name() {
    let (testbed, maas) = start_testbed().await;
    let lost = Fault::new("POST", "/MAAS/api/2.0/machines/", FaultKind::Refuse)
        .op("allocate")
        .deed_done()
        .times(1);
    testbed.faults().inject(lost);
    let error = maas
        .machines()
        .allocate(&AllocateOptions::new().agent_name("c2"))
        .await
        .unwrap_err();
    assert_eq!(
        (error.kind(), error.attempts()),
        (ErrorKind::OutcomeUnknown, 1)
    );
    assert!(!error.is_retryable());
    let found = maas
        .machines()
        .list(&MachineFilter::new().agent_name("c2"))
        .await
        .unwrap();
    assert_eq!(found.len(), 1);
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn database_conflict_and_truncated_list_are_retried() {
    let (testbed, maas) = start_testbed().await;
    let busy = FaultKind::Status {
        status: 409,
        retry_after: Some(0),
        body: Some("<html>Conflict</html>".into()),
    };
    testbed
        .faults()
        .inject(Fault::new("POST", "*", busy).op("allocate").times(2));
    maas.machines()
        .allocate(&AllocateOptions::new())
        .await
        .unwrap();
    testbed.faults().inject(
        Fault::new(
            "GET",
            "/MAAS/api/2.0/machines/",
            FaultKind::Cut { bytes: 5000 },
        )
        .times(1),
    );
    let all = maas.machines().list(&MachineFilter::new()).await.unwrap();
    assert_eq!((all.len(), all.unreadable().len()), (39, 0));
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn zone_is_created_updated_and_deleted() {
    let (testbed, maas) = start_testbed().await;
    let zones = maas.zones();
    let zone = zones
        .create("az9", &CreateZone::new().description("nine"))
        .await
        .unwrap();
    assert_eq!(
        (zone.name.as_str(), zone.description.as_str()),
        ("az9", "nine")
    );
    assert_eq!(
        zones
            .create("az9", &CreateZone::new())
            .await
            .unwrap_err()
            .kind(),
        ErrorKind::AlreadyExists
    );
    let renamed = zones
        .update("az9", &UpdateZone::new().name("az10"))
        .await
        .unwrap();
    assert_eq!(
        (renamed.name.as_str(), renamed.description.as_str()),
        ("az10", "nine")
    );
    assert_eq!(
        zones.get("az9").await.unwrap_err().kind(),
        ErrorKind::NotFound
    );
    let cleared = zones
        .update("az10", &UpdateZone::new().description(Patch::Clear))
        .await
        .unwrap();
    assert_eq!(cleared.description, "");
    assert!(
        zones
            .list()
            .await
            .unwrap()
            .iter()
            .any(|zone| zone.name == "az10")
    );
    zones.delete("az10").await.unwrap();
    zones.delete("az10").await.unwrap();
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn resource_pool_is_created_updated_and_deleted() {
    let (testbed, maas) = start_testbed().await;
    let pools = maas.resource_pools();
    assert_eq!(pools.get(0).await.unwrap().name, "default");
    let pool = pools
        .create("lab", &CreateResourcePool::new())
        .await
        .unwrap();
    let changed = pools
        .update(pool.id, &UpdateResourcePool::new().description("x"))
        .await
        .unwrap();
    assert_eq!((changed.id, changed.description.as_str()), (pool.id, "x"));
    assert!(pools.delete(pool.id).await.unwrap());
    assert!(!pools.delete(pool.id).await.unwrap());
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn subnet_is_created_updated_and_deleted() {
    let (testbed, maas) = start_testbed().await;
    let subnets = maas.subnets();
    let by_network = subnets.get("10.10.0.0/24").await.unwrap();
    assert_eq!(
        subnets.get(by_network.id.to_string()).await.unwrap(),
        by_network
    );
    let options = CreateSubnet::new().name("lab99").gateway_ip("10.99.0.1");
    let subnet = subnets.create("10.99.0.0/24", &options).await.unwrap();
    assert_eq!(subnet.gateway_ip.as_deref(), Some("10.99.0.1"));
    let changed = UpdateSubnet::new().gateway_ip(Patch::Clear).managed(false);
    let changed = subnets.update("name:lab99", &changed).await.unwrap();
    assert_eq!((changed.gateway(), changed.managed), (None, false));
    subnets.delete(&subnet, None).await.unwrap();
    let statistics = subnets.statistics("1").await.unwrap();
    assert!(statistics.total_addresses >= statistics.num_available);
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn machine_update_requires_admin() {
    let (testbed, maas) = start_testbed().await;
    let machine = maas.machines().find("node01").await.unwrap();
    let update = MachineUpdate::new()
        .description(Patch::Clear)
        .pool("pool-a");
    let changed = maas
        .machine(&machine.system_id)
        .update(&update)
        .await
        .unwrap();
    assert_eq!(
        (
            changed.description.as_str(),
            changed.pool.unwrap().name.as_str()
        ),
        ("", "pool-a")
    );
    let user = client_with_key(&testbed, testbed.maas_user_api_key());
    let error = user
        .machine(&machine.system_id)
        .update(&update)
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Forbidden);
    testbed.stop().await;
}

/// Builds a client for this URL.
fn client_for_url(url: &str, testbed: &Testbed) -> Client {
    Client::builder(url)
        .api_key(testbed.maas_api_key().parse().unwrap())
        .retry(RetryPolicy::default().base_delay(Duration::from_millis(5)))
        .build()
        .unwrap()
}

#[tokio::test]
async fn wrong_url_scheme_or_path_fails_with_hint() {
    let plain = Testbed::builder().start().await.unwrap();
    let tls = Testbed::builder().tls().start().await.unwrap();

    let to_plain = plain.maas_url().replace("http://", "https://");
    let error = client_for_url(&to_plain, &plain)
        .version()
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Tls, "{error}");
    assert!(error.hint().unwrap().contains("`http://`"), "{error}");

    let to_tls = tls.maas_url().replace("https://", "http://");
    let error = client_for_url(&to_tls, &tls).version().await.unwrap_err();
    assert!(
        error.hint().is_some_and(|hint| hint.contains("`https://`")),
        "{error:?}"
    );

    let elsewhere = plain.maas_url().replace("/MAAS", "/elsewhere");
    let error = client_for_url(&elsewhere, &plain)
        .version()
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NotFound, "{error}");
    assert!(error.hint().unwrap().contains("`/MAAS`"), "{error}");

    // A 404 from a wrong URL must not be treated as a deleted machine by `get`, `delete` or `wait_released`.
    let machine = client_for_url(&elsewhere, &plain).machine("p77gwg");
    for error in [
        machine.get().await.unwrap_err(),
        machine.delete().await.unwrap_err(),
        machine
            .wait_released(&WaitOptions::new())
            .await
            .unwrap_err(),
    ] {
        assert!(error.message().contains(&elsewhere), "{error}");
    }

    // With the correct URL, a missing machine is a plain `NotFound` without a hint.
    let error = client_for_url(&plain.maas_url(), &plain)
        .machine("zzzzzz")
        .get()
        .await
        .unwrap_err();
    assert_eq!((error.kind(), error.hint()), (ErrorKind::NotFound, None));
}

#[tokio::test(start_paused = true)]
async fn html_response_error_names_the_url_to_check() {
    let (testbed, maas) = start_testbed().await;
    let page = FaultKind::Status {
        status: 200,
        retry_after: None,
        body: Some("\n<!doctype html><title>Sign in</title>".to_owned()),
    };
    for path in ["/MAAS/api/2.0/zones/", "/MAAS/api/2.0/machines/"] {
        testbed
            .faults()
            .inject(Fault::new("GET", path, page.clone()));
    }
    let machines = maas.machines().list(&MachineFilter::new()).await;
    let origin = testbed.maas_url().replace("/MAAS", "");
    for error in [
        maas.zones().list().await.unwrap_err(),
        machines.unwrap_err(),
    ] {
        assert_eq!(error.kind(), ErrorKind::Decode, "{error}");
        assert!(
            error.message().contains("web page (\"Sign in\")"),
            "{error}"
        );
        let server = format!("; server: {}", origin.trim_end_matches('/'));
        assert!(error.to_string().contains(&server), "{error}");
        let hint = error.hint().unwrap();
        assert!(hint.contains("proxy") && hint.contains("`/MAAS`"), "{hint}");
    }
}
