//! Every write of both clients is disruptive or harmless, and only guarded requests send the disruptive ones.
//!
//! The disruptive calls are the `disallowed-methods` of the driver and the CLI, so Clippy finds each use. The other writes
//! are in `tests/harmless-calls.txt`. A new call fails this test until it is in one of the lists.

#![allow(clippy::unwrap_used)]

use std::collections::BTreeSet;
use std::path::Path;

use sdk_transport::definition::{Block, Definition};

const DRIVER_LINTS: &str = include_str!("../../lifecycle-driver/clippy.toml");
const CLI_LINTS: &str = include_str!("../../command-line/clippy.toml");
const HARMLESS: &str = include_str!("../harmless-calls.txt");

/// A hand-written call does not declare its requests, so it needs a class too.
fn may_write(definition: &Definition) -> bool {
    definition
        .operation
        .as_ref()
        .is_none_or(|operation| operation.method != "GET" && !operation.reads)
}

/// Returns the Rust path of each public call that may write.
fn list_writes<C>(client: &str, blocks: &[&Block<C>]) -> BTreeSet<String> {
    let calls = blocks.iter().flat_map(|block| {
        block
            .calls
            .iter()
            .map(|call| (block.class, &call.definition))
    });
    calls
        .filter(|(_, definition)| definition.public && may_write(definition))
        .map(|(class, definition)| format!("{client}::{class}::{}", definition.function))
        .collect()
}

fn list_disruptive_calls() -> BTreeSet<String> {
    let paths = DRIVER_LINTS
        .lines()
        .filter_map(|line| line.trim().strip_prefix('"')?.strip_suffix("\","));
    paths.map(str::to_owned).collect()
}

fn list_harmless_calls() -> BTreeSet<String> {
    let lines = HARMLESS.lines().filter(|line| !line.starts_with('#'));
    let classes = lines.filter_map(|line| line.split_once(": "));
    classes
        .flat_map(|(class, methods)| {
            methods
                .split(' ')
                .map(move |method| format!("{class}::{method}"))
        })
        .collect()
}

#[test]
fn every_write_is_either_disruptive_or_harmless() {
    let mut writes = list_writes("maas_client", maas_client::CALLS);
    writes.extend(list_writes("palette_client", palette_client::CALLS));
    let disruptive = list_disruptive_calls();
    let harmless = list_harmless_calls();

    let none = BTreeSet::new();
    assert_eq!(
        &(&writes - &disruptive) - &harmless,
        none,
        "calls without a class"
    );
    assert_eq!(&disruptive & &harmless, none, "calls with both classes");
    assert_eq!(&harmless - &writes, none, "listed calls that are no writes");
}

#[test]
fn cli_forbids_the_same_calls_as_the_driver() {
    assert!(
        CLI_LINTS == DRIVER_LINTS,
        "copy lifecycle-driver/clippy.toml to command-line/"
    );
}

#[test]
fn only_guarded_requests_and_direct_commands_lift_the_ban() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap();
    let mut pending = vec![
        root.join("lifecycle-driver/src"),
        root.join("command-line/src"),
    ];
    while let Some(path) = pending.pop() {
        if path.is_dir() {
            pending.extend(path.read_dir().unwrap().map(|entry| entry.unwrap().path()));
            continue;
        }

        let may_lift = path.ends_with("guarded_requests.rs")
            || path.starts_with(root.join("command-line/src/api"));
        let lifts = std::fs::read_to_string(&path)
            .unwrap()
            .contains("disallowed_methods");
        assert!(
            may_lift || !lifts,
            "{} sends a disruptive call",
            path.display()
        );
    }
}
