//! Tests the assumptions about clusters and their nodes in `docs/simulation.md`.

use futures_util::{StreamExt, TryStreamExt};
use palette_client::rollout::{autoscaling_bounds, reported_readiness};
use palette_client::{Event, EventFilter, Machine, MachineState};

use super::Calls;
use super::assumption::{Assumption, is_offered};
use super::sample::SampledCluster;
use crate::deletion::cluster_of_api_server_dns_name;
use crate::palette::{StoredForms, to_observed_node};
use crate::region::{LocalClusters, OTHER_REGION, ReportedCluster};
use crate::status::count;

const ACCOUNT_NAME: Assumption = Assumption {
    name: "cluster_account_name",
    statement: "a cluster's `cloudAccountRef` has a name",
    objects: "clusters",
    fallback: Some("the name is read from the account"),
};
const GATEWAY_ANNOTATION: Assumption = Assumption {
    name: "cluster_gateway",
    statement: "a cluster has the annotation `overlordUid`",
    objects: "clusters",
    fallback: Some("the gateway is read from the account"),
};
const HEALTH: Assumption = Assumption {
    name: "cluster_health",
    statement: "a running cluster's overview has `status.health`",
    objects: "running clusters",
    fallback: Some("its health follows from its nodes"),
};
const SETTINGS: Assumption = Assumption {
    name: "cluster_settings",
    statement: "Palette stores each setting as it was sent",
    objects: "clusters with annotations of palette-maas",
    fallback: Some("plans ignore the differences in `palette-maas/stored-as`"),
};
const DNS_NAME: Assumption = Assumption {
    name: "cluster_dns_name",
    statement: "the API server's DNS name is the cluster's name and six characters",
    objects: "clusters with an API server",
    fallback: Some("only the machines identify the region"),
};
const EVENTS: Assumption = Assumption {
    name: "cluster_events",
    statement: "a cluster's events can be listed, newest first",
    objects: "clusters",
    fallback: Some("the progress log omits events"),
};
const REPAVE_STATUS: Assumption = Assumption {
    name: "cluster_repave_status",
    statement: "the status of a repave can be read",
    objects: "clusters with a repave",
    fallback: Some("a pending repave counts as replacing all nodes"),
};
const SUMMARY_PROFILES: Assumption = Assumption {
    name: "cluster_summary",
    statement: "a search lists all profiles of a cluster",
    objects: "clusters",
    fallback: Some("`status` reads the Kubernetes version from the cluster"),
};
const ADMIN_KUBECONFIG: Assumption = Assumption {
    name: "cluster_kubeconfig",
    statement: "this user may download the admin kubeconfig",
    objects: "running clusters",
    fallback: Some("`kubeconfig`, `service` and `repair` need `cluster.adminKubeconfigDownload`"),
};
const AUTOSCALED_SIZE: Assumption = Assumption {
    name: "pool_size",
    statement: "the size of an autoscaled pool follows its nodes",
    objects: "autoscaled pools above their minimum",
    fallback: Some("plans count the nodes"),
};
const NODE_HOSTNAME: Assumption = Assumption {
    name: "node_hostname",
    statement: "a running node has `spec.hostname`",
    objects: "running nodes",
    fallback: Some("its name is taken for the hostname"),
};
const NODE_READINESS: Assumption = Assumption {
    name: "node_readiness",
    statement: "a running node has `status.ready` or `status.health`",
    objects: "running nodes",
    fallback: Some("its readiness follows from the cluster's health"),
};
const NODE_REMOVAL: Assumption = Assumption {
    name: "node_removal",
    statement: "a pool lists no deleted node",
    objects: "nodes",
    fallback: Some("deleted nodes are ignored"),
};
const NODE_REGION: Assumption = Assumption {
    name: "node_region",
    statement: "MAAS shows that a cluster's nodes are its machines",
    objects: "clusters with nodes",
    fallback: Some(
        "commands refuse them with E_OTHER_REGION, which is right for a cluster of another region",
    ),
};

/// The assumptions that only a change can show, each with that change.
const NEEDS_CHANGE: [(&str, &str, &str); 5] = [
    (
        "cluster_limits",
        "Palette accepts any name of up to 63 characters, an empty pool and any patch schedule",
        "needs a new cluster",
    ),
    (
        "pool_version_skew",
        "a pool may skip any number of upgrades",
        "needs an upgrade",
    ),
    (
        "cluster_validation",
        "validation accepts the clusters that creation accepts",
        "needs a new cluster",
    ),
    (
        "cluster_search",
        "the search drops a cluster when it is deleted",
        "needs a deletion",
    ),
    (
        "pool_annotations",
        "changing a pool's labels, taints or annotations replaces no node",
        "needs an update",
    ),
];

pub(super) async fn test_assumptions(
    maas: Option<&maas_client::Client>,
    samples: &[SampledCluster],
    calls: &mut Calls,
) {
    test_fields(samples, calls);
    test_routes(samples, calls).await;
    test_pool_sizes(samples, calls);
    test_nodes(samples, calls);
    match maas {
        Some(maas) => test_region(maas, samples, calls).await,
        None => calls.skip(
            NODE_REGION.name,
            NODE_REGION.statement,
            "needs a connection to MAAS",
        ),
    }
    for (name, statement, reason) in NEEDS_CHANGE {
        calls.skip(name, statement, reason);
    }
}

