//! Which `max_lost` applies to each document of a set.

use lifecycle_core::Pct;
use lifecycle_driver::{PoolDriver, TOO_MANY_LOST};

use super::fixture::{Site, approved, cluster, pools};
use crate::support::simulated_time::watch_options;

#[tokio::test(start_paused = true)]
async fn limit_of_the_pool_driver_applies_only_to_machine_pools() {
    let site = Site::start(5).await;
    site.apply(&[cluster(2), pools("web", 2, "jammy")]).await;
    let with_pool_limit = |limit| {
        let driver = PoolDriver::new(site.maas.clone()).watch(watch_options());
        approved().pool_driver(driver.max_lost(Pct::Count(limit)))
    };

    let mut strict = cluster(1);
    strict["max_lost"] = 0.into();
    let result = site
        .apply_with(&[strict, pools("web", 2, "jammy")], &with_pool_limit(5))
        .await;
    site.assert_refused(result, TOO_MANY_LOST);

    let smaller = [cluster(1), pools("web", 1, "jammy")];
    site.assert_refused(
        site.apply_with(&smaller, &with_pool_limit(0)).await,
        TOO_MANY_LOST,
    );
    let of_call = with_pool_limit(5).max_lost(Pct::Count(1));
    site.assert_refused(site.apply_with(&smaller, &of_call).await, TOO_MANY_LOST);
    site.apply_with(&smaller, &with_pool_limit(1))
        .await
        .unwrap();
}
