//! On-demand collection of a cluster's node and pod logs.

use bytes::Bytes;
use sdk_transport::{
    Error, WaitOptions,
    definition::{calls, model, open_enum, options},
};

use crate::{Client, ClusterHandle, Metadata, feature::state_to_observation};

/// The kind of logs to collect. Mirrors `v1ClusterLogFetcherRequest.mode`.
#[open_enum]
pub enum LogMode {
    /// Collect cluster logs.
    Cluster = "cluster",
    /// Collect application logs.
    App = "app",
}

/// Options for collecting a cluster's logs. Mirrors `v1ClusterLogFetcherRequest`.
#[options]
pub struct LogOptions {
    /// How far back to collect logs, in minutes.
    pub duration: Option<i64>,
    /// Label selectors for the pods to collect logs from. Empty means all pods.
    #[wire("k8s/labelSelector")]
    pub labels: Vec<String>,
    /// The namespaces to collect logs from. Empty means all namespaces.
    #[wire("k8s/namespaces")]
    pub namespaces: Vec<String>,
    /// Whether to collect cluster or application logs. Default: cluster logs.
    pub mode: Option<LogMode>,
    /// Maximum number of lines to collect from each log.
    #[wire("noOfLines")]
    pub lines: Option<i64>,
    /// The paths of log files to collect from the nodes.
    #[wire("node/logs")]
    pub node_logs: Vec<String>,
}

/// A request to collect a cluster's logs. Mirrors `v1ClusterLogFetcher`.
#[model(key = "metadata/uid")]
pub struct LogRequest {
    /// The log request's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The cluster and the collected log file.
    pub spec: LogRequestSpec,
    /// The current status of the log request.
    pub status: LogRequestStatus,
}

/// The cluster and log file of a log collection request. Mirrors `v1ClusterLogFetcherSpec`.
#[model]
pub struct LogRequestSpec {
    /// The UID of the cluster whose logs are collected.
    pub cluster_uid: String,
    /// The collected log file.
    #[wire("log")]
    pub file: String,
}

/// The status of a log collection request. Mirrors `v1ClusterLogFetcherStatus`.
#[model]
pub struct LogRequestStatus {
    /// The state of the log request, as a free-form string from Palette.
    pub state: String,
}

#[calls(noun = "log")]
impl ClusterHandle {
    /// Collects the cluster's logs and returns them as an archive. Waits until the collection has finished.
    ///
    /// # Errors
    /// [`FailedState`](crate::ErrorKind::FailedState) if the collection fails. [`Timeout`](crate::ErrorKind::Timeout)
    /// if the wait times out. [`Cancelled`](crate::ErrorKind::Cancelled) if it is cancelled.
    pub async fn logs(&self, options: &LogOptions, wait: &WaitOptions) -> Result<Bytes, Error> {
        let request = self.request_logs(options).await?;
        let poll = || async {
            let found = self.log_request(&request).await?;
            let reason = "Palette could not collect the logs".to_owned();
            Ok(state_to_observation(
                &found.status.state.clone(),
                reason,
                found,
            ))
        };
        let found = self
            .client
            .waiter(wait, format!("logs of {}", self.uid.describe()))
            .wait(poll)
            .await?;
        self.client.download_logs(&found.metadata.uid).await
    }

    /// Starts collecting logs and returns the request UID.
    ///
    /// Calls `POST /v1/spectroclusters/{uid}/features/logFetcher`.
    #[post(
        "/v1/spectroclusters/{uid}/features/logFetcher",
        called = "request",
        answer = "uid"
    )]
    pub async fn request_logs(&self, options: &LogOptions) -> Result<String, Error>;

    /// Gets the status of a log collection request.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}/features/logFetcher`.
    #[get("/v1/spectroclusters/{uid}/features/logFetcher", called = "get")]
    pub async fn log_request(
        &self,
        #[wire("requestId")] request_uid: &str,
    ) -> Result<LogRequest, Error>;
}

#[calls(noun = "log", part = "log_download")]
impl Client {
    /// Downloads collected logs as an archive. Pass the UID of the [`LogRequest`].
    ///
    /// Calls `GET /v1/spectroclusters/features/logFetcher/{uid}/download`.
    #[get(
        "/v1/spectroclusters/features/logFetcher/{uid}/download",
        called = "download"
    )]
    pub async fn download_logs(&self, #[of(LogRequest)] uid: &str) -> Result<Bytes, Error>;
}
