//! Splunk sinks, which export the tenant's audit log to Splunk.

use jiff::Timestamp;
use sdk_transport::{
    Error, Secret,
    definition::{Problem, calls, model, open_enum, options, put},
};
use serde_json::{Map, Value};

use crate::Metadata;

/// A sink that exports the audit log to Splunk. Mirrors `v1SplunkSink`.
#[model(key = "metadata/uid")]
pub struct SplunkSink {
    /// The Splunk sink's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The Splunk HTTP Event Collector that receives the audit log.
    pub spec: SplunkSinkSpec,
    /// The current status of the Splunk sink.
    pub status: SplunkSinkStatus,
}

/// The connection settings for a Splunk HTTP Event Collector (HEC). Mirrors `v1SplunkSinkSpec`.
#[model]
pub struct SplunkSinkSpec {
    /// The URL of the HTTP Event Collector.
    pub hec_url: String,
    /// The Splunk index. Empty means the token's default index.
    pub index: String,
    /// The Splunk source. Empty means the token's default source.
    pub source: String,
    /// The TLS settings for the connection.
    #[wire("tlsConfig")]
    pub tls: Option<SplunkTls>,
    /// The token for Splunk's HTTP Event Collector.
    pub token: Option<Secret>,
}

/// The TLS settings for connecting to Splunk. Mirrors `v1TlsCA`.
#[model]
pub struct SplunkTls {
    /// The base64-encoded CA certificate.
    #[wire("caCertBase64")]
    pub ca: String,
    /// Whether the custom TLS settings are enabled.
    #[wire("enabled")]
    pub is_enabled: bool,
    /// Whether to skip verification of the server's TLS certificate.
    pub insecure_skip_verify: bool,
}

/// The delivery status of a Splunk sink. Mirrors `v1SinkStatus`.
#[model]
pub struct SplunkSinkStatus {
    /// The status of the most recent delivery.
    pub sync: Option<SinkDelivery>,
}

/// The status of audit log delivery to a sink. Mirrors `v1SinkSyncStatus`.
#[model]
pub struct SinkDelivery {
    /// When Palette last tried to send audit logs to Splunk.
    pub last_run_time: Option<Timestamp>,
    /// When Palette last sent audit logs to Splunk successfully.
    pub last_success_time: Option<Timestamp>,
    /// The reason why audit logs are failing to reach Splunk.
    pub message: String,
    /// The result of the most recent delivery.
    pub status: Option<DeliveryStatus>,
}

/// The result of an audit log delivery. Mirrors `v1SinkSyncStatus.status`.
#[open_enum]
pub enum DeliveryStatus {
    /// Palette sent the audit logs to Splunk.
    Success = "Success",
    /// Palette failed to send the audit logs to Splunk.
    Failed = "Failed",
}

/// The connection settings for a Splunk HTTP Event Collector (HEC). Mirrors `v1SplunkSinkSpec`.
#[options(finish = enable_tls_config)]
pub struct SplunkOptions {
    /// The URL of the HTTP Event Collector, such as `https://stack.splunkcloud.com:8088`.
    #[wire("hecUrl")]
    pub hec_url: String,
    /// The token for Splunk's HTTP Event Collector.
    pub token: Secret,
    /// The Splunk index. Default: the token's default index.
    pub index: Option<String>,
    /// The Splunk source. Default: the token's default source.
    pub source: Option<String>,
    /// The base64-encoded CA certificate.
    #[wire("tlsConfig/caCertBase64")]
    pub ca: Option<String>,
    /// Whether to skip verification of the server's TLS certificate.
    #[wire("tlsConfig/insecureSkipVerify")]
    pub insecure_skip_verify: Option<bool>,
}

/// Sets `tlsConfig/enabled` if there are TLS settings, because Palette otherwise ignores them.
fn enable_tls_config(_: &Map<String, Value>, body: &mut Map<String, Value>) -> Result<(), Problem> {
    if body.contains_key("tlsConfig") {
        put(body, "tlsConfig/enabled", true.into());
    }
    Ok(())
}

/// The desired configuration of a Splunk sink. Mirrors `v1SplunkSinkEntity`.
#[options]
pub struct SplunkSinkOptions {
    /// The name of the Splunk sink.
    pub name: String,
    /// The Splunk HTTP Event Collector that receives the audit log.
    #[wire("spec")]
    pub collector: SplunkOptions,
}

/// Manages the export of the tenant's audit log to Splunk. Get the tenant UID from
/// [`Client::whoami`](crate::Client::whoami).
#[calls(splunk_sinks(tenant_uid), noun = "splunk_sink")]
impl SplunkSinks {
    /// Gets a Splunk sink.
    ///
    /// Calls `GET /v1/tenants/{tenantUid}/datasinks/splunk/{uid}`.
    #[get("/v1/tenants/{tenant_uid}/datasinks/splunk/{uid}", tenant)]
    pub async fn get(&self, #[of(SplunkSink)] uid: &str) -> Result<SplunkSink, Error>;

    /// Creates a Splunk sink for the audit log and returns its UID.
    ///
    /// Calls `POST /v1/tenants/{tenantUid}/datasinks/splunk`.
    ///
    /// # Errors
    /// [`AlreadyExists`](crate::ErrorKind::AlreadyExists) if the tenant already has a Splunk sink.
    #[post("/v1/tenants/{tenant_uid}/datasinks/splunk", tenant, answer = "uid")]
    pub async fn create(&self, options: &SplunkSinkOptions) -> Result<String, Error>;

    /// Updates a Splunk sink.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/tenants/{tenantUid}/datasinks/splunk/{uid}`.
    #[put("/v1/tenants/{tenant_uid}/datasinks/splunk/{uid}", tenant)]
    pub async fn update(
        &self,
        #[of(SplunkSink)] uid: &str,
        options: &SplunkSinkOptions,
    ) -> Result<(), Error>;

    /// Deletes a Splunk sink, which stops the export of the audit log.
    ///
    /// Calls `DELETE /v1/tenants/{tenantUid}/datasinks/splunk/{uid}`.
    #[delete("/v1/tenants/{tenant_uid}/datasinks/splunk/{uid}", tenant)]
    pub async fn delete(&self, #[of(SplunkSink)] uid: &str) -> Result<(), Error>;

    /// Checks whether Palette can reach a Splunk HTTP Event Collector.
    ///
    /// Calls `POST /v1/tenants/{tenantUid}/datasinks/splunk/validate`.
    #[post("/v1/tenants/{tenant_uid}/datasinks/splunk/validate", tenant, reading)]
    pub async fn validate(&self, options: &SplunkOptions) -> Result<(), Error>;
}
