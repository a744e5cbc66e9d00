//! Input formats that the region accepts, and how it parses them.

use reqwest::Method;
use serde_json::{Value, json};

use crate::common::{MaasClient, start_paused_testbed};
use crate::hardware::machine::Machine;

#[tokio::test]
async fn storage_constraint_is_parsed_as_a_list_of_disks() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let allocate = "machines/?op=allocate";
    let machine = maas
        .post_json(allocate, "dry_run=true&storage=root:50(ssd),400.5")
        .await;
    let found = machine["constraints_by_type"]["storage"].as_object();
    assert!(
        found.is_some_and(|found| found.contains_key("root")),
        "{machine}"
    );
    let too_large = maas
        .post_text(allocate, "dry_run=true&storage=400000000.5")
        .await;
    assert_eq!(too_large.0, 409, "{}", too_large.1);
    for bad in ["nonsense:x(y", "root:", "a b:5", "5,", "root:5(x)y"] {
        let (status, text) = maas.post_text(allocate, &format!("storage={bad}")).await;
        assert_eq!(status, 400, "{bad}: {text}");
        assert!(text.contains("Malformed storage constraint"), "{text}");
    }
}

#[tokio::test]
async fn mac_address_formats_are_normalized() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let create = "architecture=amd64/generic&power_type=manual&mac_addresses=";
    for (spelling, address) in [
        ("52-54-00-AA-00-04", "52:54:00:aa:00:04"),
        ("525400aa0005", "52:54:00:aa:00:05"),
        ("5254.00aa.0006", "52:54:00:aa:00:06"),
        ("52:54:0:aa:0:7", "52:54:00:aa:00:07"),
    ] {
        let form = format!("{create}{spelling}");
        let machine = maas.post_json("machines/", &form).await;
        assert_eq!(machine["interface_set"][0]["mac_address"], address);
    }
    for bad in [
        "zz",
        "52:54:00:aa:00",
        "52:54:00:aa:00:zz",
        "52::00:aa:00:04",
    ] {
        let (status, text) = maas.post_text("machines/", &format!("{create}{bad}")).await;
        assert_eq!(status, 400, "{bad}: {text}");
        assert!(text.contains("is not a valid MAC address"), "{text}");
    }
}

#[tokio::test]
async fn sizes_are_parsed_and_formatted_like_maas() {
    let testbed = start_paused_testbed().await;
    let machine = Machine::new(&testbed, "node03");
    for (name, size) in [
        ("one", 100_000_000_000),
        ("two", 100_000_000_000),
        ("three", 248_461_000_000),
    ] {
        machine.add_disk(name, size).await;
    }
    let raid = machine
        .post(
            "raids/",
            "name=md0&level=raid-1&block_devices=one&block_devices=two",
        )
        .await;
    assert_eq!(
        (&raid["size"], &raid["human_size"]),
        (&json!(99_999_868_928_u64), &json!("100.0 GB"))
    );
    let group = machine
        .post("volume-groups/", "name=vg&block_devices=three")
        .await;
    assert_eq!(
        (
            &group["size"],
            &group["human_size"],
            &group["human_used_size"]
        ),
        (
            &json!(248_453_791_744_u64),
            &json!("248.5 GB"),
            &json!("0 bytes")
        )
    );
    let maas = MaasClient::new(&testbed);
    let id = testbed
        .region()
        .machine_named("node04")
        .expect("node04")
        .system_id;
    let layout = format!("machines/{id}/?op=set_storage_layout");
    let machine = maas
        .post_json(&layout, "storage_layout=flat&root_size=5G")
        .await;
    let partitions = machine["boot_disk"]["partitions"].as_array();
    let root = partitions.and_then(|all| all.last()).expect("a partition");
    assert_eq!(root["size"], 5_000_000_000_u64 / 4_194_304 * 4_194_304);
    let (status, text) = maas
        .post_text(&layout, "storage_layout=flat&root_size=abc")
        .await;
    assert_eq!(status, 400, "{text}");
}

