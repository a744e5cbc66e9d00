//! Gateway wizard, preflight checks and installation.

use std::cell::RefCell;
use std::time::Duration;

use lifecycle_core::spec::SecretSource;
use lifecycle_core::spec::{self, tree::Positions};
use lifecycle_driver::document::{read_checked_gateway, write};
use lifecycle_driver::gateway::{AnswerKind, GatewayStep, Reply, vendor_installers};
use lifecycle_driver::{
    APPROVAL_NEEDED, ApplyOptions, CheckName, CheckOutcome, EventKind, GatewayDocument,
};
use sdk_transport::ErrorKind;
use serde_json::{Value, json};
use testbed::Testbed;

use crate::support::palette_fixture::{
    create_cluster, driver_with_keys, driver_without_account_credentials, start_palette,
};
use crate::support::request_history::write_summaries;
use crate::support::sample_documents::example_cluster;
use crate::support::virtual_network::palette_builder;

/// Returns a document with line numbers, without validating it.
fn located(document: &spec::GatewayDocument, positions: &Positions) -> GatewayDocument {
    let mut located = GatewayDocument::from(document.clone());
    located.positions = positions.clone();
    located
}

/// Records the path of each prompt, and accepts the proposed value unless the test needs another.
#[tokio::test(start_paused = true)]
async fn wizard_produces_a_document_that_passes_preflight() {
    let fixture = start_palette().await;
    let prompts = RefCell::new(Vec::new());
    let document = fixture
        .driver
        .gateway_wizard(|question| {
            prompts.borrow_mut().push(question.path.clone());
            let time = prompts
                .borrow()
                .iter()
                .filter(|path| **path == question.path)
                .count();
            let reply = match question.path.as_str() {
                "/name" if time == 1 => Reply::Answer(json!("Not A Name")),
                "/name" => {
                    // The prompt is repeated after the invalid name, and again after going back from the next prompt.
                    let mistakes = usize::from(time == 2);
                    assert_eq!(question.problems.len(), mistakes, "{question:?}");
                    Reply::Answer(json!("edge-gateway"))
                }
                "/proxy/https_proxy" if time == 1 => Reply::Back,
                "/proxy/https_proxy" => Reply::Answer(json!("http://proxy.lab.test:3128")),
                "/size" => {
                    assert_eq!(question.choices[1].value, json!(3));
                    assert!(
                        question.choices[1].detail.contains("spare machine"),
                        "{question:?}"
                    );
                    Reply::Answer(json!(3))
                }
                "/machines/resource_pool" => {
                    assert_eq!(question.kind, AnswerKind::One);
                    assert!(
                        question.choices[0].detail.contains("matching machine"),
                        "{question:?}"
                    );
                    Reply::Answer(question.proposal)
                }
                _ => Reply::Answer(question.proposal),
            };
            async { Ok(reply) }
        })
        .await
        .unwrap();
    let prompts = prompts.into_inner();
    assert_eq!(
        prompts.iter().filter(|path| *path == "/name").count(),
        3,
        "{prompts:?}"
    );
    let place = |path: &str| prompts.iter().position(|prompts| prompts == path).unwrap();
    assert!(place("/network/pod_cidr") < place("/maas/api_key"));
    assert!(place("/maas/api_key") < place("/machines/availability_zones"));
    assert!(!prompts.iter().any(|path| path == "/image_registry/name"));

    assert_eq!((document.name.as_str(), document.size), ("edge-gateway", 3));
    let maas = document.maas.as_ref().unwrap();
    assert_eq!(maas.api_key, SecretSource::Env("MAAS_API_KEY".into()));
    let text = write(&document).unwrap();
    let (again, positions, _) = read_checked_gateway(&text).unwrap();
    assert_eq!(again, document, "{text}");

    let mut document = document;
    document.proxy = None;
    let preflight = fixture.driver.check(&located(&document, &positions)).await;
    assert!(preflight.ok, "{preflight}");
    let clocks = preflight.check(CheckName::Clocks).unwrap();
    assert_eq!(clocks.outcome, CheckOutcome::Passed, "{preflight}");
}

