//! Read-only compatibility checks. Makes each read call once, and records errors and unknown response fields.

mod assumption;
mod clusters;
mod features;
mod gateways;
mod profiles;
mod sample;

use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use sdk_transport::definition::{Answer, Api, CallArgs, Type, find};
use sdk_transport::{Error, ErrorKind};
use serde_json::{Map, Value, json};

pub use self::assumption::{Finding, Verdict};
#[doc(hidden)]
pub use self::features::describe_maas_features;
use crate::guarded_requests::read_by_name;
use crate::problem::none_if_not_found;

/// The oldest MAAS version that this package was tested with.
pub const OLDEST_MAAS: (u32, u32) = (2, 9);
/// The newest MAAS version that this package was tested with.
pub const NEWEST_MAAS: (u32, u32) = (3, 8);

/// The result of one call, or of the test of one assumption.
#[derive(Debug)]
pub struct Made {
    /// The name of the call, such as `cluster.get`.
    pub name: String,
    /// The duration of the call.
    pub took: Duration,
    /// The error of the call, or of the first response item that could not be decoded.
    pub error: Option<Error>,
    /// Response fields that this version does not know, such as `Subnet.colour`. They are harmless.
    pub unknown: BTreeSet<String>,
    /// What the existing objects say about an assumption. `None` for a call.
    pub finding: Option<Finding>,
}

/// Makes calls in sequence and records their results. A failure does not stop later calls.
#[derive(Debug)]
pub struct Calls {
    /// The results so far.
    pub made: Vec<Made>,
    report: fn(&Made),
}

impl Calls {
    /// Creates an empty list. `report` is called with each result.
    pub const fn new(report: fn(&Made)) -> Self {
        let made = Vec::new();
        Self { made, report }
    }

    /// Makes and records a call. Returns its value if it succeeds.
    pub async fn make<T>(
        &mut self,
        name: &str,
        call: impl Future<Output = Result<T, Error>>,
    ) -> Option<T> {
        let started = Instant::now();
        let outcome = call.await;
        self.record_call_result(name, started, outcome, BTreeSet::new())
    }

    /// Makes a call by name, such as `Clusters.list`, and looks for unknown fields. Reads only the first page of a
    /// list.
    async fn probe<A: Api>(&mut self, client: &A, call: &str, keys: Value) -> Option<Value> {
        let started = Instant::now();
        let mut unknown = BTreeSet::new();
        let outcome = async {
            let (_, entry) = find::<A>(call)?;
            let response = call_api_by_name(client, call, keys).await?;
            collect_unknown_fields(&entry.definition.answer, &response, &mut unknown);
            Ok(response)
        };
        let outcome = outcome.await;
        self.record_call_result(&format_call_name::<A>(call), started, outcome, unknown)
    }

    async fn probe_each<A: Api>(&mut self, client: &A, calls: &[&str], keys: Value) {
        for call in calls {
            self.probe(client, call, keys.clone()).await;
        }
    }

    fn record_call_result<T>(
        &mut self,
        name: &str,
        started: Instant,
        outcome: Result<T, Error>,
        unknown: BTreeSet<String>,
    ) -> Option<T> {
        let (value, error) = match outcome {
            Ok(value) => (Some(value), None),
            Err(error) => (None, Some(error)),
        };
        self.record(Made {
            name: name.to_owned(),
            took: started.elapsed(),
            error,
            unknown,
            finding: None,
        });
        value
    }

    fn record(&mut self, made: Made) {
        (self.report)(&made);
        self.made.push(made);
    }

    /// Returns the number of failed calls.
    #[must_use]
    pub fn failed(&self) -> usize {
        self.made.iter().filter(|made| made.error.is_some()).count()
    }

