//! Injected faults: which requests they match, and how often.

use reqwest::Method;
use testbed::{Fault, FaultKind, Testbed};

use crate::common::{MaasClient, start_paused_testbed};

const STATUS_418_FAULT: FaultKind = FaultKind::Status {
    status: 418,
    retry_after: None,
    body: None,
};

#[tokio::test]
async fn fault_respects_count_skip_and_operation() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    testbed.faults().inject(
        Fault::new("POST", "/MAAS/api/2.0/machines/*", STATUS_418_FAULT)
            .op("deploy")
            .after(1)
            .times(1),
    );
    let is_met = async |method: Method, path: &str| {
        let answer = maas.request(method, path).send().await.expect("answer");
        answer.status() == 418
    };
    let deploy = "machines/abc/?op=deploy";
    assert!(!is_met(Method::GET, deploy).await);
    assert!(!is_met(Method::POST, "machines/abc/?op=release").await);
    assert!(!is_met(Method::POST, deploy).await, "the first one passes");
    assert!(is_met(Method::POST, "machines/abc/op-deploy").await);
    assert!(!is_met(Method::POST, deploy).await, "used up");
}

#[tokio::test]
async fn same_seed_gives_the_same_random_faults() {
    let run = async |seed| {
        let testbed = Testbed::builder().seed(seed).start().await.expect("starts");
        let maas = MaasClient::new(&testbed);
        testbed
            .faults()
            .inject(Fault::new("*", "*", STATUS_418_FAULT).probability(0.5));
        let mut met = Vec::new();
        for _ in 0..64 {
            let answer = maas.request(Method::GET, "version/").send().await;
            met.push(answer.expect("answer").status() == 418);
        }
        met
    };
    let first = run(7).await;
    assert_eq!(first, run(7).await);
    assert_ne!(first, run(8).await);
    assert!(first.contains(&true) && first.contains(&false));
}

#[test]
fn fault_deserializes_from_flat_json() {
    let fault: Fault = serde_json::from_str(
        r#"{"method":"GET","path":"/v1/*","kind":"status","status":503,"retry_after":2,"count":3}"#,
    )
    .expect("fault");
    assert_eq!(
        fault,
        Fault::new(
            "GET",
            "/v1/*",
            FaultKind::Status {
                status: 503,
                retry_after: Some(2),
                body: None
            }
        )
        .times(3)
    );
}
