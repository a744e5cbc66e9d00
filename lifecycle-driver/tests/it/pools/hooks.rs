//! Hooks and ready checks of machine pools.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};

use lifecycle_core::spec::ReadyCheck;
use lifecycle_driver::{EventKind, ObservedNode, WorkKind};
use maas_client::UpdateSubnet;
use sdk_transport::Error;
use tokio::net::TcpListener;

use crate::support::event_collection::{pause_at_event, run_with_events};
use crate::support::member_origin::{create_pools, repeat_with_adopted_members};
use crate::support::pools_fixture::{allocated_hostnames, start_region, storage_pool};

type SharedHostnames = Arc<Mutex<BTreeSet<String>>>;

#[tokio::test(start_paused = true)]
async fn deploy_and_release_hooks_keep_a_load_balancer_in_sync() {
    let (testbed, driver, client) = start_region().await;
    let balanced = SharedHostnames::default();
    let refused = SharedHostnames::default();
    let least = Arc::new(AtomicUsize::new(usize::MAX));
    let fewest = least.clone();
    let (joins, leaves, refuses) = (balanced.clone(), balanced.clone(), refused.clone());
    let driver = driver
        .after_deploy(move |machine: ObservedNode| {
            joins.lock().unwrap().insert(machine.name);
            async { Ok(()) }
        })
        .before_release(move |machine: ObservedNode| {
            // Refuse the first release, once.
            let mut refused = refuses.lock().unwrap();
            let may_go = !refused.is_empty();
            if may_go {
                let mut balanced = leaves.lock().unwrap();
                balanced.remove(&machine.name);
                fewest.fetch_min(balanced.len(), Ordering::Relaxed);
            } else {
                refused.insert(machine.name);
            }
            async move {
                let busy = || Error::invalid_input("it is rebuilding");
                may_go.then_some(()).ok_or_else(busy)
            }
        });
    create_pools(&testbed, &driver, &storage_pool(3, "a: 1")).await;
    let first = allocated_hostnames(&client).await;
    assert_eq!(*balanced.lock().unwrap(), first);

    let (applied, events) = run_with_events(driver.apply(&storage_pool(3, "a: 2"))).await;
    applied.unwrap();
    assert_eq!(least.load(Ordering::Relaxed), 2, "one at a time");
    let second = allocated_hostnames(&client).await;
    assert_eq!(*balanced.lock().unwrap(), second);
    let text: Vec<String> = events.iter().map(ToString::to_string).collect();
    let refused = refused.lock().unwrap().pop_first().unwrap();
    let place = |needle: &str| text.iter().position(|line| line.contains(needle));
    let warned = place("it is rebuilding; retry in: ").unwrap_or_else(|| panic!("{text:#?}"));
    let gone = place(&format!("{refused} (storage): releasing")).unwrap();
    let others = first.iter().filter(|name| **name != refused);
    let others = others.map(|name| place(&format!("{name} (storage): releasing")).unwrap());
    assert!(others.min().unwrap() > warned, "{text:#?}");
    assert!(gone > warned, "{text:#?}");

    driver.delete("lab").await.unwrap();
    assert!(balanced.lock().unwrap().is_empty());
}

