//! Runs a slow set-up, such as the creation of a cluster, once for all the tests that start from it.

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::sync::Mutex;

use testbed::palette::Snapshot;
use testbed::{Testbed, TestbedBuilder};

static SNAPSHOTS: Mutex<BTreeMap<String, Snapshot>> = Mutex::new(BTreeMap::new());

/// Starts a testbed in the state that `set_up` leaves. `inputs` must contain every value that `set_up` depends on.
///
/// The set-up has a testbed of its own, so a test behaves the same whether or not it is the first.
pub(crate) async fn start_after<F: AsyncFnOnce(&Testbed)>(
    builder: TestbedBuilder,
    inputs: impl Debug,
    set_up: F,
) -> Testbed {
    let key = format!("{} {builder:?} {inputs:?}", std::any::type_name::<F>());
    let known = SNAPSHOTS.lock().unwrap().get(&key).cloned();
    let snapshot = if let Some(snapshot) = known {
        snapshot
    } else {
        let testbed = builder.clone().start().await.unwrap();
        Box::pin(set_up(&testbed)).await;
        let snapshot = testbed.snapshot();
        SNAPSHOTS.lock().unwrap().insert(key, snapshot.clone());
        snapshot
    };

    let testbed = builder.start().await.unwrap();
    testbed.restore(snapshot);
    testbed
}
