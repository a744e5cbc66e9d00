//! The raw requests of the CLI's own commands. None of them can change a machine.
#![expect(
    clippy::disallowed_methods,
    reason = "each function fixes the method or the path"
)]

use http::Method;
use maas_client::Fields;
use sdk_transport::Error;

pub(crate) async fn read_path(
    maas: &maas_client::Client,
    path: &str,
) -> Result<http::Response<bytes::Bytes>, Error> {
    maas.call(Method::GET, path, &Fields::new(), None).await
}

pub(crate) async fn request_simulator_stop(
    simulator: &palette_client::Client,
) -> Result<(), Error> {
    simulator
        .call(Method::POST, "/_testbed/stop", &[], None)
        .await
        .map(drop)
}
