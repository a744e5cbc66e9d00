//! Edits of machine pools.

use std::collections::BTreeSet;
use std::net::TcpListener;

use lifecycle_core::spec::{POOLS_FIELDS, Replaces};
use lifecycle_driver::pools::{PoolDriver, PoolsDocument, PoolsPreview};
use maas_client::UpdateSubnet;
use sdk_transport::ErrorKind;
use serde_json::Value;
use tempfile::TempDir;
use testbed::Testbed;
use testbed::maas::MachineChange;
use tokio::sync::broadcast::Receiver;

use super::machine_pools_test_cases::{PORT_PLACEHOLDER, full_document};
use super::saved_plans::Target;
use super::test_case::{Baseline, Edit, Expected, apply_patch, check_equal};
use crate::support::fake_kubernetes::FakeKubernetes;
use crate::support::request_history::write_summaries;
use crate::support::simulated_time::{maas_client, testbed_builder, watch_options};
use lifecycle_driver::any::AnyDriver;

/// Machine pools that are up to date with their document.
pub(crate) struct EditFixture {
    testbed: Testbed,
    driver: PoolDriver,
    document: Value,
    before: Baseline,
    folder: TempDir,
    machines: Receiver<MachineChange>,
    _kubernetes: FakeKubernetes,
}

impl EditFixture {
    async fn start(before: &Baseline) -> Self {
        let testbed = testbed_builder().start().await.unwrap();
        let client = maas_client(&testbed);
        // Move the simulated subnets to loopback addresses, so that the test can listen on them.
        for (number, subnet) in client.subnets().list().await.unwrap().iter().enumerate() {
            let own = UpdateSubnet::new()
                .cidr(format!("127.78.{number}.0/24"))
                .gateway_ip(format!("127.78.{number}.1"));
            client.subnets().update(subnet.id, &own).await.unwrap();
        }
        let folder = tempfile::tempdir().unwrap();
        let kubernetes = FakeKubernetes::start().await;
        kubernetes.sync_with_deployments(&testbed);
        kubernetes.write_kubeconfig(&folder.path().join("workers.kubeconfig"));
        let mut document = full_document();
        apply_patch(&mut document, &before.created);
        let fixture = Self {
            driver: PoolDriver::new(client).watch(watch_options()),
            document,
            before: before.clone(),
            folder,
            machines: testbed.region().subscribe(),
            _kubernetes: kubernetes,
            testbed,
        };
        let file = fixture.to_pools_file(&fixture.document);
        fixture.driver.apply(&file).await.unwrap();
        fixture.testbed.history().clear();
        fixture
    }

    /// Reuses the previous fixture if it has this baseline and received no writes. Otherwise starts a new one.
    pub(crate) async fn reuse_or_start(before: &Baseline, previous: &mut Option<Self>) -> Self {
        match previous.take() {
            Some(previous)
                if previous.before == *before && write_summaries(&previous.testbed).is_empty() =>
            {
                previous
            }
            _ => Self::start(before).await,
        }
    }

    fn to_pools_file(&self, document: &Value) -> PoolsDocument {
        let path = self.folder.path().join("pools.yaml");
        PoolsDocument::parse(&document.to_string(), path.to_str().unwrap()).unwrap()
    }

    /// Hostnames of the machines that have left the Deployed state since the last call.
    fn take_released_hostnames(&mut self) -> BTreeSet<String> {
        let mut released = BTreeSet::new();
        while let Ok(change) = self.machines.try_recv() {
            if change.from == "Deployed" {
                let machine = self.testbed.region().machine(&change.system_id);
                released.insert(machine.unwrap().hostname);
            }
        }
        released
    }

