//! The simulated clock.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use jiff::Timestamp;
use testbed::{SimClock, TestbedError};

fn clock_with_speed(speed: f64) -> SimClock {
    SimClock::new("2026-01-01T00:00:00Z".parse().expect("timestamp"), speed).expect("clock")
}

#[tokio::test(start_paused = true)]
async fn fast_clock_shortens_real_sleep_time() {
    let clock = clock_with_speed(2000.0);
    let wall = tokio::time::Instant::now();
    let before = clock.now_millis();
    clock.sleep(Duration::from_secs(200)).await;
    assert!(clock.now_millis() - before >= 200_000);
    assert!(wall.elapsed() < Duration::from_secs(2));
}

#[tokio::test]
async fn a_paused_clock_moves_only_by_advance_and_fires_timers_in_order() {
    let clock = clock_with_speed(1.0);
    clock.pause();
    let seen = Arc::new(Mutex::new(Vec::new()));
    let mut tasks = Vec::new();
    for (name, seconds) in [("late", 30), ("early", 10)] {
        let (clock, seen) = (clock.clone(), seen.clone());
        let sleep = clock.sleep(Duration::from_secs(seconds));
        tasks.push(tokio::spawn(async move {
            sleep.await;
            seen.lock().expect("lock").push((name, clock.now_millis()));
            clock.sleep(Duration::from_secs(5)).await;
            seen.lock().expect("lock").push((name, clock.now_millis()));
        }));
    }
    let start = clock.now_millis();
    clock.advance(Duration::from_secs(60)).await;
    for task in tasks {
        task.await.expect("task");
    }
    let seen: Vec<_> = seen
        .lock()
        .expect("lock")
        .iter()
        .map(|(n, t)| (*n, t - start))
        .collect();
    assert_eq!(
        seen,
        [
            ("early", 10_000),
            ("early", 15_000),
            ("late", 30_000),
            ("late", 35_000)
        ]
    );
    assert_eq!(clock.now_millis() - start, 60_000);
}

#[tokio::test]
async fn unpolled_timer_does_not_block_advance() {
    let clock = clock_with_speed(1.0);
    clock.pause();
    let sleep = clock.sleep(Duration::from_secs(1));
    tokio::time::timeout(
        Duration::from_secs(5),
        clock.advance(Duration::from_secs(2)),
    )
    .await
    .expect("advance returns");
    sleep.await;
}

#[test]
fn non_positive_or_non_finite_speed_is_rejected() {
    for speed in [0.0, -1.0, f64::NAN, f64::INFINITY] {
        assert!(matches!(
            SimClock::new(Timestamp::UNIX_EPOCH, speed),
            Err(TestbedError::InvalidSpeed(_))
        ));
    }
}