#[tokio::test(start_paused = true)]
async fn machine_is_ready_once_its_port_accepts_connections() {
    let (_testbed, driver, client) = start_region().await;
    // Move the simulated subnets to loopback addresses, so that the test can listen on them.
    for (number, subnet) in client.subnets().list().await.unwrap().iter().enumerate() {
        let own = UpdateSubnet::new()
            .cidr(format!("127.77.{number}.0/24"))
            .gateway_ip(format!("127.77.{number}.1"));
        client.subnets().update(subnet.id, &own).await.unwrap();
    }
    let free = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let port = free.local_addr().unwrap().port();
    let mut file = storage_pool(1, "a: 1");
    file.document.pools[0].ready = ReadyCheck {
        port: Some(port.into()),
        within_s: 600_000,
        ..ReadyCheck::default()
    };
    let mut operation = driver.apply(&file);
    let mut listener = None;
    while let Some(event) = operation.next().await {
        let text = event.to_string();
        assert_eq!(
            text.ends_with(": ready"),
            listener.is_some() && matches!(event.kind, EventKind::Node { ready: true, .. }),
            "{text}"
        );
        if text.contains(&format!("not ready: port {port} is unreachable on")) {
            let machine = driver.status("lab").await.unwrap().nodes.remove(0);
            assert!(!machine.ready);
            let address = machine.addresses[0].clone();
            assert!(address.starts_with("127.77."), "{address}");
            listener = Some(TcpListener::bind((address, port)).await.unwrap());
        }
    }
    operation.finish().await.unwrap();
    assert!(driver.status("lab").await.unwrap().nodes[0].ready);

    // A deployed machine that stops responding is reported, but not released.
    drop(listener);
    let before = allocated_hostnames(&client).await;
    file.document.pools[0].ready.within_s = 60;
    let error = driver.apply(&file).await.unwrap_err();
    assert!(error.to_string().contains("is unreachable on"), "{error}");
    assert_eq!(allocated_hostnames(&client).await, before);
}

#[tokio::test(start_paused = true)]
async fn unready_machine_is_replaced_after_the_configured_delay() {
    let (testbed, driver, client) = start_region().await;
    let dead = SharedHostnames::default();
    let known = dead.clone();
    let driver = driver.is_ready(move |machine: ObservedNode| {
        let is_ready = !known.lock().unwrap().contains(&machine.name);
        async move { Ok(is_ready) }
    });
    let mut file = storage_pool(3, "a: 1");
    file.document.pools[0].ready.replace_after_s = Some(1200);
    create_pools(&testbed, &driver, &file).await;
    let before = allocated_hostnames(&client).await;

    // If all machines fail at once, the cause is elsewhere, so none is replaced.
    dead.lock().unwrap().extend(before.clone());
    let error = driver.apply(&file).await.unwrap_err();
    assert!(
        error
            .to_string()
            .contains("the `is_ready` hook returned false"),
        "{error}"
    );
    assert_eq!(allocated_hostnames(&client).await, before);

    let broken = before.first().unwrap().clone();
    *dead.lock().unwrap() = BTreeSet::from([broken.clone()]);
    let (applied, events) = run_with_events(driver.apply(&file)).await;
    let applied = applied.unwrap();
    assert!(applied.duration_s >= 1200, "{}", applied.duration_s);
    let after = allocated_hostnames(&client).await;
    assert_eq!(after.len(), 3);
    assert!(!after.contains(&broken), "{events:#?}");
    assert_eq!(before.intersection(&after).count(), 2, "{events:#?}");
}

repeat_with_adopted_members!(unready_machine_is_replaced_after_the_configured_delay,);

#[tokio::test(start_paused = true)]
async fn plan_and_status_show_a_machine_that_awaits_its_hook() {
    let (testbed, driver, _) = start_region().await;
    create_pools(&testbed, &driver, &storage_pool(1, "a: 1")).await;
    let file = storage_pool(2, "a: 1");
    let failing = driver
        .clone()
        .after_deploy(|_: ObservedNode| async { Err(Error::invalid_input("no balancer")) });
    pause_at_event(&mut failing.apply(&file), "no balancer").await;

    let remaining = driver.status("lab").await.unwrap().remaining;
    let [machine] = &*remaining else {
        panic!("{remaining:?}");
    };
    assert_eq!(machine.kind, WorkKind::RunHook);
    let plan = driver.preview(&file).await.unwrap();
    assert!(
        plan.has_changes() && plan.to_string().contains(&machine.name),
        "{plan}"
    );

    driver.apply(&file).await.unwrap();
    assert!(!driver.preview(&file).await.unwrap().has_changes());
    assert_eq!(driver.status("lab").await.unwrap().remaining, []);
}
