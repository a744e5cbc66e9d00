//! An approved upgrade of a Palette cluster, whose process was interrupted.

use std::collections::BTreeMap;
use std::time::Duration;

use lifecycle_driver::APPROVAL_NEEDED;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use testbed::palette::ClusterSummary;

use super::fixture::read_field;
use crate::support::profiles_fixture::ProfilesFixture;

const NAME: &str = "01e37fc1/approved-upgrade";

#[derive(Deserialize)]
struct StoredRequest {
    method: String,
    path: String,
    query: String,
    body: Option<Value>,
}

/// A cluster that runs the old version, with the document of the new version.
struct Upgrade {
    lab: ProfilesFixture,
    old_nodes: Vec<String>,
}

impl Upgrade {
    async fn start() -> Self {
        let mut lab = ProfilesFixture::start().await;
        lab.fields = read_field(NAME, "/applied_document");
        let nodes = lab.apply().await.unwrap().look.nodes;
        let old_nodes = nodes.into_iter().map(|node| node.uid).collect();

        lab.fields = read_field(NAME, "/document");
        Self { lab, old_nodes }
    }

    fn cluster(&self) -> ClusterSummary {
        let mut clusters = self.lab.testbed.palette().clusters().into_iter();
        clusters.find(|cluster| cluster.name == "shop").unwrap()
    }

    /// Reads a stored value, and gives it the UIDs of this simulator.
    fn read<T: DeserializeOwned>(&self, pointer: &str) -> T {
        let mut uids = BTreeMap::from_iter(self.lab.testbed.palette().profile_versions());
        uids.insert("cluster".to_owned(), self.cluster().uid);

        let mut text = read_field::<Value>(NAME, pointer).to_string();
        for (name, stored) in read_field::<BTreeMap<String, String>>(NAME, "/uids") {
            text = text.replace(&stored, &uids[&name]);
        }
        serde_json::from_str(&text).unwrap()
    }

    /// Sends `count` of the stored requests, which save the approval, change the profile and approve the repave.
    async fn send_requests(&self, count: usize) {
        let requests: [StoredRequest; 3] = self.read("/requests");
        for request in requests.into_iter().take(count) {
            let method = request.method.parse().unwrap();
            let query = Vec::from_iter(request.query.split_once('='));
            let palette = &self.lab.palette;
            let sent = palette.call(method, &request.path, &query, request.body);
            sent.await.unwrap();
        }
    }

    fn count_old_nodes(&self) -> usize {
        let nodes = self.cluster().nodes.into_iter();
        nodes
            .filter(|node| self.old_nodes.contains(&node.uid))
            .count()
    }

    async fn wait_for_old_nodes(&self, count: usize) {
        let clock = self.lab.testbed.clock();
        for _ in 0..600 {
            if self.count_old_nodes() <= count {
                break;
            }
            clock.advance(Duration::from_secs(60)).await;
        }
        assert_eq!(self.count_old_nodes(), count);
    }

    /// Applies the document without an approval, and asks the simulator for the outcome.
    async fn assert_resumes(&self) {
        let applied = self.lab.apply().await.unwrap();
        assert_eq!(applied.look.kubernetes_version.as_deref(), Some("1.33.4"));

        let cluster = self.cluster();
        let size = self.old_nodes.len();
        assert_eq!(self.count_old_nodes(), 0);
        assert_eq!((cluster.nodes.len(), cluster.node_count), (size, size));
        for node in &cluster.nodes {
            assert!(node.is_ready && !node.is_outdated, "{node:?}");
        }
        self.lab.assert_up_to_date().await;
    }
}

#[tokio::test]
async fn upgrade_that_is_halfway_resumes_without_approval_and_replaces_every_old_node() {
    let upgrade = Upgrade::start().await;
    upgrade.send_requests(3).await;
    upgrade
        .wait_for_old_nodes(read_field(NAME, "/remaining_old_nodes"))
        .await;
    assert_eq!(
        upgrade.cluster().settings["annotations"],
        upgrade.read::<Value>("/annotations")
    );

    upgrade.assert_resumes().await;
}

#[tokio::test]
async fn stored_approval_covers_the_requests_that_were_not_sent() {
    for sent in [1, 2] {
        let upgrade = Upgrade::start().await;
        let unapproved = upgrade.lab.apply().await.unwrap_err();
        assert_eq!(unapproved.code(), APPROVAL_NEEDED);

        upgrade.send_requests(sent).await;
        upgrade.assert_resumes().await;
    }
}
