//! Checks that an option of a write takes effect, fails the call or gives a warning.

use std::collections::{BTreeMap, BTreeSet};

use maas_client::{
    Client, DeployAny, DeployOptions, Error, ErrorKind, InterfaceType, NodeStatus, ReleaseOptions,
    WaitOptions,
    definition::{BytesAs, CallArgs, Field, Operation, Type, invoke, operations},
};
use serde_json::{Value, json};
use wiremock::{
    Mock, MockServer, ResponseTemplate,
    matchers::{any, method, path},
};

use crate::{operations::start_testbed, wire::start_mock_server};

const PARAMETERS: &str = include_str!("../../../tests/fixtures/maas-write-parameters.txt");

/// Declared fields that MAAS does not read, as (call, field, reason why that is safe).
const UNREAD_FIELDS: &[(&str, &str, &str)] = &[
    ("machine.commission", "wait", "the client waits"),
    ("machine.deploy", "keep_disks", "the client hides the disks"),
    (
        "machine.deploy",
        "osystem",
        "the call fails unless `distro_series` selects the system",
    ),
    ("machine.deploy", "wait", "the client waits"),
    ("machine.release", "wait", "the client waits"),
    ("machine.test", "wait", "the client waits"),
    ("rack_controller.test", "wait", "the client waits"),
    ("subnet.update", "fabric", "sent as `vlan`"),
    ("subnet.update", "vid", "sent as `vlan`"),
    (
        "tag.update_nodes",
        "rack_controller",
        "only authorizes a rack controller, up to MAAS 3.4",
    ),
    ("vm_host.create", "power_user", "sent in `power_address`"),
];

fn is_read(parameters: &str, operation: &Operation, field: &Field) -> bool {
    let placeholder = format!("{{{}}}", field.name);
    if operation.path.replace("{+", "{").contains(&placeholder) {
        return true;
    }

    let wire = match field.kind {
        Type::Bytes if operation.bytes == BytesAs::Body => "<body>",
        _ if field.wire == "*" => "<script-parameter>",
        _ => field.wire,
    };
    parameters
        .split_whitespace()
        .any(|name| match name.strip_suffix('*') {
            Some(prefix) => wire.starts_with(prefix),
            None => wire == name,
        })
}

#[test]
fn maas_reads_every_field_of_every_write() {
    let lines = PARAMETERS.lines().filter(|line| !line.starts_with('#'));
    let table = BTreeMap::from_iter(lines.map(|line| line.split_once(':').unwrap()));

    let (mut declared, mut unread) = (BTreeSet::new(), BTreeSet::new());
    for (call, operation) in operations(maas_client::CALLS) {
        if operation.method == "GET" {
            continue;
        }
        let op = operation
            .op
            .map(|op| format!("?op={op}"))
            .unwrap_or_default();
        let key = format!("{} {}{op}", operation.method, operation.path);
        let Some(parameters) = table.get(key.as_str()) else {
            panic!("add `{key}` to the table, from its handler in MAAS");
        };
        let fields = call
            .fields()
            .filter(|field| !is_read(parameters, operation, field));
        unread.extend(fields.map(|field| (call.name, field.name)));
        declared.insert(key);
    }

    let expected = UNREAD_FIELDS.iter().map(|&(call, field, _)| (call, field));
    assert_eq!(unread, BTreeSet::from_iter(expected));
    assert_eq!(declared.len(), table.len(), "the table has unused lines");
}

/// A mock MAAS that serves the given objects, and responds to any other request with an empty object.
struct Region {
    server: MockServer,
    maas: Client,
}

impl Region {
    async fn with(objects: &[(&str, Value)]) -> Self {
        let (server, maas) = start_mock_server().await;
        let region = Self { server, maas };
        for (to, object) in objects {
            region.respond("GET", to, 200, object).await;
        }

        let empty = ResponseTemplate::new(200).set_body_json(json!({}));
        let fallback = Mock::given(any()).respond_with(empty).with_priority(9);
        fallback.mount(&region.server).await;
        region
    }

