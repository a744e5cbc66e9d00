//! Tests the request that each call builds, without a server.

#![allow(clippy::unwrap_used)]

use std::{collections::BTreeMap, sync::Arc};

use maas_client::{
    AllocateOptions, Body, Client, CommaList, CreateResourcePool, CreateSubnet, CreateZone,
    DeployOptions, Error, ErrorKind, EventFilter, Fields, MachineFilter, MachineUpdate, Method,
    NodeStatus, Patch, PowerOffOptions, PowerOnOptions, PowerParameters, PowerState, RdnsMode,
    RecordedTransport, ReleaseOptions, ResponseLog, ScriptFilter, UpdateResourcePool, UpdateSubnet,
    UpdateZone, WaitOptions,
    definition::{CallArgs, Field, Type, operations},
};

use serde_json::{Map, Value, json};

type Request = http::Request<bytes::Bytes>;

/// Asserts at compile time that a future is `Send`.
fn assert_send<F: Future + Send>(future: F) -> F {
    future
}

/// Sends each call with its options set, and returns its error and request. All calls fail, because the transport has
/// no responses.
async fn send_all_calls(maas: &Client, transport: &RecordedTransport) -> Vec<(Error, Request)> {
    let (mut errors, mut before) = (Vec::new(), 0);
    let mut sent = |error: Option<Error>| {
        // Some calls request the version first, and some read the object after an error.
        let mut requests = transport.requests().split_off(before);
        before += requests.len();
        let of_version = |request: &Request| request.uri().path().ends_with("/version/");
        let own = requests.iter().position(|request| !of_version(request));
        errors.push((error.unwrap(), requests.swap_remove(own.unwrap_or(0))));
    };
    macro_rules! send {
        ($($call:expr),* $(,)?) => { $(sent(assert_send($call).await.err());)* };
    }
    let filter = MachineFilter::new()
        .hostname(["node01", "node02"])
        .system_id("p77gwg")
        .mac_address("52:54:00:00:01:01")
        .zone("zone-a")
        .not_zone("zone-b")
        .pool("prod")
        .not_pool("default")
        .tags(["ssd", "gpu"])
        .not_tags("old")
        .status([NodeStatus::Ready, NodeStatus::FailedReleasing])
        .owner("admin")
        .power_state(PowerState::Off)
        .architecture("amd64")
        .domain("maas")
        .agent_name("c1")
        .min_cpu(8)
        .min_memory_mib(32_768)
        .storage("root:50(ssd)")
        .interfaces("nic0:space=dmz")
        .subnets("name:lab-ten");
    let allocate = AllocateOptions::new()
        .hostname("node01")
        .system_id("p77gwg")
        .architecture(["amd64", "arm64"])
        .min_cpu(8)
        .min_memory_mib(32_768)
        .min_cpu_speed_mhz(2000)
        .tags("ssd")
        .not_tags("old")
        .zone("az1")
        .not_zone("az2")
        .pool("prod")
        .not_pool("default")
        .storage("root:50,data:400")
        .interfaces("nic0:space=dmz;nic1:fabric=lab")
        .subnets("cidr:10.10.0.0/24")
        .not_subnets("space:x")
        .fabrics("fabric-lab")
        .not_fabrics("fabric-0")
        .agent_name("c1")
        .comment("a & b")
        .bridge_all(true)
        .bridge_type("ovs")
        .bridge_stp(false)
        .bridge_fd(15)
        .dry_run(true)
        .verbose(false);
    let deploy = DeployOptions::new()
        .distro_series("jammy")
        .hwe_kernel("ga-22.04")
        .user_data("#cloud-config")
        .agent_name("c1")
        .comment("go")
        .bridge_all(false)
        .bridge_type("standard")
        .bridge_stp(true)
        .bridge_fd(0)
        .ephemeral(true)
        .install_kvm(false)
        .register_vmhost(false)
        .enable_hw_sync(true)
        .enable_kernel_crash_dump(true)
        .vcenter_registration(false)
        .license_key(maas_client::Secret::new("XXXX-YYYY"));
    let release = ReleaseOptions::new()
        .comment("done")
        .erase(true)
        .secure_erase(true)
        .quick_erase(false)
        .force(false)
        .scripts(CommaList::from(["wipe", "check"]))
        .extra("wipe_passes", "3");
    let update = MachineUpdate::new()
        .hostname("rec1")
        .domain("maas")
        .description(Patch::Clear)
        .zone("zone-a")
        .pool("prod")
        .architecture("amd64/generic")
        .min_hwe_kernel(Patch::Clear)
        .swap_size(0_u64)
        .power_type("ipmi")
        .power_parameters(PowerParameters::new().with("power_pass", "pw\"1"))
        .disable_ipv4(false);
    let machine = maas.machine("p77gwg");
    let notes = BTreeMap::from([
        ("palette-maas.cluster".to_owned(), "c1".to_owned()),
        ("old".to_owned(), String::new()),
    ]);
    send!(
        maas.version(),
        maas.whoami(),
        maas.machines().list(&filter),
        maas.machines().allocate(&allocate),
        maas.machines()
            .release_many(["p77gwg", "fpy8qd"], &ReleaseOptions::new().comment("done")),
        machine.get(),
        machine.update(&update),
        machine.delete(),
        machine.deploy(&deploy),
        machine.deploy(&DeployOptions::new()),
        machine.release(&release),
        machine.abort(Some("stop")),
        machine.power_on(&PowerOnOptions::new().user_data("x").comment("y")),
        machine.power_off(&PowerOffOptions::new().stop_mode("soft").comment("y")),
        machine.query_power_state(),
        machine.power_parameters(),
        machine.lock(Some("mine")),
        machine.unlock(None),
        machine.mark_broken(Some("bad fan")),
        machine.mark_fixed(None),
        machine.set_owner_data(&notes),
        machine.set_workload_annotations(&notes),
        machine.wait_deployed(&WaitOptions::new()),
        machine.wait_ready(&WaitOptions::new()),
        machine.wait_released(&WaitOptions::new()),
        machine.wait_status(NodeStatus::Broken, &WaitOptions::new()),
    );
    let subnet = CreateSubnet::new()
        .name("ten")
        .description("d")
        .vlan(5001)
        .fabric(1)
        .gateway_ip("10.0.0.1")
        .dns_servers(CommaList::from(["10.0.0.2", "10.0.0.3"]))
        .rdns_mode(RdnsMode::Enabled)
        .active_discovery(false)
        .allow_dns(true)
        .allow_proxy(false)
        .managed(true)
        .disabled_boot_architectures(CommaList::from("uefi_arm64"));
    let changed = UpdateSubnet::new()
        .name("eleven")
        .gateway_ip(Patch::Clear)
        .dns_servers(CommaList::from(["10.0.0.2"]))
        .rdns_mode(RdnsMode::Disabled)
        .managed(false);
    send!(
        maas.zones().list(),
        maas.zones().get("az 1"),
        maas.zones()
            .create("az1", &CreateZone::new().description("ü & co")),
        maas.zones().update(
            "az1",
            &UpdateZone::new().name("az2").description(Patch::Clear)
        ),
        maas.zones().delete("az1"),
        maas.resource_pools().list(),
        maas.resource_pools().get(0),
        maas.resource_pools()
            .create("prod", &CreateResourcePool::new()),
        maas.resource_pools()
            .update(0, &UpdateResourcePool::new().description("")),
        maas.resource_pools().delete(3),
        maas.subnets().list(),
        maas.subnets().get("10.10.0.0/24"),
        maas.subnets().create("10.0.0.0/24", &subnet),
        maas.subnets().update("name:ten", &changed),
        maas.subnets().delete("4", None),
        maas.subnets().reserved_ip_ranges("1"),
        maas.subnets().unreserved_ip_ranges("ip:10.20.0.9"),
        maas.subnets().statistics("2001:db8::/64"),
        maas.events().query(
            &EventFilter::new()
                .hostname("node01")
                .system_id("p77gwg")
                .zone("az1")
                .owner("admin")
                .level("DEBUG")
                .limit(5_u32)
                .after(7)
                .before(9)
        ),
        maas.call(
            Method::GET,
            "/MAAS/api/2.0/scripts/smartctl-validate",
            &Fields::new().with("op", "download"),
            None
        ),
        maas.call(
            Method::POST,
            "files/",
            &Fields::new(),
            Some(Body::Form(Fields::new().with("name", "a b")))
        ),
    );
    errors
}