    /// Returns whether the server is unreachable or rejects the API key, so that no further call can succeed.
    #[must_use]
    pub fn is_cut_off(&self) -> bool {
        let mut errors = self.made.iter().filter_map(|made| made.error.as_ref());
        errors.any(|error| {
            matches!(
                error.kind(),
                ErrorKind::Connect | ErrorKind::Tls | ErrorKind::Unauthorized
            )
        })
    }
}

fn format_call_name<A: Api>(call: &str) -> String {
    let (class, function) = call.split_once('.').unwrap_or(("", call));
    let mut blocks = A::BLOCKS.iter().filter(|block| block.class == class);
    match blocks.find_map(|block| block.accessor) {
        Some(accessor) => format!("{accessor}.{function}"),
        None => function.to_owned(),
    }
}

async fn call_api_by_name<A: Api>(client: &A, call: &str, keys: Value) -> Result<Value, Error> {
    let keys = match keys {
        Value::Object(keys) => keys,
        _ => Map::new(),
    };
    let read = |text: &str| {
        serde_json::from_str::<Value>(text).map_err(|error| Error::decode(error.to_string()))
    };
    match read_by_name(client, call, CallArgs::from(keys)).await? {
        Answer::Value(text) => read(&text),
        Answer::Elements {
            items, unreadable, ..
        } => match unreadable.into_iter().next() {
            Some(error) => Err(error),
            None => items.iter().map(|item| read(item)).collect(),
        },
    }
}

fn collect_unknown_fields(kind: &Type, value: &Value, unknown: &mut BTreeSet<String>) {
    match (kind.required().0, value) {
        (Type::List(inner) | Type::Elements(inner) | Type::Pages(inner), Value::Array(items)) => {
            for item in items {
                collect_unknown_fields(inner, item, unknown);
            }
        }
        (Type::Map(inner), Value::Object(items)) => {
            for item in items.values() {
                collect_unknown_fields(inner, item, unknown);
            }
        }
        (Type::Record(record), Value::Object(fields)) => {
            let record = record();
            for (name, value) in fields {
                match record.fields.iter().find(|field| field.name == name) {
                    Some(field) => collect_unknown_fields(&field.kind, value, unknown),
                    None => _ = unknown.insert(format!("{}.{name}", record.name)),
                }
            }
        }
        _ => {}
    }
}

/// Reads the lists that every MAAS user may see, and the details of the machine with the latest event. Returns the MAAS
/// version.
pub async fn read_maas(maas: &maas_client::Client, calls: &mut Calls) -> Option<(u32, u32)> {
    let none = || json!({});
    let version = calls.make("version", maas.version()).await;
    let version = version.and_then(|version| version.major_minor());
    calls.probe(maas, "Client.whoami", none()).await;
    if calls.is_cut_off() {
        return version;
    }

    let latest = json!({ "limit": 10 });
    let events = calls.probe(maas, "Events.query", latest).await;
    for list in [
        "Zones",
        "ResourcePools",
        "Domains",
        "Fabrics",
        "Spaces",
        "Subnets",
        "Tags",
        "BootResources",
        "Scripts",
    ] {
        calls.probe(maas, &format!("{list}.list"), none()).await;
    }

    let events = events.as_ref().and_then(|page| page["events"].as_array());
    let mut nodes = events.into_iter().flatten().map(|event| &event["node"]);
    let Some(node) = nodes.find(|node| node.as_str().is_some_and(|node| !node.is_empty())) else {
        return version;
    };

    // The event may concern a controller, so use a filter instead of `get`.
    let machine = json!({ "system_id": [node] });
    calls.probe(maas, "Machines.list", machine).await;
    let details = ["Interfaces.list", "BlockDevices.list", "ScriptResults.list"];
    let key = json!({ "system_id": node });
    calls.probe_each(maas, &details, key).await;
    version
}

/// Reads the lists that the Palette API key may see, and the details of one cluster: the one called `name`, or else the
/// first MAAS cluster. Then tests the assumptions about Palette. Returns the name of that cluster.
pub async fn read_palette(
    palette: &palette_client::Client,
    name: Option<&str>,
    calls: &mut Calls,
) -> Option<String> {
    read_palette_and_region(palette, None, name, calls).await
}

