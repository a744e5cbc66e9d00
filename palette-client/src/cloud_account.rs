//! Cloud accounts: the credentials that Palette uses to reach MAAS through a gateway.

use std::collections::BTreeMap;

use jiff::Timestamp;
use sdk_transport::{
    Error, Pager, Secret,
    definition::{Problem, calls, model, options},
};
use serde_json::{Map, Value, json};

use crate::reading::require_found;
use crate::{GATEWAY_ANNOTATION, Gateway, Metadata};

/// A MAAS cloud account: the endpoint and API key that Palette uses to reach a MAAS region. Mirrors `v1MaasAccount`.
#[model(key = "metadata/uid")]
pub struct CloudAccount {
    /// The API version of the resource's schema.
    pub api_version: String,
    /// The resource kind, as reported by Palette.
    pub kind: String,
    /// The account's metadata, including its name and UID. The `overlordUid` annotation identifies its gateway.
    pub metadata: Metadata,
    /// The MAAS endpoint and API key.
    pub spec: CloudAccountSpec,
    /// The current status of the cloud account.
    pub status: Option<CloudAccountStatus>,
}

/// The MAAS connection settings of a cloud account. Mirrors `v1MaasCloudAccount`.
#[model]
pub struct CloudAccountSpec {
    /// The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`.
    pub api_endpoint: String,
    /// The MAAS API key. Palette may return a masked value, so the client never sends this value back.
    pub api_key: Option<Secret>,
    /// The subnets to prefer, in order, when choosing the addresses for the Kubernetes API server's DNS name.
    pub preferred_subnets: Vec<String>,
}

/// The status of a cloud account. Mirrors `v1CloudAccountStatus`.
#[model]
pub struct CloudAccountStatus {
    /// The state of the cloud account, as a free-form string from Palette.
    pub state: String,
    /// When the cloud provider's token expires, if the account uses a token.
    pub token_expiry: Option<Timestamp>,
    /// When the cloud provider's token was generated, if the account uses a token.
    pub token_generation_time: Option<Timestamp>,
}

/// The endpoint and API key that a gateway uses to connect to MAAS. Mirrors `v1MaasCloudAccount`.
#[options(new = false)]
pub struct MaasCredentials {
    /// The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`.
    #[wire("apiEndpoint")]
    pub endpoint: String,
    /// The MAAS API key, in the form `consumer:key:secret`.
    #[wire("apiKey")]
    pub api_key: Secret,
    /// The subnet CIDRs to prefer, in order, when choosing the addresses for the Kubernetes API server's DNS name.
    #[wire("preferredSubnets")]
    pub preferred_subnets: Vec<String>,
}

impl MaasCredentials {
    /// Creates credentials from a MAAS endpoint and API key.
    pub fn new(endpoint: impl Into<String>, api_key: impl Into<Secret>) -> Self {
        Self::default().endpoint(endpoint).api_key(api_key)
    }
}

/// The desired configuration of a cloud account. Mirrors `v1MaasAccount`.
#[options(new = false, finish = require_credentials, partial)]
pub struct CloudAccountOptions {
    /// The name of the cloud account. Must be unique within its project or tenant.
    #[wire("metadata/name")]
    pub name: String,
    /// The UID of the Private Cloud Gateway that connects to MAAS. If omitted, Palette connects to MAAS directly.
    #[of(Gateway)]
    #[wire("metadata/annotations/overlordUid")]
    pub gateway_uid: Option<String>,
    /// The labels of the cloud account. The Palette console shows them as tags.
    #[wire("metadata/labels")]
    pub labels: BTreeMap<String, String>,
    /// `endpoint`, `api_key` and `preferred_subnets` as one object. Those options override its fields.
    #[omissible]
    #[wire("spec")]
    pub credentials: MaasCredentials,
    /// The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`. Required unless you pass `credentials`.
    #[wire("spec/apiEndpoint")]
    pub endpoint: Option<String>,
    /// The MAAS API key, in the form `consumer:key:secret`. Required unless you pass `credentials`.
    #[wire("spec/apiKey")]
    pub api_key: Option<Secret>,
    /// The subnet CIDRs to prefer, in order, when choosing the addresses for the Kubernetes API server's DNS name.
    #[wire("spec/preferredSubnets")]
    pub preferred_subnets: Vec<String>,
}

/// Requires the endpoint and the key, in every update too, because Palette does not return the key.
pub(crate) fn require_credentials(
    given: &Map<String, Value>,
    _body: &mut Map<String, Value>,
) -> Result<(), Problem> {
    let value = |name: &str| given.get(name).filter(|value| !value.is_null());
    for name in ["endpoint", "api_key"] {
        match value(name) {
            Some(text) if text == "" => return Err(Problem::new(name, "must not be empty")),
            None if value("credentials").is_none() => {
                return Err(Problem::new(name, "is required"));
            }
            _ => {}
        }
    }
    Ok(())
}