    async fn respond(&self, verb: &str, to: &str, status: u16, body: &Value) {
        let mock = Mock::given(method(verb)).and(path(format!("/MAAS/api/2.0/{to}")));
        let response = ResponseTemplate::new(status).set_body_json(body);
        mock.respond_with(response).mount(&self.server).await;
    }

    async fn call(&self, name: &str, arguments: &Value) -> Result<(), Error> {
        let arguments = CallArgs::from(arguments.as_object().unwrap().clone());
        invoke(self.maas.clone(), name, arguments).await.map(drop)
    }

    /// Returns the bodies of all writes so far.
    async fn writes(&self) -> Vec<String> {
        let requests = self.server.received_requests().await.unwrap();
        let writes = requests.iter().filter(|it| it.method.as_str() != "GET");
        writes
            .map(|it| String::from_utf8_lossy(&it.body).into_owned())
            .collect()
    }

    async fn assert_rejects(&self, name: &str, arguments: &Value, option: &str) {
        let error = self.call(name, arguments).await.unwrap_err();
        assert_eq!(error.kind(), ErrorKind::InvalidInput, "{name}: {error}");
        let start = format!("MAAS ignores `{option}`");
        assert!(error.message().starts_with(&start), "{name}: {error}");
        assert!(self.writes().await.is_empty(), "{name}");
    }
}

fn machine(system_id: &str, hostname: &str, status: NodeStatus) -> Value {
    json!({"system_id": system_id, "hostname": hostname, "status": status.number()})
}

#[tokio::test]
async fn release_many_erases_each_machine_once() {
    let region = Region::with(&[(
        "machines/aaaaaa/",
        machine("aaaaaa", "one", NodeStatus::Deployed),
    )])
    .await;

    let erase = ReleaseOptions::new().erase(true);
    let released = region
        .maas
        .machines()
        .release_many(["aaaaaa", "aaaaaa"], &erase);
    assert_eq!(released.await.unwrap(), ["aaaaaa"]);
    assert_eq!(region.writes().await, ["erase=true&quick_erase=false"]);
}

#[tokio::test(start_paused = true)]
async fn release_many_releases_nothing_if_a_check_fails() {
    let (testbed, maas) = start_testbed().await;
    let deploy = DeployOptions::new().wait(true);
    for name in ["node09", "node19"] {
        maas.machine(name).deploy(&deploy).await.unwrap();
    }
    maas.machine("node19").lock(None).await.unwrap();

    let erase = ReleaseOptions::new().erase(true);
    for (other, kind) in [
        ("node19", ErrorKind::Forbidden),
        ("static-new", ErrorKind::StateConflict),
        ("zzzzzz", ErrorKind::BadRequest),
    ] {
        let released = maas.machines().release_many(["node09", other], &erase);
        assert_eq!(released.await.unwrap_err().kind(), kind, "{other}");
    }

    let first = maas.machine("node09").get().await.unwrap();
    assert_eq!(first.status, NodeStatus::Deployed);
    testbed.stop().await;
}

#[tokio::test]
async fn release_many_names_the_machines_released_before_a_failure() {
    let region = Region::with(&[
        (
            "machines/aaaaaa/",
            machine("aaaaaa", "one", NodeStatus::Deployed),
        ),
        (
            "machines/bbbbbb/",
            machine("bbbbbb", "two", NodeStatus::Deployed),
        ),
    ])
    .await;
    region
        .respond("POST", "machines/bbbbbb/", 409, &json!("busy"))
        .await;

    let erase = ReleaseOptions::new().erase(true);
    let released = region
        .maas
        .machines()
        .release_many(["aaaaaa", "bbbbbb"], &erase);
    let error = released.await.unwrap_err();
    assert_eq!(error.details().unwrap()["released"], json!(["aaaaaa"]));
    let (label, names) = error.evidence().last().unwrap();
    assert_eq!(format!("{label}: {names}"), "already released: one");
}

