//! Labels by which somebody asks for something on a node, and what is answered there.

use http::Method;
use jiff::Timestamp;
use lifecycle_core::Millis;
use sdk_transport::{Error, ErrorKind};
use serde_json::{Map, Value, json};

use super::{Worker, Workers};
use crate::problem::tolerate;

/// Events of nodes, which belong to no namespace, stand in this one.
const EVENTS: &str = "/api/v1/namespaces/default/events";

impl Workers {
    /// The value of a label on the node of a machine.
    pub(in crate::pools) fn label(&self, system_id: &str, key: &str) -> Option<&str> {
        let worker = self.by_machine.get(system_id)?;
        worker.node.metadata.labels.get(key).map(|value| &**value)
    }

    pub(in crate::pools) async fn take_label_away(
        &self,
        system_id: &str,
        key: &str,
    ) -> Result<(), Error> {
        let Some(Worker { node, .. }) = self.by_machine.get(system_id) else {
            return Ok(());
        };
        let labels = Map::from_iter([(key.to_owned(), Value::Null)]);
        let change = json!({"metadata": {"labels": labels}});
        self.api.patch_node(node, &change).await
    }

    /// Writes an event of the node of a machine, if this user may: `kubectl describe node` shows it.
    pub(in crate::pools) async fn say(
        &self,
        system_id: &str,
        reason: &str,
        message: &str,
        now_ms: Millis,
    ) -> Result<(), Error> {
        let Some(Worker { node, .. }) = self.by_machine.get(system_id) else {
            return Ok(());
        };
        let name = &node.metadata.name;
        let now = Timestamp::from_millisecond(now_ms).unwrap_or_default();
        let now = now.strftime("%Y-%m-%dT%H:%M:%SZ").to_string();
        let event = json!({
            "apiVersion": "v1",
            "kind": "Event",
            "metadata": {"generateName": format!("{name}."), "namespace": "default"},
            "involvedObject": {"apiVersion": "v1", "kind": "Node", "name": name, "uid": node.metadata.uid},
            "type": "Warning",
            "reason": reason,
            "message": message,
            "source": {"component": "palette-maas"},
            "firstTimestamp": now,
            "lastTimestamp": now,
            "count": 1,
        });
        let call = self.api.build_call(
            "kubernetes.create_event",
            Method::POST,
            EVENTS,
            Some(&event),
        )?;
        tolerate(&[ErrorKind::Forbidden], self.api.execute(&call).await).map(drop)
    }
}