#[tokio::test]
async fn every_operation_sends_what_the_api_wants() {
    let transport = Arc::new(RecordedTransport::new());
    let maas = Client::builder("http://10.11.12.13:5240/MAAS")
        .api_key("consumer:token:secret".parse().unwrap())
        .shared_transport(transport.clone())
        .build()
        .unwrap()
        .with_response_log(ResponseLog::default());
    let lines: Vec<_> = send_all_calls(&maas, &transport)
        .await
        .iter()
        .map(|(error, request)| {
            let body = String::from_utf8_lossy(request.body());
            let operation = error.operation().unwrap();
            let mut line = format!("{operation}: {} {}", request.method(), request.uri());
            for field in body.split('&').filter(|field| !field.is_empty()) {
                line.push_str("\n    ");
                line.push_str(field);
            }
            line
        })
        .collect();
    insta::assert_snapshot!(lines.join("\n"));
}

/// Returns a sample value of a type, as the language bindings would pass it.
fn sample_value(kind: &Type) -> Value {
    match kind.required().0 {
        Type::Boolean => true.into(),
        Type::Integer | Type::Count | Type::Number => 7.into(),
        Type::Time => "2026-01-31T12:00:00Z".into(),
        Type::Secrets => json!({"power_address": "10.0.0.1"}),
        Type::Map(kind) => json!({"sample": sample_value(kind)}),
        Type::List(kind) => json!([sample_value(kind)]),
        Type::Record(record) => {
            let fields = record().fields.iter();
            fields
                .map(|field| (field.name.to_owned(), sample_value(&field.kind)))
                .collect()
        }
        Type::Choice(choices) => choices().values[0].label.into(),
        _ => "sample".into(),
    }
}

