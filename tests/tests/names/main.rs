//! Walks every call of both clients, and checks that a name has the same effect as the ID.

#![allow(clippy::unwrap_used, clippy::expect_used)]

mod arguments;
#[path = "../../support/awkward_names.rs"]
mod awkward_names;
mod round_trip;
mod server;

use std::collections::BTreeSet;
use std::path::Path;

use sdk_transport::definition::{Answer, Api, Definition, Field, Type, find, invoke};
use serde_json::{Map, Value};

use crate::arguments::{build, find_ids, id_for, is_resolved_by_maas};
use crate::server::{NAME, Received, Server};

/// The types that cannot be passed by name, each group with its reason.
type Exceptions = &'static [(&'static [&'static str], &'static str)];

const MAAS_EXCEPTIONS: Exceptions = &[(
    &[
        "BootSourceSelection",
        "DhcpSnippetRevision",
        "IpRange",
        "Link",
        "NodeDevice",
        "Notification",
        "ScriptRevision",
        "ScriptSet",
        "SshKey",
        "SslKey",
        "StaticRoute",
    ],
    "MAAS gives these objects no name",
)];

const PALETTE_EXCEPTIONS: Exceptions = &[
    (&["ResourceRoles"], "Palette gives these objects no name"),
    (
        &["LogRequest", "Rbac", "SplunkSink"],
        "no route lists these objects (for `Rbac`, those of a workspace), so a name is rejected",
    ),
    (
        &[
            "KubeBenchReport",
            "KubeHunterReport",
            "SonobuoyReport",
            "SyftReport",
        ],
        "users do not name reports, and get a report's UID from `scan_reports`, so a name is rejected",
    ),
];

struct Outcome {
    /// The response as JSON, or the error code.
    result: Result<String, String>,
    error_text: String,
    requests: Vec<Received>,
}

impl Outcome {
    fn writes(&self) -> Vec<&Received> {
        self.requests.iter().filter(|it| it.is_write).collect()
    }
}

async fn run<A: Api>(
    server: &Server,
    client: A,
    call: &str,
    arguments: Map<String, Value>,
) -> Outcome {
    let result = invoke(client, call, arguments.into()).await;
    Outcome {
        error_text: result
            .as_ref()
            .err()
            .map(ToString::to_string)
            .unwrap_or_default(),
        result: match result {
            Ok(Answer::Value(json)) => Ok(json),
            Ok(Answer::Elements { items, .. }) => Ok(items.join(",")),
            Err(error) => Err(error.code().to_owned()),
        },
        requests: server.take_requests(),
    }
}

fn compare(
    definition: &Definition,
    is_declared: bool,
    by_id: &Outcome,
    by_name: &Outcome,
) -> Result<(), String> {
    // These requests confirm that a system ID is not a hostname, or check the version. They do not concern the object.
    let requests = by_id
        .requests
        .iter()
        .filter(|it| !it.text.contains("/nodes/?") && !it.text.contains("/version/"));
    let is_plain_read = is_declared && definition.operation.as_ref().is_some_and(|it| it.reads);

    if by_id.result != by_name.result {
        Err(format!("another result by name: {}", by_name.error_text))
    } else if by_id.writes() != by_name.writes() {
        Err(format!("other writes by name: {:?}", by_name.writes()))
    } else if let Some(read) = requests.clone().find(|it| !by_name.requests.contains(it)) {
        Err(format!("not sent by name: {}", read.text))
    } else if is_plain_read
        && by_id
            .requests
            .iter()
            .filter(|it| !it.text.contains("/version/"))
            .count()
            != 1
    {
        Err(format!("a read by ID sent {:?}", by_id.requests))
    } else {
        Ok(())
    }
}

