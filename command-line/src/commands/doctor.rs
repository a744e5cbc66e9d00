//! `palette-maas doctor`: sends each read-only request of the driver once, and reports unexpected responses and
//! the assumptions that fail.

use std::path::{Path, PathBuf};

use clap::Args;
use lifecycle_driver::doctor::{
    Calls, Made, NEWEST_MAAS, OLDEST_MAAS, Verdict, describe_maas_features, read_maas,
    read_palette_and_region,
};
use lifecycle_driver::stored_file::{self, Readers};
use sdk_transport::route::ProxyServer;
use sdk_transport::{Error, Report};
use serde_json::{Value, json};

use crate::context::target_endpoints::format_url_without_credentials;
use crate::invocation::{ExitReason, Invocation};

const COLUMNS: &str = "SERVER:.server,CALL:.call,MS:.took_ms,RESULT:.answer,MESSAGE:.message,+CODE:.code,+NEW-FIELDS:.new_fields,+ASSUMPTION:.assumption";

#[derive(Args, Debug)]
pub(crate) struct DoctorArguments {
    /// Also write the results to FILE as JSON, without names, addresses or secrets, for a bug report
    #[arg(long, value_name = "FILE")]
    report: Option<PathBuf>,
}

/// The results for one API.
struct CheckedServer {
    name: &'static str,
    route: String,
    calls: Calls,
}

pub(crate) async fn run(
    invocation: &Invocation,
    arguments: DoctorArguments,
) -> Result<(), ExitReason> {
    let config = invocation.resolve_api_config()?;
    let mut servers = Vec::new();
    let mut maas = None;
    let mut maas_version = None;

    if config.has_maas_url() {
        let client = config.maas_client()?;
        let mut server = CheckedServer::announce("MAAS", client.base_url(), client.proxy());
        maas_version = read_maas(&client, &mut server.calls).await;
        if let Some(version) =
            maas_version.filter(|version| !(OLDEST_MAAS..=NEWEST_MAAS).contains(version))
        {
            log_lines!("{}", Report::warning("", untested_version_warning(version)));
        }
        maas = (!server.calls.is_cut_off()).then_some(client);
        servers.push(server);
    }

    if config.has_palette_url() {
        let palette = config.palette_client()?;
        let mut server = CheckedServer::announce("Palette", palette.base_url(), palette.proxy());
        read_palette_and_region(&palette, maas.as_ref(), None, &mut server.calls).await;
        servers.push(server);
    }

    if let Some((server, proxy)) = lifecycle_driver::doctor::kubernetes_route() {
        let server = format_url_without_credentials(&server);
        let route = describe_route(proxy.as_ref());
        log!("The current Kubernetes context is at {server} ({route}); no request is sent to it");
    }

    if servers.is_empty() {
        let error = Error::invalid_input("neither MAAS nor Palette is configured");
        let hint = format!(
            "run `{}`, or set MAAS_URL and MAAS_API_KEY",
            command!("login")
        );
        return Err(error.with_hint(hint).into());
    }

    let rows = results(&servers).map(|(server, made)| table_row(server, made));
    let written = invocation.output.print_table(COLUMNS, rows.collect());
    log_summary(&servers);
    if let Some(maas) = &maas {
        match describe_maas_features(maas).await {
            Ok(lines) => {
                for line in lines {
                    log!("{line}");
                }
            }
            Err(error) => log!(
                "Cannot read the rights of the MAAS user: {}",
                error.message()
            ),
        }
    }

    if let Some(file) = &arguments.report {
        write_report(file, &servers, maas_version)?;
    }

    let has_failed = servers.iter().any(|server| server.calls.failed() > 0);
    match written {
        Err(ExitReason::Failed(error)) => Err(error.into()),
        _ if has_failed => Err(ExitReason::Exit(1)),
        written => written,
    }
}

impl CheckedServer {
    fn announce(name: &'static str, url: &url::Url, proxy: Option<&ProxyServer>) -> Self {
        let route = describe_route(proxy);
        log!(
            "Checking {name} at {} ({route})",
            format_url_without_credentials(url)
        );
        Self {
            name,
            route,
            calls: Calls::new(|_| ()),
        }
    }
}

