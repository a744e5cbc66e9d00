//! `palette-maas doctor`: sends each read-only request of the driver once, and reports unexpected responses.

use lifecycle_driver::doctor::{Calls, Made, NEWEST_MAAS, OLDEST_MAAS, read_maas, read_palette};
use sdk_transport::{Error, Report};
use serde_json::{Value, json};

use crate::context::target_endpoints::format_url_without_credentials;
use crate::invocation::{ExitReason, Invocation};

const COLUMNS: &str = "SERVER:.server,CALL:.call,MS:.took_ms,RESULT:.answer,MESSAGE:.message,+CODE:.code,+NEW-FIELDS:.new_fields";

pub(crate) async fn run(invocation: &Invocation) -> Result<(), ExitReason> {
    let servers = invocation.resolve_api_config()?;
    let (mut rows, mut failed) = (Vec::new(), 0);

    if servers.has_maas_url() {
        let maas = servers.maas_client()?;
        let route = describe_route(maas.proxy());
        log!(
            "Checking MAAS at {} ({route})",
            format_url_without_credentials(maas.base_url())
        );
        let mut calls = Calls::new(|_| ());
        let version = read_maas(&maas, &mut calls).await;
        if let Some(version) =
            version.filter(|version| !(OLDEST_MAAS..=NEWEST_MAAS).contains(version))
        {
            log_lines!("{}", Report::warning("", untested_version_warning(version)));
        }
        failed += calls.failed();
        rows.extend(
            calls
                .made
                .iter()
                .map(|made| api_check_to_table_row("MAAS", &route, made)),
        );
    }

    if servers.has_palette_url() {
        let palette = servers.palette_client()?;
        let route = describe_route(palette.proxy());
        log!(
            "Checking Palette at {} ({route})",
            format_url_without_credentials(palette.base_url())
        );
        let mut calls = Calls::new(|_| ());
        read_palette(&palette, None, &mut calls).await;
        failed += calls.failed();
        rows.extend(
            calls
                .made
                .iter()
                .map(|made| api_check_to_table_row("Palette", &route, made)),
        );
    }

    if let Some((server, proxy)) = lifecycle_driver::doctor::kubernetes_route() {
        let (server, route) = (
            format_url_without_credentials(&server),
            describe_route(proxy.as_ref()),
        );
        log!("The current Kubernetes context is at {server} ({route}); no request is sent to it");
    }

    let count = rows.len();
    if count == 0 {
        let error = Error::invalid_input("neither MAAS nor Palette is configured");
        let hint = format!(
            "run `{}`, or set MAAS_URL and MAAS_API_KEY",
            command!("login")
        );
        return Err(error.with_hint(hint).into());
    }

    let written = invocation.output.print_table(COLUMNS, rows);
    if failed == 0 {
        log!("All {count} API calls succeeded.");
        return written;
    }
    log!("{failed} of {count} API calls failed.");
    match written {
        Err(ExitReason::Failed(error)) => Err(error.into()),
        _ => Err(ExitReason::Exit(1)),
    }
}

fn describe_route(proxy: Option<&sdk_transport::route::ProxyServer>) -> String {
    proxy.map_or_else(
        || "direct".to_owned(),
        |it| format!("through the proxy {it}"),
    )
}

fn untested_version_warning((major, minor): (u32, u32)) -> String {
    let ((first, second), (third, fourth)) = (OLDEST_MAAS, NEWEST_MAAS);
    format!(
        "MAAS {major}.{minor} is untested: palette-maas supports MAAS {first}.{second} to {third}.{fourth}"
    )
}

fn api_check_to_table_row(server: &str, route: &str, made: &Made) -> Value {
    let error = made.error.as_ref();
    let result = match (error, made.unknown.is_empty()) {
        (Some(_), _) => "failed",
        (None, true) => "ok",
        (None, false) => "ok, with new fields",
    };
    json!({
        "server": server,
        "route": route,
        "call": made.name,
        "took_ms": made.took.as_millis(),
        "ok": error.is_none(),
        "answer": result,
        "code": error.map(Error::code),
        "message": error.map(ToString::to_string),
        "new_fields": made.unknown,
    })
}
