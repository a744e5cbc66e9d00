//! Tests the assumptions about gateways in `docs/simulation.md`.

use palette_client::{Client, Gateway};

use super::Calls;
use super::assumption::{Assumption, is_offered};
use super::sample::SAMPLE_SIZE;

const FLAGS: Assumption = Assumption {
    name: "gateway_flags",
    statement: "a running gateway has `isActive` and `isReady` set",
    objects: "running gateways",
    fallback: Some("only `status.state` counts"),
};
const CLUSTER: Assumption = Assumption {
    name: "gateway_cluster",
    statement: "a running gateway's `spectroClusterUid` names a readable cluster",
    objects: "running gateways",
    fallback: Some("changing or deleting a gateway needs a tenant role that can read it"),
};
const NAME: Assumption = Assumption {
    name: "gateway_name",
    statement: "a gateway has the name of its cloud account",
    objects: "gateways with an account",
    fallback: Some("`apply` renames a new gateway"),
};
const ACCOUNT: Assumption = Assumption {
    name: "gateway_account",
    statement: "a gateway's cloud account has the annotation `overlordUid`",
    objects: "gateways with an account",
    fallback: Some("the gateway's `cloudAccountUid` links them"),
};

/// The assumptions that only a change can show, each with that change.
const NEEDS_CHANGE: [(&str, &str, &str); 3] = [
    (
        "gateway_manifest",
        "a new gateway's manifest contains its UID",
        "needs an installation",
    ),
    (
        "gateway_resize",
        "a gateway is resized through its node pool",
        "needs a resize",
    ),
    (
        "gateway_reset",
        "resetting a gateway releases its machines",
        "needs a deletion",
    ),
];

pub(super) async fn test_assumptions(palette: &Client, calls: &mut Calls) {
    let listed = palette.gateways().list().await.into_iter().flatten();
    let gateways: Vec<Gateway> = listed
        .filter(|gateway| !gateway.spec.is_system && !gateway.spec.is_self_hosted)
        .take(SAMPLE_SIZE)
        .collect();
    let running = || gateways.iter().filter(|gateway| gateway.is_running());
    calls.test(
        &FLAGS,
        running().map(|gateway| gateway.status.is_active && gateway.status.is_ready),
    );

    let tenant = palette.tenant();
    let mut cluster_results = Vec::new();
    for gateway in running() {
        cluster_results.extend(match &*gateway.spec.spectro_cluster_uid {
            "" => Some(false),
            uid => is_offered(&tenant.cluster(uid).get().await),
        });
    }
    calls.test(&CLUSTER, cluster_results);

    let mut accounts = Vec::new();
    for gateway in &gateways {
        let account = tenant
            .cloud_account(&gateway.spec.cloud_account_uid)
            .get()
            .await;
        accounts.extend(account.map(|account| (&gateway.metadata, account)));
    }
    calls.test(
        &NAME,
        accounts
            .iter()
            .map(|(gateway, account)| gateway.name == account.metadata.name),
    );
    calls.test(
        &ACCOUNT,
        accounts
            .iter()
            .map(|(gateway, account)| account.gateway_uid() == Some(&gateway.uid)),
    );

    for (name, statement, reason) in NEEDS_CHANGE {
        calls.skip(name, statement, reason);
    }
}
