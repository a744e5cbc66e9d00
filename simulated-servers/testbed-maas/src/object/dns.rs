//! DNS resources with their addresses, and other DNS record types.

use std::collections::BTreeSet;
use std::net::IpAddr;

use serde_json::{Value, json};

use super::address;
use super::domain;
use super::field::{EmptyValuePolicy, Field};
use super::kind::{Kind, Permission, RenderContext, collection_op};
use super::kinds::DOMAIN;
use super::{ObjectDraft, create_from_fields, list_response, render_object, visible_objects};
use crate::call::{Call, last_value};
use crate::reply::{HandlerResult, Reply};
use crate::state::{State, array_items};

const MAX_TTL: i64 = (1 << 31) - 1;

pub(crate) static DNS_RESOURCE: Kind = Kind {
    change: Permission::AdminAfterLookup,
    fields: &[
        Field::text("name").required().max_length(191),
        Field::object_reference("domain", &DOMAIN, "id").required(),
        Field::number("address_ttl", 0, MAX_TTL).when_empty(EmptyValuePolicy::Null),
    ],
    fixed: r#"{"_addresses": []}"#,
    operations: &[collection_op("GET", "", Permission::AnyUser, list)],
    prepare: resolve_name_and_domain,
    check: validate_resource,
    saved: after_resource_save,
    delete,
    render,
    ..Kind::new(
        "dnsresources/",
        &["dnsresources/{id}/"],
        "DNSResource",
        "DNSResource",
    )
};

pub(crate) static DNS_RECORD: Kind = Kind {
    change: Permission::AdminAfterLookup,
    fields: &[
        Field::number("ttl", 0, MAX_TTL).when_empty(EmptyValuePolicy::Null),
        Field::text("rrtype")
            .required()
            .max_length(8)
            .with_validator(record_type_errors),
        Field::text("rrdata").required(),
    ],
    operations: &[
        collection_op("GET", "", Permission::AnyUser, list_records),
        collection_op("POST", "", Permission::Admin, create_record),
    ],
    check: check_record,
    saved: after_record_save,
    delete: delete_record,
    ..Kind::new(
        "dnsresourcerecords/",
        &["dnsresourcerecords/{id}/"],
        "DNSData",
        "DNSData",
    )
};

/// DNS record types, in the order that MAAS's error message lists them.
const RECORD_TYPES: [&str; 6] = ["SSHFP", "CNAME", "MX", "TXT", "NS", "SRV"];

/// Splits an FQDN into name and domain. The name of the domain itself is `@`. For SRV records, MAAS takes three labels
/// as the name: `_sip._tcp.voip` in `example.com`.
fn split_fqdn(state: &State, fqdn: &str, rrtype: Option<&str>) -> (String, String) {
    if state.find_index_by(&DOMAIN, "name", fqdn).is_some() {
        return ("@".to_owned(), fqdn.to_owned());
    }
    let labels = if rrtype == Some("SRV") { 3 } else { 1 };
    let mut dots = fqdn.match_indices('.');
    match dots.nth(labels - 1) {
        Some((end, _)) => (fqdn[..end].to_owned(), fqdn[end + 1..].to_owned()),
        None => (fqdn.to_owned(), String::new()),
    }
}

/// Returns the index of the domain with this name or ID.
fn find_domain_index(state: &State, wanted: &str) -> Result<usize, Reply> {
    state.resolve_path(&DOMAIN, &[wanted.to_owned()])
}

/// Accepts either `fqdn`, or `name` and `domain`.
pub(crate) fn resolve_name_and_domain(state: &State, draft: &mut ObjectDraft) -> Result<(), Reply> {
    if draft.submitted_value("name").is_none()
        && draft.submitted_value("domain").is_none()
        && let Some(fqdn) = draft.submitted_value("fqdn").map(str::to_owned)
    {
        let (name, domain) = split_fqdn(state, &fqdn, None);
        if name.contains('_') {
            // MAAS fails to parse the label, and then looks up an empty domain name.
            return Err(Reply::not_found(DOMAIN.model));
        }
        draft.set_submitted("name", &name);
        draft.set_submitted("domain", &domain);
    }
    if let Some(wanted) = draft.submitted_value("domain").map(str::to_owned) {
        let at = find_domain_index(state, &wanted)?;
        let id = state.objects_of(&DOMAIN)[at]["id"].to_string();
        draft.set_submitted("domain", &id);
    }
    Ok(())
}