#[tokio::test]
async fn options_are_sent_in_the_form_that_maas_reads() {
    let objects = [
        (
            "subnets/1/",
            json!({"id": 1, "vlan": {"id": 5001, "fabric_id": 2}}),
        ),
        ("fabrics/2/vlans/10/", json!({"id": 5007, "vid": 10})),
        ("scripts/burn", json!({"name": "burn"})),
    ];
    for (name, arguments, body) in [
        (
            "Machines.clone_to",
            json!({"source": "aaaaaa", "destinations": ["bbbbbb", "cccccc"], "storage": true}),
            "destinations=bbbbbb%2Ccccccc&interfaces=false&source=aaaaaa&storage=true",
        ),
        (
            "MachineHandle.release",
            json!({"system_id": "aaaaaa", "quick_erase": true}),
            "erase=true&quick_erase=true",
        ),
        (
            "ScriptResults.update",
            json!({"system_id": "aaaaaa", "result": 1, "include_output": false, "suppressed": true}),
            "suppressed=true",
        ),
        (
            "Scripts.update",
            json!({"name": "burn", "for_hardware": []}),
            "for_hardware=%5B%5D",
        ),
        (
            "Subnets.update",
            json!({"subnet": 1, "vid": 10}),
            "vlan=5007",
        ),
        (
            "VmHosts.create",
            json!({"kind": "lxd", "power_address": "host", "power_pass": "trust"}),
            "password=trust&power_address=host&power_pass=trust&type=lxd",
        ),
        (
            "VmHosts.create",
            json!({"kind": "virsh", "power_address": "qemu+ssh://host/system", "power_user": "me"}),
            "power_address=qemu%2Bssh%3A%2F%2Fme%40host%2Fsystem&type=virsh",
        ),
    ] {
        let region = Region::with(&objects).await;
        region.call(name, &arguments).await.unwrap();
        assert_eq!(region.writes().await, [body], "{name}");
    }
}

#[tokio::test]
async fn option_that_another_option_disables_is_rejected() {
    let region = Region::with(&[]).await;
    for (name, arguments, option) in [
        (
            "Bcaches.update",
            json!({"system_id": "aaaaaa", "bcache": 1, "backing_device": 2, "backing_partition": 3}),
            "backing_partition",
        ),
        (
            "DhcpSnippets.create",
            json!({"name": "a", "value": "b", "node": "aaaaaa", "global_snippet": true}),
            "node",
        ),
        (
            "Interfaces.link_subnet",
            json!({"system_id": "aaaaaa", "interface": 1, "mode": "auto", "ip_address": "10.0.0.9"}),
            "ip_address",
        ),
        (
            "IpAddresses.reserve",
            json!({"ip": "10.0.0.9", "subnet": "10.1.0.0/24"}),
            "subnet",
        ),
        (
            "MachineHandle.power_off",
            json!({"system_id": "aaaaaa", "stop_mode": "graceful"}),
            "stop_mode",
        ),
        (
            "MachineHandle.release",
            json!({"system_id": "aaaaaa", "erase": false, "quick_erase": true}),
            "erase",
        ),
        (
            "VmHosts.compose",
            json!({"vm_host": 1, "cores": 4, "pinned_cores": [0, 1]}),
            "cores",
        ),
    ] {
        region.assert_rejects(name, &arguments, option).await;
    }
}