#[tokio::test(start_paused = true)]
async fn preflight_reports_all_errors_with_line_numbers() {
    let fixture = start_palette().await;
    let bed = &fixture.testbed;
    let driver =
        driver_without_account_credentials(bed, bed.maas_api_key(), &bed.palette_api_key());
    let text = "\
schema_version: 1
name: edge-gateway
maas:
  url: http://127.0.0.9:1/MAAS
  api_key: {env: NO_SUCH_VARIABLE}
domain: nowhere.test
size: 2
machines:
  resource_pool: nothing
  availability_zones: [az9]
  min_cpu: 2
  min_memory_mib: 4096
  min_disk_gb: 60
network:
  pod_cidr: 10.244.0.0/16
  service_cidr: 10.244.0.0/20
proxy:
  http_proxy: http://proxy.lab.test:3128
  https_proxy: http://proxy.lab.test:3128
  no_proxy: [10.244.0.0/16, nowhere.test]
";
    let (document, positions) = lifecycle_driver::document::read_gateway(text).unwrap();
    let preflight = driver.check(&located(&document, &positions)).await;
    assert!(!preflight.ok);
    let mut found: Vec<(u32, String)> = preflight
        .problems()
        .filter(|problem| problem.is_error())
        .map(|problem| {
            let line = problem.position.map_or(0, |position| position.line);
            (line, problem.code.clone())
        })
        .collect();
    found.sort();
    let expected = [
        (5, "INVALID_INPUT"),
        (6, "E_NOT_FOUND"),
        (7, "E_CAPACITY"),
        (7, "E_PCG_SIZE"),
        (9, "E_NOT_FOUND"),
        (10, "E_AZ_UNKNOWN"),
        (11, "E_INVALID"),
        (12, "E_INVALID"),
        (15, "E_CIDR_OVERLAP"),
        (20, "E_NO_PROXY"),
    ];
    let expected: Vec<_> = expected.map(|(line, code)| (line, code.to_owned())).into();
    assert_eq!(found, expected, "{preflight}");
}