pub(crate) fn validate_resource(state: &State, draft: &mut ObjectDraft) {
    let name = draft.text_field("name").to_owned();
    if let Some(addresses) = draft.submitted_value("ip_addresses").map(str::to_owned) {
        let is_label = |c: char| c.is_ascii_alphanumeric() || c == '-';
        if !["", "@", "*"].contains(&name.as_str()) && !name.chars().all(is_label) {
            draft.reject("__all__", &format!("Invalid dnsresource name: {name}."));
        }
        let addresses: Vec<&str> = addresses.split_whitespace().collect();
        let is_known = |text: &&str| text.parse::<IpAddr>().is_ok() || text.parse::<u64>().is_ok();
        if let Some(bad) = addresses.iter().find(|text| !is_known(text)) {
            let message = format!("failed to detect a valid IP address from '{bad}'");
            draft.reject_after_validation(Reply::error(500, &message));
        }
        draft.object["_addresses"] = json!(addresses);
        let user = draft.call.user().map_or("", |user| &user.name);
        draft.object["_user"] = user.into();
    }
    let taken = |other: &Value| {
        other["name"] == name.as_str() && other["domain"]["id"] == draft.object["domain"]["id"]
    };
    let is_taken = draft.is_new() && state.objects_of(&DNS_RESOURCE).iter().any(taken);
    if is_taken && !draft.is_invalid("__all__") {
        draft.reject("__all__", "Labels must be unique within their zone.");
    }
}

/// An unused address is reserved for the requesting user.
pub(crate) fn after_resource_save(state: &mut State, _old: Option<&Value>, resource: &Value) {
    for ip in array_items(&resource["_addresses"]) {
        let ip = ip.as_str().unwrap_or_default();
        if address::find_address(state, ip).is_none() && ip.parse::<IpAddr>().is_ok() {
            address::add_reserved_address(
                state,
                ip,
                resource["_user"].as_str().unwrap_or_default(),
            );
        }
    }
    update_record_counts(state);
}

/// Deletes a resource and its records. Its addresses stay reserved until they are released.
pub(crate) fn delete(state: &mut State, resource: &Value) -> Result<(), Reply> {
    remove_resource_and_records(state, resource);
    update_record_counts(state);
    Ok(())
}

fn remove_resource_and_records(state: &mut State, resource: &Value) {
    state
        .objects_of_mut(&DNS_RECORD)
        .retain(|record| record["_resource"] != resource["id"]);
    state
        .objects_of_mut(&DNS_RESOURCE)
        .retain(|other| other["id"] != resource["id"]);
}

fn fqdn(resource: &Value) -> String {
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let domain = text(&resource["domain"]["name"]);
    let name = text(&resource["name"]);
    if name == "@" {
        domain
    } else {
        format!("{name}.{domain}")
    }
}

pub(crate) fn render(state: &State, resource: &mut Value, _render_context: RenderContext) {
    let records = state.objects_of(&DNS_RECORD).iter();
    let records: Vec<Value> = records
        .filter(|record| record["_resource"] == resource["id"])
        .map(|record| render_object(state, &DNS_RECORD, record, RenderContext::Embedded))
        .collect();
    let addresses = array_items(&resource["_addresses"]).iter();
    let addresses: Vec<Value> = addresses
        .filter_map(|ip| address::find_address(state, ip.as_str()?))
        .collect();
    *resource = json!({
        "id": resource["id"], "fqdn": fqdn(resource), "address_ttl": resource["address_ttl"], "ip_addresses": addresses,
        "resource_records": records, "resource_uri": resource["resource_uri"],
    });
}