/// Returns the number of arguments that behave the same by name and by ID.
async fn walk<A: Api>(connect: impl Fn(Server) -> A, exceptions: Exceptions) -> usize {
    let server = Server::new::<A>();
    let exceptions = BTreeSet::from_iter(exceptions.iter().flat_map(|(types, _)| *types).copied());
    let (mut equal, mut failures, mut excepted) = (0, Vec::new(), BTreeSet::new());

    let calls = A::BLOCKS.iter().flat_map(|block| {
        block
            .calls
            .iter()
            .map(|it| format!("{}.{}", block.class, it.definition.function))
    });
    for call in calls {
        let (keys, entry) = find::<A>(&call).unwrap();
        let fields: Vec<&Field> = keys.iter().chain(entry.definition.fields()).collect();
        for path in find_ids(&fields) {
            let field = path[path.len() - 1];
            // This server validates no form, so the round trip covers the names that MAAS resolves there.
            let is_in_form = entry
                .definition
                .operation
                .as_ref()
                .is_none_or(|operation| !operation.path.contains(&format!("{}}}", field.name)));
            if is_resolved_by_maas(field) && is_in_form {
                continue;
            }

            let run_with = |value: Value| {
                let mut arguments = build(&fields, &path, &value);
                if fields.iter().any(|it| matches!(it.kind, Type::Wait)) {
                    arguments.insert("timeout".to_owned(), 1.into());
                }
                run(&server, connect(server.clone()), &call, arguments)
            };
            let by_id = run_with(id_for(field).unwrap()).await;
            let by_name = run_with(NAME.into()).await;

            if by_id.requests.is_empty() {
                failures.push(format!("{call} sent no request: {}", by_id.error_text));
            }

            let kind = field.of[0]().name;
            match compare(&entry.definition, entry.by_hand.is_none(), &by_id, &by_name) {
                Ok(()) => equal += 1,
                Err(_) if exceptions.contains(kind) => _ = excepted.insert(kind),
                Err(problem) => failures.push(format!("{call}({}: {kind}): {problem}", field.name)),
            }
        }
    }

    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert_eq!(excepted, exceptions, "an exception is no longer needed");
    println!("{equal} arguments behave the same by name and by ID");
    equal
}

fn maas(server: Server) -> maas_client::Client {
    let builder = maas_client::Client::builder("http://127.0.0.1:5240/MAAS")
        .api_key("consumer:token:secret".parse().unwrap());
    builder.transport(server).build().unwrap()
}

fn palette(server: Server) -> palette_client::Client {
    let builder = palette_client::Client::builder("https://127.0.0.1").api_key("an-api-key");
    builder.no_rate_limits().transport(server).build().unwrap()
}

#[tokio::test(start_paused = true)]
async fn every_maas_call_treats_a_name_like_the_id() {
    assert!(walk(maas, MAAS_EXCEPTIONS).await > 200);
}

#[tokio::test(start_paused = true)]
async fn every_palette_call_treats_a_name_like_the_id() {
    assert!(walk(palette, PALETTE_EXCEPTIONS).await > 200);
}

/// Together with the type of a handle's key, this covers the methods that only Rust has, which no table lists.
#[test]
fn no_client_code_reads_the_unresolved_key_of_a_handle() {
    let keys = maas_client::CALLS.iter().flat_map(|it| it.keys);
    let keys = keys.chain(palette_client::CALLS.iter().flat_map(|it| it.keys));
    let mut forbidden = BTreeSet::from_iter(keys.map(|key| format!("self.{}()", key.name)));
    forbidden.insert(".unresolved()".to_owned());

    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let mut paths = vec![
        root.join("maas-client/src"),
        root.join("palette-client/src"),
    ];
    while let Some(path) = paths.pop() {
        if path.is_dir() {
            paths.extend(path.read_dir().unwrap().map(|entry| entry.unwrap().path()));
            continue;
        }

        let code = String::from_iter(std::fs::read_to_string(&path).unwrap().split_whitespace());
        // The client's own `project_uid` is asynchronous, and resolves the name.
        let code = code.replace("self.project_uid().await", "");
        let found = forbidden.iter().find(|call| code.contains(*call));
        assert_eq!(found, None, "{}", path.display());
    }
}