#[tokio::test(start_paused = true)]
async fn inline_secret_is_rejected_without_being_printed() {
    let text = "\
schema_version: 1
name: gw
palette: {url: https://palette.test, user: me@lab.test, password: {file: /run/secrets/palette}}
maas: {url: http://127.0.0.9:1/MAAS, api_key: {env: MAAS_API_KEY}}
domain: lab.test
size: 1
machines: {resource_pool: default, min_cpu: 4, min_memory_mib: 8192, min_disk_gb: 60}
";
    let (document, ..) = read_checked_gateway(text).unwrap();
    let printed = vendor_installers(&document).map(|installer| installer.to_string());
    assert!(printed[0].contains("palette pcg install"), "{}", printed[0]);
    assert!(
        printed[0].contains("(the value of $MAAS_API_KEY)"),
        "{}",
        printed[0]
    );
    assert!(printed[1].contains("spectro-installer"), "{}", printed[1]);
    assert!(printed[1].contains("(the contents of /run/secrets/palette)"));

    let clear = text.replace("{env: MAAS_API_KEY}", "a:sesame:c");
    let error = read_checked_gateway(&clear).unwrap_err().to_string();
    assert!(
        error.contains("in plain text") && !error.contains("sesame"),
        "{error}"
    );
}

#[test]
fn example_gateway_matches_its_json_schema() {
    let text = include_str!("../../../../examples/gateway.yaml");
    let (_, _, warnings) = read_checked_gateway(text).unwrap_or_else(|error| panic!("{error}"));
    assert_eq!(warnings, []);
    let schema = include_str!("../../../../lifecycle-core/schemas/gateway-document.json");
    let schema: Value = serde_json::from_str(schema).unwrap();
    let tree = lifecycle_driver::document::read_tree(text)
        .unwrap()
        .to_json();
    jsonschema::validate(&schema, &tree).unwrap();
}

#[tokio::test(start_paused = true)]
async fn wizard_resumes_from_saved_answers() {
    let fixture = start_palette().await;
    let answers: Value = json!({"/ubuntu_pro_token": null, "/image_registry/url": "", "/maas/share_with_projects": true});
    let answers = answers.as_object().unwrap();
    let GatewayStep::Ask(question) = fixture.driver.gateway_question(answers).await.unwrap() else {
        panic!("nothing more to ask");
    };
    assert_eq!(question.path, "/name");
}

#[tokio::test(start_paused = true)]
async fn interrupted_installation_resumes_without_a_duplicate_gateway() {
    let fixture = start_palette().await;
    let palette = fixture.testbed.palette();
    let mut rules = palette.rules();
    rules.applies_manifests = false;
    palette.set_rules(rules);
    let text = "\
schema_version: 1
name: edge-gateway
domain: lab.test
size: 3
machines: {resource_pool: default, min_cpu: 4, min_memory_mib: 8192, min_disk_gb: 60}
network: {pod_cidr: 10.245.0.0/16}
";
    let (document, _, _) = read_checked_gateway(text).unwrap();
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("gateway.yaml");
    // The manifest contains a pairing code, so only its owner may read it, even if the file already exists.
    std::fs::write(&file, "world-readable").unwrap();
    #[cfg(unix)]
    let mode = || {
        use std::os::unix::fs::PermissionsExt;
        std::fs::metadata(&file).unwrap().permissions().mode() & 0o777
    };
    #[cfg(unix)]
    assert_ne!(mode(), 0o600);
    let install = || {
        fixture
            .driver
            .clone()
            .gateway_manifest(&file)
            .apply(&document, &ApplyOptions::new())
    };

    let mut events = Vec::new();
    let mut attempts = 0;
    let installed = loop {
        attempts += 1;
        let mut operation = install();
        let mut is_interrupted = false;
        while let Some(event) = operation.next().await {
            if let EventKind::ApplyManifest { file } = &event.kind {
                let manifest = std::fs::read_to_string(file).unwrap();
                assert!(palette.apply_manifest(&manifest));
            }
            // Each attempt creates one more resource.
            is_interrupted = matches!(event.kind, EventKind::Created { .. }) && attempts < 4;
            events.push(event.kind);
            if is_interrupted {
                break;
            }
        }
        if !is_interrupted {
            break operation.finish().await.unwrap();
        }
    };
    assert!(attempts > 1, "{events:?}");
    #[cfg(unix)]
    assert_eq!(mode(), 0o600);
    assert_eq!(installed.name, "edge-gateway");
    let manifests = events
        .iter()
        .filter(|event| matches!(event, EventKind::ApplyManifest { .. }));
    assert_eq!(manifests.count(), 1, "{events:#?}");
    let again = install().await.unwrap();
    assert_eq!(again.uid, installed.uid);
    assert!(again.created.is_empty());
}

/// The gateway grows from one node to three if enough machines are free.
#[tokio::test(start_paused = true)]
async fn gateway_scales_up_but_not_down() {
    let fixture = start_palette().await;
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("gateway.yaml");
    let install = |size: u32, min_cpu: u32| {
        let text = format!(
            "schema_version: 1\nname: edge-gateway\ndomain: lab.test\nsize: {size}\n\
             machines: {{resource_pool: default, min_cpu: {min_cpu}, min_memory_mib: 8192, min_disk_gb: 60}}\n\
             network: {{pod_cidr: 10.245.0.0/16}}\n"
        );
        let (document, _, _) = read_checked_gateway(&text).unwrap();
        let approved = ApplyOptions::new().approve_repave(true);
        fixture
            .driver
            .clone()
            .gateway_manifest(&file)
            .apply(&document, &approved)
    };
    let small = install(1, 4).await.unwrap();
    let nodes = || {
        let machines = fixture.testbed.region().machines().into_iter();
        machines
            .filter(|machine| machine.status == "Deployed")
            .count()
    };
    let before = nodes() - 1;
    assert_eq!(nodes(), before + 1);

    let error = install(3, 999).await.unwrap_err();
    assert_eq!(error.code(), "E_CAPACITY", "{error}");
    assert!(error.to_string().contains("need 2, found 0"), "{error}");
    assert_eq!(nodes(), before + 1);

    let other = install(1, 8).await.unwrap();
    assert!(other.to_string().contains("min_cpu 4 → 8"), "{other}");
    assert_eq!(nodes(), before + 1);

    let grown = install(3, 4).await.unwrap();
    assert_eq!(
        (grown.uid.as_str(), nodes()),
        (small.uid.as_str(), before + 3)
    );

    assert_eq!(install(3, 4).await.unwrap().changes, []);

    let error = install(1, 4).await.unwrap_err();
    assert_eq!(error.code(), "E_PCG_SHRINK", "{error}");
    assert!(error.hint().unwrap().contains("set `size: 3`"), "{error}");
    assert_eq!(install(3, 4).await.unwrap().changes, []);
}

const SMALL: &str = "\
schema_version: 1
name: NAME
domain: lab.test
size: 1
machines: {resource_pool: default, min_cpu: 4, min_memory_mib: 8192, min_disk_gb: 60}
network: {pod_cidr: 10.245.0.0/16}
";

/// Neither installation adopts the other's gateway, even if both write their manifests to one folder.
#[tokio::test(start_paused = true)]
async fn resumed_installation_adopts_only_the_gateway_registered_by_its_manifest() {
    let fixture = start_palette().await;
    let folder = tempfile::tempdir().unwrap();
    let install = |name: &str, file: &str| {
        let (document, _, _) = read_checked_gateway(&SMALL.replace("NAME", name)).unwrap();
        let file = folder.path().join(file);
        fixture
            .driver
            .clone()
            .gateway_manifest(file)
            .apply(&document, &ApplyOptions::new())
    };
    let uid = |file: &str| {
        let text = std::fs::read_to_string(folder.path().join(file)).unwrap();
        let (_, rest) = text.split_once("overlordUid: ").unwrap();
        rest.lines().next().unwrap().to_owned()
    };
    let mut first = install("gateway-a", "a.yaml");
    while let Some(event) = first.next().await {
        if matches!(event.kind, EventKind::ApplyManifest { .. }) {
            break;
        }
    }
    drop(first);
    // The first gateway registers, and waits for a cloud account.
    fixture
        .testbed
        .clock()
        .sleep(Duration::from_secs(120))
        .await;
    let mut second = install("gateway-b", "b.yaml");
    let mut warnings = Vec::new();
    while let Some(event) = second.next().await {
        if let EventKind::Warning { problem } = event.kind {
            warnings.push(problem.message);
        }
    }
    let second = second.finish().await.unwrap();
    assert_eq!(second.uid, uid("b.yaml"));
    assert!(
        warnings.iter().any(|it| it.contains(&uid("a.yaml"))),
        "{warnings:?}"
    );

    std::fs::copy(
        folder.path().join("a.yaml"),
        folder.path().join("both.yaml"),
    )
    .unwrap();
    let third = install("gateway-c", "both.yaml").await.unwrap();
    assert_eq!(third.uid, uid("both.yaml"));
    let first = install("gateway-a", "a.yaml").await.unwrap();
    assert_eq!(first.uid, uid("a.yaml"));
}

/// The second installation starts up to a minute after the first. Each manifest must name the gateway that registers
/// with it.
#[tokio::test(start_paused = true)]
async fn concurrent_installations_each_configure_their_own_gateway() {
    for seed in 0..6 {
        let testbed = Testbed::builder().speed(1000.0).seed(seed).healthy(true);
        let testbed = testbed.start().await.unwrap();
        let folder = tempfile::tempdir().unwrap();
        let install = async |name: &str, after_s: u64| {
            testbed.clock().sleep(Duration::from_secs(after_s)).await;
            let driver =
                driver_with_keys(&testbed, testbed.maas_api_key(), &testbed.palette_api_key());
            let text = SMALL.replace("NAME", name);
            let (document, _, _) = read_checked_gateway(&text).unwrap();
            let file = folder.path().join(name);
            let installed = driver
                .clone()
                .gateway_manifest(&file)
                .apply(&document, &ApplyOptions::new())
                .await;
            let manifest = std::fs::read_to_string(file).unwrap();
            let own = format!("overlordUid: {}\n", installed.unwrap().uid);
            assert!(manifest.contains(&own), "{name}, {seed}: {own}{manifest}");
        };
        tokio::join!(install("gateway-a", 0), install("gateway-b", 10 * seed));
    }
}

/// Both installations return the same gateway.
#[tokio::test(start_paused = true)]
async fn concurrent_installations_of_one_document_create_one_gateway() {
    for seed in 0..4 {
        let testbed = Testbed::builder().speed(1000.0).seed(seed).healthy(true);
        let testbed = testbed.start().await.unwrap();
        let folder = tempfile::tempdir().unwrap();
        let install = async |who: &str, after_s: u64| {
            testbed.clock().sleep(Duration::from_secs(after_s)).await;
            let driver =
                driver_with_keys(&testbed, testbed.maas_api_key(), &testbed.palette_api_key());
            let (document, _, _) = read_checked_gateway(&SMALL.replace("NAME", "edge")).unwrap();
            let file = folder.path().join(who);
            let installed = driver
                .clone()
                .gateway_manifest(&file)
                .apply(&document, &ApplyOptions::new())
                .await;
            installed.unwrap_or_else(|error| panic!("{who}, {seed}: {error}"))
        };
        let (one, other) = tokio::join!(install("one", 0), install("other", 20 * seed));
        assert_eq!(
            (&one.uid, &one.cluster_uid),
            (&other.uid, &other.cluster_uid)
        );
        let palette = palette_builder(&testbed)
            .api_key(testbed.palette_api_key())
            .build()
            .unwrap();
        let unclaimed = palette.gateways().list().await.unwrap();
        let unclaimed = unclaimed
            .iter()
            .filter(|it| it.spec.cloud_account_uid.is_empty());
        assert_eq!(unclaimed.count(), 0, "{seed}");
    }
}

/// The manifest names no gateway, so the user has to identify it.
#[tokio::test(start_paused = true)]
async fn installation_fails_while_it_cannot_tell_which_registered_gateway_is_its_own() {
    let fixture = start_palette().await;
    let palette = palette_builder(&fixture.testbed)
        .api_key(fixture.testbed.palette_api_key())
        .build()
        .unwrap();
    let code = palette.gateways().pairing_code().await.unwrap();
    palette.gateways().manifest(&code).await.unwrap();
    fixture
        .testbed
        .clock()
        .sleep(Duration::from_secs(120))
        .await;
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("gateway.yaml");
    std::fs::write(&file, "kind: Namespace\n").unwrap();
    let (document, _, _) = read_checked_gateway(&SMALL.replace("NAME", "edge")).unwrap();
    let install = || {
        fixture
            .driver
            .clone()
            .gateway_manifest(&file)
            .apply(&document, &ApplyOptions::new())
    };
    let error = install().await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::StateConflict, "{error}");
    let all = palette.gateways().list().await.unwrap();
    let intended = all.iter().find(|it| it.spec.cloud_account_uid.is_empty());
    let intended = &intended.unwrap().metadata.uid;
    assert!(error.to_string().contains(intended), "{error}");
    palette.gateway(intended).rename("edge").await.unwrap();
    assert_eq!(install().await.unwrap().uid, *intended);
}

#[tokio::test(start_paused = true)]
async fn gateway_node_replacement_requires_approval() {
    let fixture = start_palette().await;
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("gateway.yaml");
    let apply = |min_cpu: &str, options: ApplyOptions| {
        let text = SMALL.replace("NAME", "edge").replace("min_cpu: 4", min_cpu);
        let (document, _, _) = read_checked_gateway(&text).unwrap();
        fixture
            .driver
            .clone()
            .gateway_manifest(&file)
            .apply(&document, &options)
    };
    apply("min_cpu: 4", ApplyOptions::new()).await.unwrap();
    let sent = write_summaries(&fixture.testbed);
    let error = apply("min_cpu: 8", ApplyOptions::new()).await.unwrap_err();
    assert_eq!(error.code(), APPROVAL_NEEDED, "{error}");
    assert_eq!(
        error.details().unwrap()["replaces"]
            .as_array()
            .unwrap()
            .len(),
        1
    );
    assert_eq!(write_summaries(&fixture.testbed), sent);
    let approved = ApplyOptions::new().approve_repave(true);
    let changed = apply("min_cpu: 8", approved).await.unwrap().changes;
    assert!(changed[0].replaces_nodes(), "{changed:?}");
}

/// The document's keys take precedence over the keys of the driver's clients.
#[tokio::test(start_paused = true)]
async fn installation_uses_the_api_keys_named_in_the_document() {
    let fixture = start_palette().await;
    let (palette, testbed) = (fixture.testbed.palette(), &fixture.testbed);
    let mut rules = palette.rules();
    rules.shows_keys = true;
    palette.set_rules(rules);
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name).display().to_string();
    let file = |name: &str| format!("{{file: {:?}}}", path(name));
    let mut users = testbed.palette_users().into_iter();
    let viewer = users.find(|user| user.role == "Project Viewer").unwrap();
    std::fs::write(path("maas"), testbed.maas_user_api_key()).unwrap();
    std::fs::write(path("palette"), testbed.palette_api_key()).unwrap();
    std::fs::write(path("viewer"), viewer.api_key).unwrap();
    std::fs::write(path("empty"), "\n").unwrap();
    let read = |url: &str, palette: &str, maas: &str| {
        let maas_url = testbed.maas_url();
        let text = format!(
            "{}palette: {{url: \"{url}\", api_key: {palette}}}\nmaas: {{url: \"{maas_url}\", api_key: {maas}}}\n",
            SMALL.replace("NAME", "edge")
        );
        let (document, positions, _) = read_checked_gateway(&text).unwrap();
        (document, positions)
    };
    let url = testbed.palette_url();
    let (own, sent) = ("{env: PALETTE_API_KEY}", write_summaries(testbed));
    let elsewhere = "http://127.0.0.1:9";
    for ((document, positions), place, can_plan) in [
        (read(&url, own, &file("missing")), "/maas/api_key", true),
        (read(&url, own, &file("empty")), "/maas/api_key", true),
        (
            read(&url, &file("empty"), &file("maas")),
            "/palette/api_key",
            true,
        ),
        // The API key for one Palette is never sent to another URL.
        (read(elsewhere, own, &file("maas")), "/palette/url", false),
        (
            read(elsewhere, &file("empty"), &file("maas")),
            "/palette/api_key",
            false,
        ),
    ] {
        let found = fixture.driver.check(&located(&document, &positions)).await;
        let mut errors = found.problems().filter(|problem| problem.is_error());
        let is_named = errors.any(|problem| problem.path == place);
        assert!(is_named, "{place}: {found}");
        let preview = fixture
            .driver
            .preview(&located(&document, &positions))
            .await;
        // A plan of the driver's own Palette needs no key of the document.
        let preview = preview.unwrap();
        assert_eq!(preview.feasible, can_plan, "{preview}");
        let problems = if can_plan {
            &preview.warnings
        } else {
            &preview.blockers
        };
        let named = problems.iter().filter(|problem| problem.path == place);
        assert_eq!(named.count(), 1, "{place}: {preview}");
        let install = fixture
            .driver
            .clone()
            .gateway_manifest(path("m.yaml"))
            .apply(&document, &ApplyOptions::new());
        install.await.unwrap_err();
    }
    assert_eq!(write_summaries(testbed), sent);

    let key_summary = async |palette: &str| {
        let (document, positions) = read(&url, palette, &file("maas"));
        let found = fixture.driver.check(&located(&document, &positions)).await;
        found.check(CheckName::PaletteKey).unwrap().summary.clone()
    };
    assert_ne!(key_summary(own).await, key_summary(&file("viewer")).await);

    let (document, _) = read(&url, &file("palette"), &file("maas"));
    let install = fixture
        .driver
        .clone()
        .gateway_manifest(path("m.yaml"))
        .apply(&document, &ApplyOptions::new());
    let uid = install.await.unwrap().account_uid;
    let client = palette_client::Client::builder(&url)
        .api_key(testbed.palette_api_key())
        .build()
        .unwrap();
    let account = client.cloud_account(uid).get().await.unwrap();
    let key = account.spec.api_key.map(|key| key.expose().to_owned());
    assert_eq!(key.as_deref(), Some(testbed.maas_user_api_key()));
}