/// Updates each domain's `resource_record_count`.
fn update_record_counts(state: &mut State) {
    for at in 0..state.objects_of(&DOMAIN).len() {
        let mut domain = state.objects_of(&DOMAIN)[at].clone();
        let resources = state.objects_of(&DNS_RESOURCE).iter();
        let mut addresses = BTreeSet::new();
        let mut count = 0;
        for resource in resources.filter(|resource| resource["domain"]["id"] == domain["id"]) {
            let records = state.objects_of(&DNS_RECORD).iter();
            let records = records.filter(|record| record["_resource"] == resource["id"]);
            count += records.count();
            addresses.extend(
                array_items(&resource["_addresses"])
                    .iter()
                    .filter_map(Value::as_str),
            );
        }
        // An address counts once, however many names it has.
        count += addresses.len();
        if domain["resource_record_count"] != count {
            domain["resource_record_count"] = count.into();
            state.replace_object(&DOMAIN, at, domain);
        }
    }
}

/// Adds a DNS name for an address. An unqualified name uses the default domain.
pub(crate) fn add_name_for_address(
    state: &mut State,
    hostname: &str,
    ip: &str,
) -> Result<(), Reply> {
    let (name, at) = match hostname.split_once('.') {
        Some((name, wanted)) => (name, find_domain_index(state, wanted)?),
        None => {
            let domains = state.objects_of(&DOMAIN);
            let default = domains
                .iter()
                .position(|domain| domain["is_default"] == true);
            (hostname, default.unwrap_or_default())
        }
    };
    let at = find_or_create_resource(state, name, at);
    if let Some(addresses) = state.objects_of_mut(&DNS_RESOURCE)[at]["_addresses"].as_array_mut() {
        addresses.push(ip.into());
    }
    update_record_counts(state);
    Ok(())
}

/// Returns the index of the DNS resource with this name and domain, creating the resource if needed.
fn find_or_create_resource(state: &mut State, name: &str, domain: usize) -> usize {
    let domain = state.objects_of(&DOMAIN)[domain].clone();
    let found = state
        .objects_of(&DNS_RESOURCE)
        .iter()
        .position(|resource| resource["name"] == name && resource["domain"]["id"] == domain["id"]);
    found.unwrap_or_else(|| {
        let mut resource = json!({
            "name": name, "domain": domain, "address_ttl": null, "_addresses": [], "id": state.allocate_id(DNS_RESOURCE.store),
        });
        resource["resource_uri"] = DNS_RESOURCE.uri(&resource).into();
        state.objects_of_mut(&DNS_RESOURCE).push(resource);
        state.objects_of(&DNS_RESOURCE).len() - 1
    })
}

/// Replaces the addresses of an FQDN. The name remains even without addresses.
pub(crate) fn set_addresses(
    state: &mut State,
    fqdn: &str,
    addresses: &[String],
) -> Result<(), Reply> {
    let (name, of_domain) = split_fqdn(state, fqdn, None);
    let domain = find_domain_index(state, &of_domain)?;
    let at = find_or_create_resource(state, &name, domain);
    let resource = &mut state.objects_of_mut(&DNS_RESOURCE)[at];
    resource["_addresses"] = json!(addresses);
    resource["_is_palettes"] = true.into();
    update_record_counts(state);
    Ok(())
}

/// Removes a released address from its DNS names, and deletes each name that had no other address.
pub(crate) fn remove_address_from_names(state: &mut State, ip: &str) {
    let mut orphans = Vec::new();
    for resource in state.objects_of_mut(&DNS_RESOURCE) {
        let Some(addresses) = resource["_addresses"].as_array_mut() else {
            continue;
        };
        let before = addresses.len();
        addresses.retain(|address| address != ip);
        if addresses.is_empty() && before > 0 {
            orphans.push(resource.clone());
        }
    }
    for orphan in orphans {
        remove_resource_and_records(state, &orphan);
    }
    update_record_counts(state);
}

