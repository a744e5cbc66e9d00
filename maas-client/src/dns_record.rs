//! DNS records other than address records.

use sdk_transport::{
    Error, List,
    definition::{calls, model, options},
};

use crate::Domain;

/// A DNS record other than an address record, such as `CNAME`, `MX`, `SRV` or `TXT`.
#[model(key = "id")]
pub struct DnsRecord {
    /// The ID of the DNS record.
    pub id: i64,
    /// The DNS record's fully qualified domain name.
    pub fqdn: String,
    /// The record type, such as `CNAME` or `TXT`.
    pub rrtype: String,
    /// The value of the DNS record, such as the target of a CNAME record.
    pub rrdata: String,
    /// The TTL, in seconds. `None` means the domain's TTL.
    pub ttl: Option<i64>,
    /// The API path of the DNS record.
    pub resource_uri: String,
}

/// A filter for listing DNS records.
#[options(filter)]
pub struct DnsRecordFilter {
    /// Only records with this fully qualified domain name.
    pub fqdn: Option<String>,
    /// Only records in the domain with this name.
    #[of(Domain)]
    pub domain: Option<String>,
    /// Only records with this name, without the domain.
    pub name: Option<String>,
    /// Only records of this type, such as `CNAME`.
    pub rrtype: Option<String>,
}

/// The fields to update on a DNS record.
#[options]
pub struct UpdateDnsRecord {
    /// The record type, such as `CNAME` or `TXT`.
    pub rrtype: Option<String>,
    /// The value of the DNS record, such as the target of a CNAME record.
    pub rrdata: Option<String>,
    /// The DNS record's TTL, in seconds.
    pub ttl: Option<u32>,
}

/// Manages DNS records other than address records, such as CNAME, MX, SRV and TXT.
#[calls(dns_records, noun = "dns_record")]
impl DnsRecords {
    /// Lists the DNS records that match the filter.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the domain does not exist.
    pub async fn list(&self, filter: &DnsRecordFilter) -> Result<List<DnsRecord>, Error> {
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

    #[get("dnsresourcerecords/", called = "list")]
    async fn read_all(&self, filter: &DnsRecordFilter) -> Result<List<DnsRecord>, Error>;

    /// Gets a DNS record.
    #[get("dnsresourcerecords/{dns_record}/")]
    pub async fn get(&self, #[of(DnsRecord)] dns_record: i64) -> Result<DnsRecord, Error>;

    /// Creates a DNS record. `ttl` is optional and in seconds. Requires admin permissions.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the data is invalid for the record type.
    /// [`NotFound`](crate::ErrorKind::NotFound) if the domain does not exist.
    pub async fn create(
        &self,
        fqdn: &str,
        rrtype: &str,
        rrdata: &str,
        ttl: Option<u32>,
    ) -> Result<DnsRecord, Error> {
        let (name, domain) = self.client.split_srv_or_wildcard_fqdn(fqdn).await?.unzip();
        let name = name.as_deref();
        let domain = domain.as_deref();
        self.add(fqdn, name, domain, rrtype, rrdata, ttl).await
    }

    #[post("dnsresourcerecords/", administrator, called = "create")]
    async fn add(
        &self,
        fqdn: &str,
        name: Option<&str>,
        domain: Option<&str>,
        rrtype: &str,
        rrdata: &str,
        ttl: Option<u32>,
    ) -> Result<DnsRecord, Error>;

    /// Updates a DNS record.
    #[put("dnsresourcerecords/{dns_record}/", administrator)]
    pub async fn update(
        &self,
        #[of(DnsRecord)] dns_record: i64,
        options: &UpdateDnsRecord,
    ) -> Result<DnsRecord, Error>;

    /// Deletes a DNS record. Returns whether it existed.
    #[delete("dnsresourcerecords/{dns_record}/", administrator)]
    pub async fn delete(&self, #[of(DnsRecord)] dns_record: i64) -> Result<bool, Error>;
}
