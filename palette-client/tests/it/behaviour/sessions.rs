//! Password login and session renewal.

use std::{
    sync::{
        Arc,
        atomic::{AtomicI64, Ordering},
    },
    time::Duration,
};

use jiff::{SignedDuration, Timestamp};
use palette_client::{Client, Clock, ErrorKind, Secret};
use testbed::Testbed;

/// Returns the simulated user's email address and password.
fn user_credentials(testbed: &Testbed) -> (String, Secret) {
    let user = testbed.describe()["palette"]["users"][0].clone();
    let text = |name: &str| user[name].as_str().unwrap().to_owned();
    (text("email"), Secret::new(text("password")))
}

fn auth_request_count(testbed: &Testbed) -> usize {
    let seen = testbed.history().requests();
    let auth_requests = seen
        .iter()
        .filter(|request| request.path.contains("/v1/auth/"));
    auth_requests.count()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn concurrent_calls_share_one_session_renewal() {
    let testbed = Testbed::builder().start().await.unwrap();
    let clock_offset = Arc::new(AtomicI64::new(0));
    let seconds = Arc::clone(&clock_offset);
    let clock = Clock::new(
        move || Timestamp::now() + SignedDuration::from_secs(seconds.load(Ordering::Relaxed)),
        tokio::time::sleep,
    );
    let palette = Client::builder(testbed.palette_url())
        .wall_clock(clock)
        .build()
        .unwrap();
    let without = palette.whoami().await.unwrap_err();
    assert_eq!(without.kind(), ErrorKind::Unauthorized);
    assert!(without.hint().unwrap().contains("log_in"), "{without}");

    let (email, password) = user_credentials(&testbed);
    let wrong = palette
        .log_in(&email, &Secret::new("guessed"), None)
        .await
        .unwrap_err();
    assert_eq!(wrong.kind(), ErrorKind::Unauthorized);
    testbed
        .palette()
        .set_session_lifetime(Some(Duration::from_secs(600)));
    palette.log_in(&email, &password, None).await.unwrap();
    let count_after_login = auth_request_count(&testbed);
    assert_eq!(palette.whoami().await.unwrap().org_name, "testbed");

    // Advance past two thirds of the token's lifetime, so that it is due for renewal.
    clock_offset.store(450, Ordering::Relaxed);
    let calls = (0..20).map(|_| palette.whoami());
    let answers = futures_util::future::join_all(calls).await;
    clock_offset.store(0, Ordering::Relaxed);
    assert!(answers.iter().all(Result::is_ok), "{answers:?}");
    assert_eq!(auth_request_count(&testbed) - count_after_login, 1);

    testbed.palette().end_sessions();
    palette
        .project(testbed.palette().project_name())
        .whoami()
        .await
        .unwrap();
    testbed.stop().await;
}