fn test_fields(samples: &[SampledCluster], calls: &mut Calls) {
    // An imported cluster has neither an account nor a gateway.
    let accounts = samples.iter().filter_map(|sample| {
        let account = sample.config.as_ref()?.spec.cloud_account_ref.as_ref()?;
        Some((sample, account))
    });
    calls.test(
        &ACCOUNT_NAME,
        accounts
            .clone()
            .map(|(_, account)| !account.name.is_empty()),
    );
    calls.test(
        &GATEWAY_ANNOTATION,
        accounts.map(|(sample, _)| sample.cluster.metadata.gateway_uid().is_some()),
    );

    let running = samples.iter().filter(|sample| sample.is_running());
    let health =
        running.filter_map(|sample| Some(sample.overview.as_ref()?.status.health.as_ref()));
    calls.test(
        &HEALTH,
        health.map(|health| health.is_some_and(|health| !health.state.is_empty())),
    );

    let annotations = samples
        .iter()
        .map(|sample| &sample.cluster.metadata.annotations);
    let annotations = annotations.filter(|annotations| {
        annotations
            .keys()
            .any(|key| key.starts_with("palette-maas/"))
    });
    calls.test(
        &SETTINGS,
        annotations.map(|annotations| StoredForms::from_annotations(annotations).0.is_empty()),
    );

    let has_all = |sample: &SampledCluster| {
        sample.summary.profiles().len() == sample.cluster.spec.profiles.len()
    };
    calls.test(&SUMMARY_PROFILES, samples.iter().map(has_all));

    let is_generated = |sample: &SampledCluster| {
        let name = cluster_of_api_server_dns_name(api_host(sample)?);
        Some(name == Some(&sample.cluster.metadata.name))
    };
    calls.test(&DNS_NAME, samples.iter().filter_map(is_generated));
}

fn api_host(sample: &SampledCluster) -> Option<&str> {
    Some(&sample.cluster.status.as_ref()?.api_endpoints.first()?.host)
}

async fn test_routes(samples: &[SampledCluster], calls: &mut Calls) {
    const EVENT_COUNT: usize = 20;
    let mut event_results = Vec::new();
    let mut repave_results = Vec::new();
    let mut kubeconfig_results = Vec::new();

    for sample in samples {
        let handle = sample.palette.cluster(&sample.cluster.metadata.uid);
        let events = handle
            .events(&EventFilter::newest_first())
            .take(EVENT_COUNT);
        let events: Result<Vec<Event>, _> = events.try_collect().await;
        let is_sorted = events.iter().all(|events| {
            let times = events.iter().map(|event| event.metadata.creation_timestamp);
            times.rev().is_sorted()
        });
        event_results.extend(is_offered(&events).map(|is_offered| is_offered && is_sorted));

        let status = sample.cluster.status.as_ref();
        if status
            .and_then(|status| status.repave.as_ref()?.state.as_ref())
            .is_some()
        {
            repave_results.extend(is_offered(&handle.repave().await));
        }

        // The response is a credential, so one cluster is enough.
        if sample.is_running() && kubeconfig_results.is_empty() {
            kubeconfig_results.extend(is_offered(&handle.admin_kubeconfig().await));
        }
    }

    calls.test(&EVENTS, event_results);
    calls.test(&REPAVE_STATUS, repave_results);
    calls.test(&ADMIN_KUBECONFIG, kubeconfig_results);
}

fn test_pool_sizes(samples: &[SampledCluster], calls: &mut Calls) {
    let mut results = Vec::new();
    for sample in samples {
        for pool in sample
            .config
            .iter()
            .flat_map(|config| &config.spec.node_pools)
        {
            let machines = sample.machines.iter();
            let nodes = count(machines.filter(|(name, machine)| {
                *name == pool.name && machine.state() == Some(&MachineState::Running)
            }));
            // One further node may belong to a rolling update.
            let bounds = autoscaling_bounds(pool).filter(|(min, _)| nodes > min + 1);
            results.extend(bounds.map(|(min, _)| pool.size > min));
        }
    }
    calls.test(&AUTOSCALED_SIZE, results);
}

fn test_nodes(samples: &[SampledCluster], calls: &mut Calls) {
    let machines = samples.iter().flat_map(|sample| &sample.machines);
    let machines = machines.map(|(_, machine)| machine);
    let is_running = |machine: &&Machine| machine.state() == Some(&MachineState::Running);
    let running = machines.clone().filter(is_running);

    calls.test(
        &NODE_HOSTNAME,
        running
            .clone()
            .map(|machine| !machine.spec.hostname.is_empty()),
    );
    calls.test(
        &NODE_READINESS,
        running.map(|machine| reported_readiness(machine).is_some()),
    );
    calls.test(&NODE_REMOVAL, machines.map(|machine| !is_deleted(machine)));
}

fn is_deleted(machine: &Machine) -> bool {
    machine.state() == Some(&MachineState::Deleted)
}

async fn test_region(maas: &maas_client::Client, samples: &[SampledCluster], calls: &mut Calls) {
    let local = LocalClusters::default();
    let mut results = Vec::new();
    for sample in samples {
        let machines = sample
            .machines
            .iter()
            .filter(|(_, machine)| !is_deleted(machine));
        let nodes: Vec<_> = machines
            .map(|(pool, machine)| to_observed_node(pool, machine))
            .collect();
        let metadata = &sample.cluster.metadata;
        let cluster = ReportedCluster {
            uid: &metadata.uid,
            name: &metadata.name,
            api_host: api_host(sample).unwrap_or_default(),
            nodes: &nodes,
        };

        let checked = local.check(maas, &cluster).await;
        if checked.is_err_and(|error| error.code() == OTHER_REGION) {
            results.push(false);
        } else if local.contains(cluster.uid) {
            results.push(true);
        }
    }
    calls.test(&NODE_REGION, results);
}