/// Every argument must appear in the request, including arguments that no other test covers.
#[test]
fn every_argument_is_sent() {
    for (call, operation) in operations(maas_client::CALLS) {
        let block = maas_client::CALLS.iter().find(|block| {
            block
                .calls
                .iter()
                .any(|entry| std::ptr::eq(&raw const entry.definition, call))
        });
        let class = block.unwrap().class;
        let keys = maas_client::CALLS
            .iter()
            .filter(|block| block.class == class)
            .flat_map(|block| block.keys);
        // The plain and base64 forms of a field are mutually exclusive.
        let fields = || {
            call.fields()
                .filter(|field| !field.name.ends_with("_base64"))
        };
        let given: Map<String, Value> = keys
            .chain(fields())
            .map(|field| (field.name.to_owned(), sample_value(&field.kind)))
            .collect();
        let request = call
            .request(operation, CallArgs::from(given))
            .unwrap()
            .unwrap();
        let files = request.files.unwrap_or_default();
        let body = request.body.unwrap_or_default();
        for field in fields() {
            let is_in_path = ["{", "{+"]
                .iter()
                .any(|brace| operation.path.contains(&format!("{brace}{}}}", field.name)));
            let wire = match field.kind.required().0 {
                Type::Map(Type::Text) => "sample",
                _ => field.wire,
            };
            let is_sent = is_in_path
                || body.contains_key(wire)
                || request.query.iter().any(|(name, _)| name == wire)
                || files.iter().any(|(name, _)| *name == wire);
            assert_eq!(
                is_sent,
                !field.is_local(),
                "{}: whether `{}` is sent",
                call.name,
                field.name
            );
        }
    }
}

/// MAAS ignores an empty filter value, so an unset variable would select every machine.
#[test]
fn every_list_filter_rejects_empty_strings() {
    let mut lists = 0;
    for (call, operation) in operations(maas_client::CALLS) {
        let in_path = operation.path.split('{').skip(1).map(|part| {
            let name = part.split('}').next().unwrap();
            (name.trim_start_matches('+').to_owned(), "sample".into())
        });
        let in_path: Map<String, Value> = in_path.collect();
        for argument in call.arguments {
            let conditions = match argument.kind {
                Type::Record(record) => {
                    let is_filter = record().input.as_ref().is_some_and(|input| input.filter);
                    if is_filter { record().fields } else { &[] }
                }
                // An optional list of objects is also a filter: omitting it selects all objects.
                Type::Optional(Type::List(_)) if !argument.of.is_empty() => {
                    std::slice::from_ref(argument)
                }
                _ => &[],
            };
            let is_list =
                |field: &&Field| matches!(field.kind.required().0, Type::List(_) | Type::CommaList);
            for field in conditions.iter().filter(is_list) {
                lists += 1;
                for empty in [json!([""]), json!(["a", " "]), json!("a,"), json!("")] {
                    let mut given = in_path.clone();
                    given.insert(field.name.to_owned(), empty);
                    let refused = call.request(operation, CallArgs::from(given)).err();
                    let error = refused.unwrap_or_else(|| panic!("{}: {}", call.name, field.name));
                    let named = error.message().starts_with(&format!("`{}` ", field.name));
                    assert!(named && error.message().contains("empty"), "{error}");
                }
            }
        }
    }
    assert!(lists > 50, "{lists}");
}

#[tokio::test]
async fn empty_filter_value_is_rejected_before_sending() {
    let transport = Arc::new(RecordedTransport::new());
    let maas = Client::builder("http://10.11.12.13:5240/MAAS")
        .api_key("consumer:token:secret".parse().unwrap())
        .shared_transport(transport.clone())
        .build()
        .unwrap();
    let machines = maas.machines();
    let none = MachineFilter::new().tags([""]);
    let description = json!({"pool": "other"});
    let errors = [
        machines.list(&none).await.err(),
        machines
            .allocate(&AllocateOptions::new().tags(""))
            .await
            .err(),
        machines
            .apply_each(&none, description.as_object().unwrap())
            .await
            .err(),
        maas.scripts()
            .list(&ScriptFilter::new().filters([""]))
            .await
            .err(),
    ];
    for error in errors {
        assert_eq!(error.unwrap().kind(), ErrorKind::InvalidInput);
    }
    assert_eq!(transport.requests().len(), 0);
}
