//! Read-only gateway queries: preflight checks and status.

use std::time::Duration;

use jiff::Timestamp;
use jiff::fmt::rfc2822;
use lifecycle_core::spec::ignored_fields::ignored_gateway_values;
use lifecycle_core::spec::tree::Positions;
use lifecycle_core::spec::{ClusterDocument, GatewayDocument};
use lifecycle_core::{Code, Machine, ManagedBy, can_resize_gateway, duration_text};
use palette_client::{Client, Gateway};
use sdk_transport::{Error, ErrorKind, ResponseLog, RetryPolicy};
use tokio::net::lookup_host;
use url::Url;

use super::bootstrap::check_bootstrap_cluster;
use super::installed_account::{check_installed_account, check_installed_key};
use super::network::check_proxy;
use super::{MIN_DISK_GIB, context_for_gateway, gateway_maas_credentials, to_cluster_document};
use crate::document::empty_value_errors;
use crate::document::secrets::rate_unset_secret;
use crate::gate::masks::find_masks;
use crate::inventory::MaasInventory;
use crate::inventory::cluster_moves::predict_moves;
use crate::inventory::reservations::check_protected_for_creation;
use crate::inventory::sent_constraints::machines_matching_sent_constraints;
use crate::palette::commands::preflight::{failed_maas_login_checks, failed_palette_login_checks};
use crate::palette::context::Context;
use crate::palette::counted;
use crate::palette::observe::cluster::{fetch_cluster, find_gateway};
use crate::palette::observe::inventory::format_palette_user;
use crate::palette::observe::watch::poll_status_once;
use crate::palette::plan::effects::creation_effect;
use crate::palette::plan::sections::cluster_settings::check_managed_by_palette;
use crate::palette::store::cluster::build_warning;
use crate::palette::store::gateway_cluster::adapt_problem_to_gateway;
use crate::palette::store::node_pool_spec::gib_to_gb;
use crate::preflight::capacity::check_machines;
use crate::preflight::constraints::excluded_machines_problem;
use crate::preflight::ignored_fields::{refuse_ignored_values, replace_warnings};
use crate::preflight::network::check_network;
use crate::preflight::{is_ip_address_error_code, resources};
use crate::{Check, CheckName, Preflight, Problem, Status};

/// With a larger clock skew, certificates and signed requests start to be rejected.
const MAX_CLOCK_SKEW: Duration = Duration::from_secs(60);

pub(crate) async fn preflight_gateway(
    context: &Context,
    gateway: &GatewayDocument,
    positions: &Positions,
) -> Preflight {
    let mut cluster = to_cluster_document(gateway);
    let machines = &mut cluster.control_plane.machines;
    machines.min_disk_gb = machines.min_disk_gb.max(gib_to_gb(MIN_DISK_GIB));

    let maas_log = ResponseLog::default();
    let palette_log = ResponseLog::default();
    let started = context.clock.now();
    let maas = context
        .maas
        .map(|maas| maas.with_response_log(maas_log.clone()));
    // `check_gateway_endpoints` reports an invalid URL or key.
    let scoped = context_for_gateway(context, gateway).unwrap_or_else(|_| context.clone());
    let palette = scoped.palette.with_response_log(palette_log.clone());
    let (mut maas, palette, dns, endpoint_checks) = tokio::join!(
        maas.read(|maas| MaasInventory::fetch(maas, &cluster, &context.forecast)),
        fetch_user_and_gateway(&scoped, &palette, gateway),
        check_endpoint_dns(context, gateway),
        check_gateway_endpoints(context, gateway),
    );
    let ended = context.clock.now();

    let existing = palette.as_ref().ok().and_then(|(_, existing)| *existing);
    let mut checks = vec![check_gateway_document(
        context,
        gateway,
        positions,
        existing.is_none_or(|existing| existing.size == 0),
    )];
    checks.extend(endpoint_checks);

    match &mut maas {
        Ok(inventory) => {
            checks.push(match existing.filter(|existing| existing.has_account) {
                Some(_) => Box::pin(check_stored_key(&scoped, gateway)).await,
                None => check_maas_api_key(context, gateway, inventory.as_ref()),
            });
            if let Some(size @ 1..) = existing.map(|existing| existing.size) {
                cluster.control_plane.size = gateway.size.saturating_sub(size);
                // The existing nodes and the API endpoint already have their addresses.
                let subnets = inventory
                    .iter_mut()
                    .flat_map(|inventory| &mut inventory.subnets);
                for subnet in subnets.flatten() {
                    subnet.free_ips += size + 1;
                }
            }
        }
        Err(error) => checks.extend(failed_maas_login_checks(error)),
    }

    match &palette {
        Ok((user, existing)) => {
            checks.push(Check::passed(CheckName::PaletteKey, user.clone()));
            checks.push(check_gateway_name(gateway, *existing));
            if gateway.proxy.is_some() && existing.is_none_or(|existing| existing.size == 0) {
                let problems = Box::pin(check_proxy(&scoped, gateway)).await;
                let summary = if problems.iter().any(Problem::is_error) {
                    "the proxy cannot be set"
                } else {
                    "gets the proxy settings"
                };
                checks.push(Check::new(CheckName::ClusterProfile, summary, problems));
            }
        }
        Err(error) => {
            checks.extend(failed_palette_login_checks(error));
            let reason = "requires access to Palette";
            checks.push(Check::skipped(CheckName::Name, reason));
        }
    }

    if existing.is_none() {
        checks.extend(Box::pin(check_bootstrap_cluster(&scoped, &gateway.name)).await);
    }
    checks.push(dns);
    let logs = [("MAAS", &maas_log), ("Palette", &palette_log)];
    checks.push(check_clock_skew(&logs, started, ended));

    let maas = maas.ok().flatten();
    match &maas {
        Some(inventory) => checks.extend([
            resources::check_domain(&cluster, inventory),
            resources::check_zone_and_pool(&cluster, inventory),
            check_gateway_machines(context, &cluster, inventory, existing),
        ]),
        None => checks.extend(
            [CheckName::Domain, CheckName::Placement, CheckName::Machines]
                .map(|name| Check::skipped(name, resources::REQUIRES_MAAS)),
        ),
    }

    cluster.control_plane.size = gateway.size;
    let (network, addresses) = check_network(&cluster, maas.as_ref(), &context.policy);
    checks.push(network);

    let problems = checks.iter_mut().flat_map(|check| &mut check.problems);
    problems.for_each(adapt_problem_to_gateway);
    Preflight::from_checks(checks, addresses).with_line_numbers(positions)
}