fn results(servers: &[CheckedServer]) -> impl Iterator<Item = (&CheckedServer, &Made)> {
    servers
        .iter()
        .flat_map(|server| server.calls.made.iter().map(move |made| (server, made)))
}

fn log_summary(servers: &[CheckedServer]) {
    let calls = || results(servers).filter(|(_, made)| made.finding.is_none());
    let count = calls().count();
    match calls().filter(|(_, made)| made.error.is_some()).count() {
        0 => log!("All {count} API calls succeeded."),
        failed => log!("{failed} of {count} API calls failed."),
    }

    let findings = || results(servers).filter_map(|(_, made)| made.finding.as_ref());
    let count = |verdict| {
        findings()
            .filter(|finding| finding.verdict == verdict)
            .count()
    };
    if findings().next().is_some() {
        log!(
            "Assumptions about Palette: {} hold, {} fail, {} could not be tested.",
            count(Verdict::Holds),
            count(Verdict::Fails),
            count(Verdict::NotTested)
        );
    }
}

fn describe_route(proxy: Option<&ProxyServer>) -> String {
    proxy.map_or_else(
        || "direct".to_owned(),
        |url| format!("through the proxy {url}"),
    )
}

fn untested_version_warning((major, minor): (u32, u32)) -> String {
    let (first, second) = OLDEST_MAAS;
    let (third, fourth) = NEWEST_MAAS;
    format!(
        "MAAS {major}.{minor} is untested: palette-maas supports MAAS {first}.{second} to {third}.{fourth}"
    )
}

fn describe_result(made: &Made) -> &'static str {
    match (&made.finding, &made.error) {
        (Some(finding), _) => finding.verdict.as_str(),
        (None, Some(_)) => "failed",
        (None, None) if made.unknown.is_empty() => "ok",
        (None, None) => "ok, with new fields",
    }
}

fn table_row(server: &CheckedServer, made: &Made) -> Value {
    let error = made.error.as_ref();
    let finding = made.finding.as_ref();
    let message = match finding {
        Some(finding) if finding.verdict == Verdict::Fails => {
            Some(format!("\"{}\" is {}", finding.statement, finding.detail))
        }
        Some(finding) => Some(finding.detail.clone()),
        None => error.map(ToString::to_string),
    };
    json!({
        "server": server.name,
        "route": server.route,
        "call": made.name,
        "took_ms": made.took.as_millis(),
        "ok": error.is_none(),
        "answer": describe_result(made),
        "code": error.map(Error::code),
        "message": message,
        "new_fields": made.unknown,
        "assumption": finding.map(|finding| finding.statement),
    })
}

/// Omits the routes and the error messages, which can contain names and addresses.
fn report_entry(server: &CheckedServer, made: &Made) -> Value {
    let error = made.error.as_ref();
    let finding = made.finding.as_ref();
    let is_word = |code: &&str| code.chars().all(|letter| letter.is_ascii_alphabetic());
    let mut entry = json!({
        "server": server.name,
        "call": made.name,
        "result": describe_result(made),
        "code": error.map(Error::code),
        "http_status": error.and_then(Error::status),
        "server_code": error.and_then(Error::server_code).filter(is_word),
        "new_fields": Some(&made.unknown).filter(|fields| !fields.is_empty()),
        "assumption": finding.map(|finding| finding.statement),
        "detail": finding.map(|finding| &finding.detail),
    });
    if let Some(fields) = entry.as_object_mut() {
        fields.retain(|_, value| !value.is_null());
    }
    entry
}

fn write_report(
    file: &Path,
    servers: &[CheckedServer],
    maas_version: Option<(u32, u32)>,
) -> Result<(), Error> {
    let entries: Vec<Value> = results(servers)
        .map(|(server, made)| report_entry(server, made))
        .collect();
    let report = json!({
        "palette_maas_version": env!("CARGO_PKG_VERSION"),
        "maas_version": maas_version.map(|(major, minor)| format!("{major}.{minor}")),
        "results": entries,
    });

    let shown = file.display();
    stored_file::replace(file, format!("{report:#}\n").as_bytes(), Readers::Usual).map_err(
        |error| {
            Error::invalid_input(format!("cannot write {shown}: {error}"))
                .with_hint("pass another path to `--report`")
        },
    )?;
    log!("Wrote {shown}. It contains no names, addresses or secrets.");
    Ok(())
}
