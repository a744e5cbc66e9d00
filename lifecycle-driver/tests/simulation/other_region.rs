//! A second MAAS region that was built like the first, with the same hostnames and addresses.

use bytes::Bytes;
use http::{Request, Response};
use testbed::{Testbed, Timings};
use tokio::sync::OnceCell;

use crate::network::{respond, start_servers};

const HOST: &str = "127.0.0.3";

/// It starts when a command first needs it.
#[derive(Default)]
pub(crate) struct OtherRegion(OnceCell<Testbed>);

impl OtherRegion {
    /// Returns its URL, given that of the first region.
    pub(crate) fn url(first: &Testbed) -> String {
        first.maas_url().replace("127.0.0.1", HOST)
    }

    /// Starts the region. Each machine that is deployed in `first` runs something else here.
    pub(crate) async fn start(&self, first: &Testbed) {
        let start = async {
            let mut timings = Timings::recorded();
            timings.has_racks = true;
            let testbed = start_servers(0, timings, &first.clock().now().to_string()).await;
            let region = testbed.region();
            for machine in first
                .region()
                .machines()
                .iter()
                .filter(|it| it.status == "Deployed")
            {
                let id = &machine.system_id;
                if region.allocate(id, "admin", "").is_ok() {
                    region.deploy(id, "jammy").unwrap();
                    region.disable_swap(id).unwrap();
                }
            }
            tokio::time::sleep(crate::processes::MINUTE).await;
            testbed
        };
        self.0.get_or_init(|| start).await;
    }

    pub(crate) fn is_target_of(request: &Request<Bytes>) -> bool {
        request.uri().host() == Some(HOST)
    }

    pub(crate) fn respond(&self, request: Request<Bytes>) -> Response<Bytes> {
        respond(&self.0.get().unwrap().in_process_server(), request)
    }
}