#[tokio::test]
async fn option_that_the_object_ignores_is_rejected_unless_it_changes_nothing() {
    let mut allocated = machine("bbbbbb", "two", NodeStatus::Allocated);
    allocated["swap_size"] = 1000.into();
    let region = Region::with(&[
        (
            "nodes/aaaaaa/",
            machine("aaaaaa", "one", NodeStatus::Deployed),
        ),
        (
            "nodes/aaaaaa/interfaces/1/",
            json!({"id": 1, "system_id": "aaaaaa", "effective_mtu": 1500}),
        ),
        (
            "nodes/aaaaaa/blockdevices/1/",
            json!({"id": 1, "system_id": "aaaaaa", "size": 4096}),
        ),
        ("machines/bbbbbb/", allocated),
        ("vm-hosts/1/", json!({"id": 1, "type": "virsh"})),
    ])
    .await;
    let mtu = |mtu: u32| json!({"system_id": "aaaaaa", "interface": 1, "mtu": mtu});
    let size = |size: u64| json!({"system_id": "aaaaaa", "device": 1, "size": size});

    for (name, arguments, option) in [
        ("Interfaces.update", mtu(9000), "mtu"),
        ("BlockDevices.update", size(8192), "size"),
        (
            "MachineHandle.deploy",
            json!({"system_id": "bbbbbb", "bridge_all": true}),
            "bridge_all",
        ),
        (
            "MachineHandle.update",
            json!({"system_id": "bbbbbb", "swap_size": null}),
            "swap_size",
        ),
        (
            "MachineHandle.set_storage_layout",
            json!({"system_id": "bbbbbb", "storage_layout": "bcache", "cache_device": 2}),
            "cache_device",
        ),
        (
            "VmHosts.compose",
            json!({"vm_host": 1, "hugepages_backed": true}),
            "hugepages_backed",
        ),
    ] {
        region.assert_rejects(name, &arguments, option).await;
    }

    region.call("Interfaces.update", &mtu(1500)).await.unwrap();
    region
        .call("BlockDevices.update", &size(4096))
        .await
        .unwrap();
}

#[tokio::test]
async fn admin_option_is_rejected_for_other_users() {
    let region =
        Region::with(&[("users/", json!({"is_local": true, "is_superuser": false}))]).await;
    let arguments =
        json!({"architecture": "amd64", "mac_addresses": ["52:54:00:00:00:01"], "deployed": true});
    region
        .assert_rejects("Machines.create", &arguments, "deployed")
        .await;
}

#[tokio::test]
async fn maas_with_entitlements_decides_on_an_admin_option_itself() {
    let user = json!({"is_local": true, "is_superuser": false});
    let region = Region::with(&[
        ("users/", user),
        ("version/", json!({"version": "3.8.0"})),
        ("machines/", json!({"system_id": "aaaaaa"})),
    ])
    .await;
    let arguments =
        json!({"architecture": "amd64", "mac_addresses": ["52:54:00:00:00:01"], "deployed": true});
    region.call("Machines.create", &arguments).await.unwrap();
}

#[tokio::test]
async fn option_of_a_newer_maas_is_rejected() {
    let region = Region::with(&[("version/", json!({"version": "2.9.2"}))]).await;
    for (name, arguments) in [
        (
            "Domains.create",
            json!({"name": "lab", "forward_dns_servers": ["10.0.0.2"]}),
        ),
        (
            "Machines.allocate",
            json!({"system_id": ["aaaaaa", "bbbbbb"]}),
        ),
    ] {
        let error = region.call(name, &arguments).await.unwrap_err();
        assert_eq!(error.kind(), ErrorKind::ServerTooOld, "{name}: {error}");
    }

    let keep_vms = json!({"vm_host": 1, "decompose": false});
    region
        .assert_rejects("VmHosts.delete", &keep_vms, "decompose")
        .await;
}

#[tokio::test]
async fn image_content_must_match_its_checksum() {
    let region = Region::with(&[]).await;
    let image = json!({"name": "golden", "architecture": "amd64/generic", "content": "abc", "sha256": "00"});
    let error = region
        .call("BootResources.create", &image)
        .await
        .unwrap_err();
    assert!(error.message().contains("does not match"), "{error}");
    assert!(region.writes().await.is_empty());
}