impl CloudAccountOptions {
    /// Creates options for a cloud account that connects to MAAS through the given gateway.
    pub fn new(
        name: impl Into<String>,
        gateway_uid: impl Into<String>,
        credentials: MaasCredentials,
    ) -> Self {
        Self::default()
            .name(name)
            .gateway_uid(gateway_uid)
            .credentials(credentials)
    }
}

impl CloudAccount {
    /// Returns the UID of the gateway that connects to MAAS.
    pub fn gateway_uid(&self) -> Option<&str> {
        self.metadata
            .annotations
            .get(GATEWAY_ANNOTATION)
            .map(String::as_str)
    }
}

/// Filter and sort options for listing cloud accounts.
#[options(filter)]
pub struct CloudAccountFilter {
    /// Only cloud accounts with exactly this name.
    #[wire("-")]
    pub name: Option<String>,
    /// Only cloud accounts in one of these states.
    #[wire("-")]
    pub state: Option<Vec<String>>,
    /// Only cloud accounts that have all of these tags, each written as `key:value` or `key`.
    #[wire("-")]
    pub tags: Option<Vec<String>>,
    /// A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`, without spaces.
    #[wire("?filters")]
    pub filters: Option<String>,
    /// The sort order, such as `metadata.name=1`. Use `-1` for descending order.
    #[wire("?orderBy")]
    pub order_by: Option<String>,
    /// The fields to include in the response, such as `metadata.uid,metadata.name`. Default: all fields.
    #[wire("?fields")]
    pub fields: Option<String>,
}

/// Lists, creates and validates MAAS cloud accounts.
#[calls(cloud_accounts, noun = "cloud_account")]
impl CloudAccounts {
    /// Lists the MAAS cloud accounts, one page at a time.
    ///
    /// Calls `GET /v1/cloudaccounts/maas`.
    #[get("/v1/cloudaccounts/maas")]
    pub fn list(&self, filter: &CloudAccountFilter) -> Pager<CloudAccount>;

    /// Gets a cloud account by UID or name.
    ///
    /// Calls `GET /v1/cloudaccounts/maas/{uid}`.
    #[get("/v1/cloudaccounts/maas/{uid}")]
    pub async fn get(&self, #[of(CloudAccount)] uid: &str) -> Result<CloudAccount, Error>;

    /// Finds a cloud account by exact name.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if your API key cannot see a cloud account with this name.
    pub async fn find(&self, name: &str) -> Result<CloudAccount, Error> {
        let all = self
            .list(&CloudAccountFilter::default())
            .collect_all()
            .await?;
        let mut found = all.into_iter();
        let found = found.find(|account| account.metadata.name == name);
        require_found(found, "cloud_account", name)
    }

    /// Creates a cloud account and returns its UID. An account created in tenant scope (with the client's `tenant()`)
    /// is available to all projects.
    ///
    /// Calls `POST /v1/cloudaccounts/maas`.
    ///
    /// # Errors
    /// [`AlreadyExists`](crate::ErrorKind::AlreadyExists) if the name is in use.
    #[post("/v1/cloudaccounts/maas", answer = "uid")]
    pub async fn create(&self, options: &CloudAccountOptions) -> Result<String, Error>;

    /// Validates MAAS credentials directly from Palette, without a gateway. Nothing is stored. To validate through a
    /// gateway, use [`GatewayHandle::validate_account`](crate::GatewayHandle::validate_account).
    ///
    /// Calls `POST /v1/clouds/maas/account/validate`.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest), with the reason, if MAAS rejects the credentials.
    #[post("/v1/clouds/maas/account/validate", reading)]
    pub async fn validate(&self, credentials: &MaasCredentials) -> Result<(), Error>;

    /// Lists summaries of the cloud accounts for all cloud types, one page at a time.
    ///
    /// Calls `GET /v1/cloudaccounts/summary`.
    #[get("/v1/cloudaccounts/summary")]
    pub fn summaries(&self, filter: &CloudAccountSummaryFilter) -> Pager<CloudAccountSummary>;
}

/// Filter and sort options for listing the cloud accounts of all cloud types.
#[options(filter)]
pub struct CloudAccountSummaryFilter {
    /// Only cloud accounts with exactly this name.
    #[wire("-")]
    pub name: Option<String>,
    /// Only cloud accounts in one of these states.
    #[wire("-")]
    pub state: Option<Vec<String>>,
    /// Only cloud accounts that have all of these tags, each written as `key:value` or `key`.
    #[wire("-")]
    pub tags: Option<Vec<String>>,
    /// A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`, without spaces.
    #[wire("?filters")]
    pub filters: Option<String>,
    /// The sort order, such as `metadata.name=1`. Use `-1` for descending order.
    #[wire("?orderBy")]
    pub order_by: Option<String>,
}

/// A summary of a cloud account of any cloud type. Mirrors `v1CloudAccountSummary`.
#[model(key = "metadata/uid", names(CloudAccount))]
pub struct CloudAccountSummary {
    /// The cloud type, such as `maas`.
    pub kind: String,
    /// The account's metadata, including its name and UID. The `scope` annotation says whether a project or the tenant
    /// owns it.
    pub metadata: Metadata,
    /// The identity of the cloud account at its cloud provider.
    #[wire("specSummary")]
    pub spec: CloudAccountSummarySpec,
    /// The current status of the cloud account.
    pub status: CloudAccountStatus,
}

/// Identifies a cloud account at its cloud provider. Mirrors `v1CloudAccountSummary.specSummary`.
#[model]
pub struct CloudAccountSummarySpec {
    /// The account ID at the cloud provider.
    pub account_id: String,
}

/// Operates on one MAAS cloud account, identified by UID or name.
///
/// ```no_run
/// # async fn example(palette: palette_client::Client) -> Result<(), palette_client::Error> {
/// palette.cloud_account("maas").replace_key(&"consumer:token:secret".into()).await?;
/// # Ok(())
/// # }
/// ```
#[calls(cloud_account(#[of(CloudAccount)] uid), noun = "cloud_account")]
impl CloudAccountHandle {
    /// Gets the cloud account.
    ///
    /// Calls `GET /v1/cloudaccounts/maas/{uid}`.
    #[get("/v1/cloudaccounts/maas/{uid}")]
    pub async fn get(&self) -> Result<CloudAccount, Error>;