/// Checks the machines of the nodes to add, which is the size of `cluster`.
fn check_gateway_machines(
    context: &Context,
    cluster: &ClusterDocument,
    inventory: &MaasInventory,
    existing: Option<ExistingGateway>,
) -> Check {
    let mut sent = cluster.clone();
    // The installation request has no tags.
    if existing.is_none_or(|existing| existing.size == 0) {
        sent.control_plane.machines.tags.clear();
    }
    let machines = inventory.machines.as_deref().unwrap_or_default();
    let required = creation_effect(context, &sent).to_plan();
    context
        .forecast
        .propose(|| predict_moves(&sent, &required, &[], machines));

    let reserved = check_protected_for_creation(&sent.plan(), inventory, &context.policy);
    let check = check_machines(cluster, inventory, &context.policy, context.now_ms());
    Check::new(
        check.name,
        check.summary,
        [
            reserved,
            check.problems,
            Vec::from_iter(check_unsent_tags(cluster, &sent, machines)),
        ]
        .concat(),
    )
}

/// Returns an error if a free machine lacks a tag of `cluster` that `sent` does not have.
fn check_unsent_tags(
    cluster: &ClusterDocument,
    sent: &ClusterDocument,
    machines: &[Machine],
) -> Option<Problem> {
    let (pool, sent) = cluster
        .plan()
        .control_plane
        .zip(sent.plan().control_plane)?;
    let fitting = machines_matching_sent_constraints(&sent, machines);
    let untagged =
        fitting.filter(|machine| pool.tags.iter().any(|tag| !machine.tags.contains(tag)));
    let hint = "select the machines by resource pool or zone";
    let problem = excluded_machines_problem(
        ("/control_plane", &pool),
        "tags",
        &Vec::from_iter(untagged),
        true,
        hint,
    )?;
    let problem =
        problem.with_evidence("reason", "the request that installs a gateway has no tags");
    Some(problem).filter(Problem::is_error)
}

async fn fetch_user_and_gateway(
    context: &Context,
    palette: &Client,
    gateway: &GatewayDocument,
) -> Result<(String, Option<ExistingGateway>), Error> {
    let user = palette.whoami().await?;
    let found = find_gateway(palette, &gateway.name).await?;
    let existing = match found {
        Some(found) => Some(ExistingGateway {
            has_account: !found.spec.cloud_account_uid.is_empty(),
            size: gateway_node_count(context, &found).await?,
        }),
        None => None,
    };
    Ok((format_palette_user(&user), existing))
}

