//! One machine in a paused simulator, for the tests of releases and power failures.

use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};
use testbed::Testbed;

use crate::common::{MaasClient, start_paused_testbed};

/// A machine with the power type `redfish`.
pub(crate) const HOSTNAME: &str = "node03";

/// The machine, and an admin's client.
pub(crate) struct Machine {
    pub(crate) testbed: Testbed,
    pub(crate) maas: MaasClient,
    pub(crate) id: String,
}

impl Machine {
    /// Allocates the machine to `admin`, with the agent name `pool` and the annotation `role=web`.
    pub(crate) async fn new_allocated() -> Self {
        let testbed = start_paused_testbed().await;
        let maas = MaasClient::new(&testbed);
        let form = format!("name={HOSTNAME}&agent_name=pool&comment=for+the+pool");
        let allocated = maas.post_json("machines/?op=allocate", &form).await;
        let id = allocated["system_id"].as_str().unwrap().to_owned();
        let machine = Self { testbed, maas, id };
        machine
            .post_operation("set_workload_annotations", "role=web")
            .await;
        machine
    }

    /// Allocates the machine, deploys Ubuntu, and fills the disks with data.
    pub(crate) async fn new_deployed() -> Self {
        let machine = Self::new_allocated().await;
        machine
            .post_operation("deploy", "distro_series=jammy")
            .await;
        machine.advance_clock(1800).await;
        machine.testbed.region().fill_disks(HOSTNAME).unwrap();
        machine
    }

    pub(crate) fn operation_path(&self, op: &str) -> String {
        format!("machines/{}/?op={op}", self.id)
    }

    /// Runs an operation that must succeed.
    pub(crate) async fn post_operation(&self, op: &str, form: &str) -> Value {
        self.maas.post_json(&self.operation_path(op), form).await
    }

    /// Runs an operation, and returns the HTTP status and the body.
    pub(crate) async fn try_post_operation(&self, op: &str, form: &str) -> (u16, String) {
        self.maas.post_text(&self.operation_path(op), form).await
    }

    /// Returns the HTTP status of `op=query_power_state`.
    pub(crate) async fn query_power_status(&self) -> u16 {
        let request = self
            .maas
            .request(Method::GET, &self.operation_path("query_power_state"));
        request.send().await.unwrap().status().as_u16()
    }

    pub(crate) async fn advance_clock(&self, seconds: u64) {
        self.testbed
            .clock()
            .advance(Duration::from_secs(seconds))
            .await;
    }

    pub(crate) async fn enable_erasing_on_release(&self) {
        let form = "name=enable_disk_erasing_on_release&value=true";
        assert_eq!(
            self.maas.post_text("maas/?op=set_config", form).await.0,
            200
        );
    }

    /// Returns the machine's API fields, and the `agent_name` that the API does not show.
    pub(crate) async fn read_fields(&self) -> Value {
        let mut machine = self.maas.get(&format!("machines/{}/", self.id)).await;
        machine["agent_name"] = json!(self.testbed.region().machine(&self.id).unwrap().agent_name);
        machine
    }

    /// Asserts the fields that `expected` lists.
    pub(crate) async fn assert_fields(&self, expected: Value) {
        let machine = self.read_fields().await;
        let fields = expected.as_object().unwrap().keys();
        let actual: Value = fields
            .map(|field| (field.clone(), machine[field].clone()))
            .collect();
        assert_eq!(actual, expected);
    }

    /// Returns the type and description of the events that are attributed to a user, oldest first.
    pub(crate) async fn events_by_user(&self, user: &str) -> Vec<String> {
        let path = format!("events/?op=query&level=DEBUG&id={}&owner={user}", self.id);
        let page = self.maas.get(&path).await;
        let events = page["events"].as_array().unwrap().iter().rev();
        let text = |event: &Value, field: &str| event[field].as_str().unwrap().to_owned();
        events
            .map(|event| format!("{}: {}", text(event, "type"), text(event, "description")))
            .collect()
    }

    /// Returns how many of the machine's disks were erased by a release.
    pub(crate) fn count_erased_disks(&self) -> usize {
        let disks = self.testbed.region().disks(HOSTNAME).unwrap();
        disks
            .iter()
            .filter(|disk| disk.wiped_by.as_deref() == Some("disk erasing"))
            .count()
    }
}