#[tokio::test]
async fn unknown_script_of_a_new_machine_is_reported() {
    let region = Region::with(&[]).await;
    let (new, refusal) = (
        machine("aaaaaa", "one", NodeStatus::New),
        json!({"testing_scripts": ["unknown"]}),
    );
    region.respond("POST", "machines/", 200, &new).await;
    region
        .respond("POST", "machines/aaaaaa/", 400, &refusal)
        .await;

    let arguments =
        json!({"architecture": "amd64", "mac_addresses": [], "testing_scripts": ["typo"]});
    let error = region
        .call("Machines.create", &arguments)
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::BadRequest, "{error}");
}

#[tokio::test]
async fn rack_controller_test_waits_for_the_result() {
    let rack = |status: i64| json!({"system_id": "aaaaaa", "testing_status": status});
    let (pending, failed) = (rack(0), rack(3));
    let region = Region::with(&[("rackcontrollers/aaaaaa/", failed)]).await;
    region
        .respond("POST", "rackcontrollers/aaaaaa/", 200, &pending)
        .await;

    let arguments = json!({"system_id": "aaaaaa", "wait": true});
    let tested = region.call("RackControllers.test", &arguments).await;
    assert_eq!(tested.unwrap_err().kind(), ErrorKind::FailedState);
}

#[tokio::test(start_paused = true)]
async fn deploy_any_creates_the_requested_bridges() {
    let (testbed, maas) = start_testbed().await;
    let options = DeployAny::new().deployment(DeployOptions::new().bridge_all(true));
    let deployment = maas.machines().deploy_any(&options, &WaitOptions::new());

    let interfaces = deployment.await.unwrap().machine.interface_set;
    assert!(interfaces.iter().any(|it| it.kind == InterfaceType::Bridge));
    testbed.stop().await;
}

#[tokio::test]
async fn inapplicable_option_gives_a_warning() {
    let region = Region::with(&[("version/", json!({"version": "3.6.0"}))]).await;
    let vm = json!({"system_id": "bbbbbb", "pod": {"id": 1}, "power_type": "lxd"});
    for path in ["machines/", "machines/bbbbbb/"] {
        region.respond("POST", path, 200, &vm).await;
    }

    for (name, arguments, option) in [
        (
            "IpAddresses.release",
            json!({"ip": "10.0.0.9", "discovered": true}),
            "discovered",
        ),
        (
            "MachineHandle.set_storage_layout",
            json!({"system_id": "aaaaaa", "storage_layout": "flat", "vg_name": "data"}),
            "vg_name",
        ),
        (
            "Machines.allocate",
            json!({"bridge_type": "ovs"}),
            "bridge_type",
        ),
        (
            "BootResources.create",
            json!({"name": "a", "architecture": "b", "base_image": "c"}),
            "base_image",
        ),
    ] {
        let (sender, warnings) = std::sync::mpsc::channel();
        let listener = move |warning: &str| sender.send(warning.to_owned()).unwrap();
        sdk_transport::warning::heard(listener, region.call(name, &arguments))
            .await
            .unwrap();

        let start = format!("MAAS ignores `{option}`");
        assert!(
            warnings.try_iter().any(|it| it.starts_with(&start)),
            "{name}"
        );
    }
}

#[tokio::test(start_paused = true)]
async fn only_the_erasure_of_a_ready_machine_is_refused() {
    let (_testbed, maas) = start_testbed().await;
    let deploy = DeployOptions::new().wait(true);
    maas.machine("node09").deploy(&deploy).await.unwrap();
    let erase = ReleaseOptions::new().quick_erase(true);
    let errors = [
        maas.machine("node19").release(&erase).await.unwrap_err(),
        maas.machines()
            .release_many(["node09", "node19"], &erase)
            .await
            .unwrap_err(),
    ];
    for error in errors {
        assert_eq!(error.kind(), ErrorKind::InvalidInput);
        assert!(
            error.message().contains("node19, which is Ready"),
            "{error}"
        );
    }
    let released = maas.machine("node09").release(&erase).await.unwrap();
    assert_eq!(released.status, NodeStatus::DiskErasing);
}