    pub(crate) fn to_target(&self) -> Target<'_> {
        Target {
            driver: AnyDriver::Pools(Box::new(self.driver.clone())),
            document: &self.document,
            file: self.folder.path().join("pools.yaml").display().to_string(),
            count_writes: Box::new(|| write_summaries(&self.testbed).len()),
        }
    }

    /// Applies an edit. The error describes how the result differs from the preview.
    pub(crate) async fn verify(&mut self, edit: &Edit) -> Result<(), String> {
        let (mut document, mut listeners) = (self.document.clone(), Vec::new());
        apply_patch(&mut document, &edit.change);
        let status = self.driver.status("lab").await.unwrap();
        if document.pointer("/pools/0/ready/port") == Some(&PORT_PLACEHOLDER.into()) {
            let free = TcpListener::bind("127.0.0.1:0").unwrap();
            let port = free.local_addr().unwrap().port();
            let addresses = status.nodes.iter().flat_map(|node| &node.addresses);
            let addresses: BTreeSet<&String> = addresses.collect();
            let addresses = addresses.into_iter();
            listeners.extend(addresses.map(|it| TcpListener::bind((&**it, port)).unwrap()));
            document["pools"][0]["ready"]["port"] = port.into();
        }
        if let Err(error) = PoolsDocument::parse(&document.to_string(), "pools.yaml") {
            let names_it = error
                .to_string()
                .contains(edit.field.rsplit('/').next().unwrap());
            let is_right = edit.expected == Expected::Refused && names_it;
            return is_right.then_some(()).ok_or_else(|| error.to_string());
        }
        let file = self.to_pools_file(&document);
        let preview = self.driver.preview(&file).await;
        let preview = match preview {
            // Files that the document refers to are read first.
            Err(error) if error.kind() == ErrorKind::InvalidInput => {
                let applied = self.driver.apply(&file).await.map_err(|it| it.kind());
                let refusal = applied.map(drop);
                return check_equal("without the file", &refusal, &Err(ErrorKind::InvalidInput));
            }
            preview => preview.map_err(|error| format!("no preview: {error}"))?,
        };
        let is_feasible = edit.expected != Expected::Refused;
        if preview.feasible != is_feasible {
            return Err(format!("the preview says: {preview}"));
        }
        self.take_released_hostnames();
        let applied = self.driver.apply(&file).await;
        let released = self.take_released_hostnames();
        if !preview.feasible {
            let Err(refusal) = applied else {
                return Err(format!(
                    "is carried out although the preview says: {preview}"
                ));
            };
            let blocker = &preview.blockers[0];
            if !refusal.to_string().contains(&blocker.message) {
                return Err(format!("refused with {refusal}, announced with {blocker}"));
            }
            return check_equal(
                "requests before the refusal",
                &*write_summaries(&self.testbed),
                &[],
            );
        }
        applied.map_err(|error| format!("fails: {error}"))?;
        let announced: BTreeSet<String> = preview.releases.iter().cloned().collect();
        check_equal("machines that went", &released, &announced)?;
        self.check_preview_against_table(edit, &document, &preview)?;

        let sent = write_summaries(&self.testbed);
        let again = self.driver.preview(&file).await;
        let again = again.map_err(|error| format!("afterwards, no preview: {error}"))?;
        if !again.feasible || !again.steps.is_empty() || !again.releases.is_empty() {
            return Err(format!("afterwards, something is left: {again}"));
        }
        let applied = self.driver.apply(&file).await;
        applied.map_err(|error| format!("afterwards: {error}"))?;
        check_equal(
            "requests afterwards",
            &write_summaries(&self.testbed)[sent.len()..],
            &[],
        )?;
        drop(listeners);
        self.check_describe_replaces_nothing(&document).await
    }

    /// Checks that the output of `describe` replaces no machine. MAAS does not return user data, so it is added first.
    async fn check_describe_replaces_nothing(&self, document: &Value) -> Result<(), String> {
        let described = self
            .driver
            .describe(document["name"].as_str().unwrap())
            .await;
        // Pools are discovered through their machines, so empty pools cannot be described.
        if document["pools"]
            .as_array()
            .unwrap()
            .iter()
            .all(|pool| pool["size"] == 0)
        {
            let described = described.map(drop).map_err(|error| error.kind());
            return check_equal(
                "the description of nothing",
                &described,
                &Err(ErrorKind::NotFound),
            );
        }
        let described = described.map_err(|error| error.to_string())?;
        let mut described = serde_json::to_value(described).unwrap();
        for pool in described["pools"].as_array_mut().unwrap() {
            let mut pools = document["pools"].as_array().unwrap().iter();
            let first = pools.find(|first| first["name"] == pool["name"]).unwrap();
            pool["user_data"] = first["user_data"].clone();
        }
        let preview = self.driver.preview(&self.to_pools_file(&described)).await;
        let preview = preview.map_err(|error| format!("as described: {error}"))?;
        check_equal("machines that go as described", &*preview.releases, &[])
    }

    /// Checks that machines are replaced if the field table says so, and that otherwise only surplus machines are
    /// released.
    fn check_preview_against_table(
        &self,
        edit: &Edit,
        document: &Value,
        preview: &PoolsPreview,
    ) -> Result<(), String> {
        let size = |document: &Value| -> u64 {
            let pools = document["pools"].as_array().unwrap().iter();
            let bound = |pool: &Value, name: &str| pool[name].as_u64();
            let sizes = pools.map(|pool| {
                let least = bound(pool, "min_size").unwrap_or(0);
                let most = bound(pool, "max_size").unwrap_or(u64::MAX);
                pool["size"].as_u64().unwrap().clamp(least, most)
            });
            sizes.sum()
        };
        let surplus = size(&self.document).saturating_sub(size(document));
        let row = POOLS_FIELDS.iter().find(|(field, _)| *field == edit.field);
        let replaces = row.unwrap().1 != Replaces::Nothing && edit.expected == Expected::ByTable;
        let is_new = edit.variant == "new pool";
        let is_right = if replaces && !is_new {
            !preview.releases.is_empty()
        } else {
            preview.releases.len() as u64 == surplus
        };
        is_right
            .then_some(())
            .ok_or_else(|| format!("not by the table of fields: {preview}"))
    }
}
