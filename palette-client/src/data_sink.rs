//! The data sink that exports the tenant's audit log to AWS CloudWatch.

use sdk_transport::{
    Error,
    definition::{Problem, calls, model, open_enum, options, put},
};
use serde_json::{Map, Value, json};

use crate::{AwsAccount, AwsCredentials, Client, Metadata};

/// A data sink: the destination that the tenant's audit log is exported to. Mirrors `v1DataSinkConfig`.
#[model(key = "metadata/uid")]
pub struct DataSink {
    /// The data sink's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the data sink.
    pub spec: DataSinkSpec,
}

/// The audit log destinations of a data sink. Mirrors `v1DataSinkSpec`.
#[model]
pub struct DataSinkSpec {
    /// The destinations of the audit log.
    #[wire("auditDataSinks")]
    pub sinks: Vec<AuditSink>,
}

/// The type of an audit log destination. Mirrors `v1DataSinkableSpec.type`.
#[open_enum]
pub enum AuditSinkType {
    /// Sends audit logs to AWS CloudWatch.
    CloudWatch = "cloudwatch",
}

/// One destination for the audit log. Mirrors `v1DataSinkableSpec`.
#[model]
pub struct AuditSink {
    /// The AWS CloudWatch log that receives the audit log.
    pub cloud_watch: Option<CloudWatch>,
    /// The type of service that receives the audit logs.
    #[wire("type")]
    pub kind: Option<AuditSinkType>,
}

/// An AWS CloudWatch log group and stream, with the credentials to write to it. Mirrors `v1CloudWatch`.
#[model]
pub struct CloudWatch {
    /// The AWS credentials for writing to CloudWatch.
    pub credentials: Option<AwsAccount>,
    /// The CloudWatch log group that receives the audit logs.
    pub group: String,
    /// The AWS region of the CloudWatch log group.
    pub region: String,
    /// The CloudWatch log stream that receives the audit logs.
    pub stream: String,
}

/// An AWS CloudWatch log group and stream, with the credentials to write to it. Mirrors `v1CloudWatch`.
#[options]
pub struct CloudWatchOptions {
    /// The AWS credentials for writing to CloudWatch.
    pub credentials: AwsCredentials,
    /// The CloudWatch log group that receives the audit logs.
    pub group: String,
    /// The AWS region of the CloudWatch log group.
    pub region: String,
    /// The CloudWatch log stream that receives the audit logs.
    pub stream: Option<String>,
}

/// The desired configuration of the audit log's data sink. Mirrors `v1DataSinkConfig`.
#[options(finish = wrap_in_sink_list)]
pub struct DataSinkOptions {
    /// The name of the data sink.
    #[wire("metadata/name")]
    pub name: String,
    /// The AWS CloudWatch log that receives the audit log.
    #[wire("cloudWatch")]
    pub cloud_watch: CloudWatchOptions,
}

/// Wraps the CloudWatch settings in a list of sinks, as Palette expects. CloudWatch is the only sink type.
fn wrap_in_sink_list(_: &Map<String, Value>, body: &mut Map<String, Value>) -> Result<(), Problem> {
    if let Some(log) = body.remove("cloudWatch") {
        let sinks = json!([{"type": "cloudwatch", "cloudWatch": log}]);
        put(body, "spec/auditDataSinks", sinks);
    }
    Ok(())
}

/// Manages the export of the tenant's audit log to AWS CloudWatch. Get the tenant UID from
/// [`Client::whoami`](crate::Client::whoami).
#[calls(data_sinks(tenant_uid), noun = "data_sink")]
impl DataSinks {
    /// Gets the data sink that the audit log is exported to.
    ///
    /// Calls `GET /v1/tenants/{tenantUid}/assets/dataSinks`.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if no data sink is configured.
    #[get("/v1/tenants/{tenant_uid}/assets/dataSinks", tenant)]
    pub async fn get(&self) -> Result<DataSink, Error>;

    /// Creates a data sink for the audit log and returns its UID.
    ///
    /// Calls `POST /v1/tenants/{tenantUid}/assets/dataSinks`.
    #[post("/v1/tenants/{tenant_uid}/assets/dataSinks", tenant, answer = "uid")]
    pub async fn create(&self, options: &DataSinkOptions) -> Result<String, Error>;

    /// Updates the settings of the audit log's data sink.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/tenants/{tenantUid}/assets/dataSinks`.
    #[put("/v1/tenants/{tenant_uid}/assets/dataSinks", tenant)]
    pub async fn update(&self, options: &DataSinkOptions) -> Result<(), Error>;

    /// Deletes the data sink, which stops the export of the audit log.
    ///
    /// Calls `DELETE /v1/tenants/{tenantUid}/assets/dataSinks`.
    #[delete("/v1/tenants/{tenant_uid}/assets/dataSinks", tenant)]
    pub async fn delete(&self) -> Result<(), Error>;
}

#[calls(noun = "data_sink", part = "cloudwatch")]
impl Client {
    /// Checks whether Palette can write to an AWS CloudWatch log.
    ///
    /// Calls `POST /v1/clouds/aws/cloudwatch/validate`.
    #[post(
        "/v1/clouds/aws/cloudwatch/validate",
        tenant,
        reading,
        called = "validate"
    )]
    pub async fn validate_cloudwatch(&self, options: &CloudWatchOptions) -> Result<(), Error>;
}
