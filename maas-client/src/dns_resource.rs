//! DNS resources: DNS names and their IP addresses.

use sdk_transport::{
    Error, List, Patch,
    definition::{calls, model, options},
};

use crate::{
    Domain, IpAddress,
    form::{CommaList, join_addresses},
};

/// A DNS record that belongs to a DNS resource.
#[model]
pub struct ResourceRecord {
    /// The record type, such as `A`, `CNAME` or `TXT`.
    pub rrtype: String,
    /// The value of the DNS record, such as the target of a CNAME record.
    pub rrdata: String,
    /// The TTL, in seconds. `None` means the domain's TTL.
    pub ttl: Option<i64>,
    /// The system ID of the node that the name belongs to.
    pub system_id: Option<String>,
    /// The type of the node that the name belongs to. 0 is a machine.
    pub node_type: Option<i64>,
    /// The ID of the user who reserved the IP address.
    pub user_id: Option<i64>,
    /// The ID of the DNS resource.
    pub dnsresource_id: Option<i64>,
    /// The ID of the DNS record.
    pub dnsdata_id: Option<i64>,
}

/// A DNS resource: a DNS name with its IP addresses and other records.
#[model(key = "id")]
pub struct DnsResource {
    /// The ID of the DNS resource, or -1 if MAAS generated the name for a machine.
    pub id: i64,
    /// The DNS resource's fully qualified domain name.
    pub fqdn: String,
    /// The TTL of the address records, in seconds. `None` means the domain's TTL.
    pub address_ttl: Option<i64>,
    /// The IP addresses that the name resolves to.
    pub ip_addresses: Vec<IpAddress>,
    /// The DNS records of this name, excluding its A and AAAA (address) records.
    pub resource_records: Vec<ResourceRecord>,
    /// The API path of the DNS resource.
    pub resource_uri: String,
}

/// A filter for listing DNS resources.
#[options(filter)]
pub struct DnsResourceFilter {
    /// Only the resource with this fully qualified domain name.
    pub fqdn: Option<String>,
    /// Only resources in the domain with this name.
    #[of(Domain)]
    pub domain: Option<String>,
    /// Only resources with this name, without the domain.
    pub name: Option<String>,
    /// Only resources that have a record of this type.
    pub rrtype: Option<String>,
    /// Whether to include the names that MAAS generates for machines.
    pub all: Option<bool>,
}

/// Optional settings for a new DNS resource.
#[options]
pub struct CreateDnsResource {
    /// The IP addresses that the name resolves to.
    #[written(join_addresses)]
    pub ip_addresses: Option<CommaList>,
    /// The TTL of the address records, in seconds.
    pub address_ttl: Option<u32>,
}

/// The fields to update on a DNS resource.
#[options]
pub struct UpdateDnsResource {
    /// The DNS resource's new fully qualified domain name.
    pub fqdn: Option<String>,
    /// The IP addresses that the name resolves to.
    #[written(join_addresses)]
    pub ip_addresses: Option<CommaList>,
    /// The TTL of the address records, in seconds.
    pub address_ttl: Patch<u32>,
}

/// Manages DNS resources, which map DNS names to IP addresses.
#[calls(dns_resources, noun = "dns_resource")]
impl DnsResources {
    /// Lists the DNS resources that match the filter.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the domain does not exist.
    pub async fn list(&self, filter: &DnsResourceFilter) -> Result<List<DnsResource>, Error> {
        let mut filter = filter.clone();
        if let Some(fqdn) = &filter.fqdn
            && let Some((name, domain)) = self.client.split_srv_or_wildcard_fqdn(fqdn).await?
        {
            filter.fqdn = None;
            filter.name = Some(name);
            filter.domain = Some(domain);
        }
        self.read_all(&filter).await
    }

    #[get("dnsresources/", called = "list")]
    async fn read_all(&self, filter: &DnsResourceFilter) -> Result<List<DnsResource>, Error>;

    /// Gets a DNS resource.
    #[get("dnsresources/{dns_resource}/")]
    pub async fn get(&self, #[of(DnsResource)] dns_resource: i64) -> Result<DnsResource, Error>;

    /// Creates a DNS name, such as `www.example.com` or `*.example.com`, with its IP addresses. Requires admin
    /// permissions.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the domain does not exist.
    pub async fn create(
        &self,
        fqdn: &str,
        options: &CreateDnsResource,
    ) -> Result<DnsResource, Error> {
        let mut options = options.clone();
        if let Some((name, domain)) = self.client.split_srv_or_wildcard_fqdn(fqdn).await? {
            options = options.extra("name", name).extra("domain", domain);
        }
        self.add(fqdn, &options).await
    }

    #[post("dnsresources/", administrator, called = "create")]
    async fn add(&self, fqdn: &str, options: &CreateDnsResource) -> Result<DnsResource, Error>;

    /// Updates a DNS resource.
    #[put("dnsresources/{dns_resource}/", administrator)]
    pub async fn update(
        &self,
        #[of(DnsResource)] dns_resource: i64,
        options: &UpdateDnsResource,
    ) -> Result<DnsResource, Error>;

    /// Deletes a DNS resource and its records. Returns whether it existed.
    #[delete("dnsresources/{dns_resource}/", administrator)]
    pub async fn delete(&self, #[of(DnsResource)] dns_resource: i64) -> Result<bool, Error>;
}
