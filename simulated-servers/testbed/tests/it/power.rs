//! Operations that power off a running OS in MAAS 3.7.3. See `_stop`, `start_testing` and `start_rescue_mode` in
//! `src/maasserver/models/node.py`, and `power_on` in `src/provisioningserver/drivers/power`.

use std::time::Duration;

use serde_json::json;
use testbed::Testbed;

use crate::common::{MaasClient, http_client, start_paused_testbed};

#[tokio::test]
async fn history_records_which_machine_a_request_powered_off() {
    let testbed = start_paused_testbed().await;
    let (maas, region, clock) = (MaasClient::new(&testbed), testbed.region(), testbed.clock());
    let id = region.machine_named("node03").unwrap().system_id;
    let path = format!("machines/{id}/");
    let hour = Duration::from_secs(3600);
    let act = async |op: &str, form: &str| {
        maas.post_json(&format!("{path}?op={op}"), form).await;
        let request = testbed.history().requests().pop().unwrap();
        clock.advance(hour).await;
        request.power_cut
    };
    let deployed = act("deploy", "distro_series=jammy").await;
    assert_eq!(deployed, None);
    let (soft, tests) = ("stop_mode=soft", "testing_scripts=memtester");
    for (kind, op, form, is_cut) in [
        ("ipmi", "power_off", soft, false),
        ("ipmi", "power_off", "", true),
        ("redfish", "power_off", soft, true),
        ("virsh", "power_off", soft, true),
        ("ipmi", "power_on", "", true),
        ("redfish", "power_on", "", true),
        ("virsh", "power_on", "", false),
        ("ipmi", "test", tests, true),
        ("virsh", "test", tests, true),
        ("ipmi", "rescue_mode", "", true),
    ] {
        let power = format!("power_type={kind}&power_parameters_skip_check=true");
        maas.put_json(&path, &power).await;
        for is_on in [false, true] {
            region.set_power(&id, is_on).unwrap();
            let expected = (is_on && is_cut).then(|| "node03".to_owned());
            let told = format!("{kind}: {op} {form} while it is on: {is_on}");
            assert_eq!(act(op, form).await, expected, "{told}");
            if op == "rescue_mode" {
                assert_eq!(act("exit_rescue_mode", "").await, None);
            }
            let machine = maas.get(&path).await;
            assert_eq!(machine["status_name"], "Deployed", "{told}");
        }
    }
    region.set_power(&id, true).unwrap();
    assert_eq!(act("release", "").await, None);
}

/// Uses the control API, as a stub for `ssh … poweroff` in any language would.
#[tokio::test]
async fn control_api_simulates_an_os_shutdown() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let region = testbed.region();
    let id = region.machine_named("node03").unwrap().system_id;
    region.allocate(&id, "admin", "").unwrap();
    region.deploy(&id, "jammy").unwrap();
    testbed.clock().advance(Duration::from_secs(3600)).await;
    let control = format!("{}/_testbed", testbed.palette_url());
    let change = http_client().put(format!("{control}/machines/node03/power"));
    let body = json!({"on": false}).to_string();
    let answer = change.body(body).send().await.unwrap();
    assert_eq!(answer.status().as_u16(), 204);
    let query = format!("machines/{id}/?op=query_power_state");
    assert_eq!(maas.get(&query).await["state"], "off");
    let history = http_client().get(format!("{control}/history")).send().await;
    let history: serde_json::Value = history.unwrap().json().await.unwrap();
    let mut history = history.as_array().unwrap().iter();
    assert!(history.all(|request| request["power_cut"].is_null()));
}

/// A deployed machine, and the path of its API resource.
async fn start_with_deployed_machine() -> (Testbed, MaasClient, String) {
    let testbed = start_paused_testbed().await;
    let (maas, region) = (MaasClient::new(&testbed), testbed.region());
    let id = region.machine_named("node03").unwrap().system_id;
    region.allocate(&id, "admin", "").unwrap();
    region.deploy(&id, "jammy").unwrap();
    testbed.clock().advance(Duration::from_secs(3600)).await;
    (testbed, maas, format!("machines/{id}/"))
}

/// MAAS queries each BMC every five minutes: `src/maasserver/rpc/nodes.py`.
#[tokio::test]
async fn stored_power_state_lags_until_the_next_query() {
    let (testbed, maas, path) = start_with_deployed_machine().await;
    testbed.region().shut_down("node03").unwrap();
    assert_eq!(maas.get(&path).await["power_state"], "on");
    testbed.clock().advance(Duration::from_secs(300)).await;
    assert_eq!(maas.get(&path).await["power_state"], "off");
}

/// See `src/maasserver/compose_preseed.py`, and `release_auto_ips` in `src/maasserver/models/signals/nodes.py`.
#[tokio::test]
async fn machine_powers_off_after_reporting_test_results() {
    for (fails, status) in [(false, "Deployed"), (true, "Failed testing")] {
        let (testbed, maas, path) = start_with_deployed_machine().await;
        let (region, clock) = (testbed.region(), testbed.clock());
        let address = maas.get(&path).await["ip_addresses"][0].clone();
        assert!(address.is_string());
        if fails {
            region.fail_test("node03", "memtester", "bad bit", None);
        }
        maas.post_json(&format!("{path}?op=power_off"), "").await;
        let tests = "testing_scripts=memtester";
        maas.post_json(&format!("{path}?op=test"), tests).await;
        while maas.get(&path).await["status_name"] == "Testing" {
            clock.advance(Duration::from_secs(10)).await;
        }
        let query = format!("{path}?op=query_power_state");
        assert_eq!(maas.get(&query).await["state"], "on");
        clock.advance(Duration::from_secs(30)).await;
        assert_eq!(maas.get(&path).await["power_state"], "on");
        assert_eq!(maas.get(&query).await["state"], "off");
        let machine = maas.get(&path).await;
        assert_eq!(machine["status_name"], status);
        let addresses = machine["ip_addresses"].as_array().unwrap();
        assert_eq!(addresses.contains(&address), !fails);
    }
}

/// See `src/maasserver/api/gone.py` on MAAS's main branch.
#[tokio::test]
async fn maas_4_responds_with_410_for_vm_hosts() {
    let testbed = start_paused_testbed().await;
    testbed.region().upgrade_to_maas_4();
    let maas = MaasClient::new(&testbed);
    assert_eq!(maas.get("version/").await["version"], "4.0.0");
    for path in ["vm-hosts/", "pods/", "vm-clusters/"] {
        let response = maas.request(reqwest::Method::GET, path).send().await;
        assert_eq!(response.unwrap().status(), 410, "{path}");
    }
}