/// Filters DNS objects by the query's `name`, `domain` or `fqdn`, and sorts them.
fn filter_by_name<'s>(
    state: &State,
    call: &Call,
    mut found: Vec<&'s Value>,
    resource: impl Fn(&Value) -> Value,
) -> Result<Vec<&'s Value>, Reply> {
    let query_value = |name: &str| last_value(&call.query, name).map(str::to_owned);
    let mut name = query_value("name");
    let mut of_domain = query_value("domain");
    if let (None, None, Some(fqdn)) = (&name, &of_domain, query_value("fqdn")) {
        let (first, rest) = split_fqdn(state, &fqdn, last_value(&call.query, "rrtype"));
        name = Some(first);
        of_domain = Some(rest);
    }
    if let Some(wanted) = of_domain {
        let id = &state.objects_of(&DOMAIN)[find_domain_index(state, &wanted)?]["id"];
        found.retain(|object| resource(object)["domain"]["id"] == *id);
    }
    if let Some(name) = name {
        found.retain(|object| resource(object)["name"] == name.as_str());
    }
    found.sort_by_key(|object| {
        let resource = resource(object);
        let name = resource["name"].as_str().unwrap_or_default().to_owned();
        (resource["domain"]["id"].as_u64(), name)
    });
    Ok(found)
}

/// `GET dnsresources/`. With `all`, includes the implicit records of machines.
pub(crate) fn list(state: &mut State, call: &Call) -> HandlerResult {
    let rrtype = last_value(&call.query, "rrtype").map(str::to_uppercase);
    let mut found = filter_by_name(
        state,
        call,
        visible_objects(state, &DNS_RESOURCE, call)?,
        Value::clone,
    )?;
    if let Some(rrtype) = &rrtype {
        let has_type = |resource: &Value| {
            let mut records = state.objects_of(&DNS_RECORD).iter();
            records.any(|record| {
                record["_resource"] == resource["id"] && record["rrtype"] == rrtype.as_str()
            })
        };
        found.retain(|resource| has_type(resource));
    }

    let mut found: Vec<Value> = found
        .into_iter()
        .map(|resource| render_object(state, &DNS_RESOURCE, resource, RenderContext::InList))
        .collect();
    if call.query_flag("all")? {
        let is_address = rrtype.is_none_or(|rrtype| rrtype == "A");
        found.splice(
            0..0,
            if is_address {
                implicit_records(state, call)
            } else {
                Vec::new()
            },
        );
    }
    Ok(Reply::json(&found))
}

/// The address records that the DNS server receives: machines' hostnames, then their other NICs, then records that
/// users created.
fn implicit_records(state: &State, call: &Call) -> Vec<Value> {
    let query_value = |name: &str| last_value(&call.query, name);
    let matches_query = |label: &str, domain: &str| {
        query_value("name").is_none_or(|name| name == label)
            && query_value("domain").is_none_or(|wanted| wanted == domain)
    };

    let machines = state.nodes.iter().filter(|node| node.is_machine());
    let mut machines: Vec<_> = machines.collect();
    let mut names = Vec::new();
    for is_first in [true, false] {
        machines.sort_by_cached_key(|machine| {
            if is_first {
                state.fqdn(machine)
            } else {
                machine.hostname().to_owned()
            }
        });
        for machine in &machines {
            for (place, interface) in machine.network.interfaces.iter().enumerate() {
                let Some(ip) = interface.address() else {
                    continue;
                };
                let label = if is_first {
                    machine.hostname()
                } else {
                    &interface.name
                };
                let domain = state.domain_name(machine);
                if (place == 0) != is_first || !matches_query(label, domain) {
                    continue;
                }
                let owner = if is_first { None } else { machine.owner() };
                names.push(json!({
                    "id": -1, "fqdn": format!("{label}.{domain}"), "address_ttl": null, "ip_addresses": null,
                    "resource_uri": "/MAAS/api/2.0/dnsresources/-1/",
                    "resource_records": [{
                        "system_id": machine.system_id(), "node_type": 0, "user_id": owner.and_then(|name| state.user_id(name)),
                        "dnsresource_id": null, "ttl": null, "rrtype": "A", "rrdata": ip, "dnsdata_id": null,
                    }],
                }));
            }
        }
    }

    for resource in state.objects_of(&DNS_RESOURCE) {
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let domain = text(&resource["domain"]["name"]);
        let label = text(&resource["name"]).replace('@', "");
        if !matches_query(&label, &domain) {
            continue;
        }
        let addresses = array_items(&resource["_addresses"]).iter().map(text);
        let records = addresses.map(|ip| {
            let owner = address::find_address(state, &ip).map(|known| text(&known["owner"]["username"]));
            json!({
                "system_id": null, "node_type": null, "user_id": owner.and_then(|name| state.user_id(&name)),
                "dnsresource_id": resource["id"], "ttl": resource["address_ttl"],
                "rrtype": if ip.contains(':') { "AAAA" } else { "A" }, "rrdata": ip, "dnsdata_id": null,
            })
        });
        let records: Vec<Value> = records.collect();
        if !records.is_empty() {
            names.push(json!({
                "id": -1, "fqdn": format!("{label}.{domain}"), "address_ttl": null, "ip_addresses": null,
                "resource_uri": "/MAAS/api/2.0/dnsresources/-1/", "resource_records": records,
            }));
        }
    }

    names
}

