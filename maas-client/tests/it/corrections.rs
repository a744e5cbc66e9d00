//! Tests the client's workarounds for MAAS bugs and incomplete responses. The responses match MAAS 3.8.

#![allow(clippy::unwrap_used)]

use maas_client::{
    BlockDeviceType, CreateLogicalVolume, CreateOidcProvider, DnsRecordFilter, ErrorKind, Patch,
    Secret, UpdateBootSource, UpdateDevice, UpdateDhcpSnippet, UpdateDomain, UpdateInterface,
};
use serde_json::{Value, json};
use wiremock::{
    Mock, MockServer, ResponseTemplate,
    matchers::{method, path},
};

use crate::wire::start_mock_server;

async fn mock_response(server: &MockServer, verb: &str, to: &str, response: ResponseTemplate) {
    let mock = Mock::given(method(verb)).and(path(format!("/MAAS/api/2.0/{to}")));
    mock.respond_with(response).mount(server).await;
}

async fn mock_json(server: &MockServer, verb: &str, to: &str, response: Value) {
    let response = ResponseTemplate::new(200).set_body_json(response);
    mock_response(server, verb, to, response).await;
}

/// The body of the last request.
async fn last_request_body(server: &MockServer) -> String {
    let requests = server.received_requests().await.unwrap();
    String::from_utf8_lossy(&requests.last().unwrap().body).into_owned()
}

/// `DeviceHandler.parent` in `api/devices.py` returns a system ID, but `MachineHandler.parent` returns an object. MAAS
/// rejects an update that omits the parent.
#[tokio::test]
async fn device_update_resends_parent() {
    let (server, maas) = start_mock_server().await;
    let device = json!({"system_id": "7fm3xm", "hostname": "nas", "parent": "p77gwg"});
    for verb in ["GET", "PUT"] {
        mock_json(&server, verb, "devices/7fm3xm/", device.clone()).await;
    }
    let device = maas.devices().get("7fm3xm").await.unwrap();
    assert_eq!(device.parent.unwrap().system_id.unwrap(), "p77gwg");
    let renamed = UpdateDevice::new().hostname("store");
    maas.devices().update("7fm3xm", &renamed).await.unwrap();
    assert_eq!(
        last_request_body(&server).await,
        "hostname=store&parent=p77gwg"
    );
}

/// If the text is omitted, `DHCPSnippetForm` in `forms/dhcpsnippet.py` replaces the text with its ID.
#[tokio::test]
async fn dhcp_snippet_update_keeps_value_and_can_clear_subnet() {
    let (server, maas) = start_mock_server().await;
    let snippet = json!({"id": 1, "name": "a", "value": "option x;", "subnet": {"id": 3}});
    mock_json(&server, "GET", "dhcp-snippets/1/", snippet.clone()).await;
    mock_json(&server, "PUT", "dhcp-snippets/1/", snippet).await;
    let snippets = maas.dhcp_snippets();
    let off = UpdateDhcpSnippet::new().enabled(false);
    snippets.update(1, &off).await.unwrap();
    assert_eq!(
        last_request_body(&server).await,
        "enabled=false&value=option+x%3B"
    );
    let mut everywhere = UpdateDhcpSnippet::new().value("option y;");
    everywhere.subnet = Patch::Clear;
    snippets.update(1, &everywhere).await.unwrap();
    assert_eq!(
        last_request_body(&server).await,
        "global_snippet=true&value=option+y%3B"
    );
    let of_node = everywhere.node("p77gwg");
    snippets.update(1, &of_node).await.unwrap();
    assert_eq!(
        last_request_body(&server).await,
        "node=p77gwg&value=option+y%3B"
    );
}

/// `BootSourceForm.clean_keyring_data` in `forms/__init__.py` cannot read the stored keyring.
#[tokio::test]
async fn boot_source_update_resends_stored_keyring() {
    let (server, maas) = start_mock_server().await;
    let source = json!({"id": 2, "url": "http://images/", "keyring_data": "YWJj"});
    mock_json(&server, "GET", "boot-sources/2/", source.clone()).await;
    mock_json(&server, "PUT", "boot-sources/2/", source).await;
    let moved = UpdateBootSource::new().url("http://other/");
    maas.boot_sources().update(2, &moved).await.unwrap();
    let form = last_request_body(&server).await;
    for part in [
        "name=\"keyring_data\"; filename=\"keyring_data\"\r\n\r\nabc\r\n",
        "name=\"keyring_filename\"\r\n\r\n\r\n",
        "http://other/",
    ] {
        assert!(form.contains(part), "{form}");
    }
}

/// `OidcProvidersHandler.create` in `api/oidc_providers.py` fails if any of the checked fields is missing.
#[tokio::test]
async fn oidc_provider_creation_fills_in_defaults() {
    let (server, maas) = start_mock_server().await;
    mock_json(&server, "GET", "version/", json!({"version": "3.8.0"})).await;
    mock_json(
        &server,
        "POST",
        "oidc-providers/",
        json!({"id": 1, "vendor": "Auth0"}),
    )
    .await;
    let auth0 = CreateOidcProvider::new().vendor("Auth0");
    let (providers, secret) = (maas.oidc_providers(), Secret::new("s"));
    let made = providers.create("a", "http://i", "c", &secret, "http://m", &auth0);
    assert_eq!(made.await.unwrap().vendor, "Auth0");
    let form = last_request_body(&server).await;
    for field in [
        "enabled=false",
        "scopes=openid+profile+email",
        "token_type=JWT",
        "vendor=Auth0",
    ] {
        assert!(form.contains(field), "{form}");
    }
}

