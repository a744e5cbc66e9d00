//! Queries on the requests that the simulated servers received, and helpers for graceful shutdowns.

use std::future::{Ready, ready};

use lifecycle_driver::ObservedNode;
use sdk_transport::Error;
use testbed::{SeenRequest, Testbed};

/// The endings of the paths that only read, whatever the method.
const READ_PATHS: [&str; 5] = [
    "/search",
    "/validate",
    "/dashboard/clusterprofiles",
    "/validate/repave",
    "/validate/packs",
];

/// Requests that changed, or tried to change, something.
pub(crate) fn write_requests(testbed: &Testbed) -> Vec<SeenRequest> {
    let mut requests = testbed.history().requests();
    requests.retain(|request| {
        request.method != "GET" && !READ_PATHS.iter().any(|end| request.path.ends_with(end))
    });
    requests
}

/// Counts [`write_requests`] without copying the history, for a condition that is checked after every request.
pub(crate) fn count_writes(testbed: &Testbed) -> usize {
    let history = testbed.history();
    let count = |method| match history.count(method, "") {
        0 => 0,
        all => READ_PATHS
            .iter()
            .fold(all, |rest, end| rest - history.count(method, end)),
    };
    ["POST", "PUT", "PATCH", "DELETE"].map(count).iter().sum()
}

/// The method and path of each write request.
pub(crate) fn write_summaries(testbed: &Testbed) -> Vec<String> {
    let requests = write_requests(testbed).into_iter();
    requests
        .map(|request| format!("{} {}", request.method, request.path))
        .collect()
}

/// Hostnames of the machines that lost power while their operating system was running.
pub(crate) fn power_cut_hostnames(testbed: &Testbed) -> Vec<String> {
    let requests = testbed.history().requests().into_iter();
    requests.filter_map(|request| request.power_cut).collect()
}

/// `service` must shut a machine down before powering it off.
pub(crate) fn assert_no_power_cuts(testbed: &Testbed) {
    assert_eq!(power_cut_hostnames(testbed), Vec::<String>::new());
}

/// A `shut_down` hook that powers the machine off from inside, like `ssh … poweroff`.
pub(crate) fn shut_down_hook(
    testbed: &Testbed,
) -> impl Fn(ObservedNode) -> Ready<Result<(), Error>> + Send + Sync + 'static {
    let region = testbed.region();
    move |machine| {
        region.shut_down(&machine.name).unwrap();
        ready(Ok(()))
    }
}