#[tokio::test(start_paused = true)]
async fn deleting_a_gateway_releases_its_machines() {
    let fixture = start_palette().await;
    let text = "\
schema_version: 1
name: edge-gateway
domain: lab.test
size: 1
machines: {resource_pool: default, min_cpu: 4, min_memory_mib: 8192, min_disk_gb: 60}
network: {pod_cidr: 10.245.0.0/16}
";
    let (gateway, _, _) = read_checked_gateway(text).unwrap();
    let free = || {
        let machines = fixture.testbed.region().machines().into_iter();
        machines.filter(|machine| machine.status == "Ready").count()
    };
    let before = free();
    let folder = tempfile::tempdir().unwrap();
    let manifest = folder.path().join("gateway.yaml");
    let install = fixture
        .driver
        .clone()
        .gateway_manifest(manifest)
        .apply(&gateway, &ApplyOptions::new());
    let created = install.await.unwrap().created.to_string();
    assert_eq!(free(), before - 1);
    assert!(
        created.contains("delete it with `delete_gateway`"),
        "{created}"
    );
    let gone = fixture.driver.delete_gateway("edge-gateway").await.unwrap();
    assert_eq!(
        (gone.machines.len(), gone.leftovers.len(), free()),
        (1, 0, before)
    );
    let error = fixture
        .driver
        .delete_gateway("edge-gateway")
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NotFound);

    create_cluster(&fixture, &example_cluster().0).await;
    let in_use = fixture
        .driver
        .delete_gateway("maas-gateway")
        .await
        .unwrap_err();
    assert_eq!(in_use.kind(), ErrorKind::StateConflict);
    assert!(in_use.to_string().contains("edge-lab"), "{in_use}");
}

#[tokio::test(start_paused = true)]
async fn shortage_in_an_update_plan_points_to_the_gateway_document() {
    let fixture = start_palette().await;
    let folder = tempfile::tempdir().unwrap();
    let text = SMALL.replace("NAME", "edge");
    let (document, _, _) = read_checked_gateway(&text).unwrap();
    fixture
        .driver
        .clone()
        .gateway_manifest(folder.path().join("gateway.yaml"))
        .apply(&document, &ApplyOptions::new())
        .await
        .unwrap();

    let (document, positions, _) =
        read_checked_gateway(&text.replace("min_cpu: 4", "min_cpu: 999")).unwrap();
    let plan = fixture
        .driver
        .preview(&located(&document, &positions))
        .await
        .unwrap();
    let blocker = &plan.blockers[0];
    assert_eq!(blocker.path, "/machines", "{plan}");
    assert_eq!(blocker.position.unwrap().line, 5);
    assert!(!plan.to_string().contains("control_plane"), "{plan}");
}
