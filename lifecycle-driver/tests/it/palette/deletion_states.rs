//! Deletion of clusters in the states that the simulator never reports.

use std::sync::Arc;

use bytes::Bytes;
use futures_util::{TryStreamExt, stream};
use http::{Request, Response};
use lifecycle_driver::ffi::call_engine;
use lifecycle_driver::{ApplyOptions, Driver};
use palette_client::ClusterState;
use sdk_transport::{BodyStream, Transport, TransportError};
use serde_json::{Map, Value};

use crate::support::sample_documents::example_cluster;
use crate::support::simulated_time::{maas_client, palette_driver, testbed_builder};
use crate::support::virtual_network::{direct_transport, palette_builder};

/// Reports another state in place of Running.
struct ReportedState(Arc<dyn Transport>, &'static str);

#[async_trait::async_trait]
impl Transport for ReportedState {
    async fn send(&self, request: Request<Bytes>) -> Result<Response<BodyStream>, TransportError> {
        let (head, body) = self.0.send(request).await?.into_parts();
        let body = String::from_utf8(body.try_collect::<Vec<_>>().await?.concat()).unwrap();
        let body = body.replace(r#""state":"Running""#, &format!(r#""state":"{}""#, self.1));
        Ok(Response::from_parts(
            head,
            Box::pin(stream::iter([Ok(body.into())])),
        ))
    }
}

#[tokio::test(start_paused = true)]
async fn can_delete_and_the_driver_agree_on_every_palette_state() {
    let testbed = testbed_builder().start().await.unwrap();
    palette_driver(&testbed)
        .apply(&example_cluster().0, &ApplyOptions::new())
        .await
        .unwrap();

    for state in ClusterState::choices().values.iter().map(|it| it.name) {
        let arguments = Map::from_iter([("state".to_owned(), state.into())]);
        let verdict = call_engine("can_delete", arguments, &|| false).unwrap();
        let is_allowed = !matches!(state, "Pending" | "Provisioning" | "Importing");
        assert_eq!(
            serde_json::from_str::<Value>(&verdict).unwrap()["allowed"],
            is_allowed,
            "{state}"
        );

        let palette =
            palette_builder(&testbed).transport(ReportedState(direct_transport(&testbed), state));
        let palette = palette
            .api_key(testbed.palette_api_key())
            .no_rate_limits()
            .build()
            .unwrap();
        let preview = Driver::new(maas_client(&testbed), palette)
            .preview_delete("edge-lab")
            .await
            .unwrap();
        assert_eq!(preview.feasible(), is_allowed, "{state}: {preview}");
        assert!(
            preview.to_string().contains("project Default"),
            "{state}: {preview}"
        );
    }
}