/// `separate_fqdn` in `models/dnsresource.py` looks for `_sip._tcp.lab` in the domain `test`.
#[tokio::test]
async fn srv_and_wildcard_records_use_longest_matching_domain() {
    let (server, maas) = start_mock_server().await;
    let domains = json!([{"id": 1, "name": "test"}, {"id": 2, "name": "lab.test"}]);
    mock_json(&server, "GET", "domains/", domains).await;
    mock_json(&server, "POST", "dnsresourcerecords/", json!({"id": 1})).await;
    mock_json(&server, "GET", "dnsresourcerecords/", json!([])).await;
    let records = maas.dns_records();
    for (fqdn, name) in [("_sip._tcp.lab.test", "_sip._tcp"), ("*.lab.test", "%2A")] {
        records
            .create(fqdn, "SRV", "0 5 5060 a.", None)
            .await
            .unwrap();
        let form = last_request_body(&server).await;
        let name = name.replace("%2A", "*");
        assert!(
            form.contains(&format!("domain=lab.test&fqdn={fqdn}&name={name}&")),
            "{form}"
        );
    }
    let service = DnsRecordFilter::new().fqdn("_sip._tcp.lab.test");
    records.list(&service).await.unwrap();
    let requests = server.received_requests().await.unwrap();
    let query = requests.last().unwrap().url.query().unwrap().to_owned();
    assert_eq!(query, "domain=lab.test&name=_sip._tcp");
}

#[tokio::test]
async fn created_logical_volume_is_returned_with_all_fields() {
    let (server, maas) = start_mock_server().await;
    let half = json!({"id": 88, "name": "vg1-lv0", "size": 4_194_304});
    mock_json(&server, "POST", "nodes/8yhmne/volume-group/3/", half).await;
    let groups = maas.volume_groups("8yhmne");
    let none = CreateLogicalVolume::new();
    let made = groups.create_logical_volume(3, "lv0", &none).await.unwrap();
    assert_eq!((made.id, made.kind), (88, BlockDeviceType::Virtual));
    let whole = json!({"id": 88, "type": "virtual", "block_size": 4096});
    mock_json(&server, "GET", "nodes/8yhmne/blockdevices/88/", whole).await;
    let made = groups.create_logical_volume(3, "lv0", &none).await.unwrap();
    assert_eq!(
        (made.kind, made.block_size),
        (BlockDeviceType::Virtual, 4096)
    );
}

/// `InterfaceHandler.update` in `api/interfaces.py` reads `parent` for a VLAN only.
#[tokio::test]
async fn interface_update_sends_parent_as_parents() {
    let (server, maas) = start_mock_server().await;
    let interface = json!({"id": 85, "system_id": "p77gwg"});
    for verb in ["GET", "PUT"] {
        mock_json(
            &server,
            verb,
            "nodes/p77gwg/interfaces/85/",
            interface.clone(),
        )
        .await;
    }
    mock_json(
        &server,
        "GET",
        "nodes/p77gwg/",
        json!({"system_id": "p77gwg"}),
    )
    .await;
    let moved = UpdateInterface::new().parent(83);
    maas.interfaces("p77gwg").update(85, &moved).await.unwrap();
    assert_eq!(last_request_body(&server).await, "parents=83");
}

#[tokio::test]
async fn missing_and_duplicate_objects_are_not_reported_as_server_errors() {
    let (server, maas) = start_mock_server().await;
    for (verb, to, status, text) in [
        (
            "DELETE",
            "boot-resources/9/",
            500,
            "BootResource matching query does not exist.",
        ),
        (
            "POST",
            "fabrics/",
            500,
            "An instance with the same unique attributes already exists.",
        ),
        ("GET", "files/", 404, "File not found"),
    ] {
        let response = ResponseTemplate::new(status).set_body_string(text);
        mock_response(&server, verb, to, response).await;
    }
    assert!(!maas.boot_resources().delete(9).await.unwrap());
    let undivided =
        ResponseTemplate::new(500).set_body_string("PartitionTable matching query does not exist.");
    let to = "nodes/p77gwg/blockdevices/1/partitions/";
    mock_response(&server, "GET", to, undivided).await;
    let partitions = maas.partitions("p77gwg", 1).list().await.unwrap();
    assert!(partitions.is_empty());
    let taken = maas
        .fabrics()
        .create(&maas_client::FabricOptions::new())
        .await;
    assert_eq!(taken.unwrap_err().kind(), ErrorKind::AlreadyExists);
    let missing = maas.files().read("a.txt").await.unwrap_err();
    assert_eq!(
        (missing.kind(), missing.message()),
        (ErrorKind::NotFound, "File not found")
    );
    // `DomainForm` in `forms/domain.py` fails on an empty list.
    let mut none = UpdateDomain::new();
    none.forward_dns_servers = Patch::Clear;
    let refused = maas.domains().update(1, &none).await.unwrap_err();
    assert_eq!(refused.kind(), ErrorKind::InvalidInput, "{refused}");
}