/// Like [`read_palette`], and also looks for the clusters' nodes in `maas`.
pub async fn read_palette_and_region(
    palette: &palette_client::Client,
    maas: Option<&maas_client::Client>,
    name: Option<&str>,
    calls: &mut Calls,
) -> Option<String> {
    let none = || json!({});
    calls.probe(palette, "Client.whoami", none()).await;
    if calls.is_cut_off() {
        return None;
    }

    calls.probe(palette, "Client.my_roles", none()).await;
    let tenant = palette.tenant();
    calls.probe(&tenant, "Projects.list", none()).await;
    let lists = [
        "Gateways.list",
        "CloudAccounts.list",
        "BackupLocations.list",
    ];
    calls.probe_each(palette, &lists, none()).await;

    let profiles = calls.probe(palette, "ClusterProfiles.list", none()).await;
    if let Some(profile) = profiles.as_ref().and_then(|profiles| profiles.get(0)) {
        let details = ["ClusterProfileHandle.get", "ClusterProfileHandle.variables"];
        let key = json!({ "uid": profile["metadata"]["uid"] });
        calls.probe_each(palette, &details, key).await;
    }

    let on_maas = json!({ "cloud": "maas" });
    let clusters = calls.probe(palette, "Clusters.list", on_maas).await;
    let found = match name.map(|name| json!({ "name": name })) {
        Some(key) => calls.probe(palette, "Clusters.find", key).await,
        None => clusters.and_then(|clusters| clusters.get(0).cloned()),
    };

    let cluster = found.map(|mut cluster| cluster["metadata"].take());
    if let Some(cluster) = &cluster {
        probe_cluster_endpoints(palette, &cluster["uid"], calls).await;
    }

    let samples = Box::pin(sample::read_clusters(palette, name)).await;
    Box::pin(profiles::test_assumptions(palette, &samples, calls)).await;
    Box::pin(clusters::test_assumptions(maas, &samples, calls)).await;
    Box::pin(gateways::test_assumptions(palette, calls)).await;
    cluster?["name"].as_str().map(str::to_owned)
}

async fn probe_cluster_endpoints(palette: &palette_client::Client, uid: &Value, calls: &mut Calls) {
    let key = || json!({ "uid": uid });
    let cluster = calls.probe(palette, "ClusterHandle.get", key()).await;
    for part in [
        "overview",
        "variables",
        "backups",
        "scan_schedule",
        "events",
        "notifications",
    ] {
        let call = format!("ClusterHandle.{part}");
        calls.probe(palette, &call, key()).await;
    }

    let handle = palette.cluster(uid.as_str().unwrap_or_default());
    let repave = async { none_if_not_found(handle.repave().await) };
    calls.make("cluster.repave", repave).await;

    let cluster = cluster.unwrap_or_default();
    let Some(config) = cluster["spec"]["cloud_config_ref"]["uid"].as_str() else {
        return;
    };

    let key = json!({ "uid": config });
    let pools = calls.probe(palette, "CloudConfigHandle.node_pools", key);
    let pools = pools.await.unwrap_or_default();
    for pool in pools.as_array().into_iter().flatten() {
        let key = json!({ "cloud_config_uid": config, "pool": pool["name"] });
        calls.probe(palette, "NodePoolHandle.machines", key).await;
    }
}

/// Returns the API server of the current kubeconfig context, and the proxy for it. Sends no request.
#[doc(hidden)]
#[must_use]
pub fn kubernetes_route() -> Option<(url::Url, Option<sdk_transport::route::ProxyServer>)> {
    let server = crate::kubernetes::ApiServer::discover(None).ok()?;
    Some((server.address().parse().ok()?, server.proxy().cloned()))
}
