//! Queries on the requests that the simulated servers received, and helpers for graceful shutdowns.

use std::future::{Ready, ready};

use lifecycle_driver::ObservedNode;
use sdk_transport::Error;
use testbed::{SeenRequest, Testbed};

/// Requests that changed, or tried to change, something.
pub(crate) fn write_requests(testbed: &Testbed) -> Vec<SeenRequest> {
    let reads = [
        "/search",
        "/validate",
        "/dashboard/clusterprofiles",
        "/validate/repave",
        "/validate/packs",
    ];
    let mut requests = testbed.history().requests();
    requests.retain(|request| {
        request.method != "GET" && !reads.iter().any(|end| request.path.ends_with(end))
    });
    requests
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