pub(crate) async fn gateway_node_count(context: &Context, gateway: &Gateway) -> Result<u32, Error> {
    let cluster = &gateway.spec.spectro_cluster_uid;
    if cluster.is_empty() {
        return Ok(0);
    }
    let pools = fetch_cluster(&context.for_tenant(), cluster).await?.pools;
    Ok(pools.iter().map(|pool| pool.size).sum())
}

async fn check_stored_key(context: &Context, document: &GatewayDocument) -> Check {
    let mut problems = Vec::new();
    if let Ok(Some(gateway)) = find_gateway(&context.palette, &document.name).await
        && gateway.is_running()
    {
        let uid = &gateway.spec.cloud_account_uid;
        problems.extend(check_installed_key(context, &document.name, uid).await);
        problems.extend(check_installed_account(context, document, uid).await);
    }
    Check::new(
        CheckName::MaasKey,
        "already stored in the gateway's cloud account",
        problems,
    )
}

fn check_maas_api_key(
    context: &Context,
    gateway: &GatewayDocument,
    inventory: Option<&MaasInventory>,
) -> Check {
    const NAME: CheckName = CheckName::MaasKey;
    let to_problem = |error: Error| Problem::from_error(&error).with_path("/maas/api_key");
    let problem = match gateway_maas_credentials(context, gateway) {
        Ok(credentials) => {
            let key = credentials.api_key.expose().parse::<maas_client::ApiKey>();
            key.err().map(to_problem)
        }
        Err(error) => Some(rate_unset_secret(
            to_problem(error),
            context.assumes_secrets,
        )),
    };
    if let Some(problem) = problem {
        return Check::new(NAME, "missing or invalid", vec![problem]);
    }
    match inventory {
        Some(inventory) => Check::passed(NAME, inventory.describe_user()),
        None => Check::skipped(NAME, resources::REQUIRES_MAAS),
    }
}

async fn check_gateway_endpoints(context: &Context, gateway: &GatewayDocument) -> Vec<Check> {
    let mut checks = Vec::new();
    if let Err(problem) = context_for_gateway(context, gateway) {
        let summary = "cannot connect with the document's settings";
        checks.push(Check::failed(CheckName::PaletteServer, summary, *problem));
    }
    let configured = gateway.maas.as_ref().map(|maas| maas.url.as_str());
    let current = context.maas.client().map(maas_client::Client::base_url);
    if let Some((configured, current)) = configured.zip(current)
        && Url::parse(configured).is_ok_and(|configured| configured.origin() != current.origin())
    {
        let client = maas_client::Client::builder(configured).retry(RetryPolicy::never());
        let version = async { client.build()?.version().await };
        if let Err(error) = version.await {
            let message = format!("cannot connect to MAAS at {configured} from this host");
            let hint = "check that the gateway's nodes can reach `maas.url`";
            let problem = build_warning(Code::Invalid, "/maas/url", message, hint)
                .with_evidence("cause", error.message());
            let summary = "`maas.url` is unreachable from this host";
            checks.push(Check::new(CheckName::MaasServer, summary, vec![problem]));
        }
    }
    checks
}

async fn check_endpoint_dns(context: &Context, gateway: &GatewayDocument) -> Check {
    let gateway_maas_url = gateway
        .maas
        .as_ref()
        .and_then(|maas| Url::parse(&maas.url).ok());
    let palette = (context.palette.base_url(), context.palette.proxy());
    let maas = context.maas.client().map(|maas| {
        (
            gateway_maas_url.as_ref().unwrap_or(maas.base_url()),
            maas.proxy(),
        )
    });

    let mut resolved = Vec::new();
    let mut problems = Vec::new();
    for (url, proxy) in std::iter::once(palette).chain(maas) {
        let Some(url::Host::Domain(host)) = url.host() else {
            continue;
        };
        match lookup_host((host, 443)).await {
            Ok(_) => resolved.push(host.to_owned()),
            Err(error) => {
                let message = format!("cannot resolve {host}");
                let hint =
                    "add the hostname to the DNS servers of this host and of the gateway's nodes";
                let problem = Problem::new(Code::NotFound, "", message)
                    .with_evidence("cause", error.to_string())
                    .hint(hint);
                // Behind a proxy, this host need not resolve the name.
                problems.push(if proxy.is_some() {
                    problem.into_warning()
                } else {
                    problem
                });
            }
        }
    }

    if context.maas.is_unknown() && problems.is_empty() {
        return Check::skipped(CheckName::Dns, resources::REQUIRES_MAAS);
    }
    let summary = match resolved.len() {
        0 if problems.is_empty() => {
            "not needed: the MAAS and Palette URLs use IP addresses".to_owned()
        }
        0 => "lookup failed".to_owned(),
        _ => format!("resolved {}", resolved.join(", ")),
    };
    Check::new(CheckName::Dns, summary, problems)
}