/// `GET dnsresourcerecords/`
fn list_records(state: &mut State, call: &Call) -> HandlerResult {
    let resource = |record: &Value| {
        let resources = state.objects_of(&DNS_RESOURCE).iter();
        let mut resources = resources.filter(|resource| resource["id"] == record["_resource"]);
        resources.next().cloned().unwrap_or_default()
    };
    let mut found = filter_by_name(
        state,
        call,
        visible_objects(state, &DNS_RECORD, call)?,
        resource,
    )?;
    if let Some(rrtype) = last_value(&call.query, "rrtype") {
        found.retain(|record| record["rrtype"] == rrtype);
    }
    Ok(list_response(state, &DNS_RECORD, &found))
}

/// `POST dnsresourcerecords/`. Creates the DNS resource if it does not exist.
fn create_record(state: &mut State, call: &Call) -> HandlerResult {
    for field in ["rrtype", "rrdata"] {
        if call.form.get(field).is_none() {
            return Err(Reply::error(400, &format!("{field} must be provided.")));
        }
    }

    let submitted_value = |field: &str| call.form.get(field).map(str::to_owned);
    let (name, of_domain) = match (
        submitted_value("name"),
        submitted_value("domain"),
        submitted_value("fqdn"),
    ) {
        (None, None, Some(fqdn)) => {
            let (name, domain) = split_fqdn(state, &fqdn, call.form.get("rrtype"));
            (Some(name), Some(domain))
        }
        (name, domain, _) => (name, domain),
    };
    let (Some(name), Some(of_domain)) = (name, of_domain) else {
        let text = "Either name and domain (or fqdn) must be specified";
        return Err(Reply::error(400, text));
    };

    let domain = state.objects_of(&DOMAIN)[find_domain_index(state, &of_domain)?]["id"].clone();
    let found = state.objects_of(&DNS_RESOURCE).iter().position(|resource| {
        resource["name"] == name.as_str() && resource["domain"]["id"] == domain
    });
    let at = match found {
        Some(at) => at,
        None => {
            let mut fields = call.form.fields.clone();
            fields.push(("name".to_owned(), name));
            fields.push(("domain".to_owned(), of_domain));
            create_from_fields(state, &DNS_RESOURCE, call, fields)?
        }
    };

    let resource = state.objects_of(&DNS_RESOURCE)[at].clone();
    let mut fields = call.form.fields.clone();
    fields.push(("_resource".to_owned(), resource["id"].to_string()));
    match create_from_fields(state, &DNS_RECORD, call, fields) {
        Ok(at) => {
            let record = &state.objects_of(&DNS_RECORD)[at];
            Ok(Reply::json(&render_object(
                state,
                &DNS_RECORD,
                record,
                RenderContext::Saved,
            )))
        }
        Err(refusal) => {
            if found.is_none() {
                delete(state, &resource)?;
            }
            Err(refusal)
        }
    }
}

