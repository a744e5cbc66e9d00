//! The cluster autoscaler would remove the node of a server that is away, since nothing runs on it.

use sdk_transport::Error;
use serde_json::{Value, json};

use super::workers::Workers;
use crate::kubernetes::core_v1::{Metadata, Node};

/// With the value `true`, it leaves a Node alone.
const DISABLED: &str = "cluster-autoscaler.kubernetes.io/scale-down-disabled";
/// What the Node had there before, which may be nothing. Without it, a person has set the other one.
const BEFORE: &str = "palette-maas.scale-down-disabled";

impl Metadata {
    /// The annotations that have to change.
    fn change(&self, is_away: bool) -> Option<Value> {
        let now = self.annotations.get(DISABLED).map(|it| &**it);
        let before = self.annotations.get(BEFORE);
        match before {
            None if is_away && now != Some("true") => {
                Some(json!({DISABLED: "true", BEFORE: now.unwrap_or_default()}))
            }
            Some(before) if !is_away => {
                let before = Some(before).filter(|it| !it.is_empty());
                Some(json!({DISABLED: before, BEFORE: null}))
            }
            _ => None,
        }
    }
}

impl Workers {
    /// Has the autoscaler leave the server's Node alone while it is away, and go on with it afterwards as before.
    pub(in crate::pools) async fn keep_node(
        &self,
        system_id: &str,
        is_away: bool,
    ) -> Result<(), Error> {
        let Some(worker) = self.by_machine.get(system_id) else {
            return Ok(());
        };
        let (path, name) = ("/api/v1/nodes", &worker.node.metadata.name);
        let filter = format!("&fieldSelector=metadata.name%3D{name}");
        let nodes: Vec<Node> = self.api.list("kubernetes.nodes", path, &filter).await?;
        let node = nodes.iter().find(|node| node.metadata.name == *name);
        let Some(annotations) = node.and_then(|node| node.metadata.change(is_away)) else {
            return Ok(());
        };
        let path = format!("{path}/{name}");
        let change = json!({"metadata": {"annotations": annotations}});
        self.api.patch("kubernetes.annotate", &path, &change).await
    }
}
