//! DNS domains.

use sdk_transport::{
    Error, List, Patch,
    definition::{Key, Problem, calls, model, options},
};
use serde_json::{Map, Value};

use crate::{Client, form::CommaList};

/// A DNS domain.
#[model(key = "name")]
pub struct Domain {
    /// The ID of the domain. The default domain has ID 0.
    pub id: i64,
    /// The name of the domain.
    pub name: String,
    /// The default TTL of the domain's records, in seconds. `None` means the MAAS default.
    pub ttl: Option<i64>,
    /// Whether MAAS is authoritative for the domain.
    pub authoritative: bool,
    /// The number of DNS records in the domain.
    pub resource_record_count: i64,
    /// Whether this is the default domain for new machines.
    pub is_default: bool,
    /// The API path of the domain.
    pub resource_uri: String,
}

/// Optional settings for a new domain.
#[options]
pub struct CreateDomain {
    /// Whether MAAS is authoritative for the domain. Default: true.
    pub authoritative: Option<bool>,
    /// The default TTL of the domain's records, in seconds.
    pub ttl: Option<u32>,
    /// The DNS servers to forward queries to if MAAS is not authoritative for the domain.
    #[since("3.1")]
    pub forward_dns_servers: Option<CommaList>,
}

/// The fields to update on a domain.
#[options(finish = reject_clearing_forwarders)]
pub struct UpdateDomain {
    /// The new name of the domain.
    pub name: Option<String>,
    /// Whether MAAS is authoritative for the domain.
    pub authoritative: Option<bool>,
    /// The default TTL of the domain's records, in seconds. Clear it to use the MAAS default.
    pub ttl: Patch<u32>,
    /// DNS servers to add as forwarders, used if MAAS is not authoritative for the domain. MAAS cannot remove
    /// forwarders.
    #[since("3.1")]
    pub forward_dns_servers: Patch<CommaList>,
}

/// Rejects an empty forwarder list. MAAS's `DomainForm` fails on it, and can only add DNS servers.
fn reject_clearing_forwarders(
    _: &Map<String, Value>,
    body: &mut Map<String, Value>,
) -> Result<(), Problem> {
    match body.get("forward_dns_servers") {
        Some(servers) if matches!(servers.as_str(), None | Some("")) => Err(Problem::new(
            "forward_dns_servers",
            "cannot be cleared; delete the domain and create it again",
        )),
        _ => Ok(()),
    }
}

impl Client {
    /// Splits an FQDN that starts with `_` or `*` into name and domain. MAAS's `separate_fqdn` mishandles these.
    pub(crate) async fn split_srv_or_wildcard_fqdn(
        &self,
        fqdn: &str,
    ) -> Result<Option<(String, String)>, Error> {
        if !fqdn.starts_with(['_', '*']) {
            return Ok(None);
        }
        let domains = self.domains().list().await?;
        let named = domains.iter().filter_map(|domain| {
            let name = fqdn.strip_suffix(&domain.name)?.strip_suffix('.')?;
            Some((name.to_owned(), domain.name.clone()))
        });
        Ok(named.min_by_key(|(name, _)| name.len()))
    }
}

/// Manages DNS domains. Identify a domain by ID or name.
#[calls(domains, noun = "domain")]
impl Domains {
    /// Lists all domains.
    #[get("domains/")]
    pub async fn list(&self) -> Result<List<Domain>, Error>;

    /// Gets a domain.
    #[get("domains/{domain}/")]
    pub async fn get(&self, #[of(Domain)] domain: impl Into<Key>) -> Result<Domain, Error>;

    /// Creates a domain.
    ///
    /// # Errors
    /// [`AlreadyExists`](crate::ErrorKind::AlreadyExists) if the name is in use.
    #[post("domains/", administrator)]
    pub async fn create(&self, name: &str, options: &CreateDomain) -> Result<Domain, Error>;

    /// Updates a domain.
    #[put("domains/{domain}/", administrator)]
    pub async fn update(
        &self,
        #[of(Domain)] domain: impl Into<Key>,
        options: &UpdateDomain,
    ) -> Result<Domain, Error>;

    /// Sets the default domain for new machines.
    #[post("domains/{domain}/", op = "set_default", administrator, idempotent)]
    pub async fn set_default(&self, #[of(Domain)] domain: impl Into<Key>) -> Result<Domain, Error>;

    /// Sets the next SOA serial number for all DNS zones.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the serial number is not between 1 and 4294967295.
    #[post("domains/", op = "set_serial", administrator, idempotent)]
    pub async fn set_serial(&self, serial: u32) -> Result<(), Error>;

    /// Deletes a domain that has no records. Returns whether it existed.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the domain is the default domain.
    /// [`ServerError`](crate::ErrorKind::ServerError) if it still has records.
    #[delete("domains/{domain}/", administrator)]
    pub async fn delete(&self, #[of(Domain)] domain: impl Into<Key>) -> Result<bool, Error>;
}