#[tokio::test]
async fn a_scripts_metadata_is_read_from_its_comments() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let script = "#!/bin/sh\n# --- Start MAAS 1.0 script metadata ---\n# name: disk\n# tags: a, b\n# timeout: 00:05:00\n# packages: {apt: [fio, jq]}\n\
        # parameters:\n#   storage:\n#     type: storage\n#     allow_list: true\n# for_hardware:\n# - pci:8086:1918\n# --- End MAAS 1.0 script metadata ---\ntrue\n";
    let send = async |script: &str| {
        let body = url::form_urlencoded::Serializer::new(String::new())
            .append_pair("name", "disk")
            .append_pair("script", script)
            .finish();
        maas.post_json("scripts/", &body).await
    };
    let read = send(script).await;
    let fields = ["name", "timeout", "packages", "parameters", "for_hardware"];
    assert_eq!(
        fields.map(|field| read[field].clone()),
        [
            json!("disk"),
            json!("0:05:00"),
            json!({"apt": ["fio", "jq"]}),
            json!({"storage": {"type": "storage", "allow_list": true}}),
            json!(["pci:8086:1918"]),
        ]
    );
    let tags = read["tags"].as_array().expect("tags");
    assert!(
        tags.contains(&json!("a")) && tags.contains(&json!("b")),
        "{tags:?}"
    );
}

#[tokio::test]
async fn multipart_fields_may_be_written_in_base64() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let send = async |path: &str, body: &str| -> String {
        let request = maas
            .request(Method::POST, path)
            .header("Content-Type", "multipart/form-data; boundary=b")
            .body(body.to_owned());
        let answer = request.send().await.expect("answer");
        assert!(answer.status().is_success(), "{path}: {body}");
        answer.text().await.expect("text")
    };
    let allocate = async |body: &str| -> Value {
        let machine = send("machines/?op=allocate", body).await;
        serde_json::from_str(&machine).expect("JSON")
    };
    let body = "--b\r\nContent-Transfer-Encoding: base64\r\nContent-Disposition: form-data; name=\"cpu_count\"\r\n\r\nOA==\r\n\r\n--b\r\n\
                Content-Disposition: form-data; name=\"pool\"\r\n\r\npool-a\r\n--b--\r\n";
    assert_eq!(allocate(body).await["hostname"], "node03");
    let file = "--b\r\nContent-Disposition: form-data; name=\"filename\"\r\n\r\nnotes\r\n--b\r\n\
                Content-Disposition: form-data; name=\"file\"; filename=\"u\"\r\n\r\n#!/bin/sh\r\n--b--\r\n";
    send("files/", file).await;
    let content = maas.request(Method::GET, "files/?op=get&filename=notes");
    let content = content.send().await.expect("answer").text().await;
    assert_eq!(content.expect("text"), "#!/bin/sh");
    for empty in ["", "--b--\r\n", "--b\r\n\r\n--b--"] {
        assert_eq!(allocate(empty).await["status_name"], "Allocated");
    }
}

#[tokio::test]
async fn paths_are_routed_to_their_endpoints() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let status = async |method: Method, path: &str| {
        let answer = maas.request(method, path).send().await.expect("answer");
        answer.status().as_u16()
    };
    assert_eq!(status(Method::GET, "zones/").await, 200);
    assert_eq!(status(Method::GET, "nope/").await, 404);
    let subnet = maas.get("subnets/1/").await;
    let cidr = subnet["cidr"].as_str().expect("cidr");
    assert_eq!(maas.get(&format!("subnets/{cidr}/")).await, subnet);
    let allocated = maas.post_json("machines/op-allocate", "name=node05").await;
    assert_eq!(allocated["hostname"], "node05");
}

#[tokio::test]
async fn new_partition_gets_a_v4_uuid() {
    let testbed = start_paused_testbed().await;
    let machine = Machine::new(&testbed, "node03");
    let disk = machine
        .post("blockdevices/sdb/partitions/", "size=10G")
        .await;
    let uuid = disk["uuid"].as_str().expect("uuid");
    assert_eq!(uuid.len(), 36);
    assert_eq!(&uuid[14..15], "4", "the version");
    assert!("89ab".contains(&uuid[19..20]), "the variant");
}

#[tokio::test]
async fn script_output_downloads_as_tar_xz() {
    let testbed = start_paused_testbed().await;
    let machine = Machine::new(&testbed, "node03");
    let path = machine.path("results/current-commissioning/?op=download&filetype=tar.xz");
    let request = MaasClient::new(&testbed).request(Method::GET, &path);
    let answer = request.send().await.expect("answer");
    assert_eq!(answer.status(), 200);
    let archive = answer.bytes().await.expect("bytes");
    // The xz header ends with two flag bytes and their four-byte checksum.
    assert!(archive.starts_with(b"\xfd7zXZ\0\0\0\xff\x12\xd9\x41"));
    assert!(archive.ends_with(b"YZ") && archive.len().is_multiple_of(4));
}
