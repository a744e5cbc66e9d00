//! Lets a client without a project reach the clusters in the tenant's only project.

use std::sync::atomic::{AtomicBool, Ordering};

use bytes::Bytes;
use http::Response;
use sdk_transport::slots::SharedCache;
use sdk_transport::{Call, Error, ErrorKind, HttpClient};

use super::{Client, is_uid};

/// The routes that have the UID of a cluster, or of its cloud configuration.
const CLUSTER_ROUTES: [&str; 4] = [
    "/v1/spectroclusters/",
    "/v1/dashboard/spectroclusters/",
    "/v1/cloudconfigs/maas/",
    "/v1/events/components/spectrocluster/",
];

#[derive(Default)]
pub(super) struct OnlyProject {
    /// Once the projects have been listed, holds the UID if there is exactly one.
    uid: SharedCache<Option<Option<String>>>,
    /// Whether the last cluster was in that project. It is then asked first.
    was_used: AtomicBool,
}

pub(super) fn is_for_existing_cluster(call: &Call) -> bool {
    let path = call.request.uri().path();
    let mut rests = CLUSTER_ROUTES
        .iter()
        .filter_map(|route| Some(path.split_once(route)?.1));
    rests.any(|rest| rest.split('/').next().is_some_and(is_uid))
}

fn is_denied(error: &Error) -> bool {
    matches!(error.kind(), ErrorKind::Forbidden | ErrorKind::Scope)
}

impl OnlyProject {
    async fn uid(&self, client: &Client) -> Option<String> {
        let lookup = async {
            let projects = client.tenant().without_response_logs().projects();
            // Boxed because the lookup is itself a call.
            let projects = Box::pin(projects.list()).await?.complete()?;
            Ok(<[_; 1]>::try_from(projects)
                .ok()
                .map(|[project]| project.metadata.uid))
        };
        self.uid.get_or_read(Box::pin(lookup)).await.ok()?
    }

    /// Sends the call to the tenant or to its only project, whichever has the cluster.
    pub(super) async fn send(
        &self,
        client: &Client,
        http: &HttpClient,
        build: &(dyn Fn(Option<&str>) -> Result<Call, Error> + Sync),
    ) -> Result<Response<Bytes>, Error> {
        let was_used = self.was_used.load(Ordering::Relaxed);
        let project = if was_used {
            self.uid(client).await
        } else {
            None
        };
        let first = client
            .send_authorized(http, &build(project.as_deref())?)
            .await;
        if !first
            .as_ref()
            .is_err_and(|error| is_denied(error) || error.kind() == ErrorKind::NotFound)
        {
            return first;
        }

        let other = match self.uid(client).await {
            None => return first,
            uid => uid.filter(|_| !was_used),
        };
        match client
            .send_authorized(http, &build(other.as_deref())?)
            .await
        {
            Err(error) if is_denied(&error) => first,
            second => {
                self.was_used
                    .store(was_used != second.is_ok(), Ordering::Relaxed);
                second
            }
        }
    }
}