fn record_type_errors(rrtype: &str) -> Vec<String> {
    let rrtype = rrtype.to_uppercase();
    super::field::error_unless(
        RECORD_TYPES.contains(&rrtype.as_str()),
        &format!("{rrtype} is not one of {}.", RECORD_TYPES.join(" ")),
    )
}

fn check_record(state: &State, draft: &mut ObjectDraft) {
    if let Some(resource) = draft
        .submitted_value("_resource")
        .and_then(|id| id.parse::<u64>().ok())
    {
        draft.object["_resource"] = resource.into();
    }
    let rrtype = draft.text_field("rrtype").to_uppercase();
    draft.object["rrtype"] = rrtype.as_str().into();
    let id = draft.object["_resource"].clone();
    let resource = state
        .objects_of(&DNS_RESOURCE)
        .iter()
        .find(|resource| resource["id"] == id);
    draft.object["fqdn"] = resource.map(fqdn).into();

    if draft.is_invalid("rrtype") || draft.is_invalid("rrdata") {
        return;
    }
    if let Some(fault) = record_data_error(&rrtype, draft.text_field("rrdata")) {
        draft.reject("__all__", &fault);
    } else if draft.is_new() {
        let records = state.objects_of(&DNS_RECORD).iter();
        let others: Vec<&Value> = records.filter(|record| record["_resource"] == id).collect();
        let has_cname = others.iter().any(|record| record["rrtype"] == "CNAME");
        let has_addresses =
            resource.is_some_and(|resource| !array_items(&resource["_addresses"]).is_empty());
        let has_others = others.iter().any(|record| record["rrtype"] != "CNAME") || has_addresses;
        if (rrtype == "CNAME" && has_others) || (rrtype != "CNAME" && has_cname) {
            let message = "CNAME records for a name cannot coexist with non-CNAME records.";
            draft.reject("__all__", message);
        } else if rrtype == "CNAME" && has_cname {
            let message = "Only one CNAME can be associated with a name.";
            draft.reject("__all__", message);
        }
    }
}

/// Returns the validation error for a record's data, if any.
fn record_data_error(rrtype: &str, data: &str) -> Option<String> {
    let words: Vec<&str> = data.split_whitespace().collect();
    let is_port = |word: &&&str| word.parse::<u16>().is_ok();
    let (numbers, message) = match rrtype {
        "CNAME" => (0, "Invalid CNAME: Should be '<server>'."),
        "MX" => (
            1,
            "Invalid MX: Should be '<preference> <server>'. Range for preference is 0-65535.",
        ),
        "SRV" => (
            3,
            "Invalid SRV: Should be '<priority> <weight> <port> <server>'. Range for priority, weight, and port are 0-65536.",
        ),
        "SSHFP" => (
            2,
            "Invalid SSHFP: Should be '<algorithm> <fptype> <fingerprint>'.",
        ),
        "NS" => return domain::name_errors(data).into_iter().next(),
        _ => return None,
    };
    let is_valid =
        words.len() == numbers + 1 && words[..numbers].iter().filter(is_port).count() == numbers;
    (!is_valid).then(|| message.to_owned())
}

fn after_record_save(state: &mut State, _old: Option<&Value>, _record: &Value) {
    update_record_counts(state);
}

/// Deletes a record, and also its resource if no records or addresses remain.
fn delete_record(state: &mut State, record: &Value) -> Result<(), Reply> {
    state
        .objects_of_mut(&DNS_RECORD)
        .retain(|other| other["id"] != record["id"]);
    let others = state.objects_of(&DNS_RECORD).iter();
    let is_last = others
        .filter(|other| other["_resource"] == record["_resource"])
        .count()
        == 0;
    let resources = state.objects_of(&DNS_RESOURCE).iter();
    let resource = resources
        .filter(|resource| resource["id"] == record["_resource"])
        .find(|resource| is_last && array_items(&resource["_addresses"]).is_empty())
        .cloned();
    if let Some(resource) = resource {
        state.delete(&DNS_RESOURCE, &resource)?;
    }
    update_record_counts(state);
    Ok(())
}