    /// Updates the cloud account's settings.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/cloudaccounts/maas/{uid}`.
    #[put("/v1/cloudaccounts/maas/{uid}")]
    pub async fn update(&self, options: &CloudAccountOptions) -> Result<(), Error>;

    /// Renames the cloud account. You do not need to provide the MAAS API key.
    pub async fn rename(&self, name: &str) -> Result<(), Error> {
        let operation = json!({"op": "replace", "path": "/metadata/name", "value": name});
        self.patch(&[operation]).await
    }

    #[patch("/v1/cloudaccounts/maas/{uid}", called = "rename")]
    async fn patch(&self, #[wire("")] operations: &[Value]) -> Result<(), Error>;

    /// Replaces the account's MAAS API key without changing other settings. The gateway validates the new key first. If
    /// MAAS rejects it, the account keeps the old key.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest), with the reason from the gateway, if MAAS rejects the key.
    #[replaces]
    pub async fn replace_key(&self, api_key: &Secret) -> Result<(), Error> {
        let account = self.get().await?;
        let credentials = MaasCredentials::new(&account.spec.api_endpoint, api_key.clone())
            .preferred_subnets(&account.spec.preferred_subnets);
        match account.gateway_uid() {
            Some(gateway) => {
                let gateway = self.client.gateway(gateway);
                gateway.validate_account(&credentials).await?;
            }
            None => self.client.cloud_accounts().validate(&credentials).await?,
        }

        // A project can read an account that the tenant shares, but cannot change it.
        let scope = account.metadata.annotations.get("scope");
        let owner = match scope.map(String::as_str) {
            Some("tenant") => self.client.tenant().cloud_account(&account.metadata.uid),
            _ => self.clone(),
        };

        let mut options = CloudAccountOptions::default()
            .name(&account.metadata.name)
            .labels(account.metadata.labels)
            .credentials(credentials);
        // An annotation's name may have a slash, so it cannot be a segment of the path.
        if !account.metadata.annotations.is_empty() {
            options = options.extra(
                "metadata/annotations",
                serde_json::json!(account.metadata.annotations),
            );
        }
        owner.update(&options).await
    }

    /// Sets the geographic location of the account's machines.
    ///
    /// Calls `PATCH /v1/cloudaccounts/{uid}/geoLocation`.
    #[patch("/v1/cloudaccounts/{uid}/geoLocation")]
    pub async fn set_location(&self, latitude: f64, longitude: f64) -> Result<(), Error>;

    /// Deletes the cloud account.
    ///
    /// Calls `DELETE /v1/cloudaccounts/maas/{uid}`.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the account does not exist.
    /// [`StateConflict`](crate::ErrorKind::StateConflict) if clusters still use it.
    #[delete("/v1/cloudaccounts/maas/{uid}")]
    pub async fn delete(&self) -> Result<(), Error>;
}