#[derive(Clone, Copy)]
struct ExistingGateway {
    has_account: bool,
    size: u32,
}

fn check_gateway_document(
    context: &Context,
    gateway: &GatewayDocument,
    positions: &Positions,
    is_new: bool,
) -> Check {
    let findings = gateway.check().into_iter();
    let problems = findings
        .filter(|finding| !is_ip_address_error_code(finding.code))
        .map(Problem::from);
    // The document's own validation already rejects Cluster API.
    let wrong_manager = match gateway.managed_by {
        ManagedBy::Engine => check_managed_by_palette(gateway.managed_by),
        _ => None,
    };
    let problems = problems.chain(wrong_manager).chain(find_masks(gateway));

    let summary = format!(
        "{}: gateway with {}",
        gateway.name,
        counted(gateway.size as usize, "node")
    );
    let mut problems: Vec<_> = problems
        .chain(empty_value_errors(gateway, positions))
        .collect();
    if is_new {
        problems.extend((!gateway.machines.tags.is_empty()).then(ignored_tags_warning));
    }
    if is_new && !context.limits.follows_first_release() {
        replace_warnings(
            &mut problems,
            refuse_ignored_values(&ignored_gateway_values(gateway), None),
        );
    }
    Check::new(CheckName::Document, summary, problems)
}

fn ignored_tags_warning() -> Problem {
    let message = "Palette ignores `tags` when it selects the first machines of a gateway";
    let hint =
        "select the machines by resource pool or zone, or apply the document again to replace them";
    build_warning(
        Code::Unsupported,
        "/machines/tags",
        message.to_owned(),
        hint,
    )
}

fn check_gateway_name(gateway: &GatewayDocument, existing: Option<ExistingGateway>) -> Check {
    const NAME: CheckName = CheckName::Name;
    let name = &gateway.name;
    let Some(ExistingGateway { size, .. }) = existing else {
        return Check::passed(NAME, format!("{name} is available"));
    };
    let shrinks = match can_resize_gateway(size, gateway.size) {
        // The check of the document reports an unsupported size.
        Ok(verdict) => verdict.code == Some(Code::PcgShrink),
        // The gateway has no nodes yet, or another tool gave it a size that the engine cannot represent.
        Err(_) => size > gateway.size,
    };
    if !shrinks {
        return Check::passed(NAME, format!("{name} exists and will be updated"));
    }

    let message = format!(
        "cannot scale gateway \"{name}\" down from {size} to {}",
        gateway.size
    );
    let problem = Problem::new(Code::PcgShrink, "/size", message).hint(format!(
        "set `size: {size}`, or install a smaller gateway with a different name"
    ));
    Check::failed(NAME, "already exists", problem)
}

fn check_clock_skew(
    servers: &[(&str, &ResponseLog)],
    started: Timestamp,
    ended: Timestamp,
) -> Check {
    let mut problems = Vec::new();
    let mut compared = Vec::new();
    for (server, log) in servers {
        let response = log.last();
        let Some(date) =
            response.and_then(|response| rfc2822::parse(response.headers.get("date")?).ok())
        else {
            continue;
        };

        compared.push(*server);
        let date = date.timestamp();
        let skew = date
            .duration_since(date.clamp(started, ended))
            .unsigned_abs();
        if skew > MAX_CLOCK_SKEW {
            let message = format!(
                "the local clock differs from the {server} clock by {}",
                duration_text(u32::try_from(skew.as_secs()).unwrap_or(u32::MAX))
            );
            let error = Error::new(ErrorKind::ClockSkew, message)
                .with_hint("synchronize both clocks with NTP");
            problems.push(Problem::from_error(&error));
        }
    }

    match compared.as_slice() {
        [] => Check::skipped(CheckName::Clocks, "no response had a Date header"),
        compared => {
            let summary = format!("local clock compared with {}", compared.join(" and "));
            Check::new(CheckName::Clocks, summary, problems)
        }
    }
}

pub(crate) async fn fetch_gateway_status(context: &Context, name: &str) -> Result<Status, Error> {
    let scoped = context.for_tenant();
    let gateway = scoped.palette.gateways().find(name).await?;
    let cluster_uid = &gateway.spec.spectro_cluster_uid;
    if cluster_uid.is_empty() {
        return Ok(Status {
            at_ms: context.now_ms(),
            state: Some(gateway.status.state),
            ..Status::default()
        });
    }
    let stored = fetch_cluster(&scoped, cluster_uid).await?;
    poll_status_once(&scoped, name, &stored).await
}
