//! Checks that neither a developer's environment nor a printed model gives access to a real server.

#![allow(clippy::unwrap_used)]

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use sdk_transport::definition::{Api, Type};
use testbed::Testbed;

/// The product's variables that select no server.
const OTHER_VARIABLES: [&str; 2] = [
    "PALETTE_MAAS_REQUEST_TIMEOUT",
    "PALETTE_MAAS_SIMULATED_CLOCK",
];

fn collect_variables(path: &Path, found: &mut BTreeSet<String>) {
    if path.is_dir() {
        for entry in fs::read_dir(path).unwrap() {
            collect_variables(&entry.unwrap().path(), found);
        }
        return;
    }

    let text = fs::read_to_string(path).unwrap_or_default();
    let is_variable = |word: &&str| {
        ["MAAS_", "PALETTE_", "SPECTROCLOUD_"].iter().any(|prefix| {
            word.strip_prefix(prefix)
                .is_some_and(|rest| !rest.is_empty())
        }) && word
            .bytes()
            .all(|byte| byte.is_ascii_uppercase() || byte == b'_')
    };
    found.extend(text.split('"').filter(is_variable).map(str::to_owned));
}

#[test]
fn simulator_overrides_every_variable_that_selects_a_server() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let mut read = BTreeSet::new();
    for package in [
        "command-line",
        "internals/sdk-transport",
        "lifecycle-driver",
        "maas-client",
        "palette-client",
    ] {
        collect_variables(&root.join(package).join("src"), &mut read);
    }
    // An error code has the same form.
    read.remove("MAAS_NEEDED");

    let known = Testbed::SERVER_VARIABLES
        .into_iter()
        .chain(Testbed::CLEARED_VARIABLES)
        .chain(OTHER_VARIABLES);
    assert_eq!(read, known.map(str::to_owned).collect());
}

/// Collects the text fields that are named like a link or a token, but are printed.
fn collect_printed_links(
    kind: &Type,
    seen: &mut BTreeSet<&'static str>,
    found: &mut BTreeSet<String>,
) {
    let records = match kind.required().0 {
        Type::List(inner) | Type::Elements(inner) | Type::Pages(inner) | Type::Map(inner) => {
            return collect_printed_links(inner, seen, found);
        }
        Type::Record(record) => vec![record()],
        Type::OneOf(records) => records.iter().map(|(_, record)| record()).collect(),
        _ => Vec::new(),
    };

    for record in records {
        if !seen.insert(record.name) {
            continue;
        }
        for field in record.fields {
            let words = [
                "anon", "code", "link", "password", "secret", "token", "uri", "url",
            ];
            let is_suspect = field.name != "resource_uri"
                && field.name.split('_').any(|word| words.contains(&word));
            if is_suspect && !field.sensitive && matches!(field.kind.required().0, Type::Text) {
                found.insert(format!("{}.{}", record.name, field.name));
            }
            collect_printed_links(&field.kind, seen, found);
        }
    }
}

fn printed_links<A: Api>() -> Vec<String> {
    let (mut seen, mut found) = Default::default();
    for entry in A::BLOCKS.iter().flat_map(|block| block.calls) {
        collect_printed_links(&entry.definition.answer, &mut seen, &mut found);
    }
    found.into_iter().collect()
}

/// Review a new entry: if the value grants access, make it a `Secret` or mark it `#[sensitive]`.
#[test]
fn only_reviewed_links_and_tokens_are_printed() {
    let found = [
        printed_links::<maas_client::Client>(),
        printed_links::<palette_client::Client>(),
    ]
    .concat();
    let reviewed = [
        "Applied.code",
        "BootResourceFile.upload_uri",
        "DeployProblem.code",
        "EventPage.next_uri",
        "EventPage.prev_uri",
        "OidcProvider.issuer_url",
        "OidcProvider.redirect_uri",
        "OidcProvider.token_type",
        "Outcome.code",
        "Planned.code",
        "StoredApiKey.token_key",
        "Bucket.s3_url",
        "ClusterCoordinates.country_code",
        "ClusterCoordinates.region_code",
        "ClusterLocation.country_code",
        "ClusterLocation.region_code",
        "ClusterProblem.code",
        "ConstraintError.code",
        "LogInMethods.redirect_url",
        "NotificationAction.link",
        "Organization.redirect_url",
        "Pack.logo_url",
        "PackInRegistry.logo_url",
        "PackReference.logo_url",
        "PackVersions.logo_url",
        "ProjectSpec.logo_url",
        "RepaveReason.code",
        "SplunkSinkSpec.hec_url",
        "SsoProvider.redirect_uri",
    ];
    assert_eq!(found, reviewed);
}
