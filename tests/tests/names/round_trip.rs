//! Lists objects with awkward names on the simulator, and gets, updates and deletes each by its name.

use sdk_transport::definition::name_of;
use serde_json::Value;
use testbed::Testbed;

use crate::awkward_names::{Call, FrontEnd, run_round_trip, send};

impl FrontEnd for Testbed {
    async fn json(&self, call: &Call) -> Result<Value, String> {
        send(self, call)
            .await
            .map_err(|error| error.report().to_string())
    }

    async fn names(&self, call: &Call) -> Result<Vec<String>, String> {
        let objects = match self.json(call).await? {
            Value::Array(objects) => objects,
            object => vec![object],
        };
        let names = objects
            .iter()
            .filter_map(|object| name_of(object).or(object["filename"].as_str()));
        Ok(names.map(str::to_owned).collect())
    }
}

#[tokio::test]
async fn listed_names_work_in_every_call() {
    let testbed = Testbed::builder().healthy(true).start().await.unwrap();
    run_round_trip(&testbed, &testbed).await;
}
